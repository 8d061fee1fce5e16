//! The edits that add a tier, an endpoint or a call, with the wiring and sizes that suit each kind.

use super::system::TieredSystem;
use super::tiers::{pin_to_present_nodes, set_calls, swap_clients};
use crate::text::Text;
use switchyard_api::clock::Duration;
use switchyard_api::scenario::{
    Arrivals, Binding, CacheSpec, Call, Calls, Distribution, Keys, NodeSpec, Scenario, Source,
};
use switchyard_api::system::{TierKind, TierTraits};

/// The highest CPU utilisation that a new tier is sized for.
const UTILISATION_MAX: f64 = 0.6;
const REPLICAS_MAX: f64 = 100.0;
const SERVICE_THREADS: u32 = 32;
const DATABASE_CONNECTIONS: u32 = 10;
/// The number of keys that clients without keys get along with their first cache.
const KEY_COUNT: u32 = 5_000;
/// The share of the keys that a new cache has no space for.
const MISS_RATIO: f64 = 0.06;
/// The load of a new endpoint, as a share of that of its tier's first endpoint.
const ENDPOINT_SHARE: f64 = 0.1;

/// The kinds of tier that can be added, each with the name of the first such tier and its label.
pub const NEW_TIERS: [(TierKind, &str, Text); 4] = [
    (TierKind::Service, "service", Text::NewService),
    (TierKind::Cache, "cache", Text::NewCache),
    (TierKind::Database, "database", Text::Database),
    (TierKind::Queue, "queue", Text::NewQueue),
];

/// Adds a tier that `caller` calls. The tier becomes the last workload source.
pub(super) fn add_downstream(
    scenario: &mut Scenario,
    system: &TieredSystem,
    caller: usize,
    kind: TierKind,
) {
    pin_to_present_nodes(scenario, system);
    let is_behind_cache = system.is_cache(caller)
        || kind == TierKind::Database && look_aside_cache(system, caller).is_some();
    let share = if is_behind_cache { MISS_RATIO } else { 1.0 };
    let rate = system.rates[caller].unwrap_or_default() * share;
    let mut source = add_nodes(scenario, kind, rate);
    if kind == TierKind::Cache {
        let key_count = f64::from(ensure_keys(scenario, system));
        let mut cache = CacheSpec::new((key_count * (1.0 - MISS_RATIO)).round() as u32);
        cache.warm = true;
        source.cache = Some(cache);
    }
    if kind == TierKind::Database {
        source.pool = Some(DATABASE_CONNECTIONS);
    }
    let call = Call::to(&source.class);
    scenario.workload.push(source);
    add_call(scenario, system, caller, call, kind);
}

/// Adds a service that takes over the clients of `callee` and calls it. The service becomes the
/// last workload source.
pub(super) fn add_upstream(scenario: &mut Scenario, system: &TieredSystem, callee: usize) {
    pin_to_present_nodes(scenario, system);
    let rate = system.arrival_rate(callee).unwrap_or_default();
    let mut source = add_nodes(scenario, TierKind::Service, rate);
    source.calls = Some(Calls::One(Call::to(system.class(callee))));
    swap_clients(scenario, callee, &mut source);
    scenario.workload.push(source);
}

/// Adds an endpoint to the tier of `host`. Its requests come from the first caller of `host`, or
/// else from clients.
pub(super) fn add_endpoint(scenario: &mut Scenario, system: &TieredSystem, host: usize) {
    let model = &system.scenario().workload[host];
    let class = free_name(scenario, "endpoint");
    let mut source = Source { class, service: model.service.clone(), ..Source::default() };
    source.tier = model.tier.clone().or_else(|| Some(model.class.clone()));
    source.on_crash = model.on_crash;
    if let Some((caller, first_call)) = system.callers(host).first() {
        let mut call = Call::to(&source.class);
        call.probability = first_call.probability * ENDPOINT_SHARE;
        call.is_async = first_call.is_async;
        add_call(scenario, system, *caller, call, TierKind::Service);
    } else {
        let rate = system.arrival_rate(host).unwrap_or(1.0) * ENDPOINT_SHARE;
        source.arrivals = Some(Arrivals::Poisson { rate });
        source.keys.clone_from(&model.keys);
    }
    scenario.workload.push(source);
}

/// Makes `caller` call the existing source `callee`.
pub(super) fn connect(
    scenario: &mut Scenario,
    system: &TieredSystem,
    caller: usize,
    callee: usize,
) {
    let kind = kind_of(system, callee);
    add_call(scenario, system, caller, Call::to(system.class(callee)), kind);
}

