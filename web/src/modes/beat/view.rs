//! A level of the game "Can you beat the scheduler?": its task and its stars, the board or the
//! ending, and the bar with the player's moves.

use super::board::board;
use super::state::{BeatRequest, BeatState, PROGRESS};
use crate::overlays::exercise::student;
use crate::overlays::game_frame::{self, FrameRequest, LevelEntry, Levels, button, code_details};
use crate::state::{Command, Scene};
use std::cmp::Ordering;
use switchyard_api::exercise::beat::{self, Level, STARS_TO_SOLVE, ScoreKind};
use switchyard_view::beat::{self as words, Card, Ending};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders the level of `state`.
pub fn level(scene: &Scene, state: &BeatState) -> Html {
    let is_over = state.play.decision().is_none();
    let ending = is_over.then(|| Ending::new(&state.play, state.is_revealed, scene.ui.lang));
    // An embedded level reports its own code only, so it leads to no other.
    let levels = scene.ui.embed.is_none().then(|| levels(scene, state));
    let list = levels.as_ref().and_then(|levels| levels.list(scene, onward_links(scene)));
    let stage = match &ending {
        Some(ending) => ending_stage(scene, state, ending),
        None => board_stage(scene, state),
    };

    html! {
        <div class="game beat" id="beat" data-testid="game" data-outcome={if is_over { "won" } else { "open" }}>
            { game_frame::stylesheet(include_str!("style.css")) }
            { sidebar(scene, state, levels.as_ref(), ending.as_ref()) }
            if let Some(list) = list {
                { list }
            } else {
                <section class="game-stage" id="stage" data-testid="stage" aria-label={scene.translate(Text::BeatBoard)} tabindex="-1">{ stage }</section>
            }
            { bar(scene, state, ending.as_ref()) }
        </div>
    }
}

fn levels(scene: &Scene, state: &BeatState) -> Levels {
    let lang = scene.ui.lang;
    let mut entries = Vec::new();
    for (index, level) in beat::levels().iter().enumerate() {
        let best = best_score(scene, index);
        let is_known = best.is_some_and(|score| level.stars_for(score) >= STARS_TO_SOLVE);
        entries.push(LevelEntry {
            title: level.texts.title.translate(lang.tag()),
            score: best.map(|score| {
                format!(
                    "{} {}",
                    words::format_score(level, score, lang),
                    star_symbols(level.stars_for(score))
                )
            }),
            subject: if is_known { opponent(scene, level) } else { String::new() },
            command: Command::to_mode(BeatRequest::Open(index)),
        });
    }
    Levels {
        title: scene.translate(Text::BeatTitle),
        entries,
        current: state.index,
        shows_list: state.shows_list,
    }
}

/// Returns the name and the score of the scheduler of `level`.
fn opponent(scene: &Scene, level: &Level) -> String {
    let lang = scene.ui.lang;
    let score = words::format_score(level, level.final_score(&level.scheduler.schedule), lang);
    scene.translate_with(Text::BeatAgainst, &[words::rival_name(&level.scheduler, lang), &score])
}

fn best_score(scene: &Scene, index: usize) -> Option<u32> {
    PROGRESS.best(index, &scene.ui.storage)?.try_into().ok()
}

fn star_symbols(count: usize) -> String {
    "★".repeat(count) + &"☆".repeat(3 - count)
}

/// Renders the links that lead beyond the last level.
fn onward_links(scene: &Scene) -> Html {
    html! {
        <>
            <a class="plain boxed" data-testid="beat-write" href="#write=queue">{ scene.translate(Text::BeatWritePolicy) }</a>
            <a class="plain boxed" data-testid="beat-raft" href="#game">{ scene.translate(Text::GameTitle) }</a>
        </>
    }
}

fn sidebar(
    scene: &Scene,
    state: &BeatState,
    levels: Option<&Levels>,
    ending: Option<&Ending>,
) -> Html {
    let (level, lang) = (state.play.level(), scene.ui.lang);
    let title = level.texts.title.translate(lang.tag());
    let heading = levels.map_or(title.to_owned(), |levels| levels.heading(scene));
    let goal = |(stars, (name, bound)): (usize, (String, String))| {
        let is_reached = stars <= state.play.stars();
        let status = if is_reached { Text::GoalReached } else { Text::GoalPending };
        html! {
            <li data-testid="goal" data-reached={is_reached.to_string()}>
                <span class="unseen">{ scene.translate(status) }{ ": " }</span><span>{ name }</span><small>{ bound }</small>
            </li>
        }
    };

    html! {
        <section class="game-side" data-testid="exercise" aria-labelledby="game-task">
            { levels.map(|levels| levels.row(scene)) }
            <p class="game-level" data-testid="game-level">{ heading }</p>
            <h2 id="game-task" tabindex="-1">{ level.texts.task.translate(lang.tag()) }</h2>
            { student(scene, &scene.ui.student) }
            <ol class="beat-goals">{ for (1..).zip(words::goals(level, lang)).map(goal) }</ol>
            if let Some(ending) = ending { { result(scene, state, levels, ending) } } else { { help(scene, state) } }
        </section>
    }
}

/// Renders the score to beat and the hints.
fn help(scene: &Scene, state: &BeatState) -> Html {
    let level = state.play.level();
    let score = match (state.challenge, best_score(scene, state.index)) {
        (Some(score), _) => Some((Text::BeatChallenged, score)),
        (None, best) => best.map(|score| (Text::GameBest, score)),
    };
    let format = |(text, score)| {
        scene.translate_with(text, &[&words::format_score(level, score, scene.ui.lang)])
    };
    html! {
        <div class="game-help">
            <p class="game-score" data-testid="game-score">{ score.map(format) }</p>
            { game_frame::hint(scene, &level.texts.hints, state.hint_count) }
        </div>
    }
}

