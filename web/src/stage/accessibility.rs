//! The roles, names and tab stops of a picture's elements.

use crate::state::{SelectedItem, data_about_token};
use switchyard_diagram::svg::Element;
use switchyard_view::frame::Frame;
use switchyard_view::pictures::ClickAction;

/// The groups of a picture's parts, as values of `data-member`. Each is one tab stop.
const GROUPS: [&str; 3] = ["nodes", "messages", "wires"];

/// The part of each group that had the focus last, to which Tab returns.
#[derive(Default)]
pub(super) struct TabStops([Option<ClickAction>; GROUPS.len()]);

impl TabStops {
    /// Makes buttons of the enabled parts in `elements`. Other text is hidden from screen readers,
    /// which get the description instead.
    pub(super) fn annotate(
        &mut self,
        elements: &mut [Element],
        frame: &Frame,
        is_enabled: &dyn Fn(ClickAction) -> bool,
        selected: Option<ClickAction>,
        focused: Option<ClickAction>,
    ) {
        if let Some(part) = focused {
            self.0[group_index(part)] = focused;
        }
        let mut buttons = Vec::new();
        collect_buttons(elements, is_enabled, &mut buttons);

        let leader = frame.leader().map(|leader| ClickAction::Replica(leader.id));
        // The stop is the part focused last, or else the selected one, the leader or the first.
        let mut stops = [(usize::MAX, 0); GROUPS.len()];
        for (index, (part, _)) in buttons.iter().enumerate() {
            let group = group_index(*part);
            let preferred = [self.0[group], selected, leader];
            let rank = preferred.iter().take_while(|other| **other != Some(*part)).count();
            stops[group] = stops[group].min((rank, index));
        }

        for (index, (part, element)) in buttons.into_iter().enumerate() {
            let group = group_index(part);
            let mut add = |name, value: &str| element.attributes.push((name, value.to_owned()));
            add("role", "button");
            add("data-member", GROUPS[group]);
            add("tabindex", if stops[group].1 == index { "0" } else { "-1" });
            let token = SelectedItem::from_part(part).and_then(data_about_token);
            if let Some(token) = &token {
                add("data-about", token);
            }
            if token.is_some()
                || matches!(
                    part,
                    ClickAction::Clients | ClickAction::Tier(_) | ClickAction::Edge(_)
                )
            {
                add("aria-pressed", if selected == Some(part) { "true" } else { "false" });
            }
            append_visible_text(element);
        }
    }
}

/// Returns the index in [`GROUPS`] of the group of `part`. Tasks belong with their nodes.
fn group_index(part: ClickAction) -> usize {
    match part {
        ClickAction::Message(_) => 1,
        ClickAction::Wire(..) | ClickAction::Heal => 2,
        _ => 0,
    }
}

/// Adds the enabled parts in `elements` to `buttons`, and annotates all other elements.
fn collect_buttons<'a>(
    elements: &'a mut [Element],
    is_enabled: &dyn Fn(ClickAction) -> bool,
    buttons: &mut Vec<(ClickAction, &'a mut Element)>,
) {
    for element in elements {
        match element.attribute("data-touch").and_then(ClickAction::parse) {
            Some(part) if is_enabled(part) => buttons.push((part, element)),
            Some(ClickAction::Heal) => *element = Element::new("g"),
            Some(_) => {
                element
                    .attributes
                    .retain(|(name, _)| !matches!(*name, "data-touch" | "aria-label"));
                element.attributes.push(("aria-hidden", "true".to_owned()));
            }
            None if element.name == "text" => {
                element.attributes.push(("aria-hidden", "true".to_owned()));
            }
            None if element.attribute("data-grid").is_some() => {
                element.attributes.push(("role", "application".to_owned()));
                element.attributes.push(("tabindex", "0".to_owned()));
            }
            None => collect_buttons(&mut element.children, is_enabled, buttons),
        }
    }
}

/// Appends the text inside `button` to its accessible name, which must contain it for speech input.
pub fn append_visible_text(button: &mut Element) {
    let text = visible_text(&mut button.children);
    if let Some((_, label)) = button.attributes.iter_mut().find(|(name, _)| *name == "aria-label") {
        *label = format!("{label} {text}").trim().to_owned();
    }
}

/// Returns the text inside `elements`. Appends an invisible space to each text element, so that
/// they are read as separate words.
fn visible_text(elements: &mut [Element]) -> String {
    let read = |element: &mut Element| {
        if element.name == "text" {
            element.children.last_mut().map_or(&mut element.text, |span| &mut span.text).push(' ');
        }
        element.text.clone() + &visible_text(&mut element.children)
    };
    elements.iter_mut().map(read).collect()
}
