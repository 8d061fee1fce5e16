//! Tests of time units in imported task tables: units that are separated from their numbers by
//! spaces, implied by a program's log, or given by the user.

use switchyard_import::table::{ColumnMap, Table, read, read_with_columns};

fn arrivals_and_lengths(table: &Table) -> Vec<String> {
    table.tasks.iter().map(|task| format!("{} {}", task.arrival, task.work)).collect()
}

/// Reads the table in `text`, taking each task's work (its duration) from the column `heading`.
fn read_with_work_heading(text: &str, heading: &str) -> Table {
    let mut map = ColumnMap::default();
    map.set("work", heading).unwrap();
    read_with_columns(text, &map).unwrap()
}

#[test]
fn tables_copied_from_exams_are_read() {
    for text in [
        "Process Arrival Time Burst Time\nP0 1 ms 9 ms\nP1 2 ms 4 ms",
        "Process Arrival Time Burst Time\nP0 1\u{a0}msec 9 MS\nP1 2ms 0.004 s",
        "Process  Arrival Time  Burst Time\nP0  1  ms  9  ms\nP1  2 ms  4 ms",
        "Process Arrival Time (in ms) Burst Time (in ms)\nP0 1 9\nP1 2 4",
        "Process P0 P1\nArrival Time 1 ms 2 ms\nBurst Time 9 ms 4 ms",
        "Process Arrival Time Time Units Required\nP0 1ms 9ms\nP1 2ms 4ms",
        "Process,Arrival time,Time Units Required\nP0,1ms,9ms\nP1,2ms,4ms",
    ] {
        assert_eq!(
            arrivals_and_lengths(&read(text).expect(text)),
            ["1ms 9ms", "2ms 4ms"],
            "{text}"
        );
    }
}

#[test]
fn a_task_class_named_like_a_unit_stays_a_separate_cell() {
    assert_eq!(
        arrivals_and_lengths(&read("Arrival Burst Class\n1 9 m\n2 4 h").unwrap()),
        ["1s 9s", "2s 4s"]
    );
}

#[test]
fn jmeter_writes_milliseconds() {
    let text = "timeStamp,elapsed,label,responseCode,Latency\n1700000000000,120,a,200,118\n1700000001000,80,a,200,78";
    let table = read(text).unwrap();
    assert_eq!(arrivals_and_lengths(&table), ["0s 120ms", "1s 80ms"]);
    // The importer's notes tell the user what it assumed.
    assert!(table.notes[0].contains("JMeter"));
    assert_eq!(
        arrivals_and_lengths(&read_with_work_heading(text, "Latency")),
        ["0s 118ms", "1s 78ms"]
    );
    assert_eq!(
        arrivals_and_lengths(&read_with_work_heading(text, "elapsed (us)")),
        ["0s 120us", "1s 80us"]
    );
    assert_eq!(arrivals_and_lengths(&read("timestamp,elapsed\n0,12").unwrap()), ["0s 12s"]);
}

#[test]
fn the_unit_of_a_named_heading_is_used_or_reported() {
    assert_eq!(
        arrivals_and_lengths(&read_with_work_heading("arrival,latency\n0,120", "latency (ms)")),
        ["0s 120ms"]
    );
    assert_eq!(
        arrivals_and_lengths(&read_with_work_heading(
            "arrival,Cost (s),Cost (ms)\n0,1,120",
            "cost (ms)"
        )),
        ["0s 120ms"]
    );
    assert!(
        read_with_work_heading("arrival,latency (s)\n0,120", "latency (ms)").notes[0]
            .contains("is read in ms")
    );
    assert!(
        read_with_work_heading("arrival,latency\n0,120", "latency (mss)").notes[0]
            .contains("is not a unit")
    );
}

#[test]
fn bare_numbers_take_the_unit_that_the_table_implies() {
    for (text, arrival_micros, work_micros) in [
        ("Arrival,Burst (ms)\n0,8\n2,4", 2_000, 4_000),
        ("Arrival,Burst\n0,8ms\n2,4ms", 2_000, 4_000),
        ("Arrival,Burst\n8:00,8\n8:02,4", 120_000_000, 240_000_000),
        ("Arrival,Burst\n8:00,1\n8:02,0.5", 120_000_000, 1_800_000_000),
        ("Arrival,Burst\n8:00:00,8\n8:00:02,4", 2_000_000, 4_000_000),
        ("Arrival,Burst\n0,8ms\n2,4", 2_000_000, 4_000_000),
        ("到达时间,处理器时间\n0时,1\n0.5时,2", 1_800_000_000, 7_200_000_000),
    ] {
        let task = &read(text).unwrap().tasks[1];
        assert_eq!((task.arrival.0, task.work.0), (arrival_micros, work_micros), "{text}");
    }
}
