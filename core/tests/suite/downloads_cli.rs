//! `grade` and `class` with what course systems export: folders, archives, workbooks and pages.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use std::fs;
use std::io::{Cursor, Write as _};
use std::path::{Path, PathBuf};
use std::process::Command;
use switchyard::exercise::Assignment;
use switchyard::scenario::{Step, from_text};
use zip::write::{SimpleFileOptions, ZipWriter};

const RIGHT: &[u8] = b"fn key(task, now) { task.remaining }\nfn preemptive() { true }";
const WRONG: &[u8] = b"fn key(task, now) { task.arrival }";

fn zipped(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, bytes) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
    }
    zip.finish().unwrap().into_inner()
}

fn folder(name: &str, files: &[(&str, &[u8])]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("downloads").join(name);
    let _ = fs::remove_dir_all(&folder);
    for (name, bytes) in files {
        fs::create_dir_all(folder.join(name).parent().unwrap()).unwrap();
        fs::write(folder.join(name), bytes).unwrap();
    }
    folder
}

/// Standard output and standard error.
fn call(folder: &Path, words: &str) -> [String; 2] {
    let output =
        Command::new(env!("CARGO_BIN_EXE_switchyard")).args(words.split(' ')).current_dir(folder).output().unwrap();
    [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap())
}

/// These columns of each row that `grade` writes, and standard error.
fn grades(folder: &Path, words: &str, columns: &[&str]) -> (Vec<String>, String) {
    let [csv, notes] = call(folder, &format!("grade {words} --seed 1000 --format csv"));
    let mut reader = csv::Reader::from_reader(csv.as_bytes());
    let head = reader.headers().unwrap().clone();
    let indices: Vec<_> =
        columns.iter().map(|column| head.iter().position(|it| it == *column).expect(&notes)).collect();
    let rows = reader.records().map(Result::unwrap);
    (rows.map(|row| indices.iter().map(|index| &row[*index]).collect::<Vec<_>>().join("|")).collect(), notes)
}

fn code_for(student: &str) -> String {
    let inputs: Vec<Step> = from_text(include_str!("../../../tests/solutions/queues.yaml")).unwrap();
    Assignment::builtin("queues").unwrap().for_student(student).code(&inputs).unwrap()
}

#[test]
fn a_download_of_moodle_has_the_same_grades_as_a_folder_and_as_a_zip() {
    let typed =
        b"<html><head><title>fn {</title></head><body><p>// a &lt; b<br>fn&nbsp;key(task, now) { task.remaining }</p>\
                  <p>fn preemptive() { 1 &lt; 2 }</p></body></html>";
    let own_zip =
        zipped(&[("work/policy.rhai", RIGHT), ("work/notes.txt", b"Thanks"), ("__MACOSX/._policy.rhai", b"\0")]);
    let files: [(&str, &[u8]); 8] = [
        ("A_1_assignsubmission_file/policy.rhai", RIGHT),
        ("A_1_assignsubmission_onlinetext/onlinetext.html", b"<p>See the file</p>"),
        ("B_2_assignsubmission_onlinetext/onlinetext.html", typed),
        ("C_3_assignsubmission_file/mine.zip", &own_zip),
        ("D_4_assignsubmission_file/policy.pdf", b"%PDF-1.7"),
        ("E_5_assignsubmission_file_policy.rhai", WRONG),
        (
            "F_6_assignsubmission_file/a.rhai",
            "fn key(task, now) { 0 – 0 + task.remaining }\nfn preemptive（） { true }".as_bytes(),
        ),
        ("G_7_assignsubmission_file/a.rhai", &[b"// \xd7\xee\xb6\xcc\xca\xa3\xd3\xe0\n", RIGHT].concat()),
    ];
    let due = [
        "A|1|2|graded|1",
        "B|2|2|graded|",
        "C|3|2|graded|1",
        "D|4||not read|",
        "E|5|0|graded|",
        "F|6|2|graded|",
        "G|7|2|graded|",
    ];
    let (unpacked, packed) = (folder("moodle", &files), folder("moodle-zip", &[("all.zip", &zipped(&files))]));
    for (folder, argument) in [(unpacked, "."), (packed, "all.zip")] {
        let (rows, notes) =
            grades(&folder, &format!("write-shortest {argument}"), &["student", "id", "score", "state", "identical"]);
        assert_eq!(rows, due, "{argument}");
        assert!(notes.contains("not read: 1 of 7"), "{notes}");
    }
}

#[test]
fn each_student_is_one_row_whatever_the_layout() {
    let files: [(&str, &[u8]); 11] = [
        ("quiz.txt", b"Name\tScript\na\tfn key(task, now) { task.remaining } fn preemptive() { true }\nb\t-"),
        ("canvas/a_11_901_policy.rhai", WRONG),
        ("canvas/a_LATE_11_902_policy-1.rhai", RIGHT),
        ("canvas/b_12_903_policy.rhai", WRONG),
        ("flat/a.rhai", RIGHT),
        ("flat/b.rhai", WRONG),
        ("nested/a/policy.rhai", RIGHT),
        ("nested/a/README.md", b"fn key(task, now) { task.work }"),
        ("nested/b/src/policy.txt", WRONG),
        ("nested/.DS_Store", b"\0"),
        ("quiz.csv", b"Name,Script\na,\"fn key(task, now) { task.remaining }\nfn preemptive() { true }\"\nb,\na,fn {"),
    ];
    let folder = folder("layouts", &files);
    for arguments in
        ["canvas", "flat", "nested", "nested/a nested/b", "flat/a.rhai flat/b.rhai", "quiz.csv", "quiz.txt"]
    {
        assert_eq!(
            grades(&folder, &format!("write-shortest {arguments}"), &["student", "score"]).0,
            ["a|2", "b|0"],
            "{arguments}"
        );
    }
    let results = call(&folder, "grade write-shortest nested/a --format gradescope");
    assert_eq!(results[0].matches("\"passed\"").count(), 2, "{results:?}");
}

