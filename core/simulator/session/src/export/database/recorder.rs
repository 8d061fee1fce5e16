//! The recorder: turns the events of a run into database rows.

use super::batch::{Batch, Cell, Table, row};
use super::outages::Outages;
use crate::export::lives::{Attempt, LifecycleTracker, TaskLifecycle};
use crate::export::ndjson::Line;
use crate::export::{Report, layers, metrics};
use std::collections::BTreeSet;
use switchyard_base::clock::Time;
use switchyard_base::ids::{ClassId, NodeId, ReplicaId, Seq};
use switchyard_consensus::{DecisionKind, Role};
use switchyard_scenario::Scenario;
use switchyard_scenario::model::Model;
use switchyard_trace::trace::{
    DecisionCandidate, Event, EventKind, Fingerprint, ResilienceEvent, Sink, Site,
};
use switchyard_world::world::World;

/// The inputs and options of a recorded run.
pub struct RunInputs<'a> {
    /// The scenario's file name, built-in key or link, as the user gave it.
    pub source: &'a str,
    /// The overridden scenario paths and their values.
    pub overrides: &'a [(&'a str, &'a str)],
    /// The scenario with the overrides applied.
    pub scenario: &'a Scenario,
    /// Whether to also record the routine events of each task, request and message.
    pub all_events: bool,
}

/// The progress of a run, stored in the last columns of the `runs` table.
pub struct RunStatus {
    /// `unfinished`, `stopped` or `finished`.
    state: &'static str,
    now: Time,
    /// The number of events so far.
    events: u64,
    /// The hash of the events so far.
    fingerprint: String,
    /// Whether the scenario's expectations (claims) were met, or `None` if the run has not
    /// finished.
    claims_met: Option<bool>,
}

/// The final results of a run.
pub struct RunResults<'a> {
    /// The run's report.
    pub report: &'a Report<'a>,
    /// The report as a text summary.
    pub text: String,
    /// The report as a JSON document.
    pub json: String,
    /// Whether the run was stopped before its end.
    pub is_early: bool,
}

/// An event sink that produces database rows.
pub struct Recorder {
    /// The rows produced since the caller last took the batch.
    pub batch: Batch,
    all_events: bool,
    lifecycles: LifecycleTracker,
    outages: Outages,
    /// The task classes whose names have been written.
    classes: BTreeSet<ClassId>,
    /// The nodes whose names have been written.
    nodes: BTreeSet<NodeId>,
    /// Role changes (event number, time, replica, new role and term) that are not yet written,
    /// because the names of control nodes must be looked up in the `World`.
    pending_role_changes: Vec<(Seq, Time, ReplicaId, &'static str, u64)>,
    replica_names: Vec<String>,
}

impl RunInputs<'_> {
    /// Returns a batch with the run's row in `runs` and its scenario document.
    pub fn batch(&self, progress: &RunStatus) -> Batch {
        let Self { source, overrides, scenario, all_events } = *self;
        let policies = Model::new(scenario).policy_record();
        let [overrides, policies] =
            [serde_json::to_string(overrides), serde_json::to_string(&policies)]
                .map(|json| json.expect("overrides and policies serialise to JSON"));
        let seed = scenario.seed.to_string();
        let version = env!("CARGO_PKG_VERSION");
        let mut batch = Batch::default();
        batch.add(
            Table::Runs,
            &row![&scenario.title, source, &overrides, &policies, &seed, version, all_events],
        );
        batch.add(Table::Runs, &progress.cells());
        batch.add(Table::Documents, &row!["scenario", &scenario.to_yaml()]);
        batch
    }
}

impl RunStatus {
    /// Returns the progress before the first step.
    pub fn start() -> Self {
        let fingerprint = Fingerprint::default().to_string();
        Self { state: "unfinished", now: Time::ZERO, events: 0, fingerprint, claims_met: None }
    }

    /// Returns the progress of the unfinished run in `world`.
    pub fn from_world(world: &World, fingerprint: Fingerprint) -> Self {
        Self {
            now: world.now(),
            events: world.next_seq().0,
            fingerprint: fingerprint.to_string(),
            ..Self::start()
        }
    }

    /// Returns the cells for the columns `state`, `reached_us`, `events`, `fingerprint` and
    /// `claims_met`.
    pub fn cells(&self) -> [Cell<'_>; 5] {
        row![self.state, self.now, self.events, &self.fingerprint, self.claims_met]
    }
}

impl Recorder {
    /// Creates a recorder for a run that has not started.
    pub fn new(inputs: &RunInputs) -> Self {
        Self {
            batch: Batch::default(),
            all_events: inputs.all_events,
            lifecycles: LifecycleTracker::default(),
            outages: if inputs.scenario.is_replicated() {
                Outages::without_leader()
            } else {
                Outages::default()
            },
            classes: BTreeSet::new(),
            nodes: BTreeSet::new(),
            pending_role_changes: Vec::new(),
            replica_names: Vec::new(),
        }
    }

    /// Adds the final rows: unfinished tasks, metrics, reports and evaluated expectations.
    pub fn finish(
        &mut self,
        world: &World,
        fingerprint: Fingerprint,
        results: &RunResults,
    ) -> RunStatus {
        self.add_pending_rows(world);
        for lifecycle in self.lifecycles.take_open() {
            self.add_task(world, &lifecycle);
        }

        self.add_metrics(world);
        for (name, value) in layers::named_values(&world.layers()) {
            self.batch.add(Table::Metrics, &row![&name, Time::ZERO, world.now(), value]);
        }
        self.batch.add(Table::Documents, &row!["text", &results.text]);
        self.batch.add(Table::Documents, &row!["json", &results.json]);

        // Expectations apply only to the end of a run.
        if results.is_early {
            return RunStatus { state: "stopped", ..RunStatus::from_world(world, fingerprint) };
        }
        // The report's `claims` are the scenario's expectations and their results.
        for claim in &results.report.claims {
            let cells =
                row![&claim.name, claim.bounds.min, claim.bounds.max, claim.value, claim.is_met()];
            self.batch.add(Table::Claims, &cells);
        }
        RunStatus {
            state: "finished",
            claims_met: Some(results.report.meets_expectations()),
            ..RunStatus::from_world(world, fingerprint)
        }
    }

