//! The stored form of a story: a YAML file, or that file compressed into a link.
//!
//! The reader walks the YAML tree itself, because a derived one would be large in the page's wasm.

use crate::library;
use crate::pictures::Parts;
use serde::Deserialize;
use std::fmt::Write as _;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::exercise::LocalisedText;
use switchyard_api::packing::{pack, unpack};
use switchyard_api::predicate::Predicate;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Input, Scenario, ScenarioError, Step, to_inline_yaml};
use switchyard_api::yaml::{self, Node, NodeDeserializer, Pair, ReadError, Value};
use switchyard_api::{builtin, hint};
use switchyard_text::{Message, message, phrase, suggestion_suffix};

/// The maximum number of steps.
pub const STEPS_MAX: usize = 40;
/// The maximum length of a title, a sentence or a condition, in characters.
pub const TEXT_CHARS_MAX: usize = 240;
/// The maximum number of inputs of a step, and of settings of a story.
const LIST_MAX: usize = 32;
/// The maximum size of a file, in bytes.
const FILE_BYTES_MAX: usize = 100_000;
/// The start of a link, which names the version of its packing.
const LINK_PREFIX: &str = "s1.";

const KEYS: [&str; 7] = ["version", "title", "scenario", "set", "exact", "plain", "steps"];
const STEP_KEYS: [&str; 8] = ["do", "when", "after", "show", "point", "say", "ask", "button"];

/// A run with the points at which it waits for the reader.
#[derive(Clone, Debug, PartialEq)]
pub struct Story {
    /// The title.
    pub title: LocalisedText,
    /// The run, with the file's settings applied.
    pub scenario: Scenario,
    /// Whether the sentences describe only the undisturbed run, and so follow no branch.
    pub is_exact: bool,
    /// Whether messages and entries have plain words for names, until a step shows all parts.
    pub is_plain: bool,
    /// The steps. A story that was read has at least one.
    pub steps: Vec<StoryStep>,
}

/// One point of a story, and the way to it from the previous one.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StoryStep {
    /// The inputs, each with its delay since the step began.
    pub inputs: Vec<Step>,
    /// The condition that is awaited after the last input.
    pub when: Option<Predicate>,
    /// The time that is played after the condition holds.
    pub after: Duration,
    /// The parts that are drawn, which include those of all earlier steps.
    pub shown: Parts,
    /// The name of the node or task that is highlighted. It may be empty.
    pub point: String,
    /// The sentence.
    pub say: LocalisedText,
    /// The input that the reader is invited to make.
    pub ask: Option<Input>,
    /// The label of the button that leads to the next step, in place of "Next".
    pub button: Option<LocalisedText>,
}

impl Story {
    /// Reads a story from its file or its link.
    ///
    /// # Errors
    /// Returns the first problem, with its line, column and path.
    pub fn parse(text: &str) -> Result<Self, String> {
        if !text.contains([':', '.']) {
            let keys: Vec<_> = super::builtin_keys().collect();
            return Err(describe_unknown(text, &keys).to_string());
        }

        let unpacked;
        let mut text = text;
        if let Some(payload) = text.strip_prefix(LINK_PREFIX) {
            unpacked = unpack(payload)
                .map_err(|_| message!("the link was cut or changed", "链接被截断或改动过"))?;
            text = &unpacked;
        }
        if text.len() > FILE_BYTES_MAX {
            return Err(message!(
                "a story has at most {FILE_BYTES_MAX} bytes",
                "故事至多 {FILE_BYTES_MAX} 字节"
            )
            .into());
        }
        let parsed = yaml::parse(text).and_then(|root| read_story(&root));
        parsed.map_err(|error| ScenarioError::from(error).to_string())
    }

    /// Returns whether `text` looks like the file of a story, valid or not.
    pub fn is_file(text: &str) -> bool {
        ["scenario:", "steps:"].iter().all(|key| text.lines().any(|line| line.starts_with(key)))
    }

    /// Returns the link to the story in `file`, which follows `story=` in an address.
    pub fn link_to(file: &str) -> String {
        LINK_PREFIX.to_owned() + &pack(file.as_bytes())
    }

