//! Tiers: the replicas, threads and queues that serve one or more workload sources.
//!
//! A source has its own tier, unless it joins another by the key `tier`, by the same service, or by
//! the same class and nodes. A further source of a class may have the nodes of the first.

use crate::calls::find_source;
use crate::check::CheckResult;
use crate::model::{Origins, PolicyKey, Scope};
use crate::{
    Binding, HorizontalScaling, Input, NodeIndex, Problem, ResolvedCall, Scenario, ServiceKind,
    Source, is_default,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use switchyard_base::clock::Duration;
use switchyard_base::ids::ServiceId;
use switchyard_base::order::CollectOrdered as _;
use switchyard_base::policy::Stack;
use switchyard_policies::admit::Admit;
use switchyard_policies::balance::BalancePolicy;
use switchyard_policies::guard::Guard;
use switchyard_policies::queue::QueuePolicy;
use switchyard_text::message;

/// Cache on each replica of a class, which evicts the least recently used key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct CacheSpec {
    /// Maximum number of keys on one replica.
    pub capacity: u32,
    /// Time to live: an entry expires this long after it was stored. Default: entries never expire.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ttl: Option<Duration>,
    /// Whether concurrent misses of one key on one replica share one set of the class's `calls`.
    /// Default false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub coalesce: bool,
    /// Whether each initial replica starts full of the most popular of the workload's `keys` that
    /// its balancer sends to it. The initial replicas of a service are its first containers.
    /// Default false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub warm: bool,
}

impl CacheSpec {
    /// Creates an empty cache of `capacity` keys, without expiry or coalescing.
    pub fn new(capacity: u32) -> Self {
        Self { capacity, ttl: None, coalesce: false, warm: false }
    }

    /// Returns the most keys that an initial replica holds at the start of `scenario`.
    pub fn initial_key_count(&self, scenario: &Scenario) -> u32 {
        let counts =
            scenario.workload.iter().filter_map(|source| Some(source.keys.as_ref()?.count));
        if self.warm { counts.max().unwrap_or(0).min(self.capacity) } else { 0 }
    }
}

/// Outcome of a request whose replica crashes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum OnCrash {
    /// The request runs again, as any lost task does.
    #[default]
    Rerun,
    /// The request fails with an error, as it does when a connection is reset.
    Fail,
}

/// The settings that the sources of one tier share. A policy is `None` if the tier follows the
/// scenario's `policies`.
#[derive(Clone, Debug, Default)]
pub struct TierSetup {
    /// The indices of the sources, in ascending order. Invariant: there is at least one.
    pub sources: Vec<u16>,
    /// The names or selectors of the workers. An empty list means all workers.
    pub nodes: Vec<String>,
    /// The service whose containers are the replicas.
    pub service: Option<ServiceId>,
    /// The maximum number of requests in progress on each replica.
    pub threads: Option<u32>,
    /// The balancer that picks a replica.
    pub balance: Option<BalancePolicy>,
    /// The queue discipline.
    pub queue: Option<QueuePolicy>,
    /// The maximum number of waiting requests per queue.
    pub queue_limit: Option<u32>,
    /// Whether all replicas take their requests from one queue.
    pub has_shared_queue: bool,
    /// The size of each calling replica's connection pool for this tier.
    pub pool: Option<u32>,
    binding: Option<Binding>,
    /// The origins of the policies. Only those with [`Scope::Tier`] apply to the whole tier.
    origins: Origins,
}

/// Defines [`TierKeys`] and the code that depends on its list of fields: the optional keys that the
/// classes of a tier share, and the optional keys and flags of each class.
macro_rules! tier_keys {
    (shared: $($shared:ident: $shared_type:ty),+; per_class: $($key:ident: $key_type:ty),+;
     flags: $($flag:ident),+;) => {
        /// The keys of a tier that a [`Source`] sets, or takes from the first source of its class.
        #[derive(Clone, Debug, Default, PartialEq)]
        #[expect(missing_docs, reason = "`Source` describes each key")]
        pub struct TierKeys {
            $(pub $shared: Option<$shared_type>,)+
            $(pub $key: Option<$key_type>,)+
            $(pub $flag: bool,)+
        }

        impl TierKeys {
            fn new(source: &Source, first: &Source) -> Self {
                Self {
                    $($shared: source.$shared.as_ref().or(first.$shared.as_ref()).cloned(),)+
                    $($key: source.$key.as_ref().or(first.$key.as_ref()).cloned(),)+
                    $($flag: source.$flag || first.$flag,)+
                }
            }

            /// Returns the first key that is set among those that the classes of a tier share.
            pub(crate) fn first_shared_key(&self) -> Option<&'static str> {
                let keys = [$((stringify!($shared), self.$shared.is_some())),+];
                keys.iter().find(|(_, is_set)| *is_set).map(|(key, _)| *key)
            }
        }

        impl Source {
            /// Returns whether any key describes the class as a tier of a service.
            pub fn has_tier_keys(&self) -> bool {
                $(self.$shared.is_some() ||)+ $(self.$key.is_some() ||)+ $(self.$flag)||+
            }

            /// Returns the source without the keys of its tier.
            #[must_use]
            pub fn without_tier_keys(self) -> Self {
                Self { $($shared: None,)+ $($key: None,)+ $($flag: false,)+ ..self }
            }
        }
    };
}

