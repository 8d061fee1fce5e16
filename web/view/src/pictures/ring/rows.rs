//! Draws a row for each node with the items (keys, shards or copies) that it owns or has handed
//! over in a membership change, and arrows from old to new owners.

use super::dots::{Dots, Grid};
use super::owners::{MOVED_COLOUR, Owners, node_colour};
use crate::drawing::{draw_centred_label, heading_style, name_style, pending_style, small_style};
use crate::pictures::balance::charts::draw_title_row;
use crate::pictures::balance::workers::{unavailable_reason, visible_workers, worker_label};
use crate::pictures::canvas::{clickable_group, keyed_group};
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use switchyard_api::ids::NodeId;
use switchyard_api::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The maximum number of rows.
const ROWS_MAX: usize = 12;
const ROW_HEIGHT_MIN: f64 = 14.0;

pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, area: Area) {
    let changed = owners.left_and_joined().concat();
    let max_rows = ROWS_MAX.min(((area.height - 20.0) / ROW_HEIGHT_MIN) as usize);
    let workers = visible_workers(canvas.frame, max_rows, |worker| changed.contains(&worker.id));
    let area = draw_heading(svg, canvas, owners, area, workers.len());

    let names_width =
        workers.iter().map(|worker| Font::bold(11.0).width(&worker.name)).fold(0.0, f64::max);
    let left_width = (names_width + 12.0).clamp(26.0, area.width * 0.3);
    let is_tight = area.width < 240.0;
    let right_width = if owners.has_membership_changed() && !is_tight { 76.0 } else { 30.0 };
    let arrows_width =
        if owners.has_membership_changed() { (area.width * 0.13).round() } else { 0.0 };
    let row = |index| area.cell(index, [1, workers.len()], 0.0);
    let dots_area = |index| {
        Area {
            x: area.x + left_width + 6.0,
            width: area.width - left_width - right_width - arrows_width - 8.0,
            ..row(index)
        }
        .inset(0.0, 1.5)
    };

    // An item's `from` and `to` are its owners before and after the change.
    let items_of =
        |node| owners.items.iter().filter(move |item| item.from == node || item.to == node);
    let longest = workers.iter().map(|worker| items_of(worker.id).count()).max().unwrap_or(0);
    let grid = Grid::new(dots_area(0).inset(0.0, dots_area(0).height * 0.08), longest, 26.0);
    let mut dots = Dots::default();
    for (index, worker) in workers.iter().enumerate() {
        if changed.contains(&worker.id) {
            svg.rect(row(index).inset(-4.0, 0.5), 6.0, Style::fill(MOVED_COLOUR).fill_opacity(0.1));
        }
        let owned = || items_of(worker.id).filter(|item| item.to == worker.id);
        let node = worker.id;
        let unmoved = owned().filter(|item| !item.has_moved());
        let row_items = unmoved
            .chain(owned().filter(|item| item.has_moved()))
            .chain(items_of(node).filter(|item| item.to != node));
        for (cell, item) in row_items.enumerate() {
            let at = grid.cell_centre(dots_area(index), cell);
            if item.to == node {
                dots.add_item(at, item)
            } else {
                dots.add_hollow(at, Colour::StrongLine, 52)
            }
        }
        draw_row_labels(svg, canvas, owners, worker, row(index), [left_width, right_width]);
    }
    let dot_spacing = grid.pitch;
    dots.draw(svg, dot_spacing);

    let y = |node: NodeId| {
        workers.iter().position(|worker| worker.id == node).map(|index| row(index).middle().1)
    };
    let x = dots_area(0).x + grid.width() + 4.0;
    draw_flows(
        svg,
        owners,
        &workers,
        Area { x, width: (area.right() - right_width - x).min(2.0 * arrows_width), ..area },
        &y,
    );
}

fn draw_heading(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    area: Area,
    rows: usize,
) -> Area {
    let hidden = owners.current_members().len().saturating_sub(rows);
    let note = if hidden > 0 {
        canvas.translate_with(Text::PictureOmittedCount, &[&hidden.to_string()])
    } else if owners.items.len() < owners.total {
        canvas.translate_with(Text::RingSample, &[&owners.items.len().to_string()])
    } else if owners.has_membership_changed() {
        canvas.translate(Text::RingBeforeAfter).to_owned()
    } else {
        String::new()
    };
    let style =
        if area.width < 400.0 { TextStyle { size: 12.0, ..heading_style() } } else { name_style() };
    draw_title_row(
        svg,
        area,
        style,
        &canvas.translate_with(Text::RingOwnersHeading, &[canvas.translate(owners.item_noun)]),
        &note,
    )
}

