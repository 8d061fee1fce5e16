//! Generates the TypeScript declarations of all input and output types from their JSON Schemas.
//!
//! Outputs use the serialisation schema, which lists the fields that are always present. Inputs use
//! the deserialisation schema, which lists those that may be omitted. The schemas include doc
//! comments and the policies' parameters. `BLESS=1 cargo test -p switchyard-module` regenerates
//! `types.d.ts`; review the diff afterwards.

use crate::convert::{Limits, Options};
use schemars::JsonSchema;
use schemars::generate::{SchemaGenerator, SchemaSettings};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use switchyard_api::causality::Chain;
use switchyard_api::consensus::VIEW_LOG_TERMS_MAX;
use switchyard_api::export::ndjson::Line;
use switchyard_api::scenario::{Input, RunConfig, Step};
use switchyard_api::trace::RECORDED_CANDIDATES_MAX;
use switchyard_api::view::{
    FunnelView, LATENCY_BUCKETS, MAX_ITEMS_SHOWN, SERIES_BUCKETS, Span, TaskDetail, View,
};

/// Handwritten declarations that cannot be derived from the core's types.
const HEAD: &str = include_str!("typescript/head.d.ts");

/// Types whose output form differs from their input form, each with the name of the output form.
const OUTPUT_NAMES: [(&str, &str); 3] =
    [("Time", "Seconds"), ("Duration", "Seconds"), ("Bounds", "ClaimBounds")];

/// Types that are written by hand, in [`HEAD`].
const HANDWRITTEN_TYPES: [&str; 3] = ["Seconds", "Time", "Duration"];

/// Constants whose doc links are replaced by their values.
const INLINED_CONSTANTS: [(&str, usize); 5] = [
    ("MAX_ITEMS_SHOWN", MAX_ITEMS_SHOWN),
    ("VIEW_LOG_TERMS_MAX", VIEW_LOG_TERMS_MAX),
    ("RECORDED_CANDIDATES_MAX", RECORDED_CANDIDATES_MAX),
    ("SERIES_BUCKETS", SERIES_BUCKETS),
    ("LATENCY_BUCKETS", LATENCY_BUCKETS),
];

/// The maximum length of an object type on one line, and of a comment line without its markers.
const WIDTH: usize = 100;

/// The collected schemas of the output and input types.
pub struct Declarations {
    outputs: SchemaGenerator,
    inputs: SchemaGenerator,
}

impl Declarations {
    /// Declares a type that the module returns.
    pub fn declare_output<T: JsonSchema>(&mut self) {
        self.outputs.subschema_for::<T>();
    }

    /// Declares a type that the module accepts.
    pub fn declare_input<T: JsonSchema>(&mut self) {
        self.inputs.subschema_for::<T>();
    }

    /// Returns the text of all declarations, sorted by name.
    fn text(mut self) -> String {
        let mut by_name = BTreeMap::new();
        for (name, schema) in self.inputs.take_definitions(true) {
            by_name.insert(type_name(&name, false), declaration(&name, &schema, false));
        }
        for (name, schema) in self.outputs.take_definitions(true) {
            let title = type_name(&name, true);
            let declared = declaration(&name, &schema, true);
            let existing = by_name.insert(title.clone(), declared.clone());
            let by_hand = HANDWRITTEN_TYPES.contains(&&*title);
            assert!(
                by_hand || existing.is_none_or(|existing| existing == declared),
                "{title} is another thing out than in"
            );
        }
        for name in by_name.keys() {
            assert!(
                !name.ends_with(|c: char| c.is_ascii_digit()),
                "two types have the name of {name}: rename one"
            );
        }
        by_name.retain(|name, _| !HANDWRITTEN_TYPES.contains(&&**name));
        let exercise_kinds: Vec<_> =
            switchyard_solve::kinds().map(|kind| format!("{kind:?}")).collect();
        let head = HEAD.replace("KINDS", &exercise_kinds.join(" | "));
        by_name.into_values().fold(head, |text, declared| format!("{text}\n{declared}"))
    }
}

/// Returns a schema's TypeScript name: `queue_policy` becomes `QueuePolicy`.
fn type_name(name: &str, is_output: bool) -> String {
    if let Some((_, other)) =
        OUTPUT_NAMES.iter().find(|(candidate, _)| is_output && *candidate == name)
    {
        return (*other).to_owned();
    }
    let words = name.split('_').map(|word| word.chars().enumerate());
    words
        .flat_map(|word| word.map(|(index, c)| if index == 0 { c.to_ascii_uppercase() } else { c }))
        .collect()
}

