//! Each client's way through the logs: its sends go forward, and its polls go forward entry by entry.

use super::Errors;
use super::logs::{Logs, format_call, format_key};
use super::steps::{Step, Steps};
use crate::workload::calls::Call;
use std::collections::BTreeMap;

/// For each key, the offset that a client saw last, and in which call.
type Positions<'c> = BTreeMap<&'c str, (i64, &'c Call<'c>)>;

pub(super) fn check(steps: &Steps, logs: &Logs, errors: &mut Errors) {
    let mut clients: BTreeMap<_, (Positions, Positions)> = BTreeMap::new();
    for &(call, ref step) in steps {
        let (sent, polled) = clients.entry(call.invoke.process).or_default();
        match *step {
            Step::Send { key, offset: Some(offset), .. } => {
                if let Some((before, earlier)) = sent.insert(key, (offset, call)).filter(|(it, _)| *it > offset) {
                    errors.add("nonmonotonic-send", &[earlier, call], || {
                        let key = format_key(key);
                        let source = format_call(call);
                        format!("a client's send to key {key} got offset {offset} from {source}, after one at {before}")
                    });
                }
            }
            Step::Send { .. } => {}
            Step::Poll(ref all) => {
                for &(key, ref records) in all {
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

fn check_move(logs: &Logs, key: &str, [(from, earlier), (to, call)]: [(i64, &Call); 2], errors: &mut Errors) {
    let ([back, skip], scope) = if earlier.invoke_index == call.invoke_index {
        (["int-nonmonotonic-poll", "int-poll-skip"], "within a poll")
    } else {
        (["nonmonotonic-poll", "poll-skip"], "between 2 polls of a client")
    };
    let moved = || format!("{scope}, {} went from offset {from} of key {} to {to}", format_call(call), format_key(key));
    if to <= from {
        errors.add(back, &[earlier, call], || format!("{}, which is not forward", moved()));
    } else if let Some(next) = logs.next_offset(key, from).filter(|next| *next < to) {
        errors.add(skip, &[earlier, call], || format!("{}, and skipped {next}", moved()));
    }
}
