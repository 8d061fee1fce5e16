//! The sandboxes: two calm scenarios for the user to act in, and the times at which they open. "The
//! sandbox" alone means that of Raft, which opens the page.

use super::Player;
use crate::budget::{Budget, SLICE_STEPS};
use crate::follow::FOLLOW_EVERY;
use crate::library::{OPENING_KEY, SCHEDULING_SANDBOX_KEY};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;

/// The time at which the scheduling sandbox opens, with tasks waiting behind a long one.
const SCHEDULING_OPENING: Time = Time(12_000_000);

/// Returns whether `scenario` is the sandbox or a variant of it, such as one with other protocols.
/// A variant keeps the workload and the network for which the pace is designed. In a comparison,
/// the probe client may replace the workload.
pub(crate) fn is_sandbox(scenario: &Scenario) -> bool {
    let has_only_probe = scenario.workload.is_empty() && scenario.compare.is_some();
    scenario.is_replicated()
        && builtin::scenario(OPENING_KEY).is_some_and(|sandbox| {
            sandbox.network == scenario.network
                && (has_only_probe || sandbox.workload == scenario.workload)
        })
}

/// Returns whether `scenario` is the scheduling sandbox or a variant of it, such as one with another
/// seed or other policies. A variant keeps the workload and the network.
pub(super) fn is_scheduling_sandbox(scenario: &Scenario) -> bool {
    // The first test spares most scenarios the parsing of a file.
    scenario.network.regions.len() == 1
        && builtin::scenario(SCHEDULING_SANDBOX_KEY).is_some_and(|sandbox| {
            sandbox.network == scenario.network && sandbox.workload == scenario.workload
        })
}

/// Returns the kind of picture for `model`. The sandbox shows the cluster under every protocol.
pub(super) fn picture_kind(model: &Model, is_sandbox: bool) -> PictureKind {
    match PictureKind::from_model(model) {
        PictureKind::Paxos if is_sandbox => PictureKind::Cluster,
        kind => kind,
    }
}

impl Player {
    /// Returns whether the run is a sandbox in which no script acts after the start.
    pub fn is_unscripted_sandbox(&self) -> bool {
        let session = self.session.borrow();
        self.is_sandbox && session.model().script.iter().all(|step| step.at == Time::ZERO)
    }

    /// Returns whether the run is the scheduling sandbox, with a script or without.
    pub fn is_scheduling_sandbox(&self) -> bool {
        self.is_scheduling_sandbox
    }

    /// Moves a new sandbox to the arrival of its second followed task, when there is a leader to
    /// crash and the logs have entries, and the scheduling sandbox to its first jam. Other runs, and
    /// a sandbox with a script, stay at the start.
    pub(super) fn seek_opening(&mut self) {
        let mut session = self.session.borrow_mut();
        if !session.model().script.is_empty() {
            return;
        }
        if self.is_scheduling_sandbox && !session.scenario().has_script() {
            let _ = Budget::slice().advance(&mut session, SCHEDULING_OPENING);
        }
        if !self.is_sandbox {
            return;
        }

        let has_arrived = (0..SLICE_STEPS).any(|_| {
            session.advance(Time::NEVER, 1);
            session.world().tally().arrived > FOLLOW_EVERY
        });
        let opening = if has_arrived { session.now() } else { Time::ZERO };
        let _ = Budget::slice().advance(&mut session, opening);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol_choice::tests::{KEYS, sandbox_with};
    use switchyard_api::clock::Duration;
    use switchyard_api::ids::Seq;
    use switchyard_api::scenario::Input;

    const FRAME: Duration = Duration::from_millis(100);

    #[test]
    fn no_other_built_in_scenario_is_a_sandbox() {
        let keys = builtin::TITLES.iter().map(|(key, _)| *key);
        let sandboxes = keys.filter(|key| builtin::scenario(key).is_some_and(|it| is_sandbox(&it)));
        assert_eq!(sandboxes.collect::<Vec<_>>(), [OPENING_KEY]);
    }

    #[test]
    fn every_protocol_opens_with_a_leader_a_log_and_a_followed_task() {
        for key in KEYS {
            let frame = Player::new(sandbox_with(&[key])).unwrap().frame();
            assert_eq!(frame.picture_kind, PictureKind::Cluster, "{key}");
            assert!(frame.effective_leader().is_some_and(|it| it.log.len() > 5), "{key}");
            assert!(frame.is_following(), "{key}");
        }
    }

    #[test]
    fn every_message_of_a_change_of_leader_can_be_read() {
        let choices = KEYS.iter().map(std::slice::from_ref).chain([&["raft", "zab"][..]]);
        for keys in choices {
            let mut player = Player::new(sandbox_with(keys)).unwrap();
            player.seek(Time(15_000_000));
            player.apply_input(Input::Crash("leader".to_owned())).unwrap();

            // Each message between control nodes, and the real time for which it was shown.
            let mut shown: Vec<(Seq, &str, Duration)> = Vec::new();
            let mut elapsed = Duration::ZERO;
            loop {
                let run = player.frame_after_catch_up();
                let frame = run.protocol_frames.last().unwrap_or(&run);
                if frame.effective_leader().is_some_and(|leader| leader.serving) {
                    shown.retain(|(id, ..)| frame.view.messages.iter().all(|it| it.id != *id));
                    break;
                }
                for message in &frame.view.messages {
                    let Some(name) = message.what.protocol_name() else { continue };
                    match shown.iter_mut().find(|(id, ..)| *id == message.id) {
                        Some((.., time)) => *time += FRAME,
                        None if crate::periodic::is_periodic(frame, message) => {}
                        None if message.sent < Time(16_000_000) => {}
                        None => shown.push((message.id, name, FRAME)),
                    }
                }
                player.advance(FRAME, || false);
                elapsed += FRAME;
                assert!(elapsed < Duration::from_secs(60), "{keys:?}: no leader yet");
            }

            assert!(shown.len() > 1, "{keys:?}");
            shown.retain(|(.., time)| *time < Duration::from_millis(400));
            assert_eq!(shown, [], "{keys:?}");
        }
    }

    #[test]
    fn compared_protocols_play_at_the_pace_of_the_run() {
        let mut player = Player::new(sandbox_with(&["raft", "zab"])).unwrap();
        player.seek(Time(100_000));
        let run = player.frame_after_catch_up();
        assert!(run.speed < run.chosen_speed);
        let speeds: Vec<_> = run.protocol_frames.iter().map(|lane| lane.speed).collect();
        assert_eq!(speeds, [run.speed; 2]);
    }

    #[test]
    fn the_title_alone_does_not_make_a_sandbox() {
        let sandbox = builtin::scenario(OPENING_KEY).unwrap();
        let namesake = Scenario { title: sandbox.title.clone(), ..builtin::default_scenario() };
        let mut player = Player::new(Scenario { seed: 1, ..sandbox }).unwrap();
        assert!(player.frame().is_following());
        player.load(Scenario { script: Vec::new(), ..namesake }).unwrap();
        assert_eq!(player.view().now, Time::ZERO);
        assert!(!player.frame().is_speed_auto);
        player.undo_or_redo(false);
        assert!(player.frame().is_speed_auto);
    }
}
