//! A fixed timeout: a worker that is silent for `timeout` is believed to be down.
//!
//! Kubernetes monitors its nodes this way. A crash is detected between `timeout` − `heartbeat` and
//! `timeout` after it happens. The decisions equal those of the scenario setting
//! `detect: {heartbeat, timeout}`, but the run also reports detector metrics.

use super::{DetectionMethod, Detector, HEARTBEAT, Monitor};
use switchyard_base::clock::Time;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<Detector> = Entry {
    key: "fixed_timeout",
    name: "Fixed timeout",
    summary: "Declares a worker dead after a fixed silence: a short one mistakes delays for crashes, a long one detects crashes late.",
    source: "Kubernetes: node heartbeats",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[
        HEARTBEAT,
        Param::millis("timeout", 1, 3_000, "Silence after which a worker is declared dead."),
    ],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let monitor = Timeout { timeout: values.micros("timeout"), last_heartbeat: Time::ZERO };
        Box::new(Detector {
            period: values.duration("heartbeat"),
            method: DetectionMethod::Heartbeats(Box::new(monitor)),
        })
    },
};

#[derive(Clone)]
struct Timeout {
    timeout: f64,
    last_heartbeat: Time,
}

impl Monitor for Timeout {
    fn on_heartbeat(&mut self, _sent: Time, now: Time) -> bool {
        self.last_heartbeat = now;
        true
    }

    fn deadline(&self) -> f64 {
        self.last_heartbeat.0 as f64 + self.timeout
    }

    fn suspicion(&self, now: Time) -> f64 {
        now.since(self.last_heartbeat).0 as f64 / self.timeout
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_silence_counts_from_the_arrival() {
        let mut monitor = Timeout { timeout: 30.0, last_heartbeat: Time::ZERO };
        monitor.on_heartbeat(Time(10), Time(15));
        assert_eq!(monitor.deadline(), 45.0);
        assert_eq!(monitor.suspicion(Time(30)), 0.5);
    }
}
