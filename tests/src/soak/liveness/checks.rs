//! The properties that a run must have once its temporary faults have ended.

use super::Case;
use super::faults::PermanentFault;
use switchyard::clock::Duration;
use switchyard::ids::ReplicaId;
use switchyard::scenario::{Input, Step};
use switchyard::view::{ControlView, View};
use switchyard::world::World;

/// The part of every time bound that covers fixed times: the timers of the clients' gateway and the
/// workers, and the backlog of a slow disk.
const BOUND_FIXED: Duration = Duration::from_millis(20_000);

/// The part of every bound that is counted in shortest election timeouts.
const BOUND_TIMEOUTS: u64 = 150;

/// A replica has to come within this many shortest election timeouts of its leader.
const LAG_TIMEOUTS: u64 = 5;

/// The limit on the steps of a run, so that a flood of messages cannot stall the random search for
/// failures. The simulation stops there, and the checks that are not yet met fail.
const STEPS_MAX: u64 = 1_000_000;

pub(super) fn run(case: &Case, mut world: World) -> Result<(), String> {
    world.run_with_step_limit(case.faults_end(), STEPS_MAX, &mut ());
    let mut run = Run { case, view: world.view(), world };
    run.advance_by_timeouts(1);
    let liveness = run.check_liveness();
    match run.check_safety() {
        Err(_) if case.faults.loses_writes => Ok(()),
        Ok(()) if run.needs_faulty_node() => Ok(()),
        safety => safety.and(liveness),
    }
}

struct Run<'a> {
    /// The generated test case: a system and its faults, of which one may be lasting (permanent).
    case: &'a Case,
    world: World,
    /// The latest snapshot of `world`.
    view: View,
}

