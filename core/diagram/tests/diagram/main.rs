//! Tests that parse the generated SVG and check its geometry and text.

mod samples;
mod seen;
mod stories;
mod operations;
mod messages;
mod pictures;
mod reading;
