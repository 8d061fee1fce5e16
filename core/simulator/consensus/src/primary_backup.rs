//! Primary-backup with a lease and a view service: f + 1 copies survive f failures, if clocks and
//! the service can be trusted.
//!
//! The last control node is the view service (`view_service`). It names a primary and its backups;
//! the other servers are spares. A write is committed when every backup has it (`replication`). The
//! primary serves only while it holds a lease, which it renews by its pings (`lease`), and the
//! service names no other primary before that lease is over.
//!
//! The service is a single point of failure: without it the lease runs out. A primary is replaced
//! only in a view that it has acknowledged, so its loss before that stops the system until it
//! returns. A backup that has lost state asks for it (`resync`).
//!
//! Sources: C. Gray and D. Cheriton, "Leases" (SOSP 1989); W. Lin and others, "PacificA" (2008);
//! the view service of MIT's course 6.824 (2013 to 2015).
//!
//! Not implemented: a replicated view service, chunked state transfer.

mod params;
mod profile;
mod message;
mod view_service;
mod lease;
mod replication;
mod resync;

pub use message::{Message, Timer, View};
// `ENTRY` is this protocol's entry in the table of protocols.
pub use params::{ENTRY, Params};
// The deliberate bugs, the description for readers, and the reasons for decisions.
pub use profile::{Mistake, PROFILE, Why};

use super::group::{Acks, ReplicaGroup};
use super::journal::LogExecutor;
use super::request_handling::{CommitWaiters, Serve as _};
use super::{
    Details, Edit, Entry, Index, Invariant, Journal, Outbox, Protocol, Reads, ReplicaSet,
    ReplicaView, Request, Role, StartupConfig, Status, StorageSummary, Term, Value, Votes,
};
use lease::Lease;
use resync::Silence;
use switchyard_base::ids::ReplicaId;
use view_service::ViewService;

/// The number of low bits in a ping's number that count the pings since the server's start. The
/// high bits count its earlier starts.
const PING_BITS: u32 = 32;

/// A node's durable state other than the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Durable {
    /// The latest view that the replica knows.
    pub view: View,
    /// At a backup: the latest view whose state it has. At the primary: the latest view whose state
    /// every backup has. At the view service: the latest view that the primary has acknowledged.
    pub synced_view: Term,
    /// The number of times that the server has started. Distinguishes pings from before and after a
    /// restart.
    pub start_count: u64,
}

/// A node's complete durable state.
pub type Storage<C, S> = (Durable, Journal<C, S>);

/// A change of the storage.
pub type Write<C, S> = (Durable, Option<Edit<C, S>>);

/// A server or the view service, over commands `C` and snapshots `S`.
#[derive(Clone, Debug, Hash)]
pub struct PrimaryBackup<C, S> {
    group: ReplicaGroup,
    params: Params,
    durable: Durable,
    /// The state of the view service. Unused on servers.
    #[doc(hidden)]
    pub service: ViewService,
    #[doc(hidden)]
    pub log: LogExecutor<C, S>,
    #[doc(hidden)]
    pub lease: Lease,
    /// Whether this server is the primary, every backup has its state, and its lease is valid.
    serving: bool,
    /// The backups that have sent `Synced` in this view.
    synced: ReplicaSet,
    acks: Acks,
    /// The last log index at the time of the previous ping. Entries up to it that are still
    /// unacknowledged at the next ping are retransmitted.
    resend_up_to: Index,
    /// The commit index that was last sent to the backups.
    announced_commit: Index,
    /// The time since the primary was last heard. Used only on backups.
    silence: Silence,
    /// The actions that wait for the commit index to advance.
    commit_waiters: CommitWaiters,
}

impl<C: Value, S: Value> Protocol for PrimaryBackup<C, S> {
    type Command = C;
    type Snapshot = S;
    type Message = Message<C, S>;
    type Timer = Timer;
    type Storage = Storage<C, S>;
    type Write = Write<C, S>;
    type Params = Params;
    type Note = Why;

    fn start(boot: StartupConfig<Self>, out: &mut Outbox<Self>) -> Self {
        let group = ReplicaGroup::from_boot(&boot);
        let params = boot.params;
        let (durable, journal) = boot.storage;
        let log = LogExecutor::start(journal, params.snapshot_entries, out);
        out.record_reason(Why::Started { view: durable.view.number });
        let mut node = Self {
            group,
            params,
            durable,
            service: ViewService::default(),
            resend_up_to: log.last_index(),
            log,
            lease: Lease::expired_at_ping(durable.start_count << PING_BITS),
            serving: false,
            synced: ReplicaSet::EMPTY,
            acks: Acks::default(),
            announced_commit: Index::ZERO,
            silence: Silence::default(),
            commit_waiters: CommitWaiters::default(),
        };
        if node.is_service() {
            node.start_service(out)
        } else {
            node.start_server(out)
        }
        node
    }

    fn on_message(&mut self, from: ReplicaId, message: Message<C, S>, out: &mut Outbox<Self>) {
        let current_view = self.durable.view.number;
        match message {
            Message::Ping { view, ping } if self.is_service() => {
                self.on_ping(from, view, ping, out)
            }
            _ if self.is_service() => {}
            Message::Sync { view: View { number: view, .. }, .. }
            | Message::Replicate { view, .. }
                if view < current_view =>
            {
                out.record_reason(Why::Refused { primary: from, view, current: current_view });
                out.send(from, Message::Stale { view: current_view });
            }
            Message::View { view, lease, ping } if view.number >= current_view => {
                self.on_view(view, lease, ping, out)
            }
            Message::Sync { view, log, commit } => self.on_sync(view, log, commit, out),
            Message::Synced { view } if view == current_view && self.is_primary() => {
                self.on_synced(from, out)
            }
            Message::Replicate { view, first, entries, commit }
                if view == current_view && self.is_view_acked() =>
            {
                self.on_replicate(from, first, entries, commit, out);
            }
            Message::Replicate { view, .. } if view == current_view => self.ask_for_state(out),
            Message::Replicated { view, index } if view == current_view && self.is_primary() => {
                self.on_replicated(from, index, out)
            }
            Message::Stale { view }
                if view == current_view && self.is_primary() && self.is_view_acked() =>
            {
                self.send_state(ReplicaSet::EMPTY.with(from), out);
            }
            Message::Stale { view } if view > current_view => {
                self.on_lease_lapsed(self.lease.granted_ping, out)
            }
            _ => {}
        }
    }

