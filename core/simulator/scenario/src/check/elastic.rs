//! Checks of a scenario's autoscalers, node pools and sharded data.

use super::common::{NEEDS_CENTRAL_QUEUE, check_name, check_positive, check_range};
use super::{CheckResult, Problem, SCENARIO_CONTAINERS_MAX, SCENARIO_NODES_MAX};
use crate::{
    Autoscale, Binding, Data, HOSTNAME, HorizontalScaling, NodeScaling, NodeSpec, PacePolicy, Pool,
    Portion, REGION, ScaleMetric, ScalingBehaviour, Scenario, ServiceKind,
};
use switchyard_base::clock::Duration;
use switchyard_text::{message, phrase};

/// Maximum number of nodes that hold sharded data. Nodes that join beyond this limit get none.
pub const DATA_NODES_MAX: usize = 256;

/// Maximum number of pools, autoscalers, scaling policies per direction, schedule entries, or task
/// classes that read the sharded data.
const LIST_MAX: usize = 100;
/// Maximum number of autoscaler evaluations in a window, period or season. The autoscaler stores
/// all of them.
const SAMPLES_MAX: f64 = 100_000.0;

pub(super) fn check(scenario: &Scenario, workers: usize) -> CheckResult {
    if scenario.until.is_none() {
        return Err(Problem::new(
            "until",
            phrase!(
                "autoscalers and data never stop: set until to end the run",
                "自动伸缩和数据迁移不会自行停止：请写明运行何时结束"
            ),
        ));
    }
    if let Some(autoscale) = &scenario.autoscale {
        check_autoscale(scenario, autoscale, workers)
            .map_err(|problem| problem.within("autoscale"))?;
    }
    let Some(data) = &scenario.data else { return Ok(()) };
    check_data(scenario, data, workers).map_err(|problem| problem.within("data"))
}

/// Checks that the list at `path` is not too long, and calls `check` with each of its indices.
fn check_each(path: &str, length: usize, check: &dyn Fn(usize) -> CheckResult) -> CheckResult {
    if length > LIST_MAX {
        return Err(Problem::new(
            path,
            message!(
                "{length} entries: expected at most {LIST_MAX}",
                "{length} 项：最多 {LIST_MAX} 项"
            ),
        ));
    }
    (0..length)
        .try_for_each(|index| check(index).map_err(|problem| problem.within(index).within(path)))
}

fn check_autoscale(scenario: &Scenario, autoscale: &Autoscale, workers: usize) -> CheckResult {
    let Autoscale { services, pools, nodes } = autoscale;
    check_each("services", services.len(), &|index| {
        check_horizontal(scenario, &services[index], &services[..index])
    })?;
    check_each("pools", pools.len(), &|index| check_pool(&pools[index], &pools[..index], workers))?;
    check_nodes(nodes).map_err(|problem| problem.within("nodes"))
}

fn check_horizontal(
    scenario: &Scenario,
    scaler: &HorizontalScaling,
    earlier: &[HorizontalScaling],
) -> CheckResult {
    let HorizontalScaling { service: name, every, schedule, .. } = scaler;
    let Some(service) = scenario.services.iter().find(|service| service.name == *name) else {
        return Err(Problem::new(
            "service",
            message!("there is no service {name:?}", "没有服务“{name}”"),
        ));
    };
    if service.kind != ServiceKind::Service {
        return Err(Problem::new(
            "service",
            phrase!("jobs and daemons are not scaled", "作业和守护进程不能自动伸缩"),
        ));
    }

    check_served_class(scenario, &scaler.class).map_err(|problem| problem.within("class"))?;
    if earlier.iter().any(|other| other.service == *name || other.class == scaler.class) {
        return Err(Problem::new(
            "",
            phrase!(
                "a service has one autoscaler, and a class one service",
                "一个服务只能有一个伸缩器，一个类别只能由一个服务处理"
            ),
        ));
    }
    if scaler.metric == ScaleMetric::Cpu
        && service.requests.cpu.or(service.limits.cpu).is_none_or(|cpu| cpu < 0.001)
    {
        return Err(Problem::new(
            "metric",
            phrase!(
                "the service requests no cpu, so it has no utilisation",
                "这个服务没有请求 cpu，无法计算利用率"
            ),
        ));
    }

    let mut reserved = 0.0;
    for other in scenario.services.iter().filter(|other| other.name != *name) {
        let scaler = earlier.iter().find(|scaler| scaler.service == other.name);
        reserved += f64::from(other.replicas.max(scaler.map_or(0, |scaler| scaler.max)));
    }
    check_range(
        "max",
        scaler.max.into(),
        1.0,
        (SCENARIO_CONTAINERS_MAX as f64 - reserved).max(1.0),
    )?;
    // A minimum of 0 needs a shared queue, which is checked with the tiers.
    check_range("min", scaler.min.into(), 0.0, scaler.max.into())?;

    check_range(
        "target",
        scaler.target,
        if scaler.metric == ScaleMetric::Cpu { 1.0 } else { 0.001 },
        1e6,
    )?;
    check_range("tolerance", scaler.tolerance, 0.0, 1.0)?;
    check_range("every", every.as_secs_f64(), 0.1, 1e6)?;
    check_scaling_behavior(&scaler.up, *every, crate::service::PERCENT_MAX)
        .map_err(|problem| problem.within("up"))?;
    check_scaling_behavior(&scaler.down, *every, 100).map_err(|problem| problem.within("down"))?;

    check_each("schedule", schedule.len(), &|index| {
        let entry = &schedule[index];
        check_positive("for", entry.length)?;
        check_positive("every", entry.every.unwrap_or(entry.length))?;
        check_range("min", entry.min.into(), 1.0, scaler.max.into())
    })?;

    let Some(predict) = scaler.predict else { return Ok(()) };
    check_window("predict.lead", predict.lead, *every)?;
    check_window("predict.season", predict.season.unwrap_or(*every), *every)
}

