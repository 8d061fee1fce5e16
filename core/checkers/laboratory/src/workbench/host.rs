//! The event loop of a Maelstrom-style test of a user's nodes: initialisation, the operations of
//! the script, and the final reads.
//!
//! The loop polls the nodes for output until its next event is due, and has no other notion of a
//! clock.

use super::clients::{KeyGroup, Worker};
use super::faults::{HostedNode, NodeStatus};
use super::generator::{Call, KeySlots};
use super::journal::{Address, Journal};
use super::kafka_client::KafkaOffsets;
use super::nemesis::FaultEffect;
use super::network::LATENCY_MIN;
use super::services::Services;
use super::{Abort, Input, Nodes, Output, Run, RunNotification, Script, TestSettings};
use crate::event_queue::{DEFAULT_TIE_BREAK_RANK, EventQueue};
use crate::replicas::external::{ReportChecker, ReportCoverage};
use std::collections::BTreeMap;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::dist::Sampler;
use switchyard_base::rng::Rng;
use switchyard_history::workload::Workload;

/// The time between the last operation and the final reads.
const RECOVERY_TIME: Duration = Duration::from_secs(10);
/// The rank of faults and of deferred events, which precede other events at the same time.
pub(super) const FIRST_RANK: u8 = DEFAULT_TIE_BREAK_RANK - 1;
/// The rank of timeouts and phase changes, which follow other events at the same time.
pub(super) const LAST_RANK: u8 = DEFAULT_TIE_BREAK_RANK + 1;

#[derive(Clone)]
pub(super) enum Event {
    /// A message arrives: its `id`, and its line.
    Deliver(usize, Arc<str>),
    /// A second copy of a message arrives: its `id`, and its line.
    Duplicate(usize, Arc<str>),
    /// The wake-up timer that a node has requested fires.
    Alarm,
    /// This client's request with this `msg_id` times out.
    Timeout(usize, u64),
    /// The script's call at this index is due.
    Call(usize),
    /// The script's fault at this index begins.
    BeginFault(usize),
    EndFault(usize),
    TimeLimit,
    FinalReads,
    /// A worker continues with its queued operations.
    Proceed(usize),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Phase {
    Initialising,
    Operating,
    /// The time limit has come, and operations are still open.
    Draining,
    Recovering,
    /// The final reads are running, and began at this time.
    Final(Time),
    Over,
}

pub(super) struct Host<'a> {
    pub test: &'a TestSettings,
    pub script: &'a Script,
    pub nodes: &'a mut dyn Nodes,
    pub now: Time,
    /// The pending events. An event's participant is its node's index, or the node count if it
    /// belongs to no node.
    pub events: EventQueue<Event, ()>,
    pub phase: Phase,
    pub hosted_nodes: Vec<HostedNode>,
    /// The script indices of the faults that are in effect.
    pub active_faults: Vec<usize>,
    pub latency: Sampler,
    /// The time at which each link was last used, and the number of earlier uses at that same time.
    pub link_usage: BTreeMap<u64, (Time, u64)>,
    /// The key-value stores and the timestamp oracle that nodes can call.
    pub services: Services,
    /// The bytes of the messages that have not arrived yet.
    pub bytes_in_flight: usize,
    /// The client workers: first one per node to initialise it, then those that run the workload.
    pub workers: Vec<Worker>,
    /// The worker of each client that was ever opened.
    pub worker_of_client: Vec<usize>,
    /// The groups of client workers that share a key in the `lin-kv` workload.
    pub key_groups: Vec<KeyGroup>,
    pub kafka_offsets: KafkaOffsets,
    /// The keys in use, which replace the script's unresolved keys.
    keys: KeySlots,
    pub raft_states: ReportChecker,
    /// The record of the test so far.
    pub run: Run,
}

impl TestSettings {
    /// Runs `script` against nodes that have not been started. The test must have passed
    /// [`TestSettings::check`].
    pub fn run(&self, script: &Script, nodes: &mut dyn Nodes) -> Run {
        let mut host = Host::new(self, script, nodes);
        host.run.abort = host.run_event_loop().err();
        let ReportChecker { coverage, failure, .. } = host.raft_states;
        Run { ended_at: host.now, raft_coverage: coverage, raft_failure: failure, ..host.run }
    }
}

