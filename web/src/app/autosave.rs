//! Persistence: saves runs, autosaves the tab's state, and offers to restore another tab's. The
//! rules are in [`crate::state::saved`].

use super::{App, Msg};
use crate::browser::save;
use crate::state::offer::{Offer, SaveCommand};
use crate::state::picture::PictureRequest;
use crate::state::race::LaneRequest;
use crate::state::saved::{
    ClosedTab, Recovery, SavedRun, file, find_closed_tabs, has_user_changes, import, store,
    tab_locks,
};
use crate::state::{Banner, Command, Dialog, share};
use crate::{browser, page_url};
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use switchyard_api::link::{LINK_LIMIT, RunLink};
use switchyard_api::program;
use switchyard_view::library;
use switchyard_view::text::Text;
use wasm_bindgen_futures::spawn_local;
use yew::Context;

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
pub struct Autosave {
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
    timer: Option<Timeout>,
    /// Whether the browser failed to store an autosave. No further autosaves are tried, but a
    /// manual save still reports the reason.
    storage_failed: Rc<Cell<bool>>,
}

/// Returns whether `command` changes the run in a way that would be lost without saving. That
/// includes the policies of lanes (the configurations that are compared side by side).
fn is_edit(command: &Command) -> bool {
    matches!(
        command,
        Command::ApplyInput(_)
            | Command::SendTask
            | Command::TryPolicy(_)
            | Command::Fork
            | Command::RenameBranch(..)
            | Command::DeleteBranch(_)
            | Command::Undo
            | Command::Redo
            | Command::Lanes(LaneRequest::Set(..) | LaneRequest::SetBinding(..))
    )
}

/// Returns whether `command` is a deliberate action on the page, unlike a toast message timing out,
/// a focus change or a change of theme.
fn is_user_action(command: &Command) -> bool {
    !matches!(
        command,
        Command::Saved(_)
            | Command::DragFile(_)
            | Command::Picture(PictureRequest::Target(_))
            | Command::HideNote
            | Command::LinkCopied(_)
            | Command::SetTheme(_)
            | Command::SwitchLanguage
    )
}

impl App {
    /// Updates the autosave state and the recovery offer for `command`.
    pub(super) fn track_command(&mut self, command: &Command) {
        if program::is_small() {
            return;
        }

        if self.ui.embed.is_some() {
            return;
        }
        if is_user_action(command) {
            self.autosave.has_acted = true;
            if self.ui.offer.is_some() {
                self.decline_offer();
            }
        }
        if is_edit(command) {
            self.mark_dirty();
        }
    }

    /// Records that the run has unsaved changes, unless it is embedded or a story.
    pub(super) fn mark_dirty(&mut self) {
        self.autosave.is_dirty = self.ui.embed.is_none() && self.ui.story.is_none();
    }

    /// Schedules an autosave after `DEBOUNCE_MS` if there are unsaved changes and none is
    /// scheduled.
    pub(super) fn schedule_autosave(&mut self, cx: &Context<Self>) {
        if self.autosave.is_dirty && self.autosave.timer.is_none() {
            self.autosave_after(cx, DEBOUNCE_MS);
        }
    }

    fn autosave_after(&mut self, cx: &Context<Self>, ms: u32) {
        let link = cx.link().clone();
        self.autosave.timer = Some(Timeout::new(ms, move || link.send_message(Msg::AutosaveDue)));
    }

    /// Autosaves any unsaved changes, and schedules the next autosave during playback.
    pub(super) fn run_autosave(&mut self, cx: &Context<Self>) {
        if program::is_small() {
            return;
        }

        self.autosave.timer = None;
        if self.autosave.is_dirty && !self.autosave.storage_failed.get() {
            self.autosave_now(cx);
        }
    }

    fn autosave_now(&mut self, cx: &Context<Self>) {
        let start_ms = browser::now_ms();
        let link = share::link_of(&self.player, &self.ui);
        let text = if has_user_changes(&link) { link.encode() } else { String::new() };

        if !text.is_empty() && text.len() <= LINK_LIMIT && text != self.autosave.last_saved {
            let id = self.autosave.id.get_or_insert_with(|| {
                let id = store::new_id();
                tab_locks::hold_tab_lock(&id);
                id
            });
            let name = self.autosave.name.clone().unwrap_or_default();
            // `last_fragment` is the fragment of this tab's URL, which may hold the whole run or
            // only a part.
            let closed_tab = ClosedTab {
                address: self.last_fragment.clone(),
                is_address_complete: self.last_fragment == text,
                declined: false,
            };
            let entry = SavedRun {
                closed_tab: Some(closed_tab),
                ..SavedRun::new(&link, id.clone(), &name, store::now_ms())
            };

            self.autosave.last_saved.clone_from(&text);
            browser::store(HAS_AUTOSAVE_KEY, "1");
            let storage_failed = Rc::clone(&self.autosave.storage_failed);
            spawn_local(async move {
                storage_failed.set(store::put(&[(entry, Some(&text))]).await.is_err());
            });
        }

        if self.player.is_playing() {
            let pause = ((browser::now_ms() - start_ms) * PAUSE_FACTOR).max(INTERVAL_MS);
            self.autosave_after(cx, pause as u32);
        }
    }

