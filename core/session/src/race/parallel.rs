//! Independent runs on all cores. Results come in the order of the runs, so nothing depends on how many cores there are.

use std::num::NonZero;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread;
use switchyard_base::order::Sort as _;

/// Does so many runs and gives what came of them, or the error of the first that failed. A run tells how much of it is
/// over, 0 to 1, and `tell` hears the same of all together.
pub(super) fn run_all<T: Send, E: Send>(
    count: usize,
    run: impl Fn(usize, &dyn Fn(f64)) -> Result<T, E> + Sync,
    tell: &(dyn Fn(f64) + Sync),
) -> Result<Vec<T>, E> {
    let next = AtomicUsize::new(0);
    let failed = AtomicBool::new(false);
    let shares = Mutex::new(vec![0.0; count]);
    let work = || {
        let mut done = Vec::new();
        // Runs are taken in their order: when one fails, all before it are under way, and the first error is found.
        while !failed.load(Ordering::Relaxed) {
            let place = next.fetch_add(1, Ordering::Relaxed);
            if place >= count {
                break;
            }
            let share = |share: f64| {
                let Ok(mut shares) = shares.lock() else { return };
                shares[place] = share;
                tell(shares.iter().sum::<f64>() / count as f64);
            };
            let result = run(place, &share);
            share(1.0);
            failed.fetch_or(result.is_err(), Ordering::Relaxed);
            done.push((place, result));
        }
        done
    };
    let cores = thread::available_parallelism().map_or(1, NonZero::get).min(count);
    let mut all: Vec<_> = thread::scope(|scope| {
        let others: Vec<_> = (1..cores).map(|_| scope.spawn(work)).collect();
        let mut all = work();
        for other in others {
            all.extend(other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
        all
    });
    all.order_by_key(|(place, _)| *place);
    all.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_come_in_order_and_the_first_error_counts() {
        let told = Mutex::new(Vec::new());
        let tell = |share: f64| told.lock().unwrap().push(share);
        assert_eq!(run_all(50, |place, _| Ok::<_, ()>(place * 2), &tell), Ok((0..50).map(|place| place * 2).collect()));
        let told = told.into_inner().unwrap();
        assert!(told.len() == 50, "{told:?}");
        assert!(told.is_sorted(), "{told:?}");
        assert!((told[49] - 1.0).abs() < 1e-9, "{told:?}");
        let run = |place: usize, _: &dyn Fn(f64)| if place % 7 == 3 { Err(place) } else { Ok(()) };
        assert_eq!(run_all(1_000, run, &|_| ()), Err(3));
    }
}
