//! The names that types, functions, constants and modules had in earlier releases, by the module
//! that exports them. They exist only for other programs: `cargo xtask lint` compiles our own code
//! without this file. Renamed methods are in the `compat.rs` of the crate that defines their type.

pub mod root {
    pub use crate::event_queue as pending;
}

pub mod admit {
    pub use crate::admit::QueueHead as Head;
}

pub mod batch_gang {
    pub use crate::batch::gang::start_times as starts;
}

pub mod batch_reclaim {
    pub use crate::batch::reclaim::PreemptionRule as Preempts;
}

pub mod batch_room {
    pub use crate::batch::room::FreeCapacity as Room;
}

pub mod batch_speculate {
    pub use crate::batch::speculate::{LateScheduler as Late, TaskProgress as Running};
}

pub mod builtin_shown {
    pub use crate::builtin::shown::{
        PolicySlot as Slot, best_example as shown, demonstrates_policy as shows,
        evaluate_expectations as outcome, neighbours as beside,
    };
}

pub mod builtin {
    pub use crate::builtin::default_scenario as opening;
}

pub mod causality {
    pub use crate::causality::EdgeKind as How;
}

pub mod class {
    pub use crate::class::GradedClass as Class;
}

pub mod clock {
    pub use crate::clock::{
        LONGEST_MICROS as LONGEST, MICROS_PER_SECOND as SECOND, ParseDurationError as BadDuration,
        seconds_per_unit as unit,
    };
}

pub mod cluster {
    pub use crate::cluster::{
        CapacityReport as Fits, ClusterError as Refusal, Explanation as Why, FreedNode as Freed,
        KeptNode as Kept, NameHandling as Names, NamedCount as Group, PendingPodGroup as Pending,
        StrandedResource as Stranded, export_for_sharing as shared, fill_template as fill,
        format_amount as amount, format_duration as span, format_name_list as listed,
    };
}

pub mod consensus_quorum {
    pub use crate::consensus::quorum::{
        majority_index as reached_by, majority_vote_result as vote_among, quorum_index as reached,
        vote_result as vote,
    };
}

pub mod consensus_raft {
    pub use crate::consensus::raft::{PresetRole as SettingRole, PresetState as Setting};
}

pub mod consensus {
    pub use crate::consensus::{
        COMPARISON_ROWS as ROSETTA, CONTROL_NODES_MAX as CONTROL_NODES, Capabilities as Abilities,
        CommonParams as Common, ControlPlaneConfig as Plan, DEFAULT_SESSIONS_MAX as SESSIONS,
        DecisionKind as Milestone, MISTAKE_PARAM_KEY as MISTAKE, MessagePurpose as Purpose,
        PeerMessage as Letter, ProtocolParams as Settings, ProtocolTimer as Named,
        SESSION_REPLIES_MAX as REPLIES, StartupConfig as Boot, StorageSummary as Stored,
        TimerPurpose as Alarm, VIEW_LOG_TERMS_MAX as LOG_SHOWN, message_names as messages,
    };
}

pub mod cost {
    pub use crate::cost::{WORKER_COUNT_RANGE as WORKERS, scale_to_workers as scaled};
}

pub mod detect {
    pub use crate::detect::{DetectionMethod as Method, PeerMessageKind as Kind};
}

pub mod event_queue {
    pub use crate::event_queue::{EventQueue as Pending, EventRank as Rank};
}

pub mod exercise {
    pub use crate::exercise::{
        CodeError as Refused, CodeExerciseRules as Coding, GradingState as Judging,
        LocalisedText as Words, ReplayMatch as Replayed, RuleViolation as Foul,
        SUPPORTED_INPUTS as INPUTS, TestVerdict as Judged, VerifiedSolution as Solved,
        exercise_name_in_code as name_in, find_by_scenario as of_scenario,
        student_id_in_code as student_in,
    };
}

pub mod expect {
    pub use crate::expect::{
        ExpectationResult as Claim, check_expectations as claims, expectation_value as value,
        measured_value as measured, metric_value as figure,
    };
}

pub mod export_database_interval {
    pub use crate::export::database::interval::{
        format_estimate as spread, mean_and_bounds as numbers,
    };
}

pub mod export_database {
    pub use crate::export::database::{
        APPLICATION_ID as APPLICATION, EarlyStopRule as Stop, RunInputs as Origin,
        RunResults as End, RunStatus as Reached, SweepDesign as Design,
    };
}

pub mod export_document {
    pub use crate::export::document::ReportProvenance as MadeBy;
}

pub mod export_funnels {
    pub use crate::export::funnels::FunnelWriter as Funnels;
}

pub mod export_lives {
    pub use crate::export::lives::{LifecycleTracker as Lives, TaskLifecycle as Life};
}

pub mod export_ndjson {
    pub use crate::export::ndjson::NdjsonWriter as Lines;
}

pub mod export_shiviz {
    pub use crate::export::shiviz::VectorClockLog as Clocks;
}

pub mod export_summary {
    pub use crate::export::summary::text_with_progress as with_progress;
}

