//! The book for contributors, as Markdown in `static/development`.

use crate::book::{Book, link_assets, read_static};
use crate::{LANGUAGES, manual};
use anyhow::Result;
use std::fs;
use std::path::Path;
use switchyard_navigation::SiteSection;

const SOURCE_FOLDER: &str = "development";

/// The contributors' book.
pub const BOOK: Book = Book {
    section: SiteSection::Development,
    source_folder: SOURCE_FOLDER,
    load_chapters: |lang, runs| manual::chapters(SOURCE_FOLDER, lang, runs),
    lists_lessons: false,
    is_printable: false,
    translations: &[(
        "tagline",
        "How to find your way in Switchyard's code, and how to test, extend and release it.",
        "Switchyard 的代码结构，以及怎样测试、扩展和发布。",
    )],
};

/// The pages that were released as part of the manual.
const MOVED_PAGES: [&str; 5] =
    ["crates.html", "checks.html", "extending.html", "style.html", "releasing.html"];

/// Writes a redirect at each former address of a chapter, into the site at `out`.
///
/// # Errors
/// Returns an error if the template cannot be read or a page cannot be written.
pub fn write_redirects(out: &Path, assets: &[(&str, String)]) -> Result<()> {
    let template = link_assets(&read_static("book/moved.html")?, assets)
        .replace("[[root]]", &manual::BOOK.root_path());
    for (_, language) in LANGUAGES {
        let old_folder = out.join(manual::BOOK.section.folder()).join(language);
        for page in MOVED_PAGES {
            let address = format!("{}/{language}/{page}", BOOK.section.folder());
            fs::write(old_folder.join(page), template.replace("[[address]]", &address))?;
        }
    }
    Ok(())
}
