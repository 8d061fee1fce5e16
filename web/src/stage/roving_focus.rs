//! Roving focus: arrow keys move within a group of a picture's parts, which is one tab stop.
//!
//! An arrow key moves to the nearest member in its direction, and Home and End to the first and
//! last. The members of a group have the same value of `data-member`.

use super::hit_test::{bounds, enclosing, find_all, part_of};
use crate::widgets::focus_move::FocusMove;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent};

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

/// Moves the focus if `event` is a navigation key on a member of a group.
pub(super) fn on_key_down(event: &KeyboardEvent) {
    if event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    let Some(direction) = FocusMove::from_key(&event.key()) else { return };
    let Some(focused) = enclosing(event, "[data-member]") else { return };

    // Home and End stay within the ring, the gateway or the workers.
    let is_jump = matches!(direction, FocusMove::First | FocusMove::Last);
    let Some(scope) = enclosing(event, if is_jump { "[data-part], svg" } else { "svg" }) else {
        return;
    };
    let group = focused.get_attribute("data-member").unwrap_or_default();
    let mut members = find_all(&scope, &format!("[data-member={group}]"));
    if is_jump {
        // The last worker is followed by its tasks, so a jump keeps to one kind of part.
        let kind = |member: &Element| part_of(member).as_ref().map(std::mem::discriminant);
        members.retain(|member| kind(member) == kind(&focused));
    }

    // Wires cross and messages overlap, so they are visited in order, as if on a diagonal.
    let position = |(index, member): (usize, &Element)| match group.as_str() {
        "wires" | "messages" => (2.0 * index as f64, 2.0 * index as f64),
        _ => bounds(member).middle(),
    };
    let positions: Vec<_> = members.iter().enumerate().map(position).collect();
    let current = members.iter().position(|member| *member == focused);

    event.prevent_default();
    if let Some(next) = current.and_then(|current| direction.target_member(current, &positions)) {
        // SVG elements have the same `focus` method. If it fails, the focus stays where it is.
        let _ = members[next].unchecked_ref::<HtmlElement>().focus();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
                    for neighbour in next {
                        if !reached.contains(&neighbour) {
                            reached.push(neighbour);
                        }
                    }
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
}
