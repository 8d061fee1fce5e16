//! Parsing of scenarios. The result is a scenario, or one error with its position and what was
//! expected.
//!
//! The text is parsed into a tree with source positions. Overrides are applied to the tree, which
//! is then deserialised and validated ([`Scenario::check`]). Every error has a path, which the tree
//! maps to a line and column.

mod entries;

use super::repair::{escape_json, repair_yaml};
use super::{Problem, Scenario, VERSION};
use entries::find_entry;
use serde::Deserialize;
use std::borrow::Cow;
use std::fmt;
use switchyard_base::custom_keys::RoundTrip;
use switchyard_base::hint::truncate_for_message;
use switchyard_base::yaml::{self, Node, NodeDeserializer, Pair, ReadError, SourcePosition, Value};
use switchyard_text::{Message, message, phrase};

pub use switchyard_base::limit::TEXT_LIMIT;

/// An error in a scenario text, with its position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// The line number, from 1. It is 0 if the error has no position, for example in an override.
    pub line: u32,
    /// The column in characters, from 1. It is 0 if `line` is 0.
    pub column: u32,
    /// Path of the invalid setting, such as `policies.queue`. Empty if the error concerns the whole
    /// text.
    pub path: String,
    /// Description of the problem and of what was expected.
    pub message: Message,
}

impl ScenarioError {
    /// Creates an error that concerns the whole text.
    pub fn without_position(message: impl Into<Message>) -> Self {
        Self { line: 0, column: 0, path: String::new(), message: message.into() }
    }
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, self.path.is_empty()) {
            (0, true) => f.write_str(&self.message),
            (0, false) => f.write_str(&message!("{}: {}", "{}：{}", self.path, self.message)),
            (line, true) => f.write_str(&message!(
                "line {line}, column {}: {}",
                "第 {line} 行第 {} 列：{}",
                self.column,
                self.message
            )),
            (line, false) => f.write_str(&message!(
                "line {line}, column {}, {}: {}",
                "第 {line} 行第 {} 列，{}：{}",
                self.column,
                self.path,
                self.message
            )),
        }
    }
}

impl std::error::Error for ScenarioError {}

impl From<ReadError> for ScenarioError {
    fn from(error: ReadError) -> Self {
        let SourcePosition { line, column } = error.position();
        Self { line, column, path: error.path(), message: Message::from_error(&error) }
    }
}

impl Scenario {
    /// Reads and checks a scenario in YAML or JSON.
    ///
    /// ```
    /// # mod switchyard { pub use switchyard_scenario as scenario; }
    /// use switchyard::scenario::Scenario;
    /// let error = Scenario::parse("version: 1\nnodes: [{cpu: -2}]").unwrap_err();
    /// assert_eq!(error.to_string(), "line 2, column 15, nodes.0.cpu: -2 is out of range: expected 0.001 to 4000000");
    /// ```
    ///
    /// # Errors
    /// Returns an error for the first problem, with its line, column and path, and what was
    /// expected.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        Self::parse_with(text, &[])
    }

    /// Parses a scenario without validating it. `World::new` validates it later.
    ///
    /// # Errors
    /// Returns an error if the text is not valid YAML or does not match the scenario's types.
    pub fn parse_unchecked(text: &str) -> Result<Self, ScenarioError> {
        read_tree(&parse_tree(&repair_yaml(text))?)
    }

    /// Parses a scenario like [`Scenario::parse`], applying `overrides`: pairs of a path such as
    /// `nodes.0.count` and a YAML value. A name may replace a position, as in `nodes.web.count`.
    ///
    /// # Errors
    /// Returns an error if the text or an override is invalid. An error in an override has a path
    /// but no line.
    pub fn parse_with(text: &str, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        read_and_check(parse_tree(&repair_yaml(text))?, overrides)
    }

    /// Parses a scenario like [`Scenario::parse_with`], but accepts a text longer than
    /// [`TEXT_LIMIT`].
    ///
    /// # Errors
    /// Returns an error if the text or an override is invalid.
    pub fn parse_long(text: &str, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        read_and_check(yaml::parse_long(&repair_yaml(text))?, overrides)
    }

    /// Returns a copy of this scenario with `overrides` applied, as in [`Scenario::parse_with`].
    ///
    /// # Errors
    /// Returns an error if an override or the resulting scenario is invalid. The error has a path
    /// but no line.
    pub fn with(&self, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        self.clone().into_overridden(overrides)
    }

    /// Applies `overrides` like [`Scenario::with`], but consumes the scenario. Its task lists,
    /// which may have millions of entries, are not copied unless an override targets `workload`.
    ///
    /// # Errors
    /// Returns an error if an override or the resulting scenario is invalid. The error has a path
    /// but no line.
    pub fn into_overridden(self, overrides: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        apply_overrides(self, overrides)
    }
}

