//! Back-off for a candidate for the Paxos lock, whose holder acts as the leader. The candidate
//! retries later if its two phases outlast its timeout, and gives up if the current lock holder
//! keeps winning decrees (instances of single-value Paxos).
//!
//! Only a late answer makes the timeout grow. A candidate that is cut off hears none, so it is
//! quick again when it returns.

use switchyard_base::clock::Duration;

/// The maximum number of times that the timeout doubles, so it grows to at most 8 times its
/// configured length.
const DOUBLINGS_MAX: u8 = 3;

/// The number of lost decrees after which a candidate still retries. A failed lock holder leaves
/// few values to learn, so a candidate that loses more is competing with a live holder.
const LOST_DECREES_MAX: u8 = 3;

#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Backoff {
    doublings: u8,
    lost_decrees: u8,
    has_late_answer: bool,
}

impl Backoff {
    /// Records that an acceptor has agreed to a ballot that the candidate had already given up.
    pub fn on_late_answer(&mut self) {
        self.has_late_answer = true;
    }

    /// Records that a decree went to the present holder, and returns whether the candidate should
    /// try the next one.
    pub fn retries_after_lost_decree(&mut self) -> bool {
        self.lost_decrees += 1;
        self.lost_decrees <= LOST_DECREES_MAX
    }

    /// Returns the range of the timeout for the next attempt.
    pub fn next_timeout(&mut self, configured: [Duration; 2]) -> [Duration; 2] {
        if std::mem::take(&mut self.has_late_answer) {
            self.doublings = (self.doublings + 1).min(DOUBLINGS_MAX);
        }
        configured.map(|timeout| timeout * (1 << self.doublings))
    }
}
