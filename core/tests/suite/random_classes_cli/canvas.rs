//! Random classes as whole downloads from Canvas. The layouts follow its `ContentZipper`, its pages
//! for texts and links, `QuizSubmissionZipper` and `StudentAnalysis`.

use super::borrow_files;
use crate::lms_exports_cli::{
    completion_code_for, csv_file, folder_with_files, run_in_folder, zip_archive,
};
use std::collections::BTreeMap;
use switchyard::clock::Time;
use switchyard::exercise::Assignment;
use switchyard::rng::Rng;
use switchyard::scenario::{Step, from_text};
use switchyard::script::Script;
use switchyard_api::class::GradedClass;
use switchyard_api::link::{self, RunLink};
use switchyard_api::markup::Lang;
use switchyard_support::scope::quick_or_full;

/// Students' names as Canvas sorts them. There are few, so that a class has namesakes.
const NAMES: [&str; 6] =
    ["A, Student", "B-C, Student", "É, Student", "学生甲", "student_d", "Late"];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Layout {
    Uploads,
    Late,
    Resubmitted,
    Groups,
    Typed,
    Links,
    QuizUploads,
    Anonymous,
    QuizReport,
}

const LAYOUTS: [Layout; 9] = [
    Layout::Uploads,
    Layout::Late,
    Layout::Resubmitted,
    Layout::Groups,
    Layout::Typed,
    Layout::Links,
    Layout::QuizUploads,
    Layout::Anonymous,
    Layout::QuizReport,
];

/// The form in which an answer is handed in.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Form {
    Plain,
    InProse,
    Link,
    /// The answer is in a PDF or a picture.
    Opaque,
}

struct Answer {
    text: String,
    link: String,
}

struct Exercise {
    key: &'static str,
    max_score: &'static str,
    /// The layout of each class.
    layouts: Vec<Layout>,
    class_size: usize,
    right: Answer,
    wrong: Answer,
}

#[derive(Debug)]
struct Student {
    name: &'static str,
    user: usize,
    is_right: bool,
    form: Form,
}

#[test]
fn every_student_keeps_a_row_and_a_right_code_never_gets_0() {
    let assignment = Assignment::builtin("queues").unwrap();
    let inputs: Vec<Step> =
        from_text(include_str!("../../../../tests/solutions/queues.yaml")).unwrap();
    let link =
        |inputs| url(&link::encode(&assignment.exercise().scenario, inputs, Time::ZERO, None));
    let other_code = include_str!("../../../../tests/released/1/codes.txt").lines().nth(4).unwrap();

    check_layouts(&Exercise {
        key: "queues",
        max_score: "1",
        layouts: LAYOUTS.repeat(3),
        class_size: 10,
        right: Answer { text: completion_code_for(""), link: link(&inputs) },
        wrong: Answer { text: other_code.to_owned(), link: link(&[]) },
    });
}

#[test]
fn every_student_keeps_a_row_and_a_right_script_never_gets_0() {
    switchyard::script::install();
    let assignment = Assignment::builtin("write-shortest").unwrap();
    let answer = |text: &str| {
        let scenario = assignment.coding().unwrap().scenario(&Script::new(text), 1);
        Answer { text: text.to_owned(), link: url(&RunLink::from_scenario(scenario).encode()) }
    };

    check_layouts(&Exercise {
        key: "write-shortest",
        max_score: "2",
        // Scripts are slow to grade, and the test of codes covers the names of files.
        layouts: quick_or_full(
            vec![Layout::Uploads, Layout::Typed, Layout::QuizReport],
            LAYOUTS.to_vec(),
        ),
        class_size: quick_or_full(4, 10),
        right: answer(
            "// a<b\nfn key(task, now) {\n  task.remaining\n}\nfn preemptive() { 1 < 2 && true }",
        ),
        wrong: answer("fn key(task, now) {\n  task.arrival\n}"),
    });
}