impl Scenario {
    /// Gives one form to the settings that a text can spell in several ways, so that equivalent
    /// texts give equal scenarios. Every reader of a stored scenario must call this.
    pub fn normalise(&mut self) {
        for source in &mut self.workload {
            // A source with a tier has one client by default. Its text states this, and the keys of
            // stored drafts and sweeps are hashes of that text.
            if source.has_tier_clients() && !source.has_client_keys() {
                source.clients = Some(1);
            }
        }
        self.resolve_steps();
    }
}

/// Returns owned `overrides` in the form that [`Scenario::into_overridden`] takes.
pub fn override_pairs(overrides: &[(String, String)]) -> Vec<(&str, &str)> {
    overrides.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect()
}

fn apply_overrides(
    mut scenario: Scenario,
    overrides: &[(&str, &str)],
) -> Result<Scenario, ScenarioError> {
    // Set the task lists aside if possible, so that they skip the round trip through JSON.
    let mut task_lists = Vec::new();
    if overrides.iter().all(|(path, _)| !path.starts_with("workload")) {
        task_lists.extend(scenario.workload.iter_mut().map(|it| std::mem::take(&mut it.tasks)));
    }

    let _keeps_custom_policies = RoundTrip::begin();
    let json = serde_json::to_string(&scenario).expect("scenarios have text keys");
    let json = escape_json(&json);
    let changed = with_overrides(yaml::parse_trusted(&json), overrides, |root, paths| {
        let mut scenario = deserialize(root)?;
        for (source, tasks) in scenario.workload.iter_mut().zip(task_lists) {
            source.tasks = tasks;
        }
        scenario.normalise();
        scenario.check().map_err(|problem| locate_problem(problem, root, paths))?;
        Ok(scenario)
    });

    // Positions refer to the generated JSON, which the user never sees.
    changed.map_err(|error| ScenarioError { line: 0, column: 0, ..error })
}

