//! The layout of help. A command's help has examples, then arguments, then details, exit codes and its chapter. The program's own
//! help lists the commands by task.

mod pages;

use clap::Command;
use clap::builder::Styles;
use pages::{GROUPS, Page};
use std::collections::BTreeMap;

const WIDTH: usize = 80;
const HEAD: &str = "{about}\n\n{usage-heading} {usage}\n\n{before-help}";
/// What the last paragraph of each help begins with.
pub const DOCUMENTATION: &str = "Documentation:";
/// The commands that read no input, to which `--max-memory` means nothing.
const WITHOUT_INPUT: [&str; 6] = ["serve", "list", "schema", "dashboard", "completions", "man"];

/// The program with all of its help.
pub fn add(mut program: Command) -> Command {
    for page in GROUPS.iter().flat_map(|(_, pages)| *pages) {
        program = program.mut_subcommands(|it| if it.get_name() == page.name { add_page(it, page) } else { it });
    }
    let limit = program.get_arguments().find(|arg| arg.get_id() == "max_memory").cloned();
    let hidden_limit = |command: &Command| WITHOUT_INPUT.contains(&command.get_name()).then(|| limit.clone()).flatten();
    let template = format!("{HEAD}{}{}\n{{options}}{{after-help}}", groups(&program), heading("Options"));
    program
        .mut_subcommands(|command| match hidden_limit(&command) {
            Some(limit) => command.arg(limit.hide(true)),
            None => command,
        })
        .max_term_width(WIDTH)
        .help_template(template)
        .before_help(examples(pages::FIRST_STEPS))
        .after_help(documentation("manual/en/index", option_env!("SWITCHYARD_SITE")))
}

fn add_page(command: Command, page: &Page) -> Command {
    let details = command.get_after_help().map(|details| format!("{details}\n\n")).unwrap_or_default();
    let usual = [(0, "success"), (1, "invalid input"), (2, "invalid command line")];
    let codes: BTreeMap<_, _> = usual.iter().chain(page.exit_codes).copied().collect();
    let codes: String = codes.iter().map(|(code, meaning)| format!("  {code:<3} {meaning}\n")).collect();
    let chapter = documentation(page.chapter, option_env!("SWITCHYARD_SITE"));
    command
        .help_template(format!("{HEAD}{{all-args}}{{after-help}}"))
        .before_help(examples(page.examples))
        .after_help(format!("{details}{}\n{codes}\n{chapter}", heading("Exit codes")))
}

/// clap has one list of subcommands, so each group is laid out as the list of a command of its own.
fn groups(program: &Command) -> String {
    let summary = |page: &Page| {
        let about = program.find_subcommand(page.name)?.get_about()?;
        Some(Command::new(page.name).about(about.clone()))
    };
    let group = |(place, (title, pages)): (usize, &(&str, &[Page]))| {
        let list = Command::new("").subcommands(pages.iter().filter_map(summary)).max_term_width(WIDTH);
        let mut list = list.disable_help_subcommand(place + 1 < GROUPS.len()).help_template("{subcommands}");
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

/// `site` is the address of a hosted site, if the build has one.
fn documentation(chapter: &str, site: Option<&str>) -> String {
    match site.filter(|site| !site.is_empty()) {
        Some(site) => format!("{DOCUMENTATION} {}/{chapter}.html", site.trim_end_matches('/')),
        None => format!("{DOCUMENTATION} {chapter}.html on the site"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::command;
    use std::path::Path;

    fn pages() -> impl Iterator<Item = &'static Page> {
        GROUPS.iter().flat_map(|(_, pages)| *pages)
    }

    /// The short and the long help of a command, and of all below it.
    fn all_help(command: &mut Command) -> String {
        let own = format!("{}{}", command.render_help(), command.render_long_help());
        own + &command.get_subcommands_mut().map(all_help).collect::<String>()
    }

    #[test]
    fn no_line_is_wider_than_80_columns() {
        let mut program = command();
        program.build();
        let help = all_help(&mut program);
        let wide: Vec<_> = help.lines().filter(|line| line.chars().count() > 80).collect();
        assert!(wide.is_empty(), "{wide:#?}");
        assert!(help.contains("--at-least"), "{wide:#?}");
    }

    #[test]
    fn every_command_is_in_a_group_leads_with_examples_and_ends_with_its_exit_codes() {
        let mut program = command().term_width(WIDTH);
        let overview = program.render_help().to_string();
        for command in program.get_subcommands_mut().filter(|command| command.get_name() != "help") {
            let help = command.render_help().to_string();
            let name = command.get_name();
            assert!(overview.contains(&format!("\n  {name}  ")), "{name} is not in GROUPS");
            let places = ["Examples:", "Options:", "Exit codes:", DOCUMENTATION].map(|part| help.find(part));
            assert!(places[0].is_some(), "{help}");
            assert!(places.is_sorted(), "{help}");
        }
    }

    #[test]
    fn every_example_is_a_call_that_fits_a_line() {
        for example in pages().flat_map(|page| page.examples).chain(pages::FIRST_STEPS) {
            // A quoted text is one word, and a script is read with the arguments.
            let call = example
                .split(" > ")
                .next()
                .unwrap()
                .replace("sjf.rhai", "../core/policies/src/script/examples/queue-sjf.rhai");
            let words = call.split('\'').enumerate().flat_map(|(place, part)| match place % 2 {
                0 => part.split_whitespace().collect(),
                _ => vec![part],
            });
            switchyard::script::install();
            let error = command().try_get_matches_from(["switchyard"].into_iter().chain(words)).err();
            let is_known = cfg!(unix) || !example.starts_with("test ");
            assert!(error.as_ref().is_none_or(|it| !it.use_stderr() || !is_known), "{example}: {}", error.unwrap());
            assert!(format!("  switchyard {example}").len() <= WIDTH, "{example}");
        }
    }

    #[test]
    fn every_chapter_exists() {
        let source = |page: &Page| format!("../static/{}.md", page.chapter.trim_start_matches("embed/"));
        let missing: Vec<_> = pages().map(source).filter(|file| !Path::new(file).exists()).collect();
        assert!(missing.is_empty(), "{missing:?}");
    }

    #[test]
    fn only_a_build_with_a_site_names_an_address() {
        let lines = [None, Some(""), Some("https://example.org/s/")].map(|site| documentation("manual/en/hunt", site));
        let plain = "Documentation: manual/en/hunt.html on the site";
        assert_eq!(lines, [plain, plain, "Documentation: https://example.org/s/manual/en/hunt.html"]);
    }
}
