//! Tests of the files, links, completion codes and command lines in `tests/released`, and of the
//! names in the outputs that other programs read.
//!
//! Numeric results may change, because a wrong result may be corrected, but no name may disappear.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::io::Write as _;
use std::mem::{Discriminant, discriminant};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use switchyard::clock::Time;
use switchyard::consensus::raft::Why;
use switchyard::export::{Report, ndjson::Line};
use switchyard::link::RunLink;
use switchyard::scenario::{Scenario, from_text};
use switchyard::trace::{DecisionCandidate, Event, EventKind, Fingerprint, Sink, Site};
use switchyard::world::World;
use switchyard_api::exercise;
use switchyard_api::{builtin, race};

/// The number of events of each type to inspect per run. One is not enough, because events of a
/// type vary in their fields.
const SAMPLES: u32 = 60;

/// The number of further seeds with which a scenario with a consensus protocol runs.
const EXTRA_SEEDS: u64 = 3;

/// Returns the folders of all releases, oldest first.
fn releases() -> Vec<PathBuf> {
    switchyard::script::install();
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released");
    let entries = fs::read_dir(folder)
        .expect("there are releases")
        .map(|entry| entry.expect("the file can be read").path());
    let number = |path: &PathBuf| path.file_name()?.to_str()?.parse::<u32>().ok();
    let mut releases: Vec<_> = entries.filter_map(|path| Some((number(&path)?, path))).collect();
    releases.sort();
    assert!(!releases.is_empty());
    releases.into_iter().map(|(_, path)| path).collect()
}

