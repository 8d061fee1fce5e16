//! Dominant resource fairness (DRF), computed task by task in exact arithmetic. For comparison it
//! also computes two allocations for divisible ("fluid") tasks from Ghodsi et al. 2011, section 5:
//! asset fairness, which equalises the users' sums of shares, and competitive equilibrium from
//! equal incomes, which maximises the product of their allocations.

use super::read_user_weights;
use crate::Problem;
use crate::answer::Answer;
use crate::fraction::{Fraction, read_fraction, to_f64};
use crate::json_input::JsonInput;
use num_traits::{CheckedAdd, CheckedDiv, CheckedMul, Zero};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The maximum number of users.
const USERS_MAX: usize = 1_000;
const RESOURCES_MAX: usize = 100;
/// The maximum number of tasks started.
const PICKS_MAX: usize = 100_000;

struct Users {
    capacity: Vec<Fraction>,
    demands: Vec<Vec<Fraction>>,
    weights: Vec<Fraction>,
    /// The increase in each user's dominant share per task.
    dominant_share_per_task: Vec<Fraction>,
}

/// Computes `tasks`, `dominant_shares`, `used`, `schedule_ties_lowest_index` and `first_20_picks`
/// from `capacity`, `demands` and `weights`. An unweighted case also gets
/// `fluid_asset_fairness_tasks` and, with exactly two users, `fluid_ceei_tasks` and
/// `schedule_in_paper_B_first`, in which ties go to the second user, the DRF paper's user B.
///
/// The user with the smallest dominant share per weight starts its next task. A user whose next
/// task does not fit drops out, and the others continue.
pub(crate) fn solve(case: &JsonInput) -> Result<Answer, Problem> {
    let users = read(case)?;
    let weighted = case.optional_field("weights")?.is_some();
    let picks = users.progressive_filling(case, |user| user)?;
    let tasks: Vec<i128> = (0..users.demands.len())
        .map(|user| picks.iter().filter(|pick| **pick == user).count() as i128)
        .collect();

    let shares = tasks
        .iter()
        .zip(&users.dominant_share_per_task)
        .map(|(tasks, step)| fraction_answer(&(step * tasks)));
    let used = (0..users.capacity.len()).map(|resource| {
        let used = tasks.iter().zip(&users.demands).map(|(tasks, demand)| demand[resource] * tasks);
        used.fold(Fraction::zero(), |sum, used| sum + used)
    });
    // Weighted cases report usage as text. Unweighted cases report integers as numbers.
    let used = used.map(|used| {
        if weighted || !used.is_integer() {
            fraction_answer(&used)
        } else {
            Answer::Number(to_f64(&used))
        }
    });

    let mut fields = vec![
        ("tasks", Answer::List(tasks.iter().map(|tasks| Answer::Number(*tasks as f64)).collect())),
        ("dominant_shares", Answer::List(shares.collect())),
        ("used", Answer::List(used.collect())),
        ("schedule_ties_lowest_index", picks_answer(&picks)),
        ("first_20_picks", picks_answer(&picks[..picks.len().min(20)])),
    ];
    if !weighted {
        if users.demands.len() == 2 {
            fields.push((
                "schedule_in_paper_B_first",
                picks_answer(&users.progressive_filling(case, |user| usize::MAX - user)?),
            ));
            fields.push((
                "fluid_ceei_tasks",
                fluid_allocation_answer(users.competitive_equilibrium()),
            ));
        }
        fields.push((
            "fluid_asset_fairness_tasks",
            fluid_allocation_answer(users.asset_fair_allocation()),
        ));
    }
    Ok(Answer::Record(fields))
}

fn fraction_answer(fraction: &Fraction) -> Answer {
    Answer::Text(fraction.to_string())
}

fn picks_answer(picks: &[usize]) -> Answer {
    Answer::List(picks.iter().map(|pick| Answer::Number(*pick as f64)).collect())
}

/// Formats a fluid allocation. `None`, which means overflow or an unbounded allocation, becomes
/// `null`.
fn fluid_allocation_answer(tasks: Option<Vec<Fraction>>) -> Answer {
    tasks.map_or(Answer::Null, |tasks| Answer::List(tasks.iter().map(fraction_answer).collect()))
}

fn read(case: &JsonInput) -> Result<Users, Problem> {
    let capacity = case.list("capacity")?;
    if capacity.is_empty() || capacity.len() > RESOURCES_MAX {
        let message = format!("expected 1 to {RESOURCES_MAX} resources, not {}", capacity.len());
        return Err(case.problem_at("capacity", message));
    }
    let capacity = capacity.iter().map(read_fraction).collect::<Result<Vec<_>, _>>()?;

    let users = case.list("demands")?;
    if users.is_empty() || users.len() > USERS_MAX {
        return Err(case.problem_at(
            "demands",
            format!("expected 1 to {USERS_MAX} users, not {}", users.len()),
        ));
    }

    let mut demands = Vec::new();
    let mut steps = Vec::new();
    for user in &users {
        let demand = user.items()?.iter().map(read_fraction).collect::<Result<Vec<_>, _>>()?;
        if demand.len() != capacity.len() {
            let expected = capacity.len();
            let found = demand.len();
            return Err(user.problem(format!(
                "expected {expected} amounts, one of each resource, not {found}"
            )));
        }
        if demand.iter().all(Fraction::is_zero) {
            return Err(user
                .problem("expected something above 0, or this user could have tasks without end"));
        }

        let shares = demand.iter().zip(&capacity).filter(|(_, capacity)| !capacity.is_zero());
        steps.push(shares.map(|(demand, capacity)| demand / capacity).max().unwrap_or_default());
        demands.push(demand);
    }

    let weights = read_user_weights(case, demands.len())?;
    Ok(Users { capacity, demands, weights, dominant_share_per_task: steps })
}

