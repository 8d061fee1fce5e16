//! The controls of the picture of load balancing. Each sends inputs to the running system, so it can
//! be rewound, undone and shared.

use crate::state::action::{input_command, picture_offers};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::icons::icon;
use crate::widgets::setting::select;
use crate::widgets::stylesheet::Stylesheet;
use switchyard_api::balance::Balance;
use switchyard_api::policy::Policy;
use switchyard_api::queue::Queue;
use switchyard_api::scenario::Input;
use switchyard_api::subject::PictureKind;
use switchyard_view::balance_controls::{
    self as controls, FEATURED_BALANCERS, FEATURED_DISCIPLINES, LOAD_PERCENTS, Load, WORKERS_MAX,
};
use switchyard_view::drawing::strip_parenthetical;
use switchyard_view::numbers::{format_rate, format_trimmed};
use switchyard_view::policy_table::PolicyTable;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, InputEvent, TargetCast, html};

const STYLESHEET: &str = include_str!("balance_controls.css");

/// The choice among the policies of one family.
struct Picker {
    /// The kind of input, as a scenario's script names it.
    kind: &'static str,
    label: Text,
    table: PolicyTable,
    featured: &'static [&'static str],
    current: &'static str,
    /// The policy of the ghost, if it has another.
    ghost: Option<&'static str>,
    input: fn(&str) -> Option<Input>,
}

/// A slider whose stops are numbered from 0.
struct Slider {
    test_id: &'static str,
    label: Text,
    value: String,
    stop: usize,
    stop_count: usize,
    is_enabled: bool,
    on_move: Callback<usize>,
}

/// Renders the controls, if the stage shows the picture and the page lets the user act on it.
pub fn controls(scene: &Scene) -> Html {
    let Scene { frame, ui, .. } = scene;
    // A figure of another scenario keeps the layout with which it was embedded.
    let suits_figure = ui.embed.is_none_or(|embed| frame.is_scheduling_sandbox && !embed.main_only);
    let is_offered = ui.picture_kind(frame) == PictureKind::Balance
        && suits_figure
        && ui.exercise.is_none()
        && ui.mode.is_plain_run()
        && picture_offers(frame, ui, "submit");
    if !is_offered {
        return Html::default();
    }

    let is_sandbox = frame.is_scheduling_sandbox;
    html! {
        <>
            <Stylesheet text={STYLESHEET} />
            if is_sandbox {
                <fieldset class="yard-policies" disabled={is_over(scene)}>{ for pickers(scene).iter().flatten().map(|it| picker(scene, it)) }</fieldset>
            }
            <div class="yard-actions" data-sandbox={is_sandbox.then_some("")} data-testid="yard-actions" role="group" aria-label={scene.translate(Text::BalanceControls)}>
                { load_slider(scene) }
                if is_sandbox { { workers_slider(scene) } }
                <p>{ scene.translate(Text::BalanceClickHint) }</p>
                { burst_button(scene) }
                { fault_button(scene) }
            </div>
        </>
    }
}

/// Returns whether the run has no time left in which an input could take effect.
fn is_over(scene: &Scene) -> bool {
    scene.frame.view.now >= scene.frame.view.until
}

fn pickers(scene: &Scene) -> [Option<Picker>; 2] {
    let lang = scene.ui.lang;
    let view = &scene.frame.view;
    let ghost = scene.frame.ghost.as_ref().map(|ghost| &ghost.frame.view);
    let balancer =
        PolicyTable::for_family::<Balance>(lang, view.balance_policy.key).map(|table| Picker {
            kind: "set_balance",
            label: Text::BalanceBalancer,
            table,
            featured: &FEATURED_BALANCERS,
            current: view.balance_policy.key,
            ghost: ghost.map(|view| view.balance_policy.key),
            input: |key| Policy::new(key).map(Input::SetBalance),
        });
    let discipline =
        PolicyTable::for_family::<Queue>(lang, view.queue_policy.key).map(|table| Picker {
            kind: "set_queue",
            label: Text::BalanceQueues,
            table,
            featured: &FEATURED_DISCIPLINES,
            current: view.queue_policy.key,
            ghost: ghost.map(|view| view.queue_policy.key),
            input: |key| Policy::new(key).map(Input::SetQueue),
        });
    [balancer, discipline]
}

