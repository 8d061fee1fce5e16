//! All integration tests of the consistency checkers for operation histories, in one binary,
//! because each additional binary costs link time.

mod random;
mod cases; // exercises given as JSON
mod order; // linearizability and sequential consistency
mod weak_models;
mod transactions;
mod isolation;
mod registers;
mod reading; // parsing of history files
mod misreadings;
mod describing; // descriptions of verdicts
mod clocks;
mod stores;
mod workloads;
