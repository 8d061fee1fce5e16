//! Policies that decide nothing, and parameters that their policy does not read.

use super::{Context, NO_TASKS, Note};
use crate::steps::StepPath;
use crate::{Binding, Input, Policies, Scenario};
use switchyard_base::policy::{Family, Param, ParamKind, Policy, Stack, Value};
use switchyard_policies::queue::LevelDiscipline;

/// Why a policy decides nothing, if that is so.
fn idle_reason(cx: &Context, used: &PolicyUse) -> Option<&'static str> {
    Some(match (used.family, used.key) {
        ("queue", _)
            if !(cx.has_tasks || cx.scenario.batch.is_some() && cx.policy_uses.iter().any(PolicyUse::affects_jobs)) =>
        {
            NO_TASKS
        }
        // Containers are always placed by these rules.
        ("place", "kube")
            if !cx.has_tasks && !cx.scenario.services.is_empty() && used.changed_params().count() == 0 =>
        {
            return None;
        }
        ("balance" | "place" | "predict" | "retry" | "guard" | "admit", _) if !cx.has_tasks => NO_TASKS,
        ("balance" | "place", _) if cx.backfills => "backfilling chooses the node of each task itself",
        ("balance", _) if !cx.has_balancer => "policies.place chooses the nodes",
        ("retry", _) if used.path == "policies.retry" && cx.scenario.workload.iter().all(|it| it.retry.is_some()) => {
            "every source sets its own"
        }
        ("guard", "finagle_budget" | "grpc_budget" | "envoy_budget") if !cx.has_retries => {
            "it limits retries, and there is no retry policy"
        }
        ("heal", "restart" | "replace") if !cx.has_detector => "no node is declared dead without policies.detect",
        _ => return None,
    })
}

/// The parameters of a policy that are set and not read, each with the reason.
pub(super) fn unread_params<'a>(cx: &'a Context, used: &'a PolicyUse) -> impl Iterator<Item = (&'static str, String)> {
    used.changed_params().filter_map(|param| Some((param, unread_reason(cx, used, param)?)))
}

/// Why a policy does not read a parameter, if that is so.
fn unread_reason(cx: &Context, used: &PolicyUse, param: &str) -> Option<String> {
    let (other, values): (_, &[_]) = match (used.key, param) {
        ("max_min" | "drf", "reclaim") if cx.policies.binding == Binding::Early => {
            return Some("only the central queue of late binding reclaims".to_owned());
        }
        ("round_robin", "quantum" | "arrival_first") | ("canary", "percent" | "tolerance") if !cx.has_tasks => {
            return Some(NO_TASKS.to_owned());
        }
        ("first_fit" | "next_fit" | "best_fit" | "worst_fit", "window") => ("decreasing", &["false"]),
        ("sjf" | "srtf", "next_burst") if !cx.has_io => return Some("no task does I/O".to_owned()),
        ("mlfq", _) => return unread_by_levels(used, param).map(str::to_owned),
        ("priority", "preempted_to_back") => ("preemptive", &["false"]),
        ("priority", "aging_step") => ("aging_interval", &["0"]),
        ("bandit", "epsilon") => ("algorithm", &["ucb1", "thompson"]),
        ("phi_accrual", "pause" | "min_deviation") => ("formula", &["cassandra"]),
        _ => return None,
    };
    let value = used.word(other).filter(|value| values.contains(value))?;
    Some(format!("it is not read while {other} is {value}"))
}

/// The same for a feedback queue, in which no task leaves the first level that has no quantum.
fn unread_by_levels(used: &PolicyUse, param: &str) -> Option<&'static str> {
    let (_, &Value::Integer(count)) = used.params().find(|(param, _)| param.key == "num_queues")? else { return None };
    let levels = (0..count as usize).map(|level| LevelDiscipline::of(level, used.values));
    let last = levels.enumerate().find(|(_, own)| *own != LevelDiscipline::RoundRobin);
    match (param, last) {
        ("fcfs_levels", Some((_, LevelDiscipline::Fcfs))) | ("sjf_levels", Some((_, LevelDiscipline::Sjf))) => None,
        ("fcfs_levels" | "sjf_levels", _) => Some("no task comes to such a level"),
        ("quantum" | "allotment", Some((0, _))) => Some("level 1 has no quantum, so no task leaves it"),
        _ => None,
    }
}

/// Why the scenario's own cost of a context switch is never charged, if that is so.
fn uncharged_reason(cx: &Context) -> Option<&'static str> {
    if !cx.has_tasks && cx.scenario.batch.is_none() {
        return Some(NO_TASKS);
    }
    let mut queues = cx.policy_uses.iter().filter(|used| used.family == "queue");
    queues.all(PolicyUse::affects_jobs).then_some("the queue discipline shares the processors, or sets its own")
}

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    if !cx.additions.context_switch.is_zero() {
        notes.extend(uncharged_reason(cx).map(|cause| Note::no_effect("context_switch".to_owned(), cause)));
    }
    for used in cx.policy_uses.iter().filter(|used| !used.is_default()) {
        if let Some(cause) = idle_reason(cx, used) {
            notes.push(Note::no_effect(used.path.clone(), cause));
            continue;
        }
        for (param, cause) in unread_params(cx, used) {
            notes.push(Note::no_effect(format!("{}.{}.{param}", used.path, used.key), &cause));
        }
    }
}

