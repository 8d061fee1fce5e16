//! Persistence of runs: saves them, autosaves the tab's state, and offers to restore another tab's.
//! The rules are in [`crate::state::saved`].

use super::Common;
use super::effect::{Effect, Job, Timer};
use super::recording::STORY_FILE;
use super::runs::RunChange;
use crate::state::offer::{Offer, SaveCommand};
use crate::state::picture::PictureRequest;
use crate::state::race::{LaneRequest, RaceRequest};
use crate::state::saved::{
    ClosedTab, Recovery, SavedRun, file, find_closed_tabs, fresh_id, has_user_changes,
};
use crate::state::share::SENT_PARAM;
use crate::state::{Banner, Command, Dialog};
use std::collections::BTreeSet;
use switchyard_api::link::{LINK_LIMIT, RunLink};
use switchyard_view::text::Text;

/// Delay between a change and its autosave, in milliseconds.
const DEBOUNCE_MS: u32 = 500;
/// Minimum interval between autosaves during playback, in milliseconds.
const INTERVAL_MS: f64 = 5_000.0;
/// Minimum ratio of the pause after an autosave to the time that the autosave took.
const PAUSE_FACTOR: f64 = 100.0;
/// Browser storage key that is set while there may be an autosave to recover. Most visits check
/// only this key and never query the saved runs.
const HAS_AUTOSAVE_KEY: &str = "left";

/// The autosave state of this tab.
#[derive(Default)]
pub(super) struct Autosave {
    /// ID of the autosave entry, once one exists.
    id: Option<String>,
    /// Whether the user has made changes that are not saved anywhere else.
    is_dirty: bool,
    /// Whether the user has done anything yet. Recovery is no longer offered after that.
    has_acted: bool,
    /// The encoded link that was autosaved last. A run is saved as its shareable link.
    last_saved: String,
    /// The name that the user gave to the saved run from which the current run derives.
    name: Option<String>,
    /// The delay of the running timer, in milliseconds.
    timer_ms: Option<u32>,
    /// Whether the run has changed since Ctrl+S, while that save is under way.
    has_changed_since_save: Option<bool>,
}

/// Returns whether `command` changes the run in a way that would be lost without saving. That
/// includes the policies of lanes (the configurations that are compared side by side).
fn is_edit(command: &Command) -> bool {
    matches!(
        command,
        Command::ApplyInput(_)
            | Command::ApplyInputs(_)
            | Command::SendTask
            | Command::TryPolicy(_)
            | Command::Fork
            | Command::RenameBranch(..)
            | Command::DeleteBranch(_)
            | Command::Race(RaceRequest::Lanes(LaneRequest::Set(..) | LaneRequest::SetBinding(..)))
    )
}

/// Returns whether `command` is a deliberate action on the page, unlike a focus change or a change
/// of theme.
fn is_user_action(command: &Command) -> bool {
    !matches!(
        command,
        Command::Saved(_)
            | Command::DragFile(_)
            | Command::Picture(PictureRequest::Target(_))
            | Command::ShowToast(_)
            | Command::SetTheme(_)
            | Command::SwitchLanguage
    )
}

impl Common {
    /// Records that the run has changes that are saved nowhere, unless it is embedded or a story.
    pub fn mark_dirty(&mut self) {
        self.autosave.is_dirty |= self.ui.embed.is_none() && self.ui.mode.story.is_none();
        self.note_change_since_save();
        self.note_stale_address();
    }

    /// Autosaves any unsaved changes, and schedules the next autosave during playback.
    pub fn run_autosave(&mut self) {
        self.autosave.timer_ms = None;
        if !self.autosave.is_dirty {
            return;
        }

        let start_ms = (self.device.stopwatch)();
        if let Some((link, text)) = self.unsaved_link()
            && text != self.autosave.last_saved
        {
            let id = self.autosave.id.clone().unwrap_or_else(|| self.new_id());
            self.adopt_autosave(&id);
            // The address may hold the whole run or only a part.
            let closed_tab = ClosedTab {
                address: self.address.fragment.clone(),
                is_address_complete: self.address.fragment == text,
                declined: false,
            };
            self.autosave.last_saved.clone_from(&text);
            self.put_unsaved_run(&link, text, id, closed_tab, None);
        }

        if self.player.is_playing() {
            let pause = ((self.device.stopwatch)() - start_ms) * PAUSE_FACTOR;
            self.autosave_after(pause.max(INTERVAL_MS) as u32);
        }
    }

    /// Moves any unsaved changes to the list of unsaved runs, and begins a new autosave.
    pub fn move_work_to_unsaved_runs(&mut self) {
        if self.autosave.is_dirty {
            let work = self.unsaved_link();
            self.list_as_unsaved(work);
        }
        self.discard_autosave();
    }

