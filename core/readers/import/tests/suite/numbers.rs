//! Numbers and times in the cells of a table.

use switchyard_import::table::{NumberError, NumberFormat};

const SECONDS_PER_HOUR: f64 = 3_600.0;

fn infer_format(cells: &[&str]) -> NumberFormat {
    let mut format = NumberFormat::UNDETECTED;
    for cell in cells {
        format.infer_from_cell(cell);
    }
    format.finalise()
}

#[test]
fn clocks_and_dates_are_times() {
    let seconds = |cell: &str| {
        NumberFormat::ENGLISH.parse_time(cell, 1.0, SECONDS_PER_HOUR).map(|time| time.as_secs_f64())
    };
    assert_eq!(seconds("01:02:03"), Ok(3_723.0));
    assert_eq!(seconds("2-00:00:01.5"), Ok(172_801.5));
    assert_eq!(seconds("0:30"), Ok(1_800.0));
    for text in ["2024-03-01 00:00:00", "2024-03-01T00:00", "2024-03-01"] {
        assert_eq!(seconds(text), Ok(1_709_251_200.0), "{text}");
    }
    assert_eq!(seconds("1970-01-01T00:00:01Z"), Ok(1.0));
}

#[test]
fn ambiguous_separator_is_inferred_from_other_cells() {
    let ambiguous = Err(NumberError::Ambiguous);
    let cases: [(&[&str], &str, Result<f64, NumberError>); 14] = [
        (&[], "1.234", Ok(1.234)),
        (&[], "1,234", ambiguous),
        (&["2,5"], "1,234", Ok(1.234)),
        (&["2,5"], "1.234", Ok(1_234.0)),
        (&["2.5"], "1,234", Ok(1_234.0)),
        (&[], "2,5", Ok(2.5)),
        (&[], "0,125", Ok(0.125)),
        (&[], "1,234.5", Ok(1_234.5)),
        (&[], "1.234,5", Ok(1_234.5)),
        (&[], "1,234,567", Ok(1_234_567.0)),
        (&[], "1.234.567", Ok(1_234_567.0)),
        (&[], "1 234", Ok(1_234.0)),
        (&[], "1'234.5", Ok(1_234.5)),
        (&[], "1,2,3", Err(NumberError::NotANumber)),
    ];
    for (cells, text, expected) in cases {
        assert_eq!(infer_format(cells).parse_number(text), expected, "{text} beside {cells:?}");
    }
}
