//! Any number of seeds under random faults, with a bar: `cargo xtask soak --seeds 100000`.

use indicatif::{ProgressBar, ProgressStyle};
use std::ops::Range;
use std::process::ExitCode;
use switchyard::scenario::Scenario;
use switchyard_tests::soak::{Report, Trial, laws, liveness, progress, resilience};

const USAGE: &str =
    "soak FIRST COUNT [PROTOCOL]        runs these seeds; `resilience` for clients, detectors and healing,
                                   `progress` for features drawn together, `laws` for their numbers
soak mistakes FIRST COUNT [NAME]   the first seed that shows each mistake
soak show SEED [PROTOCOL]          its scenario under load, for `switchyard run -`
soak storm SEED [PROTOCOL]         its storm
soak liveness SEED [PROTOCOL]      its scenario with drawn parameters, without the faults that a failure does not need
soak shrink SEED MISTAKE           its storm, cut down to what shows the mistake";

/// A soak that draws its protocol: its name, its runs, and the scenario of a seed.
type Mixed = (&'static str, fn(Range<u64>, Done) -> Report, fn(u64) -> Scenario);

const MIXED: [Mixed; 3] = [
    (laws::NAME, |seeds, done| laws::run_all(seeds, done), laws::scenario),
    (resilience::NAME, |seeds, done| resilience::run_all(seeds, done), resilience::scenario),
    (progress::NAME, |seeds, done| progress::run_all(seeds, done), progress::scenario),
];

fn main() -> ExitCode {
    let arguments: Vec<_> = std::env::args().skip(1).collect();
    let numbers: Vec<u64> = arguments.iter().filter_map(|argument| argument.parse().ok()).collect();
    let command = arguments.first().filter(|first| first.parse::<u64>().is_err()).map_or("", String::as_str);
    let name = arguments.iter().skip(1).find(|argument| argument.parse::<u64>().is_err());
    let mut trials: Vec<_> = match command {
        "mistakes" | "shrink" => Trial::all().flat_map(Trial::mistakes).collect(),
        _ => Trial::all().collect(),
    };
    trials.retain(|it| name.is_none_or(|name| it.protocol == name || it.mistake.is_some_and(|(key, _)| key == name)));
    let mixed = MIXED.iter().find(|mixed| name.is_some_and(|name| name == mixed.0));
    match (command, &numbers[..], trials.first(), mixed) {
        ("", &[first, count], _, Some((name, run, _))) => {
            let good = watched(name, count, &|done| run(first..first.saturating_add(count), done));
            return ExitCode::from(u8::from(!good));
        }
        ("show", &[seed], _, Some((.., scenario))) => print!("{}", scenario(seed).to_yaml()),
        ("" | "mistakes", &[first, count], Some(_), _) => {
            let run = if command.is_empty() { soak } else { hunt };
            let failed = trials.iter().filter(|trial| !run(**trial, first..first.saturating_add(count))).count();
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
    watched(trial.protocol, seeds.end - seeds.start, &|done| trial.run_all(seeds.clone(), done))
}

/// Is called after each seed.
type Done<'a> = &'a (dyn Fn() + Sync);

fn watched(name: &'static str, count: u64, run: &dyn Fn(Done) -> Report) -> bool {
    let style = ProgressStyle::with_template("{msg} {bar:40} {pos} of {len} seeds, {eta} left");
    let bar = ProgressBar::new(count).with_style(style.expect("the template is sound")).with_message(name);
    let report = run(&|| bar.inc(1));
    bar.finish_and_clear();
    for (what, count) in &report.happened {
        println!("{count:>9} seeds had {what}");
    }
    report.bad.iter().for_each(|bad| println!("{bad}"));
    let good = count - report.bad.len() as u64;
    println!("{name}: {good} of {count} seeds kept every promise and finished every task");
    report.bad.is_empty() && (report.never().is_empty() || count < 2_000)
}

fn hunt(trial: Trial, seeds: Range<u64>) -> bool {
    let found = trial.hunt(seeds);
    let told = found.map_or_else(|| "not found".to_owned(), |(seed, broken)| format!("seed {seed} breaks {broken:?}"));
    println!("{} {}: {told}", trial.protocol, trial.mistake.map_or("", |(key, _)| key));
    found.is_some()
}
