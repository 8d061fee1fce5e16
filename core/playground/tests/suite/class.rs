//! The class table: names and codes as they are pasted, their verdicts, and the CSV.

use switchyard_playground::class::{Class, CodeVerdict};
use switchyard_playground::markup::Lang;
use switchyard_scenario::{Step, from_text};
use switchyard_session::exercise::{Assignment, puzzle};

const LOG: &str = "SY1.log.dI16pi3JIQoAIAwF0Lv8vCKCwauIYYhgMmxr4t11sPh47YANFUlBGMK6PnbGpYjiIVONxaL6A7WnBnk";
const ELECTION: &str = "SY1.election.THGV5nXJKxIAEBRA0b3crPgkWzGCIAgISObt3VjAi2dOupRNxC4Mu_U6z-dwiFHK6xWQ_AC8ehjH";

/// The class of a text in which `@L` and `@E` stand for codes, and `@1` and `@2` for the halves of the first.
fn class(text: &str, own: &[Assignment]) -> Class {
    let text = text.replace("@L", LOG).replace("@E", ELECTION).replace("@1", &LOG[..60]).replace("@2", &LOG[60..]);
    Class::new(&text, own, Lang::En).unwrap()
}

#[test]
fn names_and_codes_are_found_as_they_are_pasted() {
    for (text, expected) in [
        (
            "Name\tCode\r\n7\tA B\t@L\t@E\r\n8\tC\t\r\n\t\t@E",
            "7 A B/log/Solved 7 A B/election/Solved 8 C//NoCode line 4/election/Solved",
        ),
        ("\"2027-03-01 10:15:00\",\"B, A\",\"@L\"", "B A/log/Solved"),
        ("学号，姓名，完成码\n01，学生甲：@L。", "01 学生甲/log/Solved"),
        ("- A: @L.\n@E (B)", "A/log/Solved (B)/election/Solved"),
        ("A\n@L\nelection: @E\n\nB:\n@E", "A/log/Solved A/election/Solved B/election/Solved"),
        (
            "From: A <a@example.org>\nSubject: x\n\nHi, my code: @1\n@2 Thanks\n> @L\nFROM: B\nLater!",
            "A <a@example.org>/log/Solved B//NoCode",
        ),
        ("发件人：学生乙\n> @1=\n> @2", "学生乙/log/Solved"),
        ("A @1\u{200b}@2\nB @1\nC @E", "A/log/Solved B/log/Damaged C/election/Solved"),
    ] {
        let class = class(text, &[]);
        let entries = class
            .entries()
            .iter()
            .map(|entry| format!("{}/{}/{:?}", entry.name, entry.exercise, entry.verdict).replace("Earlier", ""));
        assert_eq!(entries.collect::<Vec<_>>().join(" "), expected, "{text}");
    }
}

#[test]
fn identical_codes_are_grouped_and_no_cell_is_a_formula() {
    let class = class("=1+1\t@L\t@E\nB\t@L\nB\t@L\nC\n", &[]);
    assert_eq!(class.summary(), "Students: 3. Valid codes: 3 of 3. Identical to another's: 2.");
    assert_eq!(class.gradebook(), "Student,log,election,Solved\n'=1+1,1,1,2\nB,1,0,1\nC,0,0,0\n");
    let rows = format!(
        "'=1+1,log,solved,group 1,1,{LOG}\n'=1+1,election,solved,,1,{ELECTION}\nB,log,solved,group 1,2,{LOG}\nC,,no code,,4,\n"
    );
    assert_eq!(
        class.csv().replace(" (earlier version)", ""),
        format!("Student,Exercise,Result,Identical,Line,Code\n{rows}")
    );
    assert!(class.table().to_string().contains("Group 1, the same code for log: =1+1, B"));
}

#[test]
fn a_teachers_own_exercise_counts_once_it_is_given() {
    let file = "title: Mine\ntask: Fill the queue.\nscenario: single-queue\nset: [until=60s, 'expect={}']\n\
                may: [pause]\ninputs_max: 1\nreach: [{when: queue of server >= 10, say: Full}]";
    let own = [Assignment::parse(file).unwrap()];
    let code = own[0].code(&from_text::<Vec<Step>>("[{at: 1s, pause: server}]").unwrap()).unwrap();
    let verdict = |own: &[Assignment]| {
        let entry = class(&format!("A {code}"), own).entries()[0].clone();
        (entry.verdict, entry.title)
    };
    assert_eq!(verdict(&[]), (CodeVerdict::UnknownExercise, String::new()));
    assert_eq!(verdict(&own), (CodeVerdict::Solved, "Mine".to_owned()));
}

#[test]
fn codes_of_puzzles_count_and_are_not_grouped() {
    let code = puzzle::code("clocks", puzzle::solutions("clocks").unwrap()[0]).unwrap();
    let class = class(&format!("A {code}\nB {code}"), &[]);
    assert_eq!(class.summary(), "Students: 2. Valid codes: 2 of 2. Identical to another's: 0.");
}

#[test]
fn a_text_without_a_code_or_with_too_many_is_refused() {
    let error = |text: &str| Class::new(text, &[], Lang::En).unwrap_err();
    assert!(error("A\nB").starts_with("the text holds no completion code"));
    assert!(error(&"A SY1.x.y\n".repeat(10_001)).starts_with("expected at most 10000 entries"));
}
