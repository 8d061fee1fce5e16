//! Slow motion during elections: an election of 180 ms is over before it can be seen.
//!
//! An election that never ends would stall playback for minutes, so slow motion ends after
//! [`SLOW_MOTION_MAX`] of real time.

use crate::frame::LaneSnapshot;
use crate::quorum::can_elect;
use crate::speed::Speed;
use crate::timeline::{MarkKind, Timeline};
use switchyard_api::clock::Duration;
use switchyard_api::consensus::Role;
use switchyard_api::trace::Site;
use switchyard_api::view::{Health, View};

/// The real time over which one election timeout is played, at least, while the control nodes wait
/// for a leader.
const WAITING_PLAYBACK_US: u64 = 2_000_000;
/// The real time over which one election timeout is played, at least, while votes are in flight.
/// Voting takes only a fraction of a timeout.
const VOTING_PLAYBACK_US: u64 = 12_000_000;

/// The simulated time for which an election is slowed down when protocols are compared side by
/// side.
const SLOWED_CAMPAIGN_TIME: Duration = Duration::from_millis(240);

/// The longest that slow motion lasts, in real time.
const SLOW_MOTION_MAX: Duration = Duration::from_millis(8_000);
/// The real time without an election after which the next one counts as new. Leaders that fail
/// immediately thus count as one long election.
const ELECTION_GAP: Duration = Duration::SECOND;

/// The state of automatic slow motion.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SlowMotion {
    /// Whether slow motion, and with it automatic fast-forward, is enabled.
    pub enabled: bool,
    /// The slow-motion speed, or `None` outside an election.
    slow: Option<Speed>,
    /// Whether the user chose a speed during this election, which takes precedence.
    overridden: bool,
    /// The real time for which this election has been slowed down.
    slowed_for: Duration,
    /// The real time since the last election ended.
    since_election: Duration,
}

impl SlowMotion {
    /// Returns the actual playback speed, given the user's `chosen` speed.
    pub fn effective_speed(&self, chosen: Speed) -> Speed {
        match self.slow {
            Some(slow) if self.enabled && !self.overridden && self.slowed_for < SLOW_MOTION_MAX => {
                slow.min(chosen)
            }
            _ => chosen,
        }
    }

    /// Accounts for `elapsed` real time of playback at the `chosen` speed.
    pub fn advance(&mut self, elapsed: Duration, chosen: Speed) {
        let speed = self.effective_speed(chosen);
        self.since_election =
            if self.slow.is_some() { Duration::ZERO } else { self.since_election + elapsed };
        if speed < chosen {
            self.slowed_for += elapsed;
        } else if self.since_election >= ELECTION_GAP {
            self.reset();
        }
    }

    /// Restores the full slow-motion allowance, for example after the user acts or seeks.
    pub fn reset(&mut self) {
        self.slowed_for = Duration::ZERO;
    }

    /// Ends slow motion until an election is observed again.
    pub fn stop(&mut self) {
        self.slow = None;
    }

    /// Records that the user chose a speed, which disables slow motion for the current election.
    pub fn override_speed(&mut self) {
        self.overridden = self.slow.is_some();
    }

    /// Updates slow motion for a comparison with one lane (run) per protocol. It lasts from the
    /// first campaign after a fault until all protocols answer again, but at most
    /// [`SLOWED_CAMPAIGN_TIME`] for each.
    pub fn observe_lanes(&mut self, lanes: &[LaneSnapshot]) {
        let since_campaign = |lane: &LaneSnapshot| {
            // The probe is a client that measures the control plane. `phases` has the times of the
            // first pre-candidate, candidate and new leader.
            let failover =
                lane.view.metrics.probe?.failover.filter(|failover| failover.answered.is_none())?;
            Some(lane.view.now.since(failover.phases.into_iter().flatten().next()?))
        };
        let is_electing =
            lanes.iter().filter_map(since_campaign).any(|elapsed| elapsed < SLOWED_CAMPAIGN_TIME);
        self.slow =
            is_electing.then(|| Speed::for_playback_time(SLOWED_CAMPAIGN_TIME, VOTING_PLAYBACK_US));
        self.overridden &= is_electing;
    }

    /// Updates slow motion from the current state of the run.
    pub fn observe(&mut self, view: &View, timeline: &Timeline) {
        self.slow = slow_speed(view, timeline);
        self.overridden &= self.slow.is_some();
    }
}

