//! The geometry of message paths: tracks between the edges of shapes.
//!
//! The functions are pure: they map rectangles to points. A track is a polyline. A message's
//! position is a fraction of the track's length, so positions are never accumulated. Workers are
//! arranged in rows, and the track to a worker runs along the gap above its row, so that messages
//! do not cross other workers' cards.

/// A point in the cluster diagram, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the top edge.
    pub y: f64,
}

/// A rectangle in the cluster diagram, in CSS pixels.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    /// Left edge.
    pub x: f64,
    /// Top edge.
    pub y: f64,
    /// Width.
    pub width: f64,
    /// Height.
    pub height: f64,
}

impl Rect {
    /// Returns the centre.
    pub fn middle(&self) -> Point {
        Point { x: self.x + self.width / 2.0, y: self.y + self.height / 2.0 }
    }

    /// Returns the point at which the line from the centre to `to` leaves the rectangle.
    pub fn border_point(&self, to: Point) -> Point {
        let from = self.middle();
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let fraction_to_edge =
            |delta: f64, half: f64| if delta == 0.0 { f64::INFINITY } else { half / delta.abs() };
        let fraction = fraction_to_edge(dx, self.width / 2.0)
            .min(fraction_to_edge(dy, self.height / 2.0))
            .min(1.0);
        Point { x: from.x + dx * fraction, y: from.y + dy * fraction }
    }

    /// Returns the point at which the line from the centre to `to` leaves the inscribed circle.
    pub fn disc_border_point(&self, to: Point) -> Point {
        let from = self.middle();
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let length = (dx * dx + dy * dy).sqrt().max(1e-9);
        let fraction = (self.width.min(self.height) / 2.0 / length).min(1.0);
        Point { x: from.x + dx * fraction, y: from.y + dy * fraction }
    }
}

/// A polyline along which messages move.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Track {
    points: Vec<Point>,
    length: f64,
}

impl Track {
    /// Creates a track through `points`, in order.
    pub fn new(points: Vec<Point>) -> Self {
        let length = points.windows(2).map(|pair| distance(pair[0], pair[1])).sum();
        Self { points, length }
    }

    /// Returns the point at `fraction` (0 to 1) of the track's length.
    pub fn point_at(&self, fraction: f64) -> Point {
        let mut remaining = fraction.clamp(0.0, 1.0) * self.length;
        for pair in self.points.windows(2) {
            let segment_length = distance(pair[0], pair[1]);
            if remaining <= segment_length && segment_length > 0.0 {
                let fraction = remaining / segment_length;
                return Point {
                    x: pair[0].x + (pair[1].x - pair[0].x) * fraction,
                    y: pair[0].y + (pair[1].y - pair[0].y) * fraction,
                };
            }
            remaining -= segment_length;
        }
        self.points.last().copied().unwrap_or_default()
    }

    /// Returns the track in the opposite direction.
    #[must_use]
    pub fn reversed(mut self) -> Self {
        self.points.reverse();
        self
    }

    /// Returns the track as SVG path data.
    pub fn svg_path(&self) -> String {
        let mut data = String::new();
        for (index, point) in self.points.iter().enumerate() {
            data.push(if index == 0 { 'M' } else { 'L' });
            data.push_str(&format!("{} {}", point.x as i32, point.y as i32));
        }
        data
    }
}

/// Returns a straight track from the border of the rectangle `from` to the border of the circle
/// inscribed in `to`.
pub fn straight_track(from: Rect, to: Rect) -> Track {
    let start = from.border_point(to.middle());
    let end = to.disc_border_point(from.middle());
    Track::new(vec![start, end])
}

/// The sideways offset of messages between two control nodes, which keeps both directions visible.
const SIDE_OFFSET: f64 = 3.5;

/// Returns a track between two discs, offset to the right of the direct line.
pub fn peer_track(from: Rect, to: Rect) -> Track {
    let start = from.disc_border_point(to.middle());
    let end = to.disc_border_point(from.middle());
    let length = distance(start, end).max(1e-9);
    let x = -(end.y - start.y) / length * SIDE_OFFSET;
    let y = (end.x - start.x) / length * SIDE_OFFSET;
    Track::new([start, end].map(|point| Point { x: point.x + x, y: point.y + y }).to_vec())
}

/// Returns the track from a client to the gateway. If the clients form a column above the gateway,
/// the track runs beside them, so that messages do not cover their names. Otherwise it goes
/// straight from border to border.
pub fn client_track(client: Rect, gateway: Rect, clients_in_column: bool) -> Track {
    let bypass_x = client.x - 8.0;
    let above = client.y + client.height <= gateway.y;
    if clients_in_column && above && bypass_x > gateway.x && bypass_x < gateway.x + gateway.width {
        let y = client.middle().y;
        return Track::new(vec![
            Point { x: client.x + 4.0, y },
            Point { x: bypass_x, y },
            Point { x: bypass_x, y: gateway.y },
        ]);
    }
    Track::new(vec![client.border_point(gateway.middle()), gateway.border_point(client.middle())])
}

