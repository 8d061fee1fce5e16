//! Tests the model checker against a search that stores every state, and the models against
//! published state counts.

mod reference;
mod graphs;
mod models;
mod fingerprints;
