//! Relations that hold for every seeded combination of pools, jobs, services, shards, tiers and
//! drains.
//!
//! Each relation checks 100 seeds, or 10,000 in a full run. `SEEDS=17..18` selects others.

use super::generator::{Generator, name, seconds};
use crate::seeds::check_seeds;
use serde_json::{Value, json};
use switchyard_base::clock::Time;
use switchyard_base::ids::TaskId;
use switchyard_scenario::Scenario;
use switchyard_world::expect::measured_value;
use switchyard_world::world::World;

#[test]
fn shifting_all_arrivals_by_a_millisecond_keeps_the_bill() {
    check_seeds(|seed| {
        let mut generator = Generator::new(seed, 300);
        generator.add_mixture();
        generator.add_pool();
        let scenario = generator.scenario;
        let mut shifted = scenario.clone();
        shift_arrivals(&mut shifted);

        let [bill, other] = [&scenario, &shifted].map(|it| metric(&run(it), "bill.total"));
        require((bill - other).abs() < 1e-9, format!("the bill {bill} becomes {other}"), &scenario)
    });
}

#[test]
fn reordering_queues_starves_no_job() {
    check_seeds(|seed| {
        let scenario = jobs_beside_streams(seed);
        let mut reordered = scenario.clone();
        leaf_queues(&mut reordered).reverse();
        compare_listings(&scenario, &reordered)
    });
}

#[test]
fn relisting_nodes_and_queues_starves_no_job() {
    check_seeds(|seed| {
        let scenario = jobs_beside_streams(seed);
        let mut relisted = scenario.clone();
        relisted["nodes"].as_array_mut().unwrap().reverse();
        leaf_queues(&mut relisted).rotate_left(seed as usize % 3);
        compare_listings(&scenario, &relisted)
    });
}

#[test]
fn work_that_arrives_after_a_task_has_ended_does_not_change_it() {
    check_seeds(|seed| {
        let mut generator = Generator::new(seed, 150);
        let is_central = generator.add_mixture();
        if generator.one_in(2) {
            generator.add_pool();
        }
        let scenario = generator.scenario.clone();

        let arrival = 30 + 10 * generator.below(8);
        if scenario.get("batch").is_some() && generator.one_in(2) {
            let job = generator.job("later", "q0", arrival);
            generator.scenario["batch"]["jobs"].as_array_mut().unwrap().push(job);
        } else if is_central {
            let graph = generator.graph("later", arrival);
            generator.push("workload", graph);
        } else {
            let tasks = generator.tier_tasks("later", arrival);
            generator.push("workload", tasks);
        }

        let [alone, followed] = [&scenario, &generator.scenario].map(|scenario| {
            let mut world = start(scenario);
            world.run(Time(arrival * 1_000_000 - 1), &mut ());
            let tasks = (0..).map_while(|task| world.task_detail(TaskId(task)));
            let ended = tasks.filter(|task| task.completed.is_some());
            ended.map(|it| (it.task.name, it.node, it.first_run, it.completed)).collect::<Vec<_>>()
        });
        require(alone == followed, format!("{alone:?} become {followed:?}"), &generator.scenario)
    });
}

/// The load is steady for 800 s, and then steadily zero. Its tasks come more often than a node
/// takes to count as unneeded; otherwise a pool is right to shrink between them.
#[test]
fn a_pool_settles_under_a_steady_load() {
    check_seeds(|seed| {
        let mut generator = Generator::new(seed, 1_200);
        generator.add_pool();
        add_steady_load(&mut generator);
        if generator.one_in(2) {
            generator.add_service();
        }
        if generator.one_in(2) {
            generator.add_drain();
        }
        if generator.one_in(4) {
            add_gpu_job(&mut generator);
        }

        let scenario = &generator.scenario;
        let mut world = start(scenario);
        let [early, late] = [500, 800].map(|at| {
            world.run(Time(at * 1_000_000), &mut ());
            metric(&world, "pools.added")
        });
        require(early == late, format!("{early} purchases become {late}"), scenario)?;

        world.run(Time::NEVER, &mut ());
        let nodes = metric(&world, "pools.nodes");
        require(nodes == 0.0, format!("{nodes} idle nodes stay"), scenario)
    });
}

#[test]
fn a_drain_with_room_elsewhere_fails_no_read() {
    check_seeds(|seed| {
        let mut generator = Generator::new(seed, 60);
        let replicas = 1 + generator.below(2);
        generator.add_shards(replicas);
        if generator.one_in(2) {
            generator.add_service();
        }
        if generator.one_in(2) {
            generator.add_pool();
            generator.scenario["autoscale"]["pools"][0]["min"] = json!(1);
        }
        if generator.one_in(20) {
            generator.scenario["control"] = json!("raft");
            generator.scenario["workload"][0]["start"] = json!("2s");
        }
        for node in 0..generator.below(3) {
            let at = seconds(3 + generator.below(20));
            generator.push("script", json!({"at": at, "drain": name(node as usize)}));
        }
        // These nodes have room for every shard, whichever others are drained.
        generator.push("nodes", json!({"name": "kept", "count": 2, "labels": {"tier": "db"}}));

        let scenario = &generator.scenario;
        let world = run(scenario);
        let unanswered = metric(&world, "tasks.arrived") - metric(&world, "tasks.completed");
        require(unanswered == 0.0, format!("{unanswered} reads get no answer"), scenario)?;
        let wait = metric(&world, "all.wait.max");
        require(wait < 0.5, format!("a read waits {wait} s"), scenario)
    });
}

