//! The drafts of the laboratory: the text of the editor, and a condition for hunts.
//!
//! The editor has one draft, whatever it began with. An example, a file or a link shows its own
//! text, and displaces the draft only when that text is edited.

use std::rc::Rc;
use switchyard_drafts::draft::{Draft, DraftEdit, DraftId};
use switchyard_drafts::storage::{Storage, Write};
use switchyard_drafts::student::student_id;

const TEXT_NAME: &str = "lab";
const CONDITION_NAME: &str = "lab.condition";

/// The typed text that the editor had in one entry of the browser's history.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryText {
    pub text: Rc<str>,
    /// Whether the browser had refused to store the text.
    pub is_unsaved: bool,
}

/// The laboratory's drafts. In its methods, `input` is the text of the displayed input.
pub struct Drafts {
    storage: Storage,
    student: String,
    /// The function that makes a write in the browser, and returns what was refused.
    store: fn(Write) -> Option<Write>,
    /// The text in the editor, unless that is the input's.
    typed: Option<Rc<str>>,
}

impl Drafts {
    /// Reads the `stored` values, for the `student` in the address.
    pub fn new(
        stored: Vec<(String, Rc<str>)>,
        student: Option<&str>,
        store: fn(Write) -> Option<Write>,
    ) -> Self {
        let mut storage = Storage::default();
        storage.read(stored);
        Self { student: student_id(student, &storage), storage, store, typed: None }
    }

    /// Gives the editor its text for an entry of the history. That is the newest form of what was
    /// `left` there, or else the draft if the address names no input.
    pub fn open(&mut self, left: Option<EntryText>, names_input: bool) {
        if let Some(left) = &left
            && left.is_unsaved
            && !self.draft().is_unsaved()
        {
            self.edit(TEXT_NAME, DraftEdit::Replace(Rc::clone(&left.text)));
        }

        self.typed = match left {
            Some(left) => Some(self.draft().successor_of(left.text)),
            None if names_input => None,
            None => self.draft().text().cloned(),
        };
    }

    /// Returns what the present entry of the history must remember.
    pub fn entry_text(&self) -> Option<EntryText> {
        Some(EntryText { text: self.typed.clone()?, is_unsaved: self.draft().is_unsaved() })
    }

    /// Returns the text in the editor, unless that is the input's.
    pub fn typed(&self) -> Option<&str> {
        self.typed.as_deref()
    }

    /// Lets the editor show the input's text. The draft stays.
    pub fn show_input(&mut self) {
        self.typed = None;
    }

    /// Stores the result of typing. Returns whether [`Self::open`] finds it by the entry's old text.
    pub fn type_text(&mut self, text: Rc<str>, input: &str) -> bool {
        let old = self.draft();
        let continues = self.shows(&old, input);
        let had_entry = self.typed.replace(Rc::clone(&text)).is_some();
        let edit = if continues { DraftEdit::Type(text) } else { DraftEdit::Replace(text) };
        self.edit(TEXT_NAME, edit);
        continues && had_entry && !old.is_unsaved() && !self.draft().is_unsaved()
    }

    /// Returns to the input's text, and keeps the typed one as an earlier version.
    pub fn discard(&mut self, input: &str) {
        if self.shows(&self.draft(), input) {
            self.edit(TEXT_NAME, DraftEdit::SetAside);
        }
        self.typed = None;
    }

    /// Returns whether there is a text to restore, other than the one in the editor.
    pub fn has_earlier(&self, input: &str) -> bool {
        let draft = self.draft();
        draft.text().is_some() && !self.shows(&draft, input)
            || draft.has_earlier(self.typed().unwrap_or(input))
    }

    /// Shows the draft or, if the editor has it already, the version before it.
    pub fn restore_earlier(&mut self, input: &str) {
        let draft = self.draft();
        if draft.text().is_none() || self.shows(&draft, input) {
            self.edit(TEXT_NAME, DraftEdit::RestoreEarlier);
        }
        self.typed = self.draft().text().cloned();
    }

