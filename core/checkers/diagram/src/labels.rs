//! Text labels for the operations of a client history, shared by the diagram's bars and captions so
//! that both name an operation alike.

use crate::Language;
use crate::time_format::TimeFormat;
use switchyard_history::{Access, Action, Consistency, History, Model, Operation, Value};
use switchyard_text::{translate, truncate_with_ellipsis};

/// The maximum number of a transaction's accesses that are listed.
const ACCESSES_MAX: usize = 6;

/// A formatter for the clients, operations and states of one history, in one language.
#[derive(Clone, Copy)]
pub(crate) struct OperationLabels<'h> {
    pub history: &'h History,
    pub time_format: TimeFormat,
    pub language: Language,
    /// Whether labels include the operation's key.
    pub shows_keys: bool,
}

/// Returns whether `consistency` must be checked across all keys rather than one key at a time.
pub(crate) fn is_checked_across_keys(consistency: Consistency) -> bool {
    !matches!(consistency, Consistency::Linearizable | Consistency::BoundedStaleness)
}

/// Formats a key for display. A numeric key gets a `#` so that it is not mistaken for a value, and
/// a path loses its quotes.
pub(crate) fn key_name(key: &Value) -> String {
    match key {
        Value::Int(_) => format!("#{key}"),
        Value::Text(digits) if digits.parse::<u64>().is_ok() => format!("#{digits}"),
        Value::Text(path) if path.starts_with('/') => key.to_string().trim_matches('"').to_owned(),
        _ => key.to_string(),
    }
}

impl<'h> OperationLabels<'h> {
    pub fn operation(&self, index: usize) -> &'h Operation {
        &self.history.operations[index]
    }

    /// Returns the name of `client` as a row heading.
    pub fn row_heading(&self, client: usize) -> String {
        match &self.history.clients[client] {
            Value::Text(name) => truncate_with_ellipsis(name, 40),
            other => other.to_string(),
        }
    }

    /// Returns the name of the client of operation `index`, for use in a sentence.
    pub fn client_name(&self, index: usize) -> String {
        let client = self.operation(index).client;
        match &self.history.clients[client] {
            Value::Int(number) => translate!(self.language, "client {number}", "客户端 {number}"),
            _ => self.row_heading(client),
        }
    }

    /// Returns the name of operation `index` with its client, such as `B's read 2`.
    pub fn label_with_client(&self, index: usize) -> String {
        let client = self.client_name(index);
        let label = self.label(index);
        match self.operation(index).action {
            Action::Transaction(_) => {
                translate!(self.language, "{client}'s [{label}]", "{client} 的事务“{label}”")
            }
            _ => translate!(self.language, "{client}'s {label}", "{client} 的“{label}”"),
        }
    }

    /// Returns the text on the bar of operation `index`, such as `write 3` or `write x = 3`.
    pub fn label(&self, index: usize) -> String {
        let operation = self.operation(index);
        if let Action::Transaction(accesses) = &operation.action {
            return self.transaction_label(operation, accesses);
        }
        let verb = self.verb(operation);
        let operand = self.operand(index);
        let has_only_an_answer = matches!(operation.action, Action::Acquire | Action::Release)
            && operand == self.value(index);
        if operand.is_empty() {
            verb.to_owned()
        } else if has_only_an_answer {
            format!("{verb}, {operand}")
        } else {
            format!("{verb} {operand}")
        }
    }

    /// Returns the label of operation `index` without its verb.
    pub fn operand(&self, index: usize) -> String {
        let operation = self.operation(index);
        let value = self.value(index);
        if !self.shows_keys || operation.key == Value::Nil {
            return value;
        }
        let key = key_name(&operation.key);
        match operation.action {
            _ if value.is_empty() => key,
            Action::Read | Action::Write(_) => format!("{key} = {value}"),
            Action::Acquire | Action::Release => format!("{key}, {value}"),
            _ => format!("{key}: {value}"),
        }
    }

    /// Returns the label of operation `index` without its verb and key.
    pub fn value(&self, index: usize) -> String {
        let operation = self.operation(index);
        let answer = operation.answer();
        let argument = match &operation.action {
            // `Take` is a dequeue or a pop.
            Action::Read | Action::Take | Action::Len => {
                return answer.map_or("…".to_owned(), Value::to_string);
            }
            Action::Contains(member) => {
                return format!("{member}: {}", answer.map_or("…".to_owned(), Value::to_string));
            }
            Action::Write(value)
            | Action::Append(value)
            | Action::Add(value)
            | Action::Remove(value) => value.to_string(),
            Action::Cas(from, to) => format!("{from}→{to}"),
            Action::Acquire | Action::Release | Action::Transaction(_) => String::new(),
        };

        match answer {
            Some(Value::Flag(false)) => {
                translate!(self.language, "{argument} refused", "{argument} 被拒")
                    .trim_start()
                    .to_owned()
            }
            Some(Value::Int(token)) if operation.action == Action::Acquire => {
                translate!(self.language, "token {token}", "令牌 {token}")
            }
            _ => argument,
        }
    }

    /// Formats the state of the object at `key`, such as `x = 3`, or `held` for a lock.
    pub fn state_label(&self, key: &Value, state: &Value) -> String {
        match (self.history.model, state, key) {
            (Model::Lock, Value::Flag(true), _) => translate!(self.language, "held", "已占用"),
            (Model::Lock, Value::Flag(false), _) => translate!(self.language, "free", "空闲"),
            (_, _, Value::Nil) => state.to_string(),
            _ => format!("{} = {state}", key_name(key)),
        }
    }

    fn verb(&self, operation: &Operation) -> &'static str {
        if self.language == Language::En {
            return match operation.name {
                "r" => "read",
                "w" => "write",
                name => name,
            };
        }
        match (&operation.action, self.history.model) {
            (Action::Read, _) => "读",
            (Action::Write(_), _) if operation.name == "delete" => "删除",
            (Action::Write(_), _) => "写",
            (Action::Cas(..), _) => "CAS",
            (Action::Append(_), _) => "追加",
            (Action::Add(_), Model::Queue) => "入队",
            (Action::Add(_), Model::Stack) => "入栈",
            (Action::Add(_), Model::Counter) => "加",
            (Action::Add(_), _) => "添加",
            (Action::Take, Model::Stack) => "出栈",
            (Action::Take, _) => "出队",
            (Action::Remove(_), _) => "移除",
            (Action::Contains(_), _) => "包含",
            (Action::Len, _) => "长度",
            (Action::Acquire, _) => "加锁",
            (Action::Release, _) => "解锁",
            (Action::Transaction(_), _) => "事务",
        }
    }

    fn transaction_label(&self, operation: &Operation, accesses: &[Access]) -> String {
        let shown = accesses.iter().take(ACCESSES_MAX).map(|access| {
            let key = key_name(access.key());
            match access {
                Access::Read(..) if operation.answer().is_none() => {
                    translate!(self.language, "read {key}", "读 {key}")
                }
                Access::Read(_, value) => {
                    translate!(self.language, "read {key} = {value}", "读 {key} = {value}")
                }
                Access::Write(_, value) => {
                    translate!(self.language, "write {key} = {value}", "写 {key} = {value}")
                }
                Access::Append(_, value) => {
                    translate!(self.language, "append {value} to {key}", "向 {key} 追加 {value}")
                }
            }
        });
        shown
            .chain((accesses.len() > ACCESSES_MAX).then(|| "…".to_owned()))
            .collect::<Vec<_>>()
            .join(", ")
    }
}
