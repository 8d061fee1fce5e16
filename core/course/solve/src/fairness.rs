//! Solvers of fair-share allocation exercises, in exact fractions. A case is one exercise's JSON
//! input, and a `Problem` is an error in it.

mod drf;
mod stride;
mod yarn;

pub(super) use drf::solve as drf;
pub(super) use stride::solve as stride;
pub(super) use yarn::solve as yarn;

use super::Problem;
use super::answer::Answer;
use super::fraction::{Fraction, read_fraction, read_positive_fraction, to_f64};
use super::json_input::JsonInput;
use switchyard_base::order::Sort as _;
use switchyard_world::stats;

/// The maximum number of users, queues or demands in one case.
const USERS_MAX: usize = 10_000;

/// Computes `shares` and `order` from `total`, `allocations` and `weights`, like the sorter of
/// Mesos. Ties are broken by name.
pub(super) fn mesos(case: &JsonInput) -> Result<Answer, Problem> {
    let total = case.field("total", "an object")?.fields()?;
    let total = total
        .iter()
        .map(|(name, amount)| Ok((name, read_fraction(amount)?)))
        .collect::<Result<Vec<_>, _>>()?;
    let weights =
        case.optional_field("weights")?.map_or(Ok(Vec::new()), |weights| weights.fields())?;
    let clients = case.field("allocations", "an object")?.fields()?;

    let share = |(client, allocation): &(String, JsonInput)| {
        let mut dominant_share = Fraction::default();
        for (resource, amount) in allocation.fields()? {
            let amount = read_fraction(&amount)?;
            let entry = total.iter().find(|(name, _)| **name == resource);
            if let Some((_, total)) = entry.filter(|(_, total)| *total.numer() > 0) {
                dominant_share = dominant_share.max(amount / total);
            }
        }
        let weight = weights.iter().find(|(name, _)| name == client);
        let weight =
            weight.map_or(Ok(Fraction::from(1)), |(_, weight)| read_positive_fraction(weight))?;
        Ok((dominant_share / weight, client.clone()))
    };
    let mut shares = clients.iter().map(share).collect::<Result<Vec<(Fraction, String)>, _>>()?;

    let by_name =
        shares.iter().map(|(share, name)| (name.clone(), Answer::Number(to_f64(share)))).collect();
    shares.order_by(Ord::cmp);
    let order = shares.into_iter().map(|(_, name)| Answer::Text(name)).collect();
    Ok(Answer::Record(vec![("shares", Answer::Map(by_name)), ("order", Answer::List(order))]))
}

/// Computes the weighted max-min fair `allocation` from `capacity`, `demands` and `weights`.
///
/// No user gets more than its demand. Users are satisfied in ascending order of demand per weight,
/// and the remainder is shared by weight, so all unsatisfied users get the same amount per weight.
pub(super) fn max_min(case: &JsonInput) -> Result<Answer, Problem> {
    let mut remaining = read_fraction(&case.field("capacity", "a number")?)?;
    let demands = read_fractions(&case.field("demands", "a list")?, read_fraction)?;
    let weights = read_user_weights(case, demands.len())?;
    let mut order: Vec<usize> = (0..demands.len()).collect();
    order.order_by_key(|&user| demands[user] / weights[user]);
    let overflow = || case.problem("the numbers of this case have too many digits together");
    let add =
        |a: Fraction, b: &Fraction| num_traits::CheckedAdd::checked_add(&a, b).ok_or_else(overflow);
    let mut weight = weights.iter().try_fold(Fraction::default(), add)?;
    let mut allocation = vec![Fraction::default(); demands.len()];
    for user in order {
        let share = num_traits::CheckedMul::checked_mul(&remaining, &(weights[user] / weight))
            .ok_or_else(overflow)?;
        allocation[user] = demands[user].min(share);
        remaining = num_traits::CheckedSub::checked_sub(&remaining, &allocation[user])
            .ok_or_else(overflow)?;
        weight =
            num_traits::CheckedSub::checked_sub(&weight, &weights[user]).ok_or_else(overflow)?;
    }
    let allocation = allocation.iter().map(|share| Answer::Number(to_f64(share))).collect();
    Ok(Answer::Record(vec![("allocation", Answer::List(allocation))]))
}

/// Computes Jain's fairness `index` of `x`: (Σx)² / (n Σx²), or 1 if all are 0.
pub(super) fn jain(case: &JsonInput) -> Result<Answer, Problem> {
    let inputs = case.list("x")?;
    if inputs.is_empty() {
        return Err(case.problem_at("x", "expected at least one number"));
    }
    let amounts = inputs.iter().map(|amount| match amount.as_number()? {
        amount if amount >= 0.0 => Ok(amount),
        _ => Err(amount.mismatch("a number from 0 up")),
    });
    let amounts = amounts.collect::<Result<Vec<_>, _>>()?;
    // The index is scale-invariant, and normalising keeps the squares from overflowing.
    let max = amounts.iter().copied().fold(0.0, f64::max);
    let scale = if max > 0.0 { max } else { 1.0 };
    Ok(Answer::Record(vec![(
        "index",
        Answer::Number(stats::jain_index(amounts.iter().map(|amount| amount / scale))),
    )]))
}

/// Reads a list, parsing each item with `read`.
fn read_fractions(
    input: &JsonInput,
    read: fn(&JsonInput) -> Result<Fraction, Problem>,
) -> Result<Vec<Fraction>, Problem> {
    let items = input.items()?;
    if items.len() > USERS_MAX {
        Err(input.problem(format!("expected at most {USERS_MAX} numbers, not {}", items.len())))
    } else {
        items.iter().map(read).collect()
    }
}

/// Reads a weight for each user. All are 1 if the field is absent.
fn read_user_weights(case: &JsonInput, users: usize) -> Result<Vec<Fraction>, Problem> {
    let Some(input) = case.optional_field("weights")? else {
        return Ok(vec![Fraction::from(1); users]);
    };
    let weights = read_fractions(&input, read_positive_fraction)?;
    if weights.len() == users {
        Ok(weights)
    } else {
        Err(input.problem(format!("expected {users} weights, not {}", weights.len())))
    }
}
