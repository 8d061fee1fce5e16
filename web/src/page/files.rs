//! Handling of a file that is opened as a run.

use super::Common;
use super::effect::{Effect, Job, Timer};
use crate::state::Banner;
use crate::state::column_mapping::ColumnDialog;
use crate::state::offer::SaveCommand;
use crate::state::saved::file;
use std::rc::Rc;
use switchyard_api::exercise::Assignment;
use switchyard_api::import::UnsupportedFormat;
use switchyard_api::import::table::{ColumnChooser, ColumnMap};
use switchyard_view::library::{self, OpenResult};
use switchyard_view::text::Text;

impl Common {
    /// Opens a file that no mode has taken: a link, an exercise, a list of saved runs or a scenario.
    pub(super) fn open_file(&mut self, name: String, bytes: Vec<u8>) {
        if let Some(link) = library::share_link_in(&bytes) {
            self.open_run_link(&link);
            return;
        }
        // An assignment is an exercise with its texts for the student.
        if let Some(text) = str::from_utf8(&bytes).ok().filter(|text| Assignment::is_file(text)) {
            let opened = self.parse_exercise(text).and_then(|it| self.replace_run(it.into()));
            return opened.unwrap_or_else(|detail| self.show_file_error(&name, &detail));
        }
        if file::is_saved_run_list(&bytes) {
            return self.on_save_command(SaveCommand::Import(name, bytes));
        }
        self.open_scenario_file(name, bytes, None);
    }

    /// Opens a scenario or a file that has an importer. `sheet_note` is a message that names the
    /// workbook's sheet from which the bytes come.
    pub(super) fn open_scenario_file(
        &mut self,
        name: String,
        bytes: Vec<u8>,
        sheet_note: Option<String>,
    ) {
        self.sheet_note = sheet_note;
        let bytes = Rc::new(bytes);
        let head = library::head_text(&bytes);
        // For a table, prepare the dialog in which the user maps its columns to task fields.
        let mapping = ColumnChooser::from_file(&name, &head)
            .map(|chooser| ColumnDialog::new(name.clone(), Rc::clone(&bytes), chooser));
        if let Err(kind) = UnsupportedFormat::reject_text_if_detected(&head) {
            self.show_file_error(&name, &kind.to_string());
            return self.offer_column_mapping(
                // A dialog that counts as answered opens only on request.
                mapping.map(|mapping| ColumnDialog { is_answered: true, ..mapping }),
            );
        }
        self.import_in_background(name, bytes, None, mapping);
    }

    /// Reads a file asynchronously. Shows a toast in the meantime, because the web worker may have
    /// to be fetched first.
    pub(super) fn import_in_background(
        &mut self,
        name: String,
        bytes: Rc<Vec<u8>>,
        columns: Option<ColumnMap>,
        mapping: Option<ColumnDialog>,
    ) {
        self.ui_mut().toast = Some(self.ui.lang.translate_with(Text::Opening, &[&name]));
        self.loading_file = Some((name.clone(), Rc::clone(&bytes)));
        self.ask(Effect::StopTimer(Timer::Toast));
        self.ask_job(Job::Parse { name, bytes, columns, mapping });
    }

    /// Stops waiting for the file that is being read, if any.
    pub(super) fn cancel_file_load(&mut self) {
        if self.loading_file.take().is_some() {
            self.ui_mut().toast = None;
        }
    }

    /// Starts the scenario read from the file `name` and reports which parts of the file were
    /// ignored, or reports why the scenario cannot start.
    pub(super) fn on_file_opened(
        &mut self,
        name: &str,
        opened: OpenResult,
        mapping: Option<ColumnDialog>,
    ) {
        let Some((_, bytes)) = self.loading_file.clone().filter(|(it, _)| it == name) else {
            return;
        };
        self.cancel_file_load();

        let (opened, ignored) = match opened {
            Ok(contents) => (
                Ok(contents.scenario),
                self.sheet_note.iter().cloned().chain(contents.ignored).collect(),
            ),
            Err(error) => (Err(error), Vec::new()),
        };

        let has_begun = self.begin_scenario(opened, name);
        if has_begun && let Some(source) = library::source_in(name, &bytes) {
            self.keep_source(source);
        }

        if !has_begun {
            if let (Some(note), Some(banner)) = (self.sheet_note.clone(), &mut self.ui_mut().banner)
            {
                banner.detail = format!("{} ({note})", banner.detail);
            }
        } else if ignored.is_empty() {
            self.show_toast(self.ui.lang.translate_with(Text::Opened, &[name]))
        } else {
            let title = self.ui.lang.translate_with(Text::OpenedWithNotes, &[name]);
            self.ui_mut().banner = Some(Banner::notice(title, summarise_messages(&ignored)));
        }

        self.offer_column_mapping(mapping);
    }

    /// Shows why the file `name` cannot be opened.
    pub fn show_file_error(&mut self, name: &str, detail: &str) {
        let title = self.ui.lang.translate_with(Text::FileFailed, &[name]);
        self.ui_mut().banner = Some(Banner::error(title, detail.to_owned()));
    }
}

/// Joins the first few `messages`, and appends the number of omitted ones.
fn summarise_messages(messages: &[String]) -> String {
    const MESSAGES_MAX: usize = 6;
    let omitted_count = messages.len().saturating_sub(MESSAGES_MAX);
    let shown = messages[..messages.len() - omitted_count].join("; ");
    if omitted_count > 0 { format!("{shown}; … +{omitted_count}") } else { shown }
}
