//! Schedules, which are explicit step sequences for a protocol's replicas, and the random and
//! exhaustive searches over them.

use super::condition::{Condition, any_violation_text};
use super::guarantee::Guarantee;
use super::protocol_params;
use super::random_walk::{random_walk, replay_until, shrink_steps};
use super::replicas::replay::{Replay, replay_steps};
use super::replicas::{
    Host as _, Replicas, Step, describe_steps, etcd_trace, is_name_of, record_steps,
};
use super::timed_walk::timed_walk;
use serde::{Deserialize, Serialize};
use switchyard_base::hint::{spelling_hint, truncate_for_message};
use switchyard_base::rng::Rng;
use switchyard_consensus::{CONTROL_NODES_MAX, ControlPolicy, Invariant, message_names, profile};
use switchyard_diagram::{FailureEstimate, Recording, Text, text};
use switchyard_explore::{
    Expect, Model, Progress, Property, Report, SearchLimits, explore, fingerprint,
};
use switchyard_scenario::Problem;
use switchyard_scenario::is_default;

const STEPS_MAX: usize = 200;
/// The largest bound on the drift of clocks.
const DRIFT_MAX: f64 = 0.5;
const PROPERTIES_MAX: usize = 16;
/// The maximum length of an untimed random walk.
const WALK_STEPS: usize = 40;
/// The number of steps by which a sampled continuation may outlast the original run.
const EXTRA_STEPS: usize = 5;
/// The predicate of the property that a leader is elected.
const HAS_LEADER: &str = "1 leader";

/// An untimed system of replicas, and the sequence of steps to apply to it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Schedule {
    /// The protocol, as in a scheduler scenario. Its durations matter only if `at_most.drift` is
    /// set.
    pub control: ControlPolicy,
    /// The number of additional replicas that receive the log but do not vote.
    #[serde(default, skip_serializing_if = "is_default")]
    pub learners: u8,
    /// The steps to replay. Searches ignore them and begin at the initial state.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<Step>,
    /// The bounds that keep an exploration finite.
    #[serde(default, skip_serializing_if = "is_default")]
    pub at_most: Budget,
    /// Predicates that must hold in every explored state.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub always: Vec<String>,
    /// Predicates that must hold in at least one explored state.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sometimes: Vec<String>,
    /// Predicates that must hold in some state on every path.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub eventually: Vec<String>,
}

/// Limits on the number of steps of each kind on one explored path, and on clock drift.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Budget {
    /// The limit on elections that a replica is told to start.
    campaigns: u8,
    timeouts: u8,
    heartbeats: u8,
    timers: u8,
    writes: u8,
    reads: u8,
    restarts: u8,
    duplicates: u8,
    /// The maximum drift of a clock, as a fraction. Setting it enables the timing model for leases.
    #[serde(skip_serializing_if = "Option::is_none")]
    drift: Option<f64>,
}

// A checked schedule's drift is never NaN.
impl Eq for Budget {}

impl Default for Budget {
    fn default() -> Self {
        Self {
            campaigns: 2,
            timeouts: 0,
            heartbeats: 0,
            timers: 0,
            writes: 0,
            reads: 0,
            restarts: 0,
            duplicates: 0,
            drift: None,
        }
    }
}

impl Budget {
    /// Returns the limits indexed by [`Step::kind_index`], with `None` for the steps that deliver
    /// or drop messages.
    fn by_step_kind(self) -> [Option<u8>; Step::KIND_COUNT] {
        let Self {
            campaigns,
            timeouts,
            heartbeats,
            timers,
            writes,
            reads,
            restarts,
            duplicates,
            ..
        } = self;
        // An exchange delivers a message and its reply, and a talk all messages among some
        // replicas.
        let [deliveries, exchanges, drops, talks] = [None; 4];
        [
            Some(campaigns),
            Some(timeouts),
            Some(heartbeats),
            Some(timers),
            Some(writes),
            Some(reads),
            Some(restarts),
            deliveries,
            exchanges,
            Some(duplicates),
            drops,
            talks,
        ]
    }
}

/// A random walk that meets the search condition, after shrinking.
pub(super) struct ShrunkWalk {
    pub schedule: Schedule,
    /// The length of the walk before shrinking.
    pub steps_before: usize,
    /// A description of the steps, followed by the verdict.
    pub storyboard: Vec<Text>,
}

