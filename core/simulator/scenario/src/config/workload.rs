//! Access to a workload source together with its additions (the scenario keys that `Source` has no
//! field for). The two are stored in parallel lists.

use crate::{RunConfig, Source, SourceAdditions};

impl RunConfig {
    /// Returns each source with its additions.
    pub fn sources(&self) -> impl ExactSizeIterator<Item = (&Source, &SourceAdditions)> {
        let sources = self.scenario.workload.iter().enumerate();
        sources.map(|(index, source)| (source, self.additions.source(index)))
    }

    /// Appends `source` with its `additions`.
    pub fn push_source(&mut self, source: Source, additions: SourceAdditions) {
        self.edit_workload(|config| {
            config.additions.workload.insert(config.scenario.workload.len(), additions);
            config.scenario.workload.push(source);
        });
    }

    /// Removes the source at `index`, and returns it with its additions.
    ///
    /// ```
    /// # mod switchyard { pub use switchyard_scenario as scenario; }
    /// # use switchyard::scenario::RunConfig;
    /// let mut config = RunConfig::parse("{version: 1, until: 1m, nodes: [{}], workload: [
    ///     {class: web, think: 1s, service: 1s, patience: 5s},
    ///     {class: mail, think: 9s, service: 2s}]}")?;
    /// // Move `web` to the end.
    /// let (source, additions) = config.remove_source(0);
    /// config.push_source(source, additions);
    /// assert!(config.additions.source(1).patience.is_some());
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    ///
    /// # Panics
    /// Panics if there is no source at `index`.
    pub fn remove_source(&mut self, index: usize) -> (Source, SourceAdditions) {
        self.edit_workload(|config| {
            (config.scenario.workload.remove(index), config.additions.workload.remove(index))
        })
    }

    /// Calls `edit` with the source at `index` and its additions. The two stay together, however
    /// much they change. Where both have `arrivals`, `calls` or `service`, the additions take
    /// precedence.
    ///
    /// # Panics
    /// Panics if there is no source at `index`.
    pub fn edit_source<T>(
        &mut self,
        index: usize,
        edit: impl FnOnce(&mut Source, &mut SourceAdditions) -> T,
    ) -> T {
        self.edit_workload(|config| {
            edit(&mut config.scenario.workload[index], &mut config.additions.workload[index])
        })
    }

    /// Makes each entry of the additions belong to the source at its index, its owner.
    pub(crate) fn join_sources(&mut self) {
        for (source, added) in self.scenario.workload.iter_mut().zip(&self.additions.workload) {
            added.apply_to(source, self.scenario.until);
        }
        self.additions.record_owners(&self.scenario);
    }

    /// Calls `edit` while every source has an entry in the additions.
    fn edit_workload<T>(&mut self, edit: impl FnOnce(&mut Self) -> T) -> T {
        let was_in_step = self.additions.check_owners(&self.scenario).is_ok();
        self.additions.source_mut(self.scenario.workload.len().saturating_sub(1));
        let result = edit(self);
        self.additions.trim();
        // An earlier mismatch between the two lists must remain visible to `check`.
        if was_in_step {
            self.join_sources();
        }
        result
    }
}
