//! The bundler, which assembles the site from compiled wasm programs and generated pages.
//! `cargo xtask` builds those and then runs it.

pub mod bind; // JavaScript glue from wasm-bindgen.
pub mod packed; // LZMA2-compressed copies of the programs.
pub mod page;
pub mod entry_pages;
pub mod playground; // The simulator's main page.
pub mod landing; // The early download of the small program.
pub mod quickjs; // The engine of students' Raft nodes.
pub mod editor; // CodeMirror.
pub mod lab; // The page for experiments and operation histories.
pub mod module; // The simulator as an ES module.
pub mod optimise;
pub mod single_file;
pub mod preview_tags; // The previews of links in chat programs.
pub mod offline;
pub mod trunk; // The rest of what `trunk serve` serves.
pub mod sizes;
