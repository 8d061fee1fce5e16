//! File formats for saved runs. A single run is the text of its share link (which encodes the
//! scenario, inputs and current time), and the page and the command line open it like any link.
//! Several runs are a JSON list that gives each one's name, time of saving and link.

use super::{NAME_MAX, RUNS_MAX, SavedRun, truncate};
use serde::{Deserialize, Serialize};
use switchyard_api::import;
use switchyard_api::link::RunLink;
use switchyard_text::message;
use switchyard_view::library::{self, OpenError, OpenResult};

/// The file extension of both formats.
const EXTENSION: &str = ".switchyard";
/// The first JSON key of a run list. No other supported file type has this key.
const FORMAT_KEY: &str = "switchyard-runs";
/// The version of the list's format.
const VERSION: u32 = 1;

/// The JSON file format for several runs.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct RunListFile {
    #[serde(rename = "switchyard-runs")]
    version: u32,
    runs: Vec<RunListEntry>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct RunListEntry {
    name: String,
    saved_ms: u64,
    link: String,
}

/// A run from a file.
#[derive(Debug, PartialEq)]
pub struct ImportedRun {
    /// The run's name.
    pub name: String,
    /// Time of saving in milliseconds since the Unix epoch, if the file records it.
    pub saved_ms: Option<u64>,
    /// The decoded link.
    pub link: RunLink,
    /// The encoded link.
    pub text: String,
}

/// Returns the file name for a run, replacing characters that some operating systems reserve.
pub fn file_name(name: &str) -> String {
    let sanitised = name.chars().map(|ch| match ch {
        '/' | '\\' | ':' | '*' | '?' | '"' | '<' | '>' | '|' => '-',
        ch => ch,
    });
    let sanitised = truncate(&sanitised.collect::<String>(), NAME_MAX);
    let sanitised = sanitised.trim_matches(['.', ' ']);
    format!("{}{EXTENSION}", if sanitised.is_empty() { "run" } else { sanitised })
}

/// Serialises several runs and their links into one JSON file.
pub fn serialise_list(runs: &[(SavedRun, String)]) -> String {
    let to_entry = |(entry, link): &(SavedRun, String)| RunListEntry {
        name: entry.name.clone(),
        saved_ms: entry.saved_at_ms,
        link: link.clone(),
    };
    let list = RunListFile { version: VERSION, runs: runs.iter().map(to_entry).collect() };
    serde_json::to_string_pretty(&list).expect("a list of runs has text keys and whole numbers")
}

/// Returns whether `bytes` look like a list of runs.
pub fn is_saved_run_list(bytes: &[u8]) -> bool {
    let head = library::head_text(&bytes[..bytes.len().min(200)]);
    head.trim_start()
        .strip_prefix('{')
        .is_some_and(|rest| rest.trim_start().trim_start_matches('"').starts_with(FORMAT_KEY))
}

/// The runs read from a file, and an error message for each part that could not be read.
pub type ImportResult = (Vec<ImportedRun>, Vec<String>);

/// Reads the runs of a list file or a link file. Returns `None` for any other file.
pub fn read_links(name: &str, bytes: &[u8]) -> Option<ImportResult> {
    if is_saved_run_list(bytes) {
        return Some(prefix_problems(name, read_list(bytes)));
    }
    let run = decode_run(stem(name), None, &library::share_link_in(bytes)?);
    Some(prefix_problems(name, run.map(|run| (vec![run], Vec::new()))))
}

/// Converts the result of opening a scenario file, in any supported format, into an imported run.
pub fn from_scenario(name: &str, bytes: &[u8], opened: OpenResult) -> ImportResult {
    let run = opened.map(|contents| {
        let source = library::source_in(name, bytes);
        let link = RunLink { source, ..RunLink::from_scenario(contents.scenario) };
        (
            vec![ImportedRun {
                name: stem(name).to_owned(),
                saved_ms: None,
                text: link.encode(),
                link,
            }],
            Vec::new(),
        )
    });
    let describe = |error: OpenError| match error.path.as_str() {
        "" => error.message,
        path => message!("{path}: {}", "{path}：{}", error.message).into(),
    };
    prefix_problems(name, run.map_err(describe))
}

fn stem(name: &str) -> &str {
    name.strip_suffix(EXTENSION).or_else(|| Some(name.rsplit_once('.')?.0)).unwrap_or(name)
}

fn prefix_problems(name: &str, result: Result<ImportResult, String>) -> ImportResult {
    let (runs, problems) = result.unwrap_or_else(|problem| (Vec::new(), vec![problem]));
    let add_name = |problem| message!("{name}: {problem}", "{name}：{problem}").into();
    (runs, problems.iter().map(add_name).collect())
}

