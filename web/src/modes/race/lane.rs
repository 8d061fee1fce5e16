//! One lane: its policies to be chosen, its chart, and where it parts from the first.

use super::{SharedAxes, bars};
use crate::browser;
use crate::inspector::policies::Chooser;
use crate::inspector::resilience::ResilienceForm;
use crate::state::race::LaneRequest;
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::icons::icon;
use crate::widgets::plot::left_style;
use switchyard::clock::Time;
use switchyard::race::{Move, Work, WorkerAction};
use switchyard::scenario::{Binding, Input};
use switchyard::script::Role;
use switchyard::trace::PolicyFamily;
use switchyard::view::PolicyView;
use switchyard_picture::numbers::{format_decimal, format_time};
use switchyard_picture::race::{LaneChoice, LaneState, letter};
use switchyard_picture::script::{halt_sentence, scripted_role};
use switchyard_picture::text::Text;
use switchyard_picture::wording::policy::name_of;
use web_sys::Element;
use yew::{Callback, Event, Html, MouseEvent, TargetCast, html};

/// The lane's letter and its policies.
pub(super) fn head(scene: &Scene, place: usize, choices: &[LaneChoice], may_go: bool) -> Html {
    let lang = scene.ui.lang;
    let emit: Callback<Input> =
        scene.emit.reform(move |input| Command::Lanes(LaneRequest::Set(place, Box::new(input))));
    let prefix = format!("lane-{place}-");
    let binding = filter_callback(&scene.emit, move |event: Event| {
        let late = browser::selected_value(&event)? == "late";
        Some(Command::Lanes(LaneRequest::Bind(place, if late { Binding::Late } else { Binding::Early })))
    });
    let policies = &choices[place].policies;
    let resilience = scene.frame.view.metrics.resilience.as_ref();
    let late = policies.binding == Binding::Late;
    let chooser = |family: PolicyFamily, policy: PolicyView| {
        html! { <Chooser {family} {policy} {lang} prefix={prefix.clone()} emit={emit.clone()} /> }
    };
    let name = scene.fill(Text::LaneName, &[&letter(place).to_string()]);
    let remove = scene.fill(Text::RemoveLane, &[&letter(place).to_string()]);
    // A chooser lists a script only while it is chosen: this is the way back to it.
    let role = scripted_role(scene.frame.session().scenario());
    let lacks_script = role.is_some_and(|role| choices.iter().all(|choice| choice.policies.script(role).is_none()));
    let scheduling = html! {
        <>
            { chooser(PolicyFamily::Queue, PolicyView::of(&policies.queue)) }
            { chooser(PolicyFamily::Balance, PolicyView::of(&policies.balance)) }
            <label class="field">
                <span>{ scene.translate(Text::BindingChoice) }</span>
                <select data-testid={format!("{prefix}binding")} onchange={binding}>
                    <option value="early" selected={!late}>{ scene.translate(Text::BindingEarlyShort) }</option>
                    <option value="late" selected={late}>{ scene.translate(Text::BindingLateShort) }</option>
                </select>
            </label>
            <details class="params"><summary>{ scene.translate(Text::More) }</summary>
                if late { { chooser(PolicyFamily::Place, PolicyView::of(&policies.place)) } }
                { chooser(PolicyFamily::Predict, PolicyView::of(&policies.predict)) }
            </details>
        </>
    };
    html! {
        <div class="racer-head" role="group" aria-label={name}>
            <span class={letter_class(place)} aria-hidden="true">{ letter(place) }</span>
            if resilience.is_some() || role == Some(Role::Autoscaler) || choices.iter().any(|choice| !choice.overrides.is_empty()) {
                <strong class="racer-name" data-testid={format!("{prefix}name")}>{ differing_policies(scene, place, choices) }</strong>
                <details class="params"><summary>{ scene.translate(Text::ChangePolicies) }</summary>
                    { resilience.map(|view| ResilienceForm { lang, prefix: &prefix, emit: emit.clone() }.all(policies, view.availability.is_some())) }
                    { scheduling }
                </details>
            } else {
                { scheduling }
            }
            if lacks_script {
                <button class="link" data-testid={format!("{prefix}script")} onclick={scene.on(Command::Lanes(LaneRequest::Script(place)))}>{ scene.translate(Text::ScriptUse) }</button>
            }
            if may_go {
                <button class="plain square racer-go" data-testid={format!("lane-{place}-remove")} title={remove.clone()} aria-label={remove}
                    onclick={scene.on(Command::Lanes(LaneRequest::Remove(place)))}>{ icon("close") }</button>
            }
        </div>
    }
}

/// The classes of a lane's letter.
pub(super) fn letter_class(place: usize) -> String {
    format!("letter r-{place}")
}

