//! Saved runs in the browser's storage: those saved under a name, and the autosaved state of a
//! closed tab.
//!
//! A run is stored as the text of a link ([`switchyard_api::link`]): the scenario, the branches
//! (alternative timelines) with their inputs, the time, the view and hashes. A [`SavedRun`] stored
//! with it describes the run without decoding it. Anything read from browser storage or a file is
//! untrusted and is validated like any link.
//!
//! A tab autosaves only after a manual change, since a user who just follows a link or watches has
//! nothing to lose. It saves under its own ID, half a second after a change and every few seconds
//! during playback. It also holds a lock named after that ID, so a free lock means that the tab was
//! closed or crashed.
//!
//! The newest autosave of a closed tab is offered once, within a day. It is offered to a page whose
//! URL has no run, or whose URL equals the closed tab's but lacks some of its state (a reload after
//! a crash). The first user action dismisses the offer.
//!
//! A run that is replaced before it was saved is stored like the autosave of a closed tab. The
//! dialog of saved runs lists both kinds as unsaved. Runs of built-in scenarios and the user's own
//! scenarios have separate limits, so that playing never pushes out something that was built.

pub mod tab_locks;
pub mod file;
pub mod import;
pub mod store;

use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use switchyard_api::builtin;
use switchyard_api::clock::Time;
use switchyard_api::jobs::JobSet;
use switchyard_api::jobs::table::format_micros;
use switchyard_api::link::RunLink;
use switchyard_api::order::Sort as _;
use switchyard_api::scenario::Scenario;
use switchyard_api::session::BranchTree;
use switchyard_view::numbers::format_time;
use switchyard_view::text::{Lang, Text, scenario_title};

/// Maximum number of saved runs.
pub const RUNS_MAX: usize = 500;
/// Maximum length of a run's name, in characters.
pub const NAME_MAX: usize = 80;
/// Maximum length of a run's ID, in bytes.
const ID_MAX: usize = 40;
/// Maximum length of a stored scenario title, in characters.
const TITLE_MAX: usize = 200;
/// Maximum number of unsaved runs of built-in scenarios.
pub const CLOSED_TABS_MAX: usize = 5;
/// Maximum number of unsaved runs of the user's own scenarios. These do not expire.
pub const OWN_SCENARIOS_MAX: usize = 100;
/// Time for which an unsaved run of a built-in scenario is kept, in milliseconds.
const CLOSED_TAB_TTL_MS: u64 = 30 * 86_400_000;
/// Time for which a closed tab's autosave is offered, in milliseconds.
const OFFER_TTL_MS: u64 = 86_400_000;

/// The metadata of a stored run, available without decoding its link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SavedRun {
    /// The storage key.
    pub id: String,
    /// The name that the user gave the run.
    pub name: String,
    /// The title of the run's scenario, or the first jobs of a table, which has none.
    pub title: String,
    /// The key of the run's scenario, if it is built in.
    pub builtin: Option<String>,
    /// Time of saving, in milliseconds since the Unix epoch.
    #[serde(rename = "kept_ms")]
    pub saved_at_ms: u64,
    /// The simulated time that was displayed.
    pub at: Time,
    /// The furthest simulated time in any branch.
    pub length: Time,
    /// Number of manual inputs in the displayed branch.
    #[serde(rename = "deeds")]
    pub action_count: usize,
    /// Number of branches.
    pub branches: usize,
    /// Details of the tab if this is an autosave, or `None` for an explicitly saved run.
    #[serde(rename = "left")]
    pub closed_tab: Option<ClosedTab>,
}

/// Details of the browser tab that wrote an autosave.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClosedTab {
    /// The run's address as it appeared in the tab's address bar.
    pub address: String,
    /// Whether `address` encoded the tab's complete state.
    #[serde(rename = "whole")]
    pub is_address_complete: bool,
    /// Whether the autosave was offered and declined.
    pub declined: bool,
}

