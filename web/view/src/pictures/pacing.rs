//! The pacing of the caption under the stage, so that it is true and can be read during playback.
//!
//! A sentence that tells of an event says when it happened, so it stays until it has been read. A
//! sentence about the present goes as soon as the picture has another. If those come too quickly to
//! be read, an [`overview`] of the run takes their place until they settle.

#[cfg(test)]
mod tests;

use crate::frame::Frame;
use crate::text::Lang;
use crate::wording::caption::StageCaption;
use crate::wording::past::is_dated;
use crate::wording::status::{describe_leadership, overview};
use crate::wording::task_summary;
use switchyard_api::ids::ReplicaId;
use switchyard_api::subject::PictureKind;

/// The time that it takes to read a sentence, in milliseconds.
const READ_MS: f64 = 1_600.0;
/// The time below which a sentence counts as cut short, in milliseconds.
const GLANCE_MS: f64 = 800.0;
/// The time for which a sentence about the present must have held before it replaces an event, in
/// milliseconds. To replace the overview, it must have held for [`GLANCE_MS`].
const SETTLE_MS: f64 = 400.0;
/// The longest time for which an event stays after the picture has dropped it, in milliseconds.
const HOLD_MS_MAX: f64 = 2.0 * READ_MS;

/// The contents of the stage at one instant of real time.
#[derive(Clone)]
pub struct Stage {
    /// The frame that is drawn.
    pub frame: Frame,
    /// The picture in which the frame is drawn.
    pub kind: PictureKind,
    /// The reader's language.
    pub lang: Lang,
    /// The picture's caption for the frame.
    pub caption: StageCaption,
    /// The real time, in milliseconds.
    pub now_ms: f64,
}

/// The caption that is shown under the stage.
pub struct PacedCaption {
    /// The stage of the last update.
    stage: Stage,
    /// The real time at which the picture's current sentence first came up, in milliseconds.
    offered_ms: f64,
    shown: StageCaption,
    /// The real time at which the shown sentence appeared, in milliseconds.
    shown_ms: f64,
    /// The last real time at which the shown sentence was the picture's own, in milliseconds.
    current_ms: f64,
    is_overview: bool,
    /// Whether the sentence before the shown one was cut short, or was the overview.
    is_restless: bool,
    /// The real time of the last change of leader, in milliseconds.
    leader_changed_ms: Option<f64>,
}

/// The source of the next sentence.
#[derive(Clone, Copy, PartialEq)]
enum Choice {
    /// The picture's caption for the frame.
    Latest,
    /// The event that is shown already.
    Held,
    Overview,
}

impl PacedCaption {
    /// Begins with the caption of `stage`.
    pub fn new(stage: Stage) -> Self {
        Self {
            offered_ms: stage.now_ms,
            shown: stage.caption.clone(),
            shown_ms: stage.now_ms,
            current_ms: stage.now_ms,
            is_overview: false,
            is_restless: false,
            leader_changed_ms: None,
            stage,
        }
    }

    /// Returns the caption to show.
    pub fn shown(&self) -> &StageCaption {
        &self.shown
    }

    /// Moves on to `stage`, and returns whether the caption to show has changed.
    pub fn update(&mut self, stage: Stage) -> bool {
        if !stage.has_sentence(&self.stage.caption.text) {
            self.offered_ms = stage.now_ms;
        }

        let mut is_paced = stage.plays_on_from(&self.stage);
        // The headline announces a change of leader, so the caption follows at once, unless the
        // leader keeps changing.
        if stage.leader() != self.stage.leader() {
            is_paced &= self.leader_changed_ms.is_some_and(|at| stage.now_ms - at < READ_MS);
            self.leader_changed_ms = Some(stage.now_ms);
        }

        let choice = if is_paced { self.choose(&stage) } else { Choice::Latest };
        let (next, is_new_sentence) = match choice {
            Choice::Latest => (stage.caption.clone(), !stage.has_sentence(&self.shown.text)),
            Choice::Held => (stage.with_sentence(self.shown.text.clone()), false),
            Choice::Overview => {
                (stage.with_sentence(overview(&stage.frame, stage.lang)), !self.is_overview)
            }
        };
        if is_new_sentence {
            let is_cut_short = stage.now_ms - self.shown_ms < GLANCE_MS;
            self.is_restless = is_paced && (is_cut_short || self.is_overview);
            self.shown_ms = stage.now_ms;
        }

        if choice == Choice::Latest {
            self.current_ms = stage.now_ms;
        }

        let has_changed = next != self.shown;
        self.is_overview = choice == Choice::Overview;
        self.shown = next;
        self.stage = stage;
        has_changed
    }

