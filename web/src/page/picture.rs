//! The cards and marks on the picture, and the pause that lasts while a card is open.

use super::Common;
use super::effect::Effect;
use crate::state::SelectedItem;
use crate::state::picture::{PictureRequest, worker_of};
use crate::state::race::{Race, RaceTab};
use switchyard_api::consensus::ReplicaSet;
use switchyard_api::ids::Seq;
use switchyard_api::session::Session;
use switchyard_view::frame::{Frame, detector_message};
use switchyard_view::pictures::ClickAction;

impl Common {
    pub(super) fn on_picture_request(&mut self, request: PictureRequest) {
        match request {
            // The message arrived between its last drawing and the click.
            PictureRequest::Open(ClickAction::Message(id)) if !self.has_message(id) => {}
            PictureRequest::Open(part) => self.open_card(part),
            PictureRequest::Use => self.ui_mut().picture.is_used = true,
            PictureRequest::EnterLane(lane) => {
                let state = &mut self.ui_mut().picture;
                if state.lane != lane {
                    state.card = None;
                }
                state.lane = lane;
            }
            PictureRequest::Dismiss => {
                let ui = self.ui_mut();
                // Closing an inspector that only the selection keeps open would move the picture.
                let keeps_selection = ui.shows_inspector() && !ui.shows_details();
                if ui.picture.card == ui.selected.part() && !keeps_selection {
                    ui.selected = SelectedItem::System;
                }
                self.close_card();
            }
            PictureRequest::Target(part) => self.ui_mut().picture.target = part,
            PictureRequest::Zoom(step, towards) => {
                let towards = towards.or(self.ui.action_subject().part().and_then(worker_of));
                self.ui_mut().picture.zoom =
                    self.ui.picture.zoom.after(step, &self.frame.view, towards);
            }
            PictureRequest::ToggleMark(id) => {
                let state = &mut self.ui_mut().picture;
                let marked = state.marked;
                state.marked =
                    if marked.contains(id) { marked.without(id) } else { marked.with(id) };
                state.card = None;
            }
        }

        if self.ui.picture.needs_pause() && self.player.is_playing() {
            self.ui_mut().picture.has_paused = true;
            self.player.set_playing(false);
        }
    }

    /// Closes the card and clears the marks. The keyboard focus returns from the card to its part.
    pub fn close_card(&mut self) {
        let returns_focus = self.next_focus.is_none() && self.device.focus.is_in_card;
        let state = &mut self.ui_mut().picture;
        state.marked = ReplicaSet::default();
        let part = state.card.take();
        if returns_focus {
            // A focused message would pause playback again.
            let part =
                part.filter(|part| !(state.has_paused && matches!(part, ClickAction::Message(_))));
            self.ask(Effect::FocusPart(part));
        }
    }

    /// Closes the card when playback starts, the picture is hidden or the card's message arrives.
    /// Continues playback after an interaction that paused it.
    pub(super) fn settle_picture(&mut self) {
        let state = self.ui.picture;
        if state.needs_pause() && (self.player.is_playing() || self.hides_cards()) {
            self.close_card();
            self.ui_mut().picture.target = None;
            self.ui_mut().picture.has_paused = false;
        } else if let Some(ClickAction::Message(id)) = state.card
            && !self.has_message(id)
        {
            self.ui_mut().picture.has_paused = false;
            self.close_card();
        }
        if self.ui.picture.has_paused && !self.ui.picture.needs_pause() {
            self.ui_mut().picture.has_paused = false;
            self.player.set_playing(true);
        }
    }

    /// Moves the focus, if it is on the picture, to the element with `id` once that is rendered.
    pub(super) fn pass_focus_to(&mut self, id: &'static str) {
        self.next_focus = self.device.focus.is_in_picture.then_some(id);
    }

    fn hides_cards(&self) -> bool {
        let lane = self.card_lane();
        let hides_lanes = |race: &Race| race.tab != RaceTab::Lanes || lane.is_none();
        !self.ui.has_cards(lane.as_ref().unwrap_or(&self.frame))
            || self.ui.race.as_ref().is_some_and(hides_lanes)
            || self.ui.mode.hides_run
    }

    /// Returns the frame of the lane that has the card, if lanes are shown.
    fn card_lane(&self) -> Option<Frame> {
        if self.ui.race.is_none() && !self.ui.shows_protocols(&self.frame) {
            return None;
        }
        self.frame.lane_frames().into_iter().nth(self.ui.picture.lane)
    }

    /// Returns whether the message `id` has a card. The frame may be older than the picture.
    fn has_message(&self, id: Seq) -> bool {
        let is_in = |session: &Session| {
            session.world().messages().any(|message| message.id == id)
                || detector_message(session, id).is_some()
        };
        match self.card_lane() {
            Some(lane) => is_in(&lane.session()),
            None => is_in(&self.player.session().borrow()),
        }
    }

    fn open_card(&mut self, part: ClickAction) {
        self.pass_focus_to("card");
        let ui = self.ui_mut();
        ui.picture.card = Some(part);
        ui.picture.last_opened = Some(part);

        // Views of the selection follow the card. Without one, selecting would open the inspector.
        let shows_selection = ui.shows_inspector()
            || ui.exercise.is_some()
            || ui.embed.is_some_and(|embed| embed.panel.is_some());
        if shows_selection && let Some(item) = SelectedItem::from_part(part) {
            ui.selected = item;
            ui.forget_event();
        }
    }
}
