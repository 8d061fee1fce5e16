//! The frame that the player builds for the time of its playhead.

use super::Player;
use super::lanes::LaneSessions;
use super::lookahead::Lookahead;
use super::pace::Pace;
use crate::budget::Budget;
use crate::effective;
use crate::follow::followed_task;
use crate::frame::{ComparedBranch, Frame, FrameData, StageSide, last_step};
use crate::ticks;
use std::cell::OnceCell;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::session::diff_views;

impl Player {
    /// Returns the frame after all lanes have caught up, however long that takes. This is for
    /// workers, tools and tests.
    pub fn frame_after_catch_up(&mut self) -> Frame {
        self.sync_protocols();
        self.catch_up_within(&mut Budget::unlimited());
        self.frame()
    }

    /// Builds the frame that all panels show for the current time.
    pub fn frame(&mut self) -> Frame {
        let baseline = self.baseline_frame();
        let ghost = self.ghost_frame(baseline.as_ref());
        let [system, compared_system] = self.system_frames();
        let compares = self.protocols.is_some() || self.session.borrow().model().compare.is_some();
        if compares {
            self.sync_protocols();
        }

        let session = self.session.borrow();
        let script = &session.model().script;
        self.timeline.catch_up(session.revision(), session.trace(), [script, session.inputs()]);
        if let Some(cues) = &mut self.cues {
            cues.update(session.revision(), session.trace());
        }
        let mut view = effective::view(session.view(), session.model());
        self.timeline.term_history().mark_deposed_leaders(&mut view);
        match &self.protocols {
            // The sandbox has its own pace.
            _ if self.is_sandbox => self.slow_motion.stop(),
            Some(protocols) => self.slow_motion.observe_lanes(&protocols.lanes.snapshots()),
            None => self.slow_motion.observe(&view, &self.timeline),
        }

        let compared_state = session.compared_branch().and_then(|branch| {
            let revision = session.revision_of(branch)?;
            self.compared_timeline.catch_up(
                revision,
                session.trace_of(branch)?,
                [script, session.inputs_of(branch)?],
            );
            Some((branch, revision, effective::view(session.compared_view()?, session.model())))
        });
        let branch_differences = Rc::new(
            compared_state.as_ref().map_or_else(Default::default, |(_, _, compared_view)| {
                diff_views(&view, compared_view)
            }),
        );

        let simulated_until = session.simulated_until();
        let final_frame = self.lookahead.as_ref().and_then(Lookahead::frame);
        let system_end = system.as_ref().and_then(|system| Some(system.run.end.as_ref()?.view.now));
        let known_end = final_frame.as_ref().map(|end| end.view.now).or(system_end);
        let timeline_end = match view.until {
            Time::NEVER if view.over => simulated_until.max(Time(1)),
            Time::NEVER => known_end
                .map_or_else(|| ticks::timeline_end(simulated_until), |end| end.max(Time(1))),
            until if self.timeline_grows => until.min(ticks::doubling_end(simulated_until)),
            until => until,
        };

        let data = FrameData {
            // The side tells the pictures of a side-by-side comparison apart.
            side: StageSide::Current,
            run_id: self.run_id,
            picture_kind: self.picture_kind,
            unused_setting_notes: self.notes.get(self.run_id, &session),
            followed_task: followed_task(&session, &view, self.is_sandbox, self.follows_scenario),
            follows_scenario: self.follows_scenario,
            is_speed_auto: !self.is_speed_chosen && self.has_auto_speed(),
            has_auto_speed: self.has_auto_speed(),
            step_cache: OnceCell::new(),
            unfinished_cache: OnceCell::new(),
            is_last_input_linked: last_step(&session, view.now)
                .is_some_and(|step| self.linked_inputs.contains(step)),
            replay: self.replay_phase(),
            playing: self.playing,
            speed: self.current_speed_and_end().0,
            chosen_speed: self.speed,
            speed_override: self.speed_override(),
            cannot_keep_up: self.cannot_keep_up,
            simulated_until,
            timeline_end,
            revision: session.revision(),
            undo_redo: [session.next_undo_action().cloned(), session.next_redo_action().cloned()],
            stop_conditions: self
                .stop_conditions
                .predicates()
                .map(|predicate| predicate.text().to_owned())
                .collect(),
            compared: None,
            branch_differences,
            branch: session.branch(),
            branches: session.branches(),
            timeline: self.timeline.clone(),
            view,
            race_lanes: self.race_lanes.as_ref().map(LaneSessions::snapshots),
            protocol_frames: Vec::new(),
            cues: self.cues.clone(),
            is_looking_ahead: self.is_looking_ahead(),
            is_seeking: self.is_seeking(),
            final_frame,
            baseline,
            ghost,
            is_scheduling_sandbox: self.is_scheduling_sandbox,
            system,
            session: Rc::clone(&self.session),
        };

        let compared = compared_state.map(|(branch, revision, view)| ComparedBranch {
            frame: Frame(Rc::new(FrameData {
                revision,
                branch,
                system: compared_system,
                ..data.for_side(StageSide::Compared, view, self.compared_timeline.clone())
            })),
            differing_inputs: session.differing_inputs().cloned().unwrap_or_default(),
            branch_point: session.branch_point().cloned(),
        });
        let protocol_frames =
            self.protocols.as_ref().map_or_else(Vec::new, |protocols| protocols.frames(&data));
        let mut frame = Frame(Rc::new(FrameData { compared, protocol_frames, ..data }));

        // The pace depends on the finished frame, whose speed it then limits.
        // The detector's countdown runs in real time, instead of waiting for other tasks' messages.
        self.pace = Pace::for_frame(&frame, self.is_sandbox && !frame.awaits_detector());
        if let Some((pace, data)) = self.pace.zip(Rc::get_mut(&mut frame.0)) {
            data.speed = data.speed.min(pace.speed());
            // A lane names only those messages that can be read at its speed.
            for lane in data.protocol_frames.iter_mut().filter_map(|it| Rc::get_mut(&mut it.0)) {
                lane.speed = data.speed;
            }
        }
        drop(session);
        self.adapt_to_turn(&mut frame);
        frame
    }
}
