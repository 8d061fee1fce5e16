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
    /// The value last written. Reset to `None` after an edit, because the edit may have been
    /// rejected or rounded.
    written: Option<AttrValue>,
}

impl Component for DraftInput {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self { field: NodeRef::default(), written: None }
    }

    fn update(&mut self, _: &Context<Self>, (): ()) -> bool {
        self.written = None;
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let mut field = cx.props().children.clone();
        if let Html::VTag(tag) = &mut field {
            let tag = Rc::make_mut(tag);
            tag.node_ref = self.field.clone();
            tag.add_listener(Rc::new(onchange::Wrapper::new(cx.link().callback(drop))));
        }
        field
    }

    fn rendered(&mut self, cx: &Context<Self>, _: bool) {
        let value = &cx.props().value;
        if self.written.as_ref() != Some(value)
            && let Some(field) = self.field.cast::<HtmlInputElement>()
        {
            field.set_value(value);
            self.written = Some(value.clone());
        }
    }
}
