//! Writes a new database. Each b-tree is bulk-loaded from its sorted rows, leaves first, with pages
//! filled as far as possible.

use super::record::{self, Value, put_varint};
use super::{
    APPLICATION_ID_OFFSET, CHANGE_COUNTER_OFFSET, FILE_HEADER_LEN, MAGIC, PAGE_COUNT_OFFSET,
    PAGE_SIZE_OFFSET, TreeKind, USER_VERSION_OFFSET, VERSION_VALID_FOR_OFFSET, page_header_len,
};
use switchyard_api::order::Sort as _;

const PAGE_SIZE: usize = 4_096;
/// The limit on the file's size. SQLite reserves the page at this offset for locking.
const LENGTH_MAX: usize = 1 << 30;
/// The minimum size of a cell. SQLite treats shorter cells as having this length.
const CELL_MIN: usize = 4;

/// A builder for a database file.
pub struct Writer {
    file: Vec<u8>,
    /// The records of `sqlite_schema`.
    schema: Vec<Vec<u8>>,
}

/// The cells of all pages at one depth of a tree, in order.
struct Level {
    /// The encoded cells. An interior cell begins with the page number of its left child.
    cells: Vec<Vec<u8>>,
    /// The child to the right of the last cell; `None` for leaves.
    right: Option<[u8; 4]>,
}

impl Default for Writer {
    fn default() -> Self {
        Self { file: vec![0; PAGE_SIZE], schema: Vec::new() }
    }
}

impl Writer {
    /// Adds a table whose rowids count from 1. A column that aliases the rowid must be
    /// [`Value::Null`]. `unique` lists the columns of every other `PRIMARY KEY` and `UNIQUE`
    /// constraint in `sql`, in order, because SQLite expects an index for each.
    pub fn add_table(&mut self, name: &str, sql: &str, unique: &[&[usize]], rows: &[Vec<Value>]) {
        let root = self.write_tree(
            TreeKind::Table,
            rows.iter().map(|row| record::encode(row)).collect(),
            false,
        );
        self.add_schema_row(["table", name, name], root, Value::Text(sql));
        for (number, columns) in (1..).zip(unique) {
            let entry = |(rowid, row): (i64, &Vec<_>)| {
                columns.iter().map(|column| row[*column]).chain([Value::Integer(rowid)]).collect()
            };
            let root = self.write_index((1..).zip(rows).map(entry).collect(), columns.len());
            self.add_schema_row(
                ["index", &format!("sqlite_autoindex_{name}_{number}"), name],
                root,
                Value::Null,
            );
        }
    }

    /// Adds a `WITHOUT ROWID` table whose first `key` columns are its primary key. Among rows with
    /// equal keys, the last one wins.
    pub fn add_table_without_rowid(
        &mut self,
        name: &str,
        sql: &str,
        key: usize,
        rows: Vec<Vec<Value>>,
    ) {
        let root = self.write_index(rows, key);
        self.add_schema_row(["table", name, name], root, Value::Text(sql));
    }

    /// Adds a view.
    pub fn add_view(&mut self, name: &str, sql: &str) {
        self.add_schema_row(["view", name, name], 0, Value::Text(sql));
    }

    /// Sets `PRAGMA application_id` and `PRAGMA user_version` and returns the file, or `None` if it
    /// reaches 1 GiB.
    pub fn finish(mut self, (application, version): (i32, i32)) -> Option<Vec<u8>> {
        const SCHEMA_COOKIE_OFFSET: usize = 40;
        const SCHEMA_FORMAT_OFFSET: usize = 44;
        const ENCODING_OFFSET: usize = 56;
        const UTF_8: u32 = 1;
        let schema = std::mem::take(&mut self.schema);
        self.write_tree(TreeKind::Table, schema, true);
        let mut file = Some(self.file).filter(|file| file.len() < LENGTH_MAX)?;
        file[..PAGE_SIZE_OFFSET].copy_from_slice(MAGIC);
        let [high_byte, low_byte] = (PAGE_SIZE as u16).to_be_bytes();
        // A rollback journal, no reserved bytes, and the three fixed fractions of a page that a
        // record may take.
        file[PAGE_SIZE_OFFSET..CHANGE_COUNTER_OFFSET]
            .copy_from_slice(&[high_byte, low_byte, 1, 1, 0, 64, 32, 32]);
        for (offset, word) in [
            (CHANGE_COUNTER_OFFSET, 1),
            (PAGE_COUNT_OFFSET, (file.len() / PAGE_SIZE) as u32),
            (SCHEMA_COOKIE_OFFSET, 1),
            (SCHEMA_FORMAT_OFFSET, 4),
            (ENCODING_OFFSET, UTF_8),
            (USER_VERSION_OFFSET, version.cast_unsigned()),
            (APPLICATION_ID_OFFSET, application.cast_unsigned()),
            // SQLite's "version-valid-for" number, which must equal the change counter.
            (VERSION_VALID_FOR_OFFSET, 1),
        ] {
            file[offset..offset + 4].copy_from_slice(&word.to_be_bytes());
        }
        Some(file)
    }

    fn add_schema_row(&mut self, names: [&str; 3], root: u32, sql: Value) {
        let [kind, name, table] = names.map(Value::Text);
        self.schema.push(record::encode(&[kind, name, table, Value::Integer(root.into()), sql]));
    }