tier_keys! {
    shared: threads: u32, balance: BalancePolicy, queue: QueuePolicy, queue_limit: u32,
        binding: Binding, pool: u32, tier: String;
    per_class: admit: Stack<Admit>, guard: Stack<Guard>, on_crash: OnCrash, cache: CacheSpec;
    flags: avoid_failed;
}

/// The tiers of a scenario.
#[derive(Clone, Debug, Default)]
pub struct Tiers {
    /// The tiers, in the order of their first sources.
    pub tiers: Vec<TierSetup>,
    /// The index of each source's tier.
    pub tier_of: Vec<usize>,
    /// The tier keys of each source, including those that it takes from its class.
    pub keys: Vec<TierKeys>,
    /// The binding of the dispatcher, which is early if shared queues replace its central queue.
    pub binding: Binding,
    /// The origins of the policies that each source sets, or takes from its class.
    origins: Vec<Origins>,
}

impl Tiers {
    /// Groups the sources of `scenario` into tiers.
    ///
    /// # Errors
    /// Returns an error if `tier` names no suitable class, or the sources of a tier contradict each
    /// other.
    pub fn new(scenario: &Scenario) -> Result<Self, Problem> {
        let mut builder = Builder {
            scenario,
            first_sources: scenario.first_sources(),
            services: service_indices(scenario),
            families: vec![Vec::new(); scenario.workload.len() + scenario.services.len()],
            result: Self { binding: scenario.policies.binding, ..Self::default() },
        };
        for index in 0..scenario.workload.len() {
            builder.add(index).map_err(|problem| problem.within(index).within("workload"))?;
        }
        let mut result = builder.result;
        let is_tiered = !builder.services.is_empty()
            || scenario.workload.iter().any(|source| {
                source.has_tier_keys()
                    || !source.listed_calls().is_empty()
                    || !source.listed_nodes().is_empty()
            });
        if is_tiered {
            for tier in &mut result.tiers {
                tier.has_shared_queue = tier.binding.unwrap_or(result.binding) == Binding::Late;
            }
            if !scenario.needs_central_queue() {
                result.binding = Binding::Early;
            }
        }
        Ok(result)
    }

    /// Puts all sources of `scenario` into one tier without settings.
    pub(crate) fn single(scenario: &Scenario) -> Self {
        let count = scenario.workload.len();
        Self {
            tiers: vec![TierSetup { sources: (0..count as u16).collect(), ..TierSetup::default() }],
            tier_of: vec![0; count],
            keys: vec![TierKeys::default(); count],
            binding: scenario.policies.binding,
            origins: vec![Origins::default(); count],
        }
    }

    /// Returns the index of the source whose `key` applies to the source at index `source`, or
    /// `None` if that source follows `policies`.
    pub(crate) fn origin(&self, source: usize, key: PolicyKey) -> Option<usize> {
        let origins = match key.scope() {
            Scope::Tier => &self.of_source(source).origins,
            Scope::NamedClass | Scope::Class => &self.origins[source],
        };
        origins[key as usize].map(usize::from)
    }

    /// Returns whether there are sources, and none of them takes `key` from `policies`.
    pub fn is_overridden(&self, key: PolicyKey) -> bool {
        let mut sources = 0..self.tier_of.len();
        !sources.is_empty() && sources.all(|source| self.origin(source, key).is_some())
    }

    /// Returns whether any tier has a shared queue.
    pub fn has_shared_queue(&self) -> bool {
        self.tiers.iter().any(|tier| tier.has_shared_queue)
    }

    /// Returns whether `call` is a message: an asynchronous call to a shared queue, which then owns
    /// it.
    pub fn is_message(&self, call: &ResolvedCall) -> bool {
        call.is_async && self.of_source(call.callee).has_shared_queue
    }

