//! The checker of Maelstrom's `unique-ids` workload: no 2 answers have equal ids. Ids are any JSON,
//! compared by structure.

use super::Edn;
use super::calls::{Call, canonical_value, format_json};
use super::report::{CheckResult, Finding};
use std::collections::BTreeMap;

/// Maximum number of duplicated IDs to list.
const DUPLICATED_MAX: usize = 48;

pub(super) fn check(calls: &[Call]) -> CheckResult {
    let mut ids: BTreeMap<_, Vec<&Call>> = BTreeMap::new();
    for call in calls.iter().filter(|call| call.answer().is_some()) {
        ids.entry(canonical_value(&call.completion.value)).or_default().push(call);
    }

    let mut duplicated: Vec<_> = ids.values().filter(|calls| calls.len() > 1).collect();
    // Order by the history index at which the second call completed.
    duplicated.sort_by_key(|calls| calls[1].end_index);

    let id = |calls: &Vec<&Call>| Edn::from(calls[0].completion.value.clone());
    let counts =
        duplicated.iter().take(DUPLICATED_MAX).map(|calls| (id(calls), calls.len().into()));
    let acknowledged: usize = ids.values().map(Vec::len).sum();
    CheckResult {
        findings: Vec::from_iter(duplicated.first().map(|calls| finding(calls[0], calls[1]))),
        fields: vec![
            ("attempted-count", calls.len().into()),
            ("acknowledged-count", acknowledged.into()),
            ("duplicated-count", duplicated.len().into()),
            ("duplicated", Edn::Map(counts.collect())),
            (
                "range",
                Edn::list(
                    [ids.values().next(), ids.values().next_back()].into_iter().flatten().map(id),
                ),
            ),
        ],
        summary: format!("no id was given out twice, among {acknowledged}"),
        ..CheckResult::default()
    }
}

/// Describes the violation that `first` and `second` received the same id.
fn finding(first: &Call, second: &Call) -> Finding {
    let id = &first.completion.value;
    let entries = [first.end_index, second.end_index];
    let [first_source, second_source] =
        [first, second].map(|call| format!("{} at {}", call.node(), call.time_text()));
    let sentence = format!(
        "the id {} was given out twice, by {first_source} and by {second_source}",
        format_json(id)
    );
    Finding::new("duplicated", sentence, entries)
}
