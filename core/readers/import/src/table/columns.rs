//! Matches headings to the known columns in `names.rs`. Matching ignores case, spaces, underscores
//! and hyphens, and allows a unit in brackets or after the name.

use super::bursts::{self, BurstColumn};
use super::map::ColumnMap;
use super::names::{
    AFFIXES, Affixes, COLUMN_SYMBOLS, FOREIGN_NAMES, KNOWN_COLUMNS, RESULT_HEADINGS,
    normalise_letter,
};
use super::number::{NumberFormat, size_unit, time_unit};
use csv::StringRecord;
use switchyard_base::hint::truncate_for_message;
use switchyard_text::{Message, message};

/// A normalised column heading: its name in lower case without word separators, and its unit.
pub(super) struct Heading {
    pub normalised_name: String,
    /// The text in brackets after the name, without a leading `in`.
    pub unit: String,
}

impl Heading {
    pub fn parse(cell: &str) -> Self {
        let cell = cell.trim_start_matches('#').trim();
        let cell = if cell.is_empty() { "#" } else { cell };
        let (name, bracket) = match cell.split_once(['(', '[', '（']) {
            Some((name, rest)) if !name.trim().is_empty() => {
                (name, rest.trim_end_matches([')', ']', '）', ' ', ':']))
            }
            _ => (cell, ""),
        };
        // Keep tabs, because they separate columns and not words.
        let is_significant =
            |ch: &char| (*ch == '\t' || !ch.is_whitespace()) && !"_-.*`:/'’的".contains(*ch);
        let word: String =
            name.to_lowercase().chars().filter(is_significant).map(normalise_letter).collect();
        let bracket = bracket.trim().to_lowercase();
        let word =
            if bracket.starts_with("abs") && word == "deadline" { word + "absolute" } else { word };
        let unit = ["in ", "en ", "em ", "单位：", "单位:"]
            .iter()
            .find_map(|prefix| bracket.strip_prefix(prefix));
        Self { normalised_name: word, unit: unit.unwrap_or(&bracket).trim().to_owned() }
    }

    /// Returns the matching column's index in [`KNOWN_COLUMNS`], the rank of the match (lower is
    /// more certain), and the heading's unit in seconds or megabytes.
    pub fn known_column(&self) -> Option<(usize, usize, Option<f64>)> {
        if let Some((column, rank)) = column_by_name(&self.normalised_name) {
            return Some((column, rank, unit_of(column, &self.unit)));
        }
        // Try a unit suffix, as in `burst_ms`.
        let split_unit_at = |(offset, _): (usize, char)| {
            time_unit(&self.normalised_name[offset..])
                .or(size_unit(&self.normalised_name[offset..]))?;
            let (column, rank) = column_by_name(&self.normalised_name[..offset])?;
            Some((column, rank, Some(unit_of(column, &self.normalised_name[offset..])?)))
        };
        self.normalised_name.char_indices().skip(2).take(WORD_MAX).find_map(split_unit_at)
    }

    /// Returns whether the column holds a result that the simulation computes itself.
    pub fn is_result_column(&self) -> bool {
        RESULT_HEADINGS.contains(&self.normalised_name.as_str())
    }
}

/// The beginnings of words in a heading's brackets that say nothing against the default unit.
const REMARKS: [&str; 8] = ["abs", "rel", "绝对", "相对", "date", "日期", "core", "count"];
/// An upper bound on the length of a column name, in characters.
const WORD_MAX: usize = 40;
/// The penalty added to the rank of a match in `FOREIGN_NAMES` (other languages and abbreviations).
const FOREIGN_PENALTY: usize = 50;
/// The penalty added to the rank of a match that needs an affix removed.
const AFFIX_PENALTY: usize = 100;
/// The index of the `id` column in `KNOWN_COLUMNS`.
const ID_COLUMN: usize = 3;

