//! Writes a new database: each b-tree from its sorted rows, leaves first, with every page as full as it gets.

use super::record::{self, Value, put_varint};
use super::{
    APPLICATION_ID_OFFSET, CHANGES_OFFSET, HEADER, MAGIC, PAGE_COUNT_OFFSET, PAGE_SIZE_OFFSET, Tree,
    USER_VERSION_OFFSET, VALID_FOR_OFFSET, page_header,
};

const PAGE: usize = 4_096;
/// SQLite keeps the page at this byte for its locks.
const LENGTH_MAX: usize = 1 << 30;
/// SQLite takes a shorter cell for one of this length.
const CELL_MIN: usize = 4;

/// A database that is being made.
pub struct Writer {
    file: Vec<u8>,
    /// The records of `sqlite_schema`.
    schema: Vec<Vec<u8>>,
}

/// The cells of all pages at one depth of a tree, in order.
struct Level {
    /// Those of interior pages begin with the number of their left child.
    cells: Vec<Vec<u8>>,
    /// The child to the right of the last cell; `None` for leaves.
    right: Option<[u8; 4]>,
}

impl Default for Writer {
    fn default() -> Self {
        Self { file: vec![0; PAGE], schema: Vec::new() }
    }
}

impl Writer {
    /// Adds a table whose rowids count from 1. A column that is the rowid has to be [`Value::Null`]. `unique` has the columns
    /// of each other `PRIMARY KEY` and `UNIQUE` in `sql`, in its order: SQLite expects an index for each.
    pub fn table(&mut self, name: &str, sql: &str, unique: &[&[usize]], rows: &[Vec<Value>]) {
        let root = self.tree(Tree::Table, rows.iter().map(|row| record::encode(row)).collect(), false);
        self.declare(["table", name, name], root, Value::Text(sql));
        for (number, columns) in (1..).zip(unique) {
            let entry = |(rowid, row): (i64, &Vec<_>)| {
                columns.iter().map(|column| row[*column]).chain([Value::Integer(rowid)]).collect()
            };
            let root = self.index((1..).zip(rows).map(entry).collect(), columns.len());
            self.declare(["index", &format!("sqlite_autoindex_{name}_{number}"), name], root, Value::Null);
        }
    }

    /// Adds a table `WITHOUT ROWID` whose first `key` columns are its primary key. Of rows with one key the last counts.
    pub fn table_without_rowid(&mut self, name: &str, sql: &str, key: usize, rows: Vec<Vec<Value>>) {
        let root = self.index(rows, key);
        self.declare(["table", name, name], root, Value::Text(sql));
    }

    /// Adds a view.
    pub fn view(&mut self, name: &str, sql: &str) {
        self.declare(["view", name, name], 0, Value::Text(sql));
    }

    /// The file, with `PRAGMA application_id` and `PRAGMA user_version`; `None` from 1 GiB on.
    pub fn finish(mut self, (application, version): (i32, i32)) -> Option<Vec<u8>> {
        const SCHEMA_COOKIE_OFFSET: usize = 40;
        const SCHEMA_FORMAT_OFFSET: usize = 44;
        const ENCODING_OFFSET: usize = 56;
        const UTF_8: u32 = 1;
        let schema = std::mem::take(&mut self.schema);
        self.tree(Tree::Table, schema, true);
        let mut file = Some(self.file).filter(|file| file.len() < LENGTH_MAX)?;
        file[..PAGE_SIZE_OFFSET].copy_from_slice(MAGIC);
        let [high, low] = (PAGE as u16).to_be_bytes();
        // A rollback journal, no reserved bytes, and the three fixed fractions of a page that a record may take.
        file[PAGE_SIZE_OFFSET..CHANGES_OFFSET].copy_from_slice(&[high, low, 1, 1, 0, 64, 32, 32]);
        for (at, word) in [
            (CHANGES_OFFSET, 1),
            (PAGE_COUNT_OFFSET, (file.len() / PAGE) as u32),
            (SCHEMA_COOKIE_OFFSET, 1),
            (SCHEMA_FORMAT_OFFSET, 4),
            (ENCODING_OFFSET, UTF_8),
            (USER_VERSION_OFFSET, version.cast_unsigned()),
            (APPLICATION_ID_OFFSET, application.cast_unsigned()),
            (VALID_FOR_OFFSET, 1),
        ] {
            file[at..at + 4].copy_from_slice(&word.to_be_bytes());
        }
        Some(file)
    }

    fn declare(&mut self, names: [&str; 3], root: u32, sql: Value) {
        let [kind, name, table] = names.map(Value::Text);
        self.schema.push(record::encode(&[kind, name, table, Value::Integer(root.into()), sql]));
    }

