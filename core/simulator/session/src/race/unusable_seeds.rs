//! The seeds under which a setting (one of the compared configurations) has no usable value of a
//! metric.
//!
//! A mean over the remaining seeds would leave out exactly the worst runs, so a setting with such
//! gaps cannot be best in that metric. Races (side-by-side runs), load sweeps and parameter sweeps
//! all apply this rule.

use serde::Serialize;

/// The prefixes of the metrics that have no value when all went well: no leader failed, or nothing
/// was ever down.
const MISSING_WHEN_HEALTHY: [&str; 6] = [
    "failover_",
    "control.failover.",
    "availability_nines",
    "availability.nines",
    "availability_mttr",
    "availability.mttr",
];

/// The numbers of seeds under which a setting has no finite value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct UnusableSeeds {
    /// The number of seeds with an infinite value.
    pub infinite: usize,
    /// The number of seeds without a value, where another setting has one.
    pub missing: usize,
}

impl UnusableSeeds {
    /// Returns the gaps of each setting. `values` holds the values of `metric` by setting, and then
    /// by seed.
    pub fn by_setting(metric: &str, values: &[Vec<Option<f64>>]) -> Vec<Self> {
        let is_required = !MISSING_WHEN_HEALTHY.iter().any(|prefix| metric.starts_with(prefix));
        let seeds = values.iter().map(Vec::len).max().unwrap_or(0);
        // A seed that gives no setting a value, such as one that draws no fault, favours none of
        // them.
        let is_measured =
            |seed: &usize| values.iter().any(|setting| matches!(setting.get(*seed), Some(Some(_))));
        let measured_seeds = (0..seeds).filter(is_measured).count();
        let gaps = |setting: &Vec<Option<f64>>| Self {
            infinite: setting.iter().flatten().filter(|value| value.is_infinite()).count(),
            missing: if is_required {
                measured_seeds - setting.iter().flatten().count()
            } else {
                0
            },
        };
        values.iter().map(gaps).collect()
    }

    /// Returns `true` if no value is infinite or missing.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seed_is_missing_only_if_another_setting_has_it() {
        let values = [vec![Some(1.0), Some(f64::INFINITY), None], vec![None, Some(1.0), None]];
        let expected =
            [UnusableSeeds { infinite: 1, missing: 0 }, UnusableSeeds { infinite: 0, missing: 1 }];
        assert_eq!(UnusableSeeds::by_setting("wait_mean", &values), expected);
    }

    #[test]
    fn a_run_without_a_failover_is_not_a_gap() {
        assert_eq!(
            UnusableSeeds::by_setting("failover_mean", &[vec![None], vec![Some(1.0)]]),
            [UnusableSeeds::default(); 2]
        );
    }
}
