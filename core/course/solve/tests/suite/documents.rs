//! The lines that `solve` answers with, for valid and invalid documents.

use switchyard_solve::solve;

#[test]
fn output_has_a_line_per_document_and_an_entry_per_case() {
    let answers = solve(
        r#"{"kind": "balance/smooth_weighted_round_robin", "cases": [{"id": "w1", "weights": [1, 1, 1]}, {}]}
           {"kind": "balance/smooth_weighted_round_robin", "cases": []}
           {"kind": "balance/geo", "cases": [5, {"name": "here", "a": [0, 0], "b": [0, 0], "R_km": 6371}]}"#,
    );
    let expected = [
        r#"[{"id":"w1","sequence_one_cycle":"abc"},{"error":{"path":"cases[1].weights","message":"missing: expected a list"}}]"#,
        "[]",
        r#"[{"error":{"path":"cases[0]","message":"expected an object, not 5"}},{"name":"here","km":0}]"#,
    ];
    assert_eq!(answers.text, expected.map(|line| format!("{line}\n")).concat());
    assert!(!answers.all_solved);
}

#[test]
fn invalid_document_is_reported_with_its_location() {
    for (text, line) in [
        (
            "",
            r#"[{"error":{"path":"","message":"there is nothing here: expected {\"kind\": ..., \"cases\": [...]}"}}]"#,
        ),
        (
            "[",
            r#"[{"error":{"path":"line 1, column 1","message":"this is not JSON: EOF while parsing a list"}}]"#,
        ),
        (
            "{}\n{\"kind\": NaN}",
            r#"[{"error":{"path":"kind","message":"missing: expected a text"}}]"#,
        ),
        (
            r#"{"kind": "balance/geo"}"#,
            r#"[{"error":{"path":"cases","message":"missing: expected a list"}}]"#,
        ),
        ("7", r#"[{"error":{"path":"","message":"expected an object, not 7"}}]"#),
    ] {
        let answers = solve(text);
        assert_eq!(answers.text.lines().next(), Some(line));
        assert!(!answers.all_solved);
    }
    let unknown = solve(r#"{"kind": "kube/vpa", "cases": [{}, {}]}"#).text;
    assert_eq!(unknown.matches("there is no kind").count(), 2, "{unknown}");
}

#[test]
fn non_finite_answer_is_an_error() {
    let case = r#"{"a": [0, 0], "b": [0, 180], "R_km": 1e308}"#;
    let answers = solve(&format!(r#"{{"kind": "balance/geo", "cases": [{case}]}}"#));
    assert!(answers.text.contains("so large or so small"), "{}", answers.text);
    assert!(!answers.all_solved, "{}", answers.text);
}

#[test]
fn garbage_input_gives_a_short_error() {
    let deep = "[".repeat(100_000);
    let long = "x".repeat(1_000_000);
    for text in [&*deep, &*long, "\u{0}\u{1}", "{\"kind\": 1e999}", "\"\\ud800\""] {
        let answers = solve(text);
        assert!(!answers.all_solved, "{}", answers.text);
        assert!(answers.text.len() < 1_000, "{}", answers.text);
    }
}
