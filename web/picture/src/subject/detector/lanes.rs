//! Timelines of states: the members' opinions of one worker, and the verdicts on all.

use super::draw_title;
use super::model::{DetectorModel, Method};
use crate::chart::Scale;
use crate::numbers::format_duration;
use crate::parts::{heading_style, label, small_style, text_width};
use crate::subject::Canvas;
use crate::subject::canvas::keyed_group;
use crate::subject::past;
use crate::text::Text;
use switchyard::clock::Time;
use switchyard::detect::swim::Status;
use switchyard::view::WorkerView;
use switchyard_diagram::svg::{Area, Colour, Font, Style, SvgBuilder, TextStyle};

/// The most stretches of a lane; earlier ones are left blank.
const INTERVALS_MAX: usize = 40;

/// A state as it is drawn: its word, its colour, and whether that is solid.
#[derive(Clone, Copy, PartialEq)]
pub struct StateStyle(pub Text, pub Colour, pub bool);

pub const ALIVE: StateStyle = StateStyle(Text::DetectorAlive, Colour::Good, false);
pub const SUSPECT: StateStyle = StateStyle(Text::DetectorSuspect, Colour::Class1, false);
pub const DEAD: StateStyle = StateStyle(Text::DetectorDead, Colour::Text, true);
const NO_NEWS: StateStyle = StateStyle(Text::DetectorNoNews, Colour::Class1, false);
const UNDETECTED: StateStyle = StateStyle(Text::DetectorUndetected, Colour::Bad, false);
const FALSE_ALARM: StateStyle = StateStyle(Text::DetectorFalseAlarm, Colour::Bad, true);

impl StateStyle {
    pub fn of(status: Status, method: Method) -> Self {
        match status {
            Status::Alive => ALIVE,
            Status::Suspect if method == Method::Gossip => NO_NEWS,
            Status::Suspect => SUSPECT,
            Status::Confirm => DEAD,
        }
    }

    /// A verdict held against the truth.
    pub fn of_verdict(is_down: bool, is_given_up: bool) -> Self {
        [[ALIVE, FALSE_ALARM], [UNDETECTED, DEAD]][usize::from(is_down)][usize::from(is_given_up)]
    }

    pub fn style(self) -> Style {
        Style::fill(self.1).fill_opacity(if self.2 {
            1.0
        } else if self.1 == Colour::Good {
            0.17
        } else {
            0.32
        })
    }

    pub fn text_style(self) -> TextStyle {
        TextStyle::new(12.0, if self.2 { Colour::Panel } else { Colour::Text }).bold()
    }
}

pub struct Lane {
    pub name: String,
    /// Ascending. Each holds until the next, the last until now.
    pub changes: Vec<(Time, StateStyle)>,
}

/// The lanes that have room, above 20 pixels for an axis.
pub fn draw(
    pen: &mut SvgBuilder,
    canvas: &Canvas,
    (key, lanes): (&str, &[Lane]),
    span: (Time, Time),
    area: Area,
) -> Scale {
    let bold = TextStyle::new(12.0, Colour::Text).bold();
    let height = (area.height - 20.0).max(12.0);
    let lanes = &lanes[..lanes.len().min((height / 11.5) as usize)];
    let left = lanes.iter().map(|lane| text_width(bold, &lane.name)).fold(0.0, f64::max).min(80.0) + 8.0;
    let scale = Scale::new(Area::new(area.x + left, area.y, area.width - left, height), span);
    for (place, lane) in lanes.iter().enumerate() {
        let row = scale.area.cell(place, [1, lanes.len()], 0.0);
        let row = row.inset(0.0, (row.height / 12.0).max((row.height - 34.0) / 2.0));
        label(pen, (area.x, row.middle().1 + 4.0), bold, left - 4.0, &lane.name);
        pen.rect(row, 2.0, Style::fill(Colour::Line).fill_opacity(0.3));
        keyed_group(pen, &format!("{key}-{place}"), (0.0, 0.0), |pen| draw_intervals(pen, canvas, lane, scale, row));
    }
    let x = scale.x(canvas.frame.view.now);
    if canvas.frame.view.now <= span.1 {
        pen.line([x, area.y, x, scale.area.bottom()], Style::line(Colour::Accent, 1.5));
    }
    scale
}

