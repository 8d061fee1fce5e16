//! Checks that several sections of a scenario file share: nodes, sources (of tasks), distributions,
//! task attributes, regions. Messages are given in English and Chinese.

use super::{CheckResult, LISTED_TASKS_MAX, NAME_LENGTH_MAX, Problem};
use crate::{DeclaredAttributes, Distribution, Input, NodeSpec, Scenario, Source, Step, TaskSpec};
use std::collections::BTreeSet;
use switchyard_base::clock::{Duration, LONGEST_MICROS, Time};
use switchyard_base::dist::Fault;
use switchyard_base::hint::spelling_hint;
use switchyard_base::order::CollectOrdered as _;
use switchyard_text::{Message, message, phrase};

/// Maximum capacity or demand of one resource. The simulation stores amounts as 32-bit thousandths.
pub(super) const AMOUNT_MAX: f64 = 4_000_000.0;
/// Maximum number of routing keys of one source.
const KEYS_MAX: f64 = 100_000.0;
/// Maximum absolute value of a priority.
const PRIORITY_MAX: i32 = 1_000_000;
/// Maximum weight of a task. The minimum is 1.
const WEIGHT_MAX: u32 = 1_000_000;

pub(crate) fn check_range(path: &str, value: f64, min: f64, max: f64) -> CheckResult {
    if (min..=max).contains(&value) {
        Ok(())
    } else {
        Err(Problem::new(
            path,
            message!(
                "{value} is out of range: expected {min} to {max}",
                "{value} 超出范围：应为 {min} 到 {max}"
            ),
        ))
    }
}

pub(super) fn check_positive(path: &str, value: Duration) -> CheckResult {
    if (1..=LONGEST_MICROS).contains(&value.0) {
        Ok(())
    } else {
        Err(Problem::new(
            path,
            message!(
                "{value} is out of range: expected a length of time above 0",
                "{value} 超出范围：应为大于 0 的时长"
            ),
        ))
    }
}

pub(super) fn check_duration(path: &str, length: Duration) -> CheckResult {
    if length.0 > LONGEST_MICROS {
        Err(Problem::new(path, phrase!("a time beyond 285 years", "时间超过 285 年")))
    } else {
        Ok(())
    }
}

pub(super) fn check_name(path: &str, name: Option<&str>) -> CheckResult {
    let Some(name) = name else { return Ok(()) };
    if name.is_empty()
        || name.chars().nth(NAME_LENGTH_MAX).is_some()
        || name.chars().any(char::is_control)
    {
        Err(Problem::new(
            path,
            message!(
                "a name has 1 to {NAME_LENGTH_MAX} characters, none of them a control character",
                "名称应有 1 到 {NAME_LENGTH_MAX} 个字符，不能含有控制字符"
            ),
        ))
    } else {
        Ok(())
    }
}

impl NodeSpec {
    pub(super) fn check(&self) -> CheckResult {
        check_name("name", self.name.as_deref())?;
        check_name("region", self.region.as_deref())?;
        if self.count == 0 {
            return Err(Problem::new(
                "count",
                phrase!(
                    "0 nodes: expected at least 1, or leave the entry out",
                    "0 个节点：至少 1 个，否则请删去这一项"
                ),
            ));
        }
        check_range("cpu", self.cpu, 0.001, AMOUNT_MAX)?;
        check_range("memory", self.memory, 0.0, AMOUNT_MAX)?;
        check_range("disk", self.disk, 0.0, AMOUNT_MAX)?;
        super::placement::check_node(self)?;
        check_range("speed", self.speed, 0.001, 1_000.0)?;
        check_range("weight", self.weight.into(), 1.0, 1_000_000.0)?;
        check_range("price", self.price.unwrap_or(0.0), 0.0, 1_000_000.0)
    }
}

