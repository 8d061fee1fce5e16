//! Sampling of the arrival times of a workload source's tasks.
//!
//! An [`ArrivalSampler`] advances along the time axis. Real-valued interarrival gaps are rounded to
//! a fraction of a microsecond. The remainder from rounding an arrival down is carried to the next
//! one, so the rate is met however small the gaps are.

use super::Arrivals;
use super::rate_table::{RateTable, TableSampler};
use super::ziggurat::Ziggurat;
use super::{Fault, check_not_too_long, check_ordered, check_positive, param_error};
use crate::clock::{Duration, LONGEST_MICROS, MICROS_PER_SECOND, Time};
use crate::rng::Rng;
use switchyard_text::{Message, message};

/// Maximum arrival rate per second: one task per microsecond.
pub(super) const RATE_MAX: f64 = 1e6;

/// Minimum mean number of tasks per burst. With fewer, finding a burst that is not empty takes too
/// long.
const BURST_MIN: f64 = 1e-3;

/// Maximum number of tasks per diurnal period. With more, thinning through the trough at full
/// amplitude takes too long.
const PERIOD_TASKS_MAX: f64 = 1e10;

/// A sampler of the successive arrival times of one source.
#[derive(Clone, Debug)]
pub struct ArrivalSampler(Process);

#[derive(Clone, Debug)]
enum Process {
    Poisson(Gaps),
    Deterministic {
        every: Duration,
        scale: Scale,
    },
    /// `span` counts the microseconds from `low` to the upper bound, both included.
    Uniform {
        low: u64,
        span: u64,
        scale: Scale,
    },
    Bursty(Bursts),
    Diurnal {
        gaps: Gaps,
        /// The amplitude of the rate, as a share of its mean.
        swing: f64,
        period: Duration,
    },
    Table(TableSampler),
}

/// The state of an on-off process, which begins with a burst.
#[derive(Clone, Debug)]
struct Bursts {
    gaps: Gaps,
    /// The lengths of the bursts.
    on: Gaps,
    /// The lengths of the pauses between bursts.
    off: Gaps,
    /// The end of the burst in which the search for the pending arrival began.
    previous_end: Time,
    /// The start of the pending arrival's burst, or an earlier time if that burst has begun.
    start: Time,
    /// The end of the pending arrival's burst.
    end: Option<Time>,
}

/// A sampler of exponentially distributed gaps.
#[derive(Clone, Debug)]
struct Gaps {
    /// Mean gap, in units of 1 / `TICKS_PER_MICRO` microseconds.
    mean: f64,
    /// Remainder carried over from rounding. Invariant: `carry < TICKS_PER_MICRO`.
    carry: u64,
    tables: &'static Ziggurat,
}

/// Fixed-point subdivisions of a microsecond: the most for which [`LONGEST_MICROS`] still fits in
/// 63 bits.
const TICKS_PER_MICRO: u64 = 1_024;

impl Gaps {
    /// Creates a sampler whose gaps average `mean` microseconds.
    fn with_mean(mean: f64) -> Self {
        Self { mean: mean * TICKS_PER_MICRO as f64, carry: 0, tables: Ziggurat::tables() }
    }

    /// Returns `now` plus one random gap, or [`Time::NEVER`] if that is beyond [`LONGEST_MICROS`].
    #[inline]
    fn after(&mut self, now: Time, rng: &mut Rng) -> Time {
        // The carry is an integer, so the next draw does not have to wait for floating-point
        // rounding.
        let gap = (self.mean * self.tables.exponential(rng) + 0.5) as i64 as u64 + self.carry;
        self.carry = gap % TICKS_PER_MICRO;
        time_or_never(now.0.saturating_add(gap / TICKS_PER_MICRO))
    }
}

/// The change of load of a process whose own gaps are whole microseconds.
#[derive(Clone, Debug)]
struct Scale {
    /// The multiple of the process's own rate.
    factor: f64,
    /// Remainder carried over from rounding, in microseconds. Invariant: `0 <= carry < 1`.
    carry: f64,
}

impl Scale {
    /// The process's own rate. Half a microsecond of carry rounds arrivals to the nearest one.
    const UNCHANGED: Self = Self { factor: 1.0, carry: 0.5 };

    /// Returns `now` plus the scaled `gap`, or [`Time::NEVER`] if that is beyond
    /// [`LONGEST_MICROS`].
    #[inline]
    fn after(&mut self, now: Time, mut gap: u64) -> Time {
        if self.factor != 1.0 {
            let exact = gap as f64 / self.factor + self.carry;
            gap = exact as u64;
            self.carry = exact - gap as f64;
        }
        time_or_never(now.0.saturating_add(gap))
    }
}

