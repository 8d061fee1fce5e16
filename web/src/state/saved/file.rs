//! Kept runs as files. One is the text of its link, which the page and the command line open like any link; several are
//! a list in JSON, each with its name, its moment of saving and its link.

use super::{NAME_MAX, RUNS_MAX, SavedRun, truncate};
use serde::{Deserialize, Serialize};
use switchyard::import;
use switchyard::link::RunLink;
use switchyard_picture::library::{self, OpenError, OpenResult};

/// The ending of both.
const EXTENSION: &str = ".switchyard";
/// The key that a list of runs begins with: no other file of those that are opened has it.
const FORMAT_KEY: &str = "switchyard-runs";
/// The version of the list's format.
const VERSION: u32 = 1;

/// The list.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct List {
    #[serde(rename = "switchyard-runs")]
    version: u32,
    runs: Vec<Listed>,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Listed {
    name: String,
    saved_ms: u64,
    link: String,
}

/// A run from a file.
#[derive(Debug, PartialEq)]
pub struct ImportedRun {
    /// What it is called.
    pub name: String,
    /// When it was saved, in milliseconds since 1970; `None` when the file does not say.
    pub saved_ms: Option<u64>,
    /// What it is.
    pub link: RunLink,
    /// Its link's text.
    pub text: String,
}

/// The name of the file of a run with this name: no character that some system has another use for.
pub fn name_of(name: &str) -> String {
    let plain = name.chars().map(|letter| match letter {
        '/' | '\\' | ':' | '*' | '?' | '"' | '<' | '>' | '|' => '-',
        letter => letter,
    });
    let plain = truncate(&plain.collect::<String>(), NAME_MAX);
    let plain = plain.trim_matches(['.', ' ']);
    format!("{}{EXTENSION}", if plain.is_empty() { "run" } else { plain })
}

/// Several runs and their links as one file.
pub fn list(runs: &[(SavedRun, String)]) -> String {
    let listed = |(entry, link): &(SavedRun, String)| Listed {
        name: entry.name.clone(),
        saved_ms: entry.kept_ms,
        link: link.clone(),
    };
    let list = List { version: VERSION, runs: runs.iter().map(listed).collect() };
    serde_json::to_string_pretty(&list).expect("a list of runs has text keys and whole numbers")
}

/// True when these bytes look like a list of runs.
pub fn is_list(bytes: &[u8]) -> bool {
    let head = import::text(&bytes[..bytes.len().min(200)]).unwrap_or_default();
    head.trim_start()
        .strip_prefix('{')
        .is_some_and(|rest| rest.trim_start().trim_start_matches('"').starts_with(FORMAT_KEY))
}

/// The runs of a file, and in sentences what of it cannot be read.
pub type ImportResult = (Vec<ImportedRun>, Vec<String>);

/// Those of a list or a link; `None` for another file.
pub fn read_links(name: &str, bytes: &[u8]) -> Option<ImportResult> {
    if is_list(bytes) {
        return Some(prefix_problems(name, read_list(bytes)));
    }
    let run = decode_run(stem(name), None, &library::link_in(bytes)?);
    Some(prefix_problems(name, run.map(|run| (vec![run], Vec::new()))))
}

/// The run of a scenario in any format that is opened elsewhere.
pub fn of_scenario(name: &str, opened: OpenResult) -> ImportResult {
    let run = opened.map(|contents| {
        let link = RunLink::to(contents.config);
        (vec![ImportedRun { name: stem(name).to_owned(), saved_ms: None, text: link.encode(), link }], Vec::new())
    });
    let told = |refusal: OpenError| match refusal.path.as_str() {
        "" => refusal.message,
        path => format!("{path}: {}", refusal.message),
    };
    prefix_problems(name, run.map_err(told))
}

fn stem(name: &str) -> &str {
    name.strip_suffix(EXTENSION).or_else(|| Some(name.rsplit_once('.')?.0)).unwrap_or(name)
}

fn prefix_problems(name: &str, read: Result<ImportResult, String>) -> ImportResult {
    let (runs, problems) = read.unwrap_or_else(|problem| (Vec::new(), vec![problem]));
    (runs, problems.iter().map(|problem| format!("{name}: {problem}")).collect())
}

