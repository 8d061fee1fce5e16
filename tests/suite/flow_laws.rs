//! The laws of a system's recorded history reject a history that was falsified.

use std::sync::Arc;
use switchyard::system::Window;
use switchyard_tests::soak::laws::Verdict;
use switchyard_tests::soak::laws::combinations::{
    Combination, Run, flows_add_up, waterfalls_add_up,
};

/// Returns the verdict of `law` after `falsify` has changed a window in which requests ended.
fn falsified(law: fn(&Run) -> Verdict, falsify: fn(&mut Window)) -> Verdict {
    let mut run = Run::new(&Combination::draw(0).scenarios[0]);
    assert_eq!(law(&run), Ok(true));
    let window = run.system.windows.iter_mut().find(|window| window.clients.p99.is_some());
    falsify(Arc::make_mut(window.expect("some requests end")));
    law(&run)
}

#[test]
fn wrong_flows_are_rejected() {
    let errors: [fn(&mut Window); 5] = [
        |window| window.edges[1].open += 1,
        |window| window.edges[1].retries += 1,
        |window| window.edges[1].mean_open += 0.01,
        |window| window.clients.failed += 1,
        |window| {
            window.edges[1].requests += 1;
            window.edges[1].answered += 1;
        },
    ];
    for error in errors {
        assert!(falsified(flows_add_up, error).is_err());
    }
}

#[test]
fn a_latency_that_is_off_by_a_microsecond_is_rejected() {
    let lengthen = |window: &mut Window| {
        window.clients.p99.as_mut().expect("the window has a p99").latency.0 += 1;
    };
    assert!(falsified(waterfalls_add_up, lengthen).is_err());
}
