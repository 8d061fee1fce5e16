//! Makes `--json` and `--format json` synonyms. A command declares one of them, and this module
//! adds the other.

use clap::{Arg, ArgAction, Command};

pub fn add_json_alias(command: Command) -> Command {
    let find = |id: &str| command.get_arguments().find(|arg| arg.get_id() == id).cloned();
    let has_json =
        |format: &Arg| format.get_possible_values().iter().any(|value| value.get_name() == "json");
    match (find("format").filter(has_json), find("json")) {
        (Some(format), None) => {
            let flag = Arg::new("json")
                .long("json")
                .action(ArgAction::SetTrue)
                .help("The same as --format json");
            add_alias(command, &format, flag).mut_args(|arg| {
                if arg.get_id() == "format" {
                    arg.default_value_if("json", "true", "json")
                } else {
                    arg
                }
            })
        }
        (None, Some(flag)) => {
            let format = Arg::new("format")
                .long("format")
                .value_name("FORMAT")
                .value_parser(["text", "json"]);
            let format =
                format.help("The output format; json is the same as --json [default: text]");
            add_alias(command, &flag, format).mut_args(|arg| {
                if arg.get_id() == "json" {
                    arg.default_value_if("format", "json", "true")
                } else {
                    arg
                }
            })
        }
        _ => command,
    }
}

/// Adds `alias` as an argument that conflicts with `declared`. The help lists it next to
/// `declared`, under the default heading.
fn add_alias(command: Command, declared: &Arg, alias: Arg) -> Command {
    let alias = alias.display_order(declared.get_display_order()).global(declared.is_global_set());
    command.next_help_heading(None).arg(alias.conflicts_with(declared.get_id()))
}