pub fn read(path: &Path) -> String {
    fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn read_json_array(path: &Path) -> Vec<Value> {
    serde_json::from_str(&read(path)).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn string_field(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_else(|| panic!("{key} of {value}")).to_owned()
}

#[test]
fn links_open_where_they_did() {
    #[cfg(feature = "script")]
    switchyard::script::install();
    for link in releases().iter().flat_map(|release| read_json_array(&release.join("links.json"))) {
        let name = string_field(&link, "name");
        let run = RunLink::decode(&string_field(&link, "link"))
            .unwrap_or_else(|error| panic!("{name}: {error}"));
        let decoded = &run;
        assert_eq!(decoded.scenario.title, string_field(&link, "title"), "{name}");

        // A race runs one scenario under several policies, each in its own lane.
        let lanes = race::settings_from_policies(&decoded.lanes);
        assert_eq!(lanes.len() as u64, link["lanes"], "{name}");
        if !lanes.is_empty() {
            race::lanes(&decoded.scenario, &lanes)
                .unwrap_or_else(|error| panic!("{name}: {error}"));
        }

        if let Some(key) = link["exercise"].as_str() {
            let exercise = exercise::find_by_scenario(&decoded.scenario)
                .unwrap_or_else(|| panic!("{name}: of no exercise"));
            let solved =
                exercise.grade(decoded.inputs()).is_ok_and(|grade| grade.is_solved(&exercise));
            assert!(exercise.key == key, "{name}");
            assert!(solved, "{name}");
        }

        // A divergence from the shared run is reported, but does not prevent opening the link.
        let (session, _) = run.open().unwrap_or_else(|problem| panic!("{name}: {problem}"));
        assert_eq!(session.now().to_string(), string_field(&link, "at"), "{name}");
        assert_eq!(session.branches().len() as u64, link["branches"], "{name}");
    }
}

/// If this test fails, see `messages.json` in the README of `tests/released`.
#[test]
fn links_act_on_the_messages_that_they_did() {
    let files = releases().into_iter().map(|release| release.join("messages.json"));
    let links: Vec<_> =
        files.filter(|file| file.exists()).flat_map(|file| read_json_array(&file)).collect();
    assert!(!links.is_empty());

    for link in links {
        let mut run = RunLink::decode(&string_field(&link, "link")).unwrap();
        assert_eq!(targeted_messages(&run), link["messages"], "{}", link["name"]);

        // The comparison must notice an earlier event, which shifts the numbers of the messages.
        run.scenario.script.push(from_text("{at: 0s, pause: w3}").unwrap());
        assert_ne!(targeted_messages(&run), link["messages"], "{}", link["name"]);
    }
}

/// Replays a link, and describes the sending and the end of each message that an input names. The
/// descriptions leave out the numbers of the events.
fn targeted_messages(run: &RunLink) -> Value {
    let targets = run.inputs().iter().filter_map(|step| step.input.target_message());
    let mut sink = MessageSink { targets: targets.collect(), events: Vec::new() };
    let mut world = World::new(&run.to_scenario()).expect("the link was decoded");
    world.run(Time::NEVER, &mut sink);
    sink.events.into()
}

/// A sink that describes the events of the messages whose numbers are in `targets`.
struct MessageSink {
    targets: BTreeSet<u64>,
    events: Vec<Value>,
}

impl Sink for MessageSink {
    fn emit(&mut self, event: Event, _: &[DecisionCandidate]) {
        let (message, what, outcome) = match event.kind {
            EventKind::MessageSent { what, to, .. } => (event.seq, what, json!({"sent_to": to})),
            EventKind::MessageDelivered { message, what } => (message, what, json!("delivered")),
            EventKind::MessageDropped { message, what, reason } => {
                (message, what, json!({"dropped": reason}))
            }
            _ => return,
        };
        if self.targets.contains(&message.0) {
            self.events.push(json!([event.at, event.site, what, outcome]));
        }
    }
}

#[test]
fn released_completion_codes_still_verify() {
    assert_codes_verify(released_codes().iter().map(String::as_str));
}

/// Returns the completion codes of all releases.
pub fn released_codes() -> BTreeSet<String> {
    let mut codes = BTreeSet::new();
    for release in releases() {
        codes.extend(read(&release.join("codes.txt")).lines().map(str::to_owned));
    }
    codes
}

/// Asserts that each of `codes` is a valid completion code.
pub fn assert_codes_verify<'a>(codes: impl Iterator<Item = &'a str>) {
    let rejections = codes.filter_map(|code| {
        let name = exercise::exercise_name_in_code(code);
        let error = if name.and_then(exercise::puzzle::solutions).is_some() {
            exercise::puzzle::verify(code).err()?
        } else if name.and_then(exercise::beat::index_of).is_some() {
            exercise::beat::verify(code).err()?
        } else {
            exercise::verify(code).err()?
        };
        Some(format!("{code}: {error}"))
    });
    let rejections: Vec<_> = rejections.collect();
    // If this fails, see the module comment of `core/simulator/session/src/exercise.rs`.
    assert!(rejections.is_empty(), "{}", rejections.join("\n"));
}

/// Further commands, for the names that the stored calls do not print. A cost is `null` without
/// prices, a lateness without deadlines, and the winner of a load sweep in a tie.
const FURTHER_COMMANDS: [&str; 6] = [
    "race single-queue --policy queue=fcfs,srtf --load 0.8 --seeds 1 --until 200s --json",
    "race convoy-fcfs --set nodes.0.price=1 --policy queue=fcfs,sjf --seeds 2 --percentiles --json",
    "race cold-standby --policy standby=cold,hot --json",
    "run cold-standby --json",
    "run convoy-fcfs --set nodes.0.price=1 --set workload.0.deadline=1m --store priced.db --json",
    "show priced.db 1 --json",
];

/// Setting `BLESS=1` adds today's names to the list. It never removes one.
#[test]
fn commands_keep_their_exit_codes_and_output_names() {
    let mut names = BTreeSet::new();
    let mut scratch = PathBuf::new();
    for release in releases() {
        scratch = scratch_for(&release);
        for call in read_json_array(&release.join("calls.json")) {
            collect_command_names(&scratch, &call, &mut names);
        }
        collect_scenario_names(&release, &mut names);
    }
    for args in FURTHER_COMMANDS {
        let mut call = vec![json!(0), json!("json")];
        call.extend(args.split(' ').map(Value::from));
        collect_command_names(&scratch, &Value::from(call), &mut names);
    }

    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/released/names.txt");
    let recorded = read(&file);
    let missing: Vec<_> = recorded.lines().filter(|name| !names.contains(*name)).collect();
    assert!(!recorded.is_empty());
    assert!(missing.is_empty(), "gone from the outputs:\n{}", missing.join("\n"));

    if std::env::var_os("BLESS").is_some() {
        let text: String = names.into_iter().map(|name| name + "\n").collect();
        fs::write(&file, text).expect("the file can be written");
    }
}

/// Copies a release into a scratch folder, because a sweep writes a database beside its plan, and
/// opening a database may modify it.
fn scratch_for(release: &Path) -> PathBuf {
    let scratch = Path::new(env!("CARGO_TARGET_TMPDIR")).join("releases");
    if scratch.exists() {
        fs::remove_dir_all(&scratch).expect("what earlier calls left can be removed");
    }

    copy_folder(release, &scratch);
    // The calls name a stored database without its folder.
    copy_folder(&release.join("databases"), &scratch);
    scratch
}

/// Copies the contents of the folder `from`, if it exists, into `to`.
pub fn copy_folder(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a folder can be made");
    for entry in fs::read_dir(from).into_iter().flatten() {
        let entry = entry.expect("the file can be read");
        let copy = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &copy);
        } else {
            fs::copy(entry.path(), copy).expect("the file can be copied");
        }
    }
}

