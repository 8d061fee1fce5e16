//! A random search for shortcuts: designs that pass a brief although they go against its idea.

use super::passes;
use serde_json::Value;
use switchyard::rng::Rng;
use switchyard_api::exercise::{AllowedChange, Assignment, BRIEFS, Design, DesignBrief};

const DESIGN_COUNT: usize = 300;
const DRAWS_MAX: usize = 100_000;
/// The share of the budget that a design must use. Smaller designs fail whatever their idea.
const BUDGET_SHARE_MIN: f64 = 0.75;
/// The width above which the values of a range are spread over its orders of magnitude.
const WIDE_RANGE: f64 = 50.0;

#[test]
#[ignore = "with --all"]
fn no_random_design_passes_against_the_idea_of_its_brief() {
    let mut shortcuts = Vec::new();
    for (key, _) in BRIEFS {
        if let Some(design) = find_shortcut(key, Assignment::builtin(key).unwrap().brief().unwrap())
        {
            shortcuts.push(format!("{key}: {}", Value::from(design)));
        }
    }
    assert!(shortcuts.is_empty(), "{shortcuts:#?}");
}

#[test]
#[ignore = "with --all"]
fn the_search_finds_that_the_first_retry_brief_accepts_retries_at_two_tiers() {
    let text = include_str!("../../../../static/learn/exercises/released/1/design-retries.yaml");
    let assignment = Assignment::parse(text).unwrap();
    let shortcut = find_shortcut("design-retries", assignment.brief().unwrap()).unwrap();
    assert_eq!(retrying_tiers(&shortcut), 2, "{shortcut:?}");
}

/// Returns whether `design`, which sets every allowed change, does what the hints of the brief `key`
/// teach.
fn follows_idea(key: &str, design: &Design) -> bool {
    let number = |path| number(design, path);
    let is_on = |path| design.get(path).unwrap() == true;
    match key {
        // At least 6 cores of web survive the crash.
        "design-headroom" => (number("nodes.0.count") - 1.0) * number("nodes.0.cpu") >= 6.0,
        // The number of consumers counts, and not their cores: 600 photos in 17 s at 5 a second.
        "design-backlog" => number("nodes.1.count") >= 7.0,
        // The balancer looks at open requests or at response times.
        "design-balancing" => {
            let balancer = design.get("workload.1.balance").unwrap();
            balancer != "round_robin" && balancer != "random"
        }
        // All pools together exceed the mean of 6.4 queries, but not the database's limit.
        "design-pools" => {
            let total = number("nodes.0.count") * number("workload.0.calls.0.connections");
            (7.0..=12.0).contains(&total)
        }
        // The call is optional. Its timeout is twice the mean of a healthy call, and within the goal.
        "design-fallback" => {
            is_on("workload.0.calls.1.optional")
                && (0.06..0.4).contains(&number("workload.2.timeout"))
        }
        // A second attempt starts in the tail, beyond the usual call and within the goal.
        "design-hedging" => {
            let wait = number("workload.1.retry.hedge.delay").min(number("workload.1.timeout"));
            number("workload.1.retry.hedge.attempts") >= 2.0 && (0.08..0.4).contains(&wait)
        }
        // A queue holds no more requests of 20 ms than fit into 400 ms.
        "design-shedding" => number("workload.0.queue_limit") <= 20.0,
        // Each key is fetched only once.
        "design-stampede" => is_on("workload.1.cache.coalesce") && number("nodes.1.count") < 2.0,
        // One tier retries, after a timeout above the slowest healthy query and within the goal.
        "design-retries" => {
            retrying_tiers(design) == 1 && (0.06..1.0).contains(&number("workload.1.timeout"))
        }
        _ => panic!("state the idea of {key}"),
    }
}

fn retrying_tiers(design: &Design) -> usize {
    let attempts = |tier| number(design, &format!("workload.{tier}.retry.full_jitter.attempts"));
    (0..2).filter(|tier| attempts(*tier) > 1.0).count()
}

/// Returns the number at `path`. A limit that is removed counts as infinite.
fn number(design: &Design, path: &str) -> f64 {
    design.get(path).unwrap().as_f64().unwrap_or(f64::INFINITY)
}

/// Returns the first of [`DESIGN_COUNT`] random designs that passes against the idea of the brief.
fn find_shortcut(key: &str, brief: &DesignBrief) -> Option<Design> {
    let mut suspects = random_designs(key, brief);
    suspects.retain(|design| !follows_idea(key, design));
    println!("{key}: {} of {DESIGN_COUNT} designs go against the idea", suspects.len());
    assert!(!suspects.is_empty(), "{key}");

    let seeds = brief.seeds();
    suspects.into_iter().find(|design| seeds.iter().all(|seed| passes(brief, design, *seed)))
}

/// Returns valid designs that use most of the budget.
fn random_designs(key: &str, brief: &DesignBrief) -> Vec<Design> {
    let budget = brief.budget().unwrap();
    let mut rng = Rng::stream(1, key);
    let mut designs = Vec::new();
    for _ in 0..DRAWS_MAX {
        let mut design = Design::default();
        for change in brief.changes() {
            design.set(&change.path, random_value(change, &mut rng));
        }

        let Ok(scenario) = brief.scenario(&design, 1) else { continue };
        if (BUDGET_SHARE_MIN * budget..=budget).contains(&DesignBrief::cores(&scenario)) {
            designs.push(design);
        }
        if designs.len() == DESIGN_COUNT {
            return designs;
        }
    }
    panic!("{key}: only {} of {DRAWS_MAX} designs fit the budget", designs.len());
}

fn random_value(change: &AllowedChange, rng: &mut Rng) -> Value {
    // A choice beside a range, such as "no limit", is taken one time in eight.
    if change.range.is_none() || (!change.choices.is_empty() && rng.below(8) == 0) {
        return change.choices[rng.below(change.choices.len() as u64) as usize].clone();
    }

    let range = change.range.unwrap();
    let (min, max) = (range.min.unwrap(), range.max.unwrap());
    // Of the built-in ranges, only those of times have an end that is not whole.
    let is_whole = min.fract() == 0.0;
    let mut width = if is_whole { max - min + 1.0 } else { max - min };
    if !is_whole || width > WIDE_RANGE {
        width /= f64::from(1 << rng.below(8));
    }
    let value = min + width * rng.next_f64();
    if is_whole { Value::from(value as u64) } else { Value::from((value * 1e3).round() / 1e3) }
}
