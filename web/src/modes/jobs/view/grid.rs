//! The input grid for typed or pasted jobs.

use crate::browser;
use crate::modes::jobs::clock::Origin;
use crate::modes::jobs::draft;
use crate::modes::jobs::input::column_label;
use crate::modes::jobs::state::{JobTable, JobsRequest};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::gradual::gradual;
use crate::widgets::icons::icon;
use switchyard_api::clock::Time;
use switchyard_api::jobs::JOBS_MAX;
use switchyard_api::jobs::table::{self, Column, Row};
use switchyard_view::text::Text;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::{Callback, Event, Html, InputEvent, KeyboardEvent, TargetCast, classes, html};

/// The length above which a pasted text is a question rather than the content of one cell.
const CELL_BYTES_MAX: usize = 500;

fn cell_id(row_index: usize, column: Column) -> String {
    format!("job-{row_index}-{}", column.index())
}

/// Renders the editable table, with an empty row at its end for the next job.
pub(super) fn grid(scene: &Scene, jobs: &JobTable) -> Html {
    let invalid_cells = jobs.invalid_cells();
    let rows = jobs.rows.len() + usize::from(jobs.rows.len() < JOBS_MAX);
    let empty = Row::default();

    let cell = |row_index: usize, column: Column, text: &str| {
        let error_message = invalid_cells
            .iter()
            .find(|cell| (cell.row_index, cell.column) == (row_index, column))
            .map(|cell| scene.translate(cell.message));
        let name = jobs.cell_name(row_index, column, scene.ui.lang);
        let placeholder = (column == Column::Name).then(|| format!("P{}", row_index + 1));
        let oninput = filter_callback(&scene.emit, move |event: InputEvent| {
            let text = event.target_dyn_into::<HtmlInputElement>()?.value();
            Some(Command::to_mode(JobsRequest::SetCell(row_index, column, text)))
        });
        html! {
            <td key={column.index()} class={classes!(error_message.map(|_| "bad"))}>
                <input type="text" id={cell_id(row_index, column)} data-testid={cell_id(row_index, column)} autocomplete="off" spellcheck="false"
                    inputmode={if [Column::Name, Column::Burst].contains(&column) { "text" } else { "decimal" }} {placeholder} aria-label={name}
                    aria-invalid={error_message.is_some().to_string()} title={error_message} value={text.to_owned()} {oninput}
                    onpaste={paste(scene, row_index, column)} onkeydown={column_keys(row_index, column, rows)} />
            </td>
        }
    };

    let row = |row_index: usize| {
        let row = jobs.rows.get(row_index).unwrap_or(&empty);
        let remove = scene.translate_with(Text::JobsRemove, &[&(row_index + 1).to_string()]);
        html! {
            <tr key={row_index}>
                { for Column::ALL.map(|column| cell(row_index, column, &row[column.index()])) }
                <td class="jobs-go">
                    if row_index < jobs.rows.len() {
                        <button class="plain square" title={remove.clone()} aria-label={remove} data-testid={format!("job-{row_index}-remove")}
                            onclick={scene.command_callback(Command::to_mode(JobsRequest::Remove(row_index)))}>{ icon("close") }</button>
                    }
                </td>
            </tr>
        }
    };

    let first_error = jobs.describe_invalid_cell(scene.ui.lang);
    let hint = match Origin::from_rows(&jobs.rows).and_then(|origin| origin.format(Time::ZERO)) {
        Some(origin) => scene.translate_with(Text::JobsClockHint, &[&origin]),
        None => scene.translate(Text::JobsPasteHint).to_owned(),
    };

    html! {
        <>
            <table class="jobs-grid" data-io={jobs.rows.iter().any(|row| row[Column::Burst.index()].contains(['(', '（'])).then_some("")}>
                <thead><tr>
                    { for Column::ALL.map(|column| html! { <th key={column.index()} scope="col">{ scene.translate(column_label(column, jobs.method)) }</th> }) }
                    <td></td>
                </tr></thead>
                <tbody>{ gradual((0..rows).map(row)) }</tbody>
            </table>
            <p class={classes!("jobs-hint", first_error.as_ref().map(|_| "bad"))} role="status" data-testid="jobs-hint">
                { first_error.unwrap_or(hint) }
                if !jobs.rows.is_empty() {
                    <button class="link" data-testid="jobs-clear" onclick={scene.command_callback(Command::to_mode(JobsRequest::Clear))}>{ scene.translate(Text::JobsClear) }</button>
                }
                if draft::has_earlier(jobs, &scene.ui) {
                    <button class="link" data-testid="jobs-earlier" onclick={scene.command_callback(Command::to_mode(JobsRequest::RestoreEarlier))}>{ scene.translate(Text::DraftRestore) }</button>
                }
            </p>
        </>
    }
}

/// Returns a paste handler that fills the table from the given cell on. A single value or a single
/// list of bursts is left to the browser's default handling.
fn paste(scene: &Scene, row_index: usize, column: Column) -> Callback<Event> {
    const UNIT_LETTERS_MAX: usize = "milliseconds".len();
    let emit = scene.emit.clone();
    Callback::from(move |event: Event| {
        let text = event.clipboard_text().unwrap_or_default();
        // A numbered question has words outside its brackets.
        let mut outside = text.split(['(', ')']).step_by(2);
        let has_words =
            outside.any(|part| part.matches(char::is_alphabetic).count() > UNIT_LETTERS_MAX);
        let is_list = !text.contains(['\n', '\t'])
            && text.trim_start().starts_with(|first: char| first.is_ascii_digit() || first == '(')
            && text.contains(')')
            && !has_words;
        // A Chinese sentence may have no blank.
        let is_long = text.trim().contains(['\n', '\t', '。']) || text.len() > CELL_BYTES_MAX;
        let has_separator = text.trim().contains([' ', ';', '|', '，', '、']);
        if !is_list
            && (is_long || has_separator && table::read_grid(&text).tasks().next().is_some())
        {
            event.prevent_default();
            emit.emit(Command::to_mode(JobsRequest::Paste(row_index, column, text)));
        }
    })
}

/// Access to the clipboard text of a paste event.
trait PasteEventExt {
    fn clipboard_text(&self) -> Option<String>;
}

impl PasteEventExt for Event {
    fn clipboard_text(&self) -> Option<String> {
        use wasm_bindgen::JsCast;
        self.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text/plain").ok()
    }
}

/// Returns a key handler that moves the focus up and down a column with Enter and the arrow keys,
/// as in a spreadsheet.
fn column_keys(row_index: usize, column: Column, rows: usize) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "Enter" | "ArrowDown" => (row_index + 1).min(rows - 1),
            "ArrowUp" => row_index.saturating_sub(1),
            _ => return,
        };
        event.prevent_default();
        browser::focus(&cell_id(to, column));
    })
}