    /// Returns the names or selectors of the workers on which a container of `service` gets
    /// requests. An empty list means all workers.
    pub fn nodes_of_service(&self, service: ServiceId) -> Vec<String> {
        let mut nodes = Vec::new();
        for tier in self.tiers.iter().filter(|tier| tier.service == Some(service)) {
            if tier.nodes.is_empty() {
                return Vec::new();
            }
            nodes.extend_from_slice(&tier.nodes);
        }
        nodes
    }

    /// Returns the tiers whose tasks read the shards of `scenario`.
    pub fn shard_readers(&self, scenario: &Scenario) -> Vec<&TierSetup> {
        let Some(data) = &scenario.data else { return Vec::new() };
        let is_reader =
            |source: &u16| data.read_by.contains(&scenario.workload[usize::from(*source)].class);
        self.tiers.iter().filter(|tier| tier.sources.iter().any(is_reader)).collect()
    }

    /// Returns the tier of the source at index `source`.
    pub fn of_source(&self, source: usize) -> &TierSetup {
        &self.tiers[self.tier_of[source]]
    }
}

impl Scenario {
    /// Returns the service name and the class of each source that sets `served_by`.
    pub fn served_classes(&self) -> impl Iterator<Item = (&String, &String)> {
        let sources = self.workload.iter();
        sources.filter_map(|source| Some((source.served_by.as_ref()?, &source.class)))
    }

    /// Returns whether a placement policy, backfilling or batch jobs need all tasks to wait in the
    /// dispatcher's central queue.
    pub(crate) fn needs_central_queue(&self) -> bool {
        let binding = self.policies.binding;
        let needs_queue = |input: &Input| match input {
            Input::SetPlace(policy) => policy.index() != 0,
            Input::SetQueue(policy) => binding.queue_chooses_nodes(policy.key()),
            _ => false,
        };
        binding == Binding::Late
            && (self.batch.is_some()
                || self.policies.inputs().any(|input| needs_queue(&input))
                || self.steps().any(|(_, input)| needs_queue(input)))
    }
}

/// Returns the index of the service of each class that `served_by` or an autoscaler gives one.
fn service_indices<'a>(scenario: &'a Scenario) -> BTreeMap<&'a str, usize> {
    let scaled = scenario.scalers().iter().map(|scaler| (&scaler.service, &scaler.class));
    let with_index = |(name, class): (&String, &'a String)| {
        Some((class.as_str(), scenario.services.iter().position(|service| service.name == *name)?))
    };
    scenario.served_classes().chain(scaled).filter_map(with_index).collect_ordered()
}

struct Builder<'a> {
    scenario: &'a Scenario,
    first_sources: BTreeMap<&'a str, usize>,
    services: BTreeMap<&'a str, usize>,
    /// The tiers that differ only in their nodes: those of each class at the index of its first
    /// source, followed by those of each service.
    families: Vec<Vec<usize>>,
    result: Tiers,
}

impl Builder<'_> {
    /// Adds the source at `index` to its tier. The path of a problem is relative to the source.
    fn add(&mut self, index: usize) -> CheckResult {
        let workload = &self.scenario.workload;
        let first = self.first_sources[workload[index].class.as_str()];
        let keys = TierKeys::new(&workload[index], &workload[first]);
        let host = keys.tier.as_deref().map(|class| self.find_host(index, class)).transpose()?;
        let sets_nodes = workload[index].nodes.is_some();
        let with_nodes = if sets_nodes { index } else { self.scenario.class_origin(index) };
        let nodes = workload[host.unwrap_or(with_nodes)].listed_nodes();
        let service = self.service_of(host.unwrap_or(index));
        let family = service.map_or(host.unwrap_or(first), |service| workload.len() + service);
        let family = &mut self.families[family];
        let tiers = &mut self.result.tiers;
        let existing = family.iter().copied().find(|tier| tiers[*tier].nodes == *nodes);
        if let (None, Some(&other), true) = (existing, family.first(), index == first) {
            return Err(contradiction("nodes", tiers[other].sources[0].into()));
        }
        let number = existing.unwrap_or(tiers.len());
        if existing.is_none() {
            family.push(number);
            let service = service.map(|service| ServiceId(service as u16));
            tiers.push(TierSetup { nodes: nodes.to_vec(), service, ..TierSetup::default() });
        }
        tiers[number].join(index, &keys)?;
        self.result.tier_of.push(number);
        self.result.keys.push(keys);
        self.record_origins(index, first);
        Ok(())
    }

    /// Records where the policies of the source at `index` are set. `first` is the first source of
    /// its class.
    fn record_origins(&mut self, index: usize, first: usize) {
        let tier = &mut self.result.tiers[self.result.tier_of[index]];
        let class_origin = self.scenario.class_origin(index);
        let mut origins = Origins::default();
        for (slot, key) in PolicyKey::ALL.iter().enumerate() {
            let parent = if key.scope() == Scope::NamedClass { class_origin } else { first };
            if key.is_set_by(&self.scenario.workload[index]) {
                origins[slot] = Some(index as u16);
            } else if index != parent {
                origins[slot] = self.result.origins[parent][slot];
            }
            tier.origins[slot] = tier.origins[slot].or(origins[slot]);
        }
        self.result.origins.push(origins);
    }

    /// Returns the first source of `class`, whose tier the source at `index` joins.
    fn find_host(&self, index: usize, class: &str) -> Result<usize, Problem> {
        let workload = &self.scenario.workload;
        let host =
            find_source(&self.first_sources, class).map_err(|text| Problem::new("tier", text))?;
        let nodes = workload[index].listed_nodes();
        if self.scenario.workload[host].tier.as_ref().is_some_and(|other| other != class) {
            let message = message!(
                "class {class:?} has no tier of its own: name a class that does not set tier",
                "类别“{class}”没有自己的层：请改为一个没有设置 tier 的类别"
            );
            Err(Problem::new("tier", message))
        } else if !nodes.is_empty() && nodes != workload[host].listed_nodes() {
            Err(contradiction("nodes", host))
        } else if self
            .service_of(index)
            .is_some_and(|service| Some(service) != self.service_of(host))
        {
            Err(contradiction("served_by", host))
        } else {
            Ok(host)
        }
    }

    fn service_of(&self, source: usize) -> Option<usize> {
        self.services.get(self.scenario.workload[source].class.as_str()).copied()
    }
}

