//! A recording of a run as a file: JSON with a line for each mark (an instant on a lane), span (an
//! interval on a lane) and message. A lane is the timeline of one node or client, and facts are
//! general statements about the run. `switchyard test` writes the file.
//!
//! ```text
//! {"switchyard_recording":1,"lanes":["n0","n1"],"facts":[],"broken":[9,"n1 lacks 7.","n1 lacks 7."],
//! "marks":[[LANE,AT,SEVERITY,"english","chinese"]],"spans":[[LANE,FROM,SEVERITY,"english","chinese",TO]],
//! "messages":[[FROM,TO,SENT,ARRIVED or null,"label"]]}
//! ```
//!
//! Times are in microseconds. The file contains only data: it names no program to run, and has no
//! operation history.

use super::{START_OF_FILE, error_at, json_error, sanitised};
use crate::{Mark, Message, Recording, Severity, Span, Text, TimeScale, ViolatedProperty};
use serde_json::{Value, json};
use switchyard_history::Error;

const KEY: &str = "\"switchyard_recording\"";
const SEVERITIES: [(&str, Severity); 4] = [
    ("plain", Severity::Plain),
    ("good", Severity::Good),
    ("fault", Severity::Fault),
    ("bad", Severity::Bad),
];
/// The maximum time. Larger integers are not exact in JavaScript.
const TIME_MAX: i64 = 1 << 53;

impl Recording {
    /// Serialises the lanes, marks, spans, messages, violation and facts in a format that
    /// [`read`](crate::read()) accepts. Times must be in microseconds.
    pub fn to_json(&self) -> String {
        fn lines<T>(items: &[T], row: impl Fn(&T) -> Value) -> String {
            items.iter().map(|item| format!("\n{}", row(item))).collect::<Vec<_>>().join(",")
        }

        let severity_name = |severity: Severity| SEVERITIES[severity as usize].0;
        let lanes = json!(self.lanes);
        let facts = lines(&self.facts, |fact| json!([fact.en, fact.zh]));
        let violation = json!(self.violated.as_ref().map(|violation| json!([
            violation.at,
            violation.text.en,
            violation.text.zh
        ])));
        let marks = lines(&self.marks, |mark| {
            json!([mark.lane, mark.at, severity_name(mark.severity), mark.text.en, mark.text.zh])
        });
        let spans = lines(&self.spans, |span| {
            json!([
                span.lane,
                span.from,
                severity_name(span.severity),
                span.text.en,
                span.text.zh,
                span.to
            ])
        });
        let messages = lines(&self.messages, |message| {
            json!([message.from, message.to, message.sent, message.arrived, message.label])
        });

        let lists =
            format!("\"marks\":[{marks}],\n\"spans\":[{spans}],\n\"messages\":[{messages}]");
        format!(
            "{{{KEY}:1,\"lanes\":{lanes},\"broken\":{violation},\n\"facts\":[{facts}],\n{lists}}}\n"
        )
    }
}

pub(super) fn is_recording(text: &str) -> bool {
    text.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(KEY))
}

pub(super) fn read(text: &str) -> Result<Recording, Error> {
    let file: Value =
        serde_json::from_str(text).map_err(|cause| json_error(text, START_OF_FILE, &cause))?;
    if file["switchyard_recording"] != 1 {
        return Err(error_at(START_OF_FILE, "the recording has another version: expected 1"));
    }
    let mut recording = Recording { scale: TimeScale::Microseconds, ..Recording::default() };
    for list in ["lanes", "facts", "marks", "spans", "messages"] {
        for (index, row) in file[list].as_array().into_iter().flatten().enumerate() {
            let invalid_entry = || {
                error_at(
                    START_OF_FILE,
                    format!("entry {} of {list} is not as `switchyard test` writes it", index + 1),
                )
            };
            add_row(&mut recording, list, row).ok_or_else(invalid_entry)?;
        }
    }
    // The file does not store `promise`, the name of the violated property.
    let violation = time(&file["broken"][0]).zip(text_at(&file["broken"], 1));
    recording.violated =
        violation.map(|(at, text)| ViolatedProperty { promise: "workload", at, text });
    Ok(recording)
}

/// Adds `row` to the list of `recording` named `list`, or returns `None` if the row is malformed.
/// The module's documentation gives the columns.
fn add_row(recording: &mut Recording, list: &str, row: &Value) -> Option<()> {
    let count = recording.lanes.len() as u64;
    let lane =
        |column: usize| row[column].as_u64().filter(|lane| *lane < count).map(|lane| lane as usize);
    let mark = || {
        let (_, severity) = SEVERITIES.into_iter().find(|(name, _)| row[2] == *name)?;
        Some(Mark { lane: lane(0)?, at: time(&row[1])?, text: text_at(row, 3)?, severity })
    };

    match list {
        "lanes" => recording.lanes.push(sanitised(row.as_str()?)),
        "facts" => recording.facts.push(text_at(row, 0)?),
        "marks" => recording.marks.push(mark()?),
        "spans" => {
            let Mark { lane, at, text, severity } = mark()?;
            recording.spans.push(Span {
                lane,
                from: at,
                to: time(&row[5])?.max(at),
                text,
                severity,
            });
        }
        _ => {
            let sent = time(&row[2])?;
            let label = sanitised(row[4].as_str()?);
            let arrived = time(&row[3]).map(|arrived| arrived.max(sent));
            recording.messages.push(Message { from: lane(0)?, to: lane(1)?, sent, arrived, label });
        }
    }
    Some(())
}

fn time(value: &Value) -> Option<i64> {
    value.as_i64().filter(|time| (0..=TIME_MAX).contains(time))
}

/// Returns the text whose English version is at `column` of `row`, followed by its Chinese version.
fn text_at(row: &Value, column: usize) -> Option<Text> {
    Some(Text { en: sanitised(row[column].as_str()?), zh: sanitised(row[column + 1].as_str()?) })
}
