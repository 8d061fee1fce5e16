//! The variants of an embedded figure as its reader sees them: the chosen one, and its numbers.

use std::rc::Rc;
use switchyard_text::Message;
use switchyard_view::embed::variants::Variants;

/// The variants of the figure.
#[derive(Clone, Debug, PartialEq)]
pub struct ShownVariants {
    /// The variants and the readouts that the author has asked for.
    pub variants: Rc<Variants>,
    /// The index of the chosen variant.
    pub chosen: usize,
    /// The numbers of the run that is shown.
    pub numbers: Numbers,
}

/// The values of a figure's readouts.
#[derive(Clone, Debug, PartialEq)]
pub enum Numbers {
    /// The run is still being measured.
    Pending,
    /// The value of each readout, if the run has one.
    Known(Vec<Option<f64>>),
    /// The run cannot be measured, for this reason.
    Failed(Message),
}
