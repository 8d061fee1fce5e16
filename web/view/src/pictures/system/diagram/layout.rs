//! The positions of the cards and edges of a system's diagram.
//!
//! Layers of cards alternate with gaps. Lengths are measured along the calls, and breadths across
//! them. Each edge has a straight channel through all layers between its cards, which also holds
//! its labels. A card moves and grows to meet its channels. Where it cannot, the edge bends in a
//! strip between two layers, which has neither cards nor labels.

use super::graph::{CardKind, Form, Graph, Link};
use super::packing::{Interval, Slot, share_evenly, share_greedily};
use crate::drawing::Point;
use switchyard_api::order::Sort as _;
use switchyard_diagram::svg::Area;

/// The length of a strip in which edges bend.
const BEND_LENGTH: f64 = 32.0;
/// The distance that an edge keeps from the corners of a card.
const CORNER_MARGIN: f64 = 20.0;
/// The maximum height that a card gains to meet its channels.
const CARD_GROWTH_MAX: f64 = 100.0;
/// The width from which a vertical channel has labels on both sides.
const TWO_SIDED_WIDTH: f64 = 260.0;
/// The width that the channels of a list leave to its cards.
const LIST_CARD_WIDTH_MIN: f64 = 200.0;

#[derive(Debug, PartialEq)]
pub(super) struct Layout {
    pub form: Form,
    /// The width and the height.
    pub size: [f64; 2],
    /// The area of each node of the graph.
    pub cards: Vec<Area>,
    /// The route of each link of the graph.
    pub routes: Vec<Route>,
    /// The thickness of an edge at the highest rate.
    pub thickness_max: f64,
}

#[derive(Debug, PartialEq)]
pub(super) struct Route {
    /// The points (along, across) on the caller, at both ends of the channel, and on the callee.
    pub points: [Point; 4],
    /// The part of the channel that holds the labels. No other edge enters it.
    pub labels: Area,
    /// Whether the channel has space for a pool of connections.
    pub has_pool: bool,
}

impl Layout {
    /// Lays out `graph` in `form`. The result is `width` wide unless the form needs more.
    pub fn new(graph: &Graph, form: Form, width: f64) -> Self {
        let ranks = match form {
            Form::List => graph.list_rows(),
            _ => graph.nodes.iter().map(|node| node.column).collect(),
        };
        let planner = Planner { graph, form, width, ranks };
        let breadths = planner.breadths();
        let (layers, length) = planner.layers(&breadths);
        let card = |node| planner.area(layers[planner.layer(node)], breadths.cards[node]);
        let route = |link| planner.route(link, &breadths, &layers);
        let channels = graph.links.iter().map(|link| planner.channel_breadth(link));
        Self {
            form,
            size: orient(form, (length, breadths.total)).into(),
            cards: (0..graph.nodes.len()).map(card).collect(),
            routes: (0..graph.links.len()).map(route).collect(),
            thickness_max: channels
                .map(|channel| channel / 4.0)
                .fold(form.pick(19.0, 12.0), f64::min),
        }
    }
}

/// Converts (along, across) to (x, y).
pub(super) fn orient(form: Form, (along, across): Point) -> Point {
    if form.is_vertical() { (across, along) } else { (along, across) }
}

/// The positions of all parts across the calls.
struct Breadths {
    cards: Vec<Interval>,
    channels: Vec<Interval>,
    /// The position of each edge within its channel.
    axes: Vec<f64>,
    total: f64,
}

struct Planner<'a> {
    graph: &'a Graph,
    form: Form,
    width: f64,
    /// The column or the row of each node.
    ranks: Vec<usize>,
}

