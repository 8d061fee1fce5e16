//! The prediction for a message in words: what its receiver will decide, and why.

mod protocols;

use super::message::is_call;
use super::raft::vote_reason;
use super::{drop_text, event_headline, message_name, site_name};
use crate::budget::SLICE_STEPS;
use crate::frame::Frame;
use crate::numbers::format_duration;
use crate::text::{Lang, Text};
use switchyard_api::consensus::raft::Why;
use switchyard_api::consensus::{ReplicaView, Role};
use switchyard_api::ids::ReplicaId;
use switchyard_api::trace::{Event, EventKind, MessageKind, ResilienceMessage, Site};
use switchyard_api::view::{Delivery, MessageView, Prediction};
use switchyard_text::capitalised;

/// The maximum number of events that explain a verdict.
const REASONS_MAX: usize = 2;

/// A delivery between two control nodes that is on record, such as one of a counterexample.
pub struct RecordedDelivery<'a> {
    /// The kind of the message.
    pub kind: MessageKind,
    /// The sender.
    pub from: ReplicaId,
    /// The receiver's state before the delivery.
    pub before: &'a ReplicaView,
    /// The receiver's state after the delivery.
    pub after: &'a ReplicaView,
    /// The kind of the receiver's reply, and whether it grants the request.
    pub reply: Option<(MessageKind, Option<bool>)>,
}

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
                .or_else(|| {
                    let (before, after) = (prediction.before.as_ref()?, prediction.after.as_ref()?);
                    state_verdict(message.from, before, after)
                })
                .unwrap_or_else(|| reply_verdict(frame, lang, message, prediction)),
            Delivery::Dropped(reason) => Self::new(Text::WillNotArrive, Some(false))
                .with(&capitalised(lang.translate(drop_text(reason))))
                .because(Text::BecauseOf),
            Delivery::Queued => Self::new(Text::WillQueue, None).because(Text::BecauseStuck),
            Delivery::Held => Self::new(Text::WillStayHeld, None),
            _ => Self::new(Text::WillBeLate, None),
        }
    }

    /// Returns the purpose and the fate of a message of SWIM or gossip, which has no prediction.
    pub fn for_detector(frame: &Frame, message: &MessageView) -> Option<Self> {
        let purpose = match message.what {
            MessageKind::Resilience(ResilienceMessage::Probe) => Text::DetectorCardProbe,
            MessageKind::Resilience(ResilienceMessage::ProbeRequest) => Text::DetectorCardRequest,
            MessageKind::Resilience(ResilienceMessage::ProbeAck) => Text::DetectorCardAck,
            MessageKind::Resilience(ResilienceMessage::Gossip) => Text::DetectorCardGossip,
            _ => return None,
        };
        let fate = if message.lost {
            Self::new(Text::DetectorCardLost, Some(false))
        } else if frame.view.now < message.due {
            Self::new(Text::DetectorCardOnItsWay, None)
        } else {
            let flight = format_duration(message.due.since(message.sent));
            Self::new(Text::DetectorCardArrived, Some(true)).with(&flight)
        };
        Some(fate.because(purpose))
    }

    /// Returns the decision that a recorded `delivery` shows, if it shows one.
    pub fn from_record(lang: Lang, delivery: &RecordedDelivery) -> Option<Self> {
        let RecordedDelivery { kind, from, before, after, reply } = *delivery;
        Some(match (kind, reply) {
            (_, Some((MessageKind::Vote, Some(granted)))) => {
                let text = if granted { Text::WillGrantVote } else { Text::WillRefuseVote };
                Self::new(text, Some(granted))
            }
            (_, Some((_, Some(false)))) => Self::new(Text::WillReject, Some(false)),
            (MessageKind::Append, Some((_, Some(true)))) => Self::new(Text::WillAccept, Some(true)),
            _ if let Some(verdict) = state_verdict(Site::Control(from), before, after) => verdict,
            (_, Some((kind, granted))) => {
                Self::new(Text::WillReply, granted).with(&message_name(lang, kind))
            }
            _ if before.votes != after.votes => Self::new(Text::WillCountAnswer, None),
            _ => return None,
        })
    }

    /// Returns the sentence for the decision, given the names of the receiver and the sender.
    pub fn decision(&self, lang: Lang, to: &str, from: &str) -> String {
        lang.translate_with(self.text, &[to, from, &self.value])
    }

    /// Returns the sentence for the decision, and the sentences for its reason. The predicted
    /// `events` are the reason unless the verdict has one.
    pub fn sentences(
        &self,
        frame: &Frame,
        lang: Lang,
        message: &MessageView,
        events: &[Event],
    ) -> [String; 2] {
        let [to, from] = [message.to, message.from].map(|site| site_name(frame, lang, site));
        let fill = |text: Text| {
            let sentence = lang.translate_with(text, &[&to, &from, &self.value]);
            let opens_with = |site, placeholder| {
                matches!(site, Site::Gateway | Site::Client(_))
                    && lang.translate(text).starts_with(placeholder)
            };
            if opens_with(message.to, "{0}") || opens_with(message.from, "{1}") {
                capitalised(&sentence)
            } else {
                sentence
            }
        };
        let events = events.iter();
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
fn state_verdict(from: Site, before: &ReplicaView, after: &ReplicaView) -> Option<Verdict> {
    let sender_match = |replica: &ReplicaView| {
        let sender = replica.peers.iter().find(|peer| Site::Control(peer.id) == from);
        sender.map(|peer| peer.match_index)
    };
    let is_from_peer = matches!(from, Site::Control(_));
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
fn reply_verdict(
    frame: &Frame,
    lang: Lang,
    message: &MessageView,
    prediction: &Prediction,
) -> Verdict {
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
        _ => silent_verdict(frame, message, prediction),
    }
}

/// Returns the verdict for a message that has no answer: mostly, the news that it brings.
fn silent_verdict(frame: &Frame, message: &MessageView, prediction: &Prediction) -> Verdict {
    let (text, reason) = match message.what {
        MessageKind::Heartbeat => (Text::TellsAlive, Some(Text::BecauseSilenceIsSuspect)),
        MessageKind::Ack => (Text::TellsRecorded, Some(Text::BecauseRepeatedUntilAck)),
        MessageKind::Announce => (Text::TellsLeader, Some(Text::BecauseOnlyLeaderServes)),
        MessageKind::Redirect => (Text::TellsNotLeader, Some(Text::BecauseOnlyLeaderServes)),
        MessageKind::Reply if super::message::may_report_failure(frame) => {
            (Text::TellsAnswer, None)
        }
        MessageKind::Reply | MessageKind::Report if message.task.is_some() => {
            (Text::TellsDone, None)
        }
        MessageKind::Submit if message.task.is_some() => (Text::AsksToSchedule, None),
        MessageKind::Order if message.task.is_some() => (Text::AsksToRun, None),
        MessageKind::AppendReply if message.granted == Some(true) => {
            (Text::TellsNothingNew, Some(Text::BecauseStillFollows))
        }
        _ if awaits_disk(frame, message) => {
            (Text::WillWaitForDisk, Some(Text::BecauseAnswerIsHeld))
        }
        _ => (Text::WillTakeNote, None),
    };
    // A recorded decision, such as a confirmed read, says more than the general reason.
    let has_own_reason = text != Text::WillWaitForDisk && !prediction.events.is_empty();
    Verdict { reason: if has_own_reason { None } else { reason }, ..Verdict::new(text, None) }
}

/// Returns whether the receiver of `message` may hold an answer back for its disk, in which case
/// the prediction lacks that answer. The disk may be idle now, so this runs a clone of the world.
fn awaits_disk(frame: &Frame, message: &MessageView) -> bool {
    let Site::Control(id) = message.to else { return false };
    let mut world = frame.world().clone();
    world.set_expects_input(true);

    let mut has_arrived = false;
    for _ in 0..SLICE_STEPS {
        if !world.step(&mut ()) {
            break;
        }
        if world.now() < message.due {
            continue;
        }
        // A message may wait for an earlier one of its connection, and then in the inbox.
        has_arrived = has_arrived || world.messages().all(|other| other.id != message.id);
        if has_arrived
            && let Some(node) = world.view().control.get(id.index())
            && (node.unsynced > 0 || node.unread == 0)
        {
            return node.unsynced > 0;
        }
    }
    false
}
