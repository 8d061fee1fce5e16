//! Helpers that move through a run and read what the page shows of it.

use super::browser::Browser;
use crate::page::Event;
use crate::state::Command;
use serde_json::json;
use switchyard_api::clock::Time;
use switchyard_api::link::RunLink;
use switchyard_api::scenario::{Input, Scenario};

/// The maximum number of animation frames for which a test waits.
const FRAMES_MAX: usize = 2_000;

/// A point of a run.
#[derive(Debug, PartialEq, Eq)]
pub struct Moment {
    pub now: Time,
    /// The hash of the events so far.
    pub fingerprint: u64,
    pub is_playing: bool,
}

impl Browser {
    /// Opens the scenario `playground`, paused after 4 seconds.
    pub fn open_paused() -> Self {
        let mut browser = Self::open("play/#playground");
        browser.pause_at(seconds(4));
        browser
    }

    /// Opens the scenario `playground`, crashes a worker, and pauses after 9 seconds.
    pub fn open_with_crash() -> Self {
        let mut browser = Self::open_paused();
        browser.send(Command::ApplyInput(Input::Crash("w2".to_owned())));
        browser.pause_at(seconds(9));
        browser
    }

    pub fn moment(&self) -> Moment {
        let frame = &self.common().frame;
        let fingerprint = frame.session().fingerprint().value();
        Moment { now: frame.view.now, fingerprint, is_playing: frame.playing }
    }

    /// Returns the user's inputs, without their times.
    pub fn inputs(&self) -> Vec<Input> {
        self.common().frame.session().inputs().iter().map(|step| step.input.clone()).collect()
    }

    /// Returns the title and the details of the banner, or an empty string without one.
    pub fn banner_text(&self) -> String {
        let banner = self.ui().banner.as_ref();
        banner.map(|banner| format!("{} {}", banner.title, banner.detail)).unwrap_or_default()
    }

    /// Pauses, seeks to `time`, and waits until the page is at rest.
    pub fn pause_at(&mut self, time: Time) {
        self.send(Command::Play(false));
        self.send(Command::Seek(time));
        self.animate_until("the end of the seek", |browser| !browser.common().player.is_seeking());
        self.wait();
    }

    /// Gives the page animation frames until `is_reached` holds.
    #[track_caller]
    pub fn animate_until(&mut self, description: &str, is_reached: impl Fn(&Self) -> bool) {
        for _ in 0..FRAMES_MAX {
            if is_reached(self) {
                return;
            }
            self.animate(1);
        }
        panic!("{FRAMES_MAX} frames have not led to {description}");
    }

    /// Checks that the run plays, and completes five more tasks.
    #[track_caller]
    pub fn assert_tasks_complete(&mut self) {
        let completed = |browser: &Self| browser.common().frame.view.tally.completed;
        let before = completed(self);
        self.animate_until("five more tasks", |browser| completed(browser) >= before + 5);
    }

    /// Opens a file, and waits until it has been read.
    pub fn open_file(&mut self, name: &str, bytes: &[u8]) {
        self.send(Command::OpenFile(name.to_owned(), bytes.to_vec()));
        self.wait();
    }

    /// Sends a command as the page that embeds this one does.
    pub fn send_from_host(&mut self, verb: &str, argument: &str) {
        let request = json!({ "id": 1.0, "verb": verb, "argument": argument });
        self.deliver(0, Event::FromHost(serde_json::from_value(request).unwrap()));
    }
}

pub fn seconds(count: u64) -> Time {
    Time(count * 1_000_000)
}

/// Returns the URL of the playground with a link to `scenario` at `time`.
pub fn url_of_run(scenario: Scenario, time: Time) -> String {
    let mut run = RunLink::from_scenario(scenario);
    run.at = time;
    format!("play/#{}", run.encode())
}

#[track_caller]
pub fn assert_contains(text: &str, phrases: &[&str]) {
    for phrase in phrases {
        assert!(text.contains(phrase), "{text:?} lacks {phrase:?}");
    }
}
