//! What-if analysis of a change: ready pods over time, problems, and pod moves.

use super::choices::{CHANGE_KINDS, ChangeKind, Choice};
use super::parts::{ViewContext, group, option};
use crate::state::filter_callback;
use switchyard::cluster::{Group, Setback, SetbackKind, WhatIf, listed, span};
use switchyard_picture::text::Text;
use web_sys::HtmlInputElement;
use yew::{Event, Html, TargetCast, html};

/// The most corners of the curve: more would be finer than its pixels.
const POINTS_MAX: usize = 2_000;

pub fn controls(board: &ViewContext) -> Html {
    let choices = board.choices;
    let overview = board.overview;
    let chosen = CHANGE_KINDS.iter().find(|(verb, ..)| *verb == choices.change_kind).map_or("", |(_, key, _)| key);
    let possible =
        CHANGE_KINDS.iter().filter(|(verb, ..)| *verb != ChangeKind::Scale || !overview.workloads.is_empty());
    let verbs = possible.map(|(_, key, label)| option(key, board.translate(*label), chosen)).collect();
    let mut all = vec![board.chooser("cluster-change", Text::ClusterChange, verbs, |chosen| {
        CHANGE_KINDS.iter().find(|(_, key, _)| *key == chosen).map(|(verb, ..)| Choice::ChangeKind(*verb))
    })];
    if choices.change_kind == ChangeKind::Scale {
        let workloads = board.workloads(&choices.workload).into_iter().collect();
        all.push(board.chooser("cluster-workload", Text::ClusterWorkload, workloads, |it| Some(Choice::Workload(it))));
        all.push(replicas(board));
    } else {
        all.push(board.chooser("cluster-nodes", Text::ClusterWhich, targets(board), |it| Some(Choice::Nodes(it))));
    }
    all.into_iter().collect()
}

fn targets(board: &ViewContext) -> Html {
    let options = |prefix: &str, groups: &[Group], (one, many)| {
        let line = |it: &Group| {
            let value = format!("{prefix}{}", it.name);
            option(&value, &format!("{value} · {}", board.count(it.count, one, many)), &board.choices.nodes)
        };
        groups.iter().map(line).collect()
    };
    let overview = board.overview;
    let nodes = (Text::NodeCountOne, Text::NodeCount);
    html! {
        <>
            { group(board.translate(Text::ClusterZones), options("zone=", &overview.zones, nodes)) }
            { group(board.translate(Text::ClusterPools), options("pool=", &overview.pools, nodes)) }
            { group(board.translate(Text::ClusterWhich), options("", &overview.nodes, (Text::ClusterOnePod, Text::ClusterPods))) }
        </>
    }
}

fn replicas(board: &ViewContext) -> Html {
    let own = board.overview.workloads.iter().find(|it| it.name == board.choices.workload).map_or(0, |it| it.count);
    let value = board.choices.replicas.map_or(own.saturating_mul(2), |replicas| replicas as usize);
    let onchange = filter_callback(board.choose, |event: Event| {
        Some(Choice::Replicas(event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()))
    });
    html! {
        <label key="replicas">
            <span>{ board.scene.fill(Text::ClusterReplicasNow, &[&own.to_string()]) }</span>
            <input type="number" min="0" value={value.to_string()} data-testid="cluster-replicas" {onchange} />
        </label>
    }
}

pub fn body(board: &ViewContext, result: &WhatIf) -> Html {
    // A few of each kind: hundreds of blocked evictions would hide the pending pods that block them.
    let few = board.choices.rows / 5;
    let of_kind = |kind| result.setbacks.iter().filter(move |it| it.kind == kind).take(few);
    let setbacks = [SetbackKind::Blocked, SetbackKind::Pending, SetbackKind::Lost].into_iter().flat_map(of_kind);
    let outages = result.outages.iter().take(few).map(|it| html! { <li>{ board.translated(it) }</li> });
    let cards: Vec<Html> = setbacks.map(|it| setback(board, it)).chain(outages).collect();
    let more = board.show_more_after(cards.len(), result.setbacks.len() + result.outages.len());
    html! {
        <div class="kube-columns">
            <div class="kube-stack">{ curve(board, result) }{ board.moves(&result.moves.iter().collect::<Vec<_>>()) }</div>
            if !cards.is_empty() {
                <section class="kube-first" data-testid="cluster-setbacks">
                    <h3>{ board.translate(Text::ClusterSetbacks) }</h3>
                    <ul class="kube-cards">{ for cards.into_iter() }</ul>
                    { more }
                </section>
            }
        </div>
    }
}

fn setback(board: &ViewContext, setback: &Setback) -> Html {
    let title = match setback.kind {
        SetbackKind::Blocked => Text::ClusterBlocked,
        SetbackKind::Pending => Text::ClusterStaysPending,
        SetbackKind::Lost => Text::ClusterLost,
    };
    board.card(
        "kube-setback",
        board.translate(title).to_owned(),
        board.translated(&setback.cause),
        listed(&setback.pods),
    )
}

/// The ready pods as steps, between their least and their most, with a dashed line where they were.
fn curve(board: &ViewContext, result: &WhatIf) -> Html {
    let [(_, first), .., (settled, last)] = result.ready[..] else { return html! {} };
    let (least, most) = result.ready.iter().fold((first, first), |(low, high), (_, it)| (low.min(*it), high.max(*it)));
    let end = result.seconds.max(settled).max(1);
    let y = |ready: usize| 100.0 * (most - ready) as f64 / (most - least).max(1) as f64;
    let corners = result.ready.iter().step_by(result.ready.len().div_ceil(POINTS_MAX)).chain(result.ready.last());
    let steps: String =
        corners.map(|(at, it)| format!("H{:.1}V{:.1}", 1_000.0 * *at as f64 / end as f64, y(*it))).collect();
    let line = format!("M-20 {:.1}{steps}H1020", y(first));
    let told = board.scene.fill(Text::ClusterReadyTold, &[&first.to_string(), &least.to_string(), &last.to_string()]);
    html! {
        <section>
            <h3>{ board.translate(Text::ClusterReady) }<small>{ told }</small></h3>
            <div class="kube-curve" aria-hidden="true">
                <p><span>{ most }</span><span>{ least }</span></p>
                <svg viewBox="-20 0 1040 100" preserveAspectRatio="none">
                    <path class="kube-gap" d={format!("{line}V{:.1}Z", y(first))} />
                    <path class="kube-before" d={format!("M-20 {:.1}H1020", y(first))} />
                    <path d={line} />
                </svg>
                <p><span>{ "0" }</span><span>{ span(end) }</span></p>
            </div>
        </section>
    }
}
