//! Sharing of a cluster: a Kubernetes List in JSON with only the fields that answers depend on, and its link.
//!
//! Anonymous names are numbers in the order of appearance, not hashes, which a list of likely names would undo. Equal words
//! get equal names wherever they stand, so selectors select what they did.

use super::node::{CONTROL_PLANE, POOLS, REGIONS, ZONES};
use super::pod::PER_POD_LABELS;
use super::read::shape::{NO_PROVISIONER, OBJECT, Shape};
use super::read::{File, Item, KINDS, POD_SECURITY_LABEL, with_items};
use super::sentence::Phrase;
use super::snapshot::Refusal;
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_algorithms::kube::image::with_tag;
use switchyard_base::limit::LINK_LIMIT;
use switchyard_base::order::Gather as _;
use switchyard_base::yaml::{Node, Value};
use switchyard_import::kubernetes::value::{at, list_at, text_at};
use switchyard_import::tree::{entries, text};

/// What the fragment of a cluster's link begins with. Base64url of the list, packed by zlib, follows.
pub const LINK_PREFIX: &str = "k1.";
/// The most bytes that a link unpacks to.
const UNPACKED_LIMIT: usize = 64_000_000;

/// Words that have a meaning to Kubernetes, besides kinds and the labels of zones and pools.
const KNOWN_WORDS: &[&str] = &[
    "true",
    "false",
    "default",
    "kube-system",
    "default-scheduler",
    "system-cluster-critical",
    "system-node-critical",
    "Ready",
    "PodScheduled",
    "PodResizePending",
    "Infeasible",
    "ReplicaFailure",
    "FailedDelete",
    "DisruptionAllowed",
    "0.0.0.0",
    POD_SECURITY_LABEL,
    "privileged",
    NO_PROVISIONER,
    "storage",
    "persistentvolumeclaims",
    "count/persistentvolumeclaims",
    "metadata.name",
    "pod-template-hash",
    "cpu",
    "memory",
    "pods",
    "count/pods",
    "ephemeral-storage",
    "hugepages-2Mi",
    "hugepages-1Gi",
    "nvidia.com/gpu",
    "amd.com/gpu",
    "linux",
    "windows",
    "amd64",
    "arm64",
    "kubernetes.io/hostname",
    "kubernetes.io/os",
    "kubernetes.io/arch",
    "kubernetes.io/metadata.name",
    "node.kubernetes.io/unschedulable",
    "node.kubernetes.io/not-ready",
    "node.kubernetes.io/unreachable",
    "node.kubernetes.io/memory-pressure",
    "node.kubernetes.io/disk-pressure",
    "node.kubernetes.io/pid-pressure",
    "node.kubernetes.io/network-unavailable",
    "node.kubernetes.io/out-of-service",
];
/// Numbers of up to so many digits stay, for `Gt` and `Lt`. Longer ones are accounts and projects.
const DIGITS_MAX: usize = 7;

/// What becomes of names in what is shared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Names {
    /// They stay.
    Kept,
    /// Names, labels, taints and images are numbered, and messages are left out.
    Anonymous,
}

