//! A scenario, read as tiers. What the builder has no control for stays in the scenario, and is listed.

use super::fault::Fault;
use super::goal::Goal;
use crate::text::{Lang, Text};
use serde_json::Value;
use switchyard::scenario::{Arrivals, CallGraph, RunConfig, Scenario, ServiceSpec, Source};

/// Labels with this prefix are the builder's: they tie nodes to a tier that cannot name them.
pub(super) const TIER_LABEL: &str = "tier/";

/// The most groups and sources of a tier that get controls. An imported cluster has a group for each node.
pub const CONTROLS_MAX: usize = 12;

/// The keys that have controls, or say nothing about the run: of the scenario, its policies, a group and a source.
const CONTROLLED: [&str; 4] = [
    "version title summary notes seed until warm_up control nodes workload policies script expect services autoscale",
    "queue balance queue_limit detect client retry guard admit heal",
    "name count cpu speed labels",
    "class nodes arrivals service calls holds_worker timeout retry",
];

/// Sources that run on the same nodes. A source that calls or is called is a tier by itself.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Tier {
    pub name: String,
    /// Indexes into `workload`.
    pub sources: Vec<usize>,
    /// Indexes into `nodes`.
    pub groups: Vec<usize>,
    /// Indexes of the workers that are there from the start.
    pub workers: Vec<usize>,
    /// True when it runs on workers that are added later too.
    pub is_open: bool,
    /// The name of its first replica, in the form that holds for every number of replicas.
    pub first_replica: Option<String>,
    /// The longest chain of calls that leads to it.
    pub depth: usize,
    /// Index into `autoscale.services`.
    pub autoscaler: Option<usize>,
}

/// A whole number that a search may vary.
#[derive(Clone, Debug, PartialEq)]
pub struct Variable {
    pub path: String,
    pub value: u32,
    pub tier: usize,
    /// The name of its group.
    pub group: String,
    /// Replicas, or else workers per replica.
    pub is_replicas: bool,
}

#[derive(Debug)]
pub struct System {
    /// The scenario without its listed tasks, which may be a million.
    pub config: RunConfig,
    pub graph: CallGraph,
    pub tiers: Vec<Tier>,
    /// By source: requests a second without retries, where the scenario fixes them.
    pub rates: Vec<Option<f64>>,
    /// By source: how many tasks it lists.
    pub listed: Vec<usize>,
    pub faults: Vec<Fault>,
    pub goal: Option<Goal>,
    pub variables: Vec<Variable>,
    /// The paths of what has no control.
    pub kept: Vec<String>,
    document: Value,
}

/// Values of one `Rc` are equal, and comparing others would only cost time.
impl PartialEq for System {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl System {
    /// Of a configuration that was checked.
    pub fn of(mut config: RunConfig) -> Self {
        let listed =
            config.scenario.workload.iter_mut().map(|source| std::mem::take(&mut source.tasks).len()).collect();
        config.additions.workload.iter_mut().for_each(|source| source.tasks.clear());
        let scenario = &config.scenario;
        let graph = CallGraph::new(scenario, &config.additions).unwrap_or_default();
        let mut rates: Vec<_> = scenario.workload.iter().map(arrival_rate).collect();
        for &source in &graph.order {
            for (callee, probability) in graph.callees(source) {
                let own = rates[callee].or(scenario.workload[callee].think.is_none().then_some(0.0));
                rates[callee] = own.zip(rates[source]).map(|(own, caller)| own + caller * probability);
            }
        }
        let mut system = Self {
            tiers: tiers(&config, &graph),
            faults: Fault::all(&scenario.script).into_iter().map(|(fault, _)| fault).collect(),
            goal: Goal::of(scenario),
            variables: Vec::new(),
            kept: Vec::new(),
            document: document(&config),
            rates,
            listed,
            graph,
            config,
        };
        (system.variables, system.kept) = (system.find_variables(), system.kept_paths());
        system
    }

    pub fn scenario(&self) -> &Scenario {
        &self.config.scenario
    }

    pub(super) fn value(&self, path: &str) -> Option<&Value> {
        self.document.pointer(&format!("/{}", path.replace('.', "/")))
    }

