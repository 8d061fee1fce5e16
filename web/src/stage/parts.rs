//! Components that the gateway, the ring and the cards share.

use crate::browser;
use crate::state::{Command, Selected};
use yew::{Callback, Html, MouseEvent, html};

/// The mark of a node that is cut off from a control node.
pub(super) fn cut_mark(cut: Option<&str>) -> Html {
    let Some(said) = cut else { return html! {} };
    html! { <span class="cut-mark" role="img" aria-label={said.to_owned()} title={said.to_owned()} data-testid="cut">{ "✂" }</span> }
}

/// Opens the inspector on a part of the stage. A key press moves the focus there, and Escape moves it back.
pub(super) fn inspect(emit: &Callback<Command>, subject: Selected) -> Callback<MouseEvent> {
    emit.reform(move |event: MouseEvent| {
        // A click that no pointer made.
        if event.detail() == 0 {
            browser::focus_soon("subject".to_owned());
        }
        Command::Select(subject)
    })
}
