//! The page for printing: all of a book, without what paper has no use for.

use crate::learn::figure;

/// The page with one still of each figure, the first value's for wide screens, and without links into the playground.
/// Paper has no knobs, and links are the heaviest part of a page.
pub fn page(page: &str) -> String {
    let page = strip_elements(page, "div", "class=\"still narrow\"");
    let page = strip_elements(&page, "p", "class=\"open\"");
    let page = dedup_run_links(&page);
    // A knob still tells which value is shown.
    let page = page.replace("<fieldset class=\"knob\">", "<fieldset class=\"knob\" disabled>");
    // No policy allows a style attribute.
    let page = page.replace("style=\"break-before: page; page-break-before: always;\"", "class=\"break\"");
    // One aside is a landmark of its page, and eight of one name are none.
    let page = page.replace("<aside ", "<aside role=\"note\" ");
    (0..figure::VALUES_MAX).fold(page, |page, number| {
        let (class, sentence) = (format!("class=\"variant v{number}\""), "<p class=\"said\">");
        // The sentences of all steps stay.
        let page = page.replace(&format!("<div {class}>{sentence}"), &format!("<div>{sentence}{}. ", number + 1));
        if number == 0 { page } else { strip_elements(&page, "div", &class) }
    })
}

/// The page with each figure's run in the link below it alone: the page's script passes it on to the element. A run is the
/// part of a page that packs worst.
pub fn dedup_run_links(page: &str) -> String {
    const ELEMENT: &str = "<switchyard-figure";
    let opening = format!("{ELEMENT} scenario=\"");
    let mut parts = page.split(&opening);
    let first = parts.next().unwrap_or_default().to_owned();
    // The value has no quote in it: it is a link.
    let rest = |part: &str| part.split_once('"').map_or("", |(_, rest)| rest).to_owned();
    parts.fold(first, |page, part| page + ELEMENT + &rest(part))
}

/// The page without the elements of this name whose first attribute is this one.
fn strip_elements(page: &str, name: &str, attribute: &str) -> String {
    let opening = format!("<{name} {attribute}");
    let closing = format!("</{name}>");
    let opened = |text: &str| text.matches(&format!("<{name} ")).count() + text.matches(&format!("<{name}>")).count();
    let mut out = String::with_capacity(page.len());
    let mut rest = page;
    while let Some((before, after)) = rest.split_once(&opening) {
        out.push_str(before);
        rest = after;
        let mut depth = 1;
        while let Some((inside, after)) = rest.split_once(&closing).filter(|_| depth > 0) {
            depth = depth + opened(inside) - 1;
            rest = after;
        }
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_element_goes_with_all_that_it_holds() {
        let page = "<div>a<div class=\"x\" id=\"y\">b<div>c</div><div id=\"z\">d</div></div>e</div>";
        assert_eq!(strip_elements(page, "div", "class=\"x\""), "<div>ae</div>");
    }

    #[test]
    fn every_step_keeps_its_sentence_and_the_first_its_picture() {
        let step = |number, inner| format!("<div class=\"variant v{number}\">{inner}</div>");
        let steps =
            [step(0, "<p class=\"said\">a</p>"), step(1, "<p class=\"said\">b</p>"), step(0, "A"), step(1, "B")];
        let sentences = "<div><p class=\"said\">1. a</p></div><div><p class=\"said\">2. b</p></div>";
        assert_eq!(page(&steps.concat()), sentences.to_owned() + &step(0, "A"));
    }

    #[test]
    fn a_run_is_taken_from_figures_and_not_from_code_that_shows_one() {
        let page = "<switchyard-figure scenario=\"v2.1.a\" views=\"stage\">x</switchyard-figure><switchyard-figure exercise=\"log\"></switchyard-figure>\
            <code>&lt;switchyard-figure scenario=\"log\" views=\"stage\"&gt;</code>";
        assert_eq!(dedup_run_links(page), page.replace(" scenario=\"v2.1.a\"", ""));
    }
}
