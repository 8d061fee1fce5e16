//! The measures by which the runs of a built-in scenario are compared, where the order of its
//! picture would lead with another one than the scenario is about.

use crate::text::Text;
use switchyard_api::builtin::TITLES;

/// The keys of scenarios, and the labels of their measures. Each is among the picture's
/// `outcome_metrics`, and the first one leads the comparison.
pub const MEASURES: [(&[&str], &[Text]); 9] = [
    // The fault lasts equally long under every policy, so its outage says nothing about retries.
    (
        &["backoff", "full-jitter", "equal-jitter", "decorrelated-jitter"],
        &[Text::MetricFailed, Text::ClientP99, Text::Amplification],
    ),
    (
        &["dominant-resource", "shares-of-processors"],
        &[Text::MetricDominantShares, Text::MeanWaitShort],
    ),
    (&["prices"], &[Text::CostUsed, Text::MeanWaitShort]),
    (&["weighted-jobs"], &[Text::MetricTurnaroundByWeight, Text::MeanWaitShort]),
    (&["completely-fair"], &[Text::MetricResponse, Text::MetricPreemptions]),
    (
        &["rate-monotonic", "earliest-deadline-first", "least-laxity"],
        &[Text::MetricMissedDeadlines, Text::MeanWaitShort],
    ),
    (
        &["bags-balancer", "bags-min-min", "bags-max-min", "bags-sufferage", "bags-assignment"],
        &[Text::Makespan, Text::MeanWaitShort],
    ),
    (&["slow-node"], &[Text::ClientP99, Text::MetricLatency]),
    (&["node-pools"], &[Text::MetricBill, Text::ClientP99]),
];

/// Returns the measures of the built-in scenario with this `title`, which its variants keep.
pub fn named_measures(title: &str) -> Option<&'static [Text]> {
    let (key, _) = TITLES.iter().find(|(_, other)| *other == title)?;
    MEASURES.iter().find(|(keys, _)| keys.contains(key)).map(|(_, measures)| *measures)
}
