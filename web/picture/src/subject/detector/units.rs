//! A redundant service: its units in their zones, what each did lately, and what other numbers of spares would buy.

use super::draw_title;
use super::lanes::{self, Lane, StateStyle};
use crate::chart::Scale;
use crate::frame::Frame;
use crate::numbers::format_trimmed;
use crate::parts::{centred_label, label, name_style, small_style, text_width};
use crate::subject::canvas::{button, keyed_group};
use crate::subject::past;
use crate::subject::{Canvas, ClickAction};
use crate::text::Text;
use switchyard::clock::{SECOND, Time};
use switchyard::trace::{EventKind, Incident};
use switchyard::view::{AvailabilityFigures, WorkerView};
use switchyard::world::UnitState;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

pub const DAY: u64 = 86_400 * SECOND;
const SERVING: StateStyle = StateStyle(Text::Serving, Colour::Good, false);
const SPARE: StateStyle = StateStyle(Text::Spare, Colour::Line, false);
const DOWN: StateStyle = StateStyle(Text::Crashed, Colour::Text, true);
const UP: StateStyle = StateStyle(Text::DetectorUp, Colour::Good, false);
const OUTAGE: StateStyle = StateStyle(Text::DetectorOutage, Colour::Bad, true);

pub struct Unit<'a> {
    pub worker: &'a WorkerView,
    pub state: UnitState,
    zone: String,
}

pub fn all(frame: &Frame) -> Vec<Unit<'_>> {
    let world = past::world(frame);
    let known = frame.view.workers.iter().filter_map(|worker| Some((worker, world.unit(worker.id)?)));
    known.map(|(worker, (state, zone))| Unit { worker, state, zone: zone.unwrap_or_default().to_owned() }).collect()
}

/// How many units serve, and how many have to.
pub fn serving_counts(frame: &Frame, units: &[Unit]) -> [String; 2] {
    let needed = frame.session().scenario().redundancy.map_or(0, |it| it.needed);
    [units.iter().filter(|unit| unit.state == UnitState::Serving).count().to_string(), needed.to_string()]
}

pub fn state_label(state: UnitState) -> Text {
    match state {
        UnitState::Serving => Text::Serving,
        UnitState::TakingOver => Text::DetectorTakingOver,
        UnitState::Spare => Text::Spare,
        UnitState::InRepair => Text::DetectorInRepair,
        UnitState::AwaitsRepair => Text::DetectorNoCrew,
        UnitState::CommonCause => Text::DetectorCommonCause,
        _ => Text::Crashed,
    }
}

/// The service above its units, with a line to each that serves.
pub fn draw(pen: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let units = all(canvas.frame);
    let is_small = area.height < 250.0;
    let is_up = canvas.frame.view.metrics.availability().is_some_and(|figures| figures.up);
    let (top, below) = area.split_top(if is_small { 38.0 } else { 56.0 }, if is_small { 18.0 } else { 44.0 });
    let service = Area::around(top.middle(), top.width.min(300.0) - 2.0, top.height - 2.0);
    let tiles = zones(pen, canvas, &units, below);
    for (unit, tile) in tiles.iter().filter(|(it, _)| matches!(it.state, UnitState::Serving | UnitState::TakingOver)) {
        let from = (service.middle().0, service.bottom());
        let x = tile.middle().0;
        let look = if unit.state == UnitState::Serving {
            Style::line(Colour::Good, 2.5)
        } else {
            Style::line(Colour::Term3, 2.0).dash("5 4")
        };
        pen.curve([from, (from.0, below.y), (x, from.1), (x, below.y)], look);
        pen.line([x, below.y, x, tile.y], look);
    }
    for (unit, area) in &tiles {
        let draw = |pen: &mut SvgBuilder| {
            button(pen, ClickAction::Worker(unit.worker.id), &unit.worker.name, |pen| tile(pen, canvas, unit, *area))
        };
        keyed_group(pen, &format!("unit-{}", unit.worker.id.0), (0.0, 0.0), draw);
    }
    let [count, needed] = serving_counts(canvas.frame, &units);
    let (colour, text) =
        if is_up { (Colour::Good, Text::DetectorServiceUp) } else { (Colour::Bad, Text::DetectorServiceDown) };
    let note = if tiles.len() < units.len() { Text::DetectorServingOf } else { Text::DetectorServing };
    pen.rect(service, 10.0, Style::fill(if is_up { Colour::Panel } else { Colour::BadWash }).edge(colour, 2.0));
    let (upper, lower) =
        service.inset(0.0, if is_small { 2.0 } else { 7.0 }).split_top(if is_small { 17.0 } else { 22.0 }, 0.0);
    keyed_group(pen, "service", (0.0, 0.0), |pen| {
        centred_label(pen, upper, TextStyle { colour, ..name_style() }, &[canvas.translate(text)]);
        centred_label(pen, lower, small_style(), &[&canvas.fill(note, &[&count, &needed, &units.len().to_string()])]);
    });
}

