//! Client sessions: a retry is answered, not applied again.
//!
//! A client numbers the commands of its session. Each command carries the lowest number that the
//! client still waits for; all lower ones are answered, so their replies can be discarded. A client
//! may thus have many commands outstanding, and they may be applied out of order. The session table
//! is part of the replicated state: it changes only through applied entries and is included in
//! snapshots, so that all replicas detect the same duplicates and close the same sessions. (Raft
//! paper section 8; Ongaro's dissertation section 6.3.)

use super::Stamp;
use serde::{Deserialize, Serialize};
use switchyard_base::order::AscendingMap;

/// The maximum number of replies kept per session. A client with this many outstanding must delay
/// its next command.
pub const SESSION_REPLIES_MAX: usize = 4_096;

/// The default maximum number of open sessions.
pub const DEFAULT_SESSIONS_MAX: usize = 1_000;

/// A client's session.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize,
)]
#[serde(transparent)]
pub struct SessionId(pub u32);

/// Whether a command may be applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission<'a, R> {
    /// The command is new: apply it, then [`Sessions::record`] its reply.
    Fresh,
    /// The command was applied before, with this reply.
    Duplicate(&'a R),
    /// The client has its reply and does not wait any more.
    Stale,
    /// The session is not open, or no longer: it is unknown whether the command was applied.
    Unknown,
    /// The command is new, but too many replies are kept for its client already. The client must
    /// retry later.
    Full,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Session<R> {
    /// The lowest serial number for which the client still awaits a reply.
    unanswered: u32,
    /// The replies to applied commands that may be retried, by serial number. Invariant: no key is
    /// below `unanswered`.
    replies: AscendingMap<u32, R>,
    last_used: u64,
}

impl<R> Session<R> {
    #[inline(always)]
    fn record(&mut self, stamp: Stamp, reply: R, now: u64) {
        self.last_used = now;
        // The client cannot have the reply to this command yet, so its serial caps `unanswered`.
        self.unanswered = self.unanswered.max(stamp.unanswered.min(stamp.serial));
        self.replies.remove_while(|serial| serial < self.unanswered);
        self.replies.insert(stamp.serial, reply);
    }

    fn is_full(&self, unanswered: u32) -> bool {
        // Count the answered replies rather than the rest, since they are few: the next `record`
        // discards them.
        let answered =
            || self.replies.iter().take_while(|(serial, _)| *serial < unanswered).count();
        self.replies.len() >= SESSION_REPLIES_MAX
            && self.replies.len() - answered() >= SESSION_REPLIES_MAX
    }
}

/// The sessions that are open, with the replies that their clients may still ask for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Sessions<R> {
    open: AscendingMap<SessionId, Session<R>>,
    capacity: usize,
    /// A logical clock for finding the least recently used session.
    uses: u64,
}

impl<R> Default for Sessions<R> {
    fn default() -> Self {
        Self::new(DEFAULT_SESSIONS_MAX)
    }
}

impl<R> Sessions<R> {
    /// Creates a table for at most `capacity` sessions. Opening one more closes the least recently
    /// used, with age counted in commands.
    pub fn new(capacity: usize) -> Self {
        Self { open: AscendingMap::default(), capacity: capacity.max(1), uses: 0 }
    }

    /// Returns the number of open sessions.
    pub fn len(&self) -> usize {
        self.open.len()
    }

    /// Returns whether no session is open.
    pub fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// Returns whether the session `id` is open.
    pub fn is_open(&self, id: SessionId) -> bool {
        self.open.get(id).is_some()
    }

    /// Returns the total number of stored replies.
    pub fn reply_count(&self) -> usize {
        self.open.iter().map(|(_, session)| session.replies.len()).sum()
    }

    /// Opens the session `id`, and returns the session evicted for it, if any. An already open
    /// session is unchanged.
    pub fn open(&mut self, id: SessionId) -> Option<SessionId> {
        self.uses += 1;
        if self.is_open(id) {
            return None;
        }

        let evicted = if self.open.len() >= self.capacity {
            self.open.iter().min_by_key(|(_, session)| session.last_used).map(|(id, _)| id)
        } else {
            None
        };
        if let Some(evicted) = evicted {
            self.open.remove(evicted);
        }
        self.open.insert(
            id,
            Session { unanswered: 0, replies: AscendingMap::default(), last_used: self.uses },
        );
        evicted
    }