impl Run<'_> {
    fn check_safety(&self) -> Result<(), String> {
        if let Some(violation) = self.world.violation() {
            return Err(format!("safety is violated: {:?}", violation.invariant));
        }
        self.require(self.view.control_tally.stale_reads == 0, "a read was stale")
    }

    fn check_liveness(&mut self) -> Result<(), String> {
        self.eventually("no connected node leads", |run| {
            run.connected_nodes().any(|node| node.serving)
        })?;
        self.check_catch_up()?;
        if self.case.faults.cannot_depose_leader() {
            self.check_stability()?;
            self.check_write_latency()?;
        }
        if self.case.system.rate > 0.0 {
            self.check_work()?;
            self.check_lag()?;
            if self.case.faults.lasting.is_some() && self.case.system.is_lightly_loaded() {
                // A worker that seldom hears the leader may drift to a faulty node much later.
                self.advance_by_timeouts(100);
            }
        }
        self.eventually("a healthy worker stays suspected", |run| {
            run.view.workers.iter().all(|worker| !worker.suspected)
        })?;
        self.eventually("a container does not get ready", |run| {
            run.view.container_tally.ready == run.view.container_tally.desired
        })
    }

    /// Every connected replica has to reach what is committed now, however much is committed
    /// meanwhile.
    fn check_catch_up(&mut self) -> Result<(), String> {
        let committed = self.view.control_tally.entries;
        self.eventually("a connected replica does not catch up", |run| {
            run.all_have_committed(committed)
        })
    }

    /// Checks that replicas keep up under load. A replica that only receives snapshots reaches old
    /// commits, but never gets close to the leader.
    fn check_lag(&mut self) -> Result<(), String> {
        for _ in 0..self.bound_in_timeouts() / LAG_TIMEOUTS {
            let committed = self.view.control_tally.entries;
            self.advance_by_timeouts(LAG_TIMEOUTS);
            if self.all_have_committed(committed) {
                return Ok(());
            }
        }
        self.require(false, "a connected replica stays behind under load")
    }

    fn all_have_committed(&self, index: u64) -> bool {
        self.connected_nodes()
            .filter(|node| self.holds_log(node))
            .all(|node| node.replica.commit_index.0 >= index)
    }

    fn bound_in_timeouts(&self) -> u64 {
        BOUND_TIMEOUTS + BOUND_FIXED.0 / self.case.system.timeout
    }

    fn check_work(&mut self) -> Result<(), String> {
        let before = self.view.clone();
        let unavailable = self.world.unavailable_time();
        self.eventually("a healthy majority commits nothing", |run| {
            run.view.control_tally.entries > before.control_tally.entries
        })?;
        self.eventually("tasks stay unfinished", |run| {
            run.view.tally.completed > before.tally.arrived + 3
        })?;
        self.eventually("a healthy worker gets no work", |run| {
            run.view
                .workers
                .iter()
                .zip(&before.workers)
                .all(|(now, before)| now.finished > before.finished)
        })?;
        let was_available =
            self.world.unavailable_time() < unavailable + self.view.now.since(before.now);
        self.require(was_available, "a control plane that commits is reported as unavailable")
    }

    /// The first election may be contested. Once all nodes have agreed on its result, the leader
    /// must stay.
    fn check_stability(&mut self) -> Result<(), String> {
        for _ in 0..2 {
            self.advance_by_timeouts(3);
            self.eventually("the nodes do not agree on a leader", Self::agrees_on_leader)?;
        }
        let before = self.view.control_tally;
        self.advance_by_timeouts(20);
        let after = self.view.control_tally;
        // `offices` counts the times that a leader has begun to serve.
        let is_stable =
            after.offices == before.offices && after.leaderless_us == before.leaderless_us;
        self.require(is_stable, "the leader changes without a fault")?;
        // In primary-backup replication the term is the view number, and each view after the first
        // adds a backup.
        let has_only_grown = after.term
            <= self.view.control.iter().filter(|node| self.holds_log(node)).count() as u64;
        let is_exempt = !self.case.system.is_primary_backup() || self.case.faults.lasting.is_some();
        self.require(is_exempt || has_only_grown, "a healthy backup is removed")
    }

    /// Checks that a write in an idle system takes one round trip and one disk write after it has
    /// reached the leader.
    fn check_write_latency(&mut self) -> Result<(), String> {
        let system = &self.case.system;
        let has_more_steps = system.is_primary_backup() || system.protocol == "paxos";
        if system.rate > 0.0
            || system.has_services
            || has_more_steps
            || self.case.faults.lasting.is_some()
        {
            return Ok(());
        }
        let bound =
            Duration(3 * (system.delays.latency + system.delays.distance) + system.delays.sync + 1);
        let mut branch = self.world.clone();
        branch.schedule(Step { at: self.view.now, input: Input::Write('W') });
        branch.run(self.view.now + bound, &mut ());
        let is_committed = branch.view().control_tally.entries > self.view.control_tally.entries;
        self.require(is_committed, "a write takes longer than a round trip and one disk")
    }

    fn agrees_on_leader(&self) -> bool {
        let leader = self.connected_nodes().find(|node| node.serving).map(|node| node.id);
        leader.is_some()
            && self
                .connected_nodes()
                .filter(|node| self.holds_log(node))
                .all(|node| node.replica.leader == leader)
    }

    /// Returns the control nodes that the lasting fault leaves able to take part.
    fn connected_nodes(&self) -> impl Iterator<Item = &ControlView> {
        self.view.control.iter().filter(|node| match self.case.faults.lasting {
            // A full disk stops a node only when the node writes.
            Some(PermanentFault::DiskFull) => !node.disk_full || node.unsynced == 0,
            Some(PermanentFault::Removed) => true,
            _ => !self.case.faults.faulty_nodes.contains(&node.name),
        })
    }

    /// Returns false for a spare, the view service and a removed member.
    fn holds_log(&self, node: &ControlView) -> bool {
        // `details.part` is the name of the replica's role.
        let is_server = node
            .details
            .as_ref()
            .is_none_or(|details| !["spare", "view service"].contains(&details.part));
        let mut leaders = self.connected_nodes().filter(|leader| leader.serving);
        is_server && leaders.all(|leader| leader.replica.membership.all_members().contains(node.id))
    }

    /// Returns whether earlier faults have left the system depending on a node with the lasting
    /// fault.
    fn needs_faulty_node(&self) -> bool {
        let is_faulty = |id: ReplicaId| self.connected_nodes().all(|node| node.id != id);
        if self.case.system.is_primary_backup() {
            let service =
                self.view.control.last().expect("the last control node is the view service");
            let is_acknowledged = service
                .details
                .iter()
                .any(|details| details.durable.contains(&("acked", true.into())));
            let is_backup = |node: &ControlView| {
                self.holds_log(node) && node.replica.current_term == service.replica.current_term
            };
            let can_fail_over = is_acknowledged && self.connected_nodes().any(is_backup);
            return service.replica.leader.is_some_and(is_faulty) && !can_fail_over;
        }
        let memberships = self.connected_nodes().map(|node| node.replica.membership);
        let mut voter_sets = memberships.flat_map(|members| [members.voters, members.outgoing]);
        voter_sets.any(|voters| {
            !voters.is_empty()
                && 2 * voters.iter().filter(|id| is_faulty(*id)).count() >= voters.len()
        })
    }

    fn advance_by_timeouts(&mut self, timeouts: u64) {
        let until = self.world.now() + Duration(timeouts * self.case.system.timeout);
        self.world.run_with_step_limit(
            until,
            STEPS_MAX.saturating_sub(self.world.steps()),
            &mut (),
        );
        self.view = self.world.view();
    }

    /// Runs until `condition` holds, and fails with `message` if that takes longer than the bound.
    fn eventually(
        &mut self,
        message: &str,
        condition: impl Fn(&Self) -> bool,
    ) -> Result<(), String> {
        for _ in 0..self.bound_in_timeouts() / 2 {
            if condition(self)
                || self.world.violation().is_some()
                || self.world.steps() >= STEPS_MAX
            {
                break;
            }
            self.advance_by_timeouts(2);
        }
        self.require(condition(self), message)
    }

    fn require(&self, holds: bool, message: &str) -> Result<(), String> {
        if holds {
            Ok(())
        } else {
            Err(format!("{message} (at {}, after {} steps)", self.world.now(), self.world.steps()))
        }
    }
}