fn check_layouts(exercise: &Exercise) {
    for (seed, &layout) in (0..).zip(&exercise.layouts) {
        let mut rng = Rng::stream(seed, exercise.key);
        let students = random_class(layout, exercise.class_size, &mut rng);
        let (file, bytes) = if layout == Layout::QuizReport {
            ("report.csv", quiz_report(&students, exercise, &mut rng))
        } else {
            ("submissions.zip", download(layout, &students, exercise, &mut rng))
        };
        let folder = folder_with_files(&format!("canvas-{}", exercise.key), &[(file, &bytes)]);

        let check = |command: &str, format: &str, columns: [&str; 3], unread_form: Form| {
            let context = format!("seed {seed}, {layout:?}: `{command}` in {}", folder.display());
            let run = |format| run_in_folder(&folder, &format!("{command} --format {format}"));
            let [table, _] = run(format);
            let rows = read_columns(&table, columns);
            assert_eq!(rows.len(), students.len(), "{context}\n{table}");
            let imported = read_columns(&run("canvas")[0], ["Student", "ID", exercise.key]);

            for student in &students {
                let context = format!("{student:?}, {context}\n{table}");
                let score = student.find_score(&rows).expect(&context);
                let expected = if student.is_right { exercise.max_score } else { "0" };
                let may_be_unread = student.form == Form::Opaque
                    || student.form == unread_form
                    || student.form == Form::InProse && !student.is_right;
                if may_be_unread && score.is_empty() {
                    assert_eq!(student.find_score(&imported), None, "{context}");
                } else {
                    assert_eq!(score, expected, "{context}");
                    assert_eq!(student.find_score(&imported), Some(expected), "{context}");
                }
            }
            table
        };

        let grade = format!("grade {} {file} --seed 1000", exercise.key);
        check(&grade, "csv", ["student", "id", "score"], Form::Opaque);
        if exercise.key == "queues" {
            let table = check(
                &format!("class {file} --exercise queues"),
                "gradebook",
                ["Student", "ID", "queues"],
                Form::Link,
            );
            // The page makes these two calls.
            let text = switchyard_office::decode_file_or_archive(&bytes).unwrap();
            let exercises = [Assignment::builtin("queues").unwrap()];
            assert_eq!(
                GradedClass::new(&text, &exercises, Lang::En).unwrap().gradebook(),
                table,
                "seed {seed}"
            );
        }
    }
}

impl Student {
    /// Returns the token in an anonymous assignment. Some tokens differ only in case.
    fn token(&self) -> String {
        format!("anon_{}x{}", ['a', 'A'][self.user % 2], self.user / 2)
    }

    fn find_score<'a>(&self, rows: &'a [[String; 3]]) -> Option<&'a str> {
        let ids = [self.user.to_string(), format!("2027{}", self.user)];
        let [.., score] =
            rows.iter().find(|[name, id, _]| ids.contains(id) || *name == self.token())?;
        Some(score)
    }

    fn answer<'a>(&self, exercise: &'a Exercise) -> &'a Answer {
        if self.is_right { &exercise.right } else { &exercise.wrong }
    }

    /// Returns the answer as plain text, in which a quiz's report has only the name of a file.
    fn text(&self, exercise: &Exercise) -> String {
        let Answer { text, link } = self.answer(exercise);
        match self.form {
            Form::Plain => text.clone(),
            Form::InProse => format!("From: me\n\nHere is my answer:\n\n{text}\n\nThanks"),
            Form::Link => format!("[my run] ({link})"),
            Form::Opaque => "my answer.pdf".to_owned(),
        }
    }
}

fn random_class(layout: Layout, size: usize, rng: &mut Rng) -> Vec<Student> {
    // `class` refuses a download without any code.
    let mut students =
        vec![Student { name: "Z, Student", user: 502, is_right: true, form: Form::Plain }];
    for user in (503..).take(size - 1) {
        let form = pick(rng, &[Form::Plain, Form::Plain, Form::InProse, Form::Link, Form::Opaque]);
        let form = if layout == Layout::Links && form != Form::Opaque { Form::Link } else { form };
        students.push(Student { name: pick(rng, &NAMES), user, is_right: rng.below(3) > 0, form });
    }
    students
}

fn download(layout: Layout, students: &[Student], exercise: &Exercise, rng: &mut Rng) -> Vec<u8> {
    let mut files = BTreeMap::new();
    for student in students {
        let prefix = file_prefix(layout, student, rng);
        let is_mixed = matches!(layout, Layout::Late | Layout::Groups | Layout::Anonymous);
        if matches!(layout, Layout::Typed | Layout::Links) || is_mixed && rng.below(2) == 0 {
            let (suffix, html) = page(student, exercise, layout != Layout::Typed, rng);
            files.insert(format!("{prefix}_{suffix}.html"), html.into_bytes());
            continue;
        }

        let stem = pick(rng, &["answer", "hw_1_2027001_code", "2027001_late_v2", "my answer"]);
        let version = if layout == Layout::Resubmitted { "-1" } else { "" };
        let text = student.text(exercise).into_bytes();
        let (extension, bytes) = if student.form == Form::Opaque {
            ("pdf", b"%PDF-1.7".to_vec())
        } else if rng.below(4) == 0 {
            ("ZIP", zip_archive(&[("work/answer.txt", &text), ("work/readme.txt", b"Thanks")]))
        } else {
            ("txt", text)
        };
        let mut uploads = vec![(format!("{stem}{version}.{extension}"), bytes)];
        if layout == Layout::Resubmitted || rng.below(2) == 0 {
            let other = pick(rng, &["See the other file", exercise.wrong.text.as_str()]);
            uploads.insert(pick(rng, &[0, 1]), ("draft.txt".to_owned(), other.into()));
        }

        for (number, (name, bytes)) in (71..).zip(uploads) {
            let question = if layout == Layout::QuizUploads {
                format!("_question_{number}")
            } else {
                String::new()
            };
            files.insert(format!("{prefix}{question}_{}_{name}", 9_000 + files.len()), bytes);
        }
    }
    zip_archive(&borrow_files(&files))
}

