//! The `ring` picture: the nodes that own each key or shard, and the items that moved when a node
//! last joined or left.
//!
//! Methods that use a hash ring are drawn as a ring, and the others as a grid. Owners are computed
//! by the simulator's own balancers and partitioners. If the balancer does not hash, keys have no
//! owners and the `balance` picture is drawn instead.

mod owners;
mod keys;
mod shards;
mod dots;
mod hash_ring;
mod grids;
mod rows;
mod loads;
mod captions;
#[cfg(test)]
mod tests;

use super::balance::knob::{balancer_knob, balancer_param_knob};
use super::balance::recent::RecentPicks;
use super::metric_reader::{Metric, MetricReader};
use super::{Canvas, Knob, KnobChoice, Picture, balance};
use crate::drawing::{GAP, draw_card_background};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use owners::Owners;
use std::rc::Rc;
use switchyard_api::scenario::Input;
use switchyard_api::scenario::model::Model;
use switchyard_diagram::svg::{Area, SvgBuilder};

pub const PICTURE: Picture = Picture {
    draw,
    draw_pair: None,
    draw_main_part: main,
    main_height: super::DEFAULT_MAIN_HEIGHT,
    caption: captions::caption,
    describe: captions::describe,
    knob,
    outcome_metrics: outcome,
};

/// Returns the keys or shard replicas with their owners before and after the last membership
/// change.
pub fn ring_items(frame: &Frame) -> Vec<owners::RingItem> {
    owners_of(frame).map(|owners| owners.items.clone()).unwrap_or_default()
}

/// Returns the owners of the shards or keys, or `None` if nothing has an owner.
fn owners_of(frame: &Frame) -> Option<Rc<Owners>> {
    let has_shards = frame.session().model().data.is_some();
    if has_shards { shards::owners(frame).map(Rc::new) } else { keys::owners(frame) }
}

fn draw(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let Some(owners) = owners_of(canvas.frame) else { return (balance::PICTURE.draw)(svg, canvas) };

    let area = canvas.area;
    let recent = RecentPicks::from_frame(canvas.frame);
    let is_portrait = area.width < 1.3 * area.height;
    let (main, side) = if is_portrait {
        area.split_top((area.height * if canvas.is_narrow() { 0.6 } else { 0.58 }).round(), 8.0)
    } else {
        area.split_left((area.width * 0.47).min(area.height * 1.35).round(), GAP)
    };
    draw_owners(svg, canvas, &owners, &recent, main);

    let (first, second) = if side.height >= 340.0 {
        side.split_top((side.height * 0.56).round(), GAP)
    } else if side.width >= 600.0 {
        side.split_left((side.width * 0.56).round(), GAP)
    } else {
        (side, Area::default())
    };
    let (upper, lower): (DrawCard, DrawCard) = if owners.has_bounded_loads() {
        (loads::draw, rows::draw)
    } else if owners.has_membership_changed() {
        (rows::draw, grids::draw_comparison)
    } else {
        (rows::draw, loads::draw)
    };

    for (draw_content, area) in
        [(upper, first), (lower, second)].into_iter().filter(|(_, area)| area.width > 0.0)
    {
        let inner = draw_card_background(svg, area);
        draw_content(
            svg,
            canvas,
            &owners,
            if area.width < 300.0 { inner.inset(-4.0, -4.0) } else { inner },
        );
    }
    area.height
}

/// Draws only the ring or grid of owners, and returns the height used.
fn main(svg: &mut SvgBuilder, canvas: &Canvas) -> f64 {
    let Some(owners) = owners_of(canvas.frame) else {
        return (balance::PICTURE.draw_main_part)(svg, canvas);
    };
    draw_owners(svg, canvas, &owners, &RecentPicks::from_frame(canvas.frame), canvas.area);
    canvas.area.height
}

fn draw_owners(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    owners: &Owners,
    recent: &RecentPicks,
    area: Area,
) {
    if owners.has_ring() {
        hash_ring::draw(svg, canvas, owners, recent, area)
    } else {
        grids::draw_owner_grid(svg, canvas, owners, recent, area)
    }
}

/// A function that draws the content of a card.
type DrawCard = fn(&mut SvgBuilder, &Canvas, &Owners, Area);

/// Returns the knob: the one scenario setting that the user can adjust from the picture.
fn knob(model: &Model, lang: Lang) -> Option<Knob> {
    let Some(sharding) = &model.data else {
        let factor = balancer_param_knob(
            model,
            lang.translate(Text::RingKnobFactor),
            "load_factor",
            &[1.0, 1.25, 2.0, 4.0, 100.0],
        );
        // The last balancer, `bounded_load`, is left out because it has the knob above.
        return factor.or_else(|| {
            Some(balancer_knob(model, lang, Text::RingKnobMethod, &keys::HASHING_BALANCERS[..6]))
        });
    };

    let nodes: u32 = model.nodes.iter().map(|node| u32::from(node.count)).sum();
    if nodes >= 3 && model.script.iter().any(|step| matches!(step.input, Input::Crash(_))) {
        let choice = |count: f64| {
            KnobChoice::new((count as u8).to_string(), "data.replicas", (count as u8).to_string())
        };
        return Some(Knob::numeric(
            lang.translate(Text::RingKnobReplicas),
            sharding.replicas.into(),
            &[1.0, 2.0, 3.0],
            choice,
        ));
    }

    let partitioners = owners::PARTITIONERS;
    let (current, _) = owners::key_and_label(sharding.partitioner);
    let name = |key: &str| {
        partitioners
            .iter()
            .find(|(_, other, _)| *other == key)
            .map_or("", |(.., name)| lang.translate(*name))
    };
    let choice = |key: &str| KnobChoice::new(name(key), "data.partitioner", key);
    Some(Knob::categorical(
        lang.translate(Text::RingKnobPartitioner),
        current,
        &partitioners.map(|(_, key, _)| key),
        choice,
    ))
}

/// Returns the metrics by which two finished runs are compared, the most relevant first.
fn outcome(metrics: &MetricReader) -> Vec<Option<Metric>> {
    let shards = metrics.frame.view.metrics.elastic.as_ref().and_then(|elastic| elastic.data);
    let keys_moved = || {
        owners_of(metrics.frame).filter(|owners| owners.has_membership_changed())?;
        Some(Metric::count(Text::MetricKeysMoved, metrics.frame.view.tally.moved))
    };
    vec![
        shards.map(|shards| Metric::count(Text::MetricShardsLost, shards.lost.into())),
        metrics.by_key("elastic_moved").or_else(keys_moved),
        metrics.by_key("elastic_imbalance"),
        metrics.mean_latency(),
        metrics.p99_latency(),
    ]
}
