//! Placements on dumps follow Kubernetes: the published vectors of `oracles/kube.json` written as objects, and the formulas
//! of the default scores on a cluster of real size.

use super::{Edit, cluster, each, node, object, pod};
use serde_json::{Value, json};
use switchyard_algorithms::kube::Plugin;
use switchyard_base::rng::Rng;
use switchyard_cluster::{Change, Phrase};

const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

fn vectors(plugin: &str) -> Vec<Value> {
    let documents =
        serde_json::Deserializer::from_str(include_str!("../../../../../tests/oracles/kube.json")).into_iter::<Value>();
    let cases = documents.flat_map(|document| each(&document.unwrap()["cases"]).to_vec());
    let cases: Vec<_> = cases.filter(|case| case["plugin"] == plugin).collect();
    assert!(!cases.is_empty(), "{plugin}");
    cases
}

fn entries(map: &Value) -> impl Iterator<Item = (&String, &Value)> {
    map.as_object().into_iter().flatten()
}

fn labelled(nodes: &Value) -> impl Iterator<Item = Value> {
    entries(nodes).map(|(name, labels)| node(name, 4, 8).at(&["metadata", "labels"], labels.clone()))
}

/// A pod that asks for nothing.
fn small(name: &str, on: &Value, labels: &Value) -> Value {
    pod(name, on.as_str().unwrap_or(""), 0, 0).at(&["metadata", "labels"], labels.clone())
}

fn selector(requirements: &Value) -> Value {
    let one = |it: &Value| json!({"key": it[0], "operator": it[1], "values": it[2]});
    json!({"matchExpressions": each(requirements).iter().map(one).collect::<Value>()})
}

/// The pending pod of `items` gets the vector's scores from `plugin`.
#[track_caller]
fn scores(case: &Value, plugin: Plugin, items: &[Value]) {
    let snapshot = cluster(items);
    let scheduler = snapshot.scheduler();
    let (_, template) = snapshot.pending().next().unwrap();
    let ids: Vec<_> = entries(&case["expect"]).map(|(name, _)| scheduler.cluster().node_named(name).unwrap()).collect();
    let found = scheduler.scores(template, plugin, &ids);
    for (place, (name, expected)) in entries(&case["expect"]).enumerate() {
        assert_eq!(*expected, found.as_ref().map_or(0, |found| found[place].normalized), "{} {name}", case["id"]);
    }
}

#[test]
fn taints_and_node_affinity_agree_with_the_vectors() {
    let tolerating = |case: &Value| pod("new", "", 0, 0).spec("tolerations", case["tolerations"].clone());
    for case in vectors("TaintToleration score") {
        let nodes = entries(&case["nodes"]).map(|(name, taints)| node(name, 4, 8).spec("taints", taints.clone()));
        scores(&case, Plugin::TaintToleration, &nodes.chain([tolerating(&case)]).collect::<Vec<_>>());
    }
    for case in vectors("TaintToleration filter") {
        let why = cluster(&[node("n", 4, 8).spec("taints", case["taints"].clone()), tolerating(&case)]).why("new");
        assert_eq!(why.unwrap().schedulable, case["expect"] == "fits", "{}", case["id"]);
    }
    for case in vectors("NodeAffinity score") {
        let term = |it: &Value| json!({"weight": it["weight"], "preference": selector(&it["match"])});
        let terms = each(&case["preferred"]).iter().map(term).collect();
        let new = pod("new", "", 0, 0).at(&["spec", "affinity", "nodeAffinity", PREFERRED], terms);
        scores(&case, Plugin::NodeAffinity, &labelled(&case["nodes"]).chain([new]).collect::<Vec<_>>());
    }
}

#[test]
fn affinity_between_pods_agrees_with_the_vectors() {
    let with_terms = |pod: Value, terms: &Value| {
        [("affinity", "podAffinity"), ("anti", "podAntiAffinity")].iter().fold(pod, |pod, (kind, key)| {
            let term = |it: &Value| {
                let term = json!({"labelSelector": selector(&it["match"]), "topologyKey": it["topology"]});
                json!({"weight": it["weight"], "podAffinityTerm": term})
            };
            let terms = each(terms).iter().filter(|it| it["kind"] == *kind).map(term).collect();
            pod.at(&["spec", "affinity", key, PREFERRED], terms)
        })
    };
    for case in vectors("InterPodAffinity score") {
        let old =
            |(n, it): (usize, &Value)| with_terms(small(&format!("old-{n}"), &it["node"], &it["labels"]), &it["terms"]);
        let new = with_terms(small("new", &Value::Null, &case["pod_labels"]), &case["pod_terms"]);
        let items = labelled(&case["nodes"]).chain(each(&case["existing"]).iter().enumerate().map(old)).chain([new]);
        scores(&case, Plugin::InterPodAffinity, &items.collect::<Vec<_>>());
    }
}

