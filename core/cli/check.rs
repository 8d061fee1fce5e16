//! `switchyard check`: checks a recorded history against a consistency model.

use super::{EXIT_NEGATIVE_VERDICT, EXIT_UNKNOWN, input, lab, output};
use anyhow::{Context as _, Result};
use clap::{Args, ValueEnum};
use serde::Serialize;
use std::borrow::Cow;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;
use switchyard_api::hint::spelling_hint;
use switchyard_api::import::{self, UnsupportedFormat};
use switchyard_history::staleness::{self, StalenessBound};
use switchyard_history::transactions;
use switchyard_history::verdict::Finding;
use switchyard_history::{
    Consistency, ConsistencyCheck, Criterion, History, Holds, Model, ParsedHistory, Value, Verdict,
    WorkBudget, describe_as,
};

const STRICT_SERIALIZABLE: &str = "strict-serializable";
const UNUSED_BOUND_NOTE: &str =
    "The bound on staleness is not checked: --consistency bounded-staleness checks it.";

#[derive(Args)]
pub struct Options {
    /// The history: a Jepsen log, events of Jepsen, Elle or Porcupine in EDN or JSON, or a CSV or
    /// xlsx table; `-` for standard input
    file: String,
    /// The data type of each key: register, key-value, queue, stack, set, counter, lock or
    /// transactions [default: inferred from the operations]
    #[arg(long, value_parser = parse_model)]
    model: Option<Model>,
    /// The consistency model: linearizable, sequential, causal, causal-convergence, causal-memory,
    /// read-your-writes, monotonic-reads, monotonic-writes, writes-follow-reads, session,
    /// bounded-staleness, fencing, read-uncommitted, read-committed, snapshot-isolation,
    /// serializable or strict-serializable [default: linearizable; serializable for Elle's lists;
    /// fencing for writes under a lock]
    #[arg(long, value_parser = parse_criterion)]
    consistency: Option<Criterion>,
    /// The initial value of each key, such as nil, 0 or '{:x 1 :y 2}' [default: 0 if some read
    /// returns 0 and none returns nil, otherwise nil]
    #[arg(long, value_name = "VALUE", value_parser = Value::read, allow_negative_numbers = true)]
    initial: Option<Value>,
    /// For bounded-staleness: the most writes that a read may miss
    #[arg(long, value_name = "COUNT")]
    max_versions: Option<usize>,
    /// For bounded-staleness: how long a read may miss a write, in the file's unit of time (Jepsen:
    /// milliseconds)
    #[arg(long, value_name = "TIME", value_parser = parse_duration)]
    max_behind: Option<f64>,
    /// The search budget, 1 to 100: each unit is about 1 s and up to 400 MB
    #[arg(long, default_value = "1", value_parser = clap::value_parser!(u64).range(1..=100))]
    effort: u64,
    /// The output format
    #[arg(long, value_enum, default_value = "text")]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, value_name = "FILE")]
    output: Option<PathBuf>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// The verdict in sentences
    Text,
    /// One JSON document, with the history and the order
    Json,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Report<'a> {
    consistency: &'a str,
    #[serde(flatten)]
    verdict: &'a Verdict,
    /// The names that Elle, Jepsen's transaction checker, uses for the anomalies found.
    anomalies: BTreeSet<String>,
    /// The real-time edges in the dependency cycle of each finding.
    real_time: Vec<Vec<(usize, usize)>>,
    /// The numbers of the input lines that are not part of the history, such as other log messages.
    left_out: &'a [usize],
    sentences: &'a [String],
    history: &'a History,
}

