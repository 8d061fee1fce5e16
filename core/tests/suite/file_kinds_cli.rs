//! Tests that every command reads an xlsx workbook like CSV, reads a table in any encoding and with
//! any separator, and identifies unsupported files from other programs in its errors.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use crate::lms_exports_cli::{completion_code_for, folder_with_files, run_in_folder};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

/// A workbook with the sheets Notes, Draft (hidden jobs), Jobs (from cell B3), Orders, Students and
/// History.
const WORKBOOK: &[u8] = include_bytes!("../tables.xlsx");
const JOBS: &str = "Process,Arrival,Burst\nP1,0,8\nP2,1,4\nP3,2,9\nP4,3,5.5\n";
const ORDERS: &str = "Order,Received,Picking\nA,0,8\nB,2,4\n";
const HISTORY: &str =
    "client,operation,key,value,called,answered\na,write,x,1,0,1\nb,read,x,1,2,3\nc,write,x,2,4,\n";

struct Output {
    is_success: bool,
    stdout: String,
    stderr: String,
}

/// Runs a command in a folder that has `content` as the file `input`, which is also standard input.
fn run_with_input(test: &str, command: &str, content: &[u8]) -> Output {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("file-kinds").join(test);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("input"), content).unwrap();
    fs::write(folder.join("jobs.csv"), JOBS).unwrap();
    fs::write(
        folder.join("plan.yaml"),
        "{version: 1, scenario: input, seeds: 1, vary: {queue: [fcfs, sjf]}}",
    )
    .unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_switchyard"))
        .args(command.split(' '))
        .stdin(File::open(folder.join("input")).unwrap())
        .current_dir(folder)
        .output()
        .unwrap();
    let [stdout, stderr] =
        [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    Output { is_success: output.status.success(), stdout, stderr }
}

/// Returns the folder of example files from other programs. Each file name begins with the program
/// that produced it.
fn foreign_examples_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("readers/import/tests/foreign")
}

#[test]
fn a_story_is_sent_to_the_playground() {
    let file = b"version: 1\ntitle: One step\nscenario: raft-sandbox\nsteps:\n  - say: Hello.\n";
    let output = run_with_input("story", "run input", file);
    assert!(!output.is_success);
    let advice = "input is a story, which only the playground plays: run switchyard serve";
    assert!(output.stderr.contains(advice), "{}", output.stderr);
}

#[test]
fn a_workbook_gives_the_result_of_its_sheet() {
    for (command, sheet, text) in [
        ("run input --format csv", "Jobs", JOBS),
        ("run - --format csv", "Jobs", JOBS),
        (
            "run input --format csv --column work=Picking --column arrival=Received",
            "Orders",
            ORDERS,
        ),
        ("race input --policy queue=fcfs,sjf --format csv", "Jobs", JOBS),
        ("sweep plan.yaml --format csv", "Jobs", JOBS),
        ("homework input --sheets 2 --format json", "Jobs", JOBS),
        ("homework jobs.csv --students input --format json", "Students", "Student A\nB, Student\n"),
        ("check input", "History", HISTORY),
        ("draw input", "History", HISTORY),
    ] {
        let output = run_with_input("workbook", command, WORKBOOK);
        assert!(output.is_success, "{command}: {}", output.stderr);
        assert_eq!(
            output.stdout,
            run_with_input("workbook", command, text.as_bytes()).stdout,
            "{command}"
        );
        assert_eq!(
            output.stderr.matches(&format!("the sheet {sheet:?}")).count(),
            1,
            "{command}: {}",
            output.stderr
        );
    }
}

#[test]
fn an_imported_scenario_keeps_the_note_about_the_sheet() {
    assert!(
        run_with_input("import", "import csv input", WORKBOOK).stdout.contains("only the sheet")
    );
}

#[test]
fn an_error_in_a_workbook_names_its_sheet_and_row() {
    let stderr = run_with_input("error", "run input --column work=Process", WORKBOOK).stderr;
    assert!(stderr.contains("the sheet \"Jobs\""), "{stderr}");
    assert!(stderr.contains("line 4,"), "{stderr}");
}

#[test]
fn a_truncated_workbook_is_called_damaged() {
    assert!(
        run_with_input("truncated", "run input", &WORKBOOK[..WORKBOOK.len() / 2])
            .stderr
            .contains("is damaged")
    );
}

#[test]
fn homework_reports_how_it_read_the_table() {
    let table = b"Job,Arrival,CPU,I/O (tape),CPU\nP1,0,8,2,9\nP2,1,6,4,3\nP3,4,12,1,7\n";
    for command in [
        "homework input --policy fcfs --sheets 1",
        "homework input --policy fcfs --sheets 1 --column name=Job",
    ] {
        assert!(
            run_with_input("homework", command, table)
                .stderr
                .contains("\"tape\" is read as a device"),
            "{command}"
        );
    }
}

#[test]
fn every_example_is_named_by_its_program() {
    for entry in fs::read_dir(foreign_examples_folder()).unwrap().map(Result::unwrap) {
        let name = entry.file_name().into_string().unwrap();
        for command in ["run -", "check input", "hunt input"] {
            let stderr =
                run_with_input("examples", command, &fs::read(entry.path()).unwrap()).stderr;
            let (kind, _) = stderr.split_once("cannot be used here").expect(&name);
            assert!(
                kind.to_lowercase().contains(name.split(['-', '.']).next().unwrap()),
                "{name}: {stderr}"
            );
        }
    }
}

