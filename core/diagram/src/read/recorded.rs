//! A recording as a file: JSON with a line for each mark, span and message. `switchyard test` writes it.
//!
//! ```text
//! {"switchyard_recording":1,"lanes":["n0","n1"],"facts":[],"broken":[9,"n1 lacks 7.","n1 lacks 7."],
//! "marks":[[LANE,AT,TONE,"english","chinese"]],"spans":[[LANE,FROM,TONE,"english","chinese",TO]],
//! "messages":[[FROM,TO,SENT,ARRIVED or null,"label"]]}
//! ```
//!
//! Times are microseconds. The file is data alone: it names no program, and has no history.

use super::{START, error, json_error, sanitised};
use crate::{Mark, Message, Recording, Scale, Severity, Span, Text, ViolatedProperty};
use serde_json::{Value, json};
use switchyard_history::Error;

const KEY: &str = "\"switchyard_recording\"";
const SEVERITIES: [(&str, Severity); 4] =
    [("plain", Severity::Plain), ("good", Severity::Good), ("fault", Severity::Fault), ("bad", Severity::Bad)];
/// The latest time: later ones are not exact in JavaScript.
const TIME_MAX: i64 = 1 << 53;

impl Recording {
    /// Its lanes, marks, spans, messages, violation and facts, as a file that [`read`](crate::read()) takes. Times must be
    /// microseconds.
    pub fn to_json(&self) -> String {
        fn lines<T>(items: &[T], row: impl Fn(&T) -> Value) -> String {
            items.iter().map(|item| format!("\n{}", row(item))).collect::<Vec<_>>().join(",")
        }
        let tone = |tone: Severity| SEVERITIES[tone as usize].0;
        let lanes = json!(self.lanes);
        let facts = lines(&self.facts, |it| json!([it.en, it.zh]));
        let broken = json!(self.broken.as_ref().map(|it| json!([it.at, it.text.en, it.text.zh])));
        let marks = lines(&self.marks, |it| json!([it.lane, it.at, tone(it.tone), it.text.en, it.text.zh]));
        let spans = lines(&self.spans, |it| json!([it.lane, it.from, tone(it.tone), it.text.en, it.text.zh, it.to]));
        let messages = lines(&self.messages, |it| json!([it.from, it.to, it.sent, it.arrived, it.label]));
        let lists = format!("\"marks\":[{marks}],\n\"spans\":[{spans}],\n\"messages\":[{messages}]");
        format!("{{{KEY}:1,\"lanes\":{lanes},\"broken\":{broken},\n\"facts\":[{facts}],\n{lists}}}\n")
    }
}

pub(super) fn is_recording(text: &str) -> bool {
    text.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(KEY))
}

pub(super) fn read(text: &str) -> Result<Recording, Error> {
    let file: Value = serde_json::from_str(text).map_err(|cause| json_error(text, START, &cause))?;
    if file["switchyard_recording"] != 1 {
        return Err(error(START, "the recording has another version: expected 1"));
    }
    let mut recording = Recording { scale: Scale::Microseconds, ..Recording::default() };
    for list in ["lanes", "facts", "marks", "spans", "messages"] {
        for (place, row) in file[list].as_array().into_iter().flatten().enumerate() {
            let wrong = || error(START, format!("entry {} of {list} is not as `switchyard test` writes it", place + 1));
            add(&mut recording, list, row).ok_or_else(wrong)?;
        }
    }
    let broken = time(&file["broken"][0]).zip(text_at(&file["broken"], 1));
    recording.broken = broken.map(|(at, text)| ViolatedProperty { promise: "workload", at, text });
    Ok(recording)
}

fn add(recording: &mut Recording, list: &str, row: &Value) -> Option<()> {
    let count = recording.lanes.len() as u64;
    let lane = |column: usize| row[column].as_u64().filter(|lane| *lane < count).map(|lane| lane as usize);
    let mark = || {
        let (_, tone) = SEVERITIES.into_iter().find(|(name, _)| row[2] == *name)?;
        Some(Mark { lane: lane(0)?, at: time(&row[1])?, text: text_at(row, 3)?, tone })
    };
    match list {
        "lanes" => recording.lanes.push(sanitised(row.as_str()?)),
        "facts" => recording.facts.push(text_at(row, 0)?),
        "marks" => recording.marks.push(mark()?),
        "spans" => {
            let Mark { lane, at, text, tone } = mark()?;
            recording.spans.push(Span { lane, from: at, to: time(&row[5])?.max(at), text, tone });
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

/// The text whose English is in this column.
fn text_at(row: &Value, column: usize) -> Option<Text> {
    Some(Text { en: sanitised(row[column].as_str()?), zh: sanitised(row[column + 1].as_str()?) })
}
