//! Tests of periodic tasks in the simulator: against the analysis, in practice and as homework.

use serde_json::json;
use switchyard_base::rng::Rng;
use switchyard_questions::periodic::page::{self, PlanOptions, ReportOptions};
use switchyard_questions::periodic::practice::{self, CheckOptions, QuestionOptions};
use switchyard_questions::periodic::{
    Analysis, Outcome, PastedTasks, Plan, Policy, Schedule, Task, UNIT, Verdict, WorstCase,
    hyperperiod, sheets,
};
use switchyard_questions::sheet::SheetOrder;
use switchyard_teaching::homework::{Homework, HomeworkOptions, HomeworkSubject};
use switchyard_teaching::jobs::periodic::simulate;
use switchyard_teaching::markup::Lang;

const TABLE: &str = "Task\tPeriod\tWCET\tDeadline\nT1\t5\t2\t5\nT2\t7\t2\t7\nT3\t12\t2\t10";

fn plan(text: &str, policy: Policy, until: &str) -> Plan {
    let mut rows = PastedTasks::read(text, Lang::En).rows;
    // Given priorities follow the table's order, unless the table has them.
    for (index, [.., priority]) in rows.iter_mut().enumerate() {
        if priority.is_empty() {
            *priority = index.to_string();
        }
    }
    let options = PlanOptions { rows, policy, until: until.to_owned(), lang: Lang::En };
    page::plan(&options).unwrap().plan.unwrap()
}

fn run(plan: Plan) -> Schedule {
    let bars = simulate(&plan).unwrap();
    Schedule::new(plan, &bars)
}

fn verdict(plan: Plan) -> Verdict {
    Verdict::new(&Analysis::new(&plan.tasks, plan.policy), &run(plan), Lang::En)
}

/// Draws 2 to 4 tasks that start together, with a utilisation of at most 1 and a hyperperiod of at
/// most 60. Deadlines may be shorter or longer than periods.
fn random_tasks(seed: u64) -> Vec<Task> {
    const PERIODS: [u64; 8] = [3, 4, 5, 6, 10, 12, 15, 20];
    let mut rng = Rng::stream(seed, "tasks");
    loop {
        let mut tasks = Vec::new();
        for index in 0..2 + rng.below(3) {
            let period = PERIODS[rng.below(8) as usize];
            let wcet = 1 + rng.below(period * 2 / 3);
            let deadline = if rng.below(3) == 0 { period } else { wcet + rng.below(period + 2) };
            let [period, wcet, deadline] = [period, wcet, deadline].map(|time| time * UNIT);
            tasks.push(Task {
                name: format!("T{index}"),
                period,
                wcet,
                deadline,
                ..Task::default()
            });
        }
        let work: u64 = tasks.iter().map(|task| 60 * task.wcet / task.period).sum();
        if (42..=60).contains(&work) {
            return tasks;
        }
    }
}

fn run_hyperperiod(tasks: &[Task], policy: Policy) -> Schedule {
    run(Plan { tasks: tasks.to_vec(), policy, horizon: hyperperiod(tasks).unwrap() })
}

fn worst_response(schedule: &Schedule, task: usize) -> u128 {
    let jobs = schedule.jobs.iter().filter(|job| job.release.task == task);
    jobs.filter_map(|job| job.response()).max().unwrap().into()
}

#[test]
fn response_time_analysis_agrees_with_the_simulated_worst_case() {
    let mut untied_sets = 0;
    let mut busy_periods = 0;
    let mut seed = 0;
    while untied_sets < 1_000 {
        seed += 1;
        let tasks = random_tasks(seed);
        let policy = Policy::ALL[seed as usize % 2];
        let schedule = run_hyperperiod(&tasks, policy);
        let analysis = Analysis::new(&tasks, policy);

        for response in &analysis.responses {
            let simulated = worst_response(&schedule, response.task);
            let WorstCase::Bounded(worst) = response.worst else {
                panic!("seed {seed}: {tasks:?}")
            };
            if response.is_tied {
                assert!(simulated <= worst, "seed {seed}: {tasks:?}");
            } else {
                assert_eq!(simulated, worst, "seed {seed}: {tasks:?}");
            }
            busy_periods += usize::from(response.jobs.len() > 1);
        }
        if analysis.bounds.is_some_and(|it| it.passes() || it.passes_hyperbolic() == Some(true)) {
            assert_eq!(schedule.first_miss(), None, "seed {seed}: {tasks:?}");
        }
        untied_sets += usize::from(analysis.responses.iter().all(|response| !response.is_tied));
    }
    assert!(busy_periods > 50, "only {busy_periods} responses outlast their period");
}

