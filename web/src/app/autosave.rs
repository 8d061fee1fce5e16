//! Persistence: saves runs, autosaves the tab's state, and offers to restore another tab's. The rules are in
//! [`crate::state::saved`].

use super::{App, Msg};
use crate::browser;
use crate::browser::save;
use crate::state::offer::{Offer, SaveCommand};
use crate::state::race::LaneRequest;
use crate::state::saved::{
    ClosedTab, Recovery, SavedRun, alive, file, find_closed_tabs, import, is_worth_keeping, store,
};
use crate::state::{Banner, Command, Dialog, share};
use gloo_timers::callback::Timeout;
use std::cell::Cell;
use std::rc::Rc;
use switchyard::link::{LINK_LIMIT, RunLink};
use switchyard_picture::library;
use switchyard_picture::text::Text;
use wasm_bindgen_futures::spawn_local;
use yew::Context;

/// How long after a change the state is kept, in milliseconds.
const DEBOUNCE_MS: u32 = 500;
/// How often it is kept while time passes, in milliseconds; and the least share of the time that goes into it.
const INTERVAL_MS: f64 = 5_000.0;
const SHARE: f64 = 100.0;
/// Under this the browser remembers that there may be something to offer: most visits ask no more than that.
const RECOVERY_FLAG: &str = "left";

/// What the page knows of its own state's being kept.
#[derive(Default)]
pub struct Autosave {
    /// The number under which it is kept, once it is.
    id: Option<String>,
    /// True when something was done by hand that is saved nowhere.
    is_dirty: bool,
    /// True once anything was done: then nothing is offered any more.
    has_acted: bool,
    /// What was kept last.
    last_saved: String,
    /// What a person called the run that this one comes from.
    name: Option<String>,
    timer: Option<Timeout>,
    /// True when the browser does not keep it: then it is not asked again. A person who saves hears why.
    storage_failed: Rc<Cell<bool>>,
}

/// True for a command that does something to the run that is to be had nowhere else.
fn is_edit(command: &Command) -> bool {
    matches!(
        command,
        Command::ApplyInput(_)
            | Command::TryPolicy(_)
            | Command::Fork
            | Command::RenameBranch(..)
            | Command::DeleteBranch(_)
            | Command::Undo
            | Command::Redo
            | Command::Lanes(LaneRequest::Set(..) | LaneRequest::Bind(..))
    )
}

/// True for what the reader asks for; notes that go by themselves and the like are none of it.
fn is_user_action(command: &Command) -> bool {
    !matches!(
        command,
        Command::Saved(_)
            | Command::DragFile(_)
            | Command::Focus(_)
            | Command::HideNote
            | Command::LinkCopied(_)
            | Command::SetTheme(_)
            | Command::SwitchLanguage
    )
}

