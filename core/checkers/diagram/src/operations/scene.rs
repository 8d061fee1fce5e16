//! The selection of the operations that are shown, and their horizontal layout.

use super::JudgedHistory;
use crate::Options;
use crate::axis::Axis;
use crate::svg::{Area, Font};
use crate::window::WindowBudget;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_history::{Consistency, Model, Operation, Value};
use switchyard_sort::Sort as _;

const BARS_MAX: usize = 400;
const ROWS_MAX: usize = 60;
pub(super) const ROW_FONT: Font = Font::bold(13.0);

/// The part of a history that is shown.
pub(super) struct Scene<'h> {
    /// The key that is shown; `None` if all keys are.
    pub key: Option<&'h Value>,
    /// The time range that is shown.
    pub window: (i64, i64),
    /// The time range of all operations on the shown keys.
    pub full_range: (i64, i64),
    /// The client index of each row, from top to bottom.
    pub rows: Vec<usize>,
    /// The bars, in order of call time.
    pub bars: Vec<Bar>,
    /// The number of operations within the window that have no bar.
    pub left_out: usize,
    pub axis: Axis,
    /// The response time after which no valid order exists.
    pub violation_time: Option<i64>,
}

pub(super) struct Bar {
    pub operation: usize,
    pub row: usize,
    /// The operation's position in the order that the consistency checker found, counted from 1,
    /// and the time at which it takes effect.
    pub order_position: Option<(usize, Option<i64>)>,
    /// The bar's rectangle. Its y coordinate and height are set later, when the rows are laid out.
    pub area: Area,
}

impl<'h> Scene<'h> {
    pub fn new(judged: &JudgedHistory<'h>, options: &Options, width: f64) -> Self {
        let operations = &judged.labels.history.operations;
        let index = judged.index;
        let key = judged.shown_key(options);
        let is_shown = |&operation: &usize| key.is_none_or(|key| operations[operation].key == *key);
        let candidates: Vec<_> = (0..operations.len()).filter(is_shown).collect();
        let mut starts: Vec<_> =
            candidates.iter().map(|&operation| operations[operation].called).collect();
        starts.sort_unstable();
        let ends = candidates.iter().map(|&operation| end_time(&operations[operation]));
        let full_range = (starts[0], ends.fold(starts[0], i64::max));
        let budget = WindowBudget {
            show_all_max: 120,
            page_size: super::page_size(width),
            requested_max: BARS_MAX,
        };
        // Culprits are the operations that violate the consistency model.
        let focus =
            if index.culprits.iter().any(is_shown) { judged.focus_times() } else { Vec::new() };
        let window = budget.choose_window(&starts, full_range, &focus, options.window);

        let mut order_positions = vec![None; operations.len()];
        for (position, point) in
            judged.verdict.order.iter().filter(|point| is_shown(&point.operation)).enumerate()
        {
            order_positions[point.operation] = Some((position + 1, point.at));
        }
        // An unanswered operation never ends, so one called before the window is shown only if the
        // order or the caption uses it.
        let is_inside = |&operation: &usize| {
            let effect = order_positions[operation].and_then(|(_, at)| at).unwrap_or(i64::MIN);
            let Operation { called, answered, .. } = operations[operation];
            let last = answered.unwrap_or(if index.is_mentioned(operation) {
                i64::MAX
            } else {
                effect.max(called)
            });
            let only_touches = called == window.1 && window.1 < full_range.1 && window.0 < window.1;
            called <= window.1 && last >= window.0 && !only_touches
        };
        let in_window: Vec<_> = candidates.into_iter().filter(is_inside).collect();
        let (rows, visible) = select_visible(judged, &in_window);

        let names = rows
            .iter()
            .map(|&client| judged.labels.row_heading(client))
            .chain([judged.band_name(key)]);
        let left =
            names.map(|name| ROW_FONT.width(&name)).fold(8.0, f64::max).min(width * 0.18) + 10.0;
        let axis = axis(judged, &visible, window, (left, width - 4.0));
        let row = |operation: usize| {
            rows.partition_point(|client| *client < operations[operation].client)
        };
        let bar = |&operation: &usize| Bar {
            operation,
            row: row(operation),
            order_position: order_positions[operation],
            area: Area::default(),
        };

        // The misfit is the operation that the checker could not add to any valid order.
        let mismatch =
            judged.verdict.misfit.as_ref().map(|mismatch| mismatch.operation).filter(is_shown);
        let violation_time = match mismatch {
            Some(operation) if judged.consistency == Consistency::Linearizable => {
                Some(end_time(&operations[operation]))
            }
            _ => None,
        };

        let bars = visible.iter().map(bar).collect();
        let left_out = in_window.len() - visible.len();
        let mut scene =
            Self { key, window, full_range, rows, bars, left_out, axis, violation_time };
        scene.set_bar_extents(operations);
        scene
    }