impl<'a> Host<'a> {
    fn new(test: &'a TestSettings, script: &'a Script, nodes: &'a mut dyn Nodes) -> Self {
        let count = test.nodes.len();
        let mut executed = script.clone();
        executed.calls = Vec::new();
        executed.has_unresolved_keys = false;

        Self {
            test,
            script,
            nodes,
            now: Time::ZERO,
            events: EventQueue::new(),
            phase: Phase::Initialising,
            hosted_nodes: vec![HostedNode::default(); count],
            active_faults: Vec::new(),
            latency: Sampler::new(&test.latency_distribution.with_mean(test.latency))
                .expect("the test was checked"),
            link_usage: BTreeMap::new(),
            services: Services::new(script.seed),
            bytes_in_flight: 0,
            workers: (0..count + test.concurrency)
                .map(|worker| Worker::new(worker, count))
                .collect(),
            worker_of_client: (0..count + test.concurrency).collect(),
            key_groups: KeyGroup::all(test),
            kafka_offsets: KafkaOffsets::default(),
            keys: KeySlots::new(test),
            raft_states: ReportChecker::new(&test.nodes),
            run: Run {
                test: test.clone(),
                script: executed,
                history: Vec::new(),
                abort: None,
                initialised_at: None,
                ended_at: Time::ZERO,
                machine_lag: None,
                raft_coverage: ReportCoverage::default(),
                raft_failure: None,
                planned_call_count: script.calls.len(),
                // Message patterns that suggest a bug in a node.
                symptoms: BTreeMap::new(),
                journal: Journal::default(),
                invocations: Vec::new(),
                fault_periods: Vec::new(),
            },
        }
    }

    fn run_event_loop(&mut self) -> Result<(), Abort> {
        (0..self.hosted_nodes.len()).try_for_each(|node| self.start_node(node))?;
        while self.phase != Phase::Over {
            let due = self
                .events
                .next_time()
                .expect("every phase has set its end, or waits for a timeout");
            if let Some((at, node, output)) = self.nodes.next_output(due)? {
                self.now = self.now.max(at);
                self.on_output(node, output)?;
            } else if let Some((at, participant, event)) = self.events.pop() {
                self.now = self.now.max(at);
                self.on_event(participant, event)?;
                self.advance_phase()?;
            }
        }
        Ok(())
    }

    fn on_output(&mut self, node: usize, output: Output) -> Result<(), Abort> {
        if matches!(output, Output::Alarm(_)) {
            self.raft_states.on_idle(node);
        }
        match output {
            Output::RaftState(json) => self.raft_states.on_report(self.now, node, &json),
            Output::Line(line) => {
                let first = self.run.journal.messages.len();
                self.on_line(node, &line)?;
                let sent = self.run.journal.messages.get(first);
                if sent.is_some_and(|sent| matches!(sent.to, Address::Node(_))) {
                    self.raft_states.on_send(node);
                }
            }
            Output::Alarm(None) => self.events.cancel_timer(node, ()),
            Output::Alarm(Some(at)) => {
                // An alarm that is due at once would keep time from passing.
                let delay = Duration(
                    at.0.saturating_sub(self.now.0).clamp(LATENCY_MIN.0, Duration::LONGEST.0),
                );
                self.events.set_timer(
                    self.now,
                    (node, ()),
                    [delay; 2],
                    Rng::from_key(0, [0; 2]),
                    |(), _| Event::Alarm,
                );
            }
        }
        Ok(())
    }

