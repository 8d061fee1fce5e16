//! End-to-end tests of the built site in a real browser. `cargo xtask test` builds the site and
//! runs them. To run only these, use `cargo xtask build --debug` and then `cargo test --test e2e`.
//!
//! Every test has its own tab and origin. Tests wait for conditions instead of sleeping, and return
//! errors instead of panicking, so that a screenshot of the failure can be saved in `target/e2e/`.
//!
//! Simulated time keeps passing while a test acts, and tests are slow on a busy machine. A test
//! that depends on timing therefore opens a link to a fixed time (`open_at`), uses a scenario
//! without scripted faults (`open_without_faults`), or controls the clock
//! (`install_virtual_clock`).
//!
//! `cargo xtask test` runs the tests in `tests/main-paths.txt`, and `--rest` the others. `--all`
//! uses the published build, and adds the tests marked `#[ignore = "with --all"]` and every width,
//! theme and page that is otherwise only sampled.

mod newcomer;
mod pictures;
mod picture_controls;
mod system_picture;
mod experiment;
mod legibility;
mod presentation_mode;
mod stories;
mod scheduling_sandbox;
mod beat;
mod jobs;
mod blocking; // The longest task on the main thread.
mod opening;
mod loading;
mod small_program;
mod crash;
mod leader;
mod control_plane;
mod playback;
mod batch;
mod branches;
mod user_actions;
mod views;
mod sharing;
mod resilience;
mod saving;
mod forms;
mod export;
mod builder;
mod settings;
mod clip; // Video export.
mod scorm;
mod site_artifacts;
mod database;
mod elastic; // Autoscaling.
mod embed;
mod snippet;
mod variants; // The control and the numbers of an embedded figure.
mod stills;
mod converters;
mod exercises;
mod splice; // Scores and states in an online textbook.
mod exercise_maker;
mod briefs;
mod script;
mod quickjs; // The engine of students' Raft nodes.
mod puzzles;
mod own_raft;
mod editor;
mod widths;
mod tooltips;
mod menu;
mod module; // The simulator as an ES module.
mod files;
mod containers;
mod cluster;
mod lab;
mod serve_command;
mod funnel; // The view of how filters and scores narrow down the nodes.
mod graph;
mod focus;
mod keyboard;
mod palette;
mod zoom_and_touch;
mod race; // Side-by-side comparison of policies.
mod protocols;
mod typed_paxos;
mod accessibility;
mod layout;
mod pseudo_locale;
mod landing;
mod navigation;
mod gallery;
mod shell; // The header, the chooser and the playback bar.
mod lessons;
mod teaching;
mod typed_logs;
mod links;
mod offline;
mod site;
mod screenshots;
mod other_browsers; // Firefox and WebKit.
mod trunk;

use switchyard_tests::{harness, page};
