//! The limits and the name of a teacher's exercise, whose file is untrusted.

use super::file::{ALLOWED_INPUTS, ExerciseFile};
use serde_json::Value;
use switchyard_base::hint;
use switchyard_scenario::is_default;
use switchyard_text::{Message, message};
use xxhash_rust::xxh64::xxh64;

/// The key of every teacher's exercise.
pub(super) const CUSTOM_KEY: &str = "own";
/// The maximum number of goals, choices, hints, overrides, inputs, tests or changes.
const PARTS_MAX: usize = 32;

/// Gives the numbers in `file` one spelling, and checks its size and its combination of keys.
pub(super) fn normalize_and_check(file: &mut ExerciseFile) -> Result<(), Message> {
    normalize_integers(&mut file.scenario);
    for change in &mut file.changes {
        for choice in &mut change.choices {
            normalize_integers(choice);
        }
    }

    check_limits(file)?;
    if !file.is_brief() {
        check_kind(file)?;
    }
    Ok(())
}

fn check_limits(file: &ExerciseFile) -> Result<(), Message> {
    let goal_count = file.goals().count();
    let choice_count = file.choices.len();
    let override_count = file.set.len();
    let counts = [goal_count, choice_count, file.hints.len(), override_count, file.inputs_max];
    if counts.iter().any(|count| *count > PARTS_MAX) {
        return Err(message!(
            "an exercise has at most {PARTS_MAX} goals, choices, hints, replaced values and \
             inputs",
            "练习的目标、选项、提示、替换值和操作次数均不能超过 {PARTS_MAX}"
        ));
    }
    if file.wait.len().max(file.ending.set.len()).max(file.ending.repairs.len()) > PARTS_MAX {
        return Err(message!(
            "wait, ending.set and ending.do have at most {PARTS_MAX} items each",
            "wait、ending.set 和 ending.do 均不能超过 {PARTS_MAX} 项"
        ));
    }
    if file.changes.len() > PARTS_MAX {
        return Err(message!(
            "a design brief has at most {PARTS_MAX} changes",
            "一道设计题最多有 {PARTS_MAX} 项可修改的设置"
        ));
    }
    if file.tests.len() > PARTS_MAX {
        return Err(message!(
            "an exercise has at most {PARTS_MAX} tests",
            "一个练习最多有 {PARTS_MAX} 项测试"
        ));
    }
    Ok(())
}

/// Checks that the keys of `file` fit an exercise with inputs, a code exercise or a prediction.
fn check_kind(file: &ExerciseFile) -> Result<(), Message> {
    // Only a code exercise has tests, a starter script (`start`), seeds and scenario variants.
    if file.write.is_none()
        && (!file.tests.is_empty()
            || !file.start.is_empty()
            || file.seeds > 0
            || !file.variants.is_empty())
    {
        return Err(message!(
            "start, seeds and tests need write: queue, balance, place, retry or autoscaler",
            "start、seeds 和 tests 需要 write：queue、balance、place、retry 或 autoscaler"
        ));
    }

    // `may` lists the inputs that the student may use.
    if let Some(name) = file.may.iter().find(|name| !ALLOWED_INPUTS.contains(&name.as_str())) {
        let name = hint::truncate_for_message(name);
        let allowed = ALLOWED_INPUTS.join(", ");
        return Err(message!(
            "may names {name:?}: expected {allowed}",
            "may 中有“{name}”：可用的有 {allowed}"
        ));
    }
    file.policies.check(&file.may)?;

    let goal_count = file.goals().count();
    let choice_count = file.choices.len();
    let is_exercise =
        goal_count > 0 && choice_count == 0 && !file.may.is_empty() && file.inputs_max > 0;
    if !is_exercise && file.write.is_none() && (goal_count > 0 || choice_count < 2) {
        return Err(message!(
            "expected a goal with may and inputs_max, or 2 or more choices and no goal",
            "应有目标以及 may 和 inputs_max；或者有至少 2 个选项而没有目标"
        ));
    }
    Ok(())
}

/// Returns the name of a teacher's exercise. Only the rules are hashed, so that rewording the
/// exercise does not change its name.
pub(super) fn name(file: &ExerciseFile) -> Result<String, Message> {
    let conditions = [&file.reach, &file.never, &file.end]
        .map(|goals| goals.iter().map(|goal| &goal.when).collect::<Vec<_>>());
    let mut rules =
        serde_json::json!([file.scenario, file.set, file.may, file.inputs_max, conditions]);
    if !file.tests.is_empty() {
        let tests = file
            .tests
            .iter()
            .map(|test| serde_json::json!([test.metric, test.min, test.max, test.reference]));
        rules =
            serde_json::json!([rules, file.write, file.seed_count()?, tests.collect::<Value>()]);
        normalize_integers(&mut rules);
    }
    // A guard is a test that only catches a solution that overshoots.
    let guards: Vec<_> = file.tests.iter().map(|test| test.guard).collect();
    if !file.variants.is_empty() || !file.student_seeds.is_empty() || guards.contains(&true) {
        rules = serde_json::json!([rules, file.variants, file.student_seeds, guards]);
    }
    if file.is_brief() {
        rules = serde_json::json!([rules, file.changes, file.budget]);
    }
    if !is_default(&file.policies) {
        rules = serde_json::json!([rules, file.policies]);
    }
    rules.sort_all_objects();
    // The shift keeps 48 bits, which are 12 hex digits.
    Ok(format!("{CUSTOM_KEY}-{:012x}", xxh64(rules.to_string().as_bytes(), 0) >> 16))
}

/// Rewrites `1.0` as `1`, recursively. YAML and JSON spell whole numbers differently, but an
/// exercise's file and link must hash to the same name.
fn normalize_integers(value: &mut Value) {
    match value {
        Value::Array(items) => {
            for item in items {
                normalize_integers(item);
            }
        }
        Value::Object(fields) => {
            for field in fields.values_mut() {
                normalize_integers(field);
            }
        }
        _ => {
            if let Some(integer) =
                value.as_f64().filter(|number| value.is_f64() && *number == (*number as i64) as f64)
            {
                *value = (integer as i64).into();
            }
        }
    }
}
