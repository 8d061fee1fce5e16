//! Tests the question banks of `switchyard homework`. Each question is read as a student sees it,
//! and its key is compared with what `solve` gives for that text.

#![cfg(not(target_arch = "wasm32"))]
#![cfg(feature = "cli")]

use crate::check_cli::run_with_stdin;
use roxmltree::{Document, Node};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::io::{Cursor, read_to_string};
use switchyard_api::homework::{BankFormat, Homework, HomeworkOptions};
use zip::ZipArchive;

const VARIANTS: usize = 200;

/// A question of a Moodle bank.
struct Printed {
    /// The rows of each table, without its header.
    tables: Vec<Vec<Vec<String>>>,
    /// The paragraphs, headings and list items.
    lines: Vec<String>,
    /// The fields, in the notation of Moodle without their braces.
    fields: Vec<String>,
}

impl Printed {
    fn new(html: &str) -> Self {
        let document = Document::parse(html).unwrap();
        let mut tables = Vec::new();
        for body in elements(document.root(), &["tbody"]) {
            tables.push(body.children().map(|row| row.children().map(text).collect()).collect());
        }
        let lines = elements(document.root(), &["p", "h4", "li"]).into_iter().map(text).collect();
        let fields = html.split('{').skip(1).map(|rest| rest.split('}').next().unwrap().to_owned());
        Self { tables, lines, fields: fields.collect() }
    }

    /// Returns the words that follow `start` in each line that has it.
    fn words_after(&self, start: &str) -> Vec<Vec<&str>> {
        let rests = self.lines.iter().filter_map(|line| Some(line.split_once(start)?.1));
        rests.map(|rest| rest.split(' ').collect()).collect()
    }

    /// Asserts that the fields accept `answers`, each a number or a text, and little else.
    fn assert_key(&self, answers: &[Value]) {
        let context = format!("{:?}\n{:?}\n{answers:?}", self.tables, self.lines);
        assert_eq!(self.fields.len(), answers.len(), "{context}");
        for (field, answer) in self.fields.iter().zip(answers) {
            let right = right_answer(field);
            if let Some((value, tolerance)) = right.split_once(':') {
                let error = (number(value) - answer.as_f64().unwrap()).abs();
                assert!(error <= number(tolerance) / 100.0, "{field}: {context}");
                assert!(number(tolerance) <= 0.01, "{field}");
            } else {
                assert_eq!(right, answer, "{context}");
            }
        }
    }
}

fn elements<'a>(root: Node<'a, 'a>, tags: &[&str]) -> Vec<Node<'a, 'a>> {
    root.descendants().filter(|node| tags.contains(&node.tag_name().name())).collect()
}

fn text(node: Node) -> String {
    node.descendants().filter(Node::is_text).filter_map(|node| node.text()).collect()
}