impl App {
    /// Sees what a command means for the state that is kept.
    pub(super) fn track_command(&mut self, command: &Command) {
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

    /// Something was done that is to be had nowhere else.
    pub(super) fn mark_dirty(&mut self) {
        self.autosave.is_dirty = self.ui.embed.is_none();
    }

    /// Lets the state be kept once things are calm, if there is something to keep.
    pub(super) fn schedule_autosave(&mut self, cx: &Context<Self>) {
        if self.autosave.is_dirty && self.autosave.timer.is_none() {
            self.autosave_after(cx, DEBOUNCE_MS);
        }
    }

    fn autosave_after(&mut self, cx: &Context<Self>, ms: u32) {
        let link = cx.link().clone();
        self.autosave.timer = Some(Timeout::new(ms, move || link.send_message(Msg::AutosaveDue)));
    }

    /// Keeps the state, and again while time passes.
    pub(super) fn run_autosave(&mut self, cx: &Context<Self>) {
        self.autosave.timer = None;
        if self.autosave.is_dirty && !self.autosave.storage_failed.get() {
            self.autosave_now(cx);
        }
    }

    fn autosave_now(&mut self, cx: &Context<Self>) {
        let began = browser::now_ms();
        let link = share::link_of(&self.player.session().borrow(), &self.ui);
        let text = if is_worth_keeping(&link) { link.encode() } else { String::new() };
        if !text.is_empty() && text.len() <= LINK_LIMIT && text != self.autosave.last_saved {
            let id = self.autosave.id.get_or_insert_with(|| {
                let id = store::new_id();
                alive::hold_tab_lock(&id);
                id
            });
            let name = self.autosave.name.clone().unwrap_or_default();
            let left =
                ClosedTab { address: self.last_fragment.clone(), whole: self.last_fragment == text, declined: false };
            let entry = SavedRun { left: Some(left), ..SavedRun::of(&link, id.clone(), &name, store::now_ms()) };
            self.autosave.last_saved.clone_from(&text);
            browser::store(RECOVERY_FLAG, "1");
            let refused = Rc::clone(&self.autosave.storage_failed);
            spawn_local(async move {
                refused.set(store::put(&[(entry, Some(&text))]).await.is_err());
            });
        }
        if self.player.playing() {
            let pause = ((browser::now_ms() - began) * SHARE).max(INTERVAL_MS);
            self.autosave_after(cx, pause as u32);
        }
    }

    /// The state is to be had elsewhere, or is not wanted: nothing of it stays behind.
    pub(super) fn discard_autosave(&mut self) {
        let Autosave { id, has_acted, storage_failed, .. } = std::mem::take(&mut self.autosave);
        self.autosave = Autosave { has_acted, storage_failed, ..Autosave::default() };
        if let Some(id) = id {
            delete_autosave(id);
        }
    }

    /// Looks for what a tab that is gone left, if the browser remembers that one may have.
    pub(super) fn offer_closed_tab(&self) {
        if self.ui.embed.is_none() && browser::load(RECOVERY_FLAG).is_some() {
            self.find_abandoned();
        }
    }

    fn find_abandoned(&self) {
        let emit = self.emit.clone();
        let address = self.last_fragment.clone();
        spawn_local(async move {
            let Ok(listing) = store::entries().await else { return };
            let alive = alive::ids().await;
            let (found, old) = find_closed_tabs(&listing.entries, &alive, &address, store::now_ms());
            // What cannot be deleted now is old the next time, too.
            let _ = store::delete(&old).await;
            let some = listing.entries.iter().any(|entry| entry.left.is_some() && !old.contains(&entry.id));
            if !some {
                browser::remove(RECOVERY_FLAG);
            }
            match found {
                Recovery::Offer(entry) => {
                    emit.emit(Command::Saved(SaveCommand::Offer(Offer::Continue(Box::new(entry)))))
                }
                Recovery::Same(id) => emit.emit(Command::Saved(SaveCommand::Adopt(id))),
                Recovery::Nothing => {}
            }
        });
    }

    /// Takes the offer away; what was left behind is not offered a second time.
    fn decline_offer(&mut self) {
        let Some(Offer::Continue(entry)) = self.ui_mut().offer.take() else { return };
        let left = entry.left.clone().map(|left| ClosedTab { declined: true, ..left });
        // Offered again, if need be.
        spawn_local(async move { drop(store::put(&[(SavedRun { left, ..*entry }, None)]).await) });
    }

    /// Does what is requested about kept runs.
    pub(super) fn on_save_command(&mut self, cx: &Context<Self>, request: SaveCommand) {
        let lang = self.ui.lang;
        match request {
            SaveCommand::Save => self.save_run(),
            SaveCommand::Saved(Ok(name)) => {
                self.discard_autosave();
                // The sheet has said so itself.
                if self.ui.dialog != Dialog::SavedRuns {
                    self.show_note(cx, lang.fill(Text::SavedAs, &[&name]));
                }
                self.autosave.name = Some(name);
            }
            SaveCommand::Saved(Err(trouble)) => {
                self.ui_mut().offer = Some(Offer::File(lang.fill(Text::NotSaved, &[&trouble.describe(lang)])));
            }
            SaveCommand::File => self.save_file(cx),
            // Who has begun already is not held up.
            SaveCommand::Offer(Offer::Continue(_)) if self.autosave.has_acted => {}
            SaveCommand::Offer(offer) => self.ui_mut().offer = Some(offer),
            SaveCommand::Decline => self.decline_offer(),
            SaveCommand::Fetch(entry) => self.fetch(entry),
            SaveCommand::Open(entry, text) => self.open_stored(cx, *entry, &text),
            SaveCommand::Adopt(id) => self.adopt(id),
            SaveCommand::Import(name, bytes) => {
                let emit = self.emit.clone();
                spawn_local(async move {
                    let brought = import::import_runs(lang, vec![(name.clone(), Ok(bytes))]).await;
                    emit.emit(Command::Saved(match brought {
                        Ok(said) => SaveCommand::Notify(said),
                        Err(trouble) => {
                            SaveCommand::Fail(lang.fill(Text::FileFailed, &[&name]), trouble.describe(lang))
                        }
                    }));
                });
            }
            SaveCommand::Notify(said) => {
                self.ui_mut().dialog = Dialog::SavedRuns;
                self.show_note(cx, said);
            }
            SaveCommand::Fail(title, detail) => self.ui_mut().banner = Some(Banner::error(title, detail)),
        }
    }

    /// The run as it is now, and its default name.
    fn run_and_name(&self) -> (RunLink, String) {
        let link = share::link_of(&self.player.session().borrow(), &self.ui);
        let name = self.autosave.name.clone();
        let name = name.unwrap_or_else(|| SavedRun::of(&link, String::new(), "", 0).localised_title(self.ui.lang));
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

    /// Saves the run as a file: whatever its length, it can be opened again.
    fn save_file(&mut self, cx: &Context<Self>) {
        let (link, name) = self.run_and_name();
        let name = file::name_of(&name);
        let lang = self.ui.lang;
        self.ui_mut().offer = None;
        match save::text(&link.encode(), &name) {
            Ok(()) => {
                self.discard_autosave();
                self.show_note(cx, lang.fill(Text::FileSaved, &[&name]));
            }
            Err(why) => {
                let title = lang.fill(Text::ExportFailed, &[&why]);
                self.ui_mut().banner = Some(Banner::error(title, String::new()));
            }
        }
    }

    fn fetch(&mut self, entry: Box<SavedRun>) {
        let emit = self.emit.clone();
        let lang = self.ui.lang;
        let ui = self.ui_mut();
        ui.offer = None;
        ui.dialog = Dialog::None;
        spawn_local(async move {
            emit.emit(Command::Saved(match store::link(&entry.id).await {
                Ok(text) => {
                    switchyard_interpreter::preload_if_needed(|| library::probe_for_script(&text)).await;
                    SaveCommand::Open(entry, text)
                }
                Err(trouble) => {
                    SaveCommand::Fail(lang.translate(Text::LinkFailedHere).to_owned(), trouble.describe(lang))
                }
            }));
        });
    }

    /// Shows a kept run; what a tab left is kept on under its number.
    fn open_stored(&mut self, cx: &Context<Self>, entry: SavedRun, text: &str) {
        if !self.follow_link(text) {
            return;
        }
        self.autosave.has_acted = true;
        self.autosave.name = Some(entry.name).filter(|name| !name.is_empty());
        if entry.left.is_some() {
            self.adopt(entry.id);
            self.schedule_autosave(cx);
        }
    }

    fn adopt(&mut self, id: String) {
        if self.autosave.id.is_none() {
            alive::hold_tab_lock(&id);
            self.autosave.id = Some(id);
            self.mark_dirty();
        }
    }
}

/// Forgets the state that is kept under this number.
fn delete_autosave(id: String) {
    // What stays is offered once too often.
    spawn_local(async move { drop(store::delete(&[id]).await) });
}
