//! The availability that a run has measured, beside the formula's.

use super::redundancy::RedundantUnits;
use super::tally::ratio;
use crate::view::{AvailabilityFigures, SpareOption};
use crate::world::World;
use switchyard_base::clock::Duration;
use switchyard_policies::standby::markov::{Chain, YEAR_MINUTES};

impl RedundantUnits {
    /// The expected share of time that the service is down with so many spares. The chain is exact. Takeovers and domains are
    /// added as if none of them overlapped. Further spares lie in the domains of the first units.
    fn unavailability(&self, spares: u32) -> f64 {
        let spec = &self.spec;
        let takeover = self.spare.takeover.0 as f64;
        let failure = (1.0 - spec.common_cause) / spec.mttf.0 as f64;
        let repair = spec.repair.0 as f64;
        let chain = |spares| Chain {
            needed: spec.needed,
            spares,
            failure,
            spare_failure: failure * self.spare.wear,
            repair: 1.0 / repair,
            crews: spec.crews,
            fails_while_down: spec.fails_while_down,
        };
        let units = spec.needed + spares;
        let needed = f64::from(spec.needed);
        let mut up = (1.0 - chain(spares).more_down_than(spares)) * libm::exp(-needed * failure * takeover);
        for domain in &self.domains {
            let copies = |node: &switchyard_base::ids::NodeId| {
                units.saturating_sub(node.0.into()).div_ceil(self.all.len() as u32)
            };
            let within: u32 = domain.units.iter().map(copies).sum();
            let stops = spares.checked_sub(within).map_or(1.0, |left| chain(left).more_down_than(left));
            let hits_serving = (f64::from(within) * needed / f64::from(units)).min(1.0);
            if within > 0 {
                up *= (1.0 - (stops * repair + hits_serving * takeover) / (domain.mttf + repair)).max(0.0);
            }
        }
        1.0 - up
    }
}

/// A double tells no more than fifteen of them.
fn nines(unavailability: f64) -> f64 {
    libm::log10(1.0 / unavailability.max(1e-15))
}

impl World {
    pub(super) fn availability(&self, units: &RedundantUnits) -> AvailabilityFigures {
        let downtime = units.downtime + units.down_since.map_or(Duration::ZERO, |since| self.now.since(since));
        let down = ratio(downtime.0, self.now.0);
        let count = units.all.len();
        let unit_price = self.workers[..count].iter().map(|worker| worker.price).sum::<f64>() / count as f64;
        let price = |spares| unit_price * (f64::from(units.spec.needed) + f64::from(spares) * units.spare.cost);
        let option = |spares| {
            let down = units.unavailability(spares);
            SpareOption { spares, nines: nines(down), downtime: down * YEAR_MINUTES, price: price(spares) }
        };
        let spares = count as u32 - units.spec.needed;
        AvailabilityFigures {
            up: units.down_since.is_none(),
            measured: 1.0 - down,
            formula: 1.0 - units.unavailability(spares),
            nines: (down > 0.0).then(|| nines(down)),
            downtime: down * YEAR_MINUTES,
            mttr: ratio(downtime.0, units.metrics.outages) / 1e6,
            price: price(spares),
            options: (spares.saturating_sub(2)..).take(4).map(option).collect(),
            ..units.metrics
        }
    }
}
