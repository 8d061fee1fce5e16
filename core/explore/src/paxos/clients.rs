//! The clients, and as much of their history as linearizability depends on.
//!
//! All writes are called at the start, so only reads have operations that must come before them.

use super::{CLIENTS_MAX, Envelope, Message, Outbox, SERVERS, Value};

const CLIENTS: usize = CLIENTS_MAX as usize;

/// For each client a number of its operations: none, the write, or the write and the read.
type Counts = [u8; CLIENTS];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Clients {
    answered: Counts,
    /// For each client, `answered` at the call of its read.
    before_read: [Counts; CLIENTS],
    read: [Option<Value>; CLIENTS],
}

impl Clients {
    /// `None`, and no change, for a second answer to a write.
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

    /// True if an order that begins with `placed` and leaves `register` can take in the other reads that were answered.
    /// Writes that remain fit at its end.
    fn can_finish(&self, placed: Counts, register: Option<Value>) -> bool {
        let can_go_on_with = |client: usize| {
            let mut then = placed;
            then[client] += 1;
            let is_due = || placed.iter().zip(self.before_read[client]).all(|(placed, before)| *placed >= before);
            match placed[client] {
                0 => self.can_finish(then, Some(client as Value)),
                1 => self.read[client] == register && is_due() && self.can_finish(then, register),
                _ => false,
            }
        };
        (0..CLIENTS).all(|client| self.read[client].is_none() || placed[client] == 2)
            || (0..CLIENTS).any(can_go_on_with)
    }
}
