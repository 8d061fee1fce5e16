//! Domains: the nodes that have the same value of one label are one domain of that topology.

use super::cluster::{Cluster, NodeId};
use std::collections::BTreeMap;

/// The topology label that puts each node in a separate domain.
pub const HOSTNAME_LABEL: &str = "kubernetes.io/hostname";

/// The domains of one topology, numbered in the order of the nodes.
#[derive(Clone, Debug)]
pub(super) struct Domains {
    pub(super) key: String,
    /// The domain of each node; `NONE` for nodes without the label.
    by_node: Vec<u32>,
    values: Vec<String>,
}

const NONE: u32 = u32::MAX;

impl Domains {
    pub(super) fn new(cluster: &Cluster, key: &str) -> Self {
        let mut by_node = vec![NONE; cluster.node_id_count()];
        let mut values = Vec::new();
        let mut domain_by_value = BTreeMap::new();
        for (id, node) in cluster.nodes() {
            if let Some(value) = node.labels.get(key) {
                by_node[id.index()] = *domain_by_value.entry(value.as_str()).or_insert_with(|| {
                    values.push(value.clone());
                    values.len() as u32 - 1
                });
            }
        }
        Self { key: key.to_owned(), by_node, values }
    }

    /// Returns the index of the domain of `node`, or `None` if the node lacks the label.
    #[inline]
    pub(super) fn domain_of(&self, node: NodeId) -> Option<usize> {
        let domain = self.by_node[node.index()];
        (domain != NONE).then_some(domain as usize)
    }

    /// Returns the number of domains.
    pub(super) fn len(&self) -> usize {
        self.values.len()
    }

    /// Returns the label value that the nodes of `domain` share.
    pub(super) fn value(&self, domain: usize) -> &str {
        &self.values[domain]
    }
}
