//! Request handling for presentation mode. The mode uses fullscreen if the browser allows it, and
//! ends when fullscreen does.

use super::{App, Msg};
use crate::browser;
use crate::state::present::{PresentRequest, Presentation};
use crate::state::{Command, Dialog, Direction, Pane};
use gloo_events::EventListener;
use switchyard_api::clock::Time;
use switchyard_view::text::Text;
use switchyard_view::theme::Theme;
use yew::Context;

/// Time limit for finding the next cue (a point at which the presentation pauses), in milliseconds.
const CUE_SEARCH_LIMIT_MS: f64 = 2_000.0;

impl App {
    pub(super) fn on_presentation_request(&mut self, cx: &Context<Self>, request: PresentRequest) {
        let presentation = self.ui.presentation;
        match (request, presentation) {
            (PresentRequest::Begin, _) => {
                let dark = match self.ui.theme {
                    Theme::Auto => browser::prefers_dark(),
                    theme => theme == Theme::Dark,
                };

                // Show a single run: close the race (a comparison of policies) and any alternative
                // branch of the run.
                self.set_race_open(false);
                self.player.compare_branch(None);
                if self.ui.mode.jobs().is_some() {
                    // The run of a job table (a textbook list of jobs to schedule) is positioned at
                    // its end, so rewind it.
                    self.player.seek(Time::ZERO);
                }

                let ui = self.ui_mut();
                ui.mode.return_to_run();
                ui.dialog = Dialog::None;
                ui.banner = None;
                // The stage is the animated picture of the run.
                ui.pane = Pane::Stage;
                ui.presentation = Some(Presentation { dark, blank: false });
            }
            (PresentRequest::End, Some(_)) => {
                self.ui_mut().presentation = None;
                self.fullscreen_listener = None;
                browser::set_fullscreen(false);
            }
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
                self.go_to_cue(cx, direction);
            }
            (_, None) => {}
        }

        self.apply_theme();
        if self.ui.presentation.is_some() && self.fullscreen_listener.is_none() {
            // A presentation opened from a link starts without fullscreen, which browsers only
            // grant after a key press or a click.
            self.fullscreen_listener = fullscreen_listener(cx);
            browser::set_fullscreen(true);
        }
    }

    fn go_to_cue(&mut self, cx: &Context<Self>, direction: Direction) {
        let start_ms = browser::now_ms();
        match direction {
            Direction::Back => self.player.back_to_cue(),
            Direction::Forward => {
                let reduce_motion = browser::prefers_reduced_motion();
                if !self.player.play_to_cue(reduce_motion, || {
                    browser::now_ms() - start_ms > CUE_SEARCH_LIMIT_MS
                }) {
                    self.show_toast(cx, self.ui.lang.translate(Text::NoMoreEvents).to_owned());
                }
            }
        }
    }
}

/// Returns a listener that ends the presentation when the browser leaves fullscreen, for example on
/// Escape.
fn fullscreen_listener(cx: &Context<App>) -> Option<EventListener> {
    let link = cx.link().clone();
    Some(EventListener::new(&browser::document()?.into(), "fullscreenchange", move |_| {
        if !browser::is_fullscreen() {
            link.send_message(Msg::Command(Box::new(Command::Present(PresentRequest::End))));
        }
    }))
}
