//! `extends`: a service that inherits from another one, of this file or another.

use super::files::{Files, is_same_file, join};
use super::merge::{merge, value_count};
use super::project::Project;
use crate::tree::{entries, field, required, text};
use std::borrow::Cow;
use switchyard_base::hint::{hint, short};
use switchyard_base::yaml::{Node, Pair, ReadError, Value};

/// The longest chain of services of which each extends the next.
const DEPTH_MAX: usize = 16;
/// The most values that are written again, for each file.
const VALUES_MAX: usize = 1_000_000;

/// A service on the way from one that extends it.
struct Link {
    file: String,
    name: String,
}

/// Puts what the services of the file at `path` extend into them.
pub(super) fn resolve(root: &mut Node, path: &str, project: &mut Project, files: &mut Files) -> Result<(), ReadError> {
    // What is not a map is told where services are read.
    let Some(services @ Node { value: Value::Map(pairs), .. }) = field(root, "services") else { return Ok(()) };
    let mut room = VALUES_MAX;
    let mut resolved: Vec<(usize, Node)> = Vec::new();
    for (place, pair) in pairs.iter().enumerate() {
        if field(&pair.node, "extends").is_none() {
            continue;
        }
        let mut chain = Vec::new();
        let mut node = resolve_service(services, pair, path, &mut chain, project, files)
            .map_err(|error| error.within("extends").within(&pair.key).within("services"))?;
        node.mark = pair.node.mark;
        room = room.checked_sub(value_count(&node)).ok_or_else(|| {
            ReadError::at(pair.node.mark, format!("extends expands to more than {VALUES_MAX} values"))
        })?;
        resolved.push((place, node));
    }
    let Value::Map(pairs) = &mut root.value else { return Ok(()) };
    let services = pairs.iter_mut().find(|pair| pair.key == "services").map(|pair| &mut pair.node.value);
    let Some(Value::Map(services)) = services else { return Ok(()) };
    for (place, node) in resolved {
        services[place].node = node;
    }
    Ok(())
}

/// A service with all that it extends.
fn resolve_service<'a>(
    services: &Node<'a>,
    pair: &Pair<'a>,
    path: &str,
    chain: &mut Vec<Link>,
    project: &mut Project,
    files: &mut Files,
) -> Result<Node<'a>, ReadError> {
    let mut own = pair.node.clone();
    let Some(extends) = field(&pair.node, "extends") else { return Ok(own) };
    if let Value::Map(pairs) = &mut own.value {
        pairs.retain(|pair| pair.key != "extends");
    }
    chain.push(Link { file: path.to_owned(), name: pair.key.to_string() });
    if chain.len() > DEPTH_MAX {
        return Err(ReadError::at(extends.mark, format!("more than {DEPTH_MAX} services extend one another")));
    }
    let name = match extends.value {
        Value::Map(_) => required(extends, "service", text)?,
        _ => text(extends)?,
    };
    let file = field(extends, "file").map(text).transpose().map_err(|error| error.within("file"))?;
    let there = file.as_ref().map_or_else(|| path.to_owned(), |file| join(project.folder_of(path), file));
    if let Some(place) = chain.iter().position(|link| link.name == name && link.file == there) {
        let names: Vec<_> = chain[place..].iter().map(|link| &link.name).chain([&name]).map(|it| short(it)).collect();
        return Err(ReadError::at(extends.mark, format!("services extend each other: {}", names.join(" → "))));
    }
    let mut base = match file {
        None => resolve_service(services, find(services, &name, extends)?, path, chain, project, files)?,
        Some(file) => match project.load_extended_file(&there, extends.mark, files)? {
            Some(other) => {
                let none = Node { mark: other.mark, value: Value::Null };
                let services = field(&other, "services").unwrap_or(&none);
                resolve_service(services, find(services, &name, extends)?, &there, chain, project, files)?
            }
            None => {
                files.ignored.add(format!("{} extends {name} of {file}, which is not read", pair.key));
                let image = Node { mark: extends.mark, value: Value::Text(Cow::Owned(format!("{name} ({file})"))) };
                let is_named = |key| field(&own, key).is_some();
                let pairs = if is_named("image") || is_named("build") {
                    Vec::new()
                } else {
                    vec![Pair { key: Cow::Borrowed("image"), key_mark: extends.mark, node: image }]
                };
                Node { mark: extends.mark, value: Value::Map(pairs) }
            }
        },
    };
    merge(&mut base, &own);
    Ok(base)
}

fn find<'n, 'a>(services: &'n Node<'a>, name: &str, extends: &Node) -> Result<&'n Pair<'a>, ReadError> {
    let known = entries(services)?;
    known.iter().find(|other| other.key == name).ok_or_else(|| {
        let names: Vec<_> = known.iter().map(|other| other.key.as_ref()).collect();
        let there = if is_same_file(services.mark, extends.mark) { "" } else { " in that file" };
        ReadError::at(extends.mark, format!("there is no service {:?}{there}{}", short(name), hint(name, &names)))
    })
}
