//! Rewrites the layouts of exam papers that the importer of tables would misread.
//!
//! Only pasted jobs pass through here, because files and homework keep their released readings.

use super::parse_priority;
use super::paste::cells;
use switchyard_import::table::{ColumnMap, MappedTable, read_exercise, split_unit};

/// The words that mark a heading as that of a job's level in a multilevel queue.
const LEVEL_WORDS: [&str; 5] = ["level", "queue", "队列", "级别", "所在级"];
/// The words that overrule those, as in "Arrival in the ready queue".
const TIME_WORDS: [&str; 4] = ["time", "arriv", "queued", "时"];

/// Rows of cells. Invariant: there is a first row, and all rows have its length.
type Grid<'a> = Vec<Vec<&'a str>>;

/// Returns `text` with a row for each job, one unit for all times, and levels as priorities.
/// Returns `None` if the text is no table with headings, or needs no change.
pub fn normalise_exam_layout(text: &str) -> Option<String> {
    let original: Grid = text.lines().map(cells).filter(|row| !row.is_empty()).collect();
    let width = original.first()?.len();
    if original.iter().any(|row| row.len() != width) {
        return None;
    }
    let mut grid = original.clone();
    let read = import(text).or_else(|| {
        grid = (0..width).map(|column| original.iter().map(|row| row[column]).collect()).collect();
        import(&to_text(&grid))
    })?;
    if read.time_units.len() > 1 {
        remove_only_unit(&mut grid);
    }
    if read.table.tasks.iter().all(|task| task.priority.is_none()) {
        rename_levels(&mut grid);
    }
    // The importer does not know every heading of names, such as "Processes".
    if read.table.tasks.iter().all(|task| task.name.is_none())
        && grid[1..].iter().all(|row| row[0].starts_with(char::is_alphabetic))
    {
        grid[0][0] = "Name";
    }
    (grid != original).then(|| to_text(&grid))
}

fn import(text: &str) -> Option<MappedTable> {
    read_exercise(text, &ColumnMap::default(), true).ok()
}

fn to_text(grid: &Grid) -> String {
    grid.iter().map(|row| row.join("\t") + "\n").collect()
}

/// Removes a unit that one heading names for the whole table, as in `Arrival (in ms)`.
fn remove_only_unit(grid: &mut Grid) {
    if grid[1..].iter().flatten().any(|cell| split_unit(cell).is_some()) {
        return;
    }
    let mut named =
        grid[0].iter_mut().filter_map(|heading| Some((heading.find(['(', '（'])?, heading)));
    if let (Some((start, heading)), None) = (named.next(), named.next()) {
        *heading = heading[..start].trim_end();
    }
}

fn rename_levels(grid: &mut Grid) {
    let has_levels = |&column: &usize| {
        let heading = grid[0][column].to_ascii_lowercase();
        let mentions = |words: &[&str]| words.iter().any(|word| heading.contains(word));
        mentions(&LEVEL_WORDS)
            && !mentions(&TIME_WORDS)
            && grid[1..].iter().all(|row| parse_priority(row[column]).is_some())
    };
    if let Some(column) = (0..grid[0].len()).find(has_levels) {
        grid[0][column] = "Priority";
    }
}
