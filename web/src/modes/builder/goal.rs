//! The section below the system builder's diagram: the latency goal and whether the run meets it,
//! and the search for the minimum capacity that meets it.

use super::controls::{Form, SelectOption};
use crate::browser;
use crate::state::builder::{BuildRequest, BuilderState, CapacitySearch, SEARCH_SEED_COUNT};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::drawing::drawing;
use std::rc::Rc;
use switchyard::clock::Duration;
use switchyard_picture::builder::{
    CapacityVariable, Edit, LatencyGoal, STATISTICS, draw_capacity_curve, format_latency,
};
use switchyard_picture::numbers::{format_seconds, format_trimmed};
use switchyard_picture::text::Text;
use yew::{Event, Html, html};

pub(super) fn goal(scene: &Scene, state: &BuilderState) -> Html {
    let variable = state.search_variable();
    let counts_failures = state.system.scenario().has_clients();
    let search = state.search.as_ref().zip(state.system.goal.as_ref()).zip(variable);
    html! {
        <section class="builder-goal" aria-label={scene.translate(Text::BuildGoal)}>
            <div>{ goal_inputs(Form { scene, system: &state.system }) }{ verdict(scene, state) }{ for variable.map(|variable| search_controls(scene, state, variable)) }</div>
            if let Some(((search, goal), variable)) = search {
                { curve(scene, search, goal, variable) }
                <div class="builder-answer" role="status" data-testid="build-answer">{ answer(scene, search, goal, variable) }</div>
            } else {
                <p class="builder-hint">{ scene.translate_with(Text::BuildFindHint, &[&SEARCH_SEED_COUNT.to_string()]) }{ " " }{ counts_failures.then(|| scene.translate(Text::BuildFailuresCountAsSlow)) }</p>
            }
        </section>
    }
}

fn goal_inputs(form: Form) -> Html {
    let Form { scene, system } = form;
    let statistic = system.goal.as_ref().map_or("p99", LatencyGoal::statistic).to_owned();
    let max = system
        .goal
        .as_ref()
        .and_then(|goal| Duration::from_secs_f64(goal.max))
        .map(|max| max.to_string());
    let choice = |&(key, _): &(&'static str, &str)| -> SelectOption {
        let edit = Edit::Goal(key.to_owned(), max.clone().unwrap_or_else(|| "1s".to_owned()));
        (key, LatencyGoal::statistic_name(scene.ui.lang, key), (key != statistic).then_some(edit))
    };
    let select = form.select("goal-statistic", &STATISTICS.iter().map(choice).collect::<Vec<_>>());
    let edit = Box::new(move |text: &str| Some(Edit::Goal(statistic.clone(), text.to_owned())));
    html! {
        <div class="builder-line">
            <label><b>{ scene.translate(Text::BuildGoal) }</b>{ select }</label>
            <label>{ scene.translate(Text::BuildAtMost) }{ form.input("goal-max", max.unwrap_or_default(), scene.translate(Text::BuildNoGoal), edit) }</label>
        </div>
    }
}

fn verdict(scene: &Scene, state: &BuilderState) -> Html {
    let lang = scene.ui.lang;
    let outcome = state.outcome.as_deref();
    let (class, message) = match (outcome.map(|outcome| outcome.latency), &state.system.goal) {
        // The rest of the run is still being simulated in the background.
        (None, _) if scene.frame.is_looking_ahead => {
            ("soft", scene.translate(Text::BuildComputing).to_owned())
        }
        (None, _) => ("soft", scene.translate(Text::BuildRunTooLong).to_owned()),
        (Some(None), _) => ("soft", scene.translate(Text::BuildNotMeasured).to_owned()),
        (Some(Some(value)), None) => ("", format!("p99: {}", format_latency(lang, value))),
        (Some(Some(value)), Some(goal)) if value <= goal.max => {
            ("met", scene.translate_with(Text::BuildMet, &[&format_seconds(value)]))
        }
        (Some(Some(value)), Some(_)) => {
            ("missed", scene.translate_with(Text::BuildNotMet, &[&format_latency(lang, value)]))
        }
    };
    let details = outcome.and_then(|outcome| {
        let median = format_latency(lang, outcome.median?);
        Some(match outcome.failed_fraction {
            Some(failed) if outcome.median?.is_infinite() => {
                scene.translate_with(Text::BuildFailedShare, &[&format_trimmed(failed * 100.0, 0)])
            }
            Some(failed) => scene.translate_with(
                Text::BuildMedianAndFailedShare,
                &[&median, &format_trimmed(failed * 100.0, 2)],
            ),
            None => scene.translate_with(Text::BuildMedian, &[&median]),
        })
    });
    html! { <p class="builder-verdict" role="status"><b {class} data-testid="build-verdict">{ message }</b><small>{ details }</small></p> }
}

/// Renders the button that starts or cancels the search, and the selector for the parameter to
/// vary.
fn search_controls(scene: &Scene, state: &BuilderState, chosen: &CapacityVariable) -> Html {
    let vary = |event: Event| {
        Some(Command::Build(BuildRequest::SetSearchVariable(browser::selected_value(&event)?)))
    };
    let option = |variable: &CapacityVariable| {
        let label = variable.label(scene.ui.lang);
        let selected = variable.path == chosen.path;
        html! { <option key={format!("{}{selected}", variable.path)} value={variable.path.clone()} {selected}>{ label }</option> }
    };
    let is_running = state.search.as_ref().is_some_and(|search| search.progress.is_some());
    let (text, request) = if is_running {
        (Text::Cancel, BuildRequest::Cancel)
    } else if chosen.is_replica_count {
        (Text::BuildFindMinimumReplicas, BuildRequest::StartSearch)
    } else {
        (Text::BuildFindMinimumWorkers, BuildRequest::StartSearch)
    };
    html! {
        <div class="builder-line">
            <button class="plain boxed" data-testid="build-find" disabled={state.system.goal.is_none()} onclick={scene.command_callback(Command::Build(request))}>{ scene.translate(text) }</button>
            <select data-testid="build-vary" aria-label={scene.translate(Text::BuildVary)} onchange={filter_callback(&scene.emit, vary)}>
                { for state.system.variables.iter().map(option) }
            </select>
        </div>
    }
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
                <button class="plain main" data-testid="build-use" onclick={scene.command_callback(Command::Build(BuildRequest::ApplySearchResult))}>{ scene.translate_with(Text::BuildUse, &[&amount]) }</button>
            }
        </>
    }
}
