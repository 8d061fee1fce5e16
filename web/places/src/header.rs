//! The parts of the header that every page has. `root` is the relative path from the page to the
//! site's root.

use crate::{HtmlNode, SiteSection};
use switchyard_diagram::Language;

/// Returns the logo and the links to all sections of the site. Narrow pages show a second copy of
/// the links in a menu that needs no JavaScript.
pub fn navigation(root: &str, language: Language, current: Option<SiteSection>) -> HtmlNode {
    let link = |section: SiteSection| {
        let aria_current = if Some(section) == current { "page" } else { "false" };
        HtmlNode::with_text(
            "a",
            &[
                ("href", &[root, &section.relative_url(language)].concat()),
                ("aria-current", aria_current),
            ],
            section.name(language),
        )
    };
    let links = || HtmlNode::new("div", &[], SiteSection::ALL.map(link).into());
    let site = language.pick("Site", "网站导航");
    let menu_label =
        HtmlNode::with_text("span", &[], current.map_or(site, |section| section.name(language)));
    let menu = HtmlNode::new(
        "details",
        &[],
        vec![HtmlNode::new("summary", &[("data-testid", "places")], vec![menu_label]), links()],
    );
    let home = [root, language.pick("", "zh/")].concat();
    let logo = HtmlNode::new(
        "a",
        &[("class", "logo"), ("href", &home)],
        vec![logo(), HtmlNode::with_text("span", &[], "Switchyard")],
    );
    HtmlNode::new("nav", &[("class", "places"), ("aria-label", site)], vec![logo, links(), menu])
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
