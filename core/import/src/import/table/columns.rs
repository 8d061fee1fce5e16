//! The columns of a header (`names.rs`): in any case, with blanks, underscores or hyphens between the words, and with a unit
//! in brackets or behind the name.

use super::names::{AFFIXES, KNOWN, RESULTS, SYMBOLS};
use super::number::{size, unit};

/// What the head of a column says: its names without what stands between their words, and the unit of its numbers.
pub(super) struct Head {
    pub word: String,
    /// What stands in brackets behind them, without `in`.
    unit: String,
}

impl Head {
    pub fn of(cell: &str) -> Self {
        let cell = cell.trim_start_matches('#').trim();
        let cell = if cell.is_empty() { "#" } else { cell };
        let (name, bracket) = match cell.split_once(['(', '[', '（']) {
            Some((name, rest)) if !name.trim().is_empty() => (name, rest.trim_end_matches([')', ']', '）', ' ', ':'])),
            _ => (cell, ""),
        };
        // A tab would be between two columns.
        let between = |letter: &char| (*letter == '\t' || !letter.is_whitespace()) && !"_-.*`:/".contains(*letter);
        let word: String = name.to_lowercase().chars().filter(between).collect();
        let bracket = bracket.trim().to_lowercase();
        let word = if bracket.starts_with("abs") && word == "deadline" { word + "absolute" } else { word };
        Self { word, unit: bracket.strip_prefix("in ").unwrap_or(&bracket).to_owned() }
    }

    /// The place among [`KNOWN`] of what this names, how sure that is (less is surer), and seconds or megabytes in one of
    /// its numbers.
    fn known(&self) -> Option<(usize, usize, Option<f64>)> {
        if let Some((column, rank)) = named(&self.word) {
            return Some((column, rank, unit_of(column, &self.unit)));
        }
        // `burst_ms`
        let cut = |(at, _): (usize, char)| {
            let (column, rank) = named(&self.word[..at])?;
            Some((column, rank, Some(unit_of(column, &self.word[at..])?)))
        };
        self.word.char_indices().skip(2).take(WORD).find_map(cut)
    }

    pub fn has_unit(&self) -> bool {
        self.known().is_some_and(|(.., unit)| unit.is_some())
    }

    fn is_result(&self) -> bool {
        RESULTS.contains(&self.word.as_str())
    }
}

/// More letters than any name has.
const WORD: usize = 40;

/// The place among [`KNOWN`] of the column with this name, and how sure that is: a name with an affix is the least sure.
fn named(word: &str) -> Option<(usize, usize)> {
    let find = |word: &str| {
        let rank = |names: &[&str]| names.iter().position(|name| *name == word);
        KNOWN.iter().enumerate().find_map(|(column, (_, names))| Some((column, rank(names)?)))
    };
    let affixed = |[before, behind, columns]: &[&[&str]; 3]| {
        let stems = before.iter().filter_map(|affix| word.strip_prefix(affix));
        let stems = stems.chain(behind.iter().filter_map(|affix| word.strip_suffix(affix)));
        stems.filter_map(find).find(|(column, _)| columns.contains(&KNOWN[*column].0))
    };
    find(word).or_else(|| AFFIXES.iter().find_map(affixed).map(|(column, rank)| (column, rank + 100)))
}

/// What a unit is in seconds or megabytes, for a column that has such numbers.
fn unit_of(column: usize, word: &str) -> Option<f64> {
    match KNOWN[column].0 {
        "arrival" | "length" | "deadline" | "estimate" | "period" | "io_every" | "io_length" => unit(word),
        "start" | "end" | "time" | "walltime" | "phase" | "due" => unit(word),
        "memory" | "disk" => size(word),
        _ => None,
    }
}

/// Where each known column stands in a row.
#[derive(Clone, Debug, Default)]
pub(super) struct Columns {
    /// By the place among [`KNOWN`]: the place in a row, and what one of its numbers is in seconds or megabytes.
    places: [Option<(usize, f64)>; KNOWN.len()],
    /// How many columns the header has, those without a name included.
    pub width: usize,
    /// True when numbers follow the first name: then this is a row of a table whose rows are columns.
    pub lies: bool,
}

