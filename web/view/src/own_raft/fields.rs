//! The table of one step: its cause, its output, the fields that it changed, and its effects.
//!
//! The JSON of a run is only cut and respaced, and never parsed, so that any text from a link can
//! be shown.

use crate::text::{Lang, Text};
use switchyard_own_raft::{Cause, Run};
use switchyard_text::truncate_with_ellipsis;

/// The maximum number of rows for each of a node's fields, its messages and its printed lines.
const ROWS_MAX: usize = 100;
/// The maximum number of characters in a label.
const LABEL_CHARS_MAX: usize = 40;
/// The maximum number of characters in a value.
const VALUE_CHARS_MAX: usize = 2_000;
/// The keys with which a message begins.
const LEADING_KEYS: [&str; 2] = ["type", "term"];

/// A row of the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldRow {
    /// The name, such as "log before".
    pub label: String,
    /// The value, as JavaScript writes it.
    pub value: String,
    /// Whether this is the value that breaks a rule.
    pub is_wrong: bool,
}

/// Returns the rows about the last event of `node` up to `step`. Fields that did not change are
/// listed only if `shows_all` is set, or if they are the `wrong_field`.
pub fn field_rows(
    run: &Run,
    (node, step): (usize, usize),
    wrong_field: Option<&str>,
    shows_all: bool,
    lang: Lang,
) -> Vec<FieldRow> {
    let Some(event) = run.last_event(node, step) else { return Vec::new() };
    let mut rows = Vec::new();
    let mut add = |label: &str, value: &str, is_wrong| {
        let label = truncate_with_ellipsis(label, LABEL_CHARS_MAX);
        rows.push(FieldRow {
            label,
            value: truncate_with_ellipsis(value, VALUE_CHARS_MAX),
            is_wrong,
        });
    };

    match event.cause {
        Cause::Message(position) => {
            add("message", &format_message(&run.messages[position].json), false)
        }
        Cause::Timer(timer) => add("onTimer", &format!("\"{}\"", timer.name()), false),
        Cause::Command(command) => add("onCommand", &command.to_string(), false),
        Cause::Start | Cause::Restart | Cause::Report => {}
    }
    for line in event.console.iter().take(ROWS_MAX) {
        add("console.log", line, false);
    }

    let previous = step.checked_sub(1).and_then(|step| run.last_event(node, step));
    let old_fields = previous.map_or_else(Vec::new, |event| split_fields(&event.json));
    let mut fields = split_fields(&event.json);
    for (name, _) in &old_fields {
        if find(&fields, name).is_none() {
            fields.push((name, "undefined"));
        }
    }
    for (name, value) in fields {
        let is_wrong = wrong_field == Some(name);
        let new = respace(value);
        let old = respace(find(&old_fields, name).unwrap_or("undefined"));
        if previous.is_some() && old != new {
            add(&lang.translate_with(Text::OwnRaftBefore, &[name]), &old, false);
            add(&lang.translate_with(Text::OwnRaftAfter, &[name]), &new, is_wrong);
        } else if shows_all || is_wrong || previous.is_none() {
            add(name, &new, is_wrong);
        }
    }

    if let Some(saved) = &event.saved {
        add("save", &respace(saved), false);
    }
    let sent = run.messages.iter().filter(|it| (it.sent, it.from) == (step, node) && !it.is_copy);
    for message in sent.take(ROWS_MAX) {
        add(&format!("send {}", run.nodes[message.to]), &format_message(&message.json), false);
    }
    rows
}

/// Writes a message with its type and its term first. The checker sorts the keys.
fn format_message(json: &str) -> String {
    let fields = split_fields(json);
    let mut parts = Vec::new();
    for rank in 0..=LEADING_KEYS.len() {
        for (name, value) in &fields {
            if LEADING_KEYS.iter().take_while(|key| *key != name).count() == rank {
                parts.push(format!("{name}: {}", respace(value)));
            }
        }
    }
    format!("{{ {} }}", parts.join(", "))
}

fn find<'a>(fields: &[(&str, &'a str)], name: &str) -> Option<&'a str> {
    fields.iter().find(|field| field.0 == name).map(|field| field.1)
}

/// Returns the name and the JSON of each field of an `object`.
fn split_fields(object: &str) -> Vec<(&str, &str)> {
    let mut fields = Vec::new();
    let mut depth = 0;
    let mut name = "";
    let mut value_start = None;
    let mut offset = 0;
    while offset < object.len() && fields.len() < ROWS_MAX {
        let token = first_token(&object[offset..]);
        match token {
            "{" | "[" => depth += 1,
            ":" if depth == 1 => value_start = Some(offset + 1),
            "," | "}" if depth == 1 => {
                fields.extend(value_start.take().map(|start| (name, &object[start..offset])));
            }
            "}" | "]" => depth -= 1,
            _ if value_start.is_none() && token.starts_with('"') => name = token.trim_matches('"'),
            _ => {}
        }
        offset += token.len();
    }
    fields
}

/// Writes `json` as a programmer would: with spaces, and without quotes around the keys.
fn respace(json: &str) -> String {
    let mut text = String::new();
    let mut rest = json;
    while !rest.is_empty() {
        let token = first_token(rest);
        rest = &rest[token.len()..];
        text += match token {
            " " => "",
            "," => ", ",
            ":" => ": ",
            "{" if !rest.starts_with('}') => "{ ",
            "}" if !text.ends_with('{') => " }",
            _ if rest.starts_with(':') => token.trim_matches('"'),
            _ => token,
        };
    }
    text
}

/// Returns the string with which `json` begins, or else its first character.
fn first_token(json: &str) -> &str {
    let is_string = json.starts_with('"');
    let mut is_escaped = false;
    for (offset, character) in json.char_indices().skip(1) {
        if !is_string {
            return &json[..offset];
        }
        if character == '"' && !is_escaped {
            return &json[..=offset];
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    json
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::own_raft::test_runs::truncation;

    fn lines(shows_all: bool) -> Vec<String> {
        let rows = field_rows(&truncation().run, (1, 3), Some("log"), shows_all, Lang::En);
        let mark = |row: &FieldRow| if row.is_wrong { "!" } else { "" };
        rows.iter().map(|row| format!("{}{} = {}", mark(row), row.label, row.value)).collect()
    }

    #[test]
    fn a_step_lists_its_message_and_the_changed_fields() {
        let expected = [
            "message = { type: \"AppendEntries\", term: 1, entries: [] }",
            "log before = [{ term: 1, command: 1 }]",
            "!log after = []",
        ];
        assert_eq!(lines(false), expected);
    }

    #[test]
    fn all_fields_include_those_that_stayed() {
        assert_eq!(lines(true)[1], "term = 1");
    }

    #[test]
    fn punctuation_within_strings_and_values_ends_no_field() {
        let fields = split_fields(r#"{"a": "x,\"}:", "b":{"c":[1,{}]},"好":null}"#);
        let fields: Vec<_> =
            fields.iter().map(|(name, it)| format!("{name}={}", respace(it))).collect();
        assert_eq!(fields, [r#"a="x,\"}:""#, "b={ c: [1, {}] }", "好=null"]);
    }

    #[test]
    fn text_that_is_not_json_has_no_fields() {
        for text in ["", "\"", "}}]:,", "{\"é\\", "{:"] {
            assert_eq!(split_fields(text), [], "{text}");
        }
    }
}
