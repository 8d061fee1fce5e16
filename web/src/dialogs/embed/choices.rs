//! The choices that fit a teacher's page rather than a run. They are a draft, so that the next
//! figure for that page starts with them.

use super::HEIGHT_RANGE;
use crate::state::{Command, Scene};
use serde::{Deserialize, Serialize};
use switchyard_drafts::draft::{Draft, DraftEdit, DraftId};
use switchyard_view::embed::snippet::SnippetForm;
use switchyard_view::text::Lang;
use switchyard_view::theme::Theme;

/// The choices. `None` leaves the matter to the reader's browser.
#[derive(Clone, Copy, PartialEq)]
pub struct PageChoices {
    pub form: SnippetForm,
    pub theme: Option<Theme>,
    pub lang: Option<Lang>,
    pub height: Option<u32>,
}

/// The choices as they are stored, in JSON.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct StoredChoices {
    form: String,
    theme: Option<String>,
    lang: Option<String>,
    height: Option<u32>,
}

impl PageChoices {
    /// Returns the last choices, or the defaults.
    pub fn read(scene: &Scene) -> Self {
        let draft = Draft::read(&scene.ui.storage, draft_id(scene));
        let stored: StoredChoices =
            draft.text().and_then(|text| serde_json::from_str(text).ok()).unwrap_or_default();
        let form = SnippetForm::ALL.into_iter().find(|form| form.key() == stored.form);
        Self {
            form: form.unwrap_or(SnippetForm::Element),
            theme: stored.theme.map(|key| Theme::from_key(&key)),
            lang: stored.lang.map(|tag| Lang::from_tag(&tag)),
            height: stored.height.filter(|height| HEIGHT_RANGE.contains(height)),
        }
    }

    /// Stores the choices.
    pub fn store(self, scene: &Scene) {
        let stored = StoredChoices {
            form: self.form.key().to_owned(),
            theme: self.theme.map(|theme| theme.key().to_owned()),
            lang: self.lang.map(|lang| lang.tag().to_owned()),
            height: self.height,
        };
        let text = serde_json::to_string(&stored).expect("texts and numbers are JSON");
        scene.send(Command::Draft(draft_id(scene), DraftEdit::Type(text.into())));
    }
}

fn draft_id(scene: &Scene) -> DraftId {
    DraftId::new("embed", &scene.ui.lasting_student).personal()
}
