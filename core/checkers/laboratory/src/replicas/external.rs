//! Replicas whose handlers are a student's program, and the search for the rules that they break.
//!
//! The replicas take the same steps over the same network as the built-in ones. Their state is JSON,
//! which the program gets with each request and returns with its answer.
//!
//! | module | what it is |
//! | --- | --- |
//! | `finding` | a broken rule |
//! | `fields`, `message`, `answer`, `handlers`, `call` | the calls of the program, and what they return |
//! | `state_rules`, `message_rules`, `log_rules`, `verified`, `speed_rules` | the rules |
//! | `cluster` | the replicas, which check the rules after each call |
//! | `clock`, `progress`, `stall` | steps by their due times, the check of progress, and why it failed |
//! | `moves`, `walk`, `search` | random walks, and their shortening |
//! | `blame`, `spelling`, `clues`, `diagnosis`, `summary`, `recording` | the report of a failure |
//! | `free_run` | the student's own run |
//! | `reports` | the rules about states, for a Maelstrom program that reports its state |

mod finding;
mod fields;
mod message;
mod answer;
mod handlers;
mod call;
mod state_rules;
mod message_rules;
mod log_rules;
mod verified;
mod speed_rules;
mod cluster;
mod clock;
mod progress;
mod stall;
mod moves;
mod walk;
mod search;
mod blame;
mod spelling;
mod clues;
mod diagnosis;
mod summary;
mod recording;
mod free_run;
mod reports;

pub(crate) use reports::{ReportChecker, ReportCoverage};

use super::Step;
use cluster::{Checks, Cluster};
use finding::is_property;
use handlers::Handlers;
use recording::to_failure;
use search::{FailedRun, Search, node_count};
use std::ops::Range;
use switchyard_own_raft::{
    Batch, BatchResult, CodeErrorKind, Failure, FreePlan, FreeRun, Program, RuleKind, Run,
    Schedule, SearchState, SplitSearch, Stage, Verdict,
};

/// The number of walks in the search for a violated property.
const CONSEQUENCE_WALKS: u32 = 400;

/// The checker of one program. It remembers the program's answers from one test to the next.
pub struct Checker {
    handlers: Handlers,
}

impl Checker {
    /// Creates a checker that calls `program`.
    pub fn new(program: Box<dyn Program>) -> Self {
        Self { handlers: Handlers::new(program) }
    }

    /// Tests `stage` with `walks` random walks of fixed seeds, and shortens a failure. `progress`
    /// is called often with the number of finished walks, and cancels the test by returning false.
    pub fn test(&self, stage: Stage, walks: u32, progress: &mut dyn FnMut(u32) -> bool) -> Verdict {
        let mut search = SplitSearch::new(stage, walks, true);
        while let Some(batch) = search.next_batch() {
            let result = self.test_batch(&batch, progress);
            search.receive(&batch, result);
        }
        match search.state() {
            SearchState::Failed(verdict) => verdict.clone(),
            _ => Verdict::Passed { walks, events: search.events() },
        }
    }

    /// Takes the walks of `batch`, and shortens a failure. No verdict in the result is a pass.
    /// `progress` is as in [`Self::test`].
    pub fn test_batch(
        &self,
        batch: &Batch,
        progress: &mut dyn FnMut(u32) -> bool,
    ) -> BatchResult<Verdict> {
        let first_event = self.handlers.event_count();
        let mut search = self.search(batch.stage, Checks::RequiredRules, progress);
        if let Some(verdict) = self.find_failure(&mut search, batch.walks.clone(), batch) {
            return BatchResult::Failed(verdict);
        }
        let events = self.handlers.event_count() - first_event;

        let mut slow = None;
        if batch.checks_speed
            && let Some(walk) = search.first_slow_walk
        {
            search.checks = Checks::Rules;
            match self.find_failure(&mut search, walk..walk + 1, batch) {
                Some(Verdict::Cancelled) => return BatchResult::Failed(Verdict::Cancelled),
                verdict => slow = verdict,
            }
        }
        BatchResult::Finished { events, remarks: search.remarks, slow }
    }

