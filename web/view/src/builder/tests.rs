//! Tests of the system builder, which edits a scenario as tiers of services that call each other.

use super::*;
use crate::library;
use crate::text::Lang;
use switchyard_api::clock::Time;
use switchyard_api::expect;
use switchyard_api::scenario::Call;
use switchyard_api::session::Session;
use switchyard_api::system::TierKind;
use switchyard_api::world::World;
use switchyard_support::Edited as _;

pub(super) fn apply_edit(scenario: &Scenario, edit: &Edit) -> Result<Scenario, library::OpenError> {
    edit.apply(scenario.clone(), &TieredSystem::from_scenario(scenario.clone()))
}

/// Applies `edits` to a starter scenario. Template 0 is a single server, and 1 a shop with web,
/// cache, database and mail tiers.
pub(super) fn edited_template(template: usize, edits: &[Edit]) -> Scenario {
    edits.iter().fold(TEMPLATES[template].scenario(""), |scenario, edit| {
        apply_edit(&scenario, edit).unwrap()
    })
}

fn run_to_end(scenario: &Scenario) -> World {
    let mut world = World::new(scenario).unwrap();
    assert!(world.run_with_step_limit(Time::NEVER, u64::MAX, &mut ()));
    world
}

/// Returns edits of every kind, each paired with the edit that undoes it.
fn edits_with_inverses(system: &TieredSystem) -> Vec<[Edit; 2]> {
    let scenario = system.scenario();
    let set = |path: &str, new: String, old: String| {
        [Edit::set_from_text(path, &new), Edit::set_from_text(path, &old)]
    };
    let mut pairs = vec![set("seed", "99".to_owned(), scenario.seed.to_string())];
    pairs.extend(system.variables.iter().filter(|variable| variable.is_replica_count).take(1).map(
        |variable| {
            set(&variable.path, (variable.value + 1).to_string(), variable.value.to_string())
        },
    ));

    if let Some(node) = system.tiers.first().and_then(|tier| tier.first_replica.clone()) {
        let fault =
            Fault { kind: FaultKind::Slow(0.375), node, from: Time(1_234), to: Some(Time(2_345)) };
        let mut edited = system.scenario.clone();
        Fault::replace(&mut edited, None, Some(&fault));
        let index = Fault::all(&edited).iter().position(|other| *other == fault).unwrap();
        // `Edit::Fault` holds the index of a fault to remove, and a fault to add.
        pairs.push([Edit::Fault(None, Some(fault)), Edit::Fault(Some(index), None)]);
    }

    if let Some(source) = scenario.workload.first() {
        let new = scenario.workload.len();
        pairs.extend(
            [Edit::AddDownstream(0, TierKind::Service), Edit::AddUpstream(0)]
                .map(|add| [add, Edit::Remove(new)]),
        );
        pairs.push([Edit::Rename(0, "renamed".to_owned()), Edit::Rename(0, source.class.clone())]);
        if system.tiers[0].autoscaler.is_none() {
            pairs.push([true, false].map(|is_on| Edit::Autoscale(0, is_on)));
        }
        for path in ["workload.0.service", "workload.0.arrivals"] {
            for param in system.settings_of_form(path, Lang::En).iter().skip(1) {
                pairs.push(
                    ["1", &param.value].map(|text| param.change(text, Lang::En).unwrap().into()),
                );
            }
        }
    }
    pairs
}

