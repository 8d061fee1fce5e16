//! Draws a redundant service: its units (workers that serve or stand by) in their zones, their
//! recent history, and the availability with other numbers of spares.

use super::draw_title;
use super::timelines::{self, StateStyle, Timeline};
use crate::chart::Scale;
use crate::drawing::{draw_centred_label, draw_label, name_style, small_style, text_width};
use crate::frame::Frame;
use crate::numbers::format_trimmed;
use crate::pictures::canvas::{clickable_group, keyed_group};
use crate::pictures::recent_events;
use crate::pictures::{Canvas, ClickAction};
use crate::text::{Lang, Text};
use crate::timeline::periods::{Condition, Period};
use switchyard_api::clock::{MICROS_PER_SECOND, Time};
use switchyard_api::ids::NodeId;
use switchyard_api::view::{AvailabilityMetrics, WorkerView};
use switchyard_api::world::UnitState;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

pub const DAY: u64 = 86_400 * MICROS_PER_SECOND;
const SERVING: StateStyle =
    StateStyle { label: Text::Serving, colour: Colour::Good, is_solid: false };
const SPARE: StateStyle = StateStyle { label: Text::Spare, colour: Colour::Line, is_solid: false };
const DOWN: StateStyle = StateStyle { label: Text::Crashed, colour: Colour::Text, is_solid: true };
const UP: StateStyle =
    StateStyle { label: Text::DetectorUp, colour: Colour::Good, is_solid: false };
const OUTAGE: StateStyle =
    StateStyle { label: Text::DetectorOutage, colour: Colour::Bad, is_solid: true };

pub struct Unit<'a> {
    pub worker: &'a WorkerView,
    pub state: UnitState,
    zone: String,
}

/// Returns the units in `frame`, a snapshot of the run.
pub fn all_units(frame: &Frame) -> Vec<Unit<'_>> {
    let world = frame.world();
    let with_state = frame
        .view
        .workers
        .iter()
        .filter_map(|worker| Some((worker, world.redundant_unit_state(worker.id)?)));
    with_state
        .map(|(worker, (state, zone))| Unit {
            worker,
            state,
            zone: zone.unwrap_or_default().to_owned(),
        })
        .collect()
}

/// Returns the number of serving units and the number required, as strings.
pub fn serving_counts(frame: &Frame, units: &[Unit]) -> [String; 2] {
    let needed = frame.session().model().redundancy.map_or(0, |it| it.needed);
    [
        units.iter().filter(|unit| unit.state == UnitState::Serving).count().to_string(),
        needed.to_string(),
    ]
}

pub fn state_label(state: UnitState) -> Text {
    match state {
        UnitState::Serving => Text::Serving,
        UnitState::TakingOver => Text::DetectorTakingOver,
        UnitState::Spare => Text::Spare,
        UnitState::InRepair => Text::DetectorInRepair,
        UnitState::AwaitsRepair => Text::DetectorAwaitsRepair,
        // The unit is down from a failure that hit several units at once.
        UnitState::CommonCause => Text::DetectorCommonCause,
        _ => Text::Crashed,
    }
}

