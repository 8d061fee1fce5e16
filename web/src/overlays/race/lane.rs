//! One lane of a race, which runs a scenario under several policies side by side: the lane's policy
//! selectors, and the point at which it diverges from the first lane.

use crate::browser;
use crate::inspector::policies::PolicyChooser;
use crate::inspector::resilience::ResilienceForm;
use crate::state::race::{LaneRequest, RaceRequest};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::icons::icon;
use switchyard_api::race::{TaskTransition, WorkCounts, WorkerAction};
use switchyard_api::scenario::{Binding, Input};
use switchyard_api::script::Role;
use switchyard_api::trace::PolicyFamily;
use switchyard_api::view::PolicyView;
use switchyard_view::frame::LaneSnapshot;
use switchyard_view::numbers::{format_decimal, format_time};
use switchyard_view::race::{LaneChoice, lane_letter};
use switchyard_view::script::{describe_script_halt, scripted_role};
use switchyard_view::text::Text;
use switchyard_view::wording::policy::differing_policies;
use yew::{Callback, Event, Html, html};

/// Renders the lane's letter and the names of its policies.
pub(super) fn title(scene: &Scene, index: usize, choices: &[LaneChoice]) -> Html {
    html! {
        <div class="racer-head">
            <span class={letter_class(index)}>{ lane_letter(index) }</span>
            <strong class="racer-name" data-testid={format!("lane-{index}-name")}>{ differing_policies(scene.ui.lang, index, choices) }</strong>
        </div>
    }
}

/// Renders the lane's letter and its policy selectors.
pub(super) fn header(
    scene: &Scene,
    index: usize,
    choices: &[LaneChoice],
    is_removable: bool,
) -> Html {
    let lang = scene.ui.lang;
    let emit: Callback<Input> = scene.emit.reform(move |input| {
        Command::Race(RaceRequest::Lanes(LaneRequest::Set(index, Box::new(input))))
    });
    let prefix = format!("lane-{index}-");
    // Early binding assigns a task to a worker on arrival; late binding waits until one has room.
    let on_binding_change = filter_callback(&scene.emit, move |event: Event| {
        let late = browser::selected_value(&event)? == "late";
        Some(Command::Race(RaceRequest::Lanes(LaneRequest::SetBinding(
            index,
            if late { Binding::Late } else { Binding::Early },
        ))))
    });

    let policies = &choices[index].policies;
    let resilience = scene.frame.view.metrics.resilience.as_ref();
    let late = policies.binding == Binding::Late;
    let chooser = |family: PolicyFamily, policy: PolicyView| {
        html! { <PolicyChooser {family} {policy} {lang} prefix={prefix.clone()} emit={emit.clone()} /> }
    };
    let name = scene.translate_with(Text::LaneName, &[&lane_letter(index).to_string()]);
    let remove = scene.translate_with(Text::RemoveLane, &[&lane_letter(index).to_string()]);

    // A selector only lists the user's script while it is selected, so offer a button that restores
    // it.
    let scripted_policy_role = scripted_role(scene.frame.session().model());
    let lacks_script = scripted_policy_role
        .is_some_and(|role| choices.iter().all(|choice| choice.policies.script(role).is_none()));

    let has_many_workers = scene.frame.view.workers.len() > 1;
    let balancer = || chooser(PolicyFamily::Balance, PolicyView::from_policy(&policies.balance));
    let scheduling = html! {
        <>
            { chooser(PolicyFamily::Queue, PolicyView::from_policy(&policies.queue)) }
            if has_many_workers { { balancer() } }
            <details class="params"><summary>{ scene.translate(Text::More) }</summary><div>
                if !has_many_workers { { balancer() } }
                <label class="field">
                    <span>{ scene.translate(Text::BindingChoice) }</span>
                    <select data-testid={format!("{prefix}binding")} onchange={on_binding_change}>
                        <option value="early" selected={!late}>{ scene.translate(Text::BindingEarlyShort) }</option>
                        <option value="late" selected={late}>{ scene.translate(Text::BindingLateShort) }</option>
                    </select>
                </label>
                if late { { chooser(PolicyFamily::Place, PolicyView::from_policy(&policies.place)) } }
                { chooser(PolicyFamily::Predict, PolicyView::from_policy(&policies.predict)) }
            </div></details>
        </>
    };

    html! {
        <div class="racer-head" role="group" aria-label={name}>
            <span class={letter_class(index)} aria-hidden="true">{ lane_letter(index) }</span>
            if browser::is_narrow() || resilience.is_some() || scripted_policy_role == Some(Role::Autoscaler) || choices.iter().any(|choice| !choice.overrides.is_empty()) {
                <strong class="racer-name" data-testid={format!("{prefix}name")}>{ differing_policies(lang, index, choices) }</strong>
                <details class="params"><summary>{ scene.translate(Text::ChangePolicies) }</summary><div>
                    { resilience.map(|view| ResilienceForm { lang, prefix: &prefix, emit: emit.clone() }.render_controls(policies, view.availability.is_some())) }
                    { scheduling }
                </div></details>
            } else {
                { scheduling }
            }
            if lacks_script {
                <button class="link" data-testid={format!("{prefix}script")} onclick={scene.command_callback(Command::Race(RaceRequest::Lanes(LaneRequest::UseMainPolicies(index))))}>{ scene.translate(Text::ScriptUse) }</button>
            }
            if is_removable {
                <button class="plain square racer-go" data-testid={format!("lane-{index}-remove")} title={remove.clone()} aria-label={remove}
                    onclick={scene.command_callback(Command::Race(RaceRequest::Lanes(LaneRequest::Remove(index))))}>{ icon("close") }</button>
            }
        </div>
    }
}

