//! The ring and its logs without a run around them, as the laboratory shows a counterexample.

use super::geometry::{Obstacles, Track};
use super::layout::{LOGS_SHARE_BESIDE_RING, Layout};
use super::messages::Placement;
use super::ring::Ring;
use super::state::{ClusterState, Message, Priority, StateCanvas};
use super::surroundings::Surroundings;
use super::{draw_ring, logs, part, slots};
use crate::drawing::GAP;
use crate::pictures::Interaction;
use crate::pictures::canvas::test_group;
use switchyard_api::trace::Site;
use switchyard_diagram::svg::{Area, SvgBuilder};

/// The height that fits below the laboratory's controls in the window of a laptop.
const PREFERRED_HEIGHT: f64 = 346.0;
/// The lowest ring in which the messages between five nodes have names.
const RING_HEIGHT_MIN: f64 = 192.0;

impl ClusterState {
    /// Returns the height at which the ring and the logs below it have enough space at this `width`.
    pub fn preferred_height(&self, width: f64) -> f64 {
        let logs_height = logs::height(self.nodes.len(), width);
        (RING_HEIGHT_MIN + GAP + 0.84 * logs_height).max(PREFERRED_HEIGHT).ceil()
    }

    /// Draws the ring in `area`, and the logs if they fit.
    pub fn draw(&self, svg: &mut SvgBuilder, area: Area, interaction: Interaction) {
        let canvas = StateCanvas { state: self, interaction };
        let layout = Layout::ring_with_logs(area, self.nodes.len(), LOGS_SHARE_BESIDE_RING);
        if let Some(area) = layout.logs {
            svg.with_parent(part("logs"), |svg| logs::draw(svg, &canvas, area));
        }

        let ring = layout.arrange_ring(self.nodes.len());
        let surroundings = NoSurroundings { messages: &self.messages, ring: &ring };
        svg.with_parent(test_group("ring"), |svg| draw_ring(svg, &canvas, &ring, &surroundings));
    }
}

/// The surroundings of a ring whose messages all travel between its nodes.
struct NoSurroundings<'a> {
    messages: &'a [Message],
    ring: &'a Ring,
}

impl Surroundings for NoSurroundings<'_> {
    /// Labels as many messages as there is space for, in the order of their priority.
    fn place_messages(&self, _svg: &mut SvgBuilder, obstacles: &Obstacles) -> Vec<Placement> {
        let mut placements = Vec::new();
        for message in self.messages {
            let track = match (message.from, message.to) {
                (Site::Control(from), Site::Control(to)) => self.ring.wire(from, to),
                _ => Track(vec![self.ring.middle(); 2]),
            };
            placements.push(Placement { track, is_inbound: false, slot: None });
        }

        let mut obstacles = obstacles.clone();
        for priority in Priority::LABELLED {
            for (message, placement) in self.messages.iter().zip(&mut placements) {
                if message.priority == priority
                    && !message.lost
                    && let Some(slot) =
                        slots::reserve_fixed(self.ring, &obstacles, message.to, &placement.track)
                {
                    obstacles.boxes.push(slot.area);
                    placement.slot = Some((slot.form, slot.offsets));
                }
            }
        }
        placements
    }
}
