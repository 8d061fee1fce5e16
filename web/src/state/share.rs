//! Links: from a run to the fragment of an address, and back.

use super::builder::BuilderState;
use super::jobs::JobTable;
use super::knob::KnobState;
use super::present::Presentation;
use super::race::Race;
use super::selection::{about_attribute, parse_about};
use super::ui::{Banner, Ui};
use switchyard::ids::Seq;
use switchyard::link::RunLink;
use switchyard::session::{Departure, Session};
use switchyard_picture::panel::{self, Tab};
use switchyard_picture::player::Player;
use switchyard_picture::share::{OpenedLink, ViewRequest, encode, read};
use switchyard_picture::text::{Lang, Text};

/// The fragment that reproduces the run with its branches, its moment, its race and what is looked at.
pub fn fragment_of(player: &Player, ui: &Ui) -> String {
    encode(link_of(&player.session().borrow(), ui), player)
}

/// What the fragment carries.
pub fn link_of(session: &Session, ui: &Ui) -> RunLink {
    let mut shared = RunLink::of(session);
    let link = &mut shared.link;
    if let Some(race) = &ui.race {
        link.lanes = race.lane_choices.iter().map(|choice| choice.policies.clone()).collect();
        if race.lane_choices.iter().any(|choice| !choice.overrides.is_empty()) {
            link.lane_sets = race.lane_choices.iter().map(|choice| choice.overrides.clone()).collect();
        }
    }
    let words = [
        ("tab", Some(ui.tab.key().to_owned()).filter(|_| ui.tab != Tab::default())),
        ("stage", ui.prefers_picture.map(|picture| if picture { "subject" } else { "cluster" }.to_owned())),
        ("on", about_attribute(ui.selected)),
        ("event", ui.selected_event.map(|event| event.0.to_string())),
        ("present", ui.presentation.map(|present| present.link_token().to_owned())),
        ("knob", ui.knob.as_ref().and_then(KnobState::link_token)),
        ("build", ui.builder.as_ref().map(BuilderState::link_word)),
        ("jobs", ui.jobs.as_ref().map(|jobs| jobs.settings.to_link_word())),
        ("practice", ui.jobs.as_ref().and_then(|jobs| Some(jobs.practice.as_ref()?.seed.to_string()))),
    ];
    link.view = words.into_iter().filter_map(|(key, word)| Some((key.to_owned(), word?))).collect();
    shared
}

/// What a fragment leads to.
pub struct LoadedLink {
    /// The run, paused at its moment.
    pub player: Player,
    /// What there is to say about it: it did not come out as it was shared.
    pub departure: Option<(Departure, String)>,
    /// What was shown of it; of everything else the defaults.
    pub ui: Ui,
}

impl LoadedLink {
    /// The same in words.
    pub fn banner(&self, lang: Lang) -> Option<Banner> {
        self.departure.as_ref().map(|departed| departure_banner(lang, departed))
    }
}

/// The banner for a run that did not come out as it was shared.
pub fn departure_banner(lang: Lang, (departure, engine): &(Departure, String)) -> Banner {
    let equal = departure.equal.to_string();
    let until = departure.until.map_or_else(|| format!("#{equal}"), |until| until.to_string());
    Banner::error(lang.translate(Text::LinkOther).to_owned(), lang.fill(Text::LinkParts, &[&until, &equal, engine]))
}

/// The run that a fragment describes.
///
/// # Errors
/// Why the link cannot be opened, in words.
pub fn open_fragment(fragment: &str) -> Result<LoadedLink, String> {
    let OpenedLink { player, divergence, view_request } = read(fragment)?;
    Ok(LoadedLink { ui: ui_for(view_request, &player), player, departure: divergence })
}

