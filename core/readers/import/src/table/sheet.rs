//! Detection of a table's separator and header row.
//!
//! The header is the first row that, with some separator, names columns for a task's arrival time
//! and length (duration). Titles and comments may precede it. A table may come from a file, a
//! spreadsheet's clipboard (tabs), Markdown (pipes), a page of text (runs of spaces) or Slurm's
//! `sacct`.

use super::columns::{Columns, did_you_mean, find_heading};
use super::error::TableError;
use super::map::ColumnMap;
use super::number::NumberFormat;
use super::slurm;
use super::space_separated;
use csv::{Position, StringRecord};
use std::borrow::Cow;
use switchyard_plaintext::cells::{Row, Rows};
use switchyard_plaintext::invisible::remove_invisible;
use switchyard_scenario::ScenarioError;
use switchyard_text::{Phrase, message, phrase};

/// The number of lines searched for the header.
pub(super) const HEAD_LINES_MAX: usize = 60;
/// The number of bytes searched for the header. Only smaller tables are transposed.
const HEAD_BYTES_MAX: usize = 1_000 * HEAD_LINES_MAX;
/// The maximum number of headings listed in an error.
const LISTED_HEADINGS_MAX: usize = 20;

/// The separator between the cells of a row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Separator {
    Comma,
    Semicolon,
    Tab,
    Pipe,
    /// No separator: a line of dashes below the header gives the column widths.
    FixedWidth,
    /// Two or more spaces.
    MultipleSpaces,
    /// A single space.
    SingleSpace,
}

impl Separator {
    const ALL: [Self; 7] = [
        Self::Comma,
        Self::Semicolon,
        Self::Tab,
        Self::Pipe,
        Self::FixedWidth,
        Self::MultipleSpaces,
        Self::SingleSpace,
    ];

    fn byte(self) -> u8 {
        match self {
            Self::Comma => b',',
            Self::Semicolon => b';',
            Self::Pipe => b'|',
            Self::Tab | Self::FixedWidth | Self::MultipleSpaces | Self::SingleSpace => b'\t',
        }
    }

    /// Rewrites `text` with a single delimiter byte between cells, preserving line numbers.
    fn normalise(self, text: &str) -> Cow<'_, str> {
        let map_lines = |line: fn(&str) -> String| {
            Cow::Owned(text.lines().map(line).collect::<Vec<_>>().join("\n"))
        };
        match self {
            // Chinese keyboards produce full-width commas.
            Self::Comma if text.contains('，') && !text.contains(',') => {
                Cow::Owned(text.replace('，', ","))
            }
            Self::Comma | Self::Semicolon | Self::Tab => Cow::Borrowed(text),
            Self::FixedWidth => Cow::Owned(slurm::fixed_width_to_tabs(text).unwrap_or_default()),
            // If the table has no outer pipes, a leading pipe marks an empty first cell.
            Self::Pipe
                if !text.lines().find(|line| line.contains('|')).is_some_and(has_leading_pipe) =>
            {
                map_lines(|line| line.trim_end().strip_suffix('|').unwrap_or(line).to_owned())
            }
            Self::Pipe => map_lines(|line| {
                let line = line.trim();
                let line = line.strip_prefix('|').unwrap_or(line);
                line.strip_suffix('|').unwrap_or(line).to_owned()
            }),
            Self::MultipleSpaces => map_lines(|line| {
                let cells = line.trim().split("  ").map(str::trim).filter(|cell| !cell.is_empty());
                cells.collect::<Vec<_>>().join("\t")
            }),
            Self::SingleSpace => map_lines(space_separated::to_tabs),
        }
    }

    /// Returns the rows of a text whose table is still looked for. Quotes are not checked, because
    /// the text may be cut off or have another separator.
    fn records(self, normalised: &str) -> impl Iterator<Item = StringRecord> {
        Rows::new(normalised, self.byte()).map(|row| to_record(&row))
    }
}

/// Returns the visible text of the cells of `row`.
fn to_record(row: &Row) -> StringRecord {
    let length = row.cells.iter().map(|cell| cell.text.len()).sum();
    let mut record = StringRecord::with_capacity(length, row.cells.len());
    for cell in &row.cells {
        record.push_field(remove_invisible(&cell.text).trim());
    }

    let mut position = Position::new();
    position.set_line(row.line as u64);
    record.set_position(Some(position));
    record
}

