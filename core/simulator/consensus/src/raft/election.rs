//! Leader election (Raft paper, sections 5.2 and 5.4.1; Ongaro's dissertation, sections 4.2.3, 6.2
//! and 9.6).

use super::{
    Campaign, FollowReason, LastEntry, Message, Peer, Raft, RaftOutbox, Timer, VoteRule, Why,
};
use crate::quorum::{self, VoteResult};
use crate::{Entries, Entry, Payload, ReplicaSet, Role, Term, Value};
use switchyard_base::ids::ReplicaId;

impl<C: Value, S: Value> Raft<C, S> {
    /// Returns whether this replica may start an election. Voters may, and so may a replica whose
    /// removal is not known to be committed: the replicas that have the new configuration may be
    /// the only ones with up-to-date logs, and none of them may be a voter (dissertation section
    /// 4.2.2).
    pub(super) fn may_campaign(&self) -> bool {
        let was_voter = || {
            let (_, previous_membership) = self
                .storage
                .membership_at(self.membership_index.previous(), self.initial_membership);
            self.membership_index > self.commit_index && previous_membership.is_voter(self.id)
        };
        self.membership.is_voter(self.id) || was_voter()
    }

    #[inline(always)]
    pub(super) fn set_election_timer(&self, out: &mut RaftOutbox<C, S>) {
        if self.may_campaign() {
            out.set_timer(
                Timer::Election,
                self.params.election_timeout_min,
                self.params.election_timeout_max,
            );
        }
    }

    /// Restarts the election timer and the stickiness timer (during which candidates are refused)
    /// after hearing from the current leader.
    #[inline(always)]
    pub(super) fn on_leader_heard(&mut self, out: &mut RaftOutbox<C, S>) {
        // Skip the work if the outbox keeps only messages and responses.
        if out.keeps_all_effects() {
            self.set_election_timer(out);
        }
        if self.params.leader_stickiness {
            self.leader_heard = true;
            let shortest = self.params.election_timeout_min;
            out.set_timer(Timer::Stickiness, shortest, shortest);
        }
    }

    /// Becomes or remains a follower in `term`, which is the current term or a later one.
    pub(super) fn become_follower(
        &mut self,
        term: Term,
        leader: Option<ReplicaId>,
        reason: FollowReason,
        out: &mut RaftOutbox<C, S>,
    ) {
        self.step_down(term, leader, out);
        self.set_election_timer(out);
        out.record_reason(Why::BecameFollower { term, leader, reason });
    }

    /// Takes the role of a follower in `term`, and leaves the election timer as it is.
    fn step_down(&mut self, term: Term, leader: Option<ReplicaId>, out: &mut RaftOutbox<C, S>) {
        if term > self.storage.current_term {
            self.persist_vote(term, None, out);
        }
        if self.role == Role::Leader {
            self.stop_leading(out);
        }
        self.role = Role::Follower;
        self.leader = leader;
        self.votes_granted = ReplicaSet::EMPTY;
        self.votes_refused = ReplicaSet::EMPTY;
    }

    /// Enters the higher term of a candidate whose log ends at `last`.
    ///
    /// A candidate that will be refused must not restart the election timer (figure 2 of the
    /// paper). Otherwise a replica that cannot win could keep all others from campaigning.
    fn adopt_candidate_term(&mut self, term: Term, last: LastEntry, out: &mut RaftOutbox<C, S>) {
        let reason = FollowReason::HigherTerm;
        if self.is_candidate_log_behind(last) && self.role != Role::Leader {
            self.step_down(term, None, out);
            out.record_reason(Why::BecameFollower { term, leader: None, reason });
        } else {
            self.become_follower(term, None, reason, out);
        }
    }

    /// Returns whether a log that ends at `last` is too old to get this replica's vote. Like each
    /// of `rules`, the check can be switched off as a deliberate bug.
    fn is_candidate_log_behind(&self, last: LastEntry) -> bool {
        self.params.rules.log_up_to_date && last < self.last_entry()
    }

