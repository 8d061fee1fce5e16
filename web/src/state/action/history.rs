//! Commands for actions on the run's history, which branches when the user acts in the past: undo,
//! redo, compare and jump.

use super::ActionContext;
use crate::state::command::Command;
use crate::state::direction::Direction;
use switchyard_api::session::BranchId;
use switchyard_view::text::Text;

pub(super) fn undo(context: &ActionContext) -> Result<Command, String> {
    let [action_to_undo, _] = &context.frame.undo_redo;
    // In a level, a turn without a move can be undone too.
    if context.has_level_begun.unwrap_or(action_to_undo.is_some()) {
        Ok(Command::Undo)
    } else {
        Err(context.lang.translate(Text::NothingToUndo).to_owned())
    }
}

pub(super) fn redo(context: &ActionContext) -> Result<Command, String> {
    let [_, action_to_redo] = &context.frame.undo_redo;
    match action_to_redo {
        Some(_) => Ok(Command::Redo),
        None => Err(context.lang.translate(Text::NothingToRedo).to_owned()),
    }
}

/// Toggles the comparison with the current branch's parent, or else with the newest other branch.
pub(super) fn compare(context: &ActionContext) -> Result<Command, String> {
    if context.frame.compared.is_some() {
        return Ok(Command::Compare(None));
    }
    let is_other = |branch: &BranchId| *branch != context.frame.branch;
    let branches = &context.frame.branches;
    let current = branches.iter().find(|branch| branch.id == context.frame.branch);
    let parent = current.and_then(|branch| branch.parent).map(|(parent, _)| parent);
    let newest = || branches.iter().rev().map(|branch| branch.id).find(is_other);
    match parent.filter(is_other).or_else(newest) {
        Some(branch) => Ok(Command::Compare(Some(branch))),
        None => Err(context.lang.translate(Text::CompareNothing).to_owned()),
    }
}

/// Seeks to the next or previous event of the category `jump_target`.
pub(super) fn jump(context: &ActionContext, direction: Direction) -> Result<Command, String> {
    Ok(Command::Jump(context.jump_target, direction))
}
