//! The table in which jobs are typed, and what becomes of them at every keystroke: a Gantt chart with waiting times, and the
//! same jobs under the other disciplines.
//!
//! It stands where the stage and the panels stood. The run of the page is the run of these jobs under the chosen discipline,
//! so that its link, its figures and its data are those of any run.

mod chart;
mod grid;

use crate::action::Command;
use crate::figures::short;
use crate::icons::icon;
use crate::text::{Lang, Text};
use crate::ui::Scene;
use chart::Axis;
use switchyard::clock::Duration;
use switchyard::jobs::table::{self, Column, Fault, Row};
use switchyard::jobs::{Discipline, Plan, Rules, Schedule, Times};
use switchyard::scenario::Scenario;
use yew::{Html, classes, html};

/// What was typed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Jobs {
    /// The cells.
    pub rows: Vec<Row>,
    /// The quantum as it was typed.
    pub quantum: String,
    /// The discipline whose chart is shown.
    pub discipline: Discipline,
    /// What textbooks settle differently.
    pub rules: Rules,
}

/// A wish about the table.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JobsWish {
    /// Shows the table: with the jobs that run, or with an example.
    Open,
    /// Shows the run of the jobs on the stage.
    Close,
    /// Another text in a cell.
    Type(usize, Column, String),
    /// A text was pasted into a cell: rows from there on.
    Paste(usize, String),
    /// Takes a row away.
    Remove(usize),
    /// Takes all rows away.
    Clear,
    /// Shows the chart of another discipline.
    Choose(Discipline),
    /// Another quantum.
    Quantum(String),
    /// Whether an arrival stands before who was just interrupted.
    ArrivalFirst(bool),
    /// Whether the larger priority goes first.
    LargerFirst(bool),
    /// Copies the results as a table.
    Copy,
}

impl Jobs {
    /// The table of a plan.
    #[must_use]
    pub fn of(plan: &Plan) -> Self {
        let quantum = table::number(plan.rules.quantum.0);
        Self { rows: table::rows(plan), quantum, discipline: plan.discipline, rules: plan.rules }
    }

    /// The jobs of a scenario that such a table made.
    #[must_use]
    pub fn of_scenario(scenario: &Scenario, rules: &str) -> Option<Self> {
        Plan::of(scenario, table::rules_of(rules)).map(|plan| Self::of(&plan))
    }

    /// Five jobs that every discipline treats differently.
    #[must_use]
    pub fn example() -> Self {
        let rows = ["P1 0 8 3", "P2 1 4 1", "P3 2 9 4", "P4 3 5 2", "P5 4 2 5"];
        let rules = Rules { quantum: Duration::from_secs(3), ..Rules::default() };
        let empty = Self::of(&Plan { discipline: Discipline::Srtf, rules, ..Plan::default() });
        Self { rows: table::pasted(&rows.join("\n")), ..empty }
    }

    /// The jobs that can run, and the place of each one's row.
    #[must_use]
    pub fn plan(&self) -> (Plan, Vec<usize>) {
        let (places, jobs) = table::read(&self.rows).jobs.into_iter().unzip();
        (Plan { jobs, discipline: self.discipline, rules: self.rules }, places)
    }

    /// Changes the table; what is not about it is left to the page.
    pub fn change(&mut self, wish: JobsWish) {
        match wish {
            JobsWish::Type(place, column, text) => {
                self.reach(place);
                if let Some(row) = self.rows.get_mut(place) {
                    row[column.place()] = text;
                }
            }
            JobsWish::Paste(place, text) => {
                let pasted = table::pasted(&text);
                self.rows.truncate(place);
                self.rows.extend(pasted);
            }
            JobsWish::Remove(place) if place < self.rows.len() => {
                self.rows.remove(place);
            }
            JobsWish::Clear => self.rows.clear(),
            JobsWish::Choose(discipline) => self.discipline = discipline,
            JobsWish::Quantum(text) => {
                if let Some(quantum) = table::micros(&text).filter(|quantum| *quantum > 0) {
                    self.rules.quantum = Duration(quantum);
                }
                self.quantum = text;
            }
            JobsWish::ArrivalFirst(first) => self.rules.arrival_first = first,
            JobsWish::LargerFirst(first) => self.rules.larger_first = first,
            _ => {}
        }
        self.rows.truncate(switchyard::jobs::JOBS_MAX);
        while self.rows.last().is_some_and(|row| row.iter().all(String::is_empty)) {
            self.rows.pop();
        }
    }

