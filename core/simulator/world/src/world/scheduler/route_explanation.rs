//! The explanation of a choice from a list of candidates, in terms of nodes.
//!
//! A trace event has one candidate for each node. A scheduler's choice is explained among all
//! nodes, with those of other tiers as ruled out. In a run with calls or shared queues, a choice is
//! explained among the replicas of its tier.

use crate::world::decisions::Decisions;
use crate::world::extensions::Extensions;
use crate::world::scheduler::candidates::CandidateList;
use crate::world::scheduler::dispatcher::Dispatcher;
use switchyard_base::ids::{NodeId, Resources};
use switchyard_trace::trace::{CandidateId, DecisionCandidate, RECORDED_CANDIDATES_MAX};

/// Maximum number of eligible replicas that a choice within a tier records, with the chosen one.
const COMPARED_REPLICAS_MAX: usize = 4;

impl CandidateList {
    /// Completes the explanation of the choice of `chosen`. Returns the number of replicas.
    #[cfg_attr(inline_request_paths, inline(always))]
    pub(super) fn explain_within_tier(
        &self,
        decisions: &mut Decisions,
        chosen: NodeId,
        demand: &Resources,
        dispatcher: &Dispatcher,
    ) -> u32 {
        if self.candidates.len() == 1 && decisions.candidates.is_empty() {
            return 1;
        }
        self.name_nodes(decisions, chosen, COMPARED_REPLICAS_MAX);
        let [present, ruled_out] = self
            .settled
            .as_ref()
            .map_or_else(|| self.table.eligibility_counts(), |settled| settled.counts);
        if ruled_out > 0 {
            let first = self.table.iter().take(RECORDED_CANDIDATES_MAX);
            for state in first.filter(|state| !state.eligible && !state.removed) {
                decisions.explain_replica(self.node_of(state.id), state, demand, dispatcher);
            }
        }
        present as u32
    }

    /// Completes the explanation of the choice of `chosen`. Returns the number of all nodes.
    #[inline(never)]
    pub(super) fn explain_among_all(
        &self,
        decisions: &mut Decisions,
        chosen: NodeId,
        demand: &Resources,
        dispatcher: &Dispatcher,
        extensions: &Extensions,
    ) -> u32 {
        self.name_nodes(decisions, chosen, RECORDED_CANDIDATES_MAX);
        decisions.explain_ruled_out(
            self.eligible_nodes.complement(dispatcher.nodes.len()),
            demand,
            dispatcher,
            extensions,
        );
        dispatcher.present_count
    }

    /// Turns the balancer's candidates into at most `max` nodes, with that of `chosen` first.
    #[cfg_attr(inline_request_paths, inline(always))]
    fn name_nodes(&self, decisions: &mut Decisions, chosen: NodeId, max: usize) {
        if self.has_shared_nodes {
            self.keep_one_per_node(&mut decisions.candidates, chosen);
        }
        decisions.put_chosen_first(chosen);
        decisions.candidates.truncate(max);
        for candidate in &mut decisions.candidates {
            if let CandidateId::Node(id) = &mut candidate.who {
                *id = self.node_of(*id);
            }
        }
    }

    /// Updates `eligible_nodes` just before a choice.
    pub(super) fn prepare_explanation(&mut self) {
        let mut eligible_nodes = std::mem::take(&mut self.eligible_nodes);
        let mut update = |id: NodeId| {
            let node = self.node_of(id);
            let is_eligible = |id: NodeId| self.table[id.index()].eligible;
            eligible_nodes.set(node, is_eligible(id) || self.ids_on(node).any(is_eligible));
        };
        match self.table.changes() {
            Some(changed) => {
                for id in changed {
                    update(*id);
                }
            }
            None => {
                for state in self.table.iter() {
                    update(state.id);
                }
            }
        }
        self.eligible_nodes = eligible_nodes;
        // A balancer that uses its index records only the first few candidates.
        if self.has_shared_nodes && self.table.changes().is_some() && !self.first_few_suffice() {
            self.table.forget_changes();
        }
    }

    /// Returns whether the first few eligible candidates cover as many nodes as an event can show.
    fn first_few_suffice(&self) -> bool {
        let mut nodes = [NodeId(0); RECORDED_CANDIDATES_MAX + 1];
        let mut count = 0;
        for state in self.table.iter().filter(|state| state.eligible).take(nodes.len()) {
            nodes[count] = self.node_of(state.id);
            count += usize::from(!nodes[..count].contains(&nodes[count]));
        }
        count == nodes.len() || count == self.eligible_nodes.len()
    }

    /// Keeps `chosen`, and the first candidate of as many other nodes as an event can show.
    fn keep_one_per_node(&self, candidates: &mut Vec<DecisionCandidate>, chosen: NodeId) {
        let mut nodes = [self.node_of(chosen); RECORDED_CANDIDATES_MAX + 1];
        let mut count = 1;
        candidates.retain(|candidate| {
            let CandidateId::Node(id) = candidate.who else { return true };
            let is_new = count < nodes.len() && !nodes[..count].contains(&self.node_of(id));
            if is_new {
                nodes[count] = self.node_of(id);
                count += 1;
            }
            is_new || id == chosen
        });
    }
}