impl Source {
    /// Checks this source, and adds its explicitly listed tasks to the running total `tasks`.
    pub(super) fn check(
        &self,
        scenario: &Scenario,
        largest: &LargestNodes,
        regions: &Regions,
        tasks: &mut usize,
    ) -> CheckResult {
        check_name("class", Some(&self.class))?;
        let defaults = self.declared_attributes();
        check_attributes(&defaults, regions)?;

        // A source that no call reaches gets a note instead of an error.
        let is_called = || scenario.workload.iter().any(|other| !other.listed_calls().is_empty());
        // `think` is the think time of closed-loop clients, and `service` the distribution of a
        // task's work.
        match (&self.arrivals, self.tasks.is_empty()) {
            (None, true) if self.think.is_some() || is_called() => {
                largest.check(&defaults)?;
                self.check_keys()?;
                // A source that is only called ends with its callers.
                self.check_generated(if self.think.is_some() {
                    scenario.until
                } else {
                    Some(Time::NEVER)
                })
            }
            (None, true) if self.service.is_some() => {
                let class = &self.class;
                Err(Problem::new(
                    "",
                    message!(
                        "nothing sends work to {class:?}: give it arrivals, or name it in the \
                         calls of another source",
                        "“{class}”收不到任何任务：请给它加上 arrivals，或把它写进另一个来源的 \
                         calls"
                    ),
                ))
            }
            (None, true) => Err(Problem::new(
                "",
                phrase!(
                    "a source has tasks, or arrivals and service: this one has neither",
                    "来源应有 tasks，或者 arrivals 和 service：这里都没有"
                ),
            )),
            (Some(_), false) => Err(Problem::new(
                "arrivals",
                phrase!(
                    "a source has tasks or arrivals, not both: write two sources",
                    "来源只能有 tasks 或 arrivals 之一：请写成两个来源"
                ),
            )),
            (None, false) => self.check_listed(&defaults, largest, regions, tasks),
            (Some(arrivals), true) => {
                largest.check(&defaults)?;
                self.check_keys()?;
                arrivals.check().map_err(|error| {
                    distribution_problem(error, arrivals.kind()).within("arrivals")
                })?;
                self.check_generated(scenario.until)
            }
        }
    }

    fn check_listed(
        &self,
        defaults: &DeclaredAttributes,
        largest: &LargestNodes,
        regions: &Regions,
        tasks: &mut usize,
    ) -> CheckResult {
        let generator_fields = [
            ("service", self.service.is_some()),
            ("keys", self.keys.is_some()),
            ("limit", self.limit.is_some()),
            ("start", self.start != Time::ZERO),
            ("end", self.end.is_some()),
        ];
        if let Some((key, _)) = generator_fields.iter().find(|(_, is_set)| *is_set) {
            return Err(Problem::new(
                *key,
                message!(
                    "{key} belongs to arrivals, and this source has its tasks written out",
                    "{key} 用于 arrivals，而这个来源的任务是逐个列出的"
                ),
            ));
        }

        *tasks += self.tasks.len();
        if *tasks > LISTED_TASKS_MAX {
            return Err(Problem::new(
                "tasks",
                message!(
                    "more than {LISTED_TASKS_MAX} tasks in all",
                    "任务总数超过 {LISTED_TASKS_MAX}"
                ),
            ));
        }

        let mut last_demand = None;
        for (index, task) in self.tasks.iter().enumerate() {
            let add_path = |problem: Problem| problem.within(index).within("tasks");
            check_name("name", task.name.as_deref()).map_err(add_path)?;
            check_name("class", task.class.as_deref()).map_err(add_path)?;
            if task.arrival.0 > LONGEST_MICROS || task.work.0 > LONGEST_MICROS {
                return Err(add_path(Problem::new(
                    "",
                    phrase!("a time beyond 285 years", "时间超过 285 年"),
                )));
            }
            check_range("output", task.output, 0.0, 1e12).map_err(add_path)?;
            check_inputs(task).map_err(|problem| add_path(problem.within("inputs")))?;

            let attributes = task.declared_attributes();
            check_attributes(&attributes, regions).map_err(add_path)?;
            let attributes = attributes.or(*defaults);
            let demand = (attributes.cpu, attributes.memory, attributes.disk);
            if last_demand != Some(demand) {
                largest.check(&attributes).map_err(add_path)?;
                last_demand = Some(demand);
            }
        }
        Ok(())
    }

    fn check_keys(&self) -> CheckResult {
        let Some(keys) = &self.keys else { return Ok(()) };
        if self.key.is_some() {
            return Err(Problem::new(
                "keys",
                phrase!(
                    "each task draws one of keys, or all have the same key: write one of the two",
                    "任务各从 keys 中取一个键，或者都用同一个 key：只能写其中之一"
                ),
            ));
        }
        check_range("keys.count", keys.count.into(), 1.0, KEYS_MAX)?;
        check_range("keys.skew", keys.skew, 0.0, 10.0)
    }