    fn stop_leading(&mut self, out: &mut RaftOutbox<C, S>) {
        self.fail_reads(out);
        self.leadership.peers.clear();
        for timer in [Timer::Heartbeat, Timer::CheckQuorum] {
            out.cancel_timer(timer);
        }
        if self.leadership.transfer.take().is_some() {
            out.cancel_timer(Timer::Transfer);
        }
    }

    /// Starts a pre-vote or an election after no leader was heard in time.
    pub(super) fn on_election_timeout(&mut self, out: &mut RaftOutbox<C, S>) {
        if !self.may_campaign() {
            out.record_reason(Why::CannotCampaign { term: self.storage.current_term });
            return;
        }
        self.leader_heard = false;
        if self.params.pre_vote {
            self.become_pre_candidate(out)
        } else {
            self.become_candidate(Campaign::Election, out)
        }
    }

    /// Asks whether the next election could be won. Term and vote stay as they are, so no leader is
    /// deposed.
    fn become_pre_candidate(&mut self, out: &mut RaftOutbox<C, S>) {
        self.role = Role::PreCandidate;
        self.leader = None;
        let term = self.storage.current_term.next();
        out.record_reason(Why::BecamePreCandidate { term });
        self.ask_for_votes(term, Campaign::PreVote, out);
    }

    /// Starts an election in the next term, in which the replica votes for itself.
    pub(super) fn become_candidate(&mut self, campaign: Campaign, out: &mut RaftOutbox<C, S>) {
        let term = self.storage.current_term.next();
        self.persist_vote(term, Some(self.id), out);
        self.role = Role::Candidate;
        self.leader = None;
        out.record_reason(Why::BecameCandidate { term, campaign });
        self.ask_for_votes(term, campaign, out);
    }

    fn ask_for_votes(&mut self, term: Term, campaign: Campaign, out: &mut RaftOutbox<C, S>) {
        self.votes_granted = ReplicaSet::EMPTY.with(self.id);
        self.votes_refused = ReplicaSet::EMPTY;
        self.set_election_timer(out);
        let LastEntry { term: last_log_term, index: last_log_index } = self.last_entry();
        // During joint consensus, `outgoing` holds the voters of the old configuration.
        for voter in self.membership.voters.union(self.membership.outgoing).without(self.id).iter()
        {
            out.send(voter, Message::RequestVote { term, last_log_index, last_log_term, campaign });
        }
        self.count_votes(out);
    }

    /// Handles `RequestVote`. Checks, in this order: leader stickiness, the term, one vote per
    /// term, and whether the candidate's log is up to date.
    pub(super) fn on_request_vote(
        &mut self,
        from: ReplicaId,
        term: Term,
        last: LastEntry,
        campaign: Campaign,
        out: &mut RaftOutbox<C, S>,
    ) {
        let local_term = self.storage.current_term;
        let pre_vote = campaign == Campaign::PreVote;
        // Another message may have raised the term since the leader was heard. That leader's lease
        // still runs, so an undecided election in this replica's own term is refused like one in a
        // later term.
        let is_undecided = !pre_vote && self.leader.is_none() && self.storage.voted_for.is_none();
        let would_depose = term > local_term || term == local_term && is_undecided;
        let sticky = self.leader_alive() && campaign != Campaign::Transfer && would_depose;

        // The term of a candidate that disturbs a live leader is ignored too.
        if term > local_term && !pre_vote && !sticky {
            self.adopt_candidate_term(term, last, out);
        }

        let (granted, rule) = if sticky {
            (false, VoteRule::LeaderAlive)
        } else {
            self.decide_vote(from, term, last, campaign)
        };
        out.record_reason(Why::Voted {
            candidate: from,
            term,
            campaign,
            granted,
            rule,
            own_term: local_term,
            voted_for: self.storage.voted_for,
            candidate_last: last,
            own_last: self.last_entry(),
        });

        // A vote is persisted, or a restarted replica could vote twice in a term and elect two
        // leaders. A pre-vote promises nothing, so it changes no state.
        if granted && !pre_vote {
            if self.storage.voted_for != Some(from) {
                self.persist_vote(term, Some(from), out);
            }
            self.set_election_timer(out);
        }

        // A granted pre-vote carries the requested term. All other replies carry the voter's term.
        let term = if granted && pre_vote { term } else { self.storage.current_term };
        out.send(from, Message::RequestVoteReply { term, granted, pre_vote });
    }