/// Replays a recorded command line and adds the names in its output to `names`. An argument `<FILE`
/// is standard input, `OUT` is an output file, and `NAME.db` is a database shared with later
/// commands.
fn collect_command_names(scratch: &Path, call: &Value, names: &mut BTreeSet<String>) {
    let Some([code, kind, args @ ..]) = call.as_array().map(Vec::as_slice) else {
        panic!("{call}: expected a list")
    };
    let args: Vec<_> =
        args.iter().map(|arg| arg.as_str().expect("arguments are strings")).collect();
    let stdin_file = args.iter().find_map(|arg| arg.strip_prefix('<'));
    let arguments = args.iter().filter(|arg| !arg.starts_with('<'));

    // `import` does not overwrite the output of an earlier call.
    let _ = fs::remove_file(scratch.join("OUT"));
    let mut command = Command::new(env!("CARGO_BIN_EXE_switchyard"));
    command
        .args(arguments)
        .current_dir(scratch)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    // This log has no start times, so it needs the size of its machine.
    if args.contains(&"inputs/sacct.txt") {
        command.args(["--set", "nodes.0.cpu=4"]);
    }
    let mut child = command.spawn().expect("cargo built the program");
    let text = stdin_file.map(|stdin_file| read(&scratch.join(stdin_file))).unwrap_or_default();
    // A program that refuses its arguments reads nothing.
    let _ = child.stdin.take().expect("the child's stream is piped").write_all(text.as_bytes());
    let output = child.wait_with_output().expect("the program exits");
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code().map(i64::from), code.as_i64(), "{args:?}: {stderr}");

    let printed = if args.contains(&"OUT") {
        read(&scratch.join("OUT"))
    } else {
        String::from_utf8(output.stdout).expect("the output is UTF-8")
    };
    let command = args.first().copied().unwrap_or_default();
    let parsed = || {
        serde_json::from_str::<Value>(&printed).unwrap_or_else(|error| panic!("{args:?}: {error}"))
    };
    match kind.as_str().expect("the second word says what is printed") {
        "none" => assert!(printed.is_empty() && !stderr.is_empty(), "{args:?}: {printed}"),
        "json" if command == "list" => {
            collect_listing_names(&format!("list {}", args[1]), &parsed(), names)
        }
        "json" => collect_json_paths(command, &parsed(), names),
        "schema" => schema_paths("schema", &parsed(), &parsed(), &mut Vec::new(), names),
        "csv" => {
            let header = printed.lines().next().expect("a table has a header");
            names.extend(
                header
                    .split(',')
                    .map(|column| format!("{command} {}: {column}", args[args.len() - 1])),
            );
        }
        "yaml" => {
            drop(Scenario::parse(&printed).unwrap_or_else(|error| panic!("{args:?}: {error}")))
        }
        _ => assert!(!printed.trim().is_empty(), "{args:?}"),
    }
}

/// Runs the scenarios of a release and the built-in ones that it lists, and adds the field names of
/// their events and reports to `names`.
fn collect_scenario_names(release: &Path, names: &mut BTreeSet<String>) {
    let files = ["scenarios", "events"]
        .into_iter()
        .flat_map(|folder| fs::read_dir(release.join(folder)).expect("a folder"));
    let mut files: Vec<_> = files.map(|file| file.expect("the file can be read").path()).collect();
    files.sort();
    let is_list = |path: &PathBuf| path.extension().is_some_and(|extension| extension == "txt");
    for file in files.iter().filter(|path| !is_list(path)) {
        let mut scenario = Scenario::parse(&read(file))
            .unwrap_or_else(|error| panic!("{}: {error}", file.display()));
        collect_run_names(&scenario, names);
        // Try more seeds, because the reasons in a protocol's events depend on its message order,
        // which a bug fix may change.
        if scenario.is_replicated() {
            for seed in 1..=EXTRA_SEEDS {
                scenario.seed = seed;
                collect_run_names(&scenario, names);
            }
        }
    }
    for key in files
        .iter()
        .filter(|path| is_list(path))
        .flat_map(|path| read(path).lines().map(str::to_owned).collect::<Vec<_>>())
    {
        collect_run_names(
            &builtin::scenario(&key).unwrap_or_else(|| panic!("{key} is gone")),
            names,
        );
    }
}

