//! A map of the regions, the latencies between them, and the destinations of each region's recent
//! tasks.
//!
//! If all regions have coordinates, they are drawn to scale on a grid of meridians and parallels.
//! Otherwise they are arranged on an ellipse.

use super::recent::RecentPicks;
use super::workers::unavailable_reason;
use crate::drawing::{Point, draw_card_background, text_width};
use crate::frame::Frame;
use crate::numbers::{format_duration, format_percent};
use crate::pictures::Canvas;
use crate::pictures::canvas::keyed_group;
use crate::pictures::cluster::geometry::{distance, towards};
use crate::text::Text;
use std::f64::consts::TAU;
use switchyard_api::clock::Duration;
use switchyard_api::ids::ClassId;
use switchyard_api::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The maximum number of regions for which a map is drawn.
const REGIONS_MAX: usize = 8;

pub struct RegionMap<'a> {
    regions: Vec<Region<'a>>,
    /// The latency between each pair of regions, if the scenario gives one.
    latencies: Vec<Vec<Option<Duration>>>,
}

#[derive(Default)]
struct Region<'a> {
    name: String,
    /// Longitude and latitude.
    location: Option<Point>,
    workers: Vec<&'a WorkerView>,
    /// The task classes of the clients in this region.
    classes: Vec<ClassId>,
}

/// A label that still has to be placed in free space near a point.
struct LabelRequest {
    anchor: Point,
    /// The distance between the label and `anchor`.
    gap: f64,
    lines: Vec<(TextStyle, String)>,
    /// The index of the labelled region, or `None` for the label of a link.
    region: Option<usize>,
}

impl<'a> RegionMap<'a> {
    /// Builds the map. Returns `None` unless the workers are in several regions and there are at
    /// most `REGIONS_MAX`.
    pub fn from_frame(frame: &'a Frame) -> Option<Self> {
        let session = frame.session();
        let mut regions = Vec::new();
        let scenario = session.model();
        for worker in frame.view.workers.iter().filter(|worker| !worker.region_name.is_empty()) {
            find_or_insert(&mut regions, &worker.region_name)?.workers.push(worker);
        }
        if regions.len() < 2 {
            return None;
        }
        for source in scenario.sources() {
            let class = frame.view.classes.iter().find(|class| class.name == source.class);
            if let (Some(name), Some(class)) = (&source.region, class) {
                find_or_insert(&mut regions, name)?.classes.push(class.id);
            }
        }
        let network = &scenario.network;
        for region in &mut regions {
            region.location = network
                .places
                .get(&region.name)
                .map(|location| (location.longitude, location.latitude));
        }
        let latency = |a: &Region, b: &Region| network.regions.get(&a.name)?.get(&b.name).copied();
        let row = |a| regions.iter().map(|b| latency(a, b).or_else(|| latency(b, a))).collect();
        let latencies = regions.iter().map(row).collect();
        Some(Self { regions, latencies })
    }

    /// Draws the map, with arrows for the load balancer's `recent` choices of a worker.
    pub fn draw(&self, svg: &mut SvgBuilder, canvas: &Canvas, recent: &RecentPicks, area: Area) {
        let inner = draw_card_background(svg, area);
        let points =
            self.draw_geographic_grid(svg, inner).unwrap_or_else(|| self.ellipse_positions(inner));
        let gaps = points
            .iter()
            .enumerate()
            .flat_map(|(n, a)| points[..n].iter().map(|b| distance(*a, *b)));
        let radius = (gaps.fold(f64::MAX, f64::min) * 0.22)
            .min(inner.height / if self.regions.len() == 2 { 5.0 } else { 7.0 })
            .max(5.0);

        let mut labels = Vec::new();
        let mut occupied: Vec<_> =
            points.iter().map(|at| Area::centred_at(*at, 2.0 * radius, 2.0 * radius)).collect();
        for (from, region) in self.regions.iter().enumerate() {
            labels.push(LabelRequest {
                anchor: points[from],
                gap: radius + 5.0,
                lines: self.label_lines(canvas, recent, from),
                region: Some(from),
            });
            for (to, &end) in points.iter().enumerate().filter(|(to, _)| *to != from) {
                let share = self.share(recent, from, to);
                let latency = self.latencies[from][to].map(format_duration);
                let start = towards(points[from], end, radius + 2.0);
                let end = towards(end, points[from], radius + 2.0);
                let midpoint = towards(start, end, distance(start, end) / 2.0);
                if share > 0.0 {
                    let colour = region.colour();
                    draw_flow_arrow(
                        svg,
                        [start, end],
                        2.0 + share * (radius / 2.0).min(10.0),
                        colour,
                    );
                    occupied.extend((1..20).map(|n| {
                        Area::centred_at(
                            towards(start, end, distance(start, end) * f64::from(n) / 20.0),
                            2.0,
                            2.0,
                        )
                    }));
                    let share =
                        canvas.translate_with(Text::BalancePercent, &[&format_percent(share)]);
                    let lines = [share]
                        .into_iter()
                        .chain(latency)
                        .map(|line| (TextStyle::new(12.0, colour).bold(), line));
                    labels.push(LabelRequest {
                        anchor: midpoint,
                        gap: 9.0,
                        lines: lines.collect(),
                        region: None,
                    });
                } else if let Some(latency) = latency
                    && from < to
                    && self.share(recent, to, from) == 0.0
                {
                    svg.line(
                        [start.0, start.1, end.0, end.1],
                        Style::line(Colour::StrongLine, 1.0).dash("4 3"),
                    );
                    labels.push(LabelRequest {
                        anchor: midpoint,
                        gap: 3.0,
                        lines: vec![(TextStyle::new(11.0, Colour::MutedText), latency)],
                        region: None,
                    });
                }
            }
        }

        for (index, region) in self.regions.iter().enumerate() {
            region.draw(svg, canvas.frame, points[index], radius, self.share(recent, index, index));
        }

        let regions = labels.iter().filter(|label| label.region.is_some());
        let links = labels.iter().filter(|label| label.region.is_none());
        for request in regions.chain(links) {
            draw_label_near_anchor(svg, area.inset(3.0, 3.0), request, &mut occupied);
        }
    }

