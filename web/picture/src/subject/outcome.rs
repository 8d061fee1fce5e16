//! The final metrics of a run, selected by the kind of picture that shows it, and their comparison
//! with an earlier run.

use super::{paxos, ring};
use crate::frame::Frame;
use crate::numbers::{format_duration, format_seconds, format_trimmed};
use crate::text::{Lang, Text};
use crate::wording::metrics::{format_value, metric_label};
use switchyard::clock::{Duration, Time};
use switchyard::race::{RACE_METRICS, Unit, WorkCounts, shortfalls};
use switchyard::subject::PictureKind;

/// Metrics that count losses, which a run cannot improve by leaving work unfinished.
const LOSS_METRICS: [Text; 4] =
    [Text::DisksSafetyViolations, Text::MetricShardsLost, Text::Outage, Text::MetricFailed];

/// A metric's label and formatted value. Values that are formatted alike count as equal.
type Metric = (Text, String);

/// The metrics of a finished run, the most relevant first.
#[derive(Clone, Debug, PartialEq)]
pub struct FinalMetrics {
    metrics: Vec<Metric>,
    work: WorkCounts,
    /// Whether the outage was still going on when the run ended. Two such outages cannot be
    /// compared.
    is_outage_open: bool,
}

/// A metric in which two outcomes differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetricChange {
    /// The metric's label.
    pub label: Text,
    /// The formatted values in the current run and in the earlier run, in that order.
    pub values: [String; 2],
}

impl FinalMetrics {
    /// Computes the outcome of a run from its final frame.
    pub fn from_final_frame(final_frame: &Frame) -> Self {
        let work = WorkCounts::from_view(&final_frame.view);
        let undone = (Text::MetricUndone, format_trimmed(work.undone, 0));
        let is_outage_open =
            final_frame.view.metrics.clients().is_some_and(|clients| !clients.has_recovered());
        let measures =
            metrics(final_frame, is_outage_open).into_iter().flatten().chain([undone]).collect();
        Self { metrics: measures, work, is_outage_open }
    }

    /// Returns the formatted value of the metric with this `label`.
    pub fn value(&self, label: Text) -> Option<&str> {
        self.metrics
            .iter()
            .find(|(candidate, _)| *candidate == label)
            .map(|(_, value)| value.as_str())
    }

    fn comparable_metrics(&self, earlier: &Self) -> impl Iterator<Item = &Metric> {
        let both_outages_open = self.is_outage_open && earlier.is_outage_open;
        self.metrics.iter().filter(move |(label, _)| !(both_outages_open && *label == Text::Outage))
    }

    /// Returns the metrics that differ from `earlier`. Times cover only finished work, so if one
    /// run completed markedly less, the unfinished work is listed first, unless the first
    /// difference is in a metric that counts losses.
    pub fn differences(&self, earlier: &Self) -> Vec<MetricChange> {
        let to_change = |(label, value): &Metric| {
            let before = earlier.value(*label).filter(|before| before != value)?;
            Some(MetricChange { label: *label, values: [value.clone(), before.to_owned()] })
        };
        let mut changes: Vec<_> = self.comparable_metrics(earlier).filter_map(to_change).collect();
        let has_shortfall = shortfalls(&[self.work, earlier.work]).iter().any(Option::is_some);
        if has_shortfall
            && changes.first().is_some_and(|first| !LOSS_METRICS.contains(&first.label))
        {
            let undone = changes.pop_if(|last| last.label == Text::MetricUndone);
            changes.splice(..0, undone);
        }
        changes
    }

