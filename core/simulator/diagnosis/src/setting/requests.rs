//! The settings that act on single requests: retries, guards, admission rules, timeouts and the
//! coalescing of misses.
//!
//! Each is edited where the file sets it, in a source or else under `policies`.

use super::{Setting, SettingKind, Variant};
use crate::demand::Period;
use crate::goal::IMPLIED_SLOWDOWN;
use crate::template::{Template, fill, format_setting};
use switchyard_base::clock::Duration;
use switchyard_base::failure::Failure;
use switchyard_base::policy::Policy;
use switchyard_scenario::Scenario;
use switchyard_scenario::model::{Model, SourceModel};
use switchyard_text::Text;
use switchyard_world::system::{SystemHistory, TierKind};

/// The multiple of a request's normal time that a generous timeout allows.
const TIMEOUT_MARGIN: f64 = 5.0;
/// A limit on a queue that no run reaches.
const NO_QUEUE_LIMIT: u32 = 1_000_000;

/// The sources that take a policy from the same place in the file.
struct Group {
    /// The source that sets the policy, or `None` for `policies`.
    origin: Option<usize>,
    /// The indices of the sources. Invariant: there is at least one.
    sources: Vec<usize>,
}

/// A scenario with the measurements of its whole run.
struct Survey<'a> {
    scenario: &'a Scenario,
    model: Model<'a>,
    run: Period<'a>,
    settings: Vec<Setting>,
}

pub fn settings(scenario: &Scenario, history: &SystemHistory) -> Vec<Setting> {
    let run = Period::of_run(history);
    let mut survey = Survey { scenario, model: Model::new(scenario), run, settings: Vec::new() };
    survey.add_retries();
    survey.add_guards();
    survey.add_admission();
    survey.add_queue_limits();
    survey.add_timeouts();
    survey.add_deadline();
    survey.add_missing_timeouts();
    survey.add_coalescing();
    survey.settings
}

