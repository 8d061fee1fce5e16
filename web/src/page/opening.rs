//! Opens what an address names: a mode, a link to a run, a built-in scenario or an exercise. A new
//! tab, a reload, Back and Forward all come this way.

use super::effect::Effect;
use super::mode::Opening;
use super::runs::RunChange;
use super::splice::SpliceEvent;
use super::{Common, Page};
use crate::address::Address;
use crate::state::cluster::ClusterDump;
use crate::state::share::{self, LinkParams};
use crate::state::{Command, Dialog, Ui};
use std::rc::Rc;
use switchyard_api::link;
use switchyard_drafts::student::{clean_student_id, student_id};
use switchyard_navigation::BUILD_FRAGMENT;
use switchyard_view::library;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::player::Player;
use switchyard_view::text::Text;

/// Returns a player for the scenario with which the playground opens.
pub(super) fn opening_player() -> Player {
    let scenario = library::builtin_scenario(library::opening_index());
    scenario
        .and_then(|scenario| Player::new(scenario).ok())
        .expect("every built-in scenario is valid")
}

impl Page {
    /// Goes to `address`, and returns whether the page has changed. An invalid link leaves the run
    /// unchanged.
    pub(super) fn navigate(&mut self, address: Address) -> bool {
        let common = &mut self.common;
        let previous = std::mem::replace(&mut common.address, address);
        let previous_student = common.ui.student.clone();
        common.read_student();

        // A figure reads its options only at a reset, but it must not show another student's work.
        if common.ui.embed.is_some() {
            let is_other_student = common.ui.student != previous_student;
            if is_other_student && common.embedding.shows_work() {
                self.open_address();
                self.common.program.on_splice(SpliceEvent::Opened, self);
            }
            return is_other_student;
        }

        common.hand_over.forget_user_requests();
        let shown = common.hand_over.shown_fragment.take().unwrap_or(previous.fragment);
        if common.program.takes_address(common) {
            common.hand_over.shown_fragment = Some(shown);
            return false;
        }
        if common.follow_build_link(shown) {
            return true;
        }

        // An address opens the templates, so another address closes them.
        if common.ui.dialog == Dialog::Templates {
            common.ui_mut().dialog = Dialog::None;
        }
        if !self.return_to_shown_run() {
            self.open_address();
        }
        true
    }

    /// Opens the present address.
    pub(super) fn open_address(&mut self) {
        let common = &mut self.common;
        common.begin_opening();
        if common.address.is_embedded() {
            common.start_figure();
            self.open_figure_modes();
        } else {
            if !common.is_shown {
                common.follow_build_link(String::new());
            }
            if !self.modes.open(Opening::Address, common) {
                common.program.open_run_at_address(common);
            }
        }
        self.modes.settle(None, &mut self.common);
        self.common.end_opening();
    }

    /// Closes a mode that has suspended the run if the address is that of the run as it stands, so
    /// that its history of Undo is kept. Returns whether the address is that.
    fn return_to_shown_run(&mut self) -> bool {
        let common = &mut self.common;
        let behind = self.modes.facts_behind(common);
        let ui =
            Ui { mode: behind.clone().unwrap_or(common.ui.mode.clone()), ..Ui::clone(&common.ui) };
        let shown_ui = std::mem::replace(&mut common.ui, Rc::new(ui));
        let fragment = &common.address.fragment;
        let is_shown = match &common.ui.mode.fragment {
            Some(of_mode) => behind.is_some() && of_mode == fragment,
            None => link::is_link(fragment) && *fragment == common.program.link(common).encode(),
        };
        common.ui = shown_ui;

        // A story has a run of its own, and nothing waits behind it.
        if !is_shown || common.ui.mode.story.is_some() {
            return false;
        }
        common.begin_opening();
        if behind.is_some() {
            self.modes.close_top(common);
        }
        common.end_opening();
        true
    }
}

impl Common {
    /// Reads the student's ID from the address, or from the storage if the student has typed it.
    pub(super) fn read_student(&mut self) {
        let id = student_id(self.address.parameter("student").as_deref(), &self.ui.storage);
        self.adopt_student(&id);

        let asks_for_id = self.address.prompts_for_student_id();
        if self.ui.asks_for_student_id != asks_for_id {
            self.ui_mut().asks_for_student_id = asks_for_id;
        }
    }

