//! Offered load: the tasks' demand divided by the nodes' capacity, and a scenario rescaled to
//! another load.
//!
//! The load ρ is the mean number of processors that the tasks would keep busy on nodes of speed 1,
//! divided by the number of processors weighted by their speed. It uses the arrival rates of the
//! workload's task sources, the calls that their tasks make, and the nodes at the start. If sources
//! are active at different times or are pinned to nodes, ρ is that of the busiest time and the
//! busiest set of nodes. A source with a `limit` is active until it is expected to reach it.
//! Crashes, submissions and `set_load` in the scenario's script affect every run but not ρ.
//! Retries, memory and disk are ignored.

use std::cell::LazyCell;
use switchyard_base::clock::{Duration, Time};
use switchyard_scenario::Arrivals;
use switchyard_scenario::model::{Model, SourceModel};
use switchyard_scenario::{Problem, Scenario};
use switchyard_text::{Phrase, phrase};

const CALLED_CLASS: Phrase = phrase!(
    "this class is only called, and tiers have no single load: vary the rate of the arrivals with \
     switchyard sweep",
    "这个类别只被调用，而多层系统没有统一的负载：请用 switchyard sweep 改变到达速率"
);

const CALL_BEHIND_CACHE: Phrase = phrase!(
    "only a run tells how often this class is called, because that depends on a cache: vary the \
     rate of the arrivals with switchyard sweep",
    "这个类别被调用的频率取决于缓存，只有运行后才知道：请用 switchyard sweep 改变到达速率"
);

const LIMIT_CUTS_TABLE: Phrase = phrase!(
    "the limit ends this source before its table of rates does, so the run would have another \
     load: use `end` in place of `limit`",
    "这个来源在速率表结束之前就达到了上限，实际负载会与要求的不同：请用 `end` 代替 `limit`"
);

const INTERVAL_TOO_SHORT: Phrase = phrase!(
    "this load needs an interval between two whole microseconds, which a scenario cannot hold: \
     use poisson arrivals, or change the load with a step set_load",
    "这个负载所需的到达间隔不是整数微秒，场景中无法表示：请改用 poisson 到达，或用 set_load 步骤改变负载"
);

/// The fraction by which rounding an interval to whole microseconds may change its rate.
const ROUNDING_TOLERANCE: f64 = 0.002;

/// The fraction by which a limit may change the mean rate of a table.
const RATE_TOLERANCE: f64 = 0.05;

/// The maximum number of sets of nodes for which unions are formed. Further unions are not
/// examined.
const NODE_SETS_MAX: usize = 64;

/// A set of the initial workers, as a flag for each.
type NodeSet = Vec<bool>;

/// Returns the offered load ρ of a run.
///
/// # Errors
/// Returns an error if a source lacks `arrivals` or `service` (a list of tasks has no rate), if a
/// service time has no mean, if there are no sources or no nodes, or if the tasks need no CPU.
pub fn offered_load(model: &Model) -> Result<f64, Problem> {
    peak_load(model, 1.0)
}

/// Returns the factor by which the arrivals must be scaled for the load to be `rho`.
pub(super) fn factor_for_load(model: &Model, rho: f64) -> Result<f64, Problem> {
    // Faster sources reach their limits sooner, so fewer overlap and the factor must rise further.
    let mut load = peak_load(model, 0.0)?;
    loop {
        let lower = peak_load(model, rho / load)?;
        if lower >= load {
            check_limited_tables(model, rho / load)?;
            return Ok(rho / load);
        }
        load = lower;
    }
}

/// Checks that each source with a table of rates has the rate that the load assumes, although its
/// limit may end it early at `factor` times its rates.
fn check_limited_tables(model: &Model, factor: f64) -> Result<(), Problem> {
    for source in model.sources() {
        let (Some(limit @ 1..), Some(table), Some(rate)) =
            (source.limit, source.rate_table(), source.mean_rate())
        else {
            continue;
        };

        let start = source.start;
        let reached_at = start + Duration((limit as f64 / (rate * factor) * 1e6) as u64);
        let has_rate = match source.end.into_iter().chain(model.until).min() {
            Some(end) => {
                reached_at >= end
                    || (table.mean_rate(start, reached_at) - rate).abs() <= RATE_TOLERANCE * rate
            }
            // Without an end, the load assumes the peak rate.
            None => {
                let peak = table.rows.iter().find(|row| row.rate >= rate);
                peak.is_none_or(|row| !has_reached_limit(source, row.at, factor))
            }
        };
        if !has_rate {
            return Err(problem(source.path("limit"), LIMIT_CUTS_TABLE));
        }
    }
    Ok(())
}

