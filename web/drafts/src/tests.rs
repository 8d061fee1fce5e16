//! Plays the cases of `cases.json`, which `tests/e2e/forms/cases.js` plays in JavaScript.
//!
//! A case has the browser's values `before` and `after` its `steps`, which edit the draft `form`.
//! The address may name a `student`. At the end the draft has the `text`, may be `unsaved`, and
//! gives the `successors` of some texts.

use crate::draft::{Draft, DraftEdit, DraftId};
use crate::storage::{Storage, Write};
use crate::student::student_id;
use serde_json::{Map, Value, json};

/// A browser with one open tab.
#[derive(Default)]
struct Browser {
    values: Map<String, Value>,
    is_full: bool,
    storage: Storage,
}

impl Browser {
    fn read(&mut self, student: Option<&str>) -> Draft {
        let values = self.values.iter().map(|(key, value)| (key.clone(), text(value).into()));
        self.storage.read(values.collect());
        let id = DraftId::new("form", &student_id(student, &self.storage)).personal();
        Draft::read(&self.storage, id)
    }

    fn play(&mut self, step: &Value, student: Option<&str>) {
        let edit = match text(&step[0]) {
            "type" => DraftEdit::Type(text(&step[1]).into()),
            "replace" => DraftEdit::Replace(text(&step[1]).into()),
            "restore" => DraftEdit::RestoreEarlier,
            "full" => {
                self.is_full = step[1] == true;
                return;
            }
            "other tab" => {
                self.values.insert("form".to_owned(), step[1].clone());
                return;
            }
            name => panic!("unknown step {name}"),
        };
        self.read(student).apply(edit, &mut self.storage);
        for write in self.storage.take_writes() {
            self.store(write);
        }
    }

    fn store(&mut self, mut write: Write) {
        while let Some((key, value)) = write.entries.first() {
            match value {
                Some(_) if self.is_full => return self.storage.note_refusal(write),
                Some(value) => self.values.insert(key.clone(), json!(&**value)),
                None => self.values.remove(key),
            };
            write.entries.remove(0);
        }
    }
}

fn text(value: &Value) -> &str {
    value.as_str().expect("the case has a text here")
}

#[test]
fn drafts_follow_the_cases_that_they_share_with_javascript() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("../cases.json")).unwrap();
    assert!(!cases.is_empty());
    for case in cases {
        let (name, student) = (&case["name"], case["student"].as_str());
        let values = case["before"].as_object().unwrap().clone();
        let mut browser = Browser { values, ..Browser::default() };
        for step in case["steps"].as_array().unwrap() {
            browser.play(step, student);
        }

        let draft = browser.read(student);
        assert_eq!(json!(browser.values), case["after"], "{name}");
        assert_eq!(draft.text().map(|text| &**text), case["text"].as_str(), "{name}");
        assert_eq!(draft.is_unsaved(), case["unsaved"] == true, "{name}");
        for (shown, successor) in case["successors"].as_object().into_iter().flatten() {
            assert_eq!(*draft.successor_of(shown.as_str().into()), *text(successor), "{name}");
        }
    }
}
