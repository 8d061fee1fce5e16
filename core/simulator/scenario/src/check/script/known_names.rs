//! The nodes and task classes that exist at each time of a scenario's script (its timed inputs),
//! and the checks of references to them.

use crate::check::common::check_range;
use crate::check::{CheckResult, LISTED_NAMES_MAX, Problem, SCENARIO_NODES_MAX};
use crate::{
    CLIENT_PREFIX, FOLLOWER, GATEWAY, Input, LEADER, NodeIndex, NodeSpec, OTHER_CONTROL_NODES,
    Pool, SINGLE_CONTROL_NODE, Scenario, Selector, Slow, Step,
};
use std::collections::BTreeMap;
use switchyard_base::clock::Time;
use switchyard_base::hint::spelling_hint;
use switchyard_base::policy::Stack;
use switchyard_consensus::CONTROL_NODES_MAX;
use switchyard_policies::heal::Heal;
use switchyard_text::{Message, Phrase, message, phrase};

/// The times at which the script adds and removes a node.
#[derive(Clone, Copy)]
pub(super) struct NodeLifetime {
    pub joined: Time,
    pub removed: Option<Time>,
}

/// The nodes and classes that script steps may refer to.
pub(super) struct KnownNames<'a> {
    /// All workers, including removed ones, in the order in which they joined.
    pub names: Vec<String>,
    /// The control nodes.
    pub controls: Vec<String>,
    pub classes: Vec<String>,
    pub lifetimes: BTreeMap<String, NodeLifetime>,
    /// The names in `add_node` steps that the run will skip.
    pub skipped_names: Vec<String>,
    /// Prefixes of node names that are generated at run time. Steps on such nodes are accepted, and
    /// the run skips them if the node does not exist.
    pub prefixes: Vec<String>,
    /// The specification of each node in `names`.
    pub specs: Vec<&'a NodeSpec>,
    /// The index of the nodes in `names`.
    pub index: NodeIndex,
    pub pools: &'a [Pool],
    pub network: &'a crate::Network,
}

