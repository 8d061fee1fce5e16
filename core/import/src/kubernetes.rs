//! Kubernetes manifests and cluster dumps: workloads, their constraints and placements, and nodes.
//!
//! A file may have several documents, in block or flow style or as JSON, Lists, templates of OpenShift, and objects in
//! maps or arrays. What is read:
//!
//! - **Pods** and what makes them: Deployments, ReplicaSets, StatefulSets, DaemonSets, Jobs and CronJobs (once), and what
//!   is like these of Argo, Knative, Kubeflow, OpenKruise, OpenShift and Volcano. Their requests with those of init
//!   containers and sidecars, probes, restarts, priorities, tolerations, affinities and spreads have the meaning that
//!   the kubelet, the scheduler and the controllers give them, with the same defaults. Pods of a node that is gone are
//!   replaced after 50 s and 300 s more, those of StatefulSets and bare ones never.
//! - **Rules**: PriorityClasses, RuntimeClasses, LimitRanges, ResourceQuotas, PodDisruptionBudgets, and of autoscalers the
//!   fewest and most pods.
//! - **Nodes**, with the labels that a kubelet sets. Without any, machines are made up on which each pod finds a place.
//! - **A live cluster**: an owner and its dependents are one service, and pods stay on their nodes (`live`).
//!
//! Other kinds are listed and not used. Memory and disk are counted in mebibytes. What a manifest does not say and a
//! simulation needs is assumed, which the summary reports. Unrendered templates are refused (`source`).
//!
//! The public modules read pods and nodes into the scheduler's types and admit the pods, both for a run and for the
//! questions of `cluster`. The others turn the result into a scenario, with a note for each loss.

pub mod object;
pub mod source;
pub mod value;
pub mod resource;
pub mod amounts;
pub mod placement;
pub mod spec;
mod limits;
pub mod admission;
pub mod quota;
pub mod node;
mod prune;
mod parameters;
mod probe;
mod constraints;
mod pod;
mod workload;
mod job;
mod live;
mod creation;
mod rules;

use super::tree::{Ignored, read, read_each, unexpected};
use super::{Imported, assumed};
use admission::Admission;
use object::{Key, Object};
use pod::ConvertedService;
use rules::Rules;
pub(super) use source::{is_kubernetes, starts_as_manifest};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_algorithms::kube::{self, HOSTNAME, Labels};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::hint::short;
use switchyard_base::order::Gather as _;
use switchyard_base::yaml::{self, Node, ReadError, Value};
use switchyard_scenario::{Detect, NodeSpec, Policies, Scenario, ScenarioError, ServiceSpec};

/// The label of a namespace with its own name. Pods get it when a file has several, so that selectors tell them apart.
const NAMESPACE_LABEL: &str = "kubernetes.io/metadata.name";
/// How many pods a node takes that does not say it.
const DEFAULT_POD_CAPACITY: u32 = 110;
/// The most entries that a scenario takes in a list of labels, values or images.
const ENTRIES_MAX: usize = 200;
/// How long a run is, at least: a node that is lost early on has its pods replaced in it.
const RUN_LENGTH_MIN: Duration = Duration::from_secs(600);

/// What readers of objects know of the file, and what they leave out of it.
#[derive(Default)]
struct Context {
    ignored: Ignored,
    admission: Admission,
    nodes: BTreeMap<String, kube::Node>,
    /// The namespaces that have pods, with their labels.
    namespaces: BTreeMap<String, Labels>,
    /// The namespace of the object that is read.
    namespace: String,
}

impl Context {
    /// Notes an error in a field or an object that a run can do without.
    fn leave_out(&mut self, error: ReadError) -> Result<(), ReadError> {
        self.ignored.add(format!("left out, as it cannot be read: {}", ScenarioError::from(error)));
        Ok(())
    }

    /// The label by which a scenario tells the node of this name.
    fn hostname(&self, name: &str) -> String {
        self.nodes.get(name).and_then(|node| node.labels.get(HOSTNAME)).map_or(name, String::as_str).to_owned()
    }
}

/// A service with its namespace.
struct NamespacedService {
    converted: ConvertedService,
    key: Key,
}

pub(super) fn read_file(name: &str, text: &str) -> Result<Imported, ScenarioError> {
    // Errors are told of the whole text.
    if let Some(brief) = prune::prune(text)
        && let Ok(documents) = yaml::documents(&brief)
        && let Ok(imported) = read_documents(name, documents)
    {
        return Ok(imported);
    }
    let documents = yaml::documents(text).map_err(|error| source::explain(text, error.into()))?;
    read_documents(name, documents).map_err(|error| source::explain_value(text, error.into()))
}

