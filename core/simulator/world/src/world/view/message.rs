//! The contents of one message in flight.

use super::control::entry_view;
use crate::view::EntryView;
use crate::world::World;
use crate::world::network::datagram::{Packet, PacketContent};
use crate::world::network::message::MessageBody;
use switchyard_base::ids::Seq;
use switchyard_consensus::{Datum, Term, VIEW_LOG_TERMS_MAX};

impl World {
    /// Returns the first [`VIEW_LOG_TERMS_MAX`] log entries that the message `id` carries between
    /// control nodes. The entries of a Zab proposal have the counters of their zxids as indices.
    pub fn message_entries(&self, id: Seq) -> Vec<EntryView> {
        let Some(Packet { content: PacketContent::Protocol(message), .. }) =
            self.control_plane.packet(id)
        else {
            return Vec::new();
        };
        let Some((first, entries)) = message.entries() else { return Vec::new() };
        let shown = entries.iter().take(VIEW_LOG_TERMS_MAX).enumerate();
        shown.map(|(offset, entry)| entry_view(first.plus(offset), entry)).collect()
    }

    /// Returns the fields of the message `id`, apart from its entries and its task.
    pub fn message_fields(&self, id: Seq) -> Vec<(&'static str, Datum)> {
        if let Some(Packet { from, content: PacketContent::Protocol(message), .. }) =
            self.control_plane.packet(id)
        {
            return message.fields(*from);
        }

        let Some(flight) = self.network.message(id) else { return Vec::new() };
        match flight.envelope.body {
            MessageBody::Order { term, .. }
            | MessageBody::Recall { term, .. }
            | MessageBody::RunContainer { term, .. }
            | MessageBody::StopContainer { term, .. }
            | MessageBody::Announce { term, .. }
                if let Some(plane) = &self.control_plane.replicated =>
            {
                let label = plane.protocol.numbering.label(Term(term.into()));
                vec![("fencingToken", Datum::Text(label))]
            }
            MessageBody::Report { attempt, .. }
            | MessageBody::Returned { attempt, .. }
            | MessageBody::Ack { attempt, .. } => vec![("attempt", u64::from(attempt).into())],
            MessageBody::CommandRequest { stamp, .. } if stamp.serial > 0 => vec![
                ("clientId", u64::from(stamp.session.0).into()),
                ("sequenceNum", u64::from(stamp.serial).into()),
            ],
            MessageBody::Redirect { leader: Some(leader), .. } => {
                vec![("leaderHint", leader.into())]
            }
            _ => Vec::new(),
        }
    }
}