    fn write_index(&mut self, mut rows: Vec<Vec<Value>>, key: usize) -> u32 {
        let order = |left: &Vec<Value>, right: &Vec<Value>| {
            let mut columns =
                left.iter().zip(right).take(key).map(|(left, right)| left.compare_keys(right));
            columns.find(|order| order.is_ne()).unwrap_or(std::cmp::Ordering::Equal)
        };
        rows.order_by(order);
        let latest =
            rows.chunk_by(|left, right| order(left, right).is_eq()).filter_map(<[_]>::last);
        self.write_tree(TreeKind::Index, latest.map(|row| record::encode(row)).collect(), false)
    }

    /// Writes a b-tree of `records` and returns its root's page number, which is 1 for the schema.
    fn write_tree(&mut self, tree: TreeKind, records: Vec<Vec<u8>>, is_schema: bool) -> u32 {
        let cells =
            (1..).zip(records).map(|(rowid, record)| self.cell(tree, rowid, &record)).collect();
        let mut level = Level { cells, right: None };
        let start = if is_schema { FILE_HEADER_LEN } else { 0 };
        while fitting_count(&level.cells, level.right.is_none(), start) < level.cells.len() {
            level = self.write_level(tree, &level);
        }
        let root = if is_schema { 1 } else { self.allocate() };
        self.fill_page(root, tree, &level.cells, level.right);
        root
    }

    /// Spreads a level over pages, and returns the level above them.
    fn write_level(&mut self, tree: TreeKind, Level { cells, right }: &Level) -> Level {
        let is_leaf = right.is_none();
        // The leaves of a table keep all rows. Elsewhere the cell between two pages moves up.
        let keeps_all = is_leaf && tree == TreeKind::Table;

        let mut rest = &cells[..];
        let mut parent_cells = Vec::new();
        loop {
            let page = self.allocate();
            let mut count = fitting_count(rest, is_leaf, 0);
            if count == rest.len() {
                self.fill_page(page, tree, rest, *right);
                return Level { cells: parent_cells, right: Some(page.to_be_bytes()) };
            }

            let mut divider = page.to_be_bytes().to_vec();
            if keeps_all {
                self.fill_page(page, tree, &rest[..count], None);
                rest = &rest[count..];
                put_varint(&mut divider, cells.len() - rest.len());
            } else {
                // Leave a cell for the last page. At least four such cells fit on a page, so this
                // one is not emptied.
                count -= usize::from(count + 1 == rest.len());
                let (child, between) = rest[count].split_at(if is_leaf { 0 } else { 4 });
                self.fill_page(page, tree, &rest[..count], child.try_into().ok());
                divider.extend_from_slice(between);
                rest = &rest[count + 1..];
            }
            parent_cells.push(divider);
        }
    }

    /// Encodes `record` as a leaf cell, and writes the part that does not fit to overflow pages.
    fn cell(&mut self, tree: TreeKind, rowid: usize, record: &[u8]) -> Vec<u8> {
        let (local, overflow) = record.split_at(tree.local_size(record.len(), PAGE_SIZE));
        let mut cell = Vec::with_capacity(local.len() + 12);
        put_varint(&mut cell, record.len());
        if tree == TreeKind::Table {
            put_varint(&mut cell, rowid);
        }
        cell.extend_from_slice(local);
        let count = overflow.len().div_ceil(PAGE_SIZE - 4);
        for (index, piece) in overflow.chunks(PAGE_SIZE - 4).enumerate() {
            let number = self.allocate();
            if index == 0 {
                cell.extend(number.to_be_bytes());
            }
            let next = if index + 1 < count { number + 1 } else { 0 };
            let page = self.page(number);
            page[..4].copy_from_slice(&next.to_be_bytes());
            page[4..4 + piece.len()].copy_from_slice(piece);
        }
        cell
    }

    fn fill_page(
        &mut self,
        number: u32,
        tree: TreeKind,
        cells: &[Vec<u8>],
        right: Option<[u8; 4]>,
    ) {
        let page = self.page(number);
        let start = if number == 1 { FILE_HEADER_LEN } else { 0 };
        let put = |page: &mut [u8], offset: usize, number: usize| {
            page[start + offset..][..2].copy_from_slice(&(number as u16).to_be_bytes());
        };
        let mut content = PAGE_SIZE;
        for (index, cell) in cells.iter().enumerate() {
            content -= cell.len().max(CELL_MIN);
            page[content..content + cell.len()].copy_from_slice(cell);
            put(page, page_header_len(right.is_none()) + 2 * index, content);
        }
        page[start] = tree.page_type(right.is_none());
        // The header has the cell count at byte 3, the start of the cells at 5 and the rightmost
        // child at 8.
        put(page, 3, cells.len());
        put(page, 5, content);
        if let Some(right) = right {
            page[start + 8..start + 12].copy_from_slice(&right);
        }
    }

    fn allocate(&mut self) -> u32 {
        self.file.resize(self.file.len() + PAGE_SIZE, 0);
        (self.file.len() / PAGE_SIZE) as u32
    }

    fn page(&mut self, number: u32) -> &mut [u8] {
        &mut self.file[(number as usize - 1) * PAGE_SIZE..][..PAGE_SIZE]
    }
}

/// Returns how many leading `cells` fit on a page whose header begins at offset `start`.
fn fitting_count(cells: &[Vec<u8>], is_leaf: bool, start: usize) -> usize {
    let mut used = start + page_header_len(is_leaf);
    let fits = |cell: &&Vec<u8>| {
        used += 2 + cell.len().max(CELL_MIN);
        used <= PAGE_SIZE
    };
    cells.iter().take_while(fits).count()
}
