//! Handling of stories: opening one, the commands that mean something else while it is read, and
//! the recorder.

use super::{App, Msg};
use crate::browser::{self, save};
use crate::page_url;
use crate::shell::host_messages;
use crate::state::story::{Recorder, StoryEdit, StoryRequest};
use crate::state::{Banner, Command, Dialog, Direction, Mode, Pane};
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::program;
use switchyard_text::with_language;
use switchyard_view::actions::Verb;
use switchyard_view::player::Player;
use switchyard_view::story::{
    Limits, OPENING_STORY, Progress, Reading, Recording, STEPS_MAX, Story, builtin_keys,
};
use switchyard_view::text::{Lang, Text};
use yew::Context;

/// Time limit for finding a step, in milliseconds.
const SEARCH_LIMIT_MS: f64 = 4_000.0;

/// Calls `action` with the limits for a move that begins now.
fn with_limits(action: &mut dyn FnMut(Limits)) {
    let start_ms = browser::now_ms();
    action(Limits {
        reduced_motion: browser::prefers_reduced_motion(),
        is_out_of_time: &|| browser::now_ms() - start_ms > SEARCH_LIMIT_MS,
    });
}

impl App {
    pub(super) fn on_story_request(&mut self, cx: &Context<Self>, request: StoryRequest) {
        match request {
            StoryRequest::Open(key) => {
                if self.ui.embed.is_none() {
                    // The story replaces the run, so the browser's Back must restore the inputs.
                    if self.player.has_past_input() {
                        _ = self.write_url_fragment();
                    }
                    page_url::push_fragment(&format!("story={key}"));
                    self.last_fragment = page_url::fragment();
                }
                self.load_story(cx, key.to_owned());
            }
            StoryRequest::Loaded(address, text) => {
                // The user may have opened something else in the meantime.
                if self.ui_mut().awaited_story.take_if(|awaited| *awaited == address).is_some() {
                    self.begin_story(&address, text);
                    self.skip_in_story(page_url::step_parameter().unwrap_or(1));
                }
            }
            StoryRequest::Move(direction) => self.move_in_story(direction),
            StoryRequest::Leave => self.leave_story(),
            // `fits_small_program` keeps the recorder's requests away.
            _ if program::is_small() => {}
            StoryRequest::Record => self.open_recorder(),
            StoryRequest::CloseRecorder => self.ui_mut().shows_recorder = false,
            StoryRequest::Edit(edit) => self.edit_recording(edit),
        }
    }

    /// Starts loading the story that the address names, and returns whether there is one.
    pub(super) fn open_story_from_url(&mut self, cx: &Context<Self>) -> bool {
        let Some(address) = page_url::story_parameter() else { return false };
        self.load_story(cx, if address.is_empty() { OPENING_STORY.to_owned() } else { address });
        true
    }

    /// Returns the fragment with which a reload returns to the current step, if a story is open.
    pub(super) fn story_fragment(&self) -> Option<String> {
        // The address of a story that is loading has yet to be read for its step.
        if self.ui.awaited_story.is_some() {
            return Some(page_url::fragment());
        }
        let reading = self.ui.story.as_ref()?;
        Some(match reading.position() {
            1 => format!("story={}", reading.address),
            step => format!("story={}&step={step}", reading.address),
        })
    }

    /// Loads the story at `address`, which is a built-in key, a link, or the text of a file.
    fn load_story(&mut self, cx: &Context<Self>, address: String) {
        self.hand_over.forget_user_requests();
        self.leave_story();
        self.player.set_playing(false);
        // The text of a file would lose its line breaks in the address bar.
        let address = if address.contains(':') { Story::link_to(&address) } else { address };
        self.ui_mut().awaited_story = Some(address.clone());
        cx.link().send_future(async move {
            let text = if builtin_keys().any(|key| key == address) {
                let root = page_url::site_root_url();
                browser::fetch_text(&format!("{root}stories/{address}.yaml")).await
            } else {
                Ok(address.clone())
            };
            Msg::Command(Box::new(Command::Story(StoryRequest::Loaded(address, text))))
        });
    }

    /// Opens the story in `text` at its first step, or shows why it cannot be opened.
    pub(super) fn begin_story(&mut self, address: &str, text: Result<String, String>) {
        let open = |limits: Limits| Reading::open(Story::parse(&text.clone()?)?, address, limits);
        with_limits(&mut |limits| match open(limits) {
            Ok((reading, player)) => {
                self.adopt_story_run(player);
                self.ui_mut().story = Some(reading);
                self.hand_over.remember_story(&text);
                if self.ui.embed.is_none() {
                    self.next_focus = Some("stage");
                }
            }
            Err(detail) => {
                // Programs read the errors that go to the host page, so those are in English.
                if self.ui.embed.is_some()
                    && let Err(message) = with_language(Lang::En, || open(limits))
                {
                    host_messages::post(&[("event", "error".into()), ("message", message.into())]);
                }
                let title = self.ui.lang.translate(Text::StoryFailed).to_owned();
                self.ui_mut().banner = Some(Banner::error(title, detail));

                // The small program has no page without its story, so the playground tries again.
                if program::is_small() && self.ui.embed.is_none() {
                    self.ui_mut().awaited_story = Some(address.to_owned());
                    self.ask_for_playground(None);
                }
            }
        });
    }