    /// Adds the pending rows that need names from `world`. Call this between steps, at least once
    /// every thousand steps.
    pub fn add_pending_rows(&mut self, world: &World) {
        let mut lifecycles = std::mem::take(&mut self.lifecycles);
        for lifecycle in lifecycles.take_ended(world) {
            self.add_task(world, &lifecycle);
        }
        self.lifecycles = lifecycles;

        for (seq, at, replica, role, term) in std::mem::take(&mut self.pending_role_changes) {
            let node = self.replica_name(world, replica);
            self.batch.add(Table::RoleChanges, &row![seq.0, at, &node, role, term]);
        }

        for outage in std::mem::take(&mut self.outages.unwritten_changes) {
            let (kind, node) = match outage.site {
                Some(Site::Worker(node)) => ("worker", Some(world.node_name(node))),
                Some(Site::Control(replica)) => {
                    ("control", Some(self.replica_name(world, replica)))
                }
                _ => ("leader", None),
            };
            self.batch.add(
                Table::Outages,
                &row![outage.number, kind, node.as_ref(), outage.cause, outage.from, outage.to],
            );
        }
    }

    fn replica_name(&mut self, world: &World, replica: ReplicaId) -> String {
        if replica.index() >= self.replica_names.len() {
            self.replica_names = world.view().control.into_iter().map(|node| node.name).collect();
        }
        self.replica_names.get(replica.index()).cloned().unwrap_or_else(|| replica.to_string())
    }

    fn add_task(&mut self, world: &World, lifecycle: &TaskLifecycle) {
        let TaskLifecycle {
            task,
            class,
            priority,
            arrival,
            work,
            first_run,
            ran: time_run,
            end,
            outcome,
            late: missed_deadline,
            ..
        } = *lifecycle;

        if self.classes.insert(class) {
            self.batch.add(Table::Names, &row!["class", class.0, &world.class_name(class)]);
        }
        for node in lifecycle.earlier.iter().chain(&lifecycle.last).map(|attempt| attempt.node) {
            if self.nodes.insert(node) {
                self.batch.add(Table::Names, &row!["node", node.0, &world.node_name(node)]);
            }
        }

        let cells = row![
            task.0,
            &lifecycle.name,
            class.0,
            priority,
            arrival,
            work,
            first_run,
            time_run,
            end,
            outcome,
            missed_deadline
        ];
        self.batch.add(Table::Tasks, &cells);
        self.batch
            .add(Table::Tasks, &lifecycle.last.as_ref().map_or([Cell::Null; 9], attempt_cells));

        for (index, earlier) in (0_u32..).zip(&lifecycle.earlier) {
            self.batch.add(Table::EarlierAttempts, &row![task.0, index]);
            self.batch.add(Table::EarlierAttempts, &attempt_cells(earlier));
        }
    }

    /// Adds the rows of [`metrics::write`], with the same rounding. Call this at most once per
    /// batch.
    pub fn add_metrics(&mut self, world: &World) {
        let mut table = Vec::new();
        metrics::write(&world.metrics().series, &[], world.now(), &mut table)
            .expect("writing to memory cannot fail");
        for line in String::from_utf8_lossy(&table).lines().skip(1) {
            let [from, to, metric, value] = line.split(',').collect::<Vec<_>>()[..] else {
                continue;
            };
            let [from, to, value] =
                [from, to, value].map(|text| text.parse::<f64>().expect("a float reads back"));
            let [from, to] = [from, to].map(|seconds| (seconds * 1e6).round() as u64);
            self.batch.add(Table::Metrics, &row![metric, from, to, value]);
        }
    }
}

impl Sink for Recorder {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.lifecycles.on_event(&event, candidates);
        if !self.all_events && is_routine(&event.kind) {
            return;
        }
        self.outages.on_event(&event);
        // An event's milestone is its meaning in terms common to all consensus protocols.
        if let (Some(DecisionKind::Became(role, term)), Site::Control(replica)) =
            (event.kind.milestone(), event.site)
        {
            let role = match role {
                Role::Follower => "follower",
                Role::PreCandidate => "pre_candidate",
                Role::Candidate => "candidate",
                Role::Leader => "leader",
            };
            self.pending_role_changes.push((event.seq, event.at, replica, role, term.0));
        }
        let json = Line { event: &event, candidates }.json();
        self.batch.add(
            Table::Events,
            &row![event.seq.0, event.at, event.kind.task().map(|task| task.0), &json],
        );
    }
}

/// Returns whether `kind` occurs for every task, request or message. Outages and role changes are
/// never routine.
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
            matches!(kind.milestone(), Some(DecisionKind::Committed | DecisionKind::Other))
        }
        _ => matches!(
            kind.resilience_event(),
            Some(ResilienceEvent::RequestStarted { .. } | ResilienceEvent::RequestAnswered { .. })
        ),
    }
}

fn attempt_cells(attempt: &Attempt) -> [Cell<'static>; 9] {
    let candidate_count = attempt.reason.among;
    let (requeued, reason) = attempt.requeued.unzip();
    row![
        attempt.number,
        attempt.node.0,
        attempt.assigned,
        attempt.rule_key(),
        candidate_count,
        attempt.score,
        attempt.started,
        requeued,
        reason
    ]
}
