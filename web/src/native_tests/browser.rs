//! A model of a browser: tabs with their histories, and one profile's storage and saved runs. Time
//! passes only when a test waits.

use crate::address::Address;
use crate::background::WorkerJob;
use crate::modes::script::ScriptRequest;
use crate::page::{
    Answer, Common, Device, Effect, Event, Focus, HostMessage, Job, Page, Program, Timer, WorkerId,
};
use crate::programs::playground::Playground;
use crate::state::offer::SaveCommand;
use crate::state::saved::store::StorageError;
use crate::state::saved::{SavedRun, fresh_id, unique_name};
use crate::state::{Command, Ui};
use std::any::Any;
use std::cell::Cell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use switchyard_api::scenario::Scenario;
use switchyard_drafts::storage::Write;
use switchyard_view::actions::find_action;
use switchyard_view::library;
use switchyard_view::worker::raft::RaftJob;

const SITE: &str = "https://example.org/";
/// The time between two animation frames, in milliseconds.
const FRAME_MS: u64 = 50;

thread_local! {
    static STOPWATCH_MS: Cell<f64> = const { Cell::new(0.0) };
}

/// Advances by a millisecond at every reading, so that each budget buys a fixed amount of work.
fn stopwatch() -> f64 {
    STOPWATCH_MS.replace(STOPWATCH_MS.get() + 1.0)
}

/// The part of the browser that all tabs share.
#[derive(Clone, Default)]
pub struct Profile {
    pub local: BTreeMap<String, Rc<str>>,
    /// The stored runs with their links, by ID.
    pub runs: BTreeMap<String, (SavedRun, String)>,
    /// Whether every write fails.
    pub refuses_writes: bool,
    pub prefers_reduced_motion: bool,
    pub now_ms: u64,
}

/// A tab with its page, and what the page has asked for.
pub struct Tab {
    pub page: Page,
    /// The URLs in the history, relative to the site.
    pub history: Vec<String>,
    pub position: usize,
    /// The workers that run, each with its last job.
    pub workers: Vec<(WorkerId, Box<WorkerJob>)>,
    /// The workers of a student's Raft, each with the jobs that it has yet to answer.
    pub raft_workers: Vec<(WorkerId, VecDeque<RaftJob>)>,
    pub posts: Vec<HostMessage>,
    pub clipboard: String,
    /// The names and contents of the downloaded files.
    pub downloads: Vec<(String, String)>,
    pub focus: Option<&'static str>,
    pub has_asked_for_playground: bool,
    timers: Vec<(Timer, u64)>,
    /// The results of effects that have yet to arrive.
    inbox: VecDeque<Event>,
    locks: Vec<String>,
    wants_tick: bool,
    /// The run and the text for which the script editor has last loaded the interpreter.
    tried_script: Option<(u32, String)>,
}

/// A browser. Its methods act on the tab in front.
pub struct Browser {
    pub profile: Profile,
    /// The tabs, with the one in front first.
    pub tabs: Vec<Tab>,
}

impl Browser {
    /// Opens the playground at `url`, such as `play/#game=1`, in an empty profile.
    pub fn open(url: &str) -> Self {
        Self::with_profile(Profile::default(), &Playground, url)
    }

    /// Opens `program` at `url`, and waits until it is at rest.
    pub fn with_profile(profile: Profile, program: &'static dyn Program, url: &str) -> Self {
        switchyard_script::install();
        let mut browser = Self { profile, tabs: Vec::new() };
        browser.load(program, vec![url.to_owned()], 0, Page::start);
        browser
    }

    pub fn tab(&self) -> &Tab {
        &self.tabs[0]
    }

    pub fn common(&self) -> &Common {
        self.tab().page.common()
    }

    pub fn ui(&self) -> &Ui {
        &self.common().ui
    }

    /// Returns the URL in the address bar, relative to the site.
    pub fn url(&self) -> &str {
        &self.tab().history[self.tab().position]
    }

    pub fn fragment(&self) -> &str {
        self.url().split_once('#').map_or("", |(_, fragment)| fragment)
    }

    /// Returns the scenario with the user's inputs.
    pub fn scenario(&self) -> Scenario {
        self.common().player.session().borrow().to_scenario()
    }

    pub fn title(&self) -> String {
        self.ui().title(&self.common().frame)
    }

    /// Returns the text in the mode's own editor.
    pub fn editor_text(&self) -> String {
        self.tab().page.mode().map(|mode| mode.shown_work()).unwrap_or_default()
    }

