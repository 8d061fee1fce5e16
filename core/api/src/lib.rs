//! The modules of the core under one name, with everything that they make public. The page, the ES
//! module, the site's generator and the command line are built on this crate, which has no code of
//! its own.
//!
//! This crate must not depend on `solve` (the exercise solvers) or `lab` (the protocol
//! experiments), so that building the page does not wait for them. It promises no compatibility:
//! other programs use the `switchyard` crate, which lists the items that their authors need.

pub use switchyard_algorithms::{kube, optimize};
// `candidate` has the options of a scheduling decision, `order` sorting, and `hint` "did you mean"
// suggestions.
pub use switchyard_base::program;
pub use switchyard_base::{candidate, interpreter, limit, numbers, order, packing, quantity, yaml};
pub use switchyard_base::{clock, dist, event_queue, failure, graph, hint, ids, policy, rng};
pub use switchyard_consensus as consensus;
pub use switchyard_diagnosis as diagnosis;
pub use switchyard_import as import;
pub use switchyard_kubernetes as cluster;
pub use switchyard_policies::internals as policy_internals;
pub use switchyard_policies::{
    admit, balance, batch, detect, guard, heal, partition, place, predict, queue, retry, scale,
    script, standby,
};
pub use switchyard_scenario as scenario;
// `link` encodes a run as a URL, and `race` compares policies on the same tasks.
pub use switchyard_session::{
    builtin, causality, cost, exercise, export, internal, link, race, session, subject,
};
pub use switchyard_trace::{check, predicate, trace};
// `ledger` is the scheduler's replicated state, `swarm` draws random faults, and `world` is the
// simulation.
pub use switchyard_teaching::{class, homework, jobs, markup, optimum, pasting, timestamps};
pub use switchyard_world::{expect, ledger, progress, spans, stats, swarm, system, view, world};
