//! A student's code with the results of its tests, as the page's storage has them.
//!
//! | end of the key | value |
//! | --- | --- |
//! | `.raft-1.passed`, `.raft-1.failed` | the fingerprint of the last code with that result |
//! | `.raft-1.provisional` | the code that has passed so far, until its test ends |

use std::rc::Rc;
use switchyard_drafts::draft::{Draft, DraftId};
use switchyard_drafts::storage::Storage;
use switchyard_own_raft::Stage;
use switchyard_view::own_raft::RaftAddress;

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

/// Returns the name of the student's code at `address`.
pub fn draft_id(address: &RaftAddress, student: &str) -> DraftId {
    match address {
        RaftAddress::Exercise(number) => {
            DraftId::new(&format!("{KEY_PREFIX}bug-{number}"), student)
        }
        _ => own_draft_id(student),
    }
}

impl Code {
    /// Reads the code at `address`, which is `starter` until its first edit.
    pub fn read(address: &RaftAddress, starter: Rc<str>, student: &str, storage: &Storage) -> Self {
        let id = draft_id(address, student);
        let results = Stage::ALL.map(|stage| {
            ["passed", "failed"].map(|result| storage.get(&result_key(&id, stage, result)).cloned())
        });
        let draft = Draft::read(storage, id);
        let fingerprint = fingerprint(draft.text().unwrap_or(&starter));
        Self { starter, draft, results, fingerprint }
    }

    pub fn id(&self) -> &DraftId {
        self.draft.id()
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

    /// Records the final result of testing `source`, which the student may have edited since.
    pub fn record(&self, stage: Stage, source: &str, has_passed: bool, storage: &mut Storage) {
        let result = if has_passed { "passed" } else { "failed" };
        storage.set(&result_key(self.id(), stage, result), &fingerprint(source));
    }

    /// Returns the storage key of the code that has passed `stage` so far.
    pub fn provisional_key(&self, stage: Stage) -> String {
        result_key(self.id(), stage, "provisional")
    }
}

fn result_key(id: &DraftId, stage: Stage, result: &str) -> String {
    id.key(&format!(".{}.{result}", stage.name()))
}

/// Returns the 64-bit FNV-1a hash of `source`, as a decimal number.
fn fingerprint(source: &str) -> String {
    let mut hash: u64 = 0xcbf2_9ce4_8422_2325;
    for byte in source.bytes() {
        hash = (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
    }
    hash.to_string()
}