impl<'a> KnownNames<'a> {
    /// Parses `text` as a node selector (a label, group or region), unless it is a worker's name. A
    /// bare word that selects neither a worker nor a pool is treated as a mistyped name and gives
    /// `None`.
    pub fn selector<'b>(&self, text: &'b str) -> Option<Selector<'b>> {
        self.parse_selector(text).filter(|selector| {
            matches!(selector, Selector::Label(..))
                || !self.index.select(text).is_empty()
                || self.pools.iter().any(|pool| selector.matches_node("", &pool.node))
        })
    }

    /// Parses `text` as a selector, unless it is a worker's name.
    fn parse_selector<'b>(&self, text: &'b str) -> Option<Selector<'b>> {
        if self.lifetimes.contains_key(text) { None } else { Selector::parse(text) }
    }

    /// Returns the control nodes in the region that `text` names.
    fn controls_in(&self, text: &str) -> impl Iterator<Item = &String> {
        let selector = self.parse_selector(text);
        let is_in_region = move |index| {
            selector.is_some_and(|selector| {
                selector.matches_control(self.network.control_region(index))
            })
        };
        self.controls
            .iter()
            .enumerate()
            .filter(move |(index, _)| is_in_region(*index))
            .map(|(_, name)| name)
    }

    /// Returns the workers that the selector `text` matches and that are in service at time `at`.
    fn selected<'s>(&'s self, text: &'s str, at: Time) -> impl Iterator<Item = &'s String> {
        let is_in_service = move |name: &&String| {
            self.lifetimes[*name].joined <= at && self.lifetimes[*name].removed.is_none()
        };
        let nodes = self.index.select(text).iter();
        nodes.map(|node| &self.names[usize::from(*node)]).filter(is_in_service)
    }

    /// Checks that `selector` matches a worker that has joined by time `at`, or the node template
    /// of a pool.
    fn check_selector(&self, path: &str, text: &str, selector: Selector, at: Time) -> CheckResult {
        let has_joined = |node: &u16| self.lifetimes[&self.names[usize::from(*node)]].joined <= at;
        if self.index.select(text).iter().any(has_joined)
            || self.pools.iter().any(|pool| selector.matches_node("", &pool.node))
        {
            return Ok(());
        }
        let labels = self
            .specs
            .iter()
            .flat_map(|spec| &spec.labels)
            .map(|(key, value)| format!("{key}={value}"));
        let labels: Vec<_> = labels.filter(|other| other != text).collect();
        let suggestion =
            spelling_hint(text, &labels.iter().map(String::as_str).collect::<Vec<_>>());
        Err(Problem::new(
            path,
            message!(
                "at {at} no node has the label {text:?}{suggestion}",
                "{at} 时没有节点带有标签“{text}”{suggestion}"
            ),
        ))
    }

    /// Checks that at most one end of a link is a selector. Two selectors would expand to one step
    /// for each pair of workers.
    pub fn check_link_ends(&self, from: &str, to: &str) -> CheckResult {
        if [from, to]
            .iter()
            .all(|end| self.selector(end).is_some() || self.controls_in(end).next().is_some())
        {
            Err(Problem::new(
                "to",
                phrase!(
                    "expected a label at one end only: a partition takes more",
                    "只能在一端使用标签；两端都要用标签时请用 partition"
                ),
            ))
        } else {
            Ok(())
        }
    }

    /// Returns whether `name` is the keyword for the control node `role`, rather than the name of a
    /// worker.
    fn is_role(&self, name: &str, role: &str) -> bool {
        name == role && !self.controls.is_empty() && !self.lifetimes.contains_key(name)
    }

    /// Checks that `name` names or selects a worker that has joined by time `at`. A removed worker
    /// counts, because a user's input may remove one that a later step names. The run skips such a
    /// step with a note.
    pub fn check_worker(&self, path: &str, name: &str, at: Time) -> CheckResult {
        if let Some(selector) = self.selector(name) {
            return self.check_selector(path, name, selector, at);
        }

        let message = match self.lifetimes.get(name) {
            _ if has_prefix(name, &self.prefixes) => return Ok(()),
            Some(NodeLifetime { joined, .. }) if *joined > at => {
                message!("{name} joins only at {joined}", "{name} 到 {joined} 才加入")
            }
            Some(_) => return Ok(()),
            None if self.skipped_names.iter().any(|skipped| skipped == name) => return Ok(()),
            None => {
                let candidates: Vec<_> = self.names.iter().map(String::as_str).collect();
                let listed = match candidates.len() {
                    0..=LISTED_NAMES_MAX => Message::verbatim(candidates.join(", ")),
                    count => message!(
                        "{}, ... ({count} in all)",
                        "{} 等，共 {count} 个",
                        candidates[..LISTED_NAMES_MAX].join(", ")
                    ),
                };
                message!(
                    "at {at} there is no node {name:?}: the nodes are {listed}{}",
                    "{at} 时没有节点“{name}”：已有的节点是 {listed}{}",
                    spelling_hint(name, &candidates)
                )
            }
        };
        Err(Problem::new(path, message))
    }

    /// Checks that `name` is a class, or names or selects a worker at time `at`.
    pub fn check_class_or_worker(&self, path: &str, name: &str, at: Time) -> CheckResult {
        if self.classes.iter().any(|class| class == name) {
            return Ok(());
        }
        self.check_worker(path, name, at)
    }

    /// Registers the control nodes that a membership change creates.
    pub fn add_voters(&mut self, voters: &[String]) {
        let node_number =
            |name: &String| name.strip_prefix('n').and_then(|digits| digits.parse::<usize>().ok());
        let highest = voters
            .iter()
            .filter_map(node_number)
            .max()
            .unwrap_or(0)
            .min(CONTROL_NODES_MAX as usize);
        if !self.controls.is_empty() {
            self.controls
                .extend((self.controls.len() + 1..=highest).map(|number| format!("n{number}")));
        }
    }

    pub fn check_voters(&self, voters: &[String]) -> CheckResult {
        let check_voter = |(index, name): (usize, &String)| {
            if voters[..index].contains(name) {
                Err(Problem::new("", message!("{name} is listed twice", "{name} 列出了两次")))
            } else {
                self.check_control("", name)
            }
        };
        for (index, name) in voters.iter().enumerate() {
            check_voter((index, name)).map_err(|problem| problem.within(index).within("voters"))?;
        }
        if voters.is_empty() {
            Err(Problem::new(
                "voters",
                phrase!("expected at least one control node", "至少要有一个控制节点"),
            ))
        } else {
            Ok(())
        }
    }

    /// Checks that `name` is a control node, `leader` or `follower`.
    pub fn check_control(&self, path: &str, name: &str) -> CheckResult {
        let candidates: Vec<_> = self.controls.iter().map(String::as_str).collect();
        match (
            candidates.is_empty(),
            candidates.contains(&name) || name == LEADER || self.is_role(name, FOLLOWER),
        ) {
            (_, true) => Ok(()),
            (true, _) => Err(Problem::new(
                path,
                phrase!(
                    "there are no control nodes: the scenario has no control plane such as \
                     control: raft",
                    "没有控制节点：场景中没有 control: raft 这样的控制平面"
                ),
            )),
            (false, _) => {
                let listed = candidates.join(", ");
                let message = message!(
                    "there is no control node {name:?}: they are {listed}{}",
                    "没有控制节点“{name}”：{listed}{}",
                    spelling_hint(name, &candidates)
                );
                Err(Problem::new(path, message))
            }
        }
    }

    /// Checks that `name` names or selects a control node, or a worker at time `at`.
    pub fn check_worker_or_control(&self, path: &str, name: &str, at: Time) -> CheckResult {
        if self.controls.iter().any(|control| control == name)
            || name == LEADER && !self.controls.is_empty()
            || self.is_role(name, FOLLOWER)
            || self.controls_in(name).next().is_some()
        {
            Ok(())
        } else {
            self.check_worker(path, name, at)
        }
    }

    /// Checks that `name` is a network endpoint: the gateway, a client, a control node or a worker.
    pub fn check_endpoint(&self, path: &str, name: &str, at: Time) -> CheckResult {
        let class = name.strip_prefix(CLIENT_PREFIX);
        match name {
            GATEWAY => Ok(()),
            SINGLE_CONTROL_NODE if self.controls.is_empty() => Ok(()),
            _ if class
                .is_some_and(|class| self.classes.iter().any(|candidate| candidate == class)) =>
            {
                Ok(())
            }
            _ => self.check_worker_or_control(path, name, at),
        }
    }

    /// Checks a `slow` step, which needs a `factor` for a worker and a `delay` for a control node.
    pub fn check_slow(&self, slow: &Slow, at: Time) -> CheckResult {
        let Slow { node, factor, delay } = slow;
        let fail = |path, message: Phrase| Err(Problem::new(path, message));
        if self.check_control("node", node).is_ok() && self.check_worker("node", node, at).is_err()
        {
            return match (factor, delay) {
                (Some(_), _) => fail(
                    "factor",
                    phrase!(
                        "factor slows only workers: set delay for a control node",
                        "工作节点用 factor，控制节点用 delay"
                    ),
                ),
                (None, None) => fail(
                    "delay",
                    phrase!(
                        "expected how long the control node takes over each message",
                        "应写明控制节点处理每条消息需要多久"
                    ),
                ),
                (None, Some(delay)) => check_range("delay", delay.as_secs_f64(), 0.0, 3_600.0),
            };
        }

        self.check_worker("node", node, at)?;
        match (factor, delay) {
            (_, Some(_)) => fail(
                "delay",
                phrase!(
                    "delay slows only control nodes: set factor for a worker",
                    "控制节点用 delay，工作节点用 factor"
                ),
            ),
            (None, None) => fail(
                "factor",
                phrase!(
                    "expected the worker's new speed, as a factor of its original speed",
                    "应写明工作节点的新速度，以原速度的倍数表示"
                ),
            ),
            (Some(factor), None) => check_range("factor", *factor, 0.001, 100.0),
        }
    }

    /// Checks that a partition has at least two groups, and that every name is a network endpoint
    /// in only one of them.
    pub fn check_groups(&self, groups: &[Vec<String>], at: Time) -> CheckResult {
        let mut seen = BTreeMap::new();
        for (index, group) in groups.iter().enumerate() {
            for (member, name) in group.iter().enumerate() {
                let add_path =
                    |problem: Problem| problem.within(member).within(index).within("partition");
                if !self.is_role(name, OTHER_CONTROL_NODES) {
                    self.check_endpoint("", name, at).map_err(add_path)?;
                }

                // Selectors may overlap within a group.
                let selected =
                    self.selector(name).into_iter().flat_map(|_| self.selected(name, at));
                for name in selected.chain(self.controls_in(name)).chain([name]) {
                    if seen.insert(name, index).is_some_and(|other| other != index) {
                        return Err(add_path(Problem::new(
                            "",
                            message!("{name} is in two groups", "{name} 出现在两个组中"),
                        )));
                    }
                }
            }
        }

        match groups.len() {
            0 | 1 => Err(Problem::new(
                "partition",
                phrase!("expected two groups or more", "至少要有两个组"),
            )),
            _ => Ok(()),
        }
    }

    pub fn add(&mut self, spec: &'a NodeSpec, at: Time) -> CheckResult {
        spec.check()?;
        if self.names.len() + usize::from(spec.count) > SCENARIO_NODES_MAX {
            return Err(Problem::new(
                "count",
                message!(
                    "more than {SCENARIO_NODES_MAX} nodes in all",
                    "节点总数超过 {SCENARIO_NODES_MAX}"
                ),
            ));
        }
        let first = self.names.len();
        spec.append_names(&mut self.names);

        // A user's input may take a name that a later step adds. The run skips that step with a
        // note, and any step on its other nodes.
        let was_added =
            |name: &String| self.lifetimes.get(name).is_some_and(|node| node.joined > Time::ZERO);
        if self.names[first..].iter().any(was_added) {
            self.skipped_names.extend(self.names.drain(first..));
            return Ok(());
        }

        self.specs.resize(self.names.len(), spec);
        for name in &self.names[first..] {
            self.index.push(name, spec);
            if self
                .lifetimes
                .insert(name.clone(), NodeLifetime { joined: at, removed: None })
                .is_some()
            {
                return Err(Problem::new(
                    "name",
                    message!("there is already a node called {name:?}", "已经有节点叫“{name}”"),
                ));
            }
        }
        Ok(())
    }

    pub fn remove(&mut self, name: &str, at: Time) -> CheckResult {
        self.check_worker("remove_node", name, at)?;
        let selected = self.selector(name).map(|_| self.selected(name, at).cloned().collect());
        for name in selected.unwrap_or_else(|| vec![name.to_owned()]) {
            if let Some(lifetime) = self.lifetimes.get_mut(&name) {
                lifetime.removed = Some(at);
            }
        }
        Ok(())
    }
}

