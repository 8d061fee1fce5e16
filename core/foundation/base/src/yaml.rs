//! YAML parsing, into a tree of values with their source positions.
//!
//! The parser is an external crate. This module builds a tree from its events under the YAML 1.2
//! core schema. The tree serves for deserializing, overriding by path, and locating errors that are
//! found later. Its depth and size are bounded, so that a few lines of aliases cannot expand to
//! gigabytes. Tags, merge keys and further documents are errors in a scenario, but allowed in files
//! of other programs ([`parse_documents`]).

mod block;
mod de;
mod error;

pub use block::parse_block_documents;
pub use de::NodeDeserializer;
pub use error::ReadError;

use crate::hint::truncate_for_message;
use granit_parser::{Event, Options, Parser, ScalarStyle, Span, StrInput};
use serde::{Serialize, Serializer};
use std::borrow::Cow;
use switchyard_text::{message, phrase};

/// A source position. Line and column count from 1, and are 0 for a value that is not from the
/// text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SourcePosition {
    /// The line number.
    pub line: u32,
    /// The column number.
    pub column: u32,
}

/// A value and its source position.
#[derive(Clone, Debug)]
pub struct Node<'a> {
    /// The position at which the value starts.
    pub mark: SourcePosition,
    /// The parsed value.
    pub value: Value<'a>,
}

/// A YAML value.
#[derive(Clone, Debug)]
pub enum Value<'a> {
    /// A null or missing value.
    Null,
    /// A boolean.
    Bool(bool),
    /// An integer from 0 up.
    Unsigned(u64),
    /// An integer below 0.
    Negative(i64),
    /// A floating-point number.
    Real(f64),
    /// A string.
    Text(Cow<'a, str>),
    /// A sequence.
    List(Vec<Node<'a>>),
    /// Key-value pairs in source order. Invariant: keys are unique.
    Map(Vec<Pair<'a>>),
}

/// An entry of a map.
#[derive(Clone, Debug)]
pub struct Pair<'a> {
    /// The text of the key.
    pub key: Cow<'a, str>,
    /// The position of the key.
    pub key_mark: SourcePosition,
    /// The value of the entry.
    pub node: Node<'a>,
}

impl<'a> Node<'a> {
    /// Returns the value of `key`, if this node is a map that contains it.
    pub fn get(&self, key: &str) -> Option<&Node<'a>> {
        match &self.value {
            Value::Map(pairs) => pairs.iter().find(|pair| pair.key == key).map(|pair| &pair.node),
            _ => None,
        }
    }

    /// Returns the index of the child that the dotted `path` starts with, and the rest of the path.
    /// Keys may contain dots.
    pub fn split_path<'p>(&self, path: &'p str) -> Option<(usize, &'p str)> {
        let after = |key: &str| {
            let rest = path.strip_prefix(key)?;
            if rest.is_empty() { Some(rest) } else { rest.strip_prefix('.') }
        };
        match &self.value {
            Value::Map(pairs) => {
                pairs.iter().enumerate().find_map(|(index, pair)| Some((index, after(&pair.key)?)))
            }
            Value::List(items) => {
                let (first, rest) = path.split_once('.').unwrap_or((path, ""));
                let index = first.parse().ok().filter(|index| *index < items.len())?;
                Some((index, rest))
            }
            _ => None,
        }
    }

    /// Returns the source position of the node at `path`, or of its nearest ancestor that appears
    /// in the text.
    pub fn position_at(&self, mut path: &str) -> SourcePosition {
        let mut current = self;
        while let Some((index, rest)) = current.split_path(path) {
            let next = match &current.value {
                Value::Map(pairs) => &pairs[index].node,
                Value::List(items) => &items[index],
                _ => unreachable!("steps lead into maps and lists"),
            };
            if next.mark.line == 0 {
                break;
            }
            current = next;
            path = rest;
        }
        current.mark
    }
}

impl Serialize for Node<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match &self.value {
            Value::Null => serializer.serialize_none(),
            Value::Bool(value) => serializer.serialize_bool(*value),
            Value::Unsigned(value) => serializer.serialize_u64(*value),
            Value::Negative(value) => serializer.serialize_i64(*value),
            Value::Real(value) => serializer.serialize_f64(*value),
            Value::Text(text) => serializer.serialize_str(text),
            Value::List(items) => serializer.collect_seq(items),
            Value::Map(pairs) => {
                serializer.collect_map(pairs.iter().map(|pair| (&pair.key, &pair.node)))
            }
        }
    }
}

