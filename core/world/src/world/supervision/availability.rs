//! The availability of a redundant service, as measured in a run and as predicted analytically.

use super::redundancy::RedundantUnits;
use crate::view::{AvailabilityMetrics, SpareOption};
use crate::world::requests::ratio;
use crate::world::workers::table::Workers;
use switchyard_base::clock::{Duration, Time};
use switchyard_policies::standby::markov::{AvailabilityChain, YEAR_MINUTES};

impl RedundantUnits {
    /// Returns the expected fraction of time that the service is down with `spares` spare units
    /// (machines). The Markov chain is exact. Takeovers and outages of whole failure domains are
    /// added as if they never overlapped. Spares beyond the existing ones are assumed to be in the
    /// domains of the first units.
    fn unavailability(&self, spares: u32) -> f64 {
        let spec = &self.spec;
        let takeover_time = self.spare.takeover.0 as f64;
        let failure_rate = (1.0 - spec.common_cause) / spec.mttf.0 as f64;
        let repair_time = spec.repair.0 as f64;
        let chain = |spares| AvailabilityChain {
            needed: spec.needed,
            spares,
            failure: failure_rate,
            // `wear` is an idle spare's failure rate relative to that of a serving unit.
            spare_failure: failure_rate * self.spare.wear,
            repair: 1.0 / repair_time,
            crews: spec.crews,
            fails_while_down: spec.fails_while_down,
        };

        let units = spec.needed + spares;
        let needed = f64::from(spec.needed);
        let mut availability = (1.0 - chain(spares).probability_more_down_than(spares))
            * libm::exp(-needed * failure_rate * takeover_time);

        for domain in &self.domains {
            // The number of modelled units that `node`, one of `all` existing units, stands for.
            let copies = |node: &switchyard_base::ids::NodeId| {
                units.saturating_sub(node.0.into()).div_ceil(self.all.len() as u32)
            };
            let units_in_domain: u32 = domain.units.iter().map(copies).sum();
            let outage_probability =
                spares.checked_sub(units_in_domain).map_or(1.0, |spares_left| {
                    chain(spares_left).probability_more_down_than(spares_left)
                });
            let serving_unit_hit_probability =
                (f64::from(units_in_domain) * needed / f64::from(units)).min(1.0);

            if units_in_domain > 0 {
                availability *= (1.0
                    - (outage_probability * repair_time
                        + serving_unit_hit_probability * takeover_time)
                        / (domain.mttf + repair_time))
                    .max(0.0);
            }
        }

        1.0 - availability
    }

    /// Restarts the measurement of the downtime at `end`.
    pub(super) fn end_warm_up(&mut self, end: Time) {
        self.measured_from = end;
        self.downtime = Duration::ZERO;
        self.warm_up_outages = self.metrics.outages - u64::from(self.down_since.is_some());
    }

    pub(super) fn availability(&self, workers: &Workers, now: Time) -> AvailabilityMetrics {
        let down_since = self.down_since.unwrap_or(now).max(self.measured_from);
        let downtime = self.downtime + now.since(down_since);
        let unavailability = ratio(downtime.0, now.since(self.measured_from).0);

        let count = self.all.len();
        let unit_price =
            workers.iter().take(count).map(|worker| worker.price).sum::<f64>() / count as f64;
        let price = |spares| {
            unit_price * (f64::from(self.spec.needed) + f64::from(spares) * self.spare.cost)
        };
        let option = |spares| {
            let unavailability = self.unavailability(spares);
            SpareOption {
                spares,
                nines: nines(unavailability),
                downtime: unavailability * YEAR_MINUTES,
                price: price(spares),
            }
        };

        let spares = count as u32 - self.spec.needed;
        AvailabilityMetrics {
            up: self.down_since.is_none(),
            measured: 1.0 - unavailability,
            // The analytical prediction.
            formula: 1.0 - self.unavailability(spares),
            nines: (unavailability > 0.0).then(|| nines(unavailability)),
            downtime: unavailability * YEAR_MINUTES,
            mttr: ratio(downtime.0, self.metrics.outages - self.warm_up_outages) / 1e6,
            price: price(spares),
            // Four consecutive numbers of spares, starting up to two below the actual one.
            options: (spares.saturating_sub(2)..).take(4).map(option).collect(),
            ..self.metrics
        }
    }
}

/// Returns the number of nines of availability, capped at 15 by the precision of `f64`.
fn nines(unavailability: f64) -> f64 {
    libm::log10(1.0 / unavailability.max(1e-15))
}
