//! The grid of a large cluster: a tile for each worker, grouped by region and coloured by load.
//!
//! Beyond [`SEPARATE_TILES_MAX`] workers, the tiles of each colour are a single path, and the
//! browser finds the worker under the pointer with [`MapLayout`].

use super::card;
use crate::drawing::{
    TASK_FLOW, draw_centred_label, draw_cross, draw_difference_mark, draw_label, small_style,
    text_width,
};
use crate::layout::card::{describe_worker, is_cut_off, workers_on_page};
use crate::layout::heat_map::{LoadLevel, MapLayout, Tile};
use crate::pictures::canvas::test_group;
use crate::pictures::{Canvas, ClickAction};
use crate::text::Text;
use std::fmt::Write as _;
use std::ops::Range;
use switchyard_api::trace::Site;
use switchyard_api::view::{Health, WorkerView};
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle, svg_number};

/// The maximum number of workers whose tiles are separate elements.
const SEPARATE_TILES_MAX: usize = 200;
/// The length of a queue whose bar is as wide as its tile.
const FULL_QUEUE: usize = 6;
const PADDING: f64 = 10.0;
const LINE_HEIGHT: f64 = 17.0;

/// Draws a `page` of the `total` workers in service.
pub(super) fn draw(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    page: &Range<usize>,
    total: usize,
    area: Area,
) {
    let workers: Vec<&WorkerView> = workers_on_page(&canvas.frame.view, page).collect();
    let tiles = tiles_area(area);
    let map = MapLayout::from_view(&canvas.frame.view, page, tiles);

    svg.with_parent(test_group("field-key"), |svg| {
        for (name, y) in &map.region_labels {
            draw_label(svg, (tiles.x, *y), key_style(), tiles.width, name);
        }
        if has_legend(area) {
            draw_legend(svg, canvas, Area { y: tiles.bottom() + 5.0, ..tiles });
        }
    });
    svg.with_parent(test_group("field-summary"), |svg| {
        let text = summary(canvas, &workers, page, total);
        draw_label(svg, (tiles.x, area.bottom() - 9.0), small_style(), tiles.width, &text);
    });

    if workers.len() <= SEPARATE_TILES_MAX {
        for (worker, tile) in workers.iter().zip(&map.tiles) {
            draw_tile(svg, canvas, worker, tile.square());
        }
    } else {
        let label = canvas.translate_with(Text::WorkerMapLabel, &[&workers.len().to_string()]);
        let group = test_group("field-map")
            .with("data-grid", MapLayout::attribute(page, tiles))
            .with("aria-label", label);
        svg.with_parent(group, |svg| draw_merged_tiles(svg, canvas, &workers, &map.tiles, tiles));
    }

    for action in [canvas.interaction.selected, canvas.interaction.hovered] {
        if let Some(ClickAction::Worker(id)) = action
            && let Some(tile) = map.tile(id)
        {
            svg.rect(tile.square().inset(-1.5, -1.5), 3.0, Style::line(Colour::Accent, 2.0));
        }
    }
}

/// Returns the part of the grid's `card` that has the tiles. The rest has a summary and, in a high
/// card, a legend.
fn tiles_area(card: Area) -> Area {
    let inner = card.inset(PADDING, PADDING);
    let lines = if has_legend(card) { 2.0 } else { 1.0 };
    // Whole numbers survive the attribute from which the layout is repeated.
    Area {
        width: inner.width.floor(),
        height: (inner.height - lines * LINE_HEIGHT).floor(),
        ..inner
    }
}

/// Returns the style of the regions' names and the legend.
fn key_style() -> TextStyle {
    TextStyle::new(11.0, Colour::MutedText)
}

fn has_legend(card: Area) -> bool {
    card.height >= 140.0
}

/// Returns the colour and the opacity of a tile.
fn shade(level: LoadLevel) -> (Colour, f64) {
    match level {
        LoadLevel::Down => (Colour::Bad, 1.0),
        LoadLevel::Idle => (Colour::MutedText, 0.14),
        LoadLevel::Busy => (TASK_FLOW, 0.35),
        LoadLevel::Warm => (Colour::Orange, 0.4),
        LoadLevel::Hot => (Colour::Orange, 1.0),
    }
}

fn fill(level: LoadLevel) -> Style {
    let (colour, opacity) = shade(level);
    Style::fill(colour).fill_opacity(opacity)
}

