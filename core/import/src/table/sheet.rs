//! Detection of a table's separator and header row.
//!
//! The header is the first row that names an arrival and a length with some separator; titles and comments may stand above
//! it. A table may come from a file, a spreadsheet's clipboard (tabs), Markdown (pipes), a page (gaps) or `sacct`.

use super::blanks;
use super::columns::{Columns, did_you_mean, find};
use super::error::TableError;
use super::map::ColumnMap;
use super::number::NumberFormat;
use super::slurm;
use csv::{Reader, ReaderBuilder, StringRecord, Trim};
use std::borrow::Cow;
use switchyard_scenario::ScenarioError;

/// How many lines may hold the header.
pub(super) const HEAD_LINES_MAX: usize = 60;

/// What stands between the cells of a row.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Separator {
    Comma,
    Semicolon,
    Tab,
    Pipe,
    /// Nothing: the columns have the fixed widths of a rule below the header.
    FixedWidth,
    /// Two blanks or more.
    Gap,
    Blank,
}

impl Separator {
    const ALL: [Self; 7] =
        [Self::Comma, Self::Semicolon, Self::Tab, Self::Pipe, Self::FixedWidth, Self::Gap, Self::Blank];

    fn byte(self) -> u8 {
        match self {
            Self::Comma => b',',
            Self::Semicolon => b';',
            Self::Pipe => b'|',
            Self::Tab | Self::FixedWidth | Self::Gap | Self::Blank => b'\t',
        }
    }

    /// The text with one byte between two cells, its lines where they were.
    fn normalise(self, text: &str) -> Cow<'_, str> {
        let each = |line: fn(&str) -> String| Cow::Owned(text.lines().map(line).collect::<Vec<_>>().join("\n"));
        match self {
            // As Chinese keyboards write it.
            Self::Comma if text.contains('，') && !text.contains(',') => Cow::Owned(text.replace('，', ",")),
            Self::Comma | Self::Semicolon | Self::Tab => Cow::Borrowed(text),
            Self::FixedWidth => Cow::Owned(slurm::fixed_width_to_tabs(text).unwrap_or_default()),
            // Without a frame, a row that begins with a bar begins with an empty cell.
            Self::Pipe if !text.lines().find(|line| line.contains('|')).is_some_and(is_framed) => {
                each(|line| line.trim_end().strip_suffix('|').unwrap_or(line).to_owned())
            }
            Self::Pipe => each(|line| {
                let line = line.trim();
                let line = line.strip_prefix('|').unwrap_or(line);
                line.strip_suffix('|').unwrap_or(line).to_owned()
            }),
            Self::Gap => each(|line| {
                let cells = line.trim().split("  ").map(str::trim).filter(|cell| !cell.is_empty());
                cells.collect::<Vec<_>>().join("\t")
            }),
            Self::Blank => each(blanks::to_tabs),
        }
    }

    fn reader(self, prepared: &str) -> Reader<&[u8]> {
        let mut builder = ReaderBuilder::new();
        builder.delimiter(self.byte()).has_headers(false).flexible(true).trim(Trim::All);
        builder.from_reader(prepared.as_bytes())
    }
}

fn is_framed(line: &str) -> bool {
    line.trim_start().starts_with('|')
}

/// A table in a text.
pub(super) struct Sheet<'t> {
    text: Cow<'t, str>,
    pub separator: Separator,
    /// The place of the header among the rows.
    header_index: usize,
    pub header: StringRecord,
    pub columns: Columns,
}

impl<'t> Sheet<'t> {
    /// # Errors
    /// Which column is missing; or that there is no header, and what it would be.
    pub fn find(text: &'t str, map: &ColumnMap) -> Result<Self, TableError> {
        if let Some(found) = header(head(text), map) {
            return Self::new(found.0.normalise(text), found);
        }
        let turned = transpose(text, map).and_then(|turned| Some((header(head(&turned), map)?, turned)));
        let (found, turned) = turned.ok_or_else(|| no_header_error(head(text), map))?;
        Self::new(Cow::Owned(found.0.normalise(&turned).into_owned()), found)
    }

    fn new(text: Cow<'t, str>, (separator, header_index, header, columns): Found) -> Result<Self, TableError> {
        if !columns.has("arrival")
            && !columns.is_mapped("arrival")
            && let Some(hint) = did_you_mean("arrival", &header)
        {
            return Err(missing_column("arrival", &header, &hint));
        }
        let text = match separator {
            Separator::Gap | Separator::Blank => Cow::Owned(blanks::attach_spare_units(&text, columns.width)),
            _ => text,
        };
        Ok(Self { text, separator, header_index, header, columns })
    }

