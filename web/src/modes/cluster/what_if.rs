//! What-if analysis of a change to a Kubernetes cluster: ready pods over time, setbacks (blocked
//! evictions, and pods that stay pending or are lost), and pod moves.

use super::choices::{CHANGE_KINDS, ChangeKind, Choice};
use super::parts::{ViewContext, option, option_group};
use crate::state::filter_callback;
use switchyard_api::cluster::{
    NamedCount, Setback, SetbackKind, WhatIf, format_duration, format_name_list,
};
use switchyard_view::text::Text;
use web_sys::HtmlInputElement;
use yew::{Event, Html, TargetCast, html};

/// Approximate limit on the number of points in the curve. More would exceed its pixel resolution.
const POINTS_MAX: usize = 2_000;

/// Renders the controls that describe the change. `cx.choices` has what the user has selected so
/// far, and `cx.overview` the cluster's nodes and workloads.
pub fn controls(cx: &ViewContext) -> Html {
    let choices = cx.choices;
    let overview = cx.overview;
    let chosen = CHANGE_KINDS
        .iter()
        .find(|(kind, ..)| *kind == choices.change_kind)
        .map_or("", |(_, key, _)| key);
    let possible = CHANGE_KINDS
        .iter()
        .filter(|(kind, ..)| *kind != ChangeKind::Scale || !overview.workloads.is_empty());
    let kind_options =
        possible.map(|(_, key, label)| option(key, cx.translate(*label), chosen)).collect();
    let mut controls =
        vec![cx.chooser("cluster-change", Text::ClusterChange, kind_options, |chosen| {
            CHANGE_KINDS
                .iter()
                .find(|(_, key, _)| *key == chosen)
                .map(|(kind, ..)| Choice::ChangeKind(*kind))
        })];

    if choices.change_kind == ChangeKind::Scale {
        let workloads = cx.workload_options(&choices.workload).into_iter().collect();
        controls.push(cx.chooser(
            "cluster-workload",
            Text::ClusterWorkload,
            workloads,
            |workload| Some(Choice::Workload(workload)),
        ));
        controls.push(replicas(cx));
    } else {
        controls.push(cx.chooser("cluster-nodes", Text::ClusterNodes, targets(cx), |nodes| {
            Some(Choice::Nodes(nodes))
        }));
    }
    controls.into_iter().collect()
}

/// Renders the options for the zone, pool or node that the change affects.
fn targets(cx: &ViewContext) -> Html {
    let options = |prefix: &str, groups: &[NamedCount], (singular, plural)| {
        let line = |group: &NamedCount| {
            let value = format!("{prefix}{}", group.name);
            option(
                &value,
                &format!("{value} · {}", cx.format_count(group.count, singular, plural)),
                &cx.choices.nodes,
            )
        };
        groups.iter().map(line).collect()
    };
    let overview = cx.overview;
    let nodes = (Text::NodeCountOne, Text::NodeCount);
    html! {
        <>
            { option_group(cx.translate(Text::ClusterZones), options("zone=", &overview.zones, nodes)) }
            { option_group(cx.translate(Text::ClusterPools), options("pool=", &overview.pools, nodes)) }
            { option_group(cx.translate(Text::ClusterNodes), options("", &overview.nodes, (Text::ClusterOnePod, Text::ClusterPods))) }
        </>
    }
}

fn replicas(cx: &ViewContext) -> Html {
    let current = cx
        .overview
        .workloads
        .iter()
        .find(|workload| workload.name == cx.choices.workload)
        .map_or(0, |workload| workload.count);
    let value = cx.choices.replicas.map_or(current.saturating_mul(2), |replicas| replicas as usize);
    let onchange = filter_callback(cx.on_choice, |event: Event| {
        Some(Choice::Replicas(event.target_dyn_into::<HtmlInputElement>()?.value().parse().ok()))
    });
    html! {
        <label key="replicas">
            <span>{ cx.scene.translate_with(Text::ClusterReplicasNow, &[&current.to_string()]) }</span>
            <input type="number" min="0" value={value.to_string()} data-testid="cluster-replicas" {onchange} />
        </label>
    }
}

