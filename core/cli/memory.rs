//! The memory limit, `--max-memory`, which the global allocator enforces.
//!
//! Tasks, messages, log entries and the rows of an export can all pile up, in any command. The
//! allocator counts them all, and exits with a message and code 1 before the process would be
//! killed or abort. Memory that grows only in proportion to a size-limited input is allowed on top
//! of the limit. SQLite's memory and the threads' stacks are not counted.

#![allow(unsafe_code)] // `GlobalAlloc` is an unsafe trait

use super::output;
use mimalloc::MiMalloc;
use std::alloc::{GlobalAlloc, Layout};
use std::cell::Cell;
use std::fmt;
use std::io::{self, IsTerminal as _};
use std::str::FromStr;
use std::sync::atomic::{AtomicBool, AtomicI64, AtomicU8, AtomicU64, Ordering::Relaxed};
use std::time::Duration;
use switchyard_api::scenario::Scenario;

const MB: u64 = 1_000_000;
const GB: u64 = 1_000 * MB;
pub const DEFAULT_LIMIT: ByteSize = ByteSize(2 * GB);

/// The allowance in bytes for each task listed in the input: enough for its copies when 6 variants
/// of a scenario are run side by side.
const LISTED_TASK_BYTES: u64 = 8_000;
/// The number of bytes that a thread accumulates before it updates `ALLOCATED`, to avoid
/// contention.
const BATCH_BYTES: i64 = 1 << 16;

static LIMIT: AtomicU64 = AtomicU64::new(DEFAULT_LIMIT.0);
/// The bytes that are allowed on top of `LIMIT`.
static ALLOWANCE: AtomicU64 = AtomicU64::new(0);
/// The number of simulations that may run concurrently.
static THREADS: AtomicU64 = AtomicU64::new(1);
static LISTED_TASKS: AtomicU64 = AtomicU64::new(0);
static ALLOCATED: AtomicI64 = AtomicI64::new(0);
static EXIT_CODE: AtomicU8 = AtomicU8::new(1);
static IS_EXITING: AtomicBool = AtomicBool::new(false);

thread_local! {
    /// The bytes that this thread has not yet added to `ALLOCATED`. The cell has no destructor, so
    /// using it does not allocate.
    static UNCOUNTED: Cell<i64> = const { Cell::new(0) };
}

/// An amount of memory, in bytes.
#[derive(Clone, Copy, PartialEq)]
pub struct ByteSize(pub u64);

impl FromStr for ByteSize {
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

impl fmt::Display for ByteSize {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.0.is_multiple_of(GB) {
            write!(f, "{}GB", self.0 / GB)
        } else {
            write!(f, "{}MB", self.0 as f64 / MB as f64)
        }
    }
}

pub fn limit() -> ByteSize {
    ByteSize(LIMIT.load(Relaxed))
}

pub fn set_limit(size: ByteSize) {
    LIMIT.store(size.0, Relaxed);
}

/// Returns the flag that passes the current limit to another process, or `None` if the limit is the
/// default.
pub fn limit_flag() -> Option<String> {
    (limit() != DEFAULT_LIMIT).then(|| format!("--max-memory={}", limit()))
}

/// Returns the advice that ends every error message about a limit derived from `--max-memory`.
pub fn limit_hint() -> impl fmt::Display {
    fmt::from_fn(|f| {
        write!(
            f,
            "raise the limit with --max-memory, such as --max-memory {}",
            ByteSize(2 * limit().0)
        )
    })
}

/// Allows `bytes` more bytes on top of the limit.
pub fn allow_extra_bytes(bytes: u64) {
    let _ = ALLOWANCE.try_update(Relaxed, Relaxed, |allowed| Some(allowed.saturating_add(bytes)));
}

/// Allows an extra eighth of the limit for each thread after the first. Must be called before
/// [`raise_limit_for_tasks`].
pub fn raise_limit_for_threads(threads: usize) {
    THREADS.store(threads as u64, Relaxed);
    allow_extra_bytes((limit().0 / 8).saturating_mul(threads.saturating_sub(1) as u64));
}

/// Allows extra memory for the tasks listed in `scenario`, once per thread.
pub fn raise_limit_for_tasks(scenario: &Scenario) {
    let tasks: usize = scenario.workload.iter().map(|source| source.tasks.len()).sum();
    LISTED_TASKS.store(tasks as u64, Relaxed);
    allow_extra_bytes((tasks as u64 * LISTED_TASK_BYTES).saturating_mul(THREADS.load(Relaxed)));
}

/// Returns the number of tasks listed explicitly in the input.
pub fn listed_task_count() -> u64 {
    LISTED_TASKS.load(Relaxed)
}

struct BoundedAllocator;

#[global_allocator]
static ALLOCATOR: BoundedAllocator = BoundedAllocator;

// SAFETY: every call is forwarded to mimalloc unchanged, and nothing here unwinds.
unsafe impl GlobalAlloc for BoundedAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        count_bytes(layout.size() as i64);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::alloc`.
        check_allocation(unsafe { MiMalloc.alloc(layout) })
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        count_bytes(layout.size() as i64);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::alloc_zeroed`.
        check_allocation(unsafe { MiMalloc.alloc_zeroed(layout) })
    }

    unsafe fn realloc(&self, block: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        count_bytes(size as i64 - layout.size() as i64);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::realloc`.
        check_allocation(unsafe { MiMalloc.realloc(block, layout, size) })
    }

    unsafe fn dealloc(&self, block: *mut u8, layout: Layout) {
        count_bytes(-(layout.size() as i64));
        // SAFETY: the caller upholds the contract of `GlobalAlloc::dealloc`.
        unsafe { MiMalloc.dealloc(block, layout) }
    }
}

#[inline]
fn count_bytes(bytes: i64) {
    let uncounted = UNCOUNTED.get().saturating_add(bytes);
    UNCOUNTED.set(uncounted);
    if !(-BATCH_BYTES..BATCH_BYTES).contains(&uncounted) {
        flush_and_check_limit();
    }
}

#[cold]
fn flush_and_check_limit() {
    let bytes = UNCOUNTED.take();
    let allocated = ALLOCATED.fetch_add(bytes, Relaxed).saturating_add(bytes).max(0) as u64;
    if bytes > 0 && allocated > limit().0.saturating_add(ALLOWANCE.load(Relaxed)) {
        exit_with(format_args!(
            "this needs more memory than the limit of {}{LIKELY_CAUSE}: {}",
            limit(),
            limit_hint()
        ));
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
        "this needs {megabytes}MB of memory or more{LIKELY_CAUSE}: the system has no more, whatever --max-memory allows"
    ));
    // Another thread is already exiting. Wait, because returning a null pointer would abort before
    // its message is printed.
    std::thread::sleep(Duration::from_secs(5));
}

const LIKELY_CAUSE: &str = " (as when tasks arrive faster than they end)";

/// Sets the code with which the program exits at the limit, for a command in which 1 is a verdict.
#[cfg(unix)]
pub fn set_exit_code(code: u8) {
    EXIT_CODE.store(code, Relaxed);
}

/// Prints `message` as an error and exits. Returns only if the process is already exiting.
fn exit_with(message: fmt::Arguments) {
    if IS_EXITING.swap(true, Relaxed) {
        return;
    }
    let erase_progress_bar = if io::stderr().is_terminal() { "\r\x1b[2K" } else { "" };
    output::eprint_line(format_args!("{erase_progress_bar}error: {message}"));
    output::clean_up_before_exit();
    std::process::exit(EXIT_CODE.load(Relaxed).into());
}
