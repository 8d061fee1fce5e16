//! The sources of scenarios: built in, typed, or opened from a file.
//!
//! Reading happens before anything of the running simulation is touched; what cannot be read is a [`OpenError`] with its
//! place.

use crate::text::{GROUPS, Lang, Text, TranslateError as _, scenario_group};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use switchyard::builtin::{self, TITLES};
use switchyard::exercise::Assignment;
use switchyard::import::Format;
use switchyard::import::table::ColumnMap;
use switchyard::scenario::{RunConfig, Scenario, ScenarioError};
use switchyard::{cost, import, link, script};

/// Why a text or a file is not a scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenError {
    /// What is wrong and what was expected.
    pub message: String,
    /// What it is about, such as `policies.queue`; may be empty.
    pub path: String,
    /// Line and column, counted from 1, when it has a place.
    pub place: Option<(u32, u32)>,
    /// True when `path` is known to be a field of a scenario, and not of another format.
    pub is_field: bool,
}

impl From<String> for OpenError {
    fn from(message: String) -> Self {
        Self { message, ..Self::default() }
    }
}

impl From<ScenarioError> for OpenError {
    fn from(error: ScenarioError) -> Self {
        let place = (error.line > 0).then_some((error.line, error.column));
        Self { message: error.message, path: error.path, place, is_field: false }
    }
}

/// The key and the title of every built-in scenario, the default first.
pub fn builtins() -> impl Iterator<Item = (&'static str, &'static str)> {
    TITLES.iter().copied()
}

/// The built-in scenario at `place`, or the default.
pub fn builtin(place: usize) -> Option<Scenario> {
    builtin::scenario(TITLES.get(place).or(TITLES.first())?.0)
}

/// The place of this scenario among the built-in ones, when it is one of them, unchanged.
pub fn index_of(scenario: &Scenario) -> Option<usize> {
    let key = builtin::origin_of(scenario)?;
    TITLES.iter().position(|(known, _)| *known == key)
}

/// The built-in scenario that follows one in the chooser.
pub fn next_builtin(index: usize) -> Option<usize> {
    let of_group = |group| builtins().enumerate().filter(move |(_, (key, _))| scenario_group(key) == group);
    GROUPS.into_iter().flat_map(of_group).map(|(index, _)| index).skip_while(|other| *other != index).nth(1)
}

/// How many workers this scenario has, where the page can count them.
pub fn workers_of(scenario: &Scenario) -> Option<u16> {
    u16::try_from(cost::worker_count(scenario)).ok()
}

/// How many workers this scenario has, when it is the default one with that many.
pub fn default_worker_count(scenario: &Scenario) -> Option<u16> {
    let workers = workers_of(scenario)?;
    let default = builtin(0)?;
    (default.title == scenario.title && (default == *scenario || cost::scaled(&default, workers) == *scenario))
        .then_some(workers)
}

/// Reads a scenario as a person writes it.
///
/// # Errors
/// The first thing that is wrong.
pub fn parse(text: &str) -> Result<RunConfig, OpenError> {
    Ok(RunConfig::parse(text)?)
}

pub use switchyard::import::Contents;

/// What came of reading a file.
pub type OpenResult = Result<Contents, OpenError>;

/// Reads a file in any format that the core knows; with `columns`, as a table. Only the worker calls it, so that the page is
/// without the importers.
///
/// # Errors
/// The first thing that is wrong.
pub fn open(name: &str, bytes: &[u8], columns: Option<&ColumnMap>) -> OpenResult {
    let is_table = || import::Incoming::new(bytes).is_ok_and(|file| file.log(None, name) == Some(Format::Csv));
    Ok(if columns.is_some() || is_table() {
        import::open_mapped(name, bytes, columns.unwrap_or(&ColumnMap::default()))?
    } else {
        import::open(name, bytes)?.into()
    })
}

/// The same for the files whose readers the page has anyway: a scenario, and a short table, as it may be pasted.
pub fn open_light(name: &str, bytes: &[u8], columns: Option<&ColumnMap>) -> Option<OpenResult> {
    /// It is read in a few frames.
    const TABLE_MAX: usize = 100_000;
    let text = import::text(bytes).ok()?;
    match columns.map_or_else(|| import::format_of(name, &text), |_| Some(Format::Csv))? {
        Format::Scenario => {
            let parsed = parse(&text).map_err(|refusal| OpenError { is_field: true, ..refusal });
            Some(parsed.map(|config| Contents { config, ignored: Vec::new() }))
        }
        Format::Csv if bytes.len() <= TABLE_MAX => {
            let imported = import::open_mapped(name, bytes, columns.unwrap_or(&ColumnMap::default()));
            Some(imported.map_err(OpenError::from))
        }
        _ => None,
    }
}

/// The text of a file that holds a link, in whatever encoding it was saved.
pub fn link_in(bytes: &[u8]) -> Option<Cow<'_, str>> {
    import::text(bytes).ok().filter(|text| link::is_link(text.trim()))
}

/// Reads a link, an exercise or a scenario and drops the result, to learn whether that takes the interpreter of scripts.
pub fn probe_for_script(text: &str) {
    if link::is_link(text.trim()) {
        drop(link::RunLink::decode(text))
    } else if text.contains(script::KEY) {
        drop((Assignment::parse(text), RunConfig::parse(text)))
    }
}

/// An error with its place, in words.
pub fn describe_error(lang: Lang, refusal: &OpenError) -> String {
    let place = match refusal.place {
        Some((line, column)) => lang.fill(Text::AtPlace, &[&line.to_string(), &column.to_string()]),
        None => String::new(),
    };
    let parts = [place, refusal.path.clone(), lang.translate_error(&refusal.message)];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(": ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player;

    #[test]
    fn every_built_in_scenario_begins_and_has_its_title() {
        for (place, (key, title)) in builtins().enumerate() {
            let scenario = builtin(place).unwrap();
            assert_eq!(scenario.title, title, "{key}");
            assert_eq!(index_of(&scenario), Some(place), "{key}");
            assert!(player::Player::new(scenario).is_ok(), "{key}");
        }
    }

    #[test]
    fn the_page_reads_scenarios_and_short_tables_as_the_worker_does() {
        let long = format!("arrival,length\n{}", "1,2\n".repeat(30_000));
        let files = [
            ("a.yaml", "{version: 1, nodes: [{}]}", true),
            ("a.txt", "arrival length\n1 2\n", true),
            ("a.csv", "arrival,length\n1,x\n", true),
            ("a.csv", &long, false),
            ("a.yaml", "services: {web: {image: nginx}}", false),
            ("a.dot", "digraph { a -> b }", false),
        ];
        for (name, text, is_light) in files {
            let expected = is_light.then(|| open(name, text.as_bytes(), None));
            assert_eq!(open_light(name, text.as_bytes(), None), expected, "{name}");
        }
        let refusal = open_light("a.yaml", b"{version: 1, nodes: 3}", None).unwrap().unwrap_err();
        assert!(refusal.is_field, "{refusal:?}");
        assert!(refusal.path == "nodes", "{refusal:?}");
    }
}
