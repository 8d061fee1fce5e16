//! `lin-kv`: each key is a linearizable register that starts empty.
//!
//! Maelstrom ignores failed operations. But errors 20 and 22 are observations, of an empty register
//! and of one that does not hold a compare-and-set's `from`, so this checker's additional strict
//! rules require them to be linearizable too.

use super::calls::{self, Call, array_items, canonical_value, format_json};
use super::report::{CheckResult, Finding, Rules, verdict_as_edn};
use super::{Edn, Failure, Kind};
use crate::verdict::Mismatch;
use crate::{
    Action, Consistency, History, Holds, Model, Operation, Outcome, Value, Verdict, WorkBudget,
    describe, order,
};
use std::collections::BTreeMap;

const KEY_DOES_NOT_EXIST: i64 = 20;
const PRECONDITION_FAILED: i64 = 22;

type Register<'c> = Vec<(&'c Call<'c>, Operation)>;

pub(super) fn check(calls: &[Call], work: WorkBudget) -> CheckResult {
    let mut check_result = CheckResult::default();
    let mut registers: BTreeMap<Value, Register> = BTreeMap::new();
    for call in calls {
        match operation(call) {
            Some(operation) => {
                registers.entry(operation.key.clone()).or_default().push((call, operation))
            }
            None => check_result
                .add_finding("malformed", || call.malformed_finding("a key and a value")),
        }
    }
    let mut results = Vec::new();
    let mut failures = Vec::new();
    for register in registers.values() {
        let budget = WorkBudget(work.0 / calls.len() as u64 * register.len() as u64);
        let (holds, result) = check_register(register, budget, &mut check_result);
        let (first_call, _) = &register[0];
        let key = Edn::from(first_call.invoke.value[0].clone());
        if holds == Holds::No {
            failures.push(key.clone());
        }
        results.push((key, result));
    }
    check_result.fields = vec![("results", Edn::Map(results)), ("failures", Edn::List(failures))];
    check_result.summary = format!("every key is linearizable, among {}", registers.len());
    check_result
}

/// Checks one key. Returns the verdict under Maelstrom's rules, and the key's result map.
fn check_register(
    register: &Register,
    work: WorkBudget,
    check_result: &mut CheckResult,
) -> (Holds, Edn) {
    let (_, strict) = check_linearizability(register, work);
    if strict.holds == Holds::Yes {
        return (Holds::Yes, Edn::map([("valid?", true.into())]));
    }

    let lenient: Register =
        register.iter().filter(|(call, _)| call.outcome() != Kind::Fail).cloned().collect();
    let (history, verdict) = check_linearizability(&lenient, work);

    let (first_call, _) = &register[0];
    let key = format_json(&first_call.invoke.value[0]);
    for (rules, register, verdict) in
        [(Rules::Maelstrom, &lenient, &verdict), (Rules::Strict, register, &strict)]
    {
        // The misfit is the operation whose response no valid order produces.
        let finding = match (&verdict.misfit, verdict.holds) {
            (_, Holds::Yes) => continue,
            (Some(mismatch), _) => finding(rules, &key, register[mismatch.operation].0, mismatch),
            (None, _) => {
                let name =
                    if rules == Rules::Strict { "errors-out-of-work" } else { "out-of-work" };
                Finding::new(
                    name,
                    format!("the search for an order of key {key} reached its bound"),
                    [],
                )
                .undecided()
            }
        };

        let is_certain = finding.holds == Holds::No;
        check_result.add_finding(&finding.name.clone(), || finding.with_rules(rules));
        if is_certain {
            break;
        }
    }

    let mut result = vec![("valid?", verdict_as_edn(verdict.holds))];
    if let Some(mismatch) = &verdict.misfit {
        let lines = describe(&history, Consistency::Linearizable, &verdict);
        result.extend([
            ("op", lenient[mismatch.operation].0.end_index.into()),
            ("explanation", lines.into()),
        ]);
    }
    (verdict.holds, Edn::map(result))
}

fn check_linearizability(register: &Register, work: WorkBudget) -> (History, Verdict) {
    let history = calls::build_history(Model::Register, register.iter().cloned());
    let verdict =
        order::linearizable(&history, work).expect("a register knows read, write and cas");
    (history, verdict)
}

/// Converts `call` to an operation under the strict rules, in which errors 20 and 22 are
/// observations.
fn operation(call: &Call) -> Option<Operation> {
    let [key, argument] = array_items(&call.invoke.value) else { return None };
    // `f` is the operation's name, as in Jepsen's `:f`.
    let action = match (call.invoke.f, array_items(argument)) {
        ("read", _) => Action::Read,
        ("write", _) => Action::Write(canonical_value(argument)),
        ("cas", [from, to]) => Action::Cas(canonical_value(from), canonical_value(to)),
        _ => return None,
    };
    let code =
        if let Some(Failure::Error(code, _)) = call.completion.error { Some(code) } else { None };
    let (action, outcome) = match (call.outcome(), action, code) {
        (Kind::Ok, Action::Read, _) => {
            (Action::Read, Outcome::Ok(canonical_value(call.completion.value.get(1)?)))
        }
        (Kind::Ok, action, _) => (action, Outcome::Ok(Value::Nil)),
        (Kind::Fail, Action::Read | Action::Cas(..), Some(KEY_DOES_NOT_EXIST)) => {
            (Action::Read, Outcome::Ok(Value::Nil))
        }
        (Kind::Fail, cas @ Action::Cas(..), Some(PRECONDITION_FAILED)) => {
            (cas, Outcome::Ok(Value::Flag(false)))
        }
        (Kind::Fail, action, _) => (action, Outcome::Failed),
        (_, action, _) => (action, Outcome::Unknown),
    };
    Some(call.to_operation(canonical_value(key), action, outcome))
}

fn finding(rules: Rules, key: &str, call: &Call, mismatch: &Mismatch) -> Finding {
    let node = call.node();
    let argument = &call.completion.value[1];
    let request = match call.invoke.f {
        "cas" => {
            format!("a cas from {} to {}", format_json(&argument[0]), format_json(&argument[1]))
        }
        f => format!("a {f}"),
    };
    let answer = match call.answer() {
        None => format!("{} to {request}", call.failure_text()),
        Some(_) if call.invoke.f == "read" => {
            format!("{node} answered {request} with {}", format_json(argument))
        }
        Some(_) => format!("{node} accepted {request}"),
    };
    let state =
        |state: &Value| if *state == Value::Nil { "nothing".to_owned() } else { state.to_string() };
    let states: Vec<_> = mismatch.states.iter().map(state).collect();
    let reason = if states.is_empty() {
        "which fits into no order".to_owned()
    } else {
        format!("when the key held {}", states.join(" or "))
    };
    let name = if rules == Rules::Strict { "wrong-error" } else { "not-linearizable" };
    let sentence =
        format!("key {key} is not linearizable: at {} {answer}, {reason}", call.time_text());
    Finding::new(name, sentence, [call.invoke_index, call.end_index])
}
