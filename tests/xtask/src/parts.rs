//! Parts a program: what its first view runs is one wasm module, and the rest is others, which share its memory and its
//! table of functions and are fetched when one of their functions is first called.
//!
//! A function of a later part has a stand-in where it is called, which loads its part and calls it through the table. So any
//! function can be in any part, whatever the source looks like: which ones are in the first is measured ([`visit`]), not
//! declared. Binaryen's `wasm-split` does the same, and is in none of its packages; the crates that part Rust programs at
//! `async` functions keep every policy in the first part, because a table names them all.
//! What a first view leaves out of its functions goes into later parts as well ([`tails`]).
//! Constants go with the functions that refer to them, by what the linker tells ([`references`]).

mod data;
mod live;
mod modules;
mod references;
mod tails;
pub mod visit;

use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet, HashMap},
};

use anyhow::{Context, Result, bail, ensure};
use walrus::{
    ConstExpr, Element, ElementItems, ElementKind, ExportItem, FunctionId, LocalFunction, Module, RawCustomSection,
    TableId, ValType,
    ir::{Const, Load, Store, Value, Visitor, dfs_in_order},
};

use data::Data;
use references::References;

/// The module that the page's script gives: its one function loads the part with a number.
const LOADER: (&str, &str) = ("later", "load");

/// The part for a reader's first clicks. It is loaded before the one after it, so it brings what both need.
const NEXT: usize = 2;

/// The most instructions of a function that counts as small.
const HELPER: u64 = 150;

/// What functions use.
#[derive(Default)]
struct Uses {
    calls: Vec<FunctionId>,
    /// What may be addresses.
    numbers: Vec<u64>,
}

impl<'a> Visitor<'a> for Uses {
    fn visit_function_id(&mut self, function: &FunctionId) {
        self.calls.push(*function);
    }

    fn visit_const(&mut self, constant: &Const) {
        if let Value::I32(number) = constant.value {
            self.numbers.push(number.cast_unsigned().into());
        }
    }

    fn visit_load(&mut self, load: &Load) {
        self.numbers.push(load.arg.offset);
    }

    fn visit_store(&mut self, store: &Store) {
        self.numbers.push(store.arg.offset);
    }
}

fn uses(function: &LocalFunction) -> Uses {
    let mut uses = Uses::default();
    dfs_in_order(&mut uses, function, function.entry_block());
    uses
}

/// A program, and which functions it has itself, in an order that is the same whenever it is read.
struct Program {
    module: Module,
    functions: Vec<FunctionId>,
    place: HashMap<FunctionId, usize>,
    table: TableId,
}

impl Program {
    fn read(wasm: &[u8]) -> Result<Self> {
        let module = Module::from_buffer(wasm)?;
        let functions: Vec<_> = module.funcs.iter_local().map(|(id, _)| id).collect();
        let place = functions.iter().enumerate().map(|(place, id)| (*id, place)).collect();
        let table = module.tables.main_function_table()?.context("the program has a table of functions")?;
        Ok(Self { module, functions, place, table })
    }

    fn function(&self, place: usize) -> &LocalFunction {
        self.module.funcs.get(self.functions[place]).kind.unwrap_local()
    }

    fn uses(&self, place: usize) -> Uses {
        uses(self.function(place))
    }

    /// The places of its own functions that one calls.
    fn calls(&self, place: usize) -> impl Iterator<Item = usize> {
        self.uses(place).calls.into_iter().filter_map(|id| self.place.get(&id).copied())
    }
}

/// The first of the visits that ran each function and each tail.
fn ran(views: &[Vec<usize>]) -> HashMap<usize, usize> {
    views.iter().enumerate().rev().flat_map(|(part, view)| view.iter().map(move |number| (*number, part))).collect()
}

/// Moves the small functions that earlier parts call from the last part to the one before it. Which of them a visit runs is
/// chance (a vector grows, a tree is balanced, a frame is late), and none is worth waiting for the last part.
fn bring_helpers_forward(program: &Program, of: &mut [usize]) {
    let mut open: Vec<usize> = (0..of.len()).filter(|place| of[*place] <= NEXT).collect();
    while let Some(place) = open.pop() {
        for called in program.calls(place) {
            if of[called] > NEXT && program.function(called).size() <= HELPER {
                of[called] = NEXT;
                open.push(called);
            }
        }
    }
}

/// The program in one part.
///
/// # Errors
/// When it is no wasm.
pub fn whole(wasm: &[u8]) -> Result<Vec<u8>> {
    Ok(modules::finished(Program::read(wasm)?.module))
}

/// The program with a call to the loader at the start of every function, with the function's place, and at the start of
/// every tail, with its number.
///
/// # Errors
/// When it is no wasm.
pub fn watched(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut program = Program::read(wasm)?;
    let ty = program.module.types.add(&[ValType::I32], &[]);
    let (seen, _) = program.module.add_import_func(LOADER.0, LOADER.1, ty);
    for place in 0..program.functions.len() {
        let start = (program.function(place).entry_block(), 0);
        let cuts = tails::cuts(&program, place);
        let builder = program.module.funcs.get_mut(program.functions[place]).kind.unwrap_local_mut().builder_mut();
        // From the end, so that no call moves a place that is still to get one.
        for ((block, at), number) in cuts.into_iter().rev().chain([(start, place)]) {
            builder.instr_seq(block).const_at(at, Value::I32(i32::try_from(number)?)).call_at(at + 1, seen);
        }
    }
    Ok(program.module.emit_wasm())
}

