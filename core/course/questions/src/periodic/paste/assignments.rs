//! Reads tasks that are written as `T1: C=2, T=5` or `C1 = 2, T1 = 5`.

use super::Grid;
use super::split::fields;

/// Returns a grid with a column for each left side, and a row for each task.
///
/// A subscript selects its task. Without one, a task ends at a name, at the end of its line, or when
/// a left side repeats.
pub(super) fn to_grid(lines: &[String]) -> Grid {
    let mut table =
        Table { grid: vec![vec!["name".to_owned()]], subscripts: Vec::new(), open: None };
    for line in lines {
        for field in fields(line, ",;:()、。") {
            table.read_field(&field);
        }
        if table.open.is_some_and(|row| table.grid[row].len() > 1) {
            table.open = None;
        }
    }
    table.grid
}

struct Table {
    grid: Grid,
    /// Each subscript so far, with its row.
    subscripts: Vec<(String, usize)>,
    /// The row of the task that is being read.
    open: Option<usize>,
}

impl Table {
    /// Reads a name, or assignments that only blanks separate, as in `T1 C=2 T=5`.
    fn read_field(&mut self, field: &str) {
        let parts: Vec<_> = field.trim_end_matches('=').split('=').map(str::trim).collect();
        let mut key = parts[0];
        if parts.len() == 1 {
            self.add_row(key);
            return;
        }
        if let Some((name, rest)) = key.rsplit_once(' ')
            && (name.ends_with(char::is_numeric) || name.chars().count() == 1)
        {
            self.add_row(name);
            key = rest;
        }

        for part in &parts[1..parts.len() - 1] {
            let (value, next_key) = part.rsplit_once(' ').unwrap_or((part, ""));
            self.assign(key, value.trim());
            key = next_key;
        }
        self.assign(key, parts[parts.len() - 1]);
    }

    fn assign(&mut self, key: &str, value: &str) {
        let heading = key.trim_end_matches(char::is_numeric);
        let subscript = &key[heading.len()..];
        let headings = &mut self.grid[0];
        let column = headings.iter().position(|it| it == heading).unwrap_or(headings.len());
        if column == headings.len() {
            headings.push(heading.to_owned());
        }

        let known = self.subscripts.iter().rfind(|(it, _)| it == subscript).map(|(_, row)| *row);
        let is_claimed = |row: usize| self.subscripts.iter().any(|(_, it)| *it == row);
        let row = match known.or(self.open) {
            Some(row) if known.is_none() && !subscript.is_empty() && is_claimed(row) => None,
            Some(row) if self.grid[row].get(column).is_some_and(|cell| !cell.is_empty()) => None,
            row => row,
        };
        let row = row.unwrap_or_else(|| self.add_row(""));
        if !subscript.is_empty() {
            self.subscripts.push((subscript.to_owned(), row));
        }

        let cells = &mut self.grid[row];
        cells.resize(cells.len().max(column + 1), String::new());
        cells[column] = value.to_owned();
        self.open = Some(row);
    }

    fn add_row(&mut self, name: &str) -> usize {
        let row = self.grid.len();
        self.grid.push(vec![name.to_owned()]);
        self.open = Some(row);
        row
    }
}
