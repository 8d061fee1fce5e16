//! The books beside the playground, in which every figure and every measured number comes out of a run.
//!
//! [`book`] makes them, [`learn`] has what the lessons are made of, [`reference`] writes a page for every policy, [`guide`]
//! is for teachers, [`manual`] for users. [`landing`] and [`gallery`] are single pages in a [`frame`].

pub mod learn;
pub mod stills;
pub mod landing;
pub mod gallery;
pub mod frame;
pub mod reference;
pub mod guide;
pub mod manual;
pub mod book;
mod csp;

use std::path::{Path, PathBuf};
use switchyard_picture::text::Lang;

/// Both languages with the names of their folders.
pub const LANGUAGES: [(Lang, &str); 2] = [(Lang::En, "en"), (Lang::Zh, "zh")];

/// The folder `static`. `SWITCHYARD_SOURCES` names that of another checkout.
pub fn static_folder() -> PathBuf {
    let own = || Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).expect("it lies in web/site").join("static");
    std::env::var_os("SWITCHYARD_SOURCES").map_or_else(own, PathBuf::from)
}