impl Survey<'_> {
    /// Adds the retries of each group, and all of them together, since those of layers multiply.
    fn add_retries(&mut self) {
        let mut groups = self.groups(&|source| source.retry().origin);
        groups.retain(|group| {
            self.model.source(group.sources[0]).retry().value.is_some() && self.has_retries(group)
        });

        let mut all_tiers = Vec::new();
        for group in &groups {
            let origin = group.origin;
            let condition =
                self.fill(&["without the retries to {0}", "不再重试发往 {1} 的请求时"], group, &[]);
            let variant = Variant::new(condition, move |scenario| remove_retries(scenario, origin));
            let mechanism = self.fill(
                &["retries multiply the load on {0}", "重试使 {1} 的负载成倍增加"],
                group,
                &[],
            );
            let setting = Setting::new(SettingKind::Retries, self.tiers(group), vec![variant]);
            self.settings.push(setting.with_mechanism(mechanism));
            all_tiers.extend(self.tiers(group));
        }

        if groups.len() > 1 {
            let variant = Variant::new(
                fill(&["without any retries", "完全不重试时"], &[]),
                move |scenario| {
                    for group in &groups {
                        remove_retries(scenario, group.origin);
                    }
                },
            );
            let mechanism =
                &["retries in several tiers multiply the load", "多层的重试使负载成倍增加"];
            let setting = Setting::new(SettingKind::Retries, all_tiers, vec![variant]);
            self.settings.push(setting.with_mechanism(fill(mechanism, &[])));
        }
    }

    fn add_guards(&mut self) {
        for group in self.groups(&|source| source.guard().origin) {
            let origin = group.origin;
            let stack = self.model.source(group.sources[0]).guard().value.clone();
            for (index, guard) in stack.0.iter().enumerate() {
                let (name, failure): (Template, _) = match guard.key() {
                    "circuit_breaker" | "consecutive_breaker" => {
                        (&["circuit breaker", "熔断器"], Failure::BreakerOpen)
                    }
                    "finagle_budget" | "grpc_budget" | "envoy_budget" => {
                        (&["retry budget", "重试预算"], Failure::BudgetSpent)
                    }
                    "bulkhead" => (&["bulkhead", "舱壁"], Failure::ConcurrencyLimit),
                    _ => (&["concurrency limit", "并发限制"], Failure::ConcurrencyLimit),
                };
                self.add_limit(&group, name, failure, move |scenario| {
                    if let Some(source) = origin {
                        scenario.workload[source].guard.get_or_insert_default().0.remove(index);
                    } else {
                        scenario.policies.guard.0.remove(index);
                    }
                });
            }
        }
    }

    fn add_admission(&mut self) {
        for group in self.groups(&|source| source.admit().origin) {
            let origin = group.origin;
            let stack = self.model.source(group.sources[0]).admit().value.clone();
            for (index, rule) in stack.0.iter().enumerate() {
                let (name, failure): (Template, _) = match rule.key() {
                    "token_bucket" | "leaky_bucket" | "gcra" => {
                        (&["rate limit", "限流"], Failure::RateLimited)
                    }
                    _ => (&["load shedding", "过载保护"], Failure::Shed),
                };
                self.add_limit(&group, name, failure, move |scenario| {
                    if let Some(source) = origin {
                        scenario.workload[source].admit.get_or_insert_default().0.remove(index);
                    } else {
                        scenario.policies.admit.0.remove(index);
                    }
                });
            }
        }
    }

    fn add_queue_limits(&mut self) {
        for group in self.groups(&|source| source.queue_limit().origin) {
            if self.model.source(group.sources[0]).queue_limit().value.is_none() {
                continue;
            }
            // The sources of a tier must agree.
            let sources = if group.origin.is_some() { group.sources.clone() } else { Vec::new() };
            self.add_limit(
                &group,
                &["queue limit", "队列上限"],
                Failure::Shed,
                move |scenario| {
                    for &source in &sources {
                        scenario.workload[source].queue_limit = Some(NO_QUEUE_LIMIT);
                    }
                    if sources.is_empty() {
                        scenario.policies.queue_limit = None;
                    }
                },
            );
        }
    }

    /// Adds the limit `name`, if it has held requests of `group` back or refused them with `failure`.
    fn add_limit(
        &mut self,
        group: &Group,
        name: Template,
        failure: Failure,
        remove: impl Fn(&mut Scenario) + 'static,
    ) {
        let has_refused = self.has_failed(group, failure);
        let can_hold = matches!(failure, Failure::ConcurrencyLimit | Failure::RateLimited);
        let mut windows = self.run.history.windows.iter();
        let edges = self.edges(group);
        let has_held =
            can_hold && windows.any(|window| edges.iter().any(|it| window.edges[*it].held > 0));
        // A budget refuses retries, which leaves the failure of the try before.
        let is_budget = failure == Failure::BudgetSpent;
        if !(has_refused || has_held || is_budget && self.has_retries(group)) {
            return;
        }

        let condition = self.fill(&["without the {2} of {0}", "去掉 {1} 的{3}后"], group, name);
        let variant = Variant::new(condition, move |scenario| {
            remove(scenario);
            // The limit may be the only setting that gives the run its clients.
            scenario.policies.client.get_or_insert_default();
        });
        let mut setting = Setting::new(SettingKind::Guard, self.tiers(group), vec![variant]);
        if !is_budget {
            let mechanism = if has_refused {
                &["the {2} of {0} turns requests away", "{1} 的{3}拒绝了请求"]
            } else {
                &["the {2} of {0} makes requests wait", "{1} 的{3}使请求排队等待"]
            };
            setting.mechanism = Some(self.fill(mechanism, group, name));
        }
        self.settings.push(setting);
    }

    fn add_timeouts(&mut self) {
        for group in self.groups(&|source| source.timeout().origin) {
            let Some(timeout) = *self.model.source(group.sources[0]).timeout().value else {
                continue;
            };
            if !self.has_failed(&group, Failure::Timeout) {
                continue;
            }

            // A much longer timeout usually lets the same requests wait for longer. It is tried only
            // if the work needs it, or if it may prevent retries.
            let latencies = group.sources.iter().map(|it| self.run.demand.timing.latency(*it));
            let generous = round_up(TIMEOUT_MARGIN * latencies.fold(0.0, f64::max));
            let is_retried = self.has_retries(&group);
            let mut values = vec![Duration(timeout.0.saturating_mul(2))];
            let longest = if is_retried {
                generous.max(Duration(timeout.0.saturating_mul(10)))
            } else {
                generous
            };
            if longest > values[0] {
                values.push(longest);
            }

            let origin = group.origin;
            let is_message = self.is_message(group.sources[0]);
            let condition = if is_message {
                &["with a visibility timeout of {2} for {0}", "把 {1} 的可见性超时改为 {2} 后"]
            } else {
                &["with a timeout of {2} for {0}", "把 {1} 的超时改为 {2} 后"]
            };
            let mut variants = Vec::new();
            for value in values {
                let condition = self.fill(condition, &group, &[&format_setting(value)]);
                variants.push(Variant::new(condition, move |scenario| {
                    set_timeout(scenario, origin, value)
                }));
            }

            let mut setting = Setting::new(SettingKind::Timeout, self.tiers(&group), variants);
            if is_message && is_retried {
                let mechanism = &[
                    "messages of {0} outlast their visibility timeout and are delivered again",
                    "{1} 的消息未能在可见性超时内处理完，被重复投递",
                ];
                setting.mechanism = Some(self.fill(mechanism, &group, &[]));
            }
            self.settings.push(setting);
        }
    }

    fn add_deadline(&mut self) {
        let Some(deadline) = self.scenario.policies.client.and_then(|it| it.deadline) else {
            return;
        };
        let group =
            Group { origin: None, sources: (0..self.run.topology.endpoints.len()).collect() };
        if self.has_failed(&group, Failure::Deadline) {
            let value = Duration(deadline.0.saturating_mul(2));
            let condition = &["with a deadline of {0}", "把截止时间改为 {0} 后"];
            let variant =
                Variant::new(fill(condition, &[&format_setting(value)]), move |scenario| {
                    scenario.policies.client.get_or_insert_default().deadline = Some(value);
                });
            self.settings.push(Setting::new(
                SettingKind::Timeout,
                self.tiers(&group),
                vec![variant],
            ));
        }
    }

    /// Adds a timeout for each class that its callers at times wait for much longer than usual.
    fn add_missing_timeouts(&mut self) {
        let topology = self.run.topology;
        let mut is_added = vec![false; topology.endpoints.len()];
        for (call, edge) in topology.endpoints.iter().flat_map(|endpoint| &endpoint.calls) {
            let source = call.callee;
            if call.is_async
                || is_added[source]
                || self.model.source(source).timeout().value.is_some()
            {
                continue;
            }

            // The first answers include the network, and have hardly queued.
            let windows = &self.run.history.windows;
            let first = windows.iter().find_map(|window| window.edges[*edge].mean_latency());
            let normal =
                self.run.demand.timing.latency(source).max(first.unwrap_or_default().as_secs_f64());
            let normal_open = normal * self.run.demand.edges[*edge].rate;
            let open_max = (IMPLIED_SLOWDOWN * normal_open).max(1.0);
            if windows.iter().all(|window| window.edges[*edge].mean_open <= open_max) {
                continue;
            }

            is_added[source] = true;
            let value = round_up(TIMEOUT_MARGIN * normal);
            let condition = &[
                "with a timeout of {1} for {0}, which has none",
                "给没有超时的 {0} 加上 {1} 的超时后",
            ];
            let endpoint = &topology.endpoints[source];
            let condition = fill(condition, &[&endpoint.class, &format_setting(value)]);
            let variant =
                Variant::new(condition, move |scenario| set_timeout(scenario, Some(source), value));
            self.settings.push(Setting::new(
                SettingKind::Missing,
                vec![endpoint.tier],
                vec![variant],
            ));
        }
    }

    /// Adds the coalescing of misses for each read-through cache that lacks it.
    fn add_coalescing(&mut self) {
        for (source, endpoint) in self.run.topology.endpoints.iter().enumerate() {
            let cache = self.scenario.workload[source].cache;
            if endpoint.calls.is_empty() || cache.is_none_or(|cache| cache.coalesce) {
                continue;
            }
            let condition = &["with coalesce for the misses of {0}", "给 {0} 开启 coalesce 后"];
            let variant = Variant::new(fill(condition, &[&endpoint.class]), move |scenario| {
                if let Some(cache) = &mut scenario.workload[source].cache {
                    cache.coalesce = true;
                }
            });
            self.settings.push(Setting::new(
                SettingKind::Missing,
                vec![endpoint.tier],
                vec![variant],
            ));
        }
    }

    /// Groups the sources by the `origin` of a policy. Messages take none from `policies`.
    fn groups(&self, origin: &dyn Fn(&SourceModel) -> Option<usize>) -> Vec<Group> {
        let mut groups: Vec<Group> = Vec::new();
        for source in self.model.sources() {
            let origin = origin(&source);
            if origin.is_none() && self.is_message(source.index()) {
                continue;
            }
            match groups.iter_mut().find(|group| group.origin == origin) {
                Some(group) => group.sources.push(source.index()),
                None => groups.push(Group { origin, sources: vec![source.index()] }),
            }
        }
        groups
    }

    /// Fills a template that has the English name of `group` for `{0}`, the Chinese one for `{1}`,
    /// and then `values`.
    fn fill(&self, template: Template, group: &Group, values: &[&str]) -> Text {
        let endpoints = &self.run.topology.endpoints;
        let class = endpoints[group.origin.unwrap_or(group.sources[0])].class.as_str();
        let is_one =
            group.origin.is_some() || group.sources.iter().all(|it| endpoints[*it].class == class);
        let names = if is_one { [class, class] } else { ["all classes", "所有类别"] };
        let text = fill(template, &[&names, values].concat());
        Text { zh: switchyard_text::remove_cjk_spaces(&text.zh), ..text }
    }

    fn tiers(&self, group: &Group) -> Vec<usize> {
        group.sources.iter().map(|source| self.run.topology.endpoints[*source].tier).collect()
    }

    /// Returns the edges that lead to the tiers of `group`.
    fn edges(&self, group: &Group) -> Vec<usize> {
        let tiers = self.tiers(group);
        let edges = &self.run.topology.edges;
        (0..edges.len()).filter(|edge| tiers.contains(&edges[*edge].to)).collect()
    }

    fn has_retries(&self, group: &Group) -> bool {
        self.edges(group).iter().any(|edge| self.run.window.edges[*edge].retries > 0)
    }

    fn has_failed(&self, group: &Group, failure: Failure) -> bool {
        let endpoints = &self.run.window.endpoints;
        group.sources.iter().any(|source| endpoints[*source].failed_tries.count(failure) > 0)
    }

    fn is_message(&self, source: usize) -> bool {
        let tier = &self.run.topology.tiers[self.run.topology.endpoints[source].tier];
        tier.kind == TierKind::Queue && tier.has_shared_queue
    }
}

fn remove_retries(scenario: &mut Scenario, origin: Option<usize>) {
    match origin {
        Some(source) => scenario.workload[source].retry = Policy::new("none"),
        None => scenario.policies.retry = Policy::new("none"),
    }
}

fn set_timeout(scenario: &mut Scenario, origin: Option<usize>, timeout: Duration) {
    match origin {
        Some(source) => scenario.workload[source].timeout = Some(timeout),
        None => scenario.policies.client.get_or_insert_default().timeout = Some(timeout),
    }
}

/// Returns the first time in the series 1 ms, 2 ms, 5 ms, 10 ms and so on that is at least `seconds`.
fn round_up(seconds: f64) -> Duration {
    let mut value = Duration::from_millis(1);
    // Thirty steps reach several months.
    for factor in [2.0, 2.5, 2.0].into_iter().cycle().take(30) {
        if value.as_secs_f64() >= seconds {
            break;
        }
        value = Duration((value.0 as f64 * factor) as u64);
    }
    value
}
