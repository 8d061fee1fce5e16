//! The metrics of a race: a small table for each lane, with the best values marked and each compared with the first lane.

use super::lane::letter_class;
use crate::state::Scene;
use crate::widgets::glossary::term;
use switchyard::race::{self, Better, Estimate, FIGURES, Unit, Work};
use switchyard_picture::numbers::{format_decimal, format_percent, format_seconds};
use switchyard_picture::race::{LaneState, letter};
use switchyard_picture::text::Text;
use switchyard_picture::wording::metrics::{
    BATCH, DEFAULT_METRICS, DISKS, ELASTIC, RESILIENCE, TURNAROUND_MEAN_KEY, format_value,
};
use yew::{Html, classes, html};

/// The first of these in which the lanes differ gives the verdict there.
const VERDICTS: [(&str, Text); 11] = [
    ("clients_failed", Text::VerdictFewest),
    ("detector_time", Text::VerdictQuickest),
    ("availability_downtime", Text::VerdictDowntime),
    ("clients_p99", Text::VerdictTail),
    ("elastic_moved", Text::VerdictMoved),
    ("elastic_reversals", Text::VerdictReversals),
    ("batch_starved", Text::VerdictStarved),
    ("batch_done", Text::VerdictJobsDone),
    ("batch_turnaround", Text::VerdictJobs),
    ("disks_broken", Text::VerdictPromises),
    ("disks_wrong_results", Text::VerdictResults),
];

/// One figure of all lanes.
pub(super) struct MetricRow {
    key: &'static str,
    label: Text,
    unit: Unit,
    better: Better,
    values: Vec<Option<f64>>,
    best: Vec<bool>,
    /// By lane: it falls short, and cannot win this figure.
    disqualified: Vec<bool>,
}

