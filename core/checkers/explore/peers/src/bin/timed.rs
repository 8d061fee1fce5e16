//! `timed CHECKER CASE THREADS` prints states, seconds, processor seconds, and the peak of resident
//! bytes (Linux).

use cpu_time::ProcessTime;
use std::error::Error;
use std::time::Instant;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = std::env::args().collect();
    let [_, checker, case, threads] = &arguments[..] else {
        return Err("expected CHECKER CASE THREADS".into());
    };
    let wall_start = Instant::now();
    let cpu_start = ProcessTime::now();
    let states = switchyard_explore_peers::search(checker, case, threads.parse()?);
    let seconds = wall_start.elapsed().as_secs_f64();
    let processor_seconds = cpu_start.elapsed().as_secs_f64();
    let status = std::fs::read_to_string("/proc/self/status")?;
    let peak =
        status.lines().find_map(|line| line.strip_prefix("VmHWM:")).ok_or("expected VmHWM")?;
    let kibibytes: u64 = peak.trim_end_matches("kB").trim().parse()?;
    println!("{states} {seconds} {processor_seconds} {}", kibibytes * 1024);
    Ok(())
}