impl ClosedTab {
    /// Returns whether opening `address` restores the tab's complete state.
    pub fn is_restored_by(&self, address: &str) -> bool {
        self.is_address_complete && !address.is_empty() && self.address == address
    }
}

impl SavedRun {
    /// Creates the metadata for `link`.
    pub fn new(link: &RunLink, id: String, name: &str, now_ms: u64) -> Self {
        let branch_ends = link.tree.branches.iter().map(|branch| branch.known_until);
        Self {
            id,
            name: truncate(name, NAME_MAX),
            title: truncate(&title_of(&link.scenario), TITLE_MAX),
            builtin: builtin_key(link).map(str::to_owned),
            saved_at_ms: now_ms,
            at: link.at,
            length: branch_ends.fold(link.at, Time::max),
            action_count: link.inputs().len(),
            branches: link.tree.branches.len(),
            closed_tab: None,
        }
    }

    /// Parses and validates stored metadata. Returns `None` if it is invalid.
    pub fn parse(text: &str) -> Option<Self> {
        let entry = serde_json::from_str::<Self>(text).ok()?;
        let is_valid = (1..=ID_MAX).contains(&entry.id.len()) && entry.branches > 0;
        is_valid.then(|| Self {
            name: truncate(&entry.name, NAME_MAX),
            title: truncate(&entry.title, TITLE_MAX),
            ..entry
        })
    }

    /// Returns the JSON that is written to browser storage.
    pub fn serialise(&self) -> String {
        serde_json::to_string(self).expect("an entry has text keys and whole numbers")
    }

    /// Returns whether the run's scenario has `title`, as far as titles are stored.
    fn has_title(&self, title: &str) -> bool {
        self.title == truncate(title, TITLE_MAX)
    }

    /// Returns the scenario's title in `lang`.
    pub fn localised_title(&self, lang: Lang) -> String {
        let builtin_title = self.builtin.as_deref().and_then(|key| scenario_title(lang, key));
        match builtin_title.unwrap_or(&self.title) {
            "" => lang.translate(Text::CustomScenario).to_owned(),
            title => title.to_owned(),
        }
    }

    /// Returns the parts of a one-line summary: the time, length, branch count and number of manual
    /// inputs.
    pub fn describe(&self, lang: Lang) -> Vec<String> {
        let mut parts = vec![lang.translate_with(Text::SavedAt, &[&format_time(self.at)])];
        if self.length > self.at {
            parts.push(
                lang.translate_with(Text::BranchSimulatedUntil, &[&format_time(self.length)]),
            );
        }
        if self.branches > 1 {
            parts.push(lang.translate_with(Text::SavedBranches, &[&self.branches.to_string()]));
        }
        parts.push(match self.action_count {
            0 => lang.translate(Text::BranchNoActions).to_owned(),
            action_count => {
                lang.translate_count(action_count as u64, Text::SavedActionsOne, Text::SavedActions)
            }
        });
        parts
    }
}

/// Returns a new ID made of a timestamp, so that IDs sort by creation time, and `random`, a number
/// from 0 to 1.
pub fn fresh_id(now_ms: u64, random: f64) -> String {
    format!("{now_ms:013}-{:08x}", (random * f64::from(u32::MAX)) as u32)
}

/// Returns `requested`, with a number appended if a saved run already has that name.
pub fn unique_name(requested: &str, existing: &[SavedRun]) -> String {
    // Leave space for a blank and a number of up to five digits.
    let requested = truncate(requested.trim(), NAME_MAX - 6);
    let is_free = |name: &String| {
        !existing.iter().any(|entry| entry.closed_tab.is_none() && entry.name == *name)
    };
    // `Run 2` is followed by `Run 3`.
    let (stem, first) = match requested
        .rsplit_once(' ')
        .and_then(|(stem, last)| Some((stem, last.parse::<u32>().ok()?)))
    {
        Some((stem, number)) if number > 1 && number < 10_000 => (stem, number + 1),
        _ => (requested.as_str(), 2),
    };
    let numbered = (first..).map(|number| format!("{stem} {number}")).take(RUNS_MAX + 1);
    [requested.clone()]
        .into_iter()
        .chain(numbered)
        .find(is_free)
        .unwrap_or_else(|| requested.clone())
}

