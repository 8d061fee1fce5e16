//! Controls for causing and remedying an outage. The remedies are the alternative policies (lanes)
//! that the scenario declares for a side-by-side comparison (a race), applied to the current run.

use super::clients::{Rates, recent_rates};
use crate::state::action::input_command;
use crate::state::{Command, Scene};
use crate::widgets::headline::{self, scenario_headline_text};
use switchyard_api::clock::Duration;
use switchyard_api::ids::Seq;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Input, Scenario, TimedCondition};
use switchyard_api::view::Health;
use switchyard_view::numbers::{format_duration, format_seconds};
use switchyard_view::race::LaneChoice;
use switchyard_view::text::Text;
use switchyard_view::wording::policy::policy_name_of_input;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, component, html, use_memo, use_state};

/// An input that switches the run to a lane's policy, and the input that reverts it.
#[derive(PartialEq)]
struct Remedy {
    apply: Input,
    undo: Input,
}

/// Initial position of the stall slider, in milliseconds.
const DEFAULT_STALL_MS: u64 = 1_000;
/// Attempts per request above which an outage may be described as a retry storm.
const STORM_ATTEMPTS_PER_REQUEST: f64 = 1.3;
/// Ratio of throughput to goodput above which an outage may be described as a retry storm.
const STORM_SERVED_PER_ANSWER: f64 = 2.0;

/// Returns a remedy for each lane that differs from `scenario` in exactly one policy. Returns none
/// unless the first lane has the scenario's own policies.
fn remedies(scenario: &Scenario) -> Vec<Remedy> {
    let base = &Model::new(scenario).main_policies();
    let lanes = LaneChoice::declared_in(scenario);
    if lanes.first().is_none_or(|first| first.policies != *base) {
        return Vec::new();
    }

    let to_remedy = |LaneChoice { policies: lane, .. }: &LaneChoice| {
        let [apply] = lane
            .inputs()
            .filter(|input| base.is_changed_by(input))
            .collect::<Vec<_>>()
            .try_into()
            .ok()?;
        Some(Remedy { apply, undo: base.inputs().find(|input| lane.is_changed_by(input))? })
    };
    lanes.iter().filter_map(to_remedy).collect()
}

/// Returns the label and the command for stalling the last worker that has not been removed, which
/// in a call chain is the innermost. The command is `None` if the stall is not possible now.
fn stall_action(scene: &Scene, duration: Duration) -> Option<(String, Option<Command>)> {
    let node = scene
        .frame
        .view
        .workers
        .iter()
        .rfind(|worker| worker.health != Health::Removed)?
        .name
        .clone();
    let label = scene.translate_with(Text::StallFor, &[&node, &format_duration(duration)]);
    Some((
        label,
        input_command(
            &scene.frame,
            scene.ui.lang,
            Input::Stall(TimedCondition { node, length: duration }),
        )
        .ok(),
    ))
}

/// Renders the stall slider and a toggle for each remedy.
#[component]
pub(super) fn Controls(scene: &Scene) -> Html {
    let remedies = use_memo(scene.frame.run_id, |_| remedies(scene.frame.session().scenario()));
    let millis = use_state(|| DEFAULT_STALL_MS);
    let duration = Duration::from_millis(*millis);
    let setter = millis.setter();
    let (Some(view), Some((label, command))) =
        (&scene.frame.view.metrics.resilience, stall_action(scene, duration))
    else {
        return html! {};
    };

    let oninput = move |event: InputEvent| {
        setter.set(
            event
                .target_unchecked_into::<HtmlInputElement>()
                .value()
                .parse()
                .unwrap_or(DEFAULT_STALL_MS),
        )
    };
    let switch = |remedy: &Remedy| {
        let is_applied = !view.policies.is_changed_by(&remedy.apply);
        let onclick = scene.command_callback(Command::ApplyInput(
            if is_applied { &remedy.undo } else { &remedy.apply }.clone(),
        ));
        html! { <button class="plain boxed" data-testid="cure" aria-pressed={is_applied.to_string()} {onclick}>{ policy_name_of_input(scene.ui.lang, &remedy.apply) }</button> }
    };

    html! {
        <div class="levers">
            <p class="row stall">
                <input type="range" min="100" max="3000" step="100" value={millis.to_string()} data-testid="stall-length"
                    aria-label={scene.translate(Text::StallLength)} aria-valuetext={format_duration(duration)} {oninput} />
                <button class="plain boxed" data-testid="stall" aria-disabled={command.is_none().to_string()} onclick={command.map(|command| scene.command_callback(command))}>{ label }</button>
            </p>
            if !remedies.is_empty() { <p class="row"><b>{ scene.translate(Text::TryMitigation) }</b>{ for remedies.iter().map(switch) }</p> }
        </div>
    }
}

