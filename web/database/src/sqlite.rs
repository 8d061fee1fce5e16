//! SQLite's file format (<https://www.sqlite.org/fileformat2.html>): whole tables are read, and a
//! whole file is written once.
//!
//! There is no SQL, lookup or in-place update. SQLite itself would need a C compiler for wasm,
//! which the project's build does not require. The small Rust crates (`sqlite_wasm_reader`,
//! `sqlite-btree`) only read, and an engine such as Turso is too large a download for opening and
//! saving a file.

mod wal;
mod read;
mod record;
mod write;

pub use read::{Reader, is_database};
pub use record::Value;
pub use wal::is_wal;
pub use write::Writer;

/// The error for a file that violates the format, for example by being truncated or having
/// inconsistent pages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CorruptFile;

const MAGIC: &[u8; 16] = b"SQLite format 3\0";
/// The length of the file's header, which is the start of page 1.
const FILE_HEADER_LEN: usize = 100;

/// The offset of the page size in the file header. The following constants locate the other header
/// fields.
const PAGE_SIZE_OFFSET: usize = 16;
const RESERVED_BYTES_OFFSET: usize = 20;
const CHANGE_COUNTER_OFFSET: usize = 24;
const PAGE_COUNT_OFFSET: usize = 28;
const TEXT_ENCODING_OFFSET: usize = 56;
const USER_VERSION_OFFSET: usize = 60;
const APPLICATION_ID_OFFSET: usize = 68;
/// The offset of the "version-valid-for" number. The page count is valid only if that equals the
/// change counter.
const VERSION_VALID_FOR_OFFSET: usize = 92;

/// The kind of a b-tree, which determines its key.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TreeKind {
    /// A tree keyed by rowid, in which only leaves hold records.
    Table,
    /// A tree keyed by the record itself, as in an index or a `WITHOUT ROWID` table. Every cell
    /// holds a record.
    Index,
}

impl TreeKind {
    /// Returns the page type, which is the first byte of a b-tree page's header.
    fn page_type(self, is_leaf: bool) -> u8 {
        const INTERIOR_INDEX: u8 = 2;
        const INTERIOR_TABLE: u8 = 5;
        const LEAF_BIT: u8 = 8;
        (if self == Self::Table { INTERIOR_TABLE } else { INTERIOR_INDEX })
            + if is_leaf { LEAF_BIT } else { 0 }
    }

    /// Returns how many bytes of a record are stored in its cell. The rest go into a chain of
    /// overflow pages.
    fn local_size(self, length: usize, usable: usize) -> usize {
        // The thresholds are X and M in the section on b-tree pages of the file format.
        let max = if self == Self::Table { usable - 35 } else { (usable - 12) * 64 / 255 - 23 };
        if length <= max {
            return length;
        }
        let min = (usable - 12) * 32 / 255 - 23;
        Some(min + (length - min) % (usable - 4)).filter(|local| *local <= max).unwrap_or(min)
    }
}

/// Returns the length of a b-tree page's header.
fn page_header_len(is_leaf: bool) -> usize {
    if is_leaf { 8 } else { 12 }
}

fn u16_at(bytes: &[u8], offset: usize) -> Result<usize, CorruptFile> {
    Ok(u16::from_be_bytes(*bytes.get(offset..).and_then(<[u8]>::first_chunk).ok_or(CorruptFile)?)
        .into())
}

fn u32_at(bytes: &[u8], offset: usize) -> Result<u32, CorruptFile> {
    Ok(u32::from_be_bytes(*bytes.get(offset..).and_then(<[u8]>::first_chunk).ok_or(CorruptFile)?))
}
