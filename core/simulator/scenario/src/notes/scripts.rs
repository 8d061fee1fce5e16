//! Notes (warnings) about likely mistakes in policy scripts: a script or a function that is never
//! called, `^` in place of a power, and values that do not mean what they seem to.

use super::{Context, NOTES_MAX, Note};
use crate::{Binding, Input};
use switchyard_base::clock::Time;
use switchyard_base::hint::truncate_for_message;
use switchyard_policies::script::{Role, Script, compact_code, unused_definitions, xor_line};
use switchyard_text::{message, phrase};

/// The fields of tasks, nodes and metrics that are 0 in ordinary runs.
const OFTEN_ZERO_FIELDS: [&str; 7] =
    [".active", ".backlog", ".done", ".priority", ".price", ".busy", ".ready"];

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    // A role is the kind of policy that a script implements.
    for role in Role::ALL.into_iter().filter(|role| cx.policies.script(*role).is_some()) {
        // `scenario.script` is not a policy script, but the list of timed steps.
        let mut at_start = cx.scenario.script.iter().filter(|step| step.at == Time::ZERO);
        let replaces =
            |input: &Input| input.replaced_role().is_some_and(|(replaced, _)| replaced == role);
        // `RunConfig::notes_at` leaves the steps that replace policies out of `cx.steps`, so it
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

        misleading_value_notes(cx, *role, script, notes);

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

fn misleading_value_notes(cx: &Context, role: Role, script: &Script, notes: &mut Vec<Note>) {
    let code = compact_code(script);
    let reads_free_capacity = code.contains(".free_cpu") || code.contains(".free_memory");
    if reads_free_capacity && role == Role::Balance && cx.tiers.binding == Binding::Early {
        let reason = message!(
            "node.free_cpu and node.free_memory do not count the tasks in a node's own queue or \
             running there under early binding; use node.active, or binding: late",
            "早绑定时，node.free_cpu 和 node.free_memory 不扣除节点上排队或运行的任务；\
             请改用 node.active，或设置 binding: late"
        );
        notes.push(Note::new("", reason));
    }

    if divisors(&code).any(starts_with_zero) {
        let reason = message!(
            "the script divides by 0.0, but Rhai does not compare infinity correctly; use a large \
             number, such as NEVER",
            "脚本除以了 0.0，但 Rhai 不能正确比较无穷大；请改用很大的数，如 NEVER"
        );
        notes.push(Note::new("", reason));
    }

    if code.contains(['<', '>'])
        && let Some(field) = unchecked_divisor(&code)
    {
        let reason = message!(
            "the script divides by {field}, which can be 0, but Rhai does not compare infinity \
             correctly; test for 0 first, or add a number to the divisor",
            "脚本除以了可能为 0 的 {field}，但 Rhai 不能正确比较无穷大；请先判断是否为 0，或给除数加上一个数"
        );
        notes.push(Note::new("", reason));
    }
}

/// Returns the text after each `/` of `code` that does not begin a comment.
fn divisors(code: &str) -> impl Iterator<Item = &str> {
    code.split("//").flat_map(|part| part.split('/').skip(1))
}

/// Returns whether `code` begins with a number that is zero.
fn starts_with_zero(code: &str) -> bool {
    let mut digits =
        code.chars().take_while(|character| character.is_ascii_digit() || *character == '.');
    code.starts_with('0') && digits.all(|character| character == '0' || character == '.')
}

/// Returns a field that is 0 in ordinary runs, if `code` divides by it and never compares it with 0.
fn unchecked_divisor(code: &str) -> Option<&'static str> {
    for after_slash in divisors(code) {
        let is_outside_name =
            |character: char| !character.is_alphanumeric() && !"_.[]".contains(character);
        let divisor = after_slash.split(is_outside_name).next().unwrap_or_default();
        for field in OFTEN_ZERO_FIELDS {
            let is_checked = |test: &str| code.contains(&format!("{field}{test}"));
            if divisor.ends_with(field) && !["==0", "!=0", ">0", "<1"].into_iter().any(is_checked) {
                return Some(field);
            }
        }
    }
    None
}

/// Returns each distinct script and role, with the path of the first scenario field that activates
/// it.
fn scripts<'a>(cx: &Context<'a>) -> Vec<(String, Role, &'a Script)> {
    let mut entries: Vec<(String, Role, &Script)> = Vec::new();
    let scripts = cx.scenario.scripts_under(cx.policies, cx.steps.iter().copied());
    for (path, role, script) in scripts.chain(cx.additions.scripts()) {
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
