//! The tool for a race, which runs one workload under several sets of policies (lanes). The player
//! (the page's playback engine) runs the lanes, and a background worker runs the load sweep, which
//! repeats the race at several loads.

mod choices;

use super::Common;
use super::effect::{Job, WorkerId};
use super::event::Answer;
use super::tool::Tool;
use crate::background::{WorkerJob, WorkerMessage};
use crate::state::race::{LaneRequest, Race, RaceRequest, SweepRequest, SweepStatus};
use crate::state::{Banner, Command, SelectedItem};
use choices::{initial_lane_choices, next_lane_choice};
use std::rc::Rc;
use switchyard_api::scenario::{Binding, Policies, Step};
use switchyard_view::library;
use switchyard_view::race::{LANES_MAX, LANES_MIN, LaneChoice, lane_settings};
use switchyard_view::text::Text;

/// The tool for [`Ui::race`](crate::state::Ui::race).
#[derive(Default)]
pub struct RaceTool {
    /// The user's inputs as the lanes have them.
    inputs: Vec<Step>,
    /// The worker of the sweep in progress, if any.
    worker: Option<WorkerId>,
}

impl Tool for RaceTool {
    fn on_command(&mut self, command: &Command, common: &mut Common) -> bool {
        let Command::Race(request) = command else { return false };
        match (request, &mut common.ui_mut().race) {
            (RaceRequest::Open, _) => self.open(suitable_lanes(common), common),
            (RaceRequest::OpenAgainstExactLengths, _) => self.open(predictor_lanes(common), common),
            (_, None) => return true,
            (RaceRequest::Close, _) => common.end_comparisons(),
            (RaceRequest::ShowTab(tab), Some(race)) => race.tab = *tab,
            (RaceRequest::Sweep(request), Some(race)) => change_sweep(race, request),
            (RaceRequest::Lanes(request), Some(race)) => {
                if let Some(race) = with_changed_lanes(race.clone(), request, common) {
                    self.run_lanes(Race { sweep: SweepStatus::Idle, ..race }, common);
                }
            }
        }
        common.note_stale_address();
        true
    }

    fn on_answer(&mut self, answer: &Answer, common: &mut Common) -> bool {
        let message = match answer {
            Answer::Worker(worker, message) if self.worker == Some(*worker) => message,
            _ => return false,
        };
        let Some(race) = &mut common.ui_mut().race else { return false };
        match (message, &mut race.sweep) {
            (
                WorkerMessage::Progress(done, results),
                SweepStatus::Running { progress, curves, .. },
            ) => {
                *progress = *done;
                *curves = Rc::new(results.clone());
            }
            (WorkerMessage::Done(results), sweep) => {
                *sweep = SweepStatus::Done(Rc::new(results.clone()))
            }
            (WorkerMessage::Failed(error), sweep) => *sweep = SweepStatus::Failed(error.clone()),
            _ => return false,
        }
        true
    }

    fn before_frame(&mut self, common: &mut Common) {
        self.follow_run(common);
        self.follow_sweep(common);
    }
}

impl RaceTool {
    fn open(&mut self, choices: Vec<LaneChoice>, common: &mut Common) {
        common.end_comparisons();
        common.ui_mut().selected = SelectedItem::System;
        self.run_lanes(Race::new(choices), common);
    }

    /// Shows `race` with all of the user's inputs. If its lanes cannot start, shows the reason instead.
    fn run_lanes(&mut self, race: Race, common: &mut Common) {
        self.inputs = common.player.session().borrow().inputs().to_vec();
        if let Err(error) = common.player.begin_race(&race.lane_choices) {
            let title = common.ui.lang.translate_with(Text::RefusedAction, &[&error.to_string()]);
            common.ui_mut().banner = Some(Banner::error(title, String::new()));
            return;
        }
        let run_id = Some(common.player.run_id());
        common.ui_mut().race = Some(Race { run_id, ..race });
    }

    /// Runs the lanes again if the inputs have changed. Another scenario gets other lanes, or ends
    /// the race if it has no workload or no workers.
    fn follow_run(&mut self, common: &mut Common) {
        let Some(race) = common.ui.race.clone() else { return };
        if race.run_id.is_none() {
            // A link has brought the race, which is shown only if its lanes start.
            common.ui_mut().race = None;
            self.run_lanes(race, common);
        } else if race.run_id != Some(common.player.run_id()) {
            let view = common.player.view();
            // A workload shows as task classes, or as resilience metrics such as those of clients.
            let has_workload = !view.classes.is_empty() || view.metrics.resilience.is_some();
            common.end_comparisons();
            if has_workload && !view.workers.is_empty() {
                self.open(suitable_lanes(common), common);
            }
        } else if common.player.session().borrow().inputs() != self.inputs {
            self.run_lanes(Race { sweep: SweepStatus::Idle, ..race }, common);
        }
    }

