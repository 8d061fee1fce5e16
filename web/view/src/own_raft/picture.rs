//! Fills the cluster picture from a recorded run of a student's nodes.
//!
//! A run may come from a link, so its numbers and names are limited here to what can be drawn.

use super::FreePlay;
use crate::pictures::cluster_state::{
    ClusterState, Countdown, DiskMark, Entry, Message, Node, Priority,
};
use crate::pictures::recorded::{Leadership, MESSAGES_MAX, progress_by_steps};
use crate::text::{Lang, Text};
use crate::wording::message::{MessageLabel, reply_name};
use crate::wording::vocabulary::Vocabulary;
use switchyard_api::clock::Duration;
use switchyard_api::consensus::{
    Flow, Index, Membership, PeerView, ReplicaSet, ReplicaView, Role, Term, Votes,
};
use switchyard_api::ids::{ReplicaId, Seq};
use switchyard_api::trace;
use switchyard_api::view::Health;
use switchyard_own_raft::{self as raft, Cause, Failure, MessageKind, NodeState, Run};
use switchyard_text::truncate_with_ellipsis;

/// The largest index that is drawn. The picture adds to indexes, which must not overflow.
const INDEX_MAX: u64 = 999_999_999;
/// The maximum number of characters in the name of a node.
const NAME_CHARS_MAX: usize = 8;

/// Returns the picture of `run` after `step`. It marks the culprit of `failure`, which the caller
/// passes only at the failing step. With `play`, it has countdowns and the student's faults.
pub fn cluster_state(
    run: &Run,
    step: usize,
    failure: Option<&Failure>,
    play: Option<&FreePlay>,
    lang: Lang,
) -> ClusterState {
    let vocabulary = Vocabulary::new(None, false, lang);
    let unstarted = NodeState::default();
    let state_at = |node, step| run.last_event(node, step).map_or(&unstarted, |event| &event.state);
    let states: Vec<_> = (0..run.nodes.len()).map(|node| state_at(node, step)).collect();

    let mut leadership = Leadership::default();
    for event in run.steps.iter().take(step) {
        let state = &event.state;
        let commit_index = Index(state.commit_index.min(state.last_index()));
        leadership.observe(role(state), Term(state.term), commit_index);
    }

    let mut nodes = Vec::new();
    for (position, name) in run.nodes.iter().enumerate() {
        let view = replica_view(run, step, &states, position);
        let stale = leadership.is_stale(&view);
        let name = truncate_with_ellipsis(name, NAME_CHARS_MAX);
        let mut node = Node::new(vocabulary, name, view, None, stale);
        if let Some(play) = play {
            add_clock(&mut node, run, step, play);
        }
        nodes.push(node);
    }

    let mut state = leadership.cluster_state(vocabulary, nodes);
    for serial in (0..run.messages.len()).rev() {
        let is_delivered_now = run.messages[serial].arrived == Some(step) && play.is_none();
        if (state.messages.len() < MESSAGES_MAX || is_delivered_now)
            && let Some(message) = message(&state, run, serial, step, play)
        {
            state.messages.insert(0, message);
        }
    }
    for from in 0..states.len() {
        for to in 0..states.len() {
            if play.is_some_and(|play| play.is_cut(from, to)) {
                state.cuts.push((replica_id(from), replica_id(to)));
            }
        }
    }

    if let Some(failure) = failure {
        let longest = states.iter().map(|state| state.last_index()).max().unwrap_or(0);
        state.pinned_index = failure.index.filter(|index| (1..=longest).contains(index));
        if failure.rule.property_name(lang).is_some() {
            state.violation = state.pinned_index.map(|index| (index, index));
        }
        if let Some(culprit) = failure.node {
            let node = &mut state.nodes[culprit];
            node.is_culprit = true;
            let old_last = state_at(culprit, step.saturating_sub(1)).last_index();
            let last = states[culprit].last_index();
            if last < old_last {
                node.disk_marks.push(((last + 1, old_last), DiskMark::Deleted));
            }
        }
    }

    state.read_logs(
        &|node, index| Some(Term(states[node].entry(index)?.term)),
        &mut |node, index| {
            let entry = states[node].entry(index)?;
            let command = entry.command.map(|command| command.to_string());
            let label = command.as_ref().map(|it| lang.translate_with(Text::OwnRaftCommand, &[it]));
            let is_committed = index <= states[node].commit_index;
            let mut drawn =
                Entry::recorded(vocabulary, index, Term(entry.term), label, is_committed);
            if let Some(command) = command {
                drawn.short_label = format!("#{command}");
            }
            Some(drawn)
        },
    );
    state
}

/// Describes the nodes of `state` for a screen reader.
pub fn describe_cluster(state: &ClusterState) -> String {
    let lang = state.vocabulary.lang;
    let mut sentences = Vec::new();
    for node in &state.nodes {
        let replica = &node.replica;
        let is_up = node.health == Health::Up;
        let role = if is_up { node.role_label } else { lang.translate(Text::Crashed) };
        let [term, last, commit] =
            [replica.current_term.0, replica.last_index.0, replica.commit_index.0]
                .map(|number| number.to_string());
        let values = [&node.name, role, &term, &last, &commit];
        sentences.push(lang.translate_with(Text::OwnRaftNodeState, &values));
    }
    lang.join_sentences(sentences)
}

