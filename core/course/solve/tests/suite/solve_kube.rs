//! Checks `solve`, which answers exercises given as JSON, and through it the pod scheduler and the
//! autoscaler, against the expectations of Kubernetes' own tests.
//!
//! `oracles/kube.json` has published vectors of `kubernetes/kubernetes` (Apache-2.0), facts only:
//! unit tests of the plugins `noderesources`, `nodeaffinity`, `tainttoleration`,
//! `interpodaffinity`, `podtopologyspread` and `defaultpreemption`, and of the autoscaler's replica
//! calculator. The tables here state more of them in short.

use serde_json::{Value, json};
use switchyard_solve::solve;

fn answer(kind: &str, case: &Value) -> Value {
    let answers = solve(&json!({"kind": format!("kube/{kind}"), "cases": [case]}).to_string());
    let mut answers: Value = serde_json::from_str(&answers.text).expect("answers are JSON");
    answers[0].take()
}

#[track_caller]
fn assert_expected(kind: &str, case: &Value, expected: &Value) {
    let actual = answer(kind, case);
    assert_eq!(
        &actual["expect"], expected,
        "switchyard solve <<< '{{\"kind\": \"kube/{kind}\", \"cases\": [{case}]}}'\n{actual}"
    );
}

#[test]
fn published_vectors_are_met() {
    let documents =
        serde_json::Deserializer::from_str(include_str!("../../../../../tests/oracles/kube.json"))
            .into_iter::<Value>();
    let mut checked = 0;
    for document in documents.map(|document| document.expect("a document")) {
        let kind = document["kind"].as_str().unwrap().strip_prefix("kube/").unwrap();
        for case in document["cases"].as_array().unwrap() {
            match case.get("expect_any_of") {
                None => assert_expected(kind, case, &case["expect"]),
                Some(nodes) => {
                    let actual = answer(kind, case);
                    assert!(
                        nodes.as_array().unwrap().contains(&actual["node"]),
                        "{case}\n{actual}"
                    );
                    assert_eq!(actual["id"], case["id"]);
                }
            }
            checked += 1;
        }
    }
    assert_eq!(checked, 34);
}

/// Builds a `noderesources` case from each node's allocatable resources, the existing pods (node
/// index and requests), and the new pod.
fn node_resources_case(
    plugin: &str,
    nodes: &[Value],
    existing: &[(usize, Value)],
    pod: Value,
    weights: Value,
) -> Value {
    let name = |index: usize| format!("n{index}");
    let node = |(index, allocatable): (usize, &Value)| json!({"name": name(index), "allocatable": allocatable});
    let bound =
        |(index, requests): &(usize, Value)| json!({"node": name(*index), "requests": requests});
    json!({
        "plugin": plugin, "pod": pod, "resources": weights,
        "nodes": nodes.iter().enumerate().map(node).collect::<Vec<_>>(),
        "existing": existing.iter().map(bound).collect::<Vec<_>>(),
    })
}

fn cpu_memory(cpu: u64, memory: u64) -> Value {
    json!({"cpu": cpu, "memory": memory})
}

/// Converts a list of values to an object keyed by the node names `n0`, `n1`, ...
fn by_node(values: Value) -> Value {
    let values = values.as_array().expect("a list");
    values.iter().enumerate().map(|(index, value)| (format!("n{index}"), value.clone())).collect()
}

