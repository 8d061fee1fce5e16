//! Form fields and icons shared by several parts of the page.

use switchyard_diagram::Language;
use switchyard_text::translate;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{
    AttrValue, Callback, Event, Html, MouseEvent, NodeRef, Properties, TargetCast, component, html,
    use_effect, use_node_ref,
};

/// The properties of [`Select`].
#[derive(PartialEq, Properties)]
pub struct SelectProps {
    /// The element's ID, which its label refers to.
    pub id: AttrValue,
    /// The value of the selected option.
    pub value: String,
    /// Called with the value of a newly selected option.
    pub choose: Callback<String>,
    /// The `<option>` elements.
    pub children: Html,
}

/// A drop-down list that always shows `value`. It is set by an effect, because browsers ignore the
/// `selected` attribute once the user has chosen.
#[component]
pub fn Select(props: &SelectProps) -> Html {
    let node = use_node_ref();
    let select_ref = node.clone();
    let value = props.value.clone();
    use_effect(move || {
        if let Some(select) = select_ref.cast::<HtmlSelectElement>() {
            select.set_value(&value);
        }
    });
    let onchange = props
        .choose
        .reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    html! { <select ref={node} id={&props.id} data-testid={&props.id} {onchange}>{ props.children.clone() }</select> }
}

/// The properties of [`NumberField`], a field for an integer from 1 to `max`. The browser holds the
/// typed value and validates it on submit.
#[derive(PartialEq, Properties)]
pub struct NumberFieldProps {
    /// The reference through which [`number_value`] reads the field.
    pub node: NodeRef,
    /// The field's test ID.
    pub id: AttrValue,
    /// The field's label.
    pub label: String,
    /// The displayed default, which applies while the field is empty.
    pub placeholder: String,
    /// The highest value.
    pub max: u64,
}

/// A labelled field for a number.
#[component]
pub fn NumberField(props: &NumberFieldProps) -> Html {
    html! {
        <label>{ &props.label }
            <input ref={&props.node} type="number" min="1" max={props.max.to_string()} placeholder={props.placeholder.clone()} data-testid={&props.id} />
        </label>
    }
}

/// Returns the value of a [`NumberField`] field, or `None` if it is empty or below 1.
pub fn number_value(node: &NodeRef) -> Option<u64> {
    let value = node.cast::<HtmlInputElement>()?.value_as_number();
    (value >= 1.0).then_some(value as u64)
}

/// Formats `number` with commas as thousands separators.
pub fn format_count(number: u64) -> String {
    if number < 1000 {
        number.to_string()
    } else {
        format!("{},{:03}", format_count(number / 1000), number % 1000)
    }
}

/// Renders a decorative icon from one SVG path, to accompany a text or label.
pub fn icon(path: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}

/// Renders an icon button. If `onclick` is `None` it is marked `aria-disabled`, because a
/// `disabled` button would lose the focus.
pub fn icon_button(
    id: &'static str,
    label: String,
    path: &'static str,
    onclick: Option<Callback<MouseEvent>>,
) -> Html {
    let disabled = onclick.is_none().to_string();
    html! {
        <button data-testid={id} title={label.clone()} aria-label={label} aria-disabled={disabled} {onclick}>{ icon(path) }</button>
    }
}

/// Renders a tick, a cross, or a question mark for an unknown verdict.
pub fn verdict_icon(holds: Option<bool>) -> Html {
    let (class, path) = match holds {
        Some(true) => ("sign good", "M4.5 8.4l2.4 2.4 4.6-5.2"),
        Some(false) => ("sign bad", "M5.2 5.2l5.6 5.6M10.8 5.2l-5.6 5.6"),
        None => ("sign", "M6 6.2a2 2 0 1 1 3 1.7c-.7.4-1 .8-1 1.5M8 11.6v.1"),
    };
    html! { <span {class}>{ icon(path) }</span> }
}

/// Renders an error message as an alert.
pub fn error_alert(id: &'static str, message: &str) -> Html {
    html! { <p class="problem" role="alert" data-testid={id}>{ message }</p> }
}

/// Returns the message for a web worker that failed to load or has crashed.
pub fn worker_lost_message(language: Language, reason: &str) -> String {
    translate!(
        language,
        "The program in the background stopped, or did not load. Try again. {reason}",
        "后台程序已停止，或者没有加载成功。请重试。{reason}"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn format_count_separates_thousands() {
        assert_eq!(
            [0, 999, 1000, 296_448, 1_000_005].map(format_count),
            ["0", "999", "1,000", "296,448", "1,000,005"]
        );
    }
}
