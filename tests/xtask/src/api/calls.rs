//! Writes Rust source that calls each public function and method in rustdoc's JSON, with the types
//! and bounds of its signature. The source stops compiling if the API breaks.

use super::ApiUse;
use super::docs::{Item, json_array};
use super::generics::Generics;
use super::types::{TypeWriter, angle_brackets, has_placeholder};

/// Generates code that uses the methods and constants of a trait or an `impl` block. `prefix` is
/// their path, and `owner` replaces `Self`.
pub fn member_uses(
    types: &TypeWriter,
    block: Item,
    generics: &Generics,
    prefix: &str,
    owner: &str,
) -> Vec<ApiUse> {
    let use_member = |member: Item| {
        let path = format!("{prefix}::{}", member.name());
        let source = match member.kind() {
            "function" => caller_source(types, &path, member, generics),
            "assoc_const" => generics
                .header("fn f", "()")
                .map(|header| format!("{header} {{ let _ = {path}; }}")),
            _ => return None,
        };
        Some(ApiUse { subject: path, source: source.map(|source| source.replace("Self", owner)) })
    };
    block
        .children(&block.details()["items"])
        .filter(|member| member.is_public_api())
        .filter_map(use_member)
        .collect()
}

/// Writes a caller that is as generic as `function`. Returns `None` if a bound has no stable public
/// path.
pub fn caller_source(
    types: &TypeWriter,
    path: &str,
    function: Item,
    outer: &Generics,
) -> Option<String> {
    let signature = &function.details()["sig"];
    let mut parameters = Vec::new();
    let mut arguments = Vec::new();
    for (index, input) in json_array(&signature["inputs"]).iter().enumerate() {
        // An input is a pair of a name and a type.
        let input = types.type_source(function, &input[1]);
        // A type with a `_` placeholder is allowed only in a function's body.
        if has_placeholder(&input) && !input.contains("(impl ") {
            arguments.push(format!("any::<{input}>()"));
        } else {
            parameters.push(format!("x{index}: {input}"));
            arguments.push(format!("x{index}"));
        }
    }
    let generics = Generics::new(types, function).with_outer(outer);
    let header = generics.header("fn f", &format!("({})", parameters.join(", ")))?;
    let separator = if generics.arguments.is_empty() { "" } else { "::" };
    let callee = format!("{path}{separator}{}", angle_brackets(&generics.arguments));
    let output = types.type_source(function, &signature["output"]);
    let output = if output.contains("(impl ") { "_" } else { &output };
    Some(format!("{header} {{ let _: {output} = {callee}({}); }}", arguments.join(", ")))
}