#[test]
fn every_command_names_a_foreign_file() {
    let log = fs::read(foreign_examples_folder().join("nginx-access.txt")).unwrap();
    for command in [
        "run input jobs.csv",
        "run input --column work=time",
        "race input --policy queue=fcfs,sjf",
        "sweep input",
        "sweep plan.yaml",
        "import input",
        "import csv input",
        "import dot input",
        "draw input",
        "hunt input",
        "explore input",
        "futures input",
        "cluster input",
        "solve input",
        "homework input",
        "homework jobs.csv --students input",
        "class input",
        "grade shortest input",
    ] {
        let Output { is_success, stdout, stderr } = run_with_input("commands", command, &log);
        assert!(!is_success, "{command}");
        assert!(
            format!("{stdout}{stderr}").contains("nginx or Apache access log"),
            "{command}: {stdout}{stderr}"
        );
    }
}

#[test]
fn the_advised_scenario_runs() {
    let stderr = run_with_input(
        "scenario",
        "run input",
        &fs::read(foreign_examples_folder().join("prometheus.txt")).unwrap(),
    )
    .stderr;
    let scenario = &stderr[stderr.find('{').unwrap()..];
    assert!(run_with_input("scenario", "run input", scenario.as_bytes()).is_success);
}

#[test]
fn traces_are_drawn_and_named_columns_are_read() {
    for (name, command) in [
        ("jaeger.json", "draw input -o trace.svg"),
        ("otlp.json", "draw input -o trace.svg"),
        ("k6-points.csv", "run input --column work=metric_value(ms)"),
    ] {
        let output = run_with_input(
            "accepted",
            command,
            &fs::read(foreign_examples_folder().join(name)).unwrap(),
        );
        assert!(output.is_success, "{name}: {}", output.stderr);
    }
}

/// Returns `text` as Windows saves it in Western Europe or, if it is Chinese, in China.
fn in_windows_encoding(text: &str) -> Vec<u8> {
    const CHINESE: &str = "姓名学号完成码生甲乙进程到达时间服务";
    const GBK: [u16; 18] = [
        0xd0d5, 0xc3fb, 0xd1a7, 0xbac5, 0xcdea, 0xb3c9, 0xc2eb, 0xc9fa, 0xbcd7, 0xd2d2, 0xbdf8,
        0xb3cc, 0xb5bd, 0xb4ef, 0xcab1, 0xbce4, 0xb7fe, 0xcef1,
    ];
    let mut bytes = Vec::new();
    for ch in text.chars() {
        match CHINESE.chars().position(|chinese| chinese == ch) {
            Some(index) => bytes.extend(GBK[index].to_be_bytes()),
            None => bytes.push(u8::try_from(ch).unwrap()),
        }
    }
    bytes
}

/// Runs `call` on `table.csv` in every encoding and with every separator. Asserts that the output is
/// always the same, and that it contains `expected`.
#[track_caller]
fn assert_same_in_every_spelling(call: &str, table: &str, expected: &str) {
    let name = format!("spellings-{}", call.replace(' ', ""));
    let output = |bytes: &[u8]| {
        let folder =
            folder_with_files(&name, &[("table.csv", bytes), ("jobs.csv", JOBS.as_bytes())]);
        run_in_folder(&folder, call)
    };
    let plain = output(table.as_bytes());
    assert!(plain[0].contains(expected), "{call}: {plain:?}");

    for separator in [",", ";", "\t"] {
        let text = table.replace(',', separator).replace('\n', "\r\n");
        let marked = format!("\u{feff}{text}");
        for (encoding, bytes) in [
            ("UTF-8", text.as_bytes().to_vec()),
            ("UTF-8 with a mark", marked.as_bytes().to_vec()),
            ("UTF-16LE", marked.encode_utf16().flat_map(u16::to_le_bytes).collect()),
            ("UTF-16BE", marked.encode_utf16().flat_map(u16::to_be_bytes).collect()),
            ("Windows-1252 or GBK", in_windows_encoding(&text)),
        ] {
            assert_eq!(output(&bytes), plain, "{call} in {encoding}: {text:?}");
        }
    }
}

#[test]
fn a_table_of_jobs_is_the_same_in_every_encoding_and_with_every_separator() {
    for (table, name) in [
        ("name,arrival,burst\nTâche A,0,3\nTâche B,1,2\n", "Tâche B"),
        ("进程,到达时间,服务时间\n甲,0,3\n乙,1,2\n", "乙"),
    ] {
        assert_same_in_every_spelling("import csv table.csv", table, name);
        assert_same_in_every_spelling("homework table.csv --sheets 1 --format json", table, name);
    }
}

#[test]
fn a_roster_is_the_same_in_every_encoding_and_with_every_separator() {
    for (table, name) in [
        ("Name,ID\nSchüler A,2027001\nSchüler B,2027002\n", "Schüler B"),
        ("姓名,学号\n学生甲,2027001\n学生乙,2027002\n", "学生乙"),
    ] {
        let call = "homework jobs.csv --students table.csv --format json";
        assert_same_in_every_spelling(call, table, name);
    }
}

#[test]
fn a_class_table_is_the_same_in_every_encoding_and_with_every_separator() {
    let code = completion_code_for("2027001");
    for (header, first, second) in
        [("Name,ID,Code", "Étudiant A", "Étudiant B"), ("姓名,学号,完成码", "学生甲", "学生乙")]
    {
        let table = format!("{header}\n{first},2027001,{code}\n{second},2027002,\n");
        let row = format!("{first},1,1,2027001");
        assert_same_in_every_spelling("class table.csv --format gradebook", &table, &row);
    }
}
