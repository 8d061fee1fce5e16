//! Opens what an address names: a link to a run, a built-in scenario, an exercise or a mode.

use super::builtin::identify_builtin;
use super::hand_over;
use super::{App, script};
use crate::state::cluster::ClusterDump;
use crate::state::exercise::ActiveExercise;
use crate::state::game::level_in_address;
use crate::state::jobs::JobTable;
use crate::state::share::{self, LoadedLink};
use crate::state::{Banner, Command, Dialog, Mode, Ui};
use crate::{browser, page_url, panic_report};
use std::rc::Rc;
use switchyard_api::link;
use switchyard_api::program;
use switchyard_navigation::BUILD_FRAGMENT;
use switchyard_view::own_raft::RaftAddress;
use switchyard_view::player::Player;
use switchyard_view::text::Text;
use switchyard_view::{library, panel};
use yew::Context;

/// Returns a player for the page's initial run: the run in the URL, or the opening scenario.
pub fn initial_playground_player(ui: &mut Ui) -> Player {
    if program::is_small() {
        let level = level_in_address().and_then(|key| open_exercise(ui, key));
        return level.unwrap_or_else(|| builtin_player(ui, None));
    }

    follow_build_link(ui, "");
    let fragment = page_url::fragment();
    if let Some(jobs) = JobTable::from_fragment(&fragment)
        && let Ok(player) = Player::new(jobs.config())
    {
        ui.mode = Mode::Jobs(Box::new(jobs));
        return player;
    }

    let is_link = link::is_link(&fragment) || RaftAddress::from_fragment(&fragment).is_some();
    if let Some(key) = level_in_address().map(str::to_owned).or_else(page_url::exercise_parameter)
        && !is_link
        && let Some(player) = open_exercise(ui, &key)
    {
        return player;
    }

    let builtin_index = page_url::scenario_key().and_then(|key| library::builtin_index(&key));
    // The URL may ask for the script editor, naming the role (kind of policy) to write.
    if let Some(key) = page_url::script_role()
        && !is_link
        && let Some(player) =
            script::initial_player(ui, &key, builtin_index.and_then(library::builtin_config))
    {
        return player;
    }

    let names_run = builtin_index.is_some() || page_url::story_parameter().is_some();
    let fragment = if names_run { String::new() } else { fragment };
    if let Some(dump) = ClusterDump::from_link(&fragment) {
        ui.mode.open_cluster(dump);
    } else if let Some(address) = RaftAddress::from_fragment(&fragment) {
        ui.mode.open_own_raft(address);
    } else if !fragment.is_empty() {
        match share::open_fragment(&fragment) {
            Ok(loaded) => return apply_loaded_link(ui, loaded),
            Err(detail) => {
                ui.banner =
                    Some(Banner::error(ui.lang.translate(Text::LinkFailed).to_owned(), detail));
            }
        }
    }

    builtin_player(ui, builtin_index)
}

/// Returns a player for the built-in scenario at `builtin_index`, or else for the opening one.
pub fn builtin_player(ui: &mut Ui, builtin_index: Option<usize>) -> Player {
    let player = library::builtin_config(builtin_index.unwrap_or_else(library::opening_index))
        .and_then(|scenario| Player::new(scenario).ok());
    let mut player = player.expect("every built-in scenario is valid");
    if builtin_index.is_some() {
        ui.tab = panel::initial_tab(ui.tab, &player.session().borrow());
    }
    if ui.mode.suspends_run() {
        player.set_playing(false);
    }
    (ui.builtin_index, ui.scaled_workers) = identify_builtin(&player);
    ui.is_sandbox = player.is_unscripted_sandbox();
    panic_report::remember_seed(player.session().borrow().model().seed());
    player
}

/// Offers the builder's templates if the address asks for them, and returns whether it does. The
/// address goes back to `run_fragment`, because the run stays and the link must work a second time.
fn follow_build_link(ui: &mut Ui, run_fragment: &str) -> bool {
    let is_build_link = page_url::fragment() == BUILD_FRAGMENT;
    if is_build_link {
        ui.dialog = Dialog::Templates;
        page_url::replace_fragment(run_fragment);
    }
    is_build_link
}

/// Opens the exercise with the key or link `key` and returns a player at its start. Returns `None`
/// if the exercise cannot be run, and also shows a banner if it cannot be found or parsed.
fn open_exercise(ui: &mut Ui, key: &str) -> Option<Player> {
    let opened = ActiveExercise::parse(key)
        .map_err(|detail| Banner::error(ui.lang.translate(Text::LinkFailed).to_owned(), detail));
    let exercise = Rc::new(opened.map_err(|banner| ui.banner = Some(banner)).ok()?);
    let mut player = Player::new(exercise.config()).ok()?;
    player.open_exercise_at(exercise.assignment.file().at);
    ui.tab = panel::initial_tab(ui.tab, &player.session().borrow());
    ui.exercise = Some(Rc::clone(&exercise));
    ui.choose_mode_for(player.session().borrow().config());
    panic_report::remember_seed(player.session().borrow().model().seed());
    Some(player)
}

