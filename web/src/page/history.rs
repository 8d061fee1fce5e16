//! Writes the page's state into the address, so that a reload, Back and Forward return to it.

use super::Common;
use super::effect::{Effect, Timer};
use crate::state::offer::Offer;
use crate::state::share;
use switchyard_api::link;
use switchyard_view::library;
use switchyard_view::share::FRAGMENT_LENGTH_MAX;
use switchyard_view::text::Text;

/// Delay between a change and the writing of the address, in milliseconds.
const DEBOUNCE_MS: u32 = 400;

/// The state of the present entry of the browser's history.
#[derive(Default)]
pub(super) struct History {
    /// Whether the address lacks an edit, or names another mode. It is then written even during
    /// playback.
    is_stale: bool,
    /// Whether the timer for writing the address runs.
    is_scheduled: bool,
    /// Whether the state after the present event gets a new entry.
    needs_entry: bool,
    /// Whether the address is written after the present event, without a delay.
    is_urgent: bool,
    /// The time before which an edit is not written at once, on the device's stopwatch.
    quiet_until_ms: f64,
    /// Whether the entry already has the state from before the present event.
    is_flushed: bool,
    /// Whether the page is opening its address, which must not be written meanwhile.
    is_opening: bool,
}

impl Common {
    /// Gives the state after the present event a new entry in the history, so that Back returns to
    /// the state before it.
    pub fn begin_history_entry(&mut self) {
        self.history.needs_entry = !self.history.is_opening;
    }

    /// Writes the state into the present entry, and gives the state after the present event a new
    /// one, although the scenario may stay the same.
    pub fn leave_history_entry(&mut self) {
        self.note_stale_address();
        self.flush_address();
        self.begin_history_entry();
    }

    /// Takes back [`Self::begin_history_entry`], because the present entry is for this state.
    pub fn stay_in_history_entry(&mut self) {
        self.history.needs_entry = false;
    }

    /// Brings the present entry up to date, because the page is about to leave its state.
    pub fn flush_address(&mut self) {
        let History { is_stale, is_scheduled, is_opening, .. } = self.history;
        if std::mem::replace(&mut self.history.is_flushed, true) {
            return;
        }

        // A built-in scenario that merely plays keeps its name as its address.
        let has_moved = if self.player.is_seeking() {
            false
        } else if self.player.is_playing() {
            link::is_link(&self.address.fragment)
        } else {
            is_scheduled
        };
        if (is_stale || has_moved) && !is_opening && self.ui.embed.is_none() {
            let _ = self.write_address();
        }
    }

    pub(super) fn note_stale_address(&mut self) {
        self.history.is_stale = true;
    }

    /// Has the address written as soon as the present event has been handled.
    pub fn write_address_after_event(&mut self) {
        self.history.is_urgent = true;
    }

    /// Marks the start of opening the address.
    pub(super) fn begin_opening(&mut self) {
        self.history = History { is_opening: true, ..History::default() };
        self.ask(Effect::StopTimer(Timer::Address));
    }

    /// Marks the end of opening the address. It now describes the state, unless it could not be
    /// opened and a write has been scheduled in its place.
    pub(super) fn end_opening(&mut self) {
        let is_scheduled = self.history.is_scheduled;
        self.history = History { is_scheduled, is_stale: is_scheduled, ..History::default() };
    }

    /// Schedules the writing of the address, in the place of any earlier schedule. The first of a
    /// series of edits does not wait, because the user may leave right after it.
    pub fn schedule_address(&mut self) {
        let History { is_stale, is_opening, quiet_until_ms, .. } = self.history;
        let is_due = is_stale && !is_opening && (self.device.stopwatch)() >= quiet_until_ms;
        self.history.is_scheduled = true;
        self.ask(Effect::StartTimer(Timer::Address, if is_due { 0 } else { DEBOUNCE_MS }));
    }

    /// Schedules the writing of the address, because playback has stopped. A built-in scenario that
    /// was merely watched to its end keeps its name there.
    pub(super) fn schedule_address_after_playback(&mut self) {
        let fragment = &self.address.fragment;
        let has_name = !fragment.is_empty() && !link::is_link(fragment);
        if !(self.frame.at_end() && has_name) {
            self.schedule_address();
        }
    }

