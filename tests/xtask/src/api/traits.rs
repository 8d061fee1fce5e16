//! Generates code for the API compatibility check from rustdoc's JSON. The code uses a trait from
//! both sides: as a caller of all its methods, and as an implementor of only the required ones.

use serde_json::Value;

use super::docs::{Item, json_array};
use super::generics::Generics;
use super::types::{TypeWriter, angle_brackets, has_placeholder};
use super::{ApiUse, calls};

pub fn uses(types: &TypeWriter, path: &str, item: Item) -> Vec<ApiUse> {
    let trait_json = item.details();
    let generics = Generics::new(types, item);
    let bound = format!("{path}{}", angle_brackets(&generics.arguments));
    let mut caller = generics.clone();
    caller.parameters.push(format!("This: {bound}"));
    let mut uses = calls::member_uses(types, item, &caller, &format!("<This as {bound}>"), "This");
    // A second implementation would conflict with a blanket implementation.
    let is_blanket = |block: Item| block.details()["for"]["generic"].is_string();
    if !item.children(&trait_json["implementations"]).any(is_blanket) {
        uses.push(ApiUse {
            subject: format!("impl {bound}"),
            source: implementation(types, &bound, item, generics),
        });
    }
    uses
}

/// Writes an implementation that stops compiling when the trait gains a required item, a supertrait
/// or a stricter bound.
///
/// The implementing type is generic, so it can assume the released bounds without having to meet
/// them. It holds raw pointers, so it is neither `Send` nor `Sync` by itself.
fn implementation(
    types: &TypeWriter,
    bound: &str,
    item: Item,
    mut generics: Generics,
) -> Option<String> {
    let trait_json = item.details();
    let mut arguments = vec!["This".to_owned()];
    let mut members = Vec::new();
    for member in item.children(&trait_json["items"]) {
        let name = member.name();
        match member.kind_and_details() {
            ("function", function) if function["has_body"] == false => {
                members.push(method(types, member)?)
            }
            ("assoc_const", constant) if constant["value"].is_null() => {
                members.push(format!(
                    "const {name}: {} = unreachable!();",
                    types.type_source(member, &constant["type"])
                ));
            }
            ("assoc_type", associated) => {
                generics
                    .predicates
                    .push(format!("{name}: {}", types.bounds(member, &associated["bounds"])));
                arguments.push(name.to_owned());
                members.push(format!("type {name} = {name};"));
            }
            _ => {}
        }
    }

    generics.parameters.extend_from_slice(&arguments);
    generics.predicates.push(format!("Self: {}", types.bounds(item, &trait_json["bounds"])));
    let pointers: String = arguments.iter().map(|name| format!("*const {name},")).collect();
    let header = generics.header("impl", &format!(" {bound} for Implementor<({pointers})>"))?;
    let source = format!("struct Implementor<T>(T); {header} {{ {} }}", members.join(" "));

    // A `_` in place of a name would not compile in a signature.
    (!has_placeholder(&source)).then_some(source)
}

fn method(types: &TypeWriter, function: Item) -> Option<String> {
    let signature = &function.details()["sig"];
    // An input is a pair of a name and a type.
    let parameter = |(index, input): (usize, &Value)| {
        let name = if input[0] == "self" { "self".to_owned() } else { format!("_x{index}") };
        format!("{name}: {}", types.type_source(function, &input[1]))
    };
    let parameters: Vec<_> =
        json_array(&signature["inputs"]).iter().enumerate().map(parameter).collect();
    let rest = format!(
        "({}) -> {}",
        parameters.join(", "),
        types.type_source(function, &signature["output"])
    );
    let header =
        Generics::new(types, function).header(&format!("fn {}", function.name()), &rest)?;
    Some(format!("{header} {{ any() }}"))
}