/// Returns the CSS classes for the letter badge of the lane at `index`.
pub(super) fn letter_class(index: usize) -> String {
    format!("letter r-{index}")
}

/// Renders a note on how much of the offered work the lane left unfinished.
pub(super) fn shortfall_note(
    scene: &Scene,
    index: usize,
    lane: &LaneSnapshot,
    work: WorkCounts,
) -> Html {
    let text = if work.has_violation() {
        Text::LaneViolates
    } else if work.starves() {
        Text::LaneStarves
    } else if work.is_mainly_unserved() {
        Text::LaneUnserved
    } else if lane.view.metrics.clients().is_some() {
        Text::LaneUndoneRequests
    } else {
        Text::LaneUndoneTasks
    };
    let amount = if text == Text::LaneUnserved { work.unserved * 100.0 } else { work.undone };
    let [unfinished, offered] = [amount, work.offered].map(|count| format_decimal(count, 0));
    html! { <p class="racer-undone bad" data-testid={format!("undone-{index}")}>{ scene.translate_with(text, &[&unfinished, &offered]) }</p> }
}

/// Renders the script error that halted the lane, if any.
pub(super) fn halt_notice(scene: &Scene, index: usize, lane: &LaneSnapshot) -> Option<Html> {
    let message = describe_script_halt(scene.ui.lang, &lane.session())?;
    Some(
        html! { <p class="racer-undone bad" role="alert" data-testid={format!("halt-{index}")}>{ message }</p> },
    )
}

/// Describes the lane's first difference from lane A, with a link that seeks to it.
pub(super) fn divergence(scene: &Scene, index: usize, lanes: &[LaneSnapshot]) -> Html {
    let (Some(first), Some(lane)) = (lanes.first(), lanes.get(index)) else { return html! {} };
    if index == 0 {
        return html! { <p class="parted soft">{ scene.translate(Text::FirstLane) }</p> };
    }
    let Some(difference) = lane.first_difference else {
        return html! { <p class="parted soft" data-testid={format!("parted-{index}")}>{ scene.translate(Text::NotDiverged) }</p> };
    };

    let describe = |lane: &LaneSnapshot, step: TaskTransition| {
        let text = match step.doing {
            WorkerAction::Starts => Text::MoveStarts,
            WorkerAction::Stops => Text::MoveStops,
        };
        scene.translate_with(
            text,
            &[&lane.session().task_name(step.task), &lane.session().node_name(step.node)],
        )
    };
    let in_this_lane = difference.there.map(|step| describe(lane, step));
    let in_first_lane = difference.here.map(|step| describe(first, step));
    let message = match (&in_this_lane, &in_first_lane) {
        (Some(in_this_lane), Some(in_first_lane)) => {
            scene.translate_with(Text::DivergedBoth, &[in_this_lane, in_first_lane])
        }
        (Some(in_this_lane), None) => {
            scene.translate_with(Text::DivergedInThisLane, &[in_this_lane])
        }
        (None, in_first_lane) => scene.translate_with(
            Text::DivergedInFirstLane,
            &[in_first_lane.as_deref().unwrap_or_default()],
        ),
    };

    html! {
        <p class="parted" data-testid={format!("parted-{index}")}>
            <button class="link" onclick={scene.command_callback(Command::Seek(difference.at))} title={scene.translate(Text::DivergedHint)}>
                { scene.translate_with(Text::DivergedAt, &[&format_time(difference.at)]) }</button>
            <span>{ message }</span>
        </p>
    }
}
