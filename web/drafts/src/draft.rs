//! Drafts: the one store of everything that a user types or designs, in the browser's storage.
//!
//! A draft is written at every edit. No text is overwritten unseen: one that a file, an example or
//! another tab displaces joins the draft's earlier versions. A key ends with `@` and the student's
//! ID if there is one, because students share computers.
//!
//! There are two layouts, and both are released:
//!
//! | draft | key | value |
//! | --- | --- | --- |
//! | of a text that stands alone | `NAME` | the text |
//! | | `NAME.earlier` | the earlier versions, the oldest first, each ended by a NUL |
//! | of an edit of a base text | `typed.NAME` | `[base, text, base, text, ...]`, the newest first |

use super::storage::{Entry, Storage, Write};
use std::rc::Rc;

/// The maximum number of earlier versions. The oldest is dropped first.
const EARLIER_MAX: usize = 8;
/// The maximum size of the edits under one key with their bases, in bytes. A site has about 5 MB.
const EDITS_BYTES_MAX: usize = 500_000;
/// The character that ends each earlier version.
const TERMINATOR: char = '\0';
/// The base of a version that is the edit of no text any more.
const NO_BASE: &str = "\0";

/// The name of a draft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DraftId {
    name: String,
    student: String,
    /// The text that the draft edits. Each base has its own edit.
    base: Option<Rc<str>>,
    /// Whether a student without a draft can restore the one without an ID. A browser may hold
    /// drafts that were stored without it.
    offers_anonymous: bool,
}

impl DraftId {
    /// Names the text `name` of `student`, whose ID may be empty.
    pub fn new(name: &str, student: &str) -> Self {
        Self {
            name: name.to_owned(),
            student: student.to_owned(),
            base: None,
            offers_anonymous: true,
        }
    }

    /// Names the edit of the text `base`.
    pub fn edit_of(name: &str, student: &str, base: &str) -> Self {
        Self { base: Some(base.into()), ..Self::new(&format!("typed.{name}"), student) }
    }

    /// Returns the name of a draft that has always had the student's ID, so that the one without an
    /// ID is somebody else's.
    #[must_use]
    pub fn personal(self) -> Self {
        Self { offers_anonymous: false, ..self }
    }

    /// Returns the storage key of the draft, or of something that belongs to it, such as a result.
    pub fn key(&self, part: &str) -> String {
        let separator = if self.student.is_empty() { "" } else { "@" };
        [&self.name, part, separator, &self.student].concat()
    }
}

/// A change of a draft.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DraftEdit {
    /// Stores the result of typing.
    Type(Rc<str>),
    /// Stores a text, and keeps the present one as an earlier version.
    Replace(Rc<str>),
    /// Makes the text an earlier version, and leaves none in its place.
    SetAside,
    /// Goes back to the latest earlier version. Repeating this visits all of them.
    RestoreEarlier,
    /// Deletes the text.
    Discard,
}

/// A draft as it was read from the storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    id: DraftId,
    text: Option<Rc<str>>,
    /// The earlier versions and the edits of other bases, the newest first.
    others: Vec<Version>,
    /// The text that was stored last, whatever its base.
    newest: Option<Rc<str>>,
    is_unsaved: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Version {
    base: Rc<str>,
    text: Rc<str>,
}

impl Version {
    fn size(&self) -> usize {
        self.base.len() + self.text.len()
    }
}

impl Draft {
    /// Reads the draft `id`.
    pub fn read(storage: &Storage, id: DraftId) -> Self {
        let key = id.key("");
        let mut others = read_versions(&id, storage.get(&key), storage.get(&id.key(".earlier")));
        let newest = others.first().map(|version| Rc::clone(&version.text));
        let own_base = id.base.as_deref().unwrap_or_default();
        let own_index = others.iter().position(|version| *version.base == *own_base);
        let text = own_index.map(|index| others.remove(index).text);
        let mut draft = Self { text, others, newest, is_unsaved: storage.is_refused(&key), id };

        for version in read_versions(&draft.id, storage.unseen(&key), None) {
            draft.keep(version.text, false);
        }
        if draft.id.offers_anonymous && draft.newest.is_none() && !draft.id.student.is_empty() {
            for version in read_versions(&draft.id, storage.get(&draft.id.name), None) {
                draft.keep(version.text, false);
            }
        }
        draft
    }

    /// Returns the draft's name.
    pub fn id(&self) -> &DraftId {
        &self.id
    }

    /// Returns the text, if there is one.
    pub fn text(&self) -> Option<&Rc<str>> {
        self.text.as_ref()
    }

    /// Returns the edit that was stored last, whatever its base.
    pub fn newest(&self) -> Option<&Rc<str>> {
        self.newest.as_ref()
    }

