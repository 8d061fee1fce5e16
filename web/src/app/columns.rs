//! Handling of imported tables whose column headings are not all recognised.

use super::App;
use super::files::summarise_messages;
use crate::state::column_mapping::{ColumnDialog, Origin, Request};
use crate::state::jobs::JobsRequest;
use crate::state::{Banner, Dialog};
use std::rc::Rc;
use switchyard_api::import::table::ColumnChooser;
use switchyard_api::jobs::JOBS_MAX;
use switchyard_api::jobs::table::{PastedTable, TimeUnit, normalise_exam_layout};
use switchyard_view::library::{OpenError, describe_error};
use switchyard_view::text::Text;
use yew::Context;

impl App {
    /// Opens the column dialog at once for a table whose headings need a choice that the user has
    /// not yet made. For any other table, adds a button for the dialog to the banner, if one is
    /// shown.
    pub(super) fn offer_column_mapping(&mut self, mapping: Option<ColumnDialog>) {
        let ui = self.ui_mut();
        if mapping
            .as_ref()
            .is_some_and(|mapping| mapping.chooser.needs_choice() && !mapping.is_answered)
        {
            ui.dialog = Dialog::Columns;
            ui.banner = None;
        } else if ui.dialog == Dialog::Columns {
            ui.dialog = Dialog::None;
        }
        if let Some(banner) = &mut ui.banner {
            banner.offers_columns = mapping.is_some();
        }
        ui.column_mapping = mapping.map(Rc::new);
    }

    /// Pastes `text` into the job table starting at `row`, unless the user has to choose the
    /// columns first.
    pub(super) fn paste_table(&mut self, row: usize, text: String) {
        let text = normalise_exam_layout(&text).unwrap_or(text);
        let mapping = ColumnChooser::from_text(&text)
            .map(|chooser| ColumnDialog::new(Origin::Paste(row, text.as_str().into()), chooser));
        if mapping.as_ref().is_none_or(|mapping| !mapping.chooser.needs_choice()) {
            let title = if mapping.is_some() { Text::ColumnsUnused } else { Text::TableNotes };
            let notes = PastedTable::read(&text, TimeUnit::AsWritten).notes;
            self.fill_jobs(row, text, &notes, title);
        }
        self.offer_column_mapping(mapping);
    }

    /// Fills the table of jobs with `text` from `row` on, and shows the parser's warnings (`notes`)
    /// under `title`.
    fn fill_jobs(&mut self, row: usize, text: String, notes: &[String], title: Text) {
        let lang = self.ui.lang;
        let mut notes = notes.to_vec();
        if row + PastedTable::read(&text, TimeUnit::AsWritten).rows.len() > JOBS_MAX {
            notes.insert(0, lang.translate_with(Text::JobsTruncated, &[&JOBS_MAX.to_string()]));
        }

        self.edit_jobs(JobsRequest::Paste(row, text));
        // The notice about unused columns has the button that chooses them.
        if !notes.is_empty() || matches!(title, Text::ColumnsUnused) {
            self.ui_mut().banner =
                Some(Banner::notice(lang.translate(title).to_owned(), summarise_messages(&notes)));
        }
    }

    pub(super) fn on_columns_request(&mut self, cx: &Context<Self>, request: Request) {
        let ui = self.ui_mut();
        match request {
            // The dialog would cover the banner.
            Request::Show => {
                ui.dialog = Dialog::Columns;
                ui.banner = None;
            }
            Request::Pick(column, heading) => {
                if let Some(mapping) = &mut ui.column_mapping {
                    Rc::make_mut(mapping).chooser.assign_heading(column, heading);
                }
            }
            Request::Apply => self.apply_columns(cx),
        }
    }

    fn apply_columns(&mut self, cx: &Context<Self>) {
        let Some(mapping) = self.ui.column_mapping.clone() else { return };
        let lang = self.ui.lang;
        let map = mapping.chooser.column_map();
        self.ui_mut().dialog = Dialog::None;

        match &mapping.origin {
            Origin::File(name, bytes) => {
                let answered = ColumnDialog { is_answered: true, ..ColumnDialog::clone(&mapping) };
                self.import_in_background(
                    cx,
                    name.clone(),
                    Rc::clone(bytes),
                    Some(map.clone()),
                    Some(answered),
                );
            }
            Origin::Paste(row, text) => {
                match PastedTable::with_header(text, map, TimeUnit::AsWritten) {
                    Ok(table) => {
                        self.fill_jobs(*row, table.to_text(), &table.notes, Text::TableNotes)
                    }
                    Err(error) => {
                        let detail = describe_error(lang, &OpenError::from(error.error));
                        self.ui_mut().banner = Some(Banner::error(
                            lang.translate(Text::ColumnsFailed).to_owned(),
                            detail,
                        ));
                    }
                }
            }
        }

        // Let the user reopen the dialog to correct a wrong choice.
        if let Some(banner) = &mut self.ui_mut().banner {
            banner.offers_columns = true;
        }
    }
}
