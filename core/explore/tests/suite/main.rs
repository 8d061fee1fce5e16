//! The explorer against a search that keeps every state, and the models against published counts.

mod reference;
mod graphs;
mod models;
mod fingerprints;
