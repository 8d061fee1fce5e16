//! The outline of the builder's panel: a few settings in view, and the others in sections that
//! unfold.

use super::edit::Edit;
use super::setting::{Control, Setting, Unit};
use super::system::{TieredSystem, UI_CONTROLS_MAX, split_root};
use crate::text::{Lang, Text};
use switchyard_text::capitalised;

/// The values that are too ordinary for the summary of a section.
const PLAIN_VALUES: [&str; 7] = ["", "0", "100 %", "false", "none", "fcfs", "early"];

/// The controls of one part of a system. Invariant: each setting appears once.
#[derive(Debug, Default)]
pub struct Outline {
    /// The items that are always in view.
    pub basics: Vec<PanelItem>,
    pub sections: Vec<PanelSection>,
}

#[derive(Debug)]
pub struct PanelSection {
    pub key: &'static str,
    pub title: String,
    /// The line below the title, with the section's notable values.
    pub summary: String,
    pub items: Vec<PanelItem>,
}

#[derive(Debug)]
pub enum PanelItem {
    Setting(Setting),
    Heading(String),
    Note(Text),
    Button { id: String, label: String, edit: Edit },
}

impl Outline {
    pub fn items(&self) -> impl Iterator<Item = &PanelItem> {
        self.basics.iter().chain(self.sections.iter().flat_map(|section| &section.items))
    }

    pub fn settings(&self) -> impl Iterator<Item = &Setting> {
        self.items().filter_map(PanelItem::setting)
    }

    /// Returns the first setting of `system` that had another value in `previous`, with that value.
    pub fn first_changed(
        &self,
        system: &TieredSystem,
        previous: &TieredSystem,
        lang: Lang,
    ) -> Option<Setting> {
        // A path means something else once a source or a call is added or removed.
        let count = system.rates.len();
        let is_comparable = count == previous.rates.len()
            && (0..count).all(|it| system.calls(it).count() == previous.calls(it).count());
        if !is_comparable {
            return None;
        }

        self.settings().find_map(|setting| {
            previous.setting(&setting.path, lang).filter(|old| old.value != setting.value)
        })
    }
}

impl PanelItem {
    fn setting(&self) -> Option<&Setting> {
        if let Self::Setting(setting) = self { Some(setting) } else { None }
    }
}

/// A writer that collects items, and then files them as the basics or as a section.
pub(super) struct OutlineWriter<'a> {
    pub system: &'a TieredSystem,
    pub lang: Lang,
    pub outline: Outline,
    items: Vec<PanelItem>,
    /// The heading that precedes the next item, if one follows.
    heading: Option<String>,
}

impl<'a> OutlineWriter<'a> {
    pub fn new(system: &'a TieredSystem, lang: Lang) -> Self {
        Self { system, lang, outline: Outline::default(), items: Vec::new(), heading: None }
    }

    /// Adds the settings at the space-separated `keys` after `prefix`. The key of a policy or a
    /// distribution also adds its parameters.
    pub fn add(&mut self, prefix: &str, keys: &str) {
        for key in keys.split(' ') {
            let path = format!("{prefix}{key}");
            self.add_setting(self.system.setting(&path, self.lang));
            if split_root(&path).is_some_and(|(root, _)| root == path) {
                self.add_from_form(&path, |_| true);
            }
        }
    }

    pub fn add_of_source(&mut self, source: usize, keys: &str) {
        self.add(&format!("workload.{source}."), keys);
    }

    /// Adds some of the settings of the policy or distribution at `path`.
    pub fn add_from_form(&mut self, path: &str, is_wanted: fn(&Setting) -> bool) {
        for setting in self.system.settings_of_form(path, self.lang) {
            self.add_setting(Some(setting).filter(is_wanted));
        }
    }

    /// Adds the parameters of the distribution at `key` of `source`, without its shape.
    pub fn add_params(&mut self, source: usize, key: &str) {
        self.add_from_form(&format!("workload.{source}.{key}"), |it| it.control == Control::Field);
    }

    pub fn add_timeout_and_retries(&mut self, source: usize) {
        self.add_of_source(source, "timeout");
        self.add_from_form(&format!("workload.{source}.retry"), |it| it.unit == Unit::Retries);
    }

