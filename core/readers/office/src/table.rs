//! Chooses the sheet of a workbook that holds a table, and converts it to the text that the readers
//! of CSV take.

use super::{TEXT_MAX, archive, workbook};
use anyhow::{Context as _, Result, ensure};
use std::cmp::Reverse;
use std::io::Cursor;
use switchyard_import::table::{ColumnMap, known_column_count};
use switchyard_plaintext::cells::Rows;
use switchyard_text::phrase;

/// The folder of the archive that holds the sheets.
const SHEET_FOLDER: &[u8] = b"xl/worksheets/";
/// The number of filled rows in which a header is looked for.
const HEADER_ROWS: usize = 10;
/// The maximum number of sheets that are compared.
const SHEETS_MAX: usize = 100;
/// Groups of column headings. The header of an operation history has a word from each group.
const HISTORY_HEADINGS: [&[&str]; 3] = [
    &["client", "process", "thread", "session"],
    &["operation", "op", "f", "action"],
    &["value", "val"],
];
/// Operations that mark the second column of a history without a header.
const OPERATIONS: [&str; 7] = ["read", "write", "cas", "get", "put", "enqueue", "push"];
/// The number of columns in a history without a header.
const HISTORY_WIDTH: usize = 6;
/// Words in the tab or header of a list of students.
const NAME_HEADINGS: [&str; 8] =
    ["name", "names", "student", "students", "roster", "姓名", "学生", "名单"];

/// The content that a caller looks for.
#[derive(Clone, Copy)]
pub enum TableContent<'a> {
    /// Tasks, with the headings that the user has named.
    Tasks(&'a ColumnMap),
    /// The operations of a client history, for consistency checking.
    History,
    /// One student in each row.
    Students,
}

/// The chosen sheet of a workbook.
pub struct WorkbookTable {
    /// The rows, with row n on line n: CSV, or tab-separated cells for [`TableContent::Students`].
    pub text: String,
    /// The sheet's name, if other visible sheets have cells too.
    pub chosen_sheet: Option<String>,
    /// Whether the sheet looks like a history.
    pub is_history: bool,
}

/// Reads the first sheet among those that look most like `content`. Returns `None` if `bytes` are
/// no xlsx workbook.
///
/// # Errors
/// Returns an error if the workbook is damaged, empty or too large.
pub fn read_table(bytes: &[u8], content: TableContent) -> Result<Option<WorkbookTable>> {
    if archive::office_marker_entry(bytes) != Some("xl/workbook.xml") {
        // A download that was cut off lacks the directory at the archive's end.
        if archive::is_zip(bytes)
            && bytes.windows(SHEET_FOLDER.len()).any(|part| part == SHEET_FOLDER)
        {
            // `DAMAGED` is the error message for a corrupt workbook.
            zip::ZipArchive::new(Cursor::new(bytes)).context(workbook::DAMAGED)?;
        }
        return Ok(None);
    }
    let mut sheets = workbook::read_sheets(bytes)?;
    sheets.retain(|sheet| !sheet.csv.trim().is_empty());
    let sheet =
        sheets.iter().take(SHEETS_MAX).min_by_key(|sheet| Reverse(match_signals(sheet, content)));
    let sheet = sheet.context(phrase!(
        "the workbook has no visible sheet with cells",
        "工作簿中可见的工作表都是空的"
    ))?;
    Ok(Some(WorkbookTable {
        text: to_text(&sheet.csv, content)?,
        chosen_sheet: (sheets.len() > 1).then(|| sheet.name.clone()),
        is_history: is_history(&sheet.csv),
    }))
}

/// Returns signs that a sheet holds `content`, the strongest first. Rows are not validated, so that
/// a mistake in a cell is reported instead of leading to another sheet.
fn match_signals(sheet: &workbook::Sheet, content: TableContent) -> [bool; 3] {
    let csv = sheet.csv.trim_start();
    let has_numbers = first_rows(csv).any(|row| row.iter().any(|cell| cell.parse::<f64>().is_ok()));
    match content {
        TableContent::Tasks(map) => {
            let columns = if is_history(csv) { 0 } else { known_column_count(csv, map) };
            [columns > 1, has_numbers, columns > 0]
        }
        TableContent::History => [is_history(csv), has_numbers, false],
        TableContent::Students => [
            known_column_count(csv, &ColumnMap::default()) == 0,
            has_word(&sheet.name, &NAME_HEADINGS),
            first_rows(csv).take(1).flatten().any(|cell| has_word(&cell, &NAME_HEADINGS)),
        ],
    }
}

fn is_history(csv: &str) -> bool {
    let is_header = |row: &[String]| {
        HISTORY_HEADINGS.iter().all(|words| row.iter().any(|cell| has_word(cell, words)))
    };
    let is_operation =
        |row: Vec<String>| row.len() == HISTORY_WIDTH && OPERATIONS.contains(&row[1].as_str());
    first_rows(csv).any(|row| row.len() >= HISTORY_HEADINGS.len() && is_header(&row))
        || first_rows(csv).next().is_some_and(is_operation)
}

fn has_word(text: &str, words: &[&str]) -> bool {
    text.to_lowercase().split(|c: char| !c.is_alphabetic()).any(|word| words.contains(&word))
}

fn first_rows(csv: &str) -> impl Iterator<Item = Vec<String>> {
    rows(csv).filter(|row| row.iter().any(|cell| !cell.is_empty())).take(HEADER_ROWS)
}

/// Returns the cells of each row, each on one line. Empty rows are kept, because line numbers count
/// them.
fn rows(csv: &str) -> impl Iterator<Item = Vec<String>> {
    let mut next_line = 1;
    Rows::new(csv, b',').flat_map(move |row| {
        let empty_rows = row.line.saturating_sub(next_line);
        let breaks: usize = row.cells.iter().map(|cell| cell.text.matches('\n').count()).sum();
        next_line = row.line + breaks + 1;
        let cells = row.cells.iter().map(|cell| cell.text.replace(char::is_control, " ")).collect();
        std::iter::repeat_n(Vec::new(), empty_rows).chain([cells])
    })
}

/// Writes rows of equal width, without the empty columns to the left of the table.
fn to_text(csv: &str, content: TableContent) -> Result<String> {
    let start = rows(csv)
        .filter_map(|row| row.iter().position(|cell| !cell.is_empty()))
        .min()
        .unwrap_or_default();
    let end = rows(csv).map(|row| row.len()).max().unwrap_or_default();
    let quote = |cell: &String| {
        if cell.contains([',', '"']) {
            format!("\"{}\"", cell.replace('"', "\"\""))
        } else {
            cell.clone()
        }
    };
    let mut text = String::new();
    for mut row in rows(csv) {
        row.resize(end, String::new());
        // A single column may hold whole lines of CSV, which Excel did not split.
        if matches!(content, TableContent::Students) || end - start == 1 {
            text += &row[start..].join("\t");
        } else {
            text += &row[start..].iter().map(quote).collect::<Vec<_>>().join(",");
        }
        text.push('\n');
        ensure!(text.len() <= TEXT_MAX, workbook::too_much_text());
    }
    Ok(text)
}