fn read_documents(name: &str, mut documents: Vec<Node>) -> Result<Imported, ReadError> {
    if documents.is_empty() {
        return Err(ReadError::unlocated("there is nothing in this file but comments"));
    }
    documents.iter_mut().try_for_each(parameters::fill)?;
    let objects = object::objects(&documents)?;
    let mut rules = Rules::default();
    let mut nodes = Vec::new();
    let mut rest = Vec::new();
    let mut cx = Context::default();
    for object in objects {
        let taken = match object.kind.as_str() {
            "Node" => node::node(&object, &mut cx).map(|node| nodes.push(node)).map(|()| true),
            _ => rules.try_add(&object, &mut cx),
        };
        if !taken.map_err(|error| object.locate(error))? {
            rest.push(object);
        }
    }
    cx.admission.is_partial = nodes.is_empty();
    let mut services = read_workloads(&rest, &mut cx)?;
    if services.is_empty() {
        return Err(no_workload_error(&rest));
    }
    rules.apply(&mut services, &mut cx);
    let mut all = Vec::new();
    let mut names = BTreeSet::new();
    for NamespacedService { mut converted, key } in services {
        let rest = creation::split_unplaced(&mut converted, &mut cx);
        for service in [converted.service].into_iter().chain(rest) {
            all.push(ServiceSpec { name: unique_name(&service.name, &key, &mut names), ..service });
        }
    }
    Ok(finish(name, all, nodes, cx.ignored))
}

/// What is there to run.
fn read_workloads(objects: &[Object], cx: &mut Context) -> Result<Vec<NamespacedService>, ReadError> {
    let cluster = live::group_by_owner(objects)?;
    let mut namespaces = BTreeSet::new();
    for (object, _) in cluster.roots.iter().filter(|(object, _)| live::makes_pods(object)) {
        namespaces.insert(object.namespace().map_err(|error| object.locate(error))?);
    }
    namespaces.extend(cluster.orphans.keys().map(|maker| maker.namespace.clone()));
    cx.namespaces = label_namespaces(namespaces, objects);
    if cluster.finished > 0 {
        cx.ignored.add(format!("pods and jobs that have finished hold no room: {}", cluster.finished));
    }
    let mut services = Vec::new();
    let mut others = BTreeSet::new();
    let mut bare = Vec::new();
    for (object, pods) in &cluster.roots {
        let mut read_one = || {
            cx.namespace = object.namespace()?;
            let Some(all) = workload::workload(object, cx)? else {
                others.extend((object.kind != "Namespace" || cx.nodes.is_empty()).then(|| short(&object.kind)));
                return Ok(());
            };
            if object.kind == "Pod" {
                bare.push(object.name()?);
            }
            for mut converted in all {
                source::check_rendered(&converted.service, object.node.mark)?;
                live::place_existing_pods(&mut converted, object, pods, cx)?;
                services.push(NamespacedService { converted, key: object.key()? });
            }
            Ok(())
        };
        read_one().map_err(|error| object.locate(error))?;
    }
    note_unused_and_bare(others, &bare, &mut cx.ignored);
    for (maker, pods) in cluster.orphans {
        cx.namespace.clone_from(&maker.namespace);
        for converted in live::orphan_services(&maker, pods, cx)? {
            services.push(NamespacedService { converted, key: maker.clone() });
        }
    }
    Ok(services)
}

/// Namespaces with the labels of their objects, and the label of their name.
fn label_namespaces(names: BTreeSet<String>, objects: &[Object]) -> BTreeMap<String, Labels> {
    let labelled = |object: &Object| Some((object.name().ok()?, value::own_labels(object.node).ok()?));
    let mut stated: BTreeMap<_, _> = objects.iter().filter(|it| it.kind == "Namespace").filter_map(labelled).gather();
    let with_labels = |name: String| {
        let mut labels = stated.remove(&name).unwrap_or_default();
        labels.insert(NAMESPACE_LABEL.to_owned(), name.clone());
        (name, labels)
    };
    names.into_iter().map(with_labels).gather()
}

/// Kinds that make no pods, and pods without a controller.
fn note_unused_and_bare(others: BTreeSet<String>, bare: &[String], ignored: &mut Ignored) {
    const SHOWN_MAX: usize = 8;
    if !others.is_empty() {
        let kinds = if others.len() == 1 { "kind" } else { "kinds" };
        ignored.add(format!("not used: the {kinds} {}", others.into_iter().collect::<Vec<_>>().join(", ")));
    }
    if !bare.is_empty() {
        let names: Vec<_> = bare.iter().take(SHOWN_MAX).map(|name| short(name)).collect();
        let more = if bare.len() > SHOWN_MAX { ", ..." } else { "" };
        let names = names.join(", ");
        ignored.add(format!("bare pods, which are not replaced when their nodes are lost: {names}{more}"));
    }
}