fn draw_intervals(pen: &mut SvgBuilder, canvas: &Canvas, lane: &Lane, scale: Scale, row: Area) {
    let ends = lane.changes.iter().skip(1).map(|change| change.0).chain([canvas.frame.view.now]);
    let all = lane.changes.iter().zip(ends).filter(|((from, _), to)| *to > scale.span.0 && *from < scale.span.1);
    let all: Vec<_> = all.collect();
    // Solid ones last: they may be so short that they are widened.
    for is_solid in [false, true] {
        for ((from, tone), to) in all.iter().rev().take(INTERVALS_MAX).filter(|((_, tone), _)| tone.2 == is_solid) {
            let x = scale.x(*from);
            let bar = Area { x, width: (scale.x(*to) - x).max(if is_solid { 3.0 } else { 0.0 }), ..row };
            pen.rect(bar, 0.0, tone.style());
            let word = canvas.translate(tone.0);
            if text_width(tone.text_style(), word) + 10.0 <= bar.width && row.height >= 10.0 {
                pen.text(x + 6.0, row.middle().1 + 4.0, tone.text_style(), word);
            }
        }
    }
}

/// A title with a key to some tones beside it, where there is room; returns the room below.
pub fn draw_legend(pen: &mut SvgBuilder, canvas: &Canvas, title: &str, tones: &[StateStyle], area: Area) -> Area {
    let mut x = area.right();
    for tone in tones.iter().rev() {
        let word = canvas.translate(tone.0);
        x -= text_width(small_style(), word) + 28.0;
        if x >= area.x + text_width(heading_style(), title) {
            pen.rect([x + 12.0, area.y + 2.0, 11.0, 11.0], 2.0, tone.style());
            pen.text(x + 28.0, area.y + 12.0, small_style(), word);
        }
    }
    draw_title(pen, area, title)
}

/// When the worker in question failed and when it was declared dead, with words in the 16 pixels above the scale.
pub fn marks(pen: &mut SvgBuilder, canvas: &Canvas, watch: &DetectorModel, scale: Scale) {
    let failed = watch.fault().map(|fault| (fault.from, Colour::Bad, canvas.translate(fault.kind).to_owned()));
    let declared = watch.verdict().map(|verdict| match verdict.failed_at {
        Some(at) => (
            verdict.from,
            Colour::Text,
            canvas.fill(Text::DetectorDeadAfter, &[&format_duration(verdict.from.since(at))]),
        ),
        None => (verdict.from, Colour::Bad, canvas.translate(Text::DetectorFalseAlarm).to_owned()),
    });
    let mut taken = Area::default();
    for (place, mark) in [declared, failed].into_iter().enumerate() {
        let Some((at, colour, text)) = mark.filter(|mark| (scale.span.0..=scale.span.1).contains(&mark.0)) else {
            continue;
        };
        let x = scale.x(at);
        let kind = TextStyle::new(12.0, colour).bold();
        let top = scale.area.y;
        pen.line([x, top - 3.0, x, scale.area.bottom()], Style::line(colour, 1.3).dash("4 3"));
        let wide = text_width(kind, &text);
        let left = if place == 0 {
            x - 8.0
        } else {
            (x - wide / 2.0).min(if taken.x > x - 8.0 { taken.x - wide - 8.0 } else { x })
        };
        let own = Area::new(left.min(scale.area.right() - wide), top - 16.0, wide, 14.0);
        let own = if own.meets(taken) { Area { x: taken.x - wide - 8.0, ..own } } else { own };
        if own.x >= scale.area.x - 4.0 {
            pen.text(own.x, top - 6.0, kind, &text);
            taken = own;
        }
    }
}

