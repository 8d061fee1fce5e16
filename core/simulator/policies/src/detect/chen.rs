//! The adaptive detector of Chen, Toueg and Aguilera (2002): the next heartbeat is expected by the
//! sender's schedule.
//!
//! A heartbeat is due one period after the previous one was sent, plus the mean delay, and counts
//! as missed `margin` later. One late heartbeat hardly moves that deadline, whereas a fixed timeout
//! moves by the full delay. A heartbeat that arrives out of order is ignored.

use super::{DetectionMethod, Detector, HEARTBEAT, Monitor, WINDOW, Window};
use switchyard_base::clock::Time;
use switchyard_base::policy::{Entry, Param, ScoreUnit};

pub(super) const ENTRY: Entry<Detector> = Entry {
    key: "chen",
    name: "Adaptive timeout (Chen)",
    summary: "Expects each heartbeat by the sender's schedule and the mean delay, plus a fixed margin: detection time is bounded.",
    source: "Chen, Toueg, Aguilera: On the Quality of Service of Failure Detectors (2002)",
    measure: ScoreUnit::Duration, // Unused: the policy scores no candidates.
    params: &[HEARTBEAT, Param::millis("margin", 0, 500, "How late a heartbeat may be."), WINDOW],
    build: |values| {
        let values = values.by_key(ENTRY.params);
        let monitor = Chen {
            timeout: values.micros("heartbeat") + values.micros("margin"),
            delays: Window::new(values.count("window")),
            last_sent: None,
        };
        Box::new(Detector {
            period: values.duration("heartbeat"),
            method: DetectionMethod::Heartbeats(Box::new(monitor)),
        })
    },
};

#[derive(Clone)]
struct Chen {
    /// The heartbeat period plus the margin, in microseconds.
    timeout: f64,
    /// The delays of the most recent heartbeats, in microseconds.
    delays: Window,
    last_sent: Option<Time>,
}

impl Monitor for Chen {
    fn on_heartbeat(&mut self, sent: Time, now: Time) -> bool {
        let is_new = self.last_sent < Some(sent);
        if is_new {
            self.last_sent = Some(sent);
            self.delays.add(now.0 as i64 - sent.0 as i64);
        }
        is_new
    }

    fn deadline(&self) -> f64 {
        self.last_sent.map_or(f64::MAX, |sent| sent.0 as f64 + self.delays.mean() + self.timeout)
    }

    fn suspicion(&self, now: Time) -> f64 {
        (1.0 - (self.deadline() - now.0 as f64) / self.timeout).max(0.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_late_heartbeat_moves_the_deadline_by_its_share() {
        let mut chen = Chen { timeout: 110.0, delays: Window::new(9), last_sent: None };
        let accepted = [(0, 0), (100, 100), (300, 360), (200, 370)]
            .map(|(sent, now)| chen.on_heartbeat(Time(sent), Time(now)));
        assert_eq!(accepted, [true, true, true, false]);
        assert_eq!(chen.deadline(), 430.0);
    }
}
