//! The actions that an exercise allows, as buttons and choosers: a node is selected in the figure, and what may be done to it
//! is pressed here. Nothing has to be typed, and a rule with its values counts as one action.

use crate::browser;
use crate::inspector::policies::{Chooser, input_policy_view};
use crate::state::action::{ActionContext, input_command};
use crate::state::exercise::ActiveExercise;
use crate::state::{Command, Scene, Selected, filter_callback};
use switchyard::scenario::{All, Input};
use switchyard::subject::PictureKind;
use switchyard::trace::PolicyFamily;
use switchyard::view::PolicyView;
use switchyard_picture::actions;
use switchyard_picture::text::Text;
use switchyard_picture::wording::exercise::label;
use yew::{Callback, Component, Context, Event, Html, Properties, html};

/// The most nodes of the chooser.
const NODES_MAX: usize = 200;

/// What is done to the selected node.
fn node_input(name: &str) -> Option<fn(String) -> Input> {
    Some(match name {
        "crash" => Input::Crash,
        "restart" => Input::Restart,
        "pause" => Input::Pause,
        "resume" => Input::Resume,
        "timeout" => Input::Timeout,
        "isolate" => Input::Isolate,
        "remove_node" => Input::RemoveNode,
        _ => return None,
    })
}

/// The family whose policy is chosen.
fn family(name: &str) -> Option<PolicyFamily> {
    Some(match name {
        "set_queue" => PolicyFamily::Queue,
        "set_balance" => PolicyFamily::Balance,
        "set_place" => PolicyFamily::Place,
        _ => return None,
    })
}

/// What may be done, and how much of it is left.
pub fn input_controls(scene: &Scene, task: &ActiveExercise) -> Html {
    let exercise = task.assignment.exercise();
    let done = task.inputs.len();
    let has_begun = done > 0 || scene.frame.view.now > task.assignment.file().at;
    let starts_over = has_begun && task.starts_over_for_policy(scene.frame.at_end());
    let left = exercise.inputs_max.saturating_sub(done);
    let node = match selected(scene) {
        Selected::Worker(id) => scene.frame.worker(id).map(|worker| worker.name.clone()),
        Selected::Replica(id) => scene.frame.replica(id).map(|node| node.name.clone()),
        _ => None,
    };
    let may = exercise.may.iter().map(String::as_str);
    let wants_node = may.clone().any(|name| node_input(name).is_some());
    let buttons = may.clone().filter(|name| family(name).is_none()).filter_map(|name| {
        // In Paxos no leader is elected: a node whose timer runs out proposes.
        let is_proposal = name == "timeout" && scene.frame.picture_kind == PictureKind::Paxos;
        let text = scene.translate(if is_proposal { Text::TaskPropose } else { label(name)? });
        let wished = if left == 0 { Err(scene.translate(Text::TaskNoneLeft).to_owned()) } else { request(scene, name, node.as_ref()) };
        let disabled = wished.is_err();
        let title = wished.as_ref().err().cloned();
        let onclick = wished.map_or_else(|_| Callback::noop(), |command| scene.on(command));
        Some(html! {
            <button key={name.to_owned()} class="plain boxed" data-testid={format!("do-{name}")} {title} aria-disabled={disabled.to_string()} {onclick}>{ text }</button>
        })
    });
    html! {
        <div class="deeds">
            { for may.filter_map(family).map(|family| html! { <PolicyForm key={format!("{} {family:?}", task.assignment.name())} scene={scene.clone()} {family} {starts_over} /> }) }
            <div class="verbs">if wants_node { { nodes(scene) } }{ for buttons }</div>
            if wants_node || exercise.inputs_max > 1 {
                <h3>{ scene.fill(Text::TaskLeft, &[&left.to_string(), &exercise.inputs_max.to_string()]) }</h3>
            }
            if let Some(until) = exercise.scenario.until.filter(|_| done > 0 && !scene.frame.at_end()) {
                <button class="plain boxed" data-testid="task-finish" onclick={scene.on(Command::Seek(until))}>{ scene.translate(Text::TaskFinish) }</button>
            }
        </div>
    }
}

/// What is selected; a lone worker needs no choosing.
fn selected(scene: &Scene) -> Selected {
    match (&scene.frame.view.workers[..], scene.frame.view.control.is_empty()) {
        ([worker], true) => Selected::Worker(worker.id),
        _ => scene.ui.selected,
    }
}

