//! Homework sheets, which are per-student variations of a teacher's table of jobs: they stay as
//! they were handed out, are as difficult as the table, and their answers show the working.

use serde_json::Value;
use switchyard_scenario::AdmissionOrder;
use switchyard_teaching::homework::{Homework, HomeworkOptions};
use switchyard_teaching::markup::Lang;

/// One job per line: name, arrival, burst, priority and deadline.
const TABLE: &str = "P1 0 8 3 20\nP2 1 4 1 9\nP3 2 9 4 30\nP4 4 5 2 14\nP5 7 2 5 25";

fn options(table: &str, policies: &str, sheets: usize) -> HomeworkOptions {
    HomeworkOptions {
        table: table.to_owned(),
        sheets,
        quantum: Some(3.0),
        policies: policies.split_whitespace().map(str::to_owned).collect(),
        ..Default::default()
    }
}

fn sheets(options: &HomeworkOptions) -> Vec<Value> {
    serde_json::from_value(Homework::new(options).unwrap().json()).unwrap()
}

fn column(sheet: &Value, name: &str) -> Vec<f64> {
    sheet["jobs"].as_array().unwrap().iter().map(|job| job[name].as_f64().unwrap()).collect()
}

/// Teachers print the answers of sheets that an earlier version generated, so never update the
/// expected values.
#[test]
fn sheets_never_change() {
    let generated =
        sheets(&options(TABLE, "fcfs sjf srtf hrrn rr priority priority-preemptive edf", 3));
    let numbers =
        ["arrival", "burst", "priority", "deadline"].map(|name| column(&generated[2], name));
    assert_eq!(
        format!("{numbers:?}"),
        "[[0.0, 1.0, 2.0, 4.0, 7.0], [8.0, 10.0, 4.0, 5.0, 3.0], [2.0, 4.0, 1.0, 3.0, 5.0], [25.0, 27.0, 31.0, 16.0, 36.0]]"
    );
}

#[test]
fn more_students_add_sheets_and_another_seed_changes_them() {
    let three = sheets(&options(TABLE, "sjf rr", 3));
    assert_eq!(three[..2], sheets(&options(TABLE, "rr sjf", 2)));
    let mut other = options(TABLE, "sjf rr", 3);
    other.seed = 2;
    assert_ne!(three, sheets(&other));
}

#[test]
fn every_sheet_has_the_tables_preemptions_ranges_and_no_tie() {
    // By hand: FCFS runs P1 P2 P3, idles, and runs P4; SRTF runs P1 P2 P1 P3, idles, and runs P4.
    for sheet in sheets(&options("P1 0 8, P2 1 4, P3 2 9, P4 24 5", "fcfs srtf", 20)) {
        for (answer, count) in [(0, 4), (1, 5)] {
            let bars = sheet["answers"][answer]["gantt"].as_array().unwrap();
            let gaps = bars.windows(2).filter(|pair| pair[0][1] != pair[1][0]).count();
            assert_eq!(bars.len(), count, "{sheet}");
            assert_eq!(gaps, 1, "{sheet}");
        }
        let arrivals = column(&sheet, "arrival");
        let bursts = column(&sheet, "burst");
        assert!(arrivals[0] == 0.0, "{sheet}");
        assert!(arrivals.is_sorted_by(|a, b| a < b), "{sheet}");
        assert!(arrivals[3] <= 30.0, "{sheet}");
        assert!(
            bursts.iter().all(|burst| (3.0..=12.0).contains(burst) && burst.fract() == 0.0),
            "{sheet}"
        );
        assert!((20.0..=32.0).contains(&bursts.iter().sum::<f64>()), "{sheet}");
    }
    // All are ready at once, so equal bursts would be a tie.
    for sheet in sheets(&options("A 0 6, B 0 8, C 0 7, D 0 3", "sjf", 20)) {
        let bursts = column(&sheet, "burst");
        assert!((0..4).all(|job| !bursts[..job].contains(&bursts[job])), "{sheet}");
    }
}

