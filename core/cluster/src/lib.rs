//! A Kubernetes cluster as `kubectl get -o yaml` prints it, and answers about it: why a pod is pending, what follows from a
//! drain or an outage, how many more pods fit, which nodes a repacking frees.
//!
//! ```
//! # mod switchyard { pub use switchyard_cluster as cluster; }
//! use switchyard::cluster::{EXAMPLE, File, Snapshot};
//!
//! let snapshot = Snapshot::read(&[File { name: "shop.yaml".into(), bytes: EXAMPLE.into() }])?;
//! let why = snapshot.why("checkout-6")?;
//! assert_eq!(why.remedies[0].change.text, "Ask for 1.6 cpu instead of 2 cpu");
//! # Ok::<(), switchyard::cluster::Refusal>(())
//! ```
//!
//! Every placement is decided by [`switchyard_algorithms::kube`]. A [`Snapshot`] never changes: each question works on a copy of its
//! scheduler. Answers are plain data with [`Sentence`]s, which the command line prints and the page says in its language.
//! The manual lists what is read and what is simplified.
//!
//! It must not know the world.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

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
mod gate;
mod obstacle;
mod why;
mod rollout;
mod remedy;
mod what_if;
mod fits;
mod repack;

pub use detail::Detail;
pub use fits::{Fits, Stranded};
pub use overview::{Group, Overview, Pending, Usage};
pub use read::{DUMP_LIMIT, File, is_dump, is_manifest_name};
pub use remedy::Remedy;
pub use repack::{Freed, Kept, Repack};
pub use resource::amount;
pub use sentence::{Phrase, Sentence, fill, listed, span};
pub use share::{LINK_PREFIX, Names, from_link, shared, to_link};
pub use snapshot::{Refusal, Snapshot};
pub use what_if::{Change, Move, Setback, SetbackKind, WhatIf};
pub use why::{Bar, Explanation, Row, Zone};

// The released name.
pub use self::Explanation as Why;

/// A made-up cluster of twelve nodes in three zones, with pods that are pending.
pub const EXAMPLE: &str = switchyard_base::static_text!("clusters/shop.yaml");
