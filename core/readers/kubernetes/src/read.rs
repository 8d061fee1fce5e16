//! Reading of Kubernetes cluster dumps. Objects refer to each other across files, so all files are
//! parsed first and the objects are then read kind by kind.

mod admission;
mod assemble;
mod census;
mod manifest;
mod pod_draft;
mod workload_builder;
mod owner;
mod pod;
mod prune;
mod node_and_budget;
pub(super) mod shape; // The schema of the fields that the analysis uses.
mod status;
mod storage;

pub(super) use admission::Admission;
pub(super) use manifest::ManifestWorkload;
pub(super) use pod_draft::POD_SECURITY_LABEL;

use super::sentence::Phrase;
use super::snapshot::{ClusterError, Snapshot};
use std::borrow::Cow;
use std::collections::BTreeMap;
use switchyard_algorithms::kube::ValidationError;
use switchyard_base::yaml::{self, Node, ReadError};
use switchyard_import::kubernetes::object::{self, Object};
use switchyard_import::kubernetes::{json_stream, source};
use switchyard_import::{self as import, InputStream, UnsupportedFormat};
use switchyard_scenario::{ScenarioError, repair_yaml};
use switchyard_text::Message;

/// Maximum total size of all input files after decompression, in bytes.
pub const DUMP_LIMIT: usize = 1_000_000_000;
/// Minimum text length, in bytes, at which unused fields are pruned before parsing.
const PRUNE_BYTES_MIN: usize = 200_000;

/// The kinds that are read, with their API groups.
pub(super) const KINDS: [(&str, &str); 19] = [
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
    ("CronJob", "batch"),
    ("PodDisruptionBudget", "policy"),
    ("PriorityClass", "scheduling.k8s.io"),
    ("StorageClass", "storage.k8s.io"),
    ("RuntimeClass", "node.k8s.io"),
    ("DeviceClass", "resource.k8s.io"),
];

/// A YAML or JSON file of Kubernetes objects, optionally gzip-compressed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct File {
    /// The file name to show in error messages.
    pub name: String,
    /// The contents of the file.
    pub bytes: Vec<u8>,
}

/// Returns whether `head`, the start of a file, looks like a dump of a running cluster: it begins
/// with a node, has pods on nodes, or has a `resourceVersion`, which manifests lack. The first 128
/// kB of a compressed file are enough.
pub fn is_dump(head: &[u8]) -> bool {
    let head = InputStream::new(head).and_then(|file| file.bytes(0)).unwrap_or_default();
    // Dropping the non-printable bytes makes UTF-16 text look like ASCII.
    let head: String = head
        .into_iter()
        .filter(|byte| byte.is_ascii_graphic() && *byte != b'"')
        .map(char::from)
        .collect();
    let has = |word| head.contains(word);
    let first = head.split("kind:").skip(1).find(|kind| !kind.starts_with("List"));
    first.is_some_and(|kind| {
        kind.starts_with("Node") || has("resourceVersion:") || has("kind:Node") && has("nodeName:")
    })
}

/// Returns whether a file found in a folder should be read, judging by its extension.
pub fn is_manifest_name(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    [".yaml", ".yml", ".json"].iter().any(|ending| name.trim_end_matches(".gz").ends_with(ending))
}

/// An object with the name of its file.
pub(super) struct FileObject<'a> {
    file: &'a str,
    pub object: Object<'a, 'a>,
}

impl FileObject<'_> {
    /// Runs `reader` on the object, and adds the file name and position (by default the YAML node's
    /// `mark`) to any error.
    fn read<T>(
        &self,
        reader: impl FnOnce(&Object) -> Result<T, ReadError>,
    ) -> Result<T, ClusterError> {
        reader(&self.object).map_err(|error| {
            file_error(
                self.file,
                &self
                    .object
                    .locate_error(error.with_fallback_position(self.object.node.mark))
                    .into(),
            )
        })
    }
}

impl Snapshot {
    /// Reads a cluster from `files`. If an object appears twice, the later one wins.
    ///
    /// # Errors
    /// Returns an error if a file is invalid, with the position of the problem, or if the files
    /// contain no nodes.
    pub fn read(files: &[File]) -> Result<Self, ClusterError> {
        if let [file] = files {
            reject_unsupported_format(file)?;
        }
        // A folder may contain other programs' files next to a dump. With several files, a foreign
        // format is therefore reported only for a file that failed to load.
        with_items(files, &mut assemble::snapshot).or_else(|error| {
            if let ClusterError::File { name, .. } = &error {
                files
                    .iter()
                    .filter(|file| file.name == *name)
                    .try_for_each(reject_unsupported_format)?;
            }
            Err(error)
        })
    }
}