/// Maximum nesting depth.
const DEPTH_MAX: u32 = 64;
/// Maximum number of values in one text, counting every expansion of an alias.
const VALUES_MAX: u32 = 6_000_000;
/// Maximum number of entries in one map, because the check for duplicate keys is quadratic.
const KEYS_MAX: usize = 512;

/// Parses `text`, which must contain exactly one document.
pub fn parse(text: &str) -> Result<Node<'_>, ReadError> {
    Builder::new(text, VALUES_MAX, Dialect::Native).document()
}

/// Parses like [`parse`], with a value limit that grows with the text. Each value takes at least 2
/// bytes, unless an alias repeats it.
pub fn parse_long(text: &str) -> Result<Node<'_>, ReadError> {
    Builder::new(
        text,
        u32::try_from(text.len() / 2).unwrap_or(u32::MAX).max(VALUES_MAX),
        Dialect::Native,
    )
    .document()
}

/// Parses JSON that this program generated, without a limit on the number of values.
pub fn parse_trusted(json: &str) -> Node<'_> {
    Builder::new(json, u32::MAX, Dialect::Native).document().expect("JSON is YAML")
}

/// Parses every document of a text that another program wrote. Merge keys are applied, and tags are
/// ignored except for `!!str` and Compose's `!reset` and `!override`. Empty documents are omitted.
pub fn parse_documents(text: &str) -> Result<Vec<Node<'_>>, ReadError> {
    Builder::new(text, VALUES_MAX, Dialect::Foreign).documents()
}

/// Returns the top-level keys of the first document that has any, up to the first syntax error.
/// They suffice to detect the file's format.
pub fn top_level_keys(text: &str) -> Vec<String> {
    let mut depth = 0;
    let mut is_key = true;
    let mut keys = Vec::new();
    for (event, _) in parser(text).map_while(Result::ok) {
        match &event {
            Event::Scalar { value, .. } if depth == 1 && is_key => keys.push(value.to_string()),
            Event::MappingStart { .. } | Event::SequenceStart { .. } => depth += 1,
            Event::MappingEnd { .. } | Event::SequenceEnd { .. } => depth -= 1,
            Event::DocumentEnd { .. } if !keys.is_empty() => break,
            _ => {}
        }
        // Nodes that end at depth 1 alternate between keys and values.
        match (depth, &event) {
            (1, Event::MappingStart { .. }) => is_key = true,
            (
                1,
                Event::Scalar { .. }
                | Event::Alias { .. }
                | Event::MappingEnd { .. }
                | Event::SequenceEnd { .. },
            ) => is_key = !is_key,
            _ => {}
        }
    }
    keys
}

/// Returns whether `text` is syntactically valid YAML.
pub fn is_yaml(text: &str) -> bool {
    parser(text).all(|event| event.is_ok())
}

/// Creates an event parser for `text`. It allows long keys, which occur in other programs' files.
fn parser(text: &str) -> Parser<'_, StrInput<'_>> {
    let mut options = Options::default();
    options.simple_key_max_lookahead = 100_000;
    Parser::new_from_str_with_options(text, options)
}

/// The origin of a text: this program's own formats, or another program's.
#[derive(Clone, Copy, PartialEq)]
enum Dialect {
    Native,
    Foreign,
}

struct Builder<'a> {
    text: &'a str,
    parser: Parser<'a, StrInput<'a>>,
    dialect: Dialect,
    /// Anchored values, each with the parser's anchor ID.
    anchors: Vec<Anchored<'a>>,
    /// Number of values read so far, counting every expansion of an alias.
    values: u32,
    /// Maximum number of values.
    max: u32,
}

struct Anchored<'a> {
    id: usize,
    /// Number of values in `node`, including itself.
    values: u32,
    /// Nesting depth of `node`.
    depth: u32,
    node: Node<'a>,
}

impl<'a> Builder<'a> {
    fn new(text: &'a str, max: u32, dialect: Dialect) -> Self {
        Self { text, parser: parser(text), dialect, anchors: Vec::new(), values: 0, max }
    }

