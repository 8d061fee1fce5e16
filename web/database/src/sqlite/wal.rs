//! The write-ahead log, the file whose name ends in `-wal`: pages that are newer than those of the
//! database.
//!
//! A frame is valid if its salts match the header's, its running checksum is correct, and a commit
//! follows it. The first invalid frame ends the log, as in SQLite's recovery.

use super::u32_at;
use std::collections::BTreeMap;

/// The log's magic number. If a file sets the lowest bit, its checksum reads words as big-endian.
const MAGIC: u32 = 0x377f_0682;
const HEADER_LEN: usize = 32;
const FRAME_HEADER_LEN: usize = 24;

/// Returns whether `head` is the start of a write-ahead log.
pub fn is_wal(head: &[u8]) -> bool {
    u32_at(head, 0).is_ok_and(|magic| magic & !1 == MAGIC)
}

/// Returns the newest committed content of each page, by page number.
pub fn committed_pages(log: &[u8], page_size: usize) -> BTreeMap<u32, &[u8]> {
    let mut committed = BTreeMap::new();
    let mut pending = Vec::new();
    let Some((header, frames)) = log.split_at_checked(HEADER_LEN) else { return committed };

    // The lowest bit of the magic number gives the byte order of the checksum's input.
    let word = if header[3] & 1 == 1 { u32::from_be_bytes } else { u32::from_le_bytes };
    let update_checksum = |sum: [u32; 2], bytes: &[u8]| {
        bytes.as_chunks::<4>().0.as_chunks::<2>().0.iter().fold(
            sum,
            |[first, second], [even, odd]| {
                let first = first.wrapping_add(word(*even)).wrapping_add(second);
                [first, second.wrapping_add(word(*odd)).wrapping_add(first)]
            },
        )
    };
    let matches_checksum =
        |bytes: &[u8], sum: [u32; 2]| sum.map(u32::to_be_bytes).as_flattened() == bytes;

    // The header has the page size at byte 8, the salts at 16 and the checksum at 24.
    let mut sum = update_checksum([0; 2], &header[..24]);
    if !is_wal(header)
        || u32_at(header, 8) != Ok(page_size as u32)
        || !matches_checksum(&header[24..], sum)
    {
        return committed;
    }

    for frame in frames.chunks_exact(FRAME_HEADER_LEN + page_size) {
        // A frame has the page number at byte 0, the database's size at 4, the salts at 8 and the
        // checksum at 16.
        let (head, page) = frame.split_at(FRAME_HEADER_LEN);
        sum = update_checksum(update_checksum(sum, &head[..8]), page);
        if head[8..16] != header[16..24] || !matches_checksum(&head[16..], sum) {
            break;
        }

        pending.extend(u32_at(head, 0).map(|number| (number, page)));
        // Only a transaction's last frame records the database's size, which marks the commit.
        if head[4..8] != [0; 4] {
            committed.extend(pending.drain(..));
        }
    }
    committed
}