/// The distance from a card's left corner to the end of its track.
const INSET: f64 = 16.0;

/// Returns the track from the control node's disc to a worker's card in `grid`: out to the grid's
/// edge, along the gap above the card's row, and down to the card's border. `gap` is the space
/// between rows.
pub fn worker_track(control: Rect, grid: Rect, card: Rect, gap: f64) -> Track {
    let gap_y = card.y - gap / 2.0;
    let end = Point { x: card.x + INSET, y: card.y };
    let is_grid_to_the_right = grid.x > control.x + control.width;
    let turn = Point { x: end.x, y: gap_y };
    if is_grid_to_the_right {
        let junction = Point { x: grid.x - 2.0 * gap, y: gap_y };
        return Track::new(vec![control.disc_border_point(junction), junction, turn, end]);
    }
    // The grid is below the control node: go down to the gap above the first row, then along the
    // side of the grid to later rows.
    let grid_entry = Point { x: control.middle().x, y: grid.y - gap / 2.0 };
    let mut points = vec![control.disc_border_point(grid_entry), grid_entry];
    if gap_y > grid_entry.y + 1.0 {
        points.extend([
            Point { x: grid.x - gap / 2.0, y: grid_entry.y },
            Point { x: grid.x - gap / 2.0, y: gap_y },
        ]);
    }
    points.extend([turn, end]);
    Track::new(points)
}

fn distance(a: Point, b: Point) -> f64 {
    ((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y)).sqrt()
}

#[cfg(test)]
mod tests {
    use super::*;

    const CONTROL: Rect = Rect { x: 100.0, y: 100.0, width: 100.0, height: 100.0 };

    #[test]
    fn border_points_are_on_the_edge() {
        let right = Point { x: 400.0, y: 150.0 };
        assert_eq!(CONTROL.border_point(right), Point { x: 200.0, y: 150.0 });
        assert_eq!(CONTROL.disc_border_point(right), Point { x: 200.0, y: 150.0 });
        let corner = CONTROL.disc_border_point(Point { x: 500.0, y: 500.0 });
        assert!((distance(corner, CONTROL.middle()) - 50.0).abs() < 1e-9);
    }

    #[test]
    fn track_positions_are_fractions_of_the_length() {
        let track = Track::new(vec![
            Point { x: 0.0, y: 0.0 },
            Point { x: 10.0, y: 0.0 },
            Point { x: 10.0, y: 0.0 },
            Point { x: 10.0, y: 30.0 },
        ]);
        assert_eq!(track.point_at(0.0), Point { x: 0.0, y: 0.0 });
        assert_eq!(track.point_at(0.25), Point { x: 10.0, y: 0.0 });
        assert_eq!(track.point_at(0.5), Point { x: 10.0, y: 10.0 });
        assert_eq!(track.point_at(7.0), Point { x: 10.0, y: 30.0 });
        assert_eq!(track.svg_path(), "M0 0L10 0L10 0L10 30");
    }

    #[test]
    fn opposite_peer_tracks_do_not_overlap() {
        let other = Rect { x: 400.0, ..CONTROL };
        let forward = peer_track(CONTROL, other);
        let back = peer_track(other, CONTROL);
        assert_eq!(forward.point_at(0.0), Point { x: 200.0, y: 153.5 });
        assert_eq!(back.point_at(1.0), Point { x: 200.0, y: 146.5 });
        assert_eq!(forward.clone().reversed().point_at(0.0), forward.point_at(1.0));
    }

    #[test]
    fn client_track_bypasses_a_column_of_clients() {
        let gateway = Rect { x: 0.0, y: 200.0, width: 136.0, height: 80.0 };
        let client = Rect { x: 40.0, y: 100.0, width: 60.0, height: 20.0 };
        let track = client_track(client, gateway, true);
        assert_eq!(track.points[1].x, 32.0);
        assert_eq!(track.point_at(1.0), Point { x: 32.0, y: 200.0 });
        assert_eq!(client_track(client, gateway, false).points.len(), 2);
    }

    #[test]
    fn worker_track_runs_in_the_gap_above_the_card() {
        let grid = Rect { x: 300.0, y: 40.0, width: 300.0, height: 400.0 };
        let card = Rect { x: 456.0, y: 160.0, width: 144.0, height: 104.0 };
        let track = worker_track(CONTROL, grid, card, 12.0);
        assert_eq!(track.point_at(1.0), Point { x: 472.0, y: 160.0 });
        assert!(track.points[1..3].iter().all(|point| point.y == 154.0));
        let below = Rect { x: 20.0, y: 300.0, width: 300.0, height: 300.0 };
        let card = Rect { x: 20.0, y: 300.0, width: 144.0, height: 104.0 };
        assert_eq!(worker_track(CONTROL, below, card, 12.0).points.len(), 4);
        let second = Rect { y: 416.0, ..card };
        assert_eq!(worker_track(CONTROL, below, second, 12.0).points.len(), 6);
    }
}
