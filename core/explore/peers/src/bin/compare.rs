//! `compare ROUNDS CASE…` runs the checkers in turns on two threads, each in a process of its own, and prints a table.
//! It stops if they count different numbers of states.

use std::error::Error;
use std::process::Command;
use switchyard_explore_peers::CHECKERS;

fn main() -> Result<(), Box<dyn Error>> {
    let mut arguments = std::env::args().skip(1);
    let rounds: usize = arguments.next().ok_or("expected ROUNDS and cases such as commit-7 paxos-2")?.parse()?;
    println!("| case | checker | 1,000 states/s | ratio (least to most) | processor s | resident MB | heap MB |");
    println!("| --- | --- | ---: | ---: | ---: | ---: | ---: |");
    for case in arguments {
        let mut runs = CHECKERS.map(|_| Vec::new());
        for _ in 0..rounds.max(1) {
            for (checker, runs) in CHECKERS.iter().zip(&mut runs) {
                runs.push(run("timed", checker, &case)?);
            }
        }
        let states = runs[0][0][0];
        assert!(runs.iter().flatten().all(|run| run[0] == states), "{case}: {runs:?}");
        for (checker, own) in CHECKERS.iter().zip(&runs) {
            let [seconds, processor, resident] = [1, 2, 3].map(|at| spread(own.iter().map(|run| run[at]))[1]);
            let [least, ratio, most] = spread(own.iter().zip(&runs[0]).map(|(own, theirs)| theirs[1] / own[1]));
            let speed = states / seconds / 1e3;
            let resident = resident / 1e6;
            let heap = run("counted", checker, &case)?[0] / 1e6;
            print!("| {case}, {states} states | {checker} | {speed:.0} | {ratio:.1} ({least:.1} to {most:.1}) ");
            println!("| {processor:.3} | {resident:.1} | {heap:.2} |");
        }
    }
    Ok(())
}

/// The numbers that a program beside this one prints.
fn run(program: &str, checker: &str, case: &str) -> Result<Vec<f64>, Box<dyn Error>> {
    let output = Command::new(std::env::current_exe()?.with_file_name(program)).args([checker, case, "2"]).output()?;
    if !output.status.success() {
        return Err(format!("{checker} on {case}: {}", String::from_utf8_lossy(&output.stderr)).into());
    }
    Ok(String::from_utf8(output.stdout)?.split_whitespace().map(str::parse).collect::<Result<_, _>>()?)
}

/// The least, the median and the most.
fn spread(numbers: impl Iterator<Item = f64>) -> [f64; 3] {
    let mut numbers: Vec<_> = numbers.collect();
    numbers.sort_by(f64::total_cmp);
    [0, numbers.len() / 2, numbers.len() - 1].map(|at| numbers[at])
}
