//! Regions, the latencies between them, and where the tasks of each went lately.
//!
//! Regions with places stand to scale on a grid of meridians and parallels; without places they stand on an ellipse.

use super::columns::unavailable_reason;
use super::recent::RecentPicks;
use crate::frame::Frame;
use crate::numbers::{format_duration, format_percent};
use crate::parts::{card, text_width};
use crate::subject::Canvas;
use crate::subject::canvas::keyed_group;
use crate::text::Text;
use std::f64::consts::TAU;
use switchyard::clock::Duration;
use switchyard::ids::ClassId;
use switchyard::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// More regions are not mapped.
const REGIONS_MAX: usize = 8;

type Point = (f64, f64);

pub struct Map<'a> {
    regions: Vec<Region<'a>>,
    /// The latency from each region to each, where the scenario has one.
    latencies: Vec<Vec<Option<Duration>>>,
}

#[derive(Default)]
struct Region<'a> {
    name: String,
    /// Longitude and latitude.
    location: Option<Point>,
    workers: Vec<&'a WorkerView>,
    /// The classes of the clients here.
    classes: Vec<ClassId>,
}

/// Texts that wait for a free place near their point: its distance from them, their lines, and the key of a region's.
type LabelRequest = (Point, f64, Vec<(TextStyle, String)>, Option<usize>);

impl<'a> Map<'a> {
    /// `None` unless the workers stand in several regions.
    pub fn of(frame: &'a Frame) -> Option<Self> {
        let session = frame.session();
        let mut regions = Vec::new();
        let scenario = session.scenario();
        for worker in frame.view.workers.iter().filter(|worker| !worker.region_name.is_empty()) {
            find_or_insert(&mut regions, &worker.region_name)?.workers.push(worker);
        }
        if regions.len() < 2 {
            return None;
        }
        for source in &scenario.workload {
            let class = frame.view.classes.iter().find(|class| class.name == source.class);
            if let (Some(name), Some(class)) = (&source.region, class) {
                find_or_insert(&mut regions, name)?.classes.push(class.id);
            }
        }
        let network = &scenario.network;
        for region in &mut regions {
            region.location = network.places.get(&region.name).map(|place| (place.longitude, place.latitude));
        }
        let latency = |a: &Region, b: &Region| network.regions.get(&a.name)?.get(&b.name).copied();
        let row = |a| regions.iter().map(|b| latency(a, b).or_else(|| latency(b, a))).collect();
        let latencies = regions.iter().map(row).collect();
        Some(Self { regions, latencies })
    }

    pub fn is_to_scale(&self) -> bool {
        self.regions.iter().all(|region| region.location.is_some())
    }

    pub fn draw(&self, pen: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
        let inner = card(pen, area);
        let points = self.on_globe(pen, inner).unwrap_or_else(|| self.on_ellipse(inner));
        let gaps = points.iter().enumerate().flat_map(|(n, a)| points[..n].iter().map(|b| distance(*a, *b)));
        let radius = (gaps.fold(f64::MAX, f64::min) * 0.22)
            .min(inner.height / if self.regions.len() == 2 { 5.0 } else { 7.0 })
            .max(5.0);
        let mut wishes = Vec::new();
        let mut taken: Vec<_> = points.iter().map(|at| Area::around(*at, 2.0 * radius, 2.0 * radius)).collect();
        for (from, region) in self.regions.iter().enumerate() {
            wishes.push((points[from], radius + 5.0, self.lines(canvas, recent, from), Some(from)));
            for (to, &end) in points.iter().enumerate().filter(|(to, _)| *to != from) {
                let share = self.share(recent, from, to);
                let latency = self.latencies[from][to].map(format_duration);
                let start = toward(points[from], end, radius + 2.0);
                let end = toward(end, points[from], radius + 2.0);
                let half = toward(start, end, distance(start, end) / 2.0);
                if share > 0.0 {
                    let colour = region.colour();
                    flow(pen, [start, end], 2.0 + share * (radius / 2.0).min(10.0), colour);
                    taken.extend((1..20).map(|n| {
                        Area::around(toward(start, end, distance(start, end) * f64::from(n) / 20.0), 2.0, 2.0)
                    }));
                    let share = canvas.fill(Text::BalancePercent, &[&format_percent(share)]);
                    let lines = [share].into_iter().chain(latency).map(|it| (TextStyle::new(12.0, colour).bold(), it));
                    wishes.push((half, 9.0, lines.collect(), None));
                } else if let Some(latency) = latency.filter(|_| from < to && self.share(recent, to, from) == 0.0) {
                    pen.line([start.0, start.1, end.0, end.1], Style::line(Colour::Strong, 1.0).dash("4 3"));
                    wishes.push((half, 3.0, vec![(TextStyle::new(11.0, Colour::Soft), latency)], None));
                }
            }
        }
        for (place, region) in self.regions.iter().enumerate() {
            region.draw(pen, canvas.frame, points[place], radius, self.share(recent, place, place));
        }

        let regions = wishes.iter().filter(|it| it.3.is_some());
        let ways = wishes.iter().filter(|it| it.3.is_none());
        regions.chain(ways).for_each(|wish| draw_label(pen, area.inset(3.0, 3.0), wish, &mut taken));
    }

