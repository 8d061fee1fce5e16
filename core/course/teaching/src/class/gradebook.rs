//! Turns the verdicts on a class's completion codes into a score for each student and exercise.

use super::canvas::CanvasGradebook;
use super::report::{MAIL, csv};
use super::{ClassEntry, CodeVerdict, GradedClass, Student, exercise_key, is_puzzle_code};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_session::exercise::Assignment;

/// The maximum number of exercises in a gradebook, whose size is exercises times students.
const EXERCISES_MAX: usize = 200;

impl GradedClass {
    /// Returns CSV with one row per student, one column per exercise, and the sum. A cell is 1 if
    /// the exercise is solved, and otherwise 0. It is empty instead of 0 if the submission could
    /// not be read, or if a row that may be the same student solved the exercise. Unknown exercises
    /// have no column, since their codes were not checked.
    pub fn gradebook(&self) -> String {
        let exercises = self.exercises();
        let (extra_headings, extra_cells) = self.extra_columns(&[self.id_column(), MAIL]);
        let mut header = vec![self.lang.pick("Student", "学生").to_owned()];
        header.extend(exercises.iter().map(|entry| self.heading(entry).to_owned()));
        header.push(self.lang.pick("Solved", "通过数").to_owned());
        header.extend(extra_headings);

        let mut rows = vec![header];
        for (entry, mut scores) in self.scores(&exercises) {
            let sum: usize = scores.iter().flatten().sum();
            let is_complete = !scores.is_empty() && !scores.contains(&None);
            scores.push((sum > 0 || is_complete).then_some(sum));

            let mut row = vec![entry.name.clone()];
            for score in scores {
                row.push(score.map(|score| score.to_string()).unwrap_or_default());
            }
            row.extend(extra_cells(entry));
            rows.push(row);
        }
        csv(&rows)
    }

    /// Returns the scores of [`Self::gradebook`] in the layout that Canvas imports.
    #[doc(hidden)]
    pub fn canvas_gradebook(&self) -> CanvasGradebook {
        let exercises = self.exercises();
        let mut students = Vec::new();
        for (entry, scores) in self.scores(&exercises) {
            let name = entry.name.clone();
            students.push((Student { name, ..self.students[entry.student].clone() }, scores));
        }

        let titles: Vec<_> = exercises.iter().map(|entry| self.heading(entry)).collect();
        CanvasGradebook::new(&titles, 1, &students, self.lang)
    }

    /// Returns the heading of an exercise's column, which names no version if the class has several.
    fn heading<'a>(&self, first: &'a ClassEntry) -> &'a str {
        let is_other_version =
            |entry: &ClassEntry| key(entry) == key(first) && entry.exercise != first.exercise;
        if self.entries.iter().any(is_other_version) { key(first) } else { first.label() }
    }

    /// Returns the first entry of each exercise whose codes were checked.
    fn exercises(&self) -> Vec<&ClassEntry> {
        let mut exercises = Vec::<&ClassEntry>::new();
        for entry in &self.entries {
            let is_checked = entry.verdict.is_solved()
                || entry.verdict == CodeVerdict::Unsolved
                || entry.verdict == CodeVerdict::OtherStudent && names_known_exercise(entry)
                || entry.verdict == CodeVerdict::NotRead && !entry.code.is_empty();
            if is_checked
                && exercises.len() < EXERCISES_MAX
                && exercises.iter().all(|existing| key(existing) != key(entry))
            {
                exercises.push(entry);
            }
        }
        exercises
    }

    /// Returns the first entry of each student, with a score for each of `exercises`.
    fn scores(&self, exercises: &[&ClassEntry]) -> Vec<(&ClassEntry, Vec<Option<usize>>)> {
        let mut students = BTreeMap::<_, Vec<_>>::new();
        // These are the exercises that somebody in a group of possible duplicates may have solved.
        // An empty name stands for every exercise.
        let mut possibly_solved = vec![BTreeSet::new(); self.duplicate_groups.len()];
        for entry in &self.entries {
            students.entry(entry.student).or_default().push(entry);
            if entry.verdict.is_solved() || entry.is_unchecked() {
                let has_damaged_name = entry.verdict == CodeVerdict::Damaged
                    && exercises.iter().all(|column| key(column) != key(entry))
                    && !names_known_exercise(entry);
                let name = if has_damaged_name { "" } else { key(entry) };
                possibly_solved[self.duplicate_groups[entry.student]].insert(name);
            }
        }

        let mut rows = Vec::new();
        for (student, entries) in students {
            let possible = &possibly_solved[self.duplicate_groups[student]];
            let score = |name: &str| {
                if entries.iter().any(|entry| key(entry) == name && entry.verdict.is_solved()) {
                    Some(1)
                } else if possible.contains(name) || possible.contains("") {
                    None
                } else {
                    Some(0)
                }
            };
            rows.push((entries[0], exercises.iter().map(|entry| score(key(entry))).collect()));
        }
        rows
    }
}

/// Returns the name that all versions of the exercise of `entry` share.
fn key(entry: &ClassEntry) -> &str {
    if entry.title.is_empty() { exercise_key(&entry.exercise) } else { &entry.exercise }
}

fn names_known_exercise(entry: &ClassEntry) -> bool {
    !entry.title.is_empty()
        || is_puzzle_code(&entry.code)
        || Assignment::builtin(key(entry)).is_some()
}
