//! Actions: the meaning of each input in a scenario.
//!
//! [`Input`] is released and cannot gain variants, so it carries each [`Intervention`] in the name
//! that a `cancel` or a `stall` gives. Code that checks or applies an input first converts it to an
//! [`Action`], and matches that exhaustively.

use super::{Input, Intervention, Scenario, Step, Tiers, TimedCondition};
use switchyard_base::clock::{Duration, Time};

/// The meaning of an [`Input`]. The variants named after an [`Intervention`] are described there.
#[derive(Clone, Copy, Debug, PartialEq)]
#[doc(hidden)]
pub enum Action<'a> {
    /// Cancels the open requests of a class.
    CancelRequests(&'a str),
    /// Pauses a worker for a given time.
    Stall(&'a TimedCondition),
    DelayMessage {
        message: u64,
        by: Duration,
    },
    MendLink(&'a str, &'a str),
    CancelFaults,
    FlushCache(&'a str),
    SetLoad {
        percent: u32,
        class: Option<&'a str>,
    },
    /// An input that has only one meaning. Invariant: it is neither a `cancel` nor a `stall`.
    Plain(&'a Input),
}

/// Converts inputs to actions. The name of a class or a worker means that class or worker, even if
/// it reads like an intervention.
#[derive(Clone, Debug)]
pub struct ActionReader {
    /// The classes whose names have a slash, as every intervention does.
    classes: Vec<String>,
    /// The workers whose names have a slash.
    workers: Vec<String>,
}

impl ActionReader {
    /// Creates a reader for the names of `scenario`.
    pub fn new(scenario: &Scenario) -> Self {
        let mut workers = scenario.node_names();
        for (_, input) in scenario.steps() {
            if let Input::AddNode(spec) = input {
                workers.extend(spec.name.clone());
            }
        }
        workers.retain(|name| name.contains('/'));

        let classes = scenario.classes().into_iter().filter(|name| name.contains('/'));
        Self { classes: classes.map(str::to_owned).collect(), workers }
    }

    /// Lets each flush that reaches a cache of `tiers` keep its meaning. `flush: get` is the same
    /// input as `cancel: cache/get`, so a class of that name then cannot be cancelled.
    #[must_use]
    pub fn with_caches(mut self, scenario: &Scenario, tiers: &Tiers) -> Self {
        self.classes.retain(|class| match Input::Cancel(class.clone()).intervention() {
            Some(Intervention::FlushCache(target)) => !has_cache(target, scenario, tiers),
            _ => true,
        });
        self
    }

    /// Returns the meaning of `input`.
    pub fn read<'a>(&self, input: &'a Input) -> Action<'a> {
        let (literal, is_known_name) = match input {
            Input::Cancel(class) => (Action::CancelRequests(class), self.classes.contains(class)),
            Input::Stall(stall) => (Action::Stall(stall), self.workers.contains(&stall.node)),
            _ => return Action::Plain(input),
        };
        if is_known_name {
            return literal;
        }

        match input.intervention() {
            None => literal,
            Some(Intervention::DelayMessage { message, by }) => {
                Action::DelayMessage { message, by }
            }
            Some(Intervention::MendLink(first, second)) => Action::MendLink(first, second),
            Some(Intervention::CancelFaults) => Action::CancelFaults,
            Some(Intervention::FlushCache(target)) => Action::FlushCache(target),
            Some(Intervention::SetLoad { percent, class }) => Action::SetLoad { percent, class },
        }
    }

    /// Returns whether `input` begins or ends a fault.
    pub fn is_fault_or_repair(&self, input: &Input) -> bool {
        input.is_fault_or_repair() && !matches!(self.read(input), Action::CancelRequests(_))
    }
}

impl Scenario {
    /// Sorts the script by time. Cancelled steps are removed, because they would take effect again
    /// if they followed the step that cancels them.
    pub fn prune_and_sort_script(&mut self) {
        let actions = ActionReader::new(self);
        let mut cancelled_after = Time::NEVER;
        self.script.reverse();
        self.script.retain(|step| {
            if actions.read(&step.input) == Action::CancelFaults {
                cancelled_after = cancelled_after.min(step.at);
            }
            step.at <= cancelled_after || !actions.is_fault_or_repair(&step.input)
        });
        self.script.reverse();
        Step::sort_by_time(&mut self.script);
    }
}

/// Returns whether `target` is a class with a cache, or selects a worker of such a class.
fn has_cache(target: &str, scenario: &Scenario, tiers: &Tiers) -> bool {
    let nodes = scenario.node_index();
    let is_selected = |host| nodes.select(target).iter().any(|node| usize::from(*node) == host);
    let mut caches = (0..tiers.keys.len()).filter(|source| tiers.keys[*source].cache.is_some());
    caches.any(|source| {
        scenario.workload[source].class == target
            || tiers.of_source(source).workers(&nodes).into_iter().any(is_selected)
    })
}
