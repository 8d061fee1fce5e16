//! The manual's reference of commands, generated from clap.
//! `BLESS=1 cargo test -p switchyard --features cli --bin switchyard` writes it to
//! `static/manual/commands.md`, where the site reads it.

use super::help::DOCUMENTATION_PREFIX;
use clap::{Arg, Command, Id};
use std::path::Path;

/// Returns the Markdown section of `command`, followed by those of its subcommands. The `inherited`
/// arguments are omitted, because a parent's section lists them.
fn section(command: &mut Command, name: &str, level: &str, inherited: &[Id]) -> String {
    let about = command
        .get_long_about()
        .or(command.get_about())
        .map(ToString::to_string)
        .unwrap_or_default();
    let usage =
        command.render_usage().to_string().replace("Usage: ", "").replace("\n       ", "\n");
    let mut text = format!("{level} {name}\n\n{}\n\n```text\n{usage}\n```\n\n", sentence(&about));
    if let Some(examples) = command.get_before_help() {
        text += &format!("```text\n{examples}\n```\n\n");
    }

    let is_listed = |arg: &&Arg| !arg.is_hide_set() && !inherited.contains(arg.get_id());
    let rows: String = command.get_arguments().filter(is_listed).map(row).collect();
    if !rows.is_empty() {
        text += &format!("| Argument | Meaning |\n| --- | --- |\n{rows}\n");
    }

    // Omit the link to the manual, whose URL depends on the build.
    let after = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    if let Some((details, _)) = after.rsplit_once(&format!("\n\n{DOCUMENTATION_PREFIX}")) {
        text += &format!("```text\n{details}\n```\n\n");
    }

    let is_top = name == "switchyard";
    let is_shared = |arg: &&Arg| arg.is_global_set() || arg.get_id() == "help";
    let shared: Vec<_> =
        command.get_arguments().filter(is_shared).map(|arg| arg.get_id().clone()).collect();
    for subcommand in command
        .get_subcommands_mut()
        .filter(|subcommand| subcommand.get_name() != "help" && !subcommand.is_hide_set())
    {
        let name = format!("{name} {}", subcommand.get_name());
        text += &section(subcommand, &name, if is_top { "##" } else { "###" }, &shared);
    }
    text
}

fn row(arg: &Arg) -> String {
    let help = arg
        .get_long_help()
        .or(arg.get_help())
        .unwrap_or_else(|| panic!("{arg} has no description"));
    let mut meaning = sentence(&help.to_string());
    meaning.extend(
        arg.get_visible_aliases().iter().flatten().map(|alias| format!(" Also `--{alias}`.")),
    );
    if arg.get_action().takes_values() {
        let defaults: Vec<_> =
            arg.get_default_values().iter().map(|value| value.to_string_lossy()).collect();
        if !defaults.is_empty() {
            meaning += &format!(" Default `{}`.", defaults.join(","));
        }
        for value in arg.get_possible_values().iter().filter(|value| !value.is_hide_set()) {
            let help = value.get_help().map(|help| sentence(&help.to_string())).unwrap_or_default();
            meaning += format!("<br>`{}` {help}", value.get_name()).trim_end();
        }
    }
    let short = arg.get_short().map(|short| format!("`-{short}`, ")).unwrap_or_default();
    let cell = |text: String| text.replace('|', "\\|").replace('\n', " ");
    format!("| {} | {} |\n", cell(format!("{short}`{arg}`")), cell(meaning))
}

/// Converts a help text to Markdown and restores the full stop that clap removes.
fn sentence(help: &str) -> String {
    // After a split at backticks, the parts with odd indices are code spans.
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => part.replace('<', "&lt;").replace('*', "\\*"),
        _ => format!("`{part}`"),
    };
    let text: String = help.split('`').enumerate().map(part).collect();
    if text.ends_with(['.', '?']) { text } else { text + "." }
}

#[test]
fn the_manual_has_every_command_and_flag() {
    let mut command = super::command();
    command.build();
    let generated = format!("{}\n", section(&mut command, "switchyard", "##", &[]).trim_end());
    let file =
        Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("static").join("manual/commands.md");
    if std::env::var_os("BLESS").is_some() {
        std::fs::write(&file, &generated).expect("the manual's folder can be written");
    }
    let committed = std::fs::read_to_string(file).expect("the manual has the commands");
    assert!(
        committed == generated,
        "static/manual/commands.md is out of date: run this test with BLESS=1"
    );
}
