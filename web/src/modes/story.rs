//! A story that is being read: opening one, and the commands that mean something else in it.

mod trial;
mod view;

pub use trial::trial_callback;

use crate::page::{Answer, Common, Effect, Mode, Opened, Opening, Response, RunChange};
use crate::state::mode::{ModeFacts, StoryFacts};
use crate::state::recorder::RecorderRequest;
use crate::state::{Command, Direction, Scene};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::exercise::Assignment;
use switchyard_api::scenario::from_text;
use switchyard_text::with_language;
use switchyard_view::actions::Verb;
use switchyard_view::player::Player;
use switchyard_view::speed::Speed;
use switchyard_view::story::{
    Bookmark, OPENING_STORY, Progress, Reading, Rehearsal, STEPS_MAX, Story, builtin_keys,
};
use switchyard_view::text::{Lang, Text};
use yew::Html;

const KEY: &str = "story";

/// The state of the open story.
struct StoryState {
    /// The story's key or link.
    address: Rc<str>,
    /// The story's file or link, once it has been loaded.
    text: String,
    /// The reader's place, once the story has been loaded.
    reading: Option<Reading>,
    /// The number of the step at which the story opens.
    first_step: usize,
    /// The outcome of playing a story that was opened from its file, as its author does.
    rehearsal: Option<Rehearsal>,
}

/// The state that another program continues from.
#[derive(Serialize, Deserialize)]
struct HandedOver {
    address: String,
    text: String,
    bookmark: Option<Bookmark>,
}

/// Opens the story that a command, a file or the address names.
pub fn open(opening: Opening, common: &mut Common) -> Opened {
    match opening {
        Opening::Command(Command::OpenStory(key)) => {
            common.flush_address();
            common.begin_history_entry();
            load(key, 1, common)
        }
        Opening::Command(Command::OpenFile(_, bytes)) => match str::from_utf8(bytes) {
            Ok(text) if Story::is_file(text) && !Assignment::is_file(text) => load(text, 1, common),
            _ => Opened::No,
        },
        Opening::Address => match common.address.in_fragment("story") {
            Some(address) => load(&address, step_in_address(common), common),
            None => Opened::No,
        },
        Opening::Figure(options) => match &options.story {
            Some(address) => load(address, step_in_address(common), common),
            None => Opened::No,
        },
        Opening::HandOver(KEY, state) => take_over(state, common).unwrap_or(Opened::No),
        _ => Opened::No,
    }
}

fn step_in_address(common: &Common) -> usize {
    let step = common.address.in_fragment("step").and_then(|step| step.parse::<u8>().ok());
    step.map_or(1, usize::from)
}

/// Loads the story at `address`, which is a built-in key, a link, or the text of a file.
fn load(address: &str, first_step: usize, common: &mut Common) -> Opened {
    let address = if address.is_empty() { OPENING_STORY } else { address };
    let mut state = StoryState {
        address: address.into(),
        text: String::new(),
        reading: None,
        first_step,
        rehearsal: None,
    };
    if builtin_keys().any(|key| key == address) {
        common.player.set_playing(false);
        common.ask(Effect::Fetch(state.url(common)));
        return Opened::mode(state);
    }

    // The text of a file would lose its line breaks in the address bar.
    let is_file = address.contains(':');
    if is_file {
        state.address = Story::link_to(address).into();
    }
    if !state.begin(Ok(address.to_owned()), common) {
        return Opened::Handled;
    }

    if is_file && let Some(reading) = &state.reading {
        common.with_story_limits(&mut |_, limits| {
            state.rehearsal = Rehearsal::new(Story::clone(&reading.story), limits);
        });
    }
    Opened::mode(state)
}

/// Continues the story of another program, whose run the page has already.
fn take_over(state: &str, common: &mut Common) -> Option<Opened> {
    let HandedOver { address, text, bookmark } = from_text(state).ok()?;
    let Some(bookmark) = bookmark else {
        return Some(load(&address, step_in_address(common), common));
    };

    let (mut reading, _) = read(&Ok(text.clone()), &address, common).ok()?;
    reading.resume(bookmark, &common.player);
    common.clear_page_for_story();
    let reading = Some(reading);
    Some(Opened::mode(StoryState {
        address: address.into(),
        text,
        reading,
        first_step: 1,
        rehearsal: None,
    }))
}

/// Reads the story in `text`, and returns it at its first step.
fn read(
    text: &Result<String, String>,
    address: &str,
    common: &mut Common,
) -> Result<(Reading, Player), String> {
    let source = Story::parse(text.as_ref()?)?;
    let mut opened = Err(String::new());
    common.with_story_limits(&mut |_, limits| {
        opened = Reading::open(source.clone(), address, limits)
    });
    opened
}

impl Mode for StoryState {
    fn describe(&self, facts: &mut ModeFacts, common: &Common) {
        let reading = self.reading.as_ref();
        facts.key = KEY;
        facts.title = reading.map(|it| it.story.title.translate(common.ui.lang.tag()).to_owned());
        facts.fragment = Some(match reading.map_or(self.first_step, Reading::position) {
            0 | 1 => format!("story={}", self.address),
            step => format!("story={}&step={step}", self.address),
        });
        facts.hidden_parts = reading.map(Reading::hidden);
        facts.story = Some(StoryFacts {
            address: Rc::clone(&self.address),
            story: reading.map(|reading| Rc::clone(&reading.story)),
            step: reading.and_then(Reading::undisturbed_position),
            pointed: reading.and_then(Reading::pointed),
            tempo: common.player.tempo(),
        });
    }

    fn view(&self, scene: &Scene) -> Html {
        view::story_page(scene, self.reading.as_ref(), self.rehearsal.as_ref())
    }