    /// Returns the story's file.
    pub fn to_yaml(&self) -> String {
        // Writing to a string does not fail.
        let mut file = format!("version: 1\ntitle: {}\nscenario:", format_text(&self.title));
        match library::builtin_index_of(&self.scenario).and_then(|it| library::builtins().nth(it)) {
            Some((key, _)) => _ = write!(file, " {key}"),
            None => {
                for line in self.scenario.to_yaml().lines() {
                    _ = write!(file, "\n  {line}");
                }
            }
        }
        if self.is_plain {
            file += "\nplain: true";
        }
        _ = write!(file, "\nexact: {}\nsteps:\n", self.is_exact);

        let mut previous = None;
        for step in &self.steps {
            let mut lines = Vec::new();
            if !step.inputs.is_empty() {
                let inputs: Vec<_> = step.inputs.iter().map(to_inline_yaml).collect();
                lines.push(format!("do: [{}]", inputs.join(", ")));
            }
            if let Some(condition) = &step.when {
                lines.push(format!("when: {}", format_text(&condition.text().into())));
            }
            if !step.after.is_zero() {
                lines.push(format!("after: {}", step.after));
            }
            if previous.unwrap_or(Parts::ALL) != step.shown {
                let added = step.shown.without(previous.unwrap_or_default());
                let named = Parts::NAMED.iter().filter(|(part, ..)| added.contains(*part));
                let names: Vec<_> = named.map(|(_, name, _)| *name).collect();
                lines.push(format!("show: [{}]", names.join(", ")));
            }
            if !step.point.is_empty() {
                lines.push(format!("point: {}", format_text(&step.point.as_str().into())));
            }
            lines.push(format!("say: {}", format_text(&step.say)));
            if let Some(input) = step.ask.clone() {
                lines.push(format!("ask: {}", to_inline_yaml(&Step { at: Time::ZERO, input })));
            }
            if let Some(label) = &step.button {
                lines.push(format!("button: {}", format_text(label)));
            }
            _ = writeln!(file, "  - {}", lines.join("\n    "));
            previous = Some(step.shown);
        }
        file
    }
}

fn format_text(text: &LocalisedText) -> String {
    serde_json::Value::from(text.clone()).to_string()
}

/// Reads the value of `key` in `map` with `read`, and adds the key to the path of an error.
fn field<T>(
    map: &Node,
    key: &str,
    read: fn(&Node) -> Result<T, ReadError>,
) -> Result<Option<T>, ReadError> {
    map.get(key).map(|node| read(node).map_err(|error| error.with_parent_key(key))).transpose()
}

fn read_story(root: &Node) -> Result<Story, ReadError> {
    // A later version may have other keys.
    if root.get("version").is_some_and(|node| !matches!(node.value, Value::Unsigned(1))) {
        let message = phrase!("this page reads version 1 only", "本页面只读取版本 1");
        return Err(error_at(root, "version", message.into()));
    }
    check_keys(root, &KEYS, &["version", "title", "scenario", "steps"])?;
    let title = field(root, "title", read_localised)?.unwrap_or_default();
    let is_exact = field(root, "exact", read_flag)?.unwrap_or(false);
    let is_plain = field(root, "plain", read_flag)?.unwrap_or(false);
    let scenario = read_scenario(root)?;

    let nodes = root.get("steps").map_or(&[][..], items);
    if !(1..=STEPS_MAX).contains(&nodes.len()) {
        let message = message!("expected 1 to {STEPS_MAX} steps", "应有 1 到 {STEPS_MAX} 步");
        return Err(error_at(root, "steps", message));
    }
    // A story whose first step names no parts shows the whole picture.
    let mut shown = if nodes[0].get("show").is_some() { Parts::NONE } else { Parts::ALL };
    let mut steps = Vec::new();
    for (index, node) in nodes.iter().enumerate() {
        let step = read_step(node, shown, &scenario)
            .map_err(|error| error.with_parent_index(index).with_parent_key("steps"))?;
        shown = step.shown;
        steps.push(step);
    }
    Ok(Story { title, scenario, is_exact, is_plain, steps })
}

fn read_scenario(root: &Node) -> Result<Scenario, ReadError> {
    let invalid = |key: &str, error: ScenarioError| {
        let path = format!("{key}.{}", error.path);
        error_at(root, path.trim_end_matches('.'), Message::verbatim(error.message))
    };
    let scenario =
        field(root, "scenario", |it| serde_json::Value::deserialize(NodeDeserializer(it)));
    let mut scenario = match scenario?.unwrap_or_default() {
        serde_json::Value::String(key) => builtin::scenario(&key).ok_or_else(|| {
            let keys: Vec<_> = library::builtins().map(|(key, _)| key).collect();
            error_at(root, "scenario", describe_unknown(&key, &keys))
        })?,
        map => Scenario::parse(&map.to_string()).map_err(|error| invalid("scenario", error))?,
    };

    let settings = field(root, "set", |node| bounded(node)?.iter().map(read_text).collect());
    let settings: Vec<String> = settings?.unwrap_or_default();
    if !settings.is_empty() {
        let pairs: Vec<_> =
            settings.iter().map(|text| text.split_once('=').unwrap_or((text, ""))).collect();
        scenario = scenario.into_overridden(&pairs).map_err(|error| invalid("set", error))?;
    }
    if scenario.has_script() {
        return Err(error_at(root, "scenario", describe_script()));
    }
    Ok(scenario)
}

