//! Spare capacity: how many more of a pod fit, and what a repacking frees.

use super::choices::Choice;
use super::parts::{ViewContext, host, option, percent, short_name};
use crate::state::filter_callback;
use std::collections::BTreeMap;
use switchyard::cluster::{Fits, Group, Repack, Usage, amount, listed};
use switchyard_picture::text::Text;
use web_sys::HtmlTextAreaElement;
use yew::{Html, InputEvent, TargetCast, html};

pub fn controls(board: &ViewContext) -> Html {
    let like = &board.choices.fit_workload;
    let options =
        [option("", board.translate(Text::ClusterOwnPod), like)].into_iter().chain(board.workloads(like)).collect();
    let mut all =
        vec![board.chooser("cluster-like", Text::ClusterPod, options, |like| Some(Choice::FitWorkload(like)))];
    if like.is_empty() {
        let oninput = filter_callback(board.choose, |event: InputEvent| {
            Some(Choice::Manifest(event.target_dyn_into::<HtmlTextAreaElement>()?.value()))
        });
        all.push(html! {
            <textarea key="manifest" rows="7" maxlength="100000" spellcheck="false" autocapitalize="off" data-testid="cluster-manifest"
                aria-label={board.translate(Text::ClusterOwnPod)} value={board.choices.manifest.clone()} {oninput} />
        });
    }
    all.into_iter().collect()
}

pub fn fits(board: &ViewContext, fits: &Fits) -> Html {
    let most = fits.nodes.first().map_or(0, |node| node.count);
    let node = |node: &Group| meter(&node.name, node.count as f64, most as f64, node.count.to_string());
    let stranded =
        fits.stranded.iter().map(|it| board.card("", board.translated(&it.summary), String::new(), listed(&it.nodes)));
    html! {
        <div class="kube-columns">
            <div class="kube-stack">
                if !fits.nodes.is_empty() {
                    <section>
                        <h3>{ board.translate(Text::ClusterRoomFor) }</h3>
                        <ul class="kube-meters">{ for fits.nodes.iter().take(board.choices.rows).map(node) }</ul>
                        { board.show_more(fits.nodes.len()) }
                    </section>
                }
                { usage(board) }
            </div>
            <div class="kube-first kube-stack">
                if let Some(limit) = &fits.limit {
                    <section><h3>{ board.translate(Text::ClusterLimit) }</h3><ul class="kube-cards"><li>{ board.translated(limit) }</li></ul></section>
                }
                if !fits.stranded.is_empty() {
                    <section><h3>{ board.translate(Text::ClusterStranded) }</h3><ul class="kube-cards">{ for stranded }</ul></section>
                }
            </div>
        </div>
    }
}

pub fn repack(board: &ViewContext, repack: &Repack) -> Html {
    let mut kept: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for it in &repack.kept {
        let name =
            it.pod.as_ref().map_or_else(|| it.node.clone(), |pod| format!("{} ({})", host(&it.node), short_name(pod)));
        kept.entry(board.translated(&it.cause)).or_default().push(name);
    }
    let card = |(cause, nodes): (&String, &Vec<String>)| {
        board.card("", board.count(nodes.len(), Text::NodeCountOne, Text::NodeCount), cause.clone(), listed(nodes))
    };
    let rows = board.choices.rows;
    html! {
        <div class="kube-columns">
            <div class="kube-stack">
                if !repack.freed.is_empty() {
                    <section>
                        <h3>{ board.translate(Text::ClusterFreed) }</h3>
                        <ul class="kube-chips">{ for repack.freed.iter().take(rows).map(|it| html! { <li title={it.node.clone()}>{ host(&it.node) }</li> }) }</ul>
                        { board.show_more(repack.freed.len()) }
                    </section>
                }
                { board.moves(&repack.freed.iter().flat_map(|freed| &freed.moves).collect::<Vec<_>>()) }
                { usage(board) }
            </div>
            if !kept.is_empty() {
                <section>
                    <h3>{ board.translate(Text::ClusterKept) }</h3>
                    <ul class="kube-cards">{ for kept.iter().take(rows).map(card) }</ul>
                    { board.show_more(kept.len()) }
                </section>
            }
        </div>
    }
}

fn usage(board: &ViewContext) -> Html {
    let one = |it: &Usage| {
        let told = format!("{} / {}", amount(&it.resource, it.requested), amount(&it.resource, it.allocatable));
        meter(&it.resource, it.requested as f64, it.allocatable as f64, told)
    };
    let usage = &board.overview.usage;
    html! {
        if !usage.is_empty() {
            <section><h3>{ board.translate(Text::ClusterUsage) }</h3><ul class="kube-meters">{ for usage.iter().map(one) }</ul></section>
        }
    }
}

fn meter(name: &str, part: f64, whole: f64, told: String) -> Html {
    html! {
        <li>
            <span>{ name }</span>
            <span class="kube-track" aria-hidden="true"><i ~style={format!("width:{}", percent(part.min(whole), whole))} /></span>
            <b>{ told }</b>
        </li>
    }
}
