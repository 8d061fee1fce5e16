//! A level of the game "Can you break Raft?": its task and goals, the cluster or the ending, and
//! the bar with the player's moves.

mod ending;
mod sidebar;

use crate::browser;
use crate::modes::game::state::{GameRequest, GameState};
use crate::overlays::game_frame::{self, FrameRequest, button};
use crate::stage::caption::Caption;
use crate::stage::picture::picture;
use crate::state::action::picture_offers;
use crate::state::{Command, Scene};
use switchyard_view::game::Outcome;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::text::Text;
use switchyard_view::wording::game::move_label;
use switchyard_view::wording::past::dated;
use yew::{Html, html};

/// Renders the level of `state`.
pub fn game(scene: &Scene, state: &GameState) -> Html {
    let outcome = match state.shown_outcome() {
        Outcome::Open => "open",
        Outcome::Won => "won",
        Outcome::Lost | Outcome::OutOfTime => "lost",
    };
    let levels = sidebar::levels(scene, state);
    let own_raft = Some(Command::OwnRaft(RaftAddress::Draft(None)));
    let onward = button(scene, "game-own-raft", Text::OwnRaftTitle, own_raft);
    let list = levels.as_ref().and_then(|levels| levels.list(scene, onward));
    let runs = ending::compared_runs(scene, state);
    let stage = runs.unwrap_or_else(|| picture(scene));
    html! {
        <div class="game" id="level" data-testid="game" data-outcome={outcome} data-waiting={state.is_waiting.to_string()} data-waiting-helps={state.game.does_waiting_help().then_some("")}>
            { game_frame::stylesheet(include_str!("style.css")) }
            { sidebar::sidebar(scene, state, levels.as_ref()) }
            if let Some(list) = list {
                { list }
            } else {
                <section class="game-stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::Stage)} tabindex="-1">
                    { stage }
                    <div class="game-line">{ narration(scene, state) }{ send_button(scene, state) }</div>
                </section>
            }
            { bar(scene, state) }
        </div>
    }
}

/// Renders the line under the picture: how to play, what happens, or how the level has ended.
fn narration(scene: &Scene, state: &GameState) -> Html {
    let sentence = |text| scene.translate(text).to_owned();
    let [first, second, lesson] = match state.shown_outcome() {
        Outcome::Won => ending::explanation(scene, state),
        Outcome::Lost => {
            [broken_goal(scene, state), sentence(Text::GameUndoOrRestart), String::new()]
        }
        Outcome::OutOfTime => [sentence(Text::GameOutOfTime), String::new(), String::new()],
        Outcome::Open if state.game.has_begun() => Default::default(),
        Outcome::Open => {
            // Without crashes, a leader's card has no move.
            let may_crash = picture_offers(&scene.frame, &scene.ui, "crash");
            let click = match (may_crash, browser::is_touch_device()) {
                (true, true) => Text::GameTapNode,
                (true, false) => Text::GameClickNode,
                (false, true) => Text::GameTapFollower,
                (false, false) => Text::GameClickFollower,
            };
            let may_draw = picture_offers(&scene.frame, &scene.ui, "partition");
            let draw = if may_draw { sentence(Text::GameDrawLine) } else { String::new() };
            let notes = special_rule(scene).into_iter().chain([Text::GameDashedEntries]);
            [sentence(click), draw, scene.ui.lang.join_sentences(notes.map(sentence))]
        }
    };
    if first.is_empty() && second.is_empty() {
        return html! { <Caption ..scene.clone() /> };
    }
    html! {
        <div class="caption">
            <p data-testid="game-words"><strong>{ first }</strong>{ " " }{ second }<small>{ lesson }</small></p>
        </div>
    }
}

/// Says which goal the run has broken, and when.
fn broken_goal(scene: &Scene, state: &GameState) -> String {
    let file = state.game.assignment().file();
    let Some((index, at)) = state.game.grade().violation else { return String::new() };
    let goal = file.never[index].description(scene.ui.lang.tag());
    dated(scene.ui.lang, at, &scene.translate_with(Text::GameLost, &[goal]))
}

/// Returns what a player who knows the sandbox would not expect of this level.
fn special_rule(scene: &Scene) -> Option<Text> {
    let view = &scene.frame.view;
    let offers = |kind| picture_offers(&scene.frame, &scene.ui, kind);
    if offers("timeout") && view.control.iter().all(|node| node.election.is_none()) {
        Some(Text::GameFrozenTimers)
    } else if offers("isolate") && !view.workers.is_empty() {
        Some(Text::GameClickWorker)
    } else {
        None
    }
}

fn send_button(scene: &Scene, state: &GameState) -> Option<Html> {
    let is_offered = state.win.is_none() && picture_offers(&scene.frame, &scene.ui, "submit");
    is_offered.then(|| button(scene, "send-task", Text::SendTask, Some(Command::SendTask)))
}

/// Renders the bar with undo, the moves and their par, and the button that lets time go on.
fn bar(scene: &Scene, state: &GameState) -> Html {
    let game = &state.game;
    let lang = scene.ui.lang;
    let moves = game.moves();
    let is_open = state.shown_outcome() == Outcome::Open;
    let ending = state.win.as_ref().and_then(|win| win.ending.as_ref());
    let marked = ending.and_then(|it| it.difference.as_ref()).map(|it| it.move_index);

    let mut labels = Vec::new();
    for (index, step) in moves.iter().enumerate() {
        labels.push((move_label(lang, &step.input), marked == Some(index)));
    }

    let (go_on, status) = match state.shown_outcome() {
        Outcome::Won if !state.is_waiting => (Text::GameSkip, None),
        Outcome::Won if ending.is_some() => (Text::GameReplayBoth, None),
        Outcome::Won if !game.level().repairs.is_empty() => (Text::GameRecover, None),
        Outcome::Won => (Text::GameReplay, None),
        Outcome::Open if !state.is_waiting => (Text::GameSkip, Some(Text::GamePlays)),
        Outcome::Open if game.has_begun() && !scene.frame.view.messages.is_empty() => {
            (Text::GameGoOn, Some(Text::GameFrozen))
        }
        Outcome::Open => (Text::GameGoOn, Some(Text::GameWaits)),
        Outcome::Lost | Outcome::OutOfTime => (Text::GameGoOn, None),
    };
    let can_go_on = is_open || state.win.is_some();
    // A click on "Skip" that arrives after the end of the turn must not begin another one.
    let command =
        if state.is_waiting { Command::to_mode(GameRequest::GoOn) } else { Command::Play(false) };
    let challenge = Some(Command::to_mode(FrameRequest::Challenge));

    html! {
        <div class="game-bar">
            { game_frame::history(scene, game.has_begun(), labels, is_open) }
            <p class="game-par">
                <b>{ format_moves(scene, moves.len()) }</b>
                <span>{ scene.translate_with(Text::GamePar, &[&game.level().par.to_string()]) }</span>
            </p>
            <p class="game-time">{ status.map(|text| scene.translate(text)) }</p>
            { button(scene, "game-go", go_on, can_go_on.then_some(command)) }
            { state.win.as_ref().map(|_| button(scene, "game-challenge", Text::GameChallenge, challenge)) }
        </div>
    }
}

fn format_moves(scene: &Scene, count: usize) -> String {
    scene.ui.lang.translate_count(count as u64, Text::GameOneMove, Text::GameMoveCount)
}
