//! Notes on a table: the rows that are skipped, and the assumptions about the others.

use super::calendar;
use super::columns::unused_note;
use super::row::{Row, RowBursts};
use super::sheet::{Sheet, is_rule};
use super::survey::{Epoch, Survey};
use super::unit_notes::UnitNotes;
use csv::StringRecord;
use switchyard_base::hint::short;
use switchyard_scenario::TaskSpec;

/// What may be so of a job in a log.
#[derive(Clone, Copy)]
pub(super) enum Remark {
    Unstarted,
    Unmeasured,
    Unfinished,
    Component,
    LoneStep,
    Truncated,
}

/// What is said of the jobs with each [`Remark`].
const REMARKS: [&str; 6] = [
    "left out: never started",
    "left out: unknown submit time or run time",
    "had not ended: the length is the time so far",
    "belonged to a heterogeneous job: each component starts by itself",
    "came from a step whose job has no row",
    "had a truncated id, and may be a step: call sacct with -X or -P",
];

/// How many rows tell the units.
const UNIT_SAMPLE: usize = 1_000;
/// The most unused columns that get a note each, and that a note about more of them names.
const UNUSED_MAX: usize = 5;

/// The notes of a table, with each row that is passed over up to a number.
#[derive(Default)]
pub(super) struct Notes {
    all: Vec<String>,
    skipped: usize,
    /// Rows that are steps of jobs.
    pub step_rows: usize,
    remarks: [usize; REMARKS.len()],
    /// The first clock of two numbers that is taken for hours and minutes.
    ambiguous_clock: Option<String>,
    has_unnamed: bool,
    has_bare_lengths: bool,
    rows: usize,
    pub units: UnitNotes,
    /// The devices that have a note.
    devices: Vec<String>,
    /// The note about many unused columns, which goes after all others.
    pub trailing_note: Option<String>,
}

impl Notes {
    const SHOWN_MAX: usize = 10;

    pub fn add(&mut self, note: impl Into<String>) {
        self.all.push(note.into());
    }

    pub fn remark(&mut self, remark: Remark) {
        self.remarks[remark as usize] += 1;
    }

    /// How many jobs are left out.
    pub fn left_out_count(&self) -> usize {
        self.remarks[Remark::Unstarted as usize] + self.remarks[Remark::Unmeasured as usize]
    }

    pub fn note_skipped(&mut self, row: &StringRecord) {
        let cells: Vec<_> = row.iter().filter(|cell| !cell.is_empty()).collect();
        let line = row.position().map_or(0, |position| position.line());
        if !cells.is_empty() && !is_rule(row) {
            self.skipped += 1;
            if self.skipped <= Self::SHOWN_MAX {
                self.add(format!("line {line} is not a task: {:?}", short(&cells.join(" "))));
            }
        }
    }

    /// Tells which columns are not read, and which stand for others.
    pub fn note_header(&mut self, sheet: &Sheet, survey: &Survey) {
        let Sheet { header, columns, .. } = sheet;
        self.all.extend_from_slice(&columns.notes);
        let headings: Vec<_> = survey.unused_columns(sheet).map(|place| &header[place]).collect();
        if headings.len() <= UNUSED_MAX {
            headings.into_iter().for_each(|heading| self.add(unused_note(heading)));
        } else {
            let first: Vec<_> = headings.iter().copied().take(UNUSED_MAX).map(short).collect();
            self.trailing_note = Some(format!("{} columns are not used: {}, ...", headings.len(), first.join(", ")));
        }
        let head = |column: &str| columns.position_of(column).map(|(place, _)| short(&header[place]));
        if let (None, Some(start), Some(end)) = (head("length"), head("start"), head("end")) {
            self.add(format!("no column says how long tasks run: a length is the time from {start:?} to {end:?}"));
        }
        if let (None, Some(nodes)) = (head("cpu"), head("nodes")) {
            self.add(format!("no column says how many processors a task holds: it holds as many as {nodes:?} says"));
        }
        if let Some(slurm) = &survey.slurm {
            if slurm.has_cpu_time {
                self.add("a length is the CPUTime of a job divided by its processors");
            }
            if columns.has("priority") {
                self.add(
                    "in Slurm the largest priority goes first: priorities are their ranks here, 0 for the largest",
                );
            }
        }
        if survey.is_log && columns.has("start") && columns.position_of("start") == columns.position_of("arrival") {
            self.add("no column says when jobs were submitted: each arrives when it started");
        }
        if let Some(arrival) = head("arrival").filter(|_| survey.may_be_serial) {
            self.add(format!(
                "the arrivals in {arrival:?} are read as seconds: write (date) behind that name if they are a spreadsheet's dates"
            ));
        }
    }

