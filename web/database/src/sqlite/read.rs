//! Scans whole tables. Arbitrary input yields either rows or [`CorruptFile`], in time linear in its
//! length.

use super::record::{self, Encoding, Value};
use super::{
    APPLICATION_ID_OFFSET, CHANGE_COUNTER_OFFSET, CorruptFile, FILE_HEADER_LEN, MAGIC,
    PAGE_COUNT_OFFSET, PAGE_SIZE_OFFSET, RESERVED_BYTES_OFFSET, TEXT_ENCODING_OFFSET, TreeKind,
    USER_VERSION_OFFSET, VERSION_VALID_FOR_OFFSET, page_header_len, u16_at, u32_at, wal,
};
use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum depth of a b-tree, which is also SQLite's limit.
const DEPTH_MAX: usize = 20;
/// The smallest usable page size that the file format allows.
const USABLE_MIN: usize = 480;
/// The offset of the cell count in a b-tree page's header.
const CELL_COUNT_OFFSET: usize = 3;
/// The offset of the rightmost child's page number in an interior page's header.
const RIGHT_CHILD_OFFSET: usize = 8;

/// Returns whether `head` is the start of an SQLite database.
pub fn is_database(head: &[u8]) -> bool {
    head.starts_with(MAGIC)
}

/// A database in memory.
pub struct Reader<'a> {
    file: &'a [u8],
    wal_pages: BTreeMap<u32, &'a [u8]>,
    page_size: usize,
    /// The usable bytes per page. Invariant: between 480 and `page_size`.
    usable: usize,
}

/// A callback that receives a row's rowid (0 in a `WITHOUT ROWID` table) and values.
type Visit<'v> = dyn FnMut(i64, &[Value]) -> Result<(), CorruptFile> + 'v;

impl<'a> Reader<'a> {
    /// Creates a reader for `file` and its write-ahead `log`, which may be empty.
    ///
    /// # Errors
    /// Returns an error if the header is not SQLite's, or if the file is shorter than the header
    /// validly declares and `log` has no committed pages.
    pub fn new(file: &'a [u8], log: &'a [u8]) -> Result<Self, CorruptFile> {
        // The size 65,536 does not fit into 2 bytes and is stored as 1.
        let page_size = match u16_at(file, PAGE_SIZE_OFFSET)? {
            1 => 1 << 16,
            size => size,
        };
        let usable =
            page_size.saturating_sub((*file.get(RESERVED_BYTES_OFFSET).ok_or(CorruptFile)?).into());
        if !is_database(file) || !page_size.is_power_of_two() || usable < USABLE_MIN {
            return Err(CorruptFile);
        }
        let reader =
            Self { file, wal_pages: wal::committed_pages(log, page_size), page_size, usable };
        let header = reader.page(1)?;
        let count = u32_at(header, PAGE_COUNT_OFFSET)?;
        // The header's page count is valid only if its change counter equals its
        // "version-valid-for" number.
        if count > 0
            && u32_at(header, CHANGE_COUNTER_OFFSET) == u32_at(header, VERSION_VALID_FOR_OFFSET)
            && reader.wal_pages.is_empty()
        {
            reader.page(count)?;
        }
        Ok(reader)
    }

    /// Returns the values of `PRAGMA application_id` and `PRAGMA user_version`.
    ///
    /// # Errors
    /// Returns an error if the first page is missing.
    pub fn application_id_and_version(&self) -> Result<(i32, i32), CorruptFile> {
        let header = self.page(1)?;
        Ok((
            u32_at(header, APPLICATION_ID_OFFSET)?.cast_signed(),
            u32_at(header, USER_VERSION_OFFSET)?.cast_signed(),
        ))
    }

    /// Returns whether the database has neither tables nor views.
    ///
    /// # Errors
    /// Returns an error if the first page is missing.
    pub fn is_empty(&self) -> Result<bool, CorruptFile> {
        let first = self.page(1)?;
        Ok(first[FILE_HEADER_LEN] == TreeKind::Table.page_type(true)
            && u16_at(first, FILE_HEADER_LEN + CELL_COUNT_OFFSET)? == 0)
    }

    /// Visits the rows of a table in the order of its key. In a table `WITHOUT ROWID` the key's
    /// columns come first.
    ///
    /// # Errors
    /// Returns an error if the table does not exist, its pages are damaged, or `visit` fails.
    pub fn for_each_row(&self, table: &str, visit: &mut Visit) -> Result<(), CorruptFile> {
        self.walk(self.root_page(table)?.ok_or(CorruptFile)?, visit)
    }

