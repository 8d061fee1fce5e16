//! Offered load: the tasks' demand divided by the nodes' capacity, and a scenario rescaled to
//! another load.
//!
//! The load ρ is the mean number of processors that the tasks would keep busy on nodes of speed 1,
//! divided by the number of processors weighted by their speed. It uses the arrival rates of the
//! workload's task sources while they are active, and the nodes at the start. Crashes and
//! submissions in the scenario's script affect every run but not ρ. Memory and disk are ignored.

use switchyard_scenario::model::{Model, SourceModel};
use switchyard_scenario::{NodeSpec, Problem, Scenario};
use switchyard_text::{Phrase, phrase};

const CALLED_CLASS: Phrase = phrase!(
    "this class is only called, and tiers have no single load: vary the rate of the arrivals with \
     switchyard sweep",
    "这个类别只被调用，而多层系统没有统一的负载：请用 switchyard sweep 改变到达速率"
);

/// Returns the offered load ρ of `scenario`.
///
/// # Errors
/// Returns an error if a source lacks `arrivals` or `service` (a list of tasks has no rate), if a
/// service time has no mean, if there are no sources or no nodes, or if the tasks need no CPU.
pub fn offered_load(scenario: &Scenario) -> Result<f64, Problem> {
    model_load(&Model::from_scenario(scenario))
}

/// Returns the offered load ρ of a run.
///
/// # Errors
/// Returns an error if the run has no load, as for [`offered_load`].
pub fn model_load(model: &Model) -> Result<f64, Problem> {
    if !model.has_sources() {
        return Err(problem(
            "workload".to_owned(),
            phrase!(
                "there are no tasks, so there is no load to change",
                "没有任务，所以没有负载可以改变"
            ),
        ));
    }
    load_of_demand(model, model.sources().map(source_demand).sum::<Result<f64, _>>()?)
}

/// Returns the load that `source` alone offers to all nodes, if it has one.
pub fn source_load(model: &Model, source: SourceModel) -> Option<f64> {
    load_of_demand(model, source_demand(source).ok()?).ok()
}

/// Returns the mean number of processors that the tasks of `source` keep busy.
fn source_demand(source: SourceModel) -> Result<f64, Problem> {
    let index = source.index();
    let source_problem =
        |path: &str, message: Phrase| problem(format!("workload.{index}{path}"), message);
    if source.arrivals().is_none() && source.think().is_none() && source.tasks().is_empty() {
        return Err(source_problem("", CALLED_CLASS));
    }
    let (Some(rate), Some(service)) = (source.mean_rate(), source.service()) else {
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
    Ok(rate * work / 1e6 * source.cpu().unwrap_or(1.0))
}

fn problem(path: String, message: Phrase) -> Problem {
    Problem { path, message: message.into() }
}

fn load_of_demand(model: &Model, demand: f64) -> Result<f64, Problem> {
    let node_capacity = |node: &NodeSpec| f64::from(node.count) * node.cpu * node.speed;
    let capacity: f64 = model.nodes().iter().map(node_capacity).sum();
    match (capacity > 0.0, demand > 0.0) {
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
        _ => Ok(demand / capacity),
    }
}

/// Returns `scenario` with the arrivals of all sources scaled by the same factor, so that its load
/// is `rho`.
///
/// # Errors
/// Returns an error if [`offered_load`] does, or if the scaled arrivals are out of range.
pub fn scale_to_load(scenario: &Scenario, rho: f64) -> Result<Scenario, Problem> {
    scale_arrivals(scenario, rho / offered_load(scenario)?)
}

/// Returns `scenario` with `factor` times as many arrivals.
pub(super) fn scale_arrivals(scenario: &Scenario, factor: f64) -> Result<Scenario, Problem> {
    let mut scaled = scenario.clone();
    for (index, source) in scaled.workload.iter_mut().enumerate() {
        if let Some(arrivals) = &mut source.arrivals {
            *arrivals = arrivals.with_rate_scaled(factor);
            arrivals.check().map_err(|(param, message)| Problem {
                path: format!("workload.{index}.arrivals.{param}"),
                message,
            })?;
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
        assert_eq!(offered_load(&mixed), Ok(9.0 / 10.0));
        let pareto =
            "[{arrivals: {poisson: {rate: 0.1}}, service: {pareto: {scale: 1s, shape: 2}}}]";
        assert!((offered_load(&scenario("[{}]", pareto)).unwrap() - 0.2).abs() < 1e-12);
    }

    #[test]
    fn a_scaled_scenario_has_the_load_that_was_asked_for() {
        let mixed = scenario("[{count: 4, cpu: 2}]", MIXED_WORKLOAD);
        for rho in [0.1, 0.5, 0.95, 2.0] {
            let scaled = scale_to_load(&mixed, rho).unwrap();
            assert!((offered_load(&scaled).unwrap() - rho).abs() < 1e-5, "{rho}");
            assert_eq!(scaled.check(), Ok(()));
        }
    }

    #[test]
    fn undefined_load_is_an_error_with_a_path() {
        let error_for = |nodes: &str, workload: &str| {
            offered_load(&scenario(nodes, workload)).unwrap_err().to_string()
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
    }
}
