//! Resynchronization, in which a backup asks its primary for the full state again.
//!
//! A primary sends nothing that a backup has acknowledged, and announces each commit index once. So
//! only the backup can notice that a restart, a disk or a lost message has left it behind.

use super::{Message, PrimaryBackup};
use crate::{Outbox, Value};

/// The number of a backup's periodic pings to the view service, without a message from the primary,
/// after which it asks for the state. They span two leases, which is long enough for the view
/// service to replace a failed primary.
const SILENT_PINGS_MAX: u8 = 8;

/// The time for which a backup has not heard from its primary, counted in pings.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub(super) struct Silence {
    pings: u8,
    /// Whether a primary was heard since the server started.
    has_heard_primary: bool,
}

impl Silence {
    pub const JUST_HEARD: Self = Self { pings: 0, has_heard_primary: true };
}

impl<C: Value, S: Value> PrimaryBackup<C, S> {
    /// Counts a ping of a backup, and asks for the state if the backup may be behind a silent
    /// primary.
    pub(super) fn count_silent_ping(&mut self, out: &mut Outbox<Self>) {
        if self.silence.has_heard_primary && self.log.commit_index() == self.log.last_index() {
            return;
        }
        self.silence.pings = (self.silence.pings + 1) % SILENT_PINGS_MAX;
        if self.silence.pings == 0 {
            self.ask_for_state(out);
        }
    }

    pub(super) fn ask_for_state(&self, out: &mut Outbox<Self>) {
        if let Some(primary) = self.durable.view.primary {
            // `Stale` tells the primary that this backup's state is out of date.
            out.send(primary, Message::Stale { view: self.durable.view.number });
        }
    }
}