/// Returns the index in [`KNOWN_COLUMNS`] of the column named `word`, and the rank of the match.
/// Lower ranks are more certain, and names with an affix rank last.
pub(super) fn column_by_name(word: &str) -> Option<(usize, usize)> {
    let find = |word: &str| {
        let rank = |names: &[&str]| names.iter().position(|name| *name == word);
        let foreign = || {
            FOREIGN_NAMES.iter().find_map(|(column, names)| {
                Some((rank(names)? + FOREIGN_PENALTY, index_of(column)?))
            })
        };
        let direct = KNOWN_COLUMNS
            .iter()
            .enumerate()
            .find_map(|(column, (_, names))| Some((column, rank(names)?)));
        direct.or_else(|| foreign().map(|(rank, column)| (column, rank)))
    };

    let affixed = |Affixes { prefixes, suffixes, columns }: &Affixes| {
        let mut stems = vec![word];
        // Chinese headings can have several prefixes, in the listed order: `作业所需CPU执行时间`.
        for affix in *prefixes {
            for index in 0..stems.len() {
                stems.extend(stems[index].strip_prefix(affix));
            }
        }
        let without_suffix = stems
            .iter()
            .flat_map(|stem| suffixes.iter().filter_map(|affix| stem.strip_suffix(affix)));
        stems[1..]
            .iter()
            .copied()
            .chain(without_suffix)
            .filter_map(find)
            .find(|(column, _)| columns.contains(&KNOWN_COLUMNS[*column].0))
    };

    find(word).or_else(|| {
        AFFIXES.iter().find_map(affixed).map(|(column, rank)| (column, rank + AFFIX_PENALTY))
    })
}

fn index_of(column: &str) -> Option<usize> {
    KNOWN_COLUMNS.iter().position(|(name, _)| *name == column)
}

/// Returns the unit for `column` that `heading` gives in brackets or as its last word.
fn unit_in(heading: &str, column: usize) -> Option<f64> {
    let last = || {
        heading
            .rsplit_once([' ', '_', '-', '/'])
            .and_then(|(_, last)| unit_of(column, &last.to_lowercase()))
    };
    unit_of(column, &Heading::parse(heading).unit).or_else(last)
}

/// Returns the size of the unit `word` in seconds or megabytes, if `column` holds times or sizes.
fn unit_of(column: usize, word: &str) -> Option<f64> {
    let (name, _) = KNOWN_COLUMNS[column];
    match name {
        "arrival" | "length" | "deadline" | "estimate" | "period" | "io_every" | "io_length" => {
            time_unit(word)
        }
        "start" | "end" | "time" | "walltime" | "phase" | "due" => time_unit(word),
        "memory" | "disk" | "output" => size_unit(word),
        _ => None,
    }
}

/// Returns whether the numbers in `column` are times, sizes or processors.
fn has_quantities(column: usize) -> bool {
    let (name, _) = KNOWN_COLUMNS[column];
    name == "cpu" || ["s", "mb"].iter().any(|word| unit_of(column, word).is_some())
}

/// Returns whether `text` beside a heading may be meant as a unit, unlike the abbreviation in
/// `Burst Time (BT)` or the remark in `Deadline (relative)`.
fn may_be_unit(text: &str) -> bool {
    let word = Heading::parse(text).normalised_name;
    let stem = word.strip_suffix('i').unwrap_or(&word);
    let is_name = column_by_name(&word).is_some()
        || COLUMN_SYMBOLS.iter().any(|(_, spellings)| spellings.contains(&stem));
    !text.is_empty() && !is_name && !REMARKS.iter().any(|remark| word.starts_with(remark))
}

/// Returns the note for a `word` that stands where the unit of the column `heading` would.
fn unknown_unit_note(word: &str, heading: &str) -> Message {
    let word = truncate_for_message(word);
    let heading = truncate_for_message(heading);
    message!(
        "{word:?} is not a unit for the column {heading:?}, and is ignored",
        "“{word}”不是“{heading}”列可用的单位，已忽略"
    )
}

/// The position of each known column in a table's rows.
#[derive(Clone, Debug, Default)]
pub(super) struct Columns {
    /// The cell index and unit (in seconds or megabytes) of each column, indexed like
    /// [`KNOWN_COLUMNS`].
    positions: [Option<(usize, f64)>; KNOWN_COLUMNS.len()],
    /// The columns of CPU and I/O bursts, if the table has one column per burst.
    pub bursts: Vec<BurstColumn>,
    /// The number of columns in the header, including unnamed ones.
    pub width: usize,
    /// Whether numbers follow the first heading, which indicates a transposed table.
    pub is_transposed: bool,
    /// Whether the row lacks a heading that the user has mapped.
    pub lacks_mapped_heading: bool,
    /// Whether the user has mapped each column or declared it absent, indexed like
    /// [`KNOWN_COLUMNS`].
    is_mapped: [bool; KNOWN_COLUMNS.len()],
    /// The cell indices of the columns that have an explicit unit.
    with_unit: Vec<usize>,
    /// Whether the user has given a column a unit that the file does not name.
    pub has_requested_unit: bool,
    /// Notes on the headings whose interpretation is a guess.
    pub notes: Vec<Message>,
}

