//! Turns the verdicts on a class's completion codes into a score for each student and exercise.

use super::assigned::{Standing, infer_standings};
use super::canvas::CanvasGradebook;
use super::moodle::MoodleWorksheet;
use super::notes::{NoteKind, Notes};
use super::report::{MAIL, csv};
use super::{ClassEntry, CodeVerdict, GradedClass, Student, exercise_key, is_puzzle_code};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::truncate_for_message;
use switchyard_base::order::CollectOrdered as _;
use switchyard_session::exercise::Assignment;
use switchyard_text::translate;

/// The maximum number of exercises in a gradebook, whose size is exercises times students.
const EXERCISES_MAX: usize = 200;

impl GradedClass {
    /// Returns CSV with one row per student, one column per exercise, and the sum. A cell is 1 if
    /// the exercise is solved, and otherwise 0. It is empty instead of 0 if the submission could
    /// not be read, or if a row that may be the same student solved the exercise. Unknown exercises
    /// have no column, since their codes were not checked. Nor have those that were not assigned.
    pub fn gradebook(&self) -> String {
        let exercises = self.exercises();
        let (extra_headings, extra_cells) = self.extra_columns(&[self.id_column(), MAIL]);
        let mut header = vec![self.lang.pick("Student", "学生").to_owned()];
        header.extend(exercises.iter().map(|entry| self.heading(entry).to_owned()));
        header.push(self.lang.pick("Solved", "通过数").to_owned());
        header.extend(extra_headings);

        let without_total = self.students_without_total();
        let mut rows = vec![header];
        for (entry, mut scores) in self.scores(&exercises) {
            let sum: usize = scores.iter().flatten().sum();
            let is_complete = !scores.is_empty() && !scores.contains(&None);
            let has_total = (sum > 0 || is_complete) && !without_total.contains(&entry.student);
            scores.push(has_total.then_some(sum));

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
    pub fn canvas_gradebook(&self) -> CanvasGradebook {
        let exercises = self.exercises();
        let titles: Vec<_> = exercises.iter().map(|entry| self.heading(entry)).collect();
        CanvasGradebook::new(&titles, 1, &self.students_with_scores(), self.lang)
    }

    /// Returns the number of exercises that each student solved, for a Moodle assignment.
    pub fn moodle_worksheet(&self) -> MoodleWorksheet {
        let mut students = self.students_with_scores();
        for student in self.students_without_total() {
            let (_, scores) = &mut students[student];
            scores.push(None);
        }
        MoodleWorksheet::new(&students, self.lang)
    }

    /// Returns the name and the heading of each exercise whose codes were checked, whether it is
    /// assigned or not.
    pub fn found_exercises(&self) -> Vec<(&str, &str)> {
        self.checked_exercises()
            .into_iter()
            .map(|entry| (key(entry), self.heading(entry)))
            .collect()
    }

    /// Returns the names of those [`Self::found_exercises`] that count.
    pub fn assigned_exercises(&self) -> Vec<&str> {
        self.exercises().into_iter().map(key).collect()
    }

    /// Returns the names of those [`Self::found_exercises`] that may or may not have been assigned.
    /// A student who solved one has no total until [`Self::assign`] settles it.
    pub fn doubtful_exercises(&self) -> Vec<&str> {
        let exercises = self.checked_exercises().into_iter();
        exercises.filter(|entry| self.standing(entry) == Standing::Doubtful).map(key).collect()
    }

    /// Limits the gradebooks to the assigned exercises, each given by its name or its heading.
    ///
    /// # Errors
    /// Returns an error if one of them is not among [`Self::found_exercises`].
    pub fn assign(&mut self, exercises: &[String]) -> Result<(), String> {
        let found = self.found_exercises();
        let mut standings = BTreeMap::new();
        for wanted in exercises {
            let mut is_found = false;
            for (name, heading) in &found {
                if name == wanted || heading == wanted || *name == exercise_key(wanted) {
                    standings.insert((*name).to_owned(), Standing::Assigned);
                    is_found = true;
                }
            }
            if !is_found {
                let wanted = truncate_for_message(wanted);
                let headings: Vec<_> = found.iter().map(|(_, heading)| *heading).collect();
                let headings = headings.join(", ");
                return Err(translate!(
                    self.lang,
                    "no code of the exercise {wanted:?} was checked: expected {headings}",
                    "没有核验过练习 {wanted:?} 的完成码，应为 {headings}"
                ));
            }
        }

        self.standings = standings;
        self.notes.truncate(self.lasting_note_count);
        Ok(())
    }

    /// Returns the effect of the exercise of `entry` on the grades.
    pub(super) fn standing(&self, entry: &ClassEntry) -> Standing {
        self.standings.get(key(entry)).copied().unwrap_or(Standing::NotAssigned)
    }

    /// Decides which exercises count, and names the others in notes.
    pub(super) fn infer_assigned(&mut self, supplied: &[Assignment]) {
        let found = self.found_exercises();
        let mut students: BTreeMap<_, _> =
            found.iter().map(|(name, _)| (*name, BTreeSet::new())).collect_ordered();
        for entry in &self.entries {
            if let Some(group) = students.get_mut(key(entry)) {
                group.insert(entry.student);
            }
        }
        let supplied: Vec<_> =
            supplied.iter().map(|exercise| exercise_key(exercise.name())).collect();
        let standings = infer_standings(&students, &supplied);

        let mut notes = Notes::default();
        for (name, heading) in found {
            match standings[name] {
                Standing::Assigned => {}
                Standing::Doubtful => notes.add(NoteKind::DoubtfulExercise, heading),
                Standing::NotAssigned => notes.add(NoteKind::StrayExercise, heading),
            }
        }
        self.notes.extend(notes.messages(self.lang));
        self.standings = standings;
    }

    /// Returns the students who solved an exercise that may or may not count.
    fn students_without_total(&self) -> BTreeSet<usize> {
        let is_doubtful = |entry: &&ClassEntry| {
            entry.verdict.is_solved() && self.standing(entry) == Standing::Doubtful
        };
        self.entries.iter().filter(is_doubtful).map(|entry| entry.student).collect_ordered()
    }

    /// Returns all students in the order of their numbers, each with a score for each column.
    fn students_with_scores(&self) -> Vec<(Student, Vec<Option<usize>>)> {
        let mut students = Vec::new();
        for (entry, scores) in self.scores(&self.exercises()) {
            let name = entry.name.clone();
            students.push((Student { name, ..self.students[entry.student].clone() }, scores));
        }
        students
    }

    /// Returns the heading of an exercise's column, which names no version if the class has several.
    fn heading<'a>(&self, first: &'a ClassEntry) -> &'a str {
        let is_other_version =
            |entry: &ClassEntry| key(entry) == key(first) && entry.exercise != first.exercise;
        if self.entries.iter().any(is_other_version) { key(first) } else { first.label() }
    }

    /// Returns the first entry of each exercise that has a column.
    fn exercises(&self) -> Vec<&ClassEntry> {
        self.checked_exercises()
            .into_iter()
            .filter(|entry| self.standing(entry) == Standing::Assigned)
            .collect()
    }

    /// Returns the first entry of each exercise whose codes were checked.
    fn checked_exercises(&self) -> Vec<&ClassEntry> {
        let mut exercises = Vec::<&ClassEntry>::new();
        for entry in &self.entries {
            let is_checked = entry.verdict.is_solved()
                || matches!(entry.verdict, CodeVerdict::Unsolved | CodeVerdict::MissingId)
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
