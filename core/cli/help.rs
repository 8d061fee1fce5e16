//! The layout of `--help`. A subcommand's help shows examples, arguments, details, exit codes and
//! its manual chapter, in that order. The top-level help groups the subcommands by task.

mod pages;

use clap::Command;
use clap::builder::Styles;
use pages::{GROUPS, HelpPage};
use std::collections::BTreeMap;
use switchyard_api::internal::{Column, TextTable};

const WIDTH: usize = 80;
const TEMPLATE_HEADER: &str = "{about}\n\n{usage-heading} {usage}\n\n{before-help}";
/// The prefix of the last paragraph of every help text.
pub const DOCUMENTATION_PREFIX: &str = "Documentation:";
/// The commands that read no input, so that `--max-memory` is irrelevant to them.
const COMMANDS_WITHOUT_INPUT: [&str; 6] =
    ["serve", "list", "schema", "dashboard", "completions", "man"];

/// Adds the help layout, examples and exit codes to `program` and its subcommands.
pub fn add_help_pages(mut program: Command) -> Command {
    for page in GROUPS.iter().flat_map(|(_, pages)| *pages) {
        program = program.mut_subcommands(|command| {
            if command.get_name() == page.name { add_page(command, page) } else { command }
        });
    }
    let limit = program.get_arguments().find(|arg| arg.get_id() == "max_memory").cloned();
    let hidden_limit = |command: &Command| {
        COMMANDS_WITHOUT_INPUT.contains(&command.get_name()).then(|| limit.clone()).flatten()
    };
    let template = format!(
        "{TEMPLATE_HEADER}{}{}\n{{options}}{{after-help}}",
        groups(&program),
        heading("Options")
    );
    program
        .mut_subcommands(|command| match hidden_limit(&command) {
            Some(limit) => command.arg(limit.hide(true)),
            None => command,
        })
        .max_term_width(WIDTH)
        .help_template(template)
        .before_help(examples(pages::TOP_LEVEL_EXAMPLES))
        .after_help(documentation("manual/en/index", option_env!("SWITCHYARD_SITE")))
}

fn add_page(command: Command, page: &HelpPage) -> Command {
    let details =
        command.get_after_help().map(|details| format!("{details}\n\n")).unwrap_or_default();
    let default_codes = [(0, "success"), (1, "invalid input"), (2, "invalid command line")];
    let codes: BTreeMap<_, _> = default_codes.iter().chain(page.exit_codes).copied().collect();
    let rows = codes.iter().map(|(code, meaning)| vec![format!("  {code}"), meaning.to_string()]);
    let codes = TextTable::uniform(Column::left(5), rows.collect());
    let chapter = documentation(page.chapter, option_env!("SWITCHYARD_SITE"));
    command
        .help_template(format!("{TEMPLATE_HEADER}{{all-args}}{{after-help}}"))
        .before_help(examples(page.examples))
        .after_help(format!("{details}{}\n{codes}\n{chapter}", heading("Exit codes")))
}

/// Renders the subcommands under their group headings. clap supports only one list of subcommands,
/// so each group is rendered through a dummy command.
fn groups(program: &Command) -> String {
    let summary = |page: &HelpPage| {
        let about = program.find_subcommand(page.name)?.get_about()?;
        Some(Command::new(page.name).about(about.clone()))
    };
    let group = |(index, (title, pages)): (usize, &(&str, &[HelpPage]))| {
        let list =
            Command::new("").subcommands(pages.iter().filter_map(summary)).max_term_width(WIDTH);
        let mut list =
            list.disable_help_subcommand(index + 1 < GROUPS.len()).help_template("{subcommands}");
        format!("{}\n{}\n", heading(title), list.render_help().ansi())
    };
    GROUPS.iter().enumerate().map(group).collect()
}

fn heading(title: &str) -> String {
    let style = *Styles::default().get_header();
    format!("{style}{title}:{style:#}")
}

fn examples(calls: &[&str]) -> String {
    calls.iter().fold(heading("Examples"), |text, call| format!("{text}\n  switchyard {call}"))
}