    /// The rows above the header, and those below it.
    pub fn rows(&self) -> (Vec<StringRecord>, impl Iterator<Item = Result<StringRecord, csv::Error>>) {
        let mut rows = self.separator.reader(&self.text).into_records();
        let above = rows.by_ref().take(self.header_index).filter_map(Result::ok).collect();
        rows.next();
        (above, rows)
    }
}

/// The rows of a table of anything, each with its line. The separator is the one under which `rank` gives the first rows the
/// highest value; `None` when that is 0.
pub fn records(text: &str, rank: impl Fn(&[(usize, Vec<String>)]) -> usize) -> Option<Vec<(usize, Vec<String>)>> {
    // A quote that is never closed would take all rows below into its cell.
    let text = if text.matches('"').count() % 2 == 1 { Cow::Owned(text.replace('"', "")) } else { Cow::Borrowed(text) };
    let rows = |separator: Separator, text: &str| -> Vec<_> {
        let prepared = separator.normalise(text);
        let mut line = 1;
        let mut counted = 0;
        let numbered = |row: StringRecord| {
            let from = row.position().map_or(counted, |position| position.byte() as usize);
            let start = prepared.len() - prepared[from..].trim_start_matches(['\r', '\n']).len();
            line += prepared[counted..start].matches('\n').count();
            counted = start;
            (!is_rule(&row)).then(|| (line, row.iter().map(str::to_owned).collect()))
        };
        separator.reader(&prepared).into_records().filter_map(Result::ok).filter_map(numbered).collect()
    };
    let ranked = [Separator::Pipe, Separator::Comma, Separator::Semicolon, Separator::Tab]
        .map(|separator| (rank(&rows(separator, head(&text))), separator));
    let (best, separator) = ranked.into_iter().max_by_key(|(rank, _)| *rank)?;
    (best > 0).then(|| rows(separator, &text))
}

/// Returns how many columns of `text` are read as those of tasks, or 0 if it has no such header.
pub fn known_column_count(text: &str, map: &ColumnMap) -> usize {
    let count = |sheet: Sheet| (0..sheet.header.len()).filter(|index| sheet.columns.reads_column(*index)).count();
    Sheet::find(head(text), map).map_or(0, count)
}

/// True for a text with a header that names an arrival and a length. Cells that only blanks separate could be prose.
pub(crate) fn is_table(text: &str, with_blanks: bool) -> bool {
    let is_header = |columns: &Columns, commented: bool| !commented && columns.has("arrival") && columns.has_length();
    let found = find_header(head(text), &ColumnMap::default(), is_header);
    found.is_some_and(|(separator, ..)| with_blanks || !matches!(separator, Separator::Gap | Separator::Blank))
}

/// True for rows of equal width with numbers in them, under any header or none: what is wrong with such a text is best told of
/// a table. Words that only blanks separate could be prose, unless one names a column or rows of numbers follow.
pub(crate) fn resembles_table(text: &str) -> bool {
    let head = head(text);
    let is_yaml = |line: &str| line.contains(": ") || line.ends_with(':') || line.starts_with(['{', '[']);
    let lines = head.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with('#'));
    let figures = lines.clone().filter(|line| line.contains(|letter: char| letter.is_ascii_digit())).count();
    if lines.clone().any(is_yaml) || 3 * figures < lines.count() {
        return false;
    }
    let numbers = |row: &StringRecord| row.iter().filter(|cell| is_number(cell)).count();
    let map = ColumnMap::default();
    if find_header(head, &map, |columns, commented| !commented && columns.has_length() && columns.width > 1).is_some() {
        return true;
    }
    let Some((separator, rows)) = cells(head) else { return false };
    let first = &rows[0];
    let rest = &rows[1..];
    let columns = Columns::of(first, &map);
    let may_be_prose = separator == Separator::Blank && (rest.len() < 2 || numbers(&rest[0]) < 2);
    let is_header = || !may_be_prose || (0..first.len()).any(|place| columns.reads_column(place));
    // The end of the head may cut its last row.
    rest.iter().take(HEAD_LINES_MAX / 2).all(|row| numbers(row) > 0 && row.len() == first.len())
        && if rest.is_empty() { numbers(first) > 1 } else { numbers(first) > 0 || is_header() }
}

