//! The parts of the header that every page has, as HTML. `root` is the way from the page to the root of the site.
//!
//! Nothing of a reader's goes into them, so nothing is escaped.

use crate::{Place, choose};
use switchyard_diagram::Language;

const LOGO: &str = "<svg viewBox=\"0 0 24 24\" aria-hidden=\"true\"><path d=\"M3 5h18M3 19h18M6 19 18 5\" fill=\"none\" \
    stroke=\"var(--accent)\" stroke-width=\"2.4\" stroke-linecap=\"round\"/><circle cx=\"12\" cy=\"12\" r=\"2.6\" \
    fill=\"var(--class-2)\"/></svg>";

/// The logo and the links to all places. A narrow page shows the second list, which opens without a script.
#[must_use]
pub fn places(root: &str, language: Language, current: Option<Place>) -> String {
    let link = |place: Place| {
        let mark = if Some(place) == current { " aria-current=\"page\"" } else { "" };
        format!("<a href=\"{root}{}\"{mark}>{}</a>", place.address(language), place.name(language))
    };
    let links = Place::ALL.map(link).concat();
    let (home, site) = (choose(language, "", "zh/"), choose(language, "Site", "网站导航"));
    let here = current.map_or(site, |place| place.name(language));
    format!(
        "<nav class=\"places\" aria-label=\"{site}\"><a class=\"logo\" href=\"{root}{home}\">{LOGO}<span>Switchyard</span></a>\
         <div>{links}</div><details><summary data-testid=\"places\"><span>{here}</span></summary><div>{links}</div></details></nav>"
    )
}

/// The button of the search. It is invisible until `header.js` has run.
#[must_use]
pub fn search(language: Language) -> String {
    format!(
        "<button type=\"button\" class=\"find\" data-testid=\"search\" aria-haspopup=\"dialog\"><svg viewBox=\"0 0 16 16\" \
         aria-hidden=\"true\"><circle cx=\"7\" cy=\"7\" r=\"4.5\"/><path d=\"m10.5 10.5 4 4\"/></svg><span>{}</span></button>",
        choose(language, "Search", "搜索")
    )
}
