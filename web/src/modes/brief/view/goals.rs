//! The goals of a brief, each with its result for every seed, and the cause of the opened failure.

use super::{on_click, with_numbers};
use crate::browser;
use crate::modes::brief::state::{BriefRequest, BriefState, ShownFailure};
use crate::state::Scene;
use crate::widgets::icons::icon;
use switchyard_api::exercise::SeedResult;
use switchyard_view::builder::brief::{diagnosed_goal, format_result, goal_label};
use switchyard_view::numbers::format_seconds;
use switchyard_view::text::Text;
use yew::{Callback, Html, MouseEvent, html};

/// Renders the goals. The results of an earlier design are grey, and lead nowhere.
pub fn goals(scene: &Scene, state: &BriefState) -> Html {
    let seeds = match state.rules().seeds()[..] {
        [first, .., last] => with_numbers(scene, Text::BriefSeeds, first, last),
        _ => String::new(),
    };
    html! {
        <div class="brief-goals" id="brief-goals" tabindex="-1" data-testid="goals" data-stale={state.current_report().is_none().to_string()}>
            <header><h3>{ scene.translate(Text::MakeGoals) }</h3><small>{ seeds }</small></header>
            <ol>{ for (0..state.rules().goals().len()).map(|goal| goal_item(scene, state, goal)) }</ol>
        </div>
    }
}

fn goal_item(scene: &Scene, state: &BriefState, goal: usize) -> Html {
    let rules = state.rules();
    let seeds = rules.seeds();
    let results = state.report.as_ref().map_or(&[][..], |report| &report.results);
    let passes = results.iter().filter(|result| rules.verdict(goal, result).passed).count();
    let is_met = (passes < results.len() || passes == seeds.len()).then_some(passes == seeds.len());
    let (mark, status) = mark(is_met);
    let count = is_met.map(|_| with_numbers(scene, Text::BriefCount, passes, seeds.len()));
    let onclick = state.worst_failed_seed(goal).map(|seed| open_failure(scene, goal, seed));
    let cells = (0..seeds.len()).map(|index| match results.get(index) {
        Some(result) => result_button(scene, state, goal, result),
        None => html! { <span /> },
    });
    let failure = state.failure.as_ref().filter(|failure| failure.goal == goal);
    html! {
        <li>
            <button class="brief-goal" data-testid={format!("goal-{goal}")} data-mark={mark} disabled={onclick.is_none()} {onclick}>
                <i role="img" aria-label={scene.translate(status)}>{ icon(mark) }</i>
                <span>{ goal_label(&rules.goals()[goal], scene.ui.lang) }</span><b>{ count }</b>
            </button>
            <div class="brief-results">{ for cells }</div>
            { failure.map(|failure| cause(scene, state, failure)) }
        </li>
    }
}

/// Returns the name of a result's icon and style, and its word for screen readers.
fn mark(is_met: Option<bool>) -> (&'static str, Text) {
    match is_met {
        Some(true) => ("met", Text::GoalReached),
        Some(false) => ("missed", Text::GoalMissed),
        None => ("pending", Text::GoalPending),
    }
}

fn result_button(scene: &Scene, state: &BriefState, goal: usize, result: &SeedResult) -> Html {
    let seed = result.seed;
    let is_met = state.rules().verdict(goal, result).passed;
    let (mark, status) = mark(Some(is_met));
    let value = format_result(state.rules(), goal, result);
    let name = scene.translate_with(Text::BriefSeed, &[&seed.to_string()]);
    let is_shown =
        seed == state.seed() && state.failure.as_ref().is_some_and(|failure| failure.goal == goal);
    let onclick = if is_met {
        on_click(scene, BriefRequest::ShowSeed(seed))
    } else {
        open_failure(scene, goal, seed)
    };
    html! {
        <button data-testid={format!("result-{goal}-{seed}")} data-mark={mark} aria-current={is_shown.to_string()}
            aria-label={format!("{name}: {value}, {}", scene.translate(status))} disabled={state.current_report().is_none()} {onclick}>{ value }</button>
    }
}

fn open_failure(scene: &Scene, goal: usize, seed: u64) -> Callback<MouseEvent> {
    on_click(scene, BriefRequest::ShowFailure { goal, seed })
}

/// Renders the cause as a button that returns to its moment and moves to the diagram, which a narrow
/// screen has out of sight.
fn cause(scene: &Scene, state: &BriefState, failure: &ShownFailure) -> Html {
    let seed = state.seed();
    let content = if state.has_tiers {
        diagnosis(scene, state, failure)
    } else {
        scene.translate_with(Text::BriefEndShown, &[&seed.to_string()]).into()
    };
    let onclick = open_failure(scene, failure.goal, seed).reform(|event: MouseEvent| {
        browser::focus("stage");
        event
    });
    html! {
        <button class="brief-cause" data-testid="cause" {onclick}><span>{ content }</span>{ icon("down") }</button>
    }
}

/// Renders the name of the cause in a system of tiers, and the moment that shows it.
fn diagnosis(scene: &Scene, state: &BriefState, failure: &ShownFailure) -> Html {
    let seed = state.seed();
    let is_worst = state.worst_failed_seed(failure.goal) == Some(seed);
    let shown = if is_worst { Text::BriefWorstSeedShown } else { Text::BriefSeedShown };
    let goal = diagnosed_goal(&state.rules().goals()[failure.goal]);
    let confirmation = goal.and_then(|goal| scene.frame.system()?.confirmation(&goal.metric));
    let (name, detail) = match &failure.diagnosis {
        Some(diagnosis) => (
            confirmation
                .and_then(|confirmation| confirmation.corrected_name(diagnosis.cause.as_ref()))
                .or(diagnosis.cause.as_ref().map(|cause| &cause.name))
                .map_or(scene.translate(Text::BriefNoCause), |name| name.get(scene.ui.lang)),
            with_numbers(scene, shown, seed, format_seconds(diagnosis.at.as_secs_f64())),
        ),
        None => ("", scene.translate(Text::BriefFindingCause).to_owned()),
    };
    html! { <><b>{ scene.translate(Text::BriefCause) }</b>{ name }<small>{ detail }</small></> }
}