pub mod graph {
    pub use crate::graph::{DEPENDENCIES_MAX as EDGES, DependencyError as Fault};
}

pub mod guard {
    pub use crate::guard::EndedAttempt as Ended;
}

pub mod hint {
    pub use crate::hint::{
        spelling_hint as hint, truncate_chars as cut, truncate_for_message as short,
    };
}

pub mod homework {
    pub use crate::homework::STYLE_SHEET as STYLE;
}

pub mod import {
    pub use crate::import::{
        FileLoader as Beside, InputStream as Incoming, decode_file as text,
        open_with_loader as open_beside,
    };
}

pub mod jobs_table {
    pub use crate::jobs::table::{
        CellError as Fault, ParsedJobs as Reading, decode_rules as rules_of,
        encode_rules as rules_text, format_micros as number, parse_jobs as read,
        parse_micros as micros, split_pasted_rows as pasted,
    };
}

pub mod jobs {
    pub use crate::jobs::{
        GanttBar as Bar, JobTimes as Times, SchedulingProblem as Plan, SchedulingRules as Rules,
    };
}

pub mod kube_hpa {
    pub use crate::kube::hpa::{
        PodMeasurement as Measured, SelectPolicy as Select,
        replicas_for_average_value as by_value_per_pod, replicas_for_pod_metric as by_pod_value,
        replicas_for_utilization as by_utilization, replicas_for_value as by_value,
    };
}

pub mod kube {
    pub use crate::kube::{
        BoundPod as Bound, DisruptionBudget as Budget, ValidationError as Invalid,
    };
}

pub mod lab_storm {
    pub use crate::lab::storm::{
        FaultGenerator as Kind, FaultStorm as Storm, LOG_SAFETY_FAULTS as AGAINST_SAFETY,
        READ_AND_LIVENESS_FAULTS as AGAINST_CLIENTS, WORKER_FAULTS as AGAINST_WORKERS,
    };
}

pub mod lab_store {
    pub use crate::lab::store::{
        ConflictResolution as Versions, ConsistencyLevel as Level, Counterexample as Caught,
        DataModel as Style, LinkDelay as Slow, OperationMix as Mix, RecipeKind as Kind,
    };
}

pub mod lab_threat {
    pub use crate::lab::threat::{
        Capability as Power, ScheduledAttack as Attempt, ThreatScenario as Threat,
    };
}

pub mod lab {
    pub use crate::lab::{
        Counterexample as Catch, LabInput as Subject, LabInputInfo as About,
        PropertyOutcome as Outcome, SearchLimits as Limits, TextbookModel as Textbook,
    };
}

pub mod ledger {
    pub use crate::ledger::{
        ContainerCommand as Deed, ContainerReport as Told, RETAINED_TASK_RECORDS as RETAINED,
        ReportOrder as Standing, TaskRecord as Record,
    };
}

pub mod optimize_fit {
    pub use crate::optimize::fit::{
        ShareScale as Shares, bin_count as bins, choose_bin as choose, packing_order as ordered,
    };
}

pub mod optimize_list {
    pub use crate::optimize::list::map_tasks as map;
}

pub mod optimize_vector_packing {
    pub use crate::optimize::vector_packing::bin_count_lower_bound as bound;
}

pub mod optimize {
    pub use crate::optimize::{BestSolution as Best, SearchResult as Search};
}

pub mod partition_moved {
    pub use crate::partition::moved::fixed_slots as slots;
}

pub mod partition {
    pub use crate::partition::ShardLayout as Layout;
}

pub mod place {
    pub use crate::place::TaskGraphInfo as Outline;
}

pub mod policy {
    pub use crate::policy::ScoreUnit as Measure;
}

pub mod predicate {
    pub use crate::predicate::{
        EventCategories as Happened, EventCategory as Happening, ExpectationTarget as Subject,
        MetricValidator as Knows, NodeGauge as Gauge, NodeGroup as Who, ParseError as Mistake,
        ValidNames as Names, canonical_metric_key as released_name,
        metric_display_name as plain_name,
    };
}

pub mod predict {
    pub use crate::predict::TaskFeatures as Features;
}

pub mod progress {
    pub use crate::progress::UnfinishedWork as Unfinished;
}

pub mod queue {
    pub use crate::queue::{
        EnqueueReason as Entrance, PlacedTask as Held, RemainingWork as Left,
        level_of_key as level_of,
    };
}

pub mod race {
    pub use crate::race::{
        BetterDirection as Better, DEFAULT_LOAD_COUNT as POINTS, DivergenceDetector as Divergence,
        LANE_COUNT_RANGE as LANES, LaneAtLoad as Cell, LoadPoint as Point,
        MinimumSearch as FewestSearch, MinimumSearchPlan as FewestPlan,
        MinimumSearchResults as Findings, PairedComparison as Paired, RACE_METRICS as FIGURES,
        RaceError as Refused, RaceMetric as Figure, SEED_COUNT_RANGE as SEEDS,
        TURNAROUND_STATISTICS as MEASURES, TaskTransition as Move, TurnaroundStatistic as Measure,
        WorkCounts as Work, WorkerAction as Doing, combine_axes as product,
        frontier_without_shortfalls as frontier_without, mark_best as best, offered_load as load,
        parse_axis as axis, parse_loads as loads, parse_setting as setting,
        scale_to_load as at_load, settings_from_link as of_link,
        settings_from_policies as of_policies, settings_from_protocols as of_protocols,
    };
}

