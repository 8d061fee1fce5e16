//! Checks of the script: every step names a node that is there at that time, and a class that the scenario has.

use super::parts::{LargestNodes, Regions, check_range, check_traits};
use super::services::{check_rollout, check_scale, service_named};
use super::{CheckResult, NODES, Problem, TASKS};
use crate::{
    ALL, CLIENT, CONTROL, FOLLOWER, GATEWAY, Impair, Input, LEADER, NodeSpec, OTHERS, Pool, ReadWay, Scenario,
    Selector, Slow, Step, Submit,
};
use std::collections::{BTreeMap, BTreeSet};
use std::iter::repeat_n;
use switchyard_base::clock::{LONGEST, Time};
use switchyard_base::hint::hint;
use switchyard_base::order::Gather as _;
use switchyard_base::order::sort_by_key;
use switchyard_base::policy::Stack;
use switchyard_consensus::{CONTROL_NODES, ControlPolicy};
use switchyard_policies::heal::Heal;

/// The most writes that a disk that lies may owe.
const LIES_MAX: f64 = 1e6;

/// A node's life as the script tells it.
#[derive(Clone, Copy)]
struct NodeLifetime {
    joined: Time,
    removed: Option<Time>,
}

/// Follows the steps in the order of their times: first who joins, then what is done to whom. `names` are the nodes of the start, `tasks` the tasks written out.
/// `controls` are the control nodes.
pub(super) fn check(
    scenario: &Scenario,
    steps: &[Step],
    (names, controls): (Vec<String>, Vec<String>),
    largest: &LargestNodes,
    regions: &Regions,
    tasks: usize,
) -> CheckResult {
    let classes = scenario.classes().into_iter().map(str::to_owned).collect();
    let stems = dynamic_prefixes(scenario);
    let specs = scenario.nodes.iter().flat_map(|spec| repeat_n(spec, spec.count.into())).collect();
    let mut roster = Roster {
        names,
        controls,
        classes,
        lifetimes: BTreeMap::new(),
        prefixes: stems.clone(),
        specs,
        pools: scenario.pools(),
        network: &scenario.network,
    };
    for name in &roster.names {
        roster.lifetimes.insert(name.clone(), NodeLifetime { joined: Time::ZERO, removed: None });
    }
    let mut order: Vec<(usize, &Step)> = steps.iter().enumerate().collect();
    sort_by_key(&mut order, |(_, step)| (step.at.0, 0));
    for &(place, step) in &order {
        let fault = |problem: Problem| problem.within(place);
        if step.at.0 > LONGEST {
            return Err(fault(Problem::new("at", "a time beyond 285 years")));
        }
        match &step.input {
            Input::SetReplicas { voters, .. } => roster.add_voters(voters),
            Input::AddLearner(name) => roster.add_voters(std::slice::from_ref(name)),
            _ => {}
        }
        if let Input::AddNode(spec) = &step.input {
            roster.add(spec, step.at).map_err(|problem| fault(problem.within("add_node")))?;
        }
    }
    let mut tasks = tasks;
    let workers: BTreeSet<_> = roster.names.iter().cloned().gather();
    let is_worker = |name: &str| workers.contains(name) || has_prefix(name, &stems);
    let setting = scenario.resilience_context(workers.len(), &is_worker);
    for (place, step) in order {
        match &step.input {
            Input::Crash(name) => roster.check_any("crash", name, step.at),
            Input::Restart(name) => roster.check_any("restart", name, step.at),
            Input::Pause(name) => roster.check_any("pause", name, step.at),
            Input::Resume(name) => roster.check_any("resume", name, step.at),
            Input::Timeout(name) => roster.check_control("timeout", name),
            Input::Transfer(name) => roster.check_control("transfer", name),
            Input::Cut(way) => roster
                .check_ends(&way.from, &way.to)
                .and_then(|()| roster.check_site("from", &way.from, step.at))
                .and_then(|()| roster.check_site("to", &way.to, step.at))
                .map_err(|problem| problem.within("cut")),
            Input::Partition(groups) => roster.check_groups(groups, step.at),
            Input::Isolate(name) => roster.check_site("isolate", name, step.at),
            Input::Impair(impair) => check_impair(&roster, impair, step.at).map_err(|problem| problem.within("impair")),
            Input::Drift { node, rate } => roster
                .check_control("node", node)
                .and_then(|()| check_range("rate", *rate, 0.1, 10.0))
                .map_err(|problem| problem.within("drift")),
            Input::SlowDisk { node, .. } => {
                roster.check_control("node", node).map_err(|problem| problem.within("slow_disk"))
            }
            Input::LyingDisk { node, writes } => roster
                .check_control("node", node)
                .and_then(|()| check_range("writes", f64::from(*writes), 0.0, LIES_MAX))
                .map_err(|problem| problem.within("lying_disk")),
            Input::CorruptDisk { node, .. } => {
                roster.check_control("node", node).map_err(|problem| problem.within("corrupt_disk"))
            }
            Input::CorruptResults(_) if scenario.disks.is_none() => {
                Err(Problem::new("corrupt_results", "workers keep no results: expected disks.results"))
            }
            Input::CorruptResults(name) => roster.check("corrupt_results", name, step.at),
            Input::FillDisk(name) => roster.check_control("fill_disk", name),
            Input::FreeDisk(name) => roster.check_control("free_disk", name),
            Input::Snapshot(name) => roster.check_control("snapshot", name),
            Input::Write(_) => roster.check_control("write", "n1"),
            Input::Read(name) => roster.check_control("read", name),
            Input::ReadAs { node, way } => {
                let lease = |()| check_lease(scenario, *way);
                roster.check_control("node", node).and_then(lease).map_err(|problem| problem.within("read_as"))
            }
            Input::AddLearner(name) => roster.check_control("add_learner", name),
            Input::Promote(name) => roster.check_control("promote", name),
            Input::RemoveMember(name) => roster.check_control("remove_member", name),
            Input::SetReplicas { voters, .. } => {
                roster.check_voters(voters).map_err(|problem| problem.within("set_replicas"))
            }
            Input::Update(rollout) => check_rollout(scenario, rollout).map_err(|problem| problem.within("update")),
            Input::Scale { service, replicas } => service_named(scenario, "service", service)
                .and_then(|found| check_scale(found, *replicas))
                .map_err(|problem| problem.within("scale")),
            Input::Drain(name) => roster.check("drain", name, step.at),
            Input::Uncordon(name) => roster.check("uncordon", name, step.at),
            Input::Down(_)
            | Input::Up(_)
            | Input::SplitVote(_)
            | Input::AlignTimers(_)
            | Input::SpreadTimers(_)
            | Input::Drop(_)
            | Input::Hold(_)
            | Input::Deliver(_)
            | Input::Heal(_) => Ok(()),
            Input::Slow(slow) => roster.check_slow(slow, step.at).map_err(|problem| problem.within("slow")),
            Input::RemoveNode(name) => roster.remove(name, step.at),
            Input::Submit(submit) => {
                check_submit(submit, scenario, largest, regions, &mut tasks).map_err(|problem| problem.within("submit"))
            }
            Input::SetPlace(policy) => {
                scenario.policies.check_place_policy(policy).map_err(|problem| problem.within("set_place"))
            }
            Input::AddNode(_) | Input::SetQueue(_) | Input::SetBalance(_) | Input::SetPredict(_) => Ok(()),
            Input::Cancel(class) if !roster.classes.contains(class) => {
                Err(Problem::new("cancel", format!("there is no class {class:?}")))
            }
            input @ (Input::Stall(spell) | Input::Warn(spell)) if roster.selector(&spell.node).is_some() => roster
                .check("node", &spell.node, step.at)
                .and_then(|()| scenario.resilience_context(workers.len(), &|_| true).check_input(input))
                .map_err(|problem| problem.within(input.resilience_key().unwrap_or_default())),
            input @ Input::SetErrors(_) => {
                let selects_worker = |text: &str| {
                    is_worker(text) || roster.selector(text).is_some() && roster.check("", text, step.at).is_ok()
                };
                let context = scenario.resilience_context(workers.len(), &selects_worker);
                context.check_input(input).map_err(|problem| problem.within("set_errors"))
            }
            input => {
                setting.check_input(input).map_err(|problem| problem.within(input.resilience_key().unwrap_or_default()))
            }
        }
        .map_err(|problem| problem.within(place))?;
    }
    Ok(())
}

