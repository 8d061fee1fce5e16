//! Validation of scenarios: ranges, references to names, and size limits.
//!
//! The parser and the simulation's constructor both run these checks, so a scenario built in code
//! follows the same rules as one from a file. Only the first problem is reported, because users fix
//! one at a time.

mod bursts;
mod batch;
mod compare;
mod elastic;
pub(crate) mod common;
mod placement;
mod resilience;
mod script;
mod services;
mod shards;
mod tiers;

pub use elastic::DATA_NODES_MAX;
pub use resilience::ResilienceContext;

use super::{Binding, Multiprogramming, Policies, Scenario, Tiers, VERSION};
use common::{LargestNodes, RegionRule, Regions};
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::fmt;
use switchyard_base::clock::{LONGEST_MICROS, Time};
use switchyard_base::hint::{self, spelling_hint};
use switchyard_base::program;
use switchyard_consensus::ControlPlaneConfig;
use switchyard_policies::place::PlacePolicy;
use switchyard_text::{Message, Phrase, message, phrase};
use switchyard_trace::predicate::{ExpectationTarget, canonical_metric_key};

/// Maximum number of workers, including those that the script (the scenario's list of timed inputs)
/// adds.
pub const SCENARIO_NODES_MAX: usize = 10_000;

/// Maximum number of explicitly listed tasks, including those that the script submits. The longest
/// public workload logs have six million.
pub const LISTED_TASKS_MAX: usize = 10_000_000;

/// Maximum number of steps in a script.
pub const SCENARIO_STEPS_MAX: usize = 10_000;

/// Maximum number of task sources.
pub const WORKLOAD_SOURCES_MAX: usize = 1_000;

/// Maximum number of services.
pub const SCENARIO_SERVICES_MAX: usize = 500;

/// Maximum total number of containers across all services.
pub const SCENARIO_CONTAINERS_MAX: usize = 5_000;

/// Maximum number of entries in a control node's initial log.
const LOG_MAX: usize = 1_000;
/// Maximum length of a name, in characters.
const NAME_LENGTH_MAX: usize = 4_000;

/// Maximum length of an error message, in characters.
const MESSAGE_MAX: usize = 600;

/// Maximum number of valid names that an error message lists.
pub(crate) const LISTED_NAMES_MAX: usize = 24;

/// A validation error in a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// Path of the invalid setting, such as `nodes.0.cpu`. Empty if the error concerns the whole
    /// scenario.
    pub path: String,
    /// Description of the problem and of what was expected.
    pub message: Message,
}

impl Problem {
    pub(crate) fn new(path: impl Into<String>, message: impl Into<Message>) -> Self {
        // Truncate the message, because it may quote arbitrarily long names from an untrusted
        // scenario.
        let message = message.into();
        let message = Message::from_fn(|| hint::truncate_chars(&message, MESSAGE_MAX));
        Self { path: path.into(), message }
    }

    /// Returns this problem with `outer` prepended to its path.
    pub(crate) fn within(self, outer: impl fmt::Display) -> Self {
        self.within_dyn(&outer)
    }

    #[cold]
    fn within_dyn(mut self, outer: &dyn fmt::Display) -> Self {
        self.path =
            if self.path.is_empty() { outer.to_string() } else { format!("{outer}.{}", self.path) };
        self
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.path.is_empty() {
            f.write_str(&self.message)
        } else {
            f.write_str(&message!("{}: {}", "{}：{}", self.path, self.message))
        }
    }
}

impl std::error::Error for Problem {}

pub(crate) type CheckResult = Result<(), Problem>;

