//! How far down everything stands.
//!
//! Height keeps the order of time and not its scale: each moment begins below all of the one before, and takes the room
//! that its words need. Within a moment, what arrives comes before what it causes.

use super::scene::Scene;
use crate::pen::Area;
use crate::text::shortened;
use crate::typeset::Font;
use crate::{Language, Text, Tone};
use std::collections::BTreeMap;

pub(super) const NOTE_LINE: f64 = 13.5;
/// The least that an arrow falls, and the room for its label.
const FALL: f64 = 12.0;
const LABEL: f64 = 14.0;

/// The numbers are places in the scene's lists.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Event {
    Send(usize),
    Arrive(usize),
    Begin(usize),
    End(usize),
    Mark(usize),
    Broken,
}

/// The places of the lanes.
#[derive(Clone, Copy)]
pub(super) struct Columns {
    pub left: f64,
    pub width: f64,
    pub count: usize,
}

impl Columns {
    pub fn x(self, column: usize) -> f64 {
        self.left + self.width * (column as f64 + 0.5)
    }

    pub fn right(self) -> f64 {
        self.left + self.width * self.count as f64
    }
}

/// The words of a mark or of a span.
pub(super) struct Note {
    pub area: Area,
    pub font: Font,
    pub lines: Vec<String>,
}

#[derive(Default)]
pub(super) struct Layout {
    /// In the order of the story, with their times.
    pub events: Vec<(i64, Event)>,
    pub heights: BTreeMap<Event, f64>,
    pub notes: BTreeMap<Event, Note>,
    /// Each time, and the height at which it begins.
    pub moments: Vec<(i64, f64)>,
    pub bottom: f64,
}

pub(super) fn lay_out(scene: &Scene, columns: Columns, top: f64, language: Language) -> Layout {
    let mut layout = Layout { events: events(scene), ..Layout::default() };
    // By column, the height from which it is free, and the last message that it sent.
    let mut free = vec![top; columns.count];
    let mut last_sent: Vec<Option<usize>> = vec![None; columns.count];
    let mut reached = top;
    for &(time, event) in &layout.events {
        if layout.moments.last().is_none_or(|(last, _)| *last != time) {
            reached += 5.0;
            layout.moments.push((time, reached));
            free.iter_mut().for_each(|free| *free = free.max(reached + 5.0));
        }
        let (y, end) = match event {
            Event::Send(index) => {
                let (message, column) = (scene.messages[index], scene.column(scene.messages[index].from));
                let is_same = |&last: &usize| {
                    let last = scene.messages[last];
                    (last.sent, &last.label) == (message.sent, &message.label) && last.to != message.to
                };
                let shared = last_sent[column].filter(is_same).and_then(|last| layout.heights.get(&Event::Send(last)));
                let y =
                    shared.copied().unwrap_or(free[column] + if message.label.is_empty() { 0.0 } else { LABEL / 2.0 });
                last_sent[column] = Some(index);
                free[column] = free[column].max(y + LABEL / 2.0);
                (y, y)
            }
            Event::Arrive(index) => {
                let column = scene.column(scene.messages[index].to);
                let y = free[column].max(layout.heights.get(&Event::Send(index)).unwrap_or(&top) + FALL);
                (free[column], last_sent[column]) = (y + 7.0, None);
                (y, y)
            }
            Event::End(index) => {
                let y = free[scene.column(scene.spans[index].lane)];
                (y, y)
            }
            Event::Begin(_) | Event::Mark(_) => {
                let (lane, text, tone) = words(scene, event);
                let note = note(columns, scene.column(lane), (text.of(language), tone), &mut free);
                let span = (note.area.y, note.area.bottom());
                layout.notes.insert(event, note);
                span
            }
            Event::Broken => {
                free.fill(reached + 40.0);
                (reached + 14.0, reached + 34.0)
            }
        };
        layout.heights.insert(event, y);
        reached = reached.max(end);
    }
    layout.bottom = reached + 18.0;
    layout
}

/// The lane, text and tone of a mark or of a span's beginning.
fn words<'r>(scene: &Scene<'r>, event: Event) -> (usize, &'r Text, Tone) {
    match event {
        Event::Mark(index) => (scene.marks[index].lane, &scene.marks[index].text, scene.marks[index].tone),
        Event::Begin(index) => (scene.spans[index].lane, &scene.spans[index].text, scene.spans[index].tone),
        _ => unreachable!("only marks and beginnings have words"),
    }
}

/// A note takes its height from every column that it reaches into.
fn note(columns: Columns, column: usize, (text, tone): (&str, Tone), free: &mut [f64]) -> Note {
    let font = Font { size: 11.0, bold: tone != Tone::Plain };
    let lines = font.wrap(&shortened(text, 200), (columns.width - 14.0).clamp(88.0, 260.0), 3);
    let width = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max) + 10.0;
    let x = (columns.x(column) - width / 2.0).min(columns.right() - width - 1.5).max(columns.left + 1.5);
    let place = |x: f64| (((x - columns.left) / columns.width) as usize).min(columns.count - 1);
    let covered = &mut free[place(x).min(column)..=place(x + width).max(column)];
    let area =
        Area::new(x, covered.iter().copied().fold(0.0, f64::max), width, lines.len().max(1) as f64 * NOTE_LINE + 5.0);
    covered.fill(area.bottom() + 5.0);
    Note { area, font, lines }
}

fn events(scene: &Scene) -> Vec<(i64, Event)> {
    let (from, to) = scene.window;
    // Messages that arrive in the moment of their sending form a chain, in the order of their list.
    let instant = scene.messages.iter().enumerate().filter(|(_, it)| scene.arrival(it) == Some(it.sent));
    let chain_ends: BTreeMap<_, _> = instant.map(|(index, it)| (it.sent, index)).collect();
    let mut events = Vec::new();
    for (index, message) in scene.messages.iter().enumerate() {
        let is_in_chain = chain_ends.get(&message.sent).is_some_and(|end| index <= *end);
        if message.sent >= from {
            events.push((message.sent, if is_in_chain { 1 } else { 6 }, index, Event::Send(index)));
        }
        events.extend(scene.arrival(message).map(|at| (at, u8::from(at == message.sent), index, Event::Arrive(index))));
    }
    for (index, span) in scene.spans.iter().enumerate() {
        let (begins, ends) = (span.from.max(from), span.to.max(span.from));
        events.push((begins, 3, index, Event::Begin(index)));
        events.extend((ends <= to).then_some((ends, if ends > begins { 2 } else { 5 }, index, Event::End(index))));
    }
    events.extend(scene.marks.iter().enumerate().map(|(index, mark)| (mark.at, 4, index, Event::Mark(index))));
    events.extend(scene.broken.map(|at| (at, 7, 0, Event::Broken)));
    events.sort_unstable();
    events.into_iter().map(|(time, _, _, event)| (time, event)).collect()
}
