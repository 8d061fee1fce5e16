//! Expands `{{...}}` markers, which insert computed numbers into prose and assert claims about
//! them. `FIGURE` below is the name of a metric.
//!
//! | Marker | Becomes |
//! | --- | --- |
//! | `{{RUN: FIGURE FORMAT}}` | the metric's value in the run |
//! | `{{RUN: FIGURE / RUN: FIGURE FORMAT}}` | a ratio |
//! | `{{setting RUN: PATH FORMAT}}` | a value of the run's scenario |
//! | `{{= EXPRESSION FORMAT}}` | arithmetic, with metrics and settings in brackets |
//! | `{{check A < B}}` | nothing, when it holds; `~` is equality within 10 % |
//! | `{{ink COLOUR WORDS}}`, `{{glyph NAME}}` | text in one of the pictures' colours; one of their symbols |
//!
//! `RUN` is a scenario name, optional overrides in parentheses, and an optional time after `@`:
//! `queues(policies.queue=sjf)@12s`. The formats are `s` (a duration), `%` and `.1%`, `n` (a
//! count), `x` (a factor) and `.1` to `.3` (decimal places).

use super::run_cache::{RunCache, RunSpec, parse_time};
use anyhow::{Context as _, Result, anyhow, ensure};
use switchyard_view::embed::readout::NumberFormat;
use switchyard_view::embed::variants::parse_overrides;
use switchyard_view::text::Lang;

/// Returns `text` with every marker expanded. The caller must mask any code samples first.
///
/// # Errors
/// Returns an error if a marker cannot be evaluated or a check does not hold.
pub fn expand_all(text: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("{{") {
        let (marker, after) =
            split_marker(after).with_context(|| format!("{{{{ without }}}}: {after:.40}"))?;
        out.push_str(before);
        out.push_str(
            &expand_marker(marker.trim(), runs, lang)
                .with_context(|| format!("{{{{{marker}}}}}"))?,
        );
        rest = after;
    }
    out.push_str(rest);
    Ok(out)
}

/// Returns the source text of every marker in `text`.
pub fn find_all(text: &str) -> Vec<&str> {
    text.split("{{").skip(1).filter_map(|part| Some(split_marker(part)?.0.trim())).collect()
}

/// Removes all markers from `text`, keeping only the words inside `ink` markers.
pub fn strip(text: &str) -> String {
    let strip_part = |part: &str| match split_marker(part) {
        Some((marker, rest)) if marker.starts_with("ink ") => {
            [marker.splitn(3, ' ').last().unwrap_or_default(), rest].concat()
        }
        Some((_, rest)) => rest.to_owned(),
        None => part.to_owned(),
    };
    text.split("{{").map(strip_part).collect()
}

/// Splits the text after `{{` into the marker and the rest. Overrides in the marker may contain
/// balanced braces.
fn split_marker(text: &str) -> Option<(&str, &str)> {
    let is_balanced = |marker: &str| marker.matches('{').count() == marker.matches('}').count();
    let mut ends = text.match_indices('}').map(|(index, _)| index);
    let end = ends.find(|end| text[*end..].starts_with("}}") && is_balanced(&text[..*end]))?;
    Some((&text[..end], &text[end + 2..]))
}

fn expand_marker(marker: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    if let Some(name) = marker.strip_prefix("glyph ") {
        return super::glyph::svg(name.trim());
    }
    if let Some(arguments) = marker.strip_prefix("ink ") {
        return expand_ink_marker(arguments);
    }
    if let Some(claim) = marker.strip_prefix("check ") {
        let (holds, [left, right]) = compare(claim, runs)?;
        ensure!(holds, "it does not hold: {left} and {right}");
        return Ok(String::new());
    }
    let (expression, format) = marker.rsplit_once(' ').context("expected RUN: FIGURE FORMAT")?;
    format_value(evaluate(expression.trim_start_matches("= "), runs)?, format, lang)
}