    /// Returns a headline and a second line that compare this run with `earlier`. `setting` and
    /// `earlier_setting` are the names of the two runs.
    pub fn comparison_sentences(
        &self,
        earlier: &Self,
        lang: Lang,
        [setting, earlier_setting]: [&str; 2],
    ) -> [String; 2] {
        // A line never breaks within a value.
        let non_breaking = |value: &str| value.replace(' ', "\u{a0}");
        let format_metric =
            |label: Text, value: &str| format!("{} {}", lang.translate(label), non_breaking(value));
        let describe_change =
            |text, run_name: &str, MetricChange { label, values: [value, old] }: &MetricChange| {
                lang.translate_with(
                    text,
                    &[run_name, &format_metric(*label, value), &non_breaking(old)],
                )
            };
        let differences = self.differences(earlier);
        let (label, value) =
            self.comparable_metrics(earlier).next().expect("undone work is always measured");
        let unchanged_text =
            || lang.translate_with(Text::KnobSame, &[setting, &format_metric(*label, value)]);
        let baseline_text = || lang.translate_with(Text::KnobAgainst, &[earlier_setting]);
        [
            differences.first().map_or_else(unchanged_text, |first| {
                describe_change(Text::KnobDiffers, setting, first)
            }),
            differences.get(1).map_or_else(baseline_text, |second| {
                describe_change(Text::KnobSecondMetric, earlier_setting, second)
            }),
        ]
    }
}