    /// Turns the commands that move through a run into moves through the story. A command that
    /// needs the whole playground ends the story.
    fn on_command(&mut self, command: &Command, common: &mut Common) -> Response {
        match command {
            Command::Step => self.move_by_step(Direction::Forward, common),
            Command::StepBack | Command::Undo => self.move_by_step(Direction::Back, common),
            Command::Seek(Time::ZERO) => {
                for _ in 0..self.reading.as_ref().map_or(0, Reading::position) {
                    self.move_by_step(Direction::Back, common);
                }
            }
            Command::SeekEnd => self.skip_to(STEPS_MAX, common),
            // Steps last from milliseconds to minutes, so no one speed suits a whole story.
            Command::SetSpeed(tempo) => common.player.set_tempo(*tempo),
            Command::Play(_) if self.is_stranded() => return Response::Pass,
            // A click on a chart or a tier does nothing.
            Command::Play(_) | Command::Seek(_) | Command::Select(_) => {}
            Command::Reset if common.ui.embed.is_some() => return Response::Pass,
            Command::Record(RecorderRequest::Open) if self.reading.is_some() => {
                return Response::Pass;
            }
            Command::ApplyInput(input) => {
                if let Some(reading) = &mut self.reading {
                    reading.prepare_for_input(input, &mut common.player);
                }
                return Response::Pass;
            }
            Command::OpenStory(_)
            | Command::SendTask
            | Command::Picture(_)
            | Command::Present(_)
            | Command::AutoSpeed
            | Command::SetLayout(_)
            | Command::ToggleDialog(_) => return Response::Pass,
            _ if command.concerns_run() => return Response::GiveWay,
            _ => return Response::Pass,
        }
        Response::Done
    }

    fn shortcut(&self, verb: Verb) -> Option<Command> {
        match verb {
            Verb::NextCue | Verb::Step | Verb::Play => Some(Command::Step),
            Verb::PreviousCue | Verb::StepBack | Verb::Undo => Some(Command::StepBack),
            _ => None,
        }
    }

    fn on_answer(&mut self, answer: &Answer, common: &mut Common) -> Response {
        match answer {
            Answer::Fetched(url, text) if self.reading.is_none() && *url == self.url(common) => {
                let has_begun = self.begin(text.clone(), common);
                // The story has had its entry since it began to load.
                common.stay_in_history_entry();
                if has_begun { Response::Done } else { Response::Close }
            }
            _ => Response::Pass,
        }
    }

    /// Lets the story notice what has happened to the run.
    fn before_frame(&mut self, common: &mut Common) {
        let is_held = common.ui.picture.needs_pause() || common.should_resume;
        if let Some(reading) = &mut self.reading {
            common.with_story_limits(&mut |common, limits| {
                reading.follow(&mut common.player, is_held, limits);
            });
        }
    }

    fn survives(&mut self, _: &RunChange, _: &mut Common) -> bool {
        false
    }

    // The previous mode returns if the story cannot be loaded.
    fn suspends_others(&self) -> bool {
        true
    }

    /// Lets the story's run go on, unless another has taken its place.
    fn leave(&mut self, common: &mut Common) {
        common.player.set_tempo(Speed::default());
        if self.reading.is_some() && common.player.run_id() == common.frame.run_id {
            common.player.set_auto_speed();
            common.player.set_playing(!common.device.prefers_reduced_motion);
            common.next_focus = Some("stage");
        }
    }

    fn hand_over(&self) -> String {
        let state = HandedOver {
            address: self.address.to_string(),
            text: self.text.clone(),
            bookmark: self.reading.as_ref().map(Reading::bookmark),
        };
        serde_json::to_string(&state).unwrap_or_default()
    }
}

impl StoryState {
    /// Returns the URL of the file of a built-in story.
    fn url(&self, common: &Common) -> String {
        format!("{}stories/{}.yaml", common.address.site_root, self.address)
    }

    fn is_stranded(&self) -> bool {
        self.reading.as_ref().is_some_and(|reading| reading.progress() == Progress::Stranded)
    }

    /// Opens the story in `text`, or shows why it cannot be opened. Returns whether it has opened.
    fn begin(&mut self, text: Result<String, String>, common: &mut Common) -> bool {
        let opened = read(&text, &self.address, common)
            .and_then(|(reading, player)| common.replace_run(player.into()).map(|()| reading));
        let detail = match opened {
            Ok(reading) => {
                common.clear_page_for_story();
                self.text = text.unwrap_or_default();
                self.reading = Some(reading);
                self.skip_to(self.first_step, common);
                if common.ui.embed.is_none() {
                    common.next_focus = Some("stage");
                }
                return true;
            }
            Err(detail) => detail,
        };

        // Programs read the errors that go to the host page, so those are in English.
        if common.ui.embed.is_some()
            && let Err(message) = with_language(Lang::En, || read(&text, &self.address, common))
        {
            common.post_event(vec![("event", "error".into()), ("message", message)]);
        }
        common.player.set_playing(false);
        common.show_error(Text::StoryFailed, detail);
        false
    }

    fn move_by_step(&mut self, direction: Direction, common: &mut Common) {
        common.close_card();
        let ui = common.ui_mut();
        ui.picture.target = None;
        if let Some(presentation) = &mut ui.presentation {
            presentation.blank = false;
        }
        let Some(reading) = &mut self.reading else { return };
        common.with_story_limits(&mut |common, limits| match direction {
            Direction::Forward => reading.next(&mut common.player, limits),
            Direction::Back => reading.back(&mut common.player),
        });
    }

    fn skip_to(&mut self, number: usize, common: &mut Common) {
        if let Some(reading) = &mut self.reading {
            common.with_story_limits(&mut |common, limits| {
                reading.skip_to(number, &mut common.player, limits);
            });
        }
    }
}
