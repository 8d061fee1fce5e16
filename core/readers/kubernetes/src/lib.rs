//! Analysis of a Kubernetes cluster from the output of `kubectl get -o yaml`: why a pod is pending,
//! what a drain or an outage would cause, how many more pods fit, and which nodes a repacking would
//! free.
//!
//! ```
//! # mod switchyard { pub use switchyard_kubernetes as cluster; }
//! use switchyard::cluster::{EXAMPLE, File, Snapshot};
//!
//! let snapshot = Snapshot::read(&[File { name: "shop.yaml".into(), bytes: EXAMPLE.into() }])?;
//! let explanation = snapshot.explain_pod("checkout-6")?;
//! assert_eq!(explanation.remedies[0].change.text, "Ask for 1.6 cpu instead of 2 cpu");
//! # Ok::<(), switchyard::cluster::ClusterError>(())
//! ```
//!
//! Every placement is decided by [`switchyard_algorithms::kube`]. A [`Snapshot`] is immutable: each
//! query works on a copy of its scheduler. Results are plain data containing [`Sentence`]s, which
//! the command line prints and the web page translates. The manual lists which fields are read and
//! what is simplified.
//!
//! This crate must not depend on the simulator (`switchyard-world`). Programs use it through the
//! `switchyard` crate, whose documentation gives an overview; this crate alone makes no
//! compatibility promise.

mod sentence;
mod detail;
mod resource;
mod node;
mod pod;
mod budget;
mod quota;
mod snapshot;
mod read;
mod share;
mod overview;
mod filter;
mod obstacle;
mod explanation;
mod rollout;
mod remedy;
mod what_if;
mod capacity;
mod repack;

pub use capacity::{CapacityReport, StrandedResource};
pub use detail::Detail;
pub use explanation::{Bar, Explanation, Row, Zone};
pub use overview::{NamedCount, Overview, PendingPodGroup, Usage};
pub use read::{DUMP_LIMIT, File, is_dump, is_manifest_name};
pub use remedy::Remedy;
pub use repack::{FreedNode, KeptNode, Repack};
pub use resource::format_amount;
pub use sentence::{Phrase, Sentence, fill_template, format_duration, format_name_list};
pub use share::{LINK_PREFIX, NameHandling, export_for_sharing, from_link, to_link};
pub use snapshot::{ClusterError, Snapshot};
pub use what_if::{Change, Eviction, Evictions, Move, Setback, SetbackKind, WhatIf};

/// A made-up cluster of twelve nodes in three zones, with pods that are pending.
pub const EXAMPLE: &str = switchyard_base::static_text!("clusters/shop.yaml");
