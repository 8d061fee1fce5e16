//! The implementation of `cargo xtask`, with its modules in the order in which a fresh machine needs them. The end-to-end
//! tests use the same server and the same browser.

pub mod step;
pub mod tools;
pub mod workspace;
pub mod serve;
pub mod sources;
pub mod site;
pub mod programs;
pub mod playground;
pub mod page;
pub mod pages;
pub mod split;
pub mod shorten;
pub mod module;
pub mod lab;
pub mod optimise;
pub mod sizes;
pub mod server;
pub mod browser;
pub mod check;
pub mod single;
pub mod offline;
pub mod summary;
pub mod stopwatch;
pub mod report;

pub use switchyard_support::scope;