    fn reach(&mut self, place: usize) {
        if self.rows.len() <= place {
            self.rows.resize(place + 1, Row::default());
        }
    }
}

/// What textbooks call a discipline, and what that stands for.
#[must_use]
pub fn names(discipline: Discipline) -> [Text; 2] {
    match discipline {
        Discipline::Fcfs => [Text::JobsFcfs, Text::JobsFcfsLong],
        Discipline::Sjf => [Text::JobsSjf, Text::JobsSjfLong],
        Discipline::Srtf => [Text::JobsSrtf, Text::JobsSrtfLong],
        Discipline::RoundRobin => [Text::JobsRr, Text::JobsRrLong],
        Discipline::Priority => [Text::JobsByPriority, Text::JobsByPriorityLong],
        Discipline::PreemptivePriority => [Text::JobsPreemptive, Text::JobsPreemptiveLong],
        Discipline::Edf => [Text::JobsEdf, Text::JobsEdfLong],
    }
}

/// What stands small below a discipline's name: the choice that decides its chart.
#[must_use]
pub fn rule_of(lang: Lang, discipline: Discipline, rules: &Rules) -> String {
    match discipline {
        Discipline::RoundRobin => lang.fill(Text::JobsQuantumOf, &[&table::number(rules.quantum.0)]),
        Discipline::Priority | Discipline::PreemptivePriority => {
            lang.say(if rules.larger_first { Text::JobsLargerFirst } else { Text::JobsSmallerFirst }).to_owned()
        }
        _ => String::new(),
    }
}

/// A figure of the table.
#[must_use]
pub fn figure(time: Duration) -> String {
    short(time.as_secs_f64(), 2)
}

/// The view.
#[inline(never)]
pub fn jobs(scene: &Scene, jobs: &Jobs) -> Html {
    let (plan, places) = jobs.plan();
    let schedule = |discipline| Plan { discipline, ..plan.clone() }.schedule().ok().flatten();
    let shown: Vec<_> = Discipline::ALL
        .into_iter()
        .filter(|discipline| discipline.suits(&plan.jobs))
        .map(|one| (one, schedule(one)))
        .collect();
    let chosen = shown.iter().find(|(one, _)| *one == jobs.discipline).and_then(|(_, schedule)| schedule.as_ref());
    let end = shown.iter().filter_map(|(_, schedule)| Some(schedule.as_ref()?.end())).max().unwrap_or_default();
    let axis = Axis::to(end);
    html! {
        <section class="jobs" id="stage" data-testid="jobs-view" aria-label={scene.say(Text::JobsTitle)} tabindex="-1">
            <crate::rules::Rules text={include_str!("../../static/jobs.css")} />
            <div class="jobs-given">
                <h2>{ scene.say(Text::JobsTitle) }</h2>
                { grid::grid(scene, jobs) }
                { grid::rules(scene, jobs, &plan) }
                { files(scene) }
            </div>
            if plan.jobs.is_empty() {
                <p class="jobs-none soft">{ scene.say(Text::JobsNone) }</p>
            } else {
                <div class="jobs-found">
                    if let Some(schedule) = chosen {
                        { chart::chart(scene, &plan, &places, schedule, &axis) }
                        { chart::formulas(scene) }
                    } else {
                        <p class="jobs-none" role="status">{ scene.say(Text::JobsTooMany) }</p>
                    }
                    { compare(scene, jobs, &plan, &places, &shown, &axis) }
                </div>
            }
        </section>
    }
}

fn files(scene: &Scene) -> Html {
    let button = |key: &'static str, label: Text, command: Command| {
        html! { <button class="plain boxed" data-testid={key} onclick={scene.on(command)}>{ scene.say(label) }</button> }
    };
    html! {
        <div class="jobs-files">
            { button("jobs-link", Text::JobsLink, Command::Share) }
            { button("jobs-picture", Text::JobsPicture, Command::Lay(crate::ui::Sheet::Export)) }
            { button("jobs-copy", Text::JobsCopy, Command::Jobs(JobsWish::Copy)) }
            <button class="plain boxed" data-testid="jobs-watch" onclick={scene.on(Command::Jobs(JobsWish::Close))}>
                { icon("play") }{ scene.say(Text::JobsWatch) }</button>
        </div>
    }
}

