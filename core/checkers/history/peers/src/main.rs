//! Benchmarks this project's linearizability checker against two others on the same histories, in
//! alternation, and panics if they disagree.
//!
//! The argument is a folder with `jepsen/*.log` and `kv/*.txt`. Parsing is not timed. Our checker
//! produces a full verdict with an order and an explanation, while the peers only return a boolean.

mod models;

use models::{KeyValue, Register};
use std::error::Error;
use std::fs;
use std::path::Path;
use std::time::Instant;
use switchyard_history::{History, Holds, WorkBudget, order, read};

const ROUNDS: usize = 7;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("expected the folder test_data of porcupine-rs")?;
    let folder = Path::new(&folder);
    let mut paths: Vec<_> = fs::read_dir(folder.join("jepsen"))?
        .map(|file| Ok(file?.path()))
        .collect::<Result<_, std::io::Error>>()?;
    paths.sort();
    let texts: Vec<_> = paths.iter().map(fs::read_to_string).collect::<Result<_, _>>()?;
    let logs: Vec<_> = texts
        .iter()
        .filter(|text| !text.is_empty())
        .map(|text| read(text))
        .collect::<Result<_, _>>()?;

    println!("median of {ROUNDS} rounds in ms; the ratio with its least and its most");
    let peer_input: Vec<_> = logs.iter().map(models::operations::<Register>).collect();
    let name = format!("{} etcd logs", logs.len());
    compare(&name, &logs, "porcupine-rs", &|index| {
        porcupine_rs::check_operations(&peer_input[index])
    });

    let peer_input: Vec<_> =
        peer_input.iter().map(|operations| models::actions(operations)).collect();
    compare(&name, &logs, "todc-utils", &|index| {
        todc_utils::WGLChecker::<Register>::is_linearizable(peer_input[index].clone())
    });

    for name in ["c01-ok", "c01-bad", "c10-ok", "c10-bad", "c50-ok", "c50-bad"] {
        let history = read(&fs::read_to_string(folder.join(format!("kv/{name}.txt")))?)?;
        let peer_input = models::operations::<KeyValue>(&history);
        compare(name, &[history], "porcupine-rs", &|_| porcupine_rs::check_operations(&peer_input));
    }
    Ok(())
}

fn compare(name: &str, histories: &[History], peer: &str, peer_check: &dyn Fn(usize) -> bool) {
    let our_check = |index: usize| {
        let holds = order::linearizable(&histories[index], WorkBudget::DEFAULT)
            .expect("registers and appends")
            .holds;
        assert_ne!(holds, Holds::Unknown, "{name}");
        holds == Holds::Yes
    };

    let timed = |check: &dyn Fn(usize) -> bool| {
        let start = Instant::now();
        let verdicts: Vec<_> = (0..histories.len()).map(check).collect();
        (verdicts, start.elapsed().as_secs_f64() * 1e3)
    };

    let mut our_times = Vec::new();
    let mut peer_times = Vec::new();
    let mut ratios = Vec::new();
    let mut linearizable_count = 0;
    for _ in 0..ROUNDS {
        let (our_verdicts, our_ms) = timed(&our_check);
        let (their_verdicts, their_ms) = timed(peer_check);
        assert_eq!(our_verdicts, their_verdicts, "{name}");
        linearizable_count = our_verdicts.iter().filter(|holds| **holds).count();
        our_times.push(our_ms);
        peer_times.push(their_ms);
        ratios.push(their_ms / our_ms);
    }

    for samples in [&mut our_times, &mut peer_times, &mut ratios] {
        samples.sort_by(f64::total_cmp);
    }
    let our_median = our_times[ROUNDS / 2];
    let peer_median = peer_times[ROUNDS / 2];
    let ratio = ratios[ROUNDS / 2];
    let min_ratio = ratios[0];
    let max_ratio = ratios[ROUNDS - 1];

    println!(
        "{name:14} {linearizable_count:3} hold  ours {our_median:8.3}  {peer:12} {peer_median:9.3}  {ratio:7.1}x ({min_ratio:.1} to {max_ratio:.1})"
    );
}
