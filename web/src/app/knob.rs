//! Turning the knob of a picture: the same seed runs again with another value.

use super::App;
use crate::browser;
use crate::shell::topbar::title_of;
use crate::state::knob::KnobState;
use std::rc::Rc;
use switchyard_picture::library::OpenError;
use switchyard_picture::subject::Picture;
use switchyard_picture::text::Text;

impl App {
    /// A run that was paused on its way is shown at the same moment, so that the values can be compared; another plays again.
    pub(super) fn turn_knob(&mut self, place: usize) {
        let (frame, lang, shown) = (self.frame.clone(), self.ui.lang, self.ui.picture);
        let unturned =
            || KnobState { origin: Rc::new(frame.session().scenario().clone()), builtin: self.ui.builtin, choice: 0 };
        let turned = KnobState { choice: place, ..self.ui.turned.clone().unwrap_or_else(unturned) };
        let knob = Picture::of_subject(frame.subject).and_then(|picture| (picture.knob)(&turned.origin, lang));
        let Some((knob, choice)) = knob.as_ref().and_then(|knob| Some((knob, knob.choices.get(place)?))) else {
            return;
        };
        let mut scenario = choice.applied(&turned.origin).map_err(OpenError::from);
        if let (Ok(scenario), false) = (&mut scenario, place == knob.chosen) {
            // The summary was about the other value.
            scenario.summary = lang.fill(Text::KnobTurned, &[&title_of(&self.ui, &frame), &knob.label, &choice.label]);
        }
        let holds = !frame.playing && (!frame.at_end() || browser::prefers_reduced_motion());
        let speed = self.player.own_speed();
        let config = scenario.map(|scenario| frame.session().config().with_scenario(scenario));
        if !self.begin(config, "") {
            return;
        }
        (self.ui_mut().turned, self.ui_mut().picture) = (Some(turned), shown);
        // The editor was closed, or there would be no knob.
        self.ui_mut().writing = None;
        if let Some(speed) = speed {
            self.player.set_speed(speed);
        }
        if holds {
            self.player.seek(frame.view.now);
            self.player.set_playing(false);
        }
    }
}
