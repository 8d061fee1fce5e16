//! The metrics of a race, which runs one scenario under several configurations (lanes): a table
//! with a row for each lane, with the best values marked and each compared with the first lane.

use super::lane::letter_class;
use crate::state::Scene;
use crate::widgets::glossary::glossary_term;
use switchyard_api::race::{self, BetterDirection, Estimate, RACE_METRICS, Unit, WorkCounts};
use switchyard_view::frame::LaneSnapshot;
use switchyard_view::numbers::{NO_VALUE, format_decimal, format_percent, format_seconds};
use switchyard_view::race::{LaneChoice, lane_letter};
use switchyard_view::text::Text;
use switchyard_view::wording::metrics::{
    BATCH_METRICS, DEFAULT_METRICS, DISK_METRICS, ELASTIC_METRICS, RESILIENCE_METRICS,
    TURNAROUND_MEAN_KEY, format_value,
};
use switchyard_view::wording::policy::differing_policies;
use yew::{Html, classes, html};

/// Metrics and their verdict texts in order of priority, for races that do not show mean
/// turnaround. The first metric that has a strict winner among the lanes that finish their work
/// decides.
const VERDICTS: [(&str, Text); 11] = [
    ("clients_failed", Text::VerdictFewestFailures),
    ("detector_time", Text::VerdictQuickest),
    ("availability_downtime", Text::VerdictDowntime),
    ("clients_p99", Text::VerdictTail),
    ("elastic_moved", Text::VerdictLeastDataMoved),
    ("elastic_reversals", Text::VerdictFewestScalingReversals),
    ("batch_starved", Text::VerdictFairShareWait),
    ("batch_done", Text::VerdictJobsDone),
    ("batch_turnaround", Text::VerdictJobTurnaround),
    ("disks_broken", Text::VerdictFewestViolations),
    ("disks_wrong_results", Text::VerdictFewestWrongResults),
];

/// Relative increase from which a difference is shown as a factor instead of a percentage.
const FACTOR_THRESHOLD: f64 = 9.5;

/// One metric, with a value for each lane.
pub(super) struct MetricRow {
    key: &'static str,
    label: Text,
    unit: Unit,
    better: BetterDirection,
    values: Vec<Option<f64>>,
    /// Whether each lane has the best value.
    best: Vec<bool>,
    /// Whether each lane leaves too much work unfinished to win this metric.
    disqualified: Vec<bool>,
}

