//! Mapping heuristics for independent tasks on heterogeneous machines, with each task's time on
//! each machine known.
//!
//! Maheswaran, Ali, Siegel, Hensgen and Freund, *Dynamic Mapping of a Class of Independent Tasks
//! onto Heterogeneous Computing Systems* (1999), sections 3 and 4; Braun et al. (2001) compare the
//! rules. The immediate rules take tasks in input order, and the batch rules choose among all
//! remaining tasks. On identical machines, minimum completion time is Graham's list scheduling,
//! which is within 4/3 − 1/(3m) of the optimum if the longest task comes first. Ties go to the
//! lowest task or machine index. Arrivals during a batch are not modelled.

use super::machine::{MachinePlan, ONE_PROCESSOR};
use switchyard_base::ids::Resources;

/// A heuristic that chooses the next task and its machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// Opportunistic load balancing: each task in turn goes to the machine that is free first.
    Opportunistic,
    /// Each task in turn goes to the machine that runs it fastest.
    MinimumExecutionTime,
    /// Each task in turn goes to the machine that finishes it first.
    MinimumCompletionTime,
    /// The task that can finish first goes next, to the machine that finishes it first.
    MinMin,
    /// The task whose earliest finish is latest goes next, to the machine that finishes it first.
    MaxMin,
    /// A machine that is the first choice of several tasks goes to the task that would lose most
    /// with its second choice. Each machine takes at most one task per round, and the other tasks
    /// wait for the next round.
    Sufferage,
}

/// An assignment of tasks to machines, with the resulting times.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mapping {
    /// The machine of each task.
    pub machine: Vec<usize>,
    /// The finish time of each task.
    pub finish: Vec<u64>,
    /// The time at which each machine becomes free.
    pub ready: Vec<u64>,
}

impl Mapping {
    /// Returns the time at which the last machine becomes free.
    pub fn makespan(&self) -> u64 {
        self.ready.iter().copied().max().unwrap_or(0)
    }
}

/// A mapping that is being built.
struct PartialMapping<'a> {
    time: &'a [Vec<u64>],
    demand: &'a [Resources],
    plans: Vec<MachinePlan>,
    machine: Vec<usize>,
    finish: Vec<u64>,
}

impl PartialMapping<'_> {
    fn assign(&mut self, task: usize, machine: usize) {
        self.machine[task] = machine;
        self.finish[task] = self.plans[machine].add(&self.demand[task], self.time[task][machine]);
    }

    fn completion(&self, task: usize, machine: usize) -> u64 {
        self.plans[machine].ready_time(&self.demand[task]) + self.time[task][machine]
    }

    /// Returns the earliest finish time of `task`, and the machine that achieves it.
    fn earliest_finish(&self, task: usize) -> (u64, usize) {
        let machines =
            (0..self.plans.len()).map(|machine| (self.completion(task, machine), machine));
        machines.min().expect("there is a machine")
    }

    /// Returns the earliest finish time that `task` would have if it needed only `demand`.
    fn earliest_finish_with(&self, task: usize, demand: &Resources) -> u64 {
        let machines = self.plans.iter().zip(&self.time[task]);
        machines.map(|(plan, time)| plan.ready_time(demand) + time).min().unwrap_or(0)
    }

    /// Returns the smallest demand for each resource among the tasks.
    fn min_demand(&self) -> Resources {
        self.demand.iter().copied().reduce(Resources::min_of_each).unwrap_or_default()
    }

    /// Returns how much later `task` would finish on its second-best machine.
    fn sufferage(&self, task: usize, (first, chosen): (u64, usize)) -> u64 {
        let others = (0..self.plans.len()).filter(|&machine| machine != chosen);
        others
            .map(|machine| self.completion(task, machine))
            .min()
            .map_or(0, |second| second - first)
    }
}

/// Maps tasks to machines by `rule`. `time[task][machine]` is the execution time, and
/// `ready[machine]` is when the machine becomes free. There must be at least one machine, and the
/// sum of all times must fit in 64 bits.
///
/// ```
/// # mod switchyard { pub use switchyard_algorithms::optimize; }
/// use switchyard::optimize::list::{Rule, map_tasks};
/// let time = [[1, 9], [2, 9], [9, 8]].map(Vec::from);
/// assert_eq!(map_tasks(Rule::MinMin, &time, &[0, 0]).machine, [0, 0, 1]);
/// assert_eq!(map_tasks(Rule::Opportunistic, &time, &[0, 0]).makespan(), 10);
/// ```
pub fn map_tasks(rule: Rule, time: &[Vec<u64>], ready: &[u64]) -> Mapping {
    let plans = ready.iter().map(|ready| MachinePlan::new(ONE_PROCESSOR, *ready)).collect();
    map_with_demands(rule, time, &vec![ONE_PROCESSOR; time.len()], plans)
}

