//! The recorder of stories. Its story is a draft, so it outlasts the form, the run and the tab.

use super::Common;
use super::effect::Job;
use crate::state::draft::{Draft, DraftEdit, DraftId};
use crate::state::recorder::{Recorder, RecorderRequest, StoryEdit};
use crate::state::{Dialog, Pane};
use std::rc::Rc;
use switchyard_view::story::{Recording, Story};
use switchyard_view::text::Text;

/// The name of the draft. The digit is the version of its format.
const DRAFT_NAME: &str = "recording.v1";
/// The name of the downloaded file.
pub(super) const STORY_FILE: &str = "story.yaml";

impl Common {
    /// Closes everything that would cover the picture of a story.
    pub fn clear_page_for_story(&mut self) {
        self.end_race();
        let ui = self.ui_mut();
        ui.exercise = None;
        ui.dialog = Dialog::None;
        ui.pane = Pane::Stage;
        ui.prefers_picture = Some(true);
        if let Some(embed) = &mut ui.embed {
            embed.starts_with_picture = true;
        }
    }

    pub(super) fn on_recorder_request(&mut self, request: RecorderRequest) {
        match request {
            RecorderRequest::Open => {
                if let Some(source) = self.ui.mode.story.as_ref().and_then(|it| it.story.clone()) {
                    self.continue_story(&source);
                }
                self.show_recorder(self.draft(self.recorder_draft_id()));
                self.next_focus = Some("recorder-add");
            }
            RecorderRequest::Close => self.ui_mut().recorder = None,
            RecorderRequest::StartOver => self.change_recorder_draft(DraftEdit::SetAside),
            RecorderRequest::RestoreEarlier => {
                self.change_recorder_draft(DraftEdit::RestoreEarlier)
            }
            RecorderRequest::ReturnToRun => {
                let Some(recorder) = self.ui.recorder.clone() else { return };
                let player = recorder.recording.player();
                if let Err(detail) = player.and_then(|player| self.replace_run(player.into())) {
                    self.show_error(Text::StoryFailed, detail);
                }
                self.next_focus = Some("recorder-add");
            }
            RecorderRequest::Edit(edit) => self.edit_recording(edit),
        }
    }

    /// Shows the draft again if another tab has changed it, or another student has come.
    pub(super) fn follow_recorder_draft(&mut self) {
        let Some(recorder) = &self.ui.recorder else { return };
        let draft = self.draft(self.recorder_draft_id());
        if draft != recorder.draft {
            self.show_recorder(draft);
        }
    }

    fn recorder_draft_id(&self) -> DraftId {
        DraftId::new(DRAFT_NAME, &self.ui.lasting_student)
    }

    /// Makes the story `source` the recorded one, and goes to its last step.
    fn continue_story(&mut self, source: &Story) {
        self.with_story_limits(&mut |common, limits| {
            if let Ok((recording, player)) = Recording::resume(source, limits)
                && common.replace_run(player.into()).is_ok()
            {
                common.clear_page_for_story();
                let edit = DraftEdit::Replace(recording.to_draft().into());
                common.edit_draft(common.recorder_draft_id(), edit);
            }
        });
    }

    /// Opens the form with the story in `draft`, or else with a new one about the run.
    fn show_recorder(&mut self, draft: Draft) {
        let stored = draft.text().and_then(|text| Recording::from_draft(text));
        let recording = stored.unwrap_or_else(|| {
            Recording::new(&self.player.session().borrow(), &self.ui.title(&self.frame))
        });
        self.set_recorder(recording, draft);
    }

    fn set_recorder(&mut self, recording: Recording, draft: Draft) {
        let link = recording.link(self.ui.lang);
        self.ui_mut().recorder = Some(Rc::new(Recorder { recording, link, draft }));
    }

    fn change_recorder_draft(&mut self, edit: DraftEdit) {
        if self.ui.recorder.is_some() {
            self.edit_draft(self.recorder_draft_id(), edit);
            self.show_recorder(self.draft(self.recorder_draft_id()));
            self.next_focus = Some("recorder-add");
        }
    }

    fn edit_recording(&mut self, edit: StoryEdit) {
        let Some(mut recording) = self.ui.recorder.as_ref().map(|it| it.recording.clone()) else {
            return;
        };
        match edit {
            StoryEdit::Reword(index, text) => recording.reword(index, self.ui.lang, &text),
            StoryEdit::Add => {
                // The step includes everything that is due at this time.
                self.player.set_playing(false);
                let now = self.player.playhead();
                self.player.seek_now(now);
                recording.add_step(&self.player.session().borrow());
                self.next_focus = Some("recorder-say");
            }
            StoryEdit::Remove => {
                recording.remove_step();
                self.next_focus = Some("recorder-add");
            }
            StoryEdit::Trigger(index) => recording.choose_trigger(index),
            StoryEdit::Show(part, is_shown) => recording.show_part(part, is_shown),
            StoryEdit::Point(name) => {
                if let Some(step) = recording.story.steps.last_mut() {
                    step.point = name;
                }
            }
            StoryEdit::Adapt(adapts) => recording.story.is_exact = !adapts,
            StoryEdit::Save => {
                let text = recording.story.to_yaml();
                return self.ask_job(Job::Download { name: STORY_FILE.to_owned(), text });
            }
        }

        let id = self.recorder_draft_id();
        self.edit_draft(id.clone(), DraftEdit::Type(recording.to_draft().into()));
        self.set_recorder(recording, self.draft(id));
    }
}