/// The beginnings of the names that only a run can tell: those of the pools' nodes, and `w` where nodes are added without a
/// name, whose numbers then depend on how far the pools have grown, or where healing replaces nodes.
fn dynamic_prefixes(scenario: &Scenario) -> Vec<String> {
    let mut stems: Vec<_> = scenario.pools().iter().map(|pool| format!("{}-", pool.name)).collect();
    let is_unnamed = |step: &Step| matches!(&step.input, Input::AddNode(NodeSpec { name: None, .. }));
    let replaces = |rules: &Stack<Heal>| rules.0.iter().any(|rule| rule.key() == "replace");
    let is_replacing = |step: &Step| matches!(&step.input, Input::SetHeal(rules) if replaces(rules));
    let heals = replaces(&scenario.policies.heal) || scenario.script.iter().any(is_replacing);
    if heals || !stems.is_empty() && scenario.script.iter().any(is_unnamed) {
        stems.push("w".to_owned());
    }
    stems
}

fn has_prefix(name: &str, stems: &[String]) -> bool {
    stems.iter().any(|stem| name.strip_prefix(stem.as_str()).is_some_and(|number| number.parse::<usize>().is_ok()))
}

struct Roster<'a> {
    /// Every node there ever was, in the order in which they joined.
    names: Vec<String>,
    /// The control nodes.
    controls: Vec<String>,
    classes: Vec<String>,
    lifetimes: BTreeMap<String, NodeLifetime>,
    /// A step about a node with one of these stems is taken; the run skips it if the node is not there.
    prefixes: Vec<String>,
    /// What each of `names` was made from.
    specs: Vec<&'a NodeSpec>,
    pools: &'a [Pool],
    network: &'a crate::Network,
}

