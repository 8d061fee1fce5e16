//! The sidebar of a level: the row of levels, the task, the rule, the goals, and the hints or the
//! result.

use super::{button, format_moves};
use crate::modes::game::state::{GameRequest, GameState, Win};
use crate::overlays::exercise::{solved_notice, student};
use crate::state::action::picture_offers;
use crate::state::{Command, Scene};
use std::sync::LazyLock;
use switchyard_api::exercise::{ExerciseFile, LEVELS, LocalisedText};
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::text::Text;
use switchyard_view::wording::vocabulary::injected_bug_description;
use yew::{Html, html};

static TITLES: LazyLock<Vec<LocalisedText>> = LazyLock::new(|| {
    LEVELS.iter().map(|(_, text)| ExerciseFile::parse(text).unwrap_or_default().title).collect()
});

pub(super) fn sidebar(scene: &Scene, state: &GameState) -> Html {
    let file = state.game.assignment().file();
    let tag = scene.ui.lang.tag();
    let title = file.title.translate(tag);
    let heading = state.index().map_or_else(
        || title.to_owned(),
        |index| {
            let numbers = [index + 1, LEVELS.len()].map(|number| number.to_string());
            scene.translate_with(Text::GameLevel, &[&numbers[0], &numbers[1], title])
        },
    );
    // A teacher who injects a bug need not put it into words.
    let rule = match file.rule.translate(tag) {
        "" => injected_bug_description(&scene.frame.view, scene.ui.lang)
            .map(|question| (Text::RuleBroken, question)),
        rule => Some((Text::GameRuleOff, rule)),
    };
    let help = match &state.win {
        Some(win) => result(scene, state, win),
        None => hints(scene, state),
    };

    html! {
        <section class="game-side" data-testid="exercise" aria-labelledby="game-task">
            { levels(scene, state) }
            <p class="game-level" data-testid="game-level">{ heading }</p>
            <h2 id="game-task" tabindex="-1">{ file.task.translate(tag) }</h2>
            if let Some((label, rule)) = rule {
                <p class="game-rule"><b class="game-switch">{ scene.translate(label) }</b>{ " " }{ rule }</p>
            }
            { scene.ui.exercise.as_ref().map(|exercise| student(scene, exercise)) }
            <ol class="game-goals" aria-live="polite">{ goals(scene, state) }</ol>
            { help }
        </section>
    }
}

/// Returns whether the player can go to other levels. An embedded level reports its own code only.
fn has_other_levels(scene: &Scene, state: &GameState) -> bool {
    scene.ui.embed.is_none() && state.index().is_some()
}

fn levels(scene: &Scene, state: &GameState) -> Option<Html> {
    let level = |(index, title): (usize, &LocalisedText)| {
        let is_solved = state.progress.best(index).is_some();
        let text = if is_solved { Text::GameLevelSolved } else { Text::GameLevelNumber };
        let label = scene.translate_with(
            text,
            &[&(index + 1).to_string(), title.translate(scene.ui.lang.tag())],
        );
        html! {
            <button data-testid={format!("level-{}", index + 1)} data-solved={is_solved.to_string()} title={label.clone()} aria-label={label}
                aria-current={(state.index() == Some(index)).then_some("step")} onclick={scene.command_callback(Command::OpenLevel(Some(index)))} />
        }
    };
    has_other_levels(scene, state).then(|| {
        html! { <nav class="game-levels" aria-label={scene.translate(Text::GameLevels)}>{ for TITLES.iter().enumerate().map(level) }</nav> }
    })
}

/// Renders the goals, each ticked once playback has reached it.
fn goals(scene: &Scene, state: &GameState) -> Html {
    let grade = state.game.grade();
    let file = state.game.assignment().file();
    let now = if state.win.is_some() { state.game.now() } else { scene.frame.view.now };
    let reached_count = grade.reached.iter().filter(|at| **at <= now).count();
    let broken =
        grade.broken.filter(|(_, at)| *at <= now).map(|(index, _)| file.reach.len() + index);

    let items = file.goals().enumerate().map(|(index, goal)| {
        let (mark, status) = if index < reached_count || state.win.is_some() {
            ("reached", Text::GoalReached)
        } else if broken == Some(index) {
            ("missed", Text::GoalMissed)
        } else if index >= file.reach.len() {
            ("kept", Text::GameKept)
        } else if index == reached_count && broken.is_none() {
            ("next", Text::GoalPending)
        } else {
            ("open", Text::GoalPending)
        };
        html! {
            <li data-testid="goal" data-mark={mark} aria-atomic="true">
                <span class="unseen">{ scene.translate(status) }{ ": " }</span><span>{ goal.description(scene.ui.lang.tag()) }</span>
            </li>
        }
    });
    items.collect()
}