/// Draws the service above its units, with a line to each unit that is serving or taking over.
pub fn draw(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let units = all_units(canvas.frame);
    let is_small = area.height < 250.0;
    let is_up = canvas.frame.view.metrics.availability().is_some_and(|metrics| metrics.up);
    let (top, below) =
        area.split_top(if is_small { 38.0 } else { 56.0 }, if is_small { 18.0 } else { 44.0 });
    let service = Area::centred_at(top.middle(), top.width.min(300.0) - 2.0, top.height - 2.0);

    let tiles = draw_zones(svg, canvas, &units, below);
    for (unit, tile) in tiles
        .iter()
        .filter(|(it, _)| matches!(it.state, UnitState::Serving | UnitState::TakingOver))
    {
        let from = (service.middle().0, service.bottom());
        let x = tile.middle().0;
        let style = if unit.state == UnitState::Serving {
            Style::line(Colour::Good, 2.5)
        } else {
            Style::line(Colour::Amber, 2.0).dash("5 4")
        };
        svg.curve([from, (from.0, below.y), (x, from.1), (x, below.y)], style);
        svg.line([x, below.y, x, tile.y], style);
    }

    for (unit, area) in &tiles {
        let draw = |svg: &mut SvgBuilder| {
            clickable_group(svg, ClickAction::Worker(unit.worker.id), &unit.worker.name, |svg| {
                draw_unit(svg, canvas, unit, *area)
            })
        };
        keyed_group(svg, &format!("unit-{}", unit.worker.id.0), (0.0, 0.0), draw);
    }

    let [count, needed] = serving_counts(canvas.frame, &units);
    let (colour, text) = if is_up {
        (Colour::Good, Text::DetectorServiceUp)
    } else {
        (Colour::Bad, Text::DetectorServiceDown)
    };
    let note =
        if tiles.len() < units.len() { Text::DetectorServingOf } else { Text::DetectorServing };
    svg.rect(
        service,
        10.0,
        Style::fill(if is_up { Colour::Panel } else { Colour::BadTint }).with_outline(colour, 2.0),
    );
    let (upper, lower) = service
        .inset(0.0, if is_small { 2.0 } else { 7.0 })
        .split_top(if is_small { 17.0 } else { 22.0 }, 0.0);
    keyed_group(svg, "service", (0.0, 0.0), |svg| {
        draw_centred_label(
            svg,
            upper,
            TextStyle { colour, ..name_style() },
            &[canvas.translate(text)],
        );
        draw_centred_label(
            svg,
            lower,
            small_style(),
            &[&canvas.translate_with(note, &[&count, &needed, &units.len().to_string()])],
        );
    });
}

/// Draws the zones side by side. Returns the area of each unit that fits.
fn draw_zones<'a>(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    units: &'a [Unit<'a>],
    area: Area,
) -> Vec<(&'a Unit<'a>, Area)> {
    let mut zones: Vec<&str> = Vec::new();
    for unit in units {
        if !zones.contains(&unit.zone.as_str()) && zones.len() < (area.width / 92.0) as usize {
            zones.push(&unit.zone);
        }
    }

    let mut tiles = Vec::new();
    for (index, zone) in zones.iter().enumerate() {
        let zone_units: Vec<_> = units.iter().filter(|unit| unit.zone == *zone).collect();
        let body = zone_box(
            svg,
            canvas,
            zone,
            area.cell(index, [zones.len(), 1], if area.width < 600.0 { 4.0 } else { 12.0 }),
        );
        let columns = zone_units.len().min(((body.width + 6.0) / 88.0) as usize).max(1);
        let rows =
            zone_units.len().div_ceil(columns).min((body.height / 38.0) as usize).clamp(1, 2);
        let columns = zone_units.len().div_ceil(rows).min(columns).min(12 / zones.len()).max(1);
        let cells = (0..columns * rows).map(|index| body.cell(index, [columns, rows], 6.0));
        tiles.extend(
            zone_units.into_iter().zip(cells.map(|it| {
                Area::centred_at(it.middle(), it.width.min(170.0), it.height.min(150.0))
            })),
        );
    }
    tiles
}

/// Draws the boundary of a zone if it has a name. Returns the area inside.
fn zone_box(svg: &mut SvgBuilder, canvas: &Canvas, zone: &str, area: Area) -> Area {
    if zone.is_empty() {
        return area;
    }
    svg.rect(
        area.inset(0.5, 0.5),
        10.0,
        Style::fill(Colour::Line).fill_opacity(0.4).with_outline(Colour::StrongLine, 1.0),
    );
    let inner = area.inset(if area.width < 140.0 { 4.0 } else { 8.0 }, 6.0);
    let title = canvas.translate_with(Text::DetectorZone, &[zone]);
    draw_label(
        svg,
        (area.middle().0, inner.bottom() - 1.0),
        small_style().bold().centred(),
        inner.width,
        &title,
    );
    inner.split_top(inner.height - 16.0, 0.0).0
}

