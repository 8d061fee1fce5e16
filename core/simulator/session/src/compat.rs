//! The names that methods had in earlier releases. They exist only for other programs, and
//! `cargo xtask lint` refuses them in our own code.

#![cfg_attr(refuse_old_names, deprecated)]

use crate::causality::Cone;
use crate::cost::MessageCost;
use crate::exercise::{Assignment, CodeError, CodeExerciseRules, Goal, Judge, LocalisedText, Test};
use crate::export::Report;
use crate::export::database::interval::Axis;
use crate::export::database::{Batch, Recorder, RunStatus, SweepDesign, Table};
use crate::export::document::{Document, ReportProvenance};
use crate::export::funnels::FunnelWriter;
use crate::export::gantt::Bars;
use crate::export::lives::{Attempt, LifecycleTracker};
use crate::export::shiviz::VectorClockLog;
use crate::link::{Link, RunLink};
use crate::race::{
    BetterDirection, Curves, Difference, DivergenceDetector, Estimate, LaneAtLoad, MinimumSearch,
    MinimumSearchResults, MinimumSearchTrial, Race, RaceMetric, Sweep, TurnaroundStatistic,
    ValueTrials, WorkCounts,
};
use crate::session::{
    ActionRejected, BranchId, BranchPoint, BranchTree, IntermediateHash, ReplayDivergence, Session,
    UserAction,
};
use crate::subject::PictureKind;
use std::io;
use std::io::Write;
use switchyard_base::candidate::DecisionCandidate;
use switchyard_base::clock::Time;
use switchyard_base::ids::{Seq, TaskId};
use switchyard_base::policy::script::Script;
use switchyard_scenario::{Input, Problem, RunConfig, Scenario, Step};
use switchyard_trace::predicate::EventCategory;
use switchyard_trace::trace::{Event, Fingerprint, Trace};
use switchyard_world::view::{FunnelView, Metrics, TaskCounts, View};
use switchyard_world::world::World;

#[doc(hidden)]
impl Cone {
    pub fn has_past(&self, event: &Event) -> bool {
        self.past_contains(event)
    }

    pub fn has_future(&self, event: &Event, trace: &Trace) -> bool {
        self.future_contains(event, trace)
    }
}

#[doc(hidden)]
impl MessageCost {
    pub fn all(&self) -> f64 {
        self.total()
    }
}

#[doc(hidden)]
impl Assignment {
    pub fn is_own(&self) -> bool {
        self.is_custom()
    }

    pub fn answer(&self) -> Option<(usize, Time)> {
        self.correct_choice()
    }

    pub fn code(&self, inputs: &[Step]) -> Result<String, CodeError> {
        self.completion_code(inputs)
    }
}

#[doc(hidden)]
impl CodeExerciseRules {
    pub fn start(&self) -> Script {
        self.starter_script()
    }
}

#[doc(hidden)]
impl Test {
    pub fn said(&self, language: &str) -> &str {
        self.description(language)
    }
}

#[doc(hidden)]
impl LocalisedText {
    pub fn say(&self, language: &str) -> &str {
        self.translate(language)
    }
}

#[doc(hidden)]
impl Goal {
    pub fn said(&self, language: &str) -> &str {
        self.description(language)
    }
}

#[doc(hidden)]
impl Judge {
    pub fn unbounded(&self) -> Option<usize> {
        self.first_test_without_bounds()
    }
}

#[doc(hidden)]
impl<'a> Report<'a> {
    pub fn is_met(&self) -> bool {
        self.meets_expectations()
    }
}

#[doc(hidden)]
impl Table {
    pub fn width(self) -> usize {
        self.column_count()
    }
}

#[doc(hidden)]
impl Batch {
    pub fn bytes(&self) -> usize {
        self.size_bytes()
    }
}

#[doc(hidden)]
impl SweepDesign {
    pub fn trials(&self) -> usize {
        self.max_trials()
    }
}

#[doc(hidden)]
impl Axis {
    pub fn of(estimates: impl Iterator<Item = Option<Estimate>>) -> Option<Self> {
        Self::from_estimates(estimates)
    }

    pub fn share(&self, value: f64) -> f64 {
        self.relative_position(value)
    }
}