    fn check_generated(&self, until: Option<Time>) -> CheckResult {
        let Some(service) = &self.service else {
            return Err(Problem::new(
                "",
                phrase!(
                    "\"service\" is missing: how much work is a task? such as service: \
                     {exponential: {mean: 1s}}",
                    "缺少“service”：每个任务的工作量是多少？例如 service: {exponential: {mean: \
                     1s}}"
                ),
            ));
        };
        service
            .sampler()
            .map_err(|error| distribution_problem(error, service.kind()).within("service"))?;

        if self.limit == Some(0) {
            return Err(Problem::new(
                "limit",
                phrase!(
                    "0 tasks: expected at least 1, or leave the source out",
                    "0 个任务：至少 1 个，否则请删去这个来源"
                ),
            ));
        }
        if self.end.is_some_and(|end| end <= self.start) {
            return Err(Problem::new(
                "end",
                phrase!("a source must end after it starts", "来源的结束应晚于开始"),
            ));
        }
        match (self.limit, self.end, until) {
            (None, None, None) => Err(Problem::new(
                "",
                phrase!(
                    "this source never ends: set its limit or end, or set until for the scenario",
                    "这个来源永不结束：请给它 limit 或 end，或者给场景写 until"
                ),
            )),
            _ => Ok(()),
        }
    }
}

/// The error for a setting that gives some tasks their own replicas or queue.
pub(super) const NEEDS_CENTRAL_QUEUE: switchyard_text::Phrase = phrase!(
    "placement policies, backfilling and batch jobs keep all tasks in one central queue: remove \
     them or this setting",
    "放置策略、回填和批处理作业要求所有任务在同一个中央队列中等待：请去掉它们，或去掉这项设置"
);

/// Runs [`Distribution::check`], and reports its error under `path`.
pub(crate) fn check_distribution(path: &str, distribution: &Distribution) -> CheckResult {
    distribution
        .check()
        .map_err(|error| distribution_problem(error, distribution.kind()).within(path))
}

/// Converts an invalid parameter (a `Fault`) of a distribution of this `kind` into a problem.
pub(crate) fn distribution_problem((param, message): Fault, kind: &str) -> Problem {
    Problem::new(param, message).within(kind)
}

/// Checks the values of task attributes. [`LargestNodes::check`] checks whether such a task fits on
/// a node.
pub(super) fn check_attributes(attributes: &DeclaredAttributes, regions: &Regions) -> CheckResult {
    for (path, amount) in
        [("cpu", attributes.cpu), ("memory", attributes.memory), ("disk", attributes.disk)]
    {
        check_range(path, amount.unwrap_or(0.0), 0.0, AMOUNT_MAX)?;
    }
    let priority = attributes.priority.unwrap_or(0);
    check_range("priority", priority.into(), (-PRIORITY_MAX).into(), PRIORITY_MAX.into())?;
    check_positive("deadline", attributes.deadline.unwrap_or(Duration::SECOND))?;
    check_positive("estimate", attributes.estimate.unwrap_or(Duration::SECOND))?;
    check_positive("period", attributes.period.unwrap_or(Duration::SECOND))?;
    if let Some(io) = attributes.io {
        check_positive("io.every", io.every)?;
        if io.length.0 > LONGEST_MICROS {
            return Err(Problem::new(
                "io.length",
                phrase!("a time beyond 285 years", "时间超过 285 年"),
            ));
        }
    }
    check_range("weight", attributes.weight.unwrap_or(1).into(), 1.0, WEIGHT_MAX.into())?;
    check_name("tenant", attributes.tenant)?;
    check_name("key", attributes.key)?;
    regions.check("region", attributes.region, RegionRule::Declared)
}

/// The `[cpu, memory, disk]` capacities of the largest nodes: those that no other node matches or
/// exceeds in every resource.
pub(super) struct LargestNodes(Vec<[f64; 3]>);

impl LargestNodes {
    /// Collects the capacities from all nodes, including those that the script and the pools add.
    pub fn from_scenario(scenario: &Scenario) -> Self {
        let mut sizes: Vec<[f64; 3]> = Vec::new();
        for node in all_nodes(scenario) {
            let size = [node.cpu, node.memory, node.disk];
            if !sizes.iter().any(|other| can_hold(other, &size)) {
                sizes.retain(|other| !can_hold(&size, other));
                sizes.push(size);
            }
        }
        Self(sizes)
    }

    /// Checks that a task with `attributes` fits on at least one node.
    pub fn check(&self, attributes: &DeclaredAttributes) -> CheckResult {
        let demand = [
            attributes.cpu.unwrap_or(1.0),
            attributes.memory.unwrap_or(0.0),
            attributes.disk.unwrap_or(0.0),
        ];
        if self.0.iter().any(|size| can_hold(size, &demand)) {
            return Ok(());
        }
        for (index, resource) in ["cpu", "memory", "disk"].into_iter().enumerate() {
            let max = self.0.iter().map(|size| size[index]).fold(0.0, f64::max);
            if demand[index] > max {
                let message = message!(
                    "no node can ever hold {}: the largest has {max}; a task runs on one node, so \
                     use a larger node, or split the task into a gang under batch.jobs",
                    "没有节点放得下 {}：最大的只有 {max}；一个任务只能在一个节点上运行，\
                     请使用更大的节点，或在 batch.jobs 中用 gang 把它拆成任务组",
                    demand[index]
                );
                return Err(Problem::new(resource, message));
            }
        }
        let [cpu, memory, disk] = demand;
        Err(Problem::new(
            "",
            message!(
                "no node has cpu {cpu}, memory {memory} and disk {disk} together",
                "没有一个节点同时有 cpu {cpu}、memory {memory} 和 disk {disk}"
            ),
        ))
    }
}