fn declaration(name: &str, schema: &Value, is_output: bool) -> String {
    let writer = Writer { is_output };
    let name = type_name(name, is_output);
    let doc = doc(schema, "");
    match schema.as_object() {
        Some(object) if is_interface(object) => {
            format!("{doc}export interface {name} {}\n", writer.fields(object, ""))
        }
        _ => format!("{doc}export type {name} ={};\n", writer.variants(schema)),
    }
}

fn is_interface(schema: &Map<String, Value>) -> bool {
    schema.contains_key("properties")
        && !["oneOf", "anyOf", "allOf"].iter().any(|key| schema.contains_key(*key))
}

/// Formats the schema's description as a JSDoc comment, or returns an empty string if it has none.
fn doc(schema: &Value, indent: &str) -> String {
    let Some(text) = schema.get("description").and_then(Value::as_str) else {
        return String::new();
    };
    let text = strip_doc_links(text);
    if text.contains('\n') || text.len() + indent.len() > WIDTH {
        let paragraphs = text.split("\n\n").map(|paragraph| paragraph.replace('\n', " "));
        let lines = paragraphs.flat_map(|paragraph| wrap(&paragraph, WIDTH - indent.len()));
        let lines: String =
            lines.map(|line| format!("{indent} * {line}").trim_end().to_owned() + "\n").collect();
        format!("{indent}/**\n{lines}{indent} */\n")
    } else {
        format!("{indent}/** {text} */\n")
    }
}

fn wrap(line: &str, width: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for word in line.split(' ') {
        let last = lines.last_mut().expect("there is at least one line");
        if !last.is_empty() && last.len() + 1 + word.len() > width {
            lines.push(word.to_owned());
        } else {
            let space = if last.is_empty() { "" } else { " " };
            *last += &format!("{space}{word}");
        }
    }
    lines
}

/// Replaces rustdoc links with the items' names, or with the values of known constants.
fn strip_doc_links(text: &str) -> String {
    let mut parts = text.split("[`");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (path, rest) = part.split_once("`]").expect("a doc link has a closing bracket");
        let name = path.rsplit("::").next().unwrap_or(path);
        plain += &match INLINED_CONSTANTS.iter().find(|(constant, _)| *constant == name) {
            Some((_, value)) => format!("{value}{rest}"),
            None => format!("`{name}`{rest}"),
        };
    }
    plain.replace("`NEVER`", "`Infinity`").replace("`None`", "`null`")
}

struct Writer {
    is_output: bool,
}

impl Writer {
    /// Formats a type alias's body. A union gets one line per alternative if any is documented or
    /// there are more than three.
    fn variants(&self, schema: &Value) -> String {
        let alternatives = ["oneOf", "anyOf"].iter().find_map(|key| schema.get(key)?.as_array());
        let has_no_properties = schema.get("properties").is_none();
        match alternatives.filter(|alternatives| {
            has_no_properties
                && (alternatives.iter().any(|alternative| alternative.get("description").is_some())
                    || alternatives.len() > 3)
        }) {
            Some(alternatives) => alternatives
                .iter()
                .map(|alternative| {
                    format!("\n{}  | {}", doc(alternative, "  "), self.ty(alternative, "  "))
                })
                .collect(),
            None => format!(" {}", self.ty(schema, "")),
        }
    }

    /// Formats `schema` as a TypeScript type. `indent` is the indentation of the current line.
    fn ty(&self, schema: &Value, indent: &str) -> String {
        let Some(object) = schema.as_object() else { return "unknown".to_owned() };

        let mut parts = Vec::new();
        if let Some(name) = object.get("$ref").and_then(Value::as_str) {
            parts.push(type_name(name.rsplit('/').next().unwrap_or(name), self.is_output));
        }
        if let Some(value) = object.get("const") {
            parts.push(value.to_string());
        } else if let Some(values) = object.get("enum").and_then(Value::as_array) {
            parts.push(union(values.iter().map(Value::to_string)));
        } else if let Some(kind) = object.get("type") {
            let kinds = kind.as_array().cloned().unwrap_or_else(|| vec![kind.clone()]);
            parts.push(union(
                kinds
                    .iter()
                    .map(|kind| self.json_type(kind.as_str().unwrap_or_default(), object, indent)),
            ));
        }

        for key in ["oneOf", "anyOf"] {
            if let Some(alternatives) = object.get(key).and_then(Value::as_array) {
                parts.push(union(
                    alternatives.iter().map(|alternative| self.ty(alternative, indent)),
                ));
            }
        }
        if let Some(subschemas) = object.get("allOf").and_then(Value::as_array) {
            parts.extend(subschemas.iter().map(|part| self.ty(part, indent)));
        }

        match &*parts {
            [] => "unknown".to_owned(),
            [single] => single.clone(),
            parts => parts.iter().map(|part| parenthesise(part)).collect::<Vec<_>>().join(" & "),
        }
    }

