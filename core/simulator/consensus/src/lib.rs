//! Consensus protocols and their common interface. The replicas of a protocol agree on one log of
//! commands.
//!
//! A [`Protocol`] is a sans-IO state machine. The host (a simulation, a test, a benchmark) passes
//! it messages, due timers and requests, and then performs the [`Effect`]s in the [`Outbox`]. This
//! crate has no clock, network, randomness or disk: a timer is a range from which the host draws a
//! delay, a message is a value, and state that must survive a crash is emitted as
//! [`Effect::Persist`].
//!
//! # Example
//!
//! Three Raft replicas elect a leader and replicate a value. This host only passes messages, which
//! is enough while nothing fails. `core/examples/raft_cluster.rs` adds timers, disks and a crash.
//!
//! ```
//! # mod switchyard { pub use {switchyard_base::ids, switchyard_consensus as consensus}; }
//! use std::collections::VecDeque;
//! use switchyard::consensus::raft::{Params, Raft};
//! use switchyard::consensus::{
//!     Effect, Entry, Membership, Outbox, Proposal, Protocol, ReplicaSet, Request, RequestId,
//!     Stamp, StartupConfig,
//! };
//! use switchyard::ids::ReplicaId;
//!
//! let voters = ReplicaSet::first_n(3);
//! let membership = Membership::from_voters(voters);
//! // Followers would otherwise learn of a commit from the next heartbeat, which needs a timer.
//! let params = Params { eager_commit: true, ..Params::default() };
//! let startup = |id| StartupConfig { id, params, membership, storage: Default::default() };
//! // Commands are numbers, and there are no snapshots.
//! let mut replicas: Vec<Raft<u64, ()>> =
//!     voters.iter().map(|id| Raft::start(startup(id), &mut Outbox::default())).collect();
//! let mut applied: [Vec<u64>; 3] = Default::default();
//!
//! let no_client_session = Stamp::default();
//! let proposal = Proposal { id: RequestId(1), stamp: no_client_session, command: 42 };
//! let mut out = Outbox::default();
//! for request in [Request::Campaign, Request::Propose(proposal)] {
//!     replicas[0].on_request(request, &mut out);
//!     let mut effects: VecDeque<_> = out.drain().map(|effect| (ReplicaId(0), effect)).collect();
//!     while let Some((id, effect)) = effects.pop_front() {
//!         match effect {
//!             Effect::Send { to, message } => {
//!                 replicas[to.index()].on_message(id, message, &mut out);
//!                 effects.extend(out.drain().map(|effect| (to, effect)));
//!             }
//!             Effect::Apply { entries, .. } => {
//!                 applied[id.index()].extend(entries.iter().filter_map(Entry::command));
//!             }
//!             _ => {}
//!         }
//!     }
//! }
//! assert_eq!(applied, [[42], [42], [42]]);
//! ```
//!
//! # The host's contract
//!
//! The command `switchyard node` is a complete host with a real clock and a real disk.
//!
//! **Storage**
//!
//! 1. All [`Effect::Persist`] of a handler are durable before any other effect of it is seen by
//!    anyone. A host with a slow disk may call further handlers meanwhile, if it holds back their
//!    effects too and releases them in order. The only exception is a message that
//!    [`Protocol::release_early`] accepts.
//! 2. Each write is atomic, and writes become durable in order. [`Protocol::write`] folds them into
//!    the storage.
//! 3. A crash forgets the protocol value and every effect that was held back; [`Protocol::start`]
//!    with what was durable is both the first start and the restart. A first start only writes and
//!    sets timers. Every start gets the same id and the same initial membership.
//! 4. A replica whose storage is lost or damaged must not start again under its old id, because it
//!    has forgotten its promises. A protocol with [`Capabilities::volatile_log`] loses its log when
//!    a majority is down at once, so Viewstamped Replication needs the parameter `disk` to be
//!    durable.
//!
//! **Timers**
//!
//! 1. [`Effect::SetTimer`] replaces a pending timer of the same name; the host draws the delay
//!    evenly from the range. The delay counts from a moment after the handler's input arrived and
//!    before its messages leave.
//! 2. A timer never fires early. Most timers may fire late, which only delays progress.
//! 3. **Due lease timers fire before a read.** A replica has no other way to learn that its lease
//!    has ended. After a request or a message arrives, the host reads its clock and fires every due
//!    timer of the kind [`TimerPurpose::Expiry`] before it calls the handler. Messages count
//!    because they can carry a follower's read.
//! 4. Leases need a monotonic clock that keeps running while the process is paused, and whose rate
//!    is within [`ControlPlaneConfig::drift_allowed_ppm`].
//!
//! **Messages**
//!
//! 1. Messages may be lost, doubled, delayed and reordered. They are not forged or altered, and
//!    they come from replicas of the same cluster.
//! 2. Zab and primary-backup have [`Capabilities::ordered_links`]. For them, the host delivers the
//!    messages from one replica to another in order and at most once, and retransmits lost ones. A
//!    partition or a crash may still lose messages, as a broken connection does.
//!
//! **Requests and the state machine**
//!
//! 1. The host performs effects in order. The state machine is empty at each start, is
//!    deterministic, and changes only by [`Effect::Restore`] and [`Effect::Apply`]. The log grows
//!    until the host answers [`Effect::TakeSnapshot`].
//! 2. [`Response::Proposed`] does not acknowledge a write. The host answers its client when the
//!    command is applied. A command that is proposed twice is applied twice, unless the state
//!    machine filters it with [`Sessions`].
//! 3. The host answers a read from its state machine when it gets [`Response::ReadAt`].
//! 4. **Read ids differ across restarts.** The leader's answer to a follower's read can arrive
//!    after the follower has restarted. If a new read had the same [`RequestId`], it would take the
//!    old index and return a stale value. A durable count of starts in the high bits of each id
//!    prevents this.
//! 5. A read may get no response or several, and a proposal may never be applied. The host times
//!    requests out, and ignores responses to requests that it does not know.
//!
//! With the feature `serde`, every protocol's messages, writes and storage implement `Serialize`
//! and `Deserialize`. The crate `switchyard` calls this feature `consensus-serde`.
//!
//! # Guarantees
//!
//! The host may rely on the following with every protocol:
//!
//! 1. A leader may act from [`Effect::Lead`] on, which comes after everything that earlier leaders
//!    may have committed is applied. No log entry marks this point, because not every protocol
//!    writes one.
//! 2. A log index and the term of its entry identify one proposal for ever. A protocol whose later
//!    leaders propose an old value again keeps the term of the first proposal, so the proposal
//!    keeps its identity.
//! 3. [`Status`] and the other shared types have the same meaning in every protocol.
//!    [`ReplicaView`] is the state that every replica exposes, and [`Details`] lists its fields
//!    under their protocol-specific names.
//! 4. Traces are compared by their hashes, so reason variants, message kinds and protocols are only
//!    ever appended.
//!
//! A protocol is a module with its replica type, `Params`, `Timer`, `Message`, `Why` (the reasons
//! for its decisions), `ENTRY` (its name and parameters) and `PROFILE` (its terminology and
//! invariants), registered in this file by a `mod` line and a line in `protocols!`. It may build on
//! `log`, `ballot`, `common_params` (parameters), `group` (majorities), `journal` (checkpoints,
//! applying) and `request_handling` (requests).
//!
//! The crate must not depend on a clock, a network, a disk or the scheduler. Programs use it
//! through the crate `switchyard`; on its own it promises no compatibility.

