//! Seeking. A script may make every event slow, and one from a link is untrusted: its run gets to a far moment a part at a time.

use super::{BATCH, Player};
use crate::speed::TimeRemainder;
use switchyard::clock::Time;
use switchyard::hint;
use switchyard::link::RunLink;
use switchyard::session::{Departure, Mark};

/// The steps that a seek in parts takes at once.
const SEEK_BATCH: u64 = 50_000;

/// The fingerprints that a link has of its run, and the version that computed them.
pub(super) struct LinkFingerprints {
    at: Time,
    hash: u64,
    marks: Vec<Mark>,
    engine: String,
}

impl Player {
    /// The run of a link, at its moment or on the way there.
    pub(crate) fn open(mut shared: RunLink) -> Result<Self, String> {
        let link = &mut shared.link;
        let at = link.at;
        let marks = std::mem::take(&mut link.marks);
        let engine = hint::short(&link.engine);
        let link_fingerprints = link.fingerprint.take().map(|hash| LinkFingerprints { at, hash, marks, engine });
        let later = link.has_script().then(|| std::mem::take(&mut link.at));
        let mut player = Self::from_session(shared.open().map_err(|problem| problem.to_string())?.0);
        if let Some(at) = later {
            player.seek(at);
        }
        Ok(Self { link_fingerprints, ..player })
    }

    /// Once, on arriving at the moment of its link: where the run differs from the shared one, and the version that shared it.
    pub fn take_divergence(&mut self) -> Option<(Departure, String)> {
        let LinkFingerprints { at, hash, marks, engine } =
            self.link_fingerprints.take_if(|_| self.seek_target.is_none())?;
        let session = self.session.borrow();
        let is_there = session.now() == at || session.now() < at && session.is_over();
        (is_there && hash != session.fingerprint().value()).then(|| (session.departure(&marks), engine))
    }

    /// Goes to a moment; never beyond where the run ends. A scripted run may [lag](Self::lags) behind it for a while.
    pub fn seek(&mut self, to: Time) {
        let has_script = {
            let session = self.session.borrow();
            session.scenario().has_script() || session.inputs().iter().any(|step| step.input.has_script())
        };
        self.seek_within(to, if has_script { SEEK_BATCH } else { u64::MAX });
    }

    /// Goes to a moment that may be far, a part in each frame.
    pub fn seek_gradually(&mut self, to: Time) {
        self.seek_within(to, SEEK_BATCH);
    }

    /// Goes to the end of the run likewise, and stops.
    pub fn seek_end(&mut self) {
        self.seek_gradually(Time::NEVER);
        self.playing = false;
    }

    /// Plays from the start.
    pub fn replay(&mut self) {
        self.seek(Time::ZERO);
        self.set_playing(true);
    }

    fn seek_within(&mut self, to: Time, steps: u64) {
        self.carry = TimeRemainder::default();
        self.target_cue = None;
        self.easing.reset();
        let mut session = self.session.borrow_mut();
        self.seek_target = (!session.advance(to, steps) && !session.is_over()).then_some(to);
    }

    /// The moment that is shown or sought; [`Time::NEVER`] at the regular end of the run.
    pub fn destination(&self) -> Time {
        let session = self.session.borrow();
        let has_ended = session.is_over() && session.world().script_fault().is_none();
        self.seek_target.unwrap_or(if has_ended { Time::NEVER } else { session.now() })
    }

    /// Goes on with a seek as far as `enough` allows; true when it has arrived.
    pub(super) fn continue_seek(&mut self, to: Time, enough: &mut dyn FnMut() -> bool) -> bool {
        let mut session = self.session.borrow_mut();
        while !session.advance(to, BATCH) && !session.is_over() {
            if enough() {
                return false;
            }
        }
        self.seek_target = None;
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::builtin;
    use switchyard::link::Link;
    use switchyard::script::{Role, Script};

    #[test]
    fn the_end_of_a_long_run_is_reached_in_parts() {
        let mut player = Player::new(builtin::scenario("two-choices").unwrap()).unwrap();
        player.seek_end();
        assert!(player.is_lagging());
        assert!(!player.catch_up(|| true));
        assert!(!player.frame().at_end());
        assert!(player.catch_up(|| false));
        assert!(player.frame().at_end());
        assert!(!player.playing());
    }

    #[test]
    fn a_link_to_a_slow_script_opens_before_its_moment_and_gets_there_in_parts() {
        switchyard_script::install();
        let slow = Script::new("fn key(task, now) { for i in 0..10000 {} task.work }");
        let scenario = builtin::scenario("single-queue").unwrap().scripted(Role::Queue, slow);
        let at = Time(200_000_000);
        let mut player =
            crate::share::read(&Link { at, fingerprint: Some(1), ..Link::to(scenario) }.encode()).unwrap().player;
        let opened = player.view().now;
        assert!(player.is_lagging(), "{opened}");
        assert!(opened < at, "{opened}");
        assert!(player.destination() == at, "{opened}");
        assert!(!player.catch_up(|| true));
        assert!(player.view().now < at);
        assert!(player.catch_up(|| false));
        assert!(!player.is_lagging());
        assert_eq!(player.view().now, at);
        assert!(player.take_divergence().is_some());
        assert!(player.take_divergence().is_none());
    }
}