/// A policy of any family, at the path that puts it in force.
pub(super) struct PolicyUse<'a> {
    pub path: String,
    pub family: &'static str,
    pub key: &'static str,
    params: &'static [Param],
    values: &'a [Value],
}

impl<'a> PolicyUse<'a> {
    pub fn of<F: Family>(path: &str, policy: &'a Policy<F>) -> Self {
        let params = policy.entry().params;
        let values = &policy.values().0;
        Self { path: path.to_owned(), family: F::NAME, key: policy.key(), params, values }
    }

    /// A stack of one policy is written without a list.
    fn of_stack<F: Family>(path: &str, stack: &'a Stack<F>) -> Vec<Self> {
        match &stack.0[..] {
            [policy] => vec![Self::of(path, policy)],
            all => all.iter().enumerate().map(|(index, policy)| Self::of(&format!("{path}.{index}"), policy)).collect(),
        }
    }

    /// A scenario does not keep whether a default was written out.
    fn is_default(&self) -> bool {
        const DEFAULTS: [(&str, &str); 4] =
            [("queue", "fcfs"), ("balance", "round_robin"), ("place", "balancer"), ("predict", "exact")];
        DEFAULTS.contains(&(self.family, self.key))
    }

    /// Of a queue discipline, batch jobs take only the sharing of processors and the cost of a context switch.
    fn affects_jobs(&self) -> bool {
        self.key == "processor_sharing" || self.changed_params().any(|param| param == "context_switch")
    }

    /// The parameters that differ from their defaults.
    fn changed_params(&self) -> impl Iterator<Item = &'static str> {
        self.params().filter(|(param, value)| !param.is_default(value)).map(|(param, _)| param.key)
    }

    fn params(&self) -> impl Iterator<Item = (&'static Param, &Value)> {
        self.params.iter().zip(self.values)
    }

    /// The value of a parameter, if it is a choice or turned off.
    fn word(&self, key: &str) -> Option<&'static str> {
        let (param, value) = self.params().find(|(param, _)| param.key == key)?;
        match (param.kind, value) {
            (ParamKind::Choice { options, .. }, Value::Choice(index)) => Some(options[*index]),
            (_, Value::Flag(false)) => Some("false"),
            (_, Value::Duration(length)) if length.is_zero() => Some("0"),
            _ => None,
        }
    }
}

pub(super) fn policy_uses<'a>(
    scenario: &'a Scenario,
    policies: &'a Policies,
    steps: &[(StepPath, &'a Input)],
) -> Vec<PolicyUse<'a>> {
    let mut all = vec![
        PolicyUse::of("policies.queue", &policies.queue),
        PolicyUse::of("policies.balance", &policies.balance),
        PolicyUse::of("policies.place", &policies.place),
        PolicyUse::of("policies.predict", &policies.predict),
    ];
    all.extend(policies.detector.as_ref().map(|policy| PolicyUse::of("policies.detect", policy)));
    all.extend(policies.retry.as_ref().map(|policy| PolicyUse::of("policies.retry", policy)));
    all.extend(PolicyUse::of_stack("policies.guard", &policies.guard));
    all.extend(PolicyUse::of_stack("policies.admit", &policies.admit));
    all.extend(PolicyUse::of_stack("policies.heal", &policies.heal));
    for (index, source) in scenario.workload.iter().enumerate() {
        all.extend(source.retry.as_ref().map(|policy| PolicyUse::of(&format!("workload.{index}.retry"), policy)));
    }
    for (step, input) in steps {
        let path = |family: &str| format!("{step}.set_{family}");
        match input {
            Input::SetQueue(policy) => all.push(PolicyUse::of(&path("queue"), policy)),
            Input::SetBalance(policy) => all.push(PolicyUse::of(&path("balance"), policy)),
            Input::SetPlace(policy) => all.push(PolicyUse::of(&path("place"), policy)),
            Input::SetPredict(policy) => all.push(PolicyUse::of(&path("predict"), policy)),
            Input::SetDetect(policy) => all.push(PolicyUse::of(&path("detect"), policy)),
            Input::SetRetry(policy) => all.push(PolicyUse::of(&path("retry"), policy)),
            Input::SetGuard(stack) => all.extend(PolicyUse::of_stack(&path("guard"), stack)),
            Input::SetAdmit(stack) => all.extend(PolicyUse::of_stack(&path("admit"), stack)),
            Input::SetHeal(stack) => all.extend(PolicyUse::of_stack(&path("heal"), stack)),
            _ => {}
        }
    }
    all
}
