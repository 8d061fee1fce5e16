//! Compares the sentence on a message's card with what happens when the run continues.

use super::Check;
use crate::player::Player;
use crate::text::Lang;
use crate::wording::message_name;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{Datum, Index, Role};
use switchyard_api::trace::{EventKind, MessageKind, Site};
use switchyard_api::view::{ControlView, Health, MessageView, View};

/// The observed effects of a message.
pub(super) struct Outcome {
    message: MessageView,
    is_delivered: bool,
    /// The states just before and just after the message was due.
    views: [View; 2],
}

/// Returns the words of `verdict` that name the kind of decision, without names and numbers.
pub(super) fn decision(verdict: &str) -> &str {
    let rest = verdict.split_once(" will ").map_or(verdict, |(_, rest)| rest);
    let words = rest.split(|it: char| it.is_ascii_digit() || ".:".contains(it)).next().unwrap();
    words.trim_end_matches(" n").trim_end()
}

/// Returns the time at which `message` is delivered or dropped. That is after it is due if it waits
/// for an earlier message of its connection.
fn handling_time(player: &mut Player, message: &MessageView) -> Time {
    for until in [message.due, message.due + Duration::SECOND] {
        player.seek(until);
        let session = player.session().borrow();
        for event in session.trace().since(message.id) {
            if let EventKind::MessageDelivered { message: id, .. }
            | EventKind::MessageDropped { message: id, .. } = event.kind
                && id == message.id
                && event.at >= message.due
            {
                return event.at;
            }
        }
    }
    message.due
}

impl Outcome {
    /// Continues the run until `message` is due. Returns `None` if another message reaches the same
    /// receiver in the same microsecond, so that their effects cannot be told apart.
    pub fn observe(player: &mut Player, message: &MessageView) -> Option<Self> {
        let message = &MessageView { due: handling_time(player, message), ..message.clone() };
        let views = [Time(message.due.0 - 1), message.due].map(|at| {
            player.seek(at);
            player.view()
        });
        let session = player.session().borrow();
        let events =
            session.trace().until(views[1].next).rev().take_while(|it| it.at == message.due);
        let mut is_delivered = false;
        for event in events.filter(|event| event.site == message.to) {
            match event.kind {
                EventKind::MessageDelivered { message: id, .. } if id == message.id => {
                    is_delivered = true
                }
                EventKind::MessageDelivered { .. } => return None,
                _ => {}
            }
        }
        Some(Self { message: message.clone(), is_delivered, views })
    }

    pub fn check(&self, verdict: &str) -> Check {
        let is_true = match decision(verdict) {
            "not receive it" => !self.is_delivered,
            _ => self.is_delivered && self.is_true_of_delivery(verdict),
        };
        ensure!(
            is_true,
            "{verdict:?} is untrue of {:?}, answered by {:?}",
            self.message,
            self.reply()
        );
        Ok(())
    }

    /// Returns the messages that the receiver sent at once.
    fn sent(&self) -> impl Iterator<Item = &MessageView> {
        self.views[1]
            .messages
            .iter()
            .filter(|it| it.from == self.message.to && it.sent == self.message.due)
    }

    fn reply(&self) -> Option<&MessageView> {
        self.sent().find(|it| it.to == self.message.from)
    }

    fn is_true_of_delivery(&self, verdict: &str) -> bool {
        let task = self.message.task;
        let holds_task = |worker: usize| {
            let worker = &self.views[1].workers[worker];
            worker
                .running
                .iter()
                .chain(&worker.queue.tasks)
                .any(|it| Some((it.id, it.class)) == task)
        };
        let refusals = |view: &View| view.control_tally.refused + view.tally.fenced;

        match (decision(verdict), self.message.to) {
            _ if verdict.starts_with("It tells") || verdict.starts_with("It asks") => {
                self.is_true_of_news(verdict)
            }
            ("answer", _) => {
                self.reply().is_some_and(|it| verdict.contains(message_name(Lang::En, it.what)))
            }
            ("forward the task", _) => self.sent().any(|it| it.what == MessageKind::Submit),
            ("reject it", _) => {
                self.reply()
                    .is_some_and(|it| it.granted == Some(false) || it.what == MessageKind::Redirect)
                    || refusals(&self.views[1]) > refusals(&self.views[0])
            }
            ("accept it", Site::Worker(id)) => holds_task(id.index()),
            (_, Site::Control(id)) => self.is_true_of_node(
                verdict,
                self.views.each_ref().map(|view| &view.control[id.index()]),
            ),
            ("take note of it", _) => self.reply().is_none(),
            _ => false,
        }
    }

    /// Checks a verdict that gives the news of a message without an answer.
    fn is_true_of_news(&self, verdict: &str) -> bool {
        let matched = |view: &View| {
            let Site::Control(id) = self.message.to else { return None };
            let mut peers = view.control[id.index()].replica.peers.iter();
            Some(peers.find(|peer| Site::Control(peer.id) == self.message.from)?.match_index)
        };
        let news = match self.message.what {
            MessageKind::Heartbeat => "is alive",
            MessageKind::Submit => "to schedule",
            MessageKind::Order => "to run",
            MessageKind::Ack => "is on record",
            MessageKind::Announce => "has taken the lead",
            MessageKind::Redirect => "does not lead",
            MessageKind::Reply | MessageKind::Report => "is done",
            MessageKind::AppendReply if matched(&self.views[0]) == matched(&self.views[1]) => {
                "nothing new"
            }
            _ => return false,
        };
        verdict.contains(news) && self.reply().is_none()
    }

