//! The kube-scheduler: filtering, scoring and preemption, with the reasons for each decision.
//!
//! A pod passes through a funnel. The **filters** select the feasible nodes, each **score** plugin
//! rates each of them from 0 to 100, and the node with the largest weighted sum wins. If no node is
//! feasible, **preemption** looks for pods of lower priority to evict. The arithmetic matches
//! upstream Kubernetes exactly: 64-bit integers with truncating division, and doubles only where
//! upstream uses them.
//!
//! ```
//! # mod switchyard { pub use switchyard_algorithms::kube; }
//! use switchyard::kube::{Container, Node, PodTemplate, Scheduler};
//!
//! let mut scheduler = Scheduler::default();
//! let capacity = |cpu| [("cpu".to_owned(), cpu), ("memory".to_owned(), 8 << 30)].into();
//! let _small = scheduler.add_node(Node { name: "small".into(), allocatable: capacity(1_000), ..Node::default() })?;
//! let large = scheduler.add_node(Node { name: "large".into(), allocatable: capacity(4_000), ..Node::default() })?;
//! let requests = [("cpu".to_owned(), 500), ("memory".to_owned(), 1 << 30)].into();
//! let web = PodTemplate { containers: vec![Container { requests, ..Container::default() }], ..PodTemplate::default() };
//! let web = scheduler.add_template(web)?;
//! assert_eq!(scheduler.schedule(web).node, Some(large));
//! # Ok::<(), switchyard::kube::ValidationError>(())
//! ```
//!
//! # Main types
//!
//! Identical pods share a [`PodTemplate`], like the pods of a Deployment. The template holds the
//! labels and everything else that affects placement. A [`Cluster`] holds nodes, templates and the
//! pods that are bound to nodes. A [`Scheduler`] owns a cluster and chooses nodes. It records its
//! recent decisions and can explain each of them as a [`Funnel`]. For templates whose scores depend
//! only on the individual node, it keeps the nodes in a tournament tree, so that a decision need
//! not scan them all. [`hpa`] is the horizontal pod autoscaler, which computes replica counts.
//!
//! Quantities are integers: millicores of CPU, bytes of memory, and units of any other resource.
//! "Upstream" means `pkg/scheduler/framework/plugins` and `pkg/controller/podautoscaler` in
//! `kubernetes/kubernetes`, as of 1.33. Volumes, ports, device claims, nominated pods and the
//! scheduling queue are not modelled. Neither are the default spread constraints that upstream
//! applies to pods of a service that specify none.

mod label;
mod pod;
mod node;
mod demand;
mod cluster;
mod allocation;
mod fit;
mod taint;
mod affinity;
mod topology;
mod spread;
mod interpod;
pub mod image;
mod profile;
mod attempt;
mod top_nodes;
mod node_local;
mod funnel;
mod tournament;
mod score_index;
mod history;
mod scheduler;
mod fill;
mod preempt;
pub mod hpa;

#[cfg(test)]
mod tests;

pub use affinity::{NodeAffinity, NodeTerm};
pub use allocation::{BrokenLinear, Strategy};
pub use cluster::{BoundPod, Cluster, NodeId, PodId, TemplateId};
pub use funnel::{Funnel, NodeVerdict, Outcome, PluginScore, Reason, Rejection, Status};
pub use interpod::PodTerm;
pub use label::{Labels, Operator, Requirement, Selector};
pub use node::{Node, Quantities};
pub use pod::{Container, PodTemplate, Weighted};
pub use preempt::{DisruptionBudget, Preemption};
pub use profile::{Filter, Plugin, Profile, Sampling, Search, Tie};
pub use scheduler::{Decision, Scheduler};
pub use spread::{NodePolicy, SpreadConstraint, WhenUnsatisfiable};
pub use taint::{Effect, Taint, Toleration, TolerationOperator};
pub use topology::HOSTNAME_LABEL;

use std::fmt;
use switchyard_text::{Message, message};

/// The highest normalised score that one plugin can give a node.
pub const SCORE_MAX: i64 = 100;

/// A validation error: the path of the invalid field, and a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ValidationError {
    /// Path of the invalid field, such as `containers[0].requests.cpu`.
    pub path: String,
    /// Description of the problem and of the expected value.
    pub message: Message,
}

impl ValidationError {
    fn new(path: impl Into<String>, message: impl Into<Message>) -> Self {
        Self { path: path.into(), message: message.into() }
    }

    /// Returns this error with `parent` prepended to its path.
    fn with_parent(self, parent: &str) -> Self {
        Self { path: format!("{parent}.{}", self.path), ..self }
    }
}

impl fmt::Display for ValidationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&message!("{}: {}", "{}：{}", self.path, self.message))
    }
}

impl std::error::Error for ValidationError {}
