//! Formats the answers of `switchyard cluster` as sentences and tables.

use switchyard_api::cluster::{
    CapacityReport, Explanation, Move, NamedCount, Overview, Repack, Sentence, SetbackKind, WhatIf,
    format_amount, format_duration, format_name_list,
};
use switchyard_api::internal::{Column, TextTable};

pub fn overview(overview: &Overview) -> String {
    let usage = overview.usage.iter().map(|usage| {
        let share = format!("{:.0} %", 100.0 * usage.requested as f64 / usage.allocatable as f64);
        vec![
            usage.resource.clone(),
            format_amount(&usage.resource, usage.requested),
            format_amount(&usage.resource, usage.allocatable),
            share,
        ]
    });
    // A group is one pending pod and the others that are `alike`.
    let pending = overview
        .pending
        .iter()
        .map(|group| vec![group.pod.clone(), (1 + group.alike.len()).to_string()]);
    format!("{}\n", overview.summary)
        + &table(&["resource", "requested", "allocatable", "share"], usage.collect())
        + &groups_table(&["zone", "nodes"], &overview.zones)
        + &groups_table(&["pool", "nodes"], &overview.pools)
        + &groups_table(
            &["node", "pods"],
            if overview.nodes.len() <= 20 { &overview.nodes } else { &[] },
        )
        + &table(&["pending", "pods"], pending.collect())
}

pub fn all_explanations(explanations: &[Explanation]) -> String {
    if explanations.is_empty() {
        "No pod is pending.\n".to_owned()
    } else {
        explanations.iter().map(explanation).collect::<Vec<_>>().join("\n\n")
    }
}

/// Formats why a pod is pending, with a row for each scheduler filter.
pub fn explanation(explanation: &Explanation) -> String {
    let rows = explanation.rows.iter().enumerate().map(|(filter_index, row)| {
        let node_groups = explanation
            .zones
            .iter()
            .flat_map(|zone| zone.bars.iter().map(move |group| (zone, group)));
        // A group has `passed` that many filters; `found` is the property that fails the next one.
        let ruled_out =
            node_groups.filter(|(_, group)| group.passed == filter_index).map(|(zone, group)| {
                let nodes = match &group.nodes[..] {
                    [node] => node.clone(),
                    many if zone.name.is_empty() => format!("{} nodes", many.len()),
                    many => format!("{} in {}", many.len(), zone.name),
                };
                if group.found.is_empty() { nodes } else { format!("{nodes} ({})", group.found) }
            });
        let detail = row.detail.as_ref().map(|detail| format!(", {detail}")).unwrap_or_default();
        vec![
            format!("{}{detail}", row.title),
            row.left.to_string(),
            ruled_out.collect::<Vec<_>>().join(", "),
        ]
    });

    let remedies = explanation.remedies.iter().map(|remedy| {
        vec![
            remedy.change.to_string(),
            remedy.node.clone().unwrap_or("new".into()),
            remedy.effect.to_string(),
        ]
    });

    let heading = format!("{}  {}", explanation.pod, join_sentences(&explanation.about));
    let mut text = format!("{}\n{}\n", heading.trim_end(), explanation.cause);
    text +=
        &table(&["filter", &format!("left of {}", explanation.nodes), "ruled out"], rows.collect());
    text += &table(&["each alone would help", "node", "effect"], remedies.collect());
    if let Some(message) = &explanation.message {
        text += &format!("\nkubectl describe says: {message}\n");
    }
    text
}

pub fn what_if(result: &WhatIf) -> String {
    // A setback is a group of pods that end up blocked, pending or lost for one cause.
    let setbacks = result.setbacks.iter().map(|setback| {
        let kind = match setback.kind {
            SetbackKind::Blocked => "blocked",
            SetbackKind::Pending => "pending",
            SetbackKind::Lost => "lost",
        };
        format!("\n{kind}: {}\n  {}\n", format_name_list(&setback.pods), setback.cause)
    });
    format!("{}\n{}", join_sentences(&result.summary), setbacks.collect::<String>())
        + &table(
            &["outages"],
            result.outages.iter().map(|outage| vec![outage.to_string()]).collect(),
        )
        + &moves_table(result.moves.iter())
}

/// Formats how many more replicas of a pod fit. Stranded resources are free but of no use to it.
pub fn fits(fits: &CapacityReport) -> String {
    format!(
        "{}\n{}\n",
        format!("{}  {}", fits.pod, fits.requests.join(", ")).trim_end(),
        fits.summary
    ) + &fits.limit.as_ref().map(|limit| format!("The next one: {limit}\n")).unwrap_or_default()
        + &table(
            &["stranded", "nodes"],
            fits.stranded
                .iter()
                .map(|stranded| {
                    vec![stranded.summary.to_string(), format_name_list(&stranded.nodes)]
                })
                .collect(),
        )
        + &groups_table(&["node", "room for"], &fits.nodes)
}

/// Formats which nodes can be freed by moving their pods, and which must be kept.
pub fn repack(repack: &Repack) -> String {
    let kept_node_rows = repack.kept.iter().map(|kept_node| {
        vec![
            kept_node.node.clone(),
            kept_node.pod.clone().unwrap_or_default(),
            kept_node.cause.to_string(),
        ]
    });
    format!("{}\n", repack.summary)
        + &table(
            &["freed", "moves"],
            repack
                .freed
                .iter()
                .map(|freed| vec![freed.node.clone(), freed.moves.len().to_string()])
                .collect(),
        )
        + &moves_table(repack.freed.iter().flat_map(|freed| &freed.moves))
        + &table(&["kept", "by", "cause"], kept_node_rows.collect())
}

fn moves_table<'a>(moves: impl Iterator<Item = &'a Move>) -> String {
    let row = |pod_move: &Move| {
        let (from, down_at) = pod_move
            .from
            .clone()
            .map_or(("-".into(), "-".into()), |from| (from, format_duration(pod_move.down)));
        vec![
            pod_move.pod.clone(),
            from,
            pod_move.to.clone(),
            down_at,
            format_duration(pod_move.ready),
            join_sentences(pod_move.note.as_slice()),
        ]
    };
    table(&["pod", "from", "to", "down at", "ready at", ""], moves.map(row).collect())
}

fn groups_table(header: &[&str], groups: &[NamedCount]) -> String {
    table(
        header,
        groups.iter().map(|group| vec![group.name.clone(), group.count.to_string()]).collect(),
    )
}

fn join_sentences(sentences: &[Sentence]) -> String {
    sentences.iter().map(|sentence| sentence.text.as_str()).collect::<Vec<_>>().join(" ")
}

/// Returns a blank line followed by a table in kubectl's style, or an empty string if there are no
/// rows.
fn table(header: &[&str], mut rows: Vec<Vec<String>>) -> String {
    if rows.is_empty() {
        return String::new();
    }
    rows.insert(0, header.iter().map(|title| title.to_uppercase()).collect());
    format!("\n{}", TextTable::uniform(Column::left(0).gap(3).max_width(100), rows))
}
