//! What the playground says of each built-in scenario before its program is there. `static/loader/waiting.js` reads it.

use anyhow::{Context as _, Error, Result};
use std::collections::BTreeMap;
use switchyard::builtin::{self, TITLES};
use switchyard::race::of_protocols;
use switchyard::world::World;
use switchyard_picture::subject::Picture;
use switchyard_picture::text::{Lang, Text, scenario_headline};

/// By its key: the headline, and the words of the main button where that crashes the leader.
pub fn all(lang: Lang) -> Result<BTreeMap<&'static str, Vec<&'static str>>> {
    let of = |key: &'static str| {
        let scenario = builtin::scenario(key).with_context(|| format!("there is no scenario {key}"))?;
        let headline = scenario_headline(lang, key).with_context(|| format!("{key} has no headline"))?;
        let view = World::new(&scenario).map_err(Error::msg)?.view();
        let has_ring = view.control.len() > 1 && Picture::of(&scenario).is_none() && of_protocols(&scenario).is_empty();
        Ok((key, [headline].into_iter().chain(has_ring.then(|| lang.translate(Text::LeadCrash))).collect()))
    };
    TITLES.iter().map(|(key, _)| of(key)).collect()
}
