//! Grades a class: finds the completion codes in a pasted text, and gives each a student and a
//! verdict. A completion code records a student's inputs for an exercise, so that they can be
//! replayed.
//!
//! | Module | Job |
//! | --- | --- |
//! | `sheets`, `totals` | choose the sheets and rows that are students |
//! | `exported_table`, `headings`, `foreign_header`, `pasted` | read a table by its headings, or any other text |
//! | `student`, `id`, `matching`, `roster` | decide who is who, and whose a code is |
//! | `assigned`, `required_id` | decide which exercises count, and which need an id in their codes |
//! | `unread` | decide whether a text without an answer leaves a score empty |
//! | `gradebook`, `canvas`, `moodle` | give the scores, and write them for an LMS |
//! | `notes`, `report` | report the guesses, and write tables and CSV |
//!
//! This file replays the codes. Identical codes of an exercise that asks for no student ID are
//! flagged but still count, because a small exercise has few solutions.

mod assigned;
mod canvas;
mod exported_table;
mod foreign_header;
mod gradebook;
mod headings;
mod id;
mod matching;
mod moodle;
mod notes;
mod pasted;
mod report;
mod required_id;
mod roster;
mod sheets;
mod student;
mod totals;
mod unread;

use crate::markup::Lang;
use assigned::Standing;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::truncate_for_message;
use switchyard_base::order::CollectOrdered as _;
use switchyard_import::table::COURSE_EXPORT_BYTES_MAX;
use switchyard_session::exercise::{
    self, Assignment, CodeError, ReplayMatch, beat, exercise_name_in_code, puzzle,
};
use unread::is_run_link;

pub(crate) use exported_table::{is_value_like, starts_with_header};
pub(crate) use headings::{ColumnKind, classify_heading};
pub use {
    canvas::CanvasGradebook,
    exported_table::{Attempt, CellDamage},
    moodle::MoodleWorksheet,
    notes::{NoteKind, Notes},
    pasted::extract_codes,
    roster::{Ownership, Roster},
    sheets::{is_class_table, is_table, read_attempts},
    student::{IdentitySource, RosterRow, Student},
    unread::Unread,
};

/// The maximum number of entries read from one text.
const ENTRIES_MAX: usize = 10_000;
/// The maximum number of codes in one row, so that no single student can exceed [`ENTRIES_MAX`].
const ROW_CODES_MAX: usize = 1_000;

/// The verified completion codes of a class of students.
#[derive(Clone, Debug)]
pub struct GradedClass {
    lang: Lang,
    entries: Vec<ClassEntry>,
    students: Vec<Student>,
    /// The index of the first student who may be the same person, for each student.
    duplicate_groups: Vec<usize>,
    /// The guesses that the teacher should check.
    notes: Vec<String>,
    /// The number of `notes` before those on exercises that may not have been assigned.
    lasting_note_count: usize,
    /// The standing of the exercises by their names. Any other one is not assigned.
    standings: BTreeMap<String, Standing>,
}

/// One completion code of one student, or a student without a code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ClassEntry {
    /// The entry's line number in the text, counted from 1.
    pub line: usize,
    /// The student's name, or a label such as "line 7" if the text has none.
    pub name: String,
    /// The name of the exercise in the code, or empty if there is no code.
    pub exercise: String,
    /// The exercise's title if it is a teacher's custom exercise, and otherwise empty.
    pub title: String,
    /// The result of replaying the code.
    pub verdict: CodeVerdict,
    /// The group number shared by all entries with this code, if several students submitted it.
    pub identical: Option<usize>,
    /// The completion code.
    pub code: String,
    /// The student's id. It is empty if it is missing, rounded, or shared with a classmate.
    pub id: String,
    /// The student's email address. It is empty if it is missing or shared with a classmate.
    pub mail: String,
    /// The student id in the code; empty when it has none.
    pub given_to: String,
    /// The student's number in the class, from 0: namesakes have different ones.
    pub student: usize,
    /// The student's number in one Moodle assignment, or empty. It is not a user id.
    pub moodle_participant: String,
    /// Whether the entry stands for a readable text in which no code was found.
    #[serde(skip)]
    is_text_without_code: bool,
    #[serde(skip)]
    ownership: Ownership,
}

