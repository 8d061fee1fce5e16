//! Tests of practice and homework on Lamport and vector timestamps.

use std::collections::BTreeSet;
use switchyard_history::clocks::Execution;
use switchyard_support::Edited as _;
use switchyard_teaching::homework::{Homework, HomeworkOptions};
use switchyard_teaching::timestamps::practice::{TimestampAttempt, TimestampPractice};
use switchyard_teaching::timestamps::{TimestampOptions, TimestampReport};

const EVENTS: &str = "P1: a b c; P2: d e f; P3: g h i; b -> e, f -> i, g -> c";

fn homework(events: &str, sheets: usize) -> Result<Homework, String> {
    let options = HomeworkOptions {
        timestamps: true,
        table: events.to_owned(),
        sheets,
        ..Default::default()
    };
    Homework::new(&options)
}

fn attempt(seed: u32, entries: &[String]) -> TimestampPractice {
    TimestampPractice::new(&TimestampAttempt {
        seed,
        entries: entries.to_vec(),
        ..Default::default()
    })
}

#[test]
fn practice_accepts_the_solution_and_explains_any_wrong_entry() {
    for seed in 0..42 {
        let question = attempt(seed, &[]);
        let execution = Execution::read(&question.events).unwrap();
        let find = |name: &String| execution.find(name).unwrap();
        let stamps = question.names.iter().map(|name| &execution.stamps()[find(name)]);
        let mut entries: Vec<_> =
            stamps.flat_map(|stamp| [stamp.lamport.to_string(), stamp.format_vector()]).collect();
        for pair in &question.pairs {
            entries.push(execution.relation(find(&pair[0]), find(&pair[1])).key().to_owned());
        }
        assert_eq!(attempt(seed, &entries).feedback, "All 21 entries are right.", "seed {seed}");

        let index = seed as usize % entries.len();
        let right = std::mem::replace(&mut entries[index], ["0", "0 0 0"][index % 2].to_owned());
        let checked = attempt(seed, &entries);
        assert_eq!(checked.mistake, Some(index), "seed {seed}");
        let expected =
            if index < 18 { format!("= {right}.") } else { right.replace("after", "before") };
        assert!(checked.feedback.contains(&expected), "seed {seed}: {}", checked.feedback);
    }
}

#[test]
fn sheets_differ_and_keep_the_difficulty() {
    let sheets = homework(EVENTS, 60).unwrap().json();
    let mut answers = BTreeSet::new();
    for sheet in sheets.as_array().unwrap() {
        let execution = Execution::read(sheet["events"].as_str().unwrap()).unwrap();
        assert_eq!(execution.messages().len(), 3, "{sheet}");
        let longest = execution.stamps().iter().map(|stamp| stamp.lamport).max().unwrap();
        assert!((4..=6).contains(&longest), "{sheet}");
        let concurrent = sheet["answers"]["relations"].to_string().matches("concurrent").count();
        assert!((1..=2).contains(&concurrent), "{sheet}");
        answers.insert(sheet["answers"]["timestamps"].to_string());
    }
    assert_eq!(answers.len(), 60);
    assert_eq!(homework(EVENTS, 2).unwrap().json()[1], sheets[1], "more students only add sheets");
}

#[test]
fn only_the_answer_page_has_timestamps() {
    let homework = homework(EVENTS, 1).unwrap();
    let sheet = homework.sheets()[0].to_string();
    assert!(sheet.contains("<svg"));
    assert!(!sheet.contains("(1,"));
    assert!(homework.answers()[0].to_string().contains("= (1,"));
}

#[test]
fn too_few_or_too_many_events_are_refused() {
    assert!(homework("P: a; Q: b; a -> b", 1).unwrap_err().starts_with("only 0 sheets"));
    let many = format!("P:{}", " local".repeat(27));
    assert_eq!(homework(&many, 1).unwrap_err(), "a question has at most 26 events");
}

#[test]
fn a_seed_keeps_its_sheets() {
    let expected = "P1: a b c\nP2: d e f\nP3: g h i\ni -> b, h -> f, g -> c";
    assert_eq!(homework(EVENTS, 1).unwrap().json()[0]["events"], expected);
}

#[test]
fn notes_reach_the_page_the_homework_and_a_refusal() {
    let events = EVENTS.edited("a b", "send9 b");
    let expected = "line 1: send9 is read as a local event";
    assert!(homework(&events, 1).unwrap().notes()[0].starts_with(expected));
    assert!(homework(&events, 0).unwrap_err().contains(expected));

    let options = TimestampOptions { events, ..TimestampOptions::default() };
    assert!(TimestampReport::new(&options).unwrap().notes[0].starts_with(expected));
}
