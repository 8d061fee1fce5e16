//! Charts that compare simulation results (dots) with formulas (lines).
//!
//! `<curve-figure scenario="single-queue" knob="PATH" values="a | b" x="0.5 | 0.8"
//! y="all.turnaround.mean" formula="1/(1-x)" names="measured | M/M/1" x-label="Load" x-format="%"
//! y-label="Seconds">Caption.</curve-figure>` runs the scenario for each value of the setting at
//! `PATH`, and for each setting in `lines`. With `knob="@"` the values are simulated times.
//! Formulas alone are drawn over `range`.

mod chart;

use super::element::Element;
use super::figure::{PHONE_WIDTH, WIDE_WIDTH, responsive_images, wrap_in_figure};
use super::run_cache::{RunCache, RunSpec, parse_time};
use anyhow::{Context as _, Result, anyhow, ensure};
use chart::{Axis, Chart, Series};
use exmex::Express as _;
use switchyard_view::embed::variants::{parse_overrides, split_list};
use switchyard_view::text::Lang;

/// The name of the element.
pub const TAG_NAME: &str = "curve-figure";
const ATTRIBUTES: [&str; 14] = [
    "scenario", "set", "knob", "values", "x", "y", "lines", "formula", "range", "names", "x-label",
    "y-label", "x-format", "y-format",
];
/// Maximum number of values in a series. Each value costs one run.
const VALUES_MAX: usize = 12;
/// Number of line segments used to draw a formula.
const SEGMENTS: u32 = 100;

/// Renders the figure as HTML.
///
/// # Errors
/// Returns an error if an attribute is invalid or a run fails.
pub fn html(element: &Element<'_>, runs: &RunCache, lang: Lang) -> Result<String> {
    let chart = chart(element, runs)?;
    Ok(wrap_in_figure(
        element,
        "",
        &responsive_images([WIDE_WIDTH, PHONE_WIDTH].map(|width| chart.draw(width, lang))),
        lang,
    ))
}

fn chart<'a>(element: &Element<'a>, runs: &RunCache) -> Result<Chart<'a>> {
    element.check_attributes(&ATTRIBUTES)?;
    let numbers = |name: &str| {
        split_list(element.attribute(name)).map(parse_number).collect::<Result<Vec<_>>>()
    };
    let is_measured = !element.attribute("scenario").is_empty();
    let x_values = numbers(if element.attribute("x").is_empty() { "values" } else { "x" })?;
    let x_extent = [x_values.as_slice(), &numbers("range")?].concat();
    let (from, to) =
        x_extent.iter().fold((f64::MAX, f64::MIN), |(from, to), x| (from.min(*x), to.max(*x)));
    ensure!(from < to, "a curve has values, or a range");

    let mut series = Vec::new();
    if is_measured {
        for line in element.attribute("lines").split('|') {
            series.push(Series {
                name: "",
                points: measure_points(element, line, &x_values, runs)?,
                is_measured: true,
            });
        }
    }
    for formula in split_list(element.attribute("formula")) {
        series.push(Series {
            name: "",
            points: sample_formula(formula, from, to)?,
            is_measured: false,
        });
    }

    let names: Vec<_> = split_list(element.attribute("names")).collect();
    ensure!(
        names.len() == series.len() || names.is_empty() && series.len() == 1,
        "a name for each line and formula"
    );
    for (series, name) in series.iter_mut().zip(names) {
        series.name = name;
    }

    let axis = |label, format| Axis {
        label: element.attribute(label),
        is_percentage: element.attribute(format) == "%",
    };
    Ok(Chart { series, x: axis("x-label", "x-format"), y: axis("y-label", "y-format") })
}

/// Parses a number, or a duration that is converted to seconds.
fn parse_number(text: &str) -> Result<f64> {
    text.parse()
        .or_else(|_| parse_time(text).map(|at| at.as_secs_f64()))
        .with_context(|| format!("{text:?} is no number"))
}

/// Returns one point per value by running the scenario with that value and the overrides in `line`.
fn measure_points(
    element: &Element<'_>,
    line: &str,
    x_values: &[f64],
    runs: &RunCache,
) -> Result<Vec<(f64, f64)>> {
    let values: Vec<_> = split_list(element.attribute("values")).collect();
    ensure!(
        values.len() == x_values.len() && values.len() <= VALUES_MAX,
        "up to {VALUES_MAX} values, each with its x"
    );
    let point = |(value, x): (&str, &f64)| {
        let overrides =
            [parse_overrides(element.attribute("set"))?, parse_overrides(line)?].concat();
        let mut run =
            RunSpec { scenario: element.attribute("scenario").to_owned(), overrides, at: None };
        match element.attribute("knob") {
            "@" => run.at = Some(parse_time(value)?),
            setting_path => run.overrides.push((setting_path.to_owned(), value.to_owned())),
        }
        Ok((*x, runs.metric(&run, element.attribute("y"))?))
    };
    values.into_iter().zip(x_values).map(point).collect()
}

/// Samples a formula in `x` between `from` and `to`, skipping non-finite results.
fn sample_formula(formula: &str, from: f64, to: f64) -> Result<Vec<(f64, f64)>> {
    let formula_error = |error| anyhow!("{formula:?}: {error}");
    let parsed = exmex::parse::<f64>(formula).map_err(formula_error)?;
    ensure!(
        parsed.var_names().iter().all(|name| name == "x"),
        "{formula:?} has another variable than x"
    );
    let mut points = Vec::new();
    for segment in 0..=SEGMENTS {
        let x = from + (to - from) * f64::from(segment) / f64::from(SEGMENTS);
        points.push((x, parsed.eval_relaxed(&[x]).map_err(formula_error)?));
    }
    points.retain(|(_, y)| y.is_finite());
    Ok(points)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::element::replace_elements;
    use crate::learn::lessons_folder;

    /// Formats the first and last point of each series.
    fn series_endpoints(attributes: &str) -> Result<String> {
        let runs = RunCache::new(lessons_folder().join("scenarios"));
        replace_elements(&format!("<{TAG_NAME} {attributes}></{TAG_NAME}>"), TAG_NAME, |element| {
            let ends = |series: &Series| {
                format!("{:?}{:?}", series.points[0], series.points[series.points.len() - 1])
            };
            Ok(chart(element, &runs)?.series.iter().map(ends).collect())
        })
    }

    #[test]
    fn dots_come_from_runs_and_lines_from_formulas() {
        let both = r#"scenario="convoy-fcfs" knob="policies.queue" values="fcfs | sjf" x="1 | 2" y="all.wait.mean" formula="x^2" names="a | b""#;
        assert_eq!(series_endpoints(both).unwrap(), "(1.0, 17.0)(2.0, 3.0)(1.0, 1.0)(2.0, 4.0)");
        let over_time = r#"scenario="convoy-fcfs" knob="@" values="10s | 31s" y="tally.waiting""#;
        assert_eq!(series_endpoints(over_time).unwrap(), "(10.0, 2.0)(31.0, 0.0)");
        assert!(series_endpoints(r#"formula="y" range="0 | 1""#).is_err());
        assert!(series_endpoints(r#"formula="x""#).is_err());
    }
}
