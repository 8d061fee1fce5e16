//! The browser's half of a program: its views, and the effects that only it performs.

use super::jobs::Jobs;
use super::{App, Msg};
use crate::page::{Effect, Job, Page, Program};
use crate::state::Scene;
use yew::Html;
use yew::html::Scope;

/// The views and effects of one program. Each default leaves something out, and the linker then
/// drops its code from that program.
pub trait Frontend: Program {
    /// Renders the run, while no mode is open.
    fn run_view(&self, scene: &Scene) -> Html;

    /// Renders the open dialog.
    fn dialog(&self, scene: &Scene) -> Html;

    /// Opens the new `page`.
    fn start(&self, page: &mut Page) -> Vec<Effect> {
        page.start()
    }

    /// Renders the comparison that covers the mode, if there is one.
    fn overlay(&self, _: &Scene) -> Option<Html> {
        None
    }

    /// Renders the presentation, or its frame around a story, if one is being given.
    fn presentation(&self, _: &Scene) -> Option<Html> {
        None
    }

    /// Renders the recorder of stories, if it is open.
    fn recorder(&self, _: &Scene) -> Option<Html> {
        None
    }

    /// Tells the root that the fragment has changed, once everything that it needs is at hand.
    fn announce_address(&self, root: &Scope<App>) {
        root.send_message(Msg::HashChanged);
    }

    /// Performs `job`, whose results go to `root`.
    fn perform(&self, _job: Job, _: &mut Jobs, _: &Page, _root: &Scope<App>) {}
}
