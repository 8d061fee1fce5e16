//! The class table: all completion codes in a pasted text, each with its student and its verdict.
//!
//! | Module | Job |
//! | --- | --- |
//! | `sheets`, `totals` | choose the sheets and rows that are students |
//! | `export`, `headings`, `pasted` | read a table by its headings, or any other text |
//! | `student`, `id`, `matching`, `roster` | decide who is who, and whose a code is |
//! | `notes`, `report` | report the guesses, and write tables and CSV |
//!
//! This file replays the codes. Identical codes without an id are pointed out and still count: a small exercise has few solutions.

mod export;
mod headings;
mod id;
mod matching;
mod notes;
mod pasted;
mod report;
mod roster;
mod sheets;
mod student;
mod totals;

use crate::markup::Lang;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::short;
use switchyard_base::order::Gather as _;
use switchyard_import::table::EXPORT_MAX;
use switchyard_session::exercise::{self, Assignment, Refused, Replayed, name_in, puzzle};

pub(crate) use export::starts_with_header;
#[doc(hidden)]
pub use {
    export::Attempt,
    notes::{Note, Notes},
    pasted::{INVISIBLE_CHARS, extract_codes},
    roster::{Ownership, Roster},
    sheets::{is_class_table, is_table, read_attempts},
    student::{Origin, RosterRow, Student},
};

/// The most entries of a text.
const ENTRIES_MAX: usize = 10_000;

/// The codes of a class, checked.
#[derive(Clone, Debug)]
pub struct Class {
    lang: Lang,
    entries: Vec<ClassEntry>,
    /// For each student, the number of the first student who may be the same person.
    duplicate_groups: Vec<usize>,
    notes: Vec<String>,
}

/// One code of one student, or a student without a code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[non_exhaustive]
pub struct ClassEntry {
    /// Its line in the text, counted from 1.
    pub line: usize,
    /// The student; "line 7" where the text names none.
    pub name: String,
    /// The exercise as the code names it; empty without a code.
    pub exercise: String,
    /// The title of a teacher's own exercise; else empty.
    pub title: String,
    /// What the replay found.
    pub verdict: CodeVerdict,
    /// The number that all entries with this code share, when several students handed it in.
    pub identical: Option<usize>,
    /// The code.
    pub code: String,
    /// The student's id. It is empty if it is missing, rounded, or shared with a classmate.
    pub id: String,
    /// The student's mail address, likewise.
    pub mail: String,
    /// The student id in the code; empty when it has none.
    pub given_to: String,
    /// The student's number in the class, from 0: namesakes have different ones.
    pub student: usize,
    /// The student's number in one Moodle assignment, or empty. Grades cannot be imported by it.
    pub moodle_participant: String,
}

/// What a code proves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum CodeVerdict {
    /// Its inputs solve the exercise.
    Solved,
    /// They do, and an earlier version of the program gave the code.
    SolvedEarlier,
    /// They do not, or the exercise does not allow them.
    Unsolved,
    /// Characters were changed or are missing.
    Damaged,
    /// Its exercise is neither built in nor among those given.
    UnknownExercise,
    /// The student's line or mail holds no code.
    NoCode,
    /// The code was given to another student of the class.
    OtherStudent,
    /// A file of the student could not be read, or it is unclear whose the code is.
    NotRead,
}

impl CodeVerdict {
    /// Whether the exercise counts as solved.
    pub fn is_solved(self) -> bool {
        matches!(self, Self::Solved | Self::SolvedEarlier)
    }
}