    /// Adopts the `stored` values, which another tab may have changed.
    pub fn follow(&mut self, stored: Vec<(String, Rc<str>)>) {
        let shows_draft = self.typed.as_ref() == self.draft().text();
        self.storage.read(stored);
        if shows_draft {
            self.typed = self.typed.take().map(|text| self.draft().successor_of(text));
        }
    }

    /// Returns the condition that was typed last.
    pub fn condition(&self) -> String {
        self.read(CONDITION_NAME).text().map_or("", |text| text).to_owned()
    }

    /// Stores a typed condition.
    pub fn type_condition(&mut self, condition: &str) {
        self.edit(CONDITION_NAME, DraftEdit::Type(condition.into()));
    }

    /// Returns whether some typed text exists only in this tab.
    pub fn has_unsaved_work(&self) -> bool {
        self.storage.has_unsaved_work()
    }

    fn shows(&self, draft: &Draft, input: &str) -> bool {
        draft.text().is_some_and(|text| **text == *self.typed().unwrap_or(input))
    }

    fn draft(&self) -> Draft {
        self.read(TEXT_NAME)
    }

    fn read(&self, name: &str) -> Draft {
        Draft::read(&self.storage, DraftId::new(name, &self.student).personal())
    }

    fn edit(&mut self, name: &str, edit: DraftEdit) {
        self.read(name).apply(edit, &mut self.storage);
        for write in self.storage.take_writes() {
            if let Some(refused) = (self.store)(write) {
                self.storage.note_refusal(refused);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const EXAMPLE: &str = "the text of an example";

    fn stored(values: &[(&str, &str)]) -> Vec<(String, Rc<str>)> {
        values.iter().map(|&(key, value)| (key.to_owned(), value.into())).collect()
    }

    fn drafts_with(values: &[(&str, &str)]) -> Drafts {
        Drafts::new(stored(values), None, |_| None)
    }

    #[test]
    fn an_edited_link_leaves_the_draft_as_an_earlier_version() {
        let mut drafts = drafts_with(&[("lab", "mine")]);
        drafts.open(None, true);
        assert_eq!(drafts.typed(), None);
        assert!(drafts.has_earlier(EXAMPLE));

        drafts.type_text("edited".into(), EXAMPLE);
        drafts.restore_earlier(EXAMPLE);
        assert_eq!(drafts.typed(), Some("mine"));
    }

    #[test]
    fn an_older_entry_shows_the_newer_draft() {
        let mut drafts = drafts_with(&[("lab", "old")]);
        drafts.open(None, false);
        let left = drafts.entry_text();
        drafts.type_text("new".into(), EXAMPLE);
        drafts.open(left, true);
        assert_eq!(drafts.typed(), Some("new"));
    }

    #[test]
    fn a_discarded_text_can_be_restored() {
        let mut drafts = drafts_with(&[]);
        drafts.type_text("mine".into(), EXAMPLE);
        drafts.discard(EXAMPLE);
        drafts.open(None, false);
        assert_eq!(drafts.typed(), None);

        drafts.restore_earlier(EXAMPLE);
        assert_eq!(drafts.typed(), Some("mine"));
    }

    #[test]
    fn the_editor_follows_a_tab_that_continues_its_text_but_not_one_that_replaces_it() {
        let mut drafts = drafts_with(&[("lab", "a")]);
        drafts.open(None, false);
        drafts.follow(stored(&[("lab", "ab")]));
        assert_eq!(drafts.typed(), Some("ab"));

        drafts.follow(stored(&[("lab", "other"), ("lab.earlier", "ab\0")]));
        assert_eq!(drafts.typed(), Some("ab"));
    }

    #[test]
    fn a_refused_text_is_reported_and_survives_a_reload() {
        let open_full_browser = || Drafts::new(stored(&[("lab", "old")]), None, Some);
        let mut drafts = open_full_browser();
        drafts.open(None, false);
        assert!(!drafts.type_text("new".into(), EXAMPLE));

        let mut reloaded = open_full_browser();
        reloaded.open(drafts.entry_text(), true);
        assert_eq!(reloaded.typed(), Some("new"));
        assert!(reloaded.has_unsaved_work());
    }
}
