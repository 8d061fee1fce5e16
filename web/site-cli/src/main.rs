//! The commands for authors of course material, which export a figure or check a lesson.

mod figure;
mod preview;
mod raster;
mod source;

use anyhow::{Result, ensure};
use clap::{Parser, Subcommand};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard_books::book;
use switchyard_books::learn::{exercise, lint};

#[derive(Parser)]
#[command(name = "switchyard-site", version, about = "Exports figures, and checks lessons")]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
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
    /// Draw the picture that chat programs show with a link to the site
    #[command(hide = true)]
    Preview {
        /// The folder of the site
        out: PathBuf,
    },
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
        Command::Lesson { keys, out } => check_and_preview_lessons(&keys, &out),
        Command::Figure(options) => figure::export_figure(&options),
        Command::Preview { out } => preview::write(&out),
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
