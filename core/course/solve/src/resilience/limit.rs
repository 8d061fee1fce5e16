//! Exercises on rate limiters and active queue management. Each solver reads one `case`, the
//! exercise's input in JSON.

use super::{
    Answer, JsonInput, Problem, ResilienceInput as _, SolveResult, list_answer,
    millis_answer_from_micros, number_answer, object_answer, read_mapped_policy, time_answer,
};
use switchyard_base::clock::Time;
use switchyard_policies::admit::{Admit, Admitter as _, Arrival, QueueHead};
use switchyard_policies::internals::{Gcra, Red, TokenBucket};

fn read_ordered_times(case: &JsonInput, key: &str) -> Result<Vec<Time>, Problem> {
    let mut clock = Time::ZERO;
    case.map_list(key, |time| time.advance_clock(&mut clock))
}

pub(crate) fn token_bucket(case: &JsonInput) -> SolveResult {
    // Each pair maps a field of the case to a parameter of the admission policy, and `!` marks a
    // required field.
    let mut bucket = TokenBucket::new(
        read_mapped_policy::<Admit>("token_bucket", Some(case), "!ratePerSec:rate !burst:burst")?
            .values(),
    );
    let mut clock = Time::ZERO;
    let taken = case.map_list("arrivals", |arrival| {
        // Each arrival is a time, or `[time, cost in tokens]`.
        let row =
            if arrival.value().is_array() { arrival.as_row(1)? } else { vec![arrival.clone()] };
        Ok(bucket.take(
            row[0].advance_clock(&mut clock)?,
            row.get(1).map_or(Ok(1.0), JsonInput::as_non_negative)?,
        ))
    })?;
    object_answer([
        ("allowed", list_answer(&taken, |taken| Answer::Flag(taken.is_ok()))),
        (
            "waitMs",
            list_answer(&taken, |taken| {
                taken.err().unwrap_or(Some(0.0)).map_or(Answer::Null, millis_answer_from_micros)
            }),
        ),
        ("tokens", number_answer((bucket.tokens * 1e9).round() / 1e9)),
    ])
}

pub(crate) fn leaky_bucket(case: &JsonInput) -> SolveResult {
    let mut bucket =
        read_mapped_policy::<Admit>("leaky_bucket", Some(case), "!ratePerSec:rate !queue:queue")?
            .build();
    let departure = |now| {
        bucket
            .admit(&Arrival { now, ..Arrival::default() })
            .map_or(Answer::Null, |delay| millis_answer_from_micros(now.0 as f64 + delay))
    };
    object_answer([("leavesMs", list_answer(read_ordered_times(case, "arrivals")?, departure))])
}

/// Solves an exercise on the generic cell rate algorithm.
pub(crate) fn gcra(case: &JsonInput) -> SolveResult {
    let mut gcra = Gcra::new(
        read_mapped_policy::<Admit>(
            "gcra",
            Some(case),
            "!intervalMs:interval !toleranceMs:tolerance",
        )?
        .values(),
    );
    let early_by: Vec<_> = read_ordered_times(case, "arrivals")?
        .into_iter()
        .map(|now| gcra.arrive(now).0 as f64)
        .collect();
    object_answer([
        ("allowed", list_answer(&early_by, |early_by| Answer::Flag(*early_by == 0.0))),
        ("retryAfterMs", list_answer(early_by, millis_answer_from_micros)),
        ("theoreticalArrivalMs", time_answer(gcra.theoretical_arrival)),
    ])
}

/// Solves an exercise on random early detection, with the random numbers given in `draws`.
pub(crate) fn red(case: &JsonInput) -> SolveResult {
    let mut red = Red::new(
        read_mapped_policy::<Admit>(
            "red",
            Some(case),
            "!weight:weight !min:min !max:max !maxP:max_p",
        )?
        .values(),
    );
    let draws = case.map_list("draws", JsonInput::as_proportion)?;

    let mut drawn = 0;
    let mut averages = Vec::new();
    let dropped = case.map_list("queue", |length| {
        let arrival = Arrival {
            queue: length.as_small_count()?,
            draw: draws.get(drawn).copied().unwrap_or(0.0),
            ..Arrival::default()
        };
        let dropped = red.admit(&arrival).is_err();
        averages.push(red.average);
        drawn += usize::from(red.random_drop_range.contains(&red.average));
        if drawn > draws.len() {
            Err(case.problem_at("draws", "expected one for each arrival between min and max"))
        } else {
            Ok(dropped)
        }
    })?;

    object_answer([
        ("averages", list_answer(averages, number_answer)),
        ("dropped", list_answer(dropped, Answer::Flag)),
    ])
}

pub(crate) fn codel(case: &JsonInput) -> SolveResult {
    let mut codel =
        read_mapped_policy::<Admit>("codel", Some(case), "targetMs:target intervalMs:interval")?
            .build();
    let arrivals = read_ordered_times(case, "arrivals")?;
    let mut next = 0;
    let mut dropped = Vec::new();
    let served = list_answer(read_ordered_times(case, "takes")?, |now| {
        let arrived = arrivals.partition_point(|at| *at <= now);
        while next < arrived {
            let head = next;
            next += 1;
            if !codel.drops(&QueueHead {
                now,
                queue: 0,
                sojourn: now.since(arrivals[head]),
                behind: arrived - next,
            }) {
                return number_answer(head as f64);
            }
            dropped.push(head as f64);
        }
        Answer::Null
    });
    object_answer([("served", served), ("dropped", list_answer(dropped, number_answer))])
}
