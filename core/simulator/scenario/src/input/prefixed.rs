//! The inputs that a text writes as a `stall` or a `cancel` of a name with a prefix, such as
//! `cancel: cut/n1<->n2`.
//!
//! Reading goes by the prefix alone. A scenario may have a class or a worker of that very name,
//! which takes precedence, so [`Scenario::resolve`] then corrects the result.

use crate::{Input, LoadChange, Scenario, Step, Tiers, TimedCondition};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::borrow::Cow;

const MESSAGE_PREFIX: &str = "message/";
const CUT_PREFIX: &str = "cut/";
const LINK_SEPARATOR: &str = "<->";
const SCRIPTED_FAULTS: &str = "script/faults";

// Stored scenarios and links may have `cancel: cache/get` for `flush: get`, and `cancel: load/150%`
// for `set_load`, or the other way round.
const CACHE_PREFIX: &str = "cache/";
const LOAD_PREFIX: &str = "load/";

impl Serialize for Input {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        Self::serialize(&self.to_written(), serializer)
    }
}

impl<'de> Deserialize<'de> for Input {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Self::deserialize(deserializer).map(Self::from_written)
    }
}

impl Input {
    /// Returns the input whose key and value a text has for this one.
    pub(crate) fn to_written(&self) -> Cow<'_, Self> {
        Cow::Owned(match self {
            &Self::DelayMessage { message, by } => Self::Stall(TimedCondition {
                node: format!("{MESSAGE_PREFIX}{message}"),
                length: by,
            }),
            Self::MendLink(first, second) => {
                Self::Cancel(format!("{CUT_PREFIX}{first}{LINK_SEPARATOR}{second}"))
            }
            Self::CancelFaults => Self::Cancel(SCRIPTED_FAULTS.to_owned()),
            _ => return Cow::Borrowed(self),
        })
    }

    /// Reverses [`Self::to_written`].
    pub(crate) fn from_written(written: Self) -> Self {
        match &written {
            Self::Stall(TimedCondition { node, length })
                if let Some(Ok(message)) = node.strip_prefix(MESSAGE_PREFIX).map(str::parse) =>
            {
                Self::DelayMessage { message, by: *length }
            }
            Self::Cancel(name) if name == SCRIPTED_FAULTS => Self::CancelFaults,
            Self::Cancel(name)
                if let Some(link) = name.strip_prefix(CUT_PREFIX)
                    && let Some((first, second)) = link.split_once(LINK_SEPARATOR) =>
            {
                Self::MendLink(first.to_owned(), second.to_owned())
            }
            _ => written,
        }
    }
}

impl Scenario {
    /// Gives an `input` that was read from a text its meaning in this scenario. The name of a class
    /// or a worker means that class or worker, even if it begins with a prefix.
    pub fn resolve(&self, input: &mut Input) {
        if let Some(resolved) = Resolver::new(self).resolve(input) {
            *input = resolved;
        }
    }

    /// Applies [`Self::resolve`] to each of `steps`.
    pub fn resolve_all(&self, steps: &mut [Step]) {
        let resolver = Resolver::new(self);
        for step in steps {
            if let Some(resolved) = resolver.resolve(&step.input) {
                step.input = resolved;
            }
        }
    }

    /// Applies [`Self::resolve`] to the steps of the script and of the alarms.
    pub(crate) fn resolve_steps(&mut self) {
        let resolver = Resolver::new(self);
        let resolved: Vec<_> = self.steps().map(|(_, input)| resolver.resolve(input)).collect();

        let alarm_steps = self.alarms.iter_mut().flat_map(|alarm| &mut alarm.then);
        for (step, resolved) in self.script.iter_mut().chain(alarm_steps).zip(resolved) {
            if let Some(input) = resolved {
                step.input = input;
            }
        }
    }
}

/// The names of a scenario. They are listed on first use, because few inputs need them.
struct Resolver<'a> {
    scenario: &'a Scenario,
    classes: std::cell::OnceCell<Vec<&'a str>>,
}

impl<'a> Resolver<'a> {
    fn new(scenario: &'a Scenario) -> Self {
        Self { scenario, classes: std::cell::OnceCell::new() }
    }

    /// Returns the meaning of `input`, if that is another input.
    fn resolve(&self, input: &Input) -> Option<Input> {
        let cancel_if_class = |name: String| self.is_class(&name).then_some(Input::Cancel(name));
        match input {
            Input::DelayMessage { .. } | Input::MendLink(..) | Input::CancelFaults => {
                match input.to_written().into_owned() {
                    Input::Stall(stall) if self.is_worker(&stall.node) => Some(Input::Stall(stall)),
                    Input::Cancel(name) => cancel_if_class(name),
                    _ => None,
                }
            }
            Input::Flush(target) => {
                let cancel = cancel_if_class(format!("{CACHE_PREFIX}{target}"))?;
                if self.has_cache(target) { None } else { Some(cancel) }
            }
            Input::SetLoad(LoadChange { percent, class: None }) => {
                cancel_if_class(format!("{LOAD_PREFIX}{percent}%"))
            }
            Input::SetLoad(LoadChange { percent, class: Some(class) }) => {
                cancel_if_class(format!("{LOAD_PREFIX}{percent}%/{class}"))
            }
            Input::Cancel(name) if !self.is_class(name) => match name.strip_prefix(CACHE_PREFIX) {
                Some(target) => Some(Input::Flush(target.to_owned())),
                None => parse_load_change(name).map(Input::SetLoad),
            },
            _ => None,
        }
    }

    fn is_class(&self, name: &str) -> bool {
        self.classes.get_or_init(|| self.scenario.classes()).contains(&name)
    }

    /// Returns whether a worker has `name`, which has a slash and so cannot be a default name.
    fn is_worker(&self, name: &str) -> bool {
        let is_added = |input: &Input| matches!(input, Input::AddNode(spec) if spec.name.as_deref() == Some(name));
        let has_prefix = |spec: &crate::NodeSpec| {
            spec.name.as_ref().is_some_and(|group| group.starts_with(MESSAGE_PREFIX))
        };
        self.scenario.steps().any(|(_, input)| is_added(input))
            || (self.scenario.nodes.iter().any(has_prefix)
                && self.scenario.node_names().iter().any(|worker| worker == name))
    }

    /// Returns whether `target` is a class with a cache, or selects a worker of such a class.
    fn has_cache(&self, target: &str) -> bool {
        let Ok(tiers) = Tiers::new(self.scenario) else { return false };
        let nodes = self.scenario.node_index();
        let is_selected = |host| nodes.select(target).iter().any(|node| usize::from(*node) == host);
        let mut caches = (0..tiers.keys.len()).filter(|source| tiers.keys[*source].cache.is_some());
        caches.any(|source| {
            self.scenario.workload[source].class == target
                || tiers.of_source(source).workers(&nodes).into_iter().any(is_selected)
        })
    }
}

/// Parses `load/150%` or `load/150%/web`.
fn parse_load_change(name: &str) -> Option<LoadChange> {
    let (percent, rest) = name.strip_prefix(LOAD_PREFIX)?.split_once('%')?;
    let class = if rest.is_empty() { None } else { Some(rest.strip_prefix('/')?.to_owned()) };
    Some(LoadChange { percent: percent.parse().ok()?, class })
}