#[test]
fn nodes_are_scored_by_how_full_they_would_be() {
    let equal_weights = || json!([["cpu", 1], ["memory", 1]]);
    let with_gpu = || json!([["cpu", 1], ["memory", 1], ["nvidia.com/gpu", 1]]);
    let gpu = |cpu: u64, memory: u64, gpu: u64| json!({"cpu": cpu, "memory": memory, "nvidia.com/gpu": gpu});
    let no_requests = || json!({"containers": [{}]});
    let least_allocated = "NodeResourcesFit/LeastAllocated";
    let most_allocated = "NodeResourcesFit/MostAllocated";
    let balanced = "NodeResourcesBalancedAllocation";
    let sizes = [cpu_memory(4_000, 10_000), cpu_memory(6_000, 10_000)];
    let large = [cpu_memory(10_000, 20_000), cpu_memory(10_000, 20_000)];
    let small = [cpu_memory(250, 1_000 << 20), cpu_memory(250, 1_000 << 20)];
    let full = [(0, cpu_memory(3_000, 0)), (1, cpu_memory(3_000, 5_000))];

    for (plugin, nodes, existing, pod, weights, expected) in [
        (
            least_allocated,
            &sizes[..],
            &[][..],
            cpu_memory(3_000, 5_000),
            equal_weights(),
            json!([37, 50]),
        ),
        (most_allocated, &sizes, &[], cpu_memory(3_000, 5_000), equal_weights(), json!([62, 50])),
        (balanced, &sizes, &[], cpu_memory(3_000, 5_000), equal_weights(), json!([87, 100])),
        (
            least_allocated,
            &large,
            &full,
            cpu_memory(3_000, 5_000),
            equal_weights(),
            json!([57, 45]),
        ),
        (most_allocated, &large, &full, cpu_memory(3_000, 5_000), equal_weights(), json!([42, 55])),
        (balanced, &large, &full, cpu_memory(3_000, 5_000), equal_weights(), json!([82, 95])),
        (
            balanced,
            &[cpu_memory(6_000, 10_000), cpu_memory(6_000, 10_000)],
            &full,
            cpu_memory(3_000, 0),
            equal_weights(),
            json!([50, 75]),
        ),
        (
            least_allocated,
            &sizes,
            &[],
            cpu_memory(3_000, 5_000),
            json!([["memory", 2], ["cpu", 1]]),
            json!([41, 50]),
        ),
        (
            most_allocated,
            &sizes,
            &[],
            cpu_memory(3_000, 5_000),
            json!([["memory", 2], ["cpu", 1]]),
            json!([58, 50]),
        ),
        // An extended resource counts when the pod asks for it and the node has it.
        (
            least_allocated,
            &[gpu(6_000, 10_000, 4), gpu(6_000, 10_000, 10)],
            &[],
            gpu(3_000, 5_000, 2),
            with_gpu(),
            json!([50, 60]),
        ),
        (
            most_allocated,
            &[gpu(6_000, 10_000, 4), gpu(6_000, 10_000, 10)],
            &[],
            gpu(3_000, 5_000, 2),
            with_gpu(),
            json!([50, 40]),
        ),
        (
            least_allocated,
            &[cpu_memory(6_000, 10_000), gpu(6_000, 10_000, 4)],
            &[],
            cpu_memory(3_000, 5_000),
            with_gpu(),
            json!([50, 50]),
        ),
        (
            balanced,
            &[gpu(3_500, 40_000, 8), cpu_memory(3_500, 40_000)],
            &[],
            cpu_memory(3_000, 5_000),
            with_gpu(),
            json!([63, 63]),
        ),
        // A container without requests counts as 100 millicores and 200 MiB. A pod without
        // containers counts as zero.
        (
            most_allocated,
            &small,
            &[(0, no_requests()), (0, no_requests())],
            no_requests(),
            equal_weights(),
            json!([80, 30]),
        ),
        (most_allocated, &small, &[], json!({}), equal_weights(), json!([0, 0])),
        (balanced, &small, &[], no_requests(), equal_weights(), json!([0, 0])),
        (
            least_allocated,
            &[json!({}), cpu_memory(0, 0)],
            &full,
            json!({}),
            equal_weights(),
            json!([0, 0]),
        ),
        (
            least_allocated,
            &[json!({}), cpu_memory(0, 10_000)],
            &[],
            cpu_memory(3_000, 5_000),
            equal_weights(),
            json!([0, 50]),
        ),
        (
            most_allocated,
            &[cpu_memory(1_000, 1_000)],
            &[],
            cpu_memory(3_000, 500),
            equal_weights(),
            json!([75]),
        ),
        (least_allocated, &sizes, &[], cpu_memory(1, 1), json!([]), json!([0, 0])),
        (
            "NodeResourcesFit filter",
            &[cpu_memory(1_000, 1_000), cpu_memory(500, 400), cpu_memory(500, 1_000), json!({})],
            &[(2, cpu_memory(100, 0))],
            cpu_memory(500, 500),
            equal_weights(),
            json!([
                "fits",
                "UnschedulableAndUnresolvable",
                "Unschedulable",
                "UnschedulableAndUnresolvable"
            ]),
        ),
    ] {
        let case = node_resources_case(plugin, nodes, existing, pod, weights);
        assert_expected("noderesources", &case, &by_node(expected));
    }
}

#[test]
fn a_shape_scores_nodes_by_what_is_requested_of_their_capacity() {
    let extended = |foo: u64, bar: u64| json!({"intel.com/foo": foo, "intel.com/bar": bar});
    let foo = || json!([["intel.com/foo", 1]]);
    let both = || json!([["intel.com/foo", 3], ["intel.com/bar", 5]]);
    let equal_weights = || json!([["cpu", 1], ["memory", 1]]);
    // A shape is a piecewise linear function, given as `[utilisation, score]` points.
    let emptier = json!([[0, 10], [100, 0]]);
    let fuller = json!([[0, 0], [100, 1]]);
    let nodes = [extended(8, 4), extended(4, 8)];
    let sizes = [cpu_memory(4_000, 10_000), cpu_memory(6_000, 10_000)];

    for (nodes, existing, pod, weights, shape, expected) in [
        (&sizes[..], &[][..], json!({}), equal_weights(), &emptier, json!([100, 100])),
        (&sizes, &[], cpu_memory(3_000, 5_000), equal_weights(), &emptier, json!([38, 50])),
        (
            &sizes,
            &[(0, cpu_memory(3_000, 5_000)), (1, cpu_memory(3_000, 5_000))],
            json!({}),
            equal_weights(),
            &emptier,
            json!([38, 50]),
        ),
        (&nodes, &[], json!({"intel.com/foo": 2}), foo(), &fuller, json!([2, 5])),
        (
            &nodes,
            &[(1, json!({"intel.com/foo": 2}))],
            json!({"intel.com/foo": 2}),
            foo(),
            &fuller,
            json!([2, 10]),
        ),
        (&nodes, &[], json!({"intel.com/foo": 4}), foo(), &fuller, json!([5, 10])),
        (&nodes, &[], extended(2, 2), both(), &fuller, json!([4, 3])),
        // Requests beyond the capacity use the last point of the shape. A score of 0 is left out of
        // the mean.
        (&nodes, &[], json!({"intel.com/foo": 9}), foo(), &fuller, json!([10, 10])),
        (&sizes, &[], cpu_memory(9_000, 5_000), equal_weights(), &emptier, json!([50, 50])),
    ] {
        let mut case = node_resources_case(
            "NodeResourcesFit/RequestedToCapacityRatio",
            nodes,
            existing,
            pod,
            weights,
        );
        case["shape"] = shape.clone();
        assert_expected("noderesources", &case, &by_node(expected));
    }
}