fn read_list(bytes: &[u8]) -> Result<ImportResult, String> {
    let text = import::text(bytes).map_err(|error| error.to_string())?;
    let list: List = serde_json::from_str(&text).map_err(|error| error.to_string())?;
    if list.version != VERSION {
        return Err(format!("{FORMAT_KEY}: {} was written by another version: expected {VERSION}", list.version));
    }
    let (runs, more) = list.runs.split_at(list.runs.len().min(RUNS_MAX));
    let mut brought = Vec::new();
    let mut problems = Vec::new();
    for run in runs {
        match decode_run(&run.name, Some(run.saved_ms), &run.link) {
            Ok(run) => brought.push(run),
            Err(problem) => problems.push(format!("{:?}: {problem}", switchyard::hint::short(&run.name))),
        }
    }
    if !more.is_empty() {
        problems.push(format!("{} more than {RUNS_MAX} runs", more.len()));
    }
    Ok((brought, problems))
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
    use switchyard::clock::Time;

    fn read(name: &str, bytes: &[u8]) -> ImportResult {
        read_links(name, bytes).unwrap_or_else(|| of_scenario(name, library::open(name, bytes, None)))
    }

    fn run(name: &str, at: u64) -> (SavedRun, String) {
        let mut link = RunLink::to(library::builtin(1).unwrap().into());
        link.link.at = Time(at);
        (SavedRun::of(&link, at.to_string(), name, 7 + at), link.encode())
    }

    #[test]
    fn a_list_comes_back_as_it_left() {
        let runs = [run("One", 1_000_000), run("Two </script>", 2_000_000)];
        let file = list(&runs);
        assert!(is_list(file.as_bytes()));
        let (back, problems) = read("all.switchyard", file.as_bytes());
        assert_eq!(problems, [""; 0]);
        for (run, (entry, text)) in back.iter().zip(&runs) {
            assert_eq!(&run.name, &entry.name);
            assert_eq!(run.saved_ms, Some(entry.kept_ms));
            assert_eq!(&run.text, text);
            assert_eq!(run.link.link.at, entry.at);
        }
        assert_eq!(back.len(), 2);
    }

    #[test]
    fn a_broken_run_of_a_list_is_told_and_the_rest_is_taken() {
        let mut runs = [run("One", 1_000_000), run("Two", 2_000_000)];
        runs[0].1.truncate(40);
        let (back, problems) = read("all.switchyard", list(&runs).as_bytes());
        assert_eq!(back.iter().map(|run| run.name.as_str()).collect::<Vec<_>>(), ["Two"]);
        assert!(problems[0].starts_with("all.switchyard: \"One\""), "{problems:?}");
        assert!(problems[0].contains("cut"), "{problems:?}");
    }

    #[test]
    fn a_link_and_a_scenario_are_runs_named_by_their_files() {
        let (_, text) = run("One", 1_000_000);
        let (back, _) = read("My run.switchyard", format!("https://example.org/play/#{text}\n").as_bytes());
        assert_eq!(back[0].name.as_str(), "My run");
        assert_eq!(&back[0].text, &text);
        let (back, _) = read("own.yaml", b"version: 1\nnodes: [{count: 3}]\n");
        assert_eq!(back[0].name.as_str(), "own");
        assert_eq!(back[0].link.link.at, Time::ZERO);
        let (none, problems) = read("bad.yaml", b"version: 1\nnodes: 3\n");
        assert!(none.is_empty(), "{problems:?}");
        assert!(problems[0].starts_with("bad.yaml: nodes"), "{problems:?}");
    }

    #[test]
    fn runs_are_read_in_the_encoding_of_windows() {
        let runs = [run("One", 1_000_000)];
        let wide = |text: &str| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
        for file in [wide(&list(&runs)), wide(&runs[0].1)] {
            let (back, problems) = read("One.switchyard", &file);
            assert_eq!(back.len(), 1);
            assert_eq!(back[0].name.as_str(), "One");
            assert_eq!(problems.len(), 0);
        }
    }

    #[test]
    fn file_names_have_no_character_that_is_a_path() {
        assert_eq!(name_of("Leader crash"), "Leader crash.switchyard");
        assert_eq!(name_of("../a:b*?\u{7}"), "-a-b--.switchyard");
        assert_eq!(name_of(" . "), "run.switchyard");
        assert_eq!(name_of("领导者"), "领导者.switchyard");
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(1_000))]
        #[test]
        fn no_file_is_worse_than_a_sentence(
            text in prop_oneof![
                any::<String>(),
                "\\{\"switchyard-runs\":[0-9]{1,2},\"runs\":\\[[a-z{}\",:0-9.]{0,60}\\]\\}",
                "v[12]\\.[0-9]{1,3}\\.[A-Za-z0-9_-]{0,40}",
            ],
        ) {
            let (runs, problems) = read("x.switchyard", text.as_bytes());
            prop_assert!(runs.is_empty() != problems.is_empty() || is_list(text.as_bytes()), "{runs:?} {problems:?}");
        }
    }
}
