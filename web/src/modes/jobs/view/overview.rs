//! The top of the job table: the choice of the scheduling method, and its Gantt chart across the
//! whole page.

use super::{chart, rules, short_and_full_name};
use crate::modes::jobs::state::{JobTable, JobsRequest, RESUME_PERIODIC};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::setting::select;
use switchyard_api::jobs::{JobSet, SchedulingMethod, Solution};
use switchyard_view::text::Text;
use yew::{Html, html};

/// Renders a button for each method in `solutions`, and the chart of the chosen one with its rules.
/// A phone has a menu instead of the buttons. An `obstacle` to the answer takes the place of the
/// chart. With `is_guessed`, a warning follows the chart.
pub(super) fn overview(
    scene: &Scene,
    jobs: &JobTable,
    set: &JobSet,
    solutions: &[(SchedulingMethod, Option<&Solution>)],
    obstacle: Option<String>,
    is_guessed: bool,
) -> Html {
    let chosen = jobs.method;
    let choose = |method| Command::to_mode(JobsRequest::ChooseMethod(method));
    let button = |(method, _): &(SchedulingMethod, _)| {
        let [name, full_name] = short_and_full_name(*method).map(|text| scene.translate(text));
        html! {
            <button class="plain boxed" data-testid={format!("jobs-choose-{}", method.key())} aria-pressed={(*method == chosen).to_string()}
                title={full_name} onclick={scene.command_callback(choose(*method))}>{ name }</button>
        }
    };
    let options: Vec<_> = solutions
        .iter()
        .map(|(method, _)| (method.key(), scene.translate(short_and_full_name(*method)[0])))
        .collect();
    let on_change = filter_callback(&scene.emit, move |key: String| {
        SchedulingMethod::ALL.into_iter().find(|method| method.key() == key).map(choose)
    });

    let solution = solutions.iter().find(|(method, _)| *method == chosen);
    let open_periodic =
        Command::to_mode(JobsRequest::SetPeriodic(Some(RESUME_PERIODIC.to_owned())));
    let label = scene.translate(Text::JobsMethod);
    html! {
        <div class="jobs-overview" id="jobs-overview" tabindex="-1">
            <div class="jobs-heading">
                <h2>{ scene.translate(Text::JobsTitle) }</h2>
                <button class="link" data-testid="jobs-periodic" onclick={scene.command_callback(open_periodic)}>{ scene.translate(Text::JobsPeriodic) }</button>
            </div>
            <div class="jobs-methods" role="group" aria-label={label}>{ for solutions.iter().map(button) }</div>
            <label><span class="unseen">{ label }</span>{ select("jobs-method", &options, chosen.key(), "", &on_change) }</label>
            <div class="jobs-gantt" data-testid="jobs-gantt">
                <div role="status" data-testid="jobs-conflict">
                    if let Some((kind, sentence)) = jobs.open_rule() {
                        { rules::open_rule(scene, jobs, kind, sentence) }
                    } else if let Some(obstacle) = &obstacle {
                        <p class="jobs-obstacle">{ obstacle }</p>
                    }
                </div>
                if let (Some((_, Some(solution))), None) = (solution, &obstacle) {
                    { chart::wide_strips(scene, set, solution) }
                }
            </div>
            if jobs.open_rule().is_none() {
                { rules::in_force(scene, jobs) }
            }
            <div class="pasted-warning" role="status" data-testid="pasted-warning">
                if is_guessed && obstacle.is_none() { <p>{ scene.translate(Text::JobsPastedGuess) }</p> }
            </div>
        </div>
    }
}
