//! A chart of container lifetimes, read from the trace. It shows versions replacing each other and
//! restart back-offs doubling.

use super::model::{AutoscaleModel, format_delay, service_version_colour};
use crate::chart::Scale;
use crate::drawing::{
    GAP, draw_card_background, draw_centred_label, draw_label, heading_style, small_style,
    text_width,
};
use crate::text::Text;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::{ContainerId, Seq, ServiceId};
use switchyard_api::trace::{Event, EventKind, ExitReason};
use switchyard_api::view::ContainerStatus;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder, TextStyle};

/// The maximum number of recent events that are read.
const RECENT_EVENTS_MAX: u64 = 50_000;
/// The maximum number of rows in the chart.
const ROWS_MAX: usize = 32;
const INTERVALS_MAX: usize = 300;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Starting,
    Running,
    BackingOff(Duration),
}

pub struct Interval {
    row: usize,
    colour: Colour,
    pub phase: Phase,
    start: Time,
    pub end: Option<Time>,
    has_failed: bool,
}

/// A row of the chart. A new container takes the first free row of its service.
struct Row {
    service: ServiceId,
    version: u16,
    container: Option<ContainerId>,
    /// The index of the row's unfinished interval.
    open: Option<usize>,
}

#[derive(Default)]
pub struct Lifetimes {
    rows: Vec<Row>,
    pub intervals: Vec<Interval>,
    /// The start of the chart's time axis.
    from: Time,
}

impl Lifetimes {
    pub fn from_model(model: &AutoscaleModel) -> Self {
        let view = &model.frame.view;
        let trace = model.frame.trace();
        let mut lifetimes = Self::default();
        let first = Seq(view.next.0.saturating_sub(RECENT_EVENTS_MAX).max(trace.first_seq().0));
        if first.0 > 0
            && let Some(event) = trace.get(first)
        {
            lifetimes.from = event.at.min(view.now);
        }
        for event in trace.since(first).take_while(|event| event.seq < view.next) {
            lifetimes.on_event(model, event);
        }

        // Add the containers that were created before the first event that was read.
        for container in view.containers.iter().take(ROWS_MAX) {
            if lifetimes.rows.iter().all(|row| row.container != Some(container.id)) {
                lifetimes.add(container.id, container.service, container.version);
                let is_ready = container.status == ContainerStatus::Ready;
                lifetimes.set_phase(
                    container.id,
                    container.since.max(lifetimes.from),
                    is_ready.then_some(Phase::Running),
                );
            }
        }
        lifetimes
    }

    fn on_event(&mut self, model: &AutoscaleModel, event: &Event) {
        match event.kind {
            EventKind::ContainerCreated { container, service, version, .. } => {
                self.add(container, service, version)
            }
            EventKind::ContainerStarted { container, .. } => {
                let spec = self
                    .row(container)
                    .and_then(|row| model.scenario.services.get(row.service.index()));
                let has_health_check = spec.is_some_and(|it| {
                    it.health.is_some() || it.readiness.is_some() || it.startup.is_some()
                });
                self.set_phase(
                    container,
                    event.at,
                    Some(if has_health_check { Phase::Starting } else { Phase::Running }),
                );
            }
            EventKind::ContainerHealthy { container, .. } => {
                self.set_phase(container, event.at, Some(Phase::Running))
            }
            EventKind::ContainerUnready { container, .. } => {
                self.set_phase(container, event.at, Some(Phase::Starting))
            }
            EventKind::ContainerBackedOff { container, delay, .. } => {
                self.set_phase(container, event.at, Some(Phase::BackingOff(delay)))
            }
            EventKind::ContainerExited { container, exit, .. } => {
                if let Some(open) = self.row(container).and_then(|row| row.open) {
                    self.intervals[open].has_failed =
                        matches!(exit, ExitReason::Error | ExitReason::Unhealthy);
                }
                self.set_phase(container, event.at, None);
            }
            EventKind::ContainerDisplaced { container, .. } => {
                self.set_phase(container, event.at, None)
            }
            EventKind::ContainerRemoved { container } => {
                self.set_phase(container, event.at, None);
                if let Some(row) = self.row(container) {
                    row.container = None;
                }
            }
            _ => {}
        }
    }

    fn row(&mut self, container: ContainerId) -> Option<&mut Row> {
        self.rows.iter_mut().find(|row| row.container == Some(container))
    }