pub mod retry {
    pub use crate::retry::PendingRetry as Turn;
}

pub mod scale_vertical {
    pub use crate::scale::vertical::{
        DEFAULT_MARGIN as MARGIN, DEFAULT_MIN_MILLICORES as MINIMUM, UsageHistogram as History,
    };
}

pub mod scale_expander {
    pub use crate::scale::expander::ScaleUpOption as Offer;
}

pub mod scale_unneeded {
    pub use crate::scale::unneeded::{ScaleDownRule as Rule, UnneededSince as Unneeded};
}

pub mod scenario {
    pub use crate::scenario::{
        ALL_PEERS as ALL, AddedScenarioKeys as Additions, BATCH_METRICS as BATCH_FIGURES,
        CLIENT_PREFIX as CLIENT, ChecksumPolicy as Checksums, ControlReadMode as ReadWay,
        DATA_NODES_MAX as DATA_NODES, DISK_METRICS as DISK_FIGURES,
        DeclaredAttributes as TaskTraits, DirectedLink as Way, ELASTIC_METRICS as ELASTIC_FIGURES,
        GeoLocation as Place, HorizontalScaling as Horizontal, LISTED_TASKS_MAX as TASKS,
        MembershipMethod as ChangeWay, OTHER_CONTROL_NODES as OTHERS,
        RESILIENCE_METRICS as RESILIENCE_FIGURES, RUN_METRICS as FIGURES,
        SCENARIO_CONTAINERS_MAX as CONTAINERS, SCENARIO_NODES_MAX as NODES,
        SCENARIO_SERVICES_MAX as SERVICES, SCENARIO_STEPS_MAX as STEPS,
        SINGLE_CONTROL_NODE as CONTROL, ScalingBehaviour as Pace, ScheduledMinimum as Scheduled,
        TimedCondition as Spell, WORKLOAD_SOURCES_MAX as SOURCES,
    };
}

pub mod script {
    pub use crate::script::{
        ScriptError as Fault, ScriptFailure as Halt, ScriptIdentifier as Name,
        compile_and_list_params as sliders, score_to_number as number,
    };
}

pub mod session {
    pub use crate::session::{
        ActionRejected as Rejected, AdvanceOutcome as Advanced, BRANCH_NAME_MAX as NAME_MAX,
        BranchPoint as Parting, BranchTree as Tree, BreakpointHit as Hit,
        INTERMEDIATE_HASHES_MAX as MARKS_MAX, IntermediateHash as Mark, MetricDiff as Differs,
        ReplayDivergence as Departure, SharedBranch as Offshoot, UserAction as Deed,
        ViewDiff as Contrast, diff_views as contrast,
    };
}

pub mod standby_markov {
    pub use crate::standby::markov::AvailabilityChain as Chain;
}

pub mod stats {
    pub use crate::stats::{
        CpuMeters as Meters, MAX_EXACT_SAMPLES as EXACT, TailLatencies as Tails, TaskFlow as Flow,
        TaskSample as Sample, TrendBuilder as Gatherer, jain_index as jain,
    };
}

pub mod subject {
    pub use crate::subject::PictureKind as Subject;
}

pub mod swarm {
    pub use crate::swarm::random_fault_steps as steps;
}

pub mod trace {
    pub use crate::trace::{
        CandidateId as Who, CandidateVerdict as Verdict, ChecksumPolicy as Checksums,
        DecisionCandidate as Candidate, DecisionReason as Why, DisplacementReason as Displaced,
        ExitReason as Exit, RECORDED_CANDIDATES_MAX as CANDIDATES, ReconfiguredPart as Part,
        ResilienceEvent as Incident, RetirementReason as Retirement, ScalingEvent as Adjustment,
    };
}

pub mod view {
    pub use crate::view::{
        AutoscalerIteration as ScalingTurn, AvailabilityMetrics as AvailabilityFigures,
        ClientMetrics as ClientFigures, ContainerCounts as ContainerTally,
        ControlCounts as ControlTally, CpuRecommendation as RequestAdvice,
        DetectorMetrics as DetectorFigures, DiskMetrics as DiskFigures,
        DrainBlockerView as ProtectedView, HealingMetrics as HealingFigures,
        MAX_ITEMS_SHOWN as SHOWN, PoolMetrics as PoolFigures, ProbeMetrics as ProbeFigures,
        ShardMetrics as DataFigures, TaskCounts as Tally, TaskPhase as Stretch,
        TaskSummary as Summary, TierMetrics as LayerFigures,
    };
}
