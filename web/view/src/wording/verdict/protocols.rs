//! The verdicts of the protocols other than Raft, in their own terms.
//!
//! The evidence is tried in order of importance: a change of leader, a recorded decision, a change
//! of the log, a message that the receiver sends, and at last the kind of the message itself.

use super::{Verdict, awaits_disk, state_verdict};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use crate::wording::message::field;
use crate::wording::vocabulary::{Vocabulary, format_datum};
use switchyard_api::consensus::{Reason as _, ReplicaView, Role};
use switchyard_api::trace::{EventKind, MessageKind, Site};
use switchyard_api::view::{MessageView, Prediction};

/// The verdicts for recorded decisions, the most important first. Each row has the keys of the
/// decisions, the verdict, and the field that the verdict names.
const DECISIONS: [(&[&str], Text, &str); 14] = [
    (&["Refused"], Text::WillReject, ""),
    (&["Outbid"], Text::WillGiveUpBallot, "ballot"),
    (&["EpochOver"], Text::WillLookForLeader, ""),
    (&["Joins"], Text::WillJoin, ""),
    (&["ChangedVote"], Text::WillVoteFor, "candidate"),
    (&["ProposedEpoch"], Text::WillProposeEpoch, "epoch"),
    (&["PromisedEpoch"], Text::WillPromiseEpoch, "epoch"),
    (&["ChoseHistory"], Text::WillPickHistory, "owner"),
    (&["TookHistory", "TookState"], Text::WillTakeLog, ""),
    (&["Recovered"], Text::WillRecover, ""),
    (&["MissedView", "MissedOperations"], Text::WillAskForMissed, ""),
    (&["ChangesView", "TakesTurn", "Follows", "Syncs", "NamedPrimary"], Text::WillEnter, "view"),
    (&["SentLog"], Text::WillSendLog, "primary"),
    (&["ChosenAhead"], Text::WillNotCommit, ""),
];

/// A message of a protocol, and its receiver's state before and after.
struct Delivery<'a> {
    frame: &'a Frame,
    lang: Lang,
    message: &'a MessageView,
    prediction: &'a Prediction,
    /// The key of the protocol.
    protocol: &'a str,
    /// The name of the message.
    name: &'a str,
    before: &'a ReplicaView,
    after: &'a ReplicaView,
}

/// Returns the verdict for `message` if it belongs to a protocol other than Raft.
pub(super) fn verdict(
    frame: &Frame,
    lang: Lang,
    message: &MessageView,
    prediction: &Prediction,
) -> Option<Verdict> {
    let MessageKind::Protocol(name) = message.what else { return None };
    let delivery = Delivery {
        frame,
        lang,
        message,
        prediction,
        protocol: frame.view.protocol?.key,
        name: name.name(),
        before: prediction.before.as_ref()?,
        after: prediction.after.as_ref()?,
    };
    (delivery.change_of_leader())
        .or_else(|| delivery.recorded_decision())
        .or_else(|| delivery.change_of_log())
        .or_else(|| delivery.answer())
        .or_else(|| delivery.silent_effect())
}

