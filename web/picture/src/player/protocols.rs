//! The side-by-side runs ("lanes") of a scenario that compares protocols. They are derived from the
//! scenario and the inputs, so no command opens them.

use super::Player;
use crate::frame::{Frame, FrameData, StageSide};
use crate::race::{LaneState, Lanes};
use crate::timeline::Timeline;
use std::rc::Rc;
use switchyard::consensus::ControlPolicy;
use switchyard::race::of_protocols;
use switchyard::scenario::{Input, Step};
use switchyard::session::Rejected;

pub(super) struct ProtocolLanes {
    pub lanes: Lanes,
    /// The ID of the run that the lanes were built from. Together with `inputs` it shows whether
    /// they are current.
    run_id: u32,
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
        let settings = of_protocols(session.scenario());
        let lanes = if settings.is_empty() {
            None
        } else {
            Lanes::from_settings(&session.to_config(), &settings).ok()
        };
        self.protocols = lanes.map(|lanes| ProtocolLanes {
            lanes: match existing {
                Some(existing) => lanes.inherit_shown(&existing.lanes),
                None => lanes,
            },
            run_id: self.run_id,
            inputs: session.inputs().to_vec(),
        });
    }

    /// Checks that every compared protocol supports `input`, because an input goes to all lanes or
    /// to none.
    /*>>check_protocols_support*/ pub(super) fn check_in_lanes(&self, input: &Input) -> Result<(), Rejected> {
        let compared = self.session.borrow().scenario().compared();
        let mut all_abilities = compared.iter().filter_map(ControlPolicy::abilities);
        all_abilities
            .try_for_each(|abilities| input.is_supported(abilities))
            .map_err(|reason| Rejected(reason.to_owned()))
    }
}

impl ProtocolLanes {
    /// Returns a frame for each lane, so that code which draws a run can also draw a lane.
    pub fn frames(&self, run: &FrameData) -> Vec<Frame> {
        let frame = |(index, lane): (u8, &LaneState)| {
            let branch = lane.session().branch();
            let data = run.for_side(StageSide::Lane(index), lane.view.clone(), Timeline::new(0));
            Frame(Rc::new(FrameData { branch, session: Rc::clone(&lane.session), ..data }))
        };
        (0..).zip(self.lanes.shown().iter()).map(frame).collect()
    }

    pub fn has_violation(&self) -> bool {
        self.lanes.shown().iter().any(|lane| lane.view.broken.is_some())
    }
}
