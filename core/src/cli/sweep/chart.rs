//! A conclusion as SVG: for each figure, a row for each setting with its mean as a dot and its interval as a line.

use super::conclusion::{Comparison, Conclusion};
use super::report;
use switchyard::export::database::interval::{Axis, numbers, spread};
use switchyard_diagram::escaped;

/// Pixels. A letter is at most about so wide.
const ROW: usize = 24;
const LETTER: usize = 8;
const PLOT: usize = 400;
const MARGIN: usize = 16;
const NUMBERS: usize = 190;
/// The colour of a setting that falls short.
const SHORT: &str = "#b3261e";

pub fn svg(conclusion: &Conclusion) -> String {
    let longest = conclusion.design.settings.iter().map(|setting| setting.name.chars().count()).max();
    let left = 2 * MARGIN + LETTER * longest.unwrap_or(0);
    let (title, extent) = (escaped(&conclusion.design.title), report::extent(conclusion));
    let mut body = format!("<text x='{MARGIN}' y='28' font-size='16' font-weight='bold'>{title}</text>\n");
    body += &format!("<text x='{MARGIN}' y='48' fill='#555'>{}</text>\n", escaped(&extent));
    let mut top = 2 * ROW;
    for comparison in &conclusion.comparisons {
        top += 3 * ROW / 2;
        body += &format!("<g transform='translate(0 {top})'>\n{}</g>\n", panel(comparison, left));
        top += ROW * (comparison.rows.len() + 1);
    }
    let undone = report::undone(conclusion);
    for line in &undone {
        top += ROW;
        body += &format!("<text x='{MARGIN}' y='{top}' fill='{SHORT}'>{}</text>\n", escaped(line));
    }
    let headlines = conclusion.comparisons.iter().map(report::headline).chain(undone);
    let headlines = headlines.chain([extent, conclusion.design.title.clone()]);
    let width =
        headlines.map(|line| 2 * MARGIN + LETTER * line.chars().count()).fold(left + PLOT + NUMBERS, usize::max);
    let height = top + ROW;
    format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='{width}' height='{height}' viewBox='0 0 {width} {height}' \
         font-family='sans-serif' font-size='13' role='img'>\n<title>{title}</title>\n\
         <rect width='100%' height='100%' fill='white'/>\n{body}</svg>\n"
    )
}

fn panel(comparison: &Comparison, left: usize) -> String {
    let mut svg = format!("<text x='{MARGIN}' font-weight='bold'>{}</text>\n", escaped(&report::headline(comparison)));
    let Some(axis) = Axis::of(comparison.rows.iter().map(|row| row.estimate)) else { return svg };
    let x = |value: f64| format!("{:.1}", left as f64 + PLOT as f64 * axis.share(value));
    let bottom = ROW * comparison.rows.len() + ROW / 2;
    for (tick, label) in axis.ticks() {
        let (x, y) = (x(*tick), bottom + 14);
        svg += &format!("<path d='M{x} 10V{bottom}' stroke='#ddd'/>");
        svg += &format!("<text x='{x}' y='{y}' text-anchor='middle' font-size='11' fill='#555'>{label}</text>\n");
    }
    for (place, row) in comparison.rows.iter().enumerate() {
        let (y, right) = (ROW * (place + 1), left + PLOT + MARGIN);
        let colour = match comparison.winner {
            Some(winner) if winner == row.setting => "#0b7a4b",
            _ if row.is_barred => SHORT,
            _ => "#33475b",
        };
        svg += &format!("<text x='{MARGIN}' y='{y}' dy='4'>{}</text>", escaped(row.setting));
        let [mean, low, high] = numbers(row.estimate).map(|value| value.map(x));
        if let Some((low, high)) = low.zip(high) {
            svg += &format!("<path d='M{low} {y}H{high}' stroke='{colour}' stroke-width='2'/>");
        }
        svg.extend(mean.map(|mean| format!("<circle cx='{mean}' cy='{y}' r='4' fill='{colour}'/>")));
        svg += &format!("<text x='{right}' y='{y}' dy='4'>{}</text>\n", spread(row.estimate));
    }
    svg
}