pub mod quorum;
pub mod raft;
pub mod paxos;
pub mod multi_paxos;
pub mod zab;
pub mod vr;
pub mod primary_backup;

mod protocol_types;
mod any;
mod host;
mod effect;
mod entry;
mod membership;
mod invariant;
mod request;
mod sessions;
mod protocol_table;
mod view;
mod profile;

mod log;
mod ballot;
mod common_params;
pub mod group;
mod journal;
mod request_handling;
#[cfg(feature = "serde")]
mod serialize;

pub use any::MessageName;
pub use ballot::Ballot;
pub use common_params::CommonParams;
pub use effect::{Effect, EffectKinds, Outbox};
pub use entry::{Batch, Entries, Entry, Payload, Stamp};
pub use host::{Host, Hosted, IntoAny, Member};
pub use invariant::{Invariant, Violation};
pub use journal::{Checkpoint, Edit, Journal, Suffix};
pub use log::Log;
pub use membership::{Membership, REPLICAS_MAX, ReplicaSet};
pub use profile::{BrokenRule, COMPARISON_ROWS, Datum, Numbering, Profile};
pub use protocol_table::{
    CONTROL_NODES_MAX, Consensus, ControlPlaneConfig, ControlPolicy, MISTAKE_PARAM_KEY,
    message_names, profile, term_noun,
};
pub use protocol_types::{
    Capabilities, DecisionKind, MessagePurpose, PeerMessage, ProtocolParams, ProtocolTimer, Reason,
    Status, StorageSummary, TimerPurpose,
};
pub use request::{Change, Proposal, Reads, Refusal, Request, RequestId, Response};
pub use sessions::{Admission, DEFAULT_SESSIONS_MAX, SESSION_REPLIES_MAX, SessionId, Sessions};
pub use view::{Details, Flow, PeerView, ReplicaView, Role, VIEW_LOG_TERMS_MAX, Votes};

