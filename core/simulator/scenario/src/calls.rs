//! Calls between the tiers of a service: how a workload source, which generates the tasks of one
//! class, lists them, and the graph that they form.

use crate::check::{CheckResult, common::check_range};
use crate::{DEFAULT_CLASS, Problem, Scenario, is_default, is_one, one};
use serde::de::{self, value::MapAccessDeserializer, value::SeqAccessDeserializer};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::collections::BTreeMap;
use std::fmt;
use switchyard_base::order::CollectOrdered as _;
use switchyard_text::{Message, message, phrase};

/// Maximum number of tiers in a call chain.
const LAYERS_MAX: usize = 32;
/// Maximum number of calls that one request can cause, excluding retries. Without a limit, tiers
/// that each call the next twice would cause billions.
const FAN_OUT_MAX: usize = 1_000;
/// Maximum number of threads of a replica, or of connections in a pool.
pub(crate) const POOL_SIZE_MAX: f64 = 100_000.0;

/// Call to another class, which may be written as its name alone.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "Call"))]
#[serde(deny_unknown_fields, remote = "Self")]
#[non_exhaustive]
pub struct Call {
    /// Class that is called.
    pub class: String,
    /// Probability that a task makes the call, from 0 to 1. Default 1.
    #[serde(
        default = "one",
        skip_serializing_if = "is_one",
        deserialize_with = "switchyard_base::quantity::deserialize_any"
    )]
    #[cfg_attr(feature = "schema", schemars(schema_with = "switchyard_base::quantity::schema"))]
    pub probability: f64,
    /// Whether the call starts together with the adjacent calls in the list that are also parallel.
    /// Default false.
    #[serde(default, skip_serializing_if = "is_default")]
    pub parallel: bool,
    /// Size of each calling replica's connection pool for this call alone. Further calls wait in
    /// order of arrival, and the wait counts towards their timeout. Default: the call shares the
    /// `pool` of the called tier.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub connections: Option<u32>,
    /// Whether the caller goes on if the call fails; its answer then counts as degraded. Default
    /// false, but the call to a cache that `on_miss` names is always optional.
    #[serde(default, skip_serializing_if = "is_default")]
    pub optional: bool,
    /// Cache class that is called earlier in the list. This call is made only if that call missed
    /// or failed, and its success stores the key in that cache. Default: none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub on_miss: Option<String>,
    /// Whether the caller goes on without waiting for the result. Default false.
    #[serde(default, rename = "async", skip_serializing_if = "is_default")]
    pub is_async: bool,
}

impl Call {
    /// Creates a sequential call to `class` that every task makes.
    pub fn to(class: &str) -> Self {
        Self {
            class: class.to_owned(),
            probability: 1.0,
            parallel: false,
            connections: None,
            optional: false,
            on_miss: None,
            is_async: false,
        }
    }

    /// Returns whether the call sets nothing but its class.
    fn is_plain(&self) -> bool {
        *self == Self::to(&self.class)
    }

    /// Checks the call's own keys. The path of a problem is relative to the call.
    pub(crate) fn check(&self) -> CheckResult {
        check_range("probability", self.probability, 0.0, 1.0)?;
        check_range("connections", self.connections.unwrap_or(1).into(), 1.0, POOL_SIZE_MAX)
    }

    /// Splits `calls` into stages, each of which holds the calls that start together.
    pub(crate) fn stages(calls: &[Self]) -> impl Iterator<Item = &[Self]> {
        calls.chunk_by(|a, b| a.parallel && b.parallel)
    }
}

impl Serialize for Call {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.is_plain() {
            self.class.serialize(serializer)
        } else {
            Self::serialize(self, serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Call {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(CallVisitor)
    }
}

struct CallVisitor;

impl<'de> de::Visitor<'de> for CallVisitor {
    type Value = Call;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(
            phrase!("a class, or a map with class", "类别名，或含有 class 的映射").localised(),
        )
    }

    fn visit_str<E>(self, class: &str) -> Result<Call, E> {
        Ok(Call::to(class))
    }

    fn visit_map<M: de::MapAccess<'de>>(self, map: M) -> Result<Call, M::Error> {
        Call::deserialize(MapAccessDeserializer::new(map))
    }
}

