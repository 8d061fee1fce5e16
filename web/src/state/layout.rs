//! The page layout: how high the panels are, and which one stands beside the others. Remembered by the browser.

use crate::browser;
use switchyard_picture::numbers;
use switchyard_picture::panel::Tab;

/// The least height of the panels, and what is left for everything else, in CSS pixels.
const PANEL_HEIGHT_MIN: u32 = 150;
const RESERVED_HEIGHT: u32 = 340;
/// How the two panels may divide their width, in thousandths for the first.
const SPLITS: [u32; 2] = [250, 750];

/// How the page is divided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    /// The panel that stands beside the chosen one.
    pub pinned_tab: Option<Tab>,
    /// The height of the panels in CSS pixels, if the user chose one.
    pub panel_height: Option<u32>,
    /// The share of the width that the first panel has, in thousandths.
    pub split: u32,
    /// True while there is room for two panels side by side.
    pub wide: bool,
    /// True when panels and inspector are shown; else the stage has the page for itself.
    pub shows_details: bool,
    /// Whether time slows down by itself around elections.
    pub auto_slowdown: bool,
    /// True when every scenario begins with the whole cluster, and not with its picture.
    pub cluster_first: bool,
}

impl Default for Layout {
    fn default() -> Self {
        Self {
            pinned_tab: None,
            panel_height: None,
            split: 500,
            wide: true,
            shows_details: false,
            auto_slowdown: true,
            cluster_first: false,
        }
    }
}

impl Layout {
    /// As it was left the last time.
    pub fn load() -> Self {
        let number = |key: &str| browser::load(key).and_then(|text| text.parse().ok());
        let pinned_tab = browser::load("pinned").and_then(|key| Tab::from_key(&key));
        let split = number("split").unwrap_or(500).clamp(SPLITS[0], SPLITS[1]);
        let shows_details = browser::load("closer").is_some_and(|word| word == "yes");
        let auto_slowdown = browser::load("eased").is_none_or(|word| word == "yes");
        let cluster_first = browser::load("cluster").is_some_and(|word| word == "yes");
        Self {
            pinned_tab,
            panel_height: number("panels"),
            split,
            wide: browser::is_wide(),
            shows_details,
            auto_slowdown,
            cluster_first,
        }
    }

    /// Lets the browser remember it.
    pub fn save(&self) {
        browser::store("pinned", self.pinned_tab.map_or("", Tab::key));
        browser::store("panels", &self.panel_height.map_or_else(String::new, |height| height.to_string()));
        browser::store("split", &self.split.to_string());
        for (key, value) in
            [("closer", self.shows_details), ("eased", self.auto_slowdown), ("cluster", self.cluster_first)]
        {
            browser::store(key, if value { "yes" } else { "no" });
        }
    }

    /// The same with another height of the panels, as far as a window of this height allows.
    #[must_use]
    pub fn with_height(self, wanted: f64, window: f64) -> Self {
        let most = (window as u32).saturating_sub(RESERVED_HEIGHT).max(PANEL_HEIGHT_MIN);
        Self { panel_height: Some((wanted.max(0.0) as u32).clamp(PANEL_HEIGHT_MIN, most)), ..self }
    }

    /// The same with another division between the two panels.
    #[must_use]
    pub fn with_split(self, wanted: f64) -> Self {
        Self { split: (wanted.max(0.0) as u32).clamp(SPLITS[0], SPLITS[1]), ..self }
    }

    /// The panel that stands beside `chosen`, where there is room for it.
    pub fn pinned_beside(&self, chosen: Tab) -> Option<Tab> {
        self.pinned_tab.filter(|pinned| self.wide && *pinned != chosen)
    }

    /// What the style sheet reads.
    pub fn style(&self) -> String {
        let height = self.panel_height.map_or_else(String::new, |height| format!("--panels:{height}px;"));
        format!("{height}--split:{}%", numbers::format_trimmed(f64::from(self.split) / 10.0, 1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_stay_within_the_window() {
        let layout = Layout::default();
        assert_eq!(layout.with_height(400.0, 900.0).panel_height, Some(400));
        assert_eq!(layout.with_height(5_000.0, 900.0).panel_height, Some(560));
        assert_eq!(layout.with_height(-3.0, 200.0).panel_height, Some(PANEL_HEIGHT_MIN));
        assert_eq!([100.0, 333.0, 990.0].map(|split| layout.with_split(split).split), [250, 333, 750]);
    }

    #[test]
    fn no_panel_stands_beside_itself() {
        let layout = Layout { pinned_tab: Some(Tab::Gantt), ..Layout::default() };
        assert_eq!(layout.pinned_beside(Tab::Lanes), Some(Tab::Gantt));
        assert_eq!(layout.pinned_beside(Tab::Gantt), None);
        assert_eq!(Layout { wide: false, ..layout }.pinned_beside(Tab::Lanes), None);
    }
}
