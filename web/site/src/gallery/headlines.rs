//! The headlines that the playground (the simulator's page) shows for built-in scenarios while its
//! wasm module loads. `static/loader/waiting.js` reads them.

use anyhow::{Context as _, Error, Result};
use std::collections::BTreeMap;
use switchyard::builtin::{self, TITLES};
use switchyard::race::settings_from_protocols;
use switchyard::subject::PictureKind;
use switchyard::world::World;
use switchyard_picture::text::{Lang, Text, scenario_headline};

/// Returns each scenario's headline by key, followed by the main button's label if that button
/// crashes the leader.
pub fn by_scenario_key(lang: Lang) -> Result<BTreeMap<&'static str, Vec<&'static str>>> {
    let entry = |key: &'static str| {
        let config = builtin::config(key).with_context(|| format!("there is no scenario {key}"))?;
        let headline =
            scenario_headline(lang, key).with_context(|| format!("{key} has no headline"))?;
        let view = World::from_config(&config).map_err(Error::msg)?.view();
        // The cluster's control nodes are shown unless the scenario has a picture of its own topic,
        // or compares consensus protocols.
        let shows_control_nodes = view.control.len() > 1
            && PictureKind::from_scenario(&config.scenario) == PictureKind::Cluster
            && settings_from_protocols(&config.scenario).is_empty();
        Ok((
            key,
            [headline]
                .into_iter()
                .chain(shows_control_nodes.then(|| lang.translate(Text::CrashLeaderButton)))
                .collect(),
        ))
    };
    TITLES.iter().map(|(key, _)| entry(key)).collect()
}
