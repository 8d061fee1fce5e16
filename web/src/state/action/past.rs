//! The rules of verbs on history: undo, compare, jump.

use super::ActionContext;
use crate::state::command::Command;
use crate::state::direction::Direction;
use switchyard::session::BranchId;
use switchyard_picture::text::Text;

pub(super) fn undo(s: &ActionContext) -> Result<Command, String> {
    match s.frame.undo_redo[0] {
        Some(_) => Ok(Command::Undo),
        None => Err(s.lang.translate(Text::NothingToUndo).to_owned()),
    }
}

pub(super) fn redo(s: &ActionContext) -> Result<Command, String> {
    match s.frame.undo_redo[1] {
        Some(_) => Ok(Command::Redo),
        None => Err(s.lang.translate(Text::NothingToRedo).to_owned()),
    }
}

/// Compares with the branch that the present one left, or else with the newest other one; a second time, no longer.
pub(super) fn compare(s: &ActionContext) -> Result<Command, String> {
    if s.frame.compared.is_some() {
        return Ok(Command::Compare(None));
    }
    let other = |branch: &BranchId| *branch != s.frame.branch;
    let branches = &s.frame.branches;
    let own = branches.iter().find(|branch| branch.id == s.frame.branch);
    let parent = own.and_then(|branch| branch.parent).map(|(parent, _)| parent);
    let newest = || branches.iter().rev().map(|branch| branch.id).find(other);
    match parent.filter(other).or_else(newest) {
        Some(branch) => Ok(Command::Compare(Some(branch))),
        None => Err(s.lang.translate(Text::CompareNothing).to_owned()),
    }
}

pub(super) fn jump(s: &ActionContext, way: Direction) -> Result<Command, String> {
    Ok(Command::Jump(s.jump_target, way))
}
