//! Checks job tables, homework and practice mode against published answers. "408" is China's
//! graduate entrance exam in computer science, and OSTEP is the textbook "Operating Systems: Three
//! Easy Pieces".

use switchyard_base::clock::{Duration, MICROS_PER_SECOND, Time};
use switchyard_scenario::AdmissionOrder;
use switchyard_teaching::homework::{Homework, HomeworkOptions};
use switchyard_teaching::jobs::practice::{self, GanttSlots, JobState, QueueSnapshot};
use switchyard_teaching::jobs::question::Question;
use switchyard_teaching::jobs::table::{self, Row};
use switchyard_teaching::jobs::{JobSet, Schedule, SchedulingMethod, Settings};

const FCFS: SchedulingMethod = SchedulingMethod::Fcfs;
const SRTF: SchedulingMethod = SchedulingMethod::Srtf;

/// Parses a job table. `settings` is written as in a link: the quantum, then options separated by
/// `;`.
fn job_set(rows: &[Row], settings: &str) -> JobSet {
    let (parsed_table, io) = table::parse_jobs_with_io(rows);
    assert_eq!(parsed_table.faults, []);
    JobSet {
        jobs: parsed_table.jobs.into_iter().map(|(_, job)| job).collect(),
        io,
        settings: Settings::from_link_value(settings),
    }
}

fn schedule(text: &str, settings: &str, method: SchedulingMethod) -> Schedule {
    let set = job_set(&table::split_pasted_rows(text), settings);
    assert_eq!(
        JobSet::from_scenario(&set.scenario(method), set.settings.clone()),
        Some((set.clone(), method)),
        "a link carries it"
    );
    set.solve(method).unwrap().unwrap().schedule
}

fn completion_times(text: &str, settings: &str, method: SchedulingMethod) -> Vec<u64> {
    schedule(text, settings, method)
        .times
        .iter()
        .map(|times| times.end.0 / MICROS_PER_SECOND)
        .collect()
}

#[test]
fn the_feedback_queue_of_the_408_exam() {
    assert_eq!(
        completion_times("A 0 8, B 1 4, C 5 1", "1;back", SchedulingMethod::Feedback),
        [13, 8, 6]
    );
    assert_eq!(
        completion_times("A 0 8, B 1 4, C 5 1", "1", SchedulingMethod::Feedback),
        [13, 12, 6],
        "OSTEP's rule"
    );
    // 2019, question 27.
    assert_eq!(
        schedule("P1 0 30, P2 0 20", "1;levels=10 sjf", SchedulingMethod::Feedback)
            .mean(|times| times.waiting),
        15.0
    );
}

#[test]
fn ostep_overlaps_io_by_taking_each_burst_for_a_job() {
    let jobs = "A 0 10 (10) 10 (10) 10 (10) 10 (10) 10\nB 0 50";
    assert_eq!(
        completion_times(jobs, "1;burst", SRTF),
        [100, 90],
        "at 80 both have 10 left, and a tie costs no switch"
    );
    assert_eq!(completion_times(jobs, "1", SRTF).iter().max(), Some(&130));
}

#[test]
fn jobs_queue_for_devices_and_may_begin_and_end_with_io() {
    // 408 exam, 2016, question 24.
    let table = "作业,到达时间,输入时间,计算时间,输出时间\nJ1,0,2,3,4\nJ2,0,2,3,4\nJ3,0,2,3,4\n";
    assert_eq!(table::split_pasted_rows(table)[0][2], "(输入 2) 3 (输出 4)");
    assert_eq!(completion_times(table, "1", FCFS), [9, 13, 17]);
    let overlapping = "Process,Arrival,CPU 1,I/O 1,CPU 2\nP1,0,3,2,2\nP2,1,2,4,1\n";
    assert_eq!(completion_times(overlapping, "1", FCFS), [7, 10]);
    assert_eq!(schedule(overlapping, "1", FCFS).mean(|times| times.waiting), 1.0, "I/O is no wait");
}

