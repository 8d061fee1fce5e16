//! The side-by-side runs ("lanes") of a scenario that compares consensus protocols. They are
//! derived from the scenario and the inputs (the user's actions, such as crashing a node), so no UI
//! command opens them.

use super::Player;
use super::lanes::LaneSessions;
use crate::budget::Budget;
use crate::frame::{Frame, FrameData, StageSide};
use switchyard_api::race::{Setting, settings_from_protocols};
use switchyard_api::scenario::Step;

pub(super) struct ProtocolLanes {
    pub lanes: LaneSessions,
    /// The ID of the run that the lanes were built from. Together with `inputs` it shows whether
    /// they are current.
    pub run_id: u32,
    inputs: Vec<Step>,
}

impl Player {
    /// Rebuilds the lanes if the scenario or the inputs have changed.
    pub(super) fn sync_protocols(&mut self) {
        let session = self.session.borrow();
        let existing = self.protocols.as_ref().filter(|existing| existing.run_id == self.run_id);
        if existing.is_some_and(|existing| existing.inputs == session.inputs()) {
            return;
        }
        let settings = settings_from_protocols(session.model());
        let lanes = if settings.is_empty() {
            None
        } else {
            LaneSessions::from_settings(&session.to_scenario(), &settings).ok()
        };
        self.protocols = lanes.map(|lanes| ProtocolLanes {
            lanes: match existing {
                Some(existing) => lanes.inherit_snapshots(&existing.lanes),
                None => lanes,
            },
            run_id: self.run_id,
            inputs: session.inputs().to_vec(),
        });
    }

    /// Plays the run under each of `settings` side by side, until the run or its inputs change.
    pub(crate) fn compare_settings(&mut self, settings: &[Setting]) {
        let session = self.session.borrow();
        let lanes = LaneSessions::from_settings(&session.to_scenario(), settings).ok();
        let inputs = session.inputs().to_vec();
        self.protocols = lanes.map(|lanes| ProtocolLanes { lanes, run_id: self.run_id, inputs });
        drop(session);
        self.catch_up_within(&mut Budget::slice());
    }
}

impl ProtocolLanes {
    /// Returns a frame (a snapshot for drawing) for each lane, so that code which draws a run can
    /// also draw a lane.
    pub fn frames(&self, run: &FrameData) -> Vec<Frame> {
        let snapshots = self.lanes.snapshots();
        let lanes = (0..).zip(snapshots.iter());
        lanes.map(|(index, lane)| lane.frame(run, StageSide::Protocol(index))).collect()
    }

    /// Returns whether a safety invariant is broken in any lane.
    pub fn has_violation(&self) -> bool {
        self.lanes.snapshots().iter().any(|lane| lane.view.violation.is_some())
    }
}
