//! `switchyard class`: verifies all completion codes (proofs of having solved an exercise) that a
//! class of students has submitted. An invalid code is reported as a row of the table, not as an
//! error.

use super::homework::LanguageFlag;
use super::{input, output, verify};
use anyhow::{Context as _, Error, Result};
use clap::{Args, ValueEnum};
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::class::GradedClass;
use switchyard_api::hint;
use switchyard_api::internal::{Column, TextTable};
use switchyard_office::{File, names_student};

#[derive(Args)]
pub struct Options {
    /// The students' names and completion codes, as a table (CSV or xlsx), a list or emails.
    /// Submissions may also be several files, a folder or a zip. `-` is standard input
    #[arg(default_value = "-", value_name = "FILE")]
    files: Vec<String>,
    /// The file, link or snippet of an exercise that you wrote, which is needed to check its codes.
    /// If a link or snippet asks for the student's id, a code without one earns nothing. Repeatable
    #[arg(long, value_name = "FILE|LINK")]
    exercise: Vec<String>,
    /// The name or title of an exercise that you assigned. Others then get no column and no
    /// points. Repeatable [default: those that the class as a whole handed in]
    #[arg(long, value_name = "EXERCISE")]
    assigned: Vec<String>,
    /// The language of the table
    #[arg(long, visible_alias = "language", default_value = "en")]
    lang: LanguageFlag,
    /// The output format
    #[arg(long, default_value = "text")]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
    #[command(flatten)]
    byte_order_mark: output::ByteOrderMark,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// A table with a row for each code
    Text,
    /// The same as CSV, with the codes
    Csv,
    /// CSV with a row for each student and a column for each exercise
    Gradebook,
    /// The gradebook in the layout that Canvas imports
    Canvas,
    /// The number of solved exercises, as the grading worksheet of a Moodle assignment
    Moodle,
    /// An array with an object for each code
    Json,
}

pub fn class(options: &Options) -> Result<ExitCode> {
    let custom_exercises = options
        .exercise
        .iter()
        .map(|source| verify::read_assignment(source))
        .collect::<Result<Vec<_>>>()?;
    let sources = input::expand_patterns(&options.files);
    let name = || hint::truncate_chars(&input::display_name(&sources.join(" ")), 200);
    let text = match &sources
        .iter()
        .flat_map(|source| input::read_submission_files(source))
        .collect::<Vec<_>>()[..]
    {
        [file] if file.path == sources[0] && !is_typed_answer(file) => file.decode_text(),
        files => switchyard_office::submissions_csv(files),
    };
    let class = GradedClass::new(&text.with_context(name)?, &custom_exercises, options.lang.into());
    let mut class = class.map_err(Error::msg).with_context(name)?;
    if !options.assigned.is_empty() {
        class.assign(&options.assigned).map_err(Error::msg).context("--assigned")?;
    }

    let mut notes = class.notes().to_vec();
    let text = match options.format {
        Format::Text => {
            let table = TextTable::uniform(Column::left(0).gap(2).max_width(40), class.rows());
            format!("{table}\n{}\n", class.summary())
        }
        Format::Csv => options.byte_order_mark.prepend_to(class.csv()),
        Format::Gradebook => options.byte_order_mark.prepend_to(class.gradebook()),
        Format::Canvas => {
            let gradebook = class.canvas_gradebook();
            notes.extend(gradebook.notes);
            options.byte_order_mark.prepend_to(gradebook.csv)
        }
        Format::Moodle => {
            let worksheet = class.moodle_worksheet();
            notes.extend(worksheet.notes);
            options.byte_order_mark.prepend_to(worksheet.csv)
        }
        Format::Json => output::to_escaped_json(&class.entries())? + "\n",
    };
    output::write(options.output.as_deref(), &output::escape_controls(&text))?;

    for note in &notes {
        output::print_note(note);
    }
    if class.unchecked_count() > 0 {
        output::print_note(format_args!(
            "not read: {} of {} entries; they count neither as solved nor as 0",
            class.unchecked_count(),
            class.entries().len()
        ));
    }
    Ok(ExitCode::SUCCESS)
}

/// Returns whether `file` is the page of one student, which cannot be the list of a class.
fn is_typed_answer(file: &File) -> bool {
    file.has_extension(&["html"]) && names_student(&file.path)
}
