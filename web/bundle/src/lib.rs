//! The bundler: makes the files of the site out of its linked programs and its finished pages. `cargo xtask` compiles those and
//! calls it.

pub mod bind;
pub mod nesting;
pub mod minify;
pub mod packed;
pub mod page;
pub mod pages;
pub mod playground;
pub mod lab;
pub mod module;
pub mod optimise;
pub mod single;
pub mod offline;
pub mod sizes;
