//! A history of registers in which every read is traced to its write.
//!
//! That needs the values of a key to be written once. With repeated values, causal consistency alone is NP-complete
//! (Bouajjani, Enea, Guerraoui and Hamza 2017).

use crate::history::NameInterner;
use crate::verdict::Finding;
use crate::{Access, Action, Error, History, Outcome, Value};
use std::collections::BTreeMap;

pub(crate) struct TracedHistory {
    /// The operations of each client that happened. A write without an answer is among them if it was read. It may
    /// take effect after its client went on, and is then a session of its own.
    pub(crate) sessions: Vec<Vec<usize>>,
    /// For each operation the key that it writes.
    pub(crate) written_keys: Vec<Option<usize>>,
    /// For each operation the keys that it reads, each with the write that it returns: none for the initial value.
    pub(crate) reads: Vec<Vec<(usize, Option<usize>)>>,
    pub(crate) key_count: usize,
    /// The first read that has no write.
    pub(crate) thin_air: Option<Finding>,
}

impl TracedHistory {
    pub(crate) fn new(history: &History) -> Result<Self, Error> {
        let writers = writers(history)?;
        let count = history.operations.len();
        let mut keys = NameInterner::default();
        let mut reads = vec![Vec::new(); count];
        let mut thin_air = None;
        let mut happened: Vec<_> = history.operations.iter().map(|operation| operation.answer().is_some()).collect();
        for (read, operation) in history.operations.iter().enumerate() {
            let Some(answer) = operation.answer() else { continue };
            let single = (operation.action == Action::Read).then_some((&operation.key, answer));
            let several = operation.accesses().iter().filter_map(|access| match access {
                Access::Read(key, value) => Some((key, value)),
                _ => None,
            });
            for (key, value) in single.into_iter().chain(several) {
                let source = writers.get(&(key, value)).copied();
                match source {
                    Some(write) => happened[write] = true,
                    None if is_initial(history, key, value) => {}
                    None => thin_air = thin_air.or(Some(Finding::ThinAir { read })),
                }
                reads[read].push((keys.intern(key), source));
            }
        }
        let mut written_keys = vec![None; count];
        let mut sessions = vec![Vec::new(); history.clients.len()];
        let mut goes_on = vec![false; history.clients.len()];
        for (index, operation) in history.operations.iter().enumerate().rev().filter(|(index, _)| happened[*index]) {
            written_keys[index] = matches!(operation.action, Action::Write(_)).then(|| keys.intern(&operation.key));
            if std::mem::replace(&mut goes_on[operation.client], true) && operation.answered.is_none() {
                sessions.push(vec![index])
            } else {
                sessions[operation.client].push(index)
            }
        }
        sessions.retain(|session| !session.is_empty());
        sessions.iter_mut().for_each(|session| session.reverse());
        Ok(Self { sessions, written_keys, reads, key_count: keys.all.len(), thin_air })
    }
}

fn is_initial(history: &History, key: &Value, value: &Value) -> bool {
    history.model.canonical_state(value) == history.model.canonical_state(history.initial_of(key))
}

/// Who wrote each value of each key.
fn writers(history: &History) -> Result<BTreeMap<(&Value, &Value), usize>, Error> {
    let mut writers = BTreeMap::new();
    for (index, operation) in history.operations.iter().enumerate() {
        let error = |message| Err(operation.place.error(message));
        match &operation.action {
            _ if operation.outcome == Outcome::Failed => {}
            Action::Write(value) => {
                if is_initial(history, &operation.key, value) {
                    return error(format!("{value} is the initial value too: expected values that tell writes apart"));
                }
                if writers.insert((&operation.key, value), index).is_some() {
                    return error(format!("{value} is written twice: expected values that tell writes apart"));
                }
            }
            Action::Read => {}
            Action::Transaction(_) if operation.is_read_only() => {}
            _ => return error(format!("this consistency is defined for reads and writes, not for {}", operation.name)),
        }
    }
    Ok(writers)
}
