//! The pasted text as it was understood, with a menu of meanings above each column and a box that
//! skips each row. `static/teach/periodic-pasted.js` builds the same for periodic tasks.

use crate::modes::jobs::state::{JobsRequest, Pasted};
use crate::state::{Command, Scene, filter_callback};
use crate::widgets::gradual::gradual;
use crate::widgets::setting::select;
use switchyard_api::jobs::JOBS_MAX;
use switchyard_api::jobs::table::{GridColumn, GridRow, MEANINGS, PastedTable, meaning_name};
use switchyard_view::text::Text;
use yew::{Html, classes, html};

/// The maximum number of lines that are shown.
const LINES_MAX: usize = 2 * JOBS_MAX;

/// Renders `pasted`, whose jobs and notes are in `table`.
pub(super) fn pasted(scene: &Scene, pasted: &Pasted, table: &PastedTable) -> Html {
    let columns = &pasted.grid.columns;
    let mut notes = table.notes.clone();
    if pasted.is_truncated() {
        notes.insert(0, scene.translate_with(Text::JobsTruncated, &[&JOBS_MAX.to_string()]));
    }

    let rows = pasted.grid.rows.iter().take(LINES_MAX).enumerate();
    let title = scene.translate(Text::JobsPasted);
    let accept = scene.command_callback(Command::to_mode(JobsRequest::AcceptPasted));
    html! {
        <div class="pasted" role="group" aria-label={title} data-testid="pasted">
            <div class="pasted-scroller">
                <table>
                    <thead><tr>
                        <th scope="col">{ scene.translate(Text::JobsPastedUse) }</th>
                        { for columns.iter().enumerate().map(|(index, column)| heading(scene, index, column)) }
                    </tr></thead>
                    <tbody>{ gradual(rows.map(|(index, line)| row(scene, index, line, columns.len()))) }</tbody>
                </table>
            </div>
            <div class="pasted-notes">
                <strong>{ title }</strong>
                <ul data-testid="pasted-notes">{ for notes.iter().map(|note| html! { <li>{ note }</li> }) }</ul>
                <button class="plain boxed" data-testid="pasted-accept" onclick={accept}>{ scene.translate(Text::JobsPastedAccept) }</button>
            </div>
        </div>
    }
}

fn heading(scene: &Scene, index: usize, column: &GridColumn) -> Html {
    let names = MEANINGS.map(|meaning| meaning_name(meaning, scene.ui.lang));
    let chosen = meaning_name(column.meaning, scene.ui.lang);
    let on_change = filter_callback(&scene.emit, move |name: String| {
        let meaning = MEANINGS[names.iter().position(|other| *other == name)?];
        Some(Command::to_mode(JobsRequest::ChooseMeaning(index, meaning)))
    });
    let label = scene.translate_with(Text::JobsPastedColumn, &[&(index + 1).to_string()]);
    html! {
        <th scope="col" class={classes!(column.is_guessed.then_some("guessed"))}>
            <label>
                <span class="unseen">{ label }</span>
                { select(&format!("pasted-column-{index}"), &names.map(|name| (name, name)), chosen, "", &on_change) }
            </label>
            <small>{ &column.heading }</small>
        </th>
    }
}

fn row(scene: &Scene, index: usize, row: &GridRow, width: usize) -> Html {
    let request = Command::to_mode(JobsRequest::SkipRow(index, !row.is_skipped));
    let label = scene.translate_with(Text::JobsPastedRow, &[&(index + 1).to_string()]);
    html! {
        <tr class={classes!(row.is_skipped.then_some("skipped"), row.is_guessed.then_some("guessed"))}>
            <td>
                <input type="checkbox" aria-label={label} checked={!row.is_skipped} data-testid={format!("pasted-row-{index}")}
                    onchange={scene.command_callback(request)} />
            </td>
            if row.is_skipped {
                <td colspan={width.max(1).to_string()}><b>{ scene.translate(Text::JobsPastedSkipped) }</b>{ " " }{ &row.text }</td>
            } else {
                { for (0..width).map(|column| html! { <td>{ row.cell(column) }</td> }) }
            }
        </tr>
    }
}
