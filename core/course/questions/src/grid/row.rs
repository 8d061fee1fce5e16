//! A line of a pasted table, and the signs that it is a task.

use super::split::{self, is_blank, is_value};
use super::{Draft, Heading, Meaning, Subject};
use serde::{Deserialize, Serialize};

/// The first cells of rows that sum up the tasks, in lower case.
const TOTALS: &str = "total totals sum average averages avg mean 合计 总计 总和 平均 平均值";
/// The first cells of rows that state a rule or a result, in lower case.
const SETTINGS: &str = "quantum utilization utilisation hyperperiod 时间片 利用率";
/// The maximum number of words in the name of a task, unless separators enclose it.
const NAME_WORDS_MAX: usize = 2;

/// The words that show a text to be part of a sentence, in lower case.
const SENTENCE_WORDS: &str =
    "consider given assume suppose let take where with are is has have the they all at";

/// A line of a pasted table.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub struct GridRow {
    /// The whole line, for messages.
    pub text: String,
    /// The cells, of which there may be more or fewer than columns.
    pub cells: Vec<String>,
    /// Whether the row is no task.
    pub is_skipped: bool,
    /// Whether the user should check that the row is rightly skipped or read.
    pub is_guessed: bool,
    /// The character between the cells, or `None` for blanks.
    #[serde(skip)]
    pub(super) separator: Option<char>,
}

impl GridRow {
    /// Returns the cell in a column. It is empty if the row is too short, or has a dash there.
    pub fn cell(&self, column: usize) -> &str {
        self.cells.get(column).map(String::as_str).filter(|cell| !is_blank(cell)).unwrap_or("")
    }

    pub(super) fn from_line(line: &str) -> Self {
        let mut row = Self::from_cells(split::cells(line));
        row.separator = split::separator_of(line);
        let words: Vec<_> = line.trim_matches([',', ';', '|', ' ']).split_whitespace().collect();
        row.text = words.join(" ");

        // A name may have several words, as in `Task A 5 2`. In `B x 4`, the x is an invalid cell.
        let name_length = row.cells.iter().position(|cell| is_value(cell) || is_blank(cell));
        if row.separator.is_none()
            && let Some(length @ 2..=4) = name_length
            && (!is_label(&row.cells[0]) || row.cells[1].starts_with('('))
        {
            let name = row.cells[..length].join(" ");
            row.cells.splice(..length, [name]);
        }
        row
    }

    pub(super) fn from_cells(cells: Vec<String>) -> Self {
        Self { text: cells.join(" ").trim().to_owned(), cells, ..Self::default() }
    }

    /// Returns the row of a line that is no task.
    pub(super) fn skipped(line: &str) -> Self {
        let mut row = Self::from_line(line);
        row.skip();
        row
    }

    pub(super) fn skip(&mut self) {
        self.is_skipped = true;
        self.is_guessed = true;
    }

    pub(super) fn value_count(&self) -> usize {
        self.cells.iter().filter(|cell| is_value(cell)).count()
    }

    /// Returns the number of words in the cells that are no values.
    pub(super) fn word_count(&self) -> usize {
        let texts = self.cells.iter().filter(|cell| !is_value(cell) && !is_blank(cell));
        texts.map(|cell| cell.split_whitespace().count()).sum()
    }

    /// Returns the number of cells up to the last that is not empty.
    pub(super) fn width(&self) -> usize {
        self.cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1)
    }

    /// Returns whether the row can be a task among others of its shape.
    pub(super) fn may_be_task(&self) -> bool {
        let first = self.cells.iter().find(|cell| !cell.is_empty()).map_or("", String::as_str);
        let label = first.to_lowercase();
        let label = label.trim_end_matches([':', '.', '=', ' ']);
        let is_summary =
            [TOTALS, SETTINGS].iter().any(|list| list.split(' ').any(|it| it == label));
        let is_piece = |cell: &String| {
            cell.contains(char::is_numeric)
                && cell.matches('(').count() != cell.matches(')').count()
        };
        self.value_count() > 0
            && !is_summary
            && !self.is_option()
            && !first.ends_with('=')
            && !first.starts_with("# ")
            && !self.cells.iter().any(is_piece)
    }

    /// Returns whether the row is an option of a multiple-choice question, like `(a) 5.5`.
    pub(super) fn is_option(&self) -> bool {
        let first = self.cell(0);
        let is_mark = |text: &str| text.ends_with([')', '.']) && text.len() <= 3;
        // An option may have several numbers, as in `(a) 5.5, 8`.
        let lists_values = self.separator == Some(',')
            && first.split_once(' ').is_some_and(|(mark, value)| is_mark(mark) && is_value(value));
        lists_values || is_mark(first) && self.width() == 2 && self.value_count() > 0
    }

    /// Returns whether the row is a task by itself: values, and hardly more words than a name.
    pub(super) fn is_record(&self) -> bool {
        // The commas of a sentence have a blank after them.
        let is_tabular = self
            .separator
            .is_some_and(|it| it == '\t' || it == '|' || !self.text.contains(&format!("{it} ")));
        let words_max = NAME_WORDS_MAX + self.value_count().saturating_sub(1);
        self.may_be_task() && (is_tabular || self.word_count() <= words_max)
    }
}

/// Skips each lone value without a name, such as the `t = 0` of a sentence, if tasks need more.
pub(super) fn skip_fragments(draft: &mut Draft, subject: &Subject) {
    if !draft.rows.iter().any(|row| !row.is_skipped && row.value_count() > 1) {
        return;
    }
    for row in draft.rows.iter_mut().filter(|row| !row.is_skipped && row.cell(0).is_empty()) {
        let mut columns = (1..row.cells.len()).filter(|column| !row.cell(*column).is_empty());
        if let (Some(column), None) = (columns.next(), columns.next())
            && (subject.parse_heading)(&draft.headings[column])
                .is_none_or(|it| subject.required != [it.meaning])
        {
            row.text = format!("{} = {}", draft.headings[column], row.cells[column]);
            row.skip();
        }
    }
}

/// Returns the name at the end of the text before a task's values, and whether that is all of the
/// text.
pub(super) fn name_at_end(text: &str) -> (String, bool) {
    if may_be_name(text) {
        return (text.to_owned(), true);
    }
    let mut words = text.split_whitespace().rev();
    let last = words.next().unwrap_or_default();
    let name = match words.next() {
        _ if !is_label(last) => String::new(),
        _ if last.starts_with(char::is_alphabetic) => last.to_owned(),
        Some(noun) if Heading::parse(noun).is_some_and(|it| it.meaning == Meaning::Name) => {
            format!("{noun} {last}")
        }
        _ => String::new(),
    };
    (name, false)
}

/// Returns whether the text before a tuple or an assignment can be the name of its task.
pub(super) fn may_be_name(text: &str) -> bool {
    let is_of_sentence =
        |word: &str| SENTENCE_WORDS.split(' ').any(|it| it.eq_ignore_ascii_case(word));
    text.split_whitespace().count() <= 2 * NAME_WORDS_MAX
        && !text.split_whitespace().any(is_of_sentence)
}

/// Returns whether `name` is one such as `A` or `P1`.
pub(super) fn is_label(name: &str) -> bool {
    name.chars().count() == 1 || name.ends_with(char::is_numeric)
}