impl<'a> Roster<'a> {
    /// The selector that a text is, unless a node has it as its name. A word that selects no worker is a mistyped name.
    fn selector<'b>(&self, text: &'b str) -> Option<Selector<'b>> {
        let mut workers = self.names.iter().zip(&self.specs);
        Selector::parse(text).filter(|_| !self.lifetimes.contains_key(text)).filter(|selector| {
            matches!(selector, Selector::Label(..))
                || workers.any(|(name, spec)| selector.matches_node(name, spec))
                || self.pools.iter().any(|pool| selector.matches_node("", &pool.node))
        })
    }

    /// The control nodes of the region that a text names.
    fn controls_in(&self, text: &str) -> impl Iterator<Item = &String> {
        let selector = Selector::parse(text).filter(|_| !self.lifetimes.contains_key(text));
        let is_in = move |index| selector.is_some_and(|it| it.matches_control(self.network.control_region(index)));
        self.controls.iter().enumerate().filter(move |(index, _)| is_in(*index)).map(|(_, name)| name)
    }

    /// The nodes in service at that time that a selector means.
    fn selected(&self, selector: Selector, at: Time) -> impl Iterator<Item = &String> {
        let is_there =
            move |name: &&String| self.lifetimes[*name].joined <= at && self.lifetimes[*name].removed.is_none();
        let nodes = self.names.iter().zip(&self.specs).filter(move |(name, spec)| selector.matches_node(name, spec));
        nodes.map(|(name, _)| name).filter(is_there)
    }

    /// Whether the selector means a node at that time, or a pool may have such a node.
    fn check_selector(&self, path: &str, text: &str, selector: Selector, at: Time) -> CheckResult {
        if self.selected(selector, at).next().is_some()
            || self.pools.iter().any(|pool| selector.matches_node("", &pool.node))
        {
            return Ok(());
        }
        let all = self.specs.iter().flat_map(|spec| &spec.labels).map(|(key, value)| format!("{key}={value}"));
        let all: Vec<_> = all.filter(|other| other != text).collect();
        let near = hint(text, &all.iter().map(String::as_str).collect::<Vec<_>>());
        Err(Problem::new(path, format!("at {at} no node has the label {text:?}{near}")))
    }

    /// Selectors at both ends would make a step for each pair of workers.
    fn check_ends(&self, from: &str, to: &str) -> CheckResult {
        if [from, to].iter().all(|end| self.selector(end).is_some() || self.controls_in(end).next().is_some()) {
            Err(Problem::new("to", "expected a label at one end only: a partition takes more"))
        } else {
            Ok(())
        }
    }

    /// Whether `name` stands for this role among the control nodes.
    fn is_role(&self, name: &str, role: &str) -> bool {
        name == role && !self.controls.is_empty() && !self.lifetimes.contains_key(name)
    }

    /// Whether `name` is a node at that time.
    fn check(&self, path: &str, name: &str, at: Time) -> CheckResult {
        if let Some(selector) = self.selector(name) {
            return self.check_selector(path, name, selector, at);
        }
        let message = match self.lifetimes.get(name) {
            _ if has_prefix(name, &self.prefixes) => return Ok(()),
            Some(NodeLifetime { removed: Some(removed), .. }) => {
                format!("{name} was taken out of service at {removed}")
            }
            Some(NodeLifetime { joined, .. }) if *joined > at => format!("{name} joins only at {joined}"),
            Some(_) => return Ok(()),
            None => {
                let known: Vec<_> = self.names.iter().map(String::as_str).collect();
                let listed = match known.len() {
                    0..=24 => known.join(", "),
                    count => format!("{}, ... ({count} in all)", known[..24].join(", ")),
                };
                format!("at {at} there is no node {name:?}: the nodes are {listed}{}", hint(name, &known))
            }
        };
        Err(Problem::new(path, message))
    }

    /// Takes in the control nodes that a change of members makes.
    fn add_voters(&mut self, voters: &[String]) {
        let place = |name: &String| name.strip_prefix('n').and_then(|place| place.parse::<usize>().ok());
        let most = voters.iter().filter_map(place).max().unwrap_or(0).min(CONTROL_NODES as usize);
        if !self.controls.is_empty() {
            self.controls.extend((self.controls.len() + 1..=most).map(|place| format!("n{place}")));
        }
    }

    fn check_voters(&self, voters: &[String]) -> CheckResult {
        let each = voters.iter().enumerate();
        let checked = |(place, name): (usize, &String)| {
            if voters[..place].contains(name) {
                Err(Problem::new("", format!("{name} is listed twice")))
            } else {
                self.check_control("", name)
            }
        };
        for (place, name) in each {
            checked((place, name)).map_err(|problem| problem.within(place).within("voters"))?;
        }
        if voters.is_empty() { Err(Problem::new("voters", "expected at least one control node")) } else { Ok(()) }
    }

    /// Whether `name` is a control node, or the word for the one that leads.
    fn check_control(&self, path: &str, name: &str) -> CheckResult {
        let known: Vec<_> = self.controls.iter().map(String::as_str).collect();
        match (known.is_empty(), known.contains(&name) || name == LEADER || self.is_role(name, FOLLOWER)) {
            (_, true) => Ok(()),
            (true, _) => Err(Problem::new(
                path,
                "there are no control nodes: the scenario has no control plane such as control: raft",
            )),
            (false, _) => {
                let listed = known.join(", ");
                let message = format!("there is no control node {name:?}: they are {listed}{}", hint(name, &known));
                Err(Problem::new(path, message))
            }
        }
    }

    /// Whether `name` is a control node, or a worker at that time.
    fn check_any(&self, path: &str, name: &str, at: Time) -> CheckResult {
        if self.controls.iter().any(|known| known == name)
            || name == LEADER && !self.controls.is_empty()
            || self.is_role(name, FOLLOWER)
            || self.controls_in(name).next().is_some()
        {
            Ok(())
        } else {
            self.check(path, name, at)
        }
    }

    fn check_site(&self, path: &str, name: &str, at: Time) -> CheckResult {
        let class = name.strip_prefix(CLIENT);
        match name {
            GATEWAY => Ok(()),
            CONTROL if self.controls.is_empty() => Ok(()),
            _ if class.is_some_and(|class| self.classes.iter().any(|known| known == class)) => Ok(()),
            _ => self.check_any(path, name, at),
        }
    }

    /// A worker has a factor, a control node a delay.
    fn check_slow(&self, slow: &Slow, at: Time) -> CheckResult {
        let Slow { node, factor, delay } = slow;
        let expected = |path, what: &str| Err(Problem::new(path, what.to_owned()));
        if self.check_control("node", node).is_ok() && self.check("node", node, at).is_err() {
            return match (factor, delay) {
                (Some(_), _) => expected("factor", "workers have a factor; a control node has a delay"),
                (None, None) => expected("delay", "expected how long the control node takes over each message"),
                (None, Some(delay)) => check_range("delay", delay.as_secs_f64(), 0.0, 3_600.0),
            };
        }
        self.check("node", node, at)?;
        match (factor, delay) {
            (_, Some(_)) => expected("delay", "control nodes have a delay; a worker has a factor"),
            (None, None) => {
                expected("factor", "expected the worker's new speed, as a factor of the one it was made with")
            }
            (Some(factor), None) => check_range("factor", *factor, 0.001, 100.0),
        }
    }

    /// Whether every name of a partition is a site, and stands in one group only.
    fn check_groups(&self, groups: &[Vec<String>], at: Time) -> CheckResult {
        let mut seen = BTreeMap::new();
        for (place, group) in groups.iter().enumerate() {
            for (member, name) in group.iter().enumerate() {
                let fault = |problem: Problem| problem.within(member).within(place).within("partition");
                if !self.is_role(name, OTHERS) {
                    self.check_site("", name, at).map_err(fault)?;
                }
                // Selectors may overlap within a group.
                let selected = self.selector(name).into_iter().flat_map(|selector| self.selected(selector, at));
                for name in selected.chain(self.controls_in(name)).chain([name]) {
                    if seen.insert(name, place).is_some_and(|other| other != place) {
                        return Err(fault(Problem::new("", format!("{name} is in two groups"))));
                    }
                }
            }
        }
        match groups.len() {
            0 | 1 => Err(Problem::new("partition", "expected two groups or more")),
            _ => Ok(()),
        }
    }

    fn add(&mut self, spec: &'a NodeSpec, at: Time) -> CheckResult {
        spec.check()?;
        if self.names.len() + usize::from(spec.count) > NODES {
            return Err(Problem::new("count", format!("more than {NODES} nodes in all")));
        }
        let first = self.names.len();
        spec.name_into(&mut self.names);
        self.specs.resize(self.names.len(), spec);
        for name in &self.names[first..] {
            if self.lifetimes.insert(name.clone(), NodeLifetime { joined: at, removed: None }).is_some() {
                return Err(Problem::new("name", format!("there is already a node called {name:?}")));
            }
        }
        Ok(())
    }

    fn remove(&mut self, name: &str, at: Time) -> CheckResult {
        self.check("remove_node", name, at)?;
        let selected = self.selector(name).map(|selector| self.selected(selector, at).cloned().collect());
        for name in selected.unwrap_or_else(|| vec![name.to_owned()]) {
            if let Some(life) = self.lifetimes.get_mut(&name) {
                life.removed = Some(at);
            }
        }
        Ok(())
    }
}

