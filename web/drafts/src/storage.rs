//! The page's copy of the browser's local storage.
//!
//! The page reads only this copy. A change takes effect here at once, and is queued as a [`Write`]
//! for the browser. A value that the browser refuses therefore lasts as long as the tab.

use std::rc::Rc;

/// A key with its value, or with `None` if it is to be removed.
pub type Entry = (String, Option<Rc<str>>);

/// A change that the browser has yet to make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// The entries in the order of writing. After one has failed, the rest must not be written.
    pub entries: Vec<Entry>,
    /// Whether the entries are the user's work, whose loss the page reports.
    pub is_work: bool,
}

/// The stored values, under keys without the site's prefix.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Storage {
    values: Vec<(String, Rc<str>)>,
    refused: Vec<Refused>,
    writes: Vec<Write>,
}

/// A key whose last write has failed.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Refused {
    key: String,
    is_work: bool,
    /// The value that the browser has in its place, as of the last reading.
    stored: Option<Rc<str>>,
}

impl Storage {
    /// Adopts all `values` that the browser has now. A value that it has refused stays.
    pub fn read(&mut self, mut values: Vec<(String, Rc<str>)>) {
        for refused in &mut self.refused {
            let index = values.iter().position(|(key, _)| *key == refused.key);
            refused.stored = index.map(|index| values.remove(index).1);
            values.extend(self.values.iter().find(|(key, _)| *key == refused.key).cloned());
        }
        self.values = values;
    }

    /// Returns the value under `key`.
    pub fn get(&self, key: &str) -> Option<&Rc<str>> {
        self.values.iter().find(|(other, _)| other == key).map(|(_, value)| value)
    }

    /// Stores a value that is no work of the user, such as a preference.
    pub fn set(&mut self, key: &str, value: &str) {
        let entries = vec![(key.to_owned(), Some(value.into()))];
        self.write(Write { entries, is_work: false });
    }

    /// Removes the value under `key`.
    pub fn remove(&mut self, key: &str) {
        self.write(Write { entries: vec![(key.to_owned(), None)], is_work: false });
    }

    /// Makes `write` here, and queues those of its entries that the browser does not have.
    pub(super) fn write(&mut self, mut write: Write) {
        write
            .entries
            .retain(|(key, value)| self.get(key) != value.as_ref() || self.is_refused(key));
        for (key, value) in &write.entries {
            self.refused.retain(|refused| refused.key != *key);
            self.values.retain(|(other, _)| other != key);
            self.values.extend(value.clone().map(|value| (key.clone(), value)));
        }
        if !write.entries.is_empty() {
            self.writes.push(write);
        }
    }

    /// Makes `write` here alone, because it is too large for the browser.
    pub(super) fn keep_in_tab(&mut self, write: Write) {
        let queued = self.writes.len();
        self.write(write.clone());
        self.writes.truncate(queued);
        self.note_refusal(write);
    }

    /// Returns whether there are writes for the browser.
    pub fn has_writes(&self) -> bool {
        !self.writes.is_empty()
    }

    /// Takes the writes for the browser.
    pub fn take_writes(&mut self) -> Vec<Write> {
        std::mem::take(&mut self.writes)
    }

    /// Records that the browser has not made `write`.
    pub fn note_refusal(&mut self, write: Write) {
        for (key, value) in write.entries {
            // Nothing is lost if a removal fails.
            let is_work = write.is_work && value.is_some();
            self.refused.retain(|refused| refused.key != key);
            self.refused.push(Refused { key, is_work, stored: None });
        }
    }

    /// Returns whether the browser lacks the value under `key`.
    pub fn is_refused(&self, key: &str) -> bool {
        self.refused.iter().any(|refused| refused.key == key)
    }

    /// Returns whether some of the user's work exists only in this tab.
    pub fn has_unsaved_work(&self) -> bool {
        self.refused.iter().any(|refused| refused.is_work)
    }

    /// Returns the value that the next write under `key` would overwrite unseen.
    pub(super) fn unseen(&self, key: &str) -> Option<&Rc<str>> {
        self.refused.iter().find(|refused| refused.key == key)?.stored.as_ref()
    }
}
