//! The pacing of the caption under the stage, so that it can be read during playback.

use crate::frame::Frame;
use crate::text::Lang;
use crate::wording::caption::StageCaption;
use switchyard_api::subject::PictureKind;

/// The time for which a sentence is shown during playback, in milliseconds.
const READ_MS: f64 = 1_600.0;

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
    shown: StageCaption,
    /// The real time at which the shown sentence appeared, in milliseconds.
    shown_ms: f64,
}

impl PacedCaption {
    /// Begins with the caption of `stage`.
    pub fn new(stage: Stage) -> Self {
        Self { shown: stage.caption.clone(), shown_ms: stage.now_ms, stage }
    }

    /// Returns the caption to show.
    pub fn shown(&self) -> &StageCaption {
        &self.shown
    }

    /// Moves on to `stage`, and returns whether the caption to show has changed.
    pub fn update(&mut self, stage: Stage) -> bool {
        let mut next = stage.caption.clone();
        let is_new_sentence = !differs_only_in_numbers(&next.text, &self.shown.text);
        let keeps_current = stage.plays_on_from(&self.stage)
            && !stage.has_news_since(&self.stage)
            && is_new_sentence
            && stage.now_ms - self.shown_ms < READ_MS;

        if keeps_current {
            next.text.clone_from(&self.shown.text);
            if !stage.has_status_line()
                && !differs_only_in_numbers(&next.detail, &self.shown.detail)
            {
                next.detail.clone_from(&self.shown.detail);
            }
        } else if is_new_sentence {
            self.shown_ms = stage.now_ms;
        }

        let has_changed = next != self.shown;
        self.shown = next;
        self.stage = stage;
        has_changed
    }
}

impl Stage {
    /// Returns whether this stage follows `old` by playback alone, and so needs pacing.
    fn plays_on_from(&self, old: &Self) -> bool {
        let frame = &self.frame;
        // The player gives each step of a followed task its time.
        let is_paced =
            frame.is_speed_auto && self.kind == PictureKind::Cluster && frame.is_following();
        frame.playing
            && !is_paced
            // The first frame describes a run in which nothing has arrived yet.
            && old.frame.view.now.0 > 0
            // An action needs an answer at once.
            && frame.undo_redo == old.frame.undo_redo
            && (frame.run_id, self.kind, self.lang) == (old.frame.run_id, old.kind, old.lang)
    }

    /// Returns whether a fault, another marked event or a change of leader has come since `old`.
    fn has_news_since(&self, old: &Self) -> bool {
        let leader = |stage: &Self| stage.frame.leader().map(|leader| leader.id);
        let mut marks = self.frame.timeline.marks().iter();
        leader(self) != leader(old)
            || marks.any(|mark| old.frame.view.now < mark.at && mark.at <= self.frame.view.now)
    }

    /// Returns whether the second line reports the present state instead of explaining the first.
    fn has_status_line(&self) -> bool {
        matches!(
            self.kind,
            PictureKind::Queue | PictureKind::Balance | PictureKind::Job | PictureKind::Requests
        )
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_name_makes_a_new_sentence_but_a_new_number_does_not() {
        assert!(differs_only_in_numbers("Goodput is 69 /s.", "Goodput is 7.5 /s."));
        assert!(differs_only_in_numbers("已完成：9，共 20 个。", "已完成：10，共 20 个。"));
        assert!(!differs_only_in_numbers("T1 went to w2.", "T2 went to w2."));
    }
}
