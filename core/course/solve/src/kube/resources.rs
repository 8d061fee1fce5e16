//! Solves Kubernetes scheduling cases, given as JSON, about resources: allocation scores, fit, and
//! the victims of preemption.

use super::{SchedulerHarness, read, to_problem};
use crate::Problem;
use crate::answer::Answer;
use crate::json_input::{JsonInput, fields_by_id};
use switchyard_algorithms::kube::{
    BrokenLinear, Filter, Node, Plugin, PodTemplate, Profile, Strategy,
};

/// The largest CPU capacity or request. JSON numbers are exact up to this value.
const CPU_MAX: i64 = 1 << 53;

/// Computes each node's score or filter status from `pod`, `nodes`, `existing`, the weighted
/// `resources` and, for `RequestedToCapacityRatio`, `shape`.
///
/// Quantities given for a pod are those of its one container; a pod without any has no container.
pub(crate) fn noderesources(case: &JsonInput) -> Result<Answer, Problem> {
    let plugin = case.field("plugin", "a text")?;
    let resources = read::weighted_resources(&case.field("resources", "a list")?)?;
    let names = resources.iter().map(|(name, _)| name.clone()).collect();
    let strategy = match plugin.as_text()? {
        "NodeResourcesFit/MostAllocated" => Strategy::MostAllocated,
        "NodeResourcesFit/RequestedToCapacityRatio" => {
            let shape = case.field("shape", "a list")?;
            let curve = BrokenLinear::shape(&read::shape_points(&shape)?);
            Strategy::RequestedToCapacityRatio(
                curve.map_err(|invalid| shape.problem(invalid.to_string()))?,
            )
        }
        "NodeResourcesFit/LeastAllocated"
        | "NodeResourcesBalancedAllocation"
        | "NodeResourcesFit filter" => Strategy::LeastAllocated,
        _ => {
            return Err(plugin.mismatch(
                "NodeResourcesFit/LeastAllocated, NodeResourcesFit/MostAllocated, \
                 NodeResourcesFit/RequestedToCapacityRatio, NodeResourcesBalancedAllocation or NodeResourcesFit filter",
            ));
        }
    };
    let profile = Profile {
        strategy,
        fit_resources: resources,
        balanced_resources: names,
        ..Profile::default()
    };

    let mut harness = SchedulerHarness::new(case, profile)?;
    for input in case.list("nodes")? {
        let name = input.text("name")?.to_owned();
        let allocatable =
            read::quantities(&input.field("allocatable", "an object of quantities")?)?;
        harness.add_node(&input, Node { name, allocatable, ..Node::default() })?;
    }
    for input in case.list("existing")? {
        let containers = read::containers(&input.field("requests", "an object of quantities")?)?;
        harness.bind(&input, PodTemplate { containers, ..PodTemplate::default() })?;
    }

    let input = case.field("pod", "an object of quantities")?;
    let containers = read::containers(&input)?;
    let pod = harness.add_template(PodTemplate { containers, ..PodTemplate::default() })?;
    Ok(match plugin.as_text()? {
        "NodeResourcesFit filter" => harness.statuses(pod, Filter::NodeResourcesFit),
        "NodeResourcesBalancedAllocation" => {
            harness.scores(pod, Plugin::NodeResourcesBalancedAllocation, &harness.all_nodes())
        }
        _ => harness.scores(pod, Plugin::NodeResourcesFit, &harness.all_nodes()),
    })
}

/// Computes `node` and the names of the `victims` (most important first) from `pod`,
/// `node_capacity_cpu` and `nodes` with their pods. `node` is null if no node qualifies.
pub(crate) fn preemption(case: &JsonInput) -> Result<Answer, Problem> {
    let capacity = case.field("node_capacity_cpu", "a whole number")?.as_integer(0, CPU_MAX)?;
    let mut harness = SchedulerHarness::new(case, Profile::default())?;
    let mut names = Vec::new();
    for (name, pods) in fields_by_id(&case.field("nodes", "an object of nodes with their pods")?)? {
        let allocatable = [("cpu".to_owned(), capacity)].into();
        let node = harness.add_node(&pods, Node { name, allocatable, ..Node::default() })?;
        for input in pods.items()? {
            let name = input.text("name")?.to_owned();
            // A pod without a start time counts as the most recently started.
            let start = input.optional_field("start_time")?;
            let start = start.map_or(Ok(i64::MAX), |start| start.as_integer(i64::MIN, i64::MAX))?;
            let template = harness
                .scheduler
                .add_template(pod(&input)?)
                .map_err(|invalid| to_problem(&input, &invalid))?;
            let pod = harness
                .scheduler
                .bind(template, node, start)
                .map_err(|invalid| to_problem(&input, &invalid))?;
            names.push((pod, name));
        }
    }

    let preemptor = harness.add_template(pod(&case.field("pod", "an object")?)?)?;
    let preemption = harness.scheduler.preempt(preemptor, &[]);
    let name =
        |node| harness.scheduler.cluster().node(node).map(|node| Answer::Text(node.name.clone()));
    let node =
        preemption.as_ref().and_then(|preemption| name(preemption.node)).unwrap_or(Answer::Null);
    let victims = preemption.into_iter().flat_map(|preemption| preemption.victims);
    let name =
        |pod| names.iter().find(|(id, _)| *id == pod).map(|(_, name)| Answer::Text(name.clone()));
    Ok(Answer::Record(vec![
        ("node", node),
        ("victims", Answer::List(victims.filter_map(name).collect())),
    ]))
}

/// Reads a pod with a priority and a CPU request.
fn pod(input: &JsonInput) -> Result<PodTemplate, Problem> {
    let priority = input.integer("priority", i64::from(i32::MIN), i64::from(i32::MAX))? as i32;
    let cpu = input.integer("cpu", 0, CPU_MAX)?;
    let requests = [("cpu".to_owned(), cpu)].into();
    let containers = vec![switchyard_algorithms::kube::Container {
        requests,
        ..switchyard_algorithms::kube::Container::default()
    }];
    Ok(PodTemplate { priority, containers, ..PodTemplate::default() })
}