#[test]
fn preferred_labels_count_with_their_weights() {
    let term = |weight: u32, wanted: Value| json!({"weight": weight, "match": wanted});
    let foo = || json!([["foo", "In", ["bar"]]]);
    let nodes =
        json!({"n0": {"foo": "bar"}, "n1": {"cores": "8"}, "n2": {"foo": "bar", "az": "az1"}});
    for (preferred, added, expected) in [
        (json!([term(2, foo())]), json!([]), json!([100, 0, 100])),
        (json!([]), json!([term(2, foo())]), json!([100, 0, 100])),
        (
            json!([term(6, json!([["az", "Exists", []]]))]),
            json!([term(2, foo())]),
            json!([25, 0, 100]),
        ),
        (
            json!([term(3, json!([["cores", "Gt", ["7"]]])), term(1, foo())]),
            json!([]),
            json!([33, 100, 33]),
        ),
        (json!([term(3, json!([["cores", "Lt", ["7"]]]))]), json!([]), json!([0, 0, 0])),
        (json!([term(1, json!([["az", "NotIn", ["az1"]]]))]), json!([]), json!([100, 100, 0])),
        (json!([term(1, json!([["az", "DoesNotExist"]]))]), json!([]), json!([100, 100, 0])),
        // Neither a term of weight 0 nor an empty term scores.
        (json!([term(0, foo()), term(5, json!([]))]), json!([]), json!([0, 0, 0])),
    ] {
        let case = json!({"plugin": "NodeAffinity score", "preferred": preferred, "added_affinity": added, "nodes": nodes});
        assert_expected("node_affinity", &case, &by_node(expected));
    }

    let case = json!({
        "plugin": "NodeAffinity filter", "preferred": [], "added_affinity": [], "nodes": nodes,
        "required": [[["az", "Exists"]], [["cores", "Exists"]]], "node_selector": {"foo": "bar"},
    });
    let unresolvable = "UnschedulableAndUnresolvable";
    assert_expected("node_affinity", &case, &by_node(json!([unresolvable, unresolvable, "fits"])));
}

#[test]
fn untolerated_taints_filter_nodes_or_lower_their_scores() {
    let taint = |key: &str, value: &str, effect: &str| json!({"key": key, "value": value, "effect": effect});
    let hard = || json!([taint("dedicated", "user1", "NoSchedule")]);
    let fits = "fits";
    let unresolvable = "UnschedulableAndUnresolvable";
    for (tolerations, taints, expected) in [
        (json!([]), hard(), unresolvable),
        (json!([]), json!([]), fits),
        (json!([{"key": "dedicated", "value": "user1", "effect": "NoSchedule"}]), hard(), fits),
        (
            json!([{"key": "dedicated", "operator": "", "value": "user1", "effect": ""}]),
            hard(),
            fits,
        ),
        (
            json!([{"key": "dedicated", "operator": "Equal", "value": "user2", "effect": "NoSchedule"}]),
            hard(),
            unresolvable,
        ),
        (
            json!([{"key": "dedicated", "operator": "Equal", "value": "user1", "effect": "PreferNoSchedule"}]),
            hard(),
            unresolvable,
        ),
        (json!([{"key": "dedicated", "operator": "Equal", "value": "user1"}]), hard(), fits),
        (json!([{"operator": "Exists"}]), hard(), fits),
        (
            json!([{"key": "dedicated", "operator": "Exists"}]),
            json!([taint("x", "", "NoExecute")]),
            unresolvable,
        ),
        (json!([]), json!([taint("x", "", "PreferNoSchedule")]), fits),
    ] {
        let case = json!({"plugin": "TaintToleration filter", "tolerations": tolerations, "taints": taints});
        assert_expected("taints", &case, &json!(expected));
    }

    let soft = |key| taint(key, "a", "PreferNoSchedule");
    let nodes = json!({"n0": [], "n1": [soft("cpu")], "n2": [soft("cpu"), soft("disk")], "n3": [taint("gpu", "a", "NoSchedule")]});
    let tolerates = |key: &str, effect: &str| json!({"key": key, "operator": "Equal", "value": "a", "effect": effect});
    for (tolerations, expected) in [
        (json!([]), json!([100, 50, 0, 100])),
        (
            json!([tolerates("cpu", "PreferNoSchedule"), tolerates("disk", "")]),
            json!([100, 100, 100, 100]),
        ),
        (
            json!([tolerates("cpu", "NoSchedule"), tolerates("disk", "NoSchedule")]),
            json!([100, 50, 0, 100]),
        ),
    ] {
        let case =
            json!({"plugin": "TaintToleration score", "tolerations": tolerations, "nodes": nodes});
        assert_expected("taints", &case, &by_node(expected));
    }
}

