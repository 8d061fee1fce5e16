//! Checks of the scenario's script: every step must name nodes that exist at its time, and classes
//! that the scenario has.

use super::common::{LargestNodes, Regions, check_attributes, check_range};
use super::services::{check_rollout, check_scale, service_named};
use super::{CheckResult, LISTED_TASKS_MAX, Problem, SCENARIO_NODES_MAX};
use crate::{
    ALL_PEERS, CLIENT_PREFIX, ControlReadMode, FOLLOWER, GATEWAY, Impair, Input, LEADER, NodeSpec,
    OTHER_CONTROL_NODES, Pool, SINGLE_CONTROL_NODE, Scenario, Selector, Slow, Step, Submit,
};
use std::collections::{BTreeMap, BTreeSet};
use std::iter::repeat_n;
use switchyard_base::clock::{LONGEST_MICROS, Time};
use switchyard_base::hint::spelling_hint;
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::order::sort_by_key;
use switchyard_base::policy::Stack;
use switchyard_consensus::{CONTROL_NODES_MAX, ControlPolicy};
use switchyard_policies::heal::Heal;
use switchyard_text::{localise, message, phrase};

/// Maximum number of acknowledged writes that a `lying_disk` fault may lose in a crash.
const LOST_WRITES_MAX: f64 = 1e6;

/// The times at which the script adds and removes a node.
#[derive(Clone, Copy)]
struct NodeLifetime {
    joined: Time,
    removed: Option<Time>,
}

