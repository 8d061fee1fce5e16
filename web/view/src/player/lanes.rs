//! The lanes of a race, kept at the time of the player.
//!
//! Each lane is a separate session (a seekable simulation), built from the player's scenario and
//! all user inputs. Lanes follow the player's clock and never run ahead of it. All lanes are always
//! shown at the same time; while they catch up, the last common state stays visible.

use super::notes::notes_of_scenario;
use super::recording::Recording;
use crate::budget::Budget;
use crate::effective;
use crate::frame::LaneSnapshot;
use crate::race::{LaneChoice, lane_settings};
use crate::timeline::Timeline;
use std::cell::RefCell;
use std::rc::Rc;
use switchyard_api::clock::Time;
use switchyard_api::diagnosis::Goal;
use switchyard_api::expect::ExpectationResult;
use switchyard_api::ids::Seq;
use switchyard_api::race::{self, DivergenceDetector, Goals, RaceError, Setting};
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Note, Scenario};
use switchyard_api::session::Session;
use switchyard_api::subject::PictureKind;
use switchyard_api::view::View;
use switchyard_api::world::World;

/// The number of events that a lane retains. It exceeds what one batch produces, so the comparison
/// misses none.
const EVENTS_MAX: usize = 60_000;

/// The sessions of all lanes, which follow the player's time.
pub struct LaneSessions {
    lanes: Vec<Lane>,
    goals: Goals,
    /// The states of the lanes at the last time that all of them reached.
    snapshots: Rc<[LaneSnapshot]>,
}

struct Lane {
    session: Rc<RefCell<Session>>,
    /// The next event to check for a difference.
    next: Seq,
    /// The comparison with the first lane. It is unused in the first lane itself.
    divergence: DivergenceDetector,
    /// Warnings about the lane's settings that have no effect.
    notes: Rc<[Note]>,
    timeline: Timeline,
    /// The history that the picture of a system of tiers reads. Other scenarios have none.
    recording: Option<Recording>,
}

impl LaneSessions {
    /// Creates one lane for each of `choices`, at the start of the run of `scenario`.
    ///
    /// # Errors
    /// Returns an error if `choices` do not form a valid race for `scenario`.
    pub fn new(scenario: &Scenario, choices: &[LaneChoice]) -> Result<Self, RaceError> {
        Self::from_settings(scenario, &lane_settings(scenario, choices))
    }

    /// Creates lanes that may differ in any setting.
    pub(crate) fn from_settings(
        scenario: &Scenario,
        settings: &[Setting],
    ) -> Result<Self, RaceError> {
        let lane = |lane: race::Lane| {
            let name = lane.setting.name;
            let notes = notes_of_scenario(&lane.scenario);
            let is_system =
                PictureKind::from_model(&Model::new(&lane.scenario)) == PictureKind::System;
            let recording =
                if is_system { record_with_goals(&lane.scenario, scenario) } else { None };
            let session = Session::with_event_limit(lane.scenario, EVENTS_MAX)
                .map_err(|problem| RaceError { lane: name, problem })?;
            Ok(Lane {
                timeline: Timeline::new(session.revision()),
                recording,
                session: Rc::new(RefCell::new(session)),
                next: Seq(0),
                divergence: DivergenceDetector::default(),
                notes,
            })
        };
        let lanes =
            race::lanes(scenario, settings)?.into_iter().map(lane).collect::<Result<_, _>>()?;
        let mut lanes = Self { lanes, goals: Goals::new(scenario), snapshots: Rc::new([]) };
        lanes.update_snapshots();
        Ok(lanes)
    }

    /// Moves all lanes forward or back towards `to` within `budget`. Returns whether all arrived.
    pub fn advance(&mut self, to: Time, budget: &mut Budget) -> bool {
        for index in 0..self.lanes.len() {
            // The recording comes first, because `are_at` asks only the sessions.
            if let Some(recording) = &mut self.lanes[index].recording
                && !recording.catch_up(to, budget)
            {
                return false;
            }
            let has_arrived = budget.repeat(|steps| {
                let has_arrived = self.lanes[index].session.borrow_mut().advance(to, steps);
                self.compare(index);
                has_arrived
            });
            if !has_arrived {
                return false;
            }
        }
        for lane in &mut self.lanes {
            lane.divergence.compare_until(to);
        }
        self.update_snapshots();
        true
    }