impl ArrivalSampler {
    /// Creates a sampler for `arrivals`.
    ///
    /// # Errors
    /// Returns an error if [`Arrivals::check`] fails.
    pub fn new(arrivals: &Arrivals) -> Result<Self, Message> {
        arrivals.check().map_err(|(_, message)| message)?;
        let gaps_with_rate = |rate: f64| Gaps::with_mean(MICROS_PER_SECOND as f64 / rate);
        let gaps_with_mean = |mean: Duration| Gaps::with_mean(mean.0 as f64);
        Ok(Self(match *arrivals {
            Arrivals::Poisson { rate } => Process::Poisson(gaps_with_rate(rate)),
            Arrivals::Deterministic { every } => {
                Process::Deterministic { every, scale: Scale::UNCHANGED }
            }
            Arrivals::Uniform { low, high } => {
                Process::Uniform { low: low.0, span: high.0 - low.0 + 1, scale: Scale::UNCHANGED }
            }
            Arrivals::Bursty { rate, on, off } => Process::Bursty(Bursts {
                gaps: gaps_with_rate(rate),
                on: gaps_with_mean(on),
                off: gaps_with_mean(off),
                previous_end: Time::ZERO,
                start: Time::ZERO,
                end: None,
            }),
            Arrivals::Diurnal { rate, swing, period } => {
                Process::Diurnal { gaps: gaps_with_rate(rate * (1.0 + swing)), swing, period }
            }
            Arrivals::Table(ref table) => Process::Table(TableSampler::new(table)),
        }))
    }

    /// Returns the arrival after the one at `now`, or the first arrival of a source that starts at
    /// `now`. Returns [`Time::NEVER`] if it would be beyond [`LONGEST_MICROS`].
    #[inline]
    pub fn next(&mut self, now: Time, rng: &mut Rng) -> Time {
        match &mut self.0 {
            Process::Poisson(gaps) => gaps.after(now, rng),
            Process::Deterministic { every, scale } => scale.after(now, every.0),
            Process::Uniform { low, span, scale } => scale.after(now, *low + rng.below(*span)),
            Process::Bursty(bursts) => bursts.next(now, rng),
            Process::Diurnal { gaps, swing, period } => {
                next_by_thinning(gaps, *swing, *period, now, rng)
            }
            Process::Table(table) => table.next(now, rng),
        }
    }

    /// Changes the rate from one multiple of the rate of `original` to another, and returns the time
    /// that replaces the `pending` arrival. Cycles and the rows of a table keep their times, and
    /// bursts their mean lengths.
    #[doc(hidden)]
    pub fn rescale(
        &mut self,
        original: &Self,
        [old_factor, factor]: [f64; 2],
        now: Time,
        pending: Time,
        rng: &mut Rng,
    ) -> Time {
        match (&mut self.0, &original.0) {
            (Process::Poisson(gaps), Process::Poisson(written)) => {
                gaps.mean = written.mean / factor
            }
            (Process::Deterministic { scale, .. } | Process::Uniform { scale, .. }, _) => {
                scale.factor = factor;
            }
            // These processes have no memory, so the next arrival can be drawn again.
            (Process::Bursty(bursts), Process::Bursty(written)) => {
                bursts.gaps.mean = written.gaps.mean / factor;
                bursts.return_to(now);
                return bursts.next(now, rng);
            }
            (Process::Diurnal { gaps, .. }, Process::Diurnal { gaps: written, .. }) => {
                gaps.mean = written.mean / factor;
                return self.next(now, rng);
            }
            (Process::Table(table), _) => {
                table.restart_with_factor(factor);
                return self.next(now, rng);
            }
            _ => return pending,
        }

        if pending == Time::NEVER {
            return self.next(now, rng);
        }
        let rest = pending.since(now).0 as f64 * old_factor / factor;
        time_or_never(now.0.saturating_add((rest + 0.5) as u64))
    }
}

impl Bursts {
    /// Returns the next arrival. The rest of a gap is discarded when a burst ends, because a Poisson
    /// process is memoryless.
    fn next(&mut self, mut now: Time, rng: &mut Rng) -> Time {
        let mut end = match self.end {
            Some(end) => end,
            None => self.on.after(now, rng),
        };
        self.previous_end = end;

        let next = loop {
            let next = self.gaps.after(now, rng);
            if next <= end || end == Time::NEVER {
                break next;
            }
            now = self.off.after(end, rng);
            self.start = now;
            end = self.on.after(now, rng);
        };
        self.end = Some(end);
        next
    }

