//! Keeps the experiments on the causes of missed goals in step with the run that is shown.

use super::App;
use crate::background::Experiments;
use std::rc::Rc;

impl App {
    /// Starts the experiments that the run awaits, and ends those on any other run.
    pub(super) fn sync_experiments_with_run(&mut self) {
        let awaited = match self.frame.system() {
            Some(system) if self.ui.confirms_causes() && system.awaits_confirmation() => {
                Rc::clone(&system.run.config)
            }
            _ => {
                self.experiments = None;
                return;
            }
        };
        if self.experiments.as_ref().is_some_and(|running| Rc::ptr_eq(&running.config, &awaited)) {
            return;
        }

        // A message may still be queued when its run is replaced, so it carries its scenario.
        let config = Rc::clone(&awaited);
        let callback = self.on_experiments.reform(move |message| (Rc::clone(&config), message));
        self.experiments = Some(Experiments::start(awaited, &callback));
    }
}
