//! Parts functions. Of those that it calls, a first view runs one arm of a `match`, no error, and no view that is closed: it
//! leaves out a quarter of their instructions. These become functions of later parts.
//!
//! Control in wasm is structured, so a block is entered at its start alone: where a run never came to one of its
//! instructions, it came to none of those after it. That is a tail. Its function is given the variables that it reads, leaves
//! in globals those that it writes and that are read afterwards ([`Live`]), and returns by which way it left. Several results
//! would do without globals, but `wasm-opt` writes them back at twice the length.
//!
//! LLVM leaves nothing on the operand stack where control parts or meets, so tails begin there. Exceptions and tail calls
//! are left out, as rustc emits neither.

use std::collections::{BTreeSet, HashMap};

use anyhow::Result;
use walrus::{
    ConstExpr, FunctionBuilder, FunctionId, GlobalId, InstrLocId, InstrSeqBuilder, LocalFunction, LocalId, Module,
    ValType,
    ir::{Block, Br, BrIf, BrTable, IfElse, Instr, InstrSeqId, InstrSeqType, Loop, Value},
};

use super::{
    NEXT, Program,
    live::{Live, inner, targets},
};

/// A tail is worth a call when it has this many instructions more than it takes to hand its variables over.
const WORTH: usize = 6;

/// Where a tail begins: a block, and how many of its instructions stand before.
pub type Cut = (InstrSeqId, usize);

type Instrs = [(Instr, InstrLocId)];

/// Where a function may be cut, each with the number that a visit tells it by. Functions are told by their places, which
/// are below all of these.
pub fn cuts(program: &Program, place: usize) -> Vec<(Cut, usize)> {
    let mut found = Vec::new();
    let function = program.function(place);
    collect(function, function.entry_block(), &mut found);
    // A tail stands before those within it.
    found.into_iter().rev().zip((1..).map(|nth| nth * program.functions.len() + place)).collect()
}

/// Adds the cuts of a block from its end to its start, and returns how many instructions it has.
fn collect(function: &LocalFunction, block: InstrSeqId, found: &mut Vec<Cut>) -> usize {
    let mut size = 0;
    for (at, (instr, _)) in function.block(block).instrs.iter().enumerate().rev() {
        let blocks = inner(instr);
        let is_seam = blocks.first().map_or(instr.is_br_if(), |block| is_plain(function, *block));
        if is_seam && size >= WORTH {
            found.push((block, at + 1));
        }
        size += 1 + blocks.into_iter().map(|block| collect(function, block, found)).sum::<usize>();
    }
    size
}

fn is_plain(function: &LocalFunction, block: InstrSeqId) -> bool {
    function.block(block).ty == InstrSeqType::Simple(None)
}

/// Makes functions of the tails that no first view runs, and adds their parts to `of`. `ran` tells the first part whose visit
/// came to a cut. A tail is in the part for the first clicks, so that no click waits for the last part because of it, unless it
/// cannot end without calling that part: such tails leave the functions of the first clicks, too.
///
/// # Errors
/// When a tail has more ways out than a number holds.
pub fn move_out(program: &mut Program, of: &mut Vec<usize>, ran: &HashMap<usize, usize>) -> Result<()> {
    let (mut globals, mut moved, by_chance) = (Globals::new(), Vec::new(), by_chance(program, of));
    for place in (0..of.len()).filter(|place| of[*place] <= NEXT) {
        let mut cuts = cuts(program, place);
        cuts.retain(|(_, number)| ran.get(number).is_none_or(|part| *part >= NEXT));
        if cuts.is_empty() {
            continue;
        }
        let live = Live::of(program.function(place));
        let mut gone = HashMap::new();
        for (cut, _) in cuts {
            if gone.get(&cut.0).is_some_and(|from| *from <= cut.1) {
                continue;
            }
            let needs = |part| ways_out(program, cut, place, &|called| of[called] >= part).is_empty();
            let part = if needs(NEXT + 1) { NEXT + 1 } else { NEXT };
            if part == of[place] || by_chance.contains(&place) && !needs(NEXT) {
                continue;
            }
            let Some(tail) = Tail::at(program, place, cut, &live) else { continue };
            gone.extend(tail.blocks.iter().map(|block| (*block, 0)).chain([cut]));
            moved.push((tail.move_out(&mut program.module, &mut globals)?, part));
        }
    }
    for (id, part) in moved {
        program.place.insert(id, of.len());
        program.functions.push(id);
        of.push(part);
    }
    Ok(())
}

