//! Tables whose headings the user maps to columns, by a flag or in a form.

use switchyard_import::open_table_with_columns;
use switchyard_import::table::{ColumnChooser, ColumnMap, read_with_columns};

/// A table with Finnish headings (order, arrived, duration, remark), which the importer does not
/// recognise.
const ORDERS: &str = "Tilaus;Saapui;Kesto (ms);Huom\nA;0;2;x\nB;1;4,5;y\n";

fn column_map(pairs: &str) -> ColumnMap {
    let mut map = ColumnMap::default();
    for (column, heading) in pairs.split(',').filter_map(|pair| pair.split_once('=')) {
        map.set(column, heading).unwrap();
    }
    map
}

/// Returns each task as `name arrival length`, or else the error message.
fn tasks(text: &str, map: &ColumnMap) -> String {
    let tasks = match read_with_columns(text, map) {
        Ok(table) => table.tasks,
        Err(table_error) => return table_error.error.to_string(),
    };
    let formatted = tasks.iter().map(|task| {
        format!("{} {} {}", task.name.as_deref().unwrap_or("?"), task.arrival, task.work)
    });
    formatted.collect::<Vec<_>>().join(", ")
}

#[test]
fn a_mapped_heading_overrides_detection() {
    for (text, pairs, expected) in [
        (ORDERS, "work=kesto,arrival=Saapui,name=Tilaus", "A 0s 2ms, B 1ms 4.5ms"),
        (ORDERS, "burst=Kesto (ms)", "? 0s 2ms, ? 0s 4.5ms"),
        ("Week 3\nid t1 t2_min\na 1 2\n", "arrival=t1,work=t2_min", "a 60s 120s"),
        ("name,arrival,length\na,1,2\n", "work=arrival,arrival=length", "a 2s 1s"),
        ("name,arrival,length,start\na,1,2,3\n", "arrival=", "a 0s 2s"),
        ("name,length,von,bis\na,9,1,3\n", "start=von,end=bis", "a 1s 2s"),
        ("Tilaus|A|B\nKesto|2|4\n", "work=Kesto,name=Tilaus", "A 0s 2s, B 0s 4s"),
        ("JobID|Elapsed|CPUTime|AllocCPUS\n7|00:01:00|00:04:00|4\n", "work=CPUTime", "7 0s 240s"),
        ("name,arival,length\na,1,2\n", "arrival=", "a 0s 2s"),
    ] {
        assert_eq!(tasks(text, &column_map(pairs)), expected, "{pairs} of\n{text}");
    }
}

#[test]
fn mapping_errors_name_the_missing_column() {
    let message = tasks(ORDERS, &column_map("work=Kesto,arrival=Sapui"));
    assert!(
        message.starts_with(
            "line 1, column 1: the column \"Sapui\" is missing: the header names Tilaus, Saapui"
        ),
        "{message}"
    );
    assert!(message.ends_with("(did you mean \"saapui\"?)"), "{message}");
    assert!(tasks(ORDERS, &column_map("arrival=Saapui")).contains("\"length\" is missing"));
    assert!(tasks("name,length\na,1\n", &column_map("cpu=cores")).contains("\"cores\" is missing"));
    assert!(
        ColumnMap::default().set("wrok", "x").unwrap_err().ends_with("(did you mean \"work\"?)")
    );
    let missing =
        |text: &str| read_with_columns(text, &ColumnMap::default()).unwrap_err().unmatched_column;
    assert_eq!(
        [ORDERS, "arival,length\n1,2\n", "length\nx1,2\n"].map(missing),
        [Some("length"), Some("arrival"), None]
    );
}

#[test]
fn a_refused_table_is_read_once_its_length_is_chosen() {
    let mut chooser = ColumnChooser::from_file("orders.txt", ORDERS).unwrap();
    assert_eq!(chooser.headings()[2], ("Kesto (ms)".to_owned(), "2".to_owned()));
    assert!(chooser.needs_choice());
    assert!(!chooser.is_complete());
    chooser.assign_heading("arrival", Some(2));
    chooser.assign_heading("length", Some(2));
    assert_eq!(chooser.heading_of("arrival"), None);
    assert!(chooser.is_complete());
    chooser.assign_heading("arrival", Some(1));
    assert_eq!(tasks(ORDERS, chooser.column_map()), "? 0s 2ms, ? 1ms 4.5ms");
    let opened =
        open_table_with_columns("orders.txt", ORDERS.as_bytes(), chooser.column_map()).unwrap();
    assert_eq!(opened.scenario.workload[0].tasks.len(), 2);
}

#[test]
fn a_chooser_begins_with_the_columns_that_are_read() {
    let text = "Sheet 1\npid,burst,Saapui\nP1,5,2\n";
    let mut chooser = ColumnChooser::from_text(text).unwrap();
    assert_eq!(
        ["name", "length", "arrival"].map(|column| chooser.heading_of(column)),
        [Some(0), Some(1), None]
    );
    assert!(!chooser.needs_choice());
    chooser.assign_heading("arrival", Some(2));
    chooser.assign_heading("name", None);
    assert_eq!(tasks(text, chooser.column_map()), "? 2s 5s");
    let misspelt = "name,arival,length\na,1,2\n";
    assert_eq!(
        tasks(misspelt, ColumnChooser::from_text(misspelt).unwrap().column_map()),
        "a 0s 2s"
    );
}

#[test]
fn there_is_nothing_to_choose_without_an_unknown_heading() {
    for text in [
        "pid,burst,waiting time\nP1,5,0\n",
        "P1 0 8\nP2 1 4\n",
        "P1 0 8, P2 1 4",
        "some words\nand more\n",
        "",
    ] {
        assert_eq!(ColumnChooser::from_text(text), None, "{text}");
    }
    assert!(ColumnChooser::from_file("a.txt", "Tilaus Saapui Kesto\nA 0 2\nB 1 5\n").is_some());
    assert_eq!(ColumnChooser::from_file("a.yaml", ORDERS), None);
}
