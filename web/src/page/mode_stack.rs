//! The open modes, and the one place that opens and closes them.

use super::Common;
use super::event::Answer;
use super::mode::{Mode, Opened, Opening, Response};
use super::runs::RunChange;
use crate::state::mode::ModeFacts;
use crate::state::share::LinkParams;

/// The mode that is shown, after at most one mode that waits behind it.
#[derive(Default)]
pub(super) struct ModeStack(Vec<Box<dyn Mode>>);

impl ModeStack {
    /// Returns the mode that is shown.
    pub(super) fn top(&self) -> Option<&dyn Mode> {
        self.0.last().map(Box::as_ref)
    }

    /// Offers `opening` to the program's modes, and returns whether one has taken it.
    pub(super) fn open(&mut self, opening: Opening, common: &mut Common) -> bool {
        for opener in common.program.modes() {
            match opener(opening, common) {
                Opened::No => continue,
                Opened::Handled => self.settle(None, common),
                Opened::Mode(mode) => self.push(mode, common),
            }
            return true;
        }
        false
    }

    /// Lets the mode that is shown respond, and closes it if it asks for that.
    pub(super) fn ask_top(
        &mut self,
        common: &mut Common,
        respond: &mut dyn FnMut(&mut dyn Mode, &mut Common) -> Response,
    ) -> Response {
        match self.0.len().checked_sub(1) {
            Some(index) => self.ask(index, common, respond),
            None => Response::Pass,
        }
    }

    /// Offers `answer` to the shown mode and then to the suspended one, until one takes it.
    pub(super) fn answer(&mut self, answer: &Answer, common: &mut Common) -> Response {
        for index in (0..self.0.len()).rev() {
            let response = self.ask(index, common, &mut |mode, it| mode.on_answer(answer, it));
            if response != Response::Pass {
                return response;
            }
        }
        Response::Pass
    }

    /// Lets the shown mode and the suspended one follow the drafts that another tab has changed.
    pub(super) fn follow_storage(&mut self, common: &mut Common) {
        for index in (0..self.0.len()).rev() {
            self.ask(index, common, &mut |mode, common| {
                mode.on_storage(common);
                Response::Done
            });
        }
    }

    /// Calls a method of the mode that is shown.
    pub(super) fn tell_top(&mut self, common: &mut Common, tell: fn(&mut dyn Mode, &mut Common)) {
        self.ask_top(common, &mut |mode, common| {
            tell(mode, common);
            Response::Done
        });
    }

    /// Tells the mode that is shown of the animation frame at `ms`.
    pub(super) fn tick(&mut self, ms: f64, common: &mut Common) {
        if let Some(mode) = self.0.last_mut() {
            mode.on_tick(ms, common);
        }
    }

    /// Closes the mode that is shown.
    pub(super) fn close_top(&mut self, common: &mut Common) {
        self.ask_top(common, &mut |_, _| Response::Close);
    }

    /// Returns the facts of the run and of any mode behind the shown one, if that suspends them.
    pub(super) fn facts_behind(&self, common: &Common) -> Option<ModeFacts> {
        let (_, behind) = self.0.split_last().filter(|(top, _)| top.suspends_others())?;
        Some(describe(behind, common))
    }

    /// Tells the modes of a change of the scenario, and opens the mode that suits a new one. The
    /// mode at index `cause` has made the change itself.
    pub(super) fn settle(&mut self, cause: Option<usize>, common: &mut Common) {
        if let Some(change) = common.run_change.take() {
            for index in (0..self.0.len()).rev() {
                let may_stay = match change {
                    RunChange::Revised => true,
                    RunChange::Opened(_) => false,
                    RunChange::Reloaded | RunChange::Replaced => cause.is_none(),
                };
                if cause != Some(index) && !(may_stay && self.0[index].survives(&change, common)) {
                    self.0.remove(index).leave(common);
                }
            }

            match change {
                _ if !self.0.is_empty() => {}
                RunChange::Revised => {}
                RunChange::Opened(params) => _ = self.open(Opening::Run(&params), common),
                _ => _ = self.open(Opening::Run(&LinkParams::new()), common),
            }
        }

        let facts = describe(&self.0, common);
        if facts != common.ui.mode {
            let old = &common.ui.mode;
            if (&facts.fragment, &facts.link_params) != (&old.fragment, &old.link_params) {
                common.note_stale_address();
            }
            common.ui_mut().mode = facts;
        }
    }

    fn ask(
        &mut self,
        index: usize,
        common: &mut Common,
        respond: &mut dyn FnMut(&mut dyn Mode, &mut Common) -> Response,
    ) -> Response {
        let response = respond(self.0[index].as_mut(), common);
        if matches!(response, Response::Close | Response::GiveWay) {
            // Back must return to the mode as it is now, if another run follows.
            common.flush_address();
            self.0.remove(index).leave(common);
            self.settle(None, common);
        } else if response != Response::Pass {
            self.settle(Some(index), common);
        }
        response
    }

    fn push(&mut self, mode: Box<dyn Mode>, common: &mut Common) {
        common.hand_over.forget_user_requests();
        if self.top().is_some_and(Mode::suspends_others) {
            self.leave_top(common);
        }
        if !mode.suspends_others() || describe(&self.0, common).hides_run {
            self.leave_top(common);
        }
        self.0.push(mode);
        self.settle(Some(self.0.len() - 1), common);
    }

    fn leave_top(&mut self, common: &mut Common) {
        if let Some(mut mode) = self.0.pop() {
            mode.leave(common);
        }
    }
}

fn describe(modes: &[Box<dyn Mode>], common: &Common) -> ModeFacts {
    let mut facts = ModeFacts::default();
    for mode in modes {
        facts = facts.while_suspended();
        mode.describe(&mut facts, common);
    }
    facts
}