/// Returns the prefixes of node names that are only determined at run time. Each pool has one. `w`
/// (for unnamed workers) is included if a self-healing rule replaces nodes, or if the script adds
/// unnamed nodes whose numbers depend on how far the pools have grown.
pub(super) fn dynamic_prefixes(scenario: &Scenario) -> Vec<String> {
    let mut prefixes: Vec<_> =
        scenario.pools().iter().map(|pool| format!("{}-", pool.name)).collect();
    let is_unnamed =
        |step: &Step| matches!(&step.input, Input::AddNode(NodeSpec { name: None, .. }));
    let may_replace_nodes = |rules: &Stack<Heal>| {
        rules.0.iter().any(|rule| rule.key() == "replace" || rule.is_custom())
    };
    let is_replacing =
        |step: &Step| matches!(&step.input, Input::SetHeal(rules) if may_replace_nodes(rules));
    let heals =
        may_replace_nodes(&scenario.policies.heal) || scenario.script.iter().any(is_replacing);
    if heals || !prefixes.is_empty() && scenario.script.iter().any(is_unnamed) {
        prefixes.push("w".to_owned());
    }
    prefixes
}

pub(super) fn has_prefix(name: &str, prefixes: &[String]) -> bool {
    prefixes.iter().any(|prefix| {
        name.strip_prefix(prefix.as_str()).is_some_and(|number| number.parse::<usize>().is_ok())
    })
}