/// Returns the load at the scenario's own rates, with each source active for as long as it would be
/// with `factor` times as many arrivals.
fn peak_load(model: &Model, factor: f64) -> Result<f64, Problem> {
    if !model.has_sources() {
        return Err(problem(
            "workload".to_owned(),
            phrase!(
                "there are no tasks, so there is no load to change",
                "没有任务，所以没有负载可以改变"
            ),
        ));
    }

    let phases = demands_by_phase(model, factor)?;
    let tier_nodes = nodes_by_tier(model);
    let mut peak = 0.0_f64;
    for nodes in bottleneck_candidates(&tier_nodes) {
        let is_confined: Vec<_> = tier_nodes.iter().map(|tier| is_subset(tier, &nodes)).collect();
        let capacity = capacity(model, |worker| nodes[worker]);
        for demands in &phases {
            let sources = model.sources().filter(|source| is_confined[source.tier_index()]);
            let demand: f64 = sources.map(|source| demands[source.index()]).sum();
            peak = peak.max(demand / capacity);
        }
    }
    checked_load(model, peak)
}

/// Returns the load that `source` alone offers to all nodes, if it has one.
pub fn source_load(model: &Model, source: SourceModel) -> Option<f64> {
    checked_load(model, source_demand(source, source.mean_rate()).ok()? / capacity(model, |_| true))
        .ok()
}

/// Returns the demand of each source, for each time at which a source starts.
fn demands_by_phase(model: &Model, factor: f64) -> Result<Vec<Vec<f64>>, Problem> {
    let mut starts: Vec<Time> = Vec::new();
    for source in model.sources() {
        let start = source.start;
        if !starts.contains(&start) && model.until.is_none_or(|until| start < until) {
            starts.push(start);
        }
    }

    let graph = model.call_graph();
    let mut phases = Vec::new();
    for now in starts {
        let is_active = |source: SourceModel| {
            source.start <= now
                && source.end.is_none_or(|end| now < end)
                && !has_reached_limit(source, now, factor)
        };
        let mut rates: Vec<_> = model
            .sources()
            .map(|source| source.mean_rate().map(|rate| if is_active(source) { rate } else { 0.0 }))
            .collect();

        // Callers come before their callees.
        for &caller in &graph.order {
            for call in graph.stages[caller].iter().flatten() {
                let caller_rate = rates[caller].unwrap_or(0.0);
                let Some(rate) = &mut rates[call.callee] else { continue };
                if call.on_miss.is_some() || model.source(caller).cache().is_some() {
                    return Err(problem(format!("workload.{}", call.callee), CALL_BEHIND_CACHE));
                }
                *rate += caller_rate * call.probability;
            }
        }

        let demands = model.sources().zip(rates).map(|(source, rate)| source_demand(source, rate));
        phases.push(demands.collect::<Result<_, _>>()?);
    }
    Ok(phases)
}

/// Returns whether `source` is expected to have sent all its tasks by `now`, at `factor` times its
/// rate.
fn has_reached_limit(source: SourceModel, now: Time, factor: f64) -> bool {
    let Some(limit) = source.limit else { return false };
    let rate = match source.arrivals.as_ref() {
        Some(Arrivals::Table(table)) => table.mean_rate(source.start, now),
        _ => source.mean_rate().unwrap_or(0.0),
    };
    rate * factor * now.since(source.start).as_secs_f64() >= limit as f64
}

/// Returns the workers that each tier may use. A tier that names no initial worker gets them all.
fn nodes_by_tier(model: &Model) -> Vec<NodeSet> {
    let count: usize = model.nodes.iter().map(|spec| usize::from(spec.count)).sum();
    let index = LazyCell::new(|| model.node_index());
    let mut sets = Vec::new();
    for tier in &model.tiers().tiers {
        let mut nodes = vec![false; count];
        for selector in &tier.nodes {
            for worker in index.select_all(std::slice::from_ref(selector)) {
                nodes[worker] = true;
            }
        }
        if !nodes.contains(&true) {
            nodes.fill(true);
        }
        sets.push(nodes);
    }
    sets
}

