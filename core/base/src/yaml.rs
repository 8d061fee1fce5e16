//! YAML parsing, into a tree of values with their source positions.
//!
//! The parser is a library; this file makes a tree of its events under the core schema of YAML 1.2, so that one
//! tree serves reading, overriding by path, and finding the place of a problem that shows only later. Bounded in
//! depth and size, so that a few lines of aliases cannot grow into gigabytes. A scenario has no use for tags, merge
//! keys and documents after the first, and is told so; files of other programs may have them ([`documents`]).

mod block;
mod de;
mod error;

pub use block::block_documents;
pub use de::Reader;
pub use error::ReadError;

use crate::hint::short;
use granit_parser::{Event, Options, Parser, ScalarStyle, Span, StrInput};
use serde::{Serialize, Serializer};
use std::borrow::Cow;

/// Where something stands in a text, both counted from 1; 0 for what does not stand in it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Mark {
    pub line: u32,
    pub column: u32,
}

/// A value and its place.
#[derive(Clone, Debug)]
pub struct Node<'a> {
    pub mark: Mark,
    pub value: Value<'a>,
}

#[derive(Clone, Debug)]
pub enum Value<'a> {
    Null,
    Bool(bool),
    Unsigned(u64),
    Negative(i64),
    Real(f64),
    Text(Cow<'a, str>),
    List(Vec<Node<'a>>),
    /// In the order of the text. Invariant: no key twice.
    Map(Vec<Pair<'a>>),
}

#[derive(Clone, Debug)]
pub struct Pair<'a> {
    pub key: Cow<'a, str>,
    pub key_mark: Mark,
    pub node: Node<'a>,
}

impl<'a> Node<'a> {
    /// The value of `key`, when this is a map that has it.
    pub fn get(&self, key: &str) -> Option<&Node<'a>> {
        match &self.value {
            Value::Map(pairs) => pairs.iter().find(|pair| pair.key == key).map(|pair| &pair.node),
            _ => None,
        }
    }

    /// Where in this map or list `path` begins, and what of the path is left. Keys may have dots in them.
    pub fn split_path<'p>(&self, path: &'p str) -> Option<(usize, &'p str)> {
        let after = |key: &str| {
            let rest = path.strip_prefix(key)?;
            if rest.is_empty() { Some(rest) } else { rest.strip_prefix('.') }
        };
        match &self.value {
            Value::Map(pairs) => pairs.iter().enumerate().find_map(|(place, pair)| Some((place, after(&pair.key)?))),
            Value::List(items) => {
                let (first, rest) = path.split_once('.').unwrap_or((path, ""));
                let place = first.parse().ok().filter(|place| *place < items.len())?;
                Some((place, rest))
            }
            _ => None,
        }
    }

    /// The place of what `path` names, or of the nearest thing around it that stands in the text.
    pub fn mark_at(&self, mut path: &str) -> Mark {
        let mut here = self;
        while let Some((place, rest)) = here.split_path(path) {
            let next = match &here.value {
                Value::Map(pairs) => &pairs[place].node,
                Value::List(items) => &items[place],
                _ => unreachable!("steps lead into maps and lists"),
            };
            if next.mark.line == 0 {
                break;
            }
            here = next;
            path = rest;
        }
        here.mark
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
            Value::Map(pairs) => serializer.collect_map(pairs.iter().map(|pair| (&pair.key, &pair.node))),
        }
    }
}

/// The deepest nesting that is read.
const DEPTH_MAX: u32 = 64;
/// The most values in one text, those that aliases repeat counted each time.
const VALUES_MAX: u32 = 6_000_000;
/// The most entries of one map: keys are compared with each other.
const KEYS_MAX: usize = 512;

/// Reads the one document of `text`.
pub fn parse(text: &str) -> Result<Node<'_>, ReadError> {
    Builder::new(text, VALUES_MAX, Dialect::Own).document()
}

/// The same with a bound that grows with the text: a value takes 2 bytes or more, unless an alias repeats it.
pub fn parse_long(text: &str) -> Result<Node<'_>, ReadError> {
    Builder::new(text, u32::try_from(text.len() / 2).unwrap_or(u32::MAX).max(VALUES_MAX), Dialect::Own).document()
}

/// Reads what this program wrote itself, however much it is.
pub fn parse_own(json: &str) -> Node<'_> {
    Builder::new(json, u32::MAX, Dialect::Own).document().expect("JSON is YAML")
}

/// Reads every document of a text that another program wrote: merge keys are followed, and tags are not looked at but
/// for the one that makes a text of anything. Empty documents are left out.
pub fn documents(text: &str) -> Result<Vec<Node<'_>>, ReadError> {
    Builder::new(text, VALUES_MAX, Dialect::Foreign).documents()
}

