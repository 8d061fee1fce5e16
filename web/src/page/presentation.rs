//! Request handling for presentation mode. The mode uses fullscreen if the browser allows it, and
//! ends when fullscreen does.

use super::Common;
use super::effect::Job;
use crate::state::present::{PresentRequest, Presentation};
use crate::state::{Dialog, Direction, Pane};
use switchyard_view::text::Text;
use switchyard_view::theme::Theme;

impl Common {
    pub(super) fn on_presentation_request(&mut self, request: PresentRequest) {
        let presentation = self.ui.presentation;
        match (request, presentation) {
            (PresentRequest::Begin, _) => {
                let dark = match self.ui.theme {
                    Theme::Auto => self.device.prefers_dark,
                    theme => theme == Theme::Dark,
                };

                self.end_comparisons();
                let ui = self.ui_mut();
                ui.dialog = Dialog::None;
                ui.banner = None;
                // The stage is the animated picture of the run.
                ui.pane = Pane::Stage;
                ui.presentation = Some(Presentation { dark, blank: false });
            }
            (PresentRequest::End, _) => self.end_presentation(),
            (PresentRequest::ToggleDark, Some(presentation)) => {
                self.ui_mut().presentation =
                    Some(Presentation { dark: !presentation.dark, ..presentation })
            }
            (PresentRequest::Blank, Some(presentation)) => {
                self.ui_mut().presentation =
                    Some(Presentation { blank: !presentation.blank, ..presentation })
            }
            (PresentRequest::Cue(direction), Some(presentation)) => {
                self.ui_mut().presentation = Some(Presentation { blank: false, ..presentation });
                self.go_to_cue(direction);
            }
            (_, None) => {}
        }

        if self.ui.presentation.is_some() {
            // A presentation opened from a link starts without fullscreen, which browsers only
            // grant after a key press or a click.
            self.ask_job(Job::Fullscreen(true));
        }
    }

    /// Ends the presentation, if there is one.
    pub fn end_presentation(&mut self) {
        if self.ui.presentation.is_some() {
            self.ui_mut().presentation = None;
            self.ask_job(Job::Fullscreen(false));
        }
    }

    fn go_to_cue(&mut self, direction: Direction) {
        match direction {
            Direction::Back => self.player.back_to_cue(),
            Direction::Forward => {
                let is_out_of_time = self.device.deadline(switchyard_view::budget::WAIT_MS);
                if !self.player.play_to_cue(self.device.prefers_reduced_motion, is_out_of_time) {
                    let is_over = self.frame.view.over;
                    let text = if is_over { Text::NoMoreEvents } else { Text::NoCueNearby };
                    self.show_toast(self.translate(text));
                }
            }
        }
    }
}