    pub fn on_event(&mut self, participant: usize, event: Event) -> Result<(), Abort> {
        if self.must_defer(participant, &event) {
            self.hosted_nodes[participant].deferred.push(event);
            return Ok(());
        }
        match event {
            Event::Deliver(id, line) => self.on_deliver(id, &line)?,
            Event::Duplicate(id, line) => self.on_duplicate(participant, id, &line)?,
            Event::Alarm if self.hosted_nodes[participant].status == NodeStatus::Down => {}
            Event::Alarm => self.nodes.send_input(self.now, participant, Input::Alarm)?,
            Event::Timeout(client, msg_id) => self.on_timeout(client, msg_id)?,
            Event::Call(index) => self.on_call(index),
            Event::BeginFault(fault) => self.begin_fault(fault)?,
            Event::EndFault(fault) => self.end_fault(fault)?,
            Event::TimeLimit => self.phase = Phase::Draining,
            Event::FinalReads => {
                self.phase = Phase::Final(self.now);
                self.start_final_reads();
            }
            Event::Proceed(worker) => self.run_queued_operations(worker),
        }
        Ok(())
    }

    fn on_call(&mut self, index: usize) {
        self.schedule_call(index + 1);
        let Call { at, worker, operation } = &self.script.calls[index];
        let first = self.hosted_nodes.len();
        let count = self.test.concurrency;
        let start =
            Rng::from_key(self.script.seed, [u64::MAX, index as u64]).below(count as u64) as usize;
        let free = || {
            (0..count)
                .map(|offset| (start + offset) % count)
                .find(|offset| self.workers[first + offset].is_free())
        };
        let Some(worker) = worker.or_else(free) else { return };
        let mut operation = operation.clone();
        if self.script.has_unresolved_keys {
            self.keys.resolve(&mut operation);
        }
        self.workers[first + worker].queue.push_back((Some(*at), operation));
        self.run_queued_operations(first + worker);
    }

    fn schedule_call(&mut self, index: usize) {
        if let Some(call) = self.script.calls.get(index) {
            self.schedule(self.absolute_time(call.at), DEFAULT_TIE_BREAK_RANK, Event::Call(index));
        }
    }

    fn advance_phase(&mut self) -> Result<(), Abort> {
        let are_free = || self.workers.iter().all(Worker::is_free);
        let has_final_reads = matches!(
            self.test.workload,
            Workload::Broadcast
                | Workload::GSet
                | Workload::GCounter
                | Workload::PnCounter
                | Workload::Kafka
        );
        match self.phase {
            Phase::Initialising
                if self.hosted_nodes.iter().all(|hosted| hosted.status == NodeStatus::Up) =>
            {
                self.start_operations();
                self.nodes.notify(RunNotification::Operating)?;
            }
            Phase::Draining if has_final_reads && are_free() => {
                self.phase = Phase::Recovering;
                for fault in self.active_faults.clone() {
                    self.schedule(self.now, FIRST_RANK, Event::EndFault(fault));
                }
                self.schedule(self.now + RECOVERY_TIME, LAST_RANK, Event::FinalReads);
            }
            Phase::Draining | Phase::Final(_) if are_free() => self.phase = Phase::Over,
            _ => {}
        }
        Ok(())
    }

    fn start_operations(&mut self) {
        self.phase = Phase::Operating;
        self.run.initialised_at = Some(self.now);
        for (index, fault) in self.script.faults.iter().enumerate() {
            self.schedule(self.absolute_time(fault.from), FIRST_RANK, Event::BeginFault(index));
            // The last network partition outlasts the open operations, as in Maelstrom: a node that
            // waits for its end is not available.
            if fault.until.0 < self.test.time_limit.0
                || !matches!(fault.effect, FaultEffect::Cut(_))
            {
                self.schedule(self.absolute_time(fault.until), FIRST_RANK, Event::EndFault(index));
            }
        }
        self.schedule_call(0);
        self.schedule(self.now + self.test.time_limit, LAST_RANK, Event::TimeLimit);
    }

    fn absolute_time(&self, at: Time) -> Time {
        self.run.initialised_at.unwrap_or_default() + Duration(at.0)
    }

    /// Schedules an event that belongs to no node.
    pub fn schedule(&mut self, at: Time, rank: u8, event: Event) {
        self.events.push(at, rank, self.hosted_nodes.len(), event);
    }

    /// Returns the current time in nanoseconds, the unit of the history.
    pub fn now_nanos(&self) -> u64 {
        self.now.0.saturating_mul(1_000)
    }
}