impl Scenario {
    /// Checks that the scenario is valid and can be simulated.
    ///
    /// # Errors
    /// Returns an error for the first invalid setting, with its path.
    pub fn check(&self) -> Result<(), Problem> {
        // The small program opens only built-in scenarios, which tests have checked.
        if program::is_small() {
            return Ok(());
        }

        if self.version != VERSION {
            return Err(Problem::new(
                "version",
                message!(
                    "this program reads format version {VERSION} only",
                    "本程序只读取格式版本 {VERSION}"
                ),
            ));
        }
        if self.until.is_some_and(|until| until == Time::ZERO || until.0 > LONGEST_MICROS) {
            return Err(Problem::new(
                "until",
                phrase!(
                    "a run must end after its start, and within 285 years",
                    "运行应在开始之后、285 年之内结束"
                ),
            ));
        }
        self.check_sizes()?;

        let names = self.check_nodes()?;
        let control_node_names = self.check_control(&names)?;
        // Autoscalers and sharded data.
        if self.is_elastic() {
            elastic::check(self, names.len())?;
        }
        self.check_logs(&control_node_names)?;
        compare::check(self)?;

        let regions = Regions::from_scenario(self);
        self.check_network(&regions)?;
        self.check_policies()?;

        let largest = LargestNodes::from_scenario(self);
        let mut tasks = 0;
        for (index, source) in self.workload.iter().enumerate() {
            source
                .check(self, &largest, &regions, &mut tasks)
                .map_err(|problem| problem.within(index).within("workload"))?;
        }
        if let Some(spec) = &self.batch {
            batch::check(self, spec, &largest, &regions)?;
        }

        self.check_class_count()?;
        services::check(self)?;
        self.check_graph()?;
        self.check_faults()?;
        // Most scenarios select no nodes, and need no index of them.
        let index = LazyCell::new(|| self.node_index());
        resilience::check(self, names.len(), &|text| !index.select(text).is_empty())?;

        let check_steps = |steps| {
            script::check(
                self,
                steps,
                names.clone(),
                control_node_names.clone(),
                &largest,
                &regions,
                tasks,
            )
        };
        check_steps(&self.script).map_err(|problem| problem.within("script"))?;
        // An alarm's `then` holds the steps to run when it fires.
        for (index, alarm) in self.alarms.iter().enumerate() {
            check_steps(&alarm.then)
                .map_err(|problem| problem.within("then").within(index).within("alarms"))?;
        }

        self.check_expectations()?;
        common::check_duration("context_switch", self.context_switch)?;
        self.check_warm_up()?;

        let tiers = Tiers::new(self)?;
        self.check_multiprogramming(&tiers)?;
        bursts::check(self, &tiers)?;
        shards::check(self, &tiers)?;
        tiers::check(self, &tiers)
    }

    fn check_warm_up(&self) -> CheckResult {
        common::check_duration("warm_up", self.warm_up)?;
        if self.until.is_some_and(|until| self.warm_up.0 >= until.0) {
            return Err(Problem::new(
                "warm_up",
                phrase!("the warm-up must end before the run does", "预热必须在运行结束之前结束"),
            ));
        }
        Ok(())
    }

    fn check_multiprogramming(&self, tiers: &Tiers) -> CheckResult {
        let Some(multiprogramming) = self.multiprogramming else { return Ok(()) };
        if !Multiprogramming::is_valid_limit(multiprogramming.limit) {
            let max = Multiprogramming::LIMIT_MAX;
            return Err(Problem::new(
                "multiprogramming.limit",
                message!("expected 1 to {max} tasks", "应为 1 到 {max} 个任务"),
            ));
        }
        if self.control.is_some()
            || self.batch.is_some()
            || self.has_clients()
            || tiers.has_shared_queue()
        {
            return Err(Problem::new(
                "multiprogramming",
                phrase!(
                    "a single dispatcher must admit every task, so the run cannot have control, batch, shared queues or clients that wait for answers",
                    "所有任务都要由同一个调度器调入内存，因此不能有 control、batch、共享队列或等待应答的客户端"
                ),
            ));
        }
        Ok(())
    }

    fn check_logs(&self, control_node_names: &[String]) -> CheckResult {
        for (name, terms) in &self.logs {
            let fail =
                |message: Message| Err(Problem::new("", message).within(name).within("logs"));
            if !control_node_names.contains(name) {
                let candidates: Vec<_> = control_node_names.iter().map(String::as_str).collect();
                return fail(message!(
                    "there is no control node {name:?}{}",
                    "没有控制节点“{name}”{}",
                    spelling_hint(name, &candidates)
                ));
            } else if terms.len() > LOG_MAX {
                return fail(message!(
                    "{} entries: expected at most {LOG_MAX}",
                    "{} 项：最多 {LOG_MAX} 项",
                    terms.len()
                ));
            } else if !terms.iter().all(|term| (1..=1_000_000).contains(term)) || !terms.is_sorted()
            {
                return fail(message!(
                    "expected terms from 1 on, none smaller than the one before",
                    "任期应从 1 开始，后面的不能小于前面的"
                ));
            }
        }
        Ok(())
    }

    fn check_graph(&self) -> CheckResult {
        self.dependency_graph().map(drop).map_err(|(source, task, message)| {
            Problem::new("after", message)
                .within(task)
                .within("tasks")
                .within(source)
                .within("workload")
        })
    }

    fn check_faults(&self) -> CheckResult {
        let Some(faults) = &self.faults else { return Ok(()) };
        let fail =
            |path: &str, message: Phrase| Err(Problem::new(format!("faults.{path}"), message));
        if let Some((name, _)) =
            faults.random.named_rates().iter().find(|(_, rate)| !(0.0..=100.0).contains(rate))
        {
            return fail(
                &format!("random.{name}"),
                phrase!("expected 0 to 100 faults per second", "应为每秒 0 到 100 次故障"),
            );
        }
        if faults.until == Time::ZERO || faults.until.0 > LONGEST_MICROS {
            fail("until", phrase!("expected a time after the start", "应为开始之后的时间"))
        } else if faults.length.is_zero() || faults.length.0 > LONGEST_MICROS {
            fail("length", phrase!("expected more than 0 s", "应大于 0 秒"))
        } else {
            Ok(())
        }
    }