#[test]
fn a_workbook_is_read_by_both_commands_and_a_code_counts_for_its_owner() {
    let text = |place: &str, text: &str| format!("<c r=\"{place}\" t=\"inlineStr\"><is><t>{text}</t></is></c>");
    let code = code_for("2027001");
    let rows = [
        text("A1", "Week 3"),
        text("A3", "学号") + &text("B3", "姓名") + &text("D3", "完成码"),
        format!(
            "<c r=\"A4\"><v>2027001</v></c>{}{}",
            text("B4", "甲"),
            text("D4", &format!("Mine:\n{}\n{}", &code[..30], &code[30..]))
        ),
        format!("<c r=\"A5\"><v>2027002</v></c>{}{}", text("B5", "乙"), text("D5", &code)),
        format!("<c r=\"A6\"><v>2027003</v></c>{}{}", text("B6", "丙"), text("D6", &code[..40])),
    ];
    let sheet = format!("<worksheet><sheetData><row>{}</row></sheetData></worksheet>", rows.join("</row><row>"));
    let relation = |kind: &str, target: &str| {
        let kind = format!("http://schemas.openxmlformats.org/officeDocument/2006/relationships/{kind}");
        format!("<Relationships><Relationship Id=\"r1\" Type=\"{kind}\" Target=\"{target}\"/></Relationships>")
    };
    let workbook = zipped(&[
        ("_rels/.rels", relation("officeDocument", "xl/workbook.xml").as_bytes()),
        ("xl/workbook.xml", b"<workbook><sheets><sheet name=\"A\" r:id=\"r1\"/></sheets></workbook>"),
        ("xl/_rels/workbook.xml.rels", relation("worksheet", "worksheets/sheet1.xml").as_bytes()),
        ("xl/worksheets/sheet1.xml", sheet.as_bytes()),
    ]);
    let folder = folder("workbook", &[("class.xlsx", &workbook)]);
    let [book, notes] = call(&folder, "class class.xlsx --format gradebook --bom");
    assert_eq!(book, "\u{feff}Student,queues,Solved,ID\n甲,1,1,2027001\n乙,0,0,2027002\n丙,,,2027003\n", "{notes}");
    assert!(notes.contains("not read: 1 of 3"), "{notes}");
    let (rows, _) = grades(&folder, "queues class.xlsx", &["id", "score", "code_given_to"]);
    assert_eq!(rows, ["2027001|1|2027001", "2027002|0|2027001", "2027003||"]);
}

#[test]
fn an_archive_that_is_too_large_or_leaves_its_folder_is_refused() {
    let with_size = |size: u32| {
        let mut zip = zipped(&[("a.rhai", RIGHT)]);
        let entry = zip.windows(4).position(|magic| magic == b"PK\x01\x02").unwrap();
        zip[entry + 24..entry + 28].copy_from_slice(&size.to_le_bytes());
        zip
    };
    for (zip, said) in [
        (with_size(3_000_000_000), "unpacks to more than 500 MB"),
        (zipped(&[("a/own.zip", &with_size(3_000_000_000))]), "unpacks to more than 500 MB"),
        (zipped(&[("a/../../a.rhai", RIGHT)]), "outside its folder"),
        (zipped(&[("/a.rhai", RIGHT)]), "outside its folder"),
        (zipped(&[("C:\\a.rhai", RIGHT)]), "outside its folder"),
        (with_size(5), "not read"),
    ] {
        let (rows, _) =
            grades(&folder("refused", &[("all.zip", &zip)]), "write-shortest all.zip", &["score", "state", "failure"]);
        assert!(rows.len() == 1 && rows[0].starts_with("|not read|") && rows[0].contains(said), "{rows:?}");
    }
}

#[test]
fn one_archive_that_is_too_large_leaves_the_other_students_their_grades() {
    let folder = folder("large", &[("all/a.rhai", RIGHT), ("all/b.zip", b"PK\x03\x04"), ("all/c.rhai", RIGHT)]);
    let large = folder.join("all/b.zip");
    fs::File::options().write(true).open(&large).unwrap().set_len(500_000_001).unwrap();
    let (rows, _) = grades(&folder, "write-shortest all", &["state", "failure"]);
    fs::remove_file(large).unwrap();
    assert_eq!(rows, ["graded|", "not read|the archive has more than 500 MB", "graded|"]);
}

#[test]
fn a_guard_earns_nothing_by_itself() {
    let start = Assignment::builtin("write-turns").unwrap().coding().unwrap().start();
    let folder = folder("guard", &[("start.rhai", start.source().as_bytes())]);
    assert_eq!(grades(&folder, "write-turns start.rhai", &["score"]).0, ["0"]);
}
