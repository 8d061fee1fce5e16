//! Detects that a task source was removed from or moved in `Scenario::workload` without its
//! additions: its further settings, which are stored at the same index of
//! `AddedScenarioKeys::workload`.
//!
//! Both lists are public, [`Source`] cannot gain an identifier, and classes are not unique. So each
//! entry of the additions remembers the workload that it was joined with, and sources are
//! recognised by their contents, as Git recognises a renamed file. Editing a source in place,
//! appending one, and changing both lists alike are all accepted.

use crate::{AddedScenarioKeys, Problem, Scenario, Source, is_default};
use std::fmt;
use std::sync::Arc;
use switchyard_text::message;

/// The source that an entry of the additions was last joined with, if any. The owner is not a
/// setting, so it is neither written nor compared.
#[derive(Clone, Default)]
pub(super) struct Owner(Option<Snapshot>);

/// The state of both lists when they were joined.
#[derive(Clone)]
struct Snapshot {
    sources: Arc<Vec<Source>>,
    /// The length of `AddedScenarioKeys::workload`.
    entry_count: usize,
    /// The index of the owner. Invariant: `index < sources.len()`.
    index: usize,
}

/// The evidence that two values are versions of one source, from weakest to strongest. `equal_keys`
/// counts the settings in which they agree.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Similarity {
    Unrelated,
    /// The task class differs, but the listed tasks, the arrivals, the think time and the service
    /// time are the same.
    Renamed {
        equal_keys: usize,
    },
    SameClass {
        equal_keys: usize,
    },
    Equal,
}

impl AddedScenarioKeys {
    /// Checks that no source of `scenario` was removed or moved without its additions.
    /// [`crate::RunConfig::check`] includes this check.
    ///
    /// # Errors
    /// Returns an error for the first entry that would apply to another source than its own.
    pub fn check_owners(&self, scenario: &Scenario) -> Result<(), Problem> {
        for (index, entry) in self.workload.iter().enumerate() {
            if let Some(snapshot) = &entry.owner.0
                && !is_default(entry)
                && !snapshot.allows(index, &scenario.workload, self.workload.len())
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
        let entry_count = self.workload.len();
        if entry_count == 0 {
            return;
        }
        let sources = Arc::new(scenario.workload.clone());
        for (index, entry) in self.workload.iter_mut().enumerate().take(sources.len()) {
            entry.owner =
                Owner(Some(Snapshot { sources: Arc::clone(&sources), entry_count, index }));
        }
    }
}

impl Snapshot {
    /// Returns whether the entry may apply to `current[index]`, now that the additions have
    /// `entry_count` entries.
    fn allows(&self, index: usize, current: &[Source], entry_count: usize) -> bool {
        let compare = |old: usize, new: usize| match (self.sources.get(old), current.get(new)) {
            (Some(old), Some(new)) => similarity(old, new),
            _ => Similarity::Unrelated,
        };
        let to_owner = compare(self.index, index);
        let lost_source = current.len() < self.sources.len() && entry_count >= self.entry_count;
        if to_owner == Similarity::Equal && !lost_source {
            return true;
        }
        // Of two equally similar sources, either may be the one that was removed.
        let has_moved = |old: usize, new: usize| {
            let moved = compare(old, new);
            let stayed = compare(new, new);
            moved > compare(old, old) && (moved > stayed || lost_source && moved == stayed)
        };
        let mut moved_in = (0..self.sources.len()).filter(|old| has_moved(*old, index));
        if index != self.index {
            // The program has moved or copied the entry itself, perhaps to give it a new owner.
            return moved_in.all(|old| compare(old, index) <= to_owner);
        }
        // If no source is missing, one that resembles nothing was edited in place.
        (to_owner > Similarity::Unrelated || !lost_source)
            && moved_in.next().is_none()
            && !(0..current.len()).any(|new| has_moved(index, new))
    }
}

fn similarity(old: &Source, new: &Source) -> Similarity {
    if old == new {
        return Similarity::Equal;
    }
    let work = [
        old.tasks == new.tasks,
        old.arrivals == new.arrivals,
        old.think == new.think,
        old.service == new.service,
    ];
    let others = [
        old.start == new.start,
        old.end == new.end,
        old.limit == new.limit,
        old.clients == new.clients,
        old.calls == new.calls,
        old.nodes == new.nodes,
        old.priority == new.priority,
        old.tenant == new.tenant,
        old.region == new.region,
    ];
    let equal_keys = work.iter().chain(&others).filter(|is_equal| **is_equal).count();
    if old.class == new.class {
        Similarity::SameClass { equal_keys }
    } else if work.contains(&false) {
        Similarity::Unrelated
    } else {
        Similarity::Renamed { equal_keys }
    }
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
