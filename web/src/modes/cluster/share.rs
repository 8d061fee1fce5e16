//! The dialog for sharing a cluster as a link or a file. Names are anonymised unless the user
//! chooses to keep them.

use super::choices::Choice;
use super::parts::{ViewContext, format_refusal};
use crate::background::cluster::ClusterAnswer;
use crate::page_url;
use crate::state::Scene;
use crate::widgets::dialog::Modal;
use switchyard_api::cluster::NameHandling;
use switchyard_view::share::FRAGMENT_LENGTH_MAX;
use switchyard_view::text::Text;
use yew::{Callback, Html, html};

/// The action of a button in the dialog.
pub enum Request {
    /// Copies this link to the clipboard.
    Copy(String),
    /// Saves the cluster as a file.
    Save,
}

/// Renders the dialog. `answer` is the web worker's reply to the query for a link, and `status` is
/// the outcome of the last request.
pub fn dialog(
    cx: &ViewContext,
    answer: Option<&ClusterAnswer>,
    status: &str,
    request: &Callback<Request>,
) -> Html {
    let is_anonymous = cx.choices.names == NameHandling::Anonymous;
    let toggled_names = if is_anonymous { NameHandling::Kept } else { NameHandling::Anonymous };

    let (link, link_status) = match answer {
        None => (None, cx.translate(Text::ClusterWorking).to_owned()),
        Some(ClusterAnswer::Link(Some(fragment))) if fragment.len() <= FRAGMENT_LENGTH_MAX => {
            (Some(page_url::current().with_fragment(fragment)), String::new())
        }
        Some(ClusterAnswer::Refused(refusal)) => (None, format_refusal(cx.scene.ui.lang, refusal)),
        Some(_) => (None, cx.translate(Text::ClusterNoLink).to_owned()),
    };
    let copied = link.clone().unwrap_or_default();

    html! {
        <Modal scene={cx.scene.clone()} title={Text::ClusterShare} name="cluster-share">
            <p>{ cx.translate(Text::ClusterShareHint) }</p>
            <p>{ cx.translate(Text::ClusterShareLeavesOut) }</p>
            <label class="kube-tick">
                <input type="checkbox" checked={is_anonymous} data-testid="cluster-anonymous" onchange={cx.on_choice.reform(move |_| Choice::Names(toggled_names))} />
                { cx.translate(Text::ClusterAnonymous) }
            </label>
            <p class={if is_anonymous { "soft" } else { "bad" }}>
                { cx.translate(if is_anonymous { Text::ClusterAnonymousHow } else { Text::ClusterNamesVisible }) }
            </p>
            if let Some(link) = &link {
                <input type="text" readonly=true value={link.clone()} aria-label={cx.translate(Text::ClusterLink)} data-testid="cluster-link" />
            }
            <footer>
                <button class="plain main" data-testid="cluster-copy" disabled={link.is_none()} onclick={request.reform(move |_| Request::Copy(copied.clone()))}>
                    { cx.translate(Text::ClusterCopy) }
                </button>
                <button class="plain boxed" data-testid="cluster-save" onclick={request.reform(|_| Request::Save)}>{ cx.translate(Text::ClusterSave) }</button>
                <p role="status" data-testid="cluster-shared">{ if status.is_empty() { &link_status } else { status } }</p>
            </footer>
        </Modal>
    }
}

/// Renders the dialog while no cluster has been read.
pub fn dialog_without_cluster(scene: &Scene) -> Html {
    html! {
        <Modal scene={scene.clone()} title={Text::ClusterShare} name="cluster-share">
            <p>{ scene.translate(Text::ClusterNothingToShare) }</p>
        </Modal>
    }
}
