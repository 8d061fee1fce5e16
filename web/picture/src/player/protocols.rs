//! The lanes of a scenario that compares protocols. They follow from the scenario and the inputs, so no command opens them.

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
    /// The run and the inputs that the lanes were made from.
    run_id: u32,
    inputs: Vec<Step>,
}

impl Player {
    /// Makes the lanes anew when the scenario or the inputs are others.
    pub(super) fn sync_protocols(&mut self) {
        let session = self.session.borrow();
        let known = self.protocols.as_ref().filter(|known| known.run_id == self.run_id);
        if known.is_some_and(|known| known.inputs == session.inputs()) {
            return;
        }
        let settings = of_protocols(session.scenario());
        let lanes = if settings.is_empty() { None } else { Lanes::of(&session.to_config(), &settings).ok() };
        self.protocols = lanes.map(|lanes| ProtocolLanes {
            lanes: match known {
                Some(known) => lanes.inherit_shown(&known.lanes),
                None => lanes,
            },
            run_id: self.run_id,
            inputs: session.inputs().to_vec(),
        });
    }

    /// An input goes to every lane or to none.
    pub(super) fn check_in_lanes(&self, input: &Input) -> Result<(), Rejected> {
        let compared = self.session.borrow().scenario().compared();
        let mut all = compared.iter().filter_map(ControlPolicy::abilities);
        all.try_for_each(|abilities| input.is_supported(abilities)).map_err(|why| Rejected(why.to_owned()))
    }
}

impl ProtocolLanes {
    /// Each lane as a frame of its own, so that what draws a run draws a lane.
    pub fn frames(&self, run: &FrameData) -> Vec<Frame> {
        let frame = |(place, lane): (u8, &LaneState)| {
            let branch = lane.session().branch();
            let moment = run.for_side(StageSide::Lane(place), lane.view.clone(), Timeline::new(0));
            Frame(Rc::new(FrameData { branch, session: Rc::clone(&lane.session), ..moment }))
        };
        (0..).zip(self.lanes.shown().iter()).map(frame).collect()
    }

    pub fn has_violation(&self) -> bool {
        self.lanes.shown().iter().any(|lane| lane.view.broken.is_some())
    }
}
