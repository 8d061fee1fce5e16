//! The comparison of two whole runs.
//!
//! A headline's numbers are those of whole runs. Both runs are therefore drawn to their ends,
//! wherever the playhead is.

use super::FinalMetrics;
use super::metric_reader::Metric;
use crate::frame::Frame;

/// The run that is played and its baseline, which differ in one setting. Pairs are in that order.
pub struct Comparison {
    /// The names of the two settings.
    pub names: [String; 2],
    pub(super) results: Option<Results>,
}

pub(super) struct Results {
    pub final_frames: [Frame; 2],
    pub key_metric: [Metric; 2],
}

impl Comparison {
    /// Creates a comparison whose runs are still being simulated.
    pub fn pending(names: [String; 2]) -> Self {
        Self { names, results: None }
    }

    /// Creates the comparison of two finished runs.
    pub fn new(
        names: [String; 2],
        final_frames: [Frame; 2],
        [run, baseline]: [&FinalMetrics; 2],
    ) -> Self {
        let results =
            run.key_metric(baseline).map(|key_metric| Results { final_frames, key_metric });
        Self { names, results }
    }

    /// Returns the names. A narrow canvas has room only for the value in "Time slice = 2 s".
    pub(super) fn fitted_names(&self, is_narrow: bool) -> [&str; 2] {
        self.names.each_ref().map(|name| match name.rsplit_once(" = ") {
            Some((_, value)) if is_narrow => value,
            _ => name.as_str(),
        })
    }

    pub(super) fn final_frames(&self) -> Option<&[Frame; 2]> {
        self.results.as_ref().map(|results| &results.final_frames)
    }
}
