//! Time units and I/O devices in a pasted table of jobs.

use switchyard_playground::jobs::table::{self, PastedTable, TimeUnit};

#[test]
fn times_in_one_unit_keep_their_numbers() {
    for text in [
        "P0 0 ms 9 ms\nP1 1 ms 4 ms (2 ms) 1.5 ms",
        "P0\t0 ms\t9 ms\nP1\t1 ms\t4 ms (2) 1.5 ms",
        "Process,Arrival (ms),Burst (ms)\nP0,0,9\nP1,1,4 (2) 1.5",
    ] {
        let pasted = PastedTable::read(text, TimeUnit::AsWritten);
        assert_eq!(pasted.to_text(), "P0\t0\t9\t\t\nP1\t1\t4 (2) 1.5\t\t\n", "{text}");
        // The notes tell the user what was guessed or left out.
        assert!(pasted.notes[0].contains("the unit ms"), "{text}");
    }
}

#[test]
fn different_units_are_never_dropped() {
    assert_eq!(
        PastedTable::read("Process Arrival Burst\nP0 1 s 9 ms", TimeUnit::AsWritten).rows[0][2],
        "0.009"
    );
    let cell_errors = table::parse_jobs(&table::split_pasted_rows("P0 1 s 9 ms")).faults;
    assert_eq!(cell_errors.len(), 2);
}

#[test]
fn split_pasted_rows_converts_times_to_seconds() {
    assert_eq!(table::split_pasted_rows("Process,Burst (ms)\nP0,9")[0][2], "0.009");
}

#[test]
fn the_word_io_in_a_burst_is_not_a_device_name() {
    let (_, io) = table::parse_jobs_with_io(&table::split_pasted_rows("P1 0 1 (I/O 10) 1"));
    assert_eq!(io[0][0].device, "");
}
