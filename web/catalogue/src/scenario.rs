//! The texts of the built-in scenarios, with one entry for each scenario and one submodule for each
//! group of the scenario chooser. The English title and summary are in the scenario's file.
//!
//! A headline stands above the animated picture of the run, and gives the textbook term followed by
//! the main point. It must be self-contained, because a reader who follows a link may have seen no
//! other scenario. It describes the scenario as a whole, while the picture's caption describes
//! current events.

mod start;
mod consensus;
mod protocols;
mod clients;
mod prevention;
mod services;
mod detection;
mod healing;
mod availability;
mod containers;
mod scaling;
mod batch;
mod textbook;
mod cpu_scheduling;
mod deadlines;
mod shares;
mod queueing;
mod balance;
mod placement;
mod faults;
#[cfg(test)]
mod tests;

use crate::{Lang, Text, pseudo_locale};
use switchyard_api::builtin::TITLES;
use switchyard_api::program;

/// The texts of one built-in scenario.
struct Entry {
    key: &'static str,
    title_zh: &'static str,
    summary_zh: &'static str,
    headline_en: &'static str,
    headline_zh: &'static str,
}

/// The label and the scenarios of each group, in the order of the chooser.
const GROUPS: &[(Text, &[Entry])] = &[
    (Text::GroupStart, start::ENTRIES),
    (Text::GroupConsensus, consensus::ENTRIES),
    (Text::GroupProtocols, protocols::ENTRIES),
    (Text::GroupClients, clients::ENTRIES),
    (Text::GroupPrevention, prevention::ENTRIES),
    (Text::GroupServices, services::ENTRIES),
    (Text::GroupDetection, detection::ENTRIES),
    (Text::GroupHealing, healing::ENTRIES),
    (Text::GroupAvailability, availability::ENTRIES),
    (Text::GroupContainers, containers::ENTRIES),
    (Text::GroupScaling, scaling::ENTRIES),
    (Text::GroupBatch, batch::ENTRIES),
    (Text::Textbook, textbook::ENTRIES),
    (Text::GroupCpuScheduling, cpu_scheduling::ENTRIES),
    (Text::GroupDeadlines, deadlines::ENTRIES),
    (Text::GroupShares, shares::ENTRIES),
    (Text::GroupQueueing, queueing::ENTRIES),
    (Text::GroupBalance, balance::ENTRIES),
    (Text::GroupPlacement, placement::ENTRIES),
    (Text::GroupFaults, faults::ENTRIES),
];

/// The labels of the chooser's groups, in their order.
pub const SCENARIO_GROUPS: [Text; GROUPS.len()] = {
    let mut labels = [Text::GroupStart; GROUPS.len()];
    let mut index = 0;
    while index < GROUPS.len() {
        labels[index] = GROUPS[index].0;
        index += 1;
    }
    labels
};

/// Returns the group of the scenario with this `key`, or the first group if it is not listed.
pub fn scenario_group(key: &str) -> Text {
    find_entry(key).map_or(SCENARIO_GROUPS[0], |(group, _)| group)
}

/// Returns the scenario's Chinese title, or `None` if `lang` is not Chinese or `key` is unknown.
pub fn scenario_title(lang: Lang, key: &str) -> Option<&'static str> {
    let titles = lang.pick(None, Some(&CHINESE_TITLES))?;
    titles.iter().find(|(candidate, _)| *candidate == key).map(|(_, title)| *title)
}

/// Returns the scenario's Chinese summary, or `None` if `lang` is not Chinese or `key` is unknown.
pub fn scenario_summary(lang: Lang, key: &str) -> Option<&'static str> {
    if lang == Lang::Zh { find_entry(key).map(|(_, entry)| entry.summary_zh) } else { None }
}

/// Returns the headline of the built-in scenario with this `key`.
pub fn scenario_headline(lang: Lang, key: &str) -> Option<&'static str> {
    let (_, entry) = find_entry(key)?;
    Some(lang.pick(pseudo_locale::apply(entry.headline_en), entry.headline_zh))
}

/// Returns the group and the entry of the scenario with this `key`.
fn find_entry(key: &str) -> Option<(Text, &'static Entry)> {
    const SMALL_GROUPS: &[(Text, &[Entry])] = &[(Text::GroupStart, start::ENTRIES)];
    // The small program shows only the sandbox's headline.
    let groups = if program::IS_TRIMMED { SMALL_GROUPS } else { GROUPS };
    groups
        .iter()
        .find_map(|(group, entries)| Some((*group, entries.iter().find(|entry| entry.key == key)?)))
}

/// The key and Chinese title of each scenario. They are extracted at compile time, so that the
/// background worker, which only needs titles, does not contain the summaries and headlines.
static CHINESE_TITLES: [(&str, &str); TITLES.len()] = {
    let mut titles = [("", ""); TITLES.len()];
    let mut row = 0;
    let mut groups = GROUPS;
    while let &[(_, mut entries), ref later_groups @ ..] = groups {
        while let [entry, later_entries @ ..] = entries {
            assert!(row < titles.len(), "there are more entries than built-in scenarios");
            titles[row] = (entry.key, entry.title_zh);
            row += 1;
            entries = later_entries;
        }
        groups = later_groups;
    }
    titles
};
