//! The outcome of a whole run in the measures of its subject, and how two outcomes differ.

use super::{paxos, ring};
use crate::frame::Frame;
use crate::numbers::{format_duration, format_seconds, format_trimmed};
use crate::text::{Lang, Text};
use crate::wording::metrics::{format_value, metric_label};
use switchyard::clock::{Duration, Time};
use switchyard::race::{FIGURES, Unit, Work, shortfalls};
use switchyard::subject::PictureKind;

/// Measures that count what was lost, so that undone work cannot improve them.
const LOSSES: [Text; 4] = [Text::DisksBroken, Text::MeasureShardsLost, Text::Outage, Text::MeasureFailed];

/// A label and a value as it is shown. Values that look the same count as equal.
type Metric = (Text, String);

/// The measures of a run that is over, the most telling first.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    metrics: Vec<Metric>,
    work: Work,
    /// True when the outage lasts to the end of the run, and would have gone on. Two such cannot be compared.
    is_outage_open: bool,
}

/// A measure in which two outcomes differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    /// Its label.
    pub label: Text,
    /// Its value in the one, and in the earlier one.
    pub values: [String; 2],
}

impl Outcome {
    /// That of the run which has this end.
    pub fn of(ending: &Frame) -> Self {
        let work = Work::of(&ending.view);
        let undone = (Text::MeasureUndone, format_trimmed(work.undone, 0));
        let is_outage_open = ending.view.metrics.clients().is_some_and(|it| !it.has_recovered());
        let measures = metrics(ending, is_outage_open).into_iter().flatten().chain([undone]).collect();
        Self { metrics: measures, work, is_outage_open }
    }

    /// Its value of a measure.
    pub fn value(&self, label: Text) -> Option<&str> {
        self.metrics.iter().find(|(own, _)| *own == label).map(|(_, value)| value.as_str())
    }

    fn comparable(&self, earlier: &Self) -> impl Iterator<Item = &Metric> {
        let are_open = self.is_outage_open && earlier.is_outage_open;
        self.metrics.iter().filter(move |(label, _)| !(are_open && *label == Text::Outage))
    }

    /// Where it differs from an earlier outcome. Times are of finished work only, so a shortfall goes before them.
    pub fn differences(&self, earlier: &Self) -> Vec<Change> {
        let differs = |(label, value): &Metric| {
            let before = earlier.value(*label).filter(|before| before != value)?;
            Some(Change { label: *label, values: [value.clone(), before.to_owned()] })
        };
        let mut all: Vec<_> = self.comparable(earlier).filter_map(differs).collect();
        let falls_short = shortfalls(&[self.work, earlier.work]).iter().any(Option::is_some);
        if falls_short && all.first().is_some_and(|first| !LOSSES.contains(&first.label)) {
            let undone = all.pop_if(|last| last.label == Text::MeasureUndone);
            all.splice(..0, undone);
        }
        all
    }

    /// A headline and a second line. `settings` name this run and the earlier one.
    pub fn sentences(&self, earlier: &Self, lang: Lang, [setting, before]: [&str; 2]) -> [String; 2] {
        // A line never breaks within a value.
        let whole = |value: &str| value.replace(' ', "\u{a0}");
        let named = |label: Text, value: &str| format!("{} {}", lang.translate(label), whole(value));
        let say = |text, first: &str, Change { label, values: [value, old] }: &Change| {
            lang.fill(text, &[first, &named(*label, value), &whole(old)])
        };
        let differences = self.differences(earlier);
        let (label, value) = self.comparable(earlier).next().expect("undone work is always measured");
        let same = || lang.fill(Text::KnobSame, &[setting, &named(*label, value)]);
        let against = || lang.fill(Text::KnobAgainst, &[before]);
        [
            differences.first().map_or_else(same, |first| say(Text::KnobDiffers, setting, first)),
            differences.get(1).map_or_else(against, |second| say(Text::KnobAlso, before, second)),
        ]
    }
}