    fn check_class_count(&self) -> Result<(), Problem> {
        // A batch job whose stages have no names is a task class of its own, so the jobs come on
        // top of the task sources.
        let (path, max) = if self.batch.is_some() {
            ("batch.jobs", WORKLOAD_SOURCES_MAX + batch::JOBS_MAX as usize)
        } else {
            ("workload", WORKLOAD_SOURCES_MAX)
        };
        let classes = self.classes().len();
        if classes > max {
            return Err(Problem::new(
                path,
                message!(
                    "{classes} classes: expected at most {max}",
                    "{classes} 个类别：最多 {max} 个"
                ),
            ));
        }
        Ok(())
    }

    fn check_sizes(&self) -> CheckResult {
        let check_len = |path: &str, len: usize, max: usize| {
            if len > max {
                Err(Problem::new(
                    path,
                    message!("{len} entries: expected at most {max}", "{len} 项：最多 {max} 项"),
                ))
            } else {
                Ok(())
            }
        };

        check_len("workload", self.workload.len(), WORKLOAD_SOURCES_MAX)?;
        check_len("services", self.services.len(), SCENARIO_SERVICES_MAX)?;
        check_len("script", self.script.len(), SCENARIO_STEPS_MAX)?;
        check_len("alarms", self.alarms.len(), 100)?;
        check_len(
            "alarms",
            self.alarms.iter().map(|alarm| alarm.then.len()).sum(),
            SCENARIO_STEPS_MAX,
        )?;
        // Lanes are variants of the scenario that are compared side by side.
        check_len("lanes", self.lanes.len(), 6)?;
        check_len("notes", self.notes.len(), 10_000)?;
        check_len("expect", self.expect.len(), 500)?;

        let is_control_only = self.is_replicated() && self.workload.is_empty();
        if self.nodes.is_empty() && !is_control_only && self.pools().iter().all(|it| it.max == 0) {
            Err(Problem::new(
                "nodes",
                phrase!("a scenario needs at least one node", "场景至少要有一个节点"),
            ))
        } else {
            Ok(())
        }
    }

    fn check_nodes(&self) -> Result<Vec<String>, Problem> {
        let mut names = Vec::new();
        let mut seen = BTreeSet::new();
        for (index, spec) in self.nodes.iter().enumerate() {
            let add_path = |problem: Problem| problem.within(index).within("nodes");
            spec.check().map_err(add_path)?;
            if names.len() + usize::from(spec.count) > SCENARIO_NODES_MAX {
                return Err(add_path(Problem::new(
                    "count",
                    message!(
                        "more than {SCENARIO_NODES_MAX} nodes in all",
                        "节点总数超过 {SCENARIO_NODES_MAX}"
                    ),
                )));
            }
            let first = names.len();
            spec.append_names(&mut names);
            for name in &names[first..] {
                if !seen.insert(name.clone()) {
                    return Err(add_path(Problem::new(
                        "name",
                        message!("two nodes are called {name:?}", "两个节点都叫“{name}”"),
                    )));
                }
            }
        }
        Ok(names)
    }

    fn check_network(&self, regions: &Regions) -> CheckResult {
        let network = &self.network;
        let add_path = |problem: Problem| problem.within("network");
        if let Some(latency) = &network.latency {
            common::check_distribution("network.latency", latency)?;
        }
        // Lost messages are sent again until one arrives: at 1 none ever would.
        common::check_range("loss", network.loss, 0.0, 0.9).map_err(add_path)?;
        common::check_range("bandwidth", network.bandwidth.unwrap_or(1.0), 0.001, 1e12)
            .map_err(add_path)?;

        for (from, row) in &network.regions {
            regions
                .check_used(from)
                .map_err(|problem| problem.within(from).within("network.regions"))?;
            for (to, latency) in row {
                let add_path =
                    |problem: Problem| problem.within(to).within(from).within("network.regions");
                regions.check_used(to).map_err(add_path)?;
                let reverse = network.regions.get(to).and_then(|row| row.get(from));
                if reverse.is_some_and(|reverse| reverse != latency) {
                    return Err(add_path(Problem::new(
                        "",
                        message!(
                            "not the same as from {to} to {from}: write it once",
                            "与从 {to} 到 {from} 的不同：只写一次即可"
                        ),
                    )));
                }
            }
        }

        for (region, coordinates) in &network.places {
            let add_path = |problem: Problem| problem.within(region).within("network.places");
            regions.check_used(region).map_err(add_path)?;
            common::check_range("latitude", coordinates.latitude, -90.0, 90.0).map_err(add_path)?;
            common::check_range("longitude", coordinates.longitude, -180.0, 180.0)
                .map_err(add_path)?;
        }
        regions.check("region", network.region.as_deref(), RegionRule::Any).map_err(add_path)
    }

