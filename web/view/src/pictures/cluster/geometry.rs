//! The geometry of the cluster picture: tracks along which messages move, and the obstacles that
//! labels avoid.

use crate::drawing::{Point, lerp};
use switchyard_diagram::svg::Area;

/// The number of straight segments that approximate a curve.
const CURVE_SEGMENTS: u8 = 12;

/// A polyline with at least two points.
#[derive(Clone, Debug)]
pub struct Track(pub Vec<Point>);

impl Track {
    /// Creates a track through `corners`, which are rounded: tightly at a right angle, and widely
    /// at a slight bend.
    pub fn rounded(corners: &[Point]) -> Self {
        let mut points = vec![corners[0]];
        for bend in corners.windows(3) {
            let (before, corner, after) = (bend[0], bend[1], bend[2]);
            // The chord of two unit steps is 1.41 at a right angle, and 2 without a bend.
            let chord = distance(towards(corner, before, 1.0), towards(corner, after, 1.0));
            let reach = (120.0 * (chord - 1.5)).max(9.0);
            let cut_off = |end| towards(corner, end, reach.min(distance(corner, end) / 2.0));
            points.extend(curve(cut_off(before), corner, cut_off(after)));
        }
        points.extend(corners.last());
        Self(points)
    }

    pub fn length(&self) -> f64 {
        self.0.windows(2).map(|pair| distance(pair[0], pair[1])).sum()
    }

    /// Returns the point at `offset` pixels from the start, or the end if the track is shorter.
    pub fn point_at(&self, offset: f64) -> Point {
        self.locate(offset).1
    }

    /// Returns the points of the first `length` pixels.
    pub fn prefix(&self, length: f64) -> Vec<Point> {
        let (passed, end) = self.locate(length);
        [&self.0[..passed], &[end]].concat()
    }

    pub fn reversed(mut self) -> Self {
        self.0.reverse();
        self
    }

    /// Returns the first point at which the track crosses the segment between two points.
    pub fn crossing(&self, from: Point, to: Point) -> Option<Point> {
        let side =
            |a: Point, b: Point, p: Point| (b.0 - a.0) * (p.1 - a.1) - (b.1 - a.1) * (p.0 - a.0);
        self.0.windows(2).find_map(|pair| {
            let (before, after) = (side(pair[0], pair[1], from), side(pair[0], pair[1], to));
            let crosses =
                before * after < 0.0 && side(from, to, pair[0]) * side(from, to, pair[1]) <= 1e-6;
            crosses.then(|| lerp(from, to, before / (before - after)))
        })
    }

    /// Returns whether the track crosses the outline of `area`.
    fn enters(&self, area: Area) -> bool {
        let (right, bottom) = (area.right(), area.bottom());
        let corners = [(area.x, area.y), (right, area.y), (right, bottom), (area.x, bottom)];
        (0..4).any(|index| self.crossing(corners[index], corners[(index + 1) % 4]).is_some())
    }

    /// Returns the number of points before `offset`, and the point there.
    fn locate(&self, mut offset: f64) -> (usize, Point) {
        for (index, pair) in self.0.windows(2).enumerate() {
            let length = distance(pair[0], pair[1]);
            if offset <= length {
                return (index + 1, towards(pair[0], pair[1], offset));
            }
            offset -= length;
        }
        let last = self.0.len() - 1;
        (last, self.0[last])
    }
}

/// The parts of an area that are taken.
#[derive(Clone, Default)]
pub struct Obstacles {
    pub bounds: Area,
    pub disc_centres: Vec<Point>,
    pub disc_radius: f64,
    pub boxes: Vec<Area>,
    /// The lines that must not run through a text without a background.
    pub lines: Vec<Track>,
}

impl Obstacles {
    /// Returns whether `area` is within the bounds, and clear of all discs and boxes.
    pub fn is_free(&self, area: Area) -> bool {
        let is_inside = |corner| clamp_point(corner, self.bounds) == corner;
        let touches = |centre: &Point| distance_to_area(*centre, area) < self.disc_radius;
        is_inside((area.x, area.y))
            && is_inside((area.right(), area.bottom()))
            && !self.disc_centres.iter().any(touches)
            && !self.boxes.iter().any(|other| other.overlaps(area))
    }

