//! The SVG writer shared by the diagrams of consistency experiments, the simulator page's pictures
//! and still images, and the charts of parameter sweeps.
//!
//! An [`SvgBuilder`] collects a tree of [`Element`]s, which is written as text or mirrored into a
//! page's DOM. Styles are presentation attributes, which every viewer understands and a content
//! security policy allows. Numbers are formatted identically on every platform.

mod area;
mod element;
mod font;
mod colour;
mod style;
mod builder;

pub use area::Area;
pub use builder::{FONT_FAMILY, SvgBuilder};
pub use colour::{Colour, ColourScheme};
pub use element::{Element, escape_xml, svg_number};
pub use font::Font;
pub use style::{Anchor, Style, TextStyle};
