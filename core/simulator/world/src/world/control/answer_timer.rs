//! The timeout of the control plane's clients (the gateway and the workers), which follows the time
//! that the control plane takes to record a request.
//!
//! As in TCP, one request at a time is timed. The timeout leaves its minimum only after two late
//! answers in a row, because a single one usually comes from a fault that is over.

use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::REPLICAS_MAX;

const TIMEOUT_MAX: Duration = Duration::from_secs(20);

/// The measured answer times of requests that are identified by a `K`. The timeout is at least
/// `MIN_MILLIS` milliseconds.
#[derive(Clone, Debug)]
pub(in crate::world) struct AnswerTimer<K, const MIN_MILLIS: u64> {
    timeout: Duration,
    last_answer_time: Duration,
    /// The request that is being timed, and when it was first sent to each control node.
    timed: Option<(K, [Option<Time>; REPLICAS_MAX])>,
}

impl<K, const MIN_MILLIS: u64> Default for AnswerTimer<K, MIN_MILLIS> {
    fn default() -> Self {
        let timeout = Duration::from_millis(MIN_MILLIS);
        Self { timeout, last_answer_time: Duration::ZERO, timed: None }
    }
}

impl<K: Copy + PartialEq, const MIN_MILLIS: u64> AnswerTimer<K, MIN_MILLIS> {
    const TIMEOUT_MIN: Duration = Duration::from_millis(MIN_MILLIS);

    /// Returns the time to wait for an answer before trying another control node.
    pub fn timeout(&self) -> Duration {
        self.timeout
    }

    /// Returns whether late answers have raised the timeout above its minimum.
    pub fn is_lengthened(&self) -> bool {
        self.timeout > Self::TIMEOUT_MIN
    }

    pub fn on_sent(&mut self, request: K, to: ReplicaId, now: Time) {
        let (timed, sent_at) = self.timed.get_or_insert((request, [None; REPLICAS_MAX]));
        if *timed == request {
            sent_at[to.index()].get_or_insert(now);
        }
    }

    /// Drops the current measurement, which would include an election.
    pub fn on_new_leader(&mut self) {
        self.timed = None;
    }

    /// Records the answer to `request`. Returns whether it shows that the timeout was too short.
    pub fn on_answer(&mut self, request: K, from: ReplicaId, now: Time) -> bool {
        let timed = self.timed.take_if(|(timed, _)| *timed == request);
        let Some(sent_at) = timed.and_then(|(_, sent_at)| sent_at[from.index()]) else {
            return false;
        };
        let answer_time = now.since(sent_at);
        let confirmed_time = answer_time.min(self.last_answer_time);
        self.last_answer_time = answer_time;

        let was_too_short = confirmed_time >= self.timeout;
        if was_too_short || self.is_lengthened() {
            self.timeout = (confirmed_time * 2).clamp(Self::TIMEOUT_MIN, TIMEOUT_MAX);
        }
        was_too_short
    }
}