#[test]
fn spreads_agree_with_the_vectors() {
    let items = |case: &Value, when: &str| -> Vec<Value> {
        let constraint = |it: &Value| {
            json!({"maxSkew": it["max_skew"], "topologyKey": it["topology"], "minDomains": it["min_domains"],
                "labelSelector": selector(&it["selector"]), "whenUnsatisfiable": when})
        };
        let constraints = each(&case["constraints"]).iter().map(constraint).collect();
        let new = small("new", &Value::Null, &case["pod_labels"]).spec("topologySpreadConstraints", constraints);
        let old = each(&case["pods"])
            .iter()
            .enumerate()
            .map(|(n, it)| small(&format!("old-{n}"), &it["node"], &it["labels"]));
        ["nodes", "candidate_nodes", "other_nodes"]
            .iter()
            .flat_map(|key| labelled(&case[key]))
            .chain(old)
            .chain([new])
            .collect()
    };
    for case in vectors("PodTopologySpread score") {
        scores(&case, Plugin::PodTopologySpread, &items(&case, "ScheduleAnyway"));
    }
    for case in vectors("PodTopologySpread filter") {
        let why = cluster(&items(&case, "DoNotSchedule")).why("new").unwrap();
        for bar in &why.zones[0].bars {
            assert_eq!(bar.passed == why.rows.len(), case["expect"][&bar.nodes[0]] == "fits", "{} {bar:?}", case["id"]);
        }
    }
}

#[test]
fn preemption_agrees_with_the_vectors() {
    let ranked = |name: &str, on: &str, it: &Value| {
        let start = format!("2026-01-01T00:00:{:02}Z", it["start_time"].as_u64().unwrap_or(0));
        let pod = pod(name, on, it["cpu"].as_u64().unwrap(), 0).spec("priority", it["priority"].clone());
        pod.at(&["status", "startTime"], json!(start))
    };
    for case in vectors("DefaultPreemption select candidate") {
        let mut items = vec![ranked("new", "", &case["pod"])];
        for (name, pods) in entries(&case["nodes"]) {
            let cpu = format!("{}m", case["node_capacity_cpu"]);
            items.push(object("Node", name).at(&["status", "allocatable", "cpu"], json!(cpu)));
            items.extend(each(pods).iter().map(|it| ranked(it["name"].as_str().unwrap(), name, it)));
        }
        let why = cluster(&items).why("new").unwrap();
        let remedy = why.remedies.iter().find(|it| it.change.phrase == Phrase::Preempt).unwrap();
        assert!(each(&case["expect_any_of"]).contains(&json!(remedy.node)), "{} {remedy:?}", case["id"]);
    }
}

#[test]
fn replicas_are_spread_by_default() {
    let next = |kind| {
        let own = pod("web-1", "n1", 100, 64).owned_by(kind, "web");
        cluster(&[node("n1", 16, 32), node("n2", 2, 4), own]).why("web").unwrap().node.unwrap()
    };
    assert_eq!(["ReplicaSet", "StatefulSet", "Job"].map(next), ["n2", "n2", "n1"]);
}

/// `LeastAllocated` plus `BalancedAllocation` of a node with the pod on it; `None` when it does not fit.
fn score(size: [u64; 2], used: [u64; 2]) -> Option<u64> {
    let least = |at: usize| Some(size[at].checked_sub(used[at])? * 100 / size[at]);
    let share = |at: usize| used[at] as f64 / size[at] as f64;
    Some((least(0)? + least(1)?) / 2 + ((1.0 - (share(0) - share(1)).abs() / 2.0) * 100.0) as u64)
}

#[test]
fn a_drain_among_a_thousand_nodes_places_by_the_formulas() {
    let mut rng = Rng::stream(1, "large");
    let sizes: Vec<[u64; 2]> =
        (0..1_000).map(|_| [(8 << rng.below(3)) * 1_000, (16 << rng.below(3)) * 1_024]).collect();
    let asks: Vec<[u64; 2]> = (0..10_000).map(|_| [50 + 50 * rng.below(15), 64 + 64 * rng.below(24)]).collect();
    let mut items = Vec::new();
    let mut used = vec![[0; 2]; sizes.len()];
    for (n, size) in sizes.iter().enumerate() {
        items.push(node(&format!("n{n}"), size[0] / 1_000, size[1] / 1_024).label("rack", &(n / 20).to_string()));
    }
    for (n, ask) in asks.iter().enumerate() {
        // The pods of a Job are not spread by default.
        items.push(
            pod(&format!("app{}-{n}", n / 20), &format!("n{}", n % 1_000), ask[0], ask[1]).owned_by("Job", "all"),
        );
        (0..2).for_each(|at| used[n % 1_000][at] += ask[at]);
    }
    let result = cluster(&items).what_if(&Change::Drain("rack=0".into())).unwrap();
    assert_eq!(result.moves.len(), 200);
    for step in result.moves {
        let ask = asks[step.pod.rsplit('-').next().unwrap().parse::<usize>().unwrap()];
        let with = |n: usize| [0, 1].map(|at| used[n][at] + ask[at]);
        let best = (20..1_000).rev().max_by_key(|n| score(sizes[*n], with(*n))).unwrap();
        assert_eq!(step.to, format!("n{best}"), "{}", step.pod);
        used[best] = with(best);
    }
}
