//! Animation frames: how one is shared between simulating, computing ahead and drawing.

use super::{App, Stages};
use crate::browser;
use switchyard::clock::Duration;
use yew::Context;

/// Panels are drawn anew at most this often while time passes, in milliseconds.
pub(super) const PANELS_EVERY_MS: f64 = 100.0;
/// Drawing the panels may use up to one part in so many of the time: where it takes long, it is done less often.
const PANELS_SHARE: f64 = 6.0;
/// ... but never less often than this, in milliseconds.
const PANELS_SLOWEST_MS: f64 = 500.0;
/// Simulating may use this much of a frame, in milliseconds; the rest is for drawing.
const SIMULATING_MS: f64 = 8.0;
/// ... and computing ahead this much, where its result is waited for.
const COMPUTE_AHEAD_MS: f64 = 32.0;

impl App {
    /// One animation frame. True when the panels are due.
    pub(super) fn tick(&mut self, cx: &Context<Self>, ms: f64) -> bool {
        let began = browser::now_ms();
        let enough = || browser::now_ms() - began > SIMULATING_MS;
        if !self.player.playing() {
            self.last_us = None;
            // Lanes that come nearer are shown when they are there.
            let arrived = self.player.is_lagging() && self.player.catch_up(enough);
            let is_foreseen = self.compute_ahead();
            if arrived || is_foreseen {
                self.refresh_frame();
                if let Some(departed) = self.player.take_divergence() {
                    self.ui_mut().banner = Some(crate::state::share::departure_banner(self.ui.lang, &departed));
                }
            }
            self.request_frame();
            return arrived || is_foreseen;
        }
        let now_us = (ms * 1_000.0) as u64;
        let elapsed = now_us.saturating_sub(self.last_us.unwrap_or(now_us));
        self.last_us = Some(now_us);
        self.player.advance(Duration(elapsed), enough);
        if let Some(document) = browser::document() {
            let session = self.player.session().borrow();
            self.painter.paint(&document, session.world(), self.frame.timeline_end, &self.tiles);
            if let Some(world) = session.beside_world() {
                self.branch_painter.paint(&document, world, self.frame.timeline_end, &self.tiles);
            }
            drop(session);
            if self.drawn.stages == Stages::Protocols && !self.player.is_lagging() {
                self.paint_lanes(&document, false);
            }
        }
        let due = self.compute_ahead() || ms - self.panels_ms >= self.resting_ms || !self.player.playing();
        if due {
            self.panels_ms = ms;
            self.drawing_ms = browser::now_ms();
            self.refresh_frame();
            self.announcer.update(&self.frame, self.ui.lang, self.drawing_ms);
        }
        if !due && self.drawn.stages == Stages::Picture && began >= self.picture_ms {
            self.animate_picture();
        }
        if !self.player.playing() {
            self.show_breakpoint_hit(cx);
            // A run that was only watched to its end keeps the address with its name.
            if !self.frame.at_end() || switchyard::link::is_link(&self.last_fragment) || self.last_fragment.is_empty() {
                self.schedule_address(cx);
            }
        }
        self.request_frame();
        due
    }

    /// Computes ahead for a part of a frame; true when the end has just become known.
    fn compute_ahead(&mut self) -> bool {
        let began = browser::now_ms();
        // A paused run draws nothing meanwhile, and a turned knob and the builder wait for the result.
        let is_awaited = !self.player.playing() || self.ui.knob.is_some() || self.ui.builder.is_some();
        let budget_ms = if is_awaited { COMPUTE_AHEAD_MS } else { SIMULATING_MS };
        self.player.work_ahead(|| browser::now_ms() - began > budget_ms)
    }

    /// Draws the picture between two drawings of the page, in at most half of the time.
    fn animate_picture(&mut self) {
        let began = browser::now_ms();
        if let Some(document) = browser::document().filter(|_| !browser::prefers_reduced_motion()) {
            self.picture_painter.paint(&document, &self.player.frame(), &self.ui, false);
        }
        self.picture_ms = began + 2.0 * (browser::now_ms() - began);
    }

    /// Asks for the next animation frame while time passes, while lanes catch up, and while the run is computed ahead.
    pub(super) fn request_frame(&mut self) {
        if self.player.playing() {
            self.animation_frame.request();
            return;
        }
        self.last_us = None;
        if self.player.is_lagging() || self.player.is_looking_ahead() {
            self.animation_frame.request();
        }
    }

    /// Sets how long the panels rest, by how long they took to draw.
    pub(super) fn pace_panels(&mut self) {
        let cost = browser::now_ms() - self.drawing_ms;
        self.resting_ms = (cost * PANELS_SHARE).clamp(PANELS_EVERY_MS, PANELS_SLOWEST_MS);
    }
}
