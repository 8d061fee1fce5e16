//! `switchyard list`: policies, built-in scenarios, exercises, formats and metrics, read from their
//! tables.

use super::output;
use anyhow::Result;
use clap::{Args, ValueEnum};
use serde_json::{Value, json};
use std::process::ExitCode;
use switchyard_api::admit::Admit;
use switchyard_api::balance::Balance;
use switchyard_api::builtin;
use switchyard_api::consensus::Consensus;
use switchyard_api::detect::Detection;
use switchyard_api::exercise::{
    BRIEFS, CODE_EXERCISES, EXERCISES, ExerciseFile, LEVELS, beat, puzzle,
};
use switchyard_api::expect::{METRICS, Metric};
use switchyard_api::guard::Guard;
use switchyard_api::heal::Heal;
use switchyard_api::hint::spelling_hint;
use switchyard_api::import::FORMATS;
use switchyard_api::internal::{Column, TextTable};
use switchyard_api::place::Place;
use switchyard_api::policy::{Family, Param};
use switchyard_api::predicate::metric_display_name;
use switchyard_api::predict::Predict;
use switchyard_api::queue::Queue;
use switchyard_api::retry::Retry;
use switchyard_api::scenario::model::Model;
use switchyard_api::script::{self, Role};
use switchyard_api::standby::Standby;
use switchyard_laboratory::{self as lab};
use switchyard_own_raft::Stage;
use switchyard_text::Language;

/// The maximum number of scenarios for which the text output includes summaries.
const SUMMARIES_MAX: usize = 10;

