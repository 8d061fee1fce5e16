//! The zoom of the map of workers. Zooming in divides the workers into ever smaller pages, of which
//! the map shows one.

use super::card::workers_in_service;
use std::ops::Range;
use switchyard_api::ids::NodeId;
use switchyard_api::view::View;

/// The number of workers on a page at each zoom level, from the closest to the farthest.
const PAGE_SIZES: [usize; 5] = [8, 32, 128, 512, 2_048];

/// A change of the zoom level or the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ZoomStep {
    In,
    Out,
    Previous,
    Next,
}

impl ZoomStep {
    /// All steps, in the order of their buttons.
    pub const ALL: [Self; 4] = [Self::Previous, Self::Next, Self::Out, Self::In];

    /// Returns the step's name in attributes.
    pub fn key(self) -> &'static str {
        match self {
            Self::In => "in",
            Self::Out => "out",
            Self::Previous => "previous",
            Self::Next => "next",
        }
    }
}

/// The page of workers that the map shows. The default shows all workers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MapZoom {
    page_size: Option<usize>,
    /// A position among the workers in service that is on the page.
    anchor: usize,
}

impl MapZoom {
    /// Returns the zoom after `step`. Zooming keeps the worker `towards` in sight, if it is shown.
    #[must_use]
    pub fn after(mut self, step: ZoomStep, view: &View, towards: Option<NodeId>) -> Self {
        let count = workers_in_service(view).count();
        let position = workers_in_service(view).position(|worker| Some(worker.id) == towards);
        if let Some(position) = position.filter(|it| self.page(count).contains(it))
            && matches!(step, ZoomStep::In | ZoomStep::Out)
            && self.allows(step, count)
        {
            self.anchor = position;
        }
        self.stepped(step, count)
    }

    /// Returns whether `step` changes which of `count` workers are shown.
    pub fn allows(self, step: ZoomStep, count: usize) -> bool {
        self.stepped(step, count).page(count) != self.page(count)
    }

    /// Returns the positions of the shown workers among `count` workers in service. The last page
    /// overlaps the one before it, so that all pages are full.
    pub fn page(self, count: usize) -> Range<usize> {
        let Some(size) = self.page_size.filter(|size| magnifies(*size, count)) else {
            return 0..count;
        };
        let start = (self.anchor / size * size).min(count - size);
        start..start + size
    }

    fn stepped(mut self, step: ZoomStep, count: usize) -> Self {
        let page = self.page(count);
        let mut sizes = PAGE_SIZES.into_iter().filter(|size| magnifies(*size, count));
        match step {
            ZoomStep::In => self.page_size = sizes.rfind(|it| *it < page.len()).or(self.page_size),
            ZoomStep::Out => self.page_size = sizes.find(|it| *it > page.len()),
            ZoomStep::Previous if page.start > 0 => self.anchor = page.start - 1,
            ZoomStep::Next if page.end < count => self.anchor = page.end,
            ZoomStep::Previous | ZoomStep::Next => {}
        }
        self
    }
}

/// Returns whether a page of this `size` is noticeably smaller than all `count` workers.
fn magnifies(size: usize, count: usize) -> bool {
    3 * size < 2 * count
}

#[cfg(test)]
mod tests {
    use super::ZoomStep::{In, Next, Out, Previous};
    use super::*;

    #[test]
    fn steps_stop_at_their_limits() {
        let mut zoom = MapZoom::default();
        for (step, page) in [
            (Out, 0..70),
            (Next, 0..70),
            (In, 0..32),
            (Previous, 0..32),
            (Next, 32..64),
            (Next, 38..70),
            (Next, 38..70),
            (In, 62..70),
            (In, 62..70),
            (Previous, 56..64),
            (Out, 32..64),
            (Out, 0..70),
        ] {
            zoom = zoom.stepped(step, 70);
            assert_eq!(zoom.page(70), page, "{step:?}");
        }
    }

    #[test]
    fn the_page_stays_within_a_shrinking_cluster() {
        let zoom = MapZoom { page_size: Some(8), anchor: 90 };
        assert_eq!([100, 13, 12, 0].map(|count| zoom.page(count)), [88..96, 5..13, 0..12, 0..0]);
    }
}
