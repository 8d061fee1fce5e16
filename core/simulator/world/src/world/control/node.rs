//! A control node: a copy of the ledger (the scheduler's replicated state machine), a dispatcher
//! that assigns tasks while the node leads, and, with a replicated control plane, the replica of
//! the protocol with its disk, its timers and its health.
//!
//! A disk makes writes durable after a while. Until then the effects that follow a write are held
//! back, in order, and a crash forgets them together with the write. Only the messages that the
//! protocol releases early do not wait.

use crate::ledger::{Command, Ledger};
use crate::world::control::disk::Disk;
use crate::world::control::host::{Effect, Process};
use crate::world::control::inbox::DeferredInput;
use crate::world::control::lapsed_primary::LapsedPrimary;
use crate::world::control::repair::RepairState;
use crate::world::scheduler::dispatcher::Dispatcher;
use std::collections::VecDeque;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::event_queue::TimerId;
use switchyard_base::ids::{RegionId, Seq};
use switchyard_base::order::AscendingMap;
use switchyard_base::rng::Rng;
use switchyard_consensus::{
    AnyTimer, Index, Outbox, Protocol as _, Request, RequestId, Role, Status, Term,
};
use switchyard_trace::trace::DecisionCandidate;

#[derive(Clone)]
pub(in crate::world) struct ControlNode {
    pub ledger: Ledger,
    /// The task dispatcher. Its state is meaningful only while `serving` is set.
    pub dispatcher: Dispatcher,
    /// Whether the node is the leader and its ledger is up to date, so that its dispatcher makes
    /// decisions. Always `true` with the control plane `none`.
    pub serving: bool,
    /// The consensus replica; `None` with the control plane `none`.
    pub replica: Option<Box<Replica>>,
}

/// The state that a control node has only in a replicated control plane.
#[derive(Clone)]
pub(in crate::world) struct Replica {
    pub name: Arc<str>,
    pub region: RegionId,
    /// The running protocol instance; `None` while the node is down.
    pub process: Option<Process>,
    pub disk: Disk,
    /// Whether the node has failed a checksum and has not started since.
    pub halted: bool,
    /// The repair of corrupted log entries, while one is in progress.
    pub repairing: Option<RepairState>,
    /// The effects that wait for the disk, oldest first.
    pub held_effects: VecDeque<HeldEffects>,
    pub paused: bool,
    /// The processing time for each message and timer; 0 unless the node is slow.
    pub delay: Duration,
    /// The inputs that the node has not handled yet, oldest first.
    pub inbox: VecDeque<DeferredInput>,
    /// The timer that ends a slow node's processing of its current input.
    pub busy_timer: TimerId,
    /// The slots of the pending timers. A slot is reused after its timer has fired.
    pub timers: Vec<Option<ArmedTimer>>,
    /// The rate of the node's clock, in thousandths.
    pub clock_rate: u32,
    pub rng: Rng,
    /// The number of election timeouts that have expired.
    pub election_timeouts: u64,
    /// The term in which the node serves as leader, or last did.
    pub serving_term: Term,
    /// The saved state of a primary that has temporarily stopped serving.
    pub not_serving: Option<Box<LapsedPrimary>>,
    /// The commands from the dispatcher and from clients that the log has not accepted yet, in
    /// order.
    pub drafts: AscendingMap<RequestId, Draft>,
    /// The request ID of the next draft.
    pub next_draft: u64,
    /// The request ID of the first draft that has not been passed to the protocol.
    pub next_unproposed: u64,
    /// The index of the last entry that is applied to the node's ledger.
    pub applied: Index,
    /// The commit index at the last snapshot. That snapshot has answered all requests for one up to
    /// this index.
    pub commit_at_snapshot: Index,
}

/// Effects of one handler that wait for a write.
#[derive(Clone)]
pub(in crate::world) struct HeldEffects {
    pub due: Time,
    pub effects: Outbox<Process>,
    /// The trace event that caused the effects.
    pub cause: Option<Seq>,
}

impl HeldEffects {
    pub fn write_count(&self) -> usize {
        self.effects.effects().iter().filter(|effect| matches!(effect, Effect::Persist(_))).count()
    }
}

/// A timer of the protocol.
#[derive(Clone, Copy, Debug)]
pub(in crate::world) struct ArmedTimer {
    pub timer: AnyTimer,
    pub id: TimerId,
    pub set_at: Time,
    pub due: Time,
    /// Whether the timer expired while the node could not handle it, as when paused.
    pub overdue: bool,
}