/// Renders a button for each featured policy, and a list of all. A narrow page shows only the list.
fn picker(scene: &Scene, picker: &Picker) -> Html {
    let Picker { kind, current, input, .. } = *picker;
    let choices = &picker.table.choices;
    let name_of = |key: &str| {
        let choice = choices.iter().find(|(other, _)| *other == key);
        choice.map_or("", |(_, name)| strip_parenthetical(name))
    };
    let label = scene.translate(picker.label);

    let button = |key: &&'static str| {
        let key = *key;
        let onchange =
            filter_callback(&scene.emit, move |_: Event| input(key).map(Command::ApplyInput));
        let is_ghost = key != current && picker.ghost == Some(key);
        html! {
            <label data-ghost={is_ghost.then_some("")} title={(key == current).then_some(picker.table.summary)}>
                <input type="radio" name={kind} checked={key == current} data-testid={format!("{kind}-{key}")} {onchange} />
                { name_of(key) }
            </label>
        }
    };
    let on_choice =
        filter_callback(&scene.emit, move |key: String| input(&key).map(Command::ApplyInput));
    let is_featured = picker.featured.contains(&current);

    html! {
        <div class="yard-picker">
            <span aria-hidden="true">{ label }</span>
            <div class="yard-choices" role="radiogroup" aria-label={label}>{ for picker.featured.iter().map(button) }</div>
            <div class="yard-list" data-chosen={(!is_featured).then_some("")}>
                <span class="wide" aria-hidden="true">{ if is_featured { scene.translate(Text::BalanceMorePolicies) } else { name_of(current) } }</span>
                <span class="narrow" aria-hidden="true">{ name_of(current) }</span>
                { icon("down") }
                <label><span class="unseen">{ label }</span>{ select(kind, choices, current, "", &on_choice) }</label>
            </div>
        </div>
    }
}

fn load_slider(scene: &Scene) -> Option<Html> {
    let load = Load::at(&scene.frame)?;
    let value = if load.rate > 0.0 && load.rate < 0.1 {
        format_rate(load.rate)
    } else {
        scene.translate_with(Text::BalanceLoadValue, &[&format_trimmed(load.rate, 1)])
    };
    let on_move =
        filter_callback(&scene.emit, |stop| controls::set_load(stop).map(Command::ApplyInput));
    let slider = Slider {
        test_id: "load",
        label: if load.is_varying { Text::BalanceMeanLoad } else { Text::BalanceLoad },
        value,
        stop: load.stop(),
        stop_count: LOAD_PERCENTS.len(),
        is_enabled: load.is_adjustable,
        on_move,
    };
    Some(slider.render(scene))
}

fn workers_slider(scene: &Scene) -> Html {
    let count = controls::workers_in_use(&scene.frame).count();
    let frame = scene.frame.clone();
    let on_move = scene
        .emit
        .reform(move |stop| Command::ApplyInputs(controls::set_worker_count(&frame, stop + 1)));
    let slider = Slider {
        test_id: "workers",
        label: Text::Workers,
        value: count.to_string(),
        stop: count.saturating_sub(1),
        stop_count: WORKERS_MAX.max(count),
        is_enabled: true,
        on_move,
    };
    slider.render(scene)
}

impl Slider {
    fn render(self, scene: &Scene) -> Html {
        let oninput = filter_callback(&self.on_move, |event: InputEvent| {
            event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()
        });
        html! {
            <label class="yard-slider">
                <span>{ scene.translate(self.label) }</span>
                <input type="range" min="0" max={(self.stop_count - 1).to_string()} value={self.stop.to_string()} disabled={is_over(scene) || !self.is_enabled}
                    aria-valuetext={self.value.clone()} data-testid={self.test_id} {oninput} />
                <b aria-hidden="true" data-testid={format!("{}-value", self.test_id)}>{ self.value }</b>
            </label>
        }
    }
}

fn burst_button(scene: &Scene) -> Html {
    let inputs = controls::burst(&scene.frame).into_iter().collect();
    button(scene, "lead-do", "burst", Text::BalanceSendBurst, inputs)
}

/// Renders the button that slows a worker or, after any fault, repairs everything.
fn fault_button(scene: &Scene) -> Html {
    let repairs = controls::repair_all(&scene.frame);
    let (label, inputs) = if repairs.is_empty() {
        (Text::BalanceSlowWorker, controls::slow_a_worker(&scene.frame).into_iter().collect())
    } else {
        (Text::BalanceRepairAll, repairs)
    };
    button(scene, "lead-do secondary", "fault", label, inputs)
}

fn button(
    scene: &Scene,
    class: &'static str,
    test_id: &'static str,
    label: Text,
    inputs: Vec<Input>,
) -> Html {
    let frame = &scene.frame;
    let is_possible = !is_over(scene)
        && inputs.first().is_some_and(|it| input_command(frame, scene.ui.lang, it.clone()).is_ok());
    let onclick = is_possible.then(|| scene.command_callback(Command::ApplyInputs(inputs)));
    html! {
        <button {class} data-testid={test_id} aria-disabled={(!is_possible).to_string()} {onclick}>{ scene.translate(label) }</button>
    }
}
