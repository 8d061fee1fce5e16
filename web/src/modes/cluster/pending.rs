//! The explanation of why a pod is pending: a row for each scheduler filter, a bar for each group
//! of nodes that fail in the same way, and the remedies.
//!
//! The rows describe in text what the bars show. Narrow pages and screen readers get the text
//! instead of the bars.

use super::choices::Choice;
use super::parts::{ViewContext, css_percent, option, option_group, short_hostname};
use switchyard_api::cluster::{Bar, Explanation, Remedy, Row, Zone, format_name_list};
use switchyard_view::text::Text;
use yew::{Html, classes, html};

/// Maximum number of bars. With more, they would be too thin for their labels, so none are drawn.
const BARS_MAX: usize = 18;
/// Maximum number of replicas on a bar's nodes that are drawn as individual marks.
const MARKS_MAX: usize = 3;
/// Maximum length of a node name that is never abbreviated, in bytes.
const SHORT_NAME_MAX: usize = 6;

pub fn controls(cx: &ViewContext) -> Html {
    let chosen = &cx.choices.pod;
    // `alike` names the other pods in the same group.
    let pending = cx.overview.pending.iter().map(|pending| match pending.alike.len() {
        0 => option(&pending.pod, &pending.pod, chosen),
        similar_count => option(
            &pending.pod,
            &cx.scene.translate_with(
                Text::ClusterSimilarPods,
                &[&pending.pod, &similar_count.to_string()],
            ),
            chosen,
        ),
    });
    let options = html! {
        <>
            { option_group(cx.translate(Text::ClusterPending), pending.collect()) }
            { option_group(cx.translate(Text::ClusterNextPod), cx.workload_options(chosen)) }
        </>
    };
    if chosen.is_empty() {
        html! {}
    } else {
        cx.chooser("cluster-pod", Text::ClusterPod, options, |pod| Some(Choice::Pod(pod)))
    }
}

pub fn body(cx: &ViewContext, explanation: &Explanation) -> Html {
    let remedies =
        explanation.remedies.iter().enumerate().map(|(index, entry)| remedy(cx, index, entry));
    html! {
        <>
            <div class="kube-columns">
                if !explanation.rows.is_empty() { { funnel(cx, explanation) } }
                if !explanation.remedies.is_empty() {
                    <section>
                        <h3>{ cx.translate(Text::ClusterRemedies) }</h3>
                        <ol class="kube-cards" data-testid="cluster-remedies">{ for remedies }</ol>
                    </section>
                }
            </div>
            if let Some(message) = &explanation.message {
                <p class="kube-describe"><strong>{ cx.translate(Text::ClusterKubectlDescribe) }</strong>{ " " }<code lang="en">{ message }</code></p>
            }
        </>
    }
}

fn remedy(cx: &ViewContext, index: usize, remedy: &Remedy) -> Html {
    let onpointerenter = cx.on_choice.reform(move |_| Choice::Remedy(index));
    let node = remedy.node.as_deref().map_or(cx.translate(Text::ClusterNewNode), short_hostname);
    html! {
        <li class={classes!("kube-remedy", (index == cx.choices.remedy).then_some("kube-marked"))} {onpointerenter}>
            <strong>{ cx.translate_sentence(&remedy.change) }</strong>
            <span>{ cx.translate_sentence(&remedy.effect) }</span>
            <b title={remedy.node.clone()}>{ format!("→\u{a0}{node}") }</b>
        </li>
    }
}

/// Renders how the filters narrow down the nodes.
fn funnel(cx: &ViewContext, explanation: &Explanation) -> Html {
    let is_drawn = explanation.zones.iter().map(|zone| zone.bars.len()).sum::<usize>() <= BARS_MAX;
    html! {
        <section class={classes!("kube-funnel", is_drawn.then_some("kube-drawn"))} data-testid="cluster-funnel">
            <h3><span>{ cx.format_count(explanation.nodes, Text::NodeCountOne, Text::NodeCount) }</span><b aria-hidden="true">{ explanation.nodes }</b></h3>
            <ol>{ for explanation.rows.iter().enumerate().map(|(index, entry)| row(cx, explanation, index, entry)) }</ol>
            if is_drawn {
                <div class="kube-zones" aria-hidden="true">{ for explanation.zones.iter().map(|entry| zone(cx, explanation, entry)) }</div>
            }
        </section>
    }
}