    /// The share of the recent tasks of one region's clients that went to another region.
    fn share(&self, recent: &RecentPicks, from: usize, to: usize) -> f64 {
        let classes = &self.regions[from].classes;
        let workers = &self.regions[to].workers;
        let went = recent.count(|pick| classes.contains(&pick.class) && workers.iter().any(|it| it.id == pick.node));
        went as f64 / recent.count(|pick| classes.contains(&pick.class)).max(1) as f64
    }

    fn lines(&self, canvas: &Canvas, recent: &RecentPicks, place: usize) -> Vec<(TextStyle, String)> {
        let region = &self.regions[place];
        let stay = self.share(recent, place, place);
        let up = region.workers.iter().filter(|worker| unavailable_reason(canvas.frame, worker).is_none()).count();
        let mut lines = vec![(TextStyle::new(14.0, Colour::Text).bold(), Font::bold(14.0).cut(&region.name, 110.0))];
        if !region.classes.is_empty() {
            let text = if stay > 0.0 { Text::BalanceStay } else { Text::BalanceClients };
            lines.push((TextStyle::new(11.0, region.colour()).bold(), canvas.fill(text, &[&format_percent(stay)])));
        }
        if !region.workers.is_empty() {
            let kind = TextStyle::new(11.0, if up < region.workers.len() { Colour::Bad } else { Colour::Soft });
            lines.push((kind, canvas.fill(Text::BalanceUp, &[&up.to_string(), &region.workers.len().to_string()])));
        }
        lines
    }

    /// Draws the grid, and returns the points; `None` when a region has no place.
    fn on_globe(&self, pen: &mut SvgBuilder, area: Area) -> Option<Vec<Point>> {
        let places: Vec<Point> = self.regions.iter().map(|region| region.location).collect::<Option<_>>()?;
        let range = |of: fn(&Point) -> f64| {
            let (low, high) = places.iter().map(of).fold((180.0, -180.0), |(a, b), it| (it.min(a), it.max(b)));
            ((low + high) / 2.0, (high - low).max(1.0))
        };
        let (longitude, wide) = range(|it| it.0);
        let (latitude, high) = range(|it| it.1);
        let scale = ((area.width - 90.0) / wide).min((area.height * 0.9 - 40.0) / high);
        let (x, y) = area.middle();
        let at = |place: Point| (x + (place.0 - longitude) * scale, y - 8.0 - (place.1 - latitude) * scale);
        for degrees in -18..=18 {
            let (x, y) = at((f64::from(degrees) * 10.0, f64::from(degrees) * 10.0));
            let look = Style::line(Colour::Line, 1.0);
            if (area.x..area.right()).contains(&x) {
                pen.line([x, area.y, x, area.bottom()], look);
            }
            if (area.y..area.bottom()).contains(&y) {
                pen.line([area.x, y, area.right(), y], look);
            }
        }
        Some(places.into_iter().map(at).collect())
    }

    fn on_ellipse(&self, area: Area) -> Vec<Point> {
        let (x, y) = area.middle();
        let count = self.regions.len() as f64;
        let first = if count == 2.0 && area.width > area.height { 0.5 } else { 0.75 };
        let angles = (0..self.regions.len()).map(|place| TAU * (first + place as f64 / count));
        angles.map(|it| (x + area.width * 0.34 * libm::cos(it), y + area.height * 0.32 * libm::sin(it))).collect()
    }
}