    fn index(&mut self, mut rows: Vec<Vec<Value>>, key: usize) -> u32 {
        let order = |own: &Vec<Value>, other: &Vec<Value>| {
            let mut columns = own.iter().zip(other).take(key).map(|(own, other)| own.order(other));
            columns.find(|order| order.is_ne()).unwrap_or(std::cmp::Ordering::Equal)
        };
        rows.sort_by(order);
        let latest = rows.chunk_by(|own, other| order(own, other).is_eq()).filter_map(<[_]>::last);
        self.tree(Tree::Index, latest.map(|row| record::encode(row)).collect(), false)
    }

    /// The number of its root, which for the schema is page 1.
    fn tree(&mut self, tree: Tree, records: Vec<Vec<u8>>, is_schema: bool) -> u32 {
        let cells = (1..).zip(records).map(|(rowid, record)| self.cell(tree, rowid, &record)).collect();
        let mut level = Level { cells, right: None };
        let start = if is_schema { HEADER } else { 0 };
        while fitting_count(&level.cells, level.right.is_none(), start) < level.cells.len() {
            level = self.parents(tree, &level);
        }
        let root = if is_schema { 1 } else { self.allocate() };
        self.fill(root, tree, &level.cells, level.right);
        root
    }

    /// Spreads a level over pages, and returns the level above them.
    fn parents(&mut self, tree: Tree, Level { cells, right }: &Level) -> Level {
        let is_leaf = right.is_none();
        // The leaves of a table keep all rows. Elsewhere the cell between two pages moves up.
        let keeps_all = is_leaf && tree == Tree::Table;
        let mut rest = &cells[..];
        let mut above = Vec::new();
        loop {
            let page = self.allocate();
            let mut count = fitting_count(rest, is_leaf, 0);
            if count == rest.len() {
                self.fill(page, tree, rest, *right);
                return Level { cells: above, right: Some(page.to_be_bytes()) };
            }
            let mut divider = page.to_be_bytes().to_vec();
            if keeps_all {
                self.fill(page, tree, &rest[..count], None);
                rest = &rest[count..];
                put_varint(&mut divider, cells.len() - rest.len());
            } else {
                // The last page needs a cell, too. A page has room for four such cells at least.
                count -= usize::from(count + 1 == rest.len());
                let (child, between) = rest[count].split_at(if is_leaf { 0 } else { 4 });
                self.fill(page, tree, &rest[..count], child.try_into().ok());
                divider.extend_from_slice(between);
                rest = &rest[count + 1..];
            }
            above.push(divider);
        }
    }

    /// The cell of a leaf. What it has no room for goes into overflow pages.
    fn cell(&mut self, tree: Tree, rowid: usize, record: &[u8]) -> Vec<u8> {
        let (local, overflow) = record.split_at(tree.local_size(record.len(), PAGE));
        let mut cell = Vec::with_capacity(local.len() + 12);
        put_varint(&mut cell, record.len());
        if tree == Tree::Table {
            put_varint(&mut cell, rowid);
        }
        cell.extend_from_slice(local);
        let count = overflow.len().div_ceil(PAGE - 4);
        for (place, piece) in overflow.chunks(PAGE - 4).enumerate() {
            let number = self.allocate();
            if place == 0 {
                cell.extend(number.to_be_bytes());
            }
            let next = if place + 1 < count { number + 1 } else { 0 };
            let page = self.page(number);
            page[..4].copy_from_slice(&next.to_be_bytes());
            page[4..4 + piece.len()].copy_from_slice(piece);
        }
        cell
    }

    fn fill(&mut self, number: u32, tree: Tree, cells: &[Vec<u8>], right: Option<[u8; 4]>) {
        let page = self.page(number);
        let start = if number == 1 { HEADER } else { 0 };
        let put = |page: &mut [u8], at: usize, number: usize| {
            page[start + at..][..2].copy_from_slice(&(number as u16).to_be_bytes());
        };
        let mut content = PAGE;
        for (place, cell) in cells.iter().enumerate() {
            content -= cell.len().max(CELL_MIN);
            page[content..content + cell.len()].copy_from_slice(cell);
            put(page, page_header(right.is_none()) + 2 * place, content);
        }
        page[start] = tree.flag(right.is_none());
        put(page, 3, cells.len());
        put(page, 5, content);
        if let Some(right) = right {
            page[start + 8..start + 12].copy_from_slice(&right);
        }
    }

    fn allocate(&mut self) -> u32 {
        self.file.resize(self.file.len() + PAGE, 0);
        (self.file.len() / PAGE) as u32
    }

    fn page(&mut self, number: u32) -> &mut [u8] {
        &mut self.file[(number as usize - 1) * PAGE..][..PAGE]
    }
}

/// How many of the first cells a page holds whose header is at `start`.
fn fitting_count(cells: &[Vec<u8>], is_leaf: bool, start: usize) -> usize {
    let mut used = start + page_header(is_leaf);
    let fits = |cell: &&Vec<u8>| {
        used += 2 + cell.len().max(CELL_MIN);
        used <= PAGE
    };
    cells.iter().take_while(fits).count()
}
