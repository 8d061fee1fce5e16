//! Converts Excel workbooks to CSV: one text for each visible sheet, with row n on line n.

use super::{TEXT_MAX, UnpackBudget, archive};
use anyhow::{Context as _, Result, anyhow, ensure};
use calamine::{Data, ExcelDateTime, Reader as _, SheetVisible, Xlsx};
use std::io::Cursor;
use switchyard_import::table::SHEET_MARKER;
use switchyard_text::{Phrase, message, phrase};

pub(crate) const DAMAGED: Phrase = phrase!("the workbook is damaged", "工作簿已损坏");

const MILLIS_PER_DAY: f64 = 86_400_000.0;

/// A visible sheet of a workbook.
pub struct Sheet {
    /// The name on the sheet's tab.
    pub name: String,
    /// The cells as CSV with commas. Every cell that has a value is quoted.
    pub csv: String,
}

/// Returns the visible sheets one below the other. If several have cells, each is below a line with
/// its name.
pub(crate) fn to_csv(bytes: &[u8]) -> Result<String> {
    let mut sheets = read_sheets(bytes)?;
    sheets.retain(|sheet| !sheet.csv.trim().is_empty());
    if sheets.len() == 1 {
        return Ok(sheets.remove(0).csv);
    }
    let with_name = |Sheet { name, csv }| {
        format!("{SHEET_MARKER}{}\n{csv}", name.replace(char::is_control, " "))
    };
    Ok(sheets.into_iter().map(with_name).collect())
}

/// Returns the visible sheets in the order of their tabs. Together they have at most [`TEXT_MAX`]
/// bytes of text.
pub(crate) fn read_sheets(bytes: &[u8]) -> Result<Vec<Sheet>> {
    // The xlsx reader has no size limit, so unpack the workbook within a budget first.
    for part in archive::read_entries("", bytes, &mut UnpackBudget::default())? {
        part.bytes
            .map_err(|error| anyhow!(message!("{DAMAGED}: {error}", "{DAMAGED}：{error}")))?;
    }

    let mut workbook = Xlsx::new(Cursor::new(bytes)).context(DAMAGED)?;
    let visible =
        workbook.sheets_metadata().iter().filter(|sheet| sheet.visible == SheetVisible::Visible);
    let mut sheets = Vec::new();
    let mut earlier_length = 0;
    for name in visible.map(|sheet| sheet.name.clone()).collect::<Vec<_>>() {
        // A chart has no cells.
        let Ok(mut cells) = workbook.worksheet_cells_reader(&name) else { continue };
        let mut text = String::new();
        let mut row = 0;
        let mut column = 0;
        while let Some(cell) = cells.next_cell().context(DAMAGED)? {
            let value = format_cell(&Data::from(cell.get_value().clone()));
            if value.is_empty() {
                continue;
            }

            let (next_row, next_column) = cell.get_position();
            let rows = next_row.saturating_sub(row) as usize;
            let columns =
                if rows > 0 { next_column } else { next_column.saturating_sub(column) } as usize;
            let length = [earlier_length, text.len(), rows, columns, value.len()]
                .into_iter()
                .fold(0, usize::saturating_add);
            ensure!(length <= TEXT_MAX, too_much_text());

            text += &format!(
                "{}{}\"{}\"",
                "\n".repeat(rows),
                ",".repeat(columns),
                value.replace('"', "\"\"")
            );
            row = next_row;
            column = next_column;
        }

        text.push('\n');
        earlier_length += text.len();
        sheets.push(Sheet { name, csv: text });
    }
    Ok(sheets)
}

/// Returns the error for a workbook whose text exceeds `TEXT_MAX`.
pub(crate) fn too_much_text() -> String {
    message!(
        "the workbook has more than {} MB of text",
        "工作簿中的文本超过 {} MB",
        TEXT_MAX / 1_000_000
    )
    .into()
}

fn format_cell(cell: &Data) -> String {
    match cell {
        // Excel counts in days, so a value below 1 is a time of day without a date.
        Data::DateTime(time) if time.is_duration() || time.as_f64() < 1.0 => {
            format_duration(time.as_f64())
        }
        Data::DateTime(time) => format_date(time),
        _ => cell.to_string(),
    }
}

/// Formats a number of days as `h:mm:ss`.
fn format_duration(days: f64) -> String {
    let sign = if days < 0.0 { "-" } else { "" };
    let millis = (days.abs() * MILLIS_PER_DAY).round() as u64;
    let seconds = millis / 1000;
    format!(
        "{sign}{}:{:02}:{:02}{}",
        seconds / 3600,
        seconds / 60 % 60,
        seconds % 60,
        format_fraction(millis % 1000)
    )
}

/// Formats a date as `2027-01-31 09:05:00`. Midnight keeps its time, so that all cells of a column
/// have one form.
fn format_date(time: &ExcelDateTime) -> String {
    let (year, month, day, hour, minute, second, millis) = time.to_ymd_hms_milli();
    format!(
        "{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}{}",
        format_fraction(millis.into())
    )
}

fn format_fraction(millis: u64) -> String {
    if millis == 0 { String::new() } else { format!(".{millis:03}") }
}
