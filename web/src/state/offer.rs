//! Commands for saved runs, and the prompts that offer to restore or export a run, or to take over
//! from its script.

use super::saved::{SavedRun, store};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Lang, Text};

/// A request about saved runs.
#[derive(Clone, Debug, PartialEq)]
pub enum SaveCommand {
    /// Saves the run as it is now.
    Save,
    /// Reports the name under which the run was saved, or why saving failed.
    Saved(Result<String, store::StorageError>),
    /// Saves the run as a file.
    SaveAsFile,
    /// Dismisses the offer.
    Decline,
    /// Loads a saved run's link (the run, encoded as for a URL) from storage in order to open it.
    Fetch(Box<SavedRun>),
    /// Opens a saved run, given the link loaded by `Fetch`.
    Open(Box<SavedRun>, String),
    /// Imports a file's runs into the saved runs, given its name and bytes.
    Import(String, Vec<u8>),
    /// Shows a notification.
    Notify(String),
    /// Shows an error, given its title and details.
    Fail(String, String),
}

/// An action that the page suggests to the user.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    /// An offer to restore the autosaved run of a closed tab.
    Continue(Box<SavedRun>),
    /// An offer to save the run as a file, with the reason for doing so.
    File(String),
    /// An offer to go on with another version of the work on an embedded exercise.
    Work(Rc<str>),
}

/// The state of the offer to cancel a script's faults, which follows the user's first action.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Takeover {
    /// The user has not acted on this run.
    #[default]
    NotOffered,
    /// The offer stands whenever faults are still to come, also after rewinding.
    Offered,
    /// The user keeps the script.
    Declined,
}

impl Offer {
    /// Returns the text of the offer.
    pub fn sentence(&self, lang: Lang) -> String {
        match self {
            Self::Continue(entry) => lang.translate_with(
                Text::ContinueOffer,
                &[&entry.localised_title(lang), &format_time(entry.at)],
            ),
            Self::File(reason) => reason.clone(),
            Self::Work(_) => lang.translate(Text::OtherWorkOffer).to_owned(),
        }
    }
}
