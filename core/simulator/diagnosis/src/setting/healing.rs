//! The settings that keep replicas out of service: probes, healing rules, the failure detector and
//! start-up times.

use super::{Setting, SettingKind, Variant};
use crate::template::{Template, fill, format_setting};
use switchyard_base::clock::Duration;
use switchyard_scenario::{Detect, Failure, Health, Scenario, ServiceSpec, Unhealthy};
use switchyard_world::system::SystemHistory;

/// The factor on the timeout of the failure detector.
const DETECTOR_FACTOR: u64 = 10;
/// The failure detector for a scenario that has none.
const DETECTOR: Detect =
    Detect { heartbeat: Duration::from_millis(100), timeout: Duration::from_millis(300) };
/// The interval and the timeout of the health check for a service that has none.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// The field of a service that holds one of its probes.
type ProbeField = fn(&mut ServiceSpec) -> &mut Option<Health>;

/// The name of each probe, whether it can restart a container, and its field.
const PROBES: [(Template, bool, ProbeField); 4] = [
    (&["liveness probe", "存活探针"], true, |service| &mut service.liveness),
    (&["health check", "健康检查"], true, |service| &mut service.health),
    (&["readiness probe", "就绪探针"], false, |service| &mut service.readiness),
    (&["startup probe", "启动探针"], true, |service| &mut service.startup),
];

/// Returns the probes, the start-up times, the healing rules and the failure detector of `scenario`.
pub fn settings(scenario: &Scenario, history: &SystemHistory) -> Vec<Setting> {
    let mut settings = Vec::new();
    for (tier, spec) in history.topology.tiers.iter().enumerate() {
        if let Some(service) = spec.service {
            add_probes(&mut settings, scenario, service.index(), tier);
            settings.extend(start_up(scenario, history, service.index(), tier));
        }
    }

    let all_tiers = Vec::from_iter(0..history.topology.tiers.len());
    for (index, rule) in scenario.policies.heal.0.iter().enumerate() {
        let key = rule.key();
        let (condition, mechanism): (Template, Template) = match key {
            "consecutive_errors" | "success_rate" => (
                &["without the ejection of replicas by {0}", "不按 {0} 规则摘除副本时"],
                &["the healing rule {0} ejects replicas", "自愈规则 {0} 摘除了副本"],
            ),
            _ => (
                &["without the healing rule {0}", "去掉自愈规则 {0} 后"],
                &["the healing rule {0} does more harm than good", "自愈规则 {0} 弊大于利"],
            ),
        };
        let variant = Variant::new(fill(condition, &[key]), move |scenario| {
            scenario.policies.heal.0.remove(index);
        });
        let setting = Setting::new(SettingKind::Healing, all_tiers.clone(), vec![variant]);
        settings.push(setting.with_mechanism(fill(mechanism, &[key])));
    }

    // A detector can only be wrong about a worker that is paused or hard to reach.
    let may_be_wrong =
        history.topology.loss > 0.0 || history.inputs.iter().any(|step| step.input.is_fault());
    if let Some(detect) = scenario.policies.detect.as_ref()
        && may_be_wrong
    {
        let timeout = Duration(detect.timeout.0.saturating_mul(DETECTOR_FACTOR));
        let heartbeat = detect.heartbeat;
        let condition =
            &["with a timeout of {0} for the failure detector", "把故障检测器的超时改为 {0} 后"];
        let variant = Variant::new(fill(condition, &[&format_setting(timeout)]), move |scenario| {
            scenario.policies.detect = Some(Detect { heartbeat, timeout });
        });
        settings.push(Setting::new(SettingKind::Healing, all_tiers, vec![variant]));
    }
    settings
}

