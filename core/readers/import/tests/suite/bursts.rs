//! The units, devices and totals of CPU and I/O bursts.

use switchyard_base::clock::Time;
use switchyard_import::table::{ColumnMap, read_with_columns};
use switchyard_import::{open, open_with_loader};
use switchyard_scenario::Bursts;
use switchyard_world::world::World;

/// Returns the bursts of the first job in the table `text`, with I/O in parentheses.
fn first_job_bursts(text: &str) -> String {
    let mapped = read_with_columns(text, &ColumnMap::default()).unwrap();
    Bursts { work: mapped.tasks[0].work, io: mapped.tasks[0].io_bursts.clone() }
        .to_text(|time| time.to_string())
}

/// Returns the importer's remarks on what it guessed or left out.
fn notes(text: &str) -> String {
    read_with_columns(text, &ColumnMap::default()).unwrap().notes.join("\n")
}

#[test]
fn a_unitless_burst_takes_the_unit_of_the_first_cpu_burst() {
    for text in ["Process,Burst\nP1,3ms (disk 4) 2ms", "Process,Burst\nP1,3 ms (disk 4 ms) 2"] {
        assert_eq!(first_job_bursts(text), "3ms (disk 4ms) 2ms", "{text}");
        assert!(notes(text).contains("without a unit are read in ms"), "{text}");
    }
}

#[test]
fn a_column_of_unitless_bursts_takes_the_only_unit_of_the_table() {
    for text in [
        "CPU Burst (ms),I/O (disk),CPU Burst (ms)\n3,4,2",
        "CPU,I/O (disk),CPU\n3 ms,4,2",
        "Arrival (ms),Burst\n1,3 (disk 4) 2",
        "Arrival (ms),CPU,I/O (disk),CPU\n1,3,4,2",
    ] {
        assert_eq!(first_job_bursts(text), "3ms (disk 4ms) 2ms", "{text}");
    }
}

#[test]
fn other_unitless_bursts_stay_seconds_with_a_note() {
    for (text, expected) in [
        ("Process,Burst\nP1,3 (500ms) 2", "3s (500ms) 2s"),
        ("Process,Burst\nP1,3ms (4) 2s", "3ms (4s) 2s"),
        ("Process,Burst\nP1,5\nP2,3ms (4ms) 2ms", "5s"),
    ] {
        assert_eq!(first_job_bursts(text), expected, "{text}");
        assert!(notes(text).contains("read as seconds"), "{text}");
    }
}

#[test]
fn a_heading_names_a_device_and_a_unit() {
    for brackets in ["(disk; ms)", "(ms, disk)", "(disk) [ms]", "(disk in ms)", "(disk/ms)"] {
        let text = format!("CPU (s),\"I/O {brackets}\",CPU (s)\n3,4,2");
        assert_eq!(first_job_bursts(&text), "3s (disk 4ms) 2s", "{text}");
        assert!(notes(&text).contains("\"disk\" is read as a device"), "{text}");
    }
}

#[test]
fn a_row_of_units_applies_to_every_burst() {
    assert_eq!(first_job_bursts("Process,CPU,I/O,CPU\n,ms,s,ms\nP1,3,4,2"), "3ms (4s) 2ms");
}

#[test]
fn numbers_and_general_words_are_no_devices() {
    for text in [
        "CPU Burst (1),I/O Burst (1),CPU Burst (2)\n1,10,1",
        "CPU,I/O (2nd),CPU\n1,10,1",
        "CPU,I/O Burst (cycles),CPU\n1,10,1",
        "CPU (planned),I/O (planned),CPU (planned)\n1,10,1",
        "Process,Burst\nP1,1 (I/O 10) 1",
        "Process,Burst\nP1,1 (io: 10) 1",
    ] {
        assert_eq!(first_job_bursts(text), "1s (10s) 1s", "{text}");
    }
}

#[test]
fn numbered_devices_stay_apart() {
    assert_eq!(
        first_job_bursts("CPU (1),I/O (disk 1),CPU (2),I/O (disk d)\n1,2,3,4"),
        "1s (disk 1 2s) 3s (disk d 4s)"
    );
    assert_eq!(
        first_job_bursts("Process,Burst\nP1,1 (IO1 2) 3 (IO2 4)"),
        "1s (IO1 2s) 3s (IO2 4s)"
    );
}

#[test]
fn a_total_is_no_burst() {
    for (text, expected) in [
        ("Execution Time,I/O Time,CPU Time\n10,4,6", "(4s) 6s"),
        ("Duration,IO Wait,Run Time\n10,4,6\n0.3,0.1,0.2", "(4s) 6s"),
        ("CPU Time,I/O Time,Duration\n6,4,10", "6s (4s)"),
    ] {
        assert_eq!(first_job_bursts(text), expected, "{text}");
        assert!(notes(text).contains("as their total"), "{text}");
    }
}

#[test]
fn a_coincidental_sum_is_read_as_a_burst() {
    assert_eq!(first_job_bursts("CPU 1,I/O,CPU 2\n10,4,6"), "10s (4s) 6s");
    let unlike_headings = "Burst,I/O,CPU Time\n10,4,6\n1,2,5";
    assert_eq!(first_job_bursts(unlike_headings), "10s (4s) 6s");
    assert!(notes(unlike_headings).contains("if one is a total"));
}

/// Runs a table of periodic tasks, and returns the mean and the longest turnaround.
fn turnarounds(table: &str) -> (f64, f64) {
    let scenario =
        open_with_loader(None, "tasks.csv", table.as_bytes(), &|_| None).unwrap().scenario;
    let mut world = World::new(&scenario).unwrap();
    world.run(Time::NEVER, &mut ());
    let turnaround = world.view().metrics.all.turnaround;
    (turnaround.mean, turnaround.max)
}

#[test]
fn every_job_of_a_periodic_task_has_its_io_bursts() {
    // The phase makes the run last three periods.
    assert_eq!(turnarounds("name,phase,burst,period\nA,1,1 (3) 2,10\n"), (6.0, 6.0));
}

#[test]
fn every_job_of_a_periodic_task_waits_for_its_predecessor() {
    let table = "name,phase,burst,period,after\nB,0,1,10,A\nA,2,3,10,\n";
    let scenario = open("tasks.csv", table.as_bytes()).unwrap().scenario;
    let job =
        scenario.workload[0].tasks.iter().find(|job| job.arrival == Time(10_000_000)).unwrap();
    assert_eq!(job.name.as_deref(), Some("B #2"));
    assert_eq!(job.after, ["A #2"]);

    let error = open("tasks.csv", b"name,burst,period,after\nB,1,10,A\nA,3,5,\n").unwrap_err();
    assert!(error.message.contains("which has another period"), "{error}");
}

#[test]
fn every_reader_of_a_table_keeps_io_bursts() {
    let table = "name,burst\nA,1 (3) 2\n";
    for tasks in [
        open("tasks.csv", table.as_bytes()).unwrap().scenario.workload.remove(0).tasks,
        switchyard_import::table::read(table).unwrap().tasks,
    ] {
        let [burst] = &tasks[0].io_bursts[..] else { panic!("{tasks:?}") };
        assert_eq!([burst.after.as_secs_f64(), burst.length.as_secs_f64()], [1.0, 3.0]);
    }
}
