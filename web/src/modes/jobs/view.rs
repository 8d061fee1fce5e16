//! The job table for textbook CPU scheduling problems. Each keystroke updates a Gantt chart with
//! waiting times, and a comparison of the same jobs under the other disciplines.
//!
//! The view replaces the animated diagram of the cluster and its panels. The page's run is the run
//! of these jobs under the chosen discipline, so links and exports work as for any other run.

mod chart;
mod explanation;
mod grid;
mod metrics;
mod overview;
mod pasted;
mod periodic;
mod rules;
mod settings;
mod practice;

use crate::modes::jobs::clock::Origin;
use crate::modes::jobs::practice::PracticeRequest;
use crate::modes::jobs::state::{JobTable, JobsRequest};
use crate::state::{self, Command, Scene};
use crate::widgets::icons::icon;
use crate::widgets::stylesheet;
use chart::Axis;
use metrics::Metric;
use switchyard_api::jobs::table::{self, format_micros};
use switchyard_api::jobs::{FeedbackLevel, JobSet, SchedulingMethod, Settings, Solution};
use switchyard_navigation::SiteSection;
use switchyard_view::numbers::NO_VALUE;
use switchyard_view::text::{Lang, Text};
use yew::{Html, classes, html};

/// Returns the textbook's short name for `method`, followed by its full name.
pub fn short_and_full_name(method: SchedulingMethod) -> [Text; 2] {
    match method {
        SchedulingMethod::Hrrn => [Text::JobsHrrn, Text::JobsHrrnLong],
        SchedulingMethod::Feedback => [Text::JobsMlfq, Text::JobsMlfqLong],
        SchedulingMethod::Multilevel => [Text::JobsMlq, Text::JobsMlqLong],
        SchedulingMethod::Lrtf => [Text::JobsLrtf, Text::JobsLrtfLong],
        SchedulingMethod::Fcfs => [Text::JobsFcfs, Text::JobsFcfsLong],
        SchedulingMethod::Sjf => [Text::JobsSjf, Text::JobsSjfLong],
        SchedulingMethod::Srtf => [Text::JobsSrtf, Text::JobsSrtfLong],
        SchedulingMethod::RoundRobin => [Text::JobsRr, Text::JobsRrLong],
        SchedulingMethod::Priority => [Text::JobsByPriority, Text::JobsByPriorityLong],
        SchedulingMethod::PreemptivePriority => [Text::JobsPreemptive, Text::JobsPreemptiveLong],
        SchedulingMethod::Edf => [Text::JobsEdf, Text::JobsEdfLong],
    }
}

/// Returns the subtitle for `method`: the setting that determines its chart, such as the quantum.
pub fn setting_summary(lang: Lang, method: SchedulingMethod, settings: &Settings) -> String {
    let rules = settings;
    match method {
        SchedulingMethod::Feedback | SchedulingMethod::Multilevel => {
            lang.translate_with(Text::JobsLevelsOf, &[&FeedbackLevel::format_all(&settings.levels)])
        }
        SchedulingMethod::Sjf | SchedulingMethod::Srtf if settings.next_burst => {
            lang.translate(Text::JobsByNextBurst).to_owned()
        }
        SchedulingMethod::RoundRobin => {
            lang.translate_with(Text::JobsQuantumOf, &[&format_micros(rules.quantum.0)])
        }
        SchedulingMethod::PreemptivePriority if settings.equals_take_turns => {
            let [order, quantum] = [SchedulingMethod::Priority, SchedulingMethod::RoundRobin]
                .map(|it| setting_summary(lang, it, settings));
            format!("{order}{}{quantum}", lang.pick(", ", "，"))
        }
        SchedulingMethod::Priority | SchedulingMethod::PreemptivePriority => lang
            .translate(if rules.larger_first {
                Text::JobsLargerFirst
            } else {
                Text::JobsSmallerFirst
            })
            .to_owned(),
        _ => String::new(),
    }
}

/// Renders the button that restores the table that practice mode replaced.
fn restore_button(scene: &Scene, jobs: &JobTable) -> Html {
    html! {
        if jobs.rows_before_practice.is_some() {
            <button class="plain boxed" data-testid="jobs-restore" onclick={scene.command_callback(Command::to_mode(JobsRequest::Restore))}>{ scene.translate(Text::JobsRestore) }</button>
        }
    }
}

/// Renders the job table with its results, the practice view, or the periodic tasks.
pub fn jobs(scene: &Scene, jobs: &JobTable) -> Html {
    let (title, content) = match (&jobs.periodic, &jobs.practice) {
        (Some(address), _) => (
            Text::JobsPeriodic,
            html! { <periodic::PeriodicTasks address={address.clone()} lang={scene.ui.lang} emit={scene.emit.clone()} /> },
        ),
        (None, Some(practice)) => (Text::PracticeTitle, practice::practice(scene, jobs, practice)),
        (None, None) => (Text::JobsTitle, solution_view(scene, jobs)),
    };
    html! {
        <section class="jobs" id="stage" data-testid="jobs-view" aria-label={scene.translate(title)} tabindex="-1">
            <stylesheet::Stylesheet text={include_str!("style.css")} />
            { content }
        </section>
    }
}

