//! The lanes of a race on the page: the same run under other policies, at the player's moment.
//!
//! Each lane is a session of its own, made from the player's scenario with everything that was done by hand. Lanes follow
//! the player's clock and never lead it. What is shown is always one moment of all lanes: while they catch up, the last
//! such moment stays.

use std::cell::{Ref, RefCell};
use std::rc::Rc;
use switchyard::clock::Time;
use switchyard::ids::Seq;
use switchyard::race::{self, Difference, Divergence, Refused, Setting};
use switchyard::scenario::{Note, Policies, RunConfig, Scenario};
use switchyard::session::Session;
use switchyard::view::View;

/// How many lanes there may be.
pub const LANES_MAX: usize = 6;
/// ... and must be.
pub const LANES_MIN: usize = 2;
/// Steps taken between two looks at the clock.
const BATCH: u64 = 2_000;
/// Events that a lane keeps: more than a batch makes, so that none is missed.
const EVENTS_MAX: usize = 60_000;

/// The parts of a scenario beside its policies in which the page's lanes may differ. The page has no forms for them.
const OTHER_PARTS: [&str; 4] = ["autoscale", "data", "batch", "disks"];

/// What one lane runs under.
#[derive(Clone, Debug, PartialEq)]
pub struct LaneChoice {
    /// All its policies.
    pub policies: Policies,
    /// Paths into [`OTHER_PARTS`], with their values.
    pub overrides: Vec<(String, String)>,
}

impl LaneChoice {
    /// The lanes that a scenario names, as far as they fit it.
    pub fn declared_in(scenario: &Scenario) -> Vec<Self> {
        let lane = |text: &String| {
            let setting = race::setting(text).ok()?;
            let sets: Vec<_> = setting.sets.iter().map(|(path, value)| (path.as_str(), value.as_str())).collect();
            Some(Self::new(scenario.with(&sets).ok()?.policies, setting.sets))
        };
        scenario.lanes.iter().filter_map(lane).collect()
    }

    /// A lane with these policies, and those of `sets` that the page takes.
    pub fn new(policies: Policies, mut overrides: Vec<(String, String)>) -> Self {
        overrides.retain(|(path, _)| path.split('.').next().is_some_and(|part| OTHER_PARTS.contains(&part)));
        Self { policies, overrides }
    }

    /// The policies of a scenario.
    pub fn of(scenario: &Scenario) -> Self {
        Self::new(scenario.policies.clone(), Vec::new())
    }

    /// What this lane sets in a scenario, by the name of its place: A, B, ...
    pub fn setting(&self, place: usize) -> Setting {
        let policies = serde_json::to_string(&self.policies).ok().map(|json| ("policies".to_owned(), json));
        Setting {
            name: letter(place).to_string(),
            sets: policies.into_iter().chain(self.overrides.iter().cloned()).collect(),
        }
    }
}

/// What a lane is called.
pub fn letter(place: usize) -> char {
    char::from(b'A' + place.min(25) as u8)
}

/// The settings of several lanes.
pub fn settings(choices: &[LaneChoice]) -> Vec<Setting> {
    choices.iter().enumerate().map(|(place, choice)| choice.setting(place)).collect()
}

/// All lanes, on their way to the player's moment.
pub struct Lanes {
    lanes: Vec<Lane>,
    /// The moment that all lanes were at last.
    shown: Rc<[LaneState]>,
}

struct Lane {
    session: Rc<RefCell<Session>>,
    /// The next event to be looked at for a difference.
    next: Seq,
    /// Against the first lane; the first lane's own is not used.
    divergence: Divergence,
    notes: Rc<[Note]>,
}

/// One lane at one moment.
#[derive(Clone)]
pub struct LaneState {
    /// The moment as the core shows it.
    pub view: View,
    /// Where the lane parts from the first one, as far as is known.
    pub first_difference: Option<Difference>,
    /// Its settings that have no effect.
    pub notes: Rc<[Note]>,
    pub(crate) session: Rc<RefCell<Session>>,
}

impl LaneState {
    /// The lane's session, for its bars and names.
    pub fn session(&self) -> Ref<'_, Session> {
        self.session.borrow()
    }
}

impl Lanes {
    /// Lanes at the start of `scenario`.
    ///
    /// # Errors
    /// Why there is no such race.
    pub fn new(config: &RunConfig, choices: &[LaneChoice]) -> Result<Self, Refused> {
        Self::of(config, &settings(choices))
    }

    /// The same for lanes that differ in anything.
    pub(crate) fn of(config: &RunConfig, settings: &[Setting]) -> Result<Self, Refused> {
        let lane = |lane: race::LaneConfig| {
            let name = lane.setting.name;
            let notes = lane.config.notes().into();
            let session = Session::from_config_keeping(lane.config, EVENTS_MAX)
                .map_err(|problem| Refused { lane: name, problem })?;
            Ok(Lane { session: Rc::new(RefCell::new(session)), next: Seq(0), divergence: Divergence::default(), notes })
        };
        let lanes = race::lane_configs(config, settings)?.into_iter().map(lane).collect::<Result<_, _>>()?;
        let mut lanes = Self { lanes, shown: Rc::new([]) };
        lanes.update_shown();
        Ok(lanes)
    }

    /// Goes to `to`, forward or back, as far as `enough` allows; true when all lanes arrived.
    pub fn seek(&mut self, to: Time, enough: &mut impl FnMut() -> bool) -> bool {
        for place in 0..self.lanes.len() {
            loop {
                let arrived = self.lanes[place].session.borrow_mut().advance(to, BATCH);
                self.compare(place);
                if arrived {
                    break;
                }
                if enough() {
                    return false;
                }
            }
        }
        for lane in &mut self.lanes {
            lane.divergence.settle(to);
        }
        self.update_shown();
        true
    }