/// The result of checking a completion code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum CodeVerdict {
    /// The code's inputs solve the exercise.
    Solved,
    /// The code's inputs solve the exercise, and an earlier version of the program issued the code.
    SolvedEarlier,
    /// The code's inputs do not solve the exercise, or break its rules.
    Unsolved,
    /// Characters were changed or are missing.
    Damaged,
    /// The code's exercise is neither built in nor among the teacher's exercises.
    UnknownExercise,
    /// The student handed in nothing.
    NoCode,
    /// The code was issued to another student of the class.
    OtherStudent,
    /// No code could be read in what the student handed in, or the code's owner is unclear.
    NotRead,
    /// The exercise asks for the student's id, and the code has none.
    MissingId,
}

impl CodeVerdict {
    /// Returns whether the exercise counts as solved.
    pub fn is_solved(self) -> bool {
        matches!(self, Self::Solved | Self::SolvedEarlier)
    }
}

impl GradedClass {
    /// Checks the completion codes in `text` against the built-in exercises and the teacher's
    /// `custom_exercises`. An exercise that was parsed from its URL or snippet also says whether its
    /// codes need a student id.
    ///
    /// # Errors
    /// Returns an error if the text is too long, contains no code, or is a table with a quoted cell
    /// that never ends.
    pub fn new(text: &str, custom_exercises: &[Assignment], lang: Lang) -> Result<Self, String> {
        let too_long = || {
            let megabytes = COURSE_EXPORT_BYTES_MAX / 1_000_000;
            lang.pick(
                format!("expected at most {ENTRIES_MAX} entries and {megabytes} MB"),
                format!("最多 {ENTRIES_MAX} 条、{megabytes} MB"),
            )
        };
        if text.len() > COURSE_EXPORT_BYTES_MAX {
            return Err(too_long());
        }
        let mut notes = Notes::default();
        let attempts = read_attempts(text, &pasted::has_code, &mut notes)?;
        if attempts.len() > ENTRIES_MAX {
            return Err(too_long());
        }
        let (found, roster) = find_codes(attempts, custom_exercises, &mut notes);
        let found = without_idle_attempts(found);
        if found.len() > ENTRIES_MAX {
            return Err(too_long());
        }
        if found.iter().all(|found| found.code.is_empty()) {
            let message = lang.pick(
                "the text holds no completion code: one begins with SY1.",
                "没有找到完成码，完成码以 SY1. 开头",
            );
            return Err(message.to_owned());
        }

        let mut entries = Vec::new();
        let mut seen = BTreeSet::new();
        let mut verdicts = BTreeMap::new();
        for FoundCode { line, student, code, is_unreadable, unread } in found {
            // Skip repeated codes, such as those quoted in a reply.
            if !seen.insert((student, code.clone())) {
                continue;
            }
            let exercise = exercise_name_in_code(&code).unwrap_or_default();
            let custom = custom_exercises
                .iter()
                .find(|custom| custom.is_custom() && custom.name() == exercise);
            let title =
                custom.map_or("", |custom| custom.file().title.translate(lang.code())).to_owned();
            let issued_to = exercise::student_id_in_code(&code).unwrap_or_default();
            let identity = &roster.students()[student];
            let name = match identity.label() {
                "" => lang.pick(format!("line {line}"), format!("第 {line} 行")),
                label => label.to_owned(),
            };
            let mut replay = || {
                *verdicts
                    .entry(replay_key(&code, custom))
                    .or_insert_with(|| verify_code(&code, custom))
            };
            let is_text_without_code = unread != Unread::Nothing && !is_unreadable;
            let ownership = roster.ownership(student, exercise, &issued_to);
            let verdict = match ownership {
                _ if is_unreadable || is_text_without_code => CodeVerdict::NotRead,
                Ownership::Classmate => CodeVerdict::OtherStudent,
                Ownership::Unclear if replay().is_solved() => {
                    notes.add(NoteKind::UnclearOwner, &name);
                    CodeVerdict::NotRead
                }
                Ownership::Nobody if replay().is_solved() => {
                    notes.add(NoteKind::UnknownId, &format!("{name} ({issued_to})"));
                    CodeVerdict::NotRead
                }
                Ownership::ProbablyMissing if replay().is_solved() => {
                    notes.add(NoteKind::MissingId, &name);
                    CodeVerdict::NotRead
                }
                Ownership::Missing if replay().is_solved() => CodeVerdict::MissingId,
                _ => replay(),
            };
            entries.push(ClassEntry {
                line,
                name,
                exercise: truncate_for_message(exercise),
                title,
                verdict,
                identical: None,
                code,
                id: identity.id.clone(),
                mail: identity.mail.clone(),
                moodle_participant: identity.moodle_participant.clone(),
                given_to: issued_to,
                student,
                is_text_without_code,
                ownership,
            });
        }
        // A puzzle (an exercise with only a few choices) has a handful of solutions, so its codes
        // are equal in any class.
        let codes: Vec<_> = entries
            .iter()
            .map(|entry| if is_puzzle_code(&entry.code) { "" } else { &entry.code })
            .collect();
        for (group, entry) in identical_groups(&codes).into_iter().zip(&mut entries) {
            entry.identical = group;
        }

        let notes = notes.messages(lang);
        let mut class = Self {
            lang,
            entries,
            students: roster.students().to_vec(),
            duplicate_groups: roster.duplicate_groups().to_vec(),
            lasting_note_count: notes.len(),
            notes,
            standings: BTreeMap::new(),
        };
        class.infer_assigned(custom_exercises);
        Ok(class)
    }