    /// Returns the fraction of the recent tasks from region `from` that went to region `to`.
    fn share(&self, recent: &RecentPicks, from: usize, to: usize) -> f64 {
        let classes = &self.regions[from].classes;
        let workers = &self.regions[to].workers;
        let routed = recent.count(|pick| {
            classes.contains(&pick.class) && workers.iter().any(|worker| worker.id == pick.node)
        });
        routed as f64 / recent.count(|pick| classes.contains(&pick.class)).max(1) as f64
    }

    fn label_lines(
        &self,
        canvas: &Canvas,
        recent: &RecentPicks,
        index: usize,
    ) -> Vec<(TextStyle, String)> {
        let region = &self.regions[index];
        let local_share = self.share(recent, index, index);
        let available_workers = region
            .workers
            .iter()
            .filter(|worker| unavailable_reason(canvas.frame, worker).is_none())
            .count();

        let mut lines = vec![(
            TextStyle::new(14.0, Colour::Text).bold(),
            Font::bold(14.0).truncate(&region.name, 110.0),
        )];
        if !region.classes.is_empty() {
            let text =
                if local_share > 0.0 { Text::BalanceLocalShare } else { Text::BalanceClients };
            lines.push((
                TextStyle::new(11.0, region.colour()).bold(),
                canvas.translate_with(text, &[&format_percent(local_share)]),
            ));
        }
        if !region.workers.is_empty() {
            let style = TextStyle::new(
                11.0,
                if available_workers < region.workers.len() {
                    Colour::Bad
                } else {
                    Colour::MutedText
                },
            );
            lines.push((
                style,
                canvas.translate_with(
                    Text::BalanceWorkersUp,
                    &[&available_workers.to_string(), &region.workers.len().to_string()],
                ),
            ));
        }
        lines
    }

    /// Draws the geographic grid and returns the regions' positions, or returns `None` if a region
    /// has no coordinates.
    fn draw_geographic_grid(&self, svg: &mut SvgBuilder, area: Area) -> Option<Vec<Point>> {
        let locations: Vec<Point> =
            self.regions.iter().map(|region| region.location).collect::<Option<_>>()?;
        let range = |coordinate: fn(&Point) -> f64| {
            let (min, max) = locations
                .iter()
                .map(coordinate)
                .fold((180.0, -180.0), |(a, b), degrees| (degrees.min(a), degrees.max(b)));
            ((min + max) / 2.0, (max - min).max(1.0))
        };
        let (longitude, longitude_span) = range(|location| location.0);
        let (latitude, latitude_span) = range(|location| location.1);
        let scale =
            ((area.width - 90.0) / longitude_span).min((area.height * 0.9 - 40.0) / latitude_span);
        let (x, y) = area.middle();
        let project = |location: Point| {
            (x + (location.0 - longitude) * scale, y - 8.0 - (location.1 - latitude) * scale)
        };

        for degrees in -18..=18 {
            let (x, y) = project((f64::from(degrees) * 10.0, f64::from(degrees) * 10.0));
            let style = Style::line(Colour::Line, 1.0);
            if (area.x..area.right()).contains(&x) {
                svg.line([x, area.y, x, area.bottom()], style);
            }
            if (area.y..area.bottom()).contains(&y) {
                svg.line([area.x, y, area.right(), y], style);
            }
        }
        Some(locations.into_iter().map(project).collect())
    }

    fn ellipse_positions(&self, area: Area) -> Vec<Point> {
        let (x, y) = area.middle();
        let count = self.regions.len() as f64;
        let first = if count == 2.0 && area.width > area.height { 0.5 } else { 0.75 };
        let angles = (0..self.regions.len()).map(|index| TAU * (first + index as f64 / count));
        angles
            .map(|angle| {
                (
                    x + area.width * 0.34 * libm::cos(angle),
                    y + area.height * 0.32 * libm::sin(angle),
                )
            })
            .collect()
    }
}