fn row(cx: &ViewContext, explanation: &Explanation, index: usize, row: &Row) -> Html {
    let bars =
        explanation.zones.iter().flat_map(|zone| zone.bars.iter().map(move |bar| (zone, bar)));
    // `bar.passed` counts the filters that its nodes pass, and `bar.found` is what the rejecting
    // filter found on them.
    let ruled_out = bars.filter(|(_, bar)| bar.passed == index).map(|(zone, bar)| {
        let nodes = match &bar.nodes[..] {
            [node] => short_hostname(node).to_owned(),
            nodes if zone.name.is_empty() => {
                cx.format_count(nodes.len(), Text::NodeCountOne, Text::NodeCount)
            }
            nodes => cx
                .scene
                .translate_with(Text::ClusterInZone, &[&nodes.len().to_string(), &zone.name]),
        };
        if bar.found.is_empty() { nodes } else { format!("{nodes}\u{a0}({})", bar.found) }
    });
    let ruled_out = ruled_out.collect::<Vec<_>>().join(cx.translate(Text::ListComma));

    let before =
        index.checked_sub(1).map_or(explanation.nodes, |above| explanation.rows[above].left);
    let width =
        |nodes: usize| format!("width:{}", css_percent(nodes as f64, explanation.nodes as f64));
    html! {
        <li>
            <p><strong>{ cx.translate_sentence(&row.title) }</strong>if let Some(detail) = &row.detail { <small>{ cx.translate_sentence(detail) }</small> }</p>
            <b class={classes!((row.left == 0).then_some("bad"))}><span class="unseen">{ cx.translate(Text::ClusterNodesLeft) }</span>{ row.left }</b>
            <span class="kube-track" aria-hidden="true"><i class="kube-waits" ~style={width(before)} /><i ~style={width(row.left)} /></span>
            if !ruled_out.is_empty() { <small class="kube-out">{ cx.scene.translate_with(Text::ClusterRuledOut, &[&ruled_out]) }</small> }
        </li>
    }
}

/// Returns the flex weight of `bar`. The weight grows with the number of nodes, from a minimum that
/// fits the label.
fn weight(explanation: &Explanation, bar: &Bar) -> f64 {
    1.0 + 4.0 * (bar.nodes.len() - 1) as f64 / explanation.nodes as f64
}

fn zone(cx: &ViewContext, explanation: &Explanation, zone: &Zone) -> Html {
    let replicas: usize = zone.bars.iter().map(|bar| bar.replicas).sum();
    let has_replicas =
        explanation.zones.iter().flat_map(|zone| &zone.bars).any(|bar| bar.replicas > 0);
    html! {
        <div class="kube-zone" ~style={format!("flex:{:.2}", zone.bars.iter().map(|bar| weight(explanation, bar)).sum::<f64>())}>
            <p>
                <strong>if !zone.name.is_empty() { { cx.scene.translate_with(Text::ClusterZone, &[&zone.name]) } }</strong>
                if has_replicas { <span>{ cx.format_count(replicas, Text::ReplicaCountOne, Text::ReplicaCount) }</span> }
            </p>
            { for zone.bars.iter().map(|entry| bar(cx, explanation, entry)) }
        </div>
    }
}

fn bar(cx: &ViewContext, explanation: &Explanation, bar: &Bar) -> Html {
    let rows = explanation.rows.len();
    let fits = bar.passed >= explanation.rows.len();
    let is_farthest = explanation
        .zones
        .iter()
        .flat_map(|zone| &zone.bars)
        .all(|other| other.passed <= bar.passed);
    let highlighted_node = explanation
        .remedies
        .get(cx.choices.remedy)
        .map_or(&explanation.node, |remedy| &remedy.node);
    let is_marked = highlighted_node.as_ref().is_some_and(|node| bar.nodes.contains(node));

    let name = match &bar.nodes[..] {
        [node] => abbreviate(short_hostname(node)),
        nodes => format!("×{}", nodes.len()),
    };
    // The bar ends in the upper half of the row whose filter rejects its nodes.
    let height =
        css_percent(if fits { rows as f64 - 0.3 } else { bar.passed as f64 + 0.36 }, rows as f64);
    let class =
        classes!("kube-bar", is_farthest.then_some("kube-far"), is_marked.then_some("kube-marked"));

    html! {
        <div {class} ~style={format!("flex:{:.2}", weight(explanation, bar))} title={format_name_list(&bar.nodes)}>
            <b>{ name }</b>
            <span>{ if bar.replicas > MARKS_MAX { format!("■ {}", bar.replicas) } else { "■".repeat(bar.replicas) } }</span>
            <div>
                <i ~style={format!("height:{height}")} />
                <p><em class={if fits { "good" } else { "bad" }}>{ if fits { "✓" } else { "✕" } }</em><small>{ &bar.found }</small></p>
            </div>
        </div>
    }
}

/// Abbreviates a long node name to its last segment, where such names differ. The ellipsis keeps a
/// number from reading as a count.
fn abbreviate(name: &str) -> String {
    match name.rsplit_once(['-', '.']) {
        Some((_, end)) if name.len() > SHORT_NAME_MAX => format!("…{end}"),
        _ => name.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn abbreviation_keeps_the_distinguishing_suffix() {
        let names =
            ["a1", "node-3", "ip-10-0-3-17.ec2.internal", "gke-main-pool-1f2e-x7kq", "10.0.3.17"];
        assert_eq!(
            names.map(|name| abbreviate(short_hostname(name))),
            ["a1", "node-3", "…17", "…x7kq", "…17"]
        );
    }
}