/// Returns a speed at which the current election can be followed, or `None` if there is none to
/// watch.
fn slow_speed(view: &View, timeline: &Timeline) -> Option<Speed> {
    let live_nodes = || view.control.iter().filter(|node| node.health != Health::Crashed);
    let has_leader = live_nodes().any(|node| node.replica.role == Role::Leader && !node.stale);
    // Do not slow down the first election of a run with tasks: the viewer is waiting for the tasks.
    let is_first_election =
        !timeline.marks().iter().any(|mark| mark.kind == MarkKind::Elected && mark.seq < view.next);
    let has_tasks = !view.classes.is_empty();
    if view.control.len() < 2 || has_leader || (is_first_election && has_tasks) || !can_elect(view)
    {
        return None;
    }
    let timeout = live_nodes()
        .filter_map(|node| node.election.map(|timer| timer.due.since(timer.set)))
        .min()?;
    // Look for unsynced disk writes or messages. After a split vote the candidates only wait for
    // their timers.
    let has_activity = live_nodes().any(|node| node.unsynced > 0)
        || view
            .messages
            .iter()
            .any(|it| matches!((it.from, it.to), (Site::Control(_), Site::Control(_))));
    let is_voting = has_activity
        && live_nodes()
            .any(|node| matches!(node.replica.role, Role::Candidate | Role::PreCandidate));
    Some(Speed::for_playback_time(
        timeout,
        if is_voting { VOTING_PLAYBACK_US } else { WAITING_PLAYBACK_US },
    ))
}

#[cfg(test)]
mod tests {
    use super::SLOW_MOTION_MAX;
    use crate::library;
    use crate::player::Player;
    use switchyard_api::builtin;
    use switchyard_api::clock::{Duration, Time};
    use switchyard_api::scenario::{Input, Scenario};

    const FRAME: Duration = Duration::from_millis(50);

    /// Plays a run to its end. Returns the total real time in slow motion, and the number of
    /// leaders elected during it.
    fn measure_slow_motion(scenario: Scenario) -> (Duration, usize) {
        let mut player = Player::new(scenario).unwrap();
        player.set_playback_options(true, true, false);
        let mut slowed = Duration::ZERO;
        let mut elected = 0;
        let mut frame = player.frame();
        while player.is_playing() {
            player.advance(FRAME, || false);
            let before = std::mem::replace(&mut frame, player.frame());
            if before.speed < before.chosen_speed {
                slowed += FRAME;
                elected += usize::from(before.leader().is_none() && frame.leader().is_some());
            }
        }
        assert!(frame.view.over);
        (slowed, elected)
    }

    #[test]
    fn elections_that_cannot_succeed_do_not_hold_the_run() {
        // No election can succeed from 6 s to 8 s. Two succeed: when the network heals, and after
        // the leader crashes. With this seed no vote is split, which would outlast slow motion.
        let scenario = Scenario { seed: 5, ..builtin::scenario("corrupt-disk").unwrap() };
        let (slowed, elected) = measure_slow_motion(scenario);
        assert!(slowed <= SLOW_MOTION_MAX + SLOW_MOTION_MAX, "{elected} in {slowed}");
        assert!(elected == 2, "{elected} in {slowed}");
        let late_votes = "{version: 1, until: 10s, control: raft, nodes: [], network: {latency: {fixed: 400ms}}}";
        assert_eq!(measure_slow_motion(Scenario::parse(late_votes).unwrap()), (SLOW_MOTION_MAX, 0));
    }

    #[test]
    fn an_ordinary_election_is_slow_until_it_is_won() {
        for (key, elections) in [("first-election", 1), ("split-vote", 1), ("leader-crash", 2)] {
            let (slowed, elected) = measure_slow_motion(builtin::scenario(key).unwrap());
            assert!(slowed > Duration::SECOND, "{key}: {elected} in {slowed}");
            assert!(elected == elections, "{key}: {elected} in {slowed}");
        }
    }

    #[test]
    fn election_is_slowed_unless_the_user_chooses_a_speed() {
        let mut player = Player::new(library::builtin_scenario(0).unwrap()).unwrap();
        player.set_playback_options(true, true, false);
        player.seek(Time(4_000_000));
        let chosen = player.frame().speed;
        let leader = player.frame().leader().unwrap().name.clone();
        player.apply_input(Input::Crash(leader)).unwrap();
        let mut frames = 0;
        while player.frame().leader().is_none_or(|leader| leader.stale) {
            assert!(player.frame().speed < chosen);
            player.advance(Duration(16_667), || false);
            frames += 1;
        }
        assert!((60..900).contains(&frames), "{frames} frames");
        assert_eq!(player.frame().speed, chosen);

        let second = player.frame().leader().unwrap().name.clone();
        player.apply_input(Input::Crash(second)).unwrap();
        assert!(player.frame().speed < chosen);
        player.set_speed(chosen);
        assert_eq!(player.frame().speed, chosen);
    }
}
