//! Notes on a policy that the user sets for the whole run, although sources have their own.
//!
//! The other rules cannot give these notes, because a scenario does not record whether a default
//! such as `fcfs` was asked for.

use super::{Note, OVERRIDDEN_REASON};
use crate::Scenario;
use crate::model::{Model, PolicyKey};
use switchyard_text::{Message, message};

/// The maximum number of paths that a note lists.
const PATHS_MAX: usize = 4;

impl Scenario {
    /// Returns [`Scenario::notes`] for a scenario to which the user has applied `overrides`.
    #[doc(hidden)]
    pub fn notes_after_overrides(&self, overrides: &[(&str, &str)]) -> Vec<Note> {
        let model = Model::new(self);
        let mut notes = self.notes();
        for &key in PolicyKey::ALL {
            let path = key.path(None);
            let setters = list_setters(&model, key);
            if setters.is_empty() || !overrides.iter().any(|(set, _)| is_within(set, &path)) {
                continue;
            }

            if model.tiers().is_overridden(key) {
                let cause = Message::from(OVERRIDDEN_REASON);
                let advice =
                    message!("{cause}: set {setters} instead", "{cause}：请改为设置 {setters}");
                notes.retain(|note| !is_within(&note.path, &path));
                notes.push(Note::no_effect(path, advice));
            } else {
                let reason = message!(
                    "does not apply to the sources that set their own: {setters}",
                    "不作用于有自己设置的任务来源：{setters}"
                );
                notes.push(Note::surprise(&path, reason));
            }
        }
        notes
    }
}

/// Lists the paths at which sources set `key`.
fn list_setters(model: &Model, key: PolicyKey) -> String {
    let setters = model.sources().filter(|source| source.sets(key));
    let mut paths: Vec<_> = setters.map(|source| source.path(key.name())).collect();
    if paths.len() > PATHS_MAX {
        paths.truncate(PATHS_MAX);
        paths.push("…".to_owned());
    }
    paths.join(", ")
}

fn is_within(path: &str, parent: &str) -> bool {
    path.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}
