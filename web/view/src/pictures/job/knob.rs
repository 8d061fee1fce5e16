//! The knob (adjustable setting) of the job picture. It controls whatever decides the makespan:
//! speculation, placement, the order of tasks, or the speed of a node.

use crate::numbers::format_trimmed;
use crate::pictures::gantt_helpers::policy_knob;
use crate::pictures::knob::{Knob, KnobChoice};
use crate::pictures::names::truncate_name;
use crate::text::{Lang, Text};
use switchyard_api::place::Place;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::Binding;
use switchyard_api::scenario::model::Model;

pub fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    // Speculative execution requires the scenario to have an end time.
    if let Some(batch) = &model.batch
        && model.until.is_some()
    {
        let choice_label = |key: &str| {
            lang.translate(if key == "true" { Text::JobKnobSpeculate } else { Text::JobKnobNever })
        };
        let choice = |key: &str| KnobChoice::new(choice_label(key), "batch.speculate", key);
        return Some(Knob::categorical(
            lang.translate(Text::JobKnobCopies),
            &batch.speculate.to_string(),
            &["false", "true"],
            choice,
        ));
    }

    let first = model.nodes.first()?;
    let tasks = || model.workload.iter().flat_map(|source| &source.tasks);
    let nodes: usize = model.nodes.iter().map(|node| usize::from(node.count)).sum();
    let placement_knob = |presets: &[&str]| {
        policy_knob::<Place>(lang, Text::PlacementRule, model.policies.place.key(), presets)
    };

    Some(if *model.binding().value != Binding::Late || tasks().nth(nodes).is_none() {
        let label = if first.count > 1 {
            lang.translate_with(Text::JobKnobGroupSpeed, &[&first.count.to_string()])
        } else {
            let name = truncate_name(first.name.as_deref().unwrap_or("w1"));
            lang.translate_with(Text::JobKnobSpeed, &[&name])
        };
        let choice = |speed: f64| {
            KnobChoice::new(
                format!("×{}", format_trimmed(speed, 3)),
                "nodes.0.speed",
                format_trimmed(speed, 3),
            )
        };
        Knob::numeric(&label, first.speed, &[0.25, 0.5, 1.0, 2.0, 4.0], choice)
    } else if tasks().any(|task| !task.after.is_empty()) {
        placement_knob(&["first_fit", "heft", "cpop"])
    } else if model.nodes.iter().any(|node| node.speed != first.speed) {
        placement_knob(&["balancer", "assignment", "min_min", "max_min", "sufferage"])
    } else {
        policy_knob::<Queue>(
            lang,
            Text::QueueDiscipline,
            model.queue().value.key(),
            &["fcfs", "sjf", "lpt"],
        )
    })
}
