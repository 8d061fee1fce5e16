//! The columns of a header (`names.rs`): in any case, with blanks, underscores or hyphens between the words, and with a unit
//! in brackets or behind the name.

use super::bursts::{self, BurstColumn};
use super::map::ColumnMap;
use super::names::{AFFIXES, FOREIGN_NAMES, KNOWN_COLUMNS, RESULTS, SYMBOLS, fold_letter};
use super::number::{NumberFormat, size_unit, time_unit};
use csv::StringRecord;
use switchyard_base::hint::short;

/// What the head of a column says: its names without what stands between their words, and the unit of its numbers.
pub(super) struct Heading {
    pub word: String,
    /// What stands in brackets behind them, without `in`.
    pub unit: String,
}

impl Heading {
    pub fn of(cell: &str) -> Self {
        let cell = cell.trim_start_matches('#').trim();
        let cell = if cell.is_empty() { "#" } else { cell };
        let (name, bracket) = match cell.split_once(['(', '[', '（']) {
            Some((name, rest)) if !name.trim().is_empty() => (name, rest.trim_end_matches([')', ']', '）', ' ', ':'])),
            _ => (cell, ""),
        };
        // A tab would be between two columns.
        let between = |letter: &char| (*letter == '\t' || !letter.is_whitespace()) && !"_-.*`:/'’的".contains(*letter);
        let word: String = name.to_lowercase().chars().filter(between).map(fold_letter).collect();
        let bracket = bracket.trim().to_lowercase();
        let word = if bracket.starts_with("abs") && word == "deadline" { word + "absolute" } else { word };
        let unit = ["in ", "en ", "em ", "单位：", "单位:"].iter().find_map(|before| bracket.strip_prefix(before));
        Self { word, unit: unit.unwrap_or(&bracket).trim().to_owned() }
    }

    /// The place among [`KNOWN_COLUMNS`] of what this names, how sure that is (less is surer), and seconds or megabytes in one of
    /// its numbers.
    fn known_column(&self) -> Option<(usize, usize, Option<f64>)> {
        if let Some((column, rank)) = column_by_name(&self.word) {
            return Some((column, rank, unit_of(column, &self.unit)));
        }
        // `burst_ms`
        let cut = |(at, _): (usize, char)| {
            time_unit(&self.word[at..]).or(size_unit(&self.word[at..]))?;
            let (column, rank) = column_by_name(&self.word[..at])?;
            Some((column, rank, Some(unit_of(column, &self.word[at..])?)))
        };
        self.word.char_indices().skip(2).take(WORD_MAX).find_map(cut)
    }

    pub fn is_result(&self) -> bool {
        RESULTS.contains(&self.word.as_str())
    }
}

/// More letters than any name has.
const WORD_MAX: usize = 40;

/// The place among [`KNOWN_COLUMNS`] of the column with this name, and how sure that is: a name with an affix is the least sure.
pub(super) fn column_by_name(word: &str) -> Option<(usize, usize)> {
    let find = |word: &str| {
        let rank = |names: &[&str]| names.iter().position(|name| *name == word);
        let further = || FOREIGN_NAMES.iter().find_map(|(column, names)| Some((rank(names)? + 50, index_of(column)?)));
        let known = KNOWN_COLUMNS.iter().enumerate().find_map(|(column, (_, names))| Some((column, rank(names)?)));
        known.or_else(|| further().map(|(rank, column)| (column, rank)))
    };
    let affixed = |[before, behind, columns]: &[&[&str]; 3]| {
        let mut stems = vec![word];
        // Chinese has several at once, in this order: `作业所需CPU执行时间`.
        for affix in *before {
            for index in 0..stems.len() {
                stems.extend(stems[index].strip_prefix(affix));
            }
        }
        let cut = stems.iter().flat_map(|stem| behind.iter().filter_map(|affix| stem.strip_suffix(affix)));
        stems[1..]
            .iter()
            .copied()
            .chain(cut)
            .filter_map(find)
            .find(|(column, _)| columns.contains(&KNOWN_COLUMNS[*column].0))
    };
    find(word).or_else(|| AFFIXES.iter().find_map(affixed).map(|(column, rank)| (column, rank + 100)))
}

