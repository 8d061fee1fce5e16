//! The playback of a system of tiers. Its pictures read a recorded history, so they never wait for
//! the session to seek. The recordings take the place of the baseline and, while the user designs
//! the system, of the lookahead. Otherwise the lookahead runs after them: the timeline's marks need
//! its trace, which would delay the result severalfold if one run served both.

use super::Player;
use super::recording::Recording;
use crate::budget::{BATCH_STEPS, Budget};
use crate::frame::{Confirmation, SystemFrame};
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::scenario::Scenario;
use switchyard_api::session::{BranchId, Session};
use switchyard_api::subject::PictureKind;

/// The recordings of a player. All are absent unless it shows a system.
#[derive(Default)]
pub(super) struct Recordings {
    /// Whether the user designs a system, so that any scenario is recorded.
    pub is_designing: bool,
    /// Whether the runs are simulated beyond the playhead.
    pub looks_ahead: bool,
    pub current: Option<Recording>,
    /// The recording of the previous design, or of the scenario before its knob was turned.
    pub previous: Option<Recording>,
    /// The recording of the compared branch.
    compared: Option<Recording>,
    /// The recording of the design that the user is about to choose, which nothing shows yet.
    prepared: Option<Recording>,
}

impl Recordings {
    pub fn clear(&mut self) {
        self.current = None;
        self.previous = None;
        self.compared = None;
        self.prepared = None;
    }

    pub fn is_looking_ahead(&self) -> bool {
        self.looks_ahead && self.iter().any(Recording::can_look_ahead)
    }

    /// Simulates ahead within `budget`. Returns whether a run has just reached `playhead` or its end.
    pub fn look_ahead(&mut self, playhead: Time, budget: &mut Budget) -> bool {
        self.iter_mut().find(|recording| recording.can_look_ahead()).is_some_and(|recording| {
            let was_behind = recording.is_behind(playhead);
            recording.look_ahead(budget) || was_behind && !recording.is_behind(playhead)
        })
    }

    /// Simulates the prepared design within `budget`.
    pub fn prepare(&mut self, budget: &mut Budget) {
        if let Some(prepared) = self.prepared.as_mut().filter(|prepared| prepared.is_awaited()) {
            prepared.look_ahead(budget);
        }
    }

    fn iter(&self) -> impl Iterator<Item = &Recording> {
        [&self.current, &self.compared, &self.previous].into_iter().flatten()
    }

    fn iter_mut(&mut self) -> impl Iterator<Item = &mut Recording> {
        [&mut self.current, &mut self.compared, &mut self.previous].into_iter().flatten()
    }
}

impl Player {
    /// Sets whether frames have a system even if the scenario's own picture is of another kind.
    pub fn set_records_system(&mut self, is_on: bool) {
        self.recordings.is_designing = is_on;
    }

    /// Starts `scenario`, an edit of the current design, which becomes the previous one. The playhead
    /// stays where it is, and so does a pause.
    ///
    /// # Errors
    /// Returns an error if `scenario` is invalid, like [`Player::load`].
    pub fn load_design(&mut self, scenario: Scenario) -> Result<(), String> {
        let at = self.target_time();
        self.sync_recordings();
        self.replace_scenario(scenario)?;
        self.reset_after_edit(at);
        Ok(())
    }

    /// Lets the lookahead simulate `scenario` in its spare time, so that [`Player::load_design`] finds
    /// the result ready. Only the latest design is kept, and an invalid one is ignored.
    pub fn prepare_design(&mut self, mut scenario: Scenario) {
        scenario.prune_and_sort_script();
        let Recordings { current, prepared, .. } = &mut self.recordings;
        *prepared = resume_or_start(prepared.take(), scenario, current.as_ref());
    }

    /// Returns whether the design of [`Player::prepare_design`] is still being simulated.
    pub fn is_preparing_design(&self) -> bool {
        self.recordings.prepared.as_ref().is_some_and(Recording::is_awaited)
    }

    /// Stores the results of the experiments on `scenario`. They are dropped if another run is shown
    /// by now.
    pub fn confirm_causes(&mut self, scenario: &Rc<Scenario>, confirmations: Vec<Confirmation>) {
        if let Some(current) = &mut self.recordings.current
            && Rc::ptr_eq(&current.run.scenario, scenario)
        {
            current.confirm(confirmations);
        }
    }

