//! Exercises on the kube-scheduler and the horizontal autoscaler, in the form of Kubernetes' own
//! unit tests.
//!
//! A case (the JSON input of one exercise) names one plugin, and only that plugin determines the
//! answer: for each node, a score from 0 to 100, or `fits`, `Unschedulable` or
//! `UnschedulableAndUnresolvable`. If Kubernetes would skip the plugin, every node scores 0.

mod hpa;
mod pods;
mod read;
mod resources;

pub(super) use hpa::hpa;
pub(super) use pods::{interpod_affinity, topology_spread};
pub(super) use resources::{noderesources, preemption};

use super::Problem;
use super::answer::Answer;
use super::json_input::JsonInput;
use switchyard_algorithms::kube::{
    Filter, Node, NodeAffinity, NodeId, NodeTerm, Plugin, PodTemplate, Profile, Scheduler, Status,
    TemplateId, ValidationError,
};

/// Computes each node's score or filter status from `preferred`, `added_affinity` and `nodes`.
pub(super) fn node_affinity(case: &JsonInput) -> Result<Answer, Problem> {
    let plugin = case.field("plugin", "a text")?;
    let preferred = read::preferred_nodes(&case.field("preferred", "a list")?)?;
    let added = case.field("added_affinity", "a list")?;
    let profile = Profile { added_affinity: read::preferred_nodes(&added)?, ..Profile::default() };
    let mut harness = SchedulerHarness::new(case, profile)?;
    for (name, labels) in case.field("nodes", "an object of nodes with their labels")?.fields()? {
        harness
            .add_node(&labels, Node { name, labels: read::labels(&labels)?, ..Node::default() })?;
    }
    let required =
        case.optional_field("required")?.map(|terms| read::node_terms(&terms)).transpose()?;
    let node_selector =
        case.optional_field("node_selector")?.map(|labels| read::labels(&labels)).transpose()?;
    let node_affinity = NodeAffinity { required, preferred };
    let node_selector = node_selector.unwrap_or_default();
    let pod = harness.add_template(PodTemplate {
        node_affinity,
        node_selector,
        ..PodTemplate::default()
    })?;
    match plugin.as_text()? {
        "NodeAffinity score" => Ok(harness.scores(pod, Plugin::NodeAffinity, &harness.all_nodes())),
        "NodeAffinity filter" => Ok(harness.statuses(pod, Filter::NodeAffinity)),
        _ => Err(plugin.mismatch(r#""NodeAffinity score" or "NodeAffinity filter""#)),
    }
}

/// Evaluates a pod's `tolerations`. The score plugin scores each of `nodes` by its taints. The
/// filter plugin checks whether a node with `taints` accepts the pod.
pub(super) fn taints(case: &JsonInput) -> Result<Answer, Problem> {
    let plugin = case.field("plugin", "a text")?;
    let is_score = match plugin.as_text()? {
        "TaintToleration score" => true,
        "TaintToleration filter" => false,
        _ => return Err(plugin.mismatch(r#""TaintToleration score" or "TaintToleration filter""#)),
    };
    let tolerations = read::tolerations(&case.field("tolerations", "a list")?)?;
    let mut harness = SchedulerHarness::new(case, Profile::default())?;
    let pod = harness.add_template(PodTemplate { tolerations, ..PodTemplate::default() })?;
    if is_score {
        for (name, taints) in
            case.field("nodes", "an object of nodes with their taints")?.fields()?
        {
            harness.add_node(
                &taints,
                Node { name, taints: read::taints(&taints)?, ..Node::default() },
            )?;
        }
        return Ok(harness.scores(pod, Plugin::TaintToleration, &harness.all_nodes()));
    }
    let taints = case.field("taints", "a list")?;
    let node =
        harness.add_node(&taints, Node { taints: read::taints(&taints)?, ..Node::default() })?;
    Ok(wrap_in_expect_field(Answer::Text(
        harness.status(pod, node, Filter::TaintToleration).name().into(),
    )))
}

/// Wraps `answer` in a record whose only field is `expect`.
fn wrap_in_expect_field(answer: Answer) -> Answer {
    Answer::Record(vec![("expect", answer)])
}

/// A scheduler set up to query a single plugin.
struct SchedulerHarness<'a> {
    case: &'a JsonInput<'a>,
    scheduler: Scheduler,
}

impl<'a> SchedulerHarness<'a> {
    fn new(case: &'a JsonInput<'a>, profile: Profile) -> Result<Self, Problem> {
        let scheduler = Scheduler::new(profile).map_err(|invalid| to_problem(case, &invalid))?;
        Ok(Self { case, scheduler })
    }

    fn add_node(&mut self, input: &JsonInput, node: Node) -> Result<NodeId, Problem> {
        self.scheduler.add_node(node).map_err(|invalid| to_problem(input, &invalid))
    }

    fn add_template(&mut self, pod: PodTemplate) -> Result<TemplateId, Problem> {
        self.scheduler.add_template(pod).map_err(|invalid| to_problem(self.case, &invalid))
    }

    /// Binds `pod` to the node named by the `node` field of `input`.
    fn bind(&mut self, input: &JsonInput, pod: PodTemplate) -> Result<(), Problem> {
        let name = input.field("node", "the name of a node")?;
        let node = self.scheduler.cluster().node_named(name.as_text()?);
        let node = node.ok_or_else(|| name.mismatch("the name of a node"))?;
        let template =
            self.scheduler.add_template(pod).map_err(|invalid| to_problem(input, &invalid))?;
        self.scheduler.bind(template, node, 0).map_err(|invalid| to_problem(input, &invalid))?;
        Ok(())
    }

    fn all_nodes(&self) -> Vec<NodeId> {
        self.scheduler.cluster().nodes().map(|(node, _)| node).collect()
    }

    fn scores(&self, pod: TemplateId, plugin: Plugin, nodes: &[NodeId]) -> Answer {
        let scores = self.scheduler.scores(pod, plugin, nodes);
        let score = |index: usize| scores.as_ref().map_or(0, |scores| scores[index].normalized);
        self.by_name(nodes, (0..nodes.len()).map(|index| Answer::Number(score(index) as f64)))
    }

    fn statuses(&self, pod: TemplateId, filter: Filter) -> Answer {
        let nodes = self.all_nodes();
        self.by_name(
            &nodes,
            nodes.iter().map(|node| Answer::Text(self.status(pod, *node, filter).name().into())),
        )
    }

    /// Returns the verdict of one filter for `pod` on `node`.
    fn status(&self, pod: TemplateId, node: NodeId, filter: Filter) -> Status {
        let rejections = self.scheduler.rejections(pod, node);
        let by_filter = rejections.iter().filter(|rejection| rejection.filter == filter);
        by_filter.map(|rejection| rejection.status).max().unwrap_or(Status::Fits)
    }

    fn by_name(&self, nodes: &[NodeId], answers: impl Iterator<Item = Answer>) -> Answer {
        let name = |node: &NodeId| {
            self.scheduler.cluster().node(*node).map_or_else(String::new, |node| node.name.clone())
        };
        wrap_in_expect_field(Answer::Map(nodes.iter().map(name).zip(answers).collect()))
    }
}

/// Converts the scheduler's validation error to a `Problem` whose path is below `input`.
fn to_problem(input: &JsonInput, invalid: &ValidationError) -> Problem {
    input.problem_at(&invalid.path, &*invalid.message)
}

/// Returns a term that matches every node except those in `names`.
fn term_excluding_nodes(names: Vec<String>) -> Result<NodeTerm, ValidationError> {
    let requirement = switchyard_algorithms::kube::Requirement::new(
        "metadata.name",
        switchyard_algorithms::kube::Operator::NotIn,
        names,
    )?;
    Ok(NodeTerm { fields: [requirement].into_iter().collect(), ..NodeTerm::default() })
}
