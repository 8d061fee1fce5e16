//! A first pass over a table: its formats of numbers and dates, its epoch, and the program that printed it.

use super::calendar::{self, Date, DateOrder, HOUR};
use super::columns::{Columns, Head};
use super::number::{Numerals, Sign};
use super::row::is_nothing;
use super::sheet::{Separator, Sheet};
use super::slurm::Accounting;
use csv::StringRecord;

/// Columns that name an instant, and the other columns of numbers.
const INSTANTS: [&str; 4] = ["arrival", "start", "end", "due"];
const AMOUNTS: [&str; 8] = ["length", "deadline", "estimate", "period", "cpu", "memory", "io_every", "io_length"];
/// Seconds since 1970 that are taken for a date: 1979 to 2255.
const UNIX: std::ops::Range<f64> = 3e8..9e9;
/// Days since 1900 by which a spreadsheet counts 2000 to 2099.
const SERIAL: std::ops::Range<f64> = 36_526.0..73_051.0;
/// After so many rows a table of plain numbers has told everything.
const SAMPLE: usize = 1_000;

/// What arrivals are counted from.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Epoch {
    /// The start of the run.
    Run,
    /// They are dates.
    Calendar,
    /// 1970, in the unit of this name.
    Unix(&'static str),
    /// 1900, in days, as spreadsheets count.
    Serial,
    /// They are times of day.
    Midnight,
    /// They are times of an evening and of the morning after it.
    Overnight,
}

/// How the cells of a table are to be read.
pub(super) struct Survey {
    pub numerals: Numerals,
    pub epoch: Epoch,
    pub slurm: Option<Accounting>,
    /// The line of a row of units below the header.
    pub units: Option<u64>,
}

impl Survey {
    /// Reads through the rows, and settles those columns of `sheet` that its header alone does not.
    pub fn of(sheet: &mut Sheet) -> Self {
        let first: Vec<_> = sheet.rows().1.filter_map(Result::ok).take(50).collect();
        let units =
            first.first().filter(|row| sheet.columns.take_units(row)).and_then(|row| Some(row.position()?.line()));
        let ids: Vec<_> = first.iter().filter_map(|row| Some(cell(row, &sheet.columns, "id")?.to_owned())).collect();
        let mut slurm = Accounting::of(&sheet.header, &mut sheet.columns, &ids);
        let is_log = slurm.is_some() || !sheet.columns.has("length");
        // Beside a length, the start and the end are the results of a solved exercise.
        for column in ["start", "end"].into_iter().filter(|_| !is_log) {
            sheet.columns.put(column, None);
        }
        // Beside processors, nodes only tell how much memory `4Gn` is.
        if sheet.columns.has("cpu") && (slurm.is_none() || !sheet.columns.has("memory")) {
            sheet.columns.put("nodes", None);
        }
        let mut seen = Seen::default();
        let is_english = sheet.separator == Separator::Comma;
        for (place, row) in sheet.rows().1.filter_map(Result::ok).enumerate() {
            if place > SAMPLE && is_english && slurm.is_none() && seen.is_plain(&sheet.columns) {
                break;
            }
            if row != sheet.header && row.position().map(csv::Position::line) != units {
                seen.learn(&row, &sheet.columns);
            }
            if let (Some(slurm), Some(id)) = (&mut slurm, cell(&row, &sheet.columns, "id")) {
                slurm.learn(id);
            }
        }
        let numerals = Numerals { dates: seen.order(), ..seen.numerals(sheet.separator) };
        let says_date = |(place, _): (usize, f64)| Head::of(&sheet.header[place]).word.contains("date");
        let has_dates = slurm.is_some() || sheet.columns.get("arrival").is_some_and(says_date);
        let epoch = seen.epoch(&sheet.columns, has_dates);
        seen.settle(&mut sheet.columns, epoch);
        Self { numerals, epoch, slurm, units }
    }
}

fn cell<'r>(row: &'r StringRecord, columns: &Columns, column: &str) -> Option<&'r str> {
    row.get(columns.get(column)?.0).filter(|cell| !is_nothing(cell))
}

/// What the rows so far have shown.
#[derive(Default)]
struct Seen {
    numerals: Option<Numerals>,
    /// The order that a date proves.
    order: Option<DateOrder>,
    /// The day and month of the first ambiguous date, and whether another has others.
    day: Option<[i64; 2]>,
    has_other_days: bool,
    has_dates: bool,
    /// The smallest arrival that is a bare number, and the smallest that is a clock.
    least_number: Option<f64>,
    least_clock: Option<f64>,
    /// The first instant that is a clock, and whether any is in each quarter of a day, or later.
    first_clock: Option<f64>,
    quarters: [bool; 5],
    /// Whether any deadline is surely an instant, a clock, or surely a length of time.
    deadline_is_date: bool,
    deadline_is_clock: bool,
    deadline_is_length: bool,
    /// Whether the column of nodes has their names.
    names_nodes: bool,
}

