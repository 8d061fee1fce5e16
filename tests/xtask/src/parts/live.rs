//! Which variables of a function are live where: those that may be read before they are written again. The function is read
//! backwards, over and over until the starts of its loops learn nothing new.

use std::collections::{BTreeSet, HashMap};

use walrus::{
    LocalFunction, LocalId,
    ir::{Block, Instr, InstrSeqId, Loop},
};

use super::tails::Cut;

type Locals = BTreeSet<LocalId>;

/// What is live in a function.
#[derive(Default)]
pub struct Live {
    /// Where a branch to each block leads: to its end, or to the start of a loop.
    labels: HashMap<InstrSeqId, Locals>,
    /// After each block and each branch.
    cuts: HashMap<Cut, Locals>,
    loops: BTreeSet<InstrSeqId>,
    grew: bool,
}

impl Live {
    pub fn of(function: &LocalFunction) -> Self {
        let mut live = Self { grew: true, ..Self::default() };
        live.labels.insert(function.entry_block(), Locals::new());
        while std::mem::take(&mut live.grew) {
            live.before(function, function.entry_block(), Locals::new());
        }
        live
    }

    pub fn at(&self, cut: Cut) -> &Locals {
        &self.cuts[&cut]
    }

    pub fn after_branch(&self, to: InstrSeqId) -> &Locals {
        &self.labels[&to]
    }

    pub fn is_loop(&self, block: InstrSeqId) -> bool {
        self.loops.contains(&block)
    }

    /// What is live at the start of a block, from what is at its end.
    fn before(&mut self, function: &LocalFunction, block: InstrSeqId, mut live: Locals) -> Locals {
        for (at, (instr, _)) in function.block(block).instrs.iter().enumerate().rev() {
            let blocks = inner(instr);
            if instr.is_br_if() || !blocks.is_empty() {
                self.cuts.insert((block, at + 1), live.clone());
            }
            if instr.following_instructions_are_unreachable() {
                live.clear();
            }
            match instr {
                Instr::LocalGet(get) => drop(live.insert(get.local)),
                Instr::LocalSet(set) => drop(live.remove(&set.local)),
                Instr::LocalTee(tee) => drop(live.remove(&tee.local)),
                Instr::Loop(Loop { seq }) => {
                    self.loops.insert(*seq);
                    let known = self.labels.entry(*seq).or_default().len();
                    live = self.before(function, *seq, live);
                    self.grew |= live.len() > known;
                    self.labels.insert(*seq, live.clone());
                }
                Instr::Block(_) | Instr::IfElse(_) => {
                    let after = std::mem::take(&mut live);
                    for block in blocks {
                        self.labels.insert(block, after.clone());
                        live.extend(self.before(function, block, after.clone()));
                    }
                }
                _ => targets(function, instr).iter().for_each(|target| live.extend(&self.labels[target])),
            }
        }
        live
    }
}

/// The blocks that an instruction consists of.
pub fn inner(instr: &Instr) -> Vec<InstrSeqId> {
    match instr {
        Instr::Block(Block { seq }) | Instr::Loop(Loop { seq }) => vec![*seq],
        Instr::IfElse(arms) => vec![arms.consequent, arms.alternative],
        _ => Vec::new(),
    }
}

/// The blocks that an instruction may branch to.
pub fn targets(function: &LocalFunction, instr: &Instr) -> Vec<InstrSeqId> {
    match instr {
        Instr::Br(branch) => vec![branch.block],
        Instr::BrIf(branch) => vec![branch.block],
        Instr::BrTable(table) => table.blocks.iter().copied().chain([table.default]).collect(),
        Instr::Return(_) => vec![function.entry_block()],
        _ => Vec::new(),
    }
}
