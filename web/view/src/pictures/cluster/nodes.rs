//! The discs of the control nodes.
//!
//! A disc has the colour of its term. A leader is solid and wears a crown, which is hollow if the
//! leader is stale. A candidate is tinted, and a node without a vote has a dashed rim. The arc on
//! the rim is the time left on the node's lease or election timer. A badge shows poor health.

use super::geometry::Obstacles;
use super::ring::Ring;
use super::state::{Node, StateCanvas};
use super::{TOUCH_TARGET, hit_area_style, selection_style};
use crate::drawing::{
    Point, draw_crown, draw_difference_mark, draw_label, fit_label, small_style, text_width,
};
use crate::layout::card::health_names;
use crate::pictures::Parts;
use crate::pictures::canvas::{Canvas, ClickAction, clickable, test_group};
use crate::text::Text;
use crate::wording::vocabulary::Vocabulary;
use std::f64::consts::TAU;
use switchyard_api::consensus::Role;
use switchyard_api::ids::ReplicaId;
use switchyard_api::view::Health;
use switchyard_diagram::svg::{Area, Colour, Element, Style, SvgBuilder, TextStyle, svg_number};

/// The distance from a disc's centre to the baseline of a term that needs the disc's full width.
const RAISED_BASELINE: f64 = 9.0;
/// The radius of the smallest target that a finger hits reliably.
const TOUCH_RADIUS: f64 = TOUCH_TARGET / 2.0;

/// Draws all control nodes.
pub fn draw(svg: &mut SvgBuilder, canvas: &StateCanvas, ring: &Ring) {
    let state = canvas.state;
    for node in &state.nodes {
        let colour = state.term_colour(node.replica.current_term);
        let disc = Disc { canvas, ring, node, vocabulary: state.vocabulary, colour };
        svg.with_parent(Element::new("g"), |svg| disc.draw_surroundings(svg));
        svg.with_parent(disc.group(), |svg| {
            disc.draw_body(svg);
            if canvas.interaction.is_live && ring.radius < TOUCH_RADIUS {
                let (x, y) = ring.centre(node.id);
                svg.circle(x, y, TOUCH_RADIUS, hit_area_style());
            }
            disc.draw_texts(svg);
            disc.draw_badge(svg);
        });
    }
}

/// Draws an unreplicated control plane as one disc, with its count of tasks or containers.
pub fn draw_ledger(svg: &mut SvgBuilder, canvas: &Canvas, ring: &Ring, obstacles: &mut Obstacles) {
    let (x, y) = ring.centre(ReplicaId(0));
    let view = &canvas.frame.view;
    let (count, unit) = if view.classes.is_empty() && !view.services.is_empty() {
        let counts = &view.container_tally;
        (format!("{}/{}", counts.ready + counts.completed, counts.desired), Text::ContainersReady)
    } else {
        ((view.tally.arrived - view.tally.submitting).to_string(), Text::RecordedShort)
    };

    if canvas.is_selected(ClickAction::Ledger) {
        svg.circle(x, y, ring.radius + 7.0, selection_style());
    }
    let (name, unit) = (canvas.translate(Text::Ledger), canvas.translate(unit));
    let group = clickable(ClickAction::Ledger, &format!("{name}, {unit}:"));
    svg.with_parent(group.with("data-testid", "control"), |svg| {
        svg.circle(x, y, ring.radius, Style::fill(Colour::Panel).with_outline(Colour::Blue, 2.5));
        let size = (2.6 * ring.radius / count.len() as f64).clamp(11.0, 20.0);
        svg.text(x, y + 0.36 * size, TextStyle::new(size, Colour::Text).bold().centred(), &count);
    });

    // The name goes below the disc, unless a wire is there.
    let width = text_width(small_style(), unit);
    let middles = [(x, y + ring.radius + 24.0), (x + ring.radius + 10.0 + width / 2.0, y)];
    if let Some(index) =
        obstacles.claim(&middles.map(|middle| Area::centred_at(middle, width, 32.0)))
    {
        let (x, y) = middles[index];
        svg.text(x, y - 4.0, TextStyle::new(13.0, Colour::Text).bold().centred(), name);
        svg.text(x, y + 12.0, small_style().centred(), unit);
    }
}

/// Returns the term of `node` in its protocol's words if its disc has space only for the number.
pub fn term_outside_disc(ring: &Ring, vocabulary: Vocabulary, node: &Node) -> Option<String> {
    let term = named_term(vocabulary, node);
    let fits = fit_term(ring, &term).or_else(|| fit_raised_term(ring, &term)).is_some();
    (!fits).then_some(term)
}

