//! The messages in flight. A labelled message is an arrow that grows along its wire. The others are
//! dots: solid for a request, hollow for a reply, small for a heartbeat, and a cross if lost.

use super::clients;
use super::geometry::{Obstacles, Track, distance};
use super::naming::{Ends, Naming, Priority, is_reply};
use super::nodes::term_colour;
use super::partition::Partition;
use super::routes::Routes;
use super::slots::{Form, covered_length};
use super::wires::draw_arrow;
use crate::drawing::{
    FOLLOWED, Point, TASK_FLOW, draw_cross, draw_with_emphasis, fit_label, small_style, text_width,
};
use crate::frame::Frame;
use crate::pictures::canvas::{Canvas, ClickAction, clickable};
use crate::quorum::is_cut;
use crate::wording::message::{describe_message, message_label};
use crate::wording::{message_name, site_name};
use switchyard_api::clock::Time;
use switchyard_api::consensus::Datum;
use switchyard_api::trace::Site;
use switchyard_api::view::MessageView;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle};

/// The maximum number of messages drawn between control nodes, and again on the other wires. The
/// oldest are drawn.
const DRAWN_MAX: usize = 40;
/// The width of the tick or cross on a reply, with its margin.
const VERDICT_WIDTH: f64 = 16.0;

/// Draws the messages, with labels that stay clear of `obstacles`.
pub fn draw(
    svg: &mut SvgBuilder,
    canvas: &Canvas,
    routes: &Routes,
    partition: &Partition,
    obstacles: &Obstacles,
) {
    let mut flights = Vec::new();
    let mut counts = [0; 2];
    for message in &canvas.frame.view.messages {
        let count = &mut counts[usize::from(message.what.purpose().is_some())];
        if *count < DRAWN_MAX
            && let Some(flight) = Flight::new(canvas, routes, message)
        {
            *count += 1;
            flights.push(flight);
        }
    }

    let mut naming = Naming::new(canvas.frame, routes, obstacles);
    for priority in Priority::LABELLED {
        for flight in flights.iter_mut().filter(|flight| flight.priority == priority) {
            let slot = naming.request(flight.message, flight.ends);
            flight.label = slot.and_then(|(form, offsets)| flight.fit_into_slot(form, offsets));
        }
    }

    draw_missing_wires(svg, canvas.frame, routes, &flights);
    let labelled = || flights.iter().filter_map(|flight| Some((flight, flight.label.as_ref()?)));
    svg.with_parent(Element::new("g").with("pointer-events", "none"), |svg| {
        for (flight, label) in labelled() {
            draw_arrow(svg, &flight.track, label.arrow_length, flight.colour);
        }
    });
    for flight in flights.iter().filter(|flight| flight.label.is_none()) {
        svg.with_parent(flight.group(), |svg| flight.draw_dot(svg, partition, obstacles));
    }
    for (flight, label) in labelled() {
        svg.with_parent(flight.group(), |svg| flight.draw_label(svg, label));
    }
}

/// Draws a faint wire under each message to or from the gateway or a worker that has no task wire,
/// such as a request that goes to a follower.
fn draw_missing_wires(svg: &mut SvgBuilder, frame: &Frame, routes: &Routes, flights: &[Flight]) {
    let leader = frame.leader().map(|leader| leader.id);
    let lacks_wire = |flight: &&Flight| match flight.ends.far_end {
        Site::Control(_) | Site::Client(_) => false,
        Site::Gateway if routes.layout.gateway.is_none() => true,
        Site::Worker(_) if flight.ends.hub.is_none() => true,
        _ => !frame.view.control.is_empty() && flight.ends.hub != leader,
    };
    // The group has the opacity, so that wires do not darken where they coincide.
    let group = Element::new("g").with("opacity", "0.2").with("pointer-events", "none");
    svg.with_parent(group, |svg| {
        for flight in flights.iter().filter(lacks_wire) {
            svg.polyline(&flight.track.0, Style::line(TASK_FLOW, 1.2));
        }
    });
}

