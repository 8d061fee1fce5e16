//! The prediction for a message in words: what its receiver will decide, and why.

mod protocols;

use super::message::is_call;
use super::raft::vote_reason;
use super::{drop_text, event_headline, message_name, site_name};
use crate::frame::Frame;
use crate::text::{Lang, Text};
use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{ReplicaView, Role};
use switchyard_api::trace::{EventKind, MessageKind, Site};
use switchyard_api::view::{Delivery, MessageView, Prediction};
use switchyard_text::capitalised;

/// The maximum number of events that explain a verdict.
const REASONS_MAX: usize = 2;

/// The predicted decision of a message's receiver.
pub(super) struct Verdict {
    /// The template of the decision: `{0}` is the receiver, `{1}` the sender and `{2}` the value.
    text: Text,
    value: String,
    /// The template of the reason. Without one, the predicted events are the reason.
    reason: Option<Text>,
    /// Whether the message will succeed, or `None` if the verdict is neutral.
    pub is_accepted: Option<bool>,
}

impl Verdict {
    /// Picks the most important consequence of `message` from its `prediction`.
    pub fn from_prediction(
        frame: &Frame,
        lang: Lang,
        message: &MessageView,
        prediction: &Prediction,
    ) -> Self {
        match prediction.delivery {
            Delivery::Handled => raft_verdict(frame, lang, prediction)
                .or_else(|| protocols::verdict(frame, lang, message, prediction))
                .or_else(|| state_verdict(message, prediction))
                .unwrap_or_else(|| reply_verdict(lang, message, prediction)),
            Delivery::Dropped(reason) => Self::new(Text::WillNotArrive, Some(false))
                .with(&capitalised(lang.translate(drop_text(reason))))
                .because(Text::BecauseOf),
            Delivery::Queued => Self::new(Text::WillQueue, None).because(Text::BecauseStuck),
            Delivery::Held => Self::new(Text::WillStayHeld, None),
            _ => Self::new(Text::WillBeLate, None),
        }
    }

    /// Returns the sentence for the decision, and the sentences for its reason.
    pub fn sentences(
        &self,
        frame: &Frame,
        lang: Lang,
        message: &MessageView,
        prediction: &Prediction,
    ) -> [String; 2] {
        let [mut to, from] = [message.to, message.from].map(|site| site_name(frame, lang, site));
        if matches!(message.to, Site::Gateway | Site::Client(_)) {
            to = capitalised(&to);
        }
        let fill = |text: Text| lang.translate_with(text, &[&to, &from, &self.value]);
        let events = prediction.events.iter();
        let decisions = events.filter(|event| !matches!(event.kind, EventKind::MessageSent { .. }));
        let reasons = decisions.take(REASONS_MAX).map(|event| event_headline(frame, lang, event));
        [fill(self.text), self.reason.map_or_else(|| lang.join_sentences(reasons), fill)]
    }

    fn new(text: Text, is_accepted: Option<bool>) -> Self {
        Self { text, value: String::new(), reason: None, is_accepted }
    }

    fn with(self, value: &dyn ToString) -> Self {
        Self { value: value.to_string(), ..self }
    }

    fn because(self, reason: Text) -> Self {
        Self { reason: Some(reason), ..self }
    }
}

/// Returns the verdict for the last decision of a Raft node that has words of its own.
fn raft_verdict(frame: &Frame, lang: Lang, prediction: &Prediction) -> Option<Verdict> {
    prediction.events.iter().rev().find_map(|event| {
        let EventKind::Consensus { note: decision } = &event.kind else { return None };
        Some(match **decision {
            Why::Voted { granted, .. } => {
                let text = if granted { Text::WillGrantVote } else { Text::WillRefuseVote };
                let reason = capitalised(&vote_reason(frame, lang, decision));
                Verdict::new(text, Some(granted)).with(&reason).because(Text::BecauseOf)
            }
            Why::BecameLeader { granted, .. } => {
                Verdict::new(Text::WillLead, Some(true)).with(&granted).because(Text::BecauseVotes)
            }
            Why::BecameCandidate { .. } => Verdict::new(Text::WillCampaign, Some(true)),
            Why::VoteCounted { .. } => Verdict::new(Text::WillCountAnswer, None),
            Why::AppendRejected { .. } => Verdict::new(Text::WillReject, Some(false)),
            Why::AppendAccepted { cut_after: Some(kept), .. } => {
                let verdict = Verdict::new(Text::CaptionWillReplace, Some(true));
                verdict.with(&kept.next()).because(Text::BecauseLogsDiffer)
            }
            Why::AppendAccepted { prev_log_index, .. } => {
                let verdict = Verdict::new(Text::WillAccept, Some(true));
                verdict.with(&prev_log_index).because(Text::BecauseLogsMatch)
            }
            Why::CommitAdvanced { to, .. } => {
                Verdict::new(Text::WillCommit, Some(true)).with(&to).because(Text::BecauseMajority)
            }
            Why::CommitHeldBack { .. } => Verdict::new(Text::WillNotCommit, None),
            Why::SteppedBack { to, .. } => {
                Verdict::new(Text::WillRetry, None).with(&to).because(Text::BecauseMismatch)
            }
            Why::Ignored { .. } => {
                Verdict::new(Text::WillIgnore, Some(false)).because(Text::BecauseOutdated)
            }
            _ => return None,
        })
    })
}

