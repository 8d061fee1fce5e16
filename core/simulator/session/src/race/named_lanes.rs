//! Races whose lanes are given as values instead of as overrides in text. A race runs one workload
//! under several configurations, its lanes.

use super::setting::{check_seeds, keep_compared_policies};
use super::{Race, RaceError, Setting, settings_from_policies};
use switchyard_scenario::{Policies, Scenario};

impl Race {
    /// Creates a race with a lane for each pair of a name and the policies that replace those of
    /// `base`. Unlike a [`Setting`] (a named list of text overrides), a lane can have a [custom
    /// policy](switchyard_base::policy::Policy::custom).
    ///
    /// ```
    /// # mod switchyard {
    /// #     pub use {switchyard_policies::queue, switchyard_scenario as scenario};
    /// #     pub use switchyard_session::race;
    /// # }
    /// use switchyard::scenario::{Policies, RunConfig};
    /// use switchyard::{queue::QueuePolicy, race::Race};
    ///
    /// let config = RunConfig::parse(
    ///     "{version: 1, nodes: [{}], workload: [{tasks: [{work: 8s}, {work: 2s}]}]}",
    /// )?;
    /// let before = config.scenario.policies.clone();
    /// let after = Policies { queue: QueuePolicy::new("sjf").unwrap(), ..before.clone() };
    /// let mut race = Race::from_policies(&config, &[("before", before), ("after", after)], 1)?;
    /// while !race.advance(10_000)? {}
    /// assert_eq!(race.table().lanes[0].mean("wait_mean"), Some(4.0));
    /// assert_eq!(race.table().lanes[1].mean("wait_mean"), Some(1.0));
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Errors
    /// Returns an error if the lanes or seeds are invalid, as for [`Race::from_config`].
    pub fn from_policies(
        base: &Scenario,
        lanes: &[(&str, Policies)],
        seeds: u32,
    ) -> Result<Self, RaceError> {
        check_seeds(seeds)?;
        let (unchanged, policies): (Vec<_>, Vec<_>) = lanes
            .iter()
            .cloned()
            .map(|(name, policies)| (Setting { name: name.to_owned(), sets: Vec::new() }, policies))
            .unzip();
        let mut lanes = super::lanes(base, &unchanged)?;
        for ((lane, setting), policies) in
            lanes.iter_mut().zip(settings_from_policies(&policies)).zip(policies)
        {
            // The overrides in `sets` only describe the lane. Applying them would fail for a custom
            // policy.
            lane.setting.sets = setting.sets;
            lane.scenario.policies = policies;
        }
        // The scenario's scripted inputs must not replace a policy under comparison.
        keep_compared_policies(&mut lanes);
        Self::start(lanes, seeds)
    }
}