    /// Moves each idle lane to its last step, and returns the latest time. All lanes must have finished.
    pub(super) fn seek_ends(&self) -> Time {
        let mut latest = Time::ZERO;
        for lane in &self.lanes {
            latest = latest.max(lane.session.borrow_mut().drop_idle_time());
        }
        latest
    }

    /// Makes these lanes show the last states of `previous` until they have caught up, if the
    /// number of lanes is the same.
    #[must_use]
    pub fn inherit_snapshots(self, previous: &Self) -> Self {
        if previous.lanes.len() == self.lanes.len() {
            Self { snapshots: previous.snapshots(), ..self }
        } else {
            self
        }
    }

    /// Returns whether every lane is at `now`, or was stopped earlier by a script error.
    pub fn are_at(&self, now: Time) -> bool {
        let is_at = |run: &Session| {
            run.now() == now || run.now() < now && run.world().script_fault().is_some()
        };
        self.lanes.iter().all(|lane| is_at(&lane.session.borrow()))
    }

    /// Returns whether all lanes have finished.
    pub fn are_over(&self) -> bool {
        self.snapshots.iter().all(|lane| lane.view.over)
    }

    /// Returns the states of the lanes at the last time that all of them reached.
    pub fn snapshots(&self) -> Rc<[LaneSnapshot]> {
        Rc::clone(&self.snapshots)
    }

    /// Feeds the new events of lane `index` to the divergence trackers. The first lane's events go
    /// to the trackers of all other lanes; any other lane's go to its own. They also go to the
    /// lane's timeline.
    fn compare(&mut self, index: usize) {
        let session = Rc::clone(&self.lanes[index].session);
        let session = session.borrow();
        let steps = [&session.model().script, session.inputs()];
        self.lanes[index].timeline.catch_up(session.revision(), session.trace(), steps);
        let from = self.lanes[index].next;
        for event in session.trace().since(from) {
            self.lanes[index].next = Seq(event.seq.0 + 1);
            if index == 0 {
                for other in &mut self.lanes[1..] {
                    other.divergence.record_event(0, event);
                }
            } else {
                self.lanes[index].divergence.record_event(1, event);
            }
        }
    }

    fn update_snapshots(&mut self) {
        let snapshot = |lane: &mut Lane| {
            let session = lane.session.borrow();
            let system = |recording: &mut Recording| {
                recording.frame(session.now(), &lane.session, session.branch())
            };
            let view = effective::view(session.view(), session.model());
            LaneSnapshot {
                goals: check_goals(&self.goals, &view, session.world()),
                view,
                first_difference: lane.divergence.first_difference(),
                notes: Rc::clone(&lane.notes),
                session: Rc::clone(&lane.session),
                timeline: lane.timeline.clone(),
                system: lane.recording.as_mut().map(system),
            }
        };
        self.snapshots = self.lanes.iter_mut().map(snapshot).collect();
    }
}

/// Starts to record `lane` with the goals of `base`. A lane has no expectations of its own, and
/// without goals its diagnosis would apply other limits than that of the scenario.
fn record_with_goals(lane: &Scenario, base: &Scenario) -> Option<Recording> {
    let mut scenario = lane.clone();
    scenario.expect.clone_from(&base.expect);
    scenario.expect.retain(|metric, bounds| Goal::new(metric, *bounds).is_some());
    Recording::new(scenario, None)
}

