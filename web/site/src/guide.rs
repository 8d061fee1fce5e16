//! The teacher's guide: Markdown in two languages, with interactive figures as in the lessons and
//! tables generated from the code.

mod scorm;

use crate::book::{Book, language_folder, read_chapters, read_static, site_marker};
use crate::learn::element::escape_xml;
use crate::learn::{self, exercise::ExerciseSpec};
use crate::static_folder;
use anyhow::{Context as _, Result, anyhow};
use mdbook_driver::book::Book as Chapters;
use std::fs;
use std::path::Path;
use switchyard_api::exercise::{Assignment, EXERCISES};
use switchyard_navigation::SiteSection;
use switchyard_view::actions::shortcut_label;
use switchyard_view::actions::{ACTIONS, ActionGroup};
use switchyard_view::text::{Lang, Text};
use xtask::site::TOOL_FOLDERS;

/// The guide's book.
pub const BOOK: Book = Book {
    section: SiteSection::Guide,
    source_folder: "guide",
    load_chapters: chapters,
    lists_lessons: true,
    is_printable: true,
    translations: &[
        (
            "tagline",
            "How to use Switchyard's figures, exercises and lessons in a course.",
            "怎样把 Switchyard 的图、练习和课程放进一门课。",
        ),
        ("contents", "Guide", "指南"),
        ("print", "The whole guide on one page, for printing", "整本指南合为一页，便于打印"),
    ],
};

/// Copies the scripts and style sheets of `TOOL_FOLDERS` to the top of the site at `out`.
///
/// # Errors
/// Returns an error if a file cannot be read or written.
pub fn copy_tools(out: &Path) -> Result<()> {
    for folder in TOOL_FOLDERS.map(|folder| static_folder().join(folder)) {
        let out = out.join(folder.file_name().unwrap_or_default());
        fs::create_dir_all(&out)?;
        for entry in fs::read_dir(&folder).with_context(|| folder.display().to_string())? {
            let entry = entry?;
            if entry
                .path()
                .extension()
                .is_some_and(|extension| extension == "js" || extension == "css")
            {
                fs::copy(entry.path(), out.join(entry.file_name()))?;
            }
        }
    }
    // The command line uses the same CSS for printed homework sheets.
    Ok(fs::write(
        out.join("teach/teach.css"),
        read_static("teach/teach.css")? + switchyard_api::homework::STYLE_SHEET,
    )?)
}

fn chapters(lang: Lang, _: &learn::run_cache::RunCache) -> Result<Chapters> {
    let mut book = read_chapters(BOOK.source_folder, lang)?;
    let mut outcome = Ok(());
    book.for_each_chapter_mut(|chapter| match expand_markers(&chapter.content, lang) {
        Ok(text) => chapter.content = text,
        Err(error) if outcome.is_ok() => outcome = Err(error.context(chapter.name.clone())),
        Err(_) => {}
    });
    outcome.map(|()| book)
}

/// Returns `text` with generated content in place of each line that ends in a marker, such as
/// `<!-- site: keys -->`. The rest of that line is for those who read the Markdown in a clone.
fn expand_markers(text: &str, lang: Lang) -> Result<String> {
    let expand = |line: &str| match site_marker::name(line) {
        None => Ok(line.to_owned()),
        Some("keys") => Ok(shortcut_table(lang)),
        Some("exercises") => exercise_table(lang),
        Some("scorm") => scorm::form(lang),
        Some(name @ ("class" | "homework" | "stills")) => read_form(name, lang),
        // The form of the homework, whose parts for paper `teach.css` hides.
        Some("bank") => {
            Ok(format!("<div class=\"bank-form\">\n{}\n</div>", read_form("homework", lang)?))
        }
        Some(name) => Err(anyhow!(
            "unknown marker {name:?}: expected keys, exercises, scorm, class, homework, stills or bank"
        )),
    };
    Ok(text.lines().map(expand).collect::<Result<Vec<_>>>()?.join("\n"))
}