fn solution_view(scene: &Scene, jobs: &JobTable) -> Html {
    let set = jobs.job_set();
    let lang = scene.ui.lang;
    // The chosen method keeps its button while it waits for its column.
    let solutions: Vec<_> = SchedulingMethod::ALL
        .into_iter()
        .filter(|method| method.applies_to(&set.jobs) || *method == jobs.method)
        .map(|method| (method, jobs.solutions.solution(method)))
        .collect();
    let chosen = jobs.solutions.solution(jobs.method);
    let obstacle = jobs
        .describe_missing_input(lang)
        .or_else(|| jobs.solutions.describe_obstacle(jobs.method, lang));

    let end = solutions
        .iter()
        .filter_map(|(_, solution)| Some((*solution)?.schedule.end()))
        .max()
        .unwrap_or_default();
    let axis = Axis::new(set.first_arrival(), end);

    let pasted = jobs.pasted.as_ref().map(|pasted| (pasted, pasted.question()));
    // The chart leaves out a row without a burst.
    let is_partial = set.jobs.len() < jobs.rows.len();
    let is_guessed = pasted.as_ref().is_some_and(|(pasted, question)| {
        question.table.has_doubts || pasted.is_truncated() || is_partial
    });
    // The results keep their space, so that the settings below them stay under the user's finger.
    let is_withheld = jobs.describe_unreadable(lang).is_some();
    let origin = Origin::from_rows(&jobs.rows);

    html! {
        <>
            { overview::overview(scene, jobs, &set, &solutions, obstacle, is_guessed) }
            if let Some((pasted, question)) = &pasted {
                { pasted::pasted(scene, pasted, &question.table) }
            }
            <div class="jobs-given">
                { grid::grid(scene, jobs) }
                { settings::settings(scene, jobs, &set, &SchedulingMethod::ALL) }
                { further_actions(scene, jobs) }
            </div>
            if !set.jobs.is_empty() {
                <div class={classes!("jobs-found", is_withheld.then_some("withheld"))}>
                    { answer_actions(scene) }
                    if let Some(solution) = chosen {
                        { chart::chart(scene, &set, jobs.method, solution, &axis, origin) }
                        { chart::totals(scene, &set, solution) }
                        { chart::formulas(scene, &set) }
                    }
                    { comparison_table(scene, jobs, &set, &solutions, &axis) }
                </div>
            }
        </>
    }
}

fn button(scene: &Scene, id: &'static str, label: Text, command: Command) -> Html {
    html! { <button class="plain boxed" data-testid={id} onclick={scene.command_callback(command)}>{ scene.translate(label) }</button> }
}

/// Renders the buttons that share, export or play the answer.
fn answer_actions(scene: &Scene) -> Html {
    html! {
        <div class="jobs-files jobs-answer-actions">
            { button(scene, "jobs-link", Text::JobsLink, Command::Share) }
            { button(scene, "jobs-picture", Text::JobsPicture, Command::ToggleDialog(state::Dialog::Export)) }
            { button(scene, "jobs-copy", Text::JobsCopy, Command::to_mode(JobsRequest::Copy)) }
            <button class="plain boxed" data-testid="jobs-watch" onclick={scene.command_callback(Command::to_mode(JobsRequest::Close))}>
                { icon("play") }{ scene.translate(Text::JobsWatch) }</button>
        </div>
    }
}

/// Renders the ways to practice and to homework.
fn further_actions(scene: &Scene, jobs: &JobTable) -> Html {
    let link = |key: &'static str, label: Text, url: String| {
        html! { <a data-testid={key} href={url} target="_blank">{ scene.translate(label) }</a> }
    };
    // Practice begins with seed 1 and without I/O.
    html! {
        <div class="jobs-files">
            { button(scene, "jobs-practice", Text::PracticeBegin, Command::to_mode(JobsRequest::Practice(PracticeRequest::Begin(1, false)))) }
            { restore_button(scene, jobs) }
            if jobs.describe_unreadable(scene.ui.lang).is_none() {
                { link("jobs-homework", Text::JobsHomework, homework_url(scene.ui.lang, jobs)) }
            }
            { link("jobs-timestamps", Text::JobsTimestamps, section_url(SiteSection::Homework, scene.ui.lang, "events.html")) }
        </div>
    }
}

fn section_url(section: SiteSection, lang: Lang, file: &str) -> String {
    format!("../{}", section.relative_url(lang).replace("index.html", file))
}

