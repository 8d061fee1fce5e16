//! The final metrics of a run, selected by the kind of picture that shows it, and their comparison
//! with an earlier run.

use super::Picture;
use super::measures::named_measures;
use super::metric_reader::{Metric, MetricReader};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use crate::wording::fill_text;
use switchyard_api::race::{Unit, WorkCounts, shortfalls};

/// Metrics that count losses, which a run cannot improve by leaving work unfinished.
const LOSS_METRICS: [Text; 4] =
    [Text::DisksSafetyViolations, Text::MetricShardsLost, Text::Outage, Text::MetricFailed];

/// The share of a run's tasks from which a comparison mentions the unfinished ones. Nearly every
/// run ends with a few.
const UNFINISHED_SHARE_MIN: f64 = 0.1;

/// The metrics of a finished run, the most relevant first.
#[derive(Clone, Debug, PartialEq)]
pub struct FinalMetrics {
    metrics: Vec<Metric>,
    /// Whether the scenario has named the first metric, which then leads even if it is unchanged.
    is_lead_named: bool,
    /// The number of tasks that still wait or run.
    unfinished: u64,
    /// Whether the metrics leave out enough unfinished tasks to mislead.
    omits_tasks: bool,
    /// The amounts of finished and unfinished work.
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
    /// Computes the metrics of a run from its final frame (the snapshot that is drawn).
    pub fn from_final_frame(final_frame: &Frame) -> Self {
        let work = WorkCounts::from_view(&final_frame.view);
        let undone = Metric::new(Text::MetricUndone, Unit::Count, work.undone.round());
        let reader = MetricReader { frame: final_frame };
        // Each kind of picture selects its own metrics.
        let selected_metrics =
            (Picture::of_kind(final_frame.picture_kind).outcome_metrics)(&reader);
        let mut metrics: Vec<_> = selected_metrics.into_iter().flatten().collect();

        let named = named_measures(&final_frame.session().model().title).unwrap_or_default();
        let find = |label: &Text| metrics.iter().find(|metric| metric.label == *label).cloned();
        // A variant of the scenario may lack the measure.
        let is_lead_named = named.first().and_then(find).is_some();
        if is_lead_named {
            metrics = named.iter().filter_map(find).collect();
        }
        metrics.push(undone);

        let view = &final_frame.view;
        let unfinished = view.tally.waiting + view.tally.running;
        // Clients give up on their requests, which then count as failed.
        let omits_tasks = view.metrics.clients().is_none()
            && unfinished as f64 > UNFINISHED_SHARE_MIN * view.tally.arrived as f64;
        Self {
            metrics,
            is_lead_named,
            unfinished,
            omits_tasks,
            work,
            is_outage_open: reader.is_outage_open(),
        }
    }

    /// Returns the formatted value of the metric with this `label`.
    pub fn value(&self, label: Text) -> Option<&str> {
        self.metric(label).map(|metric| metric.value.as_str())
    }

    /// Words the metric of the headline, for this run and then for `earlier`.
    pub fn key_results(&self, earlier: &Self, lang: Lang) -> [String; 2] {
        let Some(metrics) = self.key_metric(earlier) else { return Default::default() };
        metrics.map(|Metric { label, value, .. }| {
            lang.translate_with(Text::WholeRunMetric, &[lang.translate(*label), value.as_str()])
        })
    }

