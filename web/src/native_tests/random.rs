//! Seeded random sequences of commands and work, mixed with reloads, Back, Forward, a second tab and
//! a failing storage. Every text must return as it was typed, and every link must open to what its
//! sender saw.
//!
//! `SEEDS=0..10000 cargo test -p switchyard-web -p switchyard-features -- random_sequences` plays
//! a range of seeds. A failure prints its seed and its steps.

use super::browser::{Browser, Profile};
use super::commands::{SCENARIOS, pick, random_command};
use super::own_raft::screen::shown_code;
use super::work::{Kind, Work, draft_text, follow_fragment, shown_run};
use crate::background::WorkerJob;
use crate::page::{Event, describe_command};
use crate::programs::playground::Playground;
use crate::state::{Command, Dialog};
use std::panic::{AssertUnwindSafe, catch_unwind};
use switchyard_api::rng::Rng;
use switchyard_api::script::Script;
use switchyard_api::session::ScenarioSource;
use switchyard_drafts::draft::DraftEdit;
use switchyard_support::scope::quick_or_full;
use switchyard_view::actions::{ACTIONS, Verb};
use switchyard_view::effective;
use switchyard_view::script::scripted_role;

/// The number of steps of a sequence.
const STEP_COUNT: u64 = 16;

const URLS: [&str; 16] = [
    "play/",
    "play/#convoy-fcfs",
    "play/#story=raft&step=3",
    "play/#game=1",
    "play/#game=2&student=ada",
    "play/#schedule=1&moves=DE",
    "play/?exercise=beat-three-queues&student=ada",
    "play/#jobs",
    "play/#build",
    "play/#write=queue",
    "play/#raft&student=ada",
    "play/#raft&student=bo",
    "play/#exercise=queues",
    "play/?exercise=design-backlog&student=ada",
    "play/?exercise=write-shortest",
    "play/#cluster",
];

/// One sequence, with the work that the user must still be able to reach.
struct Sequence {
    rng: Rng,
    browser: Browser,
    work: Vec<Work>,
    /// The steps so far, for the report of a failure.
    log: Vec<String>,
}

#[test]
fn random_sequences_lose_no_work() {
    let seeds = match std::env::var("SEEDS") {
        Ok(range) => {
            let (first, end) = range.split_once("..").expect("SEEDS is a range, such as 0..100");
            first.parse().unwrap()..end.parse().unwrap()
        }
        Err(_) => 0..quick_or_full(30, 2_000),
    };

    let mut failed_seeds = Vec::new();
    for seed in seeds {
        let mut sequence = Sequence::new(seed);
        if catch_unwind(AssertUnwindSafe(|| sequence.play())).is_err() {
            eprintln!("SEEDS={seed}..{} fails after:\n  {}", seed + 1, sequence.log.join("\n  "));
            failed_seeds.push(seed);
        }
    }
    assert_eq!(failed_seeds, [0_u64; 0]);
}

impl Sequence {
    fn new(seed: u64) -> Self {
        let mut rng = Rng::stream(seed, "page");
        let profile = Profile { prefers_reduced_motion: rng.below(4) == 0, ..Profile::default() };
        let url = pick(&mut rng, &URLS);
        let browser = Browser::with_profile(profile, &Playground, url);
        Self { rng, browser, work: Vec::new(), log: vec![format!("open {url}")] }
    }

    fn play(&mut self) {
        for number in 0..STEP_COUNT {
            self.take_step(number);
            self.check_modes();
            if self.rng.below(2) == 0 {
                self.log.push("wait".to_owned());
                self.browser.wait();
            }
        }
        self.check_address();
        self.check_share();

        while !self.browser.tabs.is_empty() {
            self.browser.close_tab();
        }
        for work in &self.work {
            let profile = &self.browser.profile;
            assert!(work.is_reachable(profile), "lost: {work:?} in {:#?}", profile.local);
        }
    }

    fn take_step(&mut self, number: u64) {
        match self.rng.below(100) {
            0..40 => {
                let command = random_command(&mut self.rng, &self.browser);
                self.log.push(describe_command(&command));
                // Only these take back or replace what the user sees, at the user's own wish.
                let may_delete = matches!(command, Command::Undo | Command::Redo);
                self.act(may_delete, |browser| browser.send(command));
            }
            40..46 => {
                let action = &ACTIONS[self.rng.below(ACTIONS.len() as u64) as usize];
                self.log.push(format!("press {}", action.key));
                let may_delete = matches!(action.verb, Verb::Undo | Verb::Redo);
                self.act(may_delete, |browser| browser.deliver(0, Event::Shortcut(action)));
            }
            46..70 => self.enter_work(number),
            70..74 => self.look_elsewhere_and_return(),
            74..77 => self.check_address(),
            77..80 => self.check_share(),
            _ => self.use_browser(),
        }
    }