    fn is_true_of_node(&self, verdict: &str, [earlier, node]: [&ControlView; 2]) -> bool {
        let (before, after) = (&earlier.replica, &node.replica);
        let index = verdict.rsplit([' ', '.']).find_map(|word| word.parse().ok()).map(Index);
        let granted = self.reply().and_then(|reply| reply.granted);
        let peer = after.peers.iter().find(|peer| Site::Control(peer.id) == self.message.from);
        let leads = [before.role, after.role].map(|role| role == Role::Leader);
        let term_at_index = |node: &ControlView| {
            node.log.iter().find(|it| Some(it.index) == index).map(|it| it.term)
        };

        match decision(verdict) {
            "wait for its disk" => node.unsynced > 0,
            "not read it yet" => node.health == Health::Paused && before == after,
            "grant its vote" | "accept it" => granted == Some(true),
            "refuse its vote" => granted == Some(false),
            "take the lead" => leads == [false, true],
            "step down" => leads == [true, false],
            "start an election" => {
                after.role == Role::Candidate && before.current_term < after.current_term
            }
            "count this answer" => {
                (before.role, before.votes) != (after.role, after.votes) && !leads[1]
            }
            "ignore it" => {
                (before.role, &before.log_terms, before.commit_index)
                    == (after.role, &after.log_terms, after.commit_index)
            }
            "extend its log to entry" => {
                Some(after.last_index) == index && before.last_index < after.last_index
            }
            "replace its entries from" => term_at_index(earlier) != term_at_index(node),
            "commit up to entry" => {
                Some(after.commit_index) == index && before.commit_index < after.commit_index
            }
            "not commit yet" => before.commit_index == after.commit_index,
            "retry from entry" => peer.map(|peer| peer.next_index) == index,
            "note that" => peer.map(|peer| peer.match_index) == index,
            "restart its election timer" => {
                node.election.is_some_and(|timer| timer.set == self.message.due)
            }
            "take note of it" => {
                self.reply().is_none()
                    && leads[0] == leads[1]
                    && before.commit_index == after.commit_index
            }
            _ => self.is_true_in_own_terms(verdict, [earlier, node]),
        }
    }

    /// Checks a decision that only the protocols other than Raft make.
    fn is_true_in_own_terms(&self, verdict: &str, [earlier, node]: [&ControlView; 2]) -> bool {
        let (before, after) = (&earlier.replica, &node.replica);
        let value = verdict.trim_end_matches('.').rsplit(' ').next().unwrap();
        let sends = |names: &[&str]| {
            self.sent().any(|it| it.what.protocol_name().is_some_and(|name| names.contains(&name)))
        };
        let sends_to_value = |it: &MessageView| match it.to {
            Site::Control(id) => self.views[1].control[id.index()].name == value,
            _ => false,
        };
        let details = node.details.as_ref().unwrap();
        let holds = |name: &str| {
            let mut fields = details.durable.iter().chain(&details.volatile);
            fields.any(|field| *field == (name, Datum::Text(value.to_owned())))
        };
        // Single-decree Paxos shows only the acceptor of its first open decree.
        let has_promised = holds("promised") || self.views[1].protocol.unwrap().key == "paxos";
        let is_unmoved = self.sent().all(|it| it.what.purpose().is_none())
            && (before.role, before.current_term) == (after.role, after.current_term)
            && (before.last_index, before.commit_index) == (after.last_index, after.commit_index);

        match decision(verdict) {
            "get the lock" | "serve as the primary" => {
                before.role != Role::Leader && after.role == Role::Leader
            }
            "promise ballot" => sends(&["Promise"]) && has_promised,
            "accept the value of ballot" => sends(&["Accepted"]) && has_promised,
            "ask the acceptors to accept a value" => sends(&["Accept"]),
            "know the chosen values up to" => {
                after.commit_index.to_string() == value && before.commit_index < after.commit_index
            }
            "answer with the chosen values" => sends(&["Values"]),
            "give up ballot" => before.role == Role::Candidate && after.role == Role::Follower,
            "look for a leader again" => details.part == "looking",
            "ask to follow" => sends(&["FollowerInfo"]),
            "vote for" => {
                let voted = self.views[1].control.iter().find(|it| it.name == value).unwrap();
                sends(&["Vote"]) && details.volatile.contains(&("vote", voted.id.into()))
            }
            "send its own vote" => sends(&["Vote"]),
            "offer to lead" => sends(&["Leading", "NewEpoch", "CommitLeader"]),
            "propose epoch" => sends(&["NewEpoch"]) && holds("acceptedEpoch"),
            "promise epoch" => sends(&["AckEpoch"]) && holds("acceptedEpoch"),
            "pick the history of" => sends(&["NewLeader"]),
            "adopt the log of" => sends(&["AckNewLeader", "Synced"]),
            "move to view" => holds("view") || holds("view-number"),
            "send its log to" => {
                sends(&["NewLeader", "NewState", "Sync", "DoViewChange"])
                    && self.sent().any(sends_to_value)
            }
            "ask for what it has missed" => sends(&["Learn", "GetState", "Stale"]),
            "help" => sends(&["RecoveryResponse"]),
            "finish its recovery" => {
                earlier.details.as_ref().unwrap().part == "recovering"
                    && details.part != "recovering"
            }
            "answer with the current view" => sends(&["View"]),
            "confirm what it already has" => {
                self.reply().is_some_and(|it| it.granted == Some(true))
                    && before.last_index == after.last_index
            }
            "keep serving" | "count" => is_unmoved && after.role == Role::Leader,
            "keep the value for later"
            | "remember the promised ballot"
            | "deliver nothing new"
            | "stay in its view"
            | "take no new step" => is_unmoved,
            _ => false,
        }
    }
}
