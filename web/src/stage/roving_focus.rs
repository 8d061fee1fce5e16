//! Roving focus: arrow keys move among the nodes of the stage.
//!
//! The ring is one stop of the tab key, and so are the cards. Inside, an arrow goes to the nearest node that lies that way,
//! Home and End to the first and the last. Only where keys brought the focus: after a click the arrows are the page's.

use crate::state::{Command, Selected, Ui};
use crate::widgets::arrows::FocusMove;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{Callback, FocusEvent, KeyboardEvent, TargetCast};

impl FocusMove {
    /// The place that lies this way: near is good, straight ahead is better. At the end of a row, the next row begins.
    fn member(self, here: usize, places: &[(f64, f64)]) -> Option<usize> {
        let (x, y) = *places.get(here)?;
        let ahead = |(dx, dy): (f64, f64)| match self {
            Self::Left => (-dx, dy),
            Self::Right => (dx, dy),
            Self::Up => (-dy, dx),
            _ => (dy, dx),
        };
        let mut best: Option<(f64, usize)> = None;
        for (place, other) in places.iter().enumerate() {
            let (far, aside) = ahead((other.0 - x, other.1 - y));
            let cost = far + 2.0 * aside.abs();
            if far > 1.0 && best.is_none_or(|best| cost < best.0) {
                best = Some((cost, place));
            }
        }
        let found = best.map(|best| best.1);
        match self {
            Self::First => Some(0),
            Self::Last => Some(places.len() - 1),
            Self::Left => found.or(here.checked_sub(1)),
            Self::Right => found.or(Some(here + 1).filter(|next| *next < places.len())),
            Self::Up | Self::Down => found,
        }
    }
}

/// The member of a group that the tab key leads to: the one that had the focus last, else the selected one, else `first`.
pub fn tab_stop(ui: &Ui, mut members: impl Iterator<Item = Selected>, first: Option<Selected>) -> Option<Selected> {
    let mut chosen = None;
    let mut any = None;
    for member in &mut members {
        if ui.last_focused.contains(&Some(member)) {
            return Some(member);
        }
        if member == ui.selected {
            chosen = Some(member);
        }
        any = any.or(Some(member));
    }
    chosen.or(first).or(any)
}

/// How the attribute spells it.
pub fn tabindex(is_stop: bool) -> &'static str {
    if is_stop { "0" } else { "-1" }
}

/// Said of a member that got the focus by keys. It is noted when the focus comes: later, a browser may show the focus of a
/// click as well.
const BY_KEYS: &str = "data-keys";

/// Notes that a member has the focus.
pub fn on_focus(emit: &Callback<Command>, subject: Selected) -> Callback<FocusEvent> {
    emit.reform(move |event: FocusEvent| {
        note_focus(&event);
        Command::Focus(subject)
    })
}

/// Notes whether keys brought the focus.
pub fn note_focus(event: &FocusEvent) {
    if let Some(member) = event.target_dyn_into::<Element>() {
        // A well-formed name, which is all that a browser objects to.
        let _ = member.toggle_attribute_with_force(BY_KEYS, member.matches(":focus-visible").unwrap_or(false));
    }
}

/// The arrows of a group: an element with `data-group`, in which every member has `data-member`.
pub fn keys(event: KeyboardEvent) {
    if event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key() {
        return;
    }
    let Some(way) = FocusMove::of_key(&event.key()) else { return };
    let Some(focused) = event.target_dyn_into::<Element>() else { return };
    if !focused.has_attribute(BY_KEYS) {
        return;
    }
    let Some(group) = focused.closest("[data-group]").ok().flatten() else { return };
    let Ok(found) = group.query_selector_all("[data-member]") else { return };
    // Elements of drawings are focused alike, under another interface.
    let members: Vec<HtmlElement> =
        (0..found.length()).filter_map(|place| Some(found.get(place)?.unchecked_into())).collect();
    let places: Vec<_> = members.iter().map(middle).collect();
    let here = members.iter().position(|member| focused.is_same_node(Some(member)));
    event.prevent_default();
    if let Some(next) = here.and_then(|here| way.member(here, &places)) {
        // A member that cannot take the focus leaves it.
        let _ = members[next].focus();
    }
}

/// The middle of what a member stands for: a card is more than its name.
fn middle(member: &HtmlElement) -> (f64, f64) {
    let member: &Element = member;
    let whole = member.closest("[data-site]").ok().flatten();
    let shape = whole.as_ref().unwrap_or(member).get_bounding_client_rect();
    (shape.x() + shape.width() / 2.0, shape.y() + shape.height() / 2.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard::ids::{NodeId, ReplicaId};

    const ALL: [FocusMove; 4] = [FocusMove::Left, FocusMove::Right, FocusMove::Up, FocusMove::Down];

    #[test]
    fn arrows_reach_every_node_of_a_ring_of_any_size() {
        for count in 2..=9 {
            let places: Vec<_> = (0..count)
                .map(|place| (std::f64::consts::TAU * f64::from(place) / f64::from(count)).sin_cos())
                .map(|(sin, cos)| (200.0 * sin, -200.0 * cos))
                .collect();
            for start in 0..places.len() {
                let mut reached = vec![start];
                let mut looked = 0;
                while let Some(here) = reached.get(looked).copied() {
                    let next = ALL.into_iter().filter_map(|way| way.member(here, &places));
                    let new: Vec<_> = next.filter(|next| !reached.contains(next)).collect();
                    new.into_iter().for_each(|next| {
                        if !reached.contains(&next) {
                            reached.push(next)
                        }
                    });
                    looked += 1;
                }
                assert_eq!(reached.len(), places.len(), "from {start} of {count}");
            }
        }
    }

    #[test]
    fn arrows_keep_to_rows_and_columns_of_cards() {
        let places: Vec<_> = (0..8).map(|n| (f64::from(n % 4) * 130.0, f64::from(n / 4) * 120.0)).collect();
        let from = |here, way: FocusMove| way.member(here, &places);
        assert_eq!(
            [from(1, FocusMove::Right), from(1, FocusMove::Down), from(6, FocusMove::Up)],
            [Some(2), Some(5), Some(2)]
        );
        assert_eq!(
            [from(3, FocusMove::Right), from(4, FocusMove::Left)],
            [Some(4), Some(3)],
            "a row goes on in the next"
        );
        assert_eq!([from(7, FocusMove::Right), from(0, FocusMove::Left), from(0, FocusMove::Up)], [None; 3]);
        assert_eq!([from(5, FocusMove::First), from(5, FocusMove::Last)], [Some(0), Some(7)]);
    }

    #[test]
    fn the_tab_key_leads_to_who_had_the_focus_then_to_who_is_selected_then_to_the_leader() {
        let ring = || (0..3).map(|n| Selected::Replica(ReplicaId(n)));
        let leader = Some(Selected::Replica(ReplicaId(2)));
        let mut ui = Ui::default();
        assert_eq!(tab_stop(&ui, ring(), leader), leader);
        assert_eq!(tab_stop(&ui, ring(), None), Some(Selected::Replica(ReplicaId(0))));
        ui.selected = Selected::Replica(ReplicaId(1));
        assert_eq!(tab_stop(&ui, ring(), leader), Some(ui.selected));
        ui.last_focused[1] = Some(Selected::Worker(NodeId(0)));
        assert_eq!(tab_stop(&ui, ring(), leader), Some(ui.selected), "what had the focus is in another group");
        ui.last_focused[0] = Some(Selected::Replica(ReplicaId(0)));
        assert_eq!(tab_stop(&ui, ring(), leader), ui.last_focused[0]);
    }
}
