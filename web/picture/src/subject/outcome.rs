//! The outcome of a whole run in the measures of its subject, and how two outcomes differ.

use super::{paxos, ring};
use crate::frame::Frame;
use crate::numbers::{length, seconds, short};
use crate::text::{Lang, Text};
use crate::wording::measures::{metric_label, shown};
use switchyard::clock::{Duration, Time};
use switchyard::race::{FIGURES, Unit, Work, shortfalls};
use switchyard::subject::PictureKind;

/// Measures that count what was lost, so that undone work cannot improve them.
const LOSSES: [Text; 4] = [Text::DisksBroken, Text::MeasureShardsLost, Text::Outage, Text::MeasureFailed];
/// What a length begins with that lasts to the end of the run, and would have gone on. Two such cannot be compared.
const AT_LEAST: &str = "≥ ";

/// A label and a value as it is shown. Values that look the same count as equal.
type Measure = (Text, String);

/// The measures of a run that is over, the most telling first.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    measures: Vec<Measure>,
    work: Work,
}

/// A measure in which two outcomes differ.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// Its label.
    pub label: Text,
    /// Its value in the one, and in the earlier one.
    pub values: [String; 2],
}

impl Outcome {
    /// That of the run which has this end.
    pub fn of(ending: &Frame) -> Self {
        let work = Work::of(&ending.view);
        let undone = (Text::MeasureUndone, short(work.undone, 0));
        Self { measures: measures(ending).into_iter().flatten().chain([undone]).collect(), work }
    }

    /// Its value of a measure.
    pub fn value(&self, label: Text) -> Option<&str> {
        self.measures.iter().find(|(own, _)| *own == label).map(|(_, value)| value.as_str())
    }

    /// Where it differs from an earlier outcome. Times are of finished work only, so a shortfall goes before them.
    pub fn differences(&self, earlier: &Self) -> Vec<Difference> {
        let differs = |(label, value): &Measure| {
            let before = earlier.value(*label).filter(|before| before != value)?;
            let is_open = |value: &str| value.starts_with(AT_LEAST);
            if is_open(value) && is_open(before) {
                return None;
            }
            Some(Difference { label: *label, values: [value.clone(), before.to_owned()] })
        };
        let mut all: Vec<_> = self.measures.iter().filter_map(differs).collect();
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
        let say = |text, first: &str, Difference { label, values: [value, old] }: &Difference| {
            lang.fill(text, &[first, &named(*label, value), &whole(old)])
        };
        let (differences, (label, value)) = (self.differences(earlier), &self.measures[0]);
        let same = || lang.fill(Text::KnobSame, &[setting, &named(*label, value)]);
        let against = || lang.fill(Text::KnobAgainst, &[before]);
        [
            differences.first().map_or_else(same, |first| say(Text::KnobDiffers, setting, first)),
            differences.get(1).map_or_else(against, |second| say(Text::KnobAlso, before, second)),
        ]
    }
}

fn measures(ending: &Frame) -> Vec<Option<Measure>> {
    let (view, metrics) = (&ending.view, &ending.view.metrics);
    let named = |label: Text, key: &str| {
        let figure = FIGURES.iter().find(|figure| figure.key == key)?;
        Some((label, shown(figure.unit, figure.of(metrics, &view.tally)?)))
    };
    let known = |key: &str| named(metric_label(key)?, key);
    let count = |label: Text, count: u64| Some((label, count.to_string()));
    let time = |label: Text, value: f64| (metrics.all.tasks > 0).then(|| (label, seconds(value)));
    let (wait, longest) = (known("wait_mean"), time(Text::MeasureLongestWait, metrics.all.wait.max));
    let (latency, tail) = (named(Text::MeasureLatency, "turnaround_mean"), named(Text::ClientP99, "turnaround_p99"));
    let (makespan, violations) =
        (named(Text::Makespan, "makespan"), count(Text::DisksBroken, view.control_tally.broken));
    match ending.subject {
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
            known("elastic_moved").or_else(|| Some((Text::MeasureKeysMoved, shown(Unit::Share, ring::moved(ending)?)))),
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
            metrics.elastic.as_ref().map(|it| (Text::MeasureBill, shown(Unit::Money, it.bill.total))),
            count(Text::MeasureRestarts, view.container_tally.restarts),
            view.services
                .iter()
                .filter_map(|it| it.time_to_ready)
                .reduce(f64::max)
                .map(|it| (Text::MeasureReady, seconds(it))),
        ],
        PictureKind::Requests => vec![
            metrics.clients().map(|it| {
                (Text::Outage, [if it.has_recovered() { "" } else { AT_LEAST }, &seconds(it.outage)].concat())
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
            (ending.subject == PictureKind::Paxos).then(|| {
                let never = || format!("> {}", length(view.now.since(Time::ZERO)));
                (Text::MeasureChosen, paxos::chosen_at(ending).map_or_else(never, |at| length(at.since(Time::ZERO))))
            }),
            known("disks_down"),
            count(Text::MeasureDone, view.tally.completed).filter(|_| view.tally.arrived > 0),
            Some((Text::MeasureLeaderless, length(Duration(view.control_tally.leaderless_us)))),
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
        player.load_variant(choice.applied(&origin).unwrap().into(), origin.into()).unwrap();
        let frame = player.foreseen();
        let [own, earlier] = [&frame.ending, &frame.baseline].map(|end| Outcome::of(end.as_ref().unwrap()));
        own.sentences(&earlier, Lang::En, [label, &knob.choices[knob.chosen].label]).map(|it| it.replace('\u{a0}', " "))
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
