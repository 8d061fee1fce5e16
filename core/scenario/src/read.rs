//! Parsing of scenarios: a scenario, or one error with its position and what was expected.
//!
//! The text becomes a tree that knows its places, overrides are written into the tree, the tree becomes the types,
//! and the types are checked ([`Scenario::check`]). Whatever goes wrong on the way has a path, and the tree turns
//! every path into a line and a column.

use super::config::tree::ROOT;
use super::repair::{escape_json, repair_yaml};
use super::{Additions, Problem, RunConfig, Scenario, Source, VERSION};
use serde::Deserialize;
use std::borrow::Cow;
use std::fmt;
use switchyard_base::hint::short;
use switchyard_base::yaml::{self, Mark, Node, Pair, ReadError, Reader, Value};

/// The longest text that is read, in bytes.
pub const TEXT_LIMIT: usize = 10_000_000;

/// What is wrong with a text, and where.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioError {
    /// Counted from 1; 0 when the error stands in no line, such as one in an override.
    pub line: u32,
    /// Counted from 1, in characters; 0 with line 0.
    pub column: u32,
    /// What the error is about, such as `policies.queue`; empty for the whole.
    pub path: String,
    /// What is wrong and what was expected.
    pub message: String,
}

impl ScenarioError {
    /// An error about the whole of a text.
    pub fn without_position(message: impl Into<String>) -> Self {
        Self { line: 0, column: 0, path: String::new(), message: message.into() }
    }
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.line, self.path.is_empty()) {
            (0, true) => f.write_str(&self.message),
            (0, false) => write!(f, "{}: {}", self.path, self.message),
            (line, true) => write!(f, "line {line}, column {}: {}", self.column, self.message),
            (line, false) => write!(f, "line {line}, column {}, {}: {}", self.column, self.path, self.message),
        }
    }
}

impl std::error::Error for ScenarioError {}

impl From<ReadError> for ScenarioError {
    fn from(error: ReadError) -> Self {
        let Mark { line, column } = error.mark();
        Self { line, column, path: error.path(), message: error.to_string() }
    }
}

impl Scenario {
    /// Reads and checks a scenario in YAML or JSON. It refuses the keys that only [`RunConfig`] has.
    ///
    /// ```
    /// # mod switchyard { pub use switchyard_scenario as scenario; }
    /// use switchyard::scenario::Scenario;
    /// let error = Scenario::parse("version: 1\nnodes: [{cpu: -2}]").unwrap_err();
    /// assert_eq!(error.to_string(), "line 2, column 15, nodes.0.cpu: -2 is out of range: expected 0.001 to 4000000");
    /// ```
    ///
    /// # Errors
    /// The first thing that is wrong, with its line, column and path, and what was expected instead.
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        Self::parse_with(text, &[])
    }

    /// Reads a scenario and leaves the checks to the constructor of the world.
    ///
    /// # Errors
    /// As for [`Scenario::parse`], as far as the types can tell.
    pub fn read(text: &str) -> Result<Self, ScenarioError> {
        read_with(&mut parse_tree(&repair_yaml(text))?, &[], Keys::Released).map(|config| config.scenario)
    }

    /// The same as `parse` with some values replaced: pairs of a path such as `nodes.0.count` and a value in YAML.
    ///
    /// # Errors
    /// As for [`Scenario::parse`]; errors in an override have a path and no line.
    pub fn parse_with(text: &str, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        finish(parse_tree(&repair_yaml(text))?, sets, Keys::Released).map(|config| config.scenario)
    }

    /// The same for a text that may be longer than [`TEXT_LIMIT`].
    #[doc(hidden)]
    pub fn parse_long(text: &str, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        finish(yaml::parse_long(&repair_yaml(text))?, sets, Keys::Released).map(|config| config.scenario)
    }

    /// This scenario with some values replaced, as in [`Scenario::parse_with`].
    ///
    /// # Errors
    /// As there.
    pub fn with(&self, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        self.clone().changed(sets)
    }

    /// The same, of a scenario that is passed by value: a log of a million tasks is not copied, unless an override is about
    /// them.
    ///
    /// # Errors
    /// As there.
    pub fn changed(self, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        change(self.into(), sets, Keys::Released).map(|config| config.scenario)
    }
}

impl RunConfig {
    /// Reads and checks a scenario file in YAML or JSON.
    ///
    /// # Errors
    /// As for [`Scenario::parse`].
    pub fn parse(text: &str) -> Result<Self, ScenarioError> {
        Self::parse_with(text, &[])
    }