    /// The same lanes, which show what `others` last showed until they have caught up.
    #[must_use]
    pub fn inherit_shown(self, others: &Self) -> Self {
        if others.lanes.len() == self.lanes.len() { Self { shown: others.shown(), ..self } } else { self }
    }

    /// True when every lane is at `now`, or was stopped before it by a script.
    pub fn are_at(&self, now: Time) -> bool {
        let is_at = |run: &Session| run.now() == now || run.now() < now && run.world().script_fault().is_some();
        self.lanes.iter().all(|lane| is_at(&lane.session.borrow()))
    }

    /// True when nothing is left to happen in any lane.
    pub fn are_over(&self) -> bool {
        self.shown.iter().all(|lane| lane.view.over)
    }

    /// The last moment that all lanes shared.
    pub fn shown(&self) -> Rc<[LaneState]> {
        Rc::clone(&self.shown)
    }

    /// Tells what a lane did for the first time: the first lane to all others, another to itself.
    fn compare(&mut self, place: usize) {
        let session = Rc::clone(&self.lanes[place].session);
        let session = session.borrow();
        let from = self.lanes[place].next;
        for event in session.trace().since(from) {
            self.lanes[place].next = Seq(event.seq.0 + 1);
            match place {
                0 => self.lanes[1..].iter_mut().for_each(|other| other.divergence.take(0, event)),
                _ => self.lanes[place].divergence.take(1, event),
            }
        }
    }

    fn update_shown(&mut self) {
        let moment = |lane: &Lane| LaneState {
            view: lane.session.borrow().view(),
            first_difference: lane.divergence.found(),
            notes: Rc::clone(&lane.notes),
            session: Rc::clone(&lane.session),
        };
        self.shown = self.lanes.iter().map(moment).collect();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library;
    use switchyard::builtin;
    use switchyard::queue::QueuePolicy;
    use switchyard::scenario::Step;

    fn convoy(queues: &[&str]) -> Lanes {
        let scenario = builtin::scenario("convoy-fcfs").unwrap();
        let own = LaneChoice::of(&scenario);
        let choice = |key: &&str| {
            LaneChoice::new(Policies { queue: QueuePolicy::new(key).unwrap(), ..own.policies.clone() }, Vec::new())
        };
        Lanes::new(&scenario.clone().into(), &queues.iter().map(choice).collect::<Vec<_>>()).unwrap()
    }

    #[test]
    fn lanes_go_to_one_moment_and_back() {
        let mut lanes = convoy(&["fcfs", "sjf"]);
        assert!(lanes.are_at(Time::ZERO));
        let done = |lanes: &Lanes| lanes.shown().iter().map(|lane| lane.view.tally.completed).collect::<Vec<_>>();
        for (at, expected) in [(10_000_000, [0, 2]), (26_000_000, [1, 2]), (5_000_000, [0, 1])] {
            assert!(lanes.seek(Time(at), &mut || false));
            assert!(lanes.are_at(Time(at)));
            assert_eq!(done(&lanes), expected);
        }
        let parted: Vec<_> = lanes.shown().iter().map(|lane| lane.first_difference.map(|parted| parted.at)).collect();
        assert_eq!(parted, [None, Some(Time::ZERO)]);
    }

    #[test]
    fn a_lane_that_a_script_has_stopped_does_not_hold_the_others_up() {
        switchyard_script::install();
        let scenario = builtin::scenario("convoy-fcfs").unwrap();
        let endless = switchyard::script::Script::new("fn key(task, now) { loop {} }");
        let choices = [&scenario, &scenario.scripted(switchyard::script::Role::Queue, endless)].map(LaneChoice::of);
        let mut lanes = Lanes::new(&scenario.clone().into(), &choices).unwrap();
        assert!(lanes.seek(Time(26_000_000), &mut || false));
        assert!(lanes.are_at(Time(26_000_000)));
        assert!(lanes.shown()[1].session().world().script_fault().is_some());
    }

    #[test]
    fn while_lanes_catch_up_the_last_moment_stays() {
        let mut lanes = convoy(&["fcfs", "sjf"]);
        lanes.seek(Time(4_000_000), &mut || false);
        let scenario = library::builtin(0).unwrap();
        let own = LaneChoice::of(&scenario);
        let mut lanes = Lanes::new(&scenario.clone().into(), &[own.clone(), own]).unwrap().inherit_shown(&lanes);
        assert!(!lanes.seek(Time(200_000_000), &mut || true));
        assert!(!lanes.are_at(Time(200_000_000)));
        assert_eq!(lanes.shown()[0].view.now, Time(4_000_000));
        assert!(lanes.seek(Time(200_000_000), &mut || false));
        assert_eq!(lanes.shown()[1].view, lanes.shown()[0].view);
        assert_eq!(lanes.shown()[1].first_difference, None);
    }

    #[test]
    fn what_was_done_by_hand_is_done_in_every_lane() {
        let scenario = library::builtin(0).unwrap();
        let mut session = Session::new(scenario).unwrap();
        session.seek(Time(3_000_000));
        session.act(switchyard::scenario::Input::Crash("w2".to_owned())).unwrap();
        session.seek(Time(6_000_000));
        let played = session.to_config();
        assert!(played.scenario.script.iter().any(|Step { at, .. }| *at == Time(3_000_001)));
        let own = LaneChoice::of(&played.scenario);
        let mut lanes = Lanes::new(&played, &[own.clone(), own]).unwrap();
        lanes.seek(Time(6_000_000), &mut || false);
        for lane in lanes.shown().iter() {
            assert_eq!(lane.view.workers, session.view().workers);
        }
    }
}
