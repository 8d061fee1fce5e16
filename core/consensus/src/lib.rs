//! Consensus protocols: the interface that they share. Their replicas agree on one log of commands.
//!
//! A [`Protocol`] is a state machine without input or output: the host (a world, a test, a bench) hands it messages,
//! due timers and requests, and carries out the [`Effect`]s that it finds in the [`Outbox`] afterwards. There is no
//! clock here, no network, no randomness and no disk: a timer is a range from which the host draws, a message is a value,
//! and what must survive a crash leaves as [`Effect::Persist`].
//!
//! # The host's contract
//!
//! The command `switchyard node` is a complete host with a real clock and a real disk.
//!
//! **Storage**
//!
//! 1. All [`Effect::Persist`] of a handler are durable before any other effect of it is seen by anyone. A host with
//!    a slow disk may call further handlers meanwhile, if it holds back their effects too and releases them in order.
//!    The only exception is a message that [`Protocol::release_early`] accepts.
//! 2. Each write is atomic, and writes become durable in order. [`Protocol::write`] folds them into the storage.
//! 3. A crash forgets the protocol value and every effect that was held back; [`Protocol::start`] with what was durable
//!    is both the first start and the restart. A first start only writes and sets timers. Every start gets the same id and
//!    the same initial membership.
//! 4. A replica whose storage is lost or damaged must not start again under its old id, because it has forgotten its
//!    promises. A protocol with [`Abilities::volatile_log`] loses its log when a majority is down at once, so Viewstamped
//!    Replication needs the parameter `disk` to be durable.
//!
//! **Timers**
//!
//! 1. [`Effect::SetTimer`] replaces a pending timer of the same name; the host draws the delay evenly from the range.
//!    The delay counts from a moment after the handler's input arrived and before its messages leave.
//! 2. A timer never fires early. Most timers may fire late, which only delays progress.
//! 3. **Due lease timers fire before a read.** A replica has no other way to learn that its lease has ended. After a
//!    request or a message arrives, the host reads its clock and fires every due timer of the kind [`Alarm::Expiry`]
//!    before it calls the handler. Messages count because they can carry a follower's read.
//! 4. Leases need a monotonic clock that keeps running while the process is paused, and whose rate is within
//!    [`Plan::drift_allowed_ppm`].
//!
//! **Messages**
//!
//! 1. Messages may be lost, doubled, delayed and reordered. They are not forged or altered, and they come from replicas
//!    of the same cluster.
//! 2. Zab and primary-backup have [`Abilities::ordered_links`]. For them, the host delivers the messages from one
//!    replica to another in order and at most once, and retransmits lost ones. A partition or a crash may still lose
//!    messages, as a broken connection does.
//!
//! **Requests and the state machine**
//!
//! 1. The host performs effects in order. The state machine is empty at each start, is deterministic, and changes only
//!    by [`Effect::Restore`] and [`Effect::Apply`]. The log grows until the host answers [`Effect::TakeSnapshot`].
//! 2. [`Response::Proposed`] does not acknowledge a write. The host answers its client when the command is applied.
//!    A command that is proposed twice is applied twice, unless the state machine filters it with [`Sessions`].
//! 3. The host answers a read from its state machine when it gets [`Response::ReadAt`].
//! 4. **Read ids differ across restarts.** The leader's answer to a follower's read can arrive after the follower has
//!    restarted. If a new read had the same [`RequestId`], it would take the old index and return a stale value. A durable
//!    count of starts in the high bits of each id prevents this.
//! 5. A read may get no response or several, and a proposal may never be applied. The host times requests out, and
//!    ignores responses to requests that it does not know.
//!
//! With the feature `serde`, every protocol's messages, writes and storage implement `Serialize` and `Deserialize`. The
//! crate `switchyard` calls this feature `consensus-serde`.
//!
//! # Guarantees
//!
//! What the host may rely on, whatever the protocol:
//!
//! 1. A leader decides from [`Effect::Lead`] on, which comes after everything that earlier leaders may have committed is
//!    applied. No entry of the log says so: not every protocol writes one.
//! 2. A place in the log and the term of its entry name one proposal for ever. A protocol whose later leaders propose an old
//!    value again keeps the term in which it was proposed first, so whatever is known of the proposal stays known.
//! 3. [`Status`] and the words beside it mean the same of every protocol. [`ReplicaView`] is what every replica shows, and
//!    [`Details`] are its fields under their own names.
//! 4. Traces are compared by their hashes: variants of reasons, kinds of messages and protocols are only appended.
//!
//! A protocol is a folder with its replica, `Params`, `Timer`, `Message`, `Why`, `ENTRY` and `PROFILE`, and two lines
//! below. It may build on `log`, `ballot`, `common` (parameters), `group` (majorities), `journal` (checkpoints, applying) and
//! `serve` (requests).
//!
//! It must not know a clock, a network, a disk or the scheduler.
//! Programs use it through the crate `switchyard`, which has the map; on its own it promises no compatibility.