    /// Returns whether leader stickiness applies, because this replica has recently heard a leader
    /// or is the leader.
    fn leader_alive(&self) -> bool {
        self.params.leader_stickiness && (self.leader_heard || self.role == Role::Leader)
    }

    fn decide_vote(
        &self,
        from: ReplicaId,
        term: Term,
        last: LastEntry,
        campaign: Campaign,
    ) -> (bool, VoteRule) {
        let rules = self.params.rules;
        let pre_vote = campaign == Campaign::PreVote;
        let current = self.storage.current_term;
        let voted_for = self.storage.voted_for;
        if term < current || pre_vote && term == current {
            (false, VoteRule::StaleTerm)
        } else if !pre_vote
            && rules.one_vote_per_term
            && voted_for.is_some_and(|voted_for| voted_for != from)
        {
            (false, VoteRule::AlreadyVoted)
        } else if self.is_candidate_log_behind(last) {
            (false, VoteRule::LogBehind)
        } else if pre_vote {
            (true, VoteRule::CouldWin)
        } else if voted_for == Some(from) {
            (true, VoteRule::SameCandidate)
        } else {
            (true, VoteRule::FirstCome)
        }
    }

    /// Handles a pre-vote granted for `term`. A reply to an earlier campaign has an earlier term
    /// and is ignored.
    pub(super) fn on_pre_vote_granted(
        &mut self,
        from: ReplicaId,
        term: Term,
        out: &mut RaftOutbox<C, S>,
    ) {
        if self.role != Role::PreCandidate || term != self.storage.current_term.next() {
            out.record_reason(Why::Ignored { from: Some(from), term, timer: None });
            return;
        }
        self.count_vote(from, true, out);
    }

    /// Handles a vote reply of the current term.
    pub(super) fn on_request_vote_reply(
        &mut self,
        from: ReplicaId,
        granted: bool,
        pre_vote: bool,
        out: &mut RaftOutbox<C, S>,
    ) {
        let expected_role = if pre_vote { Role::PreCandidate } else { Role::Candidate };
        if self.role != expected_role {
            out.record_reason(Why::Ignored {
                from: Some(from),
                term: self.storage.current_term,
                timer: None,
            });
            return;
        }
        self.count_vote(from, granted, out);
    }

    /// Records a vote. Only the first reply of each voter counts.
    fn count_vote(&mut self, from: ReplicaId, granted: bool, out: &mut RaftOutbox<C, S>) {
        if !self.votes_granted.contains(from) && !self.votes_refused.contains(from) {
            let votes = if granted { &mut self.votes_granted } else { &mut self.votes_refused };
            *votes = votes.with(from);
        } else if granted && !self.params.rules.votes_are_a_set {
            self.count_duplicate_vote();
        }
        let voters = self.quorum_membership().voters;
        out.record_reason(Why::VoteCounted {
            from,
            granted,
            pre_vote: self.role == Role::PreCandidate,
            votes: voters.intersection(self.votes_granted).len() as u8,
            needed: quorum::majority(voters.len()) as u8,
        });
        self.count_votes(out);
    }

    /// Simulates the bug of keeping a counter instead of a set of votes, by crediting a repeated
    /// vote to a voter that has not granted one.
    #[cold]
    #[inline(never)]
    fn count_duplicate_vote(&mut self) {
        if let Some(voter) = self.membership.voters.difference(self.votes_granted).iter().next() {
            self.votes_granted = self.votes_granted.with(voter);
            self.votes_refused = self.votes_refused.without(voter);
        }
    }