    /// Adds the settings of the retries of `source`, if it has any.
    pub fn add_backoff(&mut self, source: usize) {
        let policy = self.system.setting(&format!("workload.{source}.retry"), self.lang);
        if policy.is_some_and(|policy| policy.value != "none") {
            self.add_of_source(source, "avoid_failed retry");
        }
    }

    /// Calls `write` for each of `sources`, under a heading if there are several.
    pub fn for_sources(&mut self, sources: &[usize], write: &dyn Fn(&mut Self, usize)) {
        for source in sources.iter().take(UI_CONTROLS_MAX) {
            self.heading(sources.len(), self.system.class(*source));
            write(self, *source);
        }
    }

    /// Puts `text` above the next item, if that begins one of several groups.
    pub fn heading(&mut self, group_count: usize, text: &str) {
        if group_count > 1 {
            self.heading = Some(text.to_owned());
        }
    }

    pub fn note(&mut self, text: Text) {
        self.push(PanelItem::Note(text));
    }

    /// Adds a button. `name` completes both its `id` and its `label`.
    pub fn button(&mut self, id: &str, label: Text, name: &str, edit: Edit) {
        let label = self.lang.translate_with(label, &[name]);
        self.push(PanelItem::Button { id: format!("{id}{name}"), label, edit });
    }

    pub fn end_basics(&mut self) {
        self.heading = None;
        self.outline.basics = std::mem::take(&mut self.items);
    }

    /// Files the collected items as a section, unless there are none.
    pub fn end_section(&mut self, key: &'static str, title: &str, summary: String) {
        self.heading = None;
        let items = std::mem::take(&mut self.items);
        if !items.is_empty() {
            self.outline.sections.push(PanelSection {
                key,
                title: title.to_owned(),
                summary,
                items,
            });
        }
    }

    /// Files a section with the summary that [`Self::summary`] gives for `keys` and `fallback`.
    pub fn end_summarised(&mut self, key: &'static str, title: Text, keys: &str, fallback: Text) {
        self.end_section(key, self.lang.translate(title), self.summary(keys, fallback));
    }

    /// Lists the notable values of the collected settings whose last key is among the
    /// space-separated `keys`. Returns `fallback` if there are none.
    pub fn summary(&self, keys: &str, fallback: Text) -> String {
        let mut parts = Vec::new();
        for setting in self.items.iter().filter_map(PanelItem::setting) {
            let key = setting.path.rsplit('.').find(|key| key.parse::<usize>().is_err());
            if keys.split(' ').any(|it| Some(it) == key) && !PLAIN_VALUES.contains(&&*setting.value)
            {
                parts.push(match setting.control {
                    Control::Select(_) => setting.text(self.lang),
                    Control::Switch => setting.label.to_lowercase(),
                    _ => describe(setting, self.lang),
                });
            }
        }
        if parts.is_empty() {
            return self.lang.translate(fallback).to_owned();
        }
        capitalised(&parts.join(self.lang.pick(", ", "，")))
    }

    fn add_setting(&mut self, setting: Option<Setting>) {
        let Some(setting) = setting else { return };
        let collected = self.items.iter().filter_map(PanelItem::setting);
        if self.outline.settings().chain(collected).all(|other| other.path != setting.path) {
            self.push(PanelItem::Setting(setting));
        }
    }

    fn push(&mut self, item: PanelItem) {
        self.items.extend(self.heading.take().map(PanelItem::Heading));
        self.items.push(item);
    }
}

/// Returns a setting with its value for use within a sentence, such as "timeout 200 ms".
pub(super) fn describe(setting: &Setting, lang: Lang) -> String {
    let Setting { path, label, value, .. } = setting;
    match (path.rsplit('.').next(), value.parse()) {
        (Some("attempts"), Ok(count)) => {
            lang.translate_count(count, Text::PanelOneRetry, Text::PanelManyRetries)
        }
        (Some("count"), Ok(count)) if path.starts_with("nodes") => {
            lang.translate_count(count, Text::BuildOneReplica, Text::BuildManyReplicas)
        }
        (Some("pool" | "connections"), Ok(_)) => lang.translate_with(Text::PanelPoolOf, &[value]),
        // An abbreviation such as CPU keeps its capitals.
        _ if label.chars().skip(1).any(char::is_uppercase) => {
            format!("{label} {}", setting.text(lang))
        }
        _ => format!("{} {}", label.to_lowercase(), setting.text(lang)),
    }
}
