//! The arrow, label and description of a message in a space-time diagram, in which each process has
//! a vertical timeline.

use super::layout::{Event, Layout, STUB_HEIGHT};
use super::scene::{Columns, Scene};
use crate::Message;
use crate::canvas::Canvas;
use crate::svg::{Area, Colour, Font, Style};
use crate::time_format::TimeFormat;
use switchyard_text::{translate, truncate_with_ellipsis};

const FONT: Font = Font::plain(11.0);

#[derive(Clone, Copy)]
pub(super) struct Arrow {
    from: (f64, f64),
    to: (f64, f64),
    colour: Colour,
    delivery: Delivery,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Delivery {
    Arrives,
    /// The message arrives at the participant that sent it.
    ToSelf,
    /// The message arrives after the visible time range.
    AfterWindow,
    Never,
}

/// Returns an arrow for each message of `scene`, the visible part of a recorded run. Messages whose
/// labels begin with the same word share a colour.
pub(super) fn arrows(scene: &Scene, layout: &Layout, columns: Columns) -> Vec<Arrow> {
    let mut kinds: Vec<&str> = Vec::new();
    let mut arrows = Vec::new();
    for (index, message) in scene.messages.iter().enumerate() {
        let kind = message.label.split([' ', '(']).next().unwrap_or_default();
        let kind_index = kinds.iter().position(|existing| *existing == kind);
        let colour = if kind.is_empty() {
            Colour::MutedText
        } else {
            Colour::categorical(kind_index.unwrap_or(kinds.len()))
        };
        if kind_index.is_none() && !kind.is_empty() {
            kinds.push(kind);
        }

        let start = columns.x(scene.column(message.from));
        let target = columns.x(scene.column(message.to));
        // An arrow with only one visible end is drawn as a short stub. The stubs of a broadcast
        // coincide, one to each side.
        let stub_dx = (target - start).signum() * (columns.width * 0.3).min(30.0);
        let y_of = |event| layout.event_y.get(&event).copied();
        let (from, to, delivery) = match (y_of(Event::Send(index)), y_of(Event::Arrive(index))) {
            (Some(sent), Some(arrived)) if message.from == message.to => {
                ((start, sent), (target, arrived), Delivery::ToSelf)
            }
            (Some(sent), Some(arrived)) => ((start, sent), (target, arrived), Delivery::Arrives),
            (None, arrived) => {
                let y = arrived.unwrap_or_default();
                ((target - stub_dx, y - 8.0), (target, y), Delivery::Arrives)
            }
            (Some(sent), None) => {
                let delivery =
                    if message.arrived.is_some() { Delivery::AfterWindow } else { Delivery::Never };
                ((start, sent), (start + stub_dx, sent + STUB_HEIGHT), delivery)
            }
        };
        arrows.push(Arrow { from, to, colour, delivery });
    }
    arrows
}

impl Arrow {
    pub fn draw(&self, canvas: &mut Canvas) {
        let Self { from, to, colour, .. } = *self;
        let style = Style::line(self.colour, 1.3);
        match self.delivery {
            Delivery::Arrives => {
                canvas.polyline(&[from, to], style);
                canvas.arrowhead(from, to, colour);
            }
            Delivery::ToSelf => {
                canvas.curve([from, (from.0 + 22.0, from.1), (to.0 + 22.0, to.1), to], style);
                canvas.arrowhead((to.0 + 22.0, to.1), to, colour);
            }
            Delivery::AfterWindow => canvas.polyline(&[from, to], style),
            Delivery::Never => {
                canvas.polyline(&[from, to], style.dash("3 2").opacity(0.55));
                canvas.circle(
                    to,
                    2.2,
                    Style::fill(Colour::Panel).with_outline(colour, 1.0).opacity(0.7),
                );
            }
        }
        canvas.circle(from, 1.8, Style::fill(colour));
    }

    pub fn arrives(&self) -> bool {
        matches!(self.delivery, Delivery::Arrives | Delivery::ToSelf)
    }

    /// Returns the arrow's start point. The messages of a broadcast share it and need only one
    /// label.
    pub fn origin(&self) -> (f64, f64) {
        self.from
    }

    /// Draws `label` just above the arrow, as close to the sender as free space and the other
    /// `arrows` allow. Returns whether it was drawn.
    pub fn try_draw_label(
        &self,
        canvas: &mut Canvas,
        columns: Columns,
        label: &str,
        arrows: &[Self],
    ) -> bool {
        let label = FONT.truncate(
            &truncate_with_ellipsis(label, 60),
            (columns.width * 1.5).clamp(110.0, 220.0),
        );
        let dx = self.to.0 - self.from.0;
        let dy = self.to.1 - self.from.1;
        let half_width = FONT.width(&label) / 2.0 + 2.0;

        let clamp_x = |x: f64| x.max(columns.left + half_width);
        let next_to_sender =
            (clamp_x(self.from.0 + dx.signum() * (half_width + 3.0)), self.from.1 - 6.5);
        let mut candidates = vec![next_to_sender];
        if self.delivery == Delivery::Arrives {
            let lift = (dy * half_width / dx.abs().max(1.0)).min(8.0);
            for fraction in [0.35, 0.5, 0.65, 0.8] {
                let x = clamp_x(self.from.0 + dx * fraction);
                candidates.push((x, self.from.1 + dy * fraction - 6.5 - lift));
            }
        }

        let behind_sender = self.from.0 - dx.signum() * (half_width + 4.0);
        if (columns.left + half_width..=canvas.width - half_width).contains(&behind_sender) {
            candidates.push((behind_sender, self.from.1 - 3.0));
        }

        let mut uncrossed = candidates.clone();
        uncrossed.retain(|middle| {
            let area = Area::centred_at(*middle, 2.0 * half_width, FONT.size);
            !arrows.iter().any(|arrow| area.is_crossed_by(arrow.from, arrow.to))
        });
        // A halo keeps a label legible over a timeline, but an arrow has to pass behind a box.
        canvas.haloed_label(&uncrossed, FONT, self.colour, &label)
            || canvas.boxed_label(&candidates, FONT, self.colour, &label)
    }
}

pub(super) fn describe_message(
    message: &Message,
    [from, to]: [String; 2],
    time_format: TimeFormat,
) -> String {
    let language = time_format.language;
    let sent = time_format.timestamp(message.sent);
    let description = match truncate_with_ellipsis(&message.label, 200) {
        label if label.is_empty() => translate!(language, "a message", "一条消息"),
        label => translate!(language, "{label}", " {label}"),
    };
    let delivery = match message.arrived.map(|at| time_format.timestamp(at)) {
        Some(arrived) => translate!(language, "it arrives at {arrived}", "于 {arrived} 送达"),
        None => translate!(language, "it is not delivered", "未送达"),
    };
    translate!(
        language,
        "At {sent}, {from} sends {description} to {to}; {delivery}.",
        "{sent}：{from} 向 {to} 发送{description}，{delivery}。"
    )
}
