//! Helpers that the tests of several crates share. It knows no other crate of the project, so none is compiled twice for it.

pub mod growth;
pub mod scope;
