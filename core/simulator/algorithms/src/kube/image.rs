//! The score `ImageLocality`: nodes that already have a pod's images.
//!
//! Each image contributes its size times the fraction of nodes that have it, so that the first node
//! with a new image does not attract every pod. The sum is scaled linearly from 23 MiB (score 0) to
//! 1,000 MiB per container (score 100).

use super::SCORE_MAX;
use super::cluster::{Cluster, NodeId, PreparedTemplate};

const BYTES_MIN: i64 = 23 << 20;
const BYTES_MAX: i64 = 1_000 << 20;

/// Returns `image` with the tag `latest` appended if it has no tag.
pub fn with_default_tag(image: &str) -> String {
    // A colon before the last slash introduces a port, not a tag.
    let tagged = image.rsplit('/').next().is_some_and(|name| name.contains(':'));
    if tagged { image.to_owned() } else { format!("{image}:latest") }
}

/// The score of `ImageLocality` for one pod.
pub(super) struct ImageScorer<'a> {
    /// One list for each of the pod's images that some node has: those nodes, with the image's size
    /// on each.
    nodes_by_image: Vec<&'a [(NodeId, i64)]>,
    node_count: usize,
    /// The byte total that scores 100.
    max_bytes: i64,
}

impl<'a> ImageScorer<'a> {
    /// Creates the scorer, or returns `None` if the pod's images are so rare or small that no
    /// node's weighted total exceeds `BYTES_MIN`, so that every node would score 0.
    pub(super) fn new(cluster: &'a Cluster, template: &PreparedTemplate) -> Option<Self> {
        let nodes_by_image: Vec<_> =
            template.images.iter().filter_map(|image| cluster.nodes_with_image(image)).collect();
        let max = BYTES_MAX * template.images.len() as i64;
        let locality = Self { nodes_by_image, node_count: cluster.node_count(), max_bytes: max };
        // This usually ends early: most images that score at all do so on the first node that has
        // them.
        let may_score = |image_nodes: &&[(NodeId, i64)]| {
            image_nodes.iter().any(|(node, _)| locality.weighted_bytes(*node) > BYTES_MIN)
        };
        locality.nodes_by_image.iter().any(may_score).then_some(locality)
    }

    /// Returns the node's score, from 0 to 100.
    pub(super) fn score(&self, node: NodeId) -> i64 {
        match self.weighted_bytes(node) {
            ..=BYTES_MIN => 0,
            sum => SCORE_MAX * (sum.min(self.max_bytes) - BYTES_MIN) / (self.max_bytes - BYTES_MIN),
        }
    }

    /// Returns the total size of the pod's images on `node`, each weighted by the fraction of nodes
    /// that have it.
    fn weighted_bytes(&self, node: NodeId) -> i64 {
        let bytes = |image_nodes: &&[(NodeId, i64)]| {
            let (_, size) =
                image_nodes[image_nodes.binary_search_by_key(&node, |(id, _)| *id).ok()?];
            Some((size as f64 * (image_nodes.len() as f64 / self.node_count as f64)) as i64)
        };
        self.nodes_by_image.iter().filter_map(bytes).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::with_default_tag;

    #[test]
    fn an_image_without_a_tag_is_the_latest() {
        for (image, expected) in [
            ("nginx", "nginx:latest"),
            ("nginx:1.27", "nginx:1.27"),
            ("localhost:5000/web", "localhost:5000/web:latest"),
            ("registry/web@sha256:0a", "registry/web@sha256:0a"),
        ] {
            assert_eq!(with_default_tag(image), expected);
        }
    }
}