#[doc(hidden)]
impl RunStatus {
    pub fn of(world: &World, fingerprint: Fingerprint) -> Self {
        Self::from_world(world, fingerprint)
    }
}

#[doc(hidden)]
impl Recorder {
    pub fn gather(&mut self, world: &World) {
        self.add_pending_rows(world)
    }
}

#[doc(hidden)]
impl<'a> ReportProvenance<'a> {
    pub fn line(&self, name: &str) -> String {
        self.footer_line(name)
    }
}

#[doc(hidden)]
impl<'a> Document<'a> {
    pub fn text(&self) -> String {
        self.to_json()
    }
}

#[doc(hidden)]
impl FunnelWriter {
    pub fn tell(&mut self, world: &World, out: &mut impl Write) -> io::Result<()> {
        self.write_pending(world, out)
    }
}

#[doc(hidden)]
impl Bars {
    pub fn learn_names(&mut self, world: &World) {
        self.record_task_names(world)
    }
}

#[doc(hidden)]
impl LifecycleTracker {
    pub fn follow(&mut self, event: &Event, candidates: &[DecisionCandidate]) {
        self.on_event(event, candidates)
    }
}

#[doc(hidden)]
impl Attempt {
    pub fn rule(&self) -> &'static str {
        self.rule_key()
    }
}

#[doc(hidden)]
impl VectorClockLog {
    pub fn left_out(&self) -> u64 {
        self.dropped_count()
    }
}

#[doc(hidden)]
impl crate::export::tasks::Table {
    pub fn learn_names(&mut self, world: &World) {
        self.record_task_names(world)
    }
}

#[doc(hidden)]
impl Link {
    pub fn to(scenario: Scenario) -> Self {
        Self::from_scenario(scenario)
    }
}

#[doc(hidden)]
impl RunLink {
    pub fn to(config: RunConfig) -> Self {
        Self::from_config(config)
    }

    pub fn of(session: &Session) -> Self {
        Self::from_session(session)
    }

    pub fn of_branch(session: &Session, at: Time, fingerprint: Option<u64>) -> Self {
        Self::from_branch(session, at, fingerprint)
    }
}

#[doc(hidden)]
impl Race {
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(
        self,
        on_progress: &(dyn Fn(f64) + Sync),
    ) -> Result<crate::race::Table, crate::race::RaceError> {
        self.run_to_end(on_progress)
    }
}

#[doc(hidden)]
impl LaneAtLoad {
    pub fn less(&self, other: &Self, measure: TurnaroundStatistic) -> Option<Estimate> {
        self.paired_difference(other, measure)
    }
}

#[doc(hidden)]
impl Curves {
    pub fn clear_winners(&self, measure: TurnaroundStatistic) -> Vec<Option<usize>> {
        self.significant_winners(measure)
    }

    pub fn are_clear(&self, measure: TurnaroundStatistic) -> bool {
        self.are_winners_significant(measure)
    }
}

#[doc(hidden)]
impl DivergenceDetector {
    pub fn take(&mut self, lane: usize, event: &Event) {
        self.record_event(lane, event)
    }

    pub fn settle(&mut self, end: Time) {
        self.compare_until(end)
    }

    pub fn found(&self) -> Option<Difference> {
        self.first_difference()
    }
}

#[doc(hidden)]
impl Estimate {
    pub fn of(values: &[f64]) -> Option<Self> {
        Self::from_values(values)
    }

    pub fn is_clear(&self) -> bool {
        self.is_significant()
    }
}

#[doc(hidden)]
impl RaceMetric {
    pub fn plain_key(&self) -> &'static str {
        self.display_key()
    }

    pub fn bars(&self, shortfall: Option<WorkCounts>) -> bool {
        self.disqualifies(shortfall)
    }

    pub fn best(
        &self,
        estimates: &[Option<Estimate>],
        shortfalls: &[Option<WorkCounts>],
    ) -> Vec<bool> {
        self.mark_best_lanes(estimates, shortfalls)
    }

    pub fn of(&self, metrics: &Metrics, tally: &TaskCounts) -> Option<f64> {
        self.value(metrics, tally)
    }
}

#[doc(hidden)]
impl BetterDirection {
    pub fn than(self, a: f64, b: f64) -> bool {
        self.is_better(a, b)
    }
}

