//! The geometry of network partitions: dividing lines between groups of control nodes, arrows for
//! one-way links, and the control nodes that each other site (a worker, a client or the gateway)
//! cannot reach.
//!
//! The functions are pure. Control nodes are drawn as a ring, and coordinates are in percent of the
//! ring's bounding box.

use std::collections::{BTreeMap, BTreeSet};
use std::f64::consts::TAU;
use switchyard::ids::ReplicaId;
use switchyard::trace::Site;
use switchyard::view::View;

/// The distance from the centre at which a dividing line starts, outside the nodes' discs.
const OUTER_RADIUS: f64 = 49.0;
/// The radius at which dividing lines end, so that the centre stays free for its label.
const INNER_RADIUS: f64 = 20.0;

/// A line segment, as `[x1, y1, x2, y2]`.
pub type Line = [f64; 4];

/// Returns whether the link is cut in the direction from one site to another.
pub fn is_cut(view: &View, from: Site, to: Site) -> bool {
    view.cuts.binary_search(&(from, to)).is_ok()
}

/// Returns, for each control node, the lowest index in its connected component. Two nodes are
/// connected unless both directions between them are cut.
pub fn connected_components(view: &View) -> Vec<usize> {
    let nodes = &view.control;
    let are_separated = |a: usize, b: usize| {
        let (a, b) = (Site::Control(nodes[a].id), Site::Control(nodes[b].id));
        is_cut(view, a, b) && is_cut(view, b, a)
    };
    let mut groups: Vec<usize> = (0..nodes.len()).collect();
    for a in 0..nodes.len() {
        for b in a + 1..nodes.len() {
            if !are_separated(a, b) {
                let target_group = groups[a].min(groups[b]);
                let merged_group = groups[a].max(groups[b]);
                groups
                    .iter_mut()
                    .filter(|group| **group == merged_group)
                    .for_each(|group| *group = target_group);
            }
        }
    }
    groups
}

/// Returns the lines that separate ring neighbours of different groups: one line across the ring if
/// there are two boundaries, and otherwise a ray from each boundary towards the centre.
pub fn partition_lines(groups: &[usize]) -> Vec<Line> {
    let count = groups.len();
    let point_at = |index: usize, radius: f64| {
        let (sin, cos) = libm::sincos(TAU * (index as f64 + 0.5) / count as f64);
        [50.0 + radius * sin, 50.0 - radius * cos]
    };
    let boundaries: Vec<usize> =
        (0..count).filter(|index| groups[*index] != groups[(index + 1) % count]).collect();
    match boundaries[..] {
        [] => Vec::new(),
        [a, b] => {
            let [x1, y1] = point_at(a, OUTER_RADIUS);
            let [x2, y2] = point_at(b, OUTER_RADIUS);
            vec![[x1, y1, x2, y2]]
        }
        _ => {
            let ray = |index: &usize| {
                let [x1, y1] = point_at(*index, OUTER_RADIUS);
                let [x2, y2] = point_at(*index, INNER_RADIUS);
                [x1, y1, x2, y2]
            };
            boundaries.iter().map(ray).collect()
        }
    }
}

/// Returns the parts of a line outside the central circle, which is reserved for a label.
pub fn clip_centre([x1, y1, x2, y2]: Line) -> Vec<Line> {
    let (dx, dy) = (x2 - x1, y2 - y1);
    let length = (dx * dx + dy * dy).sqrt().max(1e-9);
    let (ux, uy) = (dx / length, dy / length);
    // Project the centre onto the line: `along` is the position of the projection, and `offset` its
    // distance from the centre.
    let along = (50.0 - x1) * ux + (50.0 - y1) * uy;
    let offset = ((50.0 - x1) * uy - (50.0 - y1) * ux).abs();
    let half_chord = (INNER_RADIUS * INNER_RADIUS - offset * offset).max(0.0).sqrt();
    let from = along - half_chord;
    let to = along + half_chord;
    if half_chord <= 0.0 || to <= 0.0 || from >= length {
        return vec![[x1, y1, x2, y2]];
    }
    let point_at = |distance: f64| [x1 + ux * distance, y1 + uy * distance];
    let mut parts = Vec::new();
    if from > 0.0 {
        let [x, y] = point_at(from);
        parts.push([x1, y1, x, y]);
    }
    if to < length {
        let [x, y] = point_at(to);
        parts.push([x, y, x2, y2]);
    }
    parts
}

