//! Builds the site around the playground (the interactive simulator): its mdBook books, landing
//! page, scenario gallery and stills (static fallback images of scenarios).

mod figure;
mod preview;
mod raster;
mod source;

use anyhow::{Result, ensure};
use clap::{Parser, Subcommand};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard_site::featured::FeaturedCards;
use switchyard_site::learn::{self, exercise, lint};
use switchyard_site::{book, gallery, homework, landing, stills};
use xtask::sources::BOOK_FOLDERS;

#[derive(Parser)]
#[command(name = "switchyard-site", version, about = "Builds the site around the playground")]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Write the first page, the gallery, the lessons, the reference, the manual and the guide, in
    /// both languages
    Build {
        /// The folder of the site; each book has a folder in it
        #[arg(long, default_value = "dist")]
        out: PathBuf,
        /// Rewrite only what depends on these books, in a finished site
        #[arg(long, value_name = "BOOK", num_args = 1.., value_parser = BOOK_FOLDERS)]
        edited: Vec<String>,
    },
    /// Check lessons against the standard of the course, solve their exercises, and write their
    /// pages
    Lesson {
        /// The names of their files, without the ending
        #[arg(required = true)]
        keys: Vec<String>,
        /// The folder of a site, whose lessons they replace
        #[arg(long, default_value = "target/lessons")]
        out: PathBuf,
    },
    /// Draw a still figure of a run as SVG
    Figure(figure::Options),
}

fn build_site(out: &Path) -> Result<()> {
    book::build(out)?;
    write_landing_and_gallery(out)?;
    homework::build(out)?;
    gallery::write_images(out)?;
    preview::write(out)?;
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

/// Checks the lessons `keys` and writes their pages. The pages are written even if checks fail, so
/// that they can be previewed.
fn check_and_preview_lessons(keys: &[String], out: &Path) -> Result<()> {
    let mut problems = Vec::new();
    for key in keys {
        problems.extend(lint::lint_lesson(key)?);
        problems.extend(
            exercise::check(key).err().map(|error| format!("the exercise {key}: {error:#}")),
        );
    }
    problems.extend(book::preview(out, keys).err().map(|error| format!("{error:#}")));
    ensure!(problems.is_empty(), "{}", problems.join("\n"));
    Ok(())
}

fn main() -> ExitCode {
    // Register the interpreter for scenarios whose policies are scripts.
    switchyard_script::install();
    // Clap exits the process for `--help`, `--version` and invalid arguments.
    let Cli { command } = Cli::parse();
    let result = match command {
        Command::Build { out, edited } if edited.is_empty() => build_site(&out),
        Command::Build { out, edited } => update_site(&out, &edited),
        Command::Lesson { keys, out } => check_and_preview_lessons(&keys, &out),
        Command::Figure(options) => figure::export_figure(&options),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            // A closed standard error leaves no way to report the failure.
            let _ = writeln!(io::stderr(), "error: {error:#}");
            ExitCode::FAILURE
        }
    }
}