pub(super) fn head(text: &str) -> &str {
    let mut most = text.len().min(HEAD_LINES_MAX * 1_000);
    while !text.is_char_boundary(most) {
        most -= 1;
    }
    let end = text[..most].match_indices('\n').nth(HEAD_LINES_MAX).map_or(most, |(end, _)| end);
    &text[..end]
}

type Found = (Separator, usize, StringRecord, Columns);

/// The row that names a length, and an arrival if any row does.
fn header(head: &str, map: &ColumnMap) -> Option<Found> {
    let sure = |columns: &Columns, _: bool| columns.has("arrival") && columns.has_length();
    find_header(head, map, |columns, commented| !commented && sure(columns, commented))
        .or_else(|| find_header(head, map, sure))
        // All arrive together.
        .or_else(|| {
            find_header(head, map, |columns, commented| !commented && columns.has("length") && !columns.is_transposed)
        })
}

/// The row that is the header if the text has one, whether or not its names are known, and the first row below it.
pub(super) fn likely_header(head: &str) -> Option<(StringRecord, StringRecord)> {
    let known = header(head, &ColumnMap::default()).map(|(separator, above, ..)| {
        let prepared = separator.normalise(head);
        let rows = separator.reader(&prepared).into_records().filter_map(Result::ok);
        rows.skip(above).filter(|row| !is_rule(row)).take(2).collect()
    });
    let mut rows = known.or_else(|| Some(cells(head)?.1))?.into_iter();
    let header = rows.next()?;
    let first = rows.next()?;
    (!header.iter().any(is_number) && first.iter().any(is_number)).then_some((header, first))
}

/// The first row whose columns, and whether it is a comment, are as they should be for a header.
fn find_header(head: &str, map: &ColumnMap, is_header: impl Fn(&Columns, bool) -> bool) -> Option<Found> {
    Separator::ALL.into_iter().find_map(|separator| {
        let prepared = separator.normalise(head);
        let rows = separator.reader(&prepared).into_records().filter_map(Result::ok).enumerate();
        let mut named = rows.map(|(place, row)| (separator, place, Columns::of(&row, map), row));
        let found = named.find(|(.., columns, row)| !columns.is_incomplete && is_header(columns, is_comment(row)));
        found.map(|(separator, place, columns, row)| (separator, place, row, columns))
    })
}

/// True for empty rows and for lines drawn between rows.
pub(super) fn is_rule(row: &StringRecord) -> bool {
    row.iter().all(|cell| cell.bytes().all(|byte| b"-=:+ ".contains(&byte)))
}

/// True when a row begins with a comment's sign that is not the name of a column.
pub(super) fn is_comment(row: &StringRecord) -> bool {
    let first = row.get(0).unwrap_or_default();
    first.len() > 1 && first.starts_with('#') || first.starts_with("//")
}

/// A small table whose rows are columns, as books print them (`Arrival Time | 0 | 1 | 2`), the usual way round.
fn transpose(text: &str, map: &ColumnMap) -> Option<String> {
    Separator::ALL.into_iter().filter(|_| text.len() < HEAD_LINES_MAX * 1_000).find_map(|separator| {
        let mut prepared = separator.normalise(text);
        if separator == Separator::Blank {
            prepared = Cow::Owned(blanks::attach_spare_units(&prepared, 0));
        }
        let rows: Vec<_> = separator.reader(&prepared).into_records().filter_map(Result::ok).collect();
        let rows: Vec<_> = rows.iter().filter(|row| row.len() > 1 && !is_rule(row)).collect();
        let columns = Columns::of(&rows.iter().filter_map(|row| row.get(0)).collect(), map);
        let width = rows.iter().map(|row| row.len()).max().filter(|_| columns.has("length") && rows.len() > 1)?;
        let column = |place: usize| rows.iter().map(|row| row.get(place).unwrap_or("")).collect::<Vec<_>>().join("\t");
        Some((0..width).map(column).collect::<Vec<_>>().join("\n"))
    })
}

