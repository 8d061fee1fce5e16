//! Notes (warnings) about likely mistakes in policy scripts: a script or a function that is never
//! called, and `^` in place of a power.

use super::{Context, NOTES_MAX, Note};
use crate::Input;
use switchyard_base::clock::Time;
use switchyard_base::hint::truncate_for_message;
use switchyard_policies::script::{Role, Script, unused_definitions, xor_line};
use switchyard_text::{message, phrase};

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    // A role is the kind of policy that a script implements.
    for role in Role::ALL.into_iter().filter(|role| cx.policies.script(*role).is_some()) {
        // `scenario.script` is not a policy script, but the list of timed steps.
        let mut at_start = cx.scenario.script.iter().filter(|step| step.at == Time::ZERO);
        let replaces =
            |input: &Input| input.replaced_role().is_some_and(|(replaced, _)| replaced == role);
        // `Scenario::notes_at` leaves the steps that replace policies out of `cx.steps`, so it
        // never gives this note.
        if cx.steps.iter().any(|(_, input)| replaces(input))
            && at_start.any(|step| replaces(&step.input))
        {
            notes.push(Note::no_effect(
                format!("policies.{}", role.key()),
                phrase!(
                    "a step of script replaces it at time 0",
                    "script 中的一步在 0 时刻就把它换掉了"
                ),
            ));
        }
    }

    let entries = scripts(cx);
    for (path, role, script) in &entries {
        if let Some(line) = xor_line(*role, script) {
            let reason = message!(
                "the operator ^ is not a power: line {line} of the script computes an exclusive \
                 or; use pow(x, y)",
                "运算符 ^ 不是乘方：脚本第 {line} 行计算的是异或，乘方请用 pow(x, y)"
            );
            // A note with a field path would mark the script as a setting without effect.
            notes.push(Note::new("", reason));
        }

        // One file may serve several roles.
        let same_source_roles = entries
            .iter()
            .filter(|(.., other)| other.source() == script.source())
            .map(|(_, role, _)| *role);
        let roles: Vec<_> = Role::ALL
            .into_iter()
            .filter(|candidate| same_source_roles.clone().any(|other| other == *candidate))
            .collect();
        for (unused, intended) in unused_definitions(&roles, script) {
            let name = truncate_for_message(&unused.name);
            let line = unused.line;
            let reason = match (intended, unused.is_function) {
                (None, _) => message!(
                    "the function {name:?} in line {line} is never called",
                    "第 {line} 行的函数“{name}”从未被调用"
                ),
                (Some(intended), true) => {
                    message!(
                        "the function {name:?} in line {line} is never called; the simulation \
                         calls {intended}",
                        "第 {line} 行的函数“{name}”从未被调用；模拟器调用的是 {intended}"
                    )
                }
                (Some(intended), false) => {
                    message!(
                        "the value {name:?} in line {line} is never read; the simulation calls \
                         {intended}",
                        "第 {line} 行的“{name}”从未被读取；模拟器调用的是 {intended}"
                    )
                }
            };
            notes.push(Note::new(path, reason));
        }
    }
}

/// Returns each distinct script and role, with the path of the first scenario field that activates
/// it.
fn scripts<'a>(cx: &Context<'a>) -> Vec<(String, Role, &'a Script)> {
    let mut entries: Vec<(String, Role, &Script)> = Vec::new();
    let scripts = cx.scenario.scripts_under(cx.policies, cx.steps.iter().copied());
    for (path, role, script) in scripts {
        if entries.len() < NOTES_MAX
            && !entries.iter().any(|(_, other_role, other)| {
                *other_role == role && other.source() == script.source()
            })
        {
            entries.push((path, role, script));
        }
    }
    entries
}