/// What ran when, and how many wait. A click leads to its moment.
pub(super) fn chart(scene: &Scene, place: usize, lane: &LaneState, course: &SharedAxes) -> Html {
    let tally = &lane.view.tally;
    let counts = [tally.completed, tally.running, tally.waiting + tally.submitting].map(|count| count.to_string());
    let label = scene.fill(Text::LaneChart, &[&letter(place).to_string(), &counts[0], &counts[1], &counts[2]]);
    let at = |at: Time| left_style(course.window.percent(at));
    let onclick = {
        let emit = scene.emit.clone();
        let window = course.window;
        Callback::from(move |event: MouseEvent| {
            let chart =
                event.target_dyn_into::<Element>().and_then(|target| target.closest(".racer-chart").ok().flatten());
            let Some(chart) = chart else { return };
            let rect = chart.get_bounding_client_rect();
            let share = ((f64::from(event.client_x()) - rect.x()) / rect.width().max(1.0)).clamp(0.0, 1.0);
            let length = window.to.since(window.from).0 as f64;
            emit.emit(Command::Seek(Time(window.from.0 + (share * length) as u64)));
        })
    };
    html! {
        <div class="racer-chart" role="img" aria-label={label} {onclick}>
            { bars::chart(lane, course) }
            if let Some(parted) = lane.first_difference.filter(|parted| parted.at >= course.window.from) {
                <span class="parted-line" ~style={at(parted.at)} aria-hidden="true"></span>
            }
            <span class="racer-now" ~style={at(course.now)} aria-hidden="true"></span>
        </div>
    }
}

/// How much a lane that falls short leaves undone.
pub(super) fn shortfall_note(scene: &Scene, place: usize, lane: &LaneState, work: Work) -> Html {
    let text = if lane.view.metrics.clients().is_some() { Text::LaneUndoneRequests } else { Text::LaneUndoneTasks };
    let [undone, offered] = [work.undone, work.offered].map(|count| format_decimal(count, 0));
    html! { <p class="racer-undone bad" data-testid={format!("undone-{place}")}>{ scene.fill(text, &[&undone, &offered]) }</p> }
}

/// The line at which a script has stopped the lane, if one has.
pub(super) fn halt_notice(scene: &Scene, place: usize, lane: &LaneState) -> Option<Html> {
    let said = halt_sentence(scene.ui.lang, &lane.session())?;
    Some(html! { <p class="racer-undone bad" role="alert" data-testid={format!("halt-{place}")}>{ said }</p> })
}

/// The first difference from lane A, in words; a click leads there.
pub(super) fn divergence(scene: &Scene, place: usize, lanes: &[LaneState]) -> Html {
    let (Some(first), Some(lane)) = (lanes.first(), lanes.get(place)) else { return html! {} };
    if place == 0 {
        return html! { <p class="parted soft">{ scene.translate(Text::FirstLane) }</p> };
    }
    let Some(parted) = lane.first_difference else {
        return html! { <p class="parted soft" data-testid={format!("parted-{place}")}>{ scene.translate(Text::NotParted) }</p> };
    };
    let words = |lane: &LaneState, one: Move| {
        let text = match one.doing {
            WorkerAction::Starts => Text::MoveStarts,
            WorkerAction::Stops => Text::MoveStops,
        };
        scene.fill(text, &[&lane.session().task_name(one.task), &lane.session().node_name(one.node)])
    };
    let here = parted.there.map(|one| words(lane, one));
    let there = parted.here.map(|one| words(first, one));
    let said = match (&here, &there) {
        (Some(here), Some(there)) => scene.fill(Text::PartedBoth, &[here, there]),
        (Some(here), None) => scene.fill(Text::PartedHere, &[here]),
        (None, there) => scene.fill(Text::PartedThere, &[there.as_deref().unwrap_or_default()]),
    };
    html! {
        <p class="parted" data-testid={format!("parted-{place}")}>
            <button class="link" onclick={scene.on(Command::Seek(parted.at))} title={scene.translate(Text::PartedHint)}>
                { scene.fill(Text::PartedAt, &[&format_time(parted.at)]) }</button>
            <span>{ said }</span>
        </p>
    }
}

/// What a lane sets, and the policies by which it differs from the first. For the first, the one by which all others differ, if there is one.
fn differing_policies(scene: &Scene, place: usize, choices: &[LaneChoice]) -> String {
    let others = if place == 0 { &choices[1..] } else { &choices[..1] };
    let own =
        choices[place].policies.inputs().filter(|input| others.iter().all(|other| other.policies.is_changed_by(input)));
    let set = |(path, value): &(String, String)| format!("{}: {value}", path.rsplit('.').next().unwrap_or(path));
    let mut names: Vec<_> =
        own.map(|input| name_of(scene.ui.lang, &input)).chain(choices[place].overrides.iter().map(set)).collect();
    let is_scaled = choices[place].policies.script(Role::Autoscaler).is_some();
    names.extend(is_scaled.then(|| scene.translate(Text::ScriptYours).to_owned()));
    if names.is_empty() { scene.translate(Text::AsItIs).to_owned() } else { scene.ui.lang.list(&names) }
}
