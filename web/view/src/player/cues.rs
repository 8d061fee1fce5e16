//! Navigation between cues (the points at which a presentation pauses), for a presenter's remote
//! control.

use super::Player;
use crate::budget::{BATCH_STEPS, Budget};
use crate::cue::playback_start;
use crate::speed::{Speed, TimeRemainder};
use switchyard_api::clock::{Duration, Time};
use switchyard_api::ids::Seq;
use switchyard_api::session::AdvanceOutcome;
use switchyard_api::subject::PictureKind;

impl Player {
    /// Plays to the next cue, or to the end of the run. Only the end of a long interval is played.
    /// Jumps directly to the cue if `reduced_motion` is set or playback is already heading for it.
    /// Returns false if the run is over, or if no cue was found within [`Budget::wait`] or before
    /// `is_out_of_time` returned true.
    pub fn play_to_cue(
        &mut self,
        reduced_motion: bool,
        is_out_of_time: impl FnMut() -> bool,
    ) -> bool {
        if let Some(target) = self.target_cue.take() {
            self.pause_at(target);
            return true;
        }
        let now = self.session.borrow().now();
        let Some(target) = self.next_cue(now, is_out_of_time) else { return false };
        if reduced_motion {
            self.pause_at(target);
            return true;
        }
        self.play_to(target);
        if !self.playing {
            // A run that has fallen idle cannot be played.
            self.pause_at(target);
        }
        true
    }

    /// Plays to `target` at a speed that takes a few seconds, unless the user has chosen one.
    pub(crate) fn play_briefly_to(&mut self, target: Time) {
        // Single tasks can be followed along their tracks only near their real speed.
        let playback_min_us =
            if self.picture_kind == PictureKind::Balance { 2_000_000 } else { 1_500_000 };
        if !self.is_speed_chosen {
            let length = target.since(self.session.borrow().now()).min(Duration::from_secs(86_400));
            self.speed = Speed::for_playback_time(length, playback_min_us);
            self.slow_motion.override_speed();
        }
        self.play_to(target);
    }

    /// Plays from the current time, and pauses at `target`.
    pub(crate) fn resume_to(&mut self, target: Time) {
        self.set_playing(true);
        self.target_cue = self.playing.then_some(target);
    }

    /// Pauses at `at`, on a branch that has no later inputs.
    pub(crate) fn rewind_to(&mut self, at: Time) {
        self.pause_at(at);
        let has_later_inputs = self.session.borrow().inputs().iter().any(|step| step.at > at);
        if has_later_inputs {
            self.fork();
        }
    }

    fn play_to(&mut self, target: Time) {
        let now = self.session.borrow().now();
        let from = playback_start(now, target, Duration(self.speed.simulated_micros(1)));
        if from > now {
            self.seek_now(from);
        }
        self.resume_to(target);
    }

    /// Goes back to the previous cue, or to the start.
    pub fn back_to_cue(&mut self) {
        let now = self.session.borrow().now();
        let before = self.cues.as_ref().and_then(|cues| cues.previous_time(now));
        self.pause_at(before.unwrap_or(Time::ZERO));
    }

    /// Records that the stop `condition` (a user's breakpoint) has just paused the run at event
    /// `seq`.
    pub fn add_stop_cue(&mut self, condition: &str, seq: Seq) {
        let now = self.session.borrow().now();
        if let Some(cues) = &mut self.cues {
            cues.add_stop(condition, now, seq);
        }
    }

    fn pause_at(&mut self, at: Time) {
        self.set_playing(false);
        self.seek_now(at);
    }

