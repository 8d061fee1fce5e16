//! Benchmarks a session (a simulation that can be rewound) that holds one simulated hour with more
//! than a million events: its memory use, and the time to seek to any point. Fails above 200 MB or
//! 100 ms, the limits that the web page promises.
//!
//! There are two runs: the `playground` scenario, whose five control nodes constantly exchange
//! heartbeats, and 64 workers that do little but run tasks. Memory is the whole program's at the
//! end, both natively and in the browser. Some of the random seek targets lie just before a
//! checkpoint and so need the longest replay. The limit applies to the slowest seek.
//!
//! Natively: `cargo bench -p switchyard-benches --bench hour`. In Chromium: `cargo xtask bench`, which runs
//! both.

#![allow(missing_docs)]

use std::hint::black_box;
use switchyard::clock::Time;
use switchyard::rng::Rng;
use switchyard::scenario::{Input, Scenario};
use switchyard::session::Session;
use switchyard_api::builtin;

const HOUR: u64 = 3_600_000_000;
const MEMORY_MB_MAX: f64 = 200.0;
const SEEK_MS_MAX: f64 = 100.0;
/// The number of random seeks.
const SEEKS: usize = 300;

fn scenarios() -> [(&'static str, Scenario); 2] {
    let mut playground = builtin::scenario("playground").expect("the scenario is built in");
    playground.until = Some(Time(HOUR));
    playground.expect.clear();
    let tasks = Scenario::parse(
        "version: 1
seed: 1
until: 1h
nodes: [{count: 64}]
policies: {queue: srtf, balance: least_connections}
workload: [{arrivals: {poisson: {rate: 45}}, service: {exponential: {mean: 1s}}}]
",
    );
    [("playground", playground), ("tasks", tasks.expect("the scenario is valid"))]
}

/// The measurements of one run.
struct Measurements {
    events: u64,
    simulating_ms: f64,
    /// The mean time of a seek.
    mean_ms: f64,
    /// The time of the slowest seek.
    longest_ms: f64,
    /// The time to start an alternative history in the middle of the run.
    branch_ms: f64,
    /// The memory in use at the end.
    mb: f64,
}

fn measure(scenario: Scenario, clock: fn() -> f64, memory: fn() -> f64) -> Measurements {
    let mut session = Session::new(scenario).expect("the scenario is valid");
    let began = clock();
    session.seek(Time(HOUR));
    let simulating_ms = clock() - began;
    // The sequence number of the next event equals the number of events so far.
    let events = session.view().next.0;

    let mut rng = Rng::stream(1, "moments");
    let mut sum = 0.0;
    let mut longest = 0.0;
    for _ in 0..SEEKS {
        let to = Time(rng.below(HOUR));
        let began = clock();
        session.seek(to);
        black_box(session.view());
        let elapsed = clock() - began;
        sum += elapsed;
        longest = f64::max(longest, elapsed);
    }

    // Branch off in the middle. The branch shares the earlier history.
    session.seek(Time(HOUR / 2));
    let began = clock();
    session.apply_input(Input::Crash("w1".to_owned())).expect("w1 is up");
    let branch_ms = clock() - began;
    session.seek(Time(HOUR));

    Measurements {
        events,
        simulating_ms,
        mean_ms: sum / SEEKS as f64,
        longest_ms: longest,
        branch_ms,
        mb: memory(),
    }
}

fn describe(name: &str, measured: &Measurements) -> String {
    let Measurements { events, simulating_ms, mean_ms, longest_ms, branch_ms, mb } = measured;
    format!(
        "{name}: {events} events in {:.1} s; going anywhere takes {mean_ms:.1} ms, {longest_ms:.1} ms at most; a branch {branch_ms:.1} ms; {mb:.0} MB with two branches",
        simulating_ms / 1e3
    )
}

fn check(measured: &Measurements) {
    assert!(measured.events > 1_000_000, "{} events", measured.events);
    assert!(measured.mb < MEMORY_MB_MAX, "{} MB", measured.mb);
    assert!(measured.longest_ms < SEEK_MS_MAX, "{} ms", measured.longest_ms);
}

#[cfg(not(target_arch = "wasm32"))]
fn main() {
    /// Returns the process's CPU time in milliseconds, or 0 if unavailable. Other processes do not
    /// affect it.
    fn clock() -> f64 {
        let schedstat = std::fs::read_to_string("/proc/self/schedstat").unwrap_or_default();
        schedstat.split(' ').next().and_then(|nanos| nanos.parse::<f64>().ok()).unwrap_or(0.0) / 1e6
    }
    /// Returns the resident memory in MB, or 0 if unavailable.
    fn memory() -> f64 {
        let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"));
        line.and_then(|line| line.trim().trim_end_matches(" kB").parse::<f64>().ok()).unwrap_or(0.0)
            / 1_024.0
    }
    // `cargo test --benches` only checks that the benchmark builds.
    if !std::env::args().any(|argument| argument == "--bench") {
        return;
    }
    for (name, scenario) in scenarios() {
        let measured = measure(scenario, clock, memory);
        println!("hour/{}", describe(name, &measured));
        check(&measured);
    }
}

#[cfg(target_arch = "wasm32")]
mod browser {
    use wasm_bindgen_test::{console_log, wasm_bindgen_test, wasm_bindgen_test_configure};

    wasm_bindgen_test_configure!(run_in_dedicated_worker);

    #[wasm_bindgen_test]
    fn hour_long_session_stays_within_limits() {
        for (name, scenario) in super::scenarios() {
            // WebAssembly memory never shrinks, so the second run includes what the first one
            // allocated. It is counted in pages of 64 KiB, 16 to the MB.
            let memory = || core::arch::wasm32::memory_size(0) as f64 / 16.0;
            let measured = super::measure(scenario, js_sys::Date::now, memory);
            console_log!("hour/{}", super::describe(name, &measured));
            super::check(&measured);
        }
    }
}

#[cfg(target_arch = "wasm32")]
fn main() {}
