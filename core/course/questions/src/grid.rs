//! Reads a pasted table of jobs or of periodic tasks into a grid that shows what was understood.
//!
//! Each layout, such as a table in rows or a list of tuples, is tried, and the one that yields the
//! most values wins. Every column then gets a meaning, and every line that is no task stays as a
//! skipped row. The user can correct both, so a guess is marked instead of refused. Cells stay text.

mod assignments;
mod guess;
mod headings;
mod phrases;
mod plain;
mod row;
mod rows;
mod stream;
mod transposed;
mod tuples;
pub(crate) mod remarks;
pub(crate) mod split;
pub(crate) mod unit;

pub(crate) use headings::unit_of;
pub use headings::{Clarity, Heading};
pub use row::GridRow;

use crate::markup::Lang;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use switchyard_base::hint::truncate_for_message;
use switchyard_text::{to_half_width, translate};

/// The maximum number of columns.
const COLUMNS_MAX: usize = 40;
/// The size in bytes up to which a text may be anything but a table in rows.
const FREE_TEXT_MAX: usize = 20_000;
/// The maximum number of tasks whose names are restored.
const NAMES_MAX: usize = 200;
/// The maximum number of rows that one sentence quotes.
const QUOTED_ROWS_MAX: usize = 3;

/// A pasted table as it was understood.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct Grid {
    /// The columns, from left to right.
    pub columns: Vec<GridColumn>,
    /// The tasks and the skipped lines, in the order of the text.
    pub rows: Vec<GridRow>,
    /// Whether the end of the text was not read, because of its length.
    is_truncated: bool,
    /// The lines of the text, if the caller reads the rules in them.
    #[serde(skip)]
    lines: Vec<String>,
}

/// A column of a pasted table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct GridColumn {
    /// The heading as it was pasted, which may be empty.
    pub heading: String,
    /// The meaning of the cells.
    pub meaning: Meaning,
    /// Whether neither the heading nor the user has confirmed the meaning.
    pub is_guessed: bool,
}

/// The meaning of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub enum Meaning {
    /// The column is left out.
    Unused,
    /// The name of a job or task.
    Name,
    /// The arrival of a job, or the first release of a periodic task.
    Arrival,
    /// The burst of a job, or the execution time of a periodic task.
    Work,
    /// The time between two releases.
    Period,
    /// The deadline, counted from the arrival or release.
    Deadline,
    /// The deadline, counted from time 0.
    AbsoluteDeadline,
    /// The blocking time.
    Blocking,
    /// The priority. Among periodic tasks, the smaller number is the higher priority.
    Priority,
    /// The priority of a periodic task, where the larger number is the higher priority.
    ReversedPriority,
    /// An I/O burst between two columns of work.
    Io,
    /// The time at which a job started.
    Start,
    /// The time at which a job ended.
    End,
}

/// The kind of table that is expected.
#[derive(Clone, Copy)]
pub struct Subject {
    /// Returns the meaning of a heading, if it is known.
    pub parse_heading: fn(&str) -> Option<Heading>,
    /// The columns without which a row is no task.
    pub required: &'static [Meaning],
    /// The columns that a heading may mean if only some of its words are known.
    pub expected: &'static [Meaning],
    /// The order of the columns after the name, in a table without headings.
    pub order: &'static [Meaning],
}

/// The cells that one layout finds in a text.
#[derive(Default)]
struct Draft {
    headings: Vec<String>,
    rows: Vec<GridRow>,
    /// Whether the headings may stand above the wrong columns.
    is_uncertain: bool,
    /// The order of the columns, if the layout has its own.
    order: Option<&'static [Meaning]>,
}

impl Grid {
    /// Reads any text. The caller reads the rules in [`Self::lines`], so a skipped sentence is no
    /// doubt.
    pub fn read(text: &str, subject: &Subject) -> Self {
        let mut lines = split::lines(text);
        // Bare choices after the question could also be a table, unless it has one already.
        if let Some(start) = split::start_of_choices(&lines)
            && Self::from_lines(&lines[..start], text, subject).tasks().count() > 1
        {
            lines.truncate(start);
        }

        let mut grid = Self::from_lines(&lines, text, subject);
        if is_free_text(&lines) {
            let width = grid.columns.len();
            for row in grid.rows.iter_mut().filter(|row| row.is_skipped) {
                row.is_guessed = remarks::is_like_task(row, width);
            }
            grid.lines = lines;
        }
        grid
    }

    /// Returns the lines of the text, without markup. A text that is too long for a question has
    /// none.
    pub fn lines(&self) -> &[String] {
        &self.lines
    }

