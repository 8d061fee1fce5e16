//! Shared components of the cluster view: sentences, choosers, long lists, the table of moves.

use super::chinese;
use super::choices::{Choice, Choices, ROWS_MAX};
use crate::browser;
use crate::state::{Scene, filter_callback};
use switchyard::cluster::{Move, Overview, Refusal, Sentence, span};
use switchyard_picture::text::{Lang, Text, TranslateError as _};
use yew::{Callback, Event, Html, html};

/// What every part of the view is a function of, and where choices go.
pub struct ViewContext<'a> {
    pub scene: &'a Scene,
    pub overview: &'a Overview,
    pub choices: &'a Choices,
    pub choose: &'a Callback<Choice>,
}

pub fn translated(lang: Lang, sentence: &Sentence) -> String {
    match lang {
        Lang::En => sentence.text.clone(),
        Lang::Zh => chinese::translated(sentence),
    }
}

pub fn format_refusal(lang: Lang, refusal: &Refusal) -> String {
    match refusal {
        Refusal::File { name, problem } => format!("{name}: {}", lang.translate_error(problem)),
        Refusal::Question(sentence) => translated(lang, sentence),
    }
}

/// A pod without its namespace.
pub fn short_name(name: &str) -> &str {
    name.rsplit('/').next().unwrap_or(name)
}

/// A node's name without its domain. An address is left whole.
pub fn host(name: &str) -> &str {
    name.split('.').next().filter(|host| !host.bytes().all(|byte| byte.is_ascii_digit())).unwrap_or(name)
}

/// A share as a length in a style.
pub fn percent(part: f64, whole: f64) -> String {
    format!("{:.2}%", 100.0 * part / whole.max(1.0))
}

pub fn option(value: &str, label: &str, chosen: &str) -> Html {
    html! { <option value={value.to_owned()} selected={value == chosen}>{ label }</option> }
}

/// Options under a heading; nothing without options.
pub fn group(label: &'static str, options: Vec<Html>) -> Html {
    html! { if !options.is_empty() { <optgroup {label}>{ for options.into_iter() }</optgroup> } }
}

impl ViewContext<'_> {
    pub fn translate(&self, text: Text) -> &'static str {
        self.scene.translate(text)
    }

    pub fn translated(&self, sentence: &Sentence) -> String {
        translated(self.scene.ui.lang, sentence)
    }

    pub fn paragraph(&self, sentences: &[Sentence]) -> String {
        let between = if self.scene.ui.lang == Lang::Zh { "" } else { " " };
        sentences.iter().map(|sentence| self.translated(sentence)).collect::<Vec<_>>().join(between)
    }

    pub fn count(&self, count: usize, one: Text, many: Text) -> String {
        self.scene.ui.lang.count(count as u64, one, many)
    }

    /// A labelled chooser. Its key makes it anew where another stood, whose selection the browser would keep.
    pub fn chooser(&self, id: &'static str, label: Text, options: Html, choice: fn(String) -> Option<Choice>) -> Html {
        let onchange = filter_callback(self.choose, move |event: Event| choice(browser::selected_value(&event)?));
        html! { <label key={id}><span>{ self.translate(label) }</span><select data-testid={id} {onchange}>{ options }</select></label> }
    }

    pub fn workloads(&self, chosen: &str) -> Vec<Html> {
        self.overview.workloads.iter().map(|it| option(&it.name, &it.name, chosen)).collect()
    }

    /// What stands under a list of `all` rows of which not all are shown.
    pub fn show_more(&self, all: usize) -> Html {
        self.show_more_after(self.choices.rows, all)
    }

    pub fn show_more_after(&self, shown: usize, all: usize) -> Html {
        if all <= shown {
            return html! {};
        }
        let told = self.scene.fill(Text::ClusterShown, &[&shown.to_string(), &all.to_string()]);
        html! {
            <p class="kube-more">{ told }
                if self.choices.rows < ROWS_MAX {
                    <button class="plain boxed" onclick={self.choose.reform(|_| Choice::MoreRows)}>{ self.translate(Text::ClusterMore) }</button>
                }
            </p>
        }
    }

    /// Moves on a common axis of time: hollow while a pod has no node, filled while it starts.
    pub fn moves(&self, moves: &[&Move]) -> Html {
        let shown = &moves[..moves.len().min(self.choices.rows)];
        let Some(end) = shown.iter().map(|it| it.ready).max() else { return html! {} };
        let part = |from: u64, to: u64| {
            let [left, width] = [from, to.saturating_sub(from)].map(|seconds| percent(seconds as f64, end as f64));
            format!("left:{left};width:{width}")
        };
        let row = |it: &&Move| {
            html! {
                <tr>
                    <th scope="row">{ &it.pod }if let Some(note) = &it.note { <small>{ self.translated(note) }</small> }</th>
                    <td title={it.from.clone()}>{ it.from.as_deref().map_or(self.translate(Text::ClusterNew), host) }</td>
                    <td title={it.to.clone()}>{ host(&it.to) }</td>
                    <td class="kube-time">
                        <span class="kube-track" aria-hidden="true">
                            if it.bound > it.down { <i class="kube-waits" ~style={part(it.down, it.bound)} /> }
                            <i ~style={part(it.bound, it.ready)} />
                        </span>
                        <span>{ span(it.ready) }</span>
                    </td>
                </tr>
            }
        };
        let heads = [Text::ClusterPod, Text::ClusterFrom, Text::ClusterTo, Text::ClusterReadyAfter];
        html! {
            <section>
                <h3>{ self.translate(Text::ClusterMoves) }
                    <small class="kube-legend" aria-hidden="true">
                        <i class="kube-waits" />{ self.translate(Text::ClusterWaits) }<i />{ self.translate(Text::ClusterStarts) }
                    </small>
                </h3>
                <table class="kube-moves" data-testid="cluster-moves">
                    <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ self.translate(head) }</th> }) }</tr></thead>
                    <tbody>{ for shown.iter().map(row) }</tbody>
                </table>
                { self.show_more(moves.len()) }
            </section>
        }
    }

    /// A cause, and what it concerns.
    pub fn card(&self, class: &'static str, title: String, cause: String, names: String) -> Html {
        html! { <li {class}><strong>{ title }</strong><span>{ cause }</span><small>{ names }</small></li> }
    }
}
