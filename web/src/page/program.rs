//! The interface of a program. The programs themselves are in [`crate::programs`].

use super::event::Answer;
use super::mode::Opener;
use super::splice::SpliceEvent;
use super::tool::Tool;
use super::{Common, Page};
use crate::shell::host_messages::HostRequest;
use crate::state::exercise::ActiveExercise;
use crate::state::{Command, Extras, Ui, share};
use switchyard_api::link::RunLink;
use switchyard_view::player::Player;
use switchyard_view::share::ViewRequest;

/// The modes and tools of one program. Each default leaves a tool out, and the linker then drops
/// its code from that program.
pub trait Program: Extras {
    /// Returns the modes, in the order in which they are asked to open.
    fn modes(&self) -> &'static [Opener];

    /// Creates the tools.
    fn tools(&self) -> Vec<Box<dyn Tool>> {
        Vec::new()
    }

    /// Executes a command that neither a mode nor every program executes.
    fn execute(&self, command: Command, common: &mut Common);

    /// Handles an answer that neither a mode nor every program handles. Returns whether the page
    /// has changed.
    fn on_answer(&self, answer: Answer, common: &mut Common) -> bool;

    /// Returns whether `command` must go straight to [`Self::execute`], past the modes.
    fn takes_command(&self, _: &Command, _: &Common) -> bool {
        false
    }

    /// Keeps a request of the host page for later, and returns whether it has done so.
    fn takes_request(&self, _: &HostRequest, _: &mut Common) -> bool {
        false
    }

    /// Carries on an embedded exercise's exchange with its host.
    fn on_splice(&self, _: SpliceEvent, _: &mut Page) {}

    /// Keeps the page's new address for later, and returns whether it has done so.
    fn takes_address(&self, _: &mut Common) -> bool {
        false
    }

    /// Opens the run that the address names, after no mode has opened it.
    fn open_run_at_address(&self, _: &mut Common) {}

    /// Returns the UI state that a figure's `view` asks for.
    fn figure_ui(&self, view: &ViewRequest, _: &mut Player, _: &mut Common) -> Ui {
        Ui { embed: view.embed, ..Ui::default() }
    }

    /// Replaces a figure's run with the variant in `link`.
    ///
    /// # Errors
    /// Returns the reason why the variant cannot be shown.
    fn load_variant(&self, _link: String, _: &mut Common) -> Result<(), String> {
        Ok(())
    }

    /// Returns the link to the run as it is shown.
    fn link(&self, common: &Common) -> RunLink {
        share::link_without_variants(&common.player, &common.ui)
    }

    /// Returns the exercise that the newly loaded scenario belongs to.
    fn find_exercise(&self, _: &Common) -> Option<ActiveExercise> {
        None
    }

    /// Stores the user's unsaved changes of the run at once.
    fn autosave(&self, _: &mut Common) {}

    /// Lists the user's unsaved changes under the saved runs, because the run is being replaced.
    fn set_work_aside(&self, _: &mut Common) {}

    /// Acts once the page has been rendered for the first time.
    fn on_shown(&self, _: &mut Common) {}

    /// Prepares the player after an event, before a frame is taken.
    fn before_frame(&self, _: &mut Common) {}

    /// Reads the frame that has just been taken.
    fn after_frame(&self, _: &mut Common) {}
}