    /// Offers to restore the autosave of a closed tab, if there may be one.
    pub fn offer_autosave_recovery(&mut self) {
        if self.ui.embed.is_none() && self.ui.storage.get(HAS_AUTOSAVE_KEY).is_some() {
            self.ask_job(Job::ListRuns);
        }
    }

    /// Ends the offer at the foot of the page, if `command` shows that the user has gone on.
    pub(super) fn track_action(&mut self, command: &Command) {
        if self.ui.embed.is_none() && is_user_action(command) {
            self.autosave.has_acted = true;
            self.decline_offer();
        }
    }

    /// Updates the autosave state and the offer for `command`, which no mode has taken.
    pub(super) fn track_command(&mut self, command: &Command) {
        self.track_action(command);
        if is_edit(command) {
            self.mark_dirty();
        }
    }

    /// Schedules an autosave if there are unsaved changes and none is due soon.
    pub(super) fn schedule_autosave(&mut self) {
        if self.autosave.is_dirty && self.autosave.timer_ms != Some(DEBOUNCE_MS) {
            self.autosave_after(DEBOUNCE_MS);
        }
    }

    /// Dismisses the current offer. A closed tab's autosave is marked as declined so that it is not
    /// offered again.
    pub(super) fn decline_offer(&mut self) {
        if self.ui.offer.is_some()
            && let Some(Offer::Continue(mut entry)) = self.ui_mut().offer.take()
        {
            if let Some(closed_tab) = &mut entry.closed_tab {
                closed_tab.declined = true;
            }
            self.ask_job(Job::PutRun { entry, link: None, replaces: None });
        }
    }

    /// Handles a command that concerns saved runs.
    pub(super) fn on_save_command(&mut self, request: SaveCommand) {
        let lang = self.ui.lang;
        match request {
            SaveCommand::Save => {
                let (link, name) = self.run_and_name();
                self.autosave.has_changed_since_save.get_or_insert(false);
                self.ask_job(Job::SaveRun(Box::new(link), name));
            }
            SaveCommand::Saved(Ok(name)) => {
                // The saved-runs dialog shows its own confirmation.
                if self.ui.dialog != Dialog::SavedRuns {
                    self.show_toast(lang.translate_with(Text::SavedAs, &[&name]));
                }
                if self.autosave.has_changed_since_save.take() != Some(true) {
                    self.discard_autosave();
                    self.autosave.name = Some(name);
                }
            }
            SaveCommand::Saved(Err(error)) => {
                self.autosave.has_changed_since_save = None;
                // Offer to save the run as a file instead.
                self.ui_mut().offer = Some(Offer::File(
                    lang.translate_with(Text::NotSaved, &[&error.describe(lang)]),
                ));
            }
            SaveCommand::SaveAsFile => self.save_file(),
            SaveCommand::Decline => self.decline_offer(),
            SaveCommand::Fetch(entry) => {
                let ui = self.ui_mut();
                ui.offer = None;
                ui.dialog = Dialog::None;
                self.ask_job(Job::LoadRun(entry));
            }
            SaveCommand::Open(entry, text) => self.open_stored(*entry, &text),
            SaveCommand::Import(name, bytes) => self.ask_job(Job::ImportRuns(name, bytes)),
            SaveCommand::Notify(message) => {
                self.ui_mut().dialog = Dialog::SavedRuns;
                self.show_toast(message);
            }
            SaveCommand::Fail(title, detail) => {
                self.ui_mut().banner = Some(Banner::error(title, detail))
            }
        }
    }

    /// Deletes the unsaved runs that are over their limits, and restores or offers that of a closed
    /// tab.
    pub(super) fn on_runs_listed(&mut self, entries: &[SavedRun], open_tab_ids: &BTreeSet<String>) {
        let title = self.player.session().borrow().model().title.to_owned();
        let requested_title = self.address.query_names_run().then_some(&*title);
        let (recovery, expired_ids) = find_closed_tabs(
            entries,
            open_tab_ids,
            &self.address.fragment,
            requested_title,
            self.device.date_ms,
        );

        let is_left =
            |entry: &SavedRun| entry.closed_tab.is_some() && !expired_ids.contains(&entry.id);
        if !entries.iter().any(is_left) && !self.autosave.has_acted {
            self.storage_mut().remove(HAS_AUTOSAVE_KEY);
        }
        // If the deletion fails, it is retried on the next visit.
        if !expired_ids.is_empty() {
            self.ask_job(Job::DeleteRuns(expired_ids));
        }

        match recovery {
            // A user who has already started working is not interrupted, and may have another run.
            _ if self.autosave.has_acted => {}
            Recovery::Offer(entry) => self.ui_mut().offer = Some(Offer::Continue(Box::new(entry))),
            Recovery::AlreadyRestored(id) => self.adopt_autosave(&id),
            Recovery::Nothing => {}
        }
    }