fn number(text: &str) -> f64 {
    text.trim_end_matches('.').replace(',', ".").parse().unwrap()
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

fn yes_or_no(is_yes: bool) -> Value {
    json!(if is_yes { "yes" } else { "no" })
}

/// Returns the only right option of a field, or its number and tolerance as `8:0`.
fn right_answer(field: &str) -> &str {
    let options = field.splitn(3, ':').nth(2).unwrap().split('~');
    let right: Vec<_> = options.filter_map(|option| option.strip_prefix('=')).collect();
    assert_eq!(right.len(), 1, "{field}");
    right[0]
}

fn question_texts(xml: &str) -> Vec<String> {
    let document = Document::parse(xml).unwrap();
    let texts = elements(document.root(), &["questiontext"]);
    texts.into_iter().map(|node| text(node.first_child().unwrap())).collect()
}

/// Returns the questions of a bank, which must all differ. Without a model, it uses the example.
fn bank(flags: &str, model: &str, count: usize) -> Vec<Printed> {
    let example = if model.is_empty() { " --example" } else { "" };
    let args = format!("homework --format moodle --sheets {count} {flags}{example}");
    let (code, xml, stderr) = run_with_stdin(&args, model);
    assert_eq!(code, 0, "{stderr}");
    let texts = question_texts(&xml);
    assert_eq!(texts.iter().collect::<BTreeSet<_>>().len(), count);
    texts.iter().map(|html| Printed::new(html)).collect()
}

fn solve(kind: &str, case: &Value) -> Value {
    let answers = switchyard::solve::solve(&json!({"kind": kind, "cases": [case]}).to_string());
    serde_json::from_str::<Value>(&answers.text).unwrap()[0].take()
}

#[test]
fn the_key_on_jobs_is_that_of_solve() {
    let mut questions = bank("--policy fcfs,srtf,rr", "", VARIANTS);
    let fractions = "A 0 2.5\nB 0.5 1.5\nC 1 4\nD 3.5 1";
    questions.extend(bank(
        "- --policy fcfs,srtf,rr --quantum 1.5 --preempted-first",
        fractions,
        20,
    ));
    for question in questions {
        let mut jobs = Vec::new();
        for row in &question.tables[0] {
            jobs.push(json!({"id": row[0], "arrival": number(&row[1]), "length": number(&row[2])}));
        }
        let quantum = number(question.words_after("Quantum ")[0][0]);
        let is_preempted_first = !question.words_after("queues after the preempted").is_empty();
        let tie_break = if is_preempted_first { "preempted first" } else { "" };

        let mut answers = Vec::new();
        for case in [
            json!({"policy": "fcfs", "jobs": jobs}),
            json!({"policy": "srtf", "jobs": jobs}),
            json!({"policy": "rr", "params": {"quantum": quantum}, "tie_break": tie_break, "jobs": jobs}),
        ] {
            let solved = solve("cpu_sched/cases", &case);
            for job in list(&solved["per_job"]) {
                answers.extend([job["finish"].clone(), job["wait"].clone()]);
            }
            answers
                .extend(["turnaround", "slowdown", "wait"].map(|key| solved["avg"][key].clone()));
        }
        question.assert_key(&answers);
    }
}

#[test]
fn the_key_on_periodic_tasks_is_that_of_solve() {
    let mut questions = bank("--periodic", "", VARIANTS);
    questions.extend(bank("- --periodic", "Task Period WCET\nA 5 2\nB 7 4", 10));
    for question in questions {
        let mut tasks = Vec::new();
        for row in &question.tables[0] {
            tasks.push(json!({"period": number(&row[1]), "wcet": number(&row[2])}));
        }

        let mut answers = Vec::new();
        for (policy, finishes) in [("rm", &question.tables[1]), ("edf", &question.tables[3])] {
            let analysis =
                solve("cpu_sched/schedulability", &json!({"policy": policy, "tasks": tasks}));
            if policy == "rm" {
                answers.push(analysis["utilisation"].clone());
            }

            // The schedule must not end before the jobs that are asked for.
            let longest = question.tables[0].iter().map(|row| number(&row[1])).fold(0.0, f64::max);
            let case =
                json!({"policy": policy, "params": {"horizon": 5.0 * longest}, "tasks": tasks});
            for job in list(&solve("cpu_sched/cases", &case)["jobs"]) {
                let [task, column] = ["task", "job"].map(|key| job[key].as_u64().unwrap() as usize);
                if finishes[task].get(column).is_some_and(|cell| cell.starts_with('{')) {
                    answers.push(job["finish"].clone());
                }
            }

            if policy == "rm" {
                answers.push(yes_or_no(analysis["liu_layland"][0]["passes"] == true));
                answers.extend(
                    list(&analysis["per_task"]).iter().map(|task| task["response"].clone()),
                );
            }
            answers.push(yes_or_no(analysis["verdict"] == "schedulable"));
        }
        question.assert_key(&answers);
    }
}

#[test]
fn the_key_on_timestamps_is_that_of_solve() {
    for question in bank("--timestamps", "", VARIANTS) {
        let events = question.lines.iter().find(|line| line.starts_with("P1:")).unwrap();
        let events = events.replace("; ", "\n").replace('→', " -> ");
        let pairs: Vec<_> =
            question.words_after("Which of ").iter().map(|it| [it[0], it[2]]).collect();
        let solved = solve("clocks/timestamps", &json!({"events": events, "compare": pairs}));

        let mut answers = Vec::new();
        for row in &question.tables[0] {
            let stamp =
                list(&solved["timestamps"]).iter().find(|it| it["event"] == row[0]).unwrap();
            answers.push(stamp["lamport"].clone());
            answers.extend_from_slice(list(&stamp["vector"]));
        }
        for relation in list(&solved["relations"]) {
            let right = ["before", "concurrent", "after"].iter().position(|it| relation[1] == *it);
            answers.push(relation[right.unwrap()].clone());
        }
        question.assert_key(&answers);
    }
}

#[test]
fn the_key_on_logs_is_that_of_solve() {
    for question in bank("--logs", "", VARIANTS) {
        let mut logs: Vec<Vec<u64>> = Vec::new();
        for row in &question.tables[0] {
            logs.push(row[1..].iter().filter_map(|cell| cell.parse().ok()).collect());
        }
        let solved = solve("raft/logs", &json!({"logs": logs}));

        let mut answers = Vec::new();
        for (index, voters) in list(&solved["votes"]).iter().enumerate() {
            answers.push(json!(list(voters).len()));
            answers.push(yes_or_no(list(&solved["electable"]).contains(&json!(index + 1))));
        }
        answers.push(solved["safe"].clone());

        let leader: usize = question.words_after("3. n")[0][0].parse().unwrap();
        let after = list(&solved["after"]).iter().find(|it| it["leader"] == leader).unwrap();
        for (_, log) in logs.iter().enumerate().filter(|(index, _)| index + 1 != leader) {
            let deleted =
                log.iter().enumerate().filter(|(index, term)| after["log"][index] != **term);
            answers.push(json!(deleted.count()));
        }
        question.assert_key(&answers);
    }
}

#[test]
fn the_key_on_paxos_is_that_of_solve() {
    let mut questions = bank("--paxos", "", VARIANTS);
    let with_start = "acceptors: A B C\nA: promised 2, accepted 2 X\nB: promised 2\n\
                      P1: prepare 3 -> A C\nP1: accept 3 -> C";
    questions.extend(bank("- --paxos", with_start, 10));
    let or_none = |value: &Value| if value.is_null() { json!("none") } else { value.clone() };
    for question in questions {
        let setup = question.lines[1..].iter().take_while(|line| !line.starts_with("Give"));
        let run: Vec<_> = setup.chain(question.tables[0].iter().map(|row| &row[1])).collect();
        let solved = solve("paxos/run", &json!({"run": run}));
        let steps = list(&solved["steps"]);

        let mut answers = Vec::new();
        for step in steps {
            if !step["value"].is_null() && !list(&step["allowed"]).is_empty() {
                answers.push(step["value"].clone());
            }
        }
        for state in list(&steps.last().unwrap()["acceptors"]) {
            let accepted = &state["accepted"];
            answers
                .extend([&state["promised"], &accepted["ballot"], &accepted["value"]].map(or_none));
        }
        let chosen = &solved["chosen"][0];
        answers.push(or_none(&chosen["value"]));
        answers.push(or_none(&json!(chosen["step"].as_u64().map(|step| step.to_string()))));
        question.assert_key(&answers);
    }
}

#[test]
fn a_bank_replaces_the_sheets_whose_answers_can_be_copied_from_the_example() {
    let flags = "- --policy srtf,rr --quantum 3";
    let model = "Editor 0 7\nCompiler 1 4\nBackup 3 9\nShell 6 2";
    // Under each policy, each job's completion and wait are followed by the three means.
    let srtf = [13.0, 6.0, 5.0, 0.0, 22.0, 10.0, 8.0, 0.0, 9.5, 1.49, 4.0];
    let round_robin = [19.0, 12.0, 15.0, 10.0, 22.0, 10.0, 14.0, 6.0, 15.0, 3.08, 9.5];

    let questions = bank(flags, model, 30);
    for question in &questions {
        let mut score = 0;
        for (field, copied) in question.fields.iter().zip([srtf, round_robin].concat()) {
            let (value, tolerance) = right_answer(field).split_once(':').unwrap();
            if copied != 0.0 && (number(value) - copied).abs() <= number(tolerance) {
                score += 1;
            }
        }
        assert!(score <= 22 / 4, "{score}: {:?}", question.tables[0]);
    }

    // The first printed sheet differs from the example in one burst, and must stay as it is.
    let (_, sheets, _) = run_with_stdin(&format!("homework {flags} --format json"), model);
    let sheets: Value = serde_json::from_str(&sheets).unwrap();
    let bursts = |sheet: &Value| -> Vec<f64> {
        list(&sheet["jobs"]).iter().map(|job| job["burst"].as_f64().unwrap()).collect()
    };
    assert_eq!(bursts(&sheets[0]), [9.0, 4.0, 9.0, 2.0]);
    let first: Vec<_> = questions[0].tables[0].iter().map(|row| number(&row[2])).collect();
    assert!(list(&sheets)[1..].iter().any(|sheet| bursts(sheet) == first), "{first:?}");
}

#[test]
fn waits_that_are_always_zero_do_not_empty_a_bank() {
    bank("- --policy fcfs --cpus 4", "A 0 5\nB 1 4\nC 2 9", 5);
}

#[test]
fn a_question_states_how_switches_and_deadlines_count() {
    let states = |flags: &str, model: &str, rule: &str| {
        bank(&format!("- {flags}"), model, 1)[0].lines.iter().any(|line| line.contains(rule))
    };
    let jobs = "A 0 5\nB 1 4\nC 2 3";
    assert!(states("--policy srtf --context-switch 2", jobs, "after the CPU has been idle"));
    assert!(!states("--policy srtf", jobs, "after the CPU has been idle"));

    let deadlines = "Job,Arrival,Burst,Deadline\nA,0,5,20\nB,1,4,8\nC,2,3,15";
    assert!(states("--policy edf", deadlines, "Deadlines count from time 0."));
    assert!(!states("--policy srtf", jobs, "Deadlines"));
}

#[test]
fn a_remark_on_the_priorities_is_applied() {
    let table = "Job,Arrival,Burst,Priority (larger is higher)\nA,0,8,2\nB,1,4,1\nC,2,9,3";
    let homework = Homework::new(&options(table)).unwrap();
    assert!(homework.notes().iter().any(|note| note.contains("larger priority first")));
}

#[test]
fn a_choice_has_at_least_two_options() {
    let one_value = "acceptors: A B C\nP1 wants X\nP1: prepare 1 -> A B\nP1: accept 1 -> A B";
    for field in &bank("- --paxos", one_value, 1)[0].fields {
        assert!(field.contains('~'), "{field}");
    }
}

fn options(table: &str) -> HomeworkOptions {
    HomeworkOptions { table: table.to_owned(), sheets: 3, ..Default::default() }
}

/// Returns a bank's XML for Moodle, and its package for Canvas with the XML in it.
fn both_formats(options: &HomeworkOptions) -> (String, ZipArchive<Cursor<Vec<u8>>>, String) {
    let homework = Homework::new(options).unwrap();
    let moodle = String::from_utf8(homework.question_bank(BankFormat::Moodle).unwrap()).unwrap();
    let package = homework.question_bank(BankFormat::Canvas).unwrap();
    let mut package = ZipArchive::new(Cursor::new(package)).unwrap();
    let quiz = read_to_string(package.by_name("quiz.xml").unwrap()).unwrap();
    (moodle, package, quiz)
}

#[test]
fn canvas_accepts_the_key_of_moodle_in_the_usual_spellings() {
    let (moodle, _, quiz) = both_formats(&options("A 0 2.5, B 1 4, C 2 1.5"));
    let quiz = Document::parse(&quiz).unwrap();
    let blanks = elements(quiz.root(), &["render_choice"]);
    let fields: Vec<_> =
        question_texts(&moodle).iter().flat_map(|it| Printed::new(it).fields).collect();
    assert_eq!(blanks.len(), fields.len());

    for (blank, field) in blanks.into_iter().zip(&fields) {
        let (value, tolerance) = right_answer(field).split_once(':').unwrap();
        let spellings: Vec<_> = blank.children().map(text).collect();
        for spelling in &spellings {
            assert!(
                (number(spelling) - number(value)).abs() <= number(tolerance) + 1e-9,
                "{field}"
            );
        }

        let decimals = tolerance.split_once('.').map_or(2, |(_, digits)| digits.len());
        let rounded = format!("{:.decimals$}", number(value));
        let short = number(&rounded).to_string();
        for typed in [short.replace('.', ","), short, rounded] {
            assert!(spellings.contains(&typed), "{typed} is not in {spellings:?}");
        }
    }
}

#[test]
fn a_package_has_and_lists_every_diagram() {
    let mut options = options("P1: a b c\nP2: d e f\nP3: g h i\nb -> e, f -> i, g -> c");
    options.timestamps = true;
    let (moodle, mut package, quiz) = both_formats(&options);
    assert_eq!(moodle.matches("<file ").count(), 6);

    let manifest = read_to_string(package.by_name("imsmanifest.xml").unwrap()).unwrap();
    let paths: Vec<_> =
        quiz.split("src=&quot;").skip(1).map(|it| it.split('&').next().unwrap()).collect();
    assert_eq!(paths.iter().collect::<BTreeSet<_>>().len(), 6);
    for path in paths {
        assert!(manifest.contains(path), "{path}");
        Document::parse(&read_to_string(package.by_name(path).unwrap()).unwrap()).unwrap();
    }
}

#[test]
fn a_teachers_text_stays_text_and_no_student_is_named() {
    let names = ["{1:SA:=x}", "<b>&amp;", "[f1]]]>"];
    let [a, b, c] = names;
    let mut options = options(&format!("Job\tArrival\tBurst\n{a}\t0\t5\n{b}\t1\t3\n{c}\t2\t8"));
    options.title = "a/b <i>\u{1}".to_owned();
    options.students = "Student Alpha".to_owned();
    let (moodle, _, quiz) = both_formats(&options);
    assert!(!moodle.contains("Alpha"));
    assert!(!quiz.contains("Alpha"));

    let printed = Printed::new(&question_texts(&moodle)[0]);
    assert_eq!(printed.fields.len(), 3 * (3 * 2 + 3));
    assert_eq!(printed.tables[0].iter().map(|row| &row[0]).collect::<Vec<_>>(), names);

    let quiz = Document::parse(&quiz).unwrap();
    let html = text(elements(quiz.root(), &["mattext"])[0]);
    let shown = text(Document::parse(&html).unwrap().root());
    assert_eq!(shown.matches("[f1]").count(), 1);
    assert!(shown.contains(b), "{shown}");
}

#[test]
fn a_question_that_canvas_would_discard_is_refused() {
    let mut table = "Job\tArrival\tBurst\tPriority".to_owned();
    for job in 1..=12 {
        table += &format!("\n{}{job}\t{job}\t{}\t{job}", "&".repeat(60), 13 - job);
    }
    let mut options = options(&table);
    options.sheets = 1;
    options.policies = ["fcfs", "sjf", "hrrn", "priority"].map(str::to_owned).into();
    let error = Homework::new(&options).unwrap().question_bank(BankFormat::Canvas).unwrap_err();
    assert!(error.contains("fewer policies"), "{error}");
}

#[test]
fn the_feedback_for_canvas_is_shortened_to_its_limit() {
    let many_jobs: Vec<_> = (1..=10).map(|job| format!("J{job} {job} {}", 12 - job)).collect();
    for (table, policies, is_complete) in [
        ("A 0 5, B 1 3, C 2 8, D 3 6, E 4 2", &["fcfs", "sjf", "rr"][..], true),
        (&many_jobs.join(", "), &["fcfs", "sjf", "srtf", "hrrn", "rr"], false),
    ] {
        let mut options = options(table);
        options.policies = policies.iter().map(|policy| (*policy).to_owned()).collect();
        let (_, _, quiz) = both_formats(&options);
        let quiz = Document::parse(&quiz).unwrap();
        let all_feedback = elements(quiz.root(), &["itemfeedback"]);
        assert_eq!(all_feedback.len(), 3);

        for html in all_feedback.into_iter().map(text) {
            assert!(html.chars().count() <= 5_120, "{html}");
            assert!(html.contains("<div>0 <b>") || html.contains("<div>0 <i>"), "{html}");
            assert_eq!(html.matches("<table").count() == policies.len(), is_complete, "{html}");
            assert_eq!(html.contains("too long for Canvas"), !is_complete, "{html}");
        }
    }
}
