//! Exercises on rate limiters and active queue management.

use super::{
    Answer, JsonInput, Problem, SolveResult, list, millis, number, read_mapped_policy, record, time,
};
use switchyard_base::clock::Time;
use switchyard_policies::admit::{
    Admit, Admitter as _, Arrival, Head, gcra::Gcra, red::Red, token_bucket::Bucket,
};

/*>>read_ordered_times*/ fn times(case: &JsonInput, key: &str) -> Result<Vec<Time>, Problem> {
    let mut clock = Time::ZERO;
    case.map_list(key, |time| time.advance_clock(&mut clock))
}

pub(crate) fn token_bucket(case: &JsonInput) -> SolveResult {
    let mut bucket = Bucket::new(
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
            row.get(1).map_or(Ok(1.0), JsonInput::as_amount)?,
        ))
    })?;
    record([
        ("allowed", list(&taken, |taken| Answer::Flag(taken.is_ok()))),
        (
            "waitMs",
            list(&taken, |taken| taken.err().unwrap_or(Some(0.0)).map_or(Answer::Null, millis)),
        ),
        ("tokens", number((bucket.tokens * 1e9).round() / 1e9)),
    ])
}

pub(crate) fn leaky_bucket(case: &JsonInput) -> SolveResult {
    let mut bucket =
        read_mapped_policy::<Admit>("leaky_bucket", Some(case), "!ratePerSec:rate !queue:queue")?
            .build();
    let departure = |now| {
        bucket
            .admit(&Arrival { now, ..Arrival::default() })
            .map_or(Answer::Null, |delay| millis(now.0 as f64 + delay))
    };
    record([("leavesMs", list(times(case, "arrivals")?, departure))])
}

pub(crate) fn gcra(case: &JsonInput) -> SolveResult {
    let mut gcra = Gcra::new(
        read_mapped_policy::<Admit>(
            "gcra",
            Some(case),
            "!intervalMs:interval !toleranceMs:tolerance",
        )?
        .values(),
    );
    let early_by: Vec<_> =
        times(case, "arrivals")?.into_iter().map(|now| gcra.arrive(now).0 as f64).collect();
    record([
        ("allowed", list(&early_by, |early_by| Answer::Flag(*early_by == 0.0))),
        ("retryAfterMs", list(early_by, millis)),
        ("theoreticalArrivalMs", time(gcra.theoretical_arrival)),
    ])
}

pub(crate) fn red(case: &JsonInput) -> SolveResult {
    let mut red = Red::new(
        read_mapped_policy::<Admit>(
            "red",
            Some(case),
            "!weight:weight !min:min !max:max !maxP:max_p",
        )?
        .values(),
    );
    let draws = case.map_list("draws", JsonInput::as_share)?;
    let mut drawn = 0;
    let mut averages = Vec::new();
    let dropped = case.map_list("queue", |length| {
        let arrival = Arrival {
            queue: length.as_quantity()?,
            draw: draws.get(drawn).copied().unwrap_or(0.0),
            ..Arrival::default()
        };
        let dropped = red.admit(&arrival).is_err();
        averages.push(red.average);
        drawn += usize::from(red.band.contains(&red.average));
        if drawn > draws.len() {
            Err(case.problem_at("draws", "expected one for each arrival between min and max"))
        } else {
            Ok(dropped)
        }
    })?;
    record([("averages", list(averages, number)), ("dropped", list(dropped, Answer::Flag))])
}

pub(crate) fn codel(case: &JsonInput) -> SolveResult {
    let mut codel =
        read_mapped_policy::<Admit>("codel", Some(case), "targetMs:target intervalMs:interval")?
            .build();
    let arrivals = times(case, "arrivals")?;
    let mut next = 0;
    let mut dropped = Vec::new();
    let served = list(times(case, "takes")?, |now| {
        let arrived = arrivals.partition_point(|at| *at <= now);
        while next < arrived {
            let head = next;
            next += 1;
            if !codel.drops(&Head {
                now,
                queue: 0,
                sojourn: now.since(arrivals[head]),
                behind: arrived - next,
            }) {
                return number(head as f64);
            }
            dropped.push(head as f64);
        }
        Answer::Null
    });
    record([("served", served), ("dropped", list(dropped, number))])
}
