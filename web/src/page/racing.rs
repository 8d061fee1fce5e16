//! Request handling for a race, which runs one workload under several sets of policies (lanes). The
//! player (the page's playback engine) runs the lanes, and a background worker runs the load sweep,
//! which repeats the race at several loads.

use super::Common;
use super::effect::Job;
use crate::background::{SweepStatus, WorkerMessage};
use crate::state::race::{LaneRequest, Race, SweepRequest};
use crate::state::{Banner, SelectedItem};
use std::rc::Rc;
use switchyard_api::policy::{Family, Policy};
use switchyard_api::queue::Queue;
use switchyard_api::race::Curves;
use switchyard_api::scenario::model::Model;
use switchyard_api::scenario::{Binding, Policies, Scenario};
use switchyard_view::library;
use switchyard_view::race::{LANES_MAX, LANES_MIN, LaneChoice};
use switchyard_view::script::{comparison, scripted_role};
use switchyard_view::text::Text;

/// Preset lanes for built-in scenarios: the scenario's key, and the policy overrides of each lane.
/// An empty string is the unchanged scenario.
const PRESET_LANES: &[(&str, &[&str])] = &[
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
    (
        "one-queue-for-sixteen",
        &["", "binding=early,balance=least_connections", "binding=early,balance=random"],
    ),
    ("sixteen-queues", &["", "balance=least_connections", "binding=late"]),
    ("fast-and-slow-round-robin", &["", "balance=least_connections", "balance=greedy"]),
    ("fast-and-slow-greedy", &["balance=round_robin", "balance=least_connections", ""]),
    ("three-regions", &["", "balance=least_connections", "balance=round_robin"]),
    ("slow-node", &["", "balance=least_connections", "balance=random"]),
];

/// Returns the initial lanes for a race of `scenario`: a user's policy script and the built-in
/// policies of the same kind (role), or the lanes from `PRESET_LANES` and the scenario, or else the
/// unchanged scenario and another queue discipline.
pub fn initial_lane_choices(scenario: &Scenario, key: Option<&str>) -> Vec<LaneChoice> {
    let model = Model::new(scenario);
    let current = LaneChoice::from_model(&model);
    if model.lanes.is_empty()
        && let Some(role) = scripted_role(&model)
    {
        let rivals = comparison::builtin_policy_keys(role)
            .iter()
            .filter_map(|key| comparison::with_builtin(&current.policies, role, key));
        return [current.clone()]
            .into_iter()
            .chain(rivals.map(|policies| LaneChoice::new(policies, Vec::new())))
            .collect();
    }

    let presets = PRESET_LANES
        .iter()
        .find(|(candidate, _)| Some(*candidate) == key)
        .map_or(&[][..], |(_, lanes)| lanes);
    let lane = |text: &&str| {
        let pairs = text.split(',').filter_map(|pair| pair.split_once('='));
        let overrides: Vec<_> =
            pairs.map(|(path, value)| (format!("policies.{path}"), value)).collect();
        let overrides: Vec<_> =
            overrides.iter().map(|(path, value)| (path.as_str(), *value)).collect();
        Some(LaneChoice::from_model(&Model::new(
            &scenario.clone().into_overridden(&overrides).ok()?,
        )))
    };
    let choices: Vec<_> =
        presets.iter().filter_map(lane).chain(LaneChoice::declared_in(scenario)).collect();

    if choices.len() >= LANES_MIN {
        choices
    } else {
        vec![current.clone(), next_lane_choice(&[current])]
    }
}

/// Returns a lane that differs from `choices`: the first lane's policies with the first discipline
/// in `Queue::TABLE` that no lane uses.
fn next_lane_choice(choices: &[LaneChoice]) -> LaneChoice {
    let is_used = |key: &str| choices.iter().any(|choice| choice.policies.queue.key() == key);
    let unused_queue = Queue::TABLE
        .iter()
        .find(|entry| !is_used(entry.key))
        .and_then(|entry| Policy::new(entry.key));
    let first = choices[0].policies.clone();
    LaneChoice::new(
        Policies { queue: unused_queue.unwrap_or_else(|| first.queue.clone()), ..first },
        choices[0].overrides.clone(),
    )
}

impl Common {
    /// Closes the race.
    pub fn end_race(&mut self) {
        self.stop_sweep();
        self.player.end_race();
        if self.ui_mut().race.take().is_some() {
            self.note_stale_address();
        }
    }

