//! The law of effect: each field of the schema changes a run, in every context that accepts it without a note. And a note is true.
//!
//! `fields` walks the schema, so a new field or policy parameter is tried without a line here. If no situation in
//! `situations.yaml` lets it matter, the test names it. `EFFECT=PREFIX` tries only the fields whose paths begin so.

mod fields;
mod outcome;
mod situations;

use fields::Field;
use outcome::outcome;
use serde_json::Value;
use situations::{Book, set};
use std::num::NonZero;
use std::thread;
use switchyard::scenario::RunConfig;

/// What came of a field in one context, from the weakest finding to the strongest.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Finding {
    /// The context has no part to which the field belongs.
    Absent,
    /// No value was accepted, for this reason.
    Refused(String),
    /// Each accepted value had a note.
    Noted,
    /// A value was accepted without a note, and changed nothing.
    Ignored,
    Effective,
    /// A value with this note changed the run.
    FalseNote(String),
}

/// Tries the values of a field on one scenario, until 2 of them give different runs.
fn try_values(base: &Value, field: &Field, values: &[Value]) -> Finding {
    let mut finding = Finding::Absent;
    let mut first = None;
    for value in [None].into_iter().chain(values.iter().map(Some)) {
        let mut text = base.clone();
        if !set(&mut text, field, value) {
            return Finding::Absent;
        }
        if let Some(steps) = text.get_mut("script").and_then(Value::as_array_mut) {
            steps.retain(|step| step.as_object().is_some_and(|keys| keys.keys().any(|key| key != "at")));
        }
        let scenario = match RunConfig::parse(&text.to_string()) {
            Ok(scenario) => scenario,
            Err(error) => {
                finding = finding.max(Finding::Refused(error.to_string()));
                continue;
            }
        };
        let Some((known, expected)) = &first else {
            match outcome(&scenario) {
                Ok(outcome) => first = Some((scenario, outcome)),
                Err(error) => finding = finding.max(Finding::Refused(error)),
            }
            continue;
        };
        if scenario == *known {
            continue;
        }
        let [note, known_note] =
            [&scenario, known].map(|it| it.notes().into_iter().find(|it| field.overlaps(&it.path)));
        if note.is_some() && finding == Finding::Noted {
            continue;
        }
        // The first value may have an effect of its own, unless it has a note too or is no value at all.
        let is_first_idle = known_note.is_some() || field.is_unset_in(base);
        finding = finding.max(match (outcome(&scenario).map(|outcome| outcome != *expected), note) {
            (Err(error), _) => Finding::Refused(error),
            (Ok(true), Some(note)) if is_first_idle => return Finding::FalseNote(note.to_string()),
            (Ok(true), None) => return Finding::Effective,
            // A default has no note, so that of the other value stands for both.
            (Ok(false), None) if known_note.is_none() => Finding::Ignored,
            (Ok(_), _) => Finding::Noted,
        });
    }
    finding
}

/// How a field breaks the law; empty if it keeps it.
fn breaches(book: &Book, field: &Field) -> Vec<String> {
    let values = book.values(field);
    let mut findings = Vec::new();
    for context in book.contexts(field) {
        let mut finding = Finding::Absent;
        for base in book.scenarios(context, field) {
            if finding < Finding::Effective {
                finding = finding.max(try_values(&base, field, &values));
            }
        }
        findings.push((context, finding));
    }
    let is_effective = findings.iter().any(|(_, finding)| *finding == Finding::Effective);
    findings.retain(|(_, finding)| !is_effective || matches!(finding, Finding::Ignored | Finding::FalseNote(_)));
    findings.iter().map(|(context, finding)| format!("{} with {context}: {finding:?}", field.path)).collect()
}

#[test]
fn each_field_changes_a_run_or_gets_a_note() {
    switchyard_script::install();
    let book = Book::read();
    let only = std::env::var("EFFECT").unwrap_or_default();
    let mut fields = fields::all();
    book.check_paths(&fields);
    fields.retain(|field| field.path.starts_with(&only) && !book.is_exempt(field));
    let threads = thread::available_parallelism().map_or(1, NonZero::get);
    let book = &book;
    let fields = &fields;
    let mut broken: Vec<_> = thread::scope(|scope| {
        let part = |first| fields.iter().skip(first).step_by(threads).flat_map(|field| breaches(book, field));
        let parts: Vec<_> = (0..threads).map(|first| scope.spawn(move || part(first).collect::<Vec<_>>())).collect();
        parts.into_iter().flat_map(|part| part.join().expect("no run panics")).collect()
    });
    broken.sort();
    println!("{} fields", fields.len());
    assert!(broken.is_empty(), "{} breaches:\n{}", broken.len(), broken.join("\n"));
}
