//! Share links: encodes a run as a URL fragment and decodes it again.

use super::knob::KnobState;
use super::present::Presentation;
use super::race::Race;
use super::selection::{data_about_token, parse_data_about_token};
use super::ui::{Banner, Ui};
use std::collections::BTreeMap;
use switchyard_api::ids::Seq;
use switchyard_api::jobs::JobSet;
use switchyard_api::link::{DRAFT_PARAM, RunLink};
use switchyard_api::order::CollectOrdered as _;
use switchyard_api::session::{ReplayDivergence, Session};
use switchyard_api::subject::PictureKind;
use switchyard_view::frame::Frame;
use switchyard_view::panel::{self, Tab};
use switchyard_view::player::Player;
use switchyard_view::share::{OpenedLink, ViewRequest, add_playback_params, open_link};
use switchyard_view::text::{Lang, Text};

/// The link parameter that asks for a replay of the inputs.
const REPLAY_PARAM: &str = "replay";
/// The link parameter of a link that was shared or saved with its [`DRAFT_PARAM`]. That text comes
/// before the user's draft, while the one in a tab's address may be older than the draft.
pub const SENT_PARAM: &str = "sent";
/// The link parameter that has [`Ui::table_settings`].
const TABLE_PARAM: &str = "table";

/// The parameters of a link for the panel, the selection and the mode.
pub type LinkParams = BTreeMap<String, String>;

/// Returns the URL fragment for somebody else, which begins the story, shows the script in the editor
/// or replays the inputs so far of `run_link`. Returns `None` if there are none, or if the page shows
/// more than the plain run: the address then serves.
pub fn replay_fragment_of(mut run_link: RunLink, player: &Player, ui: &Ui) -> Option<String> {
    if let Some(facts) = &ui.mode.story {
        return Some(format!("story={}", facts.address));
    }

    if ui.mode.edited_role.is_some() && run_link.view.contains_key(DRAFT_PARAM) {
        run_link.view.insert(SENT_PARAM.to_owned(), "1".to_owned());
        return Some(run_link.encode());
    }

    let is_plain_run = ui.mode.is_plain_run()
        && ui.race.is_none()
        && ui.exercise.is_none()
        && ui.presentation.is_none()
        && ui.selected_event.is_none();
    if !is_plain_run || !player.has_past_input() {
        return None;
    }

    run_link.view.insert(REPLAY_PARAM.to_owned(), "1".to_owned());
    Some(run_link.encode())
}

/// Returns the link that the address, a saved run and an autosave all store. It reproduces the run
/// with its branches (alternative timelines), current time, view and race (variants of the scenario
/// that run side by side, one per lane).
pub fn link_of(player: &Player, ui: &Ui) -> RunLink {
    let mut run_link = link_without_variants(player, ui);
    add_variants(&mut run_link, &player.session().borrow(), ui);
    run_link
}

/// Returns the result of [`link_of`] for a page that has neither a race nor a knob.
pub fn link_without_variants(player: &Player, ui: &Ui) -> RunLink {
    let mut run_link = link_without_playback(&player.session().borrow(), ui);
    let stop_conditions: Vec<_> = player.stop_conditions().collect();
    add_playback_params(&mut run_link, &stop_conditions, player.speed_override());
    run_link
}

/// Returns the result of [`link_of`] for the player that built `frame`.
pub fn link_of_frame(frame: &Frame, ui: &Ui) -> RunLink {
    let mut run_link = link_without_playback(&frame.session(), ui);
    add_variants(&mut run_link, &frame.session(), ui);
    let stop_conditions: Vec<_> = frame.stop_conditions.iter().map(String::as_str).collect();
    add_playback_params(&mut run_link, &stop_conditions, frame.speed_override);
    run_link
}

/// Returns the link data for the session and UI state.
fn link_without_playback(session: &Session, ui: &Ui) -> RunLink {
    let is_system_figure = ui.is_system_figure(PictureKind::from_model(session.model()));
    let view_params = [
        ("tab", (ui.tab != Tab::default()).then(|| ui.tab.key().to_owned())),
        // Whether the main area shows the picture of the scenario's topic or the whole cluster.
        (
            "stage",
            ui.prefers_picture
                .map(|picture| if picture { "subject" } else { "cluster" }.to_owned()),
        ),
        // The selected item, as the page's `data-about` attributes name it.
        ("on", data_about_token(ui.selected)),
        ("event", ui.selected_event.map(|event| event.0.to_string())),
        ("present", ui.presentation.map(|present| present.link_token().to_owned())),
        ("build", is_system_figure.then(|| "open".to_owned())),
    ];

    let mut run_link = RunLink::from_session(session);
    run_link.view = view_params
        .into_iter()
        .filter_map(|(key, value)| Some((key.to_owned(), value?)))
        .collect_ordered();
    for (key, value) in &ui.mode.link_params {
        run_link.view.insert((*key).to_owned(), value.clone());
    }
    run_link
}

