//! Components shared by the parts of the cluster diagram: the gateway, the ring of control nodes
//! and the worker cards.

use crate::browser;
use crate::state::{Command, SelectedItem};
use yew::{Callback, Html, MouseEvent, html};

/// Renders the scissors icon of a node that is partitioned from a control node, or nothing if there
/// is no label.
pub(super) fn partition_icon(partition_label: Option<&str>) -> Html {
    let Some(label) = partition_label else { return html! {} };
    html! { <span class="cut-mark" role="img" aria-label={label.to_owned()} title={label.to_owned()} data-testid="cut">{ "✂" }</span> }
}

/// Returns a click handler that opens the inspector (the details panel) on `subject`. Keyboard
/// activation also moves the focus there, and Escape moves it back.
pub(super) fn inspect_on_click(
    emit: &Callback<Command>,
    subject: SelectedItem,
) -> Callback<MouseEvent> {
    emit.reform(move |event: MouseEvent| {
        // A click count of 0 means that the click did not come from a pointer.
        if event.detail() == 0 {
            browser::focus_soon("subject".to_owned());
        }
        Command::Select(subject)
    })
}
