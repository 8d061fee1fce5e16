//! The geometry of a stroke that partitions the ring of control nodes.

use switchyard_api::consensus::ReplicaSet;
use switchyard_api::ids::ReplicaId;
use switchyard_view::drawing::Point;
use switchyard_view::pictures::distance;

/// A stroke is a loop if the gap between its ends is less than this share of its length.
const LOOP_GAP_MAX: f64 = 0.25;
/// The distance by which an open stroke is continued at both ends, which exceeds any window.
const EXTENSION: f64 = 100_000.0;

/// Returns the smaller of the two groups into which `stroke` divides `nodes`. Returns `None` if all
/// nodes are on one side, or if the stroke crosses fewer than half of the wires between the groups.
pub(super) fn separated_nodes(
    stroke: &[Point],
    nodes: &[(ReplicaId, Point)],
) -> Option<ReplicaSet> {
    let border = complete(stroke)?;
    let (_, reference) = *nodes.first()?;
    let mut sides = [ReplicaSet::default(); 2];
    for (id, centre) in nodes {
        let side = &mut sides[crossing_count(&border, reference, *centre) % 2];
        *side = side.with(*id);
    }
    let [near, far] = sides;
    let mut crossed_wires = 0;
    for (_, from) in nodes.iter().filter(|(id, _)| near.contains(*id)) {
        for (_, to) in nodes.iter().filter(|(id, _)| far.contains(*id)) {
            crossed_wires += crossing_count(stroke, *from, *to) % 2;
        }
    }
    let is_deliberate = !far.is_empty() && 2 * crossed_wires >= near.len() * far.len();
    is_deliberate.then_some(if near.len() <= far.len() { near } else { far })
}

/// Completes `stroke` to a border that divides the plane: closes a loop, or extends a line.
fn complete(stroke: &[Point]) -> Option<Vec<Point>> {
    let first = *stroke.first()?;
    let last = *stroke.last()?;
    let length: f64 = stroke.windows(2).map(|pair| distance(pair[0], pair[1])).sum();
    let gap = distance(first, last);
    let mut border = stroke.to_vec();
    if gap <= LOOP_GAP_MAX * length {
        border.push(first);
    } else {
        let dx = (last.0 - first.0) / gap * EXTENSION;
        let dy = (last.1 - first.1) / gap * EXTENSION;
        border.insert(0, (first.0 - dx, first.1 - dy));
        border.push((last.0 + dx, last.1 + dy));
    }
    Some(border)
}

/// Returns the number of times that `line` crosses the segment between `from` and `to`.
fn crossing_count(line: &[Point], from: Point, to: Point) -> usize {
    let is_left = |start: Point, end: Point, (x, y): Point| {
        (end.0 - start.0) * (y - start.1) < (end.1 - start.1) * (x - start.0)
    };
    let crosses = |pair: &&[Point]| {
        is_left(from, to, pair[0]) != is_left(from, to, pair[1])
            && is_left(pair[0], pair[1], from) != is_left(pair[0], pair[1], to)
    };
    line.windows(2).filter(crosses).count()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the indexes that `stroke` separates in a ring of five, anticlockwise from the top.
    fn separated(stroke: &[Point]) -> Option<Vec<u8>> {
        let centres = [(0.0, 0.0), (-220.0, 70.0), (-130.0, 180.0), (130.0, 180.0), (220.0, 70.0)];
        let nodes: Vec<_> = (0..).map(ReplicaId).zip(centres).collect();
        separated_nodes(stroke, &nodes).map(|side| side.iter().map(|id| id.0).collect())
    }

    #[test]
    fn a_line_separates_the_same_minority_in_both_directions() {
        assert_eq!(separated(&[(-240.0, 140.0), (150.0, 20.0)]), Some(vec![0, 1]));
        assert_eq!(separated(&[(150.0, 20.0), (-240.0, 140.0)]), Some(vec![0, 1]));
    }

    #[test]
    fn a_line_may_stop_short_of_the_last_wire() {
        assert_eq!(separated(&[(-250.0, 130.0), (120.0, 130.0)]), Some(vec![2, 3]));
    }

    #[test]
    fn a_loop_separates_the_nodes_inside_it() {
        let stroke = [(180.0, 30.0), (260.0, 30.0), (260.0, 110.0), (180.0, 110.0), (180.0, 40.0)];
        assert_eq!(separated(&stroke), Some(vec![4]));
    }

    #[test]
    fn slips_and_lines_beside_the_ring_separate_nothing() {
        assert_eq!(separated(&[(-190.0, 130.0), (-160.0, 130.0)]), None);
        assert_eq!(separated(&[(-300.0, 0.0), (-300.0, 200.0)]), None);
        assert_eq!(separated(&[(5.0, 5.0)]), None);
        assert_eq!(separated(&[]), None);
    }
}
