//! Why a pod is pending: a row for each filter, a bar for nodes that fail alike, and the remedies.
//!
//! The rows say in words what the bars show. Narrow pages and screen readers get the words in the place of the bars.

use super::choices::Choice;
use super::parts::{ViewContext, group, host, option, percent};
use switchyard::cluster::{Bar, Explanation, Remedy, Row, Zone, listed};
use switchyard_picture::text::Text;
use yew::{Html, classes, html};

/// More bars than these are too thin for their labels.
const BARS_MAX: usize = 18;
/// Up to so many replicas on a bar's nodes are a mark each.
const MARKS_MAX: usize = 3;

pub fn controls(board: &ViewContext) -> Html {
    let chosen = &board.choices.pod;
    let pending = board.overview.pending.iter().map(|it| match it.alike.len() {
        0 => option(&it.pod, &it.pod, chosen),
        more => option(&it.pod, &board.scene.fill(Text::ClusterAlike, &[&it.pod, &more.to_string()]), chosen),
    });
    let options = html! {
        <>
            { group(board.translate(Text::ClusterPending), pending.collect()) }
            { group(board.translate(Text::ClusterNextPod), board.workloads(chosen)) }
        </>
    };
    if chosen.is_empty() {
        html! {}
    } else {
        board.chooser("cluster-pod", Text::ClusterPod, options, |pod| Some(Choice::Pod(pod)))
    }
}

pub fn body(board: &ViewContext, why: &Explanation) -> Html {
    let remedies = why.remedies.iter().enumerate().map(|(place, it)| remedy(board, place, it));
    html! {
        <>
            <div class="kube-columns">
                if !why.rows.is_empty() { { funnel(board, why) } }
                if !why.remedies.is_empty() {
                    <section>
                        <h3>{ board.translate(Text::ClusterRemedies) }</h3>
                        <ol class="kube-cards" data-testid="cluster-remedies">{ for remedies }</ol>
                    </section>
                }
            </div>
            if let Some(message) = &why.message {
                <p class="kube-describe"><strong>{ board.translate(Text::ClusterDescribe) }</strong>{ " " }<code lang="en">{ message }</code></p>
            }
        </>
    }
}

fn remedy(board: &ViewContext, place: usize, remedy: &Remedy) -> Html {
    let onpointerenter = board.choose.reform(move |_| Choice::Remedy(place));
    let node = remedy.node.as_deref().map_or(board.translate(Text::ClusterNewNode), host);
    html! {
        <li class={classes!("kube-remedy", (place == board.choices.remedy).then_some("kube-marked"))} {onpointerenter}>
            <strong>{ board.translated(&remedy.change) }</strong>
            <span>{ board.translated(&remedy.effect) }</span>
            <b title={remedy.node.clone()}>{ format!("→\u{a0}{node}") }</b>
        </li>
    }
}

fn funnel(board: &ViewContext, why: &Explanation) -> Html {
    let is_drawn = why.zones.iter().map(|zone| zone.bars.len()).sum::<usize>() <= BARS_MAX;
    html! {
        <section class={classes!("kube-funnel", is_drawn.then_some("kube-drawn"))} data-testid="cluster-funnel">
            <h3><span>{ board.count(why.nodes, Text::NodeCountOne, Text::NodeCount) }</span><b aria-hidden="true">{ why.nodes }</b></h3>
            <ol>{ for why.rows.iter().enumerate().map(|(place, it)| row(board, why, place, it)) }</ol>
            if is_drawn {
                <div class="kube-zones" aria-hidden="true">{ for why.zones.iter().map(|it| zone(board, why, it)) }</div>
            }
        </section>
    }
}

