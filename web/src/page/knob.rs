//! Handling of the knob, a control that reruns the scenario with the same seed and a different
//! value of one parameter.

use super::Common;
use crate::state::knob::KnobState;
use switchyard_api::scenario::Scenario;
use switchyard_view::library::OpenError;
use switchyard_view::pictures::Contrast;
use switchyard_view::speed::Speed;
use switchyard_view::text::Text;

impl Common {
    /// Tells the player which runs to simulate ahead: none, its own, or also a baseline. A race has
    /// no ghost.
    pub fn set_up_lookahead(&mut self) {
        let Self { player, ui, .. } = self;
        player.set_ghost_enabled(ui.race.is_none() && !ui.mode.hides_run);
        player.set_records_system(ui.mode.is_designing);
        player.set_lookahead_enabled(
            ui.precomputes_run() || ui.is_system_figure(player.picture_kind()),
        );
        player.set_default_baseline(|scenario| {
            // A link may open a built-in scenario with its knob already turned.
            let knob = ui.knob.as_ref().filter(|knob| knob.builtin_index.is_some());
            match knob.map(|knob| &*knob.base_scenario) {
                Some(base) if !base.eq_ignoring_description(scenario) => Some(base.clone()),
                _ => Contrast::for_builtin(ui.base_builtin_key()?)?.apply_to(scenario),
            }
        });
    }

    pub(super) fn select_knob_value(&mut self, index: usize) {
        // The knob on record is that of the last run that was shown.
        if self.ui.mode.hides_run {
            return;
        }
        let frame = self.frame.clone();
        let comparison = self.knob_comparison.clone();
        let initial_state =
            || KnobState::new(frame.session().scenario().clone(), self.ui.builtin_index, 0);
        let mut knob_state = self.ui.knob.clone().unwrap_or_else(initial_state);
        let Some((knob, chosen)) = comparison.knob() else { return };

        // Remember the current value's result, if it is known.
        if let [Some(outcome), _] = &comparison.outcomes {
            knob_state.tried_outcomes.resize(knob.choices.len(), None);
            knob_state.tried_outcomes[chosen] = Some(outcome.clone());
        }

        knob_state.choice = index;
        let Some(scenario) = knob_state.chosen_scenario(knob) else { return };
        let inputs = self.player.inputs_for_variant();
        let at = (!frame.playing || !inputs.is_empty()).then(|| self.player.target_time());
        let loaded = scenario.map_err(OpenError::from).and_then(|mut scenario| {
            if index != knob.chosen {
                // The original summary describes the original value.
                let text_args = [&self.ui.title(&frame), &knob.label, &knob.choices[index].label];
                scenario.summary =
                    self.ui.lang.translate_with(Text::KnobChanged, &text_args.map(String::as_str));
            }
            // The variant may lack some of the user's inputs. An own scenario goes on in it.
            if knob_state.builtin_index.is_some() {
                self.set_work_aside();
            }
            let baseline = (*knob_state.base_scenario).clone();
            Ok(self.rerun_from_start(scenario, Some((knob_state, baseline)))?)
        });

        match (loaded, at) {
            (Err(error), _) => self.show_scenario_error(&error, ""),
            // Show a paused or changed run at the same simulated time, or at its end, so that the
            // values can be compared.
            (Ok(()), Some(at)) => {
                let dropped = inputs.len() - self.player.repeat_inputs(&inputs);
                if dropped > 0 {
                    self.show_toast(
                        self.ui
                            .lang
                            .translate_with(Text::KnobInputsDropped, &[&dropped.to_string()]),
                    );
                }
                self.player.seek_gradually(at);
                self.player.set_playing(frame.playing);
            }
            (Ok(()), None) => {}
        }
    }

    /// Plays `scenario` from the start, keeping the chosen speed. If the knob was changed, `knob`
    /// holds its state and the unchanged baseline scenario to compare with.
    ///
    /// # Errors
    /// Returns the first problem of an invalid scenario.
    pub fn rerun_from_start(
        &mut self,
        scenario: Scenario,
        knob: Option<(KnobState, Scenario)>,
    ) -> Result<(), String> {
        let speed = self.player.speed_override();
        let (knob_state, baseline) = knob.unzip();
        match baseline {
            Some(baseline) => self.player.load_variant(scenario, baseline)?,
            None => self.player.load(scenario)?,
        }
        self.finish_rerun(knob_state, speed);
        Ok(())
    }

    /// Runs the design `scenario` with the playhead where it is. The current design becomes the ghost.
    ///
    /// # Errors
    /// Returns the first problem of an invalid scenario.
    pub fn rerun_design(&mut self, scenario: Scenario) -> Result<(), String> {
        let speed = self.player.speed_override();
        self.player.load_design(scenario)?;
        self.finish_rerun(None, speed);
        Ok(())
    }

    /// Updates the page after the player has loaded a changed scenario, and restores the `speed`
    /// that the user had chosen.
    fn finish_rerun(&mut self, knob_state: Option<KnobState>, speed: Option<Speed>) {
        self.cancel_file_load();
        self.note_revision();
        let ui = self.ui_mut();
        ui.knob = knob_state;
        ui.banner = None;
        ui.forget_selection();
        if let Some(speed) = speed {
            self.player.set_speed(speed);
        }
    }
}