    fn documents(mut self) -> Result<Vec<Node<'a>>, ReadError> {
        let mut documents = Vec::new();
        loop {
            let (event, span) = self.next()?;
            match event {
                Event::StreamEnd { .. } => return Ok(documents),
                Event::DocumentStart { .. } => self.anchors.clear(),
                Event::StreamStart { .. } | Event::DocumentEnd { .. } => {}
                event => documents.push(self.node(event, &span, 0)?),
            }
            documents.pop_if(|document: &mut Node| matches!(document.value, Value::Null));
        }
    }

    fn document(mut self) -> Result<Node<'a>, ReadError> {
        let mut root = None;
        loop {
            let (event, span) = self.next()?;
            match event {
                Event::StreamEnd { .. } => {
                    return root.ok_or_else(|| {
                        ReadError::at(
                            SourcePosition { line: 1, column: 1 },
                            phrase!("there is nothing here", "这里什么也没有"),
                        )
                    });
                }
                Event::DocumentStart { .. } if root.is_some() => {
                    return Err(ReadError::at(
                        start_position(&span),
                        phrase!(
                            "a second document starts here: expected one only",
                            "第二个文档从这里开始：只能有一个"
                        ),
                    ));
                }
                Event::StreamStart { .. }
                | Event::DocumentStart { .. }
                | Event::DocumentEnd { .. } => {}
                event => root = Some(self.node(event, &span, 0)?),
            }
        }
    }

    fn next(&mut self) -> Result<(Event<'a>, Span), ReadError> {
        match self.parser.next() {
            Some(Ok(next)) => Ok(next),
            Some(Err(error)) => {
                let position = SourcePosition {
                    line: error.marker().line() as u32,
                    column: error.marker().col() as u32 + 1,
                };
                let info = error.info();
                let tab = if info.contains("tab") { self.tab_from(position.line) } else { None };
                Err(match tab {
                    Some(tab) => ReadError::at(
                        tab,
                        phrase!(
                            "a tab indents this line, and others have spaces: indent all lines with spaces",
                            "这一行用制表符缩进，而其他行用空格：请统一用空格缩进"
                        ),
                    ),
                    None => ReadError::at(
                        position,
                        message!("this is not YAML: {info}", "这不是 YAML：{info}"),
                    ),
                })
            }
            None => Err(ReadError::unlocated(phrase!("the text ends here", "文本到此结束"))),
        }
    }

    /// Returns the position of the first indenting tab at or after `line`. The parser only reports
    /// the start of the token that the tab interrupts.
    fn tab_from(&self, line: u32) -> Option<SourcePosition> {
        let lines = self.text.lines().zip(1..).skip(line.saturating_sub(1) as usize);
        let mut tabs = lines.filter_map(|(text, line)| {
            let column =
                text.find(|ch: char| ch != ' ').filter(|index| text[*index..].starts_with('\t'))?;
            Some(SourcePosition { line, column: column as u32 + 1 })
        });
        tabs.next()
    }

    fn node(&mut self, event: Event<'a>, span: &Span, depth: u32) -> Result<Node<'a>, ReadError> {
        let mark = start_position(span);
        if depth > DEPTH_MAX {
            return Err(ReadError::at(
                mark,
                message!("nested more than {DEPTH_MAX} deep", "嵌套超过 {DEPTH_MAX} 层"),
            ));
        }
        self.count(1, mark)?;

        let (anchor, tag, value) = match event {
            Event::Scalar { value, style, anchor_id, tag, .. } => {
                let is_text = tag.as_ref().is_some_and(|tag| tag.suffix() == "str");
                (anchor_id, tag, if is_text { Value::Text(value) } else { scalar(value, style) })
            }
            Event::SequenceStart { anchor_id, tag, .. } => {
                (anchor_id, tag, Value::List(self.list(depth)?))
            }
            Event::MappingStart { anchor_id, tag, .. } => {
                (anchor_id, tag, Value::Map(self.map(depth)?))
            }
            Event::Alias { anchor_id: id, .. } => return self.alias(id, mark, depth),
            _ => {
                return Err(ReadError::at(mark, phrase!("a value was expected", "这里应有一个值")));
            }
        };

        let value = match tag {
            Some(tag) if self.dialect == Dialect::Native => {
                return Err(ReadError::at(
                    mark,
                    message!(
                        "tags such as {}{} are not used here",
                        "这里不能使用 {}{} 这样的标记",
                        tag.handle(),
                        tag.suffix()
                    ),
                ));
            }
            Some(tag) if MERGE_TAGS.contains(&tag.suffix()) => {
                let key = Cow::Owned(format!("!{}", tag.suffix()));
                Value::Map(vec![Pair { key, key_mark: mark, node: Node { mark, value } }])
            }
            _ => value,
        };

        let node = Node { mark, value };
        // The parser gives the ID 0 to a node without an anchor.
        if anchor > 0 {
            let (values, depth) = size(&node);
            let anchored = Anchored { id: anchor, values, depth, node: node.clone() };
            self.anchors.push(anchored);
        }
        Ok(node)
    }

    fn alias(
        &mut self,
        id: usize,
        mark: SourcePosition,
        depth: u32,
    ) -> Result<Node<'a>, ReadError> {
        let Some(index) = self.anchors.iter().rposition(|anchored| anchored.id == id) else {
            return Err(ReadError::at(
                mark,
                phrase!("this alias is inside its own anchor", "这个别名位于它所指的内容之中"),
            ));
        };
        let Anchored { values, depth: inner, .. } = self.anchors[index];
        if depth + inner > DEPTH_MAX {
            return Err(ReadError::at(
                mark,
                message!(
                    "nested more than {DEPTH_MAX} deep, by way of aliases",
                    "经别名展开后嵌套超过 {DEPTH_MAX} 层"
                ),
            ));
        }
        self.count(values, mark)?;
        Ok(self.anchors[index].node.clone())
    }

    fn list(&mut self, depth: u32) -> Result<Vec<Node<'a>>, ReadError> {
        let mut items = Vec::new();
        loop {
            match self.next()? {
                (Event::SequenceEnd { .. }, _) => return Ok(items),
                (event, span) => {
                    let index = items.len();
                    items.push(
                        self.node(event, &span, depth + 1)
                            .map_err(|error| error.with_parent_index(index))?,
                    );
                }
            }
        }
    }

    fn map(&mut self, depth: u32) -> Result<Vec<Pair<'a>>, ReadError> {
        let mut pairs: Vec<Pair<'a>> = Vec::new();
        let mut defaults = Vec::new();
        loop {
            let (event, span) = self.next()?;
            let key_mark = start_position(&span);
            let key = match event {
                Event::MappingEnd { .. } => {
                    defaults.into_iter().try_for_each(|node| merge(&mut pairs, node))?;
                    return Ok(pairs);
                }
                Event::Scalar { value, .. } => value,
                _ => {
                    return Err(ReadError::at(
                        key_mark,
                        phrase!("a key must be one word", "键必须是一个词"),
                    ));
                }
            };

            if self.dialect == Dialect::Foreign && key == MERGE_KEY {
                let (event, span) = self.next()?;
                let merged = self
                    .node(event, &span, depth + 1)
                    .map_err(|error| error.with_parent_key(MERGE_KEY))?;
                defaults.push(merged);
                continue;
            }

            if let Some(first) = pairs.iter().find(|pair| pair.key == key) {
                let line = first.key_mark.line;
                return Err(ReadError::at(
                    key_mark,
                    message!(
                        "{:?} is a duplicate key, first in line {line}",
                        "“{}”在这里出现了两次，第一次在第 {line} 行",
                        truncate_for_message(&key)
                    ),
                ));
            }
            if pairs.len() == KEYS_MAX {
                return Err(ReadError::at(
                    key_mark,
                    message!(
                        "more than {KEYS_MAX} entries in one map",
                        "一个映射中超过 {KEYS_MAX} 项"
                    ),
                ));
            }

            let (event, span) = self.next()?;
            let node =
                self.node(event, &span, depth + 1).map_err(|error| error.with_parent_key(&key))?;
            pairs.push(Pair { key, key_mark, node });
        }
    }

    fn count(&mut self, added: u32, mark: SourcePosition) -> Result<(), ReadError> {
        self.values = self.values.saturating_add(added);
        if self.values > self.max {
            Err(ReadError::at(mark, message!("more than {} values", "超过 {} 个值", self.max)))
        } else {
            Ok(())
        }
    }
}

