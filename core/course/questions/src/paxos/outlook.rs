//! Finds the values that some continuation of a run can still choose.
//!
//! A value can be chosen exactly if a new, highest ballot can be made to carry it. Before that
//! ballot, the messages of each earlier one may still arrive, and may rest on old promises. So the
//! ballots are visited in increasing order, each with the values that it can come to have.

use super::replay::{Replay, Round, first_round};
use super::run::{ballot_at, ballot_of};
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::Ballot;

/// A value, or `None` for any value at all.
type Candidate = Option<String>;

/// Returns the values that can be chosen if crashed nodes restart. `None` stands for any value.
pub fn candidates(replay: &Replay) -> Vec<Candidate> {
    let mut proposals = Vec::new();
    for (rank, round) in replay.rounds.iter().enumerate() {
        // Before the start, a ballot that the run does not mention may have gathered promises just
        // below this one, if the numbers leave room for it.
        let ballots = &replay.run.ballots;
        let has_room = rank == 0 || ballots[rank - 1].number.count_until(&ballots[rank].number) > 0;
        let unseen = Ballot::new(rank as u64, ReplicaId(1));
        let unseen_round = first_round(replay.run, unseen);
        if has_room && !unseen_round.promises.is_empty() {
            let values = values(replay, unseen, &unseen_round, &None, &proposals);
            proposals.extend(values.into_iter().map(|value| (unseen, value)));
        }

        let ballot = ballot_at(rank);
        let values = match &round.value {
            Some(value) => vec![Some(value.clone())],
            None => values(replay, ballot, round, &replay.run.info(ballot).own_value, &proposals),
        };
        proposals.extend(values.into_iter().map(|value| (ballot, value)));
    }

    let highest = ballot_at(replay.rounds.len());
    let candidates = values(replay, highest, &Round::default(), &None, &proposals);
    match &replay.past {
        Some(past) => past.outlook(replay, candidates),
        None => candidates,
    }
}

/// Returns the values that `ballot` can come to have, given the proposals that lower ones can make.
fn values(
    replay: &Replay,
    ballot: Ballot,
    round: &Round,
    own_value: &Candidate,
    lower_proposals: &[(Ballot, Candidate)],
) -> Vec<Candidate> {
    // Each acceptor that has promised the ballot, or still can, with the lowest report it can give.
    let mut reports: Vec<_> =
        round.promises.iter().chain(&round.presumed).map(|promise| &promise.accepted).collect();
    let mut lowest_promised = ballot;
    for (index, state) in replay.states.iter().enumerate() {
        let has_promised = round.promises.iter().any(|promise| promise.from.index() == index);
        if !has_promised && state.promised <= ballot {
            reports.push(&state.accepted);
            lowest_promised = lowest_promised.min(state.promised);
        }
    }

    // A report decides the value if a majority reports nothing higher.
    let can_decide = |highest: Ballot| {
        reports.iter().filter(|report| ballot_of(report) <= highest).count()
            >= replay.run.majority()
    };
    let mut values = Vec::new();
    if can_decide(Ballot::NONE) {
        values.push(own_value.clone());
    }
    for (lower, value) in lower_proposals {
        let is_reported = reports.iter().any(|report| ballot_of(report) == *lower);
        let can_be_accepted = lowest_promised <= *lower;
        if (is_reported || can_be_accepted) && can_decide(*lower) && !values.contains(value) {
            values.push(value.clone());
        }
    }
    values
}
