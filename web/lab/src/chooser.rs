//! The chooser of built-in examples: a button that opens a dialog with a search field and a card
//! for each example.

use crate::browser;
use crate::controls::{icon, icon_button};
use crate::protocol::{Catalogue, Example};
use std::rc::Rc;
use switchyard_diagram::Language;
use switchyard_text::translate;
use wasm_bindgen::JsCast;
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::{
    Callback, Component, Context, Html, InputEvent, KeyboardEvent, Properties, TargetCast, html,
};

/// The properties of [`Chooser`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The examples.
    pub catalogue: Rc<Catalogue>,
    /// The name of the current example, or an empty string.
    pub name: String,
    /// The title of the current input.
    pub title: String,
    /// The language of the texts.
    pub language: Language,
    /// Called with the name of the chosen example.
    pub choose: Callback<String>,
}

/// The button and its dialog.
pub struct Chooser {
    /// The contents of the search field, in lower case.
    query: String,
}

impl Component for Chooser {
    /// The new contents of the search field.
    type Message = String;
    type Properties = Props;

    fn create(_cx: &Context<Self>) -> Self {
        Self { query: String::new() }
    }

    fn update(&mut self, _cx: &Context<Self>, words: String) -> bool {
        self.query = words.to_ascii_lowercase();
        true
    }

    fn view(&self, cx: &Context<Self>) -> Html {
        let Props { catalogue, title, language, .. } = cx.props();
        let language = *language;
        let mut groups = Vec::new();
        for (heading, examples) in &catalogue.groups {
            let heading = heading.get(language);
            let found = examples.iter().filter(|it| matches(it, heading, language, &self.query));
            let cards: Vec<Html> = found.map(|example| card(cx.props(), example)).collect();
            if !cards.is_empty() {
                groups.push(
                    html! { <section><h3>{ heading }</h3><div>{ for cards }</div></section> },
                );
            }
        }

        let oninput = cx.link().callback(|event: InputEvent| {
            event.target_unchecked_into::<HtmlInputElement>().value()
        });
        let onkeydown = |event: KeyboardEvent| {
            // During a composition, the keys belong to the input method.
            if event.key() == "Enter" && !event.is_composing() {
                event.prevent_default();
                browser::click_button(".examples button");
            }
        };
        let heading = translate!(language, "Choose a scenario", "选择场景");
        let hint = translate!(language, "Search: Raft, lock, causal …", "搜索：Raft、锁、因果……");
        let close = Callback::from(|_| set_open(false));

        html! {
            <>
                <button class="chooser" data-testid="scenario" aria-haspopup="dialog" onclick={|_| set_open(true)}>
                    <span><span class="soft">{ translate!(language, "Scenario: ", "场景：") }</span>{ title }</span>{ icon("M4 6l4 4 4-4") }
                </button>
                <dialog id="examples" aria-label={heading.clone()}>
                    <h2>{ heading }</h2>
                    <input type="text" aria-label={hint.clone()} placeholder={hint} data-testid="scenario-words" {oninput} {onkeydown} />
                    { icon_button("close", translate!(language, "Close", "关闭"), "M4 4l8 8M12 4l-8 8", Some(close)) }
                    <div class="examples">
                        <p class="soft" role="status">{ groups.is_empty().then(|| translate!(language, "No scenario matches.", "没有匹配的场景。")) }</p>
                        { for groups }
                    </div>
                </dialog>
            </>
        }
    }
}

fn card(props: &Props, example: &Example) -> Html {
    let name = example.name.clone();
    let onclick = props.choose.reform(move |_| {
        set_open(false);
        name.clone()
    });
    html! {
        <button data-testid={format!("choose-{}", example.name)} aria-current={(example.name == props.name).then_some("true")} {onclick}>
            <strong>{ example.title.get(props.language) }</strong>
            <span>{ example.summary.get(props.language) }</span>
        </button>
    }
}

/// Returns whether each word of the lower-case `query` occurs in `example` or its `heading`.
fn matches(example: &Example, heading: &str, language: Language, query: &str) -> bool {
    let (title, summary) = (example.title.get(language), example.summary.get(language));
    let text = format!("{} {title} {summary} {heading}", example.name).to_ascii_lowercase();
    query.split(' ').all(|word| text.contains(word))
}

fn set_open(is_open: bool) {
    let Some(dialog) = browser::query_element("#examples") else { return };
    let dialog: HtmlDialogElement = dialog.unchecked_into();
    if is_open {
        // The call fails only if the dialog is open already.
        let _ = dialog.show_modal();
    } else {
        dialog.close();
    }
}