fn draw_tile(svg: &mut SvgBuilder, canvas: &Canvas, worker: &WorkerView, area: Area) {
    let level = LoadLevel::from_worker(worker);
    let shows_containers = !canvas.frame.view.services.is_empty() && area.width >= 36.0;
    let (head, body) = area.split_top(if shows_containers { 18.0 } else { area.height }, 0.0);
    let radius = area.width / 8.0;

    svg.with_parent(card::group(canvas, worker), |svg| {
        let ink = if level == LoadLevel::Hot { Colour::TextOnFill } else { Colour::Text };
        if worker.health == Health::Paused {
            svg.rect(area, radius, Style::line(Colour::Bad, 1.0).dash("3 2"));
            let (x, y) = head.middle();
            let arm = head.height / 5.0;
            for x in [x - arm / 2.0, x + arm / 2.0] {
                svg.line([x, y - arm, x, y + arm], Style::line(Colour::Bad, 1.5));
            }
        } else if level == LoadLevel::Down {
            svg.rect(area, radius, Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.0));
            draw_cross(svg, head.middle(), head.height / 5.0, 1.5);
        } else {
            let has_trouble = card::trouble(canvas, worker).is_some()
                || is_cut_off(canvas.frame, Site::Worker(worker.id));
            svg.rect(
                area,
                radius,
                if has_trouble {
                    fill(level).with_outline(Colour::Bad, 1.5).dash("3 2")
                } else {
                    fill(level)
                },
            );
            let number = worker.name.rsplit(|it: char| !it.is_ascii_digit()).next().unwrap_or("");
            if area.width >= 24.0 {
                draw_centred_label(svg, head, TextStyle::new(11.0, ink), &[&worker.name, number]);
            }
        }

        if worker.queue.length > 0 {
            let share = worker.queue.length.min(FULL_QUEUE) as f64 / FULL_QUEUE as f64;
            svg.rect(
                [area.x + 2.0, area.bottom() - 4.0, share * (area.width - 4.0), 2.0],
                1.0,
                Style::fill(ink),
            );
        }
        if canvas.frame.branch_differences.workers.contains(&worker.id) {
            draw_difference_mark(svg, area.inset(3.0, 3.0), 0.0);
        }
    });

    if shows_containers {
        // The group keeps a new container from shifting the elements of all later tiles.
        svg.with_parent(test_group("tile-containers"), |svg| {
            card::draw_containers(svg, canvas, worker, body.inset(4.0, 1.0));
        });
    }
}

/// Draws one dashed line for each load level, in which each dash is a tile, and a thinner one over
/// the workers that differ in the compared branch.
fn draw_merged_tiles(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    workers: &[&WorkerView],
    tiles: &[Tile],
    area: Area,
) {
    // The background receives the clicks between the tiles.
    svg.rect(area, 0.0, Style::fill(Colour::Panel).fill_opacity(0.0));
    let levels: Vec<LoadLevel> =
        workers.iter().map(|worker| LoadLevel::from_worker(worker)).collect();
    let differing = &canvas.frame.branch_differences.workers;
    svg.transformed(area.x, area.y, tiles[0].size, |svg| {
        let dashed = |colour, width| Style::line(colour, width).dash("0.86 0.14");
        for level in LoadLevel::ALL {
            let (colour, opacity) = shade(level);
            let path = path_through(tiles, area, &|index| levels[index] == level);
            svg.path(&path, dashed(colour, Tile::FILLED).opacity(opacity));
        }
        let path =
            path_through(tiles, area, &|index| differing.binary_search(&tiles[index].id).is_ok());
        svg.path(&path, dashed(Colour::Violet, 0.4));
    });
}

/// Returns a path through the included `tiles`, in units of one tile from the corner of `area`.
fn path_through(tiles: &[Tile], area: Area, is_included: &dyn Fn(usize) -> bool) -> String {
    let mut path = String::new();
    let mut index = 0;
    while let Some(tile) = tiles.get(index) {
        let continues = |next: &usize| is_included(*next) && tiles[*next].y == tile.y;
        let length = (index..tiles.len()).take_while(continues).count();
        if length > 0 {
            let column = ((tile.x - area.x) / tile.size).round() as usize;
            let y = svg_number((tile.y - area.y) / tile.size + Tile::FILLED / 2.0);
            let _ = write!(path, "M{column} {y}h{length}");
        }
        index += length.max(1);
    }
    path
}

fn draw_legend(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let style = key_style();
    let mut x = area.x;
    for (level, text) in [
        (LoadLevel::Idle, Text::Idle),
        (LoadLevel::Busy, Text::WorkerBusy),
        (LoadLevel::Warm, Text::WorkerSomeWaiting),
        (LoadLevel::Hot, Text::WorkerManyWaiting),
    ] {
        let end = x + 14.0 + text_width(style, canvas.translate(text));
        if end <= area.right() {
            svg.rect([x, area.y, 10.0, 10.0], 2.0, fill(level));
            svg.text(x + 14.0, area.y + 9.0, style, canvas.translate(text));
        }
        x = end + 10.0;
    }
}

/// Describes the worker that has the pointer or the focus, or else the `workers` on the `page`.
fn summary(canvas: &Canvas, workers: &[&WorkerView], page: &Range<usize>, total: usize) -> String {
    if let Some(ClickAction::Worker(id)) = canvas.interaction.hovered
        && let Some(worker) = canvas.frame.worker(id)
    {
        return describe_worker(worker, &canvas.frame.view, canvas.lang);
    }
    let [down, idle] = [LoadLevel::Down, LoadLevel::Idle].map(|level| {
        workers.iter().filter(|worker| LoadLevel::from_worker(worker) == level).count()
    });
    let [first, last, all, busy, down] =
        [page.start + 1, page.end, total, workers.len() - idle - down, down]
            .map(|it| it.to_string());
    if workers.len() == total {
        canvas.translate_with(Text::WorkerMapSummary, &[&all, &busy, &down])
    } else {
        canvas.translate_with(Text::WorkerMapPageSummary, &[&first, &last, &all, &busy, &down])
    }
}
