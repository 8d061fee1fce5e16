//! A lapse: a primary does not serve until its lease is renewed or its new backups have its state.
//!
//! It is the same process afterwards, and no other has led. On a slow network lapses come several times a second, so a failure
//! detector that began anew after each would never time out, and round robin would never get past the first worker.

use crate::ledger::Ledger;
use crate::world::World;
use crate::world::control::node::{ControlNode, Replica};
use crate::world::scheduler::dispatch::Dispatcher;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId};
use switchyard_consensus::{Index, Protocol as _, Term};
use switchyard_trace::trace::PolicyFamily;

/// In a longer lapse the primary may have been cut off itself, so the silence of workers during it is no evidence.
const LONG_LAPSE: Duration = Duration::SECOND;

#[derive(Clone)]
pub(in crate::world) struct NotServing {
    /// As it was when the lapse began.
    pub dispatcher: Dispatcher,
    /// The balancer and the predictor in force then.
    pub choices: [Option<u16>; 2],
    /// The view in which it served.
    pub term: Term,
    pub since: Time,
    /// The end of the log when the lapse began. The primary serves again only once it has applied this entry.
    pub last_index: Index,
}

impl NotServing {
    pub fn choices(ledger: &Ledger) -> [Option<u16>; 2] {
        [PolicyFamily::Balance, PolicyFamily::Predict].map(|family| ledger.policy(family))
    }
}

impl Replica {
    /// True while the latest view that it knows names it, whether it may serve or not.
    pub fn is_primary(&self, id: ReplicaId) -> bool {
        self.process.as_ref().is_some_and(|process| process.status().leader == Some(id))
    }
}

impl World {
    /// The control node that serves, or else the primary of the latest view that is in a lapse; with its dispatcher.
    pub(in crate::world) fn acting_dispatcher(&self) -> Option<(ReplicaId, &Dispatcher)> {
        if let Some(control) = self.serving_control() {
            return Some((control, &self.control_nodes[control.index()].dispatcher));
        }
        let replicas = self.control_nodes.iter().zip(0..).filter_map(|(node, id)| Some((id, node.replica.as_deref()?)));
        let lapses =
            replicas.filter(|(_, it)| it.is_healthy()).filter_map(|(id, it)| Some((id, it.not_serving.as_deref()?)));
        lapses
            .max_by_key(|(_, not_serving)| not_serving.term)
            .map(|(id, not_serving)| (ReplicaId(id), &not_serving.dispatcher))
    }
}

impl ControlNode {
    /// A heartbeat arrived at a node that does not serve.
    pub fn on_heartbeat_while_not_serving(&mut self, worker: NodeId, now: Time) {
        let not_serving = self.replica.as_mut().and_then(|replica| replica.not_serving.as_mut());
        if let Some(member) =
            not_serving.and_then(|not_serving| not_serving.dispatcher.liveness.get_mut(worker.index()))
        {
            member.last_heard = now;
        }
    }

    /// Gives the dispatcher, just made from the ledger, what the ledger does not hold.
    pub fn resume_serving(&mut self, now: Time) {
        let Some(replica) = &mut self.replica else { return };
        let Some(not_serving) = replica.not_serving.take() else { return };
        let NotServing { dispatcher: before, choices, term, since, .. } = *not_serving;
        let dispatcher = &mut self.dispatcher;
        let deaf = Some(now.since(since)).filter(|length| *length > LONG_LAPSE).unwrap_or_default();
        for (member, before) in dispatcher.liveness.iter_mut().zip(&before.liveness) {
            member.last_heard = (before.last_heard + deaf).min(now);
        }
        if term == replica.serving_term && choices == NotServing::choices(&self.ledger) {
            let Dispatcher { balancer, predictor, rng, .. } = before;
            dispatcher.balancer = balancer;
            dispatcher.predictor = predictor;
            dispatcher.rng = rng;
        }
    }
}
