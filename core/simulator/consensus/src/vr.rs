//! Viewstamped Replication: replicas take turns as primary, and the memory of a majority replaces a
//! disk.
//!
//! The primary of view v is replica v mod n. It numbers operations and commits each when a majority
//! has it (`normal`). When it falls silent the others move to the next view, whose primary takes
//! the most up-to-date log of a majority (`view_change`). A replica that restarts has lost its log,
//! and takes part in nothing until it has learned the current state from a majority (`recovery`).
//! If a majority loses its memory at once, the log is gone and the replicas wait for ever; the
//! parameter `disk` prevents that.
//!
//! Source: B. Liskov and J. Cowling, "Viewstamped Replication Revisited" (2012). Unlike in that
//! paper, the view number is durable: see E. Michael and others, "Recovering Shared Objects Without
//! Stable Storage" (DISC 2017).
//!
//! The paper's client table is [`super::Sessions`], in the replicated state. Left out:
//! reconfiguration (section 7), witnesses (6.1), reads by lease (6.3).

mod params;
mod profile;
mod message;
mod normal;
mod view_change;
mod recovery;

pub use message::{Message, State, Timer};
// `ENTRY` is the protocol's entry in the table of selectable protocols.
pub use params::{ENTRY, Params};
// The deliberate bugs that can be enabled, the protocol's description, and the reasons for its
// decisions.
pub use profile::{Mistake, PROFILE, Why};

use super::group::{Acks, ReplicaGroup};
use super::journal::LogExecutor;
use super::request_handling::{CommitWaiters, Serve as _};
use super::{
    Details, Edit, Entry, Index, Invariant, Journal, Outbox, Protocol, ReplicaView, Request, Role,
    StartupConfig, Status, StorageSummary, Term, Value,
};
use switchyard_base::ids::ReplicaId;
use view_change::Responses;

/// A replica's durable start count and view numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Numbers {
    /// The number of times that the replica has started, which serves as its recovery nonce.
    pub starts: u64,
    /// The replica's view number.
    pub view: u64,
    /// The last view in which the replica's mode was normal. The copy on disk is current only with
    /// the parameter `disk`.
    pub last_normal_view: u64,
}

/// A replica's durable state: its numbers and its journal (the log and snapshot). The log is empty
/// without the parameter `disk`.
pub type Storage<C, S> = (Numbers, Journal<C, S>);

/// A change of the storage.
pub type Write<C, S> = (Numbers, Option<Edit<C, S>>);

/// A replica's mode of operation, which the paper calls `status`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Mode {
    /// The replica processes requests.
    Normal,
    /// The replica takes part in a view change.
    ViewChange,
    /// The replica has restarted, and asks the others for their state.
    Recovering,
}

/// A replica that runs Viewstamped Replication over commands `C` and snapshots `S`.
#[derive(Clone, Debug, Hash)]
pub struct Vr<C, S> {
    group: ReplicaGroup,
    params: Params,
    #[doc(hidden)]
    pub numbers: Numbers,
    #[doc(hidden)]
    pub mode: Mode,
    #[doc(hidden)]
    pub log: LogExecutor<C, S>,
    /// The highest log index that each replica has acknowledged to the primary.
    acks: Acks,
    /// The messages collected during a view change or a recovery.
    responses: Responses<C, S>,
    commit_waiters: CommitWaiters,
}

/// Converts a view number, counted from 0, to a `Term`, counted from 1.
const fn view_to_term(view: u64) -> Term {
    Term(view + 1)
}

impl<C: Value, S: Value> Protocol for Vr<C, S> {
    type Command = C;
    type Snapshot = S;
    type Message = Message<C, S>;
    type Timer = Timer;
    type Storage = Storage<C, S>;
    type Write = Write<C, S>;
    type Params = Params;
    /// The reason for a decision, which is recorded for the trace.
    type Note = Why;

    fn start(boot: StartupConfig<Self>, out: &mut Outbox<Self>) -> Self {
        let group = ReplicaGroup::from_boot(&boot);
        let params = boot.params;
        let (numbers, journal) = boot.storage;
        let log = LogExecutor::start(journal, params.common.snapshot_entries, out);
        let acks = Acks::default();
        let responses = Responses::default();
        let waiting = CommitWaiters::default();
        let mut replica = Self {
            group,
            params,
            numbers,
            mode: Mode::Normal,
            log,
            acks,
            responses,
            commit_waiters: waiting,
        };
        replica.resume(out);
        replica
    }