/// The chooser of the node that is acted on; a click in the figure does the same, where that draws the node.
fn nodes(scene: &Scene) -> Html {
    let view = &scene.frame.view;
    let selected = selected(scene);
    let replicas = view.control.iter().map(|node| (Selected::Replica(node.id), node.name.clone()));
    let workers = view.workers.iter().map(|worker| (Selected::Worker(worker.id), worker.name.clone()));
    let all: Vec<_> = replicas.chain(workers).take(NODES_MAX).collect();
    // An option that was picked by hand ignores its attribute `selected`, so the key replaces it.
    let options: Html = all
        .iter()
        .map(|(node, name)| html! { <option key={format!("{name} {}", *node == selected)} value={name.clone()} selected={*node == selected}>{ name }</option> })
        .collect();
    let is_chosen = all.iter().any(|(node, _)| *node == selected);
    let onchange = filter_callback(&scene.emit, move |event: Event| {
        let chosen = browser::selected_value(&event)?;
        all.iter().find(|(_, name)| *name == chosen).map(|(node, _)| Command::Select(*node))
    });
    html! {
        <select data-testid="task-node" aria-label={scene.translate(Text::TaskNode)} {onchange}>
            <option value="" selected={!is_chosen} disabled=true>{ scene.translate(Text::TaskNode) }</option>{ options }
        </select>
    }
}

/// The command of a button, or why there is none.
fn request(scene: &Scene, name: &str, node: Option<&String>) -> Result<Command, String> {
    let input = match (node_input(name), node) {
        (Some(make), Some(node)) => make(node.clone()),
        (Some(_), None) => return Err(scene.translate(Text::TaskSelect).to_owned()),
        _ if name == "heal" => Input::Heal(All::All),
        _ => {
            let halves =
                actions::action("halves").map(|action| ActionContext::of(&scene.frame, &scene.ui).command(action));
            return halves.unwrap_or_else(|| Err(String::new()));
        }
    };
    input_command(&scene.frame, scene.ui.lang, input)
}

/// A rule that is put together first and then put in force: one action, whatever values it has.
struct PolicyForm {
    /// What is chosen so far, as the input that puts it in force.
    chosen: Option<(PolicyView, Input)>,
    /// The parameters that the exercise sets, which are in sight from the start.
    pinned: Vec<&'static str>,
}

#[derive(PartialEq, Properties)]
struct Props {
    scene: Scene,
    family: PolicyFamily,
    /// Whether applying it begins the exercise again.
    starts_over: bool,
}

impl Component for PolicyForm {
    type Message = Input;
    type Properties = Props;

    fn create(cx: &Context<Self>) -> Self {
        let session = cx.props().scene.frame.session();
        let policies = &session.scenario().policies;
        let params: Vec<_> = match cx.props().family {
            PolicyFamily::Queue => policies.queue.params().collect(),
            PolicyFamily::Balance => policies.balance.params().collect(),
            _ => policies.place.params().collect(),
        };
        let set = params.into_iter().filter(|(param, value)| !param.is_default(value));
        Self { chosen: None, pinned: set.map(|(param, _)| param.key).collect() }
    }

    fn update(&mut self, _: &Context<Self>, input: Input) -> bool {
        self.chosen = input_policy_view(&input).map(|view| (view, input));
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { scene, family, starts_over } = cx.props();
        let view = &scene.frame.view;
        let in_force = match family {
            PolicyFamily::Queue => &view.queue_policy,
            PolicyFamily::Balance => &view.balance_policy,
            _ => &view.place_policy,
        };
        let policy = self.chosen.as_ref().map_or(in_force, |(view, _)| view).clone();
        let wished =
            self.chosen.as_ref().filter(|(view, _)| *starts_over || view != in_force).map(|(_, input)| input.clone());
        let disabled = wished.is_none();
        let onclick = wished.map_or_else(Callback::noop, |input| scene.on(Command::TryPolicy(input)));
        html! {
            <div class="rule">
                <Chooser family={*family} {policy} lang={scene.ui.lang} prefix="task-" uses_pickers=true pinned={self.pinned.clone()} emit={cx.link().callback(|input| input)} />
                <button class="plain main" data-testid="task-apply" aria-disabled={disabled.to_string()} {onclick}>{ scene.translate(if *starts_over { Text::TaskApplyAgain } else { Text::TaskApply }) }</button>
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::exercise::INPUTS;

    #[test]
    fn everything_that_an_exercise_may_allow_can_be_done_here() {
        for name in INPUTS {
            let there = node_input(name).is_some() || family(name).is_some() || ["heal", "partition"].contains(&name);
            assert!(there, "{name}");
            assert!(label(name).is_some(), "{name}");
        }
    }
}
