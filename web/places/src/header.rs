//! The parts of the header that every page has. `root` is the way from the page to the root of the site.

use crate::{Node, Place};
use switchyard_diagram::Language;

/// The logo and the links to all places. A narrow page shows the second list, which opens without a script.
pub fn places(root: &str, language: Language, current: Option<Place>) -> Node {
    let link = |place: Place| {
        let mark = if Some(place) == current { "page" } else { "false" };
        Node::text(
            "a",
            &[("href", &[root, &place.address(language)].concat()), ("aria-current", mark)],
            place.name(language),
        )
    };
    let links = || Node::new("div", &[], Place::ALL.map(link).into());
    let site = language.pick("Site", "网站导航");
    let here = Node::text("span", &[], current.map_or(site, |place| place.name(language)));
    let menu = Node::new("details", &[], vec![Node::new("summary", &[("data-testid", "places")], vec![here]), links()]);
    let home = [root, language.pick("", "zh/")].concat();
    let logo =
        Node::new("a", &[("class", "logo"), ("href", &home)], vec![logo(), Node::text("span", &[], "Switchyard")]);
    Node::new("nav", &[("class", "places"), ("aria-label", site)], vec![logo, links(), menu])
}

/// The button of the search. It is invisible until `header.js` has run.
pub fn search(language: Language) -> Node {
    let glass = Node::text("path", &[("d", "M10.2 10.2a4.5 4.5 0 1 1 .1-.1l4.2 4.4")], "");
    let label = Node::text("span", &[], language.pick("Search", "搜索"));
    let attributes = [("type", "button"), ("class", "find"), ("data-testid", "search"), ("aria-haspopup", "dialog")];
    Node::new("button", &attributes, vec![icon("0 0 16 16", vec![glass]), label])
}

fn logo() -> Node {
    let rails = Node::text("path", &[("d", "M3 5h18M3 19h18M6 19 18 5")], "");
    icon("0 0 24 24", vec![rails, Node::text("circle", &[("cx", "12"), ("cy", "12"), ("r", "2.6")], "")])
}

fn icon(area: &str, shapes: Vec<Node>) -> Node {
    Node::new("svg", &[("viewBox", area), ("aria-hidden", "true")], shapes)
}
