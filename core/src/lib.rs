//! Switchyard simulates a distributed scheduler: clients, a control plane with its ledger, a network and workers.
//!
//! The same scenario, seed and inputs give the same trace, byte for byte, natively and in a browser. Nothing in this
//! library knows a browser, a clock, a thread or a file.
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
//! In the order of import: a module uses those above it, never those below.
//!
//! | module | what it is |
//! | --- | --- |
//! | [`clock`], [`ids`], [`rng`] | time, names by number, chance by named streams |
//! | [`graph`] | which tasks wait for which |
//! | [`policy`] | what tables of policies have in common: entries, parameters, a chosen policy |
//! | [`consensus`] | replicas that agree on one log, without clock, network, chance or disk |
//! | [`optimize`] | what is best over plain integers, and what rules of thumb reach: packing, assignment, shop schedules |
//! | [`failure`] | why a request failed |
//! | [`retry`], [`guard`], [`admit`] | families against overload: when a client tries again, what holds it back, what a server refuses |
//! | [`detect`], [`heal`], [`standby`] | families against failures: detectors, remedies, spares |
//! | [`trace`] | the vocabulary of events with their reasons, sinks, the fingerprint |
//! | [`kube`] | the kube-scheduler's rules, and the horizontal autoscaler's |
//! | [`queue`], [`balance`], [`place`], [`predict`] | families of scheduling: a trait, a table, and a leaf file for each policy |
//! | [`scale`], [`partition`], [`batch`] | rules for autoscalers, for shards on nodes, and for gangs, queues of teams and speculative copies |
//! | [`predicate`] | sentences about one moment that are true or false, for breakpoints and claims |
//! | [`scenario`] | everything that decides a run, read from YAML with errors that have a place |
//! | [`import`], [`builtin`] | scenarios from other files, those that come with the program |
//! | [`dist`], [`swarm`] | draws of service times and arrivals, and of faults |
//! | [`view`], [`expect`] | one moment as plain data for readers; claims about it |
//! | [`progress`], [`check`] | what a run has left undone, and why; promises that are looked at after every step |
//! | [`pending`], [`ledger`], [`stats`] | what is due; what was decided; what was measured |
//! | [`world`] | one clock, one network, clients, control plane, workers |
//! | [`session`] | a world that goes forward and back, takes input, and branches |
//! | [`link`] | shared runs, as text |
//! | [`cluster`] | a Kubernetes cluster as `kubectl` printed it: why a pod is pending, what if, how much more fits |
//! | [`causality`] | what led to what: light cones, and why something happened, back to an input |
//! | [`race`] | the same tasks under several policies, side by side, and at rising load |
//! | [`cost`] | the same system with more or fewer workers, and what it costs in messages |
//! | [`exercise`] | what a learner has to bring about, and codes that prove it |
//! | [`export`] | traces, tasks, bars and races as text; a run as the rows of a database |
//! | [`jobs`] | a table of jobs on one processor under the textbooks' disciplines |
//! | [`solve`] | textbook exercises: cases in, answers out |
//! | [`lab`] | stores with their histories, protocols step by step, and the searches for a run that breaks a promise |
//!
//! A leaf sees its family's trait and plain values, nothing of the world. To add a policy, write one file with an
//! `ENTRY` and the trait's methods, and add its `mod` line and its place in the family's table; choosers, `switchyard
//! list`, scenario reading, the schema and the tests take it from there.

pub use switchyard_laboratory::lab;
pub use switchyard_playground::{
    admit, balance, batch, builtin, causality, check, clock, cluster, consensus, cost, detect, dist, exercise, expect,
    export, failure, graph, guard, heal, hint, ids, import, jobs, kube, ledger, link, optimize, partition, pending,
    place, policy, predicate, predict, progress, queue, race, retry, rng, scale, scenario, session, standby, stats,
    swarm, trace, view, world,
};
pub use switchyard_solve::solve;