/// The cluster of some files as one text that gives the same answers.
///
/// # Errors
/// What is wrong with a file.
pub fn shared(files: &[File], names: Names) -> Result<String, Refusal> {
    with_items(files, &mut |items| {
        let aliases = (names == Names::Anonymous).then(|| Aliases::of(items));
        let mut writer = Writer { out: r#"{"apiVersion":"v1","kind":"List","items":["#.to_owned(), aliases };
        // Nodes first: a dump is known by them.
        let (nodes, others): (Vec<_>, Vec<_>) = items.iter().partition(|item| item.object.kind == "Node");
        for Item { object, .. } in nodes.into_iter().chain(others) {
            writer.separate();
            // The items of a NodeList or a PodList do not say their kind.
            writer.out += &format!("\n{{\"kind\":\"{}\"", object.kind);
            writer.fields(object.node, OBJECT, &["kind", "apiVersion", "items"]);
        }
        Ok(writer.out + "\n]}\n")
    })
}

/// The fragment of a link to what [`shared`] wrote; `None` when that is too large for a link.
pub fn to_link(list: &str) -> Option<String> {
    let packed = (list.len() <= UNPACKED_LIMIT).then(|| compress_to_vec_zlib(list.as_bytes(), 6))?;
    Some(format!("{LINK_PREFIX}{}", URL_SAFE_NO_PAD.encode(packed))).filter(|link| link.len() <= LINK_LIMIT)
}

/// The file in a link, or in its fragment.
///
/// # Errors
/// When the link was cut or changed, or is too large.
pub fn from_link(link: &str) -> Result<File, Refusal> {
    let payload =
        link.trim().rsplit('#').next().filter(|it| it.len() <= LINK_LIMIT).and_then(|it| it.strip_prefix(LINK_PREFIX));
    let packed = payload.and_then(|payload| URL_SAFE_NO_PAD.decode(payload).ok());
    let bytes = packed.and_then(|packed| decompress_to_vec_zlib_with_limit(&packed, UNPACKED_LIMIT).ok());
    Ok(File { name: "cluster.json".to_owned(), bytes: bytes.ok_or_else(|| Phrase::BrokenLink.with(&[]))? })
}

struct Aliases {
    by_name: BTreeMap<String, String>,
    /// How many names each stem has.
    counts: BTreeMap<String, i64>,
}

impl Aliases {
    /// Names what answers mention after what it is: `node-3`, `zone-1`, `deployment-12`.
    fn of(items: &[Item]) -> Self {
        let known = KNOWN_WORDS
            .iter()
            .copied()
            .chain(KINDS.map(|(kind, _)| kind))
            .chain(ZONES)
            .chain(POOLS)
            .chain(CONTROL_PLANE);
        let known = known.chain(REGIONS).chain(PER_POD_LABELS);
        let mut aliases =
            Self { by_name: known.map(|word| (word.to_owned(), word.to_owned())).gather(), counts: BTreeMap::new() };
        let label = |item: &Item, key: &str| text(at(item.object.node, &["metadata", "labels", key])?).ok();
        for item in items {
            // A Deployment is found by the name of its ReplicaSet.
            if let (Ok(Some(owner)), Some(hash)) = (item.object.owner(), label(item, "pod-template-hash"))
                && let Some(stem) = owner.name.strip_suffix(&format!("-{hash}"))
            {
                let alias = format!("{}-{}", aliases.name(stem, "deployment"), aliases.name(&hash, "hash"));
                aliases.by_name.entry(owner.name).or_insert(alias);
            }
        }
        aliases.keep_derived_names(items);
        for item in items {
            let labels = ZONES.map(|key| (key, "zone")).into_iter().chain(POOLS.map(|key| (key, "pool")));
            for (value, stem) in labels.filter_map(|(key, stem)| Some((label(item, key)?, stem))) {
                aliases.name(&value, stem);
            }
            if let Ok(key) = item.object.key() {
                aliases.name(&key.namespace, "namespace");
                aliases.name(&key.name, &key.kind.to_lowercase());
            }
        }
        aliases
    }

    /// Controllers name pods by their ordinals, and claims after their pods.
    fn keep_derived_names(&mut self, items: &[Item]) {
        let names = |kind: &'static str| items.iter().filter(move |it| it.object.kind == kind).map(|it| &it.object);
        let mut stems: Vec<(String, String)> = Vec::new();
        for set in names("StatefulSet") {
            let name = set.name().unwrap_or_default();
            let templates = list_at(set.node, &["spec", "volumeClaimTemplates"]);
            for claim in templates.iter().filter_map(|it| text_at(it, &["metadata", "name"])) {
                let alias = format!("{}-{}", self.name(claim, "claim"), self.name(&name, "statefulset"));
                stems.push((format!("{claim}-{name}"), alias));
            }
        }
        for object in names("PersistentVolumeClaim").chain(names("Pod")) {
            let name = object.name().unwrap_or_default();
            let set = object.owner().ok().flatten().filter(|owner| owner.kind == "StatefulSet" && object.kind == "Pod");
            if let Some((stem, ordinal)) = name.rsplit_once('-').filter(|(_, it)| it.parse::<u32>().is_ok()) {
                let claim = || stems.iter().find(|(known, _)| known == stem).map(|(_, alias)| alias.clone());
                if let Some(alias) = set.map(|set| self.name(&set.name, "statefulset")).or_else(claim) {
                    self.by_name.entry(name.clone()).or_insert(format!("{alias}-{ordinal}"));
                }
            }
            let ephemeral =
                list_at(object.node, &["spec", "volumes"]).iter().filter(|it| it.get("ephemeral").is_some());
            for volume in ephemeral.filter_map(|it| text_at(it, &["name"])) {
                let alias = format!("{}-{}", self.name(&name, "pod"), self.name(volume, "name"));
                self.by_name.entry(format!("{name}-{volume}")).or_insert(alias);
            }
        }
    }

    fn name(&mut self, word: &str, stem: &str) -> String {
        // The label of a volume may list several zones.
        if word.contains("__") {
            return word.split("__").map(|part| self.name(part, stem)).collect::<Vec<_>>().join("__");
        }
        if word.len() <= DIGITS_MAX && word.bytes().all(|byte| byte.is_ascii_digit()) {
            return word.to_owned();
        }
        let alias = self.by_name.entry(word.to_owned()).or_insert_with(|| {
            let count = self.counts.entry(stem.to_owned()).or_default();
            *count += 1;
            format!("{stem}-{count}")
        });
        alias.clone()
    }
}

struct Writer {
    out: String,
    aliases: Option<Aliases>,
}

impl Writer {
    fn value(&mut self, node: &Node, shape: Shape) {
        match (&node.value, shape) {
            (Value::List(items), _) => {
                self.out.push('[');
                for item in items {
                    self.separate();
                    self.value(item, shape);
                }
                self.out.push(']');
            }
            (Value::Map(_), _) => {
                self.out.push('{');
                self.fields(node, shape, &[]);
            }
            (Value::Null, _) => self.out += "null",
            (Value::Text(text), Shape::Plain) => self.string(text),
            (Value::Real(value), Shape::Plain) => self.out += &serde_json::Value::from(*value).to_string(),
            (_, Shape::Plain) => self.out += &text(node).unwrap_or_default(),
            // The scheduler adds a missing tag to a pod's image before it looks for it on nodes.
            (Value::Text(image), Shape::Image) if self.aliases.is_some() => {
                let name = self.name(&with_tag(image), "image");
                self.string(&with_tag(&name));
            }
            _ => {
                let name = self.name(&text(node).unwrap_or_default(), "name");
                self.string(&name);
            }
        }
    }

    /// Writes the fields of a map that is open, and closes it.
    fn fields(&mut self, map: &Node, shape: Shape, except: &[&str]) {
        let pairs = entries(map).unwrap_or_default();
        for pair in pairs.iter().filter(|pair| !except.contains(&&*pair.key)) {
            let inner = shape.field(&pair.key).filter(|inner| !matches!(inner, Shape::Text) || self.aliases.is_none());
            let Some(inner) = inner else { continue };
            let key = match (shape, pair.key.split_once('.')) {
                (Shape::Labels, _) => self.name(&pair.key, "label"),
                (Shape::Quantities, Some((part @ ("requests" | "limits"), name))) => {
                    format!("{part}.{}", self.name(name, "resource"))
                }
                (Shape::Quantities, _) => self.name(&pair.key, "resource"),
                _ => pair.key.to_string(),
            };
            self.separate();
            self.string(&key);
            self.out.push(':');
            self.value(&pair.node, inner);
        }
        self.out.push('}');
    }

    fn name(&mut self, word: &str, stem: &str) -> String {
        self.aliases.as_mut().map_or_else(|| word.to_owned(), |aliases| aliases.name(word, stem))
    }

    fn string(&mut self, text: &str) {
        self.out += &serde_json::to_string(text).expect("every text is JSON");
    }

    fn separate(&mut self) {
        if !self.out.ends_with(['[', '{']) {
            self.out.push(',');
        }
    }
}
