//! The playground's side of the hand-over: it continues from another program's state.

use super::{Request, State};
use crate::page::Page;
use crate::page::effect::Effect;
use crate::page::mode::Opening;
use crate::state::action::ActionContext;
use crate::state::offer::SaveCommand;
use crate::state::{Command, SelectedItem};
use switchyard_text::{select_language, with_language};
use switchyard_view::actions::find_action;
use switchyard_view::embed::host_messages::EventFeed;
use switchyard_view::player::Playback;
use switchyard_view::story::builtin_keys;
use switchyard_view::text::{Lang, Text};
use switchyard_view::theme::Theme;

impl Page {
    /// Continues from `state` in the place of [`Self::start`], and carries out its requests.
    pub fn take_over(&mut self, state: State) -> Vec<Effect> {
        // The address may already name what the user has asked for.
        let address = self.common.address.clone();
        if !address.is_embedded() {
            self.common.set_fragment(&state.fragment);
        }
        self.adopt(&state);
        self.update_frame();

        // What follows is the user's doing, which Undo can take back.
        self.common.is_shown = true;
        if address != self.common.address {
            self.navigate(address);
            self.update_frame();
        }
        for request in state.requests {
            self.carry_out(request);
            self.update_frame();
            self.common.finish_history();
        }
        if !state.files.is_empty() {
            self.execute(Command::OpenFiles(state.files));
        }
        self.finish(true)
    }

    fn adopt(&mut self, state: &State) {
        let common = &mut self.common;
        common.begin_opening();
        if common.address.is_embedded() {
            common.start_figure();
        }
        common.ui_mut().lang = Lang::from_tag(&state.lang);
        select_language(common.ui.lang);
        common.follow_host_theme(Theme::from_key(&state.theme));

        self.adopt_run(&state.link, state.playback);
        let common = &mut self.common;
        self.modes.settle(None, common);
        self.modes.open(Opening::HandOver(&state.mode_key, &state.mode_state), common);
        common.end_opening();

        common.should_resume = state.should_resume;
        let ui = common.ui_mut();
        ui.takeover = state.takeover;
        ui.dialog = state.dialog;
        ui.picture.card = state.card;
        ui.picture.last_opened = state.last_opened;
        ui.picture.marked = state.marked;
        ui.picture.is_used = state.is_picture_used;
        ui.picture.has_paused = state.has_card_paused;
        let focus = if state.card.is_some() { "card" } else { "stage" };
        common.next_focus = state.had_focus.then_some(focus);
        if let Some(first_unsent) = state.first_unsent {
            common.embedding.has_posted_ready = true;
            common.embedding.events = EventFeed::resume(&common.player, first_unsent);
        }
    }

    fn adopt_run(&mut self, link: &str, playback: Playback) {
        let common = &mut self.common;
        match switchyard_view::share::open_link(link) {
            Ok(mut opened) => {
                // The waiting requests belong to the time at which the small program was left.
                if opened.player.finish_seek().is_ok() {
                    // This moves to the same event. Both programs simulate the same run.
                    opened.player.take_divergence();
                }
                if common.ui.embed.is_none() {
                    opened.player.session().borrow_mut().recall_inputs();
                }
                common.player.replace(opened.player);
                common.player.resume(playback);
                common.note_revision();
            }
            Err(detail) => {
                common.show_error(Text::LinkFailedHere, detail.get(common.ui.lang).to_owned())
            }
        }
    }

    fn carry_out(&mut self, request: Request) {
        let command = match request {
            Request::Host(request) => {
                return with_language(Lang::En, || self.on_host_request(&request));
            }
            Request::Action { key, part, .. } => {
                let mut context = ActionContext::new(&self.common.frame, &self.common.ui);
                context.selected = part.and_then(SelectedItem::from_part).unwrap_or_default();
                let Some(action) = find_action(&key) else { return };
                context.command(action)
            }
            Request::Story(key) => {
                let Some(key) = builtin_keys().find(|known| *known == key) else { return };
                Ok(Command::OpenStory(key))
            }
            Request::Input(step) => Ok(Command::ApplyInput(step.input)),
            Request::Dialog(dialog) => Ok(Command::ToggleDialog(dialog)),
            Request::Builtin(index) => Ok(Command::OpenBuiltin(index)),
            Request::Level(index) => Ok(Command::OpenLevel(index)),
            Request::CloseMode => Ok(Command::CloseMode),
            Request::Reset => Ok(Command::Reset),
            Request::SaveAsFile => Ok(Command::Saved(SaveCommand::SaveAsFile)),
        };
        self.execute_or_explain(command);
    }
}
