//! The built site in a real browser, as a reader meets it. `cargo xtask test` builds the site and runs this; alone:
//! `cargo xtask build`, then `cargo test -p switchyard-tests --features e2e --test e2e`.
//!
//! Every test has a browser and a profile of its own. It waits for what it expects instead of sleeping, and fails with an
//! error instead of a panic, so that the page at that moment is left as a picture in `target/e2e/`.

mod harness;
mod page;

mod newcomer;
mod present;
mod jobs;
mod opening;
mod parts;
mod crash;
mod leader;
mod plane;
mod time;
mod batch;
mod branches;
mod verbs;
mod views;
mod sharing;
mod resilience;
mod saving;
mod export;
mod database;
mod elastic;
mod embed;
mod snippet;
mod converters;
mod exercises;
mod widths;
mod words;
mod module;
mod files;
mod containers;
mod cluster;
mod lab;
mod funnel;
mod graph;
mod focus;
mod keyboard;
mod palette;
mod reach;
mod race;
mod protocols;
mod access;
mod looks;
mod stretched;
mod landing;
mod lessons;
mod links;
mod offline;
mod site;
mod shots;
