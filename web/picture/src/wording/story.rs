//! An election told as it happens: whose timer ran out, who voted for whom, who leads.

use super::{counts, headline, narrate, sentence};
use crate::frame::{Frame, Side};
use crate::numbers::length;
use crate::text::{Lang, Text, unfinished_sentence};
use switchyard::clock::Duration;
use switchyard::consensus::raft::Why;
use switchyard::consensus::{Milestone, Role};
use switchyard::ids::ReplicaId;
use switchyard::progress::Unfinished;
use switchyard::trace::{Event, EventKind, Site};

/// How far back the story of an election is looked for, in events.
const REACH: usize = 20_000;
/// For how many seconds of watching the result of an election goes before news of workers.
const RESULT_SECONDS: u64 = 4;

/// What is told below the stage: what happened, and what that means or how things are since.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Story {
    /// What happened.
    pub said: String,
    /// What stands below it, in smaller type.
    pub more: String,
}

/// What stands below the stage at this moment.
#[must_use]
pub fn told(frame: &Frame, lang: Lang) -> Story {
    let story = latest(frame, lang);
    if frame.view.over { with_unfinished(frame, lang, story) } else { story }
}

/// What the run has left undone. Other stages share its session and have views of their own, so they get nothing.
#[inline(never)]
pub(super) fn unfinished(frame: &Frame) -> Option<Unfinished> {
    (frame.side == Side::Here).then(|| frame.session().world().progress().unfinished)?
}

/// At the end of a run, work that is stuck goes before the last news, and work in progress after it.
#[inline(never)]
fn with_unfinished(frame: &Frame, lang: Lang, story: Story) -> Story {
    let Some(unfinished) = unfinished(frame) else { return story };
    let sentence = unfinished_sentence(lang, &unfinished);
    match unfinished.stuck {
        0 => Story { more: sentence, ..story },
        _ if unfinished.broken => Story { said: sentence, more: lang.say(Text::NoProgress).to_owned() },
        _ => Story { said: sentence, more: String::new() },
    }
}

fn latest(frame: &Frame, lang: Lang) -> Story {
    let news = narrate(frame, lang);
    // What happens to workers is told when it happens; then the story of who leads stands again.
    let about_leader = frame.view.control.len() > 1
        && frame.timeline.last_before(frame.view.next).is_none_or(|last| last.node.is_none());
    let story = if news.news && !about_leader && !is_election_fresh(frame) { None } else { story(frame, lang) };
    story.unwrap_or_else(|| {
        let more = counts(frame, lang);
        Story { more: if news.news || frame.view.control.len() > 1 { more } else { String::new() }, said: news.text }
    })
}

/// True while time passes and the leadership has only just changed: a caption that waits to be read would skip the result.
fn is_election_fresh(frame: &Frame) -> bool {
    let (trace, fresh) = (frame.trace(), frame.chosen_speed.simulated(RESULT_SECONDS));
    let past = trace.until(frame.view.next).rev().take(REACH);
    frame.playing
        && past.take_while(|event| frame.view.now.since(event.at).0 <= fresh).any(|event| turn(event).is_some())
}

/// The last thing that happened to the leadership, where control nodes vote.
#[must_use]
pub fn story(frame: &Frame, lang: Lang) -> Option<Story> {
    if frame.view.control.len() < 2 {
        return None;
    }
    let trace = frame.trace();
    let past = || trace.until(frame.view.next).rev().take(REACH);
    let (at, event) = past().find_map(|event| turn(event).map(|at| (at, event)))?;
    let name = frame.replica_name(at);
    let story = match event.kind {
        EventKind::ReplicaCrashed { .. } => Story {
            said: lang.fill(Text::StoryCrashed, &[&name]),
            more: lang
                .say(match frame.leader() {
                    None => Text::StoryCrashedLeader,
                    // A lease does not rest on a majority.
                    Some(leader) if leader.lease.is_some() => Text::StoryCrashedOther,
                    Some(_) => Text::StoryCrashedFollower,
                })
                .to_owned(),
        },
        EventKind::Protocol { .. } => {
            let mut since = past().take_while(|later| later.seq > event.seq && frame.leader().is_none());
            let last = since.find(|later| later.kind.milestone().is_some());
            let more = last.map_or_else(|| counts(frame, lang), |last| headline(frame, lang, last));
            Story { said: headline(frame, lang, event), more }
        }
        EventKind::Consensus { ref note } => match **note {
            Why::BecameLeader { granted, voters, .. } => {
                let voters_for = voters_for(frame, lang, event);
                let said = match voters_for.is_empty() {
                    true => lang.fill(Text::StoryLeadsAlone, &[&name]),
                    false => lang.fill(Text::StoryLeads, &[&name, &voters_for]),
                };
                let majority = lang.fill(Text::StoryMajority, &[&granted.to_string(), &voters.to_string()]);
                Story { said, more: majority + &counts(frame, lang) }
            }
            Why::BecameCandidate { .. } | Why::BecamePreCandidate { .. } => {
                let silent = silence(past(), at);
                let said = match silent {
                    Some(silence) => {
                        lang.fill(Text::StoryStandsAfter, &[&name, &length(silence).replace(' ', "\u{a0}")])
                    }
                    None => lang.fill(Text::StoryStands, &[&name]),
                };
                let yes = list(frame, lang, &votes(past(), at));
                let needed = (frame.view.control.len() / 2 + 1).to_string();
                let more = match refusal(past().take_while(|later| later.seq > event.seq), at) {
                    Some(refusal) => sentence(frame, lang, refusal),
                    None if yes.is_empty() => lang.fill(Text::StoryAsks, &[&needed]),
                    None => lang.fill(Text::StoryYes, &[&yes, &needed]),
                };
                Story { said, more }
            }
            _ => return None,
        },
        _ => return None,
    };
    Some(story)
}

