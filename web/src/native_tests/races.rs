//! Races: their lanes, their load sweep, and their links.

use super::browser::Browser;
use super::watching::{assert_contains, seconds, url_of_run};
use crate::background::{WorkerJob, WorkerMessage};
use crate::page::{Answer, Event};
use crate::state::Command;
use crate::state::race::{
    LaneRequest, Race, RaceRequest, RaceTab, SweepPlan, SweepRequest, SweepStatus,
};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::link::RunLink;
use switchyard_api::policy::Policy;
use switchyard_api::race::{PassingLoads, Sweep};
use switchyard_api::scenario::{Input, Scenario, from_text};
use switchyard_api::view::Health;

/// One server whose tasks take a second. By the formula of Pollaczek and Khinchine, they wait
/// 0.125 s at a load of 0.2, 0.5 s at 0.5, and 2 s at 0.8.
const SERVER: &str = "{version: 1, title: A server, nodes: [{name: cpu}],
    workload: [{limit: 400, arrivals: {poisson: {rate: 0.5}}, service: 1s}],
    expect: {all.wait.mean: {max: 900ms}}}";
const PLAN: SweepPlan = SweepPlan { load_min: 0.2, load_max: 0.8, points: 3, seeds: 2 };

impl Browser {
    /// Opens the race of `scenario`, paused at `time`.
    pub fn open_race(scenario: Scenario, time: Time) -> Self {
        let mut browser = Self::open(&url_of_run(scenario, time));
        browser.press("race");
        browser.wait_for_lanes();
        browser
    }

    /// Opens the race of a server with a goal, and starts a sweep of three loads.
    pub fn open_sweep() -> Self {
        let mut browser = Self::open_race(Scenario::parse(SERVER).unwrap(), Time::ZERO);
        browser.ask_race(RaceRequest::ShowTab(RaceTab::Sweep));
        browser.ask_race(RaceRequest::Sweep(SweepRequest::Plan(PLAN)));
        browser.ask_race(RaceRequest::Sweep(SweepRequest::Start));
        browser
    }

    pub fn ask_race(&mut self, request: RaceRequest) {
        self.send(Command::Race(request));
    }

    pub fn set_lane_queue(&mut self, lane: usize, key: &str) {
        let input = Input::SetQueue(Policy::new(key).unwrap());
        self.ask_race(RaceRequest::Lanes(LaneRequest::Set(lane, Box::new(input))));
    }

    pub fn wait_for_lanes(&mut self) {
        self.animate_until("the lanes", |browser| !browser.common().player.is_catching_up());
    }

    /// Lets the worker sweep this number of loads, or all. Both messages go through their JSON.
    pub fn sweep_loads(&mut self, count: usize) {
        let [(worker, job)] = &self.tab().workers[..] else { panic!("not one worker") };
        let job = from_text(&serde_json::to_string(job).unwrap()).unwrap();
        let WorkerJob::Sweep { scenario, settings, rhos, seeds, .. } = job else {
            panic!("no sweep")
        };

        let mut sweep = Sweep::new(&scenario, &settings, rhos, seeds).unwrap();
        let message = loop {
            if sweep.advance(u64::MAX).unwrap() {
                break WorkerMessage::Done(sweep.curves());
            } else if sweep.curves().points.len() == count {
                break WorkerMessage::Progress(sweep.progress(), sweep.curves());
            }
        };
        let message = from_text(&serde_json::to_string(&message).unwrap()).unwrap();
        self.deliver(0, Event::Answer(Answer::Worker(*worker, message)));
    }

    fn race(&self) -> &Race {
        self.ui().race.as_ref().expect("a race is open")
    }

    /// Returns the queue discipline that each lane runs.
    fn lane_queues(&self) -> Vec<&'static str> {
        let lanes = self.common().frame.race_lanes.as_deref().unwrap_or_default();
        lanes.iter().map(|lane| lane.view.queue_policy.key).collect()
    }

    fn swept_loads(&self) -> Vec<f64> {
        let points = self.race().sweep.curves().into_iter().flat_map(|curves| &curves.points);
        points.map(|point| point.rho).collect()
    }

    /// Shares the page, and opens the link in an empty profile.
    fn open_shared(&mut self) -> Self {
        self.send(Command::Share);
        let (_, fragment) = self.tab().clipboard.split_once('#').expect("a link was copied");
        let mut recipient = Self::open(&format!("play/#{fragment}"));
        recipient.wait_for_lanes();
        recipient
    }
}

fn convoy_race() -> Browser {
    Browser::open_race(builtin::scenario("convoy-fcfs").unwrap(), seconds(5))
}

#[test]
fn lanes_are_changed_added_and_removed_within_their_limits() {
    let mut browser = convoy_race();
    browser.set_lane_queue(2, "srtf");
    browser.wait_for_lanes();
    assert_eq!(browser.lane_queues(), ["fcfs", "sjf", "srtf"]);

    for _ in 0..5 {
        browser.ask_race(RaceRequest::Lanes(LaneRequest::Add));
    }
    assert_eq!(browser.lane_queues().len(), 6);
    for _ in 0..6 {
        browser.ask_race(RaceRequest::Lanes(LaneRequest::Remove(1)));
    }
    assert_eq!(browser.lane_queues().len(), 2);

    browser.send(Command::CloseTopmost);
    assert!(browser.ui().race.is_none() && browser.lane_queues().is_empty());
}

#[test]
fn every_lane_of_a_race_follows_an_input_and_its_undo() {
    let mut browser = convoy_race();
    let crashed_count = |browser: &mut Browser| {
        browser.pause_at(seconds(8));
        browser.wait_for_lanes();
        let lanes = browser.common().frame.race_lanes.clone().unwrap();
        lanes.iter().filter(|lane| lane.view.workers[0].health == Health::Crashed).count()
    };

    browser.send(Command::ApplyInput(Input::Crash("cpu".to_owned())));
    assert_eq!(crashed_count(&mut browser), 3);
    browser.send(Command::Undo);
    assert_eq!(crashed_count(&mut browser), 0);
}

