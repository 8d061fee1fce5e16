//! The recorder of stories. Its story is a draft, so it outlasts the form, the run and the tab.

use super::Common;
use super::effect::Job;
use super::tool::Tool;
use crate::state::Command;
use crate::state::recorder::{Recorder, RecorderRequest, StoryEdit};
use std::rc::Rc;
use switchyard_drafts::draft::{Draft, DraftEdit, DraftId};
use switchyard_view::story::Recording;
use switchyard_view::text::Text;

/// The name of the draft. The digit is the version of its format.
const DRAFT_NAME: &str = "recording.v1";
/// The name of the downloaded file.
pub(super) const STORY_FILE: &str = "story.yaml";

/// The tool for [`Ui::recorder`](crate::state::Ui::recorder).
pub struct RecorderTool;

impl Tool for RecorderTool {
    fn on_command(&mut self, command: &Command, common: &mut Common) -> bool {
        let Command::Record(request) = command else { return false };
        match (request, common.ui.recorder.clone()) {
            (RecorderRequest::Open, _) => open(common),
            (RecorderRequest::Close, _) => common.ui_mut().recorder = None,
            (_, None) => {}
            (RecorderRequest::StartOver, _) => change_draft(DraftEdit::SetAside, common),
            (RecorderRequest::RestoreEarlier, _) => change_draft(DraftEdit::RestoreEarlier, common),
            (RecorderRequest::ReturnToRun, Some(recorder)) => {
                let player = recorder.recording.player();
                if let Err(detail) = player.and_then(|player| common.replace_run(player.into())) {
                    common.show_error(Text::StoryFailed, detail);
                }
                common.next_focus = Some("recorder-add");
            }
            (RecorderRequest::Edit(edit), Some(recorder)) => {
                edit_story(recorder.recording.clone(), edit, common);
            }
        }
        true
    }

    /// Shows the draft again if another tab has changed it, or another student has come.
    fn after_frame(&mut self, common: &mut Common) {
        if let Some(recorder) = &common.ui.recorder
            && recorder.draft != common.draft(draft_id(common))
        {
            show_draft(common);
        }
    }
}

fn draft_id(common: &Common) -> DraftId {
    DraftId::new(DRAFT_NAME, &common.ui.lasting_student)
}

/// Opens the form. A story that is being read becomes the recorded one, at its last step.
fn open(common: &mut Common) {
    if let Some(source) = common.ui.mode.story.as_ref().and_then(|it| it.story.clone()) {
        common.with_story_limits(&mut |common, limits| {
            if let Ok((recording, player)) = Recording::resume(&source, limits)
                && common.replace_run(player.into()).is_ok()
            {
                common.clear_page_for_story();
                common
                    .edit_draft(draft_id(common), DraftEdit::Replace(recording.to_draft().into()));
            }
        });
    }
    show_draft(common);
    common.next_focus = Some("recorder-add");
}

/// Shows the story in the draft, or else a new one about the run.
fn show_draft(common: &mut Common) {
    let draft = common.draft(draft_id(common));
    let stored = draft.text().and_then(|text| Recording::from_draft(text));
    let recording = stored.unwrap_or_else(|| {
        Recording::new(&common.player.session().borrow(), &common.ui.title(&common.frame))
    });
    show(recording, draft, common);
}

fn show(recording: Recording, draft: Draft, common: &mut Common) {
    let link = recording.link(common.ui.lang);
    common.ui_mut().recorder = Some(Rc::new(Recorder { recording, link, draft }));
}

fn change_draft(edit: DraftEdit, common: &mut Common) {
    common.edit_draft(draft_id(common), edit);
    show_draft(common);
    common.next_focus = Some("recorder-add");
}

fn edit_story(mut recording: Recording, edit: &StoryEdit, common: &mut Common) {
    match edit {
        StoryEdit::Reword(index, text) => recording.reword(*index, common.ui.lang, text),
        StoryEdit::Add => {
            // The step includes everything that is due at this time.
            common.player.set_playing(false);
            let now = common.player.playhead();
            common.player.seek_gradually(now);
            if let Err(rejected) = common.player.finish_seek() {
                return common.report_rejection(Err(rejected));
            }
            recording.add_step(&common.player.session().borrow());
            common.next_focus = Some("recorder-say");
        }
        StoryEdit::Remove => {
            recording.remove_step();
            common.next_focus = Some("recorder-add");
        }
        StoryEdit::Trigger(index) => recording.choose_trigger(*index),
        StoryEdit::Show(part, is_shown) => recording.show_part(*part, *is_shown),
        StoryEdit::Point(name) => {
            if let Some(step) = recording.story.steps.last_mut() {
                step.point.clone_from(name);
            }
        }
        StoryEdit::Adapt(adapts) => recording.story.is_exact = !adapts,
        StoryEdit::Save => {
            let text = recording.story.to_yaml();
            return common.ask_job(Job::Download { name: STORY_FILE.to_owned(), text });
        }
    }

    common.edit_draft(draft_id(common), DraftEdit::Type(recording.to_draft().into()));
    show(recording, common.draft(draft_id(common)), common);
}
