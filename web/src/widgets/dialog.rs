//! A native modal dialog, which traps the focus and closes on Escape.

use super::icons::icon;
use crate::state::{Command, Dialog, Scene};
use switchyard_view::text::Text;
use web_sys::HtmlDialogElement;
use yew::{Children, Event, Html, Properties, component, html, use_effect_with, use_node_ref};

/// Properties of [`Modal`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The shared page state.
    pub scene: Scene,
    /// The dialog's heading.
    pub title: Text,
    /// The dialog's `data-testid`.
    pub name: &'static str,
    /// The dialog's contents.
    pub children: Children,
}

/// Renders a modal dialog with a heading and a close button.
#[component]
pub fn Modal(props: &Props) -> Html {
    let Props { scene, title, name, children } = props;
    let dialog = use_node_ref();
    let dialog_ref = dialog.clone();
    use_effect_with((), move |()| {
        let opened = dialog_ref.cast::<HtmlDialogElement>();
        if let Some(dialog) = &opened {
            // This cannot fail: the new element is in the document and not yet open.
            let _ = dialog.show_modal();
        }
        // Close the dialog before it is removed, so that the browser restores the focus.
        move || {
            if let Some(dialog) = opened {
                dialog.close();
            }
        }
    });

    let close = scene.command_callback::<yew::MouseEvent>(Command::CloseDialog);
    let oncancel = {
        let emit = scene.emit.clone();
        move |event: Event| {
            event.prevent_default();
            emit.emit(Command::CloseDialog);
        }
    };
    // A click outside closes only the dialogs in which it cannot lose the user's work.
    let closedby = matches!(scene.ui.dialog, Dialog::Menu | Dialog::Share | Dialog::Scenarios)
        .then_some("any");

    html! {
        <dialog ref={dialog} class="leaf" aria-label={scene.translate(*title)} data-testid={*name} {closedby} {oncancel}>
            <header>
                <h2>{ scene.translate(*title) }</h2>
                <button class="round" aria-label={scene.translate(Text::Close)} title={scene.translate(Text::Close)} onclick={close}>{ icon("close") }</button>
            </header>
            { children.clone() }
        </dialog>
    }
}