/// The functions of libraries whose way is chance: the digits of a number, the room in a table, the moment of a frame. Only
/// such tails leave them as would call a later part anyway. The way of our own functions follows from the scenario and the
/// window, and so does that of a library which the simulation alone calls.
fn by_chance(program: &Program, of: &[usize]) -> BTreeSet<usize> {
    let name = |place: usize| program.module.funcs.get(program.functions[place]).name.as_deref().unwrap_or_default();
    let is_library = |place: &usize| !name(*place).contains("switchyard");
    let reached = |from: &dyn Fn(&usize) -> bool| {
        let (mut open, mut reached) =
            (Vec::from_iter((0..of.len()).filter(|place| of[*place] == 0).filter(from)), BTreeSet::new());
        while let Some(place) = open.pop() {
            open.extend(
                program.calls(place).filter(|called| of[*called] == 0 && is_library(called) && reached.insert(*called)),
            );
        }
        reached
    };
    let simulates =
        |place: &usize| !is_library(place) && !["switchyard_web", "4view"].iter().any(|it| name(*place).contains(it));
    let simulated = reached(&simulates);
    let otherwise = reached(&|place| !simulates(place) && !simulated.contains(place));
    (0..of.len())
        .filter(|place| is_library(place) && (otherwise.contains(place) || !simulated.contains(place)))
        .collect()
}

/// The globals in which tails leave variables, by type.
type Globals = HashMap<ValType, Vec<GlobalId>>;

/// The end of a block, and what connects it with the rest of its function.
struct Tail {
    function: FunctionId,
    cut: Cut,
    /// The blocks within it.
    blocks: Vec<InstrSeqId>,
    /// The blocks around it that it branches to. To return is to branch to the function's own.
    exits: Vec<InstrSeqId>,
    reads: Vec<LocalId>,
    writes: Vec<LocalId>,
    /// What the function returns, where the tail does nothing but return it.
    results: Vec<ValType>,
}

impl Tail {
    /// The tail at a cut, unless it is too short, or leaves in a way that would take more than a branch.
    fn at(program: &Program, place: usize, cut: Cut, live: &Live) -> Option<Self> {
        let function = program.function(place);
        let instrs = &function.block(cut.0).instrs[cut.1..];
        let (mut blocks, mut exits, mut size) = (Vec::new(), BTreeSet::new(), 0);
        let (mut read, mut written) = (BTreeSet::new(), BTreeSet::new());
        let mut open: Vec<_> = instrs.iter().collect();
        while let Some((instr, _)) = open.pop() {
            size += 1;
            match instr {
                Instr::LocalGet(get) => drop(read.insert(get.local)),
                Instr::LocalSet(set) => drop(written.insert(set.local)),
                Instr::LocalTee(tee) => drop(written.insert(tee.local)),
                _ => exits.extend(targets(function, instr)),
            }
            for block in inner(instr) {
                blocks.push(block);
                open.extend(&function.block(block).instrs);
            }
        }
        exits.retain(|exit| !blocks.contains(exit));
        if falls_out(instrs) {
            if live.is_loop(cut.0) {
                return None;
            }
            exits.insert(cut.0);
        }
        let entry = function.entry_block();
        let returned = program.module.types.results(function.ty());
        let takes_values =
            |exit: &InstrSeqId| if *exit == entry { !returned.is_empty() } else { !is_plain(function, *exit) };
        let results = match exits.iter().any(takes_values) {
            true if exits.iter().eq([&entry]) => returned.to_vec(),
            true => return None,
            false => Vec::new(),
        };
        written.retain(|local| exits.iter().any(|exit| live.after_branch(*exit).contains(local)));
        // What it writes on one way only has to come back as it was on the others.
        let mut reads: Vec<_> = live.at(cut).intersection(&(&read | &written)).copied().collect();
        reads.sort_by_key(|local| program.module.locals.get(*local).ty());
        let (exits, writes) = (Vec::from_iter(exits), Vec::from_iter(written));
        let are_numbers = writes.iter().all(|local| zero(program.module.locals.get(*local).ty()).is_some());
        let is_worth = size >= WORTH + reads.len() + 2 * writes.len() + exits.len();
        let function = program.functions[place];
        (are_numbers && is_worth).then_some(Self { function, cut, blocks, exits, reads, writes, results })
    }

    /// Makes a function of it, under the name of the one that it was a part of, and calls that where it stood.
    fn move_out(&self, module: &mut Module, globals: &mut Globals) -> Result<FunctionId> {
        let left = self.globals(module, globals);
        let params: Vec<_> = self.reads.iter().map(|local| module.locals.get(*local).ty()).collect();
        let results = if self.exits.len() > 1 { &[ValType::I32] } else { &self.results[..] };
        let mut builder = FunctionBuilder::new(&mut module.types, &params, results);
        let whole = module.funcs.get(self.function);
        self.write(whole.kind.unwrap_local(), &mut builder, &left)?;
        if let Some(name) = &whole.name {
            builder.name(name.clone());
        }
        let id = builder.finish(self.reads.clone(), &mut module.funcs);

        let whole = module.funcs.get_mut(self.function).kind.unwrap_local_mut();
        let mut block = whole.builder_mut().instr_seq(self.cut.0);
        block.instrs_mut().truncate(self.cut.1);
        for local in &self.reads {
            block.local_get(*local);
        }
        block.call(id);
        for (local, global) in self.writes.iter().zip(left) {
            block.global_get(global).local_set(*local);
        }
        match self.exits[..] {
            [] => block.unreachable(),
            [only] => block.br(only),
            [first, second] => block.br_if(second).br(first),
            [ref others @ .., last] => block.br_table(others.into(), last),
        };
        Ok(id)
    }