    pub(super) fn key_metric<'a>(&'a self, earlier: &'a Self) -> Option<[&'a Metric; 2]> {
        let label = match self.leading_change(&self.differences(earlier)) {
            Some(change) => change.label,
            None => self.unchanged_metric(earlier).label,
        };
        Some([self.metric(label)?, earlier.metric(label)?])
    }

    /// Returns the change that the headline reports, or `None` if it reports an unchanged metric.
    fn leading_change<'a>(&self, changes: &'a [MetricChange]) -> Option<&'a MetricChange> {
        let first = changes.first()?;
        // Undone work comes before other changes only if one run has completed markedly less.
        let is_shortfall = first.label == Text::MetricUndone && changes.len() > 1;
        let leads = !self.is_lead_named || first.label == self.metrics[0].label || is_shortfall;
        leads.then_some(first)
    }

    fn metric(&self, label: Text) -> Option<&Metric> {
        self.metrics.iter().find(|metric| metric.label == label)
    }

    /// Returns the metric to report if nothing differs. Losses that neither run has say little.
    fn unchanged_metric(&self, earlier: &Self) -> &Metric {
        if self.is_lead_named {
            return &self.metrics[0];
        }
        self.comparable_metrics(earlier)
            .find(|metric| metric.amount > 0.0 || !LOSS_METRICS.contains(&metric.label))
            .expect("undone work is always measured")
    }

    fn comparable_metrics(&self, earlier: &Self) -> impl Iterator<Item = &Metric> {
        let both_outages_open = self.is_outage_open && earlier.is_outage_open;
        self.metrics
            .iter()
            .filter(move |metric| !(both_outages_open && metric.label == Text::Outage))
    }

    /// Returns the metrics that differ from `earlier`. Times cover only finished work, so if one
    /// run completed markedly less, the unfinished work is listed first, unless the first
    /// difference is in a metric that counts losses.
    pub fn differences(&self, earlier: &Self) -> Vec<MetricChange> {
        let to_change = |Metric { label, value, .. }: &Metric| {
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
        let leading = self.leading_change(&differences);
        let headline = match leading {
            Some(change) => describe_change(Text::MetricChanged, setting, change),
            None => {
                let Metric { label, value, .. } = self.unchanged_metric(earlier);
                lang.translate_with(
                    Text::MetricUnchanged,
                    &[setting, &format_metric(*label, value)],
                )
            }
        };

        // Times cover only finished tasks, so the others matter more than a second metric.
        let mentions_unfinished = (self.omits_tasks || earlier.omits_tasks)
            && leading.is_none_or(|change| change.label != Text::MetricUndone);
        let detail = if mentions_unfinished {
            let is_same = self.unfinished == earlier.unfinished;
            let text = if is_same { Text::UnfinishedInBoth } else { Text::UnfinishedChanged };
            fill_text(lang, text, &[&earlier_setting, &self.unfinished, &earlier.unfinished])
        } else if let Some(second) = differences.get(usize::from(leading.is_some())) {
            describe_change(Text::SecondMetricChanged, earlier_setting, second)
        } else {
            lang.translate_with(Text::KnobComparedWithBaseline, &[earlier_setting])
        };
        [headline, detail]
    }
}

/// Returns `value` with spaces at which a line does not break.
pub(super) fn non_breaking(value: &str) -> String {
    value.replace(' ', "\u{a0}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::pictures::Knob;
    use crate::pictures::test_support::{outcomes, player};

    /// Returns the comparison after choosing `label` on the knob (the adjustable setting) of the
    /// built-in scenario `key`.
    fn sentences_after_choosing(key: &str, label: &str) -> [String; 2] {
        let mut player = player(key);
        let original = player.frame().session().scenario().clone();
        let knob = Knob::for_scenario(&original, Lang::En).unwrap();
        let choice = knob.choices.iter().find(|choice| choice.label == label).unwrap();
        player.load_variant(choice.apply_to(&original).unwrap(), original).unwrap();
        // The lookahead simulates the run to its end.
        let frame = player.frame_after_lookahead();
        let [current, earlier] = outcomes(&frame);
        current
            .comparison_sentences(&earlier, Lang::En, [label, &knob.choices[knob.chosen].label])
            .map(|sentence| sentence.replace('\u{a0}', " "))
    }

    #[test]
    fn a_comparison_leads_with_the_measure_that_its_scenario_names() {
        assert_eq!(
            sentences_after_choosing("backoff", "1")[0],
            "1: failed requests 19 instead of 0."
        );
        assert_eq!(sentences_after_choosing("backoff", "8")[0], "8: failed requests 0, as before.");
    }

    #[test]
    fn a_comparison_mentions_the_tasks_that_its_metrics_omit() {
        assert_eq!(
            sentences_after_choosing("dominant-resource", "Weighted max-min fair share"),
            [
                "Weighted max-min fair share: dominant shares 89 % / 33 % instead of 67 % / 67 %.",
                "Whole run against “Dominant resource fairness”; unfinished tasks 60 in both."
            ]
        );
    }

    #[test]
    fn every_named_measure_is_measured() {
        for (keys, labels) in crate::pictures::measures::MEASURES {
            for key in keys {
                let frame = player(key).frame_after_lookahead();
                let outcome = FinalMetrics::from_final_frame(frame.final_frame.as_ref().unwrap());
                let measured: Vec<_> = outcome.metrics.iter().map(|metric| metric.label).collect();
                assert_eq!(measured, [labels, &[Text::MetricUndone]].concat(), "{key}");
            }
        }
    }

    #[test]
    fn turnaround_by_weight_is_reported_only_where_weights_decide() {
        assert_eq!(
            sentences_after_choosing("multilevel-feedback", "100 ms"),
            [
                "100 ms: mean wait 1.05 s instead of 1 s.",
                "Whole run against “1 s”; turnaround 11.1 s instead of 11 s."
            ]
        );
    }

    #[test]
    fn comparison_skips_outages_that_end_in_neither_run() {
        let mut player = player("metastable");
        let earlier = FinalMetrics::from_final_frame(
            player.frame_after_lookahead().final_frame.as_ref().unwrap(),
        );
        let mut current = earlier.clone();
        current.metrics[0].value = "≥ 1 s".to_owned();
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
                "Whole run against “No protection”; failed requests 456 instead of 2400."
            ]
        );
        assert_eq!(
            sentences_after_choosing("fast-and-slow-greedy", "Random")[0],
            "Random: work left undone 238 instead of 6."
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