/// Applies `overrides` to a YAML tree, then deserialises and validates it.
fn read_and_check<'a>(
    root: Node<'a>,
    overrides: &[(&str, &'a str)],
) -> Result<Scenario, ScenarioError> {
    with_overrides(root, overrides, |root, paths| {
        let scenario = read_tree(root)?;
        scenario.check().map_err(|problem| locate_problem(problem, root, paths))?;
        Ok(scenario)
    })
}

/// The path of an override that has been applied.
struct AppliedPath {
    /// The whole path, with a position in place of each name.
    positional: String,
    /// The path of each entry that the override names: with positions, and as the user wrote it.
    named_entries: Vec<(String, String)>,
}

/// Applies `overrides` to `root`, and calls `read` with the result. The path of an error has the
/// names that the overrides use.
fn with_overrides<'a, T>(
    mut root: Node<'a>,
    overrides: &[(&str, &'a str)],
    read: impl FnOnce(&Node<'a>, &[AppliedPath]) -> Result<T, ScenarioError>,
) -> Result<T, ScenarioError> {
    let mut paths = Vec::new();
    for (path, value) in overrides {
        paths.push(set_at_path(&mut root, path, value)?);
    }
    read(&root, &paths).map_err(|error| restore_names(error, &paths))
}

fn restore_names(mut error: ScenarioError, paths: &[AppliedPath]) -> ScenarioError {
    let entries = paths.iter().flat_map(|path| &path.named_entries);
    let enclosing = entries.filter(|(positional, _)| covers(positional, &error.path));
    if let Some((positional, written)) = enclosing.max_by_key(|(positional, _)| positional.len()) {
        error.path.replace_range(..positional.len(), written);
    }
    error
}

fn locate_problem(
    Problem { path, message }: Problem,
    root: &Node,
    overridden: &[AppliedPath],
) -> ScenarioError {
    let replaced = overridden.iter().any(|applied| covers(&applied.positional, &path));
    let SourcePosition { line, column } =
        if replaced { SourcePosition::default() } else { root.position_at(&path) };
    ScenarioError { line, column, path, message }
}

fn read_tree(root: &Node) -> Result<Scenario, ScenarioError> {
    let mut scenario = deserialize(root)?;
    scenario.normalise();
    Ok(scenario)
}

fn deserialize(root: &Node) -> Result<Scenario, ReadError> {
    migrate(root)?;
    Scenario::deserialize(NodeDeserializer(root)).map_err(explain_missing_nodes)
}

/// Rewords the error for a missing top-level `nodes`, which is easily mistaken for the key of the
/// same name under `control`. Returns any other error unchanged.
fn explain_missing_nodes(error: ReadError) -> ReadError {
    let missing = <ReadError as serde::de::Error>::missing_field("nodes");
    if !error.path().is_empty() || error.to_string() != missing.to_string() {
        return error;
    }
    let example = "nodes: [{count: 3}]";
    let message = message!(
        "\"nodes\" is missing at the top level, where it lists the workers: add {example}, or \
         nodes: [] to run only the control nodes",
        "顶层缺少“nodes”，它用来列出工作节点：请加上 {example}；如果只运行控制节点，请写 nodes: []"
    );
    ReadError::at(error.position(), message)
}

/// Deserialises YAML or JSON data that contains scenarios or parts of them, without validating it.
///
/// # Errors
/// Returns an error at the first point where `text` is not valid YAML or does not match `T`.
pub fn from_text<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, ScenarioError> {
    Ok(T::deserialize(NodeDeserializer(&parse_tree(&repair_yaml(text))?))?)
}

/// Deserialises `text` with `overrides` applied, and validates it with `check`. A problem is
/// reported with its position in `text`.
pub fn read_checked<T: serde::de::DeserializeOwned>(
    text: &str,
    overrides: &[(&str, &str)],
    check: impl FnOnce(&T) -> Result<(), Problem>,
) -> Result<T, ScenarioError> {
    let text = repair_yaml(text);
    with_overrides(parse_tree(&text)?, overrides, |root, paths| {
        migrate(root)?;
        let parsed = T::deserialize(NodeDeserializer(root))?;
        check(&parsed).map_err(|problem| locate_problem(problem, root, paths))?;
        Ok(parsed)
    })
}

/// Parses `text` into a YAML tree, unless it exceeds `TEXT_LIMIT`.
fn parse_tree(text: &str) -> Result<Node<'_>, ScenarioError> {
    if text.len() > TEXT_LIMIT {
        let size_mb = text.len() / 1_000_000;
        let limit_mb = TEXT_LIMIT / 1_000_000;
        return Err(ScenarioError::without_position(message!(
            "the text has {size_mb} MB: expected at most {limit_mb} MB",
            "文本有 {size_mb} MB：最多 {limit_mb} MB"
        )));
    }
    Ok(yaml::parse(text)?)
}

/// Migrates a tree to the current format version. Only version 1 exists so far, so this only checks
/// the version.
fn migrate(root: &Node) -> Result<(), ReadError> {
    if !matches!(root.value, Value::Map(_)) {
        return Err(ReadError::at(
            root.mark,
            phrase!(
                "a scenario was expected: a map that begins with version: 1",
                "这里应为场景，即以 version: 1 开头的映射"
            ),
        ));
    }

    let Some(version) = root.get("version") else {
        return Err(ReadError::at(
            root.mark,
            phrase!(
                "\"version\" is missing: a scenario begins with version: 1",
                "缺少“version”：场景以 version: 1 开头"
            ),
        ));
    };
    match version.value {
        Value::Unsigned(number) if number == u64::from(VERSION) => Ok(()),
        Value::Text(ref text) if text.trim() == VERSION.to_string() => Ok(()),
        _ => Err(ReadError::at(
            version.mark,
            message!(
                "this program reads format version {VERSION} only",
                "本程序只读取格式版本 {VERSION}"
            ),
        )
        .with_parent_key("version")),
    }
}

/// Converts bracket indices to dotted ones, so `nodes[0].count` becomes `nodes.0.count`.
fn normalise_path(path: &str) -> String {
    path.replace('[', ".").replace(']', "")
}

/// Returns whether `path` equals `override_path` or lies below it.
fn covers(override_path: &str, path: &str) -> bool {
    path.strip_prefix(override_path).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// Writes the YAML `value` at `path`, creating any missing maps along the path.
fn set_at_path<'a>(
    root: &mut Node<'a>,
    path: &str,
    value: &'a str,
) -> Result<AppliedPath, ScenarioError> {
    let to_error = |message: Message| ScenarioError {
        path: truncate_for_message(path),
        ..ScenarioError::without_position(message)
    };
    let mut value = yaml::parse(value).map_err(|error| {
        to_error(message!("{:?}: {error}", "“{}”：{error}", truncate_for_message(value)))
    })?;
    clear_positions(&mut value);

    let dotted = normalise_path(path);
    let mut rest = dotted.as_str();
    if rest.split('.').any(str::is_empty) {
        return Err(to_error(message!(
            "an override needs a path, such as policies.queue=sjf",
            "替换值时要写明路径，如 policies.queue=sjf"
        )));
    }

    let mut current = root;
    // The path of `current`, with positions and a final dot.
    let mut positional = String::new();
    let mut named_entries = Vec::new();
    while !rest.is_empty() {
        expand_call(current, &positional);
        if !matches!(current.value, Value::Map(_) | Value::List(_)) {
            // Replace a scalar with a map, as when `policies.queue.round_robin.quantum` overrides
            // `policies.queue: fcfs`.
            current.value = Value::Map(Vec::new());
        }

        let step = current.split_path(rest);
        current = match &mut current.value {
            Value::Map(pairs) => {
                let (index, remainder) = step.unwrap_or_else(|| {
                    let (key, remainder) = rest.split_once('.').unwrap_or((rest, ""));
                    let mark = SourcePosition::default();
                    let node = Node { mark, value: Value::Null };
                    pairs.push(Pair { key: Cow::Owned(key.to_owned()), key_mark: mark, node });
                    (pairs.len() - 1, remainder)
                });
                rest = remainder;
                positional += &pairs[index].key;
                &mut pairs[index].node
            }
            Value::List(items) => {
                let (index, remainder) = match step {
                    Some(step) => step,
                    None => find_entry(items, &positional, rest).map_err(to_error)?,
                };
                rest = remainder;
                positional += &index.to_string();
                if step.is_none() {
                    let written = dotted[..dotted.len() - rest.len()].trim_end_matches('.');
                    named_entries.push((positional.clone(), written.to_owned()));
                }
                &mut items[index]
            }
            _ => unreachable!("a scalar was replaced with a map above"),
        };
        positional.push('.');
    }

    *current = value;
    positional.pop();
    Ok(AppliedPath { positional, named_entries })
}

/// Expands the short forms `calls: db` and `calls: [db]` by one level, so that an override of a
/// call's key keeps its class. `path` leads to `node` and ends with a dot.
fn expand_call(node: &mut Node, path: &str) {
    if !matches!(node.value, Value::Text(_)) {
        return;
    }
    node.value = match path.split('.').collect::<Vec<_>>()[..] {
        ["workload", _, "calls", ""] => Value::List(vec![node.clone()]),
        ["workload", _, "calls", _, ""] => {
            Value::Map(vec![Pair { key: "class".into(), key_mark: node.mark, node: node.clone() }])
        }
        _ => return,
    };
}

/// Clears the source positions in an override's value, because they do not refer to the scenario's
/// text.
fn clear_positions(node: &mut Node) {
    node.mark = SourcePosition::default();
    match &mut node.value {
        Value::List(items) => {
            for item in items {
                clear_positions(item);
            }
        }
        Value::Map(pairs) => {
            for pair in pairs {
                pair.key_mark = SourcePosition::default();
                clear_positions(&mut pair.node);
            }
        }
        _ => {}
    }
}
