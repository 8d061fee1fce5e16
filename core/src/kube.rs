//! The kube-scheduler: filtering, scoring and preemption, with the reasons for each decision.
//!
//! The description continues in [`mod@switchyard_api::kube`].

pub use switchyard_api::kube::{
    BoundPod, BrokenLinear, Cluster, Container, Decision, DisruptionBudget, Effect, Filter, Funnel,
    Labels, Node, NodeAffinity, NodeId, NodePolicy, NodeTerm, NodeVerdict, Operator, Outcome,
    Plugin, PluginScore, PodId, PodTemplate, PodTerm, Preemption, Profile, Quantities, Reason,
    Rejection, Requirement, SCORE_MAX, Sampling, Scheduler, Search, Selector, SpreadConstraint,
    Status, Strategy, Taint, TemplateId, Tie, Toleration, TolerationOperator, ValidationError,
    Weighted, WhenUnsatisfiable,
};

pub mod hpa {
    //! The horizontal pod autoscaler: how many pods there should be.
    //!
    //! The description continues in [`mod@switchyard_api::kube::hpa`].

    pub use switchyard_api::kube::hpa::{
        Autoscaler, Behavior, PodMeasurement, Policy, PolicyKind, SelectPolicy, Step, Tolerance,
        Usage, replicas_for_average_value, replicas_for_pod_metric, replicas_for_utilization,
        replicas_for_value,
    };
}
