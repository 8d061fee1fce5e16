//! The clients of the Paxos register model, and as much of their history as linearizability depends
//! on. Each client writes its own index, and then reads.
//!
//! All writes are called at the start, so only reads have operations that must come before them.

use super::{CLIENTS_MAX, Envelope, Message, Outbox, SERVERS, Value};

const CLIENTS: usize = CLIENTS_MAX as usize;

/// An operation count per client: 0 (none), 1 (the write) or 2 (the write and the read).
type Counts = [u8; CLIENTS];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Clients {
    /// The number of completed operations of each client.
    answered: Counts,
    /// The value of `answered` when each client invoked its read.
    before_read: [Counts; CLIENTS],
    /// The value that each client's read returned.
    read: [Option<Value>; CLIENTS],
}

impl Clients {
    /// Handles a server's reply. Returns `None`, changing nothing, for a second reply to a write.
    #[inline]
    pub fn on_message(&mut self, envelope: &Envelope) -> Option<Outbox> {
        let client = usize::from(envelope.to - SERVERS);
        match envelope.message {
            Message::PutOk if self.answered[client] == 0 => {
                self.answered[client] = 1;
                self.before_read[client] = self.answered;
                Some(Outbox::from_iter([((envelope.to + 1) % SERVERS, Message::Get)]))
            }
            Message::GetOk(value) => {
                self.answered[client] = 2;
                self.read[client] = Some(value);
                Some(Outbox::new())
            }
            _ => None,
        }
    }

    pub fn are_linearizable(&self) -> bool {
        self.can_finish([0; CLIENTS], None)
    }

    /// Returns whether a linearization that begins with the `linearized` operations and leaves the
    /// value `register` can be extended to all completed reads. Remaining writes can always go at
    /// the end.
    fn can_finish(&self, linearized: Counts, register: Option<Value>) -> bool {
        let can_extend_with = |client: usize| {
            let mut extended = linearized;
            extended[client] += 1;
            let predecessors_done = || {
                linearized
                    .iter()
                    .zip(self.before_read[client])
                    .all(|(linearized, before)| *linearized >= before)
            };
            match linearized[client] {
                0 => self.can_finish(extended, Some(client as Value)),
                1 => {
                    self.read[client] == register
                        && predecessors_done()
                        && self.can_finish(extended, register)
                }
                _ => false,
            }
        };
        (0..CLIENTS).all(|client| self.read[client].is_none() || linearized[client] == 2)
            || (0..CLIENTS).any(can_extend_with)
    }
}