#[test]
fn homework_varies_jobs_with_io_and_states_its_rules() {
    let options = HomeworkOptions {
        table: "P1 0 3 (disk 2) 4\nP2 1 2 (disk 4) 3\nP3 2 5\nP4 4 2 (disk 1)".to_owned(),
        policies: vec!["srtf".to_owned(), "mlfq".to_owned()],
        sheets: 3,
        context_switch: Some(1.0),
        preempted_to_back: true,
        ..Default::default()
    };
    let homework = Homework::new(&options).unwrap();

    for sheet in homework.json().as_array().unwrap() {
        let line = |job: &serde_json::Value| {
            format!("{}\t{}\t{}\n", job["name"], job["arrival"], job["bursts"])
        };
        let rows = table::split_pasted_rows(
            &sheet["jobs"].as_array().unwrap().iter().map(line).collect::<String>(),
        );
        assert!(rows[3][2].ends_with("(disk 1)"), "{rows:?}");
        assert!(!rows[0][2].ends_with(')'), "{rows:?}");

        let mut set = job_set(&rows, "1;back");
        set.settings.context_switch = Duration::SECOND;
        let wait = set
            .solve(SchedulingMethod::Feedback)
            .unwrap()
            .unwrap()
            .schedule
            .mean(|times| times.waiting);
        assert_eq!(sheet["answers"][1]["mean"]["wait"], wait);
    }

    let page = homework.html(&homework.sheets());
    assert!(
        ["another job takes 1", "goes to the back", "in parentheses is I/O"]
            .iter()
            .all(|rule| page.contains(rule))
    );
}

#[test]
fn practice_finds_each_wrong_slot_and_its_running_job() {
    let settings = Settings::from_link_value("2");
    for (seed, method) in (1..=33).zip(SchedulingMethod::ALL.into_iter().cycle()) {
        let mut set =
            job_set(&practice::generate_table(seed, seed % 2 == 0, method, &settings), "2");
        set.settings.context_switch = Duration::from_secs((seed > 22).into());
        // In practice mode, a student fills in the job of each time slot of the Gantt chart.
        let slots = GanttSlots::from_solution(&set.solve(method).unwrap().unwrap()).unwrap();
        let correct: Vec<_> = slots.jobs.iter().copied().map(Some).collect();
        assert_eq!(slots.first_wrong_slot(&correct), None);
        for (slot, job) in slots.jobs.iter().enumerate() {
            let mut answer = correct.clone();
            answer[slot] = Some(Some(job.map_or(0, |job| (job + 1) % practice::JOB_COUNT)));
            assert_eq!(slots.first_wrong_slot(&answer), Some(slot));
            let running = QueueSnapshot::new(&set, method, slots.start_time(slot))
                .unwrap()
                .running()
                .first()
                .map(|(job, _)| *job);
            assert!(running == *job || job.is_none() && seed > 22, "seed {seed}, slot {slot}");
        }
    }
    assert_ne!(
        practice::generate_table(1, false, FCFS, &settings),
        practice::generate_table(2, false, FCFS, &settings)
    );
}

#[test]
fn queue_snapshot_lists_ready_jobs_in_order_with_their_values() {
    let set = job_set(&table::split_pasted_rows("P1 0 8, P2 1 4, P3 2 9, P4 3 5"), "2");
    let snapshot = |method, at: u64| {
        QueueSnapshot::new(&set, method, Time(at * MICROS_PER_SECOND))
            .map(|state| (state.running()[0], state.ready[1..].to_vec()))
    };
    assert_eq!(snapshot(SRTF, 5), Some(((3, Some(5.0)), vec![(0, Some(7.0)), (2, Some(9.0))])));
    assert_eq!(
        snapshot(SchedulingMethod::Hrrn, 8),
        Some(((1, Some(2.75)), vec![(3, Some(2.0)), (2, Some(1.666))]))
    );
    assert_eq!(
        snapshot(SchedulingMethod::RoundRobin, 4),
        Some(((2, None), vec![(0, None), (3, None), (1, None)]))
    );
}

#[test]
fn a_gap_in_the_chart_is_idle_only_while_no_job_is_ready() {
    let mut set = job_set(&table::split_pasted_rows("A\t0\t2 (4) 1\nB\t0\t1\nC\t20\t1"), "");
    set.settings.context_switch = Duration::SECOND;
    let solution = set.solve(SchedulingMethod::Fcfs).unwrap().unwrap();
    let idle_until = |bar: &switchyard_teaching::jobs::GanttBar| {
        solution.idle_until(bar.end).0 / MICROS_PER_SECOND
    };
    // B is ready when A leaves at 2, A is back at 6, and C arrives at 20.
    assert_eq!(solution.schedule.bars[..3].iter().map(idle_until).collect::<Vec<_>>(), [2, 6, 20]);
}

#[test]
fn longest_remaining_time_first_ends_the_jobs_one_unit_apart() {
    // GATE 2006, question 64.
    assert_eq!(completion_times("A 0 2, B 0 4, C 0 8", "", SchedulingMethod::Lrtf), [12, 13, 14]);
}