pub fn check(options: &Options) -> Result<ExitCode> {
    let name = || input::display_name(&options.file);
    let mut parsed = {
        let bytes = lab::read_recording(&options.file)?;
        UnsupportedFormat::reject_if_detected(&bytes).with_context(name)?;
        ParsedHistory::with_model(&import::decode_text(&bytes).with_context(name)?, options.model)
            .with_context(name)?
    };
    parsed.history.initial = options.initial.clone().unwrap_or(parsed.history.initial);

    let is_staleness = options
        .consistency
        .is_none_or(|criterion| criterion.consistency() == Consistency::BoundedStaleness);
    let measures_time = is_staleness && options.max_behind.is_some();
    let history = &*if measures_time {
        parsed.with_file_times().with_context(name)?
    } else {
        Cow::Borrowed(&parsed.history)
    };
    let consistency_check = options.consistency_check(history);
    // A criterion is a plain `Consistency` model or one of two further isolation levels.
    let criterion = options.consistency.unwrap_or(Criterion::Plain(consistency_check.consistency));
    let verdict = if measures_time {
        let ConsistencyCheck { bound, work, .. } = consistency_check;
        staleness::check_with_times(&parsed.history, history, bound, work)
    } else {
        criterion.judge(history, &consistency_check)
    }
    .with_context(name)?;

    let (consistency, display_name) = criterion.name_and_adjective();
    let mut sentences = describe_as(history, consistency_check.consistency, display_name, &verdict);
    let ignores_real_time = verdict.holds == Holds::Yes
        && matches!(consistency_check.consistency, Consistency::Isolation(_));
    // Insert the notes after the first two sentences, which give the verdict and the number of
    // operations.
    let mut notes = Vec::from_iter(parsed.skipped_lines_message());
    if ignores_real_time {
        notes.push(options.stale_read_note(history, consistency_check));
    }
    if options.has_bound() && !is_staleness {
        notes.push(UNUSED_BOUND_NOTE.to_owned());
    }
    sentences.splice(2..2, notes);

    let text = match options.format {
        Format::Text => sentences.join("\n"),
        Format::Json => output::to_escaped_json(&Report {
            consistency,
            verdict: &verdict,
            anomalies: verdict.findings.iter().filter_map(Finding::elle_name).collect(),
            real_time: verdict.findings.iter().map(Finding::real_time_edges).collect(),
            left_out: &parsed.left_out,
            sentences: &sentences,
            history,
        })?,
    };
    output::write(options.output.as_deref(), &(text + "\n"))?;

    Ok(match verdict.holds {
        Holds::Yes => ExitCode::SUCCESS,
        Holds::No => ExitCode::from(EXIT_NEGATIVE_VERDICT),
        Holds::Unknown => ExitCode::from(EXIT_UNKNOWN),
    })
}

impl Options {
    fn has_bound(&self) -> bool {
        self.max_versions.is_some() || self.max_behind.is_some()
    }

    fn consistency_check(&self, history: &History) -> ConsistencyCheck {
        let mut consistency_check = ConsistencyCheck {
            work: WorkBudget(WorkBudget::DEFAULT.0 * self.effort),
            ..ConsistencyCheck::default_for(history)
        };
        if self.has_bound() {
            // The history's times are fixed-point numbers with `decimals` places. Scale by parsing
            // with a decimal exponent, which avoids the rounding error of a multiplication: 0.29 ×
            // 100 is below 29.
            let to_time_units = |time: f64| {
                format!("{time}e{}", history.decimals)
                    .parse()
                    .map_or(i64::MAX, |scaled: f64| scaled as i64)
            };
            consistency_check.bound = StalenessBound {
                versions: self.max_versions,
                behind: self.max_behind.map(to_time_units),
            };
            consistency_check.consistency = Consistency::BoundedStaleness;
        }
        ConsistencyCheck {
            consistency: self
                .consistency
                .map_or(consistency_check.consistency, Criterion::consistency),
            ..consistency_check
        }
    }

    /// Returns a note on real-time order, because isolation levels allow stale reads. Stale reads
    /// are searched for only if `--consistency` was not passed.
    fn stale_read_note(&self, history: &History, consistency_check: ConsistencyCheck) -> String {
        let strict = self
            .consistency
            .is_none()
            .then(|| transactions::strictly_serializable(history, consistency_check.work).ok());
        match strict
            .flatten()
            .map(|verdict| (verdict.holds, verdict.findings.first().and_then(Finding::elle_name)))
        {
            Some((Holds::Yes, _)) => {
                "It also respects real-time order: it is strictly serializable.".to_owned()
            }
            Some((_, Some(name))) => {
                format!(
                    "It does not respect real-time order ({name}): see --consistency {STRICT_SERIALIZABLE}."
                )
            }
            _ => format!(
                "Real-time order is not checked: --consistency {STRICT_SERIALIZABLE} checks it."
            ),
        }
    }
}

fn parse_model(name: &str) -> Result<Model, String> {
    Model::from_name(name)
        .ok_or_else(|| unknown_name_message(name, &Model::ALL.map(|(name, _)| name)))
}

/// Parses the name of a consistency model. Eventual consistency is rejected: checking it needs a
/// run that compares the replicas, and a history is not enough.
pub fn parse_criterion(name: &str) -> Result<Criterion, String> {
    let is_checkable =
        |criterion: &Criterion| *criterion != Criterion::Plain(Consistency::EVENTUAL);
    let names: Vec<_> = Criterion::all()
        .filter(is_checkable)
        .map(|criterion| criterion.name_and_adjective().0)
        .collect();
    Criterion::from_name(name)
        .filter(is_checkable)
        .ok_or_else(|| unknown_name_message(name, &names))
}

fn unknown_name_message(name: &str, valid_names: &[&str]) -> String {
    format!("expected one of {}{}", valid_names.join(", "), spelling_hint(name, valid_names))
}

fn parse_duration(text: &str) -> Result<f64, String> {
    let time = text.parse().ok().filter(|time: &f64| time.is_finite() && *time >= 0.0);
    time.ok_or_else(|| "expected a number from 0, without a unit".to_owned())
}
