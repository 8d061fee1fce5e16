//! The knob: what decides the makespan, which is speculation, placement, the order of tasks, or the speed of a node.

use crate::numbers::format_trimmed;
use crate::subject::knob::{Choice, Knob};
use crate::subject::lanes::{policy_knob, truncate_name};
use crate::text::{Lang, Text};
use switchyard::place::Place;
use switchyard::queue::Queue;
use switchyard::scenario::{Binding, Scenario};

pub fn knob(scenario: &Scenario, lang: Lang) -> Option<Knob> {
    // Speculation needs an end of the run.
    if let Some(batch) = scenario.batch.as_ref().filter(|_| scenario.until.is_some()) {
        let said = |key: &str| lang.translate(if key == "true" { Text::JobKnobSpeculate } else { Text::JobKnobNever });
        let choice = |key: &str| Choice::new(said(key), "batch.speculate", key);
        return Some(Knob::categorical(
            lang.translate(Text::JobKnobCopies),
            &batch.speculate.to_string(),
            &["false", "true"],
            choice,
        ));
    }
    let own = &scenario.policies;
    let first = scenario.nodes.first()?;
    let tasks = || scenario.workload.iter().flat_map(|source| &source.tasks);
    let nodes: usize = scenario.nodes.iter().map(|node| usize::from(node.count)).sum();
    let place = |usual: &[&str]| policy_knob::<Place>(lang, Text::PlacementRule, own.place.key(), usual);
    Some(if own.binding != Binding::Late || tasks().nth(nodes).is_none() {
        let label = lang.fill(Text::JobKnobSpeed, &[&truncate_name(first.name.as_deref().unwrap_or("w1"))]);
        let choice = |speed: f64| {
            Choice::new(format!("×{}", format_trimmed(speed, 3)), "nodes.0.speed", format_trimmed(speed, 3))
        };
        Knob::numeric(&label, first.speed, &[0.25, 0.5, 1.0, 2.0, 4.0], choice)
    } else if tasks().any(|task| !task.after.is_empty()) {
        place(&["first_fit", "heft", "cpop"])
    } else if scenario.nodes.iter().any(|node| node.speed != first.speed) {
        place(&["balancer", "assignment", "min_min", "max_min", "sufferage"])
    } else {
        policy_knob::<Queue>(lang, Text::QueueDiscipline, own.queue.key(), &["fcfs", "sjf", "lpt"])
    })
}
