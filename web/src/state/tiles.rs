//! The positions of the tiles in the worker map, which has one tile per worker: written by the map
//! when it is laid out, read with every frame by the painter that draws messages in flight.

use std::cell::RefCell;
use std::rc::Rc;
use switchyard::ids::NodeId;
use switchyard_picture::frame::StageSide;
use switchyard_picture::layout::geometry::{Point, Rect};
use yew::Callback;

/// Tile positions shared between the worker map and the message painter. One instance lives as long
/// as the page.
#[derive(Clone, Default)]
pub struct Tiles {
    /// The layouts for each stage (the animated picture of a run): first the current run's, then
    /// that of the alternative branch that it is compared with.
    layouts: [Rc<RefCell<TileLayout>>; 2],
    on_change: Callback<()>,
}

#[derive(Default, PartialEq)]
struct TileLayout {
    /// Tile centres, indexed by worker ID. Workers without a tile have `None`.
    centres: Vec<Option<[f32; 2]>>,
    /// Width and height of the map's visible area, which starts at offset `scroll`.
    viewport: (f64, f64),
    scroll: (i32, i32),
}

impl PartialEq for Tiles {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.layouts[0], &other.layouts[0])
    }
}

impl Tiles {
    /// Creates an empty layout. `on_change` is called whenever the tile positions change.
    pub fn new(on_change: Callback<()>) -> Self {
        Self { layouts: Default::default(), on_change }
    }

    /// Records the centre of each worker's tile, the viewport size and the scroll offset.
    pub fn set_layout(
        &self,
        side: StageSide,
        tiles: impl Iterator<Item = (NodeId, [f32; 2])>,
        viewport: (f64, f64),
        scroll: (i32, i32),
    ) {
        let mut centres = Vec::new();
        for (id, centre) in tiles {
            if centres.len() <= id.index() {
                centres.resize(id.index() + 1, None);
            }
            centres[id.index()] = Some(centre);
        }
        let layout = TileLayout { centres, viewport, scroll };
        let current = &self.layouts[usize::from(side == StageSide::Compared)];
        if *current.borrow() != layout {
            *current.borrow_mut() = layout;
            self.on_change.emit(());
        }
    }

    /// Returns the centre of a worker's tile for a map displayed in `bounds`, clamped to the edge
    /// if the tile is scrolled out of view.
    pub fn centre(&self, side: StageSide, id: NodeId, bounds: Rect) -> Option<Point> {
        let layout = self.layouts[usize::from(side == StageSide::Compared)].borrow();
        let [x, y] = layout.centres.get(id.index()).copied()??;
        let clamp = |centre: f32, scrolled: i32, viewport_size: f64| {
            (f64::from(centre) - f64::from(scrolled)).clamp(0.0, viewport_size)
        };
        Some(Point {
            x: bounds.x + clamp(x, layout.scroll.0, layout.viewport.0),
            y: bounds.y + clamp(y, layout.scroll.1, layout.viewport.1),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn centre_clamps_hidden_tiles_and_is_none_for_missing_ones() {
        let tiles = Tiles::default();
        let bounds = Rect { x: 100.0, y: 50.0, width: 202.0, height: 102.0 };
        tiles.set_layout(
            StageSide::Current,
            [(NodeId(1), [10.0, 90.0]), (NodeId(2), [390.0, 10.0])].into_iter(),
            (200.0, 100.0),
            (0, 40),
        );
        let at = |id| {
            tiles.centre(StageSide::Current, NodeId(id), bounds).map(|point| (point.x, point.y))
        };
        assert_eq!(
            [at(0), at(1), at(2), at(3)],
            [None, Some((110.0, 100.0)), Some((300.0, 50.0)), None]
        );
    }

    #[test]
    fn callback_fires_only_when_the_layout_changes() {
        let notifications = Rc::new(RefCell::new(0));
        let count = Rc::clone(&notifications);
        let tiles = Tiles::new(Callback::from(move |()| *count.borrow_mut() += 1));
        let set_layout = |x, scroll_y| {
            tiles.set_layout(
                StageSide::Current,
                [(NodeId(0), [x, 1.0])].into_iter(),
                (200.0, 100.0),
                (0, scroll_y),
            )
        };
        [(1.0, 0), (1.0, 0), (1.0, 8), (2.0, 8), (2.0, 8)]
            .into_iter()
            .for_each(|(x, scroll_y)| set_layout(x, scroll_y));
        assert_eq!(*notifications.borrow(), 3);
    }
}
