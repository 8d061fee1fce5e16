//! One program for all tests, since each costs a link.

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
