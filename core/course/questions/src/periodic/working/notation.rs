//! The notation of the working: lists of steps, comparisons and rounded numbers.

use crate::markup::{Lang, Markup, element, text_element};
use crate::periodic::{LoadTest, Ratio, format_time};
use switchyard_text::translate;

/// The maximum number of lines in one list of steps. A longer list loses its middle.
const LINES_MAX: usize = 30;

pub(super) fn steps(lines: Vec<String>) -> Markup {
    element("ul.steps", lines.iter().map(|line| text_element("li", line)).collect())
}

/// Returns `count` lines, or the first and last of them if they are too many.
pub(super) fn shortened(count: usize, line: &dyn Fn(usize) -> String, lang: Lang) -> Vec<String> {
    if count <= LINES_MAX {
        return (0..count).map(line).collect();
    }
    let mut lines: Vec<_> = (0..LINES_MAX - 3).map(line).collect();
    let omitted = count - lines.len() - 2;
    lines.push(translate!(lang, "… {omitted} more lines …", "……略去 {omitted} 行……"));
    lines.extend((count - 2..count).map(line));
    lines
}

/// Writes a test as `1/4 + 2/5 = 0.65 ≤ 0.828`.
pub(super) fn comparison(test: &LoadTest) -> String {
    let fraction = |(numerator, denominator): &(u64, u64)| {
        format!("{}/{}", format_time(*numerator), format_time(*denominator))
    };
    let terms: Vec<_> = test.terms.iter().map(fraction).collect();
    format!("{} {}", terms.join(" + "), versus(&test.sum, test.bound(), test.passes))
}

/// Writes `≈ 0.852 > 0.78`, with enough decimals to tell the two numbers apart. If no decimals do,
/// although the numbers differ, only `> 0.78` is written.
pub(super) fn versus(ratio: &Ratio, bound: f64, passes: bool) -> String {
    let value = ratio.approximation();
    let differs = |decimals: &usize| format!("{value:.decimals$}") != format!("{bound:.decimals$}");
    let decimals = (3..=12).find(differs);
    let is_equal = bound.fract() == 0.0 && ratio.compare(bound as u64).is_eq();

    let bound = format_rounded(bound, decimals.unwrap_or(3));
    let relation = format!("{}{}", sign(passes), bound.trim_start_matches(['=', '≈']));
    if decimals.is_none() && !is_equal {
        return relation;
    }
    format!("{} {relation}", format_rounded(value, decimals.unwrap_or(3)))
}

/// Writes `= 0.75` or `≈ 0.333`.
pub(super) fn format_rounded(value: f64, decimals: usize) -> String {
    let text = format!("{value:.decimals$}");
    if format!("{value:.14}").trim_end_matches('0').len() > text.len() {
        return format!("≈ {text}");
    }
    format!("= {}", text.trim_end_matches('0').trim_end_matches('.'))
}

pub(super) fn sign(passes: bool) -> &'static str {
    if passes { "≤" } else { ">" }
}

pub(super) fn subscript(number: usize) -> String {
    let digit = |digit: u8| char::from_u32('₀' as u32 + u32::from(digit - b'0'));
    number.to_string().bytes().filter_map(digit).collect()
}
