//! Handling of requests about the race: its lanes through the player, its sweep through the background worker.

use super::{App, Msg};
use crate::background::{BackgroundWorker, SweepStatus, WorkerMessage};
use crate::state::race::{LaneRequest, Race, SweepRequest};
use crate::state::{Banner, Selected};
use std::rc::Rc;
use switchyard::policy::{Family, Policy};
use switchyard::queue::Queue;
use switchyard::race::Curves;
use switchyard::scenario::{Binding, Policies, Scenario};
use switchyard_picture::library;
use switchyard_picture::race::{LANES_MAX, LANES_MIN, LaneChoice};
use switchyard_picture::script::{rivals, scripted_role};
use switchyard_picture::text::{Text, TranslateError as _};
use yew::Context;

/// Lanes that say something about a built-in scenario: its key, and the policies that each lane sets.
const WORTH_RACING: &[(&str, &[&str])] = &[
    ("playground", &["", "queue=fcfs", "queue=sjf", "balance=round_robin"]),
    ("three-nodes-fcfs", &["", "queue=round_robin"]),
    ("three-nodes-round-robin", &["queue=fcfs", ""]),
    ("convoy-fcfs", &["", "queue=sjf", "queue.round_robin.quantum=4s"]),
    ("convoy-sjf", &["queue=fcfs", ""]),
    ("shortest-remaining-time", &["queue=fcfs", "queue=sjf", ""]),
    ("round-robin-quantum", &["queue.round_robin.quantum=1s", "", "queue=fcfs"]),
    ("starvation", &["", "queue.priority.aging_interval=3s", "queue=fcfs"]),
    ("aging", &["queue=priority", "", "queue=fcfs"]),
    ("wrong-estimates", &["predict=exact", ""]),
    ("exaggeration", &["predict=exact", "", "predict=estimate"]),
    ("past-and-present", &["predict=exact", ""]),
    ("nine-in-ten", &["predict=exact", "", "predict=exponential_average"]),
    ("single-queue", &["", "queue=sjf", "queue=srtf"]),
    ("one-queue-for-sixteen", &["", "binding=early,balance=least_connections", "binding=early,balance=random"]),
    ("sixteen-queues", &["", "balance=least_connections", "binding=late"]),
    ("fast-and-slow-round-robin", &["", "balance=least_connections", "balance=greedy"]),
    ("fast-and-slow-greedy", &["balance=round_robin", "balance=least_connections", ""]),
    ("three-regions", &["", "balance=least_connections", "balance=round_robin"]),
    ("slow-node", &["", "balance=least_connections", "balance=random"]),
];

/// The lanes that a race of this scenario begins with: a script and its rivals, what the table says, or the scenario as it is and another discipline.
pub fn initial_choices(scenario: &Scenario, key: Option<&str>) -> Vec<LaneChoice> {
    let own = LaneChoice::of(scenario);
    if let Some(role) = scripted_role(scenario).filter(|_| scenario.lanes.is_empty()) {
        let rivals =
            rivals::rival_keys(role).iter().filter_map(|key| rivals::with_builtin(&scenario.policies, role, key));
        return [own].into_iter().chain(rivals.map(|policies| LaneChoice::new(policies, Vec::new()))).collect();
    }
    let known = WORTH_RACING.iter().find(|(known, _)| Some(*known) == key).map_or(&[][..], |(_, lanes)| lanes);
    let lane = |text: &&str| {
        let pairs = text.split(',').filter_map(|pair| pair.split_once('='));
        let sets: Vec<_> = pairs.map(|(path, value)| (format!("policies.{path}"), value)).collect();
        let sets: Vec<_> = sets.iter().map(|(path, value)| (path.as_str(), *value)).collect();
        Some(LaneChoice::of(&scenario.with(&sets).ok()?))
    };
    let choices: Vec<_> = known.iter().filter_map(lane).chain(LaneChoice::declared_in(scenario)).collect();
    if choices.len() >= LANES_MIN { choices } else { vec![own.clone(), next_choice(&[own])] }
}

