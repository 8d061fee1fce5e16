//! Announcements for screen readers: one sentence at a time, never faster than it can be heard.
//!
//! Events occur faster than a listener can follow. Only the most important event since the last
//! announcement is announced, with ties going to the newest; the others remain in the event list. A
//! manual step is announced immediately. While no event waits, a new caption is announced instead.

use switchyard_api::ids::Seq;
use switchyard_api::session::BranchId;
use switchyard_api::trace::{DropReason, Event, EventKind};
use switchyard_view::frame::Frame;
use switchyard_view::text::{Lang, Text};
use switchyard_view::wording;

/// Minimum interval between announcements during playback, in milliseconds.
const PAUSE_MS: f64 = 2_500.0;

/// The state used to choose which events to announce.
#[derive(Default)]
pub struct Announcer {
    /// The IDs of the run and of the branch (alternative continuation) being announced.
    run_key: (u32, Option<BranchId>),
    /// The first event that has not been processed yet.
    next: Seq,
    playing: bool,
    announced_ms: Option<f64>,
    /// Priority and sequence number of the most important event since the last announcement.
    best: Option<(u8, Seq)>,
    /// The caption that was announced last.
    caption: String,
    /// The text of the latest announcement.
    pub message: String,
}

impl Announcer {
    /// Processes the events up to `frame` and updates `message` if an announcement is due. `now_ms`
    /// is the page's wall-clock time.
    pub fn update(&mut self, frame: &Frame, lang: Lang, now_ms: f64) {
        let run_key = (frame.run_id, Some(frame.branch));
        let view = &frame.view;
        let from = std::mem::replace(&mut self.next, view.next);
        let is_same_run = self.follow_run(run_key);
        let was_playing = std::mem::replace(&mut self.playing, frame.playing);
        if !is_same_run {
            return;
        }

        let session = frame.session();
        let chosen = if frame.playing && from <= view.next {
            let new_events = session.trace().since(from).take_while(|event| event.seq < view.next);
            for event in new_events {
                self.on_event(event);
            }
            let chosen = self.choose(now_ms);
            if chosen.is_none() {
                self.announce_caption(frame, lang, now_ms);
            }
            chosen
        } else if was_playing && !frame.playing {
            self.best.take().map(|(_, seq)| seq)
        } else {
            self.best = None;
            // After a step or a seek, announce the last event before the new position.
            if from == view.next { None } else { view.next.0.checked_sub(1).map(Seq) }
        };

        if let Some(event) = chosen.and_then(|seq| session.trace().get(seq)) {
            self.message =
                wording::caption_sentence(frame, lang, event) + lang.translate(Text::FullStop);
        } else if was_playing && !frame.playing && view.over {
            self.message = wording::narrate(frame, lang).text;
        }
    }

    /// Switches to the run with `run_key`, and returns whether it was already the current one. The
    /// announcements of another run are dropped.
    fn follow_run(&mut self, run_key: (u32, Option<BranchId>)) -> bool {
        let is_same_run = std::mem::replace(&mut self.run_key, run_key) == run_key;
        if !is_same_run {
            self.best = None;
            self.caption.clear();
            self.message.clear();
        }
        is_same_run
    }

    /// Announces the caption of a control plane if it has changed and an announcement is due.
    fn announce_caption(&mut self, frame: &Frame, lang: Lang, now_ms: f64) {
        if frame.view.control.len() < 2 || !self.is_due(now_ms) {
            return;
        }
        let text = wording::caption::caption(frame, lang).text;
        if text != self.caption {
            self.announced_ms = Some(now_ms);
            self.message.clone_from(&text);
            self.caption = text;
        }
    }

    fn is_due(&self, now_ms: f64) -> bool {
        self.announced_ms.is_none_or(|last_ms| now_ms - last_ms >= PAUSE_MS)
    }

    /// Makes `event` the pending announcement, unless its priority is 0 or lower than that of the
    /// pending one.
    fn on_event(&mut self, event: &Event) {
        let event_priority = priority(&event.kind);
        if event_priority > 0
            && self.best.is_none_or(|(best_priority, _)| event_priority >= best_priority)
        {
            self.best = Some((event_priority, event.seq));
        }
    }

    /// Takes the pending event if at least `PAUSE_MS` have passed since the last announcement.
    fn choose(&mut self, now_ms: f64) -> Option<Seq> {
        if !self.is_due(now_ms) {
            return None;
        }
        let (_, seq) = self.best.take()?;
        self.announced_ms = Some(now_ms);
        Some(seq)
    }
}

