//! Tests that parse the generated SVG and check its geometry and text.

mod samples;
mod svg_helpers;
mod captions;
mod operations;
mod messages;
mod pictures;
mod reading;
mod svg;
