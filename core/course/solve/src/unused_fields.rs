//! Warnings about input fields that an exercise's solver never reads, or interprets differently
//! than the author may expect.
//!
//! Every lookup is recorded, so no kind of exercise needs a list of its fields. An object in which
//! nothing is looked up, such as an id, is taken as a whole and not examined.

use super::answer::Answer;
use super::json_input::JsonInput;
use serde_json::Value;
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::hint::truncate_for_message;
use switchyard_scenario::Note;
use switchyard_text::{Message, message};

/// The maximum number of top-level notes (warnings), and of nested notes, for one case (one problem
/// to solve).
const NOTES_MAX: usize = 20;

/// Fields that describe a case, or a part of one, to its reader.
const ANNOTATIONS: [&str; 11] = [
    "id",
    "name",
    "title",
    "description",
    "comment",
    "note",
    "source",
    "expect",
    "then",
    "published",
    "tie_break",
];

/// The lookups in one document. Its values do not move, so their addresses identify them.
#[derive(Debug, Default)]
pub(super) struct FieldReads {
    /// The objects in which a key was looked up.
    objects: RefCell<BTreeSet<*const Value>>,
    /// The values that the lookups found.
    fields: RefCell<BTreeSet<*const Value>>,
    /// The fields that other policies of the same exercise read.
    shared: RefCell<BTreeSet<*const Value>>,
    warnings: RefCell<BTreeMap<*const Value, Vec<Message>>>,
}

impl FieldReads {
    pub fn record(&self, object: &Value, key: &str) {
        self.objects.borrow_mut().insert(object);
        self.fields.borrow_mut().extend(object.get(key).map(std::ptr::from_ref));
    }

    /// Attaches a note to a field that was read, but perhaps not as its author meant it.
    pub fn warn(&self, field: &Value, reason: impl Into<Message>) {
        self.warnings.borrow_mut().entry(field).or_default().push(reason.into());
    }

    /// Keeps the note on `field`, if it stays unread, out of the answer, because one input may
    /// serve several policies.
    pub fn mark_shared(&self, field: &Value) {
        self.shared.borrow_mut().insert(field);
    }

    /// Counts a field as unused after all: it was read, and had no effect.
    pub fn mark_unread(&self, field: &Value) {
        self.fields.borrow_mut().remove(&std::ptr::from_ref(field));
    }
}

/// Notes on the fields of a solved case that its solver did not read.
#[derive(Default)]
pub(super) struct UnusedFields {
    /// Fields of the case itself, where callers may keep their own data, and fields for other
    /// policies. These do not change the answer.
    pub top_level: Vec<Note>,
    /// Fields inside those that are read, such as `params.quantum`, and all warnings.
    pub nested: Vec<Note>,
    /// The keys already reported, so that a key shared by many jobs is reported once.
    keys: BTreeSet<String>,
}

impl UnusedFields {
    /// Finds the unused fields of `case`. Keys that occur in `answer` are exempt, because a case
    /// may store its expected answer there.
    pub fn find(case: &JsonInput, answer: &Answer) -> Self {
        let mut unread = Self::default();
        for (key, value, is_read) in fields(case.context(), case.value()) {
            let path = format!("{}.{}", case.path(), truncate_for_message(key));
            if is_read {
                unread.add_warnings(case.context(), value, &|| path.clone());
                unread.search(case.context(), value, &path);
            } else if !answer.has_key(key) && unread.top_level.len() < NOTES_MAX {
                unread.top_level.push(unused_field_note(path));
            }
        }
        unread
    }

    /// Collects notes on the fields below `value`. The JSON parser's depth limit bounds the
    /// recursion.
    fn search(&mut self, reads: &FieldReads, value: &Value, path: &str) {
        let is_nested = |value: &Value| value.is_array() || value.is_object();
        for (index, item) in
            value.as_array().into_iter().flatten().enumerate().filter(|(_, item)| is_nested(item))
        {
            self.search(reads, item, &format!("{path}[{index}]"));
        }
        for (key, value, is_read) in fields(reads, value) {
            let path = || format!("{path}.{}", truncate_for_message(key));
            if self.add_warnings(reads, value, &path) {
                self.keys.insert(key.to_owned());
            }

            if is_read && is_nested(value) {
                self.search(reads, value, &path());
            } else if !is_read {
                let is_shared = reads.shared.borrow().contains(&std::ptr::from_ref(value));
                let notes = if is_shared { &mut self.top_level } else { &mut self.nested };
                if notes.len() < NOTES_MAX && self.keys.insert(key.to_owned()) {
                    notes.push(unused_field_note(path()));
                }
            }
        }
    }

    /// Puts the warnings about `field` before the other notes, and returns whether it has any.
    fn add_warnings(
        &mut self,
        reads: &FieldReads,
        field: &Value,
        path: &dyn Fn() -> String,
    ) -> bool {
        let warnings = reads.warnings.borrow();
        let Some(reasons) = warnings.get(&std::ptr::from_ref(field)) else { return false };
        for reason in reasons.iter().rev() {
            self.nested.insert(0, Note::new(path(), reason.clone()));
        }
        self.nested.truncate(NOTES_MAX);
        true
    }
}

/// Returns the fields of `object` and whether each was read, skipping unread nulls and annotations.
/// Returns nothing if no lookup was made in `object`.
fn fields<'a>(
    reads: &'a FieldReads,
    object: &'a Value,
) -> impl Iterator<Item = (&'a str, &'a Value, bool)> {
    let was_searched = reads.objects.borrow().contains(&std::ptr::from_ref(object));
    let opened = if was_searched { object.as_object() } else { None };
    opened.into_iter().flatten().filter_map(|(key, value)| {
        let is_read = reads.fields.borrow().contains(&std::ptr::from_ref(value));
        (is_read || !value.is_null() && !ANNOTATIONS.contains(&key.as_str())).then_some((
            key.as_str(),
            value,
            is_read,
        ))
    })
}

fn unused_field_note(path: String) -> Note {
    Note::new(
        path,
        message!(
            "has no effect, because this kind of exercise, or its policy, does not read it",
            "不起作用，因为这类习题或它的策略不读取这个字段"
        ),
    )
}
