//! The schedule with the least mean wait on one machine.

use switchyard_base::clock::{Duration, Time};
use switchyard_teaching::optimum::{JOBS_MAX, Job, min_wait_start_times};

fn jobs(pairs: &[(u64, u64)]) -> Vec<Job> {
    pairs
        .iter()
        .map(|&(release, length)| Job { release: Time(release), length: Duration(length) })
        .collect()
}

/// Returns the minimum total wait by trying all orders, on a machine that is free from
/// `free_at`.
fn brute_force_wait(jobs: &[Job], free_at: Time) -> u64 {
    let wait_if_first = |index: usize| {
        let mut rest = jobs.to_vec();
        let start = free_at.max(jobs[index].release);
        let job = rest.remove(index);
        start.since(job.release).0 + brute_force_wait(&rest, start + job.length)
    };
    (0..jobs.len()).map(wait_if_first).min().unwrap_or(0)
}

#[test]
fn the_machine_idles_for_a_short_job_that_is_about_to_come() {
    assert_eq!(min_wait_start_times(&jobs(&[(0, 10), (1, 1)])), Some(vec![Time(2), Time(1)]));
    assert_eq!(min_wait_start_times(&[]), Some(Vec::new()));
    assert_eq!(min_wait_start_times(&jobs(&[(0, 1); JOBS_MAX + 1])), None);
}

#[test]
fn least_wait_matches_brute_force() {
    for seed in 0..200_u64 {
        let draw =
            |index: u64| ((seed * 14 + index + 1).pow(2).wrapping_mul(0x9e37_79b9_7f4a_7c15)) >> 40;
        let jobs =
            jobs(&(0..6).map(|job| (draw(job) % 20, 1 + draw(job + 7) % 9)).collect::<Vec<_>>());
        let starts = min_wait_start_times(&jobs).unwrap();
        let waited: u64 =
            starts.iter().zip(&jobs).map(|(start, job)| start.since(job.release).0).sum();
        assert_eq!(waited, brute_force_wait(&jobs, Time::ZERO), "{jobs:?}");
    }
}