    /// Forgets the bursts after `now`, which were drawn in the search for the pending arrival. A
    /// burst in which no task arrived counts as part of the pause.
    fn return_to(&mut self, now: Time) {
        if now < self.start {
            self.start = Time::ZERO;
            self.end = Some(self.previous_end.max(now));
        }
    }
}

/// Returns the next arrival by thinning (Lewis and Shedler, 1979). Candidates arrive at the peak
/// rate, and each is accepted with probability current rate / peak rate.
fn next_by_thinning(
    gaps: &mut Gaps,
    swing: f64,
    period: Duration,
    now: Time,
    rng: &mut Rng,
) -> Time {
    let mut next = now;
    loop {
        next = gaps.after(next, rng);
        let phase = (next.0 % period.0) as f64 / period.0 as f64;
        let share = 1.0 + swing * libm::sin(std::f64::consts::TAU * phase);
        if next == Time::NEVER || rng.next_f64() * (1.0 + swing) < share {
            return next;
        }
    }
}

pub(super) fn time_or_never(micros: u64) -> Time {
    if micros <= LONGEST_MICROS { Time(micros) } else { Time::NEVER }
}

impl Arrivals {
    /// Validates the parameters of the arrival process.
    ///
    /// # Errors
    /// Returns an error if a parameter is invalid. The `Fault` holds the name of the first such
    /// parameter and what was expected.
    pub fn check(&self) -> Result<(), Fault> {
        match *self {
            Self::Table(ref table) => table.check(),
            Self::Poisson { rate } => check_rate(rate),
            Self::Deterministic { every } => check_positive("every", every),
            Self::Uniform { low, high } => {
                check_ordered(low, high)?;
                check_positive("high", high)
            }
            Self::Bursty { rate, on, off } => {
                check_rate(rate)?;
                check_positive("on", on)?;
                check_not_too_long("off", off)?;

                let burst = rate * on.as_secs_f64();
                if burst >= BURST_MIN {
                    Ok(())
                } else {
                    param_error(
                        "rate",
                        message!(
                            "a mean burst has {burst} tasks (rate × on): expected at least \
                             {BURST_MIN}",
                            "平均每批有 {burst} 个任务（rate × on）：至少应为 {BURST_MIN} 个"
                        ),
                    )
                }
            }
            Self::Diurnal { rate, swing, period } => {
                check_rate(rate)?;
                check_positive("period", period)?;
                if !(0.0..=1.0).contains(&swing) {
                    return param_error(
                        "swing",
                        message!(
                            "swing is {swing}: expected a number from 0 to 1",
                            "swing 为 {swing}：应为 0 到 1 的数"
                        ),
                    );
                }

                let tasks = rate * period.as_secs_f64();
                if tasks <= PERIOD_TASKS_MAX {
                    Ok(())
                } else {
                    param_error(
                        "period",
                        message!(
                            "a period has {tasks} tasks (rate × period): expected at most \
                             {PERIOD_TASKS_MAX}",
                            "每个周期有 {tasks} 个任务（rate × period）：最多为 \
                             {PERIOD_TASKS_MAX} 个"
                        ),
                    )
                }
            }
        }
    }

    /// Returns this process with its arrival rate multiplied by `factor`. Bursts, pauses and
    /// diurnal periods keep their lengths. Intervals are rounded to whole microseconds.
    #[must_use]
    pub fn with_rate_scaled(&self, factor: f64) -> Self {
        let shorter = |gap: Duration| Duration((gap.0 as f64 / factor + 0.5) as u64);
        match *self {
            Self::Poisson { rate } => Self::Poisson { rate: rate * factor },
            Self::Deterministic { every } => Self::Deterministic { every: shorter(every) },
            Self::Uniform { low, high } => Self::Uniform { low: shorter(low), high: shorter(high) },
            Self::Bursty { rate, on, off } => Self::Bursty { rate: rate * factor, on, off },
            Self::Diurnal { rate, swing, period } => {
                Self::Diurnal { rate: rate * factor, swing, period }
            }
            Self::Table(ref table) => {
                let mut table = table.clone();
                table.scale(factor);
                Self::Table(table)
            }
        }
    }

    /// Returns the table of rates, if the process has one.
    pub fn table(&self) -> Option<&RateTable> {
        if let Self::Table(table) = self { Some(table) } else { None }
    }