    /// The value at a path as a field shows it; empty if there is none.
    pub fn text(&self, path: &str) -> String {
        self.value(path).map(format_value).unwrap_or_default()
    }

    pub fn tier_of(&self, source: usize) -> usize {
        self.tiers.iter().position(|tier| tier.sources.contains(&source)).unwrap_or_default()
    }

    /// The sources that have requests of their own.
    pub fn entries(&self) -> impl Iterator<Item = usize> {
        let is_entry = |(index, source): (usize, &Source)| {
            (source.arrivals.is_some() || self.listed[index] > 0 || self.graph.depths[index] == 0).then_some(index)
        };
        self.scenario().workload.iter().enumerate().filter_map(is_entry)
    }

    /// The requests a second that a source's own clients send.
    pub fn arrival_rate(&self, source: usize) -> Option<f64> {
        arrival_rate(&self.scenario().workload[source])
    }

    /// The name of a group, or of its first node.
    pub fn group_name(&self, group: usize) -> String {
        let nodes = &self.scenario().nodes;
        let first: usize = nodes[..group].iter().map(|spec| usize::from(spec.count)).sum();
        nodes[group].name.clone().unwrap_or_else(|| format!("w{}", first + 1))
    }

    pub fn holds_worker(&self, source: usize) -> bool {
        self.config.additions.workload.get(source).is_some_and(|own| own.holds_worker)
    }

    fn find_variables(&self) -> Vec<Variable> {
        let mut all: Vec<Variable> = Vec::new();
        for (tier, group) in self
            .tiers
            .iter()
            .enumerate()
            .flat_map(|(at, it)| it.groups.iter().take(CONTROLS_MAX).map(move |g| (at, *g)))
        {
            let spec = &self.scenario().nodes[group];
            for (key, value) in [("count", spec.count.into()), ("cpu", spec.cpu.ceil() as u32)] {
                let path = format!("nodes.{group}.{key}");
                if all.iter().all(|known| known.path != path) {
                    all.push(Variable {
                        path,
                        value,
                        tier,
                        group: self.group_name(group),
                        is_replicas: key == "count",
                    });
                }
            }
        }
        all
    }

    fn kept_paths(&self) -> Vec<String> {
        let scenario = self.scenario();
        let mut kept = Vec::new();
        let plain = document(&super::TEMPLATES[0].config(""));
        let mut note = |path: String, plain: &Value, controlled: &str| {
            let keys = if path.is_empty() { Some(&self.document) } else { self.value(path.trim_end_matches('.')) };
            for (key, value) in keys.and_then(Value::as_object).into_iter().flatten() {
                if !controlled.split(' ').any(|known| known == key) && plain.get(key) != Some(value) {
                    kept.push(format!("{path}{key}"));
                }
            }
        };
        note(String::new(), &plain, CONTROLLED[0]);
        note("policies.".to_owned(), &plain["policies"], CONTROLLED[1]);
        (0..scenario.nodes.len()).for_each(|at| note(format!("nodes.{at}."), &plain["nodes"][0], CONTROLLED[2]));
        (0..self.listed.len()).for_each(|at| note(format!("workload.{at}."), &plain["workload"][0], CONTROLLED[3]));
        let has_labels = |at: &usize| scenario.nodes[*at].labels.keys().any(|key| !key.starts_with(TIER_LABEL));
        kept.extend((0..scenario.nodes.len()).filter(has_labels).map(|at| format!("nodes.{at}.labels")));
        kept.extend((0..self.listed.len()).filter(|at| self.listed[*at] > 0).map(|at| format!("workload.{at}.tasks")));
        let fault_steps: usize = self.faults.iter().map(|fault| 1 + usize::from(fault.to.is_some())).sum();
        let has_services = !scenario.services.iter().all(is_own_service);
        let exceeds = |list: fn(&Tier) -> &Vec<usize>| self.tiers.iter().any(|tier| list(tier).len() > CONTROLS_MAX);
        let others = [
            ("nodes", exceeds(|tier| &tier.groups)),
            ("workload", exceeds(|tier| &tier.sources)),
            ("script", scenario.script.len() > fault_steps),
            ("services", has_services),
            ("autoscale", scenario.autoscale.as_ref().is_some_and(|it| has_services || !it.pools.is_empty())),
            ("expect", scenario.expect.len() > usize::from(self.goal.is_some())),
        ];
        kept.extend(others.into_iter().filter(|(_, is_kept)| *is_kept).map(|(path, _)| path.to_owned()));
        kept
    }
}

impl Variable {
    pub fn label(&self, lang: Lang) -> String {
        lang.fill(if self.is_replicas { Text::BuildReplicasOf } else { Text::BuildWorkersOf }, &[&self.group])
    }

