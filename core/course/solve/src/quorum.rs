//! Quorums: the committed index and the result of a vote, for majorities and joint configurations.

use super::Problem;
use super::answer::Answer;
use super::json_input::JsonInput;
use switchyard_base::ids::ReplicaId;
use switchyard_consensus::quorum::{self, VoteResult};
use switchyard_consensus::{Index, Membership, REPLICAS_MAX, ReplicaSet};

/// Computes `want`, the highest index that a quorum has acknowledged (`inf` without voters), from
/// the voters `cfg`, the second set `cfgj` of a joint configuration, and `acks`.
pub(super) fn commit(case: &JsonInput) -> Result<Answer, Problem> {
    let (membership, names) = membership(case)?;
    let mut acks = [Index::ZERO; REPLICAS_MAX];
    for (name, ack) in case.field("acks", "an object of indexes")?.fields()? {
        let index = ack.as_integer(0, i64::MAX)? as u64;
        if let Some(replica) = names.iter().position(|candidate| *candidate == name) {
            acks[replica] = Index(index);
        }
    }
    let reached = quorum::quorum_index(&membership, |id| acks[id.index()]);
    let want =
        reached.map_or(Answer::Text("inf".into()), |Index(index)| Answer::Number(index as f64));
    Ok(Answer::Record(vec![("want", want)]))
}

/// Computes `want` (`won`, `lost` or `pending`) from `cfg`, `cfgj` (if joint) and `votes` (`y` or
/// `n`).
pub(super) fn vote(case: &JsonInput) -> Result<Answer, Problem> {
    let (membership, names) = membership(case)?;
    let mut granted = ReplicaSet::EMPTY;
    let mut refused = ReplicaSet::EMPTY;
    for (name, vote) in case.field("votes", "an object of votes")?.fields()? {
        let votes = match vote.as_text()? {
            "y" => &mut granted,
            "n" => &mut refused,
            _ => return Err(vote.mismatch(r#""y" or "n""#)),
        };
        if let Some(replica) = names.iter().position(|candidate| *candidate == name) {
            *votes = votes.with(ReplicaId(replica as u8));
        }
    }
    let want = match quorum::vote_result(&membership, granted, refused) {
        VoteResult::Won => "won",
        VoteResult::Lost => "lost",
        VoteResult::Pending => "pending",
    };
    Ok(Answer::Record(vec![("want", Answer::Text(want.into()))]))
}

/// Reads the configuration, and returns it with each replica's id in the case, which may be any
/// number.
fn membership(case: &JsonInput) -> Result<(Membership, Vec<String>), Problem> {
    let mut names = Vec::new();
    let voters = voters(&case.field("cfg", "a list")?, &mut names)?;
    let outgoing = case
        .optional_field("cfgj")?
        .map(|cfgj| self::voters(&cfgj, &mut names))
        .transpose()?
        .unwrap_or_default();
    Ok((Membership { voters, outgoing, learners: ReplicaSet::EMPTY }, names))
}

fn voters(cfg: &JsonInput, names: &mut Vec<String>) -> Result<ReplicaSet, Problem> {
    let mut voters = ReplicaSet::EMPTY;
    for item in cfg.items()? {
        let name = item.as_integer(0, i64::MAX)?.to_string();
        let replica = names.iter().position(|candidate| *candidate == name).unwrap_or(names.len());
        if replica == REPLICAS_MAX {
            return Err(item.problem(format!("expected at most {REPLICAS_MAX} different members")));
        }
        if replica == names.len() {
            names.push(name);
        }
        voters = voters.with(ReplicaId(replica as u8));
    }
    Ok(voters)
}
