//! Tests of the settings and outlines of the builder's panel.

use super::tests::{LOOK_ASIDE, apply_edit, edited_template};
use super::*;
use crate::text::Lang;
use switchyard_api::clock::Time;
use switchyard_api::rng::Rng;
use switchyard_api::session::Session;
use switchyard_api::world::World;

fn shop() -> TieredSystem {
    TieredSystem::from_scenario(edited_template(1, &[]))
}

fn outlines(system: &TieredSystem, lang: Lang) -> Vec<Outline> {
    let mut outlines = vec![system.clients_outline(lang), system.control_outline(lang)];
    for tier in 0..system.tiers.len() {
        outlines.push(system.tier_outline(tier, lang));
        outlines.push(system.call_outline(tier.checked_sub(1), tier, lang));
    }
    outlines
}

/// Returns the setting at `path`, which some panel must offer.
fn offered(system: &TieredSystem, path: &str) -> Setting {
    let outlines = outlines(system, Lang::En);
    let setting = outlines.iter().flat_map(Outline::settings).find(|it| it.path == path);
    setting.unwrap_or_else(|| panic!("no panel offers {path}")).clone()
}

fn apply(system: &TieredSystem, edit: &Edit) -> Result<TieredSystem, Refusal> {
    let edited = edit.apply(system.scenario.clone(), system);
    edited.map(TieredSystem::from_scenario).map_err(|error| edit.refusal(&error, system, Lang::En))
}

fn type_into_setting(
    system: &TieredSystem,
    path: &str,
    text: &str,
) -> Result<TieredSystem, Refusal> {
    apply(system, &offered(system, path).change(text, Lang::En)?.into())
}

/// Entries in the shop, each of which changes the run that the earlier ones leave.
const ENTRIES: &[(&str, &str)] = &[
    ("until", "1.5 s"),
    ("seed", "3"),
    ("network.latency.fixed", "1 ms"),
    ("workload.0.arrivals.poisson.rate", "300 /s"),
    ("workload.0.on_crash", "rerun"),
    ("policies.detect.timeout", "200 ms"),
    ("workload.0.keys.count", "6000"),
    ("workload.0.keys.skew", "0.8"),
    ("workload.1.cache.capacity", "300"),
    ("workload.1.cache.ttl", "1 s"),
    ("workload.1.cache.warm", "false"),
    ("nodes.2.count", "3"),
    ("nodes.2.cpu", "1"),
    ("nodes.2.speed", "0.9"),
    ("workload.2.service.exponential.mean", "15 ms"),
    ("workload.2.service", "lognormal"),
    ("workload.2.balance", "random"),
    ("workload.2.queue", "sjf"),
    ("workload.2.timeout", "40 ms"),
    ("workload.2.retry.full_jitter.attempts", "1"),
    ("workload.2.retry", "fixed"),
    ("workload.2.avoid_failed", "true"),
    ("workload.2.queue_limit", "2"),
    ("workload.2.binding", "late"),
    ("workload.2.pool", "2"),
    ("workload.0.calls.1.optional", "true"),
    ("workload.0.calls.1.on_miss", ""),
    ("workload.0.calls.2.probability", "30 %"),
    ("workload.0.calls.2.async", "false"),
    ("policies.client.cancel", "false"),
    ("workload.2.guard", "consecutive_breaker"),
    ("workload.0.threads", "2"),
    ("workload.0.admit", "token_bucket"),
    ("workload.0.admit.token_bucket.rate", "150"),
    ("policies.client.deadline", "20 ms"),
];

#[test]
fn a_cpu_time_is_called_a_mean_unless_it_is_fixed() {
    let system = shop();
    assert_eq!(offered(&system, "workload.0.service.exponential.mean").label, "Mean CPU time");
    assert_eq!(offered(&system, "workload.1.service.fixed").label, "CPU time");
}

#[test]
fn each_control_shows_its_entry_and_changes_the_run() {
    let fingerprint = |system: &TieredSystem| {
        let mut session = Session::new(system.scenario.clone()).unwrap();
        session.seek(Time::NEVER);
        session.fingerprint()
    };
    let script = "[{at: 0.4s, slow: {node: web1, factor: 0.01}}, {at: 0.5s, crash: web1}]";
    let edits = [Edit::set_from_text("until", "1s"), Edit::Set("script".into(), script.into())];
    let mut system = TieredSystem::from_scenario(edited_template(1, &edits));
    let mut before = fingerprint(&system);
    let mut without_effect = Vec::new();
    for (path, text) in ENTRIES {
        system = type_into_setting(&system, path, text).unwrap();
        assert_eq!(offered(&system, path).value, *text, "{path}");
        let after = fingerprint(&system);
        if after == before {
            without_effect.push(*path);
        }
        before = after;
    }
    assert_eq!(without_effect, [""; 0]);
    assert_eq!(system.uneditable_paths, [""; 0]);
}

