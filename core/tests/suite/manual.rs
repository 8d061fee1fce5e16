//! The examples of the README, the manual and the contributors' book. A chapter's code blocks run
//! in order, in a folder that has only `node.py`, the library that the tutorial of nodes links to.
//!
//! | block | what happens |
//! | --- | --- |
//! | `yaml,file=NAME`, in any language | it is written to that file |
//! | `yaml` | it must be a scenario or an input of the protocol laboratory (`LabInput`) that can be read |
//! | `sh`, `sh,exit=N` | it runs under `bash -e`, and must end with 0, or N; `kubectl` prints a recorded dump |
//! | `sh,needs=PROGRAM` | it needs a server, a cluster or the repository: only its calls of `switchyard` are parsed |
//! | `text,output` | each line must occur in the output of the block before |

#![cfg(all(unix, feature = "cli"))]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use switchyard::lab::LabInput;
use switchyard::scenario::Scenario;

fn repository() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().unwrap()
}

/// Runs `script` in `folder`, and returns its exit code with all that it printed.
fn bash(script: &str, folder: &Path) -> (Option<i32>, String) {
    let programs = Path::new(env!("CARGO_BIN_EXE_switchyard")).parent().unwrap();
    let output = Command::new("bash")
        .args([
            "-ec",
            &format!(
                "exec 2>&1; PATH=\"$PROGRAMS:$PATH\"; kubectl() {{ cat \"$DUMP\"; }}\n{script}"
            ),
        ])
        .env("PROGRAMS", programs)
        .env("DUMP", repository().join("static/clusters/shop.yaml"))
        .current_dir(folder)
        .stdin(Stdio::null())
        .output()
        .unwrap();
    (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Returns the `switchyard` commands in `script` with `--help` appended, so that they are parsed
/// but not executed. clap rejects an unknown flag or an invalid value before it reaches `--help`.
fn parse_only_script(script: &str) -> String {
    let script = script.replace("\\\n", " ");
    let calls = script.lines().filter(|line| line.starts_with("switchyard "));
    calls
        .map(|line| format!("{} --help\n", line.split(['#', '|', '>', '&']).next().unwrap_or(line)))
        .collect()
}

/// Runs the examples in `chapter` and returns a description of each failure.
fn example_failures(chapter: &Path) -> Vec<String> {
    switchyard::script::install();
    let folder =
        Path::new(env!("CARGO_TARGET_TMPDIR")).join("manual").join(chapter.file_stem().unwrap());
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    let node_library = repository().join("static/manual/nodes/python/node.py");
    fs::copy(node_library, folder.join("node.py")).unwrap();

    let mut failures = Vec::new();
    let mut output = String::new();
    for block in fs::read_to_string(chapter).unwrap().split("\n```").skip(1).step_by(2) {
        let (info_string, body) = block.split_once('\n').unwrap();
        let (language, option) = info_string.split_once(',').unwrap_or((info_string, ""));
        let failure = match (language, option.split_once('=').unwrap_or((option, ""))) {
            (_, ("file", name)) => fs::write(folder.join(name), format!("{body}\n"))
                .err()
                .map(|error| error.to_string()),
            ("yaml", _) => match Scenario::parse(body) {
                Err(error) if LabInput::open(body).is_err() => Some(error.to_string()),
                _ => None,
            },
            ("sh", (option, value)) => {
                let script =
                    if option == "needs" { parse_only_script(body) } else { body.to_owned() };
                let expected = if option == "exit" { value.parse().unwrap() } else { 0 };
                let code;
                (code, output) = bash(&script, &folder);
                (code != Some(expected)).then(|| format!("exit code {code:?}\n{output}"))
            }
            (_, ("output", _)) => body
                .lines()
                .find(|line| !output.contains(line.trim()))
                .map(|line| format!("{line:?} is not in\n{output}")),
            _ => None,
        };
        if let Some(failure) = failure {
            failures.push(format!("{}:\n{body}\n=> {failure}", chapter.display()));
        }
    }
    failures
}

#[test]
fn every_example_runs() {
    let books = ["static/manual/en", "static/development/en"]
        .into_iter()
        .flat_map(|folder| fs::read_dir(repository().join(folder)).unwrap())
        .map(|entry| entry.unwrap().path());
    let chapters: Vec<PathBuf> = books.chain([repository().join("README.md")]).collect();
    assert!(chapters.len() > 20);
    let failures: Vec<_> = chapters.iter().flat_map(|chapter| example_failures(chapter)).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n\n"));
}

#[test]
fn the_tutorial_shows_the_example_nodes_as_they_are() {
    let read =
        |file: &str| fs::read_to_string(repository().join("static/manual").join(file)).unwrap();
    let chapter = read("en/nodes-tutorial.md");
    let blocks = chapter.split("\n```python,file=").skip(1);
    let shown: Vec<_> =
        blocks.map(|block| block.split("```").next().unwrap().split_once('\n').unwrap()).collect();
    assert!(!shown.is_empty());
    for (name, text) in shown {
        assert_eq!(text, read(&format!("nodes/python/{name}")), "{name}");
    }
}

mod library {
    include!("../../../static/manual/library.rs");

    #[test]
    fn the_example_runs_and_is_shown_as_it_is() {
        main().unwrap();
        let example =
            concat!("main.rs\n", include_str!("../../../static/manual/library.rs"), "```");
        assert!(include_str!("../../../static/manual/en/library.md").contains(example));
    }
}

#[test]
fn every_problem_kind_of_the_solver_has_an_example_with_its_answer() {
    let chapter = fs::read_to_string(repository().join("static/manual/en/solve-kinds.md")).unwrap();
    let mut shown = Vec::new();
    for block in chapter.split("\n```json\n").skip(1) {
        let (input, answer) = block.split("```").next().unwrap().split_once('\n').unwrap();
        let answers = switchyard::solve::solve(input);
        assert!(answers.all_solved, "{input}");
        assert_eq!(answers.text, answer, "{input}");
        shown.push(input.split('"').nth(3).unwrap());
    }
    let mut kinds: Vec<_> =
        switchyard::solve::kinds().chain(switchyard_history::cases::kinds()).collect();
    kinds.sort_unstable();
    shown.sort_unstable();
    assert_eq!(shown, kinds);
}

#[test]
fn a_wrong_example_is_noticed() {
    let chapter = Path::new(env!("CARGO_TARGET_TMPDIR")).join("wrong.md");
    let blocks = [
        "yaml\nversoin: 1",
        "sh\nswitchyard run nothing",
        "text,output\nall is well",
        "sh,needs=x\nswitchyard run --x",
    ];
    fs::write(&chapter, blocks.map(|block| format!("\n```{block}\n```\n")).concat()).unwrap();
    assert_eq!(example_failures(&chapter).len(), blocks.len());
}
