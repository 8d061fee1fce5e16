//! The released encoding of the autoscaler's script: it rides in the predictor, since [`Policies`] has no field for it.
//!
//! `Scenario::parse` followed by `World::new` must go on running that script, and links keep the policies of their lanes so.
//! Nothing else reads the rider, and no new key gets one: see [`crate::RunConfig`].

use crate::Policies;
use switchyard_policies::predict::PredictPolicy;
use switchyard_policies::script::Script;

impl Policies {
    pub(crate) fn autoscaler(&self) -> Option<&Script> {
        self.predict.script_slot()
    }

    pub(crate) fn replace_autoscaler(&mut self, script: Option<Script>) -> Option<Script> {
        std::mem::replace(self.predict.script_slot_mut(), script)
    }

    /// Sets the predictor and keeps the autoscaler, which an assignment to `predict` would drop.
    #[doc(hidden)]
    pub fn set_predictor(&mut self, predictor: PredictPolicy) {
        let autoscaler = self.replace_autoscaler(None);
        self.predict = predictor;
        self.replace_autoscaler(autoscaler);
    }
}
