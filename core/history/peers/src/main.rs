//! Times three checkers on the same histories, in turns, and stops if they disagree.
//!
//! The argument is a folder with `jepsen/*.log` and `kv/*.txt`. Reading is not timed. Ours gives its whole verdict, with
//! the order and the explanation; the peers give yes or no.

mod models;

use models::{KeyValue, Register};
use std::error::Error;
use std::fs;
use std::path::Path;
use std::time::Instant;
use switchyard_history::{History, Holds, Work, order, read};

const ROUNDS: usize = 7;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args().nth(1).ok_or("expected the folder test_data of porcupine-rs")?;
    let folder = Path::new(&folder);
    let mut paths: Vec<_> =
        fs::read_dir(folder.join("jepsen"))?.map(|file| Ok(file?.path())).collect::<Result<_, std::io::Error>>()?;
    paths.sort();
    let texts: Vec<_> = paths.iter().map(fs::read_to_string).collect::<Result<_, _>>()?;
    let logs: Vec<_> = texts.iter().filter(|text| !text.is_empty()).map(|text| read(text)).collect::<Result<_, _>>()?;
    println!("median of {ROUNDS} rounds in ms; the ratio with its least and its most");
    let theirs: Vec<_> = logs.iter().map(models::operations::<Register>).collect();
    let name = format!("{} etcd logs", logs.len());
    compare(&name, &logs, "porcupine-rs", &|at| porcupine_rs::check_operations(&theirs[at]));
    let theirs: Vec<_> = theirs.iter().map(|operations| models::actions(operations)).collect();
    compare(&name, &logs, "todc-utils", &|at| todc_utils::WGLChecker::<Register>::is_linearizable(theirs[at].clone()));
    for name in ["c01-ok", "c01-bad", "c10-ok", "c10-bad", "c50-ok", "c50-bad"] {
        let history = read(&fs::read_to_string(folder.join(format!("kv/{name}.txt")))?)?;
        let theirs = models::operations::<KeyValue>(&history);
        compare(name, &[history], "porcupine-rs", &|_| porcupine_rs::check_operations(&theirs));
    }
    Ok(())
}

fn compare(name: &str, histories: &[History], peer: &str, theirs: &dyn Fn(usize) -> bool) {
    let ours = |at: usize| {
        let holds = order::linearizable(&histories[at], Work::DEFAULT).expect("registers and appends").holds;
        assert_ne!(holds, Holds::Unknown, "{name}");
        holds == Holds::Yes
    };
    let timed = |check: &dyn Fn(usize) -> bool| {
        let start = Instant::now();
        let verdicts: Vec<_> = (0..histories.len()).map(check).collect();
        (verdicts, start.elapsed().as_secs_f64() * 1e3)
    };
    let mut columns = [const { Vec::new() }; 3];
    let mut good = 0;
    for _ in 0..ROUNDS {
        let (our_verdicts, our_ms) = timed(&ours);
        let (their_verdicts, their_ms) = timed(theirs);
        assert_eq!(our_verdicts, their_verdicts, "{name}");
        good = our_verdicts.iter().filter(|holds| **holds).count();
        columns.iter_mut().zip([our_ms, their_ms, their_ms / our_ms]).for_each(|(column, it)| column.push(it));
    }
    columns.iter_mut().for_each(|column| column.sort_by(f64::total_cmp));
    let [ours, theirs, ratio] = columns.each_ref().map(|column| column[ROUNDS / 2]);
    let least = columns[2][0];
    let most = columns[2][ROUNDS - 1];
    println!(
        "{name:14} {good:3} hold  ours {ours:8.3}  {peer:12} {theirs:9.3}  {ratio:7.1}x ({least:.1} to {most:.1})"
    );
}