    /// Returns the number of the root page of `table`, or `None` if there is no such table.
    pub(crate) fn root_page(&self, table: &str) -> Result<Option<u32>, CorruptFile> {
        let mut root = None;
        self.walk(1, &mut |_, row| {
            if let [Value::Text("table"), Value::Text(name), _, Value::Integer(page), ..] = *row
                && name == table
            {
                root = u32::try_from(page).ok();
            }
            Ok(())
        })?;
        Ok(root)
    }

    fn walk(&self, root: u32, visit: &mut Visit) -> Result<(), CorruptFile> {
        let bytes_left = self.file.len().saturating_add(self.wal_pages.len() * self.page_size);
        let encoding = match u32_at(self.page(1)?, TEXT_ENCODING_OFFSET)? {
            2 => Encoding::Utf16(u16::from_le_bytes),
            3 => Encoding::Utf16(u16::from_be_bytes),
            _ => Encoding::Utf8,
        };
        Walk { reader: self, encoding, seen: BTreeSet::new(), bytes_left }.tree(root, 0, visit)
    }

    /// Returns the usable bytes of a page, preferring the version in the write-ahead log.
    fn page(&self, number: u32) -> Result<&'a [u8], CorruptFile> {
        let stored = || self.file.chunks_exact(self.page_size).nth(number.checked_sub(1)? as usize);
        Ok(&self.wal_pages.get(&number).copied().or_else(stored).ok_or(CorruptFile)?[..self.usable])
    }
}

/// One pass through a b-tree.
struct Walk<'a> {
    reader: &'a Reader<'a>,
    encoding: Encoding,
    /// The pages visited so far, used to detect cycles.
    seen: BTreeSet<u32>,
    /// The remaining budget of record bytes, which stops overlapping cells from yielding more data
    /// than the file holds.
    bytes_left: usize,
}

impl<'a> Walk<'a> {
    fn tree(&mut self, number: u32, depth: usize, visit: &mut Visit) -> Result<(), CorruptFile> {
        if depth >= DEPTH_MAX {
            return Err(CorruptFile);
        }

        let page = self.page(number)?;
        let start = if number == 1 { FILE_HEADER_LEN } else { 0 };
        // Bit 3 of the page type marks a leaf.
        let is_leaf = page[start] & 8 != 0;
        let tree = [TreeKind::Table, TreeKind::Index]
            .into_iter()
            .find(|tree| tree.page_type(is_leaf) == page[start])
            .ok_or(CorruptFile)?;

        // Cell pointers have 2 bytes. An interior cell begins with its child's 4-byte page number.
        for cell_index in 0..u16_at(page, start + CELL_COUNT_OFFSET)? {
            let mut cell = page
                .get(u16_at(page, start + page_header_len(is_leaf) + 2 * cell_index)?..)
                .ok_or(CorruptFile)?;
            if !is_leaf {
                self.tree(u32_at(cell, 0)?, depth + 1, visit)?;
                cell = &cell[4..];
            }
            if is_leaf || tree == TreeKind::Index {
                let length = record::read_length(&mut cell)?;
                let rowid = if tree == TreeKind::Table {
                    record::read_varint(&mut cell)?.cast_signed()
                } else {
                    0
                };
                visit(
                    rowid,
                    &record::decode(
                        &self.record(tree, cell, length)?,
                        self.encoding,
                        &mut Vec::new(),
                    )?,
                )?;
            }
        }

        if is_leaf {
            Ok(())
        } else {
            self.tree(u32_at(page, start + RIGHT_CHILD_OFFSET)?, depth + 1, visit)
        }
    }

    fn record(
        &mut self,
        tree: TreeKind,
        cell: &'a [u8],
        length: usize,
    ) -> Result<Cow<'a, [u8]>, CorruptFile> {
        self.bytes_left = self.bytes_left.checked_sub(length).ok_or(CorruptFile)?;
        let (local, mut link) = cell
            .split_at_checked(tree.local_size(length, self.reader.usable))
            .ok_or(CorruptFile)?;
        // Each overflow page begins with the 4-byte number of the next one.
        let mut record = Cow::Borrowed(local);
        while record.len() < length {
            link = self.page(u32_at(link, 0)?)?;
            let chunk_len = (length - record.len()).min(link.len() - 4);
            record.to_mut().extend_from_slice(&link[4..4 + chunk_len]);
        }
        Ok(record)
    }

    fn page(&mut self, number: u32) -> Result<&'a [u8], CorruptFile> {
        if self.seen.insert(number) { self.reader.page(number) } else { Err(CorruptFile) }
    }
}