fn replica_id(position: usize) -> ReplicaId {
    ReplicaId(position as _)
}

fn role(state: &NodeState) -> Role {
    match state.role {
        raft::Role::Follower => Role::Follower,
        raft::Role::Candidate => Role::Candidate,
        raft::Role::Leader => Role::Leader,
    }
}

fn replica_view(run: &Run, step: usize, states: &[&NodeState], position: usize) -> ReplicaView {
    let state = states[position];
    let mut peers = Vec::new();
    for peer in 0..states.len() {
        let index = |indexes: &[Option<i64>]| {
            indexes
                .get(peer)
                .copied()
                .flatten()
                .map(|it| Index(it.clamp(0, INDEX_MAX as i64) as u64))
        };
        if state.role == raft::Role::Leader
            && let Some(next_index) = index(&state.next_index)
            && let Some(match_index) = index(&state.match_index)
        {
            let id = replica_id(peer);
            peers.push(PeerView {
                id,
                next_index,
                match_index,
                flow: Flow::Replicate,
                active: true,
            });
        }
    }

    // A clock moves on, so there a follower's countdown says more than the vote that it once gave.
    let has_clock = run.steps.first().is_some_and(|event| event.time.is_some());
    let leads = |other: &&NodeState| other.role == raft::Role::Leader && other.term == state.term;
    let leader = if has_clock { states.iter().position(leads) } else { None };
    let commit_index = Index(state.commit_index.min(INDEX_MAX));
    ReplicaView {
        id: replica_id(position),
        role: role(state),
        current_term: Term(state.term),
        voted_for: state.voted_for.map(replica_id),
        leader: leader.map(replica_id),
        votes: votes(run, step, state, position),
        first_index: Index(1),
        last_index: Index(state.last_index()),
        log_terms: Vec::new(),
        snapshot: None,
        commit_index,
        last_applied: commit_index,
        membership: Membership::from_voters(ReplicaSet::first_n(states.len())),
        membership_index: Index::ZERO,
        peers,
        transfer: None,
        lease: false,
        reads_pending: 0,
        snapshot_received: None,
    }
}

/// Returns the votes that have reached a candidate, whatever its own code has counted.
fn votes(run: &Run, step: usize, state: &NodeState, position: usize) -> Votes {
    let mut votes = Votes::default();
    if state.role != raft::Role::Candidate || run.messages.is_empty() {
        return votes;
    }

    for voter in 0..run.nodes.len() {
        let mut replies = run.messages.iter().filter(|message| {
            message.kind == MessageKind::RequestVoteReply
                && (message.from, message.to, message.term) == (voter, position, state.term)
                && message.arrived.is_some_and(|arrived| arrived <= step)
        });
        let set = if voter == position || replies.clone().any(|it| it.granted == Some(true)) {
            &mut votes.granted
        } else if replies.next().is_some() {
            &mut votes.refused
        } else {
            &mut votes.pending
        };
        *set = set.with(replica_id(voter));
    }
    votes
}

fn add_clock(node: &mut Node, run: &Run, step: usize, play: &FreePlay) {
    let position = node.id.index();
    if play.is_down(position) {
        node.health = Health::Crashed;
    } else if let Some((set, due)) = run.last_event(position, step).and_then(|it| it.election_timer)
    {
        let left = Duration(due.saturating_sub(play.now()));
        node.timer = Some(Countdown { left, total: Duration(due.saturating_sub(set)) });
    }
}