    fn on_message(&mut self, from: ReplicaId, message: Message<C, S>, out: &mut Outbox<Self>) {
        match message {
            Message::RecoveryResponse { view, nonce, state } => {
                self.on_recovery_response(from, view, nonce, state, out)
            }
            _ if self.mode == Mode::Recovering => {}
            Message::Prepare { view, first, entries, commit } => {
                self.on_prepare(from, view, first, entries, commit, out)
            }
            Message::PrepareOk { view, op } => self.on_prepare_ok(from, view, op, out),
            Message::Commit { view, commit } => self.on_commit(from, view, commit, out),
            Message::StartViewChange { view } => self.on_start_view_change(from, view, out),
            Message::DoViewChange { view, last_normal_view, state } => {
                self.on_do_view_change(from, view, last_normal_view, state, out);
            }
            Message::StartView { view, state } => self.on_start_view(view, state, out),
            Message::GetState { view, op } => self.on_get_state(from, view, op, out),
            Message::NewState { view, state } => self.on_new_state(view, state, out),
            Message::Recovery { view, nonce } => self.on_recovery(from, view, nonce, out),
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<Self>) {
        match (timer, self.mode) {
            (Timer::Start, Mode::Normal) if self.numbers.view == 0 => {
                self.begin_view(self.group.all, out)
            }
            (Timer::Failure, Mode::Normal | Mode::ViewChange) => {
                self.change_view(self.numbers.view + 1, out)
            }
            (Timer::Heartbeat, Mode::Normal) if self.is_primary() => self.on_heartbeat(out),
            (Timer::Heartbeat, Mode::ViewChange) => self.request_view_change(out),
            (Timer::Heartbeat, Mode::Recovering) => self.ask_for_recovery(out),
            _ => {}
        }
    }

    fn on_request(&mut self, request: Request<C, S>, out: &mut Outbox<Self>) {
        self.serve(request, self.params.common.reads, out);
    }

    fn status(&self) -> Status {
        let primary = self.primary();
        let role = match (self.mode, primary == self.group.id) {
            (Mode::Normal, true) => Role::Leader,
            (Mode::ViewChange, true) => Role::Candidate,
            (Mode::ViewChange, false) => Role::PreCandidate,
            _ => Role::Follower,
        };
        self.log.status(
            role,
            view_to_term(self.numbers.view),
            (self.mode == Mode::Normal).then_some(primary),
        )
    }

    fn term_at(&self, index: Index) -> Option<Term> {
        self.log.log().term_at(index)
    }

    fn entry(&self, index: Index) -> Option<&Entry<C>> {
        self.log.log().get(index)
    }

    /// Returns the invariant that the replica's state violates, if any. `PeriodOrder` forbids data
    /// from a view later than the current one.
    fn broken(&self) -> Option<Invariant> {
        (self.numbers.last_normal_view > self.numbers.view).then_some(Invariant::PeriodOrder)
    }

    /// Returns a snapshot of the replica for display, which is unrelated to the protocol's numbered
    /// views.
    fn view(&self) -> ReplicaView {
        let support = if self.is_primary() {
            self.responses.answered
        } else {
            self.responses.start_change_senders
        };
        let mut view = ReplicaView::from_replica(self, self.group, support);
        if view.role == Role::Leader {
            view.peers = self.acks.peer_views(self.group.others(), self.log.last_index());
        }
        view
    }

    fn is_recovering(&self) -> bool {
        self.mode == Mode::Recovering
    }

    /// Returns the replica's state in the paper's terminology, for display. `chosen`, the entries
    /// decided out of order, stays empty.
    fn details(&self) -> Option<Details> {
        let Numbers { starts, view, last_normal_view } = self.numbers;
        let mut durable = vec![("view-number", view.into()), ("nonce", starts.into())];
        let mut volatile = vec![("commit-number", self.log.commit_index().into())];
        let log_fields = if self.params.disk { &mut durable } else { &mut volatile };
        log_fields.extend([
            ("op-number", self.log.last_index().into()),
            ("last-normal-view", last_normal_view.into()),
        ]);
        let role_name = match self.mode {
            Mode::Normal if self.is_primary() => "primary",
            Mode::Normal if self.primary_of(view + 1) == self.group.id => "next in turn",
            Mode::Normal => "backup",
            Mode::ViewChange if self.is_primary() => "its turn",
            Mode::ViewChange => "view change",
            Mode::Recovering => "recovering",
        };
        Some(Details { part: role_name, durable, volatile, chosen: Vec::new() })
    }

    /// Lets a primary send its messages before its disk writes are durable. This is safe because a
    /// primary that restarts leaves its view, so it never reuses the number of an operation that
    /// did not reach its disk. Its first start must be durable for that, because a replica with an
    /// empty disk begins in view 0 again.
    fn release_early(
        message: &mut Message<C, S>,
        (durable, _): &Storage<C, S>,
        applied: Index,
    ) -> bool {
        match message {
            Message::Prepare { view, commit, .. }
            | Message::Commit { view, commit }
            | Message::NewState { view, state: State { commit, .. } }
                if durable.starts > 0 && *view == durable.last_normal_view =>
            {
                *commit = applied.min(*commit);
                true
            }
            _ => false,
        }
    }

    fn write(storage: &mut Storage<C, S>, (numbers, edit): Write<C, S>) {
        let (stored_numbers, journal) = storage;
        *stored_numbers = numbers;
        if let Some(edit) = edit {
            journal.edit(edit);
        }
    }

    fn stored((numbers, journal): &Storage<C, S>) -> StorageSummary {
        journal.storage_summary(view_to_term(numbers.view))
    }
}

impl<C: Value, S: Value> Vr<C, S> {
    fn primary_of(&self, view: u64) -> ReplicaId {
        let all = self.group.all;
        all.iter().nth((view % all.len() as u64) as usize).unwrap_or(self.group.id)
    }

    fn primary(&self) -> ReplicaId {
        self.primary_of(self.numbers.view)
    }

    fn is_primary(&self) -> bool {
        self.primary() == self.group.id
    }

    fn is_normal_in(&self, view: u64) -> bool {
        self.mode == Mode::Normal && view == self.numbers.view
    }

    /// Returns the log after `op`, with the commit number.
    fn state_after(&self, op: Index) -> State<C, S> {
        State { log: self.log.suffix_after(op), commit: self.log.commit_index() }
    }

    fn persist_log(&self, edit: Edit<C, S>, out: &mut Outbox<Self>) {
        if self.params.disk {
            out.persist((self.numbers, Some(edit)));
        }
    }
}