#[test]
fn every_built_in_scenario_keeps_its_fingerprint_after_an_edit_and_its_opposite() {
    switchyard_script::install();
    let fingerprint = |scenario: &Scenario| {
        let mut session = Session::new(scenario.clone()).unwrap();
        session.seek(Time::NEVER);
        session.fingerprint()
    };

    let mut tried = 0;
    let mut failures = Vec::new();
    for (index, (key, _)) in library::builtins().enumerate() {
        let mut scenario = library::builtin_scenario(index).unwrap();
        scenario.summary.clear();
        let system = TieredSystem::from_scenario(scenario.clone());
        for outline in (0..system.tiers.len()).map(|tier| system.tier_outline(tier, Lang::Zh)) {
            assert!(outline.settings().next().is_some(), "{key}");
        }

        let before = tried;
        let original = std::cell::LazyCell::new(|| fingerprint(&scenario));
        for [edit, opposite] in edits_with_inverses(&system) {
            // A rejected edit leaves the scenario unchanged.
            let Ok(changed) = apply_edit(&scenario, &edit) else { continue };
            tried += 1;
            // Equal scenarios have equal runs, so only differing ones need to be run.
            match apply_edit(&changed, &opposite) {
                Ok(restored) if restored == scenario || fingerprint(&restored) == *original => {}
                restored => failures.push(format!("{key}: {edit:?}: {:?}", restored.err())),
            }
        }
        assert!(tried > before, "{key}");
    }

    assert_eq!(failures, [""; 0]);
    assert!(tried > 4 * library::builtins().count(), "{tried}");
}

#[test]
fn templates_have_a_control_for_everything_and_no_setting_without_effect() {
    for template in &TEMPLATES {
        let scenario = template.scenario("");
        let system = TieredSystem::from_scenario(scenario.clone());
        assert!(system.uneditable_paths.is_empty(), "{}", template.key);
        // Notes warn of settings without effect. The goal is a latency target.
        assert_eq!(scenario.notes(), Vec::new(), "{}", template.key);
        assert!(system.goal.is_some(), "{}", template.key);
    }
}

#[test]
fn settings_without_a_control_are_listed() {
    let text = "{version: 1, nodes: [{memory: 2}], network: {loss: 0.1}, policies: {binding: late}, script: [{at: 1, heal: all}],
        workload: [{priority: 2, tasks: [{arrival: 0, work: 1}]}]}";
    let paths = TieredSystem::from_scenario(Scenario::parse(text).unwrap()).uneditable_paths;
    assert_eq!(
        paths,
        [
            "network.loss",
            "policies.binding",
            "nodes.0.memory",
            "workload.0.priority",
            "workload.0.tasks",
            "script"
        ]
    );
}

pub(super) const LOOK_ASIDE: &str = "version: 1
until: 5s
nodes: [{name: web}, {name: cache}, {name: db}]
workload:
  - class: web
    nodes: [web]
    threads: 4
    on_crash: fail
    keys: {count: 9}
    arrivals: {table: [{at: 0s, rate: 5}, {at: 2s, rate: 9}]}
    service: {fixed: 1ms}
    calls: [cache, {class: db, on_miss: cache, connections: 2}]
  - {class: cache, nodes: [cache], cache: {capacity: 5}, service: {fixed: 1ms}}
  - {class: db, nodes: [db], service: {fixed: 1ms}}
  - {class: search, tier: web, arrivals: {poisson: {rate: 1}}, service: {fixed: 1ms}}
script: [{at: 1s, flush: cache}]";

#[test]
fn renaming_a_class_renames_the_keys_that_refer_to_it() {
    let scenario = Scenario::parse(LOOK_ASIDE).unwrap();
    for (source, old) in [(0, "web"), (1, "cache")] {
        let renamed = apply_edit(&scenario, &Edit::Rename(source, "new".to_owned())).unwrap();
        let expected = LOOK_ASIDE.edited(old, "new").replace("new: {capacity", "cache: {capacity");
        assert_eq!(renamed, Scenario::parse(&expected).unwrap());
    }
}

#[test]
fn renaming_a_class_leaves_another_group_with_the_same_prefix() {
    let text = "version: 1
until: 2s
nodes: [{name: db}, {name: db2}]
workload:
  - {class: db, nodes: [db], arrivals: {poisson: {rate: 1}}, service: {fixed: 1ms}}
  - {class: db2, nodes: [db2], arrivals: {poisson: {rate: 1}}, service: {fixed: 1ms}}";
    let scenario = Scenario::parse(text).unwrap();

    let renamed = apply_edit(&scenario, &Edit::Rename(0, "store".to_owned())).unwrap();
    assert_eq!(renamed.workload[0].listed_nodes(), ["store"]);
    assert_eq!(renamed.workload[1].listed_nodes(), ["db2"]);
}

