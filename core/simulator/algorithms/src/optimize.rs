//! Combinatorial optimisation, mostly over integers: exact solvers and the standard heuristics.
//!
//! Every function in this module is pure, and independent of the simulation, the clock and external
//! randomness. The heuristics ([`fit`], [`list`], [`heft`]) return immediately. The exact solvers
//! for NP-hard problems return a [`SearchResult`]: the best solution found, a bound on the optimum,
//! and whether the two meet. A solver's [`Budget`] is counted in steps rather than seconds, so the
//! result is the same on every host.
//!
//! | module | problem | method |
//! | --- | --- | --- |
//! | [`fit`] | items into bins, one after the other | next, first, best and worst fit, dot product; decreasing orders |
//! | [`list`] | independent tasks on heterogeneous machines | minimum completion time, min-min, max-min, sufferage |
//! | [`machine`] | the ready time of a machine with several processors | list scheduling |
//! | [`heft`] | tasks with precedences on heterogeneous machines | HEFT, CPOP |
//! | [`start_order`] | start order from dependencies | Kahn's topological sort |
//! | [`knapsack`] | the most profit in one bin | core and dominance |
//! | [`bin_packing`] | items into the fewest bins | column generation, bin completion |
//! | [`makespan`] | minimum makespan on identical machines | bisection with bin packing |
//! | [`vector_packing`] | items of several resources into the fewest bins | bin completion |
//! | [`min_cost`] | items onto heterogeneous nodes at the least cost | branch and bound |
//! | [`generalized_assignment`] | jobs to agents with capacities at the least cost | Lagrangean branch and bound |
//! | [`assignment`] | one to one at the least cost | Hungarian method |
//! | [`transport`] | amounts from sources to sinks at the least cost | successive shortest paths |
//! | [`linear`] | linear programs | simplex method |
//! | [`job_shop`] | minimum makespan of a job shop | tabu search, edge finding and branching |

pub mod fit;
pub mod list;
pub mod machine;
pub mod heft;
pub mod start_order;
pub mod knapsack;
pub mod bin_packing;
pub mod makespan;
pub mod vector_packing;
pub mod min_cost;
pub mod generalized_assignment;
pub mod assignment;
pub mod transport;
pub mod linear;
pub mod job_shop;

/// The number of steps that a search may take before it gives up. A step is one elementary
/// operation, which takes a few nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget(pub u64);

impl Budget {
    /// A budget that takes a few seconds on one core.
    pub const SECONDS: Self = Self(2_000_000_000);
}

/// The result of an exact search. "Better" means lower when minimising and higher when maximising.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SearchResult<T> {
    /// The best solution found.
    pub best: Option<BestSolution<T>>,
    /// A bound on the optimum: no solution has a better value.
    pub bound: i64,
    /// Whether `best` is proved optimal or, if it is `None`, the problem is proved infeasible.
    pub proved: bool,
    /// Number of steps that the search took.
    pub steps: u64,
}

/// A solution and its objective value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BestSolution<T> {
    /// The solution's cost or profit.
    pub value: i64,
    /// The solution.
    pub answer: T,
}

impl<T> SearchResult<T> {
    /// Returns the optimality gap: the distance between the best solution's value and the bound.
    pub fn gap(&self) -> Option<u64> {
        self.best.as_ref().map(|best| best.value.abs_diff(self.bound))
    }

    /// Returns the best solution if it is proved optimal.
    pub fn optimum(&self) -> Option<&BestSolution<T>> {
        if self.proved { self.best.as_ref() } else { None }
    }
}

/// A counter of search steps, with their budget.
#[derive(Clone, Debug)]
struct StepMeter {
    steps: u64,
    budget: u64,
}

impl StepMeter {
    fn new(budget: Budget) -> Self {
        Self { steps: 0, budget: budget.0 }
    }

    /// Records `steps` more steps, and returns whether the total is still within the budget.
    /// Callers pass a rough estimate of their work in elementary operations.
    #[inline]
    fn spend(&mut self, steps: u64) -> bool {
        self.steps = self.steps.saturating_add(steps);
        self.is_within_budget()
    }

    #[inline]
    fn is_within_budget(&self) -> bool {
        self.steps <= self.budget
    }
}

/// Returns the indices of the set bits in `set`, in ascending order.
fn set_bits(mut set: u128) -> impl Iterator<Item = usize> + Clone {
    std::iter::from_fn(move || {
        let item = (set != 0).then(|| set.trailing_zeros() as usize)?;
        set &= set - 1;
        Some(item)
    })
}
