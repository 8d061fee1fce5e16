//! Labelled drop-down lists and check boxes.

use crate::browser;
use crate::state::{Scene, filter_callback};
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::TargetCast;
use yew::{AttrValue, Callback, Event, Html, html};

/// Renders a drop-down list of `(value, label)` options. `on_select` receives the index of the
/// chosen one. `scene` is the page's state, which determines the label's language.
pub(crate) fn labelled_select(
    scene: &Scene,
    label: Text,
    id: &'static str,
    options: &[(String, String)],
    current: &str,
    on_select: Callback<usize>,
) -> Html {
    let values: Vec<String> = options.iter().map(|(value, _)| value.clone()).collect();
    let onchange = filter_callback(&on_select, move |event: Event| {
        let chosen = browser::selected_value(&event)?;
        values.iter().position(|value| *value == chosen)
    });
    html! {
        <label>
            <span>{ scene.translate(label) }</span>
            <select data-testid={id} {onchange}>
                { for options.iter().map(|(value, name)| html! {
                    <option value={value.clone()} selected={value == current}>{ name }</option>
                }) }
            </select>
        </label>
    }
}

pub(crate) fn checkbox(
    scene: &Scene,
    label: Text,
    id: impl Into<AttrValue>,
    checked: bool,
    on_toggle: Callback<bool>,
) -> Html {
    named_checkbox(scene.translate(label), id, checked, on_toggle)
}

/// Renders a check box whose label is not in the catalogue of texts.
pub(crate) fn named_checkbox(
    label: &str,
    id: impl Into<AttrValue>,
    checked: bool,
    on_toggle: Callback<bool>,
) -> Html {
    let onchange = filter_callback(&on_toggle, |event: Event| {
        event.target_dyn_into::<HtmlInputElement>().map(|input| input.checked())
    });
    html! {
        <label class="tick"><input type="checkbox" data-testid={id.into()} {checked} {onchange} />{ label }</label>
    }
}