/// Checks that no cell of `row` takes in the rows below it for lack of its closing quote.
fn check_quotes(row: &Row) -> Result<(), ScenarioError> {
    let Some((index, cell)) = row.unclosed_cell() else { return Ok(()) };
    Err(ScenarioError {
        line: cell.line as u32,
        column: index as u32 + 1,
        path: String::new(),
        message: message!(
            "the quote that opens this cell is not closed: add one at the cell's end",
            "这个单元格开头的引号没有闭合：请在单元格末尾补上引号"
        ),
    })
}

fn has_leading_pipe(line: &str) -> bool {
    line.trim_start().starts_with('|')
}

/// The text of a table, with its detected separator, header and columns.
pub(super) struct Sheet<'t> {
    text: Cow<'t, str>,
    pub separator: Separator,
    /// The row index of the header.
    header_index: usize,
    pub header: StringRecord,
    pub columns: Columns,
}

impl<'t> Sheet<'t> {
    /// Finds the table in `text`, transposing it if necessary. `map` holds the headings that the
    /// user has assigned to columns.
    ///
    /// # Errors
    /// Returns an error if a required column or the header is missing. The message names the column
    /// or suggests a header.
    pub fn find(text: &'t str, map: &ColumnMap) -> Result<Self, TableError> {
        if let Some(found) = header(leading_lines(text), map) {
            let (separator, ..) = found;
            return Self::new(separator.normalise(text), found);
        }
        let transposed = transpose(text, map)
            .and_then(|transposed| Some((header(leading_lines(&transposed), map)?, transposed)));
        let Some((found, transposed)) = transposed else {
            // An open quote in or above the header takes the header in.
            Rows::new(text, b',').take(HEAD_LINES_MAX).try_for_each(|row| check_quotes(&row))?;
            return Err(no_header_error(leading_lines(text), map));
        };
        let (separator, ..) = found;
        Self::new(Cow::Owned(separator.normalise(&transposed).into_owned()), found)
    }

    fn new(
        text: Cow<'t, str>,
        (separator, header_index, header, columns): HeaderMatch,
    ) -> Result<Self, TableError> {
        if !columns.has("arrival")
            && !columns.is_mapped("arrival")
            && let Some(hint) = did_you_mean("arrival", &header)
        {
            return Err(missing_column("arrival", &header, &hint));
        }
        // Splitting at spaces separates `9 ms` into two cells, so rejoin them in rows wider than
        // the header.
        let text = match separator {
            Separator::MultipleSpaces | Separator::SingleSpace => {
                Cow::Owned(space_separated::attach_units_in_wide_rows(&text, columns.width))
            }
            _ => text,
        };
        Ok(Self { text, separator, header_index, header, columns })
    }

    pub fn has_quotes(&self) -> bool {
        self.text.contains('"')
    }

    /// Returns the rows above the header and the rows below it. A row with an unclosed quote is an
    /// error.
    pub fn rows(
        &self,
    ) -> (Vec<StringRecord>, impl Iterator<Item = Result<StringRecord, ScenarioError>>) {
        let mut rows = Rows::new(&self.text, self.separator.byte());
        let above = rows.by_ref().take(self.header_index).map(|row| to_record(&row)).collect();
        rows.next();
        (above, rows.map(|row| check_quotes(&row).map(|()| to_record(&row))))
    }

    /// Returns the rows below the header.
    pub fn data_rows(&self) -> impl Iterator<Item = Result<StringRecord, ScenarioError>> {
        let (_, below) = self.rows();
        below
    }
}

/// The number of the line on which a row begins, and the row's cells.
type NumberedRow = (usize, Vec<String>);

/// Splits any table into rows, each with its line number. Uses the separator for which `rank`
/// scores the first rows highest. Returns `None` if the best score is 0. The cells keep their
/// invisible characters, because they may hold programs.
///
/// # Errors
/// Returns an error with the line of a quoted cell that never ends.
pub fn split_rows(
    text: &str,
    rank: impl Fn(&[NumberedRow]) -> usize,
) -> Result<Option<Vec<NumberedRow>>, ScenarioError> {
    let numbered = |row: Row| -> Option<NumberedRow> {
        let cells = row.cells.iter().map(|cell| cell.text.trim().to_owned());
        (!is_blank_or_divider(&to_record(&row))).then(|| (row.line, cells.collect()))
    };

    let mut best = None;
    let mut best_rank = 1;
    for separator in [Separator::Pipe, Separator::Comma, Separator::Semicolon, Separator::Tab] {
        let head = separator.normalise(leading_lines(text));
        let rows: Vec<_> = Rows::new(&head, separator.byte()).filter_map(numbered).collect();
        let rank = rank(&rows);
        if rank >= best_rank {
            best = Some(separator);
            best_rank = rank;
        }
    }
    let Some(separator) = best else { return Ok(None) };

    let normalised = separator.normalise(text);
    let mut rows = Vec::new();
    for row in Rows::new(&normalised, separator.byte()) {
        check_quotes(&row)?;
        rows.extend(numbered(row));
    }
    Ok(Some(rows))
}

