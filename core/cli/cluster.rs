//! `switchyard cluster`: answers questions about a Kubernetes cluster from the output of
//! `kubectl get`.

mod tables;

use super::output::guard::{self, FileRole};
use super::{EXIT_NEGATIVE_VERDICT, input, memory, output};
use anyhow::{Context as _, Result, ensure};
use clap::{Args, Subcommand, ValueEnum};
use serde::Serialize;
use std::fs;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use switchyard_api::cluster::{
    self, Change, DUMP_LIMIT, Explanation, File, LINK_PREFIX, NameHandling, Overview, Phrase,
    Sentence, Snapshot, WhatIf,
};

#[derive(Args)]
#[command(subcommand_precedence_over_arg = true)]
pub struct Options {
    /// The output of kubectl get as files or folders of YAML or JSON, a cluster's link, `-` for
    /// standard input, or `example`
    #[arg(required = true, value_name = "FILE")]
    files: Vec<String>,
    /// The output format
    #[arg(long, global = true, value_enum, default_value = "text")]
    format: Format,
    /// Write to this file [default: standard output]
    #[arg(short, long, global = true, value_name = "FILE")]
    output: Option<PathBuf>,
    #[command(subcommand)]
    question: Option<Question>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// Sentences and tables
    #[value(alias = "table")]
    Text,
    /// One JSON document
    Json,
}

#[derive(Subcommand)]
enum Question {
    /// Explain why a pod is pending, and list the smallest changes that let it run
    Why {
        /// A pod or a workload, with its namespace if the name is ambiguous [default: all pending
        /// pods]
        pod: Option<String>,
    },
    /// Simulate draining nodes
    Drain(Nodes),
    /// Simulate the failure of nodes
    Lose(Nodes),
    /// Simulate a rolling upgrade: nodes are drained and restarted one by one
    Upgrade(Nodes),
    /// Simulate scaling a workload
    Scale {
        /// The workload, such as web, deployment/web or shop/deployment/web
        workload: String,
        /// The new number of replicas [default: twice the current number]
        replicas: Option<u32>,
    },
    /// Count how many more replicas of a pod fit, and show unusable capacity
    Fits {
        /// A manifest of a pod or a workload, or the name of one in the cluster
        pod: String,
        /// Exit with 3 when fewer replicas fit [default: the manifest's replicas, or 1]
        #[arg(long, value_name = "COUNT")]
        at_least: Option<usize>,
    },
    /// Find nodes that can be emptied within the disruption budgets, and list the moves
    Repack,
    /// Print the cluster with anonymous names, and only the fields that answers depend on
    Anonymize,
}

#[derive(Args)]
struct Nodes {
    /// The nodes: names, zone=NAME, pool=NAME or LABEL=VALUE
    #[arg(required = true, value_name = "NODE")]
    nodes: Vec<String>,
}

pub fn cluster(options: &Options) -> Result<ExitCode> {
    // Allow memory for the raw bytes of a dump, its decoded text and its parse trees.
    memory::allow_extra_bytes(4 * DUMP_LIMIT as u64);
    let mut files = Vec::new();
    for source in &input::expand_patterns(&options.files) {
        for path in &input::manifest_paths(source)? {
            add_source(path, &mut files)?;
        }
    }
    let snapshot = Snapshot::read(&files)?;

    // Of the notes (warnings about the dump), the one about missing disruption budgets matters only
    // if pods are evicted.
    let evicts = matches!(
        options.question,
        None | Some(Question::Drain(_) | Question::Upgrade(_) | Question::Repack)
    );
    for note in snapshot.notes().iter() {
        if evicts || note.phrase != Phrase::NoBudgets {
            output::print_note(note);
        }
    }

    let format = options.format;
    let what_if = |change| {
        snapshot
            .what_if(&change)
            .map(|outcome| (format.render(&outcome, tables::what_if), is_success(&outcome)))
    };
    let (text, is_yes) = match &options.question {
        None => {
            let overview = snapshot.overview();
            (format.render(&overview, tables::overview), !overview.summary.is_unchecked())
        }
        Some(Question::Why { pod: Some(pod) }) => snapshot.explain_pod(pod).map(|explanation| {
            (format.render(&explanation, tables::explanation), is_schedulable(&explanation))
        })?,
        Some(Question::Why { pod: None }) => explain_all(&snapshot, format)?,
        Some(Question::Drain(Nodes { nodes })) => what_if(Change::Drain(nodes.join(",")))?,
        Some(Question::Lose(Nodes { nodes })) => what_if(Change::Lose(nodes.join(",")))?,
        Some(Question::Upgrade(Nodes { nodes })) => what_if(Change::Upgrade(nodes.join(",")))?,
        Some(Question::Scale { workload, replicas }) => {
            what_if(Change::Scale(workload.clone(), *replicas))?
        }
        Some(Question::Fits { pod, at_least }) => {
            let is_file = pod == "-"
                || cluster::is_manifest_name(pod)
                || fs::metadata(pod).is_ok_and(|metadata| !metadata.is_dir());
            // An answer is unchecked if it depends on something that the dump lacks or that is not
            // simulated.
            let capacity = if is_file {
                snapshot.capacity_for_manifest(&read_file(pod)?)
            } else {
                snapshot.capacity_for_existing(pod)
            }?;
            let (fitting, wanted) = match at_least {
                Some(wanted) => (capacity.count, *wanted),
                None => (capacity.placed, capacity.wanted),
            };
            let is_yes =
                *at_least == Some(0) || fitting >= wanted && !capacity.summary.is_unchecked();
            (format.render(&capacity, tables::fits), is_yes)
        }
        Some(Question::Repack) => {
            let repack = snapshot.repack();
            (format.render(&repack, tables::repack), !repack.summary.is_unchecked())
        }
        Some(Question::Anonymize) => {
            (cluster::export_for_sharing(&files, NameHandling::Anonymous)?, true)
        }
    };

    output::write(options.output.as_deref(), &text)?;
    Ok(if is_yes { ExitCode::SUCCESS } else { ExitCode::from(EXIT_NEGATIVE_VERDICT) })
}

