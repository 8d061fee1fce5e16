//! What was released goes on working: files, links, codes and calls as people have them, and the names in outputs that
//! other programs read. `tests/released` has a folder for each release; its README says how the next one comes in.
//!
//! Figures may change, for a wrong result may be corrected; no name may go.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::io::Write as _;
use std::mem::{Discriminant, discriminant};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use switchyard::clock::Time;
use switchyard::consensus::raft::Why;
use switchyard::exercise;
use switchyard::export::{Report, ndjson::Line};
use switchyard::link::RunLink;
use switchyard::scenario::RunConfig;
use switchyard::trace::{Candidate, Event, EventKind, Fingerprint, Sink, Site};
use switchyard::world::World;
use switchyard::{builtin, race};

/// Events of one kind that are looked at in a run: what they carry depends on more than their kind.
const SAMPLES: u32 = 60;

/// The number of further seeds with which a scenario with a consensus protocol runs.
const EXTRA_SEEDS: u64 = 3;

/// The folders of all releases, the latest last.
fn releases() -> Vec<PathBuf> {
    switchyard::script::install();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released");
    let entries = fs::read_dir(folder).expect("there are releases").map(|entry| entry.expect("it can be read").path());
    let number = |path: &PathBuf| path.file_name()?.to_str()?.parse::<u32>().ok();
    let mut releases: Vec<_> = entries.filter_map(|path| Some((number(&path)?, path))).collect();
    releases.sort();
    assert!(!releases.is_empty());
    releases.into_iter().map(|(_, path)| path).collect()
}

fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn json(path: &Path) -> Vec<Value> {
    serde_json::from_str(&read(path)).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn word(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_else(|| panic!("{key} of {value}")).to_owned()
}

#[test]
fn links_open_where_they_did() {
    #[cfg(feature = "script")]
    switchyard::script::install();
    for link in releases().iter().flat_map(|release| json(&release.join("links.json"))) {
        let name = word(&link, "name");
        let run = RunLink::decode(&word(&link, "link")).unwrap_or_else(|error| panic!("{name}: {error}"));
        let read = &run.link;
        assert_eq!(read.scenario.title, word(&link, "title"), "{name}");
        let lanes = race::of_policies(&read.lanes);
        assert_eq!(lanes.len() as u64, link["lanes"], "{name}");
        if !lanes.is_empty() {
            race::lanes(&read.scenario, &lanes).unwrap_or_else(|refused| panic!("{name}: {refused}"));
        }
        if let Some(key) = link["exercise"].as_str() {
            let exercise = exercise::of_scenario(&read.scenario).unwrap_or_else(|| panic!("{name}: of no exercise"));
            let solved = exercise.grade(read.inputs()).is_ok_and(|grade| grade.is_solved(&exercise));
            assert!(exercise.key == key, "{name}");
            assert!(solved, "{name}");
        }
        // Where the run differs from the shared one is told, and is no reason not to open it.
        let (session, _) = run.open().unwrap_or_else(|problem| panic!("{name}: {problem}"));
        assert_eq!(session.now().to_string(), word(&link, "at"), "{name}");
        assert_eq!(session.branches().len() as u64, link["branches"], "{name}");
    }
}

#[test]
fn codes_prove_what_they_proved() {
    let codes: Vec<_> = releases().iter().map(|release| read(&release.join("codes.txt"))).collect();
    let refused = codes.iter().flat_map(|codes| codes.lines()).filter_map(|code| {
        let is_puzzle = exercise::name_in(code).and_then(exercise::puzzle::solutions).is_some();
        let refused = if is_puzzle { exercise::puzzle::verify(code).err()? } else { exercise::verify(code).err()? };
        Some(format!("{code}: {refused}"))
    });
    let refused: Vec<_> = refused.collect();
    // The head of core/session/src/exercise.rs says what to do.
    assert!(refused.is_empty(), "{}", refused.join("\n"));
}

/// `BLESS=1` writes the names that the latest release adds; those of earlier ones stay.
#[test]
fn calls_end_as_they_did_and_every_name_in_an_output_is_there() {
    let releases = releases();
    let mut earlier = BTreeSet::new();
    for release in &releases {
        let mut names = BTreeSet::new();
        let scratch = scratch_for(release);
        for call in json(&release.join("calls.json")) {
            names_of_call(release, &scratch, &call, &mut names);
        }
        names_of_runs(release, &mut names);
        let file = release.join("names.txt");
        if std::env::var_os("BLESS").is_some() && Some(release) == releases.last() {
            let text = names.difference(&earlier).map(|name| name.clone() + "\n").collect::<String>();
            fs::write(&file, text).expect("the file can be written");
        }
        let known = read(&file);
        let gone: Vec<_> = known.lines().filter(|name| !names.contains(*name)).collect();
        assert!(!known.is_empty(), "gone from the outputs:\n{}", gone.join("\n"));
        assert!(gone.is_empty(), "gone from the outputs:\n{}", gone.join("\n"));
        earlier.extend(known.lines().map(str::to_owned));
    }
}

/// A folder for what the calls of a release write, with copies of its databases: opening one may change it.
fn scratch_for(release: &Path) -> PathBuf {
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join("releases");
    if scratch.exists() {
        fs::remove_dir_all(&scratch).expect("what earlier calls left can be removed");
    }
    fs::create_dir_all(&scratch).expect("a folder can be made");
    for database in fs::read_dir(release.join("databases")).into_iter().flatten() {
        let database = database.expect("it can be read");
        fs::copy(database.path(), scratch.join(database.file_name())).expect("it can be copied");
    }
    scratch
}

/// Calls the program as it was called then. A word `<FILE` is its standard input, `OUT` a file that it writes, and `NAME.db` a
/// database that later calls find again.
fn names_of_call(release: &Path, scratch: &Path, call: &Value, names: &mut BTreeSet<String>) {
    let Some([code, kind, words @ ..]) = call.as_array().map(Vec::as_slice) else { panic!("{call}: expected a list") };
    let words: Vec<_> = words.iter().map(|word| word.as_str().expect("words are texts")).collect();
    let given = words.iter().find_map(|word| word.strip_prefix('<'));
    let arguments = words.iter().filter(|word| !word.starts_with('<')).map(|word| match *word {
        word if word == "OUT" || word.ends_with(".db") => scratch.join(word),
        word => word.into(),
    });
    let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
    command.args(arguments).current_dir(release).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("cargo built the program");
    let text = given.map(|given| read(&release.join(given))).unwrap_or_default();
    // A program that refuses its arguments reads nothing.
    let _ = child.stdin.take().expect("it is piped").write_all(text.as_bytes());
    let output = child.wait_with_output().expect("it ends");
    let complaint = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code().map(i64::from), code.as_i64(), "{words:?}: {complaint}");
    let printed = if words.contains(&"OUT") {
        read(&scratch.join("OUT"))
    } else {
        String::from_utf8(output.stdout).expect("outputs are texts")
    };
    let command = words.first().copied().unwrap_or_default();
    let parsed = || serde_json::from_str::<Value>(&printed).unwrap_or_else(|error| panic!("{words:?}: {error}"));
    match kind.as_str().expect("the second word says what is printed") {
        "none" => assert!(printed.is_empty() && !complaint.is_empty(), "{words:?}: {printed}"),
        "json" if command == "list" => list(&format!("list {}", words[1]), &parsed(), names),
        "json" => paths(command, &parsed(), names),
        "schema" => places("schema", &parsed(), &parsed(), &mut Vec::new(), names),
        "csv" => {
            let head = printed.lines().next().expect("a table has a head");
            names.extend(head.split(',').map(|column| format!("{command} {}: {column}", words[words.len() - 1])));
        }
        "yaml" => drop(RunConfig::parse(&printed).unwrap_or_else(|error| panic!("{words:?}: {error}"))),
        _ => assert!(!printed.trim().is_empty(), "{words:?}"),
    }
}

/// Runs the scenarios of a release, and the built-in ones that it names.
fn names_of_runs(release: &Path, names: &mut BTreeSet<String>) {
    let files =
        ["scenarios", "events"].into_iter().flat_map(|folder| fs::read_dir(release.join(folder)).expect("a folder"));
    let mut files: Vec<_> = files.map(|file| file.expect("it can be read").path()).collect();
    files.sort();
    let is_list = |path: &PathBuf| path.extension().is_some_and(|extension| extension == "txt");
    for file in files.iter().filter(|path| !is_list(path)) {
        let mut config = RunConfig::parse(&read(file)).unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        names_of_run(&config, names);
        // Which reasons a protocol gives depends on the order of its messages, and a correction may change that order.
        if config.scenario.is_replicated() {
            for seed in 1..=EXTRA_SEEDS {
                config.scenario.seed = seed;
                names_of_run(&config, names);
            }
        }
    }
    for key in files
        .iter()
        .filter(|path| is_list(path))
        .flat_map(|path| read(path).lines().map(str::to_owned).collect::<Vec<_>>())
    {
        names_of_run(&builtin::scenario(&key).unwrap_or_else(|| panic!("{key} is gone")).into(), names);
    }
}

