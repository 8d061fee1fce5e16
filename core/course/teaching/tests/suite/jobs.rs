//! Single-processor job tables: textbook results, pasting, and round trips through share links.

use switchyard_base::clock::{Duration, Time};
use switchyard_teaching::jobs::table::{self, CellError, Column};
use switchyard_teaching::jobs::{Job, JobSet, Schedule, SchedulingMethod, Settings};

/// Builds jobs from (name, arrival, burst, priority) tuples.
fn jobs(rows: &[(&str, u64, u64, Option<i32>)]) -> Vec<Job> {
    let job = |&(name, arrival, burst, priority): &(&str, u64, u64, Option<i32>)| Job {
        name: name.to_owned(),
        arrival: Time(arrival * 1_000_000),
        burst: Duration::from_secs(burst),
        priority,
        deadline: None,
    };
    rows.iter().map(job).collect()
}

fn five_jobs() -> Vec<Job> {
    jobs(&[
        ("P1", 0, 8, Some(3)),
        ("P2", 1, 4, Some(1)),
        ("P3", 2, 9, Some(4)),
        ("P4", 3, 5, Some(2)),
        ("P5", 4, 2, Some(5)),
    ])
}

fn schedule(jobs: Vec<Job>, method: SchedulingMethod, settings: &Settings) -> Option<Schedule> {
    let set = JobSet { jobs, io: Vec::new(), settings: settings.clone() };
    set.solve(method).unwrap().map(|solution| solution.schedule)
}

/// Returns the mean waiting, turnaround and response times of [`five_jobs`].
fn means_under(method: SchedulingMethod, settings: &Settings) -> [f64; 3] {
    let schedule = schedule(five_jobs(), method, settings).unwrap();
    [
        schedule.mean(|job| job.waiting),
        schedule.mean(|job| job.turnaround),
        schedule.mean(|job| job.response),
    ]
}

#[test]
fn mean_times_match_a_manual_calculation() {
    let rules = Settings { quantum: Duration::from_secs(3), ..Settings::default() };
    assert_eq!(means_under(SchedulingMethod::Fcfs, &rules), [11.4, 17.0, 11.4]);
    assert_eq!(means_under(SchedulingMethod::Sjf, &rules), [8.2, 13.8, 8.2]);
    assert_eq!(means_under(SchedulingMethod::Srtf, &rules), [6.6, 12.2, 4.4]);
    assert_eq!(means_under(SchedulingMethod::RoundRobin, &rules), [14.6, 20.2, 4.6]);
    // Without `arrival_first`, a job that arrives as a quantum ends queues behind the preempted
    // job.
    assert_eq!(
        means_under(
            SchedulingMethod::RoundRobin,
            &Settings { arrival_first: false, ..rules.clone() }
        )[2],
        5.2
    );
    assert_eq!(means_under(SchedulingMethod::Priority, &rules), [10.6, 16.2, 10.6]);
    // The largest priority number first: after P1 come P5, P3, P4 and P2, which have waited 4, 8,
    // 16 and 23.
    assert_eq!(
        means_under(SchedulingMethod::Priority, &Settings { larger_first: true, ..rules.clone() })
            [0],
        10.2
    );
}

#[test]
fn the_bars_are_the_gantt_chart_of_the_book() {
    let schedule = schedule(five_jobs(), SchedulingMethod::Srtf, &Settings::default()).unwrap();
    let bars: Vec<_> = schedule
        .bars
        .iter()
        .map(|bar| (bar.job + 1, bar.start.0 / 1_000_000, bar.end.0 / 1_000_000))
        .collect();
    assert_eq!(bars, [(1, 0, 1), (2, 1, 5), (5, 5, 7), (4, 7, 12), (1, 12, 19), (3, 19, 28)]);
}

#[test]
fn results_are_in_table_order_regardless_of_arrival() {
    let jobs = jobs(&[("late", 5, 1, None), ("early", 0, 3, None), ("twin", 0, 2, None)]);
    let schedule = schedule(jobs, SchedulingMethod::Fcfs, &Settings::default()).unwrap();
    let ends: Vec<_> = schedule.times.iter().map(|times| times.end.0 / 1_000_000).collect();
    assert_eq!(ends, [6, 3, 5]);
}