impl Planner<'_> {
    fn layer(&self, node: usize) -> usize {
        2 * self.ranks[node]
    }

    /// Returns the first and the last layer of the channel of `link`.
    fn channel_layers(&self, link: &Link) -> (usize, usize) {
        (self.layer(link.from) + 1, self.layer(link.to) - 1)
    }

    fn skips_cards(&self, link: &Link) -> bool {
        self.layer(link.to) > self.layer(link.from) + 2
    }

    fn card_breadth(&self, node: usize) -> f64 {
        let node = &self.graph.nodes[node];
        if self.form.is_vertical() { node.min_width(self.form) } else { node.min_height(self.form) }
    }

    fn channel_breadth(&self, link: &Link) -> f64 {
        match self.form {
            Form::List => {
                let passing = self.graph.links.iter().filter(|link| self.skips_cards(link)).count();
                ((self.width - LIST_CARD_WIDTH_MIN) / passing as f64).min(24.0)
            }
            Form::Rows if self.skips_cards(link) => (self.width - 240.0).clamp(80.0, 124.0),
            Form::Rows => 80.0,
            _ if link.is_minor => 52.0,
            _ if self.skips_cards(link) => self.form.pick(76.0, 64.0),
            _ if link.has_pool || link.from == 0 => 84.0,
            _ => self.form.pick(84.0, 68.0),
        }
    }

    /// Returns the distance of a horizontal edge above the middle of its channel. A long edge has
    /// only one line of labels above it, and needs more space for the failures below.
    fn lift(&self, link: &Link) -> f64 {
        if self.skips_cards(link) && !link.is_minor { 4.0 } else { 0.0 }
    }

    /// Returns the slots of the nodes, followed by those of the links.
    fn slots(&self) -> Vec<Slot> {
        let Graph { nodes, links, .. } = self.graph;
        let mut slots = Vec::new();
        for node in 0..nodes.len() {
            let layer = self.layer(node);
            let breadth = self.card_breadth(node);
            slots.push(Slot { first_layer: layer, last_layer: layer, breadth, is_card: true });
        }
        for link in links {
            let (first_layer, last_layer) = self.channel_layers(link);
            let mut breadth = self.channel_breadth(link);
            // A card's only channel is as broad as the card, so that the two line up.
            let is_only = links.iter().filter(|other| other.to == link.to).count() == 1;
            if is_only && self.form != Form::List {
                breadth = breadth.max(self.card_breadth(link.to));
            }
            slots.push(Slot { first_layer, last_layer, breadth, is_card: false });
        }
        slots
    }

    /// Adds the slots of `node` and of all that it calls to `order`, depth first. In this order,
    /// the edges of a tree do not cross.
    fn visit(&self, node: usize, order: &mut Vec<usize>) {
        if order.contains(&node) {
            return;
        }
        order.push(node);
        for (index, link) in self.graph.links.iter().enumerate() {
            if link.from == node {
                order.push(self.graph.nodes.len() + index);
                self.visit(link.to, order);
            }
        }
    }

    fn breadths(&self) -> Breadths {
        let Graph { nodes, links, .. } = self.graph;
        let slots = self.slots();
        let mut order = Vec::new();
        for node in 0..nodes.len() {
            self.visit(node, &mut order);
        }
        let (mut cards, total) = match self.form {
            Form::List => {
                order.order_by_key(|index| {
                    let slot = &slots[*index];
                    (!slot.is_card, slot.last_layer, slot.last_layer - slot.first_layer)
                });
                (share_greedily(&slots, &order, self.width), self.width)
            }
            Form::Rows => share_evenly(&slots, &order, self.width),
            _ => share_evenly(&slots, &order, 0.0),
        };

        let channels = cards.split_off(nodes.len());
        let axes: Vec<f64> = links
            .iter()
            .zip(&channels)
            .map(|(link, channel)| self.axis(link, *channel, &cards))
            .collect();
        if !self.form.is_vertical() {
            for (node, cell) in cards.iter_mut().enumerate() {
                *cell = self.meet_channels(node, *cell, &axes);
            }
        }
        Breadths { cards, channels, axes, total }
    }

    /// Returns the position of an edge in its `channel`, if possible within the `cells` of both
    /// cards.
    fn axis(&self, link: &Link, channel: Interval, cells: &[Interval]) -> f64 {
        let common = cells[link.from].intersection(cells[link.to]);
        let breadth = self.channel_breadth(link);
        if !self.form.is_vertical() {
            return channel.nearest(common.middle(), breadth / 2.0) - self.lift(link);
        }
        let straight = common.intersection(channel);
        if straight.length() >= TWO_SIDED_WIDTH {
            return straight.middle();
        }
        // The arrow of failures and the labels are on the right.
        let margin = (breadth / 4.0).min(12.0);
        let allowed =
            Interval { start: channel.start + margin, end: channel.end - breadth + margin };
        allowed.nearest(common.start + CORNER_MARGIN, 0.0)
    }

    /// Returns the part of its `cell` in which a card best covers the `axes` of its edges.
    fn meet_channels(&self, node: usize, cell: Interval, axes: &[f64]) -> Interval {
        let mut reach = Interval { start: cell.end, end: cell.start };
        for (link, axis) in self.graph.links.iter().zip(axes) {
            if link.from == node || link.to == node {
                let axis = cell.nearest(*axis, CORNER_MARGIN);
                reach = Interval { start: reach.start.min(axis), end: reach.end.max(axis) };
            }
        }
        let min = self.card_breadth(node);
        let needed = reach.length() + 2.0 * CORNER_MARGIN;
        let breadth = if needed <= min + CARD_GROWTH_MAX { needed.max(min) } else { min };
        let slack = (breadth - needed).min(reach.length()).max(0.0);
        let middle = Interval::around(reach.middle(), slack).nearest(cell.middle(), 0.0);
        Interval::around(cell.nearest(middle, breadth / 2.0), breadth)
    }

    /// Returns the positions at which the link with this `index` meets its caller and its callee.
    fn ports(&self, index: usize, breadths: &Breadths) -> [f64; 2] {
        let link = &self.graph.links[index];
        let axis = breadths.axes[index];
        // An edge comes somewhat closer to a corner rather than bend by a few pixels.
        let margin = (self.channel_breadth(link) / 2.0).min(12.0);
        [link.from, link.to].map(|node| {
            let card = breadths.cards[node];
            if card.nearest(axis, margin) == axis {
                axis
            } else {
                card.nearest(axis, CORNER_MARGIN)
            }
        })
    }

    /// Returns the smallest length of the last gap that `link` crosses.
    fn gap_length(&self, link: &Link) -> f64 {
        let holds_pool = link.has_pool && !self.skips_cards(link);
        match self.form {
            Form::Rows | Form::List if holds_pool => 48.0,
            Form::Rows | Form::List => 32.0,
            _ if holds_pool => 124.0,
            _ if link.from == 0 => self.form.pick(112.0, 98.0),
            _ => self.form.pick(72.0, 54.0),
        }
    }

    /// Returns the extent of each layer along the calls, and the total length.
    fn layers(&self, breadths: &Breadths) -> (Vec<Interval>, f64) {
        let is_vertical = self.form.is_vertical();
        let count = 2 * self.ranks.iter().max().unwrap_or(&0) + 1;
        let mut lengths = vec![8.0_f64; count];
        // The length that each layer may gain, and that of the strip before it.
        let mut growths = vec![0.0; count];
        let mut bends = vec![0.0; count];

        for (index, node) in self.graph.nodes.iter().enumerate() {
            let layer = self.layer(index);
            let breadth = breadths.cards[index].length();
            let length =
                if is_vertical { node.row_height(breadth) } else { node.min_width(self.form) };
            lengths[layer] = lengths[layer].max(length);
            growths[layer] = if node.kind == CardKind::Clients { 0.0 } else { 56.0 };
        }
        for (index, link) in self.graph.links.iter().enumerate() {
            let (first, last) = self.channel_layers(link);
            lengths[last] = lengths[last].max(self.gap_length(link));
            growths[last] = 100.0;
            for (port, layer) in self.ports(index, breadths).into_iter().zip([first, last + 1]) {
                if port != breadths.axes[index] {
                    bends[layer] = BEND_LENGTH;
                }
            }
        }

        let needed: f64 = lengths.iter().chain(&bends).sum();
        let total = if is_vertical { needed } else { needed.max(self.width) };
        let growth: f64 = growths.iter().sum();
        let stretch = ((total - needed) / growth).min(1.0);
        let mut end = (total - needed - stretch * growth) / 2.0;
        let extent = |layer: usize| {
            let start = end + bends[layer];
            end = start + lengths[layer] + stretch * growths[layer];
            Interval { start, end }
        };
        ((0..count).map(extent).collect(), total)
    }

    fn route(&self, index: usize, breadths: &Breadths, layers: &[Interval]) -> Route {
        let link = &self.graph.links[index];
        let (first, last) = self.channel_layers(link);
        let axis = breadths.axes[index];
        let [from, to] = self.ports(index, breadths);
        let points = [
            (layers[first - 1].end, from),
            (layers[first].start, axis),
            (layers[last].end, axis),
            (layers[last + 1].start, to),
        ];

        let channel = breadths.channels[index];
        let unbroken = longest_unbroken(&layers[first..=last]);
        let labels = match self.form {
            Form::Rows => self.area(unbroken, channel),
            Form::List => {
                // The channels are too narrow for labels, which use the space above the callee.
                let channels = self.graph.links.iter().zip(&breadths.channels);
                let earlier =
                    channels.filter(|(other, cell)| other.to == link.to && cell.end < channel.end);
                let start = earlier.map(|(_, cell)| cell.end).fold(0.0, f64::max);
                self.area(layers[last], Interval { start, ..channel })
            }
            _ => self.area(
                unbroken,
                Interval::around(axis + self.lift(link), self.channel_breadth(link)),
            ),
        };
        Route { points, labels, has_pool: link.has_pool }
    }

    fn area(&self, along: Interval, across: Interval) -> Area {
        let (x, y) = orient(self.form, (along.start, across.start));
        let (width, height) = orient(self.form, (along.length(), across.length()));
        Area { x, y, width, height }
    }
}

/// Returns the longest stretch of `layers` without a strip for bends.
fn longest_unbroken(layers: &[Interval]) -> Interval {
    let mut longest = Interval::default();
    for run in layers.chunk_by(|layer, next| layer.end == next.start) {
        let stretch = Interval { start: run[0].start, end: run[run.len() - 1].end };
        if stretch.length() >= longest.length() {
            longest = stretch;
        }
    }
    longest
}
