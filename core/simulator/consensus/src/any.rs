//! Enums over all protocols, so that a simulation can hold a replica of any protocol as one type.
//!
//! The simulation is written against `Protocol` and compiled once, for [`AnyReplica`], which
//! delegates to the replica inside. Only its `Host`, the code that drives a replica, is compiled
//! for each protocol. Messages, timers, writes and notes (the reasons for decisions) are enums too,
//! so that all of them stay typed and can be compared. `protocols!` generates these types from the
//! list of protocols.
//!
//! A trace is hashed event by event, and the hash includes a protocol's index in that list, so the
//! list may only be appended to.

use super::MessagePurpose;
use serde::{Serialize, Serializer};

/// The kind of a message between replicas, identified by its protocol and its index within that
/// protocol.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageName {
    /// The protocol's index in the list of protocols.
    #[doc(hidden)]
    pub protocol: u8,
    /// The kind's index in [`super::PeerMessage::KINDS`].
    #[doc(hidden)]
    pub kind: u8,
}

impl MessageName {
    fn entry(self) -> &'static (&'static str, MessagePurpose) {
        &super::MESSAGES[usize::from(self.protocol)][usize::from(self.kind)]
    }

    /// Returns the name of the message in the protocol's literature.
    pub fn name(self) -> &'static str {
        let (name, _) = *self.entry();
        name
    }

    /// Returns the protocol-independent purpose of the message.
    pub fn purpose(self) -> MessagePurpose {
        let (_, purpose) = *self.entry();
        purpose
    }
}

impl std::fmt::Debug for MessageName {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name())
    }
}

impl Serialize for MessageName {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for MessageName {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "MessageName".into()
    }

    fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
        let mut names: Vec<_> =
            super::MESSAGES.iter().flat_map(|kinds| kinds.iter().map(|(name, _)| *name)).collect();
        names.sort_unstable();
        names.dedup();
        schemars::json_schema!({
            "description": "A message between control nodes, as the literature of their protocol calls it.",
            "enum": names,
        })
    }
}

/// Evaluates an expression about one protocol. The small program drops it for all but Raft.
macro_rules! linked {
    (Raft, $work:expr) => {
        $work
    };
    ($Other:ident, $work:expr) => {{
        switchyard_base::program::never_in_small("other protocol than Raft");
        $work
    }};
}
pub(super) use linked;