fn names_of_run(config: &RunConfig, names: &mut BTreeSet<String>) {
    let scenario = &config.scenario;
    let mut world = World::from_config(config).unwrap_or_else(|problem| panic!("{}: {problem}", scenario.title));
    let mut events = Samples { seen: Vec::new(), names: BTreeSet::new() };
    world.run(Time::NEVER, &mut events);
    names.append(&mut events.names);
    let view = world.view();
    let report = Report::new(scenario, &view, &world, Fingerprint::default());
    paths("run", &serde_json::to_value(report).expect("a report is plain data"), names);
}

/// What an event is: its kind, where it happens, and the protocol's reason.
type Sort = (Discriminant<EventKind>, Discriminant<Site>, Option<Discriminant<Why>>);

/// The names of the first events of each sort.
struct Samples {
    seen: Vec<(Sort, u32)>,
    names: BTreeSet<String>,
}

impl Sink for Samples {
    fn emit(&mut self, event: Event, candidates: &[Candidate]) {
        let note = match &event.kind {
            EventKind::Consensus { note } => Some(discriminant(&**note)),
            _ => None,
        };
        let sort = (discriminant(&event.kind), discriminant(&event.site), note);
        let place = self.seen.iter().position(|(known, _)| *known == sort).unwrap_or_else(|| {
            self.seen.push((sort, 0));
            self.seen.len() - 1
        });
        let seen = &mut self.seen[place].1;
        *seen += 1;
        if *seen <= SAMPLES {
            let line = serde_json::to_value(Line { event: &event, candidates }).expect("events are plain data");
            let name = format!("event {}", line["kind"]["event"].as_str().expect("events have names"));
            paths(&name, &line, &mut self.names);
        }
    }
}

/// Every path of a value with the type that is found there.
fn paths(path: &str, value: &Value, names: &mut BTreeSet<String>) {
    let kind = match value {
        Value::Null => return,
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "text",
        Value::Array(items) => {
            items.iter().for_each(|item| paths(&format!("{path}[]"), item, names));
            "list"
        }
        Value::Object(fields) => {
            fields.iter().for_each(|(key, field)| paths(&format!("{path}.{key}"), field, names));
            "object"
        }
    };
    names.insert(format!("{path}: {kind}"));
}

/// What can be chosen: entries by their keys, with the keys of their parameters and the words that these take.
fn list(path: &str, value: &Value, names: &mut BTreeSet<String>) {
    for entry in value.as_array().into_iter().flatten() {
        let path = format!("{path} {}", word(entry, "key"));
        if let Some(words) = entry["values"].as_str().and_then(|values| values.strip_prefix("one of ")) {
            names.extend(words.split(", ").map(|word| format!("{path} {word}")));
        }
        list(&path, &entry["params"], names);
        names.insert(path);
    }
}

/// Every place of a scenario that the schema knows, and every word that may stand there.
fn places(path: &str, part: &Value, schema: &Value, above: &mut Vec<String>, names: &mut BTreeSet<String>) {
    let name = part["$ref"].as_str().and_then(|reference| reference.rsplit('/').next());
    if let Some(name) = name.filter(|name| !above.iter().any(|known| known == name)) {
        above.push(name.to_owned());
        places(path, &schema["$defs"][name], schema, above, names);
        above.pop();
    }
    for (key, inner) in part["properties"].as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        places(&path, inner, schema, above, names);
        names.insert(path);
    }
    places_of_parts(path, part, schema, above, names);
    let words = part["enum"].as_array().into_iter().flatten().chain(part.get("const"));
    names.extend(words.map(|word| format!("{path}={word}")));
}

fn places_of_parts(path: &str, part: &Value, schema: &Value, above: &mut Vec<String>, names: &mut BTreeSet<String>) {
    if part["additionalProperties"].is_object() {
        places(&format!("{path}.*"), &part["additionalProperties"], schema, above, names);
    }
    if part["items"].is_object() {
        places(&format!("{path}[]"), &part["items"], schema, above, names);
    }
    for way in ["oneOf", "anyOf", "allOf"] {
        for inner in part[way].as_array().into_iter().flatten() {
            places(path, inner, schema, above, names);
        }
    }
}