/// All metrics of all lanes.
pub(super) fn table(scene: &Scene, lanes: &[LaneState], shortfalls: &[Option<Work>]) -> Vec<MetricRow> {
    let due = has_deadlines(scene);
    let reserves = scene.frame.session().scenario().reserves_cpu();
    let line = |(key, label): (&'static str, Text)| {
        let known = FIGURES.iter().find(|figure| figure.key == key);
        let value = |lane: &LaneState| match known {
            Some(known) => known.of(&lane.view.metrics, &lane.view.tally),
            None => Some((lane.view.tally.waiting + lane.view.tally.submitting) as f64),
        };
        let values: Vec<_> = lanes.iter().map(value).collect();
        let (unit, better) = known.map_or((Unit::Count, Better::Less), |known| (known.unit, known.better));
        let estimates: Vec<_> = values.iter().map(|value| Estimate::of(value.as_slice())).collect();
        let best = known.map_or_else(|| race::best(better, &values), |known| known.best(&estimates, shortfalls));
        let disqualified =
            shortfalls.iter().map(|shortfall| known.is_some_and(|known| known.bars(*shortfall))).collect();
        let label = if reserves && key == "utilisation" { Text::ReservedShort } else { label };
        MetricRow { key, label, unit, better, values, best, disqualified }
    };
    // Where nothing is due, nothing is missed; how busy the nodes are says more.
    let swapped = |shown: (&'static str, Text)| {
        if shown.0 == "missed" && !due { ("utilisation", Text::BusyShort) } else { shown }
    };
    let known = |figures: &[(&'static str, Text)]| -> Vec<MetricRow> {
        // The lanes' metrics keep their places while a run has no value for them yet.
        let is_due = |line: &MetricRow| ["turnaround_p99", "batch_turnaround"].contains(&line.key);
        figures
            .iter()
            .copied()
            .map(line)
            .filter(|line| is_due(line) || line.values.iter().any(Option::is_some))
            .collect()
    };
    let own = known(&RESILIENCE);
    let metrics = &scene.frame.view.metrics;
    if !own.is_empty() {
        own
    } else if metrics.batch.is_some() {
        known(&BATCH)
    } else if metrics.elastic.is_some() {
        known(&ELASTIC)
    } else if metrics.disks.is_some() {
        known(&DISKS)
    } else {
        DEFAULT_METRICS.map(swapped).map(line).into()
    }
}

fn has_deadlines(scene: &Scene) -> bool {
    let session = scene.frame.session();
    let mut sources = session.scenario().workload.iter();
    sources.any(|source| source.deadline.is_some() || source.tasks.iter().any(|task| task.deadline.is_some()))
}

/// The metrics of one lane.
pub(super) fn lane_metrics(scene: &Scene, place: usize, table: &[MetricRow]) -> Html {
    let is_wordy = table.iter().any(|line| ["batch_", "elastic_", "disks_"].iter().any(|it| line.key.starts_with(it)));
    html! {
        <dl class={classes!("racer-figures", is_wordy.then_some("wordy"))}>
            { for table.iter().map(|line| {
                let best = line.best.get(place).copied().unwrap_or(false);
                let barred = line.disqualified.get(place).copied().unwrap_or(false);
                let alike = line.values.iter().all(|value| *value == line.values[0]);
                html! {
                    <div key={line.key} class={classes!(best.then_some("best"), barred.then_some("barred"), alike.then_some("alike"))} data-testid={format!("lane-{place}-{}", line.key)}>
                        <dt>{ term(scene, line.label) }</dt>
                        <dd>
                            { line.values.get(place).copied().flatten().map_or("–".to_owned(), |value| format_value(line.unit, value)) }
                            if best { <span class="unseen">{ scene.translate(Text::BestOfLanes) }</span> }
                            if barred { <span class="unseen">{ scene.translate(Text::Barred) }</span> }
                            if let Some(change) = change(line, place) { <small>{ change }</small> }
                        </dd>
                    </div>
                }
            }) }
        </dl>
    }
}

impl MetricRow {
    /// The values of the lanes that may win, with their places.
    fn rivals(&self) -> impl Iterator<Item = (usize, f64)> {
        self.values
            .iter()
            .enumerate()
            .filter_map(|(place, value)| Some((place, value.filter(|_| !self.disqualified[place])?)))
    }

    /// The best value and those that are worse. A lane that cannot win may have a better one.
    fn ranked(&self) -> impl Iterator<Item = f64> {
        let best = self.rivals().find(|(place, _)| self.best[*place]).map(|(_, value)| value);
        self.values.iter().flatten().copied().filter(move |it| best.is_some_and(|best| !self.better.than(*it, best)))
    }

    /// True when the best value is better than another.
    fn is_decided(&self) -> bool {
        self.ranked().reduce(f64::min) != self.ranked().reduce(f64::max)
    }
}

fn letters(places: impl Iterator<Item = usize>) -> Html {
    places.map(|place| html! { <span class={letter_class(place)}>{ letter(place) }</span> }).collect()
}

/// The verdict where nothing else tells the lanes apart: those that do their work are ahead. `None` when all do.
fn shortfall_verdict(scene: &Scene, shortfalls: &[Option<Work>]) -> Option<Html> {
    let shares = shortfalls.iter().enumerate().filter_map(|(place, work)| Some((place, work.as_ref()?.share_undone())));
    let (last, share) = shares.max_by(|a, b| a.1.total_cmp(&b.1))?;
    let winners = || (0..shortfalls.len()).filter(|place| shortfalls[*place].is_none());
    let text = match winners().count() {
        0 => Text::VerdictAllUndone,
        1 => Text::VerdictUndone,
        _ => Text::VerdictUndoneTie,
    };
    Some(
        html! { <>{ letters(winners()) }{ scene.fill(text, &[&letter(last).to_string(), &format_percent(share)]) }</> },
    )
}

fn first_verdict(scene: &Scene, table: &[MetricRow], shortfalls: &[Option<Work>]) -> Option<Html> {
    let is_ahead = |line: &MetricRow, place: usize| line.best[place] && shortfalls[place].is_none();
    // A lane that falls short may have the best count of something else, and is not ahead for that.
    let has_sound_winner = |line: &MetricRow| (0..line.best.len()).any(|place| is_ahead(line, place));
    let decides = |line: &MetricRow| line.is_decided() && has_sound_winner(line);
    let decided = |(key, text)| Some((table.iter().find(|line| line.key == key && decides(line))?, text));
    let (line, text) = VERDICTS.into_iter().find_map(decided)?;
    let [least, most] =
        [f64::min, f64::max].map(|pick| format_value(line.unit, line.ranked().reduce(pick).unwrap_or(0.0)));
    let winners = (0..line.best.len()).filter(|place| is_ahead(line, *place));
    Some(html! { <>{ letters(winners) }{ scene.fill(text, &[&least, &most]) }</> })
}

/// How far a figure is from the first lane's, in percent of that.
fn change(line: &MetricRow, place: usize) -> Option<String> {
    let first = (*line.values.first()?)?;
    let own = line.values[place]?;
    if place == 0 || first == 0.0 {
        return None;
    }
    let change = (own - first) / first;
    if change >= 9.5 {
        return Some(format!("×{}", format_decimal(own / first, 0)));
    }
    let whole = format_percent(change.abs());
    (whole != "0").then(|| format!("{}{whole} %", if change < 0.0 { "−" } else { "+" }))
}

/// Who is ahead, in one sentence.
pub(super) fn verdict(scene: &Scene, table: &[MetricRow], shortfalls: &[Option<Work>]) -> Html {
    let (verdict, otherwise) = match table.iter().find(|line| line.key == TURNAROUND_MEAN_KEY) {
        None => (first_verdict(scene, table, shortfalls), Text::VerdictOpen),
        Some(mean) if mean.values.iter().all(Option::is_none) => (None, Text::VerdictNone),
        Some(mean) => (mean_verdict(scene, mean), Text::VerdictEven),
    };
    verdict.or_else(|| shortfall_verdict(scene, shortfalls)).unwrap_or_else(|| html! { scene.translate(otherwise) })
}

fn mean_verdict(scene: &Scene, mean: &MetricRow) -> Option<Html> {
    let winners = || mean.rivals().filter(|(place, _)| mean.best[*place]);
    let (_, own) = winners().next()?;
    let (last, most) = mean.rivals().filter(|(place, _)| !mean.best[*place]).max_by(|a, b| a.1.total_cmp(&b.1))?;
    let less = format_percent(1.0 - own / most);
    let text = if winners().count() == 1 { Text::Verdict } else { Text::VerdictTie };
    Some(html! {
        <>{ letters(winners().map(|(place, _)| place)) }
            { scene.fill(text, &[&format_seconds(own), &less, &letter(last).to_string(), &format_seconds(most)]) }</>
    })
}