    fn choose(&self, stage: &Stage) -> Choice {
        if stage.has_sentence(&self.shown.text) {
            return Choice::Latest;
        }

        let age_ms = stage.now_ms - self.shown_ms;
        // One sentence may be cut short, but two in a row would flicker.
        let may_replace = age_ms >= GLANCE_MS || !self.is_restless;
        let offers_event = is_dated(stage.lang, &stage.caption.text);
        let shows_event = is_dated(stage.lang, &self.shown.text);
        if !shows_event && !self.is_overview {
            return if may_replace || offers_event { Choice::Latest } else { Choice::Overview };
        }

        let is_urgent = shows_event && may_replace && stage.has_mark_since(&self.stage);
        let settle_ms = if self.is_overview { GLANCE_MS } else { SETTLE_MS };
        let has_settled = offers_event || stage.now_ms - self.offered_ms >= settle_ms;
        if is_urgent || age_ms >= READ_MS && has_settled {
            Choice::Latest
        } else if shows_event && stage.now_ms - self.current_ms < HOLD_MS_MAX {
            Choice::Held
        } else {
            Choice::Overview
        }
    }
}

impl Stage {
    /// Returns whether this stage follows `old` by ordinary playback, and so needs pacing.
    fn plays_on_from(&self, old: &Self) -> bool {
        let frame = &self.frame;
        // The player gives each step of a followed task its time.
        let is_paced =
            frame.is_speed_auto && self.kind == PictureKind::Cluster && frame.is_following();
        // A baseline may play on after the run has ended, whose result is due at once.
        frame.playing
            && !frame.view.over
            && !is_paced
            // The first frame describes a run in which nothing has arrived yet.
            && old.frame.view.now.0 > 0
            // After a jump back, a held event has not happened yet.
            && frame.view.now >= old.frame.view.now
            // An action needs an answer at once.
            && frame.undo_redo == old.frame.undo_redo
            && (frame.run_id, self.kind, self.lang) == (old.frame.run_id, old.kind, old.lang)
    }

    fn leader(&self) -> Option<ReplicaId> {
        self.frame.leader().map(|leader| leader.id)
    }

    /// Returns whether a fault or another marked event has come since `old`.
    fn has_mark_since(&self, old: &Self) -> bool {
        let mut marks = self.frame.timeline.marks().iter();
        marks.any(|mark| old.frame.view.now < mark.at && mark.at <= self.frame.view.now)
    }

    /// Returns whether the picture's sentence is `text`, or the same state with other numbers.
    fn has_sentence(&self, text: &str) -> bool {
        let latest = &self.caption.text;
        if is_dated(self.lang, latest) {
            latest == text
        } else {
            differs_only_in_numbers(latest, text)
        }
    }

    /// Returns a caption with `text` in place of the picture's sentence. A second line that would
    /// explain that sentence gives way to the leader or the task counts.
    fn with_sentence(&self, text: String) -> StageCaption {
        let detail = match self.kind {
            PictureKind::Cluster if self.frame.view.control.len() > 1 => {
                describe_leadership(&self.frame, self.lang)
            }
            PictureKind::Cluster | PictureKind::Funnel | PictureKind::Autoscale => {
                task_summary(&self.frame, self.lang)
            }
            _ => self.caption.detail.clone(),
        };
        StageCaption { detail: if detail == text { String::new() } else { detail }, text }
    }
}

/// Returns whether two sentences have the same words. Names such as `w2` count as words.
fn differs_only_in_numbers(first: &str, second: &str) -> bool {
    fn words(text: &str) -> impl Iterator<Item = &str> {
        let is_numeral = |ch: char| ch.is_ascii_digit() || ch == '.';
        text.split([' ', '，', '：', '；', '/'])
            .map(move |word| word.trim_start_matches(is_numeral))
    }
    words(first).eq(words(second))
}
