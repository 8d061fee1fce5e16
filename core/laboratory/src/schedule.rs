//! Schedules: a protocol's replicas and the steps that they take, and the searches through other steps.

use super::condition::{Condition, any_violation};
use super::guarantee::Guarantee;
use super::protocol_params;
use super::replicas::{Replicas, Step, etcd_trace, record, storyboard};
use super::timed_walk::timed_walk;
use super::walk::{replay, shorten, walk};
use serde::{Deserialize, Serialize};
use switchyard_base::hint::{hint, short};
use switchyard_base::rng::Rng;
use switchyard_consensus::{CONTROL_NODES, ControlPolicy, Invariant, messages, profile};
use switchyard_diagram::{Chance, Recording, Text, text};
use switchyard_explore::{Expect, Limits, Model, Progress, Property, Report, explore, fingerprint};
use switchyard_scenario::Problem;
use switchyard_scenario::is_default;

const STEPS_MAX: usize = 200;
/// The largest bound on the drift of clocks.
const DRIFT_MAX: f64 = 0.5;
const PROPERTIES_MAX: usize = 16;
/// The steps of one walk of a hunt.
const WALK_STEPS: usize = 40;
/// The steps that a future has beyond the length of the run.
const EXTRA_STEPS: usize = 5;

/// Replicas without a clock, and what happens to them in which order.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Schedule {
    /// The protocol, as in a scenario of the scheduler. Its times matter only with `at_most.drift`.
    pub control: ControlPolicy,
    /// Further replicas, which get the log without a vote.
    #[serde(default, skip_serializing_if = "is_default")]
    pub learners: u8,
    /// What happens. Searches leave them aside and begin at the start.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub steps: Vec<Step>,
    /// What keeps an exploration finite.
    #[serde(default, skip_serializing_if = "is_default")]
    pub at_most: Budget,
    /// Sentences that an exploration expects of every state.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub always: Vec<String>,
    /// Of at least one state.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub sometimes: Vec<String>,
    /// Of some state on every path.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub eventually: Vec<String>,
}

/// How many steps of each kind one path of an exploration may have, and how far clocks may drift.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Budget {
    campaigns: u8,
    timeouts: u8,
    heartbeats: u8,
    timers: u8,
    writes: u8,
    reads: u8,
    restarts: u8,
    duplicates: u8,
    /// The maximum drift of a clock, as a fraction. It switches the model of time on.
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
    /// In the order of [`Step::verb_index`]; none for the kinds that move messages.
    fn by_verb(self) -> [Option<u8>; Step::VERB_COUNT] {
        let Self { campaigns, timeouts, heartbeats, timers, writes, reads, restarts, duplicates, .. } = self;
        let mut all = [None; Step::VERB_COUNT];
        all[..7].copy_from_slice(&[campaigns, timeouts, heartbeats, timers, writes, reads, restarts].map(Some));
        all[9] = Some(duplicates);
        all
    }
}

/// A walk that meets a hunt's condition, shortened.
pub(super) struct ShrunkWalk {
    pub schedule: Schedule,
    pub steps_before: usize,
    pub storyboard: Vec<Text>,
}

impl Schedule {
    pub(super) fn of(control: ControlPolicy) -> Self {
        let (always, sometimes, eventually) = Default::default();
        Self { control, learners: 0, steps: Vec::new(), at_most: Budget::default(), always, sometimes, eventually }
    }

