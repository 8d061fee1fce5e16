//! The picture `balance`: whom the last decision looked at, queues as columns, and the latencies that come of it.
//!
//! Where workers stand in several regions, a map shows where the tasks of each region go. Tasks that have yet to arrive are absent:
//! they belong to the future.

pub(super) mod recent;
pub(super) mod reason;
mod header;
pub(super) mod columns;
mod map;
pub(super) mod charts;
pub(super) mod captions;
pub(super) mod knob;
#[cfg(test)]
mod tests;

use super::{Canvas, Picture};
use crate::parts::{GAP, card};
use recent::RecentPicks;
use switchyard_diagram::svg::{Area, SvgBuilder};

pub const PICTURE: Picture = Picture {
    draw,
    main,
    main_height: super::MAIN_TALL,
    caption: captions::caption,
    describe: captions::describe,
    knob: knob::knob,
};

fn draw(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let area = canvas.area;
    let recent = RecentPicks::of(canvas.frame);
    let map = map::Map::of(canvas.frame);
    let has_room = !canvas.is_low() && (map.is_none() || !canvas.is_narrow());
    let stage = if area.width >= 900.0 || !canvas.is_narrow() && canvas.is_low() && map.is_none() {
        let (stage, side) = area.split_left((area.width * 0.69).round(), 2.0 * GAP);
        metrics_card(pen, canvas, &recent, side);
        stage
    } else if has_room {
        let (stage, below) = area.split_top((area.height * 0.66).round(), GAP);
        metrics_card(pen, canvas, &recent, below);
        stage
    } else {
        let (stage, below) = area.split_top(area.height - 20.0, 4.0);
        charts::draw_latency_summary(pen, canvas, below);
        stage
    };
    match map {
        None => {
            let (source, rest) = header::draw(pen, canvas, &recent, stage);
            columns::draw(pen, canvas, &recent, rest, Some(source));
        }
        Some(map) if canvas.is_narrow() && canvas.is_low() => map.draw(pen, canvas, &recent, stage),
        Some(map) => {
            let (first, second) = if canvas.is_narrow() || stage.height >= 400.0 && !map.is_to_scale() {
                stage.split_top(stage.height * 0.56, 6.0)
            } else {
                stage.split_left(stage.width * 0.48, GAP)
            };
            map.draw(pen, canvas, &recent, first);
            columns::draw(pen, canvas, &recent, second, None);
        }
    }
    area.height
}

/// The balancer and the queues of the workers.
fn main(pen: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let recent = RecentPicks::of(canvas.frame);
    let (source, rest) = header::draw(pen, canvas, &recent, canvas.area);
    columns::draw(pen, canvas, &recent, rest, Some(source));
    canvas.area.height
}

/// The card with the latencies and, where there is room, what led to them.
fn metrics_card(pen: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
    let inner = card(pen, area);
    let (first, second) = if inner.height >= 300.0 {
        inner.split_top(inner.height * 0.44, 18.0)
    } else if inner.width >= 560.0 {
        inner.split_left(inner.width * 0.46, 24.0)
    } else {
        return charts::latencies(pen, canvas, inner);
    };
    charts::latencies(pen, canvas, first);
    charts::history(pen, canvas, recent, second);
}