/// Returns the importance of an event to a listener. Events with priority 0 are not announced
/// during playback.
fn priority(kind: &EventKind) -> u8 {
    match kind {
        // A safety property is violated.
        EventKind::Broken { .. } => 6,
        // A new leader starts scheduling.
        EventKind::TookOffice { .. } => 5,
        EventKind::NodeCrashed { .. } | EventKind::ReplicaCrashed { .. } => 4,
        EventKind::NodeDown { .. }
        | EventKind::NodeRestarted { .. }
        | EventKind::ReplicaRestarted
        | EventKind::NetworkCut { .. }
        | EventKind::Disk(_)
        | EventKind::NetworkHealed
        | EventKind::PolicyChanged { .. } => 3,
        EventKind::TaskRejected { .. } => 2,
        // Duplicates and messages to a crashed node are consequences of events that were already
        // announced.
        EventKind::MessageDropped {
            reason: DropReason::ReceiverDown | DropReason::Duplicate,
            ..
        } => 0,
        EventKind::MessageDropped { .. } => 2,
        EventKind::TaskCompleted { late: true, .. } => 1,
        _ => 0,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::clock::Time;
    use switchyard_api::ids::{NodeId, ReplicaId, TaskId};
    use switchyard_api::trace::{MessageKind, Site};

    /// Feeds an announcer the events of frames 100 ms apart, as the page does. Returns the time in
    /// milliseconds and the sequence number of each announcement.
    fn announcements(frames: &[&[EventKind]]) -> Vec<(u64, u64)> {
        let mut announcer = Announcer::default();
        let mut seq = 0;
        let mut announced = Vec::new();
        for (frame, kinds) in frames.iter().enumerate() {
            for kind in *kinds {
                let site = Site::Control(ReplicaId(0));
                announcer.on_event(&Event {
                    seq: Seq(seq),
                    at: Time(0),
                    site,
                    cause: None,
                    kind: kind.clone(),
                });
                seq += 1;
            }
            let now = frame as u64 * 100;
            announced.extend(announcer.choose(now as f64).map(|seq| (now, seq.0)));
        }
        announced
    }

    // `lost` and `open` are numbers of tasks: lost in the crash, and unfinished at the election.
    const CRASH: EventKind = EventKind::NodeCrashed { node: NodeId(1), lost: 0 };
    const LEADER_ELECTED: EventKind = EventKind::TookOffice { term: 2, open: 0 };

    fn dropped_message(reason: DropReason) -> EventKind {
        EventKind::MessageDropped { message: Seq(0), what: MessageKind::Order, reason }
    }

    #[test]
    fn an_announcement_is_cleared_when_the_run_changes() {
        let mut announcer = Announcer { message: "w1 crashes.".to_owned(), ..Announcer::default() };
        announcer.follow_run((0, None));
        assert_eq!(announcer.message, "w1 crashes.");
        announcer.follow_run((1, None));
        assert_eq!(announcer.message, "");
    }

    #[test]
    fn announcements_are_rate_limited() {
        let every_frame: Vec<&[EventKind]> = vec![&[CRASH]; 300];
        let announced = announcements(&every_frame);
        assert_eq!(announced.len(), 12, "in half a minute: {announced:?}");
        assert!(
            announced.windows(2).all(|pair| pair[1].0 - pair[0].0 >= PAUSE_MS as u64),
            "{announced:?}"
        );
    }

    #[test]
    fn highest_priority_event_is_announced_and_ties_go_to_the_newest() {
        let lost = dropped_message(DropReason::Lost);
        let rejected = EventKind::TaskRejected {
            task: TaskId(0),
            reason: switchyard_api::trace::RejectReason::QueueFull,
        };
        // The first frame is announced at once. A crash, an election and lost messages follow
        // during the pause.
        let mut frames: Vec<&[EventKind]> = vec![&[]; 60];
        let [first, second, third] =
            [[lost.clone(), rejected], [CRASH, LEADER_ELECTED], [lost.clone(), lost]];
        frames[0] = &first;
        frames[4] = &second;
        frames[9] = &third;
        assert_eq!(
            announcements(&frames),
            [(0, 1), (2_500, 3)],
            "what weighs less is not said later"
        );
    }

    #[test]
    fn consequences_of_a_crash_are_not_announced() {
        let quiet = [
            dropped_message(DropReason::ReceiverDown),
            dropped_message(DropReason::Duplicate),
            EventKind::TaskSubmitted { task: TaskId(0) },
        ];
        assert_eq!(announcements(&[&quiet, &[], &[dropped_message(DropReason::Cut)]]), [(200, 3)]);
    }
}
