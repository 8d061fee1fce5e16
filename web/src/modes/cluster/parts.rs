//! Shared components of the Kubernetes cluster view: sentences, choosers, long lists, the table of
//! pod moves.

use super::chinese;
use super::choices::{Choice, Choices, ROWS_MAX};
use crate::background::cluster::QueryFailure;
use crate::browser;
use crate::state::{Scene, filter_callback};
use switchyard_api::cluster::{Move, Overview, Sentence, format_duration};
use switchyard_view::text::{Lang, Text};
use yew::{Callback, Event, Html, html};

/// The data from which every part of the cluster view is rendered, and the callback for the user's
/// selections.
pub struct ViewContext<'a> {
    /// The state of the whole page.
    pub scene: &'a Scene,
    pub overview: &'a Overview,
    /// The user's current selections, including the number of rows to show.
    pub choices: &'a Choices,
    pub on_choice: &'a Callback<Choice>,
}

pub fn translate_sentence(lang: Lang, sentence: &Sentence) -> String {
    match lang {
        Lang::En => sentence.text.clone(),
        Lang::Zh => chinese::translate(sentence),
    }
}

pub fn format_refusal(lang: Lang, refusal: &QueryFailure) -> String {
    match refusal {
        QueryFailure::File(message) => message.clone(),
        QueryFailure::Question(sentence) => translate_sentence(lang, sentence),
    }
}

/// Returns a pod's name without its namespace.
pub fn without_namespace(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}

/// Returns a node's name without its domain. An IP address is returned unchanged.
pub fn short_hostname(name: &str) -> &str {
    name.split('.')
        .next()
        .filter(|host| !host.bytes().all(|byte| byte.is_ascii_digit()))
        .unwrap_or(name)
}

/// Formats `part / total` as a CSS percentage.
pub fn css_percent(part: f64, total: f64) -> String {
    format!("{:.2}%", 100.0 * part / total.max(1.0))
}

pub fn option(value: &str, label: &str, chosen: &str) -> Html {
    html! { <option value={value.to_owned()} selected={value == chosen}>{ label }</option> }
}

/// Renders an `<optgroup>`, or nothing if `options` is empty.
pub fn option_group(label: &'static str, options: Vec<Html>) -> Html {
    html! { if !options.is_empty() { <optgroup {label}>{ for options.into_iter() }</optgroup> } }
}

impl ViewContext<'_> {
    pub fn translate(&self, text: Text) -> &'static str {
        self.scene.translate(text)
    }

    pub fn translate_sentence(&self, sentence: &Sentence) -> String {
        translate_sentence(self.scene.ui.lang, sentence)
    }

    pub fn paragraph(&self, sentences: &[Sentence]) -> String {
        let separator = if self.scene.ui.lang == Lang::Zh { "" } else { " " };
        sentences
            .iter()
            .map(|sentence| self.translate_sentence(sentence))
            .collect::<Vec<_>>()
            .join(separator)
    }

    pub fn format_count(&self, count: usize, singular: Text, plural: Text) -> String {
        self.scene.ui.lang.translate_count(count as u64, singular, plural)
    }

    /// Renders a labelled `<select>`. Its key prevents reuse of another selector's element, whose
    /// selection the browser would keep.
    pub fn chooser(
        &self,
        id: &'static str,
        label: Text,
        options: Html,
        choice: fn(String) -> Option<Choice>,
    ) -> Html {
        let onchange = filter_callback(self.on_choice, move |event: Event| {
            choice(browser::selected_value(&event)?)
        });
        html! { <label key={id}><span>{ self.translate(label) }</span><select data-testid={id} {onchange}>{ options }</select></label> }
    }

    pub fn workload_options(&self, chosen: &str) -> Vec<Html> {
        self.overview
            .workloads
            .iter()
            .map(|workload| option(&workload.name, &workload.name, chosen))
            .collect()
    }

    /// Renders the row count and the "show more" button below a list of `total` rows, unless all
    /// are shown.
    pub fn show_more(&self, total: usize) -> Html {
        self.show_more_after(self.choices.rows, total)
    }

    pub fn show_more_after(&self, shown: usize, total: usize) -> Html {
        if total <= shown {
            return html! {};
        }
        let summary = self
            .scene
            .translate_with(Text::ClusterShown, &[&shown.to_string(), &total.to_string()]);
        html! {
            <p class="kube-more">{ summary }
                if self.choices.rows < ROWS_MAX {
                    <button class="plain boxed" onclick={self.on_choice.reform(|_| Choice::MoreRows)}>{ self.translate(Text::ClusterMore) }</button>
                }
            </p>
        }
    }

    /// Renders pod moves on a shared time axis. A bar is hollow while the pod has no node, and
    /// filled while it starts.
    pub fn moves_table(&self, moves: &[&Move]) -> Html {
        let shown = &moves[..moves.len().min(self.choices.rows)];
        let Some(end) = shown.iter().map(|pod_move| pod_move.ready).max() else { return html! {} };

        let bar_style = |from: u64, to: u64| {
            let [left, width] = [from, to.saturating_sub(from)]
                .map(|seconds| css_percent(seconds as f64, end as f64));
            format!("left:{left};width:{width}")
        };
        // A pod goes `down` on its old node, is `bound` to a new one, and becomes `ready`; all are
        // times.
        let row = |pod_move: &&Move| {
            html! {
                <tr>
                    <th scope="row">{ &pod_move.pod }if let Some(note) = &pod_move.note { <small>{ self.translate_sentence(note) }</small> }</th>
                    <td title={pod_move.from.clone()}>{ pod_move.from.as_deref().map_or(self.translate(Text::ClusterNew), short_hostname) }</td>
                    <td title={pod_move.to.clone()}>{ short_hostname(&pod_move.to) }</td>
                    <td class="kube-time">
                        <span class="kube-track" aria-hidden="true">
                            if pod_move.bound > pod_move.down { <i class="kube-waits" ~style={bar_style(pod_move.down, pod_move.bound)} /> }
                            <i ~style={bar_style(pod_move.bound, pod_move.ready)} />
                        </span>
                        <span>{ format_duration(pod_move.ready) }</span>
                    </td>
                </tr>
            }
        };

        let headings =
            [Text::ClusterPod, Text::ClusterFrom, Text::ClusterTo, Text::ClusterReadyAfter];
        html! {
            <section>
                <h3>{ self.translate(Text::ClusterMoves) }
                    <small class="kube-legend" aria-hidden="true">
                        <i class="kube-waits" />{ self.translate(Text::ClusterWaits) }<i />{ self.translate(Text::ClusterStarts) }
                    </small>
                </h3>
                <table class="kube-moves" data-testid="cluster-moves">
                    <thead><tr>{ for headings.map(|heading| html! { <th scope="col">{ self.translate(heading) }</th> }) }</tr></thead>
                    <tbody>{ for shown.iter().map(row) }</tbody>
                </table>
                { self.show_more(moves.len()) }
            </section>
        }
    }

    /// Renders a card with a `cause` and the `names` of the affected objects.
    pub fn card(&self, class: &'static str, title: String, cause: String, names: String) -> Html {
        html! { <li {class}><strong>{ title }</strong><span>{ cause }</span><small>{ names }</small></li> }
    }
}
