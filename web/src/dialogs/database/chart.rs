//! A sweep's settings by one figure: a table in which each row has its mean as a dot and its interval as a line.
//!
//! The drawing repeats the numbers beside it, so a screen reader gets the table alone. Places on the axis are percentages: the
//! drawing follows the sheet's width, and its letters keep their size.

use super::truncate;
use crate::state::Scene;
use switchyard::export::database::interval::{Axis, numbers, spread};
use switchyard::race::{Better, FIGURES, Unit};
use switchyard_database::{Comparison, Row, Sweep};
use switchyard_picture::numbers::{format_decimal, format_trimmed};
use switchyard_picture::text::Text;
use switchyard_picture::wording::metrics::metric_label;
use yew::{Html, classes, html};

pub fn chart(scene: &Scene, sweep: &Sweep, Comparison { figure, rows }: &Comparison) -> Html {
    // A database may come from a version that has more figures.
    let known = FIGURES.iter().find(|known| known.key == figure);
    let (unit, better) = known.map_or((Unit::Ratio, Better::Neither), |known| (known.unit, known.better));
    let axis = Axis::of(rows.iter().map(|row| row.estimate));
    let verdict = match rows.iter().find(|row| row.wins) {
        Some(winner) => Some(scene.fill(Text::DatabaseWinner, &[&truncate(&winner.setting)])),
        None if rows.iter().all(|row| row.estimate.is_none()) => {
            Some(scene.translate(Text::DatabaseNoFigure).to_owned())
        }
        None if better == Better::Neither || rows.len() == 1 => None,
        None => Some(scene.translate(Text::DatabaseNoWinner).to_owned()),
    };
    let way = match better {
        Better::Less => Some(Text::DatabaseLess),
        Better::More => Some(Text::DatabaseMore),
        Better::Neither => None,
    };
    let label = metric_label(figure).filter(|label| !figure.contains(scene.translate(*label)));
    let reserved = (sweep.utilisation_counts_reserved && figure == "utilisation").then_some(Text::DatabaseReserved);
    let facts = [label, (unit == Unit::Seconds).then_some(Text::DatabaseSeconds), reserved, way];
    let bars = known.is_some_and(|known| known.favours_undone_work());
    let undone = |row: &Row| sweep.shortfalls.get(&row.setting).copied().filter(|_| bars);
    html! {
        <figure class="db-chart" data-testid={format!("chart-{}", truncate(figure))}>
            <figcaption>
                <code>{ truncate(figure) }</code>
                <span class="db-facts">{ for facts.into_iter().flatten().map(|text| html! { <span>{ scene.translate(text) }</span> }) }</span>
                if let Some(verdict) = verdict { <strong>{ verdict }</strong> }
            </figcaption>
            if let Some(axis) = &axis { { table(scene, rows, axis, &undone) } }
        </figure>
    }
}

/// `undone` has the share of its work that a row leaves undone, if it cannot win for that.
fn table(scene: &Scene, rows: &[Row], axis: &Axis, undone: &dyn Fn(&Row) -> Option<f64>) -> Html {
    let against = rows.first().map(|row| truncate(&row.baseline)).unwrap_or_default();
    let label = |(tick, label): &(f64, String)| html! { <text x={percent(axis, *tick)} y="13">{ label.replace('-', "−") }</text> };
    html! {
        <table>
            <thead>
                <tr>
                    <th scope="col">{ scene.translate(Text::DatabaseSettingHead) }</th>
                    <td class="db-plot" aria-hidden="true"></td>
                    <th scope="col">{ scene.translate(Text::DatabaseMean) }</th>
                    <th scope="col">{ scene.fill(Text::DatabaseAgainst, &[&against]) }</th>
                    <th scope="col">{ scene.translate(Text::SweepSeeds) }</th>
                </tr>
            </thead>
            <tbody>{ for rows.iter().map(|row| line(scene, row, axis, undone(row))) }</tbody>
            <tfoot aria-hidden="true">
                <tr><td></td><td class="db-plot"><svg>{ for axis.ticks().iter().map(label) }</svg></td><td colspan="3"></td></tr>
            </tfoot>
        </table>
    }
}

fn line(scene: &Scene, row: &Row, axis: &Axis, undone: Option<f64>) -> Html {
    let [mean, low, high] =
        numbers(row.estimate).map(|value| value.filter(|value| value.is_finite()).map(|value| percent(axis, value)));
    let grid = |(tick, _): &(f64, String)| {
        let x = percent(axis, *tick);
        html! { <line x1={x.clone()} x2={x} y2="100%" /> }
    };
    let shown = |estimate: Option<_>| estimate.map_or_else(|| "–".to_owned(), |_| spread(estimate).replace('-', "−"));
    html! {
        <tr class={classes!(row.wins.then_some("db-winner"))}>
            <th scope="row">{ truncate(&row.setting) }</th>
            <td class="db-plot" aria-hidden="true">
                <svg>
                    { for axis.ticks().iter().map(grid) }
                    if let Some((low, high)) = low.zip(high) { <line class="db-interval" x1={low} x2={high} y1="50%" y2="50%" /> }
                    if let Some(mean) = mean { <circle cx={mean} cy="50%" r="4.5" /> }
                </svg>
            </td>
            <td>{ shown(row.estimate) }</td>
            <td class="soft">
                { shown(row.difference) }
                if let Some(share) = undone {
                    <small class="bad">{ scene.fill(Text::DatabaseUndone, &[&format_trimmed(share * 100.0, 1)]) }</small>
                } else if row.difference.is_some_and(|difference| !difference.is_clear()) {
                    <small>{ scene.translate(Text::DatabaseNoise) }</small>
                }
            </td>
            <td class="soft">{ row.seeds }</td>
        </tr>
    }
}

fn percent(axis: &Axis, value: f64) -> String {
    // Numbers near the end of what a float holds have no place.
    let share = Some(axis.share(value)).filter(|share| share.is_finite()).unwrap_or(0.0);
    format_decimal(100.0 * share.clamp(0.0, 1.0), 2) + "%"
}