fn file_prefix(layout: Layout, student: &Student, rng: &mut Rng) -> String {
    let name = student.name.to_lowercase();
    let user = student.user;
    let late = if layout == Layout::Late || rng.below(5) == 0 { "LATE_" } else { "" };
    match layout {
        Layout::Anonymous => format!("{late}{}", student.token()),
        Layout::Groups => format!("{}{}_{late}{user}", pick(rng, &["group", "team_"]), user - 500),
        Layout::QuizUploads => {
            format!(
                "{}{user}",
                name.replace(' ', "_").replace(|c: char| c == ',' || !c.is_ascii(), "")
            )
        }
        _ => format!("{}_{late}{user}", name.replace([',', ' ', '-'], "")),
    }
}

/// Returns the kind and the HTML of the page for a text or a link.
fn page(
    student: &Student,
    exercise: &Exercise,
    accepts_links: bool,
    rng: &mut Rng,
) -> (&'static str, String) {
    let wrap = |head: &str, body: &str| {
        let title = format!("Homework 1: {}", student.name);
        format!(
            "<!DOCTYPE html>\n<html>\n<head>\n{head}\n<title>{title}</title>\n</head>\n\
             <body>\n<h1>{title}</h1>\n{body}\n</body>\n</html>\n"
        )
    };
    let link = if student.form == Form::Opaque {
        "https://example.org/files/7"
    } else {
        &student.answer(exercise).link
    };
    let anchor = format!("<p>Follow <a href=\"{link}\">this link</a>.</p>");
    if accepts_links && matches!(student.form, Form::Link | Form::Opaque) {
        return (
            "link",
            wrap(&format!("<meta http-equiv=\"Refresh\" content=\"0; url={link}\">"), &anchor),
        );
    }

    let mut text = student.text(exercise).replace('&', "&amp;").replace('<', "&lt;");
    for word in ["SY1.queues", "task.remaining"] {
        text = text.replace(word, &format!("<a href=\"http://{word}\">{word}</a>"));
    }
    let (tag, line_end) =
        pick(rng, &[("p", "<br />"), ("p", "</p><p>"), ("pre", "\n"), ("h1", "</h1><h1>")]);
    let body = match student.form {
        Form::Link => anchor,
        Form::Opaque => format!("<p><img src=\"{link}\"></p>"),
        _ => format!("<{tag}>{}</{tag}>", text.replace('\n', line_end).replace("  ", "&nbsp; ")),
    };
    ("text", wrap("", &format!("<div>\n  {body}\n</div>")))
}

fn quiz_report(students: &[Student], exercise: &Exercise, rng: &mut Rng) -> Vec<u8> {
    let mut lines = vec![
        "name|id|sis_id|section|section_id|section_sis_id|submitted|attempt|71: Was it hard?|0.0|\
         72: Paste it here, not in an email|1.0|n correct|n incorrect|score"
            .to_owned(),
    ];
    for student @ Student { name, user, .. } in students {
        let mut answers = vec![student.text(exercise)];
        if rng.below(2) == 0 {
            answers.insert(
                pick(rng, &[0, 1]),
                pick(rng, &["", exercise.wrong.text.as_str()]).to_owned(),
            );
        }
        for (attempt, answer) in (1..).zip(answers) {
            lines.push(format!(
                "{name}|{user}|2027{user}|Monday|9|os-1|2027-03-01 10:00:00 UTC|{attempt}|Yes|0.0|{answer}|0.0|0|2|0.0"
            ));
        }
    }
    csv_file(&lines.iter().map(|line| line.split('|').collect()).collect::<Vec<_>>(), b',')
}

fn read_columns(csv: &str, columns: [&str; 3]) -> Vec<[String; 3]> {
    let select = |mut row: BTreeMap<String, String>| {
        columns.map(|column| row.remove(column).unwrap_or_default())
    };
    csv::Reader::from_reader(csv.as_bytes()).deserialize().map(Result::unwrap).map(select).collect()
}

fn url(fragment: &str) -> String {
    format!("https://example.org/play/#{fragment}")
}

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len() as u64) as usize]
}