/// The calls of a source, in the form in which they were written. It dereferences to their list.
#[derive(Clone, Debug, PartialEq)]
pub enum Calls {
    /// A single call, which is written without a list if it has only a class: `calls: db`.
    One(Call),
    /// A list of calls. An empty list declines the calls of the class's first source.
    List(Vec<Call>),
}

impl From<Vec<Call>> for Calls {
    /// Returns the shortest form of `calls`.
    fn from(calls: Vec<Call>) -> Self {
        match &calls[..] {
            [only] if only.is_plain() => Self::One(only.clone()),
            _ => Self::List(calls),
        }
    }
}

impl std::ops::Deref for Calls {
    type Target = [Call];

    fn deref(&self) -> &[Call] {
        match self {
            Self::One(call) => std::slice::from_ref(call),
            Self::List(calls) => calls,
        }
    }
}

impl std::ops::DerefMut for Calls {
    fn deref_mut(&mut self) -> &mut [Call] {
        match self {
            Self::One(call) => std::slice::from_mut(call),
            Self::List(calls) => calls,
        }
    }
}

impl Serialize for Calls {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::One(call) if call.is_plain() => call.class.serialize(serializer),
            _ => serializer.collect_seq(self.iter()),
        }
    }
}

impl<'de> Deserialize<'de> for Calls {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(CallsVisitor)
    }
}

struct CallsVisitor;

impl<'de> de::Visitor<'de> for CallsVisitor {
    type Value = Calls;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(phrase!("a class, or a list of calls", "类别名，或调用列表").localised())
    }

    fn visit_str<E>(self, class: &str) -> Result<Calls, E> {
        Ok(Calls::One(Call::to(class)))
    }

    fn visit_seq<A: de::SeqAccess<'de>>(self, list: A) -> Result<Calls, A::Error> {
        Vec::deserialize(SeqAccessDeserializer::new(list)).map(Calls::List)
    }
}

impl Scenario {
    /// Returns the calls that the tasks of the source at `index` make. A further source of a class
    /// may have those of the first.
    pub fn calls_of(&self, index: usize) -> &[Call] {
        self.workload[self.calls_origin(index)].listed_calls()
    }

    /// Returns the index of the source whose `calls` apply to the source at `index`.
    pub(crate) fn calls_origin(&self, index: usize) -> usize {
        if self.workload[index].calls.is_some() { index } else { self.class_origin(index) }
    }

    /// Returns the index of the source from which the source at `index` takes the nodes, calls,
    /// keys, timeout and retry that it does not set: the first of its class. Sources of the default
    /// class are unrelated, so each is its own origin.
    pub(crate) fn class_origin(&self, index: usize) -> usize {
        let class = &self.workload[index].class;
        if class == DEFAULT_CLASS {
            return index;
        }
        self.workload.iter().position(|other| other.class == *class).unwrap_or(index)
    }

    /// Returns the index of the source whose `key` or `keys` apply to the source at `index`.
    pub(crate) fn keys_origin(&self, index: usize) -> usize {
        let source = &self.workload[index];
        if source.key.is_some() || source.keys.is_some() { index } else { self.class_origin(index) }
    }

    /// Returns the index of the first source of each class, which receives the calls to the class.
    pub(crate) fn first_sources(&self) -> BTreeMap<&str, usize> {
        let sources = self.workload.iter().enumerate().rev();
        sources.map(|(index, source)| (source.class.as_str(), index)).collect_ordered()
    }
}

/// A [`Call`] whose names are replaced by indices.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ResolvedCall {
    /// The index of the called source.
    pub callee: usize,
    /// The probability that a request makes the call.
    pub probability: f64,
    /// The position in the caller's list of calls.
    pub position: usize,
    /// The size of each calling replica's connection pool.
    pub connections: Option<u32>,
    /// Whether the caller goes on if the call fails, because it is `optional` or has a fallback.
    pub is_optional: bool,
    /// Whether the caller goes on without waiting.
    pub is_async: bool,
    /// The position of the call to a cache that must have missed. Invariant: that call is
    /// synchronous and in an earlier stage.
    pub on_miss: Option<usize>,
}

