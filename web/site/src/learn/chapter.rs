//! One chapter: what it is made of, and its Markdown with everything filled in.

use super::element::{Element, replace, replace_blocks};
use super::exercise::ExerciseSpec;
use super::history::prediction::{self, Prediction};
use super::history::puzzle;
use super::question::Question;
use super::runs::RunCache;
use super::{curve, figure, history, marker};
use anyhow::Result;
use switchyard_picture::text::Lang;

/// The name of the element that is a figure.
pub const FIGURE: &str = "switchyard-figure";

/// Writes an element as HTML. The text is its place, which keeps its parts apart from those of others.
type Writer = fn(&Element<'_>, &str, &RunCache, Lang) -> Result<String>;

/// The elements that are figures. [`FIGURE`] is first, since the others may write one.
pub const FIGURES: &[(&str, Writer)] = &[
    (FIGURE, figure::html),
    (curve::ELEMENT, |element, _, runs, lang| curve::html(element, runs, lang)),
    (history::ELEMENT, |element, place, _, lang| history::html(element, place, lang)),
];

/// The chapter's Markdown with figures, questions, exercises and measured numbers in it. `key` is its file's name
/// without its ending.
///
/// # Errors
/// The first part that cannot be written.
pub fn expand(key: &str, markdown: &str, runs: &RunCache, lang: Lang) -> Result<String> {
    let (markdown, codes) = mask_code(markdown);
    let mut count = 0;
    let mut place = || {
        count += 1;
        format!("{key}-figure{count}")
    };
    let text = replace_blocks(&markdown, "question", |block| {
        Question::parse(&marker::fill(block, runs, lang)?)?.html(key, runs, lang)
    })?;
    let text = replace_blocks(&text, prediction::BLOCK, |block| {
        Prediction::parse(&marker::fill(block, runs, lang)?)?.html(key, lang)
    })?;
    let text = marker::fill(&text, runs, lang)?;
    let text = FIGURES
        .iter()
        .try_fold(text, |text, (name, html)| replace(&text, name, |element| html(element, &place(), runs, lang)))?;
    // Last, as an exercise is a figure of its own.
    let text = replace_blocks(&text, "exercise", |block| {
        let written = ExerciseSpec::parse(block)?;
        if puzzle::is_puzzle(&written.exercise) { puzzle::html(&written.exercise, lang) } else { written.html(lang) }
    })?;
    Ok(codes.iter().enumerate().fold(text, |text, (number, code)| text.replace(&placeholder(number), code)))
}

/// What stands for the code with this number while the rest is filled in: no chapter has these characters.
fn placeholder(number: usize) -> String {
    format!("\u{e000}{number}\u{e001}")
}

/// The text without code that shows how figures and the like are written, and that code.
fn mask_code(text: &str) -> (String, Vec<String>) {
    let mut codes = Vec::new();
    let mut hide = |code: String| {
        codes.push(code);
        placeholder(codes.len() - 1)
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
        out += &if ["question", prediction::BLOCK, "exercise"].contains(&kind) { block } else { hide(block) };
    }
    (out, codes)
}

/// A line in which code between single backticks is hidden where it could be taken for something else.
fn mask_inline_code(line: &str, hide: &mut impl FnMut(String) -> String) -> String {
    let parts: Vec<_> = line.split('`').collect();
    let last = parts.len() - 1;
    let part = |(place, part): (usize, &&str)| {
        let code = place % 2 == 1 && place < last;
        let taken = part.contains("{{") || FIGURES.iter().any(|(name, _)| part.contains(name));
        if code && taken { hide((*part).to_owned()) } else { (*part).to_owned() }
    };
    parts.iter().enumerate().map(part).collect::<Vec<_>>().join("`")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::learn::lessons_folder;

    #[test]
    fn code_that_shows_how_a_lesson_is_written_stays_as_it_is() {
        let text = "a `{{nothing: b s}}` and {{convoy-fcfs: makespan s}}\n\n````markdown\n```question\nno: 1\n```\n````\n\n\
            ```html\n<switchyard-figure scenario=\"x\"></switchyard-figure>\n```\n\n`<switchyard-figure scenario=\"x\">`\n";
        let runs = RunCache::new(lessons_folder().join("scenarios"));
        let filled = expand("a", text, &runs, Lang::En).unwrap();
        assert_eq!(filled, text.replace("{{convoy-fcfs: makespan s}}", "30\u{a0}s"));
    }
}
