//! Checks of services: their own fields, their dependencies, and limits on all of them together.

use super::common::{AMOUNT_MAX, check_name, check_positive, check_range};
use super::{CheckResult, Problem, SCENARIO_CONTAINERS_MAX, placement};
use crate::{
    Amounts, Budget, Condition, EvictionDelay, Fails, Health, Image, Restart, RestartPolicy,
    Rollout, Scenario, ServiceKind, ServiceSpec, Unhealthy,
};
use std::collections::{BTreeMap, BTreeSet};
use switchyard_base::clock::{Duration, LONGEST_MICROS};
use switchyard_base::hint::spelling_hint;
use switchyard_base::order::CollectOrdered as _;
use switchyard_text::{Message, Phrase, message, phrase};

pub(super) fn check(scenario: &Scenario) -> CheckResult {
    let services = &scenario.services;
    if services.is_empty() {
        return Ok(());
    }
    if scenario.until.is_none() {
        return Err(Problem::new(
            "until",
            phrase!(
                "containers never stop: set until to end the run",
                "容器会一直运行：请写明运行何时结束"
            ),
        ));
    }

    let mut by_name = BTreeMap::new();
    let mut containers = 0;
    let nodes = scenario.node_names();
    let names: BTreeSet<&str> = nodes.iter().map(String::as_str).collect_ordered();
    for (index, service) in services.iter().enumerate() {
        let add_path = |problem: Problem| problem.within(index).within("services");
        service.check().map_err(add_path)?;
        service.check_placement(&names).map_err(add_path)?;

        containers += match service.kind {
            ServiceKind::Daemon => nodes.len(),
            _ => usize::from(service.replicas),
        };
        if containers > SCENARIO_CONTAINERS_MAX {
            return Err(add_path(Problem::new(
                "replicas",
                message!(
                    "more than {SCENARIO_CONTAINERS_MAX} containers in all",
                    "容器总数超过 {SCENARIO_CONTAINERS_MAX}"
                ),
            )));
        }
        if by_name.insert(service.name.as_str(), service).is_some() {
            return Err(add_path(Problem::new(
                "name",
                message!("two services are called {:?}", "两个服务都叫“{}”", service.name),
            )));
        }
    }

    for (index, service) in services.iter().enumerate() {
        for (name, condition) in &service.depends_on {
            let to_problem = |message: Message| {
                Problem::new("", message)
                    .within(name)
                    .within("depends_on")
                    .within(index)
                    .within("services")
            };
            let Some(other) = by_name.get(name.as_str()) else {
                return Err(to_problem(unknown_service_message(scenario, name)));
            };
            match condition {
                Condition::Healthy if !other.has_readiness() => {
                    return Err(to_problem(message!(
                        "{name} has no health check, so it never becomes healthy",
                        "{name} 没有健康检查，所以永远不会被判定为健康"
                    )));
                }
                Condition::Completed if other.kind != ServiceKind::Job => {
                    return Err(to_problem(message!(
                        "{name} never completes: it is a service, not a job",
                        "{name} 永远不会完成：它是服务，不是作业"
                    )));
                }
                _ => {}
            }
        }
    }

    // Ordering the services by their dependencies fails if those form a cycle.
    match scenario.start_waves() {
        Ok(_) => Ok(()),
        Err((index, message)) => {
            Err(Problem::new("depends_on", message).within(index).within("services"))
        }
    }
}

fn unknown_service_message(scenario: &Scenario, name: &str) -> Message {
    let candidates: Vec<_> =
        scenario.services.iter().map(|service| service.name.as_str()).collect();
    let listed = match candidates.len() {
        0 => message!("there are none", "一个也没有"),
        1..=super::LISTED_NAMES_MAX => message!("they are {}", "已有 {}", candidates.join(", ")),
        count => message!(
            "they are {}, ... ({count} in all)",
            "已有 {} 等，共 {count} 个",
            candidates[..super::LISTED_NAMES_MAX].join(", ")
        ),
    };
    message!(
        "there is no service {name:?}: {listed}{}",
        "没有服务“{name}”：{listed}{}",
        spelling_hint(name, &candidates)
    )
}

/// Returns the service called `name`, or an error at `path` if there is none.
pub(super) fn service_named<'s>(
    scenario: &'s Scenario,
    path: &str,
    name: &str,
) -> Result<&'s ServiceSpec, Problem> {
    let found = scenario.services.iter().find(|service| service.name == name);
    found.ok_or_else(|| Problem::new(path, unknown_service_message(scenario, name)))
}

/// Checks a rolling update: its service, its new image, and the failures injected into it
/// (`fails`).
pub(super) fn check_rollout(scenario: &Scenario, rollout: &Rollout) -> CheckResult {
    service_named(scenario, "service", &rollout.service)?;
    rollout.image.check().map_err(|problem| problem.within("image"))?;
    rollout
        .fails
        .as_ref()
        .map_or(Ok(()), |fails| fails.check())
        .map_err(|problem| problem.within("fails"))
}

