//! The builder's goal card: the latency goal, and the results of this design and the previous one.

use super::controls::{Form, SelectOption};
use crate::modes::builder::state::BuilderState;
use crate::state::{Command, Scene};
use crate::widgets::icons::icon;
use switchyard_view::builder::{
    Edit, GoalResult, LatencyGoal, STATISTICS, format_latency, late_fault_starts, with_unit,
};
use switchyard_view::numbers::{format_bounded_share, format_seconds, format_time, format_trimmed};
use switchyard_view::text::{Lang, Text};
use yew::{Html, html};

/// The bound of a goal whose statistic is chosen first. Bare numbers take its unit.
const DEFAULT_BOUND: &str = "1000 ms";

pub(super) fn goal(scene: &Scene, state: &BuilderState) -> Html {
    let has_clients = state.system.scenario().has_clients();
    let scope = if !has_clients {
        Text::BuildFinishedTasks
    } else if state.system.has_warm_up() {
        Text::BuildAfterWarmUp
    } else {
        Text::BuildWholeRun
    };
    let hint = has_clients.then(|| scene.translate(Text::BuildFailuresCountAsSlow));
    html! {
        <section class="builder-goal" aria-label={scene.translate(Text::BuildGoal)}>
            <b>{ scene.translate(Text::BuildGoal) }</b>
            <small title={hint}>{ scene.translate(scope) }</small>
            { inputs(Form { scene, system: &state.system }) }
            <div class="builder-verdict" role="status" data-testid="build-verdict">{ verdict(scene, state) }</div>
        </section>
    }
}

/// Renders the goal as a phrase with two controls, such as "99 % under 300 ms".
fn inputs(form: Form) -> Html {
    let Form { scene, system } = form;
    let statistic = system.goal.as_ref().map_or("p99", LatencyGoal::statistic).to_owned();
    let shown =
        system.goal.as_ref().map(|goal| format!("{} ms", format_trimmed(goal.max * 1e3, 3)));
    let bound = shown.clone().unwrap_or_else(|| DEFAULT_BOUND.to_owned());
    let names = STATISTICS.map(|(_, name)| match name.strip_prefix('p') {
        Some(percent) => format!("{percent} %"),
        None => scene.translate(Text::BuildMean).to_owned(),
    });
    let mut choices: Vec<SelectOption> = Vec::new();
    for ((key, _), name) in STATISTICS.into_iter().zip(&names) {
        let edit = (key != statistic).then(|| Edit::Goal(key.to_owned(), bound.clone()));
        choices.push((key, name, edit));
    }
    let edit =
        Box::new(move |text: &str| Ok(Edit::Goal(statistic.clone(), with_unit(text, &bound))));
    html! {
        <div class="builder-bound">
            <label><span class="unseen">{ scene.translate(Text::BuildGoal) }</span>{ form.select("goal-statistic", &choices) }</label>
            <label>{ scene.translate(Text::BuildUnder) }{ form.input("goal-max", shown.unwrap_or_default(), scene.translate(Text::BuildNoGoal), edit) }</label>
        </div>
    }
}

fn verdict(scene: &Scene, state: &BuilderState) -> Html {
    let lang = scene.ui.lang;
    if let Some(start) = late_fault_starts(&state.system.scenario).first() {
        return html! { <small>{ scene.translate_with(Text::BuildFaultTooLate, &[&format_time(*start)]) }</small> };
    }

    let Some((outcome, result)) = state.outcome.and_then(|it| Some((it, it.current?))) else {
        let reason = match state.outcome {
            Some(_) => Text::BuildNotMeasured,
            None if scene.frame.is_looking_ahead => Text::BuildComputing,
            None => Text::BuildRunTooLong,
        };
        return html! { <small>{ scene.translate(reason) }</small> };
    };

    let goal = state.system.goal.as_ref();
    let is_missed = goal.is_some_and(|goal| result.latency > goal.max);
    let (class, title) = match goal {
        Some(_) if is_missed => ("missed", scene.translate(Text::BuildNotMet)),
        Some(_) => ("met", scene.translate(Text::BuildMet)),
        None => ("", "p99"),
    };
    let under = match goal {
        Some(goal) if result.share_within.is_some() => {
            Some(scene.translate_with(Text::BuildWereUnder, &[&format_seconds(goal.max)]))
        }
        _ => None,
    };
    let previous = outcome
        .previous
        .map(|it| scene.translate_with(Text::BuildPreviousResult, &[&format_result(lang, it)]));

    let miss_time = if is_missed { outcome.clearest_miss } else { None };
    let show_cause = miss_time.map(|at| {
        let emit = scene.emit.clone();
        let onclick = move |_| {
            emit.emit(Command::Play(false));
            emit.emit(Command::Seek(at));
        };
        html! { <button data-testid="build-show-cause" {onclick}>{ scene.translate(Text::BuildShowCause) }</button> }
    });

    html! {
        <>
            <strong {class}>{ icon(class) }{ title }</strong>{ show_cause }
            <p><b>{ format_result(lang, result) }</b><span>{ under }</span></p>
            <small>{ previous }</small>
        </>
    }
}

fn format_result(lang: Lang, result: GoalResult) -> String {
    match result.share_within {
        Some(share) => format_bounded_share(share, f64::floor),
        None => format_latency(lang, result.latency),
    }
}
