//! How long a log, a table or a scenario may be. The bounds are shares of the memory limit, and hold for what is unpacked.
//!
//! A file is loaded before it is parsed, which takes many times as long: so one that is too long is refused quickly. That also
//! ends a stream of which nothing would be kept, such as endless comments.

use crate::cli::memory::{self, Size};
use std::io;
use switchyard::import::Incoming;

/// Bytes of the limit for each line of a log, and for each task of a scenario.
const TASK_BYTES: u64 = 500;
/// What reading a text takes, in times its length: a tree of YAML is the most.
const PARSE_FACTOR: u64 = 8;

/// A log or a table, loaded.
pub fn load_log(incoming: Incoming) -> io::Result<Incoming> {
    let limit = memory::limit().0;
    let mut size = Length { read: 0, max: limit / 4 };
    let mut line = 0;
    let mut line_feeds = 0;
    let mut returns = 0;
    incoming.load(|block| {
        size.add(block)?;
        let count = |end: u8| block.iter().filter(|byte| **byte == end).count() as u64;
        (line_feeds, returns) = (line_feeds + count(b'\n'), returns + count(b'\r'));
        if line_feeds.max(returns) > limit / TASK_BYTES {
            return Err(too_much(format_args!("more than {} lines", limit / TASK_BYTES)));
        }
        let last = block.iter().rev().position(|byte| matches!(byte, b'\n' | b'\r'));
        line = last.unwrap_or(line + block.len());
        if line as u64 > limit / 200 {
            Err(too_much(format_args!("a line of more than {}", Size(limit / 200))))
        } else {
            Ok(())
        }
    })
}

/// All bytes of a scenario. It may be twice as long as a log, since it says the same in more words.
pub fn load_scenario(incoming: Incoming) -> io::Result<Vec<u8>> {
    let limit = memory::limit().0;
    let mut size = Length { read: 0, max: limit / 2 };
    let mut tasks = 0;
    let loaded = incoming.load(|block| {
        // Every task has this key.
        tasks += String::from_utf8_lossy(block).matches("work:").count() as u64;
        if tasks > limit / TASK_BYTES {
            Err(too_much(format_args!("more than {} tasks", limit / TASK_BYTES)))
        } else {
            size.add(block)
        }
    });
    loaded?.bytes(usize::MAX)
}

struct Length {
    read: u64,
    max: u64,
}

impl Length {
    fn add(&mut self, block: &[u8]) -> io::Result<()> {
        self.read += block.len() as u64;
        memory::allow_extra_bytes(block.len() as u64 * PARSE_FACTOR);
        if self.read > self.max { Err(too_much(format_args!("more than {}", Size(self.max)))) } else { Ok(()) }
    }
}

fn too_much(what: std::fmt::Arguments) -> io::Error {
    io::Error::other(format!("it has {what}: {}", memory::limit_hint()))
}
