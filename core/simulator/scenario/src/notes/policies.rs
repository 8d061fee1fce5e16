//! Notes (warnings to a scenario's author) on policies that have no effect, and on parameters that
//! their policy does not read.

use super::{Context, NO_TASKS_REASON, Note, OVERRIDDEN_REASON};
use crate::model::PolicyKey;
use crate::steps::StepPath;
use crate::{Binding, Input, Policies, Scenario};
use switchyard_base::policy::{Family, Param, ParamKind, Policy, Stack, Value};
use switchyard_policies::internals::LevelDiscipline;
use switchyard_text::{Message, Phrase, message, phrase};

const THREADS_REASON: Phrase = phrase!(
    "threads share the cores, and the queue discipline only orders the wait for a thread",
    "各线程共享核心，排队规则只决定等待线程的先后顺序"
);

/// Returns the reason why `policy` has no effect, or `None` if it may have one.
fn no_effect_reason(cx: &Context, policy: &PolicyUse) -> Option<Phrase> {
    Some(match (policy.family, policy.key) {
        ("queue", _)
            if !(cx.has_tasks
                || cx.scenario.batch.is_some()
                    && cx.policy_uses.iter().any(PolicyUse::affects_jobs)) =>
        {
            NO_TASKS_REASON
        }
        // Containers are always placed by these rules.
        ("place", "kube")
            if !cx.has_tasks
                && !cx.scenario.services.is_empty()
                && policy.changed_params().count() == 0 =>
        {
            return None;
        }
        ("balance" | "place" | "predict" | "retry" | "guard" | "admit", _) if !cx.has_tasks => {
            NO_TASKS_REASON
        }
        ("balance" | "place", _) if cx.backfills => {
            phrase!(
                "backfilling chooses the node of each task itself",
                "回填算法自己为每个任务选定节点"
            )
        }
        ("balance", _) if !cx.has_balancer => {
            phrase!("policies.place chooses the nodes", "节点由 policies.place 选定")
        }
        _ if is_overridden(cx, policy) => OVERRIDDEN_REASON,
        ("guard", "finagle_budget" | "grpc_budget" | "envoy_budget") if !cx.has_retries => {
            phrase!(
                "it limits retries, and there is no retry policy",
                "它限制的是重试，而场景里没有重试策略"
            )
        }
        ("heal", "restart" | "replace") if !cx.has_detector => {
            phrase!(
                "no node is declared dead without policies.detect",
                "没有设置 policies.detect，节点不会被判定失效"
            )
        }
        _ => return None,
    })
}

/// Returns whether `policy` is one of the whole run, and every source has its own instead.
fn is_overridden(cx: &Context, policy: &PolicyUse) -> bool {
    let key = PolicyKey::ALL.iter().find(|key| key.name() == policy.family);
    policy.source.is_none() && key.is_some_and(|key| cx.tiers.is_overridden(*key))
}

/// Returns whether every tier that follows the queue discipline of the source at index `owner`, or
/// else that of the run, has threads.
fn orders_only_threads(cx: &Context, owner: Option<usize>) -> bool {
    let mut followers = cx.tiers.tiers.iter().filter(|tier| tier.queue.is_none()).peekable();
    match owner.filter(|source| cx.sources().contains(source)) {
        Some(source) => cx.tiers.of_source(source).threads.is_some(),
        None => followers.peek().is_some() && followers.all(|tier| tier.threads.is_some()),
    }
}

/// Returns the parameters of `policy` that are set but never read, each with the reason.
pub(super) fn unread_params<'a>(
    cx: &'a Context,
    policy: &'a PolicyUse,
) -> impl Iterator<Item = (&'static str, Message)> {
    policy.changed_params().filter_map(|param| Some((param, unread_reason(cx, policy, param)?)))
}

