//! Plays every built-in scenario at its own pace, and checks the caption that the page shows
//! against the frame that is shown with it.

mod claims;

use super::test_support::player;
use super::{Contrast, PacedCaption, Picture, Stage};
use crate::player::Player;
use crate::text::Lang;
use crate::wording::caption::StageCaption;
use switchyard_api::builtin;
use switchyard_api::clock::Duration;
use switchyard_support::scope::quick_or_full;

/// The real time between two frames.
const FRAME_MS: u64 = 100;
/// The real time below which a sentence cannot be read.
const FLASH_MS: f64 = 500.0;
/// The number of sentences within `FLICKER_MS` that may be too short to read.
const FLASHES_MAX: usize = 3;
/// The real time over which unread sentences are counted.
const FLICKER_MS: f64 = 3_000.0;

#[test]
fn every_caption_agrees_with_its_frame_and_can_be_read() {
    let seconds = quick_or_full(60, 600);
    let mut failures = Vec::new();
    let mut frame_count = 0;
    let mut wrong_count = 0;
    for (key, _) in builtin::SCENARIOS.iter() {
        let mut errors = Vec::new();
        let mut flicker = FlickerMeter::default();
        play(key, seconds, |stage, shown| {
            frame_count += 1;
            let error = claims::check(stage, shown).and(flicker.observe(stage, shown)).err();
            if let Some(error) = error {
                errors.push(format!("at {}, {error}: {shown:?}", stage.frame.view.now));
            }
        });

        wrong_count += errors.len();
        if let Some(first) = errors.first() {
            failures.push(format!("{key}, {} frames, first {first}", errors.len()));
        }
    }
    assert!(
        failures.is_empty(),
        "{wrong_count} of {frame_count} frames in {} scenarios:\n{}",
        failures.len(),
        failures.join("\n")
    );
}

/// Plays the scenario `key` as the page does, for at most `seconds` of real time, and calls `visit`
/// with each stage and the caption under it.
fn play(key: &str, seconds: u64, mut visit: impl FnMut(&Stage, &StageCaption)) {
    let mut player = player(key);
    let (adapts_speed, timeline_grows, is_presenting) = (true, false, false);
    player.set_playback_options(adapts_speed, timeline_grows, is_presenting);
    player.set_ghost_enabled(true);
    player.set_lookahead_enabled(true);
    player.set_default_baseline(|scenario| Contrast::for_builtin(key)?.apply_to(scenario));
    // Playback speeds up between the highlights, which the lookahead finds.
    player.frame_after_lookahead();

    let mut paced = PacedCaption::new(stage(&mut player, 0));
    for step in 1..=seconds * 1_000 / FRAME_MS {
        player.advance(Duration::from_millis(FRAME_MS), || false);
        let stage = stage(&mut player, step * FRAME_MS);
        paced.update(stage.clone());
        visit(&stage, paced.shown());
        if !player.is_playing() {
            break;
        }
    }
}

fn stage(player: &mut Player, now_ms: u64) -> Stage {
    let frame = player.frame();
    let kind = frame.picture_kind;
    let caption = (Picture::of_kind(kind).caption)(&frame, Lang::En);
    Stage { frame, kind, lang: Lang::En, caption, now_ms: now_ms as f64 }
}

/// A record of the sentences that were replaced before they could be read.
#[derive(Default)]
struct FlickerMeter {
    /// The words of the shown sentence.
    words: String,
    shown_ms: f64,
    /// The real times at which the recent unread sentences were replaced.
    flashes: Vec<f64>,
}

impl FlickerMeter {
    fn observe(&mut self, stage: &Stage, shown: &StageCaption) -> Result<(), String> {
        let words = claims::without_numbers(&shown.text);
        if words == self.words || !stage.frame.playing {
            return Ok(());
        }

        if stage.now_ms - self.shown_ms < FLASH_MS && !self.words.is_empty() {
            self.flashes.push(stage.now_ms);
        }
        self.flashes.retain(|at| stage.now_ms - at < FLICKER_MS);
        self.words = words;
        self.shown_ms = stage.now_ms;
        if self.flashes.len() > FLASHES_MAX {
            return Err("the caption flickers".to_owned());
        }
        Ok(())
    }
}
