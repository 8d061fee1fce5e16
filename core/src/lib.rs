//! Switchyard simulates a distributed scheduler: clients, a control plane with its ledger, a
//! network and workers.
//!
//! The same scenario, seed and inputs give the same trace, byte for byte, natively and in a
//! browser. This library uses no browser API, wall clock or file, and no result depends on the
//! threads of a race or a search. The manual for users is in `static/manual`.
//!
//! ```
//! use switchyard::{clock::Time, scenario::Scenario, trace::Fingerprint, world::World};
//!
//! let scenario = Scenario::parse("
//! version: 1
//! nodes: [{count: 2}]
//! policies: {queue: sjf, balance: least_connections}
//! workload: [{arrivals: {poisson: {rate: 1.5}}, service: {exponential: {mean: 1s}}, limit: 100}]
//! ").unwrap();
//! let mut world = World::new(&scenario).unwrap();
//! let mut fingerprint = Fingerprint::default();
//! world.run(Time::NEVER, &mut fingerprint);
//! assert_eq!(world.tally().completed, 100);
//! ```
//!
//! # The map
//!
//! This crate contains the command line and a facade that re-exports the library. The library's
//! code is in the crates `switchyard-NAME`, in the folders `core/NAME`, so that the compiler
//! enforces the layers and an edit is tested by its own crate. Internal imports name the defining
//! crate. Only the facade's paths are stable; an item with `#[doc(hidden)]` is public only because
//! another crate of the workspace uses it.
//!
//! ```text
//! base ─┬─ consensus ─────────────┐                     ┌─ import ── cluster ──┐
//!       └─ algorithms ── policies ┴─ trace ── scenario ─┴─ world ─┬─ session ──┼─ playground
//!                                                                 └─ solve     └─ laboratory (on session alone)
//! ```
//!
//! | crate | modules | contents | must not depend on |
//! | --- | --- | --- | --- |
//! | `base` | [`clock`], [`ids`], [`rng`], [`dist`], [`event_queue`], [`graph`], [`failure`], [`hint`], [`policy`] | time, identifiers, random streams, distributions, the event queue, dependency graphs, YAML with source positions, policy tables | any policy, protocol or scenario |
//! | `consensus` | [`consensus`] | Raft, Paxos, Multi-Paxos, Zab, Viewstamped Replication and primary-backup, as pure state machines | a clock, a network, a disk, the scheduler |
//! | `algorithms` | [`optimize`], [`kube`] | packing, assignment and shop schedules; the rules of the kube-scheduler and the horizontal autoscaler | policies, the passing of time |
//! | `policies` | [`queue`], [`balance`], [`place`], [`predict`], [`retry`], [`guard`], [`admit`], [`detect`], [`heal`], [`standby`], [`scale`], [`partition`], [`batch`] | the policy families: for each a trait, a table, and one file per policy | traces, scenarios, the world |
//! | `trace` | [`trace`], [`predicate`], [`check`] | events with their reasons, sinks, the fingerprint; predicates and invariants | scenarios, the world |
//! | `scenario` | [`scenario`] | the configuration of a run, parsed from YAML and validated; [`scenario::RunConfig`] takes new keys | how it runs, other formats |
//! | `world` | [`world`], [`ledger`], [`stats`], [`swarm`], [`view`], [`expect`], [`progress`] | the simulation; its replicated state machine, statistics and random faults; read models, expectations and their metrics, liveness | built-in scenarios, rewinding, file formats |
//! | `import` | [`import`] | scenarios from tables, logs, graphs, Compose files and manifests | the world |
//! | `cluster` | [`cluster`] | a cluster as `kubectl` printed it: why a pod is pending, what if, how much more fits | the world |
//! | `session` | [`session`], [`builtin`], [`link`], [`causality`], [`race`], [`cost`], [`exercise`], [`export`] | runs that are rewound, branched, shared, explained, raced, graded and exported; the built-in scenarios | importers |
//! | `solve` | [`solve`] | textbook exercises: cases in, answers out | sessions, importers |
//! | `laboratory` | [`lab`] | simulated key-value stores, protocols step by step, searches for counterexamples; the host of `switchyard test` | importers, processes |
//! | `playground` | [`jobs`], [`subject`], [`homework`], [`class`], [`markup`] | a table of jobs on one processor; homework sheets made from it, and the completion codes of a class; the subject of a scenario, which selects its picture; the page is built on this crate | `solve` and `lab`, so that building the page does not wait for them |
//! | `text` | none | the language, a text in both languages, templates | any other crate |
//! | `office` | none | workbooks, GBK and archives of submissions as plain text, for `grade`, `class` and the guide | exercises |
//! | `serve` | none | the web server of `switchyard serve`, on loopback | the simulator |
//! | `script` | `script::install` | the interpreter of the policies in [`script`]: Rhai, bounded and deterministic; depends only on `base` | what a script is for |
//! | `history`, `diagram`, `explore` | their own | consistency checkers, space-time diagrams, a model checker | the simulator |
//!
//! A policy depends only on its family's trait and on plain values, never on the `World`. To add a
//! policy, write one file with an `ENTRY` and the trait's methods, then add its `mod` line and its
//! row in the family's table. The policy menus, `switchyard list`, the scenario parser, the schema
//! and the tests all read that table.

pub use switchyard_laboratory as lab;
pub use switchyard_playground::{
    admit, balance, batch, builtin, causality, check, class, clock, cluster, consensus, cost,
    detect, dist, event_queue, exercise, expect, export, failure, graph, guard, heal, hint,
    homework, ids, import, jobs, kube, ledger, link, markup, optimize, partition, place, policy,
    predicate, predict, progress, queue, race, retry, rng, scale, scenario, session, standby,
    stats, subject, swarm, trace, view, world,
};
pub use switchyard_solve as solve;

/// The older name of [`event_queue`].
pub use event_queue as pending;

/// Scripted policies. With the feature `script`, a program calls `install` once to run them.
pub mod script {
    pub use switchyard_playground::script::{
        Example, Fault, Halt, INDEX, KEY, Name, PrintedLine, Role, Script, ScriptError,
        ScriptFailure, ScriptIdentifier, Slider, compile_sliders, number, score_to_number, sliders,
    };
    #[cfg(feature = "script")]
    pub use switchyard_script::install;
}