impl Columns {
    /// Detects the columns of `row`, treating it as the header.
    pub fn from_header(row: &StringRecord, map: &ColumnMap) -> Self {
        let mut columns = Self::mapped(row, map);
        let mut ranks = [usize::MAX; KNOWN_COLUMNS.len()];
        // The positions of columns headed by a letter from the literature on real-time scheduling.
        let mut symbols = [None; COLUMN_SYMBOLS.len()];
        let mut columns_with_unit_d = Vec::new();

        if !columns.is_mapped("length") {
            columns.bursts = bursts::find_columns(row);
        }
        if !columns.bursts.is_empty() {
            columns.use_first_burst_as_length();
            ranks[index_of("length").unwrap_or_default()] = 0;
        }

        let is_digit = |ch: char| ch.is_ascii_digit();
        for (index, cell) in row.iter().enumerate() {
            if cell.trim().is_empty() || columns.reads_column(index) {
                continue;
            }
            columns.is_transposed |= index > 0
                && if map.is_empty() {
                    cell.contains(is_digit)
                } else {
                    cell.starts_with(is_digit)
                };

            let heading = Heading::parse(cell);
            if heading.unit == "d" {
                columns_with_unit_d.push(index);
            }
            let stem =
                heading.normalised_name.strip_suffix('i').unwrap_or(&heading.normalised_name);
            if let Some(symbol) =
                COLUMN_SYMBOLS.iter().position(|(_, spellings)| spellings.contains(&stem))
            {
                symbols[symbol] = Some((index, time_unit(&heading.unit).unwrap_or(1.0)));
                if time_unit(&heading.unit).is_some() {
                    columns.with_unit.push(index);
                }
            }

            let matched = heading
                .known_column()
                .filter(|(column, rank, _)| *rank < ranks[*column] && !columns.is_mapped[*column]);
            if let Some((column, rank, unit)) = matched {
                ranks[column] = rank;
                if unit.is_some() {
                    columns.with_unit.push(index);
                }
                columns.positions[column] = Some((index, unit.unwrap_or(1.0)));
            }
        }

        // In `Deadline (D)` the letter is a symbol, unless lengths are in days too.
        if let Some((index, _)) =
            columns.position_of("deadline").filter(|(index, _)| columns_with_unit_d.contains(index))
            && columns
                .position_of("length")
                .is_none_or(|(index, _)| !columns_with_unit_d.contains(&index))
        {
            columns.set_position("deadline", Some((index, 1.0)));
        }

        // `symbols[0]` is the length and `symbols[1]` the period. Single letters count only in a
        // periodic task set.
        if !columns.has("length")
            && symbols[0].is_some()
            && (symbols[1].is_some() || columns.has("period"))
        {
            for ((column, _), position) in COLUMN_SYMBOLS.into_iter().zip(symbols) {
                columns.set_unless_mapped(column, columns.position_of(column).or(position));
            }
        }

        columns.apply_fallbacks();
        columns
    }

    /// Locates the columns that the user has mapped.
    fn mapped(row: &StringRecord, map: &ColumnMap) -> Self {
        let mut columns = Self { width: row.len(), ..Self::default() };
        for (column, heading) in map.entries() {
            let position = heading.and_then(|heading| find_heading(heading, row));
            let unit = heading
                .zip(position)
                .and_then(|(heading, index)| columns.mapped_unit(column, heading, &row[index]));
            columns.lacks_mapped_heading |= heading.is_some() && position.is_none();
            columns.is_mapped[column] = true;
            columns.positions[column] = position.map(|index| (index, unit.unwrap_or(1.0)));
            columns.with_unit.extend(unit.and(position));
        }
        columns
    }

    /// Returns the unit of a column that the user calls `requested` and the file calls `heading`.
    /// The user's unit wins.
    fn mapped_unit(&mut self, column: usize, requested: &str, heading: &str) -> Option<f64> {
        let file_unit = unit_in(heading, column);
        let word = Heading::parse(requested).unit;
        if word.is_empty() || word == Heading::parse(heading).unit {
            return file_unit;
        }
        let unit = unit_of(column, &word);
        self.has_requested_unit |= unit.is_some();
        if unit.is_none() {
            self.notes.push(unknown_unit_note(&word, heading));
        } else if file_unit.is_some() && file_unit != unit {
            let word = truncate_for_message(&word);
            let heading = truncate_for_message(heading);
            self.notes.push(message!(
                "the column {heading:?} is read in {word}, although its heading names another unit",
                "“{heading}”列按 {word} 读取，未采用列名中的单位"
            ));
        }
        unit.or(file_unit)
    }

