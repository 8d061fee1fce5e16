//! Expands the figures, questions, exercises and markers in a lesson chapter's Markdown. A marker,
//! `{{...}}`, inserts a number measured in a simulation run.

use super::element::{Element, replace_blocks, replace_elements};
use super::exercise::{ExerciseSpec, brief_list, level_box};
use super::history::prediction::{self, Prediction};
use super::history::puzzle;
use super::question::Question;
use super::run_cache::RunCache;
use super::{curve, figure, history, marker};
use crate::book::site_marker;
use anyhow::Result;
use switchyard_view::text::Lang;

/// The tag name of the figure element.
pub const FIGURE_TAG: &str = "switchyard-figure";

/// The name of the marker whose line is replaced by the list of the design briefs.
const BRIEFS_MARKER: &str = "briefs";

/// A function that renders an element as HTML. The `&str` is an ID that distinguishes the figure's
/// controls from those of other figures.
type FigureRenderer = fn(&Element<'_>, &str, &RunCache, Lang) -> Result<String>;

/// The figure tags and their renderers: an embedded simulation, a chart of results against formulas
/// (`curve`), and a history of operations. [`FIGURE_TAG`] comes first, because the others may emit
/// that tag.
pub const FIGURE_RENDERERS: &[(&str, FigureRenderer)] = &[
    (FIGURE_TAG, figure::html),
    (curve::TAG_NAME, |element, _, runs, lang| curve::html(element, runs, lang)),
    (history::TAG_NAME, |element, figure_id, _, lang| history::html(element, figure_id, lang)),
];

/// Returns `markdown` with its figures, questions, exercises and measured values expanded. `key` is
/// the chapter's file name without its extension.
///
/// # Errors
/// Returns an error if any part cannot be parsed or rendered.
pub fn expand_chapter(key: &str, markdown: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    let (mut markdown, snippets) = mask_code(markdown);
    if let Some(line) = site_marker::find_line(&markdown, BRIEFS_MARKER) {
        markdown = markdown.replace(line, &brief_list(lang)?);
    }

    let mut count = 0;
    let mut next_figure_id = || {
        count += 1;
        format!("{key}-figure{count}")
    };
    let text = replace_blocks(&markdown, "question", |block| {
        Question::parse(&marker::expand_all(block, runs, lang)?)?.html(key, runs, lang)
    })?;
    // A prediction asks the reader what will happen in a run.
    let text = replace_blocks(&text, prediction::FENCE_LABEL, |block| {
        Prediction::parse(&marker::expand_all(block, runs, lang)?)?.html(key, lang)
    })?;

    let text = marker::expand_all(&text, runs, lang)?;
    let text = FIGURE_RENDERERS.iter().try_fold(text, |text, (name, html)| {
        replace_elements(&text, name, |element| html(element, &next_figure_id(), runs, lang))
    })?;

    // Exercises come last, because their output contains a figure tag.
    let text = replace_blocks(&text, "exercise", |block| {
        let spec = ExerciseSpec::parse(block)?;
        // In a puzzle, the student configures an experiment with a few choices.
        if puzzle::is_puzzle(&spec.exercise) {
            puzzle::html(&spec.exercise, runs, lang)
        } else {
            spec.html(lang)
        }
    })?;

    let text = replace_blocks(&text, "level", |block| level_box(block.trim(), lang))?;

    Ok(snippets
        .iter()
        .enumerate()
        .fold(text, |text, (number, code)| text.replace(&placeholder(number), code)))
}

/// Returns the placeholder for masked code snippet `number`. It uses private-use characters, which
/// no chapter contains.
fn placeholder(number: usize) -> String {
    format!("\u{e000}{number}\u{e001}")
}

/// Replaces code samples with placeholders, so that markup examples are not expanded. Returns the
/// masked text and the snippets.
fn mask_code(text: &str) -> (String, Vec<String>) {
    let mut snippets = Vec::new();
    let mut hide = |code: String| {
        snippets.push(code);
        placeholder(snippets.len() - 1)
    };

    let mut out = String::with_capacity(text.len());
    let mut lines = text.split_inclusive('\n');
    while let Some(line) = lines.next() {
        let fence: String = line.chars().take_while(|c| *c == '`').collect();
        let kind = line[fence.len()..].trim();
        if fence.len() < 3 {
            out += &mask_inline_code(line, &mut hide);
            continue;
        }

        let mut block = line.to_owned();
        for line in lines.by_ref() {
            block += line;
            if line.trim_end() == fence {
                break;
            }
        }
        out += &if ["question", prediction::FENCE_LABEL, "exercise", "level"].contains(&kind) {
            block
        } else {
            hide(block)
        };
    }
    (out, snippets)
}

/// Masks the inline code in `line` that could be mistaken for a marker or a figure.
fn mask_inline_code(line: &str, hide: &mut impl FnMut(String) -> String) -> String {
    let parts: Vec<_> = line.split('`').collect();
    let last = parts.len() - 1;
    let part = |(index, part): (usize, &&str)| {
        let is_code = index % 2 == 1 && index < last;
        let looks_like_markup =
            part.contains("{{") || FIGURE_RENDERERS.iter().any(|(name, _)| part.contains(name));
        if is_code && looks_like_markup { hide((*part).to_owned()) } else { (*part).to_owned() }
    };
    parts.iter().enumerate().map(part).collect::<Vec<_>>().join("`")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::lessons_folder;
    use switchyard_support::Edited as _;

    #[test]
    fn a_lesson_can_end_in_a_brief() {
        let runs = RunCache::new(lessons_folder().join("scenarios"));
        let text = "```exercise\nexercise: design-headroom\n```\n";
        let html = expand_chapter("sizing", text, &runs, Lang::En).unwrap();
        assert_eq!(crate::learn::exercise::find_brief(&html), Some("design-headroom"));
        assert!(html.contains("<switchyard-figure exercise=\"design-headroom\""), "{html}");
        assert!(html.contains("<li>99 % under 300 ms</li>"), "{html}");
    }

    #[test]
    fn markup_in_code_samples_is_not_expanded() {
        let text = "a `{{nothing: b s}}` and {{convoy-fcfs: makespan s}}\n\n````markdown\n```question\nno: 1\n```\n````\n\n\
            ```html\n<switchyard-figure scenario=\"x\"></switchyard-figure>\n```\n\n`<switchyard-figure scenario=\"x\">`\n";
        let runs = RunCache::new(lessons_folder().join("scenarios"));
        let filled = expand_chapter("a", text, &runs, Lang::En).unwrap();
        assert_eq!(filled, text.edited("{{convoy-fcfs: makespan s}}", "30\u{a0}s"));
    }
}