fn draw_unit(svg: &mut SvgBuilder, canvas: &Canvas, unit: &Unit, area: Area) {
    let (colour, style) = match unit.state {
        UnitState::Serving => {
            (Colour::Good, Style::fill(Colour::Panel).with_outline(Colour::Good, 2.0))
        }
        UnitState::TakingOver => {
            (Colour::Amber, Style::fill(Colour::Panel).with_outline(Colour::Amber, 2.0).dash("5 4"))
        }
        UnitState::Spare => (
            Colour::MutedText,
            Style::fill(Colour::StageBackground).with_outline(Colour::StrongLine, 1.0).dash("4 3"),
        ),
        _ => (Colour::Bad, Style::fill(Colour::BadTint).with_outline(Colour::Bad, 1.5)),
    };
    svg.rect(area.inset(1.0, 1.0), 8.0, style);

    // Draw a server rack with as many shelves as fit. Its lamps are lit while the unit serves.
    let shelves = (((area.height - 50.0) / 22.0) as u32).min(3);
    let x = area.middle().0;
    let mut y = area.middle().1 - (f64::from(shelves) * 22.0 + 32.0) / 2.0;
    for _ in 0..shelves {
        svg.rect(
            [x - 28.0, y, 56.0, 17.0],
            3.0,
            Style::fill(colour).fill_opacity(0.12).with_outline(colour, 1.2),
        );
        svg.circle(
            x + 18.0,
            y + 8.5,
            3.0,
            if colour == Colour::Good { Style::fill(colour) } else { Style::line(colour, 1.0) },
        );
        y += 22.0;
    }

    let bold = TextStyle::new(if shelves > 0 { 15.0 } else { 13.0 }, Colour::Text).bold().centred();
    draw_label(svg, (x, y + 14.0), bold, area.width - 6.0, &unit.worker.name);
    draw_label(
        svg,
        (x, y + 29.0),
        TextStyle::new(12.0, colour).centred(),
        area.width - 4.0,
        canvas.translate(state_label(unit.state)),
    );
}

/// Returns the timelines of the service, which needs `needed` units, and of its first units.
pub fn history(frame: &Frame, lang: Lang, needed: usize) -> Vec<Timeline> {
    let standby =
        frame.view.metrics.resilience.as_ref().and_then(|view| view.policies.standby.as_ref());
    // Under some standby policies, a spare serves tasks even while it is not needed.
    let idle = if standby.is_some_and(|policy| policy.build().serves) { SERVING } else { SPARE };
    let timeline = |name: &str, node: Option<NodeId>, mut role: StateStyle| {
        let mut changes = vec![(Time::ZERO, role)];
        for period in frame.periods().filter(|period| period.node == node) {
            let is_takeover_meanwhile = |other: Period| {
                other.condition == Condition::TookOver
                    && other.from > period.from
                    && period.to.is_none_or(|to| other.from <= to)
            };
            let (during, after) = match period.condition {
                Condition::Outage => (OUTAGE, UP),
                Condition::TookOver => (SERVING, SERVING),
                // A paused unit keeps its place until a spare takes it.
                Condition::Paused if !frame.periods().any(is_takeover_meanwhile) => (DOWN, role),
                Condition::Paused | Condition::Crashed | Condition::Removed => (DOWN, idle),
                _ => continue,
            };
            changes.push((period.from, during));
            if let Some(to) = period.to
                && during.label != after.label
            {
                changes.push((to, after));
            }
            role = after;
        }
        Timeline { name: name.to_owned(), changes }
    };

    let mut timelines = vec![timeline(lang.translate(Text::DetectorService), None, UP)];
    for Unit { worker, .. } in all_units(frame).into_iter().take(12) {
        let role = if worker.id.index() < needed { SERVING } else { idle };
        timelines.push(timeline(&worker.name, Some(worker.id), role));
    }
    timelines
}

