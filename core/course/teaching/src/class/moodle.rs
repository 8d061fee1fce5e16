//! Writes scores as the grading worksheet that a Moodle assignment imports.
//!
//! Moodle finds a student by the participant number alone, and skips an empty grade. It needs the
//! column of the last change, and an empty date there keeps it from replacing a grade unasked.

use super::notes::{NoteKind, Notes};
use super::report::csv;
use super::student::Student;
use crate::markup::Lang;

/// The headings, which Moodle compares with those of the language that the teacher has chosen.
const HEADINGS: [&str; 4] = ["Identifier", "Full name", "Grade", "Last modified (grade)"];

/// The spelling of the grade 0. Moodle 5.3 skips a grade that equals 0, and stores five decimals, so
/// this number arrives as 0.
const ZERO: &str = "0.000001";

/// A grading worksheet for a Moodle assignment.
pub struct MoodleWorksheet {
    /// The file to upload.
    pub csv: String,
    /// Notes that name the students who were left out, or who get no grade.
    pub notes: Vec<String>,
}

impl MoodleWorksheet {
    /// Writes a row for each student who has a participant number. The grade is the sum of the
    /// scores, and is empty if one of them is missing.
    pub fn new(students: &[(Student, Vec<Option<usize>>)], lang: Lang) -> Self {
        let mut rows = vec![HEADINGS.map(str::to_owned).to_vec()];
        let mut notes = Notes::default();
        for (student, scores) in students {
            let Ok(number) = student.moodle_participant.parse::<u64>() else {
                let is_group = !student.moodle_participant.is_empty();
                let note =
                    if is_group { NoteKind::MoodleGroups } else { NoteKind::NoMoodleParticipant };
                notes.add(note, student.label());
                continue;
            };

            let sum: Option<usize> = scores.iter().copied().sum();
            let grade = match sum {
                Some(0) if !scores.is_empty() => ZERO.to_owned(),
                Some(sum @ 1..) => sum.to_string(),
                _ => {
                    notes.add(NoteKind::NoGradeForMoodle, student.label());
                    String::new()
                }
            };
            let name = student.label().to_owned();
            rows.push(vec![format!("Participant {number}"), name, grade, String::new()]);
        }
        Self { csv: csv(&rows), notes: notes.messages(lang) }
    }
}
