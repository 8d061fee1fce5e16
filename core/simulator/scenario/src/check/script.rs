//! Checks of the scenario's script (its timed inputs): every step must name nodes that exist at its
//! time, and task classes that the scenario has.

mod known_names;

use super::common::{LargestNodes, Regions, check_attributes, check_duration, check_range};
use super::services::{check_rollout, check_scale, service_named};
use super::{CheckResult, LISTED_TASKS_MAX, Problem};
use crate::{ALL_PEERS, ControlReadMode, Impair, Input, Scenario, Step, Submit};
use known_names::{KnownNames, NodeLifetime, dynamic_prefixes, has_prefix};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::{LONGEST_MICROS, Time};
use switchyard_base::hint::spelling_hint;
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::order::sort_by_key;
use switchyard_consensus::ControlPolicy;
use switchyard_text::{message, phrase};

/// Maximum number of acknowledged writes that a `lying_disk` fault may lose in a crash.
const LOST_WRITES_MAX: f64 = 1e6;

/// Checks `steps` in time order, in two passes: the first registers the nodes that join, and the
/// second checks each action. `names` are the initial workers, `controls` the control nodes, and
/// `tasks` the number of explicitly listed tasks.
pub(super) fn check(
    scenario: &Scenario,
    steps: &[Step],
    names: Vec<String>,
    controls: Vec<String>,
    largest_nodes: &LargestNodes,
    regions: &Regions,
    tasks: usize,
) -> CheckResult {
    if steps.is_empty() {
        return Ok(());
    }

    let classes = scenario.classes().into_iter().map(str::to_owned).collect();
    // The prefixes of node names that are only determined at run time, such as those in pools.
    let prefixes = dynamic_prefixes(scenario);
    let specs = scenario.worker_specs().collect();
    let mut known_names = KnownNames {
        names,
        controls,
        classes,
        lifetimes: BTreeMap::new(),
        skipped_names: Vec::new(),
        prefixes: prefixes.clone(),
        specs,
        index: scenario.node_index(),
        pools: scenario.pools(),
        network: &scenario.network,
    };
    for name in &known_names.names {
        known_names
            .lifetimes
            .insert(name.clone(), NodeLifetime { joined: Time::ZERO, removed: None });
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
            Input::SetReplicas { voters, .. } => known_names.add_voters(voters),
            Input::AddLearner(name) => known_names.add_voters(std::slice::from_ref(name)),
            _ => {}
        }
        if let Input::AddNode(spec) = &step.input {
            known_names
                .add(spec, step.at)
                .map_err(|problem| add_path(problem.within("add_node")))?;
        }
    }

    let mut tasks = tasks;
    let workers: BTreeSet<_> = known_names.names.iter().cloned().collect_ordered();
    let is_worker = |name: &str| workers.contains(name) || has_prefix(name, &prefixes);
    // The checker for the inputs that concern resilience, such as injected errors.
    let resilience = scenario.resilience_context(workers.len(), &is_worker);

    for (index, step) in order {
        let input = &step.input;
        let check_timed = |node: &str, key: &str| {
            let outcome = if known_names.selector(node).is_some() {
                known_names.check_worker("node", node, step.at).and_then(|()| {
                    scenario.resilience_context(workers.len(), &|_| true).check_input(input)
                })
            } else {
                resilience.check_input(input)
            };
            outcome.map_err(|problem| problem.within(key))
        };

        match input {
            Input::Cancel(class) => check_cancel(&known_names, class),
            Input::Stall(condition) => check_timed(&condition.node, "stall"),
            Input::DelayMessage { by, .. } => check_duration("stall.for", *by),
            Input::CancelFaults => Ok(()),
            Input::MendLink(first, second) => known_names
                .check_endpoint("cancel", first, step.at)
                .and_then(|()| known_names.check_endpoint("cancel", second, step.at)),
            Input::Flush(target) => known_names.check_class_or_worker("flush", target, step.at),
            Input::SetLoad(change) => {
                change.check(scenario.workload.iter().any(|source| change.affects(source)))
            }
            Input::Crash(name) => known_names.check_worker_or_control("crash", name, step.at),
            Input::Restart(name) => known_names.check_worker_or_control("restart", name, step.at),
            Input::Pause(name) => known_names.check_worker_or_control("pause", name, step.at),
            Input::Resume(name) => known_names.check_worker_or_control("resume", name, step.at),
            Input::Timeout(name) => known_names.check_control("timeout", name),
            Input::Transfer(name) => known_names.check_control("transfer", name),
            Input::Cut(link) => known_names
                .check_link_ends(&link.from, &link.to)
                .and_then(|()| known_names.check_endpoint("from", &link.from, step.at))
                .and_then(|()| known_names.check_endpoint("to", &link.to, step.at))
                .map_err(|problem| problem.within("cut")),
            Input::Partition(groups) => known_names.check_groups(groups, step.at),
            Input::Isolate(name) => known_names.check_endpoint("isolate", name, step.at),
            Input::Impair(impair) => check_impair(&known_names, impair, step.at)
                .map_err(|problem| problem.within("impair")),
            Input::Drift { node, rate } => known_names
                .check_control("node", node)
                .and_then(|()| check_range("rate", *rate, 0.1, 10.0))
                .map_err(|problem| problem.within("drift")),
            Input::SlowDisk { node, .. } => known_names
                .check_control("node", node)
                .map_err(|problem| problem.within("slow_disk")),
            Input::LyingDisk { node, writes } => known_names
                .check_control("node", node)
                .and_then(|()| check_range("writes", f64::from(*writes), 0.0, LOST_WRITES_MAX))
                .map_err(|problem| problem.within("lying_disk")),
            Input::CorruptDisk { node, .. } => known_names
                .check_control("node", node)
                .map_err(|problem| problem.within("corrupt_disk")),
            Input::CorruptResults(_) if scenario.disks.is_none() => Err(Problem::new(
                "corrupt_results",
                phrase!(
                    "workers keep no results: expected disks.results",
                    "工作节点不保存结果：需要设置 disks.results"
                ),
            )),
            Input::CorruptResults(name) => {
                known_names.check_worker("corrupt_results", name, step.at)
            }
            Input::FillDisk(name) => known_names.check_control("fill_disk", name),
            Input::FreeDisk(name) => known_names.check_control("free_disk", name),
            Input::Snapshot(name) => known_names.check_control("snapshot", name),
            // Every replicated control plane has `n1`, so this checks that there is one.
            Input::Write(_) => known_names.check_control("write", "n1"),
            Input::Read(name) => known_names.check_control("read", name),
            Input::ReadAs { node, mode } => {
                let lease = |()| check_lease(scenario, *mode);
                known_names
                    .check_control("node", node)
                    .and_then(lease)
                    .map_err(|problem| problem.within("read_as"))
            }
            Input::AddLearner(name) => known_names.check_control("add_learner", name),
            Input::Promote(name) => known_names.check_control("promote", name),
            Input::RemoveMember(name) => known_names.check_control("remove_member", name),
            Input::SetReplicas { voters, .. } => {
                known_names.check_voters(voters).map_err(|problem| problem.within("set_replicas"))
            }
            Input::Update(rollout) => {
                check_rollout(scenario, rollout).map_err(|problem| problem.within("update"))
            }
            Input::Scale { service, replicas } => service_named(scenario, "service", service)
                .and_then(|found| check_scale(found, *replicas))
                .map_err(|problem| problem.within("scale")),
            Input::Drain(name) => known_names.check_worker("drain", name, step.at),
            Input::Uncordon(name) => known_names.check_worker("uncordon", name, step.at),
            // These inputs name no node: they act on all services (`Down`, `Up`), on election
            // timers, on one message, or on the whole network.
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
                known_names.check_slow(slow, step.at).map_err(|problem| problem.within("slow"))
            }
            Input::RemoveNode(name) => known_names.remove(name, step.at),
            Input::Submit(submit) => {
                check_submit(submit, scenario, largest_nodes, regions, &mut tasks)
                    .map_err(|problem| problem.within("submit"))
            }
            Input::SetPlace(policy) => scenario
                .policies
                .check_place_policy(policy)
                .map_err(|problem| problem.within("set_place")),
            Input::AddNode(_)
            | Input::SetQueue(_)
            | Input::SetBalance(_)
            | Input::SetPredict(_) => Ok(()),
            Input::Warn(condition) => check_timed(&condition.node, "warn"),
            input @ Input::SetErrors(_) => {
                let selects_worker = |text: &str| {
                    is_worker(text)
                        || known_names.selector(text).is_some()
                            && known_names.check_worker("", text, step.at).is_ok()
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

fn check_cancel(known_names: &KnownNames, class: &str) -> CheckResult {
    if known_names.classes.iter().any(|known| known == class) {
        Ok(())
    } else {
        Err(Problem::new("cancel", message!("there is no class {class:?}", "没有类别“{class}”")))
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

fn check_impair(known_names: &KnownNames, impair: &Impair, at: Time) -> CheckResult {
    known_names.check_link_ends(&impair.from, &impair.to)?;
    match (impair.from == ALL_PEERS, impair.to == ALL_PEERS) {
        (true, true) => {
            return Err(Problem::new(
                "to",
                phrase!(
                    "only one end of a link can be all: name a node at the other",
                    "至少应写明一端，不能两端都是 all"
                ),
            ));
        }
        (from_all, to_all) => {
            if !from_all {
                known_names.check_endpoint("from", &impair.from, at)?;
            }
            if !to_all {
                known_names.check_endpoint("to", &impair.to, at)?;
            }
        }
    }
    check_range("loss", impair.loss, 0.0, 1.0)?;
    check_range("duplicate", impair.duplicate, 0.0, 1.0)
}

fn check_submit(
    submit: &Submit,
    scenario: &Scenario,
    largest_nodes: &LargestNodes,
    regions: &Regions,
    tasks: &mut usize,
) -> CheckResult {
    let classes = scenario.classes();
    if !classes.contains(&submit.class.as_str()) {
        let listed = if classes.is_empty() { "none".to_owned() } else { classes.join(", ") };
        let hint = spelling_hint(&submit.class, &classes);
        let message = message!(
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
    if largest_nodes.check(&attributes).is_ok() {
        // Released files may submit tasks that only their class's demand makes too large. The run
        // skips such a step with a note.
        return Ok(());
    }

    let source = scenario.workload.iter().find(|source| source.class == submit.class);
    largest_nodes
        .check(&source.map_or(attributes, |source| attributes.or(source.declared_attributes())))
}