    /// Runs the lanes of an open race again. For a new scenario the lanes are chosen anew, and the
    /// race is closed if the scenario has no workload or no workers.
    pub fn follow_with_race(&mut self, is_new_scenario: bool) {
        if !is_new_scenario {
            self.restart_race();
        } else if self.ui.race.is_some() {
            let view = self.player.view();
            // A workload shows as task classes, or as resilience metrics such as those of clients.
            let has_workload = !view.classes.is_empty() || view.metrics.resilience.is_some();
            self.set_race_open(has_workload && !view.workers.is_empty());
        }
    }

    pub(super) fn stop_sweep(&mut self) {
        if let Some(worker) = self.sweep_worker.take() {
            self.ask_job(Job::StopWorker(worker));
        }
    }

    /// Opens the race with lanes that suit the scenario, or closes it.
    pub(super) fn set_race_open(&mut self, open: bool) {
        self.end_race();
        if !open {
            return;
        }
        // The lanes start from the policies that the user has chosen last.
        let mut scenario = self.player.session().borrow().scenario().clone();
        for step in self.player.session().borrow().inputs() {
            scenario.policies.apply_input(&step.input);
        }
        let key = self
            .ui
            .builtin_index
            .and_then(|index| library::builtins().nth(index))
            .map(|(key, _)| key);
        self.start_race(initial_lane_choices(&scenario, key));
    }

    /// Races the current run against one with exact task lengths, to show the cost of prediction
    /// errors.
    pub(super) fn race_exact_predictor(&mut self) {
        self.end_race();
        let current = LaneChoice::from_model(self.player.session().borrow().model());
        let predict = Policies::default().predict;
        self.start_race(vec![
            LaneChoice::new(Policies { predict, ..current.policies.clone() }, Vec::new()),
            current,
        ]);
    }

    fn start_race(&mut self, choices: Vec<LaneChoice>) {
        let ui = self.ui_mut();
        ui.race = Some(Race::new(choices));
        ui.selected = SelectedItem::System;
        if !self.restart_race() {
            self.ui_mut().race = None;
        }
    }

    /// Restarts the chosen lanes, including all manual inputs. Shows a banner and returns `false`
    /// if they cannot start.
    pub(super) fn restart_race(&mut self) -> bool {
        let Some(race) = &self.ui.race else { return true };
        let Err(error) = self.player.begin_race(&race.lane_choices) else {
            self.note_stale_address();
            return true;
        };
        let title = self.ui.lang.translate_with(Text::RefusedAction, &[&error.to_string()]);
        self.ui_mut().banner = Some(Banner::error(title, String::new()));
        false
    }

    pub(super) fn on_lane_request(&mut self, request: LaneRequest) {
        let scenario_policies = self.player.session().borrow().model().main_policies();
        let ui = self.ui_mut();
        let Some(race) = &mut ui.race else { return };
        let before = race.clone();

        match request {
            LaneRequest::Add if race.lane_choices.len() < LANES_MAX => {
                race.lane_choices.push(next_lane_choice(&race.lane_choices))
            }
            LaneRequest::Remove(index)
                if race.lane_choices.len() > LANES_MIN && index < race.lane_choices.len() =>
            {
                race.lane_choices.remove(index);
            }
            LaneRequest::SetBinding(index, binding) => {
                if let Some(LaneChoice { policies, .. }) = race.lane_choices.get_mut(index) {
                    policies.binding = binding;
                    if binding == Binding::Early {
                        // Placement policies choose among nodes with free capacity, which only late
                        // binding (dispatch from a central queue) considers.
                        policies.place = Policies::default().place;
                    }
                }
            }
            LaneRequest::Set(index, input) => {
                if let Some(choice) = race.lane_choices.get_mut(index) {
                    choice.policies.apply_input(&input);
                }
            }
            LaneRequest::UseMainPolicies(index) => {
                if let Some(choice) = race.lane_choices.get_mut(index) {
                    choice.policies = scenario_policies;
                }
            }
            LaneRequest::Add | LaneRequest::Remove(_) => return,
        }

        // The sweep results belong to the previous lanes.
        race.sweep = SweepStatus::Idle;
        if self.restart_race() {
            self.stop_sweep();
        } else {
            self.ui_mut().race = Some(before);
        }
    }

