//! The bundler, which assembles the site from compiled wasm programs and generated pages.
//! `cargo xtask` builds those and then runs it.

pub mod bind;
pub mod css_nesting;
pub mod minify;
pub mod packed;
pub mod page;
pub mod entry_pages;
pub mod playground;
pub mod lab;
pub mod module;
pub mod optimise;
pub mod single_file;
pub mod offline;
pub mod sizes;
