//! The queue picture's knob, the one setting that the user can vary: the predictor, the
//! discipline's main parameter, the load, or the discipline itself.

use crate::numbers::{format_duration, format_trimmed};
use crate::pictures::gantt_helpers::policy_knob;
use crate::pictures::knob::{Knob, KnobChoice};
use crate::text::{Lang, Text};
use switchyard_api::clock::Duration;
use switchyard_api::dist::Arrivals;
use switchyard_api::policy::Value;
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::model::Model;

const QUANTUM_PRESETS_SECONDS: &[f64] = &[0.1, 0.25, 0.5, 1.0, 2.0, 4.0, 8.0];

pub fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    let queue = model.queue().value;
    let predict = &model.policies.predict;
    let tasks = || model.workload.iter().flat_map(|source| source.tasks.first());
    let has_estimates = model.sources().any(|source| source.estimate.is_some())
        || tasks().any(|spec| spec.estimate.is_some());
    let has_deadlines = model.sources().any(|source| source.deadline.is_some())
        || tasks().any(|spec| spec.deadline.is_some());
    if predict.key() != "exact" || has_estimates {
        let presets = ["exact", "estimate", "exponential_average", "least_squares"];
        return Some(policy_knob::<Predict>(lang, Text::Predictor, predict.key(), &presets));
    }
    let presets: &[&str] = match queue.key() {
        _ if has_deadlines => &["fcfs", "rate_monotonic", "edf", "least_laxity"],
        "wspt" => &["fcfs", "sjf", "wspt"],
        _ => &["fcfs", "sjf", "srtf", "hrrn", "round_robin", "processor_sharing"],
    };
    let specific_knob = if has_deadlines {
        None
    } else {
        parameter_knob(model, lang).or_else(|| load_knob(model, lang))
    };
    specific_knob.or_else(|| {
        Some(policy_knob::<Queue>(lang, Text::QueueKnobDiscipline, queue.key(), presets))
    })
}

fn parameter_knob(model: &Model, lang: Lang) -> Option<Knob> {
    let queue = model.queue().value;
    let value = |name| {
        queue.values().0.get(queue.entry().params.iter().position(|param| param.key == name)?)
    };
    let path = |name| format!("policies.queue.{}.{name}", queue.key());

    let (label, name, presets): (_, _, &[f64]) = match queue.key() {
        "mlfq" if value("boost") != Some(&Value::Duration(Duration::ZERO)) => {
            (Text::QueueKnobBoost, "boost", &[0.0, 1.0, 2.0, 5.0, 10.0, 30.0])
        }
        // With `stay`, an I/O resets a task's time slice, so the task stays on its level.
        "mlfq" if model.sources().any(|source| source.io.is_some()) => {
            let current = if value("stay") == Some(&Value::Flag(true)) { "true" } else { "false" };
            let label_for = |key: &str| {
                lang.translate(if key == "true" {
                    Text::QueueKnobSliceResets
                } else {
                    Text::QueueKnobSliceCarriesOver
                })
            };
            let choice = |key: &str| KnobChoice::new(label_for(key), &path("stay"), key);
            return Some(Knob::categorical(
                lang.translate(Text::QueueKnobSliceAfterIo),
                current,
                &["false", "true"],
                choice,
            ));
        }
        "mlfq" => (Text::QueueKnobFirstSlice, "quantum", QUANTUM_PRESETS_SECONDS),
        // The slice of every level is a multiple of this one.
        "feedback" => (Text::QueueKnobBaseSlice, "quantum", QUANTUM_PRESETS_SECONDS),
        "round_robin" | "lottery" | "stride" => {
            (Text::QueueKnobSlice, "quantum", QUANTUM_PRESETS_SECONDS)
        }
        "priority" => (Text::QueueKnobAging, "aging_interval", &[0.0, 1.0, 3.0, 10.0, 30.0]),
        "cfs" => (Text::QueueKnobLatency, "sched_latency", &[0.048, 0.2, 0.5, 1.0, 2.0]),
        _ => return None,
    };

    let (current, lower_levels) = match value(name)? {
        Value::Duration(current) => (*current, &[][..]),
        // The last slice of the list also applies to all lower levels, which must keep it.
        Value::Durations(per_level)
            if per_level.len() == 1 && value("num_queues") != Some(&Value::Integer(1)) =>
        {
            (per_level[0], &per_level[..])
        }
        Value::Durations(per_level) => {
            per_level.split_first().map(|(first, lower_levels)| (*first, lower_levels))?
        }
        _ => return None,
    };

    let choice = |seconds: f64| {
        let span = Duration::from_secs_f64(seconds).unwrap_or_default();
        let durations: Vec<_> =
            [&span].into_iter().chain(lower_levels).map(Duration::to_string).collect();
        let value = if lower_levels.is_empty() {
            durations.concat()
        } else {
            format!("[{}]", durations.join(", "))
        };
        let label = if span.is_zero() {
            lang.translate(Text::QueueKnobNever).to_owned()
        } else {
            format_duration(span)
        };
        KnobChoice::new(label, &path(name), value)
    };
    Some(Knob::numeric(lang.translate(label), current.as_secs_f64(), presets, choice))
}

/// Returns a knob for the arrival rate if the workload is a single Poisson stream served in FCFS
/// order.
fn load_knob(model: &Model, lang: Lang) -> Option<Knob> {
    if model.sources().len() != 1 {
        return None;
    }
    let Arrivals::Poisson { rate } = *model.workload[0].arrivals.as_ref()? else {
        return None;
    };
    let choice = |rate: f64| {
        KnobChoice::new(
            format!("{} /s", format_trimmed(rate, 3)),
            "workload.0.arrivals.poisson.rate",
            format_trimmed(rate, 9),
        )
    };
    // From a load of 0.8, these factors give loads of 0.4, 0.6, 0.9, 0.95 and 1.1.
    let presets = [0.5, 0.75, 1.125, 1.1875, 1.375].map(|factor| factor * rate);
    let knob = Knob::numeric(lang.translate(Text::QueueKnobRate), rate, &presets, choice);
    (model.queue().value.key() == "fcfs" && rate >= 1e-3).then_some(knob)
}
