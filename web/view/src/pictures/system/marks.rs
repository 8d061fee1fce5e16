//! The colours and symbols that a system's diagram, headline and charts share.

use crate::drawing::Point;
use switchyard_api::diagnosis::Role;
use switchyard_diagram::svg::{Colour, Style, SvgBuilder, TextStyle};

/// The colour of requests and of the work on them.
pub(super) const WORKING: Colour = Colour::Indigo;
/// The colour of waiting, and of a resource that is nearly used up.
pub(super) const WAITING: Colour = Colour::Orange;
/// The colour of retries and of the backoff before them.
pub(super) const RETRY: Colour = Colour::Violet;

/// Returns the colour of a step in the chain from a cause to its symptom.
pub(super) fn role_colour(role: Role) -> Colour {
    match role {
        Role::Cause => Colour::Bad,
        Role::Saturated => WAITING,
        Role::Waiting => Colour::MutedText,
    }
}

/// Draws the number of a step in a circle with a radius of 9 pixels.
pub(super) fn draw_step_number(svg: &mut SvgBuilder, (x, y): Point, colour: Colour, number: usize) {
    svg.circle(x, y, 9.0, Style::fill(colour));
    svg.text(x, y + 4.3, TextStyle::new(12.0, Colour::Panel).bold().centred(), &number.to_string());
}
