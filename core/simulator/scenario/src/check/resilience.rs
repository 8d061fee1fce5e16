//! Checks of clients, call chains, error injection, failure detectors, alarms and redundancy.

use super::common::{NEEDS_CENTRAL_QUEUE, check_name, check_positive, check_range};
use super::{CheckResult, Problem};
use crate::calls::POOL_SIZE_MAX;
use crate::{
    AlarmMetric, AlarmRule, CallGraph, Client, Errors, Input, Redundancy, Scenario, ServiceKind,
    Source,
};
use switchyard_base::clock::Duration;
use switchyard_policies::detect::{DetectionMethod, PEERS_MAX};
use switchyard_text::{Phrase, message, phrase};

/// Maximum total number of clients across all sources.
const CLIENTS_MAX: f64 = 100_000.0;
/// Maximum number of units (workers) of a redundant service.
const UNITS_MAX: f64 = 1_000.0;
const NEEDS_END_TIME: Phrase = phrase!(
    "detectors, healing, alarms and redundancy never stop: set until to end the run",
    "检测器、自愈、告警和冗余不会自行停止：请写明运行何时结束"
);
pub(super) const CLIENTS_WITH_DEPENDENCIES: Phrase = phrase!(
    "clients cannot repeat tasks that wait for each other",
    "相互依赖的任务不能由客户端重试"
);

/// The facts about a run that determine whether it accepts an input (a scripted or manual action)
/// about clients, failure detectors, self-healing or standby nodes.
pub struct ResilienceContext<'a> {
    /// Whether the run has an end time.
    pub has_end: bool,
    /// Whether some tasks depend on others.
    pub has_dependencies: bool,
    /// Whether the scenario has `redundancy`.
    pub is_redundant: bool,
    /// The number of workers.
    pub workers: usize,
    /// Returns whether a name refers to workers.
    pub is_worker: &'a dyn Fn(&str) -> bool,
}

impl ResilienceContext<'_> {
    /// Checks that the run can accept `input`. An error's path is relative to the input.
    pub fn check_input(&self, input: &Input) -> CheckResult {
        match input {
            _ if self.has_dependencies && input.needs_clients() => {
                Err(Problem::new("", CLIENTS_WITH_DEPENDENCIES))
            }
            Input::SetDetect(_) | Input::SetHeal(_) if !self.has_end => {
                Err(Problem::new("", NEEDS_END_TIME))
            }
            Input::SetDetect(policy)
                if self.workers > PEERS_MAX
                    && matches!(policy.build().method, DetectionMethod::Peers(_)) =>
            {
                Err(Problem::new(
                    "",
                    message!("more than {PEERS_MAX} nodes", "节点超过 {PEERS_MAX} 个"),
                ))
            }
            Input::SetStandby(_) if !self.is_redundant => Err(Problem::new(
                "",
                phrase!("there are no spares without redundancy", "没有 redundancy 就没有备机"),
            )),
            Input::SetClient(Client { timeout, deadline, .. }) => {
                check_positive_if_set("timeout", *timeout)
                    .and(check_positive_if_set("deadline", *deadline))
            }
            // `Errors` holds the rates of injected request errors, overall and per node.
            Input::SetErrors(Errors { rate, nodes, .. }) => {
                let check_node_rate = |(name, rate): (&String, &f64)| {
                    self.check_worker(name, name).and(check_range(name, *rate, 0.0, 1.0))
                };
                check_range("rate", *rate, 0.0, 1.0).and(
                    nodes
                        .iter()
                        .try_for_each(check_node_rate)
                        .map_err(|problem| problem.within("nodes")),
                )
            }
            // For the given time, `Stall` pauses a worker, and `Warn` makes it show signs of
            // failure before it crashes.
            Input::Stall(condition) | Input::Warn(condition) => self
                .check_worker("node", &condition.node)
                .and(check_positive("for", condition.length)),
            _ => Ok(()),
        }
    }

    fn check_worker(&self, path: &str, name: &str) -> CheckResult {
        if (self.is_worker)(name) {
            Ok(())
        } else {
            Err(Problem::new(path, message!("there is no node {name:?}", "没有节点“{name}”")))
        }
    }
}

impl Scenario {
    pub(super) fn has_dependencies(&self) -> bool {
        self.workload.iter().flat_map(|source| &source.tasks).any(|task| !task.after.is_empty())
    }

    pub(super) fn resilience_context<'a>(
        &self,
        workers: usize,
        is_worker: &'a dyn Fn(&str) -> bool,
    ) -> ResilienceContext<'a> {
        ResilienceContext {
            has_end: self.until.is_some(),
            has_dependencies: self.has_dependencies(),
            is_redundant: self.redundancy.is_some(),
            workers,
            is_worker,
        }
    }
}

pub(super) fn check(
    scenario: &Scenario,
    workers: usize,
    is_worker: &dyn Fn(&str) -> bool,
) -> CheckResult {
    let context = scenario.resilience_context(workers, is_worker);
    let policies = &scenario.policies;
    let has_endless_timers = scenario.is_supervised();
    if has_endless_timers && !context.has_end {
        return Err(Problem::new("until", NEEDS_END_TIME));
    }
    if scenario.has_clients() && context.has_dependencies {
        return Err(Problem::new("workload", CLIENTS_WITH_DEPENDENCIES));
    }

    for (path, input) in [
        ("policies.client", policies.client.map(Input::SetClient)),
        ("policies.detect", policies.detector.clone().map(Input::SetDetect)),
        ("policies.standby", policies.standby.clone().map(Input::SetStandby)),
        ("errors", scenario.errors.clone().map(Input::SetErrors)),
    ] {
        if let Some(input) = input {
            context.check_input(&input).map_err(|problem| problem.within(path))?;
        }
    }

    let mut clients_left = CLIENTS_MAX;
    for (index, source) in scenario.workload.iter().enumerate() {
        let clients = f64::from(source.clients.unwrap_or(1));
        let checked = check_range("clients", clients, 1.0, clients_left.max(1.0))
            .and_then(|()| check_source(scenario, source, &context));
        checked.map_err(|problem| problem.within(index).within("workload"))?;
        clients_left -= clients;
    }
    CallGraph::new(scenario)?;

    for (index, alarm) in scenario.alarms.iter().enumerate() {
        check_alarm(alarm).map_err(|problem| problem.within(index).within("alarms"))?;
    }
    scenario
        .redundancy
        .map_or(Ok(()), |redundancy| check_redundancy(&redundancy, workers))
        .map_err(|problem| problem.within("redundancy"))
}

