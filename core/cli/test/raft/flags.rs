//! The flags of `switchyard test` that apply to the Raft challenges. Any other flag is refused,
//! because ignoring it would suggest a test that was not run.

use crate::test::Options;
use anyhow::{Result, bail, ensure};
use clap::parser::ValueSource;
use clap::{Arg, ArgMatches};
use switchyard_own_raft::Stage;

/// The ids of the flags that have an effect.
const USED_FLAGS: [&str; 8] =
    ["bin", "challenge", "walks", "no_speed_rules", "site", "hang_timeout", "json", "format"];

/// Returns whether the program is a file for the embedded JavaScript engine.
pub fn is_javascript(options: &Options) -> bool {
    options.bin.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("js"))
}

/// Returns an error that names the first flag which was given but would have no effect.
pub fn refuse_unused(options: &Options, stage: Stage, matches: &ArgMatches) -> Result<()> {
    let program = crate::command();
    let command = program.find_subcommand("test").expect("this is the command that runs");
    for argument in command.get_arguments() {
        let id = argument.get_id().as_str();
        let is_given = matches.value_source(id) == Some(ValueSource::CommandLine);
        if is_given
            && !USED_FLAGS.contains(&id)
            && let Some(flag) = argument.get_long()
        {
            bail!("--{flag} has no effect on {}: {}", stage.name(), reason(argument));
        }
    }

    ensure!(
        options.arguments.is_empty() || !is_javascript(options),
        "a .js file takes no arguments, because it runs in the embedded JavaScript engine"
    );
    ensure!(
        options.hang_timeout.is_none_or(|time| time.as_secs_f64() >= 0.001),
        "--hang-timeout: expected at least 1ms"
    );
    Ok(())
}

fn reason(argument: &Arg) -> &'static str {
    match argument.get_help_heading() {
        Some("Seeds") => "every test uses the same seeds, and --walks sets their number",
        Some("Logs") => "no logs are kept, and console output is shown with its step",
        Some("Verdict") => "the rules of the stage decide the verdict",
        _ => "the checker chooses the nodes, the commands, the faults and the time",
    }
}