impl Region<'_> {
    fn colour(&self) -> Colour {
        self.classes.first().map_or(Colour::Strong, |class| Colour::class(class.0))
    }

    /// A disc with its workers, whose edge is the thicker the more of its tasks stay.
    fn draw(&self, pen: &mut SvgBuilder, frame: &Frame, (x, y): Point, radius: f64, stay: f64) {
        let ground = if self.workers.is_empty() { self.colour() } else { Colour::Stage };
        pen.circle(x, y, radius, Style::fill(ground).edge(self.colour(), 1.5 + stay * radius / 7.0));
        let count = self.workers.len().min(16);
        let columns = (count as f64).sqrt().ceil().max(1.0) as usize;
        let rows = count.div_ceil(columns);
        let each = radius * 1.25 / columns as f64;
        let grid = Area::around((x, y), each * columns as f64, each * rows as f64);
        for (place, worker) in self.workers.iter().take(count).enumerate().filter(|_| each >= 5.0) {
            let cell = grid.cell(place, [columns, rows], each / 6.0);
            if unavailable_reason(frame, worker).is_some() {
                pen.rect(cell, 2.0, Style::fill(Colour::BadWash).edge(Colour::Bad, 1.0));
                pen.hatch(cell, 5.0, Style::line(Colour::Bad, 1.0));
            } else {
                let colour = worker.running.first().map_or(Colour::Panel, |task| Colour::class(task.class.0));
                pen.rect(cell, 2.0, Style::fill(colour).fill_opacity(0.6).edge(Colour::Strong, 1.0));
            }
        }
    }
}

/// The region of this name, new if need be; `None` when there would be too many.
fn find_or_insert<'a, 'b>(regions: &'b mut Vec<Region<'a>>, name: &str) -> Option<&'b mut Region<'a>> {
    let place = regions.iter().position(|region| region.name == name).unwrap_or(regions.len());
    if place == regions.len() && place < REGIONS_MAX {
        regions.push(Region { name: name.to_owned(), ..Region::default() });
    }
    regions.get_mut(place)
}

fn distance(a: Point, b: Point) -> f64 {
    ((a.0 - b.0) * (a.0 - b.0) + (a.1 - b.1) * (a.1 - b.1)).sqrt()
}

fn toward(from: Point, to: Point, by: f64) -> Point {
    let share = by / distance(from, to).max(1.0);
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

fn flow(pen: &mut SvgBuilder, [from, to]: [Point; 2], thickness: f64, colour: Colour) {
    let neck = toward(to, from, (8.0 + thickness).min(distance(from, to)));
    let dx = (to.0 - neck.0) * 0.6;
    let dy = (to.1 - neck.1) * 0.6;
    pen.line([from.0, from.1, neck.0, neck.1], Style::line(colour, thickness));
    pen.polyline(&[(neck.0 - dy, neck.1 + dx), to, (neck.0 + dy, neck.1 - dx)], Style::fill(colour));
}

/// Writes as many lines as find room, on the first free side of their point.
fn draw_label(pen: &mut SvgBuilder, bounds: Area, ((x, y), gap, lines, region): &LabelRequest, taken: &mut Vec<Area>) {
    let outward = if *y < bounds.middle().1 - 10.0 { -1.0 } else { 1.0 };
    let sides =
        [(0.0, outward), (-1.0, 0.0), (1.0, 0.0), (0.0, -outward), (-1.0, 1.0), (1.0, 1.0), (1.0, -1.0), (-1.0, -1.0)];
    for lines in (1..=lines.len()).rev().map(|count| &lines[..count]) {
        let wide = lines.iter().map(|(kind, text)| text_width(*kind, text)).fold(0.0, f64::max) + 4.0;
        let high = lines.len() as f64 * 15.0;
        let on = |(across, down): Point| {
            let area = Area::around((x + across * (gap + wide / 2.0), y + down * (gap + high / 2.0)), wide, high);
            let x = area.x.min(bounds.right() - wide).max(bounds.x);
            Area { x, y: area.y.min(bounds.bottom() - high).max(bounds.y), ..area }
        };
        let Some(area) = sides.map(on).into_iter().find(|area| !taken.iter().any(|it| it.meets(*area))) else {
            continue;
        };
        let key = region.map_or_else(|| format!("way-{}", taken.len()), |place| format!("region-{place}"));
        taken.push(area);
        return keyed_group(pen, &key, (0.0, 0.0), |pen| {
            for (line, (kind, text)) in lines.iter().enumerate() {
                pen.haloed((area.middle().0, area.y + 12.0 + 15.0 * line as f64), kind.middle(), Colour::Panel, text);
            }
        });
    }
}