/// Returns the reason why `policy` never reads `param`, or `None` if it may.
fn unread_reason(cx: &Context, policy: &PolicyUse, param: &str) -> Option<Message> {
    let (controlling_param, disabling_values): (_, &[_]) = match (policy.key, param) {
        ("max_min" | "drf", "reclaim") if cx.tiers.binding == Binding::Early => {
            return Some(message!(
                "only the central queue of late binding reclaims",
                "只有晚绑定的中央队列才会回收资源"
            ));
        }
        ("round_robin", "quantum" | "arrival_first") | ("canary", "percent" | "tolerance")
            if !cx.has_tasks =>
        {
            return Some(NO_TASKS_REASON.into());
        }
        (_, "context_switch" | "preemptive") | ("round_robin", "quantum" | "arrival_first")
            if policy.family == "queue" && orders_only_threads(cx, policy.source) =>
        {
            return Some(THREADS_REASON.into());
        }
        ("first_fit" | "next_fit" | "best_fit" | "worst_fit", "window") => {
            ("decreasing", &["false"])
        }
        ("sjf" | "srtf", "next_burst") if !cx.has_io => {
            return Some(message!("no task does I/O", "没有任务做 I/O"));
        }
        ("mlfq", _) if policy.param_text("fixed_levels") == Some("true") => match param {
            "allotment" | "boost" | "stay" => ("fixed_levels", &["true"]),
            _ => return None,
        },
        ("mlfq", _) => return mlfq_unread_reason(policy, param).map(Message::from),
        ("priority", "preempted_to_back") => ("preemptive", &["false"]),
        ("priority", "aging_step") => ("aging_interval", &["0"]),
        ("bandit", "epsilon") => ("algorithm", &["ucb1", "thompson"]),
        ("phi_accrual", "pause" | "min_deviation") => ("formula", &["cassandra"]),
        _ => return None,
    };

    let value =
        policy.param_text(controlling_param).filter(|value| disabling_values.contains(value))?;
    Some(message!(
        "it is not read while {controlling_param} is {value}",
        "当 {controlling_param} 为 {value} 时用不到它"
    ))
}

/// Returns the reason why a multilevel feedback queue never reads `param`, if it does not. Tasks
/// never move past the first level that has no quantum.
fn mlfq_unread_reason(policy: &PolicyUse, param: &str) -> Option<Phrase> {
    let (_, &Value::Integer(count)) =
        policy.params().find(|(param, _)| param.key == "num_queues")?
    else {
        return None;
    };
    let levels = (0..count as usize).map(|level| LevelDiscipline::for_level(level, policy.values));
    let last =
        levels.enumerate().find(|(_, discipline)| *discipline != LevelDiscipline::RoundRobin);
    match (param, last) {
        ("fcfs_levels", Some((_, LevelDiscipline::Fcfs)))
        | ("sjf_levels", Some((_, LevelDiscipline::Sjf))) => None,
        ("fcfs_levels" | "sjf_levels", _) => {
            Some(phrase!("no task comes to such a level", "没有任务会到达这样的一级"))
        }
        ("quantum" | "allotment", Some((0, _))) => Some(phrase!(
            "level 1 has no quantum, so no task leaves it",
            "第 1 级没有时间片，任务不会离开这一级"
        )),
        _ => None,
    }
}

/// Returns the reason why the scenario's top-level `context_switch` cost is never charged, or
/// `None` if it may be.
fn unused_context_switch_reason(cx: &Context) -> Option<Phrase> {
    if !cx.has_tasks && cx.scenario.batch.is_none() {
        return Some(NO_TASKS_REASON);
    }
    if !cx.tiers.tiers.is_empty() && cx.tiers.tiers.iter().all(|tier| tier.threads.is_some()) {
        return Some(THREADS_REASON);
    }
    let mut queues = cx.policy_uses.iter().filter(|policy| policy.family == "queue");
    queues.all(PolicyUse::affects_jobs).then_some(phrase!(
        "the queue discipline shares the processors, or sets its own",
        "排队规则让任务共享处理器，或者有自己的切换开销"
    ))
}

pub(super) fn notes(cx: &Context, notes: &mut Vec<Note>) {
    if !cx.scenario.context_switch.is_zero() {
        notes.extend(
            unused_context_switch_reason(cx)
                .map(|cause| Note::no_effect("context_switch".to_owned(), cause)),
        );
    }
    for policy in cx.policy_uses.iter().filter(|policy| !policy.is_default()) {
        if let Some(cause) = no_effect_reason(cx, policy) {
            notes.push(Note::no_effect(policy.path.clone(), cause));
            continue;
        }
        for (param, cause) in unread_params(cx, policy) {
            notes.push(Note::no_effect(format!("{}.{}.{param}", policy.path, policy.key), cause));
        }
    }
}

/// A policy of any family (`queue`, `balance` and so on), with the scenario path that activates it.
pub(super) struct PolicyUse<'a> {
    pub path: String,
    /// The index of the source, if the policy is that source's own.
    pub source: Option<usize>,
    pub family: &'static str,
    pub key: &'static str,
    params: &'static [Param],
    values: &'a [Value],
}

impl<'a> PolicyUse<'a> {
    pub fn new<F: Family>(path: &str, policy: &'a Policy<F>) -> Self {
        let params = policy.entry().params;
        let values = &policy.values().0;
        Self {
            path: path.to_owned(),
            source: None,
            family: F::NAME,
            key: policy.key(),
            params,
            values,
        }
    }