    fn use_browser(&mut self) {
        let url = pick(&mut self.rng, &URLS);
        let browser = &mut self.browser;
        let name = match self.rng.below(12) {
            0 | 1 => {
                browser.reload();
                "reload"
            }
            2 | 3 => {
                browser.go(-1);
                "Back"
            }
            4 => {
                browser.go(1);
                "Forward"
            }
            5 | 6 if self.rng.below(10) == 0 => {
                browser.wait();
                follow_fragment(browser, "v2.1.damaged");
                browser.come_to_rest();
                "a damaged link"
            }
            5 | 6 => {
                browser.follow(url);
                url
            }
            7 if browser.tabs.len() == 1 => {
                let url = browser.url().to_owned();
                browser.open_tab(&url);
                "open a second tab"
            }
            7 | 8 => {
                browser.switch_tab();
                "switch tabs"
            }
            9 => {
                browser.wait();
                browser.profile.refuses_writes ^= true;
                if browser.profile.refuses_writes {
                    "the storage fails"
                } else {
                    "the storage works"
                }
            }
            _ => {
                browser.animate(3);
                "animate"
            }
        };
        self.log.push(name.to_owned());
    }

    /// Performs `action`. If it `may_delete`, work that it takes off the screen is no longer owed.
    fn act(&mut self, may_delete: bool, action: impl FnOnce(&mut Browser)) {
        let before = if may_delete { shown_run(&self.browser) } else { String::new() };
        action(&mut self.browser);
        if may_delete {
            let after = shown_run(&self.browser);
            self.work.retain(|work| !before.contains(&work.mark) || after.contains(&work.mark));
        }
    }

    fn enter_work(&mut self, number: u64) {
        let kind = pick(&mut self.rng, &Kind::ALL);
        self.log.push(format!("enter {kind:?} {number}"));
        kind.open_editor(&mut self.browser);

        if kind == Kind::Raft {
            self.check_raft_is_private();
            if self.rng.below(3) == 0 {
                self.log.push("start over".to_owned());
                let id = kind.draft_id(&self.browser);
                self.browser.send(Command::Draft(id, DraftEdit::SetAside));
            }
        }

        // A new name or value takes the place of the one that the user sees.
        let overwrites =
            matches!(kind, Kind::System | Kind::AppliedScenario | Kind::Job | Kind::Design);
        let mut entered = None;
        self.act(overwrites, |browser| entered = kind.enter(number, browser));
        let Some(work) = entered else { return };
        if !self.browser.profile.refuses_writes {
            self.work.push(work);
            if kind == Kind::Raft && self.rng.below(2) == 0 {
                self.change_student();
            }
            return;
        }

        self.browser.wait();
        let ui = self.browser.ui();
        let is_told_in_editor =
            self.browser.common().draft(kind.draft_id(&self.browser)).is_unsaved();
        let is_told =
            ui.shows_storage_notice() || ui.is_storage_notice_dismissed || is_told_in_editor;
        assert!(is_told, "nothing says that {work:?} is not saved");
    }

    /// Lets another student open the Raft editor at this computer.
    fn change_student(&mut self) {
        let student = if self.browser.ui().student == "ada" { "bo" } else { "ada" };
        let url = format!("play/#raft&student={student}");
        self.browser.follow(&url);
        self.log.push(url);
        self.check_raft_is_private();
    }

    /// Checks that the Raft editor shows no other student's code.
    fn check_raft_is_private(&self) {
        let text = draft_text(&self.browser, &Kind::Raft.draft_id(&self.browser));
        let student = &self.browser.ui().student;
        for work in self.work.iter().filter(|work| work.student != *student) {
            assert!(!text.contains(&work.mark), "{student:?} sees {work:?}");
        }
    }

    /// Opens something else, and checks that Back and Forward return to each state.
    fn look_elsewhere_and_return(&mut self) {
        let key = pick(&mut self.rng, &SCENARIOS);
        let choice = self.rng.below(4);
        self.log.push(format!("look elsewhere ({choice}, {key}), Back, Forward"));
        let browser = &mut self.browser;
        browser.come_to_rest();
        let (first, position) = (state_of(browser), browser.tab().position);

        match choice {
            0 => browser.send(Command::OpenBuilder(Some(1))),
            1 => follow_fragment(browser, "game=3"),
            _ => browser.choose(key),
        }
        browser.wait();
        let second = state_of(browser);
        if browser.tab().position == position {
            return assert_eq!(first, second, "another state has taken this entry of the history");
        }

        for (distance, expected) in [(-1, first), (1, second)] {
            browser.go(distance);
            browser.wait();
            assert_eq!(state_of(browser), expected, "after going {distance} to {}", browser.url());
        }
    }

    /// Checks that a new tab shows the same state at the same address.
    fn check_address(&mut self) {
        self.log.push("open the address in another browser".to_owned());
        self.browser.come_to_rest();
        let url = self.browser.url();
        let mut profile = self.browser.profile.clone();
        if self.browser.fragment() == "jobs" {
            // Only the example keeps this address, which opens a table that another tab has typed.
            profile.local.remove("jobs");
        }
        let reopened = Browser::with_profile(profile, &Playground, url);
        assert_eq!(
            state_of(&reopened),
            state_of(&self.browser),
            "{:?} at {url}",
            reopened.ui().banner
        );
    }