/// Adds the lanes of the race, and the knob (a setting that the scenario offers the user to vary).
fn add_variants(link: &mut RunLink, session: &Session, ui: &Ui) {
    for choice in ui.race.iter().flat_map(|race| &race.lane_choices) {
        let (policies, overrides) = choice.to_link(session.model());
        link.lanes.push(policies);
        link.lane_sets.push(overrides);
    }
    if link.lane_sets.iter().all(Vec::is_empty) {
        link.lane_sets.clear();
    }
    if let Some(race) = &ui.race {
        race.add_link_params(&mut link.view);
    }
    if let Some(token) = ui.knob.as_ref().and_then(KnobState::link_token) {
        link.view.insert("knob".to_owned(), token);
    }
    if let Some(settings) = &ui.table_settings
        && JobSet::is_table_run(&link.scenario)
    {
        link.view.insert(TABLE_PARAM.to_owned(), settings.clone());
    }
}

/// The run and UI state restored from a link.
pub struct LoadedLink {
    /// The run, paused at the link's time.
    pub player: Player,
    /// The point at which the replay diverged from the shared run, if it did, and the engine
    /// version that made the link.
    pub divergence: Option<(ReplayDivergence, String)>,
    /// The UI state stored in the link, with defaults for everything else.
    pub ui: Ui,
    /// Whether the link asks for a replay of its inputs.
    pub is_replay: bool,
    /// The link's parameters, from which a mode reads its own.
    pub params: LinkParams,
}

impl LoadedLink {
    /// Returns a warning banner if the replay diverged from the shared run.
    pub fn banner(&self, lang: Lang) -> Option<Banner> {
        self.divergence.as_ref().map(|divergence| divergence_banner(lang, divergence))
    }
}

/// Returns the banner for a replay that diverged from the shared run.
pub fn divergence_banner(lang: Lang, (divergence, engine): &(ReplayDivergence, String)) -> Banner {
    let matching_events = divergence.equal.to_string();
    let until =
        divergence.until.map_or_else(|| format!("#{matching_events}"), |until| until.to_string());
    Banner::error(
        lang.translate(Text::LinkRunDiffers).to_owned(),
        lang.translate_with(Text::LinkDivergesAt, &[&until, &matching_events, engine]),
    )
}

/// Restores the run that `fragment` encodes.
///
/// # Errors
/// Returns an error message if the link cannot be decoded or opened.
pub fn open_fragment(fragment: &str) -> Result<LoadedLink, String> {
    let OpenedLink { player, divergence, view_request } = open_link(fragment)?;
    let is_replay = view_request.params.contains_key(REPLAY_PARAM);
    let ui = ui_for(&view_request, &player);
    Ok(LoadedLink { ui, player, divergence, is_replay, params: view_request.params })
}

