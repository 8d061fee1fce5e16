//! A constructed style sheet for dynamic CSS rules. A content security policy that forbids
//! `<style>` elements still allows it, because markup cannot inject one.

use crate::browser;
use js_sys::{Array, Reflect};
use wasm_bindgen::JsCast;
use web_sys::CssStyleSheet;
use yew::{AttrValue, Component, Context, Html, Properties, html};

/// Properties of [`Stylesheet`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The CSS source.
    pub text: AttrValue,
}

/// A component that applies its CSS rules to the document while it is mounted.
pub struct Stylesheet {
    /// The adopted sheet, or `None` if the browser does not support constructed style sheets.
    sheet: Option<CssStyleSheet>,
}

impl Component for Stylesheet {
    type Message = ();
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        let sheet = CssStyleSheet::new().ok();
        if let (Some(adopted), Some(sheet)) = (adopted(), &sheet) {
            adopted.push(sheet);
        }
        Self { sheet }
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        if let Some(sheet) = &self.sheet {
            // Rules that fail to parse are skipped.
            let _ = sheet.replace_sync(&cx.props().text);
        }
        html! {}
    }

    fn destroy(&mut self, _: &Context<Self>) {
        if let (Some(adopted), Some(sheet)) = (adopted(), &self.sheet)
            && let Ok(index) = u32::try_from(adopted.index_of(sheet, 0))
        {
            adopted.splice_many(index, 1, &[]);
        }
    }
}

/// Returns the live `document.adoptedStyleSheets` array.
fn adopted() -> Option<Array> {
    Reflect::get(browser::document()?.as_ref(), &"adoptedStyleSheets".into()).ok()?.dyn_into().ok()
}
