//! The workers: a card for each of a few, a line for each of up to twelve, and otherwise a map. The
//! map is a grid of tiles, which become cards at the closest zoom.

mod card;
mod grid;
mod zoom_buttons;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod truth_tests;

use crate::drawing::draw_card_background;
use crate::layout::card::{workers_in_service, workers_on_page};
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use std::ops::Range;
use switchyard_api::ids::NodeId;
use switchyard_api::view::{View, WorkerView};
use switchyard_diagram::svg::{Area, SvgBuilder};

/// The maximum number of workers that have room for full cards beside a ring.
const FEW: usize = 4;
/// The maximum number of workers that are not drawn as a grid.
const CARDS_MAX: usize = 12;
/// The distance from the top of a card to the wire that enters its side.
pub(super) const PORT_OFFSET: f64 = 26.0;

/// Returns the width that the workers need as a column.
pub(super) fn width(view: &View) -> f64 {
    let has_services = !view.services.is_empty();
    match workers_in_service(view).count() {
        0..=FEW if !has_services && !view.control.is_empty() => 172.0,
        0..=FEW if !has_services => 300.0,
        _ if view.control.is_empty() => 520.0,
        0..=CARDS_MAX if !has_services => 220.0,
        _ => 290.0,
    }
}

/// Returns the height that the workers need as a strip across a narrow picture.
pub(super) fn strip_height(view: &View) -> f64 {
    match workers_in_service(view).count() {
        0..=8 if view.services.is_empty() => 56.0,
        0..=CARDS_MAX => 84.0,
        _ => 110.0,
    }
}

/// The positions of the workers.
pub(super) struct Layout<'a> {
    area: Area,
    is_strip: bool,
    /// The number of workers in service.
    count: usize,
    /// The positions of the shown workers among those in service.
    page: Range<usize>,
    /// Each shown worker with its card. Empty if the workers are drawn as a grid.
    cards: Vec<(&'a WorkerView, Area)>,
    zoom_buttons: Option<Area>,
}

impl<'a> Layout<'a> {
    /// Lays the workers out in `area`. Wires enter a strip from above, and a column from the left.
    pub fn new(canvas: &Canvas<'a>, area: Area, is_strip: bool) -> Self {
        let view = &canvas.frame.view;
        let count = workers_in_service(view).count();
        let page = canvas.interaction.zoom.page(count);
        let mut layout =
            Self { area, is_strip, count, page, cards: Vec::new(), zoom_buttons: None };
        if layout.is_map() && canvas.interaction.is_live {
            let (map, buttons) = zoom_buttons::split(area, is_strip);
            layout.area = map;
            layout.zoom_buttons = Some(buttons);
        }
        if layout.page.len() <= CARDS_MAX {
            let inner = if layout.is_map() { layout.area.inset(4.0, 4.0) } else { area };
            let areas = card::arrange(layout.page.len(), inner, is_strip);
            layout.cards = workers_on_page(view, &layout.page).zip(areas).collect();
        }
        layout
    }

    /// Returns the points at which wires end.
    pub fn ports(&self) -> Vec<(f64, f64)> {
        if self.is_map() {
            return vec![self.port_of(self.area)];
        }
        let is_at_edge =
            |card: &Area| if self.is_strip { card.y <= self.area.y } else { card.x <= self.area.x };
        self.cards
            .iter()
            .map(|(_, card)| *card)
            .filter(is_at_edge)
            .map(|card| self.port_of(card))
            .collect()
    }

    /// Returns the end of the wire that serves a worker.
    pub fn port(&self, id: NodeId) -> (f64, f64) {
        let card = self.cards.iter().find(|(worker, _)| worker.id == id && !self.is_map());
        self.port_of(card.map_or(self.area, |(_, card)| *card))
    }

    pub fn draw(&self, svg: &mut SvgBuilder, canvas: &Canvas) {
        if !self.is_map() {
            return card::draw_all(svg, canvas, &self.cards);
        }
        if let Some(area) = self.zoom_buttons {
            zoom_buttons::draw(svg, canvas, area, self.count);
        }
        let map = test_group("field")
            .with("data-zoomable", "")
            .with("data-count", self.count.to_string())
            .with("data-shown", self.page.len().to_string());
        svg.with_parent(map, |svg| {
            draw_card_background(svg, self.area);
            if self.cards.is_empty() {
                grid::draw(svg, canvas, &self.page, self.count, self.area);
            } else {
                card::draw_all(svg, canvas, &self.cards);
            }
        });
    }

    /// Returns whether the workers share one frame and one wire, and can be zoomed.
    fn is_map(&self) -> bool {
        self.count > CARDS_MAX
    }

    fn port_of(&self, card: Area) -> (f64, f64) {
        if self.is_strip {
            (card.middle().0, self.area.y)
        } else {
            (self.area.x, card.y + PORT_OFFSET.min(card.height / 2.0))
        }
    }
}
