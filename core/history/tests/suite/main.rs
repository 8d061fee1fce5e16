//! One program for all tests, since each costs a link.

mod chance;
mod cases;
mod order;
mod weaker;
mod transactions;
mod reading;
mod telling;
mod stores;
