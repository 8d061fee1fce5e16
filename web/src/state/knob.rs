//! A knob that was turned.

use std::rc::Rc;
use switchyard::scenario::Scenario;

/// The scenario whose knob was turned, and where to. The values of the knob stay those of that scenario.
#[derive(Clone, Debug)]
pub struct KnobState {
    /// The scenario as it was written.
    pub origin: Rc<Scenario>,
    /// Its place among the built-in ones.
    pub builtin: Option<usize>,
    /// The place of the value.
    pub choice: usize,
}

// A scenario may have a million tasks, and choices are compared for every frame.
impl PartialEq for KnobState {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.origin, &other.origin) && self.choice == other.choice
    }
}
