//! The messages in flight. A labelled message is an arrow that grows along its wire. The others are
//! dots: solid for a request, hollow for a reply, small for a heartbeat, and a cross if lost. A
//! reply has a tick if it grants its request, and a bar if it refuses.

use super::geometry::{Obstacles, Track, distance};
use super::partition::Partition;
use super::slots::{Form, covered_length};
use super::state::{Message, Priority, StateCanvas};
use super::wires::draw_arrow;
use crate::drawing::{
    FOLLOWED, Point, TASK_FLOW, draw_cross, draw_with_emphasis, fit_label, small_style, text_width,
};
use crate::pictures::canvas::{ClickAction, clickable};
use switchyard_api::ids::ReplicaId;
use switchyard_api::trace::Site;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle};

/// The width of the tick or bar on a reply, with its margin.
const VERDICT_WIDTH: f64 = 16.0;

/// The position of a message in the picture.
pub struct Placement {
    /// The track from the sender to the receiver.
    pub track: Track,
    /// Whether the offsets of `slot` are measured from the receiver.
    pub is_inbound: bool,
    /// The form of the label and the range of its offsets, or `None` for a dot.
    pub slot: Option<(Form, [f64; 2])>,
}

/// Draws each message of the state at its placement.
pub fn draw(
    svg: &mut SvgBuilder,
    canvas: &StateCanvas,
    placements: &[Placement],
    partition: &Partition,
    obstacles: &Obstacles,
) {
    let mut flights = Vec::new();
    for (message, placement) in canvas.state.messages.iter().zip(placements) {
        flights.push(Flight::new(canvas, message, placement));
    }

    let labelled = || flights.iter().filter_map(|flight| Some((flight, flight.label.as_ref()?)));
    svg.with_parent(Element::new("g").with("pointer-events", "none"), |svg| {
        for (flight, label) in labelled() {
            draw_arrow(svg, flight.track, label.arrow_length, flight.colour);
        }
    });
    for flight in flights.iter().filter(|flight| flight.label.is_none()) {
        svg.with_parent(flight.group(), |svg| flight.draw_dot(svg, partition, obstacles));
    }
    for (flight, label) in labelled() {
        svg.with_parent(flight.group(), |svg| flight.draw_label(svg, label));
    }
}

/// A message on its track.
struct Flight<'a> {
    canvas: &'a StateCanvas<'a>,
    message: &'a Message,
    track: &'a Track,
    colour: Colour,
    label: Option<Label>,
}

/// A text in the style in which it fits.
struct FittedText {
    text: String,
    style: TextStyle,
    width: f64,
}

struct Label {
    form: Form,
    area: Area,
    title: FittedText,
    content: Option<FittedText>,
    arrow_length: f64,
}

impl FittedText {
    fn new(text: &str, style: TextStyle, max_width: f64) -> Option<Self> {
        let (text, size) = fit_label(style, max_width, text)?;
        let style = TextStyle { size, ..style }.centred();
        Some(Self { text: text.to_owned(), style, width: text_width(style, text) })
    }
}

impl<'a> Flight<'a> {
    fn new(canvas: &'a StateCanvas<'a>, message: &'a Message, placement: &'a Placement) -> Self {
        let state = canvas.state;
        let colour = match ring_ends(message) {
            Some((sender, _)) => {
                // The sender may have moved on to a later term since.
                let current = state.term_colour(state.nodes[sender.index()].replica.current_term);
                let carried = message.fields.iter().find(|(name, _)| *name == "term");
                carried.and_then(|(_, term)| term.parse().ok()).map_or(current, Colour::for_term)
            }
            None if message.priority == Priority::FollowedTask => FOLLOWED,
            None => TASK_FLOW,
        };

        let mut flight = Self { canvas, message, track: &placement.track, colour, label: None };
        if let Some((form, offsets)) = placement.slot {
            flight.label = flight.fit_into_slot(form, offsets, placement.is_inbound);
        }
        flight
    }

    /// Returns the label for a slot, or `None` if nothing that the message has to say fits.
    fn fit_into_slot(&self, form: Form, [near, far]: [f64; 2], is_inbound: bool) -> Option<Label> {
        let words = &self.message.label;
        let [max_width, max_height] = form.size();
        let verdict_width = self.verdict_width();
        let (title, size) = match form {
            _ if words.name.is_empty() => return None,
            Form::Full => (words.name.as_str(), 13.0),
            Form::Name => (words.name.as_str(), 12.0),
            Form::Brief if verdict_width > 0.0 => ("", 12.0),
            Form::Brief if words.brief.is_empty() => return None,
            Form::Brief => (words.brief.as_str(), 12.0),
        };
        let title = FittedText::new(
            title,
            TextStyle::new(size, Colour::Text).bold(),
            max_width - verdict_width - 6.0,
        )?;
        let style =
            if self.message.is_reply { small_style() } else { TextStyle::new(12.0, Colour::Text) };
        let content = FittedText::new(&words.content, style, max_width - 12.0)
            .filter(|content| form == Form::Full && !content.text.is_empty());
        let inner_width = (title.width + verdict_width)
            .max(content.as_ref().map_or(0.0, |content| content.width));
        let width = (inner_width + if form == Form::Brief { 14.0 } else { 22.0 }).min(max_width);
        let height = if content.is_some() { max_height } else { max_height.min(26.0) };

        let length = self.track.length();
        let (first, last) = if is_inbound { (length - far, length - near) } else { (near, far) };
        let advance = |from: f64, to: f64| from + (to - from) * self.message.progress;
        // The arrow starts out just ahead of the label, so that the direction is always visible.
        let arrow_start = first + covered_length(self.track, first, [width, height]) + 11.0;
        let area = Area::centred_at(self.track.point_at(advance(first, last)), width, height);
        Some(Label {
            form,
            area,
            title,
            content,
            arrow_length: advance(arrow_start.min(length), length),
        })
    }