/// Renders the verdict, the completion code, and the buttons that lead on.
fn result(scene: &Scene, state: &BeatState, levels: Option<&Levels>, ending: &Ending) -> Html {
    let stars = state.play.stars();
    let code = beat::code(&state.play, &scene.ui.student);
    let next = PROGRESS.next_level(state.index, &scene.ui.storage);
    html! {
        <div class="game-help game-result" data-stars={stars.to_string()}>
            <h3 id="game-result" data-testid="game-result" tabindex="-1">
                { ending.verdict.clone() }
                <span class="unseen">{ " " }{ scene.translate_with(Text::BeatStars, &[&stars.to_string()]) }{ " " }{ ending.headline.clone() }</span>
            </h3>
            <small>{ ending.remark.clone() }{ " " }{ answer_to_challenge(scene, state) }</small>
            { code.map(|code| code_details(scene, Text::Solved, &code, levels.is_none())) }
            <div class="beat-buttons">
                if stars < 3 { { button(scene, "beat-again", Text::BeatTryAgain, Some(Command::Reset)) } }
                { levels.map(|levels| levels.next_button(scene, next)) }
            </div>
        </div>
    }
}

/// Compares the finished play with the score of the friend who sent the link.
fn answer_to_challenge(scene: &Scene, state: &BeatState) -> Option<String> {
    let challenge = state.challenge?;
    let text = match state.play.score().cmp(&challenge) {
        // A play in which a task starves has no score to compare.
        _ if state.play.stars() == 0 => Text::BeatFriendAhead,
        Ordering::Less => Text::BeatFriendBeaten,
        Ordering::Equal => Text::BeatFriendMatched,
        Ordering::Greater => Text::BeatFriendAhead,
    };
    let score = words::format_score(state.play.level(), challenge, scene.ui.lang);
    Some(scene.translate_with(text, &[&score]))
}

fn board_stage(scene: &Scene, state: &BeatState) -> Html {
    let (play, lang) = (&state.play, scene.ui.lang);
    let [result, request] = words::narration(play, lang);
    html! {
        <>
            // Another level's pieces must not slide into place.
            <div key={state.index} class="beat-table">{ board(scene, &words::board(play, lang)) }</div>
            <div key="line" class="game-line">
                <div class="caption">
                    <p role="status" aria-atomic="true" data-testid="game-words">
                        <strong>{ result }</strong>{ " " }{ request }<span class="unseen">{ " " }{ words::describe_options(play, lang) }</span>
                    </p>
                </div>
            </div>
        </>
    }
}

fn ending_stage(scene: &Scene, state: &BeatState, ending: &Ending) -> Html {
    let level = state.play.level();
    let is_last = state.index + 1 == beat::levels().len() && scene.ui.embed.is_none();
    html! {
        <div class="beat-ending" data-testid="beat-ending">
            <h3 data-testid="beat-headline">{ ending.headline.clone() }</h3>
            <p>{ ending.explanation.clone() }</p>
            { for ending.cards.iter().map(|it| card(scene, state, it)) }
            <div class="beat-axis"><small>{ dot_legend(scene, level) }</small>{ board(scene, &ending.axis) }</div>
            if !ending.flaw.is_empty() {
                <p class="beat-flaw"><strong>{ scene.translate(Text::BeatFlaw) }</strong>{ " " }{ ending.flaw.clone() }</p>
            }
            if is_last { <div class="beat-onward">{ onward_links(scene) }</div> }
        </div>
    }
}

fn dot_legend(scene: &Scene, level: &Level) -> Option<&'static str> {
    (level.score_kind == ScoreKind::Wait).then(|| scene.translate(Text::BeatDotLegend))
}

fn card(scene: &Scene, state: &BeatState, card: &Card) -> Html {
    let stars = (card.key == "you").then(|| star_symbols(state.play.stars()));
    html! {
        <div class="beat-card" data-testid={format!("card-{}", card.key)}>
            <p><span>{ card.title.clone() }{ " " }<i aria-hidden="true">{ stars }</i></span><b>{ card.score.clone() }</b><span class="unseen">{ card.description.clone() }</span></p>
            if let Some(schedule) = &card.board {
                { board(scene, schedule) }
            } else {
                { button(scene, "beat-reveal", Text::BeatReveal, Some(Command::to_mode(BeatRequest::Reveal))) }
            }
        </div>
    }
}

/// Renders the bar with undo, the moves, and the score so far or the challenge.
fn bar(scene: &Scene, state: &BeatState, ending: Option<&Ending>) -> Html {
    let play = &state.play;
    let mut moves = Vec::new();
    for (index, label) in words::move_labels(play) {
        moves.push((label, ending.is_some_and(|ending| ending.better_moves.contains(&index))));
    }
    let score = words::format_score(play.level(), play.score(), scene.ui.lang);
    let challenge = (play.stars() > 0).then(|| Command::to_mode(FrameRequest::Challenge));

    html! {
        <div class="game-bar">
            { game_frame::history(scene, state.has_begun(), moves, ending.is_none()) }
            <p class="beat-score" data-testid="beat-score">
                if ending.is_none() && play.level().score_kind != ScoreKind::End { { scene.translate(Text::BeatSoFar) }{ " " }<b>{ score }</b> }
            </p>
            if ending.is_some() { { button(scene, "game-challenge", Text::GameChallenge, challenge) } }
        </div>
    }
}
