//! The three tiers of `core/benches/shop.yaml`. A web server holds a worker during its calls.

use crate::station::Station;
use crate::{Model, Request, exponential};
use rand_distr::StandardNormal;
use simcore::SimulationContext;

const WEB_SERVERS: usize = 3;
const CACHE: usize = WEB_SERVERS;
const DATABASE: usize = CACHE + 1;
const RATE: f64 = 400.0;
const QUERY_PROBABILITY: f64 = 0.2;
const Z_SCORE_P99: f64 = 2.326_348;

pub struct Shop {
    stations: Vec<Station>,
}

impl Shop {
    pub fn new() -> Self {
        let web = |id| Station::new(id, 4, |context| exponential(0.02, context));
        let cache = Station::new(CACHE, 4, |context| 0.001 * f64::from(context.gen_range(1..=3)));
        let database = Station::new(DATABASE, 5, |context| log_normal(0.02, 0.1, context));
        Self { stations: (0..WEB_SERVERS).map(web).chain([cache, database]).collect() }
    }
}

impl Model for Shop {
    fn mean_gap(&self) -> f64 {
        1.0 / RATE
    }

    fn on_arrival(&mut self, context: &SimulationContext) {
        let least_loaded = (0..WEB_SERVERS).min_by_key(|server| self.stations[*server].load());
        let server = least_loaded.expect("there are web servers");
        self.stations[server].accept(Request { arrived_at: context.time(), server }, context);
    }

    fn on_work_done(
        &mut self,
        station: usize,
        request: Request,
        context: &SimulationContext,
    ) -> bool {
        if station < WEB_SERVERS {
            self.stations[CACHE].accept(request, context);
            return false;
        }
        self.stations[station].release(context);
        if station == CACHE && context.rand() < QUERY_PROBABILITY {
            self.stations[DATABASE].accept(request, context);
            return false;
        }
        self.stations[request.server].release(context);
        true
    }
}

#[expect(clippy::disallowed_methods, reason = "a peer's results may differ between hosts")]
fn log_normal(median: f64, p99: f64, context: &SimulationContext) -> f64 {
    let score: f64 = context.sample_from_distribution(&StandardNormal);
    median * (score * (p99 / median).ln() / Z_SCORE_P99).exp()
}
