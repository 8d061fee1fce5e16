//! The tool that presents a run. It uses fullscreen if the browser allows it, and the presentation
//! ends when fullscreen does.

use super::Common;
use super::effect::Job;
use super::tool::Tool;
use crate::state::present::{PresentRequest, Presentation};
use crate::state::{Command, Dialog, Direction, Pane};
use switchyard_view::budget::WAIT_MS;
use switchyard_view::text::Text;
use switchyard_view::theme::Theme;

/// The tool for [`Ui::presentation`](crate::state::Ui::presentation).
#[derive(Default)]
pub struct PresentationTool {
    has_asked_for_fullscreen: bool,
}

impl Tool for PresentationTool {
    fn on_command(&mut self, command: &Command, common: &mut Common) -> bool {
        let Command::Present(request) = command else { return false };
        match (request, &mut common.ui_mut().presentation) {
            (PresentRequest::Begin, _) => begin(common),
            (PresentRequest::End, presentation) => *presentation = None,
            (PresentRequest::ToggleDark, Some(presentation)) => presentation.dark ^= true,
            (PresentRequest::Blank, Some(presentation)) => presentation.blank ^= true,
            (PresentRequest::Cue(direction), Some(presentation)) => {
                presentation.blank = false;
                go_to_cue(*direction, common);
            }
            (_, None) => {}
        }

        if common.ui.presentation.is_some() {
            // A presentation opened from a link starts without fullscreen, which browsers only
            // grant after a key press or a click.
            self.has_asked_for_fullscreen = true;
            common.ask_job(Job::Fullscreen(true));
        }
        true
    }

    fn before_frame(&mut self, common: &mut Common) {
        if common.ui.presentation.is_none() && std::mem::take(&mut self.has_asked_for_fullscreen) {
            common.ask_job(Job::Fullscreen(false));
        }
    }
}

fn begin(common: &mut Common) {
    let dark = match common.ui.theme {
        Theme::Auto => common.device.prefers_dark,
        theme => theme == Theme::Dark,
    };

    common.end_comparisons();
    let ui = common.ui_mut();
    ui.dialog = Dialog::None;
    ui.banner = None;
    // The stage is the animated picture of the run.
    ui.pane = Pane::Stage;
    ui.presentation = Some(Presentation { dark, blank: false });
}

fn go_to_cue(direction: Direction, common: &mut Common) {
    match direction {
        Direction::Back => common.player.back_to_cue(),
        Direction::Forward => {
            let is_out_of_time = common.device.deadline(WAIT_MS);
            if !common.player.play_to_cue(common.device.prefers_reduced_motion, is_out_of_time) {
                let is_over = common.frame.view.over;
                let text = if is_over { Text::NoMoreEvents } else { Text::NoCueNearby };
                common.show_toast(common.translate(text));
            }
        }
    }
}
