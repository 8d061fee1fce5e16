//! Opens the runs of a figure that the small program leaves to the playground: variants and races.

use super::variants::{Variant, Variants};
use super::{EmbedOptions, open_at_start};
use crate::player::Player;
use crate::race::{LANES_MAX, LANES_MIN, LaneChoice};
use crate::share::{self, ViewRequest};
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::hint::truncate_for_message;
use switchyard_api::link::{self, RunLink};
use switchyard_api::scenario::{Scenario, override_pairs};
use switchyard_text::{Message, message};

/// The entry points of variants and races.
pub(crate) struct VariantsTable {
    pub(super) parse: fn(Parameters, Option<Time>) -> Result<Variants, Message>,
    pub(super) open: fn(&EmbedOptions, &Variants, usize) -> Result<OpenedRun, Message>,
    pub(super) begin_race: fn(&mut Player) -> Result<Vec<LaneChoice>, Message>,
}

type Parameters = Vec<(&'static str, String)>;
type OpenedRun = (Player, ViewRequest);

pub(crate) static VARIANTS: VariantsTable =
    VariantsTable { parse: Variants::parse, open: open_variant, begin_race: begin_declared_race };

impl EmbedOptions {
    /// Returns the scenario of each of `variants`.
    ///
    /// # Errors
    /// Returns an error if one of them is invalid, or if none has the metric of a readout.
    pub fn variant_scenarios(&self, variants: &Variants) -> Result<Vec<Scenario>, Message> {
        let base = match self.run_link()? {
            Some(link) => link.to_scenario(),
            None => self.scenario()?,
        };
        let mut scenarios = Vec::new();
        for variant in variants.list() {
            scenarios.push(self.override_scenario(&base, variant)?);
        }

        for readout in variants.readouts() {
            // A knob may add the node or the part that the metric is about.
            if scenarios.iter().skip(1).all(|scenario| readout.check(scenario).is_err()) {
                readout.check(&scenarios[0])?;
            }
        }
        Ok(scenarios)
    }

    fn run_link(&self) -> Result<Option<RunLink>, Message> {
        if !link::is_link(&self.scenario) {
            return Ok(None);
        }
        RunLink::decode(&self.scenario).map(Some).map_err(|error| error.0)
    }

    /// Returns `base`, the figure's scenario, with the overrides of `variant`.
    fn override_scenario(&self, base: &Scenario, variant: &Variant) -> Result<Scenario, Message> {
        if variant.overrides.is_empty() {
            return Ok(base.clone());
        }

        // `switchyard run --set` changes the text, in which defaults are not yet filled in.
        let overrides = override_pairs(&variant.overrides);
        let text = self.scenario_text();
        let changed = match builtin::SCENARIOS.iter().find(|(key, _)| *key == text) {
            Some((_, text)) => Scenario::parse_with(text, &overrides),
            None if link::is_link(&self.scenario) => base.with(&overrides),
            None => Scenario::parse_with(text, &overrides),
        };

        changed.map_err(|error| {
            let error = Message::from_error(error);
            match truncate_for_message(&variant.value) {
                value if value.is_empty() || variant.sentence.is_some() => {
                    message!("set: {error}", "set：{error}")
                }
                value => message!("with the value {value:?}: {error}", "取值“{value}”时：{error}"),
            }
        })
    }
}

/// Opens the variant at `index`, after checking all of `variants`.
fn open_variant(
    options: &EmbedOptions,
    variants: &Variants,
    index: usize,
) -> Result<OpenedRun, Message> {
    let scenario = options.variant_scenarios(variants)?.swap_remove(index);
    let variant = &variants.list()[index];
    let base_link = options.run_link()?;

    let is_race =
        options.layout.race || base_link.as_ref().is_some_and(|link| !link.lanes.is_empty());
    if is_race && !variants.readouts().is_empty() {
        return Err(message!(
            "a race has a table of its lanes' numbers, so it takes neither show nor a quoted metric",
            "策略比较自带各条赛道的数字表，不能使用 show，也不能引用指标"
        ));
    }
    if base_link.is_none() && variant.at.is_none() {
        return Ok((open_at_start(scenario)?, ViewRequest::default()));
    }

    let mut link = variant.link(scenario);
    if let Some(base) = base_link {
        if variant.at.is_none() {
            link.at = base.at;
        }
        if variant.from.is_none() {
            // The link's selection belongs to the run before its settings were replaced.
            link.view = base.view;
            link.view.retain(|key, _| share::is_playback_param(key));
        }
        link.lanes = base.lanes;
        link.lane_sets = base.lane_sets;
    }
    let opened = share::open_run_link(link)?;
    Ok((opened.player, opened.view_request))
}

/// Begins the race that the scenario of `player` declares, and returns its lanes.
fn begin_declared_race(player: &mut Player) -> Result<Vec<LaneChoice>, Message> {
    let choices = LaneChoice::declared_in(player.session().borrow().scenario());
    if !(LANES_MIN..=LANES_MAX).contains(&choices.len()) {
        return Err(message!(
            "the view race needs {LANES_MIN} to {LANES_MAX} lanes in the scenario, such as lanes: [queue=fcfs, queue=sjf]",
            "race 视图要求场景中有 {LANES_MIN} 至 {LANES_MAX} 条赛道，例如 lanes: [queue=fcfs, queue=sjf]"
        ));
    }
    player.begin_race(&choices).map_err(Message::from_error)?;
    Ok(choices)
}