/// Who voted for the node that this event made the leader, as people list them.
#[must_use]
pub fn voters_for(frame: &Frame, lang: Lang, event: &Event) -> String {
    let Site::Control(at) = event.site else { return String::new() };
    let trace = frame.trace();
    list(frame, lang, &votes(trace.until(event.seq).rev().take(REACH), at))
}

/// The control node to which something happened that changes who leads.
fn turn(event: &Event) -> Option<ReplicaId> {
    let Site::Control(at) = event.site else { return None };
    let turns = match &event.kind {
        EventKind::ReplicaCrashed { .. } => true,
        other => matches!(other.milestone(), Some(Milestone::Became(role, _)) if role != Role::Follower),
    };
    turns.then_some(at)
}

/// The last vote that was refused to a candidate. Its sentence gives the reason.
fn refusal<'a>(mut past: impl Iterator<Item = &'a Event>, of: ReplicaId) -> Option<&'a Event> {
    past.find(|event| match &event.kind {
        EventKind::Consensus { note } => {
            matches!(**note, Why::Voted { candidate, granted: false, .. } if candidate == of)
        }
        _ => false,
    })
}

/// The votes that a node has counted since it stood for election, in the order in which they came.
fn votes<'a>(past: impl Iterator<Item = &'a Event>, of: ReplicaId) -> Vec<ReplicaId> {
    let mut voters = Vec::new();
    for event in past.filter(|event| event.site == Site::Control(of)) {
        let EventKind::Consensus { note } = &event.kind else { continue };
        match **note {
            Why::VoteCounted { from, granted: true, pre_vote: false, .. } if from != of => voters.push(from),
            Why::BecameCandidate { .. } | Why::BecamePreCandidate { .. } => break,
            _ => {}
        }
    }
    voters.reverse();
    voters
}

/// How long a node that stands for election had heard nothing from a leader when it first stood.
fn silence<'a>(past: impl Iterator<Item = &'a Event>, at: ReplicaId) -> Option<Duration> {
    let mut stood = None;
    for event in past.filter(|event| event.site == Site::Control(at)) {
        let EventKind::Consensus { note } = &event.kind else { continue };
        match **note {
            Why::BecameCandidate { .. } | Why::BecamePreCandidate { .. } => stood = Some(event.at),
            Why::AppendAccepted { .. } => return stood.map(|stood| stood.since(event.at)),
            _ => {}
        }
    }
    None
}

/// Names as people list them.
fn list(frame: &Frame, lang: Lang, ids: &[ReplicaId]) -> String {
    lang.list(&ids.iter().map(|id| frame.replica_name(*id)).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::Player;
    use switchyard::clock::Time;
    use switchyard::scenario::Scenario;

    /// What is told at a moment of a run with this script. Messages take 10 ms, and no timer runs out before 10 s.
    fn told_at(script: &str, millis: u64) -> Story {
        let text = format!(
            "version: 1
until: 20s
control: {{raft: {{nodes: 3, election_timeout_min: 10s, election_timeout_max: 11s}}}}
nodes: [{{count: 2}}]
network: {{latency: {{fixed: 10ms}}}}
{script}"
        );
        let mut player = Player::new(Scenario::parse(&text).unwrap()).unwrap();
        player.seek(Time(millis * 1_000));
        told(&player.frame(), Lang::En)
    }

    #[test]
    fn a_refused_vote_is_told_with_its_reason() {
        let story = told_at("logs: {n2: [1, 1], n3: [1, 1]}\nscript: [{at: 10ms, timeout: n1}]", 25);
        assert!(story.said == "n1 asks for votes." && story.more.contains("log is behind"), "{story:?}");
    }

    #[test]
    fn the_crash_of_a_worker_does_not_hide_a_fresh_result() {
        let script = "script: [{at: 10ms, timeout: n1}, {at: 1s, crash: w1}, {at: 8s, crash: w2}]";
        assert_eq!(told_at(script, 1_100).said, "n1 leads: n2 voted for it.");
        assert!(told_at(script, 8_100).said.starts_with("w2 crashes"));
    }
}