impl Delivery<'_> {
    fn change_of_leader(&self) -> Option<Verdict> {
        let leads = self.after.role == Role::Leader;
        if leads == (self.before.role == Role::Leader) {
            return None;
        }
        Some(match self.protocol {
            _ if !leads => Verdict::new(Text::WillStepDown, None),
            "paxos" => Verdict::new(Text::WillHoldLock, Some(true)),
            "vr" | "primary_backup" => Verdict::new(Text::WillServe, Some(true)),
            _ => Verdict::new(Text::WillLead, Some(true)),
        })
    }

    fn recorded_decision(&self) -> Option<Verdict> {
        for (keys, text, name) in DECISIONS {
            for event in &self.prediction.events {
                let EventKind::Protocol { note: decision } = &event.kind else { continue };
                let fields = decision.fields();
                let value = fields.iter().find(|(key, _)| *key == name);
                // Two protocols may use one key for decisions with different fields.
                if !keys.contains(&decision.key()) || value.is_none() && !name.is_empty() {
                    continue;
                }
                // A proposer's own acceptor may refuse the request that a promise leads to.
                if text == Text::WillReject && self.name == "Promise" {
                    continue;
                }
                let value = value.map(|(_, value)| format_datum(self.frame, self.lang, value));
                let verdict = Verdict::new(text, (text == Text::WillReject).then_some(false));
                return Some(verdict.with(&value.unwrap_or_default()));
            }
        }
        None
    }

    fn change_of_log(&self) -> Option<Verdict> {
        if !matches!(self.protocol, "paxos" | "multi_paxos") {
            return state_verdict(self.message.from, self.before, self.after);
        }

        let text = match self.name {
            "Prepare" => Text::WillPromiseBallot,
            "Accept" => Text::WillAcceptValue,
            _ if self.after.commit_index > self.before.commit_index => {
                let verdict = Verdict::new(Text::WillKnowChosen, Some(true));
                let reason = (self.name != "Accepted").then_some(Text::BecauseSenderKnowsChosen);
                return Some(Verdict { reason, ..verdict.with(&self.after.commit_index) });
            }
            _ => return None,
        };
        if self.is_decree_over() {
            return Some(Verdict::new(Text::WillSendChosen, None).because(Text::BecauseSenderLags));
        }
        let verdict = Verdict::new(text, Some(true)).with(&self.field("ballot")?);
        Some(verdict.because(Text::BecauseNoHigherBallot))
    }

    /// Returns the verdict for the first message that the receiver sends.
    fn answer(&self) -> Option<Verdict> {
        let sent = self.prediction.events.iter().find_map(|event| match event.kind {
            EventKind::MessageSent { what, .. } => what.protocol_name(),
            _ => None,
        })?;
        let (text, reason) = match sent {
            "Accept" => (Text::WillBeginPhaseTwo, Text::BecauseMajorityPromised),
            "Values" => (Text::WillSendChosen, Text::BecauseSenderLags),
            "NewLeader" | "NewState" | "Sync" => (Text::WillSendLog, Text::BecauseSenderLags),
            "Learn" | "Stale" => (Text::WillAskForMissed, Text::BecauseReceiverLags),
            "Vote" => (Text::WillSendOwnVote, Text::BecauseNoBetterVote),
            "Leading" | "NewEpoch" | "CommitLeader" => (Text::WillAdmit, Text::BecauseSenderJoins),
            "RecoveryResponse" => (Text::WillHelpRecover, Text::BecauseSenderLostLog),
            "Pong" => (Text::WillResetTimer, Text::BecauseHeartbeat),
            "View" => (Text::WillTellView, Text::BecauseLeaseForPrimary),
            "AckNewLeader" | "PrepareOk" | "Replicated" | "Synced" => {
                (Text::WillConfirmAgain, Text::BecauseNothingNew)
            }
            _ => return None,
        };
        let sender = crate::wording::site_name(self.frame, self.lang, self.message.from);
        Some(Verdict::new(text, None).with(&sender).because(reason))
    }

    /// Returns the verdict for a message that has no answer and leaves the log as it is.
    fn silent_effect(&self) -> Option<Verdict> {
        // An answer that waits for the disk is not among the predicted events.
        if awaits_disk(self.frame, self.message) {
            return None;
        }

        let follows_sender = self.after.leader.map(Site::Control) == Some(self.message.from);
        let term =
            Vocabulary::from_view(&self.frame.view, self.lang).term_label(self.after.current_term);
        let is_current = |name| self.field(name).as_ref() == Some(&term);
        let has_counted = self.after.votes != self.before.votes;
        let (text, reason) = match (self.protocol, self.name) {
            (_, "Alive") | ("multi_paxos", "Commit") => {
                (Text::WillResetTimer, Text::BecauseHeartbeat)
            }
            ("vr", "Commit") if follows_sender && is_current("view") => {
                (Text::WillResetTimer, Text::BecauseHeartbeat)
            }
            (_, "Chosen") if !self.is_decree_over() => (Text::WillKeepValue, Text::BecauseGap),
            (_, "Nack") if !self.is_decree_over() => (Text::WillNoteBallot, Text::BecauseOutbid),
            (_, "Pong") if self.after.role == Role::Leader && is_current("epoch") => {
                (Text::WillNoteAlive, Text::BecauseNeedsQuorum)
            }
            (_, "View") if self.after.lease && is_current("view") => {
                (Text::WillKeepServing, Text::BecauseLeaseRuns)
            }
            (_, "View") => (Text::WillStayInView, Text::BecauseNoLaterView),
            (_, "CommitLeader") => (Text::WillDeliverNothing, Text::BecauseNothingNew),
            _ if has_counted => return Some(Verdict::new(Text::WillCountAnswer, None)),
            (
                _,
                "Promise" | "Accepted" | "Vote" | "FollowerInfo" | "AckEpoch" | "AckNewLeader"
                | "StartViewChange" | "DoViewChange" | "RecoveryResponse" | "Synced",
            ) => (Text::WillTakeNoStep, Text::BecauseNoNewQuorum),
            _ => (Text::WillIgnore, Text::BecauseNothingNew),
        };
        Some(Verdict::new(text, None).because(reason))
    }

    /// Returns whether the receiver already knows the value of the message's Paxos decree.
    fn is_decree_over(&self) -> bool {
        let decree = self.field("decree").and_then(|decree| decree.parse::<u64>().ok());
        decree.is_some_and(|decree| decree <= self.before.last_index.0)
    }

    fn field(&self, name: &str) -> Option<String> {
        field(self.frame, self.lang, self.message, name)
    }
}
