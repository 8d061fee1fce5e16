//! `counted CHECKER CASE THREADS` prints a model checker's peak heap usage in bytes. `CASE` is a
//! model and its size, such as `paxos-2`.
//!
//! Heap usage is measured in a separate program because counting slows down the checker that
//! allocates more.

use peak_alloc::PeakAlloc;
use std::error::Error;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = std::env::args().collect();
    let [_, checker, case, threads] = &arguments[..] else {
        return Err("expected CHECKER CASE THREADS".into());
    };
    switchyard_explore_peers::search(checker, case, threads.parse()?);
    println!("{}", HEAP.peak_usage());
    Ok(())
}