fn metrics(ending: &Frame, is_outage_open: bool) -> Vec<Option<Metric>> {
    let view = &ending.view;
    let metrics = &ending.view.metrics;
    let named = |label: Text, key: &str| {
        let figure = FIGURES.iter().find(|figure| figure.key == key)?;
        Some((label, format_value(figure.unit, figure.of(metrics, &view.tally)?)))
    };
    let known = |key: &str| named(metric_label(key)?, key);
    let count = |label: Text, count: u64| Some((label, count.to_string()));
    let time = |label: Text, value: f64| (metrics.all.tasks > 0).then(|| (label, format_seconds(value)));
    let wait = known("wait_mean");
    let longest = time(Text::MeasureLongestWait, metrics.all.wait.max);
    let latency = named(Text::MeasureLatency, "turnaround_mean");
    let tail = named(Text::ClientP99, "turnaround_p99");
    let makespan = named(Text::Makespan, "makespan");
    let violations = count(Text::DisksBroken, view.control_tally.broken);
    match ending.picture_kind {
        PictureKind::Queue => vec![
            named(Text::MeasureMissed, "missed").filter(|_| metrics.all.due > 0),
            longest.clone().filter(|_| view.queue_policy.key == "priority"),
            wait,
            named(Text::MeasureResponse, "response_mean"),
            longest.filter(|_| view.queue_policy.key != "priority"),
            time(Text::MeasureWeighted, metrics.all.weighted_turnaround),
            count(Text::MeasurePreemptions, view.tally.preempted),
        ],
        PictureKind::Balance => vec![named(Text::MeasureFailed, "clients_failed"), latency, tail],
        PictureKind::Ring => vec![
            metrics.elastic.as_ref().and_then(|it| count(Text::MeasureShardsLost, it.data?.lost.into())),
            known("elastic_moved")
                .or_else(|| Some((Text::MeasureKeysMoved, format_value(Unit::Share, ring::moved_share(ending)?)))),
            known("elastic_imbalance"),
            latency,
            tail,
        ],
        PictureKind::Packing => {
            vec![known("batch_done"), known("batch_starved"), known("batch_turnaround"), wait, longest, makespan]
        }
        PictureKind::Job => vec![makespan, known("batch_wasted"), wait],
        PictureKind::Autoscale => vec![
            known("elastic_reversals").filter(|_| view.tally.arrived > 0),
            tail,
            metrics.elastic.as_ref().map(|it| (Text::MeasureBill, format_value(Unit::Money, it.bill.total))),
            count(Text::MeasureRestarts, view.container_tally.restarts),
            view.services
                .iter()
                .filter_map(|it| it.time_to_ready)
                .reduce(f64::max)
                .map(|it| (Text::MeasureReady, format_seconds(it))),
        ],
        PictureKind::Requests => vec![
            metrics.clients().map(|it| {
                (Text::Outage, [if is_outage_open { "≥ " } else { "" }, &format_seconds(it.outage)].concat())
            }),
            named(Text::MeasureFailed, "clients_failed"),
            known("clients_p99"),
            known("clients_amplification"),
            latency,
        ],
        PictureKind::Detector => {
            let keys = ["availability_downtime", "availability_price", "detector_time", "detector_false_alarms"];
            keys.into_iter().chain(["detector_messages"]).map(known).collect()
        }
        _ => vec![
            violations,
            (ending.picture_kind == PictureKind::Paxos).then(|| {
                let never = || format!("> {}", format_duration(view.now.since(Time::ZERO)));
                (
                    Text::MeasureChosen,
                    paxos::chosen_at(ending).map_or_else(never, |at| format_duration(at.since(Time::ZERO))),
                )
            }),
            known("disks_down"),
            count(Text::MeasureDone, view.tally.completed).filter(|_| view.tally.arrived > 0),
            Some((Text::MeasureLeaderless, format_duration(Duration(view.control_tally.leaderless_us)))),
        ],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::subject::Picture;
    use crate::subject::check::player;

    fn turned(key: &str, label: &str) -> [String; 2] {
        let mut player = player(key);
        let origin = player.frame().session().scenario().clone();
        let knob = (Picture::of(&origin).unwrap().knob)(&origin, Lang::En).unwrap();
        let choice = knob.choices.iter().find(|choice| choice.label == label).unwrap();
        player.load_variant(choice.apply_to(&origin).unwrap().into(), origin.into()).unwrap();
        let frame = player.frame_after_lookahead();
        let [own, earlier] = [&frame.final_frame, &frame.baseline].map(|end| Outcome::of(end.as_ref().unwrap()));
        own.sentences(&earlier, Lang::En, [label, &knob.choices[knob.chosen].label]).map(|it| it.replace('\u{a0}', " "))
    }

    #[test]
    fn outages_that_do_not_end_are_neither_longer_nor_as_before() {
        let mut player = player("metastable");
        let earlier = Outcome::of(player.frame_after_lookahead().final_frame.as_ref().unwrap());
        let mut own = earlier.clone();
        own.metrics[0].1 = "≥ 1 s".to_owned();
        let [said, _] = own.sentences(&earlier, Lang::En, ["A", "B"]);
        assert_eq!(said, "A: failed requests 2400, as before.");
    }

    #[test]
    fn the_headline_has_the_numbers_of_both_runs() {
        assert_eq!(
            turned("convoy-fcfs", "Shortest job first")[0],
            "Shortest job first: mean wait 3 s instead of 17 s."
        );
        assert_eq!(
            turned("metastable", "Retry budget"),
            [
                "Retry budget: outage 7 s instead of ≥ 34 s.",
                "Whole run against “None”; failed requests 456 instead of 2400."
            ]
        );
        assert_eq!(turned("fast-and-slow-greedy", "Random")[0], "Random: work left undone 238 instead of 5.");
        assert_eq!(turned("dispatcher", "Worst fit")[0], "Worst fit: mean wait 0 s, as before.");
        assert_eq!(
            turned("lying-disk", "0: honest")[0].split(" instead").next(),
            Some("0: honest: safety violations 0")
        );
    }
}