fn index_of(column: &str) -> Option<usize> {
    KNOWN_COLUMNS.iter().position(|(known, _)| *known == column)
}

/// The unit that any heading names for a column: in brackets, or as the last of its words.
fn unit_in(heading: &str, column: usize) -> Option<f64> {
    let last = || heading.rsplit_once([' ', '_', '-', '/']).and_then(|(_, last)| unit_of(column, &last.to_lowercase()));
    unit_of(column, &Heading::of(heading).unit).or_else(last)
}

/// What a unit is in seconds or megabytes, for a column that has such numbers.
fn unit_of(column: usize, word: &str) -> Option<f64> {
    match KNOWN_COLUMNS[column].0 {
        "arrival" | "length" | "deadline" | "estimate" | "period" | "io_every" | "io_length" => time_unit(word),
        "start" | "end" | "time" | "walltime" | "phase" | "due" => time_unit(word),
        "memory" | "disk" => size_unit(word),
        _ => None,
    }
}

/// Where each known column stands in a row.
#[derive(Clone, Debug, Default)]
pub(super) struct Columns {
    /// By the place among [`KNOWN_COLUMNS`]: the place in a row, and what one of its numbers is in seconds or megabytes.
    positions: [Option<(usize, f64)>; KNOWN_COLUMNS.len()],
    /// Those of a table with a column for each burst.
    pub bursts: Vec<BurstColumn>,
    /// How many columns the header has, those without a name included.
    pub width: usize,
    /// True when numbers follow the first name: then this is a row of a table whose rows are columns.
    pub is_transposed: bool,
    /// True when the row lacks a heading that the user names.
    pub is_incomplete: bool,
    /// By the place among [`KNOWN_COLUMNS`]: whether the user says where the column is, or that there is none.
    is_mapped: [bool; KNOWN_COLUMNS.len()],
    /// The places in a row of the columns whose unit is written out.
    with_unit: Vec<usize>,
    /// Notes on the headings whose reading is a guess.
    pub notes: Vec<String>,
}

impl Columns {
    /// Which columns a row names, when it is taken for the header.
    pub fn of(row: &StringRecord, map: &ColumnMap) -> Self {
        let mut columns = Self::mapped(row, map);
        let mut ranks = [usize::MAX; KNOWN_COLUMNS.len()];
        let mut symbols = [None; SYMBOLS.len()];
        let mut lettered = Vec::new();
        if !columns.is_mapped("length") {
            columns.bursts = bursts::columns(row);
        }
        if !columns.bursts.is_empty() {
            columns.use_first_burst_as_length();
            ranks[index_of("length").unwrap_or_default()] = 0;
        }
        let is_digit = |letter: char| letter.is_ascii_digit();
        for (place, cell) in row.iter().enumerate() {
            if cell.trim().is_empty() || columns.reads_column(place) {
                continue;
            }
            columns.is_transposed |=
                place > 0 && if map.is_empty() { cell.contains(is_digit) } else { cell.starts_with(is_digit) };
            let head = Heading::of(cell);
            lettered.extend((head.unit == "d").then_some(place));
            let letter = head.word.strip_suffix('i').unwrap_or(&head.word);
            if let Some(symbol) = SYMBOLS.iter().position(|(_, letters)| letters.contains(&letter)) {
                symbols[symbol] = Some((place, time_unit(&head.unit).unwrap_or(1.0)));
                columns.with_unit.extend(time_unit(&head.unit).map(|_| place));
            }
            let known =
                head.known_column().filter(|(column, rank, _)| *rank < ranks[*column] && !columns.is_mapped[*column]);
            if let Some((column, rank, unit)) = known {
                ranks[column] = rank;
                columns.with_unit.extend(unit.map(|_| place));
                columns.positions[column] = Some((place, unit.unwrap_or(1.0)));
            }
        }
        // In `Deadline (D)` the letter is a symbol, unless lengths are in days too.
        if let Some((place, _)) = columns.position_of("deadline").filter(|(place, _)| lettered.contains(place))
            && columns.position_of("length").is_none_or(|(place, _)| !lettered.contains(&place))
        {
            columns.set_position("deadline", Some((place, 1.0)));
        }
        if !columns.has("length") && symbols[0].is_some() && (symbols[1].is_some() || columns.has("period")) {
            for ((column, _), place) in SYMBOLS.into_iter().zip(symbols) {
                columns.set_unless_mapped(column, columns.position_of(column).or(place));
            }
        }
        columns.apply_fallbacks();
        columns
    }

