//! The automatic speed of the sandbox and of a followed task: messages take long enough to be read,
//! and waiting passes quickly.

use crate::follow::{LINGER, has_fresh_write, is_followed, is_heartbeat};
use crate::frame::{Frame, TaskStep};
use crate::periodic::is_periodic;
use crate::quorum::can_elect;
use crate::speed::Speed;
use switchyard_api::clock::{Duration, Time};
use switchyard_api::consensus::{MessagePurpose, Role};
use switchyard_api::ids::TaskId;
use switchyard_api::scenario::Input;
use switchyard_api::trace::{Event, EventKind, MessageKind, Site};
use switchyard_api::view::{EntryKind, Health, MessageView};

/// The real time for a message or a wait that has a caption of its own.
const CAPTION_TIME: Duration = Duration::from_millis(2_200);
/// The real time for a message that shares its caption with its reply.
const MESSAGE_TIME: Duration = Duration::from_millis(1_100);
/// The real time for a message that replicates an entry which is not followed.
const BACKGROUND_TIME: Duration = Duration::from_millis(500);
/// The simulated time per real second while a healthy sandbox replicates nothing.
const IDLE_RATE: Duration = Duration::from_millis(400);

/// The real time for a message in the turn of a game.
const TURN_MESSAGE_TIME: Duration = Duration::from_millis(550);

/// An upper limit on the speed, which holds until the next message that may need a lower one.
#[derive(Clone, Copy)]
pub(super) struct Pace {
    /// The simulated time per real second.
    rate: Duration,
    task: Option<TaskId>,
    /// Whether any message between control nodes ends this pace.
    watches_consensus: bool,
}

impl Pace {
    /// Returns the pace for `frame`, or `None` outside the sandbox if nothing is followed, and
    /// wherever the speed is not automatic. Compared sandboxes go at the pace of the slowest.
    pub fn for_frame(frame: &Frame, is_sandbox: bool) -> Option<Self> {
        if is_sandbox && !frame.protocol_frames.is_empty() {
            let paces = frame.protocol_frames.iter().filter_map(|lane| Self::for_frame(lane, true));
            return paces.min_by_key(|pace| pace.rate);
        }

        let step = frame.followed_step();
        let awaits_write = step.is_none() && has_fresh_write(frame);
        if !frame.is_speed_auto || step.is_none() && !is_sandbox && !awaits_write {
            return None;
        }

        let is_idle = is_sandbox && step.is_none() && frame.effective_leader().is_some();
        let base_rate = match step {
            Some(
                TaskStep::Queued(_, length)
                | TaskStep::Running(_, length)
                | TaskStep::Calling(_, length),
            ) => rate_for(length, CAPTION_TIME),
            Some(TaskStep::Done(_) | TaskStep::Rejected | TaskStep::Written(_)) => {
                rate_for(LINGER, CAPTION_TIME + MESSAGE_TIME)
            }
            _ if is_idle => IDLE_RATE,
            _ => Duration(frame.chosen_speed.simulated_micros(1)),
        };

        let moving = frame.view.messages.iter().filter(|it| !it.lost && it.due != Time::NEVER);
        let rates = moving.filter_map(|message| {
            let followed = step.and_then(|step| followed_time(frame, step, message));
            let other = if is_sandbox { sandbox_time(frame, message) } else { None };
            Some(rate_for(message.due.since(message.sent), followed.max(other)?))
        });

        let is_replicating = matches!(
            step,
            Some(TaskStep::Replicating(_) | TaskStep::Proposing | TaskStep::Confirming)
        );
        Some(Self {
            rate: rates.fold(base_rate, Duration::min),
            task: frame.followed_task,
            watches_consensus: is_sandbox || is_replicating || awaits_write,
        })
    }

    /// Returns the pace for the turn of a game, in which a move's messages can be followed and the
    /// rest passes quickly. Among the messages of a workload, only elections are slow.
    pub fn for_turn(frame: &Frame) -> Self {
        let sent_count = {
            let session = frame.session();
            session.inputs().iter().filter(|step| matches!(step.input, Input::Submit(_))).count()
        };
        let has_workload = frame.view.tally.arrived > sent_count as u64;

        let mut rate = Duration(frame.chosen_speed.simulated_micros(1));
        for run in [frame].into_iter().chain(&frame.protocol_frames) {
            for message in &run.view.messages {
                let is_watched = match message.what.purpose() {
                    Some(MessagePurpose::Ask | MessagePurpose::Vote) => true,
                    Some(_) => !has_workload && !is_periodic(run, message),
                    None => is_followed(run, message) && message.what != MessageKind::Ack,
                };
                let is_receiver_down = matches!(message.to, Site::Control(id)
                    if run.replica(id).is_some_and(|node| node.health == Health::Crashed));
                if is_watched && !is_receiver_down && !message.lost && message.due != Time::NEVER {
                    rate = rate.min(rate_for(message.due.since(message.sent), TURN_MESSAGE_TIME));
                }
            }
        }
        Self { rate, task: frame.followed_task, watches_consensus: true }
    }