fn can_hold(size: &[f64; 3], demand: &[f64; 3]) -> bool {
    size.iter().zip(demand).all(|(size, demand)| size >= demand)
}

fn all_nodes(scenario: &Scenario) -> impl Iterator<Item = &NodeSpec> {
    let pools = scenario.pools().iter().map(|pool| &pool.node);
    scenario.nodes.iter().chain(scenario.script.iter().filter_map(added_node)).chain(pools)
}

fn added_node(step: &Step) -> Option<&NodeSpec> {
    match &step.input {
        Input::AddNode(spec) => Some(spec),
        _ => None,
    }
}

/// The names of regions.
pub(super) struct Regions {
    /// Regions that contain a node, the control plane or a client.
    used: BTreeSet<String>,
    /// Regions that appear in the latency table, or that contain a node or the control plane.
    declared: BTreeSet<String>,
}

#[derive(Clone, Copy)]
pub(super) enum RegionRule {
    /// The region must contain a node or the control plane, or appear in the latency table.
    Declared,
    /// Any valid name is accepted, because using it creates the region.
    Any,
}

impl Regions {
    pub fn from_scenario(scenario: &Scenario) -> Self {
        let nodes = all_nodes(scenario);
        let hosting_regions =
            nodes.filter_map(|node| node.region.clone()).chain(scenario.network.region.clone());
        let hosting_regions = hosting_regions.chain(scenario.network.control.iter().cloned());
        let mut used = BTreeSet::new();
        used.extend(hosting_regions);
        let table = &scenario.network.regions;
        let listed = table.keys().chain(table.values().flat_map(|row| row.keys())).cloned();
        let mut declared = used.clone();
        declared.extend(listed);
        for source in &scenario.workload {
            used.extend(source.region.clone());
            used.extend(source.tasks.iter().filter_map(|task| task.region.clone()));
        }
        used.extend(scenario.script.iter().filter_map(|step| match &step.input {
            Input::Submit(submit) => submit.region.clone(),
            _ => None,
        }));
        Self { used, declared }
    }

    /// Checks that `region`, the value at `path`, is a valid name and satisfies `rule`.
    pub fn check(&self, path: &str, region: Option<&str>, rule: RegionRule) -> CheckResult {
        check_name(path, region)?;
        match (region, rule) {
            (Some(region), RegionRule::Declared) if !self.declared.contains(region) => {
                Err(unknown_region(path, region, &self.declared))
            }
            _ => Ok(()),
        }
    }

    /// Checks that `region` contains a node, the control plane or a client, so that its latencies
    /// matter.
    pub fn check_used(&self, region: &str) -> CheckResult {
        if self.used.contains(region) {
            Ok(())
        } else {
            Err(unknown_region("", region, &self.used))
        }
    }
}

fn unknown_region(path: &str, region: &str, regions: &BTreeSet<String>) -> Problem {
    let candidates: Vec<_> =
        regions.iter().map(String::as_str).take(super::LISTED_NAMES_MAX).collect();
    let listed = if candidates.is_empty() {
        message!("none: no node has one", "没有：所有节点都不属于任何区域")
    } else {
        Message::verbatim(candidates.join(", "))
    };
    Problem::new(
        path,
        message!(
            "there is no region {region:?}: the regions are {listed}{}",
            "没有区域“{region}”：已有的区域是 {listed}{}",
            spelling_hint(region, &candidates)
        ),
    )
}

fn check_inputs(task: &TaskSpec) -> CheckResult {
    if task.inputs.is_empty() {
        return Ok(());
    }
    let dependencies: BTreeSet<&str> = task.after.iter().map(String::as_str).collect_ordered();
    for (name, amount) in &task.inputs {
        if !dependencies.contains(name.as_str()) {
            let message = phrase!(
                "a task fetches only from its dependencies: add this one to after",
                "任务只从前驱任务拉取数据：请把它加入 after"
            );
            return Err(Problem::new("", message).within(name));
        }
        check_range("", *amount, 0.0, 1e12).map_err(|problem| problem.within(name))?;
    }
    Ok(())
}