use serde::{Deserialize, Serialize};
use std::fmt;
use std::fmt::Debug;
use std::hash::Hash;
use switchyard_base::ids::ReplicaId;

any::protocols! {
    Raft(raft),
    Paxos(paxos),
    MultiPaxos(multi_paxos),
    Zab(zab),
    Vr(vr),
    PrimaryBackup(primary_backup),
}

/// A term (or ballot, epoch, view): it has at most one leader. It is counted from 1; 0 is before
/// the first election.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(transparent)]
pub struct Term(pub u64);

/// A log index, counted from 1; 0 is before the first entry.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(transparent)]
pub struct Index(pub u64);

impl Term {
    /// Returns the following term.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl Index {
    /// The index before the first entry.
    pub const ZERO: Self = Self(0);

    /// Returns the following index.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// Returns the preceding index, saturating at 0.
    #[must_use]
    pub const fn previous(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// Returns this index advanced by `entries`.
    #[must_use]
    pub const fn plus(self, entries: usize) -> Self {
        Self(self.0 + entries as u64)
    }

    /// Returns `self - earlier`, saturating at 0.
    pub const fn since(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// The trait bounds required of commands and snapshots.
pub trait Value: Clone + Eq + Hash + Debug + 'static {}

impl<T: Clone + Eq + Hash + Debug + 'static> Value for T {}

/// The inputs for starting or restarting a replica.
#[derive(Clone, Debug)]
pub struct StartupConfig<P: Protocol> {
    /// The replica's ID.
    pub id: ReplicaId,
    /// The protocol's parameters, normally the same for all replicas.
    pub params: P::Params,
    /// The members before the first change of membership. A replica that joins later starts with an
    /// empty set and learns the members from the leader.
    pub membership: Membership,
    /// The state that was durable when the replica stopped; the default on the first start.
    pub storage: P::Storage,
}

/// A sans-IO replica of a consensus protocol. The crate documentation states the host's contract.
pub trait Protocol: Clone + Debug + 'static {
    /// A command of the replicated state machine, as stored in the log.
    type Command: Value;
    /// The state machine's state, in a form that is cheap to clone, such as an `Arc`.
    type Snapshot: Value;
    /// A message between replicas.
    type Message: Value;
    /// The identifier of a timer.
    type Timer: ProtocolTimer;
    /// The durable state, which survives a crash.
    type Storage: Value + Default;
    /// An atomic update of the storage.
    type Write: Value;
    /// The protocol's parameters.
    type Params: ProtocolParams;
    /// The reason for a decision, as data.
    type Note: Reason;

    /// Starts or restarts a replica.
    fn start(boot: StartupConfig<Self>, out: &mut Outbox<Self>) -> Self;

    /// Handles a message from another replica.
    fn on_message(&mut self, from: ReplicaId, message: Self::Message, out: &mut Outbox<Self>);

    /// Handles the expiry of a timer that has not been cancelled or reset since it was set.
    fn on_timer(&mut self, timer: Self::Timer, out: &mut Outbox<Self>);

    /// Handles a request from a local client or the host.
    fn on_request(
        &mut self,
        request: Request<Self::Command, Self::Snapshot>,
        out: &mut Outbox<Self>,
    );

    /// Returns the replica's role, term and log indices, in a form that all protocols share.
    fn status(&self) -> Status;

    /// Returns the term of the entry at `index`, which may be the last compacted entry, or `None`
    /// if it is unknown.
    fn term_at(&self, index: Index) -> Option<Term>;

    /// Returns the entry at `index`, or `None` if it is compacted or not in the log.
    fn entry(&self, index: Index) -> Option<&Entry<Self::Command>>;

    /// Returns the entry at `index` and any number of those that follow it, or nothing if
    /// [`Self::entry`] has none. A checker then needs fewer look-ups.
    #[doc(hidden)]
    fn entries_from(&self, index: Index) -> &[Entry<Self::Command>] {
        self.entry(index).map_or(&[], std::slice::from_ref)
    }

    /// Returns whether the protocol guarantees Log Matching. Implementations override this method,
    /// and callers use its clearer name, [`Self::has_log_matching`].
    fn has_one_past(&self) -> bool {
        true
    }

    /// Returns whether the protocol guarantees Log Matching: logs that share an entry agree on all
    /// earlier entries.
    fn has_log_matching(&self) -> bool {
        self.has_one_past()
    }

    /// Returns a protocol-specific invariant that this replica violates, if any. The invariants
    /// common to all protocols are not checked here.
    fn broken(&self) -> Option<Invariant> {
        None
    }

    /// Returns the timer that ends the active lease, if any. A leader that holds a lease relies on
    /// being the only leader. Only primary-backup reports its leases here; Raft's lease appears in
    /// [`ReplicaView::lease`].
    fn lease(&self) -> Option<Self::Timer> {
        None
    }

    /// Returns whether the replica has lost its log in a crash and is inactive until it has
    /// recovered the log from other replicas.
    fn is_recovering(&self) -> bool {
        false
    }

    /// Returns the index of the last proposal that this replica has taken, which may not be in its
    /// log yet.
    fn last_proposed(&self) -> Index {
        self.status().last
    }

    /// Returns the replica's current state as plain data.
    fn view(&self) -> ReplicaView;

    /// Returns the replica's current state in the protocol's own terminology, if that differs from
    /// the terminology of [`ReplicaView`].
    fn details(&self) -> Option<Details> {
        None
    }

    /// Returns whether `message` may be sent while writes that precede it are still pending.
    ///
    /// A host with a slow disk can use this to let a leader send entries while it writes them.
    /// `durable` is what the disk has now, and `applied` is the last entry that the host has
    /// applied. If the result is true, `message` may have been changed so that it claims nothing
    /// that depends on the pending writes. All other effects still have to wait.
    fn release_early(
        _message: &mut Self::Message,
        _durable: &Self::Storage,
        _applied: Index,
    ) -> bool {
        false
    }

    /// Makes `write` durable in `storage`; the host calls it when its disk has done so.
    fn write(storage: &mut Self::Storage, write: Self::Write);

    /// Performs `write` like [`Self::write`] without moving it, on a storage that is rarely read,
    /// and leaves a write that owns nothing. Returns `false` and changes nothing if it cannot.
    #[doc(hidden)]
    fn write_in_place(_storage: &mut Self::Storage, _write: &mut Self::Write) -> bool {
        false
    }

    /// Returns a message that owns nothing, which a host can swap for one that it takes out of an
    /// effect. That costs less than moving the whole effect.
    #[doc(hidden)]
    fn placeholder_message() -> Option<Self::Message> {
        None
    }

    /// Returns a summary of `storage`: its term and the bounds of its log.
    fn stored(storage: &Self::Storage) -> StorageSummary;

    /// Builds the storage of a replica whose highest known term is `latest` and whose log holds
    /// `entries`. Returns `None` if the protocol cannot start from a preset log.
    fn with_log(
        _params: &Self::Params,
        _latest: Term,
        _entries: Entries<Self::Command>,
    ) -> Option<Self::Storage> {
        None
    }
}

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
