//! Logs of any length: they are read as they come, and take memory in proportion to their jobs.

#![cfg(not(target_arch = "wasm32"))]
#![allow(unsafe_code)] // an allocator that counts

use std::alloc::{GlobalAlloc, Layout, System};
use std::io::{BufReader, Read};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::{Mutex, PoisonError};
use switchyard::clock::Time;
use switchyard::import::{self, Incoming};
use switchyard::trace::Fingerprint;
use switchyard::world::World;

/// Counts what is allocated, and the most that ever was. The tests take turns.
struct Counting;

static TURN: Mutex<()> = Mutex::new(());

static NOW: AtomicUsize = AtomicUsize::new(0);
static MOST: AtomicUsize = AtomicUsize::new(0);

// SAFETY: the system's allocator does all the work.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        MOST.fetch_max(NOW.fetch_add(layout.size(), Relaxed) + layout.size(), Relaxed);
        // SAFETY: as the caller promises.
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, place: *mut u8, layout: Layout) {
        NOW.fetch_sub(layout.size(), Relaxed);
        // SAFETY: as the caller promises.
        unsafe { System.dealloc(place, layout) }
    }
}

#[global_allocator]
static COUNTING: Counting = Counting;

/// A file that is made while it is read.
struct Made<F> {
    line: F,
    next: usize,
    lines: usize,
    left: Vec<u8>,
}

impl<F: Fn(usize) -> String> Read for Made<F> {
    fn read(&mut self, out: &mut [u8]) -> std::io::Result<usize> {
        while self.left.len() < out.len() && self.next < self.lines {
            self.left.extend((self.line)(self.next).into_bytes());
            self.next += 1;
        }
        let count = self.left.len().min(out.len());
        out[..count].copy_from_slice(&self.left[..count]);
        self.left.drain(..count);
        Ok(count)
    }
}

/// Reads a file of so many lines and runs it to its end; the most memory that took, in bytes for each task.
fn run(name: &str, lines: usize, line: impl Fn(usize) -> String) -> usize {
    let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
    let before = NOW.load(Relaxed);
    MOST.store(before, Relaxed);
    let incoming =
        Incoming::new(BufReader::new(Made { line, next: 0, lines, left: Vec::new() })).expect("a log begins");
    let format = incoming.log(None, name).expect("it is a log");
    let scenario = import::open_log(format, name, incoming).expect("the log is whole").scenario;
    let mut world = World::new(&scenario).expect("the log makes a scenario");
    world.run(Time::NEVER, &mut Fingerprint::default());
    assert_eq!(world.tally().completed as usize, lines - 1);
    (MOST.load(Relaxed) - before) / lines
}

/// A debug build takes a tenth of the tasks: the figures for each are the same.
const MILLION: usize = if cfg!(debug_assertions) { 100_000 } else { 1_000_000 };

#[test]
fn a_million_jobs_take_memory_in_proportion() {
    let job = |id: usize| match id {
        0 => "; MaxProcs: 256\n".to_owned(),
        _ => {
            let submit = id * 20;
            let run = id * 7_919 % 900;
            let processors = 1 << (id % 7);
            format!("{id} {submit} -1 {run} {processors} -1 -1 {processors} 1000 -1 1 {} 1 -1 1 -1 -1 -1\n", id % 300)
        }
    };
    let few = run("log.swf", MILLION / 10, job);
    let many = run("log.swf", MILLION, job);
    assert!(many < 1_000, "{few} bytes a job, then {many}");
    assert!(many < few * 5 / 4, "{few} bytes a job, then {many}");
}

#[test]
fn a_million_rows_take_memory_in_proportion() {
    let row = |id: usize| match id {
        0 => "process;arrival time;burst time;priority\n".to_owned(),
        _ => format!("P{id};{},{};1,5;{}\n", id * 2, id % 10, id % 7),
    };
    let few = run("tasks.csv", MILLION / 10, row);
    let many = run("tasks.csv", MILLION, row);
    assert!(many < 1_200, "{few} bytes a task, then {many}");
    assert!(many < few * 5 / 4, "{few} bytes a task, then {many}");
}
