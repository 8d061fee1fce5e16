//! A view of a scenario as service tiers, for the builder (the visual system editor). Settings for
//! which the builder has no UI control are preserved and listed.

use super::fault::Fault;
use super::goal::LatencyGoal;
use crate::text::{Lang, Text};
use serde_json::Value;
use switchyard_api::clock::Duration;
use switchyard_api::scenario::{
    CallGraph, Distribution, ResolvedCall, Scenario, ServiceSpec, Source, Tiers,
};

/// The prefix of node labels that the builder creates. They tie nodes to a tier that cannot select
/// them by name.
pub(super) const TIER_LABEL: &str = "tier/";

/// The maximum number of node groups, and of workload sources, that get UI controls in one tier. An
/// imported cluster has a group for each node.
pub const UI_CONTROLS_MAX: usize = 12;

/// The top-level scenario keys that have UI controls or do not affect the run.
const CONTROLLED_SCENARIO_KEYS: &str = "version title summary notes seed until warm_up control nodes workload policies script expect services autoscale network";
/// The keys of `policies` that have UI controls.
const CONTROLLED_POLICY_KEYS: &str =
    "queue balance queue_limit detect client retry guard admit heal standby";
/// The keys of a node group that the builder handles.
const CONTROLLED_GROUP_KEYS: &str = "name count cpu speed labels";
/// The keys of a workload source that the builder handles.
const CONTROLLED_SOURCE_KEYS: &str = "class nodes arrivals service calls holds_worker timeout retry \
    keys threads balance queue queue_limit binding pool tier admit guard on_crash cache \
    avoid_failed";

/// A set of workload sources that run on the same nodes. A source that makes or receives calls
/// shares its tier only with the other endpoints of its service.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tier {
    pub name: String,
    /// Indexes into `workload`.
    pub sources: Vec<usize>,
    /// The source that holds the settings of the whole tier, or `None` if the sources have only
    /// their nodes in common.
    pub host: Option<usize>,
    /// Indexes into `nodes`.
    pub groups: Vec<usize>,
    /// Indexes of the workers that exist from the start.
    pub workers: Vec<usize>,
    /// Whether the tier also runs on workers that are added later.
    pub runs_on_every_node: bool,
    /// Whether requests wait in one queue for all replicas.
    pub has_shared_queue: bool,
    /// The name of the first replica, in the form that stays valid when the number of replicas
    /// changes.
    pub first_replica: Option<String>,
    /// The length of the longest chain of calls that leads to this tier.
    pub depth: usize,
    /// Index into `autoscale.services`.
    pub autoscaler: Option<usize>,
}

/// An integer setting that a capacity search may vary.
#[derive(Clone, Debug, PartialEq)]
pub struct CapacityVariable {
    pub path: String,
    pub value: u32,
    pub tier: usize,
    /// The name of the node group that the setting belongs to.
    pub group: String,
    /// Whether the setting is the number of replicas rather than the number of workers per replica.
    pub is_replica_count: bool,
}

#[derive(Debug)]
pub struct TieredSystem {
    /// The scenario without its explicitly listed tasks, of which there may be a million.
    pub scenario: Scenario,
    pub graph: CallGraph,
    pub tiers: Vec<Tier>,
    /// The requests per second of each source, excluding retries, if the scenario determines them.
    pub rates: Vec<Option<f64>>,
    /// The number of explicitly listed tasks of each source.
    pub listed_task_counts: Vec<usize>,
    pub faults: Vec<Fault>,
    pub goal: Option<LatencyGoal>,
    pub variables: Vec<CapacityVariable>,
    /// The paths of the settings that have no UI control.
    pub uneditable_paths: Vec<String>,
    /// `scenario` as JSON, for looking up settings by path.
    document: Value,
}

/// Compares by address: clones of one `Rc` are equal, and a deep comparison of others would only
/// cost time.
impl PartialEq for TieredSystem {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl TieredSystem {
    /// Builds the system from a validated scenario.
    pub fn from_scenario(mut scenario: Scenario) -> Self {
        let listed_task_counts = scenario
            .workload
            .iter_mut()
            .map(|source| std::mem::take(&mut source.tasks).len())
            .collect();

        let graph = CallGraph::new(&scenario).unwrap_or_default();
        let mut system = Self {
            tiers: tiers(&scenario, &graph),
            faults: Fault::all(&scenario),
            goal: LatencyGoal::from_scenario(&scenario),
            variables: Vec::new(),
            uneditable_paths: Vec::new(),
            document: to_json_value(&scenario),
            rates: request_rates(&scenario, &graph),
            listed_task_counts,
            graph,
            scenario,
        };
        system.variables = system.find_variables();
        system.uneditable_paths = system.find_uneditable_paths();
        system
    }

