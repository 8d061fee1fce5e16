//! A field that keeps what is being typed or dragged while the page is drawn anew.
//!
//! Yew writes the `value` of an `<input>` at every render, and a playing run renders ten times a second. A field that reports
//! on `change` therefore has no `value` of its own, and stands in a [`DraftInput`].

use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::html::onchange;
use yew::{AttrValue, Component, Context, Html, NodeRef, Properties};

/// A field and its value.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The value in force.
    pub value: AttrValue,
    /// One `<input>`.
    pub children: Html,
}

/// Writes the value in force into its field when that value changes, and when an edit ends.
pub struct DraftInput {
    field: NodeRef,
    /// The value that was written last; `None` once an edit has ended, which may have been refused or rounded.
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
