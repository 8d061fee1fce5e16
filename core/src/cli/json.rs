//! `--json` and `--format json` are synonyms. A command declares either, and gets the other here.

use clap::{Arg, ArgAction, Command};

pub fn add_json_alias(command: Command) -> Command {
    let find = |id: &str| command.get_arguments().find(|arg| arg.get_id() == id);
    let has_json = |format: &&Arg| format.get_possible_values().iter().any(|value| value.get_name() == "json");
    match (find("format").filter(has_json).map(Arg::is_global_set), find("json").is_some()) {
        (Some(is_global), false) => {
            let flag = Arg::new("json").long("json").action(ArgAction::SetTrue).help("The same as --format json");
            let command = command.arg(flag.global(is_global).conflicts_with("format"));
            command.mut_args(
                |arg| if arg.get_id() == "format" { arg.default_value_if("json", "true", "json") } else { arg },
            )
        }
        (None, true) => {
            let format = Arg::new("format").long("format").value_name("FORMAT").value_parser(["text", "json"]);
            let command = command.arg(
                format.help("The output format; json is the same as --json [default: text]").conflicts_with("json"),
            );
            command.mut_args(
                |arg| if arg.get_id() == "json" { arg.default_value_if("format", "json", "true") } else { arg },
            )
        }
        _ => command,
    }
}
