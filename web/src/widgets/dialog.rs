//! A sheet: a native modal dialog, which traps the focus and closes on Escape.

use super::icons::icon;
use crate::state::{Command, Scene};
use switchyard_picture::text::Text;
use web_sys::HtmlDialogElement;
use yew::{Children, Event, Html, Properties, component, html, use_effect_with, use_node_ref};

/// What a leaf is made of.
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The page.
    pub scene: Scene,
    /// Its heading.
    pub title: Text,
    /// Its name for tests.
    pub name: &'static str,
    /// What stands on it.
    pub children: Children,
}

/// A leaf over the page.
#[component]
pub fn Modal(props: &Props) -> Html {
    let Props { scene, title, name, children } = props;
    let dialog = use_node_ref();
    let shown = dialog.clone();
    use_effect_with((), move |()| {
        let opened = shown.cast::<HtmlDialogElement>();
        if let Some(dialog) = &opened {
            // It was just made, so it is in the document and not yet open.
            let _ = dialog.show_modal();
        }
        // Closed before it goes, so that the focus goes back to where it was.
        move || {
            if let Some(dialog) = opened {
                dialog.close();
            }
        }
    });
    let close = scene.on::<yew::MouseEvent>(Command::CloseDialog);
    let oncancel = {
        let emit = scene.emit.clone();
        move |event: Event| {
            event.prevent_default();
            emit.emit(Command::CloseDialog);
        }
    };
    html! {
        <dialog ref={dialog} class="leaf" aria-label={scene.translate(*title)} data-testid={*name} {oncancel}>
            <header>
                <h2>{ scene.translate(*title) }</h2>
                <button class="round" aria-label={scene.translate(Text::Close)} title={scene.translate(Text::Close)} onclick={close}>{ icon("close") }</button>
            </header>
            { children.clone() }
        </dialog>
    }
}
