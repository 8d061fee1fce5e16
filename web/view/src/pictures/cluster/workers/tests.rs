//! Tests of the workers' cards and their map.

use super::*;
use crate::frame::Frame;
use crate::layout::card::is_cut_off;
use crate::layout::heat_map::MapLayout;
use crate::layout::map_zoom::ZoomStep;
use crate::pictures::cluster::PICTURE;
use crate::pictures::test_support::{DESKTOP_SIZE, RenderedPicture, player};
use crate::text::Lang;
use switchyard_api::clock::Time;
use switchyard_api::trace::Site;

fn frame_at(scenario: &str, at: Time) -> Frame {
    let mut player = player(scenario);
    player.seek(at);
    player.frame()
}

/// Returns a frame in which each of 1,000 workers runs a task.
fn busy_cluster() -> Frame {
    let scenario = "version: 1\nnodes: [{count: 1000}]\nuntil: 2s\npolicies: {balance: round_robin}\n\
        workload: [{class: web, arrivals: {deterministic: {every: 1ms}}, service: {fixed: 9s}}]";
    frame_at(scenario, Time(1_200_000))
}

#[test]
fn zooming_towards_a_worker_stays_legible_and_reaches_its_task() {
    let frame = busy_cluster();
    let worker = &frame.view.workers[700];
    let mut canvas = Canvas::new(&frame, Lang::En, DESKTOP_SIZE);
    canvas.interaction.is_live = true;
    let mut shows_task = Vec::new();
    for _ in 0..5 {
        let drawn = RenderedPicture::draw(PICTURE, &canvas);
        assert_eq!(drawn.layout_errors(DESKTOP_SIZE), [""; 0]);
        shows_task
            .push(drawn.texts.iter().any(|(text, ..)| text.contains(&worker.running[0].name)));
        let zoom = &mut canvas.interaction.zoom;
        *zoom = zoom.after(ZoomStep::In, &frame.view, Some(worker.id));
    }
    assert_eq!(shows_task, [false, false, false, false, true]);
}

#[test]
fn the_attribute_of_a_zoomed_map_locates_its_workers() {
    let attribute = MapLayout::attribute(&(488..1_000), Area::new(10.0, 20.0, 270.0, 180.0));
    let map = MapLayout::from_attribute(&busy_cluster().view, &attribute).unwrap();
    assert_eq!(map.tiles.len(), 512);
    assert_eq!(map.worker_at(11.0, 21.0), Some(NodeId(488)));
}

#[test]
fn a_worker_is_cut_off_only_until_its_side_elects_a_leader() {
    for (at, expected) in [(4_000_000, false), (4_070_000, true), (6_000_000, false)] {
        let frame = frame_at("partition", Time(at));
        assert_eq!(is_cut_off(&frame, Site::Worker(NodeId(0))), expected, "at {at} µs");
    }
}