#[test]
fn renaming_a_class_renames_its_nodes_in_network_faults() {
    let text = "version: 1
until: 2s
nodes: [{name: db, count: 2}]
workload: [{class: db, nodes: [db], arrivals: {poisson: {rate: 1}}, service: {fixed: 1ms}}]
script: [{at: 1s, cut: {from: db1, to: db2}}, {at: 1s, partition: [[db1], [db2]]}]";
    let scenario = Scenario::parse(text).unwrap();
    let expected = Scenario::parse(&text.edited("db", "store")).unwrap();

    let renamed = apply_edit(&scenario, &Edit::Rename(0, "store".to_owned())).unwrap();
    assert_eq!(renamed.script, expected.script);
}

#[test]
fn a_tier_in_front_takes_over_the_table_of_rates() {
    let scenario = Scenario::parse(LOOK_ASIDE).unwrap();
    let edited = apply_edit(&scenario, &Edit::AddUpstream(0)).unwrap();
    assert_eq!(edited.workload[4].arrivals, scenario.workload[0].arrivals);
    assert_eq!(edited.workload[0].arrivals, None);
    assert_eq!(edited.workload[0].threads, Some(4));
}

#[test]
fn removing_a_cache_makes_the_call_behind_it_unconditional() {
    let edited = apply_edit(&Scenario::parse(LOOK_ASIDE).unwrap(), &Edit::Remove(1)).unwrap();
    let mut expected = Call::to("db");
    expected.connections = Some(2);
    assert_eq!(edited.workload[0].listed_calls(), [expected]);
}

#[test]
fn removing_a_queue_removes_the_calls_of_its_consumers() {
    let system = TieredSystem::from_scenario(edited_template(1, &[Edit::Remove(3)]));
    assert_eq!(system.callers(2).len(), 1);
}

#[test]
fn the_rate_behind_a_cache_is_not_predicted() {
    let system = TieredSystem::from_scenario(Scenario::parse(LOOK_ASIDE).unwrap());
    assert!(system.rates[1].is_some());
    assert_eq!(system.rates[2], None);
}

#[test]
fn a_flush_overloads_the_shop_and_more_database_replicas_cure_it() {
    let meets_goal = |edits: &[Edit]| {
        let world = run_to_end(&edited_template(1, edits));
        expect::measured_value(&world.view(), &world, "requests.latency.p99").unwrap() <= 0.3
    };
    let edits = [
        Edit::set_from_text("until", "8s"),
        Edit::Set("script".into(), "[{at: 2s, flush: cache}]".into()),
        Edit::set_from_text("nodes.2.count", "5"),
    ];
    assert_eq!([1, 2, 3].map(|count| meets_goal(&edits[..count])), [true, false, true]);
}

#[test]
fn a_database_beside_a_cache_is_called_on_a_miss_whichever_is_added_first() {
    for kinds in [[TierKind::Cache, TierKind::Database], [TierKind::Database, TierKind::Cache]] {
        let scenario = edited_template(0, &kinds.map(|kind| Edit::AddDownstream(0, kind)));
        assert_eq!(scenario.notes(), Vec::new(), "{kinds:?}");
        let world = run_to_end(&scenario);
        let measure = |metric| expect::measured_value(&world.view(), &world, metric).unwrap();
        assert!((0.88..0.99).contains(&measure("layers.cache.cache.hit_ratio")), "{kinds:?}");
        assert_eq!(measure("layers.database.requests"), measure("layers.cache.cache.misses"));
    }
}

#[test]
fn a_new_queue_is_shared_and_no_caller_waits_for_it() {
    let edits = [Edit::AddDownstream(0, TierKind::Queue), Edit::Connect(3, 4)];
    let system = TieredSystem::from_scenario(edited_template(1, &edits));
    assert!(system.tiers[4].has_shared_queue);
    let callers = system.callers(4).into_iter().map(|(caller, call)| (caller, call.is_async));
    assert_eq!(callers.collect::<Vec<_>>(), [(0, true), (3, true)]);
}