    /// The same with some values replaced.
    ///
    /// # Errors
    /// As for [`Scenario::parse_with`].
    pub fn parse_with(text: &str, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        finish(parse_tree(&repair_yaml(text))?, sets, Keys::All)
    }

    /// The same for a text that may be longer than [`TEXT_LIMIT`].
    #[doc(hidden)]
    pub fn parse_long(text: &str, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        finish(yaml::parse_long(&repair_yaml(text))?, sets, Keys::All)
    }

    /// Whether the text has the shape of a scenario file, whatever the checks would say.
    #[doc(hidden)]
    pub fn is_readable(text: &str) -> bool {
        parse_tree(&repair_yaml(text)).and_then(|mut root| read_with(&mut root, &[], Keys::All)).is_ok()
    }

    /// It with some values replaced.
    ///
    /// # Errors
    /// As for [`Scenario::changed`].
    pub fn changed(self, sets: &[(&str, &str)]) -> Result<Self, ScenarioError> {
        change(self, sets, Keys::All)
    }
}

/// The keys that the caller has a place for.
#[derive(Clone, Copy, PartialEq)]
enum Keys {
    Released,
    All,
}

fn change(mut config: RunConfig, sets: &[(&str, &str)], keys: Keys) -> Result<RunConfig, ScenarioError> {
    let keeps_tasks = sets.iter().all(|(path, _)| !path.starts_with("workload"));
    let take = |source: &mut Source| std::mem::take(&mut source.tasks);
    let kept = keeps_tasks.then(|| {
        let tasks: Vec<_> = config.scenario.workload.iter_mut().map(take).collect();
        (tasks, std::mem::take(&mut config.additions.workload))
    });
    let json = serde_json::to_string(&config).expect("scenarios have text keys");
    let json = escape_json(&json);
    let changed = read_with(&mut yaml::parse_own(&json), sets, keys).and_then(|mut config| {
        if let Some((tasks, additions)) = kept {
            config.scenario.workload.iter_mut().zip(tasks).for_each(|(source, tasks)| source.tasks = tasks);
            config.additions.workload = additions;
        }
        config
            .check()
            .map_err(|Problem { path, message }| ScenarioError { path, ..ScenarioError::without_position(message) })?;
        Ok(config)
    });
    changed.map_err(|error| ScenarioError { line: 0, column: 0, ..error })
}

