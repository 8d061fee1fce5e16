//! The search for a broken rule: random walks with fixed seeds, and the shortening of those that
//! fail. All budgets count events and not time, so every machine finds the same run.

use super::call::{Call, Input};
use super::clock::Times;
use super::cluster::{Checks, Cluster};
use super::finding::{Finding, is_property};
use super::handlers::Handlers;
use super::moves::{Move, play, to_moves};
use super::progress::check_progress;
use super::walk::walk;
use crate::replicas::{Host as _, Step};
use crate::shrink::shrink;
use switchyard_base::rng::Rng;
use switchyard_own_raft::{CodeErrorKind, Remark, Role, Rule, RuleKind, Stage};

/// The number of events that the shortening of one run may take.
const SHORTENING_EVENTS_MAX: u64 = 150_000;
/// The cost in events of a trial that reaches a limit of the engine, such as an endless loop.
const ENGINE_LIMIT_COST: u64 = 10_000;
/// The number of calls of each walk that are repeated to check that the handlers are pure.
const REPEATED_CALLS: usize = 4;

/// A run that has ended with a finding.
#[derive(Clone)]
pub(super) struct FailedRun<'a> {
    pub cluster: Cluster<'a>,
    /// The check of progress that ends the run, if it is the one that failed.
    pub progress: Option<FailedProgress>,
    /// The times of the calls that a clock chose.
    pub times: Times,
    /// The number of events before the run was shortened.
    pub original_length: usize,
}

#[derive(Clone, Copy)]
pub(super) struct FailedProgress {
    pub seed: u64,
    /// The numbers of calls and of steps before the check began.
    pub call_count: usize,
    pub step_count: usize,
}

pub(super) struct Search<'a, 'p> {
    pub handlers: &'a Handlers,
    pub stage: Stage,
    pub checks: Checks,
    /// The caller's function, which gets the number of finished walks and returns whether to go on.
    pub report_progress: &'p mut dyn FnMut(u32) -> bool,
    /// The number of the next walk.
    pub walks: u32,
    pub is_cancelled: bool,
    /// The first walk that went on past a broken rule of speed.
    pub first_slow_walk: Option<u32>,
    /// The remarks on the walks that passed.
    pub remarks: Vec<Remark>,
}

impl<'a> FailedRun<'a> {
    /// Ends a run, after a check of progress if there is a seed for one. Returns the cluster as the
    /// error if it has no finding.
    pub fn finish(
        mut cluster: Cluster<'a>,
        progress_seed: Option<u64>,
    ) -> Result<Self, Box<Cluster<'a>>> {
        let mut progress = None;
        let mut times = Times::default();
        if cluster.finding.is_none()
            && let Some(seed) = progress_seed
        {
            let (call_count, step_count) = (cluster.calls.len(), cluster.steps.len());
            let clock_times = check_progress(&mut cluster, seed);
            // Any other rule that is broken under the clock is broken without it too.
            if cluster.finding.as_ref().is_some_and(|finding| finding.rule == Rule::Progress) {
                progress = Some(FailedProgress { seed, call_count, step_count });
                times = clock_times;
            }
        }

        if cluster.finding.is_none() {
            return Err(Box::new(cluster));
        }
        Ok(Self { original_length: cluster.event_count(), cluster, progress, times })
    }

    pub fn finding(&self) -> &Finding {
        self.cluster.finding.as_ref().expect("a failed run has a finding")
    }

    /// Returns whether the run violates a safety property, or ends the search by a fatal error.
    fn is_violation(&self) -> bool {
        let finding = self.finding();
        is_property(finding.rule) || finding.is_fatal()
    }

    /// Returns the key by which the better of two runs is the lower. A rule that names one step is
    /// better than a lack of progress, and one bug's harm to safety matters more than its delays.
    fn rank(&self) -> (bool, bool, usize) {
        let only_delays =
            matches!(self.finding().rule.kind(), RuleKind::Progress | RuleKind::Speed);
        (self.progress.is_some(), only_delays, self.cluster.event_count())
    }

    /// Returns the calls that a search chose, without those of a check of progress.
    fn chosen_calls(&self) -> &[Call] {
        let calls = &self.cluster.calls;
        &calls[..self.progress.map_or(calls.len(), |progress| progress.call_count)]
    }
}

