//! Measures how the cost of a policy's decision scales with 1,000 and 10,000 waiting tasks, and
//! 100,000 under `--all`. The cost is Valgrind's instruction count, because wall time would depend
//! on the machine and its load.
//!
//! Each policy family has a module `growth` with two tests. `decides` calls [`counted`] for each
//! policy at each of the [`queue_lengths`]; the other calls [`assert_cost_scales`], which runs
//! `decides` under Valgrind. `cargo test -p switchyard-policies growth -- --nocapture` prints a row
//! for every policy.

use std::process::Command;

/// The environment variable that is set for the test that runs under Valgrind.
const UNDER_VALGRIND_ENV: &str = "SWITCHYARD_GROWTH";

const SIZES: [u32; 3] = [1_000, 10_000, 100_000];

/// The largest allowed cost ratio for a queue ten times as long. A tree search takes a third more
/// steps, and a linear scan ten times as many.
const MAX_GROWTH_FACTOR: f64 = 2.5;

/// A policy whose decisions are counted.
pub struct MeasuredPolicy {
    /// The policy, in the syntax of a scenario file.
    pub policy: String,
    /// Number of waiting tasks that the policy examines by definition. Up to this queue length, its
    /// cost may grow linearly.
    pub window: u32,
}

/// Returns the queue lengths to test, in ascending order. Outside Valgrind, that is a single short
/// queue.
pub fn queue_lengths() -> &'static [u32] {
    if std::env::var_os(UNDER_VALGRIND_ENV).is_some() { counted_sizes() } else { &[100] }
}

fn counted_sizes() -> &'static [u32] {
    &SIZES[..crate::scope::quick_or_full(2, 3)]
}

/// Calls `decide` `iterations` times. Valgrind counts only the instructions inside this function.
#[inline(never)]
pub fn counted(iterations: u64, decide: &mut dyn FnMut()) {
    for _ in 0..iterations {
        decide();
    }
    // Prevent a tail call, after which Valgrind would keep counting.
    std::hint::black_box(());
}

/// Runs the `decides` test of the caller's module under Valgrind, and asserts that no policy's cost
/// grows too fast. That test must measure the `rows` in order, with `iterations` decisions each.
pub fn assert_cost_scales(family: &str, rows: &[MeasuredPolicy], iterations: u64) {
    if !crate::scope::has_program("valgrind") {
        return;
    }

    let test = std::thread::current().name().expect("a test has a name").to_owned();
    let module = test.rsplit_once("::").expect("the test is in a module `growth`").0;
    let folder =
        std::env::temp_dir().join(format!("switchyard-growth-{family}-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("the temporary folder is writable");

    let output = Command::new("valgrind")
        .args([
            "--tool=callgrind",
            "--toggle-collect=*growth::counted",
            "--dump-after=*growth::counted",
        ])
        .arg(format!("--callgrind-out-file={}", folder.join("part").display()))
        .arg(std::env::current_exe().expect("the test program has a path"))
        .args(["--test-threads=1", "--exact", &format!("{module}::decides")])
        .env(UNDER_VALGRIND_ENV, "1")
        .output()
        .expect("valgrind starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));

    let read_cost = |number: usize| {
        let file = std::fs::read_to_string(folder.join(format!("part.{number}")))
            .expect("a part for each size");
        let total = file
            .lines()
            .find_map(|line| line.strip_prefix("totals: "))
            .expect("a part has its total");
        total.trim().parse::<u64>().expect("a number") / iterations
    };

    let sizes = counted_sizes();
    let mut failures = Vec::new();
    for (row_index, row) in rows.iter().enumerate() {
        let costs: Vec<_> =
            (1..=sizes.len()).map(|size| read_cost(sizes.len() * row_index + size)).collect();
        println!("{family:8} {:45} {costs:?}", row.policy);
        if grows_too_fast(&costs, row.window) {
            failures.push(format!("{}: {costs:?}", row.policy));
        }
    }

    std::fs::remove_dir_all(&folder).expect("the folder was created above");
    assert!(
        failures.is_empty(),
        "instructions for a decision while {sizes:?} tasks wait: {failures:#?}"
    );
}

fn grows_too_fast(costs: &[u64], window: u32) -> bool {
    let examined = SIZES.map(|size| f64::from(size.min(window)));
    (1..costs.len()).any(|size| {
        costs[size] as f64
            > costs[size - 1] as f64 * MAX_GROWTH_FACTOR * examined[size] / examined[size - 1]
    })
}

#[test]
fn a_cost_may_grow_with_the_logarithm_and_within_its_window() {
    assert!(!grows_too_fast(&[1_000, 1_330, 1_670], 1));
    assert!(grows_too_fast(&[1_000, 1_500, 6_000], 1));
    assert!(!grows_too_fast(&[1_000, 13_000, 13_000], 10_000));
    assert!(grows_too_fast(&[1_000, 13_000, 130_000], 10_000));
}