/// What each member has thought of the worker in question. Once all hold it dead, the axis stands still.
pub fn opinions(pen: &mut SvgBuilder, canvas: &Canvas, watch: &DetectorModel, area: Area) {
    let world = past::world(canvas.frame);
    let now = canvas.frame.view.now;
    let lane = |member: Option<&WorkerView>| {
        let opinion = world.opinion(member.map(|worker| worker.id), watch.focus.id).unwrap_or_default();
        let changes = opinion.changes().iter().map(|(at, status)| (*at, StateStyle::of(*status, watch.method)));
        let name = member.map_or(canvas.translate(Text::DetectorMonitor), |worker| &worker.name).to_owned();
        Lane { name, changes: [(Time::ZERO, ALIVE)].into_iter().chain(changes).collect() }
    };
    let others = watch.drawn_workers.iter().filter(|worker| worker.id != watch.focus.id).map(|worker| Some(*worker));
    let lanes: Vec<_> = [None].into_iter().chain(others).map(lane).collect();
    let last = lanes.iter().filter_map(|lane| lane.changes.last()).map(|it| if it.1 == DEAD { it.0 } else { now });
    let end = (last.max().unwrap_or(now) + watch.periods(3)).min(now) + watch.period;
    let fault = watch.fault().filter(|fault| fault.to.is_none_or(|to| to >= watch.periods_before(now, 20)));
    let from = fault.map_or(watch.periods_before(end, 14), |fault| watch.periods_before(fault.from, 4));
    let name = Font::bold(13.0).cut(&watch.focus.name, 80.0);
    let room = draw_title(pen, area, &canvas.fill(Text::DetectorOpinions, &[&name]));
    let span = (from, end.max(from + watch.periods(14)));
    let scale = draw(pen, canvas, ("opinions", &lanes), span, room.split_top(16.0, 0.0).1);
    scale.draw_round_axis(pen);
    marks(pen, canvas, watch, scale);
}

/// The verdicts of the whole run, held against the truth.
pub fn verdicts(pen: &mut SvgBuilder, canvas: &Canvas, watch: &DetectorModel, area: Area) {
    let frame = canvas.frame;
    let start = past::window_start(canvas.frame, &canvas.frame.trace());
    let lane = |worker: &&WorkerView| {
        let faults = watch.faults.iter().filter(|it| it.node == Some(worker.id)).map(|it| (0, it.from, it.to));
        let verdicts = watch.verdicts.iter().filter(|it| it.node == worker.id).map(|it| (1, it.from, it.to));
        let ends =
            |(kind, from, to): (usize, Time, Option<Time>)| [Some((from, kind, true)), to.map(|to| (to, kind, false))];
        let mut turns: Vec<_> = faults.chain(verdicts).flat_map(ends).flatten().collect();
        // A verdict from before the reach of the trace still stands.
        let mut state = [false, worker.suspected && !turns.iter().any(|turn| turn.1 == 1)];
        switchyard::order::sort_by_key(&mut turns, |turn| (turn.0.0, 0));
        let mut changes = vec![(Time::ZERO, StateStyle::of_verdict(false, state[1]))];
        for (at, kind, holds) in turns {
            // A worker that comes back is held dead a little longer, which is no false alarm.
            let is_back = kind == 0 && !holds && state[1];
            state[kind] = holds;
            changes.extend((!is_back).then(|| (at, StateStyle::of_verdict(state[0], state[1]))));
        }
        Lane { name: worker.name.clone(), changes }
    };
    let lanes: Vec<_> = watch.drawn_workers.iter().map(lane).collect();
    let room =
        draw_legend(pen, canvas, canvas.translate(Text::DetectorVerdicts), &[UNDETECTED, DEAD, FALSE_ALARM], area);
    let span =
        (start, if start > Time::ZERO || frame.view.until == Time::NEVER { frame.view.now } else { frame.view.until });
    draw(pen, canvas, ("verdicts", &lanes), span, room).draw_round_axis(pen);
}