impl<'a> Search<'a, '_> {
    /// Takes walks until one fails, or the next one is `end`. After a failure, the walks up to
    /// `total` may give a shorter one. `start` returns the cluster from which the walk with a given
    /// number begins. Returns the best shortened failure, and the number of walks until the first.
    pub fn run(
        &mut self,
        (end, total): (u32, u32),
        start: &dyn Fn(u32) -> Cluster<'a>,
    ) -> Option<(FailedRun<'a>, u32)> {
        let mut best: Option<FailedRun> = None;
        let mut first_failure = 0;
        let mut failure_count = 0;
        let mut earlier_walk = None;

        while self.walks < if best.is_some() { total } else { end } && self.may_continue() {
            let failure = match self.walk(start(self.walks)) {
                Ok(run) => Some(self.shorten(run)),
                Err(cluster) => {
                    self.take_note(&cluster);
                    earlier_walk.replace(cluster).and_then(|earlier| self.repeat_calls(&earlier))
                }
            };
            self.walks += 1;

            if let Some(run) = failure {
                if run.finding().is_fatal() {
                    return Some((run, self.walks));
                }
                if best.is_none() {
                    first_failure = self.walks;
                }
                if best.as_ref().is_none_or(|best| run.rank() < best.rank()) {
                    best = Some(run);
                }
                failure_count += 1;
            }

            if let Some(best) = &best
                && is_good_enough(best, failure_count, self.walks - first_failure)
            {
                break;
            }
        }
        Some((best?, first_failure))
    }

    /// Removes events from `run` for as long as it breaks the same rule.
    pub fn shorten(&mut self, run: FailedRun<'a>) -> FailedRun<'a> {
        if run.finding().is_fatal() {
            return run;
        }
        // A program whose answers depend on its past can break any rule, and no run repeats.
        if let Some(impure) = find_impure_call(&run.cluster, 0..run.cluster.calls.len()) {
            return impure;
        }

        let mut best = run;
        let mut deadline = self.handlers.event_count() + SHORTENING_EVENTS_MAX;
        loop {
            let length = best.chosen_calls().len();
            let moves = to_moves(best.chosen_calls());
            // The first trial only turns the compound steps of a walk into single ones.
            self.try_moves(&mut best, &moves, &mut deadline);
            shrink(moves, &mut |moves| self.try_moves(&mut best, moves, &mut deadline));
            if best.chosen_calls().len() >= length {
                return best;
            }
        }
    }

    /// Returns whether `moves` break the same rule as `best`, and makes them the best run if they
    /// are no longer. No trial begins after the count of events has passed `deadline`.
    fn try_moves(&mut self, best: &mut FailedRun<'a>, moves: &[Move], deadline: &mut u64) -> bool {
        if self.handlers.event_count() > *deadline
            || best.finding().is_fatal()
            || !self.may_continue()
        {
            return false;
        }

        let count = best.cluster.nodes.len();
        let mut cluster = Cluster::start(self.handlers, self.stage, self.checks, count);
        play(&mut cluster, moves);
        let seed = best.progress.map(|progress| progress.seed);
        let Ok(run) = FailedRun::finish(cluster, seed) else { return false };

        if reaches_engine_limit(run.finding()) {
            *deadline = deadline.saturating_sub(ENGINE_LIMIT_COST);
        }
        let is_same = run.finding().rule == best.finding().rule;
        let is_shorter = run.chosen_calls().len() <= best.chosen_calls().len();
        if is_same && is_shorter || run.finding().is_fatal() {
            *best = FailedRun { original_length: best.original_length, ..run };
        }
        is_same
    }

    /// Takes the next random walk from `cluster`.
    fn walk(&self, mut cluster: Cluster<'a>) -> Result<FailedRun<'a>, Box<Cluster<'a>>> {
        let seed = u64::from(self.walks);
        walk(&mut cluster, seed);

        let checks_progress = self.checks != Checks::Properties && seed.is_multiple_of(5);
        if self.stage == Stage::Persistence && !checks_progress {
            for id in cluster.replica_set().iter() {
                cluster.take_step(&Step::Restart(id));
            }
        }
        let outcome = FailedRun::finish(cluster, checks_progress.then_some(seed));

        match outcome {
            // Without the rules, a run counts only if it violates a property.
            Ok(run) if self.checks == Checks::Properties && !run.is_violation() => {
                Err(Box::new(run.cluster))
            }
            _ => outcome,
        }
    }

    /// Notes what a walk that has passed did in a slow or unusual way.
    fn take_note(&mut self, cluster: &Cluster) {
        for call in &cluster.calls {
            if call.delay.is_some() {
                self.first_slow_walk.get_or_insert(self.walks);
            }
            if self.stage >= Stage::Replication
                && let Some(remark) = find_remark(call)
                && !self.remarks.contains(&remark)
            {
                self.remarks.push(remark);
            }
        }
    }

    /// Repeats a few calls of an `earlier` walk, whose answers would by now differ if the program
    /// kept any state of its own.
    fn repeat_calls(&self, earlier: &Cluster<'a>) -> Option<FailedRun<'a>> {
        let mut rng = Rng::stream(self.walks.into(), "repeated calls");
        let count = earlier.calls.len() as u64;
        // The first start is the likeliest to read a state that was kept in place of being saved.
        let others = (1..REPEATED_CALLS).map(|_| rng.below(count) as usize);
        find_impure_call(earlier, [0].into_iter().chain(others))
    }

    fn may_continue(&mut self) -> bool {
        self.is_cancelled = self.is_cancelled || !(self.report_progress)(self.walks);
        !self.is_cancelled
    }
}

/// Returns the number of nodes in the walk with this number.
pub(super) fn node_count(walk: u32) -> usize {
    if walk % 4 == 3 { 5 } else { 3 }
}

/// Returns whether to stop looking for a shorter failure than `best`, after `failure_count` failures
/// and `extra_walks` walks since the first one. The longer the run, the longer the search goes on.
fn is_good_enough(best: &FailedRun, failure_count: u32, extra_walks: u32) -> bool {
    if best.finding().rule == Rule::ValidCode {
        return true;
    }
    let (failures_max, walks_max) = match best.cluster.event_count() {
        _ if best.progress.is_some() => (2, 12),
        0..=4 => return true,
        5..=20 => (4, 30),
        _ => (8, 200),
    };
    failure_count >= failures_max || extra_walks >= walks_max
}

/// Returns the remark on an index that `call` has lowered, if it has.
fn find_remark(call: &Call) -> Option<Remark> {
    if !matches!(call.input, Input::Message(_)) {
        return None;
    }

    let (before, after) = (&call.before, call.after());
    if after.commit_index < before.commit_index {
        return Some(Remark::CommitIndexFalls);
    }
    let keeps_leading = before.role == Role::Leader && after.role == Role::Leader;
    let has_fallen = before.match_index.iter().zip(&after.match_index).any(|(old, new)| new < old);
    (keeps_leading && has_fallen).then_some(Remark::MatchIndexFalls)
}

fn reaches_engine_limit(finding: &Finding) -> bool {
    let is_thrown = |kind| matches!(kind, CodeErrorKind::Exception | CodeErrorKind::Constant);
    finding.code_error().is_some_and(|error| !is_thrown(error.kind))
}

/// Repeats the calls of `cluster` at `positions`. Returns the run up to the first one whose answer
/// differs.
fn find_impure_call<'a>(
    cluster: &Cluster<'a>,
    positions: impl Iterator<Item = usize>,
) -> Option<FailedRun<'a>> {
    for position in positions {
        let call = &cluster.calls[position];
        if let Err(finding) =
            cluster.handlers.check_purity(&call.exchange, call.node, &cluster.names)
        {
            let mut cluster = cluster.clone();
            cluster.calls.truncate(position + 1);
            cluster.finding = Some(finding);
            return FailedRun::finish(cluster, None).ok();
        }
    }
    None
}
