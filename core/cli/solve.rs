//! `switchyard solve`: answers exercises that are written in JSON, or a printed question on CPU
//! scheduling.

use super::homework::RuleFlags;
use super::{input, output};
use anyhow::{Context as _, Error, Result, ensure};
use clap::Args;
use std::process::ExitCode;
use switchyard_api::homework::HomeworkOptions;
use switchyard_api::jobs::question::Question;

#[derive(Args)]
pub struct Options {
    /// A file of JSON documents, or a question on CPU scheduling with its table; `-` for standard
    /// input
    #[arg(default_value = "-")]
    file: String,
    /// The policies for a printed question: fcfs, sjf, srtf, hrrn, round_robin (or rr), priority,
    /// priority-preemptive, edf, mlfq, mlq, lrtf [default: the question's]
    #[arg(long, value_name = "LIST", value_delimiter = ',')]
    policy: Vec<String>,
    #[command(flatten)]
    rules: RuleFlags,
}

pub fn solve(options: &Options) -> Result<ExitCode> {
    let text = input::read_text_any_encoding(&options.file)?;
    if is_question(&text) {
        return solve_question(options, text);
    }
    ensure!(
        options.policy.is_empty() && options.rules == RuleFlags::default(),
        "the flags for rules apply to a printed question: in JSON, a case has its own \"params\""
    );

    let (answers, warnings) = switchyard_solve::solve_with_notes(&text);
    for warning in &warnings {
        output::print_note(output::escape_controls(&warning.to_string()));
    }
    output::write(None, &answers.text)?;
    Ok(if answers.all_solved { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns whether `text` has jobs or names a policy, and does not begin like JSON.
fn is_question(text: &str) -> bool {
    let start: String = text.chars().filter(|ch| !ch.is_whitespace()).take(2).collect();
    let is_json = start.starts_with('{') || ["[{", "[[", "[]", "[\""].contains(&start.as_str());
    if is_json {
        return false;
    }

    let question = Question::read(text);
    question.table.rows.len() > 1 || !question.methods.is_empty()
}

fn solve_question(options: &Options, text: String) -> Result<ExitCode> {
    let mut settings = HomeworkOptions { table: text, ..Default::default() };
    settings.policies.clone_from(&options.policy);
    options.rules.apply(&mut settings);

    let solved = settings.solve().map_err(Error::msg);
    let (answers, notes) = solved.with_context(|| input::display_name(&options.file))?;
    for note in notes {
        output::print_note(note);
    }
    output::write(None, &output::escape_controls(&(serde_json::to_string(&answers)? + "\n")))?;
    Ok(ExitCode::SUCCESS)
}
