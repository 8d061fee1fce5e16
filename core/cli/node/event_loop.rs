//! The event loops, which connect the server to standard input, standard output and a clock.
//!
//! The clock is real, unless `switchyard test` offers virtual time. The disk is real under both
//! clocks.

use super::options::Config;
use super::server::Server;
use crate::output;
use crate::wall_clock::Stopwatch;
use anyhow::{Context as _, Result, ensure};
use serde::Serialize;
use serde_json::{Value, json};
use std::hash::{BuildHasher as _, RandomState};
use std::io::{self, BufRead as _, IsTerminal as _, Read as _};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use std::{env, iter, thread};
use switchyard_api::clock::Time;

/// The maximum length of an input line. A longer line is skipped with a warning.
const LINE_BYTES_MAX: usize = 16_000_000;
/// The maximum number of lines that share one disk sync, and that are read ahead.
const BATCH_MAX: usize = 64;
/// The upper bound of virtual time, chosen so that adding a timeout cannot overflow.
const VIRTUAL_TIME_MAX: Time = Time(u64::MAX / 2);

/// Runs the node until its input ends or its output is closed.
pub fn run(config: Config) -> Result<()> {
    let variable = |name| env::var(name).ok()?.parse::<u64>().ok();
    match (variable("SWITCHYARD_SEED"), variable("SWITCHYARD_NOW")) {
        (Some(seed), Some(now)) => run_in_virtual_time(Server::new(config, seed), Time(now)),
        _ => run_in_real_time(Server::new(config, RandomState::new().hash_one(0))),
    }
}

fn run_in_real_time(mut server: Server) -> Result<()> {
    if io::stdin().is_terminal() {
        output::print_note("reading Maelstrom's messages from the terminal until Ctrl-D");
    }
    let (sender, receiver) = mpsc::sync_channel(BATCH_MAX);
    thread::Builder::new()
        .spawn(move || numbered_lines().try_for_each(|line| sender.send(line)))?;
    let stopwatch = Stopwatch::start();
    let now = || Time(stopwatch.elapsed().as_micros() as u64);
    while !output::is_pipe_closed() {
        let deadline = server
            .next_deadline()
            .map_or(Duration::MAX, |deadline| Duration::from_micros(deadline.0));
        let first = match receiver.recv_timeout(deadline.saturating_sub(stopwatch.elapsed())) {
            Ok(line) => Some(line),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => break,
        };
        for (number, line) in first.into_iter().chain(receiver.try_iter()).take(BATCH_MAX) {
            // The clock is read for each line, because the process may be paused in the middle of a
            // batch.
            server.handle(now(), number, parse(&line?))?;
        }
        print(&server.flush(now())?)?;
    }
    Ok(())
}

fn run_in_virtual_time(mut server: Server, mut now: Time) -> Result<()> {
    print(&[json!({"clock": "virtual"})])?;
    for (number, line) in numbered_lines().take_while(|_| !output::is_pipe_closed()) {
        let json = parse(&line?);
        let time = json.as_ref().ok().and_then(|json| json["now"].as_u64());
        now = time.map_or(now, Time).min(VIRTUAL_TIME_MAX);
        let is_wake_up = time.is_some() && json.as_ref().is_ok_and(|json| json["body"].is_null());
        if !is_wake_up {
            server.handle(now, number, json)?;
        }
        print(&server.flush(now)?)?;
        print(&[json!({"idle": server.next_deadline().map(|deadline| deadline.0)})])?;
    }
    Ok(())
}

fn numbered_lines() -> impl Iterator<Item = (u64, Result<Vec<u8>>)> {
    (1..).zip(iter::from_fn(|| read_line().context("standard input cannot be read").transpose()))
}

/// Reads a line of standard input, truncated to `LINE_BYTES_MAX + 1` bytes. Returns `None` at the
/// end of the input.
fn read_line() -> io::Result<Option<Vec<u8>>> {
    let mut input = io::stdin().lock();
    let mut line = Vec::new();
    input.by_ref().take(LINE_BYTES_MAX as u64 + 1).read_until(b'\n', &mut line)?;
    if line.len() > LINE_BYTES_MAX && !line.ends_with(b"\n") {
        input.skip_until(b'\n')?;
    }
    Ok((!line.is_empty()).then_some(line))
}

fn parse(line: &[u8]) -> Result<Value> {
    ensure!(line.len() <= LINE_BYTES_MAX, "the line exceeds {} MB", LINE_BYTES_MAX / 1_000_000);
    serde_json::from_slice(line).context("expected a JSON object with src, dest and body")
}

fn print(messages: &[impl Serialize]) -> Result<()> {
    let mut text = String::new();
    for message in messages {
        text += &serde_json::to_string(message)?;
        text.push('\n');
    }
    output::write(None, &text)
}
