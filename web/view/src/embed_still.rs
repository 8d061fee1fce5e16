//! The still of an embedded figure, drawn from the same attributes as the live one.

use crate::budget::{BATCH_STEPS, Budget, WAIT_STEPS};
use crate::embed::EmbedOptions;
use crate::panel::Tab;
use crate::player::Player;
use crate::still::{self, ColourScheme, FigureKind, FigureOptions, StepChoice};
use crate::story::Story;
use crate::text::Lang;
use crate::theme::Theme;
use serde::{Deserialize, Serialize};
use switchyard_api::clock::Time;
use switchyard_api::exercise::beat;
use switchyard_api::link;
use switchyard_api::session::Session;
use switchyard_text::{message, with_language};

/// The number of simulation steps within which a still's moment must come, in all lanes together.
const STEPS_MAX: u64 = 10 * WAIT_STEPS;

/// A request to the worker for the still of an embedded figure. `static/teach/stills.js` sends it
/// too.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EmbeddedStillRequest {
    /// The figure's attributes, as [`EmbedOptions::params`] returns them. The content of a file
    /// stands in the place of its address, and that of a built-in story in the place of its key.
    pub attributes: Vec<(String, String)>,
    /// The steps of a story, as [`StepChoice::parse`] reads them.
    pub step: String,
    /// The tag of the language of errors, and of a figure that names none.
    pub lang: String,
}

impl EmbeddedStillRequest {
    /// Renders the still as SVG.
    ///
    /// # Errors
    /// Returns an error if an attribute is invalid, or if [`draw_embedded`] does.
    pub fn render(&self) -> Result<String, String> {
        let lang = Lang::from_tag(&self.lang);
        with_language(lang, || {
            let options = EmbedOptions::read(|name| {
                self.attributes.iter().find(|(key, _)| key == name).map(|(_, value)| value.clone())
            })?;
            draw_embedded(&options, StepChoice::parse(&self.step)?, lang)
        })
    }
}

/// Renders the still of the figure with these `options`: a run, the lanes of a race, or the `steps`
/// of a story. It is in `lang` unless the options name a language.
///
/// # Errors
/// Returns an error if the figure cannot be opened or shows no run, or if its moment is too far
/// away.
pub fn draw_embedded(
    options: &EmbedOptions,
    steps: StepChoice,
    lang: Lang,
) -> Result<String, String> {
    let is_game = options.exercise.as_ref().is_some_and(|key| beat::index_of(key).is_some());
    if is_game || options.raft.is_some() {
        return Err(message!(
            "this figure shows no run, so it has no still image",
            "此图不显示运行，因此没有静态图"
        )
        .into());
    }

    let is_dark = options.theme == Some(Theme::Dark);
    let appearance = FigureOptions {
        kind: FigureKind::TopicPicture,
        lang: options.lang.unwrap_or(lang),
        colour_scheme: if is_dark { ColourScheme::Dark } else { ColourScheme::Light },
        ..FigureOptions::default()
    };
    if let Some(text) = &options.story {
        return still::draw_story(Story::parse(text)?, steps, &appearance);
    }
    if steps != StepChoice::One(1) {
        return Err(message!("only a story has steps to draw", "只有故事才有可供绘制的步骤").into());
    }

    let (mut player, view) = options.open()?;
    let layout = view.embed.unwrap_or(options.layout);
    let panel = layout.panel.map(Tab::still);
    let request = FigureOptions {
        kind: layout.figure_kind(),
        // The cluster would only stand in for a panel that has no still.
        panel: panel.filter(|kind| layout.stage && *kind != FigureKind::Stage),
        main_only: layout.main_only,
        hidden: layout.hidden,
        ..appearance
    };

    player.set_playing(false);
    let at = moment(options, &mut player);
    seek(&mut player, at)?;
    Ok(match &view.lanes {
        Some(choices) => still::draw_race(&mut player, choices, at, &request),
        None => still::draw(&mut player, at, &request),
    })
}

/// Returns the time that the still shows: the one that the author chose, or else the end, which
/// says more on paper than an empty start. A long run and an exercise are shown as they open.
fn moment(options: &EmbedOptions, player: &mut Player) -> Time {
    let opening = player.target_time();
    let first_step = options.variants.as_ref().and_then(|variants| variants.list()[0].at);
    if let Some(at) = options.at.or(first_step) {
        return at;
    }
    if options.exercise.is_some() || link::is_link(&options.scenario) && opening > Time::ZERO {
        return opening;
    }

    let run = player.frame();
    let mut budget = Budget::wait();
    let mut end = Time::ZERO;
    for frame in run.lane_frames().iter().chain([&run]) {
        let Ok(mut session) = Session::new(frame.session().to_scenario()) else { return opening };
        if !budget.advance(&mut session, Time::NEVER) {
            return opening;
        }
        end = end.max(session.now());
    }
    end
}

/// Brings the run and its lanes to `at`, unless that takes more than [`STEPS_MAX`].
fn seek(player: &mut Player, at: Time) -> Result<(), String> {
    let mut batches_left = STEPS_MAX / BATCH_STEPS;
    player.seek_gradually(at);
    let has_arrived = player.catch_up(|| {
        batches_left = batches_left.saturating_sub(1);
        batches_left == 0
    });
    if has_arrived {
        return Ok(());
    }
    Err(message!(
        "the figure's moment is more than {STEPS_MAX} steps away: choose an earlier one with at",
        "此图的时刻在 {STEPS_MAX} 步之外：请用 at 选择更早的时刻"
    )
    .into())
}

#[cfg(test)]
mod tests;
