//! The one writer of SVG: the laboratory's diagrams, the playground's pictures and stills, and the charts of sweeps.
//!
//! A [`SvgBuilder`] gathers a tree of [`Element`]s, which is written as text or mirrored into a page. Looks are presentation attributes,
//! which every viewer understands and a content security policy allows. Numbers are the same on every host.

mod area;
mod element;
mod font;
mod colour;
mod style;
mod builder;

pub use area::Area;
pub use builder::{FONT_FAMILY, SvgBuilder};
pub use colour::{Colour, ColourScheme};
pub use element::{Element, escaped, number};
pub use font::Font;
pub use style::{Anchor, Style, TextStyle};
