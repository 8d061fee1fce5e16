//! Output formats of a run: summaries, tables and traces.
//!
//! The description continues in [`mod@switchyard_api::export`].

pub use switchyard_api::export::{Report, text_cell};

pub mod metrics {
    //! Time series as CSV: a row for each metric and interval. Times in seconds.
    //!
    //! The description continues in [`mod@switchyard_api::export::metrics`].

    pub use switchyard_api::export::metrics::write;
}

pub mod ndjson {
    //! The trace as NDJSON: one event per line, each with the candidates of its decision.
    //!
    //! The description continues in [`mod@switchyard_api::export::ndjson`].

    pub use switchyard_api::export::ndjson::{Line, NdjsonWriter};
}

pub mod race {
    //! Formats the results of a race as text, CSV or JSON. A race runs the same workload under
    //! several settings, each called a lane.

    pub use switchyard_api::export::race::{csv, json, text};
}

pub mod shiviz {
    //! The trace as a log for ShiViz. Each event takes two lines: its description, then its host
    //! and vector clock.
    //!
    //! The description continues in [`mod@switchyard_api::export::shiviz`].

    pub use switchyard_api::export::shiviz::VectorClockLog;
}

pub mod summary {
    //! The text summary of a run, for a terminal.

    pub use switchyard_api::export::summary::text;
}

pub mod sweep {
    //! Formats the curves of a load sweep as text, CSV or JSON. A sweep compares several settings,
    //! called lanes, at rising offered load (rho).

    pub use switchyard_api::export::sweep::{csv, json, text};
}

pub mod tasks {
    //! The tasks of a run as CSV, with one row per task in order of arrival. Times are in seconds.

    pub use switchyard_api::export::tasks::Table;
}