    /// Starts a worker for a requested sweep, and ends one whose results are no longer awaited.
    fn follow_sweep(&mut self, common: &mut Common) {
        let status = common.ui.race.as_ref().map(|race| &race.sweep);
        let load_count = match status {
            Some(SweepStatus::Running { .. }) => return,
            Some(SweepStatus::Requested(count)) => Some(*count),
            _ => None,
        };
        if let Some(worker) = self.worker.take() {
            common.ask_job(Job::StopWorker(worker));
        }

        let Some(load_count) = load_count else { return };
        let Some(mut race) = common.ui.race.clone() else { return };
        race.sweep = match sweep_job(&race, load_count, common) {
            Ok(job) => {
                self.worker = Some(common.start_worker(job));
                SweepStatus::Running { load_count, progress: 0.0, curves: Rc::default() }
            }
            Err(error) => SweepStatus::Failed(error),
        };
        common.ui_mut().race = Some(race);
    }
}

/// Returns lanes that suit the scenario, starting from the policies that the user has chosen last.
fn suitable_lanes(common: &Common) -> Vec<LaneChoice> {
    let session = common.player.session().borrow();
    let mut scenario = session.scenario().clone();
    for step in session.inputs() {
        scenario.policies.apply_input(&step.input);
    }
    let builtin = common.ui.builtin_index.and_then(|index| library::builtins().nth(index));
    initial_lane_choices(&scenario, builtin.map(|(key, _)| key))
}

/// Returns a lane with exact task lengths and one with the current predictor, which show the cost
/// of its errors.
fn predictor_lanes(common: &Common) -> Vec<LaneChoice> {
    let current = LaneChoice::from_model(common.player.session().borrow().model());
    let exact = Policies { predict: Policies::default().predict, ..current.policies.clone() };
    vec![LaneChoice::new(exact, Vec::new()), current]
}

/// Returns `race` after `request`, or `None` if it has no such lane or no room for the change.
fn with_changed_lanes(mut race: Race, request: &LaneRequest, common: &Common) -> Option<Race> {
    let choices = &mut race.lane_choices;
    match request {
        LaneRequest::Add if choices.len() < LANES_MAX => choices.push(next_lane_choice(choices)),
        LaneRequest::Remove(index) if choices.len() > LANES_MIN && *index < choices.len() => {
            choices.remove(*index);
        }
        LaneRequest::Add | LaneRequest::Remove(_) => return None,
        LaneRequest::SetBinding(index, binding) => {
            let policies = &mut choices.get_mut(*index)?.policies;
            policies.binding = *binding;
            if *binding == Binding::Early {
                // Placement policies choose among nodes with free capacity, which only late binding
                // (dispatch from a central queue) considers.
                policies.place = Policies::default().place;
            }
        }
        LaneRequest::Set(index, input) => _ = choices.get_mut(*index)?.policies.apply_input(input),
        LaneRequest::UseMainPolicies(index) => {
            let policies = common.player.session().borrow().model().main_policies();
            choices.get_mut(*index)?.policies = policies;
        }
    }
    Some(race)
}

fn change_sweep(race: &mut Race, request: &SweepRequest) {
    match request {
        SweepRequest::Plan(plan) if *plan == race.sweep_plan => {}
        SweepRequest::Plan(plan) => {
            race.sweep_plan = *plan;
            race.sweep = SweepStatus::Idle;
        }
        SweepRequest::Start => race.sweep = SweepStatus::Requested(race.sweep_plan.points),
        SweepRequest::Cancel => {
            race.sweep = race.sweep.results().cloned().map_or(SweepStatus::Idle, SweepStatus::Done);
        }
    }
}

/// Returns the job that runs the lanes of `race` at the first `load_count` loads of its plan.
fn sweep_job(race: &Race, load_count: usize, common: &Common) -> Result<WorkerJob, String> {
    let mut loads = race.sweep_plan.loads()?;
    loads.truncate(load_count);
    let scenario = common.player.session().borrow().to_scenario();
    Ok(WorkerJob::Sweep {
        settings: lane_settings(&scenario, &race.lane_choices),
        scenario: Box::new(scenario),
        rhos: loads,
        seeds: race.sweep_plan.seeds,
        language: common.ui.lang,
    })
}