#[test]
fn with_offsets_the_analysis_is_an_upper_bound() {
    for seed in 0..200 {
        let mut tasks = random_tasks(seed);
        let mut rng = Rng::stream(seed, "offsets");
        for task in &mut tasks {
            task.offset = rng.below(4) * UNIT;
        }
        let policy = Policy::ALL[seed as usize % 2];
        let schedule = run(Plan { tasks: tasks.clone(), policy, horizon: 124 * UNIT });
        for response in Analysis::new(&tasks, policy).responses {
            let WorstCase::Bounded(worst) = response.worst else { panic!("seed {seed}") };
            assert!(worst_response(&schedule, response.task) <= worst, "seed {seed}: {tasks:?}");
        }
    }
}

#[test]
fn the_verdict_for_edf_and_least_laxity_agrees_with_the_simulated_misses() {
    let mut misses = 0;
    for seed in 0..1_250 {
        let tasks = random_tasks(seed);
        let policy = if seed < 1_000 { Policy::Edf } else { Policy::LeastLaxity };
        let is_missed = run_hyperperiod(&tasks, policy).first_miss().is_some();
        let expected = if is_missed { Outcome::Missed } else { Outcome::Met };
        assert_eq!(Analysis::new(&tasks, policy).outcome, expected, "seed {seed}: {tasks:?}");
        misses += usize::from(is_missed);
    }
    assert!((100..1_000).contains(&misses), "{misses} sets miss a deadline");
}

#[test]
fn under_rate_monotonic_the_third_task_ends_at_its_deadline() {
    let schedule = run(plan(TABLE, Policy::RateMonotonic, ""));
    assert_eq!(schedule.jobs[2].runs, [(4 * UNIT, 5 * UNIT), (9 * UNIT, 10 * UNIT)]);
    assert_eq!(verdict(schedule.plan).outcome, Outcome::Met);
}

#[test]
fn the_rule_of_zero_laxity_switches_as_in_the_textbook() {
    let schedule = run(plan("A 20 10\nB 50 25", Policy::ZeroLaxity, "80"));
    let runs = schedule.jobs.iter().flat_map(|job| &job.runs);
    let mut starts: Vec<_> = runs.map(|(start, _)| start / UNIT).collect();
    starts.sort_unstable();
    assert_eq!(starts, [0, 10, 30, 40, 45, 55, 70]);
}

#[test]
fn the_rule_of_zero_laxity_can_miss_what_edf_meets() {
    // C keeps the CPU until A and B both have no laxity left.
    let table = "A 20 2 6 1\nB 20 2 6 1\nC 20 10";
    assert_eq!(verdict(plan(table, Policy::Edf, "")).outcome, Outcome::Met);
    assert_eq!(verdict(plan(table, Policy::ZeroLaxity, "")).outcome, Outcome::Missed);
}

#[test]
fn a_chart_that_repeats_decides_what_the_analysis_cannot() {
    let outcome = |table, until| verdict(plan(table, Policy::RateMonotonic, until)).outcome;
    assert_eq!(outcome("A 4 2\nB 8 2 3 2", ""), Outcome::Met);
    assert_eq!(outcome("A 4 2\nB 8 2 3 2", "9"), Outcome::NotGuaranteed);
    // The backlog grows, although the first miss is far away.
    assert_eq!(outcome("A 4 2\nB 4 3 1000", "40"), Outcome::Missed);
}

#[test]
fn the_simulator_follows_given_priorities() {
    let plan = plan("Task,T,C,Priority\nA,4,1,2\nB,6,2,1\nC,12,3,3", Policy::GivenPriorities, "");
    let schedule = Schedule::new(plan.clone(), &simulate(&plan).unwrap());
    let finishes: Vec<_> =
        schedule.jobs[..3].iter().map(|job| job.finish.unwrap() / UNIT).collect();
    assert_eq!(finishes, [3, 2, 10]);
}

