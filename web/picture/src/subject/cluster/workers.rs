//! The workers: a card for each of a few, a line for each of up to twelve, and otherwise a grid of
//! tiles.

mod card;
mod grid;

use crate::layout::card::workers_in_service;
use crate::layout::heat_map::MapLayout;
use crate::subject::Canvas;
use crate::subject::canvas::test_group;
use switchyard::ids::NodeId;
use switchyard::view::{View, WorkerView};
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
    /// Each worker with its card. Empty if the workers are drawn as a grid.
    cards: Vec<(&'a WorkerView, Area)>,
    grid: Option<MapLayout>,
}

impl<'a> Layout<'a> {
    /// Lays the workers out in `area`. Wires enter a strip from above, and a column from the left.
    pub fn new(view: &'a View, area: Area, is_strip: bool) -> Self {
        let count = workers_in_service(view).count();
        if count > CARDS_MAX {
            let grid = Some(MapLayout::from_view(view, grid::tiles_area(area)));
            return Self { area, is_strip, cards: Vec::new(), grid };
        }
        let max_columns = (area.width / if is_strip { 84.0 } else { 200.0 }) as usize;
        let full_rows = ((area.height / 76.0) as usize).max(1);
        let rows = count.div_ceil(count.div_ceil(full_rows).min(max_columns).max(1)).max(1);
        let shape = [count.div_ceil(rows), rows];
        let gap = (area.height / rows as f64 / 9.0).floor().clamp(2.0, 9.0);
        let used =
            Area { height: area.height.min(rows as f64 * (card::HEIGHT_MAX + gap) - gap), ..area };
        let cards = workers_in_service(view)
            .enumerate()
            .map(|(index, worker)| (worker, used.cell(index, shape, gap)));
        Self { area, is_strip, cards: cards.collect(), grid: None }
    }

    /// Returns the points at which wires end.
    pub fn ports(&self) -> Vec<(f64, f64)> {
        if self.grid.is_some() {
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
        let card = self.cards.iter().find(|(worker, _)| worker.id == id);
        self.port_of(card.map_or(self.area, |(_, card)| *card))
    }

    pub fn draw(&self, svg: &mut SvgBuilder, canvas: &Canvas) {
        if let Some(map) = &self.grid {
            grid::draw(svg, canvas, map, self.area);
        }
        let name_width = card::name_width(&self.cards);
        for (worker, area) in &self.cards {
            svg.with_parent(test_group("worker"), |svg| {
                card::draw(svg, canvas, worker, *area, name_width)
            });
        }
    }

    fn port_of(&self, card: Area) -> (f64, f64) {
        if self.is_strip {
            (card.middle().0, self.area.y)
        } else {
            (self.area.x, card.y + PORT_OFFSET.min(card.height / 2.0))
        }
    }
}
