//! Build steps: each prints its name and duration, its program's output passes through, and a
//! failure names the command.

use std::{
    ffi::OsStr,
    io::{BufRead, BufReader, Read},
    path::{Path, PathBuf},
    process::{Command, Stdio},
    sync::Mutex,
    thread,
    time::{Duration, Instant},
};

use anyhow::{Context, Result, ensure};

/// A step that has ended.
#[derive(Clone)]
pub struct StepTiming {
    /// The step's description up to the first `: `.
    pub title: String,
    /// The time at which the step began.
    pub start: Instant,
    /// The step's wall-clock duration.
    pub duration: Duration,
}

/// The timings of finished steps. The list is global because steps run on several threads and deep
/// within a build.
static TIMINGS: Mutex<Vec<StepTiming>> = Mutex::new(Vec::new());

/// Returns the finished steps of this process, in the order in which they began.
pub fn timings() -> Vec<StepTiming> {
    let mut timings = TIMINGS.lock().expect("no holder panics").clone();
    timings.sort_by_key(|step| step.start);
    timings
}

/// Prints `description`, runs `work`, and prints how long it took. Text after a colon, such as the
/// expected duration, is printed only at the start.
pub fn step<T>(description: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    println!("\n==> {description}");
    let start = Instant::now();
    let outcome = work();
    let status = if outcome.is_ok() { "done in" } else { "failed after" };
    let took = start.elapsed();
    println!("==> {status} {}: {}", format_duration(took), title(description));
    TIMINGS.lock().expect("no holder panics").push(StepTiming {
        title: title(description).to_owned(),
        start,
        duration: took,
    });
    outcome
}

/// Returns the part of a step's `description` before the first `: `.
pub fn title(description: &str) -> &str {
    description.split(": ").next().unwrap_or(description)
}

/// Runs a program to its end; its output goes to the terminal.
pub fn run(command: &mut Command) -> Result<()> {
    let status = command
        .stdin(Stdio::null())
        .status()
        .with_context(|| format!("cannot start `{}`", command_line(command)))?;
    ensure!(status.success(), "`{}` ended with {status}", command_line(command));
    Ok(())
}

/// Runs a program to its end, echoing each line of its standard output and error and passing it to
/// `on_output` or `on_error`.
pub fn run_with_line_handlers(
    command: &mut Command,
    mut on_output: impl FnMut(&str),
    mut on_error: impl FnMut(&str) + Send,
) -> Result<()> {
    let mut child = command
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .with_context(|| format!("cannot start `{}`", command_line(command)))?;
    let (output, error) =
        child.stdout.take().zip(child.stderr.take()).context("the child has both pipes")?;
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
    ensure!(status.success(), "`{}` ended with {status}", command_line(command));
    Ok(())
}

/// Returns the lines of a stream, which need not be UTF-8.
fn lines(stream: impl Read) -> impl Iterator<Item = String> {
    let lines = BufReader::new(stream).split(b'\n').map_while(Result::ok);
    lines.map(|line| String::from_utf8_lossy(&line).trim_end().to_owned())
}

/// Returns a program's standard output, or `None` if it is missing or fails.
pub fn output_of(program: impl AsRef<OsStr>, arguments: &[&str]) -> Option<String> {
    let output = Command::new(program).args(arguments).stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

/// Runs `program` in `folder` and returns its standard output. Its errors go to the terminal.
pub fn checked_output(program: &str, folder: &Path, arguments: &[&str]) -> Result<String> {
    let mut command = Command::new(program);
    command.args(arguments).current_dir(folder).stderr(Stdio::inherit());
    let output = command.output().with_context(|| format!("cannot start `{program}`"))?;
    ensure!(output.status.success(), "`{}` ended with {}", command_line(&command), output.status);
    Ok(String::from_utf8(output.stdout)?)
}

/// Returns the first program called `name` on PATH.
pub fn find_on_path(name: &str) -> Option<PathBuf> {
    let extensions: &[&str] = if cfg!(windows) { &[".exe", ".cmd"] } else { &[""] };
    std::env::split_paths(&std::env::var_os("PATH")?)
        .flat_map(|folder| {
            extensions.iter().map(move |extension| folder.join(format!("{name}{extension}")))
        })
        .find(|file| file.is_file())
}

fn command_line(command: &Command) -> String {
    let parts = std::iter::once(command.get_program()).chain(command.get_args());
    parts.map(|part| part.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

/// Formats a duration for people, such as `1.2 s` or `4 min 07 s`.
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
    fn format_duration_uses_seconds_and_minutes() {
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
