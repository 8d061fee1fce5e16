//! The recorder: turns the events of a run into database rows.

use super::batch::{Batch, Cell, Table, row};
use super::outages::Outages;
use crate::export::lives::{Attempt, Life, Lives};
use crate::export::ndjson::Line;
use crate::export::{Report, metrics};
use std::collections::BTreeSet;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, NodeId, ReplicaId, Seq};
use switchyard_consensus::{Milestone, Role};
use switchyard_scenario::{Additions, Scenario, to_yaml};
use switchyard_trace::trace::{Candidate, Event, EventKind, Fingerprint, Incident, Sink, Site};
use switchyard_world::world::World;

/// What a run is made from.
pub struct Origin<'a> {
    /// The file, key or link, as it was given.
    pub source: &'a str,
    /// Paths with their values.
    pub overrides: &'a [(&'a str, &'a str)],
    /// With the overrides in it.
    pub scenario: &'a Scenario,
    /// True to keep the events of each task, request and message, too.
    pub all_events: bool,
}

/// How far a run is: the last columns of `runs`.
pub struct Reached {
    state: &'static str,
    now: Time,
    events: u64,
    fingerprint: String,
    claims_met: Option<bool>,
}

/// What came of a run.
pub struct End<'a> {
    /// Its report.
    pub report: &'a Report<'a>,
    /// The same as a page of figures.
    pub text: String,
    /// The same as a document.
    pub json: String,
    /// True when it was stopped before its end.
    pub is_early: bool,
}

/// The sink that makes the rows.
pub struct Recorder {
    /// The rows since it was last taken.
    pub batch: Batch,
    all_events: bool,
    lifecycles: Lives,
    outages: Outages,
    /// Those whose names are rows.
    classes: BTreeSet<ClassId>,
    nodes: BTreeSet<NodeId>,
    /// Changes of role that are not rows yet: the names of control nodes come from the world.
    roles: Vec<(Seq, Time, ReplicaId, &'static str, u64)>,
    replicas: Vec<String>,
}

impl Origin<'_> {
    /// The run's row of `runs`, and its scenario.
    pub fn batch(&self, reached: &Reached) -> Batch {
        self.batch_with(&Additions::default(), reached)
    }

    /// The same for a scenario with later keys.
    pub fn batch_with(&self, additions: &Additions, reached: &Reached) -> Batch {
        let Self { source, overrides, scenario, all_events } = *self;
        let [overrides, policies] = [serde_json::to_string(overrides), serde_json::to_string(&scenario.policies)]
            .map(|json| json.expect("both are plain data"));
        let seed = scenario.seed.to_string();
        let version = env!("CARGO_PKG_VERSION");
        let mut batch = Batch::default();
        batch.add(Table::Runs, &row![&scenario.title, source, &overrides, &policies, &seed, version, all_events]);
        batch.add(Table::Runs, &reached.cells());
        batch.add(Table::Documents, &row!["scenario", &to_yaml(&additions.merged_with(scenario))]);
        batch
    }
}

impl Reached {
    /// Before the first step.
    pub fn start() -> Self {
        let fingerprint = Fingerprint::default().to_string();
        Self { state: "unfinished", now: Time::ZERO, events: 0, fingerprint, claims_met: None }
    }

    /// On the way.
    pub fn of(world: &World, fingerprint: Fingerprint) -> Self {
        Self { now: world.now(), events: world.next_seq().0, fingerprint: fingerprint.to_string(), ..Self::start() }
    }

    /// `state`, `reached_us`, `events`, `fingerprint`, `claims_met`.
    pub fn cells(&self) -> [Cell<'_>; 5] {
        row![self.state, self.now, self.events, &self.fingerprint, self.claims_met]
    }
}

impl Recorder {
    /// For a run that has not begun.
    pub fn new(origin: &Origin) -> Self {
        Self {
            batch: Batch::default(),
            all_events: origin.all_events,
            lifecycles: Lives::default(),
            outages: if origin.scenario.is_replicated() { Outages::without_leader() } else { Outages::default() },
            classes: BTreeSet::new(),
            nodes: BTreeSet::new(),
            roles: Vec::new(),
            replicas: Vec::new(),
        }
    }

    /// Adds the last rows: the tasks that are open, the metrics, the reports and the claims.
    pub fn finish(&mut self, world: &World, fingerprint: Fingerprint, end: &End) -> Reached {
        self.gather(world);
        for life in self.lifecycles.take_open() {
            self.add_task(world, &life);
        }
        self.add_metrics(world);
        self.batch.add(Table::Documents, &row!["text", &end.text]);
        self.batch.add(Table::Documents, &row!["json", &end.json]);
        // Claims are about the end of a run.
        if end.is_early {
            return Reached { state: "stopped", ..Reached::of(world, fingerprint) };
        }
        for claim in &end.report.claims {
            let cells = row![&claim.name, claim.bounds.min, claim.bounds.max, claim.value, claim.is_met()];
            self.batch.add(Table::Claims, &cells);
        }
        Reached { state: "finished", claims_met: Some(end.report.is_met()), ..Reached::of(world, fingerprint) }
    }

