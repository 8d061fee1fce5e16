//! Reads periodic tasks from a pasted text.
//!
//! The text may be a table with headings, in rows or in columns, or lines such as `T1 5 2`,
//! `T1 = (5, 2)` or `T1: C=2, T=5`. A second table may give the locking times of resources.
//! Cells stay text, so that the table can mark an invalid one.
//! What is not understood is left out with a note, or stays in its cell as a fault.

mod assignments;
mod detect;
mod headings;
mod locks;
mod split;
mod units;

pub use detect::has_periods;

use super::TASKS_MAX;
use super::table::{NAME, PERIOD, Row, WCET, parse_time};
use crate::markup::Lang;
use headings::{Clarity, Heading, join_headings, read_headings};
use locks::LockTable;
use serde::Serialize;
use switchyard_base::hint::truncate_for_message;
use switchyard_text::translate;
use units::{Unit, parse_measure, remove_units, units_of};

/// The maximum number of rows and of columns that are examined.
const GRID_MAX: usize = 100;

/// The tasks of a pasted text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct PastedTasks {
    /// The cells of each task: name, period, execution time, deadline, offset and blocking time.
    pub rows: Vec<Row>,
    /// One sentence for each thing that was guessed or left out.
    pub notes: Vec<String>,
    /// The units in which the times were written. The rows are in the smallest.
    #[serde(skip)]
    units: Vec<Unit>,
}

type Grid = Vec<Vec<String>>;

impl PastedTasks {
    /// Reads `text`, and writes the notes in `lang`.
    pub fn read(text: &str, lang: Lang) -> Self {
        let mut lines = split::lines(text);
        let locks = LockTable::take(&mut lines);
        let mut pasted = Self::with_tuple_heading(&lines, lang)
            .or_else(|| Self::with_headings(&lines, lang))
            .unwrap_or_else(|| Self::without_headings(&lines, lang));

        if pasted.rows.len() > TASKS_MAX {
            pasted.rows.truncate(TASKS_MAX);
            pasted.notes.push(translate!(
                lang,
                "Only the first {TASKS_MAX} tasks are kept.",
                "只保留了前 {TASKS_MAX} 个任务。"
            ));
        }
        if let Some(locks) = locks {
            locks.fill(&mut pasted, lang);
        }
        pasted
    }

    /// Reads tuples of which the first names their order, as in `Ti: (ci, pi); T1: (1, 5)`.
    fn with_tuple_heading(lines: &[String], lang: Lang) -> Option<Self> {
        let mut grid = Grid::new();
        for part in lines.iter().take(GRID_MAX).flat_map(|line| split::split_tasks(line)) {
            if let Some((name, values)) = part.split_once('(') {
                grid.push(split::tuple(name, values));
            } else if part.contains(char::is_alphanumeric) {
                grid.push(split::cells(part));
            }
        }

        // The text before the parenthesis stands for the names, even if it is the symbol `Ti`.
        *grid.first_mut()?.first_mut()? = "name".to_owned();
        if !lines[0].contains('(') || heading_score(&grid[0]) < 2 {
            return None;
        }
        Some(Self::from_grid(&grid, lang))
    }

    /// Reads assignments, or a table whose first row or first column has headings.
    fn with_headings(lines: &[String], lang: Lang) -> Option<Self> {
        let assigned = assignments::to_grid(lines);
        if heading_score(&assigned[0]) > 0 {
            return Some(Self::from_grid(&assigned, lang));
        }

        let mut grid: Grid = lines.iter().take(GRID_MAX).map(|line| split::cells(line)).collect();
        let width = grid.iter().skip(1).map(Vec::len).max()?;
        let is_spaced = !lines[0].contains(split::SEPARATORS);
        if is_spaced {
            grid[0] = join_headings(&grid[0], width);
            // Blanks cannot show that the column of names has no heading.
            let is_name = |text: &String| Heading::parse(text).is_some_and(|it| it.column == NAME);
            let has_names = grid[1].first().is_some_and(|cell| parse_measure(cell).is_none());
            let has_numbers = grid[0].iter().any(|cell| parse_measure(cell).is_some());
            if grid[0].len() + 1 == width
                && has_names
                && !has_numbers
                && !grid[0].iter().any(is_name)
            {
                grid[0].insert(0, String::new());
            }
        }

        let cell = |row: &Vec<String>, column: usize| row.get(column).cloned().unwrap_or_default();
        let column = |column| grid.iter().map(|row| cell(row, column)).collect();
        let transposed: Grid = (0..width.min(GRID_MAX)).map(column).collect();
        let row_score = heading_score(&grid[0]);
        let column_score = heading_score(transposed.first()?);
        if row_score.max(column_score) < 2 {
            return None;
        }
        if column_score > row_score {
            return Some(Self::from_grid(&transposed, lang));
        }

        let is_unknown = |text: &String| Heading::parse(text).is_none();
        if is_spaced && grid[0].len() != width && grid[0].iter().any(is_unknown) {
            let note = translate!(
                lang,
                "The headings do not match the columns. Separate them with commas or tabs.",
                "表头与各列对不上，请用逗号或制表符分隔。"
            );
            return Some(Self { notes: vec![note], ..Self::default() });
        }
        Some(Self::from_grid(&grid, lang))
    }