#[derive(Args)]
#[command(arg_required_else_help = true)]
pub struct Options {
    /// What to list
    what: Listing,
    /// List only the entries whose name, group or description has all these words
    #[arg(value_name = "WORD")]
    words: Vec<String>,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Listing {
    /// Queue disciplines
    #[value(alias = "queues")]
    Queue,
    /// Load balancers
    Balance,
    /// Placement rules
    Place,
    /// Predictors of task length
    Predict,
    /// Consensus and replication protocols of the control plane
    Consensus,
    /// Retry policies
    Retry,
    /// Client-side guards: retry budgets, circuit breakers, concurrency limits
    Guard,
    /// Admission control: rate limits and load shedding
    Admit,
    /// Failure detectors
    Detect,
    /// Self-healing rules
    Heal,
    /// Standby policies for spares
    Standby,
    /// Built-in scenarios, by topic. `switchyard import NAME` prints one to edit
    #[value(alias = "scenarios")]
    Scenario,
    /// Built-in experiments of the laboratory
    #[value(alias = "experiments")]
    Experiment,
    /// Built-in exercises, with the names that `grade` accepts
    #[value(alias = "exercises")]
    Exercise,
    /// Formats that can be imported
    #[value(alias = "formats")]
    Format,
    /// Metrics for `expect` and conditions. NAME and REASON are placeholders; STAT is mean, p50,
    /// p90, p95, p99 or max
    #[value(alias = "metrics")]
    Metric,
    /// The metrics that have no placeholder
    #[value(alias = "figures")]
    Figure,
}

/// An entry of a listing: one line, followed by optional detail lines.
struct Item {
    /// The heading under which the entry is listed, or an empty string if the listing has no
    /// groups.
    group: &'static str,
    key: String,
    description: String,
    detail_lines: Vec<String>,
    /// The entry in the JSON output, or `Value::Null` if it appears only in the text output.
    json: Value,
}

pub fn list(options: &Options) -> Result<ExitCode> {
    let mut items = items(options.what);
    items.retain(|item| options.words.iter().all(|word| item.mentions(word)));
    if items.is_empty() {
        output::print_note("no entry has all these words");
    }

    if options.json {
        let items: Vec<_> =
            items.into_iter().map(|item| item.json).filter(|json| !json.is_null()).collect();
        output::write(None, &(serde_json::to_string_pretty(&items)? + "\n"))?;
        return Ok(ExitCode::SUCCESS);
    }

    let has_scenarios = options.what == Listing::Scenario && !items.is_empty();
    let is_brief = has_scenarios && items.len() > SUMMARIES_MAX;
    if is_brief {
        for item in &mut items {
            item.detail_lines.clear();
        }
    }
    output::write(None, &format_items(items))?;
    if is_brief {
        output::print_note(format_args!(
            "add words to narrow the list; summaries are shown if at most {SUMMARIES_MAX} scenarios match"
        ));
    }
    if has_scenarios {
        output::print_note("to edit a scenario, save it with switchyard import NAME -o mine.yaml");
    }
    Ok(ExitCode::SUCCESS)
}

/// Formats `items` as text. Groups appear in the order of their first items.
fn format_items(mut items: Vec<Item>) -> String {
    let groups: Vec<_> = items.iter().map(|item| item.group).collect();
    items.sort_by_key(|item| groups.iter().position(|group| *group == item.group));
    let format_group = |items: &[Item]| {
        let (heading, indent) = match items[0].group {
            "" => (String::new(), ""),
            group => (format!("{group}:\n"), "  "),
        };
        let mut table = TextTable::new(&[Column::left(0).gap(2)]);
        for Item { key, description, detail_lines, .. } in items {
            table.row(&[&format!("{indent}{key}"), description]);
            for line in detail_lines {
                table.row(&[&"", &format!("  {line}")]);
            }
        }
        format!("{heading}{table}")
    };
    items.chunk_by(|a, b| a.group == b.group).map(format_group).collect::<Vec<_>>().join("\n")
}

impl Item {
    fn mentions(&self, word: &str) -> bool {
        let texts = [self.group, &self.key, &self.description]
            .into_iter()
            .chain(self.detail_lines.iter().map(|line| &**line));
        texts.map(str::to_lowercase).any(|text| text.contains(&word.to_lowercase()))
    }
}

fn items(listing: Listing) -> Vec<Item> {
    match listing {
        Listing::Queue => policies::<Queue>(),
        Listing::Balance => policies::<Balance>(),
        Listing::Place => policies::<Place>(),
        Listing::Predict => policies::<Predict>(),
        Listing::Consensus => policies::<Consensus>(),
        Listing::Retry => policies::<Retry>(),
        Listing::Guard => policies::<Guard>(),
        Listing::Admit => policies::<Admit>(),
        Listing::Detect => policies::<Detection>(),
        Listing::Heal => policies::<Heal>(),
        Listing::Standby => policies::<Standby>(),
        Listing::Scenario => scenarios(),
        // The laboratory (`lab`) has small experiments on consistency, coordination and security.
        Listing::Experiment => lab::builtins()
            .map(|experiment| simple_item(experiment.name, &experiment.title().en))
            .collect(),
        Listing::Exercise => exercises(),
        Listing::Format => formats(),
        Listing::Metric => METRICS.iter().map(metric_item).collect(),
        Listing::Figure => METRICS
            .iter()
            .filter(|definition| !definition.key.contains(char::is_uppercase))
            .map(metric_item)
            .collect(),
    }
}

fn simple_item(key: &str, description: &str) -> Item {
    Item {
        group: "",
        key: key.to_owned(),
        description: description.to_owned(),
        detail_lines: Vec::new(),
        json: json!({"key": key, "summary": description}),
    }
}

fn policies<F: Family>() -> Vec<Item> {
    let item = |entry: &switchyard_api::policy::Entry<F::Object>| Item {
        group: "",
        key: entry.key.to_owned(),
        description: format!("{}. {}", entry.name, entry.summary),
        detail_lines: entry.params.iter().map(describe_param).collect(),
        json: json!({
            "key": entry.key,
            "name": entry.name,
            "summary": entry.summary,
            "source": entry.source,
            "params": entry.params.iter().map(param_json).collect::<Vec<_>>(),
        }),
    };
    // A policy family has a `Role` if a user's script can implement it.
    let scripted = Role::from_key(F::NAME).map(|role| {
        let description = format!(
            "Your own policy in Rhai: --script {}=FILE.rhai. The manual has a chapter on scripts.",
            role.key()
        );
        Item { json: Value::Null, ..simple_item(script::KEY, &description) }
    });
    F::TABLE.iter().map(item).chain(scripted).collect()
}

fn describe_param(param: &Param) -> String {
    format!("{}: {} ({}; default {})", param.key, param.help, param.kind, param.kind.default_text())
}

fn param_json(param: &Param) -> Value {
    json!({"key": param.key, "help": param.help, "values": param.kind.to_string(), "default": param.kind.default_text()})
}

fn scenarios() -> Vec<Item> {
    let item = |(key, _): &(&'static str, &str)| {
        let scenario = builtin::scenario(key).unwrap_or_default();
        let model = Model::new(&scenario);
        let subject = switchyard_api::subject::PictureKind::from_model(&model).key();
        Item {
            group: subject,
            detail_lines: vec![model.summary.to_owned()],
            json: json!({"key": key, "title": &model.title, "summary": &model.summary, "subject": subject}),
            ..simple_item(key, &model.title)
        }
    };
    builtin::SCENARIOS.iter().map(item).collect()
}

/// Returns the built-in exercises, grouped by the kind of submission.
fn exercises() -> Vec<Item> {
    let item = |group, key: &str, title: &str| Item {
        group,
        json: json!({"key": key, "title": title, "submission": group}),
        ..simple_item(key, title)
    };
    let exercise_item = |group, (key, text): &(&str, &str)| {
        item(
            group,
            key,
            ExerciseFile::parse(text).map(|file| file.title).unwrap_or_default().translate("en"),
        )
    };
    let challenge = |challenge: &lab::workbench::Challenge| {
        item(
            "program",
            challenge.name,
            &format!("Gossip Glomers: {}", challenge.tests()[0].workload.name()),
        )
    };

    let stage = |stage: &Stage| {
        let title = format!("Your own Raft: {}", stage.title(Language::En).to_lowercase());
        item("program", stage.name(), &title)
    };

    let stages: &[_] = if cfg!(unix) { &Stage::ALL[..] } else { &[] };
    let challenges: &[_] = if cfg!(unix) { &lab::workbench::CHALLENGES[..] } else { &[] };
    (EXERCISES.iter().map(|entry| exercise_item("completion code", entry)))
        .chain(puzzle::keys().map(|key| item("completion code", key, "A puzzle in a lesson")))
        .chain(BRIEFS.iter().chain(LEVELS).map(|entry| exercise_item("completion code", entry)))
        .chain(
            beat::levels()
                .iter()
                .map(|it| item("completion code", it.key, it.texts.title.translate("en"))),
        )
        .chain(CODE_EXERCISES.iter().map(|entry| exercise_item("script", entry)))
        .chain(challenges.iter().map(challenge))
        .chain(stages.iter().map(stage))
        .collect()
}

/// Returns a spelling suggestion for the unknown exercise name `word`.
pub fn exercise_hint(word: &str) -> String {
    spelling_hint(word, &exercises().iter().map(|item| item.key.as_str()).collect::<Vec<_>>())
        .into()
}

/// Returns the entry for a metric. The text shows its preferred name; the JSON has both the
/// originally released `key` and the preferred `name`.
fn metric_item(&Metric { key, label, unit, .. }: &Metric) -> Item {
    let name = metric_display_name(key);
    let alias = if name == key { String::new() } else { format!(", also {key}") };
    Item {
        json: json!({"key": key, "name": name, "summary": label, "unit": unit.name()}),
        ..simple_item(&name, &format!("{label} [{}]{alias}", unit.name()))
    }
}

fn formats() -> Vec<Item> {
    FORMATS
        .iter()
        .map(|(key, _, extensions)| simple_item(key, &format!("*.{}", extensions.join(", *."))))
        .collect()
}