    pub(super) fn check(&self) -> Result<(), Problem> {
        let wrong = |path: &str, message: String| Err(Problem { path: format!("schedule.{path}"), message });
        let plan = self.control.build();
        let Some(abilities) = self.control.abilities() else {
            return wrong("control", "expected a protocol, such as raft".to_owned());
        };
        if let Err((key, message)) = plan.check() {
            return wrong(&format!("control.{}.{key}", self.control.key()), message);
        }
        if self.learners > 0 && !abilities.membership {
            return wrong("learners", "this protocol has no learners".to_owned());
        }
        if plan.nodes() + usize::from(self.learners) > CONTROL_NODES as usize {
            return wrong("learners", format!("expected at most {CONTROL_NODES} replicas in all"));
        }
        if self.steps.len() > STEPS_MAX {
            return wrong("steps", format!("expected at most {STEPS_MAX}"));
        }
        if self.at_most.drift.is_some_and(|drift| !(0.0..=DRIFT_MAX).contains(&drift)) {
            return wrong("at_most.drift", format!("expected 0 to {DRIFT_MAX}"));
        }
        self.check_messages()?;
        let names = self.start(false).names();
        for (key, _, sentences) in self.sentences() {
            if sentences.len() > PROPERTIES_MAX {
                return wrong(key, format!("expected at most {PROPERTIES_MAX}"));
            }
            for (place, sentence) in sentences.iter().enumerate() {
                if let Err(message) = Condition::parse(sentence, &names) {
                    return wrong(&format!("{key}.{place}"), message);
                }
            }
        }
        Ok(())
    }

    fn check_messages(&self) -> Result<(), Problem> {
        let known: Vec<_> = messages(&self.control).collect();
        for (place, step) in self.steps.iter().enumerate() {
            if let Step::Deliver(pick) | Step::Exchange(pick) | Step::Duplicate(pick) = step
                && !known.contains(&&*pick.kind)
            {
                let key = self.control.key();
                let kind = short(&pick.kind);
                let all = known.join(", ");
                let message =
                    format!("{key} has no message {kind:?}: expected one of {all}{}", hint(&pick.kind, &known));
                return Err(Problem { path: format!("schedule.steps.{place}"), message });
            }
        }
        Ok(())
    }