    /// Returns the cell index and a note for each column of quantities whose heading has a unit
    /// that is not understood. The brackets of a burst column may name a device instead.
    pub fn unknown_units(&self, header: &StringRecord) -> Vec<(usize, Message)> {
        let mut unknown: Vec<(usize, Message)> = Vec::new();
        for (column, position) in self.positions.iter().enumerate() {
            let Some((index, _)) = *position else { continue };
            let cell = header.get(index).unwrap_or_default();
            let heading = Heading::parse(cell);
            if has_quantities(column)
                && !self.has_unit(index)
                && may_be_unit(&heading.unit)
                && self.bursts.iter().all(|burst| burst.index != index)
                && unknown.iter().all(|(noted, _)| *noted != index)
            {
                unknown.push((index, unknown_unit_note(&heading.unit, cell)));
            }
        }
        unknown
    }

    fn use_first_burst_as_length(&mut self) {
        if let Some(&BurstColumn { index, unit, .. }) =
            self.bursts.iter().find(|burst| burst.is_cpu())
        {
            self.set_position("length", Some((index, unit.unwrap_or(1.0))));
            self.with_unit.extend(unit.map(|_| index));
        }
    }

    /// Decides from `rows` whether CPU columns with unlike headings are all bursts or include a
    /// total, and notes the result.
    pub fn resolve_total(
        &mut self,
        header: &StringRecord,
        rows: &[StringRecord],
        format: NumberFormat,
    ) {
        if bursts::has_alike_cpu_headings(&self.bursts) {
            return;
        }
        let total =
            bursts::find_total(&self.bursts, rows, format).map(|index| self.bursts.remove(index));
        self.use_first_burst_as_length();
        let [first, .., last] = &self.bursts[..] else { return };
        let first = truncate_for_message(&header[first.index]);
        let last = truncate_for_message(&header[last.index]);
        self.notes.push(match total.map(|total| truncate_for_message(&header[total.index])) {
            Some(total) => message!(
                "the columns from {first:?} to {last:?} are read as bursts in turn, and {total:?} \
                 as their total",
                "从“{first}”到“{last}”的各列被当作依次进行的时间段，“{total}”被当作它们的总和"
            ),
            None => message!(
                "the columns from {first:?} to {last:?} are read as bursts in turn: if one is a \
                 total, remove it",
                "从“{first}”到“{last}”的各列被当作依次进行的时间段：如果其中一列是总和，请删去该列"
            ),
        });
    }

    /// Fills missing columns from their fallbacks, and drops redundant columns.
    fn apply_fallbacks(&mut self) {
        for (column, others) in
            [("length", &["start", "end"][..]), ("deadline", &["due"]), ("arrival", &["phase"])]
        {
            if others.iter().all(|other| self.is_mapped(other) && self.has(other)) {
                self.set_unless_mapped(column, None);
            }
        }
        if self.has("arrival") || !self.has("period") {
            self.set_position("phase", None);
        }
        let arrival = ["arrival", "phase", "start", "time"]
            .into_iter()
            .find_map(|column| self.position_of(column));
        self.set_unless_mapped("arrival", arrival);
        self.set_position("time", None);
        // Wall time is the requested time if the table also has a length, and otherwise the length.
        let column = if self.has_length() { "estimate" } else { "length" };
        self.set_unless_mapped(column, self.position_of(column).or(self.position_of("walltime")));
        self.set_position("walltime", None);
        if self.has("deadline") || self.is_mapped("deadline") && !self.is_mapped("due") {
            self.set_position("due", None);
        }
    }

    /// Applies a row of units such as `,s,ms`. Returns `false` if the row has no units, or has a
    /// number in a known column.
    pub fn apply_units_row(&mut self, header: &StringRecord, row: &StringRecord) -> bool {
        let mut notes = Vec::new();
        let mut positions = self.positions;
        let mut with_unit = Vec::new();
        let word_at = |index: usize| {
            row.get(index).unwrap_or_default().trim_matches(['(', ')', '[', ']']).to_lowercase()
        };
        for (column, position) in positions.iter_mut().enumerate() {
            let Some((index, column_unit)) = position else { continue };
            let word = word_at(*index);
            match unit_of(column, &word) {
                Some(unit) => {
                    *column_unit = unit;
                    with_unit.push(*index);
                }
                None if word.contains(|ch: char| ch.is_ascii_digit()) => return false,
                None if has_quantities(column)
                    && word.contains(char::is_alphabetic)
                    && may_be_unit(&word) =>
                {
                    notes.push(unknown_unit_note(&word, header.get(*index).unwrap_or_default()));
                }
                None => {}
            }
        }
        for burst in &mut self.bursts {
            if let Some(unit) = time_unit(&word_at(burst.index)) {
                burst.unit = Some(unit);
                with_unit.push(burst.index);
            }
        }
        self.positions = positions;
        self.with_unit.extend(&with_unit);
        if !with_unit.is_empty() {
            self.notes.extend(notes);
        }
        !with_unit.is_empty()
    }

