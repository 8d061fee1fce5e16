//! The parts of the header that every page has. `root` is the relative path from the page to the
//! site's root.

use crate::{HtmlNode, Place, SiteSection};
use switchyard_diagram::Language;

/// Returns the logo, the links to the four places, and those to the sections of the current place.
pub fn navigation(root: &str, language: Language, current: Option<SiteSection>) -> HtmlNode {
    let entry = current.map(Place::of);
    let sections = entry.map(|entry| {
        HtmlNode::new(
            "div",
            &[("class", "sections")],
            section_links(root, language, entry, current),
        )
    });
    navigation_with(root, language, entry, sections)
}

/// Returns the [`navigation`] without sections, whose room the playground's chooser takes.
pub fn playground_navigation(root: &str, language: Language, current: Place) -> HtmlNode {
    navigation_with(root, language, Some(current), None)
}

/// Returns the links of a menu: a row for each place, with its sections.
pub fn site_map(root: &str, language: Language) -> HtmlNode {
    let row = |entry| {
        let mut links = vec![place_link(root, language, entry, false)];
        links.append(&mut section_links(root, language, entry, None));
        // The builder is not a section, and its row would look like a heading without links.
        if entry == Place::Build {
            let name = language.pick("System builder", "系统搭建器");
            links.push(link(root, &entry.relative_url(language), name, "false"));
        }
        HtmlNode::new("div", &[], links)
    };
    let label = language.pick("Site map", "网站地图");
    HtmlNode::new(
        "nav",
        &[("class", "site-map"), ("aria-label", label)],
        Place::ALL.map(row).into(),
    )
}

/// Returns the `<summary>` that opens the menu of a page other than the playground.
pub fn menu_summary(language: Language) -> HtmlNode {
    let bars = HtmlNode::with_text("path", &[("d", "M2 3h12M2 8h12M2 13h12")], "");
    let label = HtmlNode::with_text("span", &[], language.pick("Menu", "菜单"));
    HtmlNode::new("summary", &[("data-testid", "menu")], vec![icon("0 0 16 16", vec![bars]), label])
}

/// Returns the search button, which is invisible until `header.js` has run.
pub fn search_button(language: Language) -> HtmlNode {
    let magnifier =
        HtmlNode::with_text("path", &[("d", "M10.2 10.2a4.5 4.5 0 1 1 .1-.1l4.2 4.4")], "");
    let label = HtmlNode::with_text("span", &[], language.pick("Search", "搜索"));
    let attributes = [
        ("type", "button"),
        ("class", "find"),
        ("data-testid", "search"),
        ("aria-haspopup", "dialog"),
    ];
    HtmlNode::new("button", &attributes, vec![icon("0 0 16 16", vec![magnifier]), label])
}

fn navigation_with(
    root: &str,
    language: Language,
    current: Option<Place>,
    sections: Option<HtmlNode>,
) -> HtmlNode {
    let home = [root, language.pick("", "zh/")].concat();
    let logo = HtmlNode::new(
        "a",
        &[("class", "logo"), ("href", &home)],
        vec![logo(), HtmlNode::with_text("span", &[], "Switchyard")],
    );
    let places = Place::ALL.map(|entry| place_link(root, language, entry, Some(entry) == current));
    let mut children = vec![logo, HtmlNode::new("div", &[], places.into())];
    children.extend(sections);
    let label = language.pick("Site", "网站导航");
    HtmlNode::new("nav", &[("class", "places"), ("aria-label", label)], children)
}

fn place_link(root: &str, language: Language, entry: Place, is_current: bool) -> HtmlNode {
    let current = if is_current { "true" } else { "false" };
    link(root, &entry.relative_url(language), entry.name(language), current)
}

fn section_links(
    root: &str,
    language: Language,
    entry: Place,
    current: Option<SiteSection>,
) -> Vec<HtmlNode> {
    let section_link = |section: SiteSection| {
        let current = if Some(section) == current { "page" } else { "false" };
        link(root, &section.relative_url(language), section.name(language), current)
    };
    entry.sections().map(section_link).collect()
}

fn link(root: &str, url: &str, name: &'static str, aria_current: &str) -> HtmlNode {
    HtmlNode::with_text(
        "a",
        &[("href", &[root, url].concat()), ("aria-current", aria_current)],
        name,
    )
}

fn logo() -> HtmlNode {
    let rails = HtmlNode::with_text("path", &[("d", "M3 5h18M3 19h18M6 19 18 5")], "");
    icon(
        "0 0 24 24",
        vec![rails, HtmlNode::with_text("circle", &[("cx", "12"), ("cy", "12"), ("r", "2.6")], "")],
    )
}

fn icon(view_box: &str, shapes: Vec<HtmlNode>) -> HtmlNode {
    HtmlNode::new("svg", &[("viewBox", view_box), ("aria-hidden", "true")], shapes)
}
