//! Assignment of constants to parts.

use std::{
    collections::{BTreeSet, HashMap},
    ops::Range,
};

use anyhow::{Context, Result, ensure};
use walrus::{ConstExpr, ir::Value};

use super::{NEXT, Program, references::References};

/// Runs of constants nearer than this are one: each costs about so much.
const GAP: u32 = 8;

/// Fewer zeros than this pack better than the head of another segment does.
const ZEROS: usize = 256;

/// The constants of later parts: the bytes, each run with its address.
pub struct Data {
    /// For each part: what it brings. For the first: what it leaves out.
    pub runs: Vec<Vec<(u32, Vec<u8>)>>,
    /// The slots of the table whose numbers stand only in what [`NEXT`] and the part after it bring.
    pub late_slots: BTreeSet<u32>,
}

impl Data {
    /// Shares the constants out to those who refer to them.
    pub fn shared(program: &Program, references: &References, of: &[usize]) -> Result<Self> {
        let names = program.functions.iter().map(|id| program.module.funcs.get(*id).name.as_deref());
        // Names need not differ: constants go to the part of each function that has theirs.
        let mut parts: HashMap<&str, Vec<usize>> = HashMap::new();
        for (name, part) in names.zip(of).filter_map(|(name, part)| Some((name?, *part))) {
            parts.entry(name).or_default().push(part);
        }
        ensure!(parts.len() > of.len() / 2, "the program has lost its functions' names");
        // A function that has another name by now counts as one of the first part.
        let is_in = |part: usize, name: &str| parts.get(name).map_or(part == 0, |parts| parts.contains(&part));
        let reached = |part| references.reached(|name| is_in(part, name), part == 0);
        let (mut first, mut later) = (reached(0), Vec::from_iter((1..=NEXT + 1).map(reached)));
        // No first view panics, so the functions that do are in this part or the one after it.
        first.leave_panics_to(&mut later[NEXT - 1]);
        let all = references.reached(|_| true, true);
        let late_slots = later[..NEXT - 1].iter().fold(&all.slots - &first.slots, |late, part| &late - &part.slots);
        let runs =
            [all.runs_without(&first, 0)].into_iter().chain(later.iter().map(|part| part.runs_without(&first, GAP)));
        Ok(Self { runs: runs.map(|runs| bytes(program, runs)).collect::<Result<_>>()?, late_slots })
    }
}

/// What stands at these addresses at the start.
fn bytes(program: &Program, runs: Vec<Range<u32>>) -> Result<Vec<(u32, Vec<u8>)>> {
    let mut found = Vec::new();
    for run in runs {
        let inside = program.module.data.iter().find_map(|data| {
            let start = address(&data.kind)?;
            let bytes = data.value.get((run.start.checked_sub(start)?) as usize..(run.end - start) as usize)?;
            Some(bytes.to_vec())
        });
        found.push((run.start, inside.context("constants are in the program")?));
    }
    Ok(found)
}

/// The runs of bytes that have to be written to a memory of zeros.
pub fn written(bytes: &[u8]) -> Vec<Range<usize>> {
    let mut runs: Vec<Range<usize>> = Vec::new();
    for at in (0..bytes.len()).filter(|at| bytes[*at] != 0) {
        match runs.last_mut() {
            Some(run) if at - run.end < ZEROS => run.end = at + 1,
            _ => runs.push(at..at + 1),
        }
    }
    runs
}

/// Where a segment starts, when that is a plain number.
pub fn address(kind: &walrus::DataKind) -> Option<u32> {
    match kind {
        walrus::DataKind::Active { offset: ConstExpr::Value(Value::I32(offset)), .. } => Some(offset.cast_unsigned()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_runs_of_zeros_are_not_written() {
        let bytes = [&[0, 1][..], &[0; ZEROS - 1], &[2], &[0; ZEROS], &[3, 0]].concat();
        assert_eq!(written(&bytes), [1..ZEROS + 2, 2 * ZEROS + 2..2 * ZEROS + 3]);
    }
}
