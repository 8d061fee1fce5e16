//! Finds the change that overloaded a bottleneck.
//!
//! The load on a resource is the clients' rate × the share that the caches let through ÷ its
//! capacity. Each factor is compared with the last period in which the load was clearly lower and
//! the goal was met. A fault that moved none of them is never named.

use crate::bottleneck::{Bottleneck, FULL, Limit};
use crate::demand::{Demand, Period, index_of_max, ratio};
use crate::fault::{Trigger, relative_speed};
use crate::goal::Goal;
use crate::misses::Misses;
use crate::report::CauseKind;
use switchyard_base::clock::Time;
use switchyard_world::system::Window;

/// The factor by which a load must grow to count as changed.
pub const GROWTH_MIN: f64 = 1.2;
/// The number of standard deviations from which a count is not put down to chance.
pub const SIGNIFICANCE: f64 = 3.0;
/// The stricter limit for naming a spike, as a nearly full tier tips at its largest random burst.
pub const SPIKE_SIGNIFICANCE: f64 = 4.0;
/// The number of windows in a period that serves for comparison.
const REFERENCE_WINDOWS: usize = 4;
/// The number of periods that are tried for comparison. A slower change counts as none.
const CANDIDATES_MAX: usize = 60;

/// Returns the fault or change of load that overloads `bottleneck` in the period `now`, or `None`
/// if the bottleneck has never had much less to do.
pub fn overload_trigger(now: &Period, goal: &Goal, bottleneck: &Bottleneck) -> Option<Trigger> {
    let owner = match bottleneck.limit {
        Limit::Pool => now.topology.edges[bottleneck.edge].from?,
        _ => bottleneck.tier,
    };
    let Some(before) = reference_period(now, goal, bottleneck) else {
        return early_trigger(now, bottleneck, owner);
    };

    let with_old_hits = bottleneck.load(&Demand::new(now.topology, &now.window, &before.misses));
    let by_clients = ratio(with_old_hits, bottleneck.load(&before.demand));
    let by_misses = ratio(bottleneck.load(&now.demand), with_old_hits);
    let by_capacity = ratio(bottleneck.capacity(&before), bottleneck.capacity(now));
    if by_capacity >= by_clients.max(by_misses) {
        now.capacity_fault(owner)
    } else if by_misses > by_clients {
        let cache = most_relieving_cache(now, bottleneck, &before.misses)?;
        now.cache_fault(cache, before.window.start).or_else(|| expiry(now, &before, cache))
    } else {
        spike(now, before).or_else(|| early_trigger(now, bottleneck, owner))
    }
}

/// Returns the last period that met the goal with a clearly lower load on the bottleneck.
fn reference_period<'a>(
    now: &Period<'a>,
    goal: &Goal,
    bottleneck: &Bottleneck,
) -> Option<Period<'a>> {
    let load =
        |period: &Period| ratio(bottleneck.load(&period.demand), bottleneck.capacity(period));
    // A period may meet the goal although it is overloaded, because its queue is still short.
    let load_max = (load(now) / GROWTH_MIN).min(1.0);
    (0..now.range.start)
        .rev()
        .filter(|&last| !goal.is_missed(now.history, last))
        .take(CANDIDATES_MAX)
        .filter(|&last| load(&Period::of_window(now.history, last)) < load_max)
        .map(|last| period_before(now, last + 1))
        .find(|period| load(period) < load_max)
}

/// Returns a period for comparison that ends before the window `end`.
pub fn period_before<'a>(now: &Period<'a>, end: usize) -> Period<'a> {
    Period::new(now.history, end.saturating_sub(REFERENCE_WINDOWS)..end)
}

