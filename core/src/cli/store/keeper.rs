//! Keeps a run while it goes: events become rows on the run's thread, and another thread writes them.

use super::outages::Outages;
use super::rows::{Batch, Cell, Reached, Table, row};
use crate::cli::lives::{Attempt, Life, Lives};
use crate::cli::wall::Stopwatch;
use anyhow::{Context as _, Result, anyhow};
use rusqlite::params;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, SyncSender};
use std::thread::{self, JoinHandle};
use std::time::Duration;
use switchyard::clock::Time;
use switchyard::consensus::{Milestone, Role};
use switchyard::export::ndjson::Line;
use switchyard::export::{Report, metrics};
use switchyard::ids::{ClassId, NodeId, ReplicaId, Seq};
use switchyard::scenario::Scenario;
use switchyard::trace::{Candidate, Event, EventKind, Fingerprint, Incident, Sink, Site};
use switchyard::world::World;

/// A batch leaves when it has so many cells, or is so old.
const CELLS: usize = 100_000;
const AGE: Duration = Duration::from_millis(500);
/// Batches that may wait for the writer. Beyond that the run waits.
const BACKLOG: usize = 4;

/// What a run is made from.
pub struct Origin<'a> {
    pub source: &'a str,
    pub overrides: &'a [(&'a str, &'a str)],
    pub scenario: &'a Scenario,
    pub all_events: bool,
}

pub struct Keeper {
    file: PathBuf,
    run: i64,
    all_events: bool,
    lives: Lives,
    outages: Outages,
    /// Those whose names are written.
    classes: BTreeSet<ClassId>,
    nodes: BTreeSet<NodeId>,
    /// Changes of role that are not rows yet: the names of control nodes come from the world.
    roles: Vec<(Seq, Time, ReplicaId, &'static str, u64)>,
    replicas: Vec<String>,
    batch: Batch,
    since_metrics: Stopwatch,
    /// `None` once the writer has ended.
    writer: Option<Writer>,
}

struct Writer {
    batches: SyncSender<(Batch, Reached)>,
    thread: JoinHandle<rusqlite::Result<()>>,
}

impl Keeper {
    /// Adds a run to the database, as unfinished.
    pub fn begin(file: &Path, origin: &Origin) -> Result<Self> {
        let mut db = super::create(file)?;
        let run = origin.insert(&mut db).with_context(|| file.display().to_string())?;
        let (batches, waiting) = mpsc::sync_channel::<(Batch, Reached)>(BACKLOG);
        let write = move || waiting.iter().try_for_each(|(batch, reached)| batch.write(&mut db, run, &reached));
        Ok(Self {
            file: file.to_owned(),
            run,
            all_events: origin.all_events,
            lives: Lives::default(),
            outages: if origin.scenario.is_replicated() { Outages::without_leader() } else { Outages::default() },
            classes: BTreeSet::new(),
            nodes: BTreeSet::new(),
            roles: Vec::new(),
            replicas: Vec::new(),
            batch: Batch::default(),
            since_metrics: Stopwatch::start(),
            writer: Some(Writer { batches, thread: thread::Builder::new().spawn(write)? }),
        })
    }

    /// To be called between steps, at least once in a thousand.
    pub fn pause(&mut self, world: &World, fingerprint: Fingerprint) -> Result<()> {
        self.gather(world);
        let is_old = self.since_metrics.elapsed() >= AGE;
        if is_old {
            self.add_metrics(world)?;
        }
        if is_old || self.batch.cells() >= CELLS {
            self.send(reached(world, fingerprint))?;
        }
        Ok(())
    }

    /// Writes the end of the run and waits for the writer; the run's number.
    pub fn finish(mut self, world: &World, fingerprint: Fingerprint, end: End) -> Result<i64> {
        self.gather(world);
        for life in self.lives.take_open() {
            self.add_task(world, life);
        }
        self.add_metrics(world)?;
        self.batch.add(Table::Documents, row!["text", end.text]);
        self.batch.add(Table::Documents, row!["json", end.json]);
        // Claims are about the end of a run.
        for claim in end.report.claims.iter().filter(|_| !end.is_early) {
            let cells = row![claim.name.clone(), claim.bounds.min, claim.bounds.max, claim.value, claim.is_met()];
            self.batch.add(Table::Claims, cells);
        }
        let (state, claims_met) =
            if end.is_early { ("stopped", None) } else { ("finished", Some(end.report.is_met())) };
        self.send(Reached { state, claims_met, ..reached(world, fingerprint) })?;
        self.join()?;
        Ok(self.run)
    }

    fn gather(&mut self, world: &World) {
        let mut lives = std::mem::take(&mut self.lives);
        lives.take_ended(world).for_each(|life| self.add_task(world, life));
        self.lives = lives;
        for (seq, at, replica, role, term) in std::mem::take(&mut self.roles) {
            let node = self.replica_name(world, replica);
            self.batch.add(Table::RoleChanges, row![seq.0, at, node, role, term]);
        }
        for outage in std::mem::take(&mut self.outages.changed) {
            let (kind, node) = match outage.site {
                Some(Site::Worker(node)) => ("worker", Some(world.node_name(node))),
                Some(Site::Control(replica)) => ("control", Some(self.replica_name(world, replica))),
                _ => ("leader", None),
            };
            self.batch.add(Table::Outages, row![outage.number, kind, node, outage.cause, outage.from, outage.to]);
        }
    }

