//! The `switchyard` executable: a command line for the same simulator that the web page runs.

mod cli;

use std::process::ExitCode;

fn main() -> ExitCode {
    cli::main()
}