    /// Returns whether a command with this stamp (its session and serial number) may be applied.
    /// Serial 0, as in the default stamp, is not tracked.
    #[inline]
    pub fn admit(&self, stamp: Stamp) -> Admission<'_, R> {
        if stamp.serial == 0 { Admission::Fresh } else { self.admit_tracked(stamp) }
    }

    #[inline]
    fn admit_tracked(&self, stamp: Stamp) -> Admission<'_, R> {
        let Some(session) = self.open.get(stamp.session) else { return Admission::Unknown };
        match session.replies.get(stamp.serial) {
            Some(reply) => Admission::Duplicate(reply),
            None if stamp.serial < session.unanswered => Admission::Stale,
            None if session.is_full(stamp.unanswered) => Admission::Full,
            None => Admission::Fresh,
        }
    }

    /// Stores the reply to a command that was [`Admission::Fresh`] and has been applied, and
    /// discards the replies that the client has received.
    #[inline]
    pub fn record(&mut self, stamp: Stamp, reply: R) {
        self.uses += 1;
        if stamp.serial > 0 {
            self.record_tracked(stamp, reply);
        }
    }

    #[inline(never)]
    fn record_tracked(&mut self, stamp: Stamp, reply: R) {
        if let Some(session) = self.open.get_mut(stamp.session) {
            session.record(stamp, reply, self.uses);
        }
    }

    /// Records the reply to a command that is newer than all others of its session, and so is
    /// [`Admission::Fresh`], with one look-up of the session. Returns `false` and changes nothing
    /// if only [`Self::admit`] can decide.
    #[doc(hidden)]
    #[inline]
    pub fn record_if_newest(&mut self, stamp: Stamp, reply: R) -> bool {
        let Some(session) = self.open.get_mut_likely_first(stamp.session) else { return false };
        let is_newest = stamp.serial > session.replies.last_key().unwrap_or(0)
            && stamp.serial >= session.unanswered;
        if !is_newest || session.replies.len() >= SESSION_REPLIES_MAX {
            return false;
        }

        self.uses += 1;
        session.record(stamp, reply, self.uses);
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stamp(session: u32, serial: u32, unanswered: u32) -> Stamp {
        Stamp { session: SessionId(session), serial, unanswered }
    }

    fn table_with_sessions(capacity: usize, sessions: &[u32]) -> Sessions<&'static str> {
        let mut table = Sessions::new(capacity);
        for id in sessions {
            table.open(SessionId(*id));
        }
        table
    }

    #[test]
    fn a_retry_gets_the_first_answer() {
        let mut sessions = table_with_sessions(4, &[7]);
        assert_eq!(sessions.admit(stamp(7, 1, 1)), Admission::Fresh);
        sessions.record(stamp(7, 1, 1), "first");
        sessions.record(stamp(7, 2, 1), "second");
        assert_eq!(sessions.admit(stamp(7, 1, 1)), Admission::Duplicate(&"first"));
        assert_eq!(sessions.admit(stamp(7, 2, 1)), Admission::Duplicate(&"second"));
    }

    #[test]
    fn commands_may_be_applied_in_another_order_than_they_were_numbered_in() {
        let mut sessions = table_with_sessions(4, &[7]);
        sessions.record(stamp(7, 3, 1), "third");
        assert_eq!(sessions.admit(stamp(7, 1, 1)), Admission::Fresh, "it has no answer yet");
        sessions.record(stamp(7, 1, 1), "first");
        assert_eq!(sessions.admit(stamp(7, 3, 2)), Admission::Duplicate(&"third"));
    }

    #[test]
    fn answered_commands_are_forgotten_and_not_applied_again() {
        let mut sessions = table_with_sessions(4, &[7]);
        for serial in 1..=100 {
            sessions.record(stamp(7, serial, serial), "done");
        }
        assert_eq!(sessions.reply_count(), 1);
        assert_eq!(sessions.admit(stamp(7, 99, 99)), Admission::Stale);
        assert_eq!(sessions.admit(stamp(7, 100, 100)), Admission::Duplicate(&"done"));
    }

    #[test]
    fn recording_the_newest_command_agrees_with_admitting_and_recording_it() {
        let mut rng = switchyard_base::rng::Rng::stream(1, "sessions");
        let mut sessions = table_with_sessions(4, &[1, 2]);
        for step in 0..2_000 {
            let serial = step / 4 + rng.below(4) as u32;
            let stamp = stamp(rng.below(3) as u32, serial, rng.below(u64::from(serial) + 1) as u32);
            let mut shortcut = sessions.clone();
            let before = sessions.clone();
            if sessions.admit(stamp) == Admission::Fresh {
                sessions.record(stamp, "done");
            }

            let expected =
                if shortcut.record_if_newest(stamp, "done") { &sessions } else { &before };
            assert_eq!(&shortcut, expected, "{stamp:?}");
        }
    }

    #[test]
    fn full_table_evicts_the_least_recently_used_session() {
        let mut sessions = table_with_sessions(2, &[1, 2]);
        sessions.record(stamp(1, 1, 1), "busy");
        assert_eq!(sessions.open(SessionId(3)), Some(SessionId(2)));
        assert_eq!(
            sessions.admit(stamp(2, 1, 1)),
            Admission::Unknown,
            "it may have been applied, or not"
        );
        assert_eq!(sessions.admit(stamp(1, 1, 1)), Admission::Duplicate(&"busy"));
        assert_eq!(sessions.open(SessionId(3)), None);
        assert_eq!(sessions.len(), 2);
    }

    #[test]
    fn commands_without_a_number_are_not_tracked() {
        let mut sessions = table_with_sessions(2, &[]);
        sessions.record(Stamp::default(), "again");
        assert_eq!(sessions.admit(Stamp::default()), Admission::Fresh);
    }

    #[test]
    fn session_with_too_many_outstanding_replies_admits_no_new_command() {
        let mut sessions = table_with_sessions(2, &[7]);
        for serial in 1..=SESSION_REPLIES_MAX as u32 {
            assert_eq!(sessions.admit(stamp(7, serial, 1)), Admission::Fresh);
            sessions.record(stamp(7, serial, 1), "kept");
        }
        let next = SESSION_REPLIES_MAX as u32 + 1;
        assert_eq!(sessions.admit(stamp(7, next, 1)), Admission::Full);
        assert_eq!(
            sessions.admit(stamp(7, next, 2)),
            Admission::Fresh,
            "one was answered meanwhile"
        );
    }
}