    /// Tells the user if the run that the browser has refused is their own scenario.
    pub(super) fn on_run_not_stored(&mut self, entry: &SavedRun) {
        // The next autosave tries again.
        self.autosave.last_saved.clear();
        if entry.builtin.is_none() {
            self.ui_mut().has_unsaved_run = true;
        }
    }

    pub(super) fn on_downloaded(&mut self, name: &str, result: Result<(), String>) {
        let lang = self.ui.lang;
        match result {
            Ok(()) if name == STORY_FILE => {}
            Err(error) if name == STORY_FILE => self.show_file_error(name, &error),
            // The user may still cancel the download, so the autosave stays.
            Ok(()) => self.show_toast(lang.translate_with(Text::FileSaved, &[name])),
            Err(error) => {
                let title = lang.translate_with(Text::ExportFailed, &[&error]);
                self.ui_mut().banner = Some(Banner::error(title, String::new()));
            }
        }
    }

    /// Returns the link to the run and its text, if the run has changes that can be stored.
    fn unsaved_link(&mut self) -> Option<(RunLink, String)> {
        let link = self.program.link(self);
        let text = has_user_changes(&link).then(|| link.encode())?;
        if text.len() > LINK_LIMIT {
            self.ui_mut().has_unsaved_run = true;
            return None;
        }
        Some((link, text))
    }

    /// Stores `work` under a new ID. No tab holds the lock of that ID, so the run is listed.
    fn list_as_unsaved(&mut self, work: Option<(RunLink, String)>) {
        if let Some((link, text)) = work {
            let closed_tab = ClosedTab { declined: true, ..ClosedTab::default() };
            let autosave_id = self.autosave.id.take();
            self.put_unsaved_run(&link, text, self.new_id(), closed_tab, autosave_id);
        }
    }

    fn put_unsaved_run(
        &mut self,
        link: &RunLink,
        text: String,
        id: String,
        closed_tab: ClosedTab,
        replaces: Option<String>,
    ) {
        let name = self.autosave.name.as_deref().unwrap_or_default();
        let entry = Box::new(SavedRun {
            closed_tab: Some(closed_tab),
            ..SavedRun::new(link, id, name, self.device.date_ms)
        });
        self.storage_mut().set(HAS_AUTOSAVE_KEY, "1");
        self.ask_job(Job::PutRun { entry, link: Some(text), replaces });
    }

    fn new_id(&self) -> String {
        fresh_id(self.device.date_ms, self.device.random)
    }

    fn autosave_after(&mut self, ms: u32) {
        self.autosave.timer_ms = Some(ms);
        self.ask(Effect::StartTimer(Timer::Autosave, ms));
    }

    /// Deletes this tab's autosave, because the run is stored elsewhere.
    fn discard_autosave(&mut self) {
        self.note_change_since_save();
        let Autosave { id, has_acted, has_changed_since_save, .. } =
            std::mem::take(&mut self.autosave);
        self.autosave = Autosave { has_acted, has_changed_since_save, ..Autosave::default() };
        if let Some(id) = id {
            self.ask_job(Job::DeleteRuns(vec![id]));
        }
    }

    fn note_change_since_save(&mut self) {
        if let Some(has_changed) = &mut self.autosave.has_changed_since_save {
            *has_changed = true;
        }
    }

    /// Returns a link to the current run, and the default name to save it under.
    fn run_and_name(&self) -> (RunLink, String) {
        let link = self.program.link(self);
        let name = self.autosave.name.clone().unwrap_or_else(|| {
            SavedRun::new(&link, String::new(), "", 0).localised_title(self.ui.lang)
        });
        (link, name)
    }

    /// Saves the run as a file, which can be reopened even if the run is too long for an address.
    fn save_file(&mut self) {
        let (link, name) = self.run_and_name();
        let name = file::file_name(&name);
        self.ui_mut().offer = None;
        match link.try_encode() {
            Ok(text) => self.ask_job(Job::Download { name, text }),
            Err(error) => self.on_downloaded(&name, Err(error.0.into())),
        }
    }

    /// Opens a saved run. If `entry` is an unsaved one, this tab continues autosaving under its ID.
    fn open_stored(&mut self, entry: SavedRun, text: &str) {
        if !self.open_run_link(text) {
            return;
        }
        if let (None, Some(RunChange::Opened(params))) = (&entry.closed_tab, &mut self.run_change) {
            params.insert(SENT_PARAM.to_owned(), String::new());
        }

        self.autosave.has_acted = true;
        self.autosave.name = Some(entry.name).filter(|name| !name.is_empty());
        if entry.closed_tab.is_some() {
            self.adopt_autosave(&entry.id);
        }
    }

    /// Makes the entry `id` this tab's autosave, unless the tab already has one.
    fn adopt_autosave(&mut self, id: &str) {
        if self.autosave.id.is_none() {
            self.ask_job(Job::HoldLock(id.to_owned()));
            self.autosave.id = Some(id.to_owned());
            self.autosave.is_dirty = true;
        }
    }
}
