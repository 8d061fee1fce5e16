//! The time of each test, which libtest reports on nightly toolchains only.
//!
//! The times are inferred from when the results are printed. libtest starts tests in the order of
//! their names, one for each thread, and the next whenever one ends: on `n` threads, test number
//! `k ≥ n` starts with result number `k − n`.

use std::{
    thread,
    time::{Duration, Instant},
};

/// Returns the number of tests that libtest runs at once.
pub fn test_threads() -> usize {
    let configured = std::env::var("RUST_TEST_THREADS").ok().and_then(|count| count.parse().ok());
    configured.unwrap_or_else(|| thread::available_parallelism().map_or(1, usize::from))
}

/// A parser that infers test durations from the output of consecutive test programs.
pub struct Stopwatch {
    threads: usize,
    /// The time at which the current program began its tests.
    start: Instant,
    /// The current program's tests with their end times, in the order in which they ended.
    ends: Vec<(String, Instant)>,
}

impl Stopwatch {
    /// Creates a stopwatch for programs that run `threads` tests at once.
    pub fn new(threads: usize) -> Self {
        Self { threads, start: Instant::now(), ends: Vec::new() }
    }

    /// Processes a line that was printed at `now`. Returns the durations of a program's tests at
    /// its closing line, and nothing otherwise.
    pub fn process_line(&mut self, line: &str, now: Instant) -> Vec<(Duration, String)> {
        if line.starts_with("running ") {
            self.start = now;
            self.ends = Vec::new();
        } else if line.starts_with("test result: ") {
            return self.times();
        } else if let Some((name, _)) =
            line.strip_prefix("test ").and_then(|rest| rest.split_once(" ... "))
        {
            self.ends.push((name.to_owned(), now));
        }
        Vec::new()
    }

    fn times(&self) -> Vec<(Duration, String)> {
        let mut started: Vec<_> = self.ends.iter().collect();
        // On one thread tests end in the order in which they start, which wasm-bindgen's runner
        // does not sort.
        if self.threads > 1 {
            started.sort();
        }
        let start = |number: usize| {
            number.checked_sub(self.threads).map_or(self.start, |freed| {
                let (_, end) = self.ends[freed];
                end
            })
        };
        started
            .into_iter()
            .enumerate()
            .map(|(number, (name, end))| (*end - start(number), name.clone()))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_test_starts_when_a_thread_is_free() {
        let lines = [
            (0, "running 4 tests"),
            (1, "test b ... ok"),
            (1, "test c ... ignored"),
            (5, "test d ... FAILED"),
            (6, "test a has been running for over 60 seconds"),
            (9, "test a ... ok"),
            (9, "test result: FAILED. 2 passed; 1 failed"),
        ];
        let mut stopwatch = Stopwatch::new(2);
        let zero = Instant::now();
        let times = lines
            .iter()
            .flat_map(|(at, line)| stopwatch.process_line(line, zero + Duration::from_secs(*at)));
        let times: Vec<_> =
            times.map(|(time, name)| format!("{name} {}", time.as_secs())).collect();
        assert_eq!(times, ["a 9", "b 1", "c 0", "d 4"]);
    }
}
