//! The label of a vertex as Graphviz shows it, on one line.

use super::parser::{Graph, Vertex};
use std::collections::BTreeSet;

/// Returns a unique name for each vertex. Repeated labels get a number appended.
pub(super) fn unique_names(graph: &Graph) -> Vec<String> {
    let mut taken = BTreeSet::new();
    let mut counts = std::collections::BTreeMap::new();
    let name = |vertex: &Vertex| {
        let name = display_name(vertex, &graph.name);
        if taken.insert(name.clone()) {
            return name;
        }
        let count = counts.entry(name.clone()).or_insert(1);
        loop {
            *count += 1;
            let numbered = format!("{name} ({count})");
            if taken.insert(numbered.clone()) {
                return numbered;
            }
        }
    };
    graph.vertices.iter().map(name).collect()
}

fn display_name(vertex: &Vertex, graph: &str) -> String {
    let value = |key: &str| vertex.attributes.get(key).map(|(value, _)| value.as_str());
    let is_record =
        value("shape").is_some_and(|shape| shape.to_ascii_lowercase().ends_with("record"));
    let labels = [value("label"), value("xlabel"), Some(vertex.name.as_str())];
    let mut texts = labels
        .into_iter()
        .flatten()
        .map(|label| one_line(&unescape(label, &vertex.name, graph, is_record)));
    texts.find(|text| !text.is_empty()).unwrap_or_else(|| "?".to_owned())
}

/// Expands the escapes in `label`: `\N` is the vertex name, `\G` the graph name, and `\n`, `\l` and
/// `\r` end a line. A record label, such as `{<in> align|{reads|index}}`, yields the text of its
/// fields without their ports.
fn unescape(label: &str, vertex: &str, graph: &str, is_record: bool) -> String {
    let mut text = String::with_capacity(label.len());
    let mut in_port = false;
    let mut chars = label.chars();
    while let Some(ch) = chars.next() {
        match ch {
            '\\' => match chars.next() {
                Some('N') => text.push_str(vertex),
                Some('G') => text.push_str(graph),
                Some('n' | 'l' | 'r') => text.push('\n'),
                Some(other) => text.push(other),
                None => {}
            },
            '<' | '>' if is_record => in_port = ch == '<',
            _ if in_port => {}
            '{' | '}' | '|' if is_record => text.push(' '),
            other => text.push(other),
        }
    }
    text
}

fn one_line(text: &str) -> String {
    text.split(|ch: char| ch.is_whitespace() || ch.is_control())
        .filter(|word| !word.is_empty())
        .collect::<Vec<_>>()
        .join(" ")
}

/// Returns the plain text of an HTML label such as `<b>align</b><br/>A`, with tags replaced by
/// spaces and entities decoded.
pub(super) fn html_text(html: &str) -> String {
    let mut text = String::with_capacity(html.len());
    let mut rest = html;
    while let Some(start) = rest.find(['<', '&']) {
        text.push_str(&rest[..start]);
        rest = &rest[start..];
        let (end, replacement) = if rest.starts_with('<') {
            (rest.find('>').map_or(rest.len(), |end| end + 1), Some(' '))
        } else {
            // An entity has at most 10 bytes, so a later semicolon does not belong to this `&`.
            match rest.find(';').filter(|end| *end < 10) {
                Some(end) => (end + 1, decode_entity(&rest[1..end])),
                None => (1, Some('&')),
            }
        };
        text.extend(replacement);
        rest = &rest[end..];
    }
    text + rest
}

fn decode_entity(name: &str) -> Option<char> {
    match name {
        "lt" => Some('<'),
        "gt" => Some('>'),
        "amp" => Some('&'),
        "quot" => Some('"'),
        "apos" => Some('\''),
        "nbsp" => Some(' '),
        _ => {
            let code = name.strip_prefix('#')?;
            let number = match code.strip_prefix(['x', 'X']) {
                Some(digits) => u32::from_str_radix(digits, 16),
                None => code.parse(),
            };
            char::from_u32(number.ok()?)
        }
    }
}
