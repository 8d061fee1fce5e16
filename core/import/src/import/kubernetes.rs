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
//! - **Rules**: PriorityClasses, PodDisruptionBudgets, LimitRanges, and of autoscalers the fewest and most pods.
//! - **Nodes**, with the labels that a kubelet sets. Without any, machines are made up on which each pod finds a place.
//! - **A live cluster**: an owner and its dependents are one service, and pods stay on their nodes (`live`).
//!
//! Other kinds are listed and not used. Memory and disk are counted in mebibytes. What a manifest does not say and a
//! simulation needs is assumed, which the summary reports. Unrendered templates are refused (`source`).

mod brief;
mod container;
mod job;
mod live;
mod node;
#[doc(hidden)]
pub mod object;
mod parameters;
#[doc(hidden)]
pub mod placement;
mod pod;
mod rules;
#[doc(hidden)]
pub mod source;
mod workload;

use super::tree::{Ignored, each, misfit, read};
use super::{Imported, assumed, counted};
use crate::clock::{Duration, Time};
use crate::hint::short;
use crate::scenario::{Detect, NodeSpec, Policies, Scenario, ScenarioError, ServiceSpec};
use crate::yaml::{self, Node, ReadError, Value};
use object::{Key, Object};
use pod::Made;
use rules::{Range, Rules};
pub(super) use source::{begins, claims};
use std::collections::BTreeSet;

/// The label of a namespace with its own name. Pods get it when a file has several, so that selectors tell them apart.
const NAMESPACE: &str = "kubernetes.io/metadata.name";
/// How many pods a node takes that does not say it.
const PODS: u32 = 110;
/// How long a run is, at least: a node that is lost early on has its pods replaced in it.
const LENGTH: Duration = Duration::from_secs(600);

/// What readers of objects know of the file, and what they leave out of it.
#[derive(Default)]
struct Context {
    ignored: Ignored,
    /// The namespace of the object that is read, and what its containers have by default.
    namespace: String,
    range: Range,
    /// Whether there are pods of several namespaces.
    has_several_namespaces: bool,
}

/// A service with its namespace.
struct Placed {
    made: Made,
    key: Key,
}

pub(super) fn read_file(name: &str, text: &str) -> Result<Imported, ScenarioError> {
    // Errors are told of the whole text.
    if let Some(brief) = brief::brief(text)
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
        return Err(ReadError::nowhere("there is nothing in this file but comments"));
    }
    documents.iter_mut().try_for_each(parameters::fill)?;
    let objects = object::objects(&documents)?;
    let (mut rules, mut nodes, mut rest, mut cx) = (Rules::default(), Vec::new(), Vec::new(), Context::default());
    for object in objects {
        let taken = match object.kind.as_str() {
            "Node" => node::node(&object, &mut cx).map(|node| nodes.push(node)).map(|()| true),
            _ => rules.take(&object, &mut cx),
        };
        if !taken.map_err(|error| object.locate(error))? {
            rest.push(object);
        }
    }
    let mut services = read_workloads(&rest, &rules, &nodes, &mut cx)?;
    if services.is_empty() {
        return Err(nothing(&rest));
    }
    rules.apply(&mut services, &mut cx);
    rename(&mut services);
    let services = services.into_iter().map(|placed| placed.made.service).collect();
    Ok(finish(name, services, nodes, cx.ignored))
}

/// What is there to run.
fn read_workloads(
    objects: &[Object],
    rules: &Rules,
    nodes: &[NodeSpec],
    cx: &mut Context,
) -> Result<Vec<Placed>, ReadError> {
    let names: BTreeSet<String> = nodes.iter().filter_map(|node| node.name.clone()).collect();
    let cluster = live::sort(objects)?;
    let mut namespaces = BTreeSet::new();
    for (object, _) in cluster.roots.iter().filter(|(object, _)| live::makes_pods(object)) {
        namespaces.insert(object.namespace().map_err(|error| object.locate(error))?);
    }
    namespaces.extend(cluster.orphans.keys().map(|maker| maker.namespace.clone()));
    cx.has_several_namespaces = namespaces.len() > 1;
    if cluster.finished > 0 {
        cx.ignored.add(format!("pods and jobs that have finished hold no room: {}", cluster.finished));
    }
    let (mut services, mut others, mut bare) = (Vec::new(), BTreeSet::new(), Vec::new());
    let enter = |namespace: &str, cx: &mut Context| {
        namespace.clone_into(&mut cx.namespace);
        cx.range = rules.ranges.get(namespace).cloned().unwrap_or_default();
    };
    for (object, pods) in &cluster.roots {
        let mut read_one = || {
            enter(&object.namespace()?, cx);
            let Some(all) = workload::workload(object, cx)? else {
                others.insert(short(&object.kind));
                return Ok(());
            };
            if object.kind == "Pod" {
                bare.push(object.name()?);
            }
            for mut made in all {
                source::check(&made.service, object.node.mark)?;
                live::settle(&mut made, object, pods, &names, cx)?;
                services.push(Placed { made, key: object.key()? });
            }
            Ok(())
        };
        read_one().map_err(|error| object.locate(error))?;
    }
    note_unused_and_bare(others, &bare, &mut cx.ignored);
    for (maker, pods) in cluster.orphans {
        enter(&maker.namespace, cx);
        for made in live::adopt(&maker, pods, &names, cx)? {
            services.push(Placed { made, key: maker.clone() });
        }
    }
    Ok(services)
}

