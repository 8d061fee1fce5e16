//! Detects that a task source was removed from or moved in `Scenario::workload` without its
//! additions: its further settings, which are stored at the same index of
//! `AddedScenarioKeys::workload`.
//!
//! Both lists are public, [`Source`] cannot gain an identifier, and classes are not unique. So each
//! entry of the additions remembers the workload that it was joined with. Only a certain move is
//! refused, because released programs may edit sources in place.

use crate::{AddedScenarioKeys, Problem, Scenario, Source, is_default};
use std::fmt;
use std::sync::Arc;
use switchyard_text::message;

/// The source that an entry of the additions was last joined with, if any. The owner is not a
/// setting, so it is neither written nor compared.
#[derive(Clone, Default)]
pub(crate) struct Owner(Option<Snapshot>);

/// The workload when it was joined with the additions.
#[derive(Clone)]
struct Snapshot {
    sources: Arc<Vec<Source>>,
    /// The index of the owner. Invariant: `index < sources.len()`.
    index: usize,
}

impl AddedScenarioKeys {
    /// Checks that no source of `scenario` was removed or moved without its additions.
    /// [`crate::RunConfig::check`] includes this check.
    ///
    /// # Errors
    /// Returns an error for the first entry that would apply to another source than its own.
    pub fn check_owners(&self, scenario: &Scenario) -> Result<(), Problem> {
        for (index, entry) in self.workload.iter().enumerate() {
            // A program that moves or copies an entry to another index chooses its new owner.
            if let Some(snapshot) = &entry.owner.0
                && !is_default(entry)
                && snapshot.index == index
                && is_displaced(&snapshot.sources, &scenario.workload, index)
            {
                let class = &snapshot.sources[snapshot.index].class;
                let message = message!(
                    "the source of class {class:?} was removed or moved without its \
                     additions: use RunConfig::remove_source, push_source or edit_source",
                    "类别为 {class:?} 的任务来源已被删除或移动，其附加设置却留在原处：\
                     请使用 RunConfig::remove_source、push_source 或 edit_source"
                );
                return Err(Problem::new(format!("workload.{index}"), message));
            }
        }
        Ok(())
    }

    /// Records the source at the index of each entry as the entry's owner.
    pub(super) fn record_owners(&mut self, scenario: &Scenario) {
        if self.workload.is_empty() {
            return;
        }
        let sources = Arc::new(scenario.workload.clone());
        for (index, entry) in self.workload.iter_mut().enumerate().take(sources.len()) {
            entry.owner = Owner(Some(Snapshot { sources: Arc::clone(&sources), index }));
        }
    }
}

/// Returns whether `old[index]` has lost its place in `new`, as opposed to having been edited.
fn is_displaced(old: &[Source], new: &[Source], index: usize) -> bool {
    let Some(occupant) = new.get(index) else { return true };
    if *occupant == old[index] {
        return false;
    }
    let has_class_moved = (0..old.len().max(new.len())).any(|other| {
        let [before, after] = [old, new].map(|list| list.get(other).map(|source| &source.class));
        before != after && (before == Some(&occupant.class) || after == Some(&old[index].class))
    });
    (occupant.class != old[index].class && has_class_moved)
        || contains_all(old, new)
        || contains_all(new, old)
}

/// Returns whether each source occurs in `whole` at least as often as in `part`.
fn contains_all(whole: &[Source], part: &[Source]) -> bool {
    part.iter().all(|source| {
        let count = |list: &[Source]| list.iter().filter(|other| *other == source).count();
        count(whole) >= count(part)
    })
}

impl PartialEq for Owner {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl fmt::Debug for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("..")
    }
}