/// Calls that begin together.
pub type CallStage = Vec<ResolvedCall>;

/// The graph of calls between workload sources. Invariant: it has no cycle.
#[derive(Clone, Debug, Default)]
pub struct CallGraph {
    /// The call stages of each source.
    pub stages: Vec<Vec<CallStage>>,
    /// The number of calls in the longest chain that leads to each source; 0 if nothing calls it.
    pub depths: Vec<usize>,
    /// The source indices in topological order: callers come before their callees.
    pub order: Vec<usize>,
}

impl CallGraph {
    /// Builds the graph.
    ///
    /// # Errors
    /// Returns an error if a class cannot be called, or the calls form a cycle or exceed a limit.
    pub fn new(scenario: &Scenario) -> Result<Self, Problem> {
        let sources = scenario.first_sources();
        let mut graph = Self { depths: vec![0; scenario.workload.len()], ..Self::default() };
        for caller in 0..scenario.workload.len() {
            graph.stages.push(resolve_stages(scenario, &sources, caller)?);
        }
        graph.sort(scenario)?;
        graph.check_size().map(|()| graph)
    }

    /// Returns the index and call probability of each source that `source` calls.
    pub fn callees(&self, source: usize) -> impl Iterator<Item = (usize, f64)> {
        self.stages[source].iter().flatten().map(|call| (call.callee, call.probability))
    }

    /// Returns the caller, callee and probability of every call, with callers before their callees.
    /// The probability is `None` behind a cache, because only a run tells how often that misses.
    pub fn flows(&self, scenario: &Scenario) -> Vec<(usize, usize, Option<f64>)> {
        let mut flows = Vec::new();
        for &caller in &self.order {
            for call in self.stages[caller].iter().flatten() {
                let is_known = call.on_miss.is_none() && scenario.workload[caller].cache.is_none();
                flows.push((caller, call.callee, is_known.then_some(call.probability)));
            }
        }
        flows
    }

    /// Finds `order` and `depths` by Kahn's algorithm.
    fn sort(&mut self, scenario: &Scenario) -> Result<(), Problem> {
        let mut caller_counts = vec![0_usize; self.stages.len()];
        for call in self.stages.iter().flatten().flatten() {
            caller_counts[call.callee] += 1;
        }

        let mut ready: Vec<_> =
            (0..caller_counts.len()).rev().filter(|source| caller_counts[*source] == 0).collect();
        while let Some(source) = ready.pop() {
            self.order.push(source);
            for &ResolvedCall { callee, .. } in self.stages[source].iter().flatten().rev() {
                self.depths[callee] = self.depths[callee].max(self.depths[source] + 1);
                caller_counts[callee] -= 1;
                if caller_counts[callee] == 0 {
                    ready.push(callee);
                }
            }
        }

        let unsorted = (0..caller_counts.len()).filter(|source| caller_counts[*source] > 0);
        let Some(first) = unsorted.clone().next() else { return Ok(()) };

        // Every unsorted source has an unsorted caller, so following the callers must end in a
        // cycle.
        let mut caller_of = vec![0; caller_counts.len()];
        for source in unsorted {
            for (callee, _) in self.callees(source) {
                caller_of[callee] = source;
            }
        }
        let start = (0..caller_counts.len()).fold(first, |source, _| caller_of[source]);

        let cycle = std::iter::successors(Some(caller_of[start]), |source| {
            (*source != start).then(|| caller_of[*source])
        });
        let mut classes: Vec<_> = [start]
            .into_iter()
            .chain(cycle)
            .map(|source| scenario.workload[source].class.as_str())
            .collect();
        classes.reverse();
        Err(problem(
            start,
            message!("the calls form a cycle: {}", "调用形成了环：{}", classes.join(" → ")),
        ))
    }

