//! Lapses in primary-backup replication: periods in which a primary does not serve, until its lease
//! is renewed or its new backups have its state.
//!
//! The primary is the same process after a lapse, and no other node has led in between, so it keeps
//! part of its dispatcher's state. On a slow network lapses occur several times a second. If that
//! state were reset each time, the failure detector would never time out, and round robin would
//! never get past the first worker.

use crate::ledger::Ledger;
use crate::world::control::node::{ControlNode, Replica};
use crate::world::control::plane::ControlPlane;
use crate::world::scheduler::dispatcher::Dispatcher;
use switchyard_base::clock::{Duration, Time};
use switchyard_base::ids::{NodeId, ReplicaId};
use switchyard_consensus::{Index, Protocol as _, Term};
use switchyard_trace::trace::PolicyFamily;

/// The length beyond which a lapse does not count towards the silence of workers, because the
/// primary itself may have been cut off.
const LONG_LAPSE: Duration = Duration::SECOND;

#[derive(Clone)]
pub(in crate::world) struct LapsedPrimary {
    /// The dispatcher as it was when the lapse began.
    pub dispatcher: Dispatcher,
    /// The choices of load balancer and predictor that were active when the lapse began.
    pub choices: [Option<u16>; 2],
    /// The view number in which the primary served.
    pub term: Term,
    pub since: Time,
    /// The end of the log when the lapse began. The primary serves again only once it has applied
    /// this entry.
    pub last_index: Index,
}

impl LapsedPrimary {
    /// Returns the load balancer and the predictor that `ledger`, the replicated state machine, has
    /// selected.
    pub fn policy_choices(ledger: &Ledger) -> [Option<u16>; 2] {
        [PolicyFamily::Balance, PolicyFamily::Predict].map(|family| ledger.policy(family))
    }
}

impl Replica {
    /// Returns whether the latest view that the replica knows has `id` as its primary, whether or
    /// not it may serve.
    pub fn is_primary(&self, id: ReplicaId) -> bool {
        self.process.as_ref().is_some_and(|process| process.status().leader == Some(id))
    }
}

impl ControlNode {
    /// Records a worker's heartbeat that arrives during a lapse.
    pub fn on_heartbeat_while_not_serving(&mut self, worker: NodeId, now: Time) {
        let not_serving = self.replica.as_mut().and_then(|replica| replica.not_serving.as_mut());
        if let Some(liveness) = not_serving
            .and_then(|not_serving| not_serving.dispatcher.liveness.get_mut(worker.index()))
        {
            liveness.last_heard = now;
        }
    }

    /// Restores the state that was saved during a lapse into a dispatcher that has just been
    /// rebuilt from the ledger.
    pub fn resume_serving(&mut self, now: Time) {
        let Some(replica) = &mut self.replica else { return };
        let Some(not_serving) = replica.not_serving.take() else { return };
        let LapsedPrimary { dispatcher: saved, choices, term, since, .. } = *not_serving;
        let dispatcher = &mut self.dispatcher;
        let ignored_silence =
            Some(now.since(since)).filter(|length| *length > LONG_LAPSE).unwrap_or_default();
        for (liveness, saved_liveness) in dispatcher.liveness.iter_mut().zip(&saved.liveness) {
            liveness.last_heard = (saved_liveness.last_heard + ignored_silence).min(now);
        }
        if term == replica.serving_term && choices == LapsedPrimary::policy_choices(&self.ledger) {
            let Dispatcher { balancer, predictor, rng, .. } = saved;
            dispatcher.balancer = balancer;
            dispatcher.predictor = predictor;
            dispatcher.rng = rng;
        }
    }
}

impl ControlPlane {
    /// Returns the serving control node, or else the lapsed primary of the latest view, together
    /// with its dispatcher.
    pub fn acting_dispatcher(&self) -> Option<(ReplicaId, &Dispatcher)> {
        if let Some(control) = self.serving_control() {
            return Some((control, self.dispatcher(control)));
        }
        let replicas = self
            .nodes
            .iter()
            .zip(0..)
            .filter_map(|(node, id)| Some((id, node.replica.as_deref()?)));
        let lapses = replicas
            .filter(|(_, replica)| replica.is_healthy())
            .filter_map(|(id, replica)| Some((id, replica.not_serving.as_deref()?)));
        lapses
            .max_by_key(|(_, not_serving)| not_serving.term)
            .map(|(id, not_serving)| (ReplicaId(id), &not_serving.dispatcher))
    }
}
