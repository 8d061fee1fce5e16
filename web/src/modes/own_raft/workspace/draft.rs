//! A student's code with the results of its tests, as the page's storage has them.

use crate::modes::own_raft::StoreResult;
use crate::state::Command;
use crate::state::draft::{Draft, DraftEdit, DraftId};
use crate::state::storage::Storage;
use std::rc::Rc;
use switchyard_own_raft::Stage;

/// The start of every key. The digit is the version of the format.
const KEY_PREFIX: &str = "own-raft.v1.";

/// The result of a stage for the present code.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageResult {
    Untested,
    Passed,
    Failed,
    /// The present code is untested, and other code of this draft has passed.
    PassedEarlier,
}

/// The code under one name: the student's own, or that of an exercise.
pub struct Code {
    /// The number of the exercise, or `None` for the student's own node.
    exercise: Option<usize>,
    starter: Rc<str>,
    draft: Draft,
    /// The fingerprints of the last code that passed each stage, and of the last that failed it.
    results: [[Option<Rc<str>>; 2]; 3],
    /// The fingerprint of the text.
    fingerprint: String,
}

/// Returns the name of the student's own node.
pub fn own_draft_id(student: &str) -> DraftId {
    DraftId::new(&format!("{KEY_PREFIX}draft"), student)
}

impl Code {
    /// Reads the student's own node or an `exercise`, which is `starter` until its first edit.
    pub fn read(
        exercise: Option<usize>,
        starter: Rc<str>,
        student: &str,
        storage: &Storage,
    ) -> Self {
        let id = match exercise {
            Some(number) => DraftId::new(&format!("{KEY_PREFIX}bug-{number}"), student),
            None => own_draft_id(student),
        };
        let results = Stage::ALL.map(|stage| {
            [true, false]
                .map(|has_passed| storage.get(&result_key(&id, stage, has_passed)).cloned())
        });
        let draft = Draft::read(storage, id);
        let fingerprint = fingerprint(draft.text().unwrap_or(&starter));
        Self { exercise, starter, draft, results, fingerprint }
    }

    /// Reads the code again, because the storage or the student has changed.
    pub fn reread(&mut self, student: &str, storage: &Storage) {
        *self = Self::read(self.exercise, Rc::clone(&self.starter), student, storage);
    }

    /// Returns the storage key, which no other code has.
    pub fn key(&self) -> String {
        self.draft.id().key("")
    }

    pub fn text(&self) -> &Rc<str> {
        self.draft.text().unwrap_or(&self.starter)
    }

    /// Returns whether the last attempt to store the code has failed.
    pub fn is_unsaved(&self) -> bool {
        self.draft.is_unsaved()
    }

    /// Returns whether the browser has the present code.
    pub fn is_stored(&self) -> bool {
        self.draft.text().is_some() && !self.is_unsaved()
    }

    pub fn is_starter(&self) -> bool {
        *self.text() == self.starter
    }

    pub fn has_earlier(&self) -> bool {
        self.draft.has_earlier(self.text())
    }

    /// Returns the command that applies `edit` to the code.
    pub fn command(&self, edit: DraftEdit) -> Command {
        Command::Draft(self.draft.id().clone(), edit)
    }

    pub fn result(&self, stage: Stage) -> StageResult {
        match &self.results[stage as usize] {
            [_, Some(failed)] if **failed == *self.fingerprint => StageResult::Failed,
            [Some(passed), _] if **passed == *self.fingerprint => StageResult::Passed,
            [Some(_), _] => StageResult::PassedEarlier,
            [None, _] => StageResult::Untested,
        }
    }

    /// Returns the first stage that no code of this draft has passed, or else the last one.
    pub fn next_stage(&self) -> Stage {
        let is_open = |stage: &Stage| self.results[*stage as usize][0].is_none();
        Stage::ALL.into_iter().find(is_open).unwrap_or(Stage::Persistence)
    }

    /// Returns the request that records the result of testing `source`, which the student may have
    /// edited since.
    pub(super) fn record(&self, stage: Stage, source: &str, has_passed: bool) -> StoreResult {
        StoreResult(result_key(self.draft.id(), stage, has_passed), fingerprint(source))
    }
}

fn result_key(id: &DraftId, stage: Stage, has_passed: bool) -> String {
    id.key(&format!(".{}.{}", stage.name(), if has_passed { "passed" } else { "failed" }))
}

/// Returns the 64-bit FNV-1a hash of `source`, as a decimal number.
fn fingerprint(source: &str) -> String {
    let mut hash: u64 = 0xcbf2_9ce4_8422_2325;
    for byte in source.bytes() {
        hash = (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    }
    hash.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_result_belongs_to_the_code_and_the_student_that_earned_it() {
        let mut storage = Storage::default();
        let code = Code::read(None, "good".into(), "ada", &storage);
        for (stage, has_passed) in [(Stage::Election, true), (Stage::Replication, false)] {
            let StoreResult(key, value) = code.record(stage, "good", has_passed);
            storage.set(&key, &value);
        }
        let read = |text: &str, student| Code::read(None, text.into(), student, &storage);
        let results = |code: Code| Stage::ALL.map(|stage| code.result(stage));

        use StageResult::{Failed, Passed, PassedEarlier, Untested};
        assert_eq!(results(read("good", "ada")), [Passed, Failed, Untested]);
        assert_eq!(results(read("edited", "ada")), [PassedEarlier, Untested, Untested]);
        assert_eq!(results(read("good", "bo")), [Untested; 3]);
        assert_eq!(read("edited", "ada").next_stage(), Stage::Replication);
    }

    #[test]
    fn a_visitor_without_an_id_has_the_released_keys() {
        let key = result_key(&own_draft_id(""), Stage::Election, false);
        assert_eq!(key, "own-raft.v1.draft.raft-1.failed");
    }
}