    /// Returns the guesses about sheets, rows and ids that the teacher should check.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// Returns the entries in text order. A code that a student submitted twice appears once.
    pub fn entries(&self) -> &[ClassEntry] {
        &self.entries
    }
}

/// A code, or a student without one.
struct FoundCode {
    line: usize,
    student: usize,
    code: String,
    is_unreadable: bool,
    /// The kind of text that was handed in instead of a code.
    unread: Unread,
}

fn find_codes(
    attempts: Vec<Attempt>,
    exercises: &[Assignment],
    notes: &mut Notes,
) -> (Vec<FoundCode>, Roster) {
    let mut found = Vec::new();
    let mut rows = Vec::new();
    for Attempt { line, student, origin, answers, mut unread, read_error, .. } in attempts {
        let mut codes: Vec<_> =
            answers.iter().flat_map(|answer| pasted::codes_in_answer(answer)).collect();
        if codes.len() > ROW_CODES_MAX {
            codes.truncate(ROW_CODES_MAX);
            unread = Unread::PossibleAnswer;
        }
        let holds_class = origin == IdentitySource::File
            && answers.iter().any(|file| is_class_table(file, &pasted::has_code));
        if holds_class {
            notes.add(NoteKind::ClassTableAsSubmission, student.label());
        }
        let is_unreadable = holds_class || read_error.is_some();
        let row = rows.len();
        rows.push(RosterRow {
            student,
            origin,
            codes: if is_unreadable { Vec::new() } else { codes.clone() },
            answer_count: usize::from(!codes.is_empty()),
        });

        // The link of a run may solve an exercise that the codes beside it do not.
        let mut words = answers.iter().flat_map(|answer| answer.split_whitespace());
        if read_error.is_some() || words.any(is_run_link) {
            unread = Unread::PossibleAnswer;
        }

        // `student` holds the row index until the roster has matched all rows.
        let new = |code, unread| FoundCode { line, student: row, code, is_unreadable, unread };
        let has_rest = codes.is_empty() || unread != Unread::Nothing;
        found.extend(codes.into_iter().map(|code| new(code, Unread::Nothing)));
        if has_rest {
            found.push(new(String::new(), unread));
        }
    }

    let roster = Roster::new(rows, exercises, notes);
    for code in &mut found {
        code.student = roster.student_of_row(code.student);
    }
    (found, roster)
}