/// The same jobs under each discipline: its strip, its averages. A click shows its chart.
fn compare(
    scene: &Scene,
    jobs: &Jobs,
    plan: &Plan,
    places: &[usize],
    shown: &[(Discipline, Option<Schedule>)],
    axis: &Axis,
) -> Html {
    let least = shown
        .iter()
        .filter_map(|(_, schedule)| Some(schedule.as_ref()?.mean(|job| job.waiting)))
        .fold(f64::MAX, f64::min);
    let row = |(discipline, schedule): &(Discipline, Option<Schedule>)| {
        let [name, long] = names(*discipline);
        let current = *discipline == jobs.discipline;
        let mean =
            |of: fn(&Times) -> Duration| schedule.as_ref().map_or("–".to_owned(), |one| short(one.mean(of), 2));
        let best = schedule.as_ref().is_some_and(|one| one.mean(|job| job.waiting) <= least + 1e-9);
        let choose = scene.on(Command::Jobs(JobsWish::Choose(*discipline)));
        let key = discipline.key();
        html! {
            <tr {key} class={classes!(current.then_some("chosen"))} data-testid={format!("jobs-{key}")}>
                <th scope="row">
                    <button class="link" aria-pressed={current.to_string()} title={scene.say(long)} onclick={choose.clone()}>{ scene.say(name) }</button>
                    <small>{ rule_of(scene.ui.lang, *discipline, &jobs.rules) }</small>
                </th>
                <td class="jobs-strip" onclick={choose}>
                    if let Some(schedule) = schedule { { chart::strip(plan, places, schedule, axis) } }
                </td>
                <td class={classes!("main", best.then_some("least"))} data-label={scene.say(Text::JobsWaiting)}>{ mean(|job| job.waiting) }</td>
                <td data-label={scene.say(Text::JobsTurnaround)}>{ mean(|job| job.turnaround) }</td>
                <td data-label={scene.say(Text::JobsResponse)}>{ mean(|job| job.response) }</td>
            </tr>
        }
    };
    html! {
        <table class="jobs-table jobs-compare">
            <caption><strong>{ scene.say(Text::JobsCompare) }</strong><span class="soft">{ scene.say(Text::JobsCompareHint) }</span></caption>
            { chart::head(scene, None) }
            <tbody>{ for shown.iter().map(row) }</tbody>
        </table>
    }
}

/// What is wrong with a cell, in words.
fn fault(lang: Lang, fault: Fault) -> &'static str {
    lang.say(match fault {
        Fault::NoNumber => Text::JobsNoNumber,
        Fault::NoBurst => Text::JobsNoBurst,
        Fault::NotWhole => Text::JobsNotWhole,
        Fault::TooEarly => Text::JobsTooEarly,
    })
}

/// The results as a table for spreadsheets and documents: a row for each job, and the averages.
#[must_use]
pub fn copied(lang: Lang, jobs: &Jobs) -> Option<String> {
    let (plan, _) = jobs.plan();
    let schedule = plan.schedule().ok()??;
    let head = [
        Text::JobsJob,
        Text::JobsArrival,
        Text::JobsBurst,
        Text::JobsEnd,
        Text::JobsWaiting,
        Text::JobsTurnaround,
        Text::JobsResponse,
    ];
    let mut lines = vec![head.map(|text| lang.say(text).to_owned()).join("\t")];
    for (job, times) in plan.jobs.iter().zip(&schedule.times) {
        let figures = [job.arrival.0, job.burst.0, times.end.0, times.waiting.0, times.turnaround.0, times.response.0];
        lines.push(format!("{}\t{}", job.name, figures.map(table::number).join("\t")));
    }
    let means =
        [schedule.mean(|job| job.waiting), schedule.mean(|job| job.turnaround), schedule.mean(|job| job.response)];
    lines.push(format!("{}\t\t\t\t{}", lang.say(Text::JobsAverage), means.map(|mean| short(mean, 2)).join("\t")));
    Some(lines.join("\n"))
}
