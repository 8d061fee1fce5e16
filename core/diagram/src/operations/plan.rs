//! The vertical layout: which labels fit, and the heights of the rows.

use super::JudgedHistory;
use super::bars::{self, LINE_HEIGHT};
use super::order::{self, NUMBER_HEIGHT, Point};
use super::scene::Scene;
use switchyard_history::Action;

/// With at most so many bars, every one has a label: on it, or above it.
const FEW_BARS: usize = 12;
/// With more rows than these, rows are flat and have no numbers, which would double the picture's height.
const FEW_ROWS: usize = 12;

pub(super) struct RowLayout {
    pub points: Vec<Point>,
    pub has_numbers: bool,
    /// By bar, the lines on it.
    pub labels: Vec<Vec<String>>,
    /// The bars whose labels stand above them, the most important first.
    pub callouts: Vec<usize>,
    /// By row, the height of its middle.
    pub rows: Vec<f64>,
    pub top: f64,
    pub bottom: f64,
}

impl RowLayout {
    /// Also gives the scene's bars their heights.
    pub fn new(case: &JudgedHistory, scene: &mut Scene) -> Self {
        let points = order::points(case, scene);
        let numbers_fit = points.iter().filter(|point| point.has_room).count() * 4 >= points.len() * 3;
        let has_numbers =
            (numbers_fit || scene.bars.len() <= FEW_BARS) && !points.is_empty() && scene.rows.len() <= FEW_ROWS;
        let (mut labels, is_whole): (Vec<_>, Vec<_>) =
            scene.bars.iter().map(|bar| bars::lines(case, scene, bar)).unzip();
        let labels_fit = labels.iter().filter(|lines| !lines.is_empty()).count() * 2 >= labels.len();
        let has_labels = (numbers_fit && labels_fit) || labels.len() <= FEW_BARS;
        let mut callouts = Vec::new();
        for (place, (bar, lines)) in scene.bars.iter().zip(&mut labels).enumerate() {
            let is_named = case.index.names(bar.operation);
            let is_culprit = case.index.culprits.contains(&bar.operation);
            // Filled or outlined says "write" or "read"; any other verb has to be spelled out.
            let is_plain = matches!(case.words.operation(bar.operation).action, Action::Read | Action::Write(_));
            let is_unclear = is_whole.len() <= FEW_BARS && (lines.is_empty() || !is_plain);
            if !is_whole[place] && (is_named || is_unclear) {
                callouts.push((!is_culprit, !is_named, place));
                lines.clear();
            } else if !has_labels && !is_named {
                lines.clear();
            }
        }
        callouts.sort_unstable();
        let callouts = callouts.into_iter().map(|(.., place)| place).collect();
        let top = if scene.line.is_some() { 22.0 } else { 0.0 };
        let mut plan = Self { points, has_numbers, labels, callouts, rows: Vec::new(), top, bottom: top };
        plan.stack_rows(case, scene);
        plan
    }

    fn stack_rows(&mut self, case: &JudgedHistory, scene: &mut Scene) {
        let is_flat = scene.rows.len() > FEW_ROWS;
        let has_arrows = !case.index.links.is_empty();
        let height = match self.labels.iter().map(Vec::len).max().unwrap_or(0) {
            lines if is_flat => lines.max(1) as f64 * LINE_HEIGHT + 1.0,
            0 => 22.0,
            1 => 29.0,
            lines => lines as f64 * LINE_HEIGHT + 8.0,
        };
        let gap = match (is_flat, has_arrows) {
            (true, _) => 6.0,
            (false, true) => 34.0,
            (false, false) => 14.0,
        };
        let mut y = self.top + if has_arrows { 22.0 } else { 8.0 };
        for row in 0..scene.rows.len() {
            let is_here = |bar: usize| scene.bars[bar].row == row;
            y += if self.callouts.iter().any(|&bar| is_here(bar)) { 15.0 } else { 0.0 };
            self.rows.push(y + height / 2.0);
            let is_numbered = self.has_numbers && self.points.iter().any(|point| is_here(point.bar));
            y += height + gap + if is_numbered { NUMBER_HEIGHT } else { 0.0 };
        }
        self.bottom = y;
        for bar in &mut scene.bars {
            bar.area.y = self.rows[bar.row] - height / 2.0;
            bar.area.height = height;
        }
    }
}