#[test]
fn interpod_affinity_scores_and_filters_nodes() {
    let term = |kind: &str, weight: Value, value: &str, topology: &str| json!({"kind": kind, "weight": weight, "match": [["security", "In", [value]]], "topology": topology});
    let security = |value: &str| json!({"security": value});
    let pod = |node: &str, labels: Value, terms: Value| json!({"node": node, "labels": labels, "terms": terms});
    let regions =
        || json!({"n0": {"region": "China"}, "n1": {"region": "India"}, "n2": {"az": "az1"}});
    let five_nodes = || {
        json!({
            "n0": {"region": "China"}, "n1": {"region": "India"}, "n2": {"region": "China"},
            "n3": {"region": "China"}, "n4": {"region": "India"},
        })
    };
    let s2_pod_on = |node: &str| pod(node, security("S2"), json!([]));

    for (labels, terms, existing, nodes, hard_affinity_weight, expected) in [
        // There are no terms and no pods.
        (security("S1"), json!([]), json!([]), regions(), 1, json!([0, 0, 0])),
        // Regions with more matching pods score higher, equally on all their nodes.
        (
            security("S1"),
            json!([term("affinity", json!(6), "S2", "region")]),
            json!([
                s2_pod_on("n0"),
                s2_pod_on("n0"),
                s2_pod_on("n1"),
                s2_pod_on("n2"),
                s2_pod_on("n3"),
                s2_pod_on("n4")
            ]),
            five_nodes(),
            1,
            json!([100, 0, 100, 100, 0]),
        ),
        // Required terms of existing pods count with `hard_pod_affinity_weight`, unless that is 0.
        (
            security("S1"),
            json!([]),
            json!([
                pod(
                    "n0",
                    security("S1"),
                    json!([term("required_affinity", json!(null), "S1", "region")])
                ),
                pod("n1", security("S2"), json!([term("affinity", json!(null), "S1", "region")])),
            ]),
            regions(),
            1,
            json!([100, 100, 0]),
        ),
        (
            security("S1"),
            json!([]),
            json!([pod(
                "n0",
                security("S1"),
                json!([term("required", json!(null), "S1", "region")])
            )]),
            regions(),
            0,
            json!([0, 0, 0]),
        ),
        // Existing pods have a preferred anti-affinity.
        (
            security("S1"),
            json!([]),
            json!([
                pod("n0", security("S1"), json!([term("anti", json!(5), "S1", "region")])),
                pod("n1", security("S2"), json!([term("anti", json!(5), "S2", "region")])),
            ]),
            regions(),
            1,
            json!([0, 100, 100]),
        ),
        // 8 for China, -5 for India, 0 elsewhere.
        (
            security("S1"),
            json!([
                term("affinity", json!(8), "S1", "region"),
                term("anti", json!(5), "S2", "region")
            ]),
            json!([pod("n0", security("S1"), json!([])), s2_pod_on("n1")]),
            regions(),
            1,
            json!([100, 0, 38]),
        ),
        // A term without a selector matches no pod.
        (
            security("S1"),
            json!([{"kind": "affinity", "weight": 5, "topology": "region"}]),
            json!([pod("n0", security("S1"), json!([]))]),
            regions(),
            1,
            json!([0, 0, 0]),
        ),
    ] {
        let case = json!({
            "plugin": "InterPodAffinity score", "pod_labels": labels, "pod_terms": terms, "existing": existing,
            "nodes": nodes, "hard_pod_affinity_weight": hard_affinity_weight,
        });
        assert_expected("interpod_affinity", &case, &by_node(expected));
    }

    let fits = "fits";
    let unschedulable = "Unschedulable";
    let unresolvable = "UnschedulableAndUnresolvable";
    let required = |kind: &str, value: &str| json!([term(kind, json!(null), value, "region")]);
    for (labels, terms, existing, expected) in [
        (
            security("S1"),
            required("required_affinity", "S1"),
            json!([pod("n0", security("S1"), json!([]))]),
            json!([fits, unresolvable, unresolvable]),
        ),
        // No existing pod matches, so a pod that matches its own term may use any node with a
        // region.
        (
            security("S1"),
            required("required_affinity", "S1"),
            json!([s2_pod_on("n0")]),
            json!([fits, fits, unresolvable]),
        ),
        (
            security("S2"),
            required("required_affinity", "S1"),
            json!([s2_pod_on("n0")]),
            json!([unresolvable, unresolvable, unresolvable]),
        ),
        (
            security("S1"),
            required("required_anti", "S2"),
            json!([s2_pod_on("n1")]),
            json!([fits, unschedulable, fits]),
        ),
        (
            security("S1"),
            json!([]),
            json!([pod("n0", security("S2"), required("required_anti", "S1"))]),
            json!([unschedulable, fits, fits]),
        ),
    ] {
        let case = json!({
            "plugin": "InterPodAffinity filter", "pod_labels": labels, "pod_terms": terms, "existing": existing, "nodes": regions(),
        });
        assert_expected("interpod_affinity", &case, &by_node(expected));
    }
}

#[test]
fn namespaces_limit_the_pods_that_a_term_matches() {
    for (pod, term, expected) in [
        (json!("team1"), json!({}), 0),
        (json!("default"), json!({}), 100),
        (json!("team1"), json!({"namespaces": ["team1"]}), 100),
        (json!("team1"), json!({"namespaces": ["default"]}), 0),
        (json!("team1"), json!({"namespace_selector": [["team", "In", ["1"]]]}), 100),
        (json!("team1"), json!({"namespace_selector": []}), 100),
        (json!("default"), json!({"namespace_selector": [["team", "Exists"]]}), 0),
    ] {
        let mut full_term = json!({"kind": "affinity", "weight": 5, "match": [["app", "Exists"]], "topology": "region"});
        full_term.as_object_mut().unwrap().extend(term.as_object().unwrap().clone());
        let case = json!({
            "plugin": "InterPodAffinity score", "pod_labels": {"app": ""}, "pod_terms": [], "namespace": pod,
            "namespaces": {"team1": {"team": "1"}}, "hard_pod_affinity_weight": 1,
            "existing": [{"node": "n0", "labels": {}, "terms": [full_term]}],
            "nodes": {"n0": {"region": "a"}, "n1": {"region": "b"}},
        });
        assert_expected("interpod_affinity", &case, &by_node(json!([expected, 0])));
    }
}