/// Returns the checks that would notice the replicas that fail in the run.
pub fn missing(scenario: &Scenario, history: &SystemHistory) -> Vec<Setting> {
    let mut settings = Vec::new();
    let mut failing_tiers = Vec::new();
    for (tier, spec) in history.topology.tiers.iter().enumerate() {
        if history.windows.iter().all(|window| window.tiers[tier].down_count == 0) {
            continue;
        }
        failing_tiers.push(tier);

        let Some(index) = spec.service.map(|service| service.index()) else { continue };
        let service = &scenario.services[index];
        let hangs = service.fails.as_ref().is_some_and(|fails| fails.how == Failure::Hang);
        if hangs && service.health.is_none() {
            let condition =
                &["with a health check of {0} every second", "每秒对 {0} 做一次健康检查时"];
            let variant = Variant::new(fill(condition, &[&service.name]), move |scenario| {
                let check = Health {
                    interval: CHECK_INTERVAL,
                    timeout: CHECK_INTERVAL,
                    ..Health::default()
                };
                scenario.services[index].health = Some(check);
            });
            settings.push(Setting::new(SettingKind::Missing, vec![tier], vec![variant]));
        }
    }

    let policies = &scenario.policies;
    let has_fault = history.inputs.iter().any(|step| step.input.is_fault());
    if policies.detect.is_none()
        && policies.detector.is_none()
        && has_fault
        && !failing_tiers.is_empty()
    {
        let condition =
            &["with a failure detector that takes {0}", "加上 {0} 内就能发现故障的检测器后"];
        let variant =
            Variant::new(fill(condition, &[&format_setting(DETECTOR.timeout)]), |scenario| {
                scenario.policies.detect = Some(DETECTOR);
            });
        settings.push(Setting::new(SettingKind::Missing, failing_tiers, vec![variant]));
    }
    settings
}

/// Returns the start-up time of the service at `index`, if its `tier` has gained or lost replicas.
fn start_up(
    scenario: &Scenario,
    history: &SystemHistory,
    index: usize,
    tier: usize,
) -> Option<Setting> {
    let service = &scenario.services[index];
    let cores = history.initial.tiers[tier].total.cores;
    if service.start.is_zero()
        || history.windows.iter().all(|it| it.tiers[tier].total.cores == cores)
    {
        return None;
    }
    let condition = &["with containers of {0} that start at once", "{0} 的容器能立即启动时"];
    let variant = Variant::new(fill(condition, &[&service.name]), move |scenario| {
        scenario.services[index].start = Duration::ZERO;
    });
    Some(Setting::new(SettingKind::Healing, vec![tier], vec![variant]))
}

/// Adds each probe of the service at `index`, and all of them together, since one may hide another.
fn add_probes(settings: &mut Vec<Setting>, scenario: &Scenario, index: usize, tier: usize) {
    let mut service = scenario.services[index].clone();
    let name = service.name.clone();
    let mut count = 0;
    for ([en, zh], can_restart, field) in PROBES {
        let Some(probe) = field(&mut service).take() else { continue };
        count += 1;

        let mechanism = if can_restart && probe.unhealthy == Unhealthy::Restart {
            &["the {1} of {0} restarts its containers", "{0} 的{2}重启了容器"]
        } else {
            &["the {1} of {0} keeps its containers out of service", "{0} 的{2}使容器无法提供服务"]
        };
        let values = [name.as_str(), en, zh];
        let condition = fill(&["without the {1} of {0}", "去掉 {0} 的{2}后"], &values);
        let variant = Variant::new(condition, move |scenario| {
            *field(&mut scenario.services[index]) = None;
        });
        let setting = Setting::new(SettingKind::Probe, vec![tier], vec![variant]);
        settings.push(setting.with_mechanism(fill(mechanism, &values)));
    }

    if count > 1 {
        let condition = fill(&["without the probes of {0}", "去掉 {0} 的所有探针后"], &[&name]);
        let variant = Variant::new(condition, move |scenario| {
            for (_, _, field) in PROBES {
                *field(&mut scenario.services[index]) = None;
            }
        });
        let mechanism = &[
            "the probes of {0} take its containers out of service",
            "{0} 的探针使容器无法提供服务",
        ];
        let setting = Setting::new(SettingKind::Probe, vec![tier], vec![variant]);
        settings.push(setting.with_mechanism(fill(mechanism, &[&name])));
    }
}