/// The keys of the first document that has any, as far as the text can be read: enough to see what it is.
pub fn top_keys(text: &str) -> Vec<String> {
    let mut depth = 0;
    let mut is_key = true;
    let mut keys = Vec::new();
    for event in parser(text).map_while(Result::ok) {
        match &event.0 {
            Event::Scalar { value, .. } if depth == 1 && is_key => keys.push(value.to_string()),
            Event::MappingStart { .. } | Event::SequenceStart { .. } => depth += 1,
            Event::MappingEnd { .. } | Event::SequenceEnd { .. } => depth -= 1,
            Event::DocumentEnd { .. } if !keys.is_empty() => break,
            _ => {}
        }
        // What ended at this depth was a key, or the value of one.
        match (depth, &event.0) {
            (1, Event::MappingStart { .. }) => is_key = true,
            (1, Event::Scalar { .. } | Event::Alias { .. } | Event::MappingEnd { .. } | Event::SequenceEnd { .. }) => {
                is_key = !is_key
            }
            _ => {}
        }
    }
    keys
}

/// True when the parser finds no mistake.
pub fn is_yaml(text: &str) -> bool {
    parser(text).all(|event| event.is_ok())
}

/// The events of a text. Keys may be long: names of other programs are.
fn parser(text: &str) -> Parser<'_, StrInput<'_>> {
    let mut options = Options::default();
    options.simple_key_max_lookahead = 100_000;
    Parser::new_from_str_with_options(text, options)
}

/// Whose text is read.
#[derive(Clone, Copy, PartialEq)]
enum Dialect {
    Own,
    Foreign,
}

struct Builder<'a> {
    text: &'a str,
    parser: Parser<'a, StrInput<'a>>,
    dialect: Dialect,
    /// Anchored values, by the parser's numbers.
    anchors: Vec<Anchored<'a>>,
    values: u32,
    /// The most values.
    max: u32,
}

struct Anchored<'a> {
    id: usize,
    /// How many values it holds, itself included.
    values: u32,
    /// How deep they lie in it.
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
                    return root.ok_or_else(|| ReadError::at(Mark { line: 1, column: 1 }, "there is nothing here"));
                }
                Event::DocumentStart { .. } if root.is_some() => {
                    return Err(ReadError::at(mark(&span), "a second document starts here: expected one only"));
                }
                Event::StreamStart { .. } | Event::DocumentStart { .. } | Event::DocumentEnd { .. } => {}
                event => root = Some(self.node(event, &span, 0)?),
            }
        }
    }

    fn next(&mut self) -> Result<(Event<'a>, Span), ReadError> {
        match self.parser.next() {
            Some(Ok(next)) => Ok(next),
            Some(Err(error)) => {
                let place = Mark { line: error.marker().line() as u32, column: error.marker().col() as u32 + 1 };
                let info = error.info();
                Err(match info.contains("tab").then(|| self.tab_from(place.line)).flatten() {
                    Some(tab) => {
                        ReadError::at(tab, "a tab indents this line, and others have blanks: indent all with blanks")
                    }
                    None => ReadError::at(place, format!("this is not YAML: {info}")),
                })
            }
            None => Err(ReadError::unlocated("the text ends here")),
        }
    }

    /// The first tab before a line from `line` on. The parser names the place where it began to read what the tab ends.
    fn tab_from(&self, line: u32) -> Option<Mark> {
        let lines = self.text.lines().zip(1..).skip(line.saturating_sub(1) as usize);
        let mut tabs = lines.filter_map(|(text, line)| {
            let column = text.find(|letter: char| letter != ' ').filter(|place| text[*place..].starts_with('\t'))?;
            Some(Mark { line, column: column as u32 + 1 })
        });
        tabs.next()
    }

    fn node(&mut self, event: Event<'a>, span: &Span, depth: u32) -> Result<Node<'a>, ReadError> {
        let mark = mark(span);
        if depth > DEPTH_MAX {
            return Err(ReadError::at(mark, format!("nested more than {DEPTH_MAX} deep")));
        }
        self.count(1, mark)?;
        let (anchor, tag, value) = match event {
            Event::Scalar { value, style, anchor_id, tag, .. } => {
                let is_text = tag.as_ref().is_some_and(|tag| tag.suffix() == "str");
                (anchor_id, tag, if is_text { Value::Text(value) } else { scalar(value, style) })
            }
            Event::SequenceStart { anchor_id, tag, .. } => (anchor_id, tag, Value::List(self.list(depth)?)),
            Event::MappingStart { anchor_id, tag, .. } => (anchor_id, tag, Value::Map(self.map(depth)?)),
            Event::Alias { anchor_id: id, .. } => return self.alias(id, mark, depth),
            _ => return Err(ReadError::at(mark, "a value was expected")),
        };
        let value = match tag {
            Some(tag) if self.dialect == Dialect::Own => {
                return Err(ReadError::at(
                    mark,
                    format!("tags such as {}{} are not used here", tag.handle(), tag.suffix()),
                ));
            }
            Some(tag) if MERGE_TAGS.contains(&tag.suffix()) => {
                let key = Cow::Owned(format!("!{}", tag.suffix()));
                Value::Map(vec![Pair { key, key_mark: mark, node: Node { mark, value } }])
            }
            _ => value,
        };
        let node = Node { mark, value };
        if anchor > 0 {
            let (values, depth) = size(&node);
            let anchored = Anchored { id: anchor, values, depth, node: node.clone() };
            self.anchors.push(anchored);
        }
        Ok(node)
    }

    fn alias(&mut self, id: usize, mark: Mark, depth: u32) -> Result<Node<'a>, ReadError> {
        let Some(place) = self.anchors.iter().rposition(|anchored| anchored.id == id) else {
            return Err(ReadError::at(mark, "this alias is inside its own anchor"));
        };
        let Anchored { values, depth: inner, .. } = self.anchors[place];
        if depth + inner > DEPTH_MAX {
            return Err(ReadError::at(mark, format!("nested more than {DEPTH_MAX} deep, by way of aliases")));
        }
        self.count(values, mark)?;
        Ok(self.anchors[place].node.clone())
    }

    fn list(&mut self, depth: u32) -> Result<Vec<Node<'a>>, ReadError> {
        let mut items = Vec::new();
        loop {
            match self.next()? {
                (Event::SequenceEnd { .. }, _) => return Ok(items),
                (event, span) => {
                    let place = items.len();
                    items.push(self.node(event, &span, depth + 1).map_err(|error| error.within_list(place))?);
                }
            }
        }
    }

    fn map(&mut self, depth: u32) -> Result<Vec<Pair<'a>>, ReadError> {
        let mut pairs: Vec<Pair<'a>> = Vec::new();
        let mut defaults = Vec::new();
        loop {
            let (event, span) = self.next()?;
            let key_mark = mark(&span);
            let key = match event {
                Event::MappingEnd { .. } => {
                    defaults.into_iter().try_for_each(|node| merge(&mut pairs, node))?;
                    return Ok(pairs);
                }
                Event::Scalar { value, .. } => value,
                _ => return Err(ReadError::at(key_mark, "a key must be one word")),
            };
            if self.dialect == Dialect::Foreign && key == MERGE_KEY {
                let (event, span) = self.next()?;
                let merged = self.node(event, &span, depth + 1).map_err(|error| error.within(MERGE_KEY))?;
                defaults.push(merged);
                continue;
            }
            if let Some(first) = pairs.iter().find(|pair| pair.key == key) {
                let line = first.key_mark.line;
                return Err(ReadError::at(
                    key_mark,
                    format!("{:?} is a duplicate key, first in line {line}", short(&key)),
                ));
            }
            if pairs.len() == KEYS_MAX {
                return Err(ReadError::at(key_mark, format!("more than {KEYS_MAX} entries in one map")));
            }
            let (event, span) = self.next()?;
            let node = self.node(event, &span, depth + 1).map_err(|error| error.within(&key))?;
            pairs.push(Pair { key, key_mark, node });
        }
    }

    fn count(&mut self, more: u32, mark: Mark) -> Result<(), ReadError> {
        self.values = self.values.saturating_add(more);
        if self.values > self.max { Err(ReadError::at(mark, format!("more than {} values", self.max))) } else { Ok(()) }
    }
}

