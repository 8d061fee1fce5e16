//! The manual: tutorials, how-to guides, reference and explanation, as Markdown in `static/manual`.
//!
//! The reference of scenario fields is generated from the schema ([`fields`]). That of the commands
//! is generated from clap by a test of the command line, into `commands.md`, so that the site does
//! not compile the command line. The examples are run by `core/tests/suite/manual.rs`. A line that
//! is only a link to a generated file is replaced by that file's content.

pub mod schema;
pub mod examples;
pub mod fields;
mod completions;
#[cfg(test)]
mod fields_file;
mod types;

use crate::book::{Book, language_folder, read_static};
use crate::learn::element::escape_xml;
use crate::learn::run_cache::RunCache;
use crate::static_folder;
use anyhow::Result;
use mdbook_driver::book::{Book as Chapters, BookItem, Chapter};
use std::fs;
use std::path::Path;
use switchyard_navigation::SiteSection;
use switchyard_view::text::Lang;

const SOURCE_FOLDER: &str = "manual";

/// The manual's book. It is too long for one printed page.
pub const BOOK: Book = Book {
    section: SiteSection::Manual,
    source_folder: SOURCE_FOLDER,
    load_chapters: |lang, runs| chapters(SOURCE_FOLDER, lang, runs),
    lists_lessons: false,
    is_printable: false,
    translations: &[(
        "tagline",
        "Tutorials, how-to guides, and the reference of commands and scenario fields.",
        "入门教程、操作指南，以及命令和场景字段的参考。",
    )],
};

/// The note on a chapter that the Chinese book shows in English.
const ENGLISH_ONLY_NOTE: &str = "<p class=\"english-only\" lang=\"zh-Hans\">本章只有英文版。术语的中英对照见\
    <a href=\"../../manual/zh/glossary.html\">术语表</a>。</p>";

/// The folders of the example nodes (programs that speak Maelstrom's protocol), and the file
/// extensions to copy from each.
const EXAMPLE_NODE_SOURCES: [(&str, &str); 5] =
    [("python", "py"), ("javascript", "mjs"), ("rust", "rs"), ("go", "go"), ("go", "mod")];

/// Copies the plot `real.svg`, the screenshots, the example nodes and the library's examples into
/// the site at `out`, next to the manual's language folders. Also writes the editor's completions.
///
/// # Errors
/// Returns an error if a file cannot be read or written.
pub fn copy_files(out: &Path) -> Result<()> {
    completions::write(&out.join(BOOK.section.folder()))?;
    fs::copy(
        static_folder().join("manual/real.svg"),
        out.join(BOOK.section.folder()).join("real.svg"),
    )?;
    for (language, extension) in EXAMPLE_NODE_SOURCES {
        let out = out.join(BOOK.section.folder()).join("nodes").join(language);
        copy_folder(&static_folder().join("manual/nodes").join(language), extension, &out)?;
    }
    let pictures = static_folder().join("manual/pictures");
    copy_folder(&pictures, "webp", &out.join(BOOK.section.folder()).join("pictures"))?;
    let examples = static_folder().join("../core/examples");
    copy_folder(&examples, "rs", &out.join(BOOK.section.folder()).join("examples"))
}

/// Copies the files of `folder` that have `extension` into the folder `out`.
fn copy_folder(folder: &Path, extension: &str, out: &Path) -> Result<()> {
    fs::create_dir_all(out)?;
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.path().extension().is_some_and(|found| found == extension) {
            fs::copy(entry.path(), out.join(entry.file_name()))?;
        }
    }
    Ok(())
}

