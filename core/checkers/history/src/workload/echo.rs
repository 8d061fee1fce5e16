//! The checker of Maelstrom's `echo` workload: every request gets its payload back. An error or a
//! time-out is a fault too.

use super::Edn;
use super::calls::{Call, format_json};
use super::report::{CheckResult, EXAMPLES_MAX, Finding};

pub(super) fn check(calls: &[Call]) -> CheckResult {
    let failed = calls.iter().filter(|call| call.answer() != Some(&call.invoke.value));
    let errors: Vec<_> = failed.take(EXAMPLES_MAX).map(finding).collect();
    CheckResult {
        fields: vec![("errors", Edn::list(errors.iter().map(Finding::to_edn)))],
        findings: errors.into_iter().take(1).collect(),
        summary: "every payload came back".to_owned(),
        ..CheckResult::default()
    }
}

fn finding(call: &Call) -> Finding {
    let payload = format_json(&call.invoke.value);
    let (name, sentence) = match call.answer() {
        Some(answer) => (
            "wrong-echo",
            format!("{} answered {} to the echo of {payload}", call.node(), format_json(answer)),
        ),
        None => {
            ("no-echo", format!("the echo of {payload} did not come back: {}", call.failure_text()))
        }
    };
    Finding::new(name, sentence, [call.invoke_index, call.end_index])
}