pub mod quorum;
pub mod raft;
pub mod paxos;
pub mod multi_paxos;
pub mod zab;
pub mod vr;
pub mod primary_backup;

mod shared;
mod any;
mod host;
mod effect;
mod entry;
mod member;
mod invariant;
mod request;
mod sessions;
mod table;
mod view;
mod profile;

mod log;
mod ballot;
mod common;
#[doc(hidden)]
pub mod group;
mod journal;
mod serve;
#[cfg(feature = "serde")]
mod serialize;

pub use any::MessageName;
pub use ballot::Ballot;
pub use common::Common;
pub use effect::{Effect, Outbox};
pub use entry::{Batch, Entries, Entry, Payload, Stamp};
#[doc(hidden)]
pub use host::{Host, Hosted, IntoAny, Member};
pub use invariant::{Invariant, Violation};
pub use journal::{Checkpoint, Edit, Journal, Suffix};
pub use log::Log;
pub use member::{Membership, REPLICAS_MAX, ReplicaSet};
pub use profile::{BrokenRule, Datum, Numbering, Profile, ROSETTA};
pub use request::{Change, Proposal, Reads, Refusal, Request, RequestId, Response};
pub use sessions::{Admission, REPLIES, SESSIONS, SessionId, Sessions};
pub use shared::{Abilities, Alarm, Milestone, Named, PeerMessage, Purpose, Reason, Settings, Status, Stored};
pub use table::{CONTROL_NODES, Consensus, ControlPolicy, MISTAKE, Plan, messages, profile, term_noun};
pub use view::{Details, Flow, LOG_SHOWN, PeerView, ReplicaView, Role, Votes};

use serde::{Deserialize, Serialize};
use std::fmt;
use std::fmt::Debug;
use std::hash::Hash;
use switchyard_base::ids::ReplicaId;

// The released name.
pub use self::PeerMessage as Letter;

any::protocols! {
    Raft(raft),
    Paxos(paxos),
    MultiPaxos(multi_paxos),
    Zab(zab),
    Vr(vr),
    PrimaryBackup(primary_backup),
}

/// A term (or ballot, epoch, view): it has at most one leader. It is counted from 1; 0 is before the first election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(transparent)]
pub struct Term(pub u64);

/// A place in the log, counted from 1; 0 is before the first entry.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(transparent)]
pub struct Index(pub u64);

impl Term {
    /// The term after this one.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl Index {
    /// Before the first entry.
    pub const ZERO: Self = Self(0);