    fn sentences(&self) -> [(&'static str, Expect, &[String]); 3] {
        [
            ("always", Expect::Always, &self.always),
            ("sometimes", Expect::Sometimes, &self.sometimes),
            ("eventually", Expect::Eventually, &self.eventually),
        ]
    }

    fn start(&self, recorded: bool) -> Replicas {
        Replicas::new(&self.control, self.learners.into(), self.drift_ppm(), recorded)
    }

    pub(super) fn is_timed(&self) -> bool {
        self.at_most.drift.is_some()
    }

    /// Returns this schedule with a model of time. Its drift defaults to the whole percents that the protocol allows.
    pub(super) fn timed(&self) -> Self {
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
        self.drift_ppm().zip(self.control.build().drift_allowed_ppm()).is_some_and(|(drift, allowed)| drift > allowed)
    }

    fn guarantees(&self) -> impl Iterator<Item = Guarantee> {
        let own = profile(self.control.key()).map_or(&[][..], |profile| profile.promises);
        let of_tasks = [Invariant::ExactlyOnce, Invariant::Fencing];
        let common = Invariant::COMMON.into_iter().filter(move |it| !of_tasks.contains(it));
        let has_election_rules = self.is_timed() && self.control.key() == "raft";
        common
            .chain(own.iter().copied())
            .map(Guarantee::Log)
            .chain([Guarantee::CommitConsistency, Guarantee::Linearizability])
            .chain([Guarantee::ElectionTimer, Guarantee::PreVoteTerm].into_iter().filter(move |_| has_election_rules))
    }

    pub(super) fn conditions(&self) -> Vec<Text> {
        let breaches = self.guarantees().map(Guarantee::violation_text);
        [any_violation()].into_iter().chain(breaches).chain([text!("two leaders", "同时有两个领导者")]).collect()
    }

    pub(super) fn recording(&self) -> Recording {
        let mut recording = record(self.start(true), &self.control, &self.steps);
        recording.facts.extend(self.drifts_too_far().then(protocol_params::excess_drift_text));
        recording
    }

    pub(super) fn etcd_trace(&self) -> crate::EtcdTrace {
        etcd_trace(self.start(true), &self.steps)
    }

    pub(super) fn parse_condition(&self, text: &str) -> Result<Condition, String> {
        Condition::parse(text, &self.start(false).names())
    }

    /// The walk of a seed, if it meets `condition`: shortened, and with the parameters of `given` wherever those do.
    pub(super) fn counterexample(mut self, given: &Self, condition: &Condition, seed: u64) -> Option<ShrunkWalk> {
        let promised = Condition::AnyExcept(Guarantee::Linearizability);
        let is_lax = matches!(condition, Condition::AnyViolation) && protocol_params::reads_locally(&self.control);
        let condition = if is_lax { &promised } else { condition };
        let mut rng = Rng::stream(seed, "walk");
        let steps = if self.is_timed() {
            timed_walk(self.start(false), condition, &mut rng)?
        } else {
            walk(self.start(false), condition, WALK_STEPS, &mut rng)?
        };
        let steps_before = steps.len();
        let steps = shorten(&self.start(false), steps, condition);
        self.revert_unneeded(given, |schedule| replay(&schedule.start(false), &steps, condition).is_some());
        self.steps = shorten(&self.start(false), steps, condition);
        let broken = replay(&self.start(false), &self.steps, condition)?.0.violation.map(|(promise, _)| promise);
        let learners = (self.learners != given.learners).then(|| format!("learners: {}", self.learners));
        let drift = self.at_most.drift.filter(|_| !given.is_timed()).map(|drift| format!("at_most.drift: {drift}"));
        let changes =
            protocol_params::describe_changes(&given.control, &self.control, learners.into_iter().chain(drift));
        let verdict = [condition.met_text(broken)]
            .into_iter()
            .chain(protocol_params::violation_causes(&self.control, broken))
            .chain(changes)
            .chain(self.drifts_too_far().then(protocol_params::excess_drift_text));
        let mut storyboard = storyboard(self.start(false), &self.control, &self.steps);
        storyboard.push(protocol_params::join_sentences(verdict));
        Some(ShrunkWalk { schedule: self, steps_before, storyboard })
    }

    /// Goes back to each setting of `given` under which `holds` stays true.
    fn revert_unneeded(&mut self, given: &Self, holds: impl Fn(&Self) -> bool) {
        if holds(&Self { learners: given.learners, ..self.clone() }) {
            self.learners = given.learners;
        }
        if let Some(simpler) =
            [given.at_most.drift, Some(0.0)].map(|drift| self.with_drift(drift)).into_iter().find(&holds)
        {
            *self = simpler;
        }
        let mut holds_with = |control: &ControlPolicy| {
            let reverted = Self { control: control.clone(), ..self.clone() };
            (!reverted.drifts_too_far() || self.drifts_too_far()) && holds(&reverted)
        };
        self.control = protocol_params::revert_unneeded(&given.control, self.control.clone(), &mut holds_with);
    }

    /// After each step, random walks that are a little longer than what is left of the run.
    pub(super) fn futures(&self, condition: &str, samples: u32) -> Result<Vec<Chance>, String> {
        let mut past = self.start(false);
        let parsed = Condition::parse(condition, &past.names())?;
        let (_, length) = replay(&past, &self.steps, &parsed).ok_or_else(|| super::never_happens_error(condition))?;
        let chance = |taken: usize| {
            let last = taken.checked_sub(1).map(|last| &self.steps[last]).filter(|step| past.take_step(step));
            let left = (length - taken + EXTRA_STEPS).min(WALK_STEPS);
            let goes_wrong = |sample: &u32| {
                walk(past.clone(), &parsed, left, &mut Rng::stream((*sample).into(), "future")).is_some()
            };
            let hits = (0..samples).filter(goes_wrong).count() as u32;
            Chance { at: taken as i64, hits, samples, causes: last.map(Step::describe).into_iter().collect() }
        };
        Ok((0..=length).map(chance).collect())
    }

    /// Returns the states that can follow `prefix`, whose steps do not count against the budget.
    pub(super) fn state_space(&self, prefix: &[Step]) -> Result<StateSpace, String> {
        let mut start = self.start(false);
        let prefix = prefix.iter().filter(|step| start.take_step(step)).cloned().collect();
        let limits = self.at_most.by_verb();
        let budget = std::array::from_fn(|verb| limits[verb].map(|max| max.saturating_add(start.step_counts[verb])));
        let mut properties: Vec<_> = self.guarantees().map(|it| (it.name(), Expect::Always, Test::Kept(it))).collect();
        let mut own = vec![(text!("a leader is elected", "选出了领导者"), Expect::Sometimes, "1 leader")];
        for (_, expect, sentences) in self.sentences() {
            own.extend(sentences.iter().map(|sentence| (Text::untranslated(sentence), expect, sentence.as_str())));
        }
        for (name, expect, sentence) in own {
            properties.push((name, expect, Test::Meets(Condition::parse(sentence, &start.names())?)));
        }
        if self.at_most.writes > 0 {
            properties.push((text!("a write is answered", "写入得到答复"), Expect::Sometimes, Test::Written));
        }
        Ok(StateSpace { prefix, start, budget, properties })
    }
}

enum Test {
    Kept(Guarantee),
    Meets(Condition),
    Written,
}

/// All orders of a schedule's replicas within its budget.
pub(super) struct StateSpace {
    /// The steps that lead to `start`.
    prefix: Vec<Step>,
    start: Replicas,
    budget: [Option<u8>; Step::VERB_COUNT],
    properties: Vec<(Text, Expect, Test)>,
}

impl StateSpace {
    /// Searches the states. Each reported path is a whole schedule, with the prefix and the steps of a probe.
    pub fn explore(&self, limits: &Limits, progress: &mut dyn FnMut(Progress) -> bool) -> Report<Step> {
        let mut report = explore(self, limits, progress);
        for (finding, (.., test)) in report.findings.iter_mut().zip(&self.properties) {
            let Some(path) = &mut finding.path else { continue };
            if matches!(test, Test::Kept(Guarantee::Linearizability)) {
                let end = path.iter().try_fold(self.start(), |state, step| self.next(&state, step));
                path.extend(end.and_then(|end| end.probe_stale_read()).unwrap_or_default());
            }
            *path = [&self.prefix[..], path].concat();
        }
        report
    }