#[test]
fn answers_show_their_working_and_sheets_do_not() {
    let mut options = options("A 0 3, B 2 6, C 4 4, D 6 5, E 8 2", "hrrn", 1);
    options.students = "<b>Student 1</b>\n".to_owned();
    let homework = Homework::new(&options).unwrap();
    let sheet = homework.sheets()[0].to_string();
    let answers = homework.answers()[0].to_string();
    assert!(sheet.contains("&lt;b&gt;Student 1"), "{sheet}");
    assert!(!sheet.contains('≈'), "{sheet}");
    assert!(!sheet.contains("gantt"), "{sheet}");
    // The sheet is A 0 2, B 2 4, C 5 8, D 7 6, E 8 3.
    for working in [
        "At 14, response ratios: D (7 + 6) ÷ 6 ≈ 2.17, E (6 + 3) ÷ 3 = 3 → E",
        "<td>14</td><td>14 − 5 = 9</td><td>9 ÷ 8 ≈ 1.13</td><td>9 − 8 = 1</td>",
        "<td>40 ÷ 5 = 8</td><td>8.792 ÷ 5 ≈ 1.76</td><td>17 ÷ 5 = 3.4</td>",
        "<span>17</span><b>D</b><span class=\"end\">23</span>",
    ] {
        assert!(answers.contains(working), "{working}: {answers}");
    }
}

