//! Backward-compatible storage of the autoscaler's script. [`Policies`] has no field for it, so it
//! is stored inside the predictor policy.
//!
//! `Scenario::parse` followed by `World::new` must keep running that script, and shared links store
//! the policies of their side-by-side runs in this form. Nothing else reads this slot, and new keys
//! must not be stored this way: see [`crate::RunConfig`].

use crate::Policies;
use switchyard_policies::predict::PredictPolicy;
use switchyard_policies::script::Script;

impl Policies {
    pub(crate) fn autoscaler_script(&self) -> Option<&Script> {
        self.predict.script_slot()
    }

    pub(crate) fn replace_autoscaler(&mut self, script: Option<Script>) -> Option<Script> {
        std::mem::replace(self.predict.script_slot_mut(), script)
    }

    /// Sets the predictor and keeps the autoscaler, which an assignment to `predict` would drop.
    pub fn set_predictor(&mut self, predictor: PredictPolicy) {
        let autoscaler = self.replace_autoscaler(None);
        self.predict = predictor;
        self.replace_autoscaler(autoscaler);
    }
}