pub(super) fn check_scale(service: &ServiceSpec, replicas: u16) -> CheckResult {
    if service.kind == ServiceKind::Daemon {
        return Err(Problem::new(
            "service",
            message!(
                "{} has one container on each node that takes it",
                "{} 在每个可用节点上各有一个容器",
                service.name
            ),
        ));
    }
    check_range("replicas", replicas.into(), 0.0, SCENARIO_CONTAINERS_MAX as f64)
}

impl ServiceSpec {
    fn check(&self) -> CheckResult {
        check_name("name", Some(&self.name))?;
        self.image.check().map_err(|problem| problem.within("image"))?;
        self.check_kind()?;

        self.requests.check().map_err(|problem| problem.within("requests"))?;
        self.limits.check().map_err(|problem| problem.within("limits"))?;
        for ((resource, request), (_, limit)) in
            self.requests.named_amounts().into_iter().zip(self.limits.named_amounts())
        {
            if let (Some(request), Some(limit)) = (request, limit)
                && request > limit
            {
                let message = message!(
                    "{request} is more than its limit of {limit}",
                    "{request} 超过了它的上限 {limit}"
                );
                return Err(Problem::new(resource, message).within("requests"));
            }
        }

        for (path, time) in [("start", self.start), ("stop", self.stop)] {
            if time.0 > LONGEST_MICROS {
                return Err(Problem::new(
                    path,
                    phrase!("a time beyond 285 years", "时间超过 285 年"),
                ));
            }
        }

        let at_path = |path: &'static str, result: Option<CheckResult>| {
            result.unwrap_or(Ok(())).map_err(|problem| problem.within(path))
        };
        let checks = [
            ("health", &self.health),
            ("startup", &self.startup),
            ("liveness", &self.liveness),
            ("readiness", &self.readiness),
        ];
        for (path, check) in checks {
            at_path(path, check.as_ref().map(Health::check))?;
            // `Unhealthy::Mark` only marks a failing container, without restarting it.
            if ["startup", "liveness"].contains(&path)
                && check.as_ref().is_some_and(|check| check.unhealthy == Unhealthy::Mark)
            {
                let message = message!(
                    "a container that fails its {path} check is started again: expected restart",
                    "未通过 {path} 检查的容器会重启：应为 restart"
                );
                return Err(Problem::new("unhealthy", message).within(path));
            }
        }

        at_path("fails", self.fails.as_ref().map(Fails::check))?;
        at_path("restart", Some(self.restart.check()))?;
        if self.update.surge.is_zero() && self.update.unavailable.is_zero() {
            let message = phrase!(
                "surge and unavailable are both 0: then no container could ever be replaced",
                "surge 和 unavailable 都是 0：这样就无法替换任何容器"
            );
            return Err(Problem::new("update", message));
        }
        at_path("budget", self.budget.as_ref().map(Budget::check))?;
        if self.eviction_delay > EvictionDelay::After(Duration::LONGEST)
            && self.eviction_delay != EvictionDelay::Never
        {
            return Err(Problem::new(
                "eviction_delay",
                phrase!(
                    "a time beyond 285 years: write never instead",
                    "时间超过 285 年：请写 never"
                ),
            ));
        }
        placement::check_service(self)
    }

    /// Checks the initial placement in `placed_on` against the names in `nodes`.
    fn check_placement(&self, nodes: &BTreeSet<&str>) -> CheckResult {
        let fail = |index: usize, message: Message| {
            Err(Problem::new("", message).within(index).within("placed_on"))
        };
        if self.kind != ServiceKind::Daemon && self.placed_on.len() > usize::from(self.replicas) {
            let message = message!(
                "{} places for {} containers",
                "{1} 个容器却有 {0} 个位置",
                self.placed_on.len(),
                self.replicas
            );
            return Err(Problem::new("placed_on", message));
        }

        let mut used_nodes = BTreeSet::new();
        for (index, name) in self.placed_on.iter().enumerate().filter(|(_, name)| !name.is_empty())
        {
            if !nodes.contains(name.as_str()) {
                let candidates: Vec<_> = nodes.iter().copied().collect();
                return fail(
                    index,
                    message!(
                        "there is no node {name:?}{}",
                        "没有节点“{name}”{}",
                        spelling_hint(name, &candidates)
                    ),
                );
            }
            if !used_nodes.insert(name) && self.kind == ServiceKind::Daemon {
                return fail(
                    index,
                    message!(
                        "a daemon has one container on each node, and {name} has one already",
                        "守护服务在每个节点上各有一个容器，而 {name} 已经有了"
                    ),
                );
            }
        }
        Ok(())
    }

    fn check_kind(&self) -> CheckResult {
        let fail = |path: &str, message: Phrase| Err(Problem::new(path, message));
        match (self.kind, self.work) {
            (ServiceKind::Daemon, _) if self.replicas != 1 => fail(
                "replicas",
                phrase!(
                    "a daemon has one container on each node that takes it: leave replicas out",
                    "守护服务在每个可用节点上各有一个容器：请删去 replicas"
                ),
            ),
            (ServiceKind::Daemon, _) if self.ordered => fail(
                "ordered",
                phrase!(
                    "the containers of a daemon start when their nodes are there: leave it out",
                    "守护服务的容器在节点就绪时启动：请删去"
                ),
            ),
            (ServiceKind::Service | ServiceKind::Daemon, Some(_)) => fail(
                "work",
                phrase!(
                    "work belongs to a job, and this is a service: set kind: job",
                    "work 只用于作业，而这是服务：请写 kind: job"
                ),
            ),
            (ServiceKind::Service | ServiceKind::Daemon, None) if self.parallelism.is_some() => {
                fail(
                    "parallelism",
                    phrase!(
                        "parallelism belongs to a job, and this is a service",
                        "parallelism 只用于作业，而这是服务"
                    ),
                )
            }
            (ServiceKind::Service | ServiceKind::Daemon, None) if self.backoff_limit.is_some() => {
                fail(
                    "backoff_limit",
                    phrase!(
                        "backoff_limit belongs to a job, and this is a service",
                        "backoff_limit 只用于作业，而这是服务"
                    ),
                )
            }
            (ServiceKind::Job, None) => fail(
                "",
                phrase!(
                    "\"work\" is missing: how much work is each container of the job?",
                    "缺少“work”：作业中每个容器的工作量是多少？"
                ),
            ),
            (ServiceKind::Job, Some(work)) if work.0 > LONGEST_MICROS => {
                fail("work", phrase!("a time beyond 285 years", "时间超过 285 年"))
            }
            (ServiceKind::Job, _) if self.restart.policy == Some(RestartPolicy::Always) => fail(
                "restart.policy",
                phrase!(
                    "a job that is always restarted never completes: expected on_failure or never",
                    "总是重启的作业永远不会完成：应为 on_failure 或 never"
                ),
            ),
            (ServiceKind::Job, _) if self.parallelism == Some(0) => fail(
                "parallelism",
                phrase!(
                    "0 containers at a time: expected at least 1, or leave it out",
                    "同时运行 0 个容器：至少 1 个，否则请删去"
                ),
            ),
            _ => Ok(()),
        }
    }
}

