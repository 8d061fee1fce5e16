//! Turning the knob of a picture: the same seed runs again with another value.

use super::App;
use super::known::known;
use crate::state::knob::KnobState;
use std::rc::Rc;
use switchyard_picture::library::OpenError;
use switchyard_picture::subject::Outcome;
use switchyard_picture::text::Text;

impl App {
    /// A run that stands still is shown at the same moment, or at its end, so that the values can be compared. Another plays
    /// from its start.
    pub(super) fn turn_knob(&mut self, index: usize) {
        let (frame, lang) = (self.frame.clone(), self.ui.lang);
        let unturned = || KnobState::new(frame.session().scenario().clone(), self.ui.builtin, 0);
        let mut turned = self.ui.turned.clone().unwrap_or_else(unturned);
        if let (Some(ending), Some(_)) = (&frame.ending, &frame.baseline) {
            turned.tried.insert(turned.choice, Rc::new(Outcome::of(ending)));
        }
        turned.choice = index;
        let Some((scenario, knob)) = turned.knob(lang).and_then(|knob| Some((turned.applied(&knob)?, knob))) else {
            return;
        };
        let (at, speed) = (self.player.destination(), self.player.own_speed());
        let loaded = scenario.map_err(OpenError::from).and_then(|mut scenario| {
            if index != knob.chosen {
                // The summary was about the other value.
                let title = self.ui.title(&frame);
                scenario.summary = lang.fill(Text::KnobTurned, &[&title, &knob.label, &knob.choices[index].label]);
            }
            let [config, origin] =
                [scenario, (*turned.origin).clone()].map(|it| frame.session().config().with_scenario(it));
            Ok(self.player.load_variant(config, origin)?)
        });
        if let Err(refusal) = loaded {
            return self.refuse_scenario(&refusal, "");
        }
        self.let_go();
        self.stop_reading();
        let known = known(&self.player);
        let ui = self.ui_mut();
        ((ui.builtin, ui.scale), ui.turned, ui.banner) = (known, Some(turned), None);
        ui.forget_selection();
        if let Some(speed) = speed {
            self.player.set_speed(speed);
        }
        if !frame.playing {
            self.player.seek_gradually(at);
            self.player.set_playing(false);
        }
    }
}