#[test]
fn another_scenario_gets_its_own_lanes_or_ends_the_race() {
    let mut browser = convoy_race();
    browser.choose("convoy-sjf");
    assert_eq!(browser.lane_queues(), ["fcfs", "sjf"]);

    // The knob also loads another scenario.
    browser.send(Command::SetKnob(0));
    assert_eq!(browser.lane_queues().len(), browser.race().lane_choices.len());

    browser.choose("first-election");
    assert!(browser.ui().race.is_none());
    browser.press("race");
    assert_contains(browser.ui().toast.as_deref().unwrap(), &["no tasks and workers to race"]);
}

#[test]
fn a_race_against_exact_lengths_shows_the_cost_of_a_prediction() {
    let scenario = builtin::scenario("wrong-estimates").unwrap();
    let mut browser = Browser::open(&url_of_run(scenario, seconds(30)));
    browser.press("race-truth");
    browser.wait_for_lanes();

    let lanes = browser.common().frame.race_lanes.clone().unwrap();
    let means = lanes.iter().map(|lane| format!("{:.2}", lane.view.metrics.all.turnaround.mean));
    assert_eq!(means.collect::<Vec<_>>(), ["9.67", "22.33"]);
}

#[test]
fn a_sweep_finds_the_load_up_to_which_the_goals_are_met() {
    let mut browser = Browser::open_sweep();
    browser.sweep_loads(usize::MAX);
    assert!(browser.tab().workers.is_empty());

    let SweepStatus::Done(curves) = &browser.race().sweep else { panic!("it has not ended") };
    assert_eq!(curves.passing_loads(0), Some(PassingLoads::UpTo { last: 0.5, next: 0.8 }));
}

#[test]
fn a_cancelled_sweep_keeps_the_loads_that_are_finished() {
    let mut browser = Browser::open_sweep();
    let worker = browser.tab().workers[0].0;
    browser.sweep_loads(2);
    browser.ask_race(RaceRequest::Sweep(SweepRequest::Cancel));
    assert!(browser.tab().workers.is_empty());

    let late_message = WorkerMessage::Failed("terminated".to_owned());
    browser.deliver(0, Event::Answer(Answer::Worker(worker, late_message)));
    assert_eq!(browser.swept_loads(), [0.2, 0.5]);
}

#[test]
fn a_sweep_ends_with_the_lanes_inputs_or_plan_that_it_was_for() {
    let changes: [fn(&mut Browser); 6] = [
        |browser| browser.set_lane_queue(1, "lifo"),
        |browser| browser.send(Command::ApplyInput(Input::Crash("cpu".to_owned()))),
        |browser| browser.ask_race(RaceRequest::Sweep(SweepRequest::Plan(SweepPlan::default()))),
        |browser| browser.choose("convoy-fcfs"),
        |browser| browser.follow("play/#convoy-fcfs"),
        |browser| browser.ask_race(RaceRequest::Close),
    ];
    for (index, change) in changes.into_iter().enumerate() {
        let mut browser = Browser::open_sweep();
        browser.sweep_loads(1);
        change(&mut browser);

        assert!(browser.tab().workers.is_empty(), "change {index}");
        let race = browser.ui().race.as_ref();
        assert!(race.is_none_or(|race| race.sweep == SweepStatus::Idle), "change {index}");
    }
}

#[test]
fn the_link_of_a_race_opens_its_lanes_at_their_time() {
    let mut sender = convoy_race();
    sender.set_lane_queue(0, "lifo");
    let recipient = sender.open_shared();

    assert_eq!(recipient.lane_queues(), ["lifo", "sjf", "round_robin"]);
    assert_eq!(recipient.race().tab, RaceTab::Lanes);
    assert_eq!(recipient.moment().now, seconds(5));
    assert!(recipient.tab().workers.is_empty());
}

#[test]
fn the_link_of_a_race_opens_its_sweep_as_far_as_that_went() {
    let mut sender = Browser::open_sweep();
    sender.sweep_loads(2);
    sender.ask_race(RaceRequest::Sweep(SweepRequest::Cancel));

    let mut recipient = sender.open_shared();
    assert_eq!((recipient.race().tab, recipient.race().sweep_plan), (RaceTab::Sweep, PLAN));
    recipient.sweep_loads(usize::MAX);
    assert_eq!(recipient.race().sweep, sender.race().sweep);
}

#[test]
fn a_reload_during_playback_returns_to_the_tab_of_the_race() {
    let mut browser = convoy_race();
    browser.wait();
    browser.send(Command::Play(true));
    browser.ask_race(RaceRequest::ShowTab(RaceTab::Sweep));
    browser.wait();
    browser.reload();
    assert_eq!(browser.race().tab, RaceTab::Sweep);
}

#[test]
fn a_race_ignores_the_damaged_parameters_of_its_link() {
    let mut browser = convoy_race();
    browser.wait();
    let mut link = RunLink::decode(browser.fragment()).unwrap();
    for plan in ["0.1,NaN,3,2", "0.1,0.5,3,0", "0.1,0.5,3"] {
        for (key, value) in [("race", "other"), ("sweep", plan), ("swept", "-1")] {
            link.view.insert(key.to_owned(), value.to_owned());
        }
        let opened = Browser::open(&format!("play/#{}", link.encode()));
        let race = Race { run_id: browser.race().run_id, ..opened.race().clone() };
        assert_eq!(&race, browser.race(), "{plan}");
    }
}
