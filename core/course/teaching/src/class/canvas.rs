//! Writes scores in the layout that Canvas's `GradebookImporter` reads.
//!
//! Canvas looks a student up by its own user number, the institution's id, the login and the name,
//! in that order, and asks the teacher about the rest. It takes an empty cell for the removal of a
//! grade.

use super::matching::group_by_key;
use super::notes::{NoteKind, Notes};
use super::report::csv;
use super::student::Student;
use crate::markup::Lang;

/// The columns before the scores, which Canvas knows only in English.
const STUDENT_HEADINGS: [&str; 5] = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"];
/// The label of the row of maximum scores. Canvas also finds it inside a name.
const POINTS_LABEL: &str = "Points Possible";

/// A gradebook for Canvas's import.
pub struct CanvasGradebook {
    /// The file to import.
    pub csv: String,
    /// Notes that name the students who were left out, or whom Canvas may not find.
    pub notes: Vec<String>,
}

impl CanvasGradebook {
    /// Writes a column for each of `exercises`, and a row for each student who has all scores.
    pub fn new(
        exercises: &[&str],
        max_score: usize,
        students: &[(Student, Vec<Option<usize>>)],
        lang: Lang,
    ) -> Self {
        let mut header = STUDENT_HEADINGS.map(str::to_owned).to_vec();
        header.extend(exercises.iter().map(|title| (*title).to_owned()));
        let mut points = vec![POINTS_LABEL.to_owned()];
        points.resize(STUDENT_HEADINGS.len(), String::new());
        points.resize(header.len(), max_score.to_string());
        let mut rows = vec![number_repeats(header), points];

        let mut notes = Notes::default();
        let names = students.iter().map(|(student, _)| student.label().to_owned()).collect();
        for ((student, scores), name) in students.iter().zip(number_repeats(names)) {
            if scores.is_empty() || scores.contains(&None) {
                notes.add(NoteKind::LeftOutOfCanvas, &name);
                continue;
            }

            let has_number = student.canvas_id.parse::<u64>().is_ok();
            if !has_number {
                let is_anonymous = !student.canvas_id.is_empty();
                let note = if is_anonymous { NoteKind::Anonymous } else { NoteKind::NoCanvasId };
                notes.add(note, &name);
            }

            let mut row = vec![
                name.replace(POINTS_LABEL, &POINTS_LABEL.to_lowercase()),
                if has_number { student.canvas_id.clone() } else { String::new() },
                if student.id == student.canvas_id { String::new() } else { student.id.clone() },
                student.mail.clone(),
                String::new(),
            ];
            row.extend(scores.iter().flatten().map(usize::to_string));
            rows.push(row);
        }
        Self { csv: csv(&rows), notes: notes.messages(lang) }
    }
}

/// Makes equal names distinct, because Canvas would take the first student or column of that name
/// for all of them.
fn number_repeats(mut names: Vec<String>) -> Vec<String> {
    for group in group_by_key(names.iter().cloned().map(Some)) {
        for (number, index) in (1..).zip(group) {
            names[index] += &format!(" #{number}");
        }
    }
    names
}