/// Checks `steps` in time order, in two passes: the first registers the nodes that join, and the
/// second checks each action. `names` are the initial workers, `controls` the control nodes, and
/// `tasks` the number of explicitly listed tasks.
pub(super) fn check(
    scenario: &Scenario,
    steps: &[Step],
    names: Vec<String>,
    controls: Vec<String>,
    largest: &LargestNodes,
    regions: &Regions,
    tasks: usize,
) -> CheckResult {
    let classes = scenario.classes().into_iter().map(str::to_owned).collect();
    let prefixes = dynamic_prefixes(scenario);
    let specs = scenario.nodes.iter().flat_map(|spec| repeat_n(spec, spec.count.into())).collect();
    let mut roster = KnownNames {
        names,
        controls,
        classes,
        lifetimes: BTreeMap::new(),
        prefixes: prefixes.clone(),
        specs,
        pools: scenario.pools(),
        network: &scenario.network,
    };
    for name in &roster.names {
        roster.lifetimes.insert(name.clone(), NodeLifetime { joined: Time::ZERO, removed: None });
    }
    let mut order: Vec<(usize, &Step)> = steps.iter().enumerate().collect();
    sort_by_key(&mut order, |(_, step)| (step.at.0, 0));
    for &(index, step) in &order {
        let add_path = |problem: Problem| problem.within(index);
        if step.at.0 > LONGEST_MICROS {
            return Err(add_path(Problem::new(
                "at",
                phrase!("a time beyond 285 years", "时间超过 285 年"),
            )));
        }
        match &step.input {
            Input::SetReplicas { voters, .. } => roster.add_voters(voters),
            Input::AddLearner(name) => roster.add_voters(std::slice::from_ref(name)),
            _ => {}
        }
        if let Input::AddNode(spec) = &step.input {
            roster.add(spec, step.at).map_err(|problem| add_path(problem.within("add_node")))?;
        }
    }
    let mut tasks = tasks;
    let workers: BTreeSet<_> = roster.names.iter().cloned().collect_ordered();
    let is_worker = |name: &str| workers.contains(name) || has_prefix(name, &prefixes);
    let resilience = scenario.resilience_context(workers.len(), &is_worker);
    for (index, step) in order {
        match &step.input {
            Input::Crash(name) => roster.check_worker_or_control("crash", name, step.at),
            Input::Restart(name) => roster.check_worker_or_control("restart", name, step.at),
            Input::Pause(name) => roster.check_worker_or_control("pause", name, step.at),
            Input::Resume(name) => roster.check_worker_or_control("resume", name, step.at),
            Input::Timeout(name) => roster.check_control("timeout", name),
            Input::Transfer(name) => roster.check_control("transfer", name),
            Input::Cut(link) => roster
                .check_link_ends(&link.from, &link.to)
                .and_then(|()| roster.check_endpoint("from", &link.from, step.at))
                .and_then(|()| roster.check_endpoint("to", &link.to, step.at))
                .map_err(|problem| problem.within("cut")),
            Input::Partition(groups) => roster.check_groups(groups, step.at),
            Input::Isolate(name) => roster.check_endpoint("isolate", name, step.at),
            Input::Impair(impair) => {
                check_impair(&roster, impair, step.at).map_err(|problem| problem.within("impair"))
            }
            Input::Drift { node, rate } => roster
                .check_control("node", node)
                .and_then(|()| check_range("rate", *rate, 0.1, 10.0))
                .map_err(|problem| problem.within("drift")),
            Input::SlowDisk { node, .. } => {
                roster.check_control("node", node).map_err(|problem| problem.within("slow_disk"))
            }
            Input::LyingDisk { node, writes } => roster
                .check_control("node", node)
                .and_then(|()| check_range("writes", f64::from(*writes), 0.0, LOST_WRITES_MAX))
                .map_err(|problem| problem.within("lying_disk")),
            Input::CorruptDisk { node, .. } => {
                roster.check_control("node", node).map_err(|problem| problem.within("corrupt_disk"))
            }
            Input::CorruptResults(_) if scenario.disks.is_none() => Err(Problem::new(
                "corrupt_results",
                phrase!(
                    "workers keep no results: expected disks.results",
                    "工作节点不保存结果：需要设置 disks.results"
                ),
            )),
            Input::CorruptResults(name) => roster.check_worker("corrupt_results", name, step.at),
            Input::FillDisk(name) => roster.check_control("fill_disk", name),
            Input::FreeDisk(name) => roster.check_control("free_disk", name),
            Input::Snapshot(name) => roster.check_control("snapshot", name),
            // Every replicated control plane has `n1`, so this checks that there is one.
            Input::Write(_) => roster.check_control("write", "n1"),
            Input::Read(name) => roster.check_control("read", name),
            Input::ReadAs { node, way: mode } => {
                let lease = |()| check_lease(scenario, *mode);
                roster
                    .check_control("node", node)
                    .and_then(lease)
                    .map_err(|problem| problem.within("read_as"))
            }
            Input::AddLearner(name) => roster.check_control("add_learner", name),
            Input::Promote(name) => roster.check_control("promote", name),
            Input::RemoveMember(name) => roster.check_control("remove_member", name),
            Input::SetReplicas { voters, .. } => {
                roster.check_voters(voters).map_err(|problem| problem.within("set_replicas"))
            }
            Input::Update(rollout) => {
                check_rollout(scenario, rollout).map_err(|problem| problem.within("update"))
            }
            Input::Scale { service, replicas } => service_named(scenario, "service", service)
                .and_then(|found| check_scale(found, *replicas))
                .map_err(|problem| problem.within("scale")),
            Input::Drain(name) => roster.check_worker("drain", name, step.at),
            Input::Uncordon(name) => roster.check_worker("uncordon", name, step.at),
            Input::Down(_)
            | Input::Up(_)
            | Input::SplitVote(_)
            | Input::AlignTimers(_)
            | Input::SpreadTimers(_)
            | Input::Drop(_)
            | Input::Hold(_)
            | Input::Deliver(_)
            | Input::Heal(_) => Ok(()),
            Input::Slow(slow) => {
                roster.check_slow(slow, step.at).map_err(|problem| problem.within("slow"))
            }
            Input::RemoveNode(name) => roster.remove(name, step.at),
            Input::Submit(submit) => check_submit(submit, scenario, largest, regions, &mut tasks)
                .map_err(|problem| problem.within("submit")),
            Input::SetPlace(policy) => scenario
                .policies
                .check_place_policy(policy)
                .map_err(|problem| problem.within("set_place")),
            Input::AddNode(_)
            | Input::SetQueue(_)
            | Input::SetBalance(_)
            | Input::SetPredict(_) => Ok(()),
            Input::Cancel(class) if !roster.classes.contains(class) => Err(Problem::new(
                "cancel",
                message!("there is no class {class:?}", "没有类别“{class}”"),
            )),
            input @ (Input::Stall(condition) | Input::Warn(condition))
                if roster.selector(&condition.node).is_some() =>
            {
                roster
                    .check_worker("node", &condition.node, step.at)
                    .and_then(|()| {
                        scenario.resilience_context(workers.len(), &|_| true).check_input(input)
                    })
                    .map_err(|problem| problem.within(input.resilience_key().unwrap_or_default()))
            }
            input @ Input::SetErrors(_) => {
                let selects_worker = |text: &str| {
                    is_worker(text)
                        || roster.selector(text).is_some()
                            && roster.check_worker("", text, step.at).is_ok()
                };
                let context = scenario.resilience_context(workers.len(), &selects_worker);
                context.check_input(input).map_err(|problem| problem.within("set_errors"))
            }
            input => resilience
                .check_input(input)
                .map_err(|problem| problem.within(input.resilience_key().unwrap_or_default())),
        }
        .map_err(|problem| problem.within(index))?;
    }
    Ok(())
}