    /// Builds a system whose settings include those of the listed tasks, as a brief's may.
    pub fn with_listed_tasks(scenario: Scenario) -> Self {
        Self { document: to_json_value(&scenario), ..Self::from_scenario(scenario) }
    }

    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Returns whether the statistics leave out the beginning of the run.
    pub fn has_warm_up(&self) -> bool {
        !self.scenario.warm_up.is_zero()
    }

    /// Returns the value that the scenario itself has at `path`.
    pub(super) fn written_at(&self, path: &str) -> Option<&Value> {
        self.document.pointer(&format!("/{}", path.replace('.', "/")))
    }

    /// Returns the value at `path`. A class without a policy of its own has that of `policies`.
    pub(super) fn value_at(&self, path: &str) -> Option<&Value> {
        self.written_at(path).or_else(|| {
            let (_, key) = path.strip_prefix("workload.")?.split_once('.')?;
            let defaults = &self.document["policies"];
            if key == "timeout" { defaults["client"].get(key) } else { defaults.get(key) }
        })
    }

    /// Returns the path and YAML of the policy that has a parameter at `path`, if a class only
    /// inherits that policy.
    pub(super) fn inherited_policy<'a>(&self, path: &'a str) -> Option<(&'a str, String)> {
        let (root, _) = split_root(path)?;
        if root == path || self.written_at(root).is_some() {
            return None;
        }
        Some((root, self.value_at(root)?.to_string()))
    }

    pub(super) fn class(&self, source: usize) -> &str {
        &self.scenario().workload[source].class
    }

    pub fn is_cache(&self, source: usize) -> bool {
        self.scenario.workload[source].cache.is_some()
    }

    /// Returns the calls that `source` makes, in the order of its list.
    pub(super) fn calls(&self, source: usize) -> impl Iterator<Item = &ResolvedCall> {
        self.graph.stages.get(source).into_iter().flatten().flatten()
    }

    /// Returns the calls to `source`, each with the source that makes it.
    pub(super) fn callers(&self, source: usize) -> Vec<(usize, ResolvedCall)> {
        let mut callers = Vec::new();
        for caller in 0..self.graph.stages.len() {
            for call in self.calls(caller).filter(|call| call.callee == source) {
                callers.push((caller, *call));
            }
        }
        callers
    }

    /// Returns the first rate above 0 in the load table of `source`.
    pub(super) fn base_rate(&self, source: usize) -> Option<f64> {
        let table = self.scenario.workload[source].rate_table()?;
        table.rows.iter().map(|row| row.rate).find(|rate| *rate > 0.0)
    }

    /// Returns whether the network's latency is a constant that its control can show. An unset
    /// latency is 0 only without a replicated control plane.
    pub(super) fn has_latency_control(&self) -> bool {
        match &self.scenario().network.latency {
            Some(latency) => matches!(latency, Distribution::Fixed(_)),
            None => !self.scenario().is_replicated(),
        }
    }

    /// Returns the value at `path` formatted for an input field, or an empty string if there is
    /// none.
    pub fn text_at(&self, path: &str) -> String {
        self.value_at(path).map(format_value).unwrap_or_default()
    }

    pub fn tier_of(&self, source: usize) -> usize {
        self.tiers.iter().position(|tier| tier.sources.contains(&source)).unwrap_or_default()
    }

    /// Returns the indexes of the sources at which requests enter the system.
    pub fn entry_sources(&self) -> impl Iterator<Item = usize> {
        let is_entry = |(index, source): (usize, &Source)| {
            (source.arrivals.is_some()
                || self.listed_task_counts[index] > 0
                || self.graph.depths[index] == 0)
                .then_some(index)
        };
        self.scenario().workload.iter().enumerate().filter_map(is_entry)
    }

    /// Returns the requests per second that clients send directly to `source`.
    pub fn arrival_rate(&self, source: usize) -> Option<f64> {
        self.scenario.workload[source].mean_rate(self.scenario.until)
    }

    /// Returns the name of a node group, or the name of its first node if the group has none.
    pub fn group_name(&self, group: usize) -> String {
        let nodes = &self.scenario().nodes;
        let first: usize = nodes[..group].iter().map(|spec| usize::from(spec.count)).sum();
        nodes[group].name.clone().unwrap_or_else(|| format!("w{}", first + 1))
    }