/// Generates the `Any*` enums, with one variant per protocol. In each `Name(module)`, `Name` is the
/// replica type in `module`, which must also define `Params`, `Timer`, `Why` (its decision
/// reasons), `Message`, `ENTRY` and `PROFILE`.
macro_rules! protocols {
    ($($Name:ident($module:ident)),+ $(,)?) => {
        /// A replica of any protocol.
        #[derive(Clone, Debug, Hash)]
        #[allow(missing_docs)]
        #[repr(u8)]
        pub enum AnyReplica<C: Value, S: Value> {
            $($Name(host::Hosted<$module::$Name<C, S>>)),+
        }

        /// A message of any protocol.
        #[derive(Debug, PartialEq, Eq, Hash)]
        #[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
        #[allow(missing_docs)]
        #[repr(u64)] // avoids padding after the tag, so that moves copy whole words
        pub enum AnyMessage<C: Value, S: Value> {
            $($Name($module::Message<C, S>)),+
        }

        /// A timer of any protocol.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs)]
        pub enum AnyTimer {
            $($Name($module::Timer)),+
        }

        /// The durable state of a replica of any protocol.
        #[derive(Debug, Default, PartialEq, Eq, Hash)]
        #[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
        #[allow(missing_docs)]
        pub enum AnyStorage<C: Value, S: Value> {
            /// Nothing was written yet.
            #[default]
            Blank,
            $($Name(<$module::$Name<C, S> as Protocol>::Storage)),+
        }

        /// An atomic update of an [`AnyStorage`].
        #[derive(Clone, Debug, PartialEq, Eq, Hash)]
        #[cfg_attr(feature = "serde", derive(Serialize, serde::Deserialize))]
        #[allow(missing_docs)]
        pub enum AnyWrite<C: Value, S: Value> {
            $($Name(<$module::$Name<C, S> as Protocol>::Write)),+
        }

        /// The parameters of any protocol.
        #[derive(Clone, Copy, Debug, PartialEq)]
        #[allow(missing_docs)]
        pub enum AnyParams {
            $($Name($module::Params)),+
        }

        /// The reason for a decision of any protocol.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "ProtocolWhy"))]
        #[serde(untagged)]
        #[allow(missing_docs)]
        pub enum AnyNote {
            $($Name($module::Why)),+
        }

        // Equivalent to the derived implementation, except that each protocol's code is not
        // inlined.
        impl std::hash::Hash for AnyNote {
            fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
                std::mem::discriminant(self).hash(state);
                match self {
                    $(Self::$Name(reason) => any::linked!($Name, host::out_of_line(|| reason.hash(state)))),+
                }
            }
        }

        impl<C: Value, S: Value> Clone for AnyMessage<C, S> {
            fn clone(&self) -> Self {
                match self {
                    $(Self::$Name(message) => any::linked!($Name, host::out_of_line(|| Self::$Name(message.clone())))),+
                }
            }
        }

        impl<C: Value, S: Value> Clone for AnyStorage<C, S> {
            fn clone(&self) -> Self {
                match self {
                    Self::Blank => Self::Blank,
                    $(Self::$Name(storage) => any::linked!($Name, host::out_of_line(|| Self::$Name(storage.clone())))),+
                }
            }
        }

        /// The index of each protocol in the list of protocols.
        #[derive(Clone, Copy)]
        enum ProtocolIndex {
            $($Name),+
        }

        /// The name and purpose of each message kind, indexed by protocol and then by kind.
        const MESSAGES: &[&[(&str, MessagePurpose)]] = &[$(<$module::Message<(), ()> as PeerMessage>::KINDS),+];

        /// The policy table from which users select a protocol.
        const ENTRIES: &[switchyard_base::policy::Entry<ControlPlaneConfig>] = &[protocol_table::NONE, $($module::ENTRY),+];

        /// The human-readable description of each protocol.
        const PROFILES: &[Profile] = &[$($module::PROFILE),+];

        /// The term numbering of each element of [`ENTRIES`]. Stored apart from the profiles, whose
        /// texts a run does not need.
        const NUMBERINGS: &[Numbering] = &[Numbering::FromOne, $($module::PROFILE.numbering),+];

        impl AnyNote {
            /// Returns the term numbering of this note's protocol.
            pub fn numbering(&self) -> Numbering {
                match self {
                    $(Self::$Name(_) => const { $module::PROFILE.numbering }),+
                }
            }
        }

        $(impl<C: Value, S: Value> host::Member for $module::$Name<C, S> {
            #[inline]
            fn hosted(any: &mut AnyReplica<C, S>) -> Option<&mut host::Hosted<Self>> {
                if let AnyReplica::$Name(hosted) = any { Some(hosted) } else { None }
            }
        })+

        $(impl<C: Value, S: Value> host::IntoAny for $module::$Name<C, S> {
            type Any = AnyReplica<C, S>;
            fn any_message(message: Self::Message) -> AnyMessage<C, S> {
                AnyMessage::$Name(message)
            }
            fn any_timer(timer: Self::Timer) -> AnyTimer {
                AnyTimer::$Name(timer)
            }
            fn any_write(write: Self::Write) -> AnyWrite<C, S> {
                AnyWrite::$Name(write)
            }
            fn any_note(note: Self::Note) -> AnyNote {
                AnyNote::$Name(note)
            }
            fn storage_in(any: &mut AnyStorage<C, S>) -> Option<&mut Self::Storage> {
                if let AnyStorage::$Name(storage) = any { Some(storage) } else { None }
            }
        })+

        impl<C: Value, S: Value> host::IntoAny for AnyReplica<C, S> {
            type Any = Self;
            fn any_message(message: AnyMessage<C, S>) -> AnyMessage<C, S> {
                message
            }
            fn any_timer(timer: AnyTimer) -> AnyTimer {
                timer
            }
            fn any_write(write: AnyWrite<C, S>) -> AnyWrite<C, S> {
                write
            }
            fn any_note(note: AnyNote) -> AnyNote {
                note
            }
        }

        /// The event handlers of [`Protocol`], dispatched through a [`Host`].
        #[doc(hidden)]
        impl<C: Value, S: Value> AnyReplica<C, S> {
            #[inline(always)]
            pub fn host_message(host: impl Host<Self>, from: ReplicaId, message: AnyMessage<C, S>) {
                match message {
                    $(AnyMessage::$Name(message) => {
                        any::linked!($Name, host.step(move |replica: &mut $module::$Name<C, S>, out| replica.on_message(from, message, out)));
                    }),+
                }
            }

            pub fn host_timer(host: impl Host<Self>, timer: AnyTimer) {
                match timer {
                    $(AnyTimer::$Name(timer) => {
                        any::linked!($Name, host.step(|replica: &mut $module::$Name<C, S>, out| replica.on_timer(timer, out)));
                    }),+
                }
            }

            /// Passes `request` to the replica of `host`. `params` only selects the protocol.
            #[inline(always)]
            pub fn host_request(host: impl Host<Self>, params: &AnyParams, request: Request<C, S>) {
                match params {
                    $(AnyParams::$Name(_) => {
                        any::linked!($Name, host.step(|replica: &mut $module::$Name<C, S>, out| replica.on_request(request, out)));
                    }),+
                }
            }
        }

        impl<C: Value, S: Value> AnyMessage<C, S> {
            /// Returns the kind of this message.
            #[inline(always)]
            pub fn name(&self) -> MessageName {
                match self {
                    $(Self::$Name(message) => MessageName { protocol: ProtocolIndex::$Name as u8, kind: message.kind() }),+
                }
            }

            /// Returns the fields of this message from `sender` for display, without its entries.
            pub fn fields(&self, sender: ReplicaId) -> Vec<(&'static str, Datum)> {
                match self {
                    $(Self::$Name(message) => any::linked!($Name, message.fields(sender))),+
                }
            }

            /// Returns the consecutive log entries that this message carries, with the position of
            /// the first.
            pub fn entries(&self) -> Option<(Index, &Entries<C>)> {
                match self {
                    $(Self::$Name(message) => message.entries()),+
                }
            }

            /// Returns `Some(true)` if this reply grants a request, `Some(false)` if it refuses
            /// one, and `None` for other messages.
            pub fn grants(&self) -> Option<bool> {
                match self {
                    $(Self::$Name(message) => message.grants()),+
                }
            }
        }

        impl ProtocolTimer for AnyTimer {
            fn alarm(&self) -> TimerPurpose {
                match self {
                    $(Self::$Name(timer) => timer.alarm()),+
                }
            }
        }

        impl ProtocolParams for AnyParams {
            fn check(&self) -> Result<(), (&'static str, switchyard_text::Message)> {
                match self {
                    $(Self::$Name(params) => any::linked!($Name, params.check())),+
                }
            }
            /// Returns the minimum and maximum time that a replica waits for a silent leader.
            fn patience(&self) -> [switchyard_base::clock::Duration; 2] {
                match self {
                    $(Self::$Name(params) => params.patience()),+
                }
            }
            fn abilities(&self) -> Capabilities {
                match self {
                    $(Self::$Name(params) => params.abilities()),+
                }
            }
            fn round_trip_max(&self) -> switchyard_base::clock::Duration {
                match self {
                    $(Self::$Name(params) => params.round_trip_max()),+
                }
            }
            fn waits_for_all(&self) -> bool {
                match self {
                    $(Self::$Name(params) => params.waits_for_all()),+
                }
            }
        }

        impl Reason for AnyNote {
            fn milestone(&self) -> DecisionKind {
                match self {
                    $(Self::$Name(reason) => reason.milestone()),+
                }
            }
            /// Returns whether this decision causes the effects that follow it in the same handler.
            fn leads_on(&self) -> bool {
                match self {
                    $(Self::$Name(reason) => reason.leads_on()),+
                }
            }
            fn key(&self) -> &'static str {
                match self {
                    $(Self::$Name(reason) => any::linked!($Name, reason.key())),+
                }
            }
            fn fields(&self) -> Vec<(&'static str, Datum)> {
                match self {
                    $(Self::$Name(reason) => any::linked!($Name, reason.fields())),+
                }
            }
            /// Returns whether this reason adds information beyond the messages around it.
            fn is_news(&self) -> bool {
                match self {
                    $(Self::$Name(reason) => reason.is_news()),+
                }
            }
        }

        // All replicas of a cluster run the same protocol, so a message, timer or storage of
        // another protocol never occurs.
        impl<C: Value, S: Value> Protocol for AnyReplica<C, S> {
            type Command = C;
            type Snapshot = S;
            type Message = AnyMessage<C, S>;
            type Timer = AnyTimer;
            type Storage = AnyStorage<C, S>;
            type Write = AnyWrite<C, S>;
            type Params = AnyParams;
            type Note = AnyNote;

            fn start(boot: StartupConfig<Self>, out: &mut Outbox<Self>) -> Self {
                let StartupConfig { id, params, membership, storage } = boot;
                match params {
                    $(AnyParams::$Name(params) => host::out_of_line(|| {
                        any::linked!($Name, ());
                        let storage = match storage {
                            AnyStorage::$Name(storage) => storage,
                            _ => Default::default(),
                        };
                        let boot = StartupConfig { id, params, membership, storage };
                        Self::$Name(host::Hosted::start(|out| $module::$Name::start(boot, out), out))
                    })),+
                }
            }


            fn on_message(&mut self, from: ReplicaId, message: AnyMessage<C, S>, out: &mut Outbox<Self>) {
                match (self, message) {
                    $((Self::$Name(hosted), AnyMessage::$Name(message)) => {
                        any::linked!($Name, hosted.call(out, |replica, out| replica.on_message(from, message, out)));
                    }),+
                    _ => {}
                }
            }

            fn on_timer(&mut self, timer: AnyTimer, out: &mut Outbox<Self>) {
                match (self, timer) {
                    $((Self::$Name(hosted), AnyTimer::$Name(timer)) => {
                        any::linked!($Name, hosted.call(out, |replica, out| replica.on_timer(timer, out)));
                    }),+
                    _ => {}
                }
            }

            fn on_request(&mut self, request: Request<C, S>, out: &mut Outbox<Self>) {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, hosted.call(out, |replica, out| replica.on_request(request, out)))),+
                }
            }

            #[inline(always)]
            fn status(&self) -> Status {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, hosted.replica.status())),+
                }
            }

            fn term_at(&self, index: Index) -> Option<Term> {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, hosted.replica.term_at(index))),+
                }
            }

            fn entry(&self, index: Index) -> Option<&Entry<C>> {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, hosted.replica.entry(index))),+
                }
            }

            /// Returns whether the protocol guarantees Log Matching.
            fn has_one_past(&self) -> bool {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, hosted.replica.has_log_matching())),+
                }
            }

            /// Returns a protocol-specific invariant that this replica violates, if any.
            fn broken(&self) -> Option<Invariant> {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, host::out_of_line(|| hosted.replica.broken()))),+
                }
            }

            fn lease(&self) -> Option<AnyTimer> {
                match self {
                    $(Self::$Name(hosted) => hosted.replica.lease().map(AnyTimer::$Name)),+
                }
            }

            fn is_recovering(&self) -> bool {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, hosted.replica.is_recovering())),+
                }
            }

            fn last_proposed(&self) -> Index {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, hosted.replica.last_proposed())),+
                }
            }

            /// Returns whether `message` may be sent while earlier writes are not yet durable.
            fn release_early(message: &mut AnyMessage<C, S>, durable: &AnyStorage<C, S>, applied: Index) -> bool {
                match (message, durable) {
                    $((AnyMessage::$Name(message), AnyStorage::$Name(durable)) => {
                        $module::$Name::release_early(message, durable, applied)
                    }),+
                    _ => false,
                }
            }

            fn details(&self) -> Option<Details> {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, host::out_of_line(|| hosted.replica.details()))),+
                }
            }

            fn view(&self) -> ReplicaView {
                match self {
                    $(Self::$Name(hosted) => any::linked!($Name, host::out_of_line(|| hosted.replica.view()))),+
                }
            }

            #[inline(always)]
            fn write(storage: &mut AnyStorage<C, S>, write: AnyWrite<C, S>) {
                match write {
                    $(AnyWrite::$Name(write) => {
                        any::linked!($Name, ());
                        if !matches!(storage, AnyStorage::$Name(_)) {
                            host::out_of_line(|| *storage = AnyStorage::$Name(Default::default()));
                        }
                        if let AnyStorage::$Name(storage) = storage {
                            host::out_of_line(|| <$module::$Name<C, S> as Protocol>::write(storage, write));
                        }
                    }),+
                }
            }

            fn stored(storage: &AnyStorage<C, S>) -> StorageSummary {
                match storage {
                    AnyStorage::Blank => StorageSummary::default(),
                    $(AnyStorage::$Name(storage) => <$module::$Name<C, S> as Protocol>::stored(storage)),+
                }
            }

            fn with_log(params: &AnyParams, latest: Term, entries: Entries<C>) -> Option<AnyStorage<C, S>> {
                match params {
                    $(AnyParams::$Name(params) => {
                        $module::$Name::with_log(params, latest, entries).map(AnyStorage::$Name)
                    }),+
                }
            }
        }
    };
}

pub(super) use protocols;
