//! The ways in which a request spends its time, with their names and their looks.

use crate::pictures::system::marks::{RETRY, WAITING, WORKING};
use crate::text::Text;
use switchyard_api::spans::SpanKind;
use switchyard_diagram::svg::{Area, Colour, Style, SvgBuilder};

/// One entry of the waterfall's legend.
#[derive(Clone, Copy, PartialEq)]
pub struct Phase {
    /// The name in the legend.
    pub name: Text,
    /// The phrase for the time that one class spends in the phase.
    pub(super) phrase: Text,
    colour: Colour,
    is_hatched: bool,
}

impl Phase {
    pub(super) fn of(kind: SpanKind) -> Self {
        use SpanKind as Kind;
        let (name, phrase, colour) = match kind {
            Kind::Queue => (Text::WaterfallQueue, Text::WaterfallQueuePart, WAITING),
            Kind::Work | Kind::Io => (Text::WaterfallWork, Text::WaterfallWorkPart, WORKING),
            Kind::Network => {
                (Text::WaterfallNetwork, Text::WaterfallNetworkPart, Colour::MutedText)
            }
            Kind::Backoff => (Text::WaterfallBackoff, Text::WaterfallBackoffPart, RETRY),
            Kind::Connection => (Text::WaterfallConnection, Text::WaterfallConnectionPart, WAITING),
            Kind::Guard | Kind::Admission => {
                (Text::WaterfallLimit, Text::WaterfallLimitPart, RETRY)
            }
            Kind::ReplicaDown => (Text::WaterfallDown, Text::WaterfallDownPart, Colour::Bad),
            Kind::ControlPlane => (Text::WaterfallScheduler, Text::WaterfallSchedulerPart, WORKING),
            Kind::CoalescedMiss => {
                (Text::WaterfallSharedMiss, Text::WaterfallSharedMissPart, Colour::Teal)
            }
            _ => (Text::WaterfallUnanswered, Text::WaterfallUnansweredPart, Colour::MutedText),
        };
        let is_hatched = is_wait(kind) && !matches!(kind, Kind::Queue | Kind::Backoff);
        Self { name, phrase, colour, is_hatched }
    }

    /// Fills `area` with the phase's colour and pattern.
    pub fn draw(self, svg: &mut SvgBuilder, area: Area) {
        if self.is_hatched {
            svg.rect(area, 2.0, Style::fill(Colour::Panel).with_outline(self.colour, 1.0));
            svg.hatch(area, 6.0, Style::line(self.colour, 1.5).opacity(0.35));
        } else {
            svg.rect(area, 2.0, Style::fill(self.colour));
        }
    }

    /// Returns the colour of a text on the phase's bar.
    pub(super) fn text_colour(self) -> Colour {
        if self.is_hatched { Colour::Text } else { Colour::TextOnFill }
    }
}

/// Returns whether a request makes no progress during a span of this `kind`.
pub fn is_wait(kind: SpanKind) -> bool {
    !matches!(kind, SpanKind::Work | SpanKind::Io | SpanKind::Network)
}