/// Computes the metrics that suit the scenario, for all lanes. A lane's entry in `shortfalls` is
/// `Some` if it leaves too much work unfinished.
pub(super) fn metric_rows(
    scene: &Scene,
    lanes: &[LaneSnapshot],
    shortfalls: &[Option<WorkCounts>],
) -> Vec<MetricRow> {
    let uses_deadlines = has_deadlines(scene);
    let containers_reserve_cpu = scene.frame.session().model().reserves_cpu();

    let build_row = |(key, label): (&'static str, Text)| {
        let definition = RACE_METRICS.iter().find(|metric| metric.key == key);
        let value = |lane: &LaneSnapshot| match definition {
            Some(definition) => definition.value(&lane.view.metrics, &lane.view.tally),
            None => Some((lane.view.tally.waiting + lane.view.tally.submitting) as f64),
        };
        let values: Vec<_> = lanes.iter().map(value).collect();
        let (unit, better) = definition
            .map_or((Unit::Count, BetterDirection::Less), |definition| {
                (definition.unit, definition.better)
            });

        let estimates: Vec<_> =
            values.iter().map(|value| Estimate::from_values(value.as_slice())).collect();
        let best = definition.map_or_else(
            || race::mark_best(better, &values),
            |definition| definition.mark_best_lanes(&estimates, shortfalls),
        );
        let disqualified = shortfalls
            .iter()
            .map(|shortfall| {
                definition.is_some_and(|definition| definition.disqualifies(*shortfall))
            })
            .collect();

        let label = if containers_reserve_cpu && key == "utilisation" {
            Text::ReservedShort
        } else {
            label
        };
        MetricRow { key, label, unit, better, values, best, disqualified }
    };

    // A scenario without deadlines has no misses, so show utilisation instead.
    let replace_missed = |(key, label): (&'static str, Text)| {
        if key == "missed" && !uses_deadlines {
            ("utilisation", Text::BusyShort)
        } else {
            (key, label)
        }
    };
    let available_rows = |metrics: &[(&'static str, Text)]| -> Vec<MetricRow> {
        // Keep these rows even before they have values, so that the layout does not shift.
        let is_always_shown =
            |row: &MetricRow| ["turnaround_p99", "batch_turnaround"].contains(&row.key);
        metrics
            .iter()
            .copied()
            .map(build_row)
            .filter(|row| is_always_shown(row) || row.values.iter().any(Option::is_some))
            .collect()
    };

    let resilience_rows = available_rows(&RESILIENCE_METRICS);
    let metrics = &scene.frame.view.metrics;
    if !resilience_rows.is_empty() {
        resilience_rows
    } else if metrics.batch.is_some() {
        available_rows(&BATCH_METRICS)
    } else if metrics.elastic.is_some() {
        available_rows(&ELASTIC_METRICS)
    } else if metrics.disks.is_some() {
        available_rows(&DISK_METRICS)
    } else {
        DEFAULT_METRICS.map(replace_missed).map(build_row).into()
    }
}

fn has_deadlines(scene: &Scene) -> bool {
    let session = scene.frame.session();
    let mut sources = session.model().sources();
    sources.any(|source| {
        source.deadline.is_some() || source.tasks.iter().any(|task| task.deadline.is_some())
    })
}

/// Renders `metrics` as a table with a row for each of the lanes in `choices`.
pub(super) fn table(scene: &Scene, choices: &[LaneChoice], metrics: &[MetricRow]) -> Html {
    let row = |index: usize| {
        html! {
            <tr>
                <th scope="row"><span class={letter_class(index)}>{ lane_letter(index) }</span>{ differing_policies(scene.ui.lang, index, choices) }</th>
                { for metrics.iter().map(|metric| cell(scene, metric, index)) }
            </tr>
        }
    };
    html! {
        <table class="race-table" data-testid="race-table">
            <thead><tr><td></td>{ for metrics.iter().map(|metric| html! { <th scope="col">{ glossary_term(scene, metric.label) }</th> }) }</tr></thead>
            <tbody>{ for (0..choices.len()).map(row) }</tbody>
        </table>
    }
}

/// Renders the value of `metric` in the lane at `index`, which may have none while it catches up.
fn cell(scene: &Scene, metric: &MetricRow, index: usize) -> Html {
    let value = metric.values.get(index).copied().flatten();
    let best = metric.best.get(index).copied().unwrap_or(false);
    let is_disqualified = metric.disqualified.get(index).copied().unwrap_or(false);
    let all_equal = metric.values.iter().all(|value| *value == metric.values[0]);
    html! {
        <td class={classes!(best.then_some("best"), is_disqualified.then_some("barred"), all_equal.then_some("alike"))}
            data-label={scene.translate(metric.label)} data-testid={format!("lane-{index}-{}", metric.key)}>
            { value.map_or(NO_VALUE.to_owned(), |value| format_value(metric.unit, value)) }
            if best { <span class="unseen">{ scene.translate(Text::BestOfCompared) }</span> }
            if is_disqualified { <span class="unseen">{ scene.translate(Text::Disqualified) }</span> }
            if let Some(change) = relative_change(metric, index) { <small>{ change }</small> }
        </td>
    }
}

impl MetricRow {
    /// Returns the index and value of each lane that is not disqualified.
    fn eligible_values(&self) -> impl Iterator<Item = (usize, f64)> {
        self.values.iter().enumerate().filter_map(|(index, value)| {
            if self.disqualified[index] { None } else { Some((index, (*value)?)) }
        })
    }

    /// Returns the winning value and all values that are no better. A disqualified lane's better
    /// value is excluded.
    fn ranked(&self) -> impl Iterator<Item = f64> {
        let best =
            self.eligible_values().find(|(index, _)| self.best[*index]).map(|(_, value)| value);
        self.values
            .iter()
            .flatten()
            .copied()
            .filter(move |value| best.is_some_and(|best| !self.better.is_better(*value, best)))
    }

    /// Returns whether the winning value is strictly better than some other value.
    fn is_decided(&self) -> bool {
        self.ranked().reduce(f64::min) != self.ranked().reduce(f64::max)
    }
}

fn lane_badges(indices: impl Iterator<Item = usize>) -> Html {
    indices
        .map(|index| html! { <span class={letter_class(index)}>{ lane_letter(index) }</span> })
        .collect()
}

/// Returns the fallback verdict that the lanes that finish their work are ahead, or `None` if all
/// lanes finish it.
fn shortfall_verdict(scene: &Scene, shortfalls: &[Option<WorkCounts>]) -> Option<Html> {
    let lanes = shortfalls.iter().enumerate().filter_map(|(index, work)| Some((index, (*work)?)));
    if let Some((lane, _)) = lanes.clone().find(|(_, work)| work.has_violation()) {
        let name = lane_letter(lane).to_string();
        return Some(html! { { scene.translate_with(Text::VerdictViolates, &[&name]) } });
    }

    let (worst_lane, work) = lanes
        .max_by(|(_, left), (_, right)| left.share_undone().total_cmp(&right.share_undone()))?;
    let share = work.share_undone();

    let winners = || (0..shortfalls.len()).filter(|index| shortfalls[*index].is_none());
    let text = match winners().count() {
        0 => Text::VerdictAllLeaveWorkUndone,
        1 if work.starves() => Text::VerdictStarves,
        1 => Text::VerdictUndone,
        _ if work.starves() => Text::VerdictStarvesTie,
        _ => Text::VerdictUndoneTie,
    };
    Some(
        html! { <>{ lane_badges(winners()) }{ scene.translate_with(text, &[&lane_letter(worst_lane).to_string(), &format_percent(share)]) }</> },
    )
}

fn first_verdict(
    scene: &Scene,
    table: &[MetricRow],
    shortfalls: &[Option<WorkCounts>],
) -> Option<Html> {
    let is_winner = |row: &MetricRow, index: usize| row.best[index] && shortfalls[index].is_none();
    // A lane that leaves work unfinished may have the best value of a metric, but does not win with
    // it.
    let has_sound_winner = |row: &MetricRow| (0..row.best.len()).any(|index| is_winner(row, index));
    let decides = |row: &MetricRow| row.is_decided() && has_sound_winner(row);
    let decided =
        |(key, text)| Some((table.iter().find(|row| row.key == key && decides(row))?, text));
    let (row, text) = VERDICTS.into_iter().find_map(decided)?;
    let [min, max] = [f64::min, f64::max]
        .map(|pick| format_value(row.unit, row.ranked().reduce(pick).unwrap_or(0.0)));
    let winners = (0..row.best.len()).filter(|index| is_winner(row, *index));
    Some(html! { <>{ lane_badges(winners) }{ scene.translate_with(text, &[&min, &max]) }</> })
}

/// Formats the lane's value relative to the first lane's, as a percentage or, if large, as a
/// factor.
fn relative_change(row: &MetricRow, index: usize) -> Option<String> {
    let first = (*row.values.first()?)?;
    let value = (*row.values.get(index)?)?;
    if index == 0 || first == 0.0 {
        return None;
    }
    let change = (value - first) / first;
    if change >= FACTOR_THRESHOLD {
        return Some(format!("×{}", format_decimal(value / first, 0)));
    }
    let percent = format_percent(change.abs());
    (percent != "0").then(|| format!("{}{percent} %", if change < 0.0 { "−" } else { "+" }))
}

/// Renders a one-sentence verdict on which lanes are ahead.
pub(super) fn verdict(
    scene: &Scene,
    table: &[MetricRow],
    shortfalls: &[Option<WorkCounts>],
) -> Html {
    let (verdict, otherwise) = match table.iter().find(|row| row.key == TURNAROUND_MEAN_KEY) {
        None => (first_verdict(scene, table, shortfalls), Text::VerdictUndecided),
        Some(mean) if mean.values.iter().all(Option::is_none) => (None, Text::VerdictNone),
        Some(mean) => (mean_verdict(scene, mean), Text::VerdictEven),
    };
    verdict
        .or_else(|| shortfall_verdict(scene, shortfalls))
        .unwrap_or_else(|| html! { scene.translate(otherwise) })
}

fn mean_verdict(scene: &Scene, mean: &MetricRow) -> Option<Html> {
    let winners = || mean.eligible_values().filter(|(index, _)| mean.best[*index]);
    let (_, best_mean) = winners().next()?;
    let (worst_lane, worst_mean) = mean
        .eligible_values()
        .filter(|(index, _)| !mean.best[*index])
        .max_by(|(_, left), (_, right)| left.total_cmp(right))?;
    let reduction = format_percent(1.0 - best_mean / worst_mean);
    let text = if winners().count() == 1 { Text::Verdict } else { Text::VerdictTie };
    Some(html! {
        <>{ lane_badges(winners().map(|(index, _)| index)) }
            { scene.translate_with(text, &[&format_seconds(best_mean), &reduction, &lane_letter(worst_lane).to_string(), &format_seconds(worst_mean)]) }</>
    })
}