fn check_scaling_behavior(
    behavior: &ScalingBehaviour,
    every: Duration,
    percent_max: u32,
) -> CheckResult {
    check_window("window", behavior.window.unwrap_or_default(), every)?;
    check_each("policies", behavior.policies.len(), &|index| {
        let PacePolicy { by: max_change, per: period } = behavior.policies[index];
        if let Portion::Percent(percent) = max_change {
            check_range("by", percent.into(), 0.0, percent_max.into())?;
        }
        check_positive("per", period).and(check_window("per", period, every))
    })
}

fn check_window(path: &str, length: Duration, every: Duration) -> CheckResult {
    check_range(path, length.as_secs_f64(), 0.0, every.as_secs_f64() * SAMPLES_MAX)
}

/// Checks that a service can serve `class`. Under late binding this takes the shared queue of a
/// tier, which only the class of a source has.
pub(super) fn check_served_class(scenario: &Scenario, class: &str) -> CheckResult {
    if scenario.workload.iter().all(|source| source.class != class) {
        check_routable_class(scenario, class)
    } else if scenario.needs_central_queue() {
        Err(Problem::new("", NEEDS_CENTRAL_QUEUE))
    } else {
        Ok(())
    }
}

/// Checks that the task class `class` exists and that its tasks can be routed to specific nodes,
/// which needs early binding (assignment on arrival).
fn check_routable_class(scenario: &Scenario, class: &str) -> CheckResult {
    if !scenario.classes().contains(&class) {
        Err(Problem::new("", message!("there is no class {class:?}", "没有类别“{class}”")))
    } else if scenario.policies.binding == Binding::Late {
        Err(Problem::new(
            "",
            phrase!(
                "tasks are routed to containers and shards only with binding: early",
                "只有 binding: early 时，任务才能按容器和分片路由"
            ),
        ))
    } else {
        Ok(())
    }
}

fn check_pool(pool: &Pool, earlier: &[Pool], workers: usize) -> CheckResult {
    check_name("name", Some(&pool.name))?;
    if earlier.iter().any(|other| other.name == pool.name) {
        return Err(Problem::new(
            "name",
            phrase!("another pool has this name", "已有同名的节点池"),
        ));
    }
    if pool.node.name.is_some() || pool.node.count != 1 {
        return Err(Problem::new(
            "node",
            phrase!(
                "a pool names and counts its nodes: leave name and count out",
                "节点的名称和数量由节点池决定：请去掉 name 和 count"
            ),
        ));
    }
    pool.node.check().map_err(|problem| problem.within("node"))?;
    let reserved = workers + earlier.iter().map(|other| usize::from(other.max)).sum::<usize>();
    check_range("max", pool.max.into(), 0.0, SCENARIO_NODES_MAX.saturating_sub(reserved) as f64)?;
    check_range("min", pool.min.into(), 0.0, pool.max.into())?;
    pool.spot.map_or(Ok(()), |spot| check_positive("spot.lifetime", spot.lifetime))
}

fn check_nodes(nodes: &NodeScaling) -> CheckResult {
    check_range("every", nodes.every.as_secs_f64(), 0.1, 1e6)?;
    check_range("threshold", nodes.threshold, 0.0, 1.0)?;
    let share_drained_at_once = nodes.at_once;
    check_range("at_once", share_drained_at_once, 0.0, 1.0)
}

fn check_data(scenario: &Scenario, data: &Data, workers: usize) -> CheckResult {
    if workers > DATA_NODES_MAX {
        return Err(Problem::new(
            "",
            message!("more than {DATA_NODES_MAX} nodes", "节点超过 {DATA_NODES_MAX} 个"),
        ));
    }
    if workers == 0 {
        return Err(Problem::new(
            "",
            phrase!(
                "shards exist from the start, so nodes must list at least one node",
                "分片从一开始就存在，所以 nodes 中至少要有一个节点"
            ),
        ));
    }
    check_range("shards", data.shards.into(), 1.0, 100_000.0)?;
    check_range("replicas", data.replicas.into(), 1.0, workers.min(7) as f64)?;
    let has_label = |label: &String| {
        let is_implied =
            |node: &NodeSpec| label == HOSTNAME || label == REGION && node.region.is_some();
        scenario.nodes.iter().any(|node| node.labels.contains_key(label) || is_implied(node))
    };
    if let Some(label) = data.spread_by.as_ref().filter(|label| !has_label(label)) {
        return Err(Problem::new(
            "spread_by",
            message!("no node has the label {label:?}", "没有节点带有标签“{label}”"),
        ));
    }
    let ring_points_per_node = data.points;
    check_range("points", ring_points_per_node.into(), 1.0, 4_096.0)?;
    check_range("size", data.size, 0.001, 1e12)?;
    check_range("rate", data.rate, 0.001, scenario.network.bandwidth.unwrap_or(1e12))?;
    check_each("read_by", data.read_by.len(), &|index| {
        check_routable_class(scenario, &data.read_by[index])
    })
}