impl Class {
    /// Checks the codes in a text, of built-in exercises and of the teacher's `own`.
    ///
    /// # Errors
    /// The text is too long, or holds no code.
    pub fn new(text: &str, own: &[Assignment], lang: Lang) -> Result<Self, String> {
        let too_long = || {
            let megabytes = EXPORT_MAX / 1_000_000;
            lang.pick(
                format!("expected at most {ENTRIES_MAX} entries and {megabytes} MB"),
                format!("最多 {ENTRIES_MAX} 条、{megabytes} MB"),
            )
        };
        if text.len() > EXPORT_MAX {
            return Err(too_long());
        }
        let mut notes = Notes::default();
        let attempts = read_attempts(text, &pasted::has_code, &mut notes);
        if attempts.len() > ENTRIES_MAX {
            return Err(too_long());
        }
        let (found, roster) = find_codes(attempts, &mut notes);
        if found.len() > ENTRIES_MAX {
            return Err(too_long());
        }
        if found.iter().all(|found| found.code.is_empty()) {
            let none = lang
                .pick("the text holds no completion code: one begins with SY1.", "没有找到完成码，完成码以 SY1. 开头");
            return Err(none.to_owned());
        }
        let has_more = |found: &&FoundCode| !found.code.is_empty() || found.is_unreadable;
        let with_more: BTreeSet<_> = found.iter().filter(has_more).map(|found| found.student).gather();
        let mut entries = Vec::new();
        let mut seen = BTreeSet::new();
        let mut verdicts = BTreeMap::new();
        for FoundCode { line, student, code, is_unreadable } in found {
            // A reply quotes the code that it answers, and an empty attempt takes nothing from another.
            if code.is_empty() && !is_unreadable && with_more.contains(&student)
                || !seen.insert((student, code.clone()))
            {
                continue;
            }
            let exercise = name_in(&code).unwrap_or_default();
            let own = own.iter().find(|own| own.is_own() && own.name() == exercise);
            let title = own.map_or("", |own| own.file().title.say(lang.code())).to_owned();
            let given_to = exercise::student_in(&code).unwrap_or_default();
            let who = &roster.students()[student];
            let name = match who.label() {
                "" => lang.pick(format!("line {line}"), format!("第 {line} 行")),
                label => label.to_owned(),
            };
            let mut replay = || *verdicts.entry(code.clone()).or_insert_with(|| verdict(&code, own));
            let verdict = match roster.ownership(student, &given_to) {
                _ if is_unreadable => CodeVerdict::NotRead,
                Ownership::Classmate => CodeVerdict::OtherStudent,
                Ownership::Unclear if replay().is_solved() => {
                    notes.add(Note::UnclearOwner, &name);
                    CodeVerdict::NotRead
                }
                Ownership::Unclear | Ownership::Accepted => replay(),
            };
            entries.push(ClassEntry {
                line,
                name,
                exercise: short(exercise),
                title,
                verdict,
                identical: None,
                code,
                id: who.id.clone(),
                mail: who.mail.clone(),
                moodle_participant: who.moodle_participant.clone(),
                given_to,
                student,
            });
        }
        // A puzzle has a handful of solutions, so its codes are equal in any class.
        let codes: Vec<_> = entries.iter().map(|it| if is_puzzle_code(&it.code) { "" } else { &it.code }).collect();
        for (group, entry) in identical_groups(&codes).into_iter().zip(&mut entries) {
            entry.identical = group;
        }
        Ok(Self { lang, entries, duplicate_groups: roster.duplicate_groups().to_vec(), notes: notes.messages(lang) })
    }

    /// Returns the guesses about sheets, rows and ids that the teacher should check.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// In the order of the text. A code that a student handed in twice is there once.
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
}

fn find_codes(attempts: Vec<Attempt>, notes: &mut Notes) -> (Vec<FoundCode>, Roster) {
    let mut found = Vec::new();
    let mut rows = Vec::new();
    for Attempt { line, student, origin, answers, read_error } in attempts {
        let mut codes: Vec<_> = answers.iter().flat_map(|answer| pasted::codes_in_answer(answer)).collect();
        let holds_class = origin == Origin::File && answers.iter().any(|file| is_class_table(file, &pasted::has_code));
        if holds_class {
            notes.add(Note::ClassTableAsSubmission, student.label());
        }
        let is_unreadable = holds_class || read_error.is_some();
        let code_ids = codes.iter().filter(|_| !is_unreadable).filter_map(|code| exercise::student_in(code)).collect();
        let row = rows.len();
        rows.push(RosterRow { student, origin, code_ids, answer_count: usize::from(!codes.is_empty()) });
        if codes.is_empty() {
            codes.push(String::new());
        }
        // The row stands in for the student until the roster has seen all rows.
        found.extend(codes.into_iter().map(|code| FoundCode { line, student: row, code, is_unreadable }));
    }
    let roster = Roster::new(rows, notes);
    for code in &mut found {
        code.student = roster.student_of_row(code.student);
    }
    (found, roster)
}

fn verdict(code: &str, own: Option<&Assignment>) -> CodeVerdict {
    if code.is_empty() {
        return CodeVerdict::NoCode;
    }
    if !exercise::is_intact(code) {
        return CodeVerdict::Damaged;
    }
    let replayed = match own {
        Some(own) => own.verify(code).map(|solved| solved.replayed),
        None if is_puzzle_code(code) => puzzle::verify(code).map(|_| Replayed::Same),
        None => exercise::verify(code).map(|solved| solved.replayed),
    };
    match replayed {
        Ok(Replayed::Same) => CodeVerdict::Solved,
        Ok(_) => CodeVerdict::SolvedEarlier,
        Err(Refused::Unknown(_)) => CodeVerdict::UnknownExercise,
        Err(Refused::NoCode(_) | Refused::Changed) => CodeVerdict::Damaged,
        Err(Refused::Foul(_) | Refused::OtherRun | Refused::Unsolved(_)) => CodeVerdict::Unsolved,
    }
}

fn is_puzzle_code(code: &str) -> bool {
    name_in(code).and_then(puzzle::solutions).is_some()
}

/// For each text that others are equal to, the number of their group: from 1, in the order in which each is first repeated. An
/// empty text is in no group.
#[doc(hidden)]
pub fn identical_groups(texts: &[&str]) -> Vec<Option<usize>> {
    let mut seen = BTreeSet::new();
    let mut groups = BTreeMap::new();
    for repeated in texts.iter().filter(|text| !text.is_empty() && !seen.insert(**text)) {
        let next = groups.len() + 1;
        groups.entry(repeated).or_insert(next);
    }
    texts.iter().map(|text| groups.get(text).copied()).collect()
}
