//! The explanation of the scheduling decision in progress, which the next trace event carries.

use crate::world::extensions::Extensions;
use crate::world::scheduler::dispatcher::Dispatcher;
use crate::world::scheduler::explain::{PlacementDecision, RecentDecisions};
use switchyard_base::ids::{NodeId, Resources, Seq};
use switchyard_policies::balance::NodeState;
use switchyard_trace::trace::{
    CandidateId, CandidateVerdict, DecisionCandidate, RECORDED_CANDIDATES_MAX,
};

/// The data that explains the decision in progress, and the latest placements.
#[derive(Clone, Default)]
pub(super) struct Decisions {
    /// The candidates of the decision in progress. Empty between steps.
    pub candidates: Vec<DecisionCandidate>,
    /// The data needed to explain the decision in progress, if it follows the kube-scheduler's
    /// rules. `None` between steps.
    pub placement: Option<PlacementDecision>,
    /// The latest values of `placement`, each with its event.
    pub recent: RecentDecisions,
}

impl Decisions {
    /// Ends the placement decision in progress, if any, which event `seq` has reported.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn finish_placement(&mut self, seq: Seq) {
        if self.placement.is_some() {
            self.keep_placement(seq);
        }
    }

    /// Moves the candidates of the last decision to `kept`, until its command is recorded.
    #[inline]
    pub fn save_candidates(&mut self, kept: &mut Vec<DecisionCandidate>) {
        move_candidates(&mut self.candidates, kept);
    }

    /// Takes the candidates that the next event reports from `kept`.
    #[inline]
    pub fn restore_candidates(&mut self, kept: &mut Vec<DecisionCandidate>) {
        move_candidates(kept, &mut self.candidates);
    }

    /// Completes the balancer's list of candidates for the trace: the chosen node comes first, then
    /// the bound on the best possible score if the policy searched for an optimum, and the nodes
    /// that were ruled out are appended. Returns the number of nodes present.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn explain_nodes(
        &mut self,
        chosen: NodeId,
        demand: &Resources,
        dispatcher: &Dispatcher,
        extensions: &Extensions,
    ) -> u32 {
        self.put_chosen_first(chosen);
        let [present, ruled_out] = dispatcher.nodes.eligibility_counts();
        if ruled_out > 0 {
            let nodes = dispatcher.nodes.iter().filter(|node| !node.eligible && !node.removed);
            self.explain_ruled_out(
                nodes.take(ruled_out).map(|node| node.id),
                demand,
                dispatcher,
                extensions,
            );
        }
        present as u32
    }

    /// Puts `chosen` and any bound first, and drops the candidates that an event cannot keep.
    #[cfg_attr(inline_hot_paths, inline(always))]
    pub fn put_chosen_first(&mut self, chosen: NodeId) {
        if let [only] = &mut self.candidates[..]
            && only.who == CandidateId::Node(chosen)
        {
            only.verdict = CandidateVerdict::Chosen;
            return;
        }
        let has_bound =
            self.candidates.first().is_some_and(|first| first.who == CandidateId::Bound);
        let bound = has_bound.then(|| self.candidates.remove(0));
        let is_chosen = |candidate: &DecisionCandidate| candidate.who == CandidateId::Node(chosen);
        match self.candidates.iter().position(is_chosen) {
            Some(index) => self.candidates.swap(0, index),
            None => self.candidates.insert(0, DecisionCandidate::node(chosen, 0)),
        }
        self.candidates[0].verdict = CandidateVerdict::Chosen;
        if let Some(bound) = bound {
            self.candidates.insert(1, bound);
        }
        self.candidates.truncate(RECORDED_CANDIDATES_MAX);
    }

    /// Appends as many of the ineligible `nodes` as an event can keep, each with the reason.
    #[inline(never)]
    pub fn explain_ruled_out(
        &mut self,
        nodes: impl Iterator<Item = NodeId>,
        demand: &Resources,
        dispatcher: &Dispatcher,
        extensions: &Extensions,
    ) {
        let present =
            nodes.map(|node| &dispatcher.nodes[node.index()]).filter(|node| !node.removed);
        for node in present.take(RECORDED_CANDIDATES_MAX - self.candidates.len()) {
            // An extension (an optional feature of the run) may keep the node out, for example
            // because it is ejected or a spare.
            let is_excluded = extensions.is_active()
                && (!node.up || dispatcher.queue_limit.is_none() && node.free.fits(demand));
            self.push_ruled_out(node.id, node, demand, dispatcher, is_excluded);
        }
    }

    /// Appends an ineligible replica on `node`, unless the node is listed or the list is full.
    pub fn explain_replica(
        &mut self,
        node: NodeId,
        replica: &NodeState,
        demand: &Resources,
        dispatcher: &Dispatcher,
    ) {
        if self.candidates.len() < RECORDED_CANDIDATES_MAX
            && self.candidates.iter().all(|other| other.who != CandidateId::Node(node))
        {
            self.push_ruled_out(
                node,
                replica,
                demand,
                dispatcher,
                !replica.up || replica.active == 0,
            );
        }
    }

    #[inline]
    fn push_ruled_out(
        &mut self,
        node: NodeId,
        state: &NodeState,
        demand: &Resources,
        dispatcher: &Dispatcher,
        is_excluded: bool,
    ) {
        let verdict = if dispatcher.liveness[node.index()].suspected {
            CandidateVerdict::Down
        } else if !state.capacity.fits(demand) {
            CandidateVerdict::TooSmall
        } else if is_excluded {
            CandidateVerdict::Excluded
        } else {
            CandidateVerdict::NoRoom
        };
        self.candidates.push(DecisionCandidate {
            verdict,
            ..DecisionCandidate::node(node, i64::from(state.active))
        });
    }

    #[cold]
    fn keep_placement(&mut self, seq: Seq) {
        if let Some(decision) = self.placement.take() {
            self.recent.push(seq, decision);
        }
    }
}

/// Replaces the contents of `to` with those of `from`, and leaves `from` empty. Both buffers
/// survive, so that a proposal does not allocate.
#[inline]
fn move_candidates(from: &mut Vec<DecisionCandidate>, to: &mut Vec<DecisionCandidate>) {
    to.clear();
    if !from.is_empty() {
        std::mem::swap(from, to);
    }
}
