//! Looks through a failing run for slips, such as a misspelt field, and for the earlier lines that
//! produced what its last step was given. The line that breaks a rule is often not the faulty one.

use super::blame::{Blamed, find_line};
use super::call::{Call, Input};
use super::cluster::Cluster;
use super::finding::{Blame, Finding};
use super::spelling::{NODE_FIELDS, is_synonym, likely_type, likely_word, similar_word};
use serde_json::{Map, Value};
use switchyard_base::hint::truncate_for_message;
use switchyard_diagram::{Text, text};
use switchyard_own_raft::{
    Change, Clue, CodeErrorKind, CodeLine, MessageKind, Read, Role, Rule, Statement, Timer, Trace,
};

/// The number of a run's last calls that are traced.
const TRACED_CALLS: usize = 40;
const SLIPS_MAX: usize = 6;
/// The number of the node's fields whose last assignments are shown.
const ASSIGNMENTS_MAX: usize = 3;
const STATEMENTS_MAX: usize = 40;
const VALUES_PER_STATEMENT_MAX: usize = 8;

/// The traces of a failing run.
pub(super) struct Evidence<'a> {
    cluster: &'a Cluster<'a>,
    finding: &'a Finding,
    /// The position and the trace of each traced call, the last call first.
    traces: Vec<(usize, Trace)>,
}

impl<'a> Evidence<'a> {
    pub fn gather(cluster: &'a Cluster<'a>, finding: &'a Finding) -> Self {
        let mut traces = Vec::new();
        for (position, call) in cluster.calls.iter().enumerate().rev().take(TRACED_CALLS) {
            if is_traceable(call)
                && let Some(trace) = cluster.handlers.trace(&call.exchange.request)
            {
                traces.push((position, trace));
            }
        }
        Self { cluster, finding, traces }
    }

    /// Returns the clues that are very likely mistakes.
    pub fn slips(&self) -> Vec<Clue> {
        let mut clues = Vec::new();
        for (position, trace) in &self.traces {
            for read in trace.reads.iter().filter(|read| read.value.is_none()) {
                if let Some(meant) = likely_word(key_of(read), &read.fields) {
                    add(&mut clues, self.missing_field(*position, read, Some(meant)));
                }
            }
        }
        self.add_misspelt_fields(&mut clues);
        self.add_misspelt_words(&mut clues);
        if let Some(clue) = self.low_next_index() {
            add(&mut clues, clue);
        }

        clues.truncate(SLIPS_MAX);
        clues
    }

    /// Returns the first condition that has changed the course of the run by assigning with `=`.
    pub fn assigned_condition(&self) -> Option<CodeLine> {
        let mut traces = self.traces.iter().rev();
        let (position, number) =
            traces.find_map(|(position, trace)| Some((*position, trace.assigned_condition?)))?;

        let Text { en, zh } = self.cluster.describe_time(position);
        let name = &self.cluster.names[self.cluster.calls[position].node];
        let note = text!(
            "{en}, this condition assigned a value on {name}. Did you mean ===?",
            "{zh}，这个条件在 {name} 上进行了赋值。你想写的是 === 吗？"
        );
        Some(CodeLine { number, callers: Vec::new(), note })
    }

    /// Adds to `clues` an earlier broken rule, what the last step did not find, and where its inputs
    /// come from. `blamed_line` is the line that the report names.
    pub fn add_context(&self, clues: &mut Vec<Clue>, blamed_line: Option<u32>) {
        if self.finding.rule == Rule::ValidCode {
            return self.add_context_of_error(clues, blamed_line);
        }
        clues.extend(self.earlier_delay());
        let Some((position, trace)) = self.last_trace() else { return };

        // Code may well ask for an entry or a peer's value that is not there.
        let missing = trace.reads.iter().filter(|it| it.value.is_none() && !self.is_computed(it));
        self.add_missing_fields(clues, position, missing);
        let reads: Vec<_> = trace.reads.iter().collect();
        for clue in
            self.input_origin(position).into_iter().chain(self.assignments(position, &reads))
        {
            add(clues, clue);
        }
    }

    /// Returns the statements of the last step, with the values that each one read.
    pub fn statements(&self) -> Vec<Statement> {
        let Some((_, trace)) = self.last_trace() else { return Vec::new() };
        let mut statements = Vec::new();
        let mut changes = trace.changes.iter().peekable();
        for (count, read) in trace.reads.iter().enumerate() {
            while let Some(change) = changes.next_if(|change| change.reads_before <= count) {
                add_change(&mut statements, change);
            }

            // The read of `node.log` is only the way to `node.log.length`.
            let next = trace.reads.get(count + 1);
            let is_prefix = next.is_some_and(|it| {
                it.path.len() > read.path.len() && it.path.starts_with(&read.path)
            });
            let value =
                format!("{}: {}", path_of(read), read.value.as_deref().unwrap_or("undefined"));
            let values = &mut statement_at(&mut statements, read.statement).values;
            if !is_prefix && values.len() < VALUES_PER_STATEMENT_MAX && !values.contains(&value) {
                values.push(value);
            }
        }
        for change in changes {
            add_change(&mut statements, change);
        }

        statements.truncate(STATEMENTS_MAX);
        statements
    }