    /// Converts `elapsed` real time to simulated time, rounding up so that the run always advances.
    pub fn to_simulated(self, elapsed: Duration) -> Duration {
        Duration(self.rate.0.saturating_mul(elapsed.0).div_ceil(Duration::SECOND.0))
    }

    /// Returns the fastest listed speed that does not exceed this pace.
    pub fn speed(self) -> Speed {
        Speed::for_playback_time(self.rate, Duration::SECOND.0)
    }

    /// Returns whether the pace must be chosen anew after `event`. A message of a few milliseconds
    /// would otherwise be over within one frame.
    pub fn ends_at(self, event: &Event) -> bool {
        let is_consensus =
            matches!(event.kind, EventKind::MessageSent { what, .. } if what.purpose().is_some());
        self.task.is_some() && event.kind.task() == self.task
            || self.watches_consensus && is_consensus
    }
}

/// Returns the real time for `message` if `step` of the followed task waits for it.
fn followed_time(frame: &Frame, step: TaskStep, message: &MessageView) -> Option<Duration> {
    let is_consensus = message.what.purpose().is_some();
    let time = match (step, message.what) {
        (TaskStep::Arriving | TaskStep::Forwarded, MessageKind::Submit | MessageKind::Operate)
        | (TaskStep::Ordered(_), MessageKind::Order)
        | (TaskStep::Reporting(_), MessageKind::Report) => CAPTION_TIME,
        (TaskStep::Replicating(entry), _)
            if is_consensus && matches!(entry.what, EntryKind::Assign | EntryKind::Finish) =>
        {
            MESSAGE_TIME
        }
        (TaskStep::Replicating(_) | TaskStep::Confirming, _) if is_consensus => CAPTION_TIME,
        (TaskStep::Proposing, _) if is_consensus && !is_heartbeat(frame, message) => {
            return Some(MESSAGE_TIME);
        }
        (TaskStep::Held, MessageKind::Announce) if message.to == Site::Gateway => {
            return Some(CAPTION_TIME);
        }
        _ => return None,
    };
    is_followed(frame, message).then_some(time)
}

/// Returns the real time for a message between the sandbox's control nodes. While no leader reaches
/// a majority, only an election that can succeed is worth watching.
fn sandbox_time(frame: &Frame, message: &MessageView) -> Option<Duration> {
    let purpose = message.what.purpose()?;
    let Some(leader) = frame.effective_leader() else {
        let time = match purpose {
            MessagePurpose::Ask | MessagePurpose::Vote => CAPTION_TIME,
            _ if is_takeover(frame, message) => MESSAGE_TIME,
            _ => return None,
        };
        return can_elect(&frame.view).then_some(time);
    };
    let deposes_receiver = message.from == Site::Control(leader.id)
        && frame.view.control.iter().any(|node| node.stale && Site::Control(node.id) == message.to);
    if deposes_receiver || message.what == MessageKind::RequestVote {
        Some(CAPTION_TIME)
    } else {
        // The result of an election is read while the new leader commits its first entry.
        let time = if leader.serving { BACKGROUND_TIME } else { MESSAGE_TIME };
        (!is_periodic(frame, message)).then_some(time)
    }
}

/// Returns whether `message` is a step of a change of leader other than a vote, such as the
/// transfer of a log. A leader that has lost its majority has no part in one.
fn is_takeover(frame: &Frame, message: &MessageView) -> bool {
    let leads = |site| match site {
        Site::Control(id) => frame.replica(id).is_some_and(|it| it.replica.role == Role::Leader),
        _ => false,
    };
    !is_periodic(frame, message) && !leads(message.from) && !leads(message.to)
}

/// Returns the simulated time per real second at which `length` takes the real time `playback`.
fn rate_for(length: Duration, playback: Duration) -> Duration {
    Duration((length.0.saturating_mul(Duration::SECOND.0) / playback.0).max(1))
}