fn row(board: &ViewContext, why: &Explanation, place: usize, row: &Row) -> Html {
    let bars = why.zones.iter().flat_map(|zone| zone.bars.iter().map(move |bar| (zone, bar)));
    let out = bars.filter(|(_, bar)| bar.passed == place).map(|(zone, bar)| {
        let nodes = match &bar.nodes[..] {
            [one] => host(one).to_owned(),
            many if zone.name.is_empty() => board.count(many.len(), Text::NodeCountOne, Text::NodeCount),
            many => board.scene.fill(Text::ClusterInZone, &[&many.len().to_string(), &zone.name]),
        };
        if bar.found.is_empty() { nodes } else { format!("{nodes}\u{a0}({})", bar.found) }
    });
    let out = out.collect::<Vec<_>>().join(board.translate(Text::ListComma));
    let before = place.checked_sub(1).map_or(why.nodes, |above| why.rows[above].left);
    let width = |nodes: usize| format!("width:{}", percent(nodes as f64, why.nodes as f64));
    html! {
        <li>
            <p><strong>{ board.translated(&row.title) }</strong>if let Some(detail) = &row.detail { <small>{ board.translated(detail) }</small> }</p>
            <b class={classes!((row.left == 0).then_some("bad"))}><span class="unseen">{ board.translate(Text::ClusterLeft) }</span>{ row.left }</b>
            <span class="kube-track" aria-hidden="true"><i class="kube-waits" ~style={width(before)} /><i ~style={width(row.left)} /></span>
            if !out.is_empty() { <small class="kube-out">{ board.scene.fill(Text::ClusterRuledOut, &[&out]) }</small> }
        </li>
    }
}

/// A bar is wider with more nodes, and never thinner than its label needs.
fn weight(why: &Explanation, bar: &Bar) -> f64 {
    1.0 + 4.0 * (bar.nodes.len() - 1) as f64 / why.nodes as f64
}

fn zone(board: &ViewContext, why: &Explanation, zone: &Zone) -> Html {
    let replicas: usize = zone.bars.iter().map(|bar| bar.replicas).sum();
    let has_replicas = why.zones.iter().flat_map(|zone| &zone.bars).any(|bar| bar.replicas > 0);
    html! {
        <div class="kube-zone" ~style={format!("flex:{:.2}", zone.bars.iter().map(|bar| weight(why, bar)).sum::<f64>())}>
            <p>
                <strong>if !zone.name.is_empty() { { board.scene.fill(Text::ClusterZone, &[&zone.name]) } }</strong>
                if has_replicas { <span>{ board.count(replicas, Text::ReplicaCountOne, Text::ReplicaCount) }</span> }
            </p>
            { for zone.bars.iter().map(|it| bar(board, why, it)) }
        </div>
    }
}

fn bar(board: &ViewContext, why: &Explanation, bar: &Bar) -> Html {
    let rows = why.rows.len();
    let fits = bar.passed >= why.rows.len();
    let is_farthest = why.zones.iter().flat_map(|zone| &zone.bars).all(|other| other.passed <= bar.passed);
    let marked = why.remedies.get(board.choices.remedy).map_or(&why.node, |remedy| &remedy.node);
    let is_marked = marked.as_ref().is_some_and(|node| bar.nodes.contains(node));
    let name = match &bar.nodes[..] {
        [one] => tail(host(one)),
        many => format!("×{}", many.len()),
    };
    // It ends in the upper half of the row that rules it out.
    let height = percent(if fits { rows as f64 - 0.3 } else { bar.passed as f64 + 0.36 }, rows as f64);
    let class = classes!("kube-bar", is_farthest.then_some("kube-far"), is_marked.then_some("kube-marked"));
    html! {
        <div {class} ~style={format!("flex:{:.2}", weight(why, bar))} title={listed(&bar.nodes)}>
            <b>{ name }</b>
            <span>{ if bar.replicas > MARKS_MAX { format!("■ {}", bar.replicas) } else { "■".repeat(bar.replicas) } }</span>
            <div>
                <i ~style={format!("height:{height}")} />
                <p><em class={if fits { "good" } else { "bad" }}>{ if fits { "✓" } else { "✕" } }</em><small>{ &bar.found }</small></p>
            </div>
        </div>
    }
}

/// Long names of nodes differ at their ends. The ellipsis keeps a number from reading as a count.
fn tail(name: &str) -> String {
    let end = name.rsplit_once(['-', '.']).filter(|_| name.len() > 6);
    end.map_or_else(|| name.to_owned(), |(_, end)| format!("…{end}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bar_is_named_by_what_tells_its_node_apart() {
        let names = ["a1", "node-3", "ip-10-0-3-17.ec2.internal", "gke-main-pool-1f2e-x7kq", "10.0.3.17"];
        assert_eq!(names.map(|name| tail(host(name))), ["a1", "node-3", "…17", "…x7kq", "…17"]);
    }
}
