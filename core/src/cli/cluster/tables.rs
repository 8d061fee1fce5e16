//! Answers about a cluster as sentences and tables.

use switchyard::cluster::{
    Explanation, Fits, Group, Move, Overview, Repack, Sentence, SetbackKind, WhatIf, amount, fill, listed, span,
};

pub fn overview(overview: &Overview) -> String {
    let pending: usize = overview.pending.iter().map(|group| 1 + group.alike.len()).sum();
    let counts = [overview.nodes.len(), overview.pods, pending].map(|count| count.to_string());
    let usage = overview.usage.iter().map(|it| {
        let share = format!("{:.0} %", 100.0 * it.requested as f64 / it.allocatable as f64);
        vec![it.resource.clone(), amount(&it.resource, it.requested), amount(&it.resource, it.allocatable), share]
    });
    let pending = overview.pending.iter().map(|group| vec![group.pod.clone(), (1 + group.alike.len()).to_string()]);
    fill("{0} {0|node|nodes} with {1} {1|pod|pods}; {2} pending\n", &counts)
        + &table(&["resource", "requested", "allocatable", "share"], usage.collect())
        + &groups(&["zone", "nodes"], &overview.zones)
        + &groups(&["pool", "nodes"], &overview.pools)
        + &groups(&["node", "pods"], if overview.nodes.len() <= 20 { &overview.nodes } else { &[] })
        + &table(&["pending", "pods"], pending.collect())
}

pub fn all_explanations(all: &[Explanation]) -> String {
    if all.is_empty() {
        "No pod is pending.\n".to_owned()
    } else {
        all.iter().map(explanation).collect::<Vec<_>>().join("\n\n")
    }
}

pub fn explanation(why: &Explanation) -> String {
    let rows = why.rows.iter().enumerate().map(|(place, row)| {
        let bars = why.zones.iter().flat_map(|zone| zone.bars.iter().map(move |bar| (zone, bar)));
        let out = bars.filter(|(_, bar)| bar.passed == place).map(|(zone, bar)| {
            let nodes = match &bar.nodes[..] {
                [one] => one.clone(),
                many if zone.name.is_empty() => format!("{} nodes", many.len()),
                many => format!("{} in {}", many.len(), zone.name),
            };
            if bar.found.is_empty() { nodes } else { format!("{nodes} ({})", bar.found) }
        });
        let detail = row.detail.as_ref().map(|detail| format!(", {detail}")).unwrap_or_default();
        vec![format!("{}{detail}", row.title), row.left.to_string(), out.collect::<Vec<_>>().join(", ")]
    });
    let remedies = why
        .remedies
        .iter()
        .map(|it| vec![it.change.to_string(), it.node.clone().unwrap_or("new".into()), it.effect.to_string()]);
    format!("{}\n{}\n", format!("{}  {}", why.pod, joined(&why.about)).trim_end(), why.cause)
        + &table(&["filter", &format!("left of {}", why.nodes), "ruled out"], rows.collect())
        + &table(&["each alone would help", "node", "effect"], remedies.collect())
        + &why.message.as_ref().map(|message| format!("\nkubectl describe says: {message}\n")).unwrap_or_default()
}

pub fn what_if(result: &WhatIf) -> String {
    let setbacks = result.setbacks.iter().map(|it| {
        let kind = match it.kind {
            SetbackKind::Blocked => "blocked",
            SetbackKind::Pending => "pending",
            SetbackKind::Lost => "lost",
        };
        format!("\n{kind}: {}\n  {}\n", listed(&it.pods), it.cause)
    });
    format!("{}\n{}", joined(&result.summary), setbacks.collect::<String>())
        + &table(&["outages"], result.outages.iter().map(|it| vec![it.to_string()]).collect())
        + &moves(result.moves.iter())
}

pub fn fits(fits: &Fits) -> String {
    format!("{}\n{}\n", format!("{}  {}", fits.pod, fits.requests.join(", ")).trim_end(), fits.summary)
        + &fits.limit.as_ref().map(|limit| format!("The next one: {limit}\n")).unwrap_or_default()
        + &table(
            &["stranded", "nodes"],
            fits.stranded.iter().map(|it| vec![it.summary.to_string(), listed(&it.nodes)]).collect(),
        )
        + &groups(&["node", "room for"], &fits.nodes)
}

pub fn repack(repack: &Repack) -> String {
    let kept =
        repack.kept.iter().map(|it| vec![it.node.clone(), it.pod.clone().unwrap_or_default(), it.cause.to_string()]);
    format!("{}\n", repack.summary)
        + &table(
            &["freed", "moves"],
            repack.freed.iter().map(|it| vec![it.node.clone(), it.moves.len().to_string()]).collect(),
        )
        + &moves(repack.freed.iter().flat_map(|freed| &freed.moves))
        + &table(&["kept", "by", "cause"], kept.collect())
}

fn moves<'a>(moves: impl Iterator<Item = &'a Move>) -> String {
    let row = |it: &Move| {
        let (from, down) = it.from.clone().map_or(("-".into(), "-".into()), |from| (from, span(it.down)));
        vec![it.pod.clone(), from, it.to.clone(), down, span(it.ready), joined(it.note.as_slice())]
    };
    table(&["pod", "from", "to", "down at", "ready at", ""], moves.map(row).collect())
}

fn groups(head: &[&str], groups: &[Group]) -> String {
    table(head, groups.iter().map(|group| vec![group.name.clone(), group.count.to_string()]).collect())
}

fn joined(sentences: &[Sentence]) -> String {
    sentences.iter().map(|sentence| sentence.text.as_str()).collect::<Vec<_>>().join(" ")
}

/// Columns as kubectl prints them, after an empty line; nothing without rows.
fn table(head: &[&str], mut rows: Vec<Vec<String>>) -> String {
    if rows.is_empty() {
        return String::new();
    }
    rows.insert(0, head.iter().map(|title| title.to_uppercase()).collect());
    format!("\n{}", crate::cli::output::align_columns(&rows, "   ", 100))
}
