//! The positions of the map's tiles: written by the map when it is laid out, read by the painter with every frame.

use std::cell::RefCell;
use std::rc::Rc;
use switchyard::ids::NodeId;
use switchyard_picture::frame::StageSide;
use switchyard_picture::layout::geometry::{Point, Rect};
use yew::Callback;

/// Shared between the map and the painter. It is the same one as long as the page is there.
#[derive(Clone, Default)]
pub struct Tiles {
    /// Of each stage.
    layouts: [Rc<RefCell<TileLayout>>; 2],
    moved: Callback<()>,
}

#[derive(Default, PartialEq)]
struct TileLayout {
    /// By worker; `None` where none stands.
    centres: Vec<Option<[f32; 2]>>,
    /// The size of what is in sight, and where it begins.
    viewport: (f64, f64),
    scroll: (i32, i32),
}

impl PartialEq for Tiles {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.layouts[0], &other.layouts[0])
    }
}

impl Tiles {
    /// None yet; `moved` is called whenever they stand elsewhere.
    pub fn new(moved: Callback<()>) -> Self {
        Self { layouts: Default::default(), moved }
    }

    /// Takes down the middle of each worker's tile, the size of what is in sight of the map, and where it begins.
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
        let layouts = TileLayout { centres, viewport, scroll };
        let known = &self.layouts[usize::from(side == StageSide::Compared)];
        if *known.borrow() != layouts {
            *known.borrow_mut() = layouts;
            self.moved.emit(());
        }
    }

    /// Where a worker's tile is when the map is in sight in this box: at its edge when the tile is not in sight.
    pub fn centre(&self, side: StageSide, id: NodeId, frame: Rect) -> Option<Point> {
        let layouts = self.layouts[usize::from(side == StageSide::Compared)].borrow();
        let [x, y] = layouts.centres.get(id.index()).copied()??;
        let within = |centre: f32, scrolled: i32, room: f64| (f64::from(centre) - f64::from(scrolled)).clamp(0.0, room);
        Some(Point {
            x: frame.x + within(x, layouts.scroll.0, layouts.viewport.0),
            y: frame.y + within(y, layouts.scroll.1, layouts.viewport.1),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tile_out_of_sight_is_at_the_edge_and_one_that_is_not_there_is_nowhere() {
        let tiles = Tiles::default();
        let frame = Rect { x: 100.0, y: 50.0, width: 202.0, height: 102.0 };
        tiles.set_layout(
            StageSide::Shown,
            [(NodeId(1), [10.0, 90.0]), (NodeId(2), [390.0, 10.0])].into_iter(),
            (200.0, 100.0),
            (0, 40),
        );
        let at = |id| tiles.centre(StageSide::Shown, NodeId(id), frame).map(|point| (point.x, point.y));
        assert_eq!([at(0), at(1), at(2), at(3)], [None, Some((110.0, 100.0)), Some((300.0, 50.0)), None]);
    }

    #[test]
    fn who_paints_is_told_when_tiles_stand_elsewhere_and_only_then() {
        let told = Rc::new(RefCell::new(0));
        let count = Rc::clone(&told);
        let tiles = Tiles::new(Callback::from(move |()| *count.borrow_mut() += 1));
        let lay = |x, down| {
            tiles.set_layout(StageSide::Shown, [(NodeId(0), [x, 1.0])].into_iter(), (200.0, 100.0), (0, down))
        };
        [(1.0, 0), (1.0, 0), (1.0, 8), (2.0, 8), (2.0, 8)].into_iter().for_each(|(x, down)| lay(x, down));
        assert_eq!(*told.borrow(), 3);
    }
}