/// Returns `count` pods with `labels` for each `(node, count)`.
fn pods(counts: &[(&str, usize)], labels: &Value) -> Vec<Value> {
    let pods_on_node =
        |(node, count): &(&str, usize)| vec![json!({"node": node, "labels": labels}); *count];
    counts.iter().flat_map(pods_on_node).collect()
}

const HOSTNAME: &str = "kubernetes.io/hostname";

#[test]
fn even_spreading_is_scored() {
    let foo = json!({"foo": ""});
    let constraint = |topology: &str, selector: &str| json!({"max_skew": 1, "topology": topology, "selector": [[selector, "Exists", []]]});
    let hosts = |names: &[&str]| -> Value {
        names.iter().map(|name| ((*name).to_owned(), json!({HOSTNAME: name}))).collect()
    };
    let zones = |names: &[(&str, &str)]| -> Value {
        names
            .iter()
            .map(|(name, zone)| ((*name).to_owned(), json!({HOSTNAME: name, "zone": zone})))
            .collect()
    };
    let zoned_nodes = [("a", "1"), ("b", "1"), ("x", "2"), ("y", "2")];
    let pod_on = |node: &str, labels: Value| json!({"node": node, "labels": labels});
    let mut hosts_with_missing_label = hosts(&["a", "x"]);
    hosts_with_missing_label["b"] = json!({"n": "b"});
    let three_nodes = || json!({"a": {"node": "a"}, "b": {"node": "b"}, "c": {"node": "c"}});
    let mut min_domains = constraint("node", "foo");
    min_domains["min_domains"] = json!(10);
    min_domains["max_skew"] = json!(2);
    let mut ignoring_node_affinity = constraint("node", "foo");
    ignoring_node_affinity["node_affinity_policy"] = json!("Ignore");

    for (constraints, pods, candidates, others, extra, expected) in [
        (
            json!([constraint(HOSTNAME, "foo")]),
            pods(&[("a", 4), ("b", 2), ("x", 1), ("y", 3)], &foo),
            hosts(&["a", "b", "x"]),
            hosts(&["y"]),
            json!({}),
            json!({"a": 33, "b": 83, "x": 100}),
        ),
        (
            json!([constraint(HOSTNAME, "foo")]),
            pods(&[("a", 4), ("b", 2), ("x", 1), ("y", 3)], &foo),
            hosts_with_missing_label,
            hosts(&["y"]),
            json!({}),
            json!({"a": 16, "b": 0, "x": 100}),
        ),
        (
            json!([constraint("zone", "foo")]),
            pods(&[("a", 4), ("b", 2), ("x", 1), ("y", 3)], &foo),
            zones(&zoned_nodes[..3]),
            zones(&zoned_nodes[3..]),
            json!({}),
            json!({"a": 75, "b": 75, "x": 100}),
        ),
        (
            json!([constraint("zone", "foo"), constraint(HOSTNAME, "bar")]),
            vec![
                pod_on("a", json!({"foo": ""})),
                pod_on("b", json!({"foo": "", "bar": ""})),
                pod_on("y", json!({"foo": ""})),
                pod_on("y", json!({"bar": ""})),
            ],
            zones(&zoned_nodes),
            json!({}),
            json!({}),
            json!({"a": 60, "b": 20, "x": 100, "y": 60}),
        ),
        (
            json!([min_domains]),
            pods(&[("a", 2), ("b", 2), ("c", 1)], &foo),
            three_nodes(),
            json!({}),
            json!({}),
            json!({"a": 75, "b": 75, "c": 100}),
        ),
        // Nodes that node affinity rules out count no pods, unless that is to be ignored.
        (
            json!([constraint("node", "foo")]),
            pods(&[("a", 2), ("b", 1), ("c", 1)], &foo),
            three_nodes(),
            json!({}),
            json!({"nodes_excluded_by_affinity": ["c"]}),
            json!({"a": 0, "b": 33, "c": 100}),
        ),
        (
            json!([ignoring_node_affinity]),
            pods(&[("a", 2), ("b", 1), ("c", 1)], &foo),
            three_nodes(),
            json!({}),
            json!({"nodes_excluded_by_affinity": ["c"]}),
            json!({"a": 66, "b": 100, "c": 100}),
        ),
        // Without a selector nothing is counted.
        (
            json!([{"max_skew": 1, "topology": "node", "selector": null}]),
            pods(&[("a", 2)], &foo),
            three_nodes(),
            json!({}),
            json!({}),
            json!({"a": 100, "b": 100, "c": 100}),
        ),
        (
            json!([]),
            pods(&[("a", 2)], &foo),
            three_nodes(),
            json!({}),
            json!({}),
            json!({"a": 0, "b": 0, "c": 0}),
        ),
    ] {
        let mut case = json!({
            "plugin": "PodTopologySpread score", "constraints": constraints, "pods": pods,
            "candidate_nodes": candidates, "other_nodes": others,
        });
        case.as_object_mut().unwrap().extend(extra.as_object().unwrap().clone());
        assert_expected("topology_spread", &case, &expected);
    }
}