    /// Replaces the run with that of a story, and closes everything that would cover its picture.
    fn adopt_story_run(&mut self, player: Player) {
        self.set_unsaved_run_aside();
        self.set_race_open(false);
        self.player.replace(player);
        self.on_scenario_loaded();
        let ui = self.ui_mut();
        ui.mode = Mode::Run;
        ui.exercise = None;
        ui.dialog = Dialog::None;
        ui.pane = Pane::Stage;
        ui.prefers_picture = Some(true);
        if let Some(embed) = &mut ui.embed {
            embed.starts_with_picture = true;
        }
    }

    fn move_in_story(&mut self, direction: Direction) {
        self.close_card();
        let ui = Rc::make_mut(&mut self.ui);
        ui.picture.target = None;
        if let Some(presentation) = &mut ui.presentation {
            presentation.blank = false;
        }
        let Some(reading) = &mut ui.story else { return };
        with_limits(&mut |limits| match direction {
            Direction::Forward => reading.next(&mut self.player, limits),
            Direction::Back => reading.back(&mut self.player),
        });
    }

    fn skip_in_story(&mut self, number: usize) {
        if let Some(reading) = &mut Rc::make_mut(&mut self.ui).story {
            with_limits(&mut |limits| reading.skip_to(number, &mut self.player, limits));
        }
    }

    /// Ends the story, or stops waiting for it. Its run goes on.
    pub(super) fn leave_story(&mut self) {
        self.ui_mut().awaited_story = None;
        if self.ui_mut().story.take().is_some() {
            self.player.set_auto_speed();
            self.player.set_playing(!browser::prefers_reduced_motion());
            self.next_focus = Some("stage");
        }
    }

    /// Lets the story notice what has happened to the run.
    pub(super) fn follow_story(&mut self) {
        if self.ui.story.is_none() {
            return;
        }
        let is_held = self.ui.picture.needs_pause() || self.should_resume;
        if let Some(reading) = &mut Rc::make_mut(&mut self.ui).story {
            with_limits(&mut |limits| reading.follow(&mut self.player, is_held, limits));
        }
    }

    /// Turns the keys that move through a run into moves through the story. Returns whether `verb`
    /// is one of them.
    pub(super) fn on_story_shortcut(&mut self, verb: Verb) -> bool {
        match verb {
            _ if self.ui.story.is_none() => return false,
            Verb::NextCue | Verb::Step | Verb::Play => self.move_in_story(Direction::Forward),
            Verb::PreviousCue | Verb::StepBack | Verb::Undo => self.move_in_story(Direction::Back),
            _ => return false,
        }
        true
    }

    /// Returns whether the story has dealt with `command`. A command that needs the whole
    /// playground ends the story.
    pub(super) fn is_taken_by_story(&mut self, command: &Command) -> bool {
        let Some(reading) = &self.ui.story else { return false };
        match command {
            Command::Step => self.move_in_story(Direction::Forward),
            Command::StepBack | Command::Undo => self.move_in_story(Direction::Back),
            Command::Seek(Time::ZERO) => {
                for _ in 0..reading.position() {
                    self.move_in_story(Direction::Back);
                }
            }
            Command::SeekEnd => self.skip_in_story(STEPS_MAX),
            Command::Play(_) => return reading.progress() != Progress::Stranded,
            // A click on a chart or a tier does nothing.
            Command::Seek(_) | Command::Select(_) => {}
            Command::Story(_)
            | Command::ApplyInput(_)
            | Command::SendTask
            | Command::Picture(_)
            | Command::Present(_)
            | Command::SetSpeed(_)
            | Command::AutoSpeed
            | Command::Share
            | Command::LinkCopied(_)
            | Command::SwitchLanguage
            | Command::SetTheme(_)
            | Command::SetLayout(_)
            | Command::ToggleDialog(_)
            | Command::CloseDialog
            | Command::CloseTopmost
            | Command::DismissBanner
            | Command::ShowToast(_)
            | Command::HideNote
            | Command::DragFile(_)
            | Command::BrowseFiles
            | Command::OpenFiles(_)
            | Command::OpenFile(..)
            | Command::ReadFailed(..)
            | Command::Saved(_) => return false,
            _ => {
                self.leave_story();
                return false;
            }
        }
        true
    }

    fn open_recorder(&mut self) {
        let mut recording = None;
        if let Some(reading) = self.ui.story.clone() {
            with_limits(&mut |limits| {
                if let Ok((resumed, player)) = Recording::resume(&reading, limits) {
                    self.adopt_story_run(player);
                    recording = Some(resumed);
                }
            });
        } else if self.ui.recorder.as_ref().is_none_or(|it| it.recording.story.steps.is_empty()) {
            let title = self.ui.title(&self.frame);
            recording = Some(Recording::new(&self.player.session().borrow(), &title));
        }

        if let Some(recording) = recording {
            self.set_recording(recording);
        }
        self.ui_mut().shows_recorder = true;
        self.next_focus = Some("recorder-add");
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
                self.player.seek(now);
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
                if let Err(detail) = save::text(&recording.story.to_yaml(), "story.yaml") {
                    self.show_file_error("story.yaml", &detail);
                }
            }
        }
        self.set_recording(recording);
    }

    fn set_recording(&mut self, recording: Recording) {
        let link = recording.link(self.ui.lang);
        self.ui_mut().recorder = Some(Rc::new(Recorder { recording, link }));
    }
}
