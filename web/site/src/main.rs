//! Builds the site around the playground (the interactive simulator): its mdBook books, landing
//! page, scenario gallery and stills (static fallback images of scenarios).

use anyhow::Result;
use clap::Parser;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard_books::featured::FeaturedCards;
use switchyard_books::{book, gallery, homework, landing, learn, stills};
use xtask::sources::BOOK_FOLDERS;

/// Writes the first page, the gallery and the books, in both languages
#[derive(Parser)]
struct Cli {
    /// The folder of the site; each book has a folder in it
    out: PathBuf,
    /// Rewrite only what depends on these books, in a finished site
    #[arg(long, value_name = "BOOK", num_args = 1.., value_parser = BOOK_FOLDERS)]
    edited: Vec<String>,
    /// Write only these lessons, in place of the site's lessons
    #[arg(long, value_name = "NAME", num_args = 1.., conflicts_with = "edited")]
    lessons: Vec<String>,
}

fn build_site(out: &Path) -> Result<()> {
    book::build(out)?;
    write_landing_and_gallery(out)?;
    homework::build(out)?;
    gallery::write_images(out)?;
    stills::build(&out.join("embed/stills"))
}

/// Rewrites the pages that depend on the books in the `edited` source folders.
fn update_site(out: &Path, edited: &[String]) -> Result<()> {
    book::rewrite(out, edited)?;
    // The landing page counts the lessons, and the gallery links to them.
    if edited.iter().any(|folder| folder == learn::BOOK.source_folder) {
        write_landing_and_gallery(out)?;
    }
    Ok(())
}

fn write_landing_and_gallery(out: &Path) -> Result<()> {
    let featured = FeaturedCards::draw()?;
    landing::build(out, &featured)?;
    gallery::write_pages(out, &featured)
}

fn main() -> ExitCode {
    // Register the interpreter for scenarios whose policies are scripts.
    switchyard_script::install();

    let Cli { out, edited, lessons } = Cli::parse();
    let result = if !lessons.is_empty() {
        book::preview(&out, &lessons)
    } else if !edited.is_empty() {
        update_site(&out, &edited)
    } else {
        build_site(&out)
    };
    if let Err(error) = result {
        eprintln!("error: {error:#}");
        return ExitCode::FAILURE;
    }
    ExitCode::SUCCESS
}