    fn find_variables(&self) -> Vec<CapacityVariable> {
        let mut variables: Vec<CapacityVariable> = Vec::new();
        for (tier, group) in self.tiers.iter().enumerate().flat_map(|(index, tier)| {
            tier.groups.iter().take(UI_CONTROLS_MAX).map(move |group| (index, *group))
        }) {
            let spec = &self.scenario().nodes[group];
            for (key, value) in [("count", spec.count.into()), ("cpu", spec.cpu.ceil() as u32)] {
                let path = format!("nodes.{group}.{key}");
                if variables.iter().all(|existing| existing.path != path) {
                    variables.push(CapacityVariable {
                        path,
                        value,
                        tier,
                        group: self.group_name(group),
                        is_replica_count: key == "count",
                    });
                }
            }
        }
        variables
    }

    fn find_uneditable_paths(&self) -> Vec<String> {
        let scenario = self.scenario();
        let mut paths = Vec::new();
        let mut defaults = super::TEMPLATES[0].scenario("");
        // The defaults of the network are written only along with a setting.
        defaults.network.latency = Some(Distribution::Fixed(Duration::ZERO));
        let defaults = to_json_value(&defaults);

        let mut collect_paths = |path: String, defaults: &Value, controlled: &str| {
            let keys = if path.is_empty() {
                Some(&self.document)
            } else {
                self.value_at(path.trim_end_matches('.'))
            };
            for (key, value) in keys.and_then(Value::as_object).into_iter().flatten() {
                if !controlled.split(' ').any(|candidate| candidate == key)
                    && defaults.get(key) != Some(value)
                {
                    paths.push(format!("{path}{key}"));
                }
            }
        };
        collect_paths(String::new(), &defaults, CONTROLLED_SCENARIO_KEYS);
        let latency = if self.has_latency_control() { "latency" } else { "" };
        collect_paths("network.".to_owned(), &defaults["network"], latency);
        collect_paths("policies.".to_owned(), &defaults["policies"], CONTROLLED_POLICY_KEYS);
        for index in 0..scenario.nodes.len() {
            collect_paths(format!("nodes.{index}."), &defaults["nodes"][0], CONTROLLED_GROUP_KEYS);
        }
        for index in 0..self.listed_task_counts.len() {
            let path = format!("workload.{index}.");
            collect_paths(path, &defaults["workload"][0], CONTROLLED_SOURCE_KEYS);
        }

        for (index, group) in scenario.nodes.iter().enumerate() {
            if group.labels.keys().any(|key| !key.starts_with(TIER_LABEL)) {
                paths.push(format!("nodes.{index}.labels"));
            }
        }
        for (index, count) in self.listed_task_counts.iter().enumerate() {
            if *count > 0 {
                paths.push(format!("workload.{index}.tasks"));
            }
        }

        let fault_steps: usize = self.faults.iter().map(Fault::step_count).sum();
        let has_services = !scenario.services.iter().all(is_builder_service);
        let exceeds = |list: fn(&Tier) -> &Vec<usize>| {
            self.tiers.iter().any(|tier| list(tier).len() > UI_CONTROLS_MAX)
        };
        let others = [
            ("nodes", exceeds(|tier| &tier.groups)),
            ("workload", exceeds(|tier| &tier.sources)),
            ("script", scenario.script.len() > fault_steps),
            ("services", has_services),
            (
                "autoscale",
                scenario.autoscale.as_ref().is_some_and(|it| has_services || !it.pools.is_empty()),
            ),
            ("expect", scenario.expect.len() > usize::from(self.goal.is_some())),
        ];
        paths.extend(
            others
                .into_iter()
                .filter(|(_, is_uneditable)| *is_uneditable)
                .map(|(path, _)| path.to_owned()),
        );
        paths
    }
}

impl CapacityVariable {
    pub fn label(&self, lang: Lang) -> String {
        lang.translate_with(
            if self.is_replica_count { Text::BuildReplicasOf } else { Text::BuildWorkersOf },
            &[&self.group],
        )
    }

    /// Formats `value` with its unit, such as "4 replicas".
    pub fn format_amount(&self, lang: Lang, value: u32) -> String {
        let text = match (self.is_replica_count, value) {
            (true, 1) => Text::BuildOneReplica,
            (true, _) => Text::BuildManyReplicas,
            (false, 1) => Text::BuildOneWorker,
            (false, _) => Text::BuildManyWorkers,
        };
        lang.translate_with(text, &[&value.to_string()])
    }
}

/// Returns whether the builder created `service` in order to autoscale a tier.
pub(super) fn is_builder_service(service: &ServiceSpec) -> bool {
    service.node_selector.keys().any(|key| key.starts_with(TIER_LABEL))
}

pub(super) fn format_value(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Number(number) => number.to_string().trim_end_matches(".0").to_owned(),
        Value::Bool(flag) => flag.to_string(),
        Value::Array(list) => list.iter().map(format_value).collect::<Vec<_>>().join(", "),
        _ => String::new(),
    }
}