    /// Adds to `clues` only what has led to the failure of the statement on `line`, because the first
    /// clue stands beside the error as its explanation.
    fn add_context_of_error(&self, clues: &mut Vec<Clue>, line: Option<u32>) {
        if self.finding.code_error().is_some_and(|error| !may_come_from_value(error.kind)) {
            return;
        }

        if let Some((position, trace)) = self.last_trace() {
            let is_involved = |it: &&Read| line == Some(it.line) || line == Some(it.statement);
            let involved: Vec<_> = trace.reads.iter().filter(is_involved).collect();
            if let Some(clue) = self.called_value(position, &involved) {
                return add(clues, clue);
            }

            let missing = trace.reads.iter().rev().filter(|read| read.value.is_none());
            self.add_missing_fields(clues, position, missing);
            let reads_input = involved.iter().any(|read| read.path[0] != "node");
            let origin = self.input_origin(position).filter(|_| reads_input);
            for clue in origin.into_iter().chain(self.assignments(position, &involved)) {
                add(clues, clue);
            }
        }
        clues.extend(self.earlier_delay());
    }

    /// Returns the value among `reads` that the failed call at `position` has taken for a function.
    fn called_value(&self, position: usize, reads: &[&Read]) -> Option<Clue> {
        let callee = self.finding.code_error()?.error.strip_suffix(" is not a function")?;
        let (_, key) = callee.rsplit_once('.')?;
        let read = reads.iter().rfind(|read| key_of(read) == key)?;
        let (path, value) = (path_of(read), read.value.as_ref()?);

        let Text { en, zh } = self.cluster.describe_time(position);
        let note = text!(
            "{en}, this line called {path}, which is the value {value}. Leave out the parentheses after it.",
            "{zh}，这一行把 {path} 当作函数调用，而它的值是 {value}。请去掉它后面的括号。"
        );
        Some(Clue { line: Some(read.line), note })
    }