fn read_list(bytes: &[u8]) -> Result<ImportResult, String> {
    let text = import::decode_utf8_file(bytes).map_err(|error| error.to_string())?;
    let list: RunListFile = serde_json::from_str(&text).map_err(|error| error.to_string())?;
    if list.version != VERSION {
        return Err(message!(
            "{FORMAT_KEY}: {} was written by another version: expected {VERSION}",
            "{FORMAT_KEY}：{} 由其他版本写成：应为 {VERSION}",
            list.version
        )
        .into());
    }

    let (runs, excess) = list.runs.split_at(list.runs.len().min(RUNS_MAX));
    let mut imported = Vec::new();
    let mut problems = Vec::new();
    for run in runs {
        match decode_run(&run.name, Some(run.saved_ms), &run.link) {
            Ok(run) => imported.push(run),
            Err(problem) => problems.push(message!(
                "{:?}: {problem}",
                "“{}”：{problem}",
                switchyard_api::hint::truncate_for_message(&run.name)
            )),
        }
    }
    if !excess.is_empty() {
        problems.push(message!(
            "{} more than {RUNS_MAX} runs",
            "{} 超过 {RUNS_MAX} 个运行",
            excess.len()
        ));
    }
    Ok((imported, problems.into_iter().map(String::from).collect()))
}

fn decode_run(name: &str, saved_ms: Option<u64>, text: &str) -> Result<ImportedRun, String> {
    let link = RunLink::decode(text).map_err(|error| error.to_string())?;
    let text = text.trim().rsplit('#').next().unwrap_or_default().to_owned();
    Ok(ImportedRun { name: name.to_owned(), saved_ms, link, text })
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use switchyard_api::clock::Time;

    fn read(name: &str, bytes: &[u8]) -> ImportResult {
        read_links(name, bytes)
            .unwrap_or_else(|| from_scenario(name, bytes, library::open(name, bytes, None)))
    }

    fn run(name: &str, at: u64) -> (SavedRun, String) {
        let mut link = RunLink::from_scenario(library::builtin_scenario(1).unwrap());
        link.at = Time(at);
        (SavedRun::new(&link, at.to_string(), name, 7 + at), link.encode())
    }

    #[test]
    fn run_list_round_trips() {
        let runs = [run("One", 1_000_000), run("Two </script>", 2_000_000)];
        let file = serialise_list(&runs);
        assert!(is_saved_run_list(file.as_bytes()));
        let (imported, problems) = read("all.switchyard", file.as_bytes());
        assert_eq!(problems, [""; 0]);
        for (run, (entry, text)) in imported.iter().zip(&runs) {
            assert_eq!(&run.name, &entry.name);
            assert_eq!(run.saved_ms, Some(entry.saved_at_ms));
            assert_eq!(&run.text, text);
            assert_eq!(run.link.at, entry.at);
        }
        assert_eq!(imported.len(), 2);
    }

    #[test]
    fn invalid_run_in_a_list_is_reported_and_the_rest_are_imported() {
        let mut runs = [run("One", 1_000_000), run("Two", 2_000_000)];
        runs[0].1.truncate(40);
        let (imported, problems) = read("all.switchyard", serialise_list(&runs).as_bytes());
        assert_eq!(imported.iter().map(|run| run.name.as_str()).collect::<Vec<_>>(), ["Two"]);
        assert!(problems[0].starts_with("all.switchyard: \"One\""), "{problems:?}");
        assert!(problems[0].contains("cut"), "{problems:?}");
    }

    #[test]
    fn a_link_and_a_scenario_are_runs_named_by_their_files() {
        let (_, text) = run("One", 1_000_000);
        let (imported, _) =
            read("My run.switchyard", format!("https://example.org/play/#{text}\n").as_bytes());
        assert_eq!(imported[0].name.as_str(), "My run");
        assert_eq!(&imported[0].text, &text);
        let (imported, _) = read("own.yaml", b"version: 1\nnodes: [{count: 3}]\n");
        assert_eq!(imported[0].name.as_str(), "own");
        assert_eq!(imported[0].link.at, Time::ZERO);
        let (imported, problems) = read("bad.yaml", b"version: 1\nnodes: 3\n");
        assert!(imported.is_empty(), "{problems:?}");
        assert!(problems[0].starts_with("bad.yaml: nodes"), "{problems:?}");
    }

    #[test]
    fn a_byte_order_mark_is_ignored() {
        let runs = [run("One", 1_000_000)];
        for text in [&serialise_list(&runs), &runs[0].1] {
            let file = format!("\u{feff}{text}").into_bytes();
            let (imported, problems) = read("One.switchyard", &file);
            assert_eq!(imported.len(), 1);
            assert_eq!(imported[0].name.as_str(), "One");
            assert_eq!(problems.len(), 0);
        }
    }

    #[test]
    fn file_names_contain_no_reserved_characters() {
        assert_eq!(file_name("Leader crash"), "Leader crash.switchyard");
        assert_eq!(file_name("../a:b*?\u{7}"), "-a-b--.switchyard");
        assert_eq!(file_name(" . "), "run.switchyard");
        assert_eq!(file_name("领导者"), "领导者.switchyard");
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(1_000))]
        #[test]
        fn arbitrary_files_yield_runs_or_error_messages(
            text in prop_oneof![
                any::<String>(),
                "\\{\"switchyard-runs\":[0-9]{1,2},\"runs\":\\[[a-z{}\",:0-9.]{0,60}\\]\\}",
                "v[1-3]\\.[0-9]{1,3}\\.[A-Za-z0-9_-]{0,40}",
            ],
        ) {
            let (runs, problems) = read("x.switchyard", text.as_bytes());
            prop_assert!(runs.is_empty() != problems.is_empty() || is_saved_run_list(text.as_bytes()), "{runs:?} {problems:?}");
        }
    }
}
