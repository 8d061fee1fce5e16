//! Protocol profiles: the terminology, decision reasons, invariants and mistakes (deliberate bugs)
//! of a protocol.

use super::{Ballot, Index, Invariant, ReplicaSet, Term};
use serde::Serialize;
use switchyard_base::ids::ReplicaId;

/// The row labels of the table that compares the protocols, in the order of [`Profile::rosetta`].
pub const COMPARISON_ROWS: [&str; 14] = [
    "Term or equivalent",
    "Leader role",
    "Other roles",
    "Log position",
    "Election message",
    "Who may lead",
    "Uncommitted entries after failover",
    "Replication message",
    "Committed",
    "Messages per command",
    "Round trips per command",
    "Disk writes per command per replica",
    "Messages for a new leader",
    "Disk writes for a new leader",
];

/// A human-readable description of a protocol, in English.
#[derive(Debug)]
pub struct Profile {
    /// The notation of the protocol's terms.
    pub numbering: Numbering,
    /// The protocol's column in the comparison table, with one cell per row of [`COMPARISON_ROWS`].
    /// The first is its word for a term.
    pub rosetta: [&'static str; COMPARISON_ROWS.len()],
    /// The labels of the three phases of a failover: while there is a pre-candidate, a candidate,
    /// and a leader that has not yet answered.
    pub failover: [&'static str; 3],
    /// The invariants that are checked for this protocol in addition to [`Invariant::COMMON`].
    pub promises: &'static [Invariant],
    /// The rules that the protocol's parameter `mistake` can break.
    pub mistakes: &'static [BrokenRule],
    /// A sentence for each [`super::Reason::key`], with `{node}` and the reason's fields to be
    /// filled in.
    pub reasons: &'static [(&'static str, &'static str)],
}

/// The encoding of a protocol's terms, ballots, epochs or views as a [`Term`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Numbering {
    /// The protocol's number equals the term.
    #[default]
    FromOne,
    /// The protocol counts from 0, so view 0 is term 1.
    FromZero,
    /// The term is 16 times the ballot's round, plus the replica ID.
    Ballots,
}

impl Numbering {
    /// Formats `term` in the protocol's own notation.
    pub fn label(self, term: Term) -> String {
        match self {
            Self::FromOne => term.to_string(),
            Self::FromZero => term.0.saturating_sub(1).to_string(),
            Self::Ballots => Ballot(term).to_string(),
        }
    }

    /// Returns the ordinal number of `term`, counted from 1. The ballots of one round count as one.
    pub fn ordinal(self, term: Term) -> u64 {
        if self == Self::Ballots { Ballot(term).round() } else { term.0 }
    }
}

/// A classic implementation mistake that can be enabled on purpose.
#[derive(Debug, PartialEq, Eq)]
pub struct BrokenRule {
    /// The value of the parameter `mistake`.
    pub key: &'static str,
    /// A description of the mistake, phrased as a question.
    pub question: &'static str,
    /// The invariants of which one is violated first. Empty if the harm is a stale read or a lack
    /// of progress.
    pub breaks: &'static [Invariant],
    /// A scenario, in YAML, that violates one of `breaks` or meets its own stated expectations with
    /// the mistake, and does not without it.
    pub example: &'static str,
}

/// The value of a named field of a replica or a reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub enum Datum {
    /// Text that needs no translation.
    Text(String),
    /// Replicas, to be shown by their names.
    Replicas(ReplicaSet),
}

macro_rules! impl_from_display {
    ($($Type:ty),+) => {
        $(impl From<$Type> for Datum {
            fn from(value: $Type) -> Self {
                Self::Text(value.to_string())
            }
        })+
    };
}

impl_from_display!(u64, bool, Term, Index, Ballot);

impl From<ReplicaSet> for Datum {
    fn from(replicas: ReplicaSet) -> Self {
        Self::Replicas(replicas)
    }
}

impl From<ReplicaId> for Datum {
    fn from(replica: ReplicaId) -> Self {
        Self::Replicas(ReplicaSet::EMPTY.with(replica))
    }
}