    /// Reads a grid whose first row has the headings.
    fn from_grid(grid: &Grid, lang: Lang) -> Self {
        let mut headings = read_headings(&grid[0]);
        let is_name = |cells: &Vec<String>| {
            cells.first().is_some_and(|it| it.starts_with(char::is_alphabetic))
        };
        if headings[0].is_none_or(|heading| heading.clarity == Clarity::Doubtful)
            && headings.iter().flatten().all(|heading| heading.column != NAME)
            && (grid[0][0].is_empty() || grid[1..].iter().all(is_name))
        {
            headings[0] = Heading::parse("name");
        }

        let mut pasted = Self { rows: vec![Row::default(); grid.len() - 1], ..Self::default() };
        for (index, text) in grid[0].iter().enumerate() {
            let Some(Heading { column, unit, clarity }) = headings[index] else {
                let text = truncate_for_message(text);
                let note =
                    translate!(lang, "The column “{text}” is not used.", "列“{text}”未使用。");
                pasted.notes.push(note);
                continue;
            };
            if clarity == Clarity::Doubtful {
                let note = translate!(
                    lang,
                    "The column “{text}” is read as the period.",
                    "列“{text}”按周期读取。"
                );
                pasted.notes.push(note);
            }

            for (row, cells) in pasted.rows.iter_mut().zip(&grid[1..]) {
                let cell =
                    cells.get(index).filter(|cell| !["-", "–", "—"].contains(&cell.as_str()));
                row[column] = cell.cloned().unwrap_or_default();
                if let Some(unit) = unit
                    && column != NAME
                    && parse_time(&row[column]).is_some()
                {
                    row[column] += unit.symbol;
                }
            }
        }
        if grid.iter().any(|cells| cells.iter().skip(headings.len()).any(|cell| !cell.is_empty())) {
            pasted.notes.push(surplus_note(lang));
        }
        pasted.units = units_of(&pasted.rows);
        pasted.notes.extend(remove_units(&mut pasted.rows, lang));
        pasted
    }

    fn without_headings(lines: &[String], lang: Lang) -> Self {
        let mut pasted = Self::default();
        let mut has_surplus = false;
        let mut has_phases = false;
        let mut has_numbered_tasks = false;
        for line in lines.iter().flat_map(|line| split::split_tasks(line)) {
            if !line.contains(char::is_alphanumeric) {
                continue;
            }
            let tuple = line.split_once('(');
            let mut cells = match tuple {
                Some((name, numbers)) => split::tuple(name, numbers),
                None => split::cells(line),
            };
            if tuple.is_none() && cells.first().is_some_and(|cell| parse_measure(cell).is_some()) {
                if cells.len() == 2 {
                    cells.insert(0, String::new());
                } else {
                    has_numbered_tasks = true;
                }
            }
            // Liu's notation is (period, execution time, deadline), with the phase in front.
            if tuple.is_some() && cells.len() == 5 {
                cells[1..].rotate_left(1);
                has_phases = true;
            }

            let mut row = Row::default();
            has_surplus |= cells.len() > row.len();
            for (target, cell) in row.iter_mut().zip(cells) {
                *target = cell;
            }
            pasted.rows.push(row);
        }

        pasted.units = units_of(&pasted.rows);
        let unit_note = remove_units(&mut pasted.rows, lang);
        let is_swapped =
            pasted.rows.iter().all(|row| parse_time(&row[PERIOD]) < parse_time(&row[WCET]));
        if is_swapped {
            for row in &mut pasted.rows {
                row.swap(PERIOD, WCET);
            }
        }
        let order = if has_phases {
            lang.pick(
                "offset, period, execution time and deadline",
                "相位、周期、执行时间、截止时间",
            )
        } else if is_swapped {
            lang.pick(
                "execution time, period, deadline, offset and blocking time",
                "执行时间、周期、截止时间、相位、阻塞时间",
            )
        } else {
            lang.pick(
                "period, execution time, deadline, offset and blocking time",
                "周期、执行时间、截止时间、相位、阻塞时间",
            )
        };
        pasted.notes.push(translate!(
            lang,
            "No headings name the period and the execution time, so the numbers are read as {order}.",
            "没有找到周期和执行时间的表头，各数依次按{order}读取。"
        ));
        if has_numbered_tasks {
            pasted.notes.push(translate!(
                lang,
                "The first number of a line is read as the task's name.",
                "每行的第一个数按任务名读取。"
            ));
        }
        if has_surplus {
            pasted.notes.push(surplus_note(lang));
        }
        pasted.notes.extend(unit_note);
        pasted
    }
}

/// Returns the evidence that `texts` are headings: 2 for each name of the period or the execution
/// time, and 1 for each symbol, which may also be the name of a task.
fn heading_score(texts: &[String]) -> usize {
    let mut score = 0;
    for heading in read_headings(texts).into_iter().flatten() {
        if [PERIOD, WCET].contains(&heading.column) {
            score += if heading.clarity == Clarity::Name { 2 } else { 1 };
        }
    }
    score
}

fn surplus_note(lang: Lang) -> String {
    translate!(lang, "Cells after the last column are not used.", "最后一列之后的单元格未使用。")
}