impl Schedule {
    pub(super) fn new(control: ControlPolicy) -> Self {
        let (always, sometimes, eventually) = Default::default();
        Self {
            control,
            learners: 0,
            steps: Vec::new(),
            at_most: Budget::default(),
            always,
            sometimes,
            eventually,
        }
    }

    pub(super) fn check(&self) -> Result<(), Problem> {
        let invalid = |path: &str, message: String| {
            Err(Problem {
                path: format!("schedule.{path}"),
                message: switchyard_text::Message::verbatim(message),
            })
        };

        let plan = self.control.build();
        let Some(capabilities) = self.control.abilities() else {
            return invalid("control", "expected a protocol, such as raft".to_owned());
        };
        if let Err((key, message)) = plan.check() {
            return invalid(&format!("control.{}.{key}", self.control.key()), message.into());
        }
        if self.learners > 0 && !capabilities.membership {
            return invalid("learners", "this protocol has no learners".to_owned());
        }
        if plan.nodes() + usize::from(self.learners) > CONTROL_NODES_MAX as usize {
            return invalid(
                "learners",
                format!("expected at most {CONTROL_NODES_MAX} replicas in all"),
            );
        }

        if self.steps.len() > STEPS_MAX {
            return invalid("steps", format!("expected at most {STEPS_MAX}"));
        }
        if self.at_most.drift.is_some_and(|drift| !(0.0..=DRIFT_MAX).contains(&drift)) {
            return invalid("at_most.drift", format!("expected 0 to {DRIFT_MAX}"));
        }
        self.check_messages()?;

        let names = self.initial_replicas(false).names();
        for (key, _, predicates) in self.predicates() {
            if predicates.len() > PROPERTIES_MAX {
                return invalid(key, format!("expected at most {PROPERTIES_MAX}"));
            }
            for (index, predicate) in predicates.iter().enumerate() {
                if let Err(message) = Condition::parse(predicate, &names) {
                    return invalid(&format!("{key}.{index}"), message);
                }
            }
        }
        Ok(())
    }

    fn check_messages(&self) -> Result<(), Problem> {
        let protocol = self.control.build().params().expect("the protocol was checked first");
        let message_kinds: Vec<_> = message_names(&self.control).collect();
        for (index, step) in self.steps.iter().enumerate() {
            if let Step::Deliver(message_ref)
            | Step::Exchange(message_ref)
            | Step::Duplicate(message_ref) = step
                && !message_kinds.iter().any(|kind| is_name_of(&protocol, kind, &message_ref.kind))
            {
                let key = self.control.key();
                let kind = truncate_for_message(&message_ref.kind);
                let expected = message_kinds.join(", ");
                let message = format!(
                    "{key} has no message {kind:?}: expected one of {expected}{}",
                    spelling_hint(&message_ref.kind, &message_kinds)
                );
                return Err(Problem {
                    path: format!("schedule.steps.{index}"),
                    message: switchyard_text::Message::verbatim(message),
                });
            }
        }
        Ok(())
    }

