//! Tests that every field of the scenario schema changes a run, in every context that accepts it
//! without a note (a warning that the field has no effect). Also tests that such notes are true.
//!
//! `fields` walks the schema, so a new field or policy parameter is tested without a change here.
//! `situations.yaml` has a base scenario, contexts such as late binding or services, and situations
//! that vary each context. The test reports a field that has no effect in any situation.
//! `EFFECT=PREFIX` tests only the fields whose paths start with `PREFIX`.

mod fields;
mod outcome;
mod situations;

use fields::Field;
use outcome::behaviour_hash;
use serde_json::Value;
use situations::{Catalog, set_field};
use std::num::NonZero;
use std::thread;
use switchyard::scenario::Scenario;

/// The result of testing a field in one context, ordered from the weakest finding to the strongest.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Finding {
    /// The context has no part to which the field belongs.
    Absent,
    /// No value could be compared, because the parser or the run failed for this reason.
    Refused(String),
    /// Each accepted value, or the value that it was compared with, had a no-effect warning.
    Noted,
    /// A value was accepted without a note, and changed nothing.
    Ignored,
    Effective,
    /// A value changed the run although it had this no-effect warning.
    FalseNote(String),
}

/// Tries the values of a field on one scenario, until 2 of them give different runs.
fn try_values(base: &Value, field: &Field, values: &[Value]) -> Finding {
    let mut finding = Finding::Absent;
    let mut first = None;
    for value in [None].into_iter().chain(values.iter().map(Some)) {
        let mut document = base.clone();
        if !set_field(&mut document, field, value) {
            return Finding::Absent;
        }
        if let Some(steps) = document.get_mut("script").and_then(Value::as_array_mut) {
            steps.retain(|step| {
                step.as_object().is_some_and(|keys| keys.keys().any(|key| key != "at"))
            });
        }

        let scenario = match Scenario::parse(&document.to_string()) {
            Ok(scenario) => scenario,
            Err(error) => {
                finding = finding.max(Finding::Refused(error.to_string()));
                continue;
            }
        };

        let Some((baseline, expected)) = &first else {
            match behaviour_hash(&scenario) {
                Ok(outcome) => first = Some((scenario, outcome)),
                Err(error) => finding = finding.max(Finding::Refused(error)),
            }
            continue;
        };
        if scenario == *baseline {
            continue;
        }

        let [note, baseline_note] = [&scenario, baseline]
            .map(|scenario| scenario.notes().into_iter().find(|note| field.overlaps(&note.path)));
        if note.is_some() && finding == Finding::Noted {
            continue;
        }

        // The first value may have an effect of its own, unless it has a note too or is no value at
        // all.
        let is_baseline_inert = baseline_note.is_some() || field.is_unset_in(base);
        finding = finding.max(
            match (behaviour_hash(&scenario).map(|outcome| outcome != *expected), note) {
                (Err(error), _) => Finding::Refused(error),
                (Ok(true), Some(note)) if is_baseline_inert => {
                    return Finding::FalseNote(note.to_string());
                }
                (Ok(true), None) => return Finding::Effective,
                // A default value never gets a note, so the other value's note counts for both.
                (Ok(false), None) if baseline_note.is_none() => Finding::Ignored,
                (Ok(_), _) => Finding::Noted,
            },
        );
    }
    finding
}

/// Returns a message for each context in which `field` fails the test.
fn failures(catalog: &Catalog, field: &Field) -> Vec<String> {
    let values = catalog.values(field);
    let mut findings = Vec::new();
    for context in catalog.contexts(field) {
        let mut finding = Finding::Absent;
        for base in catalog.scenarios(context, field) {
            if finding < Finding::Effective {
                finding = finding.max(try_values(&base, field, &values));
            }
        }
        findings.push((context, finding));
    }
    let is_effective = findings.iter().any(|(_, finding)| *finding == Finding::Effective);
    findings.retain(|(_, finding)| {
        !is_effective || matches!(finding, Finding::Ignored | Finding::FalseNote(_))
    });
    findings
        .iter()
        .map(|(context, finding)| format!("{} with {context}: {finding:?}", field.path))
        .collect()
}

#[test]
fn each_field_changes_a_run_or_gets_a_note() {
    switchyard_script::install();
    let catalog = Catalog::read();
    let prefix = std::env::var("EFFECT").unwrap_or_default();
    let mut fields = fields::all();
    catalog.check_paths(&fields);
    fields.retain(|field| field.path.starts_with(&prefix) && !catalog.is_exempt(field));
    let threads = thread::available_parallelism().map_or(1, NonZero::get);
    let catalog = &catalog;
    let fields = &fields;
    let mut messages: Vec<_> = thread::scope(|scope| {
        let check_shard = |first| {
            fields.iter().skip(first).step_by(threads).flat_map(|field| failures(catalog, field))
        };
        let handles: Vec<_> = (0..threads)
            .map(|first| scope.spawn(move || check_shard(first).collect::<Vec<_>>()))
            .collect();
        handles.into_iter().flat_map(|handle| handle.join().expect("no run panics")).collect()
    });
    messages.sort();
    println!("{} fields", fields.len());
    assert!(messages.is_empty(), "{} breaches:\n{}", messages.len(), messages.join("\n"));
}
