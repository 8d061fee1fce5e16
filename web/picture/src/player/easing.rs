//! Time slows down while control nodes elect a leader: an election of 180 ms is over before it can be seen.

use crate::race::LaneMoment;
use crate::speed::Speed;
use crate::timeline::{Mark, Timeline};
use switchyard::clock::Duration;
use switchyard::consensus::Role;
use switchyard::view::{Health, View};

/// How long an election timeout takes to watch, at least: while control nodes wait for a leader, and while votes are on
/// their way, which takes them a fraction of it.
const WAITING_US: u64 = 2_000_000;
const VOTING_US: u64 = 12_000_000;

/// For how long the campaigns of lanes are slowed down.
const CAMPAIGN: Duration = Duration::from_millis(240);

/// What slows time down.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Easing {
    /// Whether it is wished for.
    pub wanted: bool,
    /// How slow it is now.
    slow: Option<Speed>,
    /// True when another speed was chosen during this election: that one counts.
    overruled: bool,
}

impl Easing {
    /// The speed at which time runs when this one is chosen.
    pub fn of(&self, chosen: Speed) -> Speed {
        match self.slow {
            Some(slow) if self.wanted && !self.overruled => slow.min(chosen),
            _ => chosen,
        }
    }

    /// A speed was chosen by hand.
    pub fn overrule(&mut self) {
        self.overruled = self.slow.is_some();
    }

    /// Looks at protocols side by side: slow from the first campaign after a fault until all answer, if that is soon.
    #[inline(never)]
    pub fn follow_lanes(&mut self, lanes: &[LaneMoment]) {
        let since_campaign = |lane: &LaneMoment| {
            let failover = lane.view.metrics.probe?.failover.filter(|failover| failover.answered.is_none())?;
            Some(lane.view.now.since(failover.phases.into_iter().flatten().next()?))
        };
        let elects = lanes.iter().filter_map(since_campaign).any(|taken| taken < CAMPAIGN);
        self.slow = elects.then(|| Speed::taking(CAMPAIGN, VOTING_US));
        self.overruled &= elects;
    }

    /// Looks at a moment.
    pub fn follow(&mut self, view: &View, timeline: &Timeline) {
        self.slow = slow(view, timeline);
        self.overruled &= self.slow.is_some();
    }
}

/// The speed at which this moment can be followed; `None` when nothing is decided.
fn slow(view: &View, timeline: &Timeline) -> Option<Speed> {
    let up = || view.control.iter().filter(|node| node.health != Health::Crashed);
    let led = up().any(|node| node.replica.role == Role::Leader && !node.stale);
    let can = up().count() > view.control.len() / 2;
    // Where tasks wait for the first leader, it is the tasks that a reader waits for.
    let first = !timeline.notable().iter().any(|notable| notable.mark == Mark::Office && notable.seq < view.next);
    if view.control.len() < 2 || led || !can || (first && !view.classes.is_empty()) {
        return None;
    }
    let timeout = up().filter_map(|node| node.election.map(|timer| timer.due.since(timer.set))).min()?;
    let votes = up().any(|node| matches!(node.replica.role, Role::Candidate | Role::PreCandidate));
    Some(Speed::taking(timeout, if votes { VOTING_US } else { WAITING_US }))
}

#[cfg(test)]
mod tests {
    use crate::library;
    use crate::player::Player;
    use switchyard::clock::{Duration, Time};
    use switchyard::scenario::Input;

    #[test]
    fn an_election_takes_seconds_to_watch_and_a_choice_of_speed_counts() {
        let mut player = Player::new(library::builtin(0).unwrap()).unwrap();
        player.attune(true, true, false);
        player.seek(Time(4_000_000));
        let chosen = player.frame().speed;
        let leader = player.frame().leader().unwrap().name.clone();
        player.act(Input::Crash(leader)).unwrap();
        let mut frames = 0;
        while player.frame().leader().is_none_or(|leader| leader.stale) {
            assert!(player.frame().speed < chosen);
            player.pass(Duration(16_667), || false);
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
