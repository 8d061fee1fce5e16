//! The checker of Maelstrom's `g-counter` and `pn-counter` workloads: a final read is the sum of
//! all `ok` (acknowledged) adds and of some of the `info` (indeterminate) adds.
//!
//! The strict rules, which go beyond Maelstrom's, also require a final read from every node. Each
//! earlier read must lie between the sums of the negative and of the positive adds invoked so far,
//! because a node may have seen any subset of those and no others.

use super::calls::{Call, check_final_reads};
use super::report::{CheckResult, EXAMPLES_MAX, Finding, Rules};
use super::{Edn, Kind};
use crate::WorkBudget;
use crate::work_budget::BudgetExhausted;

/// Inclusive ranges. Invariant: ascending, and no two touch. No history is long enough for 64-bit
/// deltas to overflow 128 bits.
type Ranges = Vec<(i128, i128)>;

pub(super) fn check(calls: &[Call], work: WorkBudget) -> CheckResult {
    let mut result = CheckResult::default();
    let mut adds = Vec::new();
    let mut reads = Vec::new();
    for call in calls.iter().filter(|call| call.outcome() != Kind::Fail) {
        // `f` is Jepsen's name for an operation's function.
        let (numbers, value) = match (call.invoke.f, call.answer()) {
            ("read", None) => continue,
            ("read", Some(answer)) => (&mut reads, answer),
            _ => (&mut adds, &call.invoke.value),
        };
        match value.as_number().and_then(serde_json::Number::as_i128) {
            Some(number) => numbers.push((call, number)),
            None => result.add_finding("malformed", || call.malformed_finding("an integer")),
        }
    }

    let (finals, earlier): (Vec<_>, Vec<_>) =
        reads.into_iter().partition(|(call, _)| call.invoke.is_final);
    result.fields.push(("final-reads", Edn::list(finals.iter().map(|(_, value)| number(*value)))));
    match subset_sums(&adds, work) {
        Ok(ranges) => check_finals(&finals, &ranges, &mut result),
        Err(BudgetExhausted) => {
            let sentence = "the adds without an answer have too many sums to try".to_owned();
            result.findings.push(Finding::new("out-of-work", sentence, []).undecided());
        }
    }
    if finals.is_empty() {
        let sentence = "no final read was answered, so no sum was checked".to_owned();
        result.findings.push(Finding::new("no-sum", sentence, []).undecided());
    }

    result
        .findings
        .extend(check_final_reads(calls).into_iter().chain(impossible_read(&adds, &earlier)));
    result.summary =
        format!("no final read differs from the sum of the adds, among {}", finals.len());
    result
}

fn check_finals(finals: &[(&Call, i128)], ranges: &Ranges, result: &mut CheckResult) {
    let is_acceptable = |value| {
        ranges
            .get(ranges.partition_point(|&(_, high)| high < value))
            .is_some_and(|&(low, _)| low <= value)
    };
    let finding = |(call, value): &(&Call, i128)| {
        let sentence = format!(
            "the final read of {} is {value}, but the adds sum to {}",
            call.node(),
            format_ranges(ranges)
        );
        Finding::new("wrong-sum", sentence, [call.end_index])
    };
    let errors: Vec<_> = finals
        .iter()
        .filter(|(_, value)| !is_acceptable(*value))
        .take(EXAMPLES_MAX)
        .map(finding)
        .collect();
    result.fields.extend([
        ("errors", Edn::list(errors.iter().map(Finding::to_edn))),
        (
            "acceptable",
            Edn::list(ranges.iter().map(|&(low, high)| Edn::list([low, high].map(number)))),
        ),
    ]);
    result.findings.extend(errors.into_iter().take(1));
}

/// Returns all sums of the acknowledged adds plus a subset of the indeterminate ones. Small deltas
/// are added first, because they close gaps and keep the number of ranges low.
fn subset_sums(adds: &[(&Call, i128)], mut work: WorkBudget) -> Result<Ranges, BudgetExhausted> {
    let (acknowledged, mut indeterminate): (Vec<_>, Vec<_>) =
        adds.iter().partition(|(call, _)| call.answer().is_some());
    let sum = acknowledged.iter().map(|(_, delta): &(_, i128)| delta).sum();
    let mut ranges: Ranges = vec![(sum, sum)];
    indeterminate.sort_by_key(|(_, delta)| delta.abs());
    for (_, delta) in indeterminate {
        work.spend(64 * ranges.len())?;
        ranges = ranges
            .iter()
            .flat_map(|&(low, high)| [(low, high), (low + delta, high + delta)])
            .collect();
        ranges.sort_unstable();
        ranges.dedup_by(|next, previous| {
            let touches = next.0 <= previous.1 + 1;
            if touches {
                previous.1 = previous.1.max(next.1);
            }
            touches
        });
    }
    Ok(ranges)
}

fn impossible_read(adds: &[(&Call, i128)], reads: &[(&Call, i128)]) -> Option<Finding> {
    let mut bounds = vec![(0, 0)];
    for (index, &(_, delta)) in adds.iter().enumerate() {
        let (low, high) = bounds[index];
        bounds.push((low + delta.min(0), high + delta.max(0)));
    }
    reads.iter().find_map(|(read, value)| {
        let (low, high) = bounds[adds.partition_point(|(add, _)| add.invoke_index < read.end_index)];
        (!(low..=high).contains(value)).then(|| {
            let node = read.node();
            let time = read.time_text();
            let range = format_ranges(&[(low, high)]);
            let sentence =
                format!("the read of {node} at {time} is {value}, but the adds until then allow only {range}");
            Finding::new("impossible-read", sentence, [read.end_index]).with_rules(Rules::Strict)
        })
    })
}

fn format_ranges(ranges: &[(i128, i128)]) -> String {
    let range = |&(low, high): &(i128, i128)| {
        if low == high { low.to_string() } else { format!("{low} to {high}") }
    };
    let ellipsis = (ranges.len() > EXAMPLES_MAX).then(|| "…".to_owned());
    ranges.iter().take(EXAMPLES_MAX).map(range).chain(ellipsis).collect::<Vec<_>>().join(" or ")
}

fn number(value: i128) -> Edn {
    serde_json::Number::from_i128(value).map_or_else(|| (value as f64).into(), Edn::from)
}
