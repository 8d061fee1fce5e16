//! The trace: the event types, and the sinks that consume a stream of them.
//!
//! The description continues in [`mod@switchyard_api::trace`].

pub use switchyard_api::trace::{
    CandidateId, CandidateVerdict, ChecksumPolicy, DecisionCandidate, DecisionReason, Discard,
    DiskEvent, DisplacementReason, DropReason, Event, EventKind, ExitReason, Fingerprint,
    Invariant, JobEvent, MessageKind, PolicyFamily, RECORDED_CANDIDATES_MAX, ReconfiguredPart,
    RejectReason, RepairMessage, RequeueReason, ResilienceEvent, ResilienceMessage,
    RetirementReason, Rule, ScaleBasis, ScaleLimit, ScalingEvent, Sink, Site, StopReason, Trace,
    Violation,
};
