//! The suspects among the steps of a script.
//!
//! Repairs are no suspects. They stay in every experiment, and do nothing without their faults.

use super::{Removal, SIMULTANEOUS, Suspect};
use crate::names::name;
use crate::report::CauseKind;
use crate::template::Template;
use switchyard_base::order::sort_by_key;
use switchyard_scenario::{Errors, Input, Scenario, Step, to_inline_yaml};
use switchyard_world::system::SystemHistory;

/// The name of a step that has no name of its own.
const ANY_STEP: Template = &["the step {0} at {1}", "在 {1} 时执行了 {0}"];

/// Returns the suspects in the script, in order of time. Steps that do the same to several
/// replicas of a tier at once are one suspect.
pub fn suspects(scenario: &Scenario, history: &SystemHistory) -> Vec<Suspect> {
    let mut steps: Vec<(usize, &Step)> = scenario.script.iter().enumerate().collect();
    steps.retain(|(_, step)| {
        step.at <= history.end() && (!is_repair(&step.input) || ends_speed_up(scenario, step))
    });
    sort_by_key(&mut steps, |(index, step)| (step.at.0, *index as _));

    let mut suspects = Vec::new();
    let mut is_taken = vec![false; scenario.script.len()];
    for (position, &(index, step)) in steps.iter().enumerate() {
        if is_taken[index] {
            continue;
        }
        if let Input::Scale { service, replicas } = &step.input {
            let (suspect, indices) = scaling(scenario, &steps, position, service, *replicas);
            for index in indices {
                is_taken[index] = true;
            }
            suspects.push(suspect);
            continue;
        }

        let (kind, template, mut subject) = describe(&step.input);
        let mut indices = vec![index];
        let simultaneous =
            steps[position + 1..].iter().take_while(|(_, it)| it.at.since(step.at) < SIMULTANEOUS);
        for &(other, Step { input, .. }) in simultaneous {
            if is_alike(&step.input, input, history) {
                subject = format!("{subject}, {}", describe(input).2);
                indices.push(other);
                is_taken[other] = true;
            }
        }

        // A later fault of a crashed node is skipped, and would act only in the experiments.
        for &(other, later) in &steps[position + 1..] {
            if !is_taken[other] && is_masked(scenario, step, later) {
                indices.push(other);
                is_taken[other] = true;
            }
        }
        let suspect = Suspect::new(template, &subject, step.at, Removal::Steps(indices));
        suspects.push(Suspect { kind, may_help: may_help(&step.input), ..suspect });
    }
    suspects
}

/// Returns whether `errors` fails attempts regardless of the load.
pub fn injects_errors(errors: &Errors) -> bool {
    errors.rate > 0.0 || errors.nodes.values().any(|rate| *rate > 0.0)
}

fn is_repair(input: &Input) -> bool {
    match input {
        Input::Uncordon(_) | Input::Up(_) | Input::CancelFaults => true,
        Input::SetErrors(errors) => !injects_errors(errors) && errors.overload.is_none(),

        _ => input.is_fault_or_repair() && !input.is_fault(),
    }
}

/// Returns whether `step` changes the speed of a node that an earlier step has made faster.
fn ends_speed_up(scenario: &Scenario, step: &Step) -> bool {
    let Input::Slow(slow) = &step.input else { return false };
    scenario.script.iter().any(|earlier| {
        matches!(&earlier.input, Input::Slow(other)
            if earlier.at < step.at && other.node == slow.node && other.factor > slow.factor)
    })
}

/// Returns whether `crash` leaves a node down until the `later` fault of that node.
fn is_masked(scenario: &Scenario, crash: &Step, later: &Step) -> bool {
    let Input::Crash(node) = &crash.input else { return false };
    let (kind, _, subject) = describe(&later.input);
    let is_restart = |step: &Step| {
        matches!(step.input, Input::Restart(_)) && (crash.at..=later.at).contains(&step.at)
    };
    kind.is_some()
        && subject == *node
        && scenario.policies.heal.is_empty()
        && !scenario.script.iter().any(is_restart)
}

fn may_help(input: &Input) -> bool {
    !input.is_fault()
        && !matches!(
            input,
            Input::RemoveNode(_)
                | Input::Drain(_)
                | Input::Down(_)
                | Input::Update(_)
                | Input::Submit(_)
                | Input::SetErrors(_)
        )
}