/// Removes the attempts without a code that cannot affect a score, unless a student has no other.
fn without_idle_attempts(mut found: Vec<FoundCode>) -> Vec<FoundCode> {
    let students_where = |predicate: &dyn Fn(&FoundCode) -> bool| -> BTreeSet<_> {
        found.iter().filter(|entry| predicate(entry)).map(|entry| entry.student).collect_ordered()
    };
    let with_code = students_where(&|entry| !entry.code.is_empty());
    let counts = |entry: &FoundCode| {
        !entry.code.is_empty() || entry.unread.withholds_score(with_code.contains(&entry.student))
    };
    let submitters = students_where(&counts);

    found.retain(|entry| counts(entry) || !submitters.contains(&entry.student));
    found
}

/// Returns a key that codes share only if they replay alike. A design takes several runs, and many
/// students submit the same one, whose runs depend on the student only through `student_seeds`. No
/// built-in brief has those.
fn replay_key(code: &str, custom: Option<&Assignment>) -> String {
    let has_common_seeds = custom.is_none_or(|custom| custom.file().student_seeds.is_empty());
    let is_shared = has_common_seeds && exercise::design_in_code(code).is_some();
    is_shared.then(|| exercise::without_student(code)).flatten().unwrap_or_else(|| code.to_owned())
}

fn verify_code(code: &str, custom: Option<&Assignment>) -> CodeVerdict {
    if code.is_empty() {
        return CodeVerdict::NoCode;
    }
    if !exercise::is_intact(code) {
        return CodeVerdict::Damaged;
    }
    let replayed = match custom {
        Some(custom) => custom.verify(code).map(|solved| solved.replayed),
        None if is_level_code(code) => beat::verify(code).map(|_| ReplayMatch::Same),
        None if is_puzzle_code(code) => puzzle::verify(code).map(|_| ReplayMatch::Same),
        None => exercise::verify(code).map(|solved| solved.replayed),
    };
    // `Same` means that the replay reproduced the run for which the code was issued.
    match replayed {
        Ok(ReplayMatch::Same) => CodeVerdict::Solved,
        Ok(_) => CodeVerdict::SolvedEarlier,
        Err(CodeError::Unknown(_)) => CodeVerdict::UnknownExercise,
        Err(CodeError::NoCode(_) | CodeError::Changed) => CodeVerdict::Damaged,
        // A foul is a forbidden input. `OtherRun` means that the inputs now give a different run,
        // which they do not solve.
        Err(CodeError::Foul(_) | CodeError::OtherRun | CodeError::Unsolved(_)) => {
            CodeVerdict::Unsolved
        }
    }
}

/// Returns the name of an exercise in a code without its version: `turns` for `turns-2`.
fn exercise_key(name: &str) -> &str {
    match name.rsplit_once('-') {
        Some((key, version)) if version.parse::<u8>().is_ok() => key,
        _ => name,
    }
}

/// Returns whether `code` is for a puzzle in a lesson, or for a level that is one.
fn is_puzzle_code(code: &str) -> bool {
    exercise_name_in_code(code).and_then(puzzle::solutions).is_some() || is_level_code(code)
}

/// Returns whether `code` is for a level of "Can you beat the scheduler?".
fn is_level_code(code: &str) -> bool {
    exercise_name_in_code(code).and_then(beat::index_of).is_some()
}

/// Returns a group number for each text that occurs more than once. Groups are numbered from 1, in
/// order of first repetition. An empty text is in no group.
pub fn identical_groups(texts: &[&str]) -> Vec<Option<usize>> {
    let mut seen = BTreeSet::new();
    let mut groups = BTreeMap::new();
    for repeated in texts.iter().filter(|text| !text.is_empty() && !seen.insert(**text)) {
        let next = groups.len() + 1;
        groups.entry(repeated).or_insert(next);
    }
    texts.iter().map(|text| groups.get(text).copied()).collect()
}