/// Returns the UI state requested by a link or an embedded figure's URL, with defaults for
/// everything else.
pub fn ui_for(request: &ViewRequest, player: &Player) -> Ui {
    let session = player.session().borrow();
    let param = |key: &str| request.params.get(key).map(String::as_str);
    let tab = param("tab").and_then(Tab::from_key);

    let mut ui = Ui {
        tab: tab.unwrap_or_else(|| panel::initial_tab(Tab::default(), &session)),
        selected: param("on").and_then(parse_data_about_token).unwrap_or_default(),
        prefers_picture: param("stage").map(|value| value == "subject"),
        selected_event: param("event").and_then(|value| value.parse().ok()).map(Seq),
        presentation: param("present")
            .map(|value| Presentation { dark: value == "dark", blank: false }),
        knob: param("knob").and_then(|value| KnobState::from_link_token(value, session.scenario())),
        table_settings: param(TABLE_PARAM).map(str::to_owned),
        race: request.lanes.clone().map(|lanes| Race::from_link(lanes, &request.params)),
        ..Ui::default()
    };

    if let Some(embed) = request.embed {
        ui.tab = embed.panel.unwrap_or_else(|| panel::initial_tab(ui.tab, &session));
        ui.embed = Some(embed);
        ui.prefers_picture = None;
        ui.presentation = None;
    }
    ui
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::selection::SelectedItem;
    use switchyard_api::clock::{Duration, Time};
    use switchyard_api::ids::NodeId;

    use switchyard_api::scenario::Input;
    use switchyard_view::embed;
    use switchyard_view::library;
    use switchyard_view::race::LaneChoice;
    use switchyard_view::speed::Speed;
    use switchyard_view::wording::headline::cluster_headline;
    use switchyard_view::wording::replay::replay_headline;

    fn fragment_of(player: &Player, ui: &Ui) -> String {
        link_of(player, ui).encode()
    }

    fn replay_fragment(player: &Player) -> Option<String> {
        replay_fragment_of(link_of(player, &Ui::default()), player, &Ui::default())
    }

    #[test]
    fn link_restores_the_run_and_its_time() {
        let mut player = Player::new(library::builtin_scenario(0).unwrap()).unwrap();
        player.seek(Time(4_000_000));
        let node = player.view().workers[0].name.clone();
        player.apply_input(Input::Crash(node)).unwrap();
        player.seek(Time(9_500_000));
        let ui = Ui {
            tab: Tab::Events,
            selected: SelectedItem::Worker(NodeId(2)),
            selected_event: Some(Seq(40)),
            ..Ui::default()
        };
        let loaded = open_fragment(&fragment_of(&player, &ui)).unwrap();
        assert!(loaded.divergence.is_none());
        assert_eq!(&loaded.ui, &ui);
        assert_eq!(loaded.player.view(), player.view());
    }

    #[test]
    fn a_link_for_somebody_else_replays_the_inputs_without_calling_them_theirs() {
        let mut player =
            Player::new(switchyard_api::builtin::scenario("raft-sandbox").unwrap()).unwrap();
        player.seek(Time(4_000_000));
        assert_eq!(replay_fragment(&player), None);
        player.apply_input(Input::Crash("n2".to_owned())).unwrap();
        player.seek(Time(9_000_000));
        let headline = |player: &mut Player| cluster_headline(&player.frame(), Lang::En);
        assert!(headline(&mut player).unwrap().starts_with("You crashed n2."));
        assert!(!open_fragment(&fragment_of(&player, &Ui::default())).unwrap().is_replay);

        let loaded = open_fragment(&replay_fragment(&player).unwrap()).unwrap();
        assert!(loaded.is_replay && loaded.divergence.is_none());
        let mut replay = loaded.player;
        replay.replay_inputs();
        assert!((Time(1_000_000)..Time(4_000_000)).contains(&replay.view().now));
        let replayed = |player: &mut Player| replay_headline(&player.frame(), Lang::En, "…".into());
        assert_eq!(replayed(&mut replay), "Replay: n2 is about to crash.");

        // The page slows down the sandbox's messages and elections, but not before the input.
        replay.set_playback_options(true, true, false);
        for _ in 0..20 {
            replay.frame();
            replay.advance(Duration::from_millis(100), || false);
        }
        assert!(replay.has_past_input());
        assert_eq!(replayed(&mut replay), "Replay: …");

        while replay.is_playing() {
            replay.advance(Duration::from_millis(100), || false);
        }
        assert_eq!(replay.view(), player.view());
        assert_eq!(replayed(&mut replay), "…");
        assert!(headline(&mut replay).unwrap().starts_with("n2 has crashed."));
        replay.apply_input(Input::Restart("n2".to_owned())).unwrap();
        assert!(headline(&mut replay).unwrap().starts_with("You restarted n2."));
    }

    #[test]
    fn a_figure_opens_on_the_panel_that_it_asks_for() {
        let options =
            embed::EmbedOptions::read(|key| (key == "views").then(|| "stage,lanes".to_owned()))
                .unwrap();
        let (player, request) = options.open().unwrap();
        let ui = ui_for(&request, &player);
        assert_eq!(ui.tab, Tab::Lanes);
        assert_eq!(ui.embed, Some(options.layout));
    }

    #[test]
    fn a_link_keeps_the_knob_if_that_leads_to_its_run() {
        let index = library::builtins().position(|(key, _)| key == "metastable");
        let knob = KnobState::new(library::builtin_scenario(index.unwrap()).unwrap(), index, 1);
        let player =
            Player::new(knob.chosen_scenario(&knob.knob(Lang::En).unwrap()).unwrap().unwrap())
                .unwrap();
        for (choice, expected) in [(1, Some("metastable/1")), (2, None), (99, None)] {
            let ui = Ui { knob: Some(KnobState { choice, ..knob.clone() }), ..Ui::default() };
            let loaded_ui = open_fragment(&fragment_of(&player, &ui)).unwrap().ui;
            assert_eq!(loaded_ui.knob.and_then(|knob| knob.link_token()).as_deref(), expected);
        }
    }

    #[test]
    fn link_restores_breakpoints_and_speed() {
        let mut player = Player::new(library::builtin_scenario(0).unwrap()).unwrap();
        for condition in ["two leaders", "queue of w1 > 3"] {
            player.stop_when(condition).unwrap();
        }
        player.set_speed(Speed::from_index(2));
        let mut loaded = open_fragment(&fragment_of(&player, &Ui::default())).unwrap();
        assert_eq!(loaded.player.frame().chosen_speed, Speed::from_index(2));
        assert_eq!(loaded.player.frame().stop_conditions, ["two leaders", "queue of w1 > 3"]);
    }

    #[test]
    fn address_and_saved_run_keep_twelve_long_breakpoints_in_order() {
        let mut player = Player::new(library::builtin_scenario(0).unwrap()).unwrap();
        let long = |limit| format!("{}queue of w1 > {limit}", "two leaders and ".repeat(5));
        let conditions: Vec<_> = (0..12).map(long).collect();
        for condition in &conditions {
            player.stop_when(condition).unwrap();
        }
        assert!(player.stop_when(&["two leaders"; 400].join(" and ")).is_err());
        player.set_speed(Speed::from_index(2));
        let ui = Ui {
            tab: Tab::Events,
            selected: SelectedItem::Worker(NodeId(2)),
            selected_event: Some(Seq(0)),
            prefers_picture: Some(false),
            presentation: Some(Presentation { dark: false, blank: false }),
            ..Ui::default()
        };

        let address = fragment_of(&player, &ui);
        assert_eq!(link_of_frame(&player.frame(), &ui).encode(), address);
        let frame = open_fragment(&address).unwrap().player.frame();
        assert_eq!(frame.stop_conditions, conditions);
        assert_eq!(frame.chosen_speed, Speed::from_index(2));
    }

    #[test]
    fn a_link_opens_the_same_race() {
        let player = Player::new(library::builtin_scenario(0).unwrap()).unwrap();
        let original = LaneChoice::from_model(player.session().borrow().model());
        let mut other = original.clone();
        other.policies.queue = switchyard_api::policy::Policy::new("sjf").unwrap();
        let race = Race::new(vec![original, other]);
        let race_fragment =
            |race: &Race| fragment_of(&player, &Ui { race: Some(race.clone()), ..Ui::default() });
        assert_eq!(open_fragment(&race_fragment(&race)).unwrap().ui.race, Some(race));
        let single_lane =
            Race::new(vec![LaneChoice::from_model(player.session().borrow().model())]);
        let refused = open_fragment(&race_fragment(&single_lane)).err();
        assert_eq!(refused.as_deref(), Some("a race has 2 to 6 lanes, not 1"));
    }

    #[test]
    fn link_restores_lane_overrides() {
        let scenario = switchyard_api::builtin::scenario("node-pools").unwrap();
        let mut choices = LaneChoice::declared_in(&scenario.clone());
        choices.remove(1);
        let player = Player::new(scenario).unwrap();
        let race = Some(Race::new(choices));
        let fragment = fragment_of(&player, &Ui { race: race.clone(), ..Ui::default() });
        assert_eq!(open_fragment(&fragment).unwrap().ui.race, race);
        let link = RunLink::decode(&fragment).unwrap();
        let names: Vec<_> = switchyard_api::race::settings_from_link(&link.lanes, &link.lane_sets)
            .into_iter()
            .map(|lane| lane.name)
            .collect();
        assert_eq!(names, ["as-is", "target=55", "target=85", "unneeded=10m"]);
    }

    #[test]
    fn truncated_link_is_rejected() {
        let player = Player::new(library::builtin_scenario(0).unwrap()).unwrap();
        let fragment = fragment_of(&player, &Ui::default());
        assert!(open_fragment(&fragment[..fragment.len() / 2]).is_err());
        assert!(open_fragment("nonsense").is_err());
    }

    #[test]
    fn diverging_replay_reports_the_divergence_point() {
        let mut player = Player::new(library::builtin_scenario(0).unwrap()).unwrap();
        player.seek(Time(20_000_000));
        let mut link = RunLink::decode(&fragment_of(&player, &Ui::default())).unwrap();
        link.fingerprint = Some(1);
        // The marks are intermediate hashes of the events, which locate a divergence.
        link.marks[3].hash ^= 1;
        let loaded = open_fragment(&link.encode()).unwrap();
        let detail = loaded.banner(Lang::En).unwrap().detail;
        let matching_events = link.marks[2].seq.0 + 1;
        assert!(detail.contains(&format!("{matching_events} events")), "{detail}");
    }
}