/// Returns the term of `node` in its protocol's words, such as "ballot 2.1".
fn named_term(vocabulary: Vocabulary, node: &Node) -> String {
    vocabulary.fill(Text::RingTerm, &[&vocabulary.term_label(node.replica.current_term)])
}

/// Returns `term` with the font size in which it fits into a disc, if it fits.
fn fit_term<'a>(ring: &Ring, term: &'a str) -> Option<(&'a str, f64)> {
    let size = if ring.radius < 27.0 { 11.0 } else { 12.0 };
    fit_label(TextStyle::new(size, Colour::Text), 1.46 * ring.radius, term)
}

/// Returns `term` with its font size if it fits across the middle of a disc, where that is widest.
fn fit_raised_term<'a>(ring: &Ring, term: &'a str) -> Option<(&'a str, f64)> {
    let inner_radius = 0.89 * ring.radius;
    let half_chord = (inner_radius * inner_radius - RAISED_BASELINE * RAISED_BASELINE).sqrt();
    fit_label(TextStyle::new(11.0, Colour::Text), 2.0 * half_chord, term)
}

struct Disc<'a> {
    canvas: &'a StateCanvas<'a>,
    ring: &'a Ring,
    node: &'a Node,
    vocabulary: Vocabulary,
    colour: Colour,
}