    fn verdict_width(&self) -> f64 {
        if self.message.granted.is_some() { VERDICT_WIDTH } else { 0.0 }
    }

    fn is_selected(&self) -> bool {
        self.canvas.is_selected(ClickAction::Message(self.message.id))
    }

    fn group(&self) -> Element {
        let message = self.message;
        let [from, to] = message.end_names.clone();
        let group = clickable(ClickAction::Message(message.id), &message.description)
            .with("data-testid", "message")
            .with("data-name", message.kind)
            .with("data-from", from)
            .with("data-to", to);
        match self.label.as_ref().map(|label| label.form) {
            Some(Form::Full | Form::Name) => group.with("data-named", ""),
            _ if message.lost => group.with("data-lost", ""),
            _ => group,
        }
    }

    fn draw_dot(&self, svg: &mut SvgBuilder, partition: &Partition, obstacles: &Obstacles) {
        let Self { canvas, message, colour, track, .. } = *self;
        // The margins keep the hit area off the discs.
        let mut offset = 7.0 + self.message.progress * (track.length() - 14.0);
        if ring_ends(message).is_some_and(|(from, to)| canvas.state.is_cut(from, to)) {
            // The message stops short of the mark on the cut.
            offset = offset.min((distance(track.0[0], partition.cut_point(track)) - 17.0).max(7.0));
        }
        let (x, y) = track.point_at(offset);

        if self.is_selected() {
            svg.circle(x, y, 11.0, super::selection_style());
        } else if canvas.interaction.is_live {
            svg.circle(x, y, 11.0, super::hit_area_style());
        }

        let radius = if message.priority == Priority::Background { 2.8 } else { 5.0 };
        // Labels do not avoid the followers' task wires, so a message may pass behind one.
        if ring_ends(message).is_none() && obstacles.covers((x, y)) {
            return;
        }
        if message.lost {
            return draw_cross(svg, (x, y), radius, 1.8);
        }

        let is_hollow = message.is_reply || message.granted.is_some();
        let fill = if is_hollow { Colour::Panel } else { colour };
        let verdict = if message.priority == Priority::Background { None } else { message.granted };
        svg.circle(
            x,
            y,
            verdict.map_or(radius, |_| 7.0),
            Style::fill(fill).with_outline(colour, 1.5),
        );
        if let Some(granted) = verdict {
            draw_verdict(svg, (x, y), 2.6, granted);
        }
    }

    fn draw_label(&self, svg: &mut SvgBuilder, label: &Label) {
        let area = label.area;
        let is_box = label.form != Form::Brief && ring_ends(self.message).is_some();
        let radius = if is_box { 8.0 } else { area.height / 2.0 };
        let plain = Style::fill(Colour::Panel).with_outline(self.colour, 1.5);
        svg.rect(area, radius, if self.is_selected() { super::selection_style() } else { plain });
        let (x, y) = area.middle();
        let title_y = if label.content.is_some() { y - 10.0 } else { y };
        if let Some(granted) = self.message.granted {
            let shift = if label.form == Form::Brief { 0.0 } else { label.title.width / 2.0 + 2.0 };
            draw_verdict(svg, (x - shift, title_y), 3.8, granted);
        }
        self.draw_text(svg, (x + self.verdict_width() / 2.0, title_y), &label.title);
        if let Some(content) = &label.content {
            let strip = Area::centred_at((x, y + 8.0), area.width - 10.0, 17.0);
            if !self.message.is_reply {
                svg.rect(strip, 3.0, Style::fill(self.colour).opacity(0.13));
            }
            self.draw_text(svg, strip.middle(), content);
        }
    }

    /// Draws a line that is centred on a point, with the name of the followed task in its colour.
    fn draw_text(&self, svg: &mut SvgBuilder, (x, y): Point, line: &FittedText) {
        let is_followed = self.message.priority == Priority::FollowedTask;
        let name = if is_followed { self.canvas.state.followed_name.as_str() } else { "" };
        let emphasis = TextStyle { colour: FOLLOWED, ..line.style }.bold();
        draw_with_emphasis(
            svg,
            (x, y + 0.36 * line.style.size),
            line.style,
            &line.text,
            name,
            emphasis,
        );
    }
}

/// Returns the sender and the receiver of a message between two control nodes.
fn ring_ends(message: &Message) -> Option<(ReplicaId, ReplicaId)> {
    match (message.from, message.to) {
        (Site::Control(from), Site::Control(to)) => Some((from, to)),
        _ => None,
    }
}

/// Draws a tick for a reply that grants its request, and a bar for one that refuses.
fn draw_verdict(svg: &mut SvgBuilder, (x, y): Point, arm: f64, granted: bool) {
    if granted {
        let tick = [(x - 1.3 * arm, y), (x - 0.4 * arm, y + arm), (x + 1.3 * arm, y - arm)];
        svg.polyline(&tick, Style::line(Colour::Good, 0.55 * arm));
    } else {
        draw_refusal(svg, (x, y), arm);
    }
}

/// Draws the sign of a refusal, a bar on a dark disc. It is not red, because a refusal is no fault.
pub fn draw_refusal(svg: &mut SvgBuilder, (x, y): Point, arm: f64) {
    let radius = arm + 1.8;
    svg.circle(x, y, radius, Style::fill(Colour::Text));
    svg.line([x - 0.6 * radius, y, x + 0.6 * radius, y], Style::line(Colour::Panel, 1.8));
}
