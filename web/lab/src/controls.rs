//! Fields and signs that several parts of the page have.

use switchyard_diagram::Language;
use switchyard_text::translate;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::{
    AttrValue, Callback, Event, Html, MouseEvent, NodeRef, Properties, TargetCast, component, html, use_effect,
    use_node_ref,
};

/// A drop-down list.
#[derive(PartialEq, Properties)]
pub struct SelectProps {
    /// Its id, which its label names.
    pub id: AttrValue,
    /// The value of the chosen line.
    pub value: String,
    /// Another line was chosen.
    pub choose: Callback<String>,
    /// The lines.
    pub children: Html,
}

/// A drop-down list that shows `value`: a browser ignores the attribute `selected` once a reader has chosen.
#[component]
pub fn Select(props: &SelectProps) -> Html {
    let node = use_node_ref();
    let shown = node.clone();
    let value = props.value.clone();
    use_effect(move || {
        if let Some(select) = shown.cast::<HtmlSelectElement>() {
            select.set_value(&value);
        }
    });
    let onchange = props.choose.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    html! { <select ref={node} id={&props.id} data-testid={&props.id} {onchange}>{ props.children.clone() }</select> }
}

/// A field for a whole number from 1 to `max`. The browser checks it before its form is sent, and keeps what is typed.
#[derive(PartialEq, Properties)]
pub struct NumberProps {
    /// Where [`number_value`] finds it.
    pub node: NodeRef,
    /// Its name in tests.
    pub id: AttrValue,
    /// Its label.
    pub label: String,
    /// What an empty field stands for, as it is shown.
    pub placeholder: String,
    /// The highest value.
    pub max: u64,
}

/// A labelled field for a number.
#[component]
pub fn Number(props: &NumberProps) -> Html {
    html! {
        <label>{ &props.label }
            <input ref={&props.node} type="number" min="1" max={props.max.to_string()} placeholder={props.placeholder.clone()} data-testid={&props.id} />
        </label>
    }
}

/// What a [`Number`] holds; `None` while it is empty.
pub fn number_value(node: &NodeRef) -> Option<u64> {
    let value = node.cast::<HtmlInputElement>()?.value_as_number();
    (value >= 1.0).then_some(value as u64)
}

/// A count with commas between its thousands.
pub fn format_count(number: u64) -> String {
    if number < 1000 { number.to_string() } else { format!("{},{:03}", format_count(number / 1000), number % 1000) }
}

/// A sign of one stroke, beside words or a label.
pub fn icon(path: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg> }
}

/// A button with an icon for its label. Without `onclick` it is `aria-disabled`: a `disabled` one would lose the focus.
pub fn icon_button(id: &'static str, label: String, path: &'static str, onclick: Option<Callback<MouseEvent>>) -> Html {
    let disabled = onclick.is_none().to_string();
    html! {
        <button data-testid={id} title={label.clone()} aria-label={label} aria-disabled={disabled} {onclick}>{ icon(path) }</button>
    }
}

/// A tick, a cross or a question mark.
pub fn verdict_sign(holds: Option<bool>) -> Html {
    let (class, path) = match holds {
        Some(true) => ("sign good", "M4.5 8.4l2.4 2.4 4.6-5.2"),
        Some(false) => ("sign bad", "M5.2 5.2l5.6 5.6M10.8 5.2l-5.6 5.6"),
        None => ("sign", "M6 6.2a2 2 0 1 1 3 1.7c-.7.4-1 .8-1 1.5M8 11.6v.1"),
    };
    html! { <span {class}>{ icon(path) }</span> }
}

/// What went wrong.
pub fn error_alert(id: &'static str, words: &str) -> Html {
    html! { <p class="problem" role="alert" data-testid={id}>{ words }</p> }
}

/// The sentence for a worker that did not load or has crashed.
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
    fn thousands_are_set_apart() {
        assert_eq!([0, 999, 1000, 296_448, 1_000_005].map(format_count), ["0", "999", "1,000", "296,448", "1,000,005"]);
    }
}
