//! The built site in a real browser, as a reader meets it. `cargo xtask test` builds the site and runs this; alone:
//! `cargo xtask build --debug`, then `cargo test --test e2e`.
//!
//! Every test has a tab and an origin of its own. It waits for what it expects instead of sleeping, and fails with an error
//! instead of a panic, so that the page at that moment is left as a picture in `target/e2e/`.
//!
//! The page's time passes while a test acts, and on a busy machine a test is slow. So a test that depends on a moment opens a
//! link to it (`open_at`), takes a scenario in which nothing intervenes (`open_calm`), or holds the clock (`virtual_clock`).
//!
//! By default a reader's main paths run. `cargo xtask test --all` takes the published build, and adds the tests that are marked
//! `#[ignore = "with --all"]`, and every width, theme and page of which `few` otherwise takes a sample.

mod newcomer;
mod pictures;
mod experiment;
mod legible;
mod present;
mod jobs;
mod opening;
mod loading;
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
mod builder;
mod clip;
mod scorm;
mod shipped;
mod database;
mod elastic;
mod embed;
mod snippet;
mod converters;
mod exercises;
mod maker;
mod script;
mod puzzles;
mod widths;
mod words;
mod module;
mod files;
mod containers;
mod cluster;
mod lab;
mod served;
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
mod places;
mod lessons;
mod teaching;
mod links;
mod offline;
mod site;
mod shots;
mod firefox;
mod trunk;

use switchyard_tests::{harness, page};