#[test]
fn uneven_spreading_is_refused() {
    let foo = json!({"foo": ""});
    let constraint = |topology: &str, max_skew: u32, min_domains: Value| json!({"max_skew": max_skew, "topology": topology, "selector": [["foo", "Exists", []]], "min_domains": min_domains});
    let node = |name: &str, zone: &str| json!({"zone": zone, "node": name});
    let nodes = || json!({"a": node("a", "1"), "b": node("b", "1"), "x": node("x", "2"), "y": node("y", "2")});
    let three_zones = || json!({"a": node("a", "1"), "b": node("b", "2"), "x": node("x", "3")});
    let uneven = || pods(&[("a", 2), ("b", 1), ("y", 3)], &json!({"foo": ""}));
    let fits = "fits";
    let unschedulable = "Unschedulable";
    let unresolvable = "UnschedulableAndUnresolvable";
    let statuses = |a: &str, b: &str, x: &str, y: &str| json!({"a": a, "b": b, "x": x, "y": y});
    let mut with_misspelt_zone = nodes();
    with_misspelt_zone["b"] = json!({"zon": "1", "node": "b"});
    let no_selector = json!({"max_skew": 1, "topology": "node", "selector": null});

    for (constraints, pods, nodes, excluded, expected) in [
        (
            json!([constraint("node", 1, json!(null))]),
            uneven(),
            nodes(),
            json!([]),
            statuses(unschedulable, unschedulable, fits, unschedulable),
        ),
        (
            json!([constraint("node", 2, json!(null))]),
            uneven(),
            nodes(),
            json!([]),
            statuses(unschedulable, fits, fits, unschedulable),
        ),
        (
            json!([constraint("zone", 1, json!(null))]),
            uneven(),
            nodes(),
            json!([]),
            statuses(fits, fits, fits, fits),
        ),
        (
            json!([constraint("zone", 1, json!(null)), constraint("node", 1, json!(null))]),
            uneven(),
            nodes(),
            json!([]),
            statuses(unschedulable, unschedulable, fits, unschedulable),
        ),
        (
            json!([constraint("node", 1, json!(null))]),
            uneven(),
            nodes(),
            json!(["b", "x"]),
            statuses(fits, fits, fits, unschedulable),
        ),
        (
            json!([constraint("zone", 1, json!(null))]),
            pods(&[("a", 1), ("b", 1), ("x", 1), ("y", 1)], &foo),
            with_misspelt_zone,
            json!([]),
            statuses(fits, unresolvable, unschedulable, unschedulable),
        ),
        (
            json!([constraint("rack", 1, json!(null))]),
            vec![],
            nodes(),
            json!([]),
            statuses(unresolvable, unresolvable, unresolvable, unresolvable),
        ),
        (
            json!([constraint("node", 2, json!(4))]),
            pods(&[("a", 2), ("b", 2), ("x", 1)], &foo),
            three_zones(),
            json!([]),
            json!({"a": unschedulable, "b": unschedulable, "x": fits}),
        ),
        (
            json!([constraint("node", 2, json!(3))]),
            pods(&[("a", 2), ("b", 2), ("x", 1)], &foo),
            three_zones(),
            json!([]),
            json!({"a": fits, "b": fits, "x": fits}),
        ),
        (json!([no_selector]), uneven(), nodes(), json!([]), statuses(fits, fits, fits, fits)),
        (json!([constraint("node", 1, json!(null))]), vec![], json!({}), json!([]), json!({})),
    ] {
        let case = json!({
            "plugin": "PodTopologySpread filter", "pod_labels": foo, "constraints": constraints, "pods": pods,
            "nodes": nodes, "nodes_excluded_by_affinity": excluded,
        });
        assert_expected("topology_spread", &case, &expected);
    }
}

