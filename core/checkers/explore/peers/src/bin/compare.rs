//! `compare ROUNDS CASE…` runs the model checkers in turn, each in a separate process with two
//! threads, and prints a table. The program stops if the checkers count different numbers of
//! states.

use std::error::Error;
use std::process::Command;
use switchyard_explore_peers::CHECKERS;

/// The output of one run of the `timed` program.
#[derive(Debug)]
struct Measurement {
    states: f64,
    seconds: f64,
    processor_seconds: f64,
    resident_bytes: f64,
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = std::env::args().skip(1);
    let rounds: usize =
        arguments.next().ok_or("expected ROUNDS and cases such as commit-7 paxos-2")?.parse()?;

    println!(
        "| case | checker | 1,000 states/s | ratio (least to most) | processor s | resident MB | heap MB |"
    );
    println!("| --- | --- | ---: | ---: | ---: | ---: | ---: |");
    for case in arguments {
        let mut runs = CHECKERS.map(|_| Vec::new());
        for _ in 0..rounds.max(1) {
            for (checker, runs) in CHECKERS.iter().zip(&mut runs) {
                let output = run("timed", checker, &case)?;
                let [states, seconds, processor_seconds, resident_bytes] = output[..].try_into()?;
                runs.push(Measurement { states, seconds, processor_seconds, resident_bytes });
            }
        }

        let states = runs[0][0].states;
        assert!(runs.iter().flatten().all(|run| run.states == states), "{case}: {runs:?}");
        for (checker, checker_runs) in CHECKERS.iter().zip(&runs) {
            let [_, seconds, _] = spread(checker_runs.iter().map(|run| run.seconds));
            let [_, processor, _] = spread(checker_runs.iter().map(|run| run.processor_seconds));
            let [_, resident, _] = spread(checker_runs.iter().map(|run| run.resident_bytes));
            let [min_ratio, ratio, max_ratio] = spread(
                checker_runs
                    .iter()
                    .zip(&runs[0])
                    .map(|(run, baseline)| baseline.seconds / run.seconds),
            );
            let speed = states / seconds / 1e3;
            let resident = resident / 1e6;
            let heap = run("counted", checker, &case)?[0] / 1e6;

            print!(
                "| {case}, {states} states | {checker} | {speed:.0} | {ratio:.1} ({min_ratio:.1} to {max_ratio:.1}) "
            );
            println!("| {processor:.3} | {resident:.1} | {heap:.2} |");
        }
    }
    Ok(())
}

/// Runs `program` from this executable's directory and returns the numbers that it prints.
fn run(program: &str, checker: &str, case: &str) -> Result<Vec<f64>, Box<dyn Error>> {
    let output = Command::new(std::env::current_exe()?.with_file_name(program))
        .args([checker, case, "2"])
        .output()?;
    if !output.status.success() {
        return Err(
            format!("{checker} on {case}: {}", String::from_utf8_lossy(&output.stderr)).into()
        );
    }
    Ok(String::from_utf8(output.stdout)?
        .split_whitespace()
        .map(str::parse)
        .collect::<Result<_, _>>()?)
}

/// Returns the minimum, median and maximum of `numbers`.
fn spread(numbers: impl Iterator<Item = f64>) -> [f64; 3] {
    let mut numbers: Vec<_> = numbers.collect();
    numbers.sort_by(f64::total_cmp);
    [0, numbers.len() / 2, numbers.len() - 1].map(|index| numbers[index])
}
