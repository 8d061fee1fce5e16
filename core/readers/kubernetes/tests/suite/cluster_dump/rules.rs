//! Checks that placements on cluster dumps (`kubectl get` output) match Kubernetes, using the
//! published test vectors in `oracles/kube.json` converted to objects, and the default scoring
//! formulas on a cluster of realistic size.

use super::{Edit, array_items, cluster, node, object, pod};
use serde_json::{Value, json};
use switchyard_algorithms::kube::Plugin;
use switchyard_base::rng::Rng;
use switchyard_kubernetes::{Change, Phrase};

const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

fn test_vectors(plugin: &str) -> Vec<Value> {
    let documents = serde_json::Deserializer::from_str(include_str!(
        "../../../../../../tests/oracles/kube.json"
    ))
    .into_iter::<Value>();
    let cases = documents.flat_map(|document| array_items(&document.unwrap()["cases"]).to_vec());
    let cases: Vec<_> = cases.filter(|case| case["plugin"] == plugin).collect();
    assert!(!cases.is_empty(), "{plugin}");
    cases
}

fn entries(map: &Value) -> impl Iterator<Item = (&String, &Value)> {
    map.as_object().into_iter().flatten()
}

/// Builds a node with 4 cores and 8 GiB for each name and its labels.
fn labelled_nodes(nodes: &Value) -> impl Iterator<Item = Value> {
    entries(nodes)
        .map(|(name, labels)| node(name, 4, 8).with_field(&["metadata", "labels"], labels.clone()))
}

/// Builds a pod that requests no resources.
fn pod_without_requests(name: &str, node_name: &Value, labels: &Value) -> Value {
    pod(name, node_name.as_str().unwrap_or(""), 0, 0)
        .with_field(&["metadata", "labels"], labels.clone())
}

fn selector(requirements: &Value) -> Value {
    let expression =
        |entry: &Value| json!({"key": entry[0], "operator": entry[1], "values": entry[2]});
    json!({"matchExpressions": array_items(requirements).iter().map(expression).collect::<Value>()})
}

/// Asserts that `plugin` gives the pending pod in `items` the scores that the test vector `case`
/// expects.
#[track_caller]
fn assert_scores(case: &Value, plugin: Plugin, items: &[Value]) {
    let snapshot = cluster(items);
    let scheduler = snapshot.scheduler();
    let (_, template) = snapshot.pending_pods().next().unwrap();
    let ids: Vec<_> = entries(&case["expect"])
        .map(|(name, _)| scheduler.cluster().node_named(name).unwrap())
        .collect();
    let found = scheduler.scores(template, plugin, &ids);
    for (index, (name, expected)) in entries(&case["expect"]).enumerate() {
        assert_eq!(
            *expected,
            found.as_ref().map_or(0, |found| found[index].normalized),
            "{} {name}",
            case["id"]
        );
    }
}

#[test]
fn taints_and_node_affinity_agree_with_the_vectors() {
    let tolerating =
        |case: &Value| pod("new", "", 0, 0).spec("tolerations", case["tolerations"].clone());
    for case in test_vectors("TaintToleration score") {
        let nodes = entries(&case["nodes"])
            .map(|(name, taints)| node(name, 4, 8).spec("taints", taints.clone()));
        assert_scores(
            &case,
            Plugin::TaintToleration,
            &nodes.chain([tolerating(&case)]).collect::<Vec<_>>(),
        );
    }

    for case in test_vectors("TaintToleration filter") {
        let explanation =
            cluster(&[node("n", 4, 8).spec("taints", case["taints"].clone()), tolerating(&case)])
                .explain_pod("new");
        assert_eq!(explanation.unwrap().schedulable, case["expect"] == "fits", "{}", case["id"]);
    }

    for case in test_vectors("NodeAffinity score") {
        let term = |entry: &Value| json!({"weight": entry["weight"], "preference": selector(&entry["match"])});
        let terms = array_items(&case["preferred"]).iter().map(term).collect();
        let new = pod("new", "", 0, 0)
            .with_field(&["spec", "affinity", "nodeAffinity", PREFERRED], terms);
        assert_scores(
            &case,
            Plugin::NodeAffinity,
            &labelled_nodes(&case["nodes"]).chain([new]).collect::<Vec<_>>(),
        );
    }
}

