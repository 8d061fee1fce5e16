//! Mutations of valid inputs.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use serde_json::{Value, json};

/// Strings that are dangerous if interpreted as markup, as a script, or as part of a file format.
const HOSTILE: [&str; 16] = [
    "<script>alert(1)</script>",
    "\"><img src=x onerror=alert(1)>",
    "'><svg/onload=alert(1)>",
    "</title></desc><foreignObject><iframe src=javascript:alert(1)>",
    "]]><!--",
    "javascript:alert(1)",
    "&#60;b&#62;&amp;&x;",
    "{{constructor}}${1}",
    "\u{0}\u{1}\u{1b}[2J",
    "\u{202e}\u{feff}\u{fffe}\u{ffff}",
    "url(https://example.org/a)",
    "@import 'a';}</style>",
    "__proto__",
    "\r\n\r\n- {a: &a [*a, *a]}",
    "99999999999999999999999",
    "",
];

/// Generates one of the dangerous strings, an arbitrary string, or the two concatenated.
pub fn hostile_string() -> impl Strategy<Value = String> {
    let dangerous = || select(HOSTILE.map(str::to_owned).to_vec());
    prop_oneof![3 => dangerous(), 1 => any::<String>(), 1 => (dangerous(), any::<String>()).prop_map(|(prefix, suffix)| prefix + &suffix)]
}

/// Generates one of the `valid` strings with one to four mutations.
pub fn mutated_text(valid: Vec<String>) -> impl Strategy<Value = String> {
    let change = (0..6_u8, any::<Index>(), any::<Index>(), hostile_string());
    (select(valid), vec(change, 1..5)).prop_map(|(valid, changes)| {
        let mut chars: Vec<char> = valid.chars().collect();
        for (kind, from, to, piece) in changes {
            let a = from.index(chars.len() + 1);
            let b = to.index(chars.len() + 1);
            let (a, b) = (a.min(b), a.max(b));
            match kind {
                0 => chars.truncate(b),
                1 => drop(chars.drain(a..b.min(a + 3))),
                2 => drop(chars.splice(a..a, piece.chars())),
                3 => drop(chars.splice(a..b.min(a + 1), piece.chars().take(1))),
                4 => drop(chars.splice(a..b.min(a + 8), piece.chars())),
                _ => {
                    let part: Vec<_> = chars[a..b.min(a + 20)].to_vec();
                    chars.splice(b..b, part);
                }
            }
        }
        chars.into_iter().collect()
    })
}

/// Generates a JSON value that a parser is unlikely to expect.
fn unexpected_value() -> impl Strategy<Value = Value> {
    let edge_cases = [
        json!(null),
        json!(true),
        json!(-1),
        json!(0),
        json!(3),
        json!(0.5),
        json!(1e308),
        json!(u64::MAX),
        json!([]),
        json!({}),
        json!([[[[[[]]]]]]),
        json!({ "a": { "b": [1] } }),
        json!("1us"),
        json!("2h"),
        json!("1e9s"),
        json!("long ".repeat(1_000)),
    ];
    prop_oneof![2 => select(edge_cases.to_vec()), 1 => hostile_string().prop_map(Value::String)]
}

/// Generates one of the `valid` JSON documents with one to three values replaced, removed or added.
pub fn mutated_json(valid: Vec<Value>) -> impl Strategy<Value = Value> {
    (select(valid), vec((0..4_u8, any::<Index>(), unexpected_value()), 1..4)).prop_map(
        |(mut content, changes)| {
            for (kind, position, replacement) in changes {
                let mut position = position.index(count_values(&content));
                mutate_at(&mut content, &mut position, kind, &replacement);
            }
            content
        },
    )
}

fn count_values(value: &Value) -> usize {
    1 + match value {
        Value::Array(items) => items.iter().map(count_values).sum(),
        Value::Object(fields) => fields.values().map(count_values).sum::<usize>(),
        _ => 0,
    }
}

/// Mutates the nested value at pre-order index `position`, which counts down and becomes
/// `usize::MAX` once it is reached. `kind` 0 removes the value, 1 adds an item to a non-empty array
/// or an object, and any other case replaces it. Returns whether the caller must remove `value`
/// from its parent.
fn mutate_at(value: &mut Value, position: &mut usize, kind: u8, replacement: &Value) -> bool {
    if *position == 0 {
        *position = usize::MAX;
        match (kind, &mut *value) {
            (0, _) => return true,
            (1, Value::Array(items)) if !items.is_empty() => items.push(items[0].clone()),
            (1, Value::Object(fields)) => {
                drop(fields.insert(
                    replacement.as_str().unwrap_or("added").to_owned(),
                    replacement.clone(),
                ))
            }
            _ => *value = replacement.clone(),
        }
        return false;
    }

    *position -= 1;
    match value {
        Value::Array(items) => {
            for index in 0..items.len() {
                if *position == usize::MAX {
                    break;
                }
                if mutate_at(&mut items[index], position, kind, replacement) {
                    items.remove(index);
                    break;
                }
            }
        }
        Value::Object(fields) => {
            let keys: Vec<_> = fields.keys().cloned().collect();
            for key in keys {
                if *position == usize::MAX {
                    break;
                }
                if mutate_at(&mut fields[&key], position, kind, replacement) {
                    fields.remove(&key);
                    break;
                }
            }
        }
        _ => {}
    }
    false
}

/// Encodes `content` as a share link (a run packed into a URL fragment) that passes all checks of
/// the link format.
pub fn encode_link(format: &str, content: &str) -> String {
    let text = URL_SAFE_NO_PAD.encode(compress_to_vec_zlib(content.as_bytes(), 1));
    format!("{format}.{}.{text}", text.len())
}

/// Decodes the JSON content of a valid link.
pub fn decode_link_content(link: &str) -> Value {
    let text = link.rsplit('.').next().expect("a link has parts");
    let packed = URL_SAFE_NO_PAD.decode(text).expect("the unmutated link is valid");
    let json = decompress_to_vec_zlib(&packed).expect("the unmutated link is valid");
    serde_json::from_slice(&json).expect("the unmutated link is valid")
}