#[test]
fn preemption_costs_as_little_as_it_can() {
    /// Builds a node from its pods' priority, CPU and start time.
    fn node(name: &str, pods: &[(i32, u32, i64)]) -> (String, Value) {
        let pod = |(index, (priority, cpu, start)): (usize, &(i32, u32, i64))| json!({"name": format!("{name}.{index}"), "priority": priority, "cpu": cpu, "start_time": start});
        (name.to_owned(), pods.iter().enumerate().map(pod).collect())
    }

    const LOW: i32 = 0;
    const MID: i32 = 100;
    for (cpu, nodes, chosen, victims) in [
        // Two low-priority victims are better than one low and one middle, which are better than
        // two middle.
        (
            500,
            vec![
                node("n1", &[(MID, 300, 0), (MID, 200, 0)]),
                node("n2", &[(MID, 300, 0), (LOW, 200, 0)]),
                node("n3", &[(LOW, 300, 0), (LOW, 200, 0)]),
            ],
            json!("n3"),
            json!(["n3.0", "n3.1"]),
        ),
        // The lower sum of victim priorities wins.
        (
            500,
            vec![
                node("n1", &[(MID, 300, 0), (MID, 200, 0)]),
                node("n2", &[(MID, 300, 0), (LOW, 200, 0)]),
            ],
            json!("n2"),
            json!(["n2.0", "n2.1"]),
        ),
        // Priorities are summed relative to the lowest possible one, so an extra victim with a
        // negative priority still costs more.
        (
            500,
            vec![node("n1", &[(MID, 100, 0), (-MID, 400, 0)]), node("n2", &[(MID, 500, 0)])],
            json!("n2"),
            json!(["n2.0"]),
        ),
        // Pods are spared where possible, by higher priority and then by earlier start.
        (
            200,
            vec![node("n1", &[(LOW, 200, 0), (MID, 200, 5), (MID, 100, 3)])],
            json!("n1"),
            json!(["n1.0"]),
        ),
        (
            300,
            vec![node("n1", &[(MID, 200, 5), (MID, 200, 3), (MID, 100, 4)])],
            json!("n1"),
            json!(["n1.2", "n1.0"]),
        ),
        (
            200,
            vec![node("n1", &[(-5, 200, 0), (LOW, 200, 9), (MID, 100, 9)])],
            json!("n1"),
            json!(["n1.0"]),
        ),
        // At equal cost, the node whose victim started later wins.
        (
            500,
            vec![node("n1", &[(LOW, 500, 1)]), node("n2", &[(LOW, 500, 2)])],
            json!("n2"),
            json!(["n2.0"]),
        ),
        (
            500,
            vec![node("n1", &[(LOW, 500, 2)]), node("n2", &[(LOW, 500, 2)])],
            json!("n1"),
            json!(["n1.0"]),
        ),
        // No eviction is needed; no pod may be evicted; evictions do not help.
        (500, vec![node("n1", &[(LOW, 500, 2)]), node("n2", &[])], json!("n2"), json!([])),
        (500, vec![node("n1", &[(1_000, 500, 2)])], json!(null), json!([])),
        (501, vec![node("n1", &[(LOW, 500, 2)])], json!(null), json!([])),
        (100, vec![], json!(null), json!([])),
    ] {
        let nodes: Value = nodes.into_iter().collect();
        let case = json!({"pod": {"priority": 1_000, "cpu": cpu}, "node_capacity_cpu": 500, "nodes": nodes});
        assert_eq!(
            answer("preemption", &case),
            json!({"node": chosen, "victims": victims}),
            "{case}"
        );
    }
}

#[test]
fn the_autoscaler_multiplies_pods_by_the_ratio() {
    let usages = |usages: &[(Value, &str)]| -> Vec<Value> {
        let pod = |(usage, state): &(Value, &str)| json!({"request": 1_000, "usage": usage, "state": state});
        usages.iter().map(pod).collect()
    };
    let ready = |values: &[u32]| {
        usages(&values.iter().map(|value| (json!(value), "ready")).collect::<Vec<_>>())
    };
    let missing = || (json!(null), "ready");

    for (current, target, pods, expected) in [
        (3, 30, ready(&[300, 500, 700]), 5),
        (5, 50, ready(&[100, 300, 500, 250, 250]), 3),
        (4, 100, ready(&[4_000, 9_500, 3_000, 7_000]), 24),
        (
            3,
            30,
            usages(&[(json!(400), "ready"), (json!(500), "unready"), (json!(700), "unready")]),
            3,
        ),
        (4, 100, usages(&[(json!(400), "ready"), (json!(95), "ready"), missing(), missing()]), 3),
        (3, 50, usages(&[(json!(100), "unready"), (json!(450), "ready"), missing()]), 3),
        (
            4,
            50,
            usages(&[
                (json!(100), "unready"),
                (json!(100), "ready"),
                (json!(100), "ready"),
                missing(),
            ]),
            3,
        ),
        (
            2,
            30,
            usages(&[(json!(500), "ready"), (json!(700), "ready"), (json!(null), "failed")]),
            4,
        ),
        (
            5,
            50,
            usages(&[(json!(100), "ready"), (json!(null), "pending"), (json!(null), "pending")]),
            1,
        ),
    ] {
        let case = json!({"metric": "cpu utilization", "current_replicas": current, "target_percent": target, "pods": pods});
        assert_expected("hpa", &case, &json!(expected));
    }

    for (metric, current, values, target, ready, expected) in [
        ("pods value", 5, json!([12_000, 12_000, 12_000, 12_000, 12_000]), 20_000, 5, 3),
        ("pods value", 3, json!([50_000, 15_000, 30_000]), 15_000, 3, 7),
        ("pods value", 2, json!([30_000, null]), 10_000, 1, 3),
        ("object value", 3, json!([50_000]), 10_000, 1, 5),
        ("object value", 3, json!([8_600]), 8_888, 3, 3),
        ("object value", 0, json!([8_600]), 4_400, 0, 2),
        ("per-pod value", 3, json!([8_600]), 2_150, 3, 4),
        ("per-pod value", 3, json!([8_600]), 2_900, 3, 3),
        ("per-pod value", 5, json!([6_000]), 2_000, 5, 3),
    ] {
        let case = json!({"metric": metric, "current_replicas": current, "values": values, "target": target, "ready_replicas": ready});
        assert_expected("hpa", &case, &json!(expected));
    }
}