/// Maps tasks like [`map_tasks`], to machines that run as many tasks at once as their capacity
/// allows. `demand` has the resources that each task needs.
pub fn map_with_demands(
    rule: Rule,
    time: &[Vec<u64>],
    demand: &[Resources],
    plans: Vec<MachinePlan>,
) -> Mapping {
    let tasks = time.len();
    let machines = plans.len();
    let mut mapping =
        PartialMapping { time, demand, plans, machine: vec![0; tasks], finish: vec![0; tasks] };
    let lowest =
        |key: &dyn Fn(usize) -> u64| (0..machines).min_by_key(|&machine| key(machine)).unwrap_or(0);

    match rule {
        Rule::Opportunistic => {
            for (task, demand) in demand.iter().enumerate() {
                let machine = lowest(&|machine| mapping.plans[machine].ready_time(demand));
                mapping.assign(task, machine);
            }
        }
        Rule::MinimumExecutionTime => {
            for (task, time) in time.iter().enumerate() {
                mapping.assign(task, lowest(&|machine| time[machine]));
            }
        }
        Rule::MinimumCompletionTime => {
            for task in 0..tasks {
                let (_, machine) = mapping.earliest_finish(task);
                mapping.assign(task, machine);
            }
        }
        Rule::MinMin | Rule::MaxMin => assign_min_min_or_max_min(rule, &mut mapping),
        Rule::Sufferage => {
            let mut remaining: Vec<usize> = (0..tasks).collect();
            while !remaining.is_empty() {
                remaining = sufferage_round(&mut mapping, &remaining);
            }
        }
    }

    let ready = mapping.plans.iter().map(MachinePlan::idle_time).collect();
    Mapping { machine: mapping.machine, finish: mapping.finish, ready }
}

fn assign_min_min_or_max_min(rule: Rule, mapping: &mut PartialMapping) {
    let min_demand = mapping.min_demand();
    let mut remaining: Vec<usize> = (0..mapping.time.len()).collect();
    while !remaining.is_empty() {
        let finish = |index: &usize| {
            let task = remaining[*index];
            // Max-min must not take a wide task for a long one because it waits for room. That task
            // would keep the others waiting, and lose its rank as soon as it could start.
            let demand = if rule == Rule::MaxMin { &min_demand } else { &mapping.demand[task] };
            mapping.earliest_finish_with(task, demand)
        };
        let next = match rule {
            Rule::MaxMin => (0..remaining.len()).rev().max_by_key(finish),
            _ => (0..remaining.len()).min_by_key(finish),
        };
        let task = remaining.remove(next.expect("a task remains"));
        let (_, machine) = mapping.earliest_finish(task);
        mapping.assign(task, machine);
    }
}

/// Runs one round of the sufferage heuristic, which gives each machine at most one task. Returns
/// the unassigned tasks.
fn sufferage_round(mapping: &mut PartialMapping, remaining: &[usize]) -> Vec<usize> {
    let mut claims: Vec<Option<(u64, usize)>> = vec![None; mapping.plans.len()];
    for &task in remaining {
        let (finish, machine) = mapping.earliest_finish(task);
        let sufferage = mapping.sufferage(task, (finish, machine));
        let claim = &mut claims[machine];
        if claim.is_none_or(|(current, _)| current < sufferage) {
            *claim = Some((sufferage, task));
        }
    }
    for (machine, claim) in claims.iter().enumerate() {
        if let Some((_, task)) = *claim {
            mapping.assign(task, machine);
        }
    }
    let is_assigned = |task: &usize| claims.iter().flatten().any(|(_, winner)| winner == task);
    remaining.iter().copied().filter(|task| !is_assigned(task)).collect()
}

#[cfg(test)]
mod tests {
    use super::{Rule, map_tasks};

    /// The expected values were calculated by hand.
    #[test]
    fn rules_give_the_same_tasks_to_different_machines() {
        let times = [[4, 6, 9], [3, 5, 8], [7, 2, 6], [5, 5, 5], [9, 3, 2]].map(Vec::from);
        let rules = [
            (Rule::Opportunistic, vec![0, 1, 2, 0, 1], 9),
            (Rule::MinimumExecutionTime, vec![0, 0, 1, 0, 2], 12),
            (Rule::MinimumCompletionTime, vec![0, 1, 2, 0, 1], 9),
            (Rule::MinMin, vec![0, 0, 1, 1, 2], 7),
            (Rule::MaxMin, vec![1, 0, 2, 0, 2], 8),
            (Rule::Sufferage, vec![0, 0, 1, 1, 2], 7),
        ];
        for (rule, machine, makespan) in rules {
            let mapping = map_tasks(rule, &times, &[0, 0, 0]);
            assert_eq!(&mapping.machine, &machine, "{rule:?}");
            assert_eq!(mapping.makespan(), makespan, "{rule:?}");
        }
    }

    /// The three rules take the tasks in input order, longest first and shortest first,
    /// respectively.
    #[test]
    fn rules_reduce_to_list_scheduling_on_identical_machines() {
        let times: Vec<_> = [5, 5, 4, 4, 3, 3, 3].iter().map(|&length| vec![length; 3]).collect();
        assert_eq!(map_tasks(Rule::MinimumCompletionTime, &times, &[0; 3]).makespan(), 11);
        assert_eq!(map_tasks(Rule::MaxMin, &times, &[0; 3]).makespan(), 11);
        assert_eq!(map_tasks(Rule::MinMin, &times, &[0; 3]).makespan(), 12);
        assert_eq!(map_tasks(Rule::MinimumCompletionTime, &times, &[20, 0, 0]).ready, [20, 15, 12]);
        assert_eq!(map_tasks(Rule::Sufferage, &[], &[7, 3]).makespan(), 7);
    }
}