/// Reads the HTML of the form `name`. It must have no blank line, which would end it in Markdown.
fn read_form(name: &str, lang: Lang) -> Result<String> {
    let html = read_static(&format!("guide/forms/{name}-{}.html", language_folder(lang)))?;
    Ok(html.trim_end().to_owned())
}

/// Returns a Markdown table of the playground's keyboard shortcuts, by group.
fn shortcut_table(lang: Lang) -> String {
    let head = [lang.pick("Key", "键"), lang.pick("What it does", "作用")];
    let groups = [
        (ActionGroup::Time, Text::GroupTime),
        (ActionGroup::Node, Text::GroupNodes),
        (ActionGroup::Page, Text::GroupPage),
    ];
    let mut out = format!("| {} | {} |\n| --- | --- |\n", head[0], head[1]);
    for (group, name) in groups {
        out += &format!("| **{}** | |\n", lang.translate(name));
        for action in
            ACTIONS.iter().filter(|action| action.group == group && !action.shortcuts.is_empty())
        {
            let keys: Vec<_> = action
                .shortcuts
                .iter()
                .map(|key| format!("<kbd>{}</kbd>", escape_xml(&shortcut_label(key))))
                .collect();
            out += &format!("| {} | {} |\n", keys.join(" "), lang.translate(action.label));
        }
    }
    out
}

/// Returns an HTML table of the exercises with their lessons, goals and allowed inputs.
fn exercise_table(lang: Lang) -> Result<String> {
    let lessons = read_chapters(learn::BOOK.source_folder, lang)?;
    let head = [
        lang.pick("Exercise", "练习"),
        lang.pick("Lesson", "课程"),
        lang.pick("Goals, in order", "依次做到"),
        lang.pick("Allowed", "允许的操作"),
    ];

    let mut rows = String::new();
    for (key, _) in EXERCISES {
        let assignment =
            Assignment::builtin(key).context("every exercise of the table can be read")?;
        let definition = assignment.exercise();
        let contains_exercise = |text: &str| {
            let block =
                text.split_once("```exercise\n").and_then(|(_, rest)| rest.split_once("\n```"));
            block
                .and_then(|(block, _)| ExerciseSpec::parse(block).ok())
                .is_some_and(|spec| spec.exercise == *key)
        };
        let lesson = lessons
            .chapters()
            .find(|chapter| contains_exercise(&chapter.content))
            .with_context(|| format!("{key}: no lesson"))?;
        let file = lesson.path.clone().unwrap_or_default().with_extension("html");

        let code = |text: &str| format!("<code>{}</code>", escape_xml(text));
        // `reach` lists the conditions that a student must bring about, and `may` the inputs
        // allowed.
        let goals: Vec<_> =
            definition.reach.iter().map(|condition| code(condition.text())).collect();
        let allowed_inputs: Vec<_> = definition.may.iter().map(|name| code(name)).collect();
        rows += &format!(
            "<tr><th scope=\"row\">{}</th><td><a href=\"[[root]]learn/{}/{}\">{}</a></td><td>{}</td><td>{}</td></tr>",
            code(key),
            language_folder(lang),
            file.display(),
            escape_xml(&lesson.name),
            goals.join("<br>"),
            allowed_inputs.join(" "),
        );
    }

    let head: String = head.iter().map(|head| format!("<th scope=\"col\">{head}</th>")).collect();
    let title = lang.pick("Exercises", "练习");
    Ok(format!(
        "<div class=\"table-wrapper\" role=\"region\" aria-label=\"{title}\" tabindex=\"0\"><table><thead><tr>{head}</tr></thead><tbody>{rows}</tbody></table></div>"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_marker_replaces_its_whole_line() {
        let text = expand_markers("a\nSee the site. <!-- site: keys -->\nb", Lang::En).unwrap();
        assert_eq!(text, format!("a\n{}\nb", shortcut_table(Lang::En)));
    }

    #[test]
    fn an_unknown_marker_is_an_error() {
        assert!(expand_markers("<!-- site: key -->", Lang::En).is_err());
    }
}
