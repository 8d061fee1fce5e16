//! The reader of dumps. Objects refer to each other across files, so all are parsed first and then read kind by kind.

mod admission;
mod assemble;
mod draft;
mod workload_builder;
mod owner;
mod pod;
mod prune;
mod rules;
pub(super) mod shape;
mod status;
mod storage;

pub(super) use admission::Admission;
pub(super) use draft::POD_SECURITY_LABEL;

use super::pod::Pod;
use super::sentence::Phrase;
use super::snapshot::{Refusal, Snapshot};
use owner::Owner;
use std::borrow::Cow;
use std::collections::BTreeMap;
use switchyard_base::yaml::{self, Node, ReadError};
use switchyard_import::kubernetes::object::{self, Object};
use switchyard_import::kubernetes::source;
use switchyard_import::{self as import, ForeignFile, Incoming};
use switchyard_scenario::{ScenarioError, repair_yaml};

/// The most bytes of all files together, unpacked.
pub const DUMP_LIMIT: usize = 1_000_000_000;
/// Texts from this length on are pruned before they are parsed.
const PRUNE_BYTES_MIN: usize = 200_000;
/// An ordinal that has no claims yet, for the pods of a StatefulSet in a manifest.
const NEW_ORDINAL: u32 = 1_000_000;

/// The kinds that are read, with their API groups.
pub(super) const KINDS: [(&str, &str); 17] = [
    ("Node", ""),
    ("Pod", ""),
    ("Namespace", ""),
    ("LimitRange", ""),
    ("ResourceQuota", ""),
    ("PersistentVolume", ""),
    ("PersistentVolumeClaim", ""),
    ("ReplicationController", ""),
    ("Deployment", "apps"),
    ("ReplicaSet", "apps"),
    ("StatefulSet", "apps"),
    ("DaemonSet", "apps"),
    ("Job", "batch"),
    ("PodDisruptionBudget", "policy"),
    ("PriorityClass", "scheduling.k8s.io"),
    ("StorageClass", "storage.k8s.io"),
    ("RuntimeClass", "node.k8s.io"),
];

/// A file of objects in YAML or JSON, packed by gzip or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// What errors call it.
    pub name: String,
    /// Its content.
    pub bytes: Vec<u8>,
}

/// Whether a file begins like the objects of a running cluster: with a node, with pods on nodes, or with a
/// `resourceVersion`, which manifests lack. Of a packed file the first 128 kB are enough.
pub fn is_dump(head: &[u8]) -> bool {
    let head = Incoming::new(head).and_then(|file| file.bytes(0)).unwrap_or_default();
    // Without the other bytes, UTF-16 reads like ASCII.
    let head: String =
        head.into_iter().filter(|byte| byte.is_ascii_graphic() && *byte != b'"').map(char::from).collect();
    let has = |word| head.contains(word);
    let first = head.split("kind:").skip(1).find(|kind| !kind.starts_with("List"));
    first
        .is_some_and(|kind| kind.starts_with("Node") || has("resourceVersion:") || has("kind:Node") && has("nodeName:"))
}

/// Whether a file in a folder is one to read, by its name.
pub fn is_manifest_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    [".yaml", ".yml", ".json"].iter().any(|ending| name.trim_end_matches(".gz").ends_with(ending))
}

/// An object with the name of its file.
pub(super) struct Item<'a> {
    file: &'a str,
    pub object: Object<'a, 'a>,
}

impl Item<'_> {
    /// Reads the object; an error gets its file and its place.
    fn read<T>(&self, reader: impl FnOnce(&Object) -> Result<T, ReadError>) -> Result<T, Refusal> {
        reader(&self.object)
            .map_err(|error| refusal(self.file, &self.object.locate(error.or_at(self.object.node.mark)).into()))
    }
}

impl Snapshot {
    /// Reads a cluster. Of an object that stands in the files twice, the later counts.
    ///
    /// # Errors
    /// What is wrong with a file, at its place; or that the files have no nodes.
    pub fn read(files: &[File]) -> Result<Self, Refusal> {
        if let [file] = files {
            refuse_foreign(file)?;
        }
        // A folder may hold other programs' files beside a dump, so among several files a kind only explains a failure.
        with_items(files, &mut assemble::snapshot).or_else(|error| {
            if let Refusal::File { name, .. } = &error {
                files.iter().filter(|file| file.name == *name).try_for_each(refuse_foreign)?;
            }
            Err(error)
        })
    }