/// Returns the URL of the teachers' homework page with this table filled in. See
/// `static/teach/homework.js`.
fn homework_url(lang: Lang, jobs: &JobTable) -> String {
    let set = jobs.job_set();
    let rows: Vec<_> =
        table::job_set_rows(&set).iter().map(|row| row.join("\t").trim_end().to_owned()).collect();
    let rows: String = rows.join("\n").bytes().map(|byte| format!("%{byte:02X}")).collect();
    let page = section_url(SiteSection::Guide, lang, "homework.html");
    let Settings {
        quantum,
        arrival_first,
        larger_first,
        next_burst,
        preempted_to_back,
        equals_take_turns,
        cpus,
        memory_limit,
        admission,
        ..
    } = jobs.settings;
    // By default, sheets count I/O as waiting, unlike this table.
    let ratio_without_io = set.has_io() && !jobs.settings.io_counts_as_waiting;
    let policy = jobs.method.key();
    let quantum = format_micros(quantum.0);
    let switch = format_micros(jobs.settings.context_switch.0);
    let levels = FeedbackLevel::format_all(&jobs.settings.levels).replace(' ', "+");
    format!(
        "{page}#table={rows}&policies={policy}&quantum={quantum}&preemptedFirst={}&largerFirst={larger_first}\
         &contextSwitch={switch}&nextBurst={next_burst}&preemptedToBack={preempted_to_back}&levels={levels}\
         &equalsTakeTurns={equals_take_turns}&ratioWithoutIo={ratio_without_io}\
         &cpus={cpus}&memoryLimit={}&admission={}",
        !arrival_first,
        memory_limit.map(|limit| limit.to_string()).unwrap_or_default(),
        admission.key()
    )
}

/// Renders a row for each discipline, with its schedule as a strip and its averages. Clicking a row
/// shows its full chart.
fn comparison_table(
    scene: &Scene,
    jobs: &JobTable,
    set: &JobSet,
    solutions: &[(SchedulingMethod, Option<&Solution>)],
    axis: &Axis,
) -> Html {
    let mean_waiting = |solution: &Solution| solution.schedule.mean(|job| job.waiting);
    let min_waiting = solutions
        .iter()
        .filter_map(|(_, solution)| solution.map(mean_waiting))
        .fold(f64::MAX, f64::min);
    let is_complete = jobs.solutions.is_complete();

    let row = |(method, solution): &(SchedulingMethod, Option<&Solution>)| {
        let [name, full_name] = short_and_full_name(*method);
        let current = *method == jobs.method;
        let schedule = solution.map(|solution| &solution.schedule);
        let mean = |metric: Metric| {
            let missing = if jobs.solutions.is_pending(*method) { "…" } else { NO_VALUE };
            schedule.map_or(missing.to_owned(), |schedule| metric.format_mean(set, schedule))
        };
        let best = is_complete
            && solution.is_some_and(|solution| mean_waiting(solution) <= min_waiting + 1e-9);
        // The row also takes the clicks of its button, which serves the keyboard.
        let choose = scene.command_callback(Command::to_mode(JobsRequest::ChooseMethod(*method)));
        let key = method.key();
        html! {
            <tr {key} class={classes!(current.then_some("chosen"), best.then_some("least"))} data-testid={format!("jobs-{key}")} onclick={choose}>
                <th scope="row">
                    <button class="link" aria-pressed={current.to_string()} title={scene.translate(full_name)}>{ scene.translate(name) }</button>
                    <small>{ setting_summary(scene.ui.lang, *method, &jobs.settings) }</small>
                </th>
                <td class="jobs-strip">
                    if let Some(solution) = solution {
                        { for solution.bars_by_cpu().iter().map(|bars| chart::strip(set, bars, axis)) }
                    } else if *method == SchedulingMethod::Multilevel {
                        <small>{ set.conflict(*method, scene.ui.lang) }</small>
                    }
                </td>
                <td data-label={scene.translate(Text::JobsEnd)}>{ schedule.map(|schedule| format_micros(schedule.end().0)) }</td>
                { chart::metric_cells(scene, &mean, None) }
            </tr>
        }
    };

    html! {
        <table class="jobs-table jobs-compare" aria-busy={(!is_complete).then_some("true")}>
            <caption><strong>{ scene.translate(Text::JobsCompare) }</strong><span class="soft">{ scene.translate(Text::JobsCompareHint) }</span></caption>
            { chart::table_head(scene, set, None) }
            <tbody>{ for solutions.iter().map(row) }</tbody>
        </table>
    }
}

/// Returns the cells of the results: the headings, a row for each job, and the averages.
pub fn result_rows(lang: Lang, jobs: &JobTable) -> Option<Vec<Vec<String>>> {
    let set = jobs.job_set();
    let schedule = &jobs.solutions.solution(jobs.method)?.schedule;
    let translate = |text| lang.translate(text).to_owned();

    let head = [Text::JobsJob, Text::JobsArrival, Text::JobsBurst, Text::JobsEnd].map(translate);
    let mut rows = vec![[head, Metric::ALL.map(|metric| translate(metric.name()))].concat()];
    for (job, times) in set.jobs.iter().zip(&schedule.times) {
        let mut row = vec![job.name.clone()];
        row.extend([job.arrival.0, job.burst.0, times.end.0].map(format_micros));
        row.extend(Metric::ALL.map(|metric| metric.format_value(job, times)));
        rows.push(row);
    }

    let mut means = vec![translate(Text::JobsAverage), String::new(), String::new(), String::new()];
    means.extend(Metric::ALL.map(|metric| metric.format_mean(&set, schedule)));
    rows.push(means);
    Some(rows)
}