    /// Makes `id` the ID of the page's student.
    pub(super) fn adopt_student(&mut self, id: &str) {
        let id = clean_student_id(id);
        let is_lasting = self.address.in_query("student").is_some();
        let lasting_id = if is_lasting { id.clone() } else { String::new() };
        if (&id, &lasting_id) != (&self.ui.student, &self.ui.lasting_student) {
            let ui = self.ui_mut();
            ui.student = id;
            ui.lasting_student = lasting_id;
        }
    }

    /// Returns the index of the built-in scenario that the address names, if it names one.
    pub fn builtin_in_address(&self) -> Option<usize> {
        library::builtin_index(&self.address.scenario_key()?)
    }

    /// Opens the link, the built-in scenario or the exercise that the address names.
    pub fn open_run_at_address(&mut self) {
        let fragment = self.address.fragment.clone();
        let builtin_index = self.builtin_in_address();
        let names_run = link::is_link(&fragment) || builtin_index.is_some() && !fragment.is_empty();

        let is_open = match self.address.exercise() {
            Some(key) if !names_run => self.open_exercise_at_address(&key),
            _ if builtin_index.is_some() || fragment.is_empty() => {
                self.open_builtin_at_address(builtin_index);
                true
            }
            _ => self.open_run_link(&fragment),
        };

        if is_open && !matches!(self.run_change, Some(RunChange::Opened(_))) {
            self.run_change = Some(RunChange::Opened(LinkParams::new()));
        } else if !is_open && self.is_shown {
            // The address goes back to the run that stays.
            self.schedule_address();
        } else if !is_open {
            self.player.set_playing(!self.device.prefers_reduced_motion);
        }
    }

    /// Opens the link in `fragment` and returns whether it succeeded. On failure, shows a banner
    /// and leaves the run unchanged.
    pub(super) fn open_run_link(&mut self, fragment: &str) -> bool {
        if self.ui.embed.is_none() {
            let raft = fragment.trim().rsplit('#').next().and_then(RaftAddress::from_fragment);
            let cluster = ClusterDump::from_link(fragment).map(Command::Cluster);
            if let Some(command) = cluster.or(raft.map(Command::OwnRaft)) {
                self.send(command);
                return true;
            }
        }

        let mut loaded = match share::open_fragment(fragment) {
            Ok(loaded) => loaded,
            Err(detail) => {
                self.show_link_error(detail);
                return false;
            }
        };
        // A replay is for somebody else, who has no actions to take back.
        if !loaded.is_replay && self.ui.embed.is_none() {
            loaded.player.session().borrow_mut().recall_inputs();
        }
        if loaded.is_replay && !self.device.prefers_reduced_motion {
            loaded.player.replay_inputs();
        }

        let banner = loaded.banner(self.ui.lang);
        // The link brings its own lanes, so the present ones must not be carried over.
        self.flush_address();
        self.set_work_aside();
        self.begin_history_entry();
        self.end_comparisons();
        // A player cannot be refused.
        let _ = self.replace_run(loaded.player.into());
        self.adopt_view(Ui { banner, embed: self.ui.embed, ..loaded.ui }, loaded.params);
        true
    }

    fn open_builtin_at_address(&mut self, index: Option<usize>) {
        // The page begins with the opening scenario.
        if (index.is_some() || self.is_shown)
            && let Some(scenario) =
                library::builtin_scenario(index.unwrap_or_else(library::opening_index))
        {
            self.begin_scenario(Ok(scenario), "");
        }
        self.end_comparisons();
        self.player.set_playing(!self.device.prefers_reduced_motion);
    }

    fn open_exercise_at_address(&mut self, key: &str) -> bool {
        let opened = self.parse_exercise(key).and_then(|it| self.replace_run(it.into()));
        if let Err(detail) = opened {
            self.show_link_error(detail);
            return false;
        }
        self.end_comparisons();
        true
    }

    fn show_link_error(&mut self, detail: String) {
        let title = if self.is_shown { Text::LinkFailedHere } else { Text::LinkFailed };
        self.show_error(title, detail);
    }

    /// Offers the builder's templates if the address asks for them, and returns whether it does.
    /// The address goes back to `run_fragment`, because the run stays and the link must work a
    /// second time.
    fn follow_build_link(&mut self, run_fragment: String) -> bool {
        let is_build_link = self.address.fragment == BUILD_FRAGMENT;
        if is_build_link {
            self.ui_mut().dialog = Dialog::Templates;
            self.set_fragment(&run_fragment);
            self.ask(Effect::ReplaceAddress(run_fragment));
        }
        is_build_link
    }
}