/// Returns whether the run has state that cannot be found elsewhere: manual changes, a custom
/// scenario or lanes (sets of policies that are compared side by side).
pub fn has_user_changes(link: &RunLink) -> bool {
    let is_untouched =
        link.tree.branches.len() == 1 && link.tree == BranchTree::single_branch(Vec::new());
    !is_untouched || !link.lanes.is_empty() || builtin_key(link).is_none()
}

/// Returns the title of `scenario`. A table of jobs is named after its first rows, such as
/// `P1 (0, 8), P2 (1, 4)`.
fn title_of(scenario: &Scenario) -> String {
    const NAMED_JOBS_MAX: usize = 4;
    if !JobSet::is_table_run(scenario) {
        return scenario.title.clone();
    }

    let tasks = &scenario.workload[0].tasks;
    let mut parts = Vec::new();
    for task in tasks.iter().take(NAMED_JOBS_MAX) {
        let name = task.name.as_deref().unwrap_or_default();
        let [arrival, burst] = [task.arrival.0, task.work.0].map(format_micros);
        parts.push(format!("{name} ({arrival}, {burst})"));
    }
    if tasks.len() > NAMED_JOBS_MAX {
        parts.push("…".to_owned());
    }
    parts.join(", ")
}

/// Returns the key of the run's scenario if it is built in. One with the user's comments is not.
fn builtin_key(run_link: &RunLink) -> Option<&'static str> {
    if run_link.source.is_some() { None } else { builtin::key_of(&run_link.scenario) }
}

/// The result of looking for autosaves of closed tabs.
#[derive(Debug, PartialEq, Eq)]
pub enum Recovery {
    /// No autosave is relevant.
    Nothing,
    /// An autosave to offer to the user.
    Offer(SavedRun),
    /// The page's URL already restores the complete state of the closed tab with this ID.
    AlreadyRestored(String),
}

/// Returns the recovery for a page opened at `address`, and the IDs of autosaves that exceed the
/// age or count limit. `open_tabs` holds the IDs of tabs that are still open.
///
/// If the page's query string names an exercise or a scenario, `requested_title` is its title, and
/// no other run is offered.
pub fn find_closed_tabs(
    entries: &[SavedRun],
    open_tabs: &BTreeSet<String>,
    address: &str,
    requested_title: Option<&str>,
    now_ms: u64,
) -> (Recovery, Vec<String>) {
    let mut closed: Vec<(&SavedRun, &ClosedTab)> = entries
        .iter()
        .filter(|entry| !open_tabs.contains(&entry.id))
        .filter_map(|entry| Some((entry, entry.closed_tab.as_ref()?)))
        .collect();
    closed.order_by_key(|(entry, _)| std::cmp::Reverse(entry.saved_at_ms));

    let age = |entry: &SavedRun| now_ms.saturating_sub(entry.saved_at_ms);
    let mut expired = Vec::new();
    let (mut builtin_count, mut own_count) = (0, 0);
    closed.retain(|(entry, _)| {
        let is_kept = if entry.builtin.is_some() {
            builtin_count += 1;
            builtin_count <= CLOSED_TABS_MAX && age(entry) <= CLOSED_TAB_TTL_MS
        } else {
            own_count += 1;
            own_count <= OWN_SCENARIOS_MAX
        };
        if !is_kept {
            expired.push(entry.id.clone());
        }
        is_kept
    });

    let restored = closed.iter().find(|(_, tab)| tab.is_restored_by(address));
    let offered = closed.iter().find(|(entry, tab)| {
        !tab.declined
            && age(entry) <= OFFER_TTL_MS
            && (address.is_empty() || tab.address == address)
            && requested_title.is_none_or(|title| entry.has_title(title))
    });
    let found = match (restored, offered) {
        (Some((entry, _)), _) => Recovery::AlreadyRestored(entry.id.clone()),
        (None, Some((entry, _))) => Recovery::Offer((*entry).clone()),
        (None, None) => Recovery::Nothing,
    };
    (found, expired)
}

