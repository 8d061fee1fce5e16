//! Miniatures of the placement of keys, pods and gangs on nodes.

use super::{CONTENT, bold, draw_block, draw_row_text, draw_tinted_block, first_time};
use anyhow::{Context as _, Error, Result, ensure};
use std::f64::consts::TAU;
use switchyard_api::session::Session;
use switchyard_api::trace::EventKind;
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};
use switchyard_view::drawing::{name_style, small_style};
use switchyard_view::numbers::format_percent;
use switchyard_view::pictures::ring_items;
use switchyard_view::player::Player;
use switchyard_view::text::{Lang, Text};
use switchyard_view::wording::funnel::filter_text;

/// Draws keys on their ring just after a worker has left. The keys that moved stand out.
pub fn moved_keys(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    const KEYS_DRAWN: usize = 100;
    let left_at = first_time(run, |kind| matches!(kind, EventKind::NodeRemoved { .. }));
    let mut player = Player::new(run.scenario().clone()).map_err(Error::msg)?;
    player.seek(left_at.context("no worker leaves")?);
    let keys = ring_items(&player.frame_after_catch_up());
    let moved = keys.iter().filter(|key| key.has_moved()).count();
    ensure!(moved > 0, "no key moves");
    let (x, y) = (68.0, CONTENT.middle().1);
    svg.circle(x, y, 35.0, Style::line(Colour::Indigo, 8.0).opacity(0.2));
    for key in keys.iter().take(KEYS_DRAWN) {
        let (sin, cos) = (TAU * key.position).sin_cos();
        let (radii, style) = if key.has_moved() {
            ([27.0, 44.0], Style::line(Colour::Orange, 2.5))
        } else {
            ([31.0, 39.0], Style::line(Colour::Indigo, 1.5))
        };
        svg.polyline(&radii.map(|radius| (x + radius * sin, y - radius * cos)), style);
    }
    let share = format_percent(moved as f64 / keys.len() as f64) + " %";
    svg.text(134.0, 52.0, TextStyle::new(26.0, Colour::Orange).bold(), &share);
    svg.text(134.0, 71.0, small_style(), lang.pick("of the keys change owner", "的键换了节点"));
    Ok(())
}

/// Draws the nodes that each filter leaves for the first pod that stays pending.
pub fn pending_pod(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let funnel =
        run.funnels().filter_map(|seq| run.funnel(seq)).find(|funnel| funnel.pending.is_some());
    let funnel = funnel.context("no pod is pending")?;
    let filters = funnel.stages.iter().filter(|stage| stage.out > 0);
    let mut rows = vec![(Text::FunnelNodes, funnel.looked_at, 0)];
    rows.extend(filters.map(|stage| (filter_text(stage.filter), stage.left, stage.out)));
    for (index, &(name, left, out)) in rows.iter().enumerate() {
        let row = CONTENT.inset(0.0, 3.0).cell(index, [1, rows.len()], 6.0);
        draw_row_text(svg, row.x, row, bold(Colour::Text), lang.translate(name));
        let (_, nodes) = row.inset(26.0, 0.0).split_left(50.0, 0.0);
        for node in 0..left + out {
            let area = nodes.cell(node as usize, [funnel.looked_at as usize, 1], 4.0);
            if node < left {
                draw_block(svg, area, Colour::Indigo, "");
            } else {
                draw_tinted_block(svg, area, Colour::Bad, "✗");
            }
        }
        let colour = if left == 0 { Colour::Bad } else { Colour::Text };
        let style = TextStyle { colour, ..name_style().right_aligned() };
        draw_row_text(svg, row.right(), row, style, &left.to_string());
    }
    Ok(())
}

/// Draws the processors that two waiting gangs hold at the end, with a column for each node.
pub fn deadlocked_gangs(svg: &mut SvgBuilder, run: &mut Session, lang: Lang) -> Result<()> {
    let view = run.view();
    let jobs = &view.metrics.batch.as_ref().context("no jobs")?.jobs;
    let gangs = run.world().waiting_gangs();
    ensure!(gangs.len() == 2, "expected two waiting gangs");
    let mut held = vec![0; view.workers.len()];
    for (gang, (x, colour)) in gangs.iter().zip([(44.0, Colour::Indigo), (260.0, Colour::Orange)]) {
        let name = &jobs[gang.job()].name;
        for node in gang.held_nodes().iter().map(|node| node.index()) {
            let [processors, ..] = view.workers[node].capacity;
            let column = CONTENT.inset(70.0, 9.0).cell(node, [held.len(), 1], 4.0);
            draw_tinted_block(
                svg,
                column.cell(held[node], [1, processors as usize], 4.0),
                colour,
                name,
            );
            held[node] += 1;
        }
        svg.text(x, 39.0, bold(colour).centred(), &format!("{} {name}", lang.pick("Job", "作业")));
        let holds = format!("{} {}", lang.pick("holds", "占有"), gang.held_nodes().len());
        let needs = format!("{} {}", lang.pick("needs", "需要"), gang.members());
        svg.text(x, 57.0, small_style().centred(), &holds);
        svg.text(x, 73.0, small_style().centred(), &needs);
    }
    Ok(())
}