/// Renders the headline above the main picture of a resilience scenario, with one suggested next
/// action.
pub fn headline(scene: &Scene) -> Html {
    html! { <Headline ..scene.clone() /> }
}

#[component]
fn Headline(scene: &Scene) -> Html {
    let remedies = use_memo(scene.frame.run_id, |_| remedies(scene.frame.session().scenario()));
    let (message, offer) =
        outage_headline(scene, &remedies).unwrap_or_else(|| (scenario_headline_text(scene), None));
    let has_no_events = scene.frame.view.next == Seq(0);
    let play = if has_no_events { Text::HeadlineRun } else { Text::HeadlineResume };
    let run = (!scene.frame.playing && !scene.frame.at_end())
        .then(|| (scene.translate(play).to_owned(), Some(Command::Play(true))));
    headline::headline_bar(
        scene,
        message,
        run.or(offer).or_else(|| headline::race_suggestion(scene)),
    )
}

/// A headline's text, and the label and command of its suggested action.
type HeadlineParts = (String, Option<(String, Option<Command>)>);

/// Returns a headline for the current phase of a stall. Returns `None` unless the scenario has
/// client timeouts and remedies, and also if the first worker that is not up is anything but
/// paused.
fn outage_headline(scene: &Scene, remedies: &[Remedy]) -> Option<HeadlineParts> {
    let frame = &scene.frame;
    let view = scene.frame.view.metrics.resilience.as_ref()?;
    let clients = view.clients.as_ref()?;
    let last = remedies.last()?;
    let _ = view.policies.client?.timeout?;

    let offer = input_command(frame, scene.ui.lang, last.apply.clone()).ok();
    let remedy_action = offer.map(|command| {
        (
            scene.translate_with(
                Text::MitigateWith,
                &[&policy_name_of_input(scene.ui.lang, &last.apply)],
            ),
            Some(command),
        )
    });

    let Rates { requests, attempts, served, answered } = recent_rates(&clients.trend);
    if let Some(worker) = frame.view.workers.iter().find(|worker| worker.health != Health::Up) {
        return (worker.health == Health::Paused).then(|| {
            (
                scene.translate_with(Text::HeadlineStalled, &[&worker.name]),
                stall_action(scene, Duration::SECOND),
            )
        });
    }

    // The service counts as failing until one second after an outage. Before the first outage, the
    // criterion is a backlog of abandoned tasks above a quarter of a second's requests.
    let failing = if clients.outage > 0.0 {
        let seconds_since_outage = clients.calm;
        seconds_since_outage < 1.0
    } else {
        clients.abandoned.len() as f64 > requests / 4.0
    };

    Some(
        if failing
            && attempts > STORM_ATTEMPTS_PER_REQUEST * requests
            && served > STORM_SERVED_PER_ANSWER * answered
        {
            (scene.translate(Text::HeadlineStorm).to_owned(), remedy_action)
        } else if failing {
            (scene.translate(Text::HeadlineFailing).to_owned(), remedy_action)
        } else if clients.outage > 0.0 {
            (
                scene.translate_with(
                    Text::HeadlineRecovered,
                    &[&format_seconds(clients.outage).replace(' ', "\u{a0}")],
                ),
                None,
            )
        } else {
            let offers_stall = frame.session().model().script.is_empty() && !frame.at_end();
            let action = if offers_stall { stall_action(scene, Duration::SECOND) } else { None };
            (scenario_headline_text(scene), action)
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_view::text::Lang;

    #[test]
    fn retry_storm_lanes_are_reversible_remedies() {
        let scenario = switchyard_api::builtin::scenario("retry-storm").unwrap();
        let names: Vec<_> = remedies(&scenario.clone())
            .iter()
            .map(|remedy| policy_name_of_input(Lang::En, &remedy.apply))
            .collect();
        assert_eq!(
            names,
            [
                "Full jitter",
                "Retry budget (Finagle)",
                "Circuit breaker",
                "Short queue",
                "Last in, first out"
            ]
        );
        for Remedy { apply, undo } in remedies(&scenario.clone()) {
            let mut policies = scenario.policies.clone();
            assert!(policies.apply_input(&apply));
            assert!(policies != scenario.policies);
            assert!(policies.apply_input(&undo));
            assert!(policies == scenario.policies);
        }
    }
}