    /// The first pod that a manifest describes, as this cluster would admit it, and a snapshot that knows it. The manifest
    /// may bring the claims and classes that the pod names.
    pub(super) fn admit(&self, manifest: &File) -> Result<(Self, Pod), Refusal> {
        refuse_foreign(manifest)?;
        let mut snapshot = self.clone();
        let pod = with_items(std::slice::from_ref(manifest), &mut |items| {
            items.iter().try_for_each(|item| item.read(|object| snapshot.admission.add_object(object)))?;
            let mut described = |object: &Object| {
                let ordinal = (object.kind == "StatefulSet").then_some(NEW_ORDINAL);
                let Some(mut spec) = Owner::of(object)?.next_spec(None, ordinal) else { return Ok(None) };
                // The node of a pod that kubectl printed was the scheduler's choice.
                spec.pod.node_name.take_if(|_| spec.pod.was_admitted);
                snapshot.admit_new(&spec).map(Some)
            };
            for item in items {
                if let Some(pod) = item.read(&mut described)? {
                    return Ok(pod);
                }
            }
            Err(Phrase::NoPodInManifest.with(&[&manifest.name]).into())
        })?;
        snapshot.admission.add_all_ports_and_volumes(&mut snapshot.scheduler);
        Ok((snapshot, pod))
    }
}

/// Calls `then` with the objects of the known kinds, each once. They borrow from texts that live only here.
pub(super) fn with_items<T>(files: &[File], then: &mut dyn FnMut(&[Item]) -> Result<T, Refusal>) -> Result<T, Refusal> {
    let texts = decode_files(files)?;
    let pruned: Vec<_> =
        texts.iter().map(|text| (text.len() >= PRUNE_BYTES_MIN).then(|| prune::yaml(text)).flatten()).collect();
    let mut trees = Vec::new();
    for ((file, text), pruned) in files.iter().zip(&texts).zip(&pruned) {
        trees.push(parse(text, pruned.as_deref()).map_err(|error| refusal(&file.name, &error))?);
    }
    then(&items(files, &trees)?)
}

fn refuse_foreign(file: &File) -> Result<(), Refusal> {
    ForeignFile::refuse(&file.bytes)
        .map_err(|kind| Refusal::File { name: file.name.clone(), problem: kind.to_string() })
}

fn decode_files(files: &[File]) -> Result<Vec<Cow<'_, str>>, Refusal> {
    let mut texts = Vec::new();
    let mut left = DUMP_LIMIT;
    for File { name, bytes } in files {
        let too_large = || Phrase::TooLarge.with(&[&(DUMP_LIMIT / 1_000_000)]);
        let text = if bytes.starts_with(b"\x1f\x8b") {
            let bytes = Incoming::new(&bytes[..]).and_then(|file| file.bytes(left + 1));
            let bytes = bytes.map_err(|error| refusal(name, &ScenarioError::without_position(error.to_string())))?;
            left = left.checked_sub(bytes.len()).ok_or_else(too_large)?;
            import::decode_text(&bytes).map(|text| Cow::Owned(text.into_owned()))
        } else {
            left = left.checked_sub(bytes.len()).ok_or_else(too_large)?;
            import::decode_text(bytes)
        };
        let text = text.map_err(|error| refusal(name, &error))?;
        texts.push(if text.len() < PRUNE_BYTES_MIN { Cow::Owned(repair_yaml(&text).into_owned()) } else { text });
    }
    Ok(texts)
}

/// Pruning can break an unusual text, such as one with an anchor in a part that is dropped: then the whole is parsed.
fn parse<'a>(text: &'a str, pruned: Option<&'a str>) -> Result<Vec<Node<'a>>, ScenarioError> {
    let whole = || yaml::documents(text).map_err(|error| source::explain(text, error.into()));
    match pruned {
        Some(pruned) => yaml::block_documents(pruned).or_else(|| yaml::documents(pruned).ok()).map_or_else(whole, Ok),
        None if text.len() >= PRUNE_BYTES_MIN => prune::json(text).map_or_else(whole, Ok),
        // Only the parser of YAML knows lines, and only that of JSON takes documents without `---` between them.
        None => whole().or_else(|error| prune::json(text).ok_or(error)),
    }
}

fn items<'a>(files: &'a [File], trees: &'a [Vec<Node<'a>>]) -> Result<Vec<Item<'a>>, Refusal> {
    let mut items = Vec::new();
    let mut places = BTreeMap::new();
    for (file, documents) in files.iter().zip(trees) {
        for object in object::objects(documents).map_err(|error| refusal(&file.name, &error.into()))? {
            // Operators have kinds of the same names in groups of their own.
            if !KINDS
                .iter()
                .any(|(kind, group)| *kind == object.kind && (object.group.is_empty() || *group == object.group))
            {
                continue;
            }
            let item = Item { file: &file.name, object };
            match *places.entry(item.read(|object| object.key())?).or_insert(items.len()) {
                place if place < items.len() => items[place] = item,
                _ => items.push(item),
            }
        }
    }
    Ok(items)
}

fn refusal(file: &str, error: &ScenarioError) -> Refusal {
    Refusal::File { name: file.to_owned(), problem: error.to_string() }
}