impl TierSetup {
    /// Returns the autoscaler of the tier's service.
    pub(crate) fn scaler<'a>(&self, scenario: &'a Scenario) -> Option<&'a HorizontalScaling> {
        let name = &scenario.services[self.service?.index()].name;
        scenario.scalers().iter().find(|scaler| scaler.service == *name)
    }

    /// Returns the initial workers that may serve the tier. `index` is [`Scenario::node_index`].
    pub(crate) fn workers(&self, index: &NodeIndex) -> Vec<usize> {
        if self.nodes.is_empty() {
            (0..index.count()).collect()
        } else {
            index.select_all(&self.nodes).into_iter().collect()
        }
    }

    /// Returns the initial workers that may serve all of `tiers`.
    pub(crate) fn common_workers(tiers: &[&Self], index: &NodeIndex) -> Vec<usize> {
        let mut common: Vec<_> = (0..index.count()).collect();
        for tier in tiers {
            let workers = tier.workers(index);
            common.retain(|worker| workers.contains(worker));
        }
        common
    }

    /// Returns the most replicas that the tier has without added nodes or scripted scaling.
    pub(crate) fn replicas_max(&self, scenario: &Scenario, index: &NodeIndex) -> usize {
        match self.service.map(|service| &scenario.services[service.index()]) {
            Some(service) if service.kind != ServiceKind::Daemon => {
                self.scaler(scenario).map_or(service.replicas, |scaler| scaler.max).into()
            }
            _ => self.workers(index).len(),
        }
    }

    fn join(&mut self, source: usize, keys: &TierKeys) -> CheckResult {
        self.sources.push(source as u16);
        let agreements = [
            ("threads", merge(&mut self.threads, keys.threads.as_ref())),
            ("balance", merge(&mut self.balance, keys.balance.as_ref())),
            ("queue", merge(&mut self.queue, keys.queue.as_ref())),
            ("queue_limit", merge(&mut self.queue_limit, keys.queue_limit.as_ref())),
            ("binding", merge(&mut self.binding, keys.binding.as_ref())),
            ("pool", merge(&mut self.pool, keys.pool.as_ref())),
        ];
        match agreements.iter().find(|(_, agrees)| !agrees) {
            Some((key, _)) => Err(contradiction(key, self.sources[0].into())),
            None => Ok(()),
        }
    }
}

/// Stores `value` in `shared` if that is unset, and returns whether the two agree.
fn merge<T: Clone + PartialEq>(shared: &mut Option<T>, value: Option<&T>) -> bool {
    value.is_none_or(|value| *shared.get_or_insert_with(|| value.clone()) == *value)
}

/// Returns the problem of a `key` that differs from that of the tier of the source `other`.
fn contradiction(key: &str, other: usize) -> Problem {
    let message = message!(
        "this source shares a tier with workload.{other}, and the tier has another value for \
         {key}: use the same value",
        "这个任务来源与 workload.{other} 同属一层，而该层的 {key} 另有取值：请使用相同的值"
    );
    Problem::new(key, message)
}