impl Columns {
    /// Which columns a row names, when it is taken for the header.
    pub fn of<'a>(cells: impl Iterator<Item = &'a str>) -> Self {
        let mut columns = Self::default();
        let (mut ranks, mut symbols) = ([usize::MAX; KNOWN.len()], [None; SYMBOLS.len()]);
        let mut lettered = Vec::new();
        for (place, cell) in cells.enumerate() {
            columns.width = place + 1;
            if cell.trim().is_empty() {
                continue;
            }
            columns.lies |= place > 0 && cell.contains(|letter: char| letter.is_ascii_digit());
            let head = Head::of(cell);
            lettered.extend((head.unit == "d").then_some(place));
            let letter = head.word.strip_suffix('i').unwrap_or(&head.word);
            if let Some(symbol) = SYMBOLS.iter().position(|(_, letters)| letters.contains(&letter)) {
                symbols[symbol] = Some((place, unit(&head.unit).unwrap_or(1.0)));
            }
            if let Some((column, rank, unit)) = head.known().filter(|(column, rank, _)| *rank < ranks[*column]) {
                ranks[column] = rank;
                columns.places[column] = Some((place, unit.unwrap_or(1.0)));
            }
        }
        // In `Deadline (D)` the letter is a symbol, unless lengths are in days too.
        if let Some((place, _)) = columns.get("deadline").filter(|(place, _)| lettered.contains(place))
            && columns.get("length").is_none_or(|(place, _)| !lettered.contains(&place))
        {
            columns.put("deadline", Some((place, 1.0)));
        }
        if !columns.has("length") && symbols[0].is_some() && (symbols[1].is_some() || columns.has("period")) {
            for ((column, _), place) in SYMBOLS.into_iter().zip(symbols) {
                columns.put(column, columns.get(column).or(place));
            }
        }
        columns.settle();
        columns
    }

    /// Lets columns stand in for those that are missing, and forgets those that others make needless.
    fn settle(&mut self) {
        if self.has("arrival") || !self.has("period") {
            self.put("phase", None);
        }
        let arrival = ["arrival", "phase", "start", "time"].into_iter().find_map(|column| self.get(column));
        self.put("arrival", arrival);
        self.put("time", None);
        // Wall time is what a job asked for, or else what it took.
        let column = if self.has_length() { "estimate" } else { "length" };
        self.put(column, self.get(column).or(self.get("walltime")));
        self.put("walltime", None);
        if self.has("deadline") {
            self.put("due", None);
        }
    }

    /// Takes the units of a row such as `,s,ms`; false for a row that has anything else in a column of times.
    pub fn take_units(&mut self, row: &csv::StringRecord) -> bool {
        let mut places = self.places;
        let mut has_any = false;
        for (column, known) in places.iter_mut().enumerate() {
            let Some((place, each)) = known else { continue };
            let word = row.get(*place).unwrap_or_default().trim_matches(['(', ')', '[', ']']).to_lowercase();
            match unit_of(column, &word) {
                Some(unit) => (*each, has_any) = (unit, true),
                None if word.contains(|letter: char| letter.is_ascii_digit()) => return false,
                None => {}
            }
        }
        if has_any {
            self.places = places;
        }
        has_any
    }

    /// Says where a column stands and what one of its numbers is, or that there is none.
    pub fn put(&mut self, column: &str, place: Option<(usize, f64)>) {
        if let Some(known) = KNOWN.iter().position(|(known, _)| *known == column) {
            self.places[known] = place;
        }
    }

    /// True when rows tell how long a task runs, if only by its start and its end.
    pub fn has_length(&self) -> bool {
        self.has("length") || self.has("start") && self.has("end") && !self.lies
    }

    /// The place of a column in a row, and what one of its numbers is in seconds or megabytes.
    pub fn get(&self, column: &str) -> Option<(usize, f64)> {
        self.places[KNOWN.iter().position(|(known, _)| *known == column)?]
    }

    pub fn has(&self, column: &str) -> bool {
        self.get(column).is_some()
    }

    /// Column `place` of a table without names for its tasks is what they are called.
    pub fn name_at(&mut self, place: usize) {
        self.places[3] = Some((place, 1.0));
        self.width = self.width.max(place + 1);
    }

    /// True when the column at `place` is read.
    pub fn reads(&self, place: usize) -> bool {
        self.places.iter().flatten().any(|(known, _)| *known == place)
    }
}

/// What a note says of a column that is not read.
pub(super) fn unused(cell: &str) -> String {
    let result = if Head::of(cell).is_result() { ": the run computes it" } else { "" };
    format!("the column {:?} is not used{result}", crate::hint::short(cell))
}

/// `(did you mean ...?)` when one of these heads is a slip away from a name of `column`.
pub(super) fn nearly(column: &str, header: &csv::StringRecord) -> Option<String> {
    let (_, names) = KNOWN.iter().find(|(known, _)| *known == column)?;
    // Short names are a slip away from anything.
    let long: Vec<_> = names.iter().copied().filter(|name| name.chars().count() > 4).collect();
    let unknown = header.iter().map(Head::of).filter(|head| head.known().is_none());
    unknown.map(|head| crate::hint::hint(&head.word, &long)).find(|hint| !hint.is_empty())
}
