//! Adapts a `stateright` model to our `Model` trait, to separate the gain of our search from the
//! gain of a leaner model.

use stateright::Expectation;
use std::hash::Hash;
use switchyard_explore::{Expect, Model, Property, fingerprint};

/// A model that is borrowed from `stateright`, for our model checker to search.
pub struct Borrowed<M: stateright::Model> {
    model: M,
    properties: Vec<stateright::Property<M>>,
}

impl<M: stateright::Model> Borrowed<M> {
    pub fn new(model: M) -> Self {
        Self { properties: model.properties(), model }
    }
}

impl<M> Model for Borrowed<M>
where
    M: stateright::Model<State: Clone + Hash + Send + Sync, Action: Clone + Send> + Sync,
{
    type State = M::State;
    type Step = M::Action;

    fn start(&self) -> M::State {
        self.model.init_states().remove(0)
    }

    fn steps(&self, state: &M::State, steps: &mut Vec<M::Action>) {
        self.model.actions(state, steps);
    }

    fn next(&self, state: &M::State, step: &M::Action) -> Option<M::State> {
        self.model.next_state(state, step.clone())
    }

    fn fingerprint(&self, state: &M::State) -> u64 {
        fingerprint(state)
    }

    fn properties(&self) -> Vec<Property> {
        let expect = |expectation: &Expectation| match expectation {
            Expectation::Always => Expect::Always,
            Expectation::Sometimes => Expect::Sometimes,
            Expectation::Eventually => Expect::Eventually,
        };
        self.properties
            .iter()
            .map(|property| Property { name: property.name, expect: expect(&property.expectation) })
            .collect()
    }

    fn holds(&self, property: usize, state: &M::State) -> bool {
        (self.properties[property].condition)(&self.model, state)
    }
}