/// Returns the verdict for a change in the state of the receiving control node, in any protocol.
fn state_verdict(message: &MessageView, prediction: &Prediction) -> Option<Verdict> {
    let before = prediction.before.as_ref()?;
    let after = prediction.after.as_ref()?;
    let sender_match = |replica: &ReplicaView| {
        let sender = replica.peers.iter().find(|peer| Site::Control(peer.id) == message.from);
        sender.map(|peer| peer.match_index)
    };
    let is_from_peer = matches!(message.from, Site::Control(_));
    Some(match (before.role == Role::Leader, after.role == Role::Leader) {
        (false, true) => Verdict::new(Text::WillLead, Some(true)),
        (true, false) => Verdict::new(Text::WillStepDown, None),
        (leads, _) if after.last_index > before.last_index && leads != is_from_peer => {
            let reason = if leads { Text::BecauseItLeads } else { Text::BecauseNoLaterLeader };
            Verdict::new(Text::WillStore, Some(true)).with(&after.last_index).because(reason)
        }
        (leads, _) if after.commit_index > before.commit_index => Verdict {
            reason: (!leads).then_some(Text::BecauseSenderCommitted),
            ..Verdict::new(Text::WillCommit, Some(true)).with(&after.commit_index)
        },
        _ => {
            let matched = sender_match(after).filter(|it| Some(*it) > sender_match(before))?;
            let is_committed = matched <= after.commit_index;
            let reason = if is_committed { Text::BecauseCommitted } else { Text::BecauseTooFew };
            Verdict::new(Text::WillNoteMatch, Some(true)).with(&matched).because(reason)
        }
    })
}

/// Returns the verdict for a message that changes neither a role nor a log.
fn reply_verdict(lang: Lang, message: &MessageView, prediction: &Prediction) -> Verdict {
    let outcome = prediction.events.iter().rev().find_map(|event| match event.kind {
        EventKind::OrderRefused { .. } | EventKind::Fenced { .. } => {
            Some((Text::WillReject, false))
        }
        EventKind::TaskQueued { .. } | EventKind::TaskStarted { .. } => {
            Some((Text::WillAccept, true))
        }
        EventKind::MessageSent { what: MessageKind::Submit, .. } => Some((Text::WillForward, true)),
        _ => None,
    });

    match (outcome, &prediction.reply) {
        (Some((text, true)), _)
            if message.what == MessageKind::Order && !is_call(message.what, message.from) =>
        {
            Verdict::new(text, Some(true)).because(Text::BecauseNotFenced)
        }
        (Some((text, is_accepted)), _) => Verdict::new(text, Some(is_accepted)),
        (_, Some(reply)) if reply.what == MessageKind::Redirect => {
            Verdict::new(Text::WillReject, Some(false)).because(Text::BecauseNotLeader)
        }
        (_, Some(reply))
            if message.what == MessageKind::LeaderBeat && reply.granted == Some(true) =>
        {
            Verdict::new(Text::WillResetTimer, Some(true)).because(Text::BecauseHeartbeat)
        }
        (_, Some(reply)) => {
            Verdict::new(Text::WillReply, reply.granted).with(&message_name(lang, reply.what))
        }
        _ => Verdict::new(Text::WillTakeNote, None),
    }
}