#[test]
fn affinity_between_pods_agrees_with_the_vectors() {
    let with_terms = |pod: Value, terms: &Value| {
        [("affinity", "podAffinity"), ("anti", "podAntiAffinity")].iter().fold(pod, |pod, (kind, key)| {
            let term = |entry: &Value| {
                let term = json!({"labelSelector": selector(&entry["match"]), "topologyKey": entry["topology"]});
                json!({"weight": entry["weight"], "podAffinityTerm": term})
            };
            let terms = array_items(terms).iter().filter(|entry| entry["kind"] == *kind).map(term).collect();
            pod.with_field(&["spec", "affinity", key, PREFERRED], terms)
        })
    };
    for case in test_vectors("InterPodAffinity score") {
        let old = |(n, entry): (usize, &Value)| {
            with_terms(
                pod_without_requests(&format!("old-{n}"), &entry["node"], &entry["labels"]),
                &entry["terms"],
            )
        };
        let new = with_terms(
            pod_without_requests("new", &Value::Null, &case["pod_labels"]),
            &case["pod_terms"],
        );
        let items = labelled_nodes(&case["nodes"])
            .chain(array_items(&case["existing"]).iter().enumerate().map(old))
            .chain([new]);
        assert_scores(&case, Plugin::InterPodAffinity, &items.collect::<Vec<_>>());
    }
}

#[test]
fn spreads_agree_with_the_vectors() {
    let items = |case: &Value, when: &str| -> Vec<Value> {
        let constraint = |entry: &Value| {
            json!({"maxSkew": entry["max_skew"], "topologyKey": entry["topology"], "minDomains": entry["min_domains"],
                "labelSelector": selector(&entry["selector"]), "whenUnsatisfiable": when})
        };
        let constraints = array_items(&case["constraints"]).iter().map(constraint).collect();
        let new = pod_without_requests("new", &Value::Null, &case["pod_labels"])
            .spec("topologySpreadConstraints", constraints);
        let old = array_items(&case["pods"]).iter().enumerate().map(|(n, entry)| {
            pod_without_requests(&format!("old-{n}"), &entry["node"], &entry["labels"])
        });
        ["nodes", "candidate_nodes", "other_nodes"]
            .iter()
            .flat_map(|key| labelled_nodes(&case[key]))
            .chain(old)
            .chain([new])
            .collect()
    };

    for case in test_vectors("PodTopologySpread score") {
        assert_scores(&case, Plugin::PodTopologySpread, &items(&case, "ScheduleAnyway"));
    }

    for case in test_vectors("PodTopologySpread filter") {
        let explanation = cluster(&items(&case, "DoNotSchedule")).explain_pod("new").unwrap();
        // The explanation has a row for each filter. A bar is a group of nodes, with the number of
        // filters that they pass.
        for bar in &explanation.zones[0].bars {
            assert_eq!(
                bar.passed == explanation.rows.len(),
                case["expect"][&bar.nodes[0]] == "fits",
                "{} {bar:?}",
                case["id"]
            );
        }
    }
}

