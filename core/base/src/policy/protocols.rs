//! The methods of a policy that is a consensus protocol. An inherent `impl` has to stand in the crate of its type, so the family of
//! protocols supplies them through a trait.

use super::{Family, Policy};

/// The family of consensus protocols. Each function is the method of [`Policy`] with the same name.
#[allow(missing_docs)]
pub trait Protocols: Family + Sized {
    type Numbering;
    type Abilities;

    fn numbering(policy: &Policy<Self>) -> Self::Numbering;
    fn abilities(policy: &Policy<Self>) -> Option<Self::Abilities>;
    fn mistake(policy: &Policy<Self>) -> Option<&'static str>;
    fn with_settings_of(policy: Policy<Self>, other: &Policy<Self>) -> Policy<Self>;
}

impl<F: Protocols> Policy<F> {
    /// How it numbers periods.
    pub fn numbering(&self) -> F::Numbering {
        F::numbering(self)
    }

    /// What its protocol supports; `None` with one control node.
    pub fn abilities(&self) -> Option<F::Abilities> {
        F::abilities(self)
    }

    /// The key of the rule that is broken on purpose.
    pub fn mistake(&self) -> Option<&'static str> {
        F::mistake(self)
    }

    /// The same protocol with the size, timers and disks of `other`, wherever it has defaults.
    #[must_use]
    pub fn with_settings_of(self, other: &Self) -> Self {
        F::with_settings_of(self, other)
    }
}
