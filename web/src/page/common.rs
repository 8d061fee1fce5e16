//! The state that all modes share, and the ways in which they speak to the user and the browser.

use super::autosave::Autosave;
use super::effect::{Effect, HostMessage, Job, Timer, WorkerId};
use super::embedding::Embedding;
use super::event::Device;
use super::hand_over::HandOver;
use super::history::History;
use super::program::Program;
use super::runs::RunChange;
use crate::address::Address;
use crate::background::WorkerJob;
use crate::state::draft::{Draft, DraftEdit, DraftId};
use crate::state::knob::KnobComparison;
use crate::state::storage::Storage;
use crate::state::{Banner, Command, Scene, Ui};
use std::rc::Rc;
use switchyard_api::scenario::RunConfig;
use switchyard_view::frame::Frame;
use switchyard_view::player::Player;
use switchyard_view::story::Limits;
use switchyard_view::text::Text;
use yew::Callback;

/// Time for which a toast is shown, in milliseconds.
const TOAST_DURATION_MS: u32 = 2_600;
/// Time limit for finding a step of a story, in milliseconds.
const STORY_SEARCH_LIMIT_MS: f64 = 4_000.0;

/// The run, and everything about the page that belongs to no mode.
pub struct Common {
    /// The player of the run. Another scenario comes only through [`Self::replace_run`].
    pub player: Player,
    /// The run's state at the displayed time.
    pub frame: Frame,
    /// The UI state.
    pub ui: Rc<Ui>,
    /// Comparison of the results before and after the knob (the scenario's parameter slider) was
    /// moved. Updated with `frame`.
    pub knob_comparison: KnobComparison,
    /// The address as the page last read or wrote it.
    pub address: Address,
    /// The device at the time of the present event.
    pub device: Device,
    /// The ID of the element that takes the focus after the next rendering.
    pub next_focus: Option<&'static str>,
    /// Whether playback was paused because the tab was hidden.
    pub should_resume: bool,
    /// The requests and files that wait for the playground to take over.
    pub hand_over: HandOver,

    pub(super) program: &'static dyn Program,
    pub(super) effects: Vec<Effect>,
    /// The commands that are executed after the present event.
    pub(super) queue: Vec<Command>,
    /// The change of the scenario that the modes have yet to learn of.
    pub(super) run_change: Option<RunChange>,
    /// Whether the page has been rendered at least once.
    pub(super) is_shown: bool,
    pub(super) history: History,
    pub(super) autosave: Autosave,
    pub(super) embedding: Embedding,
    /// Name of the file being read. A run that is opened in the meantime supersedes the file.
    pub(super) loading_file: Option<String>,
    /// The note that names the chosen sheet, if the last file was a workbook with several.
    pub(super) sheet_note: Option<String>,
    /// The worker of the race's sweep in progress, if any.
    pub(super) sweep_worker: Option<WorkerId>,
    /// The scenario on whose missed goals a worker experiments, until the result arrives.
    pub(super) experiments: Option<(Rc<RunConfig>, WorkerId)>,
    /// The number of workers that have been named so far.
    worker_count: u32,
}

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
            loading_file: None,
            sheet_note: None,
            sweep_worker: None,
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

    /// Sends an event with these `fields` to the page that embeds this one.
    pub fn post_event(&mut self, fields: Vec<(&'static str, String)>) {
        self.ask(Effect::Post(HostMessage::Event(fields)));
    }

    /// Calls `action` with the limits for a move in a story that begins now.
    pub fn with_story_limits(&mut self, action: &mut dyn FnMut(&mut Self, Limits)) {
        let is_out_of_time = &self.device.deadline(STORY_SEARCH_LIMIT_MS);
        action(self, Limits { reduced_motion: self.device.prefers_reduced_motion, is_out_of_time });
    }
}
