//! Per-client ordering checks for the `kafka` workload: send offsets must not go back, and polls
//! must advance without skipping an entry.

use super::Errors;
use super::logs::{Logs, format_call, format_key};
use super::steps::{Step, Steps};
use crate::workload::calls::Call;
use std::collections::BTreeMap;

/// The offset that a client last saw for each key, with the call that returned it.
type Positions<'c> = BTreeMap<&'c str, (i64, &'c Call<'c>)>;

/// Checks `steps`, the clients' calls with their decoded operations, against each key's log.
pub(super) fn check(steps: &Steps, logs: &Logs, errors: &mut Errors) {
    let mut clients: BTreeMap<_, (Positions, Positions)> = BTreeMap::new();
    for &(call, ref step) in steps {
        let (sent, polled) = clients.entry(call.invoke.process).or_default();
        match *step {
            Step::Send { key, offset: Some(offset), .. } => {
                if let Some((before, earlier)) = sent
                    .insert(key, (offset, call))
                    .filter(|(previous_offset, _)| *previous_offset > offset)
                {
                    errors.add("nonmonotonic-send", &[earlier, call], || {
                        let key = format_key(key);
                        let source = format_call(call);
                        format!("a client's send to key {key} got offset {offset} from {source}, after one at {before}")
                    });
                }
            }
            Step::Send { .. } => {}
            Step::Poll(ref records_by_key) => {
                for &(key, ref records) in records_by_key {
                    for &(offset, _) in records {
                        if let Some(before) = polled.insert(key, (offset, call)) {
                            check_move(logs, key, [before, (offset, call)], errors);
                        }
                    }
                }
            }
            Step::Assign(_) | Step::Crash => polled.clear(),
        }
    }
}

/// Checks a client's move from one polled offset of `key` to the next.
fn check_move(
    logs: &Logs,
    key: &str,
    [(from, earlier), (to, call)]: [(i64, &Call); 2],
    errors: &mut Errors,
) {
    let ([backward_error, skip_error], scope) = if earlier.invoke_index == call.invoke_index {
        (["int-nonmonotonic-poll", "int-poll-skip"], "within a poll")
    } else {
        (["nonmonotonic-poll", "poll-skip"], "between 2 polls of a client")
    };
    let describe_move = || {
        format!(
            "{scope}, {} went from offset {from} of key {} to {to}",
            format_call(call),
            format_key(key)
        )
    };
    if to <= from {
        errors.add(backward_error, &[earlier, call], || {
            format!("{}, which is not forward", describe_move())
        });
    } else if let Some(next) = logs.next_offset(key, from).filter(|next| *next < to) {
        errors.add(skip_error, &[earlier, call], || {
            format!("{}, and skipped {next}", describe_move())
        });
    }
}
