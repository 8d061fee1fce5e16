//! Cases about queueing models.

use switchyard_solve::solve;

fn answer(model: &str, params: &str) -> String {
    let text = format!(
        r#"{{"kind": "queueing/points", "cases": [{{"model": "{model}", "params": {params}}}]}}"#
    );
    solve(&text).text.trim_end().trim_start_matches('[').trim_end_matches(']').to_owned()
}

#[test]
fn bounded_unlimited_and_priority_models_match_known_values() {
    for (model, params, expected) in [
        (
            "M/M/1/K",
            r#"{"arrival_rate": 1.5, "service_rate": 1, "K": 10}"#,
            r#"{"P_block":0.337232,"L":8.128659,"W":8.176476}"#,
        ),
        (
            "M/M/1/K",
            r#"{"arrival_rate": 0.8, "service_rate": 1, "K": 5}"#,
            r#"{"P_block":0.088819,"L":1.868332,"W":2.563065}"#,
        ),
        ("M/M/inf", r#"{"arrival_rate": 5, "service_rate": 1}"#, r#"{"L":5,"W":1,"P0":0.006738}"#),
        (
            "M/M/1 two-class priority non-preemptive",
            r#"{"arrival_rates": [0.3, 0.4], "mean_service": [1, 1]}"#,
            r#"{"rho":0.7,"W_high":2,"W_low":4.333333,"Wq_high":1,"Wq_low":3.333333,"W":[2,4.333333],"Wq":[1,3.333333"#,
        ),
    ] {
        let prefix = format!(r#"{{"expect":{expected}"#);
        assert!(answer(model, params).starts_with(&prefix), "{}", answer(model, params));
    }
}

#[test]
fn ten_servers_are_not_mistaken_for_one() {
    let params = r#"{"arrival_rate": 0.5, "service_rate": 1, "servers": 10}"#;
    assert!(answer("M/M/10", params).starts_with(r#"{"expect":{"rho":0.05,"#));
    assert!(answer("M/M/3", params).contains("params.servers"));

    let rates = r#"{"arrival_rate": 0.5, "service_rate": 1}"#;
    assert_eq!(answer("M/M/10", rates), answer("M/M/c", params));
}

#[test]
fn a_model_without_a_formula_is_refused() {
    let params = r#"{"arrival_rate": 0.5, "service_rate": 1, "servers": 10, "K": 20}"#;
    for model in ["M/D/10", "M/M/10 PS", "M/M/c SRPT", "M/M/c/K", "M/M/1/20", "M/D/1/K", "M/M/1/B"]
    {
        assert!(answer(model, params).contains("there is no model"), "{model}");
    }
}

#[test]
fn a_spelling_equals_its_plain_form_or_is_refused() {
    let params = r#"{"arrival_rate": 0.5, "service": {"kind": "deterministic", "mean": 1}}"#;
    assert!(answer("M/G/1 PS", params).contains(r#""W":2,"#));
    for model in ["M/G/1/PS", "M/G/1-PS", "M/G/1 (PS)", "M/G/1 processor-sharing"] {
        assert_eq!(answer(model, params), answer("M/G/1 PS", params), "{model}");
    }
    for model in
        ["M/G/1 FB", "M/G/1 PLCFS", "M/G/1 LCFS preemptive", "M/G/1 preemptive SJF", "D/G/1 PS"]
    {
        assert!(answer(model, params).contains("there is no model"), "{model}");
    }
    assert!(answer("M/G/1 LCFS", params).contains("there is no model with"));

    let classes = r#"{"arrival_rates": [0.3, 0.3], "mean_service": [1, 1]}"#;
    assert_eq!(
        answer("M/M/1 priority without preemption", classes),
        answer("M/M/1 priority non-preemptive", classes)
    );
}

#[test]
fn the_negation_of_another_word_keeps_preemption() {
    // With preemption, the high class is alone in an M/M/1 queue: W = 1 ÷ (1 − 0.3).
    let classes = r#"{"arrival_rates": [0.3, 0.3], "mean_service": [1, 1]}"#;
    for (model, is_preemptive) in [
        ("M/M/1 preemptive priority with no switching cost", true),
        ("M/M/1 no aging, preemptive priority", true),
        ("M/M/1 non-idling preemptive priority", true),
        ("M/M/1 priority without any preemption", false),
        ("M/M/1 priority without aging or preemption", false),
    ] {
        let text = answer(model, classes);
        assert_eq!(text.contains(r#""W_high":1.428571,"#), is_preemptive, "{model}: {text}");
    }
}

#[test]
fn a_finite_population_is_not_taken_for_a_capacity() {
    let params = r#"{"arrival_rate": 0.5, "service_rate": 1, "K": 3}"#;
    for model in ["M/M/1/∞/K", "M/M/1//K", "M/M/1/inf/K", "M/M/inf//3", "M/M/inf/3"] {
        assert!(answer(model, params).contains("there is no model"), "{model}");
    }
    for model in ["M/M/1/K/∞", "M/M/1/FCFS/K/∞"] {
        assert_eq!(answer(model, params), answer("M/M/1/K", params), "{model}");
    }
}

#[test]
fn priority_classes_have_the_service_of_their_notation() {
    // The residual work is 0.6 × 1² ÷ 2, and the high class waits 0.3 ÷ (1 − 0.3).
    let params = r#"{"arrival_rates": [0.3, 0.3], "mean_service": [1, 1]}"#;
    let fixed = answer("M/D/1 priority non-preemptive", params);
    assert!(fixed.contains(r#""Wq_high":0.428571,"#), "{fixed}");
    assert!(answer("M/G/1 priority", params).contains("expected distributions in `services`"));
}

#[test]
fn simulated_classes_with_erlang_service_agree_with_the_formula() {
    let service = r#"{"kind": "erlang", "k": 2, "mean": 1}"#;
    let params = format!(
        r#"{{"arrival_rates": [0.4, 0.1], "services": [{service}, {service}]}},
        "simulate": {{"samples": 10000, "seed": 1}}"#
    );
    let text = answer("M/G/1 priority non-preemptive", &params);
    let measured: serde_json::Value = serde_json::from_str(&text).unwrap();
    // The residual work is 0.5 × 1.5 ÷ 2.
    for (key, expected) in [("rho", 0.5), ("W_high", 1.625), ("W_low", 2.25)] {
        let ratio = measured["expect"][key].as_f64().unwrap() / expected;
        assert!((0.8..1.2).contains(&ratio), "{key}: {text}");
    }
}

#[test]
fn a_short_time_keeps_its_digits_and_a_class_without_jobs_has_none() {
    let fast = answer("M/M/1", r#"{"arrival_rate": 5e6, "service_rate": 1e7}"#);
    assert!(fast.contains(r#""W":2e-7,"#), "{fast}");

    let rare = r#"{"arrival_rates": [0.5, 0.0001], "mean_service": [1, 1]},
        "simulate": {"samples": 200, "seed": 1}"#;
    assert!(answer("M/M/1 priority", rare).contains(r#""W_low":null"#));
}

#[test]
fn an_erlang_class_without_jobs_has_no_times() {
    let service = r#"{"kind": "erlang", "k": 2, "mean": 1}"#;
    let params = format!(
        r#"{{"arrival_rates": [0.0001, 0.5], "services": [{service}, {service}]}},
        "simulate": {{"samples": 200, "seed": 1}}"#
    );
    let text = answer("M/G/1 priority", &params);
    assert!(text.contains(r#""W_high":null"#), "{text}");
    assert!(!text.contains(r#""W_low":null"#), "{text}");
}

#[test]
fn size_based_policies_match_numerical_integration() {
    // The expected values were computed independently, by Simpson's rule with 400,000 steps.
    let exponential = r#"{"kind": "exponential", "mean": 1}"#;
    let hyper = r#"{"kind": "hyperexponential", "p": 0.9, "mean1": 0.5, "mean2": 5.5}"#;
    for (model, load, service, expected) in [
        ("M/G/1 SRPT", 0.5, exponential, 1.425373),
        ("M/G/1 SRPT", 0.7, exponential, 1.874567),
        ("M/G/1 SRPT", 0.9, exponential, 3.552125),
        ("M/G/1 SRPT", 0.7, hyper, 1.796),
        ("M/G/1 non-preemptive SJF", 0.7, exponential, 2.312197),
        ("M/G/1 non-preemptive SJF", 0.9, exponential, 4.196913),
        ("M/G/1 SRPT", 0.5, r#"{"kind": "deterministic", "mean": 1}"#, 1.5),
        ("M/G/1 SRPT", 0.5, r#"{"kind": "lognormal", "mean": 1, "sigma": 0.000001}"#, 1.5),
        ("M/G/1 SRPT", 0.5, r#"{"kind": "erlang", "k": 1, "mean": 1}"#, 1.425373),
        (
            "M/G/1 FCFS",
            0.2,
            r#"{"kind": "bounded pareto", "low": 1, "high": 100, "shape": 1.5}"#,
            8.585056,
        ),
        (
            "M/G/1 SRPT",
            0.2,
            r#"{"kind": "bounded_pareto", "k": 1, "p": 100, "alpha": 1.5}"#,
            3.9659,
        ),
        (
            "M/G/1 SRPT",
            0.15,
            r#"{"kind": "bounded_pareto", "min": 0.5, "max": 1000, "shape": 1.1}"#,
            3.873933,
        ),
        (
            "M/G/1 non-preemptive SJF",
            0.3,
            r#"{"kind": "bounded_pareto", "L": 1, "H": 10, "alpha": 2}"#,
            3.029841,
        ),
        ("M/G/1 non-preemptive SJF", 0.7, r#"{"kind": "erlang", "k": 1, "mean": 1}"#, 2.312197),
    ] {
        let answer = answer(model, &format!(r#"{{"arrival_rate": {load}, "service": {service}}}"#));
        let (_, actual) = answer.split_once(r#""W":"#).unwrap();
        let actual: f64 = actual[..actual.find([',', '}']).unwrap()].parse().unwrap();
        let tolerance: f64 = if expected == 1.796 { 1e-3 } else { 2e-6 };
        assert!((actual - expected).abs() < tolerance, "{model} {load} {service}: {answer}");
    }
}

#[test]
fn invalid_input_is_reported_with_its_path() {
    for (model, params, path, message) in [
        (
            "M/M/1",
            r#"{"arrival_rate": 0.5}"#,
            "params.service_rate",
            "missing: expected a number above 0",
        ),
        (
            "M/M/1",
            r#"{"arrival_rate": 2, "service_rate": 1}"#,
            "params",
            "the load is 2: expected less than 1, else the queue grows for ever",
        ),
        (
            "M/G/1",
            r#"{"arrival_rate": 0.1, "service": {"kind": "pareto", "scale": 1, "shape": 1.5}}"#,
            "params",
            "the service has no variance, so the mean wait is infinite: expected a shape above 2",
        ),
        (
            "M/M/1 priority preemptive",
            r#"{"arrival_rates": [0.1, 0.2], "mean_service": [1]}"#,
            "params.mean_service",
            "expected one for each of 2 classes, not 1",
        ),
    ] {
        let expected = format!(r#"{{"error":{{"path":"cases[0].{path}","message":"{message}"}}}}"#);
        assert_eq!(answer(model, params), expected);
    }

    assert!(answer("G/G/7", "{}").contains("there is no model"));
}