/// Calls `callback` with the deduplicated objects of the supported kinds. The objects borrow from
/// texts that live only for this call.
pub(super) fn with_items<T>(
    files: &[File],
    callback: &mut dyn FnMut(&[FileObject]) -> Result<T, ClusterError>,
) -> Result<T, ClusterError> {
    let texts = decode_files(files)?;
    let pruned: Vec<_> = texts
        .iter()
        .map(|text| if text.len() >= PRUNE_BYTES_MIN { prune::yaml(text) } else { None })
        .collect();
    let mut trees = Vec::new();
    for ((file, text), pruned) in files.iter().zip(&texts).zip(&pruned) {
        trees.push(parse(text, pruned.as_deref()).map_err(|error| file_error(&file.name, &error))?);
    }
    callback(&items(files, &trees, is_read_kind)?)
}

/// Returns whether `object` is of one of the `KINDS`. Operators define kinds with the same names in
/// their own API groups.
fn is_read_kind(object: &Object) -> bool {
    KINDS.iter().any(|(kind, group)| {
        *kind == object.kind && (object.group.is_empty() || *group == object.group)
    })
}

fn reject_unsupported_format(file: &File) -> Result<(), ClusterError> {
    UnsupportedFormat::reject_if_detected(&file.bytes)
        .map_err(|kind| ClusterError::File { name: file.name.clone(), problem: kind.to_string() })
}

fn decode_files(files: &[File]) -> Result<Vec<Cow<'_, str>>, ClusterError> {
    let mut texts = Vec::new();
    let mut remaining_bytes = DUMP_LIMIT;
    for File { name, bytes } in files {
        let too_large = || Phrase::TooLarge.with(&[&(DUMP_LIMIT / 1_000_000)]);
        // These two bytes are gzip's magic number.
        let text = if bytes.starts_with(b"\x1f\x8b") {
            let bytes =
                InputStream::new(&bytes[..]).and_then(|file| file.bytes(remaining_bytes + 1));
            let bytes = bytes.map_err(|error| {
                file_error(name, &ScenarioError::without_position(Message::from_error(error)))
            })?;
            remaining_bytes = remaining_bytes.checked_sub(bytes.len()).ok_or_else(too_large)?;
            import::decode_text(&bytes).map(|text| Cow::Owned(text.into_owned()))
        } else {
            remaining_bytes = remaining_bytes.checked_sub(bytes.len()).ok_or_else(too_large)?;
            import::decode_text(bytes)
        };
        let text = text.map_err(|error| file_error(name, &error))?;
        texts.push(if text.len() < PRUNE_BYTES_MIN {
            Cow::Owned(json_stream::separate_documents(&repair_yaml(&text)).into_owned())
        } else {
            text
        });
    }
    Ok(texts)
}

/// Parses `pruned`, falling back to the full `text`. Pruning can break unusual input, such as an
/// anchor defined in a dropped field.
fn parse<'a>(text: &'a str, pruned: Option<&'a str>) -> Result<Vec<Node<'a>>, ScenarioError> {
    let parse_unpruned =
        || yaml::parse_documents(text).map_err(|error| source::explain_error(text, error.into()));
    match pruned {
        Some(pruned) => yaml::parse_block_documents(pruned)
            .or_else(|| yaml::parse_documents(pruned).ok())
            .map_or_else(parse_unpruned, Ok),
        None if text.len() >= PRUNE_BYTES_MIN => prune::json(text).map_or_else(parse_unpruned, Ok),
        // Only the YAML parser reports line numbers, and only the JSON parser skips unused
        // fields, which may exceed the other's limits.
        None => parse_unpruned().or_else(|error| prune::json(text).ok_or(error)),
    }
}

fn items<'a>(
    files: &'a [File],
    trees: &'a [Vec<Node<'a>>],
    is_wanted: fn(&Object) -> bool,
) -> Result<Vec<FileObject<'a>>, ClusterError> {
    let mut items = Vec::new();
    let mut index_by_key = BTreeMap::new();
    let mut pages = Vec::new();
    for (file, documents) in files.iter().zip(trees) {
        let contents = object::find_contents(documents)
            .map_err(|error| file_error(&file.name, &error.into()))?;
        pages.extend(contents.pages.into_iter().map(|page| (file, page)));
        for object in contents.objects {
            if !is_wanted(&object) {
                continue;
            }
            let item = FileObject { file: &file.name, object };
            match *index_by_key.entry(item.read(|object| object.key())?).or_insert(items.len()) {
                index if index < items.len() => items[index] = item,
                _ => items.push(item),
            }
        }
    }

    let all_pages: Vec<_> = pages.iter().map(|(_, page)| page).collect();
    for (file, page) in &pages {
        page.check_rest_is_among(&all_pages)
            .map_err(|error| file_error(&file.name, &error.into()))?;
    }
    Ok(items)
}

fn file_error(file: &str, error: &ScenarioError) -> ClusterError {
    ClusterError::File { name: file.to_owned(), problem: error.to_string() }
}

fn to_read_error(invalid: ValidationError) -> ReadError {
    ReadError::unlocated(Message::verbatim(invalid.to_string()))
}