/// Renders the score to beat, the latest hint, and the button for the next one.
fn hints(scene: &Scene, state: &GameState) -> Html {
    let hints = &state.game.assignment().file().hints;
    let best = state.index().and_then(|index| state.progress.best(index));
    let score = match (state.challenge, best) {
        (Some(count), _) => Some((Text::GameChallenged, count)),
        (None, best) => best.map(|count| (Text::GameBest, count)),
    };
    let score =
        score.map(|(text, count)| scene.translate_with(text, &[&format_moves(scene, count)]));

    // After the last hint, the button goes round to the first one.
    let shown = state.hint_count.checked_sub(1).and_then(|count| count.checked_rem(hints.len()));
    let number = shown.map(|index| {
        scene.translate_with(Text::BriefHint, &[&(index + 1).to_string(), &hints.len().to_string()])
    });
    let label = if shown.is_some() { Text::ExerciseNextHint } else { Text::ExerciseHint };
    let has_other_hint = hints.len() > usize::from(shown.is_some());
    let earlier_code = match &scene.ui.exercise {
        Some(exercise) if !state.game.has_begun() => {
            exercise.stored_completion_code(&scene.ui.storage)
        }
        _ => None,
    };
    let may_mark = picture_offers(&scene.frame, &scene.ui, "partition");

    html! {
        <div class="game-help">
            <p class="game-score" data-testid="game-score">{ score }</p>
            { earlier_code.map(|code| code_details(scene, Text::SolvedEarlier, &code, false)) }
            <p class="game-keys">{ may_mark.then(|| scene.translate(Text::GameKeys)) }</p>
            <p role="status" data-testid="game-hint-text"><small>{ number }</small>{ shown.map(|index| hints[index].translate(scene.ui.lang.tag())) }</p>
            { has_other_hint.then(|| button(scene, "game-hint", label, Some(Command::to_mode(GameRequest::Hint)))) }
        </div>
    }
}

/// Renders the score, the completion code and the button that leads to the next level.
fn result(scene: &Scene, state: &GameState, win: &Win) -> Html {
    let lang = scene.ui.lang;
    let move_count = state.game.moves().len();
    let par = state.game.level().par;
    let comparison = match move_count.cmp(&par) {
        std::cmp::Ordering::Less => Text::GameUnderPar,
        std::cmp::Ordering::Equal => Text::GameAtPar,
        std::cmp::Ordering::Greater => Text::GameOverPar,
    };
    let mut sentences = vec![scene.translate_with(comparison, &[&par.to_string()])];
    let hint_count = state.hint_count.min(state.game.assignment().file().hints.len());
    if hint_count > 0 {
        sentences.push(lang.translate_count(hint_count as u64, Text::GameOneHint, Text::GameHints));
    }

    let mut next = None;
    if let Some(index) = state.index()
        && has_other_levels(scene, state)
    {
        next = if index + 1 < LEVELS.len() {
            Some(index + 1)
        } else {
            state.progress.first_unsolved()
        };
    }
    let is_finished = has_other_levels(scene, state) && state.progress.first_unsolved().is_none();

    html! {
        <div class="game-help game-result">
            <h3 id="game-result" data-testid="game-result" tabindex="-1">{ scene.translate_with(Text::GameSolved, &[&format_moves(scene, move_count)]) }</h3>
            <small>{ lang.join_sentences(sentences) }</small>
            if is_finished {
                <p><b>{ scene.translate(Text::GameAllSolved) }</b></p>
            }
            { code_details(scene, Text::Solved, &win.code, !has_other_levels(scene, state)) }
            if let Some(index) = next {
                <button class="plain main" data-testid="game-next" onclick={scene.command_callback(Command::OpenLevel(next))}>
                    { scene.translate_with(Text::GameNext, &[TITLES[index].translate(lang.tag())]) }
                </button>
            } else if is_finished {
                <button class="plain main" data-testid="game-own-raft" onclick={scene.command_callback(Command::OwnRaft(RaftAddress::Draft(None)))}>
                    { scene.translate(Text::OwnRaftTitle) }
                </button>
            }
        </div>
    }
}

fn code_details(scene: &Scene, heading: Text, code: &str, is_open: bool) -> Html {
    html! {
        <details open={is_open}>
            <summary data-testid="game-code">{ scene.translate(Text::GameCode) }</summary>{ solved_notice(scene, heading, code) }
        </details>
    }
}
