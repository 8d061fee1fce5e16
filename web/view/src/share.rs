//! Encoding and decoding of share links: a run, its stop conditions, its speed, and parameters for
//! the view.

use crate::embed_layout::EmbedLayout;
use crate::player::Player;
use crate::program::Program;
use crate::race::LaneChoice;
use crate::speed::Speed;
use std::collections::BTreeMap;
use switchyard_api::link::RunLink;
use switchyard_api::order::sort_by_key;
use switchyard_api::predicate::Predicate;
use switchyard_api::scenario::Policies;
use switchyard_api::session::ReplayDivergence;
use switchyard_text::Message;

/// The maximum length of a URL fragment put in the address bar. Longer links are impractical to
/// share.
pub const FRAGMENT_LENGTH_MAX: usize = 32_000;

/// The name of the link parameter for the playback speed.
const SPEED_PARAM: &str = "speed";
/// The prefix of the link parameters for stop conditions.
const STOP: &str = "stop";

/// Returns the parameters of a link that plays at `speed` until `condition` is true.
pub fn run_until_params(condition: &str, speed: Speed) -> BTreeMap<String, String> {
    [(format!("{STOP}0"), condition.to_owned()), (SPEED_PARAM.to_owned(), speed.label())].into()
}

/// Adds a player's stop conditions and speed to the parameters of `run_link`.
pub fn add_playback_params(run_link: &mut RunLink, stop_conditions: &[&str], speed: Option<Speed>) {
    let params = &mut run_link.view;
    for (index, condition) in stop_conditions.iter().enumerate() {
        params.insert(format!("{STOP}{index}"), (*condition).to_owned());
    }
    if let Some(speed) = speed {
        params.insert(SPEED_PARAM.to_owned(), speed.label());
    }
}

/// A link that was opened.
pub struct OpenedLink {
    /// The run, paused at the link's time.
    pub player: Player,
    /// The point at which the run differs from the shared one, if any, and the engine version that
    /// shared it.
    pub divergence: Option<(ReplayDivergence, String)>,
    /// The view that the link requests.
    pub view_request: ViewRequest,
}

/// The view of a run that a share link or the URL of an embedded figure requests.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewRequest {
    /// The link's parameters for the panel, selection and mode.
    pub params: BTreeMap<String, String>,
    /// The competitors of the link's race, which runs the scenario under different policies, one
    /// per lane.
    pub lanes: Option<Vec<LaneChoice>>,
    /// The layout of an embedded figure; `None` in the full playground.
    pub embed: Option<EmbedLayout>,
}

impl ViewRequest {
    /// Returns whether the request has nothing but a speed and stop conditions.
    pub fn is_about_playback_only(&self) -> bool {
        self.params.keys().all(|key| is_playback_param(key))
    }
}

/// Returns whether `key` names a link's speed or one of its stop conditions.
pub(crate) fn is_playback_param(key: &str) -> bool {
    key == SPEED_PARAM || key.starts_with(STOP)
}

/// Opens the run that a URL fragment describes, with its policy race, stop conditions and speed.
///
/// # Errors
/// Returns an error message if the link, its scenario or its race is invalid.
pub fn open_link(fragment: &str) -> Result<OpenedLink, Message> {
    open_run_link(RunLink::decode(fragment).map_err(|error| error.0)?)
}

/// Opens a decoded link like [`open_link`].
pub(crate) fn open_run_link(mut run_link: RunLink) -> Result<OpenedLink, Message> {
    let link = &mut run_link;
    let params = std::mem::take(&mut link.view);
    let race = LinkedRace {
        policies: std::mem::take(&mut link.lanes),
        overrides: std::mem::take(&mut link.lane_sets),
    };
    let mut player = Player::open(run_link).map_err(Message::verbatim)?;
    player.set_playing(false);

    let lanes = match Program::current().open_race {
        Some(open_race) if !race.policies.is_empty() => Some(open_race(&mut player, race)?),
        _ => None,
    };

    // Sorting by length puts `stop10` after `stop9`.
    let mut stops: Vec<_> = params.iter().filter(|(key, _)| key.starts_with(STOP)).collect();
    sort_by_key(&mut stops, |(key, _)| (key.len() as u64, 0));
    for (_, condition) in stops {
        // Ignore conditions that this version does not understand.
        let _ = Predicate::parse(condition).and_then(|parsed| player.add_stop_condition(parsed));
    }
    if let Some(speed) = params.get(SPEED_PARAM).and_then(|label| Speed::from_label(label)) {
        player.set_speed(speed);
    }
    let divergence = player.take_divergence();
    Ok(OpenedLink { player, divergence, view_request: ViewRequest { params, lanes, embed: None } })
}

/// The lanes of a race, as a link stores them.
pub(crate) struct LinkedRace {
    /// The section `policies` of each lane.
    policies: Vec<Policies>,
    /// The other scenario settings that each lane overrides.
    overrides: Vec<Vec<(String, String)>>,
}

/// Begins `race` in `player`, and returns its competitors.
pub(crate) fn open_race(player: &mut Player, race: LinkedRace) -> Result<Vec<LaneChoice>, Message> {
    let choices =
        LaneChoice::all_from_link(player.session().borrow().model(), race.policies, race.overrides)
            .map_err(|error| Message::verbatim(error.to_string()))?;
    player.begin_race(&choices).map_err(|error| Message::verbatim(error.to_string()))?;
    Ok(choices)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::builtin;
    use switchyard_api::clock::Time;
    use switchyard_api::scenario::{Step, from_text};

    #[test]
    fn a_link_keeps_a_breakpoint_on_a_node_that_joins_later() {
        let mut player = Player::new(builtin::scenario("convoy-fcfs").unwrap()).unwrap();
        let step: Step = from_text("{at: 3s, add_node: {name: extra}}").unwrap();
        player.seek(step.at);
        player.apply_input(step.input).unwrap();
        player.stop_when("extra is busy").unwrap();
        player.seek(Time::ZERO);

        let mut link = RunLink::from_session(&player.session().borrow());
        add_playback_params(&mut link, &["extra is busy"], None);
        let opened = open_link(&link.encode()).unwrap().player;
        assert_eq!(opened.stop_conditions().collect::<Vec<_>>(), ["extra is busy"]);
    }
}