/// Draws the zones side by side; returns the place of each unit that has room.
fn zones<'a>(pen: &mut SvgBuilder, canvas: &Canvas, units: &'a [Unit<'a>], area: Area) -> Vec<(&'a Unit<'a>, Area)> {
    let mut zones: Vec<&str> = Vec::new();
    for unit in units {
        let is_new = !zones.contains(&unit.zone.as_str()) && zones.len() < (area.width / 92.0) as usize;
        zones.extend(is_new.then_some(unit.zone.as_str()));
    }
    let mut tiles = Vec::new();
    for (place, zone) in zones.iter().enumerate() {
        let own: Vec<_> = units.iter().filter(|unit| unit.zone == *zone).collect();
        let room = zone_box(
            pen,
            canvas,
            zone,
            area.cell(place, [zones.len(), 1], if area.width < 600.0 { 4.0 } else { 12.0 }),
        );
        let columns = own.len().min(((room.width + 6.0) / 88.0) as usize).max(1);
        let rows = own.len().div_ceil(columns).min((room.height / 38.0) as usize).clamp(1, 2);
        let columns = own.len().div_ceil(rows).min(columns).min(12 / zones.len()).max(1);
        let cells = (0..columns * rows).map(|place| room.cell(place, [columns, rows], 6.0));
        tiles.extend(
            own.into_iter().zip(cells.map(|it| Area::around(it.middle(), it.width.min(170.0), it.height.min(150.0)))),
        );
    }
    tiles
}

/// The boundary of a zone, if it has a name; returns the room within.
fn zone_box(pen: &mut SvgBuilder, canvas: &Canvas, zone: &str, area: Area) -> Area {
    if zone.is_empty() {
        return area;
    }
    pen.rect(area.inset(0.5, 0.5), 10.0, Style::fill(Colour::Line).fill_opacity(0.4).edge(Colour::Strong, 1.0));
    let inner = area.inset(if area.width < 140.0 { 4.0 } else { 8.0 }, 6.0);
    let title = canvas.fill(Text::DetectorZone, &[zone]);
    label(pen, (area.middle().0, inner.bottom() - 1.0), small_style().bold().middle(), inner.width, &title);
    inner.split_top(inner.height - 16.0, 0.0).0
}

fn tile(pen: &mut SvgBuilder, canvas: &Canvas, unit: &Unit, area: Area) {
    let (colour, look) = match unit.state {
        UnitState::Serving => (Colour::Good, Style::fill(Colour::Panel).edge(Colour::Good, 2.0)),
        UnitState::TakingOver => (Colour::Term3, Style::fill(Colour::Panel).edge(Colour::Term3, 2.0).dash("5 4")),
        UnitState::Spare => (Colour::Soft, Style::fill(Colour::Stage).edge(Colour::Strong, 1.0).dash("4 3")),
        _ => (Colour::Bad, Style::fill(Colour::BadWash).edge(Colour::Bad, 1.5)),
    };
    pen.rect(area.inset(1.0, 1.0), 8.0, look);
    // A rack of as many shelves as there is room for, whose lamps are lit while it serves.
    let shelves = (((area.height - 50.0) / 22.0) as u32).min(3);
    let x = area.middle().0;
    let mut y = area.middle().1 - (f64::from(shelves) * 22.0 + 32.0) / 2.0;
    for _ in 0..shelves {
        pen.rect([x - 28.0, y, 56.0, 17.0], 3.0, Style::fill(colour).fill_opacity(0.12).edge(colour, 1.2));
        pen.circle(
            x + 18.0,
            y + 8.5,
            3.0,
            if colour == Colour::Good { Style::fill(colour) } else { Style::line(colour, 1.0) },
        );
        y += 22.0;
    }
    let bold = TextStyle::new(if shelves > 0 { 15.0 } else { 13.0 }, Colour::Text).bold().middle();
    label(pen, (x, y + 14.0), bold, area.width - 6.0, &unit.worker.name);
    label(
        pen,
        (x, y + 29.0),
        TextStyle::new(12.0, colour).middle(),
        area.width - 4.0,
        canvas.translate(state_label(unit.state)),
    );
}