/// Applies the UI state of a shared link and returns its player. The user's language, theme and
/// layout are kept.
fn apply_loaded_link(ui: &mut Ui, mut loaded: LoadedLink) -> Player {
    if loaded.is_replay && !browser::prefers_reduced_motion() {
        loaded.player.replay_inputs();
    }
    let banner = loaded.banner(ui.lang);
    let (builtin_index, scaled_workers) = identify_builtin(&loaded.player);
    let exercise = ActiveExercise::from_config(
        loaded.player.session().borrow().config(),
        ui.exercise.as_deref(),
    )
    .map(Rc::new);
    let Ui { lang, theme, layout, .. } = *ui;
    *ui = Ui { builtin_index, scaled_workers, lang, theme, layout, banner, exercise, ..loaded.ui };
    ui.is_sandbox = loaded.player.is_unscripted_sandbox();
    ui.choose_mode_for(loaded.player.session().borrow().config());
    panic_report::remember_seed(loaded.player.session().borrow().model().seed());
    loaded.player
}

impl App {
    /// Opens the contents of the current URL. An invalid link leaves the run unchanged.
    pub(super) fn open_current_url(&mut self, cx: &Context<Self>) {
        if program::is_small() {
            return self.open_story_or_level_from_url(cx);
        }
        if follow_build_link(Rc::make_mut(&mut self.ui), &self.last_fragment) {
            return;
        }

        // An address opens the templates, so another address closes them.
        if self.ui.dialog == Dialog::Templates {
            self.ui_mut().dialog = Dialog::None;
        }

        let fragment = page_url::fragment();
        // A pending write would overwrite the new fragment with older state.
        self.address_timer = None;
        let was_builtin =
            library::builtin_index(&std::mem::replace(&mut self.last_fragment, fragment.clone()))
                .is_some();

        if let Some(address) = RaftAddress::from_fragment(&fragment) {
            return self.open_own_raft(cx, address);
        }
        if self.ui.mode.own_raft().is_some() {
            self.ui_mut().mode.return_to_run();
        }

        if self.open_story_from_url(cx) {
            return;
        }
        let was_in_story = self.ui.story_address().is_some();
        self.leave_story();
        let was_in_game = self.ui.mode.game().is_some() && !page_url::query_names_run();

        // Going back from the first chosen scenario yields an empty fragment, which means the
        // opening scenario.
        let builtin_index = page_url::scenario_key()
            .and_then(|key| library::builtin_index(&key))
            .or((fragment.is_empty() && (was_builtin || was_in_story || was_in_game))
                .then(library::opening_index));
        if let Some(scenario) = builtin_index.and_then(library::builtin_config) {
            self.begin_scenario(Ok(scenario), "");
            return self.player.set_playing(!browser::prefers_reduced_motion());
        }

        if fragment.is_empty()
            || self.ui.mode.cluster().is_none()
                && fragment == share::fragment_of(&self.player, &self.ui)
        {
            return;
        }

        if let Some(key) = level_in_address() {
            self.open_level(key);
        } else if let Some(jobs) = JobTable::from_fragment(&fragment) {
            if jobs.practice.is_some() || jobs.periodic.is_some() {
                self.apply_jobs(jobs)
            } else {
                self.open_jobs(None)
            }
        } else if let Some(Ok(exercise)) =
            fragment.strip_prefix("exercise=").map(ActiveExercise::parse)
        {
            self.begin_exercise(exercise);
        } else if !(fragment.starts_with("write") && self.open_editor_from_url()
            || self.open_run_link(&fragment))
        {
            self.schedule_url_update(cx);
        }
    }

    /// Opens the current URL in the small program, or else asks for the playground.
    fn open_story_or_level_from_url(&mut self, cx: &Context<Self>) {
        self.address_timer = None;
        self.hand_over.forget_user_requests();
        if !hand_over::address_fits_small_program() {
            return self.ask_for_playground(None);
        }

        self.last_fragment = page_url::fragment();
        if let Some(key) = level_in_address() {
            self.leave_story();
            self.open_level(key);
        } else {
            self.open_story_from_url(cx);
        }
    }

    /// Opens the link in `fragment` and returns whether it succeeded. On failure, shows a banner
    /// and leaves the run unchanged.
    pub(super) fn open_run_link(&mut self, fragment: &str) -> bool {
        if self.ui.embed.is_none()
            && let Some(dump) = ClusterDump::from_link(fragment)
        {
            self.emit.emit(Command::Cluster(Some(dump)));
            return true;
        }
        if self.ui.embed.is_none()
            && let Some(address) =
                fragment.trim().rsplit('#').next().and_then(RaftAddress::from_fragment)
        {
            self.emit.emit(Command::OwnRaft(address));
            return true;
        }
        match share::open_fragment(fragment) {
            Ok(loaded) => {
                self.set_unsaved_run_aside();
                let player = apply_loaded_link(self.ui_mut(), loaded);
                self.player.replace(player);
                self.sweep_worker = None;
                self.loading_file = None;
                true
            }
            Err(detail) => {
                let title = self.ui.lang.translate(Text::LinkFailedHere).to_owned();
                self.ui_mut().banner = Some(Banner::error(title, detail));
                false
            }
        }
    }
}