    /// Takes the steps of an earlier failure again, and returns the failure if there still is one.
    /// The steps that `stage` lacks, or that are no longer possible, are skipped.
    pub fn replay(&self, stage: Stage, schedule: &Schedule) -> Option<Failure> {
        let cluster = self.follow(stage, Checks::Rules, schedule);
        let run = FailedRun::finish(cluster, schedule.progress_seed).ok()?;
        if run.finding().is_fatal() {
            return None;
        }

        let run = self.search(stage, Checks::Rules, &mut |_| true).shorten(run);
        Some(to_failure(&run, 0))
    }

    /// Searches for a run in which the program violates a safety property, which shows why the rule
    /// of `failure` exists. `progress` is as in [`Self::test`].
    pub fn find_consequence(
        &self,
        failure: &Failure,
        progress: &mut dyn FnMut(u32) -> bool,
    ) -> Option<Failure> {
        if failure.rule.kind() != RuleKind::Safety || is_property(failure.rule) {
            return None;
        }

        // Most walks go on from the broken rule, where a violation is likeliest. The run of the
        // paper's figure 8 needs earlier reigns, which the shortening has removed.
        let stage = failure.stage;
        let broken = self.follow(stage, Checks::Properties, &failure.schedule);
        let start = |walk: u32| {
            if walk::has_reigns(walk.into()) {
                Cluster::start(&self.handlers, stage, Checks::Properties, node_count(walk))
            } else {
                broken.clone()
            }
        };

        let mut search = self.search(stage, Checks::Properties, progress);
        let (run, walks) = search.run((CONSEQUENCE_WALKS, CONSEQUENCE_WALKS), &start)?;
        (is_property(run.finding().rule) && !search.is_cancelled).then(|| to_failure(&run, walks))
    }

    /// Runs the nodes by a clock, with the faults of `plan`.
    pub fn run_freely(&self, plan: &FreePlan) -> FreeRun {
        free_run::run_freely(&self.handlers, plan)
    }

    /// Takes `walks`, which belong to `batch`, and returns the verdict unless they all pass.
    fn find_failure<'a>(
        &'a self,
        search: &mut Search<'a, '_>,
        walks: Range<u32>,
        batch: &Batch,
    ) -> Option<Verdict> {
        let checks = search.checks;
        let start = |walk| Cluster::start(&self.handlers, batch.stage, checks, node_count(walk));
        search.walks = walks.start;
        let found = search.run((walks.end, batch.total_walks), &start);
        if search.is_cancelled {
            return Some(Verdict::Cancelled);
        }

        let (run, walks) = found?;
        Some(match run.finding().code_error() {
            Some(error) if error.kind == CodeErrorKind::Watchdog => Verdict::Unknown(error.clone()),
            _ => Verdict::Failed(Box::new(to_failure(&run, walks))),
        })
    }

    fn search<'p>(
        &self,
        stage: Stage,
        checks: Checks,
        report_progress: &'p mut dyn FnMut(u32) -> bool,
    ) -> Search<'_, 'p> {
        Search {
            handlers: &self.handlers,
            stage,
            checks,
            report_progress,
            walks: 0,
            is_cancelled: false,
            first_slow_walk: None,
            remarks: Vec::new(),
        }
    }

    /// Returns a cluster that has taken the steps of `schedule`, which may come from a link.
    fn follow(&self, stage: Stage, checks: Checks, schedule: &Schedule) -> Cluster<'_> {
        let mut cluster = Cluster::start(&self.handlers, stage, checks, schedule.nodes.clamp(3, 5));
        for text in &schedule.steps {
            if cluster.event_count() >= Run::STEPS_MAX {
                break;
            }
            match Step::try_from(text.clone()) {
                Ok(Step::Write(_)) if stage < Stage::Replication => {}
                Ok(Step::Restart(_)) if stage < Stage::Persistence => {}
                Ok(step) => _ = cluster.take_step(&step),
                Err(_) => {}
            }
        }
        cluster
    }
}
