//! The trait of a model: its states, steps and properties.

/// The most properties that a model may have.
pub const PROPERTIES_MAX: usize = 64;

/// A system whose every step can be chosen.
///
/// Every method has to give the same answer each time: the search keeps steps instead of states, and takes them again.
pub trait Model: Sync {
    /// The whole system at one moment.
    type State: Clone + Send + Sync;
    /// One thing that can happen.
    type Step: Clone + Send;

    /// Where it begins.
    fn start(&self) -> Self::State;

    /// Adds what can happen in `state` to `steps`, in an order that depends on the state alone.
    fn steps(&self, state: &Self::State, steps: &mut Vec<Self::Step>);

    /// Where one of those steps leads; `None` where it changes nothing or leaves the model's bounds.
    fn next(&self, state: &Self::State, step: &Self::Step) -> Option<Self::State>;

    /// Equal for states that count as one. Under symmetry these are all that differ only in the names of their nodes.
    fn fingerprint(&self, state: &Self::State) -> u64;

    /// What is asked about it.
    fn properties(&self) -> Vec<Property>;

    /// True when `state` meets the condition of the property at this place.
    fn holds(&self, property: usize, state: &Self::State) -> bool;
}

/// A condition on states, and when it has to hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// Its key, such as `election_safety`.
    pub name: &'static str,
    /// When.
    pub expect: Expect,
}

/// When a condition has to hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expect {
    /// In every state that can be reached.
    Always,
    /// In at least one.
    Sometimes,
    /// Somewhere on every path that ends.
    Eventually,
}
