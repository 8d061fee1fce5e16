//! The explorer against a search that keeps every state, and the models against published counts.

mod models;
