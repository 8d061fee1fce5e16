//! Labelled choosers and check boxes.

use crate::browser;
use crate::state::{Scene, filter_callback};
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::TargetCast;
use yew::{AttrValue, Callback, Event, Html, html};

pub(crate) fn chooser(
    scene: &Scene,
    label: Text,
    id: &'static str,
    options: &[(String, String)],
    current: &str,
    choose: Callback<usize>,
) -> Html {
    let values: Vec<String> = options.iter().map(|(value, _)| value.clone()).collect();
    let onchange = filter_callback(&choose, move |event: Event| {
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
    set: Callback<bool>,
) -> Html {
    let onchange =
        filter_callback(&set, |event: Event| event.target_dyn_into::<HtmlInputElement>().map(|input| input.checked()));
    html! {
        <label class="tick"><input type="checkbox" data-testid={id.into()} {checked} {onchange} />{ scene.translate(label) }</label>
    }
}
