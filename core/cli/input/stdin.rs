//! Access to standard input. Commands read it through this module, so that none waits silently on a
//! terminal.

use crate::output;
use crate::output::guard::{self, FileRole};
use std::io::{self, BufRead, IsTerminal as _, Read as _};
use std::sync::OnceLock;
use switchyard_api::scenario::TEXT_LIMIT;

const END_OF_INPUT_KEYS: &str = if cfg!(windows) { "Ctrl-Z and Enter" } else { "Ctrl-D" };

/// The bytes of standard input that were read ahead, and whether they are the entire input.
static READ_AHEAD: OnceLock<(Vec<u8>, bool)> = OnceLock::new();

/// Returns a reader of standard input from its first byte, including any bytes that were read
/// ahead.
pub fn stdin() -> impl BufRead {
    // The shell may have redirected standard input from a file, which must not be overwritten.
    guard::protect("/dev/stdin".as_ref(), FileRole::Input);
    if io::stdin().is_terminal() {
        // Buffer the input, because a terminal signals end of file only once and a second read
        // would block.
        try_buffer_stdin(TEXT_LIMIT as u64);
    }
    let (prefix, is_complete) =
        READ_AHEAD.get().map_or((&[][..], false), |(prefix, is_complete)| (prefix, *is_complete));
    prefix.chain(io::stdin().lock().take(if is_complete { 0 } else { u64::MAX }))
}

/// Returns whether standard input has at most `max_bytes` bytes. If so, it is buffered and can be
/// read repeatedly; otherwise it can be read only once. Later calls return the first call's result,
/// whatever their `max_bytes`.
pub fn try_buffer_stdin(max_bytes: u64) -> bool {
    let read = || {
        if io::stdin().is_terminal() {
            output::print_note(format_args!(
                "reading from the terminal until {END_OF_INPUT_KEYS}; or stop with Ctrl-C, and name a file"
            ));
        }
        let mut prefix = Vec::new();
        let length = io::stdin().take(max_bytes + 1).read_to_end(&mut prefix);
        (prefix, length.is_ok_and(|length| length as u64 <= max_bytes))
    };
    let (_, is_complete) = READ_AHEAD.get_or_init(read);
    *is_complete
}

/// Asks a yes/no question and returns whether the user agreed. Returns `true` without asking if
/// there is no terminal, as in a script.
pub fn confirm(question: &str) -> bool {
    if !io::stdin().is_terminal() || !io::stderr().is_terminal() {
        return true;
    }
    output::eprint_line(format_args!("{question} [y/N]"));
    let answer = io::stdin().lines().next().and_then(Result::ok).unwrap_or_default();
    ["y", "yes"].contains(&answer.trim().to_lowercase().as_str())
}
