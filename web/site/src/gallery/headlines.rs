//! The headlines that the playground (the simulator's page) shows for built-in scenarios while its
//! wasm module loads. `static/loader/waiting.js` reads them.

use crate::poster;
use anyhow::{Context as _, Error, Result};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use switchyard_api::builtin::{self, TITLES};
use switchyard_api::race::settings_from_protocols;
use switchyard_api::scenario::model::Model;
use switchyard_api::subject::PictureKind;
use switchyard_api::world::World;
use switchyard_view::library::{OPENING_KEY, builtin_index, is_introduction};
use switchyard_view::text::{Lang, Text, scenario_headline};
use switchyard_view::wording::sandbox::send_label;

/// Returns the key of the opening scenario, the sizes of its posters, and each scenario's headline
/// with the test IDs and labels of its buttons.
pub fn to_json(lang: Lang) -> Result<Value> {
    let entry = |key: &'static str| {
        let scenario =
            builtin::scenario(key).with_context(|| format!("there is no scenario {key}"))?;
        let headline =
            scenario_headline(lang, key).with_context(|| format!("{key} has no headline"))?;
        let view = World::new(&scenario).map_err(Error::msg)?.view();
        // The cluster's control nodes are shown unless the scenario has a picture of its own topic,
        // or compares consensus protocols.
        let shows_control_nodes = view.control.len() > 1
            && PictureKind::from_model(&Model::new(&scenario)) == PictureKind::Cluster
            && settings_from_protocols(&scenario).is_empty();
        let mut buttons = Vec::new();
        if shows_control_nodes {
            buttons.push(["send-task", lang.translate(send_label(&Model::new(&scenario)))]);
            buttons.push(["lead-do", lang.translate(Text::CrashLeaderButton)]);
        }
        let has_links = !builtin_index(key).is_some_and(is_introduction);
        Ok((key, json!({ "headline": headline, "buttons": buttons, "hasLinks": has_links })))
    };
    let scenarios = TITLES.iter().map(|(key, _)| entry(key)).collect::<Result<BTreeMap<_, _>>>()?;
    let sizes: Vec<_> = poster::sizes().collect();
    Ok(json!({ "opening": OPENING_KEY, "posterSizes": sizes, "scenarios": scenarios }))
}
