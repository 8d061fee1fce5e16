//! Reconstruction of the `kafka` workload's logs from all sends and polls, and the checks that do
//! not depend on client order.

use super::Errors;
use super::steps::{Record, Step, Steps};
use crate::Value;
use crate::workload::calls::{Call, canonical_value, format_json};
use crate::workload::{Edn, Kind};
use serde_json::Value as Json;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound::{Excluded, Unbounded};

/// The log of each key.
pub(super) struct Logs<'c>(BTreeMap<&'c str, Log<'c>>);

#[derive(Default)]
struct Log<'c> {
    /// The message at each offset, with the first call that revealed it.
    records: BTreeMap<i64, (&'c Json, &'c Call<'c>)>,
    /// The offset of each message, with the first call that revealed it.
    offsets: BTreeMap<Value, (i64, &'c Call<'c>)>,
    /// The earliest time at which a record at or after each offset was observed.
    first_seen_from: BTreeMap<i64, u64>,
    /// Each message that was polled, with the first poll.
    polled: BTreeMap<Value, (&'c Json, &'c Call<'c>)>,
    highest_polled: Option<i64>,
}

impl<'c> Logs<'c> {
    /// Builds the logs from `steps`, the clients' calls with their parsed operations, and adds any
    /// anomalies to `errors`.
    pub(super) fn new(steps: &Steps<'c>, errors: &mut Errors) -> Self {
        let mut logs: BTreeMap<_, Log> = BTreeMap::new();
        for &(call, ref step) in steps {
            match *step {
                Step::Send { key, message, offset: Some(offset) } => {
                    logs.entry(key).or_default().add_record(call, key, (offset, message), errors);
                }
                Step::Poll(ref polled) => {
                    for &(key, ref records) in polled {
                        let log = logs.entry(key).or_default();
                        for &(offset, message) in records {
                            log.add_record(call, key, (offset, message), errors);
                            log.polled.entry(canonical_value(message)).or_insert((message, call));
                            log.highest_polled = log.highest_polled.max(Some(offset));
                        }
                    }
                }
                _ => {}
            }
        }
        for log in logs.values_mut() {
            let mut earliest = u64::MAX;
            for time in log.first_seen_from.values_mut().rev() {
                earliest = earliest.min(*time);
                *time = earliest;
            }
        }
        Self(logs)
    }

    /// Returns the first offset of `key` after `offset` at which a message was seen.
    pub(super) fn next_offset(&self, key: &str, offset: i64) -> Option<i64> {
        self.0.get(key)?.records.range((Excluded(offset), Unbounded)).next().map(|(next, _)| *next)
    }

    /// Compares the sent messages with the polled ones.
    pub(super) fn check_messages(&self, steps: &Steps, errors: &mut Errors) {
        let mut sent = BTreeSet::new();
        for &(send, ref step) in steps {
            let Step::Send { key, message, offset } = *step else { continue };
            let Some(log) = self.0.get(key) else { continue };

            let describe_message =
                || format!("message {} of key {}", format_json(message), format_key(key));
            match (log.polled.get(&canonical_value(message)), offset) {
                (Some((_, poll)), _) if send.outcome() == Kind::Fail => {
                    errors.add("G1a", &[send, poll], || {
                        format!(
                            "{} was polled from {}, though {} to its send",
                            describe_message(),
                            poll.node(),
                            send.failure_text()
                        )
                    })
                }
                (None, Some(offset)) => {
                    let never_polled = || {
                        format!(
                            "{} got offset {offset} from {}, and was never polled",
                            describe_message(),
                            format_call(send)
                        )
                    };
                    if let Some(later) = log.highest_polled.filter(|later| *later > offset) {
                        errors.add("lost-write", &[send], || {
                            format!("{}, though offset {later} was", never_polled())
                        });
                    }
                    errors.add("unseen", &[send], never_polled);
                }
                _ => {}
            }
            sent.insert((key, canonical_value(message)));
        }

        for (key, log) in &self.0 {
            for (_, (message, poll)) in
                log.polled.iter().filter(|(value, _)| !sent.contains(&(key, (*value).clone())))
            {
                errors.add("unexpected", &[poll], || {
                    format!(
                        "{} returned message {} of key {}, which nobody sent",
                        format_call(poll),
                        format_json(message),
                        format_key(key)
                    )
                });
            }
        }
    }

    /// Returns the poll with the greatest lag: the seconds for which a later record had already
    /// been observed when the poll began.
    pub(super) fn worst_lag(&self, steps: &Steps) -> Option<Edn> {
        let mut worst = None;
        for (call, step) in steps {
            let Step::Poll(polled) = step else { continue };
            for (key, records) in polled {
                let highest = records.iter().map(|(offset, _)| *offset).max()?;
                let later =
                    self.0[key].first_seen_from.range((Excluded(highest), Unbounded)).next();
                let lag =
                    later.map_or(0, |(_, first_seen)| call.invoke.time.saturating_sub(*first_seen));
                worst = worst.max(Some((lag, call.invoke.time, *key)));
            }
        }
        let seconds = |nanoseconds: u64| Edn::from(nanoseconds as f64 / 1e9);
        worst.map(|(lag, time, key)| {
            Edn::map([("time", seconds(time)), ("key", key.into()), ("lag", seconds(lag))])
        })
    }
}

impl<'c> Log<'c> {
    fn add_record(
        &mut self,
        call: &'c Call<'c>,
        key: &str,
        (offset, message): Record<'c>,
        errors: &mut Errors,
    ) {
        let first_seen = self.first_seen_from.entry(offset).or_insert(u64::MAX);
        *first_seen = call.completion.time.min(*first_seen);

        let (other, first) = *self.records.entry(offset).or_insert((message, call));
        if other != message {
            errors.add("inconsistent-offsets", &[first, call], || {
                let [first_text, second_text] =
                    [(other, first), (message, call)].map(|(value, source)| {
                        format!("{} by {}", format_json(value), format_call(source))
                    });
                format!(
                    "offset {offset} of key {} has 2 messages: {first_text}, and {second_text}",
                    format_key(key)
                )
            });
        }

        let (other, first) =
            *self.offsets.entry(canonical_value(message)).or_insert((offset, call));
        if other != offset {
            errors.add("duplicate", &[first, call], || {
                let [first_text, second_text] = [(other, first), (offset, call)]
                    .map(|(value, source)| format!("{value} by {}", format_call(source)));
                format!(
                    "message {} of key {} has 2 offsets: {first_text}, and {second_text}",
                    format_json(message),
                    format_key(key)
                )
            });
        }
    }
}

pub(super) fn format_key(key: &str) -> String {
    format_json(&key.into())
}

/// Formats a call's node and time, such as `n1 at 4.2 s`.
pub(super) fn format_call(call: &Call) -> String {
    format!("{} at {}", call.node(), call.time_text())
}
