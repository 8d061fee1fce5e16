//! A row for each node with what it owns, what it has handed over, and the ways that things take.

use super::dots::{Dots, Grid};
use super::owners::{MOVED, Owners, colour};
use crate::parts::{centred_label, heading_style, name_style, small_style};
use crate::subject::balance::charts::title_row;
use crate::subject::balance::columns::{unavailable_reason, visible_workers, worker_label};
use crate::subject::canvas::{button, keyed_group};
use crate::subject::{Canvas, ClickAction};
use crate::text::Text;
use switchyard::ids::NodeId;
use switchyard::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The most rows, and the least height of one.
const ROWS_MAX: usize = 12;
const ROW_HEIGHT_MIN: f64 = 14.0;

pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, area: Area) {
    let changed = owners.left_and_joined().concat();
    let most = ROWS_MAX.min(((area.height - 20.0) / ROW_HEIGHT_MIN) as usize);
    let workers = visible_workers(canvas.frame, most, |worker| changed.contains(&worker.id));
    let area = head(pen, canvas, owners, area, workers.len());
    let names = workers.iter().map(|worker| Font::bold(11.0).width(&worker.name)).fold(0.0, f64::max);
    let left = (names + 12.0).clamp(26.0, area.width * 0.3);
    let is_tight = area.width < 240.0;
    let right = if owners.has_changed() && !is_tight { 76.0 } else { 30.0 };
    let ways = if owners.has_changed() { (area.width * 0.13).round() } else { 0.0 };
    let row = |place| area.cell(place, [1, workers.len()], 0.0);
    let field = |place| {
        Area { x: area.x + left + 6.0, width: area.width - left - right - ways - 8.0, ..row(place) }.inset(0.0, 1.5)
    };
    let touched = |node| owners.items.iter().filter(move |draw_item| draw_item.from == node || draw_item.to == node);
    let longest = workers.iter().map(|worker| touched(worker.id).count()).max().unwrap_or(0);
    let grid = Grid::new(field(0).inset(0.0, field(0).height * 0.08), longest, 26.0);
    let mut dots = Dots::default();
    for (place, worker) in workers.iter().enumerate() {
        if changed.contains(&worker.id) {
            pen.rect(row(place).inset(-4.0, 0.5), 6.0, Style::fill(MOVED).fill_opacity(0.1));
        }
        let own = || touched(worker.id).filter(|draw_item| draw_item.to == worker.id);
        let node = worker.id;
        let kept = own().filter(|draw_item| !draw_item.has_moved());
        let all =
            kept.chain(own().filter(|draw_item| draw_item.has_moved())).chain(touched(node).filter(|it| it.to != node));
        for (cell, draw_item) in all.enumerate() {
            let at = grid.at(field(place), cell);
            if draw_item.to == node { dots.add_item(at, draw_item) } else { dots.add_hollow(at, Colour::Strong, 52) }
        }
        draw_row_labels(pen, canvas, owners, worker, row(place), [left, right]);
    }
    dots.draw(pen, grid.pitch);
    let y = |node: NodeId| workers.iter().position(|worker| worker.id == node).map(|place| row(place).middle().1);
    let x = field(0).x + grid.width() + 4.0;
    flows(pen, owners, &workers, Area { x, width: (area.right() - right - x).min(2.0 * ways), ..area }, &y);
}

fn head(pen: &mut SvgBuilder, canvas: &Canvas, owners: &Owners, area: Area, rows: usize) -> Area {
    let hidden = owners.members[1].len().saturating_sub(rows);
    let note = if hidden > 0 {
        canvas.fill(Text::PictureMore, &[&hidden.to_string()])
    } else if owners.items.len() < owners.total {
        canvas.fill(Text::RingSample, &[&owners.items.len().to_string()])
    } else if owners.has_changed() {
        canvas.translate(Text::RingBeforeAfter).to_owned()
    } else {
        String::new()
    };
    let kind = if area.width < 400.0 { TextStyle { size: 12.0, ..heading_style() } } else { name_style() };
    title_row(pen, area, kind, &canvas.fill(Text::RingRows, &[canvas.translate(owners.noun)]), &note)
}

/// A node's name at the left of its row, and its numbers at the right.
fn draw_row_labels(
    pen: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    worker: &WorkerView,
    row: Area,
    [left, right]: [f64; 2],
) {
    let [before, after] = owners.counts(worker.id);
    let absent = unavailable_reason(canvas.frame, worker);
    keyed_group(pen, &format!("node-{}", worker.id.0), (row.x, row.middle().1), |pen| {
        button(pen, ClickAction::Worker(worker.id), &worker_label(canvas.frame, canvas.lang, worker), |pen| {
            let has_state = absent.is_some() && row.height >= 38.0;
            let spot =
                Area::around((left / 2.0, if has_state { -6.0 } else { 0.0 }), left, (row.height - 1.5).min(22.0));
            let (look, letters) = match absent {
                Some(_) => (Style::fill(Colour::BadWash).edge(Colour::Bad, 1.0).dash("3 2"), Colour::Bad),
                None => (Style::fill(colour(worker.id)), Colour::OnClass),
            };
            pen.rect(spot, spot.height / 2.0, look);
            centred_label(
                pen,
                spot,
                TextStyle::new(11.0, letters).bold(),
                &[&Font::bold(11.0).cut(&worker.name, left - 5.0)],
            );
            if let Some(state) = absent.filter(|_| has_state) {
                pen.text(0.0, 17.0, TextStyle::new(11.0, Colour::Bad), canvas.translate(state));
            }
        });
        let kind = TextStyle::new(row.height.min(14.0) - 1.0, Colour::Text).bold().end();
        let after = after.to_string();
        pen.text(row.width, 4.5, kind, &after);
        if right > 40.0 {
            pen.text(row.width - 30.0, 4.5, small_style().end(), &format!("{before} →"));
        }
    });
}

/// A bow from each old owner to each new one, as thick as it is taken; and on it, the copy that is under way.
fn flows(
    pen: &mut SvgBuilder,
    owners: &Owners,
    workers: &[&WorkerView],
    area: Area,
    y: &dyn Fn(NodeId) -> Option<f64>,
) {
    let bow = |from, to| {
        let start = y(from)?;
        let end = y(to)?;
        let out = area.x + area.width * (0.55 + 0.8 * (end - start).abs() / area.height);
        Some([(area.x, start), (out, start), (out, end), (area.x + 7.0, end)])
    };
    for (from, to) in workers.iter().flat_map(|from| workers.iter().map(move |to| (from.id, to.id))) {
        let share =
            if from == to { 0.0 } else { owners.share(|draw_item| (draw_item.from, draw_item.to) == (from, to)) };
        if let Some(bow) = bow(from, to).filter(|_| share > 0.0) {
            pen.curve(bow, Style::line(MOVED, (0.6 + share * 30.0).min(4.0)).opacity(0.6));
            pen.head(bow[2], (area.x, bow[3].1), MOVED);
        }
    }
    for (bow, done) in owners.transfers.iter().filter_map(|(from, to, done)| Some((bow(*from, *to)?, *done))) {
        let rest = 1.0 - done;
        let weights = [rest * rest * rest, 3.0 * rest * rest * done, 3.0 * rest * done * done, done * done * done];
        let (x, y) = bow.iter().zip(weights).fold((0.0, 0.0), |(x, y), (at, by)| (x + at.0 * by, y + at.1 * by));
        pen.curve(bow, Style::line(MOVED, 1.5));
        pen.circle(x, y, (area.width / 12.0).clamp(4.0, 8.0), Style::fill(MOVED).edge(Colour::Panel, 2.0));
    }
}
