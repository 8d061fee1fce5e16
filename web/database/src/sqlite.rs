//! SQLite's file format (<https://www.sqlite.org/fileformat2.html>): whole tables are read, and a whole file is written once.
//!
//! There is no SQL, no search and no change in place. SQLite's own source would need a C compiler for wasm, which the
//! project's build does not ask for. The small crates in Rust (`sqlite_wasm_reader`, `sqlite-btree`) only read, and an engine
//! such as Turso is far more than a page should fetch for two buttons.

mod wal;
mod read;
mod record;
mod write;

pub use read::{Reader, is_database};
pub use record::Value;
pub use wal::is_log;
pub use write::Writer;

/// The bytes are not what the format says: a file that is cut short, or whose pages do not fit together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Damaged;

const MAGIC: &[u8; 16] = b"SQLite format 3\0";
/// The length of the file's header, which is the start of page 1.
const HEADER: usize = 100;

/// Places in the file's header.
const PAGE_SIZE_OFFSET: usize = 16;
const RESERVED_OFFSET: usize = 20;
const CHANGES_OFFSET: usize = 24;
const PAGE_COUNT_OFFSET: usize = 28;
const TEXT_ENCODING_OFFSET: usize = 56;
const USER_VERSION_OFFSET: usize = 60;
const APPLICATION_ID_OFFSET: usize = 68;
const VALID_FOR_OFFSET: usize = 92;

/// What orders a b-tree.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Tree {
    /// The rowid: only leaves have records.
    Table,
    /// The record itself, as in an index or a table `WITHOUT ROWID`: every cell has one.
    Index,
}

impl Tree {
    /// The first byte of a page.
    fn flag(self, is_leaf: bool) -> u8 {
        (if self == Self::Table { 5 } else { 2 }) + if is_leaf { 8 } else { 0 }
    }

    /// How many bytes of a record stand in its cell. The others are in a chain of overflow pages.
    fn local_size(self, length: usize, usable: usize) -> usize {
        let max = if self == Self::Table { usable - 35 } else { (usable - 12) * 64 / 255 - 23 };
        if length <= max {
            return length;
        }
        let min = (usable - 12) * 32 / 255 - 23;
        Some(min + (length - min) % (usable - 4)).filter(|local| *local <= max).unwrap_or(min)
    }
}

/// The length of a b-tree page's header.
fn page_header(is_leaf: bool) -> usize {
    if is_leaf { 8 } else { 12 }
}

fn u16_at(bytes: &[u8], at: usize) -> Result<usize, Damaged> {
    Ok(u16::from_be_bytes(*bytes.get(at..).and_then(<[u8]>::first_chunk).ok_or(Damaged)?).into())
}

fn u32_at(bytes: &[u8], at: usize) -> Result<u32, Damaged> {
    Ok(u32::from_be_bytes(*bytes.get(at..).and_then(<[u8]>::first_chunk).ok_or(Damaged)?))
}
