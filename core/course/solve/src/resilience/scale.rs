//! Solvers of exercises about Kubernetes autoscalers, and about the keys that move between nodes
//! when nodes come and go. A case is one exercise's JSON input.

use super::{
    Answer, COUNT_MAX, JsonInput, LIST_MAX, Problem, ResilienceInput as _, SolveResult,
    list_answer, number_answer, object_answer, text_answer,
};
use switchyard_algorithms::kube::hpa::{Autoscaler, Behavior, Policy, PolicyKind, SelectPolicy};
use switchyard_base::clock::{Duration, Time};
use switchyard_base::rng::Rng;
use switchyard_policies::partition::moved;
use switchyard_policies::scale::expander::{Expander, Packing, ScaleUpOption, Size};
use switchyard_policies::scale::unneeded::{self, ScaleDownRule, UnneededSince};
use switchyard_policies::scale::vertical;

/// Computes the horizontal autoscaler's `replicas` after each recommendation, from `replicas`,
/// `min`, `max`, `syncS`, `recommended`, `up` and `down`.
pub(crate) fn hpa_over_time(case: &JsonInput) -> SolveResult {
    let mut replicas = case.read("replicas", JsonInput::as_small_count)?;
    let min = case.read_or("min", JsonInput::as_small_count, 1)?;
    let max = case.integer("max", min.into(), COUNT_MAX.into())? as u32;
    let sync = case.read_or("syncS", JsonInput::as_seconds, Duration::from_secs(15))?;
    let behaviors = [
        behavior(case, "up", Behavior::default_scale_up())?,
        behavior(case, "down", Behavior::default_scale_down())?,
    ];
    let mut autoscaler = Autoscaler::with_initial_replicas(replicas, [min, max], behaviors);
    let mut now = Time::ZERO;
    let mut steps = Vec::new();
    for recommended in case.bounded_list("recommended")? {
        replicas = autoscaler.step(now, replicas, recommended.as_small_count()?).desired;
        steps.push(replicas);
        now = now + sync;
    }
    object_answer([("replicas", list_answer(steps, number_answer))])
}

fn behavior(case: &JsonInput, key: &str, mut behavior: Behavior) -> Result<Behavior, Problem> {
    let Some(input) = case.optional_field(key)? else { return Ok(behavior) };
    behavior.stabilization =
        input.read_or("windowS", JsonInput::as_seconds, behavior.stabilization)?;
    let select =
        input.read_or("select", |field| field.as_option_index(&["max", "min", "disabled"]), 0)?;
    behavior.select = [SelectPolicy::Max, SelectPolicy::Min, SelectPolicy::Disabled][select];
    if let Some(policies) = input.optional_field("policies")? {
        behavior.policies = input.map_list("policies", |policy| {
            // Each row is `[kind, value, period in seconds]`.
            let row = policy.as_row(3)?;
            let kind = [PolicyKind::Pods, PolicyKind::Percent]
                [row[0].as_option_index(&["pods", "percent"])?];
            Ok(Policy { kind, value: row[1].as_small_count()?, period: row[2].as_seconds()? })
        })?;
        if behavior.policies.len() > 16 {
            return Err(policies.problem("expected at most 16 entries"));
        }
    }
    Ok(behavior)
}

/// Computes the vertical autoscaler's `target` and its bounds from `p50`, `p90`, `p95`,
/// `historyDays`, `samples`, `marginFraction`, `minimum` and `containers`.
pub(crate) fn vpa(case: &JsonInput) -> SolveResult {
    let usage = |key| case.read(key, JsonInput::as_non_negative);
    let confidence = vertical::confidence(
        case.positive_number("historyDays")?,
        case.positive_number("samples")?,
    );
    let margin =
        case.read_or("marginFraction", JsonInput::as_non_negative, vertical::DEFAULT_MARGIN)?;
    let containers = case.read_or("containers", JsonInput::as_positive_count, 1)?;
    let minimum = case.read_or("minimum", JsonInput::as_non_negative, 0.0)? / f64::from(containers);
    let recommendation = vertical::recommend(
        [usage("p50")?, usage("p90")?, usage("p95")?],
        confidence,
        margin,
        minimum,
    );
    let [target, lower, upper] =
        [recommendation.target, recommendation.lower, recommendation.upper].map(Answer::Exact);
    object_answer([("target", target), ("lowerBound", lower), ("upperBound", upper)])
}