    /// Reads `lines`, which are those of `text` or some of them.
    pub(crate) fn from_lines(lines: &[String], text: &str, subject: &Subject) -> Self {
        let mut best = rows::read(lines, subject);
        if is_free_text(lines) {
            let transposed = transposed::read(lines);
            if transposed.has_headings(subject)
                && subject.evidence(&transposed.headings) > subject.evidence(&best.headings)
            {
                best = transposed;
            }

            for draft in [
                assignments::read(lines, subject),
                tuples::read(lines, subject),
                phrases::read(lines, subject),
                rows::read(&stream::to_lines(lines), subject),
            ] {
                if draft.rank(subject) > best.rank(subject) {
                    best = draft;
                }
            }
        }

        let columns = guess::columns(&best, subject);
        let is_truncated = split::is_too_long(text);
        let mut grid = Self { columns, rows: best.rows, is_truncated, lines: Vec::new() };
        for index in 0..grid.rows.len() {
            if grid.rows[index].is_skipped {
                grid.rows[index].is_guessed = remarks::may_matter(&grid.rows[index], &grid);
            }
        }
        grid.restore_names(text);
        grid
    }

    /// Gives each name the full-width characters with which it was typed.
    fn restore_names(&mut self, text: &str) {
        let Some(column) = self.column_of(Meaning::Name) else { return };
        let half_width: String = text.chars().map(to_half_width).collect();
        let tasks = self.rows.iter_mut().filter(|row| !row.is_skipped).take(NAMES_MAX);
        for name in tasks.filter_map(|row| row.cells.get_mut(column)) {
            if !text.contains(name.as_str())
                && let Some(start) = half_width.find(name.as_str())
            {
                let typed = text.chars().skip(half_width[..start].chars().count());
                *name = typed.take(name.chars().count()).collect();
            }
        }
    }

    /// Gives a column the user's meaning. A column that had this meaning gets the former one, so
    /// that one choice exchanges two columns.
    pub fn choose_meaning(&mut self, index: usize, meaning: Meaning) {
        let Some(former) = self.columns.get(index).map(|column| column.meaning) else { return };
        let has_io = self.column_of(Meaning::Io).is_some();
        let may_repeat =
            matches!(meaning, Meaning::Unused | Meaning::Io) || meaning == Meaning::Work && has_io;

        let is_rival = |column: &GridColumn| column.meaning.family() == meaning.family();
        if !may_repeat && let Some(rival) = self.columns.iter().position(is_rival) {
            self.columns[rival].meaning = former;
        }
        self.columns[index].meaning = meaning;
        self.columns[index].is_guessed = false;
    }

    /// Skips a row or takes it as a task, as the user has chosen.
    pub fn choose_row(&mut self, index: usize, is_skipped: bool) {
        if let Some(row) = self.rows.get_mut(index) {
            row.is_skipped = is_skipped;
            row.is_guessed = false;
            // The user has settled this line, so it states no rule.
            if is_skipped && row.is_record() {
                let words = |line: &str| line.replace(|ch: char| !ch.is_alphanumeric(), "");
                self.lines.retain(|line| words(line) != words(&row.text));
            }
        }
    }

    /// Returns the rows that are not skipped.
    pub fn tasks(&self) -> impl Iterator<Item = &GridRow> {
        self.rows.iter().filter(|row| !row.is_skipped)
    }

    /// Returns the index of the first column that has `meaning`.
    pub fn column_of(&self, meaning: Meaning) -> Option<usize> {
        self.columns.iter().position(|column| column.meaning == meaning)
    }

    /// Returns whether any column has a heading.
    pub fn has_headings(&self) -> bool {
        self.columns.iter().any(|column| !column.heading.is_empty())
    }

    /// Returns a sentence for each guess that may change the answers. `name_of` names a meaning.
    pub fn doubts(&self, name_of: fn(Meaning, Lang) -> &'static str, lang: Lang) -> Vec<String> {
        let mut doubts = Vec::new();
        if self.has_headings() {
            // If a heading says its meaning, the guess is which numbers belong to it.
            let mut clear = Vec::new();
            for (index, column) in self.columns.iter().enumerate().filter(|(_, it)| it.is_guessed) {
                let name = name_of(column.meaning, lang);
                if column.heading.to_lowercase().contains(&name.to_lowercase()) {
                    clear.push(column.heading.as_str());
                } else {
                    doubts.push(column.describe(index, name, lang));
                }
            }
            if let Some(headings) = quote_lines(&clear, lang) {
                doubts.push(translate!(
                    lang,
                    "Check the numbers under {headings}.",
                    "请核对{headings}下的数值。"
                ));
            }
        } else if self.columns.iter().any(|column| column.is_guessed) {
            let names: Vec<_> = self.columns.iter().map(|it| name_of(it.meaning, lang)).collect();
            let order = names.join(lang.pick(", ", "、"));
            doubts.push(translate!(
                lang,
                "There are no headings, so the columns are read as: {order}.",
                "没有表头，各列依次按以下含义读取：{order}。"
            ));
        }

        let skipped = self.rows.iter().filter(|row| row.is_guessed && row.is_skipped);
        let excerpts: Vec<_> = skipped.map(|row| remarks::excerpt(&row.text, self)).collect();
        if let Some(rows) = quote_lines(&excerpts, lang) {
            doubts.push(translate!(
                lang,
                "Skipped, along with any rule that it states: {rows}.",
                "以下内容已跳过，其中提到的规则也未采用：{rows}。"
            ));
        }
        if let Some(rows) = self.quote_rows(|row| row.is_guessed && !row.is_skipped, lang) {
            doubts.push(translate!(
                lang,
                "Used, but unlike the other rows, so check the cells: {rows}.",
                "以下内容已采用，但与其他行不太一样，请核对：{rows}。"
            ));
        }

        let has_surplus =
            |row: &GridRow| row.cells.iter().skip(self.columns.len()).any(|cell| !cell.is_empty());
        if self.tasks().any(has_surplus) {
            doubts.push(translate!(
                lang,
                "Cells after the last column are not used.",
                "最后一列之后的单元格未使用。"
            ));
        }
        if self.is_truncated {
            doubts.push(translate!(
                lang,
                "The text is too long, and its end is not read.",
                "文本太长，末尾部分未读取。"
            ));
        }
        doubts
    }

