//! Roving focus: arrow keys move among the nodes of the stage (the animated picture of the
//! cluster).
//!
//! The ring of control nodes is one tab stop, and the worker cards are another. Within a group, an
//! arrow key moves to the nearest node in its direction, and Home and End to the first and last.
//! This applies only to keyboard focus: after a click, arrow keys remain page shortcuts.

use crate::state::{Command, SelectedItem, Ui};
use crate::widgets::focus_move::FocusMove;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{Callback, FocusEvent, KeyboardEvent, TargetCast};

impl FocusMove {
    /// Returns the index of the nearest member in this direction, with sideways distance counting
    /// double. Left and right wrap to the adjacent row.
    fn target_member(self, current: usize, positions: &[(f64, f64)]) -> Option<usize> {
        let (x, y) = *positions.get(current)?;
        let project = |(dx, dy): (f64, f64)| match self {
            Self::Left => (-dx, dy),
            Self::Right => (dx, dy),
            Self::Up => (-dy, dx),
            _ => (dy, dx),
        };
        let mut best: Option<(f64, usize)> = None;
        for (index, other) in positions.iter().enumerate() {
            let (forward, sideways) = project((other.0 - x, other.1 - y));
            let cost = forward + 2.0 * sideways.abs();
            if forward > 1.0 && best.is_none_or(|(best_cost, _)| cost < best_cost) {
                best = Some((cost, index));
            }
        }
        let found = best.map(|(_, index)| index);
        match self {
            Self::First => Some(0),
            Self::Last => Some(positions.len() - 1),
            Self::Left => found.or(current.checked_sub(1)),
            Self::Right => found.or(Some(current + 1).filter(|next| *next < positions.len())),
            Self::Up | Self::Down => found,
        }
    }
}

/// Returns the group's tab stop: the member focused last, or else the selected one, or else
/// `preferred`, or else the first member.
pub fn tab_stop(
    ui: &Ui,
    mut members: impl Iterator<Item = SelectedItem>,
    preferred: Option<SelectedItem>,
) -> Option<SelectedItem> {
    let mut chosen = None;
    let mut first_member = None;
    for member in &mut members {
        if ui.last_focused.contains(&Some(member)) {
            return Some(member);
        }
        if member == ui.selected {
            chosen = Some(member);
        }
        first_member = first_member.or(Some(member));
    }
    chosen.or(preferred).or(first_member)
}

/// Returns the `tabindex` attribute value for a member.
pub fn tabindex(is_stop: bool) -> &'static str {
    if is_stop { "0" } else { "-1" }
}

/// Attribute set on a member that was focused by keyboard. It is set when the focus arrives,
/// because browsers may later apply `:focus-visible` to a clicked element too.
const KEYBOARD_FOCUS_ATTRIBUTE: &str = "data-keys";

/// Returns a focus handler that records `subject` as the last focused member.
pub fn on_focus(emit: &Callback<Command>, subject: SelectedItem) -> Callback<FocusEvent> {
    emit.reform(move |event: FocusEvent| {
        record_keyboard_focus(&event);
        Command::Focus(subject)
    })
}

/// Records on the event's target whether it was focused by keyboard.
pub fn record_keyboard_focus(event: &FocusEvent) {
    if let Some(member) = event.target_dyn_into::<Element>() {
        // The call fails only for a malformed attribute name.
        let _ = member.toggle_attribute_with_force(
            KEYBOARD_FOCUS_ATTRIBUTE,
            member.matches(":focus-visible").unwrap_or(false),
        );
    }
}

/// Handles navigation keys in a group, which is an element with `data-group` whose members have
/// `data-member`.
pub fn on_key_down(event: KeyboardEvent) {
    if event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    let Some(direction) = FocusMove::from_key(&event.key()) else { return };
    let Some(focused) = event.target_dyn_into::<Element>() else { return };
    if !focused.has_attribute(KEYBOARD_FOCUS_ATTRIBUTE) {
        return;
    }
    let Some(group) = focused.closest("[data-group]").ok().flatten() else { return };
    let Ok(found) = group.query_selector_all("[data-member]") else { return };
    // SVG elements are not `HtmlElement`s but also have a `focus` method, hence the unchecked cast.
    let members: Vec<HtmlElement> =
        (0..found.length()).filter_map(|index| Some(found.get(index)?.unchecked_into())).collect();
    let positions: Vec<_> = members.iter().map(centre).collect();
    let current = members.iter().position(|member| focused.is_same_node(Some(member)));
    event.prevent_default();
    if let Some(next) = current.and_then(|current| direction.target_member(current, &positions)) {
        // If the member cannot be focused, the focus stays where it is.
        let _ = members[next].focus();
    }
}