    /// Returns one entry for each policy in `stack`. A single policy is written without a list, so
    /// its path has no index.
    fn from_stack<F: Family>(path: &str, stack: &'a Stack<F>) -> Vec<Self> {
        match &stack.0[..] {
            [policy] => vec![Self::new(path, policy)],
            policies => policies
                .iter()
                .enumerate()
                .map(|(index, policy)| Self::new(&format!("{path}.{index}"), policy))
                .collect(),
        }
    }

    /// Returns whether this is the default queue discipline, balancer, placement rule or predictor.
    /// A scenario does not record whether those were set explicitly.
    fn is_default(&self) -> bool {
        const DEFAULTS: [(&str, &str); 4] = [
            ("queue", "fcfs"),
            ("balance", "round_robin"),
            ("place", "balancer"),
            ("predict", "exact"),
        ];
        DEFAULTS.contains(&(self.family, self.key))
    }

    /// Returns whether this queue discipline affects batch jobs, which only use its processor
    /// sharing and its context switch cost.
    fn affects_jobs(&self) -> bool {
        self.key == "processor_sharing"
            || self.changed_params().any(|param| param == "context_switch")
    }

    /// Returns the parameters that differ from their defaults.
    fn changed_params(&self) -> impl Iterator<Item = &'static str> {
        self.params().filter(|(param, value)| !param.is_default(value)).map(|(param, _)| param.key)
    }

    fn params(&self) -> impl Iterator<Item = (&'static Param, &Value)> {
        self.params.iter().zip(self.values)
    }

    /// Returns the value of parameter `key` as text if it is a choice, `false` or a zero duration.
    fn param_text(&self, key: &str) -> Option<&'static str> {
        let (param, value) = self.params().find(|(param, _)| param.key == key)?;
        match (param.kind, value) {
            (ParamKind::Choice { options, .. }, Value::Choice(index)) => Some(options[*index]),
            (_, Value::Flag(false)) => Some("false"),
            (_, Value::Flag(true)) => Some("true"),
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
    let mut uses = vec![
        PolicyUse::new("policies.queue", &policies.queue),
        PolicyUse::new("policies.balance", &policies.balance),
        PolicyUse::new("policies.place", &policies.place),
        PolicyUse::new("policies.predict", &policies.predict),
    ];
    uses.extend(policies.detector.as_ref().map(|policy| PolicyUse::new("policies.detect", policy)));
    uses.extend(policies.retry.as_ref().map(|policy| PolicyUse::new("policies.retry", policy)));
    uses.extend(PolicyUse::from_stack("policies.guard", &policies.guard));
    uses.extend(PolicyUse::from_stack("policies.admit", &policies.admit));
    uses.extend(PolicyUse::from_stack("policies.heal", &policies.heal));

    for (index, source) in scenario.workload.iter().enumerate() {
        let added = &scenario.workload[index];
        let path = |family: &str| format!("workload.{index}.{family}");
        let first = uses.len();
        uses.extend(source.retry.as_ref().map(|policy| PolicyUse::new(&path("retry"), policy)));
        uses.extend(added.queue.as_ref().map(|policy| PolicyUse::new(&path("queue"), policy)));
        uses.extend(added.balance.as_ref().map(|policy| PolicyUse::new(&path("balance"), policy)));
        if let Some(stack) = &added.guard {
            uses.extend(PolicyUse::from_stack(&path("guard"), stack));
        }
        if let Some(stack) = &added.admit {
            uses.extend(PolicyUse::from_stack(&path("admit"), stack));
        }
        for policy in &mut uses[first..] {
            policy.source = Some(index);
        }
    }

    for (step, input) in steps {
        let path = |family: &str| format!("{step}.set_{family}");
        match input {
            Input::SetQueue(policy) => uses.push(PolicyUse::new(&path("queue"), policy)),
            Input::SetBalance(policy) => uses.push(PolicyUse::new(&path("balance"), policy)),
            Input::SetPlace(policy) => uses.push(PolicyUse::new(&path("place"), policy)),
            Input::SetPredict(policy) => uses.push(PolicyUse::new(&path("predict"), policy)),
            Input::SetDetect(policy) => uses.push(PolicyUse::new(&path("detect"), policy)),
            Input::SetRetry(policy) => uses.push(PolicyUse::new(&path("retry"), policy)),
            Input::SetGuard(stack) => uses.extend(PolicyUse::from_stack(&path("guard"), stack)),
            Input::SetAdmit(stack) => uses.extend(PolicyUse::from_stack(&path("admit"), stack)),
            Input::SetHeal(stack) => uses.extend(PolicyUse::from_stack(&path("heal"), stack)),
            _ => {}
        }
    }
    uses
}