impl Disc<'_> {
    fn is_solid(&self) -> bool {
        self.node.wears_crown() && !self.node.stale
    }

    fn is_voter(&self) -> bool {
        self.node.replica.membership.is_voter(self.node.id)
    }

    fn group(&self) -> Element {
        let Self { canvas, node, vocabulary, .. } = *self;
        let role = match node.replica.role {
            _ if node.health == Health::Crashed => "follower",
            Role::Leader if node.stale => "leader stale",
            Role::Leader => "leader",
            Role::Candidate => "candidate",
            Role::PreCandidate => "candidate asking",
            Role::Follower if self.is_voter() => "follower",
            Role::Follower => "learner",
        };
        let (health, health_text) = health_names(node.health);
        // The page appends the visible name and term to the label.
        let mut label = format!("{}, {},", node.role_label, canvas.translate(health_text));
        if node.differs {
            label += &format!(" {},", canvas.translate(Text::Differs));
        }
        let group = clickable(ClickAction::Replica(node.id), &label)
            .with("data-testid", format!("control-{}", node.name))
            .with("data-role", role)
            .with("data-health", health)
            .with("data-term", vocabulary.term_label(node.replica.current_term));
        if node.differs { group.with("data-differs", "") } else { group }
    }

    /// Draws the halo, the crown and the mark of a difference. They stay out of the clickable
    /// group, from whose bounding box the page reads the node's position.
    fn draw_surroundings(&self, svg: &mut SvgBuilder) {
        let Self { canvas, ring, node, colour, .. } = *self;
        let (x, y) = ring.centre(node.id);
        let is_marked = canvas.interaction.marked.contains(node.id);
        if is_marked || canvas.is_selected(ClickAction::Replica(node.id)) {
            svg.circle(
                x,
                y,
                ring.radius + 7.0,
                selection_style().dash(if is_marked { "5 4" } else { "" }),
            );
        }
        if node.is_culprit {
            let style = Style::fill(Colour::BadTint).with_outline(Colour::Bad, 2.0);
            svg.with_parent(test_group("culprit"), |svg| {
                svg.circle(x, y, ring.radius + 5.5, style)
            });
        }
        if node.differs {
            draw_difference_mark(svg, ring.disc(node.id), ring.radius);
        }
        if node.wears_crown() && canvas.interaction.shows(Parts::ROLES) {
            let crown = ring.crown(node.id);
            let fill = if node.stale { Colour::Panel } else { colour };
            draw_crown(
                svg,
                crown.middle(),
                crown.width - 1.0,
                Style::fill(fill).with_outline(colour, 1.2),
            );
        }
    }

    fn draw_body(&self, svg: &mut SvgBuilder) {
        let Self { ring, node, colour, .. } = *self;
        let (x, y) = ring.centre(node.id);
        let rim_width = (0.11 * ring.radius).max(2.0);
        let rim_radius = ring.radius - rim_width / 2.0;
        if node.is_down() {
            let (fill, line) = match node.health {
                Health::Crashed => (Colour::BadTint, Colour::Bad),
                _ => (Colour::StageBackground, Colour::StrongLine),
            };
            return svg.circle(
                x,
                y,
                ring.radius,
                Style::fill(fill).with_outline(line, 1.5).dash("4 3"),
            );
        }

        svg.circle(x, y, ring.radius, Style::fill(Colour::Panel));
        let timer = node.timer;
        if node.replica.role != Role::Follower {
            let opacity = match node.replica.role {
                _ if self.is_solid() => 1.0,
                Role::PreCandidate => 0.1,
                _ => 0.2,
            };
            let inset = if timer.is_some() { rim_width + 1.5 } else { 0.5 };
            svg.circle(x, y, ring.radius - inset, Style::fill(colour).opacity(opacity));
        }

        let dash = if self.is_voter() { "" } else { "4 3" };
        let Some(timer) = timer else {
            return svg.circle(x, y, ring.radius - 1.0, Style::line(colour, 2.0).dash(dash));
        };
        let rim = Style::line(colour, rim_width).dash(dash);
        svg.circle(x, y, rim_radius, rim.opacity(0.2));
        let left = (timer.left.0 as f64 / timer.total.0.max(1) as f64).min(1.0);
        svg.with_parent(Element::new("g").with("data-timer", svg_number(left)), |svg| {
            svg.path(&arc_path((x, y), rim_radius, left), rim);
        });
    }

    /// Draws the node's name and, if the disc is large enough, its term.
    fn draw_texts(&self, svg: &mut SvgBuilder) {
        let Self { ring, node, vocabulary, .. } = *self;
        let ((x, y), radius) = (ring.centre(node.id), ring.radius);
        let [name_colour, detail_colour] = match node.replica.role {
            _ if self.is_solid() => [Colour::TextOnTerm; 2],
            _ if node.is_down() => [Colour::MutedText; 2],
            Role::Follower => [Colour::Text, Colour::MutedText],
            _ => [Colour::Text; 2],
        };
        // In a plain picture, the colour of a follower's rim is enough to tell its term.
        let interaction = self.canvas.interaction;
        let is_plain_follower = interaction.is_plain && node.replica.role == Role::Follower;
        let has_term = radius >= 17.0 && interaction.shows(Parts::TERMS) && !is_plain_follower;
        let size = (0.55 * radius)
            .min(2.8 * radius / node.name.chars().count() as f64)
            .clamp(11.0, 18.0)
            .round();
        let style = TextStyle::new(size, name_colour).bold().centred();

        let named = named_term(vocabulary, node);
        let number = vocabulary.term_label(node.replica.current_term);
        let low_baseline = 6.5 + 0.23 * radius;
        let (name_baseline, term_baseline, term) =
            match (fit_term(ring, &named), fit_raised_term(ring, &named)) {
                _ if !has_term => ((0.36 * size).floor().max(4.0), 0.0, None),
                (None, Some(raised)) => (-4.0, RAISED_BASELINE, Some(raised)),
                (fitted, _) => (-1.0, low_baseline, fitted.or_else(|| fit_term(ring, &number))),
            };

        draw_label(svg, (x, y + name_baseline), style, (2.0 * radius - 4.0).max(24.0), &node.name);
        if let Some((text, size)) = term {
            svg.text(x, y + term_baseline, TextStyle::new(size, detail_colour).centred(), text);
        }
    }

    fn draw_badge(&self, svg: &mut SvgBuilder) {
        let (colour, icon) = match self.node.health {
            Health::Up => return,
            Health::Crashed => (Colour::Bad, "M-3 -3L3 3M3 -3L-3 3"),
            Health::Removed => (Colour::MutedText, "M-4 0H4"),
            Health::Paused => (Colour::Amber, "M-2 -4V4M2 -4V4"),
            Health::Slow => (Colour::Amber, "M0 -5V0L3 3"),
        };
        let disc = self.ring.disc(self.node.id);
        let scale = (self.ring.radius / 31.0).max(0.6);
        svg.transformed(disc.right() - 9.0 * scale, disc.y + 9.0 * scale, scale, |svg| {
            svg.circle(0.0, 0.0, 9.0, Style::fill(colour).with_outline(Colour::Panel, 1.5));
            svg.path(icon, Style::line(Colour::Panel, 1.8));
        });
    }
}

/// Returns the path of an arc that runs clockwise from the top over this `fraction` of a circle.
fn arc_path((x, y): Point, radius: f64, fraction: f64) -> String {
    // One arc that almost closes would wobble, because rounding its ends moves its centre.
    let mut path = format!("M{} {}", svg_number(x), svg_number(y - radius));
    for third in [1.0, 2.0, 3.0] {
        let (sin, cos) = libm::sincos(TAU * fraction * third / 3.0);
        let [r, x, y] = [radius, x + radius * sin, y - radius * cos].map(svg_number);
        path += &format!("A{r} {r} 0 0 1 {x} {y}");
    }
    path
}