fn check_source(scenario: &Scenario, source: &Source, context: &ResilienceContext) -> CheckResult {
    check_positive_if_set("timeout", source.timeout)?;
    // The share of requests that crash their worker.
    check_range("poison", source.poison, 0.0, 1.0)?;
    for text in source.listed_nodes() {
        if !scenario.pools().iter().any(|pool| pool.is_selected_by(text)) {
            context.check_worker("nodes", text)?;
        }
    }
    if !source.listed_nodes().is_empty() && scenario.needs_central_queue() {
        return Err(Problem::new("nodes", NEEDS_CENTRAL_QUEUE));
    }

    check_range("threads", source.threads.unwrap_or(1).into(), 1.0, POOL_SIZE_MAX)?;
    check_range("pool", source.pool.unwrap_or(1).into(), 1.0, POOL_SIZE_MAX)?;
    for (index, call) in source.listed_calls().iter().enumerate() {
        call.check().map_err(|problem| problem.within(index).within("calls"))?;
    }
    check_served_by(scenario, source)?;

    if let Some(patience) = &source.patience {
        super::common::check_distribution("patience", patience)?;
    }
    if let Some(think_time) = &source.think {
        super::common::check_distribution("think", think_time)?;
        if source.arrivals.is_some() || !source.tasks.is_empty() {
            return Err(Problem::new(
                "think",
                phrase!(
                    "closed-loop clients with a think time make their own arrivals: leave arrivals and tasks out",
                    "有思考时间的客户端自行产生请求：请去掉 arrivals 和 tasks"
                ),
            ));
        }
    }
    Ok(())
}

/// Checks the service that is named to serve the class of `source`.
fn check_served_by(scenario: &Scenario, source: &Source) -> CheckResult {
    let Source { served_by: Some(name), class, .. } = source else { return Ok(()) };
    let scaled = scenario.scalers().iter().map(|scaler| (&scaler.service, &scaler.class));
    let mut pairs = scenario.served_classes().chain(scaled);

    let message = match scenario.services.iter().find(|service| service.name == *name) {
        None => message!("there is no service {name:?}", "没有服务“{name}”"),
        Some(service) if service.kind == ServiceKind::Job => {
            message!("a job serves no requests", "作业不处理请求")
        }
        _ if scenario.until.is_none() => {
            message!(
                "a service never stops: set until to end the run",
                "服务不会自行停止：请写明运行何时结束"
            )
        }
        _ if pairs.any(|(service, other)| other == class && service != name) => message!(
            "class {class:?} already has another service: a class has only one",
            "类别“{class}”已经有另一个服务：一个类别只能有一个服务"
        ),
        _ => {
            return super::elastic::check_served_class(scenario, class)
                .map_err(|problem| problem.within("served_by"));
        }
    };
    Err(Problem::new("served_by", message))
}

fn check_alarm(alarm: &AlarmRule) -> CheckResult {
    check_name("name", Some(&alarm.name))?;
    let window = alarm.over;
    check_range("over", window.as_secs_f64(), 0.06, 1e9)?;
    match (alarm.above, alarm.below) {
        (Some(above), None) => check_range("above", above, 0.0, 1e12),
        (None, Some(below)) => check_range("below", below, 0.0, 1e12),
        _ => Err(Problem::new(
            "",
            phrase!("expected either above or below", "above 与 below 必须且只能写一个"),
        )),
    }?;
    if alarm.objective.is_some() == (alarm.metric == AlarmMetric::BurnRate) {
        check_range("objective", alarm.objective.unwrap_or(0.0), 0.0, 0.999_999_999)
    } else {
        Err(Problem::new(
            "objective",
            phrase!(
                "burn_rate needs an objective, and no other metric takes one",
                "burn_rate 需要 objective，其他指标不能有"
            ),
        ))
    }
}

fn check_redundancy(redundancy: &Redundancy, workers: usize) -> CheckResult {
    if workers as f64 > UNITS_MAX {
        return Err(Problem::new(
            "",
            message!("more than {UNITS_MAX} nodes", "节点超过 {UNITS_MAX} 个"),
        ));
    }
    check_range("needed", redundancy.needed.into(), 1.0, workers as f64)?;
    let repair_crews = redundancy.crews;
    check_range("crews", repair_crews.into(), 1.0, UNITS_MAX)?;
    check_range("common_cause", redundancy.common_cause, 0.0, 1.0)?;
    check_positive("mttf", redundancy.mttf).and(check_positive("repair", redundancy.repair))?;
    check_positive_if_set("zone_mttf", redundancy.zone_mttf)
        .and(check_positive_if_set("region_mttf", redundancy.region_mttf))
}

fn check_positive_if_set(path: &str, length: Option<Duration>) -> CheckResult {
    length.map_or(Ok(()), |length| check_positive(path, length))
}
