//! Draws what happened in a distributed system, and tells it in English and Chinese.

mod text;
mod recording;

pub use recording::{Broken, Chance, Mark, Message, Recording, Scale, Span, Tone};
pub use text::{Language, Text};