/// Returns the number of recognised task columns in `text`, or 0 if it has no task header.
pub fn known_column_count(text: &str, map: &ColumnMap) -> usize {
    let count = |sheet: Sheet| {
        (0..sheet.header.len()).filter(|index| sheet.columns.reads_column(*index)).count()
    };
    Sheet::find(leading_lines(text), map).map_or(0, count)
}

/// Returns whether `text` has a header with an arrival and a length. Space-separated cells could be
/// prose, so they count only if `with_blanks` is set.
pub(crate) fn is_table(text: &str, with_blanks: bool) -> bool {
    let is_header = |columns: &Columns, commented: bool| {
        !commented && columns.has("arrival") && columns.has_length()
    };
    let found = find_header(leading_lines(text), &ColumnMap::default(), is_header);
    found.is_some_and(|(separator, ..)| {
        with_blanks || !matches!(separator, Separator::MultipleSpaces | Separator::SingleSpace)
    })
}

/// Returns whether `text` has rows of equal width with numbers, under any header or none. The table
/// importer gives the best errors for such a text. Space-separated words could be prose, so they
/// count only if one names a column or rows of numbers follow.
pub(crate) fn resembles_table(text: &str) -> bool {
    let head = leading_lines(text);
    let is_yaml =
        |line: &str| line.contains(": ") || line.ends_with(':') || line.starts_with(['{', '[']);
    let lines =
        head.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let lines_with_digits =
        lines.clone().filter(|line| line.contains(|ch: char| ch.is_ascii_digit())).count();
    // At least a third of a table's lines have digits.
    if lines.clone().any(is_yaml) || 3 * lines_with_digits < lines.count() {
        return false;
    }

    let numbers = |row: &StringRecord| row.iter().filter(|cell| is_number(cell)).count();
    let map = ColumnMap::default();
    if find_header(head, &map, |columns, commented| {
        !commented && columns.has_length() && columns.width > 1
    })
    .is_some()
    {
        return true;
    }

    let Some((separator, rows)) = cells(head) else { return false };
    let first = &rows[0];
    let rest = &rows[1..];
    let columns = Columns::from_header(first, &map);
    let may_be_prose =
        separator == Separator::SingleSpace && (rest.len() < 2 || numbers(&rest[0]) < 2);
    let is_header = || !may_be_prose || (0..first.len()).any(|index| columns.reads_column(index));
    // Check only the first rows, because the last row of `head` may be truncated.
    rest.iter().take(HEAD_LINES_MAX / 2).all(|row| numbers(row) > 0 && row.len() == first.len())
        && if rest.is_empty() { numbers(first) > 1 } else { numbers(first) > 0 || is_header() }
}

/// Returns the beginning of `text`, which is searched for the header.
pub(super) fn leading_lines(text: &str) -> &str {
    let mut limit = text.len().min(HEAD_BYTES_MAX);
    while !text.is_char_boundary(limit) {
        limit -= 1;
    }
    let end = text[..limit].match_indices('\n').nth(HEAD_LINES_MAX).map_or(limit, |(end, _)| end);
    &text[..end]
}

/// A detected header: its separator, row index, cells and recognised columns.
type HeaderMatch = (Separator, usize, StringRecord, Columns);

/// Finds the header row, preferring one with both an arrival and a length to one with only a
/// length.
fn header(head: &str, map: &ColumnMap) -> Option<HeaderMatch> {
    let is_complete = |columns: &Columns, _: bool| columns.has("arrival") && columns.has_length();
    find_header(head, map, |columns, commented| !commented && is_complete(columns, commented))
        .or_else(|| find_header(head, map, is_complete))
        // Without an arrival column, all tasks arrive together.
        .or_else(|| {
            find_header(head, map, |columns, commented| {
                !commented && columns.has("length") && !columns.is_transposed
            })
        })
}