/// From the tree of a text to a configuration that was checked.
fn finish<'a>(mut root: Node<'a>, sets: &[(&str, &'a str)], keys: Keys) -> Result<RunConfig, ScenarioError> {
    let config = read_with(&mut root, sets, keys)?;
    config.check().map_err(|problem| locate_problem(problem, &root, sets))?;
    Ok(config)
}

fn locate_problem(Problem { path, message }: Problem, root: &Node, sets: &[(&str, &str)]) -> ScenarioError {
    let replaced = sets.iter().any(|(set, _)| covers(set, &path));
    let Mark { line, column } = if replaced { Mark::default() } else { root.mark_at(&path) };
    ScenarioError { line, column, path, message }
}

/// From the tree to a configuration, with some values replaced.
fn read_with<'a>(root: &mut Node<'a>, sets: &[(&str, &'a str)], keys: Keys) -> Result<RunConfig, ScenarioError> {
    for (path, value) in sets {
        set(root, path, value)?;
    }
    migrate(root)?;
    let added = ROOT.split(root);
    let scenario = Scenario::deserialize(Reader(root)).map_err(|error| {
        let more = ROOT.keys_at(&error.path());
        error.also_expecting(more)
    })?;
    let Some(added) = added else { return Ok(scenario.into()) };
    if keys == Keys::Released {
        let Pair { key, key_mark, .. } = ROOT.first_added_key(&added).expect("a split takes at least one key");
        let message = format!("{key} is not supported here in this form: read the scenario as a RunConfig");
        return Err(ReadError::at(*key_mark, message).into());
    }
    let additions = Additions::deserialize(Reader(&added))?.trimmed();
    // Later problems find their lines in the whole tree.
    ROOT.merge(root, added);
    Ok(RunConfig::new(scenario, additions))
}

/// Reads plain data that has scenarios or parts of them in it, and checks no more than the types do.
///
/// # Errors
/// The first thing that is not as the types have it.
pub fn from_text<T: serde::de::DeserializeOwned>(text: &str) -> Result<T, ScenarioError> {
    Ok(T::deserialize(Reader(&parse_tree(&repair_yaml(text))?))?)
}

/// The same with some values replaced, and with `check`'s problem at its place.
#[doc(hidden)]
pub fn read_checked<T: serde::de::DeserializeOwned>(
    text: &str,
    sets: &[(&str, &str)],
    check: impl FnOnce(&T) -> Result<(), Problem>,
) -> Result<T, ScenarioError> {
    let text = repair_yaml(text);
    let mut root = parse_tree(&text)?;
    for (path, value) in sets {
        set(&mut root, path, value)?;
    }
    migrate(&root)?;
    let read = T::deserialize(Reader(&root))?;
    check(&read).map_err(|problem| locate_problem(problem, &root, sets))?;
    Ok(read)
}

/// Reads a text that is not too long.
fn parse_tree(text: &str) -> Result<Node<'_>, ScenarioError> {
    if text.len() > TEXT_LIMIT {
        let has = text.len() / 1_000_000;
        let takes = TEXT_LIMIT / 1_000_000;
        return Err(ScenarioError::without_position(format!("the text has {has} MB: expected at most {takes} MB")));
    }
    Ok(yaml::parse(text)?)
}

/// Brings a tree of an older format version to this one. Only version 1 exists yet, so this only looks.
fn migrate(root: &Node) -> Result<(), ReadError> {
    if !matches!(root.value, Value::Map(_)) {
        return Err(ReadError::at(root.mark, "a scenario was expected: a map that begins with version: 1"));
    }
    let Some(version) = root.get("version") else {
        return Err(ReadError::at(root.mark, "\"version\" is missing: a scenario begins with version: 1"));
    };
    match version.value {
        Value::Unsigned(number) if number == u64::from(VERSION) => Ok(()),
        Value::Text(ref text) if text.trim() == VERSION.to_string() => Ok(()),
        _ => {
            Err(ReadError::at(version.mark, format!("this program reads format version {VERSION} only"))
                .within("version"))
        }
    }
}

/// `nodes.0.count` for `nodes[0].count` too.
fn normalise_path(path: &str) -> String {
    path.replace('[', ".").replace(']', "")
}

/// True when what `path` names is inside of what `set` replaced.
fn covers(set: &str, path: &str) -> bool {
    path.strip_prefix(&normalise_path(set)).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
}

/// Writes `value` to the place that `path` names, making the maps on the way that are not there.
fn set<'a>(root: &mut Node<'a>, path: &str, value: &'a str) -> Result<(), ScenarioError> {
    let wrong = |message: String| ScenarioError { path: short(path), ..ScenarioError::without_position(message) };
    let mut value = yaml::parse(value).map_err(|error| wrong(format!("{:?}: {error}", short(value))))?;
    clear_positions(&mut value);
    let dotted = normalise_path(path);
    let mut rest = dotted.as_str();
    if rest.split('.').any(str::is_empty) {
        return Err(wrong("an override needs a path, such as policies.queue=sjf".to_owned()));
    }
    let mut here = root;
    while !rest.is_empty() {
        if !matches!(here.value, Value::Map(_) | Value::List(_)) {
            // What stands here is replaced by a map: `policies.queue: fcfs` by `policies.queue.round_robin.quantum`.
            here.value = Value::Map(Vec::new());
        }
        let step = here.split_path(rest);
        here = match &mut here.value {
            Value::Map(pairs) => match step {
                Some((place, left)) => {
                    rest = left;
                    &mut pairs[place].node
                }
                None => {
                    let (key, left) = rest.split_once('.').unwrap_or((rest, ""));
                    rest = left;
                    let mark = Mark::default();
                    let key_mark = Mark::default();
                    let key = Cow::Owned(key.to_owned());
                    pairs.push(Pair { key, key_mark, node: Node { mark, value: Value::Null } });
                    &mut pairs.last_mut().expect("one was pushed").node
                }
            },
            Value::List(items) => {
                let Some((place, left)) = step else {
                    let word = rest.split('.').next().unwrap_or(rest);
                    let count = items.len();
                    let message = format!("{:?} is not an index in a list of {count}: indexes start at 0", short(word));
                    return Err(wrong(message));
                };
                rest = left;
                &mut items[place]
            }
            _ => unreachable!("made a map above"),
        };
    }
    *here = value;
    Ok(())
}

/// Takes away the places of an override's value: they would be lines of another text.
fn clear_positions(node: &mut Node) {
    node.mark = Mark::default();
    match &mut node.value {
        Value::List(items) => items.iter_mut().for_each(|item| clear_positions(item)),
        Value::Map(pairs) => {
            for pair in pairs {
                pair.key_mark = Mark::default();
                clear_positions(&mut pair.node);
            }
        }
        _ => {}
    }
}