impl Image {
    pub(super) fn check(&self) -> CheckResult {
        if !self.name.is_empty() {
            check_name("name", Some(&self.name))?;
        }
        check_range("size", self.size, 0.0, 1e12)
    }
}

impl Amounts {
    fn named_amounts(&self) -> [(&'static str, Option<f64>); 3] {
        [("cpu", self.cpu), ("memory", self.memory), ("disk", self.disk)]
    }

    fn check(&self) -> CheckResult {
        self.named_amounts().into_iter().try_for_each(|(path, amount)| {
            check_range(path, amount.unwrap_or(0.0), 0.0, AMOUNT_MAX)
        })?;
        placement::check_extended(&self.extended)
    }
}

impl Health {
    fn check(&self) -> CheckResult {
        check_positive("interval", self.interval)?;
        check_positive("timeout", self.timeout)?;
        check_positive("start_interval", self.start_interval.unwrap_or(self.interval))?;
        for (path, time) in
            [("start_period", self.start_period), ("delay", self.delay.unwrap_or_default())]
        {
            if time.0 > LONGEST_MICROS {
                return Err(Problem::new(
                    path,
                    phrase!("a time beyond 285 years", "时间超过 285 年"),
                ));
            }
        }
        check_range("successes", self.successes.into(), 1.0, 1_000_000.0)?;
        check_range("retries", self.retries.into(), 1.0, 1_000_000.0)
    }
}

impl Fails {
    fn check(&self) -> CheckResult {
        super::common::check_distribution("after", &self.after)
    }
}

impl Restart {
    fn check(&self) -> CheckResult {
        check_positive("backoff", self.backoff)?;
        check_positive("reset", self.reset)?;
        if self.first.is_some_and(|first| first.0 > LONGEST_MICROS) {
            return Err(Problem::new(
                "first",
                phrase!("a time beyond 285 years", "时间超过 285 年"),
            ));
        }
        if self.max < self.backoff {
            Err(Problem::new(
                "max",
                message!(
                    "{} is less than the backoff of {}",
                    "{} 小于初始退避时间 {}",
                    self.max,
                    self.backoff
                ),
            ))
        } else {
            check_positive("max", self.max)
        }
    }
}

impl Budget {
    fn check(&self) -> CheckResult {
        match (self.min_available, self.max_unavailable) {
            (None, None) => Err(Problem::new(
                "",
                phrase!(
                    "expected min_available or max_unavailable",
                    "应有 min_available 或 max_unavailable"
                ),
            )),
            (Some(_), Some(_)) => Err(Problem::new(
                "",
                phrase!(
                    "min_available and max_unavailable: expected one of them",
                    "min_available 和 max_unavailable 只能写其中之一"
                ),
            )),
            _ => Ok(()),
        }
    }
}
