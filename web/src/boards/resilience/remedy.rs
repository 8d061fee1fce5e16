//! Causing an outage and curing it. The cures are the lanes of the scenario's race, put in force in the one run.

use super::clients::recent_rates;
use crate::state::action::input_command;
use crate::state::{Command, Scene};
use crate::widgets::headline::{self, summary};
use switchyard::clock::Duration;
use switchyard::ids::Seq;
use switchyard::scenario::{Input, Scenario, TimedCondition};
use switchyard::view::Health;
use switchyard_picture::numbers::{format_duration, format_seconds};
use switchyard_picture::race::LaneChoice;
use switchyard_picture::text::Text;
use switchyard_picture::wording::policy::name_of;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, component, html, use_memo, use_state};

/// An input that makes the run like a lane, and the one that takes it back.
#[derive(PartialEq)]
struct Remedy {
    apply: Input,
    undo: Input,
}

/// The lanes that differ from the scenario in one policy, if the scenario itself is the first lane.
fn remedies(scenario: &Scenario) -> Vec<Remedy> {
    let own = &scenario.policies;
    let lanes = LaneChoice::declared_in(scenario);
    let cure = |LaneChoice { policies: lane, .. }: &LaneChoice| {
        let [apply] = lane.inputs().filter(|input| own.is_changed_by(input)).collect::<Vec<_>>().try_into().ok()?;
        Some(Remedy { apply, undo: own.inputs().find(|input| lane.is_changed_by(input))? })
    };
    lanes.iter().filter(|_| lanes[0].policies == *own).filter_map(cure).collect()
}

/// Stalls the last worker that is in service, which in a chain is the innermost.
fn stall(scene: &Scene, span: Duration) -> Option<(String, Option<Command>)> {
    let node = scene.frame.view.workers.iter().rfind(|worker| worker.health != Health::Removed)?.name.clone();
    let label = scene.fill(Text::StallFor, &[&node, &format_duration(span)]);
    Some((label, input_command(&scene.frame, scene.ui.lang, Input::Stall(TimedCondition { node, length: span })).ok()))
}

/// The slider and the cures.
#[component]
pub(super) fn Controls(scene: &Scene) -> Html {
    let remedies = use_memo(scene.frame.run_id, |_| remedies(scene.frame.session().scenario()));
    let millis = use_state(|| 1_000);
    let span = Duration::from_millis(*millis);
    let setter = millis.setter();
    let (Some(view), Some((label, command))) = (&scene.frame.view.metrics.resilience, stall(scene, span)) else {
        return html! {};
    };
    let oninput = move |event: InputEvent| {
        setter.set(event.target_unchecked_into::<HtmlInputElement>().value().parse().unwrap_or(1_000))
    };
    let switch = |cure: &Remedy| {
        let on = !view.policies.is_changed_by(&cure.apply);
        let onclick = scene.on(Command::ApplyInput(if on { &cure.undo } else { &cure.apply }.clone()));
        html! { <button class="plain boxed" data-testid="cure" aria-pressed={on.to_string()} {onclick}>{ name_of(scene.ui.lang, &cure.apply) }</button> }
    };
    html! {
        <div class="levers">
            <p class="row stall">
                <input type="range" min="100" max="3000" step="100" value={millis.to_string()} data-testid="stall-length"
                    aria-label={scene.translate(Text::StallLength)} aria-valuetext={format_duration(span)} {oninput} />
                <button class="plain boxed" data-testid="stall" aria-disabled={command.is_none().to_string()} onclick={command.map(|command| scene.on(command))}>{ label }</button>
            </p>
            if !remedies.is_empty() { <p class="row"><b>{ scene.translate(Text::TryCure) }</b>{ for remedies.iter().map(switch) }</p> }
        </div>
    }
}

/// The sentence above the stage of a run about resilience, and the one thing worth doing next.
pub fn headline(scene: &Scene) -> Html {
    html! { <Headline ..scene.clone() /> }
}

#[component]
fn Headline(scene: &Scene) -> Html {
    let remedies = use_memo(scene.frame.run_id, |_| remedies(scene.frame.session().scenario()));
    let (said, offer) = outage_headline(scene, &remedies).unwrap_or_else(|| (summary(scene), None));
    let play = if scene.frame.view.next == Seq(0) { Text::LeadRun } else { Text::LeadResume };
    let run = (!scene.frame.playing && !scene.frame.at_end())
        .then(|| (scene.translate(play).to_owned(), Some(Command::Play(true))));
    headline::line(scene, said, run.or(offer).or_else(|| headline::race(scene)))
}

type HeadlineParts = (String, Option<(String, Option<Command>)>);

/// The story of a stall, for scenarios whose clients time out and that have cures.
fn outage_headline(scene: &Scene, remedies: &[Remedy]) -> Option<HeadlineParts> {
    let frame = &scene.frame;
    let view = scene.frame.view.metrics.resilience.as_ref()?;
    let clients = view.clients.as_ref()?;
    let last = remedies.last()?;
    let _ = view.policies.client?.timeout?;
    let offer = input_command(frame, scene.ui.lang, last.apply.clone()).ok();
    let cure =
        offer.map(|command| (scene.fill(Text::CureWith, &[&name_of(scene.ui.lang, &last.apply)]), Some(command)));
    let [asked, attempts, served, answered] = recent_rates(&clients.trend);
    if let Some(worker) = frame.view.workers.iter().find(|worker| worker.health != Health::Up) {
        return (worker.health == Health::Paused)
            .then(|| (scene.fill(Text::LeadStalled, &[&worker.name]), stall(scene, Duration::SECOND)));
    }
    let failing = if clients.outage > 0.0 { clients.calm < 1.0 } else { clients.abandoned.len() as f64 > asked / 4.0 };
    Some(if failing && attempts > 1.3 * asked && served > 2.0 * answered {
        (scene.translate(Text::LeadStorm).to_owned(), cure)
    } else if failing {
        (scene.translate(Text::LeadFailing).to_owned(), cure)
    } else if clients.outage > 0.0 {
        (scene.fill(Text::LeadCured, &[&format_seconds(clients.outage).replace(' ', "\u{a0}")]), None)
    } else {
        (
            summary(scene),
            stall(scene, Duration::SECOND).filter(|_| frame.session().scenario().script.is_empty() && !frame.at_end()),
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_picture::text::Lang;

    #[test]
    fn each_lane_of_the_storm_is_a_cure_that_can_be_taken_back() {
        let scenario = switchyard::builtin::scenario("retry-storm").unwrap();
        let names: Vec<_> = remedies(&scenario).iter().map(|cure| name_of(Lang::En, &cure.apply)).collect();
        assert_eq!(
            names,
            ["Full jitter", "Retry budget (Finagle)", "Circuit breaker", "Short queue", "Last in, first out"]
        );
        for Remedy { apply, undo } in remedies(&scenario) {
            let mut policies = scenario.policies.clone();
            assert!(policies.set(&apply));
            assert!(policies != scenario.policies);
            assert!(policies.set(&undo));
            assert!(policies == scenario.policies);
        }
    }
}