fn expand_ink_marker(marker: &str) -> Result<String> {
    let (colour, words) = marker.split_once(' ').context("expected ink COLOUR WORDS")?;
    let numbered =
        |kind: &str, count: u8| (0..count).any(|number| colour == format!("{kind}-{number}"));
    let is_known =
        ["good", "bad", "accent"].contains(&colour) || numbered("class", 8) || numbered("term", 6);
    ensure!(
        is_known,
        "there is no colour {colour:?}: expected class-0 to class-7, term-0 to term-5, good, bad or accent"
    );
    Ok(format!("<span class=\"ink {colour}\">{words}</span>"))
}

/// Returns whether a comparison holds, and the values of its two sides.
pub(super) fn compare(claim: &str, runs: &RunCache) -> Result<(bool, [f64; 2])> {
    let operators = [" <= ", " >= ", " < ", " > ", " ~ ", " = "];
    let claim = claim.trim_start_matches("= ");
    let operator = operators
        .into_iter()
        .find(|operator| claim.contains(operator))
        .context("a comparison has < <= = ~ >= or >")?;
    let (left, right) = claim.split_once(operator).context("the claim contains its operator")?;
    let left = evaluate(left, runs)?;
    let right = evaluate(right.trim_start_matches("= "), runs)?;
    let is_within = |tolerance: f64| (left - right).abs() <= tolerance * right.abs();
    let holds = match operator.trim() {
        "<" => left < right,
        "<=" => left <= right,
        ">" => left > right,
        ">=" => left >= right,
        "~" => is_within(0.1),
        // Allow for floating-point rounding.
        _ => is_within(1e-9),
    };
    Ok((holds, [left, right]))
}

/// Evaluates an expression. Terms are either in brackets, or bare and joined by ` / ` and ` * `.
fn evaluate(text: &str, runs: &RunCache) -> Result<f64> {
    let text = text.trim();
    let is_bare = text.starts_with(char::is_alphabetic)
        && text.split('[').next().is_some_and(|prefix| prefix.contains([':', '=']));
    let result = match text.rsplit_once(" / ") {
        Some((numerator, denominator)) if is_bare => {
            evaluate(numerator, runs)? / evaluate(denominator, runs)?
        }
        None if is_bare => term_value(text, runs)?,
        _ => exmex::eval_str(&substitute_terms(text, runs)?)
            .map_err(|error| anyhow!("{text:?}: {error}"))?,
    };
    ensure!(result.is_finite(), "{text:?} has no finite value");
    Ok(result)
}

/// Replaces each bracketed term with its value. A term may itself contain bracketed lists.
fn substitute_terms(text: &str, runs: &RunCache) -> Result<String> {
    let mut out = String::new();
    let mut depth = 0;
    let mut start = 0;
    for (index, c) in text.char_indices() {
        match (c, depth) {
            ('[', 0) => {
                depth = 1;
                start = index + 1;
            }
            ('[', _) => depth += 1,
            (']', 1) => {
                depth = 0;
                out = format!("{out}({})", term_value(&text[start..index], runs)?);
            }
            (']', 2..) => depth -= 1,
            (_, 0) => out.push(c),
            _ => {}
        }
    }
    ensure!(depth == 0, "[ without ]");
    Ok(out)
}

/// Evaluates a term: a metric or setting of a run, optionally multiplied by a factor after `*`.
fn term_value(text: &str, runs: &RunCache) -> Result<f64> {
    if let Some((term, factor)) = text.split_once(" * ") {
        return Ok(term_value(term, runs)? * evaluate(factor, runs)?);
    }
    let setting = text.trim().strip_prefix("setting ");
    let text = setting.unwrap_or(text);
    // Overrides may contain colons, so split after their closing parenthesis.
    let split = match text.rsplit_once(')') {
        Some((overrides, rest)) => {
            rest.split_once(": ").map(|(at, name)| (format!("{overrides}){at}"), name))
        }
        None => text.split_once(": ").map(|(run, name)| (run.to_owned(), name)),
    };
    let (run, name) = split.with_context(|| format!("expected RUN: FIGURE, not {text:?}"))?;
    match setting {
        Some(_) => runs.setting(&parse_run(&run)?, name.trim()),
        None => runs.metric(&parse_run(&run)?, name.trim()),
    }
}

