//! The vertical layout of a history's diagram, which has a row for each client and a bar for each
//! operation: which labels fit, and the heights of the rows.

use super::JudgedHistory;
use super::bars::{self, LINE_HEIGHT};
use super::order::{self, NUMBER_HEIGHT, Point};
use super::scene::Scene;
use switchyard_history::Action;
use switchyard_sort::Sort as _;

/// The number of bars up to which every bar gets a label, on it or above it.
const FEW_BARS: usize = 12;
/// The number of rows above which rows are compact and omit the order numbers, which would double
/// the picture's height.
const FEW_ROWS: usize = 12;

pub(super) struct RowLayout {
    /// The points at which the operations take effect.
    pub points: Vec<Point>,
    /// Whether each point shows its number in the order of the operations.
    pub has_numbers: bool,
    /// The text lines on each bar.
    pub labels: Vec<Vec<String>>,
    /// The indices of the bars whose labels are drawn above them, the most important first.
    pub callouts: Vec<usize>,
    /// The y coordinate of each row's centre.
    pub row_centres: Vec<f64>,
    pub top: f64,
    pub bottom: f64,
}

impl RowLayout {
    /// Lays out the rows, and sets the y coordinate and height of each bar in `scene`.
    pub fn new(judged: &JudgedHistory, scene: &mut Scene) -> Self {
        let points = order::points(judged, scene);
        // Order numbers are shown if three quarters of them fit, and labels if in addition half of
        // the bars have space for one. A picture with few bars is exempt from both conditions.
        let numbers_fit =
            points.iter().filter(|point| point.number_fits).count() * 4 >= points.len() * 3;
        let has_numbers = (numbers_fit || scene.bars.len() <= FEW_BARS)
            && !points.is_empty()
            && scene.rows.len() <= FEW_ROWS;
        let (mut labels, is_label_complete): (Vec<_>, Vec<_>) =
            scene.bars.iter().map(|bar| bars::label_lines(judged, scene, bar)).unzip();
        let labels_fit =
            labels.iter().filter(|lines| !lines.is_empty()).count() * 2 >= labels.len();
        let has_labels = (numbers_fit && labels_fit) || labels.len() <= FEW_BARS;

        let mut callouts = Vec::new();
        for (bar_index, (bar, lines)) in scene.bars.iter().zip(&mut labels).enumerate() {
            // The caption mentions the culprits (the operations that violate the consistency model)
            // and the operations that show it.
            let is_mentioned = judged.index.is_mentioned(bar.operation);
            let is_culprit = judged.index.culprits.contains(&bar.operation);
            // The fill of a bar distinguishes a write from a read, but any other verb has to be
            // spelled out.
            let is_read_or_write = matches!(
                judged.labels.operation(bar.operation).action,
                Action::Read | Action::Write(_)
            );
            let is_unclear =
                is_label_complete.len() <= FEW_BARS && (lines.is_empty() || !is_read_or_write);
            if !is_label_complete[bar_index] && (is_mentioned || is_unclear) {
                callouts.push((!is_culprit, !is_mentioned, bar_index));
                lines.clear();
            } else if !has_labels && !is_mentioned {
                lines.clear();
            }
        }
        callouts.order_by(Ord::cmp);
        let callouts = callouts.into_iter().map(|(.., bar_index)| bar_index).collect();

        let top = if scene.violation_time.is_some() { 22.0 } else { 0.0 };
        let mut layout = Self {
            points,
            has_numbers,
            labels,
            callouts,
            row_centres: Vec::new(),
            top,
            bottom: top,
        };
        layout.stack_rows(judged, scene);
        layout
    }

    fn stack_rows(&mut self, judged: &JudgedHistory, scene: &mut Scene) {
        let is_compact = scene.rows.len() > FEW_ROWS;
        let has_arrows = !judged.index.precedence_arrows.is_empty();
        let height = match self.labels.iter().map(Vec::len).max().unwrap_or(0) {
            lines if is_compact => lines.max(1) as f64 * LINE_HEIGHT + 1.0,
            0 => 22.0,
            1 => 29.0,
            lines => lines as f64 * LINE_HEIGHT + 8.0,
        };
        let gap = match (is_compact, has_arrows) {
            (true, _) => 6.0,
            (false, true) => 34.0,
            (false, false) => 14.0,
        };
        let mut y = self.top + if has_arrows { 22.0 } else { 8.0 };
        for row in 0..scene.rows.len() {
            let is_in_row = |bar: usize| scene.bars[bar].row == row;
            y += if self.callouts.iter().any(|&bar| is_in_row(bar)) { 15.0 } else { 0.0 };
            self.row_centres.push(y + height / 2.0);
            let is_numbered =
                self.has_numbers && self.points.iter().any(|point| is_in_row(point.bar));
            y += height + gap + if is_numbered { NUMBER_HEIGHT } else { 0.0 };
        }
        self.bottom = y;
        for bar in &mut scene.bars {
            bar.area.y = self.row_centres[bar.row] - height / 2.0;
            bar.area.height = height;
        }
    }
}