    /// The columns that the user names.
    fn mapped(row: &StringRecord, map: &ColumnMap) -> Self {
        let mut columns = Self { width: row.len(), ..Self::default() };
        for (column, heading) in map.entries() {
            let place = heading.and_then(|heading| find(heading, row));
            let unit =
                heading.zip(place).and_then(|(heading, index)| columns.mapped_unit(column, heading, &row[index]));
            columns.is_incomplete |= heading.is_some() && place.is_none();
            columns.is_mapped[column] = true;
            columns.positions[column] = place.map(|place| (place, unit.unwrap_or(1.0)));
            columns.with_unit.extend(unit.and(place));
        }
        columns
    }

    /// Returns the unit of a column that the user calls `requested` and the file calls `heading`. The user's unit wins.
    fn mapped_unit(&mut self, column: usize, requested: &str, heading: &str) -> Option<f64> {
        let file_unit = unit_in(heading, column);
        let word = Heading::of(requested).unit;
        if word.is_empty() || word == Heading::of(heading).unit {
            return file_unit;
        }
        let unit = unit_of(column, &word);
        let word = short(&word);
        let heading = short(heading);
        if unit.is_none() {
            self.notes.push(format!("{word:?} is no unit for the column {heading:?}, and is ignored"));
        } else if file_unit.is_some() && file_unit != unit {
            self.notes
                .push(format!("the column {heading:?} is read in {word}, although its heading names another unit"));
        }
        unit.or(file_unit)
    }

    fn use_first_burst_as_length(&mut self) {
        if let Some(&BurstColumn { index, unit, .. }) = self.bursts.iter().find(|burst| burst.is_cpu()) {
            self.set_position("length", Some((index, unit.unwrap_or(1.0))));
            self.with_unit.extend(unit.map(|_| index));
        }
    }

    /// Decides from `rows` whether CPU columns with unlike headings are all bursts or include a total, and notes the result.
    pub fn resolve_total(&mut self, header: &StringRecord, rows: &[StringRecord], format: NumberFormat) {
        if bursts::has_alike_cpu_headings(&self.bursts) {
            return;
        }
        let total = bursts::find_total(&self.bursts, rows, format).map(|index| self.bursts.remove(index));
        self.use_first_burst_as_length();
        let [first, .., last] = &self.bursts[..] else { return };
        let first = short(&header[first.index]);
        let last = short(&header[last.index]);
        self.notes.push(match total.map(|total| short(&header[total.index])) {
            Some(total) => format!(
                "the columns from {first:?} to {last:?} are read as bursts in turn, and {total:?} as their total"
            ),
            None => format!(
                "the columns from {first:?} to {last:?} are read as bursts in turn: if one is a total, remove it"
            ),
        });
    }

    /// Lets columns stand in for those that are missing, and forgets those that others make needless.
    fn apply_fallbacks(&mut self) {
        for (column, others) in [("length", &["start", "end"][..]), ("deadline", &["due"]), ("arrival", &["phase"])] {
            if others.iter().all(|other| self.is_mapped(other) && self.has(other)) {
                self.set_unless_mapped(column, None);
            }
        }
        if self.has("arrival") || !self.has("period") {
            self.set_position("phase", None);
        }
        let arrival = ["arrival", "phase", "start", "time"].into_iter().find_map(|column| self.position_of(column));
        self.set_unless_mapped("arrival", arrival);
        self.set_position("time", None);
        // Wall time is what a job asked for, or else what it took.
        let column = if self.has_length() { "estimate" } else { "length" };
        self.set_unless_mapped(column, self.position_of(column).or(self.position_of("walltime")));
        self.set_position("walltime", None);
        if self.has("deadline") || self.is_mapped("deadline") && !self.is_mapped("due") {
            self.set_position("due", None);
        }
    }

