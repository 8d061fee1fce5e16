//! Cases about load balancers: their picks, hashing, and regions.

use switchyard_solve::solve;

fn answer(kind: &str, case: &str) -> String {
    let text = solve(&format!(r#"{{"kind": "balance/{kind}", "cases": [{case}]}}"#)).text;
    text.trim_end()
        .strip_prefix('[')
        .and_then(|text| text.strip_suffix(']'))
        .unwrap_or_default()
        .to_owned()
}

fn assert_solved(kind: &str, case: &str, expected: &str) {
    assert_eq!(answer(kind, case), expected, "{case}");
}

fn assert_error(kind: &str, case: &str, path: &str, message: &str) {
    let expected = format!(r#"{{"error":{{"path":"cases[0].{path}","message":"{message}"}}}}"#);
    assert_eq!(answer(kind, case), expected, "{case}");
}

#[test]
fn balancers_pick_the_expected_backends() {
    for (kind, case, expected) in [
        (
            "smooth_weighted_round_robin",
            r#"{"weights": [4, 2, 1]}"#,
            r#"{"sequence_one_cycle":"abacaba"}"#,
        ),
        ("smooth_weighted_round_robin", r#"{"weights": [2, 2]}"#, r#"{"sequence_one_cycle":"ab"}"#),
        (
            "least_connections",
            r#"{"weights": [1, 1], "ops": [["req", 0], ["req", 1], ["done", 1], ["req", 2]]}"#,
            r#"{"nginx":"abb"}"#,
        ),
        (
            "smooth_weighted_round_robin",
            r#"{"weights": [2, 0, 1]}"#,
            r#"{"sequence_one_cycle":"aca"}"#,
        ),
        ("lvs_weighted_round_robin", r#"{"weights": [4, 3, 2]}"#, r#"{"sequence":"aababcabc"}"#),
        ("lvs_weighted_round_robin", r#"{"weights": [0, 6, 4]}"#, r#"{"sequence":"bbcbc"}"#),
        (
            "least_connections",
            r#"{"weights": [0, 1], "ops": [["req", 0], ["req", 1]]}"#,
            r#"{"nginx":"bb"}"#,
        ),
    ] {
        assert_solved(kind, case, expected);
    }
}

#[test]
fn invalid_input_is_reported_with_its_path() {
    for (kind, case, path, message) in [
        (
            "smooth_weighted_round_robin",
            r#"{"weights": []}"#,
            "weights",
            "expected 1 to 26 weights, not 0",
        ),
        (
            "smooth_weighted_round_robin",
            r#"{"weights": [1, -1]}"#,
            "weights[1]",
            "expected a whole number from 0 to 1000000, not -1",
        ),
        (
            "smooth_weighted_round_robin",
            r#"{"weights": [1000000, 999999]}"#,
            "weights",
            "one cycle is 1999999 picks: expected at most 1000000",
        ),
        (
            "least_connections",
            r#"{"weights": [1], "ops": [["done", 3]]}"#,
            "ops[0]",
            "there is no request 3 to end",
        ),
        (
            "least_connections",
            r#"{"weights": [1], "ops": [["req", 3], ["req", 3]]}"#,
            "ops[1]",
            "request 3 is already there",
        ),
        (
            "lvs_weighted_round_robin",
            r#"{"weights": [0, 0]}"#,
            "weights",
            "expected at least one weight above 0",
        ),
        ("lvs_weighted_round_robin", "{}", "weights", "missing: expected a list"),
    ] {
        assert_error(kind, case, path, message);
    }
}

#[test]
fn keys_map_to_the_expected_hosts() {
    for (kind, case, expected) in [
        ("ketama", r#"{"servers": ["a:1"], "keys": ["x", "", "数据"]}"#, r#"{"picks":[0,0,0]}"#),
        (
            "ketama",
            r#"{"servers": ["a:1", "b:1"], "weights": [0, 3], "keys": ["x", "y"]}"#,
            r#"{"picks":[1,1]}"#,
        ),
        ("ketama", r#"{"servers": ["a:1"], "keys": []}"#, r#"{"picks":[]}"#),
        (
            "modulo_hash",
            r#"{"servers": ["a", "b"], "weights": [0, 1], "keys": ["x", "y"]}"#,
            r#"{"picks":[1,1]}"#,
        ),
        (
            "ring_hash",
            r#"{"hash": "xxhash64", "hosts": ["127.0.0.1:80"], "minimum_ring_size": 1, "hashes": ["0", 7, "18446744073709551615"]}"#,
            r#"{"ring":[["5454692015285649509",0]],"picks":[["0",0],["7",0],["18446744073709551615",0]]}"#,
        ),
        (
            "maglev",
            r#"{"offset_skip": [[3, 4], [0, 2], [3, 1]], "M": 7}"#,
            r#"{"table":[1,0,1,0,2,2,0]}"#,
        ),
        (
            "maglev",
            r#"{"offset_skip": [[3, 4], [3, 1]], "M": 7, "weights": [0, 1]}"#,
            r#"{"table":[1,1,1,1,1,1,1]}"#,
        ),
        ("maglev", r#"{"hosts": ["a"], "M": 2}"#, r#"{"table":[0,0]}"#),
        ("jump_hash", r#"{"key": "16045690984833335023", "buckets": 255}"#, r#"{"bucket":237}"#),
        ("jump_hash", r#"{"key": 16045690984833335023, "buckets": 255}"#, r#"{"bucket":237}"#),
        ("jump_hash", r#"{"key": 1, "buckets": 18}"#, r#"{"bucket":17}"#),
        (
            "rendezvous",
            r#"{"nodes": ["0", "1", "2"], "keys": ["ok", "lol"]}"#,
            r#"{"picks":{"lol":"2","ok":"0"}}"#,
        ),
    ] {
        assert_solved(kind, case, expected);
    }
}

#[test]
fn invalid_hashing_input_is_reported_with_its_path() {
    const U64: &str =
        "expected a whole number from 0 to 18446744073709551615, as a text or a number, not";
    for (kind, case, path, message) in [
        (
            "ketama",
            r#"{"servers": [], "keys": []}"#,
            "servers",
            "expected 1 to 10000 of them, not 0",
        ),
        ("ketama", r#"{"servers": ["a"]}"#, "keys", "missing: expected a list"),
        ("ketama", r#"{"servers": ["a"], "keys": [5]}"#, "keys[0]", "expected a text, not 5"),
        (
            "ketama",
            r#"{"servers": ["a"], "weights": [1, 1], "keys": []}"#,
            "weights",
            "2 weights for 1: expected one for each",
        ),
        (
            "ketama",
            r#"{"servers": ["a"], "weights": [7000], "keys": []}"#,
            "weights",
            "7000 in all: expected at most 6553, 160 points each",
        ),
        ("modulo_hash", r#"{"servers": ["a"], "keys": []}"#, "weights", "missing: expected a list"),
        (
            "modulo_hash",
            r#"{"servers": ["a"], "weights": [0], "keys": []}"#,
            "weights",
            "expected at least one weight above 0",
        ),
        (
            "ring_hash",
            r#"{"hash": "md5", "hosts": ["a"], "minimum_ring_size": 1, "hashes": []}"#,
            "hash",
            r#"expected one of xxhash64, murmur2, not \"md5\""#,
        ),
        (
            "ring_hash",
            r#"{"hash": "murmur2", "hosts": ["a", "b"], "weights": [1, 1000000], "minimum_ring_size": 1048576, "hashes": []}"#,
            "weights",
            "so uneven weights make a ring of 2000002 points: expected at most 1048576",
        ),
        (
            "ring_hash",
            r#"{"hash": "murmur2", "hosts": ["a"], "minimum_ring_size": 0, "hashes": []}"#,
            "minimum_ring_size",
            "expected a whole number from 1 to 1048576, not 0",
        ),
        (
            "maglev",
            r#"{"hosts": ["a"], "M": 9}"#,
            "M",
            "expected a prime, so that each host's permutation reaches every slot, not 9",
        ),
        ("maglev", r#"{"M": 7}"#, "hosts", "missing: expected a list"),
        (
            "maglev",
            r#"{"offset_skip": [[7, 1]], "M": 7}"#,
            "offset_skip[0][0]",
            "expected a whole number from 0 to 6, not 7",
        ),
        (
            "maglev",
            r#"{"offset_skip": [[0, 0]], "M": 7}"#,
            "offset_skip[0][1]",
            "expected a whole number from 1 to 6, not 0",
        ),
        (
            "maglev",
            r#"{"offset_skip": [[0]], "M": 7}"#,
            "offset_skip[0]",
            "expected [offset, skip], not a list",
        ),
        ("jump_hash", r#"{"key": "x", "buckets": 1}"#, "key", &format!(r#"{U64} \"x\""#)),
        ("jump_hash", r#"{"key": -1, "buckets": 1}"#, "key", &format!("{U64} -1")),
        (
            "jump_hash",
            r#"{"key": "18446744073709551616", "buckets": 1}"#,
            "key",
            &format!(r#"{U64} \"18446744073709551616\""#),
        ),
        (
            "jump_hash",
            r#"{"key": "1", "buckets": 0}"#,
            "buckets",
            "expected a whole number from 1 to 2147483647, not 0",
        ),
        (
            "rendezvous",
            r#"{"nodes": [], "keys": []}"#,
            "nodes",
            "expected 1 to 10000 of them, not 0",
        ),
        ("rendezvous", r#"{"nodes": [1], "keys": []}"#, "nodes[0]", "expected a text, not 1"),
    ] {
        assert_error(kind, case, path, message);
    }
}

#[test]
fn traffic_and_distances_are_the_published_ones() {
    for (kind, case, expected) in [
        (
            "geo",
            r#"{"a": [36.12, -86.67], "b": [33.94, -118.4], "R_km": 6372.8}"#,
            r#"{"km":2887.259951}"#,
        ),
        (
            "priority_failover",
            r#"{"healthy_percent": [25, 25, 20]}"#,
            r#"{"traffic_percent":[36,36,28]}"#,
        ),
        (
            "priority_failover",
            r#"{"healthy_percent": [71.9, 100]}"#,
            r#"{"traffic_percent":[100,0]}"#,
        ),
        ("priority_failover", r#"{"healthy_percent": [0, 0]}"#, r#"{"traffic_percent":[100,0]}"#),
        ("priority_failover", r#"{"healthy_percent": [3]}"#, r#"{"traffic_percent":[100]}"#),
        ("locality_weighted", r#"{"x_available_percent": 69}"#, r#"{"traffic":[32,68]}"#),
        ("locality_weighted", r#"{"x_available_percent": 25}"#, r#"{"traffic":[15,85]}"#),
        ("locality_weighted", r#"{"x_available_percent": 0}"#, r#"{"traffic":[0,100]}"#),
    ] {
        assert_solved(kind, case, expected);
    }
}

#[test]
fn invalid_region_input_is_reported_with_its_path() {
    for (kind, case, path, message) in [
        (
            "geo",
            r#"{"a": [91, 0], "b": [0, 0], "R_km": 1}"#,
            "a[0]",
            "expected degrees from -90 to 90, not 91",
        ),
        (
            "geo",
            r#"{"a": [1, 0], "b": [0, 0], "R_km": 0}"#,
            "R_km",
            "expected a number above 0, not 0",
        ),
        (
            "geo",
            r#"{"a": [1], "b": [0, 0], "R_km": 0}"#,
            "a",
            "expected [latitude, longitude], not a list",
        ),
        (
            "priority_failover",
            r#"{"healthy_percent": []}"#,
            "healthy_percent",
            "expected 1 to 1000 levels, not 0",
        ),
        (
            "priority_failover",
            r#"{"healthy_percent": [100, 101]}"#,
            "healthy_percent[1]",
            "expected a number from 0 to 100, not 101",
        ),
        (
            "locality_weighted",
            r#"{"x_available_percent": -1}"#,
            "x_available_percent",
            "expected a number from 0 to 100, not -1",
        ),
        (
            "locality_weighted",
            "{}",
            "x_available_percent",
            "missing: expected a number from 0 to 100",
        ),
    ] {
        assert_error(kind, case, path, message);
    }
}
