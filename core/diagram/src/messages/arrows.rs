//! A message as an arrow, with its label and its sentence.

use super::layout::{Event, Layout, STUB_DROP};
use super::scene::{Columns, Scene};
use crate::Message;
use crate::canvas::Canvas;
use crate::svg::{Colour, Font, Style};
use crate::time_format::TimeFormat;
use switchyard_text::{shortened, translate};

const FONT: Font = Font::plain(10.5);

#[derive(Clone, Copy)]
pub(super) struct Arrow {
    from: (f64, f64),
    to: (f64, f64),
    colour: Colour,
    end: End,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Arrives,
    /// It arrives on the lane that it left.
    Returns,
    /// It arrives after the window.
    Later,
    Never,
}

/// One for each message of the scene. Messages whose labels begin with the same word share a colour.
pub(super) fn arrows(scene: &Scene, layout: &Layout, columns: Columns) -> Vec<Arrow> {
    let mut kinds: Vec<&str> = Vec::new();
    let mut arrows = Vec::new();
    for (index, message) in scene.messages.iter().enumerate() {
        let kind = message.label.split([' ', '(']).next().unwrap_or_default();
        let known = kinds.iter().position(|known| *known == kind);
        let colour = if kind.is_empty() { Colour::Soft } else { Colour::value(known.unwrap_or(kinds.len())) };
        kinds.extend((known.is_none() && !kind.is_empty()).then_some(kind));
        let start = columns.x(scene.column(message.from));
        let goal = columns.x(scene.column(message.to));
        // The stubs of a broadcast coincide, one to each side.
        let stub = ((goal - start).signum() * (columns.width * 0.3).min(30.0), STUB_DROP);
        let height = |event| layout.heights.get(&event).copied();
        let (from, to, end) = match (height(Event::Send(index)), height(Event::Arrive(index))) {
            (Some(sent), Some(arrived)) if message.from == message.to => ((start, sent), (goal, arrived), End::Returns),
            (Some(sent), Some(arrived)) => ((start, sent), (goal, arrived), End::Arrives),
            (None, arrived) => {
                let y = arrived.unwrap_or_default();
                ((goal - stub.0, y - 8.0), (goal, y), End::Arrives)
            }
            (Some(sent), None) => {
                let end = if message.arrived.is_some() { End::Later } else { End::Never };
                ((start, sent), (start + stub.0, sent + stub.1), end)
            }
        };
        arrows.push(Arrow { from, to, colour, end });
    }
    arrows
}

impl Arrow {
    pub fn draw(&self, pen: &mut Canvas) {
        let Self { from, to, colour, .. } = *self;
        let look = Style::line(self.colour, 1.3);
        match self.end {
            End::Arrives => {
                pen.polyline(&[from, to], look);
                pen.head(from, to, colour);
            }
            End::Returns => {
                pen.curve([from, (from.0 + 22.0, from.1), (to.0 + 22.0, to.1), to], look);
                pen.head((to.0 + 22.0, to.1), to, colour);
            }
            End::Later => pen.polyline(&[from, to], look),
            End::Never => {
                pen.polyline(&[from, to], look.dash("3 2").opacity(0.55));
                pen.circle(to, 2.2, Style::fill(Colour::Panel).edge(colour, 1.0).opacity(0.7));
            }
        }
        pen.circle(from, 1.8, Style::fill(colour));
    }

    pub fn arrives(&self) -> bool {
        matches!(self.end, End::Arrives | End::Returns)
    }

    /// Where it leaves. The messages of a broadcast have the same, and need one label.
    pub fn origin(&self) -> (f64, f64) {
        self.from
    }

    /// Just above the line, as near to the sender as there is room.
    pub fn label(&self, pen: &mut Canvas, columns: Columns, label: &str) -> bool {
        let label = FONT.cut(&shortened(label, 60), (columns.width * 1.5).clamp(90.0, 220.0));
        let dx = self.to.0 - self.from.0;
        let dy = self.to.1 - self.from.1;
        let half = FONT.width(&label) / 2.0 + 2.0;
        let inside = |x: f64| x.max(columns.left + half);
        let beside = |side: f64| (inside(self.from.0 + side * (half + 3.0)), self.from.1 - 6.5);
        let over = |part: f64| {
            let lift = (dy * half / dx.abs().max(1.0)).min(8.0);
            (inside(self.from.0 + dx * part), self.from.1 + dy * part - 6.5 - lift)
        };
        let further = [0.35, 0.5, 0.65, 0.8].into_iter().filter(|_| self.end == End::Arrives).map(over);
        let places: Vec<_> = [beside(dx.signum())].into_iter().chain(further).collect();
        pen.haloed(&places, FONT, self.colour, &label)
    }
}

pub(super) fn sentence(message: &Message, [from, to]: [String; 2], clock: TimeFormat) -> String {
    let language = clock.language;
    let sent = clock.moment(message.sent);
    let what = match shortened(&message.label, 200) {
        label if label.is_empty() => translate!(language, "a message", "一条消息"),
        label => translate!(language, "{label}", " {label}"),
    };
    let fate = match message.arrived.map(|at| clock.moment(at)) {
        Some(arrived) => translate!(language, "it arrives at {arrived}", "于 {arrived} 送达"),
        None => translate!(language, "it is not delivered", "未送达"),
    };
    translate!(
        language,
        "At {sent}, {from} sends {what} to {to}; {fate}.",
        "{sent}：{from} 向 {to} 发送{what}，{fate}。"
    )
}
