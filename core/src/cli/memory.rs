//! The bound on memory, `--max-memory`, which the program's allocator keeps.
//!
//! Tasks, messages, log entries and the rows of an export can all pile up, in any command. The allocator sees them all, and ends the
//! program with a message and exit code 1 where it would be killed or abort. What grows only in proportion to an input of bounded
//! size is allowed on top of the limit. SQLite's memory and the threads' stacks are not counted.

#![allow(unsafe_code)] // `GlobalAlloc` is an unsafe trait

use super::output;
use mimalloc::MiMalloc;
use std::alloc::{GlobalAlloc, Layout};
use std::cell::Cell;
use std::fmt;
use std::io::{self, IsTerminal as _};
use std::str::FromStr;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU64, Ordering::Relaxed};
use std::time::Duration;
use switchyard::scenario::Scenario;

const MB: u64 = 1_000_000;
const GB: u64 = 1_000 * MB;
pub const DEFAULT: Size = Size(2 * GB);

/// The allowance for a task that an input lists, in bytes: enough for its copies in a race of 6 lanes.
const LISTED_TASK_BYTES: u64 = 8_000;
/// A thread adds to the shared count only so many bytes at a time, so that threads do not contend for it.
const BATCH: i64 = 1 << 16;

static LIMIT: AtomicU64 = AtomicU64::new(DEFAULT.0);
static ALLOWANCE: AtomicU64 = AtomicU64::new(0);
/// How many runs may go on at once.
static THREADS: AtomicU64 = AtomicU64::new(1);
static LISTED: AtomicU64 = AtomicU64::new(0);
static ALLOCATED: AtomicI64 = AtomicI64::new(0);
static IS_ENDING: AtomicBool = AtomicBool::new(false);

thread_local! {
    /// What this thread has yet to add to `ALLOCATED`. It has no destructor, so using it allocates nothing.
    static UNCOUNTED: Cell<i64> = const { Cell::new(0) };
}

/// An amount of memory, in bytes.
#[derive(Clone, Copy, PartialEq)]
pub struct Size(pub u64);

impl FromStr for Size {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let text = text.to_ascii_uppercase();
        let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
        let unit = match unit {
            "M" | "MB" => MB,
            "G" | "GB" => GB,
            "MI" | "MIB" => 1 << 20,
            "GI" | "GIB" => 1 << 30,
            _ => 0,
        };
        let bytes = number.trim().parse().map_or(0, |number: f64| (number * unit as f64) as u64);
        let is_valid = (MB..=1_000_000 * GB).contains(&bytes);
        is_valid.then_some(Self(bytes)).ok_or("expected a size from 1MB up, such as 500MB or 8GB")
    }
}

impl fmt::Display for Size {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_multiple_of(GB) {
            write!(f, "{}GB", self.0 / GB)
        } else {
            write!(f, "{}MB", self.0 as f64 / MB as f64)
        }
    }
}

pub fn limit() -> Size {
    Size(LIMIT.load(Relaxed))
}

pub fn set_limit(size: Size) {
    LIMIT.store(size.0, Relaxed);
}

/// The flag that gives another process the same limit; none for the default.
pub fn limit_flag() -> Option<String> {
    (limit() != DEFAULT).then(|| format!("--max-memory={}", limit()))
}

/// The end of every message about a limit that follows from this one.
pub fn limit_hint() -> impl fmt::Display {
    fmt::from_fn(|f| write!(f, "raise the limit with --max-memory, such as --max-memory {}", Size(2 * limit().0)))
}

/// Allows so many bytes on top of the limit.
pub fn allow_extra_bytes(bytes: u64) {
    let _ = ALLOWANCE.fetch_update(Relaxed, Relaxed, |allowed| Some(allowed.saturating_add(bytes)));
}

/// Allows an eighth of the limit for each thread but the first. To be called before [`allow_tasks`].
pub fn allow_threads(threads: usize) {
    THREADS.store(threads as u64, Relaxed);
    allow_extra_bytes((limit().0 / 8).saturating_mul(threads.saturating_sub(1) as u64));
}

/// Allows for the tasks that a scenario lists, on every thread.
pub fn allow_tasks(scenario: &Scenario) {
    let tasks: usize = scenario.workload.iter().map(|source| source.tasks.len()).sum();
    LISTED.store(tasks as u64, Relaxed);
    allow_extra_bytes((tasks as u64 * LISTED_TASK_BYTES).saturating_mul(THREADS.load(Relaxed)));
}

/// How many tasks the input lists.
pub fn listed_tasks() -> u64 {
    LISTED.load(Relaxed)
}

struct BoundedAllocator;

#[global_allocator]
static ALLOCATOR: BoundedAllocator = BoundedAllocator;

// SAFETY: every call goes to mimalloc as it came, and nothing here unwinds.
unsafe impl GlobalAlloc for BoundedAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count(layout.size() as i64);
        // SAFETY: the caller keeps the same contract.
        check_allocation(unsafe { MiMalloc.alloc(layout) })
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        count(layout.size() as i64);
        // SAFETY: the caller keeps the same contract.
        check_allocation(unsafe { MiMalloc.alloc_zeroed(layout) })
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        count(size as i64 - layout.size() as i64);
        // SAFETY: the caller keeps the same contract.
        check_allocation(unsafe { MiMalloc.realloc(block, layout, size) })
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        count(-(layout.size() as i64));
        // SAFETY: the caller keeps the same contract.
        unsafe { MiMalloc.dealloc(block, layout) }
    }
}

#[inline]
fn count(bytes: i64) {
    let uncounted = UNCOUNTED.get().saturating_add(bytes);
    UNCOUNTED.set(uncounted);
    if !(-BATCH..BATCH).contains(&uncounted) {
        publish();
    }
}

#[cold]
fn publish() {
    let bytes = UNCOUNTED.take();
    let allocated = ALLOCATED.fetch_add(bytes, Relaxed).saturating_add(bytes).max(0) as u64;
    if bytes > 0 && allocated > limit().0.saturating_add(ALLOWANCE.load(Relaxed)) {
        exit_with(format_args!("this needs more memory than the limit of {}{CAUSE}: {}", limit(), limit_hint()));
    }
}

#[inline]
fn check_allocation(block: *mut u8) -> *mut u8 {
    if block.is_null() {
        out_of_memory();
    }
    block
}

#[cold]
fn out_of_memory() {
    let megabytes = ALLOCATED.load(Relaxed) / MB as i64;
    exit_with(format_args!(
        "this needs {megabytes}MB of memory or more{CAUSE}: the system has no more, whatever --max-memory allows"
    ));
    // Another thread is ending the program, and a null pointer would abort it before the message is out.
    std::thread::sleep(Duration::from_secs(5));
}

const CAUSE: &str = " (as when tasks arrive faster than they end)";

/// Returns only when the program is ending already.
fn exit_with(message: fmt::Arguments) {
    if IS_ENDING.swap(true, Relaxed) {
        return;
    }
    let progress_bar_erased = if io::stderr().is_terminal() { "\r\x1b[2K" } else { "" };
    output::eprint_line(format_args!("{progress_bar_erased}error: {message}"));
    output::remove_unfinished();
    std::process::exit(1);
}
