//! The commands of a level. The game decides what the run is, and hands the page a player for each
//! turn.

use super::App;
use crate::state::exercise::ActiveExercise;
use crate::state::game::{GameRequest, GameState, Progress, Win, level_key};
use crate::state::picture::PictureRequest;
use crate::state::{Command, Mode, SelectedItem, Ui};
use crate::{browser, page_url};
use std::rc::Rc;
use switchyard_api::exercise::RuleViolation;
use switchyard_api::program;
use switchyard_api::scenario::Input;
use switchyard_text::selected_language;
use switchyard_view::game::{Outcome, Refusal};
use switchyard_view::pictures::ClickAction;
use switchyard_view::player::Player;
use switchyard_view::text::Text;
use wasm_bindgen_futures::spawn_local;
use yew::Context;

/// Makes `player` show the open level, unless it does. A level that has just been opened has the
/// player of its link, and the page that embeds a level can seek.
pub(super) fn restore_player(ui: &mut Ui, player: &mut Player) {
    let Mode::Game(state) = &mut ui.mode else { return };
    if is_shown_by(state, player) {
        return;
    }

    let state = Rc::make_mut(state);
    player.replace(state.game.waiting_player());
    state.run_id = Some(player.run_id());
    state.win = None;
    ui.race = None;
}

fn is_shown_by(state: &GameState, player: &Player) -> bool {
    let session = player.session().borrow();
    state.run_id == Some(player.run_id())
        && session.inputs() == state.game.moves()
        && (state.win.is_some() || session.now() <= state.game.now())
}

impl App {
    /// Executes `command` if it means something else in a level. Returns whether it did.
    pub(super) fn on_level_command(&mut self, cx: &Context<Self>, command: &Command) -> bool {
        if self.ui.mode.game().is_none() {
            return false;
        }

        match command {
            Command::ApplyInput(input) => self.take_turn(cx, Some(input.clone())),
            Command::SendTask => {
                let task = self.player.session().borrow().task_input();
                if task.is_some() {
                    self.take_turn(cx, task);
                }
            }
            Command::Play(true) | Command::Replay => self.go_on(cx),
            Command::Play(false) => self.player.finish_turn(),
            Command::Undo => self.undo_turns(false),
            Command::Reset => self.undo_turns(true),
            // The card of a node offers moves, so it must show the state in which they are made.
            Command::Picture(PictureRequest::Open(part)) => {
                if !matches!(part, ClickAction::Message(_)) {
                    self.player.finish_turn();
                }
                return false;
            }
            _ if command.is_unavailable_in_level() => {
                self.show_toast(cx, self.ui.lang.translate(Text::GameUnavailable).to_owned());
            }
            _ => return false,
        }
        true
    }

    pub(super) fn on_game_request(&mut self, cx: &Context<Self>, request: GameRequest) {
        match request {
            GameRequest::Open(index) => {
                self.open_level(level_key(index));
                self.next_focus = Some("game-task");
                if let Some(state) = self.game_mut() {
                    state.challenge = None;
                }
                if let (Some(state), None) = (self.ui.mode.game(), self.ui.embed) {
                    page_url::push_fragment(&state.fragment());
                    self.last_fragment = page_url::fragment();
                }
            }
            GameRequest::GoOn => self.go_on(cx),
            GameRequest::Hint => {
                if let Some(state) = self.game_mut() {
                    state.hint_count += 1;
                }
            }
            GameRequest::ToggleRule => {
                if let Some(state) = self.game_mut() {
                    state.shows_rule = !state.shows_rule;
                }
            }
            GameRequest::Challenge => self.copy_challenge(),
        }
    }

    pub(super) fn open_level(&mut self, key: &str) {
        if let Ok(exercise) = ActiveExercise::parse(key) {
            self.hand_over.forget_user_requests();
            self.set_unsaved_run_aside();
            self.begin_exercise(exercise);
        }
    }

    /// Follows playback: notes when time waits, and begins the ending once the level is won.
    pub(super) fn sync_game_with_run(&mut self) {
        let Some(state) = self.ui.mode.game() else { return };
        if !is_shown_by(state, &self.player) {
            restore_player(Rc::make_mut(&mut self.ui), &mut self.player);
        }

        let is_waiting = self.player.is_turn_over();
        let Some(state) = self.ui.mode.game().cloned() else { return };
        if is_waiting && state.win.is_none() && state.game.outcome() == Outcome::Won {
            self.begin_ending(&state);
        } else if is_waiting != state.is_waiting
            && let Some(state) = self.game_mut()
        {
            state.is_waiting = is_waiting;
        }
    }

