//! Reads the fields of a student's node or message, with errors that name the field and its value.

use super::finding::{Blame, Finding};
use serde_json::Value;
use switchyard_base::hint::truncate_chars;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{Entry, Rule};

/// The largest whole number that JavaScript represents exactly.
const EXACT_INTEGER_MAX: f64 = 9_007_199_254_740_991.0;

/// A JSON object that the node `id` has produced.
pub(super) struct Fields<'a> {
    pub value: &'a Value,
    id: usize,
    /// The position among the handler's messages, or `None` if the object is the node.
    message_position: Option<usize>,
}

impl<'a> Fields<'a> {
    pub fn of_node(value: &'a Value, id: usize) -> Self {
        Self { value, id, message_position: None }
    }

    pub fn of_message(value: &'a Value, id: usize, position: usize) -> Self {
        Self { value, id, message_position: Some(position) }
    }

    pub fn get(&self, name: &str) -> Option<&'a Value> {
        self.value.get(name)
    }

    /// Returns whether the field is present and not null.
    pub fn has(&self, name: &str) -> bool {
        self.get(name).is_some_and(|value| !value.is_null())
    }

    pub fn text(&self, name: &str) -> Option<&'a str> {
        self.get(name)?.as_str()
    }

    pub fn number(&self, name: &'static str) -> Result<u64, Box<Finding>> {
        let number = self.get(name).and_then(natural_number);
        number.ok_or_else(|| self.wrong(name, text!("a whole number from 0", "非负整数")))
    }

    pub fn boolean(&self, name: &'static str) -> Result<bool, Box<Finding>> {
        let boolean = self.get(name).and_then(Value::as_bool);
        boolean.ok_or_else(|| self.wrong(name, text!("true or false", "true 或 false")))
    }

    /// Reads a list of log entries. A missing list is empty.
    pub fn entries(&self, name: &'static str) -> Result<Vec<Entry>, Box<Finding>> {
        let values = match self.get(name) {
            None | Some(Value::Null) => return Ok(Vec::new()),
            Some(Value::Array(values)) => values,
            Some(_) => return Err(self.wrong(name, text!("an array", "数组"))),
        };

        let mut entries = Vec::with_capacity(values.len());
        for (position, value) in values.iter().enumerate() {
            let Some(entry) = read_entry(value) else {
                let expected = text!(
                    "{{term, command}}, where the command is the number that onCommand got, or null",
                    "{{term, command}}，其中 command 是 onCommand 收到的数字或 null"
                );
                return Err(self.wrong_at(
                    name,
                    &format!("{name}[{position}]"),
                    Some(value),
                    expected,
                ));
            };
            entries.push(entry);
        }
        Ok(entries)
    }

    /// Returns the finding that the field `name` is not what is `expected`.
    pub fn wrong(&self, name: &'static str, expected: Text) -> Box<Finding> {
        self.wrong_at(name, name, self.get(name), expected)
    }

    fn wrong_at(
        &self,
        name: &'static str,
        path: &str,
        value: Option<&Value>,
        Text { en, zh }: Text,
    ) -> Box<Finding> {
        let value = describe_json(value);
        let zh = if zh.starts_with(|first: char| first.is_ascii()) { format!(" {zh}") } else { zh };
        let (headline, blame) = match self.message_position {
            Some(position) => (
                text!(
                    "A message's {path} is {value}, but it must be {en}.",
                    "消息的 {path} 是 {value}，但它必须是{zh}。"
                ),
                Blame::Send(position),
            ),
            None => (
                text!(
                    "node.{path} is {value}, but it must be {en}.",
                    "node.{path} 是 {value}，但它必须是{zh}。"
                ),
                Blame::Field(name),
            ),
        };
        Box::new(Finding::new(Rule::ValidCode, self.id, headline, blame))
    }
}

/// Returns the beginning of a value as JSON, or "undefined" for a missing one.
pub(super) fn describe_json(value: Option<&Value>) -> String {
    value.map_or_else(|| "undefined".to_owned(), |value| truncate_chars(&value.to_string(), 60))
}

/// Returns a number without a fraction, even if it is written as `2.0`.
pub(super) fn whole_number(value: &Value) -> Option<i64> {
    let number = value.as_f64()?;
    (number.fract() == 0.0 && number.abs() <= EXACT_INTEGER_MAX).then_some(number as i64)
}

fn natural_number(value: &Value) -> Option<u64> {
    u64::try_from(whole_number(value)?).ok()
}

fn read_entry(value: &Value) -> Option<Entry> {
    let command = match value.get("command") {
        None | Some(Value::Null) => None,
        Some(command) => Some(natural_number(command)?),
    };
    Some(Entry { term: natural_number(value.get("term")?)?, command })
}