/// Returns the sets of nodes that may be the busiest: those of the tiers, and the unions of those
/// that overlap. A union of disjoint sets is never busier than both.
fn bottleneck_candidates(tier_nodes: &[NodeSet]) -> Vec<NodeSet> {
    let mut sets = Vec::new();
    for nodes in tier_nodes {
        if !sets.contains(nodes) {
            sets.push(nodes.clone());
        }
    }

    let mut next = 0;
    while next < sets.len() && sets.len() < NODE_SETS_MAX {
        for earlier in 0..next {
            let pairs = || sets[earlier].iter().zip(&sets[next]);
            let union: NodeSet = pairs().map(|(a, b)| *a || *b).collect();
            if pairs().any(|(a, b)| *a && *b) && !sets.contains(&union) {
                sets.push(union);
            }
        }
        next += 1;
    }
    sets
}

fn is_subset(part: &[bool], whole: &[bool]) -> bool {
    part.iter().zip(whole).all(|(in_part, in_whole)| !in_part || *in_whole)
}

/// Returns the mean number of processors that `rate` tasks of `source` per second keep busy.
fn source_demand(source: SourceModel, rate: Option<f64>) -> Result<f64, Problem> {
    let index = source.index();
    let source_problem =
        |path: &str, message: Phrase| problem(format!("workload.{index}{path}"), message);
    if source.arrivals.is_none() && source.think.is_none() && source.tasks.is_empty() {
        return Err(source_problem("", CALLED_CLASS));
    }
    let (Some(rate), Some(service)) = (rate, source.service.as_ref()) else {
        return Err(source_problem(
            "",
            phrase!(
                "the tasks of this source are written out, and only drawn arrivals have a \
                 rate to change",
                "这个来源的任务是逐个列出的，只有随机到达才有可以改变的速率"
            ),
        ));
    };
    let work = service.mean_micros().ok_or_else(|| {
        source_problem(
            ".service",
            phrase!("work has no mean, so there is no load", "工作量没有平均值，所以没有负载"),
        )
    })?;
    Ok(rate * work / 1e6 * source.cpu.unwrap_or(1.0))
}

fn problem(path: String, message: Phrase) -> Problem {
    Problem { path, message: message.into() }
}

/// Returns the processors, weighted by their speed, of the initial workers that `is_included`.
fn capacity(model: &Model, is_included: impl Fn(usize) -> bool) -> f64 {
    let mut capacity = 0.0;
    let mut first = 0;
    for spec in &model.nodes {
        let end = first + usize::from(spec.count);
        let count = (first..end).filter(|worker| is_included(*worker)).count();
        capacity += count as f64 * spec.cpu * spec.speed;
        first = end;
    }
    capacity
}

/// Returns `load`, or an error if there are no nodes or no demand.
fn checked_load(model: &Model, load: f64) -> Result<f64, Problem> {
    match (capacity(model, |_| true) > 0.0, load > 0.0) {
        (false, _) => Err(problem(
            "nodes".to_owned(),
            phrase!("there are no nodes to be loaded", "没有可以承担负载的节点"),
        )),
        (_, false) => Err(problem(
            "workload".to_owned(),
            phrase!(
                "the tasks need no processor, so there is no load to change",
                "任务不需要处理器，所以没有负载可以改变"
            ),
        )),
        _ => Ok(load),
    }
}

/// Returns `scenario` with the arrivals of all sources scaled by the same factor, so that its load
/// is `rho`.
///
/// # Errors
/// Returns an error if [`offered_load`] does, or if the scaled arrivals are out of range or too
/// close together for whole microseconds.
pub fn scale_to_load(scenario: &Scenario, rho: f64) -> Result<Scenario, Problem> {
    scale_arrivals(scenario, factor_for_load(&Model::new(scenario), rho)?)
}

