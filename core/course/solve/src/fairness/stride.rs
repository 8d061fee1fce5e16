//! Stride scheduling exercises: the order in which clients run, given their strides or tickets. The
//! simulator's `stride` queue makes the decisions.

use crate::Problem;
use crate::answer::Answer;
use crate::json_input::JsonInput;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{Resources, TaskId, TenantId};
use switchyard_base::policy::Value;
use switchyard_policies::queue::{EnqueueReason, Item, QueuePolicy, RemainingWork};

/// The maximum number of clients. Each is named by one letter.
const CLIENTS_MAX: usize = 26;

/// The constant that is divided by tickets to get a stride. Every stride below its square root
/// results exactly from some integer number of tickets.
const STRIDE_NUMERATOR: i64 = 4_000_000_000;
const STRIDE_MAX: i64 = 60_000;

/// The maximum number of scheduling decisions.
const PICKS_MAX: i64 = 100_000;

/// Computes `strides`, `order` and `passes_after` from either `strides`, or `tickets` and `big`
/// (the number that is divided by them, default 10000). Makes `picks` decisions if that is set, and
/// otherwise runs until all pass values are equal again.
pub(crate) fn solve(case: &JsonInput) -> Result<Answer, Problem> {
    let strides = read_strides(case)?;
    let picks = case
        .optional_field("picks")?
        .map_or(Ok(None), |picks| picks.as_integer(1, PICKS_MAX).map(Some))?;

    let policy = QueuePolicy::new("stride").expect("`stride` is a queue policy");
    let policy = policy
        .with("big", Value::Integer(STRIDE_NUMERATOR))
        .with("quantum", Value::Duration(QUANTUM));
    let mut queue = policy.build();
    for (index, stride) in strides.iter().enumerate() {
        queue.enqueue(Time::ZERO, client(index, *stride), EnqueueReason::Arrived);
    }

    let mut order = String::new();
    let mut passes = vec![0; strides.len()];
    while picks.map_or(order.is_empty() || passes.iter().any(|pass| *pass != passes[0]), |picks| {
        order.len() < picks as usize
    }) {
        if order.len() >= PICKS_MAX as usize {
            let message = format!(
                "the passes do not meet within {PICKS_MAX} picks: say how many picks to make"
            );
            return Err(case.problem(message));
        }
        let Some(item) = queue.dequeue(Time::ZERO) else { break };
        let after_slice = Item { done: item.done + QUANTUM, ..item };
        order.push(char::from(b'A' + item.task.0 as u8));
        passes[item.task.index()] = queue.key(Time::ZERO, &after_slice);
        queue.enqueue(Time::ZERO, after_slice, EnqueueReason::Expired);
    }

    let numbers = |list: &[i64]| {
        Answer::List(list.iter().map(|number| Answer::Number(*number as f64)).collect())
    };
    Ok(Answer::Record(vec![
        ("strides", numbers(&strides)),
        ("order", Answer::Text(order)),
        ("passes_after", numbers(&passes)),
    ]))
}

const QUANTUM: Duration = Duration(1);

fn read_strides(case: &JsonInput) -> Result<Vec<i64>, Problem> {
    let tickets = case.optional_field("tickets")?;
    let inputs = match &tickets {
        Some(tickets) => tickets.items()?,
        None => case.list("strides")?,
    };
    if inputs.is_empty() || inputs.len() > CLIENTS_MAX {
        let path = if tickets.is_some() { "tickets" } else { "strides" };
        return Err(case.problem_at(
            path,
            format!("expected 1 to {CLIENTS_MAX} entries, not {}", inputs.len()),
        ));
    }
    if tickets.is_none() {
        return inputs.iter().map(|stride| stride.as_integer(1, STRIDE_MAX)).collect();
    }

    let big = case
        .optional_field("big")?
        .map_or(Ok(10_000), |big| big.as_integer(1, 1_000_000_000_000))?;
    let stride = |tickets: &JsonInput| {
        let stride = big / tickets.as_integer(1, big)?;
        if stride <= STRIDE_MAX {
            Ok(stride)
        } else {
            Err(tickets
                .problem(format!("its stride would be {stride}: expected at most {STRIDE_MAX}")))
        }
    };
    inputs.iter().map(stride).collect()
}

/// Returns an always-runnable client whose tickets give it `stride`.
fn client(index: usize, stride: i64) -> Item {
    // `unspent` is the unused part of the task's time slice.
    Item {
        task: TaskId(index as u32),
        arrival: Time::ZERO,
        queued: Time::ZERO,
        work: Duration::LONGEST,
        remaining: Duration::LONGEST,
        done: Duration::ZERO,
        // The true remaining work, whereas `remaining` is a prediction.
        left: RemainingWork::new(Duration::LONGEST),
        class: switchyard_base::ids::ClassId(0),
        priority: 0,
        deadline: Time::NEVER,
        weight: (STRIDE_NUMERATOR / stride) as u32,
        period: Duration::LONGEST,
        tenant: TenantId(0),
        demand: Resources::default(),
        attempt: 1,
        // The queue's own per-task state, and the unused part of a time slice.
        mark: 0,
        unspent: Duration::ZERO,
    }
}
