//! The goals of a race: a sentence that names the lanes which meet them all, and a table with a
//! row for each goal. A load sweep says up to which load each lane meets them.

use super::lane::letter_class;
use crate::state::Scene;
use switchyard_api::diagnosis::Goal;
use switchyard_api::expect::ExpectationResult;
use switchyard_api::race::{ComparedMetric, Curves, PassingLoads, WorkCounts};
use switchyard_view::frame::LaneSnapshot;
use switchyard_view::numbers::{NO_VALUE, format_trimmed};
use switchyard_view::race::lane_letter;
use switchyard_view::text::{Text, expectation_label};
use switchyard_view::wording::metrics::format_value;
use yew::{Html, html};

/// Renders the goals, or nothing if the scenario has none. A lane's entry in `shortfalls` says
/// whether it violates safety or liveness, which counts as a missed goal.
pub(super) fn goals(
    scene: &Scene,
    lanes: &[LaneSnapshot],
    shortfalls: &[Option<WorkCounts>],
) -> Html {
    let Some(first) = lanes.first().filter(|lane| !lane.goals.is_empty()) else {
        return Html::default();
    };
    let row = |(index, goal): (usize, &ExpectationResult)| {
        html! {
            <tr>
                <th scope="row">{ label(scene, goal) }</th>
                { for lanes.iter().map(|lane| cell(scene, &lane.goals[index])) }
            </tr>
        }
    };
    html! {
        <div class="race-goals" data-testid="race-goals">
            <table>
                <thead><tr>
                    <th scope="col">{ scene.translate(Text::RaceGoal) }</th>
                    { for (0..lanes.len()).map(|index| html! { <th scope="col">{ badge(index) }</th> }) }
                </tr></thead>
                <tbody>{ for first.goals.iter().enumerate().map(row) }</tbody>
            </table>
            <p data-testid="race-goals-verdict">{ verdict(scene, lanes, shortfalls) }</p>
        </div>
    }
}

/// Renders the goals with the loads at which each lane meets them, or nothing if there are none.
pub(super) fn sweep_goals(scene: &Scene, curves: &Curves) -> Html {
    let first_lane = scene.frame.race_lanes.as_ref().and_then(|lanes| lanes.first());
    let (Some(lane), Some(_)) = (first_lane, curves.passing_loads(0)) else {
        return Html::default();
    };
    let sentence = |index: usize| {
        let sentence = describe_passing_loads(scene, index, &curves.passing_loads(index)?);
        Some(html! { <li>{ sentence }</li> })
    };
    html! {
        <div class="race-goals sweep-goals" data-testid="sweep-goals">
            <div>
                <small>{ scene.translate(Text::SweepGoals) }</small>
                <ul>{ for lane.goals.iter().map(|goal| html! { <li>{ label(scene, goal) }</li> }) }</ul>
            </div>
            <div>
                if curves.seeds > 1 { <small>{ scene.translate(Text::SweepGoalsEverySeed) }</small> }
                <ul class="passing">{ for (0..curves.lanes.len()).filter_map(sentence) }</ul>
            </div>
        </div>
    }
}

fn describe_passing_loads(scene: &Scene, lane: usize, loads: &PassingLoads) -> String {
    let name = lane_letter(lane).to_string();
    let load_text = |load: &f64| format_trimmed(*load, 4);
    match loads {
        PassingLoads::All => scene.translate_with(Text::SweepGoalsAlways, &[&name]),
        PassingLoads::None => scene.translate_with(Text::SweepGoalsNever, &[&name]),
        PassingLoads::UpTo { last, next } => {
            scene.translate_with(Text::SweepGoalsUpTo, &[&name, &load_text(last), &load_text(next)])
        }
        PassingLoads::Only(loads) => {
            let loads: Vec<_> = loads.iter().map(load_text).collect();
            let loads = scene.ui.lang.join_with_and(&loads);
            scene.translate_with(Text::SweepGoalsOnly, &[&name, &loads])
        }
    }
}

fn badge(index: usize) -> Html {
    html! { <span class={letter_class(index)}>{ lane_letter(index) }</span> }
}

/// Returns a goal in the words of the system builder, or else in those of the command line.
fn label(scene: &Scene, goal: &ExpectationResult) -> String {
    match Goal::new(&goal.name, goal.bounds) {
        Some(goal) => goal.label().get(scene.ui.lang).to_owned(),
        None => expectation_label(scene.ui.lang, goal),
    }
}

fn value_text(goal: &ExpectationResult, value: f64) -> String {
    if value.is_infinite() {
        return "∞".to_owned();
    }
    let (unit, _) = ComparedMetric::Expectation(goal.name.clone()).unit_and_direction();
    format_value(unit, value)
}

fn cell(scene: &Scene, goal: &ExpectationResult) -> Html {
    let Some(value) = goal.value else { return html! { <td>{ NO_VALUE }</td> } };
    // The label of a goal for the success rate speaks of errors.
    let value = match Goal::new(&goal.name, goal.bounds) {
        Some(_) if goal.bounds.min > Some(0.0) => 1.0 - value,
        _ => value,
    };
    let (class, mark, word) = if goal.is_met() {
        ("met", "✓", Text::RaceGoalMet)
    } else {
        ("missed", "✕", Text::RaceGoalMissed)
    };
    html! {
        <td {class}>
            { value_text(goal, value) }
            <span role="img" aria-label={scene.translate(word)}>{ mark }</span>
        </td>
    }
}

/// Renders the sentence that names the lanes which meet all goals.
fn verdict(scene: &Scene, lanes: &[LaneSnapshot], shortfalls: &[Option<WorkCounts>]) -> Html {
    let is_over = lanes.iter().all(|lane| lane.view.over);
    let has_no_value = |lane: &LaneSnapshot| lane.goals.iter().any(|goal| goal.value.is_none());
    if !is_over && lanes.iter().all(has_no_value) {
        return html! { scene.translate(Text::RaceGoalsUnknown) };
    }

    let mut passing = Vec::new();
    for (index, lane) in lanes.iter().enumerate() {
        let has_violation = shortfalls[index].is_some_and(|work| work.has_violation());
        if !has_violation && lane.goals.iter().all(ExpectationResult::is_met) {
            passing.push(lane_letter(index).to_string());
        }
    }
    let text = match passing.len() {
        0 => Text::RaceGoalsNone,
        count if count == lanes.len() => Text::RaceGoalsAll,
        1 => Text::RaceGoalsOne,
        _ => Text::RaceGoalsSome,
    };
    let sentence = scene.translate_with(text, &[&scene.ui.lang.join_with_and(&passing)]);

    let session = scene.frame.session();
    let model = session.model();
    let draws_tasks = model.sources().any(|source| source.arrivals.is_some());
    let caveat = if !is_over {
        scene.translate(Text::RaceGoalsSoFar)
    } else if draws_tasks || model.has_clients() || model.control.is_some() {
        scene.translate(Text::RaceGoalsOneSeed)
    } else {
        ""
    };
    html! { <><strong>{ sentence }</strong><small>{ caveat }</small></> }
}
