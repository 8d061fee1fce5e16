//! Selectors: several nodes where a name is expected, by a label (`zone=a`), a group (`web`) or a region (`eu`).
//!
//! The name of a node always means that node, so callers look for one first.

use super::{
    ALL, CONTROL, DirectedLink, FOLLOWER, GATEWAY, HOSTNAME, Impair, Input, LEADER, NodeSpec, OTHERS, REGION, Scenario,
    Slow, TimedCondition,
};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::order::Gather as _;

/// The labels of Kubernetes that have a short key, as in `switchyard cluster`.
const SHORT: [(&str, &str); 2] = [("zone", "topology.kubernetes.io/zone"), ("region", REGION)];

#[derive(Clone, Copy)]
#[doc(hidden)]
pub enum Selector<'a> {
    /// Workers with this key and value.
    Label(&'a str, &'a str),
    /// A group, or all nodes of a region, its control nodes too.
    Name(&'a str),
}

/// The names by which the nodes of one entry of `nodes` are selected.
#[derive(Debug, Default)]
#[doc(hidden)]
pub struct NodeGroup {
    name: Option<String>,
    /// `web1` for a group of one: a fault of its first node holds for every `count`.
    alias: Option<String>,
}

impl NodeGroup {
    pub fn of(spec: &NodeSpec) -> Self {
        let is_alone = |name: &&String| spec.count == 1 && !name.ends_with(|last: char| last.is_ascii_digit());
        Self { name: spec.name.clone(), alias: spec.name.as_ref().filter(is_alone).map(|name| format!("{name}1")) }
    }

    fn is_named(&self, name: &str) -> bool {
        [&self.name, &self.alias].into_iter().flatten().any(|own| own == name)
    }
}

impl<'a> Selector<'a> {
    /// `None` for the words that mean a control node or another site.
    pub fn parse(text: &'a str) -> Option<Self> {
        let is_control = text.strip_prefix('n').is_some_and(|number| number.parse::<usize>().is_ok());
        match text.split_once('=') {
            Some((key, value)) => Some(Self::Label(key.trim(), value.trim())),
            None if is_control || [LEADER, FOLLOWER, OTHERS, GATEWAY, CONTROL, ALL].contains(&text) => None,
            None => Some(Self::Name(text)),
        }
    }

    /// Whether it selects a worker of this group with these labels.
    pub fn matches(self, group: &NodeGroup, labels: &BTreeMap<String, String>) -> bool {
        self.is_given_by(group, &|key| labels.get(key).map(String::as_str))
    }

    /// The same for the worker of this name, with the labels that its name and region imply.
    pub fn matches_node(self, name: &str, spec: &NodeSpec) -> bool {
        self.is_given_by(&NodeGroup::of(spec), &|key| match (spec.labels.get(key), key) {
            (Some(value), _) => Some(value),
            (None, HOSTNAME) => Some(name),
            (None, REGION) => spec.region.as_deref(),
            (None, _) => None,
        })
    }

    /// Whether it selects a control node in this region.
    pub fn matches_control(self, region: Option<&str>) -> bool {
        matches!(self, Self::Name(name) if region == Some(name))
    }

    fn is_given_by<'b>(self, group: &NodeGroup, value_of: &dyn Fn(&str) -> Option<&'b str>) -> bool {
        match self {
            Self::Label(key, value) => {
                let long = || SHORT.iter().find(|(short, _)| *short == key).and_then(|(_, long)| value_of(long));
                value_of(key).or_else(long) == Some(value)
            }
            Self::Name(name) => group.is_named(name) || value_of(REGION) == Some(name),
        }
    }
}

impl Scenario {
    /// The indexes of the first workers that these names or selectors mean. `names` are [`Scenario::node_names`].
    ///
    /// # Errors
    /// The first text that means none.
    #[doc(hidden)]
    pub fn select_workers<'t>(&self, names: &[String], texts: &'t [String]) -> Result<BTreeSet<usize>, &'t String> {
        // Each text that is not the name of a worker costs a pass over the workers.
        let mut others: BTreeSet<&String> = texts.iter().gather();
        let mut selected: BTreeSet<usize> = (0..names.len()).filter(|index| others.remove(&names[*index])).gather();
        for text in texts.iter().filter(|text| others.remove(text)) {
            let selector = Selector::parse(text).ok_or(text)?;
            let specs = self.nodes.iter().flat_map(|spec| std::iter::repeat_n(spec, spec.count.into()));
            let mut found = specs.enumerate().filter(|(at, spec)| selector.matches_node(&names[*at], spec)).peekable();
            found.peek().ok_or(text)?;
            selected.extend(found.map(|(index, _)| index));
        }
        Ok(selected)
    }
}

impl Input {
    /// The name in it that is a selector, of an input that is done to one node at a time.
    #[doc(hidden)]
    pub fn selector_mut(&mut self, is_selector: &dyn Fn(&str) -> bool) -> Option<&mut String> {
        let name = match self {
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
            | Self::Warn(TimedCondition { node, .. }) => node,
            Self::Cut(DirectedLink { from, to }) | Self::Impair(Impair { from, to, .. }) => {
                if is_selector(from) {
                    from
                } else {
                    to
                }
            }
            _ => return None,
        };
        is_selector(name).then_some(name)
    }

    /// True when it is the same fault for a control node as for a worker.
    #[doc(hidden)]
    pub fn strikes_any_node(&self) -> bool {
        matches!(self, Self::Crash(_) | Self::Restart(_) | Self::Pause(_) | Self::Resume(_))
            || matches!(self, Self::Isolate(_) | Self::Partition(_) | Self::Cut(_) | Self::Impair(_))
    }
}
