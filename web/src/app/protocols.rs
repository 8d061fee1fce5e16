//! Painting of the side-by-side comparison of consensus protocols, with one lane for each protocol.

use super::App;
use crate::stage::paint::Painter;
use web_sys::Document;

impl App {
    /// Creates a painter for each new lane, and makes every painter look up its DOM elements. A
    /// lane's `side` identifies its drawing on the page.
    pub(super) fn collect_lane_elements(&mut self, document: &Document) {
        let new_lanes = self.frame.protocol_frames.iter().skip(self.protocol_painters.len());
        self.protocol_painters.extend(new_lanes.map(|lane| Painter::new(lane.side)));
        self.protocol_painters.iter_mut().for_each(|painter| painter.collect_elements(document));
    }

    /// Paints each lane's stage (the animated drawing of its cluster), after measuring its layout
    /// if `should_measure` is set.
    pub(super) fn paint_lanes(&mut self, document: &Document, should_measure: bool) {
        for (painter, lane) in self.protocol_painters.iter_mut().zip(&self.frame.protocol_frames) {
            if should_measure {
                painter.measure(document);
            }
            painter.paint_stage(document, lane.session().world(), &self.tiles);
        }
    }
}