/// Computes the `nodes` that each of `pools` would add for `pods`, and the `pick` of the `expander`
/// (the cluster autoscaler's rule for choosing a pool).
pub(crate) fn nodes_up(case: &JsonInput) -> SolveResult {
    use Expander::{LeastNodes, LeastWaste, MostPods, Price, Priority};
    let size = |input: &JsonInput| -> Result<Size, Problem> {
        let milli = |key| Ok((input.read(key, JsonInput::as_non_negative)? * 1e3).round() as u64);
        Ok([milli("cpu")?, milli("memory")?, 0])
    };
    let names = ["least-waste", "most-pods", "least-nodes", "priority", "price"];
    let expander = [LeastWaste, MostPods, LeastNodes, Priority, Price]
        [case.field("expander", "a text")?.as_option_index(&names)?];
    let pods = case.field("pods", "an object")?;
    let pod = size(&pods)?;
    let count = pods.integer("count", 0, LIST_MAX as i64)?;
    let pools = case.list("pools")?;
    if pools.len() > 100 {
        return Err(case.problem_at("pools", "expected at most 100 entries"));
    }

    let mut offers = Vec::new();
    let mut nodes = Vec::new();
    for pool in &pools {
        let mut packing = Packing::new(
            size(pool)?,
            pool.read_or("room", JsonInput::as_small_count, COUNT_MAX)? as usize,
        );
        packing.add(pod, count as u64);
        if packing.node_count() > 0 {
            nodes.push((pool.text("name")?.to_owned(), number_answer(packing.node_count() as u32)));
        }
        let price =
            if expander == Price { pool.read("price", JsonInput::as_non_negative)? } else { 0.0 };
        offers.push(ScaleUpOption {
            packing,
            priority: pool.read_or("priority", JsonInput::as_priority, 0)?,
            price,
        });
    }

    let pick = expander
        .pick(&offers, &mut Rng::stream(0, "expander"))
        .map(|index| pools[index].text("name"));
    object_answer([
        ("nodes", Answer::Map(nodes)),
        ("pick", pick.transpose()?.map_or(Answer::Null, text_answer)),
    ])
}

/// Computes which nodes are `removed` and when, from the polls in `looks` and from `threshold`,
/// `unneededS`, `delayAfterAddS` and `lastAddS`.
pub(crate) fn nodes_down(case: &JsonInput) -> SolveResult {
    let defaults = ScaleDownRule::default();
    let rule = ScaleDownRule {
        threshold: case.read_or("threshold", JsonInput::as_proportion, defaults.threshold)?,
        unneeded: case.read_or("unneededS", JsonInput::as_seconds, defaults.unneeded)?,
        delay_after_add: case.read_or(
            "delayAfterAddS",
            JsonInput::as_seconds,
            defaults.delay_after_add,
        )?,
    };
    let last_add =
        case.read_or("lastAddS", |field| Ok(Some(Time::ZERO + field.as_seconds()?)), None)?;

    // A node that is missing from a poll loses the time for which it has been a candidate for
    // removal (unneeded). `tracked` and `removed_names` are sorted by name.
    let mut clock = Time::ZERO;
    let mut tracked = Vec::<(String, UnneededSince)>::new();
    let mut removed_names = Vec::new();
    let mut removed = Vec::new();
    for poll in case.list("looks")? {
        // Each row is `[time in seconds, nodes by name]`.
        let row = poll.as_row(2)?;
        let now = Time::ZERO + row[0].as_seconds()?;
        if now < std::mem::replace(&mut clock, now) {
            return Err(row[0].mismatch("a time not before the last one"));
        }

        let before = std::mem::take(&mut tracked);
        for (name, node) in row[1].fields()? {
            let pair = |key| {
                let row = node.field(key, "a list")?.as_row(2)?;
                Ok([row[0].as_non_negative()?, row[1].as_non_negative()?])
            };
            let utilisation = unneeded::utilisation([pair("cpu")?, pair("memory")?]);
            let movable = node.read_or("movable", JsonInput::as_flag, true)?;

            let mut since = before
                .binary_search_by(|(tracked_name, _)| tracked_name.cmp(&name))
                .map_or(UnneededSince::default(), |index| before[index].1);
            if rule.check_removable(&mut since, (now, last_add), utilisation, || movable)
                && let Err(index) = removed_names.binary_search(&name)
            {
                removed
                    .push(Answer::List(vec![number_answer(now.as_secs_f64()), text_answer(&name)]));
                removed_names.insert(index, name.clone());
            }
            tracked.push((name, since));
        }
    }
    object_answer([("removed", Answer::List(removed))])
}

/// Computes the fraction of keys `moved` under `scheme` when the node count changes from `from` to
/// `to`. The scheme `slots` also needs the field `slots`.
pub(crate) fn data_moved(case: &JsonInput) -> SolveResult {
    let from = case.read("from", JsonInput::as_positive_count)?;
    let to = case.read("to", JsonInput::as_positive_count)?;
    let schemes = ["modulo", "ring", "rendezvous", "jump", "ranges_even", "range_split", "slots"];
    let share = match schemes[case.field("scheme", "a text")?.as_option_index(&schemes)?] {
        "modulo" => moved::modulo(from, to),
        "ranges_even" => moved::even_ranges(from, to),
        "range_split" => moved::split_ranges(from, to).ok_or_else(|| {
            case.problem_at("to", "each range is split at most once: expected at most twice `from`")
        })?,
        "slots" => moved::fixed_slots(from, to, case.read("slots", JsonInput::as_positive_count)?),
        _ => moved::consistent(from, to),
    };
    object_answer([("moved", number_answer(share))])
}