#[test]
fn invalid_input_is_reported_with_its_path() {
    let documents =
        serde_json::Deserializer::from_str(include_str!("../../../../../tests/oracles/kube.json"))
            .into_iter::<Value>();
    let documents: Vec<Value> = documents.map(|document| document.expect("a document")).collect();
    let case = |kind: &str, plugin: &str| {
        let of_kind =
            documents.iter().find(|document| document["kind"] == format!("kube/{kind}")).unwrap();
        let mut cases = of_kind["cases"].as_array().unwrap().iter();
        let key = if kind == "hpa" { "metric" } else { "plugin" };
        cases.find(|case| case[key].as_str().unwrap().ends_with(plugin)).unwrap().clone()
    };

    for (kind, plugin, path, value, expected) in [
        (
            "noderesources",
            "LeastAllocated",
            "/plugin",
            json!("x"),
            "plugin: expected NodeResourcesFit/LeastAllocated,",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/pod",
            json!(null),
            "pod: missing: expected an object of quantities",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/pod",
            json!({"cpu": -1}),
            "pod.cpu: expected a whole number from 0 to",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/pod",
            json!({"cpu": "100m"}),
            "pod.cpu: expected a whole number from 0",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/nodes/1/name",
            json!("node1"),
            "nodes[1].name: there is a node",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/nodes/1/allocatable/cpu",
            json!(1e300),
            "nodes[1].allocatable.cpu: expected",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/resources/0/1",
            json!(-1),
            "resources[0][1]: expected a whole number from 1",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/resources/0/1",
            json!(101),
            "resources[0][1]: expected a whole number from 1",
        ),
        (
            "noderesources",
            "LeastAllocated",
            "/existing",
            json!([{"node": "z", "requests": {}}]),
            "existing[0].node: expected the name of a node",
        ),
        (
            "noderesources",
            "CapacityRatio",
            "/shape",
            json!([]),
            "shape: points: expected at least one point",
        ),
        (
            "noderesources",
            "CapacityRatio",
            "/shape",
            json!([[50, 1], [50, 2]]),
            "shape: points[1]: expected more than 50",
        ),
        (
            "node_affinity",
            "score",
            "/preferred",
            json!(null),
            "preferred: missing: expected a list",
        ),
        (
            "node_affinity",
            "score",
            "/preferred",
            json!([{"weight": 101, "match": []}]),
            "preferred[0].weight: expected a whole number from 0 to 100",
        ),
        (
            "node_affinity",
            "score",
            "/preferred",
            json!([{"weight": 1, "match": [["a", "Is", []]]}]),
            "preferred[0].match[0][1]: expected one of In, NotIn",
        ),
        (
            "node_affinity",
            "score",
            "/preferred",
            json!([{"weight": 1, "match": [["a", "In", []]]}]),
            "preferred[0].match[0]: values: expected at least one value",
        ),
        ("node_affinity", "score", "/nodes", json!([]), "nodes: expected an object, not a list"),
        (
            "taints",
            "filter",
            "/taints",
            json!([{"key": "a", "effect": "Never"}]),
            "taints[0].effect: expected one of NoSchedule, PreferNoSchedule",
        ),
        (
            "taints",
            "filter",
            "/tolerations",
            json!([{"operator": "Equal"}]),
            "tolerations[0].key: expected the name of a taint",
        ),
        (
            "interpod_affinity",
            "score",
            "/pod_terms/0/kind",
            json!("near"),
            r#"pod_terms[0].kind: expected "affinity", "anti""#,
        ),
        (
            "interpod_affinity",
            "score",
            "/pod_terms/0/topology",
            json!(""),
            "pod_terms[0].topology: expected the name of a label",
        ),
        (
            "interpod_affinity",
            "score",
            "/hard_pod_affinity_weight",
            json!(null),
            "hard_pod_affinity_weight: missing",
        ),
        (
            "topology_spread",
            "filter",
            "/constraints/0/max_skew",
            json!(0),
            "constraints[0].max_skew: expected a whole number from 1",
        ),
        (
            "topology_spread",
            "filter",
            "/constraints/0",
            json!({"max_skew": 1, "topology": "zone", "min_domains": 0}),
            "constraints[0].min_domains: expected a whole number from 1",
        ),
        (
            "topology_spread",
            "filter",
            "/pods/0/node",
            json!(7),
            "pods[0].node: expected a text, not 7",
        ),
        ("topology_spread", "score", "/other_nodes", json!(null), "other_nodes: missing"),
        (
            "preemption",
            "candidate",
            "/node_capacity_cpu",
            json!(null),
            "node_capacity_cpu: missing",
        ),
        (
            "preemption",
            "candidate",
            "/pod/priority",
            json!(1e12),
            "pod.priority: expected a whole number from -2147483648",
        ),
        (
            "preemption",
            "candidate",
            "/nodes/node1/0/cpu",
            json!(-5),
            "nodes.node1[0].cpu: expected a whole number from 0",
        ),
        (
            "hpa",
            "utilization",
            "/metric",
            json!("qps"),
            r#"metric: expected "cpu utilization", "pods value""#,
        ),
        (
            "hpa",
            "utilization",
            "/target_percent",
            json!(0),
            "target_percent: expected a whole number from 1",
        ),
        ("hpa", "utilization", "/pods", json!([]), "pods: expected at least one pod, not 0"),
        (
            "hpa",
            "utilization",
            "/pods/0/state",
            json!("asleep"),
            "pods[0].state: expected one of ready, missing",
        ),
        ("hpa", "pods value", "/values", json!([null]), "values: no ready pod has metrics"),
        ("hpa", "object value", "/values", json!([]), "values: expected at least one value, not 0"),
        ("hpa", "object value", "/ready_replicas", json!(null), "ready_replicas: missing"),
    ] {
        let mut case = case(kind, plugin);
        *case.pointer_mut(path).unwrap_or_else(|| panic!("{kind} has {path}")) = value;
        let error = &answer(kind, &case)["error"];
        let actual = format!(
            "{}: {}",
            error["path"].as_str().unwrap_or(""),
            error["message"].as_str().unwrap_or("")
        );
        assert!(actual.starts_with(&format!("cases[0].{expected}")), "{actual}\n{expected}");
    }
}
