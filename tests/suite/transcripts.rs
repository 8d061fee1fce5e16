//! Golden transcripts: each scenario file has a `.trace` file next to it that lists all its events,
//! one per line.
//!
//! A change of behaviour shows as a readable diff.
//! `BLESS=1 cargo test -p switchyard-tests --test suite transcripts::` rewrites the files, and
//! `git diff` must then be reviewed.

use serde_json::Value;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};
use switchyard::clock::Time;
use switchyard::scenario::Scenario;
use switchyard::trace::{DecisionCandidate, Event, Sink};
use switchyard::world::World;

/// The maximum number of events in a transcript, which keeps it readable.
const MAX_EVENTS: usize = 1_500;

#[derive(Default)]
struct Transcript {
    text: String,
    events: usize,
}

impl Sink for Transcript {
    /// Appends a line for `event`: its number, time, site (the participant at which it occurred),
    /// fields, the candidates that its decision compared, and its cause.
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        self.events += 1;
        let Event { seq, at, site, cause, kind } = &event;
        let site =
            format_compact(&serde_json::to_value(site).expect("plain data always serialises"));
        let _ = write!(self.text, "{seq} {}.{:06} {site}", at.0 / 1_000_000, at.0 % 1_000_000);
        let kind = serde_json::to_value(kind).expect("plain data always serialises");
        let _ = write!(self.text, " {}", kind["event"].as_str().unwrap_or("?"));
        append_fields(&mut self.text, "", &kind);
        for candidate in candidates {
            let _ = write!(
                self.text,
                " [{}]",
                format_compact(
                    &serde_json::to_value(candidate).expect("plain data always serialises")
                )
            );
        }
        if let Some(cause) = cause {
            let _ = write!(self.text, " <- {cause}");
        }
        self.text.push('\n');
    }
}

/// Appends the fields of a JSON object, except its `event` tag, as `name=value`. Nested names are
/// joined by dots.
fn append_fields(line: &mut String, prefix: &str, value: &Value) {
    let Value::Object(fields) = value else { return };
    for (name, value) in fields.iter().filter(|(name, value)| *name != "event" && !value.is_null())
    {
        match value {
            Value::Object(_) if value.get("why").is_some_and(Value::is_string) => {
                let _ = write!(line, " {}", value["why"].as_str().unwrap_or_default());
                append_fields(line, "", value);
            }
            Value::Object(_) => append_fields(line, &format!("{prefix}{name}."), value),
            Value::String(_) if name == "why" => {}
            other => {
                let _ = write!(line, " {prefix}{name}={}", format_compact(other));
            }
        }
    }
}

/// Formats a JSON value compactly, without quotes.
fn format_compact(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Array(items) => {
            format!("({})", items.iter().map(format_compact).collect::<Vec<_>>().join(" "))
        }
        Value::Object(fields) => fields
            .iter()
            .map(|(name, value)| format!("{name}:{}", format_compact(value)))
            .collect::<Vec<_>>()
            .join(" "),
        other => other.to_string(),
    }
}

fn files() -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("transcripts");
    let entries = fs::read_dir(folder).expect("the folder of transcripts is there");
    let paths = entries.map(|entry| entry.expect("the folder is readable").path());
    let mut files: Vec<_> = paths
        .filter(|path| path.extension().is_some_and(|extension| extension == "yaml"))
        .collect();
    files.sort();
    files
}

#[test]
fn transcripts_match_the_golden_files() {
    let files = files();
    assert!(files.len() >= 25, "there are {} transcripts", files.len());

    let bless = std::env::var_os("BLESS").is_some();
    let mut mismatches = Vec::new();
    for path in files {
        let text = fs::read_to_string(&path).expect("the scenario file is readable");
        let scenario =
            Scenario::parse(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let mut world =
            World::new(&scenario).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        let mut found = Transcript::default();
        world.run(Time::NEVER, &mut found);
        assert!(
            found.events <= MAX_EVENTS,
            "{}: {} events are too many to read",
            path.display(),
            found.events
        );

        let golden = path.with_extension("trace");
        if bless {
            fs::write(&golden, &found.text).expect("the file is writable");
            continue;
        }

        let expected = fs::read_to_string(&golden).unwrap_or_default();
        let first_difference = expected.lines().zip(found.text.lines()).position(|(a, b)| a != b);
        if expected != found.text {
            let line = first_difference
                .unwrap_or(expected.lines().count().min(found.text.lines().count()));
            let line_of = |text: &str| text.lines().nth(line).unwrap_or("(the end)").to_owned();
            mismatches.push(format!(
                "{} line {}\n  expected {}\n  found    {}",
                path.display(),
                line + 1,
                line_of(&expected),
                line_of(&found.text)
            ));
        }
    }

    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}