    /// Returns a sentence on the skipped lines that are no doubt, for users without the grid.
    pub fn describe_skipped(&self, lang: Lang) -> Option<String> {
        let rows = self.quote_rows(|row| row.is_skipped && !row.is_guessed, lang)?;
        Some(translate!(lang, "Skipped: {rows}.", "以下内容已跳过：{rows}。"))
    }

    fn quote_rows(&self, is_quoted: fn(&GridRow) -> bool, lang: Lang) -> Option<String> {
        let rows = self.rows.iter().filter(|row| is_quoted(row));
        quote_lines(&rows.map(|row| row.text.as_str()).collect::<Vec<_>>(), lang)
    }
}

fn is_free_text(lines: &[String]) -> bool {
    lines.iter().map(String::len).sum::<usize>() <= FREE_TEXT_MAX
}

/// Quotes the first of `lines`, and counts the others. Returns `None` if there are none.
pub(crate) fn quote_lines(lines: &[&str], lang: Lang) -> Option<String> {
    let quote = |line: &&str| format!("“{}”", truncate_for_message(line));
    let quoted: Vec<_> = lines.iter().take(QUOTED_ROWS_MAX).map(quote).collect();
    let list = quoted.join(lang.pick(", ", "、"));
    let total = lines.len();
    match total - quoted.len() {
        0 => (total > 0).then_some(list),
        more => Some(translate!(lang, "{list} and {more} more", "{list}等 {total} 处")),
    }
}

impl GridColumn {
    fn describe(&self, index: usize, meaning: &str, lang: Lang) -> String {
        let heading = truncate_for_message(&self.heading);
        let number = index + 1;
        let column = if heading.is_empty() {
            translate!(lang, "Column {number}", "第 {number} 列")
        } else {
            translate!(lang, "The column “{heading}”", "列“{heading}”")
        };
        if self.meaning == Meaning::Unused {
            translate!(lang, "{column} is not used.", "{column}未使用。")
        } else {
            translate!(lang, "{column} is read as: {meaning}.", "{column}按“{meaning}”读取。")
        }
    }
}

impl Meaning {
    /// Returns the same value for the meanings that fill the same cell of a task.
    fn family(self) -> Self {
        match self {
            Self::AbsoluteDeadline => Self::Deadline,
            Self::ReversedPriority => Self::Priority,
            _ => self,
        }
    }
}

impl Subject {
    /// The least evidence for which texts count as headings.
    const EVIDENCE_MIN: usize = 2;

    /// Returns the evidence that `texts` are headings: 2 for each name of an expected column, and 1
    /// for each symbol, which may also be the name of a task.
    fn evidence(&self, texts: &[String]) -> usize {
        let headings: Vec<_> = texts.iter().filter_map(|text| (self.parse_heading)(text)).collect();
        let weight = |meaning: &Meaning| {
            let matching = headings.iter().filter(|heading| heading.meaning == *meaning);
            matching.map(|heading| if heading.clarity == Clarity::Name { 2 } else { 1 }).max()
        };
        self.expected.iter().filter_map(weight).sum()
    }
}

impl Draft {
    fn has_headings(&self, subject: &Subject) -> bool {
        subject.evidence(&self.headings) >= Subject::EVIDENCE_MIN
    }

    /// Returns a key that is greater for a more convincing reading.
    fn rank(&self, subject: &Subject) -> (bool, usize, bool, Reverse<usize>) {
        let tasks = self.rows.iter().filter(|row| !row.is_skipped).map(GridRow::value_count);
        let counts: Vec<_> = tasks.filter(|count| *count >= subject.required.len()).collect();
        let has_headings = self.has_headings(subject);
        // Without tasks, the first layout shows the lines as they are.
        let rows = if counts.is_empty() { 0 } else { self.rows.len() };
        (has_headings && counts.len() > 1, counts.iter().sum(), has_headings, Reverse(rows))
    }
}
