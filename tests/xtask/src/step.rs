//! Build steps: each prints its name and duration, its program's output passes through, and a failure names the command.

use std::{
    ffi::OsStr,
    io::{BufRead, BufReader, Read},
    path::PathBuf,
    process::{Command, Stdio},
    sync::Mutex,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};

/// A step that has ended.
#[derive(Clone)]
pub struct StepTiming {
    /// See [`title`].
    pub title: String,
    /// When it began.
    pub start: Instant,
    /// Its wall-clock time.
    pub took: Duration,
}

/// Steps are taken on several threads, and deep within a build.
static TAKEN: Mutex<Vec<StepTiming>> = Mutex::new(Vec::new());

/// The steps of this process that have ended, in the order in which they began.
pub fn taken() -> Vec<StepTiming> {
    let mut taken = TAKEN.lock().expect("no holder panics").clone();
    taken.sort_by_key(|step| step.start);
    taken
}

/// Says what is about to happen, does it, and says how long it took. What follows a colon, such as how long it may take, is
/// said only before.
pub fn step<T>(what: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    println!("\n==> {what}");
    let start = Instant::now();
    let outcome = work();
    let ending = if outcome.is_ok() { "done in" } else { "failed after" };
    let took = start.elapsed();
    println!("==> {ending} {}: {}", format_duration(took), title(what));
    TAKEN.lock().expect("no holder panics").push(StepTiming { title: title(what).to_owned(), start, took });
    outcome
}

/// The part of a step's words that names it.
pub fn title(what: &str) -> &str {
    what.split(": ").next().unwrap_or(what)
}

/// Runs a program to its end; its output goes to the terminal.
pub fn run(command: &mut Command) -> Result<()> {
    let status = command.stdin(Stdio::null()).status().with_context(|| format!("cannot start `{}`", shown(command)))?;
    ensure!(status.success(), "`{}` ended with {status}", shown(command));
    Ok(())
}

/// Runs a program to its end, passing its standard output and error on line by line while two functions read along.
pub fn run_watched(
    command: &mut Command,
    mut on_output: impl FnMut(&str),
    mut on_error: impl FnMut(&str) + Send,
) -> Result<()> {
    let mut child = command
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .with_context(|| format!("cannot start `{}`", shown(command)))?;
    let (output, error) = child.stdout.take().zip(child.stderr.take()).context("both were asked for as pipes")?;
    thread::scope(|scope| {
        scope.spawn(|| {
            for line in lines(error) {
                eprintln!("{line}");
                on_error(&line);
            }
        });
        for line in lines(output) {
            println!("{line}");
            on_output(&line);
        }
    });
    let status = child.wait()?;
    ensure!(status.success(), "`{}` ended with {status}", shown(command));
    Ok(())
}

/// The lines of a stream, which need not be UTF-8.
fn lines(stream: impl Read) -> impl Iterator<Item = String> {
    let lines = BufReader::new(stream).split(b'\n').map_while(Result::ok);
    lines.map(|line| String::from_utf8_lossy(&line).trim_end().to_owned())
}

/// What a program prints, or nothing when it is missing or fails.
pub fn output_of(program: impl AsRef<OsStr>, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// The first program of that name on PATH.
pub fn on_path(name: &str) -> Option<PathBuf> {
    let endings: &[&str] = if cfg!(windows) { &[".exe", ".cmd"] } else { &[""] };
    std::env::split_paths(&std::env::var_os("PATH")?)
        .flat_map(|folder| endings.iter().map(move |ending| folder.join(format!("{name}{ending}"))))
        .find(|file| file.is_file())
}

fn shown(command: &Command) -> String {
    let words = std::iter::once(command.get_program()).chain(command.get_args());
    words.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

/// A time as a person says it.
pub fn format_duration(time: Duration) -> String {
    match time.as_secs() {
        0..10 => format!("{:.1} s", time.as_secs_f64()),
        seconds @ 10..60 => format!("{seconds} s"),
        seconds => format!("{} min {:02} s", seconds / 60, seconds % 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_read_as_a_person_says_them() {
        let cases = [(1_240, "1.2 s"), (31_900, "31 s"), (247_000, "4 min 07 s")];
        for (milliseconds, expected) in cases {
            assert_eq!(format_duration(Duration::from_millis(milliseconds)), expected);
        }
    }

    #[test]
    fn a_missing_program_is_named_in_the_error() {
        let error = run(Command::new("no-such-program-here").arg("--flag")).unwrap_err();
        assert_eq!(error.to_string(), "cannot start `no-such-program-here --flag`");
    }
}
