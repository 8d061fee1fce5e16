//! The panic report: the message, the seed and the last commands, ready to be copied.
//!
//! The report is built without Yew, which may be the cause of the panic. The page's state is
//! unreliable after a panic, so the only recovery offered is a reload.

use crate::{browser, page_url};
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::panic::PanicHookInfo;
use switchyard_view::text::{Lang, Text};
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Document, Element, HtmlTextAreaElement};

/// Maximum number of recent actions in the report.
const ACTIONS_MAX: usize = 20;

thread_local! {
    static SEED: Cell<u64> = const { Cell::new(0) };
    static ACTIONS: RefCell<VecDeque<String>> = const { RefCell::new(VecDeque::new()) };
    static HAS_PANICKED: Cell<bool> = const { Cell::new(false) };
}

/// Records the seed of the current run for the report.
pub fn remember_seed(seed: u64) {
    SEED.set(seed);
}

/// Records `action` for the report, dropping the oldest beyond `ACTIONS_MAX`.
pub fn record_action(action: String) {
    ACTIONS.with_borrow_mut(|actions| {
        if actions.len() == ACTIONS_MAX {
            actions.pop_front();
        }
        actions.push_back(action);
    });
}

/// Returns whether the program has panicked. Its state must not be used after that.
pub fn has_panicked() -> bool {
    HAS_PANICKED.get()
}

/// Shows the report for the first panic. Called by the panic hook.
pub fn show(info: &PanicHookInfo<'_>) {
    if HAS_PANICKED.replace(true) {
        return;
    }
    let actions = ACTIONS.try_with(|actions| {
        actions
            .try_borrow()
            .map_or_else(|_| Vec::new(), |actions| actions.iter().cloned().collect::<Vec<_>>())
    });
    let address = page_url::current();
    let report = format!(
        "Switchyard {}\n{info}\nseed: {}\naddress: {}\nlast actions:\n  {}\n",
        env!("CARGO_PKG_VERSION"),
        SEED.get(),
        address.with_fragment(&address.fragment),
        actions.unwrap_or_default().join("\n  "),
    );
    if let Some(document) = browser::document() {
        // If this fails, for example without a `<body>`, there is nowhere to report it.
        let _ = build(&document, &report);
    }
}

fn build(document: &Document, report: &str) -> Result<(), JsValue> {
    let lang = Lang::from_tag(
        &browser::root_element().and_then(|root| root.get_attribute("lang")).unwrap_or_default(),
    );
    let create_element = |tag: &str, class: &str, text: &str| -> Result<Element, JsValue> {
        let element = document.create_element(tag)?;
        element.set_class_name(class);
        element.set_text_content(Some(text));
        Ok(element)
    };

    let dialog = create_element("div", "crash", "")?;
    dialog.set_attribute("role", "alertdialog")?;
    dialog.set_attribute("data-testid", "crash-box")?;
    dialog.append_child(&*create_element("h2", "", lang.translate(Text::PanicTitle))?)?;
    dialog.append_child(&*create_element("p", "", lang.translate(Text::PanicText))?)?;

    let text: HtmlTextAreaElement = create_element("textarea", "", "")?.unchecked_into();
    text.set_value(report);
    text.set_read_only(true);
    dialog.append_child(&text)?;

    let copy = create_element("button", "plain boxed", lang.translate(Text::CopyText))?;
    let on_copy = Closure::<dyn Fn()>::new(move || {
        text.select();
        // The text is selected, so the user can copy it manually if the browser refuses.
        drop(browser::copy_to_clipboard(&text.value()));
    });
    copy.add_event_listener_with_callback("click", on_copy.as_ref().unchecked_ref())?;
    on_copy.forget();
    dialog.append_child(&copy)?;

    let reload = create_element("button", "plain", lang.translate(Text::Reload))?;
    let on_reload = Closure::<dyn Fn()>::new(|| {
        if let Some(window) = browser::window() {
            let _ = window.location().reload();
        }
    });
    reload.add_event_listener_with_callback("click", on_reload.as_ref().unchecked_ref())?;
    on_reload.forget();
    dialog.append_child(&reload)?;

    document.body().ok_or(JsValue::NULL)?.append_child(&dialog)?;
    Ok(())
}
