//! The input grid for typed or pasted jobs.

use super::fault;
use crate::browser;
use crate::state::jobs::{JobTable, JobsRequest};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::icons::icon;
use switchyard::jobs::JOBS_MAX;
use switchyard::jobs::table::{self, Column, Row};
use switchyard_picture::text::Text;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::{Callback, Event, Html, InputEvent, KeyboardEvent, TargetCast, classes, html};

pub(super) fn label(column: Column) -> Text {
    match column {
        Column::Name => Text::JobsJob,
        Column::Arrival => Text::JobsArrival,
        Column::Burst => Text::JobsBurst,
        Column::Priority => Text::JobsPriority,
        Column::Deadline => Text::JobsDeadline,
    }
}

fn id(place: usize, column: Column) -> String {
    format!("job-{place}-{}", column.place())
}

/// The table, with an empty row at its end for the next job.
pub(super) fn grid(scene: &Scene, jobs: &JobTable) -> Html {
    let faults = table::read_with_io(&jobs.rows).0.faults;
    let rows = jobs.rows.len() + usize::from(jobs.rows.len() < JOBS_MAX);
    let empty = Row::default();
    let cell = |place: usize, column: Column, text: &str| {
        let wrong = faults.iter().find(|(row, other, _)| (*row, *other) == (place, column)).map(|(.., fault)| *fault);
        let said = wrong.map(|wrong| fault(scene.ui.lang, wrong));
        let name = scene.fill(Text::JobsCell, &[scene.translate(label(column)), &(place + 1).to_string()]);
        let placeholder = (column == Column::Name).then(|| format!("P{}", place + 1));
        let oninput = filter_callback(&scene.emit, move |event: InputEvent| {
            let text = event.target_dyn_into::<HtmlInputElement>()?.value();
            Some(Command::Jobs(JobsRequest::Type(place, column, text)))
        });
        html! {
            <td key={column.place()} class={classes!(said.map(|_| "bad"))}>
                <input type="text" id={id(place, column)} data-testid={id(place, column)} autocomplete="off" spellcheck="false"
                    inputmode={if [Column::Name, Column::Burst].contains(&column) { "text" } else { "decimal" }} {placeholder} aria-label={name}
                    aria-invalid={said.is_some().to_string()} title={said} value={text.to_owned()} {oninput}
                    onpaste={paste(scene, place)} onkeydown={column_keys(place, column, rows)} />
            </td>
        }
    };
    let row = |place: usize| {
        let row = jobs.rows.get(place).unwrap_or(&empty);
        let remove = scene.fill(Text::JobsRemove, &[&(place + 1).to_string()]);
        html! {
            <tr key={place}>
                { for Column::ALL.map(|column| cell(place, column, &row[column.place()])) }
                <td class="jobs-go">
                    if place < jobs.rows.len() {
                        <button class="plain square" title={remove.clone()} aria-label={remove} data-testid={format!("job-{place}-remove")}
                            onclick={scene.on(Command::Jobs(JobsRequest::Remove(place)))}>{ icon("close") }</button>
                    }
                </td>
            </tr>
        }
    };
    let first = faults.first().map(|(place, column, wrong)| {
        let place = scene.fill(Text::JobsCell, &[scene.translate(label(*column)), &(place + 1).to_string()]);
        format!("{place}: {}", fault(scene.ui.lang, *wrong))
    });
    html! {
        <>
            <table class="jobs-grid" data-io={jobs.rows.iter().any(|row| row[Column::Burst.place()].contains(['(', '（'])).then_some("")}>
                <thead><tr>
                    { for Column::ALL.map(|column| html! { <th key={column.place()} scope="col">{ scene.translate(label(column)) }</th> }) }
                    <td></td>
                </tr></thead>
                <tbody>{ for (0..rows).map(row) }</tbody>
            </table>
            <p class={classes!("jobs-hint", first.as_ref().map(|_| "bad"))} role="status" data-testid="jobs-hint">
                { first.unwrap_or_else(|| scene.translate(Text::JobsPasteHint).to_owned()) }
                if !jobs.rows.is_empty() {
                    <button class="link" data-testid="jobs-clear" onclick={scene.on(Command::Jobs(JobsRequest::Clear))}>{ scene.translate(Text::JobsClear) }</button>
                }
            </p>
        </>
    }
}

/// Rows that are pasted fill the table from here on; one value, or one list of bursts, is the browser's own business.
fn paste(scene: &Scene, place: usize) -> Callback<Event> {
    let emit = scene.emit.clone();
    Callback::from(move |event: Event| {
        let text = event.dyn_ref_clipboard().unwrap_or_default();
        let is_list = !text.contains(['\n', '\t'])
            && text.trim_start().starts_with(|first: char| first.is_ascii_digit() || first == '(')
            && text.contains(')');
        if !is_list && text.trim().contains(['\n', '\t', ' ', ';', '|']) && !table::pasted(&text).is_empty() {
            event.prevent_default();
            emit.emit(Command::Jobs(JobsRequest::Paste(place, text)));
        }
    })
}

/// Reads what is pasted out of its event.
trait PasteEventExt {
    fn dyn_ref_clipboard(&self) -> Option<String>;
}

impl PasteEventExt for Event {
    fn dyn_ref_clipboard(&self) -> Option<String> {
        use wasm_bindgen::JsCast;
        self.dyn_ref::<ClipboardEvent>()?.clipboard_data()?.get_data("text/plain").ok()
    }
}

/// Enter and the arrows lead up and down the column, as in a spreadsheet.
fn column_keys(place: usize, column: Column, rows: usize) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "Enter" | "ArrowDown" => (place + 1).min(rows - 1),
            "ArrowUp" => place.saturating_sub(1),
            _ => return,
        };
        event.prevent_default();
        browser::focus(&id(to, column));
    })
}
