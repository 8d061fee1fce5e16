//! A first pass over a table: its formats of numbers and dates, its epoch, and the program that printed it.

use super::calendar::{self, DAY, Date, DateOrder, HOUR};
use super::columns::Columns;
use super::number::{NumberFormat, SeparatorRole};
use super::programs;
use super::row::is_placeholder;
use super::sheet::{Separator, Sheet};
use super::slurm::SlurmTable;
use csv::StringRecord;

/// Columns that name an instant, and the other columns of numbers.
const INSTANTS: [&str; 4] = ["arrival", "start", "end", "due"];
const AMOUNTS: [&str; 8] = ["length", "deadline", "estimate", "period", "cpu", "memory", "io_every", "io_length"];
/// Seconds since 1970 that are taken for a date: 1979 to 2255.
pub(crate) const UNIX_TIME_RANGE: std::ops::Range<f64> = 3e8..9e9;
/// Days since 1900 by which a spreadsheet counts 2000 to 2099.
const SERIAL: std::ops::Range<f64> = 36_526.0..73_051.0;
/// After so many rows a table of plain numbers has told everything.
const SAMPLE_ROWS: usize = 1_000;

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
    SpreadsheetDays,
    /// They are times of day.
    Midnight,
    /// They are times of an evening and of the morning after it.
    Overnight,
}

/// How the cells of a table are to be read.
pub(super) struct Survey {
    pub number_format: NumberFormat,
    pub epoch: Epoch,
    /// True when arrivals are read as seconds and could be the dates of a spreadsheet.
    pub may_be_serial: bool,
    /// True for what a known program printed of jobs that it ran.
    pub is_log: bool,
    pub slurm: Option<SlurmTable>,
    /// The line of a row of units below the header.
    pub units_line: Option<u64>,
}

impl Survey {
    /// Reads through the rows, and settles those columns of `sheet` that its header alone does not.
    pub fn of(sheet: &mut Sheet) -> Self {
        let first: Vec<_> = sheet.rows().1.filter_map(Result::ok).take(50).collect();
        let units_line =
            first.first().filter(|row| sheet.columns.take_units(row)).and_then(|row| Some(row.position()?.line()));
        let ids: Vec<_> = first.iter().filter_map(|row| Some(cell(row, &sheet.columns, "id")?.to_owned())).collect();
        let mut slurm = SlurmTable::of(&sheet.header, &mut sheet.columns, &ids);
        let is_log = slurm.is_some() || programs::recognise(&sheet.header, &mut sheet.columns);
        let needs_instants = slurm.is_some() || !sheet.columns.has("length");
        let has_only_starts = is_log && sheet.columns.position_of("start") == sheet.columns.position_of("arrival");
        // Beside a length, the start and the end are the results of a solved exercise.
        for column in ["start", "end"].into_iter().filter(|_| !needs_instants && !has_only_starts) {
            sheet.columns.set_position(column, None);
        }
        // Beside processors, nodes only tell how much memory `4Gn` is.
        if sheet.columns.has("cpu") && (slurm.is_none() || !sheet.columns.has("memory")) {
            sheet.columns.set_position("nodes", None);
        }
        let mut seen = Seen::default();
        let is_english = sheet.separator == Separator::Comma;
        for (place, row) in sheet.rows().1.filter_map(Result::ok).enumerate() {
            if place > SAMPLE_ROWS && is_english && slurm.is_none() && seen.is_plain(&sheet.columns) {
                break;
            }
            if row != sheet.header && row.position().map(csv::Position::line) != units_line {
                seen.learn(&row, &sheet.columns);
            }
            if let (Some(slurm), Some(id)) = (&mut slurm, cell(&row, &sheet.columns, "id")) {
                slurm.record_job(id);
            }
        }
        let number_format = NumberFormat { date_order: seen.order(), ..seen.number_format(sheet.separator) };
        sheet.columns.resolve_total(&sheet.header, &first, number_format);
        let arrival = sheet.columns.position_of("arrival").map(|(place, _)| place);
        let heading = arrival.map(|place| sheet.header[place].to_lowercase()).unwrap_or_default();
        let says_date = ["date", "日期", "fecha", "datum"].iter().any(|word| heading.contains(word));
        let may_be_serial = arrival.is_some_and(|place| !sheet.columns.has_unit(place)) && seen.are_serial_dates();
        let has_dates =
            slurm.is_some() || says_date || may_be_serial && seen.has_long_fraction && !seen.splits_a_second;
        let epoch = seen.epoch(&sheet.columns, has_dates);
        seen.resolve_columns(&mut sheet.columns, epoch);
        Self { number_format, epoch, may_be_serial: may_be_serial && epoch == Epoch::Run, is_log, slurm, units_line }
    }