    /// Takes in a row that is a task.
    pub fn note_row(&mut self, row: &Row, bursts: Option<&RowBursts>, header: &StringRecord) {
        let is_unnamed = |(place, head): (usize, &str)| {
            head.is_empty() && !row.columns.reads_column(place) && !row.record.get(place).unwrap_or("").is_empty()
        };
        self.has_unnamed |= header.iter().enumerate().any(is_unnamed);
        if self.ambiguous_clock.is_none() && row.counts_hours() {
            let bare =
                |column| row.text(column).filter(|_| row.columns.position_of(column).is_some_and(|(_, it)| it == 1.0));
            let mut cells = ["arrival", "length", "deadline", "estimate", "period"].into_iter().filter_map(bare);
            self.ambiguous_clock = cells.find(|cell| calendar::is_two_part_clock(cell)).map(short);
        }
        if row.survey.epoch != Epoch::Run && row.survey.slurm.is_none() {
            let is_bare = row.text("length").is_some_and(|cell| row.survey.number_format.parse_number(cell).is_ok());
            self.has_bare_lengths |= is_bare;
        }
        self.rows += 1;
        if self.rows <= UNIT_SAMPLE && row.survey.epoch == Epoch::Run && !row.survey.is_log {
            self.units.record_times(row, bursts.is_some());
        }
        if let Some(bursts) = bursts {
            self.units.record_bursts(bursts);
            bursts.bursts.io.iter().for_each(|burst| self.note_device(&burst.device));
        }
    }

    fn note_device(&mut self, device: &str) {
        if !device.is_empty() && self.devices.len() < Self::SHOWN_MAX && !self.devices.iter().any(|name| name == device)
        {
            self.devices.push(device.to_owned());
            self.add(format!("{:?} is read as a device, which serves one I/O burst at a time", short(device)));
        }
    }

    /// Tells what is assumed of all tasks, and gives every note.
    pub fn sentences(mut self, tasks: &[TaskSpec], sheet: &Sheet, epoch: Epoch) -> Vec<String> {
        if self.step_rows > 0 {
            self.add(format!("job steps left out, as a job includes its steps: {}", self.step_rows));
        }
        let all = tasks.len() + self.left_out_count();
        for (count, what) in self.remarks.into_iter().zip(REMARKS).filter(|(count, _)| *count > 0) {
            self.add(format!("{count} of {all} jobs {what}"));
        }
        self.note_times(sheet, epoch);
        self.all.extend(self.units.sentences(sheet));
        // Books mean either; deadlines that no task could meet as instants are lengths of time.
        let is_after_end = |task: &TaskSpec| task.deadline.is_some_and(|it| it.0 >= task.arrival.0 + task.work.0);
        let is_plain = |(place, _): (usize, f64)| !sheet.header[place].to_lowercase().contains("rel");
        if sheet.columns.position_of("deadline").is_some_and(is_plain)
            && epoch == Epoch::Run
            && tasks.iter().all(is_after_end)
            && tasks.iter().any(|task| task.arrival.0 > 0)
        {
            self.add("a deadline counts from the arrival of its task: call the column \"absolute deadline\" if it counts from 0");
        }
        if self.has_unnamed {
            self.add("a column without a name is not used");
        }
        if self.skipped > Self::SHOWN_MAX {
            self.add(format!("further lines that are not tasks: {}", self.skipped - Self::SHOWN_MAX));
        }
        self.all
    }

    fn note_times(&mut self, sheet: &Sheet, epoch: Epoch) {
        if let Some(pair) = self.ambiguous_clock.take() {
            self.add(format!(
                "{pair:?} is read as hours and minutes: write (mm:ss) behind the column's name for minutes and seconds"
            ));
        }
        match epoch {
            Epoch::Run => {}
            Epoch::Calendar | Epoch::SpreadsheetDays => self.add("arrivals are dates: they count from the first one"),
            Epoch::Unix(unit) => self.add(format!("arrivals are Unix times in {unit}: they count from the first one")),
            Epoch::Midnight => self.add("arrivals are times of day: they count from the first one"),
            Epoch::Overnight => self.add("arrivals are times of day and pass midnight: they count from the first one"),
        }
        // Beside clocks a bare length is often minutes, and beside milliseconds or days it is often those.
        let is_in_doubt = !matches!(epoch, Epoch::Calendar | Epoch::Unix("s"));
        if let Some((place, 1.0)) = sheet.columns.position_of("length").filter(|_| self.has_bare_lengths && is_in_doubt)
            && !sheet.columns.has_unit(place)
        {
            let head = short(&sheet.header[place]);
            self.add(format!(
                "the numbers of {head:?} are seconds: write another unit behind that name, such as (min) or (ms)"
            ));
        }
    }
}