/// Returns a fault or an unfilled cache without which the bottleneck would cope. This serves when
/// there is no better period to compare with.
fn early_trigger(now: &Period, bottleneck: &Bottleneck, owner: usize) -> Option<Trigger> {
    let replicas = &now.window.tiers[owner].replicas;
    // A slow replica keeps all its threads and connections.
    let intact = |speed: f64| if bottleneck.limit == Limit::Cores { speed } else { speed.ceil() };
    let intact_share =
        ratio(replicas.iter().map(relative_speed).map(intact).sum(), replicas.len() as f64);
    let pressure = bottleneck.pressure(now);
    if intact_share < FULL && pressure * intact_share < FULL {
        return now.capacity_fault(owner);
    }
    let cache = most_relieving_cache(now, bottleneck, &vec![Misses::default(); now.misses.len()])?;
    let spec = now.topology.tiers[cache].cache.as_ref()?;
    let measured = &now.window.tiers[cache];
    let capacity = f64::from(spec.capacity) * f64::from(measured.replica_count);
    if measured.keys as f64 >= FULL * capacity || now.misses[cache].share < 1.0 - FULL {
        return None;
    }

    // Containers start empty even under `warm`.
    let began_warm = spec.warm && now.topology.tiers[cache].service.is_none();
    let emptied = match now.cache_fault(cache, Time::ZERO) {
        Some(fault) => fault,
        None if began_warm => return None,
        None => now.tier_trigger(CauseKind::ColdCache, cache, Time::ZERO),
    };
    spec.ttl.is_none_or(|ttl| now.window.start < emptied.at + ttl).then_some(emptied)
}

/// Returns the cache that would take the most load off the bottleneck if it had its entry in
/// `misses`.
fn most_relieving_cache(now: &Period, bottleneck: &Bottleneck, misses: &[Misses]) -> Option<usize> {
    index_of_max(misses.len(), &|tier| {
        let mut shares = now.misses.clone();
        shares[tier] = misses[tier].clone();
        let relieved = bottleneck.load(&Demand::new(now.topology, &now.window, &shares));
        bottleneck.load(&now.demand) - relieved / FULL
    })
}

/// Returns the expiry of keys as the trigger, if the cache has a TTL and misses far more often.
fn expiry(now: &Period, before: &Period, cache: usize) -> Option<Trigger> {
    now.topology.tiers[cache].cache.as_ref()?.ttl?;
    has_risen(&now.window, &before.window, &|window| window.tiers[cache].misses)
        .then(|| now.tier_trigger(CauseKind::Stampede, cache, before.window.end))
}

/// Returns the rise of the clients' rate since `before`, unless chance explains it.
fn spike<'a>(now: &Period<'a>, mut before: Period<'a>) -> Option<Trigger> {
    let requests = &|window: &Window| window.clients.requests;
    // The period may lie on a ramp, whose foot is the start of the spike.
    while before.range.start > 0 {
        let earlier = period_before(now, before.range.start);
        if !has_risen(&before.window, &earlier.window, requests) {
            break;
        }
        before = earlier;
    }

    let halfway = f64::midpoint(before.client_rate(), now.client_rate());
    let first = now.history.windows[before.range.end..now.range.start].iter().find(|window| {
        has_risen(window, &before.window, requests) || window.rate(requests(window)) > halfway
    });
    let at = first.map_or(now.window.start, |window| window.start);
    (rise(&now.window, &before.window, requests) > SPIKE_SIGNIFICANCE).then(|| Trigger {
        kind: CauseKind::Spike,
        tier: None,
        subject: String::new(),
        at,
    })
}

/// Returns whether the rate of a Poisson `count` is significantly higher `now` than `before`.
pub fn has_risen(now: &Window, before: &Window, count: &dyn Fn(&Window) -> u64) -> bool {
    rise(now, before, count) > SIGNIFICANCE
}

/// Returns the rise in the rate of a Poisson `count`, in standard deviations.
pub fn rise(now: &Window, before: &Window, count: &dyn Fn(&Window) -> u64) -> f64 {
    let rate = |window: &Window| window.rate(count(window));
    // This is the variance of the difference if both windows have the same true rate.
    let variance = (count(now) + count(before)) as f64 / (now.seconds() * before.seconds());
    ratio(rate(now) - rate(before), variance.sqrt())
}