/// Kinds that make no pods, and pods without a controller.
fn note_unused_and_bare(others: BTreeSet<String>, bare: &[String], ignored: &mut Ignored) {
    const SHOWN: usize = 8;
    if !others.is_empty() {
        let kinds = if others.len() == 1 { "kind" } else { "kinds" };
        ignored.add(format!("not used: the {kinds} {}", others.into_iter().collect::<Vec<_>>().join(", ")));
    }
    if !bare.is_empty() {
        let names: Vec<_> = bare.iter().take(SHOWN).map(|name| short(name)).collect();
        let more = if bare.len() > SHOWN { ", ..." } else { "" };
        let names = names.join(", ");
        ignored.add(format!("bare pods, which are not replaced when their nodes are lost: {names}{more}"));
    }
}

/// Why there is nothing to run.
fn nothing(objects: &[Object]) -> ReadError {
    if let Some(object) = objects.iter().find(|object| source::of_object(object).is_some()) {
        return ReadError::at(object.node.mark, source::of_object(object).unwrap_or_default());
    }
    let kinds: BTreeSet<_> = objects.iter().map(|object| short(&object.kind)).collect();
    let kinds: Vec<_> = kinds.into_iter().take(8).collect();
    let found = match kinds.iter().any(|kind| kind == "Pod" || kind == "Job") {
        true => "; its pods and jobs have finished".to_owned(),
        false if kinds.is_empty() => String::new(),
        false => format!(", found {}", kinds.join(", ")),
    };
    ReadError::nowhere(format!(
        "there is nothing to run in this file: expected a Pod, Deployment, StatefulSet or Job{found}"
    ))
}

/// Names are one service's only: `web`, `web (staging)`, `web (2)`, ...
fn rename(services: &mut [Placed]) {
    let mut known = BTreeSet::new();
    for Placed { made: Made { service, .. }, key } in services {
        let name = service.name.clone();
        let mut names = std::iter::once(name.clone())
            .chain((key.namespace != "default").then(|| format!("{name} ({})", key.namespace)))
            .chain((2..).map(|times| format!("{name} ({times})")));
        service.name = names.find(|name| known.insert(name.clone())).expect("numbers do not end");
    }
}

fn finish(name: &str, mut services: Vec<ServiceSpec>, mut nodes: Vec<NodeSpec>, mut ignored: Ignored) -> Imported {
    let mut words = assumed::WORDS.to_owned();
    if nodes.is_empty() {
        let are_known = services.iter().any(|service| !service.placed_on.is_empty());
        if !are_known {
            forget_absent(&mut services, &mut ignored);
        }
        nodes = assumed::nodes(&services, assumed::HOST);
        let count: u32 = nodes.iter().map(|node| u32::from(node.count)).sum();
        words.push_str(&match are_known {
            true => format!("; the file has no nodes, so they are the {count} on which its pods are"),
            false => format!("; the file has no nodes, so there are {count}"),
        });
        assumed::made_up(&nodes).into_iter().for_each(|word| ignored.add(word));
        for node in &mut nodes {
            assumed::label_as_kubelet(&mut node.labels);
            node.containers = Some(PODS);
        }
    }
    let count = counted(services.len(), "workload", "workloads");
    let summary = format!("{count} of a Kubernetes manifest. What it does not say is assumed: {words}.");
    let assumed = assumed::scenario(services);
    let scenario = Scenario {
        title: name.to_owned(),
        summary,
        nodes,
        until: assumed.until.max(Some(Time(LENGTH.0))),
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
fn forget_absent(services: &mut [ServiceSpec], ignored: &mut Ignored) {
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

pub fn priority(node: &Node) -> Result<i32, ReadError> {
    let value = match node.value {
        Value::Unsigned(value) => i32::try_from(value).ok(),
        Value::Negative(value) => i32::try_from(value).ok(),
        _ => None,
    };
    value.ok_or_else(|| misfit(node, "a whole number of 32 bits"))
}

/// Reads a list of objects.
pub fn objects<'a, T>(
    node: &Node<'a>,
    key: &str,
    reader: impl FnMut(&Node<'a>) -> Result<T, ReadError>,
) -> Result<Vec<T>, ReadError> {
    Ok(read(node, key, |list| each(list, reader))?.unwrap_or_default())
}
