//! The methods of a policy that is a consensus protocol. An inherent `impl` must be in the crate
//! that defines its type, so the family of protocols supplies them through a trait.

use super::{Family, Policy};

/// The family (the table of interchangeable policies) of consensus protocols. Each function
/// implements the corresponding method of [`Policy`].
#[allow(missing_docs)]
pub trait Protocols: Family + Sized {
    /// The way in which a protocol numbers its leadership periods.
    type Numbering;
    /// The features that a protocol supports.
    type Abilities;

    fn numbering(policy: &Policy<Self>) -> Self::Numbering;
    fn abilities(policy: &Policy<Self>) -> Option<Self::Abilities>;
    /// Returns the key of the protocol rule that is deliberately violated, if any.
    fn mistake(policy: &Policy<Self>) -> Option<&'static str>;
    fn with_settings_of(policy: Policy<Self>, other: &Policy<Self>) -> Policy<Self>;
}

impl<F: Protocols> Policy<F> {
    /// Returns how the protocol numbers its leadership periods, such as terms or ballots.
    pub fn term_numbering(&self) -> F::Numbering {
        F::numbering(self)
    }

    /// Returns the features that the protocol supports, or `None` for a single control node.
    pub fn abilities(&self) -> Option<F::Abilities> {
        F::abilities(self)
    }

    /// Returns the key of the protocol rule that is deliberately violated, if any.
    pub fn injected_bug(&self) -> Option<&'static str> {
        F::mistake(self)
    }

    /// Returns this protocol with the cluster size, timers, disk and session settings of `other` in
    /// place of its own. If both are the same protocol, every parameter but the deliberately
    /// violated rule is copied.
    #[must_use]
    pub fn with_settings_of(self, other: &Self) -> Self {
        F::with_settings_of(self, other)
    }
}
