//! An input that preserves an edit in progress (typing or dragging) across re-renders.
//!
//! Yew writes the `value` of an `<input>` on every render, and playback renders ten times a second.
//! An input that reports on `change` therefore omits `value` and is wrapped in a [`DraftInput`].

use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::html::onchange;
use yew::{AttrValue, Component, Context, Html, NodeRef, Properties};

/// Properties of [`DraftInput`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The committed value.
    pub value: AttrValue,
    /// One `<input>`, or one `<textarea>`, which has the same `value` property.
    pub children: Html,
}

/// A wrapper that writes the committed value to its input only when that value changes or an edit
/// ends.
pub struct DraftInput {
    field: NodeRef,
    /// The value last written.
    written: Option<AttrValue>,
    /// The text with which an edit has ended since the last render. The committed value replaces
    /// it, because the edit may have been rejected or rounded.
    entered: Option<String>,
}

impl Component for DraftInput {
    type Message = Option<String>;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self { field: NodeRef::default(), written: None, entered: None }
    }

    fn update(&mut self, _: &Context<Self>, entered: Option<String>) -> bool {
        self.entered = entered;
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let mut field = cx.props().children.clone();
        if let Html::VTag(tag) = &mut field {
            let tag = Rc::make_mut(tag);
            tag.node_ref = self.field.clone();
            let input = self.field.clone();
            let on_change =
                cx.link().callback(move |_| input.cast::<HtmlInputElement>().map(|it| it.value()));
            tag.add_listener(Rc::new(onchange::Wrapper::new(on_change)));
        }
        field
    }

    fn rendered(&mut self, cx: &Context<Self>, _: bool) {
        let Some(field) = self.field.cast::<HtmlInputElement>() else { return };
        let value = &cx.props().value;
        let is_outdated = match self.entered.take() {
            // A busy page renders late, and by then the user may have begun the next edit.
            Some(entered) => field.value() == entered,
            None => self.written.as_ref() != Some(value),
        };
        // After a write, a browser may not report the end of the edit in progress.
        if is_outdated && field.value() != value.as_str() {
            field.set_value(value);
        }
        self.written = Some(value.clone());
    }
}