fn read_step(node: &Node, shown: Parts, scenario: &Scenario) -> Result<StoryStep, ReadError> {
    check_keys(node, &STEP_KEYS, &["say"])?;
    let mut when = None;
    if let Some(text) = field(node, "when", read_text)? {
        let model = Model::new(scenario);
        let checked = Predicate::parse(&text).and_then(|condition| {
            condition.check_names(&model.condition_names()).map(|()| condition)
        });
        let invalid = |error| error_at(node, "when", Message::verbatim(format!("{error}")));
        when = Some(checked.map_err(invalid)?);
    }

    let inputs = field(node, "do", |node| bounded(node)?.iter().map(read_input).collect());
    let after = field(node, "after", |node| Duration::deserialize(NodeDeserializer(node)));
    Ok(StoryStep {
        inputs: inputs?.unwrap_or_default(),
        when,
        after: after?.unwrap_or_default(),
        shown: shown.with(field(node, "show", read_parts)?.unwrap_or_default()),
        point: field(node, "point", read_text)?.unwrap_or_default(),
        say: field(node, "say", read_localised)?.unwrap_or_default(),
        ask: field(node, "ask", read_input)?.map(|step| step.input),
        button: field(node, "button", read_localised)?,
    })
}

/// Reads an input as in a scenario's script, except that `at` may be left out.
fn read_input(node: &Node) -> Result<Step, ReadError> {
    let mut timed = node.clone();
    if node.get("at").is_none()
        && let Value::Map(pairs) = &mut timed.value
    {
        let zero = Node { mark: node.mark, value: Value::Unsigned(0) };
        pairs.push(Pair { key: "at".into(), key_mark: node.mark, node: zero });
    }
    let step = Step::deserialize(NodeDeserializer(&timed))?;
    if step.input.has_script() {
        return Err(ReadError::at(node.mark, describe_script()));
    }
    Ok(step)
}

fn read_parts(node: &Node) -> Result<Parts, ReadError> {
    let mut parts = Parts::NONE;
    for item in items(node) {
        let name = read_text(item)?;
        let names = Parts::NAMED.map(|(_, name, _)| name);
        let unknown = || ReadError::at(item.mark, describe_unknown(&name, &names));
        parts = parts.with(Parts::from_name(&name).ok_or_else(unknown)?);
    }
    Ok(parts)
}

fn read_flag(node: &Node) -> Result<bool, ReadError> {
    bool::deserialize(NodeDeserializer(node))
}

fn read_text(node: &Node) -> Result<String, ReadError> {
    let text = String::deserialize(NodeDeserializer(node))?;
    check_length(node, &text)?;
    Ok(text)
}

fn read_localised(node: &Node) -> Result<LocalisedText, ReadError> {
    let text = LocalisedText::deserialize(NodeDeserializer(node))
        .map_err(|error| error.with_fallback_position(node.mark))?;
    for language in ["en", "zh"] {
        check_length(node, text.translate(language))?;
    }
    Ok(text)
}

fn check_length(node: &Node, text: &str) -> Result<(), ReadError> {
    if (1..=TEXT_CHARS_MAX).contains(&text.trim().chars().count()) {
        return Ok(());
    }
    let message =
        message!("expected 1 to {TEXT_CHARS_MAX} characters", "应有 1 到 {TEXT_CHARS_MAX} 个字符");
    Err(ReadError::at(node.mark, message))
}

/// Returns the items of a list, or else the one value.
fn items<'n, 'a>(node: &'n Node<'a>) -> &'n [Node<'a>] {
    if let Value::List(items) = &node.value { items } else { std::slice::from_ref(node) }
}

/// Returns the [`items`] of `node`, unless there are more than [`LIST_MAX`].
fn bounded<'n, 'a>(node: &'n Node<'a>) -> Result<&'n [Node<'a>], ReadError> {
    if items(node).len() > LIST_MAX {
        let message = message!("expected at most {LIST_MAX} items", "至多 {LIST_MAX} 项");
        return Err(ReadError::at(node.mark, message));
    }
    Ok(items(node))
}

fn check_keys(node: &Node, known: &[&str], required: &[&str]) -> Result<(), ReadError> {
    if let Value::Map(pairs) = &node.value
        && let Some(pair) = pairs.iter().find(|pair| !known.contains(&&*pair.key))
    {
        return Err(ReadError::at(pair.key_mark, describe_unknown(&pair.key, known)));
    }
    match required.iter().find(|key| node.get(key).is_none()) {
        Some(key) => Err(ReadError::at(node.mark, message!("{key:?} is missing", "缺少“{key}”"))),
        None => Ok(()),
    }
}

fn error_at(map: &Node, path: &str, message: Message) -> ReadError {
    ReadError::at(map.position_at(path), message).with_parent_key(path)
}

fn describe_unknown(word: &str, known: &[&str]) -> Message {
    let suggestion = suggestion_suffix(hint::nearest_word(word, known));
    let word = hint::truncate_for_message(word);
    message!("{word:?} is unknown{suggestion}", "无法识别“{word}”{suggestion}")
}

/// Returns the reason for refusing a script, whose work the limit on steps would not bound.
fn describe_script() -> Message {
    phrase!("a story cannot have a scripted policy", "故事不能使用脚本策略").into()
}
