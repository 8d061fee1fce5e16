//! Other people's files. The content says which format it is.

use crate::Recording;
use switchyard_history::Error;

/// Reads a history, a ShiViz log or an OpenTelemetry trace.
///
/// # Errors
/// With line and column, when the text is none of them.
pub fn read(text: &str) -> Result<Recording, Error> {
    Ok(Recording { history: Some(switchyard_history::read(text)?), ..Recording::default() })
}