    /// Takes the units of a row such as `,s,ms`; false for a row that has anything else in a column of times.
    pub fn take_units(&mut self, row: &StringRecord) -> bool {
        let mut places = self.positions;
        let mut with_unit = Vec::new();
        let word_at =
            |index: usize| row.get(index).unwrap_or_default().trim_matches(['(', ')', '[', ']']).to_lowercase();
        for (column, known) in places.iter_mut().enumerate() {
            let Some((place, each)) = known else { continue };
            let word = word_at(*place);
            match unit_of(column, &word) {
                Some(unit) => {
                    *each = unit;
                    with_unit.push(*place);
                }
                None if word.contains(|letter: char| letter.is_ascii_digit()) => return false,
                None => {}
            }
        }
        for burst in &mut self.bursts {
            if let Some(unit) = time_unit(&word_at(burst.index)) {
                burst.unit = Some(unit);
                with_unit.push(burst.index);
            }
        }
        self.positions = places;
        self.with_unit.extend(&with_unit);
        !with_unit.is_empty()
    }

    /// Says where a column stands and what one of its numbers is, or that there is none.
    pub fn set_position(&mut self, column: &str, place: Option<(usize, f64)>) {
        if let Some(known) = index_of(column) {
            self.positions[known] = place;
        }
    }

    /// The same, unless the user has said.
    pub fn set_unless_mapped(&mut self, column: &str, place: Option<(usize, f64)>) {
        if !self.is_mapped(column) {
            self.set_position(column, place);
        }
    }

    pub fn is_mapped(&self, column: &str) -> bool {
        index_of(column).is_some_and(|index| self.is_mapped[index])
    }

    /// True when the header, or a row of units, names a unit for the column at `place`.
    pub fn has_unit(&self, place: usize) -> bool {
        self.with_unit.contains(&place)
    }

    /// True when rows tell how long a task runs, if only by its start and its end.
    pub fn has_length(&self) -> bool {
        self.has("length") || self.has("start") && self.has("end") && !self.is_transposed
    }

    /// The place of a column in a row, and what one of its numbers is in seconds or megabytes.
    pub fn position_of(&self, column: &str) -> Option<(usize, f64)> {
        self.positions[index_of(column)?]
    }

    pub fn has(&self, column: &str) -> bool {
        self.position_of(column).is_some()
    }

    /// Column `place` of a table without names for its tasks is what they are called.
    pub fn set_name_column(&mut self, place: usize) {
        self.positions[3] = Some((place, 1.0));
        self.width = self.width.max(place + 1);
    }

    /// True when the column at `place` is read.
    pub fn reads_column(&self, place: usize) -> bool {
        self.positions.iter().flatten().any(|(index, _)| *index == place)
            || self.bursts.iter().any(|burst| burst.index == place)
    }
}

/// The place of a heading that the user names: as it is written, or else in any spelling and without its unit.
pub(super) fn find(heading: &str, header: &StringRecord) -> Option<usize> {
    let wanted = Heading::of(heading);
    let loosely = |needs_same_unit: bool| {
        let matches = |found: Heading| found.word == wanted.word && (!needs_same_unit || found.unit == wanted.unit);
        header.iter().position(|cell| !cell.is_empty() && matches(Heading::of(cell)))
    };
    header
        .iter()
        .position(|cell| cell == heading)
        .or_else(|| loosely(!wanted.unit.is_empty()))
        .or_else(|| loosely(false))
}

/// What a note says of a column that is not read.
pub(super) fn unused_note(cell: &str) -> String {
    let result = if Heading::of(cell).is_result() { ": the run computes it" } else { "" };
    format!("the column {:?} is not used{result}", short(cell))
}

/// `(did you mean ...?)` when one of these heads is a slip away from a name of `column`.
pub(super) fn did_you_mean(column: &str, header: &StringRecord) -> Option<String> {
    let (_, names) = KNOWN_COLUMNS.iter().find(|(known, _)| *known == column)?;
    // Short names are a slip away from anything.
    let long: Vec<_> = names.iter().copied().filter(|name| name.chars().count() > 4).collect();
    let unknown = header.iter().map(Heading::of).filter(|head| head.known_column().is_none());
    unknown.map(|head| switchyard_base::hint::hint(&head.word, &long)).find(|hint| !hint.is_empty())
}
