//! The ghost of a frame: the same tasks and faults under other policies, at the same time.

use super::Frame;
use switchyard_api::clock::Time;

/// The run that the picture of load balancing draws in grey.
#[derive(Clone)]
pub struct Ghost {
    /// The snapshot of the ghost's run.
    pub frame: Frame,
    /// The time of the user's change of policy, which the ghost lacks. It is `None` if the two runs
    /// differ from their start.
    pub changed_at: Option<Time>,
    /// The totals at `changed_at`, which the two runs share.
    pub(crate) shared: Totals,
}

/// The sums by which a run is compared with its ghost.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Totals {
    /// The seconds that all tasks together have waited, including those that still wait.
    pub waited: f64,
    /// The seconds for which they have run.
    pub ran: f64,
    /// The number of failed requests or, without clients, of rejected tasks.
    pub failed: u64,
}

impl Totals {
    /// Returns the totals of the run of `frame` since its start.
    pub fn since_start(frame: &Frame) -> Self {
        let world = frame.world();
        let failed = match frame.view.metrics.clients() {
            Some(clients) => clients.failed,
            None => frame.view.tally.rejected.saturating_sub(world.cancelled_count()),
        };
        Self { waited: world.total_queueing_seconds(), ran: world.total_running_seconds(), failed }
    }
}

impl Ghost {
    /// Returns whether `run` and the ghost are compared by their waits alone. Under processor sharing
    /// no task waits, and each runs longer instead.
    pub fn compares_waits(&self, run: &Frame) -> bool {
        [run, &self.frame].iter().all(|frame| frame.view.queue_policy.key != "processor_sharing")
    }

    /// Returns the seconds by which `run` and the ghost are compared.
    pub fn compared_seconds(&self, run: &Frame) -> [f64; 2] {
        let compares_waits = self.compares_waits(run);
        self.totals(run).map(|it| if compares_waits { it.waited } else { it.waited + it.ran })
    }

    /// Returns the totals of `run` and of the ghost since the two began to differ.
    pub fn totals(&self, run: &Frame) -> [Totals; 2] {
        [run, &self.frame].map(|frame| {
            let all = Totals::since_start(frame);
            Totals {
                waited: (all.waited - self.shared.waited).max(0.0),
                ran: (all.ran - self.shared.ran).max(0.0),
                failed: all.failed.saturating_sub(self.shared.failed),
            }
        })
    }
}