    /// Deletes this tab's autosave, because the run is saved elsewhere or is no longer wanted.
    pub(super) fn discard_autosave(&mut self) {
        if program::is_small() {
            return;
        }

        let Autosave { id, has_acted, storage_failed, .. } = std::mem::take(&mut self.autosave);
        self.autosave = Autosave { has_acted, storage_failed, ..Autosave::default() };
        if let Some(id) = id {
            delete_autosave(id);
        }
    }

    /// Moves any unsaved changes to the list of unsaved runs, and begins a new autosave. Call this
    /// before replacing the player, which also drops its undo history.
    pub(super) fn set_unsaved_run_aside(&mut self) {
        if program::is_small() {
            return;
        }

        if self.autosave.is_dirty {
            self.store_as_closed_tab();
        }
        self.discard_autosave();
    }

    /// Stores the run under a new ID. No tab holds the lock of that ID, so the run is listed.
    fn store_as_closed_tab(&mut self) {
        let link = share::link_of(&self.player, &self.ui);
        let text = link.encode();
        if !has_user_changes(&link) || text.len() > LINK_LIMIT {
            return;
        }

        let name = self.autosave.name.as_deref().unwrap_or_default();
        let entry = SavedRun {
            closed_tab: Some(ClosedTab { declined: true, ..ClosedTab::default() }),
            ..SavedRun::new(&link, store::new_id(), name, store::now_ms())
        };
        let previous_id = self.autosave.id.take();
        browser::store(HAS_AUTOSAVE_KEY, "1");
        spawn_local(async move {
            if store::put(&[(entry, Some(&text))]).await.is_ok()
                && let Some(id) = previous_id
            {
                delete_autosave(id);
            }
        });
    }

    /// Offers to restore the autosave of a closed tab, if `HAS_AUTOSAVE_KEY` indicates that there may
    /// be one.
    pub(super) fn offer_autosave_recovery(&self) {
        if program::is_small() {
            return;
        }

        if self.ui.embed.is_none() && browser::load_stored(HAS_AUTOSAVE_KEY).is_some() {
            self.find_closed_tab_autosaves();
        }
    }

    fn find_closed_tab_autosaves(&self) {
        let emit = self.emit.clone();
        let address = self.last_fragment.clone();
        let requested_title = page_url::query_names_run()
            .then(|| self.player.session().borrow().model().title().to_owned());

        spawn_local(async move {
            let Ok(listing) = store::list_runs().await else { return };
            let open_tab_ids = tab_locks::open_tab_ids().await;
            let (recovery, expired_ids) = find_closed_tabs(
                &listing.entries,
                &open_tab_ids,
                &address,
                requested_title.as_deref(),
                store::now_ms(),
            );

            // If the deletion fails, it is retried on the next visit.
            let _ = store::delete(&expired_ids).await;
            let has_autosaves = listing
                .entries
                .iter()
                .any(|entry| entry.closed_tab.is_some() && !expired_ids.contains(&entry.id));
            if !has_autosaves {
                browser::remove_stored(HAS_AUTOSAVE_KEY);
            }

            match recovery {
                Recovery::Offer(entry) => {
                    emit.emit(Command::Saved(SaveCommand::Offer(Offer::Continue(Box::new(entry)))))
                }
                Recovery::AlreadyRestored(id) => {
                    emit.emit(Command::Saved(SaveCommand::AdoptAutosave(id)))
                }
                Recovery::Nothing => {}
            }
        });
    }

    /// Dismisses the current offer. A closed tab's autosave is marked as declined so that it is not
    /// offered again.
    fn decline_offer(&mut self) {
        let Some(Offer::Continue(entry)) = self.ui_mut().offer.take() else { return };
        let closed_tab =
            entry.closed_tab.clone().map(|closed_tab| ClosedTab { declined: true, ..closed_tab });
        // If this write fails, the run is merely offered again.
        spawn_local(
            async move { drop(store::put(&[(SavedRun { closed_tab, ..*entry }, None)]).await) },
        );
    }