    fn predicates(&self) -> [(&'static str, Expect, &[String]); 3] {
        [
            ("always", Expect::Always, &self.always),
            ("sometimes", Expect::Sometimes, &self.sometimes),
            ("eventually", Expect::Eventually, &self.eventually),
        ]
    }

    fn initial_replicas(&self, recorded: bool) -> Replicas {
        Replicas::new(&self.control, self.learners.into(), self.drift_ppm(), recorded)
    }

    pub(super) fn is_timed(&self) -> bool {
        self.at_most.drift.is_some()
    }

    /// Returns this schedule with the timing model enabled. The drift defaults to what the protocol
    /// allows, rounded down to a whole percent.
    pub(super) fn with_timing_model(&self) -> Self {
        let percent = self.control.build().drift_allowed_ppm().unwrap_or(0) / 10_000;
        self.with_drift(self.at_most.drift.or(Some(DRIFT_MAX.min(f64::from(percent) / 100.0))))
    }

    fn with_drift(&self, drift: Option<f64>) -> Self {
        Self { at_most: Budget { drift, ..self.at_most }, ..self.clone() }
    }

    fn drift_ppm(&self) -> Option<u32> {
        self.at_most.drift.map(|drift| (drift * 1e6 + 0.5) as u32)
    }

    fn drifts_too_far(&self) -> bool {
        self.drift_ppm()
            .zip(self.control.build().drift_allowed_ppm())
            .is_some_and(|(drift, allowed)| drift > allowed)
    }

    fn guarantees(&self) -> impl Iterator<Item = Guarantee> {
        // A protocol's profile lists the invariants that it promises beyond the common ones.
        let protocol_invariants =
            profile(self.control.key()).map_or(&[][..], |profile| profile.promises);
        let task_invariants = [Invariant::ExactlyOnce, Invariant::Fencing];
        let common = Invariant::COMMON.into_iter().filter(move |it| !task_invariants.contains(it));
        let election_rules: &[_] = if self.is_timed() && self.control.key() == "raft" {
            &[Guarantee::ElectionTimer, Guarantee::PreVoteTerm]
        } else {
            &[]
        };
        common
            .chain(protocol_invariants.iter().copied())
            .map(Guarantee::Log)
            .chain([Guarantee::CommitConsistency, Guarantee::Linearizability])
            .chain(election_rules.iter().copied())
    }

    pub(super) fn suggested_conditions(&self) -> Vec<Text> {
        let violations = self.guarantees().map(Guarantee::violation_text);
        [any_violation_text()]
            .into_iter()
            .chain(violations)
            .chain([text!("two leaders", "同时有两个领导者")])
            .collect()
    }

    /// Replays the steps and records them for a space-time diagram, whose `facts` are remarks on
    /// the run.
    pub(super) fn recording(&self) -> Recording {
        let mut recording = record_steps(self.initial_replicas(true), &self.control, &self.steps);
        if self.drifts_too_far() {
            recording.facts.push(protocol_params::excess_drift_text());
        }
        recording
    }

    pub(super) fn replay(&self) -> Replay {
        replay_steps(self.initial_replicas(true), &self.control, &self.steps)
    }

    pub(super) fn etcd_trace(&self) -> crate::EtcdTrace {
        etcd_trace(self.initial_replicas(true), &self.steps)
    }

    pub(super) fn parse_condition(&self, text: &str) -> Result<Condition, String> {
        Condition::parse(text, &self.initial_replicas(false).names())
    }

    /// Runs the random walk for `seed`. If it meets `condition`, returns it shrunk, with the
    /// parameters reset to those of `original` where possible.
    pub(super) fn find_counterexample(
        mut self,
        original: &Self,
        condition: &Condition,
        seed: u64,
    ) -> Option<ShrunkWalk> {
        let except_stale_reads = Condition::AnyExcept(Guarantee::Linearizability);
        let allows_stale_reads = matches!(condition, Condition::AnyViolation)
            && protocol_params::reads_locally(&self.control);
        let condition = if allows_stale_reads { &except_stale_reads } else { condition };

        let mut rng = Rng::stream(seed, "walk");
        let steps = if self.is_timed() {
            timed_walk(self.initial_replicas(false), condition, &mut rng)?
        } else {
            random_walk(self.initial_replicas(false), condition, WALK_STEPS, &mut rng)?
        };

        let steps_before = steps.len();
        let steps = shrink_steps(&self.initial_replicas(false), steps, condition);
        self.revert_unneeded(original, |schedule| {
            replay_until(&schedule.initial_replicas(false), &steps, condition).is_some()
        });
        self.steps = shrink_steps(&self.initial_replicas(false), steps, condition);
        let (final_state, _) = replay_until(&self.initial_replicas(false), &self.steps, condition)?;
        let violation = final_state.violation.map(|(guarantee, _)| guarantee);

        let learners =
            (self.learners != original.learners).then(|| format!("learners: {}", self.learners));
        let drift = match self.at_most.drift {
            Some(drift) if !original.is_timed() => Some(format!("at_most.drift: {drift}")),
            _ => None,
        };
        let changes = protocol_params::describe_changes(
            &original.control,
            &self.control,
            learners.into_iter().chain(drift),
        );
        let verdict = [condition.verdict_text(violation)]
            .into_iter()
            .chain(protocol_params::violation_causes(&self.control, violation))
            .chain(changes)
            .chain(self.drifts_too_far().then(protocol_params::excess_drift_text));

        let mut storyboard =
            describe_steps(self.initial_replicas(true), &self.control, &self.steps);
        storyboard.push(protocol_params::join_sentences(verdict));
        Some(ShrunkWalk { schedule: self, steps_before, storyboard })
    }

    /// Restores each setting of `original` under which `holds` stays true. If the original drift
    /// cannot be restored, tries a drift of 0.
    fn revert_unneeded(&mut self, original: &Self, holds: impl Fn(&Self) -> bool) {
        if holds(&Self { learners: original.learners, ..self.clone() }) {
            self.learners = original.learners;
        }
        if let Some(simpler) = [original.at_most.drift, Some(0.0)]
            .map(|drift| self.with_drift(drift))
            .into_iter()
            .find(&holds)
        {
            *self = simpler;
        }
        let mut holds_with = |control: &ControlPolicy| {
            let reverted = Self { control: control.clone(), ..self.clone() };
            (!reverted.drifts_too_far() || self.drifts_too_far()) && holds(&reverted)
        };
        self.control = protocol_params::revert_unneeded(
            &original.control,
            self.control.clone(),
            &mut holds_with,
        );
    }

    /// Estimates the probability of `condition` after each step, from random walks that are a
    /// little longer than the rest of the run.
    pub(super) fn estimate_probabilities(
        &self,
        condition: &str,
        samples: u32,
    ) -> Result<Vec<FailureEstimate>, String> {
        let mut replicas = self.initial_replicas(false);
        let parsed = Condition::parse(condition, &replicas.names())?;
        let (_, length) = replay_until(&replicas, &self.steps, &parsed)
            .ok_or_else(|| super::never_happens_error(condition))?;

        let estimate = |taken: usize| {
            let last = taken
                .checked_sub(1)
                .map(|last| &self.steps[last])
                .filter(|step| replicas.take_step(step));

            let remaining = (length - taken + EXTRA_STEPS).min(WALK_STEPS);
            let meets_condition = |sample: &u32| {
                random_walk(
                    replicas.clone(),
                    &parsed,
                    remaining,
                    &mut Rng::stream((*sample).into(), "future"),
                )
                .is_some()
            };
            let hits = (0..samples).filter(meets_condition).count() as u32;
            FailureEstimate {
                at: taken as i64,
                hits,
                samples,
                causes: last.map(|step| step.describe(&self.control)).into_iter().collect(),
            }
        };
        Ok((0..=length).map(estimate).collect())
    }

    /// Returns the states that can follow `prefix`, whose steps do not count against the budget.
    /// A step that cannot be taken is an error, unless it follows a violation, which ends the run.
    pub(super) fn state_space(&self, prefix: &[Step]) -> Result<StateSpace, String> {
        let mut start = self.initial_replicas(false);
        let has_leader = Condition::parse(HAS_LEADER, &start.names())?;
        let mut taken = Vec::new();
        let mut steps_to_leader = start.meets(&has_leader).then_some(0);
        for (number, step) in (1..).zip(prefix) {
            if start.take_step(step) {
                taken.push(step.clone());
                if steps_to_leader.is_none() && start.meets(&has_leader) {
                    steps_to_leader = Some(taken.len());
                }
            } else if start.violation.is_none() {
                return Err(format!(
                    "step {number} cannot be taken: {step}; switchyard draw shows the steps before it"
                ));
            }
        }

        let limits = self.at_most.by_step_kind();
        let budget = std::array::from_fn(|kind_index| {
            limits[kind_index].map(|max| max.saturating_add(start.step_counts[kind_index]))
        });

        let mut properties: Vec<_> = self
            .guarantees()
            .map(|it| (it.name(), Expect::Always, PropertyCheck::NotViolated(it)))
            .collect();
        let election_in_prefix = steps_to_leader.map(|steps| (properties.len(), steps));
        let mut named_predicates =
            vec![(text!("a leader is elected", "选出了领导者"), Expect::Sometimes, HAS_LEADER)];
        for (_, expect, predicates) in self.predicates() {
            named_predicates.extend(
                predicates
                    .iter()
                    .map(|predicate| (Text::untranslated(predicate), expect, predicate.as_str())),
            );
        }
        for (name, expect, predicate) in named_predicates {
            let check = match Condition::parse(predicate, &start.names())? {
                // Elsewhere the name of a property stands for its violation, which no start has.
                Condition::Violation(guarantee)
                    if expect == Expect::Always && guarantee.is_named(predicate.trim()) =>
                {
                    if !self.guarantees().any(|checked| checked == guarantee) {
                        return Err(format!("always: this schedule cannot check {predicate}"));
                    }
                    PropertyCheck::NotViolated(guarantee)
                }
                condition => PropertyCheck::Meets(condition),
            };
            properties.push((name, expect, check));
        }
        if self.at_most.writes > 0 {
            properties.push((
                text!("a write is answered", "写入得到答复"),
                Expect::Sometimes,
                PropertyCheck::WriteAnswered,
            ));
        }
        Ok(StateSpace { prefix: taken, election_in_prefix, start, budget, properties })
    }
}

enum PropertyCheck {
    NotViolated(Guarantee),
    Meets(Condition),
    WriteAnswered,
}

/// All interleavings of a schedule's replicas within its budget.
pub(super) struct StateSpace {
    /// The steps that lead to `start`.
    prefix: Vec<Step>,
    /// If `prefix` elects a leader, the index of that property and the number of steps it takes.
    election_in_prefix: Option<(usize, usize)>,
    start: Replicas,
    budget: [Option<u8>; Step::KIND_COUNT],
    properties: Vec<(Text, Expect, PropertyCheck)>,
}

impl StateSpace {
    /// Searches the states. Each reported path is a complete schedule, including the prefix and any
    /// steps that expose a stale read.
    pub fn explore(
        &self,
        limits: &SearchLimits,
        progress: &mut dyn FnMut(Progress) -> bool,
    ) -> Report<Step> {
        let mut report = explore(self, limits, progress);
        for (finding, (.., check)) in report.findings.iter_mut().zip(&self.properties) {
            let Some(path) = &mut finding.path else { continue };
            if matches!(check, PropertyCheck::NotViolated(Guarantee::Linearizability)) {
                let end = path.iter().try_fold(self.start(), |state, step| self.next(&state, step));
                path.extend(end.and_then(|end| end.probe_stale_read()).unwrap_or_default());
            }
            *path = [&self.prefix[..], path].concat();
        }

        // A leader that the prefix has elected counts even if it no longer leads at the start.
        if let Some((property, steps)) = self.election_in_prefix {
            report.findings[property].path.get_or_insert_with(|| self.prefix[..steps].to_vec());
        }
        report
    }