    /// Acts on the current tally. A candidate that can no longer win waits for its timeout, as in
    /// the paper; a pre-candidate becomes a follower again.
    fn count_votes(&mut self, out: &mut RaftOutbox<C, S>) {
        let result =
            quorum::vote_result(&self.quorum_membership(), self.votes_granted, self.votes_refused);
        match (self.role, result) {
            (Role::PreCandidate, VoteResult::Won) => self.become_candidate(Campaign::Election, out),
            (Role::PreCandidate, VoteResult::Lost) => {
                self.become_follower(
                    self.storage.current_term,
                    None,
                    FollowReason::PreVoteLost,
                    out,
                );
            }
            (Role::Candidate, VoteResult::Won) => self.become_leader(out),
            _ => {}
        }
    }

    /// Becomes the leader and appends a no-op, which allows the entries of earlier terms to commit
    /// (sections 5.4.2 and 8).
    fn become_leader(&mut self, out: &mut RaftOutbox<C, S>) {
        let term = self.storage.current_term;
        out.record_reason(Why::BecameLeader {
            term,
            granted: self.votes_granted.len() as u8,
            voters: self.membership.voters.union(self.membership.outgoing).len() as u8,
        });

        self.role = Role::Leader;
        self.leader = Some(self.id);
        self.votes_granted = ReplicaSet::EMPTY;
        self.votes_refused = ReplicaSet::EMPTY;
        self.incoming_snapshot = None;
        self.leadership.peers.clear();
        // Start without a lease: one is held only while a quorum has confirmed a heartbeat round
        // later than the last one whose lease lapsed.
        self.leadership.confirmed_round = self.leadership.heartbeat_round;
        self.leadership.lapsed_round = self.leadership.heartbeat_round;
        self.leadership.gave_up_lease = false;
        self.leadership.is_ready = false;
        self.sync_peers(Peer::new, self.storage.log.last_index());

        out.cancel_timer(Timer::Election);
        out.set_timer(Timer::Heartbeat, self.params.heartbeat, self.params.heartbeat);
        out.set_timer(
            Timer::CheckQuorum,
            self.params.election_timeout_max,
            self.params.election_timeout_max,
        );

        self.begin_heartbeat_round(out);
        self.append_as_leader(Entries::one(Entry { term, payload: Payload::Noop }), out);
    }

    /// Checks, once per election timeout, that a quorum still answers. A leader without a quorum
    /// cannot commit, so with `check_quorum` it steps down and its clients can look elsewhere
    /// (dissertation section 6.2).
    pub(super) fn on_check_quorum(&mut self, out: &mut RaftOutbox<C, S>) {
        self.end_catch_up_round();

        let mut heard = ReplicaSet::EMPTY.with(self.id);
        // A member that was added since the last check may have had no time to answer.
        let mut excused = ReplicaSet::EMPTY;
        for peer in &mut self.leadership.peers {
            peer.was_active = std::mem::take(&mut peer.active);
            if peer.was_active {
                heard = heard.with(peer.id);
            }
            if std::mem::take(&mut peer.is_new) {
                excused = excused.with(peer.id);
            }
        }

        let has_quorum = quorum::is_quorum(&self.quorum_membership(), heard.union(excused));
        let voters = self.membership.voters.union(self.membership.outgoing);
        if self.params.check_quorum {
            let heard = voters.intersection(heard).len() as u8;
            out.record_reason(Why::QuorumChecked {
                heard,
                voters: voters.len() as u8,
                holds: has_quorum,
            });
        }
        if has_quorum || !self.params.check_quorum {
            out.set_timer(
                Timer::CheckQuorum,
                self.params.election_timeout_max,
                self.params.election_timeout_max,
            );
        } else {
            self.become_follower(self.storage.current_term, None, FollowReason::QuorumSilent, out)
        }
    }
}