/// Returns a mixture in which one or two further queues have more tasks than can run in time.
fn jobs_beside_streams(seed: u64) -> Value {
    let mut generator = Generator::new(seed, 600);
    generator.scenario["policies"] = json!({"binding": "late"});
    if generator.one_in(2) {
        generator.scenario["policies"]["place"] = json!(generator.choose(&["heft", "cpop"]));
        let graph = generator.graph("graph", 0);
        generator.push("workload", graph);
        generator.add_pool();
    }
    generator.add_jobs();
    if generator.one_in(2) {
        generator.add_service();
    }
    if generator.one_in(2) {
        generator.add_drain();
    }

    let stream_count = 1 + generator.below(2);
    let batch = &mut generator.scenario["batch"];
    for index in 0..stream_count {
        let name = format!("stream{index}");
        let job = json!({"name": name, "queue": name, "stages": [{"tasks": 80, "service": "60s"}]});
        let queues = batch["queues"].as_array_mut().unwrap();
        let parent = queues.last().unwrap()["parent"].clone();
        queues.insert(usize::from(!parent.is_null()), json!({"name": name, "parent": parent}));
        batch["jobs"].as_array_mut().unwrap().push(job);
    }
    generator.scenario
}

/// Returns the queues that may be listed in any order.
fn leaf_queues(scenario: &mut Value) -> &mut [Value] {
    let queues = scenario["batch"]["queues"].as_array_mut().unwrap();
    let parent_count = usize::from(queues[0]["name"] == "team");
    &mut queues[parent_count..]
}

/// Requires each job that is done within 150 s under one listing to start under the other. A job
/// that exceeds its `max` on the fixed nodes is exempt: it can start only while a pool has a node.
fn compare_listings(scenario: &Value, relisted: &Value) -> Result<(), String> {
    let views = [scenario, relisted].map(|it| run(it).view().metrics.batch.clone().unwrap());
    let nodes = scenario["nodes"].as_array().unwrap();
    let cores: f64 = nodes.iter().map(|node| node["cpu"].as_f64().unwrap()).sum();
    let max = scenario["batch"]["queues"][0]["max"].as_f64().unwrap_or(1.0);

    for (index, (one, other)) in views[0].jobs.iter().zip(&views[1].jobs).enumerate() {
        let stage = &scenario["batch"]["jobs"][index]["stages"][0];
        let [gang, cpu] = ["gang", "cpu"].map(|key| stage[key].as_f64().unwrap_or(1.0));
        if gang * cpu > max * cores {
            continue;
        }
        for (quick, slow) in [(one, other), (other, one)] {
            let is_starved = quick.turnaround.is_some_and(|time| time < 150.0) && slow.wait > 550.0;
            require(!is_starved, format!("{} starves under one listing", slow.name), scenario)?;
        }
    }
    Ok(())
}

/// Adds tasks at a fixed interval, for which the fixed nodes may be too few or too small.
fn add_steady_load(generator: &mut Generator) {
    let every = generator.choose(&[7, 10, 20, 30]);
    let mut source = json!({
        "arrivals": {"deterministic": {"every": seconds(every)}},
        "start": seconds(generator.below(10)), "end": "800s",
        "service": seconds(1 + generator.below(2 * every)), "cpu": generator.choose(&[1, 2, 3]),
    });
    match generator.below(3) {
        0 => generator.scenario["policies"] = json!({"binding": "late", "place": "first_fit"}),
        1 => generator.scenario["policies"] = json!({"binding": "late"}),
        _ => {
            let tier = generator.scenario["autoscale"]["pools"][0]["node"]["labels"]["tier"].take();
            source["nodes"] = json!([format!("tier={}", tier.as_str().unwrap())]);
            source["binding"] = json!("late");
            generator.scenario["autoscale"]["pools"][0]["node"]["labels"]["tier"] = tier;
        }
    }
    generator.push("workload", source);
}

/// Gives the pool's nodes a GPU, a large daemon, and a job that needs the GPU for a minute.
fn add_gpu_job(generator: &mut Generator) {
    let gpu = json!({"nvidia.com/gpu": 1});
    let node = &mut generator.scenario["autoscale"]["pools"][0]["node"];
    node["extended"] = gpu.clone();
    node["cpu"] = json!(9);
    let daemon = json!({
        "name": "plugin", "kind": "daemon", "requests": {"cpu": 5}, "node_selector": {"pool": "p"},
    });
    generator.push("services", daemon);
    let job = json!({"name": "train", "kind": "job", "work": "1m", "requests": {"extended": gpu}});
    generator.push("services", job);
}

/// Adds 1 ms to every arrival in `value`. All of them are whole seconds.
fn shift_arrivals(value: &mut Value) {
    match value {
        Value::Array(items) => items.iter_mut().for_each(shift_arrivals),
        Value::Object(fields) => {
            for (key, field) in fields {
                if key == "arrival" || key == "start" {
                    *field =
                        json!(format!("{}.001s", field.as_str().unwrap().trim_end_matches('s')));
                } else {
                    shift_arrivals(field);
                }
            }
        }
        _ => {}
    }
}

fn require(holds: bool, failure: String, scenario: &Value) -> Result<(), String> {
    if holds { Ok(()) } else { Err(format!("{failure}\n{scenario}")) }
}

fn start(document: &Value) -> World {
    let scenario = Scenario::parse(&document.to_string());
    let scenario = scenario.unwrap_or_else(|error| panic!("{error}\n{document}"));
    World::new(&scenario).unwrap()
}

fn run(scenario: &Value) -> World {
    let mut world = start(scenario);
    world.run(Time::NEVER, &mut ());
    world
}

fn metric(world: &World, name: &str) -> f64 {
    measured_value(&world.view(), world, name).unwrap_or_else(|| panic!("there is no {name}"))
}