    /// Returns the time that the pictures show. A system is shown at the target of a seek at once.
    pub fn playhead(&self) -> Time {
        let session = self.session.borrow();
        let Some((target, current)) = self.seek_target.zip(self.recordings.current.as_ref()) else {
            return session.now();
        };
        match target.min(session.world().end_time()) {
            Time::NEVER => current.run.history.end().max(session.now()),
            target => target,
        }
    }

    /// Returns whether playback and seeking should wait, so that the result of a system's run
    /// appears as early as possible.
    pub fn awaits_result(&self) -> bool {
        self.recordings.looks_ahead
            && self.recordings.current.as_ref().is_some_and(Recording::is_awaited)
    }

    /// Records a system's run ahead of the playhead, however long that takes.
    pub(crate) fn record_ahead(&mut self) {
        self.sync_recordings();
        while self.recordings.look_ahead(Time::ZERO, &mut Budget::unlimited()) {}
    }

    pub(super) fn shows_system(&self) -> bool {
        self.recordings.is_designing || self.picture_kind == PictureKind::System
    }

    /// Resets the player for the edited design that the session now has, and seeks to `at`.
    pub(super) fn reset_after_edit(&mut self, at: Time) {
        let replaced = self.recordings.current.take();
        let previous = self.recordings.previous.take();
        let prepared = self.recordings.prepared.take();
        self.reset_after_load();
        let session = self.session.borrow();
        let current = record_branch(&session, session.branch(), prepared, replaced.as_ref());
        drop(session);
        let is_changed = |old: &Recording| {
            current
                .as_ref()
                .is_some_and(|new| !is_same_design(&old.run.scenario, &new.run.scenario))
        };
        self.recordings.previous = replaced.filter(is_changed).or(previous);
        self.recordings.current = current;
        self.seek_gradually(at);
    }

    /// Starts `scenario` as [`Player::load_variant`] does, with `origin` as the previous design.
    pub(super) fn load_system_variant(
        &mut self,
        scenario: Scenario,
        origin: Scenario,
    ) -> Result<(), String> {
        let is_varied = scenario != origin;
        self.replace_scenario(scenario)?;
        let previous = self.recordings.previous.take();
        self.reset_after_edit(Time::ZERO);
        self.playing = true;
        let is_origin = |recording: &Recording| *recording.run.scenario == origin;
        let known =
            self.recordings.previous.take().filter(is_origin).or(previous.filter(is_origin));
        if is_varied {
            self.recordings.previous = known.or_else(|| Recording::new(origin, None));
        }
        Ok(())
    }

    /// Starts a recording for each shown branch that has none with its inputs.
    pub(super) fn sync_recordings(&mut self) {
        if !self.shows_system() {
            return self.recordings.clear();
        }
        let session = self.session.borrow();
        let Recordings { current, compared, .. } = &mut self.recordings;
        for (recording, branch) in
            [(current, Some(session.branch())), (compared, session.compared_branch())]
        {
            let inputs = branch.and_then(|branch| session.inputs_of(branch));
            if recording.as_ref().map(|recording| &recording.inputs[..]) != inputs {
                *recording = branch
                    .and_then(|branch| record_branch(&session, branch, None, recording.as_ref()));
            }
        }
    }

    pub(super) fn are_recordings_behind(&self) -> bool {
        self.recordings.iter().any(|recording| recording.is_behind(self.playhead()))
    }

    /// Records up to the playhead within `budget`. Returns whether all recordings have arrived.
    pub(super) fn catch_up_recordings(&mut self, budget: &mut Budget) -> bool {
        self.sync_recordings();
        let playhead = self.playhead();
        self.recordings.iter_mut().all(|recording| recording.catch_up(playhead, budget))
    }

    /// Returns the system of the current branch and that of the compared one.
    pub(super) fn system_frames(&mut self) -> [Option<SystemFrame>; 2] {
        self.catch_up_recordings(&mut Budget::of(BATCH_STEPS));
        let now = self.playhead();
        let session = self.session.borrow();
        let Recordings { current, previous, compared, .. } = &mut self.recordings;
        let current = current.as_mut().map(|recording| SystemFrame {
            previous: previous.as_mut().map(|previous| previous.run_at(now)),
            ..recording.frame(now, &self.session, session.branch())
        });
        let compared = compared.as_mut().zip(session.compared_branch());
        [current, compared.map(|(recording, branch)| recording.frame(now, &self.session, branch))]
    }
}