    fn add_missing_fields<'r>(
        &self,
        clues: &mut Vec<Clue>,
        position: usize,
        reads: impl Iterator<Item = &'r Read>,
    ) {
        for read in reads.take(SLIPS_MAX) {
            let meant = similar_word(key_of(read), &read.fields);
            add(clues, self.missing_field(position, read, meant));
        }
    }

    /// Returns the trace of the call that broke the rule, unless no single one did.
    fn last_trace(&self) -> Option<(usize, &Trace)> {
        let last = self.cluster.calls.len().checked_sub(1)?;
        self.finding.node.and(self.trace_of(last)).map(|trace| (last, trace))
    }

    fn trace_of(&self, position: usize) -> Option<&Trace> {
        self.traces.iter().find(|(traced, _)| *traced == position).map(|(_, trace)| trace)
    }

    /// Returns whether the key of `read` is an index or a node's name.
    fn is_computed(&self, read: &Read) -> bool {
        let key = key_of(read);
        key.parse::<f64>().is_ok() || self.cluster.names.iter().any(|name| name == key)
    }

    fn missing_field(&self, position: usize, read: &Read, meant: Option<&str>) -> Clue {
        let Text { en, zh } = self.cluster.describe_time(position);
        let path = path_of(read);
        let Text { en: question, zh: zh_question } = did_you_mean(meant);
        let note = text!(
            "{en}, this line read {path}, which does not exist.{question}",
            "{zh}，这一行读取了 {path}，但它并不存在。{zh_question}"
        );
        Clue { line: Some(read.line), note }
    }

    /// Adds a clue for each field of a node that is nearly one of those that the checker reads.
    fn add_misspelt_fields(&self, clues: &mut Vec<Clue>) {
        let mut seen = Vec::new();
        for (position, call) in self.cluster.calls.iter().enumerate().take(TRACED_CALLS) {
            let node: Map<String, Value> = call
                .exchange
                .json()
                .and_then(|it| serde_json::from_str(it).ok())
                .unwrap_or_default();
            for field in node.keys() {
                let Some(meant) = likely_word(field, &NODE_FIELDS) else { continue };
                // A field is the code's own if it is read, or stands beside the known one on purpose.
                let mut reads = self.traces.iter().flat_map(|(_, trace)| &trace.reads);
                let is_read = reads.any(|it| it.value.is_some() && it.path.get(1) == Some(field));
                let is_deliberate = is_synonym(field) || matches!(call.input, Input::Start);
                let is_own = is_read || (is_deliberate && node.contains_key(meant));
                if seen.contains(field) {
                    continue;
                }
                seen.push(field.clone());
                if is_own {
                    continue;
                }

                let Text { en, zh } = self.cluster.describe_time(position);
                let name = &self.cluster.names[call.node];
                let line = self.last_line(position, |change| change.target == *field);
                let Text { en: question, zh: zh_question } = did_you_mean(Some(meant));
                let note = text!(
                    "{en}, {name} got a new field node.{field}.{question}",
                    "{zh}，{name} 多了一个字段 node.{field}。{zh_question}"
                );
                add(clues, Clue { line, note });
            }
        }
    }

    /// Adds a clue for each comparison with a string that is nearly a type, a role or a timer.
    fn add_misspelt_words(&self, clues: &mut Vec<Clue>) {
        let Some((_, trace)) = self.traces.first() else { return };
        let mut known = MessageKind::ALL.map(MessageKind::name).to_vec();
        known.extend(Role::ALL.map(Role::name));
        known.extend(Timer::ALL.map(Timer::name));

        for (word, line) in &trace.compared_words {
            if let Some(meant) = likely_word(word, &known).or_else(|| likely_type(word)) {
                let note = text!(
                    "This line compares a value with {word:?}. Did you mean {meant:?}?",
                    "这一行把某个值与 {word:?} 比较。你想写的是 {meant:?} 吗？"
                );
                add(clues, Clue { line: Some(*line), note });
            }
        }
    }

    /// Returns the step that set a `nextIndex` below 1, if the code of that node has then failed.
    /// This is no rule, because a correct node may count from 0, or raise the index when it sends.
    fn low_next_index(&self) -> Option<Clue> {
        let reads_before_log = |(_, trace): (usize, &Trace)| {
            trace.reads.iter().any(|read| read.value.is_none() && key_of(read).starts_with('-'))
        };
        let is_related = matches!(self.finding.blame, Blame::Send(_))
            || self.last_trace().is_none_or(reads_before_log);
        if self.finding.rule != Rule::ValidCode || !is_related {
            return None;
        }
        let last = self.cluster.calls.last()?;
        let state = last.exchange.json().unwrap_or("{}");
        let indexes = serde_json::from_str::<Value>(state).unwrap_or_default();

        for (peer, peer_name) in self.cluster.names.iter().enumerate() {
            let before = |call: &Call| call.before.next_index.get(peer).copied().flatten();
            let current = indexes["nextIndex"][peer_name].as_i64().or(before(last));
            let Some(index) = current.filter(|index| *index < 1 && peer != last.node) else {
                continue;
            };

            let sets_index = |call: &Call| call.node == last.node && before(call) != Some(index);
            let position = self.cluster.calls.iter().rposition(sets_index)?;
            let line = self.last_line(position, |change| {
                change.target == "nextIndex" && (change.key.is_empty() || change.key == *peer_name)
            });
            let Text { en, zh } = self.cluster.describe_time(position);
            let name = &self.cluster.names[last.node];
            let note = text!(
                "{en}, {name} set its nextIndex for {peer_name} to {index}, but the first entry has index 1.",
                "{zh}，{name} 把 {peer_name} 的 nextIndex 设成了 {index}，而第一个条目的索引是 1。"
            );
            return Some(Clue { line, note });
        }
        None
    }

    /// Returns the first step before the last that broke a rule of speed. The shortening has kept
    /// it, so it may well have led to the failure.
    fn earlier_delay(&self) -> Option<Clue> {
        let (_, earlier) = self.cluster.calls.split_last()?;
        let position = earlier.iter().position(|call| call.delay.is_some())?;
        let delay = earlier[position].delay.as_ref()?;

        // The line of a helper that sets a timer says less than the line that called it.
        let line = find_line(self.cluster, position, delay).map(|blamed| match blamed {
            Blamed::Statement(line) if matches!(delay.blame, Blame::Timer(_)) => {
                line.callers.iter().rev().nth(1).copied().unwrap_or(line.number)
            }
            Blamed::Statement(line) | Blamed::Function(line) => line.number,
        });
        let Text { en, zh } = self.cluster.describe_time(position);
        let Text { en: fault, zh: zh_fault } = &delay.headline;
        Some(Clue { line, note: text!("{en}, {fault}", "{zh}，{zh_fault}") })
    }

    /// Returns the line that sent the message, or saved the value, which the call at `last` got.
    fn input_origin(&self, last: usize) -> Option<Clue> {
        let calls = &self.cluster.calls;
        let (position, line, Text { en: effect, zh: zh_effect }) = match &calls[last].input {
            Input::Message(envelope) => {
                let packet = &envelope.message;
                let key = packet.position.to_string();
                let line =
                    self.last_line(packet.origin, |it| it.target == "send()" && it.key == key);
                let kind = packet.content.kind.name();
                (packet.origin, line?, text!("sent the {kind}", "发送了这条 {kind}"))
            }
            Input::Restart => {
                let position = calls[..last].iter().rposition(|call| {
                    call.node == calls[last].node
                        && call.answer().is_some_and(|it| it.saved.is_some())
                })?;
                let line = self.last_line(position, |change| change.target == "save()");
                (position, line?, text!("saved for the last time", "进行了最后一次保存"))
            }
            _ => return None,
        };

        let Text { en, zh } = self.cluster.describe_time(position);
        let note = text!("{en}, this line {effect}.", "{zh}，这一行{zh_effect}。");
        Some(Clue { line: Some(line), note })
    }

    /// Returns the earlier assignments to the last fields among the `reads` of the call at `last`.
    fn assignments(&self, last: usize, reads: &[&Read]) -> Vec<Clue> {
        let node = self.cluster.calls[last].node;
        let mut clues = Vec::new();
        for read in reads.iter().rev() {
            // The summaries of the steps already tell the term and the role.
            let [root, field, ..] = &read.path[..] else { continue };
            if root != "node" || field == "term" || field == "role" {
                continue;
            }

            for (position, earlier) in &self.traces[1..] {
                if self.cluster.calls[*position].node != node {
                    continue;
                }
                let change = earlier.changes.iter().rfind(|change| change.target == *field);
                let Some(change) = change else { continue };
                if !matches!(self.cluster.calls[*position].input, Input::Start) {
                    let Text { en, zh } = self.cluster.describe_time(*position);
                    let (name, field) = (&self.cluster.names[node], truncate_for_message(field));
                    let note = text!(
                        "{en}, this line was the last to change {field} on {name}.",
                        "{zh}，这一行最后一次改变了 {name} 的 {field}。"
                    );
                    add(&mut clues, Clue { line: change.lines.first().copied(), note });
                }
                break;
            }
        }

        clues.truncate(ASSIGNMENTS_MAX);
        clues
    }

    /// Returns the line of the last change of the call at `position` that `matches`.
    fn last_line(&self, position: usize, matches: impl Fn(&Change) -> bool) -> Option<u32> {
        let change = self.trace_of(position)?.changes.iter().rfind(|change| matches(change))?;
        change.lines.first().copied()
    }
}

