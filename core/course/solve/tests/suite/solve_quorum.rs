//! Cases about quorums.

use switchyard_solve::solve;

#[test]
fn invalid_input_is_reported_with_its_path() {
    for (kind, case, path, message) in [
        ("commit", r#"{"cfg": [1]}"#, "acks", "missing: expected an object of indexes"),
        ("commit", r#"{"cfg": [1], "acks": [2]}"#, "acks", "expected an object, not a list"),
        ("commit", r#"{"cfg": [1, "x"], "acks": {}}"#, "cfg[1]", "a whole number"),
        ("commit", r#"{"cfg": [1], "acks": {"1": -1}}"#, "acks.1", "a whole number"),
        (
            "vote",
            r#"{"cfg": [1], "votes": {"1": "maybe"}}"#,
            "votes.1",
            r#"expected \"y\" or \"n\""#,
        ),
        (
            "vote",
            r#"{"cfg": [0,1,2,3,4,5,6,7,8], "cfgj": [9,10,11,12,13,14,15,16], "votes": {}}"#,
            "cfgj[7]",
            "expected at most 16 different members",
        ),
    ] {
        let answers = solve(&format!(r#"{{"kind": "quorum/{kind}", "cases": [{case}]}}"#));
        assert!(answers.text.contains(&format!(r#""path":"cases[0].{path}""#)), "{}", answers.text);
        assert!(answers.text.contains(message), "{}", answers.text);
    }
}
