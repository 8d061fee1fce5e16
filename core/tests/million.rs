//! Tests that long job logs are streamed, and that memory use is proportional to the number of
//! jobs.

#![cfg(not(target_arch = "wasm32"))]
#![allow(unsafe_code)] // `GlobalAlloc` is an unsafe trait.

use std::alloc::{GlobalAlloc, Layout, System};
use std::io::{BufReader, Read};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};
use switchyard::clock::Time;
use switchyard::trace::Fingerprint;
use switchyard::world::World;
use switchyard_api::import::{self, InputStream};

/// An allocator that tracks the current and peak number of allocated bytes. The counters are
/// global, so tests run one at a time under `TEST_LOCK`.
struct CountingAllocator;

static TEST_LOCK: Mutex<()> = Mutex::new(());

static CURRENT_BYTES: AtomicUsize = AtomicUsize::new(0);
static PEAK_BYTES: AtomicUsize = AtomicUsize::new(0);

// SAFETY: the system's allocator does all the work.
unsafe impl GlobalAlloc for CountingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        PEAK_BYTES
            .fetch_max(CURRENT_BYTES.fetch_add(layout.size(), Relaxed) + layout.size(), Relaxed);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::alloc`.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        CURRENT_BYTES.fetch_sub(layout.size(), Relaxed);
        // SAFETY: the caller upholds the contract of `GlobalAlloc::dealloc`.
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static COUNTING: CountingAllocator = CountingAllocator;

/// A reader that generates its lines on demand.
struct GeneratedFile<F> {
    /// A function from a line's index to its text.
    line: F,
    next: usize,
    lines: usize,
    buffer: Vec<u8>,
}

impl<F: Fn(usize) -> String> Read for GeneratedFile<F> {
    fn read(&mut self, out: &mut [u8]) -> std::io::Result<usize> {
        while self.buffer.len() < out.len() && self.next < self.lines {
            self.buffer.extend((self.line)(self.next).into_bytes());
            self.next += 1;
        }
        let count = self.buffer.len().min(out.len());
        out[..count].copy_from_slice(&self.buffer[..count]);
        self.buffer.drain(..count);
        Ok(count)
    }
}

/// Imports and runs a generated file of `lines` lines, and returns the peak memory use in bytes per
/// task.
fn peak_bytes_per_task(name: &str, lines: usize, line: impl Fn(usize) -> String) -> usize {
    let _guard = TEST_LOCK.lock().unwrap_or_else(PoisonError::into_inner);
    let before = CURRENT_BYTES.load(Relaxed);
    PEAK_BYTES.store(before, Relaxed);
    let incoming = InputStream::new(BufReader::new(GeneratedFile {
        line,
        next: 0,
        lines,
        buffer: Vec::new(),
    }))
    .expect("a log begins");
    let format = incoming.log_format(None, name).expect("the file is a log");
    let scenario = import::open_log(format, name, incoming).expect("the log is whole").scenario;
    let mut world = World::new(&scenario).expect("the log makes a scenario");
    let mut event_hasher = Fingerprint::default();
    world.run(Time::NEVER, &mut event_hasher);
    assert_eq!(world.tally().completed as usize, lines - 1);
    (PEAK_BYTES.load(Relaxed) - before) / lines
}

/// Returns the number of tasks in the large runs. Without `--all` it is a tenth, which gives the
/// same memory per task.
fn large_task_count() -> usize {
    if switchyard_support::scope::is_full_run() { 1_000_000 } else { 100_000 }
}

#[test]
fn a_million_jobs_take_memory_in_proportion() {
    let job = |id: usize| match id {
        0 => "; MaxProcs: 256\n".to_owned(),
        _ => {
            let submit = id * 20;
            // Multiplying by a prime scatters the run times.
            let run = id * 7_919 % 900;
            let processors = 1 << (id % 7);
            format!(
                "{id} {submit} -1 {run} {processors} -1 -1 {processors} 1000 -1 1 {} 1 -1 1 -1 -1 -1\n",
                id % 300
            )
        }
    };
    let small_run = peak_bytes_per_task("log.swf", large_task_count() / 10, job);
    let large_run = peak_bytes_per_task("log.swf", large_task_count(), job);
    assert!(large_run < 1_000, "{small_run} bytes a job, then {large_run}");
    assert!(large_run < small_run * 5 / 4, "{small_run} bytes a job, then {large_run}");
}

#[test]
fn a_million_rows_take_memory_in_proportion() {
    let row = |id: usize| match id {
        0 => "process;arrival time;burst time;priority\n".to_owned(),
        _ => format!("P{id};{},{};1,5;{}\n", id * 2, id % 10, id % 7),
    };
    let small_run = peak_bytes_per_task("tasks.csv", large_task_count() / 10, row);
    let large_run = peak_bytes_per_task("tasks.csv", large_task_count(), row);
    assert!(large_run < 1_200, "{small_run} bytes a task, then {large_run}");
    assert!(large_run < small_run * 5 / 4, "{small_run} bytes a task, then {large_run}");
}