    /// Returns whether `area` is free, and no line runs through it.
    pub fn is_clear(&self, area: Area) -> bool {
        self.is_free(area) && !self.lines.iter().any(|line| line.enters(area))
    }

    /// Returns whether `point` is inside one of the boxes.
    pub fn covers(&self, point: Point) -> bool {
        self.boxes.iter().any(|area| clamp_point(point, *area) == point)
    }

    /// Takes the first of `candidates` that is clear, and returns its index.
    pub fn claim(&mut self, candidates: &[Area]) -> Option<usize> {
        let index = candidates.iter().position(|area| self.is_clear(*area))?;
        self.boxes.push(candidates[index]);
        Some(index)
    }

    /// Returns the box of this size that is within the bounds and closest to being centred on
    /// `middle`.
    pub fn box_near(&self, middle: Point, width: f64, height: f64) -> Area {
        let middles = self.bounds.inset(width / 2.0 + 1.0, height / 2.0 + 1.0);
        Area::centred_at(clamp_point(middle, middles), width, height)
    }
}

/// Returns the distance between two points.
pub fn distance(a: Point, b: Point) -> f64 {
    ((a.0 - b.0) * (a.0 - b.0) + (a.1 - b.1) * (a.1 - b.1)).sqrt()
}

/// Returns the distance between `point` and the segment from `a` to `b`.
pub fn distance_to_segment(point: Point, a: Point, b: Point) -> f64 {
    project_onto_segment(point, a, b).0
}

/// Returns the distance between `point` and the segment from `a` to `b`, and the position of the
/// closest point as a fraction of the segment.
pub fn project_onto_segment(point: Point, a: Point, b: Point) -> (f64, f64) {
    let (dx, dy) = (b.0 - a.0, b.1 - a.1);
    let projection = ((point.0 - a.0) * dx + (point.1 - a.1) * dy) / (dx * dx + dy * dy).max(1e-9);
    let fraction = projection.clamp(0.0, 1.0);
    (distance(point, lerp(a, b, fraction)), fraction)
}

/// Returns the point at `length` pixels from `from` in the direction of `to`.
pub fn towards(from: Point, to: Point, length: f64) -> Point {
    lerp(from, to, length / distance(from, to).max(1e-9))
}

/// Returns the point of `area` that is closest to the given one.
pub fn clamp_point((x, y): Point, area: Area) -> Point {
    (x.max(area.x).min(area.right()), y.max(area.y).min(area.bottom()))
}

/// Returns the distance from `point` to `area`, which is 0 inside it.
pub fn distance_to_area(point: Point, area: Area) -> f64 {
    distance(point, clamp_point(point, area))
}

/// Returns the smallest area that contains both areas.
pub fn union(a: Area, b: Area) -> Area {
    let (x, y) = (a.x.min(b.x), a.y.min(b.y));
    Area::new(x, y, a.right().max(b.right()) - x, a.bottom().max(b.bottom()) - y)
}

/// Returns points on a quadratic Bézier curve.
pub fn curve(from: Point, control: Point, to: Point) -> impl Iterator<Item = Point> {
    (0..=CURVE_SEGMENTS).map(move |step| {
        let fraction = f64::from(step) / f64::from(CURVE_SEGMENTS);
        lerp(lerp(from, control, fraction), lerp(control, to, fraction), fraction)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distance_is_measured_to_the_closest_point_of_the_segment() {
        assert_eq!(project_onto_segment((5.0, 3.0), (0.0, 0.0), (10.0, 0.0)), (3.0, 0.5));
        assert_eq!(project_onto_segment((13.0, 4.0), (0.0, 0.0), (10.0, 0.0)), (5.0, 1.0));
        assert_eq!(project_onto_segment((3.0, 4.0), (0.0, 0.0), (0.0, 0.0)), (5.0, 0.0));
    }
}