#[test]
fn preemption_agrees_with_the_vectors() {
    let pod_with_priority = |name: &str, node_name: &str, entry: &Value| {
        let start = format!("2026-01-01T00:00:{:02}Z", entry["start_time"].as_u64().unwrap_or(0));
        let pod = pod(name, node_name, entry["cpu"].as_u64().unwrap(), 0)
            .spec("priority", entry["priority"].clone());
        pod.with_field(&["status", "startTime"], json!(start))
    };

    for case in test_vectors("DefaultPreemption select candidate") {
        let mut items = vec![pod_with_priority("new", "", &case["pod"])];
        for (name, pods) in entries(&case["nodes"]) {
            let cpu = format!("{}m", case["node_capacity_cpu"]);
            items.push(
                object("Node", name).with_field(&["status", "allocatable", "cpu"], json!(cpu)),
            );
            items.extend(
                array_items(pods)
                    .iter()
                    .map(|entry| pod_with_priority(entry["name"].as_str().unwrap(), name, entry)),
            );
        }

        let explanation = cluster(&items).explain_pod("new").unwrap();
        let remedy = explanation
            .remedies
            .iter()
            .find(|remedy| remedy.change.phrase == Phrase::Preempt)
            .unwrap();
        assert!(
            array_items(&case["expect_any_of"]).contains(&json!(remedy.node)),
            "{} {remedy:?}",
            case["id"]
        );
    }
}

#[test]
fn replicas_are_spread_by_default() {
    let next = |kind| {
        let replica = pod("web-1", "n1", 100, 64).owned_by(kind, "web");
        cluster(&[node("n1", 16, 32), node("n2", 2, 4), replica])
            .explain_pod("web")
            .unwrap()
            .node
            .unwrap()
    };
    assert_eq!(["ReplicaSet", "StatefulSet", "Job"].map(next), ["n2", "n2", "n1"]);
}

/// Returns the sum of a node's `LeastAllocated` and `BalancedAllocation` scores, or `None` if the
/// pod does not fit. Both arrays hold CPU and memory, and `used` includes the pod.
fn score(size: [u64; 2], used: [u64; 2]) -> Option<u64> {
    let least_allocated =
        |resource: usize| Some(size[resource].checked_sub(used[resource])? * 100 / size[resource]);
    let share = |resource: usize| used[resource] as f64 / size[resource] as f64;
    Some(
        (least_allocated(0)? + least_allocated(1)?) / 2
            + ((1.0 - (share(0) - share(1)).abs() / 2.0) * 100.0) as u64,
    )
}

#[test]
fn a_drain_among_a_thousand_nodes_places_by_the_formulas() {
    let mut rng = Rng::stream(1, "large");
    let sizes: Vec<[u64; 2]> =
        (0..1_000).map(|_| [(8 << rng.below(3)) * 1_000, (16 << rng.below(3)) * 1_024]).collect();
    let requests: Vec<[u64; 2]> =
        (0..10_000).map(|_| [50 + 50 * rng.below(15), 64 + 64 * rng.below(24)]).collect();

    let mut items = Vec::new();
    let mut used = vec![[0; 2]; sizes.len()];
    for (n, size) in sizes.iter().enumerate() {
        items.push(
            node(&format!("n{n}"), size[0] / 1_000, size[1] / 1_024)
                .label("rack", &(n / 20).to_string()),
        );
    }
    for (n, request) in requests.iter().enumerate() {
        // The pods of a Job are not spread by default.
        items.push(
            pod(&format!("app{}-{n}", n / 20), &format!("n{}", n % 1_000), request[0], request[1])
                .owned_by("Job", "all"),
        );
        for (used, requested) in used[n % 1_000].iter_mut().zip(request) {
            *used += requested;
        }
    }

    let result = cluster(&items).what_if(&Change::Drain("rack=0".into())).unwrap();
    assert_eq!(result.moves.len(), 200);
    for step in result.moves {
        let request = requests[step.pod.rsplit('-').next().unwrap().parse::<usize>().unwrap()];
        let usage_with_pod =
            |n: usize| [0, 1].map(|resource| used[n][resource] + request[resource]);
        let best = (20..1_000).rev().max_by_key(|n| score(sizes[*n], usage_with_pod(*n))).unwrap();
        assert_eq!(step.to, format!("n{best}"), "{}", step.pod);
        used[best] = usage_with_pod(best);
    }
}
