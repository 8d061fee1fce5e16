//! Switchyard simulates a distributed scheduler: clients, a replicated control plane, a network and
//! workers. You describe a system, choose or write its policies, and measure what happens.
//!
//! The same scenario, seed and inputs give the same events, byte for byte, natively and in a
//! browser. The library uses no wall clock, file or browser API.
//!
//! # Run a scenario
//!
//! A [`RunConfig`](scenario::RunConfig) is a checked scenario, and a [`World`](world::World)
//! simulates it. The manual lists the fields of a scenario in `static/manual/fields.md`.
//!
//! ```
//! use switchyard::{clock::Time, scenario::RunConfig, world::World};
//!
//! let config = RunConfig::parse("
//! version: 1
//! nodes: [{count: 2}]
//! policies: {queue: sjf, balance: least_connections}
//! workload: [{arrivals: {poisson: {rate: 1.5}}, service: {exponential: {mean: 1s}}, limit: 100}]
//! ")?;
//! let mut world = World::from_config(&config)?;
//! world.run(Time::NEVER, &mut ());
//! assert_eq!(world.tally().completed, 100);
//! // `all` covers the tasks of every class.
//! println!("mean wait: {} s", world.metrics().all.wait.mean);
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! `Time::NEVER` means to the end, so give arrivals a `limit` or the scenario an `until`. The
//! second argument is a [`Sink`](trace::Sink), which receives every event: `()` ignores them,
//! [`Trace`](trace::Trace) stores them, and [`Fingerprint`](trace::Fingerprint) hashes them.
//!
//! | To | Use |
//! | --- | --- |
//! | describe a system | [`scenario`], [`builtin`], [`import`] |
//! | give times, IDs and distributions | [`clock`], [`ids`], [`dist`], [`rng`], [`graph`] |
//! | simulate | [`world`] |
//! | read the state and the metrics | [`view`], [`system`] |
//! | follow and explain events | [`trace`], [`causality`], [`spans`], [`failure`] |
//! | check a run | [`expect`], [`predicate`], [`check`], [`progress`] |
//! | write tables, traces and summaries | [`export`] |
//!
//! # Write a policy and race it
//!
//! Implement the trait of a policy family, describe the policy in a static
//! [`Entry`](policy::Entry), and pass that to [`Policy::custom`](policy::Policy::custom). The
//! result goes wherever a built-in policy does. A [`race`] runs the same tasks under each policy,
//! and reports each as a lane:
//!
//! ```
//! use switchyard::balance::{BalancePolicy, Balancer, Context, NodeState, Request};
//! use switchyard::scenario::{Policies, RunConfig};
//! use switchyard::{ids::NodeId, policy::Entry, race::Race};
//!
//! struct Fastest;
//!
//! impl Balancer for Fastest {
//!     fn pick(&mut self, _: &mut Context, _: &Request, nodes: &[NodeState]) -> Option<NodeId> {
//!         Some(nodes.iter().filter(|node| node.eligible).max_by_key(|node| node.speed)?.id)
//!     }
//!     fn boxed_clone(&self) -> Box<dyn Balancer> {
//!         Box::new(Self)
//!     }
//! }
//!
//! static FASTEST: Entry<dyn Balancer> = Entry::new("fastest", &[], |_| Box::new(Fastest));
//!
//! let config = RunConfig::parse("
//! version: 1
//! nodes: [{speed: 1}, {speed: 4}]
//! workload: [{tasks: [{work: 8s}, {work: 8s}]}]
//! ")?;
//! let default = config.scenario.policies.clone();
//! let fastest = Policies { balance: BalancePolicy::custom(&FASTEST), ..default.clone() };
//! let mut race = Race::from_policies(&config, &[("default", default), ("fastest", fastest)], 1)?;
//! while !race.advance(10_000)? {}
//! assert_eq!(race.table().lanes[0].mean("makespan"), Some(8.0));
//! assert_eq!(race.table().lanes[1].mean("makespan"), Some(4.0));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! | To decide | Implement |
//! | --- | --- |
//! | which task runs next | [`queue::QueueDiscipline`] |
//! | which node gets a task | [`balance::Balancer`], [`place::Placer`] |
//! | how long a task will take | [`predict::Predictor`] |
//! | whether a client sends an attempt | [`guard::Gate`] |
//! | whether a server accepts it | [`admit::Admitter`] |
//! | when a node counts as down | [`detect::Monitor`], [`detect::Membership`] |
//! | what to do about a failure | [`heal::Healer`] |
//!
//! Each trait has an example, and [`policy`] declares parameters. The policies in [`retry`] and
//! [`standby`] have no trait. A policy that must be stored in a file or a link can be a [`script`].
//!
//! # Rewind and intervene
//!
//! A [`Session`](session::Session) is a run that remembers its past. It seeks to any time, and
//! takes an [`Input`](scenario::Input) such as a crash or another policy. An input in the past
//! opens a branch. A [`link`] shares the session, with all its branches.
//!
//! ```
//! use switchyard::scenario::{Input, RunConfig};
//! use switchyard::{clock::Time, link::RunLink, session::Session};
//!
//! let config = RunConfig::parse("
//! version: 1
//! nodes: [{name: cpu}]
//! workload: [{tasks: [{work: 8s}]}]
//! ")?;
//! let mut session = Session::from_config(config)?;
//! session.seek(Time::NEVER);
//! assert_eq!(session.view().tally.completed, 1);
//!
//! // Go back, and let the only worker crash before the task is done.
//! session.seek("2s".parse()?);
//! session.apply_input(Input::Crash("cpu".into()))?;
//! session.seek("9s".parse()?);
//! assert_eq!(session.view().tally.completed, 0);
//! println!("play/#{}", RunLink::from_session(&session).encode());
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Replicate with Raft
//!
//! [`consensus`] has Raft, Paxos, Multi-Paxos, Zab, Viewstamped Replication and primary-backup as
//! state machines without I/O, which also run outside the simulator. Its description has a cluster
//! of three replicas. [`lab`] runs protocols step by step, and searches for counterexamples.
//!
//! # Other tasks
//!
//! | To | Use |
//! | --- | --- |
//! | ask about a Kubernetes cluster | [`cluster`], [`kube`] |
//! | find out why a system of services misses a goal | [`system`], [`diagnosis`] |
//! | solve textbook problems | [`solve`], [`optimize`] |
//! | grade an exercise | [`exercise`] |
//!
//! # Examples and features
//!
//! `core/examples` has complete programs: `custom_queue`, `observe_events`, `rewind` and
//! `raft_cluster`. Run one with `cargo run -p switchyard --example rewind`.
//!
//! No feature is on by default. `script` adds the interpreter of scripted policies, `schema` the
//! JSON Schema of scenarios, `history` the exercises about histories and stores, and
//! `consensus-serde` serde for the protocols' messages and storage.
//!
//! Depend on this crate alone: the names that the manual and the examples show keep working, and
//! the changelog lists changes to its other items. The crates `switchyard-NAME` promise nothing.

// Each module lists its items by name, so a `pub` item of an inner crate is internal until it is
// listed here.
pub mod admit;
pub mod balance;
pub mod builtin;
pub mod causality;
pub mod check;
pub mod clock;
pub mod cluster;
pub mod consensus;
pub mod detect;
pub mod diagnosis;
pub mod dist;
pub mod exercise;
pub mod expect;
pub mod export;
pub mod failure;
pub mod graph;
pub mod guard;
pub mod heal;
pub mod ids;
pub mod import;
pub mod kube;
pub mod lab;
pub mod link;
pub mod optimize;
pub mod place;
pub mod policy;
pub mod predicate;
pub mod predict;
pub mod progress;
pub mod queue;
pub mod race;
pub mod retry;
pub mod rng;
pub mod scenario;
pub mod script;
pub mod session;
pub mod solve;
pub mod spans;
pub mod standby;
pub mod system;
pub mod trace;
pub mod view;
pub mod world;