    fn on_timer(&mut self, timer: Timer, out: &mut Outbox<Self>) {
        match (timer, self.is_service()) {
            (Timer::Ping, false) => self.ping(out),
            // `Hold` is the expiry of the lease that a ping has obtained.
            (Timer::Hold(ping), false) => self.on_lease_lapsed(ping, out),
            (Timer::Tick, true) => self.on_tick(out),
            (Timer::Lease, true) => self.on_lease_over(out),
            (Timer::Silent(server), true) => {
                self.service.alive = self.service.alive.without(server)
            }
            _ => {}
        }
    }

    fn on_request(&mut self, request: Request<C, S>, out: &mut Outbox<Self>) {
        self.serve(request, Reads::Lease, out);
    }

    fn status(&self) -> Status {
        let role = match (self.serving, self.is_primary()) {
            (true, _) => Role::Leader,
            (false, true) => Role::Candidate,
            (false, false) => Role::Follower,
        };
        self.log.status(role, self.durable.view.number, self.durable.view.primary)
    }

    fn term_at(&self, index: Index) -> Option<Term> {
        self.log.log().term_at(index)
    }

    fn entry(&self, index: Index) -> Option<&Entry<C>> {
        self.log.log().get(index)
    }

    /// Returns `false`, because Log Matching does not hold: a primary that restarts stays in its
    /// view and can reuse the index of a write that it never sent.
    fn has_one_past(&self) -> bool {
        false
    }

    /// Returns a violation of the order of views (periods) if the synced view is newer than the
    /// known one.
    fn broken(&self) -> Option<Invariant> {
        (self.durable.synced_view > self.durable.view.number).then_some(Invariant::PeriodOrder)
    }

    fn lease(&self) -> Option<Timer> {
        if self.is_service() {
            self.service.leased.then_some(Timer::Lease)
        } else {
            self.lease.is_valid().then_some(Timer::Hold(self.lease.granted_ping))
        }
    }

    fn view(&self) -> ReplicaView {
        let backups = if self.is_primary() { self.durable.view.backups } else { ReplicaSet::EMPTY };
        let peers = self.acks.peer_views(backups, self.log.last_index());
        ReplicaView {
            peers,
            votes: Votes::default(),
            lease: self.serving,
            ..ReplicaView::from_replica(self, self.group, self.synced)
        }
    }

    fn details(&self) -> Option<Details> {
        let View { number, primary, backups } = self.durable.view;
        let primary: ReplicaSet = primary.into_iter().collect();
        let mut durable =
            vec![("view", number.into()), ("primary", primary.into()), ("backups", backups.into())];
        let mut volatile = vec![("lease", self.lease().is_some().into())];
        if self.is_service() {
            durable.push(("acked", self.is_view_acked().into()));
            volatile.push(("alive", self.service.alive.into()));
        } else {
            durable.push(("lastIndex", self.log.last_index().into()));
            volatile.push(("commit", self.log.commit_index().into()));
        }
        let role_name = if self.is_service() {
            "view service"
        } else if self.serving {
            "primary"
        } else if !self.durable.view.members().contains(self.group.id) {
            "spare"
        } else if !self.is_view_acked() {
            "syncing"
        } else if self.is_primary() {
            "no lease"
        } else {
            "backup"
        };
        // `chosen` lists entries decided out of order, which cannot happen here.
        Some(Details { part: role_name, durable, volatile, chosen: Vec::new() })
    }

    /// Lets only pings leave before pending writes are durable. A primary that restarts stays in
    /// its view, so a backup must never have a write that the primary lacks.
    fn release_early(message: &mut Message<C, S>, (durable, _): &Storage<C, S>, _: Index) -> bool {
        match message {
            Message::Ping { view, ping } if *ping >> PING_BITS < durable.start_count => {
                *view = durable.synced_view.min(*view);
                true
            }
            _ => false,
        }
    }

    fn write(storage: &mut Storage<C, S>, (durable, edit): Write<C, S>) {
        let (stored_durable, journal) = storage;
        *stored_durable = durable;
        if let Some(edit) = edit {
            journal.edit(edit);
        }
    }

    fn stored((durable, journal): &Storage<C, S>) -> StorageSummary {
        journal.storage_summary(durable.view.number)
    }
}

impl<C: Value, S: Value> PrimaryBackup<C, S> {
    /// Gives the server a lease from its last ping, to set up the initial state of an exercise.
    #[doc(hidden)]
    pub fn assume_lease(&mut self) {
        self.lease.granted_ping = self.lease.sent_ping;
        self.serving = self.is_primary();
    }

    fn service_id(&self) -> ReplicaId {
        self.group.all.iter().last().unwrap_or(self.group.id)
    }

    fn is_service(&self) -> bool {
        self.service_id() == self.group.id
    }

    fn is_primary(&self) -> bool {
        self.durable.view.primary == Some(self.group.id)
    }

    fn is_view_acked(&self) -> bool {
        self.durable.synced_view == self.durable.view.number
    }
}
