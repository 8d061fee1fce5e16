//! The Rust API of the latest release, which has that of all earlier ones. It passes by compiling.

#[path = "../released/3/api.rs"]
mod api;