fn record_branch(
    session: &Session,
    branch: BranchId,
    prepared: Option<Recording>,
    replaced: Option<&Recording>,
) -> Option<Recording> {
    let inputs = session.inputs_of(branch)?;
    let mut recording = resume_or_start(prepared, session.scenario_with_inputs(inputs), replaced)?;
    recording.inputs = inputs.to_vec();
    Some(recording)
}

/// Returns `prepared` if it records `scenario`, and otherwise a new recording.
fn resume_or_start(
    prepared: Option<Recording>,
    scenario: Scenario,
    replaced: Option<&Recording>,
) -> Option<Recording> {
    prepared
        .filter(|it| *it.run.scenario == scenario)
        .or_else(|| Recording::new(scenario, replaced))
}

/// Returns whether two scenarios differ at most in their titles and goals.
fn is_same_design(old: &Scenario, new: &Scenario) -> bool {
    let Scenario { title, expect, .. } = old.clone();
    *old == Scenario { title, expect, ..new.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::predicate::EventCategory;
    use switchyard_api::scenario::Input;

    const PLAYHEAD: Time = Time(12_500_000);

    fn design(replicas: u32) -> Scenario {
        let text = "
version: 1
until: 20s
nodes: [{name: web, cpu: 4}, {name: db, count: 2}]
workload:
  - {class: web, nodes: [web], arrivals: {poisson: {rate: 200}}, service: {fixed: 1ms}, calls: db}
  - {class: db, nodes: [db], service: {exponential: {mean: 4ms}}}
";
        Scenario::parse_with(text, &[("nodes.1.count", &replicas.to_string())]).unwrap()
    }

    fn paused_player() -> Player {
        let mut player = Player::new(design(2)).unwrap();
        player.set_records_system(true);
        player.set_playing(false);
        player.seek(PLAYHEAD);
        player
    }

    fn whole_system(player: &mut Player) -> SystemFrame {
        player.frame_after_lookahead().system().unwrap().clone()
    }

    #[test]
    fn the_history_ends_at_the_playhead_without_the_lookahead() {
        let mut player = paused_player();
        assert_eq!(player.frame().system().unwrap().history().windows.len(), 12);
        assert_eq!(whole_system(&mut player).history().windows.len(), 20);
        assert!(player.frame().final_frame.is_none(), "the run is simulated ahead only once");
    }

    #[test]
    fn an_edit_shows_its_result_before_the_session_has_caught_up() {
        let mut player = paused_player();
        let before = whole_system(&mut player);
        player.load_design(design(3)).unwrap();
        let pending = player.frame().system().unwrap().clone();
        assert!(pending.window == before.window && pending.run.end.is_none());
        let after = whole_system(&mut player);
        assert!(player.view().now < PLAYHEAD && !player.is_playing());
        assert_eq!((after.now, after.window.tiers[1].replica_count), (PLAYHEAD, 3));
        assert!(Rc::ptr_eq(after.previous.as_ref().unwrap(), &before.run));
        player.undo_or_redo(false);
        let undone = whole_system(&mut player);
        assert!(undone.window == before.window);
        assert!(Rc::ptr_eq(&undone.previous.unwrap(), &after.run));
    }

    #[test]
    fn a_prepared_design_is_used_only_if_it_is_chosen() {
        let windows = [(3, true), (4, false)].map(|(prepared_replicas, is_ready)| {
            let mut player = paused_player();
            let before = whole_system(&mut player);
            player.prepare_design(design(prepared_replicas));
            while player.is_preparing_design() {
                assert!(!player.advance_lookahead(|| true), "there is nothing new to show");
            }
            assert!(Rc::ptr_eq(&player.frame().system().unwrap().run, &before.run));
            player.load_design(design(3)).unwrap();
            assert_eq!(player.frame().system().unwrap().run.end.is_some(), is_ready);
            whole_system(&mut player).history().windows.clone()
        });
        assert!(windows[0] == windows[1]);
    }

    #[test]
    fn variants_are_compared_with_their_origin() {
        let mut player = paused_player();
        let origin = whole_system(&mut player).run;
        for (replicas, expected) in [(3, Some(true)), (4, Some(true)), (2, None)] {
            player.load_variant(design(replicas), design(2)).unwrap();
            let previous = whole_system(&mut player).previous;
            assert_eq!(previous.map(|run| Rc::ptr_eq(&run, &origin)), expected);
        }
    }

    #[test]
    fn a_window_is_diagnosed_once() {
        let mut player = paused_player();
        let first = whole_system(&mut player).diagnosis;
        for (at, is_reused) in [(12_900_000, true), (13_000_000, false)] {
            player.seek(Time(at));
            assert_eq!(Rc::ptr_eq(&first, &whole_system(&mut player).diagnosis), is_reused);
        }
    }

    #[test]
    fn experiments_correct_the_guess_until_the_user_interferes() {
        let goal = ("expect", "{requests.latency.p99: {max: 200ms}}");
        let mut player = paused_player();
        let overrides = [goal, ("workload.1.service", "{fixed: 8ms}")];
        player
            .load_design(Scenario::parse_with(&design(4).to_yaml(), &overrides).unwrap())
            .unwrap();
        player.seek(PLAYHEAD);
        assert!(!whole_system(&mut player).awaits_confirmation());

        for node in ["db2", "db3", "db4"] {
            player.apply_input(Input::RemoveNode(node.into())).unwrap();
        }
        player.seek(Time(17_000_000));
        let guess = whole_system(&mut player);
        assert!(guess.awaits_confirmation());
        let text = serde_json::to_string(&Confirmation::all(&guess.run.scenario)).unwrap();
        let confirmations: Vec<Confirmation> = switchyard_api::scenario::from_text(&text).unwrap();
        player.confirm_causes(&guess.run.scenario, confirmations.clone());
        assert_eq!(
            whole_system(&mut player).diagnosis.headline.en,
            "The removal of db2, db3, db4 at 12.5 s overloaded db."
        );

        player.apply_input(Input::Pause("web".into())).unwrap();
        assert!(whole_system(&mut player).awaits_confirmation());
        player.confirm_causes(&guess.run.scenario, confirmations);
        assert!(whole_system(&mut player).awaits_confirmation(), "the results are stale");
    }

    #[test]
    fn a_tested_mechanism_replaces_the_guess() {
        let overrides = [
            ("expect", "{clients.success: {min: 99%}}"),
            ("policies.heal", "{consecutive_errors: {errors: 1, base: 10s, max_percent: 100}}"),
            ("script", "[{at: 5s, set_errors: {rate: 1}}, {at: 5100ms, set_errors: {rate: 0}}]"),
        ];
        let mut player = paused_player();
        player
            .load_design(Scenario::parse_with(&design(1).to_yaml(), &overrides).unwrap())
            .unwrap();
        player.seek(PLAYHEAD);
        let scenario = Rc::clone(&whole_system(&mut player).run.scenario);
        player.confirm_causes(&scenario, Confirmation::all(&scenario));
        let headline = &whole_system(&mut player).diagnosis.headline;
        assert!(headline.en.ends_with("consecutive_errors ejects replicas."), "{headline:?}");
        assert!(headline.zh.ends_with("consecutive_errors 摘除了副本。"), "{headline:?}");
    }

    #[test]
    fn a_fault_by_hand_reaches_the_history_and_the_spans() {
        let mut player = paused_player();
        let name = whole_system(&mut player).window.tiers[1].replicas[0].name.to_string();
        player.apply_input(Input::Crash(name)).unwrap();
        player.seek(Time(15_000_000));
        let system = whole_system(&mut player);
        assert_eq!(system.history().inputs, player.session().borrow().inputs());
        assert_eq!(system.window.tiers[1].down_count, 1);
        let request = system.window.clients.p99.unwrap();
        let tree = system.spans(request).unwrap();
        assert_eq!((tree.spans[0].start, tree.latency), (request.began, request.latency));
        assert!(Rc::ptr_eq(&tree, &system.spans(request).unwrap()));
    }

    #[test]
    fn a_fork_and_a_jump_during_a_seek_start_at_the_playhead() {
        let seeking_player = || {
            let mut player = Player::new(design(2)).unwrap();
            player.set_records_system(true);
            player.frame();
            player.seek_gradually(PLAYHEAD);
            assert!(player.is_behind_playhead());
            player
        };

        let mut player = seeking_player();
        player.fork();
        assert_eq!(player.frame().branches[1].parent, Some((BranchId(0), PLAYHEAD)));

        let mut player = seeking_player();
        assert_eq!(player.jump_to_event(EventCategory::Crash, false, || false), None);
        assert_eq!(player.view().now, PLAYHEAD);
    }
}
