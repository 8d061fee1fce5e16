//! The card "What you may change": the settings that a brief allows, and the budget.

use super::{on_click, seed_chooser, with_numbers};
use crate::modes::brief::state::{BriefRequest, BriefState};
use crate::state::{Command, Scene};
use crate::widgets::setting::{self, SettingControl};
use switchyard_api::exercise::DesignBrief;
use switchyard_view::builder::brief::{Cell, ChangeRow, ChangeTable, allowed_setting, range_ends};
use switchyard_view::numbers::format_trimmed;
use switchyard_view::pictures::ClickAction;
use switchyard_view::text::Text;
use yew::{Html, html};

/// Maximum number of cells in the budget's meter. Beyond it, a cell stands for several cores.
const METER_CELLS_MAX: f64 = 32.0;

/// Renders the card.
pub fn card(scene: &Scene, state: &BriefState) -> Html {
    let table = ChangeTable::new(&state.system, state.rules().changes(), scene.ui.lang);
    html! {
        <div class="brief-changes" data-testid="changes">
            { setting::styles() }
            <header>
                <h3>{ scene.translate(Text::BriefChanges) }</h3>
                if !state.has_tiers { { seed_chooser(scene, state) } }
                <button class="link" data-testid="task-again" onclick={on_click(scene, BriefRequest::StartOver)}>{ scene.translate(Text::ExerciseRestart) }</button>
            </header>
            if state.has_tiers { { tier_table(scene, state, &table) } } else { { fields(scene, state) } }
            { state.rules().budget().map(|budget| meter(scene, state, &table, budget)) }
        </div>
    }
}

/// Renders a labelled control for each setting, with its allowed range.
fn fields(scene: &Scene, state: &BriefState) -> Html {
    let lang = scene.ui.lang;
    let emit = &scene.emit.reform(|change| Command::to_mode(BriefRequest::Change(change)));
    let changes = state.rules().changes();
    let settings: Vec<_> =
        changes.iter().map(|it| allowed_setting(&state.system, it, lang)).collect();

    let fields = settings.iter().zip(changes).map(|(setting, change)| {
        // Two groups of nodes have settings of the same name, which only their paths tell apart.
        let is_ambiguous = settings.iter().filter(|other| other.label == setting.label).count() > 1;
        let name = if is_ambiguous { &setting.path } else { &setting.label };
        let range = range_ends(setting, change)
            .map(|[min, max]| with_numbers(scene, Text::BriefRangeHint, min.value, max.value));
        let refusal = state.refusal.as_ref();
        html! {
            <div>
                <p><b>{ name }</b>{ " " }<small>{ range }</small></p>
                { SettingControl { setting, lang, name, refusal, emit, prepare: None }.render() }
            </div>
        }
    });
    html! { <div class="brief-fields">{ for fields }</div> }
}

fn tier_table(scene: &Scene, state: &BriefState, table: &ChangeTable) -> Html {
    let headings =
        table.columns.iter().map(String::as_str).chain([scene.translate(Text::BriefCores)]);
    html! {
        <table>
            <thead><tr><td />{ for headings.map(|heading| html! { <th scope="col">{ heading }</th> }) }</tr></thead>
            <tbody>{ for table.rows.iter().map(|row| table_row(scene, state, row)) }</tbody>
        </table>
    }
}

fn table_row(scene: &Scene, state: &BriefState, row: &ChangeRow) -> Html {
    let lang = scene.ui.lang;
    let emit = &scene.emit.reform(|change| Command::to_mode(BriefRequest::Change(change)));
    let cells = row.cells.iter().map(|cell| {
        let (label, content) = match cell {
            Cell::Empty => (None, Html::default()),
            Cell::Fixed(value) => (None, scene.translate_with(Text::BriefFixed, &[value]).into()),
            Cell::Editable(setting) => {
                let name = &format!("{}, {}", row.name, setting.label);
                let refusal = state.refusal.as_ref();
                (
                    Some(setting.label.clone()),
                    SettingControl { setting, lang, name, refusal, emit, prepare: None }.render(),
                )
            }
        };
        html! { <td data-label={label}>{ content }</td> }
    });
    let is_selected = row.tier.is_some() && row.tier == selected_tier(scene, state);
    html! {
        <tr aria-current={is_selected.to_string()}>
            <th scope="row">{ &row.name }</th>
            { for cells }
            <td data-label={scene.translate(Text::BriefCores)}>{ format_trimmed(row.cores, 1) }</td>
        </tr>
    }
}

/// Returns the tier that has the settings of the part that is selected in the diagram.
fn selected_tier(scene: &Scene, state: &BriefState) -> Option<usize> {
    let topology = &scene.frame.system()?.history().topology;
    let source = match state.selected? {
        ClickAction::Tier(tier) => *topology.tiers.get(tier)?.endpoints.first()?,
        ClickAction::Edge(edge) => topology.edges.get(edge)?.callee,
        _ => return None,
    };
    Some(state.system.tier_of(source))
}

/// Renders the budget as a cell for each core, with a gap after the cores of each tier.
fn meter(scene: &Scene, state: &BriefState, table: &ChangeTable, budget: f64) -> Html {
    let cores = DesignBrief::cores(state.system.scenario());
    let cores_per_cell = (cores.max(budget) / METER_CELLS_MAX).ceil();
    let cell_count = |cores: f64| (cores / cores_per_cell).ceil() as usize;
    let tier_ends = table.rows.iter().scan(0.0, |sum, row| {
        *sum += row.cores;
        Some(cell_count(*sum))
    });
    let cells = (1..=cell_count(cores.max(budget))).map(|number| {
        let class = if number > cell_count(budget) { "over" } else if number > cell_count(cores) { "free" } else { "used" };
        html! { <i data-core={class} data-gap={tier_ends.clone().any(|end| end == number).then_some("")} /> }
    });
    html! {
        <p class="brief-budget" data-testid="budget">
            <b>{ scene.translate(Text::BriefBudget) }</b>
            <span>{ for cells }</span>
            <b class={state.is_over_budget().then_some("bad")}>{ with_numbers(scene, Text::BriefCount, cores, budget) }</b>
        </p>
    }
}
