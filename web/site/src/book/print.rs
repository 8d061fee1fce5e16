//! The print page: a whole book with its interactive parts removed.

use crate::learn::figure;

/// Returns `page` prepared for print. A figure has variants (steps, or values of a setting) that
/// the reader switches between. It keeps only the wide image of the first, since they cannot be
/// switched on paper. Links to the playground (the interactive simulator) are removed, as they are
/// the largest part of a page.
pub fn prepare_for_print(page: &str) -> String {
    let page = strip_elements(page, "div", "class=\"still narrow\"");
    let page = strip_elements(&page, "p", "class=\"open\"");
    // The style sheet hides transcripts on paper, and each image has its own description.
    let page = strip_elements(&page, "details", "class=\"transcript\"");
    let page = dedup_run_links(&page);
    // The disabled radio buttons still show which variant is printed.
    let page = page.replace("<fieldset class=\"knob\">", "<fieldset class=\"knob\" disabled>");
    // The content security policy forbids `style` attributes.
    let page =
        page.replace("style=\"break-before: page; page-break-before: always;\"", "class=\"break\"");
    // An `<aside>` is an ARIA landmark, and many landmarks with the same name are useless.
    let page = page.replace("<aside ", "<aside role=\"note\" ");
    (0..figure::VARIANTS_MAX).fold(page, |page, number| {
        let (class, sentence) = (format!("class=\"variant v{number}\""), "<p class=\"said\">");
        // Keep the captions of all steps.
        let page = page.replace(
            &format!("<div {class}>{sentence}"),
            &format!("<div>{sentence}{}. ", number + 1),
        );
        if number == 0 { page } else { strip_elements(&page, "div", &class) }
    })
}

/// Removes the `scenario` attribute of each figure. The link below the figure has the same encoded
/// run, and the page's script copies it to the element. Encoded runs compress worse than anything
/// else on a page.
pub fn dedup_run_links(page: &str) -> String {
    const ELEMENT: &str = "<switchyard-figure";
    let opening = format!("{ELEMENT} scenario=\"");
    let mut parts = page.split(&opening);
    let first = parts.next().unwrap_or_default().to_owned();
    // The value is an encoded link, so it contains no quotes.
    let rest = |part: &str| part.split_once('"').map_or("", |(_, rest)| rest).to_owned();
    parts.fold(first, |page, part| page + ELEMENT + &rest(part))
}

/// Removes every `name` element whose first attribute is `attribute`, including its contents.
fn strip_elements(page: &str, name: &str, attribute: &str) -> String {
    let opening = format!("<{name} {attribute}");
    let closing = format!("</{name}>");
    let count_opening_tags = |text: &str| {
        text.matches(&format!("<{name} ")).count() + text.matches(&format!("<{name}>")).count()
    };

    let mut out = String::with_capacity(page.len());
    let mut rest = page;
    while let Some((before, after)) = rest.split_once(&opening) {
        out.push_str(before);
        rest = after;
        let mut depth = 1;
        while depth > 0
            && let Some((inside, after)) = rest.split_once(&closing)
        {
            depth = depth + count_opening_tags(inside) - 1;
            rest = after;
        }
    }
    out + rest
}

#[cfg(test)]
mod tests {
    use super::*;
    use switchyard_support::Edited as _;

    #[test]
    fn strip_elements_removes_nested_content() {
        let page =
            "<div>a<div class=\"x\" id=\"y\">b<div>c</div><div id=\"z\">d</div></div>e</div>";
        assert_eq!(strip_elements(page, "div", "class=\"x\""), "<div>ae</div>");
    }

    #[test]
    fn print_page_keeps_all_step_captions_and_only_the_first_picture() {
        let step = |number, inner| format!("<div class=\"variant v{number}\">{inner}</div>");
        let steps = [
            step(0, "<p class=\"said\">a</p>"),
            step(1, "<p class=\"said\">b</p>"),
            step(0, "A"),
            step(1, "B"),
        ];
        let sentences =
            "<div><p class=\"said\">1. a</p></div><div><p class=\"said\">2. b</p></div>";
        assert_eq!(prepare_for_print(&steps.concat()), sentences.to_owned() + &step(0, "A"));
    }

    #[test]
    fn dedup_run_links_changes_figures_but_not_code_samples() {
        let page = "<switchyard-figure scenario=\"v2.1.a\" views=\"stage\">x</switchyard-figure><switchyard-figure exercise=\"log\"></switchyard-figure>\
            <code>&lt;switchyard-figure scenario=\"log\" views=\"stage\"&gt;</code>";
        assert_eq!(dedup_run_links(page), page.edited(" scenario=\"v2.1.a\"", ""));
    }
}