/// A lane unlike these: the first one's policies with the first discipline of the table that none of them has.
fn next_choice(choices: &[LaneChoice]) -> LaneChoice {
    let taken = |key: &str| choices.iter().any(|choice| choice.policies.queue.key() == key);
    let free = Queue::TABLE.iter().find(|entry| !taken(entry.key)).and_then(|entry| Policy::new(entry.key));
    let first = choices[0].policies.clone();
    LaneChoice::new(
        Policies { queue: free.unwrap_or_else(|| first.queue.clone()), ..first },
        choices[0].overrides.clone(),
    )
}

impl App {
    /// Opens the race with lanes that suit the scenario, or closes it.
    pub(super) fn open_race(&mut self, open: bool) {
        self.sweep_worker = None;
        self.player.end_race();
        self.ui_mut().race = None;
        if !open {
            return;
        }
        let scenario = self.player.session().borrow().scenario().clone();
        let key = self.ui.builtin_index.and_then(|place| library::builtins().nth(place)).map(|(key, _)| key);
        self.start_race(initial_choices(&scenario, key));
    }

    /// Opens the race of the run as it is against one in which every length is known: what the prediction cost.
    pub(super) fn race_exact_predictor(&mut self) {
        self.open_race(false);
        let own = LaneChoice::of(self.player.session().borrow().scenario());
        let predict = Policies::default().predict;
        self.start_race(vec![LaneChoice::new(Policies { predict, ..own.policies.clone() }, Vec::new()), own]);
    }

    fn start_race(&mut self, choices: Vec<LaneChoice>) {
        let ui = self.ui_mut();
        ui.race = Some(Race::of(choices));
        ui.selected = Selected::System;
        if !self.restart_race() {
            self.ui_mut().race = None;
        }
    }

    /// After another scenario began: the race goes on with it, where there is something to race with.
    pub(super) fn carry_over_race(&mut self) {
        if self.ui.race.is_some() {
            let view = self.player.view();
            self.open_race((!view.classes.is_empty() || view.metrics.resilience.is_some()) && !view.workers.is_empty());
        }
    }

    /// Lets the lanes begin anew, as they are chosen and with everything that was done by hand. False when they cannot.
    pub(super) fn restart_race(&mut self) -> bool {
        let Some(race) = &self.ui.race else { return true };
        let Err(refused) = self.player.begin_race(&race.lane_choices) else { return true };
        let title = self.ui.lang.fill(Text::RefusedAction, &[&self.ui.lang.translate_error(&refused.to_string())]);
        self.ui_mut().banner = Some(Banner::error(title, String::new()));
        false
    }

    pub(super) fn change_lanes(&mut self, request: LaneRequest) {
        let own = self.player.session().borrow().scenario().policies.clone();
        let ui = self.ui_mut();
        let Some(race) = &mut ui.race else { return };
        let before = race.clone();
        match request {
            LaneRequest::Add if race.lane_choices.len() < LANES_MAX => {
                race.lane_choices.push(next_choice(&race.lane_choices))
            }
            LaneRequest::Remove(place) if race.lane_choices.len() > LANES_MIN && place < race.lane_choices.len() => {
                race.lane_choices.remove(place);
            }
            LaneRequest::Bind(place, binding) => {
                if let Some(LaneChoice { policies, .. }) = race.lane_choices.get_mut(place) {
                    policies.binding = binding;
                    if binding == Binding::Early {
                        // Placement rules choose among nodes with room, which only late binding looks for.
                        policies.place = Policies::default().place;
                    }
                }
            }
            LaneRequest::Set(place, input) => {
                if let Some(choice) = race.lane_choices.get_mut(place) {
                    choice.policies.set(&input);
                }
            }
            LaneRequest::Script(place) => {
                if let Some(choice) = race.lane_choices.get_mut(place) {
                    choice.policies = own;
                }
            }
            LaneRequest::Add | LaneRequest::Remove(_) => return,
        }
        // What was swept was another race.
        race.sweep = SweepStatus::Idle;
        if self.restart_race() {
            self.sweep_worker = None;
        } else {
            self.ui_mut().race = Some(before);
        }
    }