/// The service and its first units over a stretch in which a few dozen failures are to be expected.
pub fn history(pen: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let frame = canvas.frame;
    let units = all(canvas.frame);
    let Some(redundancy) = frame.session().scenario().redundancy else { return };
    let standby = frame.view.metrics.resilience.as_ref().and_then(|view| view.policies.standby.as_ref());
    let idle = if standby.is_some_and(|policy| policy.build().serves) { SERVING } else { SPARE };
    let lane = |name: &str, tone| Lane { name: name.to_owned(), changes: vec![(Time::ZERO, tone)] };
    let first =
        |(place, unit): (u32, &Unit)| lane(&unit.worker.name, if place < redundancy.needed { SERVING } else { idle });
    let mut lanes: Vec<_> =
        [lane(canvas.translate(Text::DetectorService), UP)].into_iter().chain((0..12).zip(&units).map(first)).collect();
    let trace = frame.trace();
    for event in past::events_since(frame, &trace, Time::ZERO) {
        let (place, tone) = match event.kind {
            EventKind::NodeCrashed { node, .. } | EventKind::NodePaused { node } => (node.index() + 1, DOWN),
            EventKind::NodeRestarted { node } | EventKind::NodeResumed { node } => (node.index() + 1, idle),
            EventKind::Resilience(ref incident) => match **incident {
                Incident::TookOver { node, .. } => (node.index() + 1, SERVING),
                Incident::OutageBegan { .. } => (0, OUTAGE),
                Incident::OutageEnded { .. } => (0, UP),
                _ => continue,
            },
            _ => continue,
        };
        lanes.get_mut(place).into_iter().for_each(|lane| lane.changes.push((event.at, tone)));
    }
    let length = redundancy.mttf.0.saturating_mul((area.width / 130.0) as u64 + 1).min(frame.view.until.0);
    let from = Time(frame.view.now.0.saturating_sub(length)).max(past::window_start(frame, &trace));
    let span = (from, if from == Time::ZERO { Time(length) } else { frame.view.now });
    let room =
        lanes::draw_legend(pen, canvas, canvas.translate(Text::DetectorHistory), &[SERVING, SPARE, DOWN, OUTAGE], area);
    let scale = lanes::draw(pen, canvas, ("history", &lanes), span, room);
    if span.1.since(span.0).0 < 3 * DAY { scale.draw_round_axis(pen) } else { day_axis(pen, canvas, scale) }
}

fn day_axis(pen: &mut SvgBuilder, canvas: &Canvas, scale: Scale) {
    let area = scale.area;
    let (from, to) = scale.span;
    let step = crate::ticks::axis_max((to.since(from).0 / DAY) as f64 * 90.0 / area.width).max(1.0) as u64;
    for day in (from.0.div_ceil(step * DAY)..=to.0 / (step * DAY)).map(|count| count * step) {
        let x = scale.x(Time(day * DAY));
        let text = canvas.fill(Text::DetectorDay, &[&day.to_string()]);
        pen.line([x, area.bottom(), x, area.bottom() + 4.0], Style::line(Colour::Strong, 1.0));
        if x + text_width(small_style(), &text) / 2.0 <= area.right() + 10.0 {
            pen.text(x, area.bottom() + 17.0, small_style().middle(), &text);
        }
    }
}

/// A bar of nines for each number of spares, the present one solid.
pub fn draw_spare_options(pen: &mut SvgBuilder, canvas: &Canvas, figures: &AvailabilityFigures, area: Area) {
    let room = draw_title(pen, area, canvas.translate(Text::DetectorOptions));
    let most = figures.options.iter().map(|option| option.nines).fold(1.0, f64::max);
    let needed = canvas.frame.session().scenario().redundancy.map_or(0, |it| it.needed);
    let own = all(canvas.frame).len().saturating_sub(needed as usize);
    for (place, option) in figures.options.iter().enumerate() {
        let row = room.cell(place, [1, figures.options.len()], 0.0);
        let is_own = option.spares as usize == own;
        let y = row.middle().1 + 4.0;
        let kind = if is_own { TextStyle::new(12.0, Colour::Text).bold() } else { small_style() };
        let spares = canvas.lang.count(option.spares.into(), Text::DetectorOneSpare, Text::DetectorManySpares);
        label(pen, (row.x, y), kind, 70.0, &spares);
        let bar = Area::new(row.x + 74.0, y - 14.0, (row.width - 304.0) * option.nines / most, 20.0);
        pen.rect(bar, 3.0, Style::fill(Colour::Accent).fill_opacity(if is_own { 1.0 } else { 0.25 }));
        let values =
            [format_trimmed(option.nines, 1), format_trimmed(option.downtime, u32::from(option.downtime < 100.0))];
        let text = canvas.fill(Text::DetectorOption, &[&values[0], &values[1]]);
        label(pen, (bar.right() + 8.0, y), kind, row.right() - bar.right() - 8.0, &text);
    }
}
