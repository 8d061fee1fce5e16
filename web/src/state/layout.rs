//! The page layout, including the panel height and the pinned panel. It is persisted in local
//! storage.

use switchyard_drafts::storage::Storage;
use switchyard_view::numbers;
use switchyard_view::panel::Tab;

/// Minimum height of the panels, in CSS pixels.
const PANEL_HEIGHT_MIN: u32 = 150;
/// Height reserved for the rest of the page, in CSS pixels.
const RESERVED_HEIGHT: u32 = 340;
/// Minimum width of the first of two panels, in thousandths of their total width.
const SPLIT_MIN: u32 = 250;
/// Maximum width of the first of two panels, in thousandths of their total width.
const SPLIT_MAX: u32 = 750;

/// The user's layout and display preferences.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Layout {
    /// The panel pinned next to the selected one.
    pub pinned_tab: Option<Tab>,
    /// The height of the panels in CSS pixels, if the user chose one.
    pub panel_height: Option<u32>,
    /// The share of the width that the first panel has, in thousandths.
    pub split: u32,
    /// Whether the window is wide enough for two panels side by side.
    pub fits_two_panels: bool,
    /// Whether the panels and inspector are shown. Otherwise the stage (the animated view of the
    /// run) fills the page. This is not stored, because it is a choice about one scenario.
    pub shows_details: bool,
    /// Whether scenarios open with the panels and the inspector.
    pub prefers_details: bool,
    /// Whether playback slows down automatically around elections.
    pub auto_slowdown: bool,
    /// Whether scenarios open with the view of the whole cluster, instead of the diagram specific
    /// to their topic.
    pub prefers_cluster_view: bool,
}

impl Default for Layout {
    fn default() -> Self {
        Self {
            pinned_tab: None,
            panel_height: None,
            split: 500,
            fits_two_panels: true,
            shows_details: false,
            prefers_details: false,
            auto_slowdown: true,
            prefers_cluster_view: false,
        }
    }
}

impl Layout {
    /// Loads the layout from local storage, using defaults for missing values.
    pub fn load(storage: &Storage) -> Self {
        let number = |key: &str| storage.get(key).and_then(|text| text.parse().ok());
        let pinned_tab = storage.get("pinned").and_then(|key| Tab::from_key(key));
        let split = number("split").unwrap_or(500).clamp(SPLIT_MIN, SPLIT_MAX);
        let prefers_details = storage.get("details").is_some_and(|value| &**value == "yes");
        let auto_slowdown = storage.get("eased").is_none_or(|value| &**value == "yes");
        let prefers_cluster_view = storage.get("cluster").is_some_and(|value| &**value == "yes");
        Self {
            pinned_tab,
            panel_height: number("panels"),
            split,
            fits_two_panels: true,
            shows_details: prefers_details,
            prefers_details,
            auto_slowdown,
            prefers_cluster_view,
        }
    }

    /// Saves the layout to local storage.
    pub fn save(&self, storage: &mut Storage) {
        storage.set("pinned", self.pinned_tab.map_or("", Tab::key));
        storage.set(
            "panels",
            &self.panel_height.map_or_else(String::new, |height| height.to_string()),
        );
        storage.set("split", &self.split.to_string());
        for (key, value) in [
            ("details", self.prefers_details),
            ("eased", self.auto_slowdown),
            ("cluster", self.prefers_cluster_view),
        ] {
            storage.set(key, if value { "yes" } else { "no" });
        }
    }

    /// Returns a copy with the `requested` panel height, clamped to fit `window_height`.
    #[must_use]
    pub fn with_height(self, requested: f64, window_height: f64) -> Self {
        let max_height =
            (window_height as u32).saturating_sub(RESERVED_HEIGHT).max(PANEL_HEIGHT_MIN);
        Self {
            panel_height: Some((requested.max(0.0) as u32).clamp(PANEL_HEIGHT_MIN, max_height)),
            ..self
        }
    }

    /// Returns a copy with the `requested` split in thousandths, clamped to the allowed range.
    #[must_use]
    pub fn with_split(self, requested: f64) -> Self {
        Self { split: (requested.max(0.0) as u32).clamp(SPLIT_MIN, SPLIT_MAX), ..self }
    }

    /// Returns the pinned tab if it differs from `selected` and the window is wide enough.
    pub fn visible_pinned_tab(&self, selected: Tab) -> Option<Tab> {
        self.pinned_tab.filter(|pinned| self.fits_two_panels && *pinned != selected)
    }

    /// Returns the CSS custom properties that apply this layout.
    pub fn style(&self) -> String {
        let height =
            self.panel_height.map_or_else(String::new, |height| format!("--panels:{height}px;"));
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
        assert_eq!(
            [100.0, 333.0, 990.0].map(|split| layout.with_split(split).split),
            [250, 333, 750]
        );
    }

    #[test]
    fn pinned_tab_is_hidden_when_selected_or_in_a_narrow_window() {
        let layout = Layout { pinned_tab: Some(Tab::Gantt), ..Layout::default() };
        assert_eq!(layout.visible_pinned_tab(Tab::Lanes), Some(Tab::Gantt));
        assert_eq!(layout.visible_pinned_tab(Tab::Gantt), None);
        assert_eq!(
            Layout { fits_two_panels: false, ..layout }.visible_pinned_tab(Tab::Lanes),
            None
        );
    }
}