    pub(super) fn change_sweep(&mut self, cx: &Context<Self>, request: SweepRequest) {
        let config = self.player.session().borrow().to_config();
        let ui = self.ui_mut();
        let Some(race) = &mut ui.race else { return };
        match request {
            SweepRequest::Plan(plan) => race.sweep_plan = plan,
            SweepRequest::Cancel => {
                let known = race.sweep.curves().filter(|curves| !curves.points.is_empty()).cloned();
                race.sweep = known.map_or(SweepStatus::Idle, SweepStatus::Done);
                self.sweep_worker = None;
            }
            SweepRequest::Start => {
                let tell = cx.link().callback(Msg::FromWorker);
                let job = race.sweep_plan.job(config, &race.lane_choices);
                match job.and_then(|job| BackgroundWorker::start(&job, &tell)) {
                    Ok(background) => {
                        race.sweep = SweepStatus::Running(0.0, Rc::new(Curves::default()));
                        self.sweep_worker = Some(background);
                    }
                    Err(why) => race.sweep = SweepStatus::Failed(why),
                }
            }
        }
    }

    /// The background worker told something.
    pub(super) fn on_worker_message(&mut self, message: WorkerMessage) {
        // What was told by a worker that has ended since is about nothing any more.
        if self.sweep_worker.is_none() {
            return;
        }
        let Some(race) = &mut self.ui_mut().race else { return };
        match message {
            WorkerMessage::Ready | WorkerMessage::Written(_) | WorkerMessage::Tried(..) => {}
            WorkerMessage::Progress(share, curves) => race.sweep = SweepStatus::Running(share, Rc::new(curves)),
            WorkerMessage::Done(curves) => race.sweep = SweepStatus::Done(Rc::new(curves)),
            WorkerMessage::Failed(why) => race.sweep = SweepStatus::Failed(why),
        }
        if !matches!(race.sweep, SweepStatus::Running(..)) {
            self.sweep_worker = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::builtin::{self, SCENARIOS};
    use switchyard_picture::race::Lanes;

    #[test]
    fn every_scenario_with_tasks_can_be_raced_and_no_two_lanes_are_alike() {
        for (key, _) in SCENARIOS {
            let scenario = builtin::scenario(key).unwrap();
            let choices = initial_choices(&scenario, Some(key));
            let own = scenario.lanes.len().max(LANES_MIN);
            let named = WORTH_RACING.iter().find(|(known, _)| known == key).map_or(own, |(_, lanes)| lanes.len());
            assert_eq!(choices.len(), named, "{key}");
            for (place, choice) in choices.iter().enumerate() {
                assert!(!choices[..place].contains(choice), "{key}: lane {place}");
            }
            if !scenario.classes().is_empty() {
                assert!(Lanes::new(&scenario.into(), &choices).is_ok(), "{key}");
            }
        }
        let known = |key: &str| SCENARIOS.iter().any(|(known, _)| *known == key);
        assert!(WORTH_RACING.iter().all(|(key, _)| known(key)));
    }

    #[test]
    fn a_script_races_its_rivals() {
        switchyard_script::install();
        for role in switchyard::script::Role::ALL {
            let script = switchyard::script::Script::new(role.examples().next().unwrap().source);
            let mut scenario = switchyard_picture::script::sample_scenario(role).0.scripted(role, script);
            scenario.lanes.clear();
            let choices = initial_choices(&scenario, None);
            let scripted: Vec<_> = choices.iter().map(|choice| choice.policies.script(role).is_some()).collect();
            assert!(scripted[0], "{role:?}");
            assert!(!scripted[1..].contains(&true), "{role:?}");
            assert!(Lanes::new(&scenario.into(), &choices).is_ok(), "{role:?}");
        }
    }

    #[test]
    fn a_new_lane_is_unlike_the_others() {
        let scenario = builtin::scenario("single-queue").unwrap();
        let mut choices = initial_choices(&scenario, None);
        while choices.len() < LANES_MAX.min(Queue::TABLE.len()) {
            let next = next_choice(&choices);
            assert!(!choices.contains(&next));
            choices.push(next);
        }
    }
}
