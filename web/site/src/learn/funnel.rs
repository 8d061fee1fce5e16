//! Shows the latest placement decision as a funnel: the nodes remaining after each filter, the
//! reasons for rejections, and the scores of the rest.

use super::element::escape_xml;
use switchyard_api::kube::Outcome;
use switchyard_api::view::FunnelView;
use switchyard_view::frame::Frame;
use switchyard_view::text::{Lang, Text};
use switchyard_view::wording;
use switchyard_view::wording::funnel::{describe_rejection, filter_text};

/// Renders the funnel as HTML. Returns an empty string if nothing has been placed yet.
pub fn html(frame: &Frame, lang: Lang) -> String {
    let session = frame.session();
    let Some(funnel) = session.funnels().next_back().and_then(|seq| session.funnel(seq)) else {
        return String::new();
    };
    let event = session.trace().get(funnel.seq);
    let description =
        event.map(|event| escape_xml(&wording::sentence(frame, lang, event))).unwrap_or_default();
    format!(
        "<div class=\"funnel\"><p class=\"kind\">{description}</p><ol>{}</ol><ul>{}</ul></div>",
        stages(&funnel, lang),
        nodes(&funnel, frame, lang)
    )
}

/// Renders a bar with the remaining node count for each filter that rejected a node.
fn stages(funnel: &FunnelView, lang: Lang) -> String {
    let examined_count = funnel.looked_at;
    let bar = |name: Text, remaining: u32, rejected: u32| {
        let width = u64::from(remaining) * 100 / u64::from(examined_count.max(1));
        let margin = (100 - width) as f64 / 2.0;
        let rejected = if rejected == 0 { String::new() } else { format!("−{rejected}") };
        let name = escape_xml(lang.translate(name));
        format!(
            "<li><span>{name}</span><span aria-hidden=\"true\"><svg viewBox=\"0 0 100 1\" preserveAspectRatio=\"none\"><rect x=\"{margin}\" width=\"{width}\" height=\"1\"/></svg></span><b>{remaining}</b><small>{rejected}</small></li>"
        )
    };
    // Each stage is one filter: `out` counts the nodes that it rejected, and `left` those that
    // remain.
    let remaining = funnel.stages.last().map_or(examined_count, |stage| stage.left);
    let filters = funnel.stages.iter().filter(|stage| stage.out > 0);
    let filters: String =
        filters.map(|stage| bar(filter_text(stage.filter), stage.left, stage.out)).collect();
    let scored = bar(Text::FunnelScored, remaining, 0);
    let chosen = bar(Text::FunnelChosen, u32::from(funnel.chosen.is_some()), 0);
    bar(Text::FunnelNodes, examined_count, 0) + &filters + &scored + &chosen
}

/// Lists each examined node with its first rejection reason or its total score.
fn nodes(funnel: &FunnelView, frame: &Frame, lang: Lang) -> String {
    let line = |node: &switchyard_api::view::FunnelNode| {
        let name = escape_xml(&frame.node_name(node.node));
        let result = match &node.outcome {
            Outcome::Rejected(reasons) => {
                escape_xml(&describe_rejection(lang, &reasons.first()?.reason))
            }
            Outcome::Scored { total, .. } if funnel.chosen == Some(node.node) => {
                format!("{total} ✓")
            }
            Outcome::Scored { total, .. } => total.to_string(),
            Outcome::NotLookedAt => return None,
        };
        Some(format!("<li><b>{name}</b> {result}</li>"))
    };
    funnel.nodes.iter().filter_map(line).collect()
}