    /// Handles a command that concerns saved runs.
    pub(super) fn on_save_command(&mut self, cx: &Context<Self>, request: SaveCommand) {
        let lang = self.ui.lang;
        match request {
            SaveCommand::Save => self.save_run(),
            SaveCommand::Saved(Ok(name)) => {
                self.discard_autosave();
                // The saved-runs dialog shows its own confirmation.
                if self.ui.dialog != Dialog::SavedRuns {
                    self.show_toast(cx, lang.translate_with(Text::SavedAs, &[&name]));
                }
                self.autosave.name = Some(name);
            }
            SaveCommand::Saved(Err(error)) => {
                // Offer to save the run as a file instead.
                self.ui_mut().offer = Some(Offer::File(
                    lang.translate_with(Text::NotSaved, &[&error.describe(lang)]),
                ));
            }
            SaveCommand::SaveAsFile => self.save_file(cx),
            // Do not interrupt a user who has already started working.
            SaveCommand::Offer(Offer::Continue(_)) if self.autosave.has_acted => {}
            SaveCommand::Offer(offer) => self.ui_mut().offer = Some(offer),
            SaveCommand::Decline => self.decline_offer(),
            SaveCommand::Fetch(entry) => self.load_saved_run(entry),
            SaveCommand::Open(entry, text) => self.open_stored(cx, *entry, &text),
            SaveCommand::AdoptAutosave(id) => self.adopt_autosave(id),
            SaveCommand::Import(name, bytes) => {
                let emit = self.emit.clone();
                spawn_local(async move {
                    let imported = import::import_runs(lang, vec![(name.clone(), Ok(bytes))]).await;
                    emit.emit(Command::Saved(match imported {
                        Ok(message) => SaveCommand::Notify(message),
                        Err(error) => SaveCommand::Fail(
                            lang.translate_with(Text::FileFailed, &[&name]),
                            error.describe(lang),
                        ),
                    }));
                });
            }
            SaveCommand::Notify(message) => {
                self.ui_mut().dialog = Dialog::SavedRuns;
                self.show_toast(cx, message);
            }
            SaveCommand::Fail(title, detail) => {
                self.ui_mut().banner = Some(Banner::error(title, detail))
            }
        }
    }

    /// Returns a link to the current run, and the default name to save it under.
    fn run_and_name(&self) -> (RunLink, String) {
        let link = share::link_of(&self.player, &self.ui);
        let name = self.autosave.name.clone();
        let name = name.unwrap_or_else(|| {
            SavedRun::new(&link, String::new(), "", 0).localised_title(self.ui.lang)
        });
        (link, name)
    }

    fn save_run(&mut self) {
        let (link, name) = self.run_and_name();
        let emit = self.emit.clone();
        let text = link.encode();
        spawn_local(async move {
            emit.emit(Command::Saved(SaveCommand::Saved(store::save(&link, &text, &name).await)));
        });
    }

    /// Saves the run as a file, which can be reopened even if the run is too long for an address.
    fn save_file(&mut self, cx: &Context<Self>) {
        let (link, name) = self.run_and_name();
        let name = file::file_name(&name);
        let lang = self.ui.lang;
        self.ui_mut().offer = None;
        let text = link.try_encode().map_err(|error| error.0);
        match text.and_then(|text| save::text(&text, &name)) {
            Ok(()) => {
                self.discard_autosave();
                self.show_toast(cx, lang.translate_with(Text::FileSaved, &[&name]));
            }
            Err(error) => {
                let title = lang.translate_with(Text::ExportFailed, &[&error]);
                self.ui_mut().banner = Some(Banner::error(title, String::new()));
            }
        }
    }

    fn load_saved_run(&mut self, entry: Box<SavedRun>) {
        let emit = self.emit.clone();
        let lang = self.ui.lang;
        let ui = self.ui_mut();
        ui.offer = None;
        ui.dialog = Dialog::None;
        spawn_local(async move {
            emit.emit(Command::Saved(match store::load_link(&entry.id).await {
                Ok(text) => {
                    // Load the script interpreter first if the run has a policy script.
                    switchyard_script_loader::preload_if_needed(|| {
                        library::probe_for_script(&text)
                    })
                    .await;
                    SaveCommand::Open(entry, text)
                }
                Err(error) => SaveCommand::Fail(
                    lang.translate(Text::LinkFailedHere).to_owned(),
                    error.describe(lang),
                ),
            }));
        });
    }

    /// Opens a saved run. If `entry` is a closed tab's autosave, this tab continues autosaving
    /// under its ID.
    fn open_stored(&mut self, cx: &Context<Self>, entry: SavedRun, text: &str) {
        if !self.open_run_link(text) {
            return;
        }
        self.autosave.has_acted = true;
        self.autosave.name = Some(entry.name).filter(|name| !name.is_empty());
        if entry.closed_tab.is_some() {
            self.adopt_autosave(entry.id);
            self.schedule_autosave(cx);
        }
    }

    /// Takes over the autosave entry `id`, unless this tab already has one.
    fn adopt_autosave(&mut self, id: String) {
        if self.autosave.id.is_none() {
            tab_locks::hold_tab_lock(&id);
            self.autosave.id = Some(id);
            self.mark_dirty();
        }
    }
}

/// Deletes the autosave entry `id`.
fn delete_autosave(id: String) {
    // If the deletion fails, the run is merely offered once more.
    spawn_local(async move { drop(store::delete(&[id]).await) });
}