/// Returns the prefixes of node names that are only determined at run time. Each pool has one. `w`
/// is included if healing replaces nodes, or if the script adds unnamed nodes whose numbers depend
/// on how far the pools have grown.
fn dynamic_prefixes(scenario: &Scenario) -> Vec<String> {
    let mut prefixes: Vec<_> =
        scenario.pools().iter().map(|pool| format!("{}-", pool.name)).collect();
    let is_unnamed =
        |step: &Step| matches!(&step.input, Input::AddNode(NodeSpec { name: None, .. }));
    let replaces = |rules: &Stack<Heal>| {
        rules.0.iter().any(|rule| rule.key() == "replace" || rule.is_custom())
    };
    let is_replacing =
        |step: &Step| matches!(&step.input, Input::SetHeal(rules) if replaces(rules));
    let heals = replaces(&scenario.policies.heal) || scenario.script.iter().any(is_replacing);
    if heals || !prefixes.is_empty() && scenario.script.iter().any(is_unnamed) {
        prefixes.push("w".to_owned());
    }
    prefixes
}

fn has_prefix(name: &str, prefixes: &[String]) -> bool {
    prefixes.iter().any(|prefix| {
        name.strip_prefix(prefix.as_str()).is_some_and(|number| number.parse::<usize>().is_ok())
    })
}

/// The nodes and classes that script steps may refer to.
struct KnownNames<'a> {
    /// All workers, including removed ones, in the order in which they joined.
    names: Vec<String>,
    /// The control nodes.
    controls: Vec<String>,
    classes: Vec<String>,
    lifetimes: BTreeMap<String, NodeLifetime>,
    /// Prefixes of node names that are generated at run time. Steps on such nodes are accepted, and
    /// the run skips them if the node does not exist.
    prefixes: Vec<String>,
    /// The specification of each node in `names`.
    specs: Vec<&'a NodeSpec>,
    pools: &'a [Pool],
    network: &'a crate::Network,
}

