//! Workbooks of Excel as CSV: the visible sheets one below the other, each row in the line of its number.

use super::{TEXT_MAX, UnpackBudget, archive};
use anyhow::{Context as _, Result, anyhow, ensure};
use calamine::{Data, Reader as _, SheetVisible, Xlsx};
use std::io::Cursor;

pub(crate) fn to_csv(bytes: &[u8]) -> Result<String> {
    // The reader of workbooks has no bound of its own.
    for part in archive::entries("", bytes, &mut UnpackBudget::default())? {
        part.bytes.map_err(|error| anyhow!("the workbook is damaged: {error}"))?;
    }
    let mut workbook = Xlsx::new(Cursor::new(bytes)).context("the workbook is damaged")?;
    let visible = workbook.sheets_metadata().iter().filter(|sheet| sheet.visible == SheetVisible::Visible);
    let mut text = String::new();
    for name in visible.map(|sheet| sheet.name.clone()).collect::<Vec<_>>() {
        // A chart has no cells.
        let Ok(mut cells) = workbook.worksheet_cells_reader(&name) else { continue };
        let (mut row, mut column) = (0, 0);
        while let Some(cell) = cells.next_cell().context("the workbook is damaged")? {
            let value = Data::from(cell.get_value().clone()).to_string();
            if value.is_empty() {
                continue;
            }
            let (next_row, next_column) = cell.get_position();
            let rows = next_row.saturating_sub(row) as usize;
            let columns = if rows > 0 { next_column } else { next_column.saturating_sub(column) } as usize;
            let length = [text.len(), rows, columns, value.len()].into_iter().fold(0, usize::saturating_add);
            ensure!(length <= TEXT_MAX, "the workbook has more than {} MB of text", TEXT_MAX / 1_000_000);
            text += &format!("{}{}\"{}\"", "\n".repeat(rows), ",".repeat(columns), value.replace('"', "\"\""));
            (row, column) = (next_row, next_column);
        }
        text.push('\n');
    }
    Ok(text)
}