/// Returns `scenario` with `factor` times as many arrivals.
pub(super) fn scale_arrivals(scenario: &Scenario, factor: f64) -> Result<Scenario, Problem> {
    let mut scaled = scenario.clone();
    for (index, source) in scaled.workload.iter_mut().enumerate() {
        if let Some(arrivals) = &mut source.arrivals {
            let rate = arrivals.mean_rate(Time::ZERO, None) * factor;
            *arrivals = arrivals.with_rate_scaled(factor);
            arrivals.check().map_err(|(param, message)| Problem {
                path: format!("workload.{index}.arrivals.{param}"),
                message,
            })?;
            if (arrivals.mean_rate(Time::ZERO, None) - rate).abs() > ROUNDING_TOLERANCE * rate {
                return Err(problem(format!("workload.{index}.arrivals"), INTERVAL_TOO_SHORT));
            }
        }
    }
    Ok(scaled)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scenario(nodes: &str, workload: &str) -> Scenario {
        Scenario::parse(&format!("version: 1\nuntil: 1h\nnodes: {nodes}\nworkload: {workload}"))
            .unwrap()
    }

    const MIXED_WORKLOAD: &str =
        "[{arrivals: {poisson: {rate: 2}}, service: {exponential: {mean: 1500ms}}, cpu: 2},
        {arrivals: {deterministic: {every: 500ms}}, service: {uniform: {low: 1s, high: 2s}}}]";

    #[test]
    fn load_is_demand_divided_by_capacity() {
        // The demand is 2 × 1.5 × 2 + 2 × 1.5, and the capacity is 2 × 2 × 0.5 + 4 × 2.
        let mixed =
            scenario("[{count: 2, cpu: 2, speed: 0.5}, {cpu: 4, speed: 2}]", MIXED_WORKLOAD);
        assert_eq!(offered_load(&Model::new(&mixed)), Ok(9.0 / 10.0));
        let pareto =
            "[{arrivals: {poisson: {rate: 0.1}}, service: {pareto: {scale: 1s, shape: 2}}}]";
        assert!(
            (offered_load(&Model::new(&scenario("[{}]", pareto))).unwrap() - 0.2).abs() < 1e-12
        );
    }

    #[test]
    fn load_counts_calls_and_is_that_of_the_busiest_time_and_nodes() {
        let nodes = "[{name: a}, {name: b}, {name: c}, {name: d}]";
        for (first, second, expected) in [
            ("end: 10s", "start: 10s", 0.25),
            ("end: 11s", "start: 10s", 0.5),
            ("start: 0s", "start: 2h", 0.25),
            ("limit: 5", "start: 10s", 0.25),
            ("limit: 20", "start: 10s", 0.5),
            ("calls: y", "start: 0s", 0.75),
            ("calls: y, end: 10s", "start: 10s", 0.5),
            ("nodes: [a]", "start: 0s", 1.0),
            ("nodes: [a]", "nodes: [a]", 2.0),
            ("nodes: [a, b]", "nodes: [c, d]", 0.5),
            ("nodes: [a, b]", "nodes: [b, c]", 2.0 / 3.0),
        ] {
            let tasks = "arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}";
            let workload =
                format!("[{{class: x, {tasks}, {first}}}, {{class: y, {tasks}, {second}}}]");
            assert_eq!(
                offered_load(&Model::new(&scenario(nodes, &workload))),
                Ok(expected),
                "{workload}"
            );
        }
    }

    #[test]
    fn a_scaled_scenario_has_the_load_that_was_asked_for() {
        let mixed = scenario("[{count: 4, cpu: 2}]", MIXED_WORKLOAD);
        for rho in [0.1, 0.5, 0.95, 2.0] {
            let scaled = scale_to_load(&mixed, rho).unwrap();
            assert!((offered_load(&Model::new(&scaled)).unwrap() - rho).abs() < 1e-5, "{rho}");
            assert_eq!(scaled.check(), Ok(()));
        }
    }

    #[test]
    fn undefined_load_is_an_error_with_a_path() {
        let error_for = |nodes: &str, workload: &str| {
            offered_load(&Model::new(&scenario(nodes, workload))).unwrap_err().to_string()
        };

        assert_eq!(
            error_for(
                "[{}]",
                "[{arrivals: {poisson: {rate: 1}}, service: {fixed: 1s}}, {tasks: [{work: 1s}]}]"
            ),
            "workload.1: the tasks of this source are written out, and only drawn arrivals have a rate to change"
        );
        assert_eq!(
            error_for(
                "[{}]",
                "[{arrivals: {poisson: {rate: 1}}, service: {pareto: {scale: 1s, shape: 1}}}]"
            ),
            "workload.0.service: work has no mean, so there is no load"
        );
        assert_eq!(
            error_for("[{}]", "[]"),
            "workload: there are no tasks, so there is no load to change"
        );
        assert_eq!(
            error_for("[{}]", "[{arrivals: {poisson: {rate: 1}}, service: {fixed: 0s}}]"),
            "workload: the tasks need no processor, so there is no load to change"
        );

        let fast =
            scenario("[{}]", "[{arrivals: {deterministic: {every: 1us}}, service: {fixed: 1us}}]");
        assert_eq!(
            scale_to_load(&fast, 3.0).unwrap_err().to_string(),
            "workload.0.arrivals.every: every is 0: expected a length of time above 0"
        );
        let brief =
            scenario("[{}]", "[{arrivals: {deterministic: {every: 10us}}, service: {fixed: 2us}}]");
        assert_eq!(scale_to_load(&brief, 0.8).unwrap_err().path, "workload.0.arrivals");
        assert!(scale_to_load(&brief, 0.5).is_ok());
    }
}
