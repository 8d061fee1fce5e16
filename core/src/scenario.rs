//! The scenario format: everything that determines a run.
//!
//! The description continues in [`mod@switchyard_api::scenario`].

pub use switchyard_api::scenario::{
    ALL_PEERS, AdmissionOrder, Affinity, AlarmMetric, AlarmRule, All, Amounts, Arrivals, Autoscale,
    Batch, BatchJob, BatchQueue, BatchStage, Binding, Blocks, Bounds, Budget, CLIENT_PREFIX,
    CacheSpec, Call, Calls, Checkpoints, ChecksumPolicy, Client, Compare, Condition,
    ControlReadMode, Data, DeclaredAttributes, Detect, DirectedLink, Disks, Distribution, Errors,
    EvictionDelay, Expression, FOLLOWER, Fails, Failure, FaultRates, Faults, GATEWAY,
    GangAdmission, GeoLocation, HOSTNAME, Health, HorizontalScaling, Image, Impair, Input, Io,
    IoBurst, Keys, LEADER, Language, LoadChange, Match, MembershipMethod, Message,
    Multiprogramming, Network, NodeAffinity, NodeAffinityPolicy, NodePreference, NodeScaling,
    NodeSpec, NodeTaintsPolicy, Note, OTHER_CONTROL_NODES, OnCrash, Operator, PacePolicy,
    PaceSelect, PodAffinity, PodPreference, PodTerm, Policies, Pool, Portion, Predictive, Problem,
    REGION, RateRow, RateTable, Redundancy, Restart, RestartPolicy, Rollout, RunConfig,
    SINGLE_CONTROL_NODE, ScaleMetric, ScalingBehaviour, Scenario, ScenarioError, ScheduledMinimum,
    ServiceKind, ServiceSpec, ServiceTime, Shared, Slow, Source, Speculation, Spot, Spread, Step,
    Stragglers, Submit, Taint, TaintEffect, TaskSpec, TimedCondition, Toleration,
    TolerationOperator, Unhealthy, Unsatisfied, UpdateStrategy, VERSION, from_text,
};
pub use switchyard_api::script::autoscaler::AutoscalerFamily;
pub use switchyard_api::{partition::Partitioner, scale::expander::Expander};
pub use switchyard_text::{Phrase, Text};

#[cfg(feature = "schema")]
pub use switchyard_api::scenario::schema;
