//! The requests of operators and autoscalers that are on their way to the ledger (the control
//! plane's replicated state).
//!
//! Requests are numbered, and the ledger ignores one that a later request has overtaken. For the
//! later one to win, it must also be sent when it asks for the state that the ledger still has.

use crate::ledger::{Command, Ledger};
use crate::world::control::plane::ControlPlane;
use std::borrow::Cow;
use switchyard_trace::trace::PolicyFamily;

impl ControlPlane {
    /// Returns the requests about services, nodes and policies that are not recorded yet.
    pub fn pending_requests(&self) -> Vec<Command> {
        let mut pending = Vec::new();
        let Some(plane) = &self.replicated else { return pending };
        for (_, request) in plane.gateway.requests.iter() {
            let command = request.command;
            let is_from_client =
                matches!(command, Command::Submit { .. } | Command::Register { .. });
            if !is_from_client && !self.ledger().is_recorded(&command) {
                pending.push(command);
            }
        }
        pending
    }

    /// Returns the ledger as it will be once the pending requests about containers are recorded.
    pub fn requested_ledger(&self) -> Cow<'_, Ledger> {
        let mut ledger = Cow::Borrowed(self.ledger());
        for command in self.pending_requests() {
            if let Command::Container(change) = command {
                ledger.to_mut().apply_container_command(&change);
            }
        }
        ledger
    }

    /// Returns whether a request to change the policy of `family` is pending.
    pub(super) fn is_changing_policy(&self, family: PolicyFamily) -> bool {
        self.pending_requests().iter().any(|command| {
            matches!(command, Command::SetPolicy { family: requested, .. } if *requested == family)
        })
    }
}