/// The tags that control merging in Compose files. `!reset x` is read as the map `{"!reset": x}`.
const MERGE_TAGS: [&str; 2] = ["reset", "override"];
/// The YAML merge key. Its value is one or more maps that supply defaults for the enclosing map.
const MERGE_KEY: &str = "<<";

fn merge<'a>(pairs: &mut Vec<Pair<'a>>, defaults: Node<'a>) -> Result<(), ReadError> {
    match defaults.value {
        Value::Map(default_pairs) => {
            for pair in default_pairs {
                if !pairs.iter().any(|existing| existing.key == pair.key) {
                    pairs.push(pair);
                }
            }
            if pairs.len() > KEYS_MAX {
                Err(ReadError::at(
                    defaults.mark,
                    message!(
                        "more than {KEYS_MAX} entries in one map",
                        "一个映射中超过 {KEYS_MAX} 项"
                    ),
                ))
            } else {
                Ok(())
            }
        }
        Value::List(maps) => maps.into_iter().try_for_each(|node| merge(pairs, node)),
        _ => Err(ReadError::at(
            defaults.mark,
            phrase!("a map was expected here, or a list of maps", "这里应为映射，或者映射的列表"),
        )
        .with_parent_key(MERGE_KEY)),
    }
}

/// Returns the number of values in `node`, including itself, and its nesting depth.
fn size(node: &Node) -> (u32, u32) {
    let add = |(values, depth): (u32, u32), inner: &Node| {
        let (child_values, child_depth) = size(inner);
        (values + child_values, depth.max(child_depth + 1))
    };
    match &node.value {
        Value::List(items) => items.iter().fold((1, 0), add),
        Value::Map(pairs) => pairs.iter().map(|pair| &pair.node).fold((1, 0), add),
        _ => (1, 0),
    }
}