/// Draws the state timelines of the service and its first units, over a period in which a
/// few dozen failures are expected.
pub fn draw_history(svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
    let frame = canvas.frame;
    let Some(redundancy) = frame.session().model().redundancy else { return };
    let timelines = history(frame, canvas.lang, redundancy.needed as usize);

    let trace = frame.trace();
    let length =
        redundancy.mttf.0.saturating_mul((area.width / 130.0) as u64 + 1).min(frame.view.until.0);
    let from = Time(frame.view.now.0.saturating_sub(length))
        .max(recent_events::window_start(frame, &trace));
    let span = (from, if from == Time::ZERO { Time(length) } else { frame.view.now });
    let body = timelines::draw_legend(
        svg,
        canvas,
        canvas.translate(Text::DetectorHistory),
        &[SERVING, SPARE, DOWN, OUTAGE],
        area,
    );
    let scale = timelines::draw(svg, canvas, ("history", &timelines), span, body);
    if span.1.since(span.0).0 < 3 * DAY {
        scale.draw_default_axis(svg)
    } else {
        draw_day_axis(svg, canvas, scale)
    }
}

fn draw_day_axis(svg: &mut SvgBuilder, canvas: &Canvas, scale: Scale) {
    let area = scale.area;
    let (from, to) = scale.span;
    let step =
        crate::ticks::axis_max((to.since(from).0 / DAY) as f64 * 90.0 / area.width).max(1.0) as u64;
    for day in (from.0.div_ceil(step * DAY)..=to.0 / (step * DAY)).map(|count| count * step) {
        let x = scale.x(Time(day * DAY));
        let text = canvas.translate_with(Text::DetectorDay, &[&day.to_string()]);
        svg.line([x, area.bottom(), x, area.bottom() + 4.0], Style::line(Colour::StrongLine, 1.0));
        if x + text_width(small_style(), &text) / 2.0 <= area.right() + 10.0 {
            svg.text(x, area.bottom() + 17.0, small_style().centred(), &text);
        }
    }
}

/// Draws a bar of the availability, in nines, for each number of spares in `metrics.options`. The
/// current number's bar is solid.
pub fn draw_spare_options(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    metrics: &AvailabilityMetrics,
    area: Area,
) {
    if metrics.options.is_empty() {
        return;
    }

    let body = draw_title(svg, area, canvas.translate(Text::DetectorAvailabilityBySpares));
    let max_nines = metrics.options.iter().map(|option| option.nines).fold(1.0, f64::max);
    let needed = canvas.frame.session().model().redundancy.map_or(0, |it| it.needed);
    let current_spares = all_units(canvas.frame).len().saturating_sub(needed as usize);

    for (index, option) in metrics.options.iter().enumerate() {
        let row = body.cell(index, [1, metrics.options.len()], 0.0);
        let is_current = option.spares as usize == current_spares;
        let y = row.middle().1 + 4.0;
        let text_style =
            if is_current { TextStyle::new(12.0, Colour::Text).bold() } else { small_style() };
        let spares = canvas.lang.translate_count(
            option.spares.into(),
            Text::DetectorOneSpare,
            Text::DetectorManySpares,
        );
        draw_label(svg, (row.x, y), text_style, 70.0, &spares);

        let bar =
            Area::new(row.x + 74.0, y - 14.0, (row.width - 304.0) * option.nines / max_nines, 20.0);
        svg.rect(
            bar,
            3.0,
            Style::fill(Colour::Accent).fill_opacity(if is_current { 1.0 } else { 0.25 }),
        );
        let values = [
            format_trimmed(option.nines, 1),
            format_trimmed(option.downtime, u32::from(option.downtime < 100.0)),
        ];
        let text = canvas.translate_with(Text::DetectorNinesAndDowntime, &[&values[0], &values[1]]);
        draw_label(svg, (bar.right() + 8.0, y), text_style, row.right() - bar.right() - 8.0, &text);
    }
}