    /// Returns the unsaved runs that the dialog of saved runs lists, with their links.
    pub fn unsaved_runs(&self) -> Vec<&(SavedRun, String)> {
        let is_held = |id| self.tabs.iter().any(|tab| tab.locks.contains(id));
        let runs = self.profile.runs.values();
        runs.filter(|(entry, _)| entry.closed_tab.is_some() && !is_held(&entry.id)).collect()
    }

    /// Sends `command`. Its timers and answers wait for [`Self::wait`].
    pub fn send(&mut self, command: Command) {
        self.deliver(0, Event::Command(Box::new(command)));
    }

    /// Sends a request of the mode's view.
    pub fn request(&mut self, request: impl Any) {
        self.send(Command::to_mode(request));
    }

    /// Presses the key of the action with this name.
    pub fn press(&mut self, action: &str) {
        self.deliver(0, Event::Shortcut(find_action(action).expect("the action exists")));
    }

    /// Chooses the built-in scenario `key`.
    pub fn choose(&mut self, key: &str) {
        self.send(Command::OpenBuiltin(library::builtin_index(key).expect("it is built in")));
    }

    /// Lets a second pass for all timers and answers, but not for playback.
    pub fn wait(&mut self) {
        let end_ms = self.profile.now_ms + 1_000;
        while let Some((index, event)) = self.next_event(end_ms) {
            self.deliver(index, event);
        }
        self.profile.now_ms = end_ms;
    }

    /// Waits also for a seek that is under way, and for the address that is written after it.
    pub fn come_to_rest(&mut self) {
        self.wait();
        if self.common().player.is_seeking() {
            while self.common().player.is_seeking() {
                self.animate(1);
            }
            self.wait();
        }
    }

    /// Gives the page up to this number of animation frames.
    pub fn animate(&mut self, frame_count: usize) {
        for _ in 0..frame_count {
            if !std::mem::take(&mut self.tabs[0].wants_tick) {
                break;
            }
            self.profile.now_ms += FRAME_MS;
            self.deliver(0, Event::Tick { ms: self.profile.now_ms as f64, panel_pause_ms: 100.0 });
        }
    }

    /// Follows a link to `url`.
    pub fn follow(&mut self, url: &str) {
        if url != self.url() {
            let from = self.url().to_owned();
            let tab = &mut self.tabs[0];
            tab.history.truncate(tab.position + 1);
            tab.history.push(url.to_owned());
            tab.position += 1;
            self.arrive(&from);
        }
    }

    /// Goes this number of entries forward in the history, or back, if there are so many.
    pub fn go(&mut self, distance: isize) {
        let from = self.url().to_owned();
        let tab = &mut self.tabs[0];
        if let Some(position) = tab.position.checked_add_signed(distance)
            && position < tab.history.len()
        {
            tab.position = position;
            self.arrive(&from);
        }
    }

    pub fn reload(&mut self) {
        let Tab { history, position, .. } = self.close_tab();
        self.load(&Playground, history, position, Page::start);
    }

    /// Replaces the running program with the playground, as the loader does.
    pub fn hand_over(&mut self) {
        let Tab { history, position, page, .. } = self.tabs.remove(0);
        let state = serde_json::to_string(&page.state_for_playground()).unwrap();
        switchyard_api::program::set_small(false);
        let state = switchyard_api::scenario::from_text(&state).unwrap();
        self.load(&Playground, history, position, |page| page.take_over(state));
    }

    /// Opens another tab at `url`, in front.
    pub fn open_tab(&mut self, url: &str) {
        self.load(&Playground, vec![url.to_owned()], 0, Page::start);
    }

    /// Brings the last tab to the front.
    pub fn switch_tab(&mut self) {
        self.tabs.rotate_right(1);
    }

    /// Closes the tab in front. Its page is hidden first, and gets no more answers.
    pub fn close_tab(&mut self) -> Tab {
        self.deliver(0, Event::TabHidden(true));
        self.tabs.remove(0)
    }

    /// Passes `event` to the page in the tab at `index`, and performs its effects.
    pub fn deliver(&mut self, index: usize, event: Event) {
        let device = self.device();
        let effects = self.tabs[index].page.handle(event, device);
        self.perform_all(index, effects);
    }

    fn load(
        &mut self,
        program: &'static dyn Program,
        history: Vec<String>,
        position: usize,
        start: impl FnOnce(&mut Page) -> Vec<Effect>,
    ) {
        let address = address_of(&history[position]);
        let mut page = Page::new(program, address, self.stored(), "en", self.device());
        let effects = start(&mut page);
        let tab = Tab {
            page,
            history,
            position,
            workers: Vec::new(),
            raft_workers: Vec::new(),
            posts: Vec::new(),
            clipboard: String::new(),
            downloads: Vec::new(),
            focus: None,
            has_asked_for_playground: false,
            timers: Vec::new(),
            inbox: VecDeque::new(),
            locks: Vec::new(),
            wants_tick: false,
            tried_script: None,
        };
        self.tabs.insert(0, tab);
        self.perform_all(0, effects);
        self.deliver(0, Event::Shown);
        self.wait();
    }

