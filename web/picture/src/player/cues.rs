//! Navigation between cues, for a presenter's remote.

use super::{BATCH, Player};
use crate::cue::playback_start;
use crate::speed::TimeRemainder;
use switchyard::clock::{Duration, Time};
use switchyard::ids::Seq;
use switchyard::session::Advanced;

impl Player {
    /// Lets time pass to the next cue, or to the end of the run. A long way there is left out but for its end, and all of it
    /// where motion is unwelcome, or when this is asked for again on the way. False when nothing is left to happen, or
    /// nothing was found before `enough`.
    pub fn play_to_cue(&mut self, still: bool, enough: impl FnMut() -> bool) -> bool {
        if let Some(goal) = self.target_cue.take() {
            self.pause_at(goal);
            return true;
        }
        let now = self.session.borrow().now();
        let Some(goal) = self.next_cue(now, enough) else { return false };
        if still {
            self.pause_at(goal);
            return true;
        }
        let from = playback_start(now, goal, Duration(self.speed.simulated_micros(1)));
        if from > now {
            self.seek(from);
        }
        self.set_playing(true);
        self.target_cue = self.playing.then_some(goal);
        true
    }

    /// Goes back to the cue before, or to the start.
    pub fn back_to_cue(&mut self) {
        let now = self.session.borrow().now();
        let before = self.cues.as_ref().and_then(|cues| cues.previous_time(now));
        self.pause_at(before.unwrap_or(Time::ZERO));
    }

    /// A sentence just stopped the run, by this event.
    pub fn note_stop(&mut self, sentence: &str, seq: Seq) {
        let now = self.session.borrow().now();
        if let Some(cues) = &mut self.cues {
            cues.add_stop(sentence, now, seq);
        }
    }

    fn pause_at(&mut self, at: Time) {
        self.set_playing(false);
        self.seek(at);
    }

    /// Looks ahead for a cue, and for whatever stops the run; the present moment stays.
    fn next_cue(&mut self, now: Time, mut enough: impl FnMut() -> bool) -> Option<Time> {
        let cues = self.cues.as_mut()?;
        let mut session = self.session.borrow_mut();
        let mut watch = self.watch.clone();
        let found = loop {
            cues.update(session.edition(), session.trace());
            let known = cues.next_time(now);
            if known.is_some() && watch.is_empty() {
                break known;
            }
            match session.advance_until(known.unwrap_or(Time::NEVER), BATCH, &mut watch) {
                Advanced::Stopped(hit) => {
                    let sentence = watch.predicates().nth(hit.sentence).map(|sentence| sentence.text().to_owned());
                    cues.update(session.edition(), session.trace());
                    cues.add_stop(&sentence.unwrap_or_default(), session.now(), hit.event);
                    break cues.next_time(now);
                }
                Advanced::Paused if !enough() => {}
                Advanced::Paused => break None,
                Advanced::Arrived => {
                    cues.update(session.edition(), session.trace());
                    break cues.next_time(now).or(Some(session.now()).filter(|end| *end > now));
                }
            }
        };
        session.seek(now);
        self.carry = TimeRemainder::default();
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cue::CueTopic;
    use crate::library;
    use switchyard::scenario::Input;

    fn presented(key: &str) -> Player {
        let place = library::builtins().position(|(known, _)| known == key).unwrap();
        let mut player = Player::new(library::builtin(place).unwrap()).unwrap();
        player.set_easing(false, false, true);
        player.set_playing(false);
        player
    }

    /// What stands at this moment: asked with a question mark, or decided.
    fn stands(player: &mut Player) -> String {
        let frame = player.frame();
        let word = match frame.cues.as_ref().and_then(|cues| cues.last(frame.view.now)).map(|cue| &cue.topic) {
            None => "start",
            Some(CueTopic::Leader(_)) => "leader?",
            Some(CueTopic::Vote(_)) => "vote?",
            Some(CueTopic::Tasks(_)) => "tasks?",
            Some(CueTopic::Invariants) => "promises?",
            Some(CueTopic::Stop(_)) => "stop?",
            Some(CueTopic::Next(_)) => "next?",
            Some(CueTopic::StopHit(..)) => "stop",
            Some(CueTopic::Event(_)) => "event",
        };
        format!("{word} {}", frame.view.now.0 / 1_000_000)
    }

    fn course(player: &mut Player) -> Vec<String> {
        let mut course = vec![stands(player)];
        while player.play_to_cue(true, || false) {
            course.push(stands(player));
        }
        course
    }

    #[test]
    fn questions_come_before_their_answers_and_the_way_back_is_the_same() {
        let mut player = presented("leader-crash");
        let there = course(&mut player);
        assert_eq!(there[..5], ["start 0", "event 0", "leader? 6", "event 6", "leader? 16"], "{there:?}");
        let mut back = vec![stands(&mut player)];
        while player.frame().view.now > Time::ZERO {
            player.back_to_cue();
            back.push(stands(&mut player));
        }
        back.reverse();
        assert_eq!(there, back);
    }

    #[test]
    fn stops_are_asked_for_and_what_is_broken_by_hand_asks_the_same() {
        let mut player = presented("partition");
        player.stop_when("two leaders").unwrap();
        let there = course(&mut player);
        assert_eq!(there[1..5], ["event 0", "leader? 4", "stop? 4", "stop 4"], "{there:?}");

        let mut player = presented("first-election");
        player.seek(Time(1_000_000));
        assert_eq!(stands(&mut player), "event 1");
        let leader = player.frame().leader().unwrap().name.clone();
        player.act(Input::Crash(leader)).unwrap();
        player.seek(Time(1_000_010));
        assert_eq!(stands(&mut player), "leader? 1");
    }

    #[test]
    fn each_choice_among_a_few_listed_tasks_is_a_question() {
        let there = course(&mut presented("shortest-remaining-time"));
        assert_eq!(there[..5], ["start 0", "next? 0", "event 1", "next? 4", "event 5"], "{there:?}");
    }

    #[test]
    fn the_way_to_a_cue_is_watched_and_a_second_wish_ends_it() {
        let mut player = presented("leader-crash");
        assert!(player.play_to_cue(false, || false));
        assert!(player.playing());
        let mut frames = 0;
        while player.playing() {
            player.advance(Duration(16_667), || false);
            frames += 1;
        }
        assert!(frames > 5, "{frames} frames");
        assert!(stands(&mut player) == "event 0", "{frames} frames");
        // Six seconds are watched; of a longer way, the end.
        assert!(player.play_to_cue(false, || false));
        assert!(player.frame().view.now < Time(1_000_000));
        assert!(player.play_to_cue(false, || false));
        assert!(!player.playing());
        assert_eq!(stands(&mut player), "leader? 6");
    }
}