    fn json_type(&self, kind: &str, schema: &Map<String, Value>, indent: &str) -> String {
        match kind {
            "array" => self.array(schema, indent),
            "object" if schema.contains_key("properties") => self.fields(schema, indent),
            "object" => match schema.get("additionalProperties") {
                Some(Value::Bool(false)) => "Record<string, never>".to_owned(),
                Some(value) => format!("Record<string, {}>", self.ty(value, indent)),
                None => "Record<string, unknown>".to_owned(),
            },
            "integer" | "number" => "number".to_owned(),
            plain => plain.to_owned(),
        }
    }

    fn array(&self, schema: &Map<String, Value>, indent: &str) -> String {
        if let Some(items) = schema.get("prefixItems").and_then(Value::as_array) {
            let items: Vec<_> = items.iter().map(|item| self.ty(item, indent)).collect();
            return format!("[{}]", items.join(", "));
        }
        let item =
            schema.get("items").map_or_else(|| "unknown".to_owned(), |item| self.ty(item, indent));
        let length = schema
            .get("maxItems")
            .filter(|max| schema.get("minItems") == Some(max))
            .and_then(Value::as_u64);
        match length {
            Some(length) => format!("[{}]", vec![item; length as usize].join(", ")),
            None => format!("{}[]", parenthesise(&item)),
        }
    }

    /// Formats an object's fields, on one line if they fit and have no comments.
    fn fields(&self, schema: &Map<String, Value>, indent: &str) -> String {
        let properties =
            schema.get("properties").and_then(Value::as_object).expect("the schema has properties");
        if properties.is_empty() {
            return "Record<string, never>".to_owned();
        }
        let required = schema.get("required").and_then(Value::as_array);
        let field_indent = format!("{indent}  ");
        let field = |(name, schema): (&String, &Value)| {
            let is_required =
                required.is_some_and(|required| required.iter().any(|candidate| candidate == name));
            format!(
                "{}{}: {}",
                key(name),
                if is_required { "" } else { "?" },
                self.ty(schema, &field_indent)
            )
        };
        let is_undocumented = properties.values().all(|schema| schema.get("description").is_none());
        let line = format!("{{ {} }}", properties.iter().map(field).collect::<Vec<_>>().join("; "));
        if is_undocumented && !indent.is_empty() && line.len() <= WIDTH && !line.contains('\n') {
            return line;
        }
        let fields = properties
            .iter()
            .map(|pair| format!("{}{field_indent}{};\n", doc(pair.1, &field_indent), field(pair)));
        format!("{{\n{}{indent}}}", fields.collect::<String>())
    }
}

fn union(alternatives: impl Iterator<Item = String>) -> String {
    let mut seen = Vec::new();
    for alternative in alternatives {
        if !seen.contains(&alternative) {
            seen.push(alternative);
        }
    }
    seen.join(" | ")
}

fn parenthesise(ty: &str) -> String {
    if ty.contains(" | ") && !ty.starts_with('{') { format!("({ty})") } else { ty.to_owned() }
}

fn key(name: &str) -> String {
    let plain = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    if plain { name.to_owned() } else { format!("{name:?}") }
}

#[test]
fn typescript_declarations_are_up_to_date() {
    let mut declarations = Declarations {
        outputs: SchemaSettings::draft2020_12().for_serialize().into_generator(),
        inputs: SchemaSettings::draft2020_12().for_deserialize().into_generator(),
    };
    declarations.declare_input::<RunConfig>();
    declarations.declare_input::<Input>();
    declarations.declare_input::<Step>();
    declarations.declare_input::<Options>();
    declarations.declare_input::<Limits>();

    declarations.declare_output::<View>();
    declarations.declare_output::<Line>(); // An event, with its decision's candidates.
    declarations.declare_output::<Span>();
    declarations.declare_output::<TaskDetail>();
    declarations.declare_output::<FunnelView>(); // The explanation of a placement.
    declarations.declare_output::<Chain>(); // The causes of an event.

    crate::session::declare_types(&mut declarations);
    crate::headless::declare_types(&mut declarations);
    crate::catalogue::declare_types(&mut declarations);
    crate::teaching::declare_types(&mut declarations);
    crate::timestamps::declare_types(&mut declarations);

    let generated = declarations.text();
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/types.d.ts");
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(file, &generated).expect("the file is writable");
    }

    let stored = std::fs::read_to_string(file).expect("types.d.ts is readable");
    let differs =
        generated.lines().zip(stored.lines()).find(|(generated, stored)| generated != stored);
    assert!(
        generated == stored,
        "types.d.ts is out of date; the first line that differs: {differs:?}; BLESS=1 writes it anew"
    );
}
