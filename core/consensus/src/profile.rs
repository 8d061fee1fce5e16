//! Profiles: the terminology, reasons, invariants and mistakes of a protocol.

use super::{Ballot, Index, Invariant, ReplicaSet, Term};
use serde::Serialize;
use switchyard_base::ids::ReplicaId;

/// The questions that [`Profile::rosetta`] answers, in its order.
pub const ROSETTA: [&str; 14] = [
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

/// A protocol for readers, in English.
#[derive(Debug)]
pub struct Profile {
    /// How its terms are written.
    pub numbering: Numbering,
    /// Its answers to [`ROSETTA`]. The first is its word for a term.
    pub rosetta: [&'static str; ROSETTA.len()],
    /// What a change of leader is busy with while there is a pre-candidate, a candidate, and a leader that has not answered.
    pub failover: [&'static str; 3],
    /// What is checked of it besides [`Invariant::COMMON`].
    pub promises: &'static [Invariant],
    /// The rules that its parameter `mistake` can break.
    pub mistakes: &'static [BrokenRule],
    /// A sentence for each [`super::Reason::key`], with `{node}` and the reason's fields to be filled in.
    pub reasons: &'static [(&'static str, &'static str)],
}

/// How the terms, ballots, epochs or views of a protocol fit into a [`Term`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Numbering {
    /// As they are.
    #[default]
    FromOne,
    /// View 0 is term 1.
    FromZero,
    /// Sixteen times the round, plus the replica.
    Ballots,
}

impl Numbering {
    /// The number as its protocol writes it.
    pub fn label(self, term: Term) -> String {
        match self {
            Self::FromOne => term.to_string(),
            Self::FromZero => term.0.saturating_sub(1).to_string(),
            Self::Ballots => Ballot(term).to_string(),
        }
    }

    /// Which term it is, counted from 1. The ballots of one round count as one.
    pub fn ordinal(self, term: Term) -> u64 {
        if self == Self::Ballots { Ballot(term).round() } else { term.0 }
    }
}

/// A classic mistake.
#[derive(Debug, PartialEq, Eq)]
pub struct BrokenRule {
    /// The value of the parameter `mistake`.
    pub key: &'static str,
    /// What it changes, as a question.
    pub question: &'static str,
    /// The invariants of which one is violated first. None where the harm is a stale read or a lack of progress.
    pub breaks: &'static [Invariant],
    /// A scenario that breaks one of them, or meets its own claims, with the mistake and not without it.
    pub example: &'static str,
}

/// The value of a named field of a replica or a reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(untagged)]
pub enum Datum {
    /// The same in every language.
    Text(String),
    /// Replicas, to be shown by their names.
    Replicas(ReplicaSet),
}

macro_rules! written {
    ($($Type:ty),+) => {
        $(impl From<$Type> for Datum {
            fn from(value: $Type) -> Self {
                Self::Text(value.to_string())
            }
        })+
    };
}

written!(u64, bool, Term, Index, Ballot);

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

/// Makes a protocol's `Why` and `REASONS`: for each reason its fields, its milestone and its sentence.
macro_rules! reasons {
    ($schema:literal: $($Name:ident { $($field:ident: $Type:ty),* } => $milestone:expr, $sentence:literal;)+) => {
        /// The reason of a decision.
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
            fn milestone(&self) -> $crate::Milestone {
                match *self {
                    $(Self::$Name { $($field),* } => $milestone),+
                }
            }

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

/// Makes a protocol's `Mistake`, the parameter that chooses one, and `MISTAKES`. Examples are in `mistakes/KEY.yaml`.
///
/// A released `Mistake` takes no more variants, so those in braces at the end have only their keys. Raft reads them
/// into its `Rules`, the other protocols in [`super::Protocol::break_rule`].
macro_rules! mistakes {
    (
        $($Name:ident $key:literal [$($breaks:ident),*] $question:literal;)+
        $({ $($later:literal [$($also:ident),*] $asks:literal;)+ })?
    ) => {
        /// A rule that is broken on purpose.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum Mistake {
            $(#[doc = $question] $Name),+
        }

        impl Mistake {
            pub(super) const PARAM: switchyard_base::policy::Param = switchyard_base::policy::Param {
                key: $crate::MISTAKE,
                help: "Breaks one rule on purpose, to show what it is needed for.",
                kind: switchyard_base::policy::ParamKind::Choice { options: &["none", $($key,)+ $($($later,)+)?], default: 0 },
            };

            pub(super) fn of(values: $crate::common::KeyedValues<'_>) -> Option<Self> {
                let place = values.get(Self::PARAM.key, switchyard_base::policy::Values::choice);
                [$(Self::$Name),+].get(place.checked_sub(1)?).copied()
            }
        }

        const MISTAKES: &[$crate::BrokenRule] = &[
            $(mistakes!(@rule $key [$($breaks),*] $question),)+
            $($(mistakes!(@rule $later [$($also),*] $asks),)+)?
        ];
    };
    (@rule $key:literal [$($breaks:ident),*] $question:literal) => {
        $crate::BrokenRule {
            key: $key,
            question: $question,
            example: include_str!(concat!("mistakes/", $key, ".yaml")),
            breaks: &[$($crate::Invariant::$breaks),*],
        }
    };
}

/// Implements [`super::PeerMessage`] for a protocol's `Message`: for each kind its pattern, name and purpose, and whether it
/// grants what was asked for.
macro_rules! kinds {
    ($($pattern:pat => $Name:ident, $Purpose:ident, $grants:expr;)+) => {
        impl<C: $crate::Value, S: $crate::Value> $crate::PeerMessage for Message<C, S> {
            const KINDS: &'static [(&'static str, $crate::Purpose)] =
                &[$((stringify!($Name), $crate::Purpose::$Purpose)),+];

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

pub(super) use {kinds, mistakes, reasons};