#[test]
fn every_choice_and_switch_of_the_shop_shows_what_was_chosen() {
    // A cache that calls the database also offers to coalesce its misses.
    let system = apply(&shop(), &Edit::Connect(1, 2)).unwrap();
    assert_eq!(offered(&system, "workload.1.cache.coalesce").value, "false");
    let tiers = [1, 2].map(|tier| system.tier_outline(tier, Lang::En));
    let clients = system.clients_outline(Lang::En);
    let mut accepted = 0;
    for setting in tiers.iter().chain([&clients]).flat_map(Outline::settings) {
        let entries = match &setting.control {
            Control::Select(choices) => choices.iter().map(|it| it.key.as_str()).collect(),
            Control::Switch => vec!["true", "false"],
            _ => Vec::new(),
        };
        for entry in entries {
            let edit = setting.change(entry, Lang::En).unwrap().into();
            let Ok(edited) = apply(&system, &edit) else { continue };
            accepted += 1;
            assert_eq!(edited.setting(&setting.path, Lang::En).unwrap().value, entry, "{edit:?}");
        }
    }
    assert!(accepted > 150, "{accepted}");
}

#[test]
fn a_bare_number_takes_the_unit_that_is_shown() {
    let system = shop();
    for (path, typed, shown) in [
        ("workload.0.service.exponential.mean", "20", "20 ms"),
        ("workload.0.service.exponential.mean", "2 s", "2 s"),
        ("network.latency.fixed", "0.2", "200 µs"),
        ("until", "30", "30 s"),
        ("workload.0.timeout", "250", "250 ms"),
        ("workload.1.cache.ttl", "30", "30 s"),
        ("workload.1.cache.capacity", "8,500", "8500"),
        ("workload.0.calls.2.probability", "1", "1 %"),
        ("workload.0.arrivals.poisson.rate", "120 /min", "2 /s"),
        ("workload.2.timeout", "none", ""),
        ("workload.0.keys.count", "", ""),
        ("title", "{a: b} # c", "{a: b} # c"),
    ] {
        assert_eq!(
            offered(&type_into_setting(&system, path, typed).unwrap(), path).value,
            shown,
            "{path}"
        );
    }
}

#[test]
fn a_refusal_stands_at_the_edited_control() {
    let system = shop();
    for (path, typed, message) in [
        ("nodes.0.count", "many", "enter a whole number"),
        ("nodes.0.count", "1,5", "enter a whole number"),
        ("workload.0.retry.full_jitter.attempts", "-1", "enter at least 0"),
        ("workload.0.calls.2.probability", "150", "enter at most 100"),
        ("workload.2.timeout", "soon", "enter a time"),
        ("workload.1.cache.capacity", "0", "0 is out of range"),
        ("workload.1.class", "web", "\"web\" is already in use"),
        ("workload.0.calls.0.async", "true", "Condition of database: this call needs"),
    ] {
        let refusal = type_into_setting(&system, path, typed).map(drop).unwrap_err();
        assert_eq!(refusal.path, path);
        assert!(refusal.message.starts_with(message), "{refusal:?}");
    }
}

#[test]
fn the_clients_show_the_retries_of_the_tier_that_they_call() {
    let path = "workload.0.retry.full_jitter.attempts";
    let outline = type_into_setting(&shop(), path, "3").unwrap().clients_outline(Lang::En);
    let retries = outline.settings().filter(|it| it.label == "Retries");
    assert_eq!(retries.map(|it| it.value.as_str()).collect::<Vec<_>>(), ["3"]);
}

#[test]
fn a_balancer_belongs_to_one_tier() {
    let system = type_into_setting(&shop(), "workload.2.balance", "random").unwrap();
    assert_eq!(offered(&system, "workload.0.balance").value, "least_connections");
}

#[test]
fn a_class_keeps_the_other_parameters_of_a_policy_that_it_inherits() {
    let default = Edit::Set("policies.admit".into(), "[codel, {token_bucket: {burst: 7}}]".into());
    let system = apply(&shop(), &default).unwrap();
    let system = type_into_setting(&system, "workload.2.admit.1.token_bucket.rate", "5").unwrap();
    let system = type_into_setting(&system, "workload.2.admit", "none").unwrap();
    assert_eq!(offered(&system, "workload.2.admit.token_bucket.burst").value, "7");
    assert_eq!(offered(&system, "workload.0.admit").value, "codel");
}

