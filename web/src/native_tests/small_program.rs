//! The small program serves a command or hands it over, and the result is the playground's.

use super::browser::{Browser, Profile, address_of};
use crate::programs::small::{Small, serves_address};
use crate::state::action::ActionContext;
use crate::state::offer::SaveCommand;
use crate::state::{Command, Dialog};
use switchyard_api::program::set_small;
use switchyard_api::scenario::Input;
use switchyard_view::actions::ACTIONS;
use switchyard_view::library::opening_index;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::text::{Lang, Text};

const URLS: [&str; 3] =
    ["play/#story=raft&step=2", "play/#game=1", "embed/#scenario=leader-crash&at=3s"];

fn open_small(url: &str) -> Browser {
    set_small(true);
    assert!(serves_address(&address_of(url)), "{url}");
    Browser::with_profile(Profile::default(), &Small, url)
}

/// Returns what a command may have changed.
fn outcome(browser: &Browser) -> String {
    let ui = browser.ui();
    let downloads: Vec<_> = browser.tab().downloads.iter().map(|(name, _)| name).collect();
    let state =
        (ui.mode.key, ui.mode.has_level_begun, ui.dialog, ui.lang, ui.presentation, downloads);
    format!("{state:?} {} {}", ui.recorder.is_some(), browser.scenario().to_yaml())
}

/// Returns the commands of the small program's buttons that are no actions.
fn commands_of_buttons(url: &str) -> Vec<Command> {
    let mut commands = vec![
        Command::ApplyInput(Input::Crash("n1".to_owned())),
        Command::ToggleDialog(Dialog::Menu),
        Command::Saved(SaveCommand::SaveAsFile),
        Command::Reset,
    ];
    if url.starts_with("play/") {
        commands.extend([
            Command::ToggleDialog(Dialog::Scenarios),
            Command::ToggleDialog(Dialog::Share),
            Command::OpenBuiltin(opening_index()),
            Command::OpenLevel(Some(1)),
            Command::OpenStory("zab"),
            Command::OwnRaft(RaftAddress::Draft(None)),
            Command::CloseMode,
        ]);
    }
    commands
}

#[test]
fn every_command_has_the_same_outcome_as_in_the_playground() {
    for url in URLS {
        let opened = Browser::open(url);
        let context = ActionContext::new(&opened.common().frame, opened.ui());
        let actions = ACTIONS.iter().filter_map(|action| context.command(action).ok());
        let commands = commands_of_buttons(url).into_iter().chain(actions);

        for command in commands {
            let name = format!("{} at {url}", crate::page::describe_command(&command));
            let mut small = open_small(url);
            small.send(command.clone());
            let refusal = Lang::En.translate(Text::TryAgainInPlayground);
            assert_ne!(small.ui().toast.as_deref(), Some(refusal), "{name}");
            let is_waiting = !small.common().hand_over.requests.is_empty();
            assert_eq!(small.tab().has_asked_for_playground, is_waiting, "{name}");
            small.hand_over();

            let mut playground = Browser::open(url);
            playground.send(command);
            playground.wait();
            assert_eq!(outcome(&small), outcome(&playground), "{name}");
        }
    }
}

#[test]
fn a_command_that_cannot_be_handed_over_is_refused_aloud() {
    let mut browser = open_small(URLS[0]);
    browser.send(Command::AddBreakpoint("two leaders".to_owned()));
    assert!(browser.tab().has_asked_for_playground);
    assert!(browser.ui().toast.is_some());
    assert_eq!(browser.ui().mode.key, "story");
}

#[test]
fn an_address_that_needs_the_playground_is_kept_until_that_opens_it() {
    let mut browser = open_small("play/#game=1");
    browser.follow("play/#jobs");
    browser.send(Command::ApplyInput(Input::Crash("n1".to_owned())));
    browser.wait();
    assert!(browser.tab().has_asked_for_playground);
    assert_eq!((browser.ui().mode.key, browser.fragment()), ("game", "jobs"));

    browser.hand_over();
    assert_eq!(browser.ui().mode.key, "jobs");
    browser.go(-1);
    assert_eq!(browser.common().frame.session().inputs().len(), 1);
}
