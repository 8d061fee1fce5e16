//! Checks of the tiers' shared queues and caches against the rest of the scenario.

use super::common::{NEEDS_CENTRAL_QUEUE, check_positive, check_range};
use super::resilience::CLIENTS_WITH_DEPENDENCIES;
use super::{CheckResult, Problem};
use crate::{CacheSpec, Input, NodeIndex, Scenario, Tiers};
use std::collections::BTreeSet;
use switchyard_text::{message, phrase};

/// Maximum total capacity of the caches on all replicas, in keys.
const CACHED_KEYS_MAX: f64 = 20_000_000.0;
/// Maximum number of keys in all warm caches. They are stored before the first step, which a page
/// cannot interrupt.
const WARM_KEYS_MAX: f64 = 1_000_000.0;

pub(super) fn check(scenario: &Scenario, tiers: &Tiers) -> CheckResult {
    check_queues(scenario, tiers)?;
    check_scaling_to_zero(scenario, tiers)?;
    let has_cache = tiers.keys.iter().any(|keys| keys.cache.is_some());
    let index = if has_cache { scenario.node_index() } else { NodeIndex::default() };
    check_caches(scenario, tiers, &index)?;
    check_flushes(scenario, tiers, &index)
}

fn check_queues(scenario: &Scenario, tiers: &Tiers) -> CheckResult {
    if tiers.has_shared_queue() && scenario.has_dependencies() {
        return Err(Problem::new("workload", CLIENTS_WITH_DEPENDENCIES));
    }

    let needs_central_queue = scenario.needs_central_queue();
    for (index, source) in scenario.workload.iter().enumerate() {
        if needs_central_queue && let Some(key) = tiers.keys[index].first_shared_key() {
            return Err(Problem::new(format!("workload.{index}.{key}"), NEEDS_CENTRAL_QUEUE));
        }

        let reads_shards =
            scenario.data.as_ref().is_some_and(|data| data.read_by.contains(&source.class));
        if reads_shards && tiers.of_source(index).has_shared_queue {
            let message = phrase!(
                "a read goes to the holders of its shard, so a class in data.read_by needs \
                 binding: early",
                "读请求要发往持有分片的节点，所以 data.read_by 中的类别需要 binding: early"
            );
            return Err(Problem::new(format!("workload.{index}.binding"), message));
        }
    }
    Ok(())
}

fn check_scaling_to_zero(scenario: &Scenario, tiers: &Tiers) -> CheckResult {
    for (index, scaler) in scenario.scalers().iter().enumerate() {
        let source = scenario.workload.iter().position(|source| source.class == scaler.class);
        if scaler.min == 0 && source.is_none_or(|source| !tiers.of_source(source).has_shared_queue)
        {
            let message = message!(
                "without a replica, requests need a shared queue: set binding: late on class \
                 {:?}, or a min of at least 1",
                "没有副本时，请求要在共享队列中等待：请给类别“{}”设置 binding: late，或让 min 至少为 1",
                scaler.class
            );
            return Err(Problem::new(format!("autoscale.services.{index}.min"), message));
        }
    }
    Ok(())
}

fn check_caches(scenario: &Scenario, tiers: &Tiers, nodes: &NodeIndex) -> CheckResult {
    let first_sources = scenario.first_sources();
    let mut total = 0.0;
    let mut warm_total = 0.0;
    for (index, source) in scenario.workload.iter().enumerate() {
        let Some(cache @ CacheSpec { capacity, ttl, .. }) = tiers.keys[index].cache else {
            continue;
        };

        let path = format!("workload.{index}.cache");
        let first = first_sources[source.class.as_str()];
        if tiers.keys[first].cache != Some(cache) {
            let message = message!(
                "the sources of a class share its cache: set it only on workload.{first}",
                "同一类别的任务来源共用缓存：请只在 workload.{first} 上设置"
            );
            return Err(Problem::new(path, message));
        }
        check_range("capacity", capacity.into(), 1.0, CACHED_KEYS_MAX)
            .and(ttl.map_or(Ok(()), |ttl| check_positive("ttl", ttl)))
            .map_err(|problem| problem.within(&path))?;

        if index == first || tiers.tier_of[index] != tiers.tier_of[first] {
            let replicas = tiers.of_source(index).replicas_max(scenario, nodes) as f64;
            total += f64::from(capacity) * replicas;
            warm_total += f64::from(cache.initial_key_count(scenario)) * replicas;
        }
        if warm_total > WARM_KEYS_MAX {
            let message = message!(
                "the warm caches start with {warm_total} keys: expected at most {WARM_KEYS_MAX}",
                "预热的缓存一开始共有 {warm_total} 个键，上限是 {WARM_KEYS_MAX} 个"
            );
            return Err(Problem::new("warm", message).within(&path));
        }
        if total > CACHED_KEYS_MAX {
            let message = message!(
                "the caches of all replicas hold {total} keys: expected at most \
                 {CACHED_KEYS_MAX}, so reduce the capacity and the number of keys alike",
                "所有副本的缓存共可容纳 {total} 个键，上限是 {CACHED_KEYS_MAX} 个：请按比例减小容量和键的数量"
            );
            return Err(Problem::new("capacity", message).within(&path));
        }
    }
    Ok(())
}

/// Checks that each `flush` can reach a cache. Its target is known to exist.
fn check_flushes(scenario: &Scenario, tiers: &Tiers, nodes: &NodeIndex) -> CheckResult {
    let first_sources = scenario.first_sources();
    let mut hosts = BTreeSet::new();
    for index in (0..tiers.keys.len()).filter(|index| tiers.keys[*index].cache.is_some()) {
        hosts.extend(tiers.of_source(index).workers(nodes));
    }

    for (path, input) in scenario.steps() {
        let Input::Flush(target) = input else { continue };
        let has_cache = match (first_sources.get(target.as_str()), nodes.select(target)) {
            (Some(&source), _) if tiers.keys[source].cache.is_some() => true,
            // The target joins during the run, and may then belong to any tier.
            (None, []) => tiers.keys.iter().any(|keys| keys.cache.is_some()),
            (_, selected) => selected.iter().any(|node| hosts.contains(&usize::from(*node))),
        };
        if !has_cache {
            let message = message!(
                "{target:?} has no cache: name a class that sets cache, or its nodes",
                "“{target}”没有缓存：请写设置了 cache 的类别，或它的节点"
            );
            return Err(Problem::new(format!("{path}.flush"), message));
        }
    }
    Ok(())
}
