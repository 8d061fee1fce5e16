//! A model checker: it visits every state of a small system, breadth first.

mod model;

pub use model::{Expect, Model, Property};