    /// Sets the horizontal extent of each bar. The bar of an unanswered operation extends to its
    /// client's next bar, or to the edge.
    fn set_bar_extents(&mut self, operations: &[Operation]) {
        let mut next = BTreeMap::new();
        for bar in self.bars.iter_mut().rev() {
            let operation = &operations[bar.operation];
            let limit = next.get(&bar.row).copied().unwrap_or(self.axis.right);
            let from = self.axis.x(operation.called).min(self.axis.right - 3.0);
            let to = operation.answered.map_or(limit, |answered| self.axis.x(answered));
            bar.area = Area::new(from, 0.0, (to.min(limit) - from).max(3.0), 0.0);
            next.insert(bar.row, from - 2.0);
        }
    }
}

pub(super) fn end_time(operation: &Operation) -> i64 {
    operation.answered.unwrap_or(operation.called)
}

/// Returns the clients and operations to draw. Operations that the caption mentions have priority.
fn select_visible(judged: &JudgedHistory, in_window: &[usize]) -> (Vec<usize>, Vec<usize>) {
    let (mentioned, others): (Vec<_>, Vec<_>) =
        in_window.iter().partition(|&&operation| judged.index.is_mentioned(operation));
    let mut rows = BTreeSet::new();
    let mut visible = Vec::new();
    for operation in mentioned.into_iter().chain(others) {
        let client = judged.labels.operation(operation).client;
        if visible.len() < BARS_MAX + ROWS_MAX && (rows.len() < ROWS_MAX || rows.contains(&client))
        {
            rows.insert(client);
            visible.push(operation);
        }
    }
    visible.order_by(Ord::cmp);
    (rows.into_iter().collect(), visible)
}

/// Builds the time axis, which is to scale unless long pauses would make the bars too narrow. The
/// same bars overlap either way.
fn axis(judged: &JudgedHistory, shown: &[usize], window: (i64, i64), edges: (f64, f64)) -> Axis {
    let operations = &judged.labels.history.operations;
    let answered = || {
        shown
            .iter()
            .filter_map(|&index| Some([operations[index].called, operations[index].answered?]))
    };
    let lower_quartile_width = |axis: &Axis| {
        let mut widths: Vec<_> = answered().map(|[from, to]| axis.x(to) - axis.x(from)).collect();
        widths.order_by(f64::total_cmp);
        widths.get(widths.len() / 4).copied().unwrap_or(f64::MAX)
    };

    let intervals: Vec<_> = shown
        .iter()
        .map(|&index| [operations[index].called, end_time(&operations[index])])
        .collect();
    let to_scale = Axis::linear(window, edges);
    let even = Axis::evenly_spaced(&intervals, window, edges);

    let min_width =
        if judged.labels.shows_keys || judged.labels.history.model == Model::Transactions {
            90.0
        } else {
            54.0
        };
    if lower_quartile_width(&to_scale) < min_width
        && lower_quartile_width(&even) > 1.4 * lower_quartile_width(&to_scale)
    {
        even
    } else {
        to_scale
    }
}