/// Builds a list of named values, each converted to a [`Datum`].
macro_rules! fields {
    ($($name:literal: $value:expr),*) => {
        vec![$(($name, $crate::Datum::from($value))),*]
    };
}

pub(crate) use fields;

/// Generates a protocol's enum of decision reasons, `Why`, and its table `REASONS`, from each
/// reason's fields, milestone (its protocol-independent `DecisionKind`) and sentence.
macro_rules! reasons {
    ($schema:literal: $($Name:ident { $($field:ident: $Type:ty),* } => $milestone:expr, $sentence:literal;)+) => {
        /// The reason for a decision.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, serde::Serialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = $schema))]
        #[serde(tag = "why", rename_all = "snake_case")]
        #[allow(missing_docs)]
        pub enum Why {
            $(#[doc = $sentence] $Name { $($field: $Type),* }),+
        }

        const REASONS: &[(&str, &str)] = &[$((stringify!($Name), $sentence)),+];

        impl $crate::Reason for Why {
            #[allow(unused_variables)]
            fn milestone(&self) -> $crate::DecisionKind {
                match *self {
                    $(Self::$Name { $($field),* } => $milestone),+
                }
            }

            // Every such decision is the cause of the effects that follow it.
            fn leads_on(&self) -> bool {
                true
            }

            fn key(&self) -> &'static str {
                match self {
                    $(Self::$Name { .. } => stringify!($Name)),+
                }
            }

            fn fields(&self) -> Vec<(&'static str, $crate::Datum)> {
                match *self {
                    $(Self::$Name { $($field),* } => vec![$((stringify!($field), $field.into())),*]),+
                }
            }
        }
    };
}

/// Generates a protocol's `Mistake` enum, the parameter that selects one, and `MISTAKES`. Examples
/// are in `mistakes/KEY.yaml`.
macro_rules! mistakes {
    ($($Name:ident $key:literal [$($breaks:ident),*] $question:literal;)+) => {
        /// A rule that is broken on purpose.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum Mistake {
            $(#[doc = $question] $Name),+
        }

        impl Mistake {
            pub(super) const PARAM: switchyard_base::policy::Param = switchyard_base::policy::Param {
                key: $crate::MISTAKE_PARAM_KEY,
                help: "Injects a bug that breaks one rule of the protocol, to show why the rule is needed.",
                kind: switchyard_base::policy::ParamKind::Choice { options: &["none", $($key),+], default: 0 },
            };

            pub(super) fn from_values(values: switchyard_base::policy::KeyedValues<'_>) -> Option<Self> {
                let choice = values.choice(Self::PARAM.key);
                [$(Self::$Name),+].get(choice.checked_sub(1)?).copied()
            }
        }

        const MISTAKES: &[$crate::BrokenRule] = &[
            $($crate::BrokenRule {
                key: $key,
                question: $question,
                example: include_str!(concat!("mistakes/", $key, ".yaml")),
                breaks: &[$($crate::Invariant::$breaks),*],
            }),+
        ];
    };
}

/// Implements [`super::PeerMessage`] for a protocol's `Message`: for each kind its pattern, name
/// and purpose, and whether it grants what was asked for.
macro_rules! impl_peer_message {
    ($($pattern:pat => $Name:ident, $Purpose:ident, $grants:expr;)+) => {
        impl<C: $crate::Value, S: $crate::Value> $crate::PeerMessage for Message<C, S> {
            const KINDS: &'static [(&'static str, $crate::MessagePurpose)] =
                &[$((stringify!($Name), $crate::MessagePurpose::$Purpose)),+];

            fn kind(&self) -> u8 {
                enum Kind {
                    $($Name),+
                }
                match self {
                    $($pattern => Kind::$Name as u8),+
                }
            }

            fn grants(&self) -> Option<bool> {
                match self {
                    $($pattern => $grants),+
                }
            }
        }
    };
}

pub(super) use {impl_peer_message, mistakes, reasons};