#[test]
fn a_huge_hyperperiod_gets_the_analysis_and_a_shortened_chart() {
    let table = "A 10007 2000\nB 10009 3000\nC 10037 1000\nD 999983 90000";
    for policy in Policy::ALL {
        let plan = plan(table, policy, "");
        let bars = simulate(&plan).unwrap();
        assert!(!bars.is_empty());
        let report =
            page::report(&ReportOptions { plan, bars, width: 900.0, lang: Lang::En }).unwrap();
        let note = report.working[0].to_string();
        assert!(note.contains("The hyperperiod exceeds 10⁹. The chart is shortened"), "{note}");
        let expected = if policy == Policy::ZeroLaxity { "Undecided." } else { "Schedulable." };
        assert!(report.verdict.to_string().contains(expected), "{policy:?}: {}", report.verdict);
    }
}

#[test]
fn tables_at_the_limits_can_be_simulated() {
    let crowd = "Task,T,C\n".to_owned() + &"<same> #1,1000,50\n".repeat(20);
    for table in [
        "Task,T,C\nA,0.000001,1000000000\nB,1000000000,0.000001",
        "Task,T,C,Offset\nA,1000000000,1000000000,1000000000\nB,999999999,1,7",
        &crowd,
    ] {
        for policy in Policy::ALL {
            for until in ["", "0.000001", "1000000000"] {
                let plan = plan(table, policy, until);
                let bars = simulate(&plan).unwrap_or_else(|error| panic!("{plan:?}: {error}"));
                page::report(&ReportOptions { plan, bars, width: 300.0, lang: Lang::Zh }).unwrap();
            }
        }
    }
}

#[test]
fn practice_accepts_the_simulated_chart_and_explains_a_wrong_slot() {
    for (seed, policy) in (1..=50).zip(Policy::ALL.into_iter().cycle()) {
        let plan =
            practice::question(&QuestionOptions { policy, seed, lang: Lang::En }).unwrap().plan;
        let bars = simulate(&plan).unwrap();
        let mut answer = vec![Some(0); (plan.horizon / UNIT) as usize];
        for job in Schedule::new(plan.clone(), &bars).jobs {
            for (start, end) in job.runs {
                answer[(start / UNIT) as usize..(end / UNIT) as usize]
                    .fill(Some(job.release.task + 1));
            }
        }

        let mut options = CheckOptions { plan, bars, answer, lang: Lang::En };
        let feedback = practice::check(&options).unwrap();
        assert_eq!((feedback.wrong, feedback.blank), (None, None), "seed {seed}");
        options.answer[2] = Some(0);
        let feedback = practice::check(&options).unwrap();
        assert_eq!(feedback.wrong, Some(2), "seed {seed}");
        assert!(feedback.explanation[0].to_string().contains("At 2, T"), "seed {seed}");
    }
}

fn options(table: &str, policies: &[&str], sheets: usize) -> HomeworkOptions {
    HomeworkOptions {
        subject: HomeworkSubject::Periodic,
        table: table.to_owned(),
        policies: policies.iter().map(|key| (*key).to_owned()).collect(),
        sheets,
        ..Default::default()
    }
}

/// Returns the period, execution time and deadline of each task on each sheet.
fn numbers(options: &HomeworkOptions) -> Vec<String> {
    let sheets = Homework::new(options).unwrap().json();
    let mut numbers = Vec::new();
    for sheet in sheets.as_array().unwrap() {
        let times = |task: &serde_json::Value| {
            ["period", "wcet", "deadline"]
                .map(|key| task[key].as_f64().unwrap().to_string())
                .join(" ")
        };
        let tasks: Vec<_> = sheet["tasks"].as_array().unwrap().iter().map(times).collect();
        numbers.push(tasks.join(", "));
    }
    numbers
}

#[test]
fn a_seed_gives_the_same_sheets_in_every_version() {
    assert_eq!(
        numbers(&options(TABLE, &["rm", "edf"], 3)),
        ["5 2 5, 10 3 10, 15 3 14", "5 2 5, 7 2 7, 17 2 16", "5 2 5, 9 3 9, 14 2 13"]
    );
    assert_eq!(
        numbers(&options("A 20 10\nB 50 25", &["llf-zero"], 2)),
        ["25 10 25, 35 20 35", "20 10 20, 70 35 70"]
    );
    assert_eq!(
        numbers(&options(TABLE, &["edf", "rm"], 5))[..3],
        numbers(&options(TABLE, &["rm", "edf"], 3))
    );
}