    /// Returns whether there is a version to restore, other than the text that is `shown`.
    pub fn has_earlier(&self, shown: &str) -> bool {
        self.others.iter().any(|version| *version.text != *shown)
    }

    /// Returns the text that takes the place of `shown`, which was once this draft's text. That is
    /// the present text, unless `shown` was displaced rather than typed over.
    pub fn successor_of(&self, shown: Rc<str>) -> Rc<str> {
        let was_displaced = self.others.iter().any(|version| version.text == shown);
        self.text.clone().filter(|_| !was_displaced).unwrap_or(shown)
    }

    /// Returns whether the browser has refused the last edit, which then lasts only in this tab.
    pub fn is_unsaved(&self) -> bool {
        self.is_unsaved
    }

    /// Applies `edit`, and stores the result.
    pub fn apply(&mut self, edit: DraftEdit, storage: &mut Storage) {
        match edit {
            DraftEdit::Type(text) => self.text = Some(text),
            DraftEdit::Replace(text) => {
                if let Some(displaced) = self.text.replace(text) {
                    self.keep(displaced, true);
                }
            }
            DraftEdit::SetAside => {
                if let Some(displaced) = self.text.take() {
                    self.keep(displaced, true);
                }
            }
            DraftEdit::RestoreEarlier => self.restore_earlier(),
            DraftEdit::Discard => self.text = None,
        }
        self.store(storage);
    }

    /// Makes this the edit of `base`, because that text has taken the place of the old base.
    pub fn rebase(&mut self, base: &str) {
        self.id.base = Some(base.into());
        for version in &mut self.others {
            if *version.base == *base {
                version.base = NO_BASE.into();
            }
        }
    }

    /// Replaces `old` by `new` in the edits of other bases, because the user has continued that
    /// text here. The next [`Self::apply`] stores them.
    pub fn continue_edits(&mut self, old: &str, new: &Rc<str>) {
        for version in &mut self.others {
            if *version.base != *NO_BASE && *version.text == *old {
                version.text = Rc::clone(new);
            }
        }
    }

    fn restore_earlier(&mut self) {
        let is_other = |version: &Version| Some(&version.text) != self.text.as_ref();
        let Some(index) = self.others.iter().position(is_other) else { return };
        let restored = self.others.remove(index);
        if let Some(displaced) = self.text.replace(Rc::clone(&restored.text)) {
            self.keep(displaced, false);
        }
        // The edit of another base must still be there when that base is opened.
        if *restored.base != *NO_BASE {
            self.others.push(restored);
        }
    }

    /// Adds `text` to the earlier versions, as the newest or the oldest, unless it is one already.
    fn keep(&mut self, text: Rc<str>, is_newest: bool) {
        if is_newest {
            self.others.retain(|version| version.text != text || *version.base != *NO_BASE);
        } else if self.others.iter().any(|version| version.text == text) {
            return;
        }
        let index = if is_newest { 0 } else { self.others.len() };
        self.others.insert(index, Version { base: NO_BASE.into(), text });
    }

    fn store(&mut self, storage: &mut Storage) {
        self.others.retain(|it| *it.base != *NO_BASE || Some(&it.text) != self.text.as_ref());
        self.others.truncate(EARLIER_MAX);

        let Some(base) = &self.id.base else {
            return storage.write(Write { entries: self.standalone_entries(), is_work: true });
        };
        let edited = self.text.clone().map(|text| Version { base: Rc::clone(base), text });
        let is_too_large = edited.as_ref().is_some_and(|it| it.size() > EDITS_BYTES_MAX);
        let mut texts: Vec<&str> = Vec::new();
        let mut size = 0;
        for version in edited.iter().chain(&self.others) {
            if is_too_large || size + version.size() <= EDITS_BYTES_MAX {
                size += version.size();
                texts.extend([&*version.base, &*version.text]);
            }
        }

        let value = (!texts.is_empty()).then(|| serde_json::json!(texts).to_string().into());
        let write = Write { entries: vec![(self.id.key(""), value)], is_work: true };
        if is_too_large { storage.keep_in_tab(write) } else { storage.write(write) }
    }

    /// Returns the entries of a text that stands alone. The earlier versions come first, so that
    /// the stored text is overwritten only once they have it.
    fn standalone_entries(&self) -> Vec<Entry> {
        let mut joined = String::new();
        for version in self.others.iter().rev() {
            joined += &version.text.replace(TERMINATOR, "");
            joined.push(TERMINATOR);
        }
        let earlier = (!joined.is_empty()).then(|| joined.into());
        vec![(self.id.key(".earlier"), earlier), (self.id.key(""), self.text.clone())]
    }
}