    /// Shows the present entry of the history, which has taken the place of the URL `from`.
    fn arrive(&mut self, from: &str) {
        let (from, to) = (address_of(from), address_of(self.url()));
        if from.page != to.page {
            self.reload();
        } else if from.fragment != to.fragment {
            self.deliver(0, Event::Navigated(to));
        }
    }

    fn device(&mut self) -> Device {
        self.profile.now_ms += 1;
        Device {
            stopwatch,
            date_ms: self.profile.now_ms,
            random: 0.5,
            prefers_reduced_motion: self.profile.prefers_reduced_motion,
            prefers_dark: false,
            is_narrow: false,
            has_two_columns: true,
            is_wide: true,
            uses_drawer_layout: false,
            worker_count: 2,
            focus: Focus::default(),
        }
    }

    fn stored(&self) -> Vec<(String, Rc<str>)> {
        self.profile.local.clone().into_iter().collect()
    }

    /// Takes the next answer, or else the next timer that is due by `end_ms`, with its tab's index.
    fn next_event(&mut self, end_ms: u64) -> Option<(usize, Event)> {
        for (index, tab) in self.tabs.iter_mut().enumerate() {
            if let Some(event) = tab.inbox.pop_front().or_else(|| tab.try_script()) {
                return Some((index, event));
            }
        }

        let mut next: Option<(u64, usize, Timer)> = None;
        for (index, tab) in self.tabs.iter().enumerate() {
            for &(timer, due_ms) in &tab.timers {
                if due_ms <= next.map_or(end_ms, |(earliest_ms, ..)| earliest_ms) {
                    next = Some((due_ms, index, timer));
                }
            }
        }
        let (due_ms, index, timer) = next?;
        self.profile.now_ms = self.profile.now_ms.max(due_ms);
        self.tabs[index].timers.retain(|(other, _)| *other != timer);
        Some((index, Event::Answer(Answer::Timer(timer))))
    }

    fn perform_all(&mut self, index: usize, effects: Vec<Effect>) {
        for effect in effects {
            self.perform(index, effect);
        }
    }

    fn perform(&mut self, index: usize, effect: Effect) {
        let tab = &mut self.tabs[index];
        match effect {
            Effect::RequestTick => tab.wants_tick = true,
            Effect::StartTimer(timer, delay_ms) => {
                tab.timers.retain(|(other, _)| *other != timer);
                tab.timers.push((timer, self.profile.now_ms + u64::from(delay_ms)));
            }
            Effect::StopTimer(timer) => tab.timers.retain(|(other, _)| *other != timer),
            Effect::Store(write) => self.store(index, write),
            Effect::ReplaceAddress(fragment) => tab.history[tab.position] = tab.url_with(&fragment),
            Effect::PushAddress(fragment) => {
                tab.history.truncate(tab.position + 1);
                tab.history.push(tab.url_with(&fragment));
                tab.position += 1;
            }
            Effect::Focus(id) | Effect::FocusSoon(id) => tab.focus = Some(id),
            Effect::Copy { text, on_success, .. } => {
                tab.clipboard = text;
                tab.answer_with(Command::ShowToast(on_success));
            }
            Effect::Fetch(url) => {
                let stories = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/stories/");
                let own_raft = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/own-raft/");
                let path = url
                    .replace(&format!("{SITE}stories/"), stories)
                    .replace(&format!("{SITE}own-raft/"), own_raft);
                let text = std::fs::read_to_string(path).map_err(|error| error.to_string());
                tab.answer(Answer::Fetched(url, text));
            }
            Effect::Post(message) => tab.posts.push(message),
            Effect::AskForPlayground => tab.has_asked_for_playground = true,
            Effect::Job(job) => self.perform_job(index, job),
            Effect::Render
            | Effect::Animate
            | Effect::FocusIfLost(_)
            | Effect::FocusPart(_)
            | Effect::BrowseFiles
            | Effect::PostHeight => {}
        }
    }

    fn store(&mut self, index: usize, write: Write) {
        if self.profile.refuses_writes {
            return self.deliver(index, Event::NotStored(write));
        }

        let before = self.profile.local.clone();
        for (key, value) in write.entries {
            match value {
                Some(value) => self.profile.local.insert(key, value),
                None => self.profile.local.remove(&key),
            };
        }
        if self.profile.local != before {
            for other in (0..self.tabs.len()).filter(|other| *other != index) {
                self.deliver(other, Event::StorageRead(self.stored()));
            }
        }
    }