/// The choices that a link or the address of a figure stands for; of everything else the defaults.
pub fn ui_for(shown: ViewRequest, player: &Player) -> Ui {
    let session = player.session().borrow();
    let word = |key: &str| shown.params.get(key).map(String::as_str);
    let tab = word("tab").and_then(Tab::from_key);
    let mut ui = Ui {
        tab: tab.unwrap_or_else(|| panel::initial_tab(Tab::default(), &session)),
        selected: word("on").and_then(parse_about).unwrap_or_default(),
        prefers_picture: word("stage").filter(|_| shown.embed.is_none()).map(|word| word == "subject"),
        selected_event: word("event").and_then(|word| word.parse().ok()).map(Seq),
        presentation: word("present").map(|word| Presentation { dark: word == "dark", blank: false }),
        jobs: word("jobs").and_then(|rules| JobTable::of_config(session.config(), rules, word("practice"))),
        knob: word("knob").and_then(|word| KnobState::of_link_token(word, session.config())),
        builder: word("build")
            .filter(|_| shown.embed.is_none())
            .map(|word| BuilderState::of_link_word(word, &session, player.run_id())),
        race: shown.lanes.map(Race::of),
        ..Ui::default()
    };
    if let Some(embed) = shown.embed {
        ui.tab = embed.panel.unwrap_or_else(|| panel::initial_tab(ui.tab, &session));
        ui.embed = Some(embed);
        ui.presentation = None;
    }
    ui
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::jobs;
    use crate::state::selection::Selected;
    use switchyard::clock::Time;
    use switchyard::ids::NodeId;
    use switchyard::link;
    use switchyard::scenario::Input;
    use switchyard_picture::embed;
    use switchyard_picture::library;
    use switchyard_picture::race::LaneChoice;
    use switchyard_picture::speed::Speed;

    #[test]
    fn a_link_opens_the_same_moment_of_the_same_run() {
        let mut player = Player::new(library::builtin(0).unwrap()).unwrap();
        player.seek(Time(4_000_000));
        let node = player.view().workers[0].name.clone();
        player.act(Input::Crash(node)).unwrap();
        player.seek(Time(9_500_000));
        let ui = Ui {
            tab: Tab::Events,
            selected: Selected::Worker(NodeId(2)),
            selected_event: Some(Seq(40)),
            ..Ui::default()
        };
        let shared = open_fragment(&fragment_of(&player, &ui)).unwrap();
        assert!(shared.departure.is_none());
        assert_eq!(&shared.ui, &ui);
        assert_eq!(shared.player.view(), player.view());
    }

    #[test]
    fn a_link_opens_the_same_table_of_jobs() {
        let mut jobs = JobTable::example();
        jobs.change(jobs::JobsRequest::LargerFirst(true));
        jobs.change(jobs::JobsRequest::Set(jobs::Field::Levels, "1 SJF".to_owned()));
        jobs.change(jobs::JobsRequest::Set(jobs::Field::ContextSwitch, "0.5".to_owned()));
        jobs.change(jobs::JobsRequest::Practice(crate::state::practice::PracticeRequest::Begin(7, true)));
        let mut player = Player::new(jobs.config()).unwrap();
        player.seek(Time::NEVER);
        let shown = open_fragment(&fragment_of(&player, &Ui { jobs: Some(jobs.clone()), ..Ui::default() })).unwrap().ui;
        assert_eq!(shown.jobs, Some(JobTable { rows_before_practice: None, ..jobs }));
    }

    #[test]
    fn a_figure_opens_on_the_panel_that_it_asks_for() {
        let wanted = embed::EmbedOptions::read(|key| (key == "views").then(|| "stage,lanes".to_owned())).unwrap();
        let (player, shown) = wanted.open().unwrap();
        let ui = ui_for(shown, &player);
        assert_eq!(ui.tab, Tab::Lanes);
        assert_eq!(ui.embed, Some(wanted.embed));
    }

    #[test]
    fn a_link_keeps_the_knob_if_that_leads_to_its_run() {
        let index = library::builtins().position(|(key, _)| key == "metastable");
        let turned = KnobState::new(library::builtin(index.unwrap()).unwrap(), index, 1);
        let player = Player::new(turned.chosen_scenario(&turned.knob(Lang::En).unwrap()).unwrap().unwrap()).unwrap();
        for (choice, kept) in [(1, Some("metastable/1")), (2, None), (99, None)] {
            let ui = Ui { knob: Some(KnobState { choice, ..turned.clone() }), ..Ui::default() };
            let shown = open_fragment(&fragment_of(&player, &ui)).unwrap().ui;
            assert_eq!(shown.knob.and_then(|turned| turned.link_token()).as_deref(), kept);
        }
    }

    #[test]
    fn a_link_brings_its_stops() {
        let mut player = Player::new(library::builtin(0).unwrap()).unwrap();
        for sentence in ["two leaders", "queue of w1 > 3"] {
            player.stop_when(sentence).unwrap();
        }
        player.set_speed(Speed::at(2));
        let mut shared = open_fragment(&fragment_of(&player, &Ui::default())).unwrap();
        assert_eq!(shared.player.frame().chosen_speed, Speed::at(2));
        assert_eq!(shared.player.frame().stop_conditions, ["two leaders", "queue of w1 > 3"]);
    }

    #[test]
    fn a_link_opens_the_same_race() {
        let player = Player::new(library::builtin(0).unwrap()).unwrap();
        let own = LaneChoice::of(player.session().borrow().scenario());
        let mut other = own.clone();
        other.policies.queue = switchyard::policy::Policy::new("sjf").unwrap();
        let race = Race::of(vec![own, other]);
        let racing = |race: &Race| fragment_of(&player, &Ui { race: Some(race.clone()), ..Ui::default() });
        assert_eq!(open_fragment(&racing(&race)).unwrap().ui.race, Some(race));
        let alone = Race::of(vec![LaneChoice::of(player.session().borrow().scenario())]);
        let refused = open_fragment(&racing(&alone)).err();
        assert_eq!(refused.as_deref(), Some("a race has 2 to 6 lanes, not 1"));
    }

    #[test]
    fn a_link_keeps_what_lanes_set_beside_policies() {
        let scenario = switchyard::builtin::scenario("node-pools").unwrap();
        let mut choices = LaneChoice::declared_in(&scenario);
        choices.remove(1);
        let player = Player::new(scenario).unwrap();
        let race = Some(Race::of(choices));
        let fragment = fragment_of(&player, &Ui { race: race.clone(), ..Ui::default() });
        assert_eq!(open_fragment(&fragment).unwrap().ui.race, race);
        let link = link::decode(&fragment).unwrap();
        let names: Vec<_> =
            switchyard::race::of_link(&link.lanes, &link.lane_sets).into_iter().map(|it| it.name).collect();
        assert_eq!(names, ["as-is", "target=55", "target=85", "unneeded=10m"]);
    }

    #[test]
    fn a_link_cut_in_half_says_so() {
        let player = Player::new(library::builtin(0).unwrap()).unwrap();
        let fragment = fragment_of(&player, &Ui::default());
        assert!(open_fragment(&fragment[..fragment.len() / 2]).is_err());
        assert!(open_fragment("nonsense").is_err());
    }

    #[test]
    fn a_run_that_comes_out_otherwise_says_from_where_on() {
        let mut player = Player::new(library::builtin(0).unwrap()).unwrap();
        player.seek(Time(20_000_000));
        let mut link = link::decode(&fragment_of(&player, &Ui::default())).unwrap();
        link.fingerprint = Some(1);
        link.marks[3].hash ^= 1;
        let shared = open_fragment(&link.encode()).unwrap();
        let detail = shared.banner(Lang::En).unwrap().detail;
        let equal = link.marks[2].seq.0 + 1;
        assert!(detail.contains(&format!("{equal} events")), "{detail}");
    }
}
