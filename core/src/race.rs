//! Races. A race runs the same tasks under 2 to 6 settings, called lanes, in lockstep and compares
//! the results.
//!
//! The description continues in [`mod@switchyard_api::race`].

pub use switchyard_api::race::{
    Axis, BetterDirection, Crossing, Curves, Difference, Estimate, FirstDifference,
    LANE_COUNT_RANGE, Lane, LaneAtLoad, LoadPoint, MetricRow, PairedComparison, RACE_METRICS, Race,
    RaceError, RaceMetric, Row, SEED_COUNT_RANGE, Setting, Sweep, TURNAROUND_STATISTICS, Table,
    TaskTransition, TurnaroundStatistic, Unit, WorkCounts, WorkerAction, combine_axes, lanes,
    loads_between, parse_axis, parse_setting, scale_to_load, settings_from_policies,
    settings_from_protocols,
};