#[test]
fn every_sheet_has_the_verdicts_of_the_model() {
    // Rate monotonic misses a deadline that EDF meets.
    let options = options("P1 50 25\nP2 80 35", &["rm", "edf"], 30);
    let homework = Homework::new(&options).unwrap();
    for sheet in homework.json().as_array().unwrap() {
        let answers = &sheet["answers"];
        assert_eq!(
            [&answers[0]["guaranteed"], &answers[1]["guaranteed"]],
            [&json!(false), &json!(true)]
        );
    }
    let distinct: std::collections::BTreeSet<_> = numbers(&options).into_iter().collect();
    assert_eq!(distinct.len(), 30);
    assert!(homework.answers()[0].to_string().contains("misses its deadline"));
    assert!(!homework.sheets()[0].to_string().contains("misses its deadline"));
}

#[test]
fn a_setting_for_jobs_is_noted_and_a_policy_for_jobs_is_refused() {
    let mut with_cpus = options(TABLE, &["rm"], 1);
    with_cpus.cpus = Some(2);
    let notes = Homework::new(&with_cpus).unwrap().notes().to_vec();
    assert_eq!(notes, ["The setting “CPUs” has no effect on periodic tasks."]);
    let error = Homework::new(&options(TABLE, &["rm", "sjf"], 1)).unwrap_err();
    assert!(error.starts_with("there is no policy \"sjf\" for periodic tasks"), "{error}");
}

#[test]
fn sheets_on_jobs_run_each_task_once_and_name_the_periodic_sheets() {
    let mut options = options(TABLE, &["edf"], 1);
    options.subject = HomeworkSubject::Jobs;
    let homework = Homework::new(&options).unwrap();
    assert_eq!(homework.json()[0]["answers"][0]["gantt"].as_array().unwrap().len(), 3);
    assert!(homework.notes().iter().any(|note| note.contains("--periodic")));
}

#[test]
fn sheets_have_no_ties_that_make_a_response_time_a_bound() {
    let table = "Task,Period,WCET,Deadline\nA,10,3,5\nB,20,2,5\nC,30,5,25";
    let error = Homework::new(&options(table, &["dm"], 1)).unwrap_err();
    assert!(error.ends_with("give them different deadlines"), "{error}");
    assert!(Homework::new(&options(table, &["rm"], 1)).is_ok());
}

#[test]
fn practice_does_not_claim_laxity_for_a_job_that_has_none() {
    let options = QuestionOptions { policy: Policy::ZeroLaxity, seed: 116, lang: Lang::En };
    let plan = practice::question(&options).unwrap().plan;
    let bars = simulate(&plan).unwrap();
    let mut answer = vec![None; 15];
    answer.push(Some(0));
    let feedback = practice::check(&CheckOptions { plan, bars, answer, lang: Lang::En }).unwrap();
    let reason = feedback.explanation.last().unwrap().to_string();
    assert!(reason.contains("only a job with a smaller value preempts it"), "{reason}");
}

#[test]
fn a_class_of_sheets_needs_few_simulations() {
    let count = std::cell::Cell::new(0);
    let simulator = |plan: &Plan| {
        count.set(count.get() + 1);
        simulate(plan)
    };
    let order = SheetOrder {
        model: "A 4 1\nB 6 2\nC 12 4",
        count: 30,
        is_bank: false,
        seed: 1,
        lang: Lang::En,
    };
    let set = sheets(&order, &[Policy::RateMonotonic, Policy::Edf], &simulator).unwrap();
    assert_eq!(set.sheets.len(), 30);
    assert!(count.get() < 150, "{} simulations", count.get());
}

#[test]
fn a_sheet_with_a_short_chart_is_judged_by_the_whole_schedule() {
    let homework = Homework::new(&options("T1 5 1\nT2 7 2\nT3 11 2", &["llf-zero"], 1)).unwrap();
    assert_eq!(homework.json()[0]["answers"][0]["guaranteed"], true);
    assert!(homework.answers()[0].to_string().contains("Continued to 70"));
}