/// Returns the part of `path` that ends with a key of a source, of `policies` or of the scenario,
/// and that key.
pub(super) fn split_root(path: &str) -> Option<(&str, &str)> {
    let depth = match path.split('.').next()? {
        "workload" => 2,
        "policies" => 1,
        _ => 0,
    };
    let end = path.match_indices('.').nth(depth).map_or(path.len(), |(index, _)| index);
    Some((&path[..end], path.split('.').nth(depth)?))
}

fn to_json_value(scenario: &Scenario) -> Value {
    serde_json::to_string(scenario).and_then(|text| serde_json::from_str(&text)).unwrap_or_default()
}

/// Computes [`TieredSystem::rates`].
fn request_rates(scenario: &Scenario, graph: &CallGraph) -> Vec<Option<f64>> {
    // A source with a think time is a closed loop, whose rate is unknown.
    let own_rate = |(source, depth): (&Source, &usize)| {
        source.mean_rate(scenario.until).or((*depth > 0 && source.think.is_none()).then_some(0.0))
    };
    let mut rates: Vec<_> = scenario.workload.iter().zip(&graph.depths).map(own_rate).collect();
    for (caller, callee, probability) in graph.flows(scenario) {
        let called = rates[caller].zip(probability).map(|(rate, probability)| rate * probability);
        rates[callee] = rates[callee].zip(called).map(|(rate, called)| rate + called);
    }
    rates
}

fn tiers(scenario: &Scenario, graph: &CallGraph) -> Vec<Tier> {
    let names = scenario.node_names();
    let node_index = scenario.node_index();
    let group_of: Vec<_> = (0..)
        .zip(&scenario.nodes)
        .flat_map(|(index, spec)| vec![index; spec.count.into()])
        .collect();
    let tier_for_selectors = |selectors: &[String]| {
        let workers: Vec<_> = match selectors {
            [] => (0..names.len()).collect(),
            _ => node_index.select_all(selectors).into_iter().collect(),
        };
        let mut groups: Vec<usize> = workers.iter().map(|worker| group_of[*worker]).collect();
        groups.dedup();
        let first_replica = workers.first().map(|&first| {
            let numbered = format!("{}1", names[first]);
            let is_alias = node_index.select(&numbered) == [first as u16];
            if is_alias { numbered } else { names[first].clone() }
        });
        Tier {
            groups,
            workers,
            first_replica,
            runs_on_every_node: selectors.is_empty(),
            ..Tier::default()
        }
    };

    // `stages` holds the calls that a source makes.
    let needs_separate_tier =
        |source: usize| graph.depths[source] > 0 || !graph.stages[source].is_empty();
    // A class that joins another tier runs on the nodes of that tier.
    let resolved = Tiers::new(scenario).ok();
    let mut tiers: Vec<Tier> = Vec::new();
    for (index, source) in scenario.workload.iter().enumerate() {
        let mut scalers = scenario.autoscale.iter().flat_map(|autoscale| &autoscale.services);
        let autoscaler = scalers.position(|scaler| scaler.class == source.class);
        let setup = resolved.as_ref().map(|it| it.of_source(index));
        let first = setup.map_or(index, |setup| setup.sources[0].into());
        if let Some(tier) = tiers.iter_mut().find(|tier| tier.sources.contains(&first)) {
            tier.sources.push(index);
            tier.autoscaler = tier.autoscaler.or(autoscaler);
            continue;
        }

        let tier = Tier {
            name: source.class.clone(),
            sources: vec![index],
            host: Some(index),
            depth: graph.depths[index],
            autoscaler,
            has_shared_queue: setup.is_some_and(|setup| setup.has_shared_queue),
            ..tier_for_selectors(setup.map_or(source.listed_nodes(), |setup| &setup.nodes))
        };
        let can_merge = |existing: &&mut Tier| {
            (&existing.workers, existing.autoscaler) == (&tier.workers, autoscaler)
                && !needs_separate_tier(existing.sources[0])
        };
        match tiers.iter_mut().find(can_merge) {
            Some(existing) if !needs_separate_tier(index) => {
                existing.sources.push(index);
                existing.host = None;
            }
            _ => tiers.push(tier),
        }
    }

    if tiers.is_empty() && !names.is_empty() {
        tiers.push(tier_for_selectors(&[]));
    }
    for tier in tiers.iter_mut().filter(|tier| tier.host.is_none()) {
        let named =
            if let [group] = tier.groups[..] { scenario.nodes[group].name.clone() } else { None };
        tier.name = named.unwrap_or_else(|| "workers".to_owned());
    }
    tiers
}
