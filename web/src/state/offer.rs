//! Requests about saved runs, and what the page offers to do with one.

use super::saved::{SavedRun, store};
use switchyard_picture::numbers::format_time;
use switchyard_picture::text::{Lang, Text};

/// A request about kept runs.
#[derive(Clone, Debug, PartialEq)]
pub enum SaveCommand {
    /// Saves the run as it is now.
    Save,
    /// It was saved under this name, or not, and why.
    Saved(Result<String, store::StorageError>),
    /// Saves it as a file.
    File,
    /// Offers something.
    Offer(Offer),
    /// Takes the offer away.
    Decline,
    /// Opens a kept run.
    Fetch(Box<SavedRun>),
    /// This is the link of the kept run.
    Open(Box<SavedRun>, String),
    /// What the page shows is what the tab with this number kept.
    Adopt(String),
    /// Takes the runs of a file among those that are saved.
    Import(String, Vec<u8>),
    /// Says something.
    Notify(String),
    /// Says what went wrong.
    Fail(String, String),
}

/// What is offered.
#[derive(Clone, Debug, PartialEq)]
pub enum Offer {
    /// To go on with what a tab left behind.
    Continue(Box<SavedRun>),
    /// To save the run as a file, because of this.
    File(String),
}

impl Offer {
    /// The sentence.
    pub fn sentence(&self, lang: Lang) -> String {
        match self {
            Self::Continue(entry) => {
                lang.fill(Text::ContinueOffer, &[&entry.localised_title(lang), &format_time(entry.at)])
            }
            Self::File(why) => why.clone(),
        }
    }
}
