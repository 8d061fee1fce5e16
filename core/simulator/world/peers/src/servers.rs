//! The server of `core/benches/mm1.yaml`, or several of them behind round robin.

use crate::station::Station;
use crate::{Model, Request, exponential};
use simcore::SimulationContext;
use std::num::NonZeroUsize;

const LOAD: f64 = 0.8;

pub struct Servers {
    stations: Vec<Station>,
    next: usize,
}

impl Servers {
    pub fn new(count: NonZeroUsize) -> Self {
        let server = |id| Station::new(id, 1, |context| exponential(1.0, context));
        Self { stations: (0..count.get()).map(server).collect(), next: 0 }
    }
}

impl Model for Servers {
    fn mean_gap(&self) -> f64 {
        1.0 / (LOAD * self.stations.len() as f64)
    }

    fn on_arrival(&mut self, context: &SimulationContext) {
        let server = self.next;
        self.next = (server + 1) % self.stations.len();
        self.stations[server].accept(Request { arrived_at: context.time(), server }, context);
    }

    fn on_work_done(&mut self, station: usize, _: Request, context: &SimulationContext) -> bool {
        self.stations[station].release(context);
        true
    }
}
