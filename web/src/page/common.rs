//! The ways in which modes use the shared state, and speak to the user and the browser.

use super::Common;
use super::autosave::Autosave;
use super::effect::{Effect, HostMessage, Job, Timer, WorkerId};
use super::embedding::Embedding;
use super::event::Device;
use super::hand_over::HandOver;
use super::history::History;
use super::program::Program;
use crate::address::Address;
use crate::background::WorkerJob;
use crate::state::knob::KnobComparison;
use crate::state::{Banner, Command, Scene, Ui};
use std::rc::Rc;
use switchyard_drafts::draft::{Draft, DraftEdit, DraftId};
use switchyard_drafts::storage::Storage;
use switchyard_view::player::Player;
use switchyard_view::story::Limits;
use switchyard_view::text::Text;
use yew::Callback;

/// Time for which a toast is shown, in milliseconds.
const TOAST_DURATION_MS: u32 = 2_600;

impl Common {
    pub(super) fn new(
        program: &'static dyn Program,
        mut player: Player,
        ui: Ui,
        address: Address,
        device: Device,
    ) -> Self {
        Self {
            frame: player.frame(),
            player,
            ui: Rc::new(ui),
            knob_comparison: KnobComparison::default(),
            address,
            device,
            next_focus: None,
            should_resume: false,
            hand_over: HandOver::default(),
            program,
            effects: Vec::new(),
            queue: Vec::new(),
            run_change: None,
            is_shown: false,
            history: History::default(),
            autosave: Autosave::default(),
            embedding: Embedding::default(),
            splice: None,
            splice_message_count: 0,
            loading_file: None,
            sheet_note: None,
            experiments: None,
            worker_count: 0,
        }
    }

    /// Returns whether the page has been rendered, so that what happens now is the user's doing.
    pub fn is_shown(&self) -> bool {
        self.is_shown
    }

    /// Returns the UI state for modification. The state is copied on write, so components that hold
    /// the old state are unaffected.
    pub fn ui_mut(&mut self) -> &mut Ui {
        Rc::make_mut(&mut self.ui)
    }

    /// Returns the state as components get it, without a way to send commands.
    pub fn scene(&self) -> Scene {
        Scene {
            frame: self.frame.clone(),
            ui: Rc::clone(&self.ui),
            knob_comparison: self.knob_comparison.clone(),
            extras: self.program,
            announcement: Rc::default(),
            emit: Callback::noop(),
        }
    }

    /// Returns the browser's storage for modification.
    pub fn storage_mut(&mut self) -> &mut Storage {
        self.ui_mut().storage_mut()
    }

    /// Reads the draft `id`.
    pub fn draft(&self, id: DraftId) -> Draft {
        Draft::read(&self.ui.storage, id)
    }

    /// Changes the draft `id`, and returns it.
    pub fn edit_draft(&mut self, id: DraftId, edit: DraftEdit) -> Draft {
        let mut draft = self.draft(id);
        draft.apply(edit, self.storage_mut());
        draft
    }

    /// Asks the browser for `effect`.
    pub fn ask(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    /// Asks the browser for `job`.
    pub fn ask_job(&mut self, job: Job) {
        self.ask(Effect::Job(job));
    }

    /// Has `command` executed after the present event.
    pub fn send(&mut self, command: Command) {
        self.queue.push(command);
    }

    /// Returns the name of a new background worker, which starts with its first job.
    pub fn new_worker(&mut self) -> WorkerId {
        self.worker_count += 1;
        WorkerId(self.worker_count)
    }

    /// Starts a background worker with `job`.
    pub fn start_worker(&mut self, job: WorkerJob) -> WorkerId {
        let worker = self.new_worker();
        self.ask_job(Job::Work(worker, Box::new(job)));
        worker
    }

    /// Returns `text` in the page's language.
    pub fn translate(&self, text: Text) -> &'static str {
        self.ui.lang.translate(text)
    }

    /// Shows `message` for a short while.
    pub fn show_toast(&mut self, message: impl Into<String>) {
        self.ui_mut().toast = Some(message.into());
        self.ask(Effect::StartTimer(Timer::Toast, TOAST_DURATION_MS));
    }

    /// Shows an error until the user dismisses it.
    pub fn show_error(&mut self, title: Text, detail: String) {
        self.ui_mut().banner = Some(Banner::error(self.translate(title).to_owned(), detail));
    }

    /// Copies the link `url` to the clipboard, and says whether that worked.
    pub fn copy_link(&mut self, url: String) {
        let [on_success, on_failure] =
            [Text::Copied, Text::CopyFailed].map(|it| self.translate(it));
        self.ask(Effect::Copy { text: url, on_success, on_failure });
    }

    /// Copies `text` to the clipboard, and says whether that has worked.
    pub fn copy_text(&mut self, text: String) {
        let [on_success, on_failure] =
            [Text::EmbedDialogCopied, Text::ExerciseNotCopied].map(|it| self.translate(it));
        self.ask(Effect::Copy { text, on_success, on_failure });
    }

    /// Sends an event with these `fields` to the page that embeds this one.
    pub fn post_event(&mut self, fields: Vec<(&'static str, String)>) {
        self.ask(Effect::Post(HostMessage::Event(fields)));
    }

    /// Calls `action` with the limits for a move in a story that begins now.
    pub fn with_story_limits(&mut self, action: &mut dyn FnMut(&mut Self, Limits)) {
        let is_out_of_time = &self.device.deadline(switchyard_view::budget::WAIT_MS);
        action(self, Limits { reduced_motion: self.device.prefers_reduced_motion, is_out_of_time });
    }
}
