//! A placement decision shown as a funnel: how many nodes passed each filter, how each plugin
//! scored them, and which node was chosen.
//!
//! The explanation is computed once for each decision, however often the page is rendered.

use crate::state::Scene;
use std::rc::Rc;
use switchyard_api::ids::{NodeId, Seq, TaskId};
use switchyard_api::kube::{Filter, Outcome, Plugin, PluginScore};
use switchyard_api::order::Sort as _;
use switchyard_api::view::FunnelView;
use switchyard_view::text::Text;
use switchyard_view::wording::funnel::{describe_rejection, filter_text, plugin_text};
use yew::{Classes, Html, Properties, classes, component, html, use_mut_ref};

/// Maximum number of nodes shown in a table or list.
const SHOWN_NODES_MAX: usize = 60;

/// Maximum cluster size at which a waiting task's placement preview is computed during playback.
const LIVE_PREVIEW_NODES_MAX: usize = 200;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub scene: Scene,
    pub seq: Seq,
}

/// The most recently computed funnel, keyed by the session's revision (which changes when the trace
/// is rewritten) and the decision's sequence number.
type CachedFunnel = Option<((u64, Seq), Rc<FunnelView>)>;

/// Renders the funnel of a decision. Renders nothing if the decision did not use filters and
/// scoring plugins, is no longer retained, or lies in the future.
#[component]
pub(super) fn FunnelCard(props: &Props) -> Html {
    let Props { scene, seq } = props;
    let cache = use_mut_ref(|| CachedFunnel::None);
    let mut cache = cache.borrow_mut();
    let session = scene.frame.session();
    let key = (session.revision(), *seq);
    if cache.as_ref().is_none_or(|(cached_key, _)| *cached_key != key) {
        *cache = session.funnel(*seq).map(|funnel| (key, Rc::new(funnel)));
    }
    cache.as_ref().map_or_else(Html::default, |(_, funnel)| {
        funnel_view(scene, funnel, &format!("#{}", seq.0))
    })
}

/// Renders the funnel that the waiting `task` would get if it were placed now. Returns `None` if
/// the kube-scheduler's rules do not apply to the task, and during playback of a large cluster.
pub(super) fn placement_preview(scene: &Scene, task: TaskId) -> Option<Html> {
    // The preview repeats the placement, so a large cluster only gets it while paused.
    if scene.frame.playing && scene.frame.view.workers.len() > LIVE_PREVIEW_NODES_MAX {
        return None;
    }
    let funnel = scene.frame.session().preview_placement(task)?;
    let title = match funnel.chosen {
        Some(node) => {
            scene.translate_with(Text::PlacementPreviewFits, &[&scene.frame.node_name(node)])
        }
        None => scene.translate(Text::PlacementPreviewNoNode).to_owned(),
    };
    Some(html! {
        <article class="why" data-testid="prospect">
            <h4>{ title }</h4>
            { funnel_view(scene, &funnel, "") }
        </article>
    })
}

fn funnel_view(scene: &Scene, funnel: &FunnelView, label_suffix: &str) -> Html {
    html! {
        <div class="funnel" data-testid="funnel">
            { stages(scene, funnel) }
            { scores(scene, funnel, label_suffix) }
            { tie_note(scene, funnel) }
            { rejected_nodes(scene, funnel) }
        </div>
    }
}

/// Renders the number of nodes that remain after each filter that rejected any.
fn stages(scene: &Scene, funnel: &FunnelView) -> Html {
    let node_count = funnel.looked_at;
    let bar = |class: &'static str, name: String, remaining: u32, note: String| {
        let width_per_mille =
            if node_count == 0 { 0 } else { u64::from(remaining) * 1_000 / u64::from(node_count) };
        html! {
            <li {class}>
                <span class="stage-name">{ name }</span>
                <span class="stage-bar" aria-hidden="true"><i ~style={format!("width:{}.{}%", width_per_mille / 10, width_per_mille % 10)}></i></span>
                <b>{ remaining }</b><span class="soft">{ note }</span>
            </li>
        }
    };
    let format_rejected =
        |count: u32| if count == 0 { String::new() } else { format!("−{count}") };

    // Each stage is one filter. `out` counts the nodes that it ruled out, and `left` those that
    // remain.
    let remaining = funnel.stages.last().map_or(node_count, |stage| stage.left);
    let chosen = u32::from(funnel.chosen.is_some());
    html! {
        <ol class="funnel-stages" aria-label={scene.translate(Text::FunnelStages)}>
            { bar("", scene.translate(Text::FunnelNodes).to_owned(), node_count, String::new()) }
            { for funnel.stages.iter().filter(|stage| stage.out > 0).map(|stage| {
                bar("", scene.translate(filter_text(stage.filter)).to_owned(), stage.left, format_rejected(stage.out))
            }) }
            { bar("scored", scene.translate(Text::FunnelScored).to_owned(), remaining, String::new()) }
            { bar("chosen", scene.translate(Text::FunnelChosen).to_owned(), chosen, String::new()) }
        </ol>
    }
}

/// Renders a note on tie-breaking if several nodes had the best score.
fn tie_note(scene: &Scene, funnel: &FunnelView) -> Html {
    match (funnel.chosen, funnel.ties) {
        (None, _) | (_, 0 | 1) => html! {},
        (Some(_), ties) => {
            html! { <p class="soft">{ scene.translate_with(Text::FunnelTie, &[&ties.to_string()]) }</p> }
        }
    }
}