#[test]
fn problem_round_trips_through_a_scenario() {
    for discipline in SchedulingMethod::BASIC {
        for larger_first in [false, true] {
            let rules = Settings {
                quantum: Duration::from_secs(3),
                arrival_first: false,
                larger_first,
                ..Settings::default()
            };
            let mut jobs = five_jobs();
            jobs[1].priority = None;
            jobs[2].deadline = Some(Time(20_000_000));
            let set = JobSet { jobs, io: Vec::new(), settings: rules.clone() };
            let scenario = set.scenario(discipline);
            assert_eq!(scenario.check(), Ok(()), "{discipline:?}");
            let (read, method) = JobSet::from_scenario(&scenario, rules).unwrap();
            assert_eq!((read.jobs, read.settings, method), (set.jobs, set.settings, discipline));
        }
    }
    let other = switchyard_session::builtin::scenario("convoy-fcfs").unwrap();
    assert!(JobSet::from_scenario(&other, Settings::default()).is_none());
}

/// Returns each pasted row with its cells joined by spaces.
fn pasted(text: &str) -> Vec<String> {
    table::split_pasted_rows(text).iter().map(|row| row.join(" ").trim_end().to_owned()).collect()
}

#[test]
fn common_table_formats_can_be_pasted() {
    let plain = ["P1 0 8", "P2 1 4"];
    for text in [
        "P1 0 8, P2 1 4",
        "P1 0 8; P2 1 4",
        "P1\t0\t8\r\nP2\t1\t4\r\n",
        "P1,0,8\nP2,1,4",
        "P1;0;8\n\nP2;1;4",
        "Process\tArrival Time\tBurst Time\nP1\t0\t8\nP2\t1\t4",
        "BT,PID,AT\n8,P1,0\n4,P2,1",
        "| Process | Arrival | Burst |\n|---|---:|---:|\n| P1 | 0 | 8 |\n| P2 | 1 | 4 |",
    ] {
        assert_eq!(pasted(text), plain, "{text:?}");
    }
    assert_eq!(pasted("0 8\n1 4"), [" 0 8", " 1 4"]);
    assert_eq!(pasted("P1 0 8 3 20"), ["P1 0 8 3 20"]);
    assert_eq!(pasted("\n  \n"), [""; 0]);
}

#[test]
fn invalid_cells_are_reported_and_the_other_jobs_run() {
    let row = |cells: [&str; 5]| cells.map(str::to_owned);
    let rows = [
        row(["", "0", "2,5", "2.0", ""]),
        row(["b", "soon", "1", "high", "0"]),
        row(["c", "1", "0", "", ""]),
        row(["", "", "", "", ""]),
    ];
    let table::ParsedJobs { jobs, faults: cell_errors } = table::parse_jobs(&rows);
    let names: Vec<_> = jobs
        .iter()
        .map(|(index, job)| (*index, job.name.as_str(), job.burst.0, job.priority))
        .collect();
    assert_eq!(names, [(0, "P1", 2_500_000, Some(2)), (1, "b", 1_000_000, None)]);
    let expected = [
        (1, Column::Arrival, CellError::NoNumber),
        (1, Column::Priority, CellError::NotWhole),
        (1, Column::Deadline, CellError::TooEarly),
        (2, Column::Burst, CellError::NoBurst),
    ];
    assert_eq!(cell_errors, expected);
}

#[test]
fn rules_round_trip_through_a_short_link_value() {
    for rules in [
        Settings::default(),
        Settings {
            quantum: Duration(2_500_000),
            arrival_first: false,
            larger_first: true,
            ..Settings::default()
        },
    ] {
        let text = rules.to_link_value();
        assert!(text.len() < 64);
        assert_eq!(Settings::from_link_value(&text), rules);
    }
    assert_eq!(Settings::from_link_value("-1;?"), Settings::default());
}

#[test]
fn a_tiny_quantum_exceeds_the_step_limit() {
    let rules = Settings { quantum: Duration(1), ..Settings::default() };
    assert_eq!(schedule(five_jobs(), SchedulingMethod::RoundRobin, &rules), None);
}
