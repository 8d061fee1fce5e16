//! The objects of a file, in whatever way it holds them: in documents, in lists and templates of other objects, and in
//! the maps and arrays of them that programs print.

use super::source;
use super::value::at;
use crate::tree::{entries, field, items, read, required, text, unexpected};
use switchyard_base::yaml::{Node, ReadError, Value};

/// The label that tells the ReplicaSets of a Deployment apart.
pub const REVISION_LABEL: &str = "pod-template-hash";
/// The labels in which the pods of a StatefulSet differ: name, ordinal and revision.
pub const PER_POD_LABELS: [&str; 3] =
    ["statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index", "controller-revision-hash"];
/// The deepest nesting of lists that is read.
const DEPTH_MAX: usize = 4;

/// One object, and where it stands.
pub struct Object<'n, 'a> {
    pub node: &'n Node<'a>,
    pub kind: String,
    /// What defines the kind: `apps` of `apps/v1`; empty for Kubernetes' core.
    pub group: String,
    /// The keys and places that lead to it.
    path: Vec<String>,
}

/// What names an object in a file.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    pub namespace: String,
    pub kind: String,
    pub name: String,
}

impl Object<'_, '_> {
    /// An error in this object, seen from the file.
    pub fn locate(&self, error: ReadError) -> ReadError {
        locate(&self.path, error)
    }

    /// Its name, which has to be there, or the beginning of it that its cluster would complete.
    pub fn name(&self) -> Result<String, ReadError> {
        let name = required(self.node, "metadata", |metadata| match read(metadata, "name", text)? {
            Some(name) => Ok(Some(name)),
            None => Ok(read(metadata, "generateName", text)?.map(|start| start.trim_end_matches('-').to_owned())),
        })?;
        let name = name.filter(|name| !name.is_empty());
        name.ok_or_else(|| ReadError::at(self.node.mark, "\"name\" is missing").within("metadata"))
    }

    pub fn namespace(&self) -> Result<String, ReadError> {
        let said = read(self.node, "metadata", |metadata| read(metadata, "namespace", text))?;
        Ok(said.flatten().filter(|name| !name.is_empty()).unwrap_or_else(|| "default".to_owned()))
    }

    pub fn key(&self) -> Result<Key, ReadError> {
        Ok(Key { namespace: self.namespace()?, kind: self.kind.clone(), name: self.name()? })
    }

    /// What made it and looks after it.
    pub fn owner(&self) -> Result<Option<Key>, ReadError> {
        let Some(owners) = field(self.node, "metadata").and_then(|metadata| field(metadata, "ownerReferences")) else {
            return Ok(None);
        };
        let controls =
            |owner: &&Node| field(owner, "controller").is_some_and(|it| matches!(it.value, Value::Bool(true)));
        let Some(owner) = items(owners)?.iter().find(controls) else { return Ok(None) };
        let key = |owner| {
            Ok(Key {
                namespace: self.namespace()?,
                kind: required(owner, "kind", text)?,
                name: required(owner, "name", text)?,
            })
        };
        key(owner).map(Some).map_err(|error: ReadError| error.within("ownerReferences").within("metadata"))
    }

    /// The Deployment of a pod whose `owner` is a ReplicaSet, which is named after it and the hash of its template.
    pub fn deployment(&self, owner: &Key) -> Option<Key> {
        let hash = text(at(self.node, &["metadata", "labels", REVISION_LABEL])?).ok()?;
        let name = owner.name.strip_suffix(&hash)?.strip_suffix('-')?;
        (owner.kind == "ReplicaSet").then(|| Key {
            kind: "Deployment".to_owned(),
            name: name.to_owned(),
            namespace: owner.namespace.clone(),
        })
    }
}

/// Every object of these documents.
pub fn objects<'n, 'a>(documents: &'n [Node<'a>]) -> Result<Vec<Object<'n, 'a>>, ReadError> {
    let mut found = Vec::new();
    for (place, document) in documents.iter().enumerate() {
        let mut path = if documents.len() > 1 { vec![format!("document {}", place + 1)] } else { Vec::new() };
        // Where something is wrong, the path still leads there.
        add(document, None, &mut path, 0, &mut found).map_err(|error| locate(&path, error))?;
    }
    Ok(found)
}

fn locate(path: &[String], error: ReadError) -> ReadError {
    path.iter().rev().fold(error, |error, step| error.within(step))
}

/// Adds an object, or all that it holds. `kind` is what those in a list are that do not say it.
fn add<'n, 'a>(
    node: &'n Node<'a>,
    kind: Option<&str>,
    path: &mut Vec<String>,
    depth: usize,
    found: &mut Vec<Object<'n, 'a>>,
) -> Result<(), ReadError> {
    if depth > DEPTH_MAX {
        return Err(ReadError::at(node.mark, "Lists are nested too deeply"));
    }
    let mut inner = |list: &'n Node<'a>, kind: Option<&str>, path: &mut Vec<String>| {
        for (place, item) in items(list)?.iter().enumerate().filter(|(_, item)| !matches!(item.value, Value::Null)) {
            path.push(place.to_string());
            add(item, kind, path, depth + 1, found)?;
            path.pop();
        }
        Ok(())
    };
    match &node.value {
        Value::List(_) => return inner(node, kind, path),
        Value::Map(_) => {}
        _ => return Err(unexpected(node, "an object with its kind")),
    }
    let said = read(node, "kind", text)?;
    let Some(kind) = said.or_else(|| kind.map(str::to_owned)) else {
        return add_named(node, path, depth, found);
    };
    let list = match kind.as_str() {
        "Template" => Some("objects"),
        _ if kind.ends_with("List") => Some("items"),
        _ => None,
    };
    if let Some((key, list)) = list.and_then(|key| Some((key, node.get(key)?))) {
        path.push(key.to_owned());
        let one = kind.strip_suffix("List").filter(|one| !one.is_empty());
        inner(list, one, path)?;
        path.pop();
        return Ok(());
    }
    let version = read(node, "apiVersion", text)?.unwrap_or_default();
    let group = version.split_once('/').map_or("", |(group, _)| group).to_owned();
    found.push(Object { node, kind, group, path: path.clone() });
    Ok(())
}

/// Adds the objects of a map that has them by names of its own, as programs print them that were written in Jsonnet.
fn add_named<'n, 'a>(
    node: &'n Node<'a>,
    path: &mut Vec<String>,
    depth: usize,
    found: &mut Vec<Object<'n, 'a>>,
) -> Result<(), ReadError> {
    let pairs = entries(node)?;
    let holds = |node: &Node| match &node.value {
        Value::Map(_) => node.get("kind").is_some(),
        Value::List(items) => !items.is_empty() && items.iter().all(|item| item.get("kind").is_some()),
        _ => false,
    };
    if pairs.is_empty() || !pairs.iter().all(|pair| holds(&pair.node)) {
        let missing = || ReadError::at(node.mark, "\"kind\" is missing");
        return Err(source::explain_map(node).unwrap_or_else(missing));
    }
    for pair in pairs {
        path.push(pair.key.to_string());
        add(&pair.node, None, path, depth + 1, found)?;
        path.pop();
    }
    Ok(())
}