/// The parts of a program as wasm modules: one for each of `views`, which is what a visit of the [`watched`] program was told,
/// and one for the rest. Functions that the page's script calls are in the first part in any case. `linked` is the program as
/// the linker left it.
///
/// # Errors
/// When one of them is not what rustc, its linker and wasm-bindgen make.
pub fn parted(wasm: &[u8], linked: &[u8], views: &[Vec<usize>]) -> Result<Vec<Vec<u8>>> {
    ensure!(views.len() == NEXT + 1, "the last visit is the one with clicks");
    let (mut program, ran) = (Program::read(wasm)?, ran(views));
    let mut of: Vec<_> = (0..program.functions.len()).map(|place| *ran.get(&place).unwrap_or(&views.len())).collect();
    bring_helpers_forward(&program, &mut of);
    for export in program.module.exports.iter() {
        if let ExportItem::Function(id) = export.item
            && let Some(place) = program.place.get(&id)
        {
            of[*place] = 0;
        }
    }
    let uncut = of.clone();
    tails::move_out(&mut program, &mut of, &ran)?;
    let data = Data::shared(&program, &References::read(linked)?, &of)?;
    let seams = Seams::between(&program, of)?;
    let mut parts = vec![modules::first(program, &seams, &data)?];
    for part in 1..=views.len() {
        let mut program = Program::read(wasm)?;
        tails::move_out(&mut program, &mut uncut.clone(), &ran)?;
        parts.push(modules::later(program, part, &seams, &data)?);
    }
    Ok(parts)
}

/// Puts styles into the part that is loaded before anything is shown that a first view is without: so nothing is ever shown
/// without them.
///
/// # Errors
/// When that part is no wasm.
pub fn add_styles(parts: &mut [Vec<u8>], styles: String) -> Result<()> {
    let mut module = Module::from_buffer(&parts[NEXT])?;
    module.customs.add(RawCustomSection { name: "styles".to_owned(), data: styles.into_bytes() });
    parts[NEXT] = module.emit_wasm();
    Ok(())
}

/// Where the parts meet.
struct Seams {
    /// The part of each function.
    of: Vec<usize>,
    /// The slots in the table of each function that is in it.
    slots: BTreeMap<usize, Vec<u32>>,
    /// How many slots there are.
    size: u32,
    /// Functions of later parts that are called from elsewhere.
    stand_ins: BTreeSet<usize>,
    /// Functions of the first part that later parts import. They are handed over in the table: an export has a name.
    shared: BTreeSet<usize>,
}

impl Seams {
    fn between(program: &Program, of: Vec<usize>) -> Result<Self> {
        let mut slots: BTreeMap<usize, Vec<u32>> = BTreeMap::new();
        for element in program.module.elements.iter() {
            let (start, items) = filled(element, program.table)?;
            for (slot, id) in (start..).zip(items) {
                if let Some(place) = program.place.get(id) {
                    slots.entry(*place).or_default().push(slot);
                }
            }
        }
        let mut stand_ins: BTreeSet<_> = slots.keys().copied().filter(|place| of[*place] > 0).collect();
        let mut shared = BTreeSet::new();
        for (place, part) in of.iter().enumerate() {
            for called in program.calls(place).filter(|called| of[*called] != *part) {
                if of[called] > 0 {
                    stand_ins.insert(called);
                } else {
                    shared.insert(called);
                }
            }
        }
        let mut size = u32::try_from(program.module.tables.get(program.table).initial)?;
        // In the order of the first part's own list, and then of its calls: numbers that count up pack well.
        let mut imported = Vec::from_iter(shared.iter().copied());
        imported.sort_by_cached_key(|place| Reverse(program.function(*place).size()));
        let called = (0..of.len()).filter(|place| of[*place] == 0).flat_map(|place| program.calls(place));
        for place in imported.into_iter().chain(called.filter(|place| of[*place] > 0)).chain(stand_ins.clone()) {
            slots.entry(place).or_insert_with(|| {
                size += 1;
                vec![size - 1]
            });
        }
        Ok(Self { of, slots, size, stand_ins, shared })
    }

    /// True for a slot of a later function that nothing before [`NEXT`] knows of: that part fills it.
    fn waits(&self, data: &Data, place: usize, slot: u32) -> bool {
        self.of[place] >= NEXT && data.late_slots.contains(&slot)
    }

    fn resize(&self, program: &mut Program) {
        let table = program.module.tables.get_mut(program.table);
        table.initial = u64::from(self.size);
        table.maximum = table.maximum.map(|maximum| maximum.max(u64::from(self.size)));
    }
}

/// The first slot that a segment fills, and with what.
fn filled(element: &Element, functions: TableId) -> Result<(u32, &[FunctionId])> {
    let ElementKind::Active { table, offset: ConstExpr::Value(Value::I32(offset)) } = &element.kind else {
        bail!("a table is filled in another way than before");
    };
    let (ElementItems::Functions(items), true) = (&element.items, *table == functions) else {
        bail!("a table is filled with something else than functions");
    };
    Ok((offset.cast_unsigned(), items))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_function_is_in_the_part_of_the_first_language_that_runs_it() {
        assert_eq!(ran(&[vec![0, 3], vec![0, 1]]), [(0, 0), (1, 1), (3, 0)].into());
    }
}
