//! A law for every reader of jobs: a known column changes the result, or a note names it,
//! unless it cannot affect scheduling.

use serde_json::json;
use switchyard_api::homework::{Homework, HomeworkOptions};
use switchyard_api::import::{self, table::known_columns};
use switchyard_api::jobs::question::Question;
use switchyard_solve::solve_with_notes;

/// A heading, and its cells for two jobs.
type Column = (&'static str, [u32; 2]);

/// The result of a reader, and its notes.
struct Reading {
    result: String,
    notes: String,
}

/// Checks each known column beside each other one, because one column can displace another.
fn assert_law(required: &[&'static str], read: impl Fn(&[Column]) -> Option<Reading>) {
    for tested in known_columns() {
        let mut checked = 0;
        for other in known_columns() {
            let read_with = |cells| {
                let mut columns = vec![(tested, cells)];
                for heading in required.iter().copied().chain([other]) {
                    if columns.iter().all(|(existing, _)| *existing != heading) {
                        columns.push((heading, [3, 4]));
                    }
                }
                read(&columns)
            };
            // A task can only come after one that exists, and 3 is the name of the first.
            let cells = if tested == "after" { [[0, 3], [0, 0]] } else { [[20, 30], [70, 50]] };
            let [Some(first), Some(second)] = cells.map(read_with) else { continue };

            checked += 1;
            let is_noted =
                ['"', '”'].iter().any(|quote| first.notes.contains(&format!("{tested}{quote}")));
            // Beside these columns, an end and a start are answers, and an id is a second name.
            let is_irrelevant = matches!(
                (tested, other),
                ("end", _) | ("start", "arrival" | "phase") | ("id", "name")
            );
            assert!(
                first.result != second.result || is_noted || is_irrelevant,
                "{tested} is dropped beside {other}, with the notes {}",
                first.notes
            );
        }
        assert!(checked > 0, "every table with {tested} was refused");
    }
}

/// Writes the table, with an empty cell for each 0.
fn to_csv(columns: &[Column]) -> String {
    let line =
        |cell: &dyn Fn(&Column) -> String| columns.iter().map(cell).collect::<Vec<_>>().join(",");
    let row = |job: usize| {
        line(&|(_, cells)| if cells[job] == 0 { String::new() } else { cells[job].to_string() })
    };
    [line(&|(heading, _)| (*heading).to_owned()), row(0), row(1)].join("\n")
}

#[test]
fn the_page_uses_or_notes_every_column() {
    assert_law(&["length"], |columns| {
        let table = Question::read(&to_csv(columns)).table;
        Some(Reading { result: table.to_text(), notes: table.notes.join("\n") })
    });
}

#[test]
fn homework_uses_or_notes_every_column() {
    assert_law(&["length"], |columns| {
        // Sheets are slow to make, and the page's test covers pairs of columns in the same reader.
        if columns.len() > 2 {
            return None;
        }

        let options = HomeworkOptions {
            table: to_csv(columns),
            policies: vec!["fcfs".to_owned()],
            sheets: 1,
            ..Default::default()
        };
        let homework = Homework::new(&options).ok()?;
        Some(Reading { result: homework.json().to_string(), notes: homework.notes().join("\n") })
    });
}

#[test]
fn the_importer_uses_or_notes_every_column() {
    assert_law(&["length"], |columns| {
        let imported = import::open("jobs.csv", to_csv(columns).as_bytes()).ok()?;
        Some(Reading {
            result: format!("{:?}", imported.scenario),
            notes: imported.ignored.join("\n"),
        })
    });
}

#[test]
fn solve_uses_or_notes_every_column() {
    assert_law(&["id", "arrival", "length"], |columns| {
        let mut jobs = json!([{}, {}]);
        for (heading, cells) in columns {
            jobs[0][*heading] = cells[0].into();
            jobs[1][*heading] = cells[1].into();
        }
        let document =
            json!({"kind": "cpu_sched/cases", "cases": [{"policy": "fcfs", "jobs": jobs}]});
        let (answers, notes) = solve_with_notes(&document.to_string());

        // An error has to name the tested column, which is the first.
        if !answers.all_solved {
            let is_named = answers.text.contains(&format!(".{}\"", columns[0].0));
            return is_named.then(|| Reading { result: String::new(), notes: answers.text });
        }

        // A `name` is documented as a comment, which needs no note.
        let paths: Vec<_> = notes.iter().map(|note| note.path.as_str()).chain(["name"]).collect();
        Some(Reading { result: answers.text, notes: format!("{paths:?}") })
    });
}
