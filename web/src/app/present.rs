//! Handling of requests about the presenting mode. It uses full screen where the browser allows it, and ends with it.

use super::{App, Msg};
use crate::browser;
use crate::state::present::{PresentRequest, Presentation};
use crate::state::{Command, Dialog, Direction, Pane};
use gloo_events::EventListener;
use switchyard::clock::Time;
use switchyard_picture::text::Text;
use switchyard_picture::theme::Theme;
use yew::Context;

/// How long a cue may be looked for, in milliseconds.
const SEARCH_MS: f64 = 2_000.0;

impl App {
    pub(super) fn change_present(&mut self, cx: &Context<Self>, request: PresentRequest) {
        let shown = self.ui.presentation;
        match (request, shown) {
            (PresentRequest::Begin, _) => {
                let dark = match self.ui.theme {
                    Theme::Auto => browser::is_dark(),
                    theme => theme == Theme::Dark,
                };
                self.open_race(false);
                self.player.compare_branch(None);
                if self.ui.jobs.is_some() {
                    // The run of a table stands at its end.
                    self.player.seek(Time::ZERO);
                }
                let ui = self.ui_mut();
                ui.jobs = None;
                ui.dialog = Dialog::None;
                ui.banner = None;
                ui.pane = Pane::Stage;
                ui.presentation = Some(Presentation { dark, blank: false });
            }
            (PresentRequest::End, Some(_)) => {
                self.ui_mut().presentation = None;
                self.fullscreen_listener = None;
                browser::set_fullscreen(false);
            }
            (PresentRequest::ToggleDark, Some(shown)) => {
                self.ui_mut().presentation = Some(Presentation { dark: !shown.dark, ..shown })
            }
            (PresentRequest::Blank, Some(shown)) => {
                self.ui_mut().presentation = Some(Presentation { blank: !shown.blank, ..shown })
            }
            (PresentRequest::Cue(way), Some(shown)) => {
                self.ui_mut().presentation = Some(Presentation { blank: false, ..shown });
                self.cue(cx, way);
            }
            (_, None) => {}
        }
        self.apply_theme();
        if self.ui.presentation.is_some() && self.fullscreen_listener.is_none() {
            // A link opens without the whole screen: a browser gives it for a key or a click alone.
            self.fullscreen_listener = fullscreen_listener(cx);
            browser::set_fullscreen(true);
        }
    }

    fn cue(&mut self, cx: &Context<Self>, way: Direction) {
        let began = browser::now_ms();
        match way {
            Direction::Back => self.player.back_to_cue(),
            Direction::Forward => {
                let still = browser::prefers_reduced_motion();
                if !self.player.play_to_cue(still, || browser::now_ms() - began > SEARCH_MS) {
                    self.show_note(cx, self.ui.lang.translate(Text::NothingLeft).to_owned());
                }
            }
        }
    }
}

/// Ends the mode when the browser takes the whole screen back, as it does with Escape.
fn fullscreen_listener(cx: &Context<App>) -> Option<EventListener> {
    let link = cx.link().clone();
    Some(EventListener::new(&browser::document()?.into(), "fullscreenchange", move |_| {
        if !browser::is_fullscreen() {
            link.send_message(Msg::Command(Box::new(Command::Present(PresentRequest::End))));
        }
    }))
}
