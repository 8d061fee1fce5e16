//! A run by the clock, in which the student crashes nodes, cuts wires and gives commands.

use super::clock::Clock;
use super::cluster::{Checks, Cluster, replica_id};
use super::handlers::Handlers;
use super::moves::{play, to_moves};
use super::recording::{record, to_failure};
use super::search::FailedRun;
use crate::replicas::{Host as _, Step};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_consensus::ReplicaSet;
use switchyard_own_raft::{FreeAction, FreePlan, FreeRun, Run, Stage, limits};

/// The delay of messages, which is long enough to watch them beside the usual timeouts.
const DELAY: [Duration; 2] = [Duration::from_millis(10), Duration::from_millis(20)];

pub(super) fn run_freely(handlers: &Handlers, plan: &FreePlan) -> FreeRun {
    let count = plan.nodes.clamp(3, 5);
    let cluster = Cluster::start(handlers, plan.stage, Checks::Rules, count);
    let clock =
        Clock::start(&cluster, ReplicaSet::EMPTY, DELAY, Rng::stream(plan.seed, "free run"));
    let mut run = TimedRun { cluster, clock, message_count: 0 };

    for &(time, action) in plan.actions.iter().take_while(|(time, _)| *time <= plan.until) {
        if run.run_until(Time(time)) {
            run.act(action);
        }
    }
    run.run_until(Time(plan.until));

    let is_full = run.is_full();
    let TimedRun { cluster, clock, .. } = run;
    match FailedRun::finish(cluster, None) {
        Ok(failed) => {
            // Lost messages left the network without a step, so the steps need new positions.
            let mut untimed = Cluster::start(handlers, plan.stage, failed.cluster.checks, count);
            let mut failed = FailedRun { times: clock.times, ..failed };
            if !failed.finding().is_fatal() {
                play(&mut untimed, &to_moves(&failed.cluster.calls));
            }
            failed.cluster.steps = untimed.steps;
            FreeRun::Failed(Box::new(to_failure(&failed, 0)))
        }
        Err(cluster) if is_full => FreeRun::Full(record(&cluster, &clock.times)),
        Err(cluster) => FreeRun::Running(record(&cluster, &clock.times)),
    }
}

struct TimedRun<'a> {
    cluster: Cluster<'a>,
    clock: Clock,
    /// The number of messages that the handlers have sent, including those that found no space.
    message_count: usize,
}

impl TimedRun<'_> {
    /// Takes the steps that are due by `until`. Returns whether the run can go on from there.
    fn run_until(&mut self, until: Time) -> bool {
        while !self.cluster.has_stopped() && !self.is_full() {
            if !self.clock.advance(&mut self.cluster, until) {
                self.clock.now = self.clock.now.max(until);
                return true;
            }
            self.count_messages();
        }
        false
    }

    fn act(&mut self, action: FreeAction) {
        let count = self.cluster.nodes.len();
        let is_up = |id: usize| id < count && !self.clock.down.contains(replica_id(id));

        match action {
            FreeAction::Crash(id) if id < count => {
                self.clock.down = self.clock.down.with(replica_id(id));
            }
            FreeAction::Restart(id) if id < count => {
                // Before stage 3 a node need not save anything. The rules presume that it does, but
                // the safety properties show what its loss of memory leads to.
                if self.cluster.stage < Stage::Persistence {
                    self.cluster.checks = Checks::Properties;
                }
                self.clock.down = self.clock.down.without(replica_id(id));
                self.take_step(&Step::Restart(replica_id(id)));
            }
            FreeAction::Cut(a, b) => self.clock.cuts.push((a.min(b), a.max(b))),
            FreeAction::Mend(a, b) => self.clock.cuts.retain(|cut| *cut != (a.min(b), a.max(b))),
            FreeAction::Command(id) if is_up(id) => self.take_step(&Step::Write(replica_id(id))),
            FreeAction::Timeout(id) if is_up(id) => self.take_step(&Step::Timeout(replica_id(id))),
            _ => {}
        }
    }

    fn take_step(&mut self, step: &Step) {
        if self.clock.take_step(&mut self.cluster, step) {
            self.count_messages();
        }
    }

    fn count_messages(&mut self) {
        let answer = self.cluster.calls.last().and_then(|call| call.answer());
        self.message_count += answer.map_or(0, |answer| answer.messages.len());
    }

    fn is_full(&self) -> bool {
        // The starts and the next event may each send the greatest number of messages.
        let reserve = (self.cluster.nodes.len() + 1) * limits::MESSAGES_PER_EVENT;
        self.cluster.event_count() >= Run::STEPS_MAX
            || self.message_count + reserve > Run::MESSAGES_MAX
    }
}