    /// Checks the control plane, and returns the names of its nodes.
    fn check_control(&self, workers: &[String]) -> Result<Vec<String>, Problem> {
        let fail = |path: &str, message: Message| Err(Problem::new(path, message));
        let plan =
            self.control.as_ref().map_or(ControlPlaneConfig::None, |control| *control.build());
        if let Err((param, message)) = plan.check() {
            let key = self.control.as_ref().map_or("", |control| control.key());
            return Err(Problem::new(param, message).within(key).within("control"));
        }

        let count = plan.nodes();
        let names: Vec<_> = (1..=count).map(|number| format!("n{number}")).collect();
        if let Some(name) = workers.iter().find(|name| {
            names.contains(name) || count > 0 && ["gateway", super::LEADER].contains(&name.as_str())
        }) {
            return fail(
                "nodes",
                message!(
                    "a worker is called {name:?}, as a control node or the gateway is",
                    "有工作节点叫“{name}”，与控制节点或网关重名"
                ),
            );
        }

        if self.network.control.len() > count {
            let listed = self.network.control.len();
            return fail(
                "network.control",
                message!(
                    "{listed} regions for {count} control nodes",
                    "{count} 个控制节点却有 {listed} 个区域"
                ),
            );
        }
        if count > 0 && self.until.is_none() {
            return fail(
                "until",
                message!(
                    "control nodes never stop: set until to end the run",
                    "控制节点不会自行停止：请写明运行何时结束"
                ),
            );
        }
        Ok(names)
    }

    fn check_policies(&self) -> CheckResult {
        let add_path = |problem: Problem| problem.within("policies");
        if let Some(detect) = &self.policies.detect {
            let fail = |path: &str, message: Phrase| {
                Err(Problem::new(path, message).within("policies.detect"))
            };
            if detect.heartbeat.is_zero() {
                return fail(
                    "heartbeat",
                    phrase!("expected a length of time above 0", "应为大于 0 的时长"),
                );
            }
            if detect.timeout <= detect.heartbeat {
                return fail(
                    "timeout",
                    phrase!(
                        "expected more than one heartbeat, or every node is declared dead",
                        "应大于一个心跳间隔，否则每个节点都会被判定为宕机"
                    ),
                );
            }
        }
        self.policies
            .check_place_policy(&self.policies.place)
            .map_err(|problem| add_path(problem.within("place")))
    }

    fn check_expectations(&self) -> CheckResult {
        for (name, bounds) in &self.expect {
            let fail =
                |message: Message| Err(Problem::new("", message).within(name).within("expect"));
            if let Err(message) = self.check_metric_name(name)
                && self.check_metric_name(&canonical_metric_key(name)).is_err()
            {
                // A single word can only be a metric name. Several words are a condition, so report
                // that parser's error.
                match ExpectationTarget::parse(name)
                    .and_then(|subject| subject.check_names(&self.condition_names()))
                {
                    Err(error) if name.trim().contains(' ') => {
                        return fail(Message::from_error(error));
                    }
                    Err(_) => return fail(message),
                    Ok(()) => {}
                }
            }

            match (bounds.min, bounds.max) {
                (None, None) => {
                    return fail(message!("expected min, max or both", "应有 min、max 或两者"));
                }
                (min, max) if min.into_iter().chain(max).any(|bound| !bound.is_finite()) => {
                    return fail(message!("expected finite bounds", "上下限必须是有限的数"));
                }
                (Some(min), Some(max)) if min > max => {
                    return fail(message!(
                        "min {min} is above max {max}: nothing lies between them",
                        "min 的值 {min} 大于 max 的值 {max}：两者之间没有任何值"
                    ));
                }
                _ => {}
            }
        }
        Ok(())
    }
}

impl Policies {
    /// Checks that the placement `policy` is compatible with the binding mode. All but the default
    /// policy need late binding.
    #[doc(hidden)]
    pub fn check_place_policy(&self, policy: &PlacePolicy) -> CheckResult {
        // Index 0 is the default policy, `balancer`.
        if policy.index() == 0 || self.binding == Binding::Late {
            return Ok(());
        }
        Err(Problem::new(
            "",
            message!(
                "{} chooses among nodes with room, so tasks must wait until one has: set binding: late",
                "{} 从有空闲资源的节点中选择，所以任务必须等到有节点空闲：请写 binding: late",
                policy.key()
            ),
        ))
    }
}