/// Why there is nothing to run.
fn no_workload_error(objects: &[Object]) -> ReadError {
    if let Some(object) = objects.iter().find(|object| source::explain_object(object).is_some()) {
        return ReadError::at(object.node.mark, source::explain_object(object).unwrap_or_default());
    }
    let kinds: BTreeSet<_> = objects.iter().map(|object| short(&object.kind)).collect();
    let kinds: Vec<_> = kinds.into_iter().take(8).collect();
    let found = if kinds.iter().any(|kind| kind == "Pod" || kind == "Job") {
        "; its pods and jobs have finished".to_owned()
    } else if kinds.is_empty() {
        String::new()
    } else {
        format!(", found {}", kinds.join(", "))
    };
    ReadError::unlocated(format!(
        "there is nothing to run in this file: expected a Pod, Deployment, StatefulSet or Job{found}"
    ))
}

/// Names are one service's only: `web`, `web (staging)`, `web (2)`, ...
fn unique_name(name: &str, key: &Key, taken: &mut BTreeSet<String>) -> String {
    let mut names = std::iter::once(name.to_owned())
        .chain((key.namespace != "default").then(|| format!("{name} ({})", key.namespace)))
        .chain((2..).map(|times| format!("{name} ({times})")));
    names.find(|name| taken.insert(name.clone())).expect("numbers do not end")
}

fn finish(name: &str, mut services: Vec<ServiceSpec>, mut nodes: Vec<NodeSpec>, mut ignored: Ignored) -> Imported {
    let mut words = assumed::ASSUMPTIONS_NOTE.to_owned();
    if nodes.is_empty() {
        let are_known = services.iter().any(|service| !service.placed_on.is_empty());
        if !are_known {
            drop_absent_affinity(&mut services, &mut ignored);
        }
        nodes = assumed::nodes(&services, assumed::HOST_CAPACITY);
        let count: u32 = nodes.iter().map(|node| u32::from(node.count)).sum();
        words.push_str(&if are_known {
            format!("; the file has no nodes, so they are the {count} on which its pods are")
        } else {
            format!("; the file has no nodes, so there are {count}")
        });
        assumed::assumptions_note(&nodes).into_iter().for_each(|word| ignored.add(word));
        for node in &mut nodes {
            assumed::label_as_kubelet(&mut node.labels);
            node.containers = Some(DEFAULT_POD_CAPACITY);
        }
    }
    let count = switchyard_text::count(services.len(), "workload");
    let summary = format!("{count} of a Kubernetes manifest. What it does not say is assumed: {words}.");
    let assumed = assumed::scenario(services);
    let scenario = Scenario {
        title: name.to_owned(),
        summary,
        nodes,
        until: assumed.until.max(Some(Time(RUN_LENGTH_MIN.0))),
        policies: Policies {
            // A kubelet reports every 10 s, and its node is given up after 50 s.
            detect: Some(Detect { heartbeat: Duration::from_secs(10), timeout: Duration::from_secs(50) }),
            ..assumed.policies
        },
        ..assumed
    };
    Imported { scenario, ignored: ignored.sentences() }
}

/// Pods that have to be near others which are not in the file would wait for ever: they may be anywhere.
fn drop_absent_affinity(services: &mut [ServiceSpec], ignored: &mut Ignored) {
    let labels: Vec<_> = services.iter().map(|service| service.labels.clone()).collect();
    for service in services {
        let required = &mut service.affinity.pod.required;
        let before = required.len();
        required.retain(|term| labels.iter().any(|labels| term.labels.iter().all(|it| it.holds(labels))));
        if required.len() < before {
            ignored
                .add(format!("{} has an affinity to pods that are not in the file: it may run anywhere", service.name));
        }
    }
}

fn priority(node: &Node) -> Result<i32, ReadError> {
    let value = match node.value {
        Value::Unsigned(value) => i32::try_from(value).ok(),
        Value::Negative(value) => i32::try_from(value).ok(),
        _ => None,
    };
    value.ok_or_else(|| unexpected(node, "a whole number of 32 bits"))
}

/// Reads a list of objects.
pub fn read_list<'a, T>(
    node: &Node<'a>,
    key: &str,
    reader: impl FnMut(&Node<'a>) -> Result<T, ReadError>,
) -> Result<Vec<T>, ReadError> {
    Ok(read(node, key, |list| read_each(list, reader))?.unwrap_or_default())
}