    /// Simulates ahead to find the time of the next cue or stop condition, and then returns to
    /// `now`.
    fn next_cue(&mut self, now: Time, mut is_out_of_time: impl FnMut() -> bool) -> Option<Time> {
        let cues = self.cues.as_mut()?;
        let mut session = self.session.borrow_mut();
        let mut stop_conditions = self.stop_conditions.clone();
        let mut budget = Budget::wait().or_until(&mut is_out_of_time);

        let found = loop {
            cues.update(session.revision(), session.trace());
            let next_time = cues.next_time(now);
            if next_time.is_some() && stop_conditions.is_empty() {
                break next_time;
            }

            match session.advance_until(
                next_time.unwrap_or(Time::NEVER),
                BATCH_STEPS,
                &mut stop_conditions,
            ) {
                AdvanceOutcome::Stopped(hit) => {
                    // `hit.sentence` is the index of the condition that became true.
                    let condition = stop_conditions
                        .predicates()
                        .nth(hit.sentence)
                        .map(|condition| condition.text().to_owned());
                    cues.update(session.revision(), session.trace());
                    cues.add_stop(&condition.unwrap_or_default(), session.now(), hit.event);
                    break cues.next_time(now);
                }
                // `Paused` means that the batch of steps is used up, and `Arrived` that the target
                // time is reached.
                AdvanceOutcome::Paused => {
                    budget.spend(BATCH_STEPS);
                    if budget.is_spent() {
                        break None;
                    }
                }
                AdvanceOutcome::Arrived => {
                    cues.update(session.revision(), session.trace());
                    break cues.next_time(now).or(Some(session.now()).filter(|end| *end > now));
                }
            }
        };

        drop(session);
        self.continue_seek(now, &mut Budget::wait());
        // Drop the fraction of a microsecond that playback carries from frame to frame.
        self.carry = TimeRemainder::default();
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cue::CueTopic;
    use crate::library;
    use switchyard_api::scenario::Input;

    fn presenting_player(key: &str) -> Player {
        let index = library::builtin_index(key).unwrap();
        let mut player = Player::new(library::builtin_scenario(index).unwrap()).unwrap();
        let is_presenting = true;
        player.set_playback_options(false, false, is_presenting);
        player.set_playing(false);
        player
    }

    /// Describes the current cue and the time in seconds. Cues that ask the audience a question
    /// have a question mark.
    fn describe_cue(player: &mut Player) -> String {
        let frame = player.frame();
        let word = match frame
            .cues
            .as_ref()
            .and_then(|cues| cues.latest_at(frame.view.now))
            .map(|cue| &cue.topic)
        {
            None => "start",
            Some(CueTopic::LeaderQuestion(_)) => "leader?",
            Some(CueTopic::ElectionQuestion(_)) => "vote?",
            Some(CueTopic::LostTasksQuestion(_)) => "tasks?",
            Some(CueTopic::InvariantsQuestion) => "promises?",
            Some(CueTopic::StopQuestion(_)) => "stop?",
            Some(CueTopic::NextTaskQuestion(_)) => "next?",
            Some(CueTopic::StopHit(..)) => "stop",
            Some(CueTopic::Event(_)) => "event",
        };
        format!("{word} {}", frame.view.now.0 / 1_000_000)
    }

    fn visit_all_cues(player: &mut Player) -> Vec<String> {
        let mut cues = vec![describe_cue(player)];
        while player.play_to_cue(true, || false) {
            cues.push(describe_cue(player));
        }
        cues
    }

    #[test]
    fn questions_precede_answers_and_cues_are_the_same_backwards() {
        let mut player = presenting_player("leader-crash");
        let forward = visit_all_cues(&mut player);
        assert_eq!(
            forward[..5],
            ["start 0", "event 0", "leader? 6", "event 6", "leader? 16"],
            "{forward:?}"
        );
        let mut backward = vec![describe_cue(&mut player)];
        while player.frame().view.now > Time::ZERO {
            player.back_to_cue();
            backward.push(describe_cue(&mut player));
        }
        backward.reverse();
        assert_eq!(forward, backward);
    }

    #[test]
    fn stop_conditions_and_manual_crashes_raise_questions() {
        let mut player = presenting_player("partition");
        player.stop_when("two leaders").unwrap();
        let forward = visit_all_cues(&mut player);
        assert_eq!(forward[1..5], ["event 0", "leader? 4", "stop? 4", "stop 4"], "{forward:?}");

        let mut player = presenting_player("first-election");
        player.seek(Time(1_000_000));
        assert_eq!(describe_cue(&mut player), "event 1");
        let leader = player.frame().leader().unwrap().name.clone();
        player.apply_input(Input::Crash(leader)).unwrap();
        player.seek(Time(1_000_010));
        assert_eq!(describe_cue(&mut player), "leader? 1");
    }

    #[test]
    fn each_choice_among_a_few_listed_tasks_is_a_question() {
        let forward = visit_all_cues(&mut presenting_player("shortest-remaining-time"));
        assert_eq!(
            forward[..5],
            ["start 0", "next? 0", "event 1", "next? 4", "event 5"],
            "{forward:?}"
        );
    }

    #[test]
    fn play_to_cue_animates_and_a_second_call_jumps() {
        let mut player = presenting_player("leader-crash");
        assert!(player.play_to_cue(false, || false));
        assert!(player.is_playing());
        let mut frames = 0;
        while player.is_playing() {
            player.advance(Duration(16_667), || false);
            frames += 1;
        }
        assert!(frames > 5, "{frames} frames");
        assert!(describe_cue(&mut player) == "event 0", "{frames} frames");
        // An interval of six seconds is played in full; of a long one, only the end would be.
        assert!(player.play_to_cue(false, || false));
        assert!(player.frame().view.now < Time(1_000_000));
        assert!(player.play_to_cue(false, || false));
        assert!(!player.is_playing());
        assert_eq!(describe_cue(&mut player), "leader? 6");
    }

    #[test]
    fn a_presentation_reaches_the_end_of_a_run_that_falls_idle() {
        let mut player = presenting_player("convoy-fcfs");
        player.seek(Time(24_000_000));
        assert!(player.play_to_cue(false, || false));
        assert_eq!(player.view().now, Time(40_000_000));
        assert!(!player.play_to_cue(false, || false));
    }
}
