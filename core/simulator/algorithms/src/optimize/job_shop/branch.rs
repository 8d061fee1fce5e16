//! Job shop scheduling by branching on the order of two operations, until a schedule within the
//! deadline (the horizon) is found or proved impossible.
//!
//! The search branches on the pair with the smallest product of the slacks of its two orders. That
//! product is taken relative to the pair's total processing time and to the number of conflicts on
//! its machine so far (weights as in Boussemart et al., 2004). Alternate calls first try the order
//! of the best schedule, or the order with more slack.

use super::time_windows::{TimeWindows, UndoMark};
use super::{Schedule, Shop};
use crate::optimize::StepMeter;

pub(super) enum BranchOutcome {
    /// No better schedule exists.
    Refuted,
    /// A better schedule was found.
    Found(Schedule),
    /// The step budget ran out.
    Undecided,
}

pub(super) struct BranchingSearch {
    /// The weight of each machine: 1 plus the number of conflicts on it so far.
    weight: Vec<f64>,
    /// The number of calls of `search` so far.
    search_count: u32,
}

/// A backtracking point: `first` before `second` is being tried, and the reverse order remains.
struct ChoicePoint {
    /// The state of the time windows to restore on backtracking.
    mark: UndoMark,
    first: usize,
    second: usize,
}

impl BranchingSearch {
    pub(super) fn new(shop: &Shop) -> Self {
        Self { weight: vec![1.0; shop.by_machine.len()], search_count: 0 }
    }

    /// Searches for a schedule better than `best`, for about `steps` steps at most. `windows`
    /// bounds when each operation can run, and `meter` counts steps against the overall budget.
    pub(super) fn search(
        &mut self,
        windows: &mut TimeWindows,
        best: &Schedule,
        meter: &mut StepMeter,
        steps: u64,
    ) -> BranchOutcome {
        self.search_count += 1;
        let step_limit = meter.steps + steps;
        let root = windows.undo_mark();
        let mut is_feasible = windows.try_horizon(best.makespan(windows.shop) - 1, meter);
        let mut choice_points: Vec<ChoicePoint> = Vec::new();

        let verdict = loop {
            if !is_feasible {
                if let Some(machine) = windows.conflict_machine {
                    self.weight[machine] += 1.0;
                }
                let Some(ChoicePoint { mark, first, second }) = choice_points.pop() else {
                    break BranchOutcome::Refuted;
                };
                windows.undo_to(mark);
                is_feasible = windows.fix_order(second, first, meter);
                continue;
            }

            let Some((first, second)) = self.next_pair(windows, best, meter) else {
                let earliest_starts = windows.head.clone();
                break BranchOutcome::Found(Schedule { starts: earliest_starts });
            };
            if !meter.is_within_budget() || meter.steps > step_limit {
                break BranchOutcome::Undecided;
            }
            choice_points.push(ChoicePoint { mark: windows.undo_mark(), first, second });
            is_feasible = windows.fix_order(first, second, meter);
        };

        windows.undo_to(root);
        verdict
    }

    /// Returns the next pair of operations to branch on, in the order to try first, or `None` if
    /// every pair is ordered.
    fn next_pair(
        &self,
        windows: &TimeWindows,
        best: &Schedule,
        meter: &mut StepMeter,
    ) -> Option<(usize, usize)> {
        let mut chosen: Option<(f64, usize, usize)> = None;
        for (operations, weight) in windows.shop.by_machine.iter().zip(&self.weight) {
            meter.spend((operations.len() * operations.len()) as u64 / 2);
            for (index, &a) in operations.iter().enumerate() {
                for &b in &operations[index + 1..] {
                    if windows.is_order_fixed(a, b) {
                        continue;
                    }
                    let slack_product =
                        (windows.slack(a, b) + 1) as f64 * (windows.slack(b, a) + 1) as f64;
                    let scale = weight * (windows.shop.time[a] + windows.shop.time[b]) as f64;
                    let score = slack_product / (scale * scale);
                    if chosen.is_none_or(|(best_score, _, _)| score < best_score) {
                        chosen = Some((score, a, b));
                    }
                }
            }
        }

        let (_, a, b) = chosen?;
        let a_first = match self.search_count % 2 {
            1 => best.starts[a] < best.starts[b],
            _ => windows.slack(a, b) >= windows.slack(b, a),
        };
        Some(if a_first { (a, b) } else { (b, a) })
    }
}

#[cfg(test)]
mod tests {
    use super::{BranchOutcome, BranchingSearch, Schedule, Shop, StepMeter, TimeWindows};
    use crate::optimize::Budget;
    use crate::optimize::job_shop::Operation;
    use switchyard_base::rng::Rng;

    /// Returns the minimum makespan, by trying every order in which the operations can be
    /// scheduled.
    fn brute_force(
        jobs: &[Vec<Operation>],
        next_step: &mut [usize],
        job_ready: &mut [u64],
        machine_ready: &mut [u64],
    ) -> u64 {
        let mut best = u64::MAX;
        for job in 0..jobs.len() {
            let Some(&Operation { machine, time }) = jobs[job].get(next_step[job]) else {
                continue;
            };
            let old_job_ready = job_ready[job];
            let old_machine_ready = machine_ready[machine];
            let end = old_job_ready.max(old_machine_ready) + time;
            next_step[job] += 1;
            job_ready[job] = end;
            machine_ready[machine] = end;
            best = best.min(brute_force(jobs, next_step, job_ready, machine_ready));
            next_step[job] -= 1;
            job_ready[job] = old_job_ready;
            machine_ready[machine] = old_machine_ready;
        }
        if best == u64::MAX { job_ready.iter().copied().max().unwrap_or(0) } else { best }
    }

    /// Starts from a fully sequential schedule and skips the tabu search, which would solve small
    /// shops at once.
    #[test]
    fn branching_alone_finds_the_optimum() {
        let mut rng = Rng::stream(1, "branch");
        let mut improved = 0;
        for _ in 0..150 {
            let mut operation =
                || Operation { machine: rng.below(3) as usize, time: 1 + rng.below(20) };
            let jobs: Vec<Vec<Operation>> =
                (0..3).map(|_| (0..3).map(|_| operation()).collect()).collect();
            let shop = Shop::new(3, &jobs);
            let starts =
                shop.time.iter().scan(0, |end, time| Some(std::mem::replace(end, *end + time)));
            let mut best = Schedule { starts: starts.collect() };

            let mut windows = TimeWindows::new(&shop).expect("machines have few operations");
            let mut branch = BranchingSearch::new(&shop);
            // The budget has enough steps for a few seconds.
            let mut meter = StepMeter::new(Budget::SECONDS);
            loop {
                match branch.search(&mut windows, &best, &mut meter, u64::MAX / 2) {
                    BranchOutcome::Found(better) => {
                        assert!(better.makespan(&shop) < best.makespan(&shop));
                        best = better;
                        improved += 1;
                    }
                    BranchOutcome::Refuted => break,
                    BranchOutcome::Undecided => panic!("small shops are decided"),
                }
            }

            let expected = brute_force(&jobs, &mut [0; 3], &mut [0; 3], &mut [0; 3]);
            assert_eq!(best.makespan(&shop) as u64, expected, "{jobs:?}");
        }
        assert!(improved > 150, "{improved}");
    }
}