#[test]
fn invalid_options_are_rejected_with_a_specific_error() {
    for (table, policies, sheets, expected) in [
        ("A 0 3\nB x 4", "fcfs", 1, "row 2, Arrival: expected a number such as 3 or 2.5"),
        ("A 0 3\nB 1\nC 2 2", "fcfs", 1, "row 2, Burst: expected a number above 0"),
        ("", "fcfs", 1, "expected a table of 2 to 12 jobs"),
        (
            "A 0 3\nB 1 4",
            "edf",
            1,
            "Earliest deadline first (EDF), preemptive needs the column Deadline",
        ),
        ("A 0 3\nB 1 4", "lifo", 1, "there is no policy \"lifo\""),
        ("A 0 3\nB 1 4", "fcfs", usize::MAX, "expected 1 to 500 sheets"),
        ("A 0 300\nB 1 400", "rr", 1, "a Gantt chart has more than 60 bars"),
        ("A 0 1\nB 0 1", "fcfs", 30, "only 2 sheets of this difficulty were found"),
    ] {
        let error = Homework::new(&options(table, policies, sheets)).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
    let mut chinese = options("A 0 3\nB 1 0", "fcfs", 1);
    chinese.lang = Lang::Zh;
    assert_eq!(Homework::new(&chinese).unwrap_err(), "第 2 行，运行时间：应为大于 0 的数");
}

const CLOCK_TABLE: &str = "Job,Arrival,Burst\nA,9:00,8min\nB,9:01,4min\nC,9:05,7min";

#[test]
fn the_quantum_and_the_switch_are_in_the_tables_unit() {
    let with_switch = |table: &str| {
        let mut options = options(table, "rr", 2);
        options.context_switch = Some(1.0);
        sheets(&options)
    };
    let expected = with_switch("A 0 8, B 1 4, C 5 7");
    assert_eq!(with_switch(CLOCK_TABLE), expected);
    assert_eq!(with_switch("Job,Arrival (ns),Burst (ns)\nA,0,8\nB,1,4\nC,5,7"), expected);
}

#[test]
fn times_of_day_give_sheets_in_minutes() {
    let clocks = options(CLOCK_TABLE, "sjf", 2);
    assert_eq!(sheets(&clocks), sheets(&options("A 0 8, B 1 4, C 5 7", "sjf", 2)));
}

#[test]
fn a_refusal_has_the_notes_on_the_table() {
    let error = Homework::new(&options(CLOCK_TABLE, "priority", 1)).unwrap_err();
    assert!(error.contains("\nnote: all times are shown in the unit min,"), "{error}");
}

/// Sheets that were handed out state this rule, so never change it.
#[test]
fn the_response_ratio_of_a_sheet_counts_io_as_waiting() {
    let options = options("A 0 1 (9) 2\nB 1 10\nC 3 4\nD 4 6", "hrrn", 1);
    let page = Homework::new(&options).unwrap().sheets()[0].to_string();
    assert!(page.contains("time in I/O counts as waiting."), "{page}");

    // The sheet is A 0 1 (9) 4, B 1 7, C 3 5, D 4 6. At 13, D has (9 + 6) ÷ 6 = 2.5. A has
    // (12 + 5) ÷ 5 = 3.4, and would have 1.6 without its I/O.
    let sheet = &sheets(&options)[0];
    assert_eq!(column(sheet, "burst"), [5.0, 7.0, 5.0, 6.0]);
    assert_eq!(sheet["answers"][0]["gantt"][3], serde_json::json!([13.0, 17.0, "A"]));
}

#[test]
fn sheets_with_io_state_the_rules_that_their_answers_follow() {
    let table = "P1\t0\t3 (2) 2\nP2\t1\t1 (4) 3\nP3\t2\t6\nP4\t3\t3";
    for (policy, rule) in [
        ("rr", "in the order in which their I/O began"),
        ("rr", "I/O ends as a quantum ends queues before"),
        ("mlfq", "I/O ends as a quantum ends queues after"),
        ("sjf", "including those that have run"),
        ("srtf", "does not preempt a running job with which it ties"),
    ] {
        let sheet = Homework::new(&options(table, policy, 1)).unwrap().sheets()[0].to_string();
        assert!(sheet.contains(rule), "{policy}: {rule}");
    }
}

#[test]
fn a_sheet_says_that_levels_enter_memory_by_the_smaller_number() {
    let mut options = options("A 0 4 1\nB 1 3 2\nC 2 5 1\nD 3 2 3", "mlq", 1);
    options.larger_first = Some(true);
    options.memory_limit = Some(1);
    options.admission = Some(AdmissionOrder::Priority);
    let sheet = Homework::new(&options).unwrap().sheets()[0].to_string();
    assert!(sheet.contains("the smaller number also enters memory first"), "{sheet}");
}

#[test]
fn a_rule_that_no_policy_uses_is_reported() {
    let unused = |policies: &str| {
        let mut options = options(TABLE, policies, 1);
        options.preempted_first = Some(true);
        options.larger_first = Some(true);
        Homework::new(&options).unwrap().unused_options()
    };
    assert_eq!(unused("mlfq"), ["quantum", "preempted_first", "larger_first"]);
    assert!(unused("rr priority").is_empty());
}

#[test]
fn an_option_wins_over_a_sentence_and_settles_an_open_rule() {
    let mut stated = options(&format!("Use round robin with a quantum of 4.\n{TABLE}"), "", 2);
    let mut plain = options(TABLE, "rr", 2);
    assert_eq!(sheets(&stated), sheets(&plain));

    stated.quantum = None;
    plain.quantum = Some(4.0);
    assert_eq!(sheets(&stated), sheets(&plain));

    stated.table = format!("Use round robin with a tiny quantum.\n{TABLE}");
    assert!(Homework::new(&stated).unwrap_err().contains("--quantum"));
    stated.quantum = Some(4.0);
    assert_eq!(sheets(&stated), sheets(&plain));
}

#[test]
fn a_role_in_a_later_row_is_no_heading() {
    let mut options = options(TABLE, "fcfs", 1);
    options.students = "A,teacher\nB,TA\nC,student\nD,auditor".to_owned();
    assert_eq!(sheets(&options).len(), 4);
}

#[test]
fn only_the_students_of_a_roster_get_sheets() {
    for (roster, expected) in [
        ("sep=,\nName,Student ID\nStudent A,1\n,\nStudent B,2\n", ["Student A 1", "Student B 2"]),
        ("Week 3;;\nName;Email;Grade\n\"A; B\";a@x.org;7\nC;c@x.org;8", ["A; B", "C"]),
        ("Student A\nB, Student\n", ["Student A", "B, Student"]),
        ("A,TA\nB,student", ["A,TA", "B,student"]),
        ("First,Last,Student ID\nA,B,1\nC,D,2\nTotal,,2", ["A B 1", "C D 2"]),
        ("Name,ID,Midterm,Valid\nA,101,37,yes\nB,102,88,no", ["A 101", "B 102"]),
        ("学号,姓名,排名\n101,甲,37\n102,乙,2", ["101 甲", "102 乙"]),
        ("学号 姓名\n101 甲\n102 乙", ["101 甲", "102 乙"]),
        ("Vorname;Matrikelnummer\nA;101\nB;102", ["A 101", "B 102"]),
        ("Student,ID,SIS User ID\nPoints Possible,,\nA,11,101\nB,12,102", ["A 101", "B 102"]),
    ] {
        let mut options = options(TABLE, "fcfs", 1);
        options.students = roster.to_owned();
        let names: Vec<_> = sheets(&options).iter().map(|sheet| sheet["student"].clone()).collect();
        assert_eq!(names, expected, "{roster}");
    }
}
