//! The builder's search for the minimum capacity that meets the goal: its button and its results.

use crate::browser;
use crate::modes::builder::state::{BuildRequest, BuilderState, CapacitySearch};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::drawing::drawing;
use std::rc::Rc;
use switchyard_view::builder::{
    CapacityVariable, LatencyGoal, draw_capacity_curve, format_latency, late_fault_starts,
};
use switchyard_view::numbers::format_seconds;
use switchyard_view::text::Text;
use yew::{Event, Html, html};

/// Renders the button that starts, cancels or closes the search, if anything can vary.
pub(super) fn button(scene: &Scene, state: &BuilderState) -> Option<Html> {
    let variable = state.search_variable()?;
    let (text, request) = match &state.search {
        Some(search) if search.progress.is_some() => (Text::Cancel, BuildRequest::Cancel),
        Some(_) => (Text::BuildCloseSearch, BuildRequest::Cancel),
        None if variable.is_replica_count => {
            (Text::BuildFindMinimumReplicas, BuildRequest::StartSearch)
        }
        None => (Text::BuildFindMinimumWorkers, BuildRequest::StartSearch),
    };
    let system = &state.system;
    let has_verdict = system.goal.is_some() && late_fault_starts(&system.scenario).is_empty();
    Some(html! {
        <button class="plain boxed builder-find" data-testid="build-find" disabled={!has_verdict}
            onclick={scene.command_callback(Command::to_mode(request))}>{ scene.translate(text) }</button>
    })
}

/// Renders the open search: the choice of what varies, the curve and the answer.
pub(super) fn results(scene: &Scene, state: &BuilderState) -> Option<Html> {
    let search = state.search.as_ref()?;
    let goal = state.system.goal.as_ref()?;
    let chosen = state.search_variable()?;
    let vary = |event: Event| {
        Some(Command::to_mode(BuildRequest::SetSearchVariable(browser::selected_value(&event)?)))
    };
    let option = |variable: &CapacityVariable| {
        let label = variable.label(scene.ui.lang);
        let selected = variable.path == chosen.path;
        html! { <option key={format!("{}{selected}", variable.path)} value={variable.path.clone()} {selected}>{ label }</option> }
    };
    Some(html! {
        <div class="builder-search">
            <label>
                { scene.translate(Text::BuildVary) }
                <select data-testid="build-vary" onchange={filter_callback(&scene.emit, vary)}>{ for state.system.variables.iter().map(option) }</select>
            </label>
            <div class="builder-answer" role="status" data-testid="build-answer">{ answer(scene, search, goal, chosen) }</div>
            { curve(scene, search, goal, chosen) }
        </div>
    })
}

fn curve(
    scene: &Scene,
    search: &CapacitySearch,
    goal: &LatencyGoal,
    variable: &CapacityVariable,
) -> Html {
    let lang = scene.ui.lang;
    let goal = goal.clone();
    let variable = variable.clone();
    let findings = Rc::clone(&search.findings);
    let points = findings.trials.iter().map(|(value, trials)| {
        let mean = trials.estimate().map_or(f64::INFINITY, |estimate| estimate.mean);
        format!("{}: {}", variable.format_amount(lang, *value), format_latency(lang, mean))
    });
    let label = [variable.label(lang)].into_iter().chain(points).collect::<Vec<_>>().join("; ");
    drawing(Some(label), None, move |svg, area| {
        draw_capacity_curve(svg, area, lang, (&goal, &variable), &findings)
    })
}

fn answer(
    scene: &Scene,
    search: &CapacitySearch,
    goal: &LatencyGoal,
    variable: &CapacityVariable,
) -> Html {
    let lang = scene.ui.lang;
    let findings = &search.findings;
    let progress = search.progress.map(|share| {
        html! { <progress max="1" value={share.to_string()} data-testid="build-progress" aria-label={scene.translate(Text::BuildSearching)}></progress> }
    });

    // `fewest` is the smallest capacity that meets the goal with every seed. Each seed is one
    // trial.
    let Some((fewest, trials)) =
        findings.trials.iter().find(|(value, _)| Some(*value) == findings.fewest)
    else {
        let largest_tried =
            variable.format_amount(lang, findings.trials.last().map_or(0, |(value, _)| *value));
        return match progress {
            Some(progress) => {
                html! { <><b>{ scene.translate(Text::BuildSearching) }</b>{ progress }</> }
            }
            None => {
                html! { <><b>{ scene.translate(Text::BuildNoneMeets) }</b><span>{ scene.translate_with(Text::BuildNoneMeetsWhy, &[&largest_tried]) }</span></> }
            }
        };
    };

    let amount = variable.format_amount(lang, *fewest);
    let seeds = trials.values.len().to_string();
    let interval = trials.estimate().and_then(|estimate| {
        let [low, high] = estimate.interval?;
        let [mean, low, high] = [estimate.mean, low.max(0.0), high]
            .map(|seconds| format_seconds(seconds).replace(' ', "\u{a0}"));
        Some(scene.translate_with(
            Text::BuildConfidenceInterval,
            &[LatencyGoal::statistic_name(lang, goal.statistic()), &mean, &low, &high],
        ))
    });
    let borderline_note = findings.partly_passing_values().next().map(|(value, trials)| {
        scene.translate_with(
            Text::BuildWithinNoise,
            &[
                &variable.format_amount(lang, *value),
                &trials.met.to_string(),
                &trials.values.len().to_string(),
            ],
        )
    });

    html! {
        <>
            <b>{ scene.translate_with(Text::BuildFewest, &[&amount]) }</b>
            <span>{ scene.translate_with(Text::BuildMetOnSeeds, &[&trials.met.to_string(), &seeds]) }{ " " }{ interval }{ " " }{ borderline_note }</span>
            { for progress }
            if variable.value != *fewest {
                <button class="plain main" data-testid="build-use" onclick={scene.command_callback(Command::to_mode(BuildRequest::ApplySearchResult))}>{ scene.translate_with(Text::BuildUse, &[&amount]) }</button>
            }
        </>
    }
}
