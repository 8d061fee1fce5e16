//! The verdict on one stage, in the forms that `switchyard test` and `switchyard grade` print.

use super::check::Job;
use super::failure_text::{self, SourceFile, one_line};
use super::limits;
use super::line_program::Breakdown;
use super::link;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use switchyard_own_raft::{
    CodeError, CodeErrorKind, Failure, Rule, RuleKind, SplitSearch, Stage, Verdict,
};
use switchyard_text::{Language, count_with_noun};

/// The number of lines that are quoted to show where a bracket may be missing.
const BLOCK_LINES: u32 = 8;

/// The result of a test. Only `Passed` passes the stage.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    Passed,
    Failed,
    /// The code ran out of time, which says nothing about the rules.
    Unknown,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Report {
    pub outcome: Outcome,
    /// The reason for the outcome, on one line.
    pub sentence: String,
    /// The whole explanation, which ends with a line break.
    pub text: String,
    /// The failing run for `--json`, if there is one.
    pub failure: Option<Value>,
    /// The fragment of the link to that run.
    pub fragment: Option<String>,
    /// The sentences about harmless departures from the paper.
    pub remarks: Vec<String>,
}

/// A run in which the same code violates a safety property.
#[derive(Serialize, Deserialize)]
pub struct Consequence {
    pub sentence: String,
    pub failure: Value,
    pub fragment: Option<String>,
}

impl Report {
    pub fn passed<F>(job: &Job, search: &SplitSearch<F>) -> Self {
        let (stage, walks, events) = (job.stage, search.walks(), search.events());
        let faults = match stage {
            Stage::Election => "timeouts",
            Stage::Replication => "timeouts, commands",
            Stage::Persistence => "timeouts, commands, restarts",
        };
        let is_checked = |rule: &&Rule| {
            rule.stage() <= stage && (job.checks_speed || rule.kind() != RuleKind::Speed)
        };
        let rule_count = Rule::ALL.iter().filter(is_checked).count();
        let except = if job.checks_speed { "" } else { ", and none of speed" };
        let sentence = format!(
            "No rule was broken in {} with {events} events.",
            count_with_noun(walks, "random walk")
        );
        let mut details = format!(
            "The walks had {faults} and lost, duplicated and reordered messages.\n\
             They checked {rule_count} rules{except}. This is a test and no proof: a rarer bug may remain.\n"
        );
        let remarks: Vec<_> = search.remarks().iter().map(|remark| remark.describe().en).collect();
        for remark in &remarks {
            details += &format!("\n{remark}\n");
        }
        Self { remarks, ..Self::without_run(stage, Outcome::Passed, sentence, &details) }
    }

    /// Reports the `verdict` with which a batch has failed.
    pub fn of_verdict(stage: Stage, verdict: &Verdict, file: &SourceFile) -> Self {
        match verdict {
            Verdict::Failed(failure) => Self::failed(failure, file),
            Verdict::Unknown(error) => Self::code_error(stage, error, file),
            Verdict::Passed { .. } | Verdict::Cancelled => {
                Self::unknown(stage, "The test was cancelled.")
            }
        }
    }

    fn failed(failure: &Failure, file: &SourceFile) -> Self {
        let mut sentence = one_line(&failure.headline.en);
        if let Some(line) = &failure.line {
            sentence += &format!(" See line {}.", line.number);
        }
        if failure.rule != Rule::ValidCode {
            sentence += &format!(" {}", failure_text::describe_rule(failure.rule));
        }

        let heading = heading(failure.stage, Outcome::Failed);
        let mut text = format!("{heading}\n\n{}", failure_text::describe(failure, file));
        let fragment = link::fragment(failure, file);
        if fragment.is_none() {
            text += "\nThe run is too large for a link.\n";
        }
        let failure = Some(failure_json(failure));
        Self { outcome: Outcome::Failed, sentence, text, failure, fragment, remarks: Vec::new() }
    }

    /// Reports an error that belongs to no run, such as a syntax error.
    pub fn code_error(stage: Stage, error: &CodeError, file: &SourceFile) -> Self {
        let mut sentence = one_line(&error.describe().en);
        let mut details = String::new();
        if let Some(number) = error.line {
            sentence = format!("Line {number}: {sentence}");

            // The parser may stop some lines after the mistake.
            let lines = match error.kind {
                CodeErrorKind::Syntax => number.saturating_sub(2)..=number,
                CodeErrorKind::UnopenedBracket => number.saturating_sub(BLOCK_LINES)..=number,
                CodeErrorKind::UnclosedBracket => number..=number + BLOCK_LINES,
                _ => number..=number,
            };
            details = file.quote_lines(lines, number);
        }
        let is_timeout = error.kind == CodeErrorKind::Watchdog;
        let outcome = if is_timeout { Outcome::Unknown } else { Outcome::Failed };
        Self::without_run(stage, outcome, sentence, &details)
    }

    pub fn breakdown(breakdown: &Breakdown, job: &Job) -> Self {
        let stage = job.stage;
        if breakdown.signal == Some(libc::SIGXCPU)
            && let Some(reason) = limits::describe_signal(libc::SIGXCPU, job)
        {
            return Self::unknown(stage, &reason);
        }
        let outcome = if breakdown.is_timeout { Outcome::Unknown } else { Outcome::Failed };
        let sentence = format!("Your program {}.", breakdown.reason);
        Self::without_run(stage, outcome, sentence, &format!("{}\n", breakdown.details))
    }

    pub fn unknown(stage: Stage, reason: &str) -> Self {
        Self::without_run(stage, Outcome::Unknown, reason.to_owned(), "")
    }

    fn without_run(stage: Stage, outcome: Outcome, sentence: String, details: &str) -> Self {
        let text = format!("{}\n\n{sentence}\n{details}", heading(stage, outcome));
        Self { outcome, sentence, text, failure: None, fragment: None, remarks: Vec::new() }
    }
}

impl Consequence {
    /// Returns `None` if `violation` breaks a rule that is no safety property.
    pub fn new(violation: &Failure, file: &SourceFile) -> Option<Self> {
        let property = violation.rule.property_name(Language::En)?;
        let steps = count_with_noun(violation.run.steps.len(), "step");
        Some(Self {
            sentence: format!("In a run of {steps}, your code also violates {property}."),
            failure: failure_json(violation),
            fragment: link::fragment(violation, file),
        })
    }
}

fn heading(stage: Stage, outcome: Outcome) -> String {
    let result = match outcome {
        Outcome::Passed => "is passed",
        Outcome::Failed => "is not passed",
        Outcome::Unknown => "is not passed: its verdict is unknown",
    };
    format!("Stage {} ({}) {result}.", stage.number(), stage.title(Language::En))
}

fn failure_json(failure: &Failure) -> Value {
    let steps: Vec<_> = failure.run.steps.iter().map(|step| one_line(&step.summary.en)).collect();
    let line = failure.line.as_ref().map(
        |line| json!({"number": line.number, "callers": line.callers, "note": one_line(&line.note.en)}),
    );
    let clues = failure.clues.iter();
    let clues: Vec<_> =
        clues.map(|it| json!({"line": it.line, "note": one_line(&it.note.en)})).collect();
    json!({
        "headline": one_line(&failure.headline.en),
        "rule": failure.rule,
        "kind": failure.rule.kind(),
        "statement": failure.rule.statement(Language::En),
        "citation": failure.rule.citation(Language::En),
        "node": failure.node.map(|node| &failure.run.nodes[node]),
        "line": line,
        "clues": clues,
        "steps": steps,
        "schedule": failure.schedule,
        "shortened_from": failure.shortened_from,
        "walks": failure.walks,
    })
}