/// Returns the `goals` with their values in a lane. The page's clock stops when the work ends, but
/// rates and means count the idle time until the scenario's end, as they do on the command line.
fn check_goals(goals: &Goals, view: &View, world: &World) -> Vec<ExpectationResult> {
    if goals.is_empty() || !view.over {
        return goals.check(view, world);
    }
    let mut finished = world.clone();
    // No step is left, so this only moves the clock.
    let _ = Budget::slice().run(&mut finished, Time::NEVER);
    goals.check(&finished.view(), &finished)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame::Frame;
    use crate::library;
    use crate::pictures::{Canvas, Picture, draw_raced};
    use crate::player::Player;
    use crate::text::Lang;
    use switchyard_api::builtin;
    use switchyard_api::queue::QueuePolicy;
    use switchyard_api::scenario::{Policies, Step};
    use switchyard_diagram::svg::{Colour, SvgBuilder};

    fn convoy_lanes(queues: &[&str]) -> LaneSessions {
        let scenario = builtin::scenario("convoy-fcfs").unwrap();
        let base_choice = LaneChoice::from_model(&Model::new(&scenario));
        let choice = |key: &&str| {
            LaneChoice::new(
                Policies { queue: QueuePolicy::new(key).unwrap(), ..base_choice.policies.clone() },
                Vec::new(),
            )
        };
        LaneSessions::new(&scenario.clone(), &queues.iter().map(choice).collect::<Vec<_>>())
            .unwrap()
    }

    #[test]
    fn the_goals_of_a_finished_lane_count_the_idle_time_until_the_end() {
        let text = "{version: 1, until: 10s, nodes: [{}], workload: [{tasks: [{work: 2s}]}],
                     expect: {utilisation: {max: 0.5}}}";
        let scenario = Scenario::parse(text).unwrap();
        let choice = LaneChoice::from_model(&Model::new(&scenario));
        let mut lanes = LaneSessions::new(&scenario, &[choice.clone(), choice]).unwrap();
        let utilisation = |lanes: &LaneSessions| lanes.snapshots()[1].goals[0].value;

        assert!(lanes.advance(Time(1_000_000), &mut Budget::unlimited()));
        assert_eq!(utilisation(&lanes), Some(1.0));
        assert!(lanes.advance(Time(2_000_000), &mut Budget::unlimited()));
        assert_eq!(utilisation(&lanes), Some(0.2));
    }

    #[test]
    fn lanes_seek_forward_and_back_together() {
        let mut lanes = convoy_lanes(&["fcfs", "sjf"]);
        assert!(lanes.are_at(Time::ZERO));
        let done = |lanes: &LaneSessions| {
            lanes.snapshots().iter().map(|lane| lane.view.tally.completed).collect::<Vec<_>>()
        };
        for (at, expected) in [(10_000_000, [0, 2]), (26_000_000, [1, 2]), (5_000_000, [0, 1])] {
            assert!(lanes.advance(Time(at), &mut Budget::unlimited()));
            assert!(lanes.are_at(Time(at)));
            assert_eq!(done(&lanes), expected);
        }
        let divergence_times: Vec<_> = lanes
            .snapshots()
            .iter()
            .map(|lane| lane.first_difference.map(|difference| difference.at))
            .collect();
        assert_eq!(divergence_times, [None, Some(Time::ZERO)]);
    }

    #[test]
    fn a_lane_with_the_scenarios_policies_is_drawn_like_the_scenario() {
        let drawn = |frame: &Frame| {
            let mut svg = SvgBuilder::with_palette(Colour::variable);
            let canvas = Canvas::new(frame, Lang::En, [650.0, 344.0]);
            draw_raced(&mut svg, Picture::of_kind(frame.picture_kind), &canvas);
            svg.take_elements()
        };
        for (key, seconds) in [
            ("convoy-fcfs", 26),
            ("circuit-breaker", 3),
            ("sessions-ketama", 3),
            ("gang-deadlock", 3),
            ("mapreduce", 20),
            ("detect-swim", 3),
            ("connection-pool", 2),
        ] {
            let scenario = builtin::scenario(key).unwrap();
            let choice = LaneChoice::from_model(&Model::new(&scenario));
            let mut player = Player::new(scenario).unwrap();
            player.begin_race(&[choice.clone(), choice]).unwrap();
            player.seek(Time(seconds * 1_000_000));
            let run = player.frame_after_catch_up();
            assert!(drawn(&run.lane_frames()[1]) == drawn(&run), "{key}");
        }
    }

    #[test]
    fn a_lane_with_the_scenarios_policies_has_the_diagnosis_of_the_scenario() {
        let overrides = [
            ("workload.0.arrivals.poisson.rate", "800"),
            ("workload.0.service.exponential.mean", "20ms"),
            ("nodes.0.count", "9"),
            ("until", "7s"),
        ];
        let scenario =
            crate::builder::TEMPLATES[1].scenario("").into_overridden(&overrides).unwrap();
        let choice = LaneChoice::from_model(&Model::new(&scenario));
        let mut player = Player::new(scenario).unwrap();
        player.begin_race(&[choice.clone(), choice]).unwrap();

        let headline = |frame: &Frame| frame.system().unwrap().diagnosis.headline.en.clone();
        for second in 1..=6 {
            player.seek(Time(second * 1_000_000 + 360_000));
            let run = player.frame_after_catch_up();
            assert_eq!(headline(&run.lane_frames()[0]), headline(&run), "{second} s");
        }
    }

    #[test]
    fn a_lane_that_a_script_has_stopped_does_not_hold_the_others_up() {
        switchyard_script::install();
        let scenario = builtin::scenario("convoy-fcfs").unwrap();
        let endless = switchyard_api::script::Script::new("fn key(task, now) { loop {} }");
        let choices =
            [&scenario, &scenario.with_script(switchyard_api::script::Role::Queue, endless)]
                .map(|scenario| LaneChoice::from_model(&Model::new(scenario)));
        let mut lanes = LaneSessions::new(&scenario.clone(), &choices).unwrap();
        assert!(lanes.advance(Time(26_000_000), &mut Budget::unlimited()));
        assert!(lanes.are_at(Time(26_000_000)));
        assert!(lanes.snapshots()[1].session().world().script_fault().is_some());
    }

    #[test]
    fn last_common_state_is_shown_while_lanes_catch_up() {
        let mut lanes = convoy_lanes(&["fcfs", "sjf"]);
        lanes.advance(Time(4_000_000), &mut Budget::unlimited());
        let scenario = library::builtin_scenario(0).unwrap();
        let base_choice = LaneChoice::from_model(&Model::new(&scenario));
        let mut lanes = LaneSessions::new(&scenario.clone(), &[base_choice.clone(), base_choice])
            .unwrap()
            .inherit_snapshots(&lanes);
        assert!(!lanes.advance(Time(200_000_000), &mut Budget::until(&mut || true)));
        assert!(!lanes.are_at(Time(200_000_000)));
        assert_eq!(lanes.snapshots()[0].view.now, Time(4_000_000));
        assert!(lanes.advance(Time(200_000_000), &mut Budget::unlimited()));
        assert_eq!(lanes.snapshots()[1].view, lanes.snapshots()[0].view);
        assert_eq!(lanes.snapshots()[1].first_difference, None);
    }

    #[test]
    fn user_inputs_apply_to_every_lane() {
        let scenario = library::builtin_scenario(0).unwrap();
        let mut session = Session::new(scenario).unwrap();
        session.seek(Time(3_000_000));
        session.apply_input(switchyard_api::scenario::Input::Crash("w2".to_owned())).unwrap();
        session.seek(Time(6_000_000));
        let played = session.to_scenario();
        assert!(played.script.iter().any(|Step { at, .. }| *at == Time(3_000_001)));
        let base_choice = LaneChoice::from_model(&Model::new(&played));
        let mut lanes = LaneSessions::new(&played, &[base_choice.clone(), base_choice]).unwrap();
        lanes.advance(Time(6_000_000), &mut Budget::unlimited());
        for lane in lanes.snapshots().iter() {
            assert_eq!(lane.view.workers, session.view().workers);
        }
    }
}
