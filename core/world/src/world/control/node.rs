//! A control node: a copy of the ledger, a dispatcher that works while the node leads, and, with a replicated control
//! plane, the replica of the protocol with its disk, its timers and its health.
//!
//! A disk makes writes durable after a while. Until then the effects that follow a write are held back, in order, and a crash
//! forgets them together with the write. Only the messages that the protocol releases early do not wait.

use crate::ledger::{Command, Ledger};
use crate::world::control::disk::Disk;
use crate::world::control::host::{Effect, Process};
use crate::world::control::inbox::DeferredInput;
use crate::world::control::not_serving::NotServing;
use crate::world::control::repair::RepairState;
use crate::world::scheduler::dispatch::Dispatcher;
use std::collections::VecDeque;
use std::sync::Arc;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{RegionId, Seq};
use switchyard_base::order::AscendingMap;
use switchyard_base::pending::TimerId;
use switchyard_base::rng::Rng;
use switchyard_consensus::{AnyTimer, Index, Outbox, Protocol as _, Request, RequestId, Role, Term};
use switchyard_trace::trace::Candidate;

#[derive(Clone)]
pub(in crate::world) struct ControlNode {
    pub ledger: Ledger,
    /// In use only while this node serves; what it believes is worth nothing otherwise.
    pub dispatcher: Dispatcher,
    /// True while it leads and its ledger is complete: then its dispatcher decides. With the control plane `none`
    /// the one node always does.
    pub serving: bool,
    /// `None` with the control plane `none`.
    pub replica: Option<Box<Replica>>,
}

/// What a control node has besides, in a replicated control plane.
#[derive(Clone)]
pub(in crate::world) struct Replica {
    pub name: Arc<str>,
    pub region: RegionId,
    /// `None` while it is down.
    pub process: Option<Process>,
    pub disk: Disk,
    /// True from a failed checksum until it starts.
    pub halted: bool,
    pub repairing: Option<RepairState>,
    /// What waits for the disk, oldest first.
    pub held_effects: VecDeque<HeldEffects>,
    pub paused: bool,
    /// How long it takes over everything that it handles; 0 unless it is slow.
    pub delay: Duration,
    /// What it has not read yet, oldest first.
    pub inbox: VecDeque<DeferredInput>,
    /// When a slow node is done with what it is at.
    pub busy_timer: TimerId,
    /// Timers that are set. A place is used again when its timer has fired.
    pub timers: Vec<Option<ArmedTimer>>,
    /// How fast its clock runs, in thousandths.
    pub clock_rate: u32,
    pub rng: Rng,
    /// How many of its election timeouts ran out.
    pub election_timeouts: u64,
    /// The term in which it serves, or did last.
    pub serving_term: Term,
    /// There while it is the primary and does not serve.
    pub not_serving: Option<Box<NotServing>>,
    /// What its dispatcher and its clients want recorded, and the log has not taken yet, in order.
    pub drafts: AscendingMap<RequestId, Draft>,
    /// The number of the next draft, and of the first that was not yet given to the protocol.
    pub next_draft: u64,
    pub next_unproposed: u64,
    /// The last entry that its ledger contains.
    pub applied: Index,
    /// The commit index at the last snapshot. That snapshot has answered all requests for one up to this index.
    pub commit_at_snapshot: Index,
}

/// Effects of one handler that wait for a write.
#[derive(Clone)]
pub(in crate::world) struct HeldEffects {
    pub due: Time,
    pub effects: Outbox<Process>,
    pub cause: Option<Seq>,
}

impl HeldEffects {
    pub fn writes(&self) -> usize {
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
    /// It was due while the node was frozen.
    pub overdue: bool,
}

/// A command on its way into the log, with its reason.
#[derive(Clone)]
pub(in crate::world) struct Draft {
    pub command: Command,
    pub reason: ProposalReason,
}

/// Why a command was proposed.
#[derive(Clone, Default)]
pub(in crate::world) struct ProposalReason {
    pub context: crate::world::control::propose::ProposalContext,
    /// What the decision compared.
    pub candidates: Vec<Candidate>,
    /// What it takes to explain it in full.
    pub decision: Option<crate::world::scheduler::explain::PlacementDecision>,
}

impl ControlNode {
    /// The one control node of the control plane `none`.
    pub fn standalone(dispatcher: Dispatcher) -> Self {
        Self { ledger: Ledger::default(), dispatcher, serving: true, replica: None }
    }

    /// A node that is down.
    pub fn replicated(name: Arc<str>, region: RegionId, dispatcher: Dispatcher, sync: Duration, rng: Rng) -> Self {
        let replica = Replica {
            name,
            region,
            process: None,
            disk: Disk::new(sync),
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
        Self { ledger: Ledger::default(), dispatcher, serving: false, replica: Some(Box::new(replica)) }
    }

    /// Returns the request that gives the protocol a snapshot of the ledger, which has everything up to `index`.
    ///
    /// A protocol asks with every commit until it has a snapshot, so several requests can wait behind a slow disk. All but
    /// the first get `None`, since each snapshot is one more write.
    #[cold]
    pub fn snapshot_request(&mut self, index: Index) -> Option<Request<Command, Arc<Ledger>>> {
        let replica = self.replica.as_mut().filter(|replica| index > replica.commit_at_snapshot)?;
        replica.commit_at_snapshot =
            if replica.held_effects.is_empty() { index } else { replica.process.as_ref()?.status().commit };
        Some(Request::Snapshot { index, state: Arc::new(self.ledger.clone()), bytes: self.ledger.bytes() })
    }

    /// Replaces the ledger by such a snapshot.
    #[cold]
    pub fn restore(&mut self, index: Index, state: &Ledger) {
        self.ledger = state.clone();
        if let Some(replica) = &mut self.replica {
            replica.applied = index;
        }
    }
}

impl Replica {
    /// True when it does something.
    pub fn is_healthy(&self) -> bool {
        self.process.is_some() && !self.paused
    }

    /// True while it leads in this term, as far as it knows.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn leads_in(&self, term: Term) -> bool {
        self.process.as_ref().is_some_and(|process| {
            let status = process.status();
            status.role == Role::Leader && status.term == term
        })
    }

    /// How many entries of its log it keeps.
    pub fn log_len(&self) -> usize {
        self.last_index().since(self.base_index()) as usize
    }

    /// The last entry of its log, up or down.
    pub fn last_index(&self) -> Index {
        self.process.as_ref().map_or_else(|| Process::stored(&self.disk.storage).last, |process| process.status().last)
    }

    /// The entry before the first of its log, up or down.
    fn base_index(&self) -> Index {
        self.process.as_ref().map_or_else(|| Process::stored(&self.disk.storage).base, |process| process.status().base)
    }

    pub fn is_up(&self) -> bool {
        self.process.is_some()
    }

    /// How many writes are not yet durable.
    pub fn unsynced(&self) -> u32 {
        self.held_effects.iter().map(HeldEffects::writes).sum::<usize>() as u32
    }
}
