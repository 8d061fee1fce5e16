//! The verdict on each tier's size, and the arithmetic behind it.

use crate::bottleneck::BUSY;
use crate::demand::{Period, index_of_max, ratio};
use crate::fault::relative_speed;
use crate::report::{Arithmetic, ArithmeticLine, TierReport};
use crate::template::{Template, fill, format_amount};
use switchyard_base::numbers::{format_flow, format_seconds, format_share};
use switchyard_text::Text;
use switchyard_world::system::ReplicaWindow;

const CORES: Template = &["{0} {0|core|cores}", "{0} 核"];

/// Returns the report on `tier`, without a badge. `before` is the period before the trouble.
pub fn report(now: &Period, before: Option<&Period>, tier: usize) -> TierReport {
    let needed_cores = now.demand.tiers[tier].cores;
    let slow = slowest_replica(now, tier);
    let overloaded = slow.filter(|replica| now.replica_need(tier, replica) > replica.load.cores);
    let (template, need, cores) = match overloaded {
        Some(replica) => (
            &["It needs {0} {0|core|cores}, has {1}", "它需要 {0} 核，现有 {1} 核"],
            now.replica_need(tier, replica),
            replica.load.cores,
        ),
        None => (
            &["Needs {0} {0|core|cores}, has {1}", "需要 {0} 核，现有 {1} 核"],
            needed_cores,
            now.available_cores(tier),
        ),
    };
    let is_short = need > cores;

    let load = &now.window.tiers[tier].total;
    let is_blocked = !is_short
        && now.is_out_of_threads(tier)
        && load.awaiting_call > load.working
        && load.cpu() < BUSY;
    let awaited = now.worst_call(tier, &|call| now.window.edges[call].mean_open);
    let (footer, arithmetic) = match awaited {
        Some(call) if is_blocked => (
            fill(&["More cores would not help", "增加核数无济于事"], &[]),
            thread_arithmetic(now, tier, call),
        ),
        _ => (
            fill(template, &[&format_amount(need), &format_amount(cores)]),
            core_arithmetic(now, before, tier, overloaded),
        ),
    };

    TierReport {
        badge: None,
        needed_cores,
        footer,
        is_short,
        fault: slow.map(|replica| slowness(&replica.name, replica)),
        arithmetic,
    }
}

/// Returns a clause such as "database-1 runs at 10 % speed".
pub fn slowness(name: &str, replica: &ReplicaWindow) -> Text {
    let speed = format_share(relative_speed(replica));
    fill(&["{0} runs at {1} speed", "{0} 的速度只有 {1}"], &[name, &speed])
}

/// Returns a product such as "304 /s × 20 ms".
pub fn product(rate: f64, seconds: f64) -> String {
    format!("{} × {}", format_flow(rate), format_seconds(seconds))
}

fn slowest_replica<'a>(now: &'a Period, tier: usize) -> Option<&'a ReplicaWindow> {
    let replicas = &now.window.tiers[tier].replicas;
    let slowdown = |index: usize| {
        if replicas[index].is_down() { 0.0 } else { 1.0 - relative_speed(&replicas[index]) }
    };
    Some(&replicas[index_of_max(replicas.len(), &slowdown)?])
}

/// Derives the cores that a tier needs, and those that its `overloaded` slow replica needs.
fn core_arithmetic(
    now: &Period,
    before: Option<&Period>,
    tier: usize,
    overloaded: Option<&ReplicaWindow>,
) -> Arithmetic {
    let flow = now.demand.tiers[tier];
    let cores = format_amount(flow.cores);
    let mut lines = vec![remark(&["If every request got through:", "假如每个请求都能到达："], &[])];

    for (index, edge) in now.topology.edges_to(tier) {
        let Some(caller) = edge.from else { continue };
        let template = if edge.is_on_miss || now.topology.tiers[caller].cache.is_some() {
            &["{0} × {1} misses", "{0} × {1} 未命中"]
        } else {
            &["{0} × {1} from {2}", "{2} 的 {0} × {1}"]
        };
        let caller_rate = now.demand.tiers[caller].rate;
        let rate = now.demand.edges[index].rate;
        let share = format_share(ratio(rate, caller_rate));
        let left = fill(template, &[&format_flow(caller_rate), &share, now.tier_name(caller)]);
        lines.push(ArithmeticLine::Equation {
            left,
            right: Text::untranslated(format_flow(rate)),
            is_result: false,
        });
    }

    lines.push(result(flow.rate, flow.work(), fill(CORES, &[&cores])));
    if let Some(replica) = overloaded {
        let need = now.replica_need(tier, replica);
        let work = flow.work() / replica.speed;
        lines.push(remark(&["On the slow replica {0}:", "在慢副本 {0} 上："], &[&replica.name]));
        lines.push(result(need / work, work, fill(CORES, &[&format_amount(need)])));
    } else if let Some(before) = before {
        let cores = format_amount(before.demand.tiers[tier].cores);
        let at = format_seconds(before.window.end.as_secs_f64());
        lines.push(remark(&["Before {0} it needed {1}.", "{0} 之前需要 {1} 核。"], &[&at, &cores]));
    }

    Arithmetic {
        title: fill(&["Why it needs {0} {0|core|cores}", "为什么需要 {0} 核"], &[&cores]),
        lines,
    }
}

/// Shows that the threads of a tier are taken by waiting for the edge `call`.
fn thread_arithmetic(now: &Period, tier: usize, call: usize) -> Arithmetic {
    let load = &now.window.tiers[tier].total;
    let calls = &now.window.edges[call];
    let mut lines = Vec::new();
    if calls.requests > 0 {
        let cores = fill(
            &["{0} of {1} {1|core|cores}", "{0} 核（共 {1} 核）"],
            &[&format_amount(load.busy_cores), &format_amount(load.cores)],
        );
        let callers = now.demand.edges[call].callers_per_request();
        let waiting = format_amount(calls.mean_open * callers);
        let threads = fill(&["{0} {0|thread|threads}", "{0} 个线程"], &[&waiting]);
        let throughput = now.throughput(tier);
        let call_rate = now.window.rate(calls.requests);
        lines.push(result(throughput, ratio(load.busy_cores, throughput), cores));
        lines.push(result(call_rate * callers, calls.mean_open / call_rate, threads));
    }
    let callee = now.tier_name(now.topology.edges[call].to);
    lines.push(remark(
        &["A thread is held while it waits for {0}.", "等待 {0} 期间，线程一直被占用。"],
        &[callee],
    ));
    let title = fill(
        &["Why it is full at {0} CPU", "为什么 CPU 只用了 {0} 就已满载"],
        &[&format_share(load.cpu())],
    );
    Arithmetic { title, lines }
}

fn remark(template: Template, values: &[&str]) -> ArithmeticLine {
    ArithmeticLine::Remark(fill(template, values))
}

fn result(rate: f64, seconds: f64, right: Text) -> ArithmeticLine {
    ArithmeticLine::Equation {
        left: Text::untranslated(product(rate, seconds)),
        right,
        is_result: true,
    }
}
