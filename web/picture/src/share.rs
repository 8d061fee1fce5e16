//! Links as the page writes and reads them: a run, its stops, its speed, and words about what was shown.

use crate::player::Player;
use crate::race::LaneChoice;
use crate::speed::Speed;
use crate::views::EmbedLayout;
use std::collections::BTreeMap;
use switchyard::link::RunLink;
use switchyard::session::Departure;

/// The longest fragment that the address bar is given; longer ones are not for people to pass on.
pub const FRAGMENT_MAX: usize = 32_000;

/// The word of a link about the speed, what the words about stops begin with, and the most words.
const SPEED: &str = "speed";
const STOP: &str = "stop";
const PARAMS_MAX: usize = 16;
/// The longest sentence that fits into a word, in bytes.
pub const STOP_MAX: usize = 64;

/// The words of a link that runs on at this speed until the sentence is true.
pub fn run_until_params(sentence: &str, speed: Speed) -> BTreeMap<String, String> {
    [(format!("{STOP}0"), sentence.to_owned()), (SPEED.to_owned(), speed.label())].into()
}

/// The fragment of a link, with the player's stops and speed.
pub fn encode(mut shared: RunLink, player: &Player) -> String {
    let link = &mut shared.link;
    // A sentence that is too long for a link's words stays with its reader.
    let stops = player.stop_conditions().filter(|text| text.len() <= STOP_MAX).enumerate();
    link.view.extend(stops.map(|(place, text)| (format!("{STOP}{place}"), text.to_owned())));
    // Where there are as many words as a link may have, the speed is what it can do without.
    let speed = player.speed_override().filter(|_| link.view.len() < PARAMS_MAX);
    link.view.extend(speed.map(|speed| (SPEED.to_owned(), speed.label())));
    shared.encode()
}

/// A link that was opened.
pub struct OpenedLink {
    /// The run, paused at its moment.
    pub player: Player,
    /// Where it did not come out as it was shared, and the engine that shared it.
    pub divergence: Option<(Departure, String)>,
    /// What was shown of it.
    pub view_request: ViewRequest,
}

/// The view of a run that a link or the address of a figure asks for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewRequest {
    /// The link's words about panel, selection and mode.
    pub params: BTreeMap<String, String>,
    /// The lanes of its race.
    pub lanes: Option<Vec<LaneChoice>>,
    /// The parts of a figure; `None` on the playground.
    pub embed: Option<EmbedLayout>,
}

/// Opens the run that a fragment describes, with its race, its stops and its speed.
///
/// # Errors
/// Why the link cannot be opened, in words.
pub fn read(fragment: &str) -> Result<OpenedLink, String> {
    let mut shared = RunLink::decode(fragment).map_err(|error| error.to_string())?;
    let link = &mut shared.link;
    let params = std::mem::take(&mut link.view);
    let lanes = std::mem::take(&mut link.lanes);
    let mut sets = std::mem::take(&mut link.lane_sets).into_iter();
    let mut player = Player::open(shared)?;
    player.set_playing(false);
    let choice = |policies| LaneChoice::new(policies, sets.next().unwrap_or_default());
    let lanes: Option<Vec<_>> = (!lanes.is_empty()).then(|| lanes.into_iter().map(choice).collect());
    if let Some(lanes) = &lanes {
        player.begin_race(lanes).map_err(|refused| refused.to_string())?;
    }
    for sentence in params.iter().filter(|(key, _)| key.starts_with(STOP)).map(|(_, sentence)| sentence) {
        // One that this version does not understand stops nothing.
        let _ = player.stop_when(sentence);
    }
    if let Some(speed) = params.get(SPEED).and_then(|word| Speed::from_label(word)) {
        player.set_speed(speed);
    }
    let divergence = player.take_divergence();
    Ok(OpenedLink { player, divergence, view_request: ViewRequest { params, lanes, embed: None } })
}
