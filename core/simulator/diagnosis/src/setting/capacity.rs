//! The settings that size a tier: its connections, threads, cores and replicas.

use super::{Setting, SettingKind, Variant};
use crate::bottleneck::BUSY;
use crate::suspect::edit_autoscale;
use crate::template::{Template, fill};
use switchyard_scenario::Scenario;
use switchyard_world::system::{SystemHistory, TierWindow};

/// The factors that are tried on a size: modest ones, and one that leaves no doubt.
const FACTORS: [u16; 3] = [2, 4, 16];

/// Returns the sizes that the run reaches.
pub fn settings(scenario: &Scenario, history: &SystemHistory) -> Vec<Setting> {
    let mut settings = Vec::new();
    for (tier, spec) in history.topology.tiers.iter().enumerate() {
        let mut add = |kind, template: Template, scale: &dyn Fn(u16) -> Edit| {
            let mut variants = Vec::new();
            for factor in FACTORS {
                let times =
                    if factor == 2 { "twice".to_owned() } else { format!("{factor} times") };
                let condition = fill(template, &[&spec.name, &times, &factor.to_string()]);
                variants.push(Variant { condition, edit: scale(factor) });
            }
            settings.push(Setting::new(kind, vec![tier], variants));
        };
        let is_ever = |test: &dyn Fn(&TierWindow) -> bool| {
            history.windows.iter().any(|window| test(&window.tiers[tier]))
        };

        if has_waited_for_connections(history, tier) {
            let template =
                &["with {1} as many connections to {0}", "把到 {0} 的连接数增至 {2} 倍后"];
            add(SettingKind::Pool, template, &|factor| scale_pools(history, tier, factor));
        }

        let has_threads = spec.endpoints.iter().any(|it| scenario.workload[*it].threads.is_some());
        if has_threads && is_ever(&|tier| tier.total.queued > 0 && tier.total.cpu() < BUSY) {
            let template = &["with {1} as many threads in {0}", "把 {0} 的线程数增至 {2} 倍后"];
            add(SettingKind::Threads, template, &|factor| scale_threads(&spec.endpoints, factor));
        }

        if !is_ever(&|tier| tier.total.cpu() >= BUSY) {
            continue;
        }
        let Some(service) = spec.service.map(|service| service.index()) else {
            let template = &["with {1} as many cores for {0}", "把 {0} 的核数增至 {2} 倍后"];
            add(SettingKind::Cores, template, &|factor| scale_cores(history, tier, factor));
            continue;
        };
        let name = &scenario.services[service].name;
        let mut scalers = scenario.autoscale.iter().flat_map(|it| it.services.iter().enumerate());
        if let Some((index, scaler)) = scalers.find(|(_, scaler)| scaler.service == *name)
            && is_ever(&|tier| tier.replica_count >= u32::from(scaler.max))
        {
            let template = &[
                "with {1} the maximum of replicas in the autoscaler of {0}",
                "把 {0} 自动扩容的副本上限增至 {2} 倍后",
            ];
            add(SettingKind::Cores, template, &|factor| scale_maximum(index, factor));
        } else {
            let template = &[
                "with {1} as many replicas of {0} from the start",
                "一开始就给 {0} {2} 倍的副本时",
            ];
            add(SettingKind::Cores, template, &|factor| scale_replicas(service, factor));
        }
    }
    settings
}

type Edit = Box<dyn Fn(&mut Scenario)>;

fn has_waited_for_connections(history: &SystemHistory, tier: usize) -> bool {
    history.topology.edges_to(tier).any(|(edge, _)| {
        let mut pools = history.windows.iter().filter_map(|window| window.edges[edge].pool);
        pools.any(|pool| pool.waiting > 0)
    })
}

fn scale_pools(history: &SystemHistory, tier: usize, factor: u16) -> Edit {
    let endpoints = history.topology.tiers[tier].endpoints.clone();
    let classes: Vec<String> =
        endpoints.iter().map(|index| history.topology.endpoints[*index].class.clone()).collect();
    Box::new(move |scenario| {
        for (index, source) in scenario.workload.iter_mut().enumerate() {
            if endpoints.contains(&index) {
                scale(&mut source.pool, factor);
            }
            let calls = source.calls.as_deref_mut().unwrap_or_default();
            for call in calls.iter_mut().filter(|call| classes.contains(&call.class)) {
                scale(&mut call.connections, factor);
            }
        }
    })
}

fn scale_threads(endpoints: &[usize], factor: u16) -> Edit {
    let endpoints = endpoints.to_vec();
    Box::new(move |scenario| {
        for &source in &endpoints {
            scale(&mut scenario.workload[source].threads, factor);
        }
    })
}

/// Returns the edit that scales the cores of each group of nodes with a replica of `tier`.
fn scale_cores(history: &SystemHistory, tier: usize, factor: u16) -> Edit {
    let replicas = &history.initial.tiers[tier].replicas;
    let nodes: Vec<usize> = replicas.iter().map(|replica| replica.node.index()).collect();
    Box::new(move |scenario| {
        let mut first = 0;
        for group in &mut scenario.nodes {
            let range = first..first + usize::from(group.count);
            if nodes.iter().any(|node| range.contains(node)) {
                group.cpu *= f64::from(factor);
            }
            first = range.end;
        }
    })
}

fn scale_maximum(index: usize, factor: u16) -> Edit {
    Box::new(move |scenario| {
        edit_autoscale(scenario, &|autoscale| {
            let scaler = &mut autoscale.services[index];
            scaler.max = scaler.max.saturating_mul(factor);
        })
    })
}

fn scale_replicas(service: usize, factor: u16) -> Edit {
    Box::new(move |scenario| {
        let spec = &mut scenario.services[service];
        spec.replicas = spec.replicas.saturating_mul(factor);
        spec.placed_on = vec![spec.placed_on.clone(); factor.into()].concat();
        let name = spec.name.clone();
        let count = spec.replicas;
        edit_autoscale(scenario, &|autoscale| {
            for scaler in autoscale.services.iter_mut().filter(|it| it.service == name) {
                scaler.min = scaler.min.max(count);
                scaler.max = scaler.max.max(count);
            }
        });
    })
}

fn scale(size: &mut Option<u32>, factor: u16) {
    *size = size.map(|size| size.saturating_mul(factor.into()));
}