/// A command that is queued for proposal, with its reason.
#[derive(Clone)]
pub(in crate::world) struct Draft {
    pub command: Command,
    /// The reason is boxed, because it moves twice before the command is applied.
    pub reason: Box<ProposalReason>,
}

/// The context and explanation of a proposed command, for the trace.
#[derive(Clone, Default)]
pub(in crate::world) struct ProposalReason {
    pub context: crate::world::control::propose::ProposalContext,
    /// The candidates that the decision compared.
    pub candidates: Vec<DecisionCandidate>,
    /// The data needed to explain a placement decision in full.
    pub decision: Option<crate::world::scheduler::explain::PlacementDecision>,
}

impl ControlNode {
    /// Creates the only control node of the control plane `none`.
    pub fn standalone(dispatcher: Dispatcher) -> Self {
        Self { ledger: Ledger::default(), dispatcher, serving: true, replica: None }
    }

    /// Creates a node of a replicated control plane, initially down.
    pub fn replicated(
        name: Arc<str>,
        region: RegionId,
        dispatcher: Dispatcher,
        disk_sync_time: Duration,
        rng: Rng,
    ) -> Self {
        let replica = Replica {
            name,
            region,
            process: None,
            disk: Disk::new(disk_sync_time),
            halted: false,
            repairing: None,
            held_effects: VecDeque::new(),
            paused: false,
            delay: Duration::ZERO,
            inbox: VecDeque::new(),
            busy_timer: TimerId::NONE,
            timers: Vec::new(),
            clock_rate: 1_000,
            rng,
            election_timeouts: 0,
            serving_term: Term(0),
            not_serving: None,
            drafts: AscendingMap::default(),
            next_draft: 1,
            next_unproposed: 1,
            applied: Index::ZERO,
            commit_at_snapshot: Index::ZERO,
        };
        Self {
            ledger: Ledger::default(),
            dispatcher,
            serving: false,
            replica: Some(Box::new(replica)),
        }
    }

    /// Returns the request that gives the protocol a snapshot of the ledger, which has everything
    /// up to `index`.
    ///
    /// A protocol asks with every commit until it has a snapshot, so several requests can wait
    /// behind a slow disk. All but the first get `None`, since each snapshot is one more write.
    #[cold]
    pub fn snapshot_request(&mut self, index: Index) -> Option<Request<Command, Arc<Ledger>>> {
        let replica = self.replica.as_mut()?;
        if index <= replica.commit_at_snapshot {
            return None;
        }
        replica.commit_at_snapshot = if replica.held_effects.is_empty() {
            index
        } else {
            replica.process.as_ref()?.status().commit
        };

        self.ledger.share_old_records();
        let state = Arc::new(self.ledger.clone());
        Some(Request::Snapshot { index, bytes: state.snapshot_bytes(), state })
    }
}

impl Replica {
    /// Returns whether the node is up and not paused.
    pub fn is_healthy(&self) -> bool {
        self.process.is_some() && !self.paused
    }

    /// Returns whether the replica considers itself the leader of `term`.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn leads_in(&self, term: Term) -> bool {
        self.process.as_ref().is_some_and(|process| term_led(process.status()) == Some(term))
    }

    /// Returns the number of entries that the log retains.
    pub fn log_len(&self) -> usize {
        self.last_index().since(self.base_index()) as usize
    }

    /// Returns the index of the last log entry, reading it from the disk if the node is down.
    pub fn last_index(&self) -> Index {
        self.process.as_ref().map_or_else(
            || Process::stored(&self.disk.storage).last,
            |process| process.status().last,
        )
    }

    /// Returns the index before the first retained log entry, reading it from the disk if the node
    /// is down.
    fn base_index(&self) -> Index {
        self.process.as_ref().map_or_else(
            || Process::stored(&self.disk.storage).base,
            |process| process.status().base,
        )
    }

    pub fn is_up(&self) -> bool {
        self.process.is_some()
    }

    /// Returns the number of writes that the disk has not acknowledged yet.
    pub fn pending_write_count(&self) -> u32 {
        self.held_effects.iter().map(HeldEffects::write_count).sum::<usize>() as u32
    }
}

/// Returns the term that a replica with this `status` leads, if it leads one.
#[inline]
pub(super) fn term_led(status: Status) -> Option<Term> {
    (status.role == Role::Leader).then_some(status.term)
}
