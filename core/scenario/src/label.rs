//! Workers named by a label where a step expects a name: `crash: zone=a`.

use super::{DirectedLink, HOSTNAME, Impair, Input, NodeSpec, REGION, Slow, TimedCondition};
use std::collections::BTreeMap;

/// The labels of Kubernetes that have a short key, as in `switchyard cluster`.
const SHORT: [(&str, &str); 2] = [("zone", "topology.kubernetes.io/zone"), ("region", REGION)];

/// `KEY=VALUE`.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Label<'a> {
    key: &'a str,
    value: &'a str,
}

impl<'a> Label<'a> {
    pub fn parse(text: &'a str) -> Option<Self> {
        text.split_once('=').map(|(key, value)| Self { key: key.trim(), value: value.trim() })
    }

    /// Whether a worker with these labels has it.
    pub fn matches_labels(self, labels: &BTreeMap<String, String>) -> bool {
        self.is_given_by(&|key| labels.get(key).map(String::as_str))
    }

    /// Whether the worker of this name has it, with the labels that its name and region imply.
    pub fn matches_node(self, name: &str, spec: &NodeSpec) -> bool {
        self.is_given_by(&|key| match (spec.labels.get(key), key) {
            (Some(value), _) => Some(value),
            (None, HOSTNAME) => Some(name),
            (None, REGION) => spec.region.as_deref(),
            (None, _) => None,
        })
    }

    fn is_given_by<'b>(self, value_of: &dyn Fn(&str) -> Option<&'b str>) -> bool {
        let long = || SHORT.iter().find(|(short, _)| *short == self.key).and_then(|(_, long)| value_of(long));
        value_of(self.key).or_else(long) == Some(self.value)
    }
}

impl Input {
    /// The name in it that may be a label, of an input that is done to one worker at a time.
    #[doc(hidden)]
    pub fn worker_name_mut(&mut self) -> Option<&mut String> {
        match self {
            Self::Crash(node)
            | Self::Restart(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::RemoveNode(node)
            | Self::Isolate(node)
            | Self::Drain(node)
            | Self::Uncordon(node)
            | Self::CorruptResults(node)
            | Self::Slow(Slow { node, .. })
            | Self::Stall(TimedCondition { node, .. })
            | Self::Warn(TimedCondition { node, .. }) => Some(node),
            Self::Cut(DirectedLink { from, to }) | Self::Impair(Impair { from, to, .. }) => {
                Some(if from.contains('=') { from } else { to })
            }
            _ => None,
        }
    }
}