/// Returns the help line that points to `chapter` of the manual. `site` is the URL of the hosted
/// site, if one was set at build time.
fn documentation(chapter: &str, site: Option<&str>) -> String {
    match site.filter(|site| !site.is_empty()) {
        Some(site) => {
            format!("{DOCUMENTATION_PREFIX} {}/{chapter}.html", site.trim_end_matches('/'))
        }
        None => format!("{DOCUMENTATION_PREFIX} run `switchyard serve`, and open /{chapter}.html"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command;
    use std::path::Path;

    fn pages() -> impl Iterator<Item = &'static HelpPage> {
        GROUPS.iter().flat_map(|(_, pages)| *pages)
    }

    /// Returns the short and long help of `command` and of all its subcommands.
    fn all_help(command: &mut Command) -> String {
        let help = format!("{}{}", command.render_help(), command.render_long_help());
        help + &command.get_subcommands_mut().map(all_help).collect::<String>()
    }

    #[test]
    fn no_line_is_wider_than_80_columns() {
        let mut program = command();
        program.build();
        let help = all_help(&mut program);
        let long_lines: Vec<_> = help.lines().filter(|line| line.chars().count() > 80).collect();
        assert!(long_lines.is_empty(), "{long_lines:#?}");
        assert!(help.contains("--at-least"), "{long_lines:#?}");
    }

    #[test]
    fn every_command_is_in_a_group_leads_with_examples_and_ends_with_its_exit_codes() {
        let mut program = command().term_width(WIDTH);
        let overview = program.render_help().to_string();
        for command in program.get_subcommands_mut().filter(|command| command.get_name() != "help")
        {
            let help = command.render_help().to_string();
            let name = command.get_name();
            assert!(overview.contains(&format!("\n  {name}  ")), "{name} is not in GROUPS");
            let offsets = ["Examples:", "Options:", "Exit codes:", DOCUMENTATION_PREFIX]
                .map(|part| help.find(part));
            assert!(offsets[0].is_some(), "{help}");
            assert!(offsets.is_sorted(), "{help}");
        }
    }

    #[test]
    fn every_example_parses_and_fits_on_one_line() {
        for example in pages().flat_map(|page| page.examples).chain(pages::TOP_LEVEL_EXAMPLES) {
            // Treat a quoted text as one argument. A script's path must exist, because parsing the
            // arguments reads the file.
            let call = example
                .split(" > ")
                .next()
                .unwrap()
                .replace("sjf.rhai", "simulator/policies/src/script/examples/queue-sjf.rhai");
            let args = call.split('\'').enumerate().flat_map(|(index, part)| match index % 2 {
                0 => part.split_whitespace().collect(),
                _ => vec![part],
            });
            switchyard::script::install();
            let error =
                command().try_get_matches_from(["switchyard"].into_iter().chain(args)).err();
            let is_supported = cfg!(unix) || !example.starts_with("test ");
            assert!(
                error.as_ref().is_none_or(|error| !error.use_stderr() || !is_supported),
                "{example}: {}",
                error.unwrap()
            );
            assert!(format!("  switchyard {example}").len() <= WIDTH, "{example}");
        }
    }

    #[test]
    fn every_chapter_exists() {
        let source =
            |page: &HelpPage| format!("../static/{}.md", page.chapter.trim_start_matches("embed/"));
        let missing: Vec<_> =
            pages().map(source).filter(|file| !Path::new(file).exists()).collect();
        assert!(missing.is_empty(), "{missing:?}");
    }

    #[test]
    fn documentation_line_has_a_url_only_if_a_site_is_configured() {
        let lines = [None, Some(""), Some("https://example.org/s/")]
            .map(|site| documentation("manual/en/hunt", site));
        let plain = "Documentation: run `switchyard serve`, and open /manual/en/hunt.html";
        assert_eq!(
            lines,
            [plain, plain, "Documentation: https://example.org/s/manual/en/hunt.html"]
        );
    }
}