/// Returns the x and y of a line's midpoint, and the line's angle in degrees.
pub fn midpoint_and_angle([x1, y1, x2, y2]: Line) -> (f64, f64, f64) {
    ((x1 + x2) / 2.0, (y1 + y2) / 2.0, libm::atan2(y2 - y1, x2 - x1) * 360.0 / TAU)
}

/// Returns, for each site that is not a control node, the control nodes from which it is cut off in
/// either direction.
pub fn unreachable_replicas(view: &View) -> BTreeMap<Site, BTreeSet<ReplicaId>> {
    let mut unreachable: BTreeMap<Site, BTreeSet<ReplicaId>> = BTreeMap::new();
    for link in &view.cuts {
        match *link {
            (Site::Control(_), Site::Control(_)) => {}
            (Site::Control(id), other) | (other, Site::Control(id)) => {
                unreachable.entry(other).or_default().insert(id);
            }
            _ => {}
        }
    }
    unreachable
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::clock::Time;
    use switchyard::ids::NodeId;
    use switchyard::scenario::Scenario;
    use switchyard::world::World;

    fn view_after(step: &str) -> View {
        let text = format!(
            "version: 1\ncontrol: {{raft: {{nodes: 5}}}}\nnodes: [{{count: 2}}]\nuntil: 2s\nscript: [{{at: 1s, {step}}}]\n"
        );
        let mut world =
            World::new(&Scenario::parse(&text).expect("it is sound")).expect("it is sound");
        world.run(Time::NEVER, &mut ());
        world.view()
    }

    #[test]
    fn groups_are_connected_components() {
        assert_eq!(
            connected_components(&view_after("partition: [[n1, n2], [n3, n4, n5]]")),
            [0, 0, 2, 2, 2]
        );
        assert_eq!(connected_components(&view_after("isolate: n3")), [0, 0, 2, 0, 0]);
        assert_eq!(connected_components(&view_after("cut: {from: n1, to: n2}")), [0; 5]);
        assert_eq!(
            connected_components(&view_after("partition: [[n1], [n2, n3, n4, n5]]")).len(),
            5
        );
    }

    #[test]
    fn two_groups_are_divided_by_one_line_and_more_by_rays() {
        assert!(partition_lines(&[0, 0, 0]).is_empty());
        let halves = partition_lines(&[0, 0, 2, 2]);
        assert_eq!(halves.len(), 1, "{halves:?}");
        // The line runs from between the second and third nodes (bottom right) to between the
        // fourth and first (top left).
        let [x1, y1, x2, y2] = halves[0];
        assert!(x1 > 80.0, "{halves:?}");
        assert!(y1 > 80.0, "{halves:?}");
        assert!(x2 < 20.0, "{halves:?}");
        assert!(y2 < 20.0, "{halves:?}");
        assert_eq!(partition_lines(&[0, 1, 2]).len(), 3);
        assert_eq!(partition_lines(&[0, 1, 0, 1]).len(), 4, "groups that sit between one another");
        assert_eq!(partition_lines(&[0, 1]).len(), 1);
    }

    #[test]
    fn clip_centre_keeps_the_centre_free() {
        assert_eq!(
            clip_centre([0.0, 50.0, 100.0, 50.0]),
            [[0.0, 50.0, 30.0, 50.0], [70.0, 50.0, 100.0, 50.0]]
        );
        assert_eq!(
            clip_centre([0.0, 10.0, 100.0, 10.0]),
            [[0.0, 10.0, 100.0, 10.0]],
            "it passes far from the middle"
        );
        assert_eq!(
            clip_centre([50.0, 1.0, 50.0, 30.0]),
            [[50.0, 1.0, 50.0, 30.0]],
            "a ray ends there"
        );
    }

    #[test]
    fn midpoint_and_angle_follow_the_line() {
        assert_eq!(midpoint_and_angle([0.0, 0.0, 10.0, 0.0]), (5.0, 0.0, 0.0));
        assert_eq!(midpoint_and_angle([0.0, 0.0, 0.0, 10.0]), (0.0, 5.0, 90.0));
    }

    #[test]
    fn unreachable_lists_the_cut_off_control_nodes() {
        let view = view_after("partition: [[n1, n2], [n3, n4, n5, w1, gateway]]");
        let unreachable = unreachable_replicas(&view);
        let cut_off: Vec<u8> =
            unreachable[&Site::Worker(NodeId(0))].iter().map(|id| id.0).collect();
        assert_eq!(cut_off, [0, 1]);
        assert!(unreachable.contains_key(&Site::Gateway));
        assert!(!unreachable.contains_key(&Site::Worker(NodeId(1))));
    }
}
