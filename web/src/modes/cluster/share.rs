//! The sheet on which a cluster becomes a link or a file, with anonymous names unless the reader keeps them.

use super::choices::Choice;
use super::parts::{ViewContext, format_refusal};
use crate::address;
use crate::background::cluster::Answer;
use crate::widgets::dialog::Modal;
use switchyard::cluster::Names;
use switchyard_picture::share::FRAGMENT_MAX;
use switchyard_picture::text::Text;
use yew::{Callback, Html, html};

/// What the sheet's buttons do.
pub enum Request {
    Copy(String),
    Save,
}

/// `answer` is the worker's to the question for a link; `told` says what became of the last request.
pub fn dialog(board: &ViewContext, answer: Option<&Answer>, told: &str, request: &Callback<Request>) -> Html {
    let is_anonymous = board.choices.names == Names::Anonymous;
    let other = if is_anonymous { Names::Kept } else { Names::Anonymous };
    let (link, state) = match answer {
        None => (None, board.translate(Text::ClusterWorking).to_owned()),
        Some(Answer::Link(Some(fragment))) if fragment.len() <= FRAGMENT_MAX => {
            (Some(address::link(fragment)), String::new())
        }
        Some(Answer::Refused(refusal)) => (None, format_refusal(board.scene.ui.lang, refusal)),
        Some(_) => (None, board.translate(Text::ClusterNoLink).to_owned()),
    };
    let copied = link.clone().unwrap_or_default();
    html! {
        <Modal scene={board.scene.clone()} title={Text::ClusterShare} name="cluster-share">
            <p>{ board.translate(Text::ClusterShareWhat) }</p>
            <label class="kube-tick">
                <input type="checkbox" checked={is_anonymous} data-testid="cluster-anonymous" onchange={board.choose.reform(move |_| Choice::Names(other))} />
                { board.translate(Text::ClusterAnonymous) }
            </label>
            <p class={if is_anonymous { "soft" } else { "bad" }}>
                { board.translate(if is_anonymous { Text::ClusterAnonymousHow } else { Text::ClusterNamesStay }) }
            </p>
            if let Some(link) = &link {
                <input type="text" readonly=true value={link.clone()} aria-label={board.translate(Text::ClusterLink)} data-testid="cluster-link" />
            }
            <footer>
                <button class="plain main" data-testid="cluster-copy" disabled={link.is_none()} onclick={request.reform(move |_| Request::Copy(copied.clone()))}>
                    { board.translate(Text::ClusterCopy) }
                </button>
                <button class="plain boxed" data-testid="cluster-save" onclick={request.reform(|_| Request::Save)}>{ board.translate(Text::ClusterSave) }</button>
                <p role="status" data-testid="cluster-shared">{ if told.is_empty() { &state } else { told } }</p>
            </footer>
        </Modal>
    }
}