#[doc(hidden)]
impl MinimumSearchResults {
    pub fn doubtful(&self) -> impl Iterator<Item = &(u32, ValueTrials)> {
        self.partly_passing_values()
    }
}

#[doc(hidden)]
impl MinimumSearch {
    pub fn due(&self) -> Vec<MinimumSearchTrial> {
        self.pending_trials()
    }
}

#[doc(hidden)]
impl Sweep {
    #[cfg(not(target_arch = "wasm32"))]
    pub fn finish(
        self,
        on_progress: &(dyn Fn(f64) + Sync),
    ) -> Result<Curves, crate::race::RaceError> {
        self.run_to_end(on_progress)
    }
}

#[doc(hidden)]
impl WorkCounts {
    pub fn of(view: &View) -> Self {
        Self::from_view(view)
    }

    pub fn numbers(self) -> [f64; 5] {
        self.to_array()
    }
}

#[doc(hidden)]
impl Session {
    pub fn keeping(scenario: Scenario, events_max: usize) -> Result<Self, Problem> {
        Self::with_event_limit(scenario, events_max)
    }

    pub fn from_config_keeping(config: RunConfig, events_max: usize) -> Result<Self, Problem> {
        Self::from_config_with_event_limit(config, events_max)
    }

    pub fn prospect(&self, task: TaskId) -> Option<FunnelView> {
        self.preview_placement(task)
    }

    pub fn allows(&self, input: &Input) -> Result<(), ActionRejected> {
        self.check_input(input)
    }

    pub fn known_until(&self) -> Time {
        self.simulated_until()
    }

    pub fn edition(&self) -> u64 {
        self.revision()
    }

    pub fn run(&self) -> u32 {
        self.run_id()
    }

    pub fn beside(&self) -> Option<BranchId> {
        self.compared_branch()
    }

    pub fn beside_view(&self) -> Option<View> {
        self.compared_view()
    }

    pub fn parting(&self) -> Option<&BranchPoint> {
        self.branch_point()
    }

    pub fn parting_inputs(&self) -> Option<&[Option<Step>; 2]> {
        self.differing_inputs()
    }

    pub fn edition_of(&self, branch: BranchId) -> Option<u64> {
        self.revision_of(branch)
    }

    pub fn undoable(&self) -> Option<&UserAction> {
        self.next_undo_action()
    }

    pub fn redoable(&self) -> Option<&UserAction> {
        self.next_redo_action()
    }

    pub fn marks(&self) -> Vec<IntermediateHash> {
        self.intermediate_hashes()
    }

    pub fn departure(&self, shared: &[IntermediateHash]) -> ReplayDivergence {
        self.find_divergence(shared)
    }

    pub fn act(&mut self, input: Input) -> Result<Seq, ActionRejected> {
        self.apply_input(input)
    }

    pub fn switch(&mut self, branch: BranchId) {
        self.switch_branch(branch)
    }

    pub fn rename(&mut self, branch: BranchId, name: &str) -> Result<(), ActionRejected> {
        self.rename_branch(branch, name)
    }

    pub fn delete(&mut self, branch: BranchId) -> Result<(), ActionRejected> {
        self.delete_branch(branch)
    }

    pub fn replace(&mut self, scenario: Scenario) -> Result<(), Problem> {
        self.replace_scenario(scenario)
    }

    pub fn visit(&mut self, event: Seq) {
        self.seek_to_event(event)
    }

    pub fn next_known(&self, kind: EventCategory) -> Option<Seq> {
        self.next_simulated_event(kind)
    }

    pub fn last_known(&self, kind: EventCategory) -> Option<Seq> {
        self.previous_event(kind)
    }

    pub fn forgotten(&self) -> Seq {
        self.first_retained_seq()
    }

    pub fn beside_world(&self) -> Option<&World> {
        self.compared_world()
    }
}

#[doc(hidden)]
impl BranchTree {
    pub fn lone(inputs: Vec<Step>) -> Self {
        Self::single_branch(inputs)
    }
}

#[doc(hidden)]
impl PictureKind {
    pub fn of(scenario: &Scenario) -> Self {
        Self::from_scenario(scenario)
    }
}
