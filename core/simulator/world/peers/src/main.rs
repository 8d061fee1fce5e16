//! The systems of `core/benches/compare_simcore.py`, written for simcore.
//!
//! Each model is one component, with one event for an arrival and one for the end of each task.
//! The program prints the mean, median and p99 of the latency, in seconds.

mod latencies;
mod servers;
mod shop;
mod station;

use latencies::Latencies;
use rand_distr::Exp1;
use serde::Serialize;
use simcore::{Event, EventHandler, Simulation, SimulationContext, cast};
use std::cell::RefCell;
use std::error::Error;
use std::rc::Rc;

const USAGE: &str = "usage: simcore-models (shop | SERVERS) REQUESTS";

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [model, requests] = arguments.as_slice() else { return Err(USAGE.into()) };
    if model == "shop" {
        run(shop::Shop::new(), requests.parse()?);
    } else {
        run(servers::Servers::new(model.parse()?), requests.parse()?);
    }
    Ok(())
}

/// A system of stations under Poisson arrivals.
trait Model {
    /// Returns the mean time between arrivals.
    fn mean_gap(&self) -> f64;

    fn on_arrival(&mut self, context: &SimulationContext);

    /// Handles the end of a request's work at a station. Returns whether the request is answered.
    fn on_work_done(
        &mut self,
        station: usize,
        request: Request,
        context: &SimulationContext,
    ) -> bool;
}

#[derive(Clone, Copy, Serialize)]
struct Request {
    arrived_at: f64,
    /// The station that the balancer chose.
    server: usize,
}

#[derive(Clone, Serialize)]
struct Arrival {}

#[derive(Clone, Serialize)]
struct WorkDone {
    station: usize,
    request: Request,
}

struct Component<M> {
    model: M,
    context: SimulationContext,
    remaining: u64,
    latencies: Latencies,
}

impl<M: Model> Component<M> {
    fn schedule_arrival(&mut self) {
        if self.remaining > 0 {
            self.remaining -= 1;
            self.context.emit_self(Arrival {}, exponential(self.model.mean_gap(), &self.context));
        }
    }
}

impl<M: Model> EventHandler for Component<M> {
    fn on(&mut self, event: Event) {
        cast!(match event.data {
            WorkDone { station, request } => {
                if self.model.on_work_done(station, request, &self.context) {
                    self.latencies.record(event.time - request.arrived_at);
                }
            }
            Arrival {} => {
                self.model.on_arrival(&self.context);
                self.schedule_arrival();
            }
        });
    }
}

fn run(model: impl Model + 'static, requests: u64) {
    let mut simulation = Simulation::new(1);
    let context = simulation.create_context("model");
    let mut component =
        Component { model, context, remaining: requests, latencies: Latencies::new() };
    component.schedule_arrival();
    let component = Rc::new(RefCell::new(component));
    simulation.add_handler("model", component.clone());
    simulation.step_until_no_events();
    let latencies = &component.borrow().latencies;
    println!("{} {} {}", latencies.mean(), latencies.quantile(0.5), latencies.quantile(0.99));
}

fn exponential(mean: f64, context: &SimulationContext) -> f64 {
    mean * context.sample_from_distribution::<f64, _>(&Exp1)
}
