//! The section of the gateway's card that says whether a client's latest read was answered.

use crate::drawing::{GAP, draw_label, small_style};
use crate::pictures::Canvas;
use crate::pictures::canvas::test_group;
use crate::pictures::cluster::state::ClusterState;
use crate::text::Text;
use switchyard_api::clock::Duration;
use switchyard_api::scenario::{Input, LEADER};
use switchyard_api::trace::{EventKind, Site};
use switchyard_diagram::svg::{Area, Colour, SvgBuilder, TextStyle};

/// The width and height that the section needs.
pub(super) const SIZE: [f64; 2] = [106.0, 38.0];
/// The simulated time for which an answer stays in the picture.
const LINGER: Duration = Duration::from_millis(2_000);
/// The time for which a stale answer stays, because it is the evidence of a violation.
const STALE_LINGER: Duration = Duration::from_millis(10_000);
/// The number of events after a read that are searched for answers.
const EVENT_WINDOW: usize = 10_000;

/// A read that waits for its answer, or has just got it.
pub struct Read {
    node: String,
    state: Text,
    colour: Colour,
}

impl Read {
    /// Returns the newest answer since the latest read was sent, unless it is old. Otherwise returns
    /// that read if it still waits.
    pub fn latest(canvas: &Canvas) -> Option<Self> {
        let frame = canvas.frame;
        let session = frame.session();
        let inputs = session.inputs_of(frame.branch).unwrap_or_default();
        let past = session.model().script.iter().chain(inputs);
        let reads = past.filter_map(|step| match &step.input {
            Input::Read(node) | Input::ReadAs { node, .. } if step.at <= frame.view.now => {
                Some((step.at, node))
            }
            _ => None,
        });
        let (sent, target) = reads.max_by_key(|(at, _)| *at)?;

        // A script may name the node by its role.
        let named = frame.view.control.iter().find(|node| node.name == *target);

        // An answer may belong to an earlier read at another node, so the first does not settle it.
        let mut answer = None;
        let mut is_waiting = true;
        let trace = frame.trace();
        let events = trace.since(trace.first_seq_at_or_after(sent));
        for (count, event) in events.take_while(|it| it.seq < frame.view.next).enumerate() {
            let (state, colour) = match event.kind {
                _ if count == EVENT_WINDOW => return None,
                EventKind::ReadAnswered { index, recorded } if index < recorded => {
                    (Text::ReadAnsweredStale, Colour::Bad)
                }
                EventKind::ReadAnswered { .. } => (Text::ReadAnswered, Colour::Good),
                EventKind::ReadRefused { .. } => (Text::ReadRefused, Colour::Text),
                _ => continue,
            };
            let Site::Control(node) = event.site else { continue };
            is_waiting &= named.is_some_and(|target| target.id != node);
            let linger = if state == Text::ReadAnsweredStale { STALE_LINGER } else { LINGER };
            if frame.view.now.since(event.at) < linger {
                answer = Some(Self { node: frame.replica_name(node), state, colour });
            }
        }
        if answer.is_some() || !is_waiting {
            return answer;
        }

        let leader = if target == LEADER { frame.leader() } else { None };
        let node = named.or(leader)?.name.clone();
        Some(Self { node, state: Text::ReadWaits, colour: Colour::Accent })
    }

    /// Writes the read's state beside its node, for a picture without a gateway.
    pub fn remark_on(&self, state: &mut ClusterState, canvas: &Canvas) {
        let remark = canvas.translate_with(Text::RingRead, &[canvas.translate(self.state)]);
        if let Some(node) = state.nodes.iter_mut().find(|node| node.name == self.node) {
            node.remark = Some((self.colour, remark));
        }
    }

    /// Draws the section in `area`.
    pub fn draw(&self, svg: &mut SvgBuilder, canvas: &Canvas, area: Area) {
        let inner = area.inset(GAP, 0.0);
        let (_, middle) = area.middle();
        let title = canvas.translate_with(Text::ReadAtNode, &[&self.node]);
        let style = TextStyle::new(12.0, self.colour).bold();

        svg.with_parent(test_group("read").with("pointer-events", "none"), |svg| {
            draw_label(svg, (inner.x, middle - 3.0), small_style(), inner.width, &title);
            let state = canvas.translate(self.state);
            draw_label(svg, (inner.x, middle + 11.0), style, inner.width, state);
        });
    }
}