/// Decodes the stored `value` and `earlier` versions of `id`, the newest first. A text that stands
/// alone has the empty base.
fn read_versions(id: &DraftId, value: Option<&Rc<str>>, earlier: Option<&Rc<str>>) -> Vec<Version> {
    let mut versions = Vec::new();
    if id.base.is_some() {
        let texts: Vec<String> =
            value.and_then(|json| serde_json::from_str(json).ok()).unwrap_or_default();
        for pair in texts.as_chunks::<2>().0 {
            versions.push(Version { base: pair[0].as_str().into(), text: pair[1].as_str().into() });
        }
        return versions;
    }

    versions.extend(value.map(|text| Version { base: "".into(), text: Rc::clone(text) }));
    for text in earlier.map_or("", |joined| joined).split_terminator(TERMINATOR).rev() {
        versions.push(Version { base: NO_BASE.into(), text: text.into() });
    }
    versions
}

#[cfg(test)]
mod tests {
    use super::*;
    use DraftEdit::{Replace, RestoreEarlier, SetAside, Type};

    fn both_layouts() -> [DraftId; 2] {
        [DraftId::new("code", ""), DraftId::edit_of("code", "", "base")]
    }

    fn apply(storage: &mut Storage, id: &DraftId, edit: DraftEdit) -> String {
        Draft::read(storage, id.clone()).apply(edit, storage);
        Draft::read(storage, id.clone()).text().map_or("", |text| text).to_owned()
    }

    fn storage_with(values: &[(&str, &str)]) -> Storage {
        let mut storage = Storage::default();
        storage.read(values.iter().map(|&(key, value)| (key.to_owned(), value.into())).collect());
        storage
    }

    #[test]
    fn restoring_visits_every_replaced_text() {
        for id in both_layouts() {
            let mut storage = Storage::default();
            for edit in [Type("mine".into()), Replace("file".into()), SetAside, SetAside] {
                apply(&mut storage, &id, edit);
            }
            let restored = [(); 3].map(|()| apply(&mut storage, &id, RestoreEarlier));
            assert_eq!(restored, ["file", "mine", "file"], "{id:?}");
        }
    }

    #[test]
    fn the_released_layouts_are_read_and_written() {
        let [alone, edit] = both_layouts();
        let mut storage = storage_with(&[
            ("code", "third"),
            ("code.earlier", "first\0second\0"),
            ("typed.code", r#"["other","newer","base","older"]"#),
        ]);
        assert_eq!(apply(&mut storage, &alone, RestoreEarlier), "second");
        assert_eq!(&**storage.get("code.earlier").unwrap(), "third\0first\0");

        let draft = Draft::read(&storage, edit.clone());
        assert_eq!([draft.text(), draft.newest()].map(|it| &**it.unwrap()), ["older", "newer"]);
        apply(&mut storage, &edit, Type("new".into()));
        assert_eq!(&**storage.get("typed.code").unwrap(), r#"["base","new","other","newer"]"#);
    }

    #[test]
    fn a_student_is_not_shown_a_draft_without_an_id_but_can_restore_it() {
        let mut storage = storage_with(&[("code", "released"), ("code@ada", "of ada")]);
        let id = DraftId::new("code", "bo");
        assert_eq!(Draft::read(&storage, id.clone()).text(), None);
        let restored = [(); 2].map(|()| apply(&mut storage, &id, RestoreEarlier));
        assert_eq!(restored, ["released", "released"]);
        assert!(!Draft::read(&storage, DraftId::new("code", "cy").personal()).has_earlier(""));
    }

    #[test]
    fn a_refused_text_stays_in_the_tab_and_does_not_overwrite_another_tab_unseen() {
        let id = DraftId::new("code", "");
        let mut storage = Storage::default();
        apply(&mut storage, &id, Type("mine".into()));
        for write in storage.take_writes() {
            storage.note_refusal(write);
        }
        storage.read(vec![("code".to_owned(), "theirs".into())]);
        assert!(storage.has_unsaved_work());
        assert_eq!(&**Draft::read(&storage, id.clone()).text().unwrap(), "mine");

        apply(&mut storage, &id, Type("mine again".into()));
        assert!(!storage.has_unsaved_work());
        assert_eq!(apply(&mut storage, &id, RestoreEarlier), "theirs");
    }

    #[test]
    fn an_edit_that_is_too_large_is_reported_and_leaves_the_stored_ones() {
        let [_, id] = both_layouts();
        let mut storage = storage_with(&[("typed.code", r#"["other","stored"]"#)]);
        apply(&mut storage, &id, Type("x".repeat(EDITS_BYTES_MAX).into()));
        assert!(Draft::read(&storage, id.clone()).is_unsaved());
        assert!(!storage.has_writes());

        apply(&mut storage, &id, Type("short".into()));
        assert_eq!(apply(&mut storage, &id, RestoreEarlier), "stored");
    }
}