impl Users {
    /// Runs progressive filling and returns the user of each started task. The lowest `rank` wins
    /// ties.
    fn progressive_filling(
        &self,
        case: &JsonInput,
        rank: impl Fn(usize) -> usize,
    ) -> Result<Vec<usize>, Problem> {
        let overflow = || case.problem("the numbers of this case have too many digits together");
        let mut remaining = self.capacity.clone();
        let next = |user: usize, share: Fraction| Reverse((share, rank(user), user));
        let mut waiting: BinaryHeap<_> =
            (0..self.demands.len()).map(|user| next(user, Fraction::zero())).collect();
        let mut picks = Vec::new();

        while let Some(Reverse((share, _, user))) = waiting.pop() {
            let demand = &self.demands[user];
            if demand.iter().zip(&remaining).any(|(demand, remaining)| demand > remaining) {
                continue;
            }
            if picks.len() == PICKS_MAX {
                return Err(case
                    .problem(format!("more than {PICKS_MAX} tasks fit: expected larger demands")));
            }

            for (remaining, demand) in remaining.iter_mut().zip(demand) {
                *remaining = remaining.checked_add(&-demand).ok_or_else(overflow)?;
            }
            picks.push(user);
            let share = share
                .checked_add(&(self.dominant_share_per_task[user] / self.weights[user]))
                .ok_or_else(overflow)?;
            waiting.push(next(user, share));
        }
        Ok(picks)
    }

    /// Returns each user's fractional number of tasks under asset fairness: as many as fit while
    /// all users have the same sum of resource shares.
    fn asset_fair_allocation(&self) -> Option<Vec<Fraction>> {
        let assets = self.demands.iter().map(|demand| {
            let shares = demand.iter().zip(&self.capacity).filter(|(demand, _)| !demand.is_zero());
            let mut shares =
                shares.map(|(demand, capacity)| (!capacity.is_zero()).then(|| demand / capacity));
            shares.try_fold(Fraction::zero(), |sum, share| sum.checked_add(&share?))
        });
        let tasks: Vec<Fraction> =
            assets.map(|asset| Some(asset?.recip())).collect::<Option<_>>()?;
        let mut scale: Option<Fraction> = None;
        for (resource, capacity) in self.capacity.iter().enumerate() {
            let needs = tasks
                .iter()
                .zip(&self.demands)
                .map(|(tasks, demand)| tasks.checked_mul(&demand[resource]));
            let need = needs
                .into_iter()
                .try_fold(Fraction::zero(), |sum, need| sum.checked_add(&need?))?;
            if !need.is_zero() {
                let max_scale = capacity.checked_div(&need)?;
                scale = Some(scale.map_or(max_scale, |scale| scale.min(max_scale)));
            }
        }
        let scale = scale?;
        tasks.iter().map(|tasks| tasks.checked_mul(&scale)).collect()
    }

    /// Returns the fractional task counts of two users that maximise their product. The maximum is
    /// either the optimum for a single resource, if that is feasible, or a corner where two
    /// resources are exhausted.
    fn competitive_equilibrium(&self) -> Option<Vec<Fraction>> {
        let [a, b] = &self.demands[..] else { return None };
        // Each resource constrains the task counts `x` and `y` by `a * x + b * y <= c`.
        let lines: Vec<_> =
            (0..self.capacity.len()).map(|r| (a[r], b[r], self.capacity[r])).collect();

        let mut best: Option<(Fraction, [Fraction; 2])> = None;
        let mut consider = |x: Fraction, y: Fraction| {
            let fits = |(a, b, c): &(Fraction, Fraction, Fraction)| {
                let used = a.checked_mul(&x)?.checked_add(&b.checked_mul(&y)?)?;
                Some(used <= *c)
            };
            if x < Fraction::zero()
                || y < Fraction::zero()
                || !lines.iter().all(|line| fits(line) == Some(true))
            {
                return;
            }
            if let Some(product) = x.checked_mul(&y)
                && best.as_ref().is_none_or(|(best_product, _)| product > *best_product)
            {
                best = Some((product, [x, y]));
            }
        };

        let half = Fraction::new(1, 2);
        for (index, (a, b, c)) in lines.iter().enumerate() {
            if !a.is_zero() && !b.is_zero() {
                consider(c / a * half, c / b * half);
            }
            for other in &lines[..index] {
                if let Some((x, y)) = intersection(&lines[index], other) {
                    consider(x, y);
                }
            }
        }
        best.map(|(_, tasks)| tasks.to_vec())
    }
}

/// Returns the point where the lines `a * x + b * y = c` and `d * x + e * y = f` meet, by Cramer's
/// rule. Returns `None` if they are parallel or a number overflows.
fn intersection(
    (a, b, c): &(Fraction, Fraction, Fraction),
    (d, e, f): &(Fraction, Fraction, Fraction),
) -> Option<(Fraction, Fraction)> {
    let minor = |p: &Fraction, q: &Fraction, r: &Fraction, s: &Fraction| {
        p.checked_mul(q)?.checked_add(&-r.checked_mul(s)?)
    };
    let determinant = minor(a, e, b, d).filter(|determinant| !determinant.is_zero())?;
    Some((
        minor(c, e, b, f)?.checked_div(&determinant)?,
        minor(a, f, c, d)?.checked_div(&determinant)?,
    ))
}
