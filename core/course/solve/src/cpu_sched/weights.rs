//! Job weights. A textbook exercise may give decimals, the simulator takes integers, and only the
//! ratios matter.

use super::Job;
use crate::Problem;
use crate::json_input::JsonInput;

/// A job's weight, both as written in the input and scaled to an integer by a factor common to all
/// jobs.
#[derive(Clone, Copy)]
pub(super) struct Weight {
    pub original: f64,
    pub scaled: u32,
}

/// Reads the weight of every job.
pub(super) fn read_weights(inputs: &[JsonInput], jobs: &mut [Job]) -> Result<(), Problem> {
    const EXPECTED: &str = "a weight above 0, and all together whole numbers up to 1000000 when counted in some 10, 100 or 1000";
    for (job, input) in jobs.iter_mut().zip(inputs) {
        job.weight.original = input.field("weight", "a number above 0")?.as_positive()?;
    }
    let mut scales = [1.0, 10.0, 100.0, 1_000.0, 10_000.0, 100_000.0].into_iter();
    let to_integer = |weight: f64, scale: f64| {
        let scaled = weight * scale;
        let nearest = (scaled + 0.5).floor();
        ((scaled - nearest).abs() < 1e-6 && (1.0..=1e6).contains(&nearest))
            .then_some(nearest as u32)
    };
    let fits =
        |scale: &f64| jobs.iter().all(|job| to_integer(job.weight.original, *scale).is_some());
    let Some(scale) = scales.find(fits) else {
        let invalid_index =
            jobs.iter().position(|job| to_integer(job.weight.original, 1.0).is_none()).unwrap_or(0);
        return Err(inputs[invalid_index].field("weight", "a number above 0")?.mismatch(EXPECTED));
    };
    for job in jobs {
        job.weight.scaled = to_integer(job.weight.original, scale).unwrap_or(1);
    }
    Ok(())
}