/// A leader holds a lease only where reads are set to rely on it.
fn check_lease(scenario: &Scenario, way: ReadWay) -> CheckResult {
    let Some(abilities) = scenario.control.as_ref().and_then(ControlPolicy::abilities) else { return Ok(()) };
    if way == ReadWay::Lease && !abilities.leases {
        Err(Problem::new("way", "there are no leases: set reads: lease on the control plane"))
    } else {
        Ok(())
    }
}

fn check_impair(roster: &Roster, impair: &Impair, at: Time) -> CheckResult {
    roster.check_ends(&impair.from, &impair.to)?;
    match (impair.from == ALL, impair.to == ALL) {
        (true, true) => return Err(Problem::new("to", "expected one site at least: not all at both ends")),
        (from, to) => {
            if !from {
                roster.check_site("from", &impair.from, at)?;
            }
            if !to {
                roster.check_site("to", &impair.to, at)?;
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
        let hint = hint(&submit.class, &classes);
        let message = format!("there is no class {:?}: the classes are {listed}{hint}", submit.class);
        return Err(Problem::new("class", message));
    }
    check_range("count", submit.count.into(), 1.0, 100_000.0)?;
    *tasks += submit.count as usize;
    if *tasks > TASKS {
        return Err(Problem::new("count", format!("more than {TASKS} tasks in all")));
    }
    let traits = submit.traits();
    check_traits(&traits, regions)?;
    largest.check(&traits)
}
