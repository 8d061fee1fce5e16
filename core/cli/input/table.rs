//! Opens a file that may be a table. A workbook is replaced by the text of one sheet.

use super::{columns, display_name, open_unchecked, read_all, size_limits};
use crate::{memory, output};
use anyhow::{Context as _, Result};
use std::io::Cursor;
use switchyard_api::import::table::{ColumnMap, sheet_note};
use switchyard_api::import::{self, Format, Imported, InputStream, MachineSize, UnsupportedFormat};
use switchyard_office::{TableContent, is_zip, read_table};

/// An open file, or the chosen sheet of a workbook.
pub(super) struct TableFile<'a> {
    file: &'a str,
    /// The content that is still to be read.
    pub incoming: InputStream<'static>,
    pub is_workbook: bool,
    /// A note for the user that names the chosen sheet, if there were several to choose from.
    note: Option<String>,
}

impl<'a> TableFile<'a> {
    /// Opens `file`. Returns an error if it is recognised as another program's format that cannot
    /// hold `content`.
    pub fn open(file: &'a str, content: TableContent) -> Result<Self> {
        let mut opened =
            Self { file, incoming: open_unchecked(file)?, is_workbook: false, note: None };
        if is_zip(opened.incoming.head()) {
            let mut bytes = read_all(file, opened.incoming)?;
            if let Some(table) = read_table(&bytes, content).with_context(|| display_name(file))? {
                opened.is_workbook = true;
                opened.note = table.chosen_sheet.as_deref().map(|name| sheet_note(name).into());
                bytes = table.text.into_bytes();
            }
            opened.incoming = InputStream::new(Cursor::new(bytes))?;
        }
        let head = opened.incoming.head();
        let checked = match content {
            // A `--column` mapping lets any program's table be read as tasks.
            TableContent::Tasks(column_map)
                if !column_map.is_empty() && has_mapped_header(head, column_map) =>
            {
                Ok(())
            }
            // A history of operations may also be a Jaeger or OpenTelemetry trace, which can be
            // drawn.
            TableContent::History => UnsupportedFormat::reject_unless_drawable(head),
            _ => UnsupportedFormat::reject_if_detected(head),
        };
        checked.with_context(|| display_name(file))?;
        Ok(opened)
    }

    /// Prints the note about the sheet, and returns the content.
    pub fn into_incoming(self) -> InputStream<'static> {
        if let Some(note) = &self.note {
            output::print_note(note);
        }
        self.incoming
    }

    /// Prints the note about the sheet, and returns the text.
    pub fn into_text(self) -> Result<String> {
        let file = self.file;
        let bytes = read_all(file, self.into_incoming())?;
        Ok(import::decode_file(&bytes).with_context(|| display_name(file))?.into_owned())
    }

    /// Imports the rows of a table or a log. The note about the sheet becomes the first of the
    /// result's notes.
    pub fn import_rows(
        self,
        format: Format,
        column_map: &ColumnMap,
        size: MachineSize,
    ) -> Result<Imported> {
        let Self { file, incoming, note, .. } = self;
        let incoming = size_limits::load_log(incoming).with_context(|| display_name(file))?;
        let contents = import::open_log_with_columns(format, file, incoming, column_map, size);
        if contents.is_err()
            && let Some(note) = &note
        {
            output::print_note(note);
        }
        let mut contents =
            contents.map_err(columns::with_column_advice).with_context(|| display_name(file))?;
        memory::raise_limit_for_tasks(&contents.scenario);

        if let Some(note) = note {
            contents.scenario.notes.insert(0, note.clone());
            // `ignored` tells the user which parts of the file the import left out.
            contents.ignored.insert(0, note);
        }
        Ok(contents)
    }
}

fn has_mapped_header(head: &[u8], column_map: &ColumnMap) -> bool {
    import::decode_file(head)
        .is_ok_and(|text| import::table::known_column_count(&text, column_map) > 0)
}