#[test]
fn equal_priorities_take_turns_only_if_the_rule_is_set() {
    let method = SchedulingMethod::from_key("priority-preemptive").unwrap();
    // C preempts B at 3. B then waits behind A, or keeps its place and gets a new quantum.
    let jobs = "A 0 4 2, B 0 4 2, C 3 1 1";
    assert_eq!(completion_times(jobs, "2", method), [5, 9, 4]);
    assert_eq!(completion_times(jobs, "2;turns", method), [8, 9, 4]);
    assert_eq!(completion_times(jobs, "2;turns;back", method), [6, 9, 4]);
    // C arrives as the quantum of A ends, and queues ahead of it.
    assert_eq!(completion_times("A 0 4 1, B 0 2 1, C 2 2 1", "2;turns", method), [8, 4, 6]);

    let set = job_set(&table::split_pasted_rows(jobs), "3;turns");
    let settings = job_set(&[], "").settings;
    assert_eq!(JobSet::from_scenario(&set.scenario(method), settings), Some((set, method)));
}

#[test]
fn homework_warns_of_a_quantum_that_no_burst_exceeds() {
    let mut options = HomeworkOptions {
        table: "Job,Arrival (ms),Burst (ms)\nA,0,7\nB,1,5\nC,2,9".to_owned(),
        sheets: 1,
        ..Default::default()
    };
    let warns = |options: &HomeworkOptions| {
        Homework::new(options).unwrap().notes().join("\n").contains("never preempts")
    };
    assert!(!warns(&options));
    options.quantum = Some(20.0);
    assert!(warns(&options));
}

#[test]
fn a_pasted_column_of_queues_gives_the_levels() {
    let text = "Process,Arrival,Burst,Queue\nA,0,4,1\nB,0,3,1\nC,0,8,2\nD,10,5,1";
    let rows = Question::from_grid(&table::read_grid(text)).table.to_text();
    assert_eq!(
        completion_times(&rows, "1;larger;levels=2 fcfs", SchedulingMethod::Multilevel),
        [6, 7, 20, 15]
    );
}

#[test]
fn a_batch_system_admits_by_length_and_runs_by_priority() {
    let mut set =
        job_set(&table::split_pasted_rows("A 0 40 5, B 20 30 3, C 30 50 4, D 50 20 6"), "");
    set.settings.memory_limit = Some(2);
    set.settings.admission = AdmissionOrder::Sjf;
    let method = SchedulingMethod::PreemptivePriority;
    let solution = set.solve(method).unwrap().unwrap();
    assert_eq!(solution.admitted, [0, 20, 70, 50].map(|at| Time(at * MICROS_PER_SECOND)));
    assert_eq!(solution.schedule.mean(|times| times.turnaround), 70.0);
    let snapshot = QueueSnapshot::new(&set, method, Time(50 * MICROS_PER_SECOND)).unwrap();
    assert_eq!(snapshot.states[1..3], [JobState::Done, JobState::OutsideMemory]);
}

#[test]
fn practice_accepts_a_job_on_either_cpu_but_not_on_both() {
    let mut set = job_set(&table::split_pasted_rows("A 0 2, B 0 1"), "");
    set.settings.cpus = 2;
    let slots = GanttSlots::from_solution(&set.solve(FCFS).unwrap().unwrap()).unwrap();
    let first_wrong = |answer: [Option<usize>; 4]| slots.first_wrong_slot(&answer.map(Some));
    assert_eq!(first_wrong([Some(1), Some(0), None, Some(0)]), None);
    assert_eq!(first_wrong([Some(0), Some(0), None, Some(0)]), Some(1));
    assert_eq!(first_wrong([Some(0), Some(1), None, None]), Some(3));
}

#[test]
fn homework_states_its_machine_and_refuses_conflicting_rules() {
    let mut options = HomeworkOptions {
        table: "A 0 6 2, B 1 4 1, C 2 7 2, D 3 5 1, E 4 2 2".to_owned(),
        policies: vec!["mlq".to_owned(), "lrtf".to_owned()],
        sheets: 2,
        cpus: Some(2),
        memory_limit: Some(3),
        ..Default::default()
    };
    let homework = Homework::new(&options).unwrap();
    let pages = homework.html(&[homework.sheets(), homework.answers()].concat());
    for text in
        ["share 2 processors", "room for 3", "CPU 2", "entry into memory", "stays on the level"]
    {
        assert!(pages.contains(text), "{text}");
    }
    options.levels = Some("2".to_owned());
    assert!(Homework::new(&options).unwrap_err().contains("Number the levels"));
    options.context_switch = Some(1.0);
    assert!(Homework::new(&options).unwrap_err().contains("several CPUs"));
}

#[test]
fn totals_count_from_the_first_arrival_and_only_changes_of_the_job() {
    let set = job_set(&table::split_pasted_rows("A 10 2 (2) 1\nB 15 3"), "");
    let solution = set.solve(FCFS).unwrap().unwrap();
    assert_eq!(solution.utilisation(&set), 0.75);
    assert_eq!(solution.switch_count(), 1);
}