impl Region<'_> {
    fn colour(&self) -> Colour {
        self.classes.first().map_or(Colour::StrongLine, |class| Colour::for_class(class.0))
    }

    /// Draws the region as a disc with its workers. The outline thickens with `local_share`, the
    /// fraction of its tasks that stay in the region.
    fn draw(
        &self,
        svg: &mut SvgBuilder,
        frame: &Frame,
        (x, y): Point,
        radius: f64,
        local_share: f64,
    ) {
        let fill = if self.workers.is_empty() { self.colour() } else { Colour::StageBackground };
        svg.circle(
            x,
            y,
            radius,
            Style::fill(fill).with_outline(self.colour(), 1.5 + local_share * radius / 7.0),
        );

        let count = self.workers.len().min(16);
        let columns = (count as f64).sqrt().ceil().max(1.0) as usize;
        let rows = count.div_ceil(columns);
        let cell_size = radius * 1.25 / columns as f64;
        if cell_size < 5.0 {
            return;
        }

        let grid = Area::centred_at((x, y), cell_size * columns as f64, cell_size * rows as f64);
        for (index, worker) in self.workers.iter().take(count).enumerate() {
            let cell = grid.cell(index, [columns, rows], cell_size / 6.0);
            if unavailable_reason(frame, worker).is_some() {
                svg.rect(cell, 2.0, Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.0));
                svg.hatch(cell, 5.0, Style::line(Colour::Bad, 1.0));
            } else {
                let colour = worker
                    .running
                    .first()
                    .map_or(Colour::Panel, |task| Colour::for_class(task.class.0));
                svg.rect(
                    cell,
                    2.0,
                    Style::fill(colour).fill_opacity(0.6).with_outline(Colour::StrongLine, 1.0),
                );
            }
        }
    }
}

/// Returns the region named `name`, adding it if necessary. Returns `None` if there would be too
/// many.
fn find_or_insert<'a, 'b>(
    regions: &'b mut Vec<Region<'a>>,
    name: &str,
) -> Option<&'b mut Region<'a>> {
    let index = regions.iter().position(|region| region.name == name).unwrap_or(regions.len());
    if index == regions.len() && index < REGIONS_MAX {
        regions.push(Region { name: name.to_owned(), ..Region::default() });
    }
    regions.get_mut(index)
}

fn draw_flow_arrow(svg: &mut SvgBuilder, [from, to]: [Point; 2], thickness: f64, colour: Colour) {
    let head_base = towards(to, from, (8.0 + thickness).min(distance(from, to)));
    let dx = (to.0 - head_base.0) * 0.6;
    let dy = (to.1 - head_base.1) * 0.6;
    svg.line([from.0, from.1, head_base.0, head_base.1], Style::line(colour, thickness));
    svg.polyline(
        &[(head_base.0 - dy, head_base.1 + dx), to, (head_base.0 + dy, head_base.1 - dx)],
        Style::fill(colour),
    );
}

/// Draws as many lines of a label as fit, on the first free side of its anchor.
fn draw_label_near_anchor(
    svg: &mut SvgBuilder,
    bounds: Area,
    request: &LabelRequest,
    occupied: &mut Vec<Area>,
) {
    let LabelRequest { anchor: (x, y), gap, lines, region } = request;
    let outward = if *y < bounds.middle().1 - 10.0 { -1.0 } else { 1.0 };
    let sides = [
        (0.0, outward),
        (-1.0, 0.0),
        (1.0, 0.0),
        (0.0, -outward),
        (-1.0, 1.0),
        (1.0, 1.0),
        (1.0, -1.0),
        (-1.0, -1.0),
    ];

    for lines in (1..=lines.len()).rev().map(|count| &lines[..count]) {
        let width =
            lines.iter().map(|(style, text)| text_width(*style, text)).fold(0.0, f64::max) + 4.0;
        let height = lines.len() as f64 * 15.0;
        let area_on_side = |(across, down): Point| {
            let area = Area::centred_at(
                (x + across * (gap + width / 2.0), y + down * (gap + height / 2.0)),
                width,
                height,
            );
            let x = area.x.min(bounds.right() - width).max(bounds.x);
            Area { x, y: area.y.min(bounds.bottom() - height).max(bounds.y), ..area }
        };
        let Some(area) = sides
            .map(area_on_side)
            .into_iter()
            .find(|area| !occupied.iter().any(|other| other.overlaps(*area)))
        else {
            continue;
        };

        let key = region
            .map_or_else(|| format!("way-{}", occupied.len()), |index| format!("region-{index}"));
        occupied.push(area);
        return keyed_group(svg, &key, (0.0, 0.0), |svg| {
            for (line, (style, text)) in lines.iter().enumerate() {
                svg.haloed_text(
                    (area.middle().0, area.y + 12.0 + 15.0 * line as f64),
                    style.centred(),
                    Colour::Panel,
                    text,
                );
            }
        });
    }
}