    pub(super) fn on_sweep_request(&mut self, request: SweepRequest) {
        let scenario = self.player.session().borrow().to_scenario();
        let ui = self.ui_mut();
        let Some(race) = &mut ui.race else { return };
        match request {
            SweepRequest::Plan(plan) => race.sweep_plan = plan,
            SweepRequest::Cancel => {
                let partial_curves =
                    race.sweep.curves().filter(|curves| !curves.points.is_empty()).cloned();
                race.sweep = partial_curves.map_or(SweepStatus::Idle, SweepStatus::Done);
                self.stop_sweep();
            }
            SweepRequest::Start => match race.sweep_plan.job(scenario, &race.lane_choices) {
                Ok(job) => {
                    race.sweep = SweepStatus::Running(0.0, Rc::new(Curves::default()));
                    self.stop_sweep();
                    self.sweep_worker = Some(self.start_worker(job));
                }
                Err(error) => race.sweep = SweepStatus::Failed(error),
            },
        }
    }

    /// Handles a message from the sweep's background worker.
    pub(super) fn on_sweep_message(&mut self, message: WorkerMessage) {
        let Some(race) = &mut self.ui_mut().race else { return };
        match message {
            // `Written` and `Tried` answer other jobs: exports and searches.
            WorkerMessage::Ready
            | WorkerMessage::Written(_)
            | WorkerMessage::Tried(..)
            | WorkerMessage::Confirmed(_) => {}
            WorkerMessage::Progress(progress, curves) => {
                race.sweep = SweepStatus::Running(progress, Rc::new(curves))
            }
            WorkerMessage::Done(curves) => race.sweep = SweepStatus::Done(Rc::new(curves)),
            WorkerMessage::Failed(error) => race.sweep = SweepStatus::Failed(error),
        }
        if !matches!(race.sweep, SweepStatus::Running(..)) {
            self.stop_sweep();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin::{self, SCENARIOS};
    use switchyard_view::player::LaneSessions;

    #[test]
    fn every_scenario_with_tasks_can_be_raced_and_no_two_lanes_are_alike() {
        for (key, _) in SCENARIOS {
            let scenario = builtin::scenario(key).unwrap();
            let choices = initial_lane_choices(&scenario, Some(key));
            let default_count = scenario.lanes.len().max(LANES_MIN);
            let expected_count = PRESET_LANES
                .iter()
                .find(|(candidate, _)| candidate == key)
                .map_or(default_count, |(_, lanes)| lanes.len());
            assert_eq!(choices.len(), expected_count, "{key}");
            for (index, choice) in choices.iter().enumerate() {
                assert!(!choices[..index].contains(choice), "{key}: lane {index}");
            }
            if !scenario.classes().is_empty() {
                assert!(LaneSessions::new(&scenario, &choices).is_ok(), "{key}");
            }
        }
        let is_builtin = |key: &str| SCENARIOS.iter().any(|(candidate, _)| *candidate == key);
        assert!(PRESET_LANES.iter().all(|(key, _)| is_builtin(key)));
    }

    #[test]
    fn initial_lanes_compare_a_script_with_builtin_policies() {
        switchyard_script::install();
        for role in switchyard_api::script::Role::ALL {
            let script =
                switchyard_api::script::Script::new(role.examples().next().unwrap().source);
            let mut scenario =
                switchyard_view::script::sample_scenario(role).0.with_script(role, script);
            scenario.lanes.clear();
            let choices = initial_lane_choices(&scenario.clone(), None);
            let scripted: Vec<_> =
                choices.iter().map(|choice| choice.policies.script(role).is_some()).collect();
            assert!(scripted[0], "{role:?}");
            assert!(!scripted[1..].contains(&true), "{role:?}");
            assert!(LaneSessions::new(&scenario, &choices).is_ok(), "{role:?}");
        }
    }

    #[test]
    fn next_choice_differs_from_existing_lanes() {
        let scenario = builtin::scenario("single-queue").unwrap();
        let mut choices = initial_lane_choices(&scenario.clone(), None);
        while choices.len() < LANES_MAX.min(Queue::TABLE.len()) {
            let next = next_lane_choice(&choices);
            assert!(!choices.contains(&next));
            choices.push(next);
        }
    }
}
