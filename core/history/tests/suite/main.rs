//! All integration tests in one binary, because each additional binary costs link time.

mod random;
mod cases;
mod order;
mod weak_models;
mod transactions;
mod registers;
mod reading;
mod describing;
mod stores;
mod workloads;