/// Returns the message with this `serial` if the picture shows it. A run without a clock also shows
/// the message that `step` has just delivered.
fn message(
    state: &ClusterState,
    run: &Run,
    serial: usize,
    step: usize,
    play: Option<&FreePlay>,
) -> Option<Message> {
    let recorded = &run.messages[serial];
    let cause = step.checked_sub(1).and_then(|index| run.steps.get(index)).map(|it| it.cause);
    let is_delivered_now = play.is_none() && cause == Some(Cause::Message(serial));
    let progress = match play {
        Some(play) => progress_by_time(run, recorded, step, play.now())?,
        None if is_delivered_now => 1.0,
        None => progress_by_steps(recorded.sent, recorded.arrived, step)?,
    };

    let lang = state.vocabulary.lang;
    let kind = match recorded.kind {
        MessageKind::RequestVoteReply => Some(trace::MessageKind::Vote),
        MessageKind::AppendEntriesReply => Some(trace::MessageKind::AppendReply),
        MessageKind::RequestVote | MessageKind::AppendEntries => None,
    };
    let name = kind.and_then(|kind| reply_name(kind, recorded.granted));
    let name = name.map_or(recorded.kind.name(), |text| lang.translate(text)).to_owned();
    let content = match recorded.entries {
        _ if is_delivered_now && recorded.sent + 1 < step => {
            lang.translate_with(Text::OwnRaftSentInStep, &[&recorded.sent.to_string()])
        }
        Some((first, last)) => {
            let text = if first == last { Text::OwnRaftEntry } else { Text::MessageEntries };
            lang.translate_with(text, &[&first.to_string(), &last.to_string()])
        }
        None => String::new(),
    };

    // A second arrow on the wire of the delivered message would hide its direction.
    let answers_delivered =
        matches!(cause, Some(Cause::Message(it)) if run.messages[it].from == recorded.to);
    let priority = match recorded.kind {
        _ if is_delivered_now => Priority::ArrivesNext,
        _ if play.is_none() && (recorded.sent < step || answers_delivered) => Priority::Background,
        MessageKind::RequestVote | MessageKind::RequestVoteReply => Priority::Election,
        _ if play.is_none() || recorded.entries.is_some() => Priority::Routine,
        _ if recorded.granted == Some(false) => Priority::Routine,
        _ => Priority::Background,
    };
    // The messages that are under way when a run ends had no chance to arrive.
    let had_its_chance = match play {
        Some(play) => recorded.due.is_some_and(|due| due < play.known_until()),
        None => step < run.steps.len(),
    };

    let ends = [recorded.from, recorded.to].map(|position| &state.nodes[position]);
    let label = MessageLabel { name, content, brief: String::new() };
    Some(Message {
        progress,
        fields: vec![("term", recorded.term.to_string())],
        priority,
        is_reply: kind.is_some(),
        granted: recorded.granted,
        lost: recorded.arrived.is_none() && had_its_chance,
        ..Message::recorded(Seq(serial as u64), ends, recorded.kind.name(), label, lang)
    })
}

/// Returns the fraction of its flight that `message` has behind it, if it is in flight at `now`.
fn progress_by_time(run: &Run, message: &raft::Message, step: usize, now: u64) -> Option<f64> {
    let due = message.due.filter(|due| message.sent <= step && now < *due)?;
    let sent = message.sent.checked_sub(1).and_then(|index| run.steps[index].time).unwrap_or(0);
    Some(now.saturating_sub(sent) as f64 / due.saturating_sub(sent).max(1) as f64)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::own_raft::test_runs::truncation;
    use crate::pictures::Interaction;
    use switchyard_diagram::svg::{Area, Colour, SvgBuilder};
    use switchyard_own_raft::{FreeAction, Rule, Stage};

    fn drawn(state: &ClusterState) -> String {
        let mut svg = SvgBuilder::with_palette(Colour::variable);
        state.draw(&mut svg, Area::new(0.0, 0.0, 776.0, 390.0), Interaction::default());
        let mut text = String::new();
        for element in svg.take_elements() {
            element.write(&mut text);
        }
        text
    }

    #[test]
    fn the_failing_step_shows_its_culprit_its_message_and_the_deleted_entry() {
        let failure = truncation();
        let picture = drawn(&cluster_state(&failure.run, 3, Some(&failure), None, Lang::En));
        for expected in ["data-testid=\"culprit\"", ">sent in step 1<", ">deleted<", ">command 1<"]
        {
            assert!(picture.contains(expected), "{expected}");
        }
        assert!(!picture.contains("data-timer"));
    }

    #[test]
    fn a_run_with_a_clock_has_countdowns_moving_messages_and_the_faults() {
        let run = truncation().run;
        let mut play = FreePlay::new(Stage::Election, 3, 1);
        play.receive(&run, true);
        play.seek(24_998);
        play.act(FreeAction::Crash(2));
        play.act(FreeAction::Cut(0, 2));

        let state = cluster_state(&run, play.step(&run), None, Some(&play), Lang::En);
        assert_eq!(state.nodes[1].timer.map(|timer| timer.left), Some(Duration(175_000)));
        assert_eq!(state.messages.iter().map(|it| it.progress).collect::<Vec<_>>(), [0.75]);
        assert_eq!(state.nodes[2].health, Health::Crashed);
        assert_eq!(state.cuts.len(), 2);
    }

    #[test]
    fn the_extreme_numbers_of_a_link_are_drawn() {
        for index in [0, 1, u64::MAX] {
            let mut failure = truncation();
            failure.rule = Rule::LogMatching;
            failure.index = Some(index);
            failure.run.nodes[0] = "n".repeat(10_000);
            failure.run.messages[0].entries = Some((u64::MAX, 0));
            for event in &mut failure.run.steps {
                event.state.term = u64::MAX;
                event.state.commit_index = u64::MAX;
                event.state.next_index = vec![Some(i64::MAX); 20];
                event.state.match_index = vec![Some(i64::MIN); 20];
            }
            let picture = drawn(&cluster_state(&failure.run, 3, Some(&failure), None, Lang::En));
            assert!(picture.len() < 20_000);
        }
    }
}
