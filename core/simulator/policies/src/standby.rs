//! Standby: what the spares of a redundant service do while they wait, and so what a failover costs
//! in time and in data.

mod cold;
mod warm;
mod hot;
mod active_active;

pub mod markov;

use switchyard_base::clock::{Duration, Time};
use switchyard_base::policy::{Entry, Family, Param, Policy};

/// A kind of spare. The default is a hot one that takes over at once.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spare {
    /// Whether the spare serves tasks while it is not needed.
    pub serves: bool,
    /// Time from a failure until the spare serves, including detection.
    pub takeover: Duration,
    /// Failure rate of an idle spare, relative to a working unit.
    pub wear: f64,
    /// Cost of an idle spare, as a share of its price.
    pub cost: f64,
    /// The constant replication lag of the spare's data.
    lag: Duration,
    /// The time between two backups; zero without backups.
    backup: Duration,
}

impl Default for Spare {
    fn default() -> Self {
        Self {
            serves: false,
            takeover: Duration::ZERO,
            wear: 1.0,
            cost: 1.0,
            lag: Duration::ZERO,
            backup: Duration::ZERO,
        }
    }
}

impl Spare {
    /// Returns the span of writes that are lost if a unit fails at `failed_at`: the recovery point.
    pub fn data_loss(&self, failed_at: Time) -> Duration {
        self.lag + Duration(failed_at.0.checked_rem(self.backup.0).unwrap_or(0))
    }
}

/// The policy family of standby modes.
pub struct Standby;

/// A standby mode with its parameters.
pub type StandbyPolicy = Policy<Standby>;

impl Family for Standby {
    type Object = Spare;
    const NAME: &'static str = "standby";
    const TABLE: &'static [Entry<Spare>] =
        &[cold::ENTRY, warm::ENTRY, hot::ENTRY, active_active::ENTRY];
}

const TRIVEDI_CITATION: &str = "Trivedi: Probability and Statistics with Reliability, Queuing and Computer Science Applications, ch. 8";

const fn takeover_param(default_ms: u64) -> Param {
    Param::millis("takeover", 0, default_ms, "Failover time, including detection.")
}