    fn replica_name(&mut self, world: &World, replica: ReplicaId) -> String {
        if replica.index() >= self.replicas.len() {
            self.replicas = world.view().control.into_iter().map(|node| node.name).collect();
        }
        self.replicas.get(replica.index()).cloned().unwrap_or_else(|| replica.to_string())
    }

    fn add_task(&mut self, world: &World, life: Life) {
        let Life { task, class, priority, arrival, work, first_run, ran, end, outcome, late, .. } = life;
        if self.classes.insert(class) {
            self.batch.add(Table::Names, row!["class", class.0, world.class_name(class)]);
        }
        for node in life.earlier.iter().chain(&life.last).map(|attempt| attempt.node) {
            if self.nodes.insert(node) {
                self.batch.add(Table::Names, row!["node", node.0, world.node_name(node)]);
            }
        }
        let cells = row![task.0, life.name, class.0, priority, arrival, work, first_run, ran, end, outcome, late];
        self.batch.add(Table::Tasks, cells);
        self.batch.add(Table::Tasks, life.last.as_ref().map_or([const { Cell::Null }; 9], attempt));
        for (place, earlier) in (0_u32..).zip(&life.earlier) {
            self.batch.add(Table::EarlierAttempts, row![task.0, place]);
            self.batch.add(Table::EarlierAttempts, attempt(earlier));
        }
    }

    /// The rows of `--format metrics`.
    fn add_metrics(&mut self, world: &World) -> Result<()> {
        let mut table = Vec::new();
        metrics::write(&world.metrics().series, world.now(), &mut table)?;
        for record in csv::Reader::from_reader(&table[..]).deserialize() {
            let (from, to, figure, value): (f64, f64, String, f64) = record?;
            let [from, to] = [from, to].map(|seconds| (seconds * 1e6).round() as u64);
            self.batch.add(Table::Metrics, row![figure, from, to, value]);
        }
        self.since_metrics = Stopwatch::start();
        Ok(())
    }

    fn send(&mut self, reached: Reached) -> Result<()> {
        let batch = std::mem::take(&mut self.batch);
        match self.writer.as_ref().is_some_and(|writer| writer.batches.send((batch, reached)).is_ok()) {
            true => Ok(()),
            // The writer ends early only with an error.
            false => self.join(),
        }
    }

    fn join(&mut self) -> Result<()> {
        let Some(Writer { batches, thread }) = self.writer.take() else { return Ok(()) };
        drop(batches);
        let written = thread.join().map_err(|_| anyhow!("the thread that writes the database failed"))?;
        written.with_context(|| format!("{} cannot be written", self.file.display()))
    }
}

/// What came of a run.
pub struct End<'a> {
    pub report: &'a Report<'a>,
    pub text: String,
    pub json: String,
    /// True when `--stop-when` ended it.
    pub is_early: bool,
}

impl Origin<'_> {
    fn insert(&self, db: &mut rusqlite::Connection) -> Result<i64> {
        let Self { source, overrides, scenario, all_events } = self;
        let (overrides, policies) = (serde_json::to_string(overrides)?, serde_json::to_string(&scenario.policies)?);
        let (seed, version, yaml) = (scenario.seed.to_string(), env!("CARGO_PKG_VERSION"), scenario.to_yaml());
        let change = db.transaction_with_behavior(rusqlite::TransactionBehavior::Immediate)?;
        change.execute(
            "INSERT INTO runs VALUES (NULL, ?, ?, ?, ?, ?, ?, ?, 'unfinished', 0, 0, ?, NULL)",
            params![
                scenario.title,
                source,
                overrides,
                policies,
                seed,
                version,
                all_events,
                Fingerprint::default().to_string()
            ],
        )?;
        let run = change.last_insert_rowid();
        change.execute("INSERT INTO documents VALUES (?, 'scenario', ?)", params![run, yaml])?;
        change.commit()?;
        Ok(run)
    }
}

impl Sink for Keeper {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        self.lives.follow(&event, candidates);
        self.outages.follow(&event);
        if let (Some(Milestone::Became(role, term)), Site::Control(replica)) = (event.kind.milestone(), event.site) {
            let role = match role {
                Role::Follower => "follower",
                Role::PreCandidate => "pre_candidate",
                Role::Candidate => "candidate",
                Role::Leader => "leader",
            };
            self.roles.push((event.seq, event.at, replica, role, term.0));
        }
        if self.all_events || !is_routine(&event.kind) {
            let json = serde_json::to_string(&Line { event: &event, candidates }).expect("an event is plain data");
            self.batch.add(Table::Events, row![event.seq.0, event.at, event.kind.task().map(|task| task.0), json]);
        }
    }
}

/// True for what happens with every task, request or message.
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

fn attempt(it: &Attempt) -> [Cell; 9] {
    let (requeued, reason) = it.requeued.unzip();
    row![it.number, it.node.0, it.assigned, it.rule(), it.why.among, it.score, it.started, requeued, reason]
}

fn reached(world: &World, fingerprint: Fingerprint) -> Reached {
    let (now, events, fingerprint) = (world.now(), world.next_seq().0, fingerprint.to_string());
    Reached { state: "unfinished", now, events, fingerprint, claims_met: None }
}
