//! The part of the library that the page is built on, its table of jobs, subjects and optimal schedules, and a teacher's
//! tools: homework sheets and the class table.
//!
//! It must not know `solve` and `lab`, so that the page does not wait for them to compile.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub use switchyard_algorithms::{kube, optimize};
#[doc(hidden)]
pub use switchyard_base::{candidate, interpreter, limit, order, yaml};
pub use switchyard_base::{clock, dist, failure, graph, hint, ids, pending, policy, rng};
pub use switchyard_cluster as cluster;
pub use switchyard_consensus as consensus;
pub use switchyard_import as import;
pub use switchyard_policies::{
    admit, balance, batch, detect, guard, heal, partition, place, predict, queue, retry, scale, script, standby,
};
pub use switchyard_scenario as scenario;
pub use switchyard_session::{builtin, causality, cost, exercise, export, link, race, session};
pub use switchyard_trace::{check, predicate, trace};
pub use switchyard_world::{expect, ledger, progress, stats, swarm, view, world};

pub mod jobs;
pub mod subject;
pub mod optimum;
pub mod homework;
pub mod class;
pub mod markup;