    /// "4 replicas".
    pub fn amount(&self, lang: Lang, value: u32) -> String {
        let text = match (self.is_replicas, value) {
            (true, 1) => Text::BuildOneReplica,
            (true, _) => Text::BuildManyReplicas,
            (false, 1) => Text::BuildOneWorker,
            (false, _) => Text::BuildManyWorkers,
        };
        lang.fill(text, &[&value.to_string()])
    }
}

/// True for a service that the builder made to be scaled.
pub(super) fn is_own_service(service: &ServiceSpec) -> bool {
    service.node_selector.keys().any(|key| key.starts_with(TIER_LABEL))
}

pub(super) fn format_value(value: &Value) -> String {
    match value {
        Value::String(text) => text.clone(),
        Value::Number(number) => number.to_string().trim_end_matches(".0").to_owned(),
        _ => String::new(),
    }
}

fn document(config: &RunConfig) -> Value {
    serde_json::to_string(config).and_then(|text| serde_json::from_str(&text)).unwrap_or_default()
}

fn arrival_rate(source: &Source) -> Option<f64> {
    source.arrivals.as_ref().map(Arrivals::mean_rate)
}

fn tiers(config: &RunConfig, graph: &CallGraph) -> Vec<Tier> {
    let scenario = &config.scenario;
    let names = scenario.node_names();
    let group_of: Vec<_> = (0..).zip(&scenario.nodes).flat_map(|(at, spec)| vec![at; spec.count.into()]).collect();
    let on = |selectors: &[String]| {
        let workers: Vec<_> = match selectors {
            [] => (0..names.len()).collect(),
            _ => scenario.select_workers(&names, selectors).into_iter().flatten().collect(),
        };
        let mut groups: Vec<usize> = workers.iter().map(|worker| group_of[*worker]).collect();
        groups.dedup();
        let first_replica = workers.first().map(|&first| {
            let numbered = [format!("{}1", names[first])];
            let is_alias = scenario.select_workers(&names, &numbered).is_ok_and(|meant| meant.iter().eq([&first]));
            if is_alias { &numbered[0] } else { &names[first] }.clone()
        });
        Tier { groups, workers, first_replica, is_open: selectors.is_empty(), ..Tier::default() }
    };
    let is_alone = |source: usize| graph.depths[source] > 0 || !graph.stages[source].is_empty();
    let mut tiers: Vec<Tier> = Vec::new();
    for (index, source) in scenario.workload.iter().enumerate() {
        let mut scalers = scenario.autoscale.iter().flat_map(|autoscale| &autoscale.services);
        let autoscaler = scalers.position(|scaler| scaler.class == source.class);
        let tier = Tier {
            name: source.class.clone(),
            sources: vec![index],
            depth: graph.depths[index],
            autoscaler,
            ..on(&source.nodes)
        };
        let is_same = |known: &&mut Tier| {
            (&known.workers, known.autoscaler) == (&tier.workers, autoscaler) && !is_alone(known.sources[0])
        };
        match tiers.iter_mut().find(is_same).filter(|_| !is_alone(index)) {
            Some(known) => known.sources.push(index),
            None => tiers.push(tier),
        }
    }
    if tiers.is_empty() && !names.is_empty() {
        tiers.push(on(&[]));
    }
    for tier in tiers.iter_mut().filter(|tier| tier.sources.len() != 1) {
        let named = if let [group] = tier.groups[..] { scenario.nodes[group].name.clone() } else { None };
        tier.name = named.unwrap_or_else(|| "workers".to_owned());
    }
    tiers
}
