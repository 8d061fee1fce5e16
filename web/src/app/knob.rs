//! Turning the knob of a picture: the same seed runs again with another value.

use super::App;
use crate::state::knob::KnobState;
use switchyard::scenario::RunConfig;
use switchyard_picture::library::OpenError;
use switchyard_picture::text::Text;

impl App {
    pub(super) fn turn_knob(&mut self, index: usize) {
        let frame = self.frame.clone();
        let experiment = self.knob_comparison.clone();
        let unturned = || KnobState::new(frame.session().scenario().clone(), self.ui.builtin_index, 0);
        let mut turned = self.ui.knob.clone().unwrap_or_else(unturned);
        let Some((knob, chosen)) = experiment.knob() else { return };
        if let [Some(outcome), Some(_)] = &experiment.outcomes {
            turned.tried.insert(chosen, outcome.clone());
        }
        turned.choice = index;
        let Some(scenario) = turned.chosen_scenario(knob) else { return };
        let at = (!frame.playing).then(|| self.player.destination());
        let loaded = scenario.map_err(OpenError::from).and_then(|mut scenario| {
            if index != knob.chosen {
                // The summary was about the other value.
                let words = [&self.ui.title(&frame), &knob.label, &knob.choices[index].label];
                scenario.summary = self.ui.lang.fill(Text::KnobTurned, &words.map(String::as_str));
            }
            let [config, origin] =
                [scenario, (*turned.base_scenario).clone()].map(|it| frame.session().config().with_scenario(it));
            Ok(self.rerun(config, Some((turned, origin)))?)
        });
        match (loaded, at) {
            (Err(refusal), _) => self.refuse_scenario(&refusal, ""),
            // A run that stands still is shown at the same moment, or at its end, so that the values can be compared.
            (Ok(()), Some(at)) => {
                self.player.seek_gradually(at);
                self.player.set_playing(false);
            }
            (Ok(()), None) => {}
        }
    }

    /// Plays `config` from its start at the speed that was chosen; with a turned knob, beside the run in which it was
    /// not turned.
    pub(super) fn rerun(&mut self, config: RunConfig, knob: Option<(KnobState, RunConfig)>) -> Result<(), String> {
        let speed = self.player.speed_override();
        let (turned, origin) = knob.unzip();
        match origin {
            Some(origin) => self.player.load_variant(config, origin)?,
            None => self.player.load(config)?,
        }
        // A reader's own scenario may be kept nowhere else.
        if turned.as_ref().is_none_or(|knob| knob.builtin_index.is_some()) {
            self.discard_autosave();
        }
        self.stop_reading();
        self.on_run_replaced();
        let ui = self.ui_mut();
        ui.knob = turned;
        ui.banner = None;
        ui.forget_selection();
        if let Some(speed) = speed {
            self.player.set_speed(speed);
        }
        Ok(())
    }
}