#[test]
fn the_request_rate_scales_a_whole_load_table() {
    let system = type_into_setting(&shop(), "workload.0.arrivals", "table").unwrap();
    let system = apply(&system, &Edit::AddLoadStep(0)).unwrap();
    let system = type_into_setting(&system, "workload.0.arrivals.table.1.at", "20").unwrap();
    let system = type_into_setting(&system, "workload.0.arrivals.table.1.ramp", "true").unwrap();
    let system = type_into_setting(&system, "workload.0.arrivals.table", "100").unwrap();
    let table = "{table: [{at: 0s, rate: 100}, {at: 20s, rate: 150, ramp: true}]}";
    let expected = edited_template(1, &[Edit::Set("workload.0.arrivals".into(), table.into())]);
    assert_eq!(system.scenario, expected);
}

#[test]
fn every_distribution_shape_keeps_the_mean() {
    let server = TieredSystem::from_scenario(edited_template(0, &[]));
    for path in ["workload.0.service", "workload.0.arrivals"] {
        let Control::Select(shapes) = offered(&server, path).control else { panic!("{path}") };
        for Choice { key, .. } in shapes {
            let system = type_into_setting(&server, path, &key).unwrap();
            let time = system.scenario().workload[0].service.as_ref().unwrap().mean();
            let load = system.rates[0].unwrap() * time.as_secs_f64();
            assert!((load - 0.5).abs() < 0.005, "{key}: {load}");
            for param in &system.settings_of_form(path, Lang::En)[1..] {
                let same = type_into_setting(&system, &param.path, &param.value).unwrap();
                assert_eq!(same.scenario, system.scenario, "{}", param.path);
            }
        }
    }
}

#[test]
fn the_previous_design_is_named_by_the_edited_setting() {
    let before = shop();
    let after = type_into_setting(&before, "nodes.2.count", "4").unwrap();
    assert_eq!(after.describe_difference(&before, Lang::En).unwrap(), "database with 2 replicas");
    let without_cache = apply(&before, &Edit::Remove(1)).unwrap();
    assert_eq!(without_cache.describe_difference(&before, Lang::En), None);
}

#[test]
fn an_endpoint_joins_its_tier() {
    let scenario = apply_edit(&Scenario::parse(LOOK_ASIDE).unwrap(), &Edit::AddEndpoint(0));
    let system = TieredSystem::from_scenario(scenario.unwrap());
    assert_eq!(system.tiers[0].sources, [0, 3, 4]);
    assert_eq!(offered(&system, "workload.4.service.fixed").value, "1 ms");
}

fn pick<'a, T>(rng: &mut Rng, items: &'a [T]) -> &'a T {
    &items[rng.below(items.len() as u64) as usize]
}

/// Adds a random tier, presses a random button, or enters a random value.
fn random_edit(system: &TieredSystem, rng: &mut Rng) -> Result<Edit, Refusal> {
    const TYPED: [&str; 12] =
        ["", "0", "1", "2", "7", "0.5", "-3", "1e30", "99999", "5 ms", "true", "a: [b"];
    let tier = rng.below(system.tiers.len() as u64) as usize;
    let outline = match rng.below(8) {
        0 => {
            return Ok(Edit::AddDownstream(system.tiers[tier].sources[0], pick(rng, &NEW_TIERS).0));
        }
        1 | 2 => system.clients_outline(Lang::En),
        _ => system.tier_outline(tier, Lang::En),
    };
    let items: Vec<_> = outline.items().collect();
    loop {
        match pick(rng, &items) {
            PanelItem::Button { edit, .. } => return Ok(edit.clone()),
            PanelItem::Setting(setting) => {
                let entry = match &setting.control {
                    Control::Select(choices) => pick(rng, choices).key.as_str(),
                    Control::Switch => *pick(rng, &["true", "false"]),
                    _ => *pick(rng, &TYPED),
                };
                return setting.change(entry, Lang::En).map(Edit::from);
            }
            _ => {}
        }
    }
}

#[test]
fn random_edits_give_a_valid_scenario_or_an_error_without_a_path() {
    let paths = ["workload.", "nodes.", "policies.", "autoscale.", "script.", "network."];
    let mut accepted = 0;
    let mut unclear = Vec::new();
    for seed in 0..24 {
        let mut rng = Rng::stream(seed, "edits");
        let mut system = TieredSystem::from_scenario(pick(&mut rng, &TEMPLATES).scenario(""));
        for step in 0..40 {
            match random_edit(&system, &mut rng).and_then(|edit| apply(&system, &edit)) {
                Ok(edited) => {
                    system = edited;
                    accepted += 1;
                    let world = World::new(&system.scenario);
                    let mut world =
                        world.unwrap_or_else(|error| panic!("seed {seed}, step {step}: {error:?}"));
                    world.run_with_step_limit(Time::NEVER, 200, &mut ());
                }
                Err(Refusal { message, .. }) => {
                    if message.is_empty() || paths.iter().any(|path| message.contains(path)) {
                        unclear.push(format!("seed {seed}, step {step}: {message}"));
                    }
                }
            }
        }
    }
    assert_eq!(unclear, [""; 0]);
    assert!(accepted > 500, "{accepted}");
}