    /// Makes rows of what needs the world's names. To be called between steps, at least once in a thousand.
    pub fn gather(&mut self, world: &World) {
        let mut lives = std::mem::take(&mut self.lifecycles);
        lives.take_ended(world).for_each(|life| self.add_task(world, &life));
        self.lifecycles = lives;
        for (seq, at, replica, role, term) in std::mem::take(&mut self.roles) {
            let node = self.replica_name(world, replica);
            self.batch.add(Table::RoleChanges, &row![seq.0, at, &node, role, term]);
        }
        for outage in std::mem::take(&mut self.outages.unwritten_changes) {
            let (kind, node) = match outage.site {
                Some(Site::Worker(node)) => ("worker", Some(world.node_name(node))),
                Some(Site::Control(replica)) => ("control", Some(self.replica_name(world, replica))),
                _ => ("leader", None),
            };
            self.batch
                .add(Table::Outages, &row![outage.number, kind, node.as_ref(), outage.cause, outage.from, outage.to]);
        }
    }

    fn replica_name(&mut self, world: &World, replica: ReplicaId) -> String {
        if replica.index() >= self.replicas.len() {
            self.replicas = world.view().control.into_iter().map(|node| node.name).collect();
        }
        self.replicas.get(replica.index()).cloned().unwrap_or_else(|| replica.to_string())
    }

    fn add_task(&mut self, world: &World, life: &Life) {
        let Life { task, class, priority, arrival, work, first_run, ran, end, outcome, late, .. } = *life;
        if self.classes.insert(class) {
            self.batch.add(Table::Names, &row!["class", class.0, &world.class_name(class)]);
        }
        for node in life.earlier.iter().chain(&life.last).map(|attempt| attempt.node) {
            if self.nodes.insert(node) {
                self.batch.add(Table::Names, &row!["node", node.0, &world.node_name(node)]);
            }
        }
        let cells = row![task.0, &life.name, class.0, priority, arrival, work, first_run, ran, end, outcome, late];
        self.batch.add(Table::Tasks, &cells);
        self.batch.add(Table::Tasks, &life.last.as_ref().map_or([Cell::Null; 9], attempt));
        for (place, earlier) in (0_u32..).zip(&life.earlier) {
            self.batch.add(Table::EarlierAttempts, &row![task.0, place]);
            self.batch.add(Table::EarlierAttempts, &attempt(earlier));
        }
    }

    /// Adds the rows of [`metrics::write`], with its rounding. At most once for a batch.
    pub fn add_metrics(&mut self, world: &World) {
        let mut table = Vec::new();
        metrics::write(&world.metrics().series, world.now(), &mut table).expect("memory takes every write");
        for line in String::from_utf8_lossy(&table).lines().skip(1) {
            let [from, to, figure, value] = line.split(',').collect::<Vec<_>>()[..] else { continue };
            let [from, to, value] = [from, to, value].map(|text| text.parse::<f64>().expect("a float reads back"));
            let [from, to] = [from, to].map(|seconds| (seconds * 1e6).round() as u64);
            self.batch.add(Table::Metrics, &row![figure, from, to, value]);
        }
    }
}

impl Sink for Recorder {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        self.lifecycles.follow(&event, candidates);
        if !self.all_events && is_routine(&event.kind) {
            return;
        }
        self.outages.on_event(&event);
        if let (Some(Milestone::Became(role, term)), Site::Control(replica)) = (event.kind.milestone(), event.site) {
            let role = match role {
                Role::Follower => "follower",
                Role::PreCandidate => "pre_candidate",
                Role::Candidate => "candidate",
                Role::Leader => "leader",
            };
            self.roles.push((event.seq, event.at, replica, role, term.0));
        }
        let json = Line { event: &event, candidates }.json();
        self.batch.add(Table::Events, &row![event.seq.0, event.at, event.kind.task().map(|task| task.0), &json]);
    }
}

/// True for what happens with every task, request or message. No outage and no change of role is among it.
fn is_routine(kind: &EventKind) -> bool {
    match kind {
        EventKind::TaskArrived { .. }
        | EventKind::TaskSubmitted { .. }
        | EventKind::TaskAssigned { .. }
        | EventKind::TaskHeldBack { .. }
        | EventKind::TaskReleased { .. }
        | EventKind::TaskQueued { .. }
        | EventKind::TaskStarted { .. }
        | EventKind::TaskPreempted { .. }
        | EventKind::TaskBlocked { .. }
        | EventKind::TaskUnblocked { .. }
        | EventKind::TaskRequeued { .. }
        | EventKind::TaskFinished { .. }
        | EventKind::TaskCompleted { .. }
        | EventKind::MessageSent { .. }
        | EventKind::MessageDelivered { .. }
        | EventKind::MessageDropped { .. } => true,
        EventKind::Consensus { .. } | EventKind::Protocol { .. } => {
            matches!(kind.milestone(), Some(Milestone::Committed | Milestone::Other))
        }
        _ => matches!(kind.incident(), Some(Incident::RequestStarted { .. } | Incident::RequestAnswered { .. })),
    }
}

fn attempt(it: &Attempt) -> [Cell<'static>; 9] {
    let (requeued, reason) = it.requeued.unzip();
    row![it.number, it.node.0, it.assigned, it.rule(), it.why.among, it.score, it.started, requeued, reason]
}
