//! A session: an interactive run of a scenario that can go forward and back, take input, and
//! branch.
//!
//! The description continues in [`mod@switchyard_api::session`].

pub use switchyard_api::session::{
    ActionRejected, AdvanceOutcome, BRANCHES_MAX, BranchId, BranchPoint, BranchTree, BranchView,
    BreakpointHit, EVENTS_MAX, IntermediateHash, MetricDiff, ReplayDivergence, ScenarioSource,
    Session, SharedBranch, UserAction, ViewDiff, Watch, diff_views,
};