    fn game_mut(&mut self) -> Option<&mut GameState> {
        match &mut self.ui_mut().mode {
            Mode::Game(state) => Some(Rc::make_mut(state)),
            _ => None,
        }
    }

    fn show_player(&mut self, player: Player) {
        self.player.replace(player);
        let run_id = self.player.run_id();
        let is_waiting = self.player.is_turn_over();
        if let Some(state) = self.game_mut() {
            state.run_id = Some(run_id);
            state.is_waiting = is_waiting;
        }

        self.close_card();
        let ui = self.ui_mut();
        ui.selected = SelectedItem::System;
        ui.picture.has_paused = false;
    }

    /// Shows what a move leads to. With reduced motion, only its result is shown.
    fn show_move(&mut self, mut player: Player) {
        if browser::prefers_reduced_motion() {
            player.finish_turn();
        }
        self.show_player(player);
    }

    fn go_on(&mut self, cx: &Context<Self>) {
        let Some(state) = self.ui.mode.game().cloned() else { return };
        match &state.win {
            _ if !state.is_waiting => self.player.finish_turn(),
            Some(win) => self.show_player(state.game.ending_player(win.ending.as_ref())),
            None => self.take_turn(cx, None),
        }
    }

    fn take_turn(&mut self, cx: &Context<Self>, input: Option<Input>) {
        if let Err(reason) = self.try_turn(input) {
            self.show_toast(cx, reason);
        }
    }

    /// Takes a turn, or returns the reason why that is not possible. If the last turn is still
    /// playing, its rest is skipped.
    pub(super) fn try_turn(&mut self, input: Option<Input>) -> Result<(), String> {
        self.player.finish_turn();
        let lang = selected_language();
        let Some(state) = self.game_mut() else { return Ok(()) };
        let reason = match state.game.take_turn(input) {
            Ok(player) => {
                self.show_move(player);
                return Ok(());
            }
            Err(Refusal::Over) => lang.translate(Text::GameOver).to_owned(),
            Err(Refusal::Rejected(reason)) => reason,
            Err(Refusal::Violation(RuleViolation::TooMany(max))) => {
                lang.translate_with(Text::GameNoMovesLeft, &[&max.to_string()])
            }
            Err(Refusal::Violation(_)) => lang.translate(Text::GameUnavailable).to_owned(),
        };
        Err(reason)
    }

    fn undo_turns(&mut self, undoes_all: bool) {
        let Some(state) = self.game_mut() else { return };
        if undoes_all {
            state.game.start_over();
        } else {
            state.game.undo();
        }
        state.win = None;
        let player = state.game.waiting_player();
        self.show_player(player);
    }

    fn begin_ending(&mut self, won: &GameState) {
        let game = &won.game;
        let moves = game.moves();
        let Ok(code) = game.assignment().completion_code(&moves) else { return };
        self.publish_completion_code(&code);

        let ending = game.ending();
        if ending.is_none() && browser::prefers_reduced_motion() {
            // The end of the repairs would hide the win, so they wait for "Replay".
            self.show_player(game.waiting_player());
        } else {
            self.show_move(game.ending_player(ending.as_ref()));
        }
        self.ui_mut().forget_selection();
        self.next_focus = Some("game-result");
        if let Some(state) = self.game_mut() {
            state.win = Some(Win { code, ending });
            if let Some(index) = state.index() {
                state.progress = Progress::record(index, moves.len());
            }
        }
    }

    fn copy_challenge(&mut self) {
        let Some(state) = self.ui.mode.game() else { return };
        let level_url = match state.index() {
            Some(index) => page_url::playground_url(&format!("game={}", index + 1)),
            None => {
                program::never_in_small("levels of teachers");
                page_url::exercise_url(&state.game.assignment().link())
            }
        };
        let url = format!("{level_url}&beat={}", state.game.moves().len());

        let emit = self.emit.clone();
        let is_copied = browser::copy_to_clipboard(&url);
        spawn_local(async move { emit.emit(Command::LinkCopied(is_copied.await)) });
    }
}
