//! The selection of the operations that are shown, and their horizontal layout.

use super::JudgedHistory;
use crate::Options;
use crate::axis::Axis;
use crate::svg::{Area, Font};
use crate::window::WindowBudget;
use std::collections::{BTreeMap, BTreeSet};
use switchyard_history::{Consistency, Model, Operation, Value};

const BARS_MAX: usize = 400;
const ROWS_MAX: usize = 60;
pub(super) const ROW_FONT: Font = Font::bold(13.0);

/// The part of a history that is shown.
pub(super) struct Scene<'h> {
    /// None when all keys are shown.
    pub key: Option<&'h Value>,
    pub window: (i64, i64),
    pub whole: (i64, i64),
    /// Clients, from the top.
    pub rows: Vec<usize>,
    /// In the order of their calls.
    pub bars: Vec<Bar>,
    /// How many operations within the window have no bar.
    pub left_out: usize,
    pub axis: Axis,
    /// The answer after which no order is left.
    pub line: Option<i64>,
}

pub(super) struct Bar {
    pub operation: usize,
    pub row: usize,
    /// Its place in the order, from 1, and the moment at which it takes effect.
    pub place: Option<(usize, Option<i64>)>,
    /// The height is set when the rows' is known.
    pub area: Area,
}

impl<'h> Scene<'h> {
    pub fn new(case: &JudgedHistory<'h>, options: &Options, width: f64) -> Self {
        let operations = &case.words.history.operations;
        let index = case.index;
        let key = case.key(options);
        let is_shown = |&operation: &usize| key.is_none_or(|key| operations[operation].key == *key);
        let all: Vec<_> = (0..operations.len()).filter(is_shown).collect();
        let mut starts: Vec<_> = all.iter().map(|&operation| operations[operation].called).collect();
        starts.sort_unstable();
        let ends = all.iter().map(|&operation| end(&operations[operation]));
        let whole = (starts[0], ends.fold(starts[0], i64::max));
        let budget = WindowBudget { whole: 120, part: super::page_size(width), max: BARS_MAX };
        let focus = if index.culprits.iter().any(is_shown) { case.focus() } else { Vec::new() };
        let window = budget.window(&starts, whole, &focus, options.window);

        let mut places = vec![None; operations.len()];
        for (place, point) in case.verdict.order.iter().filter(|point| is_shown(&point.operation)).enumerate() {
            places[point.operation] = Some((place + 1, point.at));
        }
        // An operation without an answer lasts for ever: an old one is shown only where the order or the story uses it.
        let is_inside = |&operation: &usize| {
            let effect = places[operation].and_then(|(_, at)| at).unwrap_or(i64::MIN);
            let Operation { called, answered, .. } = operations[operation];
            let last = answered.unwrap_or(if index.names(operation) { i64::MAX } else { effect.max(called) });
            let only_touches = called == window.1 && window.1 < whole.1 && window.0 < window.1;
            called <= window.1 && last >= window.0 && !only_touches
        };
        let inside: Vec<_> = all.into_iter().filter(is_inside).collect();
        let (rows, kept) = select_visible(case, &inside);

        let names = rows.iter().map(|&client| case.words.row(client)).chain([case.band_name(key)]);
        let left = names.map(|name| ROW_FONT.width(&name)).fold(8.0, f64::max).min(width * 0.18) + 10.0;
        let axis = axis(case, &kept, window, (left, width - 4.0));
        let row = |operation: usize| rows.partition_point(|client| *client < operations[operation].client);
        let bar = |&operation: &usize| Bar {
            operation,
            row: row(operation),
            place: places[operation],
            area: Area::default(),
        };
        let misfit = case.verdict.misfit.as_ref().map(|misfit| misfit.operation).filter(is_shown);
        let line = misfit.filter(|_| case.consistency == Consistency::Linearizable).map(|it| end(&operations[it]));
        let bars = kept.iter().map(bar).collect();
        let left_out = inside.len() - kept.len();
        let mut scene = Self { key, window, whole, rows, bars, left_out, axis, line };
        scene.extend_open_bars(operations);
        scene
    }

    /// A bar without an answer reaches to its client's next one, or to the edge.
    fn extend_open_bars(&mut self, operations: &[Operation]) {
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

pub(super) fn end(operation: &Operation) -> i64 {
    operation.answered.unwrap_or(operation.called)
}

/// The clients and operations that are drawn. Those that the story names have the first claim.
fn select_visible(case: &JudgedHistory, inside: &[usize]) -> (Vec<usize>, Vec<usize>) {
    let (named, others): (Vec<_>, Vec<_>) = inside.iter().partition(|&&operation| case.index.names(operation));
    let mut rows = BTreeSet::new();
    let mut kept = Vec::new();
    for operation in named.into_iter().chain(others) {
        let client = case.words.operation(operation).client;
        if kept.len() < BARS_MAX + ROWS_MAX && (rows.len() < ROWS_MAX || rows.contains(&client)) {
            rows.insert(client);
            kept.push(operation);
        }
    }
    kept.sort_unstable();
    (rows.into_iter().collect(), kept)
}

/// Time is to scale unless long pauses would leave the bars too narrow. Which bars overlap is the same either way.
fn axis(case: &JudgedHistory, shown: &[usize], window: (i64, i64), edges: (f64, f64)) -> Axis {
    let operations = &case.words.history.operations;
    let answered = || shown.iter().filter_map(|&index| Some([operations[index].called, operations[index].answered?]));
    let narrow = |axis: &Axis| {
        let mut widths: Vec<_> = answered().map(|[from, to]| axis.x(to) - axis.x(from)).collect();
        widths.sort_by(f64::total_cmp);
        widths.get(widths.len() / 4).copied().unwrap_or(f64::MAX)
    };
    let intervals: Vec<_> = shown.iter().map(|&index| [operations[index].called, end(&operations[index])]).collect();
    let to_scale = Axis::to_scale(window, edges);
    let even = Axis::even(&intervals, window, edges);
    let enough = if case.words.keyed || case.words.history.model == Model::Transactions { 90.0 } else { 54.0 };
    if narrow(&to_scale) < enough && narrow(&even) > 1.4 * narrow(&to_scale) { even } else { to_scale }
}