fn metrics(final_frame: &Frame, is_outage_open: bool) -> Vec<Option<Metric>> {
    let view = &final_frame.view;
    let metrics = &final_frame.view.metrics;
    let labelled_metric = |label: Text, key: &str| {
        let definition = RACE_METRICS.iter().find(|definition| definition.key == key)?;
        Some((label, format_value(definition.unit, definition.value(metrics, &view.tally)?)))
    };
    let metric = |key: &str| labelled_metric(metric_label(key)?, key);
    let count = |label: Text, count: u64| Some((label, count.to_string()));
    let time =
        |label: Text, value: f64| (metrics.all.tasks > 0).then(|| (label, format_seconds(value)));
    let wait = metric("wait_mean");
    let longest_wait = time(Text::MetricLongestWait, metrics.all.wait.max);
    let latency = labelled_metric(Text::MetricLatency, "turnaround_mean");
    let p99_latency = labelled_metric(Text::ClientP99, "turnaround_p99");
    let makespan = labelled_metric(Text::Makespan, "makespan");
    let violations = count(Text::DisksSafetyViolations, view.control_tally.broken);
    match final_frame.picture_kind {
        PictureKind::Queue => vec![
            labelled_metric(Text::MetricMissed, "missed").filter(|_| metrics.all.due > 0),
            longest_wait.clone().filter(|_| view.queue_policy.key == "priority"),
            wait,
            labelled_metric(Text::MetricResponse, "response_mean"),
            longest_wait.filter(|_| view.queue_policy.key != "priority"),
            time(Text::MetricWeighted, metrics.all.weighted_turnaround),
            count(Text::MetricPreemptions, view.tally.preempted),
        ],
        PictureKind::Balance => {
            vec![labelled_metric(Text::MetricFailed, "clients_failed"), latency, p99_latency]
        }
        PictureKind::Ring => vec![
            metrics
                .elastic
                .as_ref()
                .and_then(|elastic| count(Text::MetricShardsLost, elastic.data?.lost.into())),
            metric("elastic_moved").or_else(|| {
                Some((
                    Text::MetricKeysMoved,
                    format_value(Unit::Share, ring::moved_share(final_frame)?),
                ))
            }),
            metric("elastic_imbalance"),
            latency,
            p99_latency,
        ],
        PictureKind::Packing => {
            vec![
                metric("batch_done"),
                metric("batch_starved"),
                metric("batch_turnaround"),
                wait,
                longest_wait,
                makespan,
            ]
        }
        PictureKind::Job => vec![makespan, metric("batch_wasted"), wait],
        PictureKind::Autoscale => vec![
            metric("elastic_reversals").filter(|_| view.tally.arrived > 0),
            p99_latency,
            metrics
                .elastic
                .as_ref()
                .map(|elastic| (Text::MetricBill, format_value(Unit::Money, elastic.bill.total))),
            count(Text::MetricRestarts, view.container_tally.restarts),
            view.services
                .iter()
                .filter_map(|service| service.time_to_ready)
                .reduce(f64::max)
                .map(|seconds| (Text::MetricReady, format_seconds(seconds))),
        ],
        PictureKind::Requests => vec![
            metrics.clients().map(|clients| {
                (
                    Text::Outage,
                    [if is_outage_open { "≥ " } else { "" }, &format_seconds(clients.outage)]
                        .concat(),
                )
            }),
            labelled_metric(Text::MetricFailed, "clients_failed"),
            metric("clients_p99"),
            metric("clients_amplification"),
            latency,
        ],
        PictureKind::Detector => {
            let keys = [
                "availability_downtime",
                "availability_price",
                "detector_time",
                "detector_false_alarms",
            ];
            keys.into_iter().chain(["detector_messages"]).map(metric).collect()
        }
        _ => vec![
            violations,
            (final_frame.picture_kind == PictureKind::Paxos).then(|| {
                let never = || format!("> {}", format_duration(view.now.since(Time::ZERO)));
                (
                    Text::MetricTimeToChoose,
                    paxos::chosen_at(final_frame)
                        .map_or_else(never, |at| format_duration(at.since(Time::ZERO))),
                )
            }),
            metric("disks_down"),
            count(Text::MetricDone, view.tally.completed).filter(|_| view.tally.arrived > 0),
            Some((
                Text::MetricLeaderless,
                format_duration(Duration(view.control_tally.leaderless_us)),
            )),
        ],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::subject::Picture;
    use crate::subject::test_support::player;

    fn sentences_after_choosing(key: &str, label: &str) -> [String; 2] {
        let mut player = player(key);
        let original = player.frame().session().scenario().clone();
        let knob = (Picture::for_scenario(&original).unwrap().knob)(&original, Lang::En).unwrap();
        let choice = knob.choices.iter().find(|choice| choice.label == label).unwrap();
        player.load_variant(choice.apply_to(&original).unwrap().into(), original.into()).unwrap();
        let frame = player.frame_after_lookahead();
        let [current, earlier] = [&frame.final_frame, &frame.baseline]
            .map(|end| FinalMetrics::from_final_frame(end.as_ref().unwrap()));
        current
            .comparison_sentences(&earlier, Lang::En, [label, &knob.choices[knob.chosen].label])
            .map(|sentence| sentence.replace('\u{a0}', " "))
    }

    #[test]
    fn comparison_skips_outages_that_end_in_neither_run() {
        let mut player = player("metastable");
        let earlier = FinalMetrics::from_final_frame(
            player.frame_after_lookahead().final_frame.as_ref().unwrap(),
        );
        let mut current = earlier.clone();
        current.metrics[0].1 = "≥ 1 s".to_owned();
        let [headline, _] = current.comparison_sentences(&earlier, Lang::En, ["A", "B"]);
        assert_eq!(headline, "A: failed requests 2400, as before.");
    }

    #[test]
    fn the_headline_has_the_numbers_of_both_runs() {
        assert_eq!(
            sentences_after_choosing("convoy-fcfs", "Shortest job first")[0],
            "Shortest job first: mean wait 3 s instead of 17 s."
        );
        assert_eq!(
            sentences_after_choosing("metastable", "Retry budget"),
            [
                "Retry budget: outage 7 s instead of ≥ 34 s.",
                "Whole run against “None”; failed requests 456 instead of 2400."
            ]
        );
        assert_eq!(
            sentences_after_choosing("fast-and-slow-greedy", "Random")[0],
            "Random: work left undone 238 instead of 5."
        );
        assert_eq!(
            sentences_after_choosing("dispatcher", "Worst fit")[0],
            "Worst fit: mean wait 0 s, as before."
        );
        assert_eq!(
            sentences_after_choosing("lying-disk", "0: honest")[0].split(" instead").next(),
            Some("0: honest: safety violations 0")
        );
    }
}