/// Returns the Markdown `table` of example nodes with links to their source files.
fn link_example_nodes(table: &str, lang: Lang) -> String {
    let row = |row: &str| {
        let mut cells: Vec<_> = row.split(" | ").map(str::to_owned).collect();
        // The second and third columns name the correct and the faulty example.
        for cell in cells.iter_mut().skip(1).take(2).filter(|cell| cell.starts_with('`')) {
            let name = cell.trim_matches('`');
            *cell = format!(
                "{cell} ([py](../nodes/python/{name}.py), [js](../nodes/javascript/{name}.mjs))"
            );
        }
        cells.join(" | ") + "\n"
    };
    let (head, rows) = table.split_once('\n').unwrap_or_default();
    let head = if lang == Lang::Zh {
        "| 工作负载 | 正确 | 错误 | 选项 | 问题类型 | 原因中的文字 |"
    } else {
        head
    };
    [head].into_iter().chain(rows.lines()).map(row).collect()
}

/// Loads the book in `folder`, in which a chapter without a translation is shown in English. The
/// table of contents is parsed here, because mdBook's loader requires every file in each language.
pub(crate) fn chapters(folder: &str, lang: Lang, scenario_runs: &RunCache) -> Result<Chapters> {
    let mut items = Vec::new();
    for line in
        read_static(&format!("{folder}/{}/SUMMARY.md", language_folder(lang)))?.lines().skip(1)
    {
        if let Some(part) = line.strip_prefix("# ") {
            items.push(BookItem::PartTitle(part.to_owned()));
        } else if let Some((name, file)) = line.trim_start_matches(['-', ' ', '[']).split_once("](")
        {
            let file = file.trim_start_matches("../en/").trim_end_matches(')');
            items.push(BookItem::Chapter(chapter(folder, name, file, lang, scenario_runs)?));
        }
    }
    Ok(Chapters::new_with_items(items))
}

fn chapter(
    folder: &str,
    name: &str,
    file: &str,
    lang: Lang,
    scenario_runs: &RunCache,
) -> Result<Chapter> {
    let text =
        read_static(&format!("{folder}/{}/{file}", language_folder(lang))).or_else(|_| {
            read_static(&format!("{folder}/en/{file}"))
                .map(|text| text.replacen('\n', &format!("\n\n{ENGLISH_ONLY_NOTE}\n"), 1))
        })?;

    let mut subchapters = Vec::new();
    let mut expand = |line: &str| match linked_file(line) {
        Some("commands.md") => read_static("manual/commands.md"),
        Some("nodes/examples.md") => {
            Ok(link_example_nodes(&read_static("manual/nodes/examples.md")?, lang))
        }
        Some("fields.md") => fields::pages(lang, scenario_runs).map(|(top_level, pages)| {
            subchapters = pages;
            top_level
        }),
        _ => Ok(line.to_owned()),
    };
    let text = add_captions(&text, lang)
        .lines()
        .map(|line| Ok(expand(line)? + "\n"))
        .collect::<Result<String>>()?;

    let sub_items = subchapters.into_iter().map(BookItem::Chapter).collect();
    Ok(Chapter { sub_items, ..Chapter::new(name, text, file, Vec::new()) })
}

/// Returns the target if `line` is just a link to a file in the parent of the language folders.
fn linked_file(line: &str) -> Option<&str> {
    line.strip_prefix('[')?.split_once("](../")?.1.strip_suffix(')')
}

/// Turns the options of a code block, which its test reads, into a caption: the name of a file, or
/// "Output".
fn add_captions(text: &str, lang: Lang) -> String {
    let line = |line: &str| {
        let (fence, option) = match line.split_once(',') {
            Some(parts) if line.starts_with("```") => parts,
            _ => return format!("{line}\n"),
        };
        let output = (option == "output").then(|| lang.pick("Output (excerpt)", "输出（节选）"));
        match option.strip_prefix("file=").or(output) {
            Some(caption) => {
                format!("<p class=\"caption\">{}</p>\n\n{fence}\n", escape_xml(caption))
            }
            None => format!("{fence}\n"),
        }
    };
    text.lines().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_block_shows_the_name_of_its_file_and_no_other_option() {
        let text = "```yaml,file=a.yaml\na, b\n```\n```sh,exit=3\nb\n```\n";
        assert_eq!(
            add_captions(text, Lang::En),
            "<p class=\"caption\">a.yaml</p>\n\n```yaml\na, b\n```\n```sh\nb\n```\n"
        );
    }
}
