//! `switchyard check`: judges a recorded history.

use super::{NO, UNKNOWN, input, output};
use anyhow::{Context as _, Result};
use clap::{Args, ValueEnum};
use serde::Serialize;
use std::process::ExitCode;
use switchyard::hint::hint;
use switchyard::import;
use switchyard_history::staleness::Bound;
use switchyard_history::{Consistency, History, Holds, Model, Question, Value, Verdict, Work, judge, read, tell};

const HELP: &str = "\
A table has a row for each operation; an empty `answered` is one that never came back:
  client,operation,key,value,called,answered
  A,write,x,1,0,10
  B,read,x,1,5,20

Examples:
  switchyard check operations.csv
  switchyard check operations.csv --consistency sequential
  switchyard check history.edn --consistency snapshot-isolation

Exit codes: 0 it holds, 3 it does not, 4 unknown, 1 a bad file, 2 a bad call.";

#[derive(Args)]
#[command(after_help = HELP)]
pub struct Options {
    /// Jepsen's log, events of Jepsen, Elle or porcupine in EDN or JSON, or a table; `-` for standard input
    file: String,
    /// What each key is: register, key-value, queue, stack, set, counter, lock or transactions [default: by the
    /// operations]
    #[arg(long, value_parser = model)]
    model: Option<Model>,
    /// The promise: linearizable, sequential, causal, causal-convergence, causal-memory, read-your-writes,
    /// monotonic-reads, monotonic-writes, writes-follow-reads, session, bounded-staleness, fencing, read-committed,
    /// snapshot-isolation or serializable [default: linearizable; serializable for Elle's lists; fencing for writes
    /// under a lock]
    #[arg(long, value_parser = consistency)]
    consistency: Option<Consistency>,
    /// What each key holds at first, such as nil, 0 or '{:x 1 :y 2}' [default: 0 if that is read and nil is not, else
    /// nil]
    #[arg(long, value_name = "VALUE", value_parser = Value::read, allow_negative_numbers = true)]
    initial: Option<Value>,
    /// Bounded staleness: the most writes that a read may miss
    #[arg(long, value_name = "COUNT")]
    max_versions: Option<usize>,
    /// Bounded staleness: for how long a read may miss a write, in the file's unit of time (Jepsen: milliseconds)
    #[arg(long, value_name = "TIME", value_parser = duration)]
    max_behind: Option<f64>,
    /// How long a search may go on: each step is about a second and up to 400 MB
    #[arg(long, default_value = "1", value_parser = clap::value_parser!(u64).range(1..=100))]
    effort: u64,
    /// How the verdict is written
    #[arg(long, value_enum, default_value = "text")]
    format: Format,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// Sentences
    Text,
    /// One JSON document, with the history and the order
    Json,
}

#[derive(Serialize)]
struct Report<'a> {
    consistency: &'a str,
    #[serde(flatten)]
    verdict: &'a Verdict,
    sentences: &'a [String],
    history: &'a History,
}

pub fn check(options: &Options) -> Result<ExitCode> {
    let name = || input::name(&options.file);
    let bytes = input::bytes(&options.file)?;
    let mut history = read(&import::text(&bytes).with_context(name)?).with_context(name)?;
    history.model = options.model.unwrap_or(history.model);
    history.initial = options.initial.clone().unwrap_or(history.initial);
    let question = options.question(&history);
    let verdict = judge(&history, &question).with_context(name)?;
    let sentences = tell(&history, question.consistency, &verdict);
    let text = match options.format {
        Format::Text => sentences.join("\n"),
        Format::Json => {
            let (consistency, _) = question.consistency.words();
            output::json(&Report { consistency, verdict: &verdict, sentences: &sentences, history: &history })?
        }
    };
    output::write(None, &(text + "\n"))?;
    Ok(match verdict.holds {
        Holds::Yes => ExitCode::SUCCESS,
        Holds::No => ExitCode::from(NO),
        Holds::Unknown => ExitCode::from(UNKNOWN),
    })
}

impl Options {
    fn question(&self, history: &History) -> Question {
        let mut question = Question { work: Work(Work::DEFAULT.0 * self.effort), ..Question::about(history) };
        if self.max_versions.is_some() || self.max_behind.is_some() {
            // Reading the decimal text again scales it without the error of a product: 0.29 × 100 is below 29.
            let units =
                |time: f64| format!("{time}e{}", history.decimals).parse().map_or(i64::MAX, |it: f64| it as i64);
            question.bound = Bound { versions: self.max_versions, behind: self.max_behind.map(units) };
            question.consistency = Consistency::BoundedStaleness;
        }
        Question { consistency: self.consistency.unwrap_or(question.consistency), ..question }
    }
}

fn model(name: &str) -> Result<Model, String> {
    Model::named(name).ok_or_else(|| expected(name, &Model::ALL.map(|(name, _)| name)))
}

pub fn consistency(name: &str) -> Result<Consistency, String> {
    Consistency::named(name).ok_or_else(|| expected(name, &Consistency::ALL.map(|(name, ..)| name)))
}

fn expected(name: &str, known: &[&str]) -> String {
    format!("expected one of {}{}", known.join(", "), hint(name, known))
}

fn duration(text: &str) -> Result<f64, String> {
    let time = text.parse().ok().filter(|time: &f64| time.is_finite() && *time >= 0.0);
    time.ok_or_else(|| "expected a number from 0, without a unit".to_owned())
}