/// The rows of several cells, by the first separator that gives some.
fn cells(head: &str) -> Option<(Separator, Vec<StringRecord>)> {
    use Separator::{Blank, Comma, FixedWidth, Gap, Pipe, Semicolon, Tab};
    let attached = blanks::attach_spare_units(head, 0);
    let rows = |separator: Separator| {
        let prepared = separator.normalise(if separator == Blank { &attached } else { head });
        let rows = separator.reader(&prepared).into_records().filter_map(Result::ok);
        let is_filled = |row: &StringRecord| row.iter().filter(|cell| !cell.is_empty()).count() > 1;
        let mut rows: Vec<_> = rows.filter(|row| !is_comment(row) && !is_rule(row) && is_filled(row)).collect();
        // A title or the number of rows is narrower than the table. A lone `#` is a heading only in a row as wide as that.
        let width = rows.last().map_or(0, StringRecord::len);
        let is_above = |row: &&StringRecord| if &row[0] == "#" { row.len() != width } else { row.len() < width };
        let above = rows.iter().take_while(is_above).count();
        if rows.len() - above > 1 && rows[above..].iter().all(|row| row.len() == width) {
            rows.drain(..above);
        }
        rows
    };
    let tried = [FixedWidth, Semicolon, Tab, Pipe, Comma, Gap, Blank];
    tried.into_iter().map(|separator| (separator, rows(separator))).find(|(_, rows)| !rows.is_empty())
}

/// What is wrong with a text in which no row names a length.
fn no_header_error(head: &str, map: &ColumnMap) -> TableError {
    use Separator::{Blank, Comma, FixedWidth, Gap, Pipe, Semicolon, Tab};
    if let Some((header, _)) = likely_header(head).filter(|_| !map.is_empty()) {
        let unknown = map.entries().filter_map(|(_, heading)| heading).find(|heading| find(heading, &header).is_none());
        let lower: Vec<_> = header.iter().map(str::to_ascii_lowercase).collect();
        let names: Vec<_> = lower.iter().map(String::as_str).collect();
        return match unknown {
            Some(heading) => missing_error(
                &switchyard_base::hint::short(heading),
                &header,
                &switchyard_base::hint::hint(heading, &names),
            )
            .into(),
            None => missing_column("length", &header, ""),
        };
    }
    let Some((separator, rows)) = cells(head) else {
        return ScenarioError::without_position(
            "there is no table here: expected a row that names its columns, such as name,arrival,length",
        )
        .into();
    };
    let first = &rows[0];
    if !first.iter().any(is_number) {
        const SACCT: &str = "; sacct prints it with --format=JobID,Submit,Elapsed,AllocCPUS,Timelimit";
        let of_sacct = || first.iter().any(|cell| cell == "AllocCPUS").then(|| SACCT.to_owned());
        return missing_column("length", first, &did_you_mean("length", first).or_else(of_sacct).unwrap_or_default());
    }
    let between = match separator {
        Comma => ",",
        Semicolon => ";",
        Pipe => " | ",
        Tab => "\t",
        FixedWidth | Gap | Blank => "  ",
    };
    let line = first.position().map_or(1, |position| position.line() as u32);
    let names = guess_columns(&rows).join(between);
    let message =
        format!("the header row is missing: put a line that names the columns above this one, such as\n{names}");
    ScenarioError { line, column: 1, path: String::new(), message }.into()
}

fn is_number(cell: &str) -> bool {
    NumberFormat::UNCLEAR.settled().is_time(cell)
}

/// What the columns of rows without a header most likely are.
fn guess_columns(rows: &[StringRecord]) -> Vec<&'static str> {
    let width = rows[0].len();
    let is_text =
        |place: usize| rows.iter().any(|row| row.get(place).is_some_and(|cell| !cell.is_empty() && !is_number(cell)));
    let counts = rows.iter().zip(1..).all(|(row, number)| row.get(0) == Some(number.to_string().as_str()));
    let is_name = is_text(0) || counts && width > 2;
    let numbers = (usize::from(is_name)..width).filter(|place| !is_text(*place)).count();
    let mut numeric =
        if numbers == 1 { vec!["length"] } else { vec!["arrival", "length", "priority", "deadline"] }.into_iter();
    let mut texts = ["class", "user"].into_iter();
    let name = |place: usize| match place {
        0 if is_name => "name",
        _ if is_text(place) => texts.next().unwrap_or("note"),
        _ => numeric.next().unwrap_or("other"),
    };
    (0..width).map(name).collect()
}

fn missing_column(column: &'static str, header: &StringRecord, hint: &str) -> TableError {
    TableError { error: missing_error(column, header, hint), unmatched_column: Some(column) }
}

fn missing_error(column: &str, header: &StringRecord, hint: &str) -> ScenarioError {
    let names: Vec<_> =
        header.iter().filter(|cell| !cell.is_empty()).take(20).map(switchyard_base::hint::short).collect();
    let line = header.position().map_or(1, |position| position.line() as u32);
    let message = format!("the column {column:?} is missing: the header names {}{hint}", names.join(", "));
    ScenarioError { line, column: 1, path: String::new(), message }
}
