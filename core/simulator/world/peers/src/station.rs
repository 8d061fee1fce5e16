//! Workers behind one FIFO queue.

use crate::{Request, WorkDone};
use simcore::SimulationContext;
use std::collections::VecDeque;

pub struct Station {
    id: usize,
    workers: usize,
    draw_work: fn(&SimulationContext) -> f64,
    busy: usize,
    waiting: VecDeque<Request>,
}

impl Station {
    pub fn new(id: usize, workers: usize, draw_work: fn(&SimulationContext) -> f64) -> Self {
        Self { id, workers, draw_work, busy: 0, waiting: VecDeque::new() }
    }

    /// Returns the number of requests that wait or hold a worker.
    pub fn load(&self) -> usize {
        self.busy + self.waiting.len()
    }

    pub fn accept(&mut self, request: Request, context: &SimulationContext) {
        if self.busy < self.workers {
            self.busy += 1;
            context.emit_self(WorkDone { station: self.id, request }, (self.draw_work)(context));
        } else {
            self.waiting.push_back(request);
        }
    }

    /// Frees a worker, which takes the next request.
    pub fn release(&mut self, context: &SimulationContext) {
        self.busy -= 1;
        if let Some(request) = self.waiting.pop_front() {
            self.accept(request, context);
        }
    }
}