/// Parses the `RUN` part of a marker.
///
/// # Errors
/// Returns an error if the overrides or the time are malformed.
pub fn parse_run(text: &str) -> Result<RunSpec> {
    let (text, at) = match text.rsplit_once('@').filter(|(_, at)| !at.contains(')')) {
        Some((text, at)) => (text, Some(parse_time(at)?)),
        None => (text, None),
    };
    let (scenario, overrides) = match text.split_once('(') {
        Some((scenario, overrides)) => {
            (scenario, overrides.trim().strip_suffix(')').context("( without )")?)
        }
        None => (text, ""),
    };
    Ok(RunSpec { scenario: scenario.trim().to_owned(), overrides: parse_overrides(overrides)?, at })
}

/// Formats `value` for prose, using one of the marker formats.
///
/// # Errors
/// Returns an error if `format` is unknown.
pub fn format_value(value: f64, format: &str, lang: Lang) -> Result<String> {
    Ok(NumberFormat::parse(format)?.apply(value, lang))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::lessons_folder;

    fn expand_in_english(text: &str) -> Result<String> {
        expand_all(text, &RunCache::new(lessons_folder().join("scenarios")), Lang::En)
    }

    #[test]
    fn markers_expand_to_run_results() {
        let cases = [
            ("waits {{convoy-fcfs: all.wait.mean s}}.", "waits 17\u{a0}s."),
            ("{{convoy-fcfs(policies.queue=sjf): all.wait.mean s}}", "3\u{a0}s"),
            ("{{convoy-fcfs: all.wait.mean / convoy-sjf: all.wait.mean x}} times", "5.7 times"),
            ("{{convoy-fcfs@10s: tally.waiting n}}", "2"),
            (
                "{{convoy-fcfs(policies.queue={round_robin: {quantum: 3s} })@31s: all.wait.mean s}}",
                "5\u{a0}s",
            ),
            ("a{{check convoy-sjf: all.wait.mean < convoy-fcfs: all.wait.mean}}b", "ab"),
            ("{{check convoy-fcfs: all.wait.mean > convoy-sjf: all.wait.mean * 5}}", ""),
            ("{{setting first-election: control.raft.election_timeout_max s}}", "300\u{a0}ms"),
            ("{{setting convoy-fcfs(seed=7): seed n}}", "7"),
            ("{{= 205.6 s}}", "206\u{a0}s"),
            ("{{= 0.8 %}} and {{= 0.8/(1-0.8) n}}", "80\u{a0}% and 4"),
            ("{{= ln([convoy-fcfs: makespan] / [convoy-sjf: all.wait.mean]) .3}}", "2.303"),
            ("{{check [convoy-fcfs: all.wait.mean] ~ 4^2}}{{check 0.1 + 0.2 = 0.3}}", ""),
            ("{{ink class-1 long tasks}}", "<span class=\"ink class-1\">long tasks</span>"),
        ];
        for (text, expected) in cases {
            assert_eq!(expand_in_english(text).unwrap(), expected, "{text}");
        }
    }

    #[test]
    fn a_marker_that_cannot_be_filled_stops_the_build() {
        let cases = [
            ("{{convoy-fcfs: all.wait.mean", "{{ without }}"),
            ("{{nothing: all.wait.mean s}}", "there is no scenario \"nothing\""),
            ("{{convoy-fcfs: all.wait s}}", "there is no figure"),
            ("{{convoy-fcfs: makespan furlongs}}", "there is no format"),
            ("{{check convoy-fcfs: all.wait.mean < 5}}", "it does not hold: 17 and 5"),
            ("{{convoy-fcfs(queue): makespan s}}", "expected path=value"),
            ("{{setting convoy-fcfs: nodes.9.count n}}", "there is no setting"),
            ("{{= 1/0 n}}", "no finite value"),
            ("{{= [convoy-fcfs: makespan n}}", "[ without ]"),
            ("{{check convoy-fcfs: all.wait.mean ~ 20}}", "it does not hold"),
            ("{{ink pink words}}", "there is no colour"),
        ];
        for (text, expected) in cases {
            let error = format!("{:#}", expand_in_english(text).unwrap_err());
            assert!(error.contains(expected), "{text}: {error}");
        }
    }
}