    /// The place after this one.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// The place before this one; that of 0 is 0.
    #[must_use]
    pub const fn previous(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// The place `entries` further on.
    #[must_use]
    pub const fn plus(self, entries: usize) -> Self {
        Self(self.0 + entries as u64)
    }

    /// How many places this one is behind `earlier`; 0 when it is not.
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

/// What commands and snapshots have to be.
pub trait Value: Clone + Eq + Hash + Debug + 'static {}

impl<T: Clone + Eq + Hash + Debug + 'static> Value for T {}

/// What a replica starts from.
#[derive(Clone, Debug)]
pub struct Boot<P: Protocol> {
    /// Which replica it is.
    pub id: ReplicaId,
    /// How the protocol is set up; the same for all replicas, as a rule.
    pub params: P::Params,
    /// The members before the first change of membership. A replica that joins later starts with an empty set and
    /// learns the members from the leader.
    pub membership: Membership,
    /// What was durable when it stopped; the default on the first start.
    pub storage: P::Storage,
}

/// A replica of a consensus protocol, sans-IO. The module's head has the contract.
pub trait Protocol: Clone + Debug + 'static {
    /// What the log holds: a command of the replicated state machine.
    type Command: Value;
    /// The state machine's state, in a form that is cheap to clone, such as an `Arc`.
    type Snapshot: Value;
    /// What replicas send to one another.
    type Message: Value;
    /// Names of timers.
    type Timer: Named;
    /// What survives a crash.
    type Storage: Value + Default;
    /// A change of the storage, atomic.
    type Write: Value;
    /// What can be set.
    type Params: Settings;
    /// The reason of a decision, as data.
    type Note: Reason;

    /// Starts or restarts a replica.
    fn start(boot: Boot<Self>, out: &mut Outbox<Self>) -> Self;

    /// Switches on a mistake that [`Self::Params`] cannot name, because a released struct takes no more fields. The host calls
    /// it after each start with the value of the parameter [`MISTAKE`]; other keys are ignored.
    fn break_rule(&mut self, _mistake: &str) {}

    /// A message from another replica arrived.
    fn on_message(&mut self, from: ReplicaId, message: Self::Message, out: &mut Outbox<Self>);

    /// A timer that was set, and not cancelled or set anew, is due.
    fn on_timer(&mut self, timer: Self::Timer, out: &mut Outbox<Self>);

    /// A local client or the host makes a request.
    fn on_request(&mut self, request: Request<Self::Command, Self::Snapshot>, out: &mut Outbox<Self>);

    /// Its role, term and log positions, in a form that all protocols share.
    fn status(&self) -> Status;

    /// The term of the entry at `index`, or of the last one that was cut off; `None` where nothing is known.
    fn term_at(&self, index: Index) -> Option<Term>;

    /// The entry at `index`.
    fn entry(&self, index: Index) -> Option<&Entry<Self::Command>>;

    /// True where two logs that have the same entry are the same up to there.
    fn has_one_past(&self) -> bool {
        true
    }

    /// A violated invariant of this protocol, apart from those that all protocols have.
    fn broken(&self) -> Option<Invariant> {
        None
    }

    /// The timer that ends a lease which is running. A leader that has one counts on being the only leader at this moment.
    fn lease(&self) -> Option<Self::Timer> {
        None
    }

    /// True while it has lost its log in a crash, and takes part in nothing until others have told it.
    fn is_recovering(&self) -> bool {
        false
    }

    /// Returns the index of the last proposal that this replica has taken, which may not be in its log yet.
    fn last_proposed(&self) -> Index {
        self.status().last
    }

    /// This moment as plain data.
    fn view(&self) -> ReplicaView;

    /// The same in the protocol's own words, where those of [`ReplicaView`] are not its own.
    fn details(&self) -> Option<Details> {
        None
    }

    /// Returns whether `message` may be sent while writes that precede it are still pending.
    ///
    /// A host with a slow disk can use this to let a leader send entries while it writes them. `durable` is what the disk
    /// has now, and `applied` is the last entry that the host has applied. If the result is true, `message` may have been
    /// changed so that it claims nothing that depends on the pending writes. All other effects still have to wait.
    fn release_early(_message: &mut Self::Message, _durable: &Self::Storage, _applied: Index) -> bool {
        false
    }

    /// Makes `write` durable in `storage`; the host calls it when its disk has done so.
    fn write(storage: &mut Self::Storage, write: Self::Write);

    /// What a storage has at a glance.
    fn stored(storage: &Self::Storage) -> Stored;

    /// What is on a disk after a run in which `latest` was the last term heard of, with these entries in the log; `None` where
    /// the protocol does not begin in the middle of things.
    fn with_log(_params: &Self::Params, _latest: Term, _entries: Entries<Self::Command>) -> Option<Self::Storage> {
        None
    }
}

#[cfg(all(test, target_arch = "wasm32"))]
#[macro_use]
extern crate switchyard_support;
#[cfg(all(test, target_arch = "wasm32"))]
wasm_bindgen_test::wasm_bindgen_test_configure!(run_in_dedicated_worker);