impl Seen {
    fn learn(&mut self, row: &StringRecord, columns: &Columns) {
        let cell = |column: &str| cell(row, columns, column);
        let numerals = self.numerals.get_or_insert(Numerals::UNCLEAR);
        INSTANTS.into_iter().chain(AMOUNTS).filter_map(cell).for_each(|cell| numerals.learn(cell));
        for text in INSTANTS.into_iter().filter_map(cell) {
            if let Some(clock) = calendar::clock(text, HOUR) {
                self.first_clock.get_or_insert(clock);
                self.quarters[((clock / (6.0 * HOUR)) as usize).min(4)] = true;
            }
        }
        for date in INSTANTS.into_iter().chain(["deadline"]).filter_map(cell).filter_map(Date::read) {
            self.order = self.order.or(Some(date.order()).filter(|order| *order != DateOrder::Unclear));
            self.day = self.day.or(date.ambiguous());
            self.has_other_days |= self.day.is_some() && date.ambiguous() != self.day;
        }
        self.names_nodes |= cell("nodes").is_some_and(|nodes| Numerals::ENGLISH.count(nodes).is_err());
        let Some(arrival) = cell("arrival") else { return };
        let least = |known: Option<f64>, new: Option<f64>| known.into_iter().chain(new).reduce(f64::min);
        let (number, clock) = (Numerals::ENGLISH.number(arrival).ok(), calendar::clock(arrival, HOUR));
        (self.least_number, self.least_clock) = (least(self.least_number, number), least(self.least_clock, clock));
        self.has_dates |= Date::read(arrival).is_some();
        if let Some(deadline) = cell("deadline") {
            let is_unix = Numerals::ENGLISH.number(deadline).is_ok_and(|it| it >= UNIX.start && Some(it) > number);
            let is_later = calendar::clock(deadline, HOUR) > clock;
            self.deadline_is_date |= is_unix || Date::read(deadline).is_some();
            self.deadline_is_clock |= is_later;
            self.deadline_is_length |= !is_later;
        }
    }

    /// True when arrivals are small numbers, and no column is in doubt.
    fn is_plain(&self, columns: &Columns) -> bool {
        !columns.has("nodes") && self.day.is_none() && self.least_number.is_some_and(|least| least < SERIAL.start)
    }

    fn numerals(&self, separator: Separator) -> Numerals {
        let settled = self.numerals.unwrap_or(Numerals::UNCLEAR).settled();
        match (separator, settled.comma) {
            (Separator::Comma, _) => Numerals::ENGLISH,
            // Spreadsheets write semicolons where commas are before fractions.
            (Separator::Semicolon, Sign::Unclear) => Numerals { comma: Sign::Fraction, ..settled },
            _ => settled,
        }
    }

    /// Within one day either order gives the same run.
    fn order(&self) -> DateOrder {
        self.order.unwrap_or(if self.has_other_days { DateOrder::Unclear } else { DateOrder::DayFirst })
    }

    fn epoch(&self, columns: &Columns, has_dates: bool) -> Epoch {
        let unit = columns.get("arrival").map_or(1.0, |(_, unit)| unit);
        // A header that names no unit leaves it to the size of the numbers.
        let fits = |least: f64| {
            UNITS.iter().find(|(_, each)| (unit == 1.0 || unit == *each) && UNIX.contains(&(least * each)))
        };
        let [night, morning, afternoon, _, later] = self.quarters;
        let is_overnight = self.first_clock >= Some(18.0 * HOUR) && (night || morning) && !afternoon && !later;
        match (self.least_number, self.least_clock) {
            _ if self.has_dates => Epoch::Calendar,
            (Some(least), _) if has_dates && SERIAL.contains(&least) => Epoch::Serial,
            (Some(least), _) => fits(least).map_or(Epoch::Run, |(name, _)| Epoch::Unix(name)),
            (None, Some(_)) if unit == 60.0 => Epoch::Run,
            (None, Some(_)) if is_overnight => Epoch::Overnight,
            (None, Some(least)) if least >= HOUR => Epoch::Midnight,
            (None, _) => Epoch::Run,
        }
    }

    fn settle(&self, columns: &mut Columns, epoch: Epoch) {
        let is_due = match epoch {
            Epoch::Run => false,
            Epoch::Midnight | Epoch::Overnight => self.deadline_is_clock && !self.deadline_is_length,
            Epoch::Calendar | Epoch::Unix(_) | Epoch::Serial => self.deadline_is_date,
        };
        if is_due {
            columns.put("due", columns.get("deadline"));
            columns.put("deadline", None);
        }
        if self.names_nodes {
            columns.put("nodes", None);
        }
        let Some((_, each)) = UNITS.iter().find(|(name, _)| epoch == Epoch::Unix(name)) else { return };
        for column in INSTANTS {
            columns.put(column, columns.get(column).map(|(place, _)| (place, *each)));
        }
    }
}

/// The units of Unix times, and the seconds in each.
const UNITS: [(&str, f64); 4] = [("s", 1.0), ("ms", 1e-3), ("us", 1e-6), ("ns", 1e-9)];
