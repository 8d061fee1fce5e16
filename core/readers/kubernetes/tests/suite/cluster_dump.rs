//! Tests of queries on a Kubernetes cluster dump. This file has the object builders, and the
//! submodules have the tests.
//!
//! Unless a test specifies otherwise, a pod takes 10 s to become ready and 30 s to terminate, and
//! ties go to the first node.

mod reading;
mod rules;
mod explanation;
mod volumes;
mod admission;
mod simulation_agreement;
mod status;
mod incomplete;
mod rollouts;
mod stateful_sets;
mod new_pods;
mod what_if;
mod capacity;
mod sharing;
mod recorded;
mod evictions;

use serde_json::{Value, json};
use switchyard_kubernetes::{EXAMPLE, File, Sentence, Snapshot};

const ZONE: &str = "topology.kubernetes.io/zone";
const HOSTNAME: &str = "kubernetes.io/hostname";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// Builder methods for a Kubernetes object in JSON.
trait Edit: Sized {
    /// Returns the object with `value` set at the key path `path`.
    fn with_field(self, path: &[&str], value: Value) -> Self;

    fn spec(self, key: &str, value: Value) -> Self {
        self.with_field(&["spec", key], value)
    }

    fn label(self, key: &str, value: &str) -> Self {
        self.with_field(&["metadata", "labels", key], json!(value))
    }

    fn owned_by(self, kind: &str, name: &str) -> Self {
        self.with_field(
            &["metadata", "ownerReferences"],
            json!([{"kind": kind, "name": name, "controller": true}]),
        )
    }

    /// Makes the pod a replica of the Deployment `web`.
    fn in_web_deployment(self) -> Self {
        self.label("pod-template-hash", "5d8f").owned_by("ReplicaSet", "web-5d8f")
    }

    /// Adds an anti-affinity that keeps the pod off nodes that run a pod of `app`.
    fn with_anti_affinity(self, app: &str) -> Self {
        let term =
            json!([{"topologyKey": HOSTNAME, "labelSelector": {"matchLabels": {"app": app}}}]);
        self.with_field(&["spec", "affinity", "podAntiAffinity", REQUIRED], term)
    }

    fn spread_by_zone(self, app: &str) -> Self {
        let spread = json!([{"maxSkew": 1, "topologyKey": ZONE, "labelSelector": {"matchLabels": {"app": app}}}]);
        self.spec("topologySpreadConstraints", spread)
    }
}

impl Edit for Value {
    fn with_field(mut self, path: &[&str], value: Value) -> Self {
        *path.iter().fold(&mut self, |object, key| &mut object[key]) = value;
        self
    }
}

fn object(kind: &str, name: &str) -> Value {
    json!({"kind": kind, "metadata": {"name": name}})
}

fn node(name: &str, cores: u64, gibibytes: u64) -> Value {
    object("Node", name).with_field(
        &["status", "allocatable"],
        json!({"cpu": cores, "memory": format!("{gibibytes}Gi")}),
    )
}

/// Builds a pod. For example, `web-1` belongs to the ReplicaSet `web` and has the label `app: web`.
/// The pod is pending if `node_name` is empty.
fn pod(name: &str, node_name: &str, millicores: u64, mebibytes: u64) -> Value {
    let app = name.split('-').next().unwrap();
    let requests = json!({"cpu": format!("{millicores}m"), "memory": format!("{mebibytes}Mi")});
    let pod = object("Pod", name).label("app", app).owned_by("ReplicaSet", app);
    let pod = pod.spec("containers", json!([{"resources": {"requests": requests}}]));
    if node_name.is_empty() { pod } else { pod.spec("nodeName", json!(node_name)) }
}

/// Builds a workload named after `pod`'s app, whose template is `pod` without its node.
fn workload(kind: &str, pod: &Value, replicas: u32) -> Value {
    let app = pod["metadata"]["labels"]["app"].as_str().unwrap();
    let template = json!({"spec": pod["spec"]}).label("app", app).spec("nodeName", Value::Null);
    object(kind, app).spec("replicas", json!(replicas)).spec("template", template)
}

fn budget(app: &str, rule: &str, count: Value) -> Value {
    object("PodDisruptionBudget", app)
        .spec("selector", json!({"matchLabels": {"app": app}}))
        .spec(rule, count)
}

fn file(text: impl ToString) -> File {
    File { name: "dump".to_owned(), bytes: text.to_string().into_bytes() }
}

fn list_file(items: &[Value]) -> File {
    file(json!({"apiVersion": "v1", "kind": "List", "items": items}))
}

#[track_caller]
fn cluster(items: &[Value]) -> Snapshot {
    Snapshot::read(&[list_file(items)]).unwrap()
}

#[track_caller]
fn pending_cause(items: &[Value], name: &str) -> String {
    cluster(items).explain_pod(name).unwrap().cause.text
}

fn array_items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn example_cluster() -> Snapshot {
    Snapshot::read(&[file(EXAMPLE)]).unwrap()
}

fn joined_text(sentences: &[Sentence]) -> String {
    sentences.iter().map(|sentence| sentence.text.as_str()).collect::<Vec<_>>().join(" ")
}
