//! Slow motion during elections: an election of 180 ms is over before it can be seen.
//!
//! An election that does not end would hold the run for minutes, so slow motion ends after [`SLOW_MOTION_MAX`] of watching.

use crate::quorum::can_elect;
use crate::race::LaneState;
use crate::speed::Speed;
use crate::timeline::{MarkKind, Timeline};
use switchyard::clock::Duration;
use switchyard::consensus::Role;
use switchyard::trace::Site;
use switchyard::view::{Health, View};

/// How long an election timeout takes to watch, at least: while control nodes wait for a leader, and while votes are on
/// their way, which takes them a fraction of it.
const WAITING_US: u64 = 2_000_000;
const VOTING_US: u64 = 12_000_000;

/// For how long the campaigns of lanes are slowed down.
const CAMPAIGN: Duration = Duration::from_millis(240);

/// The longest that slow motion lasts, in real time.
const SLOW_MOTION_MAX: Duration = Duration::from_millis(8_000);
/// After so much real time without an election, the next is a new one. Leaders that fall at once make one long election.
const ELECTION_GAP: Duration = Duration::SECOND;

/// What slows time down.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Easing {
    /// Whether it is wished for.
    pub enabled: bool,
    /// How slow it is now.
    slow: Option<Speed>,
    /// True when another speed was chosen during this election: that one counts.
    overridden: bool,
    /// Real time that this election has been slowed down, and that has passed since there was one.
    slowed_for: Duration,
    since_election: Duration,
}

impl Easing {
    /// The speed at which time runs when this one is chosen.
    pub fn effective_speed(&self, chosen: Speed) -> Speed {
        match self.slow {
            Some(slow) if self.enabled && !self.overridden && self.slowed_for < SLOW_MOTION_MAX => slow.min(chosen),
            _ => chosen,
        }
    }

    /// Lets real time pass at a chosen speed.
    pub fn advance(&mut self, elapsed: Duration, chosen: Speed) {
        let speed = self.effective_speed(chosen);
        self.since_election = if self.slow.is_some() { Duration::ZERO } else { self.since_election + elapsed };
        if speed < chosen {
            self.slowed_for += elapsed;
        } else if self.since_election >= ELECTION_GAP {
            self.reset();
        }
    }

    /// What comes is new to the reader, who did something or went to another moment.
    pub fn reset(&mut self) {
        self.slowed_for = Duration::ZERO;
    }

    /// A speed was chosen by hand.
    pub fn override_speed(&mut self) {
        self.overridden = self.slow.is_some();
    }

    /// Looks at protocols side by side: slow from the first campaign after a fault until all answer, if that is soon.
    pub fn observe_lanes(&mut self, lanes: &[LaneState]) {
        let since_campaign = |lane: &LaneState| {
            let failover = lane.view.metrics.probe?.failover.filter(|failover| failover.answered.is_none())?;
            Some(lane.view.now.since(failover.phases.into_iter().flatten().next()?))
        };
        let elects = lanes.iter().filter_map(since_campaign).any(|taken| taken < CAMPAIGN);
        self.slow = elects.then(|| Speed::for_playback_time(CAMPAIGN, VOTING_US));
        self.overridden &= elects;
    }

    /// Looks at a moment.
    pub fn observe(&mut self, view: &View, timeline: &Timeline) {
        self.slow = slow_speed(view, timeline);
        self.overridden &= self.slow.is_some();
    }
}

/// The speed at which this moment can be followed; `None` when nothing is decided.
fn slow_speed(view: &View, timeline: &Timeline) -> Option<Speed> {
    let up = || view.control.iter().filter(|node| node.health != Health::Crashed);
    let led = up().any(|node| node.replica.role == Role::Leader && !node.stale);
    // Where tasks wait for the first leader, it is the tasks that a reader waits for.
    let first = !timeline.marks().iter().any(|notable| notable.kind == MarkKind::Elected && notable.seq < view.next);
    if view.control.len() < 2 || led || (first && !view.classes.is_empty()) || !can_elect(view) {
        return None;
    }
    let timeout = up().filter_map(|node| node.election.map(|timer| timer.due.since(timer.set))).min()?;
    // After a split vote the candidates only wait for their timers.
    let is_moving = up().any(|node| node.unsynced > 0)
        || view.messages.iter().any(|it| matches!((it.from, it.to), (Site::Control(_), Site::Control(_))));
    let votes = is_moving && up().any(|node| matches!(node.replica.role, Role::Candidate | Role::PreCandidate));
    Some(Speed::for_playback_time(timeout, if votes { VOTING_US } else { WAITING_US }))
}

#[cfg(test)]
mod tests {
    use super::SLOW_MOTION_MAX;
    use crate::library;
    use crate::player::Player;
    use switchyard::builtin;
    use switchyard::clock::{Duration, Time};
    use switchyard::scenario::{Input, Scenario};

    const FRAME: Duration = Duration::from_millis(50);

    /// Watches a run to its end: for how long it was slowed down in all, and how many leaders were elected meanwhile.
    fn watch(scenario: Scenario) -> (Duration, usize) {
        let mut player = Player::new(scenario).unwrap();
        player.set_easing(true, true, false);
        let mut slowed = Duration::ZERO;
        let mut elected = 0;
        let mut frame = player.frame();
        while player.playing() {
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
        // None can from 6 s to 8 s. Two do: when the network heals, and after the crash of the leader.
        let (slowed, elected) = watch(builtin::scenario("corrupt-disk").unwrap());
        assert!(slowed <= SLOW_MOTION_MAX + SLOW_MOTION_MAX, "{elected} in {slowed}");
        assert!(elected == 2, "{elected} in {slowed}");
        let late_votes = "{version: 1, until: 10s, control: raft, nodes: [], network: {latency: {fixed: 400ms}}}";
        assert_eq!(watch(Scenario::parse(late_votes).unwrap()), (SLOW_MOTION_MAX, 0));
    }

    #[test]
    fn an_ordinary_election_is_slow_until_it_is_won() {
        for (key, elections) in [("first-election", 1), ("split-vote", 1), ("leader-crash", 2)] {
            let (slowed, elected) = watch(builtin::scenario(key).unwrap());
            assert!(slowed > Duration::SECOND, "{key}: {elected} in {slowed}");
            assert!(elected == elections, "{key}: {elected} in {slowed}");
        }
    }

    #[test]
    fn an_election_takes_seconds_to_watch_and_a_choice_of_speed_counts() {
        let mut player = Player::new(library::builtin(0).unwrap()).unwrap();
        player.set_easing(true, true, false);
        player.seek(Time(4_000_000));
        let chosen = player.frame().speed;
        let leader = player.frame().leader().unwrap().name.clone();
        player.act(Input::Crash(leader)).unwrap();
        let mut frames = 0;
        while player.frame().leader().is_none_or(|leader| leader.stale) {
            assert!(player.frame().speed < chosen);
            player.advance(Duration(16_667), || false);
            frames += 1;
        }
        assert!((60..900).contains(&frames), "{frames} frames");
        assert_eq!(player.frame().speed, chosen);

        let second = player.frame().leader().unwrap().name.clone();
        player.act(Input::Crash(second)).unwrap();
        assert!(player.frame().speed < chosen);
        player.set_speed(chosen);
        assert_eq!(player.frame().speed, chosen);
    }
}