impl<'a> KnownNames<'a> {
    /// Parses `text` as a selector, unless it is a worker's name. A bare word that selects neither
    /// a worker nor a pool is treated as a mistyped name and gives `None`.
    fn selector<'b>(&self, text: &'b str) -> Option<Selector<'b>> {
        let mut workers = self.names.iter().zip(&self.specs);
        Selector::parse(text).filter(|_| !self.lifetimes.contains_key(text)).filter(|selector| {
            matches!(selector, Selector::Label(..))
                || workers.any(|(name, spec)| selector.matches_node(name, spec))
                || self.pools.iter().any(|pool| selector.matches_node("", &pool.node))
        })
    }

    /// Returns the control nodes in the region that `text` names.
    fn controls_in(&self, text: &str) -> impl Iterator<Item = &String> {
        let selector = Selector::parse(text).filter(|_| !self.lifetimes.contains_key(text));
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

    /// Returns the workers that match `selector` and are in service at time `at`.
    fn selected(&self, selector: Selector, at: Time) -> impl Iterator<Item = &String> {
        let is_in_service = move |name: &&String| {
            self.lifetimes[*name].joined <= at && self.lifetimes[*name].removed.is_none()
        };
        let nodes = self
            .names
            .iter()
            .zip(&self.specs)
            .filter(move |(name, spec)| selector.matches_node(name, spec));
        nodes.map(|(name, _)| name).filter(is_in_service)
    }

    /// Checks that `selector` matches a worker at time `at`, or the node template of a pool.
    fn check_selector(&self, path: &str, text: &str, selector: Selector, at: Time) -> CheckResult {
        if self.selected(selector, at).next().is_some()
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
    fn check_link_ends(&self, from: &str, to: &str) -> CheckResult {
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

    /// Checks that `name` names or selects a worker at time `at`.
    fn check_worker(&self, path: &str, name: &str, at: Time) -> CheckResult {
        if let Some(selector) = self.selector(name) {
            return self.check_selector(path, name, selector, at);
        }
        let message = match self.lifetimes.get(name) {
            _ if has_prefix(name, &self.prefixes) => return Ok(()),
            Some(NodeLifetime { removed: Some(removed), .. }) => {
                localise!(
                    "{name} was taken out of service at {removed}",
                    "{name} 已在 {removed} 被移除"
                )
            }
            Some(NodeLifetime { joined, .. }) if *joined > at => {
                localise!("{name} joins only at {joined}", "{name} 到 {joined} 才加入")
            }
            Some(_) => return Ok(()),
            None => {
                let candidates: Vec<_> = self.names.iter().map(String::as_str).collect();
                let listed = match candidates.len() {
                    0..=super::LISTED_NAMES_MAX => candidates.join(", "),
                    count => localise!(
                        "{}, ... ({count} in all)",
                        "{} 等，共 {count} 个",
                        candidates[..super::LISTED_NAMES_MAX].join(", ")
                    ),
                };
                localise!(
                    "at {at} there is no node {name:?}: the nodes are {listed}{}",
                    "{at} 时没有节点“{name}”：已有的节点是 {listed}{}",
                    spelling_hint(name, &candidates)
                )
            }
        };
        Err(Problem::new(path, message))
    }

    /// Registers the control nodes that a membership change creates.
    fn add_voters(&mut self, voters: &[String]) {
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

    fn check_voters(&self, voters: &[String]) -> CheckResult {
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
    fn check_control(&self, path: &str, name: &str) -> CheckResult {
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
                let message = localise!(
                    "there is no control node {name:?}: they are {listed}{}",
                    "没有控制节点“{name}”：{listed}{}",
                    spelling_hint(name, &candidates)
                );
                Err(Problem::new(path, message))
            }
        }
    }

    /// Checks that `name` names or selects a control node, or a worker at time `at`.
    fn check_worker_or_control(&self, path: &str, name: &str, at: Time) -> CheckResult {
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
    fn check_endpoint(&self, path: &str, name: &str, at: Time) -> CheckResult {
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
    fn check_slow(&self, slow: &Slow, at: Time) -> CheckResult {
        let Slow { node, factor, delay } = slow;
        let fail = |path, message: &str| Err(Problem::new(path, message.to_owned()));
        if self.check_control("node", node).is_ok() && self.check_worker("node", node, at).is_err()
        {
            return match (factor, delay) {
                (Some(_), _) => fail("factor", "workers have a factor; a control node has a delay"),
                (None, None) => {
                    fail("delay", "expected how long the control node takes over each message")
                }
                (None, Some(delay)) => check_range("delay", delay.as_secs_f64(), 0.0, 3_600.0),
            };
        }
        self.check_worker("node", node, at)?;
        match (factor, delay) {
            (_, Some(_)) => fail("delay", "control nodes have a delay; a worker has a factor"),
            (None, None) => fail(
                "factor",
                "expected the worker's new speed, as a factor of the one it was made with",
            ),
            (Some(factor), None) => check_range("factor", *factor, 0.001, 100.0),
        }
    }

    /// Checks that a partition has at least two groups, and that every name is a network endpoint
    /// in only one of them.
    fn check_groups(&self, groups: &[Vec<String>], at: Time) -> CheckResult {
        let mut seen = BTreeMap::new();
        for (index, group) in groups.iter().enumerate() {
            for (member, name) in group.iter().enumerate() {
                let add_path =
                    |problem: Problem| problem.within(member).within(index).within("partition");
                if !self.is_role(name, OTHER_CONTROL_NODES) {
                    self.check_endpoint("", name, at).map_err(add_path)?;
                }
                // Selectors may overlap within a group.
                let selected = self
                    .selector(name)
                    .into_iter()
                    .flat_map(|selector| self.selected(selector, at));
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

    fn add(&mut self, spec: &'a NodeSpec, at: Time) -> CheckResult {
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
        self.specs.resize(self.names.len(), spec);
        for name in &self.names[first..] {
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

    fn remove(&mut self, name: &str, at: Time) -> CheckResult {
        self.check_worker("remove_node", name, at)?;
        let selected =
            self.selector(name).map(|selector| self.selected(selector, at).cloned().collect());
        for name in selected.unwrap_or_else(|| vec![name.to_owned()]) {
            if let Some(lifetime) = self.lifetimes.get_mut(&name) {
                lifetime.removed = Some(at);
            }
        }
        Ok(())
    }
}

/// Checks that a lease read is only requested from a control plane that is configured to use
/// leases.
fn check_lease(scenario: &Scenario, mode: ControlReadMode) -> CheckResult {
    let Some(abilities) = scenario.control.as_ref().and_then(ControlPolicy::abilities) else {
        return Ok(());
    };
    if mode == ControlReadMode::Lease && !abilities.leases {
        Err(Problem::new(
            "way",
            phrase!(
                "there are no leases: set reads: lease on the control plane",
                "没有租约可用：控制平面应设为 reads: lease"
            ),
        ))
    } else {
        Ok(())
    }
}

fn check_impair(roster: &KnownNames, impair: &Impair, at: Time) -> CheckResult {
    roster.check_link_ends(&impair.from, &impair.to)?;
    match (impair.from == ALL_PEERS, impair.to == ALL_PEERS) {
        (true, true) => {
            return Err(Problem::new(
                "to",
                phrase!(
                    "expected one site at least: not all at both ends",
                    "至少应写明一端，不能两端都是 all"
                ),
            ));
        }
        (from_all, to_all) => {
            if !from_all {
                roster.check_endpoint("from", &impair.from, at)?;
            }
            if !to_all {
                roster.check_endpoint("to", &impair.to, at)?;
            }
        }
    }
    check_range("loss", impair.loss, 0.0, 1.0)?;
    check_range("duplicate", impair.duplicate, 0.0, 1.0)
}

fn check_submit(
    submit: &Submit,
    scenario: &Scenario,
    largest: &LargestNodes,
    regions: &Regions,
    tasks: &mut usize,
) -> CheckResult {
    let classes = scenario.classes();
    if !classes.contains(&submit.class.as_str()) {
        let listed = if classes.is_empty() { "none".to_owned() } else { classes.join(", ") };
        let hint = spelling_hint(&submit.class, &classes);
        let message = localise!(
            "there is no class {:?}: the classes are {listed}{hint}",
            "没有类别“{}”：已有的类别是 {listed}{hint}",
            submit.class
        );
        return Err(Problem::new("class", message));
    }
    check_range("count", submit.count.into(), 1.0, 100_000.0)?;
    *tasks += submit.count as usize;
    if *tasks > LISTED_TASKS_MAX {
        return Err(Problem::new(
            "count",
            message!(
                "more than {LISTED_TASKS_MAX} tasks in all",
                "任务总数超过 {LISTED_TASKS_MAX}"
            ),
        ));
    }
    let attributes = submit.declared_attributes();
    check_attributes(&attributes, regions)?;
    largest.check(&attributes)
}