/// Returns whether two inputs do the same to replicas of the same tier.
fn is_alike(first: &Input, second: &Input, history: &SystemHistory) -> bool {
    let nodes = match (first, second) {
        (Input::Crash(first), Input::Crash(second))
        | (Input::Pause(first), Input::Pause(second))
        | (Input::RemoveNode(first), Input::RemoveNode(second))
        | (Input::Drain(first), Input::Drain(second)) => [first, second],
        (Input::Slow(first), Input::Slow(second)) if first.factor == second.factor => {
            [&first.node, &second.node]
        }
        (Input::Stall(first), Input::Stall(second)) if first.length == second.length => {
            [&first.node, &second.node]
        }
        _ => return false,
    };
    history.initial.tiers.iter().any(|tier| {
        nodes.iter().all(|node| tier.replicas.iter().any(|replica| *replica.name == ***node))
    })
}

/// Returns the suspect for the scaling at `position` in `steps`, and the indices of its steps.
fn scaling(
    scenario: &Scenario,
    steps: &[(usize, &Step)],
    position: usize,
    service: &str,
    replicas: u16,
) -> (Suspect, Vec<usize>) {
    let count_of = |&(index, step): &(usize, &Step)| match &step.input {
        Input::Scale { service: name, replicas } if name == service => Some((index, *replicas)),
        _ => None,
    };
    let spec = scenario.services.iter().find(|spec| spec.name == service);
    let earlier = steps[..position].iter().rev().find_map(count_of);
    let before = earlier.map_or(spec.map_or(0, |spec| spec.replicas), |(_, count)| count);

    // A partial recovery would itself be a scale-down if it stayed alone.
    let (index, step) = steps[position];
    let mut indices = vec![index];
    let mut current = replicas;
    for (later, count) in steps[position + 1..].iter().filter_map(count_of) {
        if count < current || count > before {
            break;
        }
        indices.push(later);
        current = count;
    }

    let may_help = replicas >= before;
    let name = if may_help {
        &["the scale-up of {0} at {1}", "{0} 在 {1} 时扩容"]
    } else {
        &["the scale-down of {0} at {1}", "{0} 在 {1} 时缩容"]
    };
    let suspect = Suspect::new(name, service, step.at, Removal::Steps(indices.clone()));
    (Suspect { may_help, ..suspect }, indices)
}

/// Returns the kind of trigger that `input` is, the template of its name, and its subject.
fn describe(input: &Input) -> (Option<CauseKind>, Template, String) {
    let trigger = |kind, subject: &str| (Some(kind), name(kind), subject.to_owned());
    let (template, subject): (Template, _) = match input {
        Input::Flush(target) => return trigger(CauseKind::Flush, target),
        Input::Stall(stall) => return trigger(CauseKind::Pause, &stall.node),
        Input::SetLoad(change) => (
            &["the change of the load to {0} % at {1}", "负载在 {1} 时变为 {0}%"],
            change.percent.to_string(),
        ),
        Input::Crash(node) => return trigger(CauseKind::Crash, node),
        Input::Pause(node) => return trigger(CauseKind::Pause, node),
        Input::Slow(slow) => return trigger(CauseKind::SlowReplica, &slow.node),
        Input::Partition(_) | Input::Cut(_) | Input::Isolate(_) | Input::Impair(_) => {
            return trigger(CauseKind::Partition, "");
        }
        Input::Warn(warning) => {
            let template = &["the failure of {0} from {1}", "{0} 从 {1} 起出现故障"];
            return (Some(CauseKind::Crash), template, warning.node.clone());
        }
        Input::Update(rollout) => {
            (&["the rollout of {0} at {1}", "{0} 在 {1} 时滚动更新"], rollout.service.clone())
        }
        Input::RemoveNode(node) => {
            (&["the removal of {0} at {1}", "{0} 在 {1} 时被移除"], node.clone())
        }
        Input::Drain(node) => (&["the drain of {0} at {1}", "{0} 在 {1} 时被排空"], node.clone()),
        Input::Down(_) => {
            (&["the stop of all services at {1}", "所有服务在 {1} 时停止"], String::new())
        }
        Input::Submit(submit) => (
            &["the burst of {0} requests at {1}", "{0} 的请求在 {1} 时突然涌入"],
            submit.class.clone(),
        ),
        Input::SetErrors(errors) if errors.rate > 0.0 || errors.nodes.is_empty() => {
            (&["the injection of errors at {1}", "在 {1} 时注入了错误"], String::new())
        }
        Input::SetErrors(errors) => {
            let failing = errors.nodes.iter().filter(|(_, rate)| **rate > 0.0);
            let nodes: Vec<&str> = failing.map(|(node, _)| node.as_str()).collect();
            (
                &["the injection of errors into {0} at {1}", "{0} 从 {1} 起返回错误"],
                nodes.join(", "),
            )
        }
        _ => {
            let yaml = to_inline_yaml(input);
            let key = yaml.trim_start_matches(['{', ' ']).split(':').next().unwrap_or_default();
            (ANY_STEP, key.to_owned())
        }
    };
    (None, template, subject)
}