    /// Sets the cell index and unit of `column`, or removes the column if `position` is `None`.
    pub fn set_position(&mut self, column: &str, position: Option<(usize, f64)>) {
        if let Some(index) = index_of(column) {
            self.positions[index] = position;
        }
    }

    /// Calls `set_position`, unless the user has mapped `column`.
    pub fn set_unless_mapped(&mut self, column: &str, position: Option<(usize, f64)>) {
        if !self.is_mapped(column) {
            self.set_position(column, position);
        }
    }

    pub fn is_mapped(&self, column: &str) -> bool {
        index_of(column).is_some_and(|index| self.is_mapped[index])
    }

    /// Returns whether the header or a row of units gives a unit for the cell at `index`.
    pub fn has_unit(&self, index: usize) -> bool {
        self.with_unit.contains(&index)
    }

    /// Returns the unit that the header or a row of units gives for the cell at `index`.
    pub fn unit_at(&self, index: usize) -> Option<f64> {
        if let Some(burst) = self.bursts.iter().find(|burst| burst.index == index) {
            return burst.unit;
        }
        let (_, unit) = self.positions.iter().flatten().find(|(other, _)| *other == index)?;
        self.has_unit(index).then_some(*unit)
    }

    /// Gives the times in the cell at `index` a `unit`, as if its heading named it.
    pub fn set_unit(&mut self, index: usize, unit: f64) {
        for position in self.positions.iter_mut().flatten().filter(|(other, _)| *other == index) {
            *position = (index, unit);
        }
        for burst in self.bursts.iter_mut().filter(|burst| burst.index == index) {
            burst.unit = Some(unit);
        }
        self.with_unit.push(index);
    }

    /// Returns whether the rows give each task's length, directly or as a start and an end.
    pub fn has_length(&self) -> bool {
        self.has("length") || self.has("start") && self.has("end") && !self.is_transposed
    }

    /// Returns the cell index of `column` and its unit in seconds or megabytes.
    pub fn position_of(&self, column: &str) -> Option<(usize, f64)> {
        self.positions[index_of(column)?]
    }

    pub fn has(&self, column: &str) -> bool {
        self.position_of(column).is_some()
    }

    /// Takes task names from the cell at `index`, for a table without a name column.
    pub fn set_name_column(&mut self, index: usize) {
        self.positions[ID_COLUMN] = Some((index, 1.0));
        self.width = self.width.max(index + 1);
    }

    /// Returns whether the cell at `index` belongs to a recognised column.
    pub fn reads_column(&self, index: usize) -> bool {
        self.positions.iter().flatten().any(|(position, _)| *position == index)
            || self.bursts.iter().any(|burst| burst.index == index)
    }
}

/// Returns the index of a user-supplied `heading` in `header`. Tries an exact match, then ignores
/// spelling, and finally the unit too.
pub(super) fn find_heading(heading: &str, header: &StringRecord) -> Option<usize> {
    let wanted = Heading::parse(heading);
    let loosely = |needs_same_unit: bool| {
        let matches = |found: Heading| {
            found.normalised_name == wanted.normalised_name
                && (!needs_same_unit || found.unit == wanted.unit)
        };
        header.iter().position(|cell| !cell.is_empty() && matches(Heading::parse(cell)))
    };
    header
        .iter()
        .position(|cell| cell == heading)
        .or_else(|| loosely(!wanted.unit.is_empty()))
        .or_else(|| loosely(false))
}

/// Returns the note for an unused column with the heading `cell`.
pub(super) fn unused_column_note(cell: &str) -> Message {
    message!("the column {:?} is not used", "列“{}”未使用", truncate_for_message(cell))
}

/// Returns a `(did you mean ...?)` hint if an unknown heading looks like a misspelt name of
/// `column`.
pub(super) fn did_you_mean(column: &str, header: &StringRecord) -> Option<String> {
    let (_, names) = KNOWN_COLUMNS.iter().find(|(name, _)| *name == column)?;
    // Short names are within one typo of almost anything.
    let long_names: Vec<_> =
        names.iter().copied().filter(|name| name.chars().count() > 4).collect();
    let unknown =
        header.iter().map(Heading::parse).filter(|heading| heading.known_column().is_none());
    unknown
        .map(|heading| {
            switchyard_base::hint::spelling_hint(&heading.normalised_name, &long_names).to_string()
        })
        .find(|hint| !hint.is_empty())
}
