//! Standard input. Every command reads it here, so that none waits silently on a terminal.

use crate::cli::output;
use crate::cli::output::guard::{self, Role};
use std::io::{self, BufRead, IsTerminal as _, Read as _};
use std::sync::OnceLock;
use switchyard::scenario::TEXT_LIMIT;

const END_KEYS: &str = if cfg!(windows) { "Ctrl-Z and Enter" } else { "Ctrl-D" };

/// The start of standard input where that was looked at, and whether it is all of it.
static PEEK: OnceLock<(Vec<u8>, bool)> = OnceLock::new();

/// Standard input from its start.
pub fn stdin() -> impl BufRead {
    // The shell may have redirected a file here.
    guard::protect("/dev/stdin".as_ref(), Role::Input);
    if io::stdin().is_terminal() {
        // A terminal reports the end only once, and a reader that asks again would wait.
        is_stdin_within(TEXT_LIMIT as u64);
    }
    let (start, is_all) = PEEK.get().map_or((&[][..], false), |(start, is_all)| (start, *is_all));
    start.chain(io::stdin().lock().take(if is_all { 0 } else { u64::MAX }))
}

/// True when standard input has at most `most` bytes. It can then be read any number of times, and else once.
pub fn is_stdin_within(most: u64) -> bool {
    let read = || {
        if io::stdin().is_terminal() {
            output::note(format_args!(
                "reading from the terminal until {END_KEYS}; or stop with Ctrl-C, and name a file"
            ));
        }
        let mut start = Vec::new();
        let length = io::stdin().take(most + 1).read_to_end(&mut start);
        (start, length.is_ok_and(|length| length as u64 <= most))
    };
    PEEK.get_or_init(read).1
}

/// Asks a question on a terminal. Without one, as in a script, the answer is yes.
pub fn confirm(question: &str) -> bool {
    if !io::stdin().is_terminal() || !io::stderr().is_terminal() {
        return true;
    }
    output::eprint_line(format_args!("{question} [y/N]"));
    let answer = io::stdin().lines().next().and_then(Result::ok).unwrap_or_default();
    ["y", "yes"].contains(&answer.trim().to_lowercase().as_str())
}
