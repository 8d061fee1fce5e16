//! The reference panel of the script editor: sliders for the script's parameters, and the variables
//! available to its role (the kind of policy that it implements) with their current values.

use crate::modes::script::state::ScriptRequest;
use crate::state::{Command, Scene, filter_callback};
use switchyard_api::script::{Role, Slider};
use switchyard_view::numbers::format_trimmed;
use switchyard_view::text::{Text, script_name_help};
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, html};

/// Minimum number of steps of a slider for a real-valued parameter.
const SLIDER_STEPS_MIN: f64 = 100.0;
/// The functions that a script may define besides that of its role.
const OPTIONAL_FUNCTIONS: [(&str, Text); 4] = [
    ("preemptive", Text::ScriptPreemptive),
    ("quantum", Text::ScriptQuantum),
    ("enqueued", Text::ScriptEnqueued),
    ("dequeued", Text::ScriptDequeued),
];

/// Renders a slider for each parameter that the script declares. `scene` holds the page's state and
/// its command callback.
pub fn sliders(scene: &Scene, sliders: &[Slider]) -> Html {
    let render_slider = |slider: &Slider| {
        let name = slider.name.clone();
        let oninput = filter_callback(&scene.emit, move |event: InputEvent| {
            let value = event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()?;
            Some(Command::to_mode(ScriptRequest::SetParam(name.clone(), value)))
        });
        // A power of 10 keeps round values, such as the default, among the positions.
        let step = if slider.is_whole {
            1.0
        } else {
            10_f64.powf(((slider.max - slider.min) / SLIDER_STEPS_MIN).log10().floor())
        };
        let [min, max, step, value] =
            [slider.min, slider.max, step, slider.value].map(|number| number.to_string());
        html! {
            <label key={slider.name.clone()} class="desk-slider">
                <code>{ &slider.name }</code>
                <input type="range" {min} {max} {step} {value} data-testid={format!("slider-{}", slider.name)} {oninput} />
                <b aria-hidden="true">{ format_trimmed(slider.value, 4) }</b>
            </label>
        }
    };
    html! { if !sliders.is_empty() { <div class="desk-sliders">{ for sliders.iter().map(render_slider) }</div> } }
}

/// Renders the table of the parameters, variables and optional functions available to the script.
pub fn reference_table(scene: &Scene, role: Role, sliders: &[Slider]) -> Html {
    let values = scene.frame.session().world().script_values(role);
    let row = |name: &str, help: &str, value: Option<String>| {
        html! { <tr><th scope="row"><code>{ name }</code></th><td>{ help }</td><td>{ value }</td></tr> }
    };

    // List the `node.` variables first, because a balancer depends on them and the list may scroll.
    let (node_variables, others): (Vec<_>, Vec<_>) =
        role.names().partition(|name| name.name.starts_with("node."));
    let variables = node_variables.into_iter().chain(others).map(|name| {
        let value = values
            .iter()
            .find(|(candidate, _)| *candidate == name.name)
            .map(|(_, value)| value.clone());
        row(name.name, script_name_help(scene.ui.lang, &name), value)
    });
    let declared = sliders.iter().map(|slider| {
        row(
            &slider.name,
            scene.translate(Text::ScriptSlider),
            Some(format_trimmed(slider.value, 4)),
        )
    });
    let optional = role.functions().iter().filter_map(|(name, arguments)| {
        let help = OPTIONAL_FUNCTIONS.iter().find(|(candidate, _)| candidate == name)?.1;
        Some(row(&format!("fn {name}({})", arguments.join(", ")), scene.translate(help), None))
    });

    html! {
        <section class="desk-names" data-testid="script-names" aria-label={scene.translate(Text::ScriptNames)} tabindex="0">
            <table>
                <thead><tr>
                    <th scope="col">{ scene.translate(Text::ScriptNames) }</th>
                    <th scope="col"><span class="unseen">{ scene.translate(Text::ScriptMeaning) }</span></th>
                    <th scope="col">{ scene.translate(Text::ScriptCurrentValue) }</th>
                </tr></thead>
                <tbody>{ for declared.chain(variables).chain(optional) }{ row("const a = param(5, 0, 9);", scene.translate(Text::ScriptParam), None) }</tbody>
            </table>
        </section>
    }
}
