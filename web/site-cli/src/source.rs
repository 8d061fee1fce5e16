//! Loads a run from a file in any supported format, a built-in scenario or a shared link.

use anyhow::{Context as _, Result, bail};
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use switchyard_api::clock::Time;
use switchyard_api::scenario::{Scenario, Step, TEXT_LIMIT};
use switchyard_api::{builtin, hint, import, link};

/// A loaded scenario. A link also supplies manual inputs and a time.
pub struct RunSource {
    pub scenario: Scenario,
    /// The user's timed actions, such as crashing a node.
    pub inputs: Vec<Step>,
    /// The simulated time at which the link was shared.
    pub at: Option<Time>,
    /// Notes on the parts of the file that the import ignored.
    pub notes: Vec<String>,
}

/// Loads the run named by `source`: a link, a file path or the key of a built-in scenario.
pub fn load_run(source: &str) -> Result<RunSource> {
    let from_scenario =
        |scenario| RunSource { scenario, inputs: Vec::new(), at: None, notes: Vec::new() };
    if link::is_link(source) {
        let link = link::RunLink::decode(source)?;
        return Ok(RunSource {
            inputs: link.inputs().to_vec(),
            at: Some(link.at),
            ..from_scenario(link.scenario)
        });
    }

    let file = Path::new(source);
    if !file.exists() {
        let Some(scenario) = builtin::scenario(source) else {
            let keys: Vec<_> = builtin::SCENARIOS.iter().map(|(key, _)| *key).collect();
            let hint = hint::spelling_hint(source, &keys);
            bail!("there is no file {source:?}, and no built-in scenario of that name{hint}");
        };
        return Ok(from_scenario(scenario));
    }

    let size = fs::metadata(file).with_context(|| format!("{source} cannot be read"))?.len();
    if size > TEXT_LIMIT as u64 {
        bail!(
            "{source} has {} MB: expected at most {} MB",
            size.div_ceil(1_000_000),
            TEXT_LIMIT / 1_000_000
        );
    }

    let mut bytes = Vec::new();
    let opened = File::open(file).with_context(|| format!("{source} cannot be opened"))?;
    opened
        .take(TEXT_LIMIT as u64)
        .read_to_end(&mut bytes)
        .with_context(|| format!("{source} cannot be read"))?;
    let imported = import::open_with_loader(None, source, &bytes, &|_| None)
        .with_context(|| source.to_owned())?;
    Ok(RunSource { notes: imported.ignored, ..from_scenario(imported.scenario) })
}
