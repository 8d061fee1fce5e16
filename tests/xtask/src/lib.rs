//! The implementation of `cargo xtask`, with its modules in the order in which a fresh machine
//! needs them. It calls cargo and the programs that write the site, `web/bundle` and `web/site`.
//! The end-to-end tests use the same server and the same browser.

pub mod step;
pub mod files;
pub mod tools;
pub mod workspace;
pub mod serve;
pub mod sources;
mod css_nesting;
pub mod minify;
pub mod site;
pub mod programs;
pub mod licences;
pub mod server;
pub mod browser;
pub mod checks;
mod doc_comments;
mod source_search;
pub mod lint;
pub mod plan;
pub mod changed;
pub mod test;
pub mod summary;
pub mod stopwatch;
pub mod report;
pub mod dist;

pub use switchyard_support::scope;