    /// A global for each variable that it writes. They are read right after the call, so all tails share them.
    fn globals(&self, module: &mut Module, globals: &mut Globals) -> Vec<GlobalId> {
        let mut left = Vec::new();
        for local in &self.writes {
            let ty = module.locals.get(*local).ty();
            let of_type = globals.entry(ty).or_default();
            let free = of_type.iter().copied().find(|global| !left.contains(global));
            left.push(free.unwrap_or_else(|| {
                let zero = ConstExpr::Value(zero(ty).expect("a tail writes numbers only"));
                *of_type.push_mut(module.globals.add_local(ty, true, false, zero))
            }));
        }
        left
    }

    /// The body of its function: the tail within a block for each exit, and after each block what leaves by that exit.
    fn write(&self, whole: &LocalFunction, builder: &mut FunctionBuilder, left: &[GlobalId]) -> Result<()> {
        let mut copies = HashMap::new();
        for block in &self.blocks {
            copies.insert(*block, builder.dangling_instr_seq(whole.block(*block).ty).id());
        }
        let mut around = builder.func_body_id();
        for (number, exit) in self.exits.iter().enumerate() {
            if self.results.is_empty() {
                let seq = builder.dangling_instr_seq(None).id();
                let mut after = builder.instr_seq(around);
                after.instr(Block { seq });
                for (local, global) in self.writes.iter().zip(left) {
                    after.local_get(*local).global_set(*global);
                }
                if self.exits.len() > 1 {
                    after.i32_const(i32::try_from(number)?);
                }
                after.return_();
                around = seq;
            }
            copies.insert(*exit, around);
        }
        let copy = |instrs: &Instrs, into: &mut InstrSeqBuilder<'_>| {
            for (instr, _) in instrs {
                into.instr(copied(whole, instr, &copies));
            }
        };
        for block in &self.blocks {
            copy(&whole.block(*block).instrs, &mut builder.instr_seq(copies[block]));
        }
        let instrs = &whole.block(self.cut.0).instrs[self.cut.1..];
        copy(instrs, &mut builder.instr_seq(around));
        if falls_out(instrs) {
            builder.instr_seq(around).br(copies[&self.cut.0]);
        }
        Ok(())
    }
}

/// Where control can go from a cut on without calling a function that `is_late`: to the labels of blocks, or, for `None`, past
/// the end of its own.
fn ways_out(
    program: &Program,
    cut: Cut,
    place: usize,
    is_late: &impl Fn(usize) -> bool,
) -> BTreeSet<Option<InstrSeqId>> {
    let (function, mut ways) = (program.function(place), BTreeSet::new());
    for (instr, _) in &function.block(cut.0).instrs[cut.1..] {
        ways.extend(targets(function, instr).into_iter().map(Some));
        let blocks = inner(instr);
        let mut goes_on = match instr {
            Instr::Call(call) => !program.place.get(&call.func).is_some_and(|called| is_late(*called)),
            _ => blocks.is_empty() && !instr.following_instructions_are_unreachable(),
        };
        for block in blocks {
            let mut within = ways_out(program, (block, 0), place, is_late);
            goes_on |= within.remove(&None) | (within.remove(&Some(block)) && !instr.is_loop());
            ways.extend(within);
        }
        if !goes_on {
            return ways;
        }
    }
    ways.insert(None);
    ways
}

fn falls_out(instrs: &Instrs) -> bool {
    instrs.last().is_none_or(|(last, _)| !last.following_instructions_are_unreachable())
}

/// An instruction with the copies in the place of the blocks that it names.
fn copied(whole: &LocalFunction, instr: &Instr, copies: &HashMap<InstrSeqId, InstrSeqId>) -> Instr {
    match instr {
        Instr::Block(Block { seq }) => Block { seq: copies[seq] }.into(),
        Instr::Loop(Loop { seq }) => Loop { seq: copies[seq] }.into(),
        Instr::IfElse(IfElse { consequent, alternative }) => {
            IfElse { consequent: copies[consequent], alternative: copies[alternative] }.into()
        }
        Instr::Br(Br { block }) => Br { block: copies[block] }.into(),
        Instr::BrIf(BrIf { block }) => BrIf { block: copies[block] }.into(),
        Instr::BrTable(BrTable { blocks, default }) => {
            BrTable { blocks: blocks.iter().map(|block| copies[block]).collect(), default: copies[default] }.into()
        }
        Instr::Return(_) => Br { block: copies[&whole.entry_block()] }.into(),
        other => other.clone(),
    }
}

fn zero(ty: ValType) -> Option<Value> {
    match ty {
        ValType::I32 => Some(Value::I32(0)),
        ValType::I64 => Some(Value::I64(0)),
        ValType::F32 => Some(Value::F32(0.0)),
        ValType::F64 => Some(Value::F64(0.0)),
        ValType::V128 | ValType::Ref(_) => None,
    }
}

#[cfg(test)]
mod tests;