    /// The places of the columns that have a heading and are not read.
    pub fn unused_columns(&self, sheet: &Sheet) -> impl Iterator<Item = usize> {
        let is_read = |place| {
            sheet.columns.reads_column(place) || self.slurm.as_ref().is_some_and(|slurm| slurm.reads_column(place))
        };
        (0..sheet.header.len()).filter(move |place| !sheet.header[*place].is_empty() && !is_read(*place))
    }
}

fn cell<'r>(row: &'r StringRecord, columns: &Columns, column: &str) -> Option<&'r str> {
    row.get(columns.position_of(column)?.0).filter(|cell| !is_placeholder(cell))
}

/// What the rows so far have shown.
#[derive(Default)]
struct Seen {
    number_format: Option<NumberFormat>,
    /// The order that a date proves.
    order: Option<DateOrder>,
    /// The day and month of the first ambiguous date, and whether another has others.
    day: Option<[i64; 2]>,
    has_other_days: bool,
    has_dates: bool,
    /// The smallest arrival that is a bare number, and the smallest that is a clock.
    number_min: Option<f64>,
    clock_min: Option<f64>,
    number_max: f64,
    /// Of arrivals as fractions of a day: whether any is written to a tenth of a second, and whether any is no whole second.
    has_long_fraction: bool,
    splits_a_second: bool,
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
        let numerals = self.number_format.get_or_insert(NumberFormat::UNCLEAR);
        INSTANTS.into_iter().chain(AMOUNTS).filter_map(cell).for_each(|cell| numerals.learn(cell));
        columns.bursts.iter().filter_map(|burst| row.get(burst.index)).for_each(|cell| numerals.learn(cell));
        for text in INSTANTS.into_iter().filter_map(cell) {
            if let Some(clock) = calendar::parse_clock(text, HOUR) {
                self.first_clock.get_or_insert(clock);
                self.quarters[((clock / (6.0 * HOUR)) as usize).min(4)] = true;
            }
        }
        for date in INSTANTS.into_iter().chain(["deadline"]).filter_map(cell).filter_map(Date::read) {
            self.order = self.order.or(Some(date.order()).filter(|order| *order != DateOrder::Unclear));
            self.day = self.day.or(date.ambiguous_numbers());
            self.has_other_days |= self.day.is_some() && date.ambiguous_numbers() != self.day;
        }
        self.names_nodes |= cell("nodes").is_some_and(|nodes| NumberFormat::ENGLISH.parse_count(nodes).is_err());
        let Some(arrival) = cell("arrival") else { return };
        let least = |known: Option<f64>, new: Option<f64>| known.into_iter().chain(new).reduce(f64::min);
        let number = NumberFormat::ENGLISH.parse_number(arrival).ok();
        let clock = calendar::parse_clock(arrival, HOUR);
        self.number_min = least(self.number_min, number);
        self.clock_min = least(self.clock_min, clock);
        if let Some(number) = number {
            let seconds = number * DAY;
            self.number_max = self.number_max.max(number);
            self.has_long_fraction |= arrival.rsplit_once(['.', ',']).is_some_and(|(_, fraction)| fraction.len() >= 6);
            self.splits_a_second |= (seconds - (seconds + 0.5).floor()).abs() > 0.05;
        }
        self.has_dates |= Date::read(arrival).is_some();
        if let Some(deadline) = cell("deadline") {
            let is_unix = NumberFormat::ENGLISH
                .parse_number(deadline)
                .is_ok_and(|it| it >= UNIX_TIME_RANGE.start && Some(it) > number);
            let is_later = calendar::parse_clock(deadline, HOUR) > clock;
            self.deadline_is_date |= is_unix || Date::read(deadline).is_some();
            self.deadline_is_clock |= is_later;
            self.deadline_is_length |= !is_later;
        }
    }

    /// True when all arrivals are numbers that a spreadsheet has for dates.
    fn are_serial_dates(&self) -> bool {
        self.number_min.is_some_and(|least| SERIAL.contains(&least)) && SERIAL.contains(&self.number_max)
    }

    /// True when arrivals are small numbers, and no column is in doubt.
    fn is_plain(&self, columns: &Columns) -> bool {
        !columns.has("nodes") && self.day.is_none() && self.number_min.is_some_and(|least| least < SERIAL.start)
    }

    fn number_format(&self, separator: Separator) -> NumberFormat {
        let settled = self.number_format.unwrap_or(NumberFormat::UNCLEAR).settled();
        match (separator, settled.comma) {
            (Separator::Comma, _) => NumberFormat::ENGLISH,
            // Spreadsheets write semicolons where commas are before fractions.
            (Separator::Semicolon, SeparatorRole::Unclear) => {
                NumberFormat { comma: SeparatorRole::Fraction, ..settled }
            }
            _ => settled,
        }
    }

    /// Within one day either order gives the same run.
    fn order(&self) -> DateOrder {
        self.order.unwrap_or(if self.has_other_days { DateOrder::Unclear } else { DateOrder::DayFirst })
    }

    fn epoch(&self, columns: &Columns, has_dates: bool) -> Epoch {
        let unit = columns.position_of("arrival").map_or(1.0, |(_, unit)| unit);
        // A header that names no unit leaves it to the size of the numbers.
        let fits = |least: f64| {
            UNITS.iter().find(|(_, each)| (unit == 1.0 || unit == *each) && UNIX_TIME_RANGE.contains(&(least * each)))
        };
        let [night, morning, afternoon, _, later] = self.quarters;
        let is_overnight = self.first_clock >= Some(18.0 * HOUR) && (night || morning) && !afternoon && !later;
        match (self.number_min, self.clock_min) {
            _ if self.has_dates => Epoch::Calendar,
            (Some(least), _) if has_dates && SERIAL.contains(&least) => Epoch::SpreadsheetDays,
            (Some(least), _) => fits(least).map_or(Epoch::Run, |(name, _)| Epoch::Unix(name)),
            (None, Some(_)) if unit == 60.0 => Epoch::Run,
            (None, Some(_)) if is_overnight => Epoch::Overnight,
            (None, Some(least)) if least >= HOUR => Epoch::Midnight,
            (None, _) => Epoch::Run,
        }
    }

    fn resolve_columns(&self, columns: &mut Columns, epoch: Epoch) {
        let is_due = match epoch {
            Epoch::Run => false,
            Epoch::Midnight | Epoch::Overnight => self.deadline_is_clock && !self.deadline_is_length,
            Epoch::Calendar | Epoch::Unix(_) | Epoch::SpreadsheetDays => self.deadline_is_date,
        };
        if is_due {
            columns.set_position("due", columns.position_of("deadline"));
            columns.set_position("deadline", None);
        }
        if self.names_nodes {
            columns.set_position("nodes", None);
        }
        let Some((_, each)) = UNITS.iter().find(|(name, _)| epoch == Epoch::Unix(name)) else { return };
        for column in INSTANTS {
            columns.set_position(column, columns.position_of(column).map(|(place, _)| (place, *each)));
        }
    }
}

/// The units of Unix times, and the seconds in each.
const UNITS: [(&str, f64); 4] = [("s", 1.0), ("ms", 1e-3), ("us", 1e-6), ("ns", 1e-9)];
