//! Exercises in chapters. The task and goals from the exercise's file are shown until the reader
//! starts the interactive figure.

use super::element::escape_xml;
use super::labels::UiText;
use super::lessons_folder;
use anyhow::{Context as _, Error, Result, ensure};
use serde::Deserialize;
use std::fs;
use switchyard_api::exercise::{Assignment, BRIEFS, beat};
use switchyard_api::scenario::{Step, from_text};
use switchyard_view::builder::brief::goal_label;
use switchyard_view::text::Lang;

/// The lessons whose exercise is judged by a checker of the playground: a schedule of periodic
/// tasks, and a Raft node. They have no `exercise` block and give no completion code.
pub const LESSONS_WITHOUT_CODE: [&str; 2] = ["deadlines", "own-raft"];

/// The contents of an `exercise` block in a chapter.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ExerciseSpec {
    /// The name of the exercise's file in `learn/exercises`.
    pub exercise: String,
}

/// Loads an exercise from its file, so that it need not be compiled into the program.
pub(crate) fn load_assignment(key: &str) -> Result<Assignment> {
    let text = fs::read_to_string(lessons_folder().join(format!("exercises/{key}.yaml")))
        .context("there is no file")?;
    Assignment::parse(&text).map_err(Error::msg)
}

/// Returns whether the Markdown of a lesson has a block with the exercise `key`.
pub(super) fn has_exercise(markdown: &str, key: &str) -> bool {
    markdown.contains(&format!("```exercise\nexercise: {key}\n"))
}

/// Returns whether the Markdown of a lesson has a design brief as its exercise.
pub(super) fn ends_in_brief(markdown: &str) -> bool {
    BRIEFS.iter().any(|(key, _)| has_exercise(markdown, key))
}

/// Returns the key of the design brief that is the exercise of an expanded chapter, if any.
pub(crate) fn find_brief(html: &str) -> Option<&'static str> {
    let (_, rest) = html.split_once("id=\"exercise\" data-exercise=\"")?;
    let (exercise, _) = rest.split_once('"')?;
    BRIEFS.iter().map(|(key, _)| *key).find(|key| *key == exercise)
}

/// Replays the exercise of a lesson with its scripted solution, and with no input. For a puzzle (an
/// exercise that is solved by choosing options), evaluates every combination instead.
///
/// # Errors
/// Returns an error if the exercise is incomplete, its solution does not solve it, or doing nothing
/// does.
pub fn check(key: &str) -> Result<()> {
    if super::history::puzzle::is_puzzle(key) {
        return super::history::puzzle::check(key);
    }
    if LESSONS_WITHOUT_CODE.contains(&key) {
        return Ok(());
    }
    // The briefs have their own tests, with designs that pass and fail.
    if ends_in_brief(&fs::read_to_string(lessons_folder().join(format!("en/{key}.md")))?) {
        return Ok(());
    }

    let assignment = load_assignment(key)?;
    let file = assignment.file();
    let exercise = assignment.exercise();
    // A goal's `say` is the description shown to the student.
    let mut texts = [&file.title, &file.task]
        .into_iter()
        .chain(&file.hints)
        .chain(file.goals().map(|goal| &goal.say));
    ensure!(
        texts.all(|text| text.translate("en") != text.translate("zh")) && !file.hints.is_empty(),
        "expected a title, a task, a hint and goals in both languages"
    );

    let solution = crate::static_folder().join(format!("../tests/solutions/{key}.yaml"));
    let inputs: Vec<Step> = from_text(&fs::read_to_string(solution).context("no solution")?)
        .map_err(|error| anyhow::anyhow!("{error}"))?;
    let grade =
        |inputs| assignment.grade(inputs).map_err(|violation| anyhow::anyhow!("{violation}"));
    let solved = grade(&inputs)?;
    ensure!(solved.is_solved(exercise), "its solution does not solve it: {solved:?}");
    ensure!(!grade(&[])?.is_solved(exercise), "doing nothing solves it");
    Ok(())
}

impl ExerciseSpec {
    /// Parses an `exercise` block.
    ///
    /// # Errors
    /// Returns an error if the block is malformed.
    pub fn parse(block: &str) -> Result<Self> {
        from_text(block).map_err(|error| anyhow::anyhow!("{error}"))
    }

    /// Renders the exercise as HTML.
    ///
    /// # Errors
    /// Returns an error if the exercise cannot be loaded.
    pub fn html(&self, lang: Lang) -> Result<String> {
        let key = &self.exercise;
        let tag = lang.tag();
        let assignment = load_assignment(key)?;
        let brief_goals = assignment.brief().into_iter().flat_map(|brief| brief.goals());
        let goals: String = assignment
            .file()
            .goals()
            .map(|goal| goal.description(tag).to_owned())
            .chain(brief_goals.map(|goal| goal_label(goal, lang)))
            .map(|goal| format!("<li>{}</li>", escape_xml(&goal)))
            .collect();
        let task =
            format!("<p>{}</p><ol>{goals}</ol>", escape_xml(assignment.file().task.translate(tag)));
        Ok(exercise_box(key, &task, lang))
    }
}

/// Returns the list of the design briefs, each with its task and a link that opens it.
pub(super) fn brief_list(lang: Lang) -> Result<String> {
    let mut items = String::new();
    for (key, _) in BRIEFS {
        let assignment = load_assignment(key)?;
        let file = assignment.file();
        let [title, task] =
            [&file.title, &file.task].map(|text| escape_xml(text.translate(lang.tag())));
        items += &format!(
            "<li><a href=\"[[root]]play/?exercise={key}\" data-brief=\"{key}\">{title}</a><p>{task}</p></li>"
        );
    }
    Ok(format!("<div class=\"path briefs\"><ol>{items}</ol></div>"))
}

/// Returns the HTML section of the level `key` of "Can you beat the scheduler?". It is no exercise of
/// the lesson, so the page keeps no code of it.
pub(super) fn level_box(key: &str, lang: Lang) -> Result<String> {
    let index = beat::index_of(key).with_context(|| format!("there is no level {key:?}"))?;
    let task = escape_xml(beat::levels()[index].texts.task.translate(lang.tag()));
    Ok(format!(
        "<section class=\"level\"><p class=\"kind\">{}</p>\
         <switchyard-figure exercise=\"{key}\" language=\"{}\"><p>{} {task}</p></switchyard-figure>\
         <p class=\"open\"><a href=\"[[root]]play/index.html#schedule={}\">{}</a></p></section>",
        lang.pick("Try it first", "先试一试"),
        lang.tag(),
        lang.pick("In this short game, you are the scheduler.", "在这个小游戏里，你就是调度器。"),
        index + 1,
        UiText::OpenInPlayground.translate(lang),
    ))
}

/// Returns an exercise's HTML section: a figure that shows `task` until started, a link to the
/// playground, and a slot for the completion code, which the page stores under `key`.
fn exercise_box(key: &str, task: &str, lang: Lang) -> String {
    format!(
        "<section class=\"exercise\" id=\"exercise\" data-exercise=\"{key}\"><p class=\"kind\">{}</p>\
         <switchyard-figure exercise=\"{key}\" views=\"subject\" language=\"{}\">{task}</switchyard-figure>\
         <p class=\"open\"><a href=\"[[root]]play/?exercise={key}\">{}</a></p>\
         <p class=\"code\" role=\"status\" hidden>{} <code></code></p></section>",
        UiText::Exercise.translate(lang),
        lang.tag(),
        UiText::OpenInPlayground.translate(lang),
        UiText::CompletionCode.translate(lang),
    )
}