/// A message on its track.
struct Flight<'a> {
    canvas: &'a Canvas<'a>,
    message: &'a MessageView,
    ends: Ends,
    /// The track from the sender to the receiver.
    track: Track,
    /// The fraction of the flight that is over.
    progress: f64,
    colour: Colour,
    priority: Priority,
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
    fn new(canvas: &'a Canvas<'a>, routes: &Routes, message: &'a MessageView) -> Option<Self> {
        let frame = canvas.frame;
        let ends = Ends::of(message)?;
        let priority = Priority::of(frame, message);
        // A picture without the gateway shows its reads and writes, but not its stream of tasks.
        let is_stream = message.task.is_some() || priority == Priority::Background;
        if ends.far_end == Site::Gateway && routes.layout.gateway.is_none() && is_stream {
            return None;
        }

        let track = match ends.far_end {
            Site::Client(class) => clients::track(&frame.view, routes.layout.clients?, class),
            Site::Worker(to) if let (None, Site::Worker(from)) = (ends.hub, message.from) => {
                routes.between_workers(from, to)?
            }
            site => routes.track(ends.hub?, site)?,
        };
        let track = if message.from == ends.far_end { track.reversed() } else { track };

        let stands_still = canvas.interaction.reduced_motion || message.due == Time::NEVER;
        // Messages that stand still in opposite directions must not hide each other.
        let progress = if stands_still {
            0.4
        } else {
            super::progress(message.sent, message.due, frame.view.now)
        };

        let colour = match (message.from, message.to) {
            (Site::Control(sender), Site::Control(_)) => {
                // The sender may have moved on to a later term since.
                let current = term_colour(&frame.view, frame.replica(sender)?);
                carried_term(frame, message).map_or(current, Colour::for_term)
            }
            _ if priority == Priority::FollowedTask => FOLLOWED,
            _ => TASK_FLOW,
        };
        Some(Self { canvas, message, ends, track, progress, colour, priority, label: None })
    }

    /// Returns the label for a slot, or `None` if nothing that the message has to say fits.
    fn fit_into_slot(&self, form: Form, [near, far]: [f64; 2]) -> Option<Label> {
        let words = message_label(self.canvas.frame, self.canvas.lang, self.message);
        let [max_width, max_height] = form.size();
        let verdict_width = self.verdict_width();
        let (title, size) = match form {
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
        let style = if is_reply(self.message.what) {
            small_style()
        } else {
            TextStyle::new(12.0, Colour::Text)
        };
        let content = FittedText::new(&words.content, style, max_width - 12.0)
            .filter(|content| form == Form::Full && !content.text.is_empty());
        let inner_width = (title.width + verdict_width)
            .max(content.as_ref().map_or(0.0, |content| content.width));
        let width = (inner_width + if form == Form::Brief { 14.0 } else { 22.0 }).min(max_width);
        let height = if content.is_some() { max_height } else { max_height.min(26.0) };

        let length = self.track.length();
        let is_inbound = self.message.from == self.ends.far_end;
        let (first, last) = if is_inbound { (length - far, length - near) } else { (near, far) };
        let advance = |from: f64, to: f64| from + (to - from) * self.progress;
        // The arrow starts out just ahead of the label, so that the direction is always visible.
        let arrow_start = first + covered_length(&self.track, first, [width, height]) + 11.0;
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
        let (Canvas { frame, lang, .. }, message) = (self.canvas, self.message);
        let group =
            clickable(ClickAction::Message(message.id), &describe_message(frame, *lang, message))
                .with("data-testid", "message")
                .with("data-name", message_name(*lang, message.what))
                .with("data-from", site_name(frame, *lang, message.from))
                .with("data-to", site_name(frame, *lang, message.to));
        match self.label.as_ref().map(|label| label.form) {
            Some(Form::Full | Form::Name) => group.with("data-named", ""),
            _ if message.lost => group.with("data-lost", ""),
            _ => group,
        }
    }

    fn draw_dot(&self, svg: &mut SvgBuilder, partition: &Partition, obstacles: &Obstacles) {
        let Self { canvas, message, colour, ref track, .. } = *self;
        // The margins keep the hit area off the discs.
        let mut offset = 7.0 + self.progress * (track.length() - 14.0);
        if matches!(self.ends.far_end, Site::Control(_))
            && is_cut(&canvas.frame.view, message.from, message.to)
        {
            // The message stops short of the mark on the cut.
            offset = offset.min((distance(track.0[0], partition.cut_point(track)) - 17.0).max(7.0));
        }
        let (x, y) = track.point_at(offset);

        if self.is_selected() {
            svg.circle(x, y, 11.0, super::selection_style());
        } else if canvas.interaction.is_live {
            svg.circle(x, y, 11.0, super::hit_area_style());
        }

        let radius = if self.priority == Priority::Background { 2.8 } else { 5.0 };
        // Labels do not avoid the followers' task wires, so a message may pass behind one.
        if !matches!(self.ends.far_end, Site::Control(_)) && obstacles.covers((x, y)) {
            return;
        }
        if message.lost {
            return draw_cross(svg, (x, y), radius, 1.8);
        }

        let is_hollow = is_reply(message.what) || message.granted.is_some();
        let fill = if is_hollow { Colour::Panel } else { colour };
        let verdict = if self.priority == Priority::Background { None } else { message.granted };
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
        let is_box = label.form != Form::Brief && matches!(self.ends.far_end, Site::Control(_));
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
            if !is_reply(self.message.what) {
                svg.rect(strip, 3.0, Style::fill(self.colour).opacity(0.13));
            }
            self.draw_text(svg, strip.middle(), content);
        }
    }

    /// Draws a line that is centred on a point, with the name of the followed task in its colour.
    fn draw_text(&self, svg: &mut SvgBuilder, (x, y): Point, line: &FittedText) {
        let frame = self.canvas.frame;
        let name = match frame.followed_task {
            Some(task) if self.priority == Priority::FollowedTask => frame.task_name(task),
            _ => String::new(),
        };
        let emphasis = TextStyle { colour: FOLLOWED, ..line.style }.bold();
        draw_with_emphasis(
            svg,
            (x, y + 0.36 * line.style.size),
            line.style,
            &line.text,
            &name,
            emphasis,
        );
    }
}

/// Returns the Raft term that `message` carries.
fn carried_term(frame: &Frame, message: &MessageView) -> Option<u64> {
    frame.world().message_fields(message.id).iter().find_map(|field| match field {
        ("term", Datum::Text(term)) => term.parse().ok(),
        _ => None,
    })
}

/// Draws a tick for a reply that grants its request, and a cross for one that refuses.
fn draw_verdict(svg: &mut SvgBuilder, (x, y): Point, arm: f64, granted: bool) {
    if granted {
        let tick = [(x - 1.3 * arm, y), (x - 0.4 * arm, y + arm), (x + 1.3 * arm, y - arm)];
        svg.polyline(&tick, Style::line(Colour::Good, 0.55 * arm));
    } else {
        draw_cross(svg, (x, y), arm, 0.55 * arm);
    }
}
