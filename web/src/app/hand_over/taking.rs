//! The playground's side of the hand-over: it continues from the small program's state.

use super::{FOCUS_ATTRIBUTE, LevelState, Request, State, Subject, mount_point};
use crate::app::{App, Msg};
use crate::page_url;
use crate::state::action::ActionContext;
use crate::state::story::StoryRequest;
use crate::state::{Banner, Command, Dialog, Mode, SelectedItem};
use std::rc::Rc;
use switchyard_text::select_language;
use switchyard_view::actions::{Action, find_action};
use switchyard_view::embed::host_messages::EventFeed;
use switchyard_view::pictures::ClickAction;
use switchyard_view::player::Playback;
use switchyard_view::story::OPENING_STORY;
use switchyard_view::text::{Lang, Text};
use switchyard_view::theme::Theme;
use yew::Context;

impl App {
    /// Continues from the small program's `state`, and queues its requests.
    pub(in crate::app) fn take_over(&mut self, cx: &Context<Self>, state: State) {
        self.ui_mut().lang = Lang::from_tag(&state.lang);
        select_language(self.ui.lang);
        self.follow_host_theme(Theme::from_key(&state.theme));
        self.last_fragment = state.last_fragment;

        match state.subject {
            Subject::Run => self.adopt_run(&state.link, state.playback),
            Subject::AwaitedStory => _ = self.open_story_from_url(cx),
            Subject::Story { text, bookmark } => {
                self.begin_story(OPENING_STORY, Ok(text));
                self.adopt_run(&state.link, state.playback);
                match (&mut Rc::make_mut(&mut self.ui).story, bookmark) {
                    (Some(reading), Some(bookmark)) => reading.resume(bookmark, &self.player),
                    (open_story, _) => *open_story = None,
                }
            }
            Subject::Level(level) => self.adopt_level(level),
        }

        self.should_resume = state.should_resume;
        self.ui_mut().takeover = state.takeover;
        let picture = &mut self.ui_mut().picture;
        picture.card = state.card;
        picture.last_opened = state.last_opened;
        picture.marked = state.marked;
        picture.is_used = state.is_picture_used;
        picture.has_paused = state.has_card_paused;
        let had_focus = mount_point().is_some_and(|root| root.has_attribute(FOCUS_ATTRIBUTE));
        self.next_focus = had_focus.then_some(if state.card.is_some() { "card" } else { "stage" });
        if let Some(first_unsent) = state.first_unsent {
            self.embedding.has_posted_ready = true;
            self.embedding.events = EventFeed::resume(&self.player, first_unsent);
        }
        self.refresh_frame();

        if page_url::fragment() != self.last_fragment {
            cx.link().send_message(Msg::HashChanged);
        }
        cx.link().send_message_batch(state.requests.into_iter().filter_map(message_for).collect());
        if !state.files.is_empty() {
            self.emit.emit(Command::OpenFiles(state.files));
        }
    }

    /// Performs an `action` that the user chose in the small program, while `part` was selected.
    pub(in crate::app) fn on_handed_over_action(
        &mut self,
        cx: &Context<Self>,
        action: &Action,
        part: Option<ClickAction>,
    ) {
        let mut context = ActionContext::new(&self.frame, &self.ui);
        context.selected = part.and_then(SelectedItem::from_part).unwrap_or_default();
        self.on_action_result(cx, context.command(action));
    }

    /// Opens the level, and takes its turns again.
    fn adopt_level(&mut self, level: LevelState) {
        self.open_level(&level.key);
        let Mode::Game(state) = &mut self.ui_mut().mode else { return };
        let state = Rc::make_mut(state);
        state.hint_count = level.hint_count;
        state.challenge = level.challenge;
        state.shows_rule = level.shows_rule;
        for choice in level.choices {
            // The small program has taken the same turn.
            _ = state.game.take_turn(choice);
        }

        if level.is_won {
            // This begins the ending, which the player has seen already.
            self.sync_game_with_run();
            self.player.finish_turn();
        }
    }

    /// Replaces the run with that of `link`, which has the same scenario.
    fn adopt_run(&mut self, link: &str, playback: Playback) {
        match switchyard_view::share::open_link(link) {
            Ok(opened) => {
                self.player.replace(opened.player);
                self.player.resume(playback);
            }
            Err(detail) => {
                let lang = self.ui.lang;
                let title = lang.translate(Text::LinkFailedHere).to_owned();
                self.ui_mut().banner = Some(Banner::error(title, detail.get(lang).to_owned()));
            }
        }
    }
}

fn message_for(request: Request) -> Option<Msg> {
    let command = match request {
        Request::Action { key, part, .. } => {
            return find_action(&key).map(|action| Msg::HandedOverAction(action, part));
        }
        Request::Host(request) => return Some(Msg::FromHost(request)),
        Request::Menu => Command::ToggleDialog(Dialog::Menu),
        Request::ScenarioChooser => Command::ToggleDialog(Dialog::Scenarios),
        Request::Reset => Command::Reset,
        Request::Builtin(index) => Command::OpenBuiltin(index),
        Request::LeaveStory => Command::Story(StoryRequest::Leave),
    };
    Some(Msg::Command(Box::new(command)))
}
