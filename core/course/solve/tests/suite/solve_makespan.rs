//! Cases about the makespan on identical machines.

use switchyard_solve::solve;

fn answer(case: &str) -> String {
    solve(&format!(r#"{{"kind": "cpu_sched/parallel_makespan", "cases": [{case}]}}"#)).text
}

#[test]
fn lpt_reaches_grahams_worst_case_bound() {
    for (case, expected) in [
        (
            r#"{"machines": 3, "lengths": [5, 5, 4, 4, 3, 3, 3]}"#,
            "11,\"list_scheduling_in_given_order\":11,\"optimal\":9",
        ),
        (
            r#"{"machines": 2, "lengths": [2, 2, 3, 3, 2]}"#,
            "7,\"list_scheduling_in_given_order\":7,\"optimal\":6",
        ),
        (
            r#"{"machines": 4, "lengths": [7, 7, 6, 6, 5, 5, 4, 4, 4]}"#,
            "15,\"list_scheduling_in_given_order\":15,\"optimal\":12",
        ),
        (
            r#"{"machines": 5, "lengths": [0.5]}"#,
            "0.5,\"list_scheduling_in_given_order\":0.5,\"optimal\":0.5",
        ),
    ] {
        assert_eq!(answer(case), format!("[{{\"lpt_makespan\":{expected}}}]\n"));
    }
}

#[test]
fn optimum_is_found_for_prime_lengths() {
    let primes = "9973, 9967, 9949, 9941, 9931, 9929, 9923, 9907, 9901, 9887, 9883, 9871, 9859, 9857, 9851, 9839,
        9833, 9829, 9817, 9811, 9803, 9791, 9787, 9781, 9769, 9767, 9749, 9743, 9739, 9733";
    let output = answer(&format!(r#"{{"machines": 9, "lengths": [{primes}]}}"#));
    assert!(output.contains("\"optimal\":39098"), "{output}");
}
