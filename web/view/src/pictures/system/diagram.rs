//! The diagram of a system: a card for the clients and for each tier, and arrows for their calls.
//!
//! `graph` selects what is shown and `layout` gives each part an area, both without regard to the
//! playhead. `readings` and `flow` put the window at the playhead into words, which `card`,
//! `clients` and `edge` fit into those areas.

mod label;
mod meter;
mod graph;
mod packing;
mod layout;
mod readings;
mod flow;
mod card;
mod clients;
mod edge;
#[cfg(test)]
mod tests;

use crate::drawing::{draw_label, small_style};
use crate::frame::Frame;
use crate::pictures::canvas::{Canvas, ClickAction, clickable_group};
use crate::text::{Lang, Text};
use flow::Flow;
use graph::{Form, Graph};
use layout::Layout;
use readings::Readings;
use switchyard_diagram::svg::SvgBuilder;

/// The maximum number of columns of full cards, including that of the clients.
const FULL_COLUMNS_MAX: usize = 4;
/// The maximum number of tiers in the description, and also that of edges.
const DESCRIBED_MAX: usize = 15;
/// The height of the line that counts the omitted tiers and edges.
const OMISSION_HEIGHT: f64 = 20.0;

/// The diagram of a system, laid out for a canvas.
pub struct SystemDiagram {
    graph: Graph,
    layout: Layout,
}

impl SystemDiagram {
    /// Lays out the frame's system, if it has one, in the most detailed form that fits the width of
    /// the canvas and, if possible, `max_height`. With `can_scroll`, a long system exceeds a wide
    /// canvas instead of running from top to bottom.
    pub fn new(canvas: &Canvas, max_height: f64, can_scroll: bool) -> Option<Self> {
        let run = &canvas.frame.system()?.run;
        let graph = Graph::new(&run.history, &run.focus());
        let width = canvas.area.width;
        let layout = [Form::Full, Form::Figure, Form::Low, Form::Rows, Form::List]
            .into_iter()
            .filter(|form| form.is_vertical() || !canvas.is_narrow())
            .map(|form| Layout::new(&graph, form, width))
            .find(|layout| {
                let fits = layout.size[0] <= width;
                match layout.form {
                    Form::Full => {
                        fits && layout.size[1] <= max_height
                            && graph.nodes.iter().all(|node| node.column < FULL_COLUMNS_MAX)
                    }
                    Form::Figure => (fits || can_scroll) && layout.size[1] <= max_height,
                    Form::Low => fits || can_scroll,
                    Form::Rows => fits,
                    Form::List => true,
                }
            })?;
        Some(Self { graph, layout })
    }

    /// Returns the width and the height of the diagram.
    pub fn size(&self) -> [f64; 2] {
        let [width, height] = self.layout.size;
        [width, if self.graph.omitted > 0 { height + OMISSION_HEIGHT } else { height }]
    }

    /// Draws the diagram at the origin. Each card is followed by its calls, which is the order in
    /// which the keyboard visits them.
    pub fn draw(&self, svg: &mut SvgBuilder, canvas: &Canvas) {
        let Some(system) = canvas.frame.system() else { return };
        let Self { graph, layout } = self;
        let peak_rate = flow::peak_rate(system.history(), &graph.links);

        for (index, (node, &area)) in graph.nodes.iter().zip(&layout.cards).enumerate() {
            let action = node.tier.map_or(ClickAction::Clients, ClickAction::Tier);
            let card = card::Card {
                node,
                area,
                form: layout.form,
                is_selected: canvas.is_selected(action),
            };
            // The page names a button by the text inside it.
            clickable_group(svg, action, "", |svg| match node.tier {
                Some(tier) => card.draw(svg, &Readings::new(system, tier, canvas.lang)),
                None => clients::draw(svg, &card, system, canvas.lang),
            });

            for (link, route) in graph.links.iter().zip(&layout.routes) {
                if link.from == index {
                    let flow = Flow::new(system, link.edge, canvas.lang);
                    let action = ClickAction::Edge(link.edge);
                    clickable_group(svg, action, &flow.name, |svg| {
                        edge::draw_target(svg, canvas, route, action);
                        edge::draw(svg, layout, route, &flow, peak_rate);
                    });
                }
            }
        }

        if graph.omitted > 0 {
            let [width, height] = self.size();
            let text = canvas.translate_with(Text::TierOmitted, &[&graph.omitted.to_string()]);
            draw_label(svg, (0.0, height - 4.0), small_style(), width, &text);
        }
    }

    /// Describes the clients, the tiers and the edges for a screen reader, in one sentence each.
    pub fn describe(frame: &Frame, lang: Lang) -> Vec<String> {
        let Some(system) = frame.system() else { return Vec::new() };
        let mut sentences = vec![clients::describe(system, lang)];
        for tier in 0..system.window.tiers.len().min(DESCRIBED_MAX) {
            sentences.push(Readings::new(system, tier, lang).describe());
        }
        for edge in 0..system.window.edges.len().min(DESCRIBED_MAX) {
            sentences.push(Flow::new(system, edge, lang).describe(lang));
        }
        sentences
    }
}