/// Returns the centre of the card that contains `member`, or of `member` itself if there is none.
fn centre(member: &HtmlElement) -> (f64, f64) {
    let member: &Element = member;
    let card = member.closest("[data-site]").ok().flatten();
    let bounds = card.as_ref().unwrap_or(member).get_bounding_client_rect();
    (bounds.x() + bounds.width() / 2.0, bounds.y() + bounds.height() / 2.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::ids::{NodeId, ReplicaId};

    const ALL: [FocusMove; 4] = [FocusMove::Left, FocusMove::Right, FocusMove::Up, FocusMove::Down];

    #[test]
    fn arrows_reach_every_node_of_a_ring_of_any_size() {
        for count in 2..=9 {
            let positions: Vec<_> = (0..count)
                .map(|index| {
                    (std::f64::consts::TAU * f64::from(index) / f64::from(count)).sin_cos()
                })
                .map(|(sin, cos)| (200.0 * sin, -200.0 * cos))
                .collect();
            for start in 0..positions.len() {
                let mut reached = vec![start];
                let mut visited = 0;
                while let Some(current) = reached.get(visited).copied() {
                    let next = ALL
                        .into_iter()
                        .filter_map(|direction| direction.target_member(current, &positions));
                    let new: Vec<_> = next.filter(|next| !reached.contains(next)).collect();
                    new.into_iter().for_each(|next| {
                        if !reached.contains(&next) {
                            reached.push(next)
                        }
                    });
                    visited += 1;
                }
                assert_eq!(reached.len(), positions.len(), "from {start} of {count}");
            }
        }
    }

    #[test]
    fn arrows_keep_to_rows_and_columns_of_cards() {
        let positions: Vec<_> =
            (0..8).map(|n| (f64::from(n % 4) * 130.0, f64::from(n / 4) * 120.0)).collect();
        let navigate = |current, direction: FocusMove| direction.target_member(current, &positions);
        assert_eq!(
            [
                navigate(1, FocusMove::Right),
                navigate(1, FocusMove::Down),
                navigate(6, FocusMove::Up)
            ],
            [Some(2), Some(5), Some(2)]
        );
        assert_eq!(
            [navigate(3, FocusMove::Right), navigate(4, FocusMove::Left)],
            [Some(4), Some(3)],
            "a row goes on in the next"
        );
        assert_eq!(
            [
                navigate(7, FocusMove::Right),
                navigate(0, FocusMove::Left),
                navigate(0, FocusMove::Up)
            ],
            [None; 3]
        );
        assert_eq!(
            [navigate(5, FocusMove::First), navigate(5, FocusMove::Last)],
            [Some(0), Some(7)]
        );
    }

    #[test]
    fn tab_stop_prefers_last_focused_then_selected_then_leader() {
        let ring = || (0..3).map(|n| SelectedItem::Replica(ReplicaId(n)));
        let leader = Some(SelectedItem::Replica(ReplicaId(2)));
        let mut ui = Ui::default();
        assert_eq!(tab_stop(&ui, ring(), leader), leader);
        assert_eq!(tab_stop(&ui, ring(), None), Some(SelectedItem::Replica(ReplicaId(0))));
        ui.selected = SelectedItem::Replica(ReplicaId(1));
        assert_eq!(tab_stop(&ui, ring(), leader), Some(ui.selected));
        ui.last_focused[1] = Some(SelectedItem::Worker(NodeId(0)));
        assert_eq!(
            tab_stop(&ui, ring(), leader),
            Some(ui.selected),
            "what had the focus is in another group"
        );
        ui.last_focused[0] = Some(SelectedItem::Replica(ReplicaId(0)));
        assert_eq!(tab_stop(&ui, ring(), leader), ui.last_focused[0]);
    }
}