    pub(super) fn on_address_timer(&mut self) {
        self.history.is_scheduled = false;
        // Playback alone is no reason to write, because the next pause does that.
        let is_at_rest = !self.player.is_playing() && !self.player.is_seeking();
        if self.ui.embed.is_none() && (self.history.is_stale || is_at_rest) {
            self.history.quiet_until_ms = (self.device.stopwatch)() + f64::from(DEBOUNCE_MS);
            let _ = self.write_address();
        }
        if self.player.is_seeking() {
            self.history.is_stale = false;
            self.schedule_address();
        }
    }

    /// Adds the entry that the event has asked for, or schedules the writing of a stale address.
    pub(super) fn finish_history(&mut self) {
        if self.ui.embed.is_some() {
            return;
        }
        self.history.is_flushed = false;
        let is_urgent = std::mem::take(&mut self.history.is_urgent);
        if std::mem::take(&mut self.history.needs_entry) {
            self.history.is_stale = false;
            let builtin_key = self.plain_builtin_key().map(str::to_owned);
            let fragment = builtin_key.or_else(|| self.fragment().ok()).unwrap_or_default();
            if fragment != self.address.fragment {
                self.set_fragment(&fragment);
                self.ask(Effect::PushAddress(fragment));
            }
        } else if is_urgent {
            let _ = self.write_address();
        } else if self.history.is_stale && !self.history.is_scheduled {
            self.schedule_address();
        }
    }

    /// Writes the state into the address, and returns the fragment. If the run is too long for a
    /// link, clears the fragment and returns its length as the error.
    pub(super) fn write_address(&mut self) -> Result<String, usize> {
        let fragment = self.fragment();
        self.history.is_stale = false;
        let written = fragment.clone().unwrap_or_default();
        // A figure keeps the URL that its author gave it, and an address that waits for the
        // playground has yet to be read.
        let may_write = self.ui.embed.is_none() && self.hand_over.shown_fragment.is_none();
        if may_write && written != self.address.fragment {
            self.set_fragment(&written);
            self.ask(Effect::ReplaceAddress(written));
        }
        fragment
    }

    /// Copies a link to the state.
    pub(super) fn share(&mut self) {
        if let Err(rejected) = self.player.reach_playhead() {
            return self.report_rejection(Err(rejected));
        }
        let fragment = match self.write_address() {
            Ok(fragment) => fragment,
            Err(length) => {
                let message = self.ui.lang.translate_with(
                    Text::LinkTooLong,
                    &[&length.to_string(), &FRAGMENT_LENGTH_MAX.to_string()],
                );
                // Offer to download the run as a file instead.
                self.ui_mut().offer = Some(Offer::File(message));
                return;
            }
        };

        // The address bar keeps the plain link, so that a reload returns to the current time.
        let replay = share::replay_fragment_of(self.program.link(self), &self.player, &self.ui);
        self.copy_link(self.address.with_fragment(&replay.unwrap_or(fragment)));
    }

    /// Notes that the address has `fragment`, which may no longer name the student.
    pub(super) fn set_fragment(&mut self, fragment: &str) {
        fragment.clone_into(&mut self.address.fragment);
        // The run of an exercise overwrites the fragment, but the exercise still needs the ID.
        if !self.ui.asks_for_student_id || self.ui.exercise.is_none() {
            self.read_student();
        }
    }

    /// Returns the fragment that reopens the state, or the length of a link that is too long.
    fn fragment(&mut self) -> Result<String, usize> {
        if let Some(fragment) = &self.ui.mode.fragment {
            return Ok(fragment.clone());
        }
        let fragment = self.program.link(self).encode();
        if fragment.len() > FRAGMENT_LENGTH_MAX { Err(fragment.len()) } else { Ok(fragment) }
    }

    /// Returns the key of the built-in scenario, if it has just been started and nothing more is
    /// shown.
    fn plain_builtin_key(&self) -> Option<&'static str> {
        let ui = &self.ui;
        let session = self.player.session().borrow();
        let is_plain = self.player.is_playing()
            && session.inputs().is_empty()
            && session.source().is_none()
            && ui.mode.fragment.is_none()
            && ui.mode.link_params.is_empty()
            && ui.race.is_none()
            && ui.presentation.is_none();
        if !is_plain {
            return None;
        }
        let index = library::builtin_index_of(session.scenario())?;
        Some(library::builtins().nth(index)?.0)
    }
}
