//! Handling of undo and redo, branches, jumps and breakpoints.

use super::Common;
use crate::dialogs::branches::action_label;
use crate::dialogs::breakpoints::category_text;
use crate::state::{Banner, Dialog, Direction, Pane, SelectedItem};
use switchyard_api::ids::Seq;
use switchyard_api::predicate::EventCategory;
use switchyard_api::session::{ActionRejected, BranchId, UserAction};
use switchyard_api::trace::Site;
use switchyard_view::text::Text;
use switchyard_view::{timeline, wording};

impl Common {
    pub(super) fn switch_branch(&mut self, branch: BranchId) {
        self.player.switch_branch(branch);
        self.note_stale_address();
    }

    pub(super) fn fork(&mut self) {
        self.player.fork();
    }

    pub(super) fn rename_branch(&mut self, branch: BranchId, name: &str) {
        let renamed = self.player.rename_branch(branch, name);
        self.report_rejection(renamed);
    }

    pub(super) fn delete_branch(&mut self, branch: BranchId) {
        let deleted = self.player.delete_branch(branch);
        self.report_rejection(deleted);
    }

    pub(super) fn compare_branch(&mut self, branch: Option<BranchId>) {
        self.end_comparisons();
        self.player.compare_branch(branch);
        self.ui_mut().dialog = Dialog::None;
    }

    pub(super) fn jump_to_event(&mut self, kind: EventCategory, direction: Direction) {
        let is_out_of_time = self.device.deadline(switchyard_view::budget::WAIT_MS);
        match self.player.jump_to_event(kind, direction == Direction::Forward, is_out_of_time) {
            Some(seq) => self.select_event(seq),
            None => self.show_toast(
                self.ui
                    .lang
                    .translate_with(Text::JumpNone, &[self.ui.lang.translate(category_text(kind))]),
            ),
        }
        self.ui_mut().jump_target = kind;
    }

    pub(super) fn add_breakpoint(&mut self, condition: String) {
        let error = self.player.stop_when(&condition).err();
        self.ui_mut().breakpoint_parse_error =
            error.map(|error| (condition, error.at..error.at + error.length, error.message.into()));
    }

    /// Seeks to the event `seq` and shows its causes.
    pub(super) fn explain_event(&mut self, seq: Seq) {
        self.seek_to_event(seq);
        self.ui_mut().explained_event = Some(seq);
        // Switch to the inspector, which lists the causes, if it shares a drawer with the panels,
        // or if the event is the safety violation and the stage (the animated picture of the run)
        // is selected.
        if self.device.uses_drawer_layout
            || self.frame.view.broken_at == Some(seq) && self.ui.pane == Pane::Stage
        {
            self.ui_mut().pane = Pane::Details;
        }
    }

    /// Undoes or redoes the last action, and names it in a toast.
    pub(super) fn undo_or_redo(&mut self, is_redo: bool) {
        // A link's run has to reach an action before it can go back to the time of that action.
        let is_input = matches!(self.frame.undo_redo, [Some(UserAction::Acted(_)), _]);
        if !is_redo
            && is_input
            && self.player.is_opening_link()
            && let Err(rejected) = self.player.finish_seek()
        {
            return self.report_rejection(Err(rejected));
        }

        let run_id = self.player.run_id();
        let Some(action) = self.player.undo_or_redo(is_redo) else { return };
        if self.player.run_id() != run_id {
            self.note_reload();
        }
        self.mark_dirty();
        let label = action_label(self.ui.lang, &action);
        self.show_toast(
            self.ui
                .lang
                .translate_with(if is_redo { Text::Redone } else { Text::Undone }, &[&label]),
        );
    }

    /// Pauses, seeks to the event `seq` and selects it.
    pub(super) fn seek_to_event(&mut self, seq: Seq) {
        self.player.set_playing(false);
        let at = self.player.session().borrow().trace().get(seq).map(|event| event.at);
        if let Some(at) = at {
            self.player.seek_now(at);
            self.select_event(seq);
        }
    }

    /// Selects the event `seq` and the task, container, service or node that it concerns.
    fn select_event(&mut self, seq: Seq) {
        let event = self.player.session().borrow().trace().get(seq).cloned();
        let Some(event) = event else { return };
        let container = event.kind.container();
        let service = wording::container::service_of(&event.kind);
        let subject = match (event.kind.task(), timeline::affected_worker(&event)) {
            (Some(task), _) => SelectedItem::Task(task),
            _ if container.is_some() => SelectedItem::Container(container.unwrap_or_default()),
            _ if service.is_some() => SelectedItem::Service(service.unwrap_or_default()),
            (None, Some(node)) => SelectedItem::Worker(node),
            (None, None) => match event.site {
                Site::Control(id) if self.frame.replica(id).is_some() => SelectedItem::Replica(id),
                _ => SelectedItem::System,
            },
        };
        let ui = self.ui_mut();
        ui.selected = subject;
        ui.selected_event = Some(seq);
    }

    /// Shows an error banner if `result` is a rejection.
    pub(super) fn report_rejection(&mut self, result: Result<(), ActionRejected>) {
        if let Err(rejected) = result {
            let title = self.ui.lang.translate_with(Text::RefusedAction, &[&rejected.0]);
            self.ui_mut().banner = Some(Banner::error(title, String::new()));
        }
    }

    /// Reports the breakpoint `condition` that just paused the run, and selects the event `seq`
    /// that triggered it.
    pub(super) fn show_breakpoint_hit(&mut self, condition: &str, seq: Seq) {
        if self.ui.presentation.is_some() {
            // The presentation's caption already reports the breakpoint.
            return;
        }
        self.select_event(seq);
        if self.ui.embed.is_some() {
            // The condition is the author's, and means nothing to the reader of a figure.
            return;
        }
        let event = self.frame.session().trace().get(seq).cloned();
        let lang = self.ui.lang;
        let message = match event {
            Some(event) => {
                let description = wording::sentence(&self.frame, lang, &event);
                lang.translate_with(
                    Text::BreakpointHitByEvent,
                    &[condition, &format!("{seq} {description}")],
                )
            }
            None => lang.translate_with(Text::BreakpointHit, &[condition]),
        };
        self.show_toast(message);
    }
}
