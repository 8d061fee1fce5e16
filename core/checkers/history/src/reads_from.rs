//! A history of registers in which every read is traced to its write.
//!
//! Tracing requires that each value of a key is written only once. With repeated values, even
//! checking causal consistency is NP-complete (Bouajjani, Enea, Guerraoui and Hamza 2017).

use crate::history::NameInterner;
use crate::verdict::Finding;
use crate::{Access, Action, Error, History, Outcome, Value};
use std::collections::BTreeMap;

pub(crate) struct TracedHistory {
    /// Each client's operations that took effect. A write without a response is included if it was
    /// read. If its client continued, the write may have taken effect later, so it forms a separate
    /// session.
    pub(crate) sessions: Vec<Vec<usize>>,
    /// The index of the key that each operation writes; `None` unless it is a write that took
    /// effect.
    pub(crate) written_keys: Vec<Option<usize>>,
    /// The keys that each operation reads, each with the write whose value it returns (`None` for
    /// the initial value and for a value that was never written).
    pub(crate) reads: Vec<Vec<(usize, Option<usize>)>>,
    pub(crate) key_count: usize,
    /// The first read of a value that was never written.
    pub(crate) thin_air_read: Option<Finding>,
}

impl TracedHistory {
    pub(crate) fn new(history: &History) -> Result<Self, Error> {
        let writers = writers(history)?;
        let count = history.operations.len();
        let mut keys = NameInterner::default();
        let mut reads = vec![Vec::new(); count];
        let mut thin_air = None;
        let mut happened: Vec<_> =
            history.operations.iter().map(|operation| operation.answer().is_some()).collect();

        for (read, operation) in history.operations.iter().enumerate() {
            let Some(answer) = operation.answer() else { continue };
            let plain_read = (operation.action == Action::Read).then_some((&operation.key, answer));
            let transaction_reads = operation.accesses().iter().filter_map(|access| match access {
                Access::Read(key, value) => Some((key, value)),
                _ => None,
            });
            for (key, value) in plain_read.into_iter().chain(transaction_reads) {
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
        let mut has_later_operation = vec![false; history.clients.len()];
        for (index, operation) in
            history.operations.iter().enumerate().rev().filter(|(index, _)| happened[*index])
        {
            written_keys[index] =
                matches!(operation.action, Action::Write(_)).then(|| keys.intern(&operation.key));
            if std::mem::replace(&mut has_later_operation[operation.client], true)
                && operation.answered.is_none()
            {
                sessions.push(vec![index])
            } else {
                sessions[operation.client].push(index)
            }
        }
        sessions.retain(|session| !session.is_empty());
        for session in &mut sessions {
            session.reverse();
        }

        Ok(Self {
            sessions,
            written_keys,
            reads,
            key_count: keys.names.len(),
            thin_air_read: thin_air,
        })
    }
}

fn is_initial(history: &History, key: &Value, value: &Value) -> bool {
    history.model.canonical_state(value)
        == history.model.canonical_state(history.initial_value(key))
}

/// Returns the index of the operation that wrote each key-value pair.
fn writers(history: &History) -> Result<BTreeMap<(&Value, &Value), usize>, Error> {
    let mut writers = BTreeMap::new();
    for (index, operation) in history.operations.iter().enumerate() {
        let source_position = &operation.place;
        let error = |message| Err(source_position.error(message));

        match &operation.action {
            _ if operation.outcome == Outcome::Failed => {}
            Action::Write(value) => {
                if is_initial(history, &operation.key, value) {
                    return error(format!(
                        "{value} is the initial value too: expected a different value for each write"
                    ));
                }
                if writers.insert((&operation.key, value), index).is_some() {
                    return error(format!(
                        "{value} is written twice: expected a different value for each write"
                    ));
                }
            }
            Action::Read => {}
            Action::Transaction(_) if operation.is_read_only() => {}
            _ => {
                return error(format!(
                    "this consistency is defined for reads and writes, not for {}",
                    operation.name
                ));
            }
        }
    }
    Ok(writers)
}