/// Returns at most `max_chars` characters of `text`, dropping control characters.
fn truncate(text: &str, max_chars: usize) -> String {
    text.chars().filter(|ch| !ch.is_control()).take(max_chars).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_api::scenario::Input;
    use switchyard_api::session::Session;
    use switchyard_support::Edited as _;
    use switchyard_view::library;

    fn entry(id: &str, name: &str, saved_at_ms: u64) -> SavedRun {
        SavedRun::new(
            &RunLink::from_scenario(library::builtin_scenario(0).unwrap()),
            id.to_owned(),
            name,
            saved_at_ms,
        )
    }

    fn autosave(id: &str, saved_at_ms: u64, tab: ClosedTab) -> SavedRun {
        SavedRun { closed_tab: Some(tab), ..entry(id, "", saved_at_ms) }
    }

    #[test]
    fn saved_run_describes_the_run_and_round_trips() {
        let mut session = Session::new(library::builtin_scenario(0).unwrap()).unwrap();
        session.seek(Time(9_000_000));
        session.seek(Time(3_000_000));
        session.apply_input(Input::Crash("w1".to_owned())).unwrap();
        let link = RunLink::from_session(&session);
        let entry = SavedRun::new(&link, "1".to_owned(), "Mine", 5);
        assert_eq!(
            entry.describe(Lang::En),
            ["at 0:03.000", "simulated until 0:09.000", "2 branches", "1 manual action"]
        );
        assert_eq!(entry.localised_title(Lang::En), link.scenario.title);
        assert_ne!(entry.localised_title(Lang::Zh), link.scenario.title);
        assert_eq!(SavedRun::parse(&entry.serialise()), Some(entry));
    }

    #[test]
    fn parse_validates_stored_metadata() {
        let good = entry("1", "Mine", 5).serialise();
        assert!(SavedRun::parse(&good).is_some());
        assert_eq!(SavedRun::parse("nonsense"), None);
        assert_eq!(SavedRun::parse(&good.edited("\"name\"", "\"nmae\"")), None);
        assert_eq!(SavedRun::parse(&good.edited("\"id\":\"1\"", "\"id\":\"\"")), None);
        let long = SavedRun::parse(&good.edited("Mine", &"x".repeat(5_000))).unwrap();
        assert_eq!(long.name.len(), NAME_MAX);
    }

    #[test]
    fn a_name_that_is_taken_gets_a_number() {
        let existing =
            [entry("1", "Run", 0), entry("2", "Run 2", 0), autosave("3", 0, ClosedTab::default())];
        assert_eq!(unique_name(" Run ", &existing), "Run 3");
        assert_eq!(unique_name("Run 2", &existing), "Run 3");
        assert_eq!(unique_name("Other", &existing), "Other");
        assert_eq!(unique_name("2.5", &existing), "2.5");
    }

    #[test]
    fn only_modified_or_custom_runs_are_worth_keeping() {
        let mut session = Session::new(library::builtin_scenario(0).unwrap()).unwrap();
        session.seek(Time(3_000_000));
        assert!(!has_user_changes(&RunLink::from_session(&session)));
        session.apply_input(Input::Crash("w1".to_owned())).unwrap();
        assert!(has_user_changes(&RunLink::from_session(&session)));
        let mut custom = RunLink::from_scenario(library::builtin_scenario(0).unwrap());
        custom.scenario.seed += 1;
        assert!(has_user_changes(&custom));
    }

    #[test]
    fn newest_autosave_of_a_closed_tab_is_offered_once() {
        let now = 100 * CLOSED_TAB_TTL_MS;
        let declined = ClosedTab { declined: true, ..ClosedTab::default() };
        let entries = [
            entry("saved", "Mine", now),
            autosave("older", now - 2_000, ClosedTab::default()),
            autosave("newer", now - 1_000, ClosedTab::default()),
            autosave("alive", now, ClosedTab::default()),
        ];
        let open_tabs = BTreeSet::from(["alive".to_owned()]);
        let offered = |entries: &[SavedRun], address: &str| match find_closed_tabs(
            entries, &open_tabs, address, None, now,
        )
        .0
        {
            Recovery::Offer(entry) => Some(entry.id),
            _ => None,
        };
        assert_eq!(offered(&entries, "").as_deref(), Some("newer"));
        assert_eq!(offered(&entries, "v2.1.a"), None, "a link leads where it leads");
        assert_eq!(offered(&[autosave("1", now, declined)], ""), None);
        assert_eq!(
            offered(&[autosave("1", now - OFFER_TTL_MS - 1, ClosedTab::default())], ""),
            None
        );
    }

    #[test]
    fn a_requested_run_is_offered_its_own_autosave_even_if_another_is_newer() {
        let entries = [("Queues", 1), ("Raft", 2)].map(|(title, saved_at_ms)| SavedRun {
            title: title.to_owned(),
            ..autosave(title, saved_at_ms, ClosedTab::default())
        });
        let found = |title| find_closed_tabs(&entries, &BTreeSet::new(), "", Some(title), 3).0;
        assert_eq!(found("Queues"), Recovery::Offer(entries[0].clone()));
        assert_eq!(found("Paxos"), Recovery::Nothing);
    }

    #[test]
    fn reload_offers_the_autosave_if_the_address_is_outdated() {
        let outdated = ClosedTab { address: "v2.1.a".to_owned(), ..ClosedTab::default() };
        let complete = ClosedTab { is_address_complete: true, ..outdated.clone() };
        let found = |tab: ClosedTab| {
            find_closed_tabs(&[autosave("1", 5, tab)], &BTreeSet::new(), "v2.1.a", None, 6).0
        };
        assert!(matches!(found(outdated), Recovery::Offer(_)));
        assert_eq!(found(complete), Recovery::AlreadyRestored("1".to_owned()));
    }

    #[test]
    fn old_states_and_too_many_of_them_are_dropped() {
        let now = 100 * CLOSED_TAB_TTL_MS;
        let mut entries: Vec<_> = (0..7)
            .map(|n| autosave(&n.to_string(), now - 1_000 * n, ClosedTab::default()))
            .collect();
        entries.push(entry("saved", "Mine", 0));
        let (_, expired) = find_closed_tabs(&entries, &BTreeSet::new(), "", None, now);
        assert_eq!(expired, ["5", "6"]);
        let (_, expired) = find_closed_tabs(
            &[autosave("1", now - CLOSED_TAB_TTL_MS - 1, ClosedTab::default())],
            &BTreeSet::new(),
            "",
            None,
            now,
        );
        assert_eq!(expired, ["1"]);
    }

    #[test]
    fn neither_age_nor_runs_of_builtin_scenarios_push_out_an_own_scenario() {
        let now = 100 * CLOSED_TAB_TTL_MS;
        let own_scenario = |id: &str, saved_at_ms| SavedRun {
            builtin: None,
            ..autosave(id, saved_at_ms, ClosedTab::default())
        };
        let mut entries = vec![own_scenario("built", 0)];
        entries.extend((0..20).map(|n| autosave(&n.to_string(), now - n, ClosedTab::default())));
        let expired =
            |entries: &[SavedRun]| find_closed_tabs(entries, &BTreeSet::new(), "", None, now).1;
        assert!(!expired(&entries).contains(&"built".to_owned()));

        entries.extend((0..OWN_SCENARIOS_MAX).map(|n| own_scenario(&format!("own {n}"), now)));
        assert!(expired(&entries).contains(&"built".to_owned()));
    }
}