    fn perform_job(&mut self, index: usize, job: Job) {
        let open_tab_ids = self.tabs.iter().flat_map(|tab| tab.locks.clone()).collect();
        let Profile { runs, refuses_writes, now_ms, .. } = &mut self.profile;
        let entries: Vec<_> = runs.values().map(|(entry, _)| entry.clone()).collect();
        let tab = &mut self.tabs[index];
        match job {
            Job::Work(worker, job) => {
                tab.workers.retain(|(other, _)| *other != worker);
                tab.workers.push((worker, job));
            }
            Job::AskAboutRaft(worker, job) => {
                match tab.raft_workers.iter_mut().find(|(other, _)| *other == worker) {
                    Some((_, jobs)) => jobs.push_back(*job),
                    None => tab.raft_workers.push((worker, VecDeque::from([*job]))),
                }
            }
            Job::StopWorker(worker) => {
                tab.workers.retain(|(other, _)| *other != worker);
                tab.raft_workers.retain(|(other, _)| *other != worker);
            }
            Job::Parse { name, bytes, columns, mapping } => {
                let opened = library::open(&name, &bytes, columns.as_ref());
                tab.answer(Answer::Parsed(name, Box::new(opened), mapping));
            }
            Job::Download { name, text } => {
                tab.downloads.push((name.clone(), text));
                tab.answer(Answer::Downloaded(name, Ok(())));
            }

            Job::SaveRun(..) if *refuses_writes => {
                tab.answer_with(Command::Saved(SaveCommand::Saved(Err(StorageError::Full))));
            }
            Job::SaveRun(link, name) => {
                let name = unique_name(&name, &entries);
                let entry = SavedRun::new(&link, fresh_id(*now_ms, 0.0), &name, *now_ms);
                runs.insert(entry.id.clone(), (entry, link.encode()));
                tab.answer_with(Command::Saved(SaveCommand::Saved(Ok(name))));
            }
            Job::PutRun { entry, .. } if *refuses_writes => tab.answer(Answer::RunNotStored(entry)),
            Job::PutRun { entry, link, replaces } => {
                let link = link.or_else(|| Some(runs.get(&entry.id)?.1.clone()));
                runs.insert(entry.id.clone(), (*entry, link.unwrap_or_default()));
                if let Some(id) = replaces {
                    runs.remove(&id);
                }
            }
            // A full storage still deletes.
            Job::DeleteRuns(ids) => runs.retain(|id, _| !ids.contains(id)),
            Job::ListRuns => tab.answer(Answer::RunsListed(entries, open_tab_ids)),
            Job::LoadRun(entry) => {
                if let Some((_, link)) = runs.get(&entry.id) {
                    tab.answer_with(Command::Saved(SaveCommand::Open(entry, link.clone())));
                }
            }
            Job::HoldLock(id) => tab.locks.push(id),
            Job::Fullscreen(_) | Job::ReadFiles(_) | Job::ReadRun(_) | Job::ImportRuns(..) => {}
        }
    }
}

impl Tab {
    fn url_with(&self, fragment: &str) -> String {
        let url = address_of(&self.history[self.position]).with_fragment(fragment);
        url.trim_start_matches(SITE).to_owned()
    }

    fn answer(&mut self, answer: Answer) {
        self.inbox.push_back(Event::Answer(answer));
    }

    fn answer_with(&mut self, command: Command) {
        self.inbox.push_back(Event::Command(Box::new(command)));
    }

    /// Returns the request by which the script editor's view tries a text that is new to it.
    fn try_script(&mut self) -> Option<Event> {
        let common = self.page.common();
        let text = self.page.mode().filter(|_| common.ui.mode.key == "script")?.shown_work();
        let state = Some((common.player.run_id(), text.clone()));
        let is_new = std::mem::replace(&mut self.tried_script, state.clone()) != state;
        let command = Command::to_mode(ScriptRequest::TrySource(text.into()));
        is_new.then(|| Event::Command(Box::new(command)))
    }
}

/// Returns the address of `url`, which is relative to the site.
pub fn address_of(url: &str) -> Address {
    let (page, fragment) = url.split_once('#').unwrap_or((url, ""));
    Address {
        page: format!("{SITE}{page}"),
        fragment: fragment.to_owned(),
        figure: page.starts_with("embed/").then(String::new),
        site_root: SITE.to_owned(),
    }
}