fn start_position(span: &Span) -> SourcePosition {
    SourcePosition { line: span.start.line() as u32, column: span.start.col() as u32 + 1 }
}

/// Resolves a scalar under the core schema. Quoted and block scalars are always text.
fn scalar(text: Cow<'_, str>, style: ScalarStyle) -> Value<'_> {
    if !matches!(style, ScalarStyle::Plain { .. }) {
        return Value::Text(text);
    }
    plain_scalar(text)
}

fn plain_scalar(text: Cow<'_, str>) -> Value<'_> {
    match text.as_ref() {
        "" | "~" | "null" | "Null" | "NULL" => Value::Null,
        "true" | "True" | "TRUE" => Value::Bool(true),
        "false" | "False" | "FALSE" => Value::Bool(false),
        ".inf" | ".Inf" | ".INF" | "+.inf" | "+.Inf" | "+.INF" => Value::Real(f64::INFINITY),
        "-.inf" | "-.Inf" | "-.INF" => Value::Real(f64::NEG_INFINITY),
        ".nan" | ".NaN" | ".NAN" => Value::Real(f64::NAN),
        plain => number(plain).unwrap_or(Value::Text(text)),
    }
}

/// Parses text where a number is expected, accepting numbers that were quoted, have leading zeros,
/// or have `_` between digits.
pub fn parse_lenient_number<'a>(text: &str) -> Option<Value<'a>> {
    let text = text.trim().replace('_', "");
    let unpadded = text.trim_start_matches('0');
    number(if unpadded.starts_with(|first: char| first.is_ascii_digit()) {
        unpadded
    } else {
        &text
    })
    .or_else(|| (!text.is_empty() && unpadded.is_empty()).then_some(Value::Unsigned(0)))
}

/// Parses a plain scalar as a number. `007` is just as likely a name, so it remains text until a
/// number is requested.
fn number<'a>(text: &str) -> Option<Value<'a>> {
    if text.len() > 1 && text.starts_with('0') && text.bytes().all(|digit| digit.is_ascii_digit()) {
        return None;
    }
    if let Some(digits) = text.strip_prefix("0x") {
        return u64::from_str_radix(digits, 16).ok().map(Value::Unsigned);
    }
    if let Some(digits) = text.strip_prefix("0o") {
        return u64::from_str_radix(digits, 8).ok().map(Value::Unsigned);
    }
    let starts = |c: u8| c.is_ascii_digit() || b"+-.".contains(&c);
    let numeric = |c: u8| c.is_ascii_digit() || b"+-.eE".contains(&c);
    if !text.bytes().next().is_some_and(starts) || !text.bytes().all(numeric) {
        return None;
    }
    let integer = text.parse().map(Value::Unsigned).or_else(|_| text.parse().map(Value::Negative));
    integer.ok().or_else(|| text.parse().ok().map(Value::Real))
}