/// Renders the score table, with a row per plugin and a column per node, best node first. Each cell
/// shows the plugin's contribution to the node's total and its derivation. Names and totals stay
/// visible however many nodes there are.
fn scores(scene: &Scene, funnel: &FunnelView, label_suffix: &str) -> Html {
    let scored = funnel.nodes.iter().filter_map(|node| match &node.outcome {
        Outcome::Scored { plugins, total } => {
            Some(ScoredNode { node: node.node, plugins, total: *total })
        }
        _ => None,
    });
    let mut ranked: Vec<ScoredNode> = scored.collect();
    if ranked.is_empty() {
        return html! {};
    }

    ranked.order_by_key(|entry| (Some(entry.node) != funnel.chosen, -entry.total));
    let omitted_count = ranked.len().saturating_sub(SHOWN_NODES_MAX);
    ranked.truncate(SHOWN_NODES_MAX);

    let winner_class = |node: NodeId| classes!((Some(node) == funnel.chosen).then_some("won"));
    html! {
        <div class="funnel-scroll" tabindex="0" role="region" aria-label={format!("{} {label_suffix}", scene.translate(Text::FunnelScores))}>
            <table data-testid="funnel-scores">
                <thead><tr>
                    <th scope="col">{ scene.translate(Text::FunnelNode) }</th>
                    { for ranked.iter().map(|entry| html! {
                        <th scope="col" class={winner_class(entry.node)}>
                            { if Some(entry.node) == funnel.chosen { "✓ " } else { "" } }{ scene.frame.node_name(entry.node) }
                        </th>
                    }) }
                </tr></thead>
                <tbody>
                    { for funnel.plugins.iter().map(|(plugin, weight)| html! {
                        <tr key={format!("{plugin:?}")}>
                            <th scope="row" title={format!("{plugin:?}")}>
                                { scene.translate(plugin_text(*plugin)) }<small>{ format!("× {weight}") }</small>
                            </th>
                            { for ranked.iter().map(|entry| cell(entry, *plugin, winner_class(entry.node))) }
                        </tr>
                    }) }
                </tbody>
                <tfoot><tr>
                    <th scope="row">{ scene.translate(Text::FunnelTotal) }</th>
                    { for ranked.iter().map(|entry| html! { <td class={winner_class(entry.node)}><b>{ entry.total }</b></td> }) }
                </tr></tfoot>
            </table>
            if omitted_count > 0 { <p class="soft">{ scene.translate_with(Text::AndMore, &[&omitted_count.to_string()]) }</p> }
        </div>
    }
}

/// A node that passed all filters, with its scores.
struct ScoredNode<'a> {
    node: NodeId,
    plugins: &'a [PluginScore],
    total: i64,
}

/// Renders the contribution of `plugin` to a node's total score, and its derivation.
fn cell(scored: &ScoredNode, plugin: Plugin, class: Classes) -> Html {
    match scored.plugins.iter().find(|score| score.plugin == plugin) {
        None => html! { <td {class}>{ "0" }</td> },
        Some(score) => {
            let formula = format!(
                "{} → {} × {} = {}",
                score.raw, score.normalized, score.weight, score.weighted
            );
            // Omit the derivation if the score is neither normalised nor weighted.
            let derivation = match (score.raw == score.normalized, score.weight) {
                (true, 1) => String::new(),
                (true, weight) => format!("{} × {weight}", score.normalized),
                (false, _) => format!("{} → {}", score.raw, score.normalized),
            };
            html! { <td {class} title={formula}>{ score.weighted }<small>{ derivation }</small></td> }
        }
    }
}

/// Renders the rejected nodes, grouped by the first filter that rejected them.
fn rejected_nodes(scene: &Scene, funnel: &FunnelView) -> Html {
    let group = |filter: Filter| {
        let nodes = funnel.nodes.iter().filter_map(|node| match &node.outcome {
            Outcome::Rejected(reasons) => {
                let first = reasons.first().filter(|first| first.filter == filter)?;
                Some((node.node, &first.reason))
            }
            _ => None,
        });
        let nodes: Vec<_> = nodes.collect();
        let omitted_count = nodes.len().saturating_sub(SHOWN_NODES_MAX);
        html! {
            <section key={format!("{filter:?}")}>
                <h5>{ scene.translate(filter_text(filter)) }<small>{ format!("{filter:?}") }</small></h5>
                <ul>
                    { for nodes.iter().take(SHOWN_NODES_MAX).map(|(node, reason)| html! {
                        <li key={node.0}><b>{ scene.frame.node_name(*node) }</b>{ " " }{ describe_rejection(scene.ui.lang, reason) }</li>
                    }) }
                    if omitted_count > 0 { <li>{ scene.translate_with(Text::AndMore, &[&omitted_count.to_string()]) }</li> }
                </ul>
            </section>
        }
    };

    let groups: Vec<Html> = funnel
        .stages
        .iter()
        .filter(|stage| stage.out > 0)
        .map(|stage| group(stage.filter))
        .collect();
    if groups.is_empty() {
        return html! {};
    }

    let rejected_count: u32 = funnel.stages.iter().map(|stage| stage.out).sum();
    html! {
        <details class="funnel-out" open={funnel.chosen.is_none()}>
            <summary>{ scene.translate_with(Text::FunnelRuledOut, &[&rejected_count.to_string()]) }</summary>
            { for groups }
        </details>
    }
}