    pub fn property_names(&self) -> Vec<Text> {
        self.properties.iter().map(|(name, ..)| name.clone()).collect()
    }
}

impl Model for StateSpace {
    type State = Replicas;
    type Step = Step;

    fn start(&self) -> Replicas {
        self.start.clone()
    }

    fn steps(&self, state: &Replicas, steps: &mut Vec<Step>) {
        state.enabled_steps(steps);
        steps.retain(|step| {
            self.budget[step.kind_index()]
                .is_none_or(|max| state.step_counts[step.kind_index()] < max)
        });
    }

    fn next(&self, state: &Replicas, step: &Step) -> Option<Replicas> {
        let mut next = state.clone();
        next.take_step(step).then_some(next)
    }

    /// Hashes the state with the budget used, which determines the enabled steps, and with the
    /// predicates' values, which can depend on the last step's events.
    fn fingerprint(&self, state: &Replicas) -> u64 {
        let used: [u8; Step::KIND_COUNT] = std::array::from_fn(|kind_index| {
            self.budget[kind_index].map_or(0, |_| state.step_counts[kind_index])
        });
        let met = self.properties.iter().fold(0_u64, |bits, (.., check)| match check {
            PropertyCheck::Meets(condition) => bits << 1 | u64::from(state.meets(condition)),
            PropertyCheck::NotViolated(_) | PropertyCheck::WriteAnswered => bits,
        });
        fingerprint(&(state, used, met))
    }

    fn properties(&self) -> Vec<Property> {
        let name = |check: &PropertyCheck| {
            if let PropertyCheck::NotViolated(guarantee) = check {
                guarantee.key()
            } else {
                "sentence"
            }
        };
        self.properties
            .iter()
            .map(|(_, expect, check)| Property { name: name(check), expect: *expect })
            .collect()
    }

    fn holds(&self, property: usize, state: &Replicas) -> bool {
        let (.., check) = &self.properties[property];
        match check {
            PropertyCheck::NotViolated(Guarantee::Linearizability)
                if state.probe_stale_read().is_some() =>
            {
                false
            }
            PropertyCheck::NotViolated(guarantee) => {
                state.violation.is_none_or(|(violation, _)| violation != *guarantee)
            }
            PropertyCheck::Meets(condition) => state.meets(condition),
            PropertyCheck::WriteAnswered => state.has_answered_a_write(),
        }
    }
}
