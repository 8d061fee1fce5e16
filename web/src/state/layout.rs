//! The page layout: how high the panels are, and which one stands beside the others. Remembered by the browser.

use crate::browser;
use switchyard_picture::numbers;
use switchyard_picture::panel::Tab;

/// The least height of the panels, and what is left for everything else, in CSS pixels.
const LEAST: u32 = 150;
const OTHERS: u32 = 340;
/// How the two panels may divide their width, in thousandths for the first.
const SPLITS: [u32; 2] = [250, 750];

/// How the page is divided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    /// The panel that stands beside the chosen one.
    pub pinned: Option<Tab>,
    /// The height of the panels in CSS pixels, if the user chose one.
    pub height: Option<u32>,
    /// The share of the width that the first panel has, in thousandths.
    pub split: u32,
    /// True while there is room for two panels side by side.
    pub wide: bool,
    /// True when panels and inspector are shown; else the stage has the page for itself.
    pub shows_details: bool,
    /// Whether time slows down by itself around elections.
    pub eased: bool,
    /// True when every scenario begins with the whole cluster, and not with its picture.
    pub cluster_first: bool,
}

impl Default for Layout {
    fn default() -> Self {
        Self {
            pinned: None,
            height: None,
            split: 500,
            wide: true,
            shows_details: false,
            eased: true,
            cluster_first: false,
        }
    }
}

impl Layout {
    /// As it was left the last time.
    pub fn remembered() -> Self {
        let number = |key: &str| browser::stored(key).and_then(|text| text.parse().ok());
        let pinned = browser::stored("pinned").and_then(|key| Tab::of_key(&key));
        let split = number("split").unwrap_or(500).clamp(SPLITS[0], SPLITS[1]);
        let shows_details = browser::stored("closer").is_some_and(|word| word == "yes");
        let eased = browser::stored("eased").is_none_or(|word| word == "yes");
        let cluster_first = browser::stored("cluster").is_some_and(|word| word == "yes");
        Self { pinned, height: number("panels"), split, wide: browser::is_wide(), shows_details, eased, cluster_first }
    }

    /// Lets the browser remember it.
    pub fn remember(&self) {
        browser::store("pinned", self.pinned.map_or("", Tab::key));
        browser::store("panels", &self.height.map_or_else(String::new, |height| height.to_string()));
        browser::store("split", &self.split.to_string());
        for (key, value) in [("closer", self.shows_details), ("eased", self.eased), ("cluster", self.cluster_first)] {
            browser::store(key, if value { "yes" } else { "no" });
        }
    }

    /// The same with another height of the panels, as far as a window of this height allows.
    #[must_use]
    pub fn with_height(self, wanted: f64, window: f64) -> Self {
        let most = (window as u32).saturating_sub(OTHERS).max(LEAST);
        Self { height: Some((wanted.max(0.0) as u32).clamp(LEAST, most)), ..self }
    }

    /// The same with another division between the two panels.
    #[must_use]
    pub fn with_split(self, wanted: f64) -> Self {
        Self { split: (wanted.max(0.0) as u32).clamp(SPLITS[0], SPLITS[1]), ..self }
    }

    /// The panel that stands beside `chosen`, where there is room for it.
    pub fn beside(&self, chosen: Tab) -> Option<Tab> {
        self.pinned.filter(|pinned| self.wide && *pinned != chosen)
    }

    /// What the style sheet reads.
    pub fn style(&self) -> String {
        let height = self.height.map_or_else(String::new, |height| format!("--panels:{height}px;"));
        format!("{height}--split:{}%", numbers::short(f64::from(self.split) / 10.0, 1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_stay_within_the_window() {
        let layout = Layout::default();
        assert_eq!(layout.with_height(400.0, 900.0).height, Some(400));
        assert_eq!(layout.with_height(5_000.0, 900.0).height, Some(560));
        assert_eq!(layout.with_height(-3.0, 200.0).height, Some(LEAST));
        assert_eq!([100.0, 333.0, 990.0].map(|split| layout.with_split(split).split), [250, 333, 750]);
    }

    #[test]
    fn no_panel_stands_beside_itself() {
        let layout = Layout { pinned: Some(Tab::Gantt), ..Layout::default() };
        assert_eq!((layout.beside(Tab::Lanes), layout.beside(Tab::Gantt)), (Some(Tab::Gantt), None));
        assert_eq!(Layout { wide: false, ..layout }.beside(Tab::Lanes), None);
    }
}