/// Adds `call` to a tier of `kind`. A cache is asked first, a database only after a miss, and a
/// queue is not waited for.
fn add_call(
    scenario: &mut Scenario,
    system: &TieredSystem,
    caller: usize,
    mut call: Call,
    kind: TierKind,
) {
    let mut calls = system.scenario.calls_of(caller).to_vec();
    let mut position = calls.len();
    match kind {
        TierKind::Service => {}
        TierKind::Queue => call.is_async = true,
        TierKind::Database => call.on_miss = look_aside_cache(system, caller).map(str::to_owned),
        TierKind::Cache => {
            position = 0;
            for existing in system.calls(caller) {
                if kind_of(system, existing.callee) == TierKind::Database {
                    calls[existing.position].on_miss.get_or_insert_with(|| call.class.clone());
                }
            }
        }
    }
    calls.insert(position, call);
    set_calls(scenario, caller, calls);
}

/// Adds nodes for `rate` requests a second, and returns the source that runs on them.
fn add_nodes(scenario: &mut Scenario, kind: TierKind, rate: f64) -> Source {
    let (replicas_min, cpu, milliseconds, threads) = match kind {
        TierKind::Service => (2.0, 2.0, 5, Some(SERVICE_THREADS)),
        TierKind::Cache => (1.0, 1.0, 1, None),
        TierKind::Database => (2.0, 2.0, 20, None),
        TierKind::Queue => (2.0, 1.0, 5, Some(1)),
    };
    let mean = Duration::from_millis(milliseconds);
    let replicas = (rate * mean.as_secs_f64() / cpu / UTILISATION_MAX).ceil();
    let (_, stem, _) = NEW_TIERS.iter().find(|row| row.0 == kind).expect("every kind is listed");
    let name = free_name(scenario, stem);
    scenario.nodes.push(NodeSpec {
        name: Some(name.clone()),
        count: replicas.clamp(replicas_min, REPLICAS_MAX) as u16,
        cpu,
        ..NodeSpec::default()
    });
    Source {
        class: name.clone(),
        nodes: Some(vec![name]),
        service: Some(Distribution::Exponential { mean }.into()),
        threads,
        binding: (kind == TierKind::Queue).then_some(Binding::Late),
        ..Source::default()
    }
}

fn kind_of(system: &TieredSystem, source: usize) -> TierKind {
    let callers = system.callers(source);
    let host = system.tiers[system.tier_of(source)].host.unwrap_or(source);
    let traits = TierTraits {
        has_cache: system.is_cache(source),
        has_threads: system.scenario.workload[host].threads.is_some(),
        has_clients: system.arrival_rate(source).is_some(),
        makes_calls: system.calls(source).next().is_some(),
        is_called_async: !callers.is_empty() && callers.iter().all(|(_, call)| call.is_async),
    };
    traits.kind()
}

/// Returns the first cache that answers `caller` with its misses.
fn look_aside_cache(system: &TieredSystem, caller: usize) -> Option<&str> {
    let lookup = system.calls(caller).find(|call| {
        !call.is_async && system.is_cache(call.callee) && system.calls(call.callee).next().is_none()
    });
    Some(system.class(lookup?.callee))
}

/// Gives keys to the clients that have none, and returns the largest number of keys.
fn ensure_keys(scenario: &mut Scenario, system: &TieredSystem) -> u32 {
    let mut count = 1;
    for index in system.entry_sources() {
        let source = &mut scenario.workload[index];

        if source.key.is_none() {
            let keys = source.keys.get_or_insert(Keys { count: KEY_COUNT, skew: 0.0 });
            count = keys.count.max(count);
        }
    }
    count
}

/// Returns `stem`, with a suffix if a class or a node group has that name.
fn free_name(scenario: &Scenario, stem: &str) -> String {
    // Use the 25 letters from `b` to `z`, because a name that ends with a digit could clash with a
    // replica of another tier.
    let suffixed = (0..).map(|n| {
        format!("{stem}-{}", char::from(b'b' + (n % 25) as u8).to_string().repeat(1 + n / 25))
    });
    let is_free = |name: &String| {
        scenario.workload.iter().all(|it| it.class != *name)
            && scenario.nodes.iter().all(|it| it.name.as_ref() != Some(name))
    };
    std::iter::once(stem.to_owned())
        .chain(suffixed)
        .find(is_free)
        .expect("the sequence of suffixes is infinite")
}