/// Draws a node's name at the left of its row and its item counts at the right.
fn draw_row_labels(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    worker: &WorkerView,
    row: Area,
    [left_width, right_width]: [f64; 2],
) {
    let [before, after] = owners.owned_counts(worker.id);
    let unavailable = unavailable_reason(canvas.frame, worker);
    keyed_group(svg, &format!("node-{}", worker.id.0), (row.x, row.middle().1), |svg| {
        clickable_group(
            svg,
            ClickAction::Worker(worker.id),
            &worker_label(canvas.frame, canvas.lang, worker),
            |svg| {
                let has_state = unavailable.is_some() && row.height >= 38.0;
                let badge = Area::centred_at(
                    (left_width / 2.0, if has_state { -6.0 } else { 0.0 }),
                    left_width,
                    (row.height - 1.5).min(22.0),
                );
                let (style, text_colour) = match unavailable {
                    Some(Text::Removed) => (pending_style(), Colour::MutedText),
                    Some(_) => (
                        Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.0).dash("3 2"),
                        Colour::Bad,
                    ),
                    None => (Style::fill(node_colour(worker.id)), Colour::TextOnFill),
                };
                svg.rect(badge, badge.height / 2.0, style);
                draw_centred_label(
                    svg,
                    badge,
                    TextStyle::new(11.0, text_colour).bold(),
                    &[&Font::bold(11.0).truncate(&worker.name, left_width - 5.0)],
                );
                if has_state && let Some(state) = unavailable {
                    svg.text(0.0, 17.0, TextStyle::new(11.0, text_colour), canvas.translate(state));
                }
            },
        );

        let style = TextStyle::new(row.height.min(14.0) - 1.0, Colour::Text).bold().right_aligned();
        let after = after.to_string();
        svg.text(row.width, 4.5, style, &after);
        if right_width > 40.0 {
            svg.text(row.width - 30.0, 4.5, small_style().right_aligned(), &format!("{before} →"));
        }
    });
}

/// Draws a curve from each old owner to each new one, thicker the more items moved, and a dot on it
/// for each copy in progress.
fn draw_flows(
    svg: &mut SvgBuilder,
    owners: &Owners,
    workers: &[&WorkerView],
    area: Area,
    y: &dyn Fn(NodeId) -> Option<f64>,
) {
    let curve = |from, to| {
        let start = y(from)?;
        let end = y(to)?;
        let control_x = area.x + area.width * (0.55 + 0.8 * (end - start).abs() / area.height);
        Some([(area.x, start), (control_x, start), (control_x, end), (area.x + 7.0, end)])
    };

    for (from, to) in workers.iter().flat_map(|from| workers.iter().map(move |to| (from.id, to.id)))
    {
        let share = if from == to {
            0.0
        } else {
            owners.share_of_items(|item| (item.from, item.to) == (from, to))
        };
        if share > 0.0
            && let Some(curve) = curve(from, to)
        {
            svg.curve(curve, Style::line(MOVED_COLOUR, (0.6 + share * 30.0).min(4.0)).opacity(0.6));
            svg.arrowhead(curve[2], (area.x, curve[3].1), MOVED_COLOUR);
        }
    }

    for (curve, progress) in owners
        .transfers
        .iter()
        .filter_map(|(from, to, progress)| Some((curve(*from, *to)?, *progress)))
    {
        let rest = 1.0 - progress;
        // Evaluate the cubic Bézier curve at `progress`.
        let weights = [
            rest * rest * rest,
            3.0 * rest * rest * progress,
            3.0 * rest * progress * progress,
            progress * progress * progress,
        ];
        let (x, y) = curve
            .iter()
            .zip(weights)
            .fold((0.0, 0.0), |(x, y), (at, weight)| (x + at.0 * weight, y + at.1 * weight));
        svg.curve(curve, Style::line(MOVED_COLOUR, 1.5));
        svg.circle(
            x,
            y,
            (area.width / 12.0).clamp(4.0, 8.0),
            Style::fill(MOVED_COLOUR).with_outline(Colour::Panel, 2.0),
        );
    }
}