    fn check_size(&self) -> Result<(), Problem> {
        let mut fan_outs = vec![0; self.stages.len()];
        for &source in self.order.iter().rev() {
            fan_outs[source] = self.callees(source).map(|(callee, _)| 1 + fan_outs[callee]).sum();
            if fan_outs[source] > FAN_OUT_MAX {
                let count = fan_outs[source];
                return Err(problem(
                    source,
                    message!(
                        "one request leads to up to {count} calls: expected at most {FAN_OUT_MAX}",
                        "一个请求最多会引出 {count} 次调用，上限是 {FAN_OUT_MAX} 次"
                    ),
                ));
            }
            if self.depths[source] + 1 >= LAYERS_MAX && fan_outs[source] > 0 {
                return Err(problem(
                    source,
                    message!(
                        "a chain has at most {LAYERS_MAX} layers",
                        "调用链最多 {LAYERS_MAX} 层"
                    ),
                ));
            }
        }
        Ok(())
    }
}

/// Resolves the calls of the source at index `caller`. `sources` is [`Scenario::first_sources`].
fn resolve_stages(
    scenario: &Scenario,
    sources: &BTreeMap<&str, usize>,
    caller: usize,
) -> Result<Vec<CallStage>, Problem> {
    let calls = scenario.calls_of(caller);
    let mut stages: Vec<CallStage> = Vec::new();
    // The position of the latest finished call to each cache.
    let mut lookups = BTreeMap::new();
    let mut position = 0;

    for written in Call::stages(calls) {
        let mut stage = CallStage::new();
        for call in written {
            let callee = find_source(sources, &call.class).map_err(|text| problem(caller, text))?;
            if scenario.workload[callee].service.is_none() {
                let text = message!(
                    "a class that is called needs a service time: set service",
                    "被调用的类别需要 service"
                );
                return Err(problem(caller, text));
            }

            let on_miss = call.on_miss.as_deref().map(|cache| {
                lookups.get(cache).copied().ok_or_else(|| {
                    let path = format!("workload.{caller}.calls.{position}.on_miss");
                    Problem::new(path, explain_missing_lookup(scenario, sources, cache))
                })
            });
            stage.push(ResolvedCall {
                callee,
                probability: call.probability,
                position,
                connections: call.connections,
                is_optional: call.optional,
                is_async: call.is_async,
                on_miss: on_miss.transpose()?,
            });
            position += 1;
        }

        for call in &stage {
            if !call.is_async && scenario.workload[call.callee].cache.is_some() {
                lookups.insert(scenario.workload[call.callee].class.as_str(), call.position);
            }
        }
        stages.push(stage);
    }

    // A call with `on_miss` is the fallback for a cache that fails.
    let backed: Vec<usize> = stages.iter().flatten().filter_map(|call| call.on_miss).collect();
    for call in stages.iter_mut().flatten() {
        call.is_optional |= backed.contains(&call.position);
    }
    Ok(stages)
}

/// Returns the index of the first source of `class`. `sources` is [`Scenario::first_sources`].
pub(crate) fn find_source(sources: &BTreeMap<&str, usize>, class: &str) -> Result<usize, Message> {
    sources
        .get(class)
        .copied()
        .ok_or_else(|| message!("there is no class {class:?}", "没有类别“{class}”"))
}

fn explain_missing_lookup(
    scenario: &Scenario,
    sources: &BTreeMap<&str, usize>,
    cache: &str,
) -> Message {
    match find_source(sources, cache) {
        Err(message) => message,
        Ok(index) if scenario.workload[index].cache.is_none() => message!(
            "class {cache:?} never misses, because it has no cache: set workload.{index}.cache",
            "类别“{cache}”没有缓存，也就不会未命中：请设置 workload.{index}.cache"
        ),
        Ok(_) => message!(
            "this call needs the answer of {cache:?}: call that class earlier in the list, neither \
             async nor in parallel with this call",
            "这次调用需要“{cache}”的应答：请在列表中先调用该类别，且不能异步，也不能与这次调用并行"
        ),
    }
}

fn problem(source: usize, message: Message) -> Problem {
    Problem::new(format!("workload.{source}.calls"), message)
}