/// Explains every kind of pending pod, and returns whether all certainly get a node.
fn explain_all(snapshot: &Snapshot, format: Format) -> Result<(String, bool)> {
    let Overview { summary, pending, .. } = snapshot.overview();
    let explanations = pending
        .iter()
        .map(|group| snapshot.explain_pod(&group.pod))
        .collect::<Result<Vec<_>, _>>()?;

    // The pods that the files lack may be pending.
    let is_complete = !summary.is_unchecked();
    let text = if explanations.is_empty() && !is_complete && matches!(format, Format::Text) {
        format.render(&summary, |summary| format!("{summary}\n"))
    } else {
        format.render(&explanations[..], tables::all_explanations)
    };
    Ok((text, is_complete && explanations.iter().all(is_schedulable)))
}

fn is_schedulable(explanation: &Explanation) -> bool {
    explanation.schedulable && !explanation.cause.is_unchecked()
}

/// Returns whether the change certainly causes no setbacks: pods that end up blocked, pending or
/// lost.
fn is_success(result: &WhatIf) -> bool {
    result.setbacks.is_empty() && !result.summary.iter().any(Sentence::is_unchecked)
}

impl Format {
    fn render<T: Serialize + ?Sized>(self, answer: &T, table: fn(&T) -> String) -> String {
        match self {
            // Names and messages come from untrusted files, and a terminal would interpret their
            // control characters.
            Self::Text => {
                table(answer).replace(|ch: char| ch.is_control() && ch != '\n', "\u{fffd}")
            }
            Self::Json => {
                serde_json::to_string_pretty(answer).expect("answers have text keys") + "\n"
            }
        }
    }
}

fn add_source(source: &str, files: &mut Vec<File>) -> Result<()> {
    files.push(match source {
        _ if Path::new(source).exists() => read_file(source)?,
        "example" => File { name: source.to_owned(), bytes: cluster::EXAMPLE.into() },
        _ if source
            .rsplit('#')
            .next()
            .is_some_and(|fragment| fragment.starts_with(LINK_PREFIX)) =>
        {
            cluster::from_link(source)?
        }
        _ => read_file(source)?,
    });
    let size: usize = files.iter().map(|file| file.bytes.len()).sum();
    ensure!(size <= DUMP_LIMIT, "the files have more than {} MB", DUMP_LIMIT / 1_000_000);
    Ok(())
}

fn read_file(source: &str) -> Result<File> {
    let name = input::display_name(source);
    let mut bytes = Vec::new();
    if source != "-" {
        // Keeps the command's output from overwriting this file.
        guard::protect(Path::new(source), FileRole::Input);
    }
    let max_bytes = DUMP_LIMIT as u64 + 1;
    let read = match source {
        "-" => input::stdin().take(max_bytes).read_to_end(&mut bytes),
        _ => fs::File::open(source).and_then(|file| {
            // `take` hides the file's size, and a buffer that grows copies the dump several times.
            bytes.reserve_exact(file.metadata()?.len().min(max_bytes) as usize);
            file.take(max_bytes).read_to_end(&mut bytes)
        }),
    };
    read.with_context(|| format!("{name} cannot be read"))?;
    if bytes.len() > DUMP_LIMIT {
        // An error about the wrong file type is more helpful than one about the size.
        switchyard_api::import::UnsupportedFormat::reject_if_detected(&bytes)
            .with_context(|| name.clone())?;
    }
    Ok(File { name, bytes })
}
