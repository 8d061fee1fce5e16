//! `switchyard list`: policies, built-in scenarios, formats and metrics, read from their tables.

use super::output;
use anyhow::Result;
use clap::ValueEnum;
use serde_json::{Value, json};
use std::io::{self, Write};
use std::process::ExitCode;
use switchyard::admit::Admit;
use switchyard::balance::Balance;
use switchyard::builtin;
use switchyard::consensus::Consensus;
use switchyard::detect::Detection;
use switchyard::expect::{METRICS, Metric};
use switchyard::guard::Guard;
use switchyard::heal::Heal;
use switchyard::import::FORMATS;
use switchyard::lab;
use switchyard::place::Place;
use switchyard::policy::{Family, Param};
use switchyard::predicate::plain_name;
use switchyard::predict::Predict;
use switchyard::queue::Queue;
use switchyard::retry::Retry;
use switchyard::standby::Standby;

#[derive(Clone, Copy, ValueEnum)]
pub enum Listing {
    /// Queue disciplines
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
    /// Built-in scenarios
    Scenario,
    /// Built-in experiments of the laboratory
    Experiment,
    /// Formats that can be imported
    Format,
    /// Metrics for `expect` and conditions. NAME and REASON are placeholders; STAT is mean, p50, p90, p95, p99 or max
    #[value(alias = "metrics")]
    Metric,
    /// The metrics that have no placeholder
    Figure,
}

/// One line of a list, with lines below it.
struct Item {
    key: String,
    description: String,
    detail_lines: Vec<String>,
    json: Value,
}

pub fn list(what: Listing, as_json: bool) -> Result<ExitCode> {
    let items = match what {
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
        Listing::Experiment => lab::builtins().map(|it| plain(it.name, &it.title().en)).collect(),
        Listing::Format => formats(),
        Listing::Metric => METRICS.iter().map(metric).collect(),
        Listing::Figure => METRICS.iter().filter(|it| !it.key.contains(char::is_uppercase)).map(metric).collect(),
    };
    let mut out = output::open(None)?;
    if as_json {
        let items: Vec<_> = items.into_iter().map(|item| item.json).collect();
        serde_json::to_writer_pretty(&mut out, &items).map_err(io::Error::from)?;
        writeln!(out)?;
    } else {
        let width = items.iter().map(|item| item.key.len()).max().unwrap_or_default();
        for Item { key, description, detail_lines, .. } in items {
            writeln!(out, "{}", format!("{key:<width$}  {description}").trim_end())?;
            for line in detail_lines {
                writeln!(out, "{:width$}    {line}", "")?;
            }
        }
    }
    out.flush()?;
    Ok(ExitCode::SUCCESS)
}

fn plain(key: &str, about: &str) -> Item {
    Item {
        key: key.to_owned(),
        description: about.to_owned(),
        detail_lines: Vec::new(),
        json: json!({"key": key, "summary": about}),
    }
}

fn policies<F: Family>() -> Vec<Item> {
    let item = |entry: &switchyard::policy::Entry<F::Object>| Item {
        key: entry.key.to_owned(),
        description: format!("{}. {}", entry.name, entry.summary),
        detail_lines: entry.params.iter().map(describe).collect(),
        json: json!({
            "key": entry.key,
            "name": entry.name,
            "summary": entry.summary,
            "source": entry.source,
            "params": entry.params.iter().map(param).collect::<Vec<_>>(),
        }),
    };
    F::TABLE.iter().map(item).collect()
}

fn describe(param: &Param) -> String {
    format!("{}: {} ({}; default {})", param.key, param.help, param.kind, param.kind.default_text())
}

fn param(param: &Param) -> Value {
    json!({"key": param.key, "help": param.help, "values": param.kind.to_string(), "default": param.kind.default_text()})
}

fn scenarios() -> Vec<Item> {
    let item = |(key, _): &(&'static str, &str)| {
        let scenario = builtin::scenario(key).unwrap_or_default();
        let subject = switchyard::subject::PictureKind::of(&scenario).key();
        Item {
            detail_lines: vec![scenario.summary.clone()],
            json: json!({"key": key, "title": scenario.title, "summary": scenario.summary, "subject": subject}),
            ..plain(key, &scenario.title)
        }
    };
    builtin::SCENARIOS.iter().map(item).collect()
}

/// The text shows the plain name; JSON has the released `key`, and the plain `name` beside it.
fn metric(&Metric { key, label, unit, .. }: &Metric) -> Item {
    let name = plain_name(key);
    let alias = if name == key { String::new() } else { format!(", also {key}") };
    Item {
        json: json!({"key": key, "name": name, "summary": label, "unit": unit.name()}),
        ..plain(&name, &format!("{label} [{}]{alias}", unit.name()))
    }
}

fn formats() -> Vec<Item> {
    FORMATS.iter().map(|(key, _, endings)| plain(key, &format!("*.{}", endings.join(", *.")))).collect()
}