pub fn body(cx: &ViewContext, result: &WhatIf) -> Html {
    // Limit each kind separately, or hundreds of blocked evictions would hide the pending pods that
    // block them.
    let limit_per_kind = cx.choices.rows / 5;
    let of_kind = |kind| {
        result.setbacks.iter().filter(move |setback| setback.kind == kind).take(limit_per_kind)
    };
    let setbacks = [SetbackKind::Blocked, SetbackKind::Pending, SetbackKind::Lost]
        .into_iter()
        .flat_map(of_kind);
    let outages = result
        .outages
        .iter()
        .take(limit_per_kind)
        .map(|outage| html! { <li>{ cx.translate_sentence(outage) }</li> });
    let cards: Vec<Html> = setbacks.map(|entry| problem_card(cx, entry)).chain(outages).collect();
    let show_more = cx.show_more_after(cards.len(), result.setbacks.len() + result.outages.len());

    html! {
        <div class="kube-columns">
            <div class="kube-stack">{ curve(cx, result) }{ cx.moves_table(&result.moves.iter().collect::<Vec<_>>()) }</div>
            if !cards.is_empty() {
                <section class="kube-first" data-testid="cluster-setbacks">
                    <h3>{ cx.translate(Text::ClusterProblems) }</h3>
                    <ul class="kube-cards">{ for cards.into_iter() }</ul>
                    { show_more }
                </section>
            }
        </div>
    }
}

fn problem_card(cx: &ViewContext, setback: &Setback) -> Html {
    let title = match setback.kind {
        SetbackKind::Blocked => Text::ClusterBlocked,
        SetbackKind::Pending => Text::ClusterStaysPending,
        SetbackKind::Lost => Text::ClusterLost,
    };
    cx.card(
        "kube-setback",
        cx.translate(title).to_owned(),
        cx.translate_sentence(&setback.cause),
        format_name_list(&setback.pods),
    )
}

/// Renders the number of ready pods as a step chart between its minimum and maximum, with a dashed
/// line at the initial value.
fn curve(cx: &ViewContext, result: &WhatIf) -> Html {
    // `ready` holds pairs of a time in seconds and the number of ready pods.
    let [(_, first), .., (settled, last)] = result.ready[..] else { return html! {} };
    let (min, max) = result
        .ready
        .iter()
        .fold((first, first), |(low, high), (_, ready)| (low.min(*ready), high.max(*ready)));
    let end = result.seconds.max(settled).max(1);

    let y = |ready: usize| 100.0 * (max - ready) as f64 / (max - min).max(1) as f64;
    let points = result
        .ready
        .iter()
        .step_by(result.ready.len().div_ceil(POINTS_MAX))
        .chain(result.ready.last());
    let steps: String = points
        .map(|(at, ready)| format!("H{:.1}V{:.1}", 1_000.0 * *at as f64 / end as f64, y(*ready)))
        .collect();
    let line = format!("M-20 {:.1}{steps}H1020", y(first));

    let summary = cx.scene.translate_with(
        Text::ClusterReadySummary,
        &[&first.to_string(), &min.to_string(), &last.to_string()],
    );
    html! {
        <section>
            <h3>{ cx.translate(Text::ClusterReady) }<small>{ summary }</small></h3>
            <div class="kube-curve" aria-hidden="true">
                <p><span>{ max }</span><span>{ min }</span></p>
                <svg viewBox="-20 0 1040 100" preserveAspectRatio="none">
                    <path class="kube-gap" d={format!("{line}V{:.1}Z", y(first))} />
                    <path class="kube-before" d={format!("M-20 {:.1}H1020", y(first))} />
                    <path d={line} />
                </svg>
                <p><span>{ "0" }</span><span>{ format_duration(end) }</span></p>
            </div>
        </section>
    }
}
