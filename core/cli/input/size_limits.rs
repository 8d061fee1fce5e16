//! Size limits for input files: workload logs, task tables and scenarios. The limits are fractions
//! of the program's memory limit and apply to the decompressed data.
//!
//! A file is loaded completely before it is parsed. Parsing takes many times longer, so an
//! oversized file is rejected quickly. Loading first also stops an endless stream that the parser
//! would discard, such as endless comments.

use crate::memory::{self, ByteSize};
use std::io;
use switchyard_api::import::InputStream;

/// The bytes of the memory limit budgeted for each line of a log and each task of a scenario.
const TASK_BYTES: u64 = 500;
/// The memory needed to parse a text, as a multiple of its length. A YAML tree is the worst case.
const PARSE_FACTOR: u64 = 8;
/// The ratio of the memory limit to the maximum length of one line.
const LINE_LIMIT_DIVISOR: u64 = 200;

/// Loads a log or a table into memory. Returns an error if it has too many bytes or lines, or if a
/// line is too long.
pub fn load_log(incoming: InputStream) -> io::Result<InputStream> {
    let limit = memory::limit().0;
    // A log may take a quarter of the memory limit.
    let mut size = ByteBudget { read: 0, max: limit / 4 };
    let mut line_length = 0;
    let mut line_feeds = 0;
    let mut carriage_returns = 0;
    incoming.load(|block| {
        size.add(block)?;
        let count = |end: u8| block.iter().filter(|byte| **byte == end).count() as u64;
        line_feeds += count(b'\n');
        carriage_returns += count(b'\r');
        if line_feeds.max(carriage_returns) > limit / TASK_BYTES {
            return Err(limit_error(format_args!("more than {} lines", limit / TASK_BYTES)));
        }
        let bytes_after_break = block.iter().rev().position(|byte| matches!(byte, b'\n' | b'\r'));
        line_length = bytes_after_break.unwrap_or(line_length + block.len());
        if line_length as u64 > limit / LINE_LIMIT_DIVISOR {
            Err(limit_error(format_args!(
                "a line of more than {}",
                ByteSize(limit / LINE_LIMIT_DIVISOR)
            )))
        } else {
            Ok(())
        }
    })
}

/// Reads all bytes of a scenario. Its size limit is twice that of a log, because the format is more
/// verbose.
pub fn load_scenario(incoming: InputStream) -> io::Result<Vec<u8>> {
    let limit = memory::limit().0;
    let mut size = ByteBudget { read: 0, max: limit / 2 };
    let mut tasks = 0;
    let loaded = incoming.load(|block| {
        // Count the tasks by the `work` key, which every task has.
        tasks += String::from_utf8_lossy(block).matches("work:").count() as u64;
        if tasks > limit / TASK_BYTES {
            Err(limit_error(format_args!("more than {} tasks", limit / TASK_BYTES)))
        } else {
            size.add(block)
        }
    });
    loaded?.bytes(usize::MAX)
}

struct ByteBudget {
    read: u64,
    max: u64,
}

impl ByteBudget {
    fn add(&mut self, block: &[u8]) -> io::Result<()> {
        self.read += block.len() as u64;
        memory::allow_extra_bytes(block.len() as u64 * PARSE_FACTOR);
        if self.read > self.max {
            Err(limit_error(format_args!("more than {}", ByteSize(self.max))))
        } else {
            Ok(())
        }
    }
}

fn limit_error(excess: std::fmt::Arguments) -> io::Error {
    io::Error::other(format!("it has {excess}: {}", memory::limit_hint()))
}