/// Returns the probable header row, even if its names are unknown, and the first row below it.
pub(super) fn likely_header(head: &str) -> Option<(StringRecord, StringRecord)> {
    let recognised = header(head, &ColumnMap::default()).map(|(separator, above, ..)| {
        let normalised = separator.normalise(head);
        let rows = separator.records(&normalised);
        rows.skip(above).filter(|row| !is_blank_or_divider(row)).take(2).collect()
    });
    let mut rows = recognised.or_else(|| cells(head).map(|(_, rows)| rows))?.into_iter();
    let header = rows.next()?;
    let first = rows.next()?;
    (!header.iter().any(is_number) && first.iter().any(is_number)).then_some((header, first))
}

/// Tries each separator in turn, and finds the first row that has all mapped headings and is
/// accepted by `is_header`, which receives the row's columns and whether it is a comment.
fn find_header(
    head: &str,
    map: &ColumnMap,
    is_header: impl Fn(&Columns, bool) -> bool,
) -> Option<HeaderMatch> {
    Separator::ALL.into_iter().find_map(|separator| {
        let normalised = separator.normalise(head);
        let rows = separator.records(&normalised).enumerate();
        let mut candidates =
            rows.map(|(index, row)| (separator, index, Columns::from_header(&row, map), row));
        let found = candidates.find(|(.., columns, row)| {
            !columns.lacks_mapped_heading && is_header(columns, is_comment(row))
        });
        found.map(|(separator, index, columns, row)| (separator, index, row, columns))
    })
}

/// Returns whether `row` is empty or a horizontal rule.
pub(super) fn is_blank_or_divider(row: &StringRecord) -> bool {
    row.iter().all(|cell| cell.bytes().all(|byte| b"-=:+ ".contains(&byte)))
}

/// Returns whether `row` starts with a comment marker. A lone `#` is a heading, not a marker.
pub(super) fn is_comment(row: &StringRecord) -> bool {
    let first = row.get(0).unwrap_or_default();
    first.len() > 1 && first.starts_with('#') || first.starts_with("//")
}

/// Transposes a small table that has one task per column, as in textbooks
/// (`Arrival Time | 0 | 1 | 2`).
fn transpose(text: &str, map: &ColumnMap) -> Option<String> {
    if text.len() >= HEAD_BYTES_MAX {
        return None;
    }

    Separator::ALL.into_iter().find_map(|separator| {
        let mut normalised = separator.normalise(text);
        if separator == Separator::SingleSpace {
            normalised = Cow::Owned(space_separated::attach_units_in_wide_rows(&normalised, 0));
        }
        let rows: Vec<_> = separator.records(&normalised).collect();
        let rows: Vec<_> =
            rows.iter().filter(|row| row.len() > 1 && !is_blank_or_divider(row)).collect();
        let columns =
            Columns::from_header(&rows.iter().filter_map(|row| row.get(0)).collect(), map);
        if !columns.has("length") || rows.len() < 2 {
            return None;
        }

        let width = rows.iter().map(|row| row.len()).max()?;
        let column = |index: usize| {
            rows.iter().map(|row| row.get(index).unwrap_or("")).collect::<Vec<_>>().join("\t")
        };
        Some((0..width).map(column).collect::<Vec<_>>().join("\n"))
    })
}

/// Returns the first separator that yields rows of several cells, with those rows.
fn cells(head: &str) -> Option<(Separator, Vec<StringRecord>)> {
    use Separator::{Comma, FixedWidth, MultipleSpaces, Pipe, Semicolon, SingleSpace, Tab};
    let attached = space_separated::attach_units_in_wide_rows(head, 0);
    let rows = |separator: Separator| {
        let normalised =
            separator.normalise(if separator == SingleSpace { &attached } else { head });
        let rows = separator.records(&normalised);
        let is_filled = |row: &StringRecord| row.iter().filter(|cell| !cell.is_empty()).count() > 1;
        let mut rows: Vec<_> = rows
            .filter(|row| !is_comment(row) && !is_blank_or_divider(row) && is_filled(row))
            .collect();
        // A title or row count is narrower than the table. A lone `#` is a heading only in a row of
        // full width.
        let width = rows.last().map_or(0, StringRecord::len);
        let is_above = |row: &&StringRecord| {
            if &row[0] == "#" { row.len() != width } else { row.len() < width }
        };
        let above = rows.iter().take_while(is_above).count();
        if rows.len() - above > 1 && rows[above..].iter().all(|row| row.len() == width) {
            rows.drain(..above);
        }
        rows
    };
    let separators = [FixedWidth, Semicolon, Tab, Pipe, Comma, MultipleSpaces, SingleSpace];
    separators
        .into_iter()
        .map(|separator| (separator, rows(separator)))
        .find(|(_, rows)| !rows.is_empty())
}