#[test]
fn an_autoscaler_uses_the_replicas_that_the_load_needs() {
    let scenario =
        edited_template(0, &[Edit::set_from_text("nodes.0.count", "6"), Edit::Autoscale(0, true)]);
    let world = run_to_end(&scenario);
    let view = world.view();
    assert_eq!(TieredSystem::from_scenario(scenario.clone()).uneditable_paths, [""; 0]);
    assert!(view.containers.len() <= 2, "{}", view.containers.len());
    assert!(expect::measured_value(&view, &world, "clients.failed") < Some(5.0));
}

#[test]
fn faults_are_removed_or_renamed_with_their_tier() {
    let node = TieredSystem::from_scenario(edited_template(1, &[])).tiers[2]
        .first_replica
        .clone()
        .unwrap();
    let fault = Edit::Fault(
        None,
        Some(Fault { kind: FaultKind::Crash, node, from: Time(5), to: Some(Time(9)) }),
    );
    let renamed = TieredSystem::from_scenario(edited_template(
        1,
        &[fault.clone(), Edit::Rename(2, "store".to_owned())],
    ));
    assert_eq!(renamed.faults[0].node, "store1");
    let scenario = edited_template(1, &[fault, Edit::Remove(2)]);
    assert_eq!(scenario.script.len(), 0);
    assert_eq!(scenario.nodes.len(), 3);
}

fn crash_at(node: &str, seconds: u64) -> Edit {
    let from = Time(seconds * 1_000_000);
    Edit::Fault(None, Some(Fault { kind: FaultKind::Crash, node: node.to_owned(), from, to: None }))
}

#[test]
fn a_fault_moves_to_another_replica_when_its_own_is_removed() {
    let replicas = |count| Edit::set_from_text("nodes.0.count", count);
    let scenario = edited_template(0, &[replicas("8"), crash_at("server8", 15), replicas("2")]);
    assert_eq!(Fault::all(&scenario)[0].node, "server2");

    let both_down = apply_edit(&scenario, &crash_at("server1", 20)).unwrap();
    let error = apply_edit(&both_down, &replicas("1")).unwrap_err();
    assert!(error.message.contains("overlap in time"), "{}", error.message);
}

#[test]
fn no_edit_leaves_a_fault_after_the_end_of_the_run() {
    for kind in FaultKind::ALL {
        let node = match kind {
            FaultKind::Flush => "cache",
            FaultKind::Spike(_) => "web",
            _ => "web1",
        };
        let fault_at = |seconds: u64| {
            let from = Time(seconds * 1_000_000);
            Edit::Fault(None, Some(Fault { kind, node: node.to_owned(), from, to: None }))
        };
        let scenario = edited_template(1, &[fault_at(15)]);
        assert!(apply_edit(&scenario, &Edit::set_from_text("until", "16s")).is_ok(), "{kind:?}");

        let shortened = apply_edit(&scenario, &Edit::set_from_text("until", "15s"));
        let late = apply_edit(&edited_template(1, &[]), &fault_at(60));
        for error in [shortened.unwrap_err(), late.unwrap_err()] {
            assert!(error.message.contains("would not happen"), "{kind:?}: {}", error.message);
        }
    }
}

#[test]
fn a_run_that_ends_before_its_fault_has_no_result() {
    let result = |until: &str| {
        let scenario = edited_template(0, &[crash_at("server1", 15)]);
        let scenario = scenario.into_overridden(&[("until", until)]).unwrap();
        let mut player = crate::player::Player::new(scenario.clone()).unwrap();
        player.set_records_system(true);
        let frame = player.frame_after_lookahead();
        let system = TieredSystem::from_scenario(scenario);
        RunOutcome::measure(&system, frame.system().unwrap()).unwrap().current
    };
    assert!(result("15s").is_none());
    assert!(result("20s").unwrap().latency > 1.0);
}

#[test]
fn a_fault_moves_and_stretches_within_the_run() {
    let fault =
        Fault { kind: FaultKind::Crash, node: String::new(), from: Time(100), to: Some(Time(300)) };
    let moved = |shifts| fault.moved_or_resized(shifts, Time(1_000));
    let spans = [[-500, -500], [5_000, 5_000], [0, -900], [0, 900]]
        .map(moved)
        .map(|it| (it.from.0, it.to.map(|to| to.0)));
    assert_eq!(spans, [(0, Some(200)), (800, Some(1_000)), (100, Some(110)), (100, None)]);
}
