//! Compares the settings of a parameter sweep on one metric, as a table in which each row shows its
//! mean as a dot and its confidence interval as a line.
//!
//! The drawing repeats the numbers next to it, so screen readers get only the table. Positions on
//! the axis are percentages, so that the drawing scales with the dialog's width while the text
//! keeps its size.

use super::truncate;
use crate::state::Scene;
use switchyard_api::export::database::interval::{Axis, format_estimate, mean_and_bounds};
use switchyard_api::race::{BetterDirection, RACE_METRICS, Unit};
use switchyard_database::{Comparison, EstimateRow, Sweep};
use switchyard_view::numbers::{NO_VALUE, format_decimal, format_trimmed};
use switchyard_view::text::Text;
use switchyard_view::wording::metrics::metric_label;
use yew::{Html, classes, html};

/// Renders the comparison in the language of `scene`, the page's state.
pub fn chart(scene: &Scene, sweep: &Sweep, Comparison { metric, rows }: &Comparison) -> Html {
    // `RACE_METRICS` defines the metrics by which settings are compared. The database may come from
    // a version that has more.
    let definition = RACE_METRICS.iter().find(|definition| definition.key == metric);
    let (unit, better) = definition.map_or((Unit::Ratio, BetterDirection::Neither), |definition| {
        (definition.unit, definition.better)
    });
    let axis = Axis::from_estimates(rows.iter().map(|row| row.estimate));

    let verdict = match rows.iter().find(|row| row.is_winner) {
        Some(winner) => {
            Some(scene.translate_with(Text::DatabaseWinner, &[&truncate(&winner.setting)]))
        }
        None if rows.iter().all(|row| row.estimate.is_none()) => {
            Some(scene.translate(Text::DatabaseNoMetric).to_owned())
        }
        None if better == BetterDirection::Neither || rows.len() == 1 => None,
        None => Some(scene.translate(Text::DatabaseNoWinner).to_owned()),
    };

    let direction_hint = match better {
        BetterDirection::Less => Some(Text::DatabaseLowerIsBetter),
        BetterDirection::More => Some(Text::DatabaseHigherIsBetter),
        BetterDirection::Neither => None,
    };
    let label = metric_label(metric).filter(|label| !metric.contains(scene.translate(*label)));
    let reserved = (sweep.utilisation_counts_reserved && metric == "utilisation")
        .then_some(Text::DatabaseReservedCountsAsUsed);
    let annotations =
        [label, (unit == Unit::Seconds).then_some(Text::DatabaseSeconds), reserved, direction_hint];

    // Some metrics look better if a run leaves work unfinished.
    let requires_finished_work =
        definition.is_some_and(|definition| definition.favours_undone_work());
    let shortfall = |row: &EstimateRow| {
        if requires_finished_work { sweep.shortfalls.get(&row.setting).copied() } else { None }
    };

    html! {
        <figure class="db-chart" data-testid={format!("chart-{}", truncate(metric))}>
            <figcaption>
                <code>{ truncate(metric) }</code>
                <span class="db-facts">{ for annotations.into_iter().flatten().map(|text| html! { <span>{ scene.translate(text) }</span> }) }</span>
                if let Some(verdict) = verdict { <strong>{ verdict }</strong> }
            </figcaption>
            if let Some(axis) = &axis { { table(scene, rows, axis, &shortfall) } }
        </figure>
    }
}

/// Renders the table. `shortfall` returns the fraction of work that a row leaves unfinished, if
/// that disqualifies it from winning.
fn table(
    scene: &Scene,
    rows: &[EstimateRow],
    axis: &Axis,
    shortfall: &dyn Fn(&EstimateRow) -> Option<f64>,
) -> Html {
    let baseline = rows.first().map(|row| truncate(&row.baseline)).unwrap_or_default();
    let label = |(tick, label): &(f64, String)| html! { <text x={percent(axis, *tick)} y="13">{ label.replace('-', "−") }</text> };
    html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ scene.translate(Text::DatabaseSettingHead) }</th>
                    <td class="db-plot" aria-hidden="true"></td>
                    <th scope="col">{ scene.translate(Text::DatabaseMean) }</th>
                    <th scope="col">{ scene.translate_with(Text::DatabaseAgainstBaseline, &[&baseline]) }</th>
                    <th scope="col">{ scene.translate(Text::SweepSeeds) }</th>
                </tr>
            </thead>
            <tbody>{ for rows.iter().map(|row| table_row(scene, row, axis, shortfall(row))) }</tbody>
            <tfoot aria-hidden="true">
                <tr><td></td><td class="db-plot"><svg>{ for axis.ticks().iter().map(label) }</svg></td><td colspan="3"></td></tr>
            </tfoot>
        </table>
    }
}

fn table_row(scene: &Scene, row: &EstimateRow, axis: &Axis, shortfall: Option<f64>) -> Html {
    let [mean, low, high] = mean_and_bounds(row.estimate)
        .map(|value| value.filter(|value| value.is_finite()).map(|value| percent(axis, value)));
    let grid = |(tick, _): &(f64, String)| {
        let x = percent(axis, *tick);
        html! { <line x1={x.clone()} x2={x} y2="100%" /> }
    };
    let estimate_text = |estimate: Option<_>| {
        estimate
            .map_or_else(|| NO_VALUE.to_owned(), |_| format_estimate(estimate).replace('-', "−"))
    };

    html! {
        <tr class={classes!(row.is_winner.then_some("db-winner"))}>
            <th scope="row">{ truncate(&row.setting) }</th>
            <td class="db-plot" aria-hidden="true">
                <svg>
                    { for axis.ticks().iter().map(grid) }
                    if let Some((low, high)) = low.zip(high) { <line class="db-interval" x1={low} x2={high} y1="50%" y2="50%" /> }
                    if let Some(mean) = mean { <circle cx={mean} cy="50%" r="4.5" /> }
                </svg>
            </td>
            <td>{ estimate_text(row.estimate) }</td>
            <td class="soft">
                { estimate_text(row.difference) }
                if let Some(share) = shortfall {
                    <small class="bad">{ scene.translate_with(Text::DatabaseUnfinishedWorkShare, &[&format_trimmed(share * 100.0, 1)]) }</small>
                } else if row.difference.is_some_and(|difference| !difference.is_significant()) {
                    <small>{ scene.translate(Text::DatabaseNotSignificant) }</small>
                }
            </td>
            <td class="soft">{ row.seeds }</td>
        </tr>
    }
}

fn percent(axis: &Axis, value: f64) -> String {
    // Values near the limits of `f64` have no finite position on the axis.
    let share =
        Some(axis.relative_position(value)).filter(|share| share.is_finite()).unwrap_or(0.0);
    format_decimal(100.0 * share.clamp(0.0, 1.0), 2) + "%"
}