/// Builds the error for a text in which no row has a length heading.
fn no_header_error(head: &str, map: &ColumnMap) -> TableError {
    use Separator::{Comma, FixedWidth, MultipleSpaces, Pipe, Semicolon, SingleSpace, Tab};
    if !map.is_empty()
        && let Some((header, _)) = likely_header(head)
    {
        let unknown = map
            .entries()
            .filter_map(|(_, heading)| heading)
            .find(|heading| find_heading(heading, &header).is_none());
        let lower: Vec<_> = header.iter().map(str::to_ascii_lowercase).collect();
        let names: Vec<_> = lower.iter().map(String::as_str).collect();
        return match unknown {
            Some(heading) => missing_error(
                &switchyard_base::hint::truncate_for_message(heading),
                &header,
                &switchyard_base::hint::spelling_hint(heading, &names),
            )
            .into(),
            None => missing_column("length", &header, ""),
        };
    }

    let Some((separator, rows)) = cells(head) else {
        return ScenarioError::without_position(phrase!(
            "there is no table here: expected a row that names its columns, such as \
             name,arrival,length",
            "这里没有表格：应有一行列名，如 name,arrival,length"
        ))
        .into();
    };
    let first = &rows[0];
    if !first.iter().any(is_number) {
        const SACCT: Phrase = phrase!(
            "; sacct prints it with --format=JobID,Submit,Start,Elapsed,AllocCPUS,Timelimit",
            "；运行 sacct 时请加上 --format=JobID,Submit,Start,Elapsed,AllocCPUS,Timelimit"
        );
        let sacct_hint = || first.iter().any(|cell| cell == "AllocCPUS").then(|| SACCT.to_string());
        return missing_column(
            "length",
            first,
            &did_you_mean("length", first).or_else(sacct_hint).unwrap_or_default(),
        );
    }

    let delimiter = match separator {
        Comma => ",",
        Semicolon => ";",
        Pipe => " | ",
        Tab => "\t",
        FixedWidth | MultipleSpaces | SingleSpace => "  ",
    };
    let line = first.position().map_or(1, |position| position.line() as u32);
    let names = guess_columns(&rows).join(delimiter);
    let message = message!(
        "the header row is missing: put a line that names the columns above this one, such \
         as\n{names}",
        "缺少表头：请在这一行上面加一行列名，例如\n{names}"
    );
    ScenarioError { line, column: 1, path: String::new(), message }.into()
}

fn is_number(cell: &str) -> bool {
    NumberFormat::UNDETECTED.finalise().is_time(cell)
}

/// Guesses column names for rows that have no header.
fn guess_columns(rows: &[StringRecord]) -> Vec<&'static str> {
    let width = rows[0].len();
    let is_text = |index: usize| {
        rows.iter()
            .any(|row| row.get(index).is_some_and(|cell| !cell.is_empty() && !is_number(cell)))
    };
    let is_numbered =
        rows.iter().zip(1..).all(|(row, number)| row.get(0) == Some(number.to_string().as_str()));
    let is_name = is_text(0) || is_numbered && width > 2;
    let numbers = (usize::from(is_name)..width).filter(|index| !is_text(*index)).count();
    let mut numeric = if numbers == 1 {
        vec!["length"]
    } else {
        vec!["arrival", "length", "priority", "deadline"]
    }
    .into_iter();
    let mut texts = ["class", "user"].into_iter();
    let name = |index: usize| match index {
        0 if is_name => "name",
        _ if is_text(index) => texts.next().unwrap_or("note"),
        _ => numeric.next().unwrap_or("other"),
    };
    (0..width).map(name).collect()
}

fn missing_column(column: &'static str, header: &StringRecord, hint: &str) -> TableError {
    TableError { error: missing_error(column, header, hint), unmatched_column: Some(column) }
}

fn missing_error(column: &str, header: &StringRecord, hint: &str) -> ScenarioError {
    let names: Vec<_> = header
        .iter()
        .filter(|cell| !cell.is_empty())
        .take(LISTED_HEADINGS_MAX)
        .map(switchyard_base::hint::truncate_for_message)
        .collect();
    let line = header.position().map_or(1, |position| position.line() as u32);
    let message = message!(
        "the column {column:?} is missing: the header names {}{hint}",
        "缺少列“{column}”：表头中有 {}{hint}",
        names.join(", ")
    );
    ScenarioError { line, column: 1, path: String::new(), message }
}
