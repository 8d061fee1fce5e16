//! The trait of a model: its states, steps and properties.

/// The maximum number of properties in a model.
pub const PROPERTIES_MAX: usize = 64;

/// A transition system for the model checker to explore.
///
/// Every method must be deterministic: the search stores steps instead of states, and replays them.
pub trait Model: Sync {
    /// The state of the whole system.
    type State: Clone + Send + Sync;
    /// A transition between states.
    type Step: Clone + Send;

    /// Returns the initial state.
    fn start(&self) -> Self::State;

    /// Appends the steps that are enabled in `state` to `steps`, in an order that depends only on
    /// the state.
    fn steps(&self, state: &Self::State, steps: &mut Vec<Self::Step>);

    /// Returns the state after the enabled `step`, or `None` if the step changes nothing or leaves
    /// the model's bounds.
    fn next(&self, state: &Self::State, step: &Self::Step) -> Option<Self::State>;

    /// Returns a hash that is equal for equivalent states. Under symmetry reduction, states that
    /// differ only in node names are equivalent.
    fn fingerprint(&self, state: &Self::State) -> u64;

    /// Returns the properties to check.
    fn properties(&self) -> Vec<Property>;

    /// Returns whether `state` meets the condition of the property at index `property`.
    fn holds(&self, property: usize, state: &Self::State) -> bool;
}

/// A condition on states, and when it has to hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Property {
    /// The property's key, such as `election_safety`.
    pub name: &'static str,
    /// The states in which the condition must hold.
    pub expect: Expect,
}

/// The temporal quantifier of a property, which selects the states where its condition must hold.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expect {
    /// The condition holds in every reachable state.
    Always,
    /// The condition holds in at least one reachable state.
    Sometimes,
    /// The condition holds somewhere on every terminating path.
    Eventually,
}
