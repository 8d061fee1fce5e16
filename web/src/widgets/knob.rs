//! The knob, a control for a scenario's adjustable parameter: a slider for a quantity, or labelled
//! segments or a menu for named alternatives.

use super::setting::select;
use crate::state::{Command, Scene, filter_callback};
use switchyard_view::frame::Frame;
use switchyard_view::numbers::format_decimal;
use switchyard_view::pictures::Knob;
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, html};

/// Renders the knob if the page shows the diagram of the scenario's topic and that has one, unless
/// the user has changed a policy manually.
pub fn parameter_knob(scene: &Scene) -> Html {
    let frame = &scene.frame;
    // The sandbox changes its policies while it runs, instead of starting again.
    let has_knob = !frame.is_scheduling_sandbox
        && !has_manual_policy_change(frame)
        && !scene.ui.replaces_knob();
    html! { if scene.ui.shows_picture(frame) && has_knob { { control(scene) } } }
}

/// Returns whether the user has changed a policy manually. The knob and the headline (the run's
/// summary line) must then stop naming the scenario's policy.
pub fn has_manual_policy_change(frame: &Frame) -> bool {
    frame
        .session()
        .inputs()
        .iter()
        .any(|step| step.at <= frame.view.now && step.input.sets_policy())
}

fn control(scene: &Scene) -> Html {
    // `chosen` is the index of the user's choice, and `knob.chosen` that of the scenario's own
    // value.
    let Some((knob, chosen)) = scene.knob_comparison.knob() else { return html! {} };
    // In presentations and in a figure's footer, the knob shares one line with other controls.
    if knob.is_numeric || scene.ui.presentation.is_some() {
        slider(scene, knob, chosen)
    } else if scene.ui.embed.is_some_and(|embed| !embed.headline) {
        menu(scene, knob, chosen)
    } else {
        segments(scene, knob, chosen)
    }
}

fn menu(scene: &Scene, knob: &Knob, chosen: usize) -> Html {
    let keys: Vec<_> = (0..knob.choices.len()).map(|index| index.to_string()).collect();
    let options: Vec<_> =
        keys.iter().zip(&knob.choices).map(|(key, choice)| (&**key, &*choice.label)).collect();
    let on_change =
        filter_callback(&scene.emit, |key: String| key.parse().ok().map(Command::SetKnob));
    html! {
        <label class="knob" title={scene.translate(Text::KnobReruns)}>
            <span>{ &knob.label }</span>
            { select("knob", &options, &chosen.to_string(), "", &on_change) }
        </label>
    }
}

fn slider(scene: &Scene, knob: &Knob, chosen: usize) -> Html {
    let value = knob.choices.get(chosen).map_or_else(String::new, |choice| choice.label.clone());
    let last = (knob.choices.len() - 1).max(1);
    let oninput = filter_callback(&scene.emit, |event: InputEvent| {
        event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok().map(Command::SetKnob)
    });
    html! {
        <label class="knob" title={scene.translate(Text::KnobReruns)}>
            <span>{ &knob.label }</span>
            <b data-testid="knob-value" aria-hidden="true">{ &value }</b>
            <input type="range" min="0" max={last.to_string()} value={chosen.to_string()} data-testid="knob"
                aria-valuetext={value.clone()} {oninput} ~style={format!("--own:{}", format_decimal(knob.chosen as f64 / last as f64, 3))} />
        </label>
    }
}

fn segments(scene: &Scene, knob: &Knob, chosen: usize) -> Html {
    let [current, baseline] = &scene.knob_comparison.outcomes;
    let outcome = |index: usize| {
        let running = if index == chosen {
            current.as_deref()
        } else if index == knob.chosen {
            baseline.as_deref()
        } else {
            None
        };
        running.or_else(|| scene.ui.knob.as_ref()?.tried_outcome(index))
    };

    // Each segment shows the headline's metric, or else a metric that differs for some tried value.
    let first_difference =
        |index| Some(outcome(index)?.differences(outcome(knob.chosen)?).first()?.label);
    let metric = [chosen].into_iter().chain(0..knob.choices.len()).find_map(first_difference);
    let value = |index| outcome(index)?.value(metric?);

    html! {
        <div class="knob named" role="radiogroup" aria-labelledby="knob-name" title={scene.translate(Text::KnobReruns)}>
            <span id="knob-name">{ &knob.label }if let Some(metric) = metric { <small>{ scene.translate(metric) }</small> }</span>
            <div class="knob-choices">
                { for knob.choices.iter().enumerate().map(|(index, choice)| html! {
                    <label title={choice.label.clone()} data-testid={(index == chosen).then_some("knob-value")}>
                        <input type="radio" name="knob" checked={index == chosen} data-testid={format!("knob-{index}")}
                            onchange={scene.emit.reform(move |_| Command::SetKnob(index))} />
                        { choice.short_label() }
                        if let Some(value) = value(index) { <small>{ value }</small> }
                    </label>
                }) }
            </div>
        </div>
    }
}