fn collect_run_names(scenario: &Scenario, names: &mut BTreeSet<String>) {
    let mut world =
        World::new(scenario).unwrap_or_else(|problem| panic!("{}: {problem}", scenario.title));
    let mut events = EventNameSink { seen: Vec::new(), names: BTreeSet::new() };
    world.run(Time::NEVER, &mut events);
    names.append(&mut events.names);
    let view = world.view();
    let report = Report::new(scenario, &view, &world, Fingerprint::default());
    collect_json_paths(
        "run",
        &serde_json::to_value(report).expect("a report is plain data"),
        names,
    );
}

/// The type of an event: its kind, the kind of site where it happened, and Raft's reason if it is a
/// Raft decision.
type EventType = (Discriminant<EventKind>, Discriminant<Site>, Option<Discriminant<Why>>);

/// A sink that collects the field names of the first `SAMPLES` events of each type.
struct EventNameSink {
    seen: Vec<(EventType, u32)>,
    names: BTreeSet<String>,
}

impl Sink for EventNameSink {
    fn emit(&mut self, event: Event, candidates: &[DecisionCandidate]) {
        let raft_reason = match &event.kind {
            EventKind::Consensus { note: reason } => Some(discriminant(&**reason)),
            _ => None,
        };
        let event_type = (discriminant(&event.kind), discriminant(&event.site), raft_reason);
        let index =
            self.seen.iter().position(|(existing, _)| *existing == event_type).unwrap_or_else(
                || {
                    self.seen.push((event_type, 0));
                    self.seen.len() - 1
                },
            );
        let (_, seen) = &mut self.seen[index];
        *seen += 1;
        if *seen <= SAMPLES {
            let line = serde_json::to_value(Line { event: &event, candidates })
                .expect("events are plain data");
            let name =
                format!("event {}", line["kind"]["event"].as_str().expect("events have names"));
            collect_json_paths(&name, &line, &mut self.names);
        }
    }
}

/// Adds the path of every non-null JSON value in `value`, with its type, to `names`.
fn collect_json_paths(path: &str, value: &Value, names: &mut BTreeSet<String>) {
    let kind = match value {
        Value::Null => return,
        Value::Bool(_) => "bool",
        Value::Number(_) => "number",
        Value::String(_) => "text",
        Value::Array(items) => {
            for item in items {
                collect_json_paths(&format!("{path}[]"), item, names);
            }
            "list"
        }
        Value::Object(fields) => {
            for (key, field) in fields {
                collect_json_paths(&format!("{path}.{key}"), field, names)
            }
            "object"
        }
    };
    names.insert(format!("{path}: {kind}"));
}

/// Adds the entries of a `switchyard list` output to `names`: their keys, their parameters' keys
/// and the parameters' allowed values.
fn collect_listing_names(path: &str, value: &Value, names: &mut BTreeSet<String>) {
    for entry in value.as_array().into_iter().flatten() {
        let path = format!("{path} {}", string_field(entry, "key"));
        if let Some(choices) =
            entry["values"].as_str().and_then(|values| values.strip_prefix("one of "))
        {
            names.extend(choices.split(", ").map(|choice| format!("{path} {choice}")));
        }
        collect_listing_names(&path, &entry["params"], names);
        names.insert(path);
    }
}

/// Adds every scenario field path defined by the subschema `part`, and every enumerated value
/// allowed there, to `names`.
fn schema_paths(
    path: &str,
    part: &Value,
    schema: &Value,
    ancestors: &mut Vec<String>,
    names: &mut BTreeSet<String>,
) {
    let name = part["$ref"].as_str().and_then(|reference| reference.rsplit('/').next());
    if let Some(name) = name.filter(|name| !ancestors.iter().any(|existing| existing == name)) {
        ancestors.push(name.to_owned());
        schema_paths(path, &schema["$defs"][name], schema, ancestors, names);
        ancestors.pop();
    }
    for (key, inner) in part["properties"].as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        schema_paths(&path, inner, schema, ancestors, names);
        names.insert(path);
    }
    nested_schema_paths(path, part, schema, ancestors, names);
    let choices = part["enum"].as_array().into_iter().flatten().chain(part.get("const"));
    names.extend(choices.map(|choice| format!("{path}={choice}")));
}

fn nested_schema_paths(
    path: &str,
    part: &Value,
    schema: &Value,
    ancestors: &mut Vec<String>,
    names: &mut BTreeSet<String>,
) {
    if part["additionalProperties"].is_object() {
        schema_paths(&format!("{path}.*"), &part["additionalProperties"], schema, ancestors, names);
    }
    if part["items"].is_object() {
        schema_paths(&format!("{path}[]"), &part["items"], schema, ancestors, names);
    }
    for combinator in ["oneOf", "anyOf", "allOf"] {
        for inner in part[combinator].as_array().into_iter().flatten() {
            schema_paths(path, inner, schema, ancestors, names);
        }
    }
}