    /// Checks that a link for somebody else opens in an empty profile to what the sender sees,
    /// unless the sender is told that there can be no link.
    fn check_share(&mut self) {
        self.log.push("share, and open the link in an empty profile".to_owned());
        let sender = &mut self.browser;
        sender.come_to_rest();
        sender.tabs[0].clipboard.clear();
        sender.send(Command::Share);
        sender.wait();
        let Some((_, url)) = sender.tab().clipboard.split_once(".org/") else {
            let ui = sender.ui();
            let is_told = ui.offer.is_some() || ui.toast.is_some() || ui.dialog != Dialog::None;
            return assert!(is_told, "nothing was copied, and nothing says why");
        };

        let url = url.to_owned();
        let mut recipient = Browser::open(&url);
        let banner = recipient.ui().banner.clone();
        assert_eq!(screen_of(&mut recipient), screen_of(sender), "{banner:?} at {url}");
    }

    /// Checks that the open mode belongs to the run, and that nothing is left of a closed one.
    fn check_modes(&self) {
        let (ui, scenario) = (self.browser.ui(), self.browser.scenario());
        let assignment = ui.exercise.as_ref().map(|exercise| &exercise.assignment);
        // A code exercise takes any title and seed.
        if let Some(assignment) = assignment.filter(|it| it.coding().is_none()) {
            assert_eq!(assignment.exercise().scenario.title, scenario.title);
        }
        match ui.mode.key {
            "game" => assert!(assignment.is_some_and(|it| it.level().is_some())),
            "brief" => assert!(assignment.is_some_and(|it| it.brief().is_some())),
            "script" => assert!(assignment.is_none_or(|it| it.coding().is_some())),
            "builder" => assert!(assignment.is_none()),
            _ => {}
        }
        if let Some(source) = ui.mode.story.as_ref().and_then(|facts| facts.story.as_ref()) {
            assert_eq!(source.scenario.title, scenario.title);
        }

        for (_, job) in &self.browser.tab().workers {
            match &**job {
                WorkerJob::Trial(sent, ..) => {
                    assert!(ui.mode.is_designing, "a search has outlived the builder");
                    assert_eq!(sent.title, scenario.title);
                }
                WorkerJob::Sweep { scenario: sent, .. } => {
                    assert!(ui.race.is_some(), "a sweep has outlived the race");
                    assert_eq!(sent.title, scenario.title);
                }
                _ => {}
            }
        }
    }
}

/// Returns what a link for somebody else promises to show, as text.
fn screen_of(browser: &mut Browser) -> String {
    let mode = &browser.ui().mode;
    match mode.key {
        // The link begins the story anew.
        "story" => format!("{:?}", mode.story.as_ref().map(|story| &story.address)),
        "own-raft" => shown_code(browser),
        // Periodic tasks hide the table, and a link to a practice has only its question.
        "jobs"
            if mode.fragment.is_some() || mode.link_params.iter().any(|it| it.0 == "practice") =>
        {
            state_of(browser)
        }
        "script" | "jobs" => format!("{}\n{}", state_of(browser), browser.editor_text()),
        // A run with a script opens with its editor, which the sender has closed.
        "" if let Some(script) = first_script(browser) => {
            format!("{}\n{}", state_of(browser), script.source())
        }
        _ => state_of(browser),
    }
}

fn first_script(browser: &Browser) -> Option<Script> {
    let session = browser.common().player.session().borrow();
    effective::script(session.model(), scripted_role(session.model())?).cloned()
}

/// Returns what an address promises to reopen, as text.
fn state_of(browser: &Browser) -> String {
    let (ui, mut scenario) = (browser.ui(), browser.scenario());
    let mode = &ui.mode;
    match mode.key {
        // The address names these alone. Their drafts are checked with the rest of the work.
        "own-raft" | "cluster" | "beat" | "story" | "game" | "brief" => {
            format!("{} {:?}", mode.key, mode.fragment.as_deref().filter(|_| mode.key != "brief"))
        }
        "jobs" if mode.fragment.is_some() => format!("{:?}", mode.fragment),
        // A run with a script opens with its editor, and the editor applies its draft.
        _ if mode.key == "script" || scenario.has_script() && mode.is_plain_run() => {
            format!("script in {}", scenario.title)
        }
        _ => {
            scenario.script.sort_by_key(|step| step.at);
            let lanes = ui.race.as_ref().map(|race| race.lane_choices.len());
            let session = browser.common().player.session().borrow();
            let typed = session.source().map_or("", ScenarioSource::text);
            format!("{} {:?} {lanes:?}\n{}{typed}", mode.key, mode.link_params, scenario.to_yaml())
        }
    }
}
