//! All integration tests in one binary, because each additional binary costs link time.

mod random;
mod cases;
mod order;
mod weaker;
mod transactions;
mod registers;
mod reading;
mod describing;
mod stores;
mod workloads;
