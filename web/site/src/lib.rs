//! The static site around the playground (the interactive simulator). Every figure and measured
//! number in its books (collections of documentation pages) is computed by a simulation run.
//!
//! [`book`] builds the books, [`learn`] renders the lessons, and [`mod@reference`] writes a page
//! for every policy. [`guide`] is for teachers, [`manual`] for users and [`development`] for
//! contributors. [`landing`] and [`gallery`] are single pages that use the template in
//! [`page_template`]. Both show the [`featured`] scenarios. The students' forms in [`homework`] use
//! that template too.

pub mod learn;
pub mod stills; // static images of runs
mod miniature;
mod poster;
pub mod featured;
pub mod subjects;
pub mod landing;
pub mod gallery;
pub mod homework;
pub mod page_template;
pub mod reference;
pub mod guide;
pub mod manual;
pub mod development;
pub mod book;
mod csp;

use std::path::{Path, PathBuf};
use switchyard_view::text::Lang;

/// Both languages with the names of their folders.
pub const LANGUAGES: [(Lang, &str); 2] = [(Lang::En, "en"), (Lang::Zh, "zh")];

/// Returns the repository's `static` folder. Set `SWITCHYARD_SOURCES` to use that of another
/// checkout.
pub fn static_folder() -> PathBuf {
    let default_folder = || {
        Path::new(env!("CARGO_MANIFEST_DIR"))
            .ancestors()
            .nth(2)
            .expect("the crate is in web/site")
            .join("static")
    };
    std::env::var_os("SWITCHYARD_SOURCES").map_or_else(default_folder, PathBuf::from)
}