/// The tags by which Compose files say how a value is merged: `!reset x` is read as the map `{"!reset": x}`.
const MERGE_TAGS: [&str; 2] = ["reset", "override"];
/// The key whose value is a map, or several, that say what this one does not.
const MERGE_KEY: &str = "<<";

fn merge<'a>(pairs: &mut Vec<Pair<'a>>, defaults: Node<'a>) -> Result<(), ReadError> {
    match defaults.value {
        Value::Map(more) => {
            for pair in more {
                if !pairs.iter().any(|known| known.key == pair.key) {
                    pairs.push(pair);
                }
            }
            if pairs.len() > KEYS_MAX {
                Err(ReadError::at(defaults.mark, format!("more than {KEYS_MAX} entries in one map")))
            } else {
                Ok(())
            }
        }
        Value::List(all) => all.into_iter().try_for_each(|node| merge(pairs, node)),
        _ => Err(ReadError::at(defaults.mark, "a map was expected here, or a list of maps").within(MERGE_KEY)),
    }
}

/// How many values a node has, itself included, and how deep they lie in it.
fn size(node: &Node) -> (u32, u32) {
    let add = |(values, depth): (u32, u32), inner: &Node| {
        let (more, below) = size(inner);
        (values + more, depth.max(below + 1))
    };
    match &node.value {
        Value::List(items) => items.iter().fold((1, 0), add),
        Value::Map(pairs) => pairs.iter().map(|pair| &pair.node).fold((1, 0), add),
        _ => (1, 0),
    }
}

fn mark(span: &Span) -> Mark {
    Mark { line: span.start.line() as u32, column: span.start.col() as u32 + 1 }
}

/// The core schema: what a plain scalar is. Quoted and block scalars are text.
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

/// The number that a text is where one was expected: in quotes, with zeros before it, or with `_` between its digits.
pub fn lenient_number<'a>(text: &str) -> Option<Value<'a>> {
    let text = text.trim().replace('_', "");
    let unpadded = text.trim_start_matches('0');
    number(if unpadded.starts_with(|first: char| first.is_ascii_digit()) { unpadded } else { &text })
        .or_else(|| (!text.is_empty() && unpadded.is_empty()).then_some(Value::Unsigned(0)))
}

/// The number that a plain scalar is, if it is one. `007` is a name as often, so it stays a text until a number is asked for.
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