    pub fn names(&self) -> Vec<Text> {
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
            self.budget[step.verb_index()].is_none_or(|most| state.step_counts[step.verb_index()] < most)
        });
    }

    fn next(&self, state: &Replicas, step: &Step) -> Option<Replicas> {
        let mut next = state.clone();
        next.take_step(step).then_some(next)
    }

    /// What is left of the budget decides what can follow, and what just happened whether a sentence holds.
    fn fingerprint(&self, state: &Replicas) -> u64 {
        let used: [u8; Step::VERB_COUNT] =
            std::array::from_fn(|verb| self.budget[verb].map_or(0, |_| state.step_counts[verb]));
        let met = self.properties.iter().fold(0_u64, |bits, (.., test)| match test {
            Test::Meets(condition) => bits << 1 | u64::from(state.meets(condition)),
            Test::Kept(_) | Test::Written => bits,
        });
        fingerprint(&(state, used, met))
    }

    fn properties(&self) -> Vec<Property> {
        let name = |test: &Test| if let Test::Kept(promise) = test { promise.key() } else { "sentence" };
        self.properties.iter().map(|(_, expect, test)| Property { name: name(test), expect: *expect }).collect()
    }

    fn holds(&self, property: usize, state: &Replicas) -> bool {
        match &self.properties[property].2 {
            Test::Kept(Guarantee::Linearizability) if state.probe_stale_read().is_some() => false,
            Test::Kept(promise) => state.violation.is_none_or(|(broken, _)| broken != *promise),
            Test::Meets(condition) => state.meets(condition),
            Test::Written => state.has_answered_a_write(),
        }
    }
}