    /// Returns the mean arrivals per second of a source that is active from `start` to `end`. Only
    /// the rate of a table depends on these times. Without an end, it is the table's peak.
    pub fn mean_rate(&self, start: Time, end: Option<Time>) -> f64 {
        match *self {
            Self::Table(ref table) => {
                let rate = end.map_or_else(|| table.peak_rate(), |end| table.mean_rate(start, end));
                // Callers divide by the rate, and a table may be 0 throughout the period.
                if rate > 0.0 { rate.min(RATE_MAX) } else { f64::EPSILON }
            }
            Self::Poisson { rate } | Self::Diurnal { rate, .. } => rate,
            Self::Deterministic { every } => 1.0 / every.as_secs_f64(),
            Self::Uniform { low, high } => 2.0 / (low.as_secs_f64() + high.as_secs_f64()),
            Self::Bursty { rate, on, off } => {
                rate * on.as_secs_f64() / (on.as_secs_f64() + off.as_secs_f64())
            }
        }
    }
}

fn check_rate(rate: f64) -> Result<(), Fault> {
    if rate > 0.0 && rate <= RATE_MAX {
        Ok(())
    } else {
        param_error(
            "rate",
            message!(
                "rate is {rate}: expected a number of tasks per second above 0 and at most \
                 {RATE_MAX}",
                "rate 为 {rate}：应为每秒任务数，大于 0 且不超过 {RATE_MAX}"
            ),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the arrival times from 0 to `end` seconds.
    fn arrivals(arrivals: &Arrivals, end: u64) -> Vec<Time> {
        let mut sampler = ArrivalSampler::new(arrivals).unwrap();
        let mut rng = Rng::stream(1, "arrivals");
        let mut now = Time::ZERO;
        std::iter::from_fn(|| {
            now = sampler.next(now, &mut rng);
            (now.0 <= end * MICROS_PER_SECOND).then_some(now)
        })
        .collect()
    }

    fn example_processes() -> [Arrivals; 5] {
        [
            Arrivals::Poisson { rate: 5.0 },
            Arrivals::Deterministic { every: Duration::from_millis(200) },
            Arrivals::Uniform { low: Duration::from_millis(100), high: Duration::from_millis(300) },
            Arrivals::Bursty {
                rate: 20.0,
                on: Duration::from_secs(1),
                off: Duration::from_secs(3),
            },
            Arrivals::Diurnal { rate: 5.0, swing: 0.8, period: Duration::from_secs(100) },
        ]
    }

    #[test]
    fn every_kind_keeps_its_rate_in_the_long_run() {
        for kind in example_processes() {
            let observed = arrivals(&kind, 20_000).len() as f64 / 20_000.0;
            assert!((kind.mean_rate(Time::ZERO, None) - 5.0).abs() < 1e-9, "{kind:?}");
            assert!((observed / 5.0 - 1.0).abs() < 0.05, "{kind:?}: {observed} a second");
        }
    }

    #[test]
    fn scaling_changes_the_rate_but_not_bursts_or_periods() {
        for kind in example_processes() {
            let twice = kind.with_rate_scaled(2.0);
            assert!((twice.mean_rate(Time::ZERO, None) - 10.0).abs() < 1e-9, "{twice:?}");
            assert_eq!(twice.with_rate_scaled(0.5), kind);
        }
        let [poisson, ..] = example_processes();
        // Both runs use the same draws, so every Poisson gap is halved, apart from rounding.
        let [once, twice] =
            [1.0, 2.0].map(|factor| arrivals(&poisson.with_rate_scaled(factor), 100));
        assert!(once.iter().zip(&twice).all(|(once, twice)| once.0.abs_diff(2 * twice.0) <= 2));
    }

    #[test]
    fn a_microsecond_is_not_too_coarse_for_the_highest_rate() {
        let observed = arrivals(&Arrivals::Poisson { rate: RATE_MAX }, 1).len();
        assert!((996_000..1_004_000).contains(&observed), "{observed}");
    }

    #[test]
    fn a_changed_load_keeps_its_rate_with_gaps_of_few_microseconds() {
        for (kind, factor, tolerance) in [
            (Arrivals::Deterministic { every: Duration(100) }, 40.0, 1e-4),
            (Arrivals::Deterministic { every: Duration(140) }, 100.0, 1e-4),
            (Arrivals::Deterministic { every: Duration(1) }, 3.0, 1e-4),
            (Arrivals::Deterministic { every: Duration(1) }, 0.4, 1e-4),
            (Arrivals::Uniform { low: Duration(60), high: Duration(120) }, 100.0, 0.01),
            (Arrivals::Uniform { low: Duration(0), high: Duration(20) }, 50.0, 0.01),
        ] {
            let original = ArrivalSampler::new(&kind).unwrap();
            let mut sampler = original.clone();
            let mut rng = Rng::stream(1, "arrivals");
            let mut now =
                sampler.rescale(&original, [1.0, factor], Time::ZERO, Time::ZERO, &mut rng);
            for _ in 0..50_000 {
                now = sampler.next(now, &mut rng);
            }

            let ratio = 50_000.0 / now.as_secs_f64() / (kind.mean_rate(Time::ZERO, None) * factor);
            assert!((ratio - 1.0).abs() < tolerance, "{kind:?} times {factor}: {ratio}");
        }
    }

    #[test]
    fn bursts_leave_silences() {
        let [.., bursty, _] = example_processes();
        let observed = arrivals(&bursty, 20_000);
        let long_gaps = observed
            .windows(2)
            .filter(|pair| pair[1].since(pair[0]) > Duration::from_secs(1))
            .count() as f64;
        // A cycle of on and off takes 4 s, and a silence longer than 1 s ends about e^(-1/3) of
        // them.
        assert!((long_gaps / (20_000.0 / 4.0 * 0.72) - 1.0).abs() < 0.1, "{long_gaps}");
    }

    #[test]
    fn diurnal_rate_follows_a_sine() {
        let mut quarters = [0_u32; 4];
        let [.., diurnal] = example_processes();
        for at in arrivals(&diurnal, 20_000) {
            quarters[(at.0 / MICROS_PER_SECOND % 100 / 25) as usize] += 1;
        }
        // The mean of the sine over its first quarter is 2/π, so 5 × (1 ± 0.8 × 2/π) tasks a
        // second.
        let rates = quarters.map(|count| f64::from(count) / 5_000.0);
        for (rate, expected) in rates.iter().zip([7.546, 7.546, 2.454, 2.454]) {
            assert!((rate - expected).abs() < 0.15, "{rates:?}");
        }
    }

    #[test]
    fn a_seed_gives_the_same_arrivals_on_every_host() {
        let first = example_processes()
            .map(|kind| arrivals(&kind, 5)[..3].iter().map(|at| at.0).collect::<Vec<_>>());
        assert_eq!(first, GOLDEN);
    }

    const GOLDEN: [[u64; 3]; 5] = [
        [326_122, 367_966, 464_652],
        [200_000, 400_000, 600_000],
        [182_051, 322_052, 598_867],
        [10_461, 34_632, 42_802],
        [181_179, 234_893, 434_057],
    ];

    #[test]
    fn invalid_parameters_are_rejected() {
        let one_second = Duration::SECOND;
        for (arrivals, message) in [
            (
                Arrivals::Poisson { rate: 0.0 },
                "rate is 0: expected a number of tasks per second above 0 and at most 1000000",
            ),
            (
                Arrivals::Poisson { rate: f64::NAN },
                "rate is NaN: expected a number of tasks per second above 0 and at most 1000000",
            ),
            (
                Arrivals::Deterministic { every: Duration::ZERO },
                "every is 0: expected a length of time above 0",
            ),
            (
                Arrivals::Uniform { low: Duration::ZERO, high: Duration::ZERO },
                "high is 0: expected a length of time above 0",
            ),
            (
                Arrivals::Bursty { rate: 1e-6, on: one_second, off: one_second },
                "a mean burst has 0.000001 tasks (rate × on): expected at least 0.001",
            ),
            (
                Arrivals::Diurnal { rate: 1.0, swing: 1.5, period: one_second },
                "swing is 1.5: expected a number from 0 to 1",
            ),
            (
                Arrivals::Diurnal { rate: 1e6, swing: 1.0, period: Duration(LONGEST_MICROS) },
                "a period has 9000000000000000 tasks (rate × period): expected at most 10000000000",
            ),
        ] {
            assert_eq!(
                arrivals.check().map_err(|(_, message)| message.to_string()),
                Err(message.to_owned())
            );
        }
    }

    #[test]
    fn tiny_rates_eventually_return_never() {
        for kind in [
            Arrivals::Poisson { rate: 1e-300 },
            Arrivals::Deterministic { every: Duration(LONGEST_MICROS) },
            Arrivals::Bursty { rate: 1.0, on: Duration::SECOND, off: Duration(LONGEST_MICROS) },
            Arrivals::Diurnal { rate: 1e-300, swing: 1.0, period: Duration::SECOND },
        ] {
            let mut sampler = ArrivalSampler::new(&kind).unwrap();
            let mut rng = Rng::stream(1, "rare");
            let mut now = Time::ZERO;
            let ended = (0..1_000).any(|_| {
                now = sampler.next(now, &mut rng);
                now == Time::NEVER
            });
            assert!(ended, "{kind:?}");
        }
    }
}
