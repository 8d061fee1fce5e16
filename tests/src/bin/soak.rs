//! Runs any number of seeds under random faults, with a progress bar:
//! `cargo xtask soak --seeds 100000`.

use indicatif::{ProgressBar, ProgressStyle};
use std::ops::Range;
use std::process::ExitCode;
use switchyard::scenario::Scenario;
use switchyard_tests::soak::liveness::{controllers, failover, membership};
use switchyard_tests::soak::{Report, Trial, laws, liveness, progress, resilience};

const USAGE: &str =
    "soak FIRST COUNT [PROTOCOL]        runs these seeds; `resilience` for clients, detectors and healing,
                                   `progress` for features drawn together, `laws` for their numbers,
                                   `failover` for leader faults at each kind of entry, `membership` for its changes,
                                   `controllers` for node pools, preemption, rollouts and autoscalers
soak FIRST COUNT relations [NAME]  compares pairs of runs by every relation, or by one
soak mistakes FIRST COUNT [NAME]   the first seed that shows each mistake
soak show SEED [PROTOCOL]          its scenario under load, for `switchyard run -`
soak storm SEED [PROTOCOL]         its storm
soak liveness SEED [PROTOCOL]      its scenario with drawn parameters, without the faults that a failure does not need
soak shrink SEED MISTAKE           its storm, cut down to what shows the mistake";

/// A soak suite that is not tied to one protocol: its name, a function that runs seeds, and a
/// function that returns a seed's scenario.
type Suite = (&'static str, fn(Range<u64>, OnSeedDone) -> Report, fn(u64) -> Scenario);

const SUITES: [Suite; 6] = [
    (
        failover::NAME,
        |seeds, on_seed_done| failover::run_all(seeds, on_seed_done),
        failover::scenario,
    ),
    (
        membership::NAME,
        |seeds, on_seed_done| membership::run_all(seeds, on_seed_done),
        membership::scenario,
    ),
    (
        controllers::NAME,
        |seeds, on_seed_done| controllers::run_all(seeds, on_seed_done),
        controllers::scenario,
    ),
    // Laws are relations between metrics that must hold in every run.
    (laws::NAME, |seeds, on_seed_done| laws::run_all(seeds, on_seed_done), laws::scenario),
    (
        resilience::NAME,
        |seeds, on_seed_done| resilience::run_all(seeds, on_seed_done),
        resilience::scenario,
    ),
    (
        progress::NAME,
        |seeds, on_seed_done| progress::run_all(seeds, on_seed_done),
        progress::scenario,
    ),
];

/// The smallest number of seeds at which a missed coverage goal fails the run.
const SEEDS_FOR_FULL_COVERAGE: u64 = 2_000;

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let numbers: Vec<u64> = arguments.iter().filter_map(|argument| argument.parse().ok()).collect();
    let command =
        arguments.first().filter(|first| first.parse::<u64>().is_err()).map_or("", String::as_str);
    let name = arguments.iter().skip(1).find(|argument| argument.parse::<u64>().is_err());

    // A trial is a consensus protocol under test, optionally with a mistake (an injected bug).
    let mut trials: Vec<_> = match command {
        "mistakes" | "shrink" => Trial::all().flat_map(Trial::mistakes).collect(),
        _ => Trial::all().collect(),
    };
    trials.retain(|trial| {
        name.is_none_or(|name| {
            trial.protocol == name || trial.mistake.is_some_and(|(key, _)| key == name)
        })
    });
    let suite = SUITES.iter().find(|(suite_name, ..)| name.is_some_and(|name| name == *suite_name));

    match (command, &numbers[..], trials.first(), suite) {
        ("", &[first, count], _, Some((name, run, _))) => {
            let passed = run_with_progress(name, count, &|on_seed_done| {
                run(first..first.saturating_add(count), on_seed_done)
            });
            return ExitCode::from(u8::from(!passed));
        }
        ("", &[first, count], ..) if name.is_some_and(|name| name == laws::relations::NAME) => {
            let only = arguments.get(3).map(String::as_str);
            return check_relations(first..first.saturating_add(count), only);
        }
        ("show", &[seed], _, Some((.., scenario))) => print!("{}", scenario(seed).to_yaml()),
        ("" | "mistakes", &[first, count], Some(_), _) => {
            let run = if command.is_empty() { soak } else { find_violation };
            let failed = trials
                .iter()
                .filter(|trial| !run(**trial, first..first.saturating_add(count)))
                .count();
            return ExitCode::from(u8::from(failed > 0));
        }
        ("show", &[seed], Some(trial), _) => print!("{}", trial.scenarios(seed)[0].to_yaml()),
        ("storm", &[seed], Some(trial), _) => print!("{}", trial.scenarios(seed)[1].to_yaml()),
        ("liveness", &[seed], Some(trial), _) => {
            print!("{}", liveness::Case::draw(trial.protocol, seed).shrink().to_yaml())
        }
        ("shrink", &[seed], Some(trial), _) => print!("{}", trial.shrink(seed).to_yaml()),
        _ => {
            eprintln!("{USAGE}");
            return ExitCode::from(2);
        }
    }
    ExitCode::SUCCESS
}

fn soak(trial: Trial, seeds: Range<u64>) -> bool {
    run_with_progress(trial.protocol, seeds.end - seeds.start, &|on_seed_done| {
        trial.run_all(seeds.clone(), on_seed_done)
    })
}

/// Checks the relation called `only`, or else all, and prints the result of each when it is known.
fn check_relations(seeds: Range<u64>, only: Option<&str>) -> ExitCode {
    let mut names: Vec<_> = laws::relations::names().collect();
    if let Some(only) = only {
        if !names.contains(&only) {
            eprintln!("{only} is none of the relations: {}", names.join(", "));
            return ExitCode::from(2);
        }
        names.retain(|name| *name == only);
    }

    let mut exit_code = ExitCode::SUCCESS;
    for name in names {
        let report = laws::relations::run_all(seeds.clone(), Some(name));
        println!("{:>9} seeds met the conditions of {name}", report.coverage[name]);
        for failure in &report.failures {
            println!("{failure}");
            exit_code = ExitCode::FAILURE;
        }
    }
    exit_code
}

/// A callback that is invoked after each seed.
type OnSeedDone<'a> = &'a (dyn Fn() + Sync);

fn run_with_progress(name: &'static str, count: u64, run: &dyn Fn(OnSeedDone) -> Report) -> bool {
    let style = ProgressStyle::with_template("{msg} {bar:40} {pos} of {len} seeds, {eta} left");
    let bar = ProgressBar::new(count)
        .with_style(style.expect("the progress bar's template is valid"))
        .with_message(name);
    let report = run(&|| bar.inc(1));
    bar.finish_and_clear();
    for (event, count) in &report.coverage {
        println!("{count:>9} seeds had {event}");
    }
    for failure in &report.failures {
        println!("{failure}");
    }
    let passed = count - report.failures.len() as u64;
    println!("{name}: {passed} of {count} seeds kept every promise and finished every task");
    report.failures.is_empty()
        && (report.missed_goals().is_empty() || count < SEEDS_FOR_FULL_COVERAGE)
}

fn find_violation(trial: Trial, seeds: Range<u64>) -> bool {
    let found = trial.find_violating_seed(seeds);
    let outcome = found.map_or_else(
        || "not found".to_owned(),
        |(seed, violation)| format!("seed {seed} breaks {violation:?}"),
    );
    println!("{} {}: {outcome}", trial.protocol, trial.mistake.map_or("", |(key, _)| key));
    found.is_some()
}