    fn add(&mut self, container: ContainerId, service: ServiceId, version: u16) {
        let row = Row { service, version, container: Some(container), open: None };
        match self.rows.iter().position(|row| row.service == service && row.container.is_none()) {
            Some(free) => self.rows[free] = row,
            None if self.rows.len() < ROWS_MAX => self.rows.push(row),
            None => {}
        }
    }

    /// Ends the container's current interval, and begins a new one if `phase` is given.
    fn set_phase(&mut self, container: ContainerId, at: Time, phase: Option<Phase>) {
        let Some(index) = self.rows.iter().position(|row| row.container == Some(container)) else {
            return;
        };
        let row = &mut self.rows[index];
        if let Some(open) = std::mem::replace(&mut row.open, phase.map(|_| self.intervals.len())) {
            self.intervals[open].end = Some(at);
        }
        let colour = service_version_colour(row.service, row.version);
        self.intervals.extend(phase.map(|phase| Interval {
            row: index,
            colour,
            phase,
            start: at,
            end: None,
            has_failed: false,
        }));
    }
}

pub fn draw(svg: &mut SvgBuilder, model: &AutoscaleModel, area: Area) {
    let lang = model.lang;
    let lifetimes = Lifetimes::from_model(model);
    let inner = draw_card_background(svg, area).inset(-4.0, -5.0);
    let title = lang.translate(Text::AutoscaleLifetimes);
    let legend = lang.translate(Text::AutoscaleLifetimesLegend);
    draw_label(svg, (inner.x, inner.y + 12.0), heading_style(), inner.width, title);
    if text_width(heading_style(), title) + text_width(small_style(), legend) + GAP <= inner.width {
        svg.text(inner.right(), inner.y + 12.0, small_style().right_aligned(), legend);
    }

    let row_height = (inner.height - 40.0) / lifetimes.rows.len().max(1) as f64;
    let left = if model.frame.view.services.len() > 1 && row_height >= 12.0 { 56.0 } else { 0.0 };
    let plot = Area::new(inner.x + left, inner.y + 20.0, inner.width - left, inner.height - 40.0);
    let scale = Scale::new(plot, (lifetimes.from, model.axis_end()));
    svg.line(
        [plot.x, plot.bottom(), plot.right(), plot.bottom()],
        Style::line(Colour::StrongLine, 1.0),
    );
    scale.draw_default_axis(svg);

    if left > 0.0 {
        for (index, row) in lifetimes.rows.iter().enumerate() {
            let y = plot.y + row_height * (index as f64 + 0.5) + 4.0;
            draw_label(
                svg,
                (inner.x, y),
                small_style(),
                left - 4.0,
                &model.frame.service_name(row.service),
            );
        }
    }

    let now = model.frame.view.now;
    for interval in lifetimes.intervals.iter().rev().take(INTERVALS_MAX) {
        let from = scale.x(interval.start);
        let to = scale.x(interval.end.unwrap_or(now));
        let bar = Area::new(from, plot.y + row_height * interval.row as f64, to - from, row_height)
            .inset(0.0, row_height / 9.0);
        draw_interval(svg, interval, bar);
    }
    svg.line([scale.x(now), plot.y, scale.x(now), plot.bottom()], Style::line(Colour::Text, 1.0));
}

fn draw_interval(svg: &mut SvgBuilder, interval: &Interval, bar: Area) {
    match interval.phase {
        Phase::Starting => svg.rect(bar, 0.0, Style::fill(interval.colour).fill_opacity(0.3)),
        Phase::Running => svg.rect(bar, 0.0, Style::fill(interval.colour)),
        Phase::BackingOff(delay) => {
            svg.hatch(bar, 7.0, Style::line(Colour::Bad, 1.0).opacity(0.45));
            let style = TextStyle::new(12.0, Colour::Text).bold();
            let text = format_delay(delay);
            if text_width(style, &text) + 4.0 <= bar.width && bar.height >= 12.0 {
                svg.rect(
                    Area::centred_at(bar.middle(), text_width(style, &text) + 4.0, 14.0),
                    3.0,
                    Style::fill(Colour::Panel),
                );
                draw_centred_label(svg, bar, style, &[&text]);
            }
        }
    }
    if interval.has_failed {
        svg.line(
            [bar.right(), bar.y - 1.0, bar.right(), bar.bottom() + 1.0],
            Style::line(Colour::Bad, 2.0),
        );
    }
}
