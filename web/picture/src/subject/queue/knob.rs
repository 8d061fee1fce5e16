//! The knob: the parameter that a discipline turns on; else the predictor, the load, or the discipline itself.

use crate::numbers::{format_duration, format_trimmed};
use crate::subject::knob::{Choice, Knob};
use crate::subject::lanes::policy_knob;
use crate::text::{Lang, Text};
use switchyard::clock::Duration;
use switchyard::dist::Arrivals;
use switchyard::policy::Value;
use switchyard::predict::Predict;
use switchyard::queue::Queue;
use switchyard::scenario::{Scenario, Source};

const SLICES: &[f64] = &[0.1, 0.25, 0.5, 1.0, 2.0, 4.0, 8.0];

pub fn knob(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let queue = &scenario.policies.queue;
    let predict = &scenario.policies.predict;
    let tasks = || scenario.workload.iter().flat_map(|source| source.tasks.first());
    let has_estimates =
        scenario.workload.iter().any(|it| it.estimate.is_some()) || tasks().any(|it| it.estimate.is_some());
    let has_deadlines =
        scenario.workload.iter().any(|it| it.deadline.is_some()) || tasks().any(|it| it.deadline.is_some());
    if predict.key() != "exact" || has_estimates {
        let usual = ["exact", "estimate", "exponential_average", "least_squares"];
        return Some(policy_knob::<Predict>(lang, Text::Predictor, predict.key(), &usual));
    }
    let usual: &[&str] = match queue.key() {
        _ if has_deadlines => &["fcfs", "rate_monotonic", "edf", "least_laxity"],
        "wspt" => &["fcfs", "sjf", "wspt"],
        _ => &["fcfs", "sjf", "srtf", "hrrn", "round_robin", "processor_sharing"],
    };
    let own = if has_deadlines { None } else { parameter(scenario, lang).or_else(|| load(scenario, lang)) };
    own.or_else(|| Some(policy_knob::<Queue>(lang, Text::QueueDiscipline, queue.key(), usual)))
}

fn parameter(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let queue = &scenario.policies.queue;
    let value = |name| queue.values().0.get(queue.entry().params.iter().position(|param| param.key == name)?);
    let path = |name| format!("policies.queue.{}.{name}", queue.key());
    let (label, name, usual): (_, _, &[f64]) = match queue.key() {
        "mlfq" if value("boost") != Some(&Value::Duration(Duration::ZERO)) => {
            (Text::QueueKnobBoost, "boost", &[0.0, 1.0, 2.0, 5.0, 10.0, 30.0])
        }
        "mlfq" if scenario.workload.iter().any(|source| source.io.is_some()) => {
            let own = if value("stay") == Some(&Value::Flag(true)) { "true" } else { "false" };
            let said =
                |key: &str| lang.translate(if key == "true" { Text::QueueKnobFresh } else { Text::QueueKnobCharged });
            let choice = |key: &str| Choice::new(said(key), &path("stay"), key);
            return Some(Knob::categorical(lang.translate(Text::QueueKnobStay), own, &["false", "true"], choice));
        }
        "mlfq" | "feedback" => (Text::QueueKnobFirstSlice, "quantum", SLICES),
        "round_robin" | "lottery" | "stride" => (Text::QueueKnobSlice, "quantum", SLICES),
        "priority" => (Text::QueueKnobAging, "aging_interval", &[0.0, 1.0, 3.0, 10.0, 30.0]),
        "cfs" => (Text::QueueKnobLatency, "sched_latency", &[0.048, 0.2, 0.5, 1.0, 2.0]),
        _ => return None,
    };
    let (own, lower) = match value(name)? {
        Value::Duration(own) => (*own, &[][..]),
        Value::Durations(each) => each.split_first().map(|(own, lower)| (*own, lower))?,
        _ => return None,
    };
    let choice = |seconds: f64| {
        let span = Duration::from_secs_f64(seconds).unwrap_or_default();
        let all: Vec<_> = [&span].into_iter().chain(lower).map(Duration::to_string).collect();
        let value = if lower.is_empty() { all.concat() } else { format!("[{}]", all.join(", ")) };
        let label =
            if span.is_zero() { lang.translate(Text::QueueKnobNever).to_owned() } else { format_duration(span) };
        Choice::new(label, &path(name), value)
    };
    Some(Knob::numeric(lang.translate(label), own.as_secs_f64(), usual, choice))
}

/// One Poisson stream served in its order is about the load.
fn load(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    let [Source { arrivals: Some(Arrivals::Poisson { rate }), .. }] = scenario.workload[..] else { return None };
    let choice = |rate: f64| {
        Choice::new(
            format!("{} /s", format_trimmed(rate, 3)),
            "workload.0.arrivals.poisson.rate",
            format_trimmed(rate, 9),
        )
    };
    let usual = [0.5, 0.75, 1.125, 1.1875, 1.375].map(|times| times * rate);
    let knob = Knob::numeric(lang.translate(Text::QueueKnobRate), rate, &usual, choice);
    (scenario.policies.queue.key() == "fcfs" && rate >= 1e-3).then_some(knob)
}
