//! The sidebar of a level: the row of levels, the task, the rule, the goals, and the hints or the
//! result.

use super::format_moves;
use crate::browser;
use crate::modes::game::state::{GameState, PROGRESS, Win};
use crate::overlays::exercise::student;
use crate::overlays::game_frame::{self, LevelEntry, Levels, code_details};
use crate::state::action::picture_offers;
use crate::state::{Command, Scene};
use std::sync::LazyLock;
use switchyard_api::exercise::{ExerciseFile, LEVELS};
use switchyard_view::text::Text;
use switchyard_view::wording::vocabulary::injected_bug_description;
use yew::{Html, html};

/// The width of the window from which the style sheet puts the task beside the picture.
const SIDEBAR_WIDTH_MIN: f64 = 900.0;
/// The words of the first level, each with its meaning.
const TERMS: [(Text, Text); 5] = [
    (Text::GameTermNode, Text::GameTermNodeMeaning),
    (Text::GameTermLeader, Text::GameTermLeaderMeaning),
    (Text::GameTermEntry, Text::GameTermEntryMeaning),
    (Text::GameTermCommit, Text::GameTermCommitMeaning),
    (Text::GameTermPar, Text::GameTermParMeaning),
];

static FILES: LazyLock<Vec<ExerciseFile>> = LazyLock::new(|| {
    LEVELS.iter().map(|(_, text)| ExerciseFile::parse(text).unwrap_or_default()).collect()
});

pub(super) fn sidebar(scene: &Scene, state: &GameState, levels: Option<&Levels>) -> Html {
    let file = state.game.assignment().file();
    let tag = scene.ui.lang.tag();
    let title = file.title.translate(tag);
    let heading = levels.map_or(title.to_owned(), |levels| levels.heading(scene));
    // A teacher who injects a bug need not put it into words.
    let rule = match file.rule.translate(tag) {
        "" => injected_bug_description(&scene.frame.view, scene.ui.lang)
            .map(|question| (Text::RuleBroken, question)),
        rule => Some((Text::GameRuleOff, rule)),
    };
    let help = match &state.win {
        Some(win) => result(scene, state, levels, win),
        None => hints(scene, state),
    };

    html! {
        <section class="game-side" data-testid="exercise" aria-labelledby="game-task">
            { levels.map(|levels| levels.row(scene)) }
            <p class="game-level" data-testid="game-level">{ heading }</p>
            <h2 id="game-task" tabindex="-1">{ file.task.translate(tag) }</h2>
            if let Some((label, rule)) = rule {
                <p class="game-rule"><b>{ scene.translate(label) }</b>{ " " }{ rule }</p>
            }
            { scene.ui.exercise.as_ref().map(|exercise| student(scene, exercise.assignment.student().unwrap_or_default())) }
            <ol class="game-goals" aria-live="polite">{ goals(scene, state) }</ol>
            if state.index() == Some(0) && state.win.is_none() { { terms(scene) } }
            { help }
        </section>
    }
}

/// Returns the levels, if the player can go to others. An embedded level reports its own code only.
pub(super) fn levels(scene: &Scene, state: &GameState) -> Option<Levels> {
    let current = if scene.ui.embed.is_none() { state.index()? } else { return None };
    let tag = scene.ui.lang.tag();
    let mut entries = Vec::new();
    for (index, file) in FILES.iter().enumerate() {
        let par = scene.translate_with(Text::GamePar, &[&file.par.to_string()]);
        let best = PROGRESS.best(index, &scene.ui.storage);
        entries.push(LevelEntry {
            title: file.title.translate(tag),
            score: best.map(|count| format!("{} · {par}", format_moves(scene, count))),
            subject: file.rule.translate(tag).to_owned(),
            command: Command::OpenLevel(Some(index)),
        });
    }
    Some(Levels {
        title: scene.translate(Text::GameTitle),
        entries,
        current,
        shows_list: state.shows_list,
    })
}

/// Renders the goals, each ticked once playback has reached it.
fn goals(scene: &Scene, state: &GameState) -> Html {
    let grade = state.game.grade();
    let file = state.game.assignment().file();
    let now = if state.win.is_some() { state.game.now() } else { scene.frame.view.now };
    let reached_count = grade.reached.iter().filter(|at| **at <= now).count();
    let broken =
        grade.violation.filter(|(_, at)| *at <= now).map(|(index, _)| file.reach.len() + index);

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

/// Renders the explanations of the words that the first level uses. They are folded where they
/// would push the picture down.
fn terms(scene: &Scene) -> Html {
    let item = |(term, meaning): (Text, Text)| {
        html! { <div><dt>{ scene.translate(term) }</dt>{ " " }<dd>{ scene.translate(meaning) }</dd></div> }
    };
    html! {
        <details class="game-terms" data-testid="game-terms" open={browser::window_width() >= SIDEBAR_WIDTH_MIN}>
            <summary>{ scene.translate(Text::GameTerms) }</summary>
            <dl>{ for TERMS.map(item) }</dl>
        </details>
    }
}

/// Renders the score to beat, the latest hint, and the button for the next one.
fn hints(scene: &Scene, state: &GameState) -> Html {
    let hints = &state.game.assignment().file().hints;
    let best = state.index().and_then(|index| PROGRESS.best(index, &scene.ui.storage));
    let score = match (state.challenge, best) {
        (Some(count), _) => Some((Text::GameChallenged, count)),
        (None, best) => best.map(|count| (Text::GameBest, count)),
    };
    let score =
        score.map(|(text, count)| scene.translate_with(text, &[&format_moves(scene, count)]));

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
            { game_frame::hint(scene, hints, state.hint_count) }
        </div>
    }
}

/// Renders the score, the completion code and the button that leads to the next level.
fn result(scene: &Scene, state: &GameState, levels: Option<&Levels>, win: &Win) -> Html {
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

    let next = |levels: &Levels| PROGRESS.next_level(levels.current, &scene.ui.storage);

    html! {
        <div class="game-help game-result">
            <h3 id="game-result" data-testid="game-result" tabindex="-1">{ scene.translate_with(Text::GameSolved, &[&format_moves(scene, move_count)]) }</h3>
            <small>{ lang.join_sentences(sentences) }</small>
            { code_details(scene, Text::Solved, &win.code, levels.is_none()) }
            { levels.map(|levels| levels.next_button(scene, next(levels))) }
        </div>
    }
}