/// Returns whether repeating `call` takes little time.
fn is_traceable(call: &Call) -> bool {
    let error = call.exchange.answer.as_ref().err().and_then(|finding| finding.code_error());
    !error.is_some_and(|error| {
        matches!(
            error.kind,
            CodeErrorKind::EndlessLoop | CodeErrorKind::Recursion | CodeErrorKind::Memory
        )
    })
}

/// Returns whether an error of this `kind` can be due to a value that another line has produced.
fn may_come_from_value(kind: CodeErrorKind) -> bool {
    use CodeErrorKind as Kind;
    matches!(
        kind,
        Kind::Exception
            | Kind::NotJson
            | Kind::TooLarge
            | Kind::Receiver
            | Kind::TimerRange
            | Kind::NothingSaved
    )
}

/// Adds `clue`, unless there is one about its line.
fn add(clues: &mut Vec<Clue>, clue: Clue) {
    if clue.line.is_none() || clues.iter().all(|earlier| earlier.line != clue.line) {
        clues.push(clue);
    }
}

fn add_change(statements: &mut Vec<Statement>, change: &Change) {
    if let Some(line) = change.lines.first() {
        statement_at(statements, *line);
    }
}

/// Returns the statement on `line`, which is added if it is new.
fn statement_at(statements: &mut Vec<Statement>, line: u32) -> &mut Statement {
    let known = statements.iter().position(|statement| statement.line == line);
    let position = known.unwrap_or(statements.len());
    if known.is_none() {
        statements.push(Statement { line, values: Vec::new() });
    }
    &mut statements[position]
}

fn did_you_mean(word: Option<&str>) -> Text {
    match word {
        Some(word) => text!(" Did you mean {word}?", "你想写的是 {word} 吗？"),
        None => Text::untranslated(String::new()),
    }
}

fn key_of(read: &Read) -> &str {
    read.path.last().map_or("", String::as_str)
}

/// Returns the path of `read` as JavaScript writes it, such as `node.log[0].term`.
fn path_of(read: &Read) -> String {
    let mut path = String::new();
    for key in &read.path {
        if path.is_empty() {
            path += key;
        } else if key.parse::<f64>().is_ok() || key == "undefined" {
            path += &format!("[{key}]");
        } else {
            path += &format!(".{key}");
        }
    }
    path
}
